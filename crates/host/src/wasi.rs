//! WASI preview 1, as far as policies need it, and the host calls of policies that are WASI programs.
//!
//! The crate `wasmi_wasi` would bring files and sockets, which policies do not have.

use std::io::Read as _;
use std::thread;
use std::time::{Duration, SystemTime, UNIX_EPOCH};

use wasmi::{Caller, ExternType, Linker, Val, ValType};

use crate::error::{Trapping, trap};
use crate::memory;
use crate::state::{State, add_host_call};

const WASI: &str = "wasi_snapshot_preview1";

/// Error numbers, as `wasi_snapshot_preview1` defines them.
const SUCCESS: u32 = 0;
const BAD_FILE_DESCRIPTOR: u32 = 8;
const INVALID: u32 = 28;

/// The first argument of each program. The second one is the operation.
const PROGRAM: &str = "policy.wasm\0";

type Module<'a> = Caller<'a, State>;

/// Defines the functions of WASI that `module` imports, and the host calls of Kubewarden's WASI programs.
pub(crate) fn add_to_linker(linker: &mut Linker<State>, module: &wasmi::Module) -> Trapping<()> {
    // All other functions work on files and sockets. A policy has neither, so every file descriptor is invalid.
    linker.allow_shadowing(true);
    for import in module.imports().filter(|import| import.module() == WASI) {
        if let ExternType::Func(kind) = import.ty()
            && kind.results().iter().all(|result| *result == ValType::I32)
        {
            linker.func_new(WASI, import.name(), kind.clone(), |_, _, results| {
                results.fill(Val::I32(BAD_FILE_DESCRIPTOR.cast_signed()));
                Ok(())
            })?;
        }
    }
    linker
        .func_wrap(WASI, "args_sizes_get", args_sizes_get)?
        .func_wrap(WASI, "args_get", args_get)?
        .func_wrap(WASI, "environ_sizes_get", environ_sizes_get)?
        .func_wrap(WASI, "environ_get", |_: u32, _: u32| SUCCESS)?
        .func_wrap(WASI, "clock_time_get", clock_time_get)?
        .func_wrap(WASI, "fd_read", fd_read)?
        .func_wrap(WASI, "fd_write", fd_write)?
        .func_wrap(WASI, "poll_oneoff", poll_oneoff)?
        .func_wrap(WASI, "proc_exit", |code: i32| -> Trapping<()> {
            Err(wasmi::Error::i32_exit(code))
        })?
        .func_wrap(WASI, "random_get", random_get)?
        .func_wrap(WASI, "sched_yield", || SUCCESS)?;

    // Programs in Go import the first, programs in JavaScript the second.
    for name in ["host", "kubewarden:javy/host"] {
        add_host_call(linker, name, "call", |state, answer| {
            let failed = u32::from(answer.is_err());
            let answer = answer.unwrap_or_else(|error| error.to_string().into_bytes().into());
            state.allocate(answer.len())?;
            state.input.extend(&*answer);
            Ok(failed)
        })?;
    }
    Ok(())
}

fn args_sizes_get(mut module: Module, count: u32, size: u32) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    let length = memory::length(arguments(state).len())?;
    memory::write(memory, count, &2_u32.to_le_bytes())?;
    memory::write(memory, size, &length.to_le_bytes())?;
    Ok(SUCCESS)
}

fn args_get(mut module: Module, list: u32, text: u32) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    let second = text.wrapping_add(memory::length(PROGRAM.len())?);
    memory::write(memory, list, &[text, second].map(u32::to_le_bytes).concat())?;
    memory::write(memory, text, arguments(state).as_bytes())?;
    Ok(SUCCESS)
}

fn environ_sizes_get(mut module: Module, count: u32, size: u32) -> Trapping<u32> {
    let (memory, _) = memory::of(&mut module)?;
    memory::write(memory, count, &[0; 4])?;
    memory::write(memory, size, &[0; 4])?;
    Ok(SUCCESS)
}

