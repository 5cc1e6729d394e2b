//! Sessions: a request is executed once, however often it arrives (§8, D 6.3).
//!
//! A client that gets no answer retries, so the same request can be in the log twice. The second entry must
//! change nothing and give the same answer as the first. A session therefore stores its client's last
//! sequence number and recent answers. Sessions are part of the replicated state, and of snapshots.
//!
//! Each request names the oldest request that its client still waits for, and earlier answers are dropped. A
//! duplicate whose answer was dropped is not executed. It gets SESSIONEXPIRED, which means that the outcome
//! is unknown.
//!
//! Clients of real servers choose their own numbers, and may use one again after a restart. So from log format 3 on, a
//! session also has a hash of its last command. Another command with that number gets NUMBERREUSED, and isn't executed.
//!
//! A session begins with its client's first command (D 6.3 uses a separate entry for that). It expires after
//! a period of silence in log time. The leader puts that period into each request, so sessions expire at the
//! same index on every server. An expired session loses its answers but keeps its last sequence number, so
//! duplicates are still detected.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::{Command, DEFAULT_REVISIONS, Error, Response};

/// The size above which real servers keep an answer only briefly, and for how many microseconds.
const MAX_LASTING_ANSWER_BYTES: usize = 4 << 10;
const LARGE_ANSWER_TIMEOUT: u64 = 60_000_000;

/// A client's command, with the data needed to detect retries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Request {
    /// The client's id. Client 0 has no session, so its duplicates are not detected.
    pub client: u32,
    /// Increases with each new request of the client. A retry keeps its number.
    pub sequence: u64,
    /// The oldest request that the client still waits for. Earlier answers can be dropped.
    pub first_outstanding: u64,
    /// How long the session lasts without another request, in microseconds of log time; 0 means forever.
    pub session_timeout: u64,
    /// Number of old revisions that the store keeps from now on.
    pub revisions: u64,
    /// The revision to read; `None` for the latest. Only for read-only commands.
    pub as_of: Option<u64>,
    pub command: Command,
}

impl Request {
    /// Creates a request with no session and default settings.
    pub fn without_session(command: Command) -> Request {
        let (client, sequence, first_outstanding, session_timeout) = (0, 0, 0, 0);
        Request {
            client,
            sequence,
            first_outstanding,
            session_timeout,
            revisions: DEFAULT_REVISIONS,
            as_of: None,
            command,
        }
    }
}

/// How duplicates of a request are treated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Guarantee {
    /// Only the first entry with the request is executed.
    ExactlyOnce,
    /// Every entry with the request is executed. The session still records it, in case a duplicate arrives
    /// after a switch to `ExactlyOnce`.
    AtLeastOnce,
}

/// What the store knows of one client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Session {
    /// The highest sequence number executed.
    pub last_sequence: u64,
    /// The [fingerprint](Command::fingerprint) of that request; `None` unless it was executed in log format 3.
    pub last_command: Option<u64>,
    /// The answers that the client may ask for again.
    pub answers: BTreeMap<u64, Response>,
    /// The log time at which the session expires, in microseconds; `None` if it never will or already has.
    pub expires: Option<u64>,
}

impl Session {
    pub(super) fn new(last_sequence: u64) -> Session {
        Session { last_sequence, last_command: None, answers: BTreeMap::new(), expires: None }
    }

    /// Restarts the session's timeout.
    pub(super) fn renew(&mut self, request: &Request, now: u64) {
        self.expires =
            Some(request.session_timeout).filter(|span| *span > 0).map(|span| now.saturating_add(span));
    }

    /// Makes the session expire soon if it holds a large answer, such as that of a transaction which also reads.
    pub(super) fn limit_large_answers(&mut self, now: u64) {
        let latest = now.saturating_add(LARGE_ANSWER_TIMEOUT);
        if self.outlives(latest) && self.answers.values().any(|it| it.size() > MAX_LASTING_ANSWER_BYTES) {
            self.expires = Some(latest);
        }
    }

    /// Returns when the session expires, which is `u64::MAX` if it never will. Returns `None` if it has expired.
    pub(super) fn end(&self) -> Option<u64> {
        self.expires.or((!self.answers.is_empty()).then_some(u64::MAX))
    }

