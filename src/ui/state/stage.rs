//! The stage's controls: the command field with its answers, the seat and the menus.
//!
//! Every button here is a command. Outside lessons, the stage takes care of it: it chooses a free client and a leader,
//! lets a command wait for its turn, and switches a removed server off.

pub(crate) mod answers;
pub(crate) mod faults;
pub(crate) mod log_editor;
pub(crate) mod menu;
pub(crate) mod network;
pub(crate) mod queue;
pub(crate) mod repair;

use std::rc::Rc;

use crate::facts::highest_index;
use crate::raft::ServerId;
use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::story::sides::{is_gone, sides};
use crate::story::{self, Action, Scene};
use crate::ui::state::console::command::{self, page_commands};
use crate::ui::state::console::editing::{self, Edit};
use crate::ui::state::console::{mistakes, pasting};
use crate::ui::state::find::palette;
use crate::ui::state::lesson::requests::names_client;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::notice::Notice;
use crate::ui::state::run::runs::playlist;
use crate::ui::state::run::scenario;
use crate::ui::state::story::{bookmark, find_way_back, go, go_to_stop, resume};
use crate::ui::state::time::notes;
use crate::ui::state::types::layout::Tool;
use crate::ui::state::types::stage::{Help, Mistake, StageMsg};
use crate::ui::state::{guide, lesson, puzzles, statements};
use crate::ui::state::{inside, screen};
use crate::words;
use crate::words::language::phrase;

/// The beginning of the command that stores the visitor's name.
const NAME_COMMAND: &str = "SET name ";

/// Returns the removed servers that the ring leaves out. In a split they would seem to count for a side.
pub(crate) fn cleared_servers(model: &Model) -> Vec<ServerId> {
    let cluster = &model.frame.cluster;
    let is_cleared =
        |id: &ServerId| model.stage.cleared.contains(id) || is_free_play(model) && !sides(cluster).is_empty();
    cluster.machines.keys().copied().filter(|id| is_gone(cluster, *id)).filter(is_cleared).collect()
}

/// Returns the learners that lack a part of the log, each with the percentage that it has.
pub(crate) fn filling_servers(model: &Model) -> Vec<(ServerId, u64)> {
    let cluster = &model.frame.cluster;
    let percent = |id: &ServerId| {
        let held = cluster.machines.get(id)?.host.as_ref()?.server.log.last_index();
        Some((*id, 100 * held.0 / highest_index(cluster).0.max(1))).filter(|(_, percent)| *percent < 100)
    };
    words::configuration(cluster).into_iter().flat_map(|it| &it.learners).filter_map(percent).collect()
}

/// Returns whether the stage shows the user's own run, outside lessons, scenarios and embeds.
pub(crate) fn is_free_play(model: &Model) -> bool {
    network::is_offered(model) && model.guide.unmodified_scenario().is_none()
}

