//! The processes of `raftarium cluster`: starts, kills, pauses and resumes them.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::{Duration, Instant};

use super::client::Client;
use super::log;
use super::storage::Folder;
use crate::live::order::ProcessAction;
use crate::raft::ServerId;
use crate::sim::statement::Refused;

const MAX_START_TIME: Duration = Duration::from_secs(30);

/// Where the servers of a cluster are. Each port is that of S1; S2 has the next one, and so on.
#[derive(Clone, Debug)]
pub struct Layout {
    pub folder: PathBuf,
    pub port: u16,
    pub redis_port: Option<u16>,
    pub cache_port: Option<u16>,
}

impl Layout {
    pub fn folder_of(&self, id: ServerId) -> PathBuf {
        self.folder.join(format!("s{}", id.0))
    }

    pub(crate) fn has_server(&self, id: ServerId) -> bool {
        Folder::disk_file(&self.folder_of(id)).exists()
    }

    pub fn address_of(&self, id: ServerId) -> String {
        format!("127.0.0.1:{}", port_of(self.port, id))
    }
}

pub(crate) fn port_of(first: u16, id: ServerId) -> u16 {
    first.saturating_add(id.0 - 1)
}

/// A server's process, which is killed when this is dropped.
struct ChildProcess {
    child: Child,
    is_paused: bool,
}

impl Drop for ChildProcess {
    fn drop(&mut self) {
        let _ = self.child.kill().and_then(|()| self.child.wait());
    }
}

pub struct Processes {
    pub layout: Layout,
    program: PathBuf,
    /// The address of this program's own routes.
    supervisor: String,
    client: Client,
    children: Mutex<BTreeMap<ServerId, ChildProcess>>,
}

impl Processes {
    pub fn new(layout: Layout, supervisor: String, client: Client) -> Result<Processes, String> {
        let program =
            std::env::current_exe().map_err(|error| format!("this program can't find itself: {error}"))?;
        Ok(Processes { layout, program, supervisor, client, children: Mutex::default() })
    }

    /// Returns the processes that haven't ended.
    fn children(&self) -> MutexGuard<'_, BTreeMap<ServerId, ChildProcess>> {
        let mut children = self.children.lock().unwrap_or_else(PoisonError::into_inner);
        children.retain(|_, process| matches!(process.child.try_wait(), Ok(None)));
        children
    }

    /// Returns the addresses of the servers that can answer.
    pub fn addresses(&self) -> Vec<String> {
        self.children()
            .iter()
            .filter(|(_, it)| !it.is_paused)
            .map(|(id, _)| self.layout.address_of(*id))
            .collect()
    }

    /// Does something to a process, and returns a sentence about it.
    pub fn apply(&self, id: ServerId, action: ProcessAction) -> Result<String, String> {
        if !self.layout.has_server(id) {
            return Err(format!("this program has started no {id}"));
        }
        let (pid, what) = match action {
            ProcessAction::Start => (self.start(id, None)?, "has started"),
            ProcessAction::Kill => {
                (self.children().remove(&id).ok_or(Refused::Down(id).to_string())?.child.id(), "was killed")
            }
            ProcessAction::Pause => (self.set_paused(id, true)?, "is paused"),
            ProcessAction::Resume => (self.set_paused(id, false)?, "runs again"),
        };
        let sentence = format!("{id} (process {pid}) {what}.");
        log(&sentence);
        Ok(sentence)
    }

    /// Starts a new server that knows the cluster but isn't a member yet. Returns its address.
    pub fn add(&self, id: ServerId, join: &str) -> Result<String, String> {
        let (pid, address) = (self.start(id, Some(join))?, self.layout.address_of(id));
        log(format_args!("{id} (process {pid}) has started at {address}."));
        Ok(address)
    }

    /// Starts a server, waits until it answers, and returns its process id.
    pub fn start(&self, id: ServerId, join: Option<&str>) -> Result<u32, String> {
        let pid = {
            let mut children = self.children();
            if children.contains_key(&id) {
                return Err(Refused::RunsAlready(id).to_string());
            }
            let child =
                self.command(id, join).spawn().map_err(|error| format!("{id} can't be started: {error}"))?;
            children.entry(id).or_insert(ChildProcess { child, is_paused: false }).child.id()
        };
        let began = Instant::now();
        while self.children().contains_key(&id) && began.elapsed() < MAX_START_TIME {
            if self.client.status(&self.layout.address_of(id)).is_ok_and(|status| status.pid == pid) {
                return Ok(pid);
            }
            thread::sleep(Duration::from_millis(5));
        }
        Err(format!("{id} didn't start; the terminal of `raftarium cluster` shows why"))
    }

    fn command(&self, id: ServerId, join: Option<&str>) -> Command {
        let mut command = Command::new(&self.program);
        command.args(["serve", &id.to_string(), "--supervisor", &self.supervisor]).stdin(Stdio::piped());
        command.args(["--listen", &self.layout.address_of(id), "--dir"]).arg(self.layout.folder_of(id));
        command.args(join.map(|address| format!("--join={address}")));
        command.args(self.layout.redis_port.map(|first| format!("--redis-port={}", port_of(first, id))));
        command.args(self.layout.cache_port.map(|first| format!("--cache-port={}", port_of(first, id))));
        // Ctrl-C then reaches only the supervisor, and a paused server is woken if the supervisor dies.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut command, 0);
        command
    }

    fn set_paused(&self, id: ServerId, is_paused: bool) -> Result<u32, String> {
        let mut children = self.children();
        let process = children.get_mut(&id).ok_or(Refused::Down(id).to_string())?;
        signal(&process.child, is_paused)?;
        if process.is_paused == is_paused {
            return Err(format!("{id} {}", if is_paused { "is paused already" } else { "isn't paused" }));
        }
        process.is_paused = is_paused;
        Ok(process.child.id())
    }

    pub fn kill_all(&self) {
        self.children().clear();
    }
}

#[cfg(unix)]
fn signal(child: &Child, stop: bool) -> Result<(), String> {
    use nix::sys::signal::{SIGCONT, SIGSTOP, kill};
    let pid = nix::unistd::Pid::from_raw(child.id().cast_signed());
    kill(pid, if stop { SIGSTOP } else { SIGCONT }).map_err(|error| error.to_string())
}

#[cfg(not(unix))]
fn signal(_: &Child, _: bool) -> Result<(), String> {
    Err("pausing a process needs Linux or macOS".into())
}
