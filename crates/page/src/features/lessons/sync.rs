//! Judges the open step after every message: which answer came true, and whether the goal is reached.

use std::rc::Rc;

use crate::features::events::kind::note_of;
use crate::features::lessons::course::Achievement;
use crate::features::lessons::own_run::{adopt_run, mark_stop};
use crate::features::lessons::place::{AnswerState, SolutionState};
use crate::features::lessons::progress::StepOutcome;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{answers, attempt, consequence, evidence, outlook, slide};
use crate::lesson::code::Code;
use crate::lesson::data::Part;
use crate::lesson::means::parse_lines;
use crate::lesson::{Goal, Grade};
use crate::model::activity::Role;
use crate::model::context::{Context, Request};
use crate::model::layout::Tool;
use crate::model::run::Run;
use crate::raft::Micros;
use crate::recording::{Player, Timed};
use crate::script::Line;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Updates the step's state from the run.
pub(crate) fn sync_step(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let is_over = run.timeline.segment().is_some_and(|segment| segment.is_over(run.timeline.player()));
    if let Role::Lesson(lesson) = role {
        sync_lesson(lesson, run, cx);
    }
    // In the learner's own run, a finished segment is not shown again.
    run.timeline.segment_mut().take_if(|_| is_over && !role.is_staged());
}

pub(super) fn sync_lesson(lesson: &mut Rc<LessonState>, run: &mut Run, cx: &mut Context) {
    let is_improvised = cx.surface.asks_class() && lesson.at.away;
    if lesson.at.is_improvised != is_improvised {
        Rc::make_mut(lesson).at.is_improvised = is_improvised;
    }
    // The learner's attempt at the task ends when the run becomes their own.
    if lesson.at.away && lesson.at.actions > 0 {
        Rc::make_mut(lesson).at.actions = 0;
    }
    let was_held = answers::keep_answer_unseen(lesson, run, cx);
    if lesson.is_staged() {
        let is_over = run.timeline.segment().is_some_and(|segment| segment.is_over(run.timeline.player()));
        sync_staged_step(run, lesson, cx, is_over);
    }
    // This comes last, because a step that has loaded again chooses its own caption.
    if was_held {
        run.timeline.remark(phrase!("ask.time_waits").to_string());
    }
}

fn sync_staged_step(run: &mut Run, lesson: &mut Rc<LessonState>, cx: &mut Context, is_over: bool) {
    remember_step(lesson, cx);
    evidence::hide_earlier_losses(&mut run.timeline);
    if is_over && !lesson.at.shown {
        evidence::caption_stop(run, lesson);
        evidence::choose_picture(cx.screen, lesson);
    }
    let at = &lesson.at;
    let (remark, actions) =
        (latest_note(&run.timeline), actions(run.timeline.player(), at.setup_statement_count).count());
    if at.remark != remark || at.actions != actions || is_over && !at.shown {
        let at = &mut Rc::make_mut(lesson).at;
        (at.remark, at.actions, at.shown) = (remark, actions, at.shown || is_over);
    }
    let has_more_notes = !lesson.at.shown && has_note_ahead(run.timeline.player());
    if lesson.at.has_more_notes != has_more_notes {
        Rc::make_mut(lesson).at.has_more_notes = has_more_notes;
    }
    if is_over {
        judge_answer(&mut run.timeline, lesson, cx);
        check_goal(&mut run.timeline, lesson, cx);
    }
    outlook::sync_outlook(&mut run.timeline, lesson, is_over);
    let unmet = if is_over && !run.timeline.playback().playing {
        unmet_goals(run.timeline.player(), lesson)
    } else if lesson.at.actions > 0 {
        // The list stays while time passes, so that the guide doesn't scroll back and forth at each action.
        lesson.at.unmet_goals.clone()
    } else {
        Vec::new()
    };
    if lesson.at.unmet_goals != unmet {
        Rc::make_mut(lesson).at.unmet_goals = unmet;
    }
}

/// Saves the open step as the one at which the course continues. A review or a puzzle's run is no part of the course.
fn remember_step(lesson_state: &LessonState, cx: &mut Context) {
    let (Some(lesson), Some(step)) = (&lesson_state.lesson, lesson_state.step()) else { return };
    let is_known = cx.visitor.course.progress.left_at() == Some((lesson.id.as_str(), step.id.as_str()));
    if !(is_known || lesson_state.is_review || lesson_state.is_generated()) {
        cx.request(Request::Record(Achievement::LeftAt { lesson: lesson.id.clone(), step: step.id.clone() }));
    }
}

