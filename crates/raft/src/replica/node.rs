//! A replica: its state, its start, and `poll`, which drives all its parts.

use std::fmt;

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::commands::{Commands, DIRECT};
use super::encoding::hash;
use super::event::View;
use super::founding::Initialization;
use super::history::Mark;
use super::limits::MAX_SPARE_EFFECTS;
use super::machine::{Machine, Task};
use super::peers::{ME, Peers};
use super::reads::Reads;
use super::sessions::Session;
use super::stalls::Stall;
use super::storage::{Stored, Writes};
use super::transfer::Handover;
use super::waiting::Waiting;
use super::{Event, Notice, Record, Refusal, Role, Settings, StartError, Status};
use crate::raft::note::Note;
use crate::raft::{
    Durable, Effect, Index, Input, Micros, RandomSource, Rules, Server, ServerId, Term, Time, server,
};

/// One node of a replicated state machine. The [module's documentation](super) lists the caller's duties.
///
/// It wraps a [`Server`], and keeps these invariants:
///
/// - Nothing but a leader's AppendEntries is sent before all earlier changes are stored.
/// - At most one write is under way.
/// - The core's server numbers never leave the node, so the nodes needn't agree on them.
/// - Each index is applied at most once between two starts, in order.
/// - Each ticket gets at most one event.
/// - No packet from another history reaches the core, and a node that has stopped writes and sends nothing.
pub struct Replica {
    pub(super) settings: Settings,
    pub(super) server: Server,
    pub(super) peers: Peers,
    pub(super) random: Random,
    /// The caller's latest time plus `origin`.
    pub(super) now: Time,
    /// A random offset. The core derives request numbers from its starting time, and those of two starts must differ.
    origin: Micros,
    /// The identity of the cluster; zero if this node has none yet.
    pub(super) cluster: u64,
    /// A random number, drawn whenever this node begins with an empty log.
    pub(super) disk: u64,
    pub(super) session: Session,
    /// The highest commit index that another node has reported. It is stored with the entries.
    pub(super) known_commit: Index,
    /// The latest applied mark.
    pub(super) mark: Mark,
    /// The latest term in which this node has appended a mark.
    pub(super) marked_term: Term,
    /// Whether this node has been a voter with its present disk. Its requests wait until then.
    pub(super) was_voter: bool,
    pub(super) is_stopped: bool,
    /// Whether this node will never give its cluster up.
    pub(super) is_firm: bool,
    pub(super) initialization: Initialization,
    /// The earliest time at which this node may found a cluster.
    pub(super) found_at: Time,
    /// Whether no wish is open and no member needs the leader's attention.
    pub(super) members_are_settled: bool,
    pub(super) writes: Writes,
    pub(super) machine: Machine,
    pub(super) commands: Commands,
    pub(super) reads: Reads,
    pub(super) handover: Option<Handover>,
    pub(super) waiting: Waiting,
    pub(super) stalled_write: Stall,
    pub(super) stalled_requests: Stall,
    /// The leader that the open requests were sent to, and its term.
    pub(super) asked_leader: Option<(ServerId, Term)>,
    /// The role, and the leader with its term, of the latest [`Event::Status`].
    reported: (Role, Option<(ServerId, Term)>),
    /// When the periodic work is due.
    tick_at: Time,
    /// Whether something has happened that the next poll must handle.
    pub(super) needs_poll: bool,
    /// Where the core puts its effects. It is empty between steps, and is kept for its memory.
    pub(super) effects: Vec<Effect>,
    pub(super) events: Vec<Event>,
}

impl Replica {
    /// Starts a node from its stored records, of which a new node has none. `seed` must be random, and new at each
    /// start. A new node waits for a cluster to add it, unless you call [`initialize`](Replica::initialize).
    ///
    /// # Errors
    /// If the settings or an id are invalid, or the records aren't this node's or have a gap.
    pub fn start(
        id: &str,
        settings: Settings,
        records: &[Record],
        seed: u64,
        now: Time,
    ) -> Result<Replica, StartError> {
        let options = settings.options()?;
        let mut random = Random(Pcg32::new(seed, hash(id.as_bytes())));
        let mut peers = Peers::new(id, random.token())?;
        let Stored { durable, cluster, disk, session, known_commit } = Stored::read(records, &mut peers)?;
        let is_new = records.is_empty();
        let session = session.next(random.token());
        let origin = Micros(random.token() >> 8);
        let now = now + origin;
        let mut replica = Replica {
            server: Server::new(ME, &durable, options, Rules::default(), !is_new, now, &mut random),
            mark: Mark::default(),
            marked_term: Term(0),
            was_voter: false,
            is_stopped: false,
            is_firm: !settings.founders.is_empty() || settings.joins,
            initialization: Initialization::ByGreeting,
            found_at: now + settings.min_timeout,
            members_are_settled: false,
            writes: Writes::default(),
            machine: Machine::new(durable.snapshot),
            commands: Commands::default(),
            reads: Reads::default(),
            handover: None,
            waiting: Waiting::since(now),
            stalled_write: Stall::default(),
            stalled_requests: Stall::default(),
            asked_leader: None,
            reported: (Role::Follower, None),
            tick_at: now,
            needs_poll: true,
            effects: Vec::new(),
            events: Vec::new(),
            session,
            settings,
            peers,
            random,
            now,
            origin,
            cluster,
            disk,
            known_commit,
        };
        replica.refresh_mark();
        replica.enter_first_cluster(is_new)?;
        if replica.settings.heartbeat >= replica.settings.min_timeout {
            replica.emit(Event::Notice(Notice::SlowHeartbeat));
        }
        Ok(replica)
    }

