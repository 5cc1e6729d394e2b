//! Lets any server take a request: it acts as the Raft client, finds the leader, and retries with the same number.
//!
//! So a request is applied once even if the leader crashes meanwhile. To be safe against the crash of this server too,
//! a client brings its own [`RequestName`].

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::Arc;

use crate::host::Answer;
use crate::raft::{Micros, ServerId, Term, Time};
use crate::sim::packet::ClientRequest;
use crate::sim::settings::{Reads, Settings};
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{ClientId, Operation, ReadMode};
use crate::store::{Code, Command, Error, Request, Response, decode_request, encode_request};

/// The maximum number of requests that one server works on at a time.
pub const MAX_OPEN_REQUESTS: usize = 200;
/// The maximum size of an encoded command, so that a whole batch of them fits into a frame.
pub const MAX_COMMAND_BYTES: usize = 128 << 10;
/// The highest id that a client may choose. The store keeps a session for each id, so they are limited.
pub(crate) const MAX_CLIENT: u32 = 4999;
/// Ids up to this one belong to the gateways. The client that calls itself 7 is `c5007`.
const LAST_GATEWAY_CLIENT: u32 = MAX_OPEN_REQUESTS as u32 * MAX_SERVERS as u32;
/// The request numbers that each of a gateway's clients may use between two restarts.
const NUMBERS_PER_START: u64 = 1_000_000_000_000;
/// The shortest time after which a request is given up.
const MIN_TIMEOUT: Micros = Micros::millis(5000);

/// Identifies a request to the caller.
pub type Ticket = u64;
/// A client and a request number.
pub type RequestKey = (ClientId, u64);

/// A client's own id and the number of its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestName(RequestKey);

impl RequestName {
    /// Checks an id and a number.
    ///
    /// # Errors
    /// If one is out of range.
    pub fn new(client: u64, number: u64) -> Result<RequestName, String> {
        if !(1..=MAX_CLIENT.into()).contains(&client) {
            return Err(format!("`client` must be between 1 and {MAX_CLIENT}"));
        }
        if !(1..=i64::MAX as u64).contains(&number) {
            return Err(format!("`number` must be between 1 and {}", i64::MAX));
        }
        Ok(RequestName((ClientId(LAST_GATEWAY_CLIENT + client as u32), number)))
    }
}

/// Why a request has no response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Failure {
    /// It was not done, because no leader took it.
    NoLeader,
    /// It was not done, because the one server that was to be asked doesn't lead.
    NotLeader(ServerId),
    /// It was not done, because too many requests are waiting.
    Busy,
    /// It was not done, because it exceeds [`MAX_COMMAND_BYTES`].
    TooLarge,
    /// It was not done, because servers couldn't read it from their logs. Parsed commands never fail this way.
    Invalid,
    /// It may or may not have been done.
    Unknown,
    /// It was not done, because this server was asked to stop.
    Stopping,
    /// It was not done, because this server was removed from the cluster.
    Removed(ServerId),
    /// It was not done, because the log's format is too old for the command.
    NotUpgraded,
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::NoLeader => f.write_str(
                "not done: this server can't reach a leader; a majority of the servers must be running and connected",
            ),
            Failure::NotLeader(id) => write!(f, "not done: {id} is not the leader"),
            Failure::Busy => f.write_str("not done: too many requests are waiting; try again"),
            Failure::TooLarge => write!(f, "not done: a command may have at most {} KiB", MAX_COMMAND_BYTES >> 10),
            Failure::Invalid => f.write_str("not done: the command is invalid"),
            Failure::Stopping => f.write_str("not done: this server is stopping; ask another one"),
            Failure::Removed(id) => {
                write!(f, "not done: {id} was removed and is not a member of the cluster; ask another server")
            }
            Failure::NotUpgraded => f.write_str(
                "not done: DELEX, IFEQ, IFNE and a CAS inside a transaction work only once every server is upgraded",
            ),
            Failure::Unknown => {
                f.write_str("outcome unknown: no leader confirmed the write in time, but it may still take effect")
            }
        }
    }
}

/// A request that has ended.
#[derive(Debug)]
pub struct Finished {
    pub key: RequestKey,
    pub tickets: Vec<Ticket>,
    pub result: Result<Response, Failure>,
}

