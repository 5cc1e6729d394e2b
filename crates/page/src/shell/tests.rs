//! Tests of the model, which run without a browser.

mod activities;
mod advice;
mod article;
pub(crate) mod assignment;
pub(crate) mod branches;
mod chart;
mod clicker;
mod commands;
mod comparison;
mod conditions;
pub(crate) mod decide;
mod demo;
mod dialogs;
pub(crate) mod editing;
pub(crate) mod event_list;
mod expiry;
pub(crate) mod explain;
mod far_seeks;
mod far_stops;
mod figure_2;
mod film;
mod first_visit;
pub(crate) mod highlight;
mod history;
mod inside;
mod interpreter;
mod languages;
mod layout;
mod lecture_link;
pub(crate) mod lesson;
mod lines;
mod live;
mod members;
mod named_clients;
pub(crate) mod newcomers;
mod order;
pub(crate) mod origins;
pub(crate) mod palette;
mod past;
mod probes;
mod puzzles;
mod real_time;
mod recovery;
mod routes;
pub(crate) mod runs;
mod scenarios;
mod schedule;
pub(crate) mod script_runner;
mod scripts;
pub(crate) mod searching;
mod sitting;
mod slide;
pub(crate) mod specimens;
mod stage;
mod story;
pub(crate) mod terminal;
mod transcript;
mod tutorials;
mod typing;
mod visits;
mod voice;
mod waiting;
mod what_if;

use crate::base::direction::Direction;
use crate::base::selection::Selection;
use crate::features::commands::action::{Command, UserAction};
use crate::features::commands::console::issued::Source;
use crate::features::commands::console::line::{CommandReply, LineContent};
use crate::features::commands::transcript::state::ItemKey;
use crate::features::lessons::state::LessonAction;
use crate::features::runs::saved_run;
use crate::features::stage::set_button::NextSetCommand;
use crate::features::why::state::ExplainAction;
use crate::model::action::{
    Action, PageAction, RingAction, SeekAction, SelectableKind, TimeAction, ToolAction,
};
use crate::model::input::Input;
use crate::model::layout::{Section, Tool};
use crate::model::msg::{Effect, Msg};
use crate::model::screen::{Dialog, Theme};
use crate::page_fixture::{self, run_command_line};
use crate::raft::{ServerId, Time};
use crate::shell::model::{Model, StartupInput};
use crate::shell::update::apply as update;
use crate::sim::statement::{ClientId, Statement};
use crate::timeline::playback;
use crate::words::{self, Weight};

/// Plays at 60 frames per second until `holds` is true, for at most ten seconds. Returns the real
/// microseconds played.
fn play_until(model: &mut Model, holds: impl Fn(&Model) -> bool) -> f64 {
    let frame = 1_000_000.0 / 60.0;
    let mut wall = 0.0;
    while !holds(model) && wall < 10_000_000.0 {
        update(model, Msg::Frame(frame));
        wall += frame;
    }
    wall
}

/// Plays for this many seconds of real time.
fn watch(model: &mut Model, seconds: u32) {
    for _ in 0..seconds * 20 {
        update(model, Msg::Frame(50_000.0));
    }
}

/// Returns the statements of the run.
fn statements(model: &Model) -> Vec<String> {
    model.run().timeline.player().recording().acts.iter().map(|act| act.statement.to_string()).collect()
}

fn has_leader(model: &Model) -> bool {
    model.run().timeline.frame().cluster.leader().is_some()
}

fn new_model() -> Model {
    page_fixture::in_new_tab(StartupInput::default())
}

/// Opens an address in a new tab, and serves the lessons that it asks for.
fn open_address(fragment: &str) -> Model {
    let mut model = page_fixture::at_address(fragment);
    lesson::serve_requested_files(&mut model);
    model
}

/// Builds a paused model whose first leader is selected.
fn with_a_leader() -> (Model, ServerId) {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    update(&mut model, Action::Select(Some(Selection::Server(leader))));
    update(&mut model, TimeAction::PlayOrPause);
    (model, leader)
}

