//! The log and the data in chosen situations.

use super::data::{Data, DataLine, Sight};
use super::log::{Label, LogCell, LogLine, LogTable, Note, Purpose, Room, list_notes};
use super::pointing::Pointing;
use super::tallies::Tallies;
use super::tests::cluster;
use crate::check::Invariant;
use crate::raft::Index;
use crate::sim::cluster::Cluster;

const ELECTED: &str = "set timers=off fsync=0ms\ntimeout S1\nsettle";
/// Lets the followers hear what is saved.
const HEARD: &str = "settle\nbeat S1\nsettle";
const ROOM: Room = Room {
    letters: 60,
    rows: 12,
    focus: None,
    purpose: Purpose::Play,
    is_bare: false,
    is_quiz: false,
    has_paper_words: false,
    has_terms: false,
    has_discs: false,
    is_wide: false,
    has_numbers: false,
    has_knowledge: false,
    omits_commands: false,
};

fn after(lines: &str) -> Cluster {
    cluster(&format!("{ELECTED}\n{lines}"))
}

/// Returns the verdict, and the lines as `x=1 (old value) S2 S3`.
fn data(cluster: &Cluster, sight: &Sight) -> Vec<String> {
    let data = Data::of(cluster, false, sight);
    let print = |line: DataLine| {
        let holders: String = line.holders.iter().map(|id| format!(" {id}")).collect();
        format!(
            "{}={} ({}){holders}",
            String::from_utf8_lossy(&line.key),
            line.value.unwrap_or_default(),
            line.remark
        )
    };
    [data.verdict].into_iter().chain(data.lines.into_iter().map(print)).collect()
}

fn lines(lines: usize) -> Sight {
    Sight { lines, ..Sight::default() }
}

/// Returns the rows, with `s`tored, `c`ommitted or `a`pplied after each label, and the counts of each group.
fn log(cluster: &Cluster, room: Room) -> Vec<String> {
    let cell = |cell: &LogCell| match cell {
        LogCell::Entry { label, status, .. } => {
            let words = if let Label::Words(words) = label { words } else { "" };
            format!(" [{words}]{}", &status.name()[..1])
        }
        LogCell::Past { .. } => " ~".into(),
        LogCell::Missing => " .".into(),
        LogCell::InSnapshot => " #".into(),
    };
    let row = |row: &LogLine| {
        let servers: String = row.servers.iter().map(ToString::to_string).collect();
        format!("{servers}{}", row.cells.iter().map(cell).collect::<String>())
    };
    let notes = list_notes(cluster, &Tallies::of(cluster, &[]).counts, None);
    let mut lines = Vec::new();
    for group in LogTable::of(cluster, room).groups {
        let own = notes.iter().filter(|note| group.rows.iter().any(|row| row.servers.contains(&note.server)));
        lines.extend(group.rows.iter().map(row));
        lines.push(format!("{} saved; {}", group.saved_to, own.map(Note::describe).collect::<String>()));
    }
    lines
}

#[test]
fn a_value_is_listed_once_with_its_holders_and_new_keys_come_first() {
    let cluster = after(&format!("SET x 1\nSSET likes b a\nHSET pet kind:cat\nSET x 2\n{HEARD}"));
    let expected = [
        "All three agree",
        "pet=kind → cat (hash, 1 field) S1 S2 S3",
        "likes=a, b (set, 2 members) S1 S2 S3",
        "x=2 () S1 S2 S3",
    ];
    assert_eq!(data(&cluster, &lines(9)), expected);
}

#[test]
fn a_client_stands_beside_its_entry() {
    let cluster = after(
        "SET x A\nsettle\npartition S1 | S2 S3\ntimeout S2\nsettle\nc1: SET x B @S1\nc2: SET x C @S2\nsettle",
    );
    let counts = Tallies::of(&cluster, &[]).counts;
    let print = |pointing| {
        Vec::from_iter(
            list_notes(&cluster, &counts, pointing)
                .iter()
                .map(|it| format!("{} {}", it.server, it.describe())),
        )
    };
    let count = "can’t save x = B: 1 receipt, needs 2";
    assert_eq!(print(None), [format!("S1 {count}")]);
    assert_eq!(print(Some(&Pointing::default())), [format!("S1 c1 waits; {count}"), "S2 c2 got OK".into()]);
}

