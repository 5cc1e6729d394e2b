//! End-to-end tests of `raftarium export` and `raftarium link`.

use crate::invocation::{raftarium, text};
use raftarium_sim::recording::CORE;
use raftarium_sim::recording::link::Link;

const RUN: &str = "cluster 3\nseed 4\nat 300001us/0 c1: SET x 1\nat 600001us/0 kill S1\nat 2000001us\n";

fn export_as(form: &str, run: &str) -> String {
    let output = raftarium(&["export", "--as", form, "-"], run);
    assert_eq!((text(&output.stderr).as_str(), output.status.code()), ("", Some(0)), "{form}");
    text(&output.stdout)
}

#[test]
fn the_chart_counts_the_wait_in_the_page() {
    let run = "cluster 3\nat 0ms/0 timeout S1\nat 11s/0 SET k v @S1 # typed waited=10s\nat 12s\n";
    let export = |range: &[&str]| {
        let output = raftarium(&[&["export", "--as", "chart"], range, &["-"]].concat(), run);
        String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
    };
    assert!(export(&[]).contains("<title>There was no outage. c1 waited longest, 10"), "{}", export(&[]));
    assert!(export(&["--from", "2s", "--to", "5s"]).contains("From 2 s to 5 s: no requests"));
    assert!(export(&["--from", "2s", "--to", "2s"]).contains("--to must be after --from"));
    assert!(export(&["--from", "20s"]).contains("the run ends at 12.000 s, before --from"));
}

#[test]
fn a_run_exports_in_each_format() {
    let (events, log, trace) = (export_as("jsonl", RUN), export_as("shiviz", RUN), export_as("tla", RUN));
    assert!(events.lines().count() > 50 && events.lines().all(|line| line.starts_with("{\"")));
    assert!(log.starts_with("(?<host>\\S+) (?<time>\\S+) (?<clock>\\{.*\\})\\n(?<event>.*)\n\n"), "{log}");
    assert!(trace.lines().all(|line| line.ends_with("\"tag\":\"trace\"}")), "{trace}");
    // A handwritten script can be exported too, with the same events that `run` prints.
    let script = "cluster 3\nrun until leader\nexpect leader\n";
    let printed = raftarium(&["run", "--json", "-"], script);
    let printed: String = text(&printed.stdout)
        .lines()
        .filter(|line| line.contains("\"event\""))
        .map(|line| format!("{line}\n"))
        .collect();
    assert_eq!(export_as("jsonl", script), printed);
}

#[test]
fn a_link_holds_the_whole_run() {
    let output = raftarium(&["link", "--page", "https://example.org/", "-"], RUN);
    let link = text(&output.stdout).trim().to_owned();
    assert!(output.status.success() && link.starts_with("https://example.org/#run="), "{link}");
    let through = raftarium(&["export", "--as", "jsonl", &link], "");
    assert_eq!(text(&through.stdout), export_as("jsonl", RUN));
    assert!(raftarium(&["run", &link], "").status.success());
    let cut = raftarium(&["run", &link[..link.len() - 9]], "");
    assert!(
        text(&cut.stderr).ends_with("This link is cut short: its end is missing.\n"),
        "{}",
        text(&cut.stderr)
    );
    assert_eq!(cut.status.code(), Some(2));
}

#[test]
fn a_script_can_be_turned_into_a_link() {
    let script = "cluster 3\ntimeout S1\nsettle\nexpect leader S1\nSET x 1\nrun 1s\n";
    let output = raftarium(&["link", "-"], script);
    let link = text(&output.stdout).trim().to_owned();
    let (played, expected) = (raftarium(&["export", "--as", "jsonl", &link], ""), export_as("jsonl", script));
    assert!(text(&played.stdout) == expected && expected.lines().count() > 50, "{link}");
}

#[test]
fn invalid_exports_and_links_get_clear_errors() {
    let check = |arguments: &[&str], input: &str, expected: &str| {
        let output = raftarium(arguments, input);
        assert_eq!((text(&output.stderr).trim(), output.status.code()), (expected, Some(2)));
    };
    check(&["link", "-"], "frob S1\n", "-: line 1: unknown statement frob; `help` lists them all");
    let two = "case \"a\"\nrun 1s\ncase \"b\"\nrun 1s\n";
    let cases = "The cases are \"a\", \"b\"";
    check(
        &["export", "--as", "tla", "-"],
        two,
        &format!("-: there are 2 cases: say which with --case. {cases}"),
    );
    check(
        &["export", "--as", "tla", "--case", "c", "-"],
        two,
        &format!("-: there is no case \"c\". {cases}"),
    );
    assert!(raftarium(&["export", "--as", "tla", "--case", "b", "-"], two).status.success());
}

#[test]
fn a_run_of_another_version_plays_with_a_warning() {
    let run = format!("# Core {}\n{RUN}", CORE + 1);
    let output = raftarium(&["export", "--as", "jsonl", "-"], &run);
    let expected = "-: A later version of Raftarium made this run and may have played it differently.\n";
    assert_eq!((text(&output.stderr).as_str(), output.status.code()), (expected, Some(0)));
    assert_eq!(text(&output.stdout), export_as("jsonl", RUN));
    // A link made from it keeps that version.
    let link = text(&raftarium(&["link", "-"], &run).stdout).trim().to_owned();
    assert_eq!(Link::decode(&link).map(|link| link.run.open.origin.core_version), Ok(CORE + 1));
    let again = text(&raftarium(&["link", &link], "").stdout).trim().to_owned();
    assert_eq!(again, link);
}

#[test]
fn a_diagram_has_the_chosen_words_and_part() {
    let script = "cluster 3\ntimeout S1\nrun 100ms\nSET x 1\nrun 100ms";
    let has = |options: &[&str]| {
        let output = raftarium(&[&["export", "--as", "svg", "-"], options].concat(), script);
        let document = text(&output.stdout);
        assert!(document.starts_with("<svg ") && document.ends_with("</svg>\n"), "{}", text(&output.stderr));
        [">vote?<", ">RequestVote<", ">x = 1 saved<", ">x = 1 committed<"]
            .map(|words| document.contains(words))
    };
    assert_eq!(has(&[]), [true, false, true, false]);
    assert_eq!(has(&["--words", "paper"]), [false, true, false, true]);
    assert_eq!(has(&["--to", "90ms"]), [true, false, false, false]);
    assert_eq!(has(&["--from", "0.09s"]), [false, false, true, false]);
}

#[test]
fn a_diagram_that_cannot_be_drawn_is_refused_with_the_reason() {
    let endless = "cluster 3\nset loss=100%\nrun 3000s";
    for (options, script, reason) in [
        (&["svg"][..], endless, "Draw a part of it with --from and --to, such as --to "),
        (&["svg", "--from", "2s"], "run 1s", "the run ends at 1.000 s, before --from"),
        (&["svg", "--from", "2s", "--to", "1s"], "run 3s", "--to must not be before --from"),
        (&["svg", "--to", "soon"], "run 1s", "expected a time with its unit"),
        (&["jsonl", "--to", "1s"], "run 1s", "work only with --as svg"),
    ] {
        let output = raftarium(&[&["export", "-", "--as"], options].concat(), script);
        assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{options:?}");
        assert!(text(&output.stderr).contains(reason), "{}", text(&output.stderr));
    }
}