/// Returns the commands and other lines of the open branch, and what the console has replied to each.
fn console_lines(model: &Model) -> Vec<String> {
    let mut lines = Vec::new();
    for listed in Vec::from_iter(model.run().listing().list()).iter().rev() {
        lines.extend(listed.text().or(listed.statement().map(Statement::to_string)));
        lines.extend(find_reply(&listed.source).map(|(text, _)| text.clone()));
    }
    lines
}

/// Returns what the console has said in a line, and whether that is an error; `None` if it has said nothing.
fn find_reply<'a>(source: &Source<'a>) -> Option<(&'a String, bool)> {
    match source {
        Source::Recorded(_) => None,
        Source::Output(LineContent::Refused(text) | LineContent::Error(text)) => Some((text, true)),
        Source::Output(LineContent::Help(text) | LineContent::Remark(text)) => Some((text, false)),
        Source::Unrecorded(command) => match &command.reply {
            CommandReply::None | CommandReply::Done | CommandReply::Sent(_) => None,
            CommandReply::Remark(text) | CommandReply::Table(_, text) => Some((text, false)),
            CommandReply::Refused(why) | CommandReply::PartlyRefused(why) | CommandReply::Mistake(_, why) => {
                Some((why, true))
            }
        },
    }
}

/// Returns the errors and refusals among the console's entries from this id on.
fn list_errors(model: &Model, first: usize) -> Vec<&String> {
    let new = model.run().listing().list().filter(|it| matches!(it.key, ItemKey::Printed(id) if id >= first));
    new.filter_map(|it| find_reply(&it.source))
        .filter(|(_, is_error)| *is_error)
        .map(|(text, _)| text)
        .collect()
}

/// Returns whether each line of the open branch is struck out.
fn list_undone(model: &Model) -> Vec<bool> {
    Vec::from_iter(model.run().listing().list()).iter().rev().map(|line| line.is_undone).collect()
}

#[test]
fn pausing_shows_the_latest_caption() {
    let (model, _) = with_a_leader();
    assert!(
        model.run().timeline.throttled_frame().told.text.contains("it leads term"),
        "{:?}",
        model.run().timeline.throttled_frame().told
    );
}

#[test]
fn first_leader_is_elected_within_two_seconds_and_then_time_slows() {
    let mut model = new_model();
    assert_eq!(model.run().timeline.pace(), playback::Pace::UntilLeader);
    let wall = play_until(&mut model, has_leader);
    assert!(wall < 2_000_000.0, "{wall} µs");
    assert_ne!(model.run().timeline.pace(), playback::Pace::UntilLeader);

    let before = model.run().timeline.now();
    for _ in 0..60 {
        update(&mut model, Msg::Frame(1_000_000.0 / 60.0));
    }
    let passed = model.run().timeline.now() - before;
    assert!((8_000..80_000).contains(&passed.0), "{passed:?} in a second at 1/100");
}

#[test]
fn playback_speeds_through_quiet_periods() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    update(&mut model, TimeAction::Speed(0));
    while model.run().timeline.pace() != playback::Pace::Quiet {
        update(&mut model, SeekAction::Step(Direction::Onward));
    }
    update(&mut model, TimeAction::PlayOrPause);
    let wall = play_until(&mut model, |model| model.run().timeline.pace() != playback::Pace::Quiet);
    assert!(wall <= 650_000.0, "{wall} µs");
}

#[test]
fn a_tab_that_was_hidden_does_not_jump() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    let before = model.run().timeline.now();
    update(&mut model, Msg::Frame(3_600_000_000.0));
    assert!((model.run().timeline.now() - before).0 < 20_000);
}

#[test]
fn healing_without_a_cut_keeps_the_future() {
    let (mut model, _) = with_a_leader();
    let latest = model.run().timeline.latest();
    update(&mut model, SeekAction::Start);
    update(&mut model, Command::Shortcut(UserAction::Heal));
    assert_eq!(
        (model.run().timeline.latest(), model.run().timeline.caption().told.text.as_str()),
        (latest, "Refused: No link is cut.")
    );
}

