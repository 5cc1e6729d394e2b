//! Turns a class's verdicts into a list of marks, with a row for each student and a column for each challenge.

use std::borrow::Borrow;
use std::collections::{BTreeMap, BTreeSet};

use super::Challenge;
use super::code::VerifyError;
use super::pasted::{Author, Submission};
use super::verdict::Confirmed;
use crate::script::error::escaped;
use crate::words::join_sentences;
use crate::words::language::{Slot, phrase};

/// Without this at the start of a file, Excel doesn't read the file as UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The titles of the challenges.
    pub titles: Vec<String>,
    /// The students, in the order of their first rows. Each code without a name has a row of its own.
    pub rows: Vec<Row>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// One mark for each challenge.
    pub marks: Vec<Mark>,
    /// The titles of the challenges that aren't solved; empty for a code without a name.
    pub missing: String,
    /// What the teacher should check; empty if there is nothing.
    pub remarks: String,
}

/// A student's result in one challenge. Better results sort first, and the best one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// `submission` is the code's position among all submissions.
    Solved {
        actions: usize,
        submission: usize,
    },
    /// The code comes from another version, in which it plays differently.
    Undecided,
    Refused,
    Missing,
}

/// Returns the challenges of `homework`, which is a homework's link or a list of names. If that is empty, returns the
/// challenges that any code names.
///
/// # Errors
/// If the homework has a challenge that isn't among `editions`.
pub fn choose_columns<'a>(
    editions: &[&'a Challenge],
    homework: &str,
    submissions: &[Submission],
) -> Result<Vec<&'a Challenge>, String> {
    let find = |id: &str| editions.iter().copied().find(|challenge| challenge.id == id);
    let list = homework.split_once("homework=").map_or(homework, |(_, list)| list);
    let list = list.split('&').next().unwrap_or_default().replace("%2C", " ").replace(',', " ");
    let mut columns = Vec::new();
    for id in list.split_whitespace() {
        columns
            .push(find(id).ok_or_else(|| phrase!("codes.homework.unknown", name = escaped(id)).to_string())?);
    }
    if columns.is_empty() {
        columns.extend(submissions.iter().filter_map(|submission| find(submission.challenge())));
    }
    let mut seen = BTreeSet::new();
    columns.retain(|challenge| seen.insert(challenge.id.clone()));
    Ok(columns)
}

/// A submission with its author and its verdict.
struct Judged<'a> {
    position: usize,
    submission: &'a Submission,
    author: &'a Author,
    mark: Mark,
}

impl Marks {
    /// Makes the list. `authors` and `verdicts` have one item for each submission.
    pub fn new(
        columns: &[&Challenge],
        submissions: &[Submission],
        authors: &[Author],
        verdicts: &[impl Borrow<Result<Confirmed, VerifyError>>],
    ) -> Marks {
        let mut students: Vec<Vec<Judged>> = Vec::new();
        let mut row_of_name: BTreeMap<&str, usize> = BTreeMap::new();
        for (position, ((submission, author), verdict)) in
            submissions.iter().zip(authors).zip(verdicts).enumerate()
        {
            let mark = match verdict.borrow() {
                Ok(confirmed) => Mark::Solved { actions: confirmed.grade.actions, submission: position },
                Err(VerifyError::OtherVersion(_)) => Mark::Undecided,
                Err(VerifyError::Failed(_)) if submission.code.is_empty() => Mark::Missing,
                Err(VerifyError::Failed(_)) => Mark::Refused,
            };
            let judged = Judged { position, submission, author, mark };
            match row_of_name.get(author.name.as_str()) {
                Some(row) if !author.name.is_empty() => students[*row].push(judged),
                Some(_) | None => {
                    row_of_name.insert(&author.name, students.len());
                    students.push(vec![judged]);
                }
            }
        }
        Marks {
            titles: columns.iter().map(|challenge| challenge.title.clone()).collect(),
            rows: students.iter().map(|codes| Row::new(columns, codes)).collect(),
        }
    }

    /// Returns the titles of all columns. The last one is for remarks.
    pub fn list_headings(&self) -> Vec<&str> {
        let mut headings = vec![phrase!("codes.name").text()];
        headings.extend(self.titles.iter().map(String::as_str));
        headings.extend([
            phrase!("codes.total").text(),
            phrase!("codes.missing").text(),
            phrase!("codes.remarks").text(),
        ]);
        headings
    }

    /// Returns the list as a CSV file. A mark is 1 or 0, so that a spreadsheet can weigh it, or `?` if it is undecided.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn to_csv(&self) -> String {
        let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
        let mut write = |cells: Vec<&str>| {
            writer.write_record(cells.into_iter().map(escape_formula)).expect("all rows are equally wide");
        };
        write(self.list_headings());
        for row in &self.rows {
            let solved = row.count_solved().to_string();
            let mut cells = vec![row.name.as_str()];
            cells.extend(row.marks.iter().map(|mark| match mark {
                Mark::Solved { .. } => "1",
                Mark::Undecided => "?",
                Mark::Refused | Mark::Missing => "0",
            }));
            cells.extend([solved.as_str(), row.missing.as_str(), row.remarks.as_str()]);
            write(cells);
        }
        writer.flush().expect("writing to memory can't fail");
        format!("{BYTE_ORDER_MARK}{}", String::from_utf8_lossy(writer.get_ref()))
    }
}

impl Row {
    /// Makes the row of one student's submissions, of which there is at least one.
    fn new(columns: &[&Challenge], codes: &[Judged]) -> Row {
        let Judged { position, author, .. } = codes[0];
        let mut marks = Vec::new();
        let mut missing = Vec::new();
        for challenge in columns {
            let attempts = codes.iter().filter(|code| code.submission.challenge() == challenge.id);
            let best = attempts.map(|code| code.mark).min().unwrap_or(Mark::Missing);
            if !matches!(best, Mark::Solved { .. }) && !author.name.is_empty() {
                missing.push(challenge.title.as_str());
            }
            marks.push(best);
        }
        Row {
            name: name_or_number(&author.name, position),
            marks,
            missing: missing.join(" · "),
            remarks: list_remarks(codes),
        }
    }

    pub fn count_solved(&self) -> usize {
        self.marks.iter().filter(|mark| matches!(mark, Mark::Solved { .. })).count()
    }
}

/// Returns a name, or if that is empty the number of the code at this position.
pub fn name_or_number(name: &str, position: usize) -> String {
    if name.is_empty() { phrase!("codes.unnamed", n = position + 1).to_string() } else { name.into() }
}

fn list_remarks(codes: &[Judged]) -> String {
    let mut remarks = Vec::new();
    if codes[0].author.name.is_empty() {
        remarks.push(phrase!("codes.remark.unnamed"));
    }
    if codes.iter().any(|code| code.author.is_doubtful) {
        remarks.push(phrase!("codes.remark.doubtful"));
    }
    // The rows could be those of namesakes.
    let labels: BTreeSet<&str> = codes.iter().map(|code| code.submission.label.as_str()).collect();
    if labels.len() > 1 {
        remarks.push(phrase!("codes.remark.joined", rows = Slot::list(labels)));
    }
    let refused = codes.iter().filter(|code| code.mark == Mark::Refused).count();
    if refused > 0 {
        remarks.push(phrase!("codes.remark.refused", n = refused));
    }
    join_sentences(remarks)
}

/// Puts an apostrophe before a text that a spreadsheet would run as a formula.
fn escape_formula(text: &str) -> String {
    if text.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{text}") } else { text.into() }
}
