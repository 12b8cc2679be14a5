//! The imports of waPC, which policies in Rust, TinyGo and AssemblyScript use.
//!
//! They behave as those of the crates `wapc` and `wasmtime-provider`, which the policy-server uses.

use std::sync::Arc;

use wasmi::{Caller, Linker};

use crate::error::Trapping;
use crate::memory;
use crate::state::{State, add_host_call};

type Module<'a> = Caller<'a, State>;

/// Defines the nine functions.
pub(crate) fn add_to_linker(linker: &mut Linker<State>) -> Trapping<()> {
    linker
        .func_wrap("wapc", "__guest_request", guest_request)?
        .func_wrap("wapc", "__guest_response", guest_response)?
        .func_wrap("wapc", "__guest_error", guest_error)?
        .func_wrap("wapc", "__host_response_len", |module: Module| {
            memory::length(module.data().host_response.len())
        })?
        .func_wrap("wapc", "__host_response", host_response)?
        .func_wrap("wapc", "__host_error_len", |module: Module| {
            memory::length(module.data().host_error.len())
        })?
        .func_wrap("wapc", "__host_error", host_error)?
        .func_wrap("wapc", "__console_log", |_: u32, _: u32| ())?;
    add_host_call(linker, "wapc", "__host_call", |state, answer| {
        let succeeded = u32::from(answer.is_ok());
        (state.host_response, state.host_error) = match answer {
            Ok(response) => (response, String::new()),
            Err(error) => (Arc::default(), error.to_string()),
        };
        Ok(succeeded)
    })
}

fn guest_request(mut module: Module, operation: u32, payload: u32) -> Trapping<()> {
    let (memory, state) = memory::of(&mut module)?;
    memory::write(memory, payload, state.input.make_contiguous())?;
    memory::write(memory, operation, state.operation.as_bytes())
}

fn guest_response(mut module: Module, pointer: u32, length: u32) -> Trapping<()> {
    let (memory, state) = memory::of(&mut module)?;
    state.response = Some(memory::read(memory, pointer, length)?.to_vec());
    Ok(())
}

fn guest_error(mut module: Module, pointer: u32, length: u32) -> Trapping<()> {
    let (memory, state) = memory::of(&mut module)?;
    state.error = Some(String::from_utf8_lossy(memory::read(memory, pointer, length)?).into());
    Ok(())
}

fn host_response(mut module: Module, pointer: u32) -> Trapping<()> {
    let (memory, state) = memory::of(&mut module)?;
    memory::write(memory, pointer, &state.host_response)
}

fn host_error(mut module: Module, pointer: u32) -> Trapping<()> {
    let (memory, state) = memory::of(&mut module)?;
    memory::write(memory, pointer, state.host_error.as_bytes())
}
