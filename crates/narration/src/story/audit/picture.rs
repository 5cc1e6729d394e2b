//! Checks the picture in any run, even one with a rule off: each cell's status, the band of saved entries, the labels of counts, and the
//! verdict on the data.

use super::entries::Entries;
use super::facts::log;
use super::require;
use super::tables::ROOM;
use super::visitor::Visitor;
use crate::check::CheckedCluster;
use crate::raft::Index;
use crate::raft::rules::RULES;
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventId};
use crate::sim::statement::{Setup, Statement};
use crate::store::Store;
use crate::story::data::{Agreement, Data, Sight};
use crate::story::log::{Column, Fill, LogCell, LogGroup, LogLine, LogTable, Room};
use crate::story::tallies::{Count, Outlook, Subject, Tallies};
use crate::words::language::phrase;

const ACTIONS_PER_VISIT: usize = 12;

/// Plays a run again up to the player's position, and checks the picture at the start and after each event.
///
/// # Errors
/// If a picture is false.
pub fn check_pictures(played: &Player) -> Result<(), String> {
    let position = |player: &Player| player.events().last().map_or(EventId(0), |event| event.id);
    let mut player = Player::open(played.recording().clone()).map_err(|refused| refused.to_string())?;
    let mut entries = Entries::at_start(&player.checked().cluster);
    loop {
        check(player.checked(), player.events(), &entries)
            .map_err(|fault| format!("after event {}: {fault}", position(&player).0))?;
        if position(&player) >= position(played) || !player.step() {
            return Ok(());
        }
        if let Some(event) = player.events().last() {
            entries.add(&player.checked().cluster, event);
        }
    }
}

/// Plays a random visit with one rule off. Consecutive seeds take the rules in turn.
///
/// # Errors
/// If the cluster can't be set up.
pub fn play_without_rule(seed: u64) -> Result<Player, String> {
    let rules: Vec<_> = RULES.iter().filter(|info| info.breaks.is_some()).collect();
    let mut visitor = Visitor::new(seed).with_episodes();
    let mut setup = Setup { servers: visitor.choose_size(), seed, ..Setup::default() };
    setup.rules.break_rule(rules[seed as usize % rules.len()].rule);
    let mut player = Player::new(setup).map_err(|refused| refused.to_string())?;
    for _ in 0..ACTIONS_PER_VISIT {
        for _ in 0..visitor.choose_wait() {
            player.step();
        }
        let (statements, _) = visitor.choose_action(&player.checked().cluster, None);
        for statement in statements.into_iter().filter(|it| !matches!(it, Statement::Mend(_))) {
            // A refused statement changes nothing, and the visitor goes on.
            let _ = player.act(statement);
        }
    }
    Ok(player)
}

/// Checks the picture of one moment.
pub(super) fn check(checked: &CheckedCluster, events: &[Event], entries: &Entries) -> Result<(), String> {
    let cluster = &checked.cluster;
    // The words and the width change from one event to the next.
    let letters = ROOM.letters + 20 * (events.len() % 3);
    let table =
        LogTable::of(cluster, Room { letters, has_paper_words: events.len().is_multiple_of(2), ..ROOM });
    for group in &table.groups {
        group.rows.iter().try_for_each(|row| check_cells(cluster, entries, &table.columns, row))?;
        check_band(cluster, entries, group)?;
    }
    check_faces(cluster, &table)?;
    for lost in table.lost.iter().flatten() {
        require(entries.has_term(lost.index, lost.term), || format!("never committed: {lost:?}"))?;
    }
    for count in Tallies::of(cluster, events).counts {
        require(is_label_true(cluster, entries, &count), || format!("a false label: {count:?}"))?;
    }
    check_verdict(checked, entries)
}

