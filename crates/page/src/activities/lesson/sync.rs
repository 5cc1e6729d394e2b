//! Judges the open step after every message: which answer came true, and whether the goal is reached.

use std::rc::Rc;

use crate::activities::lesson::opening::{adopt_run, mark_stop};
use crate::activities::lesson::progress_file::save;
use crate::activities::lesson::{answers, consequence, evidence, outlook, slide, state_mut};
use crate::lesson::code::Code;
use crate::lesson::data::Part;
use crate::lesson::means::parse_lines;
use crate::lesson::{Goal, Grade};
use crate::model::Model;
use crate::model::event_list::kind::note_of;
use crate::model::layout::Tool;
use crate::model::lesson::LessonState;
use crate::model::lesson::place::{AnswerState, SolutionState};
use crate::model::lesson::progress::StepOutcome;
use crate::model::msg::SideEffect;
use crate::model::screen::Screen;
use crate::model::time::playback::Pause;
use crate::raft::Micros;
use crate::recording::{Player, Timed};
use crate::script::Line;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::time::playhead::{Playhead, playhead};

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
    sync_staged_step(&mut playhead!(model), &mut model.learning, &mut model.screen, is_over);
}

/// Not inlined, so that a first visit needn't load it.
#[inline(never)]
fn sync_staged_step(
    playhead: &mut Playhead,
    learning: &mut Rc<LessonState>,
    screen: &mut Screen,
    is_over: bool,
) {
    remember_step(learning, playhead.errands);
    evidence::hide_earlier_losses(playhead);
    if is_over && !learning.at.shown {
        evidence::caption_stop(playhead, learning);
        evidence::choose_picture(screen, learning);
    }
    let at = &learning.at;
    let (remark, actions) =
        (latest_note(playhead), actions(playhead.player, at.setup_statement_count).count());
    if at.remark != remark || at.actions != actions || is_over && !at.shown {
        let at = &mut Rc::make_mut(learning).at;
        (at.remark, at.actions, at.shown) = (remark, actions, at.shown || is_over);
    }
    let has_more_notes = !learning.at.shown && has_note_ahead(playhead.player);
    if learning.at.has_more_notes != has_more_notes {
        Rc::make_mut(learning).at.has_more_notes = has_more_notes;
    }
    if is_over {
        judge_answer(playhead, learning, screen.present);
        check_goal(playhead, learning, screen);
    }
    outlook::sync_outlook(playhead, learning, is_over);
    let unmet = if is_over && !playhead.playback.playing {
        unmet_goals(playhead.player, learning)
    } else {
        Vec::new()
    };
    if learning.at.unmet_goals != unmet {
        Rc::make_mut(learning).at.unmet_goals = unmet;
    }
}

/// Saves the open step as the one at which the course continues. A review or a puzzle's run is no part of the course.
fn remember_step(learning: &mut Rc<LessonState>, errands: &mut Vec<SideEffect>) {
    let (Some(lesson), Some(step)) = (learning.lesson.clone(), learning.step()) else { return };
    let is_known = learning.progress.left_at() == Some((lesson.id.as_str(), step.id.as_str()));
    if !(is_known || learning.is_review || learning.is_generated()) {
        let step = step.id.clone();
        Rc::make_mut(learning).progress.leave_at(&lesson.id, &step);
        save(errands, learning);
    }
}

/// Returns the indexes of the goals that don't hold although the learner has acted.
fn unmet_goals(player: &Player, learning: &LessonState) -> Vec<usize> {
    let at = &learning.at;
    let Some(task) = learning.task().filter(|_| at.actions > 0 && at.reached.is_none()) else {
        return Vec::new();
    };
    (0..task.goals.len()).filter(|goal| !player.holds(&task.goals[*goal].condition)).collect()
}

/// Returns the latest note in the stretch, ignoring the previous step's notes at the same moment.
fn latest_note(playhead: &Playhead) -> Option<String> {
    let stretch = playhead.stretch.as_ref()?;
    let events = playhead.player.events().iter().rev().take_while(|event| event.at >= stretch.begin.0);
    let notes: Vec<&str> = events.filter_map(note_of).collect();
    notes.first().filter(|_| notes.len() > stretch.noted).map(|note| (*note).into())
}

fn has_note_ahead(player: &Player) -> bool {
    let mut ahead = player.recording().acts.from(player.executed_statement_count());
    ahead.any(|act| matches!(act.statement, Statement::Note(_)))
}

/// Returns the actions since the step began.
fn actions(player: &Player, first: usize) -> impl Iterator<Item = &Timed> {
    player.recording().acts.from(first).filter(|act| !matches!(act.statement, Statement::Note(_)))
}

/// Returns how many actions were taken since the step began.
pub fn count_actions(player: &Player, learning: &LessonState) -> usize {
    actions(player, learning.at.setup_statement_count).count()
}

/// Returns whether the learner has done something else than the step's solution, so that no other step continues their run.
pub(super) fn has_left_script(player: &Player, learning: &LessonState) -> bool {
    let Some(task) = learning.task().filter(|_| learning.at.actions > 0 && !learning.at.away) else {
        return learning.at.away;
    };
    let is_action = |line: &Line| matches!(line, Line::Act(it) if !matches!(it, Statement::Note(_)));
    let own = actions(player, learning.at.setup_statement_count).map(|act| Line::Act(act.statement.clone()));
    !own.eq(parse_lines(&task.solution).filter(is_action))
}

