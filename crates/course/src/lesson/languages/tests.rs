//! Translates a small course, changes its English, and looks at what the page would load.

use serde_json::Value;

use super::*;

const LESSON: &str = "---\ntitle: One\nminutes: 5\nquestion: Who leads?\n---\n\n## First\n\nA [term](glossary:term)\nbegins (Figure 2).\n\n\
    - one\n- two\n\n```show\ncluster 3\nnote \"x = 1 now\"\n```\n\n```ask\nWho has the data?\n- [x] S1\n  when: leader S1\n\
    - [ ] S2: not S1\n  when: leader S2\n```\n\n```reveal\ntimeout S1\n```\n\n## Second\n\nThe end (§5.2).\n\n\
    ```notes 60s\nAsk.\n```\n\n```notes\nWait.\n```\n";

const GERMAN: &str = "# Deutsch\n\n#: First\nfirst.title = Erstens\n\
    #: A [term](glossary:term) begins (Figure 2).\nfirst.text.1 = Eine [Amtszeit](glossary:term) <b>beginnt</b> (Figure 2).\n\
    #: - one\\n- two\nfirst.text.2 = - eins\\n- zwei\n#: Who has the data?\nfirst.ask.1 = Wer hat die Daten?\n\
    #: S1\nfirst.choice.1 = S1\n# Ein Kommentar\n#: S2: not S1\nfirst.choice.2 = S2：nicht S1\n#: x = 1 now\nfirst.note.1 = jetzt x = 1\n";

fn files(lesson: &str, german: &str, phrases: &str) -> (Course, Files) {
    let files =
        [("a/lesson.md", lesson), ("languages/de/a.txt", german), ("languages/de/phrases.txt", phrases)];
    let files: Files = files.into_iter().map(|(path, text)| (path.into(), text.into())).collect();
    let lists = [
        ("glossary.md", include_str!("../../../../../lessons/glossary.md")),
        ("misconceptions.md", include_str!("../../../../../lessons/misconceptions.md")),
        ("figure-2.md", include_str!("../../../../../lessons/figure-2.md")),
    ];
    (Course::read(&files, &lists.map(|(path, text)| (path.into(), text.into())).into()).0, files)
}

fn rendered(lesson: &str, german: &str, phrases: &str, name: &str) -> String {
    let (course, files) = files(lesson, german, phrases);
    render(&course, &files).into_iter().find(|(path, _)| *path == format!("languages/{name}")).unwrap().1
}

fn steps(lesson: &str, german: &str) -> Value {
    let json = rendered(lesson, german, "message.figure = Abbildung {n}", "de/a.json");
    serde_json::from_str::<Value>(&json).unwrap()["steps"].take()
}

/// Returns the faults, and the remarks other than the lists of what is missing.
fn reports(lesson: &str, german: &str, phrases: &str) -> [Vec<String>; 2] {
    let (course, files) = files(lesson, german, phrases);
    let Translation { faults, mut remarks, .. } = read(&course, &files).remove(0);
    remarks.retain(|remark| !remark.message.starts_with("not translated"));
    [faults, remarks].map(|all| all.iter().map(Fault::to_string).collect())
}

#[test]
fn a_lesson_gets_its_words_from_the_translation_and_all_else_from_the_english() {
    let steps = steps(LESSON, GERMAN);
    let html = steps[0]["html"].as_str().unwrap();
    for part in ["glossary.html#term\">Amtszeit</a> &lt;b&gt;", "(Abbildung 2)</small>", "<li>zwei</li>"] {
        assert!(html.contains(part), "{part} in {html}");
    }
    assert_eq!(steps[0]["show"], "cluster 3\nnote \"x = 1 now\"");
    assert_eq!(steps[0]["ask"]["html"], "<p>Wer hat die Daten?</p>\n");
    assert_eq!(steps[0]["ask"]["choices"][1]["when"][0], "leader S2");
    assert!(steps[1]["html"].as_str().unwrap().starts_with("<p class=\"untranslated\">"));
    assert_eq!(rendered(LESSON, GERMAN, "", "de/phrases.txt"), "note.x  1 now = jetzt x = 1\n");
    assert_eq!(reports(LESSON, GERMAN, ""), [[""; 0]; 2]);
}

#[test]
fn a_step_whose_english_has_changed_is_shown_in_english_and_listed() {
    let changed = LESSON.replace("Who has the data?", "Who lacks it?");
    let step = &steps(&changed, GERMAN)[0];
    assert_eq!(step["title"], "First");
    assert!(step["html"].as_str().unwrap().contains("so it is in English.</p>\n<p lang=\"en\">A <a"));
    let remark = "languages/de/a.txt:10: the English of first.ask.1 is now: Who lacks it?";
    assert_eq!(reports(&changed, GERMAN, ""), [vec![], vec![remark]]);
    assert_eq!(steps(&LESSON.replace(")\nbegins", ") begins"), GERMAN)[0]["title"], "Erstens");
    assert!(rendered(&changed, GERMAN, "", "de/index.json").contains("One (in English)"));
    assert!(!rendered(LESSON, GERMAN, "", "de/index.json").contains("(in English)"));
}

