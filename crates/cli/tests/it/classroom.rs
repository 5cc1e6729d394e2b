//! Checks the commands with which a lecturer hands out runs and lessons.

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
    let output = raftarium(&["verify", "-"], format!("team,code\nRed,{CODE}\nGrey,{}\nBlue\n", &CODE[..20]));
    let text = String::from_utf8(output.stdout).unwrap();
    let refusals = [
        "refused: the code was altered or is incomplete: its checksum does not fit [Grey]",
        "refused: this is no result code: expected the name of a challenge, a dot, and letters after it [Blue]",
    ];
    assert_eq!(text.lines().skip(1).collect::<Vec<_>>(), refusals);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_name_in_a_verdict_cannot_become_a_formula_in_a_spreadsheet() {
    let output = raftarium(&["verify", "-"], format!("=1+1,{CODE}\n\"a,+1;-1\t@b\",{CODE}\n+1,\n"));
    let text = String::from_utf8(output.stdout).unwrap();
    assert_eq!(text.lines().count(), 3, "{text}");
    assert!(
        !text.split([',', ';', '\t', '\n']).any(|cell| cell.trim().starts_with(['=', '+', '-', '@'])),
        "{text}"
    );
}

#[test]
fn identical_codes_are_pointed_out_and_still_confirmed() {
    let output = raftarium(&["verify", "-"], format!("Ann,{CODE}\nBo,{CODE}\nAnn,{CODE}\n"));
    let notes = String::from_utf8(output.stderr).unwrap();
    assert!(notes.starts_with("note: identical codes for elect-s3: [Ann] [Bo]\n"), "{notes}");
    assert!(output.status.success());
    let output = raftarium(&["verify", "-"], format!("name,code\nAnn,{CODE}\nAnn,{CODE}\nBo,\nCy,\n"));
    assert_eq!(
        output.stderr, b"note: skipped line 1, which has no code: name,code\n",
        "neither a repeated row nor a missing code counts"
    );
}

#[test]
fn students_above_the_first_code_are_refused_under_their_whole_names() {
    let long = "María de los Ángeles ".repeat(5) + "Ruiz";
    let output = raftarium(&["verify", "-"], format!("{long},\nDi,Absent\nBo,{CODE}\n"));
    let text = String::from_utf8(output.stdout).unwrap();
    let labels: Vec<_> = text.lines().filter_map(|line| line.rsplit_once('[')?.1.strip_suffix(']')).collect();
    assert_eq!(labels, [&long, "Di Absent", "Bo"]);
    assert_eq!(output.status.code(), Some(1));
}

#[test]
fn a_code_whose_row_is_unclear_is_credited_to_nobody() {
    let output = raftarium(&["verify", "-"], format!("Ann\t\"Raft is\t{CODE}\nBo\tit is 5\"\t{CODE}\n"));
    let text = String::from_utf8(output.stdout).unwrap();
    assert_eq!(text.lines().map(|line| line.ends_with(']')).collect::<Vec<_>>(), [false, false], "{text}");
    assert!(String::from_utf8(output.stderr).unwrap().contains("unclear which row line 2 is in"));
    assert_eq!(output.status.code(), Some(3));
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

#[test]
fn the_marks_have_a_row_for_each_student_and_say_what_to_check() {
    let cut = &CODE[..30];
    let table = format!(
        "Time,Name,Email,Code\nMon,Íñigo,i@x.es,{CODE}\nMon,王芳,a@x.cn,{CODE}\nMon,王芳,b@x.cn,\n\
        Tue,Íñigo,i@x.es,{cut}\nTue,,,{CODE}\nWed,,,{CODE}\n"
    );
    let expected = [
        "Name,Elect S3,Solved,Still missing,To check,Time,Name (2),Email",
        "Íñigo,1,1,,1 code was refused.,Mon · Tue,Íñigo,i@x.es",
        "王芳 a@x.cn,1,1,,May be the same student as 王芳 b@x.cn.,Mon,王芳,a@x.cn",
        "王芳 b@x.cn,0,0,Elect S3,May be the same student as 王芳 a@x.cn.,Mon,王芳,b@x.cn",
        "Code 5,1,1,,No name was found.,Tue,,",
        "Code 6,1,1,,No name was found.,Wed,,",
    ];
    assert_eq!(list_marks("", &table), expected);
    let doubtful = list_marks("", &format!("Name,Answer,Code\n\"Lee, Ann\",\"1,2\nBo,3\",{CODE}\n"));
    assert!(
        doubtful[1]
            .starts_with("\"Lee, Ann\",1,1,,This row's lines could also be rows of different students.,")
    );
}

#[test]
fn a_flag_says_which_columns_identify_a_student() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let table = format!("Name,Room,Code\nLi,A,{CODE}\nLi,B,{CODE}\n");
    let note = |flags: &[&str]| {
        let output =
            raftarium(&[&["verify", "-", "--marks", file.path().to_str().unwrap()], flags].concat(), &table);
        let notes = String::from_utf8(output.stderr).unwrap();
        (output.status.code(), notes.lines().last().unwrap().to_owned())
    };
    let columns = "The columns that identify a student (--student-column):";
    assert_eq!(note(&[]), (Some(0), format!("note: 2 rows gave 1 student. {columns} “Name”")));
    let both = note(&["--student-column", "name", "--student-column", "Room"]);
    assert_eq!(both, (Some(0), format!("note: 2 rows gave 2 students. {columns} “Name”, “Room”")));
    let (status, error) = note(&["--student-column", "Email"]);
    assert!(status == Some(2) && error.ends_with("the columns are: “Name”, “Room”"), "{error}");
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
    assert_eq!(lines[1..], ["'=A1", "'+A2", "'-A3", "'@A4"].map(|name| format!("{name},0,1,1,Outlive two,")));
}

#[test]
fn the_marks_overwrite_no_codes_and_need_known_challenges() {
    let file = tempfile::NamedTempFile::new().unwrap();
    let path = file.path().to_str().unwrap();
    for (text, homework, cause) in
        [(CODE, "", "is no list of marks"), ("", "elect-s9", "no challenge “elect-s9”")]
    {
        std::fs::write(path, text).unwrap();
        let output = raftarium(&["verify", CODE, "--marks", path, "--homework", homework], "");
        assert_eq!(output.status.code(), Some(2));
        assert!(String::from_utf8(output.stderr).unwrap().contains(cause));
        assert_eq!(std::fs::read_to_string(path).unwrap(), text);
    }
}
