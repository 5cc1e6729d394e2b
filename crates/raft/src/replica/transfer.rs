//! Hands the leadership over (D 3.10), at the request of any member.

use super::packet::Body;
use super::peers::ME;
use super::{Event, Refusal, Replica};
use crate::raft::server::Role;
use crate::raft::{Input, Micros, ServerId, Time};

/// How long a request lasts, in maximum election timeouts.
const MAX_TRANSFER_TIMEOUTS: u64 = 3;

/// An open request of [`Replica::transfer_leadership`].
pub(super) struct Handover {
    pub ticket: u64,
    /// `None` for any node but this one.
    target: Option<ServerId>,
    expires_at: Time,
}

impl Replica {
    /// Makes a voter the leader, or with `None` any voter but this node. It works at any member.
    ///
    /// The ticket comes back in [`Event::Changed`] when this node knows of such a leader, or in [`Event::Refused`].
    /// Commands of [`propose`](Replica::propose) wait meanwhile.
    pub fn transfer_leadership(&mut self, ticket: u64, to: Option<&str>) {
        let target = match to.map(|id| self.peers.number(id)).transpose() {
            Ok(target) => target,
            Err(error) => return self.refuse(ticket, Refusal::Id(error)),
        };
        let lifetime = Micros(self.settings.max_timeout.0.saturating_mul(MAX_TRANSFER_TIMEOUTS));
        if let Some(earlier) =
            self.handover.replace(Handover { ticket, target, expires_at: self.now + lifetime })
        {
            self.refuse(earlier.ticket, Refusal::Replaced);
        }
        self.tick_now();
    }

    /// Ends the request if its outcome is known, and otherwise repeats it at each tick.
    pub(super) fn manage_handover(&mut self, is_tick: bool) {
        let Some(Handover { ticket, target, expires_at }) = self.handover else { return };
        let leader = self.server.leader();
        let event = match leader.map(|leader| (leader, self.choose_target(leader, target))) {
            Some((leader, _)) if target.map_or(leader != ME, |target| target == leader) => {
                Event::Changed { ticket }
            }
            Some((_, Err(reason))) => Event::Refused { ticket, reason },
            _ if self.now >= expires_at => Event::Refused { ticket, reason: Refusal::NotTransferred },
            Some((leader, Ok(target))) if is_tick => return self.request_transfer(leader, target),
            Some(_) | None => return,
        };
        self.handover = None;
        self.emit(event);
    }

    /// Begins a transfer at a leader. It blocks all commands, so the target must be up and able to take over.
    pub(super) fn begin_transfer(&mut self, to: ServerId) {
        if self.server.is_leader() && self.may_take_over(to) {
            self.step(Input::Transfer { to });
        }
    }

    pub(super) fn is_transferring(&self) -> bool {
        matches!(&self.server.role, Role::Leader(leader) if leader.transfer.is_some())
    }

    /// Checks the wanted target, or chooses the voter with the most entries among those that can take over.
    fn choose_target(&self, leader: ServerId, wanted: Option<ServerId>) -> Result<ServerId, Refusal> {
        let voters = &self.server.configuration().voters;
        let is_old = |node: ServerId| self.peers[node].is_earlier_release == Some(true);
        let rank = |node: &ServerId| {
            (self.may_take_over(*node), !is_old(*node), self.server.progress(*node).map(|it| it.match_index))
        };
        let best = || voters.iter().copied().filter(|voter| *voter != ME).max_by_key(rank);
        let target = wanted.or_else(best).filter(|node| voters.contains(node)).ok_or(Refusal::NotVoter)?;
        if is_old(target) || is_old(leader) { Err(Refusal::EarlierRelease) } else { Ok(target) }
    }

    fn may_take_over(&self, node: ServerId) -> bool {
        let peer = &self.peers[node];
        peer.is_earlier_release == Some(false)
            && !peer.disk.has_changed()
            && self.now < peer.heard_at + self.settings.max_timeout
    }

    fn request_transfer(&mut self, leader: ServerId, target: ServerId) {
        if leader == ME {
            return self.begin_transfer(target);
        }
        if target != ME {
            // The answer tells the target's release.
            self.writes.hold(target, Body::Hello);
        }
        self.writes
            .hold(leader, Body::Transfer { term: self.server.current_term, to: self.peers.id(target) });
    }
}
