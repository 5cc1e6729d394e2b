//! Judges the open step after every message: which answer came true, and whether the goal is reached.

use crate::lesson::code::Code;
use crate::lesson::{Goal, Grade};
use crate::raft::Micros;
use crate::recording::{Player, Timed};
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::ui::state::find::event_list::kind::note_of;
use crate::ui::state::lesson::data::Part;
use crate::ui::state::lesson::opening::{adopt_run, mark_stop};
use crate::ui::state::lesson::place::{AnswerState, SolutionState};
use crate::ui::state::lesson::progress::StepOutcome;
use crate::ui::state::lesson::progress_file::save;
use crate::ui::state::lesson::{LessonState, answers, consequence, evidence, outlook, state_mut};
use crate::ui::state::model::Model;
use crate::ui::state::time::playback::Pause;
use crate::ui::state::time::playhead::playhead;

/// Updates the step's state from the run.
pub fn sync_step(model: &mut Model) {
    let is_over = model.stretch.as_ref().is_some_and(|stretch| stretch.is_over(&model.player));
    let is_improvised = model.screen.present && model.learning.at.away;
    if model.learning.at.is_improvised != is_improvised {
        state_mut(model).at.is_improvised = is_improvised;
    }
    if !model.learning.is_staged() {
        // In the learner's own run, a finished stretch is not shown again.
        model.stretch = model.stretch.take().filter(|_| !is_over);
        return;
    }
    sync_staged_step(model, is_over);
}

/// Not inlined, so that a first visit needn't load it.
#[inline(never)]
fn sync_staged_step(model: &mut Model, is_over: bool) {
    remember_step(model);
    evidence::hide_earlier_losses(&mut model.playhead());
    if is_over && !model.learning.at.shown {
        evidence::caption_stop(&mut playhead!(model), &model.learning);
        evidence::choose_picture(&mut model.screen, &model.learning);
    }
    let at = &model.learning.at;
    let (remark, actions) = (latest_note(model), actions(&model.player, at.setup_statement_count).count());
    if at.remark != remark || at.actions != actions || is_over && !at.shown {
        let at = &mut state_mut(model).at;
        (at.remark, at.actions, at.shown) = (remark, actions, at.shown || is_over);
    }
    if is_over {
        judge_answer(model);
        check_goal(model);
    }
    outlook::sync_outlook(&mut playhead!(model), &mut model.learning, is_over);
    let unmet = if is_over && !model.playback.playing { unmet_goals(model) } else { Vec::new() };
    if model.learning.at.unmet_goals != unmet {
        state_mut(model).at.unmet_goals = unmet;
    }
}

/// Saves the open step as the one at which the course continues. A review or a puzzle's run is no part of the course.
fn remember_step(model: &mut Model) {
    let learning = &model.learning;
    let (Some(lesson), Some(step)) = (learning.lesson.clone(), learning.step()) else { return };
    let is_known = learning.progress.left_at() == Some((lesson.id.as_str(), step.id.as_str()));
    if !(is_known || learning.is_review || learning.is_generated()) {
        let step = step.id.clone();
        state_mut(model).progress.leave_at(&lesson.id, &step);
        save(model);
    }
}

/// Returns the indexes of the goals that don't hold although the learner has acted.
fn unmet_goals(model: &Model) -> Vec<usize> {
    let at = &model.learning.at;
    let Some(task) = model.learning.task().filter(|_| at.actions > 0 && at.reached.is_none()) else {
        return Vec::new();
    };
    (0..task.goals.len()).filter(|goal| !model.player.holds(&task.goals[*goal].condition)).collect()
}

/// Returns the latest note in the stretch, ignoring the previous step's notes at the same moment.
fn latest_note(model: &Model) -> Option<String> {
    let stretch = model.stretch.as_ref()?;
    let events = model.player.events().iter().rev().take_while(|event| event.at >= stretch.begin.0);
    let notes: Vec<&str> = events.filter_map(note_of).collect();
    notes.first().filter(|_| notes.len() > stretch.noted).map(|note| (*note).into())
}

/// Returns the actions since the step began.
fn actions(player: &Player, first: usize) -> impl Iterator<Item = &Timed> {
    player.recording().acts.from(first).filter(|act| !matches!(act.statement, Statement::Note(_)))
}

/// Returns how many actions were taken since the step began.
pub(crate) fn count_actions(player: &Player, learning: &LessonState) -> usize {
    actions(player, learning.at.setup_statement_count).count()
}

/// Records which choices came true, once the reveal has ended.
fn judge_answer(model: &mut Model) {
    let learning = &model.learning;
    let AnswerState::Given(chosen) = learning.at.answer else { return };
    let Some(Part::Ask(ask)) = learning.step().map(|step| &step.part) else { return };
    let all_hold = |goals: &[Goal]| goals.iter().all(|goal| model.player.holds(&goal.condition));
    let happened: Vec<bool> = ask.choices.iter().map(|choice| all_hold(&choice.when)).collect();
    let mark = match chosen {
        Some(chosen) if happened[chosen] => Some(StepOutcome::Right),
        Some(_) => Some(StepOutcome::Wrong),
        None => learning.at.is_answered_freely().then_some(StepOutcome::Wrong),
    };
    state_mut(model).at.answer = AnswerState::Told(chosen, happened);
    mark.into_iter().for_each(|mark| record_outcome(model, mark));
}