#[test]
fn servers_that_lag_say_why_beside_their_names() {
    let script = format!("{ELECTED}\nSET y 1\nSET x 1\n{HEARD}\npartition S1 S2 S3 | S4 S5\nSET x 2\nsettle");
    let cluster = crate::fixture::play_lines(5, script.lines()).checked().cluster.clone();
    let data = Data::of(&cluster, false, &Sight { is_latest_first: true, names_lag: true, ..lines(9) });
    let print = |line| {
        Vec::from_iter(data.name_holders(line).iter().map(|(names, why)| format!("{names} {why}"))).join("; ")
    };
    assert_eq!(
        Vec::from_iter(data.lines.iter().map(print)),
        ["S1 ", "S2, S3 have yet to apply; S4, S5 are behind", ""]
    );
}

#[test]
fn a_value_that_another_leader_wrote_is_not_old() {
    let cluster = after(
        "break majority-commits\npartition S1 | S2 S3\ntimeout S2\nsettle\nSET y 1 @S2\nSET x 2 @S2\nsettle\nc2: SET x 3 @S1\nsettle",
    );
    let data = Data::of(&cluster, true, &lines(9));
    let newest_write = data.lines.iter().find(|line| line.value.as_deref() == Some("3")).unwrap();
    assert_eq!(newest_write.remark, "other value");
}

/// Lets S1 and S2 both lead and save, each on its own side.
const RIVALS: &str = "break majority-commits\npartition S1 | S2 S3\ntimeout S2\nsettle";

#[test]
fn a_key_that_only_one_of_two_leaders_wrote_has_one_plain_line() {
    let cluster = after(&format!("{RIVALS}\nSET y 1 @S2\nsettle\nbeat S2\nsettle\nc2: SET x 3 @S1\nsettle"));
    assert_eq!(data(&cluster, &lines(9))[1..], ["y=1 () S2 S3", "x=3 () S1"]);
    assert!(Data::of(&cluster, true, &lines(9)).lines.iter().all(|line| !line.is_old));
}

#[test]
fn equal_values_with_different_deadlines_say_so() {
    let cluster = after(&format!(
        "{RIVALS}\nSET a 1 TTL 9s @S2\nsettle\nbeat S2\nsettle\nc2: SET a 1 TTL 5s @S1\nsettle"
    ));
    let remarks = Data::of(&cluster, true, &lines(9)).lines.into_iter().map(|line| line.remark);
    assert_eq!(Vec::from_iter(remarks), ["9 s left", "other deadline, 5 s left"]);
}

#[test]
fn old_and_deleted_values_get_a_line_of_their_own() {
    let cluster = after(&format!("SET x 1\nSET y 1\n{HEARD}\npartition S1 S2 | S3\nSET x 2\nDEL y\n{HEARD}"));
    let expected = [
        "S3 is two writes behind",
        "y= (deleted) S1 S2",
        "y=1 (old value) S3",
        "x=2 () S1 S2",
        "x=1 (old value) S3",
    ];
    assert_eq!(data(&cluster, &lines(9)), expected);
}

#[test]
fn the_verdict_counts_only_writes_and_only_servers_that_are_up() {
    let verdict = |lines: &str| data(&after(lines), &Sight::default()).remove(0);
    assert_eq!(verdict(""), "All three agree", "a no-op is no write");
    assert_eq!(verdict("SET x 1\nsettle"), "S2 and S3 have one write to apply");
    assert_eq!(verdict(&format!("kill S3\nSET x 1\n{HEARD}")), "The two that are up agree");
    assert_eq!(verdict("kill S2\nkill S3"), "S1 holds no data");
    assert_eq!(verdict("SET x 1\nsettle\nkill S2\nkill S3"), "Only S1 is up");
    let missed = "SET x 1\nsettle\nkill S3\nSET x 2\nsettle\nstart S3";
    assert_eq!(verdict(missed), "S3 is one write behind; S2 has yet to apply", "S3's log has x = 1");
    let restarted = "SET x 1\nsettle\nkill S1\nstart S1";
    assert_eq!(verdict(restarted), "3 servers have one write to apply");
}

