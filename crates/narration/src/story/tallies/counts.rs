//! Counts a candidate's votes and a leader's receipts. A receipt is a server's confirmation that it has stored an
//! entry.

use std::collections::BTreeSet;

use crate::facts::{
    Majority, Turnout, counts_receipts_for, is_in_vain, is_overruled, is_rule_off, list_receipts, rival,
};
use crate::raft::configuration::Configuration;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::quorum::majority;
use crate::raft::rules::Rule;
use crate::raft::server::{Role, Server};
use crate::raft::{Index, Micros, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::machine::Machine;
use crate::sim::statement::Statement;
use crate::story::Scene;
use crate::story::log::{command_label, name_servers};
use crate::words::language::phrase;

/// How long a count is still shown after it has reached its majority, in simulated time. At the usual playback speed of
/// 1/100, that is two seconds.
const HOLD: Micros = Micros::millis(20);
/// Replaces `HOLD` for a committed entry while the next entry is already waiting for receipts.
const SHORT_HOLD: Micros = Micros::millis(8);
/// How long an entry must wait for its majority before its count is no longer `is_fleeting`. At real-time speed, the
/// count of a shorter wait would only flicker.
const MIN_STALL: Micros = Micros::millis(100);

/// What a candidate or leader has collected towards its majority.
#[derive(Clone, Debug, PartialEq)]
pub struct Count {
    pub server: ServerId,
    pub term: Term,
    pub subject: Subject,
    /// One row, or two in a joint change, the old voters first. Empty for [`Subject::OlderEntries`].
    pub rows: Vec<CountRow>,
    /// Whether the election has just been won, or the entry has just been committed.
    pub is_reached: bool,
    pub outlook: Outlook,
    /// Whether the count is for an entry that has just been committed, or has waited for less than `MIN_STALL`. The
    /// page hides such counts at real-time speed.
    pub is_fleeting: bool,
}

/// What may be concluded from a count of receipts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outlook {
    /// The entry will be saved if the user changes nothing.
    WillSave,
    /// The entry can no longer be saved.
    Overruled,
    /// Neither is sure, or the count isn't of an entry that waits.
    Open,
    /// Raft's guarantees may not hold, so even a commit doesn't show that a majority has the entry.
    Suspect,
}

impl Outlook {
    /// Returns the outlook of a leader's entry. It promises a commit only where the headline would.
    fn of(cluster: &Cluster, leader: &Server, index: Index) -> Outlook {
        if cluster.committed().is_suspect() || cluster.rules.are_modified() {
            return Outlook::Suspect;
        }
        if index <= leader.commit_index {
            return Outlook::Open;
        }
        let scene = Scene::of(cluster);
        let is_in_charge = scene.working_leader() == Some(leader.id) && rival(cluster, leader.id).is_none();
        match is_in_charge {
            true if scene.will_save(cluster) => Outlook::WillSave,
            false if is_overruled(cluster, index, leader.current_term) => Outlook::Overruled,
            true | false => Outlook::Open,
        }
    }
}

/// What is counted.
#[derive(Clone, Debug, PartialEq)]
pub enum Subject {
    Votes,
    PreVotes,
    /// The answers that confirm a leader for a read that waits (D 6.4).
    Confirmations,
    /// The receipts for an entry. `command` is `None` unless the entry holds a client's command.
    Receipts {
        index: Index,
        command: Option<String>,
    },
    /// Nothing is counted, because all uncommitted entries are of earlier terms, and a leader doesn't count the
    /// receipts for such entries (§5.4.2).
    OlderEntries,
}

/// The count among one set of voters.
#[derive(Clone, Debug, PartialEq)]
pub struct CountRow {
    pub voters: BTreeSet<ServerId>,
    /// The voters whose vote or receipt has arrived. Those that made the majority come first.
    pub got: Vec<ServerId>,
}

impl Subject {
    pub fn is_election(&self) -> bool {
        matches!(self, Subject::Votes | Subject::PreVotes)
    }
}

impl CountRow {
    /// Returns one row for each set of voters in which the configuration needs a majority: two rows in a joint change,
    /// and otherwise one.
    pub(crate) fn list(configuration: &Configuration, got: &[ServerId]) -> Vec<CountRow> {
        let row = |turnout: Turnout| CountRow {
            voters: turnout.voters.clone(),
            got: got.iter().copied().filter(|id| turnout.voters.contains(id)).collect(),
        };
        Majority::count(configuration, &|id| got.contains(&id)).turnouts().into_iter().map(row).collect()
    }

