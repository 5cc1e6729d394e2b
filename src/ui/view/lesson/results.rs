//! The field for a class's result codes, and the table of their verdicts.

use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::lesson::code::VerifyError;
use crate::lesson::marks::name_or_number;
use crate::lesson::pasted::{Submission, group_identical};
use crate::lesson::verdict::Confirmed;
use crate::script::print_span;
use crate::ui::state::activities::lesson::{LessonAction, LoadState};
use crate::ui::state::model::course::{Course, Results};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lesson::{button, marks};
use crate::words::language::phrase;

pub(crate) fn view(course: &Course, results: &Rc<Results>, send: &Callback<Msg>) -> Html {
    let paste = send.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        LessonAction::ShowResults(Some(field.value())).into()
    });
    let table = match &course.editions {
        LoadState::Here(_) => html! { <Table results={results.clone()} send={send.clone()} /> },
        LoadState::Not | LoadState::Coming => {
            html! { <p class="loading">{ phrase!("codes.loading").text() }</p> }
        }
        LoadState::Failed(why) => html! {
            <p class="row" role="alert">
                { phrase!("codes.not_loaded", why = why).to_string() }{ button(send, "", phrase!("lesson.try_again").text(), LessonAction::Retry) }
            </p>
        },
    };
    html! {
        <>
            { button(send, "", phrase!("dock.back").text(), LessonAction::Leave) }
            <div class="lesson-text class-results">
                <h2>{ phrase!("codes.title").text() }</h2>
                <p>{ phrase!("codes.text").text() }</p>
                <label class="code-of">{ phrase!("codes.field").text() }
                    <textarea rows="5" wrap="off" spellcheck="false" value={results.text.clone()} oninput={paste} />
                </label>
                { marks::homework_field(results, send) }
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
        let timeout = is_busy.then(|| Timeout::new(0, move || send.emit(Input::JudgeNext.into())));
        move || drop(timeout)
    });
    let solved = verdicts.iter().filter(|verdict| verdict.is_ok()).count();
    let summary = match submissions.len() {
        0 => String::new(),
        _ if is_busy => phrase!("codes.busy").text().into(),
        all => phrase!("codes.summary", n = solved, all = all).to_string(),
    };
    let rows = submissions
        .iter()
        .zip(verdicts)
        .enumerate()
        .map(|(position, (submission, verdict))| row(position, submission, verdict));
    let heading = |text: &'static str| html! { <th scope="col">{ text }</th> };
    html! {
        <>
            <p role="status">{ summary }</p>
            { marks::view(&props.results, &props.send) }
            if !is_busy { { list_lines(phrase!("codes.unclear").text(), &props.results.unclear) }{ identical_codes(&props.results) } }
            if !is_busy { { list_lines(phrase!("codes.doubtful").text(), &props.results.doubtful) } }
            if !verdicts.is_empty() {
                <h3>{ phrase!("codes.all").text() }</h3>
                <table>
                    <thead><tr>{ for [phrase!("codes.name").text(), phrase!("codes.verdict").text(), phrase!("lesson.challenge").text(), phrase!("codes.actions").text(), phrase!("codes.par").text()].map(heading) }</tr></thead>
                    <tbody>{ for rows }</tbody>
                </table>
            }
            if !is_busy { { list_lines(phrase!("codes.skipped").text(), &props.results.skipped) } }
        </>
    }
}

/// Draws lines of the pasted text that the lecturer should look at, under the reason.
fn list_lines(reason: &'static str, rows: &[(usize, String)]) -> Html {
    let item = |(line, row): &(usize, String)| html! { <li>{ phrase!("codes.line", n = *line).to_string() }{ " " }{ row }</li> };
    html! {
        if !rows.is_empty() {
            <p>{ reason }</p>
            <ul class="skipped-rows">{ for rows.iter().map(item) }</ul>
        }
    }
}

/// Draws which rows have the same code, if any do.
fn identical_codes(Results { submissions, verdicts, .. }: &Results) -> Html {
    let groups = group_identical(submissions);
    let item = |group: &Vec<usize>| {
        let challenge = match &*verdicts[group[0]] {
            Ok(confirmed) => confirmed.challenge.title.as_str(),
            Err(_) => submissions[group[0]].challenge(),
        };
        let names: Vec<String> =
            group.iter().map(|at| name_or_number(&submissions[*at].label, *at)).collect();
        html! { <li><b>{ challenge }</b>{ ": " }{ names.join(", ") }</li> }
    };
    html! {
        if !groups.is_empty() {
            <p>{ phrase!("codes.identical").text() }</p>
            <ul class="identical-codes">{ for groups.iter().map(item) }</ul>
        }
    }
}

fn row(position: usize, submission: &Submission, verdict: &Result<Confirmed, VerifyError>) -> Html {
    let name = name_or_number(&submission.label, position);
    let cells = match verdict {
        Ok(Confirmed { challenge, grade }) => html! {
            <>
                <td title={phrase!("codes.took", time = print_span(grade.took)).to_string()}>{ phrase!("codes.solved").text() }</td>
                <td>{ &challenge.title }</td>
                <td>{ grade.actions }</td>
                <td>{ challenge.par }</td>
            </>
        },
        Err(VerifyError::Failed(why)) => {
            html! { <><td class="refused">{ phrase!("codes.refused").text() }</td><td colspan="3">{ why }</td></> }
        }
        Err(VerifyError::OtherVersion(why)) => {
            html! { <><td>{ phrase!("codes.undecided").text() }</td><td colspan="3">{ why }</td></> }
        }
    };
    html! { <tr><th scope="row">{ name }</th>{ cells }</tr> }
}
