//! The layout of logs that don't fit.

use super::*;
use crate::story::tests::cluster;

const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle\n";
/// The widths of the table on a phone, on a projector of 1280 pixels, and in windows of 1366 and 1920 pixels.
const PHONE: usize = 47;
const PROJECTOR: usize = 46;
const LAPTOP: usize = 61;
const MONITOR: usize = 76;

fn room(letters: usize, has_paper_words: bool) -> Room {
    Room { letters, rows: usize::MAX, has_paper_words, ..Room::default() }
}

fn write(count: usize, command: &str) -> String {
    format!("{command}\nsettle\n").repeat(count)
}

/// Returns a script in which S1 and S2 lead in turn, and each of these further terms has a no-op and some writes.
fn add_terms(terms: usize, writes: usize) -> String {
    let term = |nth: usize| {
        let leader = 2 - nth % 2;
        format!(
            "timeout S{leader}\nsettle\n{}",
            write(writes, &format!("SET deploy/version v2.14.1 @S{leader}"))
        )
    };
    (0..terms).map(term).collect()
}

fn lay_out(lines: &str, room: Room) -> LogTable {
    let table = LogTable::of(&cluster(&format!("{ELECTED}{lines}")), room);
    assert!(table.letters() <= room.letters, "{table:?}");
    table
}

/// Returns each column's indexes, with a star if it has room for commands.
fn name_columns(table: &LogTable) -> String {
    let name = |column: &Column| column.heading() + if column.has_label { "*" } else { "" };
    Vec::from_iter(table.columns.iter().map(name)).join(" ")
}

fn list_widths(table: &LogTable) -> Vec<usize> {
    table.columns.iter().map(|column| column.letters).collect()
}

fn list_texts(row: &LogLine) -> Vec<&str> {
    row.spans.iter().map(|span| &*span.text).collect()
}

#[test]
fn a_growing_log_shows_its_commands_then_boxes_and_then_a_past() {
    let after = |writes| name_columns(&lay_out(&write(writes, "SET x 1"), room(LAPTOP, false)));
    assert_eq!(after(4), "1 2* 3* 4* 5*");
    assert_eq!(after(7), "1 2 3 4 5 6 7* 8*");
    assert_eq!(after(20), "1–14 15 16 17 18 19 20 21");
}

#[test]
fn a_snapshot_leaves_the_width_to_the_entries_after_it() {
    let script = write(9, "SET x 1")
        + "beat S1\nsettle\nsnapshot S1\nsnapshot S2\nsnapshot S3\n"
        + &write(2, "SET key 1");
    assert_eq!(name_columns(&lay_out(&script, room(LAPTOP, false))), "1–10 11* 12*");
}

/// Returns the lines under a laptop's table, after what it says of the others.
fn spell(script: &str, rows: usize, chosen: Option<(ServerId, Index)>) -> Vec<String> {
    let table = lay_out(script, Room { focus: chosen.map(|it| it.1), ..room(LAPTOP, false) });
    let Listing { lines, omission, .. } = table.list_entries(rows, LAPTOP, chosen);
    let print = |it: &EntryLine| format!("{} {} {}", it.index, it.words, it.remark).trim_end().to_owned();
    [omission].into_iter().chain(lines.iter().map(print)).collect()
}

#[test]
fn the_lines_have_the_chosen_entry_then_the_conflict_and_then_the_newest() {
    assert_eq!(spell(&write(2, "SET x 1"), 4, None), [""], "the boxes have the commands");
    let script = "SET name Ada\nsettle\npartition S1 | S2 S3\nc2: SET flags/checkout rollback @S1\nsettle\ntimeout S2\nsettle\n\
                  SET flags/checkout on @S2\nsettle\nSET n 5 @S2\nsettle";
    let loser = "3 flags/checkout = rollback only on S1";
    let winner = "3 new leader’s empty entry on S2, S3";
    // Entries 4 and 5 have their commands in their boxes.
    assert_eq!(spell(script, 1, None), ["+3 more", loser]);
    assert_eq!(spell(script, 2, Some((ServerId(3), Index(2)))), ["+2 more", "2 name = Ada", loser]);
    assert_eq!(spell(script, 3, None), ["+1 more", "2 name = Ada", loser, winner]);
    assert_eq!(spell(script, 4, None)[..2], ["", "1 new leader’s empty entry"]);
    assert_eq!(spell(&write(20, "SET x 1"), 6, None)[..2], ["16 more entries are not listed", "17 x = 1"]);
}

