//! Checks that every label in the History view is true, by comparing the label's English words with the state of the
//! cluster before and after the label's event.
//!
//! This is test code. It checks the runs that `story::audit` plays. Like that module, it is part of the library so that
//! tests in other crates can call it.

use std::collections::BTreeMap;

use super::figure::{Caption, Tone};
use super::reader::Reader;
use super::style::Style;
use crate::check::CheckedCluster;
use crate::raft::message::{Message, RequestVote};
use crate::raft::server::{Role, Server};
use crate::raft::{Index, ServerId, Term, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Trigger};
use crate::sim::packet::{Answer, Body, Packet};
use crate::sim::statement::{Party, Statement};
use crate::story::audit::Played;
use crate::story::sides::is_gone;

/// Replays a run and checks its labels in both wordings: everyday words, and the Raft paper's terms.
///
/// # Errors
/// If a label is false, or if there is no check for it.
pub fn check_labels(Played { setup, events }: &Played) -> Result<(), String> {
    let mut checked = CheckedCluster::new(setup).map_err(|refused| refused.to_string())?;
    let mut readers = [false, true].map(|has_paper_words| {
        Reader::new(&checked.cluster, EventId(0), Time(0), Style { has_paper_words, ..Style::default() }).0
    });
    for event in events {
        let before = servers(&checked.cluster);
        match &event.trigger {
            Trigger::Act(statement) => drop(checked.act(statement)),
            _ => drop(checked.step()),
        }
        let change = Change { event, before, checked: &checked };
        for caption in readers.iter_mut().flat_map(|reader| reader.read(event, &checked).captions) {
            let fault = match change.is_true(&caption) {
                Some(true) => continue,
                Some(false) => "is false",
                None => "has no check",
            };
            let Caption { row, lines, .. } = caption;
            return Err(format!("seed {}, {}us: {lines:?} at {row} {fault}", setup.seed, event.at.0));
        }
    }
    Ok(())
}

fn servers(cluster: &Cluster) -> BTreeMap<ServerId, Server> {
    cluster.machines.iter().filter_map(|(id, it)| Some((*id, it.host.as_ref()?.server.clone()))).collect()
}

fn leads(server: &Server) -> bool {
    matches!(server.role, Role::Leader(_))
}

fn is_redirection(detail: &EventDetail) -> bool {
    matches!(detail, EventDetail::Sent(packet)
        if matches!(&packet.body, Body::Reply(reply) if matches!(reply.answer, Answer::NotLeader(None))))
}

/// Replaces each number in a text with `#`, and returns the numbers too.
fn take_numbers(text: &str) -> (String, Vec<u64>) {
    let numbers = text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
    let mut pattern: Vec<char> = text.chars().map(|it| if it.is_ascii_digit() { '#' } else { it }).collect();
    pattern.dedup_by(|one, other| *one == '#' && *other == '#');
    (pattern.into_iter().collect(), numbers.collect())
}

/// One event, with the running servers before it and the cluster after it.
struct Change<'a> {
    event: &'a Event,
    before: BTreeMap<ServerId, Server>,
    checked: &'a CheckedCluster,
}

