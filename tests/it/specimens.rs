//! Tests that everything saved by earlier releases still opens, and that the core's version changes when it plays
//! differently. See `tests/specimens/README.md`.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::invocation::{raftarium, text};
use raftarium::raft::Time;
use raftarium_course::lesson::parcel;
use raftarium_sim::recording::link::{Link, MARK};
use raftarium_sim::recording::{CORE, Player, Recording};

use crate::listing::list_folder;

/// The prefix of files that the app saves.
const SAVED_FILE_PREFIX: &str = "# A run of Raftarium, left at ";

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/specimens")
}

/// Returns the name (without extension) and content of each file in a specimen folder, sorted by name.
fn files(name: &str) -> Vec<(String, String)> {
    assert!(folder().join(name).is_dir(), "there are no specimens in {name}");
    let mut files: Vec<(String, String)> = list_folder(folder().join(name))
        .map(|path| {
            let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
            (name, fs::read_to_string(&path).expect("a text"))
        })
        .collect();
    files.sort();
    files
}

/// Returns the runs that the page kept in the browser, by name.
fn browser_saved_runs() -> Vec<(String, String)> {
    let storage = fs::read_to_string(folder().join("browser.json")).expect("a specimen");
    let storage: Value = serde_json::from_str(&storage).expect("JSON");
    let items = storage["localStorage"].as_object().expect("what was kept");
    let runs = items.iter().filter_map(|(key, text)| Some((key.strip_prefix("raftarium.run.")?, text)));
    runs.map(|(name, text)| (name.to_owned(), text.as_str().expect("a text").to_owned())).collect()
}

/// Returns the recordings of a saved run: the open one, and those of its other branches.
fn branches(text: &str) -> Vec<(Recording, Time)> {
    let mut scripts = vec![text.to_owned()];
    for line in text.lines() {
        match line.strip_prefix("#| ") {
            Some(line) => {
                let script = scripts.last_mut().expect("there is one");
                script.push_str(line);
                script.push('\n');
            }
            None if line.starts_with("# Branch ") && !line.contains(", open: ") => {
                scripts.push(String::new())
            }
            None => {}
        }
    }
    scripts.iter().map(|script| read_stored(script)).collect()
}

fn read_stored(script: &str) -> (Recording, Time) {
    let (recording, end, _) = Recording::from_stored(script).expect("a recording");
    (recording, end)
}

/// Plays a recording to its end, ignoring statements that the current core refuses.
fn play(name: &str, recording: Recording, end: Time) {
    let mut player = Player::open(recording).unwrap_or_else(|refused| panic!("{name}: {refused}"));
    player.run_to(end);
    assert_eq!(player.now(), end, "{name}");
    assert!(!player.events().is_empty(), "{name}: something happens in it");
}

/// Describes a link's options in the format of its specimen file.
fn describe_link_options(link: &Link) -> String {
    let Link { run, options, view, .. } = link;
    let flags = [
        ("playing", options.playing),
        ("embedded", options.embedded),
        ("presenting", options.presenting),
        ("without the console", options.without_console),
    ];
    let mut words = vec![run.open.now.to_string()];
    words.extend(flags.into_iter().filter(|(_, on)| *on).map(|(word, _)| word.to_owned()));
    words.extend((!options.locks.is_empty()).then(|| format!("locked {}", options.locks.print())));
    words.extend(view.seen.map(|(from, span)| format!("seen {from}+{span}")));
    words.extend(view.slowed.map(|slowed| format!("slowed {slowed}")));
    words.extend(view.told.map(|event| format!("told {event}")));
    words.extend(view.selected.as_ref().map(|selected| format!("selected {selected}")));
    words.join(", ")
}

#[test]
fn links_open() {
    let files = files("links");
    assert!(files.len() >= 30, "{}", files.len());
    for (name, text) in files {
        let mut lines = text.lines();
        let fragment = lines.next().and_then(|line| line.strip_prefix("# Link ")).expect("a link");
        let opens = lines.next().and_then(|line| line.strip_prefix("# Opens at ")).expect("how it opens");
        let link = Link::decode(fragment).unwrap_or_else(|why| panic!("{name}: {why}"));
        assert!(fragment.starts_with(MARK));
        assert_eq!(describe_link_options(&link), opens, "{name}");
        let recorded = read_stored(&text);
        assert!(
            (&link.run.open.recording, link.run.open.end) == (&recorded.0, recorded.1),
            "{name}: it holds another run"
        );
        play(&name, link.run.open.recording, link.run.open.end);
    }
}

