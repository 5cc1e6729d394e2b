//! Carries out statements on a real cluster from the outside, through the servers' routes. All of it blocks.

use std::thread;
use std::time::{Duration, Instant};

use axum::http::StatusCode;
use serde::{Deserialize, Serialize};

use super::client::{Client, HttpError};
use super::processes::Processes;
use super::status::Status;
use crate::live::codec;
use crate::live::faults::Fault;
use crate::live::journal::Admin;
use crate::live::order::{Order, ProcessAction};
use crate::raft::ServerId;
use crate::raft::membership::Change;
use crate::script::line::Line;
use crate::script::parse_typed;
use crate::sim::partition::add_other_side;
use crate::sim::statement::Refused;
use crate::sim::statement::Statement;

const POLL_INTERVAL: Duration = Duration::from_millis(25);
/// How long to wait for a membership change or a transfer to end.
const MAX_CHANGE_TIME: Duration = Duration::from_secs(20);
/// How long to wait for all servers to learn of a fault or a new server.
const MAX_GOSSIP_TIME: Duration = Duration::from_secs(2);

/// The body of `POST /instruction`.
#[derive(Debug, Serialize, Deserialize)]
pub enum Instruction {
    Admin(Admin),
    Fault(Fault),
    Save,
    /// The replay differs from the real run, as described.
    ReportDifference(String),
    /// Its process is about to be killed. The answer comes once its clients have theirs.
    Drain,
}

impl Instruction {
    pub fn send(&self, client: &Client, address: &str) -> Result<(), HttpError> {
        client.post(address, "/instruction", &codec::encode(self)).map(drop)
    }
}

/// Runs blocking work on another thread.
pub async fn blocking<T: Send + 'static>(
    work: impl FnOnce() -> Result<T, HttpError> + Send + 'static,
) -> Result<T, HttpError> {
    let failed =
        |_| Err(HttpError(StatusCode::INTERNAL_SERVER_ERROR, "this failed; see the server's output".into()));
    tokio::task::spawn_blocking(work).await.unwrap_or_else(failed)
}

/// Parses one line, and refuses it unless real servers can carry out all of it.
pub fn parse(line: &str) -> Result<Vec<Statement>, HttpError> {
    let line = line.trim();
    if line.contains(['\n', '\r']) {
        return Err(HttpError::invalid("send one line at a time"));
    }
    let lines = parse_typed(line).map_err(|error| {
        HttpError::invalid(super::store_errors::rename_in_syntax_error(error.message(), line))
    })?;
    if lines.is_empty() {
        return Err(HttpError::invalid("expected a statement such as `SET x 1` or `transfer S2`"));
    }
    // One status can't describe several writes, and one request number can't protect them.
    if lines.len() > 1 && lines.iter().any(|line| matches!(line, Line::Act(Statement::Ask { .. }))) {
        return Err(HttpError::invalid("send one store command at a time, or `MULTI INCR a; INCR b EXEC`"));
    }
    let check = |line| match line {
        Line::Act(statement) if Order::of(&statement).is_some() => Ok(statement),
        other => Err(only_simulated(&other)),
    };
    lines.into_iter().map(check).collect()
}

fn only_simulated(line: &impl std::fmt::Display) -> HttpError {
    let why = format!("`{line}` can't be done to real servers; on the page it opens a simulated branch");
    HttpError(StatusCode::UNPROCESSABLE_ENTITY, why)
}

/// A view of a cluster.
pub struct Control<'a> {
    client: &'a Client,
    cluster: u64,
    addresses: Vec<String>,
    /// `None` if this program didn't start the servers.
    processes: Option<&'a Processes>,
    /// The latest answers, the one that knows best first.
    statuses: Vec<Status>,
}

