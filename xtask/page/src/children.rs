//! Runs child processes, and makes sure that none outlives this one.

use std::collections::BTreeSet;
use std::io;
use std::process::{Command, Stdio, exit};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use crate::Outcome;

/// Runs child processes and tracks their ids.
#[derive(Clone, Default)]
pub struct Children {
    running: Arc<Mutex<BTreeSet<u32>>>,
}

impl Children {
    /// Makes Ctrl-C and termination signals also end the running children and their descendants.
    pub fn kill_on_signal(&self) -> Outcome {
        let children = self.clone();
        ctrlc::set_handler(move || children.kill_and_exit())
            .map_err(|error| format!("Ctrl-C can't be handled: {error}"))
    }

    /// Does the same when the standard input closes, which means that the parent process has ended.
    pub fn kill_when_input_closes(&self) {
        let children = self.clone();
        std::thread::spawn(move || {
            let _ = io::copy(&mut io::stdin(), &mut io::sink());
            children.kill_and_exit();
        });
    }

    fn kill_and_exit(&self) {
        let running = self.running(); // held until the end, so that no other child starts
        for process in running.iter() {
            kill_process_group(*process);
        }
        exit(130); // what a shell reports after Ctrl-C
    }

    /// Runs a program to completion, with our standard output.
    pub fn run(&self, command: &mut Command) -> Outcome {
        let name = command.get_program().to_string_lossy().into_owned();
        let failed = |error: io::Error| format!("{name}: {error}");
        let mut child = {
            let mut running = self.running();
            let child = in_new_process_group(command).stdin(Stdio::null()).spawn().map_err(failed)?;
            running.insert(child.id());
            child
        };
        let status = child.wait().map_err(failed);
        self.running().remove(&child.id());
        match status? {
            status if status.success() => Ok(()),
            status => Err(format!("`{name}` failed ({status})")),
        }
    }

    fn running(&self) -> MutexGuard<'_, BTreeSet<u32>> {
        self.running.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Starts the program in a new process group, so that it can be killed together with its children.
#[cfg(unix)]
fn in_new_process_group(command: &mut Command) -> &mut Command {
    std::os::unix::process::CommandExt::process_group(command, 0)
}

#[cfg(unix)]
fn kill_process_group(process: u32) {
    let _ = Command::new("kill").args(["-TERM", "--", &format!("-{process}")]).status();
}

/// On Windows, Ctrl-C reaches every program of the same console.
#[cfg(not(unix))]
fn in_new_process_group(command: &mut Command) -> &mut Command {
    command
}

#[cfg(not(unix))]
fn kill_process_group(process: u32) {
    let _ = Command::new("taskkill").args(["/T", "/F", "/PID", &process.to_string()]).status();
}
