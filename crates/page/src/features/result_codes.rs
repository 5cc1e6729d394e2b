//! *Check result codes*: a lecturer pastes what a class handed in, each code is replayed, and a list of marks is made.

mod solution;
pub mod state;

use std::rc::Rc;

use crate::features::lessons::course::Course;
use crate::features::lessons::data::Index;
use crate::features::lessons::state::LoadState;
use crate::features::result_codes::state::{Marking, MarksAction, Replay, Results};
use crate::lesson::data::{ALL_CHALLENGES, Sheet};
use crate::lesson::homework::Titled;
use crate::lesson::marks::{Choices, Judgement, Marks, Roster, choose_columns};
use crate::lesson::pasted::{Class, Rejection, Source, decode_utf8};
use crate::model::context::{Context, Request};
use crate::model::layout::LibraryTab;
use crate::model::msg::Effect;
use crate::model::screen::Screen;
use crate::slices::run_slice;
use crate::stored::bookmark::Bookmark;
use crate::stored::marks::StoredMarks;
use crate::timeline::job::play_slice;
use crate::words::language::phrase;

/// The maximum size of the stored list. Safari gives a tab half of other browsers' five million characters.
const MAX_STORED_BYTES: usize = 2 << 20;
const MARKS_FILE_NAME: &str = "raftarium marks.csv";

/// Returns whether the table is in sight.
pub(crate) fn is_shown(marking: &Marking, screen: &Screen) -> bool {
    marking.open.is_some() && screen.library_tab() == Some(LibraryTab::Teaching)
}

/// Opens the table. With `None`, it keeps the text that was pasted before.
fn show(marking: &mut Marking, cx: &mut Context, text: Option<String>) {
    cx.screen.open_library(LibraryTab::Teaching);
    if marking.open.is_none() {
        let closed = marking.closed.take();
        read(marking, cx, closed.as_deref().cloned().unwrap_or_default());
    }
    if let Some(text) = text {
        edit(marking, cx, &|results| results.text = text.as_str().into());
    }
}

/// Adds a link's code. Beside other text, the code counts as a file, so that it joins no mail or table.
fn add_code(marking: &mut Marking, cx: &mut Context, code: String) {
    show(marking, cx, None);
    let Some(results) = marking.open.clone() else { return };
    if results.text.trim().is_empty() {
        show(marking, cx, Some(code));
    } else if !results.text.contains(&code) {
        add_files(marking, cx, vec![read_file(phrase!("codes.files.link").text(), &code)]);
    }
}

/// Finds the codes in a file's text, or says why it can't be read.
pub(crate) fn read_file(name: &str, text: &str) -> Result<Source, String> {
    Source::from_text(name, text).map_err(|why| describe_rejection(name, why))
}

fn describe_rejection(name: &str, why: Rejection) -> String {
    phrase!("codes.file.unread", name = name, why = why.describe()).to_string()
}

/// Opens the table with further files. One that is there already isn't added again.
fn add_files(marking: &mut Marking, cx: &mut Context, files: Vec<Result<Source, String>>) {
    show(marking, cx, None);
    let unread: Vec<String> = files.iter().filter_map(|file| file.as_ref().err().cloned()).collect();
    let added: Vec<Rc<Source>> = files.into_iter().flatten().map(Rc::new).collect();
    edit(marking, cx, &|results| {
        results.unread_files.clone_from(&unread);
        for file in &added {
            if !results.files.contains(file) {
                results.files.push(file.clone());
            }
        }
    });
}

/// Returns the JSON that a tab stores of the table; empty if it is too large. A long pasted text becomes a file, of which only
/// the codes are kept.
pub(crate) fn store(results: &Results, is_open: bool) -> String {
    let Results { text, files, homework, choices, .. } = results.clone();
    let Choices { columns, joined, aliases } = choices;
    let mut stored = StoredMarks { is_open, text, files, homework, columns, joined, aliases };
    let print = |stored: &StoredMarks| {
        // The visit holds this JSON as a string, with a backslash before each of these signs.
        let fits = |json: &String| json.len() + json.matches(['"', '\\']).count() <= MAX_STORED_BYTES;
        serde_json::to_string(stored).ok().filter(fits)
    };
    if let Some(json) = print(&stored) {
        return json;
    }
    let text = std::mem::take(&mut stored.text);
    if !text.trim().is_empty() {
        let Ok(pasted) = Source::from_text(phrase!("codes.files.pasted").text(), &text) else {
            return String::new();
        };
        stored.files.insert(0, Rc::new(pasted));
    }
    print(&stored).unwrap_or_default()
}

