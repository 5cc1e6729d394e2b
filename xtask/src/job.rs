//! Runs commands in the background, and keeps their output.
//!
//! The output goes to a file. With a pipe, a server that outlives a crashed test would keep us waiting for its end.

use std::fs::{self, File};
use std::io::{self, Read, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::thread::{self, JoinHandle};
use std::time::{Duration, Instant};

use crate::Outcome;
use crate::command::{describe_command, keep_colours, root, run};

/// How often new output is shown.
const POLL_INTERVAL: Duration = Duration::from_millis(50);

/// Commands that run in sequence, continuing after a failure.
pub(crate) struct Job {
    thread: JoinHandle<Report>,
    log: File,
}

/// What a job did.
pub(crate) struct Report {
    pub(crate) duration: Duration,
    pub(crate) commands: Vec<Finished>,
}

/// A command that has ended.
pub(crate) struct Finished {
    /// Its standard output and standard error.
    pub(crate) output: String,
    pub(crate) outcome: Outcome,
}

impl Job {
    /// Starts the commands. `log_path` is relative to the repository's root.
    pub(crate) fn start(commands: Vec<Command>, log_path: &str) -> Outcome<Job> {
        let [writer, mut reader, log] =
            create_log(&root().join(log_path)).map_err(|error| format!("{log_path}: {error}"))?;
        let thread = thread::spawn(move || {
            let start = Instant::now();
            let commands = commands.into_iter().map(|command| run_logged(command, &writer, &mut reader));
            let commands = commands.collect();
            Report { duration: start.elapsed(), commands }
        });
        Ok(Job { thread, log })
    }

    /// Prints the output so far, and then the rest as it comes, until the job ends.
    pub(crate) fn watch(mut self) -> Report {
        loop {
            let is_finished = self.thread.is_finished();
            let _ = io::stdout().write_all(&read_new(&mut self.log));
            let _ = io::stdout().flush();
            if is_finished {
                return self.thread.join().expect("running a command doesn't panic");
            }
            thread::sleep(POLL_INTERVAL);
        }
    }
}

impl Report {
    /// Returns the errors of all commands that failed.
    pub(crate) fn outcome(self) -> Outcome {
        let failed: Vec<String> =
            self.commands.into_iter().filter_map(|command| command.outcome.err()).collect();
        if failed.is_empty() { Ok(()) } else { Err(failed.join("\n       ")) }
    }
}

/// Creates an empty file, and opens it once for writing and twice for reading.
fn create_log(path: &Path) -> io::Result<[File; 3]> {
    path.parent().map_or(Ok(()), fs::create_dir_all)?;
    let _ = fs::remove_file(path); // A process of an earlier run may still write to that file.
    Ok([File::create(path)?, File::open(path)?, File::open(path)?])
}

fn run_logged(mut command: Command, writer: &File, reader: &mut File) -> Finished {
    // The tally needs cargo's usual lines, whatever the environment or the user's configuration asks for.
    command.env("CARGO_TERM_QUIET", "false").env("CARGO_TERM_VERBOSE", "false");
    keep_colours(&mut command);
    let outcome = match writer.try_clone().and_then(|out| Ok((out, writer.try_clone()?))) {
        Ok((out, err)) => run(command.stdin(Stdio::null()).stdout(out).stderr(err)),
        Err(error) => Err(format!("{}: {error}", describe_command(&command))),
    };
    Finished { output: String::from_utf8_lossy(&read_new(reader)).into_owned(), outcome }
}

/// Returns what has been written to the file since the previous call.
fn read_new(log: &mut File) -> Vec<u8> {
    let mut bytes = Vec::new();
    let _ = log.read_to_end(&mut bytes);
    bytes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::command::cargo;
    use crate::tally::Tally;

    #[test]
    fn tests_are_counted_however_much_cargo_is_asked_to_print() {
        let folder = root().join("target/job-test-package");
        fs::create_dir_all(folder.join("src")).unwrap();
        fs::write(folder.join("Cargo.toml"), "[package]\nname = 'one'\nedition = '2024'\n[workspace]\n")
            .unwrap();
        fs::write(folder.join("src/main.rs"), "fn main() {} #[test] fn passes() {}").unwrap();
        for variable in ["CARGO_TERM_QUIET", "CARGO_TERM_VERBOSE"] {
            let mut test = cargo(&["test", "--offline", "--target-dir", "target"]);
            test.current_dir(&folder).env(variable, "true");
            let job = Job::start(vec![test], "target/job-test-package.log").unwrap();
            let finished = job.thread.join().unwrap().commands.remove(0);
            let mut tally = Tally::default();
            tally.add(&finished.output, finished.outcome);
            assert_eq!(tally.to_string(), "1 passed, 0 failed", "{variable}");
        }
    }

    #[test]
    fn each_command_has_its_own_output_and_a_failure_stops_none() {
        let commands =
            vec![cargo(&["--no-such-flag"]), Command::new("no-such-program"), cargo(&["--version"])];
        let report = Job::start(commands, "target/job-test.log").unwrap().thread.join().unwrap();
        let [refused, missing, version] = &report.commands[..] else { panic!("three commands ran") };
        assert!(refused.outcome.is_err() && refused.output.contains("--no-such-flag"), "{}", refused.output);
        assert!(missing.outcome.is_err() && missing.output.is_empty(), "{}", missing.output);
        assert!(version.outcome.is_ok() && version.output.starts_with("cargo 1."), "{}", version.output);
    }
}