/// Checks that each of a log's entries is drawn exactly once, in a box or in a span, with its term and its state.
fn check_cells(
    cluster: &Cluster,
    entries: &Entries,
    columns: &[Column],
    row: &LogLine,
) -> Result<(), String> {
    let id = row.servers[0];
    let own = log(cluster, id);
    for (column, cell) in columns.iter().zip(&row.cells) {
        for index in (column.first().0..=column.index.0).map(Index) {
            let mut shown = Vec::new();
            if let LogCell::Entry { term, status, is_applied, .. } = cell {
                shown.push((Some(*term), status.name(), *is_applied));
            }
            for span in row.spans.iter().filter(|span| span.first <= index && index <= span.last) {
                match span.fill {
                    Fill::Snapshot => require(index <= own.prefix.index, || format!("{id} has no {span:?}"))?,
                    Fill::Term(term) => shown.push((Some(term), span.status.name(), span.is_applied)),
                    Fill::Pale(_) => shown.push((own.term(index), span.status.name(), span.is_applied)),
                }
            }
            let is_applied = entries.is_applied(cluster, id, index);
            let status = match entries.is_committed(own, index) {
                true if is_applied => "applied",
                true => "committed",
                false => "stored",
            };
            let actual = Vec::from_iter(own.get(index).map(|entry| (Some(entry.term), status, is_applied)));
            require(shown == actual, || {
                format!("entry {index} of {id} is {actual:?}, but drawn as {shown:?}")
            })?;
        }
    }
    Ok(())
}

/// Checks that two boxes in one column look equal only if their entries are equal.
fn check_faces(cluster: &Cluster, table: &LogTable) -> Result<(), String> {
    for (at, Column { index, .. }) in table.columns.iter().enumerate() {
        let mut seen = Vec::new();
        for row in table.rows() {
            let LogCell::Entry { face, .. } = &row.cells[at] else { continue };
            let entry = log(cluster, row.servers[0]).get(*index).map(|it| (it.term, &it.payload));
            let is_unique = seen.iter().all(|(other_face, other)| *other_face != face || *other == entry);
            require(is_unique, || format!("two entries at index {index} look like {face:?}"))?;
            seen.push((face, entry));
        }
    }
    Ok(())
}

/// Checks that the band holds the committed entries and no others, and that the group names the highest index.
fn check_band(cluster: &Cluster, entries: &Entries, group: &LogGroup) -> Result<(), String> {
    let mut highest = None;
    for row in &group.rows {
        let id = row.servers[0];
        let own = log(cluster, id);
        for index in (1..=own.last_index().0 + 1).map(Index) {
            let is_inside = row.saved.iter().any(|(first, last)| (*first..=*last).contains(&index));
            require(is_inside == entries.is_committed(own, index), || {
                format!("the band is wrong at entry {index} of {id}")
            })?;
        }
        highest = highest.max((1..=own.last_index().0).map(Index).rfind(|it| entries.is_committed(own, *it)));
    }
    require(group.saved_to == highest.unwrap_or_default(), || format!("not saved up to {}", group.saved_to))
}

/// Returns whether a count says "saved" only of a committed entry, and concludes nothing from a rule that is off.
fn is_label_true(cluster: &Cluster, entries: &Entries, count: &Count) -> bool {
    let Subject::Receipts { index, .. } = count.subject else { return true };
    let own = log(cluster, count.server);
    let is_committed = entries.is_committed(own, index);
    let is_safe = !cluster.rules.are_modified() && !entries.is_any_gone();
    let is_forecast_founded = match count.outlook {
        Outlook::WillSave => is_safe && cluster.leader() == Some(count.server),
        Outlook::Overruled => {
            is_safe && !is_committed && cluster.machines.values().any(|it| it.log().last_term() > count.term)
        }
        Outlook::Open | Outlook::Suspect => true,
    };
    let claims_majority = count.describe() == phrase!("tally.majority").text();
    is_forecast_founded
        && (is_safe || !claims_majority)
        && (is_committed || !count.is_reached || own.get(index).is_none())
}

/// Checks that a loss is reported, that stores which agree are equal, and that no alarm is without a cause.
fn check_verdict(checked: &CheckedCluster, entries: &Entries) -> Result<(), String> {
    let cluster = &checked.cluster;
    let is_broken = !checked.witness.violations().is_empty();
    let data = Data::of(cluster, is_broken, &Sight::default());
    let hosts = data.members.iter().flat_map(|id| &cluster.machines[id].host);
    let values =
        |store: &Store| Vec::from_iter(store.records().map(|(key, it)| (key.to_vec(), it.value.clone())));
    let stores: Vec<_> = hosts.map(|host| values(&host.store)).collect();
    let is_true = match data.agreement {
        Agreement::Agree => !entries.is_any_gone() && stores.windows(2).all(|pair| pair[0] == pair[1]),
        Agreement::Behind => !entries.is_any_gone(),
        Agreement::Disagree => {
            is_broken || entries.is_any_gone() || cluster.machines.values().any(|it| it.disk.wiped)
        }
    };
    require(is_true, || format!("a false verdict: {}", data.verdict))
}
