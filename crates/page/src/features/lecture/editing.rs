//! Applies the visitor's changes to their lecture.

use std::mem::take;

use crate::base::direction::Direction;
use crate::features::lecture::item::{Item, LectureEdit};
use crate::features::lecture::plan;
use crate::features::lecture::state::{Lecture, LectureAction, OwnLecture, Parcel, Removal};
use crate::features::runs::pending;
use crate::model::action::PageAction;
use crate::model::context::{Context, Request};
use crate::model::layout::LibraryTab;
use crate::words::language::phrase;

pub(crate) fn update(
    lecture: &mut Lecture,
    own: &mut OwnLecture,
    cx: &mut Context,
    open_run: Option<&str>,
    msg: LectureAction,
) {
    match msg {
        LectureAction::Add(item) => add(own, cx, open_run, item),
        LectureAction::AddOpenRun => {
            if let Some(name) = open_run {
                add(own, cx, open_run, Item::of_run(name));
            }
        }
        LectureAction::Remove(item) => remove(own, cx, |listed| listed.key() == item.key()),
        LectureAction::Move(item, direction) => {
            let neighbour = item.find_in(&own.items).and_then(|position| match direction {
                Direction::Back => own.items[..position].last(),
                Direction::Onward => own.items.get(position + 1),
            });
            if let Some(neighbour) = neighbour.cloned() {
                edit(own, cx, LectureEdit::Swap(item, neighbour));
            }
        }
        LectureAction::Annotate(item) => edit(own, cx, LectureEdit::Annotate(item)),
        LectureAction::Tick(item) => match item.find_in(&lecture.ticked) {
            Some(position) => _ = lecture.ticked.remove(position),
            None => lecture.ticked.push(item),
        },
        LectureAction::RemoveUnticked => {
            let ticked = take(&mut lecture.ticked);
            remove(own, cx, |item| item.find_in(&ticked).is_none());
        }
        LectureAction::UndoRemoval => undo_removal(own, cx),
        LectureAction::CopyPlan(minutes) => {
            lecture.replacement = Some(minutes);
            if own.items.is_empty() {
                replace_by_plan(lecture, own, cx);
            }
            cx.request(Request::Act(PageAction::OpenLibrary(LibraryTab::Runs).into()));
        }
        LectureAction::Replace if lecture.replacement.is_some() => replace_by_plan(lecture, own, cx),
        LectureAction::Replace => {
            lecture.is_replacing = true;
            store_received_runs(lecture, cx, false);
        }
        LectureAction::Keep { presents } => {
            lecture.is_replacing = false;
            store_received_runs(lecture, cx, presents);
        }
        LectureAction::Decline => {
            lecture.received = None;
            lecture.replacement = None;
        }
        // These lead to another place or stop, so the shell handles them.
        LectureAction::Present(_)
        | LectureAction::Resume
        | LectureAction::Jump(..)
        | LectureAction::GoToComparedStop(_)
        | LectureAction::Finish => {}
    }
}

/// Changes the list that is shown, and the one that the storage reports from now on.
fn edit(own: &mut OwnLecture, cx: &mut Context, edit: LectureEdit) {
    edit.apply(&mut own.items);
    cx.request(Request::EditLecture(edit));
}

fn add(own: &mut OwnLecture, cx: &mut Context, open_run: Option<&str>, item: Item) {
    // A run that came in a link isn't saved yet.
    if item.run_name().is_some_and(|name| Some(name) == open_run && !cx.visitor.saved_runs.has(name)) {
        cx.save();
    }
    edit(own, cx, LectureEdit::Include(vec![item]));
}

/// Removes items, and remembers them for *Undo*.
fn remove(own: &mut OwnLecture, cx: &mut Context, is_unwanted: impl Fn(&Item) -> bool) {
    let listed = own.items.iter().cloned().enumerate();
    let removed: Vec<(usize, Item)> = listed.filter(|(_, item)| is_unwanted(item)).collect();
    if !removed.is_empty() {
        edit(own, cx, LectureEdit::Remove(removed.iter().map(|(_, item)| item.clone()).collect()));
        own.removals.push(Removal { removed, ..Removal::default() });
    }
}

/// Replaces the whole list, and remembers it for *Undo* together with the earlier wording.
fn replace(
    lecture: &mut Lecture,
    own: &mut OwnLecture,
    cx: &mut Context,
    items: Vec<Item>,
    had_paper_words: Option<bool>,
) {
    let old = own.items.clone();
    lecture.ticked.clear();
    edit(own, cx, LectureEdit::Remove(old.clone()));
    edit(own, cx, LectureEdit::Append(items.clone()));
    if !old.is_empty() {
        let removed = old.into_iter().enumerate().collect();
        own.removals.push(Removal { removed, added: items, had_paper_words });
    }
}

fn undo_removal(own: &mut OwnLecture, cx: &mut Context) {
    let Some(Removal { mut removed, added, had_paper_words }) = own.removals.pop() else {
        return;
    };
    let is_gone =
        |(_, item): &mut (usize, Item)| item.run_name().is_some_and(|name| !cx.visitor.saved_runs.has(name));
    // The item of a deleted run comes back with that run.
    for (position, item) in removed.extract_if(.., is_gone) {
        cx.request(Request::KeepWithDeletedRun(position, item));
    }
    edit(own, cx, LectureEdit::Withdraw(added));
    edit(own, cx, LectureEdit::Restore(removed));
    cx.requests.extend(had_paper_words.map(Request::ChooseWords));
}

fn replace_by_plan(lecture: &mut Lecture, own: &mut OwnLecture, cx: &mut Context) {
    let Some(minutes) = lecture.replacement.take() else { return };
    let mut items = plan::list_items(minutes);
    for (position, item) in items.iter_mut().enumerate() {
        item.note = plan::cue(position).into();
    }
    replace(lecture, own, cx, items, None);
}

fn store_received_runs(lecture: &Lecture, cx: &mut Context, presents: bool) {
    if let Some(Parcel { runs, .. }) = lecture.received.clone() {
        cx.request(Request::Storage(pending::Request::SaveLecture { runs, presents }));
    }
}

/// Lists the received items, whose runs have been stored under these names, and takes over the lecture's wording.
/// Returns the position of the first of them.
pub(crate) fn keep_received(
    lecture: &mut Lecture,
    own: &mut OwnLecture,
    cx: &mut Context,
    names: &[String],
) -> Option<usize> {
    let Parcel { mut items, runs, has_paper_words } = lecture.received.take()?;
    let new_names = runs.iter().map(|run| &run.name).zip(names).collect();
    items.iter_mut().for_each(|item| item.rename_run(&new_names));
    let had_paper_words = has_paper_words.map(|_| cx.visitor.wants_paper_words == Some(true));
    cx.requests.extend(has_paper_words.map(Request::ChooseWords));
    let outcome = if lecture.is_replacing {
        replace(lecture, own, cx, items.clone(), had_paper_words);
        phrase!("playlist.replaced", n = own.items.len())
    } else {
        let count_before = own.items.len();
        edit(own, cx, LectureEdit::Append(items.clone()));
        match own.items.len().saturating_sub(count_before) {
            0 => phrase!("playlist.kept.none"),
            added => phrase!("playlist.kept", n = added),
        }
    };
    lecture.status = outcome.to_string();
    items.first()?.find_in(&own.items)
}
