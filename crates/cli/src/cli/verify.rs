//! `raftarium verify CODE…`: replays each attempt at a challenge, checks each lesson's code, and makes the marks.

mod inputs;

use std::io::{IsTerminal, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::rc::Rc;

use clap::Args;
use indicatif::{ProgressBar, ProgressStyle};

use super::destination::{Destination, Guard};
use super::lesson::read;
use super::output::Output;
use crate::lesson::checklist::Checklist;
use crate::lesson::code::VerifyError;
use crate::lesson::course::{Course, Files};
use crate::lesson::homework::Titled;
use crate::lesson::json::table_of_contents;
use crate::lesson::marks::{
    Choices, Judgement, Loss, Marks, Namesakes, Roster, SavedList, choose_columns, find_column,
};
use crate::lesson::pasted::{Class, Flaw, Refusal};
use crate::script::error::escaped;
use crate::script::plain_text::NotText;
use crate::slices::finish;
use inputs::{Inputs, read_saved_list};

const BAR_STYLE: &str = "{bar:32} {human_pos} of {human_len} codes";

/// The arguments of `raftarium verify`.
#[derive(Debug, Args)]
pub struct Verify {
    /// Hand-ins or result codes, or files and folders with any number of them, such as mails, a form's export or a ZIP; `-` is the standard input.
    #[arg(required = true, value_name = "CODE")]
    codes: Vec<String>,
    /// Lessons and challenges of your own: a folder of lessons, in place of the course's.
    #[arg(long, value_name = "DIR")]
    lessons: Option<PathBuf>,
    /// Also saves the marks as CSV: a row for each student, and a column for each lesson or challenge.
    #[arg(long, value_name = "FILE")]
    marks: Option<PathBuf>,
    /// The columns of the marks: a homework's link, or lessons and challenges with commas between them.
    #[arg(long, value_name = "LINK", requires = "marks")]
    homework: Option<String>,
    /// A column that identifies a student, in a table of codes without a name: its title or its number. Can be repeated.
    #[arg(long, value_name = "COLUMN")]
    student_column: Vec<String>,
    /// Counts the hand-ins with this name as one student, although they come from different browsers. Can be repeated.
    #[arg(long, value_name = "NAME")]
    join: Vec<String>,
    /// Counts the hand-ins with the first name for the student with the second, if both come from one browser. Can be repeated.
    #[arg(long, num_args = 2, value_names = ["ALIAS", "NAME"])]
    alias: Vec<String>,
    /// Let --marks replace any file, even if that loses students, marks or your own text.
    #[arg(long, requires = "marks")]
    force: bool,
}

/// Verifies all codes, one line each.
pub fn verify(arguments: &Verify) -> ExitCode {
    ExitCode::from(verify_class(arguments).unwrap_or_else(|why| {
        eprintln!("{why}");
        2
    }))
}

/// Returns the exit status, or what is wrong with the arguments.
fn verify_class(arguments: &Verify) -> Result<u8, String> {
    let texts = read_texts(arguments.lessons.as_deref())?;
    let (course, _) = Course::read(&texts, &Files::new());
    let lessons: Vec<_> = table_of_contents(&course).lessons.iter().map(Checklist::of).collect();
    let known = Titled::list(course.editions(), &lessons);
    let inputs = Inputs::read(&arguments.codes, arguments.marks.as_deref())?;
    let class = Class::read(&inputs.sources).map_err(|refusal| describe_refusal(&refusal))?;
    for (place, text) in &class.skipped {
        eprintln!(
            "note: skipped {}, which has no code: {}",
            escaped(&place.describe().to_string()),
            escaped(text)
        );
    }
    for file in &class.unused {
        eprintln!("note: {}", escaped(&file.describe()));
    }
    let roster = make_roster(&class, arguments)?;
    let plan = |path| MarksFile::plan(path, arguments, &known, &texts, &inputs.files, &class, &roster);
    let marks = arguments.marks.as_deref().map(plan).transpose()?;
    let judgements = judge_all(&course, &lessons, &class, &roster);
    let judgements: Vec<&Judgement> = judgements.iter().map(|judgement| &**judgement).collect();
    report_identical(&class, &roster, &judgements);
    report_concerns(&class, &roster, &judgements);
    let columns = marks.as_ref().map_or(&[][..], |file| &file.columns);
    let list = Marks::new(columns, &class, &roster, &judgements);
    report_students(&list);
    if let Some(file) = marks {
        file.save(&list)?;
    }
    let errors = || judgements.iter().filter_map(|judgement| judgement.verdict.as_ref().err());
    let is_refused = errors().any(|error| matches!(error, VerifyError::Failed(_)));
    Ok(match errors().next() {
        None => 0,
        Some(_) if is_refused => 1,
        Some(_) => 3,
    })
}

fn describe_refusal(refusal: &Refusal) -> String {
    let Refusal { place, flaw } = refusal;
    let name = if place.source.is_empty() { "-" } else { &place.source };
    escaped(&match *flaw {
        Flaw::NotText { has_nul } => format!("{name}: {}", NotText { line: place.line, has_nul }),
        Flaw::UnpairedQuote | Flaw::Misaligned | Flaw::TooWide(_) | Flaw::TooLong(_) | Flaw::TooMany(_) => {
            refusal.describe().to_string()
        }
    })
}

/// Returns the students, or which option names nothing.
fn make_roster(class: &Class, arguments: &Verify) -> Result<Roster, String> {
    let aliases =
        arguments.alias.as_chunks().0.iter().map(|[alias, name]| (alias.clone(), name.clone())).collect();
    let choices =
        Choices { columns: arguments.student_column.clone(), joined: arguments.join.clone(), aliases };
    let roster = Roster::new(class, &choices);
    // An export that has only hand-ins needs no columns.
    let is_unknown =
        |name: &&String| !roster.columns.is_empty() && find_column(&roster.columns, name).is_none();
    if let Some(unknown) = choices.columns.iter().find(is_unknown) {
        let columns = list_columns(&roster);
        return Err(format!(
            "--student-column: no column “{}” has any text. The columns are:{columns}",
            escaped(unknown)
        ));
    }
    if let Some((alias, name)) = choices.aliases.iter().find(|(alias, _)| !roster.is_alias(alias)) {
        return Err(escaped(&format!("--alias: no browser has handed in as both “{alias}” and “{name}”")));
    }
    match choices.joined.iter().find(|name| !roster.has_namesakes(name)) {
        Some(name) if !roster.needs_choice => {
            Err(format!("--join: no two rows have the name “{}”", escaped(name)))
        }
        Some(_) | None => Ok(roster),
    }
}

/// Returns a line for each column, with the number of students that it would give.
fn list_columns(roster: &Roster) -> String {
    roster.columns.iter().map(|column| format!("\n  {}", escaped(&column.describe()))).collect()
}

/// Replays each submission and prints its verdict. A terminal also gets a count.
fn judge_all(course: &Course, lessons: &[Checklist], class: &Class, roster: &Roster) -> Vec<Rc<Judgement>> {
    let sheets = course.challenges.iter().chain(&course.earlier_editions);
    let editions: Vec<_> = sheets.map(|sheet| (&sheet.challenge, &sheet.task.means)).collect();
    let style = ProgressStyle::with_template(BAR_STYLE).expect("the template is valid");
    let bar = ProgressBar::new(class.submissions.len() as u64).with_style(style);
    let shares_terminal = stdout().is_terminal();
    let mut output = Output::new();
    let mut judgements: Vec<Rc<Judgement>> = Vec::new();
    let origins = class.list_origins();
    for (position, original) in class.list_originals().into_iter().enumerate() {
        let known = judgements.get(original).cloned();
        let judgement = known.unwrap_or_else(|| {
            Rc::new(finish(Judgement::new(&editions, lessons, &class.submissions[position])))
        });
        let line = describe_verdict(&judgement, origins[position], roster.get_name(position));
        if shares_terminal {
            bar.suspend(|| {
                output.line(line);
                output.flush();
            });
        } else {
            output.line(line);
        }
        bar.inc(1);
        judgements.push(judgement);
    }
    bar.finish_and_clear();
    judgements
}

fn describe_verdict(judgement: &Judgement, origin: &str, name: &str) -> String {
    let mut who = if origin.is_empty() { String::new() } else { format!(", from {origin}") };
    if !name.is_empty() {
        who += &format!(" [{name}]");
    }
    escaped(&match &judgement.verdict {
        Ok(accepted) => format!("{accepted}{who}"),
        Err(VerifyError::Failed(why)) => format!("refused: {why}{who}"),
        Err(VerifyError::OtherVersion(why)) => format!("{why}{who}"),
    })
}

/// The list that `--marks` asks for, with all that is known of it before any code is replayed.
struct MarksFile<'a> {
    destination: Destination,
    /// The list that is in the file; `None` if there is none, or `--force` allows losing it.
    earlier: Option<(&'a Path, SavedList)>,
    columns: Vec<&'a Titled>,
}

impl<'a> MarksFile<'a> {
    fn plan(
        path: &'a Path,
        arguments: &Verify,
        known: &'a [Titled],
        texts: &Files,
        inputs: &[PathBuf],
        class: &Class,
        roster: &Roster,
    ) -> Result<MarksFile<'a>, String> {
        if roster.needs_choice {
            return Err(format!(
                "Which columns identify a student? Give --student-column for each. On its own, each column would give:{}",
                list_columns(roster)
            ));
        }
        let columns = choose_columns(known, arguments.homework.as_deref().unwrap_or_default(), class)?;
        let lessons = arguments.lessons.iter().flat_map(|folder| texts.keys().map(|name| folder.join(name)));
        let mut guard = Guard::new(inputs.iter().cloned().chain(lessons), arguments.force);
        let mut earlier = None;
        let destination = guard.claim(path, |old| {
            earlier = Some((
                path,
                read_saved_list(old).ok_or("exists and is no list of marks as --marks saves it")?,
            ));
            Ok(())
        })?;
        Ok(MarksFile { destination, earlier, columns })
    }

    fn save(&self, marks: &Marks) -> Result<(), String> {
        if let Some((path, earlier)) = &self.earlier {
            earlier.check_kept_by(marks).map_err(|loss| escaped(&describe_loss(path, &loss)))?;
        }
        self.destination.write(marks.to_csv().as_bytes())?;
        eprintln!("note: {}", marks.describe_size());
        Ok(())
    }
}

