//! A client: a tag or card with its name, its command and the answer.

use yew::prelude::*;

use crate::sim::statement::ClientId;
use crate::story::commands::{cut_to, keep_words};
use crate::ui::draw::geometry::layout::card_size;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Plan, Point, Scale, Size, TAG_SIZE};
use crate::ui::draw::glyph::{px, svg_translate, svg_translate_and_scale};
use crate::words::count_letters;

/// The maximum length of a command or an answer beside a client.
const MAX_CLIENT_LETTERS: usize = 24;
/// The maximum number of letters per line on a phone.
const MAX_NARROW_LETTERS: usize = 12;
/// The space left and right of a card's text, and the height of its lines, in em.
const CARD_PADDING: f64 = 0.7;
const CARD_LINE_HEIGHT: f64 = 1.14;
/// The height of a card with only one line, in em.
const ONE_LINE_HEIGHT: f64 = 2.0;
/// The factor by which a card's title is wider than other text.
const BOLD_WIDTH: f64 = 1.05;

/// The visible state of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientMark {
    /// Its id.
    pub id: ClientId,
    /// What the caption calls it, such as `Ann`; otherwise its id.
    pub title: String,
    /// Its latest command, shortened; empty if the next line includes it.
    pub wants: String,
    /// The answer, or the server it waits for.
    pub told: String,
    /// Whether the operation is under way.
    pub open: bool,
    /// Its name for a screen reader.
    pub name: String,
    /// Whether it shows a request that it has yet to send.
    pub is_upcoming: bool,
    /// Whether it is drawn lighter, because the caption is about others.
    pub is_dim: bool,
    /// Whether the logs show it instead. It keeps its place, so that no other client moves.
    pub is_in_logs: bool,
}

impl ClientMark {
    /// Returns a client that is drawn in full, under its id.
    pub(crate) fn new(id: ClientId, wants: String, told: String, open: bool, name: String) -> ClientMark {
        ClientMark {
            id,
            title: id.to_string(),
            wants,
            told,
            open,
            name,
            is_upcoming: false,
            is_dim: false,
            is_in_logs: false,
        }
    }

    fn class(&self) -> Classes {
        classes!("client", self.open.then_some("open"), self.is_dim.then_some("is-dim"))
    }

    /// Returns its title if that fits a width, in the type of a tag at scale 1, and otherwise its id.
    fn fit_title(&self, width: f64) -> String {
        if text_width(&self.title, 12.0) + 6.0 <= width { self.title.clone() } else { self.id.to_string() }
    }
}

/// Draws a client as a tag, with its text towards the edge.
pub fn client(mark: &ClientMark, at: Point, plan: &Plan, selected: bool) -> Html {
    let k = plan.scale.tag_scale();
    let right = at.x > plan.size.width / 2.0;
    let class = classes!(mark.class(), selected.then_some("selected"));
    let tag = if right { "M17-11H-8L-17 0L-8 11H17Z" } else { "M-17-11H8L17 0L8 11H-17Z" };
    html! {
        <g key={mark.id.to_string()} {class}>
            <g transform={svg_translate_and_scale(at, k)}>
                <path class="client-tag" d={tag} />
                <text class="client-name" x={if right { "3" } else { "-3" }} y="4.5" font-size="13"
                    text-anchor="middle">{ mark.fit_title(TAG_SIZE.width) }</text>
            </g>
            <g>{ if plan.worded { command_and_answer(mark, at, plan) } else { Html::default() } }</g>
        </g>
    }
}

