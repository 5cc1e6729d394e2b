//! Lists the words of a course by key, and replaces them. Scripts, goals and right answers stay as they are.

use std::collections::{BTreeMap, BTreeSet};

use crate::lesson::Passage;
use crate::lesson::course::Course;
use crate::lesson::data::Choice;
use crate::lesson::json::cues;
use crate::lesson::markdown::links;
use crate::lesson::read::{Part, Step, Task};

/// The name of the file with the titles of all lessons and challenges.
pub(super) const TITLES: &str = "titles";

/// Texts that are shown in one language together, such as those of a step.
pub(super) struct Group {
    pub name: String,
    /// The key and the English of each text, on one line.
    pub texts: Vec<(String, String)>,
}

/// The translation of a `note` in a script.
pub(super) struct Note {
    pub english: String,
    pub text: String,
}

/// Where a text is in the course.
enum Place<'a> {
    Line(&'a mut String),
    /// Markdown, with a key for each paragraph.
    Prose(&'a mut String),
    Note(String),
}

/// The places of a group, each with the end of its key.
type Places<'a> = Vec<(String, Place<'a>)>;

/// Returns the groups of each file, by its name.
pub(super) fn english(course: &Course) -> BTreeMap<String, Vec<Group>> {
    let mut files: BTreeMap<String, Vec<Group>> = BTreeMap::new();
    visit(&mut course.clone(), &mut |file, group, places| {
        let texts: Vec<_> = places.iter().flat_map(|(key, place)| keyed_lines(group, key, place)).collect();
        let name = if group.is_empty() { file } else { group };
        files.entry(file.into()).or_default().push(Group { name: name.into(), texts });
    });
    files
}

/// Returns the course with each text that `find` has for a file's name and a key, and the translated notes.
pub(super) fn translate<'t>(
    english: &Course,
    find: &dyn Fn(&str, &str) -> Option<&'t str>,
) -> (Course, Vec<Note>) {
    let (mut course, mut notes) = (english.clone(), Vec::new());
    visit(&mut course, &mut |file, group, places| {
        for (key, place) in places {
            let lines: Option<Vec<&str>> =
                keyed_lines(group, &key, &place).iter().map(|(key, _)| find(file, key)).collect();
            let Some(text) = lines.map(|lines| lines.join("\n\n")) else { continue };
            match place {
                Place::Line(line) => *line = text,
                Place::Prose(prose) => *prose = text.replace("\\n", "\n"),
                Place::Note(english) => notes.push(Note { english, text }),
            }
        }
    });
    (course, notes)
}

/// Checks that a translation leads to the same places as its English and, for a choice, is picked by the same answer.
pub(super) fn check_text(key: &str, english: &str, text: &str) -> Result<(), String> {
    let targets = |text: &str| -> BTreeSet<String> {
        links(&Passage::from(text.to_owned())).into_iter().map(|link| link.target.text).collect()
    };
    if targets(text) != targets(english) {
        return Err(format!("{key} must have the links of its English: {:?}", targets(english)));
    }
    let answer = |html: &str| {
        let choice =
            Choice { html: html.into(), is_right: false, when: Vec::new(), misconception: None, why: None };
        (choice.servers(), choice.number())
    };
    let ((servers, number), (own_servers, own_number)) = (answer(english), answer(text));
    match key.contains(".choice.") && (servers != own_servers || number.is_some() && number != own_number) {
        true => Err(format!(
            "{key} must begin with the number of its English, and name the same servers before a colon"
        )),
        false => Ok(()),
    }
}

