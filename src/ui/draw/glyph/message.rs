//! Draws a message. The shape shows the kind of message, even if there is no room for words, and the colour shows the
//! term. A black message counts towards a majority.

use yew::prelude::*;

use crate::raft::log::{Entry, Payload};
use crate::raft::message::Message;
use crate::raft::{Index, Term};
use crate::sim::packet::{Answer, Body, Packet};
use crate::store::shown;
use crate::story::commands::{name_answer, name_request};
use crate::story::log::name_range;
use crate::ui::base::label::{command_label, compact, entry_label};
use crate::ui::base::term::hue;
use crate::ui::draw::geometry::flight::WORD_HEIGHT;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Point, Size};
use crate::ui::draw::glyph::{CHECK, CROSS, CROWN, FLAG, RECEIPT, px, svg_translate_and_scale};
use crate::words::count_letters;
use crate::words::language::{Phrase, phrase};

const MAX_LETTERS: usize = 12;
pub(super) const FONT: f64 = 13.0;
/// The width of a letter in the typeface of commands, and of a letter of an entry's index, which is set more tightly.
const LETTER_WIDTH: f64 = 7.8;
const INDEX_LETTER_WIDTH: f64 = 6.3;
/// The diameters of a message without words, and of a heartbeat.
const MARK_SIZE: f64 = 20.0;
const DOT_SIZE: f64 = 13.0;
/// The width of the flag on the entry that begins a term.
const FLAG_WIDTH: f64 = 10.0;

/// An entry whose words depend on the entries before it, and those words.
pub type EntryLabel = (Entry, String);

/// What a message looks like.
#[derive(Clone, Debug, PartialEq)]
pub struct Form {
    pub shape: Shape,
    /// The text on the message; empty if the message has no text, or if there is no room for the text.
    pub words: String,
    /// The indexes of its entries, such as `#9`, which replace words that have no room; empty for other messages.
    indexes: String,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Shape {
    Heartbeat,
    HeartbeatReply,
    /// A pale box that looks like an entry in the log. `term` is the term of the last entry in the message. Several
    /// entries are drawn as a stack of boxes.
    Entries {
        term: Option<Term>,
        is_stack: bool,
        is_noop: bool,
    },
    Snapshot,
    VoteRequest {
        is_pre: bool,
    },
    /// A follower's confirmation that it has received entries or a snapshot. It has no tick, because it saves nothing by itself.
    Receipt,
    /// A granted vote.
    Yes {
        is_pre: bool,
    },
    No,
    /// Refused entries. It is square like an entry, and a refused vote is round.
    Mismatch,
    TakeOver,
    Read {
        is_reply: bool,
    },
    /// A client's request, or the answer to it.
    Client {
        is_reply: bool,
    },
}

/// Returns the colour class of a message's term, or `None` for a client's message.
pub fn hue_of(packet: &Packet) -> Option<&'static str> {
    packet.body.term().map(hue)
}

/// Draws a message with its words around the origin, about 22 pixels high.
pub fn shape(packet: &Packet) -> Html {
    Form::of(packet, &[]).draw()
}

impl Form {
    pub fn new(shape: Shape, words: &str) -> Form {
        Form { shape, words: words.into(), indexes: String::new() }
    }

    /// Returns the form of a message, with its words.
    pub fn of(packet: &Packet, labels: &[EntryLabel]) -> Form {
        let client = |is_reply, words: &str| Form::new(Shape::Client { is_reply }, words);
        match &packet.body {
            Body::Server(message) => Form::of_raft_message(message, labels),
            Body::Request(asked) => {
                let command = &asked.operation.command;
                client(
                    false,
                    &fit_whole(&command_label(command)).unwrap_or_else(|| name_request(command, MAX_LETTERS)),
                )
            }
            Body::Reply(answered) => client(true, &name_answer(&answer_label(&answered.answer), MAX_LETTERS)),
            Body::Watch(_) => client(false, phrase!("pill.watch").text()),
            Body::News(_) => client(true, phrase!("pill.news").text()),
        }
    }

