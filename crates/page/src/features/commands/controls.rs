//! Turns a [`Command`] into lines for `commands::execute`, and updates the field and the screen around it.

use std::rc::Rc;

use crate::features::commands::action::{Command, QueueAction, UserAction};
use crate::features::commands::console::command::{self, Entrance, Failure};
use crate::features::commands::console::edit::Edit;
use crate::features::commands::console::editing;
use crate::features::commands::console::line::{CommandReply, LineContent, Unrecorded};
use crate::features::commands::console::pasting;
use crate::features::commands::skip;
use crate::features::commands::state::{Commands, Mistake};
use crate::features::commands::{self, EnteredLine, Manner};
use crate::features::guide;
use crate::features::screen;
use crate::features::stage::actions;
use crate::features::stage::next_server;
use crate::model::action::Action;
use crate::model::activity::{Activity, Role};
use crate::model::context::{Context, Request};
use crate::model::layout::{Section, Tool};
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::recording::Author;
use crate::script::{self, Line};
use crate::sim::statement::Statement;
use crate::story::{self, Action as Button, Scene};
use crate::timeline::job::SkipTarget;
use crate::timeline::playback::REAL_TIME;

/// The beginning of the command that stores the visitor's name.
const NAME_COMMAND: &str = "SET name ";

pub(crate) fn run_command(run: &mut Run, role: &mut Role, cx: &mut Context, command: Command) {
    match command {
        Command::Pressed(statement) => commands::press(run, role, cx, [statement]),
        Command::Shortcut(action) => run_shortcut(run, role, cx, action),
        Command::Remedy(statements) => guide::apply_remedy(run, role, cx, statements),
        Command::InRealTime(statements) => run_in_real_time(run, role, cx, statements),
        Command::Button(button) => press_button(run, role, cx, button),
        Command::AddServer => {
            if let Some(server) = next_server(run) {
                run_pressed_line(run, role, cx, &format!("add {server}"));
            }
        }
        Command::Offered(lines) => run_offer(run, role, cx, &lines),
        Command::Typed(text) => run_typed(run, role, cx, &text),
        Command::Submit
            if cx.screen.field.input.trim().is_empty() && skip::is_offered(&cx.page(run, role)) =>
        {
            skip::start(run, role, cx, SkipTarget::Answers)
        }
        Command::Submit => submit(run, role, cx),
        Command::RunRest => {
            pasting::run_rest(run, role, cx, choose_entrance(&cx.page(run, role), Author::Typed))
        }
        Command::Scripted(line) => run_scripted(run, role, cx, &line, Author::Pressed),
        Command::InConsole(line) => {
            run_scripted(run, role, cx, &line, Author::Typed);
            screen::go_to_console(role, cx);
        }
    }
}

pub(crate) fn update_queue(run: &mut Run, role: &mut Role, cx: &mut Context, action: QueueAction) {
    match action {
        QueueAction::Cancel(id) => commands::cancel(run, role, cx, id),
        QueueAction::SendNow(id) => {
            commands::send_now(run, role, cx, id);
            screen::watch_command(run, role, cx);
        }
        QueueAction::Target(leader) => run.commands.target = Some(leader),
    }
}

/// Begins the command that stores the visitor's name, which then needs no quotes.
pub(crate) fn ask_name(activity: &mut Activity, cx: &mut Context) {
    editing::edit(activity, cx, Edit::Draft(NAME_COMMAND.into()));
    activity.run_mut().into_iter().for_each(|run| run.commands.asks_name = true);
}

/// Goes on with the lines that have waited for a seek, once that has ended.
pub(crate) fn resume_postponed(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let entrance = choose_entrance(&cx.page(run, role), Author::Typed);
    pasting::resume(run, role, cx, entrance);
}

/// Closes the help and clears the command field's mistake, if `action` dismisses them.
pub(crate) fn before_action(commands: &mut Commands, action: &Action) {
    use Command::{Button, InConsole, Offered, Submit, Typed};
    if matches!(action, Action::Command(InConsole(_) | Typed(_) | Submit | Offered(_))) {
        commands.submissions += 1;
    }
    if matches!(action, Action::Command(InConsole(_)) | Action::Escape) {
        commands.mistake = None;
        commands.help = None;
    }
    if matches!(action, Action::Edit(_) | Action::Command(Button(_))) {
        commands.mistake = None;
    }
}

/// Returns how a line of this author is run. With exact lines, the open tool *Commands* works as a terminal.
fn choose_entrance(page: &Page, author: Author) -> Entrance {
    let is_exact = page.visitor.runs_lines_exactly || page.lesson().is_some();
    Entrance {
        author,
        manner: if is_exact { Manner::Exact } else { Manner::Managed },
        is_terminal: author == Author::Typed
            && page.visitor.runs_lines_exactly
            && page.screen.tool() == Some(Tool::Commands),
    }
}

/// Runs the statements that a shortcut stands for, or says why there are none.
fn run_shortcut(run: &mut Run, role: &mut Role, cx: &mut Context, action: UserAction) {
    cx.screen.dialog.take_if(|dialog| *dialog == Dialog::Menu);
    match actions::statements(&cx.page(run, role), action) {
        Ok(statements) => commands::press(run, role, cx, statements),
        Err(why) => {
            run.print(LineContent::Remark(why.into()));
            run.timeline.refuse(why);
        }
    }
}

