//! Runs the audit of the picture. The tests of lessons, counterexamples and *Be a server* run it on their own runs.

use crate::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS};
use crate::long_runs::sized;
use crate::recording::{Player, Recording};
use crate::story::audit::{check_pictures, play_without_rule};

#[test]
fn the_picture_is_true_in_every_scenario() {
    for scenario in SCENARIOS.iter().chain(FIGURE_8_ENDINGS) {
        let (recording, end) = Recording::of_text(scenario.script()).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.seek(end);
        assert_eq!(check_pictures(&player), Ok(()), "{}", scenario.id);
    }
}

#[test]
fn the_picture_is_true_in_random_visits_with_a_rule_off() {
    let mut faults = Vec::new();
    for seed in 0..sized(4, 256) {
        let checked = play_without_rule(seed).and_then(|player| check_pictures(&player));
        faults.extend(checked.err().map(|fault| format!("seed {seed}, {fault}")));
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}
