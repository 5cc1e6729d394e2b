//! Waiting commands: each has an identity, belongs to its branch, and is never lost without a word.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;

use super::commands::{paste, paused_cluster};
use super::stage::enter;
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::commands::transcript::state::{Content, Item};
use crate::features::commands::{answers, skip};
use crate::model::action::{Action, OpenAction, PageAction, SeekAction, TimeAction};
use crate::model::msg::Msg;
use crate::words;

fn enter_all(model: &mut Model, lines: &[&str]) {
    lines.iter().for_each(|line| enter(model, line));
}

/// Returns the writes in the leader's log.
fn list_writes(model: &Model) -> Vec<String> {
    let log = model.run().timeline.frame().cluster.machines[&ServerId(1)].log();
    let commands = log.iter().map(|(_, entry)| words::payload(&entry.payload));
    commands.filter(|it| it.starts_with("SET")).collect()
}

/// Returns the buttons *Cancel* and *Send now* of the waiting command at this position.
fn find_buttons(model: &Model, nth: usize) -> [Action; 2] {
    let answer = answers::of_waiting(model.run(), model.run().commands.queue().commands().nth(nth).unwrap());
    [answer.offer.unwrap().1, answer.send_now.unwrap()]
}

fn last_sentence(model: &Model) -> String {
    let mut sentences =
        model.run().commands.transcript().items.iter().filter_map(|item| match &item.content {
            Content::Sentence(text) => Some(text.clone()),
            Content::Output(line) => Some(line.to_string()),
            Content::Command(_) => None,
        });
    sentences.next_back().unwrap()
}

#[test]
fn a_write_that_looks_for_the_leader_is_neither_overtaken_nor_given_up() {
    let mut model = paused_cluster(5, true);
    enter_all(&mut model, &["kill S1", "SET k 1", "GET k"]);
    let [_, send_now] = find_buttons(&model, 0);
    update(&mut model, send_now);
    // An empty line skips the wait.
    enter(&mut model, "");
    while model.run().timeline.skip().is_some() {
        model.with_run(skip::run_slice);
    }
    assert_eq!(super::stage::replies(&model)[0], "GET k → 1");
    assert!(model.place.screen.notice.is_none());
}

#[test]
fn a_change_that_waits_says_why_and_does_not_hide_a_newer_answer() {
    let mut model = paused_cluster(5, true);
    enter_all(&mut model, &["add S6", "add S7", "SET city Oslo"]);
    let [newer, change] = &answers::latest(&model.run_page())[..] else { panic!() };
    assert_eq!([&newer.command, &change.command], ["SET city Oslo", "add S7"]);
    assert!(change.detail.starts_with("The page holds it"), "{change:?}");
    enter(&mut model, "run 1s");
    let answers = answers::latest(&model.run_page());
    assert!(answers[0].held.is_empty() && answers[1].held.ends_with("ms"), "{answers:?}");
}

/// What each branch must write, and which branch is open.
#[derive(Clone, Default)]
struct Expected {
    writes: BTreeMap<u32, Vec<String>>,
    open: u32,
}

proptest! {
    #[test]
    fn each_branch_writes_what_was_entered_in_it(moves in vec((0..9u8, 0..100u64), 5..25)) {
        let mut model = paused_cluster(3, true);
        let mut expected = Expected { writes: [(0, Vec::new())].into(), open: 0 };
        let (mut undone, mut done) = (Vec::new(), Vec::new());
        for (kind, number) in moves {
            let before = expected.clone();
            let waiting = model.run().commands.queue().len();
            match kind {
                0..=2 => {
                    let lines = Vec::from_iter((0..=kind).map(|nth| format!("SET k {}", (number + u64::from(nth)) % 3)));
                    let sent = model.run().timeline.player().recording().acts.iter().take(model.run().timeline.player().executed_statement_count());
                    let sent = sent.filter(|act| matches!(act.statement, Statement::Ask { .. })).count();
                    paste(&mut model, &Vec::from_iter(lines.iter().map(String::as_str)));
                    let mut writes = expected.writes[&expected.open].clone();
                    if model.run().branches.open != expected.open {
                        writes.truncate(sent);
                        expected.open = model.run().branches.open;
                    }
                    writes.extend(lines);
                    expected.writes.insert(expected.open, writes);
                }
                3 if waiting > 0 => {
                    let nth = number as usize % waiting;
                    let [cancel, _] = find_buttons(&model, nth);
                    update(&mut model, cancel);
                    let writes = expected.writes.get_mut(&expected.open).unwrap();
                    writes.remove(writes.len() - waiting + nth);
                }
                4 => {
                    let time = Time(60_000 + (model.run().timeline.latest().0 - 60_000) * number / 100);
                    update(&mut model, SeekAction::ToTime(time));
                    continue;
                }
                5 if let Some(earlier) = done.pop() => {
                    update(&mut model, BranchAction::Undo);
                    undone.push(std::mem::replace(&mut expected, earlier));
                    continue;
                }
                6 if let Some(later) = undone.pop() => {
                    update(&mut model, BranchAction::Redo);
                    done.push(std::mem::replace(&mut expected, later));
                    continue;
                }
                _ => {
                    enter(&mut model, &format!("run {}ms", number % 30 + 1));
                    continue;
                }
            }
            done.push(before);
            undone.clear();
        }
        for (branch, writes) in expected.writes {
            update(&mut model, BranchAction::Open(branch));
            enter_all(&mut model, &["go end", "run 1500ms"]);
            prop_assert_eq!(list_writes(&model), writes, "branch {}", branch);
        }
    }
}

