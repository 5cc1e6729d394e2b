//! Undo and redo for statements, notes, branches and replaced runs. Each step is a snapshot of the whole run,
//! including its branches, its waiting commands and the playhead. When no step is left, Undo returns to the place before the run was opened.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::model::Model;
use crate::model::activity::Move;
use crate::model::branches::{Branch, Branches};
use crate::model::console::line::LineContent;
use crate::model::runs::hash_text;
use crate::model::storage::{Request, UndoPosition};
use crate::model::time::playback::Pause;
use crate::recording::Recording;
use crate::run::autosave;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

use crate::model::branches::{MAX_UNDO_STEPS, StepScope, UndoStep};
use crate::model::live::Tracking;

impl UndoStep {
    pub fn of(model: &Model) -> UndoStep {
        UndoStep {
            branches: model.run.branches.all.clone(),
            open: model.run.branches.open,
            run: Rc::new(model.run.player.recording().clone()),
            now: model.run.moment(),
            latest: model.run.latest,
            origin: model.run.player.origin(),
            playhead_after: None,
            console: model.run.output.clone(),
            queue: model.run.stage.queue.clone(),
            run_name: model.runs.name.clone(),
            text_hash: model.runs.seen,
            no_ending_after: model.run.demo.no_ending_after,
            is_step: model.lesson.is_staged() || model.run.branches.is_step_again,
        }
    }
}

/// Discards the latest undo step, because its action failed.
pub fn discard_step(model: &mut Model) {
    match model.run.step_scope {
        StepScope::Off => {}
        StepScope::Begun => model.run.step_scope = StepScope::Empty,
        StepScope::Empty | StepScope::Filled | StepScope::Releasing => return,
    }
    if !model.run.is_batching
        && let Some(step) = model.run.branches.undo_stack.pop()
    {
        model.run.branches.is_step_again = step.is_step && model.lesson.at.away;
    }
}

/// Records where the latest action left the playhead, so that redo can return there.
pub fn record_playhead(model: &mut Model) {
    let here = model.run.moment();
    let is_own = !model.run.is_batching && model.run.step_scope != StepScope::Releasing;
    if let Some(before) = model.run.branches.undo_stack.last_mut().filter(|_| is_own) {
        before.playhead_after = Some(here);
    }
}

