//! The table of result codes: a lecturer pastes what a class handed in, and each code is replayed.

use std::rc::Rc;

use crate::lesson::data::ALL_CHALLENGES;
use crate::lesson::marks::{Choices, Judgement, Marks, Roster, choose_columns};
use crate::lesson::pasted::{Class, Source};
use crate::model::course::{Course, Results};
use crate::model::layout::LibraryTab;
use crate::model::lesson::{LoadState, MarksAction};
use crate::model::msg::Effect;
use crate::shell::course::loading::fetch;
use crate::shell::course::{opening, student_solution};
use crate::shell::model::Model;
use crate::stored::bookmark::Bookmark;

/// Each batch takes some time for the whole class, so a limit on the batches keeps the time linear.
const MAX_BATCHES: usize = 100;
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
        edit(model, &|results| results.text = text.as_deref().unwrap_or_default().into());
    }
}

/// Opens the table with further files. One that is there already isn't added again.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn add_files(model: &mut Model, files: Vec<Result<Source, String>>) {
    show(model, None);
    let unread: Vec<String> = files.iter().filter_map(|file| file.as_ref().err().cloned()).collect();
    let added: Vec<Rc<Source>> = files.into_iter().flatten().map(|file| Rc::new(file.condense())).collect();
    edit(model, &|results| {
        results.unread_files.clone_from(&unread);
        for file in &added {
            if !results.files.contains(file) {
                results.files.push(file.clone());
            }
        }
    });
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn add_to_bookmark(results: &Results, bookmark: &mut Bookmark) {
    let files = results.files.iter().map(|file| (file.name.clone(), file.text.clone(), file.is_damaged));
    bookmark.result_codes = Some(results.text.to_string());
    bookmark.result_files = files.collect();
    bookmark.marked_homework.clone_from(&results.homework);
    bookmark.student_columns = Some(results.choices.columns.clone()).filter(|ids| !ids.is_empty());
    bookmark.joined_students.clone_from(&results.choices.joined);
}

/// Fills the table as it was before a reload.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn restore(model: &mut Model, text: &str, bookmark: &Bookmark) {
    let files = bookmark.result_files.iter().cloned();
    let columns = bookmark.student_columns.clone().unwrap_or_default();
    let results = Results {
        text: text.into(),
        files: files.map(|(name, text, is_damaged)| Rc::new(Source { name, text, is_damaged })).collect(),
        homework: bookmark.marked_homework.clone(),
        choices: Choices { columns, joined: bookmark.joined_students.clone() },
        ..Results::default()
    };
    read(model, results);
}

/// Changes the text or the files, and reads them again.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn edit(model: &mut Model, change: &dyn Fn(&mut Results)) {
    let mut results = model.visitor.course.results.as_deref().cloned().unwrap_or_default();
    change(&mut results);
    read(model, results);
}

/// Fills the table with the codes of a text and files. They have yet to be judged.
fn read(model: &mut Model, earlier: Results) {
    let Results { text, files, unread_files, homework, mut choices, class: earlier_class, .. } = earlier;
    let pasted = (!text.trim().is_empty()).then(|| Source::pasted(text.to_string()));
    let outcome = Class::read(pasted.iter().chain(files.iter().map(|file| &**file)));
    let refusal = outcome.as_ref().err().map(|refusal| refusal.describe().to_string());
    let class = outcome.unwrap_or_default();
    // What the teacher has decided about one class says nothing about the next.
    if !class.has_tables_of(&earlier_class) {
        choices.columns.clear();
    }
    let roster = Roster::new(&class, &choices);
    choices.joined.retain(|key| roster.has_namesakes(key));
    Rc::make_mut(&mut model.visitor.course).results = Some(Rc::new(Results {
        text,
        files,
        unread_files,
        homework,
        choices,
        class: Rc::new(class),
        refusal,
        roster: Rc::new(roster),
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
    let Results { homework, class, roster, judgements, marks, .. } = Rc::make_mut(results);
    let editions: Vec<_> = sheets.iter().map(|sheet| (&sheet.challenge, &sheet.task.means)).collect();
    let batch = class.submissions.len().div_ceil(MAX_BATCHES).max(MIN_CODES_PER_BATCH);
    for original in class.list_originals().into_iter().skip(judgements.len()).take(batch) {
        let known = judgements.get(original).cloned();
        judgements
            .push(known.unwrap_or_else(|| Rc::new(Judgement::new(&editions, &class.submissions[original]))));
    }
    *marks = None;
    if judgements.len() == class.submissions.len() && !judgements.is_empty() && !roster.needs_choice {
        let challenges: Vec<_> = editions.iter().map(|(challenge, _)| *challenge).collect();
        let judgements: Vec<&Judgement> = judgements.iter().map(|judgement| &**judgement).collect();
        let columns = choose_columns(&challenges, homework, class);
        *marks = Some(columns.map(|columns| Marks::new(&columns, class, roster, &judgements)));
    }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn update(model: &mut Model, action: MarksAction) {
    match action {
        MarksAction::AddFiles(files) => add_files(model, files),
        _ if model.visitor.course.results.is_none() => {}
        MarksAction::RemoveFiles => edit(model, &|results| {
            results.files.clear();
            results.unread_files.clear();
        }),
        MarksAction::SetHomework(homework) => {
            choose(model, &|results| results.homework.clone_from(&homework))
        }
        MarksAction::ToggleColumn(id) => choose(model, &|results| {
            let ticked = results.roster.columns.iter().filter(|column| column.is_ticked != (column.id == id));
            results.choices.columns = ticked.map(|column| column.id.clone()).collect();
        }),
        MarksAction::ToggleJoin(key) => choose(model, &|results| {
            let joined = &mut results.choices.joined;
            match joined.iter().position(|known| *known == key) {
                Some(position) => _ = joined.remove(position),
                None => joined.push(key.clone()),
            }
        }),
        MarksAction::OpenSolution(position) => {
            let Some(results) = &mut Rc::make_mut(&mut model.visitor.course).results else { return };
            Rc::make_mut(results).opened = Some(position);
            let results = results.clone();
            student_solution::open(model, &results, position);
        }
        MarksAction::Save => {
            if let Some(Ok(marks)) = model.visitor.course.results.as_ref().and_then(|it| it.marks.as_ref()) {
                model.effects.push(Effect::Download { name: MARKS_FILE_NAME.into(), text: marks.to_csv() });
            }
        }
    }
}

/// Changes how the marks are made, and makes them again from the same verdicts.
fn choose(model: &mut Model, change: &dyn Fn(&mut Results)) {
    let Some(results) = &mut Rc::make_mut(&mut model.visitor.course).results else { return };
    let results = Rc::make_mut(results);
    change(results);
    results.roster = Rc::new(Roster::new(&results.class, &results.choices));
    results.opened = None;
    judge_next(&mut model.visitor.course);
}
