//! `deploy/install.sh` with a release in a folder and on a server.
#![cfg(unix)]
#![expect(clippy::unwrap_used, reason = "this is how a test fails")]

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;
use std::path::Path;
use std::process::Command;
use std::thread;

use crate::support::{Folder, Told, has, run, told};

/// Returns a release whose programs only print their target.
fn release() -> Folder {
    let folder = Folder::new();
    for system in ["unknown-linux-musl", "apple-darwin"] {
        for target in ["x86_64", "aarch64"].map(|machine| format!("{machine}-{system}")) {
            let name = format!("quorate-v1.2.3-{target}");
            folder.write(
                &format!("{name}/quorate"),
                format!("#!/bin/sh\necho {target}\n"),
            );
            let pack =
                format!("chmod +x {name}/quorate && tar -czf {name}.tar.gz {name} && rm -r {name}");
            run(&folder, "sh", &["-c", &pack]);
        }
    }
    let sums = "(sha256sum *.gz || shasum -a 256 *.gz) > SHA256SUMS";
    run(&folder, "sh", &["-c", sums]);
    folder
}

/// Runs the script in an empty home.
fn install(source: &str, home: &Path) -> Told {
    let mut command = Command::new("sh");
    command
        .arg(corpus::root().join("deploy/install.sh"))
        .arg(source);
    told(command.env("HOME", home).env_remove("QUORATE_BIN"))
}

/// Answers requests for the files of a folder, and returns the address.
fn serve(folder: &Path) -> String {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    let folder = folder.to_owned();
    thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.unwrap();
            let lines: Vec<_> = BufReader::new(&stream)
                .lines()
                .map_while(Result::ok)
                .take_while(|it| !it.is_empty())
                .collect();
            let file = lines[0].split(' ').nth(1).unwrap().trim_start_matches('/');
            let (status, body) = fs::read(folder.join(file))
                .map_or(("404 Not Found", Vec::new()), |body| ("200 OK", body));
            write!(
                stream,
                "HTTP/1.0 {status}\r\nContent-Length: {}\r\n\r\n",
                body.len()
            )
            .unwrap();
            stream.write_all(&body).unwrap();
        }
    });
    address
}

#[test]
fn the_program_for_this_machine_comes_from_a_folder_or_a_server() {
    let release = release();
    for source in [release.display().to_string(), serve(&release)] {
        let home = Folder::new();
        let (code, said, errors) = install(&source, &home);
        assert_eq!(code, Some(0), "{errors}");
        let program = home.join(".local/bin/quorate").display().to_string();
        assert!(run(&home, &program, &[]).starts_with(std::env::consts::ARCH));
        has(&said, &[&program, "is not on your PATH"]);
    }
}

#[test]
fn a_damaged_or_absent_program_is_not_installed() {
    let (release, home) = (release(), Folder::new());
    let refused = |source: &str, reason: &str| {
        let (code, _, said) = install(source, &home);
        assert!(code != Some(0) && said.contains(reason), "{said}");
        assert!(!home.join(".local").exists());
    };
    refused(&(serve(&release) + "/none"), "cannot get SHA256SUMS");
    let damage = "for file in *.gz; do echo >> $file; done";
    run(&release, "sh", &["-c", damage]);
    refused(release.to_str().unwrap(), "is damaged");
    release.write("SHA256SUMS", "");
    refused(release.to_str().unwrap(), "has no program for");
}
