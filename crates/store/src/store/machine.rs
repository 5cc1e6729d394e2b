//! The store's state, and how it applies log entries.
//!
//! Besides the keys, the state consists of the index of the last applied entry, the *revision* (the number of
//! changes so far), the recent changes, the sessions and a clock. The clock shows *log time*: the largest
//! stamp that a leader put on any applied entry. It is the same on every server at the same index.
//!
//! A command makes at most one revision, however many keys or fields it touches. `SET` and `HSET` always
//! count as a change, even if the value stays the same. A command that adds or removes nothing does not.
//!
//! Clones are cheap (copy-on-write), because rewinding keeps many of them.

use std::sync::Arc;

use super::changes::Changes;
use super::revisions::PendingChange;
use super::sessions::Sessions;
use super::system::Disks;
use super::{
    Bytes, Command, Error, Guarantee, Record, Request, Response, Session, SharedMap, multi, quick_hash,
};

/// The replicated state.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Store {
    pub(super) applied: u64,
    pub(super) clock: u64,
    pub(super) revision: u64,
    /// Never contains an empty hash or set.
    pub(super) records: SharedMap<Bytes, Arc<Record>>,
    /// An index of the deadlines in `records`, earliest first.
    pub(super) deadlines: SharedMap<(u64, Bytes), ()>,
    pub(super) sessions: Sessions,
    /// The recent changes. The last one made `revision`.
    pub(super) changes: Changes,
    /// The disks of real servers. `None` in a simulation, and until the log has [format 2](super::system).
    pub(super) disks: Option<Arc<Disks>>,
    /// Whether sessions remember their commands, as they do from [format 3](super::system) on.
    pub(super) remembers_commands: bool,
}

/// The result of applying a request.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Applied {
    pub response: Response,
    /// Whether the request was a duplicate, which was answered from its session and not executed again.
    pub repeated: bool,
    /// Whether the request made a new revision.
    pub changed: bool,
}

impl Store {
    /// Creates an empty store.
    pub fn new() -> Store {
        Store::default()
    }

    /// Applies an entry that carries a request. The stamp is the leader's clock in microseconds.
    pub fn apply(&mut self, index: u64, stamp: u64, request: &Request, guarantee: Guarantee) -> Applied {
        self.advance(index, stamp, None);
        self.serve(request, guarantee)
    }

    /// Applies an entry without a command: a no-op or a configuration.
    pub fn apply_nothing(&mut self, index: u64, stamp: u64) {
        self.advance(index, stamp, None);
    }

    /// Moves on to an entry: advances the clock to its stamp and expires sessions and keys. Returns the
    /// expired keys.
    ///
    /// If `own_clock` (in microseconds) is given, it decides what expires instead of log time. That lets
    /// servers diverge, so it is only used when the rule against it is switched off.
    pub fn advance(&mut self, index: u64, stamp: u64, own_clock: Option<u64>) -> Vec<Bytes> {
        self.applied = index;
        self.clock = self.clock.max(stamp);
        let now = own_clock.unwrap_or(self.clock);
        self.sessions.expire(now);
        self.expire(now)
    }

    /// Executes the request of the current entry. Call [`Store::advance`] first.
    pub fn serve(&mut self, request: &Request, guarantee: Guarantee) -> Applied {
        let applied = self.serve_with_guarantee(request, guarantee);
        self.shorten_sessions(request.session_timeout);
        self.keep_revisions(request.revisions);
        applied
    }

    /// Answers a read-only command at revision `as_of`, or at the latest revision if that is `None`.
    ///
    /// # Panics
    /// If the command writes: that has to go through the log.
    pub fn read(&self, command: &Command, as_of: Option<u64>) -> Response {
        let past = as_of.map(|revision| self.as_of(revision)).transpose();
        let answer = past.and_then(|past| past.as_ref().unwrap_or(self).answer(command));
        answer.unwrap_or_else(Response::Error)
    }

    fn serve_with_guarantee(&mut self, request: &Request, guarantee: Guarantee) -> Applied {
        if request.client == 0 || self.disks.is_some() && request.command.reads_only() {
            return self.execute_request(request);
        }
        let once = guarantee == Guarantee::ExactlyOnce;
        if let Some(response) =
            self.cached_response(request.client, request.sequence, &request.command).filter(|_| once)
        {
            self.renew(request);
            return Applied { response, repeated: true, changed: false };
        }
        let applied = self.execute_request(request);
        self.cache_response(request, &applied.response);
        applied
    }

