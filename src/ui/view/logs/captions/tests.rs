//! Checks the words under the logs by their positions.

use super::*;
use crate::fixture::{cluster, step_at_random};
use crate::long_runs::sized;
use crate::recording::Player;
use crate::story::log::{LogTable, Room};
use crate::ui::view::logs::measure_edges;
use crate::world::World;

const LETTER: f64 = 7.2;
const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle";

/// Returns the label of a group's outline, and its remark.
fn place_captions(group: &LogGroup, edges: &Edges) -> [Option<Caption>; 2] {
    let label = place_label(group, edges);
    let remark = group.subject.and_then(|it| place_remark(group, it, label.as_ref(), edges));
    [label, remark]
}

fn list_texts(lines: &str, letters: usize) -> Vec<String> {
    let room = Room { letters, rows: usize::MAX, ..Room::default() };
    let table = LogTable::of(&cluster(&format!("{ELECTED}\n{lines}")), room);
    let captions = place_captions(&table.groups[0], &measure_edges(&table, (letters, LETTER)));
    captions.into_iter().flatten().map(|caption| caption.text).collect()
}

#[test]
fn a_remark_names_its_entry_unless_it_has_room_only_under_that_entry() {
    let waiting = "SET x 1\ndeliver c1 -> S1";
    assert_eq!(list_texts(waiting, 60), ["saved up to entry 1", "entry 2: 1 receipt, needs 2"]);
    assert_eq!(list_texts(waiting, 36), ["saved up to entry 1", "1 receipt, needs 2"]);
    assert_eq!(list_texts(waiting, 32), ["saved up to entry 1", "needs 2"]);
    assert_eq!(list_texts(waiting, 24), ["saved up to 1"]);
}

#[test]
fn a_remark_names_the_term_where_two_entries_have_one_index() {
    let doomed =
        "partition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2\nheal";
    assert_eq!(list_texts(doomed, 70), ["saved up to entry 1", "entry 2 of term 2: 1 receipt, needs 2"]);
}

#[test]
fn the_label_is_at_its_entry_and_the_remark_beside_it() {
    let (mut remarks, mut words) = (0, 0);
    for seed in 0..sized(6, 60) {
        let mut world = World::new(seed);
        let Ok(mut player) = Player::new(world.setup.clone()) else { continue };
        for step in 0..400_usize {
            step_at_random(&mut world, &mut player);
            if step % 4 != 0 {
                continue;
            }
            let letters = 24 + step * 7 % 61;
            let room =
                Room { letters, has_paper_words: step % 8 == 0, is_quiz: step % 20 == 0, ..Room::default() };
            let table = LogTable::of(&player.checked().cluster, Room { rows: usize::MAX, ..room });
            let edges = measure_edges(&table, (letters, LETTER));
            for group in &table.groups {
                let [label, remark] = place_captions(group, &edges);
                let case = format!("seed {seed}, step {step}: {label:?}, {remark:?}");
                let right = |caption: &Caption| caption.left + caption.width;
                for caption in label.iter().chain(&remark) {
                    assert!(caption.left >= 0.0 && right(caption) <= edges.right + 0.01, "{case}");
                }
                if let Some(label) = &label {
                    let overhang = right(label) - edges.locate_outline(group.saved_to);
                    assert!(overhang.abs() < 0.01 || overhang > 0.0 && label.left == 0.0, "{case}");
                    assert!(
                        remark.iter().all(|it| right(label) < it.left || right(it) < label.left),
                        "{case}"
                    );
                }
                words += usize::from(label.is_some());
                remarks += usize::from(remark.is_some());
            }
        }
    }
    assert!(remarks > 30 && words > 30, "only {remarks} remarks and {words} words were seen");
}

#[test]
fn a_remark_names_the_term_if_another_entry_is_saved_beyond_the_wall() {
    let doomed = "partition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle\nkill S1";
    assert_eq!(list_texts(doomed, 70), ["saved up to entry 1", "entry 2 of term 1: not saved"]);
}