/// Returns the indexes of the goals that don't hold although the learner has acted.
fn unmet_goals(player: &Player, lesson: &LessonState) -> Vec<usize> {
    let at = &lesson.at;
    let Some(task) = lesson.task().filter(|_| at.actions > 0 && at.reached.is_none()) else {
        return Vec::new();
    };
    (0..task.goals.len()).filter(|goal| !player.holds(&task.goals[*goal].condition)).collect()
}

/// Returns the latest note in the segment, ignoring the previous step's notes at the same moment.
fn latest_note(timeline: &Timeline) -> Option<String> {
    let segment = timeline.segment()?;
    let events = timeline.player().events().iter().rev().take_while(|event| event.at >= segment.begin.0);
    let notes: Vec<&str> = events.filter_map(note_of).collect();
    notes.first().filter(|_| notes.len() > segment.noted).map(|note| (*note).into())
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
pub(crate) fn count_actions(player: &Player, lesson: &LessonState) -> usize {
    actions(player, lesson.at.setup_statement_count).count()
}

/// Returns whether the learner has done something else than the step's solution, so that no other step continues their run.
pub(super) fn has_left_script(player: &Player, lesson: &LessonState) -> bool {
    let Some(task) = lesson.task().filter(|_| lesson.at.actions > 0 && !lesson.at.away) else {
        return lesson.at.away;
    };
    let is_action = |line: &Line| matches!(line, Line::Act(it) if !matches!(it, Statement::Note(_)));
    let own = actions(player, lesson.at.setup_statement_count).map(|act| Line::Act(act.statement.clone()));
    !own.eq(parse_lines(&task.solution).filter(is_action))
}

/// Returns whether a success counts now. In a lesson it doesn't, while the learner has just seen the answer or the solution.
pub(super) fn can_count(lesson: &LessonState) -> bool {
    lesson.lesson.is_none() || !lesson.at.is_helped()
}

/// Returns whether the open step is right already.
pub(super) fn has_counted(lesson: &LessonState, cx: &Context) -> bool {
    let open = lesson.lesson.as_ref().zip(lesson.step());
    open.is_some_and(|(lesson, step)| cx.visitor.course.progress.is_right(&lesson.id, &step.id))
}

/// Records which choices came true, once the reveal has ended. A presented answer is the class's, so it isn't graded.
fn judge_answer(timeline: &mut Timeline, lesson: &mut Rc<LessonState>, cx: &mut Context) {
    let AnswerState::Given(chosen) = lesson.at.answer else { return };
    let Some(Part::Ask(ask)) = lesson.step().map(|step| &step.part) else { return };
    let all_hold = |goals: &[Goal]| goals.iter().all(|goal| timeline.player().holds(&goal.condition));
    let happened: Vec<bool> = ask.choices.iter().map(|choice| all_hold(&choice.when)).collect();
    let mark = match chosen {
        _ if !cx.surface.records_answers() => None,
        Some(chosen) if happened[chosen] => can_count(lesson).then_some(StepOutcome::Right),
        Some(_) => Some(StepOutcome::Wrong),
        None => lesson.at.is_answered_freely().then_some(StepOutcome::Wrong),
    };
    Rc::make_mut(lesson).at.answer = AnswerState::Told(chosen, happened);
    mark.into_iter().for_each(|mark| record_outcome(lesson, cx, mark));
}

fn check_goal(timeline: &mut Timeline, lesson: &mut Rc<LessonState>, cx: &mut Context) {
    let Some(task) = lesson.task() else { return };
    // After an attempt that didn't count, changing the past allows another one.
    let goal_reached_revision = matches!(lesson.at.reached, Some(Err(_)))
        && timeline.player().edition() != lesson.at.goal_reached_revision;
    if goal_reached_revision || !timeline.player().is_waiting() {
        let goals = task.goals.iter().map(|goal| goal.condition.clone()).collect();
        timeline.wait_for(goals);
        Rc::make_mut(lesson).at.reached = None;
    }
    if timeline.player().conditions_met_at().is_some() && lesson.at.reached.is_none() {
        record_success(timeline, lesson, cx);
    }
}

fn record_success(timeline: &mut Timeline, lesson: &mut Rc<LessonState>, cx: &mut Context) {
    // On a phone, a tool leaves the feedback only three lines. A close-up that the step has chosen is part of the feedback.
    if !evidence::shows_close_up(cx.screen) && !may_be_typing_in_tool(cx) {
        cx.screen.close_tool();
    }
    let graded = grade(timeline.player(), lesson);
    timeline.playback_mut().pause(Pause::Waiting);
    let edition = timeline.player().edition();
    let at = &mut Rc::make_mut(lesson).at;
    (at.reached, at.goal_reached_revision) = (Some(graded.clone()), edition);
    if let (Ok((grade, code)), SolutionState::Closed | SolutionState::Open) = (graded, at.solution)
        && can_count(lesson)
    {
        let sheet = lesson.sheet.clone();
        if let (Some(sheet), Some(code)) = (sheet, code) {
            let id = sheet.challenge.id.clone();
            cx.request(Request::Record(Achievement::Challenge { id, actions: grade.actions, code }));
        }
        let mark = if cx.surface.records_answers() { StepOutcome::Right } else { StepOutcome::Seen };
        record_outcome(lesson, cx, mark);
    }
}

/// Returns whether closing the tool could take a field away while the learner types, so that the rest acts as shortcuts.
fn may_be_typing_in_tool(cx: &Context) -> bool {
    match cx.screen.tool() {
        None | Some(Tool::Inside | Tool::Why | Tool::Legend) => false,
        Some(Tool::Commands) if cx.surface.is_small => !cx.screen.field.input.is_empty(),
        Some(_) => !cx.surface.is_small,
    }
}

/// Returns the grade, and a challenge's code. A challenge is replayed, exactly as when its code is verified.
fn grade(player: &Player, lesson: &LessonState) -> Result<(Grade, Option<String>), String> {
    let LessonState { sheet, at, .. } = lesson;
    let end = player.conditions_met_at().unwrap_or_else(|| player.time_and_event_count());
    let acts: Vec<Timed> =
        actions(player, at.setup_statement_count).filter(|act| (act.at, act.nth) < end).cloned().collect();
    match sheet {
        _ if at.solution == SolutionState::Played => Ok((Grade { actions: 0, took: Micros(0) }, None)),
        None => Ok((Grade { actions: acts.len(), took: Micros(0) }, None)),
        Some(sheet) => {
            let grade = sheet.challenge.grade(&acts, end)?;
            Ok((grade, can_count(lesson).then(|| Code::new(&sheet.challenge, &acts, end).print())))
        }
    }
}

/// Adds the step's outcome to the progress.
fn record_outcome(lesson_state: &LessonState, cx: &mut Context, outcome: StepOutcome) {
    let (Some(lesson), Some(step)) = (&lesson_state.lesson, lesson_state.step()) else { return };
    let (lesson, step) = (lesson.id.clone(), step.id.clone());
    cx.request(Request::Record(match lesson_state.is_review {
        true => Achievement::Review { lesson, step, outcome },
        false => Achievement::Step { lesson, step, outcome },
    }));
}

/// Ends any playback that is in the way of an action.
///
/// # Errors
/// If the action is only the second half of a double click on an answer.
pub(crate) fn before_action(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: &Statement,
) -> Result<(), String> {
    let is_for_task = is_for_task(role, cx, statement);
    let Role::Lesson(lesson) = role else {
        consequence::prepare_for_action(&mut run.timeline);
        return Ok(());
    };
    if lesson.is_staged() {
        answers::reject_double_click_on_answer(lesson, run, statement)?;
    }
    if is_for_task || !lesson.is_staged() {
        consequence::prepare_for_action(&mut run.timeline);
    } else {
        // The way back from the "what if" leads to the solved task.
        if lesson.is_solved() {
            attempt::keep(lesson, run, cx);
        }
        mark_stop(lesson, run.timeline.player());
    }
    Ok(())
}

/// Returns whether an action counts towards the open task, rather than beginning a "what if". A solved task takes only reads,
/// because its conclusion describes the run as it is.
fn is_for_task(role: &Role, cx: &Context, statement: &Statement) -> bool {
    let Some(lesson) = role.lesson().filter(|lesson| lesson.task().is_some()) else { return false };
    if cx.surface.asks_class() {
        return slide::is_attempt(lesson, statement);
    }
    !lesson.is_solved()
        || matches!(statement, Statement::Ask { operation, .. } if operation.command.reads_only())
}

/// Shows the effect of an action that followed the event `before`. Outside a task, the run becomes the learner's own.
pub(crate) fn after_action(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statement: &Statement,
    before: EventId,
) {
    let is_for_task = is_for_task(role, cx, statement);
    let Role::Lesson(lesson) = role else { return };
    if !is_for_task {
        adopt_run(lesson, run, cx);
    }
    // A challenge may need several settings, and each control changes only one.
    let is_choosing = matches!(statement, Statement::Set(_))
        && lesson.sheet.is_some()
        && cx.screen.tool() == Some(Tool::Settings);
    if !run.timeline.runs_script() && !is_choosing {
        consequence::show_effect(&mut run.timeline, lesson, statement, before);
    }
}
