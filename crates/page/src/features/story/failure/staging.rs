//! Records a found run so that it can be watched.
//!
//! The search gives messages a latency of an hour and delivers them by hand. On the screen they would wait beside their senders and
//! then jump. Here each message travels for exactly as long as the run needs, and a message that the run never uses gets lost.

use std::collections::BTreeMap;

use super::captions::Caption;
use super::found_run::FoundRun;
use super::harm::describe_overwrite;
use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::sim::packet::{MessageId, Pattern};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;

/// The latencies to try, in order. A run that depends on a lease or a lifetime may need a short one.
const LATENCIES: [Micros; 3] = [Micros::millis(10), Micros::millis(1), Micros(10)];

/// Returns a player at the end of the run, with the captions as notes; `None` if the run doesn't work with any latency.
pub(super) fn record(run: &FoundRun, captions: &[Caption]) -> Option<Player> {
    LATENCIES.into_iter().find_map(|latency| record_with(latency, run, captions))
}

fn record_with(latency: Micros, run: &FoundRun, captions: &[Caption]) -> Option<Player> {
    let steps = spread_steps(run, latency)?;
    let arrivals = plan_arrivals(&steps, latency);
    let mut setup = run.setup.clone();
    setup.settings.set(Setting::Latency(latency, latency)).ok()?;
    let mut player = Player::new(setup).ok()?;
    add_notes(&mut player, captions, 0, false)?;
    for (position, (at, statement)) in steps.into_iter().enumerate() {
        if position < run.steps.len() && player.checked().witness.violated(run.harm) {
            return None;
        }
        if position > 0 {
            player.run_to(player.now() + Micros(latency.0 / 2));
            drop_unused(&mut player, &arrivals, at)?;
            add_notes(&mut player, captions, position, true)?;
        }
        player.run_to(at);
        let network = &player.checked().cluster.network;
        let is_gone = matches!(&statement, Statement::Deliver(it) | Statement::Drop(it) if network.oldest(it).is_none());
        if !is_gone {
            player.act(statement).ok()?;
        }
        delay_early(&mut player, &arrivals)?;
        add_notes(&mut player, captions, position + 1, false)?;
    }
    let end = player.checked();
    let is_complete = run.aftermath.is_empty() || describe_overwrite(run, end).is_some();
    (end.witness.violated(run.harm) && is_complete).then_some(player)
}

/// Returns the steps at least `latency` apart, with their messages named by number.
fn spread_steps(run: &FoundRun, latency: Micros) -> Option<Vec<(Time, Statement)>> {
    let mut steps: Vec<(Time, Statement)> = Vec::new();
    let mut previous = Time(0);
    for ((at, statement), (event, _)) in run.steps.iter().chain(&run.aftermath).zip(run.replay_all()?) {
        let message = event.handled.map(|packet| Pattern::Number(packet.id));
        let statement = match statement {
            Statement::Deliver(_) => Statement::Deliver(message?),
            Statement::Duplicate(_) => Statement::Duplicate(message?),
            Statement::Drop(_) => Statement::Drop(message?),
            other => other.clone(),
        };
        steps.push((steps.last().map_or(*at, |(last, _)| *last + latency.max(*at - previous)), statement));
        previous = *at;
    }
    Some(steps)
}

/// The last use that a run makes of a message.
struct Arrival {
    used_at: Time,
    /// When the message is due. One that is only duplicated is due after that use, and is dropped before it arrives.
    due_at: Time,
}

fn plan_arrivals(steps: &[(Time, Statement)], latency: Micros) -> BTreeMap<MessageId, Arrival> {
    let mut arrivals = BTreeMap::new();
    for (at, statement) in steps {
        if let Statement::Deliver(Pattern::Number(id)) = statement {
            arrivals.insert(*id, Arrival { used_at: *at, due_at: *at });
        } else if let Statement::Duplicate(Pattern::Number(id)) = statement {
            arrivals.insert(*id, Arrival { used_at: *at, due_at: *at + latency });
        }
    }
    arrivals
}

/// Drops the messages that no step uses from the time `next` on.
fn drop_unused(player: &mut Player, arrivals: &BTreeMap<MessageId, Arrival>, next: Time) -> Option<()> {
    for (id, _) in list_flights(player) {
        if arrivals.get(&id).is_none_or(|arrival| arrival.used_at < next) {
            player.act(Statement::Drop(Pattern::Number(id))).ok()?;
        }
    }
    Some(())
}

/// Delays the messages that would arrive before they are due.
fn delay_early(player: &mut Player, arrivals: &BTreeMap<MessageId, Arrival>) -> Option<()> {
    for (id, arrives_at) in list_flights(player) {
        if let Some(arrival) = arrivals.get(&id).filter(|arrival| arrival.due_at > arrives_at) {
            player.act(Statement::Delay(Pattern::Number(id), arrival.due_at - arrives_at)).ok()?;
        }
    }
    Some(())
}

fn list_flights(player: &Player) -> Vec<(MessageId, Time)> {
    player
        .checked()
        .cluster
        .network
        .in_flight
        .iter()
        .map(|(id, flight)| (*id, flight.packet.arrives_at))
        .collect()
}

fn add_notes(
    player: &mut Player,
    captions: &[Caption],
    played_steps: usize,
    after_drops: bool,
) -> Option<()> {
    for caption in
        captions.iter().filter(|it| it.played_steps == played_steps && it.is_about_drop == after_drops)
    {
        player.act(Statement::Note(caption.text.clone())).ok()?;
    }
    Some(())
}