#[derive(Debug)]
struct OpenRequest {
    /// More than one if a client repeated its request here.
    tickets: Vec<Ticket>,
    operation: Arc<Operation>,
    retry_at: Time,
    give_up_at: Time,
    attempts: u32,
    /// The number of attempts that certainly had no effect.
    refusals: u32,
}

/// The requests that one server has taken from its clients.
#[derive(Debug)]
pub struct Gateway {
    id: ServerId,
    settings: Settings,
    /// The idle clients, each with its next number.
    idle: BTreeSet<RequestKey>,
    open: BTreeMap<RequestKey, OpenRequest>,
    /// The number of the latest write of each client with a name, and the fingerprint of its command. An answer names only
    /// the client and the number, so a late one would otherwise confirm another command with that number.
    latest_writes: BTreeMap<ClientId, (u64, u64)>,
    leader: Option<(ServerId, Term)>,
    /// Why new requests are refused, or `None` if they are taken.
    refusal: Option<Failure>,
}

/// Returns the server whose gateway owns a client id, or `None` if a client chose the id.
pub fn owner(client: ClientId) -> Option<ServerId> {
    let server = || ServerId(((client.0 - 1) % u32::from(MAX_SERVERS)) as u16 + 1);
    (1..=LAST_GATEWAY_CLIENT).contains(&client.0).then(server)
}

/// Checks that an operation fits into a frame and can be decoded. An entry that can't would stop every server.
fn check_encoding(Operation { command, revision, .. }: &Operation) -> Result<(), Failure> {
    let bytes = encode_request(&Request { as_of: *revision, ..Request::without_session(command.clone()) });
    if bytes.len() > MAX_COMMAND_BYTES {
        return Err(Failure::TooLarge);
    }
    decode_request(&bytes).map(drop).map_err(|_| Failure::Invalid)
}

impl Gateway {
    /// Creates the gateway of a server that has been started `earlier_starts` times before.
    pub fn new(id: ServerId, earlier_starts: u64, settings: Settings) -> Gateway {
        let clients = (u32::from(id.0)..=LAST_GATEWAY_CLIENT).step_by(MAX_SERVERS.into());
        let idle = clients.map(|client| (ClientId(client), earlier_starts * NUMBERS_PER_START + 1)).collect();
        Gateway {
            id,
            settings,
            idle,
            open: BTreeMap::new(),
            latest_writes: BTreeMap::new(),
            leader: None,
            refusal: None,
        }
    }

    pub(super) fn refusal(&self) -> Option<Failure> {
        self.refusal
    }

    /// Refuses new requests, and gives up the open ones by `deadline`. A server that stops goes on saying so.
    pub(super) fn close(&mut self, why: Failure, deadline: Time) {
        self.refusal = self.refusal.filter(|it| *it == Failure::Stopping).or(Some(why));
        self.open.values_mut().for_each(|request| request.give_up_at = request.give_up_at.min(deadline));
    }

    /// Keeps a jump of the clock from using up the time of the open requests.
    pub(super) fn skip_time(&mut self, by: Micros) {
        self.open.values_mut().for_each(|request| request.give_up_at = request.give_up_at + by);
    }

    /// Takes requests again, unless the server is stopping.
    pub(super) fn reopen(&mut self) {
        self.refusal.take_if(|it| *it != Failure::Stopping);
    }

    /// Refuses a write whose number this server has already taken for another command.
    pub(super) fn check_number(&self, RequestName(key): RequestName, command: &Command) -> Result<(), Error> {
        let (client, sequence) = key;
        let differs =
            |(number, fingerprint): &(u64, u64)| *number == sequence && *fingerprint != command.fingerprint();
        let is_taken = self.latest_writes.get(&client).is_some_and(differs)
            || self.open.get(&key).is_some_and(|open| open.operation.command != *command);
        if is_taken && !command.reads_only() { Err(Error::number_reused(sequence)) } else { Ok(()) }
    }

