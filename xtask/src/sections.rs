//! Runs the sections of `cargo xtask test`, continuing after a failed one, and sums them up.

use std::process::Command;
use std::time::Instant;

use crate::Outcome;
use crate::job::Job;
use crate::tally::Tally;

/// The sections run so far, and their results.
pub(crate) struct Sections {
    start: Instant,
    /// The number of sections that have been started.
    started: usize,
    /// A line for each finished section.
    times: Vec<String>,
    tally: Tally,
    left_out: Vec<&'static str>,
}

/// A section that runs in the background, until it is passed to [`Sections::finish`].
#[must_use]
pub(crate) struct Started {
    title: String,
    job: Outcome<Job>,
}

impl Sections {
    pub(crate) fn new(left_out: Vec<&'static str>) -> Sections {
        Sections { start: Instant::now(), started: 0, times: Vec::new(), tally: Tally::default(), left_out }
    }

    /// Runs a section, and shows its output as it comes. Returns whether it passed.
    pub(crate) fn run(&mut self, title: &str, commands: Vec<Command>) -> bool {
        let job = self.start_job(commands);
        self.finish(Started { title: title.to_owned(), job })
    }

    /// Starts a section in the background.
    pub(crate) fn start(&mut self, title: &str, commands: Vec<Command>) -> Started {
        Started { title: format!("{title} (in the background)"), job: self.start_job(commands) }
    }

    fn start_job(&mut self, commands: Vec<Command>) -> Outcome<Job> {
        self.started += 1;
        Job::start(commands, &format!("target/sections/{}.log", self.started))
    }

    /// Shows a section's output until it ends. Returns whether it passed.
    pub(crate) fn finish(&mut self, Started { title, job }: Started) -> bool {
        println!("\n== {title}");
        let failed_before = self.tally.failed.len();
        match job.map(Job::watch) {
            Ok(report) => {
                self.times.push(format!("{:7.1} s  {title}", report.duration.as_secs_f64()));
                for command in report.commands {
                    self.tally.add(&command.output, command.outcome.map_err(|why| format!("{title}: {why}")));
                }
            }
            Err(why) => self.fail(why),
        }
        self.tally.failed.len() == failed_before
    }

    /// Records a failure outside any test, such as a tool that can't be installed.
    pub(crate) fn fail(&mut self, why: String) {
        self.tally.failed.push(why);
    }

    pub(crate) fn leave_out(&mut self, what: &'static str) {
        self.left_out.push(what);
    }

    /// Prints what was left out, the times, the failures and the total. Returns whether everything passed.
    pub(crate) fn print_summary(self) -> bool {
        println!("\n== Left out\n{}", self.left_out.join("\n"));
        println!("\n== Times\n{}", self.times.join("\n"));
        println!("{:7.1} s  From start to end\n\n{}", self.start.elapsed().as_secs_f64(), self.tally);
        self.tally.failed.is_empty()
    }
}
