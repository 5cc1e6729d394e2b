//! Tests that a task's box has the buttons that its solution needs.

use super::*;

/// Opens a challenge, and presses buttons of its box, each given by its label and its target.
fn solve_by_buttons(id: &str, presses: &[(&str, &str)]) {
    let mut model = open(Link::challenge(id));
    learn(&mut model, LessonMsg::Skip);
    for (label, target) in presses {
        let controls = model.learning.at.outlook.controls.clone();
        let mut targets = controls.iter().filter(|it| it.label == *label).flat_map(|it| &it.targets);
        let found = targets.find(|(name, _)| name.starts_with(target));
        for statement in &found.unwrap_or_else(|| panic!("{label} {target}: {controls:?}")).1 {
            update(&mut model, Msg::Say(statement.clone()));
        }
        learn(&mut model, LessonMsg::Skip);
    }
    assert!(matches!(model.learning.at.reached, Some(Ok(_))), "{id}: {:?}", model.learning.at);
}

#[test]
fn challenges_can_be_solved_without_typing() {
    solve_by_buttons("grow-to-five", &[("Add a server", ""); 2]);
    solve_by_buttons("hand-over", &[("Make leader", "S3")]);
    solve_by_buttons("unknown-but-happened", &[("Cut", "S1 → c1"), ("SET x 1", "S1")]);
    solve_by_buttons(
        "vote-twice",
        &[
            ("Time out", "S1"),
            ("Time out", "S3"),
            ("Finish a write", "S1"),
            ("Deliver one message", "S1 → S2"),
            ("Finish a write", "S2"),
            ("Deliver one message", "S2 → S1"),
            ("Crash", "S2"),
            ("Start", "S2"),
            ("Deliver within a group and finish disk writes", "S2 S3"),
        ],
    );
}
