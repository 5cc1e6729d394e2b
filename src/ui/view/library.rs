//! The library: everything that can be opened, in six tabs.

mod draft;
mod lecture;

use yew::prelude::*;

use crate::ui::state::model::Model;
use crate::ui::state::model::action::{Action, PageAction, ToolAction};
use crate::ui::state::model::layout::{Shelf, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::{button, tabs};
use crate::ui::view::lesson::{self, list, practice, results};
use crate::ui::view::{backup, figure_2, runs, scenarios};
use crate::words::language::phrase;

pub(super) fn view(shelf: Shelf, model: &Model, send: &Callback<Msg>) -> Html {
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
    let learning = &model.lesson;
    let content = match (shelf, &learning.results) {
        (Shelf::Scenarios, _) => scenarios::all(send),
        (Shelf::Lessons, _) => list::view(list::lessons, learning, send),
        (Shelf::Challenges, _) => list::view(list::challenges, learning, send),
        (Shelf::Figure2(marked), _) => return figure_2::view(marked, learning, send),
        (Shelf::Lectures, _) => {
            return html! { <div class="shelf">{ lecture::ways_in(model, send) }{ list::view(list::plans, learning, send) }{ lecture::view(phrase!("lecture.own"), model, send) }</div> };
        }
        (Shelf::Practice, _) => practice::view(learning, send),
        (Shelf::Runs, _) => html! {
            <>
                { lecture::offer(model, send) }
                if let Some(script) = &model.run.script_progress.draft { { draft::view(script, send) } }
                <div class="saved-runs">{ runs::draw(model, send) }{ lecture::view(phrase!("playlist.title"), model, send) }</div>
                <div class="runs">{ backup::view(&learning.said, send) }</div>
            </>
        },
        (Shelf::Teaching, Some(results)) => results::view(learning, results, send),
        (Shelf::Teaching, None) => html! {
            <>
                { list::view(list::teaching, learning, send) }
                <h3>{ phrase!("library.demos").text() }</h3>
                { button("btn", phrase!("playlist.title").text(), Action::Page(PageAction::OpenLibrary(Shelf::Runs)), send) }{ " " }
                { button("btn", phrase!("dialog.two_runs").text(), Action::Tool(ToolAction::Open(Tool::Branches)), send) }
            </>
        },
    };
    html! {
        <>
            { tabs(shelves.into(), send) }
            if !matches!(shelf, Shelf::Scenarios | Shelf::Runs) { { lesson::origin(learning, model.drafts.as_deref(), send) } }
            <div class="shelf">{ content }</div>
        </>
    }
}
