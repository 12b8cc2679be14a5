//! States whether all data outlives the pod.

use policy::cluster::{PODS, STATEFUL_SETS};
use policy::{Disruption, Fact, Finding, Review, RuleError, Statement};
use workload::catalogue::System;
use workload::launch::{Launch, Traces, is_in};
use workload::{FieldError, Path};

use crate::findings::data_on_host_path::is_tied;
use crate::kept::{Directory, Home, directories};
use crate::volume::{Mount, Mounts, Place};
use crate::{View, codes, deletion, writers};

const ONE_AT_A_TIME: &[Disruption] = &[
    Disruption::PodReplaced,
    Disruption::Drain,
    Disruption::Update,
];

/// A container that runs a system of the catalogue.
struct Server<'s, 'a> {
    view: &'s View<'a>,
    findings: &'s [Finding],
    system: &'static System,
    launch: &'s Launch<'a>,
    traces: Traces<'s, 'a>,
    mounts: Mounts<'a>,
    /// Those of all workloads of the system.
    members: i64,
}

pub(crate) fn state(review: &Review<'_>, findings: &[Finding]) -> Result<(), RuleError> {
    let launches = review.judged_pod()?.servers()?;
    if launches.is_empty() {
        if review.kind() == STATEFUL_SETS.kind {
            let reason = "Quorate does not know the image, nor where it keeps its data";
            let place = Path::fields("spec.template.spec.containers");
            review.state(Statement::unknown(Fact::Data, reason, "").at(place));
        }
        return Ok(());
    }

    let quorum = if review.kind() == PODS.kind {
        review.quorum_of_pod()
    } else {
        review.quorum(&review.object).ok()
    };
    let Some(quorum) = quorum else { return Ok(()) };
    let replicas = review.object.int32_at("spec.replicas")?.unwrap_or(1);
    let view = View::new(review, quorum, replicas)?;

    let members = review.all_members()?;
    for launch in &launches {
        let Some(system) = launch.system() else {
            continue;
        };
        let server = Server {
            view: &view,
            findings,
            system,
            launch,
            traces: Traces::new(launch, members),
            mounts: view.mounts(launch.container())?,
            members,
        };
        server.state(launches.len() > 1)?;
    }
    Ok(())
}

impl Server<'_, '_> {
    fn say(&self, statement: Statement) {
        let mounts = self.launch.container().node.path().field("volumeMounts");
        let has_place = !statement.path.is_root();
        self.view.review.state(if has_place {
            statement
        } else {
            statement.at(mounts)
        });
    }

    fn is_reported(&self, code: &str) -> bool {
        self.findings.iter().any(|finding| finding.code == code)
    }

    fn state(&self, has_other_servers: bool) -> Result<(), FieldError> {
        if self.system.has_no_data() {
            let reason = format!(
                "container {:?} has no data that must survive",
                self.launch.container().name
            );
            self.say(Statement::shown(Fact::Data, reason));
            return Ok(());
        }
        if self.system.kept().is_empty() {
            let is_helper = has_other_servers && !self.system.storage().is_kept();
            return if is_helper {
                Ok(())
            } else {
                self.usual_places()
            };
        }

        for directory in directories(self.launch, &self.traces, self.system, false) {
            self.directory(&directory)?;
        }
        Ok(())
    }

    fn directory(&self, directory: &Directory) -> Result<(), FieldError> {
        let (what, path) = (directory.kept.what, &directory.path);
        if path.is_empty() {
            let names = directory.kept.names(self.launch.image_name());
            let name = names.first().map_or("its directory", |name| name.name());
            let reason =
                format!("the manifests do not show in which directory it keeps its {what}");
            self.say(Statement::unknown(
                Fact::Data,
                reason,
                format!("set {name} to a directory in a PersistentVolumeClaim"),
            ));
            return Ok(());
        }

        let fix = format!("mount a PersistentVolumeClaim of each member at {path}");
        match directory.home(&self.mounts) {
            Home::Lasting(mount) => {
                let mut statement = self.in_volume(mount, what, path, directory.is_divided)?;
                statement
                    .assumes
                    .extend(directory.kept.assumes.map(str::to_owned));
                let image = self.launch.image_name();
                if image != self.launch.container().image {
                    statement = statement.assuming(format!("its image is a copy of {image}"));
                }
                self.say(statement);
                self.deletions(path);
                self.temporary_part(path);
            }
            Home::Partly => {
                let reason = format!("only a part of {path}, which has its {what}, is in a volume");
                self.say(Statement::unknown(Fact::Data, reason, fix));
            }
            Home::Hidden(volume) if !self.is_reported(codes::DATA_BESIDE_VOLUME) => {
                let reason = format!(
                    "the image declares {volume} as a VOLUME, which can hide the PersistentVolumeClaim above it"
                );
                self.say(Statement::unknown(
                    Fact::Data,
                    reason,
                    format!("mount the PVC at {volume}"),
                ));
            }
            Home::Hidden(_) | Home::Temporary => {
                let reason =
                    format!("it keeps its {what} in {path}, which is deleted with the pod");
                self.temporary(reason, fix, directory.is_certain);
            }
        }
        Ok(())
    }

    /// States that data is deleted with the pod. Members with all data copy it from each other, unless all stop.
    fn temporary(&self, reason: String, fix: String, is_certain: bool) {
        let storage = self.system.storage();
        let is_copied = storage.full_copies
            && storage.needed.is_none()
            && self.members > 2
            && !self.keeps_log_without_data();
        let statement = if is_certain || !self.findings.is_empty() {
            Statement::at_risk(Fact::Data, reason, fix)
        } else {
            Statement::unknown(
                Fact::Data,
                format!("{reason}, unless a script or a hidden file moves it"),
                fix,
            )
        };

        if is_copied {
            let copied = Statement::shown(Fact::Data, "a new pod copies the data from the others");
            self.say(copied.during(ONE_AT_A_TIME));
            self.say(statement.during(&[Disruption::FullRestart]));
        } else {
            self.say(statement);
        }
    }

