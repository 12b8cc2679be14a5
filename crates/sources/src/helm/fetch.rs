//! Downloads charts by the user's own `helm`, with the user's settings and credentials.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use anyhow::{Context, Result, bail, ensure};
use workload::quote::Quote;

use crate::helm::charts::{ChartName, unpack};
use crate::helm::dependencies::FILE;
use crate::helm::version::is_any;
use crate::model::json::{first, text};
use crate::program::on_path;

/// Downloads a chart into the folder of its repository below `charts`.
///
/// # Errors
/// The input does not say where the chart is, or the first line of Helm's error.
pub fn fetch(chart: &ChartName, charts: &Path) -> Result<PathBuf> {
    let ChartName {
        repository,
        name,
        version,
    } = chart;
    let is_plain = |character: char| character.is_ascii_alphanumeric() || "-_.".contains(character);
    // Helm would take a name that begins with a dash for an option.
    ensure!(
        name.chars().all(is_plain) && !name.starts_with(['-', '.']),
        "`{name}` is no name of a chart"
    );
    let folder = charts.join(chart.folder());
    fs::create_dir_all(&folder).with_context(|| format!("cannot write {}", folder.display()))?;
    let download = tempfile::tempdir_in(&folder)?;
    let helm = on_path("helm").context("helm is not on the PATH")?;
    let mut command = Command::new(helm);
    command
        .arg("pull")
        .arg(format!("--destination={}", download.path().display()))
        .stdin(Stdio::null());
    if repository.starts_with("oci://") {
        let reference = chart.reference().unwrap_or_default();
        command.arg(format!("{repository}/{name}{reference}"));
    } else if repository.starts_with("http://") || repository.starts_with("https://") {
        command.arg(format!("--repo={repository}")).arg(name);
    } else {
        bail!(
            "the input does not say in which chart repository it is; put {name}-VERSION.tgz into {}",
            charts.display()
        );
    }
    if !is_any(version) && chart.reference().is_none() {
        command.arg(format!("--version={version}"));
    }
    let run = |command: &mut Command| command.output().context("cannot run helm");
    let mut output = run(&mut command)?;
    // Helm wants to be told that a registry has no certificate. One on this machine needs none.
    if !output.status.success() && is_local_registry(repository) {
        output = run(command.arg("--plain-http"))?;
    }
    if !output.status.success() {
        let errors = String::from_utf8_lossy(&output.stderr);
        let error = errors
            .lines()
            .find(|line| line.starts_with("Error"))
            .or(errors.lines().next())
            .unwrap_or("helm fails");
        bail!("{}", Quote::addresses(error.trim_start_matches("Error: ")));
    }

    // Helm names the file after the tag or the digest, if it gets one.
    for file in fs::read_dir(download.path())? {
        let file = file?.path();
        let content = unpack(&file).get(FILE).map(first).unwrap_or_default();
        let version = text(&content, "/version");
        let version = version.filter(|version| !version.contains(['/', '\\']));
        let version = version.context("the download is no chart")?;
        fs::rename(&file, folder.join(format!("{name}-{version}.tgz")))?;
    }
    Ok(folder)
}

/// Returns whether an address is that of a registry on this machine.
fn is_local_registry(address: &str) -> bool {
    let path = address.strip_prefix("oci://").unwrap_or_default();
    let host = path.split('/').next().unwrap_or_default();
    let host = host.rsplit_once(':').map_or(host, |(host, _)| host);
    let address = host.trim_matches(['[', ']']).parse::<std::net::IpAddr>();
    host == "localhost" || address.is_ok_and(|address| address.is_loopback())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_registries_on_this_machine_are_local() {
        for address in [
            "oci://localhost:5000/a",
            "oci://127.0.0.1:5000",
            "oci://[::1]:5000/a/b",
            "oci://localhost",
        ] {
            assert!(is_local_registry(address), "{address}");
        }
        let others = [
            "oci://localhost.example.com/a",
            "oci://10.0.0.1:5000/127.0.0.1",
            "http://127.0.0.1:80/a",
            "",
        ];
        for address in others {
            assert!(!is_local_registry(address), "{address}");
        }
    }
}