fn describe_loss(path: &Path, loss: &Loss) -> String {
    let what = match loss {
        Loss::Column(title) if title.is_empty() => "a column without a title".into(),
        Loss::Column(title) => format!("a column “{title}”"),
        Loss::Student(name) => format!("the student “{name}”"),
        Loss::Mark { name, challenge } => format!("a mark of “{name}” in “{challenge}”"),
        Loss::Text { name, text } if name.is_empty() => format!("the text “{text}”"),
        Loss::Text { name, text } => format!("the text “{text}” in the row of “{name}”"),
    };
    let advice = match loss {
        Loss::Student(_) | Loss::Mark { .. } => {
            "give the earlier hand-ins too, choose another name, or add --force"
        }
        Loss::Column(_) | Loss::Text { .. } => "choose another name, or add --force",
    };
    format!("{} has {what} that the new list would lose, so it is not replaced: {advice}", path.display())
}

/// Points out namesakes, shared browsers and shared hand-ins, on the standard error.
fn report_students(marks: &Marks) {
    for rows in marks.rows.chunk_by(|one, other| one.key == other.key) {
        if let Namesakes::Apart(count) = rows[0].namesakes {
            let name = escaped(&rows[0].identity);
            eprintln!(
                "note: {count} rows have the name “{name}”. If they are one student, pass that name to --join"
            );
        }
        for row in rows.iter().filter(|row| !row.sharing.is_empty()) {
            eprintln!("note: {} [{}]", escaped(&row.sharing), escaped(&row.name));
        }
    }
    if marks.rows.iter().any(|row| !row.browser_users.is_empty()) {
        eprintln!("note: if two names from one browser are one student, pass both to --alias");
    }
}

