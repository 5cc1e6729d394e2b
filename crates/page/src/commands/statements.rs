//! Takes every statement, typed or clicked, to the real cluster or the simulated run, and passes what it changed to
//! the guide, the autosave, the console and the lesson.

use crate::activities::lesson;
use crate::activities::live::orders;
use crate::commands::Outcome;
use crate::commands::queue;
use crate::model::Model;
use crate::model::action::{Action, Command};
use crate::model::activity::{Activity, Move, Story};
use crate::model::branches::BranchAction;
use crate::model::console::line::LineContent;
use crate::model::layout::Tool;
use crate::model::notice::Notice;
use crate::model::policy::{Delivery, Refusal};
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::model::segment::SegmentKind;
use crate::recording::{Author, CommandLine};
use crate::run::apply::{self, Fork, RunChange, refuse};
use crate::run::autosave;
use crate::run::branches;
use crate::run::demo;
use crate::sim::statement::{Party, Statement};
use crate::time::inside;
use crate::time::notes;
use crate::words::language::{name_rule, phrase};

/// Applies a statement to the real cluster if the page shows one live, and else to the simulated one.
pub(super) fn apply(model: &mut Model, statement: Statement, line: CommandLine) -> Result<Outcome, String> {
    let interrupted = lesson::consequence::find_end_of_effect(&model.run);
    let resolved = model.policy().resolve_statement(&statement).map_err(Refusal::into_reason);
    if let Err(why) = resolved.clone().and_then(|_| lesson::sync::before_action(model, &statement)) {
        return Err(refuse(&mut model.run, why));
    }
    if let (Some(live), Ok(Delivery::ToRealServers)) = (&mut model.live, resolved) {
        orders::send(live, statement);
        model.notice = None;
        return Ok(Outcome::Sent);
    }
    let result = simulate(model, statement, line);
    // Inside holds a refusal still, so that it can be read.
    if result.is_err()
        && model.screen.tool() != Some(Tool::Inside)
        && let Some(end) = interrupted
    {
        lesson::consequence::resume(&mut model.run, SegmentKind::ActionEffect, end);
    }
    result.map(|()| Outcome::Ran)
}

/// Simulates a statement that real servers have handed back, because they can't run it.
pub fn simulate_instead(model: &mut Model, statement: Statement) {
    let line = model.run.output_mut().take_unanswered(&statement).unwrap_or(CommandLine::by(Author::Pressed));
    if let Err(why) = simulate(model, statement, line) {
        model.run.print(LineContent::Refused(why));
    }
}

/// Applies a statement to the simulated run, and brings the other features up to date.
fn simulate(model: &mut Model, statement: Statement, line: CommandLine) -> Result<(), String> {
    let was_told = notes::are_told(model) || notes::is_item_without_captions(model);
    let is_own_caption = matches!(statement, Statement::Note(_)) && model.policy().allows_editing();
    let captioned_what_if = is_own_caption.then(|| notes::find_story(model)).flatten();
    let RunChange { before, fork } = match apply::simulate(model, &statement, line) {
        Ok(change) => change,
        Err(why) => {
            let why = refuse(&mut model.run, why);
            inside::show_refusal(&mut model.run, &mut model.screen, &statement);
            if let Some(offer) = offer_to_break_rule(model, statement) {
                model.notice = Some(offer);
            }
            return Err(why);
        }
    };
    // An election that the user has started is there to be watched, even if it is the run's first.
    if matches!(statement, Statement::Timeout(Party::Server(_))) {
        model.run.playback.end_fast_forward();
    }
    // The guide comes first, because it knows whether a scenario or an untouched run is now worth saving.
    record_statement(model, &statement, was_told && fork.is_some());
    autosave::schedule_save(model);
    // A "what if" needs no notice about its branch. The user hasn't gone back in time, and the story offers its way back.
    if let Some(fork) = fork.filter(|_| !was_told) {
        announce_fork(&mut model.run, &mut model.notice, &model.screen, &statement, &fork);
    }
    if matches!(statement, Statement::Note(_)) {
        model.notice = queue::warn_of_unrecorded(&model.run.stage);
    }
    if let Statement::Ask { client, .. } = statement {
        model.run.last_statement.asker = Some(client);
    }
    model.run.sync();
    lesson::sync::after_action(model, &statement, before);
    if let Some((story, left_at)) = captioned_what_if {
        demo::adopt_what_if(model, story, left_at);
        // What the demo still lacks matters more than what it has gained.
        model.notice = queue::warn_of_unrecorded(&model.run.stage).or(model.notice.take());
    }
    Ok(())
}

/// Lets a statement wait for its turn, and brings the other features up to date.
pub(super) fn enqueue(
    model: &mut Model,
    statement: &Statement,
    line: CommandLine,
) -> Result<Outcome, String> {
    if let Err(why) = model.policy().resolve_statement(statement).map_err(Refusal::into_reason) {
        return Err(refuse(&mut model.run, why));
    }
    let was_told = notes::are_told(model) || notes::is_item_without_captions(model);
    if let Some(fork) = apply::enqueue(model, statement, line) {
        record_statement(model, statement, was_told);
        if !was_told {
            announce_fork(&mut model.run, &mut model.notice, &model.screen, statement, &fork);
        }
        model.run.sync();
    }
    autosave::schedule_save(model);
    Ok(Outcome::Queued)
}

/// Returns an offer to run a refused statement without the rule that refused it, if that rule may be switched off.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn offer_to_break_rule(model: &Model, statement: Statement) -> Option<Notice> {
    let rule = model.run.player.checked().cluster.find_refusing_rule(&statement);
    let rule = rule.filter(|rule| rule.info().breaks.is_some())?;
    let statements = vec![Statement::Break(vec![rule]), statement];
    if !model.policy().allows_all(&statements) || model.run.runs_script() || model.screen.embedded {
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
fn record_statement(model: &mut Model, statement: &Statement, is_what_if: bool) {
    model.run.guide.tried.record(statement);
    if matches!(statement, Statement::Note(_)) {
        model.run.guide.extends_demo =
            model.run.player.executed_statement_count() == model.run.player.recording().acts.len();
        if model.activity().is_built_in_story() {
            model.go(Move::Become(Activity::Story(Story::Demo)));
        }
    } else if is_what_if {
        notes::tell(model);
    } else if notes::are_told(model) {
        // The visitor is recording, and needs the card rather than the latest caption.
        model.end_story();
    }
    model.run.segment.take_if(|segment| segment.kind == SegmentKind::Story);
    model.run.guide.shortens_waits &= matches!(statement, Statement::Note(_));
    model.run.guide.has_only_auto_write = false;
    model.run.guide.shows_events &= statement.handles().is_some() || matches!(statement, Statement::Note(_));
    model.run.guide.statement_event = model.run.player.events().last().map(|event| event.id);
}

/// Says that a statement has opened a branch, and offers to undo it.
fn announce_fork(
    run: &mut Run,
    notice: &mut Option<Notice>,
    screen: &Screen,
    statement: &Statement,
    fork: &Fork,
) {
    let description = match fork.was_real {
        true => orders::describe_fork(run, statement),
        false => branches::describe_fork(run.now, &fork.name),
    };
    run.print(LineContent::Remark(description.clone()));
    run.explanation = None;
    // An embed shows no branches, and its reader hasn't gone back: the rest of its script was still to come.
    if !screen.embedded {
        *notice = Some(Notice::new(
            description,
            phrase!("message.undo").text(),
            Action::Branch(BranchAction::Undo),
        ));
    }
}