fn clock_time_get(mut module: Module, _clock: u32, _precision: u64, time: u32) -> Trapping<u32> {
    let (memory, _) = memory::of(&mut module)?;
    let now = u64::try_from(now().as_nanos()).map_err(trap)?;
    memory::write(memory, time, &now.to_le_bytes())?;
    Ok(SUCCESS)
}

fn random_get(mut module: Module, pointer: u32, length: u32) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    let bytes = memory::read_mut(memory, pointer, length as usize)?;
    state.random.fill(bytes);
    Ok(SUCCESS)
}

/// Returns the arguments, each with a zero byte at its end. Kubewarden names operations of WASI programs with dashes.
fn arguments(state: &State) -> String {
    format!("{PROGRAM}{}\0", state.operation.replace('_', "-"))
}

/// Returns the time that all clocks show.
fn now() -> Duration {
    SystemTime::now()
        .duration_since(UNIX_EPOCH)
        .unwrap_or_default()
}

/// Returns pointer and length of each buffer in a list.
fn buffers(memory: &[u8], list: u32, count: u32) -> Trapping<Vec<(u32, u32)>> {
    let (words, _) = memory::read(memory, list, count.saturating_mul(8))?.as_chunks::<4>();
    let (pairs, _) = words.as_chunks::<2>();
    Ok(pairs
        .iter()
        .map(|[pointer, length]| (u32::from_le_bytes(*pointer), u32::from_le_bytes(*length)))
        .collect())
}

fn fd_read(mut module: Module, file: u32, list: u32, count: u32, read: u32) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    if file != 0 {
        return Ok(BAD_FILE_DESCRIPTOR);
    }
    let mut total = 0;
    for (pointer, length) in buffers(memory, list, count)? {
        total += state
            .input
            .read(memory::read_mut(memory, pointer, length as usize)?)
            .map_err(trap)?;
    }
    memory::write(memory, read, &memory::length(total)?.to_le_bytes())?;
    Ok(SUCCESS)
}

fn fd_write(mut module: Module, file: u32, list: u32, count: u32, written: u32) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    let mut total = 0;
    for (pointer, length) in buffers(memory, list, count)? {
        let bytes = memory::read(memory, pointer, length)?;
        state.allocate(bytes.len())?;
        match file {
            1 => state.stdout.extend(bytes),
            2 => state.stderr.extend(bytes),
            _ => return Ok(BAD_FILE_DESCRIPTOR),
        }
        total += bytes.len();
    }
    memory::write(memory, written, &memory::length(total)?.to_le_bytes())?;
    Ok(SUCCESS)
}

/// Sleeps until the first of the subscribed events, and reports that one. Files are always ready.
fn poll_oneoff(
    mut module: Module,
    subscriptions: u32,
    events: u32,
    count: u32,
    happened: u32,
) -> Trapping<u32> {
    let (memory, state) = memory::of(&mut module)?;
    let (words, _) =
        memory::read(memory, subscriptions, count.saturating_mul(48))?.as_chunks::<8>();
    let (subscriptions, _) = words.as_chunks::<6>();
    let first =
        subscriptions
            .iter()
            .map(|[user_data, kind, _clock, timeout, _precision, flags]| {
                let timeout = Duration::from_nanos(u64::from_le_bytes(*timeout));
                let wait = match (kind[0], flags[0] & 1) {
                    (0, 0) => timeout,
                    (0, _) => timeout.saturating_sub(now()),
                    _ => Duration::ZERO,
                };
                (wait, *user_data, kind[0])
            });
    let Some((wait, user_data, kind)) = first.min() else {
        return Ok(INVALID);
    };
    thread::sleep(wait.min(state.time_left()?));
    state.time_left()?;
    memory::write(
        memory,
        events,
        &[user_data, [0, 0, kind, 0, 0, 0, 0, 0], [0; 8], [0; 8]].concat(),
    )?;
    memory::write(memory, happened, &1_u32.to_le_bytes())?;
    Ok(SUCCESS)
}
