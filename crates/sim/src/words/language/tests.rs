//! Checks that English has exactly the phrases that the code uses, and that translations work.

#[path = "../../../../../tests/common/listing.rs"]
mod listing;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use super::*;

/// Returns the source code in a folder, without the files of tests.
fn sources(folder: &Path) -> Vec<String> {
    let paths = listing::list_folder(folder);
    let read = |path: PathBuf| match path.extension() {
        None if path.is_dir() => sources(&path),
        Some(end) if end == "rs" => vec![fs::read_to_string(path).unwrap()],
        _ => Vec::new(),
    };
    paths
        .filter(|path| path.file_stem().is_some_and(|name| !name.to_string_lossy().ends_with("tests")))
        .flat_map(read)
        .collect()
}

fn workspace() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..")
}

/// Returns each source file of our crates as one line, without comments and tests.
fn code_of_all_crates() -> Vec<String> {
    let strip = |text: String| {
        let lines = text.lines().take_while(|line| !line.ends_with("mod tests {"));
        lines.filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join(" ")
    };
    ["crates", "src"].iter().flat_map(|folder| sources(&workspace().join(folder))).map(strip).collect()
}

/// Finds every `phrase!` in the source code, and returns its name and slots.
fn used_phrases() -> Vec<(String, BTreeSet<String>)> {
    let code = code_of_all_crates();
    let calls =
        code.iter().flat_map(|text| text.match_indices("phrase!(").map(move |(at, _)| &text[at + 8..]));
    calls.filter_map(parse_call).collect()
}

/// Parses the text after `phrase!(`, such as `"vote.granted", s = s, term = term)`.
fn parse_call(text: &str) -> Option<(String, BTreeSet<String>)> {
    let (name, rest) = text.trim_start().strip_prefix('"')?.split_once('"')?;
    let mut slots = BTreeSet::new();
    let (mut depth, mut argument) = (0, String::new());
    for letter in rest.chars() {
        match letter {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' if depth == 0 => break,
            ')' | ']' | '}' => depth -= 1,
            ',' if depth == 0 => argument.clear(),
            _ => {}
        }
        argument.push(letter);
        if depth == 0 && argument.ends_with(" = ") {
            slots.insert(argument.trim_matches([',', ' ', '=']).to_string());
        }
    }
    Some((name.into(), slots))
}

#[test]
fn english_has_exactly_the_phrases_that_the_code_uses() {
    let english = Language::english();
    let used = used_phrases();
    assert!(used.len() > 200, "{}", used.len());
    for (name, given) in &used {
        let parts = english.parts(name).unwrap_or_else(|| panic!("English lacks {name}"));
        for slot in slot_names(parts) {
            assert!(given.contains(slot), "{name} needs {{{slot}}}, but is given {given:?} only");
        }
    }
    let script = fs::read_to_string(workspace().join("public/language.js")).unwrap();
    let is_looked_up = |name: &str| {
        [SCENARIO_PREFIX, SITUATION_PREFIX, "setting.", "statement."].iter().any(|it| name.starts_with(it))
    };
    for name in english.names().filter(|name| !is_looked_up(name) && !script.contains(&format!("'{name}'"))) {
        assert!(
            used.iter().any(|(used, _)| used == name) || everyday::VERSIONS.contains(&name),
            "{name} is unused"
        );
    }
}

#[test]
fn an_everyday_version_needs_only_the_slots_of_its_sentence() {
    let slots = |name: &str| slot_names(Language::english().parts(name).expect(name));
    for plain in everyday::VERSIONS {
        assert!(slots(plain).is_subset(&slots(&plain[everyday::PREFIX.len()..])), "{plain}");
    }
}

/// In the texts of the stage, "write" means a client's command, so the word must not also be used for what a disk does.
#[test]
fn no_phrase_about_a_disk_calls_its_work_a_write() {
    let is_confusing = |(_, _, text): &(usize, Option<&str>, &str)| {
        let mut words = text.split(|it: char| !it.is_alphabetic());
        text.contains("disk") && words.any(|word| ["write", "writes"].contains(&word))
    };
    let [stage, later] = [english::STAGE, english::LATER].map(english::File::text);
    let scenarios = phrase_lines(&later).filter(|it| it.1.unwrap().starts_with(SCENARIO_PREFIX));
    let phrases = phrase_lines(&stage).chain(scenarios);
    let found: Vec<_> = phrases.filter(is_confusing).filter_map(|it| it.1).collect();
    assert_eq!(found, ["scenario.slow-disk.note.1"], "only these mean a client's writes");
}