/// Calls `each` with the file's name, the group's name and the places of every group.
fn visit(course: &mut Course, each: &mut dyn FnMut(&str, &str, Places)) {
    let place = |key: &str, place| (key.to_owned(), place);
    for lesson in &mut course.lessons {
        each(TITLES, &lesson.id, vec![place("", Place::Line(&mut lesson.title))]);
        each(&lesson.id, "question", vec![place("", Place::Line(&mut lesson.question))]);
        each(&lesson.id, "intro", vec![place("", Place::Prose(&mut lesson.intro.text))]);
        for step in &mut lesson.steps {
            each(&lesson.id, &step.id.clone(), places_of_step(step));
            // They are a group of their own, so that a step doesn't wait for them to be translated.
            for (notes, nth) in step.notes.iter_mut().zip(1..) {
                let block = if nth == 1 { String::new() } else { format!("-{nth}") };
                let group = format!("{}.speaker{block}", step.id);
                each(&lesson.id, &group, vec![place("", Place::Prose(&mut notes.text))]);
            }
        }
    }
    for sheet in &mut course.challenges {
        let name = format!("challenges/{}", sheet.challenge.id);
        each(TITLES, &name, vec![place("", Place::Line(&mut sheet.challenge.title))]);
        let notes = notes([&sheet.challenge.start, &sheet.task.solution]);
        let mut places = vec![place("text", Place::Prose(&mut sheet.prose.text))];
        places.extend(places_of_task(&mut sheet.task).into_iter().chain(notes));
        each(&name, "", places);
    }
    for (file, entries) in [
        ("glossary", &mut course.glossary),
        ("misconceptions", &mut course.misconceptions),
        ("figure-2", &mut course.figure_2),
    ] {
        for entry in entries {
            let (title, text) = (Place::Line(&mut entry.title.text), Place::Prose(&mut entry.prose.text));
            each(file, &entry.id, vec![place("title", title), place("text", text)]);
        }
    }
}

fn places_of_step(step: &mut Step) -> Places<'_> {
    let mut places = vec![
        ("title".into(), Place::Line(&mut step.title.text)),
        ("text".into(), Place::Prose(&mut step.prose.text)),
    ];
    let script = match &mut step.part {
        Part::Read | Part::Challenge(_) => None,
        Part::Do(task) => {
            let solution = task.solution.clone();
            places.extend(places_of_task(task));
            Some(solution)
        }
        Part::Ask(ask) => {
            places.push(("ask".into(), Place::Prose(&mut ask.question.text)));
            for (choice, n) in ask.choices.iter_mut().zip(1..) {
                places.push((format!("choice.{n}"), Place::Line(&mut choice.text.text)));
                places
                    .extend(choice.why.as_mut().map(|why| (format!("why.{n}"), Place::Line(&mut why.text))));
            }
            Some(ask.reveal.clone())
        }
    };
    places.extend(notes(step.show.iter().chain(&script)));
    places
}

fn places_of_task(task: &mut Task) -> Places<'_> {
    let mut places = vec![("do".into(), Place::Prose(&mut task.text.text))];
    places.extend(
        task.hints.iter_mut().zip(1..).map(|(hint, n)| (format!("hint.{n}"), Place::Line(&mut hint.text))),
    );
    places.extend(task.explanation.as_mut().map(|then| ("then".into(), Place::Line(&mut then.text))));
    places
}

fn notes<'a, 's>(scripts: impl IntoIterator<Item = &'s Passage>) -> Places<'a> {
    let notes = scripts.into_iter().flat_map(cues).zip(1..);
    notes.map(|(text, n)| (format!("note.{n}"), Place::Note(text))).collect()
}

/// Returns the keys of a place, each with its English.
fn keyed_lines(group: &str, key: &str, place: &Place) -> Vec<(String, String)> {
    let key = format!("{group}.{key}").trim_matches('.').to_owned();
    match place {
        Place::Line(line) => vec![(key, line.to_string())],
        Place::Note(note) => vec![(key, note.trim().replace('\n', " "))],
        Place::Prose(prose) => {
            paragraphs(prose).into_iter().zip(1..).map(|(text, n)| (format!("{key}.{n}"), text)).collect()
        }
    }
}

/// Puts each paragraph on one line, so that wrapping it differently is no change. `\n` stands for a line break that matters.
fn paragraphs(prose: &str) -> Vec<String> {
    let lines: Vec<&str> = prose.lines().map(str::trim).collect();
    let begins_item = |line: &str| {
        let unnumbered = line.trim_start_matches(|c: char| c.is_ascii_digit());
        ["- ", "* ", "|"].iter().any(|mark| line.starts_with(mark))
            || unnumbered != line && unnumbered.starts_with(". ")
    };
    let join = |lines: &[&str]| {
        let is_code = lines.iter().any(|line| line.starts_with("```"));
        let append =
            |text: String, line: &&str| text + if is_code || begins_item(line) { "\\n" } else { " " } + line;
        lines[1..].iter().fold(lines[0].to_owned(), append)
    };
    lines.split(|line| line.is_empty()).filter(|lines| !lines.is_empty()).map(join).collect()
}
