//! Checks that every text of the page is in the phrase file, where it can be translated.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use raftarium::script::settings::SETTINGS;
use raftarium::script::statements::STATEMENTS;
use raftarium_sim::examples::EXAMPLES;
use raftarium_sim::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS};
use regex::Regex;

use crate::listing::list_folder;
use crate::sources::source_folders;

const ENGLISH: &str = include_str!("../../crates/sim/src/words/languages/english-later.txt");

/// The files and folders that may have English texts of their own. A new module is checked unless it is in such a folder.
const EXCEPTIONS: &str = include_str!("english_in_code.txt");

/// The literals that only look like texts: keys, commands and CSS.
const NOT_TEXTS: &str = r"^(Arrow\w+|Enter|Escape|Delete|Backspace|Vote|VoteReply|traffic held|link-button swap|(AppendEntries|RequestVote)( \{number\})?|Raftarium|help|remove leader|like etcd|ReadIndex|ClipboardItem|From |Thumbs\.db|blocks 500ms|latency=.*|link S1 .*)$|^[A-Z]{3,} |^(add|area|clock|cut|disk|flap|heal|help|kill|link|partition|pause|remove|resume|set|start|timeout|transfer) ([{\[]|$)|^(btn|pale dashed|(counts|candidate) pre|onward p|seen [cw]|stored (conf|undecided)|is-slide |(primary|quiet) wraps|<p|dot |[.(]|body,)|[a-z]\(";

/// Lists the Rust files in a folder and its subfolders.
fn files(folder: &Path) -> Vec<PathBuf> {
    let all = list_folder(folder).flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] });
    all.filter(|path| path.extension().is_some_and(|it| it == "rs")).collect()
}

/// Returns a function that finds the texts for people in a line of code.
fn text_finder() -> impl Fn(&str) -> Vec<String> {
    let regex = |pattern: &str| Regex::new(pattern).unwrap();
    let (literal, slot, not_texts) = (regex(r#""((?:[^"\\]|\\.)*)""#), regex(r"\{[^}]*\}"), regex(NOT_TEXTS));
    let (prose, word) = (regex("^[A-Z][a-z]|[a-z]{2}:? | [a-z]{2}"), regex("[a-z]{2}"));
    let (in_code, in_markup) = (
        regex(r"^\s*(//|#\[)|(class=|class ?= ?(\{|if )[^>]*|classes!\(.*|expect\()$"),
        regex(r"(>\{ |label=|title=)$"),
    );
    move |line| {
        let is_text = |found: &regex::Captures| {
            let (before, words) = (&line[..found.get(0).unwrap().start()], slot.replace_all(&found[1], ""));
            let is_shown = prose.is_match(&words) || in_markup.is_match(before) && word.is_match(&words);
            is_shown && !in_code.is_match(before) && !not_texts.is_match(&found[1])
        };
        literal.captures_iter(line).filter(is_text).map(|found| found[1].to_string()).collect()
    }
}

#[test]
fn only_the_listed_modules_have_texts_of_their_own() {
    let find_texts = text_finder();
    assert_eq!(
        find_texts(r#"<b class="a big" title="more">{ f("Crash", "asks {s}", "kill {s}") }"#).len(),
        3
    );
    let exceptions =
        Vec::from_iter(EXCEPTIONS.lines().filter(|line| !line.is_empty() && !line.starts_with('#')));
    let mut unused = BTreeSet::from_iter(&exceptions);
    let mut texts = Vec::new();
    for path in source_folders().iter().flat_map(|folder| files(folder)) {
        let name =
            path.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap().display().to_string().replace('\\', "/");
        let exception = exceptions.iter().find(|start| name.starts_with(**start));
        if name.contains("tests")
            || name.contains("audit")
            || exception.is_some_and(|it| !unused.contains(it))
        {
            continue;
        }
        let code = fs::read_to_string(&path).unwrap();
        let lines = code.lines().take_while(|line| !line.ends_with("mod tests {"));
        let mut found = lines.flat_map(&find_texts).map(|text| format!("{name}: {text}"));
        match exception {
            Some(exception) if found.next().is_some() => _ = unused.remove(exception),
            Some(_) => {}
            None => texts.extend(found),
        }
    }
    assert!(texts.is_empty(), "these belong in a phrase file:\n{}", texts.join("\n"));
    assert!(unused.is_empty(), "these need no exception any more: {unused:?}");
}

#[test]
fn the_phrase_file_has_exactly_the_texts_of_the_scenarios() {
    let mut expected = Vec::new();
    for scenario in SCENARIOS.iter().chain(&FIGURE_8_ENDINGS[1..]) {
        let texts = [("title", scenario.title), ("text", scenario.text), ("watch", scenario.what_to_watch)];
        expected.extend(texts.map(|(part, text)| format!("scenario.{}.{part} = {text}", scenario.id)));
        let notes =
            scenario.script().lines().filter_map(|line| line.split_once("note \"")?.1.strip_suffix('"'));
        expected.extend(
            notes.zip(1..).map(|(text, nth)| format!("scenario.{}.note.{nth} = {text}", scenario.id)),
        );
    }
    // Translations are looked up by their English text, so a text that two scenarios share has only one phrase.
    let mut texts = BTreeSet::new();
    expected.retain(|line| texts.insert(line.split_once(" = ").unwrap().1.to_string()));
    assert_eq!(ENGLISH.lines().filter(|line| line.starts_with("scenario.")).collect::<Vec<_>>(), expected);
}

#[test]
fn the_phrase_file_has_the_summaries_of_all_settings_and_statements() {
    let settings = SETTINGS.iter().map(|it| format!("setting.{} = {}", it.name, it.summary));
    let statements = STATEMENTS.iter().map(|it| format!("statement.{} = {}", it.name, it.summary));
    for line in settings.chain(statements) {
        assert!(ENGLISH.lines().any(|it| it == line), "english-later.txt lacks the line: {line}");
    }
}

#[test]
fn the_phrase_file_has_exactly_the_captions_of_the_situations() {
    let lines = EXAMPLES.iter().flat_map(|example| example.script.lines());
    let captions: BTreeSet<_> =
        lines.filter_map(|line| line.strip_prefix("note \"")?.strip_suffix('"')).collect();
    let phrases = include_str!("../../crates/sim/src/words/languages/english-later.txt").lines();
    assert_eq!(
        captions,
        phrases.filter_map(|line| Some(line.strip_prefix("situation.")?.split_once(" = ")?.1)).collect()
    );
}
