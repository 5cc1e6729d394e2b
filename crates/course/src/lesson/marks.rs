//! Turns a class's verdicts into a list of marks, with a row for each student and a column for each lesson or challenge.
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
#[cfg(all(test, feature = "unpack"))]
mod tests;

use std::collections::{BTreeMap, BTreeSet};

use percent_encoding::percent_decode_str;

use super::checklist::{Checklist, is_lesson_code};
use super::code::VerifyError;
use super::homework::{Item, Titled};
use super::pasted::{Author, Class, Submission, Unused};
use super::verdict::{Accepted, verify_code, verify_lesson_code};
use super::{Challenge, Means};
use crate::script::error::escaped;
use crate::words::join_sentences;
use crate::words::language::phrase;
pub use columns::{Column, find_column};
pub use concern::Concern;
use remarks::Remarks;
use roster::Student;
pub use roster::{Choices, Namesakes, Roster};
pub use saved::{Loss, SavedList};

/// A remark lists at most this many other students, so that the list of marks stays linear in the size of the class.
const MAX_LISTED_NAMES: usize = 3;
/// What stands between the texts that share a cell.
const JOINER: &str = " · ";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Marks {
    /// The titles of the lessons and challenges.
    pub titles: Vec<String>,
    /// The students, the codes that nobody can be given, and the mails, folders and rows without a hand-in.
    pub rows: Vec<Row>,
    /// The titles of the pasted tables' columns.
    pasted_titles: Vec<String>,
    /// The files without a hand-in that belong to no single row.
    unused: Vec<Unused>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub name: String,
    /// What the student has typed, or their cells in the ticked columns. The name may be only a part of it.
    pub identity: String,
    /// The identity in a form that namesakes share; empty for codes that nobody can be given.
    pub key: String,
    pub namesakes: Namesakes,
    /// One mark for each title.
    pub marks: Vec<Mark>,
    /// The titles of the lessons and challenges that aren't solved; empty for codes that nobody can be given.
    pub missing: String,
    /// What the teacher should check; empty if there is nothing.
    pub remarks: String,
    /// Those of the remarks that are about a shared browser or several senders.
    pub sharing: String,
    /// Who has sent the codes, as briefly as is known: a mail's sender, a folder, a row's cells, a file or a line.
    pub senders: String,
    /// The keys and names of a few students from the same browser, who may be this one.
    pub browser_users: Vec<(String, String)>,
    /// The other identities that the teacher counts as this student.
    pub aliases: Vec<String>,
    /// Each mail's sender, file or line that the codes came from.
    origins: String,
    /// The names of the student's files and attachments that have given no code.
    unused: Vec<String>,
    /// Whether this is a mail, a folder or a table's row without a hand-in.
    is_absent: bool,
    /// The names that an earlier list may have for this row.
    earlier_names: BTreeSet<String>,
    browser_marks: Vec<u64>,
    /// The student's text in the pasted columns that have any.
    cells: BTreeMap<usize, String>,
}

/// A student's result in one lesson or challenge. Better results sort first, and the best one counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    /// `submission` is the code's position among all submissions.
    Solved {
        actions: usize,
        submission: usize,
    },
    /// A lesson counts. It has no solution to play.
    Finished,
    /// The code comes from another version, in which it plays differently.
    Undecided,
    Refused,
    Missing,
}

impl Mark {
    pub fn counts(self) -> bool {
        matches!(self, Mark::Solved { .. } | Mark::Finished)
    }
}

/// The outcome of replaying a submission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    pub verdict: Result<Accepted, VerifyError>,
    /// Why today's lesson or challenge wouldn't give the code, although it is valid.
    pub concern: Option<Concern>,
}