    /// Makes the session expire at the time `latest`, if it would keep answers for longer.
    pub(super) fn shorten(&mut self, latest: u64) {
        if self.outlives(latest) {
            self.expires = Some(latest);
        }
    }

    /// Whether the session would keep answers beyond the time `latest`.
    fn outlives(&self, latest: u64) -> bool {
        !self.answers.is_empty() && self.expires.is_none_or(|expires| expires > latest)
    }

    /// Drops the answers if the session's timeout has run out. The last sequence number is kept.
    pub(super) fn expire_if_due(&mut self, now: u64) {
        if self.expires.take_if(|expires| *expires <= now).is_some() {
            self.answers = BTreeMap::new();
        }
    }

    /// Returns the response for a duplicate request, or `None` if the request is new.
    pub(super) fn cached_response(&self, sequence: u64, command: &Command) -> Option<Response> {
        if sequence == self.last_sequence
            && self.last_command.is_some_and(|last| last != command.fingerprint())
        {
            return Some(Response::Error(Error::number_reused(sequence)));
        }
        let forgotten = || Response::Error(Error::session_expired(sequence));
        let repeated = sequence <= self.last_sequence;
        repeated.then(|| self.answers.get(&sequence).cloned().unwrap_or_else(forgotten))
    }

    /// Stores a response and drops those that the client no longer waits for. If a request is executed more
    /// than once, its first response is kept.
    pub(super) fn cache_response(&mut self, request: &Request, response: &Response, remembers_command: bool) {
        if request.sequence >= self.last_sequence {
            if !self.answers.contains_key(&request.sequence) {
                self.last_command = remembers_command.then(|| request.command.fingerprint());
            }
            while let Some(oldest) =
                self.answers.first_entry().filter(|it| *it.key() < request.first_outstanding)
            {
                oldest.remove();
            }
            self.answers.entry(request.sequence).or_insert_with(|| response.clone());
            self.last_sequence = request.sequence;
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::{Store, random};

    /// Applies lines of `client.sequence first_outstanding command -> answer`. A trailing ` again` marks a
    /// duplicate.
    fn check(guarantee: Guarantee, script: &str) -> Store {
        let mut store = Store::new();
        let lines = script.lines().map(str::trim).filter(|line| !line.is_empty());
        for (line, index) in lines.zip(1..) {
            let (request, answer) = line.split_once(" -> ").unwrap();
            let applied = store.apply(index, 0, &parse(request), guarantee);
            let again = if applied.repeated { " again" } else { "" };
            assert_eq!(format!("{}{again}", applied.response), answer, "{request}");
        }
        store
    }

    fn parse(line: &str) -> Request {
        let mut parts = line.splitn(3, ' ');
        let (client, sequence) = parts.next().unwrap().split_once('.').unwrap();
        let first_outstanding = parts.next().unwrap().parse().unwrap();
        let command = Command::parse(&random::words(parts.next().unwrap())).unwrap();
        Request {
            client: client.parse().unwrap(),
            sequence: sequence.parse().unwrap(),
            first_outstanding,
            ..Request::without_session(command)
        }
    }

    #[test]
    fn a_repeated_request_gets_the_remembered_answer() {
        let store = check(
            Guarantee::ExactlyOnce,
            "
            1.1 1 SSET s a -> 1
            1.1 1 SSET s a -> 1 again
            2.1 1 SSET s a -> 0
            1.2 2 SDEL s a -> 1
            2.1 1 SSET s a -> 0 again
            1.2 2 SDEL s a -> 1 again
            1.3 3 SHAS s a -> no
            ",
        );
        assert_eq!(store.revision(), 2);
        assert_eq!(
            store.sessions().map(|(client, session)| (client, session.last_sequence)).collect::<Vec<_>>(),
            [(1, 3), (2, 1)]
        );
    }

    #[test]
    fn a_forgotten_answer_is_an_error_and_nothing_is_carried_out() {
        let store = check(
            Guarantee::ExactlyOnce,
            r#"
            1.1 1 SET x 1 -> OK
            1.2 1 SET x 2 -> OK
            1.1 1 SET x 1 -> OK again
            1.3 3 SET x 3 -> OK
            1.1 1 SET x 1 -> error SESSIONEXPIRED request 1 came before and its answer is forgotten again
            1.2 1 SET x 2 -> error SESSIONEXPIRED request 2 came before and its answer is forgotten again
            1.3 3 SET x 3 -> OK again
            1.4 4 GET x -> "3"
            "#,
        );
        let (_, session) = store.sessions().next().unwrap();
        assert_eq!(session.answers.keys().collect::<Vec<_>>(), [&4]);
    }

    #[test]
    fn a_request_skipped_over_is_never_carried_out() {
        check(
            Guarantee::ExactlyOnce,
            r#"
            1.5 5 SET x 5 -> OK
            1.4 4 SET x 4 -> error SESSIONEXPIRED request 4 came before and its answer is forgotten again
            1.6 6 GET x -> "5"
            "#,
        );
    }

    #[test]
    fn an_idle_session_expires_in_log_time() {
        let mut store = Store::new();
        let mut check = |at: u64, line: &str, answer: &str| {
            let request = Request { session_timeout: 100, ..parse(line) };
            let applied = store.apply(1, at, &request, Guarantee::ExactlyOnce);
            assert_eq!(applied.response.to_string(), answer, "{at} {line}");
        };
        let forgotten = "error SESSIONEXPIRED request 1 came before and its answer is forgotten";
        check(0, "1.1 1 INCR n", "1");
        check(0, "2.1 1 INCR n", "2");
        check(99, "2.1 1 INCR n", "2");
        check(100, "1.1 1 INCR n", forgotten);
        check(198, "2.1 1 INCR n", "2");
        check(298, "3.1 1 GET n", "\"2\"");
        check(298, "2.1 1 INCR n", forgotten);
        check(298, "1.2 2 INCR n", "3");
        check(298, "1.2 2 INCR n", "3");
    }

    #[test]
    fn a_shorter_timeout_applies_to_all_sessions_at_the_next_entry() {
        let mut store = Store::new();
        let mut check = |at: u64, session_timeout: u64, line: &str, answer: &str| {
            let request = Request { session_timeout, ..parse(line) };
            let applied = store.apply(1, at, &request, Guarantee::ExactlyOnce);
            assert_eq!(applied.response.to_string(), answer, "{at} {line}");
        };
        let forgotten = "error SESSIONEXPIRED request 1 came before and its answer is forgotten";
        check(0, 0, "1.1 1 INCR n", "1");
        check(0, 1000, "2.1 1 INCR n", "2");
        check(10, 100, "3.1 1 INCR n", "3");
        check(109, 100, "1.1 1 INCR n", "1");
        check(110, 100, "2.1 1 INCR n", forgotten);
        check(200, 1000, "4.1 1 INCR n", "4");
        check(208, 0, "1.1 1 INCR n", "1");
    }

    #[test]
    fn without_sessions_each_entry_counts() {
        let twice = "
            1.1 1 INCR n -> 1
            1.1 1 INCR n -> 2
            ";
        check(Guarantee::AtLeastOnce, twice);
        assert_eq!(check(Guarantee::ExactlyOnce, &twice.replace("1.1", "0.1")).sessions().count(), 0);
    }

    #[test]
    fn duplicates_are_detected_after_sessions_are_switched_on() {
        let script = "
            1.1 1 INCR n -> 1
            1.2 2 INCR n -> 2
            1.1 1 INCR n -> 3
            ";
        let mut store = check(Guarantee::AtLeastOnce, script);
        let mut again = |line: &str| store.apply(4, 0, &parse(line), Guarantee::ExactlyOnce);
        assert_eq!(again("1.2 2 INCR n").response.to_string(), "2");
        assert!(again("1.1 1 INCR n").repeated);
        assert_eq!(again("1.3 3 INCR n").response.to_string(), "4");
    }

    proptest! {
        #[test]
        fn retries_change_nothing(requests in random::requests(), copies in random::copies()) {
            let (mut once, mut often) = (Store::new(), Store::new());
            for (request, copies) in requests.iter().zip(copies) {
                let first = once.apply(1, 0, request, Guarantee::ExactlyOnce);
                prop_assert_eq!(&often.apply(1, 0, request, Guarantee::ExactlyOnce), &first);
                for _ in 0..copies {
                    let again = often.apply(1, 0, request, Guarantee::ExactlyOnce);
                    prop_assert_eq!(&again.response, &first.response);
                    prop_assert!(again.repeated && !again.changed);
                }
            }
            prop_assert_eq!(once, often);
        }
    }
}
