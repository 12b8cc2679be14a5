//! Runs the pods of a `StatefulSet` as processes, in place of the kubelet.
//!
//! As in Kubernetes, a new pod has the old name, a new address, and only the files of its claims.

use std::fmt::Write as _;
use std::fs::{self, File};
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::thread::sleep;
use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use tempfile::TempDir;

use super::image::Image;
use super::workload::{Container, Hook, Identity, Workload};

/// The default of `terminationGracePeriodSeconds`.
const GRACE: Duration = Duration::from_secs(30);

/// After so many exits of one container, the recorder stops waiting for it.
const CRASHES: usize = 3;

pub struct Pods<'a> {
    workload: &'a Workload,
    image: &'a Image,
    /// The pod of each ordinal, if it exists.
    identities: Vec<Option<Identity>>,
    processes: Vec<Process<'a>>,
    created: usize,
    folder: TempDir,
}

/// A running container.
struct Process<'a> {
    pod: Identity,
    container: &'a Container,
    child: Child,
    exits: usize,
}

impl Drop for Process<'_> {
    fn drop(&mut self) {
        signal("KILL", &format!("-{}", self.child.id()));
        drop(self.child.wait());
    }
}

/// Sends a signal to a process, or to a group if the number is negative. It may have ended already.
fn signal(name: &str, process: &str) {
    let mut kill = Command::new("sh");
    kill.args(["-c", r#"kill -s "$0" -- "$1""#, name, process]);
    drop(kill.stderr(Stdio::null()).status());
}

impl<'a> Pods<'a> {
    pub fn new(workload: &'a Workload, image: &'a Image, folder: &Path) -> Result<Self> {
        let folder = tempfile::tempdir_in(folder)?;
        for volume in &workload.pod.volumes {
            let files = workload.config_maps.get(&volume.config_map.name);
            let place = folder.path().join("volumes").join(&volume.name);
            fs::create_dir_all(&place)?;
            for (name, text) in files.context("a ConfigMap is missing")? {
                fs::write(place.join(name), text)?;
            }
        }
        fs::write(folder.path().join("nsswitch.conf"), "hosts: files\n")?;

        let pods = Self {
            workload,
            image,
            identities: vec![None; workload.replicas],
            processes: Vec::new(),
            created: 0,
            folder,
        };
        pods.publish()?;
        Ok(pods)
    }

    pub fn ordinals(&self) -> Vec<usize> {
        (0..self.workload.replicas).collect()
    }

    pub fn are_all_started(&self) -> bool {
        self.identities.iter().all(Option::is_some)
    }

    /// Returns the name of a pod in the headless Service.
    pub fn host(&self, ordinal: usize) -> String {
        let Workload { name, service, .. } = self.workload;
        format!("{name}-{ordinal}.{service}")
    }

    /// Returns the arguments of bubblewrap with which a process resolves the names of the pods, and no others.
    pub fn resolver(&self) -> Vec<PathBuf> {
        let mount = |file| {
            let inside = Path::new("/etc").join(file);
            ["--ro-bind".into(), self.folder.path().join(file), inside]
        };
        ["hosts", "nsswitch.conf"].map(mount).concat()
    }

    fn publish(&self) -> Result<()> {
        let mut hosts = String::new();
        for pod in self.identities.iter().flatten() {
            let (host, service) = (self.host(pod.ordinal), &self.workload.service);
            writeln!(hosts, "{} {host} {} {service}", pod.address, pod.name)?;
        }
        Ok(fs::write(self.folder.path().join("hosts"), hosts)?)
    }

    /// Starts new pods at once.
    pub fn start(&mut self, ordinals: &[usize]) -> Result<()> {
        let mut new = Vec::new();
        for &ordinal in ordinals {
            self.created += 1;
            let pod = Identity {
                ordinal,
                name: format!("{}-{ordinal}", self.workload.name),
                address: format!("127.1.0.{}", self.created),
            };
            self.identities[ordinal] = Some(pod.clone());
            new.push(pod);
        }
        self.publish()?;

        for pod in new {
            for container in &self.workload.pod.containers {
                self.spawn(pod.clone(), container, 0)?;
            }
        }
        Ok(())
    }

    fn spawn(&mut self, pod: Identity, container: &'a Container, exits: usize) -> Result<()> {
        let description = &self.image.description;
        ensure!(
            container.image.split(':').next() == Some(&description.image),
            "nothing stands in for the image {}",
            container.image
        );

        let log = File::create(self.file(&pod, container, "log"))?;
        let pid = self.file(&pod, container, "pid");
        File::create(&pid)?;
        let child = self
            .enter(&pod, container)?
            .args([Path::new("--bind"), &pid, Path::new("/pid")])
            .args(["sh", "-c", r#"echo $$ > /pid; exec "$@""#, "sh"])
            .args(container.command_line(&description.entrypoint, &container.variables(&pod)?))
            .stdout(log.try_clone()?)
            .stderr(log)
            .process_group(0)
            .spawn()?;
        self.processes.push(Process {
            pod,
            container,
            child,
            exits,
        });
        Ok(())
    }

    /// Returns the beginning of a command that has the name, the variables and the volumes of a container.
    fn enter(&self, pod: &Identity, container: &Container) -> Result<Command> {
        let mut command = self.image.container();
        command
            .args(["--unshare-uts", "--hostname", &pod.name])
            .args(self.resolver())
            .env("HOSTNAME", &pod.name)
            .env("ADDRESS", &pod.address)
            .envs(container.variables(pod)?)
            .stdin(Stdio::null());

        for mount in &container.volume_mounts {
            if self.workload.claims.contains(&mount.name) {
                let claim = self.disk(pod.ordinal).join(&mount.name);
                fs::create_dir_all(&claim)?;
                command.arg("--bind").arg(claim);
            } else {
                let volume = self.folder.path().join("volumes").join(&mount.name);
                command.arg("--ro-bind").arg(volume);
            }
            command.arg(&mount.mount_path);
        }
        Ok(command)
    }

    fn disk(&self, ordinal: usize) -> PathBuf {
        self.folder.path().join(format!("disk-{ordinal}"))
    }

    fn file(&self, pod: &Identity, container: &Container, extension: &str) -> PathBuf {
        let name = format!("{}-{}.{extension}", pod.name, container.name);
        self.folder.path().join(name)
    }

    /// Starts the containers again that have exited. Returns the last error of one that keeps doing so.
    pub fn restart_exited(&mut self) -> Result<Option<String>> {
        for index in (0..self.processes.len()).rev() {
            if self.processes[index].child.try_wait()?.is_none() {
                continue;
            }

            let Process {
                container, exits, ..
            } = self.processes[index];
            let pod = self.processes[index].pod.clone();
            if exits + 1 == CRASHES {
                let log = fs::read(self.file(&pod, container, "log"))?;
                let error = last_error(&String::from_utf8_lossy(&log));
                return Ok(Some(format!("{} keeps exiting: {error}", pod.name)));
            }
            self.processes.remove(index);
            self.spawn(pod, container, exits + 1)?;
        }
        Ok(None)
    }

    /// Ends pods without notice, as a failure of their nodes does.
    pub fn kill(&mut self, ordinals: &[usize]) -> Result<()> {
        let is_chosen = |process: &Process| ordinals.contains(&process.pod.ordinal);
        // No member may have the time to react to the end of another.
        for process in self.processes.iter().filter(|process| is_chosen(process)) {
            signal("STOP", &format!("-{}", process.child.id()));
        }
        self.processes.retain(|process| !is_chosen(process));

        for &ordinal in ordinals {
            self.identities[ordinal] = None;
        }
        self.publish()
    }

    /// Ends a pod as a deletion does: its hook, then SIGTERM, and SIGKILL after the grace period.
    pub fn shut_down(&mut self, ordinal: usize) -> Result<()> {
        let began = Instant::now();
        let is_chosen = |process: &Process| process.pod.ordinal == ordinal;

        for Process { pod, container, .. } in self.processes.iter().filter(|it| is_chosen(it)) {
            if let Some(lifecycle) = &container.lifecycle {
                let Hook::Exec { command } = &lifecycle.pre_stop;
                // The kubelet tries once. Here the steps follow so closely that a system can refuse the first try.
                while !self
                    .enter(pod, container)?
                    .args(command)
                    .output()?
                    .status
                    .success()
                {
                    ensure!(began.elapsed() < GRACE, "the preStop hook fails");
                    sleep(Duration::from_secs(1));
                }
            }
            let pid = fs::read_to_string(self.file(pod, container, "pid"))?;
            signal("TERM", pid.trim());
        }

        for process in self.processes.iter_mut().filter(|it| is_chosen(it)) {
            while process.child.try_wait()?.is_none() && began.elapsed() < GRACE {
                sleep(Duration::from_millis(100));
            }
        }
        self.kill(&[ordinal])
    }

    pub fn erase_disk(&self, ordinal: usize) -> Result<()> {
        let disk = self.disk(ordinal);
        if disk.exists() {
            fs::remove_dir_all(disk)?;
        }
        Ok(())
    }
}

/// Returns the last line of a log that looks like the reason for an exit.
fn last_error(log: &str) -> String {
    let is_error = |line: &&str| {
        let line = line.to_lowercase();
        let words = ["error", "exception", "fatal", "panic"];
        !line.starts_with(char::is_whitespace) && words.iter().any(|word| line.contains(word))
    };
    let line = log.lines().rfind(is_error).or(log.lines().last());
    line.unwrap_or_default().to_owned()
}
