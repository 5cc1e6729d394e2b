//! Compares the log, the data and the signs of a split with what the events have reported.

use std::collections::{BTreeMap, BTreeSet};

use super::facts::{Facts, log};
use super::wording::{ANYTHING, says};
use super::{Moment, require};
use crate::raft::{Index, ServerId, Term};
use crate::store::{Bytes, Store};
use crate::story::Narration;
use crate::story::data::{Agreement, Data, DataLine, Sight};
use crate::story::log::{LogLine, LogTable, Purpose, Room};
use crate::story::sides::sides;
use crate::words::language::phrase;

pub(super) const ROOM: Room = Room {
    letters: 38,
    rows: usize::MAX,
    focus: None,
    purpose: Purpose::Play,
    is_bare: false,
    is_quiz: false,
    has_paper_words: false,
    has_terms: false,
    has_discs: false,
    is_wide: false,
    has_numbers: false,
    has_knowledge: false,
    omits_commands: false,
};
/// The characters that keep a right-to-left value from reordering the text around it.
const DIRECTION_MARKS: [char; 2] = ['\u{2068}', '\u{2069}'];
const NUMBERS: [&str; 9] = ["one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

/// Checks the word "old leader". `picture.rs` checks the entries.
pub(super) fn check_log(Moment { facts, events, .. }: &Moment) -> Result<(), String> {
    // Alternate between the paper's words and everyday words from one event to the next.
    let table = LogTable::of(facts.cluster, Room { has_paper_words: events.len().is_multiple_of(2), ..ROOM });
    table.rows().try_for_each(|row| check_role(facts, row))
}

/// Checks that every committed entry is still in some log, unless the headline, the line
/// below it and the data all report a loss. This check is for runs that are `is_tampered`, for example because a rule was
/// switched off.
pub(super) fn check_lost_entries(facts: &Facts, narrate: impl Fn() -> Narration) -> Result<(), String> {
    let is_kept = |(index, term): (&Index, &Term)| {
        let mut logs = facts.cluster.machines.keys().map(|id| log(facts.cluster, *id));
        logs.any(|log| log.term(*index) == Some(*term) || log.prefix.index > *index)
    };
    let is_reported = || {
        let Narration { headline, verdict, meaning, .. } = narrate();
        (verdict + &meaning).contains(phrase!("story.lost").text())
            && says(&headline, &["story.lost", "story.lost.write", "story.lost.writes", "harm.lost"], &[])
            && Data::of(facts.cluster, true, &Sight::default()).agreement == Agreement::Disagree
    };
    require(facts.record.committed_terms.iter().all(is_kept) || is_reported(), || {
        format!("a committed entry is lost, but: {}", narrate().verdict)
    })
}

fn check_role(facts: &Facts, row: &LogLine) -> Result<(), String> {
    let id = row.servers[0];
    let elected_in = |id: ServerId| facts.record.elected_in.get(&id);
    let is_true = match row.role {
        role if role == phrase!("role.leader").text() => facts.leader() == Some(id),
        role if role == phrase!("label.old_leader").text() => {
            facts.leadership(id).is_some() && facts.record.elected_in.values().max() != elected_in(id)
                || facts.leader() != Some(id)
        }
        _ => true,
    };
    require(is_true, || format!("{id} is not the {}", row.role))
}

/// Checks the holders, the values and the verdict.
pub(super) fn check_data(Moment { facts, .. }: &Moment) -> Result<(), String> {
    let data = Data::of(facts.cluster, false, &Sight { lines: 99, ..Sight::default() });
    let store = |id: &ServerId| facts.cluster.machines[id].host.as_ref().map(|host| (*id, &host.store));
    let stores: BTreeMap<ServerId, &Store> = data.members.iter().filter_map(store).collect();
    let held = stores.iter().flat_map(|(id, store)| store.records().map(|(key, _)| (key, *id)));
    let lines = data.lines.iter().filter(|line| line.value.is_some());
    let dots = lines.clone().flat_map(|line| line.holders.iter().map(|id| (&line.key[..], *id)));
    require(held.collect::<BTreeSet<_>>() == dots.collect(), || format!("dots of {data:?}"))?;
    for line in lines.filter(|line| !line.holders.is_empty()) {
        let value = |id: &ServerId| stores[id].get(&line.key).map(|record| &record.value);
        let text = value(&line.holders[0]).and_then(|value| value.string());
        let is_true = line.holders.iter().all(|id| value(id) == value(&line.holders[0]))
            && text.is_none_or(|text| shows_text(&data, line, &String::from_utf8_lossy(text)));
        require(is_true, || format!("wrong value: {line:?}"))?;
    }
    check_saved_keys(facts, &data)?;
    require(is_verdict_true(facts, &data, &stores), || format!("false: {}", data.verdict))
}

/// Returns whether a line shows this text: all of it, or excerpts that differ from the key's other lines.
fn shows_text(data: &Data, line: &DataLine, text: &str) -> bool {
    let shown = line.value.as_deref().unwrap_or_default().replace(DIRECTION_MARKS, "");
    let others =
        Vec::from_iter(data.lines.iter().filter(|it| it.key == line.key && it.holders != line.holders));
    let is_excerpt =
        shown.contains('…') && shown.replace('␣', " ").split('…').all(|part| text.contains(part));
    shown == text || is_excerpt && others.iter().any(|other| other.value != line.value)
}

/// Checks that each key that a saved write has set is listed. The visitor never deletes such a key.
fn check_saved_keys(facts: &Facts, data: &Data) -> Result<(), String> {
    let is_listed = |key: &Bytes| data.lines.iter().any(|line| line.key == *key && line.value.is_some());
    let is_true = facts.record.saved_keys.iter().all(is_listed);
    require(is_true, || format!("a saved key is missing in {data:?}"))
}

fn is_verdict_true(facts: &Facts, data: &Data, stores: &BTreeMap<ServerId, &Store>) -> bool {
    let lag =
        |store: &Store| facts.record.committed_writes.iter().filter(|it| it.0 > store.applied()).count();
    let count_lacking = |id: &ServerId| {
        let unapplied = facts.record.committed_writes.iter().filter(|it| it.0 > stores[id].applied());
        unapplied
            .filter(|it| log(facts.cluster, *id).term(**it) != Some(facts.record.committed_terms[*it]))
            .count()
    };
    let most_lacking = stores.keys().map(count_lacking).max().filter(|most| *most > 0);
    let behind: Vec<&ServerId> =
        stores.iter().filter(|(_, store)| lag(store) > 0).map(|(id, _)| id).collect();
    let are_equal =
        stores.values().zip(stores.values().skip(1)).all(|(one, other)| one.records().eq(other.records()));
    let has_snapshot = facts.cluster.machines.keys().any(|id| log(facts.cluster, *id).prefix.index.0 > 0);
    let are_named = |text: &str, servers: &[&ServerId]| {
        let is_named = |id: &ServerId| text.split([' ', ',']).any(|word| word == id.to_string());
        stores.keys().all(|id| is_named(id) == servers.contains(&id))
            || text.starts_with(&servers.len().to_string())
    };
    match (data.agreement, stores.values().map(|store| lag(store)).max()) {
        // A snapshot keeps no trace of a write that changed nothing, so we can't count how many writes a store is behind.
        (agreement, _) if has_snapshot => agreement == Agreement::Behind || are_equal,
        (Agreement::Behind, None) => true,
        (Agreement::Agree, Some(0)) => are_equal,
        (Agreement::Behind, Some(1..)) => {
            let (first, second) = data.verdict.split_once("; ").unwrap_or((&data.verdict, ""));
            let (mut named, mut others) = (behind.clone(), behind);
            named.retain(|id| most_lacking.is_none() || count_lacking(id) > 0);
            others.retain(|id| !named.contains(id));
            let most = most_lacking.or(named.iter().map(|id| lag(stores[id])).max()).unwrap_or(1);
            let count = NUMBERS.get(most - 1).map_or_else(|| most.to_string(), ToString::to_string);
            let keys = match most_lacking {
                Some(_) => ["data.behind", "data.behind.up_to"],
                None => ["data.to_apply", "data.to_apply.up_to"],
            };
            are_named(first, &named)
                && are_named(second, &others)
                && says(first, &keys, &[("count", &count), ("n", ANYTHING), ("writes", ANYTHING)])
        }
        (Agreement::Agree | Agreement::Behind | Agreement::Disagree, _) => false,
    }
}

/// Checks that no link joins two sides, and that the leader that can save isn't on a side that says it can't.
pub(super) fn check_signs(Moment { facts, .. }: &Moment) -> Result<(), String> {
    let sides = sides(facts.cluster);
    sides.iter().try_for_each(|side| {
        let mut outside = facts.running.iter().filter(|server| !side.servers.contains(&server.id));
        let is_apart = outside.all(|other| side.servers.iter().all(|id| !facts.talk(*id, other.id)));
        let saves = side.servers.iter().any(|id| facts.is_unchallenged(*id) && facts.is_member(*id));
        require(is_apart && (side.has_majority || !saves), || format!("wrong sign: {side:?}"))
    })
}
