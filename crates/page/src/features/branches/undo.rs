//! Undo and redo for statements, notes, branches and replaced runs. Each step is a snapshot of the whole run,
//! including its branches, its waiting commands and the playhead. When no step is left, Undo returns to the place before the run was opened.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::features::branches::state::{Branch, Branches, MAX_UNDO_STEPS, StepScope, UndoStep};
use crate::features::commands::console::line::LineContent;
use crate::features::lessons::place::SolutionState;
use crate::features::lessons::state::LessonAction;
use crate::features::runs::pending::{self, UndoPosition};
use crate::features::runs::state::hash_text;
use crate::model::activity::{Move, Role};
use crate::model::context::{Context, Request};
use crate::model::page::Page;
use crate::model::run::Run;
use crate::recording::Recording;
use crate::sim::statement::Statement;
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

impl UndoStep {
    /// Describes the run as it is now.
    pub fn of(run: &Run, role: &Role) -> UndoStep {
        UndoStep { is_step: role.is_staged() || run.branches.is_step_again, ..UndoStep::of_step(run) }
    }

    /// Describes the run of a lesson's step as it is now.
    pub fn of_step(run: &Run) -> UndoStep {
        UndoStep {
            branches: run.branches.all.clone(),
            open: run.branches.open,
            run: Rc::new(run.timeline.player().recording().clone()),
            now: run.timeline.moment(),
            latest: run.timeline.latest(),
            origin: run.timeline.player().origin(),
            playhead_after: None,
            console: run.commands.output().clone(),
            queue: run.commands.queue().clone(),
            run_name: run.name.clone(),
            text_hash: run.seen,
            no_ending_after: run.demo.no_ending_after(),
            is_step: true,
        }
    }
}

/// Discards the latest undo step, because its action failed.
pub(crate) fn discard_step(branches: &mut Branches, timeline: &Timeline, role: &Role) {
    match branches.step_scope {
        StepScope::Off => {}
        StepScope::Begun => branches.step_scope = StepScope::Empty,
        StepScope::Empty | StepScope::Filled | StepScope::Releasing => return,
    }
    if !timeline.is_batching()
        && let Some(step) = branches.undo_stack.pop()
    {
        branches.is_step_again = step.is_step && role.is_away();
    }
}

/// Records where the latest action left the playhead, so that redo can return there.
pub(crate) fn record_playhead(branches: &mut Branches, timeline: &Timeline) {
    let here = timeline.moment();
    let is_own = !timeline.is_batching() && branches.step_scope != StepScope::Releasing;
    if let Some(before) = branches.undo_stack.last_mut().filter(|_| is_own) {
        before.playhead_after = Some(here);
    }
}

/// Lets the next action begin an undo step, although the message that is being applied may have one already.
pub(crate) fn end_step(branches: &mut Branches) {
    if matches!(branches.step_scope, StepScope::Begun | StepScope::Filled) {
        branches.step_scope = StepScope::Empty;
    }
}

/// Notes that an action comes, and returns whether it begins an undo step.
fn begins_step(scope: &mut StepScope) -> bool {
    *scope = match *scope {
        StepScope::Empty => StepScope::Begun,
        StepScope::Begun => StepScope::Filled,
        StepScope::Off | StepScope::Filled | StepScope::Releasing => *scope,
    };
    matches!(scope, StepScope::Off | StepScope::Begun)
}

/// Pushes an undo step, unless the message that is being applied has one. Call this before an action that can be undone.
pub(crate) fn push_step(run: &mut Run, role: &Role, cx: &mut Context) {
    run.branches.has_new_step = true;
    if run.timeline.is_batching() || !begins_step(&mut run.branches.step_scope) {
        run.branches.is_step_again = false;
        return;
    }
    let state = UndoStep::of(run, role);
    run.branches.is_step_again = false;
    cx.request(Request::ForgetRedo);
    let branches = &mut run.branches;
    branches.redo_stack.clear();
    branches.undo_stack.push(state);
    trim_undo_stack(&mut run.branches);
}

fn trim_undo_stack(branches: &mut Branches) {
    let done = &mut branches.undo_stack;
    done.drain(..done.len().saturating_sub(MAX_UNDO_STEPS));
}

/// Replaces the run by calling `begin`, as a step that can be undone. No step is recorded in a lesson or a
/// script batch.
pub(crate) fn replace_run<T>(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    begin: impl FnOnce(&mut Run, &mut Role, &mut Context) -> T,
) -> T {
    if role.is_staged() || run.timeline.is_batching() {
        return begin(run, role, cx);
    }
    let (before, mut done) = (UndoStep::of(run, role), run.branches.undo_stack.clone());
    let mut scope = run.branches.step_scope;
    let begun = begin(run, role, cx);
    done.extend(begins_step(&mut scope).then_some(before));
    run.branches.step_scope = if scope == StepScope::Begun { StepScope::Filled } else { scope };
    done.append(&mut run.branches.undo_stack);
    run.branches.undo_stack = done;
    trim_undo_stack(&mut run.branches);
    begun
}