    /// Returns whether another directory outlives the main one. A new pod then is not empty, and can refuse to start.
    fn keeps_log_without_data(&self) -> bool {
        let all = directories(self.launch, &self.traces, self.system, false);
        let lasts = |is_main| {
            all.iter().any(|directory| {
                directory.kept.is_main == is_main
                    && matches!(directory.home(&self.mounts), Home::Lasting(_))
            })
        };
        lasts(false) && !lasts(true)
    }

    /// Judges a system of which the catalogue knows only the usual directories, or none.
    fn usual_places(&self) -> Result<(), FieldError> {
        let storage = self.system.storage();
        let is_known = self.system.is_named_by(self.launch.container().image);
        let named = storage.directories_of(self.launch).unwrap_or_default();
        let lasting = |path: &str| {
            self.mounts
                .holding(path)
                .filter(|mount| !mount.place.is_temporary())
        };

        let are_set = named.iter().any(|directory| directory.is_set);
        let mut kept = Vec::new();
        for directory in named.iter().filter(|_| are_set || is_known) {
            match lasting(&directory.path) {
                Some(mount) => kept.push((mount, directory.path.as_str(), directory.is_divided)),
                None if are_set => {
                    let reason = format!(
                        "it keeps data in {}, which is deleted with the pod",
                        directory.path
                    );
                    self.temporary(
                        reason,
                        format!(
                            "mount a PersistentVolumeClaim of each member at {}",
                            directory.path
                        ),
                        false,
                    );
                }
                None => {}
            }
        }
        for (mount, path, is_divided) in &kept {
            self.say(self.in_volume(mount, "data", path, *is_divided)?);
            self.deletions(path);
        }
        if are_set || !kept.is_empty() {
            return Ok(());
        }

        let is_named = |path: &&str| self.launch.has_text(|text| text.contains(path));
        let claim = self.mounts.lasting().find(is_named).and_then(lasting);
        match claim.filter(|_| is_known && !storage.is_kept()) {
            Some(mount) => {
                let statement = self.in_volume(mount, "data", mount.path, false)?;
                self.say(statement.assuming(format!("it keeps its data in {}", mount.path)));
                self.deletions(mount.path);
            }
            None if !self.findings.is_empty() && !self.mounts.has_lasting() => {
                let reason = "it has no volume that outlives the pod".to_owned();
                self.temporary(
                    reason,
                    "mount a PersistentVolumeClaim of each member at its data directory".to_owned(),
                    true,
                );
            }
            None => {
                let reason = "the manifests do not show that its data directory is in a PersistentVolumeClaim";
                let settle =
                    "mount a PVC at the data directory, and name that directory in the container";
                self.say(Statement::unknown(Fact::Data, reason, settle));
            }
        }
        Ok(())
    }

    fn in_volume(
        &self,
        mount: &Mount<'_>,
        what: &str,
        path: &str,
        is_divided: bool,
    ) -> Result<Statement, FieldError> {
        let (view, volume) = (self.view, mount.volume);
        let is_own = match mount.place {
            _ if mount.node.boolean_at("readOnly")? == Some(true) => false,
            Place::Claim => true,
            Place::Shared(_) => view.members == 1 || is_divided || mount.is_divided,
            Place::HostPath(_) => view.is_static || is_tied(&view.pod.get("spec")?)?,
            _ => false,
        };

        let statement = if is_own {
            Statement::shown(
                Fact::Data,
                format!("each member keeps its {what} ({path}) in the volume {volume}"),
            )
        } else {
            let reason = format!(
                "nothing shows that a new pod can write to the same {what} in the volume {volume}"
            );
            Statement::unknown(
                Fact::Data,
                reason,
                "mount a volume of spec.volumeClaimTemplates for writing",
            )
        };
        Ok(statement.at(mount.node.path()))
    }

    /// States the doubt if an `emptyDir` is mounted inside a directory with data.
    fn temporary_part(&self, path: &str) {
        let node = self.launch.container().node;
        let volumes = self.view.pod.items_at("spec.volumes").unwrap_or_default();
        for mount in node.items_at("volumeMounts").unwrap_or_default() {
            let inner = mount.text_at("mountPath").unwrap_or_default();
            let is_empty_dir = volumes.iter().any(|it| {
                it.text_at("name") == mount.text_at("name") && it.value_at("emptyDir").is_some()
            });
            if is_empty_dir
                && inner != path
                && is_in(inner, path)
                && !writers::is_without_data(inner)
            {
                let reason = format!("{inner} is a part of {path}, but is deleted with the pod");
                self.say(
                    Statement::doubt(
                        "temporary-subdirectory",
                        Fact::Data,
                        reason,
                        "remove the mount",
                    )
                    .at(mount.path()),
                );
            }
        }
    }

    fn deletions(&self, path: &str) {
        if let Some(deletion) = deletion::find(self.launch, &self.traces, path) {
            let reason = format!(
                "a script runs `{}`, which can delete data in {path}",
                deletion.step.short()
            );
            let statement = Statement::doubt(
                "deletes-data",
                Fact::Data,
                reason,
                "remove the command, or name only files without data",
            );
            self.say(statement.at_place(&deletion.step.place));
        } else if let Some(doubt) =
            writers::doubt(self.view.review, self.launch, &self.traces, path)
        {
            self.say(doubt);
        }
    }
}
