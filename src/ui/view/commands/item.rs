//! One item of the transcript.
//!
//! ```text
//! › SET name Ada                      ⏮   the command, and the way to its moment
//!   OK. Saved.      entry 2 · S1 · 52 ms  the answer, and its origin
//! ```

use std::rc::Rc;

use yew::prelude::*;

use crate::store::shown;
use crate::ui::draw::glyph::client::fit_words;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::commands::transcript::state::{Answer, Content, Item, ItemKey};
use crate::ui::state::model::action::{Action, SeekAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::timeline::target::SeekTarget;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::commands::{sentence, transcript_line, typed_line};
use crate::words::gap_after;
use crate::words::language::phrase;

/// The number of lines and of characters that are shown of a command or a result until it is unfolded.
const MAX_FOLDED_LINES: usize = 10;
const MAX_FOLDED_LETTERS: usize = 400;
/// The number of characters of a button that reads a value back. A longer key is left out.
const MAX_OFFER_LETTERS: usize = 18;

/// How an item stands among the others.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Place {
    pub is_last: bool,
    pub is_newest_answer: bool,
    /// Whether Tab reaches its button. The arrow keys reach those of the other items.
    pub is_tab_stop: bool,
    pub is_news: bool,
}

#[derive(Properties)]
pub(super) struct Props {
    pub item: Rc<Item>,
    pub place: Place,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.place == other.place && (Rc::ptr_eq(&self.item, &other.item) || self.item == other.item)
    }
}

pub(super) fn element_id(key: ItemKey) -> String {
    match key {
        ItemKey::Recorded(position) => format!("line-{position}"),
        ItemKey::Reference(position) => format!("reference-{position}"),
        ItemKey::Printed(id) => format!("printed-{id}"),
        ItemKey::Elections(event) => format!("elections-{}", event.0),
        ItemKey::Waiting(number) => format!("waiting-{number}"),
        ItemKey::Expiries(index) => format!("expiries-{}", index.0),
        ItemKey::Unlisted => "unlisted".into(),
        ItemKey::Paste(number) => format!("paste-{number}"),
    }
}

#[component]
pub(super) fn ItemView(Props { item, place, send }: &Props) -> Html {
    let is_unfolded = use_state_eq(|| false);
    let content = match &item.content {
        Content::Output(line) => return transcript_line(item, line, place.is_last),
        Content::Sentence(text) => html! { <p class="happened">{ text }</p> },
        Content::Command(answer) => draw_command(answer, place.is_newest_answer, &is_unfolded, send),
    };
    let class = classes!("exchange", item.is_undone.then_some("undone"), place.is_news.then_some("is-news"));
    let is_statement = matches!(item.moment, Some(SeekTarget::Statement(..)));
    let label =
        if is_statement { phrase!("console.go_before").text() } else { phrase!("console.go_back").text() };
    html! {
        <div {class} id={element_id(item.key)} data-later={item.is_later.then_some("later")} data-said={item.event.map(|it| it.0.to_string())}>
            { content }
            if item.is_later { <small class="not-yet">{ phrase!("console.later").text() }</small> }
            if let Some(moment) = item.moment {
                <button class="go-back" title={label} aria-label={label} aria-describedby={element_id(item.key)} tabindex={if place.is_tab_stop { "0" } else { "-1" }}
                    onclick={send_on_click(Action::Seek(SeekAction::GoTo(moment)), send)}>{ OutlineIcon::REWIND.view() }</button>
            }
        </div>
    }
}