fn run_in_real_time(run: &mut Run, role: &mut Role, cx: &mut Context, statements: Vec<Statement>) {
    let fault = statements.last().cloned();
    let branches = run.branches.all.len();
    commands::press(run, role, cx, statements);
    if let Some(fault) = fault.filter(|_| run.branches.all.len() > branches) {
        crate::features::branches::name_after_fault(&mut run.branches, &fault);
    }
    // The chart shows what a fault costs the clients. With a rule off, the harm shows in the logs instead.
    if !run.timeline.frame().cluster.rules.are_modified() {
        cx.screen.open.set(Pane::Chart, true);
    }
    // On a small screen, the tool would cover the picture.
    if cx.surface.is_small {
        cx.screen.close_if_open(Tool::Settings);
    }
    run.timeline.playback_mut().choose_speed(REAL_TIME);
    run.timeline.playback_mut().play();
}

/// Runs the action of one of the three buttons, and resumes playback.
fn press_button(run: &mut Run, role: &mut Role, cx: &mut Context, action: Button) {
    run.guide.record_press(&run.timeline);
    run.commands.target.take_if(|_| action == Button::Split);
    // The leader may change while a write waits. In a split, the button has chosen a side.
    let keeps_server =
        !cx.page(run, role).policy().takes_turns() || Scene::of(&run.timeline.frame().cluster).is_split();
    for mut statement in
        guide::adapt_offer(&cx.page(run, role), story::offer(&run.timeline.frame().cluster, action))
            .statements
    {
        if let Statement::Ask { operation, .. } = &mut statement {
            operation.at.take_if(|_| !keeps_server);
        }
        // The caption and *Commands* show a refusal.
        _ = commands::execute(run, role, cx, EnteredLine::of(statement, Author::Pressed), Manner::Managed);
    }
    screen::watch_command(run, role, cx);
}

/// Runs the lines of a button. Only one that corrects the field's text takes that text away.
fn run_offer(run: &mut Run, role: &mut Role, cx: &mut Context, lines: &str) {
    let is_correction =
        |mistake: &mut Mistake| [&mistake.offer, &mistake.alternative].contains(&&Some(lines.into()));
    if run.commands.mistake.take_if(is_correction).is_some() {
        Rc::make_mut(&mut cx.screen.field).take_input();
    }
    screen::close_menu(cx.screen, &mut run.selection);
    for line in lines.lines() {
        // A wall needs the ring's full size, and the next press is usually *Write*.
        if matches!(script::parse_line(line), Ok(Some(Line::Act(Statement::Partition(_))))) {
            cx.screen.close_if_open(Tool::Settings);
        }
        run_pressed_line(run, role, cx, line);
    }
}

fn run_pressed_line(run: &mut Run, role: &mut Role, cx: &mut Context, line: &str) {
    run.commands.help = None;
    let entrance = choose_entrance(&cx.page(run, role), Author::Pressed);
    if let Err(Failure::Mistake(mistake)) = command::run_line(run, role, cx, line, line, entrance) {
        run.commands.mistake = Some(*mistake);
    }
}

fn run_scripted(run: &mut Run, role: &mut Role, cx: &mut Context, line: &str, author: Author) {
    let entrance = Entrance { is_terminal: true, ..choose_entrance(&cx.page(run, role), author) };
    // The caption and *Commands* show a failure.
    _ = command::run_line(run, role, cx, line, line, entrance);
}

fn run_typed(run: &mut Run, role: &mut Role, cx: &mut Context, text: &str) {
    // A phone's transcript covers the ring.
    if !text.is_empty() && cx.screen.section() == Some(Section::Transcript) {
        cx.screen.open_tool(Tool::Commands);
    }
    pasting::run(run, role, cx, text, choose_entrance(&cx.page(run, role), Author::Typed));
    cx.effects.push(Effect::SaveInputHistory);
}

/// Runs the text in the field. A mistake stays there, so that it can be corrected. A single line is then selected, because the
/// next command would otherwise be appended to it.
fn submit(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let text = Rc::make_mut(&mut cx.screen.field).take_input();
    // Several lines join the history one by one, as they run.
    if !text.contains('\n') {
        cx.request(Request::Remember(text.clone()));
    }
    run_typed(run, role, cx, &text);
    let is_name = std::mem::take(&mut run.commands.asks_name) && text.starts_with(NAME_COMMAND);
    let mistake = run.commands.mistake.clone().filter(|_| is_name);
    if let Some(quoted) = mistake.and_then(|it| it.alternative.or(it.offer)) {
        run_typed(run, role, cx, &quoted);
    }
    cx.effects.push(Effect::FillLine);
    let is_refused_line = run.commands.mistake.is_some() && !cx.screen.field.input.contains('\n');
    cx.effects.extend(is_refused_line.then_some(Effect::SelectLine));
    // The next line replaces both this one and its mistake, so *Commands* has to keep them.
    if let Some(mistake) = run.commands.mistake.clone().filter(|_| cx.screen.field.input == text.trim_end())
        && is_refused_line
    {
        let reply = CommandReply::Mistake(None, mistake.reason);
        run.commands.list_command(&run.timeline, Unrecorded::of_text(Author::Typed, text.trim(), reply));
    }
    // A field that lies over the ring would hide what the command does. Any other keeps the focus, or the letters of the
    // next command would run as shortcuts.
    let covers_ring = cx.surface.is_small && cx.screen.tool() != Some(Tool::Commands);
    let releases_field = covers_ring && cx.screen.field.input.is_empty();
    cx.effects.extend(releases_field.then_some(Effect::LeaveLine));
}
