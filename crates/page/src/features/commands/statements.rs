//! Takes every statement, typed or clicked, to the real cluster or the simulated run, and passes what it changed to
//! the guide, the autosave, the console and the lesson.

use std::borrow::Cow;

use crate::features::branches;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::commands::apply::{self, Fork, RunChange, refuse};
use crate::features::commands::console::line::LineContent;
use crate::features::commands::{Outcome, queue};
use crate::features::demo;
use crate::features::lessons;
use crate::features::real_servers::orders;
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::{Role, Story};
use crate::model::context::{Context, Request};
use crate::model::layout::Tool;
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::policy::{Delivery, Refusal};
use crate::model::run::Run;
use crate::recording::{Author, CommandLine};
use crate::sim::statement::{Party, Statement};
use crate::timeline::segment::SegmentKind;
use crate::words::language::{name_rule, phrase};

/// Applies a statement to the real cluster if the page shows one live, and else to the simulated one.
pub(super) fn apply(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: Statement,
    line: CommandLine,
) -> Result<Outcome, String> {
    let interrupted = lessons::consequence::find_end_of_effect(run);
    // A task that forbids `snapshot S3` also forbids `snapshot leader` while S3 leads.
    let named = run
        .timeline
        .player()
        .checked()
        .cluster
        .resolve_leader(&statement)
        .unwrap_or(Cow::Borrowed(&statement));
    let resolved = cx.page(run, role).policy().resolve_statement(&named).map_err(Refusal::into_reason);
    if let Err(why) = resolved.clone().and_then(|_| lessons::sync::before_action(run, role, cx, &statement)) {
        return Err(refuse(&mut run.commands, &mut run.timeline, why));
    }
    if resolved == Ok(Delivery::ToRealServers) {
        cx.request(Request::Order(statement));
        cx.screen.notice = None;
        return Ok(Outcome::Sent);
    }
    let result = simulate(run, role, cx, statement, line);
    // Inside holds a refusal still, so that it can be read.
    if result.is_err()
        && cx.screen.tool() != Some(Tool::Inside)
        && let Some(end) = interrupted
    {
        lessons::consequence::resume(&mut run.timeline, SegmentKind::ActionEffect, end);
    }
    result.map(|()| Outcome::Ran)
}

/// Simulates a statement that real servers have handed back, because they can't run it.
pub(crate) fn simulate_instead(run: &mut Run, role: &mut Role, cx: &mut Context, statement: Statement) {
    let line = run.output_mut().take_unanswered(&statement).unwrap_or(CommandLine::by(Author::Pressed));
    if let Err(why) = simulate(run, role, cx, statement, line) {
        run.print(LineContent::Refused(why));
    }
}

/// Applies a statement to the simulated run, and brings the other features up to date.
fn simulate(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: Statement,
    line: CommandLine,
) -> Result<(), String> {
    let was_told =
        notes::are_told(&cx.page(run, role)) || notes::is_item_without_captions(&cx.page(run, role));
    let is_own_caption =
        matches!(statement, Statement::Note(_)) && cx.page(run, role).policy().allows_editing();
    let captioned_what_if = is_own_caption.then(|| notes::find_story(run)).flatten();
    let RunChange { before, fork } = match apply::simulate(run, role, cx, &statement, line) {
        Ok(change) => change,
        Err(why) => {
            let why = refuse(&mut run.commands, &mut run.timeline, why);
            run.step_inside(cx.screen).show_refusal(&statement);
            if let Some(offer) = offer_to_break_rule(&cx.page(run, role), statement) {
                cx.screen.notice = Some(offer);
            }
            return Err(why);
        }
    };
    // An election that the user has started is there to be watched, even if it is the run's first.
    if matches!(statement, Statement::Timeout(Party::Server(_))) {
        run.timeline.playback_mut().end_fast_forward();
    }
    // The guide comes first, because it knows whether a scenario or an untouched run is now worth saving.
    record_statement(run, role, cx, &statement, was_told && fork.is_some());
    // A "what if" needs no notice about its branch. The user hasn't gone back in time, and the story offers its way back.
    if let Some(fork) = fork.filter(|_| !was_told) {
        announce_fork(run, cx, &statement, &fork);
    }
    if matches!(statement, Statement::Note(_)) {
        cx.screen.notice = queue::warn_of_unrecorded(&run.commands);
    }
    if let Statement::Ask { client, .. } = statement {
        run.commands.last_statement.asker = Some(client);
    }
    lessons::sync::after_action(run, role, cx, &statement, before);
    if let Some((story, left_at)) = captioned_what_if {
        demo::adopt_what_if(run, role, cx, story, left_at);
        // What the demo still lacks matters more than what it has gained.
        cx.screen.notice = queue::warn_of_unrecorded(&run.commands).or(cx.screen.notice.take());
    }
    Ok(())
}

