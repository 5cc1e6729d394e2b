//! Lets a bookmark name its saved run, and finds out what has become of that run when the visitor returns.

use std::rc::Rc;

use crate::features::runs::saved_run::hash_content;
use crate::features::runs::state::is_numbered;
use crate::features::runs::storage::is_seen;
use crate::model::page::Page;
use crate::stored::bookmark::{Bookmark, ViewBookmark};

/// Takes the text of a saved run out of a bookmark, which keeps the run's name and version.
pub(super) fn take_text(bookmark: &mut Bookmark) -> Option<String> {
    let text = bookmark.run.take_if(|_| bookmark.is_saved)?;
    bookmark.seen = Some(hash_content(&text));
    Some(text)
}

/// Returns the text of the run that a bookmark has or names; `None` if there is no such run.
pub(super) fn find_text(page: &Page, bookmark: &Bookmark) -> Option<String> {
    match bookmark.is_saved {
        true => page.services.pending.texts.get(&bookmark.run_name).cloned(),
        false => bookmark.run.clone(),
    }
}

/// Returns the bookmark that opens a place now. That is the same `Rc` unless the place's saved run has changed.
pub(super) fn catch_up(page: &Page, bookmark: Rc<Bookmark>) -> Rc<Bookmark> {
    let pending = &page.services.pending;
    let text = pending.texts.get(&bookmark.run_name);
    if !bookmark.is_saved || text.is_some_and(|text| is_seen(bookmark.seen, text)) {
        return bookmark;
    }
    // If two tabs have changed the run, the storage has added a number to the name of this tab's version.
    let moved = pending
        .texts
        .iter()
        .find(|(name, text)| is_numbered(name, &bookmark.run_name) && is_seen(bookmark.seen, text));
    Rc::new(match (text, moved) {
        (_, Some((name, _))) => Bookmark { run_name: name.clone(), ..(*bookmark).clone() },
        (Some(text), None) if bookmark.kind.is_own() => with_new_version(&bookmark, text),
        (_, None) => without_run(&bookmark),
    })
}

/// Returns the bookmark without the values that only made sense in the earlier version of its run.
fn with_new_version(bookmark: &Bookmark, text: &str) -> Bookmark {
    Bookmark {
        seen: Some(hash_content(text)),
        playhead: None,
        has_only_auto_write: false,
        waiting: Vec::new(),
        script: None,
        comparison: None,
        view: bookmark.view.clone().map(|view| ViewBookmark { stop: None, sentence: None, ..view }),
        ..bookmark.clone()
    }
}

/// Returns the bookmark of a fresh cluster, or of the unchanged story or step.
fn without_run(bookmark: &Bookmark) -> Bookmark {
    let fresh = Bookmark { id: bookmark.id, came_from: bookmark.came_from, ..Bookmark::default() };
    if bookmark.kind.is_own() || bookmark.address.is_empty() {
        return fresh;
    }
    Bookmark {
        kind: bookmark.kind.clone(),
        address: bookmark.address.clone(),
        is_in_lecture: bookmark.is_in_lecture,
        lecture: bookmark.lecture.clone(),
        is_presenting: bookmark.is_presenting,
        ..fresh
    }
}