/// Draws a client as a card with a title and what it does: `A client`, `writes a = 5`. If the mark has a command, the
/// command follows the `name` in the title. A text that doesn't fit gets smaller type, and is shortened.
pub(crate) fn card(mark: &ClientMark, name: &str, rect: Rect, scale: Scale, class: Classes) -> Html {
    let Size { width, height } = rect.size;
    let font = scale.font * (width / card_size(scale).width).min(1.0);
    let title = format!("{name}{}", mark.wants);
    let texts = if height <= ONE_LINE_HEIGHT * font {
        let (x, y) = (width / 2.0 - font * CARD_PADDING, height / 2.0 + font * 0.33);
        html! {
            <text x={px(x)} y={px(y)} font-size={px(card_font(font))} text-anchor="middle">
                <tspan class="id">{ title }</tspan><tspan class="word">{ choose_separator(&mark.wants) }{ &mark.told }</tspan>
            </text>
        }
    } else if rect.holds(measure_card(&title, &mark.told, font)) {
        draw_whole_text(&title, &mark.told, height, font)
    } else {
        draw_shortened_text(mark, name, rect.size, font, scale.min_font())
    };
    html! {
        <g key={mark.id.to_string()} class={classes!(mark.class(), class)} transform={svg_translate(rect.corner())}>
            <rect class="client-tag" width={px(width)} height={px(height)} rx={px(font / 2.0)} />
            <g transform={svg_translate(Point { x: font * CARD_PADDING, y: 0.0 })}>{ texts }</g>
        </g>
    }
}

/// Returns what is between a card's title and its text, if both are in one line. After a command, that is an arrow,
/// because the answer would otherwise look like one more argument.
fn choose_separator(command: &str) -> &'static str {
    if command.is_empty() { " " } else { " → " }
}

/// Returns the size of a card that has a name, a command and a text in one line.
pub(crate) fn measure_line(name: &str, command: &str, told: &str, font: f64) -> Size {
    let line = format!("{name}{command}{}{told}", choose_separator(command));
    let width = text_width(&line, card_font(font)) + CARD_PADDING * font;
    Size { width, height: ONE_LINE_HEIGHT * font }
}

/// Returns the size of a card that has room for a title and a text. Both may have several lines.
pub(crate) fn measure_card(title: &str, told: &str, font: f64) -> Size {
    let mut size = Size { width: 0.0, height: 0.3 * font };
    for (text, weight) in [(title, BOLD_WIDTH), (told, 1.0)] {
        for line in text.lines() {
            size.width =
                size.width.max(weight * text_width(line, card_font(font)) + 2.0 * CARD_PADDING * font);
            size.height += CARD_LINE_HEIGHT * font;
        }
    }
    if title.contains('\n') || told.contains('\n') {
        size.height += 0.4 * font;
    }
    size
}

fn card_font(font: f64) -> f64 {
    (font * 0.95).max(12.0)
}

