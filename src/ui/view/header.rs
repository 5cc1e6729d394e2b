//! The top bar: the page's name or the open activity, what isn't normal, the most used links, and the menu.

mod conditions;
pub(crate) mod place;
pub(super) mod popover;

use yew::prelude::*;

use crate::sim::cluster::Cluster;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::demo::state::DemoAction;
use crate::ui::state::features::guide::stops::heading::{self, Heading};
use crate::ui::state::features::guide::stops::lecture;
use crate::ui::state::features::guide::stops::state::Control;
use crate::ui::state::features::lecture::playing;
use crate::ui::state::features::lecture::state::LectureAction;
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::features::runs::state::show_name;
use crate::ui::state::features::share::state::ShareAction;
use crate::ui::state::features::stage::faults;
use crate::ui::state::features::story::notes;
use crate::ui::state::model::action::{Action, OpenAction, PageAction, ToolAction};
use crate::ui::state::model::layout::{LibraryTab, SurfaceKind, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::screen::Dialog;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, icon_button};
use crate::ui::view::compare::what_if;
use crate::ui::view::demo::{self, DemoLines};
use crate::ui::view::guide::narration::draw_control;
use crate::ui::view::header::place::Place;
use crate::words;
use crate::words::language::phrase;

/// Draws the top bar of any activity.
pub(crate) fn view(page: &Page, send: &Callback<Msg>) -> Html {
    let heading = heading::of(page);
    let faults = page.with_run().map(|page| faults::list(&page)).unwrap_or_default();
    let cluster = page.run().map(|run| &run.timeline.frame().cluster);
    let is_modified = cluster.is_some_and(is_modified);
    let unsaved = page.has_unsaved_work().then(|| page.name_unsaved_work());
    let can_be_item = heading.is_some() || page.run().is_some_and(notes::exist);
    let title = heading.as_ref().map(|heading| heading.stops.title.clone());
    let offers_lectures = page.layout().surface == SurfaceKind::Presenting && !page.lecture.is_on();
    let has_chip = is_modified || !faults.is_empty();
    html! {
        <header class={classes!("top", heading.is_some().then_some("has-activity"), has_chip.then_some("has-chip"))} data-run={page.run_name().map(String::from)}>
            { name() }
            if page.layout().tool == Some(Tool::Commands) { { commands_heading(send) } }
            if let Some(heading) = heading { { activity(heading, page, send) } }
            if let Some(cluster) = cluster.filter(|_| !faults.is_empty()) { { conditions::view(faults, cluster.settings.link.loss, send) } } else if is_modified { { modified_tag() } }
            if can_be_item { { add_to_lecture("btn plain add-to-lecture", page, send) } }
            if offers_lectures { { lectures_button(send) } }
            <Links {title} {unsaved} is_assigned={!page.visitor.locks.is_empty()} {is_modified} send={send.clone()} />
        </header>
    }
}

fn lectures_button(send: &Callback<Msg>) -> Html {
    let open = Action::Page(PageAction::OpenLibrary(LibraryTab::Lectures));
    html! { <div class="open-lectures">{ button("btn", phrase!("lecture.choose").text(), open, send) }</div> }
}

fn name() -> Html {
    html! {
        <>
            <a class="btn skip" href="#play">{ phrase!("top.skip_play").text() }</a>
            <h1>{ "Raftarium" }</h1>
            <p class="purpose">{ phrase!("stage.purpose").text() }</p>
        </>
    }
}

fn activity(
    Heading { stops, destination, is_what_if, items, topics }: Heading,
    page: &Page,
    send: &Callback<Msg>,
) -> Html {
    let detour = is_what_if.then(|| phrase!("top.what_if").text());
    let own_list = page
        .with_run()
        .and_then(|page| DemoLines::of(&page, &stops, send))
        .filter(|_| items.is_empty() || !page.surface.is_presenting)
        .map(|lines| Callback::from(move |close| lines.view(&close)));
    let opening = page
        .run()
        .is_some_and(|run| run.demo.is_list_requested())
        .then_some(Action::Demo(DemoAction::Opened));
    html! { <><Place<Action, Msg> {stops} {items} {topics} {destination} {detour} {own_list} {opening} send={send.clone()} />{ for page.with_run().map(|page| demo::keep_button(&page, send)) }</> }
}

fn add_to_lecture(class: &'static str, page: &Page, send: &Callback<Msg>) -> Html {
    lecture::offer_to_add(page).map(|control| draw_control(class, &control, send)).unwrap_or_default()
}

