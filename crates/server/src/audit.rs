//! The leader's routine check that the replay agrees with the servers, whether or not anybody watches.
//!
//! It uses a fixed share of one core. If the servers are too busy for that, it skips to the newest saved disks.

use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use super::client::Client;
use super::collector::{Collector, StartSegment};
use super::control::Instruction;
use super::routes::Shared;
use super::status::Status;
use crate::live::merge::MergeError;
use crate::raft::Micros;

const MIN_INTERVAL: Duration = Duration::from_secs(3);
const MAX_INTERVAL: Duration = Duration::from_secs(60);
/// After a check, the thread sleeps this many times as long as the check took.
const SLEEP_FACTOR: u32 = 30;
/// A replay holds every server's data in memory, so there is no check if a journal segment is larger than this.
const MAX_SEGMENT_BYTES: u64 = 8 << 20;

/// Starts the thread that checks.
pub fn spawn(shared: Arc<Shared>) {
    let runtime = tokio::runtime::Handle::current();
    thread::spawn(move || {
        let (mut replay, mut last_took) = (None, Duration::ZERO);
        loop {
            thread::sleep((last_took * SLEEP_FACTOR).clamp(MIN_INTERVAL, MAX_INTERVAL));
            let (status, began) = (runtime.block_on(shared.node.call(Status::of)), Instant::now());
            replay = check(&shared, &status, replay);
            last_took = began.elapsed();
            if replay.is_some() {
                runtime.block_on(shared.node.call(|node, _| node.replay_checks += 1));
            }
        }
    });
}

/// Continues a replay, or begins one. Returns it if it agrees with the servers so far.
fn check(shared: &Shared, status: &Status, earlier: Option<Collector>) -> Option<Collector> {
    if !status.is_leader() || shared.journal.file(status.epoch).metadata().ok()?.len() > MAX_SEGMENT_BYTES {
        return None;
    }
    // The rest of an epoch is still checked, but a replay that went on for ever would keep growing.
    let earlier = earlier.and_then(|replay| advance(shared, status, replay));
    earlier.filter(|replay| replay.first_epoch() >= status.epoch).or_else(|| {
        advance(shared, status, Collector::open(&shared.client, status, StartSegment::Newest).ok()?)
    })
}

fn advance(shared: &Shared, status: &Status, mut replay: Collector) -> Option<Collector> {
    match replay.merge_more(&shared.client, status, Micros(0)).ok()?.merged {
        Ok(()) => Some(replay),
        Err(MergeError::Full | MergeError::LateRecord | MergeError::MissingJournal) => None,
        Err(MergeError::Differs(why)) => {
            report_difference(&shared.client, status, &why);
            let _ = Instruction::Save.send(&shared.client, &status.address);
            None
        }
    }
}

/// Reports a difference to all members, because a page may be opened at any of them. It doesn't wait for them.
pub fn report_difference(client: &Client, status: &Status, why: &str) {
    for (_, contact) in status.contacts.iter().filter(|(id, _)| status.is_member(**id)) {
        let (client, address, report) =
            (client.clone(), contact.address.clone(), Instruction::ReportDifference(why.into()));
        thread::spawn(move || report.send(&client, &address));
    }
}
