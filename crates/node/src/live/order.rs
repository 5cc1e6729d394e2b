//! Which statements can be done to a real cluster, and what they mean there.

use super::faults::Fault;
use super::journal::Admin;
use crate::raft::ServerId;
use crate::raft::membership::Change;
use crate::sim::statement::{Ends, Operation, Party, Statement};
use crate::store::Command;

/// A statement that real servers can carry out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Order {
    Request(Operation),
    /// An instruction for this server, or for the leader if that is `None`.
    Admin(Admin, Option<ServerId>),
    Fault(Fault),
    Process(ServerId, ProcessAction),
}

/// What can be done to a server's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ProcessAction {
    Kill,
    Start,
    Pause,
    Resume,
}

impl Order {
    /// Returns `None` if only the simulator can carry out the statement.
    pub fn of(statement: &Statement) -> Option<Order> {
        let change = |change, at| Order::Admin(Admin::Change(change), at);
        Some(match statement.clone() {
            Statement::Ask { operation, .. }
                if matches!(operation.command, Command::Watch { .. } | Command::Unwatch) =>
            {
                return None;
            }
            Statement::Ask { operation, .. } => Order::Request(operation),
            Statement::Kill(id) => Order::Process(id, ProcessAction::Kill),
            Statement::Start(id) => Order::Process(id, ProcessAction::Start),
            Statement::Pause(id) => Order::Process(id, ProcessAction::Pause),
            Statement::Resume(id) => Order::Process(id, ProcessAction::Resume),
            Statement::Partition(groups) => Order::Fault(Fault::Partition(groups)),
            Statement::Cut(ends) => link(ends, true)?,
            Statement::Heal(Some(ends)) => link(ends, false)?,
            Statement::Heal(None) => Order::Fault(Fault::HealAll),
            Statement::Disk(id, range) => Order::Fault(Fault::SlowDisk(id, range)),
            Statement::Transfer { to, at } => Order::Admin(Admin::Transfer(to), at),
            Statement::Snapshot(id) => Order::Admin(Admin::Snapshot, Some(id)),
            Statement::Add { server, learner, at } => change(Change::Add { server, learner }, at),
            Statement::Promote { server, at } => change(Change::Promote(server), at),
            Statement::Demote { server, at } => change(Change::Demote(server), at),
            Statement::Remove { server, at } => change(Change::Remove(server), at),
            Statement::Reconfigure { voters, at } => {
                change(Change::Reconfigure(voters.into_iter().collect()), at)
            }
            Statement::Set(_)
            | Statement::Break(_)
            | Statement::Mend(_)
            | Statement::Wipe(_)
            | Statement::Clock(..)
            | Statement::ClockJump { .. }
            | Statement::DiskFault(..)
            | Statement::Link(..)
            | Statement::Flap(..)
            | Statement::FlapOff(_)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Timeout(_)
            | Statement::Beat(_)
            | Statement::Sync(_)
            | Statement::Hold(_)
            | Statement::Release(_)
            | Statement::Drop(_)
            | Statement::Deliver(_)
            | Statement::Delay(..)
            | Statement::Duplicate(_)
            | Statement::Send(_)
            | Statement::Load { .. }
            | Statement::Settle(_)
            | Statement::Note(_)
            | Statement::Real(_) => return None,
        })
    }
}

fn link(ends: Ends, cut: bool) -> Option<Order> {
    let Ends { from: Party::Server(from), to: Party::Server(to), both } = ends else { return None };
    Some(Order::Fault(Fault::Link { from, to, both, cut }))
}
