//! The table of server fields that conditions can test, used by the parser, help and the reference.

use std::fmt;

use super::cause::Vocabulary;
use super::error::Error;
use super::line::{FieldClaim, ServerField, Value};
use super::names::Names;
use super::suggest;
use super::text::Word;
use super::values::{self, MAX_NUMBER, print_servers};
use crate::raft::message::print_terms;
use crate::sim::packet::Comparison;

/// A server field.
#[derive(Clone, Copy, Debug)]
pub struct FieldInfo {
    /// The name. `next` and `match` are followed by a server in parentheses.
    pub name: &'static str,
    /// What it is, in a few words.
    pub summary: &'static str,
    field: ServerField,
    values: ValueKind,
}

/// What values a field has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ValueKind {
    Words(&'static [&'static str]),
    Number,
    Server,
    Terms,
    Servers,
}

const STATES: &[&str] = &["running", "crashed", "paused"];
const ROLES: &[&str] = &["follower", "candidate", "precandidate", "leader", "learner"];
/// A placeholder for the server that the statement names.
const PLACEHOLDER_SERVER: crate::raft::ServerId = crate::raft::ServerId(0);

/// Every field, in reading order.
pub const FIELDS: &[FieldInfo] = &[
    row("state", ServerField::State, ValueKind::Words(STATES), "running, crashed or paused"),
    row(
        "role",
        ServerField::Role,
        ValueKind::Words(ROLES),
        "follower, candidate, precandidate, leader or learner",
    ),
    row("term", ServerField::Term, ValueKind::Number, "its current term"),
    row("vote", ServerField::Vote, ValueKind::Server, "whom it voted for in that term, or none"),
    row("leader", ServerField::Leader, ValueKind::Server, "whom it follows (itself if it leads), or none"),
    row(
        "log",
        ServerField::Log,
        ValueKind::Terms,
        "the terms of its entries from its first index on, or none",
    ),
    row("first", ServerField::First, ValueKind::Number, "the first index of its log"),
    row("last", ServerField::Last, ValueKind::Number, "the last index of its log"),
    row("snapshot", ServerField::Snapshot, ValueKind::Number, "the last index compacted"),
    row("commit", ServerField::Commit, ValueKind::Number, "its commit index"),
    row("applied", ServerField::Applied, ValueKind::Number, "the last index applied"),
    row("voters", ServerField::Voters, ValueKind::Servers, "the voters of the configuration it uses"),
    row(
        "learners",
        ServerField::Learners,
        ValueKind::Servers,
        "the learners of the configuration it uses, or none",
    ),
    row("joint", ServerField::Joint, ValueKind::Servers, "the outgoing voters, or none"),
    row(
        "next",
        ServerField::Next(PLACEHOLDER_SERVER),
        ValueKind::Number,
        "next(S2): the leader's nextIndex for S2",
    ),
    row(
        "match",
        ServerField::Match(PLACEHOLDER_SERVER),
        ValueKind::Number,
        "match(S2): the leader's matchIndex for S2",
    ),
];

/// Aliases in lower case, including the names in Figure 2.
const ALIASES: &[(&str, &str)] = &[
    ("currentterm", "term"),
    ("votedfor", "vote"),
    ("commitindex", "commit"),
    ("commit-index", "commit"),
    ("commit_index", "commit"),
    ("committed", "commit"),
    ("lastapplied", "applied"),
    ("appliedindex", "applied"),
    ("lastindex", "last"),
    ("lastlogindex", "last"),
    ("lastincludedindex", "snapshot"),
    ("nextindex", "next"),
    ("matchindex", "match"),
    ("leaderid", "leader"),
    ("status", "state"),
];

/// Resolves field aliases: `commitIndex=1` becomes `commit=1`, and `nextIndex[S2]=3` becomes `next(S2)=3`.
pub(super) fn normalize_spelling(claim: &str) -> String {
    let end = claim.find(|c: char| !c.is_alphanumeric() && !"-_".contains(c)).unwrap_or(claim.len());
    let (name, rest) = claim.split_at(end);
    let small = name.to_ascii_lowercase();
    let ours = ALIASES.iter().find(|(other, _)| *other == small).map_or(name, |(_, name)| name);
    match rest.strip_prefix('[').and_then(|rest| rest.split_once(']')) {
        Some((server, rest)) => format!("{ours}({server}){rest}"),
        None => format!("{ours}{rest}"),
    }
}

const fn row(name: &'static str, field: ServerField, values: ValueKind, summary: &'static str) -> FieldInfo {
    FieldInfo { name, summary, field, values }
}

