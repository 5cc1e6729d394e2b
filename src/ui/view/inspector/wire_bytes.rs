//! Splits an encoded message into named byte ranges, according to the layouts in `host::wire`, `sim::wire`
//! and `store::wire`.

pub(crate) mod fixed;

use crate::host::Answer;
use crate::raft::message::Message;
use crate::sim::packet::{Body, Packet};
use crate::sim::wire::encode;
use crate::store::{Command, Report, Response};

/// A range of bytes that encodes one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnnotatedBytes {
    /// The message field that these bytes belong to.
    pub field: String,
    pub name: String,
    /// The decoded value.
    pub value: String,
    pub bytes: Vec<u8>,
}

/// Encodes a message and annotates its bytes.
pub fn parts(packet: &Packet) -> Vec<AnnotatedBytes> {
    let bytes = encode(&packet.body);
    let mut annotator = Annotator { bytes: &bytes, parts: Vec::new(), field: None };
    annotator.byte("version", "1");
    annotator.byte("kind", packet.kind());
    match &packet.body {
        Body::Server(message) => annotator.message(message),
        Body::Request(request) => annotator.request(&request.operation.command),
        Body::Reply(reply) => annotator.reply(&reply.answer),
        Body::Watch(_) => annotator.watch(),
        Body::News(reply) => annotator.watch_report(&reply.report),
    }
    annotator.finish()
}

/// A cursor over the remaining bytes, with the parts read so far.
struct Annotator<'a> {
    bytes: &'a [u8],
    parts: Vec<AnnotatedBytes>,
    /// The field that new parts belong to, or `None` to derive it from each part's name.
    field: Option<&'static str>,
}