#[test]
fn tick_does_nothing_while_paused() {
    let (mut model, _) = with_a_leader();
    let before = model.run().timeline.now();
    update(&mut model, Msg::Frame(16_000.0));
    assert_eq!(model.run().timeline.now(), before);
}

#[test]
fn a_frame_in_which_only_time_passed_draws_nothing() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    let mut drawn = 0;
    for _ in 0..600 {
        let (frame, now) = (model.run().timeline.frame().clone(), model.run().timeline.now());
        let draws = update(&mut model, Msg::Frame(1_000_000.0 / 60.0));
        assert!(model.run().timeline.now() > now);
        assert!(draws || std::rc::Rc::ptr_eq(&frame, model.run().timeline.frame()), "what happened is drawn");
        drawn += u32::from(draws);
    }
    assert!((1..300).contains(&drawn), "{drawn} of 600");
}

#[test]
fn stepping_pauses_and_works_in_both_directions() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    update(&mut model, SeekAction::Step(Direction::Onward));
    assert!(!model.run().timeline.playback().playing);
    let (event, at) = (model.run().timeline.frame().event.clone(), model.run().timeline.now());
    update(&mut model, SeekAction::Step(Direction::Onward));
    update(&mut model, SeekAction::Step(Direction::Back));
    assert_eq!(model.run().timeline.frame().event, event);
    assert!(model.run().timeline.now() >= at);
    update(&mut model, SeekAction::Start);
    assert_eq!(model.run().timeline.now(), Time(0));
    update(&mut model, SeekAction::Latest);
    assert!(model.run().timeline.now() > at);
}

#[test]
fn a_turning_point_is_found_in_both_directions() {
    let mut model = new_model();
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Onward));
    let first = model.run().timeline.frame().event.clone().expect("an election is won");
    assert_eq!(words::weight(&first), Weight::Turning);
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Onward));
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Back));
    assert_eq!(model.run().timeline.frame().event, Some(first));
}

#[test]
fn seeks_to_just_before_a_violation() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    for line in ["break majority-elects one-vote-a-term", "timeout S3", "timeout S2", "run 50ms"] {
        run_command_line(&mut model, line);
    }
    assert!(
        !model.run().timeline.frame().violations.is_empty() && model.run().timeline.caption().told.broken
    );
    update(&mut model, SeekAction::BeforeViolation);
    assert!(model.run().timeline.frame().violations.is_empty());
    update(&mut model, SeekAction::Step(Direction::Onward));
    assert!(!model.run().timeline.frame().violations.is_empty());
}

#[test]
fn invalid_setting_is_reported_in_the_caption() {
    let (mut model, _) = with_a_leader();
    update(&mut model, ToolAction::OpenSection(Section::AllSettings));
    update(&mut model, Command::Scripted("set loss=20%".into()));
    assert!(
        !model.run().timeline.caption().told.text.starts_with("Refused"),
        "{:?}",
        model.run().timeline.caption().told
    );
    update(&mut model, Command::Scripted("set loss=much".into()));
    assert!(
        model.run().timeline.caption().told.text.starts_with("Refused: loss takes"),
        "{:?}",
        model.run().timeline.caption().told
    );
    assert_eq!(model.run().timeline.frame().cluster.settings.link.loss.0, 200_000);
}

#[test]
fn click_echoes_its_statement() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_none());
    assert_eq!(console_lines(&model), [format!("kill {leader}")]);
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_some());
}

#[test]
fn a_refused_statement_says_why_and_changes_nothing() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Pressed(Statement::Start(leader)));
    assert_eq!(console_lines(&model).len(), 2);
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_some());
}

#[test]
fn crash_without_a_selection_asks_for_one() {
    let mut model = new_model();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    assert_eq!(console_lines(&model), ["Select a server first: press it, or its number."]);
}

