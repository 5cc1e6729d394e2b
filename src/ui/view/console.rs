//! The transcript of commands, in the tool *Commands*.
//!
//! Every click that changes the cluster prints its statement here, so anything clicked can also be typed.

pub mod line;

use std::rc::Rc;

use yew::prelude::*;

use crate::store::shown;
use crate::ui::base::clock;
use crate::ui::draw::auto_scroll::use_auto_scroll;
use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::console::line::{ErrorSpan, Line, LineContent};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::tools::console::editing::Edit;
use crate::ui::view::button::button;
use crate::words::language::{phrase, translate};

#[doc(hidden)]
pub use crate::ui::legacy::wrappers::Console;

#[derive(Properties)]
pub struct Props {
    /// The console's transcript and input.
    pub talk: Rc<ConsoleState>,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.talk, &other.talk) && self.send == other.send
    }
}

#[component]
pub(crate) fn Transcript(props: &Props) -> Html {
    let Props { talk, send } = props;
    let follow = use_auto_scroll((talk.gone, talk.lines.clone()));
    let return_to_end = follow.return_to_end;
    use_effect_with(last_entered_line(talk), move |_| return_to_end.emit(()));
    let draw_line = |(index, line): (usize, &Line)| {
        transcript_line(talk.gone + index, line, index + 1 == talk.lines.len())
    };
    html! {
        <div class="console">
            { toolbar(talk, send) }
            <div class="output" role="group" aria-label={phrase!("rail.commands").text()} tabindex="0" ref={follow.node} onscroll={follow.onscroll}>
                if talk.lines.is_empty() { { welcome(send) } }
                <div role="log">{ for talk.lines.iter().enumerate().map(draw_line) }</div>
            </div>

            <p class="usage" id="usage">{ line::usage(talk) }</p>
            </div>
    }
}

/// Returns the number of the latest line that the user entered, or `None` if the transcript has none.
fn last_entered_line(talk: &ConsoleState) -> Option<usize> {
    let is_entered = |line: &Line| matches!(line.words, LineContent::Typed { .. } | LineContent::Asked(_));
    talk.lines.iter().rposition(is_entered).map(|index| talk.gone + index)
}

/// Renders the console's toolbar.
fn toolbar(talk: &ConsoleState, send: &Callback<Msg>) -> Html {
    let tool = |word: &'static str, title: &'static str, edit: Edit, disabled: bool| {
        let press = send.reform(move |_: MouseEvent| Msg::Edit(edit.clone()));
        html! { <button {title} {disabled} onclick={press}>{ word }</button> }
    };
    html! {
        <div class="tools" role="group" aria-label={phrase!("rail.commands").text()}>
            { tool(phrase!("help.title").text(), phrase!("console.help").text(), Edit::Hear("help".into()), false) }
            { tool(phrase!("line.history").text(), phrase!("console.history").text(), Edit::Search, talk.history.is_empty()) }
            { tool(if talk.copied { phrase!("console.copied").text() } else { phrase!("console.copy").text() }, phrase!("console.copy.hint").text(), Edit::Copy, talk.lines.is_empty()) }
            { tool(phrase!("console.clear").text(), phrase!("console.clear.hint").text(), Edit::Clear, talk.lines.is_empty()) }
        </div>
    }
}

/// Draws a few commands to try in the empty console.
fn welcome(send: &Callback<Msg>) -> Html {
    let examples = [
        ("SET x 1", phrase!("console.try.set").text()),
        ("GET x", phrase!("console.try.get").text()),
        ("kill leader", phrase!("console.try.kill").text()),
    ];
    let example = |(line, effect): (&str, &str)| html! { <li>{ button("try", line, Msg::Try(line.into()), send) }{ " " }{ effect }</li> };
    html! { <div class="welcome" data-beginning=""><b>{ phrase!("console.welcome").text() }</b><ul>{ for examples.into_iter().map(example) }</ul></div> }
}

fn transcript_line(number: usize, line: &Line, is_last: bool) -> Html {
    let undone = line.undone.then_some("undone");
    let later = line.later.then_some("later");
    match &line.words {
        LineContent::Typed { text, fault } => html! {
            <p key={number} class={classes!("typed", undone)} data-later={later} data-said={line.event.0.to_string()}>{ typed_line(text, *fault) }</p>
        },
        LineContent::Asked(text) => html! { <p key={number} class="typed" lang="en">{ text }</p> },
        LineContent::Clicked(text) => html! {
            <p key={number} class={classes!("clicked", undone)} data-later={later} data-said={line.event.0.to_string()}>
                { phrase!("reply.at", time = clock::milliseconds(line.at)).to_string() }{ " " }<b>{ shown::line(text) }</b>
            </p>
        },
        LineContent::Answer { said, .. } => html! {
            <p key={number} class={classes!("answer", undone)} data-later={later}><b aria-hidden={(said.answer == "…").then_some("true")}>{ &said.answer }</b><span>{ &said.more }</span></p>
        },
        LineContent::Refused(text) | LineContent::Error(text) => html! {
            <p key={number} class={classes!("error", undone)} data-later={later}>{ sentence(text) }</p>
        },
        LineContent::Help(text) => {
            // Help is long, so screen readers only announce that it has appeared.
            html! {
                <key={number}>
                    <p class="out-of-sight">{ phrase!("console.help.shown").text() }</p>
                    <div class="help" aria-live="off" data-beginning={is_last.then_some("")}>{ for text.lines().enumerate().map(help_line) }</div>
                </>
            }
        }
        LineContent::Remark(text) => {
            html! { <p key={number} class={classes!("remark", undone)} data-later={later}>{ sentence(text) }</p> }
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
    html! { <>{ for translate(text).split('`').enumerate().map(part) }</> }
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
