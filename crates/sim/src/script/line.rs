//! The syntax tree of a line. A [`Statement`] goes to the simulator; set-up, time and expectations are handled by the
//! session.

use std::collections::BTreeSet;

use crate::check::invariants::Invariant;
use crate::raft::rules::Rule;
use crate::raft::{Index, Micros, ServerId, Term, Time};
use crate::sim::packet::{Comparison, Pattern};
use crate::sim::saved::Saved;
use crate::sim::statement::{ClientId, Given, Statement};
use crate::store::Bytes;

/// One line of a script, or one line typed at a prompt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Line {
    /// `case "name"`: starts a new run.
    Case(String),
    /// `cluster 5`
    Cluster(u16),
    /// `seed 42`
    Seed(u64),
    /// `given S1 term=6 log=1,1,4`
    Given(Given),
    /// `saved S1 BYTES`
    Saved(Saved),
    /// A statement for the simulator. `set`, `break` and `mend` can also be part of the set-up.
    Act(Statement),
    /// `run 500ms`
    Run(Micros),
    /// `run until CONDITION within 5s`
    RunUntil {
        /// The condition to wait for.
        condition: Condition,
        /// The time limit; `None` means [`DEFAULT_TIME_LIMIT`].
        within: Option<Micros>,
    },
    /// `step 10`
    Step(u64),
    /// `at 1500ms/2 STATEMENT`
    At {
        /// The moment.
        time: Time,
        /// Number of events at that time to play first; `None` means all.
        nth: Option<u32>,
        /// The line to run then; `None` only advances time.
        line: Option<Box<Line>>,
    },
    /// `expect CONDITION`
    Expect(Condition),
    /// `help`, `help STATEMENT`: at a prompt only.
    Help(Option<String>),
}

/// The default time limit of `run until`.
pub const DEFAULT_TIME_LIMIT: Micros = Micros::millis(10_000);

/// A claim, possibly negated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Condition {
    /// Whether it starts with `not`.
    pub negated: bool,
    pub claim: Claim,
}

/// An assertion about the state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Claim {
    /// `leader`, `leader S2`
    Leader(Option<ServerId>),
    /// `S1 role=follower term=3`, `all term=3`
    Fields(ClaimSubject, Vec<FieldClaim>),
    /// `S1 holds x=1`
    Holds(ClaimSubject, Item),
    /// `S1 lacks x`
    Lacks(ClaimSubject, Item),
    /// `reply OK`, `c2 reply "1"`. Without a client, it refers to the latest operation.
    Reply(Option<ClientId>, Reply),
    /// `c2 told x=1 -y`: all watch events that this client received.
    Told(ClientId, Vec<ExpectedWatchEvent>),
    /// `c1 fate open`: the fate of its latest operation with an unknown outcome.
    Fate(ClientId, ExpectedFate),
    /// `write x=1 OK`, `c1 write unknown ruled-out`: one and the same write has all these properties.
    Write(Option<ClientId>, Vec<WriteProperty>),
    /// `sent MSG`, `sent MSG count<=3`
    Sent(Pattern, Option<(Comparison, u64)>),
    /// `fired RULE at S1`
    Fired(Rule, ServerId),
    /// `refused`
    Refused,
    /// `safe`
    Safe,
    /// `violated INVARIANT`
    Violated(Invariant),
    /// `linearizable`
    Linearizable,
}

/// The servers that a claim is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClaimSubject {
    One(ServerId),
    /// Every running server.
    All,
}

/// A test of one server field, such as `term>=3`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldClaim {
    pub field: ServerField,
    pub comparison: Comparison,
    pub value: Value,
}

/// A server field that a condition can test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerField {
    /// `state`
    State,
    /// `role`
    Role,
    /// `term`
    Term,
    /// `vote`
    Vote,
    /// `leader`: whom it follows.
    Leader,
    /// `log`: the terms of its entries.
    Log,
    /// `first` index of its log.
    First,
    /// `last` index of its log.
    Last,
    /// `snapshot`: the last index compacted.
    Snapshot,
    /// `commit`
    Commit,
    /// `applied`
    Applied,
    /// `voters`
    Voters,
    /// `learners`
    Learners,
    /// `joint`: the outgoing voters.
    Joint,
    /// `next(S2)`
    Next(ServerId),
    /// `match(S2)`
    Match(ServerId),
}