    /// Makes equal parts of both stores share memory. The contents do not change.
    pub fn share_memory_with(&mut self, with: &Store) {
        if self == with {
            *self = with.clone();
        } else {
            let base = self.oldest_revision();
            self.changes.share_memory_with(base, &with.changes, with.oldest_revision());
        }
    }

    /// Makes the records that both stores have share memory, even if the stores differ. It visits all records.
    pub fn share_records_with(&mut self, with: &Store) {
        self.records.share_items_with(&with.records);
    }

    /// Returns a hash of the records, the sessions, the clock and the range of revisions, for comparing the stores of one
    /// run. Unlike [`Store::digest`], it costs the same however large the store is.
    pub fn fingerprint(&self) -> u64 {
        quick_hash::short(&(&self.records, &self.sessions, self.clock, self.revision, self.oldest_revision()))
    }

    /// The index of the last entry applied.
    pub fn applied(&self) -> u64 {
        self.applied
    }

    /// The store's clock in microseconds: the largest stamp applied.
    pub fn clock(&self) -> u64 {
        self.clock
    }

    /// The number of changes made so far.
    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Returns the log time at which the next key expires, or `None` if no key will.
    pub fn next_deadline(&self) -> Option<u64> {
        self.deadlines.first_key().map(|(deadline, _)| *deadline)
    }

    /// Returns a key's record, or `None` if there is no such key.
    pub fn get(&self, key: &[u8]) -> Option<&Record> {
        self.records.get(key).map(Arc::as_ref)
    }

    /// Iterates over all keys and their records, sorted by key.
    pub fn records(&self) -> impl Iterator<Item = (&[u8], &Record)> {
        self.records.iter().map(|(key, record)| (key.as_slice(), record.as_ref()))
    }

