//! Tracks which statements, settings, messages and invariants random runs exercised.

use std::collections::BTreeMap;

use crate::check::invariants::Invariant;
use crate::raft::note::Note;
use crate::raft::rules::RULES;
use crate::script::settings::changed_settings;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Outcome, Trigger};
use crate::sim::fate::Fate;
use crate::sim::packet::all_kinds;
use crate::sim::settings::Settings;
use crate::sim::statement::Statement;
use crate::world::kinds::{SettingKind, StatementKind};

/// How often each part of the language and each invariant was exercised in one or more runs.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Coverage {
    /// How often each statement was carried out.
    pub statements: BTreeMap<StatementKind, u64>,
    /// For each setting, the number of statements executed while it had a non-default value.
    pub settings: BTreeMap<SettingKind, u64>,
    /// Like `settings`, broken down by kind of statement.
    pub pairs: BTreeMap<(StatementKind, SettingKind), u64>,
    /// How often messages of each kind arrived.
    pub messages: BTreeMap<&'static str, u64>,
    /// How often something happened that could have broken an invariant.
    pub invariants: BTreeMap<Invariant, u64>,
}

/// Something that was never exercised.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gap {
    /// What it is, such as `kill with loss`.
    pub name: String,
    /// Why it is impossible; `None` if it should have happened.
    pub reason: Option<&'static str>,
}

impl Coverage {
    /// Adds the coverage of other runs.
    pub fn add(&mut self, other: &Coverage) {
        add(&mut self.statements, &other.statements);
        add(&mut self.settings, &other.settings);
        add(&mut self.pairs, &other.pairs);
        add(&mut self.messages, &other.messages);
        add(&mut self.invariants, &other.invariants);
    }

    /// Counts a statement that was carried out with these settings.
    pub(super) fn record_statement(&mut self, statement: &Statement, cluster: &Cluster) {
        let kind = StatementKind::of(statement);
        *self.statements.entry(kind).or_default() += 1;
        for setting in changed_settings(&cluster.settings).iter().map(SettingKind::of) {
            *self.settings.entry(setting).or_default() += 1;
            *self.pairs.entry((kind, setting)).or_default() += 1;
        }
    }

    /// Counts what an event exercised.
    pub(super) fn record_event(&mut self, event: &Event, settings: &Settings) {
        if let Trigger::Arrival(packet) = &event.trigger {
            *self.messages.entry(packet.kind()).or_default() += 1;
        }
        for news in &event.news {
            for invariant in Invariant::ALL.into_iter().filter(|it| exercises_invariant(*it, news, settings))
            {
                *self.invariants.entry(invariant).or_default() += 1;
            }
        }
    }

    /// Returns everything that was never exercised. `rules` holds how often each rule was applied.
    pub fn gaps(&self, rules: &[u64]) -> Vec<Gap> {
        let gap = |name: String| Gap { name, reason: None };
        let statements = StatementKind::ALL.iter().filter(|kind| !self.statements.contains_key(kind));
        let settings = SettingKind::ALL.iter().filter(|kind| !self.settings.contains_key(kind));
        let messages = all_kinds().filter(|(kind, _)| !self.messages.contains_key(kind));
        let invariants = Invariant::ALL.into_iter().filter(|it| !self.invariants.contains_key(it));
        let rules = RULES.iter().filter(|info| rules.get(info.rule as usize).is_none_or(|count| *count == 0));
        let reason = |kind| {
            (kind == StatementKind::Real)
                .then_some("only real servers write it; a simulated cluster refuses it")
        };
        let mut gaps: Vec<Gap> =
            statements.map(|kind| Gap { name: kind.name().into(), reason: reason(*kind) }).collect();
        gaps.extend(settings.map(|kind| gap(kind.name().into())));
        gaps.extend(messages.map(|(kind, _)| gap((*kind).into())));
        gaps.extend(invariants.map(|invariant| gap(invariant.id().into())));
        gaps.extend(rules.map(|info| gap(info.id.into())));
        gaps.extend(self.pair_gaps());
        gaps
    }

    fn pair_gaps(&self) -> impl Iterator<Item = Gap> {
        let pairs =
            self.statements.keys().flat_map(|one| SettingKind::ALL.iter().map(move |other| (*one, *other)));
        let missing = pairs.filter(|pair| !self.pairs.contains_key(pair));
        missing.map(|(statement, setting)| Gap {
            name: format!("{} with {}", statement.name(), setting.name()),
            reason: why_impossible(statement, setting),
        })
    }
}

/// Combinations of statement and setting that cannot occur, each with the reason.
const IMPOSSIBLE_PAIRS: &[(StatementKind, SettingKind, &str)] = &[];

/// Returns why a statement cannot run while this setting has a non-default value, or `None` if it can.
fn why_impossible(statement: StatementKind, setting: SettingKind) -> Option<&'static str> {
    let is_meant = |(one, other, _): &&(_, _, _)| (*one, *other) == (statement, setting);
    IMPOSSIBLE_PAIRS.iter().find(is_meant).map(|(_, _, reason)| *reason)
}

/// Returns whether this kind of event detail could violate the invariant.
fn exercises_invariant(invariant: Invariant, news: &EventDetail, settings: &Settings) -> bool {
    let note = if let EventDetail::Server(_, note) = news { Some(note) } else { None };
    match invariant {
        Invariant::ElectionSafety | Invariant::LeaderCompleteness => {
            matches!(note, Some(Note::Elected { .. }))
        }
        Invariant::LeaderAppendOnly => matches!(note, Some(Note::Appended { .. })),
        Invariant::LogMatching => matches!(note, Some(Note::Accepted { stored: 1.., .. })),
        Invariant::StateMachineSafety => matches!(news, EventDetail::Applied { .. }),
        Invariant::CommittedStays => matches!(note, Some(Note::Committed { .. })),
        Invariant::Monotonic => matches!(news, EventDetail::Started { .. }),
        Invariant::WellFormed => matches!(news, EventDetail::Sent(_)),
        Invariant::Linearizability => {
            matches!(news, EventDetail::Closed { outcome: Outcome::Answered(_), .. })
        }
        Invariant::TrueRefusals => {
            matches!(news, EventDetail::Closed { outcome: Outcome::NotLeader | Outcome::Busy, .. })
                || matches!(news, EventDetail::Fate { fate: Fate::CannotHappen, .. })
        }
        Invariant::TrueMatches => matches!(note, Some(Note::Matched { .. })),
        Invariant::LoneLease => settings.server.lease && matches!(note, Some(Note::Elected { .. })),
        Invariant::SharedMajorities => matches!(note, Some(Note::Configured { .. })),
    }
}

fn add<Key: Ord + Copy>(sum: &mut BTreeMap<Key, u64>, other: &BTreeMap<Key, u64>) {
    other.iter().for_each(|(key, count)| *sum.entry(*key).or_default() += count);
}
