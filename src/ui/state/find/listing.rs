//! The list of events: which of them are wanted, and the stretch of them that is shown. And what a person notes
//! beside them.
//!
//! Which events fit is found out once for each; only a few dozen around the moment are drawn.

pub(crate) mod filter;
pub(crate) mod found;
pub(crate) mod kind;

use std::rc::Rc;

pub use crate::ui::state::find::listing::filter::{Filter, servers};
pub use crate::ui::state::find::listing::found::Found;
pub use crate::ui::state::find::listing::kind::{Kind, note_of};

use crate::ui::state::find::asking::{self, Wish};
use crate::ui::state::model::Model;
use crate::ui::state::msg::Errand;
use crate::ui::state::run::noting;
use crate::ui::state::screen::Rail;
use crate::why::Subject;

pub use crate::ui::state::types::listing::{Browse, Farther, ListedRow, Listing, Place};

/// Does it.
pub fn browse(model: &mut Model, browse: Browse) {
    match browse {
        Browse::Filter(filter) => {
            model.listing = Rc::new(Listing { filter, ..Listing::default() });
            model.found = Found::default();
        }
        Browse::Earlier => model.found.page(-1),
        Browse::Later => model.found.page(1),
        Browse::Choose(event) => {
            asking::ask(model, Wish::Go(event));
            asking::ask(model, Wish::Of(Subject::Event(event)));
        }
        Browse::Note(text) => noting::mark(model, text.trim()),
        Browse::Forget(event) => noting::forget(model, event),
        Browse::Write => {
            model.screen.show_rail(Rail::Events);
            model.errands.push(Errand::FocusNote);
        }
    }
}

/// Brings the list up to the moment; only while it is open, and only if something happened or is yet to be looked through.
pub fn follow(model: &mut Model) {
    if model.screen.rail != Rail::Events {
        return;
    }
    let stands = !model.playback.moves() && model.goal.is_none() && !model.window.is_dragged();
    if let Some(listing) = model.found.follow(&model.player, &model.listing.filter, stands) {
        model.listing = Rc::new(listing);
    }
}

/// Whether it looks for more from frame to frame.
pub fn looks(model: &Model) -> bool {
    model.screen.rail == Rail::Events && model.listing.farther == Farther::Looks
}
