//! The bytes of packets and records: damage, other versions, and the specimens that every release must read.

use std::fs;
use std::path::PathBuf;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use raftarium::raft::Time;
use raftarium::replica::{
    FORMAT_VERSION, FormatError, MAX_PACKET_BYTES, Packet, ReceiveError, Record, Replica,
};

use super::world::{World, settings};
use crate::long_runs::sized;

/// Plays a run that has every kind of packet and entry.
fn varied_run() -> World {
    let mut world = World::new(3, settings(0).snapshot_every(3), 1);
    for node in 0..2 {
        world.start(node);
        world.replica(node).greet(["b", "a"][node]).unwrap();
    }
    (0..4).for_each(|_| _ = world.write(1));
    world.start(2);
    let added = world.request(1, |replica, ticket| replica.add_node(ticket, "c"));
    assert_eq!(world.outcome(added), Ok(()));
    world.read(1);
    world.propose_here(0);
    world.run_until_all_agree();
    world
}

/// Returns the lines of a specimen. `UPDATE=1` writes one that is missing, as for a new version of the format.
fn specimen(name: &str, current: impl FnOnce(World) -> Vec<Vec<u8>>) -> Vec<Vec<u8>> {
    let path = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("tests/specimens/library").join(name);
    if std::env::var_os("UPDATE").is_some() && !path.exists() {
        let lines = current(varied_run()).into_iter().map(|bytes| BASE64_STANDARD.encode(bytes) + "\n");
        fs::write(&path, lines.collect::<String>()).unwrap();
    }
    fs::read_to_string(path).unwrap().lines().map(|line| BASE64_STANDARD.decode(line).unwrap()).collect()
}

/// Replaces the checksum, as a sender with a bug would compute it.
fn with_checksum(mut bytes: Vec<u8>) -> Vec<u8> {
    bytes.truncate(bytes.len() - 4);
    let sum = bytes.iter().fold(0x8422_2325_u32, |sum, byte| (sum ^ u32::from(*byte)).wrapping_mul(0x1b3));
    [bytes, sum.to_le_bytes().into()].concat()
}

/// Returns copies in which one byte is changed, for each byte.
fn mutations(bytes: &[u8], mask: u8) -> impl Iterator<Item = Vec<u8>> {
    (0..bytes.len()).map(move |position| {
        let mut changed = bytes.to_vec();
        changed[position] ^= mask;
        changed
    })
}

#[test]
fn the_records_of_version_1_start_their_cluster() {
    let mut world = World::new(3, settings(0), 2);
    for (node, id) in ["a", "b", "c"].iter().enumerate() {
        world.nodes[node].disk = specimen(&format!("records-1-{id}.txt"), |run| run.nodes[node].disk.clone());
        world.start(node);
    }
    world.write(2);
    world.run_until_all_agree();
    assert_eq!(world.nodes[1].list[..5], [1, 2, 3, 4, 7]);
    assert!(world.nodes.iter().all(|node| node.restores > 0), "each specimen holds a snapshot");
    assert_eq!(world.status(0).voters().len(), 3);
    assert!(world.nodes.iter().all(|node| node.notices.is_empty() && node.errors.is_empty()));
}

#[test]
fn a_lone_founder_of_1884b4c1_goes_on_from_its_records() {
    for (name, founders) in [("alone", 0), ("listed", 1)] {
        let mut world = World::new(1, settings(founders), 2);
        world.nodes[0].disk =
            specimen(&format!("records-1884b4c1-{name}.txt"), |_| unreachable!("it exists"));
        world.start(0);
        world.write(0);
        assert_eq!((&world.nodes[0].list[..5], world.nodes[0].list.len()), (&[1, 2, 3, 4, 5][..], 6));
    }
}

