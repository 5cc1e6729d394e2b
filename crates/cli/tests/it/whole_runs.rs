//! Checks that the command line keeps a run's branches, lines and waiting commands.

use raftarium_sim::recording::link::Link;
use raftarium_sim::recording::saved::SavedRun;

use crate::invocation::{raftarium, text};

const FILE: &str = include_str!("../../../../tests/specimens/whole/run.raft");
const LINK: &str = include_str!("../../../../tests/specimens/whole/link.txt");

fn run_command(arguments: &[&str], input: &str) -> String {
    let output = raftarium(arguments, input);
    assert!(output.status.success(), "{arguments:?}: {}", text(&output.stderr));
    text(&output.stdout)
}

/// Returns the lines of a file that a visitor has made, which are all but its header and its digests.
fn list_content(run: SavedRun) -> Vec<String> {
    let file = SavedRun { speed: None, ..run }.to_file();
    file.lines().filter(|line| !line.starts_with("# Core ")).map(String::from).collect()
}

fn find_link(output: &str) -> SavedRun {
    Link::decode(output).unwrap().run
}

#[test]
fn a_file_becomes_a_link_and_a_link_a_file_without_loss() {
    let whole = list_content(SavedRun::from_file(FILE).unwrap());
    for input in [FILE, LINK] {
        assert_eq!(list_content(find_link(&run_command(&["link", "-"], input))), whole);
    }
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("saved.raft");
    let output = run_command(&["repl"], &format!("open {}\nsave {}\nlink\n", LINK.trim(), path.display()));
    assert_eq!(list_content(SavedRun::from_file(&std::fs::read_to_string(path).unwrap()).unwrap()), whole);
    assert_eq!(list_content(find_link(output.lines().last().unwrap())), whole);

    let output = run_command(&["repl"], &format!("open {}\ncase \"next\"\nlink\n", LINK.trim()));
    assert_eq!(find_link(output.lines().last().unwrap()).branches, []);
}

#[test]
fn a_link_leaves_the_other_branches_out_on_request_and_in_an_assignment() {
    let count =
        |options: &[&str]| find_link(&run_command(&[&["link", "-"], options].concat(), FILE)).branches.len();
    assert_eq!(count(&["--branches", "open"]), 0);
    assert_eq!(count(&["--lock", "hints"]), 0);
    assert_eq!(count(&["--lock", "hints", "--branches", "all"]), 2);
}

#[test]
fn the_other_commands_play_the_open_branch_without_its_waiting_commands() {
    let open = SavedRun::from_file(FILE).unwrap().open;
    let script = open.recording.to_script(open.end);
    for command in [&["digest", "-"][..], &["export", "--as", "jsonl", "-"]] {
        for input in [FILE, LINK] {
            assert_eq!(run_command(command, input), run_command(command, &script), "{command:?}");
        }
    }
    for input in [FILE, LINK] {
        run_command(&["run", "-"], input);
    }
}

#[test]
fn every_command_refuses_a_newer_format() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("newer.raft");
    let name = path.to_str().unwrap();
    for (start, number) in [("", "3"), ("\n  ", "99999999999")] {
        std::fs::write(&path, start.to_owned() + &FILE.replace("# Format 2", &format!("# Format {number}")))
            .unwrap();
        for command in [
            &["run", name][..],
            &["digest", name],
            &["export", "--as", "jsonl", name],
            &["diff", name, name],
            &["link", name],
            &["search", "--every", "--start", name],
            &["repl"],
        ] {
            let output = raftarium(command, format!("open {name}"));
            let printed = text(&output.stdout) + &text(&output.stderr);
            assert!(printed.contains(&format!("newer version: format {number}")), "{command:?}: {printed}");
            assert_eq!(output.status.code(), Some(2), "{command:?}");
        }
    }
}
