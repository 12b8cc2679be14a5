//! Tests modules written as text: the functions of the host, and the limits that stop a module.

use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use cluster::Cluster;
use corpus::Kinds;
use serde_json::json;

use crate::calls::Host;
use crate::engine::{Engine, Limits};
use crate::error::Error;
use crate::grants::Grants;
use crate::module::Module;

/// Returns a waPC module whose `__guest_call` has the body `call`. The memory has the words of a host call at 0, and
/// its payload at 64.
fn module(definitions: &str, call: &str) -> Vec<u8> {
    let payload = r#"{\"api_version\": \"v1\", \"kind\": \"Service\"}"#;
    assemble(&format!(
        r#"(import "wapc" "__guest_request" (func $guest_request (param i32 i32)))
           (import "wapc" "__guest_response" (func $guest_response (param i32 i32)))
           (import "wapc" "__guest_error" (func $guest_error (param i32 i32)))
           (import "wapc" "__host_call" (func $host_call (param i32 i32 i32 i32 i32 i32 i32 i32) (result i32)))
           (import "wapc" "__host_response" (func $host_response (param i32)))
           (import "wapc" "__host_response_len" (func $host_response_len (result i32)))
           (import "wapc" "__host_error" (func $host_error (param i32)))
           (import "wapc" "__host_error_len" (func $host_error_len (result i32)))
           (import "wapc" "__console_log" (func $console_log (param i32 i32)))
           (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "proc_exit" (func $proc_exit (param i32)))
           (import "wasi_snapshot_preview1" "random_get" (func $random_get (param i32 i32) (result i32)))
           (memory (export "memory") 1)
           (data (i32.const 0) "kubewardenkuberneteslist_resources_all")
           (data (i32.const 64) "{payload}")
           {definitions}
           (func (export "__guest_call") (param $operation i32) (param $payload i32) (result i32) {call})"#
    ))
}

fn assemble(fields: &str) -> Vec<u8> {
    wat::parse_str(format!("(module {fields})")).expect("valid text")
}

/// Responds with the payload.
const ECHO: &str = "(call $guest_request (i32.const 1024) (i32.const 2048))
                    (call $guest_response (i32.const 2048) (local.get $payload)) (i32.const 1)";

/// Lists all Services.
const LIST: &str = "(call $host_call (i32.const 0) (i32.const 10) (i32.const 10) (i32.const 10)
                     (i32.const 20) (i32.const 18) (i32.const 64) (i32.const 40))";

/// A short time, for modules that are expected to exceed it.
const SHORT: Limits = Limits {
    time: Duration::from_millis(100),
    memory: 4 << 20,
};

