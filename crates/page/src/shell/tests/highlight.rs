//! Tests of highlighting across views.

use super::*;
use crate::features::history::highlights::collect;
use crate::features::inspector::highlight::{highlighted, parse_attribute};
use crate::model::action::{Action, SeekAction, ToolAction};
use crate::model::input::Input;
use crate::model::panes::Pane;
use crate::raft::{Index, Time};
use crate::sim::event::EventId;
use crate::sim::statement::ClientId;
use crate::words;

fn sample_run() -> Model {
    let (mut model, _) = with_a_leader();
    for line in ["SET x 1", "run 300ms"] {
        run_command_line(&mut model, line);
    }
    update(&mut model, Action::Select(None));
    update(&mut model, ToolAction::Toggle(Pane::History));
    model
}

fn is_highlighted(model: &Model, selector: &str) -> bool {
    highlighted(&model.run_page()).iter().any(|lit| lit == selector)
}

/// Returns the event that *Commands* links to the first command that begins like this.
fn find_event_of(model: &mut Model, command: &str) -> EventId {
    update(model, Msg::Frame(0.0));
    let mut items = model.run().commands.transcript().items.iter();
    items.find(|item| item.answer().is_some_and(|it| it.command.starts_with(command))).unwrap().event.unwrap()
}

#[test]
fn event_highlights_its_row_servers_message_and_entry() {
    let mut model = sample_run();
    assert!(highlighted(&model.run_page()).is_empty());
    let known = model.run().timeline.player().kept_events();
    let committed =
        known.iter().rev().find(|event| words::caption(event).text.contains("commits up to index 2"));
    let event = committed.expect("x is committed").id;
    update(&mut model, Input::PointAt(Some(("data-event", event.0.to_string()))));
    let leader = model.run().timeline.frame().cluster.leader().unwrap();
    for selector in [
        format!("[data-event=\"{}\"]", event.0),
        format!("[data-server=\"{leader}\"]"),
        format!("[data-of=\"{leader}\"]"),
        format!("[data-entry=\"{leader}:2\"]"),
    ] {
        assert!(is_highlighted(&model, &selector), "{selector} of {:?}", highlighted(&model.run_page()));
    }
    assert_eq!(collect(&model.run_page()).points.len(), 1);
    assert_eq!(collect(&model.run_page()).lines.len(), 1, "the message that brought it");
    update(&mut model, Input::PointAt(None));
    assert!(highlighted(&model.run_page()).is_empty());
}

#[test]
fn crash_highlights_its_server_and_console_line() {
    let mut model = sample_run();
    run_command_line(&mut model, "kill S3");
    let event = model.run().timeline.player().events().last().unwrap().id;
    run_command_line(&mut model, "kill S4");
    let statement_event = find_event_of(&mut model, "kill S3");
    assert_eq!(
        parse_attribute(model.run(), "data-said", &statement_event.0.to_string()),
        Some(Selection::Event(event))
    );
    update(&mut model, Input::PointAt(Some(("data-event", event.0.to_string()))));
    for selector in ["[data-server=\"S3\"]".into(), format!("[data-said=\"{}\"]", statement_event.0)] {
        assert!(is_highlighted(&model, &selector), "{selector} of {:?}", highlighted(&model.run_page()));
    }
}

#[test]
fn entry_highlights_its_events_only_while_paused() {
    let mut model = sample_run();
    model.run_mut().timeline.playback_mut().playing = false;
    update(&mut model, Input::PointAt(Some(("data-entry", "S3:2".into()))));
    assert!(is_highlighted(&model, "[data-entry$=\":2\"]"));
    let known = model.run().timeline.player().kept_events();
    let committed = known.iter().find(|event| words::caption(event).text.contains("commits up to index 2"));
    assert!(is_highlighted(&model, &format!("[data-event=\"{}\"]", committed.unwrap().id.0)));
    assert!(collect(&model.run_page()).points.len() >= 5, "each server stored it");
    model.run_mut().timeline.playback_mut().playing = true;
    assert_eq!(highlighted(&model.run_page()).len(), 1, "nobody reads that while time moves");
}

