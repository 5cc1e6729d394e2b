//! Reads, links and plays the whole course, and checks that errors in a lesson are reported.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use raftarium_cli::cli::lesson::lists;
use raftarium_cli::cli::verify::challenges;
use raftarium_course::lesson::check::{
    check, find_guessable_answers, find_redundant_statements, find_unclear_wording, try_attempts,
};
use raftarium_course::lesson::code::Code;
use raftarium_course::lesson::course::{Course, Files};
use raftarium_course::lesson::read::Part;
use raftarium_course::lesson::{Fault, Passage, Stage};
use raftarium_sim::slices::finish;

use crate::invocation::{raftarium, text};
use crate::listing::list_folder;
use crate::long_runs::{is_long_run, sized};

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons")
}

fn files() -> Files {
    let mut files = Files::new();
    let mut folders = vec![folder()];
    while let Some(folder_now) = folders.pop() {
        for path in list_folder(folder_now) {
            if path.is_dir() {
                folders.push(path);
            } else {
                let name = path.strip_prefix(folder()).unwrap().display().to_string().replace('\\', "/");
                files.insert(name, fs::read_to_string(path).unwrap());
            }
        }
    }
    files
}

fn format_faults(faults: &[Fault]) -> String {
    faults.iter().map(|fault| format!("\n{fault}")).collect()
}

#[test]
fn every_link_section_and_word_exists() {
    let (_, faults) = Course::read(&files(), &lists());
    assert!(faults.is_empty(), "{}", format_faults(&faults));
}

#[test]
fn every_script_runs_every_answer_is_right_and_every_goal_is_reached() {
    let faults = check(&Course::read(&files(), &lists()).0);
    assert!(faults.is_empty(), "{}", format_faults(&faults));
}

#[test]
fn no_solution_has_a_redundant_statement() {
    let warnings = find_redundant_statements(&Course::read(&files(), &lists()).0);
    assert!(warnings.is_empty(), "{}", format_faults(&warnings));
}

#[test]
fn no_habit_of_guessing_beats_chance_by_more_than_eight_points() {
    let warnings = find_guessable_answers(&Course::read(&files(), &lists()).0);
    assert!(warnings.is_empty(), "{}", format_faults(&warnings));
}

#[test]
fn every_question_of_the_course_stands_without_its_prose() {
    let warnings = find_unclear_wording(&Course::read(&files(), &lists()).0);
    assert!(warnings.is_empty(), "{}", format_faults(&warnings));
}

#[test]
fn a_question_that_leans_on_the_prose_and_a_reason_that_begins_with_yes_give_warnings() {
    let warnings = |question: &str, why: &str| {
        let (before, rest) = LESSON.split_once("```ask\n").unwrap();
        let options = rest.split_once('\n').unwrap().1.replacen('\n', &format!("\n  why: {why}\n"), 1);
        let files = [("a/lesson.md".to_owned(), format!("{before}```ask\n{question}\n{options}"))].into();
        format_faults(&find_unclear_wording(&Course::read(&files, &lists()).0))
    };
    assert_eq!(warnings("S1 commits an entry. Who has the entry at that moment?", "No server objects."), "");
    assert!(
        warnings("At that very moment, who leads?", "S1 won.").contains("\"that very\" refers to the prose")
    );
    assert!(warnings("Then S1 crashes. Who leads?", "S2 won.").contains("\"then\" refers to the prose"));
    assert!(warnings("Does S1 lead?", "Yes! S1 won.").contains("\"Yes\" may follow the opposite answer"));
}

#[test]
fn a_pattern_in_many_questions_gives_a_warning() {
    let warnings = |count: usize| {
        let files = (0..count).map(|nth| (format!("a{nth}/lesson.md"), LESSON.to_owned())).collect();
        format_faults(&find_guessable_answers(&Course::read(&files, &lists()).0))
    };
    assert_eq!(warnings(3), "");
    let found = warnings(4);
    assert_eq!(found.trim().lines().count(), 3, "{found}");
    for habit in ["the longest option", "an option that doesn't say no", "the first option"] {
        assert!(found.contains(&format!("{habit} answers 100% of 4 questions")), "{found}");
    }
}