/// Returns what tells whether the visitor has gone elsewhere, or has done something that can be undone.
pub(crate) fn find_position(page: &Page) -> UndoPosition {
    let steps = page.run().map_or(0, |run| run.branches.undo_stack.len());
    (page.visit.place(), hash_text(page.run_name().unwrap_or_default()), steps)
}

/// Returns whether the visitor's latest step has written a caption, or has named a branch.
pub(crate) fn has_written_words(run: &Run) -> bool {
    let Some(before) = run.branches.undo_stack.last() else { return false };
    let is_renamed = |old: &Branch| run.branches.get(old.id).is_some_and(|now| now.name != old.name);
    let runs = before.branches.iter().map(|branch| &*branch.run).chain([&*before.run]);
    let earlier: BTreeSet<&str> = runs.flat_map(list_captions).collect();
    before.branches.iter().any(is_renamed)
        || list_captions(run.timeline.player().recording()).any(|caption| !earlier.contains(caption))
}

fn list_captions(run: &Recording) -> impl Iterator<Item = &str> {
    run.acts
        .iter()
        .filter_map(|act| if let Statement::Note(text) = &act.statement { Some(&**text) } else { None })
}

pub fn undo(run: &mut Run, role: &Role, cx: &mut Context) {
    let deletion = cx.services.pending.deleted.last().map(|recording| recording.undo_position);
    if deletion == Some(find_position(&cx.page(run, role))) {
        return cx.request(Request::Storage(pending::Request::RestoreRun));
    }
    let Some(state) = run.branches.undo_stack.pop() else {
        let played = role.lesson().filter(|lesson| lesson.at().solution == SolutionState::Played);
        if played.is_some_and(|lesson| cx.visitor.course.offers_attempt(lesson)) {
            cx.request(Request::Act(LessonAction::ResumeAttempt.into()));
        } else if cx.visit.undo_target(role.is_own()).is_some() {
            cx.request(Request::Go(Move::Undo));
        } else {
            run.print(LineContent::Remark(phrase!("message.there_nothing").to_string()));
        }
        return;
    };
    let now = inverse_step(&state, UndoStep::of(run, role));
    run.branches.redo_stack.push(now);
    restore(run, role, cx, state);
}

pub fn redo(run: &mut Run, role: &Role, cx: &mut Context) {
    if run.branches.redo_stack.is_empty() && cx.visit.redo_target().is_some() {
        return cx.request(Request::Go(Move::Redo));
    }
    let Some(state) = run.branches.redo_stack.pop() else {
        return run.print(LineContent::Remark(phrase!("message.there_nothing_redo").to_string()));
    };
    let now = inverse_step(&state, UndoStep::of(run, role));
    run.branches.undo_stack.push(now);
    restore(run, role, cx, state);
}

/// Returns the step that reverses restoring `state`. Its playhead is where the action happened, even if the
/// user has moved it since.
fn inverse_step(state: &UndoStep, now: UndoStep) -> UndoStep {
    match state.playhead_after {
        Some(there) => UndoStep { now: there, playhead_after: Some(state.now), ..now },
        None => now,
    }
}

fn restore(run: &mut Run, role: &Role, cx: &mut Context, state: UndoStep) {
    end_step(&mut run.branches);
    run.branches.is_step_again = state.is_step && role.is_away();
    // A step's "what if" keeps its name, by which it is deleted now, and saved again after Redo.
    if state.run_name != run.name && !run.branches.is_step_again {
        run.name.clone_from(&state.run_name);
        run.seen = state.text_hash;
        run.script = None;
        run.compare = Default::default();
    }
    (run.branches.all, run.branches.open) = (state.branches.clone(), state.open);
    run.demo.restore_ending(state.no_ending_after);
    run.guide.ending_revision = None;
    load_state(run, cx, &state);
}

/// Loads the recording, console and playhead from `state`, and resets the views.
pub(crate) fn load_state(run: &mut Run, cx: &mut Context, state: &UndoStep) {
    run.timeline.playback_mut().pause(Pause::Waiting);
    cx.screen.notice = None;

    run.commands.restore_output(state.console.clone());
    run.commands.restore_queue(state.queue.clone());
    if let Err(refused) =
        run.timeline.load((*state.run).clone(), state.origin.clone(), state.now, state.latest)
    {
        return run.print(LineContent::Remark(refused.to_string()));
    }
    run.warnings.forget_origin();
    run.selection = None;
    run.explanation = None;
    run.viewport.doubt();
}
