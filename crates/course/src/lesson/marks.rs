//! Turns a class's verdicts into a list of marks, with a row for each student and a column for each challenge.

mod captions;
mod columns;
mod concern;
mod defaults;
mod groups;
mod roster;
mod saved;
mod similar;
mod spelling;
#[cfg(test)]
mod tests;

use std::borrow::Borrow;
use std::collections::BTreeSet;

use super::Challenge;
use super::code::VerifyError;
use super::pasted::{Author, Submission};
use super::verdict::Confirmed;
use crate::script::error::escaped;
use crate::words::join_sentences;
use crate::words::language::{Phrase, Slot, phrase};
pub use concern::Concern;
use roster::Student;
pub use roster::{Column, Roster};
pub use saved::{Difference, check_saved_list};
use spelling::{fold, to_half_width};

/// Without this at the start of a file, Excel doesn't read the file as UTF-8.
const BYTE_ORDER_MARK: &str = "\u{feff}";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The titles of the challenges.
    pub titles: Vec<String>,
    /// The students, in the order of their first rows. Each code without a name has a row of its own.
    pub rows: Vec<Row>,
    /// The columns of the pasted tables. The ticked ones identify a student.
    pub pasted_columns: Vec<Column>,
    /// The number of pasted rows.
    pub pasted_rows: usize,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// The positions of the student's codes among all submissions.
    pub submissions: Vec<usize>,
    /// One mark for each challenge.
    pub marks: Vec<Mark>,
    /// The titles of the challenges that aren't solved; empty for a code without a name.
    pub missing: String,
    /// What the teacher should check; empty if there is nothing.
    pub remarks: String,
    /// The student's text in each of the pasted columns.
    pub cells: Vec<String>,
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
    submission: &'a Submission,
    author: &'a Author,
    mark: Mark,
    /// What to check about a valid code.
    concern: Option<Phrase>,
}

impl Marks {
    /// Makes the list. `authors`, `verdicts` and `concerns` have one item for each submission.
    pub fn new(
        columns: &[&Challenge],
        roster: &Roster,
        submissions: &[Submission],
        authors: &[Author],
        verdicts: &[impl Borrow<Result<Confirmed, VerifyError>>],
        concerns: &[Option<Concern>],
    ) -> Marks {
        let judge = |position: usize| {
            let submission = &submissions[position];
            let mut concern = None;
            let mark = match verdicts[position].borrow() {
                Ok(Confirmed { challenge, grade }) => {
                    let today = columns.iter().copied().find(|it| it.id == challenge.id).unwrap_or(challenge);
                    concern = concerns[position].as_ref().map(|concern| concern.describe(&today.title));
                    Mark::Solved { actions: grade.actions, submission: position }
                }
                Err(VerifyError::OtherVersion(_)) => Mark::Undecided,
                Err(VerifyError::Failed(_)) if submission.code.is_empty() => Mark::Missing,
                Err(VerifyError::Failed(_)) => Mark::Refused,
            };
            Judged { submission, author: &authors[position], mark, concern }
        };
        let students = roster.list_students();
        let mut rows = Vec::new();
        for (student, similar) in students.iter().zip(similar::find(roster, &students)) {
            let codes: Vec<Judged> = student.submissions.iter().copied().map(judge).collect();
            let similar: Vec<&str> = similar.iter().map(|other| students[*other].name.as_str()).collect();
            let mut remarks = describe_identity(roster, student, &codes, &similar);
            remarks.extend(describe_codes(&codes));
            rows.push(Row::new(columns, roster, student, &codes, join_sentences(remarks)));
        }
        Marks {
            titles: columns.iter().map(|challenge| challenge.title.clone()).collect(),
            rows,
            pasted_columns: roster.columns.clone(),
            pasted_rows: roster.entries.len(),
        }
    }

    /// Says how many rows gave how many students.
    pub fn describe_size(&self) -> Phrase {
        phrase!("codes.students", rows = self.pasted_rows, n = self.rows.len())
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

    /// Returns the list as a CSV file. A mark is 1 or 0, so that a spreadsheet can weigh it, or `?` if it is undecided. The
    /// pasted columns follow, except for one that only repeats the names.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn to_csv(&self) -> String {
        let mut writer = csv::WriterBuilder::new().terminator(csv::Terminator::CRLF).from_writer(Vec::new());
        let mut write = |cells: Vec<&str>| {
            // A dash or a negative number is harmless, except at the start of a line, which may be read as one cell.
            let cells =
                cells.into_iter().enumerate().map(|(at, cell)| match at > 0 && is_dash_or_number(cell) {
                    true => cell.into(),
                    false => escape_formulas(cell),
                });
            writer.write_record(cells).expect("all rows are equally wide");
        };
        let adds_text = |at: &usize| self.rows.iter().any(|row| !row.repeats_name(*at));
        let carried: Vec<usize> = (0..self.pasted_columns.len()).filter(adds_text).collect();
        let mut headings: Vec<String> = self.list_headings().into_iter().map(String::from).collect();
        for title in carried.iter().map(|at| &self.pasted_columns[*at].title) {
            headings.push(if headings.contains(title) {
                number_repeated_title(title)
            } else {
                title.clone()
            });
        }
        write(headings.iter().map(String::as_str).collect());
        for row in &self.rows {
            let solved = row.count_solved().to_string();
            let mut cells = vec![row.name.as_str()];
            cells.extend(row.marks.iter().map(|mark| match mark {
                Mark::Solved { .. } => "1",
                Mark::Undecided => "?",
                Mark::Refused | Mark::Missing => "0",
            }));
            cells.extend([solved.as_str(), row.missing.as_str(), row.remarks.as_str()]);
            cells.extend(carried.iter().map(|at| row.cells[*at].as_str()));
            write(cells);
        }
        writer.flush().expect("writing to memory can't fail");
        format!("{BYTE_ORDER_MARK}{}", String::from_utf8_lossy(writer.get_ref()))
    }
}