    /// Takes a request. Reads need no name, because repeating them does no harm.
    ///
    /// # Errors
    /// If it is too large or invalid, too many are open, or the server is stopping or was removed.
    pub fn submit(
        &mut self,
        ticket: Ticket,
        operation: Operation,
        name: Option<RequestName>,
        now: Time,
    ) -> Result<(), Failure> {
        check_encoding(&operation)?;
        let named = name.filter(|_| !operation.command.reads_only()).map(|name| name.0);
        if let Some(refusal) = self.refusal {
            // A named request may have been sent to another server too.
            return Err(if named.is_some() { Failure::Unknown } else { refusal });
        }
        if let Some((client, sequence)) = named {
            self.latest_writes.insert(client, (sequence, operation.command.fingerprint()));
        }
        let key = named.or_else(|| self.idle.pop_first()).ok_or(Failure::Busy)?;
        let timeout = MIN_TIMEOUT.max(Micros(self.settings.server.election_timeout.1.0 * 4));
        let request = self.open.entry(key).or_insert_with(|| OpenRequest {
            tickets: Vec::new(),
            operation: operation.into(),
            retry_at: now,
            give_up_at: now + timeout,
            attempts: 0,
            refusals: 0,
        });
        request.tickets.push(ticket);
        Ok(())
    }

    /// Returns the attempts that are due, each with the server to ask. A new leader is asked at once.
    pub fn attempts(
        &mut self,
        leader: Option<(ServerId, Term)>,
        now: Time,
    ) -> Vec<(ServerId, ClientRequest)> {
        let is_new_leader = std::mem::replace(&mut self.leader, leader) != leader;
        let mut attempts = Vec::new();
        for (&(client_id, sequence_num), request) in &mut self.open {
            if !is_new_leader && now < request.retry_at {
                continue;
            }
            let operation = request.operation.clone();
            let is_local = self.settings.reads == Reads::Local
                && operation.command.reads_only()
                && operation.how != ReadMode::Follower;
            let is_first = request.attempts == 0;
            let server = match operation.at.or(is_local.then_some(self.id)) {
                Some(server) => is_first.then_some(server),
                // Without a leader the first attempt goes to this server, so that the journal shows the request.
                None => leader.map(|(id, _)| id).or(is_first.then_some(self.id)),
            };
            let may_get_lost = server.is_some_and(|server| server != self.id);
            request.retry_at =
                if may_get_lost { now + self.settings.client_timeout } else { request.give_up_at };
            request.attempts += u32::from(server.is_some());
            attempts
                .extend(server.map(|server| (server, ClientRequest { client_id, sequence_num, operation })));
        }
        attempts
    }

    /// Handles a server's answer. Returns the request if that ends it.
    pub fn on_answer(&mut self, key: RequestKey, answer: Answer, now: Time) -> Option<Finished> {
        let request = self.open.get_mut(&key)?;
        let result = match (answer, request.operation.at) {
            (Answer::Done(response), _) => Ok(response),
            (Answer::NotLeader(_), Some(server)) => Err(Failure::NotLeader(server)),
            (Answer::Busy, Some(_)) => Err(Failure::Busy),
            (Answer::LeadershipLost(_), Some(_)) => Err(request.failure(key.0)),
            (answer, None) => {
                request.refusals += u32::from(!matches!(answer, Answer::LeadershipLost(_)));
                request.retry_at = now + self.settings.server.heartbeat;
                return None;
            }
        };
        self.finish(key, result)
    }

    /// Ends one request that has waited too long, if there is one.
    pub fn give_up(&mut self, now: Time) -> Option<Finished> {
        let (key, request) = self.open.iter().find(|(_, request)| request.give_up_at <= now)?;
        let failure = match request.failure(key.0) {
            Failure::NoLeader => self.refusal.unwrap_or(Failure::NoLeader),
            failure => failure,
        };
        self.finish(*key, Err(failure))
    }

    /// Returns when a request must next be retried or given up, or `None` if none is open.
    pub fn next_deadline(&self) -> Option<Time> {
        self.open.values().map(|request| request.retry_at.min(request.give_up_at)).min()
    }

    fn finish(&mut self, key: RequestKey, result: Result<Response, Failure>) -> Option<Finished> {
        let request = self.open.remove(&key)?;
        if matches!(&result, Ok(Response::Error(error)) if error.code == Code::NumberReused) {
            // The number belongs to a command that another server took, and that may be repeated here.
            self.latest_writes.remove(&key.0);
        }
        if owner(key.0).is_some() {
            self.idle.insert((key.0, key.1 + 1));
        }
        Some(Finished { key, tickets: request.tickets, result })
    }
}

impl OpenRequest {
    fn failure(&self, client: ClientId) -> Failure {
        // A client with its own id may have sent the request to other servers too.
        let was_always_refused = self.refusals == self.attempts && owner(client).is_some();
        if was_always_refused || self.operation.command.reads_only() {
            Failure::NoLeader
        } else {
            Failure::Unknown
        }
    }
}
