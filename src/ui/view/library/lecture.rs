//! The part of the library that edits the visitor's lecture, presents it, and carries it to another browser.

use std::collections::BTreeSet;

use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::browser::storage::Local;
use crate::ui::browser::{lectures, site};
use crate::ui::state::features::lecture::item::{Item, Subject};
use crate::ui::state::features::lecture::state::LectureAction;
use crate::ui::state::features::lecture::{items, link, playing};
use crate::ui::state::features::runs::state::show_name;
use crate::ui::state::features::runs::storage::load_latest;
use crate::ui::state::features::share::handout::{Audience, Handout, Opening};
use crate::ui::state::features::story::action::StoryAction;
use crate::ui::state::features::story::notes;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::activity::Role;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::handout;
use crate::ui::view::runs::import_button;
use crate::words::language::{Phrase, phrase};

pub(super) fn view(title: Phrase, page: &Page, send: &Callback<Msg>) -> Html {
    let carry = |carry: fn(Result<String, String>, &Callback<Msg>)| {
        let items = page.visitor.lecture.items().to_vec();
        let send = send.clone();
        let unsaved = page.services.pending.runs.clone();
        let has_paper_words = page.visitor.wants_paper_words;
        move |_: MouseEvent| {
            let load_run = |name: &str| load_latest(&Local, &unsaved, name);
            carry(link::encode(&load_run, &items, has_paper_words), &send)
        }
    };
    let ticked = page
        .lecture
        .ticked()
        .iter()
        .filter(|item| item.find_in(page.visitor.lecture.items()).is_some())
        .count();
    // Undoing a replacement is offered above the list, which may be long.
    let undoes_replacement = page.visitor.lecture.latest_removal().map(|removal| !removal.added.is_empty());
    let undo = |label: Phrase| button("btn", label.text(), LectureAction::UndoRemoval.into(), send);
    html! {
        <section class="runs playlist">
            <h3>{ title.text() }</h3>
            <p>{ phrase!("playlist.help").text() }</p>
            if !page.visitor.lecture.items().is_empty() {
                <div class="row">
                    { button("btn primary", phrase!("playlist.present").text(), LectureAction::Present(0).into(), send) }
                    if site::address().is_some() { <button class="btn" onclick={carry(lectures::copy_link)}>{ phrase!("playlist.copy_link").text() }</button> }
                    <button class="btn" onclick={carry(lectures::save_file)}>{ phrase!("playlist.save_file").text() }</button>
                </div>
                { save_buttons(page) }
            }
            <p role="status">if page.lecture.received().is_none() { { page.lecture.status() } }</p>
            if undoes_replacement == Some(true) { <div class="row">{ undo(phrase!("lecture.replace.undo")) }</div> }
            <ol>{ for (0..page.visitor.lecture.items().len()).map(|position| row(page, position, send)) }</ol>
            <div class="row">{ offer_runs(page, send) }</div>
            <div class="row">
                if ticked > 0 { { button("btn", &phrase!("lecture.keep_ticked", n = ticked).to_string(), LectureAction::RemoveUnticked.into(), send) } }
                if undoes_replacement == Some(false) { { undo(phrase!("branches.undo")) } }
                if page.run().is_some_and(notes::exist) && page.lesson().is_none() { { button("btn", phrase!("captions.rehearse").text(), Action::Story(StoryAction::GoTo(1)), send) } }
            </div>
        </section>
    }
}

/// Draws the buttons that save the lecture in the one file. Students get its items without their notes.
fn save_buttons(page: &Page) -> Html {
    let items = page.visitor.lecture.items().to_vec();
    let unsaved = page.services.pending.runs.clone();
    let has_paper_words = page.visitor.wants_paper_words;
    let drafts = page.services.drafts.clone();
    let describe = move |audience| {
        let mut items = items.clone();
        if audience == Audience::Students {
            items.iter_mut().for_each(|item| item.note.clear());
        }
        let fragment = link::encode(&|name| load_latest(&Local, &unsaved, name), &items, has_paper_words)?;
        Ok(Handout::new(
            phrase!("playlist.title").text(),
            Opening::Address(fragment),
            audience,
            drafts.clone(),
        ))
    };
    handout::for_each_audience(phrase!("handout.lecture"), describe)
}

/// Draws the buttons that resume the lecture that was left, and that open a lecture's file.
pub(super) fn ways_in(page: &Page, send: &Callback<Msg>) -> Html {
    let resume = playing::find_latest(page).map(|(cursor, position, all)| match cursor.plan {
        Some(minutes) => {
            phrase!("lecture.resume.plan", minutes = u32::from(minutes), n = position + 1, all = all)
        }
        None => phrase!("lecture.resume", n = position + 1, all = all),
    });
    html! {
        <div class="runs"><div class="row">
            if let Some(label) = resume { { button("btn", &label.to_string(), LectureAction::Resume.into(), send) } }
            { import_button(send) }
        </div></div>
    }
}