#[test]
fn entries_that_are_only_in_snapshots_are_not_counted_as_left_out() {
    let snapshots = "beat S1\nsettle\nsnapshot S1\nsnapshot S2\n";
    let script = write(9, "SET x 1") + "kill S3\n" + &write(5, "SET x 2") + snapshots + &write(12, "SET x 3");
    // Of 27 entries, S3 has the first ten, and the others the last twelve. Four are listed.
    assert_eq!(spell(&script, 4, None)[0], "+18 more");
}

#[test]
fn a_lost_entry_and_a_change_of_members_say_so() {
    let lost = "break majority-commits\npartition S1 | S2 S3\nSET x 1 @S1\nsettle\ntimeout S2\nsettle\nheal\nbeat S2\nsettle\n";
    assert_eq!(spell(&(lost.to_owned() + &write(9, "SET y 2 @S2")), 1, None)[1], "2 x = 1 lost");
    assert_eq!(
        spell(&(write(19, "SET y 2") + "remove S3\nsettle"), 1, None)[1],
        "21 S3 leaves (members change)"
    );
}

#[test]
fn an_entry_is_saved_in_both_wordings_whatever_its_server_knows() {
    let script = write(30, "SET x 1") + "kill S3\n";
    for has_paper_words in [false, true] {
        let table = lay_out(&script, Room { has_knowledge: true, ..room(LAPTOP, has_paper_words) });
        assert!(table.rows().all(|row| row.saved == [(Index(1), Index(31))]));
        assert_eq!(
            Vec::from_iter(table.rows().map(|row| row.pointers.commit)),
            [Some(Index(31)), Some(Index(30)), None]
        );
    }
}

#[test]
fn an_entry_stays_in_its_column_until_the_next_write() {
    for writes in [1, 4, 7, 20] {
        let appended = write(writes, "SET x 1") + "SET y 2\ndeliver c1 -> S1\n";
        let later =
            ["", "deliver S1 -> S2", "settle", "settle\nbeat S1\nsettle", "kill S1", "partition S1 | S2 S3"];
        let tables = later.map(|later| lay_out(&format!("{appended}{later}"), room(LAPTOP, true)));
        assert!(
            tables.iter().all(|it| (&it.columns, it.margins) == (&tables[0].columns, tables[0].margins)),
            "{writes}"
        );
    }
}

#[test]
fn the_list_leaves_to_commands_what_that_shows() {
    let script = write(20, "SET x 1") + "remove S3\nsettle";
    let table = lay_out(&script, Room { omits_commands: true, ..room(LAPTOP, false) });
    let Listing { lines, omission, .. } = table.list_entries(8, LAPTOP, None);
    assert_eq!((Vec::from_iter(lines.iter().map(|line| line.index.0)), &*omission), (vec![22], ""));
}

#[test]
fn neither_a_write_nor_a_command_nor_a_lagging_server_changes_the_columns() {
    let long = write(20, "SET x 1");
    let changes = [
        write(1, "SET a/very/long/key/that/fits/nowhere \"and a long value\""),
        format!("kill S3\n{}", write(9, "SET x 2")),
        format!("snapshot S1\nsnapshot S2\nsnapshot S3\n{}", write(1, "SET x 2")),
        add_terms(22, 1),
    ];
    let first = cluster(&format!("{ELECTED}{long}"));
    for change in changes {
        let second = cluster(&format!("{ELECTED}{long}{change}"));
        for room in [room(PHONE, false), room(PHONE, true), room(LAPTOP, false), room(LAPTOP, true)] {
            let [before, after] = [&first, &second].map(|cluster| LogTable::of(cluster, room));
            assert_eq!(
                (list_widths(&before), before.margins),
                (list_widths(&after), after.margins),
                "{change}"
            );
        }
    }
}