#[test]
fn other_data_at_the_same_index_is_a_disagreement() {
    let lines = "break majority-elects majority-commits\nset timers=off fsync=0ms\npartition S1 | S2 | S3\n\
                 timeout S1\ntimeout S2\nc1: SET x 1 @S1\nc2: SET x 2 @S2\nsettle";
    assert_eq!(Data::of(&cluster(lines), true, &Sight::default()).verdict, "S1 and S2 disagree");
}

#[test]
fn of_many_keys_those_that_differ_are_shown_and_any_can_be_found() {
    let writes: String = (0..200).map(|n| format!("SET k{n:03} {n}\nsettle\n")).collect();
    let cluster = after(&format!("{writes}{HEARD}\npartition S1 S2 | S3\nSET k100 new\n{HEARD}"));
    let expected =
        ["S3 is one write behind", "k100=new () S1 S2", "k100=100 (old value) S3", "k199=199 () S1 S2 S3"];
    assert_eq!(data(&cluster, &lines(3)), expected);
    assert_eq!(data(&cluster, &Sight { prefix: "k099".into(), ..lines(3) })[1..], ["k099=99 () S1 S2 S3"]);
    let Data { key_count, has_more, .. } = Data::of(&cluster, false, &lines(3));
    assert_eq!((key_count, has_more), (200, true));
}

#[test]
fn a_time_to_live_counts_down_and_then_says_what_the_key_waits_for() {
    for (later, remark) in [
        ("", "2 s left"),
        ("run 1500ms", "500 ms left"),
        ("run 1500ms\nkill S1", "500 ms left"),
        ("run 2s", "expires with the next write"),
        ("run 2s\nreal propose S1 ggI", "time is up, expiring now"),
        ("run 2s\nkill S1", "can't expire without a leader"),
        ("run 2s\nkill S2\nkill S3", "can't expire without a majority"),
    ] {
        let cluster = after(&format!("SET code 42 TTL 2s\n{HEARD}\n{later}"));
        assert_eq!(Data::of(&cluster, false, &lines(1)).lines[0].remark, remark, "{later}");
    }
}

#[test]
fn a_commit_that_the_newest_log_lacks_is_no_expiry() {
    let script = r#"
        given S1 term=2 log="1:SET x 1"
        given S2 log="2:SET x 2"
        given S3 term=2
        set timers=off fsync=0ms noop=off
        partition S1 S3 | S2
        break commit-own-term
        timeout S1
        settle
        mend commit-own-term"#;
    assert_eq!(data(&cluster(script), &lines(1))[0], "S2 and S3 are one write behind");
}

#[test]
fn an_expiry_is_neither_a_write_nor_a_deletion() {
    let listed = |later: &str| data(&after(&format!("SET a 1 TTL 2s\n{HEARD}\n{later}\nsettle")), &lines(9));
    let expected =
        ["S2 and S3 still have an expired key", "a= (expired) S1", "a=1 (old value, time is up) S2 S3"];
    assert_eq!(listed("run 2s\nreal propose S1 ggI"), expected);
    assert_eq!(listed("run 2s\nSET b 1")[0], "S2 and S3 have one write to apply");
    assert_eq!(listed("partition S1 S2 | S3\nDEL a\nrun 3s\nSET b 1")[2], "a= (deleted) S1 S2");
}

/// Returns the lines after three writes, of which S3 has applied the first, S2 two, and S1 all.
fn list_versions([first, second, third]: [&str; 3]) -> Vec<String> {
    let script = format!("{first}\n{HEARD}\npartition S1 S2 | S3\n{second}\n{HEARD}\n{third}\nsettle");
    data(&after(&script), &lines(9)).split_off(1)
}