/// The value of a server's field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Value {
    /// A role or a state.
    Word(&'static str),
    /// A term or an index.
    Number(u64),
    /// A server or none.
    Server(Option<ServerId>),
    /// The terms of entries.
    Terms(Vec<Term>),
    /// Some servers, or none.
    Servers(BTreeSet<ServerId>),
}

/// An item in a store. A name with `.` or `/` may also be a plain key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// `x` for any value, or `x=1` for a string.
    Key(Bytes, Option<Bytes>),
    /// `h.k`: a field of a hash, with or without its value.
    Field(Bytes, Bytes, Option<Bytes>),
    /// `s/v`: a member of a set.
    Member(Bytes, Bytes),
}

/// What the simulator knows about an operation whose outcome its client does not know.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpectedFate {
    /// `open`: it may still happen.
    Open,
    /// `happened`: it took effect.
    Happened,
    /// `ruled-out`: it can no longer happen.
    RuledOut,
}

impl ExpectedFate {
    /// All values with their keywords.
    pub const ALL: [(ExpectedFate, &str); 3] = [
        (ExpectedFate::Open, "open"),
        (ExpectedFate::Happened, "happened"),
        (ExpectedFate::RuledOut, "ruled-out"),
    ];

    /// Returns the keyword.
    pub fn word(self) -> &'static str {
        ExpectedFate::ALL.iter().find(|(is, _)| *is == self).map_or("", |(_, word)| word)
    }
}

/// Something that is true of one write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum WriteProperty {
    /// `x=1`: it sets this key to this string.
    Sets(Bytes, Bytes),
    /// `OK`: its client was told OK.
    Ok,
    /// `pending`: its client is waiting for the answer.
    Pending,
    /// `unknown`: it has ended, and its client doesn't know whether it took effect.
    Unknown,
    /// `open`, `happened`, `ruled-out`
    Fate(ExpectedFate),
    /// `entry 2 at S1`: that entry of the server's log holds it.
    Entry(Index, ServerId),
    /// `forgotten`: the leader was elected after the write had ended, and lacks it.
    Forgotten,
}

impl WriteProperty {
    /// The properties that are a keyword of their own, with those keywords.
    pub(super) const KEYWORDS: [(WriteProperty, &str); 4] = [
        (WriteProperty::Ok, "OK"),
        (WriteProperty::Pending, "pending"),
        (WriteProperty::Unknown, "unknown"),
        (WriteProperty::Forgotten, "forgotten"),
    ];
}

/// An expected watch event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ExpectedWatchEvent {
    /// `x=1`: the key changed to this value.
    Change(Item),
    /// `-x`: the key was removed.
    Gone(Bytes),
    /// `compacted`: some changes are no longer available.
    Compacted,
}

/// An expected answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Reply {
    /// `OK`
    Ok,
    /// `nil`
    Nil,
    /// `yes`
    Yes,
    /// `no`
    No,
    /// `3`
    Count(i64),
    /// `500ms`
    Lasts(Micros),
    /// `"1"`: one value, or the items of a list, which may be empty.
    Values(Vec<Bytes>),
    /// `OK; 3; "a"`: the answers to two or more commands in a `MULTI`.
    Each(Vec<Reply>),
    /// `error WRONGTYPE`; without a code, any error.
    Error(Option<String>),
    /// No answer yet.
    Pending,
    /// The client doesn't know whether the operation took effect.
    Unknown,
}

impl Condition {
    /// Creates a condition that is not negated.
    pub fn that(claim: Claim) -> Condition {
        Condition { negated: false, claim }
    }
}

impl Line {
    /// Returns whether the line is only allowed before the run starts.
    pub fn is_set_up(&self) -> bool {
        matches!(self, Line::Cluster(_) | Line::Seed(_) | Line::Given(_) | Line::Saved(_))
    }

    /// Returns whether the line changes settings or rules, which is allowed before and after the start.
    pub fn sets(&self) -> bool {
        matches!(self, Line::Act(Statement::Set(_) | Statement::Break(_) | Statement::Mend(_)))
    }

    /// Returns whether it is `expect refused`.
    pub fn expects_refusal(&self) -> bool {
        matches!(self, Line::Expect(Condition { negated: false, claim: Claim::Refused }))
    }
}
