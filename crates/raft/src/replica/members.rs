//! Adds and removes members, one at a time (D 4.1).
//!
//! A request for a change is a *wish*. A follower repeats it to the leader until the leader reports it fulfilled. The
//! leader adds a node as a learner, and promotes every learner that has caught up. So a node that is down blocks
//! nothing.

use serde::{Deserialize, Serialize};

use super::packet::Body;
use super::peers::ME;
use super::{Event, IdError, MAX_OPEN_REQUESTS, NodeId, Refusal, Replica};
use crate::raft::membership::Change;
use crate::raft::note::ChangeRefusal;
use crate::raft::{Index, Input, Micros, ServerId, Time};

/// How long a wish to remove a node lasts, in maximum election timeouts. If it lasted for ever, a node that was cut off
/// could remove one that has come back since.
const MAX_REMOVAL_TIMEOUTS: u64 = 10;

/// The maximum number of committed entries that a learner may lack when its promotion begins. The core then catches it
/// up in rounds (D 4.2.1).
const MAX_LEARNER_LAG: u64 = 1024;

/// The maximum number of wishes in one packet.
const MAX_WISHES_PER_PACKET: usize = 128;

/// What a node should become.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Goal {
    /// A learner or a voter.
    Member,
    Voter,
    Removed,
}

/// An open wish about a node.
pub(super) struct Wish {
    goal: Goal,
    /// A random number, so that a late reply to an earlier wish doesn't end this one.
    token: u64,
    /// `None` if it lasts until it is fulfilled.
    expires_at: Option<Time>,
    tickets: Vec<u64>,
}

/// A wish in a packet.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Request {
    node: NodeId,
    goal: Goal,
    token: u64,
}

// The wishes.
impl Replica {
    /// Introduces a node that should be a member. An [initialized](Replica::initialize) node founds its cluster with
    /// the nodes that it has greeted.
    ///
    /// # Errors
    /// If the id is too long, or one too many.
    pub fn greet(&mut self, id: &str) -> Result<(), IdError> {
        self.wish(id, Goal::Member, None)
    }

    /// Makes a node a voter, whichever node leads. The ticket comes back in [`Event::Changed`] when the node has caught
    /// up, or in [`Event::Refused`].
    pub fn add_node(&mut self, ticket: u64, id: &str) {
        if let Err(error) = self.wish(id, Goal::Voter, Some(ticket)) {
            self.refuse(ticket, Refusal::Id(error));
        }
    }

    /// Removes a member, which may be this node or the leader. The ticket comes back in [`Event::Changed`] or
    /// [`Event::Refused`].
    pub fn remove_node(&mut self, ticket: u64, id: &str) {
        if let Err(error) = self.wish(id, Goal::Removed, Some(ticket)) {
            self.refuse(ticket, Refusal::Id(error));
        }
    }

    pub(crate) fn wish(&mut self, id: &str, goal: Goal, ticket: Option<u64>) -> Result<(), IdError> {
        let node = self.peers.number(id)?;
        self.peers[node].is_greeted = goal != Goal::Removed;
        self.add_wish(node, goal, ticket);
        Ok(())
    }

    /// Adds a wish of this node's caller. It joins an open wish in the same direction, and replaces an opposite one.
    pub(super) fn add_wish(&mut self, node: ServerId, goal: Goal, ticket: Option<u64>) {
        let lifetime = Micros(self.settings.max_timeout.0.saturating_mul(MAX_REMOVAL_TIMEOUTS));
        let expires_at = (goal == Goal::Removed).then_some(self.now + lifetime);
        let token = self.random.token();
        let wish = self.open_wish(node, goal, expires_at);
        if wish.goal == Goal::Member {
            wish.goal = goal;
        }
        (wish.token, wish.expires_at) = (token, expires_at);
        match ticket {
            Some(ticket) if wish.tickets.len() >= MAX_OPEN_REQUESTS => self.refuse(ticket, Refusal::Busy),
            ticket => wish.tickets.extend(ticket),
        }
    }

