//! Statistics of random runs, which show what was really tested.

use std::collections::BTreeMap;

use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes, Membership};
use crate::raft::rules::RULES;
use crate::sim::event::{Event, EventDetail, Loss, Outcome};
use crate::sim::settings::{Reads, Settings, Share};
use crate::sim::statement::{DiskFault, ReadMode, Setup, Statement};

/// Counts by name.
pub type Tally = BTreeMap<&'static str, u64>;

/// The statistics of one or more runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Counts {
    /// The number of runs.
    pub worlds: u64,
    pub events: u64,
    /// The number of runs whose linearizability wasn't decided.
    pub not_decided: u64,
    /// The number of runs in which each setting or feature was on.
    pub features: Tally,
    /// How often a statement was carried out.
    pub statements: Tally,
    /// How often each rule was applied, indexed like [`RULES`].
    pub rules: Vec<u64>,
    /// How often messages were lost, calls were answered, and so on.
    pub outcomes: Tally,
    /// How the second phase began and ended.
    pub progress: Tally,
}

impl Counts {
    /// Adds the statistics of other runs.
    pub fn add(&mut self, other: &Counts) {
        self.worlds += other.worlds;
        self.events += other.events;
        self.not_decided += other.not_decided;
        let tallies = [
            (&mut self.features, &other.features),
            (&mut self.statements, &other.statements),
            (&mut self.outcomes, &other.outcomes),
            (&mut self.progress, &other.progress),
        ];
        for (sum, tally) in tallies {
            tally.iter().for_each(|(name, count)| *sum.entry(name).or_default() += count);
        }
        self.rules.resize(RULES.len(), 0);
        self.rules.iter_mut().zip(&other.rules).for_each(|(sum, count)| *sum += count);
    }

    /// Counts a new run and its features.
    pub(super) fn record_setup(&mut self, setup: &Setup) {
        self.worlds += 1;
        self.rules = vec![0; RULES.len()];
        let on = features(setup).into_iter().filter(|(_, on)| *on);
        self.features = on.map(|(name, _)| (name, 1)).collect();
    }

    /// Counts a statement that was accepted.
    pub(super) fn record_statement(&mut self, statement: &Statement, settings: &Settings) {
        *self.statements.entry(statement_label(statement, settings)).or_default() += 1;
    }

    /// Counts an event and its details.
    pub(super) fn record_event(&mut self, event: &Event) {
        self.events += 1;
        event.news.iter().for_each(|news| self.record_detail(news));
    }

    /// Counts one detail of an event or of a refused statement.
    pub(super) fn record_detail(&mut self, news: &EventDetail) {
        news.rules().for_each(|(rule, _)| self.rules[rule as usize] += 1);
        if let Some(name) = outcome_label(news) {
            *self.outcomes.entry(name).or_default() += 1;
        }
    }
}

/// Returns the report label for an event detail, or `None` if it isn't counted.
fn outcome_label(news: &EventDetail) -> Option<&'static str> {
    Some(match news {
        EventDetail::Sent(packet) if packet.copy_of.is_some() => "message duplicated",
        EventDetail::Lost(_, Loss::Chance) => "message lost by chance",
        EventDetail::Lost(_, Loss::Cut) => "message lost on a cut link",
        EventDetail::Lost(_, Loss::ReceiverDown) => "message lost at a crashed server",
        EventDetail::Crashed { writes: 1.., .. } => "crash in the midst of a write",
        EventDetail::Closed { outcome: Outcome::Answered(_), .. } => "call answered",
        EventDetail::Closed { outcome: Outcome::NotLeader | Outcome::Busy, .. } => "call refused",
        _ => return None,
    })
}

