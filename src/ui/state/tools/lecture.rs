//! Edits the visitor's lecture, and keeps one that has arrived.

pub(crate) mod items;
pub(crate) mod link;
pub(crate) mod playing;
mod speaker_notes;

use std::mem::take;

use crate::ui::base::direction::Direction;
use crate::ui::state::model::layout::Shelf;
use crate::ui::state::model::lecture::item::{Item, LectureEdit};
use crate::ui::state::model::lecture::{LectureMsg, Parcel};
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::model::storage::Request;
use crate::ui::state::model::{Model, plan};
use crate::ui::state::run::autosave;
use crate::ui::state::tools::screen;
use crate::words::language::phrase;

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn update(model: &mut Model, msg: LectureMsg) {
    let lecture = &mut model.lecture;
    lecture.status.clear();
    match msg {
        LectureMsg::Add(item) => add(model, item),
        LectureMsg::AddOpenRun => add(model, Item::of_run(&model.runs.name)),
        LectureMsg::Remove(item) => remove(model, |listed| listed.key() == item.key()),
        LectureMsg::Move(item, direction) => {
            let neighbour = item.find_in(&lecture.items).and_then(|position| match direction {
                Direction::Back => lecture.items[..position].last(),
                Direction::Onward => lecture.items.get(position + 1),
            });
            if let Some(neighbour) = neighbour.cloned() {
                edit(model, LectureEdit::Swap(item, neighbour));
            }
        }
        LectureMsg::Annotate(item) => edit(model, LectureEdit::Annotate(item)),
        LectureMsg::Tick(item) => match item.find_in(&lecture.ticked) {
            Some(position) => _ = lecture.ticked.remove(position),
            None => lecture.ticked.push(item),
        },
        LectureMsg::RemoveUnticked => {
            let ticked = take(&mut lecture.ticked);
            remove(model, |item| item.find_in(&ticked).is_none());
        }
        LectureMsg::UndoRemoval => {
            let mut removed = lecture.removals.pop().unwrap_or_default();
            removed.retain(|(_, item)| item.run_name().is_none_or(|name| model.runs.has(name)));
            edit(model, LectureEdit::Restore(removed));
        }
        LectureMsg::CopyPlan(minutes) => {
            lecture.replacement = Some(minutes);
            if lecture.items.is_empty() {
                replace_by_plan(model);
            }
            screen::open_library(model, Shelf::Runs);
        }
        LectureMsg::Replace => replace_by_plan(model),
        LectureMsg::Present(position) => playing::present(model, position),
        LectureMsg::Jump(position, direction) => playing::jump(model, position, direction),
        LectureMsg::GoToComparedStop(number) => playing::go_to_compared_stop(model, number),
        LectureMsg::Finish => playing::finish(model),
        LectureMsg::Keep { presents } => {
            if let Some(Parcel { runs, .. }) = lecture.received.clone() {
                model.request_storage(Request::KeepLecture { runs, presents });
            }
        }
        LectureMsg::Kept { names, presents } => append_received(model, &names, presents),
        LectureMsg::Decline => {
            lecture.received = None;
            lecture.replacement = None;
        }
        LectureMsg::Report(status) => lecture.status = status,
    }
}

/// Changes the list that is shown, and asks for the same change to the stored one.
fn edit(model: &mut Model, edit: LectureEdit) {
    edit.apply(&mut model.lecture.items);
    model.request_storage(Request::EditLecture(edit));
}

fn add(model: &mut Model, item: Item) {
    // A run that came in a link isn't saved yet.
    if item.run_name().is_some_and(|name| name == model.runs.name && !model.runs.has(name)) {
        autosave::schedule_save(model);
    }
    edit(model, LectureEdit::Include(vec![item]));
}

/// Removes items, and remembers them for *Undo*.
fn remove(model: &mut Model, is_unwanted: impl Fn(&Item) -> bool) {
    let listed = model.lecture.items.iter().cloned().enumerate();
    let removed: Vec<(usize, Item)> = listed.filter(|(_, item)| is_unwanted(item)).collect();
    if !removed.is_empty() {
        edit(model, LectureEdit::Remove(removed.iter().map(|(_, item)| item.clone()).collect()));
        model.lecture.removals.push(removed);
    }
}

fn replace_by_plan(model: &mut Model) {
    let Some(minutes) = model.lecture.replacement.take() else { return };
    model.lecture.ticked.clear();
    model.lecture.removals.clear();
    edit(model, LectureEdit::Remove(model.lecture.items.clone()));
    let mut items = plan::list_items(minutes);
    for (position, item) in items.iter_mut().enumerate() {
        item.note = plan::cue(position).into();
    }
    edit(model, LectureEdit::Append(items));
}

/// Appends the received items, whose runs have been stored under these names, and takes over the lecture's wording.
fn append_received(model: &mut Model, names: &[String], presents: bool) {
    let Some(Parcel { mut items, runs, has_paper_words }) = model.lecture.received.take() else { return };
    let new_names = runs.iter().map(|run| &run.name).zip(names).collect();
    items.iter_mut().for_each(|item| item.rename_run(&new_names));
    if has_paper_words.is_some() {
        model.screen.wants_paper_words = has_paper_words;
        model.errands.push(SideEffect::KeepLook);
    }
    model.lecture.status = phrase!("playlist.kept", n = items.len()).to_string();
    edit(model, LectureEdit::Append(items.clone()));
    if presents && let Some(first) = items.first().and_then(|item| item.find_in(&model.lecture.items)) {
        playing::present(model, first);
    }
}
