//! The preview of draft lessons: their faults, and the way back to the course.

use yew::prelude::*;

use crate::ui::browser::site;
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::drafts::LessonPreview;
use crate::ui::state::features::share::handout::{Handout, Opening};
use crate::ui::state::model::action::LeaveAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::handout;
use crate::words::language::phrase;

/// Draws the banner above draft lessons.
pub fn view(drafts: &LessonPreview, send: &Callback<Msg>) -> Html {
    let leave = send.reform(|_: MouseEvent| LeaveAction::Drafts.into());
    if drafts.received_link().is_some() {
        return html! {
            <section class="drafts" aria-label={phrase!("course.origin").text()}>
                <p class="row"><b>{ phrase!("course.lesson_isnt").text() }</b>
                    <button class="btn plain" onclick={leave}>{ phrase!("course.close").text() }</button></p>
                if let Some(why) = drafts.error() { <p role="alert">{ phrase!("course.unreadable", why = why.as_str()).to_string() }</p> }
                if drafts.is_from_author() { { faults(drafts) } }
            </section>
        };
    }
    html! {
        <section class="drafts" aria-label="Preview">
            <p class="row"><b>{ format!("Preview of {}", drafts.name()) }</b><span role="status">{ status_text(drafts) }</span>
                <button class="btn plain" onclick={leave}>{ "Back to the course" }</button></p>
            <p>{ "It isn't part of Raftarium. To hand it out, press Share, or save it under Learn › Teaching." }</p>
            { faults(drafts) }
        </section>
    }
}

/// Says whose lessons these are, on a site that has its own.
pub(crate) fn own_course_line(course: &Course) -> Html {
    html! { if course.is_own_course() { <p class="drafts">{ phrase!("course.these_lessons").text() }</p> } }
}

fn status_text(drafts: &LessonPreview) -> String {
    match (drafts.error(), drafts.faults().len()) {
        (Some(why), _) => phrase!("course.unreadable", why = why.as_str()).to_string(),
        (None, 0) if drafts.files().is_empty() => "Checking …".into(),
        (None, 0) => "✓ Nothing is wrong. It is read again whenever you save.".into(),
        (None, 1) => "1 fault. It is read again whenever you save.".into(),
        (None, faults) => format!("{faults} faults. It is read again whenever you save."),
    }
}

/// Lists the faults with their files and lines, if there are any.
pub(super) fn faults(drafts: &LessonPreview) -> Html {
    html! { if !drafts.faults().is_empty() { <ol>{ for drafts.faults().iter().map(fault) }</ol> } }
}

fn fault((file, line, message): &(String, u64, String)) -> Html {
    html! { <li><code>{ format!("{file}:{line}") }</code>{ " " }{ message }</li> }
}

/// Draws the section for opening a folder of drafts, and for saving the open ones in the one file.
pub fn open_folder_section(page: &Page) -> Html {
    let save_buttons = page.services.drafts.as_ref().map(|drafts| {
        let title = if drafts.name().is_empty() { "Raftarium" } else { drafts.name() };
        let title = title.to_owned();
        let drafts = Some(drafts.clone());
        let describe = move |audience| {
            Ok(Handout::new(&title, Opening::Address("#lessons".into()), audience, drafts.clone()))
        };
        handout::for_each_audience(phrase!("handout.own_lessons"), describe)
    });
    html! {
        <div class="kept">
            <h2>{ phrase!("course.own_lessons").text() }</h2>
            <p>{ phrase!("course.own_lessons_text").text() }</p>
            <p class="row">
                <button class="btn" data-open-folder="">{ phrase!("course.open_folder").text() }</button>
                if let Some(href) = site::plain_page("writing.html") { <a {href}>{ phrase!("course.how_write").text() }</a> }
            </p>
            { for save_buttons }
        </div>
    }
}
