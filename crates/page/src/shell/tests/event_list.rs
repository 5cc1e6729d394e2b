//! Tests of the event list and notes.

use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::events::filter::Filter;
use crate::features::events::kind::Kind;
use crate::features::events::state::{EventListAction, ListedRow, RowPosition, ScanStatus};
use crate::model::action::{OpenAction, SeekAction, ToolAction};
use crate::model::msg::Msg;
use crate::raft::Term;
use crate::raft::rules::Rule;
use crate::recording::Player;
use crate::sim::event::EventId;
use crate::words;

/// Builds a run with a write and a crash, and opens the event list.
fn with_event_list() -> Model {
    let (mut model, _) = with_a_leader();
    for line in ["SET x 1", "run 300ms", "kill S5", "run 100ms"] {
        run_command_line(&mut model, line);
    }
    update(&mut model, ToolAction::Open(Tool::Events));
    model
}

fn filter(model: &mut Model, filter: Filter) {
    update(model, EventListAction::Filter(filter));
}

fn texts(model: &Model) -> Vec<&str> {
    model.run().events.list().rows.iter().map(|row| row.text.as_str()).collect()
}

fn current_row(model: &Model) -> &ListedRow {
    model
        .run()
        .events
        .list()
        .rows
        .iter()
        .find(|row| row.place == RowPosition::Here)
        .expect("the moment is among them")
}

#[test]
fn the_list_is_filtered_by_words_server_kind_term_and_rule() {
    let mut model = with_event_list();
    let all = model.run().events.list().count.0;
    assert_eq!(all, model.run().timeline.player().kept_events().len());
    let open = Filter::default;
    for (one, wanted) in [
        (Filter { text: "leads TERM".into(), ..open() }, "it leads term 1."),
        (Filter { kind: Some(Kind::Clients), ..open() }, "c1 has its answer: OK."),
        (Filter { kind: Some(Kind::Faults), ..open() }, "S5 crashes"),
        (Filter { rule: Some(Rule::MajorityElects), ..open() }, "it leads term 1."),
        (Filter { term: Some(Term(1)), kind: Some(Kind::Elections), ..open() }, "it leads term 1."),
        (Filter { server: Some(ServerId(5)), kind: Some(Kind::ByHand), ..open() }, "S5 crashes"),
    ] {
        filter(&mut model, one.clone());
        let found = texts(&model);
        assert!(found.iter().any(|text| text.contains(wanted)), "{one:?}: {found:?}");
        assert!(model.run().events.list().count.0 < all, "{one:?}");
    }
    filter(&mut model, Filter { text: "no such words".into(), ..open() });
    assert!(texts(&model).is_empty());
}

#[test]
fn choosing_an_event_seeks_to_it_and_describes_it() {
    let mut model = with_event_list();
    filter(&mut model, Filter { text: "leads term 1".into(), ..Filter::default() });
    let row = model.run().events.list().rows[0].clone();
    update(&mut model, EventListAction::Choose(row.event));
    assert_eq!(model.run().timeline.frame().event.as_ref().map(|event| event.id), Some(row.event));
    assert_eq!(model.run().timeline.caption().event(), Some(row.event));
    assert_eq!(current_row(&model).event, row.event);
    filter(&mut model, Filter::default());
    assert!(
        model.run().events.list().rows.iter().any(|row| row.place == RowPosition::Ahead),
        "what lies ahead is known still"
    );
}

#[test]
fn the_list_is_bounded_and_can_be_paged() {
    let mut model = with_event_list();
    update(&mut model, Command::Scripted("run 3s".into()));
    let (found, before) = model.run().events.list().count;
    assert!(
        found > 200 && model.run().events.list().rows.len() == 80 && before > 100,
        "{:?}",
        model.run().events.list().count
    );
    update(&mut model, EventListAction::Earlier);
    assert!(model.run().events.list().count.1 < before);
    update(&mut model, EventListAction::Later);
    assert_eq!(model.run().events.list().count.1, before);
}

#[test]
#[ignore = "plays 200 seconds; `cargo xtask long-runs` runs it"]
fn old_events_are_found_over_several_frames() {
    let mut model = with_event_list();
    update(&mut model, Command::Scripted("run 200s".into()));
    let rest = |model: &mut Model| {
        while model.page().needs_frames() {
            update(model, Msg::Frame(16_000.0));
        }
    };
    rest(&mut model);
    assert!(
        model.run().timeline.player().kept_events()[0].id > EventId(1),
        "the player does not know all of it by heart"
    );
    let crashes = Filter { text: "S5 crashes".into(), ..Filter::default() };
    filter(&mut model, crashes.clone());
    assert!(model.run().events.list().farther == ScanStatus::Looks && texts(&model).is_empty());
    rest(&mut model);
    assert_eq!((texts(&model).len(), model.run().events.list().within), (1, (None, None)));
    let event = model.run().events.list().rows[0].event;
    update(&mut model, EventListAction::Choose(event));
    assert_eq!(current_row(&model).event, event);
    // Events after the playhead are found, until a change to the past removes them.
    update(&mut model, SeekAction::Latest);
    rest(&mut model);
    update(&mut model, Command::Scripted("start S5".into()));
    update(&mut model, SeekAction::Start);
    filter(&mut model, Filter { text: "S5 starts".into(), ..Filter::default() });
    rest(&mut model);
    assert_eq!(texts(&model).len(), 1);
    update(&mut model, Command::Scripted("kill S5".into()));
    rest(&mut model);
    assert!(texts(&model).is_empty());
}