#[test]
fn an_option_that_stands_out_gives_a_warning_and_no_failure() {
    let draft = tempfile::tempdir().unwrap();
    for (option, warning) in [
        ("No: too few", "only some options give a reason"),
        ("The others wait until S1 is back", "one option has 3 characters"),
    ] {
        fs::write(draft.path().join("lesson.md"), LESSON.replace("] No", &format!("] {option}"))).unwrap();
        let output = raftarium(&["lesson", "check", draft.path().to_str().unwrap()], "");
        assert!(
            text(&output.stdout).contains(&format!(":16: warning: {warning}")),
            "{}",
            text(&output.stdout)
        );
        assert!(output.status.success());
    }
}

#[test]
fn no_attempt_ends_without_a_true_remark() {
    let (mut course, _) = Course::read(&files(), &lists());
    if !is_long_run() {
        course.lessons.truncate(1);
        course.challenges.truncate(1);
    }
    let attempts = try_attempts(&course);
    assert!(attempts.warnings.is_empty(), "{}", format_faults(&attempts.warnings));
    assert!(attempts.accepted.min(attempts.solvable) > sized(0, 100), "{attempts}");
    assert!(attempts.too_late > 10 || !is_long_run(), "{attempts}");
}

#[test]
fn an_order_that_ends_without_a_reason_gives_a_warning() {
    let warnings = |goal: &str| {
        let task = LESSON
            .replace("kill S1\nrun 1s", "kill S1\nrun 1s\nstart S1\nrun 1s")
            .replace("S1 state=running", &format!("{goal}\ngoal: S1 state=crashed\ngoal: reply 1"))
            .replace("```solution\nstart S1", "```solution\nkill S1\nINCR x\nrun 2s");
        let (course, faults) = Course::read(&Files::from([("a/lesson.md".to_owned(), task)]), &lists());
        assert_eq!((faults, check(&course)), (vec![], vec![]));
        format_faults(&try_attempts(&course).warnings)
    };
    assert_eq!(warnings("S1 last=1"), "");
    assert!(warnings("not S1 last>1").contains("after `INCR x`, `kill S1`"), "{}", warnings("not S1 last>1"));
}

/// Regression test: one crash used to solve this challenge, because the goal was checked before a new leader could be
/// elected.
#[test]
fn one_crash_does_not_solve_the_silence_challenge() {
    let (course, _) = Course::read(&files(), &lists());
    let sheet = course.challenges.iter().find(|sheet| sheet.challenge.id == "stop-the-service").unwrap();
    let grade = |actions: &str| {
        let mut stage = Stage::default();
        assert_eq!(stage.play(&sheet.challenge.start), []);
        let before = stage.acts().len();
        assert_eq!(stage.play(&Passage { text: actions.into(), ..sheet.task.solution.clone() }), []);
        sheet.challenge.grade(&stage.acts()[before..], stage.now())
    };
    assert!(grade("kill S1\nSET x 2").is_err());
    assert!(grade("kill S1\nkill S2\nSET x 2\nrun 3s").is_err());
    assert!(grade("kill S1\nkill S4\nkill S5\nSET x 2\nrun 3s").is_ok(), "the leader and any two will do");
}

#[test]
fn each_lesson_ends_with_two_questions_and_a_challenge() {
    let (course, _) = Course::read(&files(), &lists());
    assert!(course.lessons.len() >= 16 && course.challenges.len() >= 20 && course.misconceptions.len() >= 25);
    for lesson in &course.lessons {
        assert!((5..=10).contains(&lesson.minutes), "{}", lesson.id);
        let silent = lesson.steps.iter().find(|step| step.notes.is_empty() || step.time.is_none());
        assert!(silent.is_none(), "{}: {:?} has no notes", lesson.id, silent.map(|step| &step.id));
        let last: Vec<&Part> = lesson.steps.iter().rev().take(3).map(|step| &step.part).collect();
        assert!(matches!(last[..], [Part::Challenge(_), Part::Ask(_), Part::Ask(_)]), "{}", lesson.id);
        for ask in lesson
            .steps
            .iter()
            .filter_map(|step| if let Part::Ask(ask) = &step.part { Some(ask) } else { None })
        {
            let unexplained = ask.choices.iter().find(|choice| choice.why.is_none());
            assert!(unexplained.is_none(), "{}: {:?}", lesson.id, unexplained);
        }
    }
}

