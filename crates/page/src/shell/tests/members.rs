//! Changes of members that are typed or pressed: when they are sent, what holds them up, and where a new server stands.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;

use super::commands::{copy, paused_cluster};
use super::stage::{enter, press_menu, press_offer, replies};
use super::*;
use crate::facts::{self, ChangeState};
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::guide;
use crate::story;
use crate::story::sides::sides;

/// Returns a paused cluster in which S1 was elected, after these lines were typed.
fn after(servers: u16, lines: &str) -> Model {
    let mut model = paused_cluster(servers, true);
    lines.split("; ").for_each(|line| enter(&mut model, line));
    model
}

fn ask_why(model: &Model) -> story::Reason {
    story::reason(
        &model.run().timeline.frame().cluster,
        &model.run().timeline.frame().violations,
        model.run().timeline.player().events(),
    )
}

fn list_sides(model: &Model) -> Vec<Vec<u16>> {
    sides(&model.run().timeline.frame().cluster)
        .iter()
        .map(|side| side.servers.iter().map(|id| id.0).collect())
        .collect()
}

/// Runs a change as a script would, in a copy. Returns whether it is saved before any timer can run out.
fn is_saved_by_script(model: &Model, change: &str) -> bool {
    let mut model = copy(model);
    run_command_line(&mut model, change)
        && run_command_line(&mut model, "run 140ms")
        && facts::recent_changes(&model.run().timeline.frame().cluster)
            .next()
            .is_some_and(|it| it.state == ChangeState::Done)
}

/// Returns every change of one server's membership, and two changes of several.
fn list_changes(servers: u16) -> Vec<String> {
    let verbs = ["remove", "demote", "promote", "add"];
    let changes = (1..=servers).flat_map(|id| verbs.map(|verb| format!("{verb} S{id}")));
    changes
        .chain(["add S9", "add S9 learner", "reconfigure S1", "reconfigure S1 S9"].map(String::from))
        .collect()
}

proptest! {
    #![proptest_config(ProptestConfig { cases: ProptestConfig::default().cases / 2, ..ProptestConfig::default() })]

    #[test]
    fn a_change_that_a_script_gets_saved_is_never_held_back(
        servers in select(&[2u16, 2, 3, 4, 4, 5][..]),
        setting in select(&["pause", "pause", "set changes=book", "set membership=joint", "break one-server-at-a-time"][..]),
        has_learner: bool,
        faults in vec(select(&["kill #", "kill #", "pause #", "isolate #", "cut # -> S1"][..]), 1..3),
    ) {
        let mut model = after(servers, setting);
        let all = servers + u16::from(has_learner);
        if has_learner {
            [&format!("add S{all} learner"), "run 100ms"].iter().for_each(|line| enter(&mut model, line));
        }
        for (fault, id) in faults.iter().zip((2..=servers).rev()) {
            enter(&mut model, &fault.replace('#', &format!("S{id}")));
        }
        let reason = ask_why(&model);
        for change in list_changes(all).into_iter().filter(|change| is_saved_by_script(&model, change)) {
            let mut typed = copy(&model);
            enter(&mut typed, &change);
            prop_assert!(typed.run().commands.queue().is_empty(), "{change} waits after {:?}", statements(&model));
            prop_assert!(!replies(&typed)[0].contains("majority"), "{:?}", replies(&typed));
            let denial = if change.starts_with("promote") { "can't be promoted" } else { "would take a majority too" };
            let is_denied = !change.starts_with("reconfigure") && reason.consequence.contains(denial);
            prop_assert!(!is_denied, "{change}: {reason:?}");
        }
    }
}

#[test]
fn a_leader_with_half_of_the_voters_can_change_them() {
    for (servers, faults, change, answer) in [
        (2, "kill S2", "remove S2", "Removed. It is off."),
        (4, "kill S3 S4", "remove S3", "Removed. It is off."),
        (2, "add S3 learner; run 100ms; kill S2", "remove S2", "Removed. It is off."),
    ] {
        let mut model = after(servers, &format!("{faults}; run 200ms"));
        assert_eq!(super::advice::list_buttons(&model).last().unwrap(), change);
        [change, "run 40ms"].iter().for_each(|line| enter(&mut model, line));
        assert!(replies(&model).contains(&format!("{change} → {answer}")), "{:?}", replies(&model));
    }
}

#[test]
fn a_change_without_a_majority_is_sent_or_refused_at_once() {
    let model = after(5, "kill S3 S4 S5; run 200ms; remove S2");
    assert_eq!(statements(&model).last().unwrap(), "remove S2");
    assert_eq!(replies(&model)[0], "remove S2 → Waits: this needs a majority too. [Start S3]");
    for lines in ["kill S1 S2 S3; remove S2", "add S6; remove S2; kill S1 S3 S4"] {
        let model = after(5, lines);
        assert!(model.run().commands.queue().is_empty(), "{lines}");
        assert!(
            replies(&model).iter().any(|it| it.starts_with("remove S2 → Not done")),
            "{:?}",
            replies(&model)
        );
    }
}

