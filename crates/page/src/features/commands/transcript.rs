//! Keeps the transcript up to date with the open branch and the playhead.
//!
//! Describing all answers takes longer than a frame. So while the run simply plays on, only the open ones are described again.

mod items;
mod news;
pub mod state;

use std::cell::LazyCell;
use std::rc::Rc;

use crate::facts;
use crate::features::commands::transcript::state::{Item, ItemKey, Outline};
use crate::features::story::notes;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::recording::Author;
use crate::words::language::current::has_paper_words;

/// Updates the transcript. `is_tick` says that only time has passed since the last message.
pub fn sync(run: &mut Run, role: &Role, cx: &mut Context, is_tick: bool) {
    let output = &run.commands.output;
    let acts = &run.timeline.player().recording().acts;
    let is_empty = output.entries().is_empty()
        && acts.from(output.first_listed()).rev().all(|act| act.line.author == Author::Page);
    if !(is_empty && run.commands.queue.is_empty() && run.commands.transcript.items.is_empty()) {
        update(run, role, cx, is_tick);
    }
}

fn update(run: &mut Run, role: &Role, cx: &mut Context, is_tick: bool) {
    let listing = run.listing();
    let is_real = listing.cluster.is_replay();
    let outline = Outline {
        revision: if is_real { 0 } else { run.timeline.player().edition() },
        executed_statements: if is_real { 0 } else { listing.playhead.executed },
        next_entry: listing.output.next_id(),
        past_entries: listing.output.entries().iter().filter(|it| !it.is_after(listing.playhead)).count(),
        first_listed: listing.output.first_listed(),
        waiting_commands: run.commands.queue.len(),
        entered_commands: run.commands.queue.entered(&run.timeline).len(),
        won_elections: items::count_elections(&run.timeline),
        latest_expiry: facts::recent_expiries(&run.timeline.frame().cluster)
            .next_back()
            .map(|expiry| expiry.event),
        has_mistake: run.commands.mistake.is_some(),
        has_paper_words: has_paper_words(),
        is_story: notes::are_told(&cx.page(run, role)),
    };
    let source = run.commands.transcript.source.replace((run.timeline.frame().clone(), outline));
    let first_new_statement = run.commands.transcript.first_new_statement.take();
    let items = match source.as_ref().filter(|(_, earlier)| *earlier == outline) {
        Some((frame, _)) if Rc::ptr_eq(frame, run.timeline.frame()) => return,
        Some((frame, _)) if is_tick && frame.cluster.now <= run.timeline.frame().cluster.now => {
            refresh(&cx.page(run, role))
        }
        Some(_) | None => None,
    };
    let items = items.unwrap_or_else(|| items::list(&cx.page(run, role)).into_iter().map(Rc::new).collect());
    let before = run.commands.transcript.items.clone();
    let is_same = |(new, old): (&Rc<Item>, &Rc<Item>)| Rc::ptr_eq(new, old) || new == old;
    if items.len() != before.len() || !items.iter().zip(before.iter()).all(is_same) {
        run.commands.transcript.is_copied &= items.last().map(|it| it.key) == before.last().map(|it| it.key);
        run.commands.transcript.items = Rc::new(items);
        let earlier = source.map_or(Outline { next_entry: 0, ..outline }, |(_, outline)| outline);
        // The same answers in other words are no news.
        if earlier.has_paper_words == outline.has_paper_words {
            news::report_changes(
                &mut run.commands,
                &run.timeline,
                cx,
                &before,
                first_new_statement,
                earlier.next_entry,
            );
        }
    }
}

/// Returns the same items, with the answers that can still change described again. Returns `None` if a new answer may belong
/// below an election or an expiry.
fn refresh(page: &RunPage) -> Option<Vec<Rc<Item>>> {
    let mut items = page.run.commands.transcript.items.to_vec();
    let lines = LazyCell::new(|| Vec::from_iter(page.run.listing().list()));
    let mut has_happening_below = false;
    for item in items.iter_mut().rev() {
        has_happening_below |= matches!(item.key, ItemKey::Elections(_) | ItemKey::Expiries(_));
        if item.answer().is_some_and(|answer| answer.is_pending || answer.can_change)
            && let Some(new) = items::describe_again(page, item.key, &lines).filter(|new| *new != **item)
        {
            if has_happening_below && new.answer().is_some_and(|answer| !answer.is_pending) {
                return None;
            }
            *item = Rc::new(new);
        }
    }
    Some(items)
}
