//! *Commands* as a terminal: its items, what is pointed out and spoken, and skipping to answers.

use std::rc::Rc;

use super::commands::{paste, paused_cluster};
use super::stage::{enter, replies};
use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::commands::transcript::state::{Content, Item};
use crate::features::inspector::highlight;
use crate::model::action::{PageAction, SeekAction, TimeAction, ToolAction};
use crate::model::layout::Section;
use crate::model::msg::Msg;
use crate::page_fixture;
use crate::story::Action as Button;

/// Returns a paused cluster with an empty transcript, in which S1 leads.
pub(super) fn five_servers() -> Model {
    let mut model = paused_cluster(5, true);
    enter(&mut model, "clear");
    model.run_mut().commands.take_unspoken();
    model
}

/// Enters these lines. An empty one skips to the answers.
pub(super) fn enter_all(model: &mut Model, lines: &[&str]) {
    lines.iter().for_each(|line| enter(model, line));
}

fn print(item: &Item) -> String {
    match &item.content {
        Content::Command(it) => {
            let entry = it.entry.map(|index| format!(" #{index}")).unwrap_or_default();
            let server = it.server.map(|id| format!(" at {id}")).unwrap_or_default();
            format!("{} {}{entry}{server}", it.press.as_ref().unwrap_or(&it.command), it.to_line())
                .trim()
                .into()
        }
        Content::Sentence(text) => text.clone(),
        Content::Output(line) => line.to_string(),
    }
}

pub(super) fn items(model: &Model) -> Vec<String> {
    model.run().commands.transcript().items.iter().map(|item| print(item)).collect()
}

#[test]
fn commands_stand_as_typed_with_their_answers_entries_and_servers() {
    let mut model = five_servers();
    enter_all(&mut model, &["etcdctl put a 1", "hset db host:pg port:5432", "HGETALL db @S1 local", "get a"]);
    assert!(items(&model)[3].starts_with("get a The page holds it"), "{:?}", items(&model));
    enter_all(&mut model, &["", "HGETALL db", ""]);
    let expected = [
        "etcdctl put a 1 OK. Saved. #2 at S1",
        "hset db host:pg port:5432 2 new fields: host, port. Saved. #3 at S1",
        "HGETALL db @S1 local No such key. at S1",
        "get a 1 at S1",
        "HGETALL db host: pg, port: 5432 at S1",
    ];
    assert_eq!(items(&model), expected);
    assert!(!model.run().timeline.playback().playing, "skipping keeps the pause");
}

#[test]
fn presses_and_elections_stand_between_the_commands_and_lead_to_their_moments() {
    let mut model = five_servers();
    update(&mut model, Command::Button(Button::Crash));
    enter_all(&mut model, &["timeout S2", "SET a 1", ""]);
    let expected = [
        "You crashed S1.",
        "timeout S2 Done.",
        "S2 was elected leader of term 2.",
        "SET a 1 OK. Saved. #3 at S2",
    ];
    assert_eq!(items(&model), expected);
    let crash = model.run().commands.transcript().items[0].moment.unwrap();
    update(&mut model, SeekAction::GoTo(crash));
    assert_eq!(model.run().timeline.now(), Time(60_000));
    assert!(model.run().commands.transcript().items.iter().all(|item| item.is_later), "{:?}", items(&model));
    enter(&mut model, "kill S2");
    assert_eq!(statements(&model), ["timeout S1", "kill S2"]);
}

#[test]
fn a_storm_of_elections_is_one_line() {
    let mut model = five_servers();
    enter_all(&mut model, &["set heartbeat=400ms", "run 3s"]);
    let lanes = model.run().timeline.player().timeline().lanes.values();
    let elections = lanes.map(|lane| lane.crowns.len()).sum::<usize>() - 1;
    let items = items(&model);
    assert!(
        items.len() == 3 && items[2].starts_with(&format!("{elections} elections were won")),
        "{items:?}"
    );
}

