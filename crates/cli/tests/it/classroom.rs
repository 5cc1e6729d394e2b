//! Checks the commands with which a lecturer hands out runs and lessons.

use raftarium_course::lesson::hand_in::{HandIn, Sender};
use raftarium_sim::recording::link::Link;

use crate::invocation::raftarium;

fn print_link(arguments: &[&str], input: &str) -> String {
    let output = raftarium(&[&["link"], arguments].concat(), input);
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_link_opens_at_the_first_note_unless_told_otherwise() {
    let noted = "run 1s\nnote \"one\"\nrun 1s\nnote \"two\"\nrun 1s";
    let opens_at =
        |arguments: &[&str], script| Link::decode(&print_link(arguments, script)).unwrap().run.open.now.at.0;
    assert_eq!(opens_at(&["-"], noted), 1_000_000);
    assert_eq!(opens_at(&["-", "--at", "5"], noted), 5);
    assert_eq!(opens_at(&["-"], "run 3s"), 3_000_000);
}

#[test]
fn a_lesson_and_its_folder_give_the_same_link() {
    let parent = tempfile::tempdir().unwrap();
    let paths = ["mine", "mine.md", "mine/lesson.md"].map(|name| parent.path().join(name));
    std::fs::create_dir(&paths[0]).unwrap();
    paths[1..].iter().for_each(|path| std::fs::write(path, "---\ntitle: Mine\n---\n").unwrap());
    let link =
        |nth: usize| print_link(&[paths[nth].to_str().unwrap(), "--page", "P/", "--lock", "hints"], "");
    assert!(link(0).starts_with("P/#own-lesson=") && link(0).ends_with("&locks=hints\n"), "{}", link(0));
    assert_eq!(link(0), link(1));
}

#[test]
fn a_verdict_ends_with_the_students_name() {
    let output = raftarium(&["verify", "-"], "Ana María\telect-s3.AAAAAAAAAAAAAAAAAAAA\n");
    let text = String::from_utf8(output.stdout).unwrap();
    assert!(text.starts_with("refused: ") && text.ends_with(" [Ana María]\n"), "{text}");
}

pub(crate) const CODE: &str = "elect-s3.AWXFPk5xAlTrNDA0MDQ0LzEgdGltZW91dCBTMwoyOTEyNi8x";

#[test]
fn a_row_with_a_short_or_missing_code_is_refused() {
    let output = raftarium(&["verify", "-"], format!("team,code\nRed,{CODE}\nGrey,{}\nBlue,\n", &CODE[..20]));
    let text = String::from_utf8(output.stdout).unwrap();
    let refusals = [
        "refused: the code was altered or is incomplete: its checksum does not fit [Grey]",
        "refused: no code was handed in [Blue]",
    ];
    assert_eq!(text.lines().skip(1).collect::<Vec<_>>(), refusals);
    assert_eq!(output.status.code(), Some(1));
}

fn hand_in(identity: &str, browser_mark: u64) -> String {
    let sender = Sender { identity: identity.into(), browser_mark };
    HandIn { sender, items: vec![("elect-s3".into(), Some(CODE.into()))] }.print()
}

#[test]
fn a_verdict_has_the_name_as_it_was_typed() {
    let output = raftarium(&["verify", &hand_in("a;=4", 1)], "");
    assert!(String::from_utf8(output.stdout).unwrap().ends_with(" [a;=4]\n"));
}

#[test]
fn only_a_students_folder_without_a_hand_in_changes_the_status() {
    let folder = tempfile::tempdir().unwrap();
    let path = |name: &str| folder.path().join(name).to_str().unwrap().to_owned();
    std::fs::create_dir(path("Ann")).unwrap();
    for (name, text) in [("Ann/a.txt", &*hand_in("Ann", 1)), ("Ann/b.txt", "Hello"), ("notes.txt", "Hello")] {
        std::fs::write(path(name), text).unwrap();
    }
    for (status, size) in [(0, "1 student.\n"), (1, "1 student. 1 more row has no hand-in.\n")] {
        let output = raftarium(&["verify", &path(""), "--marks", &path("marks.csv")], "");
        let notes = String::from_utf8(output.stderr).unwrap();
        let marks = std::fs::read_to_string(path("marks.csv")).unwrap();
        assert!(output.status.code() == Some(status) && notes.ends_with(size), "{notes}");
        assert!(["Ann/b.txt", "notes.txt"].iter().all(|name| notes.contains(name) && marks.contains(name)));
        assert!(String::from_utf8(output.stdout).unwrap().contains("Ann/a.txt [Ann]"));
        std::fs::create_dir_all(path("Bo")).unwrap();
    }
    let output = raftarium(&["verify", "missing.eml"], "");
    assert!(String::from_utf8(output.stderr).unwrap().starts_with("missing.eml: there is no such file"));
    assert_eq!(output.status.code(), Some(2));
}

#[test]
fn two_names_from_one_browser_are_joined_by_a_flag() {
    let text = hand_in("Ann L", 1) + &hand_in("Ann Lee", 1);
    let (_, notes, names) = save_marks(&text, &[]);
    assert!(names.len() == 2 && notes.contains("also handed in as Ann Lee. [Ann L]"), "{notes}");
    assert_eq!(save_marks(&text, &["--alias", "ann l", "Ann Lee"]).2, ["Ann Lee"]);
    assert_eq!(save_marks(&text, &["--alias", "Ann L", "Bo"]).0, Some(2));
}

#[test]
fn identical_codes_are_pointed_out_and_still_confirmed() {
    let codes = include_str!("../../../../tests/specimens/codes.txt");
    let long = codes.lines().find(|line| line.starts_with("outlive-two.")).unwrap();
    let output =
        raftarium(&["verify", "-"], format!("Ann,{CODE}\nBo,{CODE}\nAnn,{long}\nBo,{long}\nAnn,{long}\n"));
    let notes = String::from_utf8(output.stderr).unwrap();
    assert!(notes.starts_with("note: identical codes for outlive-two: [Ann] [Bo]\n"), "{notes}");
    assert!(output.status.success());
    let output = raftarium(&["verify", "-"], format!("name,code\nAnn,{CODE}\nAnn,{CODE}\nBo,\nCy,\n"));
    assert_eq!(
        output.stderr, b"note: skipped line 1, which has no code: name,code\n",
        "neither a repeated row nor a missing code counts"
    );
}

#[test]
fn a_broken_table_is_refused_with_its_line() {
    let output = raftarium(&["verify", "-"], format!("Name,Code\nAnn,{CODE}\n\"Bo,{CODE}\nCy,{CODE}\n"));
    assert!(String::from_utf8(output.stderr).unwrap().starts_with("The table is broken: a quote in line 3 "));
    assert_eq!((output.status.code(), output.stdout), (Some(2), Vec::new()));
}

/// Returns the lines of the list of marks, after checking that saving it changes no verdict.
fn list_marks(homework: &str, table: &str) -> Vec<String> {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("marks.csv");
    let output =
        raftarium(&["verify", "-", "--marks", path.to_str().unwrap(), "--homework", homework], table);
    let plain = raftarium(&["verify", "-"], table);
    assert_eq!((output.stdout, output.status), (plain.stdout, plain.status));
    let text = std::fs::read_to_string(path).unwrap();
    text.strip_prefix('\u{feff}').unwrap().split_terminator("\r\n").map(String::from).collect()
}

/// Saves the marks of some input. Returns the exit status, the notes, and the first cell of each saved row.
fn save_marks(input: impl AsRef<[u8]>, flags: &[&str]) -> (Option<i32>, String, Vec<String>) {
    let file = tempfile::NamedTempFile::new().unwrap();
    let output =
        raftarium(&[&["verify", "-", "--marks", file.path().to_str().unwrap()], flags].concat(), input);
    let marks = std::fs::read_to_string(&file).unwrap();
    let names = marks.lines().skip(1).map(|row| row.split(',').next().unwrap().into()).collect();
    (output.status.code(), String::from_utf8(output.stderr).unwrap(), names)
}

#[test]
fn hand_ins_need_no_valid_text_around_them_and_namesakes_are_joined_by_a_flag() {
    let hand_in = |browser_mark| hand_in("René Li", browser_mark).into_bytes();
    let mails = [b"Ol\xe1, \"Professor\r\n".to_vec(), hand_in(1), b"\xc0\xee".to_vec(), hand_in(2)].concat();
    let (status, notes, names) = save_marks(&mails, &[]);
    assert_eq!((status, names), (Some(0), vec!["René Li".into(); 2]));
    assert!(notes.contains("2 rows have the name “René Li”"), "{notes}");
    assert_eq!(save_marks(&mails, &["--join", "rené li"]).2, ["René Li"]);
    assert_eq!(save_marks(&mails, &["--join", "Rene Li"]).0, Some(2));
}

#[test]
fn there_are_no_marks_until_a_flag_says_which_columns_identify_a_student() {
    let table = format!("Name,Room,Code\nLi,A,{CODE}\nLi,B,{CODE}\n");
    let columns = "\n  Name: 1 student\n  Room: 2 students\n";
    for flags in [&[][..], &["--student-column", "Email"]] {
        let (status, notes, names) = save_marks(&table, flags);
        assert!(status == Some(2) && notes.ends_with(columns) && names.is_empty(), "{notes}");
    }
    assert_eq!(save_marks(&table, &["--student-column", "name"]).2, ["Li"]);
    assert_eq!(
        save_marks(&table, &["--student-column", "1", "--student-column", "Room"]).2,
        ["Li A", "Li B"]
    );
}

#[test]
fn a_valid_code_that_breaks_a_limit_of_the_task_is_pointed_out() {
    let folder = tempfile::tempdir().unwrap();
    let text = include_str!("../../../../lessons/challenges/elect-s3.md");
    std::fs::create_dir(folder.path().join("challenges")).unwrap();
    std::fs::write(
        folder.path().join("challenges/elect-s3.md"),
        text.replace("without: ", "without: timeout, "),
    )
    .unwrap();
    let line = format!("Ann {CODE}");
    let output = raftarium(&["verify", &line, "--lessons", folder.path().to_str().unwrap()], "");
    let note =
        "note: A code for “elect-s3” uses “timeout S3”, which today's challenge doesn't allow. [Ann]\n";
    assert_eq!(String::from_utf8(output.stderr).unwrap(), note);
    let usual = raftarium(&["verify", &line], "");
    assert_eq!((output.stdout, output.status, Vec::new()), (usual.stdout, usual.status, usual.stderr));
}

#[test]
fn the_marks_have_the_homeworks_columns_and_no_formula() {
    let table = ["=A1", "+A2", "-A3", "@A4"].map(|name| format!("{name},{CODE}\n")).concat();
    let lines =
        list_marks("https://example.org/#homework=outlive-two,elect-s3&locks=hints,solutions", &table);
    let rows: Vec<_> =
        lines[1..].iter().map(|line| line.split_once(",0,1,1,Outlive two,").unwrap().0).collect();
    assert_eq!(rows, ["'=A1", "'+A2", "'-A3", "'@A4"]);
}

#[test]
fn the_marks_overwrite_no_codes_and_need_known_challenges() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let path = file.path().to_str().unwrap();
    for (text, homework, cause) in
        [(CODE, "", "is no list of marks"), ("", "elect-s9", "no challenge or lesson “elect-s9”")]
    {
        std::fs::write(path, text).unwrap();
        let output = raftarium(&["verify", CODE, "--marks", path, "--homework", homework], "");
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8(output.stderr).unwrap().contains(cause));
        assert_eq!(std::fs::read_to_string(path).unwrap(), text);
    }
}
