//! Compares changed folders with those that are rendered from the texts.

use super::*;
use crate::lesson::course::Course;
use crate::lesson::data::OWN_COURSE_START;
use crate::lesson::{json, languages};
use crate::slices::{finish, finish_and_count};

const LESSON: &str = "---\ntitle: One\nminutes: 5\nquestion: Who leads?\n---\n\n## First\n\nA [term](glossary:term) (§5.2).\n\n\
    ```show\ncluster 3\nnote \"Look\"\n```\n\n```notes 60s\nWait for hands.\n```\n";
const CHALLENGE: &str = "---\ntitle: Crash\nlevel: 2\npar: 1\n---\n\nCrash one (§5.2).\n\n```show\ncluster 3\n```\n\n\
    ```do\nThe last is down.\ngoal: S3 state=crashed\nhint: Press it.\n```\n\n\
    ```solution\nnote \"The trick\"\nnote \"Look\"\nkill S3\n```\n";
const GLOSSARY: &str = "## Term\n\nA number (§5.1).\n";
const GERMAN_CHALLENGE: &str = "text.1 = Einer soll abstürzen (§5.2).\ndo.1 = Der letzte ist aus.\nhint.1 = Drücke ihn.\n\
    note.1 = Der Trick\nnote.2 = Schau\n";
const COURSE: [(&str, &str); 7] = [
    ("a/lesson.md", LESSON),
    ("challenges/crash.md", CHALLENGE),
    ("challenges/earlier/crash.1.md", CHALLENGE),
    ("glossary.md", GLOSSARY),
    (
        "languages/de/a.txt",
        "first.title = Erstens\nfirst.text.1 = Eine [Amtszeit](glossary:term) (§5.2).\nfirst.note.1 = Schau\n\
         first.speaker.1 = Warte auf Hände.\n",
    ),
    ("languages/de/challenges/crash.txt", GERMAN_CHALLENGE),
    ("languages/de/glossary.txt", "term.title = Amtszeit\nterm.text.1 = Eine Zahl (§5.1).\n"),
];

fn render(texts: &[(&str, &str)], included: Included) -> Files {
    let texts: Files = texts.iter().map(|&(path, text)| (path.into(), text.into())).collect();
    let (mut course, faults) = Course::read(&texts, &Files::from([("glossary.md".into(), GLOSSARY.into())]));
    assert_eq!(faults, []);
    course.withhold(included);
    json::files(&course).into_iter().chain(languages::render(&course, &texts)).collect()
}

fn list_ids(index: &str, list: &str) -> Value {
    let index: Value = serde_json::from_str(index).unwrap();
    index[list].as_array().unwrap().iter().map(|entry| entry["id"].clone()).collect()
}

#[test]
fn a_rendered_course_withholds_exactly_what_a_site_does() {
    for choice in 0..8 {
        let [notes, hints, solutions] = [1, 2, 4].map(|bit| choice & bit != 0);
        let included = Included { notes, hints, solutions };
        let mut files = render(&COURSE, Included::ALL);
        let (outcome, slices) = finish_and_count(withhold(&mut files, included));
        assert!(outcome.is_ok() && slices > files.keys().filter(|path| path.ends_with(".json")).count());
        assert_eq!(files, render(&COURSE, included), "{included:?}");
        let has = |text: &str| files.values().any(|file| file.contains(text));
        assert_eq!(["Warte auf", "Drücke", "Der Trick", "Schau"].map(has), [notes, hints, solutions, true]);
    }
}

#[test]
fn what_was_withheld_stays_so_and_keeps_its_outline() {
    for included in [Included::ALL, Included::default()] {
        let mut files = render(&COURSE, Included::default());
        finish(withhold(&mut files, included)).unwrap();
        assert_eq!(files, render(&COURSE, Included::default()));
    }
}

#[test]
fn own_lessons_join_the_course_in_every_language() {
    let easy = CHALLENGE.replace("level: 2", "level: 1");
    let revised = CHALLENGE.replace("Crash one", "Stop one");
    let own = [
        ("b/lesson.md", LESSON),
        ("challenges/easy.md", &easy),
        ("challenges/crash.md", &revised),
        (
            "languages/nl/challenges/easy.txt",
            &GERMAN_CHALLENGE.replace("Der letzte ist aus", "De laatste is uit"),
        ),
    ];
    let mut files = render(&COURSE, Included::ALL);
    add(&mut files, &render(&own, Included::ALL)).unwrap();
    for folder in ["", "languages/de/", "languages/nl/"] {
        let file = |name: &str| &files[&format!("{folder}{name}")];
        assert_eq!(list_ids(file(INDEX), "lessons"), json!(["a", "b"]));
        assert_eq!(list_ids(file(INDEX), "challenges"), json!(["easy", "crash"]));
        assert!(file("a.json").contains("steps") && file("b.json").contains("steps"));
        assert!(file("challenge-crash.json").contains("Stop one"));
        assert_eq!(parse::<Vec<Sheet>>("", file("challenges.all.json")).unwrap().len(), 4);
    }
    assert!(files["languages/de/glossary.json"].contains("Eine Zahl"));
    assert!(files["languages/nl/challenge-easy.json"].contains("De laatste is uit"));
    assert!(files["languages/nl/phrases.txt"].contains("Der Trick"));
    assert_eq!(Vec::from_iter(files["languages/index.txt"].lines().map(read_key)), ["en", "de", "nl"]);
}

#[test]
fn a_site_with_its_own_course_keeps_that_mark() {
    let mut files = render(&COURSE, Included::ALL);
    files.entry(INDEX.into()).and_modify(|index| index.replace_range(..1, OWN_COURSE_START));
    add(&mut files, &render(&[("b/lesson.md", LESSON)], Included::ALL)).unwrap();
    finish(withhold(&mut files, Included::default())).unwrap();
    assert!(files[INDEX].starts_with(OWN_COURSE_START));
    assert_eq!(list_ids(&files[INDEX], "lessons"), json!(["a", "b"]));
}

#[test]
fn a_damaged_file_is_refused_and_not_handed_out_with_its_secrets() {
    let mut files = render(&COURSE, Included::ALL);
    files.entry("challenge-crash.json".into()).and_modify(|text| _ = text.pop());
    assert_eq!(
        finish(withhold(&mut files, Included::default())),
        Err(Damaged { path: "challenge-crash.json".into() })
    );
}
