//! Merges the journals of all servers into one recording, while they grow.
//!
//! Records are taken in the order of their times, up to the moment that every running server has passed. A process
//! can't record its own end, so crashes and pauses are inferred from the gaps in its journal.

mod translate;

use std::collections::{BTreeMap, VecDeque};

use serde::{Deserialize, Serialize};

use super::journal::{Checkpoint, JournalEvent, MIN_PAUSE, Record, Segment};
use crate::raft::configuration::Configuration;
use crate::raft::server::Durable;
use crate::raft::{Micros, ServerId, Time};
use crate::recording::{self, Origin};
use crate::script::file::MAX_SCRIPT_BYTES;
use crate::script::line::Line;
use crate::sim::real::RealEvent;
use crate::sim::saved::{Saved, ServerState};
use crate::sim::statement::Setup;
use translate::Translator;

/// The size at which a recording is full. It leaves room for one more record and the last lines.
const FULL_SCRIPT_BYTES: usize = MAX_SCRIPT_BYTES - (1 << 20);
/// The time that messages take in the picture if their real time isn't known, and in simulated branches.
const MIN_LATENCY: (Micros, Micros) = (Micros(200), Micros(400));

/// What a server's process is doing at the end of its journal.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Liveness {
    Running,
    Paused,
    Down,
}

/// Why a recording can't go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum MergeError {
    /// It is as large as a script may be, or lasts as long.
    Full,
    /// A record came too late to be put in order. Merging again from the start mends that.
    LateRecord,
    /// A former member took part, and its journal isn't there. Only a later epoch can be replayed.
    MissingJournal,
    /// The replay differs from what the servers did.
    Differs(String),
}

/// The part of one server's journal that isn't merged yet.
#[derive(Debug)]
struct Backlog {
    records: VecDeque<Record>,
    /// The time of the last merged record.
    merged_until: Time,
    liveness: Liveness,
}

impl Backlog {
    fn end(&self) -> Time {
        self.records.back().map_or(self.merged_until, |record| record.at)
    }

    /// Returns what the process did right after the last merged record.
    fn next_liveness(&self) -> Liveness {
        match self.records.front() {
            None => self.liveness,
            Some(Record { event: JournalEvent::Started { .. }, .. }) => Liveness::Down,
            Some(Record { event: JournalEvent::Skipped(by), at })
                if *at < self.merged_until + *by + MIN_PAUSE =>
            {
                Liveness::Running
            }
            Some(record) if record.at >= self.merged_until + MIN_PAUSE => Liveness::Paused,
            Some(_) => Liveness::Running,
        }
    }
}

/// A recording that is being made from journals.
#[derive(Debug)]
pub struct Merger {
    backlogs: BTreeMap<ServerId, Backlog>,
    translator: Translator,
}