/// Draws what a lecturer needs of the top bar while a comparison covers it: the lecture's title or *Add to lecture*, and
/// the controls of a "what if".
pub(crate) fn over_comparison(page: &Page, send: &Callback<Msg>) -> Html {
    let content = match heading::of(page).filter(|heading| !heading.items.is_empty()) {
        Some(heading) if page.surface.is_presenting => activity(heading, page, send),
        _ if page.surface.is_presenting
            || page.comparison_shown().is_some_and(|both| both.what_if.is_some()) =>
        {
            Html::default()
        }
        _ => add_to_lecture("btn", page, send),
    };
    let end = page.screen.notice.as_ref().filter(|notice| playing::is_about_end(notice)).map(|notice| {
        html! { <><span role="status">{ &notice.text }</span>{ button("btn", phrase!("lesson.finish").text(), LectureAction::Finish.into(), send) }</> }
    });
    html! { <><div class="lecture-bar">{ content }{ end.unwrap_or_default() }{ what_if::draw_bar(page, send) }</div>{ what_if::draw_status(page) }</> }
}

/// Draws the heading for a phone, where *Commands* fills the screen.
fn commands_heading(send: &Callback<Msg>) -> Html {
    let close = Control::new(phrase!("dialog.close").text(), Action::Tool(ToolAction::Close));
    html! { <div class="tool-heading">{ place::way_back(&close, close.label, send) }<b>{ Tool::Commands.name() }</b></div> }
}

#[derive(Properties, PartialEq)]
struct LinksProps {
    /// The activity's name for the browser's tab; `None` in free play.
    #[prop_or_default]
    title: Option<String>,
    /// The name of something that should be saved and couldn't be.
    unsaved: Option<String>,
    is_assigned: bool,
    is_modified: bool,
    send: Callback<Msg>,
}

/// Draws the buttons at the bar's right end. The menu also has all those that a narrow bar leaves out.
#[component]
fn Links(LinksProps { title, unsaved, is_assigned, is_modified, send }: &LinksProps) -> Html {
    use_effect_with((title.clone(), *is_modified), |(title, modified)| {
        set_title(title.as_deref(), *modified)
    });
    html! {
        <>
            if let Some(run) = unsaved {
                <ActionButton class="run-name unkept" title={phrase!("top.open_rename").text()} msg={Action::Show(Dialog::Runs)} send={send.clone()}>
                    <span>{ show_name(run) }</span>{ " " }{ phrase!("top.unsaved").text() }
                </ActionButton>
            }
            if *is_assigned { { button("btn assigned", phrase!("top.assignment").text(), Action::Page(PageAction::ShowLocks), send) } }
            { button("btn plain link start-over", phrase!("top.start_over").text(), Action::Open(OpenAction::OpeningScreen), send) }
            { button("btn plain link", phrase!("top.scenarios").text(), Action::Show(Dialog::Scenarios), send) }
            { button("btn plain link", phrase!("top.learn").text(), Action::Lesson(LessonAction::Show), send) }
            { button("btn plain spare", phrase!("top.present").text(), Action::Page(PageAction::Present), send) }
            { button("btn plain spare", phrase!("top.share").text(), Action::Share(ShareAction::Show), send) }
            { icon_button("btn plain spare", OutlineIcon::SEARCH.view(), phrase!("top.search").text(), Action::Show(Dialog::Palette), send) }
            <ActionButton class="btn plain open-menu" label={phrase!("top.menu").text()} msg={Action::Show(Dialog::Menu)} send={send.clone()}>
                { OutlineIcon::MENU.view() }<span>{ phrase!("top.menu").text() }</span>
            </ActionButton>
        </>
    }
}

/// Returns whether a rule of the protocol is off.
pub fn is_modified(cluster: &Cluster) -> bool {
    cluster.rules.are_modified()
}

/// Draws a tag that is visible while a rule is off, for the top bar and for dialogs that cover it.
pub fn modified_tag() -> Html {
    html! { <span class="modified modified-tag">{ phrase!("top.modified_raft").text() }</span> }
}

/// Names the rules that are off; draws nothing if all are on.
pub fn rules_off(cluster: &Cluster) -> Html {
    let modified = words::name_rules_off(cluster.rules);
    modified.map(|modified| html! { <strong class="modified">{ modified }</strong> }).unwrap_or_default()
}

fn set_title(activity: Option<&str>, modified: bool) {
    let parts = [modified.then(|| phrase!("top.modified_title").text()), activity, Some("Raftarium")];
    if let Some(page) = web_sys::window().and_then(|window| window.document()) {
        page.set_title(&Vec::from_iter(parts.into_iter().flatten()).join(" · "));
    }
}