fn draw_command(
    answer: &Answer,
    is_newest: bool,
    is_unfolded: &UseStateHandle<bool>,
    send: &Callback<Msg>,
) -> Html {
    let folded = [&answer.command, &answer.result].map(|text| fold(text));
    let is_long = folded[0] != answer.command || folded[1] != answer.result;
    let [command, result] =
        if **is_unfolded { [answer.command.clone(), answer.result.clone()] } else { folded };
    let toggle = {
        let is_unfolded = is_unfolded.clone();
        move |_| is_unfolded.set(!*is_unfolded)
    };
    let label = if **is_unfolded { phrase!("console.fold") } else { phrase!("console.unfold") };
    let class = classes!(
        "answer",
        answer.has_failed.then_some("error"),
        result.contains('\n').then_some("has-lines")
    );
    html! {
        <>
            if let Some(press) = &answer.press {
                <p class="happened clicked">{ press }{ " " }<code><b>{ command }</b></code></p>
            } else if answer.fault.is_some() {
                <p class="typed"><code>{ typed_line(&answer.command, answer.fault) }</code></p>
            } else {
                <p class={if answer.is_typed { "typed" } else { "typed clicked" }}><code>{ command }</code></p>
            }
            if !answer.table.is_empty() {
                { draw_table(&answer.table) }
            } else if !(result.is_empty() && answer.detail.is_empty()) {
                <p {class}>
                    <span>{ for result.lines().map(|line| html! { <b>{ line }</b> }) }{ draw_detail(answer) }</span>
                    { draw_offer(answer, is_newest, send) }
                    <small>{ describe_origin(answer) }</small>
                </p>
            }
            if is_long { <button class="link-button unfold" aria-expanded={is_unfolded.to_string()} onclick={toggle}>{ label.text() }</button> }
        </>
    }
}

/// Returns the beginning of a very long text, and any other text as it is.
fn fold(text: &str) -> String {
    let end = text.match_indices('\n').nth(MAX_FOLDED_LINES - 1).map_or(text.len(), |(at, _)| at);
    shown::cut(&text[..end], MAX_FOLDED_LETTERS)
}

/// Draws what follows an answer's result.
pub(crate) fn draw_detail(Answer { result, detail, obstacle, .. }: &Answer) -> Html {
    html! {
        <>
            if !result.is_empty() && !detail.is_empty() { { gap_after(result) } }
            { sentence(detail) }
            if !obstacle.is_empty() { { gap_after(detail) }{ obstacle } }
        </>
    }
}

/// Draws the button for an answer's next step. Only the newest answer offers to read its value back.
pub(crate) fn draw_offer(answer: &Answer, is_newest: bool, send: &Callback<Msg>) -> Html {
    let Some((label, msg)) = &answer.offer else { return Html::default() };
    let label = match msg {
        Action::Command(Command::Offered(line)) if line == label && !is_newest => return Html::default(),
        Action::Command(Command::Offered(line)) if line == label => {
            fit_words(&shown::line(label), MAX_OFFER_LETTERS)
        }
        _ => label.clone(),
    };
    html! {
        <>
            if let Some(msg) = &answer.send_now { { button("offer", phrase!("result.send_now").text(), msg.clone(), send) } }
            { button("offer", &label, msg.clone(), send) }
        </>
    }
}

/// Names an answer's entry, its server and its duration, as far as it has them.
fn describe_origin(answer: &Answer) -> String {
    let entry = answer.entry.map(|index| phrase!("entry", index = index).to_string());
    let server = answer.server.map(|id| id.to_string());
    let took = (!answer.took.is_empty()).then(|| answer.took.clone());
    let held = (!answer.held.is_empty()).then(|| phrase!("console.held", time = &answer.held).to_string());
    Vec::from_iter([entry, server, took, held].into_iter().flatten()).join(" · ")
}

fn draw_table(rows: &[Vec<String>]) -> Html {
    let draw_row = |row: &Vec<String>| html! { <tr><th scope="row">{ &row[0] }</th>{ for row[1..].iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <table>
            <thead><tr>
                <th scope="col"><span class="out-of-sight">{ &rows[0][0] }</span></th>
                { for rows[0][1..].iter().map(|heading| html! { <th scope="col">{ heading }</th> }) }
            </tr></thead>
            <tbody>{ for rows[1..].iter().map(draw_row) }</tbody>
        </table>
    }
}
