//! Checks that every script under `tests/scripts/` passes, and that the page says nothing false.

use std::collections::BTreeSet;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};

use raftarium::script::run::NoObserver;
use raftarium::script::{Script, parse_line, run};
use raftarium_narration::diagram::audit::check_labels;
use raftarium_narration::story::audit;

use crate::listing::list_folder;
use crate::long_runs::{is_long_run, sized};

/// All scripts, those in folders too, in order.
pub fn scripts() -> Vec<(String, String)> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/scripts");
    let mut folders = vec![root.clone()];
    let mut files: Vec<PathBuf> = Vec::new();
    while let Some(folder) = folders.pop() {
        for path in list_folder(&folder) {
            if path.is_dir() { folders.push(path) } else { files.push(path) }
        }
    }
    files.sort();
    let named = |path: &PathBuf| {
        let name = path.strip_prefix(&root).unwrap().display().to_string();
        (name, fs::read_to_string(path).unwrap())
    };
    files.iter().filter(|path| path.extension().is_some_and(|end| end == "raft")).map(named).collect()
}

/// Returns a script's failures as the command line prints them.
fn faults(name: &str, text: &str) -> Vec<String> {
    let script = match Script::parse(text) {
        Ok(script) => script,
        Err(unreadable) => return vec![unreadable.explain(name)],
    };
    let report = run(&script, &mut NoObserver);
    let failures = report.failures.iter().map(|failure| failure.explain(name));
    let mut faults: Vec<String> = failures.chain(report.violations.iter().map(|v| v.explain(name))).collect();
    if report.passed == 0 {
        faults.push(format!("{name} expects nothing"));
    }
    faults
}

#[test]
fn every_script_passes() {
    let faults: Vec<String> = scripts().iter().flat_map(|(name, text)| faults(name, text)).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn every_script_begins_with_a_summary() {
    for (name, text) in scripts() {
        assert!(text.starts_with("# "), "{name} does not say what it is about");
    }
}

#[test]
fn every_script_line_round_trips() {
    for (name, text) in scripts() {
        for line in text.lines().filter_map(|line| parse_line(line).unwrap()) {
            assert_eq!(parse_line(&line.to_string()), Ok(Some(line)), "{name}");
        }
    }
}

/// The keys of the phrases that visits have shown.
type Shown = BTreeSet<&'static str>;

/// Plays a visit for each seed, and prints each result, so that one run shows all false sentences.
fn play_visits(seeds: Range<u64>, play: fn(u64, &mut Shown) -> Result<audit::Played, String>) -> Shown {
    let mut shown = Shown::new();
    let mut failed = Vec::new();
    for seed in seeds {
        let checked = play(seed, &mut shown).and_then(|played| check_labels(&played));
        println!("visit {seed}: {}", checked.as_ref().err().map_or("ok", String::as_str));
        failed.extend(checked.is_err().then_some(seed));
    }
    assert!(failed.is_empty(), "something false was said in the visits {failed:?}");
    shown
}

/// Plays random visits, and checks that they reach the situations that are hardest to describe.
fn audit_visits(seeds: Range<u64>) {
    let shown = play_visits(seeds, audit::play);
    let wanted = [
        "card.topples",
        "card.ignored",
        "card.add.done",
        "card.heal.elected",
        "idea.split.two",
        "story.deadlock",
        "story.discards",
        "story.gone",
        "story.held",
        "story.joint",
        "story.loss.all",
        "story.no_entry",
        "story.votes.split",
    ];
    for name in wanted.into_iter().filter(|_| is_long_run()) {
        assert!(shown.contains(name), "no visit showed {name}");
    }
}

// Only the first of each pair of tests is in `long-runs --part`.
#[test]
fn nothing_false_is_said_in_random_visits() {
    audit_visits(0..sized(1, 400));
}

#[test]
fn nothing_false_is_said_in_further_visits() {
    audit_visits(400..sized(401, 1_200));
}

#[test]
#[ignore = "a sitting takes minutes without optimisation"]
fn nothing_false_is_said_in_long_sittings() {
    play_visits(0..2, audit::play_sitting);
}

#[test]
#[ignore = "a sitting takes minutes without optimisation"]
fn nothing_false_is_said_in_further_sittings() {
    play_visits(2..12, audit::play_sitting);
}

#[test]
fn nothing_false_is_said_about_learners_stuck_disks_held_messages_or_mended_rules() {
    let shown = play_visits(0..sized(2, 100), audit::play_with_episodes);
    let wanted = ["story.behind", "story.sends.disk", "story.too_few.voters", "story.unnoticed"];
    for name in wanted.into_iter().filter(|_| is_long_run()) {
        assert!(shown.contains(name), "no visit showed {name}");
    }
}
