//! The fallback card, for statements that have no card of their own. The card says what the statement did.

use super::{Card, Situation};
use crate::sim::event::Event;
use crate::sim::statement::{Party, Statement};
use crate::store::text;
use crate::words::language::{Phrase, phrase};
use crate::words::{self, Sentence};

/// Maximum number of characters of a statement in a title.
const MAX_STATEMENT_CHARS: usize = 32;
/// The maximum number of characters of an event's caption that fit on the card.
const MAX_TEXT_LETTERS: usize = 120;

/// Builds the card for a statement. `event` is the statement's event, or `None` if that event is no longer kept.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(super) fn card(now: &Situation, statement: &Statement, event: Option<&Event>) -> Card {
    let fits = |caption: &Sentence| words::count_letters(&caption.text) <= MAX_TEXT_LETTERS;
    let did = event.map(words::caption).filter(fits).unwrap_or_else(|| words::act(statement));
    let card = Card::new(name_action(statement), phrase!("card.did", what = did.text), now.describe_leader());
    card.with_next_step(now)
}

/// Names an action in the words of its button, or else by its statement.
fn name_action(statement: &Statement) -> Phrase {
    match statement {
        Statement::Timeout(Party::Server(id)) => phrase!("card.you.timeout", s = *id),
        Statement::Wipe(id) => phrase!("card.you.wipe", s = *id),
        Statement::Deliver(_) => phrase!("card.you.deliver"),
        Statement::Drop(_) => phrase!("card.you.drop"),
        Statement::Delay(..) => phrase!("card.you.delay"),
        Statement::Duplicate(_) => phrase!("card.you.copy"),
        Statement::Hold(_) if statement.handles().is_some() => phrase!("card.you.hold"),
        Statement::Release(_) if statement.handles().is_some() => phrase!("card.you.release"),
        _ => phrase!("card.other", statement = text::cut(&statement.to_string(), MAX_STATEMENT_CHARS)),
    }
}