    /// Returns whether a leader knows that a majority has the entry at `index`.
    pub(crate) fn has_majority(machine: &Machine, leader: &Server, index: Index) -> bool {
        let rows = CountRow::list(leader.configuration(), &list_receipts(machine, leader, index));
        rows.iter().all(|row| row.got.len() >= row.needed())
    }

    pub fn needed(&self) -> usize {
        majority(self.voters.len())
    }

    /// Says what the two rows of a joint change still need, such as `needs 1 more of S4,5`; `None` if both are full.
    pub(crate) fn describe_joint(rows: &[CountRow]) -> Option<String> {
        let mut short = rows.iter().filter(|row| row.got.len() < row.needed());
        let (first, is_alone) = (short.next()?, short.next().is_none());
        let missing = first.voters.iter().copied().filter(|id| !first.got.contains(id)).collect();
        let phrase = match is_alone {
            true => {
                phrase!("tally.more", n = first.needed() - first.got.len(), servers = name_servers(&missing))
            }
            false => phrase!("tally.both"),
        };
        Some(phrase.to_string())
    }
}

impl Count {
    /// Says how far the count has come, such as `2 votes, needs 3`.
    pub fn describe(&self) -> String {
        let phrase = match (&self.subject, &self.rows[..]) {
            (Subject::OlderEntries, _) => phrase!("log.older_term"),
            (Subject::Votes, _) if self.is_reached => phrase!("tally.elected"),
            (Subject::Votes, [row]) => phrase!("label.votes", n = row.got.len(), needed = row.needed()),
            (Subject::PreVotes, [row]) => phrase!("label.prevotes", n = row.got.len(), needed = row.needed()),
            (Subject::Confirmations, [row]) => {
                phrase!("tally.confirmations", n = row.got.len(), needed = row.needed())
            }
            (Subject::Receipts { .. }, [_]) if self.is_reached && self.outlook != Outlook::Suspect => {
                phrase!("tally.majority")
            }
            // With a rule off, a leader may commit an entry before it has the receipts that Raft asks for.
            (Subject::Receipts { .. }, [row]) if self.is_reached && row.got.len() < row.needed() => {
                phrase!("tally.minority")
            }
            (Subject::Receipts { .. }, [row]) => {
                phrase!("log.receipts", n = row.got.len(), needed = row.needed())
            }
            (_, rows) => {
                return CountRow::describe_joint(rows)
                    .unwrap_or_else(|| phrase!("tally.both.reached").to_string());
            }
        };
        phrase.to_string()
    }
}

/// Returns the counts of all candidates and leaders.
pub(super) fn list(cluster: &Cluster, events: &[Event]) -> Vec<Count> {
    let count = |machine: &Machine| {
        let server = &machine.host.as_ref()?.server;
        match &server.role {
            Role::Follower { .. } => None,
            Role::Candidate { votes } => Some(count_votes(server, Subject::Votes, votes)),
            Role::PreCandidate { votes } => Some(count_votes(server, Subject::PreVotes, votes)),
            // A leader that is the only voter has nobody to wait for.
            Role::Leader(_)
                if !server.configuration().is_joint()
                    && server.configuration().voters == [server.id].into() =>
            {
                None
            }
            Role::Leader(_) if server.has_confirmed_read(server.id).is_some() && has_open_read(cluster) => {
                Some(count_confirmations(server, events))
            }
            Role::Leader(_) => count_for_leader(cluster, machine, server, events),
        }
    };
    // "A majority has it" is no longer true once one of that majority has lost its disk.
    let is_outdated = |count: &Count| {
        let mut counted = count.rows.iter().flat_map(|row| &row.got);
        count.is_reached && counted.any(|id| cluster.machines.get(id).is_some_and(|it| it.disk.wiped))
    };
    // With the rule off, "needs 2" would be false.
    let needs_no_majority = |count: &Count| match count.subject {
        Subject::Votes | Subject::PreVotes => is_rule_off(cluster, Rule::MajorityElects),
        Subject::Receipts { .. } => is_rule_off(cluster, Rule::MajorityCommits),
        Subject::Confirmations | Subject::OlderEntries => false,
    };
    let is_true = |count: &Count| !is_outdated(count) && (count.is_reached || !needs_no_majority(count));
    cluster.machines.values().filter_map(count).filter(is_true).collect()
}

