//! End-to-end tests of `raftarium tap` and `raftarium judge`.

use std::fs;
use std::path::Path;

use crate::invocation::{raftarium, text};
use crate::listing::list_temporary_folder;

const NETWORK: &str = include_str!("../../../../tests/tap/labrpc/labrpc.go");

const ELECTION: &str = r#"{"at":0,"seq":1,"event":"run","format":1,"name":"Test"}
{"at":10,"seq":2,"event":"send","id":1,"from":"0","to":"1","rpc":"RequestVote","body":{"Term":1,"LastIndex":-1,"LastTerm":-1}}
{"at":20,"seq":3,"event":"receive","id":1}
{"at":30,"seq":4,"event":"reply","id":1,"body":{"Term":1,"Granted":true}}
"#;
const SECOND_VOTE: &str = r#"{"at":1500000,"seq":5,"event":"send","id":2,"from":"1","to":"2","rpc":"RequestVote","body":{"Term":1,"LastIndex":-1,"LastTerm":-1,"X\u001b":1}}
"#;

/// Returns standard output and error, with `folder` left out of paths, and the exit status.
fn run(arguments: &[&str], folder: &Path) -> (String, Option<i32>) {
    let folder = folder.to_str().unwrap();
    let output = raftarium(&[arguments, &[folder]].concat(), "");
    let printed = text(&[output.stdout, output.stderr].concat());
    (printed.replace(&format!("{folder}{}", std::path::MAIN_SEPARATOR), ""), output.status.code())
}

