//! The list of lessons and challenges, with the learner's progress.

use yew::prelude::*;

use crate::lesson::homework::Item;
use crate::ui::browser::site;
use crate::ui::state::features::lecture::plan::{FIRST_LESSON, PLANS};
use crate::ui::state::features::lecture::state::LectureAction;
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::data::{Index, IndexEntry};
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::features::lessons::progress::Progress;
use crate::ui::state::features::lessons::state::{LessonAction, LoadState};
use crate::ui::state::features::result_codes::state::MarksAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::backup;
use crate::ui::view::lessons::homework::HomeworkForm;
use crate::ui::view::lessons::{button, drafts, review, students};
use crate::ui::view::platform;
use crate::words::language::phrase;

/// Draws one of the library's tabs from the course's index, once that index has loaded.
pub(crate) fn view(
    draw: fn(&Index, &Page, &Callback<Msg>) -> Html,
    page: &Page,
    send: &Callback<Msg>,
) -> Html {
    match page.visitor.course.index() {
        LoadState::Here(index) => {
            html! { <div class="lesson-list">{ platform::homework_link(&page.visitor.platform) }{ draw(index, page, send) }</div> }
        }
        LoadState::Failed(why) => html! {
            <div class="lesson-text" role="alert">
                <h2>{ phrase!("course.lessons_didnt").text() }</h2>
                <p>{ phrase!("lesson.why", why = why).to_string() }</p>
                <p class="row">{ button(send, "primary", phrase!("course.try_again").text(), LessonAction::Retry) }</p>
            </div>
        },
        LoadState::Not | LoadState::Coming => {
            html! { <p class="lesson-text loading">{ phrase!("course.loading_lessons").text() }</p> }
        }
    }
}

pub(crate) fn lessons(index: &Index, page: &Page, send: &Callback<Msg>) -> Html {
    html! {
        <>
            { review::offers(&page.visitor.course, send) }
            <p>{ phrase!("course.each_lesson").text() }</p>
            <ol>{ for index.lessons.iter().enumerate().map(|(position, listed)| lesson(position, listed, &page.visitor.course)) }</ol>
            { students::view(&page.visitor.course, send) }
            { backup::view(&page.screen.backup_status, send) }
            if let Some(href) = site::plain_page("index.html") { <p><a {href}>{ phrase!("course.lessons_plain").text() }</a></p> }
        </>
    }
}

pub(crate) fn challenges(index: &Index, page: &Page, _: &Callback<Msg>) -> Html {
    let progress = page.visitor.course.progress();
    let solved = index.challenges.iter().filter(|listed| progress.solution(&listed.id).is_some()).count();
    html! {
        <>
            <p>{ phrase!("course.solved", n = solved, all = index.challenges.len()).to_string() }</p>
            <ol>{ for index.challenges.iter().map(|listed| challenge(listed, progress)) }</ol>
        </>
    }
}

pub(crate) fn teaching(index: &Index, page: &Page, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <p class="row">
                { button(send, "", phrase!("course.check_result").text(), MarksAction::Show(None)) }
                if let Some(href) = site::plain_page("teaching.html").filter(|_| has_plans(index)) { <a {href}>{ phrase!("course.what_say").text() }</a> }
            </p>
            { for PLANS.iter().filter(|_| has_plans(index)).map(|(minutes, _)| plan(*minutes, send)) }
            <HomeworkForm lessons={index.lessons.clone()} challenges={index.challenges.clone()} is_open={page.screen.shows_homework_form} drafts={page.services.drafts.clone()} />
            { drafts::open_folder_section(page) }
        </>
    }
}

/// Returns whether the course has the lessons that the prepared lectures play.
fn has_plans(index: &Index) -> bool {
    index.lessons.iter().any(|listed| listed.id == FIRST_LESSON)
}

pub(crate) fn plans(index: &Index, _: &Page, send: &Callback<Msg>) -> Html {
    html! {
        if has_plans(index) {
            <h3>{ phrase!("lecture.prepared").text() }</h3>
            { for PLANS.iter().map(|(minutes, _)| plan(*minutes, send)) }
        }
    }
}

fn plan(minutes: u8, send: &Callback<Msg>) -> Html {
    let copy = send.reform(move |_: MouseEvent| LectureAction::CopyPlan(minutes).into());
    html! {
        <p class="row" role="group" aria-label={phrase!("desk.plan", n = u32::from(minutes)).to_string()}>
            <a class="btn" href={format!("#plan={minutes}")}>{ phrase!("course.plan", minutes = u32::from(minutes)).to_string() }</a>
            <button class="btn" onclick={copy}>{ phrase!("lecture.copy").text() }</button>
        </p>
    }
}

/// Says how much of a lesson counts; `None` if the learner hasn't begun it.
pub(super) fn describe_progress(lesson: &str, course: &Course) -> Option<String> {
    if course.is_solved(&Item::Lesson(lesson.into())) {
        return Some(phrase!("course.finished").to_string());
    }
    let steps = &course.find_checklist(lesson).filter(|_| course.progress().has_begun(lesson))?.steps;
    let n = steps.len() - course.list_missing(lesson).len();
    let state = match steps.iter().all(|step| step.is_reading) {
        true => phrase!("course.seen", n = n, all = steps.len()),
        false => phrase!("course.right", n = n, all = steps.len()),
    };
    Some(state.to_string())
}

fn lesson(position: usize, listed: &IndexEntry, course: &Course) -> Html {
    let progress = course.progress();
    // A learner who has been through the lesson goes on at what is missing.
    let has_opened_all = listed.steps.iter().all(|step| progress.of(&listed.id, step).is_some());
    let missing = course.list_missing(&listed.id);
    let link =
        Link::lesson(&listed.id, missing.first().filter(|_| has_opened_all).map(|step| step.id.as_str()));
    let state = describe_progress(&listed.id, course)
        .unwrap_or_else(|| phrase!("course.minutes", n = listed.weight).to_string());
    let state = match progress.missed().filter(|(lesson, _)| *lesson == listed.id).count() {
        0 => state,
        missed => phrase!("practice.count_missed", state = state, n = missed).to_string(),
    };
    let builders =
        listed.for_builders.then(|| html! { <small>{ phrase!("course.people_who").text() }</small> });
    html! {
        <li key={listed.id.clone()}>
            <a href={link.fragment()}><i>{ position + 1 }</i><b>{ &listed.title }{ for builders }</b><span>{ state }</span></a>
        </li>
    }
}

fn challenge(listed: &IndexEntry, progress: &Progress) -> Html {
    let state = match progress.solution(&listed.id) {
        Some((actions, _)) => phrase!("course.actions", n = actions.to_owned(), par = listed.par).to_string(),
        None => phrase!("course.level", n = listed.weight, par = listed.par).to_string(),
    };
    html! {
        <li key={listed.id.clone()}>
            <a href={Link::challenge(&listed.id).fragment()}><b>{ &listed.title }</b><span>{ state }</span></a>
        </li>
    }
}