#[test]
fn a_lesson_in_a_link_opens() {
    let link = fs::read_to_string(folder().join("own-lesson.txt")).expect("a specimen");
    let files = parcel::decode(&link).expect("a link").expect("a lesson");
    let texts: Vec<&String> = files.values().filter(|text| !text.is_empty()).collect();
    assert!(
        texts[0].starts_with("---\ntitle: One leader\n") && texts[0].ends_with("leader S1\n```\n"),
        "{texts:?}"
    );
}

#[test]
fn saved_runs_open_with_all_their_branches() {
    let (files, kept) = (files("runs"), browser_saved_runs());
    assert!(!files.is_empty() && kept.len() >= 3);
    let mut max = 0;
    for (name, text) in files.iter().chain(&kept) {
        let branches = branches(text);
        let first = text.lines().next().expect("a line");
        let count =
            first.strip_prefix(SAVED_FILE_PREFIX).and_then(|line| line.rsplit(' ').nth(1)).expect("a number");
        assert_eq!(branches[0].0.acts.len().to_string(), *count, "{name}");
        let heads = text.lines().filter(|line| line.starts_with("# Branch ")).count();
        assert_eq!(branches.len(), heads.max(1), "{name}");
        max = max.max(branches.len());
        branches.into_iter().for_each(|(recording, end)| play(name, recording, end));
    }
    assert!(max >= 3, "one has branches");
}

#[test]
fn old_result_codes_verify_or_report_a_version_mismatch() {
    let codes = fs::read_to_string(folder().join("codes.txt")).expect("a specimen");
    let codes: Vec<&str> = codes.lines().collect();
    let output = raftarium(&[&["verify"], &codes[..]].concat(), "");
    let lines = text(&output.stdout);
    assert_eq!((lines.lines().count(), codes.len()), (26, 26), "{lines}");
    for line in lines.lines() {
        assert!(
            line.contains(": the goal is reached, ") || line.contains(": made with another version"),
            "{line}"
        );
    }
}

#[test]
fn the_result_code_of_every_challenge_of_616182f5_is_valid() {
    let codes = fs::read_to_string(folder().join("616182f5/codes.txt")).expect("a specimen");
    let output = raftarium(&["verify", "-"], codes);
    let lines = text(&output.stdout);
    assert_eq!(lines.matches(": the goal is reached, ").count(), 27, "{lines}");
    assert!(output.status.success());
}

#[test]
fn a_class_of_616182f5_keeps_its_marks() {
    let temporary = tempfile::tempdir().expect("a folder");
    let saved = temporary.path().join("marks.csv");
    let class = folder().join("616182f5/class.csv");
    let arguments = ["verify", class.to_str().expect("a name"), "--marks", saved.to_str().expect("a name")];
    raftarium(&[&arguments[..], &["--student-column", "Name", "--student-column", "Email"]].concat(), "");
    let today = fs::read_to_string(saved).expect("the marks");
    let earlier = fs::read_to_string(folder().join("616182f5/marks.csv")).expect("a specimen");
    assert_eq!(today.lines().count(), earlier.lines().count(), "{today}");
    for (row, earlier_row) in today.lines().zip(earlier.lines()) {
        // The last column has remarks, which may be reworded.
        let (marks, _) = earlier_row.rsplit_once(',').expect("several columns");
        assert!(row.starts_with(marks), "{row}");
    }
}

#[test]
fn hand_ins_keep_their_students_and_their_solutions() {
    let temporary = tempfile::tempdir().expect("a folder");
    let saved = temporary.path().join("marks.csv");
    let hand_ins = fs::read_to_string(folder().join("hand-ins.txt")).expect("a specimen");
    assert!(
        raftarium(&["verify", "-", "--marks", saved.to_str().expect("a name")], hand_ins).status.success()
    );
    let marks = fs::read_to_string(saved).expect("the marks");
    let rows: Vec<Vec<&str>> = marks.lines().skip(1).map(|row| row.split(',').take(3).collect()).collect();
    assert_eq!(rows, [["José Ruiz", "1", "1"], ["Wei Wang", "1", "0"], ["Wei Wang", "0", "1"]]);
}