/// Brings back what [`store`] has returned. `may_open` says that the tab shows the same place as then.
pub(crate) fn restore(marking: &mut Marking, cx: &mut Context, json: &str, may_open: bool) {
    let Ok(StoredMarks { is_open, text, files, homework, columns, joined, aliases }) =
        serde_json::from_str(json)
    else {
        return;
    };
    let results = Results {
        text,
        files,
        homework,
        choices: Choices { columns, joined, aliases },
        ..Results::default()
    };
    match is_open && may_open {
        true => read(marking, cx, results),
        false => marking.closed = Some(Rc::new(results)),
    }
}

/// Fills the table from the bookmark of an earlier release.
pub(crate) fn restore_from_bookmark(
    marking: &mut Marking,
    cx: &mut Context,
    text: &str,
    bookmark: &Bookmark,
) {
    let mut files = Vec::new();
    for (name, text, is_damaged) in &bookmark.result_files {
        let decode = if *is_damaged { |bytes: &[u8]| (decode_utf8(bytes).0, true) } else { decode_utf8 };
        files.extend(Source::from_file(name, text.as_bytes(), decode).map(Rc::new));
    }
    let columns = bookmark.student_columns.clone().unwrap_or_default();
    let results = Results {
        text: text.into(),
        files,
        homework: bookmark.marked_homework.clone(),
        choices: Choices { columns, joined: bookmark.joined_students.clone(), aliases: Vec::new() },
        ..Results::default()
    };
    read(marking, cx, results);
}

/// Changes the text or the files, and reads them again.
fn edit(marking: &mut Marking, cx: &mut Context, change: &dyn Fn(&mut Results)) {
    let mut results = marking.open.as_deref().cloned().unwrap_or_default();
    change(&mut results);
    read(marking, cx, results);
}

/// Fills the table with the codes of a text and files. They have yet to be judged.
fn read(marking: &mut Marking, cx: &mut Context, earlier: Results) {
    let is_too_large = store(&earlier, true).is_empty();
    let Results { text, files, unread_files, homework, mut choices, class: earlier_class, .. } = earlier;
    let pasted = (!text.trim().is_empty()).then(|| Source::from_text("", &text)).transpose();
    let outcome = pasted
        .map_err(|why| describe_rejection(phrase!("codes.files.pasted").text(), why))
        .and_then(|pasted| {
            let sources = pasted.iter().chain(files.iter().map(|file| &**file));
            Class::read(sources).map_err(|refusal| refusal.describe().to_string())
        });
    let refusal = outcome.as_ref().err().cloned();
    let class = outcome.unwrap_or_default();
    // What the teacher has decided about one class says nothing about the next.
    if !class.has_tables_of(&earlier_class) {
        choices.columns.clear();
    }
    let roster = Roster::new(&class, &choices);
    choices.joined.retain(|key| roster.has_namesakes(key));
    marking.replay = Replay::default();
    marking.open = Some(Rc::new(Results {
        text,
        files,
        unread_files,
        homework,
        choices,
        originals: Rc::new(class.list_originals()),
        class: Rc::new(class),
        refusal,
        roster: Rc::new(roster),
        is_too_large,
        ..Results::default()
    }));
    cx.request(Request::FetchIndex);
    load_editions(marking, cx);
}

/// Requests the challenges if the table is open and lacks them.
pub(crate) fn load_editions(marking: &mut Marking, cx: &mut Context) {
    if marking.open.is_some() && matches!(marking.editions, LoadState::Not | LoadState::Failed(_)) {
        marking.editions = LoadState::Coming;
        cx.request(Request::Fetch(ALL_CHALLENGES.into()));
    }
}

