//! A schedule says what happens in a run, but not what the servers decide. This file also reads the stored schedules.

use super::rule::Rule;
use crate::raft::ServerId;
use crate::raft::message::Message;

/// Schedules that have led some version of a rule to harm. The file describes its own format.
const STORED: &str = include_str!("schedules.txt");

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Schedule {
    pub servers: u16,
    /// The maximum number of entries in one message.
    pub max_batch: u64,
    pub steps: Vec<Step>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Timeout(ServerId),
    Beat(ServerId),
    Write(ServerId),
    Restart(ServerId),
    /// A message arrives, or a copy of it if it has arrived before. `age` is the number of newer messages of its kind
    /// on its link.
    Deliver {
        from: ServerId,
        to: ServerId,
        kind: MessageKind,
        age: usize,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    RequestVote,
    VoteReply,
    AppendEntries,
    AppendReply,
}

impl MessageKind {
    pub fn of(message: &Message) -> Option<MessageKind> {
        match message {
            Message::RequestVote(_) => Some(MessageKind::RequestVote),
            Message::RequestVoteReply(_) => Some(MessageKind::VoteReply),
            Message::AppendEntries(_) => Some(MessageKind::AppendEntries),
            Message::AppendEntriesReply(_) => Some(MessageKind::AppendReply),
            _ => None,
        }
    }
}

impl Schedule {
    /// Returns the schedules that are stored for a rule, shortest first.
    pub fn stored(rule: Rule) -> impl DoubleEndedIterator<Item = Schedule> {
        let lines = STORED.lines().filter_map(move |line| line.strip_prefix(rule.id()));
        lines.map(|line| Schedule::parse(line).expect("a test reads every stored schedule"))
    }

    fn parse(text: &str) -> Option<Schedule> {
        let mut words = text.split_whitespace();
        let servers = words.next()?.parse().ok()?;
        let max_batch = words.next()?.parse().ok()?;
        Some(Schedule { servers, max_batch, steps: words.map(Step::parse).collect::<Option<_>>()? })
    }
}

impl Step {
    /// Returns the server that takes the step.
    pub fn server(self) -> ServerId {
        match self {
            Step::Timeout(id) | Step::Beat(id) | Step::Write(id) | Step::Restart(id) => id,
            Step::Deliver { to, .. } => to,
        }
    }

    fn parse(text: &str) -> Option<Step> {
        let server = |digit: u8| Some(ServerId(char::from(digit).to_digit(10)? as u16));
        let (from, to, letter, marks) = match text.as_bytes() {
            [digit, b't'] => return server(*digit).map(Step::Timeout),
            [digit, b'b'] => return server(*digit).map(Step::Beat),
            [digit, b'w'] => return server(*digit).map(Step::Write),
            [digit, b'r'] => return server(*digit).map(Step::Restart),
            [from, to, letter, marks @ ..] => (server(*from)?, server(*to)?, letter, marks),
            _ => return None,
        };
        let kind = match letter {
            b'v' => MessageKind::RequestVote,
            b'V' => MessageKind::VoteReply,
            b'a' => MessageKind::AppendEntries,
            b'A' => MessageKind::AppendReply,
            _ => return None,
        };
        Some(Step::Deliver { from, to, kind, age: marks.len() })
    }
}
