//! The one open tool: a head that chooses or closes it, and its content.

mod recent_events;
mod settings;

use crate::ui::view::inside;
use crate::ui::view::log_editor;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlSelectElement};
use yew::prelude::*;

use crate::recording::link::locks::{Lock, Locks};
use crate::ui::base::ids::OPEN_TAB_ID;
use crate::ui::base::moment::Moment;
use crate::ui::browser::document;
use crate::ui::draw::icons::{self, OutlineIcon};
use crate::ui::state::features::guide::short_answer::ShortAnswer;
use crate::ui::state::model::action::{Action, RingAction, ToolAction};
use crate::ui::state::model::layout::{Picture, Section, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, icon_button, tabs};
use crate::ui::view::clients::Clients;
use crate::ui::view::commands::{self, sentence};
use crate::ui::view::rules::Rules;
use crate::ui::view::stage::{data, field};
use crate::ui::view::{branches, figures, health, history, legend, why};
use crate::words::language::phrase;

const OPEN_FOLD_ID: &str = "open-fold";

/// Draws the tool. `explanations` are those that the line under the headline has given, oldest first.
pub(crate) fn view(tool: Tool, page: &RunPage, explanations: &[String], send: &Callback<Msg>) -> Html {
    // A new element begins at its top, so the long answer to *Why?* doesn't inherit the short one's scroll position.
    let key = if tool == Tool::Why && page.run.explanation.is_some() { "long-answer" } else { tool.id() };
    let offers_statements = matches!(tool, Tool::Settings | Tool::Rules)
        || tool == Tool::Commands && page.run.commands.help().is_some();
    html! {
        <section class="tool" aria-label={tool.name()} data-tool={tool.id()}>
            <h2 class="out-of-sight" id={OPEN_TAB_ID} tabindex="-1">{ tool.name() }</h2>
            <Head {tool} picture={page.layout().picture} can_edit_logs={page.policy().offers_setup()} send={send.clone()} />
            if tool == Tool::Commands && !page.visitor.locks.has(Lock::Console) { { commands::options(page, send) } }
            if offers_statements && page.policy().has_task_limits() { <p class="locked">{ phrase!("task.limits").text() }</p> }
            <><div {key} class="tool-body" tabindex="0" role="group" aria-label={tool.name()}>{ content(tool, page, explanations, send) }</div></>
        </section>
    }
}

