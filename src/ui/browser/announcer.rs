//! Announces new text inside `data-announce` elements to screen readers, except inside `data-quiet`.
//!
//! Those elements aren't live regions themselves, because the paragraphs, links and buttons of a live region are
//! announced separately and in no fixed order. Their text goes into one hidden region instead.
//!
//! The value of `data-announce` names the element's subject, such as a case. A new subject is announced whole, even if
//! it shares lines with the one before. `data-spoken` holds lines that the screen shows only as a picture.
//!
//! The answers to commands come from the model, so that each is announced once, even if two read the same.

use std::cell::RefCell;

use gloo_timers::callback::Interval;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;

use crate::ui::browser::globals::document;
use crate::ui::state::features::announcements::{Announcements, Line};
use crate::ui::state::timeline::caption::to_sentence;
use crate::words::join_sentences;

/// CSS selector for the lines to announce. A `.row` holds only buttons.
const LINE_SELECTOR: &str = "[data-announce] :is(h2, h3, p, li, tr, pre):not(.row, li *, [role=option], [data-quiet], [data-quiet] *)";
/// Milliseconds between two checks. Text that is replaced sooner is never announced.
const POLL_INTERVAL_MS: u32 = 450;
/// The number of checks after which the region is emptied, so that the page doesn't contain its text twice.
const MAX_POLLS_BEFORE_CLEARING: u32 = 4;

thread_local! {
    /// The sentences of the answers that the next check announces, before anything else.
    static ANSWERS: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Announces the answer to a command.
pub(crate) fn add_answer(text: String) {
    ANSWERS.with_borrow_mut(|answers| answers.extend(text.replace('`', "").lines().filter_map(to_sentence)));
}

/// Adds the live region and keeps it up to date while the page is open. `None` if the page has no body.
pub(super) fn start() -> Option<()> {
    document()
        .body()?
        .insert_adjacent_html("beforeend", r#"<p id="announcer" class="out-of-sight" role="status"></p>"#)
        .ok()?;
    let region = document().get_element_by_id("announcer")?;
    let (mut announcements, mut age) = (Announcements::default(), 0);
    let check = move || {
        let text = visible_lines().map(|lines| {
            let verdict = document().query_selector(".frame:not(.awaits-answer) .agreement").ok().flatten();
            let verdict = verdict.and_then(|it| announcements.update_verdict(it.text_content()?));
            let sentences = ANSWERS.take().into_iter().chain([announcements.update(lines)]).chain(verdict);
            join_sentences(sentences.filter(|sentence| !sentence.is_empty()))
        });
        let text = text.unwrap_or_default();
        age = if text.is_empty() { age + 1 } else { 0 };
        if age == 0 || age == MAX_POLLS_BEFORE_CLEARING {
            region.set_text_content(Some(&text));
        }
    };
    Interval::new(POLL_INTERVAL_MS, check).forget();
    Some(())
}

/// Returns the lines in reading order, or `None` while a dialog hides the page from screen readers.
fn visible_lines() -> Option<Vec<Line>> {
    if document().query_selector("dialog[open]").ok()?.is_some() {
        return None;
    }
    let all = document().query_selector_all(LINE_SELECTOR).ok()?;
    let elements = (0..all.length()).filter_map(|index| all.item(index)?.dyn_into::<HtmlElement>().ok());
    let mut lines = Vec::new();
    for element in elements.filter(|element| element.offset_width() > 0) {
        let subject = element.closest("[data-announce]").ok()??.get_attribute("data-announce")?;
        lines.push(Line { subject, text: element.inner_text() });
    }
    if let Some(picture) = document().query_selector("[data-spoken]").ok()? {
        lines.extend(picture.get_attribute("data-spoken")?.lines().map(Line::from));
    }
    Some(lines)
}