/// Returns the button for a user's own run in which nothing new would happen: it is in the past, or its timers are off.
/// `None` otherwise, and where a lesson, a scenario or a script leads the way.
pub(crate) fn way_on(model: &Model) -> Option<(&'static str, Msg)> {
    let (learning, cluster) = (&model.learning, &model.frame.cluster);
    let has_lines_left = model.stepping.as_ref().is_some_and(|script| script.next().is_some());
    let is_led = notes::are_told(model) || has_lines_left;
    if is_led || model.screen.embedded || model.live.is_some() {
        None
    } else if find_way_back(model).is_some() {
        Some((phrase!("stops.resume").text(), Msg::Stage(StageMsg::ResumeStory)))
    } else if model.now < model.latest && learning.link.is_none() {
        Some((phrase!("stage.back_to_now").text(), Msg::Latest))
    } else {
        let lacks_timers = !cluster.settings.timers && needs_timers(cluster);
        let start = Msg::Remedy(vec![Statement::Set(vec![Setting::Timers(true)])]);
        (lacks_timers && !learning.is_staged()).then(|| (phrase!("stage.start_timers").text(), start))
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

/// Handles an action on the stage.
pub(crate) fn update(model: &mut Model, msg: StageMsg) {
    match msg {
        StageMsg::Submit => submit(model),
        StageMsg::Run(lines) => run_button(model, &lines),
        StageMsg::AddServer => {
            let seat = queue::next_server(model);
            seat.into_iter().for_each(|server| run_line(model, &format!("add {server}")));
        }
        StageMsg::Cancel(statement) => model.stage.queue.retain(|waiting| *waiting != statement),
        StageMsg::ClearAway(server) => {
            model.stage.cleared.push(server);
            model.selection = None;
        }
        StageMsg::AskName => {
            editing::edit(model, Edit::Draft(NAME_COMMAND.into()));
            model.stage.asks_name = true;
        }
        StageMsg::Target(leader) => model.stage.target = Some(leader),
        StageMsg::SwitchWords => screen::toggle_paper_words(model),
        StageMsg::ExpandMenu(expands) => model.screen.expanded_menu = model.selection.filter(|_| expands),
        StageMsg::ShowNetwork => open_tool(model, Tool::Settings),
        StageMsg::OpenTool(tool) => open_tool(model, tool),
        StageMsg::OpenSection(section) => {
            model.runs.said.clear();
            model.screen.open_section(section);
        }
        StageMsg::CloseDialog => screen::close_tool(model),
        StageMsg::OpenLibrary(shelf) => screen::open_library(model, shelf),
        StageMsg::Inside(msg) => inside::update(model, msg),
        StageMsg::SwapPicture => model.screen.prefers_logs ^= true,
        StageMsg::SwitchExactness => model.screen.runs_lines_exactly ^= true,
        StageMsg::GoToStop(number) => go_to_stop(model, number),
        StageMsg::Playlist(msg) => playlist::update(model, msg),
        StageMsg::ResumeStory => resume(model),
        StageMsg::Blank => model.is_blank ^= true,
        StageMsg::Restore(text) => bookmark::restore(model, &text),
        StageMsg::LeaveCourse if model.shows_puzzles() => puzzles::close(model),
        StageMsg::LeaveCourse => lesson::opening::leave(model),
        StageMsg::FreshCluster(servers) => guide::start_over(model, Some(servers)),
        StageMsg::EditLogs => log_editor::open(model),
        StageMsg::LogEditor(msg) => log_editor::update(model, msg),
        StageMsg::Step(direction) => go(model, direction),
        StageMsg::OpenEnding(id) => scenario::visit_ending(model, id),
        StageMsg::BackToScenario => scenario::take_back_changes(model),
        StageMsg::Define(text) => model.notice = Some(Notice { text, offer: None }),
        StageMsg::Languages(languages) => {
            model.screen.languages = languages;
            palette::rebuild(model);
        }
        StageMsg::ChooseLanguage(_) => {}
        StageMsg::RepairByEntry => repair::replay_by_entry(model),
    }
}

/// Runs the action of one of the three buttons. Presses of *Write* keep their order.
pub(crate) fn press_button(model: &mut Model, action: Action) {
    let offer = guide::adapt_offer(model, story::offer(&model.frame.cluster, action));
    match offer.statements.first().is_some_and(|first| queue::defer_write(model, first)) {
        true => guide::resume(model),
        false => guide::run_button_action(model, action),
    }
}

fn open_tool(model: &mut Model, tool: Tool) {
    if tool == Tool::Commands {
        screen::go_to_console(model);
        return;
    }
    if model.screen.tool() != Some(tool) {
        model.errands.push(SideEffect::FocusRail);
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
    if model.stage.mistake.take().is_some() {
        Rc::make_mut(&mut model.talk).take_input();
    }
    screen::close_menu(model);
    for line in lines.lines() {
        let parsed = script::parse_line(line);
        // A wall needs the ring's full size, and the next press is usually *Write*.
        if matches!(parsed, Ok(Some(Line::Act(Statement::Partition(_))))) {
            model.screen.close_if_open(Tool::Settings);
        }
        match parsed {
            Ok(Some(Line::Act(statement))) if model.learning.link.is_some() => {
                statements::apply_from_ui(model, statement)
            }
            _ => run_line(model, line),
        }
    }
}

/// Closes the help and clears the command field's mistake, if `msg` dismisses them.
pub(crate) fn before_message(model: &mut Model, msg: &Msg) {
    if matches!(msg, Msg::Edit(_) | Msg::Escape | Msg::Act(_) | Msg::Key { .. }) {
        model.stage.mistake = None;
    }
    if matches!(msg, Msg::Edit(Edit::Hear(_) | Edit::Paste(_) | Edit::Enter) | Msg::Escape)
        || model.screen.tool() != Some(Tool::Commands)
    {
        model.stage.help = None;
    }
}

/// Runs the line in the field. A mistake stays there, so that it can be corrected.
fn submit(model: &mut Model) {
    let prints_transcript = model.screen.runs_lines_exactly && model.screen.tool() == Some(Tool::Commands);
    if model.talk.input.trim().contains('\n') || prints_transcript {
        model.stage.help = None;
        return editing::edit(model, Edit::Enter);
    }
    let console = Rc::make_mut(&mut model.talk);
    let line = console.take_input();
    console.add_to_history(&line);
    pasting::run(model, &line, run_line);
    let is_name = std::mem::take(&mut model.stage.asks_name) && line.starts_with(NAME_COMMAND);
    if let Some(quoted) = model.stage.mistake.clone().filter(|_| is_name).and_then(|mistake| mistake.offer) {
        Rc::make_mut(&mut model.talk).take_input();
        run_line(model, &quoted);
    }
    if model.stage.mistake.is_some() && model.talk.input.is_empty() {
        Rc::make_mut(&mut model.talk).type_in(line);
    }
    model.errands.extend([SideEffect::FillLine, SideEffect::KeepHistory]);
}

fn run_line(model: &mut Model, text: &str) {
    (model.stage.help, model.stage.mistake) = (None, None);
    let text = command::without_slash(text);
    if page_commands::run(model, text).is_some() {
        return;
    }
    let cluster = &model.frame.cluster;
    let lines = match command::parse(cluster, text) {
        Ok(lines) => lines,
        Err(error) => return model.stage.mistake = Some(mistakes::of_syntax(cluster, text, &error)),
    };
    let is_exact = model.screen.runs_lines_exactly || model.learning.link.is_some();
    match &lines[..] {
        [Line::Help(topic)] => open_help(model, topic.as_deref()),
        [Line::Act(statement)] if !is_exact => match mistakes::of_type(cluster, statement) {
            Some(mistake) => model.stage.mistake = Some(mistake),
            None => queue::enter(model, statement.clone(), names_client(text, statement)),
        },
        _ => drop(command::run_command_line(model, text)),
    }
}

fn open_help(model: &mut Model, topic: Option<&str>) {
    model.screen.open_tool(Tool::Commands);
    let text = match topic {
        None => return model.stage.help = Some(Help::Overview),
        Some(topic) if page_commands::is_page_topic(topic) => Ok(page_commands::PAGE_HELP.into()),
        Some(topic) => script::help(Some(topic)),
    };
    match text {
        Ok(text) => model.stage.help = Some(Help::Topic(text)),
        Err(reason) => model.stage.mistake = Some(Mistake { offer: None, reason }),
    }
}