#[test]
fn long_hashes_and_sets_show_the_items_that_differ() {
    // After a snapshot, the log no longer says which items were written.
    for last in ["", "snapshot S1\nsnapshot S2"] {
        let hashes = list_versions(["HSET db host:pg-1.internal port:5432", "HSET db port:6432", last]);
        assert_eq!(
            hashes,
            ["db=port → 6432, … (hash, 2 fields) S1 S2", "db=port → 5432, … (old value, hash, 2 fields) S3"]
        );
        let sets = list_versions(["SSET s ada barbara edsger grace", "SDEL s grace", last]);
        let expected = [
            "s=ada, barbara, edsger (without grace, set, 3 members) S1 S2",
            "s=grace, … (old value, set, 4 members) S3",
        ];
        assert_eq!(sets, expected);
    }
}

#[test]
fn three_long_texts_show_each_place_where_two_of_them_differ() {
    let filler = "é".repeat(150);
    let writes = [(1, 1), (2, 1), (2, 2)].map(|(a, b)| format!("SET t \"{filler}{a}{filler}{b}\""));
    let expected = [
        "t=…éééé2ééééé…éééé2 () S1",
        "t=…éééé2ééééé…éééé1 (old value) S2",
        "t=…éééé1ééééé…éééé1 (old value) S3",
    ];
    assert_eq!(list_versions(writes.each_ref().map(String::as_str)), expected);
}

#[test]
fn the_key_that_was_just_changed_can_come_first_even_if_others_differ() {
    let cluster = after(&format!(
        "SET a 1\nSET b 1\n{HEARD}\npartition S1 S2 | S3\nSET a 2\nSET b 2\nSET a 1\n{HEARD}"
    ));
    assert_eq!(data(&cluster, &Sight { is_latest_first: true, ..lines(9) })[1], "a=1 () S1 S2 S3");
}

#[test]
fn a_snapshot_keeps_the_order_of_the_keys() {
    let writes = "SET m 1\nsettle\nSET z 1\nsettle\nSET a 1\nsettle\nbeat S1\nsettle\nsnapshot S1\nsnapshot S2\nsnapshot S3";
    let data = Data::of(&after(writes), false, &Sight { is_latest_first: true, ..lines(9) });
    assert_eq!(data.keys(), [b"a", b"z", b"m"]);
}

#[test]
fn different_values_are_whole_where_they_have_room() {
    let cluster = after(
        "SET url postgres://primary.internal:5432\nsettle\nbeat S1\nsettle\npartition S1 S2 | S3\n\
         SET url postgres://replica.internal:6432\nsettle",
    );
    let values = |whole_letters| {
        let data = Data::of(&cluster, false, &Sight { whole_letters, ..lines(9) });
        Vec::from_iter(data.lines.into_iter().filter_map(|line| line.value))
    };
    assert_eq!(values(32), ["postgres://replica.internal:6432", "postgres://primary.internal:5432"]);
    assert!(values(31).iter().all(|value| value.contains('…')));
}

#[test]
fn a_key_whose_time_is_up_comes_before_newer_keys() {
    let cluster = after(&format!("SET a 1 TTL 1s\nSET b 1\nSET c 1\n{HEARD}\nrun 1s"));
    let data = Data::of(&cluster, false, &Sight { is_latest_first: true, ..lines(9) });
    assert_eq!(data.keys(), [b"c", b"a", b"b"]);
}

#[test]
fn copies_do_not_save_a_write_but_receipts_do() {
    let copied = "SET x 1\ndeliver c1 -> S1\ndeliver S1 -> S2\ndeliver S1 -> S3";
    let expected =
        ["S1 []a [x = 1]s", "S2 []a [x = 1]s", "S3 []a [x = 1]s", "1 saved; x = 1: 1 receipt, needs 2"];
    assert_eq!(log(&after(copied), ROOM), expected);
    let expected = ["S1 []a [x = 1]a", "S2 []a [x = 1]c", "S3 []a [x = 1]c", "2 saved; "];
    assert_eq!(log(&after(&format!("{copied}\ndeliver S2 -> S1")), ROOM), expected);
}

#[test]
fn a_doomed_entry_does_not_shorten_what_is_saved() {
    let cluster = after("partition S1 | S2 S3\nSET x 1\nsettle\ntimeout S2\nsettle\nheal");
    let expected =
        ["S1 []a [x = 1]s", "S2 []a []a", "S3 []c []c", "2 saved; can’t save x = 1: 1 receipt, needs 2"];
    assert_eq!(log(&cluster, ROOM), expected);
}

