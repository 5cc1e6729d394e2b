//! A script means the same as an opened file, as a link, and for the library, which `raftarium run` calls.

use std::fs;
use std::path::{Path, PathBuf};

use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};

use super::script_runner::{opened, opened_before_first_line, run_to_end};
use super::stage::enter;
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::lessons::subject;
use crate::features::runs::saved_run;
use crate::features::runs::state::RunsAction;
use crate::features::script::link::describe_wrong_lines;
use crate::features::script::state::ScriptAction;
use crate::features::story::notes;
use crate::listing::list_folder;
use crate::long_runs::sized;
use crate::model::action::{Action, OpenAction, SeekAction};
use crate::model::layout::Narrator;
use crate::model::msg::Msg;
use crate::recording::Recording;
use crate::script::run::{NoObserver, Report, run_case};
use crate::script::{Line, Script, parse_lines};

/// The spellings of the manual, each as a text and its replacement.
const SPELLINGS: [(&str, &str); 22] = [
    ("ms", " ms"),
    ("ms", "msec"),
    ("500ms", "0,5s"),
    ("S1 S2 |", "S1,S2 |"),
    (" - ", " "),
    (" -> ", " → "),
    ("=on", "=true"),
    ("=", " = "),
    ("%", " %"),
    (" commit=", " commitIndex="),
    (" role=", " is "),
    ("kill ", "crash "),
    ("start ", "restart "),
    ("run ", "wait "),
    ("expect ", "assert "),
    ("note ", "caption "),
    ("SSET", "SADD"),
    ("SDEL", "SREM"),
    ("SHAS", "SISMEMBER"),
    ("INCR", "INCRBY"),
    (" TTL ", " PX "),
    ("\"", "'"),
];

/// What a case has recorded, when it ends, its failed lines, and the number of broken invariants.
type Outcome = (Recording, Time, Option<String>, usize);

fn run_in_library(text: &str) -> Outcome {
    let script = Script::parse(text).unwrap();
    let mut report = Report::default();
    let (session, acts) = run_case(&script, &script.cases[0], &mut report, &mut NoObserver);
    let recording = Recording { setup: session.setup.clone(), acts: acts.into_iter().collect() };
    let failures = Vec::from_iter(report.failures.into_iter().map(|it| (it.error.line, it.error.message())));
    (recording, session.now(), describe_wrong_lines(&failures), session.scene().witness.violations().len())
}

fn read_outcome(model: &Model, failures: Option<String>) -> Outcome {
    let mut player = model.run().timeline.player().clone();
    player.seek(model.run().timeline.latest());
    (
        player.recording().clone(),
        model.run().timeline.latest(),
        failures,
        player.checked().witness.violations().len(),
    )
}

/// Checks a script with one case as a file, stopped before its first line, and as a link.
fn check_everywhere(text: &str) -> Outcome {
    let expected = run_in_library(text);
    let mut file = opened(text);
    for pass in ["opened", "stopped"] {
        run_to_end(&mut file);
        let outcome = read_outcome(&file, describe_wrong_lines(file.run().script_progress.failures()));
        assert!(
            outcome == expected,
            "{pass}: {:?} {:?}\n{text}",
            (outcome.1, outcome.2, outcome.3),
            statements(&file)
        );
        assert!(file.run().branches.all.is_empty(), "{text}");
        file = opened_before_first_line(text);
        update(&mut file, ScriptAction::Rest);
    }
    // A link's work is limited.
    if text.len() < 64 << 10 && file.run().timeline.player().timeline().last().0 < 100_000 {
        let mut link = new_model();
        update(&mut link, Msg::linked(format!("#script={}", utf8_percent_encode(text, NON_ALPHANUMERIC))));
        assert!(
            read_outcome(&link, link.place.screen.notice.clone().map(|it| it.text)) == expected,
            "{:?}\n{text}",
            link.place.screen.notice
        );
    }
    expected
}

