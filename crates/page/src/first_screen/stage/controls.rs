//! Turns a [`Command`] into lines for `commands::execute`, and updates the field and the screen around it.

use std::rc::Rc;

use crate::commands::{self, EnteredLine, Manner};
use crate::first_screen::guide;
use crate::first_screen::stage::{next_server, skip};
use crate::model::Model;
use crate::model::action::{Action, Command, UserAction};
use crate::model::console::line::LineContent;
use crate::model::layout::{Section, Tool};
use crate::model::msg::Effect;
use crate::model::screen::Dialog;
use crate::model::stage::{Mistake, SkipTarget, Stage};
use crate::recording::Author;
use crate::run::actions;
use crate::script::{self, Line};
use crate::sim::statement::Statement;
use crate::story::{self, Action as Button, Scene};
use crate::tools::console::command::{self, Entrance, Failure};
use crate::tools::console::pasting;
use crate::tools::screen;

/// The beginning of the command that stores the visitor's name.
pub const NAME_COMMAND: &str = "SET name ";

pub fn run_command(model: &mut Model, command: Command) {
    match command {
        Command::Pressed(statement) => commands::press(model, [statement]),
        Command::Shortcut(action) => run_shortcut(model, action),
        Command::Remedy(statements) => guide::apply_remedy(model, statements),
        Command::Button(button) => press_button(model, button),
        Command::AddServer => {
            if let Some(server) = next_server(model) {
                run_pressed_line(model, &format!("add {server}"));
            }
        }
        Command::Offered(lines) => run_offer(model, &lines),
        Command::Typed(text) => run_typed(model, &text),
        Command::Submit if model.field.input.trim().is_empty() && skip::is_offered(model) => {
            skip::start(model, SkipTarget::Answers)
        }
        Command::Submit => submit(model),
        Command::RunRest => pasting::run_rest(model, choose_entrance(model, Author::Typed)),
        Command::Scripted(line) => run_scripted(model, &line, Author::Pressed),
        Command::InConsole(line) => {
            run_scripted(model, &line, Author::Typed);
            screen::go_to_console(&mut model.screen, &mut model.effects, &model.lesson);
        }
    }
}

/// Closes the help and clears the command field's mistake, if `action` dismisses them.
pub fn before_action(stage: &mut Stage, action: &Action) {
    use Command::{Button, InConsole, Offered, Submit, Typed};
    if matches!(action, Action::Command(InConsole(_) | Typed(_) | Submit | Offered(_))) {
        stage.submissions += 1;
    }
    if matches!(action, Action::Command(InConsole(_)) | Action::Escape) {
        stage.mistake = None;
        stage.help = None;
    }
    if matches!(action, Action::Edit(_) | Action::Command(Button(_))) {
        stage.mistake = None;
    }
}

/// Returns how a line of this author is run. With exact lines, the open tool *Commands* works as a terminal.
fn choose_entrance(model: &Model, author: Author) -> Entrance {
    let screen = &model.screen;
    let is_exact = screen.runs_lines_exactly || model.lesson.link.is_some();
    Entrance {
        author,
        manner: if is_exact { Manner::Exact } else { Manner::Managed },
        is_terminal: author == Author::Typed
            && screen.runs_lines_exactly
            && screen.tool() == Some(Tool::Commands),
    }
}

/// Runs the statements that a shortcut stands for, or says why there are none.
fn run_shortcut(model: &mut Model, action: UserAction) {
    model.screen.dialog.take_if(|dialog| *dialog == Dialog::Menu);
    match actions::statements(model, action) {
        Ok(statements) => commands::press(model, statements),
        Err(why) => {
            model.run.print(LineContent::Remark(why.into()));
            model.run.caption.refuse(model.run.now, why);
        }
    }
}

/// Runs the action of one of the three buttons, and resumes playback.
fn press_button(model: &mut Model, action: Button) {
    model.run.guide.pressed_at = Some(model.run.now);
    model.run.stage.target.take_if(|_| action == Button::Split);
    // The leader may change while a write waits. In a split, the button has chosen a side.
    let keeps_server = !model.policy().takes_turns() || Scene::of(&model.run.frame.cluster).is_split();
    for mut statement in guide::adapt_offer(model, story::offer(&model.run.frame.cluster, action)).statements
    {
        if let Statement::Ask { operation, .. } = &mut statement {
            operation.at.take_if(|_| !keeps_server);
        }
        // The caption and *Commands* show a refusal.
        _ = commands::execute(model, EnteredLine::of(statement, Author::Pressed), Manner::Managed);
    }
    screen::watch_command(&mut model.run, &mut model.screen);
}

/// Runs the lines of a button. Only one that corrects the field's text takes that text away.
fn run_offer(model: &mut Model, lines: &str) {
    let is_correction =
        |mistake: &mut Mistake| [&mistake.offer, &mistake.alternative].contains(&&Some(lines.into()));
    if model.run.stage.mistake.take_if(is_correction).is_some() {
        Rc::make_mut(&mut model.field).take_input();
    }
    screen::close_menu(&mut model.screen, &mut model.run.selection);
    for line in lines.lines() {
        // A wall needs the ring's full size, and the next press is usually *Write*.
        if matches!(script::parse_line(line), Ok(Some(Line::Act(Statement::Partition(_))))) {
            model.screen.close_if_open(Tool::Settings);
        }
        run_pressed_line(model, line);
    }
}

fn run_pressed_line(model: &mut Model, line: &str) {
    model.run.stage.help = None;
    let entrance = choose_entrance(model, Author::Pressed);
    if let Err(Failure::Mistake(mistake)) = command::run_line(model, line, line, entrance) {
        model.run.stage.mistake = Some(*mistake);
    }
}

fn run_scripted(model: &mut Model, line: &str, author: Author) {
    let entrance = Entrance { is_terminal: true, ..choose_entrance(model, author) };
    // The caption and *Commands* show a failure.
    _ = command::run_line(model, line, line, entrance);
}

fn run_typed(model: &mut Model, text: &str) {
    // A phone's transcript covers the ring.
    if !text.is_empty() && model.screen.section() == Some(Section::Transcript) {
        model.screen.open_tool(Tool::Commands);
    }
    pasting::run(model, text, choose_entrance(model, Author::Typed));
    model.effects.push(Effect::SaveInputHistory);
}

/// Runs the text in the field. A mistake stays there, so that it can be corrected.
fn submit(model: &mut Model) {
    let text = Rc::make_mut(&mut model.field).take_input();
    // Several lines join the history one by one, as they run.
    if !text.contains('\n') {
        model.input_history.add(&text);
    }
    run_typed(model, &text);
    let is_name = std::mem::take(&mut model.run.stage.asks_name) && text.starts_with(NAME_COMMAND);
    let mistake = model.run.stage.mistake.clone().filter(|_| is_name);
    if let Some(quoted) = mistake.and_then(|it| it.alternative.or(it.offer)) {
        run_typed(model, &quoted);
    }
    model.effects.push(Effect::FillLine);
    // A clicker's keys would otherwise type into the field, and a field that lies over the ring would hide what the
    // command does.
    let covers_ring = model.screen.is_small && model.screen.tool() != Some(Tool::Commands);
    let releases_field = (model.screen.present || covers_ring) && model.field.input.is_empty();
    model.effects.extend(releases_field.then_some(Effect::LeaveLine));
}
