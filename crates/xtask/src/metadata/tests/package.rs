//! Tests of the metadata that Cargo provides.

use cargo_metadata::{PackageName, Source};

use crate::origin::without_origin;
use crate::package::{Package, Workspace};

fn package() -> Package {
    Package {
        name: "odd-replicas".into(),
        package: "quorate-odd-replicas".into(),
        version: "0.1.0".into(),
        description: "Members are odd.".into(),
        license: "Apache-2.0".into(),
        repository: "https://github.com/Quorate/quorate".into(),
        folder: "policies/odd-replicas".into(),
    }
}

#[test]
fn every_derived_annotation_has_its_value() {
    let expected = [
        (
            "author",
            "The Quorate maintainers <maintainers@quorate.dev>",
        ),
        ("description", "Members are odd."),
        ("license", "Apache-2.0"),
        ("ociUrl", "ghcr.io/quorate/quorate/odd-replicas"),
        ("source", "https://github.com/Quorate/quorate"),
        ("title", "odd-replicas"),
        ("url", "https://github.com/Quorate/quorate"),
        ("usage", "# odd-replicas\n"),
        ("version", "0.1.0"),
    ];
    let expected =
        expected.map(|(key, value)| (format!("io.kubewarden.policy.{key}"), value.to_owned()));
    let annotations = package().annotations("# odd-replicas\n").unwrap();
    assert_eq!(annotations.into_iter().collect::<Vec<_>>(), expected);
}

#[test]
fn a_manifest_that_describes_no_policy_is_refused() {
    let refused = |change: &dyn Fn(&mut Package), readme: &str| {
        let mut package = package();
        change(&mut package);
        package.annotations(readme).unwrap_err().to_string()
    };
    assert!(refused(&|it| it.description.clear(), "a").ends_with("gives a description"));
    assert!(refused(&|it| it.license = " ".into(), "a").ends_with("gives a license"));
    assert!(refused(&|_| (), "\n").ends_with("gives a usage"));
    for repository in [
        "",
        "https://example.com/a/b",
        "https://github.com/a",
        "https://github.com/a/b/tree/main",
    ] {
        let refused = refused(&|it| it.repository = repository.into(), "a");
        assert!(
            refused.starts_with("package `odd-replicas`: its repository must be"),
            "{refused}"
        );
    }
}

#[test]
fn a_workspace_has_the_policies_of_its_folder_and_a_module_no_path_of_a_machine() {
    let mut metadata = crate::workspace::described(".".as_ref()).unwrap();
    let workspace = Workspace::from_cargo_metadata(&metadata).unwrap();
    let names: Vec<_> = workspace
        .policies
        .iter()
        .map(|policy| &*policy.name)
        .collect();
    assert!(
        names.contains(&"odd-replicas") && !names.contains(&"builtin") && names.is_sorted(),
        "{names:?}"
    );
    assert_eq!(without_origin(&metadata, "x"), "target.x.rustflags=[]");

    let policy = metadata
        .packages
        .iter_mut()
        .find(|package| package.name == "quorate-odd-replicas")
        .unwrap();
    policy.name = PackageName::new("even-replicas".to_owned());
    let error = Workspace::from_cargo_metadata(&metadata)
        .unwrap_err()
        .to_string();
    assert!(
        error.starts_with("package `even-replicas`: its directory `"),
        "{error}"
    );

    for (package, name) in metadata
        .packages
        .iter_mut()
        .zip(["itoa-1.0.18", "serde-1.0.229"])
    {
        package.source = Some(Source {
            repr: "registry+https://example.com/index".to_owned(),
        });
        package.manifest_path =
            format!("/home/a b/.cargo/registry/src/index-1/{name}/Cargo.toml").into();
    }
    let flag = "--remap-path-prefix=/home/a b/.cargo/registry/src/index-1=/cargo";
    assert_eq!(
        without_origin(&metadata, "wasm32-wasip1"),
        format!("target.wasm32-wasip1.rustflags=[\"{flag}\"]")
    );
}
