use proptest::prelude::*;

use super::*;
use crate::raft::Micros;
use crate::recording::Author;
use crate::recording::link::{Link, LinkError, check_size};
use crate::script::random;

const FILE: &str = r#"# A run of Raftarium, left at 900000 us, speed 2, 2 statements
# Core 5
# Format 2
# No stop after: 7
# A comment of the visitor's
# Waiting in branch 0: at 1500ms add S4 # pressed
# Waiting in branch 1: at 900ms SET y "a # b" # typed text="set y \"a # b\""
# Branch 0, left at 900000 us of 2000000 us: Main
#| # Core 5
#| cluster 3
#| seed 1
#| at 1s/0 SET x 1 @S1 # typed waited=12ms
#| at 2s
# Branch 1 from 0 at 862000 us, open: kill S1
# What if: branch 1
cluster 3
seed 1
at 862ms/0 kill S1 # typed text="crash s1, s2"
at 862ms/1 kill S2 # typed continues
at 1500ms
"#;

fn through_link(run: &SavedRun) -> Result<SavedRun, LinkError> {
    Link::decode(&Link { run: run.clone(), ..Link::default() }.encode()).map(|link| link.run)
}

#[test]
fn a_file_is_read_and_written_back_unchanged() {
    let run = SavedRun::from_file(FILE).unwrap();
    assert_eq!((run.open_id(), run.count_other_branches(), run.count_waiting()), (1, 1, 2));
    assert_eq!(run.open.waiting[0].line.text.as_deref(), Some("set y \"a # b\""));
    assert_eq!(run.open.waiting[0].entered_at, Time(900_000));
    let main = run.branches[0].content.as_ref().unwrap();
    assert_eq!(main.recording.acts.last().unwrap().line.waited, Micros(12_000));
    assert_eq!(run.to_file(), FILE);
}

#[test]
fn a_link_holds_all_but_the_speed_and_the_comments_that_the_page_does_not_show() {
    let run = through_link(&SavedRun::from_file(FILE).unwrap()).unwrap();
    let file = SavedRun { speed: Some(2), ..run }.to_file();
    assert_eq!(file, FILE.replace("# A comment of the visitor's\n", ""));
}

#[test]
fn only_a_link_that_an_older_page_would_open_in_part_has_version_3() {
    let mut link = Link { run: SavedRun::from_file(FILE).unwrap(), ..Link::default() };
    let version = |link: &Link| {
        use base64::Engine;
        base64::engine::general_purpose::URL_SAFE_NO_PAD.decode(&link.encode()["#run=".len()..]).unwrap()[0]
    };
    assert_eq!(version(&link), 3);
    link.run.branches.clear();
    assert_eq!(version(&link), 3);
    assert_eq!(through_link(&link.run).unwrap().open.waiting, link.run.open.waiting);
    link.run.open.waiting.clear();
    assert_eq!(version(&link), 1);
}

#[test]
fn a_part_that_cannot_be_read_refuses_the_run() {
    for (right, wrong) in [
        ("# Format 2", "# Format 3"),
        ("at 1500ms add S4", "at 1500ms frob S4"),
        ("Branch 0, left at 900000 us of 2000000 us", "Branch 0, open"),
        ("Branch 1 from", "Branch 0 from"),
        ("#| seed 1", "#| sown 1"),
    ] {
        let read = SavedRun::from_file(&FILE.replace(right, wrong));
        assert!(matches!(read, Err(LoadError::Newer(_))), "{wrong}: {read:?}");
    }
    let own = SavedRun::from_file(
        "# Format 3\n# Branch 1\n# Waiting in branch 0: Godot\nat 1s/0 heal # page 7\nat 2s\n",
    );
    assert_eq!(own.unwrap().open.recording.acts.last().unwrap().line, CommandLine::default());
}

#[test]
fn the_content_has_the_lines_and_the_waiting_commands_whichever_branch_is_open() {
    let mut run = SavedRun::from_file(FILE).unwrap();
    let main = run.branches[0].content.take().unwrap();
    run.branches[1].content = Some(std::mem::replace(&mut run.open, main));
    assert_eq!(list_content(&run.to_file()), list_content(FILE));
    for (old, new) in [("add S4", "add S5"), ("crash s1", "crash S1")] {
        assert_ne!(list_content(&FILE.replace(old, new)), list_content(FILE), "{old}");
    }
}

#[test]
fn a_link_has_at_most_200_branches_and_its_size_counts_all_parts() {
    let check = |run: &SavedRun| check_size(&Link { run: run.clone(), ..Link::default() }.encode()).is_ok();
    let mut run = SavedRun::from_file(FILE).unwrap();
    let other = run.branches[0].clone();
    run.branches.extend((2..200).map(|id| BranchEntry { id, ..other.clone() }));
    assert!(check(&run));
    run.branches.push(BranchEntry { id: 200, ..other });
    assert_eq!(through_link(&run), Err(LinkError::TooLarge));
    assert_eq!(SavedRun::from_file(&run.to_file()).unwrap().branches.len(), 201);
    run.branches.clear();
    run.open.waiting[0].line.text = Some("x".repeat(1 << 20));
    assert!(!check(&run));
}

#[test]
fn a_run_that_goes_on_keeps_its_lines_branches_and_waiting_commands() {
    let mut run = SavedRun::from_file(FILE).unwrap();
    let script = run.open.recording.to_script(run.open.end) + "at 2s/0 heal\nat 2s\n";
    let (recording, end) = Recording::from_script(&script).unwrap();
    run.continue_with(SavedBranch::new(recording, end, Origin::current()));
    let expected = FILE.replace("900000 us, speed 2, 2", "2000000 us, speed 2, 3");
    assert_eq!(run.to_file(), expected.replace("continues\nat 1500ms\n", "continues\nat 2s/0 heal\nat 2s\n"));
}

fn any_line() -> impl Strategy<Value = CommandLine> {
    let author = prop::sample::select(vec![Author::Script, Author::Typed, Author::Pressed, Author::Page]);
    let text = prop::option::of("(?s).{0,12}|[ #\"'\\\\\n\r;={}“”a]{0,12}");
    (author, text, 0..3_000_u64, any::<bool>()).prop_map(|(author, text, waited, continues)| CommandLine {
        author,
        text,
        waited: Micros(waited),
        turn: (waited % 2 == 0).then_some(crate::recording::Turn { after: 3, number: waited as u32 }),
        continues,
    })
}

proptest! {
    #[test]
    fn any_line_of_any_statement_round_trips(statement in random::statement(), line in any_line()) {
        let act = Timed { at: Time(7), nth: 0, statement: statement.clone(), line: line.clone() };
        let text = format!("{}{}", crate::recording::timed_line(&act), line.write_comment());
        prop_assert_eq!(crate::script::parse_line(&text), Ok(Some(crate::recording::timed_line(&act))));
        prop_assert_eq!(&CommandLine::read_comment(&text), &line);

        let waiting = vec![WaitingCommand { statement, line, entered_at: Time(7) }];
        let run = SavedRun::from(SavedBranch { waiting, ..SavedBranch::new(Recording::default(), Time(9), Origin::current()) });
        prop_assert_eq!(SavedRun::from_file(&run.to_file()), Ok(run.clone()));
        prop_assert_eq!(through_link(&run), Ok(run));
    }
}