#[test]
fn a_lesson_keeps_its_mark_in_a_hand_in_and_as_a_bare_code() {
    let temporary = tempfile::tempdir().expect("a folder");
    let saved = temporary.path().join("marks.csv");
    let codes = fs::read_to_string(folder().join("lessons/codes.txt")).expect("a specimen");
    let output = raftarium(&["verify", "-", "--marks", saved.to_str().expect("a name")], codes);
    assert!(
        output.status.success() && text(&output.stdout).starts_with("lesson:02-leader-election: finished")
    );
    let marks = fs::read_to_string(saved).expect("the marks");
    let rows: Vec<Vec<&str>> = marks.lines().skip(1).map(|row| row.split(',').take(3).collect()).collect();
    assert_eq!(rows, [["Ana Núñez", "1", "0"], ["Code 2", "1", "0"]]);
}

#[test]
fn old_histories_keep_their_verdicts() {
    let histories = files("histories");
    assert!(histories.len() >= 2);
    for (name, _) in histories {
        let path = folder().join("histories").join(format!("{name}.json"));
        let output = raftarium(&["linearize", path.to_str().expect("a name")], "");
        let expected = if name.starts_with("stale") { Some(1) } else { Some(0) };
        assert_eq!(output.status.code(), expected, "{name}: {}", text(&output.stdout));
    }
}

/// Returns a digest of a whole replay, covering each state change and its time.
fn replay_digest(recording: Recording, end: Time) -> u64 {
    let mut player = Player::open(recording).expect("it opened before");
    let (mut latest, mut hash) = (player.digest(), 0xcbf2_9ce4_8422_2325_u64);
    while player.next_at().is_some_and(|at| at <= end) && player.step() {
        let digest = player.digest();
        if digest != latest {
            latest = digest;
            for number in [player.now().0, digest.number()] {
                let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
                hash = number.to_le_bytes().into_iter().fold(hash, step);
            }
        }
    }
    hash
}

/// Returns each specimen's digest under the current core, by name.
fn current_digests() -> BTreeMap<String, String> {
    let mut played = BTreeMap::new();
    let mut play = |name: String, (recording, end): (Recording, Time)| {
        played.insert(name, format!("{:016x}", replay_digest(recording, end)));
    };
    for (name, text) in files("links") {
        play(format!("links/{name}"), read_stored(&text));
    }
    for (folder, runs) in [("runs", files("runs")), ("browser", browser_saved_runs())] {
        for (name, text) in runs {
            for (index, branch) in branches(&text).into_iter().enumerate() {
                play(format!("{folder}/{}-{index}", name.replace(' ', "-")), branch);
            }
        }
    }
    played
}

/// What to do when specimens play differently.
const VERSION_BUMP_HINT: &str = "Raise CORE in crates/sim/src/recording/origin.rs by one, then run `UPDATE=1 cargo test --test it specimens`.";

/// `played.txt` holds the digests for each core version, and those for the current version must match. `UPDATE=1` adds
/// digests but never changes existing ones.
#[test]
fn a_changed_replay_requires_a_new_core_version() {
    let path = folder().join("played.txt");
    let text = fs::read_to_string(&path).unwrap_or_default();
    let mut known: BTreeMap<u32, BTreeMap<&str, &str>> = BTreeMap::new();
    for line in text.lines().filter(|line| !line.starts_with('#')) {
        let [core, name, digest] = line.split(' ').collect::<Vec<_>>()[..] else {
            panic!("played.txt: {line}")
        };
        let twice = known.entry(core.parse().expect("a version")).or_default().insert(name, digest);
        assert_eq!(twice, None, "played.txt has two lines for {name} in core {core}");
    }
    let (today, played) = (known.remove(&CORE).unwrap_or_default(), current_digests());
    let differ: Vec<&str> = today
        .iter()
        .filter(|(name, digest)| played.get(**name).map(String::as_str) != Some(**digest))
        .map(|(name, _)| *name)
        .collect();
    assert!(differ.is_empty(), "these play differently than in core {CORE}: {differ:?}. {VERSION_BUMP_HINT}");
    let earlier: Vec<u32> = known.into_keys().collect();
    assert_eq!(earlier, (1..CORE).collect::<Vec<_>>(), "every earlier version has lines, and no later one");

    let new: Vec<_> = played.iter().filter(|(name, _)| !today.contains_key(name.as_str())).collect();
    if std::env::var_os("UPDATE").is_some() {
        let mut text = text;
        new.iter().for_each(|(name, digest)| {
            writeln!(text, "{CORE} {name} {digest}").expect("a text takes everything")
        });
        fs::write(path, text).expect("it can be written");
    } else {
        assert!(
            new.is_empty(),
            "core {CORE} has no lines yet for {new:?}: run `UPDATE=1 cargo test --test it specimens`"
        );
    }
}
