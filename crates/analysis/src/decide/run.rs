//! The steps of a case, their compact text, and a cluster that plays them.
//!
//! | text | step |
//! |---|---|
//! | `1t` | The election timer of S1 fires |
//! | `1b` | S1 sends heartbeats |
//! | `1w` | A client writes at S1 |
//! | `1r` | S1 crashes and restarts |
//! | `12v5` | The oldest message with this [`Label`] arrives |
//! | `+12v5` | That message is duplicated |

use std::fmt::{self, Display, Formatter};

use crate::check::{CheckedCluster, Invariant};
use crate::raft::rules::Rule;
use crate::raft::{Message, Server, ServerId};
use crate::script::{Line, parse_line};
use crate::sim::packet::{Packet, Pattern};
use crate::sim::statement::{ClientId, Party, Setup, Statement};

/// What a user of the cluster would call harm: two leaders of one term, a lost write, or copies that differ.
pub const HARMS: [Invariant; 3] =
    [Invariant::ElectionSafety, Invariant::LeaderCompleteness, Invariant::StateMachineSafety];

const CLIENT: Party = Party::Client(ClientId(1));
/// Each number of a label is one digit in this base.
const RADIX: u32 = 36;

/// Names a message by its content, so that the name still fits after other steps are removed or servers are renamed.
///
/// Its text is the sender, the receiver, a letter for the kind, and the numbers without zeros at their end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Label {
    pub from: ServerId,
    pub to: ServerId,
    kind: char,
    numbers: [u8; 4],
}

impl Label {
    /// Returns `None` for a message that isn't in Figure 2, or whose numbers are too large.
    pub fn of(packet: &Packet) -> Option<Label> {
        let (Party::Server(from), Party::Server(to)) = (packet.from, packet.to) else { return None };
        let (kind, numbers) = match packet.message()? {
            Message::RequestVote(it) => ('v', [it.term.0, 0, 0, 0]),
            Message::RequestVoteReply(it) => ('V', [it.term.0, it.vote_granted.into(), 0, 0]),
            Message::AppendEntries(it) => {
                ('a', [it.term.0, it.prev_log_index.0, it.entries.len() as u64, it.leader_commit.0])
            }
            Message::AppendEntriesReply(it) => {
                ('A', [it.term.0, it.prev_log_index.0, it.success.into(), it.match_index.0])
            }
            _ => return None,
        };
        let fits = numbers.iter().all(|number| *number < RADIX.into());
        fits.then(|| Label { from, to, kind, numbers: numbers.map(|number| number as u8) })
    }

    pub(super) fn parse(text: &str) -> Option<Label> {
        let mut letters = text.chars();
        let from = parse_server(letters.next()?)?;
        let to = parse_server(letters.next()?)?;
        let kind = letters.next().filter(|kind| "vVaA".contains(*kind))?;
        let mut numbers = [0; 4];
        for (position, digit) in letters.enumerate() {
            *numbers.get_mut(position)? = digit.to_digit(RADIX)? as u8;
        }
        Some(Label { from, to, kind, numbers })
    }
}

fn parse_server(digit: char) -> Option<ServerId> {
    Some(ServerId(digit.to_digit(10)? as u16))
}

impl Display for Label {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let digits: String =
            self.numbers.iter().filter_map(|it| char::from_digit((*it).into(), RADIX)).collect();
        write!(f, "{}{}{}{}", self.from.0, self.to.0, self.kind, digits.trim_end_matches('0'))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    Timeout(ServerId),
    Beat(ServerId),
    Write(ServerId),
    Restart(ServerId),
    Deliver(Label),
    Duplicate(Label),
}

impl Step {
    pub(super) fn parse(text: &str) -> Option<Step> {
        match *text.as_bytes() {
            [server, b't'] => parse_server(server.into()).map(Step::Timeout),
            [server, b'b'] => parse_server(server.into()).map(Step::Beat),
            [server, b'w'] => parse_server(server.into()).map(Step::Write),
            [server, b'r'] => parse_server(server.into()).map(Step::Restart),
            [b'+', ..] => Label::parse(&text[1..]).map(Step::Duplicate),
            _ => Label::parse(text).map(Step::Deliver),
        }
    }
}

impl Display for Step {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        match self {
            Step::Timeout(server) => write!(f, "{}t", server.0),
            Step::Beat(server) => write!(f, "{}b", server.0),
            Step::Write(server) => write!(f, "{}w", server.0),
            Step::Restart(server) => write!(f, "{}r", server.0),
            Step::Deliver(label) => write!(f, "{label}"),
            Step::Duplicate(label) => write!(f, "+{label}"),
        }
    }
}

