//! The limits of an exhaustive search.

use crate::raft::message::KINDS;
use crate::raft::rules::Rule;
use crate::sim::statement::Statement;

/// What may happen in a run. Raising a limit makes the search several times as long.
#[derive(Clone, Debug)]
pub struct Scope {
    /// The script that every run starts with. It sets `timers=off fsync=0ms`, so nothing happens by itself.
    pub setup_script: String,
    /// The maximum number of actions of a run.
    pub actions: u8,
    /// The maximum number of actions of each kind.
    pub limits: Counts,
    /// The highest term in which `timeout` may start an election.
    pub max_term: u64,
    /// The kind of message that may be duplicated once and delivered late, or `None` to disable this.
    pub late_messages: Option<LateMessageKind>,
    /// An extra statement that each run may execute once, at any point.
    pub extra_statement: Option<Statement>,
    /// In which order messages arrive.
    pub order: Order,
    /// The maximum number of steps, including deliveries, if messages don't settle.
    pub steps: usize,
}

/// A kind of action that is limited per run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A client appends to a value.
    Write,
    /// A client reads the value.
    Read,
    /// A server is cut off from all others.
    Cut,
    /// A server crashes.
    Crash,
    /// A leader hands over.
    Transfer,
    /// A server is added or removed.
    MembershipChange,
    /// A leader sends heartbeats.
    Heartbeat,
    /// A server makes a snapshot.
    Snapshot,
    /// The statement in [`Scope::extra_statement`].
    Once,
}

/// The number of actions of each kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Counts {
    /// The total, including kinds without a limit of their own.
    pub total: u8,
    by_kind: [u8; 9],
}

/// Which messages may be late.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LateMessageKind {
    /// Only messages of this kind.
    Kind(&'static str),
    /// Messages of any kind.
    Any,
}

/// In which order messages arrive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Order {
    /// In the order sent, all before the next action.
    #[default]
    Settled,
    /// In order on each link; a message may also never arrive.
    Links,
    /// In any order, or never.
    Any,
}

impl Default for Scope {
    /// Returns a scope that can be searched in seconds.
    fn default() -> Scope {
        let kinds = [
            Kind::Write,
            Kind::Read,
            Kind::Cut,
            Kind::Crash,
            Kind::Transfer,
            Kind::MembershipChange,
            Kind::Snapshot,
        ];
        Scope {
            setup_script: setup_script(3, "", None),
            actions: 4,
            limits: kinds.into_iter().fold(Counts::default(), |limits, kind| limits.with(kind, 1)),
            max_term: 3,
            late_messages: Some(LateMessageKind::Kind("AppendEntries")),
            extra_statement: None,
            order: Order::Settled,
            steps: 12,
        }
    }
}

/// Returns a script that creates the cluster, applies the settings, switches off `broken` and elects S1.
pub fn setup_script(servers: u16, settings: &str, broken: Option<Rule>) -> String {
    let settings = format!("timers=off fsync=0ms {settings}");
    let broken = broken.map_or_else(String::new, |rule| format!("break {}\n", rule.id()));
    format!("cluster {servers}\nset {}\n{broken}timeout S1\nsettle\n", settings.trim_end())
}

impl Scope {
    /// Returns the maximum number of steps per run.
    pub(super) fn max_steps(&self) -> usize {
        match self.order {
            Order::Settled => self.actions.into(),
            Order::Links | Order::Any => self.steps,
        }
    }

    /// Returns whether the limits allow another action of this kind. For `None`, only the total limit applies.
    pub(super) fn allows(&self, kind: Option<Kind>, used: &Counts) -> bool {
        used.total < self.actions && kind.is_none_or(|kind| used.get(kind) < self.limits.get(kind))
    }
}

impl Counts {
    /// Returns the number of actions of this kind.
    pub fn get(&self, kind: Kind) -> u8 {
        self.by_kind[kind as usize]
    }

    /// Sets the number of actions of this kind.
    #[must_use]
    pub fn with(mut self, kind: Kind, number: u8) -> Counts {
        self.by_kind[kind as usize] = number;
        self
    }

    /// Counts an action. `None` only counts towards the total.
    pub(super) fn add(&mut self, kind: Option<Kind>) {
        self.total += 1;
        kind.into_iter().for_each(|kind| self.by_kind[kind as usize] += 1);
    }
}

impl LateMessageKind {
    /// Reads the name of a kind of message between servers, or `any`.
    pub fn from_name(name: &str) -> Option<LateMessageKind> {
        let kind = KINDS.iter().find(|(kind, _)| *kind == name).map(|(kind, _)| LateMessageKind::Kind(kind));
        kind.or_else(|| (name == "any").then_some(LateMessageKind::Any))
    }

    /// Whether this kind of message may be late.
    pub(super) fn includes(self, kind: &str) -> bool {
        match self {
            LateMessageKind::Kind(late) => late == kind,
            LateMessageKind::Any => true,
        }
    }
}
