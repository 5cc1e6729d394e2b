//! A message in the colour of its term. Requests are filled and show what they carry; replies are hollow.

use yew::prelude::*;

use crate::raft::Term;
use crate::raft::log::{Entry, Payload};
use crate::raft::message::Message;
use crate::sim::packet::{Answer, Body, Packet};
use crate::store::text::cut;
use crate::ui::base::label::{command_label, compact, entry_label};
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::{CHECK, CROSS, CROWN, hue, px, svg_translate};
use crate::words::count_letters;
use crate::words::language::{Phrase, phrase};

/// An AppendEntries with more entries shows the first one and the number of the others.
const MAX_CELLS: usize = 2;
const MAX_LETTERS: usize = 12;
const LETTER_WIDTH: f64 = 7.8;
const APPEND_ENTRIES: &str = "AppendEntries";

const ROUNDED_BOX_PATH: &str =
    "M-7-10H7A3 3 0 0 1 10-7V7A3 3 0 0 1 7 10H-7A3 3 0 0 1-10 7V-7A3 3 0 0 1-7-10Z";

/// An entry whose words depend on the entries before it, and those words.
pub(crate) type EntryLabel = (Entry, String);

/// Returns the colour class of a message's term, or `None` for a client's message.
pub fn hue_of(packet: &Packet) -> Option<&'static str> {
    packet.body.term().map(hue)
}

/// Draws a message around the origin, about 24 pixels high.
pub fn shape(packet: &Packet) -> Html {
    shape_for_wording(packet, false, &[])
}

/// Like [`shape`]. Unless `plain`, requests have the names that the paper gives them.
pub(crate) fn shape_for_wording(packet: &Packet, plain: bool, labels: &[EntryLabel]) -> Html {
    match &packet.body {
        Body::Server(message) => raft_message_shape(message, plain, labels),
        Body::Request(asked) => value_box(&compact(&command_label(&asked.operation.command))),
        Body::Reply(answered) => reply_pill(&answer_label(&answered.answer), None),
        Body::Watch(_) => request_pill(phrase!("pill.watch").text(), None),
        Body::News(_) => reply_pill(phrase!("pill.news").text(), None),
    }
}

fn raft_message_shape(message: &Message, plain: bool, labels: &[EntryLabel]) -> Html {
    let vote = |granted| if granted { phrase!("pill.yes").text() } else { phrase!("pill.no").text() };
    let request =
        |word: Phrase, dashes| request_pill(if plain { word.text() } else { message.kind() }, dashes);
    let named = |shape: Html, above: f64| match plain {
        true => shape,
        false => {
            html! { <>{ shape }<text class="kind" y={px(-above)} font-size="13" text-anchor="middle">{ message.kind() }</text></> }
        }
    };
    match message {
        Message::RequestVote(_) => request(phrase!("pill.vote"), None),
        Message::PreVote(_) => request(phrase!("pill.prevote"), Some("3 3")),
        Message::RequestVoteReply(m) => reply_pill(vote(m.vote_granted), None),
        Message::PreVoteReply(m) => reply_pill(vote(m.vote_granted), Some("5 3")),
        Message::AppendEntries(m) if m.entries.is_empty() => named(heartbeat(), 14.0),
        Message::AppendEntries(m) => named(entries(&m.entries, m.term, labels), 20.0),
        Message::AppendEntriesReply(m) if m.success && m.match_index == m.prev_log_index => heartbeat_reply(),
        Message::AppendEntriesReply(m) => append_reply_shape(m.success),
        Message::InstallSnapshot(_) => request(phrase!("pill.snapshot"), None),
        Message::InstallSnapshotReply(_) => reply_pill(phrase!("pill.snapshot").text(), None),
        Message::TimeoutNow(_) => request(phrase!("pill.take_over"), None),
        Message::ReadIndex(_) => request(phrase!("pill.read"), None),
        Message::ReadIndexReply(_) => reply_pill(phrase!("pill.read.reply").text(), None),
    }
}

fn answer_label(answer: &Answer) -> String {
    match answer {
        Answer::Done(response) => cut(&response.to_string(), MAX_LETTERS),
        Answer::NotLeader(Some(leader)) => phrase!("pill.redirect", s = *leader).to_string(),
        Answer::NotLeader(None) => phrase!("pill.not_me").to_string(),
        Answer::LeadershipLost(_) => phrase!("pill.unsure").to_string(),
        Answer::Busy => phrase!("pill.busy").to_string(),
    }
}

pub(crate) fn heartbeat() -> Html {
    html! { <circle class="filled" r="7.5" stroke-width="1.5" /> }
}

/// Draws the answer to a heartbeat. It confirms no entry, so it has no tick.
fn heartbeat_reply() -> Html {
    hollow_outline("M-6 0a6 6 0 0 0 12 0a6 6 0 0 0-12 0Z".into(), None)
}

/// Draws a filled pill with a word.
pub(crate) fn request_pill(word: &str, dashes: Option<&'static str>) -> Html {
    html! { <><path class="filled" d={pill(word, 12.0)} stroke-width="1.5" stroke-dasharray={dashes} />{ text(word, "on") }</> }
}

/// Draws a hollow pill with a word.
pub(crate) fn reply_pill(word: &str, dashes: Option<&'static str>) -> Html {
    html! { <>{ hollow_outline(pill(word, 10.5).into(), dashes) }{ text(word, "ink") }</> }
}

