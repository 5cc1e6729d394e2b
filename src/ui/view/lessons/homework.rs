//! Homework in the page: the form that makes its link, and the code that a student hands in.

use std::rc::Rc;

use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::lesson::hand_in::MAX_IDENTITY_CHARS;
use crate::lesson::homework::Item;
use crate::recording::link::locks::{Lock, Locks};
use crate::ui::browser::lessons::draw_random_number;
use crate::ui::browser::{clipboard, site};
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::data::IndexEntry;
use crate::ui::state::features::lessons::drafts::LessonPreview;
use crate::ui::state::features::lessons::homework::{
    Status, count_solved, find_place, get_identity, list_statuses, make_hand_in,
};
use crate::ui::state::features::lessons::link::{Homework, MAX_LABEL_CHARS};
use crate::ui::state::features::lessons::state::{HandInAction, LessonAction};
use crate::ui::state::features::platform::state::Standing;
use crate::ui::state::features::share::assignment::append_locks;
use crate::ui::state::features::share::dialog::describe_copy;
use crate::ui::state::features::share::handout::Handout;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lessons::{Props, homework_files, list, students};
use crate::ui::view::{button, platform};
use crate::words::language::phrase;
use crate::words::with_gap;

/// The locks that leave every challenge solvable. A challenge itself forbids the settings that it doesn't need.
const LOCKS: [Lock; 2] = [Lock::Hints, Lock::Solutions];

#[derive(Properties, PartialEq)]
pub(super) struct FormProps {
    pub lessons: Vec<IndexEntry>,
    pub challenges: Vec<IndexEntry>,
    pub is_open: bool,
    pub drafts: Option<Rc<LessonPreview>>,
}

/// Draws a checkbox for each lesson and challenge, and the link that leads through the chosen ones.
#[component]
pub(super) fn HomeworkForm(FormProps { lessons, challenges, is_open, drafts }: &FormProps) -> Html {
    let chosen = use_state(Vec::<Item>::new);
    let locks = use_state(|| LOCKS.into_iter().fold(Locks::default(), Locks::with));
    let lock_boxes = LOCKS.map(|lock| {
        let mut toggled = *locks;
        toggled.toggle(lock);
        let setter = locks.setter();
        html! { <label><input type="checkbox" checked={locks.has(lock)} onchange={move |_| setter.set(toggled)} />{ lock.sentence() }</label> }
    });
    let label = use_state(String::new);
    let setter = label.setter();
    let oninput =
        move |event: InputEvent| setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    let homework = Homework { items: (*chosen).clone(), label: (*label).clone() };
    let fragment = append_locks(&homework.fragment(), *locks);
    // A link can't name drafts, which are only in this browser.
    let link = site::shared_url().filter(|_| drafts.is_none()).map(|page| page + &fragment);
    html! {
        <details class="homework-form" open={*is_open}>
            <summary class="btn">{ phrase!("homework.set").text() }</summary>
            <p>{ phrase!("homework.choose").text() }</p>
            if drafts.is_none() {
                <p>
                    { with_gap(phrase!("homework.public").text()) }
                    if let Some(href) = site::plain_page("teaching.html#challenges-of-your-own") {
                        <a {href} target="_blank" rel="noopener">{ phrase!("homework.own").text() }</a>
                    }
                </p>
            }
            { draw_boxes(phrase!("course.lessons").text(), lessons, Item::Lesson, &chosen) }
            { draw_boxes(phrase!("course.challenges").text(), challenges, Item::Challenge, &chosen) }
            <p class="row">{ for lock_boxes }</p>
            <label class="identity">{ phrase!("homework.ask").text() }
                <input type="text" maxlength={MAX_LABEL_CHARS.to_string()} placeholder={phrase!("homework.name").text()} value={homework.label.clone()} {oninput} />
            </label>
            if !chosen.is_empty() {
                { homework_files::view(Handout::of_homework(&fragment, *locks, drafts.clone())) }
                if let Some(text) = link {
                    <CopyField label={phrase!("homework.link").text()} button={phrase!("share.copy_link").text()} {text} />
                }
            }
        </details>
    }
}

fn draw_boxes(
    heading: &str,
    list: &[IndexEntry],
    to_item: fn(String) -> Item,
    chosen: &UseStateHandle<Vec<Item>>,
) -> Html {
    html! {
        if !list.is_empty() {
            <h3>{ heading }</h3>
            <ol>{ for list.iter().map(|listed| draw_box(listed, &to_item(listed.id.clone()), chosen)) }</ol>
        }
    }
}

fn draw_box(listed: &IndexEntry, item: &Item, chosen: &UseStateHandle<Vec<Item>>) -> Html {
    let position = chosen.iter().position(|other| other == item);
    let mut toggled = (**chosen).clone();
    toggled.retain(|other| other != item);
    toggled.extend(position.is_none().then(|| item.clone()));
    let setter = chosen.setter();
    let facts = match item {
        Item::Lesson(_) => phrase!("course.minutes", n = listed.weight),
        Item::Challenge(_) => phrase!("course.level", n = listed.weight, par = listed.par),
    };
    html! {
        <li><label>
            <input type="checkbox" value={item.to_string()} checked={position.is_some()} onchange={move |_| setter.set(toggled.clone())} />
            <i>{ for position.map(|position| position + 1) }</i><b>{ &listed.title }</b>
            <span>{ facts.to_string() }</span>
        </label></li>
    }
}