#[test]
fn pointing_at_a_write_marks_its_copies_and_not_its_rivals() {
    let mut model = five_servers();
    enter_all(&mut model, &["partition S1 S2 | S3 S4 S5", "SET a 1 @S1", "run 1s"]);
    model.run_mut().hovered = model.run().commands.transcript().items[1].event.map(Selection::Event);
    let mut marked = highlight::highlighted(&model.run_page());
    marked.retain(|selector| selector.contains("data-entry"));
    assert_eq!(marked, ["[data-entry=\"S1:2\"]", "[data-entry=\"S2:2\"]"]);
}

#[test]
fn equal_requests_keep_their_own_answers_also_after_a_reload() {
    let mut model = five_servers();
    paste(&mut model, &["c1: INCR n"; 40]);
    enter_all(&mut model, &["", "kill S2"]);
    assert_eq!(replies(&model), ["kill S2 → Done.", "c1: INCR n → Result: 40. Saved."]);
    let left_open = Some(("Run".into(), saved_run::write(model.run())));
    let mut reloaded =
        page_fixture::in_new_tab(StartupInput { left_open, returns: true, ..StartupInput::default() });
    update(&mut reloaded, Msg::Frame(0.0));
    let mut items = items(&reloaded);
    items.retain(|item| item.contains("INCR"));
    assert_eq!(
        items,
        Vec::from_iter((1..=40).map(|n| format!("c1: INCR n Result: {n}. Saved. #{} at S1", n + 1)))
    );
    assert_eq!(reloaded.run().commands.transcript().unspoken, [""; 0]);
}

#[test]
fn each_answer_is_spoken_once_and_so_is_a_stuck_write() {
    let mut model = five_servers();
    enter_all(&mut model, &["SET a 1", "SET a 1", "play"]);
    model.run_mut().commands.take_unspoken();
    watch(&mut model, 12);
    enter_all(&mut model, &["kill S3 S4 S5", "SET b 2 @S1"]);
    watch(&mut model, 5);
    let stuck = "SET b 2 @S1: No answer yet. S1 hears from too few servers.";
    assert_eq!(
        model.run().commands.transcript().unspoken,
        ["SET a 1: OK. Saved.", "SET a 1: OK. Saved.", "kill S3 S4 S5: Done.", stuck]
    );
}

#[test]
fn a_skip_without_an_answer_stops_after_the_timeout_and_says_why() {
    for (lines, cause) in [
        (["kill S3 S4 S5", "SET a 1 @S1"], "S1 hears from too few servers."),
        (["kill S1 S2 S3", "GET a"], "The page holds it until a server leads."),
    ] {
        let mut model = five_servers();
        enter_all(&mut model, &lines);
        update(&mut model, TimeAction::SkipToAnswers);
        assert!(
            (Time(300_000)..=Time(560_000)).contains(&model.run().timeline.now()),
            "{:?}",
            model.run().timeline.now()
        );
        assert!(model.place.screen.notice.as_ref().unwrap().text.ends_with(cause), "{lines:?}");
    }
}

#[test]
fn an_idle_cluster_describes_no_answer_again() {
    let mut model = five_servers();
    enter_all(&mut model, &["SET a 1", "", "play"]);
    let before = model.run().commands.transcript().items.clone();
    watch(&mut model, 10);
    assert!(Rc::ptr_eq(&before, &model.run().commands.transcript().items));
}

#[test]
fn questions_about_the_cluster_get_a_table_and_are_not_recorded() {
    for question in ["status", "member list", "etcdctl endpoint status --cluster -w table"] {
        let mut model = five_servers();
        enter_all(&mut model, &["remove S4", "run 300ms", "kill S2"]);
        let recorded = statements(&model);
        enter(&mut model, question);
        let table = &model.run().commands.transcript().items.last().unwrap().answer().unwrap().table;
        let rows = Vec::from_iter(table.iter().skip(1).map(|row| row.join(" ")));
        assert_eq!(
            rows,
            ["S1 leader 1 2 2 2", "S2 crashed 1 2 – –", "S3 follower 1 2 2 2", "S5 follower 1 2 2 2"],
            "{question}"
        );
        assert_eq!(statements(&model), recorded);
        update(&mut model, SeekAction::ToTime(Time(100_000)));
        assert_eq!(
            model.run().commands.transcript().items.last().unwrap().answer(),
            None,
            "it wasn't asked yet"
        );
    }
}