#[test]
fn the_command_line_knows_every_challenge() {
    let built_in: BTreeSet<String> = challenges().map(|(name, _)| format!("challenges/{name}.md")).collect();
    let all: BTreeSet<String> = files().into_keys().filter(|name| name.starts_with("challenges/")).collect();
    assert_eq!(built_in, all);
}

#[test]
fn the_code_of_every_solution_is_verified() {
    let (course, _) = Course::read(&files(), &lists());
    let mut codes = Vec::new();
    for sheet in &course.challenges {
        let mut stage = Stage::default();
        assert_eq!(stage.play(&sheet.challenge.start), []);
        let before = stage.acts().len();
        stage.allow_violations();
        assert_eq!(stage.play(&sheet.task.solution), []);
        codes.push(Code::new(&sheet.challenge, &stage.acts()[before..], stage.now()).print());
    }
    let from_excel = format!("\u{feff}name;code\r\nRené;{}", codes[0]);
    assert!(raftarium(&["verify", "-"], from_excel).status.success());
    let mut arguments = vec!["verify"];
    arguments.extend(codes.iter().map(String::as_str));
    let output = raftarium(&arguments, "");
    let lines = text(&output.stdout);
    assert_eq!(
        lines.lines().filter(|line| line.contains("the goal is reached")).count(),
        codes.len(),
        "{lines}"
    );
    assert_eq!(output.status.code(), Some(0));
    let output = raftarium(&["verify", &codes[0][..codes[0].len() - 3], "no-such.AAAA"], "");
    assert_eq!(text(&output.stdout).lines().filter(|line| line.starts_with("refused: ")).count(), 2);
    assert_eq!(output.status.code(), Some(1));
}

/// A valid lesson. Tests alter parts of it to provoke errors.
const LESSON: &str = "---
title: A lesson
minutes: 5
question: What happens?
---

## A leader

One server leads (§5.1).

```show
run until leader S1
```

```ask
S1 crashes. Is there another leader after a second?
- [x] Yes
  when: leader
- [ ] No
  when: not leader
  why: Two of three are a majority.
```

```reveal
kill S1
run 1s
```

## Back

It comes back (§5.2).

```do
Start S1.
goal: S1 state=running
hint: `start S1`
```

```solution
start S1
```
";

fn check_altered(from: &str, to: &str, line: usize, expected: &str) {
    assert!(LESSON.contains(from), "{from}");
    let files = Files::from([("a/lesson.md".to_owned(), LESSON.replacen(from, to, 1))]);
    let (course, mut faults) = Course::read(&files, &lists());
    faults.extend(check(&course));
    let is_reported = faults.iter().any(|fault| fault.line == line && fault.message.contains(expected));
    assert!(is_reported, "{from} -> {to}:{}", format_faults(&faults));
}

