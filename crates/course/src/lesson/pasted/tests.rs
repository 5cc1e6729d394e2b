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
        assert_eq!(report(&text), ["Ann!", "Bo May"], "{titles}");
    }
    assert_eq!(report("Homework 2;\nCode;Name\n#;Ann"), ["Ann"]);
    assert_eq!(report("Ann,\nDi,sick\nBo,#"), ["Ann!", "Di sick!", "Bo"]);
}

#[test]
fn prose_names_and_remarks_are_not_taken_for_missing_codes() {
    assert_eq!(report("Hello,\nI solved elect-s3. See elect-s3.txt\nHere, #\nThanks,\nAnn"), ["Here"]);
    assert_eq!(report("Dear all,\n\nname,code\nAnn,#\n\nRegards,\nBo"), ["Ann"]);
    assert_eq!(report("ann-marie.Abel,jo-ann.A@example.org,#").len(), 1);
    assert_eq!(report("name,code,remark\nAnn,#,\"hard\nbut, well, fun\"\nBo,#,"), ["Ann hard", "Bo"]);
}
