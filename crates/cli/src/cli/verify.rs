//! `raftarium verify CODE…`: replays an attempt at a challenge, and reports whether it reached the goal.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;

use super::destination::{Destination, Guard};
use super::file;
use super::lesson::read;
use super::output::Output;
use crate::lesson::Challenge;
use crate::lesson::code::VerifyError;
use crate::lesson::course::{Course, Files};
use crate::lesson::marks::{Column, Concern, Difference, Marks, Roster, check_saved_list, choose_columns};
use crate::lesson::pasted::{Author, Class, Submission, group_identical, read_class};
use crate::lesson::verdict::{Confirmed, verify_code};
use crate::script::error::escaped;

/// The maximum size of a file of codes.
const MAX_BYTES: usize = 16 << 20;

/// The arguments of `raftarium verify`.
#[derive(Debug, Args)]
pub struct Verify {
    /// The result codes, or files with any number of them; `-` is the standard input.
    #[arg(required = true, value_name = "CODE")]
    codes: Vec<String>,
    /// Challenges of your own: a folder of lessons, in place of the course's.
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
    /// Also saves the marks as CSV: a row for each student, and a column for each challenge.
    #[arg(long, value_name = "FILE")]
    marks: Option<PathBuf>,
    /// The columns of the marks: a homework's link, or challenges with commas between them.
    #[arg(long, value_name = "LINK", requires = "marks")]
    homework: Option<String>,
    /// A column that identifies a student in the marks: its title, or its number in a table without a heading. Can be repeated.
    /// By default, these are the names, addresses and student numbers.
    #[arg(long, value_name = "COLUMN", requires = "marks")]
    student_column: Vec<String>,
    /// Let --marks replace a file that isn't an earlier list of marks, or a list to which you have added columns.
    #[arg(long, requires = "marks")]
    force: bool,
}

/// Verifies all codes, one line each.
pub fn verify(arguments: &Verify) -> ExitCode {
    let texts = match read_challenges(arguments.lessons.as_deref()) {
        Ok(texts) => texts,
        Err(why) => {
            eprintln!("{why}");
            return ExitCode::from(2);
        }
    };
    let (course, _) = Course::read(&texts, &Files::new());
    let mut output = Output::new();
    let (mut is_fine, mut is_decided) = (true, true);
    let mut codes = Vec::new();
    let mut authors = Vec::new();
    for argument in &arguments.codes {
        match codes_in(argument) {
            Ok(class) => {
                is_decided &= class.unclear.is_empty();
                codes.extend(class.submissions);
                authors.extend(class.authors);
            }
            Err(why) => {
                eprintln!("{}: {why}", escaped(argument));
                return ExitCode::from(2);
            }
        }
    }
    let plan = |path| MarksFile::plan(path, arguments, &course, &texts, &codes, &authors);
    let Ok(marks) = arguments.marks.as_deref().map(plan).transpose().map_err(|why| eprintln!("{why}")) else {
        return ExitCode::from(2);
    };
    let mut verdicts = Vec::new();
    for Submission { label, code } in &codes {
        let who = if label.is_empty() { String::new() } else { format!(" [{}]", escaped(label)) };
        let verdict = verify_code(course.editions(), code);
        match &verdict {
            Ok(confirmed) => output.line(format!("{confirmed}{who}")),
            Err(VerifyError::Failed(why)) => {
                is_fine = false;
                output.line(format!("refused: {why}{who}"));
            }
            Err(VerifyError::OtherVersion(why)) => {
                is_decided = false;
                output.line(format!("{why}{who}"));
            }
        }
        verdicts.push(verdict);
    }
    report_identical(&codes);
    let concerns = report_concerns(&course, &codes, &verdicts);
    if let Some(Err(why)) = marks.map(|marks| marks.save(&codes, &authors, &verdicts, &concerns)) {
        eprintln!("{why}");
        return ExitCode::from(2);
    }
    ExitCode::from(match (is_fine, is_decided) {
        (false, _) => 1,
        (true, false) => 3,
        (true, true) => 0,
    })
}

/// The list that `--marks` asks for, with all that is known of it before any code is replayed.
struct MarksFile<'a> {
    destination: Destination,
    columns: Vec<&'a Challenge>,
    roster: Roster,
}

impl<'a> MarksFile<'a> {
    fn plan(
        path: &Path,
        arguments: &Verify,
        course: &'a Course,
        texts: &Files,
        codes: &[Submission],
        authors: &[Author],
    ) -> Result<MarksFile<'a>, String> {
        let editions: Vec<_> = course.editions().collect();
        let columns = choose_columns(&editions, arguments.homework.as_deref().unwrap_or_default(), codes)?;
        let mut roster = Roster::new(&editions, codes, authors);
        if !arguments.student_column.is_empty()
            && let Err(unknown) = roster.tick(&arguments.student_column)
        {
            let known = list_titles(roster.list_columns().iter());
            return Err(format!(
                "--student-column: no column “{}” has any text; the columns are: {known}",
                escaped(unknown)
            ));
        }
        let lessons = arguments.lessons.iter().flat_map(|folder| texts.keys().map(|name| folder.join(name)));
        let mut guard = Guard::new(arguments.codes.iter().map(PathBuf::from).chain(lessons), arguments.force);
        let destination = guard.claim(path, |old| check_earlier_list(old, &editions, &roster))?;
        Ok(MarksFile { destination, columns, roster })
    }

    fn save(
        &self,
        codes: &[Submission],
        authors: &[Author],
        verdicts: &[Result<Confirmed, VerifyError>],
        concerns: &[Option<Concern>],
    ) -> Result<(), String> {
        let marks = Marks::new(&self.columns, &self.roster, codes, authors, verdicts, concerns);
        self.destination.write(marks.to_csv().as_bytes())?;
        let ticked = list_titles(self.roster.list_columns().iter().filter(|column| column.is_ticked));
        eprintln!(
            "note: {} The columns that identify a student (--student-column): {ticked}",
            marks.describe_size()
        );
        Ok(())
    }
}

