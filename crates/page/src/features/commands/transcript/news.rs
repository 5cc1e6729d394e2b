//! Finds what is new in the transcript: the older answers to point out, and what a screen reader should hear.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::features::commands::console::issued::{Listed, Listing, Source};
use crate::features::commands::console::line::{CommandReply, LineContent};
use crate::features::commands::state::Commands;
use crate::features::commands::transcript::state::{Answer, Content, Item, ItemKey};
use crate::model::context::Context;
use crate::model::layout::Tool;
use crate::store::shown;
use crate::timeline::Timeline;
use crate::words::language::phrase;

/// The number of answers that are spoken at once, and of the characters of each. The transcript has the rest.
const MAX_SPOKEN_ANSWERS: usize = 20;
const MAX_SPOKEN_LETTERS: usize = 400;

/// Compares the transcript with its items `before`. The statements and the console's entries from `first_statement` and
/// `first_entry` on are new.
pub(super) fn report_changes(
    commands: &mut Commands,
    timeline: &Timeline,
    cx: &mut Context,
    before: &[Rc<Item>],
    first_statement: Option<usize>,
    first_entry: usize,
) {
    let earlier: BTreeMap<ItemKey, &Answer> =
        before.iter().filter_map(|it| Some((it.key, it.answer()?))).collect();
    let newest_answered = before.iter().rposition(|it| {
        it.answer().is_some_and(|answer| !answer.result.is_empty() || answer.press.is_some())
    });
    let overtaken: BTreeSet<ItemKey> =
        before[..newest_answered.unwrap_or(0)].iter().map(|it| it.key).collect();
    let listing = Listing::of(timeline.player(), &commands.output, timeline.now());
    let lines: BTreeMap<ItemKey, Listed> = listing.list().map(|line| (line.key, line)).collect();
    let has_mistake = commands.mistake.is_some();
    let transcript = &mut commands.transcript;
    let mut news = Vec::new();
    for item in transcript.items.iter() {
        let old = earlier.get(&item.key).copied();
        let Some(command) = lines.get(&item.key) else {
            let stuck = item.answer().filter(|it| it.is_stuck && old.is_none_or(|old| !old.is_stuck));
            transcript.unspoken.extend(stuck.map(read_answer));
            continue;
        };
        let is_new = matches!(item.key, ItemKey::Printed(id) if id >= first_entry)
            || matches!(item.key, ItemKey::Recorded(position) if first_statement.is_some_and(|it| position >= it));
        if let Content::Output(output) = &item.content {
            let is_shown = is_new && cx.screen.tool() == Some(Tool::Commands);
            transcript.unspoken.extend(is_shown.then(|| read_output(output)));
        }
        let Some(answer) = item.answer().filter(|_| command.has_answer()) else { continue };
        if is_new {
            transcript.news.clear();
        }
        // The field has reported a mistake already.
        if matches!(&command.source, Source::Unrecorded(it) if matches!(it.reply, CommandReply::Mistake(..)))
            && (has_mistake || !is_new)
        {
            continue;
        }
        let has_new_outcome = !answer.result.is_empty() && old.is_some_and(|old| old.result != answer.result);
        // An answer that comes in its turn is in sight anyway. A watch has had its turn.
        let is_overtaken =
            overtaken.contains(&item.key) || !command.is_newest && old.is_some_and(|old| !old.is_pending);
        let is_story = transcript.source.as_ref().is_some_and(|(_, outline)| outline.is_story);
        if command.is_reopened && is_story {
            continue;
        }
        if has_new_outcome && (is_overtaken || answer.has_failed && !command.is_newest) {
            news.push(item.key);
        }
        let got_stuck = answer.is_stuck && old.map_or(is_new, |old| !old.is_stuck);
        if has_new_outcome || got_stuck || is_new && !answer.is_pending {
            transcript.unspoken.push(read_answer(answer));
        }
    }
    transcript.news.retain(|line| !news.contains(line));
    transcript.news.extend(news);
    // After going back in time, an answer may be open again.
    let news = std::mem::take(&mut transcript.news).into_iter();
    transcript.news =
        news.filter(|line| transcript.find_answer(*line).is_some_and(|it| !it.is_pending)).collect();
    let surplus = transcript.unspoken.len().saturating_sub(MAX_SPOKEN_ANSWERS);
    transcript.unspoken.drain(..surplus);
}

fn read_answer(answer: &Answer) -> String {
    let outcome = if answer.table.is_empty() {
        shown::cut(&answer.to_line(), MAX_SPOKEN_LETTERS)
    } else {
        answer.to_line()
    };
    match &answer.press {
        Some(sentence) => format!("{sentence} {outcome}"),
        None => format!("{}: {outcome}", shown::cut(&answer.command, MAX_SPOKEN_LETTERS)),
    }
}

/// Returns what is spoken for a line. Help is long, so a screen reader only hears that it has appeared.
fn read_output(line: &LineContent) -> String {
    if matches!(line, LineContent::Help(_)) {
        phrase!("console.help.shown").to_string()
    } else {
        line.to_string()
    }
}
