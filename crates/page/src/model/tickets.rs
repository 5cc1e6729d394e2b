//! Issues the ticket for each effect's replies, and says whether a ticket is still held.

use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::reply::Ticket;

/// Returns the ticket that the replies to an effect must carry.
pub fn issue(page: &Page, effect: &Effect) -> Ticket {
    match effect {
        Effect::FetchRun(_) | Effect::Import | Effect::FindRelease { .. } | Effect::SavePicture(..) => {
            Ticket::Place(page.visit.place())
        }
        Effect::Search(_) => Ticket::Search(page.services.search.number()),
        Effect::Connect { .. } => {
            Ticket::Connection(page.services.live.as_ref().map_or(0, |live| live.connections()))
        }
        // These replies fill what all places share, such as the course's files and the list of saved runs.
        _ => Ticket::Page,
    }
}

pub fn is_held(page: &Page, ticket: Ticket) -> bool {
    match ticket {
        Ticket::Page => true,
        Ticket::Place(place) => place == page.visit.place(),
        Ticket::Search(number) => number == page.services.search.number(),
        Ticket::Connection(number) => {
            page.services.live.as_ref().is_some_and(|live| live.connections() == number)
        }
    }
}
