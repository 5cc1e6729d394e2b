//! Tests that every student in a pasted text is reported, and nothing else.

use super::*;

const CODE: &str = "elect-s3.AWXFPk5xAlTrNDA0MDQ0LzEgdGltZW91dCBTMwoyOTEyNi8x";

/// Returns the labels in a text in which `#` stands for an intact code. A label gets a `!` if its code can't be read.
fn report(text: &str) -> Vec<String> {
    let mark = |it: Submission| it.label + if Code::read(&it.code).is_ok() { "" } else { "!" };
    submissions(&text.replace('#', CODE)).into_iter().map(mark).collect()
}

#[test]
fn a_row_is_reported_wherever_its_code_is_cut() {
    for delimiter in [",", ";", "\t", " | "] {
        for length in 0..CODE.len() {
            let text = format!("team,code\r\nRed,#\r\nGrey,{}\r\n", &CODE[..length]).replace(',', delimiter);
            let rows = report(&text);
            assert!(
                rows.len() == 2 && rows[1].starts_with("Grey") && rows[1].ends_with('!'),
                "{text}: {rows:?}"
            );
        }
    }
}

#[test]
fn a_damaged_code_is_reported_outside_a_table_too() {
    let damaged = [
        CODE[..20].to_owned(),
        format!("{}…", &CODE[..12]),
        CODE.replace("elect", "Elect"),
        CODE.to_lowercase(),
        CODE.replace('-', "–"),
        CODE.replace("5x", "5×"),
        CODE.replace(".A", ".B"),
    ];
    for code in damaged {
        assert_eq!(report(&format!("Ann #\nBo {code}\nCy #")), ["Ann", "Bo!", "Cy"], "{code}");
    }
}

#[test]
fn rows_without_a_code_are_reported_in_their_place() {
    assert_eq!(report("Ann,\nBo,#\nCy\nDi,sick\n,\nEd,#"), ["Ann!", "Bo", "Cy!", "Di sick!", "Ed"]);
    assert_eq!(report("| name | code |\n|---|---|\n| Ann | |\n| Bo | `#` |"), ["Ann!", "Bo"]);
    assert_eq!(report("Ann: #\nBo:\nCy: #\nDi:\n#"), ["Ann", "Bo!", "Cy", "Di"]);
    assert_eq!(report("王芳，#\nLi，#\n李明，"), ["王芳", "Li", "李明!"]);
}

#[test]
fn the_titles_above_a_heading_are_skipped() {
    for titles in ["Homework 2,,", "Homework 2", "Homework 2,,\n,,\nDue,2026-11-01,", ",Results,"] {
        let text = format!("{titles}\nName,Code,Date\nAnn,,\nBo,#,May");
        assert_eq!(report(&text), ["Ann!", "Bo"], "{titles}");
    }
    assert_eq!(report("Homework 2;\nCode;Name\n#;Ann"), ["Ann"]);
    assert_eq!(report("Ann,\nDi,sick\nBo,#"), ["Ann!", "Di sick!", "Bo"]);
}

#[test]
fn prose_names_and_remarks_are_not_taken_for_missing_codes() {
    assert_eq!(report("Hello,\nI solved elect-s3. See elect-s3.txt\nHere, #\nThanks,\nAnn"), ["Here"]);
    assert_eq!(report("Dear all,\n\nname,code\nAnn,#\n\nRegards,\nBo"), ["Ann"]);
    assert_eq!(report("ann-marie.Abel,jo-ann.A@example.org,#").len(), 1);
    assert_eq!(report("name,code,remark\nAnn,#,\"hard\nbut, well, fun\"\nBo,#,"), ["Ann", "Bo"]);
}

fn skipped(text: &str) -> Vec<String> {
    read_class(&text.replace('#', CODE)).skipped.iter().map(|(line, row)| format!("{line} {row}")).collect()
}

#[test]
fn a_row_that_may_be_a_student_is_never_a_heading() {
    for excuse in ["Absent", "N/A", "-", "No code", "Code missing", "Email", "缺席"] {
        let di = format!("Di {excuse}!");
        assert_eq!(report(&format!("Ann,\nDi,{excuse}\nBo,#")), ["Ann!", &di, "Bo"]);
        assert_eq!(report(&format!("Di: {excuse}\nAnn: #\nBo: #")), [&di, "Ann", "Bo"]);
        assert_eq!(report(&format!("Name,Code,\nAnn,{excuse},May\nBo,#,May")), ["Ann!", "Bo"]);
    }
    assert_eq!(report("Student 1,Absent\nStudent 2,#"), ["Student 1 Absent!", "Student 2"]);
    assert_eq!(report("Ann,Student,\nBo,Student,#"), ["Ann Student!", "Bo Student"]);
    assert_eq!(report("Ann\nBo\t#\nCy"), ["Ann!", "Bo", "Cy!"]);
    assert_eq!(report("Name,Code\nAnn,\nBo,Absent"), ["Ann!", "Bo!"]);
}