impl Annotator<'_> {
    fn annotate(&mut self, name: &str, length: usize, value: impl FnOnce(&[u8]) -> String) {
        let (bytes, rest) = self.bytes.split_at(length.min(self.bytes.len()));
        let base_name = name.split([',', '?']).next().unwrap_or(name);
        let field = self.field.unwrap_or(base_name).to_string();
        self.parts.push(AnnotatedBytes {
            field,
            name: name.into(),
            value: value(bytes),
            bytes: bytes.to_vec(),
        });
        self.bytes = rest;
    }

    /// Reads a LEB128 number: seven bits per byte, lowest first, with the top bit clear in the last byte.
    fn number(&mut self, name: &str) -> u64 {
        let length =
            self.bytes.iter().position(|byte| *byte < 0x80).map_or(self.bytes.len(), |last| last + 1);
        let bits = self.bytes[..length].iter().rev();
        let number = bits.fold(0, |number: u64, byte| number << 7 | u64::from(byte & 0x7f));
        self.annotate(name, length, |_| number.to_string());
        number
    }

    fn byte(&mut self, name: &str, value: impl Into<String>) {
        self.annotate(name, 1, |_| value.into());
    }

    fn flag(&mut self, name: &str) {
        self.annotate(name, 1, |bytes| (bytes == [1]).to_string());
    }

    /// Attributes all parts that the closure reads to `field`.
    fn in_field(&mut self, field: &'static str, annotator: impl FnOnce(&mut Self)) {
        let outer = self.field.replace(field);
        annotator(self);
        self.field = outer;
    }

    fn message(&mut self, message: &Message) {
        match message {
            Message::RequestVote(_) => self.request_vote(),
            Message::PreVote(_) => {
                self.request_vote();
                self.number("number");
            }
            Message::RequestVoteReply(_) => self.vote_reply(),
            Message::PreVoteReply(_) => {
                self.vote_reply();
                self.number("number");
            }
            Message::AppendEntries(_) => {
                self.numbers(&["term", "leaderId", "prevLogIndex", "prevLogTerm"]);
                self.in_field("entries", |annotator| {
                    (1..=annotator.number("entries")).for_each(|entry| annotator.entry(entry))
                });
                self.numbers(&["leaderCommit", "round", "number"]);
            }
            Message::AppendEntriesReply(_) => {
                self.number("term");
                self.flag("success");
                self.numbers(&["round", "prevLogIndex", "matchIndex", "conflictTerm", "conflictIndex"]);
                self.number("number");
            }
            Message::InstallSnapshot(_) => {
                self.numbers(&["term", "leaderId", "lastIncludedIndex", "lastIncludedTerm"]);
                if self.presence_flag("configuration") {
                    self.in_field("configuration", Annotator::configuration);
                }
                self.number("offset");
                self.length_prefixed("data");
                self.flag("done");
                self.number("round");
            }
            Message::InstallSnapshotReply(_) => {
                self.numbers(&["term", "offset"]);
                if self.presence_flag("lastIncludedIndex") {
                    self.number("lastIncludedIndex");
                }
                self.flag("installed");
                self.number("round");
            }
            Message::TimeoutNow(_) => self.numbers(&["term"]),
            Message::ReadIndex(_) => self.numbers(&["term", "read"]),
            Message::ReadIndexReply(_) => self.numbers(&["term", "index", "read"]),
        }
    }

    fn request_vote(&mut self) {
        self.numbers(&["term", "candidateId", "lastLogIndex", "lastLogTerm"]);
        self.flag("transfer");
    }

    fn vote_reply(&mut self) {
        self.number("term");
        self.flag("voteGranted");
    }

    fn numbers(&mut self, names: &[&str]) {
        names.iter().for_each(|name| drop(self.number(name).to_string()));
    }

    /// Reads the flag before an optional value and returns whether the value is present.
    fn presence_flag(&mut self, name: &str) -> bool {
        let is_present = self.bytes.first() == Some(&1);
        self.byte(&format!("{name}?"), if is_present { "present" } else { "absent" });
        is_present
    }

    fn entry(&mut self, number: u64) {
        self.number(&format!("entry {number}, term"));
        self.number(&format!("entry {number}, stamp in µs"));
        let kind = self.bytes.first().copied();
        let kinds = ["no-op", "command", "configuration"];
        self.byte(&format!("entry {number}, kind"), kinds[usize::from(kind.unwrap_or(0)).min(2)]);
        match kind {
            Some(1) => {
                self.length_prefixed(&format!("entry {number}, request"));
            }
            Some(2) => self.configuration(),
            _ => {}
        }
    }

    fn configuration(&mut self) {
        self.servers("voters");
        if self.presence_flag("outgoing voters") {
            self.servers("outgoing voters");
        }
        self.servers("learners");
    }

    fn servers(&mut self, name: &str) {
        for _ in 0..self.number(name) {
            self.number(&format!("{name}, a server"));
        }
    }

    /// Reads a length and then that many bytes.
    fn length_prefixed(&mut self, name: &str) {
        let length = self.number(&format!("{name}, length"));
        self.annotate(name, length as usize, printable);
    }

    fn request(&mut self, command: &Command) {
        self.numbers(&["clientId", "sequenceNum"]);
        self.in_field("command", |annotator| {
            if annotator.presence_flag("target server") {
                annotator.number("target server");
            }
            let modes = ["default", "local", "follower"];
            annotator
                .byte("read mode", modes[usize::from(annotator.bytes.first().copied().unwrap_or(0)).min(2)]);
            if annotator.presence_flag("revision") {
                annotator.number("revision");
            }
            annotator.command(command);
        });
    }

    fn command(&mut self, command: &Command) {
        self.byte("command", command.name());
        match command {
            Command::Multi { commands, .. } => {
                self.number("commands");
                commands.iter().for_each(|part| self.command(part));
            }
            _ => (0..self.number("arguments")).for_each(|_| self.length_prefixed("argument")),
        }
    }

    fn reply(&mut self, answer: &Answer) {
        self.number("sequenceNum");
        self.in_field("answer", |annotator| match answer {
            Answer::Done(response) => {
                annotator.byte("answer", "done");
                annotator.response(response);
            }
            Answer::NotLeader(_) => annotator.leader_hint("not the leader"),
            Answer::LeadershipLost(_) => annotator.leader_hint("leadership lost"),
            Answer::Busy => annotator.byte("answer", "busy"),
        });
    }

    fn leader_hint(&mut self, answer: &str) {
        self.byte("answer", answer);
        if self.presence_flag("leader hint") {
            self.number("leader hint");
        }
    }

    fn response(&mut self, response: &Response) {
        let kind = match response {
            Response::Ok => "OK",
            Response::Nil => "nil",
            Response::No => "no",
            Response::Yes => "yes",
            Response::Value(_) => "a value",
            Response::Count(_) => "a number",
            Response::List(_) => "a list",
            Response::Error(_) => "an error",
            Response::Lasts(None) => "no expiry",
            Response::Lasts(_) => "time to live",
            Response::Each(_) => "several",
        };
        self.byte("response", kind);
        match response {
            Response::Value(_) => self.length_prefixed("value"),
            Response::Count(_) => drop(self.number("number, modulo 2⁶⁴")),
            Response::List(_) => (0..self.number("values")).for_each(|_| self.length_prefixed("value")),
            Response::Error(error) => {
                self.byte("error", error.code.to_string());
                self.length_prefixed("message");
            }
            Response::Lasts(Some(_)) => drop(self.number("in µs")),
            Response::Each(each) => {
                self.number("responses");
                each.iter().for_each(|one| self.response(one));
            }
            Response::Ok | Response::Nil | Response::No | Response::Yes | Response::Lasts(None) => {}
        }
    }

    fn watch(&mut self) {
        self.numbers(&["clientId", "watch", "after"]);
        self.in_field("watched", |annotator| {
            annotator.flag("by prefix");
            annotator.length_prefixed("name");
        });
    }

    fn watch_report(&mut self, report: &Report) {
        self.numbers(&["watch", "after", "upto"]);
        self.in_field("changes", |annotator| {
            if annotator.presence_flag("compacted") {
                annotator.number("compacted up to");
            }
            annotator.number("changes");
            report.told.iter().for_each(|_| annotator.change());
        });
    }

    fn change(&mut self) {
        self.number("revision");
        self.length_prefixed("key");
        if !self.presence_flag("value") {
            return;
        }
        let kind = self.bytes.first().copied();
        self.byte("type", ["STRING", "HASH", "SET"][usize::from(kind.unwrap_or(0)).min(2)]);
        match kind {
            Some(0) => self.length_prefixed("value"),
            Some(1) => (0..2 * self.number("fields")).for_each(|_| self.length_prefixed("field or value")),
            _ => (0..self.number("members")).for_each(|_| self.length_prefixed("member")),
        }
    }

    /// Returns the parts. Unread bytes become a final part named "rest".
    fn finish(mut self) -> Vec<AnnotatedBytes> {
        if !self.bytes.is_empty() {
            self.annotate("rest", self.bytes.len(), printable);
        }
        self.parts
    }
}