#[test]
fn every_index_has_one_place_in_any_room() {
    let cluster = cluster(&format!("{ELECTED}{}", add_terms(11, 2)));
    for letters in 0..120 {
        for focus in [None, Some(Index(1)), Some(Index(17))] {
            let table = LogTable::of(&cluster, Room { focus, ..room(letters, letters % 2 == 0) });
            let indexes = table.columns.iter().flat_map(|column| column.first().0..=column.index.0);
            assert!(indexes.eq(1..=34), "{letters}");
            assert!(letters < 24 || table.letters() <= letters, "{letters}");
            let has_box = |index| table.columns.iter().any(|it| it.index == index && !it.is_past());
            assert!(focus.is_none_or(has_box), "{letters}");
            let is_found = |index| table.find_index(table.locate(index) - 1) == index;
            assert!(letters < 24 || (1..=34).map(Index).all(is_found), "{letters}");
        }
    }
}

#[test]
fn the_past_names_its_latest_terms_and_merges_the_others() {
    let lines = add_terms(21, 2);
    let table = lay_out(&format!("{lines}beat S2\nsettle"), room(PHONE, true));
    assert_eq!(list_texts(&table.groups[0].rows[0]), ["t1–18", "19", "20", "21"]);
    let table = lay_out(&format!("{lines}beat S2\nsettle"), room(LAPTOP, false));
    assert_eq!(list_texts(&table.groups[0].rows[0]), ["terms 1–19", "t20"]);
}

#[test]
fn a_log_that_ends_in_the_past_says_where_and_a_snapshot_what_it_covers() {
    let lines =
        format!("{}kill S3\n{}snapshot S1\n{}", add_terms(1, 2), write(21, "SET x 2"), write(2, "SET x 1"));
    let table = lay_out(&lines, room(PHONE, false));
    let rows = &table.groups[0].rows;
    assert_eq!(Vec::from_iter(rows.iter().map(|row| &*row.end_note)), ["", "", "ends at entry 4, term 2"]);
    assert_eq!(list_texts(&rows[0]), ["snapshot 1–24"]);
    assert_eq!(table.groups[0].saved_to, Index(27));
}

#[test]
fn the_first_entries_that_differ_keep_their_boxes() {
    let split = format!(
        "{}partition S1 | S2 S3\n{}timeout S2\nsettle\n{}",
        write(14, "SET x 1"),
        write(1, "c2: SET x 2 @S1"),
        write(20, "SET x 3 @S2")
    );
    for lines in [split.clone(), split + "snapshot S2\nsnapshot S3"] {
        let table = lay_out(&lines, room(PHONE, false));
        assert_eq!(name_columns(&table), "1–15 16 17–34 35 36");
        assert_eq!(Vec::from_iter(table.rows().map(|row| row.conflict)), [Some(Index(16)), None, None]);
    }
}

#[test]
fn different_entries_of_one_index_and_term_look_different() {
    let lines = "break majority-elects majority-commits\nset timers=off fsync=0ms\npartition S1 | S2 | S3\ntimeout S1\n\
                 timeout S2\nc1: SET deploy/version v2.14.1 @S1\nc2: SET deploy/version v2.14.2 @S2\nsettle";
    let faces = |letters| {
        let table = LogTable::of(&cluster(lines), room(letters, false));
        let face = |row: &LogLine| match &row.cells[1] {
            LogCell::Entry { face: Face { term, label: Label::Words(words) }, .. } => {
                Some(format!("{term}|{words}"))
            }
            LogCell::Entry { face, .. } => Some(face.term.clone()),
            LogCell::Missing | LogCell::InSnapshot | LogCell::Past { .. } => None,
        };
        Vec::from_iter(table.rows().filter_map(face))
    };
    assert_eq!(faces(LAPTOP), ["t1|deploy/version = v2.14.1", "t1|deploy/version = v2.14.2"]);
    assert_eq!(faces(40), ["t1", "t1'"]);
}

