//! Statements: the one type for actions from clicks, the console, recordings, lessons and tests.
//!
//! `script` parses and prints them, and `act` runs them.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::impossible::{MessageProblem, SetupProblem};
use super::load::Load;
use super::packet::Pattern;
use super::real::RealEvent;
use super::saved::Saved;
use super::schedule::options::{RandomFaults, Rhythm, RollingRestart};
use super::settings::{Setting, Settings};
use crate::raft::message::Field;
use crate::raft::note::ChangeRefusal;
use crate::raft::rules::{Rule, Rules};
use crate::raft::{Index, Micros, ServerId, Term};
use crate::store::Command;

/// A client, printed as `c1`. Numbered from 1.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ClientId(pub u32);

/// Who sends or receives a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Party {
    Server(ServerId),
    Client(ClientId),
}

/// The initial state of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setup {
    /// The number of servers, at least 1. All are voters.
    pub servers: u16,
    /// The random seed.
    pub seed: u64,
    pub settings: Settings,
    /// The rules in force.
    pub rules: Rules,
    /// What servers hold at time 0.
    pub given: Vec<Given>,
    /// The servers of a real cluster at time 0. If there are any, the run is [their replay](super::real).
    pub saved: Vec<Saved>,
}

/// The initial state of one server, from a `given` line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Given {
    pub server: ServerId,
    /// Its current term, or `None` for that of its last entry.
    pub term: Option<Term>,
    /// Its vote in that term.
    pub vote: Option<ServerId>,
    /// The last index and term of its snapshot, if it has one. The snapshot holds an empty store.
    pub snapshot: Option<(Index, Term)>,
    /// Its entries.
    pub log: Vec<GivenEntries>,
    /// Its commit index, or `None` for the end of the snapshot.
    pub commit: Option<Index>,
}

/// Consecutive equal entries, stored as one entry and a count, because there can be thousands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GivenEntries {
    /// The term of each.
    pub term: Term,
    /// The command of each, or `None` for a no-op.
    pub command: Option<Command>,
    /// The number of entries.
    pub times: usize,
}

impl Given {
    /// Appends entries, merging them with the last run if they are equal.
    pub fn push(&mut self, entries: GivenEntries) {
        match self.log.last_mut() {
            Some(last) if (last.term, &last.command) == (entries.term, &entries.command) => {
                last.times += entries.times;
            }
            _ => self.log.push(entries),
        }
    }
}

/// An action on a running cluster, such as a fault or a client's request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Statement {
    /// `set NAME=VALUE …`
    Set(Vec<Setting>),
    /// `break RULE …`
    Break(Vec<Rule>),
    /// `mend RULE …`
    Mend(Vec<Rule>),
    /// `kill S1`
    Kill(ServerId),
    /// `start S1`
    Start(ServerId),
    /// `wipe S1`
    Wipe(ServerId),
    /// `pause S1`
    Pause(ServerId),
    /// `resume S1`
    Resume(ServerId),
    /// `clock S1 50%`: how fast its clock runs from now on.
    Clock(ServerId, super::settings::Share),
    /// `disk S1 100..200ms`: sets its write time; `None` goes back to `fsync`.
    Disk(ServerId, Option<(Micros, Micros)>),
    /// `disk S1 full`: sets a fault that lasts until the next `disk S1 …`.
    DiskFault(ServerId, DiskFault),
    /// `clock S1 +5s`, `clock S1 -5s`: moves its clock forward or back.
    ClockJump { server: ServerId, by: Micros, back: bool },
    /// `partition S1 S2 | S3`
    Partition(Vec<Vec<ServerId>>),
    /// `cut S1 -> S2`, `cut c1 - S2`
    Cut(Ends),
    /// `heal`, `heal S1 - S2`
    Heal(Option<Ends>),
    /// `link S1 -> S2 latency=100ms loss=20%`
    Link(Ends, Vec<Setting>),
    /// `flap S1 - S2 down=2s up=2s`
    Flap(Ends, Rhythm),
    /// `flap S1 - S2 off`, `flap off`
    FlapOff(Option<Ends>),
    /// `rolling-restart handover down=1s up=1s`; `None` is `rolling-restart off`.
    RollingRestart(Option<RollingRestart>),
    /// `random-faults crash split every=4s`; `None` is `random-faults off`.
    RandomFaults(Option<RandomFaults>),
    /// `timeout S3`, `timeout c1`
    Timeout(Party),
    /// `beat S1`
    Beat(ServerId),
    /// `sync S1`
    Sync(ServerId),
    /// `transfer S2`
    Transfer { to: ServerId, at: Option<ServerId> },
    /// `add S6`, `add S6 learner`
    Add { server: ServerId, learner: bool, at: Option<ServerId> },
    /// `promote S6`
    Promote { server: ServerId, at: Option<ServerId> },
    /// `demote S2`: a voter becomes a learner.
    Demote { server: ServerId, at: Option<ServerId> },
    /// `remove S2`
    Remove { server: ServerId, at: Option<ServerId> },
    /// `reconfigure S1 S2 S6`
    Reconfigure { voters: Vec<ServerId>, at: Option<ServerId> },
    /// `snapshot S1`
    Snapshot(ServerId),
    /// `hold MSG`
    Hold(Pattern),
    /// `release MSG`, `release`
    Release(Option<Pattern>),
    /// `drop MSG`
    Drop(Pattern),
    /// `deliver MSG`
    Deliver(Pattern),
    /// `delay MSG 20ms`: postpones the arrival.
    Delay(Pattern, Micros),
    /// `duplicate MSG`
    Duplicate(Pattern),
    /// `send S2 -> S1 RequestVote term=5`
    Send(HandMade),
    /// `SET x 1`, `c2: GET x @S3 local`
    Ask { client: ClientId, operation: Operation },
    /// `load c2 rate=20/s mix=get:4,set:1 keys=3`; `None` is `load c2 off`.
    Load { client: ClientId, load: Option<Load> },
    /// `settle`, `settle S1 S2 c1`
    Settle(Vec<Party>),
    /// `note "text"`
    Note(String),
    /// `real timer S1`: what a real server did.
    Real(Box<RealEvent>),
}