/// Calls the module twice, between calls of a sound one. So it shows whether a module disturbs others or its next call.
fn call_with(limits: Limits, wasm: &[u8], grants: &Grants) -> Result<Vec<u8>, Error> {
    let services = ["a", "b"]
        .map(|name| json!({"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}}));
    let host = Host::new(
        Arc::new(Cluster::new(services.map(Arc::new))),
        grants.clone(),
    );
    let engine = Engine::new(limits);
    let sound = Module::new(&Engine::new(Limits::default()), &module("", ECHO))?;
    let call = |module: &Module, payload: &[u8]| module.call("validate", payload, host.clone());

    let tested = Module::new(&engine, wasm)?;
    let response = call(&tested, b"{}");
    assert_eq!(call(&sound, b"sound").expect("a response"), b"sound");
    assert_eq!(
        format!("{response:?}"),
        format!("{:?}", call(&tested, b"{}"))
    );
    response
}

/// Returns a host without objects, which grants nothing.
fn nothing() -> Host {
    Host::new(Arc::new(Cluster::new([])), Grants::default())
}

fn call(wasm: &[u8]) -> Result<Vec<u8>, Error> {
    call_with(Limits::default(), wasm, &Grants::default())
}

fn failure(wasm: &[u8]) -> String {
    call(wasm).expect_err("an error").to_string()
}

#[test]
fn a_module_receives_operation_and_payload() {
    assert_eq!(call(&module("", ECHO)).unwrap(), b"{}");
    let operation = "(call $guest_request (i32.const 1024) (i32.const 2048))
                     (call $guest_response (i32.const 1024) (local.get $operation)) (i32.const 1)";
    assert_eq!(call(&module("", operation)).unwrap(), b"validate");
}

#[test]
fn each_call_has_an_instance_of_its_own() {
    // Each function appends a digit to a global number: the start section, `_start`, `wapc_init` and the call.
    let add = |digit: u32| {
        format!(
            "(global.set $n (i32.add (i32.mul (global.get $n) (i32.const 10)) (i32.const {digit})))"
        )
    };
    let definitions = format!(
        r#"(global $n (mut i32) (i32.const 0)) (func $begin {}) (start $begin)
           (func (export "wapc_init") {}) (func (export "_start") {})"#,
        add(1),
        add(3),
        add(2)
    );
    let respond = "(i32.store (i32.const 0) (global.get $n)) (call $guest_response (i32.const 0) (i32.const 4))";
    let wasm = module(&definitions, &format!("{} {respond} (i32.const 1)", add(4)));
    // `call` calls twice and compares.
    assert_eq!(call(&wasm).unwrap(), 1234_u32.to_le_bytes());
}

#[test]
fn threads_share_a_module() {
    let module = Module::new(&Engine::new(Limits::default()), &module("", ECHO)).unwrap();
    let host = nothing();
    thread::scope(|scope| {
        for thread in 0..4 {
            let (module, host) = (&module, &host);
            scope.spawn(move || {
                for number in 0..50 {
                    let payload = format!("{thread} {number}");
                    let response = module.call("validate", payload.as_bytes(), host.clone());
                    assert_eq!(response.unwrap(), payload.as_bytes());
                }
            });
        }
    });
}

#[test]
fn the_cluster_answers_as_far_as_it_is_granted() {
    let respond = |length: &str, fetch: &str| {
        let fetch = format!("(call $host_{fetch} (i32.const 4097))");
        let respond = format!(
            "(call $guest_response (i32.const 4096) (i32.add (i32.const 1) (call $host_{length}))) (i32.const 1)"
        );
        module(
            "",
            &format!("(i32.store (i32.const 4096) {LIST}) {fetch} {respond}"),
        )
    };
    let granted = Grants::cluster_wide(Kinds::from([("v1".to_owned(), "Service".to_owned())]));
    let response = call_with(
        Limits::default(),
        &respond("response_len", "response"),
        &granted,
    )
    .unwrap();
    assert_eq!(response[0], 1, "the call succeeds");
    let list: serde_json::Value = serde_json::from_slice(&response[1..]).unwrap();
    assert_eq!(list["items"][1]["metadata"]["name"], "b");

    let response = call(&respond("error_len", "error")).unwrap();
    assert_eq!(response[0], 0, "the call fails");
    assert!(response[1..].starts_with(b"Policy has not been granted access"));
}

#[test]
fn an_endless_loop_is_interrupted_wherever_it_runs() {
    let forever = "(loop $again (br $again))";
    let modules = [
        module("", &format!("{forever} (i32.const 1)")),
        module(
            "",
            &format!("(loop $again (drop {LIST}) (br $again)) (i32.const 1)"),
        ),
        module(&format!(r#"(func (export "wapc_init") {forever})"#), ECHO),
        module(&format!(r#"(func (export "_start") {forever})"#), ECHO),
        module(&format!("(func $begin {forever}) (start $begin)"), ECHO),
    ];
    for wasm in modules {
        let error = call_with(SHORT, &wasm, &Grants::default()).unwrap_err();
        assert_eq!(
            error.to_string(),
            "the policy exceeds its time limit of 100ms"
        );
    }
}

#[test]
fn memory_is_limited_however_it_is_used() {
    let grow = |pages: u32| format!("(drop (memory.grow (i32.const {pages})))");
    let limits = Limits {
        time: Duration::from_secs(5),
        ..SHORT
    };
    assert_eq!(
        call_with(
            limits,
            &module("", &format!("{} {ECHO}", grow(63))),
            &Grants::default()
        )
        .unwrap(),
        b"{}"
    );
    let write = "(i32.store (i32.const 512) (i32.const 0)) (i32.store (i32.const 516) (i32.const 65536))
                 (loop $again (drop (call $fd_write (i32.const 1) (i32.const 512) (i32.const 1) (i32.const 528))) (br $again))";
    let modules = [
        module("", &format!("{} {ECHO}", grow(64))),
        module(
            "(memory $more 1)",
            &format!("(drop (memory.grow $more (i32.const 63))) {ECHO}"),
        ),
        module("(memory 65536)", ECHO),
        module("(table 1000000 funcref)", ECHO),
        module("", &format!("{write} (i32.const 1)")),
    ];
    for wasm in modules {
        let error = call_with(limits, &wasm, &Grants::default()).unwrap_err();
        assert_eq!(
            error.to_string(),
            "the policy exceeds its memory limit of 4 MiB"
        );
    }
}

#[test]
fn growing_beyond_the_modules_own_maximum_fails_inside_the_module() {
    let wasm = assemble(
        r#"(import "wapc" "__guest_response" (func $guest_response (param i32 i32)))
           (memory (export "memory") 1 2)
           (func (export "__guest_call") (param i32 i32) (result i32)
             (i32.store (i32.const 0) (memory.grow (i32.const 60000)))
             (call $guest_response (i32.const 0) (i32.const 4)) (i32.const 1))"#,
    );
    assert_eq!(call(&wasm).unwrap(), (-1_i32).to_le_bytes());
}

#[test]
fn a_growth_counts_once_if_the_fuel_ends_during_it() {
    // 200 MiB need more than one portion of fuel. Counted twice, they would exceed the limit.
    let wasm = module("", &format!("(drop (memory.grow (i32.const 3200))) {ECHO}"));
    assert_eq!(call(&wasm).unwrap(), b"{}");
}

#[test]
fn the_instructions_of_current_compilers_run() {
    let definitions = r"(table 2 funcref) (memory $wide i64 1)
        (global $sum i32 (i32.add (i32.const 1) (i32.const 2)))
        (func $pair (result i32 i32) (i32.const 3) (i32.const 4))
        (func $seven (result i32) (i32.add (call $pair)))
        (func $tail (result i32) (return_call $seven))
        (func $deep (param i32) (result i32)
          (if (result i32) (local.get 0)
            (then (call $deep (i32.sub (local.get 0) (i32.const 1)))) (else (i32.const 7))))";
    let sevens = [
        (
            "SIMD",
            "(i32x4.extract_lane 2 (i32x4.add (i32x4.splat (i32.const 3)) (i32x4.splat (i32.const 4))))",
        ),
        (
            "relaxed SIMD",
            "(i32x4.extract_lane 0 (i32x4.relaxed_trunc_f32x4_s (f32x4.splat (f32.const 7))))",
        ),
        (
            "bulk memory",
            "(memory.fill (i32.const 9) (i32.const 7) (i32.const 1)) (i32.load8_u (i32.const 9))",
        ),
        ("sign extension", "(i32.extend8_s (i32.const 263))"),
        (
            "saturating conversion",
            "(i32.trunc_sat_f64_s (f64.const 7.5))",
        ),
        ("several results", "(call $seven)"),
        (
            "references",
            "(i32.add (table.grow (ref.null func) (i32.const 3)) (table.size))",
        ),
        ("tail calls", "(call $tail)"),
        (
            "extended constants",
            "(i32.add (global.get $sum) (i32.const 4))",
        ),
        (
            "64-bit memory",
            "(i32.store $wide (i64.const 0) (i32.const 7)) (i32.load $wide (i64.const 0))",
        ),
        ("deep recursion", "(call $deep (i32.const 10000))"),
    ];
    for (feature, seven) in sevens {
        let body = format!(
            "(i32.const 0) {seven} (i32.store) (call $guest_response (i32.const 0) (i32.const 4)) (i32.const 1)"
        );
        let response = call(&module(definitions, &body));
        assert_eq!(response.expect(feature), 7_u32.to_le_bytes(), "{feature}");
    }
}

#[test]
fn crashes_are_explained_by_the_last_output() {
    let words = r#"(data (i32.const 512) "\00\04\00\00\16\00\00\00") (data (i32.const 1024) "panicked: no such pod\n")"#;
    let write =
        "(drop (call $fd_write (i32.const 2) (i32.const 512) (i32.const 1) (i32.const 528)))";
    let expected = "the policy fails: wasm trap: wasm `unreachable` instruction executed; its output: panicked: no such pod";
    assert_eq!(
        failure(&module(words, &format!("{write} (unreachable)"))),
        expected
    );

    let recursion = module(
        "(func $deeper (result i32) (i32.add (call $deeper) (i32.const 1)))",
        "(call $deeper)",
    );
    assert!(failure(&recursion).contains("call stack exhausted"));
    assert!(
        failure(&module("", "(i32.div_s (i32.const 1) (i32.const 0))")).contains("divide by zero")
    );
}

#[test]
fn exit_code_zero_ends_the_start_and_nothing_else() {
    let start = |code: u32| {
        module(
            &format!(r#"(func (export "_start") (call $proc_exit (i32.const {code})))"#),
            ECHO,
        )
    };
    assert_eq!(call(&start(0)).unwrap(), b"{}");
    assert_eq!(failure(&start(3)), "the policy fails: exit code 3");
    let wasm = module("", "(call $proc_exit (i32.const 0)) (i32.const 1)");
    assert_eq!(failure(&wasm), "the policy fails: exit code 0");
}

#[test]
fn errors_of_the_policy_keep_their_words() {
    let error = "(call $guest_error (i32.const 10) (i32.const 10))";
    let respond = "(call $guest_response (i32.const 0) (i32.const 10))";
    for body in [
        format!("{error} (i32.const 0)"),
        format!("{error} (i32.const 1)"),
        format!("{respond} {error} (i32.const 0)"),
    ] {
        assert_eq!(failure(&module("", &body)), "the policy fails: kubernetes");
    }
    assert_eq!(
        failure(&module("", "(i32.const 1)")),
        "the policy fails: it gives no response"
    );
}

#[test]
fn every_pointer_of_every_import_is_checked() {
    // Each call has one pointer or length beyond the memory of 65536 bytes; -1 is the highest address.
    let calls = [
        ("wapc", "__guest_request", "0 65535"),
        ("wapc", "__guest_request", "-1 0"),
        ("wapc", "__guest_response", "65536 1"),
        ("wapc", "__guest_response", "-1 2"),
        ("wapc", "__guest_response", "0 1073741824"),
        ("wapc", "__guest_error", "1 65536"),
        ("wapc", "__host_call", "-1 1 0 1 0 1 0 1"),
        ("wapc", "__host_call", "0 1 -1 1 0 1 0 1"),
        ("wapc", "__host_call", "0 1 0 1 65536 1 0 1"),
        ("wapc", "__host_call", "0 1 0 1 0 1 60000 60000"),
        ("wapc", "__host_response", "65537"),
        ("wapc", "__host_error", "65537"),
        ("host", "call", "-1 1 0 1 0 1 0 1"),
        ("wasi_snapshot_preview1", "args_get", "-1 0"),
        ("wasi_snapshot_preview1", "args_get", "0 65530"),
        ("wasi_snapshot_preview1", "args_sizes_get", "0 65533"),
        ("wasi_snapshot_preview1", "environ_sizes_get", "65533 0"),
        ("wasi_snapshot_preview1", "clock_time_get", "0 0 -8"),
        ("wasi_snapshot_preview1", "fd_read", "0 0 0 65533"),
        ("wasi_snapshot_preview1", "fd_read", "0 0 1 0"),
        ("wasi_snapshot_preview1", "fd_write", "1 65529 1 0"),
        ("wasi_snapshot_preview1", "fd_write", "1 0 -1 0"),
        // The bytes at 0 are letters. As the address of a buffer, they are beyond the memory.
        ("wasi_snapshot_preview1", "fd_write", "1 0 1 0"),
        ("wasi_snapshot_preview1", "fd_write", "1 1024 1 65533"),
        ("wasi_snapshot_preview1", "poll_oneoff", "65489 0 1 0"),
        ("wasi_snapshot_preview1", "poll_oneoff", "1024 65505 1 0"),
        ("wasi_snapshot_preview1", "poll_oneoff", "1024 2048 1 65533"),
        ("wasi_snapshot_preview1", "random_get", "1 65536"),
        ("wasi_snapshot_preview1", "random_get", "-1 -1"),
    ];
    for (from, function, arguments) in calls {
        let kind = |position: usize| {
            if function == "clock_time_get" && position == 1 {
                "i64"
            } else {
                "i32"
            }
        };
        let values: Vec<_> = arguments
            .split(' ')
            .enumerate()
            .map(|(at, value)| (kind(at), value))
            .collect();
        let parameters: Vec<_> = values.iter().map(|(kind, _)| *kind).collect();
        let values: Vec<_> = values
            .iter()
            .map(|(kind, value)| format!("({kind}.const {value})"))
            .collect();
        let values = values.concat();
        let (result, drop) = match (from, function) {
            ("wapc", name) if name != "__host_call" => ("", ""),
            _ => ("(result i32)", "(drop)"),
        };
        let wasm = assemble(&format!(
            r#"(import "{from}" "{function}" (func $call (param {}) {result}))
               (memory (export "memory") 1) (data (i32.const 0) "letters and letters")
               (func (export "__guest_call") (param i32 i32) (result i32) (call $call {values}) {drop} (i32.const 1))"#,
            parameters.join(" ")
        ));
        let error = failure(&wasm);
        assert!(
            error.ends_with("out of bounds memory access"),
            "{function}({arguments}): {error}"
        );
    }
}

#[test]
fn files_that_are_no_policy_are_refused_with_a_reason() {
    let memory = r#"(memory (export "memory") 1)"#;
    let guest_call = r#"(func (export "__guest_call") (param i32 i32) (result i32) (i32.const 0))"#;
    let sound = module("", ECHO);
    let cases = [
        (Vec::new(), "not a policy that can run here: "),
        (
            b"apiVersion: v1".to_vec(),
            "not a policy that can run here: ",
        ),
        (
            sound[..sound.len() - 5].to_vec(),
            "not a policy that can run here: ",
        ),
        (
            assemble(memory),
            "it exports neither `__guest_call` nor `_start`",
        ),
        (
            assemble(&format!(
                r#"(import "env" "abort" (func)) {memory} {guest_call}"#
            )),
            "unknown import: `env::abort`",
        ),
        (
            assemble(&format!(
                r#"(import "wapc" "__guest_error" (func)) {memory} {guest_call}"#
            )),
            "`wapc::__guest_error`",
        ),
        (
            assemble(r#"(func (export "__guest_call"))"#),
            "`__guest_call` must take two values",
        ),
    ];
    for (wasm, reason) in cases {
        let error = failure(&wasm);
        assert!(error.contains(reason), "{error}");
    }
}

#[test]
fn damaged_modules_never_panic() {
    let sound = module(r#"(table 4 funcref) (func (export "wapc_init"))"#, ECHO);
    let engine = Engine::new(Limits {
        time: Duration::from_millis(20),
        ..SHORT
    });
    let mut random = fastrand::Rng::with_seed(7);
    let (mut sane, mut broken) = (0, 0);
    for _ in 0..400 {
        let mut wasm = sound.clone();
        for _ in 0..2 {
            let at = random.usize(..wasm.len());
            wasm[at] = random.u8(..);
        }
        let response = Module::new(&engine, &wasm)
            .and_then(|module| module.call("validate", b"{}", nothing()));
        *(if response.is_ok() {
            &mut sane
        } else {
            &mut broken
        }) += 1;
    }
    assert!(sane > 0 && broken > 0, "{sane} run, {broken} do not");
}

#[test]
fn random_numbers_are_the_same_in_each_call() {
    let random = "(drop (call $random_get (i32.const 0) (i32.const 32)))
                  (call $guest_response (i32.const 0) (i32.const 32)) (i32.const 1)";
    // `call` calls twice and compares.
    let bytes = call(&module("", random)).unwrap();
    assert!(bytes.iter().any(|byte| *byte != bytes[0]));
}

/// Returns a WASI program. `read` and `write` move `length` bytes between the standard streams and the memory at 1024.
fn program(body: &str) -> Vec<u8> {
    assemble(&format!(
        r#"(import "host" "call" (func $host_call (param i32 i32 i32 i32 i32 i32 i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "args_sizes_get" (func $args_sizes (param i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "args_get" (func $args (param i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "fd_read" (func $fd_read (param i32 i32 i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "fd_write" (func $fd_write (param i32 i32 i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "fd_prestat_get" (func $prestat (param i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "poll_oneoff" (func $poll (param i32 i32 i32 i32) (result i32)))
           (import "wasi_snapshot_preview1" "proc_exit" (func $proc_exit (param i32)))
           (memory (export "memory") 1)
           (data (i32.const 0) "kubewardentracinglog")
           (func $read (result i32)
             (i32.store (i32.const 512) (i32.const 1024)) (i32.store (i32.const 516) (i32.const 4096))
             (drop (call $fd_read (i32.const 0) (i32.const 512) (i32.const 1) (i32.const 520)))
             (i32.load (i32.const 520)))
           (func $write (param $length i32)
             (i32.store (i32.const 512) (i32.const 1024)) (i32.store (i32.const 516) (local.get $length))
             (drop (call $fd_write (i32.const 1) (i32.const 512) (i32.const 1) (i32.const 520))))
           (func (export "_start") {body})"#
    ))
}

#[test]
fn a_wasi_program_reads_the_payload_and_writes_the_response() {
    let echo = "(call $write (call $read))";
    assert_eq!(call(&program(echo)).unwrap(), b"{}");
    assert_eq!(
        call(&program(&format!("{echo} (call $proc_exit (i32.const 0))"))).unwrap(),
        b"{}"
    );
    assert_eq!(
        failure(&program(&format!("{echo} (call $proc_exit (i32.const 1))"))),
        "the policy fails: exit code 1"
    );

    let arguments = "(drop (call $args_sizes (i32.const 600) (i32.const 604)))
                     (drop (call $args (i32.const 608) (i32.const 1024))) (call $write (i32.load (i32.const 604)))";
    assert_eq!(
        call(&program(arguments)).unwrap(),
        b"policy.wasm\0validate\0"
    );
}

#[test]
fn a_wasi_program_reads_the_answers_of_the_host_after_the_payload() {
    let ask = "(drop (call $read)) (drop (call $host_call (i32.const 0) (i32.const 10) (i32.const 10) (i32.const 7)
                 (i32.const 0) (i32.const 4) (i32.const 0) (i32.const 0))) (call $write (call $read))";
    assert_eq!(call(&program(ask)).unwrap(), b"unknown operation: kube");
}

#[test]
fn a_wasi_program_finds_no_files() {
    let open = "(i32.store8 (i32.const 1024) (call $prestat (i32.const 3) (i32.const 0))) (call $write (i32.const 1))";
    assert_eq!(call(&program(open)).unwrap(), [8]);
}

#[test]
fn sleeping_takes_its_time_but_not_more_than_the_limit() {
    // One subscription to a clock, with the time to wait in nanoseconds.
    let sleep = |time: Duration| {
        let nanoseconds = time.as_nanos();
        let poll = "(call $poll (i32.const 2048) (i32.const 1024) (i32.const 1) (i32.const 1056))";
        program(&format!(
            "(i64.store (i32.const 2048) (i64.const 42)) (i64.store (i32.const 2072) (i64.const {nanoseconds}))
             (drop {poll}) (call $write (i32.const 36))"
        ))
    };
    let begin = Instant::now();
    let event = call(&sleep(Duration::from_millis(20))).unwrap();
    assert!(
        begin.elapsed() >= Duration::from_millis(40),
        "20 ms for each of two calls"
    );
    assert_eq!(
        (event[0], event[32]),
        (42, 1),
        "the subscription and the number of events"
    );

    let error = call_with(SHORT, &sleep(Duration::from_hours(1)), &Grants::default()).unwrap_err();
    assert!(matches!(error, Error::Time(_)), "{error}");
}