    /// Iterates over the keys that begin with `prefix` and their records, sorted by key.
    pub fn records_with_prefix<'a>(
        &'a self,
        prefix: &'a [u8],
    ) -> impl Iterator<Item = (&'a [u8], &'a Record)> {
        let from =
            self.records.iter_from(prefix.to_vec()).take_while(move |(key, _)| key.starts_with(prefix));
        from.map(|(key, record)| (key.as_slice(), record.as_ref()))
    }

    /// Iterates over the keys from `first` on, sorted.
    pub fn keys_from<'a>(&'a self, first: &[u8]) -> impl Iterator<Item = &'a Bytes> + use<'a> {
        self.records.iter_from(first.to_vec()).map(|(key, _)| key)
    }

    /// Returns the number of keys.
    pub fn key_count(&self) -> usize {
        self.records.len()
    }

    /// Iterates over all sessions, sorted by client.
    pub fn sessions(&self) -> impl Iterator<Item = (u32, &Session)> {
        self.sessions.iter()
    }

    fn execute_request(&mut self, request: &Request) -> Applied {
        let command = &request.command;
        if command.reads_only() {
            let response = self.read(command, request.as_of);
            return Applied { response, repeated: false, changed: false };
        }
        let mut change = PendingChange::new();
        let answer = match command {
            Command::Multi { commands, is_guarded } => self.execute_multi(commands, *is_guarded, &mut change),
            one => self.execute_part(one, &mut change),
        };
        if answer.is_err() {
            self.undo(&change);
            change.clear();
        }
        let changed = self.finish_change(change);
        Applied { response: answer.unwrap_or_else(Response::Error), repeated: false, changed }
    }

    /// Executes the commands of a `MULTI` until one fails. The caller then undoes `change`.
    fn execute_multi(
        &mut self,
        commands: &[Command],
        is_guarded: bool,
        change: &mut PendingChange,
    ) -> Result<Response, Error> {
        let mut responses = Vec::new();
        for part in commands {
            let response = self.execute_part(part, change).map_err(|why| multi::refused(part, why))?;
            if is_guarded && matches!((part, &response), (Command::Cas { .. }, Response::No)) {
                return Err(multi::refused(part, Error::cas_failed(part.key())));
            }
            responses.push(response);
        }
        Ok(Response::Each(responses))
    }

    /// Executes one command of a request, and adds the previous records of the keys it changed to `change`.
    fn execute_part(&mut self, part: &Command, change: &mut PendingChange) -> Result<Response, Error> {
        let before: PendingChange =
            part.keys().into_iter().map(|key| (key.clone(), self.shared_record(key))).collect();
        let (response, changed) = self.execute(part)?;
        self.remove_emptied(part);
        if changed {
            let touched =
                before.into_iter().filter(|(key, before)| before.is_some() || self.get(key).is_some());
            touched.for_each(|(key, before)| {
                change.entry(key).or_insert(before);
            });
        }
        Ok(response)
    }

    /// Deletes the hashes and sets that the command left empty.
    fn remove_emptied(&mut self, command: &Command) {
        for key in command.keys() {
            if self.get(key).is_some_and(|record| record.value.is_empty_collection()) {
                self.remove(key);
            }
        }
    }

    /// Returns the response for a duplicate request, or `None` if the request is new.
    pub fn cached_response(&self, client: u32, sequence: u64, command: &Command) -> Option<Response> {
        self.sessions.get(client)?.cached_response(sequence, command)
    }

    fn cache_response(&mut self, request: &Request, response: &Response) {
        if self.sessions.get(request.client).is_none() {
            self.sessions.add(request.client, Session::new(request.sequence));
        }
        let (now, is_real, remembers_commands) = (self.clock, self.disks.is_some(), self.remembers_commands);
        self.sessions.update(request.client, &mut |session| {
            session.cache_response(request, response, remembers_commands);
            session.renew(request, now);
            if is_real {
                session.limit_large_answers(now);
            }
        });
    }

    /// Extends a session because its client retried. An expired session is only revived by a new request.
    fn renew(&mut self, request: &Request) {
        let (now, is_real) = (self.clock, self.disks.is_some());
        self.sessions.update(request.client, &mut |session| {
            if !session.answers.is_empty() {
                session.renew(request, now);
                if is_real {
                    session.limit_large_answers(now);
                }
            }
        });
    }

    /// Makes all sessions expire within `session_timeout` from now. This is how a shortened timeout takes
    /// effect for all clients, at the same index on every server.
    fn shorten_sessions(&mut self, session_timeout: u64) {
        if session_timeout > 0 {
            self.sessions.shorten(self.clock.saturating_add(session_timeout));
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::store::naive::NaiveStore;
    use crate::store::random;

    /// Runs lines of `command -> answer` from the empty store.
    fn check(script: &str) -> Store {
        let mut store = Store::new();
        let lines = script.lines().map(str::trim).filter(|line| !line.is_empty());
        for (line, index) in lines.zip(1..) {
            let (command, answer) = line.split_once(" -> ").unwrap();
            let applied = store.apply(index, 0, &random::request_of(command, index), Guarantee::ExactlyOnce);
            assert_eq!(applied.response.to_string(), answer, "{command}");
        }
        store
    }

    #[test]
    fn strings() {
        check(
            r#"
            GET x -> nil
            SET x 1 -> OK
            GET x -> "1"
            SET x "" -> OK
            GET x -> ""
            DEL x -> 1
            DEL x -> 0
            GET x -> nil
            SET a 1 -> OK
            SET b 1 -> OK
            DEL a b c a -> 2
            "#,
        );
    }

    #[test]
    fn hashes() {
        let store = check(
            r#"
            HGET h k -> nil
            HDEL h k -> 0
            HSET h k:1 l:2 -> 2
            HSET h k:3 m:a:b -> 1
            HGET h k -> "3"
            HGET h m -> "a:b"
            HGET h n -> nil
            HDEL h k n k -> 1
            HDEL h l m -> 2
            HGET h l -> nil
            "#,
        );
        assert!(store.get(b"h").is_none(), "a hash that became empty is gone");
    }

    #[test]
    fn sets() {
        let store = check(
            "
            SHAS s a -> no
            SDEL s a -> 0
            SSET s a b a -> 2
            SSET s b c -> 1
            SHAS s c -> yes
            SHAS s d -> no
            SDEL s a d -> 1
            SDEL s b c -> 2
            SHAS s b -> no
            ",
        );
        assert!(store.get(b"s").is_none(), "a set that became empty is gone");
    }

    #[test]
    fn numbers() {
        check(
            r#"
            INCR n -> 1
            INCR n 41 -> 42
            INCR n -50 -> -8
            GET n -> "-8"
            SET x 01 -> OK
            INCR x -> error NOTANUMBER x holds no whole number of 64 bits
            GET x -> "01"
            SET x 9223372036854775806 -> OK
            INCR x -> 9223372036854775807
            INCR x -> error OVERFLOW x holds 9223372036854775807, and the sum is beyond 64 bits
            INCR x -9223372036854775808 -> -1
            INCR y -9223372036854775808 -> -9223372036854775808
            INCR y -1 -> error OVERFLOW y holds -9223372036854775808, and the sum is beyond 64 bits
            SSET s a -> 1
            INCR s -> error WRONGTYPE s holds a SET, INCR needs a STRING
            "#,
        );
    }

    #[test]
    fn other_string_commands() {
        let store = check(
            r#"
            APPEND x ab -> 2
            APPEND x cd -> 4
            STRLEN x -> 4
            STRLEN y -> 0
            CAS x abc z -> no
            CAS x abcd z -> yes
            CAS x nil y -> no
            CAS y z z -> no
            CAS y nil 1 -> yes
            CAS y "" 2 -> no
            GETDEL x -> "z"
            GETDEL x -> nil
            EXISTS x y y -> 2
            HSET h k:1 -> 1
            APPEND h a -> error WRONGTYPE h holds a HASH, APPEND needs a STRING
            CAS h nil 1 -> error WRONGTYPE h holds a HASH, CAS needs a STRING
            GETDEL h -> error WRONGTYPE h holds a HASH, GETDEL needs a STRING
            STRLEN h -> error WRONGTYPE h holds a HASH, STRLEN needs a STRING
            "#,
        );
        assert_eq!(store.revision(), 6);
    }

    #[test]
    fn comparisons_mean_what_they_mean_in_redis() {
        let store = check(
            r#"
            SET k a IFEQ a -> nil
            SET k a IFEQ nil -> nil
            DELEX k IFEQ a -> 0
            DELEX k IFNE a -> 0
            SET k a TTL 5s IFNE b -> OK
            SET k b TTL 1s IFNE a -> nil
            SET k b IFEQ A -> nil
            SET k b KEEPTTL IFEQ a -> OK
            TTL k -> 5s
            SET k b TTL 9s IFEQ b -> OK
            TTL k -> 9s
            SET k "" IFNE a -> OK
            TTL k -> none
            DELEX k IFEQ b -> 0
            DELEX k IFNE "" -> 0
            DELEX k IFEQ "" -> 1
            SET k a -> OK
            DELEX k IFNE b -> 1
            HSET h k:1 -> 1
            SET h a IFEQ a -> error WRONGTYPE h holds a HASH, SET needs a STRING
            SET h a IFNE a -> error WRONGTYPE h holds a HASH, SET needs a STRING
            DELEX h IFEQ a -> error WRONGTYPE h holds a HASH, DELEX needs a STRING
            DELEX h IFNE a -> error WRONGTYPE h holds a HASH, DELEX needs a STRING
            DELEX h -> 1
            "#,
        );
        assert_eq!((store.key_count(), store.revision()), (0, 9));
    }

    #[test]
    fn a_value_grows_to_the_limit_and_no_further() {
        let mut store = check("SET x 1 -> OK");
        let mut append = |length: usize, answer: &str| {
            let command = Command::Append { key: b"x".into(), value: vec![b'a'; length] };
            let request = Request::without_session(command);
            let applied = store.apply(2, 0, &request, Guarantee::ExactlyOnce);
            assert_eq!(applied.response.to_string(), answer);
        };
        append(4095, "4096");
        append(1, "error TOOLONG x would have 4097 bytes, at most 4096 (4 KiB) are allowed");
        append(0, "4096");
    }

    #[test]
    fn lists_and_counts() {
        check(
            r#"
            KEYS -> none
            HSET user name:ada home:12 -> 2
            SSET tag b a c -> 3
            SET us 1 -> OK
            KEYS -> "tag" "us" "user"
            KEYS us -> "us" "user"
            KEYS usx -> none
            HGETALL user -> "home" "12" "name" "ada"
            HKEYS user -> "home" "name"
            HLEN user -> 2
            HGETALL x -> none
            HKEYS x -> none
            HLEN x -> 0
            SMEMBERS tag -> "a" "b" "c"
            SCARD tag -> 3
            SMEMBERS x -> none
            SCARD x -> 0
            TYPE us -> "string"
            TYPE user -> "hash"
            TYPE tag -> "set"
            TYPE x -> none
            SCARD us -> error WRONGTYPE us holds a STRING, SCARD needs a SET
            HGETALL tag -> error WRONGTYPE tag holds a SET, HGETALL needs a HASH
            "#,
        );
    }

    #[test]
    fn another_type_is_refused_and_nothing_changes() {
        let store = check(
            r#"
            SET x 1 -> OK
            HSET h k:1 -> 1
            SSET s a -> 1
            HSET x k:1 -> error WRONGTYPE x holds a STRING, HSET needs a HASH
            HGET x k -> error WRONGTYPE x holds a STRING, HGET needs a HASH
            HDEL x k -> error WRONGTYPE x holds a STRING, HDEL needs a HASH
            SSET h a -> error WRONGTYPE h holds a HASH, SSET needs a SET
            SHAS h a -> error WRONGTYPE h holds a HASH, SHAS needs a SET
            SDEL h a -> error WRONGTYPE h holds a HASH, SDEL needs a SET
            SET s 1 -> error WRONGTYPE s holds a SET, SET needs a STRING
            GET s -> error WRONGTYPE s holds a SET, GET needs a STRING
            GET x -> "1"
            HGET h k -> "1"
            SHAS s a -> yes
            DEL x h s -> 3
            HSET x k:1 -> 1
            "#,
        );
        assert_eq!(store.revision(), 5);
    }

    #[test]
    fn each_change_makes_exactly_one_revision() {
        let mut store = Store::new();
        let mut check = |line: &str, changed: bool, revision: u64| {
            let index = store.applied() + 1;
            let applied = store.apply(index, 0, &random::request_of(line, index), Guarantee::ExactlyOnce);
            assert_eq!((applied.changed, store.revision()), (changed, revision), "{line}");
        };
        check("SET x 1", true, 1);
        check("GET x", false, 1);
        check("SET x 1", true, 2);
        check("HSET h k:1 l:1", true, 3);
        check("HSET h k:1", true, 4);
        check("SSET s a b", true, 5);
        check("SSET s a", false, 5);
        check("SDEL s c", false, 5);
        check("SDEL s a", true, 6);
        check("SSET x a", false, 6);
        check("DEL x h y", true, 7);
        check("DEL x", false, 7);
        assert_eq!(store.get(b"s").unwrap().revision, 6);
    }

    #[test]
    fn the_clock_is_the_largest_stamp() {
        let mut store = Store::new();
        store.apply_nothing(1, 500);
        store.apply(2, 300, &random::request_of("SET x 1", 1), Guarantee::ExactlyOnce);
        assert_eq!((store.applied(), store.clock()), (2, 500));
    }

    #[test]
    fn clones_are_independent() {
        let mut store = check("HSET h k:1 -> 1");
        let before = store.clone();
        store.apply(2, 0, &random::request_of("HSET h k:2", 2), Guarantee::ExactlyOnce);
        assert_eq!(before, check("HSET h k:1 -> 1"));
        assert_ne!(before, store);
    }

    proptest! {
        #[test]
        fn answers_match_the_naive_store(commands in random::commands()) {
            let (mut store, mut naive) = (Store::new(), NaiveStore::default());
            // The naive store has no revisions; `revisions.rs` and `watch.rs` test those.
            let is_supported = |command: &&Command| !random::REVISION_COMMANDS.contains(&command.name());
            for (command, index) in commands.iter().filter(is_supported).zip(1..) {
                let request = Request::without_session(command.clone());
                let now = 1000 * index;
                store.apply_nothing(index, now);
                let read = command.reads_only().then(|| store.read(command, None));
                let applied = store.apply(index, now, &request, Guarantee::ExactlyOnce);
                let expected = naive.apply(now, &command.words());
                prop_assert_eq!(applied.response.to_string(), expected, "{}", command);
                prop_assert!(read.is_none_or(|read| read == applied.response));
            }
            prop_assert_eq!(store.records().count(), naive.len());
        }

        #[test]
        fn equal_entries_make_equal_stores(requests in random::requests()) {
            let run = || {
                let mut store = Store::new();
                for (request, index) in requests.iter().zip(1..) {
                    store.apply(index, index * 7 % 5, request, Guarantee::ExactlyOnce);
                }
                store
            };
            prop_assert_eq!(run(), run());
            prop_assert_eq!(run().digest(), run().digest());
        }

        #[test]
        fn the_changed_flag_is_accurate(commands in random::commands()) {
            let mut store = Store::new();
            for command in commands {
                let before = store.clone();
                let request = Request::without_session(command);
                let applied = store.apply(1, 0, &request, Guarantee::AtLeastOnce);
                prop_assert_eq!(store.revision() - before.revision(), u64::from(applied.changed));
                prop_assert!(applied.changed || store.records == before.records);
            }
        }
    }
}
