//! Properties of the one path that commands take, for random mixtures of typing, pasting, buttons and captions.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::stage::enter;
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, UserAction};
use crate::features::commands::answers;
use crate::features::commands::console::issued::Listed;
use crate::features::commands::transcript::state::Answer;
use crate::features::events::kind::note_of;
use crate::features::events::state::EventListAction;
use crate::features::guide;
use crate::model::action::{Action, SeekAction};
use crate::model::msg::Msg;
use crate::page_fixture;
use crate::recording::Timed;
use crate::story::{self, Action as Button};

const REQUESTS: &[&str] = &["SET x 1", "SET x 2", "INCR n", "GET x", "HSET h a:1", "c1: SET y 3"];
const CHANGES: &[&str] = &["add S4", "remove S3", "transfer S2", "add S5 S6"];
const FAULTS: &[&str] = &["kill S1", "start S1", "kill S2 S3", "partition S1 | S2 S3", "heal"];
const WAITS: &[&str] = &["run 3ms", "run 25ms", "run 200ms", "step 4", "settle"];
const PAGE_COMMANDS: &[&str] = &["pause", "play", "undo", "go 20 ms", "go end"];

/// Something that a visitor does.
#[derive(Clone, Debug)]
enum Move {
    Lines(Vec<&'static str>),
    Send(Msg),
}

fn moves(lines: &[&[&'static str]], msgs: &[Msg]) -> impl Strategy<Value = Vec<Move>> {
    let lines = vec(select(lines.concat()), 2..5).prop_map(Move::Lines);
    vec(prop_oneof![2 => lines, 1 => select(msgs.to_vec()).prop_map(Move::Send)], 2..6)
}

/// Returns a paused cluster, in which S1 leads or nobody does.
pub(super) fn paused_cluster(servers: u16, has_leader: bool) -> Model {
    let mut model = new_model();
    let election: &[&str] = if has_leader { &["timeout S1", "run 60ms"] } else { &[] };
    for line in ["pause", &format!("cluster {servers}")].iter().chain(election) {
        assert!(run_command_line(&mut model, line), "{line}");
    }
    model
}

fn three_servers(has_leader: bool) -> Model {
    paused_cluster(3, has_leader)
}

/// Returns a copy that shares no state with the original.
pub(super) fn copy(model: &Model) -> Model {
    model.clone()
}

pub(super) fn paste(model: &mut Model, lines: &[&str]) {
    update(model, Command::Typed(lines.join("\n")));
}

/// Types a line, and returns whether it was accepted.
fn try_typing(model: &mut Model, line: &str) -> bool {
    let first = model.run().commands.output().next_id();
    model.with_run(|run, _, _| run.commands.begin_line(&run.timeline));
    enter(model, line);
    // A waiting command that is refused meanwhile is not this line's fault.
    let is_refused = if FAULTS.contains(&line) {
        let is_new = |it: &Listed| matches!(it.key, ItemKey::Printed(id) if id >= first);
        model.run().listing().list().any(|it| is_new(&it) && it.text().as_deref() == Some(line))
    } else {
        model.run().commands.refusal().is_some()
    };
    model.run().commands.mistake().is_none() && !is_refused
}

fn acts(model: &Model) -> Vec<Timed> {
    model.run().timeline.player().recording().acts.iter().cloned().collect()
}

/// Returns what commands may have changed.
fn outcome(model: &Model) -> (Vec<Timed>, Vec<String>, Time, bool, Vec<Answer>) {
    (
        acts(model),
        model.run().commands.queue().print(),
        model.run().timeline.now(),
        model.run().timeline.playback().playing,
        answers::latest(&model.run_page()),
    )
}

/// Returns the answers under the field and in the transcript.
fn all_answers(model: &Model) -> (Vec<Answer>, Vec<String>) {
    let answers = model.run().commands.transcript().items.iter().filter_map(|item| item.answer());
    (answers::latest(&model.run_page()), answers.map(Answer::to_line).collect())
}

fn add_caption(model: &mut Model) {
    update(model, EventListAction::Note("Look".into()));
}

/// Adds or deletes a caption, or adds one and undoes that, at a percentage of the run. Then returns to the present.
fn edit_captions(model: &mut Model, (edit, percent): (u8, u64)) {
    update(model, SeekAction::ToTime(Time(model.run().timeline.latest().0 * percent.min(100) / 100)));
    let caption = model
        .run()
        .timeline
        .player()
        .events()
        .iter()
        .find(|event| note_of(event).is_some())
        .map(|event| event.id);
    match (edit, caption) {
        (0, Some(event)) => _ = update(model, EventListAction::Forget(event)),
        (1, _) => {
            add_caption(model);
            update(model, BranchAction::Undo);
        }
        _ => add_caption(model),
    }
    update(model, SeekAction::Latest);
}

/// Writes the next number to `x` in one of four ways, and returns the commands that this asks for.
fn write_next(model: &mut Model, way: usize, number: usize) -> Vec<String> {
    let lines = [format!("SET x {number}0"), format!("SET x {number}5")];
    match way {
        0 => lines.iter().for_each(|line| enter(model, line)),
        1 => paste(model, &[&lines[0], &lines[1]]),
        2 => _ = update(model, Command::Offered(lines.join("\n"))),
        _ => {
            let offer = guide::adapt_offer(
                &model.run_page(),
                story::offer(&model.run().timeline.frame().cluster, Button::Write),
            );
            update(model, Command::Button(Button::Write));
            return vec![offer.title.replace("Write x =", "SET x")];
        }
    }
    lines.into()
}

proptest! {
    /// A paste with a line that typing would refuse changes nothing instead.
    #[test]
    fn pasting_equals_typing(
        has_leader: bool,
        moves in moves(
            &[REQUESTS, REQUESTS, CHANGES, FAULTS, WAITS, PAGE_COMMANDS],
            &[Command::Button(Button::Write).into(), Command::Button(Button::Crash).into(), Command::Shortcut(UserAction::SetX).into(), Msg::Frame(100_000.0)],
        ),
    ) {
        let mut model = three_servers(has_leader);
        for next in moves {
            match next {
                Move::Send(msg) => _ = update(&mut model, msg),
                Move::Lines(lines) => {
                    let mut typed = copy(&model);
                    let is_accepted = lines.iter().all(|line| try_typing(&mut typed, line));
                    let expected = outcome(if is_accepted { &typed } else { &model });
                    paste(&mut model, &lines);
                    prop_assert_eq!(outcome(&model), expected, "{:?}", lines);
                }
            }
        }
    }

    #[test]
    fn writes_are_applied_in_the_order_in_which_they_were_entered(
        has_leader: bool,
        writes in vec((0..4usize, select(&["pause", "play", "run 4ms", "step 2", "GET x"][..])), 2..5),
    ) {
        let mut model = three_servers(has_leader);
        let mut entered = Vec::new();
        for (nth, (way, between)) in writes.into_iter().enumerate() {
            entered.extend(write_next(&mut model, way, nth + 1));
            enter(&mut model, between);
            update(&mut model, Msg::Frame(50_000.0));
        }
        enter(&mut model, "run 600ms");
        let calls = model.run().timeline.frame().cluster.clients.values().flat_map(|client| client.closed.iter());
        let mut writes: Vec<_> = calls.filter(|call| !call.operation.command.reads_only()).collect();
        writes.sort_by_key(|call| call.applied.expect("nothing fails"));
        prop_assert_eq!(Vec::from_iter(writes.iter().map(|call| call.operation.command.to_string())), entered);
    }

    #[test]
    fn captions_change_no_answer(
        has_leader: bool,
        moves in moves(&[REQUESTS, CHANGES, CHANGES, FAULTS, WAITS], &[Msg::from(Command::Button(Button::Write)), Command::Button(Button::Crash).into()]),
        edits in vec((0..4u8, 0..130u64), 6),
    ) {
        let mut plain = three_servers(has_leader);
        let mut captioned = copy(&plain);
        for (next, edit) in moves.into_iter().zip(edits) {
            for model in [&mut plain, &mut captioned] {
                match &next {
                    Move::Send(msg) => _ = update(model, msg.clone()),
                    Move::Lines(lines) => lines.iter().for_each(|line| enter(model, line)),
                }
                enter(model, "run 1ms");
            }
            edit_captions(&mut captioned, edit);
            prop_assert_eq!(all_answers(&captioned), all_answers(&plain));
        }
        let middle = Action::Seek(SeekAction::ToTime(Time(plain.run().timeline.latest().0 / 2)));
        update(&mut plain, middle.clone());
        update(&mut captioned, middle);
        prop_assert_eq!(all_answers(&captioned), all_answers(&plain));
    }
}

#[test]
fn deleting_a_caption_after_a_statement_without_an_event_keeps_the_order_of_lines() {
    let mut model = three_servers(false);
    ["settle", "run 1ms"].into_iter().for_each(|line| enter(&mut model, line));
    let before = all_answers(&model);
    (0..2).for_each(|_| edit_captions(&mut model, (0, 0)));
    assert_eq!(all_answers(&model), before);
}

#[test]
fn a_caption_keeps_a_refusal_in_its_place_among_late_answers() {
    let mut model = three_servers(false);
    add_caption(&mut model);
    let lines = "transfer S2,run 200ms,SET x 1,run 1ms,add S5 S6,run 25ms,run 1ms,SET x 1,kill S1,run 1ms,\
                 SET x 1,run 200ms,run 1ms,SET x 1,settle,run 1ms";
    lines.split(',').for_each(|line| enter(&mut model, line));
    let before = all_answers(&model);
    assert!(before.1.contains(&"Not done: S2 leads already".into()));
    // The first edit deletes the caption, and the second adds it again.
    for _ in 0..2 {
        edit_captions(&mut model, (0, 0));
        assert_eq!(all_answers(&model), before);
    }
}

#[test]
fn deleting_a_caption_keeps_a_later_statement_without_an_event() {
    let mut model = three_servers(false);
    add_caption(&mut model);
    ["run 1ms", "settle", "run 1ms"].into_iter().for_each(|line| enter(&mut model, line));
    edit_captions(&mut model, (0, 100));
    assert_eq!(Vec::from_iter(acts(&model).iter().map(|act| act.statement.to_string())), ["settle"]);
}

#[test]
fn waiting_commands_go_on_after_a_reload() {
    let mut model = three_servers(false);
    let lines = ["SET x \"a\\nb c\"", "GET x", "SET y 2 @S2", "add S4", "remove leader"];
    paste(&mut model, &lines);
    assert_eq!(model.run().commands.queue().len(), lines.len());
    let left_open = Some(("Run".into(), saved_run::write(model.run())));
    let mut reloaded =
        page_fixture::in_new_tab(StartupInput { left_open, returns: true, ..StartupInput::default() });
    assert!(reloaded.run().commands.queue().statements().eq(model.run().commands.queue().statements()));
    enter(&mut model, "run 1s");
    enter(&mut reloaded, "run 1s");
    assert_eq!((acts(&reloaded), reloaded.run().commands.queue().len()), (acts(&model), 0));
}

#[test]
fn a_caption_says_that_waiting_commands_are_not_recorded() {
    let mut model = three_servers(false);
    paste(&mut model, &["INCR n", "INCR n"]);
    for expected in ["2 commands are still waiting", "1 command is still waiting"] {
        add_caption(&mut model);
        assert!(model.place.screen.notice.as_ref().unwrap().text.starts_with(expected), "{expected}");
        let (_, cancel) = answers::latest(&model.run_page()).remove(0).offer.unwrap();
        update(&mut model, cancel);
        assert!(model.place.screen.notice.is_none());
    }
    add_caption(&mut model);
    assert!(model.place.screen.notice.is_none());
}

#[test]
fn an_undone_command_loses_its_answer_until_it_is_redone() {
    let mut model = three_servers(true);
    for line in ["kill S3", "SET x 1", "add S4"] {
        let before = answers::latest(&model.run_page());
        enter(&mut model, line);
        let after = answers::latest(&model.run_page());
        update(&mut model, BranchAction::Undo);
        assert_eq!(answers::latest(&model.run_page()), before, "{line}");
        update(&mut model, BranchAction::Redo);
        assert_eq!(answers::latest(&model.run_page()), after, "{line}");
    }
}

#[test]
fn a_waiting_command_changes_the_past_only_if_it_was_entered_there() {
    let mut model = three_servers(true);
    paste(&mut model, &["SET x 1", "SET x 2"]);
    for back in
        [Action::Seek(SeekAction::Step(Direction::Back)), Action::Seek(SeekAction::ToTime(Time(59_000)))]
    {
        update(&mut model, back);
        assert_eq!(statements(&model), ["timeout S1", "SET x 1 @S1"]);
    }
    paste(&mut model, &["go end", "run 100ms", "go 1 ms", "SET y 1", "run 60ms"]);
    assert_eq!(statements(&model), ["timeout S1", "SET y 1 @S1"]);
}

#[test]
fn a_pasted_script_finds_its_waiting_commands_done() {
    for wait in ["run 100ms", "settle", "run until reply 3", "step 100", "at 200ms heal"] {
        let mut model = three_servers(true);
        paste(&mut model, &["INCR n", "INCR n", "INCR n", wait, "expect reply 3"]);
        assert_eq!(model.run().commands.mistake(), None, "{wait}");
    }
}