    pub fn of_raft_message(message: &Message, labels: &[EntryLabel]) -> Form {
        let worded = |shape, words: Phrase| Form::new(shape, words.text());
        let answer = |is_granted, is_pre| match is_granted {
            true => worded(Shape::Yes { is_pre }, phrase!("pill.yes")),
            false => worded(Shape::No, phrase!("pill.no")),
        };
        match message {
            Message::RequestVote(_) => worded(Shape::VoteRequest { is_pre: false }, phrase!("pill.vote")),
            Message::PreVote(_) => worded(Shape::VoteRequest { is_pre: true }, phrase!("pill.prevote")),
            Message::RequestVoteReply(reply) => answer(reply.vote_granted, false),
            Message::PreVoteReply(reply) => answer(reply.vote_granted, true),
            Message::AppendEntries(request) => {
                Form::of_entries(request.prev_log_index, &request.entries, labels)
            }
            Message::AppendEntriesReply(reply) if !reply.success => Form::of_refusal(reply.prev_log_index),
            // The answer to a heartbeat confirms no entry, so it is no receipt.
            Message::AppendEntriesReply(reply) if reply.match_index == reply.prev_log_index => {
                Form::new(Shape::HeartbeatReply, "")
            }
            Message::AppendEntriesReply(_) | Message::InstallSnapshotReply(_) => {
                Form::new(Shape::Receipt, "")
            }
            Message::InstallSnapshot(_) => worded(Shape::Snapshot, phrase!("pill.snapshot")),
            Message::TimeoutNow(_) => worded(Shape::TakeOver, phrase!("pill.take_over")),
            Message::ReadIndex(_) => worded(Shape::Read { is_reply: false }, phrase!("pill.read")),
            Message::ReadIndexReply(_) => worded(Shape::Read { is_reply: true }, phrase!("pill.read.reply")),
        }
    }

    /// Returns the form of a refused AppendEntries. `prev` is zero if the leader's term was refused.
    fn of_refusal(prev: Index) -> Form {
        let words =
            if prev == Index(0) { phrase!("pill.old_term") } else { phrase!("pill.mismatch", index = prev) };
        Form::new(Shape::Mismatch, &words.to_string())
    }

    /// Returns the form of the entries after the index `prev`. An entry whose command is too long is named by its index.
    fn of_entries(prev: Index, entries: &[Entry], labels: &[EntryLabel]) -> Form {
        let Some(last) = entries.last() else { return Form::new(Shape::Heartbeat, "") };
        let (is_stack, is_noop) = (entries.len() > 1, entries.len() == 1 && last.payload == Payload::Noop);
        let indexes = format!("#{}", name_range(prev.0 + 1, prev.0 + entries.len() as u64));
        let words = match labels.iter().find(|(known, _)| known == last) {
            _ if is_stack || is_noop => indexes.clone(),
            Some((_, label)) => label.clone(),
            None => fit_whole(&entry_label(&last.payload))
                .unwrap_or_else(|| phrase!("tally.entry", index = prev.next()).to_string()),
        };
        Form { shape: Shape::Entries { term: Some(last.term), is_stack, is_noop }, words, indexes }
    }

    /// Returns the form without its words if they would make it wider than `max_width`. Entries then keep their indexes.
    /// Messages from and to a client always keep their words.
    pub fn fitted(self, max_width: f64) -> Form {
        let keeps_words = self.size().width <= max_width || matches!(self.shape, Shape::Client { .. });
        if keeps_words { self } else { Form { words: self.indexes.clone(), ..self } }
    }

    fn flag_width(&self) -> f64 {
        if matches!(self.shape, Shape::Entries { is_noop: true, .. }) { FLAG_WIDTH } else { 0.0 }
    }

    /// Returns whether it is a heartbeat or the answer to one, which may pass underneath other messages.
    pub fn is_quiet(&self) -> bool {
        matches!(self.shape, Shape::Heartbeat | Shape::HeartbeatReply)
    }

