//! Decides how much time has passed while no server ran.
//!
//! The cluster's time never goes back, so one wrong calendar must not put it forward. A server therefore starts at the
//! last time that it knows, and only *claims* the time that its calendar shows. It takes the time of any server that
//! knows it, and else the latest time that a majority of the voters claims.
//!
//! Until then it [takes no part in Raft](Node::await_time). So no leader serves a key that is overdue, or grants a lock
//! that the outage would then end.
//!
//! A learner's claim doesn't count, and a joint change needs a majority of both the old and the new voters. A server of
//! an earlier release claims nothing, so the others take its time as if it had kept running.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use tokio::time::sleep;

use super::calendar::Reading;
use super::routes::Shared;
use super::status::Status;
use super::{log, peers};
use crate::live::node::Node;
use crate::raft::configuration::Configuration;
use crate::raft::quorum::Quorum;
use crate::raft::{Micros, Rules, ServerId, Time};

const ASK_INTERVAL: Duration = Duration::from_millis(50);
/// How long a majority waits for the other members. One of them may have kept running, or outvote a clock that is behind.
const MAX_WAIT_FOR_OTHERS: Duration = Duration::from_secs(2);
/// An outage up to this length isn't worth that wait.
const MAX_BRIEF_OUTAGE: Micros = Micros::millis(2000);
/// A calendar that is ahead by more than this is reported.
const MAX_SILENT_ERROR: Micros = Micros::millis(60_000);

/// Returns the time that a server claims. Without a reading, it confirms no outage.
pub(super) fn claim(known: Time, reading: Option<Reading>) -> Time {
    reading.map_or(known, |reading| reading.time_now().max(known))
}