impl Judgement {
    /// Replays a submission in [slices](crate::slices). Of the editions of a challenge, today's comes first.
    pub async fn new(
        editions: &[(&Challenge, &Means)],
        lessons: &[Checklist],
        submission: &Submission,
    ) -> Judgement {
        let refuse = |why| Judgement { verdict: Err(VerifyError::Failed(why)), concern: None };
        let code = match submission {
            Submission::Code(code) => code,
            Submission::Missing => return refuse(phrase!("codes.no_code").to_string()),
            Submission::Unreadable(why) => return refuse(why.clone()),
        };
        if is_lesson_code(code) {
            let verdict = verify_lesson_code(lessons, code);
            let is_outdated = verdict.as_ref().is_ok_and(|lesson| lesson.make_code() != *code);
            return Judgement {
                verdict: verdict.map(|lesson| Accepted::Lesson(Titled::of_lesson(lesson))),
                concern: is_outdated.then_some(Concern::OtherExercises),
            };
        }
        let verdict = verify_code(editions.iter().map(|(challenge, _)| *challenge), code).await;
        let concern = match &verdict {
            Ok(confirmed) => Concern::find(editions.iter().copied(), code, confirmed).await,
            Err(_) => None,
        };
        Judgement { verdict: verdict.map(|it| Accepted::Challenge(Box::new(it))), concern }
    }

    fn is_fine(&self) -> bool {
        self.verdict.is_ok() && self.concern.is_none()
    }

    fn to_mark(&self, submission: usize) -> Mark {
        match &self.verdict {
            Ok(Accepted::Challenge(confirmed)) => {
                Mark::Solved { actions: confirmed.grade.actions, submission }
            }
            Ok(Accepted::Lesson(_)) => Mark::Finished,
            Err(VerifyError::OtherVersion(_)) => Mark::Undecided,
            Err(VerifyError::Failed(_)) => Mark::Refused,
        }
    }
}

/// Returns the items of `homework`, which is a link to a homework, a challenge or a lesson, or a list of names. If that is
/// empty, returns the items that any hand-in or code names.
///
/// # Errors
/// If the homework has an item that isn't among `known`.
pub fn choose_columns<'a>(
    known: &'a [Titled],
    homework: &str,
    class: &Class,
) -> Result<Vec<&'a Titled>, String> {
    let find = |item: Item| known.iter().find(|titled| titled.item == item);
    let link = percent_decode_str(homework).decode_utf8_lossy();
    let named = ["homework=", "challenge=", "lesson="].iter().find_map(|key| link.split_once(key));
    let list = named.map_or(&*link, |(_, list)| list);
    let list = list.split(['&', '?']).next().unwrap_or_default();
    let mut columns = Vec::new();
    for word in list.split(|letter: char| letter.is_whitespace() || ",;，".contains(letter)) {
        // A link may have ended a sentence.
        let id = word.trim_matches(|letter: char| {
            letter.is_ascii_punctuation() && !"-_".contains(letter) || letter == '。'
        });
        if !id.is_empty() {
            let found = find(Item::parse(id)).or_else(|| find(Item::Lesson(id.into())));
            columns.push(
                found.ok_or_else(|| phrase!("codes.homework.unknown", name = escaped(id)).to_string())?,
            );
        }
    }
    if columns.is_empty() {
        let named =
            class.assigned.iter().cloned().chain(class.submissions.iter().filter_map(Submission::item));
        columns.extend(named.filter_map(find));
    }
    let mut seen = BTreeSet::new();
    columns.retain(|column| seen.insert(&column.item));
    Ok(columns)
}

impl Marks {
    /// Makes the list. `judgements` has one item for each of the class's submissions.
    pub fn new(columns: &[&Titled], class: &Class, roster: &Roster, judgements: &[&Judgement]) -> Marks {
        let remarks = Remarks::new(class, roster, judgements, columns);
        let mut rows = Vec::new();
        // The row of each origin; `None` if several rows have it.
        let mut owners = BTreeMap::new();
        for (position, student) in roster.students.iter().enumerate() {
            let mut row = Row::new(columns, class, student, judgements, remarks.describe(position));
            row.sharing = join_sentences(remarks.describe_sharing(position));
            let (_, users) = roster.find_browser_users(position);
            row.browser_users = users.iter().map(|user| (user.key.clone(), user.name.clone())).collect();
            rows.push(row);
            for entry in &student.entries {
                let owner = owners.entry(class.entries[*entry].origin.id).or_insert(Some(position));
                *owner = owner.filter(|owner| *owner == position);
            }
        }
        let mut unused = Vec::new();
        for file in &class.unused {
            match owners.get(&file.origin) {
                Some(Some(position)) => rows[*position].unused.push(file.name.clone()),
                Some(None) | None => unused.push(file.clone()),
            }
        }
        let titles = columns.iter().map(|column| column.title.clone()).collect();
        Marks { titles, rows, pasted_titles: roster.titles.clone(), unused }
    }

