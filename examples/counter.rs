//! A replicated counter with its own state machine (a number), transport (channels) and storage (a list).
//!
//! Three threads each add 1 a thousand times, and all count 3,000. Run it with
//! `cargo run --example counter -- --init`.

use std::hash::{BuildHasher, RandomState};
use std::sync::atomic::{AtomicUsize, Ordering::Relaxed};
use std::sync::mpsc::{Receiver, Sender, channel};
use std::time::{Duration, Instant};

use raftarium::raft::Time;
use raftarium::replica::{Event, Packet, Replica, Settings};

const IDS: [&str; 3] = ["0", "1", "2"];
const TOTAL: u64 = 3000;

fn main() {
    if !std::env::args().any(|word| word == "--init") {
        // With a real disk, every start but the cluster's first goes on from the stored records, without the flag.
        return eprintln!("This example stores nothing between runs. Add --init to found a new cluster.");
    }
    run_all(Some(IDS[0]));
}

/// Runs the three nodes. `initialized` is the one that founds their cluster, if they are to found one.
fn run_all(initialized: Option<&str>) {
    let (links, inboxes): (Vec<_>, Vec<_>) = IDS.map(|_| channel()).into_iter().unzip();
    let (links, finished) = (&links, &AtomicUsize::new(0));
    std::thread::scope(|threads| {
        for (id, inbox) in IDS.into_iter().zip(inboxes) {
            let init = initialized == Some(id);
            threads.spawn(move || println!("node {id} counts {}", run(id, init, &inbox, links, finished)));
        }
    });
}

/// Runs one node until all have counted to the total, and returns its count.
fn run(
    id: &str,
    init: bool,
    inbox: &Receiver<Packet>,
    links: &[Sender<Packet>],
    finished: &AtomicUsize,
) -> u64 {
    let started = Instant::now();
    let now = || Time(started.elapsed().as_micros() as u64);
    let (mut count, mut disk, mut is_finished) = (0, Vec::new(), false);
    let seed = RandomState::new().hash_one(id);
    let mut node = Replica::start(id, Settings::default().founders(IDS), &disk, seed, now()).unwrap();
    if init {
        // Only on request, and never because the disk is empty: it may have been lost.
        node.initialize().unwrap();
    }
    (0..TOTAL / 3).for_each(|ticket| node.propose(ticket, &[1]));
    while finished.load(Relaxed) < IDS.len() && started.elapsed() < Duration::from_secs(120) {
        for event in node.poll(now()) {
            match event {
                // Between processes, send `packet.to_bytes()`. Raft copes with a packet that is lost.
                Event::Send { to, packet } => _ = links[to.parse::<usize>().unwrap()].send(packet),
                Event::Write { record } => {
                    disk.retain(|_| !record.replaces_all());
                    disk.push(record); // A real disk stores `record.to_bytes()`, and flushes it.
                    node.written();
                }
                Event::Apply { data, .. } => count += u64::from(data[0]),
                Event::SnapshotDue => node.snapshot(&count.to_le_bytes()),
                Event::Restore { data, .. } => count = u64::from_le_bytes(data.try_into().unwrap()),
                Event::Notice(notice) => eprintln!("node {id}: {notice}"),
                _ => {}
            }
        }
        if count >= TOTAL && !std::mem::replace(&mut is_finished, true) {
            finished.fetch_add(1, Relaxed);
        }
        if let Ok(packet) = inbox.recv_timeout(Duration::from_micros((node.next_deadline() - now()).0)) {
            node.receive(packet, now()).unwrap_or_else(|error| eprintln!("node {id}: {error}"));
        }
    }
    assert_eq!(count, TOTAL);
    count
}

#[test]
fn every_node_counts_every_command_once() {
    run_all(Some(IDS[0]));
}