impl<'a> Control<'a> {
    /// Asks the servers at these addresses for their status.
    pub fn new(
        client: &'a Client,
        cluster: u64,
        addresses: Vec<String>,
        processes: Option<&'a Processes>,
    ) -> Control<'a> {
        let mut control = Control { client, cluster, addresses, processes, statuses: Vec::new() };
        control.refresh();
        control
    }

    fn refresh(&mut self) {
        let answers = self.client.statuses(self.addresses.clone()).into_iter().map(|(status, _)| status);
        self.statuses = answers.filter(|status| status.cluster.id == self.cluster).collect();
        self.statuses.sort_by_key(|it| std::cmp::Reverse((it.is_leader(), it.term, it.last_index)));
    }

    /// Returns the status of a server. For `None` it is the leader's, or else that of the most advanced server.
    pub fn status(&self, id: Option<ServerId>) -> Result<&Status, HttpError> {
        let found = self.statuses.iter().find(|status| id.is_none_or(|id| id == status.server));
        let why = || id.map_or("no server is running".into(), |id| format!("{id} doesn't answer"));
        found.ok_or_else(|| HttpError::unavailable(why()))
    }

    pub fn leader(&self) -> Result<&Status, HttpError> {
        let leader = self.statuses.first().filter(|status| status.is_leader());
        leader.ok_or_else(|| HttpError::unavailable(Refused::NoLeaderToAsk.to_string()))
    }

    /// Runs statements until one fails, and returns their answers.
    pub fn run_all(&mut self, statements: Vec<Statement>) -> Result<String, HttpError> {
        let mut answers: Vec<String> = Vec::new();
        for statement in &statements {
            if !answers.is_empty() {
                self.refresh();
            }
            match self.run(statement) {
                Ok(answer) => answers.push(answer),
                Err(error) if answers.is_empty() => return Err(error),
                Err(error) => {
                    return Err(HttpError::refused(format!("stopped at `{statement}`: {}", error.1)));
                }
            }
        }
        Ok(answers.join("\n"))
    }

    pub fn run(&mut self, statement: &Statement) -> Result<String, HttpError> {
        let leader = self.leader().ok().map(|status| status.server);
        let statement =
            statement.with_leader(leader).map_err(|refused| HttpError::refused(refused.to_string()))?;
        match (Order::of(&statement).ok_or_else(|| only_simulated(&statement))?, self.processes) {
            (Order::Request(operation), _) => {
                self.client.post(&self.status(operation.at)?.address, "/do", operation.to_string().as_bytes())
            }
            (Order::Process(id, action), Some(processes)) => {
                processes.apply(id, action).map_err(HttpError::refused)
            }
            (Order::Process(..), None) => Err(HttpError(
                StatusCode::UNPROCESSABLE_ENTITY,
                format!("`{statement}` works only with servers that `raftarium cluster` started"),
            )),
            (Order::Fault(fault), _) => {
                self.inject_fault(fault)?;
                super::log(format_args!("The servers were told: {statement}"));
                Ok("OK".into())
            }
            (Order::Admin(admin @ Admin::Change(Change::Remove(id)), at), Some(processes)) => {
                self.administer(&admin, at)?;
                super::log(format_args!("{id} is no longer a member."));
                // A removed server would ask for votes for ever.
                let _ =
                    self.status(Some(id)).and_then(|it| Instruction::Drain.send(self.client, &it.address));
                Ok(processes
                    .apply(id, ProcessAction::Kill)
                    .map_or("OK".into(), |end| format!("Removed. {end}")))
            }
            (Order::Admin(admin, at), _) => self.administer(&admin, at).map(|()| "OK".into()),
        }
    }

    fn inject_fault(&mut self, mut fault: Fault) -> Result<(), HttpError> {
        let (status, mut unknown) = (self.status(None)?, None);
        fault
            .statement()
            .each_server(&mut |id| unknown = unknown.or((!status.contacts.contains_key(id)).then_some(*id)));
        if let Some(id) = unknown {
            return Err(HttpError::refused(Refused::NoSuchServer(id).to_string()));
        }
        if let Fault::Partition(groups) = &mut fault {
            add_other_side(groups, status.contacts.keys().copied());
        }
        let before = status.faults.changed_at;
        Instruction::Fault(fault).send(self.client, &status.address)?;
        // Servers that don't answer now learn of it later.
        self.wait(MAX_GOSSIP_TIME, |view| {
            view.statuses.iter().all(|status| status.faults.changed_at > before)
        });
        Ok(())
    }

    fn administer(&mut self, admin: &Admin, at: Option<ServerId>) -> Result<(), HttpError> {
        if let Admin::Change(Change::Add { server, .. }) = admin {
            self.introduce(*server)?;
        } else if let Admin::Change(Change::Reconfigure(voters)) = admin {
            voters.iter().try_for_each(|id| self.introduce(*id))?;
        }
        let target = if at.is_some() { self.status(at) } else { self.leader() }?;
        Instruction::Admin(admin.clone()).send(self.client, &target.address)?;
        if *admin == Admin::Snapshot {
            return Ok(());
        }
        if !self.wait(MAX_CHANGE_TIME, |view| view.leader().is_ok_and(|leader| !leader.changing)) {
            return Err(HttpError(StatusCode::GATEWAY_TIMEOUT, "it has begun, but hasn't ended yet".into()));
        }
        let given_up =
            || HttpError::refused("it was given up: a server didn't answer in time, or the leader changed");
        has_succeeded(admin, self.leader()?).then_some(()).ok_or_else(given_up)
    }

    /// Makes sure that the leader knows where a server is, and starts it if it is new or was removed.
    fn introduce(&mut self, id: ServerId) -> Result<(), HttpError> {
        let is_known = |view: &Control| view.leader().is_ok_and(|leader| leader.contacts.contains_key(&id));
        let leader = self.leader()?.address.clone();
        let was_removed = !self.leader()?.is_member(id) && self.status(Some(id)).is_err();
        let must_start =
            |processes: &&Processes| !is_known(self) || was_removed && processes.layout.has_server(id);
        if let Some(processes) = self.processes.filter(must_start) {
            self.addresses.push(processes.add(id, &leader).map_err(HttpError::refused)?);
        }
        let why =
            format!("{id} isn't running yet: `raftarium serve {id} --join {leader}` starts it and adds it");
        self.wait(MAX_GOSSIP_TIME, is_known).then_some(()).ok_or(HttpError::refused(why))
    }

    /// Asks the servers again until a condition holds. Returns false if the time runs out first.
    pub fn wait(&mut self, limit: Duration, holds: impl Fn(&Control) -> bool) -> bool {
        let began = Instant::now();
        while began.elapsed() < limit {
            self.refresh();
            if holds(self) {
                return true;
            }
            thread::sleep(POLL_INTERVAL);
        }
        false
    }
}

fn has_succeeded(admin: &Admin, leader: &Status) -> bool {
    match admin {
        Admin::Change(Change::Add { server: id, learner: false } | Change::Promote(id)) => {
            leader.voters.contains(id)
        }
        Admin::Change(Change::Add { server: id, learner: true } | Change::Demote(id)) => {
            leader.learners.contains(id)
        }
        Admin::Change(Change::Remove(id)) => !leader.is_member(*id),
        Admin::Change(Change::Reconfigure(voters)) => leader.voters == *voters,
        Admin::Transfer(to) => leader.server == *to,
        Admin::Snapshot => true,
    }
}