fn draw_whole_text(title: &str, told: &str, height: f64, font: f64) -> Html {
    let lines =
        Vec::from_iter(title.lines().map(|line| ("id", line)).chain(told.lines().map(|line| ("word", line))));
    let first = height / 2.0 + font * (0.9 - CARD_LINE_HEIGHT * lines.len() as f64 / 2.0);
    let draw = |(nth, (class, line)): (usize, (&'static str, &str))| {
        html! { <text {class} y={px(first + nth as f64 * CARD_LINE_HEIGHT * font)} font-size={px(card_font(font))}>{ line }</text> }
    };
    lines.into_iter().enumerate().map(draw).collect()
}

fn draw_shortened_text(
    mark: &ClientMark,
    name: &str,
    Size { width, height }: Size,
    font: f64,
    min_font: f64,
) -> Html {
    let x = font * CARD_PADDING;
    let room = (width - 2.0 * x) / 0.5;
    let told = shorten(&mark.told, (room / (font * 0.8).max(min_font)).round() as usize);
    let size = (room / count_letters(&told) as f64).min(font * 0.95).max(min_font);
    // A long title gets smaller type before it is cut short, because the titles of two writes may differ only at the
    // end.
    let title_room = (0.9 * room / (font * 0.7).max(min_font)) as usize;
    let title = format!("{name}{}", fit_words(&mark.wants, title_room.saturating_sub(count_letters(name))));
    let title_size = (0.9 * room / count_letters(&title) as f64).min(font * 0.95).max(min_font);
    html! {
        <>
            <text class="id" y={px(height / 2.0 - font * 0.24)} font-size={px(title_size)}>{ title }</text>
            <text class="word" y={px(height / 2.0 + font * 0.9)} font-size={px(size)}>{ told }</text>
        </>
    }
}

/// Draws a client in one short line: its name, and its `answer` if that has room.
pub(crate) fn chip(mark: &ClientMark, answer: &str, rect: Rect, class: Classes) -> Html {
    let k = rect.size.height / TAG_SIZE.height;
    let (width, height) = (rect.size.width / k, TAG_SIZE.height);
    let whole = format!("{} {answer}", mark.title);
    let words = if text_width(&whole, 12.0) + 6.0 <= width { whole } else { mark.fit_title(width) };
    html! {
        <g key={mark.id.to_string()} class={classes!(mark.class(), class)} transform={svg_translate_and_scale(rect.corner(), k)}>
            <rect class="client-tag" width={px(width)} height={px(height)} rx="6" />
            <text class="client-name" x={px(width / 2.0)} y={px(height / 2.0 + 4.2)} font-size="12" text-anchor="middle">{ words }</text>
        </g>
    }
}

/// Draws the command and the answer.
fn command_and_answer(mark: &ClientMark, at: Point, plan: &Plan) -> Html {
    let k = plan.scale.tag_scale();
    let (right, below) = (at.x > plan.size.width / 2.0, at.y > plan.size.height / 2.0);
    let (side, anchor) = if right { (1.0, "end") } else { (-1.0, "start") };
    let size = (plan.scale.font * 0.87).max(plan.scale.min_font());
    let edge = TAG_SIZE.height * k / 2.0;
    let narrow = !plan.scale.beside;
    // If the ring's area is narrow, a client in an upper corner has its text beside its tag, instead of above it.
    let (x, anchor, first) = match (below, narrow) {
        (true, _) => (at.x + side * TAG_SIZE.width * k / 2.0, anchor, at.y + edge + size * 1.15),
        (false, false) => (at.x + side * TAG_SIZE.width * k / 2.0, anchor, at.y - edge - size * 1.55),
        (false, true) => (at.x - side * (TAG_SIZE.width * k / 2.0 + 6.0), anchor, at.y - size * 0.1),
    };
    let second = if below && mark.wants.is_empty() { first } else { first + size * 1.2 };
    let short = |text: &str| shorten(text, if narrow { MAX_NARROW_LETTERS } else { MAX_CLIENT_LETTERS });
    html! {
        <>
            <text class="mono" x={px(x)} y={px(first)} font-size={px(size)} text-anchor={anchor}>{ short(&mark.wants) }</text>
            <text class="word" x={px(x)} y={px(second)} font-size={px(size)} text-anchor={anchor}>{ short(&mark.told) }</text>
        </>
    }
}

/// Shortens a text to `room` letters, preferably to its first clause.
fn shorten(text: &str, room: usize) -> String {
    let end = [": ", ", ", "：", "，"].iter().filter_map(|sign| text.find(sign)).min();
    let clause = &text[..end.unwrap_or(text.len())];
    let is_clause_enough =
        count_letters(text) > room && count_letters(clause) <= room && !clause.contains(['=', '"']);
    if is_clause_enough { clause.into() } else { fit_words(text, room) }
}

/// Returns as many words of a text as fit `room` letters. If that leaves only a verb, the next word is cut instead.
pub(crate) fn fit_words(text: &str, room: usize) -> String {
    keep_words(text, room).unwrap_or_else(|| cut_to(text, room))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_arrow_separates_a_command_from_its_answer() {
        assert_eq!(["INCR visits", ""].map(choose_separator), [" → ", " "]);
    }

    #[test]
    fn narrow_labels_keep_the_first_clause() {
        let check = |text, description| assert_eq!(shorten(text, MAX_NARROW_LETTERS), description);
        check("asks S1", "asks S1");
        check("unknown: still open", "unknown");
        check("asks S1, attempt 2", "asks S1");
        check("wrote name = Ada", "wrote name …");
        check("writes user:1001 = Ada", "writes user…");
        check("SET name Augusta", "SET name …");
        check("未获告知：其实没有生效", "未获告知");
        check("写入一个很长的键", "写入一个很…");
    }
}