/// A cluster in which nothing happens but the steps that it is given.
#[derive(Clone)]
pub struct Run {
    pub checked: CheckedCluster,
    /// The statements that the steps have become.
    pub statements: Vec<Statement>,
    pub writes: u32,
}

impl Run {
    /// Returns the set-up of Figure 2, in which a new leader appends no empty entry. `max_batch` limits the entries of
    /// one message.
    pub fn setup(servers: u16, max_batch: u8) -> Option<Setup> {
        let line = format!("set timers=off fsync=0ms noop=off max-batch={max_batch}");
        let Statement::Set(settings) = parse_statement(&line)? else { return None };
        let mut setup = Setup { servers, ..Setup::default() };
        setup.settings.set_all(&settings).ok()?;
        Some(setup)
    }

    pub fn new(servers: u16, max_batch: u8) -> Option<Run> {
        let checked = CheckedCluster::new(&Run::setup(servers, max_batch)?).ok()?;
        Some(Run { checked, statements: Vec::new(), writes: 0 })
    }

    pub fn server(&self, id: ServerId) -> Option<&Server> {
        Some(&self.checked.cluster.machines.get(&id)?.host.as_ref()?.server)
    }

    /// Returns the messages in flight, oldest first.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.checked.cluster.network.in_flight.values().map(|flight| &*flight.packet)
    }

    pub fn find(&self, label: Label) -> Option<&Packet> {
        self.packets().find(|packet| Label::of(packet) == Some(label))
    }

    pub fn harm(&self) -> Option<Invariant> {
        HARMS.into_iter().find(|harm| self.checked.witness.violated(*harm))
    }

    /// Plays a step. Returns `None` if the step is impossible now.
    pub fn play(&mut self, step: Step) -> Option<()> {
        match step {
            Step::Timeout(server) => self.act(Statement::Timeout(server.into())),
            Step::Beat(server) => self.act(Statement::Beat(server)),
            Step::Write(server) => self.write(server),
            Step::Restart(server) => {
                self.act(Statement::Kill(server))?;
                self.act(parse_statement("set fsync=0ms")?)?;
                self.act(Statement::Start(server))
            }
            Step::Deliver(label) => self.act(Statement::Deliver(Pattern::Number(self.find(label)?.id))),
            Step::Duplicate(label) => self.act(Statement::Duplicate(Pattern::Number(self.find(label)?.id))),
        }?;
        self.deliver_answers()
    }

    /// Delivers a message to a server that skips one rule, for this message only.
    pub fn play_without(&mut self, rule: Rule, label: Label) -> Option<()> {
        let message = Pattern::Number(self.find(label)?.id);
        // Only a slow disk lets a reply overtake a write. Disks stay slow until a restart has lost that write.
        let delays_write = matches!(rule, Rule::PersistTerm | Rule::PersistVote | Rule::PersistEntries);
        if delays_write {
            self.act(parse_statement("set fsync=1s")?)?;
        }
        self.act(Statement::Break(vec![rule]))?;
        self.act(Statement::Deliver(message))?;
        self.act(Statement::Mend(vec![rule]))?;
        if delays_write {
            // The last write is the one that the server has put off. The reply still waits for any other.
            while self.checked.cluster.machines.get(&label.to)?.disk.pending.len() > 1 {
                self.act(Statement::Sync(label.to))?;
            }
        }
        self.deliver_answers()
    }

    fn write(&mut self, server: ServerId) -> Option<()> {
        self.server(server).filter(|it| it.is_leader())?;
        // The client gives up its previous write. That is refused if the write has been answered.
        let _ = self.act(Statement::Timeout(CLIENT));
        self.writes += 1;
        self.act(parse_statement(&format!("SET x {} @{server}", self.writes))?)?;
        let request = self.packets().filter(|packet| packet.from == CLIENT).last()?.id;
        self.act(Statement::Deliver(Pattern::Number(request)))
    }

    fn deliver_answers(&mut self) -> Option<()> {
        let answers: Vec<_> = self.packets().filter(|packet| packet.to == CLIENT).map(|it| it.id).collect();
        answers.into_iter().try_for_each(|answer| self.act(Statement::Deliver(Pattern::Number(answer))))
    }

    fn act(&mut self, statement: Statement) -> Option<()> {
        self.checked.act(&statement).ok()?;
        self.statements.push(statement);
        Some(())
    }
}

fn parse_statement(text: &str) -> Option<Statement> {
    if let Line::Act(statement) = parse_line(text).ok()?? { Some(statement) } else { None }
}