    /// Does all that is due, and returns the events since the last poll.
    #[must_use = "the events must be carried out"]
    pub fn poll(&mut self, now: Time) -> Vec<Event> {
        self.advance_clock(now);
        if self.is_stopped {
            return self.refuse_all();
        }
        self.append_direct_commands();
        if self.server.next_deadline().is_some_and(|deadline| deadline <= self.now) {
            self.handle_deadline();
        }
        let is_tick = self.now >= self.tick_at;
        if is_tick {
            self.tick_at = self.now + self.settings.heartbeat;
            self.try_founding();
            self.report_waiting();
            self.report_stalls();
        }
        self.run_state_machine();
        self.manage_members(is_tick);
        self.manage_handover(is_tick);
        self.send_requests();
        self.announce_commit();
        // A leader without followers has answered its reads already.
        self.run_state_machine();
        if self.is_stopped {
            return self.refuse_all();
        }
        self.ask_for_snapshot();
        self.release_held();
        self.begin_write();
        self.needs_poll = self.machine.has_tasks();
        std::mem::take(&mut self.events)
    }

    /// Returns when [`poll`](Replica::poll) is due, on the caller's clock. That time may have passed.
    pub fn next_deadline(&self) -> Time {
        let timer = self.server.next_deadline().map_or(self.tick_at, |deadline| deadline.min(self.tick_at));
        let timer = if self.is_stopped { self.now + self.settings.max_timeout } else { timer };
        let deadline = if self.needs_poll { self.now } else { timer };
        Time(deadline.0.saturating_sub(self.origin.0))
    }

    /// Returns the role, the term, the leader and the members, as this node knows them.
    pub fn status(&self) -> Status {
        let members = self.server.configuration().members().into_iter();
        Status(Box::new(View {
            term: self.server.current_term,
            commit_index: self.server.commit_index,
            lags: members.filter_map(|node| Some((self.peers.id(node), self.lag(node)?))).collect(),
            cluster: (self.cluster != 0).then_some(self.cluster),
            role: self.role(),
            leader: self.server.leader().map(|leader| self.peers.id(leader)),
            members: self.peers.name_members(self.server.configuration()),
        }))
    }

    /// Stops waiting for a request other than `propose_here`. Its ticket gets no event. What has been sent already may
    /// still be carried out.
    pub fn cancel(&mut self, ticket: u64) {
        self.handover.take_if(|handover| handover.ticket == ticket);
        if !self.commands.cancel(ticket) && !self.reads.cancel(ticket) {
            self.cancel_wish(ticket);
        }
    }

    /// Becomes a follower without a leader, and stores the whole state again. It waits one more election timeout than
    /// usual, so that the others get the first chance to be elected.
    pub fn step_down(&mut self) {
        let committed = self.server.commit_index;
        self.replace_server(&self.server.durable());
        // The state machine keeps its state, so a snapshot of it must not be ahead of the new server.
        (self.server.commit_index, self.server.last_applied) = (committed, committed);
        self.server.election_deadline = self.server.election_deadline + self.settings.max_timeout;
    }

    /// Stops for good, because going on could confirm or overwrite the wrong data.
    pub(super) fn stop(&mut self, reason: Notice) {
        self.is_stopped = true;
        self.emit(Event::Notice(reason));
        self.server.role = server::Role::Follower { leader: None };
        self.report_status();
    }

    /// Makes the next poll do the periodic work.
    pub(super) fn tick_now(&mut self) {
        (self.tick_at, self.needs_poll) = (self.now, true);
    }

    pub(super) fn advance_clock(&mut self, now: Time) {
        self.now = self.now.max(now + self.origin);
    }

    /// Gives the core an input, and routes its effects.
    pub(super) fn step(&mut self, input: Input) {
        self.server.step(self.now, &mut self.random, input, &mut self.effects);
        self.route_effects();
    }

