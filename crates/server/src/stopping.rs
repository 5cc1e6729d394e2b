//! Ends a server so that every request which it has taken gets its answer, and every other one a refusal.
//!
//! Client libraries send a command again if its connection closes without an answer. A write would then count twice.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

use tokio::time::{sleep, timeout};

use super::log;
use super::routes::Shared;
use crate::live::gateway::Failure;
use crate::live::journal::Admin;
use crate::live::node::Node;
use crate::raft::server::Role;
use crate::raft::{Micros, ServerId};

const MAX_HANDOVER_TIME: Duration = Duration::from_secs(3);
/// How long open requests may take before they are answered with "outcome unknown".
const MAX_REQUEST_TIME: Duration = Duration::from_secs(4);
/// When the server ends even if a client hasn't read its answers. Docker would kill it after ten seconds.
pub const MAX_STOP_TIME: Duration = Duration::from_secs(9);
/// A pipeline counts as complete once its client has been silent for this long.
const MIN_SILENCE: Duration = Duration::from_millis(300);
const POLL_INTERVAL: Duration = Duration::from_millis(5);

/// The connections that are in the middle of a request or an answer.
#[derive(Clone, Debug, Default)]
pub struct Clients {
    /// When a pipeline last ran dry, or `None` if none has.
    finished_at: Arc<Mutex<Option<Instant>>>,
}

/// Keeps a server that is stopping from ending while it lives.
#[derive(Debug)]
pub struct Busy {
    clients: Clients,
    is_pipeline: bool,
}

impl Clients {
    pub fn busy(&self) -> Busy {
        Busy { clients: self.clone(), is_pipeline: false }
    }

    /// Like [`busy`](Clients::busy), for a client that may send more before it reads its answers.
    pub(crate) fn busy_with_pipeline(&self) -> Busy {
        Busy { clients: self.clone(), is_pipeline: true }
    }

    /// Returns for how long no pipeline has been busy, or `None` if any connection is.
    fn silence(&self) -> Option<Duration> {
        let finished_at = *self.finished_at.lock().unwrap_or_else(PoisonError::into_inner);
        (Arc::strong_count(&self.finished_at) == 1)
            .then(|| finished_at.map_or(Duration::MAX, |at| at.elapsed()))
    }
}

impl Drop for Busy {
    fn drop(&mut self) {
        if self.is_pipeline {
            *self.clients.finished_at.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
        }
    }
}

/// Refuses new requests, and returns once the open ones are answered and the process may end.
pub async fn drain(shared: &Shared, hands_over: bool) {
    let wait_until = async |limit, holds: fn(&Node) -> bool| {
        let poll = async {
            while !shared.node.call(move |node, _| holds(node)).await {
                sleep(POLL_INTERVAL).await;
            }
        };
        let _ = timeout(limit, poll).await;
    };
    let (began, patience) = (Instant::now(), Micros(MAX_REQUEST_TIME.as_micros() as u64));
    shared.node.call(move |node, _| node.close_gateway(Failure::Stopping, patience)).await;
    if hands_over && let Some(successor) = shared.node.call(hand_over).await {
        log(format_args!("Handing the leadership over to {successor}."));
        // The successor may need this server's vote.
        let has_successor =
            |node: &Node| node.host().server.leader().is_some_and(|id| id != node.current().server);
        wait_until(MAX_HANDOVER_TIME, has_successor).await;
    }
    wait_until((MAX_REQUEST_TIME + MIN_SILENCE).saturating_sub(began.elapsed()), |node| {
        !node.has_open_requests()
    })
    .await;
    loop {
        sleep(POLL_INTERVAL).await;
        if shared.clients.silence().is_some_and(|silence| silence >= MIN_SILENCE)
            || began.elapsed() >= MAX_STOP_TIME
        {
            return;
        }
    }
}

/// Begins a transfer to the voter that is furthest ahead. Returns `None` if there is nothing to hand over.
fn hand_over(node: &mut Node, uptime: Micros) -> Option<ServerId> {
    let server = &node.host().server;
    let Role::Leader(leader) = &server.role else { return None };
    let voters = leader.progress.iter().filter(|(id, _)| server.configuration().is_voter(**id));
    let (&successor, _) = voters.max_by_key(|(_, progress)| (progress.match_index, progress.heard_at))?;
    node.administer(Admin::Transfer(successor), uptime).ok().map(|()| successor)
}
