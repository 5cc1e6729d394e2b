//! The search's items that move the playhead.

use crate::base::direction::Direction;
use crate::features::search::state::Item;
use crate::model::action::{Action, SeekAction};
use crate::recording::timeline::Category;
use crate::timeline::places::{name_category, parse_places};
use crate::timeline::target::SeekTarget;
use crate::words::language::phrase;

/// Returns a "Go to" item for each reading of `typed`. A bare number has several.
pub fn items(typed: &str) -> Vec<Item> {
    let item = |(target, name): (SeekTarget, String)| {
        Item::new(
            phrase!("message.time").text(),
            phrase!("go.to", name = name).to_string(),
            "",
            Action::Seek(SeekAction::GoTo(target)),
        )
    };
    parse_places(typed).into_iter().map(item).collect()
}

/// Returns items for the next and previous turning point of each kind.
pub(crate) fn turning_point_items() -> Vec<Item> {
    let both = |sort: Category| {
        let next = phrase!("go.next", what = name_category(sort));
        let previous = phrase!("go.previous", what = name_category(sort));
        [(next, Direction::Onward), (previous, Direction::Back)].map(|(name, direction)| {
            Item::new(
                phrase!("message.time").text(),
                name.to_string(),
                "",
                Action::Seek(SeekAction::GoTo(SeekTarget::Turn(direction, sort))),
            )
        })
    };
    Category::ALL.into_iter().flat_map(both).collect()
}