#[test]
fn speakers_notes_are_translated_apart_from_their_step() {
    let step = "second.title = Zweitens\nsecond.text.1 = Das Ende.\n";
    let notes = "#: Ask.\nsecond.speaker.1 = Fragen.\n#: Wait.\nsecond.speaker-2.1 = Warten.\n";
    let (without, with) = (&steps(LESSON, step)[1], &steps(LESSON, &format!("{step}{notes}"))[1]);
    assert_eq!([&without["title"], &without["notes"]], ["Zweitens", "<p>Ask.</p>\n<p>Wait.</p>\n"]);
    assert_eq!(with["notes"], "<p>Fragen.</p>\n<p>Warten.</p>\n");
}

#[test]
fn only_phrases_that_fit_todays_english_reach_the_page() {
    let phrases = "language.name = Deutsch\n#: {s} went on.\ngoes_on = {who} läuft.\ngone = weg\nstarted = {who} startet.";
    assert_eq!(rendered(LESSON, "", phrases, "de/phrases.txt"), "language.name = Deutsch\n");
    assert_eq!(rendered(LESSON, "", phrases, "index.txt"), "en = English\nde = Deutsch\n");
    let [faults, remarks] = reports(LESSON, "", phrases);
    assert_eq!((faults.len(), remarks.len()), (0, 3), "{remarks:?}");
}

#[test]
fn a_translators_mistakes_are_faults() {
    let fault = |german: &str, phrases: &str| reports(LESSON, german, phrases)[0].join("\n");
    assert!(
        fault(&GERMAN.replace("Amtszeit](glossary:term", "Amtszeit](glossary:x"), "")
            .contains(":6: first.text.1 must have the links")
    );
    assert!(fault(&GERMAN.replace("= S1", "= S3"), "").contains("name the same servers"));
    assert_eq!(fault("nichts", ""), "languages/de/a.txt:1: expected: key = text");
    assert_eq!(fault("a = 1\na = 2", ""), "languages/de/a.txt:2: a is defined twice");
    let (_, english) = english_phrases().into_iter().find(|(key, _)| key == "goes_on").unwrap();
    assert!(fault("", &format!("#: {english}\ngoes_on = {{who}}")).contains("has no slot who"));
}

#[test]
fn preparing_keeps_every_translation_and_comment() {
    let changed = LESSON.replace("Who has the data?", "Who lacks it?");
    let prepared = |german: &str| {
        let (course, files) = files(&changed, german, "");
        prepare(&course, &files, "de", &[]).unwrap().remove("languages/de/a.txt").unwrap()
    };
    let text = prepared(&format!("{GERMAN}gone = weg"));
    let stale =
        "# was: Who has the data?\n# first.ask.1 = Wer hat die Daten?\n#: Who lacks it?\nfirst.ask.1 =\n";
    for part in [
        "# Deutsch\n\n#: Who leads?\nquestion =\n",
        stale,
        "# Ein Kommentar\n#: S2",
        "first.title = Erstens",
        "# gone = weg",
    ] {
        assert!(text.contains(part), "{part} in {text}");
    }
    assert_eq!(prepared(&text), text);
    let (course, files) = files(LESSON, "", "");
    assert!(prepare(&course, &files, "../x", &[]).unwrap_err().contains("expected a code"));
    assert!(
        prepare(&course, &files, "de", &["b".into()])
            .unwrap_err()
            .contains("expected one of a, figure-2, glossary")
    );
}

#[test]
fn the_phrases_of_earlier_releases_reach_the_page_as_far_as_english_still_has_them() {
    let specimens = [
        include_str!("../../../../../tests/specimens/phrases.txt"),
        include_str!("../../../../../tests/specimens/phrases-4f07cb25.txt"),
    ];
    let known: BTreeSet<String> = english_phrases().into_iter().map(|(key, _)| key).collect();
    let key_of = |line: &str| line.split(' ').next().unwrap().to_owned();
    for phrases in specimens {
        let [faults, _] = reports(LESSON, "", phrases);
        assert_eq!(faults, [""; 0]);
        let shown: BTreeSet<String> =
            rendered(LESSON, "", phrases, "de/phrases.txt").lines().map(key_of).collect();
        let expected: BTreeSet<String> =
            phrases.lines().map(key_of).filter(|key| known.contains(key)).collect();
        assert!(!expected.is_empty() && expected.len() < phrases.lines().count());
        assert_eq!(Vec::from_iter(expected.symmetric_difference(&shown)), [""; 0]);
    }
}