impl Row {
    fn new(
        columns: &[&Challenge],
        roster: &Roster,
        student: &Student,
        codes: &[Judged],
        remarks: String,
    ) -> Row {
        let mut marks = Vec::new();
        let mut missing = Vec::new();
        for challenge in columns {
            let attempts = codes.iter().filter(|code| code.submission.challenge() == challenge.id);
            let best =
                attempts.min_by_key(|code| (!code.is_fine(), code.mark)).map_or(Mark::Missing, |it| it.mark);
            if !matches!(best, Mark::Solved { .. }) && !student.name.is_empty() {
                missing.push(challenge.title.as_str());
            }
            marks.push(best);
        }
        // The codes of a row without a name are listed one by one, and only the first of them gets the row's cells.
        let has_cells = student.submissions[0] == student.entries[0].submissions.start;
        let read = |column| if has_cells { student.read_column(column) } else { String::new() };
        Row {
            name: name_or_number(&student.name, student.submissions[0]),
            submissions: student.submissions.clone(),
            marks,
            missing: missing.join(" · "),
            remarks,
            cells: (0..roster.columns.len()).map(read).collect(),
        }
    }

    fn repeats_name(&self, column: usize) -> bool {
        self.cells[column].is_empty() || fold(&self.cells[column]) == fold(&self.name)
    }

    pub fn count_solved(&self) -> usize {
        self.marks.iter().filter(|mark| matches!(mark, Mark::Solved { .. })).count()
    }
}

/// Returns a name, or if that is empty the number of the code at this position.
pub fn name_or_number(name: &str, position: usize) -> String {
    if name.is_empty() { phrase!("codes.unnamed", n = position + 1).to_string() } else { name.into() }
}

impl Judged<'_> {
    fn is_fine(&self) -> bool {
        matches!(self.mark, Mark::Solved { .. }) && self.concern.is_none()
    }
}

/// Returns the remarks on who a student is. `similar` are the names of those who may be the same person.
fn describe_identity(roster: &Roster, student: &Student, codes: &[Judged], similar: &[&str]) -> Vec<Phrase> {
    let mut remarks = Vec::new();
    if student.name.is_empty() {
        remarks.push(phrase!("codes.remark.unnamed"));
    }
    if codes.iter().any(|code| code.author.is_doubtful) {
        remarks.push(phrase!("codes.remark.doubtful"));
    }
    let mut rows = student.list_contradictions();
    // Rows of a table or a numbered list that share only a name could be those of namesakes.
    if rows.is_empty() && !roster.is_certain(student) {
        let mut seen = BTreeSet::new();
        let name = fold(&student.name);
        let is_numbered = |label: &str| label.starts_with(char::is_numeric) && fold(label).ends_with(&name);
        let in_rows =
            codes.iter().filter(|it| it.author.record.fields.is_some() || is_numbered(&it.submission.label));
        rows.extend(in_rows.map(|code| code.submission.label.clone()).filter(|it| seen.insert(fold(it))));
    }
    if rows.len() > 1 {
        remarks.push(phrase!("codes.remark.joined", rows = Slot::list(rows)));
    }
    if !similar.is_empty() {
        remarks.push(phrase!("codes.remark.similar", names = Slot::list(similar)));
    }
    remarks
}

/// Returns the remarks on a student's codes.
fn describe_codes(codes: &[Judged]) -> Vec<Phrase> {
    let mut remarks = Vec::new();
    let refused = codes.iter().filter(|code| code.mark == Mark::Refused).count();
    if refused > 0 {
        remarks.push(phrase!("codes.remark.refused", n = refused));
    }
    let solved: BTreeSet<&str> =
        codes.iter().filter(|it| it.is_fine()).map(|it| it.submission.challenge()).collect();
    let mut seen = BTreeSet::new();
    for code in codes {
        if let Some(concern) = code.concern.as_ref().filter(|concern| seen.insert(concern.to_string())) {
            remarks.push(concern.clone());
            if solved.contains(code.submission.challenge()) {
                remarks.push(phrase!("codes.remark.other_code"));
            }
        }
    }
    remarks
}

/// Returns the title of a pasted column whose own title is taken.
fn number_repeated_title(title: &str) -> String {
    format!("{title} (2)")
}

fn is_dash_or_number(text: &str) -> bool {
    text.strip_prefix('-').is_some_and(|rest| rest.chars().all(|it| it.is_ascii_digit() || it == '.'))
}

/// Puts an apostrophe before each sign that would begin a formula. A spreadsheet that splits at another delimiter than ours
/// ignores our quotes, so a cell may begin after any delimiter or line break in the text.
fn escape_formulas(text: &str) -> String {
    let mut escaped = String::new();
    let mut may_begin_cell = true;
    for letter in text.chars() {
        if may_begin_cell && "=+-@".contains(to_half_width(letter)) {
            escaped.push('\'');
        }
        escaped.push(letter);
        may_begin_cell =
            ",;\t\n\r".contains(letter) || may_begin_cell && (letter.is_whitespace() || letter == '"');
    }
    escaped
}
