//! The list of lessons and challenges, with the learner's progress.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::ui::browser::lessons::read_file;
use crate::ui::state::lesson::LessonState;
use crate::ui::state::lesson::data::{Index, IndexEntry};
use crate::ui::state::lesson::link::Link;
use crate::ui::state::lesson::loading::LoadState;
use crate::ui::state::lesson::progress::Progress;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::msg::Msg;
use crate::ui::state::types::plan::{FIRST_LESSON, PLANS};
use crate::ui::view::lesson::{button, drafts, review};

/// Draws the list.
pub fn view(learning: &LessonState, send: &Callback<Msg>) -> Html {
    match &learning.index {
        LoadState::Here(index) => course_list(index, learning, send),
        LoadState::Failed(why) => html! {
            <div class="lesson-text" role="alert">
                <h2>{ "The lessons didn't load" }</h2>
                <p>{ format!("This is why: {why}.") }</p>
                <p class="row">{ button(send, "primary", "Try again", LessonMsg::Retry) }</p>
            </div>
        },
        LoadState::Not | LoadState::Coming => {
            html! { <p class="lesson-text loading">{ "Loading the lessons" }</p> }
        }
    }
}

fn course_list(index: &Index, learning: &LessonState, send: &Callback<Msg>) -> Html {
    let progress = &learning.progress;
    let solved = index.challenges.iter().filter(|listed| progress.solution(&listed.id).is_some()).count();
    html! {
        <div class="lesson-body lesson-list" key="list" tabindex="0">
            <h2 tabindex="-1">{ "Lessons" }</h2>
            <p>{ "Each lesson has a cluster of its own. Yours waits until you come back." }</p>
            { review::offers(learning, send) }
            <ol>{ for index.lessons.iter().enumerate().map(|(position, listed)| lesson(position, listed, progress)) }</ol>
            <h2>{ "Challenges" }</h2>
            <p>{ format!("{solved} of {} solved. Par is the number of actions that a good solution takes.", index.challenges.len()) }</p>
            <ol>{ for index.challenges.iter().map(|listed| challenge(listed, progress)) }</ol>
            { progress_section(learning, send) }
            <h2>{ "For lecturers" }</h2>
            <p class="row">
                { button(send, "", "Check result codes", LessonMsg::ShowResults(None)) }
                if index.lessons.iter().any(|listed| listed.id == FIRST_LESSON) {
                    { for PLANS.iter().map(|(minutes, _)| html! { <a class="btn" href={format!("#plan={minutes}")}>{ format!("Play the {minutes}-minute plan") }</a> }) }
                    <a href="lessons/teaching.html">{ "What to say, and an assignment" }</a>
                }
            </p>
            { drafts::open_folder_section() }
        </div>
    }
}

fn lesson(position: usize, listed: &IndexEntry, progress: &Progress) -> Html {
    let seen = listed.steps.iter().filter(|step| progress.of(&listed.id, step).is_some()).count();
    let all = listed.steps.len();
    let state = match seen {
        0 => format!("{} minutes", listed.weight),
        seen if seen == all => "✓ all steps".into(),
        seen => format!("{seen} of {all} steps"),
    };
    let builders = listed.for_builders.then(|| html! { <small>{ "for people who build Raft" }</small> });
    html! {
        <li key={listed.id.clone()}>
            <a href={Link::lesson(&listed.id, None).fragment()}><i>{ position + 1 }</i><b>{ &listed.title }{ for builders }</b><span>{ state }</span></a>
        </li>
    }
}

fn challenge(listed: &IndexEntry, progress: &Progress) -> Html {
    let state = match progress.solution(&listed.id) {
        Some((1, _)) => format!("✓ 1 action, par {}", listed.par),
        Some((actions, _)) => format!("✓ {actions} actions, par {}", listed.par),
        None => format!("level {}, par {}", listed.weight, listed.par),
    };
    html! {
        <li key={listed.id.clone()}>
            <a href={Link::challenge(&listed.id).fragment()}><b>{ &listed.title }</b><span>{ state }</span></a>
        </li>
    }
}

/// Draws the section for exporting and importing progress.
fn progress_section(learning: &LessonState, send: &Callback<Msg>) -> Html {
    let send_file = send.clone();
    let chosen = Callback::from(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        let file = field.files().and_then(|files| files.item(0));
        file.into_iter().for_each(|file| read_file(file, send_file.clone()));
        field.set_value("");
    });
    html! {
        <div class="kept">
            <h2>{ "Your progress" }</h2>
            <p>{ "It's saved in this browser and never leaves it." }</p>
            <p class="row">
                <button class="btn" disabled={learning.progress.is_empty()} onclick={send.reform(|_: MouseEvent| Msg::Learn(LessonMsg::Export))}>{ "Export" }</button>
                <label class="btn">{ "Import" }<input class="out-of-sight" type="file" accept=".txt" onchange={chosen} /></label>
            </p>
            <p role="status">{ &learning.said }</p>
            <p><a href="lessons/index.html">{ "The lessons as plain pages, to read and to print" }</a></p>
        </div>
    }
}
