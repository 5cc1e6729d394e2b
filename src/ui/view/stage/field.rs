//! The stage's command field, with its examples, answers, mistakes and help.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::statement::ClientId;
use crate::ui::base::ids::COMMAND_LINE_ID;
use crate::ui::browser::document;
use crate::ui::state::features::commands::action::{Command, QueueAction};
use crate::ui::state::features::commands::console::edit::Edit;
use crate::ui::state::features::commands::console::line::LineContent;
use crate::ui::state::features::commands::console::state::ConsoleState;
use crate::ui::state::features::commands::queue;
use crate::ui::state::features::commands::state::{Help, Mistake};
use crate::ui::state::features::commands::transcript::state::{Answer, Content, Item};
use crate::ui::state::features::commands::{answers, skip};
use crate::ui::state::features::guide;
use crate::ui::state::features::stage;
use crate::ui::state::model::action::{Action, TimeAction, ToolAction};
use crate::ui::state::model::layout::{Narrator, Section, Tool};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::{Page, RunPage};
use crate::ui::state::model::run::Run;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::commands::{help_line, item, line, sentence};
use crate::ui::view::stage::{command_button, move_focus_with_arrows, tab_index};
use crate::words::count_letters;
use crate::words::language::phrase;

/// The examples above the field: the label, and the command with the part to select in brackets.
const EXAMPLES: [(&str, &str); 4] = [
    ("SET name Ada", "SET name [Ada]"),
    ("GET name", "GET [name]"),
    ("HSET", "HSET pet [kind:cat age:3]"),
    ("SSET", "SSET likes [chess maths]"),
];

/// On a phone, a command and its answer may not fit if they have more characters than this.
const MAX_ANSWER_LETTERS: usize = 40;
/// Elsewhere, each of the two has three lines, which hold at least this many characters.
const MAX_WRAPPED_LETTERS: usize = 100;

/// Draws the field with its examples and answers.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let has_tool = page.screen.tool() == Some(Tool::Commands);
    let has_cell =
        page.screen.tool().is_none() && page.layout().has_commands_cell() && !page.surface.is_small;
    let client = page
        .lesson()
        .and_then(|lesson| lesson.task())
        .map(|_| page.lesson().and_then(|lesson| lesson.at().outlook.client).unwrap_or(ClientId(1)));
    let targets = queue::target(&page.run.commands, &page.run.timeline.frame().cluster)
        .zip(queue::other_target(&page.run.commands, &page.run.timeline.frame().cluster))
        .filter(|_| page.lesson().is_none() && !page.visitor.runs_lines_exactly);
    // A class must still see the answers while the lecturer corrects a mistake.
    let has_answers =
        page.run.commands.mistake().is_none() || page.surface.asks_class() && !page.surface.is_small;
    let placeholder = if stage::is_in_own_past(page) {
        Some(phrase!("field.placeholder.past").to_string())
    } else if has_tool && page.surface.is_small && guide::awaits_play(page.run) {
        // A phone has no room for the headline beside *Commands*.
        Some(phrase!("time.awaits_play").to_string())
    } else {
        page.surface.asks_class().then(|| answers::describe_unlisted(page)).flatten()
    };
    html! {
        <div class="command">
            { example_row(page, send) }
            <Field console={page.screen.field.clone()} {targets} completes={has_tool || has_cell} can_skip={skip::is_offered(page)} skipping={skip::count_remaining(page.run)} {client} {placeholder} send={send.clone()} />
            <div class="replies" data-announce={page.run.commands.mistake().is_some().then_some("")}>
                if has_answers { { draw_answers(page, send) } }
                if let Some(it) = page.run.commands.mistake() { { mistake(it, send) } }
            </div>
            if has_tool && !needs_transcript(page.run) { { transcript_switch(shows_transcript(page), send) } }
        </div>
    }
}

/// Draws the examples above the field. After the first typed command, the row is only room for the completions.
fn example_row(page: &RunPage, send: &Callback<Msg>) -> Html {
    if !explains_examples(page) {
        return html! { <div class="chips"></div> };
    }
    let mut examples = Vec::from_iter(&EXAMPLES);
    examples.retain(|(_, command)| page.policy().allows_script(&command.replace(['[', ']'], "")));
    html! {
        <div class="chips" role="toolbar" aria-label={phrase!("field.examples").to_string()} onmousedown={keep_focus}
            onkeydown={move_focus_with_arrows(".command > .chips button")}>
            { for examples.iter().enumerate().map(|(nth, (label, command))| example(label, command, tab_index(nth), send)) }
            { help_button(tab_index(examples.len()), send) }
        </div>
    }
}