impl Merger {
    /// Begins a recording at an epoch. It takes each server's first segment from that epoch on, or else its last one.
    ///
    /// # Errors
    /// If no server has reached the epoch, or the servers hold too much data for a script.
    pub fn new(epoch: Time, mut segments: Vec<(Segment, Liveness)>) -> Result<Merger, String> {
        let checkpoints = segments.iter().map(|(segment, _)| &segment.checkpoint);
        let first = checkpoints.filter(|it| it.epoch >= epoch).min_by_key(|it| it.at);
        let Checkpoint { cluster, at: start, faults, .. } =
            first.ok_or("no server has a journal yet")?.clone();
        let mut settings = cluster.parse_settings()?;
        let processes = segments.iter().filter_map(|(segment, _)| segment.checkpoint.state.process.as_ref());
        let members: Vec<_> = processes.flat_map(|it| it.host.server.configuration().members()).collect();
        let mut saved = Vec::new();
        for (Segment { checkpoint, records }, liveness) in &mut segments {
            if checkpoint.epoch < epoch {
                records.drain(..).for_each(|record| drop(checkpoint.step(&record, &settings)));
                checkpoint.state.process.take_if(|_| *liveness == Liveness::Down);
            }
            if members.contains(&checkpoint.server) || !checkpoint.is_yet_to_join() {
                saved.push(Saved::encode(checkpoint.server, start, &checkpoint.state)?);
            }
        }
        settings.link.latency = settings.link.latency.max(MIN_LATENCY);
        let servers = saved.iter().map(|saved| saved.server.0).max().ok_or("no server has joined yet")?;
        let setup = Setup { servers, seed: cluster.id, settings, saved, ..Setup::default() };
        let header: String = recording::setup_lines(&setup).iter().map(|line| format!("{line}\n")).collect();
        if header.len() > MAX_SCRIPT_BYTES / 4 * 3 {
            return Err(format!(
                "the servers hold too much data for a script of {} MiB",
                MAX_SCRIPT_BYTES >> 20
            ));
        }
        // The replay decodes its own copy of the data, so the segments' copies go first.
        for (Segment { checkpoint, .. }, _) in &mut segments {
            let disk = Durable::new(Configuration::default());
            checkpoint.state = ServerState { disk, pending: VecDeque::new(), process: None };
        }
        let translator = Translator::new(&setup, start, &faults, Origin::current().comment() + &header)?;
        let mut merger = Merger { backlogs: BTreeMap::new(), translator };
        segments.into_iter().for_each(|(segment, liveness)| merger.add_server(segment, liveness));
        Ok(merger)
    }

    /// Adds the first segment of a server that joined after the recording began.
    pub fn add_server(&mut self, Segment { checkpoint, records }: Segment, liveness: Liveness) {
        let merged = checkpoint.at.min(self.translator.now());
        self.backlogs
            .insert(checkpoint.server, Backlog { records: VecDeque::new(), merged_until: merged, liveness });
        self.translator.set_written(checkpoint.server, checkpoint.written);
        self.extend(checkpoint.server, records, liveness);
    }

    /// Adds a server's next records. `liveness` must have been determined before they were read.
    pub fn extend(&mut self, id: ServerId, records: Vec<Record>, liveness: Liveness) {
        let Some(backlog) = self.backlogs.get_mut(&id) else { return };
        records.iter().for_each(|record| self.translator.look_ahead(id, record));
        backlog.records.extend(records);
        backlog.liveness = liveness;
    }

    /// Merges what is certain. It stays `margin` behind, so that it knows how long most messages took.
    ///
    /// # Errors
    /// If the recording can't go on. The text so far is still valid.
    pub fn advance(&mut self, margin: Micros) -> Result<(), MergeError> {
        let running = self.backlogs.values().filter(|backlog| backlog.liveness == Liveness::Running);
        let passed = running.map(|backlog| Time(backlog.end().0.saturating_sub(margin.0))).min();
        let horizon = passed.or(self.backlogs.values().map(Backlog::end).max()).unwrap_or_default();
        loop {
            for (id, backlog) in &self.backlogs {
                self.translator.stop(*id, backlog.next_liveness())?;
            }
            let fronts =
                self.backlogs.iter_mut().filter_map(|(id, it)| Some((it.records.front()?.at, *id, it)));
            let next = fronts.filter(|(at, ..)| *at <= horizon).min_by_key(|(at, ..)| *at);
            let Some((at, id, backlog)) = next else { return self.translator.pass_to(horizon) };
            if self.translator.size() > FULL_SCRIPT_BYTES {
                return Err(MergeError::Full);
            }
            backlog.merged_until = at;
            backlog.records.pop_front().map_or(Ok(()), |record| self.translator.translate(id, record))?;
        }
    }

    /// Returns the new lines, and after them one that gives the time reached: `at 1500ms`.
    pub fn take_text(&mut self) -> String {
        let end = Line::At { time: self.translator.run_time(), nth: None, line: None };
        self.translator.take_text() + &format!("{end}\n")
    }

    /// Returns the remaining lines. A run that is played beyond them goes on as a simulation.
    pub fn finish(mut self) -> String {
        // `real off` is never refused in a replay.
        let _ = self.translator.emit(RealEvent::Off);
        self.take_text()
    }
}
