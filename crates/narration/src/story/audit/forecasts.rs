//! Tests what the stage says about the future, by playing it in a copy of the cluster.

use std::collections::BTreeSet;

use super::claims::Slots;
use super::facts::{Facts, request_key};
use super::{Moment, require};
use crate::raft::{Micros, ServerId, Time};
use crate::sim::cluster::Cluster;
use crate::sim::event::EventDetail;
use crate::sim::settings::Setting;
use crate::sim::statement::{ClientId, Operation, ReadMode, Statement};
use crate::store::Command;
use crate::story::sides::sides;
use crate::story::{Action, Offer, offer};
use crate::words::language::{Phrase, phrase};

/// The number of election timeouts within which a write must succeed.
const MAX_TIMEOUTS: u64 = 20;
/// The lowest id of the clients that write to a copy of the cluster. The visitor's clients have lower ids.
const FIRST_CLIENT: u32 = 100;

/// What a sentence says about a new write.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Forecast {
    /// The write is saved even if `after_crashes` running voters crash first, no matter which ones.
    Saves {
        after_crashes: usize,
    },
    /// The write isn't saved if `after_crashes` running voters crash first, no matter which ones.
    Stalls {
        after_crashes: usize,
    },
    /// The write is saved if it is sent to a leader among these servers.
    SavesAt(Vec<ServerId>),
    StallsAt(Vec<ServerId>),
    /// The write is saved if this server crashes first.
    SavesWithout(ServerId),
    StallsWithout(ServerId),
    /// These servers get all saved entries once they are started.
    CatchUp(Vec<ServerId>),
    /// Another server runs and hears this leader.
    IsCopiedBy(ServerId),
}

/// Returns the forecasts of a moment, each with its sentence.
pub(super) fn list(moment: &Moment) -> Vec<(Forecast, String)> {
    let of_phrase = |phrase: &Phrase| Some((read(phrase)?, format!("{}: {phrase}", phrase.name)));
    let mut forecasts: Vec<(Forecast, String)> = moment.phrases().into_iter().filter_map(of_phrase).collect();
    for side in sides(moment.facts.cluster) {
        let sentence = format!("{side:?}");
        if [
            phrase!("side.can_save").text(),
            phrase!("side.can_save.later").text(),
            phrase!("side.can_elect").text(),
            phrase!("side.can_elect.later").text(),
        ]
        .contains(&side.verdict)
        {
            forecasts.push((Forecast::SavesAt(side.servers), sentence));
        } else if side.verdict == phrase!("side.cannot_save").text() {
            forecasts.push((Forecast::StallsAt(side.servers), sentence));
        }
    }
    for action in [Action::Write, Action::Crash, Action::Start] {
        let button = offer(moment.facts.cluster, action);
        forecasts.extend(read_button(&button).map(|forecast| (forecast, format!("{button:?}"))));
    }
    forecasts.sort();
    forecasts.dedup_by(|one, other| one.0 == other.0);
    forecasts
}

fn read_button(button: &Offer) -> Option<Forecast> {
    let promises = |hint: Phrase| button.hint == hint.to_string();
    let started = |it: &Statement| if let Statement::Start(id) = it { Some(*id) } else { None };
    match &button.statements[..] {
        [Statement::Kill(id)] if promises(phrase!("story.crash.hint")) => Some(Forecast::SavesWithout(*id)),
        [Statement::Kill(id)] if promises(phrase!("story.crash.stops")) => Some(Forecast::StallsWithout(*id)),
        [Statement::Ask { operation, .. }] if promises(phrase!("story.write.hint")) => {
            operation.at.map(Forecast::IsCopiedBy)
        }
        all if promises(phrase!("story.start.hint", n = all.len())) => {
            Some(Forecast::CatchUp(all.iter().filter_map(started).collect()))
        }
        _ => None,
    }
}

fn read(phrase: &Phrase) -> Option<Forecast> {
    let saves = |after_crashes| Forecast::Saves { after_crashes };
    Some(match phrase.name {
        "story.healthy"
        | "story.apart.means"
        | "story.links.means"
        | "story.split.one"
        | "card.leads"
        | "card.down.enough"
        | "card.split.two"
        | "idea.split.two"
        | "story.no_leader"
        | "story.split.no_leader" => saves(0),
        "story.spare.one" | "story.spare.more" => saves(1),
        "story.spare.two" => saves(2),
        "story.spare.three" => saves(3),
        "story.spare" | "story.spare.further" => saves(Slots(phrase).number("n")),
        "story.stuck"
        | "story.deadlock"
        | "story.disks_full"
        | "story.too_few"
        | "story.too_few.voters"
        | "story.no_voter_runs"
        | "story.too_few.links"
        | "story.split.none"
        | "story.none_runs"
        | "story.loss.all"
        | "card.down.too_few" => Forecast::Stalls { after_crashes: 0 },
        "story.spare.none" | "story.spare.pair" => Forecast::Stalls { after_crashes: 1 },
        "story.apart.old" => Forecast::StallsAt(vec![Slots(phrase).server("s")]),
        _ => return None,
    })
}