/// Keeps a press on an example from taking the focus, which would close a phone's keyboard.
fn keep_focus(event: MouseEvent) {
    event.prevent_default();
}

fn help_button(tabindex: &'static str, send: &Callback<Msg>) -> Html {
    html! { <button {tabindex} onclick={send_on_click(Action::Command(Command::Offered("help".into())), send)}>{ "help" }</button> }
}

/// Returns whether the page offers examples: in free play, until a command has been typed.
pub(crate) fn explains_examples(page: &RunPage) -> bool {
    let is_typed = |item: &Rc<Item>| item.answer().is_some_and(|answer| answer.is_typed);
    page.layout().narrator == Some(Narrator::Card)
        && !page.run.commands.transcript().items.iter().any(is_typed)
}

/// Draws the examples whole, each with what it does.
pub(crate) fn explain_examples(send: &Callback<Msg>) -> Html {
    let effects = [
        phrase!("field.try.set"),
        phrase!("field.try.get"),
        phrase!("field.try.hset"),
        phrase!("field.try.sset"),
    ];
    let explain = |(nth, (_, command)): (usize, &(&str, &str))| {
        html! { <>{ example(&command.replace(['[', ']'], ""), command, tab_index(nth), send) }<span>{ effects[nth].text() }</span></> }
    };
    html! {
        <div class="examples chips" role="toolbar" aria-label={phrase!("field.examples").to_string()} onmousedown={keep_focus}
            onkeydown={move_focus_with_arrows(".examples button")}>
            <p>{ phrase!("field.try.intro").text() }</p>
            { for EXAMPLES.iter().enumerate().map(explain) }
            { help_button("-1", send) }<span>{ phrase!("field.try.help").text() }</span>
        </div>
    }
}

/// Returns whether a phone shows the tool *Commands* itself, and not only the field and its answer.
pub(crate) fn shows_transcript(page: &RunPage) -> bool {
    page.screen.tool() == Some(Tool::Commands)
        && (page.screen.section() == Some(Section::Transcript) || needs_transcript(page.run))
}

/// Returns whether the latest answer is only in the tool, because it is help.
fn needs_transcript(run: &Run) -> bool {
    let last = run.commands.transcript().items.last().map(|item| &item.content);
    let ends_with_help = matches!(last, Some(Content::Output(LineContent::Help(_))));
    run.commands.help().is_some() || ends_with_help
}

/// Draws the button with which a phone shows or hides the transcript.
fn transcript_switch(is_open: bool, send: &Callback<Msg>) -> Html {
    let msg = if is_open {
        Action::Tool(ToolAction::Open(Tool::Commands))
    } else {
        Action::Tool(ToolAction::OpenSection(Section::Transcript))
    };
    html! {
        <ActionButton class="link-button earlier" is_expanded={is_open} {msg} send={send.clone()}>
            { phrase!("field.earlier").text() }
        </ActionButton>
    }
}

/// Returns whether the [`transcript_switch`] is visible and on. Only the stylesheet knows which windows show it.
pub(crate) fn is_transcript_switched_on() -> bool {
    let switch = document().query_selector(".earlier[aria-expanded=true]").ok().flatten();
    switch.is_some_and(|switch| switch.client_width() > 0)
}

#[derive(Properties)]
struct Props {
    console: Rc<ConsoleState>,
    /// The leader that commands go to, and the other one; `None` unless there are two.
    targets: Option<(ServerId, ServerId)>,
    /// Whether completions appear while the visitor types, and not only after Tab.
    completes: bool,
    /// Whether there is an answer to skip to.
    can_skip: bool,
    /// The number of commands that a skip still waits for; `None` unless one is under way.
    skipping: Option<usize>,
    /// The client through which a lesson's task sends commands; `None` outside tasks.
    client: Option<ClientId>,
    /// What the empty field says; `None` for the usual invitation.
    placeholder: Option<String>,
    send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        (&self.console.input, &self.console.offers, self.targets)
            == (&other.console.input, &other.console.offers, other.targets)
            && (self.skipping, &self.placeholder) == (other.skipping, &other.placeholder)
            && (self.completes, self.can_skip, self.client) == (other.completes, other.can_skip, other.client)
    }
}

