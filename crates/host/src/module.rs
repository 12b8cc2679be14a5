//! Modules and their evaluation.

use std::mem;
use std::sync::Arc;

use cluster::Cluster;
use corpus::World;
use wasmi::errors::{ErrorKind, InstantiationError, LinkerError};
use wasmi::{CallHook, Func, Instance, Linker, ResumableCall, Store, TrapCode, Val};

use crate::calls::Host;
use crate::engine::{Engine, Limits};
use crate::error::{Error, Trapping, trap};
use crate::grants::Grants;
use crate::state::State;
use crate::{memory, wapc, wasi};

/// The export by which the host calls a policy that speaks waPC.
const GUEST_CALL: &str = "__guest_call";

/// The most bytes of a policy's output in the message about its crash.
const OUTPUT: usize = 2000;

/// The fuel after which a running policy checks its time limit. An instruction takes one unit, so this lasts about a millisecond.
const FUEL_PER_CHECK: u64 = 1_000_000;

/// A valid module. Any number of threads may call it at the same time, and clones share the code.
#[derive(Clone)]
pub(crate) struct Module {
    code: wasmi::Module,
    imports: Arc<Linker<State>>,
    limits: Limits,
}

impl Module {
    /// Reads the content of a `.wasm` file.
    pub(crate) fn new(engine: &Engine, wasm: &[u8]) -> Result<Self, Error> {
        let unfit = |error: wasmi::Error| Error::Module(error.to_string());
        let code = wasmi::Module::new(&engine.wasmi, wasm).map_err(unfit)?;
        if [GUEST_CALL, "_start"]
            .iter()
            .all(|name| code.get_export(name).is_none())
        {
            let reason = "it exports neither `__guest_call` nor `_start`; policies in Rego are not supported";
            return Err(Error::Module(reason.to_owned()));
        }

        let mut imports = Linker::new(&engine.wasmi);
        wapc::add_to_linker(&mut imports).map_err(unfit)?;
        wasi::add_to_linker(&mut imports, &code).map_err(unfit)?;
        let module = Self {
            code,
            imports: Arc::new(imports),
            limits: engine.limits,
        };
        module.check_imports()?;
        Ok(module)
    }

    /// Fails if the host lacks an import of the module.
    ///
    /// The engine compares imports only when it makes an instance. This one has neither memory nor fuel, so it ends right after that.
    fn check_imports(&self) -> Result<(), Error> {
        let host = Host::new(Arc::new(Cluster::new([])), Grants::default());
        let limits = Limits {
            memory: 0,
            ..self.limits
        };
        let mut store = self.store(State::new(limits, "", &[], host));
        let Err(error) = self.imports.instantiate_and_start(&mut store, &self.code) else {
            return Ok(());
        };

        let (problem, import) = match error.kind() {
            ErrorKind::Linker(LinkerError::MissingDefinition { name, .. }) => {
                ("unknown import:", name)
            }
            ErrorKind::Linker(LinkerError::InvalidTypeDefinition { name, .. })
            | ErrorKind::Instantiation(InstantiationError::FuncTypeMismatch { name, .. }) => {
                ("incompatible import type for", name)
            }
            _ => return Ok(()),
        };
        Err(Error::Module(format!(
            "{problem} `{}::{}`",
            import.module(),
            import.name()
        )))
    }

    /// Returns a store that enforces the limits of `state`.
    fn store(&self, state: State) -> Store<State> {
        let mut store = Store::new(self.code.engine(), state);
        store.limiter(|state| state);
        // The work of the host takes time, but no fuel.
        store.call_hook(|state, moment| {
            if matches!(moment, CallHook::CallingHost) {
                state.time_left()?;
            }
            Ok(())
        });
        store
    }

    /// Calls `validate` or `validate_settings` in a fresh instance, and returns the response.
    ///
    /// Payload and response are the JSON that Kubewarden defines. `host` answers the calls of the policy.
    pub(crate) fn call(
        &self,
        operation: &str,
        payload: &[u8],
        host: Host,
    ) -> Result<Vec<u8>, Error> {
        let mut store = self.store(State::new(self.limits, operation, payload, host));
        self.run(&mut store)
            .map_err(|error| self.explain(error, store.data()))
    }

    /// Calls `validate` as [`Module::call`] does, in the cluster of a case.
    pub(crate) fn validate(&self, payload: &[u8], world: &World) -> Result<Vec<u8>, Error> {
        let grants = Grants::cluster_wide(world.granted().clone());
        let mut host = Host::new(Arc::clone(world.cluster()), grants);
        host.is_authorized = Some(world.is_authorized());
        self.call("validate", payload, host)
    }

