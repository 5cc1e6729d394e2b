//! Statements that fire timers or instruct a leader: membership changes and transfers.

use super::ActResult;
use crate::raft::configuration::Configuration;
use crate::raft::membership::Change;
use crate::raft::note::Note;
use crate::raft::server::{Durable, Input};
use crate::raft::{ServerId, Term};
use crate::sim::changes::ChangeGoal;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventDetail;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{ClientId, Refused};

impl Cluster {
    pub(super) fn timeout(&mut self, id: ServerId) -> ActResult {
        self.require_running(id)?;
        let Some(machine) = self.machines.get(&id) else { return Ok(()) };
        let Some(host) = &machine.host else { return Ok(()) };
        if host.server.is_leader() {
            return Err(Refused::NoElectionTimer(id));
        }
        if host.server.relies_on_timer(machine.clock.local_time(self.now)) {
            return Err(Refused::LeaseNeedsTimer(id));
        }
        self.with_host(id, |host, call| host.input(Input::ElectionTimeout, call));
        Ok(())
    }

    pub(super) fn timeout_client(&mut self, id: ClientId) -> ActResult {
        let Some(client) = self.clients.get(&id) else { return Err(Refused::NoOpenRequest(id)) };
        let watches: Vec<u64> = client.watches.iter().map(|watch| watch.number).collect();
        if client.open.is_none() && watches.is_empty() {
            return Err(Refused::NoOpenRequest(id));
        }
        if client.open.is_some() {
            self.client_timed_out(id);
        } else {
            watches.into_iter().for_each(|number| self.watch_timed_out(id, number));
        }
        Ok(())
    }

    pub(super) fn force_heartbeat(&mut self, id: ServerId) -> ActResult {
        self.require_running(id)?;
        let leads =
            self.machines.get(&id).and_then(|m| m.host.as_ref()).is_some_and(|h| h.server.is_leader());
        if !leads {
            return Err(Refused::NoHeartbeatTimer(id));
        }
        self.with_host(id, |host, call| host.input(Input::HeartbeatTimeout, call));
        Ok(())
    }

    pub(super) fn change_membership(&mut self, at: Option<ServerId>, change: Change) -> ActResult {
        self.hand_to_leader(at, Input::Change(change))
    }

    /// Gives an input directly to server `at`, or else to the leader with the highest term.
    pub(super) fn hand_to_leader(&mut self, at: Option<ServerId>, input: Input) -> ActResult {
        let Some(leader) = at.or_else(|| self.leader()) else { return Err(Refused::NoLeaderToAsk) };
        self.require_running(leader)?;
        let mut term = Term(0);
        self.with_host(leader, |host, call| {
            term = host.server.current_term;
            host.input(input.clone(), call);
        });
        self.check_server_refusal()?;
        if let Input::Change(change) = input {
            self.track_change(leader, term, ChangeGoal::Members(change));
        } else if let Input::Transfer { to } = input {
            self.track_change(leader, term, ChangeGoal::Handover(to));
        }
        Ok(())
    }

    pub(super) fn check_server_refusal(&self) -> ActResult {
        let refusal = |news: &EventDetail| match news {
            EventDetail::Server(id, Note::ChangeRefused { why }) => {
                Some(Refused::ByServer { server: *id, why: why.clone() })
            }
            _ => None,
        };
        self.current_details().iter().find_map(refusal).map_or(Ok(()), Err)
    }

    pub(super) fn add(&mut self, server: ServerId, learner: bool, at: Option<ServerId>) -> ActResult {
        let new = self.start_new_servers([server])?;
        let done = self.change_membership(at, Change::Add { server, learner });
        self.remove_new_servers_if_refused(done, &new)
    }

    pub(super) fn reconfigure(&mut self, voters: &[ServerId], at: Option<ServerId>) -> ActResult {
        let new = self.start_new_servers(voters.iter().copied())?;
        let done = self.change_membership(at, Change::Reconfigure(voters.iter().copied().collect()));
        self.remove_new_servers_if_refused(done, &new)
    }

    /// Starts those of the servers that don't exist yet, with empty disks.
    pub(super) fn start_new_servers(
        &mut self,
        servers: impl IntoIterator<Item = ServerId>,
    ) -> Result<Vec<ServerId>, Refused> {
        let new: Vec<ServerId> = servers.into_iter().filter(|id| !self.machines.contains_key(id)).collect();
        if let Some(id) = new.iter().find(|id| !(1..=MAX_SERVERS).contains(&id.0)) {
            return Err(Refused::ImpossibleServer(*id));
        }
        for id in &new {
            self.add_machine(*id, Durable::new(Configuration::default()));
            self.emit(EventDetail::Started { server: *id });
            self.boot(*id, false, None);
        }
        Ok(new)
    }

    pub(super) fn remove_new_servers_if_refused(&mut self, done: ActResult, new: &[ServerId]) -> ActResult {
        if done.is_err() {
            self.machines.retain(|id, _| !new.contains(id));
        }
        done
    }
}
