//! The table of result codes: a lecturer pastes what a class handed in, and each code is replayed.

use std::rc::Rc;

use crate::lesson::data::ALL_CHALLENGES;
use crate::lesson::marks::{Concern, Marks, Roster, choose_columns};
use crate::lesson::pasted::{Author, Class, Submission, read_class};
use crate::lesson::verdict::verify_code;
use crate::model::course::{Course, Results};
use crate::model::layout::LibraryTab;
use crate::model::lesson::{LoadState, MarksAction};
use crate::model::msg::Effect;
use crate::shell::course::loading::fetch;
use crate::shell::course::{opening, student_solution};
use crate::shell::model::Model;

/// The whole table is redrawn after each batch, so a limit on the batches keeps the time linear.
const MAX_BATCHES: usize = 50;
const MIN_CODES_PER_BATCH: usize = 10;
const MARKS_FILE_NAME: &str = "raftarium marks.csv";

/// Opens the table, in place of any open lesson. With `None`, it keeps the text that was pasted before.
pub fn show(model: &mut Model, text: Option<String>) {
    let is_shown = model.visitor.course.results.is_some()
        && model.place.screen.library_tab() == Some(LibraryTab::Teaching);
    if !is_shown && model.page().lesson().is_some() {
        opening::leave(model);
    }
    model.place.screen.open_library(LibraryTab::Teaching);
    if text.is_none() && model.visitor.course.results.is_none() {
        let course = Rc::make_mut(&mut model.visitor.course);
        course.results = course.closed_results.take();
        load_editions(model);
    }
    if text.is_some() || model.visitor.course.results.is_none() {
        let results = model.visitor.course.results.as_deref();
        let homework = results.map(|results| results.homework.clone());
        let columns =
            results.and_then(|results| results.student_columns.clone()).filter(|ids| !ids.is_empty());
        read(model, text.unwrap_or_default(), homework.unwrap_or_default(), columns);
    }
}

/// Fills the table with the codes in a text, which have yet to be judged.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn read(model: &mut Model, text: String, homework: String, student_columns: Option<Vec<String>>) {
    let Class { mut submissions, mut authors, skipped, unclear, doubtful } = read_class(&text);
    // As on the command line, a text without a code counts as one, so that it is refused with a reason.
    if submissions.is_empty() && !text.trim().is_empty() {
        submissions.push(Submission { label: String::new(), code: text.clone() });
        authors.push(Author::default());
    }
    Rc::make_mut(&mut model.visitor.course).results = Some(Rc::new(Results {
        text,
        homework,
        student_columns,
        submissions,
        authors,
        skipped,
        unclear,
        doubtful,
        ..Results::default()
    }));
    opening::request_index(model);
    load_editions(model);
}

/// Requests the challenges if the table is open and lacks them.
pub(crate) fn load_editions(model: &mut Model) {
    if model.visitor.course.results.is_some()
        && matches!(model.visitor.course.editions, LoadState::Not | LoadState::Failed(_))
    {
        Rc::make_mut(&mut model.visitor.course).editions = LoadState::Coming;
        fetch(model, ALL_CHALLENGES);
    }
}

/// Judges the next batch of codes, and makes the list of marks after the last one.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn judge_next(course: &mut Rc<Course>) {
    let course = Rc::make_mut(course);
    let (Some(results), LoadState::Here(sheets)) = (&mut course.results, &course.editions) else {
        return;
    };
    let Results { homework, student_columns, submissions, authors, verdicts, concerns, marks, .. } =
        Rc::make_mut(results);
    let editions: Vec<_> = sheets.iter().map(|sheet| &sheet.challenge).collect();
    let batch = submissions.len().div_ceil(MAX_BATCHES).max(MIN_CODES_PER_BATCH);
    for next in submissions.iter().skip(verdicts.len()).take(batch) {
        let verdict = verify_code(editions.iter().copied(), &next.code);
        let with_means = sheets.iter().map(|sheet| (&sheet.challenge, &sheet.task.means));
        concerns.push(
            verdict.as_ref().ok().and_then(|confirmed| Concern::find(with_means, &next.code, confirmed)),
        );
        verdicts.push(Rc::new(verdict));
    }
    if verdicts.len() == submissions.len() && !submissions.is_empty() {
        let columns = choose_columns(&editions, homework, submissions);
        let mut roster = Roster::new(&editions, submissions, authors);
        if let Some(ids) = student_columns {
            // A choice that was made for a table with other columns leaves the usual ticks.
            let _ = roster.tick(ids);
        }
        *marks = Some(
            columns.map(|columns| Marks::new(&columns, &roster, submissions, authors, verdicts, concerns)),
        );
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, msg: MarksAction) {
    let Some(results) = &mut Rc::make_mut(&mut model.visitor.course).results else { return };
    match msg {
        MarksAction::SetHomework(homework) => {
            let results = Rc::make_mut(results);
            results.homework = homework;
            results.opened = None;
            judge_next(&mut model.visitor.course);
        }
        MarksAction::ToggleColumn(id) => {
            let results = Rc::make_mut(results);
            let Some(Ok(marks)) = &results.marks else { return };
            let ticked = marks.pasted_columns.iter().filter(|column| column.is_ticked != (column.id == id));
            results.student_columns = Some(ticked.map(|column| column.id.clone()).collect());
            results.opened = None;
            judge_next(&mut model.visitor.course);
        }
        MarksAction::OpenSolution(position) => {
            Rc::make_mut(results).opened = Some(position);
            let results = results.clone();
            student_solution::open(model, &results, position);
        }
        MarksAction::Save => {
            if let Some(Ok(marks)) = &results.marks {
                model.effects.push(Effect::Download { name: MARKS_FILE_NAME.into(), text: marks.to_csv() });
            }
        }
    }
}