/// Records which choices came true, once the reveal has ended. A presented answer is the class's, so it isn't graded.
fn judge_answer(playhead: &mut Playhead, learning: &mut Rc<LessonState>, is_presented: bool) {
    let AnswerState::Given(chosen) = learning.at.answer else { return };
    let Some(Part::Ask(ask)) = learning.step().map(|step| &step.part) else { return };
    let all_hold = |goals: &[Goal]| goals.iter().all(|goal| playhead.player.holds(&goal.condition));
    let happened: Vec<bool> = ask.choices.iter().map(|choice| all_hold(&choice.when)).collect();
    let mark = match chosen {
        _ if is_presented => None,
        Some(chosen) if happened[chosen] => Some(StepOutcome::Right),
        Some(_) => Some(StepOutcome::Wrong),
        None => learning.at.is_answered_freely().then_some(StepOutcome::Wrong),
    };
    Rc::make_mut(learning).at.answer = AnswerState::Told(chosen, happened);
    mark.into_iter().for_each(|mark| record_outcome(learning, playhead.errands, mark));
}

fn check_goal(playhead: &mut Playhead, learning: &mut Rc<LessonState>, screen: &mut Screen) {
    let Some(task) = learning.task() else { return };
    // After an attempt that didn't count, changing the past allows another one.
    let goal_reached_revision = matches!(learning.at.reached, Some(Err(_)))
        && playhead.player.edition() != learning.at.goal_reached_revision;
    if goal_reached_revision || !playhead.player.is_waiting() {
        let goals = task.goals.iter().map(|goal| goal.condition.clone()).collect();
        playhead.player.wait_for(goals);
        Rc::make_mut(learning).at.reached = None;
    }
    if playhead.player.conditions_met_at().is_some() && learning.at.reached.is_none() {
        record_success(playhead, learning, screen);
    }
}

fn record_success(playhead: &mut Playhead, learning: &mut Rc<LessonState>, screen: &mut Screen) {
    // On a phone, a tool leaves the feedback only three lines. A close-up that the step has chosen is part of the feedback.
    if !evidence::shows_close_up(screen) {
        screen.close_tool();
    }
    let graded = grade(playhead.player, learning);
    playhead.playback.pause(Pause::Waiting);
    let edition = playhead.player.edition();
    let at = &mut Rc::make_mut(learning).at;
    (at.reached, at.goal_reached_revision) = (Some(graded.clone()), edition);
    if let (Ok((grade, code)), SolutionState::Closed | SolutionState::Open) = (graded, at.solution) {
        let sheet = learning.sheet.clone();
        if let (Some(sheet), Some(code)) = (sheet, code) {
            Rc::make_mut(learning).progress.solve(&sheet.challenge.id, grade.actions, code);
        }
        let mark = if screen.present { StepOutcome::Seen } else { StepOutcome::Right };
        record_outcome(learning, playhead.errands, mark);
    }
}

/// Returns the grade, and a challenge's code. A challenge is replayed, exactly as when its code is verified.
fn grade(player: &Player, learning: &LessonState) -> Result<(Grade, Option<String>), String> {
    let LessonState { sheet, at, .. } = learning;
    let end = player.conditions_met_at().unwrap_or_else(|| player.time_and_event_count());
    let acts: Vec<Timed> =
        actions(player, at.setup_statement_count).filter(|act| (act.at, act.nth) < end).cloned().collect();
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
fn record_outcome(learning: &mut Rc<LessonState>, errands: &mut Vec<SideEffect>, mark: StepOutcome) {
    let learning = Rc::make_mut(learning);
    if let Some(lesson) = learning.lesson.clone() {
        let step = &lesson.steps[learning.at.step].id;
        learning.progress.note(&lesson.id, step, mark);
        // Only the first answer of a review counts.
        if learning.is_review && learning.review_state.review.take().is_some() && mark == StepOutcome::Right {
            learning.progress.mark_reviewed(&lesson.id, step);
        }
    }
    save(errands, learning);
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
    if is_for_task(model, statement) {
        consequence::prepare_for_action(&mut model.playhead());
    } else {
        mark_stop(&mut model.learning, &model.player);
    }
    Ok(())
}

/// Returns whether an action counts towards the open task, rather than beginning a "what if".
fn is_for_task(model: &Model, statement: &Statement) -> bool {
    model.learning.task().is_some()
        && (!model.screen.present || slide::is_attempt(&model.learning, statement))
}

/// Checks that the open task or challenge allows a statement.
///
/// # Errors
/// Why it is not allowed.
pub fn check_allowed(model: &Model, statement: &Statement) -> Result<(), String> {
    if !model.learning.is_staged() || !is_for_task(model, statement) {
        return Ok(());
    }
    model.learning.check_allowed(statement)
}

/// Returns whether the open task or challenge would refuse any of these statements, so that the page mustn't offer them.
pub fn refuses_any(model: &Model, statements: &[Statement]) -> bool {
    statements.iter().any(|statement| check_allowed(model, statement).is_err())
}

/// Like [`refuses_any`], for the statements of a script.
pub fn refuses_script(model: &Model, script: &str) -> bool {
    let is_refused = |line| matches!(line, Line::Act(statement) if check_allowed(model, &statement).is_err());
    model.learning.task().is_some() && parse_lines(script).any(is_refused)
}

/// Shows the effect of an action that followed the event `before`. Outside a task, the run becomes the learner's own.
pub fn after_action(model: &mut Model, statement: &Statement, before: EventId) {
    if !is_for_task(model, statement) {
        adopt_run(model);
    }
    // A challenge may need several settings, and each control changes only one.
    let is_choosing = matches!(statement, Statement::Set(_))
        && model.learning.sheet.is_some()
        && model.screen.tool() == Some(Tool::Settings);
    if !model.runs_script() && !is_choosing {
        consequence::show_effect(&mut playhead!(model), &model.learning, statement, before);
    }
}