/// Returns when the node knows the cluster's time.
pub(super) async fn confirm(shared: &Arc<Shared>) {
    let mut has_majority_since = None;
    loop {
        let own = shared.node.call(Status::of).await;
        if own.claimed_time.is_none() {
            return;
        }
        let answers = peers::ask_timed(shared, &own, own.addresses().into_iter()).await;
        let has_waited = has_majority_since.is_some_and(|it: Instant| it.elapsed() > MAX_WAIT_FOR_OTHERS);
        let reading = shared.reading;
        let decide = move |node: &mut Node, uptime| decide(node, uptime, reading, &answers, has_waited);
        has_majority_since = match shared.node.call(decide).await {
            Verdict::Confirmed(_) => return,
            Verdict::WaitsForOthers => has_majority_since.or(Some(Instant::now())),
            Verdict::NoMajority => None,
        };
        sleep(ASK_INTERVAL).await;
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Verdict {
    NoMajority,
    WaitsForOthers,
    Confirmed(Time),
}

/// Gives the node its time, if the other servers' answers allow that.
fn decide(
    node: &mut Node,
    uptime: Micros,
    reading: Option<Reading>,
    answers: &[(Status, Instant)],
    has_waited: bool,
) -> Verdict {
    let (id, known) = (node.current().server, node.time(uptime));
    if !node.awaits_time() {
        return Verdict::Confirmed(known);
    }
    let age = |at: &Instant| Micros(at.elapsed().as_micros() as u64);
    let running = answers.iter().filter(|(it, _)| it.claimed_time.is_none());
    let verdict = if let Some(time) = running.map(|(it, at)| it.time + age(at)).max() {
        Verdict::Confirmed(time)
    } else {
        // Another machine may use a voter's name.
        let is_known = |it: &Status| node.contacts().get(&it.server).map(|it| it.disk_id) == it.disk_id();
        let others = answers.iter().filter(|(it, _)| is_known(it));
        let mut claims: BTreeMap<ServerId, Time> =
            others.filter_map(|(it, at)| Some((it.server, it.claimed_time? + age(at)))).collect();
        claims.insert(id, claim(known, reading));
        count(node.host().server.configuration(), id, known, &claims, has_waited)
    };
    if let Verdict::Confirmed(time) = verdict {
        node.confirm_time(time, uptime);
    }
    verdict
}

/// Counts the claims, which include that of server `own`. `known` is its time without the outage.
fn count(
    configuration: &Configuration,
    own: ServerId,
    known: Time,
    claims: &BTreeMap<ServerId, Time>,
    has_waited: bool,
) -> Verdict {
    let quorum = Quorum::new(configuration, own, Rules::default());
    let Some(time) = quorum.reached(|id| claims.get(&id).copied()).flatten() else {
        return Verdict::NoMajority;
    };
    if !configuration.is_voter(own) {
        // It leaves the decision to the voters, because its list of them may be old. But a leader that was removing
        // itself may have to be elected again.
        let time = time.min(claims[&own]);
        return if has_waited { Verdict::Confirmed(time) } else { Verdict::WaitsForOthers };
    }
    let is_brief = claims.values().all(|claim| *claim <= known + MAX_BRIEF_OUTAGE);
    let is_complete = configuration.members().iter().all(|id| claims.contains_key(id));
    if is_brief || is_complete || has_waited { Verdict::Confirmed(time) } else { Verdict::WaitsForOthers }
}

/// Reports a calendar that claims a much longer outage than was confirmed.
pub(super) fn report_wrong_calendar(id: ServerId, time: Time, reading: Option<Reading>) {
    let error = claim(time, reading) - time;
    if error > MAX_SILENT_ERROR {
        log(format_args!(
            "By this machine's clock, {id} was down for {} seconds more than the other servers confirm. It goes by \
             their time; check the machines' clocks.",
            error.0 / 1_000_000
        ));
    }
}

#[cfg(test)]
mod tests {
    use super::Verdict::{Confirmed, NoMajority, WaitsForOthers};
    use super::*;

    fn hours(n: u64) -> Time {
        Time(n * 3_600_000_000)
    }

    /// Counts at S1. The claims are in hours.
    fn verdict(configuration: &Configuration, claims: &[(u16, u64)], has_waited: bool) -> Verdict {
        let claims = claims.iter().map(|(id, time)| (ServerId(*id), hours(*time))).collect();
        count(configuration, ServerId(1), Time(0), &claims, has_waited)
    }

    #[test]
    fn a_minority_of_wrong_clocks_is_outvoted_in_both_directions() {
        let (three, five) = (Configuration::of_voters(3), Configuration::of_voters(5));
        assert_eq!(verdict(&three, &[(1, 48)], true), NoMajority);
        assert_eq!(verdict(&three, &[(1, 48), (2, 1)], true), Confirmed(hours(1)));
        assert_eq!(verdict(&three, &[(1, 48), (2, 1), (3, 0)], false), Confirmed(hours(1)));
        assert_eq!(verdict(&three, &[(1, 0), (2, 1), (3, 1)], false), Confirmed(hours(1)));
        assert_eq!(verdict(&five, &[(1, 48), (2, 48)], true), NoMajority);
        assert_eq!(verdict(&five, &[(1, 48), (2, 48), (3, 1)], true), Confirmed(hours(1)));
    }

    #[test]
    fn only_a_long_outage_waits_for_the_other_members() {
        let three = Configuration::of_voters(3);
        assert_eq!(verdict(&three, &[(1, 0), (2, 1)], false), WaitsForOthers);
        assert_eq!(verdict(&three, &[(1, 0), (2, 0)], false), Confirmed(Time(0)));
    }

    #[test]
    fn learners_confirm_nothing_and_a_joint_change_needs_both_majorities() {
        let ids = |ids: &[u16]| ids.iter().copied().map(ServerId).collect();
        let learners = Configuration { learners: ids(&[4, 5]), ..Configuration::of_voters(3) };
        assert_eq!(verdict(&learners, &[(1, 48), (4, 48), (5, 48)], true), NoMajority);
        let joint = Configuration { outgoing: Some(ids(&[3, 4, 5])), ..Configuration::of_voters(3) };
        assert_eq!(verdict(&joint, &[(1, 48), (2, 48), (3, 48)], true), NoMajority);
        assert_eq!(verdict(&joint, &[(1, 48), (2, 48), (3, 48), (4, 1)], true), Confirmed(hours(1)));
    }

    #[test]
    fn a_server_that_does_not_vote_follows_no_single_clock() {
        let old = Configuration { voters: [ServerId(2)].into(), ..Configuration::default() };
        assert_eq!(verdict(&old, &[(1, 1), (2, 48)], false), WaitsForOthers);
        assert_eq!(verdict(&old, &[(1, 1), (2, 48)], true), Confirmed(hours(1)));
        assert_eq!(verdict(&Configuration::default(), &[(1, 1), (2, 1)], true), NoMajority);
    }
}
