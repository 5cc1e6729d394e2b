//! Issues the ticket for each effect's replies, and says whether a ticket is still held.

use crate::model::Model;
use crate::model::msg::Effect;
use crate::model::reply::Ticket;

/// Returns the ticket that the replies to an effect must carry.
pub fn issue(model: &Model, effect: &Effect) -> Ticket {
    match effect {
        Effect::FetchRun(_) | Effect::Import | Effect::FindRelease { .. } | Effect::SavePicture(..) => {
            Ticket::Place(model.visit.place())
        }
        Effect::Search(_) => Ticket::Search(model.search.searches),
        Effect::Connect { .. } => Ticket::Connection(model.live.as_ref().map_or(0, |live| live.connections)),
        // These replies fill what all places share, such as the course's files and the list of saved runs.
        _ => Ticket::Page,
    }
}

pub fn is_held(model: &Model, ticket: Ticket) -> bool {
    match ticket {
        Ticket::Page => true,
        Ticket::Place(place) => place == model.visit.place(),
        Ticket::Search(number) => number == model.search.searches,
        Ticket::Connection(number) => model.live.as_ref().is_some_and(|live| live.connections == number),
    }
}
