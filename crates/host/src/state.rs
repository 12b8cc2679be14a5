//! The state of one evaluation.

use std::collections::VecDeque;
use std::mem;
use std::str::from_utf8;
use std::sync::Arc;
use std::time::{Duration, Instant};

use wasmi::errors::{LimiterError, MemoryError, TableError};
use wasmi::{Caller, Linker, ResourceLimiter};

use crate::calls::{CallError, Host};
use crate::engine::Limits;
use crate::error::{Error, Trapping, trap};
use crate::memory;

/// The most memories of a module, and the most tables. The parser allows no more.
const MOST: usize = 100;

/// The state of one evaluation, on which the imports of the module work.
pub(crate) struct State {
    limits: Limits,
    started: Instant,
    /// Bytes in use: memories, tables and what the host keeps for the module.
    used: usize,
    /// The part of `used` for the latest growth of a memory or table.
    growth: usize,
    host: Host,
    /// The random numbers of a policy. The seed is constant, so the same manifests get the same findings.
    pub(crate) random: fastrand::Rng,

    pub(crate) operation: String,
    /// The payload. A WASI program reads it from its standard input, followed by the answers of the host.
    pub(crate) input: VecDeque<u8>,
    pub(crate) stdout: Vec<u8>,
    pub(crate) stderr: Vec<u8>,

    /// The messages of waPC: those of the module, and those of the host.
    pub(crate) response: Option<Vec<u8>>,
    pub(crate) error: Option<String>,
    pub(crate) host_response: Arc<[u8]>,
    pub(crate) host_error: String,
}

impl State {
    pub(crate) fn new(limits: Limits, operation: &str, payload: &[u8], host: Host) -> Self {
        Self {
            limits,
            started: Instant::now(),
            used: 0,
            growth: 0,
            host,
            random: fastrand::Rng::with_seed(0),
            operation: operation.to_owned(),
            input: payload.to_vec().into(),
            stdout: Vec::new(),
            stderr: Vec::new(),
            response: None,
            error: None,
            host_response: Arc::default(),
            host_error: String::new(),
        }
    }

    /// Returns the remaining time, or fails if it is over.
    pub(crate) fn time_left(&self) -> Result<Duration, Error> {
        let left = self.limits.time.saturating_sub(self.started.elapsed());
        if left.is_zero() {
            Err(Error::Time(self.limits.time))
        } else {
            Ok(left)
        }
    }

    /// Counts `bytes` of memory, or fails if the limit does not allow them.
    pub(crate) fn allocate(&mut self, bytes: usize) -> Result<(), Error> {
        self.used = self.used.saturating_add(bytes);
        self.check_memory()
    }

    /// Fails if the module has asked for more memory than the limit allows.
    pub(crate) fn check_memory(&self) -> Result<(), Error> {
        if self.used > self.limits.memory {
            Err(Error::Memory(self.limits.memory))
        } else {
            Ok(())
        }
    }

    fn grow(
        &mut self,
        current: usize,
        desired: usize,
        maximum: Option<usize>,
        size: usize,
    ) -> Result<bool, LimiterError> {
        // If the module exceeds a maximum of its own, growing fails, but the evaluation continues.
        if maximum.is_some_and(|maximum| desired > maximum) {
            self.growth = 0;
            return Ok(false);
        }
        self.growth = desired.saturating_sub(current).saturating_mul(size);
        match self.allocate(self.growth) {
            Ok(()) => Ok(true),
            Err(_) => Err(LimiterError::ResourceLimiterDeniedAllocation),
        }
    }

    /// Takes the latest growth back. If the fuel ends during a growth, the engine asks for the same bytes again.
    fn cancel_growth(&mut self) -> Result<(), LimiterError> {
        self.used -= mem::take(&mut self.growth);
        Ok(())
    }
}

impl ResourceLimiter for State {
    fn memory_growing(
        &mut self,
        current: usize,
        desired: usize,
        maximum: Option<usize>,
    ) -> Result<bool, LimiterError> {
        self.grow(current, desired, maximum, 1)
    }

    fn table_growing(
        &mut self,
        current: usize,
        desired: usize,
        maximum: Option<usize>,
    ) -> Result<bool, LimiterError> {
        self.grow(current, desired, maximum, size_of::<usize>())
    }

    fn memory_grow_failed(&mut self, _: &MemoryError) -> Result<(), LimiterError> {
        self.cancel_growth()
    }

    fn table_grow_failed(&mut self, _: &TableError) -> Result<(), LimiterError> {
        self.cancel_growth()
    }

    fn instances(&self) -> usize {
        1
    }

    fn tables(&self) -> usize {
        MOST
    }

    fn memories(&self) -> usize {
        MOST
    }
}

/// Hands the answer of the host to the module, and returns the result of the import.
type Deliver = fn(&mut State, Result<Arc<[u8]>, CallError>) -> Trapping<u32>;

/// Defines the import by which a module calls its host. Binding, namespace, operation and payload are given by pointer and length.
pub(crate) fn add_host_call(
    linker: &mut Linker<State>,
    module: &str,
    name: &str,
    deliver: Deliver,
) -> Trapping<()> {
    let call = move |mut caller: Caller<'_, State>, b, b_len, n, n_len, o, o_len, p, p_len| {
        let (memory, state) = memory::of(&mut caller)?;
        let [binding, namespace, operation, payload] =
            [(b, b_len), (n, n_len), (o, o_len), (p, p_len)]
                .map(|(pointer, length)| memory::read(memory, pointer, length));
        let text = |bytes| from_utf8(bytes).map_err(trap);
        let (binding, namespace) = (text(binding?)?, text(namespace?)?);
        let answer = state
            .host
            .call(binding, namespace, text(operation?)?, payload?);
        deliver(state, answer)
    };
    linker.func_wrap(module, name, call)?;
    Ok(())
}