/// Draws the hand-in, if the open lesson or challenge is part of a homework. A learning platform that has the work replaces it.
pub(super) fn hand_in(props: &Props) -> Html {
    let Props { lesson_state, course, standing, .. } = props;
    let homework = lesson_state.homework();
    html! {
        if lesson_state.homework_position().is_some() {
            if let Some(standing) = standing { { platform::standing(*standing, get_identity(homework, course)) } }
            if standing.is_none_or(Standing::needs_hand_in) {
                <HandIn ..props.clone() />
            } else if lesson_state.lesson().is_some() {
                <details class="hand-in">
                    <summary>{ phrase!("platform.solved", n = count_solved(homework, course), all = homework.items.len()).to_string() }</summary>
                    { draw_items(props) }
                </details>
            }
        }
    }
}

/// Draws the homework's items. A challenge needs no such list, because they are its stops.
fn draw_items(Props { lesson_state, course, send, .. }: &Props) -> Html {
    let statuses = list_statuses(lesson_state.homework(), course);
    html! { <ol class="homework-items">{ for statuses.iter().map(|it| draw_status(it, course, send)) }</ol> }
}

/// Draws the field that asks who the student is, and their code. It is folded until what is open is solved.
#[component]
fn HandIn(props: &Props) -> Html {
    let Props { lesson_state, course, send, .. } = props;
    let report = send.clone();
    use_effect_with((), move |()| report.emit(Input::HomeworkShown(draw_random_number()).into()));
    let homework = lesson_state.homework();
    let solved = count_solved(homework, course);
    let is_solved =
        lesson_state.homework_position().is_some_and(|position| course.is_solved(&homework.items[position]));
    // Folding it again would hide the field from the student who has just taken over.
    let was_solved = use_mut_ref(|| false);
    *was_solved.borrow_mut() |= is_solved;
    let is_open = *was_solved.borrow();
    let field = use_node_ref();
    let name_field = field.clone();
    let latest_student = use_mut_ref(|| course.student_id());
    use_effect_with(course.student_id(), move |id| {
        let is_new_student = latest_student.replace(*id) != *id;
        if let Some(field) = name_field.cast::<HtmlInputElement>().filter(|_| is_new_student) {
            // This cannot fail, because the element is focusable.
            let _ = field.focus();
        }
    });
    let label = if homework.label.is_empty() { phrase!("homework.name").text() } else { &homework.label };
    let oninput = send.reform(|event: InputEvent| {
        HandInAction::SetIdentity(event.target_unchecked_into::<HtmlInputElement>().value()).into()
    });
    let identity = get_identity(homework, course);
    let hand_in = make_hand_in(homework, course);
    let node = use_node_ref();
    let details = node.clone();
    use_effect_with(hand_in.is_some(), move |_| {
        // The code appears below the field as the student types, where a small window has no room for it.
        if let Some(details) = details.cast::<Element>().filter(|it| it.matches(":focus-within") == Ok(true))
        {
            details.scroll_into_view_with_bool(false);
        }
    });
    let code = match hand_in {
        Some(hand_in) => html! {
            <CopyField label={phrase!("homework.code", name = &hand_in.sender.identity).to_string()} button={phrase!("homework.copy").text()} text={hand_in.print()}>
                { button::button("btn", phrase!("homework.save").text(), HandInAction::Save.into(), send) }
            </CopyField>
        },
        None if homework.items.iter().all(|item| course.find_code(item).is_none()) => {
            html! { <p class="facts">{ phrase!("homework.unsolved").text() }</p> }
        }
        None => html! { <p class="facts">{ phrase!("homework.unnamed").text() }</p> },
    };
    html! {
        <details class="hand-in" ref={node} open={is_open}>
            <summary>
                { phrase!("homework.hand_in", n = solved, all = homework.items.len()).to_string() }
                if !identity.trim().is_empty() { { format!(" · {identity}") } }
            </summary>
            if course.sender().is_none() {
                <label class="identity"><span>{ label }</span>
                    <input ref={field} type="text" maxlength={MAX_IDENTITY_CHARS.to_string()} autocomplete={if homework.label.is_empty() { "name" } else { "off" }}
                        spellcheck="false" value={identity.to_owned()} {oninput} />
                </label>
            }
            { students::view(course, send) }
            { code }
            if lesson_state.lesson().is_some() { { draw_items(props) } }
        </details>
    }
}

/// Draws an item of the homework as a button that goes on with it.
fn draw_status(
    Status { item, title, is_solved, .. }: &Status,
    course: &Course,
    send: &Callback<Msg>,
) -> Html {
    let state = match item {
        Item::Lesson(id) => list::describe_progress(id, course),
        Item::Challenge(_) => is_solved.then(|| phrase!("codes.solved").to_string()),
    };
    let open = LessonAction::Open(find_place(item, course));
    html! { <li>{ button::button("link-button", title, open.into(), send) }if let Some(state) = state { { " · " }{ state } }</li> }
}

#[derive(Properties, PartialEq)]
struct CopyProps {
    label: AttrValue,
    button: &'static str,
    text: String,
    /// Further buttons.
    #[prop_or_default]
    children: Html,
}

/// Draws a text with a button that copies it.
#[component]
fn CopyField(CopyProps { label, button, text, children }: &CopyProps) -> Html {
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
            <p class="row"><button class="btn" {onclick}>{ *button }</button>{ children.clone() }<span role="status">{ for status }</span></p>
        </div>
    }
}