#[test]
fn every_skipped_row_is_named() {
    let text = "Homework 2,\n\nName,Code\nAnn,#\nCode,Name\n#,Bo\n\nRegards,\nCy";
    assert_eq!(report(text), ["Ann", "Bo"]);
    assert_eq!(skipped(text), ["1 Homework 2,", "3 Name,Code", "5 Code,Name", "8 Regards,", "9 Cy"]);
    let mail = "From: Ann\nDate: Monday\n\nGood morning,\n\nfirst: #\nsecond: #\n\nPS: it was fun";
    assert_eq!(report(mail), ["first", "second"]);
    assert_eq!(skipped(mail), ["1 From: Ann", "2 Date: Monday", "4 Good morning,", "9 PS: it was fun"]);
    assert!(skipped("Ann\n#\n\n---\n> Bo #").is_empty());
}

#[test]
fn a_student_outside_any_recognised_table_is_named_as_skipped() {
    for (text, line) in [
        ("Name, Code\n\nAnn, #\n\nBob, none\n\nCy, #", "5 Bob, none"),
        ("Name, Code\nAnn, #\n\nCy, #\nBob", "5 Bob"),
        ("Ann; #\nCy; #\n\nBob; absent", "4 Bob; absent"),
        ("Teilnehmer\tAbgabe\nAnn\tMein Code: #\nBob\t\nCy\tCode #", "3 Bob"),
        ("Ann #\nBob\nCy #", "2 Bob"),
    ] {
        assert!(skipped(text).contains(&line.into()), "{text}: {:?}", skipped(text));
    }
}

#[test]
fn a_row_with_cells_borrows_no_name() {
    for delimiter in ["\t", ",", ";", ", ", " | ", ": ", "，"] {
        let with = |text: &str| text.replace('~', delimiter);
        assert_eq!(report(&with("Ann~#\nCy~#\nBob~\n~#")), ["Ann", "Cy", "Bob!", ""], "{delimiter}");
        for text in ["Bob~\n~#", "~Bob\n#~"].map(with) {
            assert_eq!((report(&text), skipped(&text).len()), (vec![String::new()], 1), "{text}");
        }
    }
    assert_eq!(report("Name,Code\n#\nBob,\n#"), ["", "Bob!", ""]);
    assert_eq!(report("Bob\n,#\n#"), ["", ""]);
    assert_eq!(report("Ann\t#\nBob\n\t#"), ["Ann", "Bob!", ""]);
    assert_eq!(report("Ann, #\nCy, #\nBob,\n#"), ["Ann", "Cy", "Bob"], "a mail has wrapped the line");
}

#[test]
fn a_list_may_indent_its_codes_and_end_them_with_commas() {
    for codes in ["#,\n#", "#;\n#;", "#,#", "\t#\n\t#", "\t#,\n\t#", "#\t\n#", "#，\n#"] {
        for (name, label) in [("Ann", "Ann"), ("Ann:", "Ann"), ("Lee, Ann", "Lee Ann")] {
            let text = format!("{name}\n{codes}\nBo\n{codes}");
            assert_eq!(report(&text), [label, label, "Bo", "Bo"], "{text}");
        }
    }
}

fn list_unclear(text: &str) -> Vec<usize> {
    read_class(&text.replace('#', CODE)).unclear.iter().map(|(line, _)| *line).collect()
}

#[test]
fn an_unpaired_quote_moves_no_code_to_another_name() {
    for (rows, labels, unclear) in [
        ("Ann~\"Raft is~#\nBo~no~#\nCy~\"a\nb\"~#", &["Ann", "Bo", "Cy"][..], &[][..]),
        ("Ann~\"Raft is~#\nBo~it is 5\"~#\nCy~no~#", &["", "", "Cy"], &[2, 3]),
        ("Ann~\"Raft is~\nBo\"~no~#", &["Ann!", ""], &[3]),
        ("Ann~\"a\nb~#\nBo~no~#", &["Ann!", "", "Bo"], &[3]),
        ("Ann~a\nb\"~#\nBo~no~#", &["Ann!", "", "Bo"], &[3]),
    ] {
        for delimiter in ["\t", ",", ";", ", "] {
            // The last line makes it no valid table, even where two stray quotes pair up.
            let text =
                format!("Name~Answer~Code\n{rows}\n\nThanks for marking these.").replace('~', delimiter);
            assert_eq!(report(&text), labels, "{text}");
            assert_eq!(list_unclear(&text), unclear, "{text}");
        }
    }
    assert_eq!(skipped("Ann,#,\"oops\nBo,,\nCy,,5\"\nDi,#"), ["2 Bo,,", "3 Cy,,5\""]);
}

#[test]
fn a_valid_record_that_could_be_two_rows_is_listed_and_credited_unless_its_answer_has_a_code() {
    let logs = "Name,Answer,Code\nAnn,\"S1 has 1,1,2\nS3 has 1,1,3\",#\nBo,\"one\ntwo\",#";
    assert_eq!(report(logs), ["Ann", "Bo"]);
    assert_eq!(report(&format!("Homework 2\n{logs}")), ["Ann", "Bo"], "a title changes nothing");
    let doubtful = read_class(&logs.replace('#', CODE)).doubtful;
    assert_eq!(doubtful, [(2, format!("Ann,\"S1 has 1,1,2 ↵ S3 has 1,1,3\",{CODE}"))]);
    let stray = "Name,Answer,Code\nAnn,\"Raft is,#\nBo,it is 5\",#\nCy,no,#";
    assert_eq!(report(stray), ["", "", "Cy"]);
    assert_eq!(list_unclear(stray), [2, 3]);
}