#[test]
fn errors_are_reported_with_their_line() {
    let files = Files::from([("a/lesson.md".to_owned(), LESSON.to_owned())]);
    let (course, faults) = Course::read(&files, &lists());
    assert_eq!((faults, check(&course)), (vec![], vec![]));
    check_altered("minutes: 5", "minutes: soon", 3, "expected a whole number from 1 to 60");
    check_altered("title: A lesson\n", "", 1, "lacks `title`");
    check_altered("minutes: 5", "minutes: 5\nauthor: me", 4, "unknown key `author`");
    check_altered("(§5.1)", "", 7, "expected a source");
    check_altered("(§5.1)", "(§5.9)", 9, "there is no section 5.9 in the paper");
    check_altered("(§5.1)", "(Figure 77)", 9, "there is no Figure 77");
    check_altered("(§5.1)", "(§5, D 6.9)", 9, "there is no section 6.9 in the dissertation");
    check_altered("server", "[server](glossary:server)", 9, "there is no glossary:server");
    check_altered("server", "[server](server.html)", 9, "expected https://");
    check_altered("server", "<b>server</b>", 9, "expected no HTML");
    check_altered("## Back", "### Back", 29, "expected no heading but `##`");
    check_altered("```show", "```shwo", 11, "unknown directive `shwo`");
    check_altered("leader S1", "leader S9", 12, "unknown server S9");
    check_altered("leader S1", "laeder S1", 12, "laeder");
    check_altered(
        "```show\nrun until leader S1\n```",
        "```show first.raft\n```",
        11,
        "there is no script a/first.raft",
    );
    check_altered("server", "[server](scenario:fire)", 9, "there is no scenario:fire");
    check_altered("- [x] Yes", "by: hand\n- [x] Yes", 17, "expected `by: server`");
    check_altered("Start S1.", "dial: loss 5%", 34, "at least two values");
    check_altered("Start S1.", "dial: loss 5% much", 34, "much");
    check_altered("[x]", "[ ]", 16, "one of them right");
    check_altered("  when: leader\n", "", 17, "expected `  when: CONDITION`");
    check_altered("  when: leader\n", "  when: sent RequestVote\n", 18, "expected a condition that lasts");
    check_altered("  when: leader\n", "  when: S1 role=leader\n", 18, "the right answer is not what happens");
    check_altered("  when: not leader\n", "  when: S1 state=crashed\n", 19, "it is what happens");
    check_altered("  why:", "  who:", 21, "`misconception:` or `why:`");
    check_altered("```reveal\nkill S1\nrun 1s\n```\n", "", 16, "expected a block ```reveal");
    check_altered("kill S1\nrun 1s", "kill S1\nkill S1", 26, "refused");
    check_altered("goal: S1 state=running", "goal: S2 state=running", 35, "before anything was done");
    check_altered("goal: S1 state=running", "goal: S1 role=leader", 35, "does not reach the goal");
    check_altered("Start S1.", "only: kill", 40, "is to be solved without `start S1`");
    check_altered("hint: `start S1`\n", "", 34, "expected `hint: …`");
    check_altered("start S1\n```\n", "start S1\n", 39, "has no end");
    check_altered(
        "## Back",
        "```notes soon\nSay it.\n```\n\n## Back",
        29,
        "the step's duration in class, such as 90s",
    );
}

#[test]
fn a_redundant_solution_statement_gives_a_warning() {
    let read = |text: String| Course::read(&Files::from([("a/lesson.md".to_owned(), text)]), &lists()).0;
    assert_eq!(find_redundant_statements(&read(LESSON.into())), []);
    let padded = LESSON.replace("```solution\nstart S1", "```solution\nkill S2\nstart S1");
    assert_ne!(padded, LESSON);
    let warnings = find_redundant_statements(&read(padded));
    assert_eq!(warnings.len(), 1, "{}", format_faults(&warnings));
    assert_eq!(warnings[0].line, 40);
    assert!(warnings[0].message.contains("without `kill S2`"), "{}", warnings[0]);
}

#[test]
fn step_ids_and_lesson_order_can_be_set_explicitly() {
    let renamed =
        LESSON.replace("## Back", "## Home again {#back}").replace("[x] Yes", "[x] [Yes](lesson:b#back)");
    let files = Files::from([
        ("a/lesson.md".to_owned(), LESSON.replace("minutes: 5", "minutes: 5\nplace: 2\nfor: builders")),
        ("b/lesson.md".to_owned(), renamed.replace("minutes: 5", "minutes: 5\nplace: 1")),
    ]);
    let (course, faults) = Course::read(&files, &lists());
    assert_eq!(faults, []);
    let order: Vec<(&str, bool)> =
        course.lessons.iter().map(|lesson| (&*lesson.id, lesson.for_builders)).collect();
    assert_eq!(order, [("b", false), ("a", true)]);
    let step = &course.lessons[0].steps[1];
    assert_eq!((&*step.id, &*step.title.text), ("back", "Home again"));
    check_altered("minutes: 5", "minutes: 5\nfor: everyone", 4, "expected builders");
}

