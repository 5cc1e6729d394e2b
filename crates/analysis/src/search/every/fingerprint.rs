//! Fingerprints that identify equivalent states.
//!
//! They cover servers, disks, messages, cut links, and past elections, commits and answers. Timer deadlines and message
//! counters are ignored, because time doesn't pass. New fields are included by default, so at worst a state is explored
//! twice.

use std::collections::BTreeMap;
use std::fmt::{self, Write};
use std::hash::{DefaultHasher, Hash, Hasher};

use super::run::Run;
use super::scope::{Counts, Order, Scope};
use super::summary::digest;
use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::sim::network::Network;
use crate::sim::packet::{Body, Packet};

/// Server fields that are left out of the fingerprint, because they cannot distinguish states while time is frozen.
const IGNORED_FIELDS: [&str; 9] = [
    "election_deadline",
    "election_timeout",
    "options",
    "rules",
    "next_write",
    "takes_digests",
    "next_request",
    "sent",
    "numbers",
];

impl Run {
    /// Returns the fingerprint of the state, including the actions used.
    pub fn fingerprint(&self, used: &Counts, had_late: bool, scope: &Scope) -> u64 {
        let cluster = self.cluster();
        let mut text = DebugHasher { hasher: DefaultHasher::new(), depth: None };
        for (id, machine) in &cluster.machines {
            let written = match &machine.host {
                Some(host) => write!(text, "{id} {host:?}"),
                None => write!(text, "{id} {:?}", machine.disk.durable),
            };
            written.expect("a hasher takes every text");
            let is_cut = |from: &&ServerId| cluster.network.is_cut((**from).into(), (*id).into());
            cluster.machines.keys().filter(is_cut).for_each(|from| from.hash(&mut text.hasher));
        }
        (in_flight_fingerprint(&cluster.network, scope.order), used, had_late, &self.summary)
            .hash(&mut text.hasher);
        text.hasher.finish()
    }
}

/// Returns the fingerprint of all messages in flight; zero if delivery is automatic.
fn in_flight_fingerprint(network: &Network, order: Order) -> u64 {
    let packets = network.in_flight.values().map(|flight| &flight.packet);
    match order {
        Order::Settled => 0,
        Order::Links => {
            let mut links = BTreeMap::<_, Vec<u64>>::new();
            packets.for_each(|packet| {
                links.entry((packet.from, packet.to)).or_default().push(packet_fingerprint(packet))
            });
            digest(&links)
        }
        Order::Any => packets.map(|packet| packet_fingerprint(packet)).fold(0, u64::wrapping_add),
    }
}

/// Returns the fingerprint of a message's content and addressing, ignoring its id.
pub(super) fn packet_fingerprint(packet: &Packet) -> u64 {
    let mut body = packet.body.clone();
    match &mut body {
        Body::Server(Message::AppendEntries(request)) => request.number = 0,
        Body::Server(Message::AppendEntriesReply(reply)) => reply.number = 0,
        _ => {}
    }
    digest(&(packet.from, packet.to, body))
}

/// Hashes a server's `Debug` output, skipping [`IGNORED_FIELDS`].
struct DebugHasher {
    hasher: DefaultHasher,
    /// The bracket depth inside an ignored field, or `None` outside of one.
    depth: Option<i32>,
}

impl fmt::Write for DebugHasher {
    fn write_str(&mut self, part: &str) -> fmt::Result {
        if let Some(depth) = &mut self.depth {
            if *depth > 0 || !matches!(part, ", " | " }") {
                let count =
                    |brackets: &[u8]| part.bytes().filter(|byte| brackets.contains(byte)).count() as i32;
                *depth += count(b"([{") - count(b")]}");
                return Ok(());
            }
            self.depth = None;
        }
        if IGNORED_FIELDS.contains(&part) {
            self.depth = Some(0);
        } else {
            self.hasher.write(part.as_bytes());
        }
        Ok(())
    }
}
