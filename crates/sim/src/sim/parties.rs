//! Visits the servers and clients that a statement names, in the order in which they are written.

use super::packet::Pattern;
use super::statement::{ClientId, Party, Statement};
use crate::raft::ServerId;
use crate::raft::message::Field;

/// Callbacks for each server and client in a statement. They may change the ids.
pub struct Visitor<'a> {
    pub server: &'a mut dyn FnMut(&mut ServerId),
    pub client: &'a mut dyn FnMut(&mut ClientId),
}

impl Statement {
    /// Visits each server that the statement names.
    pub fn each_server(&mut self, server: &mut dyn FnMut(&mut ServerId)) {
        Visitor { server, client: &mut |_| {} }.statement(self);
    }
}

impl Pattern {
    /// Visits each server that the pattern names.
    pub fn each_server(&mut self, server: &mut impl FnMut(&mut ServerId)) {
        Visitor { server, client: &mut |_| {} }.pattern(self);
    }
}

impl Visitor<'_> {
    pub fn statement(&mut self, statement: &mut Statement) {
        match statement {
            Statement::Kill(id)
            | Statement::Start(id)
            | Statement::Wipe(id)
            | Statement::Pause(id)
            | Statement::Resume(id)
            | Statement::Clock(id, _)
            | Statement::ClockJump { server: id, .. }
            | Statement::Disk(id, _)
            | Statement::DiskFault(id, _)
            | Statement::Beat(id)
            | Statement::Sync(id)
            | Statement::Snapshot(id) => (self.server)(id),
            Statement::Partition(groups) => groups.iter_mut().flatten().for_each(&mut self.server),
            Statement::Cut(ends)
            | Statement::Heal(Some(ends))
            | Statement::Link(ends, _)
            | Statement::Flap(ends, _)
            | Statement::FlapOff(Some(ends)) => {
                self.party(&mut ends.from);
                self.party(&mut ends.to);
            }
            Statement::Timeout(party) => self.party(party),
            Statement::Settle(among) => among.iter_mut().for_each(|party| self.party(party)),
            Statement::Transfer { to: server, at }
            | Statement::Add { server, at, .. }
            | Statement::Promote { server, at }
            | Statement::Demote { server, at }
            | Statement::Remove { server, at } => [server].into_iter().chain(at).for_each(&mut self.server),
            Statement::Reconfigure { voters, at } => voters.iter_mut().chain(at).for_each(&mut self.server),
            Statement::Hold(pattern)
            | Statement::Release(Some(pattern))
            | Statement::Drop(pattern)
            | Statement::Deliver(pattern)
            | Statement::Delay(pattern, _)
            | Statement::Duplicate(pattern) => self.pattern(pattern),
            Statement::Send(message) => {
                (self.server)(&mut message.from);
                (self.server)(&mut message.to);
                message.fields.iter_mut().for_each(|(_, value)| self.field(value));
            }
            Statement::Ask { client, operation } => {
                (self.client)(client);
                operation.at.iter_mut().for_each(&mut self.server);
            }
            Statement::Load { client, .. } => (self.client)(client),
            // The names of real servers are part of their saved state, so they must not be replaced.
            Statement::Real(_) => {}
            Statement::Heal(None)
            | Statement::FlapOff(None)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Release(None)
            | Statement::Set(_)
            | Statement::Break(_)
            | Statement::Mend(_)
            | Statement::Note(_) => {}
        }
    }

    fn pattern(&mut self, pattern: &mut Pattern) {
        let Pattern::Fits { between, fields, .. } = pattern else { return };
        if let Some(between) = between {
            between.from.iter_mut().chain(&mut between.to).for_each(|party| self.party(party));
        }
        fields.iter_mut().for_each(|test| self.field(&mut test.value));
    }

    fn party(&mut self, party: &mut Party) {
        match party {
            Party::Server(id) => (self.server)(id),
            Party::Client(id) => (self.client)(id),
        }
    }

    fn field(&mut self, value: &mut Field) {
        if let Field::Server(id) = value {
            (self.server)(id);
        }
    }
}
