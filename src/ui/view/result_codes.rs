//! The field for a class's result codes, and the table of their verdicts.

mod marks;
mod pages;

use std::ops::Range;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

use crate::lesson::code::VerifyError;
use crate::lesson::marks::name_or_number;
use crate::lesson::pasted::Class;
use crate::lesson::verdict::Accepted;
use crate::script::print_span;
use crate::ui::browser::dropped_files;
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::{LessonAction, LoadState};
use crate::ui::state::features::result_codes::state::{Marking, MarksAction, Results};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::{Phrase, Slot, phrase};
use pages::Pages;

/// More files than this are only counted.
const MAX_NAMED_FILES: usize = 5;

pub(crate) fn view(marking: &Marking, course: &Course, results: &Rc<Results>, send: &Callback<Msg>) -> Html {
    let paste = send.reform(|event: InputEvent| {
        let field: HtmlTextAreaElement = event.target_unchecked_into();
        MarksAction::Show(Some(field.value())).into()
    });
    let table = match (marking.editions(), course.index()) {
        (LoadState::Here(_), LoadState::Here(_)) => {
            html! { <Table results={results.clone()} send={send.clone()} /> }
        }
        (LoadState::Failed(why), _) | (_, LoadState::Failed(why)) => html! {
            <p class="row" role="alert">
                { phrase!("codes.not_loaded", why = why).to_string() }{ button("btn", phrase!("lesson.try_again").text(), LessonAction::Retry.into(), send) }
            </p>
        },
        (LoadState::Not | LoadState::Coming, _) | (_, LoadState::Not | LoadState::Coming) => {
            html! { <p class="loading">{ phrase!("codes.loading").text() }</p> }
        }
    };
    html! {
        <>
            { button("btn", phrase!("dock.back").text(), LessonAction::Leave.into(), send) }
            <div class="lesson-text class-results">
                <h2>{ phrase!("codes.title").text() }</h2>
                <p>{ phrase!("codes.text").text() }</p>
                <label class="code-of">{ phrase!("codes.field").text() }
                    <textarea rows="5" wrap="off" spellcheck="false" value={AttrValue::from(results.text.clone())} oninput={paste} />
                </label>
                { draw_files(results, send) }
                { marks::homework_field(results, send) }
                { table }
            </div>
        </>
    }
}

/// Draws the button that adds files, and the files that were added.
fn draw_files(results: &Results, send: &Callback<Msg>) -> Html {
    let send_files = send.clone();
    let onchange = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        field.files().iter().for_each(|files| dropped_files::open_chosen(files, send_files.clone()));
        field.set_value("");
    });
    let added = match results.files.len() {
        0 => phrase!("codes.files.none"),
        1..=MAX_NAMED_FILES => {
            phrase!("codes.files.names", names = Slot::list(results.files.iter().map(|file| &file.name)))
        }
        n => phrase!("codes.files.count", n = n),
    };
    html! {
        <>
            <p class="row class-files">
                <label class="btn">{ phrase!("codes.files.add").text() }<input class="out-of-sight" type="file" multiple=true onchange={onchange.clone()} /></label>
                <label class="btn">{ phrase!("codes.files.folder").text() }<input class="out-of-sight" type="file" webkitdirectory=true {onchange} /></label>
                <span>{ added.to_string() }</span>
                if !results.files.is_empty() {
                    <button class="btn quiet" onclick={send_on_click(MarksAction::RemoveFiles.into(), send)}>{ phrase!("codes.files.remove").text() }</button>
                }
            </p>
            { for results.unread_files.iter().chain(&results.refusal).map(|why| html! { <p class="refused" role="alert">{ why }</p> }) }
            if results.is_too_large { <p class="refused" role="alert">{ phrase!("codes.too_large").text() }</p> }
        </>
    }
}

#[derive(Properties)]
struct TableProps {
    results: Rc<Results>,
    send: Callback<Msg>,
}

impl PartialEq for TableProps {
    fn eq(&self, other: &TableProps) -> bool {
        Rc::ptr_eq(&self.results, &other.results)
    }
}

/// Counts the verdicts, and asks for more after each drawing. The tables are drawn once, when all are there.
#[component]
fn Table(TableProps { results, send }: &TableProps) -> Html {
    let is_busy = results.is_busy();
    let ask = send.clone();
    use_effect(move || {
        let timeout = is_busy.then(|| Timeout::new(0, move || ask.emit(Input::JudgeNext.into())));
        move || drop(timeout)
    });
    let done = results.judgements.len();
    let solved = results.judgements.iter().filter(|judgement| judgement.verdict.is_ok()).count();
    let summary = match results.class.submissions.len() {
        0 => String::new(),
        all if is_busy => phrase!("codes.progress", n = done, all = all).to_string(),
        all => phrase!("codes.summary", n = solved, all = all).to_string(),
    };
    let own = results.clone();
    let verdicts = Callback::from(move |rows| draw_verdicts(&own, rows));
    html! {
        <>
            <p role="status" aria-busy={is_busy.to_string()}>{ summary }</p>
            { marks::column_choice(&results.roster, send) }
            { marks::view(results, send) }
            if !is_busy && done > 0 {
                { draw_list(results, phrase!("codes.unused"), results.class.unused.len(), describe_unused) }
                { draw_list(results, phrase!("codes.skipped"), results.class.skipped.len(), describe_skipped) }
                <h3>{ phrase!("codes.all").text() }</h3>
                <Pages count={done} draw={verdicts} />
            }
        </>
    }
}

/// Draws a list with this number of items, unless that is zero. `describe` returns the item at a position.
fn draw_list(
    results: &Rc<Results>,
    title: Phrase,
    count: usize,
    describe: fn(&Class, usize) -> String,
) -> Html {
    let class = results.class.clone();
    let draw = Callback::from(move |rows: Range<usize>| {
        html! { <ul class="skipped-rows">{ for rows.map(|at| html! { <li>{ describe(&class, at) }</li> }) }</ul> }
    });
    html! { if count > 0 { <p>{ title.text() }</p><Pages {count} {draw} /> } }
}

fn describe_unused(class: &Class, position: usize) -> String {
    class.unused[position].describe()
}

fn describe_skipped(class: &Class, position: usize) -> String {
    let (place, text) = &class.skipped[position];
    format!("{}: {text}", place.describe())
}

fn draw_verdicts(Results { roster, judgements, .. }: &Results, rows: Range<usize>) -> Html {
    let headings = [
        phrase!("codes.name"),
        phrase!("codes.verdict"),
        phrase!("lesson.challenge"),
        phrase!("codes.actions"),
        phrase!("codes.par"),
    ];
    let rows = rows.map(|at| row(name_or_number(roster.get_name(at), at), &judgements[at].verdict));
    html! {
        <table>
            <thead><tr>{ for headings.map(|heading| html! { <th scope="col">{ heading.text() }</th> }) }</tr></thead>
            <tbody>{ for rows }</tbody>
        </table>
    }
}

fn row(name: String, verdict: &Result<Accepted, VerifyError>) -> Html {
    let cells = match verdict {
        Ok(Accepted::Lesson(lesson)) => {
            html! { <><td>{ phrase!("codes.finished").text() }</td><td colspan="3">{ &lesson.title }</td></> }
        }
        Ok(Accepted::Challenge(confirmed)) => html! {
            <>
                <td title={phrase!("codes.took", time = print_span(confirmed.grade.took)).to_string()}>{ phrase!("codes.solved").text() }</td>
                <td>{ &confirmed.challenge.title }</td>
                <td>{ confirmed.grade.actions }</td>
                <td>{ confirmed.challenge.par }</td>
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