    /// Says how many students there are, how many rows are nobody's, and how many have no hand-in.
    pub fn describe_size(&self) -> String {
        let students = self.rows.iter().filter(|row| !row.key.is_empty()).count();
        let absent = self.rows.iter().filter(|row| row.is_absent).count();
        let size = match self.rows.len() - students - absent {
            0 => phrase!("codes.size", n = students),
            rows => phrase!("codes.size.nobody", n = students, rows = rows),
        };
        join_sentences(
            [size].into_iter().chain((absent > 0).then(|| phrase!("codes.size.absent", n = absent))),
        )
    }

    /// Returns the titles of the columns that the page shows. The last one is for remarks.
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
        columns: &[&Titled],
        class: &Class,
        student: &Student,
        judgements: &[&Judgement],
        remarks: String,
    ) -> Row {
        let mut marks = Vec::new();
        let mut missing = Vec::new();
        for column in columns {
            let attempts = student
                .submissions
                .iter()
                .filter(|at| class.submissions[**at].item().as_ref() == Some(&column.item));
            let best = attempts.map(|at| (!judgements[*at].is_fine(), judgements[*at].to_mark(*at))).min();
            let mark = best.map_or(Mark::Missing, |(_, mark)| mark);
            if !mark.counts() && !student.name.is_empty() {
                missing.push(column.title.as_str());
            }
            marks.push(mark);
        }
        let entries = || student.entries.iter().map(|entry| &class.entries[*entry]);
        let origins = || entries().map(|entry| &*entry.origin);
        let mut earlier_names = student.aliases.clone();
        earlier_names.extend([student.name.clone(), student.short_name.clone()]);
        earlier_names.extend(origins().map(|origin| origin.sender.clone()).filter(|name| !name.is_empty()));
        Row {
            name: name_or_number(&student.name, student.submissions[0]),
            identity: student.identity.join(" "),
            key: spelling::fold(&student.key),
            namesakes: student.namesakes,
            marks,
            missing: missing.join(JOINER),
            remarks,
            sharing: String::new(),
            senders: join_different(
                origins().map(|it| if it.sender.is_empty() { &it.text } else { &it.sender }),
            ),
            browser_users: Vec::new(),
            aliases: student.aliases.iter().cloned().collect(),
            origins: join_different(origins().map(|origin| &origin.text)),
            unused: Vec::new(),
            is_absent: entries().all(|entry| matches!(entry.author, Author::Absent(_))),
            earlier_names,
            browser_marks: student.browser_marks.iter().copied().collect(),
            cells: student.cells.clone(),
        }
    }

    pub fn count_solved(&self) -> usize {
        self.marks.iter().filter(|mark| mark.counts()).count()
    }
}

fn join_different<'a>(texts: impl Iterator<Item = &'a String>) -> String {
    let mut seen = BTreeSet::new();
    texts.map(String::as_str).filter(|text| seen.insert(*text)).collect::<Vec<_>>().join(JOINER)
}

impl Choices {
    /// Takes back all aliases of the student with this key.
    pub fn separate(&mut self, marks: &Marks, key: &str) {
        let rows = marks.rows.iter().filter(|row| row.key == key);
        let aliases: BTreeSet<String> =
            rows.flat_map(|row| &row.aliases).map(|it| spelling::fold(it)).collect();
        self.aliases.retain(|(alias, _)| !aliases.contains(&spelling::fold(alias)));
    }
}

/// Returns a name, or if that is empty the number of the code at this position.
pub fn name_or_number(name: &str, position: usize) -> String {
    if name.is_empty() { phrase!("codes.unnamed", n = position + 1).to_string() } else { name.into() }
}