#[test]
fn commas_in_a_properly_quoted_cell_leave_nothing_unclear() {
    for answer in ["Well, a\nb, c", "S1,S2,S3\nwin", "It is\nS1,S2", "Hello,\nit is lost, I think"] {
        assert_eq!(report(&format!("Name,Answer,Code\nAnn,\"{answer}\",#")), ["Ann"], "{answer}");
    }
    assert_eq!(
        report("Name,Code\nAnn,\"#,\n#,\n#\"\nBo,\"first, #\nsecond, #\""),
        ["Ann", "Ann", "Ann", "Bo", "Bo"]
    );
}

#[test]
fn each_code_in_a_cell_gets_the_name_of_its_row() {
    for delimiter in [",", ";", "\t", ", "] {
        for gap in ["\n", "\r\n", "\n\n", " ", ", ", ";", "\nand then: "] {
            let text = "Name|Result codes|Why?\nAnn|\"#~#~#\"|It is lost.\nBo|\"#~#x\"|No idea.\nCy||Late.";
            let text = text.replace('|', delimiter).replace('~', gap);
            assert_eq!(report(&text), ["Ann", "Ann", "Ann", "Bo", "Bo!", "Cy!"], "{text}");
        }
    }
    assert_eq!(report("Ann,\"#\n#\"\nBo,"), ["Ann", "Ann", "Bo!"]);
    assert_eq!(report("Ann\n#, #\nBo\n  #\nCy"), ["Ann", "Ann", "Bo"]);
}

#[test]
fn the_heading_says_where_the_name_is() {
    assert_eq!(
        report("ID,Start time,Email,Name,Code\n1,10:02,a@example.org,Ann,#\n2,10:03,b@example.org,,#"),
        ["Ann", "b@example.org"]
    );
    assert_eq!(report("First name;Last name;File name;Task\nAnn;Lee;a.txt;mine is #"), ["Ann Lee"]);
    assert_eq!(report("回答,姓名,成绩码\n很难，但有趣,王芳,#"), ["王芳"]);
    assert_eq!(report("Name,Code\nLee, Ann,#\n\"Lee, Bo\",#\nCy,\n,#"), ["Lee Ann", "Lee Bo", "Cy!", ""]);
}

#[test]
fn two_students_never_share_a_label() {
    assert_eq!(report("Name,Student ID,Code\nLi,7,#\nLi,8,#\nBo,9,#"), ["Li 7", "Li 8", "Bo"]);
    assert_eq!(report("Name,Room,Code,Answer\nLi,A,#,yes\nLi,B,#,no"), ["Li A", "Li B"]);
    for length in [10, 30, 200] {
        let long = "word ".repeat(length);
        for row in ["~?,#", "1,~?~,#", "~?~ #", "?.with.a.very.long.address.2026@students.example.org #"] {
            let labels =
                report(&["a", "b"].map(|name| row.replace('~', &long).replace('?', name)).join("\n"));
            assert_ne!(labels[0], labels[1]);
            assert!(labels[0].len() < 2 * MAX_LABEL_CHARS);
        }
    }
}

#[test]
fn blank_lines_and_stray_quotes_hide_nobody() {
    for text in [
        "Name,Code\r\r\nAnn,#\r\r\nBo,\r\r\nCy,#\r\r\nDi,\r\r\n",
        "Ann,#\n\nBo,\n\nCy,#\n\nDi,",
        "Ann,#\nBo,\n\nCy;#\nDi;",
        "Name,Code,Why\nAnn,#,\"oops\nBo,,\nCy,#,\nDi,,",
        "Name,Code,Why\nAnn,#,\"oops\nBo,,\nCy,#,\"fine\"\nDi,,",
        "Name,Code,Why\nAnn,#,5\" disk\nBo,,\nCy,#,3\" disk\nDi,,",
    ] {
        assert_eq!(report(text), ["Ann", "Bo!", "Cy", "Di!"], "{text}");
    }
}

#[test]
fn no_layout_loses_a_code() {
    use rand_core::{Rng, SeedableRng};
    let pieces =
        [" # ", ",", ";", "\t", "，", ":", "\"", "\n", "\n", "\r", " ", "Name", "Code", "É", "\u{feff}"];
    let mut random = rand_pcg::Pcg32::seed_from_u64(1);
    for _ in 0..300 {
        let text: String = (0..25).map(|_| pieces[random.next_u32() as usize % pieces.len()]).collect();
        let intact = report(&text).iter().filter(|label| !label.ends_with('!')).count();
        assert_eq!(intact, text.matches('#').count(), "{text:?}");
    }
}