/// Draws the editor of a log puzzle's table, which is the only tool that a puzzle has.
pub(crate) fn of_puzzle(page: &Page, send: &Callback<Msg>) -> Html {
    let tool = Tool::Editor;
    html! {
        <section class="tool" aria-label={tool.name()} data-tool={tool.id()}>
            <h2 class="out-of-sight" id={OPEN_TAB_ID} tabindex="-1">{ tool.name() }</h2>
            <div class="tool-body" tabindex="0" role="group" aria-label={tool.name()}>{ log_editor::view(page, send) }</div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct HeadProps {
    tool: Tool,
    picture: Picture,
    can_edit_logs: bool,
    send: Callback<Msg>,
}

#[component]
fn Head(HeadProps { tool, picture, can_edit_logs, send }: &HeadProps) -> Html {
    let node = use_node_ref();
    // Once the user has chosen an option, the attribute `selected` no longer has an effect.
    use_effect_with((node.clone(), *tool), |(node, tool)| {
        node.cast::<HtmlSelectElement>().iter().for_each(|list| list.set_value(tool.id()));
    });
    let onchange = send.reform(|event: Event| {
        let nth = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        ToolAction::Open(Tool::ALL[nth.max(0) as usize]).into()
    });
    let option = |it: Tool| html! { <option value={it.id()} disabled={it == Tool::Editor && !can_edit_logs}>{ it.name() }</option> };
    let other_picture = match picture {
        Picture::Ring => Some(phrase!("tool.show_logs")),
        Picture::Logs => Some(phrase!("tool.show_ring")),
        Picture::History | Picture::Chart | Picture::Puzzle => None,
    };
    // On a phone, this head belongs to the list of earlier commands, and the field has a Close button of its own.
    let close = send.reform(|msg| {
        if field::is_transcript_switched_on() { ToolAction::Open(Tool::Commands).into() } else { msg }
    });
    html! {
        <div class="tool-head">
            <select ref={node} aria-label={phrase!("tool.all").text()} {onchange}>{ for Tool::ALL.map(option) }</select>
            if let Some(label) = other_picture { { button("link-button swap", label.text(), Action::Ring(RingAction::SwapPicture), send) } }
            { icon_button("btn plain", icons::close(), phrase!("tool.close").text(), Action::Tool(ToolAction::Close), &close) }
        </div>
    }
}

fn content(tool: Tool, page: &RunPage, explanations: &[String], send: &Callback<Msg>) -> Html {
    let moment = Moment(page.run.timeline.frame().clone());
    match tool {
        Tool::Commands => unless_locked(Lock::Console, page.visitor.locks, commands(page, send)),
        Tool::Inside => inside::view(page, send),
        Tool::Why => explanation(page, explanations, send),
        Tool::Events => events(page, send),
        Tool::Settings => settings::view(page, send),
        Tool::Rules => {
            let rules = html! { <Rules rules={moment.cluster.rules} searching={page.services.search.clone()} send={send.clone()} /> };
            unless_locked(Lock::Settings, page.visitor.locks, rules)
        }
        Tool::Figures => figures::view(page, send),
        Tool::Branches => html! {
            <div class="panel">{ branches::draw(&page.run.branches, page.visit.can_undo_and_redo(page.is_own()), page.run.timeline.player().recording().ever_broken(), send) }<p role="status">{ sentence(page.run.compare.error()) }</p></div>
        },
        Tool::Editor => log_editor::view(page, send),
        Tool::Data => data::view(page, send),
        Tool::Legend if page.shows_history() => legend::of_history(&moment.cluster),
        Tool::Legend => html! { <legend::Legend {moment} plain={!page.has_paper_words()} /> },
    }
}

fn commands(page: &RunPage, send: &Callback<Msg>) -> Html {
    if let Some(help) = page.run.commands.help() {
        return field::help(help, page, send);
    }
    commands::view(page, send)
}

/// Draws the answer to *Why?*, and under it the cluster's health.
fn explanation(page: &RunPage, explanations: &[String], send: &Callback<Msg>) -> Html {
    let frame = page.run.timeline.frame();
    let answer = match page.run.explanation.as_deref() {
        Some(asked) => why::draw_long_answer(asked, page, send),
        None if page.is_asking() => {
            return html! { <p class="panel">{ phrase!("story.question.means").text() }</p> };
        }
        None => why::draw_short_answer(&ShortAnswer::of(page, explanations), page, send),
    };
    let health = fold(Section::Health, phrase!("dialog.health_cluster").text(), page, send, || {
        health::details(frame, send)
    });
    html! { <>{ answer }{ health }</> }
}

fn events(page: &RunPage, send: &Callback<Msg>) -> Html {
    let section = page.screen.section().filter(|it| *it != Section::InSight || page.shows_history());
    let tab =
        |label: &'static str, it| (label, section == Some(it), Action::Tool(ToolAction::OpenSection(it)));
    let mut filters = vec![(
        phrase!("tool.all_events").text(),
        section.is_none(),
        Action::Tool(ToolAction::Open(Tool::Events)),
    )];
    filters.extend(page.shows_history().then(|| tab(phrase!("tool.in_sight").text(), Section::InSight)));
    filters.push(tab(phrase!("rail.clients").text(), Section::Clients));
    let moment = Moment(page.run.timeline.frame().clone());
    html! {
        <>
            { tabs(filters, send) }
            if section == Some(Section::Clients) {
                <Clients comparison={page.run.read_comparison.clone()} {moment} operation_log={page.run.timeline.operation_log().clone()} send={send.clone()} />
            } else if section == Some(Section::InSight) {
                { history::tools::events_in_sight(page, send) }
            } else {
                { recent_events::view(page, send) }
            }
        </>
    }
}

/// Draws a heading that unfolds a section. The content is drawn only while it is unfolded.
pub(super) fn fold(
    section: Section,
    title: &'static str,
    page: &Page,
    send: &Callback<Msg>,
    content: impl FnOnce() -> Html,
) -> Html {
    let is_open = page.screen.section() == Some(section);
    let msg = if is_open {
        Action::Tool(ToolAction::Open(section.tool()))
    } else {
        Action::Tool(ToolAction::OpenSection(section))
    };
    html! {
        <div class="fold" id={is_open.then_some(OPEN_FOLD_ID)}>
            <h3><ActionButton is_expanded={is_open} {msg} send={send.clone()}>{ OutlineIcon::CHEVRON.view() }{ title }</ActionButton></h3>
            if is_open { { content() }<ScrollToOpenFold /> }
        </div>
    }
}

/// Scrolls the tool to the unfolded section when it is mounted, and draws nothing.
#[component]
fn ScrollToOpenFold() -> Html {
    use_effect_with((), |()| {
        if let Some(fold) = document().get_element_by_id(OPEN_FOLD_ID)
            && let Some(body) = fold.parent_element()
        {
            body.set_scroll_top(fold.unchecked_ref::<HtmlElement>().offset_top());
        }
    });
    Html::default()
}

/// Disables controls that an assignment locks, and says why.
pub(crate) fn unless_locked(lock: Lock, locks: Locks, controls: Html) -> Html {
    if !locks.has(lock) {
        return controls;
    }
    html! {
        <>
            <p class="locked">{ phrase!("rail.locked", why = lock.sentence()).to_string() }</p>
            <fieldset class="locked-panel" disabled=true>{ controls }</fieldset>
        </>
    }
}
