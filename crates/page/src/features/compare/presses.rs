//! Turns a press or a typed command in a comparison into statements for both runs.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::features::commands;
use crate::features::commands::console::{command, mistakes};
use crate::features::commands::named_clients::NamedClients;
use crate::features::commands::state::{Commands, Mistake};
use crate::features::compare::state::{Compare, Pressed, RunComparison, WhatIfAction};
use crate::features::compare::what_if::Order;
use crate::features::lessons::requests::names_client;
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;
use crate::model::policy::{Policy, Refusal};
use crate::recording::Player;
use crate::script::Line;
use crate::sim::packet::Pattern;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

pub fn update(compare: &mut Compare, policy: Policy, cx: &mut Context, msg: WhatIfAction) {
    let Some(both) = compare.shown.as_mut().map(Rc::make_mut) else { return };
    let is_item = cx.lecture.is_at_comparison();
    let pressed = both.pressed.take();
    let refusal = std::mem::take(&mut both.refusal);
    both.revision = both.revision.wrapping_add(1);
    match msg {
        WhatIfAction::Press(side, subject) => {
            both.pause();
            both.pressed = Some(Pressed { side, subject, is_expanded: false });
        }
        WhatIfAction::ExpandMenu(is_expanded) => {
            both.pressed = pressed.map(|it| Pressed { is_expanded, ..it })
        }
        WhatIfAction::CloseMenu => {}
        WhatIfAction::Escape if pressed.is_some() || !refusal.is_empty() => {}
        WhatIfAction::Escape if both.what_if.is_some() => both.resume(),
        // As in any other item of a lecture, the stop stays.
        WhatIfAction::Escape if is_item && cx.surface.is_presenting => {
            cx.request(Request::EndPresenting);
            cx.effects.push(Effect::Paint);
        }
        WhatIfAction::Escape => cx.screen.dialog = None,
        WhatIfAction::CrashOrStart => {
            let Some(Pressed { side, subject: Selection::Server(id), .. }) = pressed else { return };
            let machine = both.players[side].checked().cluster.machines.get(&id);
            let is_up = machine.is_some_and(|machine| machine.host.is_some());
            let statement = if is_up { Statement::Kill(id) } else { Statement::Start(id) };
            run_lines(both, &policy, side, &statement.to_string());
        }
        WhatIfAction::Run(side, lines) => run_lines(both, &policy, side, &lines),
        WhatIfAction::Submit(line) if line.trim().is_empty() => {}
        WhatIfAction::Submit(line) => run_lines(both, &policy, 0, &line),
    }
}

/// Runs lines in both runs. `side` is the run in which they were chosen.
fn run_lines(both: &mut RunComparison, policy: &Policy, side: usize, lines: &str) {
    let mut orders = both.players.each_ref().map(|player| read(player, policy, lines));
    // In the other run, the same number may belong to quite another message.
    if orders[side].iter().flatten().any(|statement| matches!(statement.handles(), Some(Pattern::Number(_))))
    {
        orders[1 - side] = Err(phrase!("compare.other_message").to_string());
    }
    if let Err(reasons) = both.act(&orders) {
        both.refusal.clone_from(&reasons[side]);
    }
}

/// Returns what the lines mean in one cluster, which has its own leader and its own free clients.
fn read(player: &Player, policy: &Policy, lines: &str) -> Order {
    let cluster = &player.checked().cluster;
    let only_actions = || phrase!("compare.only_actions").to_string();
    let mut statements = Vec::new();
    for text in lines.lines().map(command::without_slash) {
        let parsed = command::parse(cluster, text)
            .map_err(|error| describe(mistakes::of_syntax_without_help(cluster, text, &error)))?;
        for line in parsed {
            let Line::Act(mut statement) = line else { return Err(only_actions()) };
            if matches!(statement, Statement::Note(_) | Statement::Real(_)) {
                return Err(only_actions());
            }
            policy.check_statement_locks(&statement).map_err(Refusal::into_reason)?;
            if !names_client(text, &statement) {
                commands::address_request(
                    &mut statement,
                    &Commands::default(),
                    &NamedClients::of(player),
                    cluster,
                );
            }
            statements.push(statement);
        }
    }
    if statements.is_empty() { Err(only_actions()) } else { Ok(statements) }
}

fn describe(mistake: Mistake) -> String {
    let reason = mistake.reason.clone();
    command::describe_correction(mistake).unwrap_or(reason)
}