#[test]
fn at_least_twenty_questions_can_be_answered_by_pointing_or_typing() {
    let (course, _) = Course::read(&files(), &lists());
    let files = raftarium_course::lesson::json::files(&course);
    let count = |by: &str| -> usize {
        files.iter().map(|(_, text)| text.matches(&format!("\"by\":\"{by}\"")).count()).sum()
    };
    assert!(count("server") >= 5 && count("server") + count("number") >= 20);
}

/// A code from an earlier release is graded against that release's edition of the challenge.
#[test]
fn codes_are_judged_by_the_edition_for_which_they_were_made() {
    let (course, _) = Course::read(&files(), &lists());
    assert!(course.earlier_editions.len() >= 2);
    let read = |file: &str| fs::read_to_string(folder().join("../tests/specimens").join(file)).unwrap();
    let codes =
        ["codes.txt", "616182f5/codes.txt", "1884b4c1/codes.txt", "4f921505/codes.txt"].map(read).concat();
    for edition in &course.earlier_editions {
        let id = &edition.challenge.id;
        let mut codes = codes.lines().filter_map(|line| Code::read(line).ok());
        let code = codes.find(|code| code.is_for(&edition.challenge)).expect(id);
        assert_eq!(course.challenge_of(&code), Ok(&edition.challenge));
        assert!(finish(code.confirm(&edition.challenge)).is_ok(), "{id}");
        let today = course.challenges.iter().find(|sheet| sheet.challenge.id == *id).unwrap();
        assert!(!code.is_for(&today.challenge), "{id}");
    }
}

#[test]
fn the_example_in_the_tutorial_is_a_lesson() {
    let tutorial = fs::read_to_string(folder().join("../docs/first-lesson.md")).unwrap();
    let lesson = tutorial.split("````markdown\n").nth(1).unwrap().split("````").next().unwrap();
    let (course, faults) = Course::read(
        &files().into_iter().chain([("first/lesson.md".to_owned(), lesson.to_owned())]).collect(),
        &lists(),
    );
    assert!(faults.is_empty(), "{}", format_faults(&faults));
    let first = course.lessons.iter().find(|lesson| lesson.id == "first").unwrap();
    assert_eq!(raftarium_course::lesson::check::lesson(first), []);
}

#[test]
fn the_command_line_checks_and_builds() {
    let lessons = folder();
    let draft = tempfile::tempdir().unwrap();
    let lesson = "---\ntitle: Mine\nminutes: 5\nquestion: Who leads?\n---\n\n## A step\n\nS1 leads (§5.2).\n\n\
                  ```show\ncluster 3\nrun until leader S1\n```\n";
    fs::write(draft.path().join("lesson.md"), lesson).unwrap();
    let checked = sized(draft.path(), &lessons);
    let output = raftarium(&["lesson", "check", checked.to_str().unwrap()], "");
    assert_eq!(output.status.code(), Some(0), "{}", text(&output.stdout));
    let missing = raftarium(&["lesson", "check", "no/such/folder"], "");
    assert_eq!(missing.status.code(), Some(2));
    assert!(text(&missing.stderr).contains("cannot be read"));
    let index: serde_json::Value = serde_json::from_str(&crate::lesson_pages::FILES["index.json"]).unwrap();
    assert_eq!(index["lessons"].as_array().unwrap().len(), Course::read(&files(), &lists()).0.lessons.len());
}

#[test]
fn html_in_a_draft_stays_text() {
    let html = raftarium_course::lesson::markdown::html("a <b>c", &str::to_owned);
    assert_eq!(html, "<p>a &lt;b&gt;c</p>\n");
}