/// Points out the valid codes that today's lessons and challenges wouldn't give, on the standard error.
fn report_concerns(class: &Class, roster: &Roster, judgements: &[&Judgement]) {
    for (position, (submission, judgement)) in class.submissions.iter().zip(judgements).enumerate() {
        if let (Some(concern), Some(item)) = (&judgement.concern, submission.item()) {
            let text = concern.describe(&item.to_string()).to_string();
            eprintln!("note: {} {}", escaped(&text), name_code(roster, position));
        }
    }
}

/// Returns the name of a code's student or else its number, in brackets.
fn name_code(roster: &Roster, position: usize) -> String {
    match roster.get_name(position) {
        "" => format!("[code {}]", position + 1),
        name => format!("[{}]", escaped(name)),
    }
}

/// Points out identical codes on the standard error, so that the standard output has exactly one line for each code.
fn report_identical(class: &Class, roster: &Roster, judgements: &[&Judgement]) {
    let groups = roster.group_identical(class, judgements);
    for group in &groups {
        let names: Vec<String> = group.iter().map(|position| name_code(roster, *position)).collect();
        let challenge = class.submissions[group[0]].item().map(|item| escaped(item.id())).unwrap_or_default();
        eprintln!("note: identical codes for {challenge}: {}", names.join(" "));
    }
    if !groups.is_empty() {
        eprintln!("note: the same actions give the same code, so short solutions often coincide");
    }
}

/// Returns the texts of a folder, or else the built-in lessons and challenges.
fn read_texts(folder: Option<&Path>) -> Result<Files, String> {
    match folder {
        Some(folder) => read(folder),
        None => {
            const LESSONS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));
            let lessons = LESSONS.iter().map(|(name, text)| (format!("{name}/lesson.md"), *text));
            let challenges = challenges().map(|(name, text)| (format!("challenges/{name}.md"), text));
            Ok(lessons.chain(challenges).map(|(path, text)| (path, text.to_owned())).collect())
        }
    }
}

/// Returns the file name and text of each built-in challenge, including earlier editions.
pub fn challenges() -> impl Iterator<Item = (&'static str, &'static str)> {
    const CHALLENGES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/challenges.rs"));
    CHALLENGES.iter().copied()
}