/// Returns the lines in other spellings, and joins some of them. `salt` varies the choice.
fn respell(lines: &[String], salt: usize) -> String {
    let mut rows: Vec<String> = Vec::new();
    for (line, nth) in lines.iter().zip(salt..) {
        let mut others = Vec::from_iter(SPELLINGS.iter().map(|(usual, other)| line.replace(usual, other)));
        others.extend([
            line.to_uppercase(),
            line.to_lowercase(),
            format!("> {line}"),
            format!("{line} # why"),
        ]);
        others.retain(|other| other != line && parse_lines(other).ok() == parse_lines(line).ok());
        let row = others.get(nth % others.len().max(1)).filter(|_| parse_lines(line).is_ok()).unwrap_or(line);
        let join = |last: &String| {
            let joined = format!("{last}; {row}");
            let both: Vec<Line> = [parse_lines(last).ok()?, parse_lines(row).ok()?].concat();
            (nth % 3 > 0 && parse_lines(&joined) == Ok(both)).then_some(joined)
        };
        match rows.last().and_then(join) {
            Some(joined) => *rows.last_mut().unwrap() = joined,
            None => rows.push(row.clone()),
        }
    }
    rows.join("\r\n")
}

fn list_scripts(folder: &Path) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for path in list_folder(folder) {
        if path.is_dir() {
            paths.extend(list_scripts(&path));
        } else if path.extension().is_some_and(|it| it == "raft") {
            paths.push(path);
        }
    }
    paths
}

