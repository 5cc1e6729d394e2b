//! Runs the `raftarium` binary and checks its output and exit status.

use std::process::Output;

use crate::invocation::{raftarium, text};

/// A script in a temporary file, which is deleted on drop.
struct Script(tempfile::TempPath);

impl Script {
    fn new(name: &str, text: &[u8]) -> Script {
        let file = tempfile::NamedTempFile::with_suffix(format!("-{name}.raft")).unwrap();
        std::fs::write(&file, text).unwrap();
        Script(file.into_temp_path())
    }
}

/// Runs one script, and checks the last line and the status.
fn check(name: &str, script: &str, last: &str, status: i32) -> Output {
    let file = Script::new(name, script.as_bytes());
    let output = raftarium(&["run", file.0.to_str().unwrap()], "");
    assert_eq!(text(&output.stdout).lines().last(), Some(last));
    assert_eq!(output.status.code(), Some(status), "{name}");
    output
}

#[test]
fn the_exit_status_reflects_the_result() {
    check("fine", "expect safe\nexpect not leader", "2 passed, 0 failed", 0);
    let failed = check("failed", "expect safe\nexpect leader S1", "1 passed, 1 failed", 1);
    assert!(
        text(&failed.stdout)
            .contains("2:1: no running server leads in term 0, expected S1\n  2 | expect leader S1\n")
    );
    let unreadable = check("unreadable", "kill S9", "0 passed, 0 failed", 2);
    assert!(text(&unreadable.stderr).contains(":1:6: unknown server S9"));
    let missing = raftarium(&["run", "no-such-file.raft"], "");
    assert_eq!((missing.status.code(), text(&missing.stdout)), (Some(2), "0 passed, 0 failed\n".into()));
}

/// A script that elects two leaders in one term, because S2 votes twice.
const TWO_LEADERS_SCRIPT: &str = "break one-vote-a-term
set timers=off fsync=0ms
timeout S1
deliver S1 -> S2 RequestVote
deliver S2 -> S1 RequestVoteReply
timeout S3
deliver S3 -> S2 RequestVote
deliver S2 -> S3 RequestVoteReply
";

#[test]
fn a_broken_invariant_must_be_expected() {
    let output = check("violated", TWO_LEADERS_SCRIPT, "0 passed, 0 failed", 1);
    assert!(text(&output.stdout).contains("election-safety is broken"));
    check(
        "expected",
        &format!("{TWO_LEADERS_SCRIPT}expect violated election-safety"),
        "1 passed, 0 failed",
        0,
    );
    // Expecting a violation in one case does not excuse it in another.
    let cases = format!(
        "case \"a\"\n{TWO_LEADERS_SCRIPT}expect violated election-safety\ncase \"b\"\n{TWO_LEADERS_SCRIPT}"
    );
    check("cases", &cases, "1 passed, 0 failed", 1);
}

#[test]
fn modified_raft_is_marked_in_every_output() {
    const MODIFIED_LABEL: &str = "Modified Raft without one-vote-a-term";
    let stdout_of = |arguments: &[&str], input: &str| text(&raftarium(arguments, input).stdout);
    let report = stdout_of(&["run", "-"], &format!("{TWO_LEADERS_SCRIPT}expect leader S2"));
    assert!(
        report.contains(&format!("expected S2 ({MODIFIED_LABEL})"))
            && report.contains(&format!("S3 both became leader of term 1 ({MODIFIED_LABEL})"))
    );
    let trace = stdout_of(&["run", "--trace", "-"], TWO_LEADERS_SCRIPT);
    assert!(
        trace.lines().filter(|line| line.contains("#")).all(|line| line.contains(MODIFIED_LABEL)),
        "{trace}"
    );
    let json = stdout_of(&["run", "--json", "-"], TWO_LEADERS_SCRIPT);
    let events = json.lines().filter(|line| line.contains("\"event\":"));
    assert!(
        events.clone().count() > 5
            && events.clone().all(|line| line.contains("\"modified\":[\"one-vote-a-term\"]"))
    );
    assert!(stdout_of(&["repl"], "break one-vote-a-term").contains(MODIFIED_LABEL));
    let mended = format!("{TWO_LEADERS_SCRIPT}mend one-vote-a-term\ntimeout S2\n");
    assert!(!stdout_of(&["run", "--trace", "-"], &mended).lines().any(|line| line.contains("timeout S2  [")));
}

#[test]
fn results_of_several_files_are_summed_and_the_worst_sets_the_exit_status() {
    let (fine, failed) = (Script::new("one", b"expect safe"), Script::new("two", b"expect leader"));
    let unreadable = Script::new("three", b"\xff\x01");
    let names = [&fine, &failed, &unreadable].map(|script| script.0.to_str().unwrap());
    let output = raftarium(&[&["run"], &names[..2]].concat(), "");
    assert_eq!(text(&output.stdout).lines().last(), Some("1 passed, 1 failed"));
    assert_eq!(output.status.code(), Some(1));
    let output = raftarium(&[&["run"], &names[..]].concat(), "");
    assert_eq!(output.status.code(), Some(2));
    assert!(text(&output.stderr).contains("is not UTF-8 text: see line 1"));
}

