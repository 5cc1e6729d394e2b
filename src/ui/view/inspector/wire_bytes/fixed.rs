//! Annotates a message in the alternative fixed-width encoding, [`Compat`].

use crate::raft::log::{Entry, Payload};
use crate::raft::message::Message;
use crate::sim::packet::{Body, Packet};
use crate::store::compat::Compat;
use crate::ui::view::inspector::wire_bytes::{AnnotatedBytes, Annotator, printable};

/// Annotates a client's SET or GET, or the JOIN of an entry that adds a server. Returns `None` for other
/// messages.
pub fn fixed_parts(packet: &Packet) -> Option<Vec<AnnotatedBytes>> {
    let (command, field) = match &packet.body {
        Body::Request(request) => (Compat::of(&request.operation.command)?, "command"),
        Body::Server(Message::AppendEntries(append)) => (append.entries.iter().find_map(join)?, "entries"),
        _ => return None,
    };
    let bytes = command.encode();
    let mut annotator = Annotator { bytes: &bytes, parts: Vec::new(), field: Some(field) };
    annotator.compat();
    Some(annotator.finish())
}

/// Converts an entry that adds a learner to a JOIN. The server's name doubles as its address.
fn join(entry: &Entry) -> Option<Compat> {
    let Payload::Configuration(configuration) = &entry.payload else { return None };
    let name = configuration.learners.last()?.to_string().into_bytes();
    Some(Compat::Join { id: name.clone(), address: name })
}

impl Annotator<'_> {
    /// Reads one command. Lengths and numbers are 32-bit little-endian.
    fn compat(&mut self) {
        let code = self.bytes.first().copied();
        self.byte(
            "code",
            match code {
                Some(1) => "SET",
                Some(2) => "GET",
                _ => "JOIN",
            },
        );
        match code {
            Some(1) => {
                self.fixed_bytes("key");
                self.fixed_bytes("value");
                self.fixed_number("TTL in ms, 0 for none");
            }
            Some(2) => self.fixed_bytes("key"),
            _ => {
                self.fixed_bytes("server id");
                self.fixed_bytes("address");
            }
        }
    }

    fn fixed_bytes(&mut self, name: &str) {
        let length = self.fixed_number(&format!("length of {name}"));
        self.annotate(name, length as usize, printable);
    }

    fn fixed_number(&mut self, name: &str) -> u32 {
        let number =
            self.bytes.iter().take(4).rev().fold(0, |number: u32, byte| number << 8 | u32::from(*byte));
        self.annotate(name, 4, |_| number.to_string());
        number
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::play_lines;

    #[test]
    fn entry_that_adds_a_server_is_shown_as_a_join() {
        let player = play_lines(3, ["set timers=off fsync=0ms", "timeout S1", "settle", "add S4"]);
        let sent: Vec<_> = player.events().iter().flat_map(|event| event.sent()).collect();
        let parts = sent.iter().rev().find_map(|packet| fixed_parts(packet)).unwrap();
        let bytes: Vec<u8> = parts.into_iter().flat_map(|part| part.bytes).collect();
        assert_eq!(bytes, *b"\x03\x02\0\0\0S4\x02\0\0\0S4");
    }
}