impl FieldInfo {
    /// Returns the form shown in help: `next(S2)`.
    pub fn written(&self) -> String {
        if self.takes_server() { format!("{}(S2)", self.name) } else { self.name.into() }
    }

    /// Returns the field's name for each server: `next(S1)`, `next(S2)`, …
    pub(super) fn names(&self, there: &Names) -> Vec<String> {
        match self.takes_server() {
            true => there.servers.iter().map(|id| format!("{}({id})", self.name)).collect(),
            false => vec![self.name.into()],
        }
    }

    /// Returns the values for completion. Empty for numbers.
    pub(super) fn offers(&self, there: &Names) -> Vec<String> {
        let none = || ["none".to_string()];
        let servers = there.servers.iter().map(ToString::to_string);
        match self.values {
            ValueKind::Words(words) => words.iter().map(ToString::to_string).collect(),
            ValueKind::Number => Vec::new(),
            ValueKind::Server => servers.chain(none()).collect(),
            ValueKind::Terms => none().into(),
            ValueKind::Servers => [servers.collect::<Vec<_>>().join(",")].into_iter().chain(none()).collect(),
        }
    }

    fn takes_server(&self) -> bool {
        matches!(self.field, ServerField::Next(_) | ServerField::Match(_))
    }

    fn value(&self, value: &Word) -> Result<Value, Error> {
        let none = value.is("none");
        match self.values {
            ValueKind::Words(known) => {
                let found = known.iter().find(|name| value.is(name)).map(|name| Value::Word(name));
                found.ok_or_else(|| {
                    value.error(format!("{} is {}, not {}", self.name, self.summary, value.name()))
                })
            }
            ValueKind::Number => values::number(value, 0, MAX_NUMBER).map(Value::Number),
            ValueKind::Server if none => Ok(Value::Server(None)),
            ValueKind::Server => values::server(value).map(|id| Value::Server(Some(id))),
            ValueKind::Terms => values::terms(value).map(Value::Terms),
            ValueKind::Servers => values::servers(value).map(|all| Value::Servers(all.into_iter().collect())),
        }
    }
}

/// Parses a test of a server field, such as `term>=3`.
pub(super) fn claim(word: &Word) -> Result<FieldClaim, Error> {
    let Some((name, comparison, value)) = word.split_comparison() else {
        return Err(word.instead_of("NAME=VALUE"));
    };
    let (info, field) = field(&name)?;
    if info.values != ValueKind::Number && !matches!(comparison, Comparison::Is | Comparison::IsNot) {
        return Err(word.error(format!("{} is not a number: compare it with = or !=", info.name)));
    }
    Ok(FieldClaim { field, comparison, value: info.value(&value)? })
}

fn field(name: &Word) -> Result<(&'static FieldInfo, ServerField), Error> {
    let (known, argument) = match name.split_once(b'(') {
        Some((known, argument)) => (known, Some(argument)),
        None => (name.clone(), None),
    };
    let info = FIELDS.iter().find(|info| known.is(info.name)).ok_or_else(|| {
        let all: Vec<&str> = FIELDS.iter().map(|info| info.name).collect();
        suggest::unknown(&known, Vocabulary::ServerField, "a server has no", &all)
    })?;
    match (info.takes_server(), argument.and_then(|word| word.split_once(b')'))) {
        (false, _) if name.split_once(b'(').is_none() => Ok((info, info.field)),
        (true, Some((server, rest))) if rest.bytes().is_empty() => {
            let server = values::server(&server)?;
            let field =
                if info.name == "next" { ServerField::Next(server) } else { ServerField::Match(server) };
            Ok((info, field))
        }
        _ => Err(name.error(format!("expected {}, found {}", info.written(), name.name()))),
    }
}

impl fmt::Display for ServerField {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServerField::Next(server) => write!(f, "next({server})"),
            ServerField::Match(server) => write!(f, "match({server})"),
            other => {
                let info = FIELDS.iter().find(|info| info.field == *other);
                f.write_str(info.map_or("", |info| info.name))
            }
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Word(word) => f.write_str(word),
            Value::Number(number) => number.fmt(f),
            Value::Server(None) => f.write_str("none"),
            Value::Server(Some(id)) => id.fmt(f),
            Value::Terms(terms) => f.write_str(&print_terms(terms)),
            Value::Servers(servers) => f.write_str(&print_servers(servers)),
        }
    }
}

impl fmt::Display for FieldClaim {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}{}{}", self.field, self.comparison, self.value)
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Comparison::Is => "=",
            Comparison::IsNot => "!=",
            Comparison::Below => "<",
            Comparison::AtMost => "<=",
            Comparison::Above => ">",
            Comparison::AtLeast => ">=",
        })
    }
}
