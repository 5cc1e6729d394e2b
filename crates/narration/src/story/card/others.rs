//! The fallback card, for statements that have no card of their own. The card says what the statement did.

use super::requests::card_for_lost_answer;
use super::{Card, Line, Situation};
use crate::raft::options::BackUp;
use crate::sim::event::Event;
use crate::sim::settings::Setting;
use crate::sim::statement::{Party, Statement};
use crate::store::shown;
use crate::story::caption::summarize_settings;
use crate::story::writes::latest_write;
use crate::words::language::{Phrase, phrase};
use crate::words::{self};

/// Maximum number of characters of a statement in a title.
const MAX_STATEMENT_CHARS: usize = 32;
/// The maximum number of characters of an event's caption that fit on the card.
const MAX_TEXT_LETTERS: usize = 120;

/// Builds the card for a statement. `event` is the statement's event, or `None` if that event is no longer kept.
pub(super) fn card(now: &Situation, statement: &Statement, event: Option<&Event>) -> Card {
    if let Some(card) = card_for_disturbed_write(now, statement) {
        return card;
    }
    let fits = |caption: &String| words::count_letters(caption) <= MAX_TEXT_LETTERS;
    let caption = |event| words::caption_phrase(&[], event).0.in_selected_words().to_string();
    let explanation = explain_setting(statement);
    let line = if explanation.is_some() { Line::Text } else { Line::Nothing };
    let (title, text) = explanation.unwrap_or_else(|| {
        let summary =
            if let Statement::Set(settings) = statement { summarize_settings(settings) } else { None };
        let did = summary.map(|it| it.to_string()).or_else(|| event.map(caption).filter(fits));
        let did = did.unwrap_or_else(|| words::act(statement).text);
        (name_action(statement), phrase!("card.did", what = did))
    });
    let status = describe_election(now, statement).unwrap_or_else(|| now.describe_leader());
    Card::new(title, text, status).with_line(line)
}

/// Returns the card of the latest write, if the user interfered with messages while it was under way, and the write has
/// since been repeated, or was saved without an answer.
fn card_for_disturbed_write(now: &Situation, statement: &Statement) -> Option<Card> {
    let is_about_messages = statement.handles().is_some()
        || matches!(statement, Statement::Hold(_) | Statement::Release(_) | Statement::Delay(..));
    let write = latest_write(now.cluster).filter(|_| is_about_messages)?;
    let was_under_way = write.call.end.as_ref().is_none_or(|end| end.at >= now.since);
    card_for_lost_answer(now, &write).filter(|_| was_under_way)
}

/// Returns the title and the text for a statement that changes one setting of the dialog *Network and size*.
fn explain_setting(statement: &Statement) -> Option<(Phrase, Phrase)> {
    let Statement::Set(settings) = statement else { return None };
    Some(match settings[..] {
        [Setting::Loss(_)] => (phrase!("card.you.loss"), phrase!("card.loss.text")),
        [Setting::Duplicate(_)] => (phrase!("card.you.duplicates"), phrase!("card.duplicates.text")),
        [Setting::Latency(..)] => (phrase!("card.you.latency"), phrase!("card.latency.text")),
        [Setting::BackUp(BackUp::Entry)] => (phrase!("card.you.repair"), phrase!("card.by_entry.text")),
        [Setting::BackUp(BackUp::Term)] => (phrase!("card.you.repair"), phrase!("card.by_term.text")),
        _ => return None,
    })
}

/// Says who won after the user let a server's timer run out; `None` for another statement, or if nobody has won since.
fn describe_election(now: &Situation, statement: &Statement) -> Option<Phrase> {
    let Statement::Timeout(Party::Server(id)) = *statement else { return None };
    let leader = now.settled_leader().filter(|leader| now.is_elected_since(*leader))?;
    Some(match leader == id {
        true => phrase!("card.won", s = leader),
        false => phrase!("card.won.other", s = leader, other = id),
    })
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
        Statement::Set(settings) if statement.to_string().len() > MAX_STATEMENT_CHARS => {
            phrase!("card.you.settings", n = settings.len())
        }
        _ => {
            phrase!("card.other", statement = shown::abridge_to(&statement.to_string(), MAX_STATEMENT_CHARS))
        }
    }
}