#[test]
fn a_finished_change_grows_no_button() {
    for lines in [
        "add S4 learner; run 200ms; promote S4; run 200ms; kill S4",
        "add S4 learner; run 200ms; promote S4; run 200ms; partition S4",
        "add S4 learner; run 200ms; promote S4; run 200ms; demote S4; run 200ms",
        "add S4; kill S4; run 5s; start S4; run 200ms; promote S4; run 200ms; kill S4",
    ] {
        let model = after(3, lines);
        let mut answers = model.run().commands.transcript().items.iter().filter_map(|item| item.answer());
        assert_eq!(answers.find(|it| it.command.starts_with("add")).unwrap().offer, None, "{lines}");
    }
}

#[test]
fn a_client_that_asks_a_removed_server_is_explained() {
    let model = after(5, "kill S1; run 1s; remove S1; run 1s; c2: INCR n; run 50ms");
    let obstacle = &crate::features::commands::answers::latest(&model.run_page())[0].obstacle;
    assert!(obstacle.starts_with("S1 has left the cluster"), "{obstacle}");
}

#[test]
fn a_joining_server_that_is_off_is_named_and_can_be_started() {
    for (wait, answer) in [("1ms", "Waits: S5 is off."), ("4s", "Joined without a vote. S5 was off.")] {
        let mut model = after(5, &format!("remove S5; run 200ms; add S5; run {wait}"));
        assert_eq!(replies(&model)[0], format!("add S5 → {answer} [Start S5]"));
        press_offer(&mut model, "Start S5");
        enter(&mut model, "run 400ms");
        assert!(
            facts::configuration(&model.run().timeline.frame().cluster).unwrap().is_voter(ServerId(5)),
            "{wait}"
        );
    }
    let model = after(5, "remove S5; run 200ms; add S5");
    assert_eq!(
        story::narrate(&model.run().timeline.frame().cluster).headline,
        "S1 leads. S5 can't join while it is off."
    );
    assert_eq!(ask_why(&model).remedy, [Statement::Start(ServerId(5))]);
}

#[test]
fn the_offer_to_promote_outlasts_the_next_change() {
    let mut model = after(3, "add S4; run 19ms; timeout S2; run 1s; add S5; run 1s");
    let find_offer = |model: &Model| {
        let mut answers = model.run().commands.transcript().items.iter().filter_map(|item| item.answer());
        answers.find(|answer| answer.result == "Joined without a vote.").unwrap().offer.clone()
    };
    let (label, msg) = find_offer(&model).unwrap();
    assert_eq!(label, "Promote S4");
    update(&mut model, msg);
    enter(&mut model, "run 200ms");
    assert!(facts::configuration(&model.run().timeline.frame().cluster).unwrap().is_voter(ServerId(4)));
    assert!(find_offer(&model).is_none());
}

#[test]
fn a_new_server_joins_the_side_of_the_leader_that_gets_the_request() {
    let split = "partition S1 S2 | S3 S4 S5; timeout S3; run 100ms";
    for (line, expected) in
        [("add S6", [&[1, 2][..], &[3, 4, 5, 6]]), ("add S6 learner @S1", [&[1, 2, 6][..], &[3, 4, 5]])]
    {
        assert_eq!(list_sides(&after(5, &format!("{split}; {line}"))), expected);
    }
    let mut model = after(5, split);
    let before = statements(&model);
    update(&mut model, Command::AddServer);
    assert_eq!(statements(&model)[before.len()..], ["add S6", "partition S3 S4 S5 S6 | S1 S2"]);
    assert_eq!(replies(&model)[0], "add S6 → Joins on S3's side of the split.");
    let line = guide::advise(&model.run_page()).unwrap().1.unwrap().line().unwrap().to_string();
    assert!(line.ends_with("S6 joins on S3's side."), "{line}");
    update(&mut model, BranchAction::Undo);
    assert_eq!(statements(&model), before);
    assert!(run_command_line(&mut model, "add S6"));
    assert!(list_sides(&model).is_empty(), "in a script, all links of a new server work");
}

#[test]
fn a_new_server_leaves_the_cuts_within_a_side_alone() {
    let model = after(5, "partition S1 S2 S3 S4 | S5; cut S2 - S3; add S6");
    assert_eq!(statements(&model)[3..], ["add S6", "cut S6 - S5"]);
}

#[test]
fn a_removed_server_that_returns_joins_no_two_sides() {
    let removed = "remove S4; run 200ms; cut S3 - S1; cut S3 - S2";
    let mut model = after(4, removed);
    press_menu(&mut model, 4, "Switch on");
    assert_eq!(list_sides(&model), [vec![1, 2, 4], vec![3]]);
    let mut model = after(4, "remove S4; run 200ms; partition S1 S2 | S3");
    press_menu(&mut model, 4, "Add again");
    enter(&mut model, "run 140ms");
    assert_eq!(list_sides(&model), [vec![1, 2, 4], vec![3]]);
    assert!(facts::configuration(&model.run().timeline.frame().cluster).unwrap().is_voter(ServerId(4)));
}

#[test]
fn a_change_keeps_its_answer_in_a_long_run_that_is_opened_again() {
    let mut model = super::commands::paused_cluster(3, true);
    for line in ["add S4", "set heartbeat=5ms", "run 9s", "run 9s"] {
        super::stage::enter(&mut model, line);
        super::watch(&mut model, 1);
    }
    let mut reopened = super::script_runner::opened(&saved_run::write(model.run()));
    super::watch(&mut reopened, 1);
    assert!(reopened.run().timeline.player().kept_events()[0].at > Time(1_000_000));
    assert_eq!(super::stage::replies(&reopened)[1], "add S4 → Joined, with a vote.");
}