#[test]
fn our_scripts_mean_the_same_everywhere_in_any_spelling() {
    let paths = list_scripts(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/scripts"));
    assert!(paths.len() > 200);
    for (nth, path) in paths.iter().enumerate().step_by(sized(36, 1)) {
        let script = Script::parse(&fs::read_to_string(path).unwrap()).unwrap();
        for case in script.cases.iter().take(sized(1, usize::MAX)) {
            let mut sources = Vec::from_iter(case.lines.iter().map(|at| &script.lines[*at]));
            sources.dedup_by_key(|source| source.number);
            let lines = Vec::from_iter(sources.iter().map(|source| source.text.clone()));
            let plain = check_everywhere(&lines.join("\n"));
            assert!(check_everywhere(&respell(&lines, nth)) == plain, "{path:?}");
        }
    }
}

#[test]
fn each_statement_of_a_line_runs_once_and_fails_as_in_the_library() {
    for (text, statements, millis, failed_lines) in [
        ("cluster 5; INCR n; run 1s\nrun 1s; run 1s\nexpect reply 1", 1, 3_000, 0),
        ("kill S1, S2\nkill S1\nEXPECT REFUSED # it is off", 2, 0, 0),
        ("set timers=off\nrun until leader within 2s\nkill S1\nstep\nat 1s heal", 1, 2_000, 3),
        ("given S1 term=1 log=3\nexpect refused\nrun 1ms\nkill S9\nassert refused", 0, 1, 0),
        ("given S1 term=1 log=3\nrun 1ms", 0, 1, 1),
        ("restart S1\nexpect refused\nrestart S2", 0, 0, 1),
        ("set heartbeat=1ms\nrun 2s\nexpect sent RequestVote\nrun until not safe within 2s", 0, 4_000, 1),
    ] {
        let (recording, end, failures, _) = check_everywhere(text);
        let failures = failures.unwrap_or_default();
        assert_eq!(
            (recording.acts.len(), end.0 / 1_000, failures.lines().count()),
            (statements, millis, failed_lines),
            "{text}"
        );
        assert_eq!(text.contains("restart"), failures.contains("did you mean `kill S2; start S2`?"));
    }
}

#[test]
fn a_new_leader_is_awaited_however_the_old_one_goes() {
    for fault in ["kill S1", "partition S1 | S2 S3", "pause S1", "transfer S2"] {
        let text = format!(
            "timeout S1\nrun 99ms\n{fault}; wait until a new leader within 2 s\nexpect leader term>1"
        );
        assert_eq!(check_everywhere(&text).2, None);
    }
}

#[test]
fn a_file_with_captions_is_a_story_and_can_be_stepped_through() {
    let text = "run 400ms\ncaption First we wait\nkill S1\nkill S1\nexpect refused\nrun 1s\nnote \"Done\"\n";
    let model = opened(text);
    assert_eq!(model.page().layout().narrator, Some(Narrator::Notes));
    assert_eq!(
        (notes::slide(model.run()).text.as_deref(), model.run().timeline.now()),
        (Some("First we wait"), Time(400_000))
    );
    let mut model = opened_before_first_line(text);
    assert_eq!(
        (model.page().layout().narrator, model.run().timeline.latest()),
        (Some(Narrator::Script), Time(0))
    );
    for executed in [0, 1, 2, 2, 2, 2, 3] {
        update(&mut model, Action::GoToStop(Direction::Onward));
        assert_eq!(model.run().timeline.player().executed_statement_count(), executed);
        // A reload keeps only the lines and their count.
        model.run_mut().script_progress = Default::default();
    }
    assert_eq!(model.run().script.as_ref().unwrap().failed, None);
}

proptest::proptest! {
    #[test]
    fn no_branch_records_a_line_twice(moves in proptest::collection::vec((0..7u8, 0..100u64), 4..16)) {
        let lines = Vec::from_iter((1..=6).map(|n| format!("INCR n{n}\nrun 20ms\n")));
        let mut model = opened_before_first_line(&format!("timeout S1\n{}", lines.concat()));
        for (kind, percent) in moves {
            let msg = match kind {
                0..=2 => Action::Script(ScriptAction::Next),
                3 => Action::Seek(SeekAction::ToTime(Time(model.run().timeline.latest().0 * percent / 100))),
                4 => Action::Command(Command::Scripted(["heal", "run 30ms"][percent as usize % 2].into())),
                5 => Action::Branch(BranchAction::Open(percent as u32 % 2)),
                _ => Action::Script(ScriptAction::Stop),
            };
            update(&mut model, msg);
        }
        update(&mut model, ScriptAction::Rest);
        let runs = model.run().branches.all.iter().map(|branch| &*branch.run).chain([model.run().timeline.player().recording()]);
        let mut recorded = std::collections::BTreeSet::new();
        for run in runs {
            let writes = run.acts.iter().map(|act| act.statement.to_string()).filter(|it| it.starts_with("INCR"));
            let writes = Vec::from_iter(writes);
            assert!(writes.is_sorted_by(|one, next| one < next), "{writes:?}");
            recorded.extend(writes);
        }
        assert_eq!(recorded.len(), lines.len());
    }
}

#[test]
fn a_story_names_the_lines_of_its_script_that_failed() {
    let mut model = new_model();
    enter(&mut model, "kill S1");
    let text = Ok("note \"Look\"\nexpect leader\nstart S1".into());
    update(&mut model, OpenAction::Text { name: "mine".into(), text });
    let notice = model.place.screen.notice.unwrap().text;
    assert!(notice.contains("Line 2") && notice.contains("Line 3"), "{notice}");
}

#[test]
fn a_script_goes_on_in_the_branch_that_the_visitor_has_begun() {
    let mut model = opened_before_first_line("run 1ms\nrun 1ms\nkill S1\nexpect S2 state=running\n");
    update(&mut model, ScriptAction::Next);
    enter(&mut model, "kill S2");
    update(&mut model, ScriptAction::Rest);
    assert_eq!(
        (statements(&model).join("; "), model.run().script_progress.failures().len()),
        ("kill S2; kill S1".into(), 1)
    );
}

#[test]
fn all_wrong_lines_are_named_with_the_spelling_that_works() {
    let text = "SET x 1\nrun until committed\nisolate leader\nkill S9";
    let mut link = new_model();
    update(&mut link, Msg::linked(format!("#script={}", utf8_percent_encode(text, NON_ALPHANUMERIC))));
    for model in [opened(text), link] {
        let notice = model.place.screen.notice.unwrap().text;
        for part in ["Line 2", "reply OK", "Line 3", "`partition leader`", "Line 4", "S9"] {
            assert!(notice.contains(part), "{notice}");
        }
    }
}

#[test]
fn a_script_names_the_subjects_of_its_stops_and_its_saved_run_keeps_them() {
    let file =
        opened("# Subject 2: logs\n# Subject 3: ring\nnote \"a\"\nrun 1s\nnote \"b\"\nrun 1s\nnote \"c\"");
    for mut model in [opened(&saved_run::write(file.run())), file] {
        let has_logs = [1, 2, 3].map(|stop| {
            notes::go_to_number(model.run_mut(), stop);
            subject::of(&model.page()).has_logs
        });
        assert_eq!(has_logs, [false, true, false]);
        assert_eq!(saved_run::write(model.run()).matches("# Subject").count(), 2);
    }
}

#[test]
fn a_file_with_wrong_lines_can_be_corrected_and_opened() {
    let mut model = opened("kill S1\nkill S9");
    assert_eq!(model.place.screen.script_draft.as_ref().unwrap().text, "kill S1\nkill S9");
    let edit = RunsAction::EditDraft(Some("kill S1\nkill S2".into()));
    update(&mut model, edit);
    let draft = model.place.screen.script_draft.clone().unwrap();
    update(&mut model, OpenAction::File { name: draft.name, text: Ok(draft.text) });
    assert_eq!(statements(&model), ["kill S1", "kill S2"]);
    assert!(model.place.screen.script_draft.is_none());
}