    /// Returns whether the message is a request rather than a reply.
    pub fn is_request(&self) -> bool {
        match self.shape {
            Shape::Heartbeat
            | Shape::Entries { .. }
            | Shape::Snapshot
            | Shape::VoteRequest { .. }
            | Shape::TakeOver => true,
            Shape::HeartbeatReply | Shape::Receipt | Shape::Yes { .. } | Shape::No | Shape::Mismatch => false,
            Shape::Read { is_reply } | Shape::Client { is_reply } => !is_reply,
        }
    }

    fn is_typed(&self) -> bool {
        matches!(self.shape, Shape::Entries { .. } | Shape::Client { is_reply: false })
    }

    pub fn size(&self) -> Size {
        let padding = if self.shape == Shape::Snapshot { 20.0 } else { 14.0 };
        let width = match self.words.is_empty() {
            true if self.is_quiet() => return Size { width: DOT_SIZE, height: DOT_SIZE },
            true if self.shape == Shape::Snapshot => {
                return Size { width: 1.5 * MARK_SIZE, height: WORD_HEIGHT };
            }
            true => return Size { width: MARK_SIZE, height: MARK_SIZE },
            false if self.words == self.indexes => {
                let width = MARK_SIZE
                    .max(count_letters(&self.words) as f64 * INDEX_LETTER_WIDTH + 4.0 + self.flag_width());
                return Size { width, height: MARK_SIZE };
            }
            false if self.is_typed() => count_letters(&self.words) as f64 * LETTER_WIDTH + 11.0,
            false => text_width(&self.words, FONT) + padding,
        };
        Size { width: width.max(1.4 * MARK_SIZE), height: WORD_HEIGHT }
    }

    /// Draws the message around the origin.
    pub fn draw(&self) -> Html {
        let size = self.size();
        let round = |class: &'static str| rounded_box(class, size, size.height / 2.0);
        let line = |class: &'static str, d: &'static str| html! { <path {class} {d} stroke-width="2.2" transform="scale(.9)" /> };
        let (outline, ink, symbol) = match self.shape {
            Shape::Heartbeat => (round("filled"), "", Html::default()),
            Shape::HeartbeatReply => (round("hollow"), "", Html::default()),
            Shape::Entries { term, is_stack, .. } => {
                (entry_boxes(size, term, is_stack), "ink", Html::default())
            }
            Shape::Snapshot => (hexagon(size), "on", Html::default()),
            Shape::VoteRequest { is_pre: false } => (round("filled"), "on", text("?", "on")),
            Shape::VoteRequest { is_pre: true } => (round("pale dashed"), "ink", text("?", "ink")),
            Shape::Yes { is_pre } => {
                (round(if is_pre { "counts pre" } else { "counts" }), "paper", line("paper-line", CHECK))
            }
            Shape::Receipt => (
                html! { <rect class="paper" x="-5" y="-8" width="10" height="12" /> },
                "ink",
                html! { <path class="ink" d={RECEIPT} transform="scale(1.2)" /> },
            ),
            Shape::No => (round("refuses"), "ink", line("ink-line", CROSS)),
            Shape::Mismatch => (rounded_box("refuses", size, 1.0), "ink", text("≠", "ink")),
            Shape::TakeOver => (
                round("filled"),
                "on",
                html! { <path class="on" d={CROWN} transform="translate(0 4.5) scale(.7)" /> },
            ),
            Shape::Read { is_reply } => {
                (round(if is_reply { "hollow" } else { "pale" }), "ink", text("R", "ink"))
            }
            Shape::Client { is_reply } => {
                (rounded_box("spoken", size, if is_reply { 8.0 } else { 3.0 }), "ink", Html::default())
            }
        };
        let is_index = !self.words.is_empty() && self.words == self.indexes;
        let class = classes!(ink, self.is_typed().then_some("mono"), is_index.then_some("index"));
        let content = if self.words.is_empty() { symbol } else { text(&self.words, class) };
        if self.flag_width() == 0.0 {
            return html! { <>{ outline }{ content }</> };
        }
        let flag = svg_translate_and_scale(Point { x: (size.width - FLAG_WIDTH) / 2.0 - 2.0, y: 0.0 }, 0.75);
        html! { <>{ outline }<g transform="translate(-5 0)">{ content }</g><path class="entry-flag" d={FLAG} transform={flag} /></> }
    }
}