    fn run(&self, store: &mut Store<State>) -> Trapping<Vec<u8>> {
        let instance = self.instantiate(store)?;
        // The policy-server calls them in the same order.
        for name in ["_start", "wapc_init"] {
            if let Some(function) = instance.get_func(&*store, name) {
                start(store, function)?;
            }
        }
        let Some(guest_call) = instance.get_func(&*store, GUEST_CALL) else {
            // This is a WASI program, which has written its response.
            return Ok(mem::take(&mut store.data_mut().stdout));
        };
        if guest_call.typed::<(u32, u32), u32>(&*store).is_err() {
            return Err(trap(
                "`__guest_call` must take two values of type i32, and return one",
            ));
        }

        let State {
            operation, input, ..
        } = store.data();
        let length = |bytes| memory::length(bytes).map(|length| Val::I32(length.cast_signed()));
        let lengths = [length(operation.len())?, length(input.len())?];
        let mut result = [Val::I32(0)];
        call_in_time(store, guest_call, &lengths, &mut result)?;
        let succeeded = !matches!(result, [Val::I32(0)]);

        let state = store.data_mut();
        let error = state.error.as_deref().unwrap_or("it gives no response");
        let response = state.response.take().filter(|_| succeeded);
        response.ok_or_else(|| Error::Policy(error.to_owned()).into())
    }

    /// Returns a new instance, whose start section has run.
    ///
    /// The engine cannot pause that section to look at the clock. So it gets an instruction for each nanosecond of the time limit.
    fn instantiate(&self, store: &mut Store<State>) -> Trapping<Instance> {
        store.set_fuel(u64::try_from(self.limits.time.as_nanos()).map_err(trap)?)?;
        self.imports.instantiate_and_start(store, &self.code)
    }

    /// Returns why an evaluation has ended early. A crash comes with the end of the standard error, where a panic writes its message.
    fn explain(&self, error: wasmi::Error, state: &State) -> Error {
        if let Err(exceeded) = state.check_memory() {
            return exceeded;
        }
        let reason = match (error.as_trap_code(), error.i32_exit_status()) {
            (Some(TrapCode::OutOfFuel), _) => return Error::Time(self.limits.time),
            (Some(code), _) => format!("wasm trap: {code}"),
            (_, Some(code)) => format!("exit code {code}"),
            _ => error.to_string(),
        };
        if let Some(own) = error.downcast() {
            return own;
        }

        let output = &state.stderr[state.stderr.len().saturating_sub(OUTPUT)..];
        Error::Policy(match String::from_utf8_lossy(output).trim() {
            "" => reason,
            output => format!("{reason}; its output: {output}"),
        })
    }
}

/// The bytes of a policy's answer, or the reason why the policy did not answer.
pub type Answer = Result<Vec<u8>, String>;

/// Returns a function that sends requests to a module, for [`corpus::check_with`].
///
/// # Errors
/// The module cannot run here.
pub fn judge(wasm: &[u8]) -> anyhow::Result<impl Fn(&[u8], &World) -> Answer + use<>> {
    let module = Module::new(&Engine::new(Limits::default()), wasm)?;
    Ok(move |payload: &[u8], world: &World| {
        module
            .validate(payload, world)
            .map_err(|error| error.to_string())
    })
}

/// Calls a function without parameters. Exit code 0 counts as success, because TinyGo and Go end `_start` with it.
fn start(store: &mut Store<State>, function: Func) -> Trapping<()> {
    match call_in_time(store, function, &[], &mut []) {
        Err(error) if error.i32_exit_status() == Some(0) => Ok(()),
        result => result,
    }
}

/// Calls a function, and looks at the clock whenever it has used a portion of fuel.
fn call_in_time(
    store: &mut Store<State>,
    function: Func,
    arguments: &[Val],
    results: &mut [Val],
) -> Trapping<()> {
    store.set_fuel(FUEL_PER_CHECK)?;
    let mut call = function.call_resumable(&mut *store, arguments, results)?;
    loop {
        match call {
            ResumableCall::Finished => return Ok(()),
            ResumableCall::HostTrap(failed) => return Err(failed.into_host_error()),
            ResumableCall::OutOfFuel(paused) => {
                store.data().time_left()?;
                store.set_fuel(FUEL_PER_CHECK.saturating_add(paused.required_fuel()))?;
                call = paused.resume(&mut *store, results)?;
            }
        }
    }
}