/// Tests a forecast in copies of the cluster. While messages may be lost or are held, a forecast that promises a saved
/// write fails without being tried.
pub(super) fn check(facts: &Facts, forecast: &Forecast, sentence: &str) -> Result<(), String> {
    let all: Vec<ServerId> = facts.cluster.machines.keys().copied().collect();
    let (is_promised, crashes, asked) = match forecast {
        Forecast::Saves { after_crashes } => (true, *after_crashes, &all),
        Forecast::Stalls { after_crashes } => (false, *after_crashes, &all),
        Forecast::SavesAt(servers) => (true, 0, servers),
        Forecast::StallsAt(servers) => (false, 0, servers),
        Forecast::SavesWithout(id) | Forecast::StallsWithout(id) => {
            let is_promised = matches!(forecast, Forecast::SavesWithout(_));
            let mut copy = facts.cluster.clone();
            copy.act(&Statement::Kill(*id)).map_err(|why| why.to_string())?;
            return require_button(facts, is_promised, can_write(copy, &all) == is_promised, sentence);
        }
        Forecast::CatchUp(servers) => {
            return require_button(facts, true, do_catch_up(facts, servers), sentence);
        }
        Forecast::IsCopiedBy(leader) => {
            let is_heard = facts.running.iter().any(|it| it.id != *leader && !facts.is_cut(*leader, it.id));
            return require_button(facts, true, facts.runs(*leader) && is_heard, sentence);
        }
    };
    require(!is_promised || !facts.is_left_to_chance(), || format!("a promise against chance: {sentence}"))?;
    let voters: Vec<ServerId> = facts.all_voters().into_iter().filter(|id| facts.runs(*id)).collect();
    for set in (0..1u32 << voters.len()).filter(|set| set.count_ones() as usize == crashes) {
        let crashed: Vec<ServerId> =
            (0..voters.len()).filter(|at| set >> at & 1 == 1).map(|at| voters[at]).collect();
        let mut copy = facts.cluster.clone();
        crashed.iter().try_for_each(|id| copy.act(&Statement::Kill(*id))).map_err(|why| why.to_string())?;
        require(can_write(copy, asked) == is_promised, || {
            format!("a false forecast: {sentence} (crashing {crashed:?})")
        })?;
    }
    Ok(())
}

/// Requires that a button's hint has come true, and that chance has no say if it promises progress.
fn require_button(facts: &Facts, is_progress: bool, is_true: bool, button: &str) -> Result<(), String> {
    require(is_true && !(is_progress && facts.is_left_to_chance()), || format!("a false hint: {button}"))
}

/// Starts crashed servers in a copy, and returns whether they apply all that is applied by now.
fn do_catch_up(facts: &Facts, servers: &[ServerId]) -> bool {
    let mut copy = facts.cluster.clone();
    let end = deadline(&copy, MAX_TIMEOUTS);
    let wanted = copy.highest_applied().0;
    if servers.iter().any(|id| copy.act(&Statement::Start(*id)).is_err()) {
        return false;
    }
    while copy.now <= end && copy.step() {
        copy.take_events();
        let has_caught_up =
            |id| copy.machines[id].host.as_ref().is_some_and(|it| it.store.applied() >= wanted);
        if servers.iter().all(has_caught_up) {
            return true;
        }
    }
    false
}

/// Returns the time that is `timeouts` maximum election timeouts after the cluster's current time.
pub(super) fn deadline(cluster: &Cluster, timeouts: u64) -> Time {
    cluster.now + Micros(timeouts * cluster.settings.server.election_timeout.1.0)
}

/// Returns whether a write is applied within `MAX_TIMEOUTS` election timeouts, with the timers on. Each server in
/// `asked` is sent a write as soon as it leads, and another write after every election timeout.
pub(super) fn can_write(mut cluster: Cluster, asked: &[ServerId]) -> bool {
    let (end, mut written) = (deadline(&cluster, MAX_TIMEOUTS), BTreeSet::new());
    cluster.act(&Statement::Set(vec![Setting::Timers(true)])).expect("timers can always be on");
    while cluster.now <= end {
        let round = cluster.now.0 / cluster.settings.server.election_timeout.1.0;
        for id in asked {
            let server = cluster.machines[id].host.as_ref().map(|host| &host.server);
            if server.is_some_and(|it| it.is_leader() && written.insert((*id, it.current_term, round))) {
                let command = Command::Incr { key: b"forecast".to_vec(), by: 1 };
                let operation = Operation { command, at: Some(*id), how: ReadMode::AsSet, revision: None };
                let client = ClientId(FIRST_CLIENT + written.len() as u32);
                cluster.act(&Statement::Ask { client, operation }).expect("the server exists");
            }
        }
        if !cluster.step() {
            return false;
        }
        let is_ours = |news: &EventDetail| matches!(news, EventDetail::Applied { payload, .. } if request_key(payload).is_some_and(|key| key.0 > FIRST_CLIENT));
        if cluster.take_events().iter().flat_map(|event| &event.news).any(is_ours) {
            return true;
        }
    }
    false
}