#[test]
fn a_class_keeps_seeing_the_last_two_store_commands() {
    let mut model = five_servers();
    update(&mut model, PageAction::Present);
    let list = |model: &Model| {
        Vec::from_iter(answers::under_field(&model.run_page()).into_iter().map(|(it, _)| it.command))
    };
    for line in ["SET a 1", "run 100ms", "SET b 2", "run 100ms", "GET a", "run 100ms", "heal"] {
        enter(&mut model, line);
    }
    assert_eq!(list(&model), ["GET a", "SET b 2"]);
    assert_eq!(answers::describe_unlisted(&model.run_page()).as_deref(), Some("heal → Done."));
    enter(&mut model, "start S1");
    assert!(
        model.run().commands.mistake().is_some() || list(&model)[0] == "start S1",
        "the refusal is shown"
    );
    assert!(list(&model).ends_with(&["GET a".into(), "SET b 2".into()]));
    enter(&mut model, "GET b");
    enter(&mut model, "run 100ms");
    assert_eq!(answers::describe_unlisted(&model.run_page()), None, "a listed answer isn't repeated");
}

#[test]
fn a_phone_uncovers_the_ring_for_a_command() {
    let mut model = five_servers();
    model.surface.is_small = true;
    update(&mut model, ToolAction::OpenSection(Section::Transcript));
    enter(&mut model, "kill S1");
    assert_eq!(model.place.screen.section(), None);
    model.effects.clear();
    update(&mut model, ToolAction::Close);
    assert!(model.effects.contains(&Effect::LeaveLine));
}

#[test]
fn an_election_stands_after_the_crash_and_before_the_answers_of_the_new_leader() {
    let mut model = five_servers();
    enter_all(&mut model, &["c2: INCR n", "kill S1", "timeout S2", "GET a", "GET b"]);
    update(&mut model, TimeAction::PlayOrPause);
    watch(&mut model, 40);
    let expected = [
        "c2: INCR n Answered further down.",
        "kill S1 Done.",
        "timeout S2 Done.",
        "S2 was elected leader of term 2.",
        "c2: INCR n Result: 1. Saved. #3 at S2",
        "GET a No such key. at S2",
        "GET b No such key. at S2",
    ];
    assert_eq!(items(&model), expected);
}

#[test]
fn an_expiry_names_its_value_and_stands_between_the_answers_before_and_after_it() {
    let mut model = five_servers();
    enter_all(&mut model, &["set client-timeout=10s", "SET lock a NX EX 2", "", "kill S3 S4 S5"]);
    enter_all(&mut model, &["SET lock early NX", "run 3s", "SET lock b NX EX 2", "run 1s"]);
    enter_all(&mut model, &["start S3 S4 S5", "run 600ms"]);
    let items = items(&model);
    let places = ["SET lock early NX Nothing", "start S3", "lock = a has expired.", "SET lock b NX EX 2 OK."]
        .map(|start| items.iter().position(|item| item.starts_with(start)));
    assert!(places[0].is_some() && places.is_sorted(), "{items:?}");
}

#[test]
fn a_line_that_was_not_run_stays_listed_after_the_next() {
    let mut model = five_servers();
    enter(&mut model, "member remove S1");
    assert_eq!(items(&model), ["member remove S1 Not done."]);
    enter(&mut model, "kill S2");
    assert_eq!(
        items(&model),
        ["member remove S1 Not done: Here, that statement is called `remove`.", "kill S2 Done."]
    );
}

#[test]
fn other_ways_to_release_a_lock_lead_to_ours() {
    let lua = "if redis.call('get',KEYS[1])==ARGV[1] then return redis.call('del',KEYS[1]) end";
    for line in [
        format!("EVAL \"{lua}\" 1 job ada"),
        format!("redis-cli EVAL '{}' 1 job ada", lua.replace('\'', "\"")),
        format!("eval '{}' 1 job ada", lua.replace('\'', "\"")),
        "EVALSHA 4e6d8f 1 job ada".into(),
        "CAD job ada".into(),
    ] {
        let mut model = five_servers();
        enter(&mut model, &line);
        let reason = &model.run().commands.mistake().unwrap().reason;
        assert!(reason.contains("`DELEX job IFEQ ada`"), "{line}: {reason}");
    }
}