    /// Returns the open wish in the direction of `goal`, or else a new one.
    fn open_wish(&mut self, node: ServerId, goal: Goal, expires_at: Option<Time>) -> &mut Wish {
        let is_opposite = |wish: &Wish| (wish.goal == Goal::Removed) != (goal == Goal::Removed);
        if self.peers[node].wish.as_ref().is_some_and(is_opposite) {
            self.end_wish(node, Err(Refusal::Replaced));
        }
        (self.members_are_settled, self.needs_poll) = (false, true);
        self.peers[node].wish.get_or_insert(Wish { goal, token: 0, expires_at, tickets: Vec::new() })
    }

    pub(super) fn end_wish(&mut self, node: ServerId, outcome: Result<(), Refusal>) {
        for ticket in self.peers[node].wish.take().map_or_else(Vec::new, |wish| wish.tickets) {
            match outcome {
                Ok(()) => self.emit(Event::Changed { ticket }),
                Err(reason) => self.refuse(ticket, reason),
            }
        }
    }

    /// Refuses the requests to add a node that keeps another cluster, and removes the learner that they have caused.
    pub(super) fn refuse_foreign(&mut self, node: ServerId) {
        if self.is_being_added(node) {
            self.end_wish(node, Err(Refusal::Foreign));
            self.peers[node].is_greeted = false;
            self.add_wish(node, Goal::Removed, None);
        }
    }

    fn is_being_added(&self, node: ServerId) -> bool {
        let is_asked_for = |wish: &Wish| wish.goal == Goal::Voter && !wish.tickets.is_empty();
        node != ME
            && self.peers[node].wish.as_ref().is_some_and(is_asked_for)
            && !self.server.configuration().is_voter(node)
    }

    /// Removes a ticket from its wish, and drops the wish with its last ticket.
    pub(super) fn cancel_wish(&mut self, ticket: u64) {
        for node in self.peers.numbers() {
            self.peers[node].wish.take_if(|wish| {
                let had_tickets = !wish.tickets.is_empty();
                wish.tickets.retain(|open| *open != ticket);
                had_tickets && wish.tickets.is_empty()
            });
        }
    }

    /// Takes the next steps towards the wished members.
    pub(super) fn manage_members(&mut self, is_tick: bool) {
        if self.members_are_settled {
            return;
        }
        for node in self.peers.numbers() {
            self.manage_member(node);
            if is_tick && self.is_being_added(node) {
                // A node of another cluster answers nothing else.
                self.writes.hold(node, Body::Hello);
            }
        }
        if is_tick && !self.server.is_leader() {
            self.send_wishes();
        }
        self.members_are_settled = !self.peers.numbers().any(|node| self.needs_attention(node));
    }

    fn manage_member(&mut self, node: ServerId) {
        let wish = self.peers[node].wish.as_ref();
        if wish.is_some_and(|wish| self.is_fulfilled(node, wish.goal)) {
            self.end_wish(node, Ok(()));
        } else if wish.and_then(|wish| wish.expires_at).is_some_and(|expires_at| self.now >= expires_at) {
            self.end_wish(node, Err(Refusal::Expired));
        }
        if self.may_change_members() {
            self.append_disk(node);
            self.change_member(node);
        }
    }

    fn needs_attention(&self, node: ServerId) -> bool {
        let (peer, configuration) = (&self.peers[node], self.server.configuration());
        let is_unfinished = configuration.learners.contains(&node)
            || configuration.contains(node) && peer.disk.needs_entry()
            || !self.may_change_members();
        peer.wish.is_some() || self.server.is_leader() && is_unfinished
    }

    /// Whether a committed configuration meets the goal. Only the leader judges that, because a follower's may be out
    /// of date. The exception is a leader that has removed itself, and has stepped down for that reason.
    fn is_fulfilled(&self, node: ServerId, goal: Goal) -> bool {
        let configuration = self.server.configuration();
        let is_committed = self.server.configuration_index() <= self.server.commit_index;
        // A node that has lost its state or is catching up has no configuration, or an old one.
        let is_informed = self.cluster != 0 && self.server.commit_index >= self.known_commit.max(Index(1));
        match goal {
            Goal::Removed if node == ME => is_committed && is_informed && !configuration.contains(ME),
            _ if !self.may_change_members() => false,
            Goal::Member => configuration.contains(node),
            Goal::Voter => configuration.is_voter(node),
            Goal::Removed => !configuration.contains(node),
        }
    }
}