/// Returns a label without the spaces around its equals sign; `None` if it isn't whole, or too long for a message.
fn fit_whole(label: &str) -> Option<String> {
    Some(compact(label)).filter(|label| count_letters(label) <= MAX_LETTERS && !label.ends_with('…'))
}

fn answer_label(answer: &Answer) -> String {
    match answer {
        Answer::Done(response) => shown::response(response),
        Answer::NotLeader(Some(leader)) => phrase!("pill.redirect", s = *leader).to_string(),
        Answer::NotLeader(None) => phrase!("pill.not_me").to_string(),
        Answer::LeadershipLost(_) => phrase!("pill.unsure").to_string(),
        Answer::Busy => phrase!("pill.busy").to_string(),
    }
}

fn rounded_box(class: &'static str, Size { width, height }: Size, radius: f64) -> Html {
    html! { <rect {class} x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx={px(radius)} /> }
}

/// Draws one pale box or a stack, in the colour of the entries' own term, which may be older than the message's.
fn entry_boxes(size: Size, term: Option<Term>, is_stack: bool) -> Html {
    html! {
        <g class={term.map(hue)}>
            if is_stack { <g transform="translate(3 -3)">{ rounded_box("pale", size, 3.0) }</g> }
            { rounded_box("pale", size, 3.0) }
        </g>
    }
}

fn hexagon(Size { width, height }: Size) -> Html {
    let (tip, side, half) = (px(width / 2.0), px(width / 2.0 - 0.35 * height), px(height / 2.0));
    html! { <path class="filled" d={format!("M-{tip} 0L-{side}-{half}H{side}L{tip} 0L{side} {half}H-{side}Z")} /> }
}

fn text(words: &str, class: impl Into<Classes>) -> Html {
    html! { <text class={class.into()} y="4.5" font-size="13" font-weight="640" text-anchor="middle">{ words.to_owned() }</text> }
}

/// Draws a refusal without words.
pub(crate) fn refusal() -> Html {
    Form::new(Shape::No, "").draw()
}

/// Draws the extra outline of a duplicated message.
pub fn duplicate_outline() -> Html {
    html! { <circle class="copied" r="20" stroke-width="1.2" /> }
}

/// Draws the pause sign below a held message.
pub fn held_badge() -> Html {
    html! {
        <g transform="translate(0 18)">
            <path d="M-3-4V4M3-4V4" class="paper-line" stroke-width="6" />
            <path d="M-3-4V4M3-4V4" class="ink-line" stroke-width="2.6" />
        </g>
    }
}

/// Draws the stroke through a lost message.
pub fn lost_cross() -> Html {
    html! {
        <g>
            <path d="M-12 12L12-12" class="paper-line" stroke-width="5.5" />
            <path d="M-12 12L12-12" class="ink-line" stroke-width="2.4" />
        </g>
    }
}

/// Draws a lost message: faded and struck through. `has_room` allows the word "lost" below it.
pub(crate) fn lost(form: &Form, has_room: bool) -> Html {
    html! {
        <>
            <g opacity="0.5">{ Form::new(form.shape, "").draw() }</g>
            <g transform={form.is_quiet().then_some("scale(.75)")}>{ lost_cross() }</g>
            if has_room && !form.is_quiet() {
                <text class="lost-word" y="25" font-size="13" text-anchor="middle">{ phrase!("pill.lost").text() }</text>
            }
        </>
    }
}

/// Returns the box of the word "lost" under a message that is drawn at `center`, at the scale `k`.
pub(crate) fn lost_word_box(center: Point, k: f64) -> Rect {
    let size = Size { width: text_width(phrase!("pill.lost").text(), FONT) * k, height: FONT * k };
    Rect { center: Point { y: center.y + 20.0 * k, ..center }, size }
}