#[test]
fn the_cut_shortcut_cycles_through_a_links_directions() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, RingAction::SelectNext(SelectableKind::Link));
    let Some(Selection::Link(ends)) = model.run().selection else { panic!("no link is selected") };
    assert_eq!(ends.from, leader.into());
    for _ in 0..4 {
        update(&mut model, Command::Shortcut(UserAction::CutOrCopy));
    }
    let (a, b) = (ends.from, ends.to);
    let each = ["cut A -> B", "cut B -> A", "heal A -> B", "heal B -> A"];
    assert_eq!(
        console_lines(&model),
        each.map(|line| line.replace('A', &a.to_string()).replace('B', &b.to_string()))
    );
    for _ in 0..4 {
        update(&mut model, RingAction::SelectNext(SelectableKind::Link));
    }
    assert_eq!(model.run().selection, Some(Selection::Link(ends)), "after its last link comes its first");
}

#[test]
fn selecting_a_message_pauses() {
    let mut model = new_model();
    play_until(&mut model, |model| !model.run().timeline.frame().cluster.network.in_flight.is_empty());
    update(&mut model, RingAction::SelectNext(SelectableKind::Message));
    assert!(!model.run().timeline.playback().playing);
    let Some(Selection::Message(id)) = model.run().selection else { panic!("no message is selected") };
    for action in [UserAction::Hold, UserAction::Hold, UserAction::CutOrCopy, UserAction::Drop] {
        update(&mut model, Command::Shortcut(action));
    }
    assert_eq!(
        console_lines(&model),
        ["hold", "release", "duplicate", "drop"].map(|word| format!("{word} {id}"))
    );
    assert_eq!(model.run().selection, None, "what is gone cannot be looked at");
}

#[test]
fn a_message_can_be_delayed_and_delivered_by_key() {
    let mut model = new_model();
    play_until(&mut model, |model| !model.run().timeline.frame().cluster.network.in_flight.is_empty());
    update(&mut model, RingAction::SelectNext(SelectableKind::Message));
    let Some(Selection::Message(id)) = model.run().selection else { panic!("no message is selected") };
    let arrives =
        |model: &Model| model.run().timeline.frame().cluster.network.in_flight[&id].packet.arrives_at;
    let before = arrives(&model);
    update(&mut model, Command::Shortcut(UserAction::Delay));
    assert!(arrives(&model) > before);
    update(&mut model, Command::Shortcut(UserAction::Deliver));
    let output = console_lines(&model);
    assert!(
        output[0].starts_with(&format!("delay {id} ")) && output[1] == format!("deliver {id}"),
        "{output:?}"
    );
    assert_eq!(model.run().selection, None, "it has arrived");
}

#[test]
fn selection_is_kept_if_no_message_is_in_flight() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, SeekAction::Start);
    update(&mut model, RingAction::SelectNext(SelectableKind::Message));
    assert_eq!(model.run().selection, Some(Selection::Server(leader)));
    assert!(
        model.run().timeline.caption().told.text.contains("no message"),
        "{:?}",
        model.run().timeline.caption().told
    );
}

#[test]
fn crashing_the_leader_shows_the_consequence() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    let shown = model.run().timeline.caption().told.text.clone();
    assert!(shown.contains(&leader.to_string()) && shown.contains("No leader: "), "{shown}");
}

#[test]
fn time_waits_while_a_message_is_dragged() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    update(&mut model, Input::Dragging(true));
    let before = model.run().timeline.now();
    update(&mut model, Msg::Frame(16_000.0));
    assert_eq!(model.run().timeline.now(), before);
    update(&mut model, Input::Dragging(false));
    update(&mut model, Msg::Frame(16_000.0));
    assert!(model.run().timeline.now() > before);
}

#[test]
fn refusal_is_shown_in_the_caption() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Pressed(Statement::Start(leader)));
    assert!(
        model.run().timeline.caption().told.text.starts_with("Refused: "),
        "{:?}",
        model.run().timeline.caption().told
    );
}