#[test]
fn cancel_and_send_now_act_on_the_command_beside_them() {
    let mut model = paused_cluster(5, true);
    enter_all(&mut model, &["SET a 0", "SET door open", "SET door shut", "SET door open"]);
    let mut sent = super::commands::copy(&model);
    let [cancel, _] = find_buttons(&model, 0);
    update(&mut model, cancel);
    assert_eq!(model.run().commands.queue().print(), ["SET door shut", "SET door open"]);
    let [_, send_now] = find_buttons(&sent, 2);
    update(&mut sent, SeekAction::ToTime(Time(30_000)));
    update(&mut sent, send_now);
    assert_eq!(sent.run().commands.queue().print(), ["SET door open", "SET door shut"]);
    assert!(sent.run().branches.all.is_empty());
}

#[test]
fn undo_takes_back_one_line_or_press_with_what_the_page_did_for_it() {
    let mut model = paused_cluster(5, true);
    enter_all(&mut model, &["SET a 1", "SET b 2", "SET c 3", "SET oops 4", "run 1s", "undo", "run 1s"]);
    assert_eq!(list_writes(&model), ["SET a 1", "SET b 2", "SET c 3"]);
    let before = statements(&model);
    for line in ["remove S3", "kill S4 S5", "isolate S2", "SET lock me TTL 1s"] {
        enter_all(&mut model, &[line, "run 300ms", "undo"]);
        assert_eq!(statements(&model), before, "{line}");
    }
}

#[test]
fn a_paste_counts_its_waiting_lines_and_is_summed_up_after_the_last() {
    let mut model = paused_cluster(5, true);
    paste(&mut model, &["SET a 1", "GET a", "DEL a"]);
    assert_eq!(last_sentence(&model), "Of the pasted lines, 1 has run, and 2 wait.");
    enter(&mut model, "");
    assert_eq!(last_sentence(&model), "3 lines were run.");
    assert!(matches!(model.run().commands.transcript().items.last().unwrap().content, Content::Output(_)));
}

#[test]
fn a_run_of_an_earlier_release_says_which_commands_were_never_sent() {
    let text = saved_run::write(paused_cluster(5, true).run());
    let text = text.replacen('\n', "\n# Not sent: branch 0, 2 from SET k2 v\n", 1);
    let mut reopened = new_model();
    update(&mut reopened, OpenAction::Text { name: "run".into(), text: Ok(text) });
    let text = &reopened.place.screen.notice.as_ref().unwrap().text;
    assert!(text.starts_with("2 commands were still waiting") && text.contains("`SET k2 v`"), "{text}");
    assert!(!saved_run::write(reopened.run()).contains("Not sent"));
}

#[test]
fn a_long_skip_shows_its_progress_and_can_be_stopped() {
    let mut model = paused_cluster(5, true);
    paste(&mut model, &["INCR n"; 900]);
    enter(&mut model, "");
    let remaining = skip::count_remaining(model.run()).unwrap();
    assert!(remaining < 900 && model.page().needs_frames());
    update(&mut model, Msg::Frame(16_000.0));
    assert!(skip::count_remaining(model.run()).unwrap() < remaining);
    let stopped_at = model.run().timeline.now();
    update(&mut model, TimeAction::StopSkip);
    update(&mut model, Msg::Frame(16_000.0));
    assert_eq!((model.run().timeline.now(), skip::is_offered(&model.run_page())), (stopped_at, true));
}

#[test]
fn a_write_that_may_yet_be_saved_can_be_skipped_to_while_presenting() {
    let mut model = paused_cluster(5, true);
    update(&mut model, PageAction::Present);
    enter_all(&mut model, &["kill S3 S4 S5", "SET a 1", "", "start S3", ""]);
    assert_eq!(answers::latest(&model.run_page())[1].result, "Saved.");
    assert!(!skip::is_offered(&model.run_page()));
}

#[test]
fn a_typed_setting_without_its_equals_sign_is_questioned() {
    let mut model = paused_cluster(3, true);
    enter(&mut model, "set prevote on");
    let question = model.run().commands.mistake().cloned().unwrap();
    assert_eq!(
        [question.offer.unwrap(), question.alternative.unwrap()],
        ["set prevote=on", "SET \"prevote\" on"]
    );
    update(&mut model, Command::Offered("SET \"prevote\" on".into()));
    enter_all(&mut model, &["set prevote maybe", "set colour on", "SET prevote \"off\""]);
    paste(&mut model, &["set timers off"]);
    assert!(model.run().commands.mistake().is_some());
    enter(&mut model, "run 1s");
    assert_eq!(list_writes(&model).len(), 4);
}

#[test]
fn a_command_that_is_entered_after_the_playhead_comes_later_and_a_fork_strikes_it_out() {
    let mut model = paused_cluster(3, true);
    let before = model.run().timeline.now();
    enter_all(&mut model, &["run 5ms", "kill S1 S2", "SET waiting yes", "GET waiting", "run 500ms"]);
    assert_eq!(model.run().commands.queue().len(), 2);
    let list = |model: &Model, is_wanted: fn(&Item) -> bool| {
        let items = model.run().commands.transcript().items.iter().filter(|item| is_wanted(item));
        Vec::from_iter(items.filter_map(|item| match &item.content {
            Content::Command(answer) => Some((answer.command.clone(), answer.offer.is_some())),
            Content::Sentence(_) | Content::Output(_) => None,
        }))
    };
    let expected =
        ["kill S1 S2", "SET waiting yes", "GET waiting", "run 500ms"].map(|line| (line.to_string(), false));

    update(&mut model, SeekAction::ToTime(before));
    assert_eq!(list(&model, |item| item.is_later), expected);
    assert!(answers::latest(&model.run_page()).iter().all(|answer| !answer.is_pending));
    assert!(model.run().commands.waiting_servers(&model.run().timeline).is_empty());

    enter(&mut model, "kill S3");
    assert_eq!(list(&model, |item| item.is_undone), expected);
}