#[test]
fn a_note_is_kept_with_the_run_and_changes_nothing_else() {
    let mut model = with_event_list();
    let description = |model: &Model| {
        model.run().timeline.frame().event.as_ref().map(|event| (event.at, words::caption(event).text))
    };
    let (end, latest) = (
        (description(&model), words::state(&model.run().timeline.frame().cluster)),
        model.run().timeline.latest(),
    );
    update(&mut model, SeekAction::ToTime(Time(latest.0 / 2)));
    update(&mut model, EventListAction::Note(" watch \"this\" ".into()));
    let noted = model.run().timeline.frame().event.clone().unwrap();
    assert_eq!(words::caption(&noted).text, "watch \"this\"");
    assert!(current_row(&model).is_note);
    update(&mut model, SeekAction::Latest);
    assert_eq!(model.run().timeline.latest(), latest);
    assert_eq!((description(&model), words::state(&model.run().timeline.frame().cluster)), end);

    let text = saved_run::write(model.run());
    assert!(text.contains("note \"watch \\\"this\\\"\""), "{text}");
    let mut again = new_model();
    update(&mut again, runs_change(text));
    update(&mut again, ToolAction::Open(Tool::Events));
    filter(&mut again, Filter { kind: Some(Kind::Notes), ..Filter::default() });
    assert_eq!(texts(&again), ["watch \"this\""]);

    let event = again.run().events.list().rows[0].event;
    update(&mut again, EventListAction::Forget(event));
    assert!(texts(&again).is_empty());
    assert!(!saved_run::write(again.run()).contains("note "), "{}", saved_run::write(again.run()));
    update(&mut again, SeekAction::Latest);
    assert_eq!(description(&again), end.0);
}

#[test]
fn adding_a_note_keeps_the_known_future() {
    let mut model = with_event_list();
    update(&mut model, Command::Scripted("run 3s".into()));
    let known = |model: &Model| {
        (
            model.run().timeline.player().kept_events().len(),
            model.run().timeline.player().timeline().turns.len(),
        )
    };
    let ((all, turns), latest) = (known(&model), model.run().timeline.latest());
    let end = words::state(&model.run().timeline.frame().cluster);
    for (line, more) in [("note \"hm\"", 1), ("note \"again\"", 2)] {
        update(&mut model, SeekAction::ToTime(Time(300_000)));
        update(&mut model, Command::Scripted(line.into()));
        assert_eq!((known(&model), model.run().timeline.latest()), ((all + more, turns), latest), "{line}");
        assert_eq!(model.run().branches.tree().len(), 0, "it is no change of the past");
    }
    let seen = model.run().timeline.player().timeline().turns.clone();
    let event = model.run().timeline.frame().event.as_ref().unwrap().id;
    update(&mut model, EventListAction::Forget(event));
    assert_eq!(known(&model), (all + 1, turns));
    update(&mut model, BranchAction::Undo);
    update(&mut model, SeekAction::Latest);
    assert_eq!(words::state(&model.run().timeline.frame().cluster), end);
    // The renumbered timeline must equal that of a fresh replay.
    let mut again = Player::open(model.run().timeline.player().recording().clone()).unwrap();
    again.run_to(latest);
    assert_eq!(
        (&again.timeline().turns, &again.timeline().lanes),
        (&seen, &model.run().timeline.player().timeline().lanes)
    );
}

#[test]
fn adding_and_deleting_a_note_can_be_undone() {
    let mut model = with_event_list();
    let middle = Time(model.run().timeline.latest().0 / 2);
    update(&mut model, SeekAction::ToTime(middle));
    let noted = |model: &Model| saved_run::write(model.run()).contains("note \"here\"");
    update(&mut model, EventListAction::Note("here".into()));
    assert!(noted(&model));
    let event = model.run().timeline.frame().event.as_ref().unwrap().id;
    update(&mut model, BranchAction::Undo);
    assert!(!noted(&model));
    update(&mut model, BranchAction::Redo);
    assert!(noted(&model));
    update(&mut model, EventListAction::Forget(event));
    assert!(!noted(&model));
    update(&mut model, BranchAction::Undo);
    assert!(noted(&model));
}

fn runs_change(text: String) -> OpenAction {
    OpenAction::Text { name: "noted".into(), text: Ok(text) }
}
