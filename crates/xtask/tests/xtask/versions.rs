//! Runs `cargo xtask versions` here, and in a small workspace in which each version is changed in turn.

use crate::support::{Folder, command, told};

const CHANGELOG: &str = "# Changelog\n\n## 1.2.3 (2026-11-30)\n\n- Added: a thing.\n\n## 1.2.2 (2026-11-01)\n\n- Fixed: b.\n";
const CHART: &str = "deploy/helm/quorate/Chart.yaml";
const MANIFEST: &str = "deploy/manifests/odd-one.yaml";
const PACKAGE: &str = "artifacthub/odd-one/artifacthub-pkg.yml";
const IMAGE: &str = "ghcr.io/owner/name/odd-one:v1.2.3";

fn workspace() -> Folder {
    let folder = Folder::workspace("odd-one", "1.2.3");
    folder.write("CHANGELOG.md", CHANGELOG);
    folder.write(CHART, "apiVersion: v2\nversion: 1.2.3\nappVersion: 1.2.3\n");
    folder.write(MANIFEST, format!("spec:\n  module: registry://{IMAGE}\n"));
    let package = format!("version: \"1.2.3\"\ncontainersImages:\n- image: {IMAGE}\n");
    folder.write(PACKAGE, package);
    folder
}

/// Returns a workspace in which one text is replaced.
fn changed(file: &str, from: &str, to: &str) -> Folder {
    let folder = workspace();
    folder.replace(file, from, to);
    folder
}

#[test]
fn all_that_names_the_version_here_names_the_same() {
    let (code, _, told) = told(&mut command(&corpus::root(), "versions"));
    assert_eq!(code, Some(0), "{told}");
}

#[test]
fn a_tag_of_this_version_is_taken() {
    let folder = workspace();
    assert_eq!(folder.succeeds("versions"), "all say 1.2.3\n");
    let said = folder.succeeds("versions --tag v1.2.3");
    assert_eq!(said, "all say 1.2.3, the tag v1.2.3 too\n");
}

#[test]
fn another_version_anywhere_is_told() {
    let told = |folder: Folder, reason: &str| folder.fails("versions", reason);
    let package = |path: &str, version| changed(&format!("{path}/Cargo.toml"), "1.2.3", version);
    told(package("crates/kit", "1.2.4"), "the package kit is 1.2.4");
    told(
        package("policies/odd-one", "1.2.2"),
        "the package kit is 1.2.3",
    );

    let heading = |new| changed("CHANGELOG.md", "## 1.2.3 (", new);
    let newer = heading("## 1.3.0 (2026-12-01)\n\n- c\n\n## 1.2.3 (");
    told(newer, "has `## 1.3.0 (2026-12-01)` on top");
    told(
        heading("## 1.2.34 ("),
        "CHANGELOG.md has no section `## 1.2.3",
    );

    let chart = changed(CHART, "\nversion: 1.2.3", "\nversion: 1.2.4");
    told(chart, "Chart.yaml: version is 1.2.4, not 1.2.3");
    let chart = changed(CHART, "appVersion: 1.2.3", "");
    told(chart, "Chart.yaml: appVersion is absent, not 1.2.3");
    let package = changed(PACKAGE, "\"1.2.3\"", "\"1.2.2\"");
    told(package, "artifacthub-pkg.yml: version is 1.2.2, not 1.2.3");
    let image = changed(PACKAGE, ":v1.2.3", ":1.2.3");
    told(
        image,
        "image is ghcr.io/owner/name/odd-one:1.2.3, not ghcr.io",
    );
    let module = changed(MANIFEST, "v1.2.3", "latest");
    told(module, &format!("odd-one:latest, not registry://{IMAGE}"));
}

#[test]
fn a_tag_that_is_no_release_is_told() {
    workspace().fails("versions --tag v1.2.4", "the tag is v1.2.4, not v1.2.3");

    let date = "not released yet; packages dated 2026-11-20";
    let open = changed("CHANGELOG.md", "2026-11-30", date);
    // Between releases there is no tag.
    open.succeeds("versions");
    open.fails("versions --tag v1.2.3", "1.2.3 is not released yet");

    let empty = changed("CHANGELOG.md", "- Added: a thing.\n", "");
    empty.fails("versions --tag v1.2.3", "names no change of 1.2.3");
}