/// Returns whether a client waits for a read. A leader keeps a read even after its client has given up.
fn has_open_read(cluster: &Cluster) -> bool {
    let mut calls = cluster.clients.values().filter_map(|client| client.open.as_ref());
    calls.any(|call| call.operation.command.reads_only())
}

/// Counts votes. Raft counts the server's own vote only once it is on disk, but this count shows that vote at once.
fn count_votes(server: &Server, subject: Subject, votes: &[ServerId]) -> Count {
    let others = votes.iter().copied().filter(|id| *id != server.id);
    let got: Vec<ServerId> = [server.id].into_iter().chain(others).collect();
    new_count(server, subject, CountRow::list(server.configuration(), &got))
}

fn count_confirmations(leader: &Server, events: &[Event]) -> Count {
    let others = leader.configuration().all_voters().into_iter().filter(|id| *id != leader.id);
    let got: Vec<ServerId> = [leader.id]
        .into_iter()
        .chain(others)
        .filter(|id| leader.has_confirmed_read(*id) == Some(true))
        .collect();
    let is_fleeting = notes_of(leader.id, latest(events, MIN_STALL))
        .any(|(_, note)| matches!(note, Note::ReadWaits { .. }));
    Count {
        is_fleeting,
        ..new_count(leader, Subject::Confirmations, CountRow::list(leader.configuration(), &got))
    }
}

fn new_count(server: &Server, subject: Subject, rows: Vec<CountRow>) -> Count {
    Count {
        server: server.id,
        term: server.current_term,
        subject,
        rows,
        is_reached: false,
        outlook: Outlook::Open,
        is_fleeting: false,
    }
}

/// Returns a server's notes with their events, the newest first.
fn notes_of(id: ServerId, events: &[Event]) -> impl Iterator<Item = (&Event, &Note)> {
    events.iter().rev().flat_map(move |event| {
        event.news.iter().rev().filter_map(move |detail| match detail {
            EventDetail::Server(server, note) if *server == id => Some((event, note)),
            _ => None,
        })
    })
}

/// Returns the events of the last `span` of time.
fn latest(events: &[Event], span: Micros) -> &[Event] {
    let now = events.last().map(|event| event.at).unwrap_or_default();
    &events[events.partition_point(|event| event.at + span <= now)..]
}

/// Returns the events since the latest statement that began something new, such as a crash or a heartbeat. While the
/// clock is off, such a statement is what makes an earlier majority old news.
fn since_last_action(events: &[Event]) -> &[Event] {
    let begins_something = |event: &Event| {
        let Trigger::Act(statement) = &event.trigger else { return false };
        !matches!(
            **statement,
            Statement::Deliver(_) | Statement::Settle(_) | Statement::Sync(_) | Statement::Note(_)
        )
    };
    &events[events.iter().rposition(begins_something).unwrap_or(0)..]
}

/// Returns whether a follower has checked entries since the latest election. Its vote would now seem to be its answer
/// to those entries.
fn have_entries_arrived(events: &[Event]) -> bool {
    let notes = events.iter().rev().flat_map(|event| event.notes());
    let mut since = notes.take_while(|(_, note)| !matches!(note, Note::Elected { .. }));
    since.any(|(_, note)| matches!(note, Note::Accepted { .. } | Note::Refused { .. }))
}

/// Returns the count of the election or commit for which a leader has just got a majority. Otherwise returns the count
/// of the oldest uncommitted entry whose receipts the leader counts, or `OlderEntries` if it counts those of no
/// uncommitted entry, although a majority has the first.
fn count_for_leader(
    cluster: &Cluster,
    machine: &Machine,
    server: &Server,
    events: &[Event],
) -> Option<Count> {
    let mut uncommitted = (server.commit_index.0 + 1..=server.log.last_index().0).map(Index);
    let waiting = uncommitted
        .find(|index| server.log.term(*index).is_some_and(|term| counts_receipts_for(server, term)));
    let receipts = |index, configuration, late: &[ServerId]| {
        let (mut later, mut got): (Vec<ServerId>, Vec<ServerId>) =
            list_receipts(machine, server, index).into_iter().partition(|id| late.contains(id));
        got.append(&mut later);
        // Beside a command, "saved" would say that it has worked.
        let is_in_vain = server.log.get(index).is_some_and(|entry| is_in_vain(cluster, entry));
        let command = command_label(&server.log, index).filter(|_| !is_in_vain);
        Count {
            outlook: Outlook::of(cluster, server, index),
            ..new_count(server, Subject::Receipts { index, command }, CountRow::list(configuration, &got))
        }
    };
    let success = match cluster.settings.timers {
        true => find_majority(server, waiting, events),
        false => find_majority(server, waiting, since_last_action(events))
            .filter(|success| !matches!(success, Success::Elected) || !have_entries_arrived(events)),
    };
    match (success, waiting) {
        (Some(Success::Elected), _) => Some(Count {
            is_reached: true,
            ..count_votes(server, Subject::Votes, &list_voters(server.id, events))
        }),
        (Some(Success::Committed { index, last_index, late }), _) => {
            let mut count = receipts(index, server.log.configuration_at(last_index).1, &late);
            restore_receipts(&mut count.rows, server, index, events);
            Some(Count { is_reached: true, is_fleeting: true, ..count })
        }
        (None, Some(index)) => {
            let is_appended =
                |(_, note): (_, &Note)| *note == Note::Appended { index, term: server.current_term };
            let is_fleeting = notes_of(server.id, latest(events, MIN_STALL)).any(is_appended);
            Some(Count { is_fleeting, ..receipts(index, server.configuration(), &[]) })
        }
        (None, None) => CountRow::has_majority(machine, server, Index(server.commit_index.0 + 1))
            .then(|| new_count(server, Subject::OlderEntries, Vec::new())),
    }
}

