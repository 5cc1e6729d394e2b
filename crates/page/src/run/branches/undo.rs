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
use crate::time::seek::sync_with_player;

use crate::model::branches::{MAX_UNDO_STEPS, StepScope, UndoStep};
use crate::model::live::Tracking;

impl UndoStep {
    pub fn of(model: &Model) -> UndoStep {
        UndoStep {
            branches: model.branches.all.clone(),
            open: model.branches.open,
            run: Rc::new(model.player.recording().clone()),
            now: model.moment(),
            latest: model.latest,
            origin: model.player.origin(),
            playhead_after: None,
            console: model.talk.clone(),
            queue: model.stage.queue.clone(),
            run_name: model.runs.name.clone(),
            text_hash: model.runs.seen.get(),
            no_ending_after: model.demo.no_ending_after,
            is_step: model.learning.is_staged() || model.branches.is_step_again,
        }
    }
}

/// Discards the latest undo step, because its action failed.
pub fn discard_step(model: &mut Model) {
    match model.step_scope {
        StepScope::Off => {}
        StepScope::Begun => model.step_scope = StepScope::Empty,
        StepScope::Empty | StepScope::Filled | StepScope::Releasing => return,
    }
    if !model.hurries
        && let Some(step) = model.branches.undo_stack.pop()
    {
        model.branches.is_step_again = step.is_step && model.learning.at.away;
    }
}

/// Records where the latest action left the playhead, so that redo can return there.
pub fn record_playhead(model: &mut Model) {
    let here = model.moment();
    let is_own = !model.hurries && model.step_scope != StepScope::Releasing;
    if let Some(before) = model.branches.undo_stack.last_mut().filter(|_| is_own) {
        before.playhead_after = Some(here);
    }
}

/// Lets the next action begin an undo step, although the message that is being applied may have one already.
pub fn end_step(model: &mut Model) {
    if matches!(model.step_scope, StepScope::Begun | StepScope::Filled) {
        model.step_scope = StepScope::Empty;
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
    if model.hurries || !begins_step(&mut model.step_scope) {
        model.branches.is_step_again = false;
        return;
    }
    let state = UndoStep::of(model);
    model.branches.is_step_again = false;
    model.visit.forget_redo();
    let branches = &mut model.branches;
    branches.redo_stack.clear();
    branches.undo_stack.push(state);
    trim_undo_stack(&mut model.branches);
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
    if model.learning.is_staged() || model.hurries {
        return begin(model);
    }
    let (before, mut done) = (UndoStep::of(model), model.branches.undo_stack.clone());
    let mut scope = model.step_scope;
    let begun = begin(model)?;
    done.extend(begins_step(&mut scope).then_some(before));
    model.step_scope = if scope == StepScope::Begun { StepScope::Filled } else { scope };
    done.append(&mut model.branches.undo_stack);
    model.branches.undo_stack = done;
    trim_undo_stack(&mut model.branches);
    Ok(begun)
}

/// Returns what tells whether the visitor has gone elsewhere, or has done something that can be undone.
pub fn find_position(model: &Model) -> UndoPosition {
    (model.visit.place(), hash_text(&model.runs.name), model.branches.undo_stack.len())
}

/// Returns whether the visitor's latest step has written a caption, or has named a branch.
pub fn has_written_words(model: &Model) -> bool {
    let Some(before) = model.branches.undo_stack.last() else { return false };
    let is_renamed = |old: &Branch| model.branches.get(old.id).is_some_and(|now| now.name != old.name);
    let runs = before.branches.iter().map(|branch| &*branch.run).chain([&*before.run]);
    let earlier: BTreeSet<&str> = runs.flat_map(list_captions).collect();
    before.branches.iter().any(is_renamed)
        || list_captions(model.player.recording()).any(|caption| !earlier.contains(caption))
}

fn list_captions(run: &Recording) -> impl Iterator<Item = &str> {
    run.acts
        .iter()
        .filter_map(|act| if let Statement::Note(text) = &act.statement { Some(&**text) } else { None })
}

pub fn undo(model: &mut Model) {
    let deletion = model.pending.borrow().deleted.last().map(|run| run.undo_position);
    if deletion == Some(find_position(model)) {
        return model.request_storage(Request::RestoreRun);
    }
    let Some(state) = model.branches.undo_stack.pop() else {
        if !model.go(Move::Undo) {
            model.playhead().print(LineContent::Remark("There is nothing to undo.".into()));
        }
        return;
    };
    let now = inverse_step(&state, UndoStep::of(model));
    model.branches.redo_stack.push(now);
    restore(model, state);
}

pub fn redo(model: &mut Model) {
    if model.branches.redo_stack.is_empty() && model.go(Move::Redo) {
        return;
    }
    let Some(state) = model.branches.redo_stack.pop() else {
        return model.playhead().print(LineContent::Remark("There is nothing to redo.".into()));
    };
    let now = inverse_step(&state, UndoStep::of(model));
    model.branches.undo_stack.push(now);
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
    model.branches.is_step_again = state.is_step && model.learning.at.away;
    // A step's "what if" keeps its name, by which it is deleted now, and saved again after Redo.
    if state.run_name != model.runs.name && !model.branches.is_step_again {
        model.runs.name.clone_from(&state.run_name);
        model.runs.seen.set(state.text_hash);
        (model.stepping, model.beside) = (None, None);
    }
    (model.branches.all, model.branches.open) = (state.branches.clone(), state.open);
    model.demo.no_ending_after = state.no_ending_after;
    model.guide.ending_edition = None;
    load_state(model, &state);
}

/// Loads the recording, console and playhead from `state`, and resets the views.
pub fn load_state(model: &mut Model, state: &UndoStep) {
    model.playback.pause(Pause::Waiting);
    model.notice = None;
    if let Some(live) = &mut model.live {
        live.tracking = Tracking::Off;
        live.highlight.take_if(|_| state.run.setup != model.player.recording().setup);
    }
    let input = (model.talk.input.clone(), model.talk.history.clone());
    model.talk = state.console.clone();
    model.stage.queue = state.queue.clone();
    (Rc::make_mut(&mut model.talk).input, Rc::make_mut(&mut model.talk).history) = input;
    if let Err(refused) = model.player.switch_recording((*state.run).clone()) {
        return model.playhead().print(LineContent::Remark(refused.to_string()));
    }
    model.player.set_origin(state.origin.clone());
    model.told_of_origin = false;
    model.playhead().restore(state.now, state.latest);
    model.frame = model.player.frame();
    model.telling = Default::default();
    model.telling.update(&model.frame, model.player.events(), false);
    model.trails = Default::default();
    model.lost = Rc::default();
    model.selection = None;
    model.asked = None;
    sync_with_player(model);
    model.trails.0.borrow_mut().sync(model.player.events());
    model.viewport.doubt();
    autosave::schedule_save(model);
}
