//! The controls around the ring: the seat, the menus and the buttons for faults. Each of them sends a command.

pub mod action_list;
pub mod actions;
pub mod faults;
pub mod menu;
pub mod network;
pub mod recurring_faults;
pub mod repair;
pub mod rewiring;
pub mod schedule;
pub mod set_button;
pub mod timers;
pub mod zone;

use crate::facts::{highest_index, seated_servers};
use crate::features::commands::action::Command;
use crate::features::guide;
use crate::features::log_editor;
use crate::features::screen;
use crate::features::story::notes;
use crate::model::action::{Action, SeekAction};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::model::msg::Effect;
use crate::model::page::{Page, RunPage};
use crate::model::run::Run;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Setting;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Statement;
use crate::story::Scene;
use crate::words;
use crate::words::language::phrase;

/// The number of servers from which adding one has to be typed.
const MAX_SEATED_SERVERS: usize = 9;

/// Returns the server that the seat adds; `None` if there is no room for one.
pub fn next_server(run: &Run) -> Option<ServerId> {
    let next = run.commands.unused_server(&run.timeline.frame().cluster);
    let drawn = seated_servers(&run.timeline.frame().cluster).count()
        + run.commands.waiting_servers(&run.timeline).len();
    (drawn < MAX_SEATED_SERVERS && next.0 <= MAX_SERVERS).then_some(next)
}

/// Returns the learners that lack a part of the log, each with the percentage that it has.
pub fn filling_servers(run: &Run) -> Vec<(ServerId, u64)> {
    let cluster = &run.timeline.frame().cluster;
    let percent = |id: &ServerId| {
        let held = cluster.machines.get(id)?.host.as_ref()?.server.log.last_index();
        Some((*id, 100 * held.0 / highest_index(cluster).0.max(1))).filter(|(_, percent)| *percent < 100)
    };
    words::configuration(cluster).into_iter().flat_map(|it| &it.learners).filter_map(percent).collect()
}

/// Returns whether the stage shows the user's own run, outside lessons, scenarios and embeds.
pub fn is_free_play(page: &Page) -> bool {
    page.policy().offers_setup() && page.unmodified_scenario().is_none()
}

/// Returns whether the page shows the past of the user's own run, and so offers the way back to now.
pub fn is_in_own_past(page: &RunPage) -> bool {
    page.run.timeline.now() < page.run.timeline.latest()
        && way_on(page).is_some_and(|(_, msg)| msg == Action::Seek(SeekAction::Latest))
}

/// Returns the button for a user's own run in which nothing new would happen: it is in the past, or its timers are off.
/// `None` otherwise, and where a lesson, a scenario or a script leads the way.
pub fn way_on(page: &RunPage) -> Option<(&'static str, Action)> {
    let cluster = &page.run.timeline.frame().cluster;
    let has_lines_left = page.run.script.as_ref().is_some_and(|script| script.next().is_some());
    let is_led = notes::are_told(page) || has_lines_left;
    if is_led || !page.surface.offers_detours() || page.services.live.is_some() {
        None
    } else if page.run.timeline.now() < page.run.timeline.latest() && page.lesson().is_none() {
        Some((phrase!("stage.back_to_now").text(), Action::Seek(SeekAction::Latest)))
    } else {
        let lacks_timers = !cluster.settings.timers && needs_timers(cluster);
        let start = Action::Command(Command::Remedy(vec![Statement::Set(vec![Setting::Timers(true)])]));
        (lacks_timers && !page.is_staged() && page.policy().allows(&start))
            .then(|| (phrase!("stage.start_timers").text(), start))
    }
}

/// Returns whether only a timer would move things on: nobody can commit, or the followers wait for a heartbeat.
fn needs_timers(cluster: &Cluster) -> bool {
    let commit_index = |machine: &Machine| Some(machine.host.as_ref()?.server.commit_index);
    let Some(leader) = Scene::of(cluster).working_leader() else { return true };
    let committed = commit_index(&cluster.machines[&leader]);
    let lags = |(id, machine): (&ServerId, &Machine)| {
        cluster.can_talk(leader, *id) && commit_index(machine) < committed
    };
    cluster.network.in_flight.is_empty() && cluster.machines.iter().any(lags)
}

pub(crate) fn open_tool(run: &mut Run, role: &mut Role, cx: &mut Context, tool: Tool) {
    if tool == Tool::Commands {
        screen::go_to_console(role, cx);
        return;
    }
    if cx.screen.tool() != Some(tool) {
        cx.effects.push(Effect::FocusRail);
    }
    if tool == Tool::Editor {
        log_editor::open(&mut run.log_editor, &run.timeline, cx.screen);
    } else if tool == Tool::Why && cx.screen.tool() != Some(tool) {
        guide::explain(run, role, cx);
    } else {
        cx.screen.open_tool(tool);
    }
}
