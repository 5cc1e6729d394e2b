//! The transcript of commands, in the tool *Commands* or in a cell of its own.
//!
//! Every click that changes the cluster prints its statement here, so anything clicked can also be typed.

pub(crate) mod item;
pub mod line;

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::store::shown;
use crate::ui::draw::auto_scroll::{scroll_into_view, use_auto_scroll};
use crate::ui::state::features::commands::action::{Command, FieldAction};
use crate::ui::state::features::commands::console::edit::Edit;
use crate::ui::state::features::commands::console::line::{ErrorSpan, LineContent};
use crate::ui::state::features::commands::transcript::state::{Item, ItemKey};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::commands::item::{ItemView, Place};
use crate::ui::view::stage::{field, move_focus_with_arrows};
use crate::words::language::phrase;

/// The number of older commands whose new answers are pointed out, and of the characters that name each.
const MAX_NEWS: usize = 3;
const MAX_NEWS_LETTERS: usize = 40;
/// The height in pixels that must be visible of an item, so that its answer can be read.
const MIN_VISIBLE_HEIGHT: f64 = 20.0;

/// Draws the cell that the transcript has while no tool is open. Only a window with three columns shows it.
pub(crate) fn draw_cell(page: &RunPage, send: &Callback<Msg>) -> Html {
    let name = phrase!("rail.commands").text();
    html! {
        <section class="transcript" aria-label={name}>
            <h2>{ name }</h2>
            if !page.run.commands.transcript().items.is_empty() {
                { options(page, send) }
                { view(page, send) }
            } else if field::explains_examples(page) {
                { field::explain_examples(send) }
            }
        </section>
    }
}

/// Draws the transcript, and under it the usage of the command that is being typed.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let transcript = page.run.commands.transcript();
    let console = &page.screen.field;
    html! {
        <div class="console">
            <Items items={transcript.items.clone()} news={transcript.news.clone()} entered={page.run.commands.submissions()}
                has_examples={field::explains_examples(page)} send={send.clone()} />
            <p class="usage" id="usage">if !console.input.trim().is_empty() || console.offers.of_history { { line::usage(console) } }</p>
        </div>
    }
}

#[derive(Properties)]
struct ItemsProps {
    items: Rc<Vec<Rc<Item>>>,
    news: Vec<ItemKey>,
    /// A number that changes whenever the visitor enters a line.
    entered: usize,
    has_examples: bool,
    send: Callback<Msg>,
}

impl PartialEq for ItemsProps {
    fn eq(&self, other: &ItemsProps) -> bool {
        Rc::ptr_eq(&self.items, &other.items)
            && self.news == other.news
            && self.entered == other.entered
            && self.has_examples == other.has_examples
    }
}

/// Draws the items. They stay at their end, unless the reader has scrolled up and has entered no line since.
#[component]
fn Items(ItemsProps { items, news, entered, has_examples, send }: &ItemsProps) -> Html {
    let scroll = use_auto_scroll(items.clone());
    let return_to_end = scroll.return_to_end;
    use_effect_with(*entered, move |_| return_to_end.emit(()));
    let hidden_news = use_state_eq(Vec::new);
    let find_hidden_news = {
        let (output, news, hidden_news) = (scroll.node.clone(), news.clone(), hidden_news.setter());
        Callback::from(move |()| {
            hidden_news.set(news.iter().copied().filter(|key| is_scrolled_out(&output, *key)).collect())
        })
    };
    let onscroll = {
        let (on_scroll, find_hidden_news) = (scroll.onscroll, find_hidden_news.clone());
        move |event| {
            on_scroll.emit(event);
            find_hidden_news.emit(());
        }
    };
    use_effect(move || find_hidden_news.emit(()));
    let tab_stop = items.iter().rposition(|item| item.moment.is_some());
    let newest = items
        .iter()
        .rposition(|item| item.answer().is_some_and(|it| it.server.is_some() || it.offer.is_some()));
    let draw_item = |(nth, item): (usize, &Rc<Item>)| {
        let place = Place {
            is_last: nth + 1 == items.len(),
            is_newest_answer: Some(nth) == newest,
            is_tab_stop: Some(nth) == tab_stop,
            is_news: news.contains(&item.key),
        };
        html! { <ItemView key={item::element_id(item.key)} item={item.clone()} {place} send={send.clone()} /> }
    };
    html! {
        <>
            <div class="output" role="group" aria-label={phrase!("rail.commands").text()} tabindex="0" ref={scroll.node} {onscroll}>
                if *has_examples { { field::explain_examples(send) } }
                // The announcer reads the answers, also while this tool is closed.
                <div role="log" aria-live="off" onkeydown={move_focus_with_arrows(".output .go-back")}>{ for items.iter().enumerate().map(draw_item) }</div>
            </div>
            if !hidden_news.is_empty() { { draw_news(items, &hidden_news) } }
        </>
    }
}

/// Returns whether the end of an item, where its answer is, lies above the visible part of the transcript.
fn is_scrolled_out(output: &NodeRef, key: ItemKey) -> bool {
    let Some(output) = output.cast::<Element>() else { return false };
    let item = output.query_selector(&format!("#{}", item::element_id(key))).ok().flatten();
    item.is_some_and(|item| {
        item.get_bounding_client_rect().bottom()
            < output.get_bounding_client_rect().top() + MIN_VISIBLE_HEIGHT
    })
}