/// Adds the receipts of voters that the leader has removed since, because it no longer keeps their matchIndex.
fn restore_receipts(rows: &mut [CountRow], leader: &Server, index: Index, events: &[Event]) {
    let Role::Leader(state) = &leader.role else { return };
    let has_confirmed = |voter: ServerId| {
        notes_of(leader.id, events)
            .take_while(|(_, note)| **note != Note::Appended { index, term: leader.current_term })
            .any(|(_, note)| matches!(note, Note::Matched { follower, index: at } if *follower == voter && *at >= index))
    };
    for CountRow { voters, got } in rows {
        let removed =
            voters.iter().copied().filter(|id| *id != leader.id && !state.progress.contains_key(id));
        got.extend(removed.filter(|id| has_confirmed(*id)));
    }
}

/// A majority that a leader has just got.
enum Success {
    Elected,
    /// The entry at `index` was committed. `last_index` is where the leader's log ended at that moment, and `late`
    /// lists the followers whose receipts came after the commit.
    Committed {
        index: Index,
        last_index: Index,
        late: Vec<ServerId>,
    },
}

/// Returns the majority that the leader has just got, if it should still be shown. A majority is shown for `HOLD` at
/// most. That time never passes while the clock is stopped, so a majority also ends when a later event appends an entry
/// or brings a receipt for `waiting`, the next entry to be committed, or when the leader turns to something else.
fn find_majority(leader: &Server, waiting: Option<Index>, events: &[Event]) -> Option<Success> {
    let (mut late, mut last_index, mut news) = (Vec::new(), leader.log.last_index(), None);
    let recent = latest(events, HOLD);
    for (event, note) in notes_of(leader.id, recent) {
        let is_outdated = news.is_some_and(|news| news != event.id);
        match note {
            Note::Appended { index, .. } => {
                last_index = index.previous();
                news = news.or(Some(event.id));
            }
            Note::Matched { follower, index } => {
                late.push(*follower);
                news = news.or(waiting.is_some_and(|waiting| waiting <= *index).then_some(event.id));
            }
            Note::Committed { index, by: CommittedBy::Majority } => {
                let is_too_old = waiting.is_some() && event.at + SHORT_HOLD <= recent.last()?.at;
                return (!is_outdated && !is_too_old).then_some(Success::Committed {
                    index: *index,
                    last_index,
                    late,
                });
            }
            Note::ReadWaits { .. }
            | Note::TransferStarted { .. }
            | Note::RequestRefused { .. }
            | Note::Compacted { .. } => news = news.or(Some(event.id)),
            Note::Elected { .. } => return (!is_outdated && late.is_empty()).then_some(Success::Elected),
            _ => {}
        }
    }
    None
}

/// Returns the servers whose votes a leader counted in its election, the earliest first.
fn list_voters(leader: ServerId, events: &[Event]) -> Vec<ServerId> {
    let notes =
        notes_of(leader, events).take_while(|(_, note)| !matches!(note, Note::ElectionStarted { .. }));
    let voter =
        |(_, note): (_, &Note)| if let Note::VoteCounted { from, .. } = note { Some(*from) } else { None };
    let mut voters: Vec<ServerId> = notes.filter_map(voter).collect();
    voters.reverse();
    voters
}
