//! The files that a container has from `ConfigMaps`.

use std::collections::BTreeSet;

use serde_json::Value;

use super::{Limit, Pod};
use crate::configuration::Format;
use crate::named::Named;
use crate::node::{field, items, text};

/// The most mounts of one container whose files are read.
const MOST_MOUNTS: usize = 8;
/// The most sources of a projected volume that are searched. Many mounts can share one long list.
const MOST_SOURCES: usize = 16;
/// The longest path that is searched among the mounts. Each of its folders costs a search.
const LONGEST_PATH: usize = 512;

/// A file that a container has from a `ConfigMap`.
#[derive(Debug)]
pub struct ConfigFile {
    /// The name of the `ConfigMap`.
    pub map: String,
    /// The key of the file there.
    pub key: String,
    /// Its content.
    pub text: String,
}

/// An entry of `volumeMounts`. Fields of a wrong type count as absent: the rule that needs them reports them.
pub(super) struct Mount<'a> {
    /// Without a slash at its end.
    pub(super) path: &'a str,
    pub(super) volume: &'a str,
    pub(super) sub_path: &'a str,
    is_read_only: bool,
}

/// The mounts of a container.
pub(super) struct Mounts<'a> {
    all: Vec<Mount<'a>>,
    /// The position of each, by its path.
    positions: Named<usize>,
}

impl<'a> Mounts<'a> {
    pub(super) fn of(container: Option<&'a Value>) -> Self {
        let mut mounts = Self {
            all: Vec::new(),
            positions: Named::default(),
        };
        for mount in container.map_or(&[][..], |container| items(container, "volumeMounts")) {
            let path = text(mount, "mountPath").trim_end_matches('/');
            mounts.positions.get_or_add(path, || mounts.all.len());
            mounts.all.push(Mount {
                path,
                volume: text(mount, "name"),
                sub_path: text(mount, "subPath"),
                is_read_only: field(mount, "readOnly") == Some(&Value::Bool(true)),
            });
        }
        mounts
    }

    pub(super) fn all(&self) -> &[Mount<'a>] {
        &self.all
    }

    /// Returns the innermost mount that holds the file with this absolute path.
    pub(super) fn holding(&self, path: &str) -> Option<&Mount<'a>> {
        let mut folder = Some(path).filter(|path| path.starts_with('/'))?;
        if path.len() > LONGEST_PATH {
            let mut start = path.bytes().take(LONGEST_PATH + 1);
            folder = &path[..start.rposition(|byte| byte == b'/')?];
        }
        while !folder.is_empty() {
            if let Some(position) = self.positions.get(folder) {
                return self.all.get(*position);
            }
            folder = folder.rsplit_once('/')?.0;
        }
        None
    }
}

/// A mounted file.
pub(super) struct File {
    pub(super) content: ConfigFile,
    /// Its path in the container.
    pub(super) path: String,
    /// The position of its mount.
    pub(super) mount: usize,
    /// Whether the container runs it.
    pub(super) is_script: bool,
    /// Whether it may configure this container. A `ConfigMap` can have the files of several systems; then the command says which count.
    pub(super) is_meant: bool,
}

impl File {
    pub(super) fn format(&self, has_directives: bool) -> Format {
        let name = crate::shell::file_name(&self.path);
        Format::of(name, &self.content.text, has_directives)
    }
}

/// The mounted files of a container.
pub(super) struct Files {
    pub(super) all: Vec<File>,
    /// Whether the command names the files that count.
    pub(super) are_named: bool,
    /// The positions of the mounts whose whole content is known.
    pub(super) complete: Vec<usize>,
}

impl Files {
    /// Reads the files of a container. `words` are those of its commands, and `scripts` the paths of the files that it runs.
    pub(super) fn read(
        pod: &Pod<'_>,
        mounts: &Mounts<'_>,
        words: impl IntoIterator<Item = impl AsRef<str>>,
        scripts: &[String],
    ) -> Self {
        let mut files = Self {
            all: Vec::new(),
            are_named: false,
            complete: Vec::new(),
        };
        if mounts.all.iter().any(|it| it.path.len() > LONGEST_PATH) {
            pod.reach(Limit::Path);
        }
        let mut with_maps = mounts
            .all
            .iter()
            .enumerate()
            .filter(|(_, mount)| pod.has_config_map(mount));
        for (position, mount) in with_maps.by_ref().take(MOST_MOUNTS) {
            let is_complete = pod.visit_files(mount, None, &mut |path, content| {
                let is_script = scripts.contains(&path);
                files.all.push(File {
                    content,
                    path,
                    mount: position,
                    is_script,
                    is_meant: !is_script,
                });
            });
            if is_complete {
                files.complete.push(position);
            }
        }

        if with_maps.next().is_some() {
            pod.reach(Limit::ConfigMaps);
        }

        let words = Vec::from_iter(words);
        let names = words.iter().map(|word| word.as_ref().rsplit(['/', '=']));
        let names: BTreeSet<&str> = names.filter_map(|mut parts| parts.next()).collect();
        let is_named =
            |file: &File| !file.is_script && names.contains(crate::shell::file_name(&file.path));
        files.are_named = files.all.iter().any(is_named);
        if files.are_named {
            for file in &mut files.all {
                file.is_meant = is_named(file);
            }
        }
        files
    }