/// Draws the field.
#[component]
fn Field(
    Props { console, targets, completes, can_skip, skipping, client, placeholder, send }: &Props,
) -> Html {
    let chosen = console.offers.chosen;
    let is_listing = chosen.is_some() || console.offers.of_history || *completes && console.offers.are_open();
    let props = line::Props { input: console.input.clone(), offered: is_listing, chosen, send: send.clone() };
    let placeholder = placeholder.clone().unwrap_or_else(|| phrase!("field.placeholder").to_string());
    let input = line::use_input(&props, phrase!("field.title").to_string(), placeholder, false);
    let target = targets.map(|(now, other)| {
        let hint = phrase!("field.target.hint", s = now, other = other).to_string();
        let choose = send_on_click(Action::Queue(QueueAction::Target(other)), send);
        html! { <button class="btn" title={hint} onclick={choose}>{ phrase!("field.target", s = now).to_string() }{ " ⇄" }</button> }
    });
    let no_list = ConsoleState::default();
    html! {
        <div class="ask">
            <span aria-hidden="true">{ client.map(|it| it.to_string()).unwrap_or_default() }{ "›" }</span>
            { input }
            { target.unwrap_or_default() }
            if !console.input.trim().is_empty() {
                { button("btn", &phrase!("field.send").to_string(), Action::Command(Command::Submit), send) }
            } else if *can_skip {
                { skip_button(*skipping, send) }
            }
            { line::suggestion_list(if is_listing { console } else { &no_list }, send) }
        </div>
    }
}

/// Draws the button that skips to the answers, or stops that skip. A press leaves the focus where it is, because the button
/// then goes.
fn skip_button(skipping: Option<usize>, send: &Callback<Msg>) -> Html {
    let (label, hint, msg) = match skipping {
        Some(remaining) => {
            (phrase!("console.skip.stop", n = remaining), None, Action::Time(TimeAction::StopSkip))
        }
        None => (
            phrase!("console.skip"),
            Some(phrase!("console.skip.hint").text()),
            Action::Time(TimeAction::SkipToAnswers),
        ),
    };
    html! {
        <button class="btn skip-wait" title={hint} onmousedown={|event: MouseEvent| event.prevent_default()}
            onclick={send_on_click(msg, send)}>
            { label.to_string() }
        </button>
    }
}

/// Draws a button that puts a command into the field, and selects the part that is in brackets.
fn example(label: &str, command: &str, tabindex: &'static str, send: &Callback<Msg>) -> Html {
    let title = phrase!("field.example", command = command.replace(['[', ']'], "")).to_string();
    let command = command.to_string();
    let fill = send.reform(move |_: MouseEvent| {
        let text = command.replace(['[', ']'], "");
        // A phone opens its keyboard only if the focus moves during the press.
        if let Some(field) = document().get_element_by_id(COMMAND_LINE_ID) {
            let field: HtmlTextAreaElement = field.unchecked_into();
            field.set_value(&text);
            let _ = field.focus();
            let _ =
                field.set_selection_range(command.find('[').unwrap_or(text.len()) as u32, text.len() as u32);
        }
        Edit::Type(text).into()
    });
    html! { <button {tabindex} {title} onclick={fill}>{ label }</button> }
}

/// Draws the newest answers, oldest first. Where only one fits, that is the news, or else the newest.
fn draw_answers(page: &RunPage, send: &Callback<Msg>) -> Html {
    let answers = answers::under_field(page);
    let main = answers.iter().position(|(_, is_news)| *is_news).unwrap_or(0);
    let rows = answers.iter().enumerate().rev();
    rows.map(|(nth, (answer, is_news))| draw_answer(answer, nth == main, *is_news, send)).collect()
}

/// Draws a command and its answer. If they may not fit, a button leads to the transcript.
fn draw_answer(answer: &Answer, is_main: bool, is_news: bool, send: &Callback<Msg>) -> Html {
    let text = answer.to_line();
    let offer = answer
        .offer
        .as_ref()
        .filter(|_| answer.has_failed || answer.is_pending)
        .map_or("", |(label, _)| label);
    let letters = count_letters(&answer.command)
        + count_letters(&text)
        + answer.send_now.as_ref().map_or(0, |_| count_letters(phrase!("result.send_now").text()))
        + count_letters(offer);
    let is_explained = answer.is_explained && is_main;
    let is_long = count_letters(&answer.command).max(count_letters(&text)) > MAX_WRAPPED_LETTERS;
    html! {
        <p class={classes!(if is_main { "main" } else { "older" }, is_explained.then_some("explained"), is_long.then_some("is-long"))}>
            <code title={answer.command.clone()}>if is_news { <em>{ phrase!("console.news").text() }{ " " }</em> }{ &answer.command }</code>
            <span title={text.clone()}>
                if !text.is_empty() { <i aria-hidden="true">{ "→ " }</i> }
                <b>{ answer.result.replace('\n', ", ") }</b>{ item::draw_detail(answer) }
            </span>
            if let Some(server) = answer.server { <small>{ server.to_string() }</small> }
            if !answer.took.is_empty() { <small class="took" title={phrase!("result.took").text()}>{ &answer.took }</small> }
            if letters > MAX_ANSWER_LETTERS && !is_explained {
                { button("link-button", phrase!("field.more").text(), Action::Tool(ToolAction::OpenSection(Section::Transcript)), send) }
            }
            { item::draw_offer(answer, is_main && letters <= MAX_ANSWER_LETTERS, send) }
        </p>
    }
}

