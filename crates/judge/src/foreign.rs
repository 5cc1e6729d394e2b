//! Judges the message log of somebody else's Raft: which rule of the paper do the messages prove broken first?
//!
//! `docs/your-own-raft.md` describes the format and the checks.
//! `reader` reads the lines, with `names` and `bodies` for
//! the author's fields. `counting` converts their indexes, and `judge` infers and checks. `hints` says why a run may
//! have stalled. Nothing here uses our own core, so that core can test it.

mod bodies;
mod counting;
mod entries;
mod evidence;
mod hints;
mod judge;
pub mod log;
mod names;
pub mod palette;
mod processes;
mod progress;
mod reader;
mod rules;
pub mod scene;
mod spans;
mod text;
mod unpack;

#[cfg(test)]
mod tests;

use std::collections::BTreeMap;

pub use hints::{Hint, Symptom};
pub use judge::Fault;
pub use names::{Corrections, Matching};
pub use processes::{join, run_of_process};
pub(crate) use progress::Progress;
pub use rules::Rule;
pub use text::seconds;

use crate::log_file::Decode;
pub use crate::log_file::{
    MAX_PAGE_BYTES, Refusal, SERVED_LOG_PATH, SERVED_LOG_PREFIX, SNIFFED_BYTES, is_log,
};
use counting::Counting;
use judge::Judge;
use log::{Event, Log, Rpc, ServerId, StepId};

/// The number of spans that any log may need. Each 16 bytes of it allow one more, which keeps the time linear.
const BASE_WORK: usize = 4_000_000;

/// A log and its verdict.
#[derive(Debug)]
pub struct Run {
    pub log: Log,
    /// The first fault; `None` if the messages prove none.
    pub fault: Option<Fault>,
    /// What looks wrong but proves no fault, the likeliest cause of a red test first.
    pub hints: Vec<Hint>,
    /// What wasn't read or judged, and why, as parts of a sentence.
    pub limits: Vec<String>,
    counting: Counting,
    /// The step at which judging stopped; `None` if it went to the end.
    judged_to: Option<StepId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    Broken,
    /// All was read, and it proves no fault. That doesn't make the code correct.
    Clean,
    PartlyRead,
    /// No message of Raft was understood.
    Unread,
}

/// The result of judging a log in one reading.
struct Trial {
    counting: Counting,
    fault: Option<Fault>,
    score: (usize, usize),
    stop: Option<(StepId, &'static str)>,
}

impl Run {
    /// Reads and judges a file, plain or gzip, that has at most `max_bytes` when unpacked.
    ///
    /// # Errors
    /// If it is too large, damaged, or no message log.
    pub fn judge(
        file: Vec<u8>,
        max_bytes: usize,
        decode: Decode,
        corrections: &Corrections,
    ) -> Result<Run, Refusal> {
        let log = reader::read(unpack::unpack(file, max_bytes, decode)?, corrections)?;
        let (clusters, readings) = (log.clusters(), Counting::readings(&log));
        let mut best = Trial::run(&log, &clusters, readings[0], None);
        // A fault may be just our misreading. Believe the reading with the fewest impossible positions.
        for counting in &readings[1..] {
            if best.fault.is_some() {
                let trial = Trial::run(&log, &clusters, *counting, Some(best.score));
                best = if trial.score < best.score { trial } else { best };
            }
        }
        let stop = best.stop.map(|(step, why)| format!("stopped at {}, because {why}", log.place(step)));
        let mut limits: Vec<String> = stop.or(log.stop.clone()).into_iter().collect();
        let doubt = log.doubt.or(best.counting.begins_late.then_some("its servers begin with entries"));
        limits.extend(doubt.map(|why| format!("some checks are off, because {why}")));
        Ok(Run {
            hints: hints::find(&log, &clusters, best.counting),
            log,
            fault: best.fault,
            limits,
            counting: best.counting,
            judged_to: best.stop.map(|(step, _)| step),
        })
    }