fn check_earlier_list(path: &Path, editions: &[&Challenge], roster: &Roster) -> Result<(), String> {
    let text = file::read_text(path, MAX_BYTES).unwrap_or_default();
    check_saved_list(&text, editions, roster).map_err(|difference| match difference {
        Difference::NoList => "exists and is no list of marks as --marks saves it".into(),
        Difference::AddedColumn(title) if title.is_empty() => "has an added column without a title".into(),
        Difference::AddedColumn(title) => {
            format!("has a column “{}” that the new list would lose", escaped(&title))
        }
    })
}

fn list_titles<'a>(columns: impl Iterator<Item = &'a Column>) -> String {
    let titles: Vec<String> = columns.map(|column| format!("“{}”", escaped(&column.title))).collect();
    if titles.is_empty() { "none".into() } else { titles.join(", ") }
}

/// Points out the valid codes that today's challenges wouldn't accept, on the standard error. Returns one item for each code.
fn report_concerns(
    course: &Course,
    codes: &[Submission],
    verdicts: &[Result<Confirmed, VerifyError>],
) -> Vec<Option<Concern>> {
    let mut concerns = Vec::new();
    for (position, (submission, verdict)) in codes.iter().zip(verdicts).enumerate() {
        let editions = course.challenges.iter().map(|sheet| (&sheet.challenge, &sheet.task.means));
        let concern =
            verdict.as_ref().ok().and_then(|confirmed| Concern::find(editions, &submission.code, confirmed));
        if let Some(concern) = &concern {
            let text = concern.describe(submission.challenge()).to_string();
            eprintln!("note: {} {}", escaped(&text), name_code(codes, position));
        }
        concerns.push(concern);
    }
    concerns
}

/// Returns a code's label or else its number, in brackets.
fn name_code(codes: &[Submission], position: usize) -> String {
    match codes[position].label.as_str() {
        "" => format!("[code {}]", position + 1),
        label => format!("[{}]", escaped(label)),
    }
}

/// Points out identical codes on the standard error, so that the standard output has exactly one line for each code.
fn report_identical(codes: &[Submission]) {
    let groups = group_identical(codes);
    for group in &groups {
        let names: Vec<String> = group.iter().map(|position| name_code(codes, *position)).collect();
        eprintln!("note: identical codes for {}: {}", escaped(codes[group[0]].challenge()), names.join(" "));
    }
    if !groups.is_empty() {
        eprintln!("note: the same actions give the same code, so short solutions often coincide");
    }
}

/// Returns the codes in an argument, or in the file that it names. Input without a code is treated as one invalid code,
/// so that it is reported. Skipped and unclear lines are named on the standard error.
fn codes_in(argument: &str) -> Result<Class, String> {
    let path = Path::new(argument);
    let is_file = path.is_file();
    let text = match argument == "-" || is_file {
        true => file::read_text(path, MAX_BYTES)?,
        false => argument.to_owned(),
    };
    let mut class = read_class(&text);
    let source = if is_file { format!(" of {}", escaped(argument)) } else { String::new() };
    for (line, row) in &class.skipped {
        eprintln!("note: skipped line {line}{source}, which has no code: {}", escaped(row));
    }
    for (line, row) in &class.unclear {
        eprintln!(
            "note: quotes leave it unclear which row line {line}{source} is in, so nobody is credited: {}",
            escaped(row)
        );
    }
    for (line, row) in &class.doubtful {
        eprintln!(
            "note: line {line}{source} begins one row, but please check that it isn't several: {}",
            escaped(row)
        );
    }
    if class.submissions.is_empty() {
        class.submissions.push(Submission { label: String::new(), code: text });
        class.authors.push(Author::default());
    }
    Ok(class)
}

/// Returns the texts of a folder, or else the built-in challenges.
fn read_challenges(folder: Option<&Path>) -> Result<Files, String> {
    match folder {
        Some(folder) => read(folder),
        None => {
            Ok(challenges().map(|(name, text)| (format!("challenges/{name}.md"), text.to_owned())).collect())
        }
    }
}

/// Returns the file name and text of each built-in challenge, including earlier editions.
pub fn challenges() -> impl Iterator<Item = (&'static str, &'static str)> {
    const CHALLENGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/challenges.rs"));
    CHALLENGES.iter().copied()
}