/// Draws a button for each saved run that isn't in the lecture.
fn offer_runs(page: &Page, send: &Callback<Msg>) -> Html {
    let listed: BTreeSet<&str> = page
        .visitor
        .lecture
        .items()
        .iter()
        .filter(|item| item.change.is_empty())
        .filter_map(Item::run_name)
        .collect();
    let add = |name: &str| {
        let label = phrase!("playlist.add", name = show_name(name)).to_string();
        // The saved run of a built-in story is only a copy that keeps the visitor's "what if".
        let is_copy = page.role().is_some_and(Role::is_built_in_story) && !page.visit.is_claimed(name);
        let original = items::find_shown(page).filter(|_| Some(name) == page.run_name() && is_copy);
        let msg = if let Some(item) = original {
            LectureAction::Add(item)
        } else if Some(name) == page.run_name() {
            LectureAction::AddOpenRun
        } else {
            LectureAction::Add(Item::of_run(name))
        };
        button("btn", &label, msg.into(), send)
    };
    page.visitor
        .saved_runs
        .all
        .iter()
        .map(|run| run.name.as_str())
        .filter(|name| !listed.contains(name))
        .map(add)
        .collect()
}

/// Asks whether a plan may replace the lecture, or offers the lecture that has come in a link or a file.
pub(super) fn offer(page: &Page, send: &Callback<Msg>) -> Html {
    let decline =
        button("btn plain", phrase!("playlist.decline").text(), LectureAction::Decline.into(), send);
    if let Some(minutes) = page.lecture.replacement() {
        return html! {
            <section class="runs playlist received" role="alert">
                <h3>{ phrase!("lecture.replace.ask", minutes = u32::from(minutes)).to_string() }</h3>
                <p>{ phrase!("lecture.replace.help").text() }</p>
                <div class="row">{ button("btn primary", phrase!("lecture.replace").text(), LectureAction::Replace.into(), send) }{ decline }</div>
            </section>
        };
    }
    let Some(parcel) = page.lecture.received() else { return Html::default() };
    let keep = |presents| send_on_click(LectureAction::Keep { presents }.into(), send);
    let title = |(nth, item): (usize, &Item)| html! { <li><b>{ format!("{}. {}", nth + 1, items::describe(page, item)) }</b></li> };
    html! {
        <section class="runs playlist received">
            <h3>{ phrase!("playlist.received", n = parcel.items.len()).to_string() }</h3>
            <p>{ phrase!("playlist.received.help").text() }</p>
            if !page.visitor.lecture.items().is_empty() { <p>{ phrase!("playlist.received.revised").text() }</p> }
            <div class="row">
                <button class="btn primary" onclick={keep(true)}>{ phrase!("playlist.keep_and_present").text() }</button>
                <button class="btn" onclick={keep(false)}>{ phrase!("playlist.keep").text() }</button>
                if !page.visitor.lecture.items().is_empty() { { button("btn", phrase!("playlist.replace").text(), LectureAction::Replace.into(), send) } }
                { decline }
            </div>
            <p role="status">{ page.lecture.status() }</p>
            <ol>{ for parcel.items.iter().enumerate().map(title) }</ol>
        </section>
    }
}

fn row(page: &Page, position: usize, send: &Callback<Msg>) -> Html {
    let list = page.visitor.lecture.items();
    let item = &list[position];
    let title = items::describe(page, item);
    let control = |sign: &'static str, label: Phrase, msg: LectureAction, disabled: bool| {
        html! { <ActionButton class="btn" is_enabled={!disabled} label={label.to_string()} title={label.to_string()} msg={Action::from(msg)} send={send.clone()}>{ sign }</ActionButton> }
    };
    let shift = |direction| LectureAction::Move(item.clone(), direction);
    let checked = item.find_in(page.lecture.ticked()).is_some();
    let annotated = item.clone();
    let oninput = send.reform(move |event: InputEvent| {
        let note = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        LectureAction::Annotate(Item { note, ..annotated.clone() }).into()
    });
    html! {
        <li key={format!("{:?}", item.key())}>
            <label>
                <input type="checkbox" {checked} onclick={send_on_click(LectureAction::Tick(item.clone()).into(), send)} />
                { format!("{}. {title}", position + 1) }
            </label>
            { control("↑", phrase!("playlist.earlier", name = &title), shift(Direction::Back), position == 0) }
            { control("↓", phrase!("playlist.later", name = &title), shift(Direction::Onward), position + 1 == list.len()) }
            { control("×", phrase!("playlist.remove", name = &title), LectureAction::Remove(item.clone()), false) }
            if !matches!(item.subject, Subject::Unknown(_)) {
                <textarea rows="1" placeholder={phrase!("lecture.note").text()} aria-label={format!("{}: {title}", phrase!("lecture.note"))}
                    value={item.note.clone()} {oninput} />
            }
        </li>
    }
}