#[test]
fn a_repeat_and_its_original_show_their_commands_before_a_later_entry() {
    let cluster = after("INCR visits @S1\nduplicate c1 -> S1\nsettle\nSET greeting hello\nsettle");
    for letters in 43..=50 {
        let table =
            LogTable::of(&cluster, Room { letters, has_terms: true, purpose: Purpose::Explanation, ..ROOM });
        let lines = table.list_entries(2, letters, None).lines;
        assert_eq!(Vec::from_iter(lines.iter().map(|line| line.index.0)), [2, 3], "{letters}");
        assert_eq!(lines[1].remark, "(repeats 2)");
    }
}

#[test]
fn equal_logs_share_a_row_when_rows_are_short() {
    let cluster = after(&format!("SET x 1\n{HEARD}"));
    assert_eq!(
        log(&cluster, Room { rows: 2, ..ROOM }),
        ["S1 []a [x = 1]a", "S2S3 []a [x = 1]a", "2 saved; "]
    );
}

#[test]
fn the_papers_words_mark_the_three_indexes() {
    let cluster = after("kill S3\nSET x 1\nsettle");
    let pointers = |has_paper_words| {
        let rows = LogTable::of(&cluster, Room { has_paper_words, ..ROOM }).groups.remove(0).rows;
        let indexes = rows.iter().map(|row| [row.pointers.commit, row.pointers.matched, row.pointers.next]);
        indexes.map(|row| row.map(|index| index.map(|it| it.0))).collect::<Vec<_>>()
    };
    assert_eq!(pointers(true)[..2], [[Some(2), None, None], [Some(1), Some(2), Some(3)]]);
    assert_eq!(pointers(true)[2][..2], [None, Some(1)]);
    assert_eq!(pointers(false), [[None; 3]; 3]);
}

#[test]
fn a_change_of_members_is_named() {
    let cluster = after("add S4\nsettle\nbeat S1\nsettle\nremove S2\nsettle\nbeat S1\nsettle");
    let row = log(&cluster, Room { letters: 99, ..ROOM }).remove(0);
    assert_eq!(row, "S1 []a [S4 joins]a [S4 may vote]a [S2 leaves]a");
}

#[test]
fn a_change_of_members_reads_the_same_in_the_log_of_the_new_server() {
    let rows = log(&after(&format!("add S4\n{HEARD}\n{HEARD}\n{HEARD}")), ROOM);
    assert_eq!(rows[3], "S4 []a [S4 joins]a [S4 may vote]a");
    assert_eq!(rows[0][2..], rows[3][2..]);
}

#[test]
fn a_joint_configuration_names_both_groups() {
    let cluster = after("set changes=book membership=joint\nreconfigure S2 S3");
    assert_eq!(log(&cluster, ROOM)[0], "S1 []a [S1–3 → S2,3]s");
    assert_eq!(log(&cluster, ROOM)[3], "1 saved; entry 2: needs old and new voters");
}

#[test]
fn only_a_leader_that_is_not_overtaken_has_conflicts() {
    let conflicts = |lines: &str| {
        let cluster =
            after(&format!("partition S1 | S2 S3\nSET x 1 @S1\nsettle\ntimeout S2\nsettle\n{lines}"));
        let rows = LogTable::of(&cluster, ROOM).groups.into_iter().flat_map(|group| group.rows);
        rows.map(|row| row.conflict).collect::<Vec<_>>()
    };
    assert_eq!(conflicts(""), [Some(Index(2)), None, None]);
    assert_eq!(conflicts("kill S2"), [None; 3]);
}

#[test]
fn only_the_earlier_of_two_leaders_is_old_and_no_question_is_given_away() {
    let cluster = after("partition S1 | S2 S3\ntimeout S2\nsettle");
    let roles = |is_quiz| {
        let groups = LogTable::of(&cluster, Room { is_quiz, ..ROOM }).groups;
        groups.into_iter().flat_map(|group| group.rows).map(|row| row.role).collect::<Vec<_>>()
    };
    assert_eq!(roles(false), ["old leader", "leader", ""]);
    assert_eq!(roles(true), ["leader", "leader", ""]);
}

