//! Homework in the page: the form that makes its link, and the codes that a student hands in.

use yew::prelude::*;

use crate::recording::link::locks::{Lock, Locks};
use crate::ui::browser::{clipboard, shared_url};
use crate::ui::state::activities::lesson::homework;
use crate::ui::state::model::course::Course;
use crate::ui::state::model::lesson::LessonState;
use crate::ui::state::model::lesson::data::IndexEntry;
use crate::ui::state::model::lesson::link::print_homework;
use crate::ui::state::run::assignment::append_locks;
use crate::ui::state::shell::sharing::describe_copy;
use crate::words::language::phrase;
use crate::words::with_gap;

/// The locks that leave every challenge solvable. A challenge itself forbids the settings that it doesn't need.
const LOCKS: [Lock; 2] = [Lock::Hints, Lock::Solutions];

#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    pub challenges: Vec<IndexEntry>,
    pub is_open: bool,
}

/// Draws a checkbox for each challenge, and the link that leads through the chosen ones.
#[component]
pub(super) fn HomeworkForm(FormProps { challenges, is_open }: &FormProps) -> Html {
    let chosen = use_state(Vec::<String>::new);
    let locks = use_state(|| LOCKS.into_iter().fold(Locks::default(), Locks::with));
    let lock_boxes = LOCKS.map(|lock| {
        let mut toggled = *locks;
        toggled.toggle(lock);
        let setter = locks.setter();
        html! { <label><input type="checkbox" checked={locks.has(lock)} onchange={move |_| setter.set(toggled)} />{ lock.sentence() }</label> }
    });
    let link = shared_url() + &append_locks(&print_homework(&chosen), *locks);
    html! {
        <details class="homework-form" open={*is_open}>
            <summary class="btn">{ phrase!("homework.set").text() }</summary>
            <p>{ phrase!("homework.choose").text() }</p>
            <p>
                { with_gap(phrase!("homework.public").text()) }
                <a href="lessons/teaching.html#challenges-of-your-own" target="_blank" rel="noopener">{ phrase!("homework.own").text() }</a>
            </p>
            <ol>{ for challenges.iter().map(|listed| challenge_box(listed, &chosen)) }</ol>
            <p class="row">{ for lock_boxes }</p>
            if !chosen.is_empty() {
                <CopyField label={phrase!("homework.link").text()} button={phrase!("share.copy_link").text()} text={link} />
            }
        </details>
    }
}

fn challenge_box(listed: &IndexEntry, chosen: &UseStateHandle<Vec<String>>) -> Html {
    let position = chosen.iter().position(|id| *id == listed.id);
    let mut toggled = (**chosen).clone();
    toggled.retain(|id| *id != listed.id);
    toggled.extend(position.is_none().then(|| listed.id.clone()));
    let setter = chosen.setter();
    html! {
        <li><label>
            <input type="checkbox" value={listed.id.clone()} checked={position.is_some()} onchange={move |_| setter.set(toggled.clone())} />
            <i>{ for position.map(|position| position + 1) }</i><b>{ &listed.title }</b>
            <span>{ phrase!("course.level", n = listed.weight, par = listed.par).to_string() }</span>
        </label></li>
    }
}

/// Draws the codes of all solved challenges of the homework, if the open challenge is one of them.
pub(super) fn codes(lesson: &LessonState, course: &Course) -> Html {
    let open = lesson.homework_position().map(|position| &lesson.homework[position]);
    if open.is_none_or(|id| course.progress.solution(id).is_none()) {
        return Html::default();
    }
    let codes = homework::list_codes(lesson, course);
    let label = phrase!("homework.codes", n = codes.len(), all = lesson.homework.len()).to_string();
    html! { <CopyField {label} button={phrase!("homework.copy").text()} text={codes.join("\n")} /> }
}

#[derive(Properties, PartialEq)]
struct CopyProps {
    label: AttrValue,
    button: &'static str,
    text: String,
}

/// Draws a text with a button that copies it.
#[component]
fn CopyField(CopyProps { label, button, text }: &CopyProps) -> Html {
    let copied = use_state(|| None::<(String, bool)>);
    let status = copied.as_ref().filter(|(old, _)| old == text).map(|(_, done)| describe_copy(*done));
    let own = text.clone();
    let setter = copied.setter();
    let onclick = move |_| {
        let text = own.clone();
        let setter = setter.clone();
        clipboard::copy(&own, move |done| setter.set(Some((text, done))));
    };
    html! {
        <div class="copy-field">
            <label class="code-of">{ label.clone() }<textarea readonly=true rows="2" value={text.clone()} /></label>
            <p class="row"><button class="btn" {onclick}>{ *button }</button><span role="status">{ for status }</span></p>
        </div>
    }
}
