//! The stage's controls: the command field with its answers, the seat and the menus.
//!
//! Every button here is a command. Outside lessons, the stage takes care of it: it chooses a free client and a leader,
//! lets a command wait for its turn, and switches a removed server off.

pub mod answers;
pub mod comparison;
pub mod faults;
pub mod log_editor;
pub mod menu;
pub mod network;
pub mod repair;
pub mod skip;
pub mod timers;
pub mod transcript;

use std::rc::Rc;

use crate::commands::statements;
use crate::commands::{self, EnteredLine, Manner};
use crate::facts::{highest_index, seated_servers};
use crate::first_screen::guide;
use crate::model::Model;
use crate::model::action::{Action, Command, SeekAction};
use crate::model::layout::{Section, Tool};
use crate::model::msg::Effect;
use crate::model::screen::Screen;
use crate::model::stage::{Mistake, SkipTarget, Stage};
use crate::raft::ServerId;
use crate::recording::Author;
use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Setting;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::Statement;
use crate::story::{self, Action as Button, Scene};
use crate::time::notes;
use crate::tools::console::command::{self, Entrance, Failure};
use crate::tools::console::editing;
use crate::tools::console::pasting;
use crate::tools::screen;
use crate::words;
use crate::words::language::phrase;

/// The beginning of the command that stores the visitor's name.
pub const NAME_COMMAND: &str = "SET name ";
/// The number of servers from which adding one has to be typed.
const MAX_SEATED_SERVERS: usize = 9;

/// Returns the server that the seat adds; `None` if there is no room for one.
pub fn next_server(model: &Model) -> Option<ServerId> {
    let next = model.run.stage.unused_server(&model.run.frame.cluster);
    let drawn = seated_servers(&model.run.frame.cluster).count() + model.run.stage.waiting_servers().count();
    (drawn < MAX_SEATED_SERVERS && next.0 <= MAX_SERVERS).then_some(next)
}

/// Returns the learners that lack a part of the log, each with the percentage that it has.
pub fn filling_servers(model: &Model) -> Vec<(ServerId, u64)> {
    let cluster = &model.run.frame.cluster;
    let percent = |id: &ServerId| {
        let held = cluster.machines.get(id)?.host.as_ref()?.server.log.last_index();
        Some((*id, 100 * held.0 / highest_index(cluster).0.max(1))).filter(|(_, percent)| *percent < 100)
    };
    words::configuration(cluster).into_iter().flat_map(|it| &it.learners).filter_map(percent).collect()
}

/// Returns whether the stage shows the user's own run, outside lessons, scenarios and embeds.
pub fn is_free_play(model: &Model) -> bool {
    model.policy().offers_setup() && model.unmodified_scenario().is_none()
}

/// Returns whether the page shows the past of the user's own run, and so offers the way back to now.
pub fn is_in_own_past(model: &Model) -> bool {
    model.run.now < model.run.latest
        && way_on(model).is_some_and(|(_, msg)| msg == Action::Seek(SeekAction::Latest))
}

/// Returns the button for a user's own run in which nothing new would happen: it is in the past, or its timers are off.
/// `None` otherwise, and where a lesson, a scenario or a script leads the way.
pub fn way_on(model: &Model) -> Option<(&'static str, Action)> {
    let (learning, cluster) = (&model.lesson, &model.run.frame.cluster);
    let has_lines_left = model.run.script.as_ref().is_some_and(|script| script.next().is_some());
    let is_led = notes::are_told(model) || has_lines_left;
    if is_led || model.screen.embedded || model.live.is_some() {
        None
    } else if model.run.now < model.run.latest && learning.link.is_none() {
        Some((phrase!("stage.back_to_now").text(), Action::Seek(SeekAction::Latest)))
    } else {
        let lacks_timers = !cluster.settings.timers && needs_timers(cluster);
        let start = Action::Command(Command::Remedy(vec![Statement::Set(vec![Setting::Timers(true)])]));
        (lacks_timers && !learning.is_staged() && model.policy().allows(&start))
            .then(|| (phrase!("stage.start_timers").text(), start))
    }
}

/// Returns whether only a timer would move things on: nobody can commit, or the followers wait for a heartbeat.
fn needs_timers(cluster: &Cluster) -> bool {
    let commit_index = |machine: &Machine| Some(machine.host.as_ref()?.server.commit_index);
    let Some(leader) = Scene::of(cluster).working_leader() else { return true };
    let committed = commit_index(&cluster.machines[&leader]);
    let lags = |(id, machine): (&ServerId, &Machine)| {
        cluster.can_talk(leader, *id) && commit_index(machine) < committed
    };
    cluster.network.in_flight.is_empty() && cluster.machines.iter().any(lags)
}