/// What is wrong with a disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum DiskFault {
    /// Writes fail, and the server crashes at the first one.
    Fails,
    /// Writes wait until there is space again.
    Full,
    /// Writes are confirmed but not persisted: a crash loses every write since the fault began.
    Forgets,
    /// A write takes a time in this range and blocks the whole server: it reads no messages, and no timer fires.
    Blocks(Micros, Micros),
}

/// The default write time for `disk S1 blocks`.
const DEFAULT_BLOCK_TIME: Micros = Micros::millis(500);

impl DiskFault {
    /// All faults with their names in scripts.
    pub const ALL: [(DiskFault, &str); 4] = [
        (DiskFault::Fails, "fails"),
        (DiskFault::Full, "full"),
        (DiskFault::Forgets, "forgets"),
        (DiskFault::Blocks(DEFAULT_BLOCK_TIME, DEFAULT_BLOCK_TIME), "blocks"),
    ];

    /// Returns its name in scripts, without any duration.
    pub fn word(self) -> &'static str {
        match self {
            DiskFault::Fails => "fails",
            DiskFault::Full => "full",
            DiskFault::Forgets => "forgets",
            DiskFault::Blocks(..) => "blocks",
        }
    }
}

/// The two ends of a link, in one direction or both.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Ends {
    /// The sender.
    pub from: Party,
    /// The receiver.
    pub to: Party,
    /// Whether the other direction is meant too (`-` instead of `->`).
    pub both: bool,
}

/// A hand-made message. Missing fields get defaults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct HandMade {
    /// The claimed sender.
    pub from: ServerId,
    /// The receiver.
    pub to: ServerId,
    /// Its kind, as in [`crate::raft::message::KINDS`].
    pub kind: &'static str,
    /// The fields that are given.
    pub fields: Vec<(&'static str, Field)>,
}

/// A client's command and how to send it.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Operation {
    pub command: Command,
    /// `@S3`: ask this server only, once.
    pub at: Option<ServerId>,
    /// How a read is served.
    pub how: ReadMode,
    /// `@5`: read as of this revision.
    pub revision: Option<u64>,
}

/// How a read is served.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum ReadMode {
    /// As chosen by the `reads` setting.
    #[default]
    AsSet,
    /// From the server's own state, which may be stale.
    Local,
    /// By a follower that asks the leader for the read index.
    Follower,
}

/// The reason why a statement was refused. A refused statement changes nothing. `words/refused.rs` has the sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Refused {
    NoSuchServer(ServerId),
    Down(ServerId),
    RunsAlready(ServerId),
    Paused(ServerId),
    NotPaused(ServerId),
    WipeWhileRunning(ServerId),
    NoPendingWrite(ServerId),
    DiskFull(ServerId),
    DiskBusy(ServerId),
    /// The server leads.
    NoElectionTimer(ServerId),
    /// The server doesn't lead.
    NoHeartbeatTimer(ServerId),
    /// A leader's lease relies on this server's timer not firing yet.
    LeaseNeedsTimer(ServerId),
    NoOpenRequest(ClientId),
    NoLoad(ClientId),
    NoFlap,
    NoRandomFaults,
    NoRollingRestart,
    RollingRestartUnderWay,
    /// A change or a transfer needs a leader.
    NoLeaderToAsk,
    /// The statement says `leader`.
    NoLeaderToName,
    LeaderIsBothEnds(ServerId),
    NoSuchMessage,
    /// The server's number is out of range.
    ImpossibleServer(ServerId),
    FixedRule(Rule),
    LeaseNeedsStickiness,
    /// A `settle` of a cluster goes on for too long.
    EndlessMessages,
    /// A `settle` of a checked cluster goes on for too long.
    NotSettled,
    /// Real servers haven't recorded which disk belongs to this new member.
    UnknownDisk(ServerId),
    /// A server has refused an instruction.
    ByServer {
        server: ServerId,
        why: ChangeRefusal,
    },
    BadSetup(SetupProblem),
    BadMessage(MessageProblem),
    /// A disk or an event of real servers doesn't fit the run. Only a damaged recording has one, so the text is English.
    BadReplay(String),
}

impl Statement {
    /// Returns the pattern if the statement acts on a single message in flight.
    pub fn handles(&self) -> Option<&Pattern> {
        match self {
            Statement::Drop(which) | Statement::Deliver(which) | Statement::Duplicate(which) => Some(which),
            Statement::Delay(which, _) => Some(which),
            Statement::Hold(which) | Statement::Release(Some(which)) => {
                Some(which).filter(|which| matches!(which, Pattern::Number(_)))
            }
            _ => None,
        }
    }
}

impl Default for Setup {
    fn default() -> Setup {
        Setup {
            servers: 3,
            seed: 1,
            settings: Settings::default(),
            rules: Rules::default(),
            given: Vec::new(),
            saved: Vec::new(),
        }
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "c{}", self.0)
    }
}

impl fmt::Display for Party {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Party::Server(id) => id.fmt(f),
            Party::Client(id) => id.fmt(f),
        }
    }
}

impl From<ServerId> for Party {
    fn from(id: ServerId) -> Party {
        Party::Server(id)
    }
}

impl From<ClientId> for Party {
    fn from(id: ClientId) -> Party {
        Party::Client(id)
    }
}
