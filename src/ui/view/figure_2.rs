//! The page *Figure 2*, and the links that lead to its rules.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::decide::{Mastery, Topic};
use crate::lesson::data::{FIGURE_2_FILE, Figure2};
use crate::ui::browser::fetching::download_text;
use crate::ui::browser::{document, language, printing};
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::features::be_a_server::state::{PracticeAction, Source};
use crate::ui::state::features::figure_2::{FRAGMENT, ROWS, Row, find_id, find_library_tab};
use crate::ui::state::features::lessons::LoadState;
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::data::read::parse;
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::model::action::{Action, OpenAction, PageAction};
use crate::ui::state::model::layout::LibraryTab;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::be_a_server::skills;
use crate::ui::view::button::button;
use crate::ui::view::practice_styles::use_stylesheet;
use crate::words::language::{Phrase, phrase};

/// The DOM id of the row that the address names.
const MARKED_ROW_ID: &str = "marked-rule";

pub(crate) fn view(marked: Option<u8>, course: &Course, send: &Callback<Msg>) -> Html {
    let mastery = course.practice().mastery.clone();
    html! { <Page marked={find_id(marked)} {mastery} has_lessons={!course.is_own_course()} send={send.clone()} /> }
}

/// Draws the button that opens the page. It has no count, which would read as a second score beside a round's.
pub(crate) fn invitation(send: &Callback<Msg>) -> Html {
    let label = phrase!("figure_2.your_progress").text();
    button("btn", label, Action::Page(PageAction::OpenLibrary(LibraryTab::Figure2(None))), send)
}

/// Draws a link to a row. It opens the page as a dialog, so that closing it leads back.
pub(crate) fn link(id: &'static str, label: &Phrase, send: &Callback<Msg>) -> Html {
    let onclick = send.reform(move |event: MouseEvent| {
        event.prevent_default();
        event.stop_propagation();
        PageAction::OpenLibrary(find_library_tab(id)).into()
    });
    html! { <a href={format!("{FRAGMENT}={id}")} {onclick}>{ label.to_string() }</a> }
}

/// Draws a link to the rule that decides a topic.
pub(crate) fn cite_topic(topic: Topic, send: &Callback<Msg>) -> Html {
    Row::of_topic(topic).map(|row| cite(row.id, send)).unwrap_or_default()
}

/// Draws a link that names a row's place, such as "Figure 2: AppendEntries 3".
pub(crate) fn cite(id: &'static str, send: &Callback<Msg>) -> Html {
    let mut words = id.split('-');
    let section = words.next().unwrap_or_default();
    let number = words.next().unwrap_or_default();
    let place = match section {
        "append" => format!("AppendEntries {number}"),
        "vote" => format!("RequestVote {number}"),
        "all" => phrase!("inside.rule.all").to_string(),
        "followers" => phrase!("figure_2.followers").to_string(),
        "candidates" => phrase!("inside.rule.candidates").to_string(),
        "leaders" => phrase!("inside.rule.leaders").to_string(),
        _ => phrase!("figure_2.state").to_string(),
    };
    link(id, &phrase!("figure_2.cite", place = place), send)
}

#[derive(Properties, PartialEq)]
struct Props {
    marked: Option<&'static str>,
    mastery: Mastery,
    has_lessons: bool,
    send: Callback<Msg>,
}

/// Fetches the texts and the stylesheet, and brings the marked row into view.
#[component]
fn Page(props: &Props) -> Html {
    let (stylesheet, is_styled) = use_stylesheet();
    let figure = use_state(|| LoadState::<Figure2>::Coming);
    let setter = figure.setter();
    use_effect_with(matches!(*figure, LoadState::Coming), move |is_wanted| {
        if *is_wanted {
            spawn_local(async move { setter.set(fetch_figure().await) });
        }
    });
    let is_ready = is_styled && matches!(*figure, LoadState::Here(_));
    use_effect_with((is_ready, props.marked), move |_| {
        focus_marked_row();
        printing::show_only_handout(is_ready);
        || printing::show_only_handout(false)
    });
    let setter = figure.setter();
    let retry = Callback::from(move |_: MouseEvent| setter.set(LoadState::Coming));
    let content = match &*figure {
        LoadState::Here(figure) if is_styled => {
            html! { <>{ draw_for_screen(figure, props) }{ draw_for_printer(figure) }</> }
        }
        LoadState::Failed(why) => html! {
            <p role="alert">
                { phrase!("lesson.not_loaded", why = why).to_string() }{ " " }
                <button class="btn" onclick={retry}>{ phrase!("lesson.try_again").text() }</button>
            </p>
        },
        LoadState::Not | LoadState::Coming | LoadState::Here(_) => {
            html! { <p class="loading">{ phrase!("lesson.loading").text() }</p> }
        }
    };
    html! { <>{ stylesheet }{ content }</> }
}