    /// Passes each effect of the core's latest step to the part that carries it out.
    pub(super) fn route_effects(&mut self) {
        let mut effects = std::mem::take(&mut self.effects);
        let mut has_new_members = false;
        for effect in effects.drain(..) {
            match effect {
                Effect::Persist(id, write) => self.writes.add(id, write),
                Effect::Send { to, message, .. } => self.send_message(to, message),
                Effect::Note(note) => has_new_members |= changes_members(&note),
                Effect::Apply { index, entry, request } => {
                    let is_direct = request == Some(DIRECT);
                    self.machine.queue(Task::Apply { index, payload: entry.payload, is_direct });
                }
                Effect::Restore(snapshot) => self.machine.queue(Task::Restore(snapshot)),
                Effect::Read { request, .. } => self.machine.queue(Task::Read(request)),
                Effect::Reject { request: DIRECT, .. } => self.machine.queue(Task::RefuseDirect),
                // Other requests are repeated to the next leader.
                Effect::Reject { .. } => {}
            }
        }
        effects.shrink_to(MAX_SPARE_EFFECTS);
        self.effects = effects;
        if has_new_members || self.reported != (self.role(), self.leadership()) {
            self.report_status();
        }
        self.append_mark();
        self.needs_poll = true;
    }

    /// Replaces the core by a new one, which sends nothing until this state is stored.
    pub(super) fn replace_server(&mut self, durable: &Durable) {
        let options = self.server.options.clone();
        self.server = Server::new(ME, durable, options, Rules::default(), false, self.now, &mut self.random);
        self.writes.start_over();
        self.abandon_direct_commands();
        self.asked_leader = None;
        self.report_status();
    }

    pub(super) fn report_status(&mut self) {
        self.reported = (self.role(), self.leadership());
        self.members_are_settled = false;
        self.emit(Event::Status(self.status()));
    }

    pub(super) fn emit(&mut self, event: Event) {
        self.events.push(event);
        self.needs_poll = true;
    }

    pub(super) fn refuse(&mut self, ticket: u64, reason: Refusal) {
        self.emit(Event::Refused { ticket, reason });
    }

    /// Refuses the open requests of a node that has stopped, and returns the events.
    fn refuse_all(&mut self) -> Vec<Event> {
        let mut tickets = self.commands.take_tickets();
        tickets.extend(self.reads.take_tickets());
        tickets.extend(self.handover.take().map(|handover| handover.ticket));
        tickets.into_iter().for_each(|ticket| self.refuse(ticket, Refusal::Stopped));
        self.peers.numbers().for_each(|node| self.end_wish(node, Err(Refusal::Stopped)));
        self.needs_poll = false;
        std::mem::take(&mut self.events)
    }

    fn handle_deadline(&mut self) {
        if self.server.is_leader() || !self.lacks_committed_entries() {
            return self.step(Input::Due);
        }
        self.server.election_deadline = self.now + self.settings.max_timeout;
        self.server.role = server::Role::Follower { leader: None };
        if self.reported != (Role::Follower, None) {
            self.report_status();
        }
    }

    /// Sends new commands and reads to the leader, and all open ones to a new leader.
    fn send_requests(&mut self) {
        self.was_voter = self.was_voter || self.server.is_leader() || self.votes_with_own_disk();
        let Some((leader, term)) = self.leadership().filter(|_| self.was_voter) else { return };
        let is_new_leader = self.asked_leader.replace((leader, term)) != Some((leader, term));
        self.send_commands(leader, is_new_leader);
        self.send_reads(is_new_leader);
    }

    fn leadership(&self) -> Option<(ServerId, Term)> {
        self.server.leader().map(|leader| (leader, self.server.current_term))
    }

    fn lag(&self, node: ServerId) -> Option<u64> {
        let last = self.server.log.last_index();
        if node == ME {
            return Some(self.known_commit.0.saturating_sub(last.0));
        }
        self.server.progress(node).map(|progress| last.0.saturating_sub(progress.match_index.0))
    }

    fn role(&self) -> Role {
        match self.server.role {
            server::Role::Follower { .. } | server::Role::PreCandidate { .. } => Role::Follower,
            server::Role::Candidate { .. } => Role::Candidate,
            server::Role::Leader(_) => Role::Leader,
        }
    }
}

fn changes_members(note: &Note) -> bool {
    matches!(note, Note::Configured { .. } | Note::ConfigurationBack { .. } | Note::SnapshotInstalled { .. })
}

impl fmt::Debug for Replica {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut fields = f.debug_struct("Replica");
        fields.field("id", &self.peers.id(ME)).field("term", &self.server.current_term);
        fields.field("committed", &self.server.commit_index).field("last", &self.server.log.last_index());
        fields.field("status", &self.status()).finish_non_exhaustive()
    }
}

/// A node's random number generator.
pub(super) struct Random(Pcg32);

impl Random {
    /// Draws a number of 48 bits that isn't zero.
    pub(super) fn token(&mut self) -> u64 {
        (self.0.next_u64() >> 16).max(1)
    }
}

impl RandomSource for Random {
    fn between(&mut self, low: Micros, high: Micros) -> Micros {
        Micros(low.0 + self.0.next_u64() % (high.0 - low.0).saturating_add(1))
    }
}