#[test]
fn the_packets_of_version_1_mean_what_they_meant() {
    let mut world = World::new(3, settings(0), 2);
    world.nodes[2].disk =
        specimen("records-1-c-new.txt", |run| Vec::from_iter(run.nodes[2].first_record.clone()));
    world.start(2);
    for bytes in specimen("packets-1.txt", |run| run.sent.clone()) {
        let packet = Packet::from_bytes(&bytes).unwrap();
        assert_eq!(packet.to_bytes(), bytes);
        if &**packet.receiver() == "c" {
            world.replica(2).receive(packet, Time(0)).unwrap();
        }
    }
    world.run(1);
    assert_eq!(world.nodes[2].list, [1, 2, 3, 4, 7]);
    assert_eq!(world.status(2).voters().len(), 3);
}

#[test]
fn every_changed_or_missing_byte_is_noticed() {
    let run = varied_run();
    type Decoder = fn(&[u8]) -> bool;
    let decoders: [(&[Vec<u8>], Decoder); 2] = [
        (&run.sent, |bytes| Packet::from_bytes(bytes).is_ok()),
        (&run.nodes[0].disk, |bytes| Record::from_bytes(bytes).is_ok()),
    ];
    for (samples, is_read) in decoders {
        for bytes in samples {
            assert!(is_read(bytes));
            assert!(!mutations(bytes, 1).chain(mutations(bytes, 0x80)).any(|changed| is_read(&changed)));
            assert!(!(0..bytes.len()).any(|length| is_read(&bytes[..length])));
        }
    }
}

#[test]
fn a_later_version_and_an_oversized_packet_are_named() {
    let later = [FORMAT_VERSION + 1, 0, 0, 0, 0, 0];
    assert_eq!(Packet::from_bytes(&later).err(), Some(FormatError::Version(FORMAT_VERSION + 1)));
    assert_eq!(Record::from_bytes(&later).err(), Some(FormatError::Version(FORMAT_VERSION + 1)));
    assert_eq!(Packet::from_bytes(&vec![1; MAX_PACKET_BYTES + 1]).err(), Some(FormatError::TooLarge));
}

#[test]
fn nonsense_with_a_right_checksum_causes_no_panic() {
    let run = varied_run();
    let mut accepted = 0;
    let changes = [(1, "a", 0), (4, "b", 1), (0x7f, "b", 1), (0x80, "c", 2)];
    for (mask, id, node) in changes.into_iter().take(sized(1, changes.len())) {
        let records: Vec<Record> =
            run.nodes[node].disk.iter().map(|it| Record::from_bytes(it).unwrap()).collect();
        let changed = run.sent.iter().flat_map(|bytes| mutations(bytes, mask)).map(with_checksum);
        for packet in changed.filter_map(|bytes| Packet::from_bytes(&bytes).ok()) {
            let mut replica = Replica::start(id, settings(0), &records, 1, Time(0)).unwrap();
            accepted += usize::from(replica.receive(packet, Time(0)).is_ok());
            drop(replica.poll(Time(1_000_000)));
        }
        for bytes in mutations(&run.nodes[node].disk[0], mask).map(with_checksum) {
            let started =
                Record::from_bytes(&bytes).map(|it| Replica::start(id, settings(0), &[it], 1, Time(0)));
            started.into_iter().flatten().for_each(|mut replica| drop(replica.poll(Time(1_000_000))));
        }
    }
    assert!(accepted > sized(100, 1000), "only {accepted} packets reached a node");
}

#[test]
fn a_misdirected_or_repeated_packet_is_refused() {
    let mut world = World::running(3, settings(3));
    let packets = world.sent.iter().rev().map(|bytes| Packet::from_bytes(bytes).unwrap());
    let packet = packets.filter(|packet| &**packet.receiver() == "a").nth(3).unwrap();
    let sender = packet.sender().clone();
    assert_eq!(world.replica(1).receive(packet.clone(), Time(0)), Err(ReceiveError::Misdirected("a".into())));
    assert_eq!(world.replica(0).receive(packet, Time(0)), Err(ReceiveError::Repeated(sender)));
}