#[test]
fn a_trace_shows_every_event() {
    let output = raftarium(
        &["run", "--trace", "-"],
        "set timers=off fsync=0ms\ntimeout S1\nsettle\nexpect leader S1\n",
    );
    let text = text(&output.stdout);
    assert!(text.contains("-:2> timeout S1"), "{text}");
    assert!(text.contains("m1 S1 -> S2 RequestVote term=1 candidateId=S1"), "{text}");
    assert!(text.contains("it leads term 1"), "{text}");
}

#[test]
fn json_has_one_object_per_line() {
    let output = raftarium(
        &["run", "--json", "-"],
        "case \"a\"\ntimeout S1\nrun 1s\nSET x 1\nrun until reply OK\nexpect leader S2\n",
    );
    let lines: Vec<serde_json::Value> =
        text(&output.stdout).lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let events: Vec<u64> = lines.iter().filter_map(|line| line["event"].as_u64()).collect();
    assert!(events.len() > 20 && events.windows(2).all(|two| two[0] + 1 == two[1]));
    assert_eq!(lines[0]["case"], "a");
    assert!(lines.iter().any(|line| line["statement"] == "SET x 1" && line["line"] == 4));
    assert!(lines.iter().any(|line| line["failure"]["line"] == 6));
    assert_eq!(lines.last(), Some(&serde_json::json!({ "passed": 0, "failed": 1 })));
    let output = raftarium(&["run", "--json", "-"], "kill S9\n");
    let first: serde_json::Value =
        serde_json::from_str(text(&output.stdout).lines().next().unwrap()).unwrap();
    assert_eq!((&first["error"]["line"], &first["error"]["column"]), (&1.into(), &6.into()));
}

#[test]
fn the_repl_runs_piped_input() {
    let check = |input: &[u8], answers: &[&str], status: i32| {
        let output = raftarium(&["repl", "--servers", "5"], input);
        let text = text(&output.stdout);
        let mut rest = text.as_str();
        for answer in answers {
            let found = rest.find(answer).unwrap_or_else(|| panic!("no {answer:?} in {rest}"));
            rest = &rest[found + answer.len()..];
        }
        assert_eq!(output.status.code(), Some(status));
    };
    let answers = |input: &str, answers: &[&str]| check(input.as_bytes(), answers, 0);
    let rejects = |input: &str, answers: &[&str]| check(input.as_bytes(), answers, 2);
    // A store command waits for its answer.
    answers("run until leader\nSET x 1\nGET x\n", &["it leads term 1", "\nOK\n", "\n\"1\"\n"]);
    answers("set timers=off\nSET x 1\n", &["No answer yet; timers are off"]);
    rejects("kill S9\n", &["unknown server S9 (this cluster has S1…S5)", "     ^^"]);
    answers("kill S1\nkill S1\n", &["S1", "Refused: S1 is down."]);
    rejects(
        "expect safe\nexpect leader\n",
        &["It holds.", "It does not hold: no running server leads in term 0."],
    );
    answers("help\nhelp kill\nhelp frob\n", &["partition S1 S2 | S3", "Crashes a server", "no help on frob"]);
    answers(&format!("cluster 3\n{TWO_LEADERS_SCRIPT}"), &["BROKEN: "]);
    rejects("\u{7}\n", &["unknown statement \"\\u{7}\""]);
    // Copied prompts, Windows line endings and `exit`.
    answers("> SET x 1\n> GET x\r\nexit\nkill S9\n", &["\nOK\n", "\n\"1\"\n"]);
    let wide: Vec<u8> = "\u{feff}SET x é\r\nGET x\r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    check(&wide, &["\n\"é\"\n"], 0);
    check(b"SET x 1\rGET x\r", &["\n\"1\"\n"], 0);
}

#[test]
fn piped_input_stops_at_its_first_invalid_line() {
    let invalid: [&[u8]; 6] =
        [b"MULTI", b"SELECT 1", b"kill S9", b"open no-such.raft", b"save", b"SET y caf\xe9"];
    for line in invalid {
        let output = raftarium(&["repl"], [b"SET x 1\r\n\r\n", line, b"\r\nGET x\r\n"].concat());
        let printed = text(&output.stdout);
        assert!(printed.contains("\nOK\n") && !printed.contains("\n\"1\"\n"), "{printed}");
        assert!(text(&output.stderr).ends_with("Stopped at line 3. Nothing after it was run.\n"));
        assert_eq!(output.status.code(), Some(2));
    }
}