#[test]
fn the_boxes_stay_in_place_while_the_focus_moves_among_them() {
    let lines = write(40, "SET x 1");
    let around =
        |index| name_columns(&lay_out(&lines, Room { focus: Some(Index(index)), ..room(LAPTOP, false) }));
    assert_eq!([around(8), around(14)], ["1–7 8 9 10 11 12 13 14 15–41"; 2]);
    assert_eq!(around(38), "1–34 35 36 37 38 39 40 41");
}

#[test]
fn more_room_shows_more_entries() {
    let cluster = cluster(&format!("{ELECTED}{}", write(40, "SET x 1")));
    for has_paper_words in [false, true] {
        let counts = [PHONE, LAPTOP, MONITOR]
            .map(|it| LogTable::of(&cluster, room(it, has_paper_words)).columns.len());
        assert!(counts[0] < counts[1] && counts[1] < counts[2], "{counts:?}");
    }
}

#[test]
fn a_projector_gives_each_of_twelve_entries_a_box_and_shows_next_index() {
    let room = Room { purpose: Purpose::Explanation, has_numbers: true, ..room(PROJECTOR, true) };
    let table = lay_out(&add_terms(1, 10), room);
    assert_eq!((table.columns.len(), table.margins.numbers), (12, 1));
    assert_eq!(lay_out(&add_terms(11, 0), room).columns.len(), 12, "terms of two digits");
}

#[test]
fn an_entry_that_replaced_a_lost_one_does_not_differ_from_the_leaders_snapshot() {
    let lines = "break majority-commits\npartition S1 | S2 S3\nSET x 1 @S1\nsettle\ntimeout S2\nsettle\nheal\nbeat S2\nsettle\nsnapshot S2\nsettle";
    let table = lay_out(lines, room(LAPTOP, false));
    assert_eq!(table.lost.iter().flatten().count(), 1);
    assert_eq!(Vec::from_iter(table.rows().map(|row| row.conflict)), [None; 3]);
}

#[test]
fn an_old_leader_has_no_match_index_of_the_leader_behind_the_wall() {
    let table = lay_out("partition S1 | S2 S3\ntimeout S2\nsettle", room(LAPTOP, true));
    let matched = table.rows().map(|row| row.pointers.matched.map(|index| index.0));
    assert_eq!(Vec::from_iter(matched), [None, None, Some(2)]);
}

#[test]
fn a_given_entry_has_no_flag_where_leaders_write_no_empty_entry() {
    for (noop, label) in [("on", Label::Flag), ("off", Label::Blank)] {
        let table =
            LogTable::of(&cluster(&format!("set noop={noop}\ngiven S1 term=2 log=1,2")), room(LAPTOP, true));
        let cell = &table.rows().next().unwrap().cells[1];
        assert!(matches!(cell, LogCell::Entry { face, .. } if face.label == label), "{cell:?}");
    }
}

#[test]
fn a_long_command_breaks_at_a_space_unless_that_takes_a_further_row() {
    let table = lay_out(&write(9, "SET user:42:email alice@example.com"), room(LAPTOP, false));
    let line = table.lines.iter().find(|line| line.index == Index(2)).unwrap();
    assert_eq!(line.break_at_spaces(60, ""), "user:42:email = alice@example.com");
    assert_eq!(line.break_at_spaces(36, ""), "user:42:email =\nalice@example.com");
    assert_eq!(line.break_at_spaces(24, ""), "user:42:email = alice@example.com");
}

#[test]
fn a_new_leaders_entry_names_the_key_that_expires_with_it() {
    let script =
        "SET lock me TTL 1s\nsettle\nrun 2s\ntimeout S2\nsettle\n".to_owned() + &write(9, "SET y 2 @S2");
    let lines = spell(&script, 1, Some((ServerId(2), Index(3))));
    assert_eq!(lines[1], "3 new leader’s entry: lock expires");
}