/// Lets the next action begin an undo step, although the message that is being applied may have one already.
pub fn end_step(model: &mut Model) {
    if matches!(model.run.step_scope, StepScope::Begun | StepScope::Filled) {
        model.run.step_scope = StepScope::Empty;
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
pub fn push_step(model: &mut Model) {
    if model.run.is_batching || !begins_step(&mut model.run.step_scope) {
        model.run.branches.is_step_again = false;
        return;
    }
    let state = UndoStep::of(model);
    model.run.branches.is_step_again = false;
    model.visit.forget_redo();
    let branches = &mut model.run.branches;
    branches.redo_stack.clear();
    branches.undo_stack.push(state);
    trim_undo_stack(&mut model.run.branches);
}

fn trim_undo_stack(branches: &mut Branches) {
    let done = &mut branches.undo_stack;
    done.drain(..done.len().saturating_sub(MAX_UNDO_STEPS));
}

/// Replaces the run by calling `begin`, as a step that can be undone. No step is recorded in a lesson or a
/// script batch.
///
/// # Errors
///
/// If `begin` fails. The current run then stays open.
pub fn replace_run<T, E>(model: &mut Model, begin: impl FnOnce(&mut Model) -> Result<T, E>) -> Result<T, E> {
    if model.lesson.is_staged() || model.run.is_batching {
        return begin(model);
    }
    let (before, mut done) = (UndoStep::of(model), model.run.branches.undo_stack.clone());
    let mut scope = model.run.step_scope;
    let begun = begin(model)?;
    done.extend(begins_step(&mut scope).then_some(before));
    model.run.step_scope = if scope == StepScope::Begun { StepScope::Filled } else { scope };
    done.append(&mut model.run.branches.undo_stack);
    model.run.branches.undo_stack = done;
    trim_undo_stack(&mut model.run.branches);
    Ok(begun)
}

/// Returns what tells whether the visitor has gone elsewhere, or has done something that can be undone.
pub fn find_position(model: &Model) -> UndoPosition {
    (model.visit.place(), hash_text(&model.runs.name), model.run.branches.undo_stack.len())
}

/// Returns whether the visitor's latest step has written a caption, or has named a branch.
pub fn has_written_words(model: &Model) -> bool {
    let Some(before) = model.run.branches.undo_stack.last() else { return false };
    let is_renamed = |old: &Branch| model.run.branches.get(old.id).is_some_and(|now| now.name != old.name);
    let runs = before.branches.iter().map(|branch| &*branch.run).chain([&*before.run]);
    let earlier: BTreeSet<&str> = runs.flat_map(list_captions).collect();
    before.branches.iter().any(is_renamed)
        || list_captions(model.run.player.recording()).any(|caption| !earlier.contains(caption))
}

fn list_captions(run: &Recording) -> impl Iterator<Item = &str> {
    run.acts
        .iter()
        .filter_map(|act| if let Statement::Note(text) = &act.statement { Some(&**text) } else { None })
}

pub fn undo(model: &mut Model) {
    let deletion = model.pending.deleted.last().map(|run| run.undo_position);
    if deletion == Some(find_position(model)) {
        return model.request_storage(Request::RestoreRun);
    }
    let Some(state) = model.run.branches.undo_stack.pop() else {
        if !model.go(Move::Undo) {
            model.run.print(LineContent::Remark(phrase!("message.there_nothing").to_string()));
        }
        return;
    };
    let now = inverse_step(&state, UndoStep::of(model));
    model.run.branches.redo_stack.push(now);
    restore(model, state);
}

pub fn redo(model: &mut Model) {
    if model.run.branches.redo_stack.is_empty() && model.go(Move::Redo) {
        return;
    }
    let Some(state) = model.run.branches.redo_stack.pop() else {
        return model.run.print(LineContent::Remark(phrase!("message.there_nothing_redo").to_string()));
    };
    let now = inverse_step(&state, UndoStep::of(model));
    model.run.branches.undo_stack.push(now);
    restore(model, state);
}

/// Returns the step that reverses restoring `state`. Its playhead is where the action happened, even if the
/// user has moved it since.
fn inverse_step(state: &UndoStep, now: UndoStep) -> UndoStep {
    match state.playhead_after {
        Some(there) => UndoStep { now: there, playhead_after: Some(state.now), ..now },
        None => now,
    }
}

fn restore(model: &mut Model, state: UndoStep) {
    end_step(model);
    model.run.branches.is_step_again = state.is_step && model.lesson.at.away;
    // A step's "what if" keeps its name, by which it is deleted now, and saved again after Redo.
    if state.run_name != model.runs.name && !model.run.branches.is_step_again {
        model.runs.name.clone_from(&state.run_name);
        model.runs.seen = state.text_hash;
        (model.run.script, model.run.run_comparison) = (None, None);
    }
    (model.run.branches.all, model.run.branches.open) = (state.branches.clone(), state.open);
    model.run.demo.no_ending_after = state.no_ending_after;
    model.run.guide.ending_edition = None;
    load_state(model, &state);
}

/// Loads the recording, console and playhead from `state`, and resets the views.
pub fn load_state(model: &mut Model, state: &UndoStep) {
    model.run.playback.pause(Pause::Waiting);
    model.notice = None;
    if let Some(live) = &mut model.live {
        model.run.tracking = Tracking::Off;
        live.highlight.take_if(|_| state.run.setup != model.run.player.recording().setup);
    }
    model.run.output = state.console.clone();
    model.run.stage.queue = state.queue.clone();
    if let Err(refused) = model.run.player.switch_recording((*state.run).clone()) {
        return model.run.print(LineContent::Remark(refused.to_string()));
    }
    model.run.player.set_origin(state.origin.clone());
    model.run.told_of_origin = false;
    model.run.restore(state.now, state.latest);
    model.run.frame = model.run.player.frame();
    model.run.caption = Default::default();
    model.run.caption.update(&model.run.frame, model.run.player.events(), false);
    model.run.operation_log = Default::default();
    model.run.lost = Rc::default();
    model.run.selection = None;
    model.run.explanation = None;
    model.run.sync();
    model.run.operation_log.0.borrow_mut().sync(model.run.player.events());
    model.run.viewport.doubt();
    autosave::schedule_save(model);
}
