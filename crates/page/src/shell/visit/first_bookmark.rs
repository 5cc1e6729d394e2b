//! Reads version 1 of a tab's bookmark, which a tab holds when it is reloaded across an update of the page.
//!
//! Version 1 has only the stop. The address and the saved runs have the rest.

use std::rc::Rc;

use crate::features::story::notes;
use crate::features::story::situations;
use crate::model::activity::{Role, Story};
use crate::model::context::Context;
use crate::model::run::Run;
use crate::shell::model::Model;
use crate::shell::scenarios;
use crate::shell::visit::bookmark;
use crate::stored::bookmark::Bookmark;
use crate::stored::tab::FirstBookmark;

/// Returns to a bookmark, after the page has opened what its address names. A damaged bookmark is ignored.
pub(super) fn restore(model: &mut Model, text: &str) {
    let Ok(first) = serde_json::from_str::<FirstBookmark>(text) else { return };
    model.set_presenting(first.is_presenting);
    if model.page().lesson().is_some() {
        let pending = Bookmark { step: first.step, view: None, ..bookmark::write(&model.page()) };
        model.visit.here.pending = Some(Rc::new(pending));
        return;
    }
    if let Some(example) = first.situation.as_deref().and_then(situations::find_situation) {
        scenarios::open_story(model, Story::Situation(example), example.script, &example.title());
    }
    model.with_run(|run, role, cx| restore_stop(run, role, cx, first));
}

fn restore_stop(run: &mut Run, role: &mut Role, cx: &Context, first: FirstBookmark) {
    if run.timeline.player().recording().acts.len() != first.statements || matches!(role, Role::Live) {
        return;
    }
    run.timeline.go_to_stop(first.position, first.sentence);
    if first.is_playing {
        run.timeline.playback_mut().play();
    }
    if first.has_left_script
        && matches!(role, Role::Story(Story::Demo))
        && notes::are_told(&cx.page(run, role))
    {
        *role = Role::FreePlay;
    }
}