/// Lists all features, and whether this setup has them.
fn features(setup: &Setup) -> Vec<(&'static str, bool)> {
    const SIZES: [&str; 5] = ["1 server", "2 servers", "3 servers", "4 servers", "5 servers"];
    let Settings { server, link, fsync, reads, .. } = &setup.settings;
    let size = SIZES.get(usize::from(setup.servers) - 1).copied().unwrap_or("more servers");
    vec![
        (size, true),
        ("prevote=on", server.prevote),
        ("stickiness=on", server.stickiness),
        ("checkquorum=on", server.checkquorum),
        ("early-send=on", server.early_send),
        ("noop=off", !server.noop),
        ("membership=single", server.membership == Membership::Single),
        ("membership=joint", server.membership == Membership::Joint),
        ("changes=careful", server.changes == Changes::Careful),
        ("changes=book", server.changes == Changes::Book),
        ("back-up=term", server.back_up == BackUp::Term),
        ("back-up=entry", server.back_up == BackUp::Entry),
        ("reads=index", *reads == Reads::Index),
        ("reads=lease", *reads == Reads::Lease),
        ("reads=log", *reads == Reads::Log),
        ("reads=local", *reads == Reads::Local),
        ("sessions=off", !setup.settings.sessions),
        ("session-timeout", setup.settings.session_timeout > Micros(0)),
        ("clock-drift", server.clock_drift > 0),
        ("loss", link.loss > Share(0)),
        ("duplicate", link.duplicate > Share(0)),
        ("slow disks", fsync.1.0 > 5_000),
        ("snapshot-every", setup.settings.snapshot_every > 0),
        ("snapshot-chunk", server.snapshot_chunk > 0),
        ("pipelining", server.max_inflight > 1),
        ("max-batch=1", server.max_batch == 1),
        ("few uncommitted", server.max_uncommitted < 10),
        ("few revisions", setup.settings.revisions < 10),
    ]
}

/// Returns what a statement is called in the report.
fn statement_label(statement: &Statement, settings: &Settings) -> &'static str {
    match statement {
        Statement::Ask { operation, .. } if !operation.command.reads_only() => "write",
        Statement::Ask { operation, .. } => match (operation.how, settings.reads) {
            (ReadMode::Local, _) | (ReadMode::AsSet, Reads::Local) => "read local",
            (ReadMode::Follower, _) => "read by a follower",
            (ReadMode::AsSet, Reads::Index) => "read by index",
            (ReadMode::AsSet, Reads::Lease) => "read by lease",
            (ReadMode::AsSet, Reads::Log) => "read through the log",
        },
        Statement::Cut(ends) | Statement::Heal(Some(ends)) if !ends.both => "cut, one way",
        Statement::Cut(_) | Statement::Heal(Some(_)) => "cut, both ways",
        Statement::Add { learner: true, .. } => "add a learner",
        Statement::Link(..) => "slow link",
        Statement::Flap(..) | Statement::FlapOff(_) => "flap",
        Statement::RollingRestart(_) => "rolling restart",
        Statement::RandomFaults(_) => "random faults",
        Statement::Set(_) => "weather and disks",
        Statement::Kill(_) => "kill",
        Statement::Start(_) => "start",
        Statement::Wipe(_) => "wipe",
        Statement::Pause(_) => "pause",
        Statement::Resume(_) => "resume",
        Statement::Clock(..) => "clock",
        Statement::ClockJump { .. } => "clock jumps",
        Statement::Disk(..) => "disk",
        Statement::DiskFault(_, DiskFault::Fails) => "disk fails",
        Statement::DiskFault(_, DiskFault::Full) => "disk full",
        Statement::DiskFault(_, DiskFault::Forgets) => "disk forgets",
        Statement::DiskFault(_, DiskFault::Blocks(..)) => "disk blocks",
        Statement::Partition(_) => "partition",
        Statement::Heal(None) => "heal",
        Statement::Timeout(_) => "timeout",
        Statement::Beat(_) => "beat",
        Statement::Sync(_) => "sync",
        Statement::Transfer { .. } => "transfer",
        Statement::Add { .. } => "add",
        Statement::Promote { .. } => "promote",
        Statement::Real(_) => "real",
        Statement::Demote { .. } => "demote",
        Statement::Remove { .. } => "remove",
        Statement::Reconfigure { .. } => "reconfigure",
        Statement::Snapshot(_) => "snapshot",
        Statement::Hold(_) => "hold",
        Statement::Release(_) => "release",
        Statement::Drop(_) => "drop",
        Statement::Deliver(_) => "deliver",
        Statement::Delay(..) => "delay",
        Statement::Duplicate(_) => "duplicate",
        Statement::Settle(_) => "settle",
        Statement::Load { load: Some(_), .. } => "load",
        Statement::Load { load: None, .. } => "load off",
        Statement::Break(_) | Statement::Mend(_) | Statement::Send(_) | Statement::Note(_) => "other",
    }
}