    pub fn verdict(&self) -> Verdict {
        let is_read = |rpc| matches!(rpc, Rpc::Vote | Rpc::Append | Rpc::Snapshot);
        match self.fault {
            Some(_) => Verdict::Broken,
            None if !self.log.calls.iter().any(|call| is_read(call.rpc)) => Verdict::Unread,
            None if self.limits.is_empty() && self.unread().is_empty() => Verdict::Clean,
            None => Verdict::PartlyRead,
        }
    }

    /// Returns the RPCs and fields that weren't understood.
    pub fn unread(&self) -> Vec<String> {
        let mut unread: Vec<String> = self.log.matchings.iter().flat_map(Matching::unread).collect();
        unread.sort();
        unread.dedup();
        unread
    }

    /// Returns the corrections that the author could make, each once: the paper's name, and theirs.
    pub fn suggestions(&self) -> Vec<(String, String)> {
        let mut suggestions: Vec<_> = self.log.matchings.iter().filter_map(Matching::example).collect();
        suggestions.sort();
        suggestions.dedup_by(|one, other| one.0 == other.0);
        suggestions
    }

    /// Returns the sentences about fields that are missing, or that the hints only guess.
    pub fn describe_fields(&self) -> Vec<String> {
        let matchings = &self.log.matchings;
        let mut missing: Vec<String> = matchings
            .iter()
            .filter(|matching| matching.lacks_log_fields())
            .flat_map(Matching::unread)
            .collect();
        let mut guessed: Vec<String> =
            matchings.iter().filter_map(|matching| Some(matching.guessed_name()?.into())).collect();
        for names in [&mut missing, &mut guessed] {
            names.sort();
            names.dedup();
        }
        let is_guessed =
            !self.hints.is_empty() && self.log.calls.iter().any(|call| call.likely_answer != call.answer);
        let sentences = [
            (!missing.is_empty()).then(|| {
                format!(
                    "Your requests have no log fields yet ({}), so the checks that need them are off.",
                    missing.join(", ")
                )
            }),
            is_guessed.then(|| format!("The hints assume that {} says yes or no.", guessed.join(" or "))),
        ];
        sentences.into_iter().flatten().collect()
    }

    /// Whether servers started, and the whole log has no request.
    pub fn is_silent(&self) -> bool {
        self.log.calls.is_empty() && !self.log.servers.is_empty() && self.log.stop.is_none()
    }

    pub fn progress(&self) -> Progress {
        let mut progress = Progress::of(&self.log);
        if self.log.is_merged {
            (progress.sentences, progress.lasted) = (vec![processes::CLOCKS_DIFFER.into()], false);
        }
        progress
    }
}

impl Trial {
    /// Judges each cluster of a log. Gives up once the score is no better than `rival`.
    fn run(log: &Log, clusters: &[ServerId], counting: Counting, rival: Option<(usize, usize)>) -> Trial {
        let mut trial = Trial { counting, fault: None, score: (counting.handicap, 0), stop: None };
        let (mut judges, mut work) = (BTreeMap::new(), 0);
        for step in 0..log.steps.len() {
            let Some(cluster) = log.server_at(step).map(|server| clusters[server]) else { continue };
            let size = || clusters.iter().filter(|other| **other == cluster).count();
            let judge = judges.entry(cluster).or_insert_with(|| Judge::new(log, counting, size()));
            judge.step(step);
            let score = std::mem::take(&mut judge.score);
            trial.score = (trial.score.0 + score.0, trial.score.1 + score.1);
            trial.fault = trial.fault.or_else(|| judge.first_fault.clone());
            work += std::mem::take(&mut judge.work);
            let is_too_long = work > BASE_WORK + log.text.len() / 16;
            let stop = judge
                .stop
                .or(is_too_long.then_some("its requests repeat too many entries of different terms"));
            trial.stop = stop.map(|why| (step, why));
            if stop.is_some() || rival.is_some_and(|rival| trial.score >= rival) {
                break;
            }
        }
        trial
    }
}

impl Log {
    /// Returns a server that takes part in a step; `None` for a link or the end.
    fn server_at(&self, step: StepId) -> Option<ServerId> {
        match self.steps[step].event {
            Event::Start(id) | Event::Crash(id) | Event::Apply(id, _) => Some(id),
            _ => self.call_at(step).map(|call| call.from),
        }
    }
}