    /// Returns the files that may configure the container.
    pub(super) fn configuration(&self) -> impl Iterator<Item = &File> {
        self.all.iter().filter(|file| file.is_meant)
    }
}

impl<'a> Pod<'a> {
    /// Returns the sources of the volume of a mount: the parts of a projected volume, or else the volume itself.
    fn sources(&self, mount: &Mount<'_>) -> &'a [Value] {
        let Some(volume) = self.volume(mount.volume) else {
            return &[];
        };
        field(volume, "projected").map_or(std::slice::from_ref(volume), |projected| {
            items(projected, "sources")
        })
    }

    pub(super) fn has_config_map(&self, mount: &Mount<'_>) -> bool {
        let sources = self.sources(mount);
        let mut first = sources.iter().take(MOST_SOURCES);
        let has_map = first.any(|source| field(source, "configMap").is_some());
        if !has_map && sources.len() > MOST_SOURCES {
            self.reach(Limit::ConfigMaps);
        }
        has_map
    }

    /// Returns whether Kubernetes writes the files of a mount, so that no container can change them.
    pub(super) fn is_configuration(&self, mount: &Mount<'_>) -> bool {
        let kinds = ["configMap", "secret", "projected", "downwardAPI"];
        self.volume(mount.volume)
            .is_some_and(|volume| kinds.iter().any(|kind| field(volume, kind).is_some()))
    }

    pub(super) fn is_writable(&self, mount: &Mount<'_>) -> bool {
        !mount.is_read_only && !self.is_configuration(mount)
    }

    /// Returns the file with this absolute path, if it comes from a `ConfigMap` that can be read.
    pub(super) fn file(&self, mounts: &Mounts<'_>, path: &str) -> Option<ConfigFile> {
        let mut found = None;
        self.visit_files(mounts.holding(path)?, Some(path), &mut |_, content| {
            found = Some(content);
        });
        found
    }

    /// Calls `visit` with the path and the content of each file of a mount, or only with the `wanted` one. Returns whether it saw all.
    fn visit_files(
        &self,
        mount: &Mount<'_>,
        wanted: Option<&str>,
        visit: &mut dyn FnMut(String, ConfigFile),
    ) -> bool {
        let mut is_complete = true;
        for source in self.sources(mount) {
            if !self.reading.take(64) {
                return false;
            }
            let source = field(source, "configMap").unwrap_or(&Value::Null);
            let name = text(source, "name");
            let Some(map) = self.config_map(name) else {
                is_complete = false;
                continue;
            };
            let data = field(&map, "data").unwrap_or(&Value::Null);

            // Without `items`, each key is a file of the same name.
            let listed = items(source, "items");
            let keys = data
                .as_object()
                .filter(|_| listed.is_empty())
                .into_iter()
                .flatten();
            let keys = keys.map(|(key, _)| (key.as_str(), key.as_str()));
            for (key, inner) in keys.chain(
                listed
                    .iter()
                    .map(|item| (text(item, "key"), text(item, "path"))),
            ) {
                if !self.reading.take(64 + mount.path.len() + inner.len()) {
                    return false;
                }
                let Some(path) = mount
                    .path_of(inner)
                    .filter(|path| wanted.is_none_or(|wanted| wanted == path))
                else {
                    continue;
                };
                match field(data, key).and_then(Value::as_str) {
                    Some(content) if self.reading.take(content.len()) => {
                        visit(
                            path,
                            ConfigFile {
                                map: name.to_owned(),
                                key: key.to_owned(),
                                text: content.to_owned(),
                            },
                        );
                    }
                    _ => is_complete = false,
                }
            }
        }
        is_complete
    }
}

impl Mount<'_> {
    /// Returns the path in the container of the file that the volume has at `inner`. `None` if the `subPath` leaves it out.
    fn path_of(&self, inner: &str) -> Option<String> {
        if self.sub_path.is_empty() {
            return Some([self.path, "/", inner].concat());
        }
        let below = inner.strip_prefix(self.sub_path)?;
        (below.is_empty() || below.starts_with('/')).then(|| [self.path, below].concat())
    }
}
