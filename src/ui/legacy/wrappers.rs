//! Public components that the page no longer uses. Each draws its successor.

use std::rc::Rc;

use yew::prelude::*;

use crate::sim::statement::ClientId;
use crate::story::Reason;
use crate::ui::base::moment::Moment;
use crate::ui::draw::auto_scroll::use_auto_scroll;
use crate::ui::draw::icons;
use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::panes::Pane;
use crate::ui::state::run::branches::Branches;
use crate::ui::state::run::compare_runs::RunComparison;
use crate::ui::state::tools::find::palette::Palette;
use crate::ui::state::tools::runs::Runs;
use crate::ui::state::tools::screen::{Dialog, Preferences};
use crate::ui::state::tools::sharing::Sharing;
use crate::ui::view::button::icon_button;
use crate::ui::view::console::{self, line};
use crate::ui::view::lesson::{self, list, results};
use crate::ui::view::{
    branches, compare_runs, dialogs, health, inspector, main_menu, new_run, runs, scenarios, share, why,
};
use crate::words::language::phrase;

/// Draws a pane in the look of a tool.
pub(super) fn pane(pane: Pane, head: Html, body: Html, send: &Callback<Msg>) -> Html {
    html! {
        <section class="tool">
            <div class="tool-head">{ head }{ icon_button("btn plain", icons::close(), phrase!("tool.close").text(), Msg::Close(pane), send) }</div>
            <div class="tool-body">{ body }</div>
        </section>
    }
}

/// Draws the details of the selection.
#[component]
pub fn Inspector(props: &inspector::Props) -> Html {
    pane(Pane::Inspector, Html::default(), html! { <inspector::Details ..props.clone() /> }, &props.send)
}

/// Draws the transcript above a command line.
#[component]
pub fn Console(console::Props { talk, send }: &console::Props) -> Html {
    let scroll = use_auto_scroll((talk.gone, talk.lines.clone()));
    let lines = (talk.gone..).zip(&talk.lines);
    let lines =
        lines.map(|(number, it)| console::transcript_line(number, it, number + 1 == talk.total_lines()));
    html! {
        <>
            <div class="console">
                { console::toolbar(talk, send) }
                <div class="output" tabindex="0" ref={scroll.node} onscroll={scroll.onscroll}><div role="log">{ for lines }</div></div>
                <p class="usage" id="usage">{ line::usage(talk) }</p>
            </div>
            { command_line(talk, send) }
        </>
    }
}

fn command_line(talk: &ConsoleState, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <CommandLine input={talk.input.clone()} offered={talk.offers.are_open()} chosen={talk.offers.chosen} send={send.clone()} />
            { line::suggestion_list(talk, send) }
        </>
    }
}

#[component]
pub fn CommandLine(props: &line::Props) -> Html {
    let client = use_context::<ClientId>().unwrap_or(ClientId(1));
    let input = line::use_input(
        props,
        phrase!("line.command").text().into(),
        phrase!("line.set_x").text().into(),
        true,
    );
    html! {
        <div class="ask">
            <span aria-hidden="true">{ format!("{client}›") }</span>
            { input }
            <kbd aria-hidden="true">{ "/" }</kbd>
        </div>
    }
}

/// Draws the open lesson or challenge, the table of result codes, or else the course.
#[component]
pub fn Panel(props: &lesson::Props) -> Html {
    let lesson::Props { learning, send, .. } = props;
    html! {
        if learning.link.is_some() {
            <lesson::OpenLesson lesson={props.clone()} action_buttons={command_line(&props.talk, send)} is_presented=false />
        } else if let Some(results) = &learning.results {
            { results::view(learning, results, send) }
        } else {
            { lesson::origin(learning, props.drafts.as_deref(), send) }
            { for [list::lessons, list::challenges, list::teaching].map(|draw| list::view(draw, learning, send)) }
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct DialogsProps {
    pub open: Option<Dialog>,
    /// The saved runs.
    pub runs: Runs,
    pub palette: Rc<Palette>,
    /// The user's preferences.
    pub look: Preferences,
    pub branches: Branches,
    /// Two runs that are compared.
    pub beside: Option<Rc<RunComparison>>,
    /// Why two runs could not be compared.
    pub said: String,
    /// The state of the Share dialog.
    pub sharing: Sharing,
    /// Whether a lesson, a challenge or a scenario is open.
    pub in_lesson: bool,
    /// The moment whose health is shown or explained; `None` in other dialogs.
    #[prop_or_default]
    pub moment: Option<Moment>,
    /// The short answer to *Why?*; `None` in other dialogs.
    #[prop_or_default]
    pub reason: Option<Reason>,
    /// Whether the menu leaves out the log editor, as it does in a lesson but not in a scenario.
    #[prop_or_default]
    pub hides_log_editor: bool,
    pub send: Callback<Msg>,
}

/// Shows the open dialog, if there is one.
#[component]
pub fn Dialogs(props: &DialogsProps) -> Html {
    let content = props.open.map(|open| dialog_content(open, props)).unwrap_or_default();
    html! { <dialogs::Modal open={props.open} send={props.send.clone()}>{ content }</dialogs::Modal> }
}

fn dialog_content(open: Dialog, props: &DialogsProps) -> Html {
    let send = &props.send;
    let (title, body) = match open {
        Dialog::Keys | Dialog::Palette => return dialogs::search(open, &props.palette, send),
        Dialog::Menu | Dialog::Look | Dialog::About => {
            (phrase!("top.menu"), main_menu::view(open, props.look, None, !props.hides_log_editor, send))
        }
        Dialog::Scenarios => (phrase!("top.scenarios"), scenarios::all(send)),
        Dialog::Health => (
            phrase!("dialog.health_cluster"),
            props.moment.iter().map(|it| health::details(it, send)).collect(),
        ),
        Dialog::Why => (
            phrase!("stage.why"),
            props.reason.iter().map(|it| why::short_answer(why::draw_given_reason(it, send), send)).collect(),
        ),
        Dialog::Runs => (phrase!("library.runs"), runs::view(&props.runs, send)),
        Dialog::NewRun => (phrase!("top.new_run"), html! { <new_run::NewRun send={send.clone()} /> }),
        Dialog::Branches => (phrase!("dialog.branches"), branches::view(&props.branches, send)),
        Dialog::Beside => (phrase!("dialog.two_runs"), compare_runs::view(props.beside.as_deref(), send)),
        Dialog::Share | Dialog::Picture => {
            let exports = share::exports(open == Dialog::Picture, send);
            (
                phrase!("top.share"),
                html! { <>{ share::view(&props.sharing, props.in_lesson, send) }{ exports }</> },
            )
        }
    };
    dialogs::titled(
        title.text(),
        body,
        if open == Dialog::Branches { &props.said } else { &props.runs.said },
        send,
    )
}
