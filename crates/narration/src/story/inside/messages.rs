//! The words for what comes into a server, and for what goes out.

use super::Cause;
use crate::raft::message::{AppendEntries, AppendEntriesReply, Field, KINDS, Message};
use crate::raft::server::Input;
use crate::sim::packet::{Body, Packet};
use crate::sim::statement::ReadMode;
use crate::store::shown::{self, cut};
use crate::words;
use crate::words::language::current::has_paper_words;
use crate::words::language::{Phrase, Slot, phrase};

const MAX_COMMAND_LETTERS: usize = 90;

/// What something is, and what it carries.
#[derive(Clone, Debug, PartialEq)]
pub struct Summary {
    pub name: String,
    pub fields: Vec<String>,
}

impl From<Phrase> for Summary {
    fn from(name: Phrase) -> Summary {
        Summary { name: name.to_string(), fields: Vec::new() }
    }
}

pub fn of_cause(cause: &Cause) -> Summary {
    match cause {
        Cause::Nothing => phrase!("inside.in.nothing").into(),
        Cause::Message(packet) => of_packet(packet),
        Cause::Input(input) => of_input(input),
        Cause::Crash => phrase!("inside.in.crash").into(),
        Cause::Start => phrase!("inside.in.start").into(),
    }
}

pub fn of_input(input: &Input) -> Summary {
    Summary::from(match input {
        Input::Receive { from, message } => {
            let Summary { name, fields } = of_message(message);
            return Summary { name: format!("{name} {} {from}", phrase!("inside.from")), fields };
        }
        Input::Due | Input::ElectionTimeout => phrase!("inside.in.election_timer"),
        Input::HeartbeatTimeout => phrase!("inside.in.leader_timer"),
        Input::Propose { .. } | Input::Read { .. } => phrase!("inside.in.request"),
        Input::Change(_) => phrase!("inside.in.change"),
        Input::Transfer { to } => phrase!("inside.in.transfer", s = *to),
        Input::Compact { .. } | Input::CompactRoutinely { .. } => phrase!("inside.in.compact"),
        Input::Synced(_) => phrase!("inside.in.written"),
    })
}

pub fn of_packet(packet: &Packet) -> Summary {
    let numbered = |name: &str, n: u64| Summary {
        name: cut(name, MAX_COMMAND_LETTERS),
        fields: vec![phrase!("inside.field.request", n = n).to_string()],
    };
    match &packet.body {
        Body::Server(message) => of_message(message),
        Body::Request(it) => {
            let command = shown::short_command(&it.operation.command, MAX_COMMAND_LETTERS);
            let mut summary = numbered(&command, it.sequence_num);
            if it.operation.how == ReadMode::Local {
                summary.fields.insert(0, phrase!("inside.field.local").to_string());
            }
            summary
        }
        Body::Reply(it) => {
            let answer = words::answer(&it.answer);
            // The phrase has quotes of its own.
            let bare = answer.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')).unwrap_or(&answer);
            numbered(&phrase!("inside.name.answer", answer = bare).to_string(), it.sequence_num)
        }
        Body::Watch(_) => phrase!("pill.watch").into(),
        Body::News(_) => phrase!("pill.news").into(),
    }
}

pub fn of_message(message: &Message) -> Summary {
    if has_paper_words() {
        return Summary { name: message.kind().into(), fields: list_fields(message) };
    }
    let term = phrase!("label.term", term = message.term());
    let fields = [term].into_iter().chain(describe_contents(message)).map(|it| it.to_string()).collect();
    Summary { name: name(message).to_string(), fields }
}

/// Lists a message's fields by their names in the paper. Those that Figure 2 lacks are left out while they say nothing.
fn list_fields(message: &Message) -> Vec<String> {
    let names = KINDS.iter().filter(|(kind, _)| *kind == message.kind()).flat_map(|(_, names)| *names);
    let describe = |(&(name, _), value): (&(&str, _), Field)| match (name, &value) {
        (_, Field::Server(_))
        | ("matchIndex", _)
        | ("round" | "conflictTerm" | "conflictIndex", Field::Number(0))
        | ("transfer", Field::Bool(false)) => None,
        ("prevLogIndex", _) if let Message::AppendEntriesReply(reply) = message => {
            // A refusal of the request's term repeats no index.
            (reply.success || reply.prev_log_index.0 > 0).then(|| describe_request(reply).to_string())
        }
        (_, Field::Terms(terms)) if terms.is_empty() => Some(format!("{name} []")),
        (_, Field::Terms(_)) => Some(format!("{name} [{}]", phrase!("label.term", term = value.to_string()))),
        (_, Field::Number(_) | Field::Bool(_)) => Some(format!("{name} {value}")),
    };
    names.zip(message.fields()).filter_map(describe).collect()
}