#[test]
fn a_saved_value_stays_listed_when_all_who_applied_it_have_crashed() {
    for compaction in ["", "snapshot S1\nsnapshot S2\nsnapshot S3"] {
        let crash = format!("SET x 1\nSET y 7\n{HEARD}\n{compaction}\nINCR x\nsettle\nkill S1");
        let listed = |script: &str, sight: &Sight| {
            let mut listed = data(&after(script), sight).split_off(1);
            listed.sort();
            listed
        };
        let expected = ["x=1 (old value) S2 S3", "x=2 (saved, but only in the log)", "y=7 () S2 S3"];
        assert_eq!(listed(&crash, &lines(9)), expected);
        assert_eq!(listed(&crash, &Sight { is_quiz: true, ..lines(9) }), ["x=1 () S2 S3", "y=7 () S2 S3"]);
        let expected = ["x=2 (saved, but only in the log)", "y=7 (saved, but only in the log)"];
        assert_eq!(listed(&format!("{crash}\nkill S2\nkill S3"), &lines(9)), expected);
    }
}

#[test]
fn a_write_stays_lost_when_another_gets_its_index_and_term() {
    let wipe: String = (1..=3).map(|id| format!("kill S{id}\nwipe S{id}\nstart S{id}\n")).collect();
    let again = format!(
        "break new-disk-new-server\nSET x 1\nsettle\n{wipe}timeout S1\nsettle\nSET y 2\ndeliver c1 -> S1"
    );
    assert_eq!(log(&after(&again), ROOM)[0], "S1 []a [y = 2]s");
    let cluster = after(&format!("{again}\nsettle"));
    assert_eq!(log(&cluster, ROOM)[0], "S1 []a [y = 2]a");
    assert_eq!(super::narrate(&cluster).headline, "x = 1 was saved, and then lost.");
}

#[test]
fn several_lost_writes_are_not_reported_as_one() {
    let cluster = after("kill S3\nSET x 1\nsettle\nSET y 2\nsettle\nkill S1\nkill S2\nwipe S1\nwipe S2");
    assert_eq!(super::narrate(&cluster).headline, "Several saved writes were lost, including y = 2.");
    assert_eq!(data(&cluster, &lines(9))[0], "Saved entries are lost");
}

#[test]
fn an_entry_that_is_the_same_everywhere_is_not_blamed_for_different_data() {
    let script = format!(
        "{ELECTED}\n{RIVALS}\nc2: SET x 3 @S1\nsettle\nSET y 1 @S2\nsettle\nheal\nbeat S2\nsettle\ntimeout S3\nsettle\nbeat S3\nsettle"
    );
    let player = crate::fixture::play(&script);
    let checked = player.checked();
    let violations = checked.witness.violations();
    let at_shared_entry = violations
        .iter()
        .find(|it| it.index == Some(Index(4)) && it.invariant == Invariant::StateMachineSafety)
        .expect("all apply S3's no-op");
    assert_eq!(
        super::harm::describe_violation(&checked.cluster, at_shared_entry, player.events()),
        "S3 and S1 had different data when they reached entry 4."
    );
}

#[test]
fn an_entry_that_overwrites_an_applied_one_is_saved_only_by_its_own_commit_and_never_applied() {
    // The longer run has summarized the overwritten entry.
    for later_writes in [0, 300] {
        let overwrite = format!(
            "break vote-for-fresh-log\nkill S3\n{}kill S2\nstart S3\ntimeout S3\n\
             deliver S3 -> S1\ndeliver S1 -> S3\ndeliver S3 -> S1",
            "SET x 1\nsettle\n".repeat(1 + later_writes)
        );
        let first_row = |lines: &str| {
            log(&after(lines), Room { focus: Some(Index(2)), ..ROOM }).remove(0).replace(" .", "")
        };
        assert_eq!(first_row(&overwrite), "S1 []a []s");
        assert_eq!(first_row(&format!("{overwrite}\nsettle\nkill S3")), "S1 []a []c");
    }
}
