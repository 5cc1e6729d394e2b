//! Checks that what goes to students has only what their teacher has asked for.

use std::fs;
use std::path::Path;
use std::process::Command;

use raftarium_course::lesson::parcel;
use tempfile::TempDir;

use crate::invocation::text;
use crate::listing::list_temporary_folder;
use crate::program::program;

const LESSON: &str = "---\ntitle: Mine\nminutes: 5\nquestion: Who?\n---\n## First\nS1 leads (§5.2).\n\
    ```notes\nSecret-note\n```\n## Second\n```challenge\ncrash\n```\n";
const CHALLENGE: &str = "---\ntitle: Crash\nlevel: 1\npar: 1\n---\nCrash one (§5.2).\n```show\ncluster 3\n```\n\
    ```do\nThe last is down.\ngoal: S3 state=crashed\nhint: Secret-hint\n```\n```solution answer.raft\n```\n";

/// Each choice of options, and whether it gives the notes, the hints and the solutions.
const CHOICES: [(&str, [bool; 3]); 4] = [
    (" --with-notes", [true, false, false]),
    (" --with-hints", [false, true, false]),
    (" --with-solutions", [false, false, true]),
    ("", [false; 3]),
];

fn write_course() -> TempDir {
    let folder = tempfile::tempdir().unwrap();
    for (name, content) in [
        ("mine/lesson.md", LESSON),
        ("challenges/crash.md", CHALLENGE),
        ("challenges/exam.md", CHALLENGE),
        ("challenges/answer.raft", "note \"Secret-solution\"\nkill S3\n"),
        ("languages/de/mine.txt", "first.speaker.1 = Secret-note-de\n"),
        (
            "languages/de/challenges/crash.txt",
            "text.1 = Los (§5.2).\ndo.1 = Aus.\nhint.1 = Secret-hint-de\nnote.1 = Secret-solution-de\n",
        ),
    ] {
        let path = folder.path().join("course").join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    folder
}

/// Runs a command line in a folder, and returns its standard output and its standard error.
#[track_caller]
fn run(folder: &TempDir, line: &str, status: i32) -> (String, String) {
    let output = Command::new(program()).args(line.split(' ')).current_dir(folder).output().unwrap();
    let printed = (text(&output.stdout), text(&output.stderr));
    assert_eq!(output.status.code(), Some(status), "{line}: {printed:?}");
    printed
}

fn read_all(path: &Path) -> String {
    if path.is_dir() {
        list_temporary_folder(path).iter().map(|path| read_all(path)).collect()
    } else {
        String::from_utf8_lossy(&fs::read(path).unwrap()).into_owned()
    }
}

fn find_secrets(text: &str) -> [bool; 3] {
    ["Secret-note", "Secret-hint", "Secret-solution"].map(|secret| text.contains(secret))
}

#[test]
fn plain_pages_have_no_secret_in_any_file_or_language() {
    let folder = write_course();
    for (options, expected) in CHOICES {
        run(&folder, &format!("lesson build course out{options}"), 0);
        assert_eq!(find_secrets(&read_all(&folder.path().join("out"))), expected, "{options}");
    }
}

#[test]
fn a_link_has_the_lessons_challenge_but_no_secret() {
    let folder = write_course();
    for source in ["course", "course/mine", "course/mine/lesson.md", "course/challenges/crash.md"] {
        for (options, [notes, hints, solutions]) in CHOICES {
            let (link, remarks) = run(&folder, &format!("link {source}{options}"), 0);
            let files = parcel::decode(&link).unwrap().unwrap();
            let has_lesson = !source.contains("challenges");
            assert_eq!(
                find_secrets(&format!("{files:?}")),
                [notes && has_lesson, hints, solutions],
                "{source}"
            );
            assert!(files.contains_key("challenges/crash.md"), "{source}");
            assert_eq!(files.contains_key("challenges/exam.md"), source == "course");
            assert_eq!(remarks.contains("--with-hints"), !hints, "{remarks}");
        }
    }
}

#[test]
fn a_link_reports_a_challenge_that_it_lacks() {
    let folder = write_course();
    fs::remove_dir_all(folder.path().join("course/challenges")).unwrap();
    assert!(run(&folder, "link course/mine", 0).1.contains("there is no challenges/crash.md"));
}

#[test]
fn a_build_stays_apart_from_the_texts() {
    let folder = write_course();
    for out in ["course/out", "course/mine/new/out --force", ". --site"] {
        assert!(run(&folder, &format!("lesson build course {out}"), 2).1.contains("has the texts"), "{out}");
    }
    assert!(!folder.path().join("course/out").exists());
    run(&folder, "lesson build course/mine course/out", 0);
    run(&folder, "lesson check course", 0);
}