fn check_goal(model: &mut Model) {
    let learning = &model.learning;
    let Some(task) = learning.task() else { return };
    // After an attempt that didn't count, changing the past allows another one.
    let goal_reached_revision = matches!(learning.at.reached, Some(Err(_)))
        && model.player.edition() != learning.at.goal_reached_revision;
    if goal_reached_revision || !model.player.is_waiting() {
        let goals = task.goals.iter().map(|goal| goal.condition.clone()).collect();
        model.player.wait_for(goals);
        state_mut(model).at.reached = None;
    }
    if model.player.conditions_met_at().is_some() && model.learning.at.reached.is_none() {
        record_success(model);
    }
}

fn record_success(model: &mut Model) {
    // On a phone, a tool leaves the feedback only three lines. A close-up that the step has chosen is part of the feedback.
    if !evidence::shows_close_up(&model.screen) {
        model.screen.close_tool();
    }
    let graded = grade(model);
    model.playback.pause(Pause::Waiting);
    let edition = model.player.edition();
    let at = &mut state_mut(model).at;
    (at.reached, at.goal_reached_revision) = (Some(graded.clone()), edition);
    if let (Ok((grade, code)), SolutionState::Closed | SolutionState::Open) = (graded, at.solution) {
        let sheet = model.learning.sheet.clone();
        if let (Some(sheet), Some(code)) = (sheet, code) {
            state_mut(model).progress.solve(&sheet.challenge.id, grade.actions, code);
        }
        record_outcome(model, StepOutcome::Right);
    }
}

/// Returns the grade, and a challenge's code. A challenge is replayed, exactly as when its code is verified.
fn grade(model: &Model) -> Result<(Grade, Option<String>), String> {
    let LessonState { sheet, at, .. } = &*model.learning;
    let end = model.player.conditions_met_at().unwrap_or_else(|| model.player.time_and_event_count());
    let acts: Vec<Timed> = actions(&model.player, at.setup_statement_count)
        .filter(|act| (act.at, act.nth) < end)
        .cloned()
        .collect();
    match sheet {
        _ if at.solution == SolutionState::Played => Ok((Grade { actions: 0, took: Micros(0) }, None)),
        None => Ok((Grade { actions: acts.len(), took: Micros(0) }, None)),
        Some(sheet) => {
            let grade = sheet.challenge.grade(&acts, end)?;
            Ok((grade, Some(Code::new(&sheet.challenge, &acts, end).print())))
        }
    }
}

/// Records and saves the step's outcome.
fn record_outcome(model: &mut Model, mark: StepOutcome) {
    let learning = state_mut(model);
    if let Some(lesson) = learning.lesson.clone() {
        let step = &lesson.steps[learning.at.step].id;
        learning.progress.note(&lesson.id, step, mark);
        // Only the first answer of a review counts.
        if learning.is_review && learning.review_state.review.take().is_some() && mark == StepOutcome::Right {
            learning.progress.mark_reviewed(&lesson.id, step);
        }
    }
    save(model);
}

/// Checks that an action is allowed, and ends any playback that is in its way.
///
/// # Errors
/// If it is not allowed.
pub fn before_action(model: &mut Model, statement: &Statement) -> Result<(), String> {
    if !model.learning.is_staged() {
        consequence::prepare_for_action(&mut model.playhead());
        return Ok(());
    }
    answers::reject_double_click_on_answer(model, statement)?;
    check_allowed(model, statement)?;
    if model.learning.task().is_some() {
        consequence::prepare_for_action(&mut model.playhead());
    } else {
        mark_stop(&mut model.learning, &model.player);
    }
    Ok(())
}

/// Checks that the open task or challenge allows a statement.
///
/// # Errors
/// Why it is not allowed.
pub(crate) fn check_allowed(model: &Model, statement: &Statement) -> Result<(), String> {
    if !model.learning.is_staged() {
        return Ok(());
    }
    if let Some(sheet) = &model.learning.sheet {
        sheet.challenge.allows(statement)?;
    }
    let task = model.learning.task().filter(|_| model.learning.at.reached.is_none());
    task.map_or(Ok(()), |task| task.means.check_allowed(statement))
}

/// Shows the effect of an action that followed the event `before`. Outside a task, the run becomes the learner's own.
pub fn after_action(model: &mut Model, statement: &Statement, before: EventId) {
    if model.learning.task().is_none() {
        adopt_run(model);
    }
    if !model.runs_script() {
        consequence::show_effect(&mut playhead!(model), &model.learning, statement, before);
    }
}