#[test]
fn figures_are_written_as_one_table_of_all_runs() {
    let file = Script::new(
        "figures",
        b"case \"one, two\"\nSET x 1\nrun until reply OK within 5s\ncase \"b\"\nrun 1s\n",
    );
    let folder = tempfile::tempdir().unwrap();
    let table = folder.path().join("figures.csv");
    let output = raftarium(&["run", "--figures", table.to_str().unwrap(), file.0.to_str().unwrap()], "");
    assert_eq!(output.status.code(), Some(0));
    let written = std::fs::read_to_string(&table).unwrap();
    assert!(written.starts_with("file,case,from_s,to_s,elections,won,term,commands,"), "{written}");
    let rows = |case: &str| written.lines().filter(|line| line.contains(case)).count();
    assert!(rows(",\"one, two\",") > 10 && rows(",b,") > 10, "{written}");
    let end = written.lines().last().and_then(|row| row.split(',').nth(3));
    assert_eq!(end, Some("1"), "the table goes up to the end of the run, not to its last event");

    let nowhere = raftarium(&["run", "--figures", "/no/such/folder/out.csv", file.0.to_str().unwrap()], "");
    assert_eq!(nowhere.status.code(), Some(2));
    assert!(text(&nowhere.stderr).contains("/no/such/folder/out.csv"));
}

#[test]
fn two_runs_are_compared() {
    let diff = |left: &Script, right: &Script| {
        let output = raftarium(&["diff", left.0.to_str().unwrap(), right.0.to_str().unwrap()], "");
        (output.status.code(), text(&output.stdout))
    };
    let one = Script::new("one", b"timeout S1\nrun 500ms\nkill S2\nrun 1s\n");
    let other = Script::new("other", b"timeout S1\nrun 500ms\npause S2\nrun 1s\n");
    let (status, same) = diff(&one, &one);
    assert!(status == Some(0) && same.starts_with("Both are the same, event for event"), "{same}");
    let (status, different) = diff(&one, &other);
    assert_eq!(status, Some(1));
    assert!(
        different.contains("“A” at 0.500 s: S2 crashes")
            && different.contains("“B” at 0.500 s: S2 is paused"),
        "{different}"
    );
    let crashes = different.lines().find(|line| line.starts_with("crashes")).unwrap();
    assert_eq!(crashes.split_whitespace().collect::<Vec<_>>(), ["crashes", "1", "0"]);
    let missing = raftarium(&["diff", one.0.to_str().unwrap(), "no-such-file.raft"], "");
    assert_eq!(missing.status.code(), Some(2));
}

#[test]
fn a_run_has_the_same_digest_as_a_file_and_as_a_link() {
    let run = |arguments: &[&str]| text(&raftarium(arguments, "").stdout).trim().to_string();
    let script = Script::new("digest", b"timeout S1\nrun 500ms\nkill S2\nrun 1s\n");
    let file = script.0.to_str().unwrap();
    let link = run(&["link", file]);
    assert_eq!(run(&["digest", file]), run(&["digest", &link]));
    assert_ne!(run(&["digest", file]), run(&["digest", "--at", "900000", &link]));
    assert_eq!(raftarium(&["digest", "#run=AQ"], "").status.code(), Some(2));
}

#[test]
fn links_and_codes_survive_mail_and_chat() {
    let link =
        text(&raftarium(&["link", "-"], "timeout S1\nrun 1s\nSET x 1\nrun 1s\n").stdout).trim().to_owned();
    let address = format!("https://raft.example/{link}");
    let digest = |argument: &str, input: &str| {
        let output = raftarium(&["digest", argument], input);
        assert_eq!(output.status.code(), Some(0), "{argument}: {}", text(&output.stderr));
        text(&output.stdout).split_whitespace().next().unwrap().to_owned()
    };
    let expected = digest(&link, "");
    assert_eq!(digest(&format!("{address}."), ""), expected);
    assert_eq!(digest(&address.replace('#', "%23"), ""), expected);
    assert_eq!(digest("-", &format!("\u{feff}{address}\r\n")), expected);

    let class = "Ada: <elect-s3.AWXFPk7Zs8OxOTAwMDAwLzAgdGltZW91dCBTMwoxMDAwMDAvMA>.\n\n> elect-s3.AWXFPk5mwHCOOTAxMDAwLzAg\n> dGltZW91dCBTMwoxMDAwMDAvMA\nThanks\n";
    let output = raftarium(&["verify", "-"], class);
    let printed = text(&output.stdout);
    assert_eq!((printed.lines().count(), output.status.code()), (2, Some(0)), "{printed}");
    assert!(printed.lines().all(|line| line.starts_with("elect-s3: the goal is reached")), "{printed}");
}