/// Judges codes for the time of one slice, and makes the list of marks after the last code.
pub(crate) fn judge_next(marking: &mut Marking, course: &Course, stopwatch: fn() -> f64) {
    let (Some(results), LoadState::Here(sheets), LoadState::Here(index)) =
        (&mut marking.open, &marking.editions, course.index())
    else {
        return;
    };
    let Results { homework, class, originals, roster, judgements, marks, .. } = Rc::make_mut(results);
    let Replay(replay) = &mut marking.replay;
    play_slice(stopwatch, 0, &mut |_| {
        let Some(&original) = originals.get(judgements.len()) else { return true };
        if let Some(known) = judgements.get(original).cloned() {
            judgements.push(known);
            return false;
        }
        let work = replay
            .get_or_insert_with(|| Box::pin(judge(sheets.clone(), index.clone(), class.clone(), original)));
        if let Some(judgement) = run_slice(work.as_mut()) {
            judgements.push(Rc::new(judgement));
            *replay = None;
        }
        false
    });
    *marks = None;
    if judgements.len() == class.submissions.len() && !judgements.is_empty() && !roster.needs_choice {
        let known = Titled::list(sheets.iter().map(|sheet| &sheet.challenge), &index.checklists);
        let judgements: Vec<&Judgement> = judgements.iter().map(|judgement| &**judgement).collect();
        let columns = choose_columns(&known, homework, class);
        *marks = Some(columns.map(|columns| Marks::new(&columns, class, roster, &judgements)));
    }
}

async fn judge(sheets: Rc<Vec<Sheet>>, index: Rc<Index>, class: Rc<Class>, position: usize) -> Judgement {
    let editions: Vec<_> = sheets.iter().map(|sheet| (&sheet.challenge, &sheet.task.means)).collect();
    Judgement::new(&editions, &index.checklists, &class.submissions[position]).await
}

pub fn update(marking: &mut Marking, cx: &mut Context, action: MarksAction) {
    match action {
        MarksAction::Show(text) => show(marking, cx, text),
        MarksAction::AddCode(code) => add_code(marking, cx, code),
        MarksAction::AddFiles(files) => add_files(marking, cx, files),
        _ if marking.open.is_none() => {}
        MarksAction::RemoveFiles => edit(marking, cx, &|results| {
            results.files.clear();
            results.unread_files.clear();
        }),
        MarksAction::SetHomework(homework) => {
            choose(marking, cx, &|results| results.homework.clone_from(&homework))
        }
        MarksAction::ToggleColumn(id) => choose(marking, cx, &|results| {
            let ticked = results.roster.columns.iter().filter(|column| column.is_ticked != (column.id == id));
            results.choices.columns = ticked.map(|column| column.id.clone()).collect();
        }),
        MarksAction::ToggleJoin(key) => choose(marking, cx, &|results| {
            let joined = &mut results.choices.joined;
            match joined.iter().position(|known| *known == key) {
                Some(position) => _ = joined.remove(position),
                None => joined.push(key.clone()),
            }
        }),
        MarksAction::AddAlias { alias, name } => {
            choose(marking, cx, &|results| results.choices.aliases.push((alias.clone(), name.clone())));
        }
        MarksAction::RemoveAliases(key) => choose(marking, cx, &|results| {
            if let Some(Ok(marks)) = &results.marks {
                results.choices.separate(marks, &key);
            }
        }),
        MarksAction::OpenSolution(position) => {
            let Some(results) = &mut marking.open else { return };
            Rc::make_mut(results).opened = Some(position);
            solution::open(results, cx, position);
        }
        MarksAction::Save => {
            if let Some(Ok(marks)) = marking.open.as_ref().and_then(|it| it.marks.as_ref()) {
                cx.effects.push(Effect::Download { name: MARKS_FILE_NAME.into(), text: marks.to_csv() });
            }
        }
    }
}

/// Changes how the marks are made, and makes them again from the same verdicts.
fn choose(marking: &mut Marking, cx: &Context, change: &dyn Fn(&mut Results)) {
    let Some(results) = &mut marking.open else { return };
    let results = Rc::make_mut(results);
    change(results);
    results.roster = Rc::new(Roster::new(&results.class, &results.choices));
    results.opened = None;
    judge_next(marking, &cx.visitor.course, cx.services.stopwatch);
}