/// Draws the reply to an AppendEntries: a tick or a cross.
pub(crate) fn append_reply_shape(success: bool) -> Html {
    html! { <>{ hollow_outline(ROUNDED_BOX_PATH.into(), None) }<path class="ink-line" d={if success { CHECK } else { CROSS }} stroke-width="2.2" /></> }
}

/// Draws a filled box with a value.
pub(crate) fn value_box(label: &str) -> Html {
    html! { <>{ filled_box(value_box_width(label), 24.0) }{ text(&cut(label, MAX_LETTERS), "on mono") }</> }
}

fn value_box_width(label: &str) -> f64 {
    count_letters(label).clamp(2, MAX_LETTERS) as f64 * LETTER_WIDTH + 16.0
}

fn filled_box(width: f64, height: f64) -> Html {
    html! { <rect class="filled" x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx="5" stroke-width="1.5" /> }
}

fn pill(word: &str, radius: f64) -> String {
    let (half, r) = (px(count_letters(word) as f64 * 3.5), px(radius));
    format!("M-{half}-{r}H{half}A{r} {r} 0 0 1 {half} {r}H-{half}A{r} {r} 0 0 1-{half}-{r}Z")
}

/// Draws an outline as a band in the term's colour.
fn hollow_outline(d: AttrValue, dashes: Option<&'static str>) -> Html {
    html! {
        <>
            <path class="rim" d={d.clone()} stroke-width="5" />
            <path class="band" {d} stroke-width="3" stroke-dasharray={dashes} />
        </>
    }
}

/// Returns the size of a message's shape.
pub(crate) fn size_of(shape: &Html) -> Size {
    let text = visible_text(shape);
    // The name of an AppendEntries is above its other words.
    let (below, name) = text.split_at(text.strip_suffix(APPEND_ENTRIES).map_or(text.len(), str::len));
    let words = count_letters(below).max(name.len()) as f64 * LETTER_WIDTH;
    let height = if name.is_empty() { 24.0 } else { 44.0 };
    Size { width: total_box_width(shape).max(words + 16.0).max(22.0), height }
}

/// Returns the width of the boxes in a drawing, which stand side by side unless one frames the others.
fn total_box_width(drawing: &Html) -> f64 {
    match drawing {
        Html::VTag(tag) if tag.tag() == "rect" => {
            let attribute =
                |name| tag.attributes.iter().find(|(key, _)| *key == name).map(|(_, value)| value);
            let width = attribute("width").filter(|_| attribute("height") == Some("24"));
            width.and_then(|width| width.parse().ok()).unwrap_or_default()
        }
        Html::VTag(tag) => tag.children().map(total_box_width).unwrap_or_default(),
        Html::VList(list) => list.iter().map(total_box_width).sum(),
        _ => 0.0,
    }
}

/// Returns the words in a drawing of a message, each followed by a space.
pub(crate) fn visible_text(drawing: &Html) -> String {
    match drawing {
        Html::VText(text) => text.text.to_string(),
        Html::VTag(tag) => tag.children().map(visible_text).unwrap_or_default(),
        Html::VList(list) => list.iter().map(visible_text).collect(),
        _ => String::new(),
    }
}

fn text(word: &str, class: &'static str) -> Html {
    html! { <text {class} y="4.4" font-size="13" font-weight="620" text-anchor="middle">{ format!("{word} ") }</text> }
}

/// Draws entries in the colours of their own terms. Older ones get a frame in the colour of the message's term.
fn entries(entries: &[Entry], term: Term, labels: &[EntryLabel]) -> Html {
    let (shown, others) = entries.split_at(if entries.len() > MAX_CELLS { 1 } else { entries.len() });
    let cells = shown.iter().map(|entry| {
        let known = labels.iter().find(|(known, _)| known == entry).map(|(_, label)| label.clone());
        (
            known.unwrap_or_else(|| compact(&entry_label(&entry.payload))),
            entry.term,
            entry.payload == Payload::Noop,
        )
    });
    let count = others.last().map(|last| (format!("+{}", others.len()), last.term, false));
    let cells: Vec<_> = cells.chain(count).collect();
    let width: f64 = cells.iter().map(|(label, ..)| value_box_width(label)).sum();
    let frame = shown.iter().any(|entry| entry.term != term).then(|| filled_box(width + 8.0, 32.0));
    let mut right = -width / 2.0;
    let cells = cells.iter().map(|(label, term, crowned)| {
        let width = value_box_width(label);
        right += width;
        let crown = || html! { <>{ filled_box(width, 24.0) }<path class="on" d={CROWN} transform="translate(0 5) scale(.85)" /></> };
        html! { <g class={hue(*term)} transform={svg_translate(Point { x: right - width / 2.0, y: 0.0 })}>{ if *crowned { crown() } else { value_box(label) } }</g> }
    });
    frame.into_iter().chain(cells).collect()
}

/// Draws the extra outline of a duplicated message.
pub fn duplicate_outline() -> Html {
    html! { <circle class="copied" r="20" stroke-width="1.2" /> }
}

/// Draws the pause sign of a held message, below it because its name may be above.
pub fn held_badge() -> Html {
    html! {
        <g transform="translate(0 20)">
            <path d="M-3-4V4M3-4V4" class="paper-line" stroke-width="6" />
            <path d="M-3-4V4M3-4V4" class="ink-line" stroke-width="2.6" />
        </g>
    }
}

/// Draws the cross over a lost message.
pub fn lost_cross() -> Html {
    html! {
        <g transform="scale(2.1)">
            <path d={CROSS} class="paper-line" stroke-width="5" />
            <path d={CROSS} class="ink-line" stroke-width="2" />
        </g>
    }
}