/// Draws the buttons that lead to older commands with new answers.
fn draw_news(items: &[Rc<Item>], news: &[ItemKey]) -> Html {
    let draw_button = |key: &ItemKey| {
        let answer = items.iter().find(|item| item.key == *key)?.answer()?;
        let command = shown::cut(&answer.command, MAX_NEWS_LETTERS);
        let id = item::element_id(*key);
        Some(
            html! { <button class="offer" onclick={move |_| scroll_into_view(&id)}>{ "↑ " }{ command }</button> },
        )
    };
    html! {
        <p class="console-news">{ phrase!("console.news.show").text() }{ for news.iter().rev().take(MAX_NEWS).rev().filter_map(draw_button) }</p>
    }
}

/// Draws the menu in the tool's head, with what is rarely needed.
pub(crate) fn options(page: &RunPage, send: &Callback<Msg>) -> Html {
    let onchange = send.reform(|_| FieldAction::SwitchExactness.into());
    html! {
        <details class="console-options">
            <summary>{ phrase!("console.options").text() }</summary>
            <div>
                { toolbar(page, send) }
                if page.policy().offers_setup() {
                    <label class="exactly"><input type="checkbox" checked={page.visitor.runs_lines_exactly} {onchange} />{ phrase!("tool.exactly").text() }</label>
                }
                <p class="for-keyboards">{ phrase!("line.tab_completes").text() }</p>
            </div>
        </details>
    }
}

/// Renders the console's toolbar.
fn toolbar(page: &RunPage, send: &Callback<Msg>) -> Html {
    let tool = |word: &'static str, title: &'static str, edit: Action, disabled: bool| {
        let press = send.reform(move |_: MouseEvent| edit.clone().into());
        html! { <button {title} {disabled} onclick={press}>{ word }</button> }
    };
    html! {
        <div class="tools" role="group" aria-label={phrase!("rail.commands").text()}>
            { tool(phrase!("help.title").text(), phrase!("console.help").text(), Command::InConsole("help".into()).into(), false) }
            { tool(phrase!("line.history").text(), phrase!("console.history").text(), Edit::Search.into(), page.visitor.input_history.lines.is_empty()) }
            { tool(if page.run.commands.transcript().is_copied { phrase!("console.copied").text() } else { phrase!("console.copy").text() }, phrase!("console.copy.hint").text(), Edit::Copy.into(), page.run.commands.transcript().items.is_empty()) }
            { tool(phrase!("console.clear").text(), phrase!("console.clear.hint").text(), Edit::Clear.into(), page.run.commands.transcript().items.is_empty()) }
        </div>
    }
}

/// Draws an item's line that is no command.
pub(crate) fn transcript_line(item: &Item, line: &LineContent, is_last: bool) -> Html {
    let undone = item.is_undone.then_some("undone");
    let later = item.is_later.then_some("later");
    match line {
        LineContent::Refused(text) | LineContent::Error(text) => html! {
            <p class={classes!("error", undone)} data-later={later}>{ sentence(text) }</p>
        },
        LineContent::Help(text) => {
            html! { <div class="help" aria-live="off" data-beginning={is_last.then_some("")}>{ for text.lines().enumerate().map(help_line) }</div> }
        }
        LineContent::Remark(text) => {
            html! { <p class={classes!("remark", undone)} data-later={later}>{ sentence(text) }</p> }
        }
    }
}

/// Renders a typed line, with carets under its error.
fn typed_line(text: &str, fault: Option<ErrorSpan>) -> Html {
    let Some(ErrorSpan { column, length }) = fault else { return html! { <>{ shown::line(text) }</> } };
    let part = |from: usize, most: usize| text.chars().skip(from).take(most).collect::<String>();
    let wrong = part(column - 1, length);
    // If something is missing at the end of the line, mark a space.
    let wrong = if wrong.trim().is_empty() { "\u{a0}".into() } else { wrong };
    let carets = "^".repeat(wrong.chars().count());
    html! {
        <>{ part(0, column - 1) }<mark data-carets={carets}>{ wrong }</mark>{ part(column - 1 + length, usize::MAX) }</>
    }
}

/// Renders a sentence with the parts in backticks in bold.
pub fn sentence(text: &str) -> Html {
    let part = |(index, part): (usize, &str)| match index % 2 {
        0 => html! { <>{ part }</> },
        _ => html! { <b>{ shown::line(part) }</b> },
    };
    html! { <>{ for text.split('`').enumerate().map(part) }</> }
}

/// Renders a line of help. The terminal's two columns are stacked, because the panel is narrow.
pub(super) fn help_line((number, line): (usize, &str)) -> Html {
    match line.trim().split_once("  ") {
        Some((term, rest)) => {
            html! { <p key={number} class="row"><b>{ term }</b>{ " " }{ sentence(rest.trim()) }</p> }
        }
        None => html! { <p key={number}>{ sentence(line) }</p> },
    }
}