#[test]
fn data_attributes_parse_to_selections() {
    let mut model = sample_run();
    let statement_event = find_event_of(&mut model, "SET");
    let check = |attribute, value: &str, found| {
        assert_eq!(parse_attribute(model.run(), attribute, value), found, "{value}")
    };
    check("data-server", "S3", Some(Selection::Server(ServerId(3))));
    check("data-of", "c1", Some(Selection::Client(ClientId(1))));
    check("data-entry", "S3:2", Some(Selection::Entry(ServerId(3), Index(2))));
    check("data-event", "7", Some(Selection::Event(EventId(7))));
    check("data-server", "", None);
    check("data-of", "Süd", None);
    check("data-entry", "S3", None);
    let found = parse_attribute(model.run(), "data-said", &statement_event.0.to_string());
    assert!(matches!(found, Some(Selection::Event(_))), "{found:?}");
}

#[test]
fn seek_shows_the_most_important_skipped_event() {
    let (mut model, leader) = with_a_leader();
    run_command_line(&mut model, &format!("kill {leader}"));
    run_command_line(&mut model, "run 900ms");
    let shown = &model.run().timeline.caption().told;
    assert!(["leads term 2", "has saved entry"].iter().any(|words| shown.text.contains(words)), "{shown:?}");
    run_command_line(&mut model, "SET x 1");
    run_command_line(&mut model, "settle");
    assert!(
        !model.run().timeline.caption().told.text.contains("changes nothing"),
        "{:?}",
        model.run().timeline.caption().told
    );
}

#[test]
fn future_event_is_not_highlighted() {
    let mut model = sample_run();
    let event = model.run().timeline.frame().event.as_ref().unwrap().id;
    update(&mut model, Action::Select(Some(Selection::Event(event))));
    update(&mut model, Input::PointAt(Some(("data-event", event.0.to_string()))));
    assert!(!highlighted(&model.run_page()).is_empty());
    update(&mut model, SeekAction::Start);
    assert!(highlighted(&model.run_page()).is_empty(), "{:?}", highlighted(&model.run_page()));
    update(&mut model, SeekAction::Latest);
    assert!(!highlighted(&model.run_page()).is_empty(), "it is selected yet");
}

#[test]
fn the_console_goes_to_turning_points_of_a_kind() {
    let mut model = sample_run();
    let end = model.run().timeline.now();
    assert!(run_command_line(&mut model, "go start") && model.run().timeline.now() == Time(0));
    assert!(run_command_line(&mut model, "go next election"));
    let elected = model.run().timeline.now();
    assert!(words::caption(model.run().timeline.frame().event.as_ref().unwrap()).text.contains("leads term"));
    assert!(run_command_line(&mut model, "go next answer") && model.run().timeline.now() > elected);
    assert!(
        model.run().timeline.caption().told.text.contains("has its answer"),
        "{:?}",
        model.run().timeline.caption().told
    );
    assert!(run_command_line(&mut model, "go previous election") && model.run().timeline.now() == elected);
    assert!(run_command_line(&mut model, "go end") && model.run().timeline.now() == end);
    assert!(!run_command_line(&mut model, "go nowhere"));
}

#[test]
fn disks_are_shown_while_servers_acknowledge_unwritten_entries() {
    use crate::features::slide::pointing;
    use crate::story::pointing::Detail;

    let (mut model, _) = with_a_leader();
    assert!(!pointing::of(&model.run_page()).asks_for(Detail::Disks));
    run_command_line(&mut model, "break persist-entries");
    assert!(pointing::of(&model.run_page()).asks_for(Detail::Disks));
}

#[test]
fn a_wiped_disk_replaces_the_crash_that_it_had_survived() {
    let player = crate::fixture::play("timeout S1\nrun 100ms\nkill S2\nwipe S2\nrun 100ms");
    let event = crate::timeline::caption::most_important(player.events()).unwrap();
    assert_eq!(words::caption(event).text, "S2 loses its disk.");
}