#[test]
fn the_prompt_saves_opens_and_describes_a_run() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("a run.raft");
    let name = file.to_str().unwrap();
    let first = raftarium(
        &["repl"],
        format!("run until leader\nSET x 1\nrun 1s\nkill S3, S2\nstatus\nsave \"{name}\"\nlink\nquit\nfrob"),
    );
    let printed = text(&first.stdout);
    assert_eq!(first.status.code(), Some(0), "{printed}");
    let status = |printed: &str| {
        let begin = printed.lines().position(|line| line.contains(" servers. "));
        let begin = begin.unwrap_or_else(|| panic!("{printed}"));
        printed.lines().skip(begin).take(4).map(str::to_owned).collect::<Vec<_>>()
    };
    let before = status(&printed);
    assert!(before[1].contains("SET x 1") && before[2].contains("S2, crashed"), "{before:?}");
    let link = printed.lines().last().unwrap();
    for source in [name, link] {
        let again = raftarium(&["repl"], format!("open {source}\nGET x\n"));
        assert_eq!(status(&text(&again.stdout)), before, "{source}");
    }
    // A file that is not a recording is never overwritten.
    std::fs::write(&file, "my notes").unwrap();
    let refused = raftarium(&["repl"], format!("run 1s\nsave {name}\n"));
    assert!(text(&refused.stdout).contains("choose another name") && refused.status.code() == Some(2));
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "my notes");
}

#[test]
fn scripts_survive_mail() {
    let passes = |name: &str, script: &str| drop(check(name, script, "1 passed, 0 failed", 0));
    passes("quoted", "> run until leader\n>\n> expect leader\n");
    passes(
        "wrapped",
        "run until leader\nSET greeting \"a sentence that is so long that a mail\nbreaks it\"\nexpect leader\n",
    );
    passes("fenced", "run until leader # a comment\nkill leader\nexpect not leader\n");
    let refused =
        check("ambiguous", "run until leader\nset loss 20%\nexpect safe\n", "0 passed, 0 failed", 2);
    assert!(text(&refused.stderr).contains(":2:1: ") && text(&refused.stderr).contains("`set loss=20%`"));
}

#[test]
fn every_command_reports_a_truncated_recording() {
    let cut =
        "# A run of Raftarium, left at 1500000 us, speed 2, 3 statements\ncluster 5\nat 204044us/1 kill S1\n";
    let script = Script::new("cut", cut.as_bytes());
    let file = script.0.to_str().unwrap();
    for arguments in
        [vec!["run"], vec!["digest"], vec!["link"], vec!["export", "--as", "tla"], vec!["diff", file]]
    {
        let output = raftarium(&[&arguments[..], &[file]].concat(), "");
        assert_eq!(output.status.code(), Some(2), "{arguments:?}");
        assert!(text(&output.stderr).contains("end of this recording is missing"), "{arguments:?}");
    }
}

#[test]
fn an_impossible_start_is_named_as_the_cause() {
    let given = "given S1 log=1,2 commit=2\ngiven S2 log=1,3\ngiven S3 log=1,2\n";
    let script =
        Script::new("start", format!("set timers=off fsync=0ms\n{given}timeout S2\nsettle").as_bytes());
    let printed = text(&raftarium(&["run", script.0.to_str().unwrap()], "").stdout);
    assert_eq!(printed.matches("The start was set up by hand (`given`)").count(), 1, "{printed}");
}

#[test]
fn a_command_that_uses_one_run_asks_for_the_case() {
    let script = Script::new("cases", b"case \"one\"\nrun 1s\ncase \"two\"\nrun 2s\n");
    let file = script.0.to_str().unwrap();
    let question = "there are 2 cases: say which with --case. The cases are \"one\", \"two\"";
    for command in [&["link"][..], &["digest"], &["export", "--as", "jsonl"]] {
        let refused = raftarium(&[command, &[file]].concat(), "");
        assert!(refused.status.code() == Some(2) && text(&refused.stderr).contains(question), "{command:?}");
        let chosen = raftarium(&[command, &[file, "--case", "one"]].concat(), "");
        assert_eq!(text(&chosen.stdout), text(&raftarium(&[command, &["-"]].concat(), "run 1s").stdout));
        let unknown = raftarium(&[command, &[file, "--case", "three"]].concat(), "");
        assert!(text(&unknown.stderr).contains("there is no case \"three\""), "{command:?}");
    }
    assert!(text(&raftarium(&["repl"], format!("open {file}")).stdout).contains(question));
    let link = |input: String| text(&raftarium(&["repl"], input).stdout).lines().last().map(String::from);
    assert_eq!(link(format!("open {file} --case one\nlink")), link("run 1s\nlink".into()));
    let search = raftarium(&["search", "--every", "--start", file], "");
    assert!(text(&search.stderr).contains("there are 2 cases"));
}
