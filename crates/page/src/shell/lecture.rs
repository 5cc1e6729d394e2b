//! Applies the visitor's changes to their lecture.

pub mod playing;

use std::mem::take;

use crate::base::direction::Direction;
use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::plan;
use crate::features::lecture::state::{LectureAction, Parcel, Removal};
use crate::features::runs::pending::Request;
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::shell::model::Model;
use crate::shell::{saving, settings};
use crate::words::language::phrase;

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: LectureAction) {
    model.place.lecture.status.clear();
    match msg {
        LectureAction::Add(item) => add(model, item),
        LectureAction::AddOpenRun => {
            model.page().run_name().map(Item::of_run).into_iter().for_each(|item| add(model, item))
        }
        LectureAction::Remove(item) => remove(model, |listed| listed.key() == item.key()),
        LectureAction::Move(item, direction) => {
            let neighbour = item.find_in(&model.visitor.lecture.items).and_then(|position| match direction {
                Direction::Back => model.visitor.lecture.items[..position].last(),
                Direction::Onward => model.visitor.lecture.items.get(position + 1),
            });
            if let Some(neighbour) = neighbour.cloned() {
                edit(model, LectureEdit::Swap(item, neighbour));
            }
        }
        LectureAction::Annotate(item) => edit(model, LectureEdit::Annotate(item)),
        LectureAction::Tick(item) => match item.find_in(&model.place.lecture.ticked) {
            Some(position) => _ = model.place.lecture.ticked.remove(position),
            None => model.place.lecture.ticked.push(item),
        },
        LectureAction::RemoveUnticked => {
            let ticked = take(&mut model.place.lecture.ticked);
            remove(model, |item| item.find_in(&ticked).is_none());
        }
        LectureAction::UndoRemoval => undo_removal(model),
        LectureAction::CopyPlan(minutes) => {
            model.place.lecture.replacement = Some(minutes);
            if model.visitor.lecture.items.is_empty() {
                replace_by_plan(model);
            }
            settings::open_library(model, LibraryTab::Runs);
        }
        LectureAction::Replace if model.place.lecture.replacement.is_some() => replace_by_plan(model),
        LectureAction::Replace => {
            model.place.lecture.is_replacing = true;
            store_received_runs(model, false);
        }
        LectureAction::Present(position) => playing::present(model, position),
        LectureAction::Resume => playing::resume(model),
        LectureAction::Jump(position, direction) => playing::jump(model, position, direction),
        LectureAction::GoToComparedStop(number) => {
            model.with_run(|run, role, cx| playing::go_to_compared_stop(run, role, cx, number))
        }
        LectureAction::Finish => playing::finish(model),
        LectureAction::Keep { presents } => {
            model.place.lecture.is_replacing = false;
            store_received_runs(model, presents);
        }
        LectureAction::Decline => {
            model.place.lecture.received = None;
            model.place.lecture.replacement = None;
        }
    }
}

/// Changes the list that is shown, and the one that the storage reports from now on.
fn edit(model: &mut Model, edit: LectureEdit) {
    edit.apply(&mut model.visitor.lecture.items);
    model.services.pending.edits.push(edit);
    model.request_storage(Request::Refresh);
}

fn add(model: &mut Model, item: Item) {
    // A run that came in a link isn't saved yet.
    if item
        .run_name()
        .is_some_and(|name| Some(name) == model.page().run_name() && !model.visitor.saved_runs.has(name))
    {
        saving::schedule_save(model);
    }
    edit(model, LectureEdit::Include(vec![item]));
}

/// Removes items, and remembers them for *Undo*.
fn remove(model: &mut Model, is_unwanted: impl Fn(&Item) -> bool) {
    let listed = model.visitor.lecture.items.iter().cloned().enumerate();
    let removed: Vec<(usize, Item)> = listed.filter(|(_, item)| is_unwanted(item)).collect();
    if !removed.is_empty() {
        edit(model, LectureEdit::Remove(removed.iter().map(|(_, item)| item.clone()).collect()));
        model.visitor.lecture.removals.push(Removal { removed, ..Removal::default() });
    }
}

/// Replaces the whole list, and remembers it for *Undo* together with the earlier wording.
fn replace(model: &mut Model, items: Vec<Item>, had_paper_words: Option<bool>) {
    let old = model.visitor.lecture.items.clone();
    model.place.lecture.ticked.clear();
    edit(model, LectureEdit::Remove(old.clone()));
    edit(model, LectureEdit::Append(items.clone()));
    if !old.is_empty() {
        let removed = old.into_iter().enumerate().collect();
        model.visitor.lecture.removals.push(Removal { removed, added: items, had_paper_words });
    }
}

fn undo_removal(model: &mut Model) {
    let Some(Removal { mut removed, added, had_paper_words }) = model.visitor.lecture.removals.pop() else {
        return;
    };
    let is_gone = |(_, item): &mut (usize, Item)| {
        item.run_name().is_some_and(|name| !model.visitor.saved_runs.has(name))
    };
    // The item of a deleted run comes back with that run.
    for (position, item) in removed.extract_if(.., is_gone) {
        let deleted = &mut model.services.pending.deleted;
        if let Some(run) = deleted.iter_mut().rfind(|run| item.run_name() == Some(&run.name)) {
            run.items.insert(run.items.partition_point(|(other, _)| *other < position), (position, item));
        }
    }
    edit(model, LectureEdit::Withdraw(added));
    edit(model, LectureEdit::Restore(removed));
    set_wording(model, had_paper_words);
}

/// Chooses the paper's words or everyday words. With `None`, the wording stays.
fn set_wording(model: &mut Model, has_paper_words: Option<bool>) {
    if has_paper_words.is_some() {
        model.visitor.wants_paper_words = has_paper_words;
        model.effects.push(Effect::SavePreferences);
    }
}

fn replace_by_plan(model: &mut Model) {
    let Some(minutes) = model.place.lecture.replacement.take() else { return };
    let mut items = plan::list_items(minutes);
    for (position, item) in items.iter_mut().enumerate() {
        item.note = plan::cue(position).into();
    }
    replace(model, items, None);
}

fn store_received_runs(model: &mut Model, presents: bool) {
    if let Some(Parcel { runs, .. }) = model.place.lecture.received.clone() {
        model.request_storage(Request::SaveLecture { runs, presents });
    }
}

/// Lists the received items, whose runs have been stored under these names, and takes over the lecture's wording.
pub(crate) fn keep_received(model: &mut Model, names: &[String], presents: bool) {
    let Some(Parcel { mut items, runs, has_paper_words }) = model.place.lecture.received.take() else {
        return;
    };
    let new_names = runs.iter().map(|run| &run.name).zip(names).collect();
    items.iter_mut().for_each(|item| item.rename_run(&new_names));
    let had_paper_words = has_paper_words.map(|_| model.visitor.wants_paper_words == Some(true));
    set_wording(model, has_paper_words);
    let outcome = if model.place.lecture.is_replacing {
        replace(model, items.clone(), had_paper_words);
        phrase!("playlist.replaced", n = model.visitor.lecture.items.len())
    } else {
        let count_before = model.visitor.lecture.items.len();
        edit(model, LectureEdit::Append(items.clone()));
        match model.visitor.lecture.items.len().saturating_sub(count_before) {
            0 => phrase!("playlist.kept.none"),
            added => phrase!("playlist.kept", n = added),
        }
    };
    model.place.lecture.status = outcome.to_string();
    if presents && let Some(first) = items.first().and_then(|item| item.find_in(&model.visitor.lecture.items))
    {
        playing::present(model, first);
    }
}