// A follower's side.
impl Replica {
    fn send_wishes(&mut self) {
        let request = |node: ServerId| {
            let wish = self.peers[node].wish.as_ref()?;
            Some(Request { node: self.peers.id(node), goal: wish.goal, token: wish.token })
        };
        if let Some(leader) = self.server.leader() {
            let requests: Vec<Request> = self.peers.numbers().filter_map(request).collect();
            for requests in requests.chunks(MAX_WISHES_PER_PACKET) {
                self.writes.hold(leader, Body::Wishes(requests.to_vec()));
            }
        } else if let Some(own) = request(ME) {
            // A removed node hears no leader any more, so it asks all voters.
            for voter in self.server.configuration().voters.iter().filter(|voter| **voter != ME) {
                self.writes.hold(*voter, Body::Wishes(vec![own.clone()]));
            }
        }
    }

    pub(super) fn end_fulfilled_wishes(&mut self, requests: &[Request]) -> Result<(), IdError> {
        for request in requests {
            let node = self.peers.number(&request.node)?;
            if self.peers[node].wish.as_ref().is_some_and(|wish| wish.token == request.token) {
                self.end_wish(node, Ok(()));
            }
        }
        Ok(())
    }
}

// The leader's side.
impl Replica {
    /// Answers a follower's fulfilled wishes, and keeps the others for as long as the follower repeats them.
    pub(super) fn take_wishes(&mut self, from: ServerId, requests: Vec<Request>) -> Result<(), IdError> {
        if !self.may_change_members() {
            return Ok(());
        }
        let mut fulfilled = Vec::new();
        for request in requests {
            let node = self.peers.number(&request.node)?;
            if self.is_fulfilled(node, request.goal) {
                fulfilled.push(request);
            } else {
                self.open_wish(node, request.goal, Some(self.now + self.settings.max_timeout));
            }
        }
        if !fulfilled.is_empty() {
            self.writes.hold(from, Body::WishesReply(fulfilled));
        }
        Ok(())
    }

    /// Whether this node leads, has applied an entry of its own term, and has no change under way.
    fn may_change_members(&self) -> bool {
        let crate::raft::server::Role::Leader(leader) = &self.server.role else { return false };
        leader.catch_up.is_none()
            && self.server.configuration_index() <= self.server.commit_index
            && self.server.log.term(self.machine.applied) == Some(self.server.current_term)
    }

    fn change_member(&mut self, node: ServerId) {
        let Some(change) = self.next_change(node) else { return };
        match self.server.check_change(&change) {
            Ok(()) => self.step(Input::Change(change)),
            Err(ChangeRefusal::NoVoterLeft) => self.end_wish(node, Err(Refusal::LastVoter)),
            // The next poll tries again.
            Err(_) => {}
        }
    }

    fn next_change(&self, node: ServerId) -> Option<Change> {
        let (peer, configuration) = (&self.peers[node], self.server.configuration());
        match peer.wish.as_ref().map(|wish| wish.goal) {
            Some(Goal::Removed) => Some(Change::Remove(node)),
            Some(Goal::Member | Goal::Voter) if !configuration.contains(node) => {
                Some(Change::Add { server: node, learner: true })
            }
            _ if node == ME => None,
            _ if configuration.is_voter(node) => peer.disk.has_changed().then_some(Change::Demote(node)),
            _ => self.is_ready_to_vote(node).then_some(Change::Add { server: node, learner: false }),
        }
    }

    /// Whether a learner is up, has nearly caught up, and has its disk number in the log.
    fn is_ready_to_vote(&self, node: ServerId) -> bool {
        let held = self.server.progress(node).map_or(Index(0), |progress| progress.match_index);
        held > Index(0)
            && held.0 + MAX_LEARNER_LAG >= self.server.commit_index.0
            && self.now < self.peers[node].heard_at + self.settings.min_timeout
            && !self.peers[node].disk.needs_entry()
    }
}
