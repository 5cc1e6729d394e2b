//! Takes every statement, typed or clicked, to the real cluster or the simulated run, and passes what it changed to
//! the guide, the autosave, the console and the lesson.

use std::rc::Rc;

use crate::activities::lesson;
use crate::activities::live::orders;
use crate::commands::newcomers::Newcomers;
use crate::commands::queue;
use crate::commands::{self, Manner};
use crate::facts::ChangeGoal;
use crate::model::Model;
use crate::model::action::{Action, Command, UserAction};
use crate::model::activity::{Activity, Move, Story};
use crate::model::branches::BranchAction;
use crate::model::console::answer::RequestStatus;
use crate::model::console::issued::CommandDetails;
use crate::model::console::line::LineContent;
use crate::model::last_statement::{LastStatement, last_event_id};
use crate::model::layout::Tool;
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::model::screen::Screen;
use crate::model::segment::SegmentKind;
use crate::run::apply::{self, Fork, RunChange, refuse};
use crate::run::autosave;
use crate::run::demo;
use crate::run::{actions, assignment, branches};
use crate::sim::statement::{Party, Statement};
use crate::time::inside;
use crate::time::notes;
use crate::words::language::{name_rule, phrase};

/// Applies the statements that a button or shortcut stands for, or says why there are none.
pub fn perform(model: &mut Model, action: UserAction) {
    model.screen.dialog.take_if(|dialog| *dialog == Dialog::Menu);
    // A shortcut does only what it says, but it doesn't overtake waiting commands.
    let manner = if model.run.stage.queue.is_empty() { Manner::Exact } else { Manner::Managed };
    match actions::statements(model, action) {
        Ok(statements) => statements.into_iter().for_each(|it| commands::submit(model, it, manner)),
        Err(why) => {
            Rc::make_mut(&mut model.run.console).append(model.run.now, LineContent::Remark(why.into()));
            model.run.caption.refuse(model.run.now, why);
        }
    }
}

/// Applies a statement from a button or gesture, and echoes it in the console. A server that it brings into a split joins
/// one side.
pub fn apply_from_ui(model: &mut Model, statement: Statement) {
    apply_and_echo(model, statement, None);
}

/// Like [`apply_from_ui`]. `typed` is the text that the statement was typed as, or `None` for a press.
pub fn apply_and_echo(model: &mut Model, statement: Statement, typed: Option<String>) {
    let text = statement.to_string();
    let line = model.run.console.total_lines();
    model.run.last_statement =
        LastStatement { asker: model.run.last_statement.asker, ..LastStatement::since(&model.run.player) };
    Rc::make_mut(&mut model.run.console).append(model.run.now, LineContent::Clicked(text));
    let cluster = &model.run.player.checked().cluster;
    let may_be_split = cluster.network.any_cut() && commands::can_manage(model);
    let newcomers = may_be_split.then(|| Newcomers::of(cluster, &statement)).flatten();
    apply_statement(model, statement.clone());
    let details = CommandDetails { typed, ..CommandDetails::default() };
    Rc::make_mut(&mut model.run.console).record_with_details(line, Some(statement), details);
    if let Some(newcomers) = newcomers.filter(|_| model.run.last_statement.refused.is_none()) {
        newcomers.place(model);
    }
}

/// Applies a statement to the real cluster if the page shows one live, and else to the simulated one.
pub fn apply_statement(model: &mut Model, statement: Statement) {
    let interrupted = lesson::consequence::find_end_of_effect(&model.run);
    let allowed = assignment::allows(model, &statement);
    if let Err(why) = allowed.and_then(|()| lesson::sync::before_action(model, &statement)) {
        return refuse(&mut model.run, &why);
    }
    let is_live = model.is_live();
    match model.live.as_mut().and_then(|live| orders::take(live, &model.run, is_live, &statement)) {
        Some(Ok(())) => model.notice = None,
        Some(Err(why)) => refuse(&mut model.run, why),
        None => {
            // Inside holds a refusal still, so that it can be read.
            if !simulate(model, statement)
                && model.screen.tool() != Some(Tool::Inside)
                && let Some(end) = interrupted
            {
                lesson::consequence::resume(&mut model.run, SegmentKind::ActionEffect, end);
            }
        }
    }
}

/// Returns whether the assignment's locks and the lesson allow all of these statements.
pub fn are_allowed(model: &Model, statements: &[Statement]) -> bool {
    statements
        .iter()
        .all(|it| assignment::allows(model, it).and_then(|()| lesson::sync::check_allowed(model, it)).is_ok())
}

/// Applies a statement to the simulated run, and brings the other features up to date. Returns false if it was refused.
pub fn simulate(model: &mut Model, statement: Statement) -> bool {
    let was_told = notes::are_told(model) || notes::is_item_without_captions(model);
    let is_own_caption = matches!(statement, Statement::Note(_)) && demo::is_own(model);
    let captioned_what_if = is_own_caption.then(|| notes::find_story(model)).flatten();
    let RunChange { before, fork } = match apply::simulate(model, &statement) {
        Ok(change) => change,
        Err(why) => {
            refuse(&mut model.run, &why);
            inside::show_refusal(&mut model.run, &mut model.screen, &statement);
            if let Some(offer) = offer_to_break_rule(model, statement) {
                model.notice = Some(offer);
            }
            return false;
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
    update_transcript(&mut model.run, &statement);
    model.run.sync();
    lesson::sync::after_action(model, &statement, before);
    if let Some((story, left_at)) = captioned_what_if {
        demo::adopt_what_if(model, story, left_at);
        // What the demo still lacks matters more than what it has gained.
        model.notice = queue::warn_of_unrecorded(&model.run.stage).or(model.notice.take());
    }
    true
}

/// Lets a statement wait for its turn, and brings the other features up to date.
pub(super) fn enqueue(model: &mut Model, statement: &Statement, typed: Option<String>) {
    if let Err(why) = assignment::allows(model, statement) {
        return refuse(&mut model.run, &why);
    }
    let was_told = notes::are_told(model) || notes::is_item_without_captions(model);
    if let Some(fork) = apply::enqueue(model, statement, typed) {
        record_statement(model, statement, was_told);
        if !was_told {
            announce_fork(&mut model.run, &mut model.notice, &model.screen, statement, &fork);
        }
        model.run.sync();
    }
    autosave::schedule_save(model);
}

/// Returns an offer to run a refused statement without the rule that refused it, if that rule may be switched off.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn offer_to_break_rule(model: &Model, statement: Statement) -> Option<Notice> {
    let rule = model.run.player.checked().cluster.find_refusing_rule(&statement);
    let rule = rule.filter(|rule| rule.info().breaks.is_some())?;
    let statements = vec![Statement::Break(vec![rule]), statement];
    if !are_allowed(model, &statements) || model.run.runs_script() || model.screen.embedded {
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
    let console = Rc::make_mut(&mut run.console);
    console.undo_after(run.now);
    console.append(run.now, LineContent::Remark(description.clone()));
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

/// Links the statement's line to its event, and adds a line for the answer to a client's request.
fn update_transcript(run: &mut Run, statement: &Statement) {
    let console = Rc::make_mut(&mut run.console);
    console.link_to_event(last_event_id(&run.player));
    if let Statement::Ask { client, .. } = statement {
        run.last_statement.asker = Some(*client);
        console.await_answer(run.now, &run.player.checked().cluster, *client);
    } else if ChangeGoal::of(statement).is_some() {
        let said = RequestStatus::of_change(last_event_id(&run.player));
        console.append(run.now, LineContent::Answer { whose: None, said });
    }
}