#[test]
fn a_fault_is_reported_with_its_evidence() {
    let output = raftarium(&["judge", "-"], format!("{ELECTION}{SECOND_VOTE}"));
    let expected = "-: two-votes on line 5, at 1.500 s
  Server 1 voted for server 0 and then for itself in term 1.
    line 4: server 1 answers RequestVote from server 0
      request {Term: 1, LastIndex: -1, LastTerm: -1}
      reply {Term: 1, Granted: true}
    line 5: server 1 sends RequestVote to server 2
      request {Term: 1, LastIndex: -1, LastTerm: -1, X\u{fffd}: 1}
  Assumption: A candidate votes for itself, as Figure 2 says.
  The paper: A server votes for at most one candidate in a term";
    assert!(text(&output.stdout).starts_with(expected), "{}", text(&output.stdout));
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_folder_is_summarized_and_the_worst_verdict_decides_the_status() {
    let folder = tempfile::tempdir().unwrap();
    let (folder, add) = (folder.path(), |name, log: &str| fs::write(folder.path().join(name), log).unwrap());
    assert!(
        matches!(run(&["judge"], folder), (printed, Some(2)) if printed.contains("has no files that end in .jsonl"))
    );
    add("a.jsonl", ELECTION);
    add("notes.txt", "not a log");
    let (printed, status) = run(&["judge"], folder);
    assert!(
        printed.starts_with("a.jsonl: no broken rule found in 4 lines") && status == Some(0),
        "{printed}"
    );
    add("b.jsonl", &ELECTION.replace("Granted", "Yes"));
    let (printed, status) = run(&["judge"], folder);
    assert!(printed.contains("--name RequestVoteReply.voteGranted=Yes") && status == Some(2), "{printed}");
    assert_eq!(
        run(&["judge", "--name", "RequestVoteReply.voteGranted=Yes"], &folder.join("b.jsonl")).1,
        Some(0)
    );
    ["c.jsonl", "d.jsonl"].into_iter().for_each(|name| add(name, &format!("{ELECTION}{SECOND_VOTE}")));
    let (printed, status) = run(&["judge"], folder);
    let summary = "4 runs:\n     2  two-votes                c.jsonl, d.jsonl\n     1  no broken rule found\n     1  partly read ";
    assert!(printed.contains(summary) && status == Some(1), "{printed}");
    let (printed, _) = run(&["judge", "--json"], folder);
    let objects: Vec<serde_json::Value> =
        printed.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    assert_eq!(
        objects.iter().map(|run| &run["verdict"]).collect::<Vec<_>>(),
        ["clean", "partly-read", "broken", "broken"]
    );
    assert_eq!((&objects[2]["rule"], &objects[2]["evidence"][0]["line"]), (&"two-votes".into(), &4.into()));
}

#[test]
fn hints_are_printed_and_grouped_and_leave_the_status_alone() {
    const STALL: &str = r#"{"at":40,"seq":5,"event":"send","id":2,"from":"0","to":"2","rpc":"RequestVote","body":{"Term":1,"LastIndex":-1,"LastTerm":-1}}
{"at":50,"seq":6,"event":"receive","id":2}
{"at":1000050,"seq":7,"event":"end","outcome":"failed"}
"#;
    let folder = tempfile::tempdir().unwrap();
    for name in ["a.jsonl", "b.jsonl"] {
        fs::write(folder.path().join(name), format!("{ELECTION}{STALL}")).unwrap();
    }
    let (printed, status) = run(&["judge"], folder.path());
    let hint = "  The test failed.
  Hint: handler-stuck on line 6, at 0.000 s
    Server 2 receives RequestVote from server 0, and answers nothing in the 1.000 s that follow, with 1 request waiting.
      line 5: server 0 sends RequestVote to server 2
        request {Term: 1, LastIndex: -1, LastTerm: -1}
";
    let summary = "Hints, in 2 of them:\n     2  handler-stuck            a.jsonl, b.jsonl\n";
    assert!(printed.contains(hint) && printed.contains(summary) && status == Some(0), "{printed}");
    let (printed, _) = run(&["judge", "--json"], &folder.path().join("a.jsonl"));
    let hint = &serde_json::from_str::<serde_json::Value>(&printed).unwrap()["hints"][0];
    let fields = serde_json::json!([hint["id"], hint["line"], hint["server"], hint["evidence"][2]["text"]]);
    assert_eq!(fields, serde_json::json!(["handler-stuck", 6, "2", "the test fails"]));
}

#[test]
fn the_tap_adds_one_file_and_six_lines_and_can_be_undone() {
    for network in [NETWORK.to_owned(), NETWORK.replace('\n', "\r\n")] {
        let folder = tempfile::tempdir().unwrap();
        let (folder, file) = (folder.path(), folder.path().join("labrpc.go"));
        let state = || (fs::read_to_string(&file).unwrap(), list_temporary_folder(folder).len());
        fs::write(&file, &network).unwrap();
        assert_eq!(run(&["tap"], folder).1, Some(0));
        let tapped = state();
        let added: Vec<&str> = tapped.0.lines().filter(|line| !network.contains(line)).collect();
        let expected = [
            "\trequest = tapSend(n, request)",
            "\t\tdone := tapHandle(n, request, target, done)",
            "\ttapConnect(n, end, server)",
            "\ttapLink(n, end, up)",
            "\ttapServer(n, name, server)",
            "\ttapServer(n, name, nil)",
        ];
        assert_eq!((added, tapped.1), (expected.into(), 2));
        assert!(run(&["tap"], folder).0.contains("has the tap already") && state() == tapped);
        for _ in 0..2 {
            assert_eq!((run(&["tap", "--undo"], folder).1, state()), (Some(0), (network.clone(), 1)));
        }
    }
}

#[test]
fn the_tap_marks_the_testers_that_it_recognises_and_restores_them() {
    let config = include_str!("../../../../tests/tap/raft/config.go");
    for (config, added) in [(config.to_owned(), 4), (config.replace("make_config", "other"), 0)] {
        let files = [
            ("labrpc/labrpc.go", NETWORK),
            ("raft/config.go", &config),
            ("raft1/server.go", include_str!("../../../../tests/tap/raft1/server.go")),
            ("raft1/test.go", &include_str!("../../../../tests/tap/raft1/test.go").replace('\n', "\r\n")),
        ];
        let root = tempfile::tempdir().unwrap();
        let (root, network) = (root.path(), root.path().join("labrpc"));
        for (name, text) in files {
            fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
            fs::write(root.join(name), text).unwrap();
        }
        let state = || files.map(|(name, _)| fs::read_to_string(root.join(name)).unwrap());
        assert_eq!(run(&["tap"], &network).0.contains("raft/config.go"), added > 0);
        let tapped = state();
        assert_eq!(tapped.each_ref().map(|text| text.matches("// raftarium tap").count()), [0, added, 0, 5]);
        assert!(run(&["tap"], &network).0.contains("has the tap already") && state() == tapped);
        assert_eq!(run(&["tap", "--undo"], &network).1, Some(0));
        assert_eq!(state(), files.map(|(_, text)| text));
    }
}

#[test]
fn the_tap_recommends_make_where_each_server_is_a_program() {
    let root = tempfile::tempdir().unwrap();
    let [network, programs] = ["labrpc", "main"].map(|name| root.path().join(name));
    fs::create_dir(&network).and(fs::create_dir(&programs)).unwrap();
    fs::write(network.join("labrpc.go"), NETWORK).unwrap();
    assert!(run(&["tap"], &network).0.contains("`RAFT_TAP=logs go test`"));
    fs::write(programs.join("raft1d.go"), "package main").unwrap();
    assert!(run(&["tap"], &network).0.contains("`RAFT_TAP=logs make RUN=\"-run 3A\" raft1`"));
}

#[test]
fn the_files_of_one_run_are_judged_together() {
    let folder = tempfile::tempdir().unwrap();
    let lines: Vec<String> =
        format!("{ELECTION}{SECOND_VOTE}").lines().map(|line| line.replace("seq", "other") + "\n").collect();
    for name in ["x", "y"] {
        for (server, own) in [(0, &lines[1..2]), (1, &lines[2..])] {
            let first = format!("{{\"event\":\"run\",\"name\":\"{name}\",\"server\":{server}}}\n");
            fs::write(folder.path().join(format!("{server}{name}.jsonl")), first + &own.concat()).unwrap();
        }
    }
    let (printed, status) = run(&["judge"], folder.path());
    assert!(printed.starts_with("0x.jsonl and 1 more file: two-votes on line 4 of 1x.jsonl\n"), "{printed}");
    assert!(printed.contains("2 runs:") && status == Some(1), "{printed}");
}

#[test]
fn the_tap_changes_nothing_that_it_does_not_recognise() {
    for name in ["DeleteServer", "dispatch", "svcMeth"] {
        let (folder, network) = (tempfile::tempdir().unwrap(), NETWORK.replace(name, "other"));
        fs::write(folder.path().join("labrpc.go"), &network).unwrap();
        let (printed, status) = run(&["tap"], folder.path());
        assert!(
            printed.contains(name) && printed.contains("Nothing was changed") && status == Some(2),
            "{printed}"
        );
        assert_eq!(fs::read_to_string(folder.path().join("labrpc.go")).unwrap(), network);
        assert_eq!(list_temporary_folder(folder.path()).len(), 1);
    }
}