fn mistake(Mistake { offer, alternative, reason, rest }: &Mistake, send: &Callback<Msg>) -> Html {
    html! {
        <>
            if let Some(command) = offer {
                <p class="meant">
                    <b>{ phrase!("mistake.offer").to_string() }</b>{ " " }{ command_button(command, send) }
                    if let Some(other) = alternative { { phrase!("mistake.offer.or").text() }{ command_button(other, send) } }
                </p>
            }
            <p class="reason">
                if let Some((label, _)) = rest { { button("offer", label, Action::Command(Command::RunRest), send) }{ " " } }
                { sentence(reason) }
            </p>
        </>
    }
}

pub(crate) fn help(help: &Help, page: &RunPage, send: &Callback<Msg>) -> Html {
    let content = match help {
        Help::Overview => overview(page, send),
        Help::Topic(text) => text.lines().enumerate().map(help_line).collect(),
    };
    let title = phrase!("help.title").to_string();
    html! { <div class="help-sheet" role="group" aria-label={title} data-announce="">{ content }</div> }
}

/// Draws a button for the help on each statement or setting that the open task is limited to.
fn task_topics(page: &Page, send: &Callback<Msg>) -> Html {
    let mut buttons = Vec::new();
    for topic in page.lesson().map(|lesson| lesson.list_help_topics()).unwrap_or_default() {
        let line = format!("help {topic}");
        buttons.push(button("", &line, Action::Command(Command::Offered(line.clone())), send));
    }
    html! { if !buttons.is_empty() { <dt>{ phrase!("help.task").text() }</dt><dd class="chips">{ for buttons }</dd> } }
}

fn overview(page: &RunPage, send: &Callback<Msg>) -> Html {
    let add = format!("add [{}]", page.run.commands.unused_server(&page.run.timeline.frame().cluster));
    let topics: [(_, &[&str]); 6] = [
        (phrase!("help.values"), &["SET name [Ada]", "GET [name]", "DEL [name]"]),
        (phrase!("help.hashes"), &["HSET pet [kind:cat]", "HGETALL [pet]"]),
        (phrase!("help.sets"), &["SSET likes [chess]", "SMEMBERS [likes]"]),
        (phrase!("help.expiry"), &["SET code 42 TTL [2s]", "TTL [code]", "help [locks]"]),
        (phrase!("help.servers"), &[&add, "kill [S1]", "start [S1]", "partition [S1 S2 | S3 S4 S5]", "heal"]),
        (phrase!("help.faults"), &["flap [S1 - S2]", "rolling-restart", "random-faults", "help [faults]"]),
    ];
    let topic = |(title, commands): (_, &[&str])| {
        let mut buttons = Vec::new();
        for command in commands {
            let line = command.replace(['[', ']'], "");
            // A task with limits has its own topics.
            let is_off_topic = line.starts_with("help") && page.policy().has_task_limits();
            if page.policy().allows_script(&line) && !is_off_topic {
                buttons.push(example(&line, command, "0", send));
            }
        }
        html! { if !buttons.is_empty() { <dt>{ ToString::to_string(&title) }</dt><dd class="chips">{ for buttons }</dd> } }
    };
    let all = button(
        "link-button",
        &phrase!("help.all").to_string(),
        Action::Command(Command::InConsole("help".into())),
        send,
    );
    html! {
        <>
            <dl>{ task_topics(page, send) }{ for topics.into_iter().map(topic) }</dl>
            if page.policy().allows_script("SET name Ada") { <p>{ phrase!("help.sent_once").text() }</p> }
            <p>{ sentence(&phrase!("help.more").to_string()) }{ " " }{ all }</p>
        </>
    }
}
