//! Finds out what each request waits for.
//!
//! The time that a request spends in an outage, or before the first leader, is read from the list of outages. The rest is
//! counted here, attempt by attempt, because only an attempt's end shows whether it was in vain.

use super::outages::Outages;
use super::request::Request;
use super::spans::TimeRange;
use crate::facts;
use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;

/// What a request has waited for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitCause {
    Outage,
    FirstLeader,
    /// An earlier command, in the page or at its client.
    Turn,
    /// Its client was cut off from the leader.
    Link,
    /// No answer was on its way, so its client had to time out and ask again.
    Timeout,
    /// The cluster was working on it.
    Answer,
}

impl WaitCause {
    /// The causes that are counted for each request.
    const OWN: [WaitCause; 4] = [WaitCause::Turn, WaitCause::Link, WaitCause::Timeout, WaitCause::Answer];
}

/// A request that its client has sent, and whose answer hasn't come.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OpenRequest {
    pub client: ClientId,
    pub request: Request,
    /// When the requests were entered that wait behind it at its client.
    pub queued: ChunkedVec<Time>,
    /// When its present attempt began.
    since: Time,
    /// What that attempt waits for, as far as is known.
    cause: WaitCause,
    /// Whether the server has refused that attempt, and has named no other server to ask.
    is_refused: bool,
    /// The time before that attempt, for each of [`WaitCause::OWN`].
    times: [Micros; WaitCause::OWN.len()],
}

impl OpenRequest {
    pub fn new(client: ClientId, request: Request, outages: &Outages, now: Time) -> OpenRequest {
        let mut open = OpenRequest {
            client,
            request,
            queued: ChunkedVec::default(),
            since: request.entered_at,
            cause: WaitCause::Turn,
            is_refused: false,
            times: Default::default(),
        };
        open.count(WaitCause::Turn, outages, now);
        open
    }

    /// Notes what the present attempt waits for in this state of the cluster.
    pub fn update_cause(&mut self, cluster: &Cluster) {
        let is_cut_off = |id: ServerId| {
            let (client, server) = (self.client.into(), id.into());
            facts::is_severed(cluster, client, server) || facts::is_severed(cluster, server, client)
        };
        let is_silent = |id| facts::running_server(cluster, id).is_none() || is_cut_off(id);
        self.cause = if cluster.leader().is_some_and(is_cut_off) {
            WaitCause::Link
        } else if self.is_refused || self.request.server.is_some_and(is_silent) {
            WaitCause::Timeout
        } else {
            WaitCause::Answer
        };
    }

    pub fn record_refusal(&mut self, cluster: &Cluster) {
        self.is_refused = true;
        self.update_cause(cluster);
    }

    /// Ends the present attempt of a call, which got an answer unless it `has_timed_out`.
    pub fn end_attempt(&mut self, call: &Call, has_timed_out: bool, cluster: &Cluster, outages: &Outages) {
        let cause = if has_timed_out { self.blame_timeout(call, cluster) } else { WaitCause::Answer };
        self.count(cause, outages, cluster.now);
        self.is_refused = false;
    }

    fn blame_timeout(&mut self, call: &Call, cluster: &Cluster) -> WaitCause {
        let leader = cluster.leader().and_then(|id| facts::running_server(cluster, id));
        let is_being_saved =
            call.applied.is_none() && leader.is_some_and(|it| it.current_term == call.observed.appended_in);
        if self.cause == WaitCause::Link {
            WaitCause::Link
        } else if is_being_saved {
            WaitCause::Answer
        } else {
            self.request.has_idled_after_refusal |= self.is_refused && !cluster.settings.quick_retry;
            WaitCause::Timeout
        }
    }

    /// Returns the request as it is at the time `now`.
    pub fn to_request(&self, outages: &Outages, now: Time) -> Request {
        let mut copy = OpenRequest { queued: ChunkedVec::default(), ..*self };
        copy.count(self.cause, outages, now);
        Request { took: now - self.request.entered_at, ..copy.request }
    }

    /// Blames the time since the present attempt began on a cause, unless the cluster couldn't save then.
    fn count(&mut self, cause: WaitCause, outages: &Outages, now: Time) {
        let time = measure_uptime(outages, TimeRange { from: self.since, to: now });
        self.since = now;
        for (known, total) in WaitCause::OWN.into_iter().zip(&mut self.times).filter(|(it, _)| *it == cause) {
            total.0 += time.0;
            if *total > self.request.own_time {
                (self.request.own_cause, self.request.own_time) = (known, *total);
            }
        }
    }
}

/// Returns how much of a range lies before the first leader, and how much in outages.
pub(super) fn measure_downtime(outages: &Outages, range: TimeRange) -> (Micros, Micros) {
    let start = TimeRange::up_to(outages.first_leader_at().unwrap_or(range.to));
    let measure = |time: TimeRange| time.within(range).unwrap_or_default().length();
    (measure(start), Micros(outages.list(range, range.to).map(|outage| measure(outage.time).0).sum()))
}

/// Returns how much of a range lies neither before the first leader nor in an outage.
pub(super) fn measure_uptime(outages: &Outages, range: TimeRange) -> Micros {
    let (start, down) = measure_downtime(outages, range);
    Micros(range.length().0.saturating_sub(start.0 + down.0))
}