/// Runs a command.
pub fn run_command(model: &mut Model, command: Command) {
    match command {
        Command::Say(statement) => commands::press(model, [statement]),
        Command::Do(action) => statements::perform(model, action),
        Command::Try(line) => try_line(model, &line),
        Command::Act(button) => press_button(model, button),
        Command::Remedy(statements) => guide::apply_remedy(model, statements),
        Command::Hear(text) => {
            // The transcript shows a failure.
            _ = command::run_line(model, &text, &text, Entrance::exact(Author::Typed));
            screen::go_to_console(&mut model.screen, &mut model.effects, &model.lesson);
        }
        Command::Enter => editing::enter(model),
        Command::Paste(text) => paste(model, text),
        Command::Submit if model.field.input.trim().is_empty() && skip::is_offered(model) => {
            skip::start(model, SkipTarget::Answers)
        }
        Command::Submit => {
            if !model.field.input.trim().is_empty() {
                hide_transcript(&mut model.screen);
            }
            submit(model);
            // A clicker's keys would otherwise type into the field, and a field that lies over the ring would hide what the
            // command does. A mistake stays there to be corrected.
            let covers_ring = model.screen.is_small && model.screen.tool() != Some(Tool::Commands);
            let releases_field = (model.screen.present || covers_ring) && model.field.input.is_empty();
            model.effects.extend(releases_field.then_some(Effect::LeaveLine));
        }
        Command::Run(lines) => run_button(model, &lines),
        Command::AddServer => {
            if let Some(server) = next_server(model) {
                run_pressed_line(model, &format!("add {server}"));
            }
        }
        Command::RunRest => pasting::run_rest(model, choose_entrance(model, Author::Typed)),
    }
}

/// Runs the action of one of the three buttons, and resumes playback.
pub fn press_button(model: &mut Model, action: Button) {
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
    guide::resume(&mut model.run, &mut model.screen);
}

pub fn open_tool(model: &mut Model, tool: Tool) {
    if tool == Tool::Commands {
        screen::go_to_console(&mut model.screen, &mut model.effects, &model.lesson);
        return;
    }
    if model.screen.tool() != Some(tool) {
        model.effects.push(Effect::FocusRail);
    }
    if tool == Tool::Editor {
        log_editor::open(model);
    } else if tool == Tool::Why && model.screen.tool() != Some(tool) {
        guide::explain(model);
    } else {
        model.screen.open_tool(tool);
    }
}

/// Runs the commands of a button, one on each line.
fn run_button(model: &mut Model, lines: &str) {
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

/// Closes the help and clears the command field's mistake, if `action` dismisses them.
pub fn before_action(stage: &mut Stage, action: &Action) {
    use Command::{Act, Enter, Hear, Paste, Run, Submit};
    if matches!(action, Action::Command(Hear(_) | Paste(_) | Submit | Run(_))) {
        stage.submissions += 1;
    }
    if matches!(action, Action::Command(Hear(_) | Paste(_) | Enter) | Action::Escape) {
        stage.mistake = None;
        stage.help = None;
    }
    if matches!(action, Action::Edit(_) | Action::Command(Act(_))) {
        stage.mistake = None;
    }
}

/// Returns whether the field works as a terminal, which prints help and mistakes in the transcript.
fn prints_transcript(screen: &Screen) -> bool {
    screen.runs_lines_exactly && screen.tool() == Some(Tool::Commands)
}

/// Runs several lines as if they were typed one after the other.
pub fn paste(model: &mut Model, text: String) {
    hide_transcript(&mut model.screen);
    if prints_transcript(&model.screen) {
        return editing::run_text(model, &text);
    }
    pasting::run(model, &text, choose_entrance(model, Author::Typed));
    model.effects.push(Effect::SaveInputHistory);
}

/// Runs the line of a button in a tool. It leaves the field and the playback as they are.
pub fn try_line(model: &mut Model, line: &str) {
    // The caption and *Commands* show a failure.
    _ = command::run_line(
        model,
        line,
        line,
        Entrance { is_terminal: true, ..choose_entrance(model, Author::Pressed) },
    );
}

/// Puts a phone's transcript away, because it covers the ring.
fn hide_transcript(screen: &mut Screen) {
    if screen.section() == Some(Section::Transcript) {
        screen.open_tool(Tool::Commands);
    }
}

/// Runs the line in the field. A mistake stays there, so that it can be corrected.
fn submit(model: &mut Model) {
    if prints_transcript(&model.screen) {
        model.run.stage.help = None;
        return editing::enter(model);
    }
    if model.field.input.trim().contains('\n') {
        return paste(model, model.field.input.trim().into());
    }
    let line = Rc::make_mut(&mut model.field).take_input();
    model.input_history.add(&line);
    let entrance = choose_entrance(model, Author::Typed);
    pasting::run(model, &line, entrance);
    let is_name = std::mem::take(&mut model.run.stage.asks_name) && line.starts_with(NAME_COMMAND);
    if let Some(quoted) =
        model.run.stage.mistake.clone().filter(|_| is_name).and_then(|it| it.alternative.or(it.offer))
    {
        pasting::run(model, &quoted, entrance);
    }
    model.effects.extend([Effect::FillLine, Effect::SaveInputHistory]);
}

/// Returns how the stage runs a line of this author.
fn choose_entrance(model: &Model, author: Author) -> Entrance {
    let is_exact = model.screen.runs_lines_exactly || model.lesson.link.is_some();
    Entrance { author, manner: if is_exact { Manner::Exact } else { Manner::Managed }, is_terminal: false }
}

fn run_pressed_line(model: &mut Model, text: &str) {
    model.run.stage.help = None;
    if let Err(Failure::Mistake(mistake)) =
        command::run_line(model, text, text, choose_entrance(model, Author::Pressed))
    {
        model.run.stage.mistake = Some(*mistake);
    }
}
