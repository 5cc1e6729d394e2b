//! Translates buttons and shortcuts into statements.

use crate::base::selection::Selection;
use crate::features::commands::action::{Command, UserAction};
use crate::features::stage::action_list;
use crate::features::stage::set_button::NextSetCommand;
use crate::model::action::{Action, SelectableKind};
use crate::model::page::RunPage;
use crate::model::policy::Policy;
use crate::model::run::Run;
use crate::sim::statement::{Ends, Party, Statement};
use crate::words::language::phrase;

/// Returns the statements for a user action, or a message that explains why there are none.
pub fn statements(page: &RunPage, action: UserAction) -> Result<Vec<Statement>, &'static str> {
    let cluster = &page.run.timeline.frame().cluster;
    let missing = match action {
        // In the past, a heal that changes nothing would still create a branch.
        UserAction::Heal if !cluster.network.any_cut() => return Err(phrase!("keys.no_cut").text()),
        UserAction::Heal => return Ok(vec![Statement::Heal(None)]),
        UserAction::AddServer => return Ok(vec![add_next_server(page.run)]),
        UserAction::SetX => return Ok(vec![NextSetCommand::of(page).statement()]),
        UserAction::CutOrCopy => phrase!("keys.no_link"),
        UserAction::Hold | UserAction::Delay | UserAction::Deliver | UserAction::Drop => {
            phrase!("keys.no_message")
        }
        UserAction::CrashOrStart
        | UserAction::TimeOut
        | UserAction::Isolate
        | UserAction::PauseOrResume
        | UserAction::SlowClock
        | UserAction::Snapshot
        | UserAction::MakeLeader
        | UserAction::Promote
        | UserAction::Remove => phrase!("keys.no_server"),
    };
    // Return the statements even if the action is disabled: when they are refused, the refusal tells the user why.
    let mut listed = page.run.selection.into_iter().flat_map(|it| action_list::of_selection(cluster, it));
    listed.find(|it| it.key == Some(action)).map(|it| it.statements).ok_or(missing.text())
}

/// Returns the action of *Add a server*.
pub fn add_server(run: &Run) -> Action {
    Command::Pressed(add_next_server(run)).into()
}

fn add_next_server(run: &Run) -> Statement {
    let server = run.commands.unused_server(&run.timeline.frame().cluster);
    Statement::Add { server, learner: false, at: None }
}

/// Returns whether an action is allowed, also if it stands for statements that only the cluster and the selection reveal.
pub fn is_offered(page: &RunPage, policy: &Policy, action: &Action) -> bool {
    let implied = match action {
        Action::Command(Command::Shortcut(action)) => statements(page, *action).unwrap_or_default(),
        _ => Vec::new(),
    };
    policy.allows(action) && policy.allows_all(&implied)
}

/// Returns the link or message after the selected one, wrapping around.
pub(crate) fn next_selection(run: &Run, kind: SelectableKind) -> Option<Selection> {
    let cluster = &run.timeline.frame().cluster;
    let all: Vec<Selection> = match kind {
        SelectableKind::Message => {
            cluster.network.in_flight.keys().copied().map(Selection::Message).collect()
        }
        SelectableKind::Link => links(run),
    };
    let index = all.iter().position(|one| run.selection == Some(*one));
    let next = index.map_or(0, |index| index + 1);
    all.get(next).or(all.first()).copied()
}

/// Returns the links of the selected server, of the selected link's first end, or else of the first server.
fn links(run: &Run) -> Vec<Selection> {
    let machines = &run.timeline.frame().cluster.machines;
    let of_link = match run.selection {
        Some(Selection::Link(Ends { from: Party::Server(id), .. })) => Some(id),
        _ => None,
    };
    let Some(one) = run.selection.and_then(Selection::server).or(of_link).or(machines.keys().next().copied())
    else {
        return vec![];
    };
    let others = machines.keys().filter(|other| **other != one);
    others.map(|other| Selection::Link(Ends { from: one.into(), to: (*other).into(), both: true })).collect()
}