impl Change<'_> {
    /// Returns whether a caption is true of this event; `None` if there is no check for the caption's words.
    fn is_true(&self, caption: &Caption) -> Option<bool> {
        let (cluster, text) = (&self.checked.cluster, caption.lines.join(" / "));
        let Party::Server(id) = caption.row else { return Some(self.is_true_above_servers(caption, &text)) };
        let (words, numbers) = take_numbers(&text);
        let machine = &cluster.machines[&id];
        let (before, after) = (self.before.get(&id), machine.host.as_ref().map(|host| &host.server));
        let is_named = |other: &ServerId| numbers.contains(&u64::from(other.0));
        let is_deaf_to = |other: &ServerId| cluster.network.is_cut((*other).into(), id.into());
        let mut others = cluster.machines.keys().filter(|other| **other != id && !is_gone(cluster, **other));
        Some(match (words.as_str(), before.zip(after)) {
            ("crashes", _) => before.is_some() && after.is_none(),
            ("switched off", _) => before.is_some() && is_gone(cluster, id),
            ("restarts", _) => before.is_none() && after.is_some(),
            ("paused", _) => machine.paused,
            ("resumes", _) => !machine.paused,
            _ if words.starts_with("cut off") => others.all(|other| is_named(other) || is_deaf_to(other)),
            _ if words.starts_with("can’t hear") => {
                others.all(|other| !is_named(other) || is_deaf_to(other))
            }
            // A server that resumes handles all its waiting messages in one event, so the states between them are unknown.
            _ if matches!(&self.event.trigger, Trigger::Act(it) if matches!(**it, Statement::Resume(_))) => {
                true
            }
            (_, Some((before, after))) if let Tone::Entry(term) = caption.tone => {
                let has_grown = after.log.last_index() > before.log.last_index();
                (leads(before) || leads(after)) && has_grown && after.log.last_term() == term
            }
            (words, Some(both)) => self
                .is_true_of_election(words, &numbers, both)
                .or_else(|| self.is_true_of_log(words, &numbers, both))?,
            (_, None) => return None,
        })
    }

    /// Returns whether a caption on the top row is true. That row shows the script's statements, the clients' requests
    /// and results, broken guarantees and the healing of the network.
    fn is_true_above_servers(&self, caption: &Caption, text: &str) -> bool {
        let is_call = |detail: &EventDetail| {
            matches!(detail, EventDetail::Invoked { client, .. } | EventDetail::Closed { client, .. }
                if caption.row == Party::Client(*client))
        };
        match &self.event.trigger {
            _ if caption.tone == Tone::Alarm => !self.checked.witness.violations().is_empty(),
            _ if text == "network healed" => !self.checked.cluster.network.any_cut(),
            Trigger::Act(statement) if statement.to_string().starts_with(text.trim_end_matches('…')) => {
                true
            }
            _ => self.event.news.iter().any(is_call),
        }
    }

    /// Returns the RequestVote or PreVote that arrives in this event, or that a paused server received earlier and
    /// handles in this event. Returns `None` if there is neither.
    fn vote_request(&self) -> Option<&RequestVote> {
        let packet: &Packet = match &self.event.trigger {
            Trigger::Arrival(packet) => packet,
            _ => self.event.handled.as_ref()?,
        };
        match &packet.body {
            Body::Server(Message::RequestVote(request) | Message::PreVote(request)) => Some(request),
            _ => None,
        }
    }

    fn is_true_of_election(&self, words: &str, numbers: &[u64], both: (&Server, &Server)) -> Option<bool> {
        let (before, after) = both;
        let fits = |test: &dyn Fn(&RequestVote) -> bool| self.vote_request().is_none_or(test);
        let own_end = (after.log.last_term(), after.log.last_index());
        let is_sender = |it: &RequestVote| u64::from(it.candidate_id.0) == numbers[0];
        Some(match words {
            "vote?" | "RequestVote" => {
                after.current_term > before.current_term && after.voted_for == Some(after.id)
            }
            "pre-vote?" | "PreVote" => {
                matches!(after.role, Role::PreCandidate { .. }) || after.current_term > before.current_term
            }
            "voted for S#" => after.voted_for.is_some_and(|it| u64::from(it.0) == numbers[0]),
            "would vote for S#" => {
                fits(&|it| is_sender(it) && (it.last_log_term, it.last_log_index) >= own_end)
            }
            "no: has voted" => fits(&|it| after.voted_for.is_some_and(|voted| voted != it.candidate_id)),
            "no: S#’s term is too old" => fits(&|it| is_sender(it) && it.term <= after.current_term),
            "no: S#’s log is too old" => fits(&|it| is_sender(it) && it.last_log_term < own_end.0),
            "no: S#’s log is too short" => {
                fits(&|it| is_sender(it) && it.last_log_term == own_end.0 && it.last_log_index < own_end.1)
            }
            "no to S#: has a leader" => !leads(after) && fits(&is_sender),
            "no to S#: is the leader" => leads(after) && fits(&is_sender),
            "# vote, needs #" | "# votes, needs #" => {
                matches!(&after.role, Role::Candidate { votes } if votes.len() as u64 >= numbers[0])
            }
            "elected" => leads(after) && (!leads(before) || after.current_term > before.current_term),
            "steps down" => leads(before) && !leads(after),
            "steps down / hears of a newer term" => leads(before) && after.current_term > before.current_term,
            "steps down / is removed" => !leads(after) && !after.configuration().is_voter(after.id),
            "steps down / hears no majority" => {
                leads(before) && !leads(after) && self.checked.cluster.settings.server.checkquorum
            }
            "no: ask S#" => !leads(after),
            // The server may still be the leader: a leader that is transferring its leadership also gives this answer.
            "no: ask another server" => self.event.news.iter().any(is_redirection),
            "still leader?" | "heartbeat" | "take over" | "TimeoutNow" | "snapshot" | "InstallSnapshot" => {
                leads(before) || leads(after)
            }
            _ => return None,
        })
    }

    fn is_true_of_log(&self, words: &str, numbers: &[u64], both: (&Server, &Server)) -> Option<bool> {
        let (before, after) = both;
        let (log, committed) = (&after.log, self.checked.cluster.committed().last_index());
        let index = Index(numbers.first().copied().unwrap_or_default());
        let is_replaced =
            |index: Index| before.log.get(index).is_some() && before.log.term(index) != log.term(index);
        Some(match words {
            "entry # saved" | "entry # committed" => before.commit_index < index && index <= committed,
            "not saved / entry # is from old term #" | "not committed / entry # is from old term #" => {
                let term = Term(numbers[1]);
                index > committed && log.term(index) == Some(term) && term < after.current_term
            }
            "gets entries #–#" => (numbers[0]..=numbers[1]).map(Index).all(|it| {
                it <= log.prefix.index || log.get(it).is_some() && before.log.term(it) != log.term(it)
            }),
            "deletes entry #" | "deletes entries #–#" => numbers.iter().all(|it| is_replaced(Index(*it))),
            "no: old term" => after.current_term > Term(0),
            "no: lacks entry #" => log.last_index() < index,
            "no: entry # differs" => log.last_index() >= index,
            "retries S# from entry #" | "nextIndex[S#] = #" => leads(after),
            "snapshot up to entry #" => log.prefix.index >= index,
            "gets a snapshot up to entry #" => before.log.prefix.index < index && index <= log.prefix.index,
            _ if words.ends_with(" saved") || words.ends_with(" committed") => {
                before.commit_index < after.commit_index && after.commit_index <= committed
            }
            _ if words.ends_with(" overwritten") => before.log.iter().any(|(index, _)| is_replaced(index)),
            _ => return None,
        })
    }
}