#[test]
fn set_button_is_answered_and_increments_its_value() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::SetX));
    assert_eq!(stage::replies(&model), ["SET x 1 → No answer yet."]);
    update(&mut model, TimeAction::PlayOrPause);
    update(&mut model, TimeAction::Speed(playback::SPEEDS.len() - 1));
    play_until(&mut model, |model| stage::replies(model) == ["SET x 1 → OK. Saved. [GET x]"]);
    assert_eq!(stage::replies(&model), ["SET x 1 → OK. Saved. [GET x]"]);
    let next = |model: &Model| NextSetCommand::of(&model.run_page()).statement().to_string();
    assert_eq!(next(&model), "SET x 2");
    update(&mut model, Command::Scripted("c2: SET x 40".into()));
    assert_eq!(next(&model), "SET x 41");
    update(&mut model, Action::Select(Some(Selection::Client(ClientId(2)))));
    assert_eq!(next(&model), "c2: SET x 41");
    assert!(NextSetCommand::of(&model.run_page()).waits);
    update(&mut model, SeekAction::Start);
    assert_eq!(next(&model), "SET x 1", "in the past nobody has asked yet");
}

#[test]
fn slow_steady_playback_uses_browser_animations() {
    let (mut model, _) = with_a_leader();
    update(&mut model, TimeAction::PlayOrPause);
    play_until(&mut model, |model| model.page().steady_rate().is_some());
    assert_eq!(model.page().steady_rate(), Some(0.01));
    let next = model.run().timeline.until_next();
    let events = model.run().timeline.player().events().len();
    update(&mut model, Msg::Frame((next - 1_000.0).min(99_000.0)));
    assert_eq!(model.run().timeline.player().events().len(), events, "nothing happens before");
    for (msg, glides) in [
        (TimeAction::Speed(playback::SPEEDS.len() - 1).into(), false),
        (TimeAction::Speed(playback::DEFAULT_SPEED).into(), true),
        (Msg::Input(Input::Dragging(true)), false),
        (Msg::Input(Input::Dragging(false)), true),
        (TimeAction::PlayOrPause.into(), false),
    ] {
        update(&mut model, msg.clone());
        assert_eq!(model.page().steady_rate().is_some(), glides, "{msg:?}");
    }
}

#[test]
fn the_past_can_be_changed_and_what_came_later_is_undone() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Command::Shortcut(UserAction::CrashOrStart));
    let crashed_at = model.run().timeline.now();
    for _ in 0..3 {
        update(&mut model, SeekAction::Step(Direction::Onward));
    }
    update(&mut model, SeekAction::ToTime(Time(crashed_at.0 - 1_000)));
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_some());
    update(&mut model, Command::Shortcut(UserAction::Isolate));
    assert_eq!(list_undone(&model), [true, false]);
    update(&mut model, SeekAction::Latest);
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_some());
}

#[test]
fn a_late_close_event_does_not_close_the_next_dialog() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Action::Show(Dialog::Keys));
    update(&mut model, Action::Show(Dialog::Palette));
    update(&mut model, Input::DialogClosed(Dialog::Keys));
    assert_eq!(model.place.screen.dialog, Some(Dialog::Palette));
    update(&mut model, Input::DialogClosed(Dialog::Palette));
    assert_eq!(model.place.screen.dialog, None);
}

#[test]
fn escape_closes_what_is_open_first() {
    let (mut model, _) = with_a_leader();
    update(&mut model, Action::Show(Dialog::Keys));
    update(&mut model, Action::Escape);
    assert_eq!(model.place.screen.dialog, None);
    assert!(model.run().selection.is_some());
    update(&mut model, Action::Escape);
    assert_eq!(model.run().selection, None);
}

#[test]
fn the_theme_is_changed_and_remembered() {
    let mut model = new_model();
    update(&mut model, PageAction::ChangeTheme);
    assert_eq!(model.visitor.preferences.theme, Theme::Dark);
    assert_eq!(model.effects, [Effect::Paint, Effect::SavePreferences]);
}
