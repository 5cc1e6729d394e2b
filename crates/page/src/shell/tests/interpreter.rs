//! Typed lines do what the same lines do in a script.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::*;
use crate::features::script::state::ScriptAction;
use crate::recording::Digest;
use crate::recording::link::locks::Locks;
use crate::script::{LineResult, Session, parse_line};

const STATEMENTS: &[&str] =
    &["kill S1", "kill leader", "start S1", "timeout S2", "SET x 1", "heal", "cut S1 - S2", "settle"];
const OTHER_LINES: &[&str] = &[
    "run 0ms",
    "run 7ms",
    "run 250ms",
    "step",
    "step 6",
    "run until leader within 400ms",
    "run until leader S3 within 20ms",
    "set timers=off",
    "flap S1 - S3 down=10ms up=10ms",
    "expect leader",
    "expect refused",
    "at 1ms",
];

/// A line, or the makings of an `at` whose time has an event.
#[derive(Clone, Debug)]
enum Choice {
    Text(&'static str),
    At { events_ahead: u64, nth: Option<u32>, statement: &'static str },
}

fn choice() -> impl Strategy<Value = Choice> {
    let at = (1..8u64, proptest::option::of(0..3u32), select([STATEMENTS, &["", ""]].concat()));
    prop_oneof![
        select(STATEMENTS).prop_map(Choice::Text),
        select(OTHER_LINES).prop_map(Choice::Text),
        at.prop_map(|(events_ahead, nth, statement)| Choice::At { events_ahead, nth, statement }),
    ]
}

fn run_in_script(session: &mut Session, text: &str) -> LineResult {
    session.run_line(&parse_line(text).unwrap().unwrap(), &mut |_, _| {})
}

fn spell(choice: &Choice, session: &Session) -> String {
    match choice {
        Choice::Text(text) => text.to_string(),
        Choice::At { events_ahead, nth, statement } => {
            let mut later = session.clone();
            run_in_script(&mut later, &format!("step {events_ahead}"));
            let nth = nth.map(|nth| format!("/{nth}")).unwrap_or_default();
            format!("at {}us{nth} {statement}", later.now().0)
        }
    }
}

/// Types a line into the field, and returns whether it has succeeded.
fn type_line(model: &mut Model, text: &str) -> bool {
    let first = model.run().listing().output.next_id();
    update(model, Command::Typed(text.into()));
    list_errors(model, first).is_empty() && model.page().screen.field.input.is_empty()
}

/// Types each line and runs it in a script, and compares the two clusters after each.
fn compare_with_script(choices: &[Choice]) {
    let mut model = new_model();
    model.visitor.runs_lines_exactly = true;
    let mut session =
        Session { setup: model.run().timeline.player().recording().setup.clone(), ..Session::default() };
    session.begin();
    let mut lines = Vec::new();
    for choice in choices {
        let text = spell(choice, &session);
        let is_typed = type_line(&mut model, &text);
        let is_scripted = matches!(run_in_script(&mut session, &text), LineResult::Done | LineResult::Held);
        lines.push(text);
        let [typed, scripted] = [&model.run().timeline.player().checked().cluster, session.scene().cluster]
            .map(|cluster| (cluster.now, cluster.events_now(), Digest::of(cluster)));
        assert_eq!((is_typed, typed), (is_scripted, scripted), "{lines:?}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases * 2, ..ProptestConfig::default() })]
    #[test]
    fn typed_lines_and_a_script_give_the_same_digests(choices in vec(choice(), 1..12)) {
        compare_with_script(&choices);
    }
}

#[test]
fn a_fault_that_is_due_waits_after_a_counted_settle() {
    let flap = "flap S1 - S3 down=10ms up=10ms";
    for before in ["run 0ms", "at 9ms timeout S2"] {
        for after in ["step", "kill S1", "run 7ms"] {
            compare_with_script(&[flap, before, "at 10000us/0 settle", after].map(Choice::Text));
        }
    }
}

#[test]
fn a_statement_runs_after_the_number_of_events_that_its_line_gives() {
    let mut model = new_model();
    let first = model.run().timeline.player().next_at().unwrap();
    assert!(type_line(&mut model, &format!("at {}us/0 kill S1", first.0)));
    let act = &model.run().timeline.player().recording().acts[0];
    assert_eq!((act.at, act.nth), (first, 0));
}

#[test]
fn a_failed_wait_ends_at_its_limit() {
    let mut model = new_model();
    assert!(!type_line(&mut model, "run until leader S3 within 1ms"));
    assert_eq!(model.run().timeline.now(), Time(1_000));
}

#[test]
fn a_line_that_a_lock_refuses_lets_no_time_pass() {
    let mut model = page_fixture::at_address("#script=run%20400ms&locks=faults");
    let before = model.run().timeline.now();
    assert!(!type_line(&mut model, "at 5s kill S1"));
    assert_eq!(model.run().timeline.now(), before);
    assert!(type_line(&mut model, "load c2"));
}

#[test]
fn a_statement_that_is_refused_at_its_time_is_partly_done() {
    let mut model = new_model();
    assert!(!type_line(&mut model, "at 10ms start S1"));
    let answer = model.run().commands.transcript().items.last().unwrap().answer().unwrap().to_line();
    assert!(answer.starts_with("Only partly done"), "{answer}");
    assert_eq!(model.run().timeline.now(), Time(10_000));
}

#[test]
fn a_line_of_a_script_that_a_lock_refuses_lets_no_time_pass() {
    let mut model = script_runner::opened_before_first_line("run 1ms\nat 5s kill S1\n");
    model.visitor.locks = Locks::read("faults");
    update(&mut model, Action::Script(ScriptAction::Rest));
    script_runner::run_to_end(&mut model);
    assert_eq!((model.run().timeline.now(), list_errors(&model, 0).len()), (Time(1_000), 1));
}
