//! The library: everything that can be opened, in six tabs.

mod draft;
mod lecture;

use yew::prelude::*;

use crate::ui::state::model::action::{Action, PageAction, ToolAction};
use crate::ui::state::model::layout::{Shelf, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::shell::model::Model;
use crate::ui::view::button::{button, tabs};
use crate::ui::view::lesson::{self, list, practice, results};
use crate::ui::view::{backup, figure_2, runs, scenarios};
use crate::words::language::phrase;

pub(super) fn view(shelf: Shelf, page: &Page, send: &Callback<Msg>) -> Html {
    let shelves = [
        (Shelf::Scenarios, phrase!("top.scenarios")),
        (Shelf::Lessons, phrase!("course.lessons")),
        (Shelf::Challenges, phrase!("course.challenges")),
        (Shelf::Practice, phrase!("practice.title")),
        (Shelf::Runs, phrase!("library.runs")),
        (Shelf::Teaching, phrase!("library.teaching")),
    ];
    let shelves =
        shelves.map(|(it, label)| (label.text(), it == shelf, Action::Page(PageAction::OpenLibrary(it))));
    let course = &page.visitor.course;
    let content = match (shelf, &course.results) {
        (Shelf::Scenarios, _) => scenarios::all(send),
        (Shelf::Lessons, _) => list::view(list::lessons, page, send),
        (Shelf::Challenges, _) => list::view(list::challenges, page, send),
        (Shelf::Figure2(marked), _) => return figure_2::view(marked, course, send),
        (Shelf::Lectures, _) => {
            return html! { <div class="shelf">{ lecture::ways_in(page, send) }{ list::view(list::plans, page, send) }{ lecture::view(phrase!("lecture.own"), page, send) }</div> };
        }
        (Shelf::Practice, _) => practice::view(course, send),
        (Shelf::Runs, _) => html! {
            <>
                { lecture::offer(page, send) }
                if let Some(script) = &page.screen.script_draft { { draft::view(script, send) } }
                <div class="saved-runs">{ runs::draw(page, send) }{ lecture::view(phrase!("playlist.title"), page, send) }</div>
                <div class="runs">{ backup::view(&page.screen.backup_status, send) }</div>
            </>
        },
        (Shelf::Teaching, Some(results)) => results::view(course, results, send),
        (Shelf::Teaching, None) => html! {
            <>
                { list::view(list::teaching, page, send) }
                <h3>{ phrase!("library.demos").text() }</h3>
                { button("btn", phrase!("playlist.title").text(), Action::Page(PageAction::OpenLibrary(Shelf::Runs)), send) }{ " " }
                { button("btn", phrase!("dialog.two_runs").text(), Action::Tool(ToolAction::Open(Tool::Branches)), send) }
            </>
        },
    };
    html! {
        <>
            { tabs(shelves.into(), send) }
            if !matches!(shelf, Shelf::Scenarios | Shelf::Runs) { { lesson::origin(course, page.services.drafts.as_deref(), send) } }
            <div class="shelf">{ content }</div>
        </>
    }
}
