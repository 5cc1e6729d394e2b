//! The library: everything that can be opened, in six tabs.

mod draft;
mod lecture;

use yew::prelude::*;

use crate::ui::state::model::action::{Action, PageAction, ToolAction};
use crate::ui::state::model::layout::{LibraryTab, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::button::{button, tabs};
use crate::ui::view::lessons::{self, list, practice};
use crate::ui::view::{backup, figure_2, result_codes, runs, scenarios};
use crate::words::language::phrase;

pub(super) fn view(library_tab: LibraryTab, page: &Page, send: &Callback<Msg>) -> Html {
    let shelves = [
        (LibraryTab::Scenarios, phrase!("top.scenarios")),
        (LibraryTab::Lessons, phrase!("course.lessons")),
        (LibraryTab::Challenges, phrase!("course.challenges")),
        (LibraryTab::Practice, phrase!("practice.title")),
        (LibraryTab::Runs, phrase!("library.runs")),
        (LibraryTab::Teaching, phrase!("library.teaching")),
    ];
    let shelves = shelves
        .map(|(it, label)| (label.text(), it == library_tab, Action::Page(PageAction::OpenLibrary(it))));
    let course = &page.visitor.course;
    let content = match (library_tab, page.visitor.marking.results()) {
        (LibraryTab::Scenarios, _) => scenarios::all(send),
        (LibraryTab::Lessons, _) => list::view(list::lessons, page, send),
        (LibraryTab::Challenges, _) => list::view(list::challenges, page, send),
        (LibraryTab::Figure2(marked), _) => return figure_2::view(marked, course, send),
        (LibraryTab::Lectures, _) => {
            return html! { <div class="shelf">{ lecture::ways_in(page, send) }{ list::view(list::plans, page, send) }{ lecture::view(phrase!("lecture.own"), page, send) }</div> };
        }
        (LibraryTab::Practice, _) => practice::view(course, send),
        (LibraryTab::Runs, _) => html! {
            <>
                { lecture::offer(page, send) }
                if let Some(script) = &page.screen.script_draft { { draft::view(script, send) } }
                <div class="saved-runs">{ runs::draw(page, send) }{ lecture::view(phrase!("playlist.title"), page, send) }</div>
                <div class="runs">{ backup::view(&page.screen.backup_status, send) }</div>
            </>
        },
        (LibraryTab::Teaching, Some(results)) => {
            result_codes::view(&page.visitor.marking, &page.visitor.course, results, send)
        }
        (LibraryTab::Teaching, None) => html! {
            <>
                { list::view(list::teaching, page, send) }
                <h3>{ phrase!("library.demos").text() }</h3>
                { button("btn", phrase!("playlist.title").text(), Action::Page(PageAction::OpenLibrary(LibraryTab::Runs)), send) }{ " " }
                { button("btn", phrase!("dialog.two_runs").text(), Action::Tool(ToolAction::Open(Tool::Branches)), send) }
            </>
        },
    };
    html! {
        <>
            { tabs(shelves.into(), send) }
            if !matches!(library_tab, LibraryTab::Scenarios | LibraryTab::Runs) { { lessons::origin(course, page.services.drafts.as_deref(), send) } }
            <div class="shelf">{ content }</div>
        </>
    }
}