#[test]
fn no_phrase_is_in_two_english_files() {
    let mut seen = BTreeSet::new();
    assert_eq!(Language::english().names().find(|name| !seen.insert(*name)), None);
}

#[test]
fn chinese_keeps_a_space_only_beside_other_scripts() {
    let chinese = Language::translation("goes_on = 现在 {s} 继续运行。").unwrap();
    assert_eq!(chinese.render(&phrase!("goes_on", s = "S1")), "现在 S1 继续运行。");
    assert_eq!(chinese.render(&phrase!("goes_on", s = "4 台服务器")), "现在 4 台服务器继续运行。");
    assert_eq!(chinese.render(&phrase!("goes_on", s = "领导者")), "现在领导者继续运行。");
}

#[test]
fn a_translation_falls_back_on_english() {
    let german = "# Deutsch\n\
                  vote.granted = {s} stimmt in Amtszeit {term} für {to}.\n\
                  list.and = {before} und {last}\n\
                  count.entries = {n} {n:Eintrag|Einträge}\n\
                  rule.one-vote-a-term = höchstens eine Stimme je Amtszeit\n";
    let german = Language::translation(german).unwrap();
    let check = |phrase: Phrase, expected: &str| assert_eq!(german.render(&phrase), expected);
    check(phrase!("vote.granted", s = "S1", to = "S2", term = 3u64), "S1 stimmt in Amtszeit 3 für S2.");
    check(phrase!("list", names = Slot::list(["a", "b", "c"])), "a, b und c");
    check(phrase!("count.entries", n = 1usize), "1 Eintrag");
    check(phrase!("count.entries", n = 0usize), "0 Einträge");
    check(
        phrase!("read.held", s = "S1", rule = Rule::OneVoteATerm),
        "S1 holds back a read: höchstens eine Stimme je Amtszeit.",
    );
    check(phrase!("goes_on", s = "S1"), "S1 resumes.");
}

#[test]
fn the_texts_of_tables_are_translated_by_their_keys() {
    let german =
        Language::translation("rule.step-down.name = Rücktritt\ncommand.GET.answer = den Wert").unwrap();
    let get = crate::store::Usage::of(b"GET").unwrap();
    let texts = [TableText::RuleName(Rule::StepDown), TableText::Answer(get), TableText::Summary(get)];
    assert_eq!(texts.map(|text| german.table_text(text)), ["Rücktritt", "den Wert", get.summary]);
    assert!(english_phrases().contains(&("command.GET".into(), get.summary.into())));
}

#[test]
fn errors_in_a_translation_name_their_line() {
    let check = |text: &str, expected: &str| {
        assert_eq!(Language::translation(text).unwrap_err().to_string(), expected);
    };
    check(
        "goes_on = {s} va.\nvote.granted = {s} vote pour {who}.",
        "line 2: vote.granted has no slot who, only s, term, to",
    );
    check("goes_of = {s} va.", "line 1: English has no phrase goes_of");
    check("rule.no-such-rule = rien", "line 1: English has no phrase rule.no-such-rule");
    check("\ngoes_on {s}", "line 2: expected: name = phrase");
    check("goes_on = {s va.", "line 1: a { without its }");
    check("goes_on = {} va.", "line 1: {} is not a slot: expected {name} or {name:one|many}");
    check("goes_on = {s:va}", "line 1: {s:va} lacks its second form: expected {s:one|many}");
    check("goes_on = 1\ngoes_on = 2", "line 2: goes_on is defined twice");
}

#[test]
fn a_scenario_is_translated_by_its_english_text() {
    let german = Language::translation("scenario.crash.title = Ein Absturz\ngoes_on = {s} läuft.").unwrap();
    assert_eq!(german.translate_scenario("A crashed leader"), "Ein Absturz");
    for other in ["One slow disk", "My own note"] {
        assert_eq!(german.translate_scenario(other), other);
    }
}

#[test]
fn a_translation_may_have_a_twin_that_english_lacks_but_no_unknown_phrase() {
    assert!(Language::translation("paper.goes_on = {s}").is_ok());
    assert!(Language::translation("voters.minority = Minderheit").is_err());
}