/// Lets a statement wait for its turn, and brings the other features up to date.
pub(super) fn enqueue(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: &Statement,
    line: CommandLine,
) -> Result<Outcome, String> {
    if let Err(why) = cx.page(run, role).policy().resolve_statement(statement).map_err(Refusal::into_reason) {
        return Err(refuse(&mut run.commands, &mut run.timeline, why));
    }
    let was_told =
        notes::are_told(&cx.page(run, role)) || notes::is_item_without_captions(&cx.page(run, role));
    if let Some(fork) = apply::enqueue(run, role, cx, statement, line) {
        record_statement(run, role, cx, statement, was_told);
        if !was_told {
            announce_fork(run, cx, statement, &fork);
        }
    }
    Ok(Outcome::Queued)
}

/// Returns an offer to run a refused statement without the rule that refused it, if that rule may be switched off.
fn offer_to_break_rule(page: &RunPage, statement: Statement) -> Option<Notice> {
    let rule = page.run.timeline.player().checked().cluster.find_refusing_rule(&statement);
    let rule = rule.filter(|rule| rule.info().breaks.is_some())?;
    let statements = vec![Statement::Break(vec![rule]), statement];
    if !page.policy().allows_all(&statements)
        || page.run.timeline.runs_script()
        || !page.surface.offers_detours()
    {
        return None;
    }
    let text = phrase!("notice.refused_by_rule", rule = name_rule(rule)).to_string();
    Some(Notice::new(
        text,
        phrase!("notice.without_rule").text(),
        Action::Command(Command::Remedy(statements)),
    ))
}

/// Updates the guide after a statement from the user. `is_what_if` says whether the statement has left a story.
fn record_statement(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: &Statement,
    is_what_if: bool,
) {
    run.guide.record_statement(statement, &run.timeline);
    if matches!(statement, Statement::Note(_)) {
        run.guide.extends_demo =
            run.timeline.player().executed_statement_count() == run.timeline.player().recording().acts.len();
        if role.is_built_in_story() {
            *role = Role::Story(Story::Demo);
        }
    } else if is_what_if {
        notes::tell(role);
    } else if notes::are_told(&cx.page(run, role)) {
        // The visitor is recording, and needs the card rather than the latest caption.
        role.end_story();
    }
    run.timeline.segment_mut().take_if(|segment| segment.kind == SegmentKind::Story);
    if statement.handles().is_none() && !matches!(statement, Statement::Note(_)) {
        run.timeline.set_shows_event(false);
    }
}

/// Says that a statement has opened a branch, and offers to undo it.
fn announce_fork(run: &mut Run, cx: &mut Context, statement: &Statement, fork: &Fork) {
    let description = match fork.was_real {
        true => orders::describe_fork(run, statement),
        false => branches::describe_fork(run.timeline.now(), &fork.name),
    };
    run.explanation = None;
    // An embed shows no branches, and its reader hasn't gone back: the rest of its script was still to come.
    if !cx.surface.shows_branches() {
        run.print(LineContent::Remark(description));
    } else {
        cx.screen.notice = Some(Notice::new(
            description,
            phrase!("message.undo").text(),
            Action::Branch(BranchAction::Undo),
        ));
    }
}
