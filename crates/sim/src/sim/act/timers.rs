//! Statements that fire timers or instruct a leader: membership changes and transfers.

use super::{ActResult, refuse};
use crate::raft::configuration::Configuration;
use crate::raft::membership::Change;
use crate::raft::note::{ChangeRefusal, Note};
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
            return refuse(format!("{id} leads and has no election timer"));
        }
        if host.server.relies_on_timer(machine.clock.local_time(self.now)) {
            return refuse(format!(
                "{id} heard a leader within the shortest election timeout: with `reads=lease` its timer cannot fire yet"
            ));
        }
        self.with_host(id, |host, call| host.input(Input::ElectionTimeout, call));
        Ok(())
    }

    pub(super) fn timeout_client(&mut self, id: ClientId) -> ActResult {
        let Some(client) = self.clients.get(&id) else { return refuse(format!("{id} waits for no answer")) };
        let watches: Vec<u64> = client.watches.iter().map(|watch| watch.number).collect();
        if client.open.is_none() && watches.is_empty() {
            return refuse(format!("{id} waits for no answer"));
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
            return refuse(format!("{id} does not lead: it has no heartbeat timer"));
        }
        self.with_host(id, |host, call| host.input(Input::HeartbeatTimeout, call));
        Ok(())
    }

    pub(super) fn change_membership(&mut self, at: Option<ServerId>, change: Change) -> ActResult {
        self.hand_to_leader(at, Input::Change(change))
    }

    /// Gives an input directly to server `at`, or else to the leader with the highest term.
    pub(super) fn hand_to_leader(&mut self, at: Option<ServerId>, input: Input) -> ActResult {
        let Some(leader) = at.or_else(|| self.leader()) else { return refuse("there is no leader now") };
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
            EventDetail::Server(id, Note::ChangeRefused { why }) => Some(Refused::by_server(*id, why)),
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
            return refuse(format!("there cannot be {id}: servers are S1 to S{MAX_SERVERS}"));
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

impl Refused {
    /// Explains why a server refused an instruction.
    pub fn by_server(id: ServerId, why: &ChangeRefusal) -> Refused {
        Refused(explain(id, why))
    }
}

fn explain(leader: ServerId, why: &ChangeRefusal) -> String {
    match why {
        ChangeRefusal::NotLeader => format!("{leader} does not lead"),
        ChangeRefusal::ChangePending => {
            format!("{leader} has a change under way: one at a time (D 4.1)")
        }
        ChangeRefusal::NothingCommitted => {
            format!("{leader} has committed nothing in its own term yet (raft-dev 2015-07-10)")
        }
        ChangeRefusal::MoreThanOne => {
            "more than one voter would change at once: that needs `membership=joint` (D 4.1)".into()
        }
        ChangeRefusal::NothingChanges => "that changes nothing".into(),
        ChangeRefusal::NoVoterLeft => "no voter would be left".into(),
        ChangeRefusal::Transferring => {
            format!("{leader} is handing leadership over (D 3.10)")
        }
        ChangeRefusal::NotCaughtUp { server } => {
            format!("{server} lacks committed entries (D 4.2.1)")
        }
        ChangeRefusal::NoTarget { server } if *server == leader => format!("{server} leads already"),
        ChangeRefusal::NoTarget { server } => format!("{server} is not fit for that in this configuration"),
        ChangeRefusal::DiskLost => format!(
            "{leader} lost its disk and with it its vote: it cannot come back under its old name; \
             remove it and add a new server (D 3.8)"
        ),
        ChangeRefusal::NothingToCompact => {
            format!("{leader} has applied nothing that a snapshot could cover")
        }
    }
}
