//! Checks that every text of the stage is in the phrase file, where it can be translated.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use raftarium::examples::EXAMPLES;
use raftarium::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS};
use raftarium::script::settings::SETTINGS;
use raftarium::script::statements::STATEMENTS;
use regex::Regex;

use crate::listing::list_folder;
use crate::sources::source_folder_of;

const ENGLISH: &str = include_str!("../../crates/sim/src/words/languages/english-later.txt");

/// The modules that draw the stage, its bars and the lessons, or choose their words, each with its submodules.
const STAGE: &str = "story ui/base ui/draw/glyph ui/page/regions ui/state/model/announcements ui/state/model/caption ui/state/first_screen/guide
    ui/state/first_screen/stage ui/state/commands/queue ui/state/run/actions ui/state/tools/scenario ui/state/run/zone ui/view/action_buttons ui/view/caption
    ui/view/guide ui/view/health ui/view/second_line ui/view/notice ui/view/ring ui/view/scenarios ui/view/stage ui/view/why
    lesson/describe lesson/too_late ui/state/activities/live/banner ui/view/about ui/view/dialogs ui/view/time_bar ui/view/tool ui/view/library ui/view/main_menu ui/view/header
    ui/view/legend ui/view/live ui/view/preferences ui/view/transport ui/view/lesson/aside ui/view/lesson/ask
    ui/state/first_screen/stops ui/view/lesson/list ui/view/lesson/review ui/view/diagram/tools ui/view/lesson/task
    ui/view/notes ui/view/script_runner ui/view/inspector/entry ui/view/inspector/packet ui/view/lesson/results
    ui/state/activities/lesson/presenter ui/view/decide ui/view/figure_2 ui/view/lesson/practice
    ui/view/dials ui/view/faults ui/view/rules ui/view/events ui/view/figures ui/view/clients ui/view/reads ui/view/inspector/link
    ui/view/inspector/annotated ui/state/model/reads ui/state/tools/picture/chart";

/// The literals that only look like texts: keys, commands and CSS.
const NOT_TEXTS: &str = r"^(Arrow\w+|Enter|Escape|Delete|Backspace|Vote|VoteReply|traffic held|link-button swap|(AppendEntries|RequestVote)( \{number\})?|Raftarium|help|remove leader|ReadIndex|blocks 500ms|tick won|line dashed|latency=.*|link S1 .*)$|^[A-Z]{3,} |^(add|area|clock|cut|disk|heal|kill|link|pause|remove|resume|set|start|timeout|transfer) ([{\[]|$)|^(btn|pale dashed|(counts|candidate) pre|onward p|seen [cw]|stored conf|(primary|quiet) wraps|<p|dot |[.(]|body,)|[a-z]\(";

fn files(path: &Path) -> Vec<PathBuf> {
    if !path.is_dir() {
        return vec![path.with_extension("rs")];
    }
    let inside = list_folder(path).map(|it| it.with_extension(""));
    let mut all: Vec<PathBuf> = inside.flat_map(|it| files(&it)).chain([path.with_extension("rs")]).collect();
    all.sort();
    all.dedup();
    all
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
fn the_code_of_the_stage_has_no_text_of_its_own() {
    let find_texts = text_finder();
    assert_eq!(
        find_texts(r#"<b class="a big" title="more">{ f("Crash", "asks {s}", "kill {s}") }"#).len(),
        3
    );
    let mut texts = Vec::new();
    for path in STAGE.split_whitespace().flat_map(|module| files(&source_folder_of(module).join(module))) {
        let name = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap().display().to_string();
        if !name.contains("tests") && !name.contains("audit") {
            let code = fs::read_to_string(&path).unwrap();
            let lines = code.lines().take_while(|line| !line.ends_with("mod tests {"));
            texts.extend(lines.flat_map(&find_texts).map(|text| format!("{name}: {text}")));
        }
    }
    assert!(texts.is_empty(), "these belong in a phrase file:\n{}", texts.join("\n"));
}

#[test]
fn the_phrase_file_has_exactly_the_texts_of_the_scenarios() {
    let mut expected = Vec::new();
    for scenario in SCENARIOS.iter().chain(&FIGURE_8_ENDINGS[1..]) {
        let texts = [("title", scenario.title), ("text", scenario.text), ("watch", scenario.what_to_watch)];
        expected.extend(texts.map(|(part, text)| format!("scenario.{}.{part} = {text}", scenario.id)));
        let notes =
            scenario.script.lines().filter_map(|line| line.split_once("note \"")?.1.strip_suffix('"'));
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
