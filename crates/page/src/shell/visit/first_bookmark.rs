//! Reads version 1 of a tab's bookmark, which a tab holds when it is reloaded across an update of the page.
//!
//! Version 1 has only the stop. The address and the saved runs have the rest.

use std::rc::Rc;

use crate::model::Model;
use crate::model::activity::{Activity, Move, Story};
use crate::shell::visit::bookmark;
use crate::stored::bookmark::Bookmark;
use crate::stored::tab::FirstBookmark;
use crate::time::notes;
use crate::tools::scenario;

/// Returns to a bookmark, after the page has opened what its address names. A damaged bookmark is ignored.
pub(super) fn restore(model: &mut Model, text: &str) {
    let Ok(first) = serde_json::from_str::<FirstBookmark>(text) else { return };
    model.screen.set_presenting(first.is_presenting);
    if model.activity() == Activity::Course {
        let pending = Bookmark { step: first.step, view: None, ..bookmark::write(model) };
        model.visit.here.pending = Some(Rc::new(pending));
        return;
    }
    if let Some(example) = first.situation.as_deref().and_then(scenario::find_situation) {
        scenario::open_situation(model, example, &example.title());
    }
    if model.run.player.recording().acts.len() != first.statements || model.activity() == Activity::Live {
        return;
    }
    model.run.go_to_stop(first.position, first.sentence);
    if first.is_playing {
        model.run.playback.play();
    }
    if first.has_left_script && model.activity() == Activity::Story(Story::Demo) && notes::are_told(model) {
        model.go(Move::Become(Activity::FreePlay));
    }
}