fn focus_marked_row() -> Option<()> {
    scroll_into_view(MARKED_ROW_ID);
    document().get_element_by_id(MARKED_ROW_ID)?.dyn_into::<HtmlElement>().ok()?.focus().ok()
}

async fn fetch_figure() -> LoadState<Figure2> {
    let code = language::code().unwrap_or_else(|| "en".into());
    let text = download_text(&format!("{}/{code}/{FIGURE_2_FILE}", language::FOLDER)).await;
    match text.and_then(|text| parse(&text)) {
        Ok(figure) => LoadState::Here(Rc::new(figure)),
        Err(why) => LoadState::Failed(why),
    }
}

fn draw_for_screen(figure: &Figure2, props: &Props) -> Html {
    // A sandboxed frame ignores the call.
    let print = Callback::from(|_: MouseEvent| drop(web_sys::window().map(|window| window.print())));
    let draw_row = |row: &'static Row| {
        let is_marked = props.marked == Some(row.id);
        html! {
            <li id={is_marked.then_some(MARKED_ROW_ID)} tabindex={is_marked.then_some("-1")} aria-current={is_marked.then_some("true")} data-figure-rule={row.id}>
                { draw_text(figure, row) }{ draw_links(figure, row, props) }
            </li>
        }
    };
    html! {
        <article class="figure-page">
            <header>
                <p>{ phrase!("figure_2.source").text() }{ " " }{ phrase!("figure_2.knowing").text() }</p>
                <button class="btn" onclick={print}>{ phrase!("figure_2.print").text() }</button>
            </header>
            { draw_sections(figure, &draw_row) }
        </article>
    }
}

/// Draws a copy without links beside the app, which only the printer sees.
fn draw_for_printer(figure: &Figure2) -> Html {
    let content = html! {
        <article class="handout figure-page">
            <h1>{ phrase!("figure_2.title").text() }</h1>
            <p>{ phrase!("figure_2.source").text() }</p>
            { draw_sections(figure, &|row: &'static Row| html! { <li>{ draw_text(figure, row) }</li> }) }
        </article>
    };
    document().body().map(|body| create_portal(content, body.into())).unwrap_or_default()
}

fn draw_sections(figure: &Figure2, draw_row: &dyn Fn(&'static Row) -> Html) -> Html {
    let draw_section = |rows: &'static [Row]| {
        let (title, text) = look_up(figure, rows[0].section());
        html! { <section><h3>{ title }</h3>{ text }<ul>{ for rows.iter().map(draw_row) }</ul></section> }
    };
    let sections = ROWS.chunk_by(|one, next| one.section() == next.section());
    html! { <div class="figure-sections">{ for sections.map(draw_section) }</div> }
}

fn draw_text(figure: &Figure2, row: &'static Row) -> Html {
    let (title, text) = look_up(figure, row.id);
    html! { <><b>{ title }</b>{ " " }{ text }</> }
}

/// Returns a title and its text. The renderer of the lessons has escaped any HTML in the Markdown.
fn look_up(figure: &Figure2, id: &str) -> (String, Html) {
    let Some(text) = figure.texts.get(id) else { return Default::default() };
    (text.title.clone(), Html::from_html_unchecked(text.html.clone().into()))
}

fn draw_links(figure: &Figure2, row: &'static Row, Props { mastery, has_lessons, send, .. }: &Props) -> Html {
    let run = row.rule.and_then(|rule| {
        Some(Action::Open(OpenAction::RunWithout(rule, figure.scripts.get(rule.id())?.clone())))
    });
    // The row is marked first, so that the way back leads to it.
    let follow = |msg: Action| {
        let send = send.clone();
        Callback::from(move |event: MouseEvent| {
            // The browser opens the link in another tab or window.
            if event.ctrl_key() || event.meta_key() || event.shift_key() {
                return;
            }
            event.prevent_default();
            send.emit(PageAction::OpenLibrary(find_library_tab(row.id)).into());
            send.emit(msg.clone().into());
        })
    };
    html! {
        <div class="figure-links">
            if *has_lessons {
                <a href={row.lesson().fragment()} onclick={follow(Action::Lesson(LessonAction::Open(row.lesson())))}>{ phrase!("figure_2.lesson").text() }</a>
            }
            if !row.topics.is_empty() {
                <a href={Source::Rule(row).fragment()} onclick={follow(PracticeAction::StartRule(row.id).into())}>{ phrase!("figure_2.cases").text() }</a>
            }
            if let Some(run) = run { <ActionButton msg={run} send={send.clone()}>{ phrase!("figure_2.without").text() }</ActionButton> }
            if !row.topics.is_empty() { { skills::status(row.topics, mastery) } }
        </div>
    }
}
