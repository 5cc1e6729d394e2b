//! Starts the timers in a presented "what if" in which nobody would ever be elected without them.

use crate::features::commands;
use crate::features::compare::presses;
use crate::features::compare::state::WhatIfAction;
use crate::features::story::find_way_back;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::recording::Player;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::story::Scene;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// The number of events within which the messages under way must elect a leader.
const MAX_FORESEEN_EVENTS: usize = 5_000;

/// Starts the timers if the open "what if" needs them, says so, and waits for the next press. Returns whether it did.
pub(crate) fn start_if_needed(run: &mut Run, role: &mut Role, cx: &mut Context) -> bool {
    let start = Statement::Set(vec![Setting::Timers(true)]);
    let policy = cx.page(run, role).policy();
    // Nobody has asked for the timers, so a refusal would only confuse.
    if policy.check_statement_locks(&start).is_err() {
        return false;
    }
    if let Some(both) = cx.page(run, role).comparison_shown() {
        if both.what_if.is_none() || !both.players.iter().any(is_stuck) {
            return false;
        }
        // The line about the "what if" names this statement.
        presses::update(&mut run.compare, policy, cx, WhatIfAction::Submit(start.to_string()));
        return cx.page(run, role).comparison_shown().is_some_and(|both| both.refusal.is_empty());
    }
    // After Undo, a step is as its lesson left it, and starting the timers would begin another "what if".
    if find_way_back(&cx.page(run, role)).is_none()
        || run.branches.is_step_again
        || !is_stuck(run.timeline.player())
    {
        return false;
    }
    commands::press(run, role, cx, [start]);
    // A refusal must not trap the clicker.
    let has_started = run.timeline.player().checked().cluster.settings.timers;
    if has_started {
        *run.timeline.segment_mut() = None;
        // A pause that counts as chosen would show its own hint in place of the remark.
        run.timeline.playback_mut().forget_choice();
        run.timeline.playback_mut().pause(Pause::Waiting);
        run.timeline.remark(phrase!("stops.timers_started").to_string());
    }
    has_started
}

/// Returns whether the timers are off, and neither a later action nor the messages under way give the run a working leader.
fn is_stuck(player: &Player) -> bool {
    let cluster = &player.checked().cluster;
    let is_at_end = player.executed_statement_count() == player.recording().acts.len();
    if !is_at_end || cluster.settings.timers {
        return false;
    }
    let mut copy = cluster.clone();
    for _ in 0..MAX_FORESEEN_EVENTS {
        if Scene::of(&copy).working_leader().is_some() {
            return false;
        }
        if !copy.step() {
            break;
        }
    }
    true
}
