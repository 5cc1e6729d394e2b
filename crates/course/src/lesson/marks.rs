//! Turns a class's verdicts into a list of marks, with a row for each student and a column for each challenge.
//!
//! The [`Roster`] says who the students are. It needs no verdicts, so a question for the teacher comes before any replay.

mod columns;
mod concern;
mod export;
mod remarks;
mod roster;
mod saved;
mod similar;
mod spelling;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use percent_encoding::percent_decode_str;

use super::code::VerifyError;
use super::pasted::{Class, Submission};
use super::verdict::{Confirmed, verify_code};
use super::{Challenge, Means};
use crate::script::error::escaped;
use crate::words::language::{Phrase, phrase};
pub use columns::{Column, find_column};
pub use concern::Concern;
pub use export::escape_formulas;
use remarks::Remarks;
use roster::Student;
pub use roster::{Choices, Namesakes, Roster};
pub use saved::{Difference, check_saved_list};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The titles of the challenges.
    pub titles: Vec<String>,
    /// The students, and the codes that nobody can be given.
    pub rows: Vec<Row>,
    /// The titles of the pasted tables' columns.
    pasted_titles: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// What the student has typed, or their cells in the ticked columns. The name may be only a part of it.
    pub identity: String,
    /// The identity in a form that namesakes share; empty for codes that nobody can be given.
    pub key: String,
    pub namesakes: Namesakes,
    /// One mark for each challenge.
    pub marks: Vec<Mark>,
    /// The titles of the challenges that aren't solved; empty for codes that nobody can be given.
    pub missing: String,
    /// What the teacher should check; empty if there is nothing.
    pub remarks: String,
    /// The student's text in the pasted columns that have any.
    cells: BTreeMap<usize, String>,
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

/// The outcome of replaying a submission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    pub verdict: Result<Confirmed, VerifyError>,
    /// Why today's challenge wouldn't accept the code, although it is valid.
    pub concern: Option<Concern>,
}

impl Judgement {
    /// Replays a submission. Of the editions of a challenge, today's comes first.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn new(editions: &[(&Challenge, &Means)], submission: &Submission) -> Judgement {
        let refuse = |why| Judgement { verdict: Err(VerifyError::Failed(why)), concern: None };
        let code = match submission {
            Submission::Code(code) => code,
            Submission::Missing => return refuse(phrase!("codes.no_code").to_string()),
            Submission::Unreadable(why) => return refuse(why.clone()),
        };
        let verdict = verify_code(editions.iter().map(|(challenge, _)| *challenge), code);
        let concern = verdict.as_ref().ok().and_then(|it| Concern::find(editions.iter().copied(), code, it));
        Judgement { verdict, concern }
    }

    fn is_fine(&self) -> bool {
        self.verdict.is_ok() && self.concern.is_none()
    }

    fn to_mark(&self, submission: usize) -> Mark {
        match &self.verdict {
            Ok(confirmed) => Mark::Solved { actions: confirmed.grade.actions, submission },
            Err(VerifyError::OtherVersion(_)) => Mark::Undecided,
            Err(VerifyError::Failed(_)) => Mark::Refused,
        }
    }
}

/// Returns the challenges of `homework`, which is a link to a homework or a challenge, or a list of names. If that is
/// empty, returns the challenges that any hand-in or code names.
///
/// # Errors
/// If the homework has a challenge that isn't among `editions`.
pub fn choose_columns<'a>(
    editions: &[&'a Challenge],
    homework: &str,
    class: &Class,
) -> Result<Vec<&'a Challenge>, String> {
    let find = |id: &str| editions.iter().copied().find(|challenge| challenge.id == id);
    let link = percent_decode_str(homework).decode_utf8_lossy();
    let list =
        link.split_once("homework=").or(link.split_once("challenge=")).map_or(&*link, |(_, list)| list);
    let list = list.split(['&', '?']).next().unwrap_or_default();
    let mut columns = Vec::new();
    for word in list.split(|letter: char| letter.is_whitespace() || ",;，".contains(letter)) {
        // A link may have ended a sentence.
        let id = word.trim_matches(|letter: char| {
            letter.is_ascii_punctuation() && !"-_".contains(letter) || letter == '。'
        });
        if !id.is_empty() {
            columns.push(
                find(id).ok_or_else(|| phrase!("codes.homework.unknown", name = escaped(id)).to_string())?,
            );
        }
    }
    if columns.is_empty() {
        let named = class
            .assigned
            .iter()
            .map(String::as_str)
            .chain(class.submissions.iter().map(Submission::challenge));
        columns.extend(named.filter_map(find));
    }
    let mut seen = BTreeSet::new();
    columns.retain(|challenge| seen.insert(&challenge.id));
    Ok(columns)
}

impl Marks {
    /// Makes the list. `judgements` has one item for each of the class's submissions.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn new(columns: &[&Challenge], class: &Class, roster: &Roster, judgements: &[&Judgement]) -> Marks {
        let remarks = Remarks::new(class, roster, judgements, columns);
        let mut rows = Vec::new();
        for (position, student) in roster.students.iter().enumerate() {
            rows.push(Row::new(columns, class, student, judgements, remarks.describe(position)));
        }
        Marks {
            titles: columns.iter().map(|challenge| challenge.title.clone()).collect(),
            rows,
            pasted_titles: roster.columns.iter().map(|column| column.title.clone()).collect(),
        }
    }

    /// Says how many students there are, and how many rows are nobody's.
    pub fn describe_size(&self) -> Phrase {
        let students = self.rows.iter().filter(|row| !row.key.is_empty()).count();
        match self.rows.len() - students {
            0 => phrase!("codes.size", n = students),
            rows => phrase!("codes.size.nobody", n = students, rows = rows),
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
}

impl Row {
    fn new(
        columns: &[&Challenge],
        class: &Class,
        student: &Student,
        judgements: &[&Judgement],
        remarks: String,
    ) -> Row {
        let mut marks = Vec::new();
        let mut missing = Vec::new();
        for challenge in columns {
            let attempts =
                student.submissions.iter().filter(|at| class.submissions[**at].challenge() == challenge.id);
            let best = attempts.map(|at| (!judgements[*at].is_fine(), judgements[*at].to_mark(*at))).min();
            let mark = best.map_or(Mark::Missing, |(_, mark)| mark);
            if !matches!(mark, Mark::Solved { .. }) && !student.name.is_empty() {
                missing.push(challenge.title.as_str());
            }
            marks.push(mark);
        }
        Row {
            name: name_or_number(&student.name, student.submissions[0]),
            identity: student.identity.join(" "),
            key: spelling::fold(&student.key),
            namesakes: student.namesakes,
            marks,
            missing: missing.join(" · "),
            remarks,
            cells: student.cells.clone(),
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
