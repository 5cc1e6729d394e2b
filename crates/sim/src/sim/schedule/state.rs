//! What a cluster remembers of its faults that come and go. The other files of this module change it.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use super::options::{RandomFaults, Rhythm, RollingRestart};
use crate::raft::{Index, ServerId, Time};
use crate::sim::event::EventId;
use crate::sim::rng::RandomStream;
use crate::sim::statement::{Party, Statement};

/// One direction of a link: its sender and its receiver.
pub(super) type Direction = (Party, Party);

/// The faults that come and go in a run.
#[derive(Clone, Debug)]
pub struct Schedule {
    pub(super) flaps: BTreeMap<Direction, Flapping>,
    pub(super) rolling: Option<Rolling>,
    pub(super) random: Option<RandomRounds>,
    /// It outlives `random-faults off`, so that switching them on again doesn't repeat the same faults.
    pub(super) stream: RandomStream,
    /// The links that the schedule has cut, and must heal.
    pub(super) cut: BTreeSet<Direction>,
    /// The servers that the schedule has crashed, and must start.
    pub(super) crashed: BTreeSet<ServerId>,
    /// The statement to run at once; `None` if the cluster is as the faults want it.
    pub(super) due: Option<Statement>,
    /// The event of the statement that has started or stopped the fault which acted last.
    pub(super) cause: EventId,
    /// When it last ran a statement; `None` if it hasn't yet.
    pub(super) acted_at: Option<Time>,
}

/// The state of one flapping direction.
#[derive(Clone, Debug)]
pub(super) struct Flapping {
    pub(super) rhythm: Rhythm,
    pub(super) is_down: bool,
    /// When it changes next.
    pub(super) until: Time,
    pub(super) started_by: EventId,
}

/// The state of random faults.
#[derive(Clone, Debug)]
pub(super) struct RandomRounds {
    pub(super) options: RandomFaults,
    pub(super) started_by: EventId,
    /// When the present fault or calm ends.
    pub(super) until: Time,
    pub(super) is_calm: bool,
    /// The servers that the present fault keeps down.
    pub(super) down: BTreeSet<ServerId>,
    /// The sides of the present split; `None` if there is none.
    pub(super) sides: Option<Vec<Vec<ServerId>>>,
    /// The directions that the present split keeps cut.
    pub(super) cut: BTreeSet<Direction>,
    /// The servers that are to take a snapshot now.
    pub(super) to_compact: BTreeSet<ServerId>,
}

/// The state of a rolling restart.
#[derive(Clone, Debug)]
pub(super) struct Rolling {
    pub(super) options: RollingRestart,
    pub(super) started_by: EventId,
    /// The servers whose turn hasn't begun.
    pub(super) left: VecDeque<ServerId>,
    pub(super) phase: Phase,
    /// The earliest end of the phase.
    pub(super) until: Time,
    /// The server that it keeps down.
    pub(super) down: Option<ServerId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// Between two turns. Has the server that was started last, and the index up to which it must catch up.
    Pause(Option<(ServerId, Index)>),
    HandOver(ServerId),
    Down(ServerId),
}
