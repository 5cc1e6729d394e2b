//! Checks the words under the logs by their positions.

use super::*;
use crate::fixture::cluster;
use crate::long_runs::sized;
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::story::log::{LogTable, Room};
use crate::ui::view::logs::{Widths, fit_table};
use crate::world::World;

const LETTER: f64 = 7.2;
const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle";

fn lay_out(cluster: &Cluster, room: Room) -> (LogTable, Edges) {
    let table = fit_table(cluster, Room { rows: usize::MAX, ..room });
    let edges = Widths::of(&table, (room.letters, LETTER)).edges;
    (table, edges)
}

/// Returns the captions of a group, each with whether it says that something is saved.
fn list_captions(group: &LogGroup, table: &LogTable, edges: &Edges) -> Vec<(Caption, bool)> {
    let remark = group.subject.and_then(|it| Some((place_remark(group, it, &table.columns, edges)?, false)));
    place_label(group, edges).map(|word| (word, true)).into_iter().chain(remark).collect()
}

fn list_texts(lines: &str, letters: usize) -> Vec<String> {
    let (table, edges) =
        lay_out(&cluster(&format!("{ELECTED}\n{lines}")), Room { letters, ..Room::default() });
    list_captions(&table.groups[0], &table, &edges).into_iter().map(|(caption, _)| caption.text).collect()
}

#[test]
fn a_remark_names_its_entry_unless_it_has_room_only_under_that_entry() {
    let waiting = "SET x 1\ndeliver c1 -> S1";
    assert_eq!(list_texts(waiting, 60), ["saved up to 1", "entry 2: 1 receipt, needs 2"]);
    assert_eq!(list_texts(waiting, 36), ["saved up to 1", "1 receipt, needs 2"]);
    assert_eq!(list_texts(waiting, 20), ["saved", "needs 2"]);
}

#[test]
fn a_remark_names_the_term_where_two_entries_have_one_index() {
    let doomed =
        "partition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2\nheal";
    assert_eq!(list_texts(doomed, 70), ["saved up to 1", "entry 2 of term 2: 1 receipt, needs 2"]);
}

#[test]
fn no_caption_is_under_an_entry_of_which_it_is_false() {
    let (mut remarks, mut words) = (0, 0);
    for seed in 0..sized(6, 60) {
        let mut world = World::new(seed);
        let Ok(mut player) = Player::new(world.setup.clone()) else { continue };
        for step in 0..400_usize {
            match world.statement(&player.checked().cluster) {
                Some(statement) => drop(player.act(statement)),
                None => drop(player.step()),
            }
            if step % 4 != 0 {
                continue;
            }
            let letters = 24 + step * 7 % 61;
            let room =
                Room { letters, has_paper_words: step % 8 == 0, is_quiz: step % 20 == 0, ..Room::default() };
            let (table, edges) = lay_out(&player.checked().cluster, room);
            for group in &table.groups {
                let captions = list_captions(group, &table, &edges);
                for (caption, says_saved) in &captions {
                    let case = format!("seed {seed}, step {step}: {caption:?}");
                    let (left, right) = (caption.left, caption.left + caption.width);
                    assert!(left >= 0.0 && right <= edges.right + 0.01, "{case}");
                    for (sides, at) in edges.columns.windows(2).zip(0..) {
                        let is_false = *says_saved
                            && group.rows.iter().rev().find_map(|row| row.is_saved(at)) == Some(false);
                        assert!(!is_false || right <= sides[0] || sides[1] <= left, "column {at}, {case}");
                    }
                    *(if *says_saved { &mut words } else { &mut remarks }) += 1;
                }
                if let [(word, _), (remark, _)] = &captions[..] {
                    assert!(word.left + word.width < remark.left, "seed {seed}, step {step}");
                }
            }
        }
    }
    assert!(remarks > 30 && words > 30, "only {remarks} remarks and {words} words were seen");
}

#[test]
fn a_remark_names_the_term_if_another_entry_is_saved_beyond_the_wall() {
    let doomed = "partition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle\nkill S1";
    assert_eq!(list_texts(doomed, 70), ["saved up to 1", "entry 2 of term 1: not saved"]);
}
