//! Checks that every command reads UTF-8 and UTF-16 alike, and refuses any other encoding.

use std::fs;

use crate::classroom::CODE;
use crate::invocation::{raftarium, text};

/// Returns a text as Notepad, PowerShell and Excel save Unicode.
fn encode_in_each_way(clean: &str) -> [Vec<u8>; 3] {
    let marked = format!("\u{feff}{}", clean.replace('\n', "\r\n"));
    let little = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    [marked.into_bytes(), little, big]
}

/// Returns each command that reads a file, with a valid text that has `NAME` in its second line.
fn list_readers() -> Vec<(&'static [&'static str], String)> {
    let script = "run until leader\nSET x NAME\nGET x\n";
    let log = r#"{"event":"run"}
        {"event":"start","server":"NAME"}
        {"event":"start","server":"b"}
        {"event":"send","id":1,"from":"b","to":"b","rpc":"RequestVote","body":{"term":1,"lastLogIndex":0,"lastLogTerm":0}}"#;
    let history =
        "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :fail, :f :read, :error \"NAME\"}\n";
    vec![
        (&["run", "--trace"], script.into()),
        (&["digest"], script.into()),
        (&["link"], script.into()),
        (&["export", "--as", "jsonl"], script.into()),
        (&["search", "--every", "--actions", "1", "--start"], "cluster 1\n# NAME\nset timers=off\n".into()),
        (&["verify"], format!("Name,Code\nNAME,{CODE}\n")),
        (&["judge"], log.into()),
        (&["linearize"], history.into()),
        (&["logs"], "A: 1 2\nNAME: 1\n".into()),
    ]
}

#[test]
fn unicode_gives_the_same_result_however_it_is_saved() {
    let file = tempfile::NamedTempFile::new().unwrap();
    for (command, template) in list_readers() {
        let run = |bytes: &[u8]| {
            fs::write(&file, bytes).unwrap();
            let output = raftarium(&[command, &[file.path().to_str().unwrap()]].concat(), "");
            assert_ne!(output.status.code(), Some(2), "{command:?}: {}", text(&output.stderr));
            (output.status.code(), text(&output.stdout))
        };
        let clean = template.replace("NAME", "李伟");
        let expected = run(clean.as_bytes());
        for bytes in encode_in_each_way(&clean) {
            assert_eq!(run(&bytes), expected, "{command:?}");
        }
    }
}

#[test]
fn another_encoding_is_refused_with_the_name_the_line_and_the_cure() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let name = file.path().to_str().unwrap();
    for (command, template) in list_readers() {
        let (before, after) = template.split_once("NAME").unwrap();
        let with_name = |name: &[u8]| [before.as_bytes(), name, after.as_bytes()].concat();
        let windows_1252 = with_name(b"Ren\xe9");
        let gbk = with_name(b"\xc0\xee\xce\xb0");
        let without_mark = template.encode_utf16().flat_map(u16::to_le_bytes).collect();
        for (bytes, line) in [(windows_1252, 2), (gbk, 2), (without_mark, 1)] {
            fs::write(&file, bytes).unwrap();
            let output = raftarium(&[command, &[name]].concat(), "");
            let printed = text(&output.stdout) + &text(&output.stderr);
            assert_eq!(output.status.code(), Some(2), "{command:?}: {printed}");
            let refusal = format!("{name}: is not UTF-8 text: see line {line}");
            assert!(printed.contains(&refusal) && printed.contains(" in UTF-8"), "{command:?}: {printed}");
        }
    }
}

#[test]
fn a_valid_replacement_character_is_no_damage() {
    let output = raftarium(&["verify", "-"], format!("Ren\u{fffd},{CODE}\n"));
    assert!(output.status.success(), "{}", text(&output.stderr));
}

#[test]
fn a_damaged_lesson_is_named() {
    let course = tempfile::tempdir().unwrap();
    let lesson = course.path().join("lesson.md");
    fs::write(&lesson, b"---\ntitle: Caf\xe9\n---\n").unwrap();
    let [folder, file] = [course.path(), &lesson].map(|path| path.to_str().unwrap());
    for arguments in [&["lesson", "check", folder][..], &["link", folder], &["link", file]] {
        let printed = text(&raftarium(arguments, "").stderr);
        assert!(printed.starts_with(&format!("{file}: is not UTF-8 text: see line 2.")), "{printed}");
    }
}

#[test]
fn the_prompt_decodes_its_input_like_a_file() {
    // It is longer than one read of the pipe, which ends within a character.
    let clean = format!("run until leader\n# {}\nSET x 李伟\nGET x\n", "伟".repeat(9_000));
    for bytes in encode_in_each_way(&clean) {
        let output = raftarium(&["repl"], bytes);
        assert!(output.status.success() && text(&output.stdout).contains("\n\"李伟\"\n"));
    }
}
