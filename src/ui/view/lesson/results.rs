//! The field for a class's result codes, and the table of their verdicts.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::lesson::code::VerifyError;
use crate::lesson::pasted::Submission;
use crate::lesson::verdict::Confirmed;
use crate::script::print_span;
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::{LessonMsg, LessonState, LoadState};
use crate::ui::state::msg::Msg;
use crate::ui::state::types::lesson::Results;
use crate::ui::view::lesson::{bar, button};

pub(super) fn view(learning: &LessonState, results: &Rc<Results>, send: &Callback<Msg>) -> Html {
    let paste = send.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        Msg::Learn(LessonMsg::ShowResults(Some(field.value())))
    });
    let table = match &learning.editions {
        LoadState::Here(_) => html! { <Table results={results.clone()} send={send.clone()} /> },
        LoadState::Not | LoadState::Coming => html! { <p class="loading">{ "Loading the challenges" }</p> },
        LoadState::Failed(why) => html! {
            <p class="row" role="alert">
                { format!("The challenges didn't load: {why}.") }{ button(send, "", "Try again", LessonMsg::Retry) }
            </p>
        },
    };
    html! {
        <>
            { bar::top_bar(learning, send) }
            <div class="lesson-body lesson-text class-results">
                <h2>{ "Check result codes" }</h2>
                <p>{ "Paste a list, a mail or cells of a spreadsheet. Each code is played again here, and nothing leaves this browser." }</p>
                <label class="code-of">{ "Result codes, with or without names" }
                    <textarea rows="5" wrap="off" spellcheck="false" value={results.text.clone()} oninput={paste} />
                </label>
                { table }
            </div>
        </>
    }
}

#[derive(Properties, PartialEq)]
struct TableProps {
    results: Rc<Results>,
    send: Callback<Msg>,
}

/// Draws the verdicts so far, and asks for more after each drawing.
#[component]
fn Table(props: &TableProps) -> Html {
    let Results { submissions, verdicts, .. } = &*props.results;
    let (is_busy, send) = (verdicts.len() < submissions.len(), props.send.clone());
    use_effect(move || {
        let timeout = is_busy.then(|| Timeout::new(0, move || send.emit(Msg::Learn(LessonMsg::JudgeNext))));
        move || drop(timeout)
    });
    let solved = verdicts.iter().filter(|verdict| verdict.is_ok()).count();
    let summary = match submissions.len() {
        0 => String::new(),
        _ if is_busy => "Checking …".into(),
        all => format!("{solved} of {all} confirmed."),
    };
    let rows = submissions
        .iter()
        .zip(verdicts)
        .zip(1..)
        .map(|((submission, verdict), number)| row(number, submission, verdict));
    let heading = |text: &'static str| html! { <th scope="col">{ text }</th> };
    html! {
        <>
            <p role="status">{ summary }</p>
            if !verdicts.is_empty() {
                <table>
                    <thead><tr>{ for ["Name", "Verdict", "Challenge", "Actions", "Par"].map(heading) }</tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            }
        </>
    }
}

fn row(number: usize, submission: &Submission, verdict: &Result<Confirmed, VerifyError>) -> Html {
    let name = if submission.label.is_empty() { format!("Code {number}") } else { submission.label.clone() };
    let cells = match verdict {
        Ok(Confirmed { challenge, grade }) => html! {
            <>
                <td title={format!("After {}", print_span(grade.took))}>{ "✓ Solved" }</td>
                <td><a href={Link::challenge(&challenge.id).fragment()}>{ &challenge.title }</a></td>
                <td>{ grade.actions }</td>
                <td>{ challenge.par }</td>
            </>
        },
        Err(VerifyError::Failed(why)) => {
            html! { <><td class="refused">{ "✕ Refused" }</td><td colspan="3">{ why }</td></> }
        }
        Err(VerifyError::OtherVersion(why)) => {
            html! { <><td>{ "Undecided" }</td><td colspan="3">{ why }</td></> }
        }
    };
    html! { <tr><th scope="row">{ name }</th>{ cells }</tr> }
}