/// Shows bytes as ASCII, with a dot for each unprintable one.
fn printable(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| if (0x20..0x7f).contains(byte) { char::from(*byte) } else { '·' }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::run_line;
    use crate::recording::Player;
    use crate::sim::statement::Setup;

    #[test]
    fn parts_cover_every_byte_and_match_the_fields() {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in [
            "c1: WATCH x",
            "c1: SET x 1",
            "c1: HSET h k:1",
            "c1: MULTI SET x 2; GET x EXEC",
            "c1: KEYS",
            "c1: HISTORY x",
            "c1: INCR h",
            "c1: TTL x",
            "c2: GET x @S1 local @0",
            "c2: WATCH PREFIX h @0",
            "c2: SSET ha m",
        ] {
            run_line(&mut player, line);
        }
        let mut kinds = std::collections::BTreeSet::new();
        for _ in 0..2_000 {
            player.step();
            for packet in player.events().last().into_iter().flat_map(|event| event.sent()) {
                let parts = parts(packet);
                assert!(parts.iter().all(|part| part.name != "rest"), "{parts:?}");
                let bytes: Vec<u8> = parts.iter().flat_map(|part| part.bytes.clone()).collect();
                assert_eq!(bytes, encode(&packet.body));
                for name in ["term", "prevLogIndex", "leaderCommit", "matchIndex", "conflictIndex"] {
                    if let Some(crate::raft::message::Field::Number(value)) = packet.field(name) {
                        let part = parts.iter().find(|part| part.name == name).unwrap();
                        assert_eq!(part.value, value.to_string(), "{parts:?}");
                    }
                }
                let fields = crate::ui::view::inspector::packet::fields(packet);
                let is_part = |field: &str| parts.iter().any(|part| part.field == field);
                for (name, _) in &fields {
                    assert!(is_part(name), "{name} has bytes: {parts:?}");
                }
                kinds.insert(packet.kind());
            }
        }
        assert!(kinds.len() >= 8, "{kinds:?}");
    }
}