/// Names the request that a reply answers. Our replies repeat its indexes, which a leader of Figure 2 has to remember.
fn describe_request(reply: &AppendEntriesReply) -> Phrase {
    let prev = reply.prev_log_index;
    match reply.match_index.0.saturating_sub(prev.0) {
        0 => phrase!("inside.field.answers", prev = prev),
        n => phrase!("inside.field.answers.entries", prev = prev, entries = phrase!("count.entries", n = n)),
    }
}

fn name(message: &Message) -> Phrase {
    let word = |is_yes| if is_yes { phrase!("pill.yes") } else { phrase!("pill.no") };
    match message {
        Message::RequestVote(_) => phrase!("inside.name.vote_request"),
        Message::PreVote(_) => phrase!("inside.name.trial_request"),
        Message::RequestVoteReply(it) => phrase!("inside.name.vote", word = word(it.vote_granted)),
        Message::PreVoteReply(it) => phrase!("inside.name.trial", word = word(it.vote_granted)),
        Message::AppendEntries(it) if it.entries.is_empty() => phrase!("inside.name.heartbeat"),
        Message::AppendEntries(it) => phrase!("count.entries", n = it.entries.len()),
        Message::AppendEntriesReply(it) if !it.success => phrase!("inside.name.refusal"),
        Message::AppendEntriesReply(it) if it.match_index == it.prev_log_index => {
            phrase!("inside.name.heartbeat_reply")
        }
        Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_) => phrase!("inside.name.receipt"),
        Message::InstallSnapshot(_) => phrase!("inside.name.snapshot"),
        Message::TimeoutNow(_) => phrase!("inside.name.take_over"),
        Message::ReadIndex(_) => phrase!("inside.name.read"),
        Message::ReadIndexReply(_) => phrase!("inside.name.read_reply"),
    }
}

fn describe_entries(message: &AppendEntries) -> Vec<Phrase> {
    let mut terms: Vec<_> = message.entries.iter().map(|entry| entry.term).collect();
    terms.dedup();
    let mut fields = Vec::new();
    if !terms.is_empty() {
        fields.push(phrase!("inside.field.terms", n = terms.len(), terms = Slot::list(terms)));
    }
    fields.push(phrase!("inside.field.after", index = message.prev_log_index, term = message.prev_log_term));
    fields.push(phrase!("inside.field.committed", index = message.leader_commit));
    fields
}

fn describe_contents(message: &Message) -> Vec<Phrase> {
    let up_to = |index| phrase!("inside.field.up_to", index = index);
    match message {
        Message::RequestVote(it) | Message::PreVote(it) if it.last_log_index.0 == 0 => {
            vec![phrase!("inside.field.empty")]
        }
        Message::RequestVote(it) | Message::PreVote(it) => {
            vec![phrase!("inside.field.last", index = it.last_log_index, term = it.last_log_term)]
        }
        Message::AppendEntries(it) => describe_entries(it),
        Message::AppendEntriesReply(it) if it.success => vec![up_to(it.match_index)],
        Message::AppendEntriesReply(it) if it.prev_log_index.0 > 0 => {
            vec![phrase!("inside.field.differs", index = it.prev_log_index)]
        }
        Message::InstallSnapshot(it) => vec![
            up_to(it.last_included_index),
            phrase!("inside.field.piece", n = it.data.len(), offset = it.offset),
        ],
        Message::InstallSnapshotReply(it) => vec![phrase!("activity.snapshot.open", n = it.offset)],
        Message::ReadIndexReply(it) => vec![up_to(it.index)],
        Message::AppendEntriesReply(_)
        | Message::RequestVoteReply(_)
        | Message::PreVoteReply(_)
        | Message::TimeoutNow(_)
        | Message::ReadIndex(_) => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::{Index, Term};

    #[test]
    fn a_reply_has_the_fields_of_figure_2_and_names_its_request() {
        let reply = AppendEntriesReply {
            term: Term(3),
            success: true,
            prev_log_index: Index(4),
            match_index: Index(6),
            conflict_term: Term(0),
            conflict_index: Index(0),
            round: 0,
            number: 0,
        };
        let fields = list_fields(&Message::AppendEntriesReply(reply));
        assert_eq!(fields, ["term 3", "success true", "answers prevLogIndex 4 + 2 entries"]);
    }
}
