//! Checks that each goal means what its text says, by trying runs that the author didn't write.

mod closing_sentences;
mod dead_ends;
mod transcript;

use std::collections::BTreeSet;
use std::path::Path;

use raftarium::script::line::Claim;
use raftarium::script::{Line, parse_line};
use raftarium_cli::cli::lesson::{lists, read};
use raftarium_course::lesson::attempt::{Assignment, Attempt};
use raftarium_course::lesson::check::each_task;
use raftarium_course::lesson::course::Course;
use raftarium_course::lesson::means::{fit_write, needs_action_buttons, parse_lines};
use raftarium_narration::story::{Action, offer};
use raftarium_sim::sim::settings::{Setting, Settings};
use raftarium_sim::sim::statement::Statement;
use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use crate::long_runs::sized;

/// The ways to beat par that are right: the task, the first words of the statements that they may use, and the reason.
const RIGHT_SHORTCUTS: &[(&str, &str, &str)] = &[
    ("depose-without-a-crash", "cut, hold, link", "one follower that doesn't hear S1 starts an election"),
    (
        "do-it-twice",
        "INCR, remove, reconfigure",
        "a leader that leaves doesn't answer, so the client asks again",
    ),
    (
        "leave-one-behind",
        "cut, hold, partition, timeout, SET, INCR, c2: SET",
        "new leaders' empty entries count too",
    ),
    (
        "lose-an-uncommitted-write",
        "timeout, heal, settle",
        "the new leader's first message replaces the entry",
    ),
    (
        "lose-what-was-committed",
        "timeout, settle, heal, start",
        "S5's first, hopeless election needs no delivery",
    ),
    ("make-logs-differ", "SET, timeout", "the logs really differ until S1 hears from the new leader"),
];

/// The tasks that a first press on *Write* can spoil, each with the words of its text that give the order.
const ORDERED_TASKS: &[(&str, &str)] = &[
    ("01-one-server: S1 state=crashed last=2", "Crash the leader, S1. Then sell"),
    ("leave-one-behind", "The order matters"),
    ("make-logs-differ", "The order matters"),
    ("outlive-two", "The order matters"),
    ("read-the-past", "The order matters"),
    ("stale-lease", "The order matters"),
    ("unknown-and-impossible", "The order matters"),
];

/// Runs that do what their task's text asks in another way than the solution, and must solve it.
const RIGHT_RUNS: &[(&str, &str)] = &[
    ("18-in-the-wild: c1 write x=1 OK", "disk S1 usual; disk S2 usual; run 6s"),
    ("18-in-the-wild: S1 commit>=50 term<=40", "set prevote=on; run 3s; run 3s"),
    ("18-in-the-wild: S1 commit>=50 term<=40", "set stickiness=on; run 3s; run 3s"),
    ("lose-an-uncommitted-write", "timeout S2; settle; heal; timeout S3; settle"),
    ("lose-an-uncommitted-write", "timeout S2; timeout S2; heal; settle"),
];

/// Runs that contradict their task's text, and must not solve it.
const WRONG_RUNS: &[(&str, &str)] = &[
    ("01-one-server: S1 holds x=1", "INCR x; SET y 5; run 1s"),
    ("01-one-server: S1 state=crashed last=2", "kill S1; DECR x; SET y 5; run 3s"),
    ("07-partitions: c2 write x=C OK", "c3: SET x C @S3; c2: SET y 1 @S3; run 1s"),
    ("17-handing-over: leader S2", "transfer S3; run 200ms; transfer S2; run 200ms"),
    ("18-in-the-wild: S1 commit>=50 term<=40", "set duplicate=100%; run 2s; run 2s; run 2s; run 2s; run 2s"),
    ("18-in-the-wild: S1 commit>=50 term<=40", "set checkquorum=on; run 5s; run 5s; run 5s; run 5s"),
    (
        "18-in-the-wild: c1 write x=1 OK",
        "set timers=off; timeout S1; run 2s; timeout c1; run 1s; timeout c1; run 3s",
    ),
    (
        "18-in-the-wild: c1 write x=1 OK",
        "cut c1 - S1; cut c1 - S2; cut c1 - S3; disk S1 usual; disk S2 usual; c2: SET y 1; run 3s",
    ),
    ("commit-alone", "SET x 1; run 100ms; hold AppendEntries; timeout S2; run 3s"),
    ("commit-alone", "cut S1 -> c1; partition S1 | S2 S3; SET x 1 @S1; run 1s; SET y 2 @S3; run 1s"),
    ("commit-alone", "partition S1 | S2 S3; run 1s; SET x 1 @S1; run 1s"),
    ("grow-to-five", "disk S2 fails; add S4; run 500ms; add S5; run 500ms"),
    ("keep-the-leader", "set timers=off; set election-timeout=10s timers=on; run 4s"),
    ("leave-one-behind", "partition S1 S2 | S3; INCR x; INCR x; INCR x; UNWATCH; run 1s"),
    ("lose-an-uncommitted-write", "SET x 2 @S1; settle; heal; timeout S2; settle"),
    ("make-logs-differ", "snapshot S2; SET x 1; settle; partition S1 | S2 S3; timeout S2; settle"),
    (
        "outlive-two",
        "partition S1 S2 | S3 S4 S5; run 1s; SET x 2 @leader; run until reply OK; run 100ms; kill S1; kill S2",
    ),
    ("outlive-two", "kill S1; kill S2; INCR x; SET y 1; run 3s"),
    ("split-a-vote", "timeout S1; run 100ms"),
    (
        "stale-lease",
        "disk S2 forgets; cut S1 - S3; SET x 2; run until reply OK; kill S1; kill S2; start S2; GET x; run 3s",
    ),
    ("stop-the-service", "kill S1; kill S2; kill S3; kill S4; kill S5; SET x 2; run 1s"),
    ("stop-the-service", "run 60ms; kill S1; kill S2; run 20ms; SET x 2; run 3s"),
    ("unknown-and-impossible", "cut c1 -> S1; SET x 1 @S1; c2: SET y 1; run 600ms"),
    ("unknown-and-impossible", "SET x 1; run 200ms; kill S1; SET x 1 @S1; run 2s"),
    (
        "unknown-and-impossible",
        "partition S1 | S2 S3; c2: SET y 1 @S1; run 50ms; cut c1 -> S1; SET x 1 @S1; run 2s",
    ),
    ("vote-twice", "disk S2 forgets; timeout S1; settle S1 S2; kill S2; start S2; timeout S3; settle S2 S3"),
];

/// The statements of random runs. `$` stands for any server, `#` for the first unused name, and `%` for a partition.
const STATEMENTS: &str = "kill $; start $; wipe $; pause $; resume $; timeout $; timeout $; timeout c1; beat $; sync $; \
    clock $ 10%; disk $ forgets; disk $ fails; disk $ 1s; partition %; partition %; cut $ -> $; cut $ - $; cut $ -> c1; \
    cut c1 -> $; heal; link $ - $ latency=400ms; hold -> $; hold $ -> $; hold AppendEntries; release; drop $ -> $; \
    deliver $ -> $; duplicate $ -> $; delay $ -> $ 1s; settle; settle; settle $ $; transfer $; add #; remove $; demote $; \
    reconfigure $ $; snapshot $; SET x 1; SET x 2; SET x 2 @$; c2: SET y 1; GET x; GET x @$; DEL x; INCR visits; \
    set timers=off; set election-timeout=10s; set prevote=on; set stickiness=on; set checkquorum=on; set loss=100%; \
    break majority-elects";
const WAITS: [&str; 3] = ["run 20ms", "run 200ms", "run 600ms"];
const LAST_WAIT: &str = "run 1500ms";

/// A lesson's task or a challenge, as the learner finds it.
struct Exercise<'a> {
    /// A challenge's id, or a lesson's folder and the task's first goal.
    name: String,
    /// The file that has its text.
    text: &'a str,
    /// What the learner reads once the goal is reached.
    closing: &'a str,
    assignment: Assignment<'a>,
    start: Attempt<'a>,
}

fn each_exercise(mut visit: impl FnMut(&Exercise)) {
    let files = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    let (course, faults) = Course::read(&files, &lists());
    assert_eq!(faults, []);
    each_task(&course, |stage, task, challenge| {
        let folder = task.solution.file.split('/').next().unwrap();
        let name = challenge.map_or(format!("{folder}: {}", task.goals[0].said.text), |it| it.id.clone());
        let assignment = task.assignment(challenge);
        let text = &files[&*task.text.file];
        let closing = task.explanation.as_ref().map_or("", |it| &it.text);
        visit(&Exercise { name, text, closing, assignment, start: stage.begin_attempt(assignment).unwrap() });
    });
}

fn parse_run(text: &str) -> Vec<Line> {
    text.split("; ").map(|line| parse_line(line).expect(line).unwrap()).collect()
}

fn print_run(run: &[Line]) -> String {
    Vec::from_iter(run.iter().map(Line::to_string)).join("; ")
}

fn solves(start: &Attempt, run: &[Line]) -> bool {
    let mut attempt = start.clone();
    run.iter().for_each(|line| attempt.play(line));
    attempt.is_solved
}

/// Removes each line without which a run still shows the same.
fn shorten(mut run: Vec<Line>, still_shows: impl Fn(&[Line]) -> bool) -> Vec<Line> {
    for position in (0..run.len()).rev() {
        let line = run.remove(position);
        if !still_shows(&run) {
            run.insert(position, line);
        }
    }
    run
}

fn pick(random: &mut Pcg32, count: usize) -> usize {
    random.next_u32() as usize % count
}

impl<'a> Exercise<'a> {
    fn has_timers(&self) -> bool {
        self.start.checked.cluster.settings.timers
    }

    /// Returns the solution without its expectations and notes.
    fn solution(&self) -> Vec<Line> {
        let is_played = |line: &Line| !matches!(line, Line::Expect(_) | Line::Act(Statement::Note(_)));
        parse_lines(self.assignment.solution).filter(is_played).collect()
    }

    /// Counts a run's actions. While the timers are off, a wait counts too, because it does the work of `settle`.
    fn count_actions(&self, run: &[Line]) -> usize {
        run.iter().filter(|line| matches!(line, Line::Act(_)) || !self.has_timers()).count()
    }

    fn par(&self) -> usize {
        self.assignment.challenge.map_or_else(|| self.count_actions(&self.solution()), |it| it.par)
    }

    /// Returns the start with all rules on, and with sessions and checked reads; `None` unless the goal is to break a guarantee.
    fn mend(&self) -> Option<Attempt<'a>> {
        self.assignment.goals.iter().find(|goal| matches!(goal.condition.claim, Claim::Violated(_)))?;
        let mut mended = self.start.clone();
        let rules = mended.checked.cluster.rules.broken().collect();
        let settings = vec![Setting::Sessions(true), Setting::Reads(Settings::default().reads)];
        for statement in [Statement::Mend(rules), Statement::Set(settings)] {
            mended.checked.act(&statement).unwrap();
        }
        Some(mended)
    }

    /// Returns a random one of the statements that the task allows, or else a wait.
    fn draw_line(&self, random: &mut Pcg32, statements: &str) -> Line {
        let servers = Vec::from_iter(self.start.checked.cluster.machines.keys().map(ToString::to_string));
        let templates = Vec::from_iter(statements.split("; "));
        for _ in 0..100 {
            let mut names = servers.clone();
            names.rotate_left(pick(random, servers.len()));
            names.insert(1 + pick(random, servers.len()), "|".into());
            let mut text =
                templates[pick(random, templates.len())].replace(" %", &format!(" {}", names.join(" ")));
            text = text.replace('#', &format!("S{}", servers.len() + 1));
            while text.contains('$') {
                text = text.replacen('$', &servers[pick(random, servers.len())], 1);
            }
            if let Ok(Some(Line::Act(statement))) = parse_line(&text)
                && self.assignment.check_allowed(&statement).is_ok()
            {
                return Line::Act(statement);
            }
        }
        draw_wait(random)
    }

    /// Returns a run of at most `max` actions. Half of all runs are variations of the solution, because pure chance
    /// rarely gets near a goal that takes many actions.
    fn draw_run(&self, random: &mut Pcg32, max: usize) -> Vec<Line> {
        let mut run = if pick(random, 2) == 0 { self.solution() } else { Vec::new() };
        let additions = if run.is_empty() { max } else { pick(random, 3) };
        for _ in 0..additions {
            run.insert(pick(random, run.len() + 1), self.draw_line(random, STATEMENTS));
        }
        for _ in 0..pick(random, 3) {
            run.insert(pick(random, run.len() + 1), draw_wait(random));
        }
        while self.count_actions(&run) > max {
            run.remove(pick(random, run.len()));
        }
        if self.has_timers() {
            run.extend(parse_run(LAST_WAIT));
        }
        run
    }

    fn is_right_shortcut(&self, run: &[Line]) -> bool {
        let Some((_, words, _)) = RIGHT_SHORTCUTS.iter().find(|(name, ..)| *name == self.name) else {
            return false;
        };
        let is_listed = |line: &Line| words.split(", ").any(|word| line.to_string().starts_with(word));
        run.iter().filter(|line| matches!(line, Line::Act(_))).all(is_listed)
    }
}

fn draw_wait(random: &mut Pcg32) -> Line {
    parse_run(WAITS[pick(random, WAITS.len())]).remove(0)
}

#[test]
fn random_runs_neither_beat_par_nor_break_a_guarantee_without_the_broken_rule() {
    let mut findings = BTreeSet::new();
    let count = sized(40, 1500);
    each_exercise(|exercise| {
        let Exercise { name, start, .. } = exercise;
        let mended = exercise.mend();
        let mut tried = BTreeSet::new();
        for seed in 0..count {
            let mut random = Pcg32::seed_from_u64(seed);
            if let Some(max) = exercise.par().checked_sub(1) {
                let run = exercise.draw_run(&mut random, max);
                if tried.insert(print_run(&run)) && solves(start, &run) {
                    let run = shorten(run, |run| solves(start, run));
                    if !exercise.is_right_shortcut(&run) {
                        findings.insert(format!("{name}, below par: {}", print_run(&run)));
                    }
                }
            }
            if let Some(mended) = &mended {
                let run = exercise.draw_run(&mut random, exercise.par() + 2);
                if solves(mended, &run) {
                    let run = shorten(run, |run| solves(mended, run));
                    findings.insert(format!("{name}, though mended: {}", print_run(&run)));
                }
            }
        }
    });
    assert!(findings.is_empty(), "{findings:#?}");
}

#[test]
fn the_solution_still_wins_after_a_press_on_write_unless_the_text_gives_the_order() {
    let mut spoiled = BTreeSet::new();
    each_exercise(|exercise| {
        let Exercise { name, text, assignment, start, .. } = exercise;
        if !needs_action_buttons(assignment.solution) {
            return;
        }
        let mut write = offer(&start.checked.cluster, Action::Write);
        fit_write(&mut write, assignment.solution, assignment.challenge.is_some());
        for watching in ["run 0ms", if exercise.has_timers() { "run 600ms" } else { "settle" }] {
            let mut attempt = start.clone();
            let lines = write.statements.iter().cloned().map(Line::Act);
            lines.chain(parse_run(watching)).for_each(|line| attempt.play(&line));
            if attempt.find_missed_goal().is_some() {
                let order = ORDERED_TASKS.iter().find(|(listed, _)| listed == name);
                assert!(order.is_none_or(|(_, words)| text.contains(words)), "{name}: {order:?}");
                spoiled.insert(name.clone());
            }
        }
    });
    assert_eq!(spoiled, ORDERED_TASKS.iter().map(|(name, _)| name.to_string()).collect());
}

#[test]
fn runs_that_do_what_the_text_asks_reach_the_goal() {
    let mut tried = 0;
    each_exercise(|exercise| {
        for (name, run) in RIGHT_RUNS.iter().filter(|(name, _)| *name == exercise.name) {
            assert!(solves(&exercise.start, &parse_run(run)), "{name}: {run}");
            tried += 1;
        }
    });
    assert_eq!(tried, RIGHT_RUNS.len());
}

#[test]
fn runs_that_contradict_the_text_are_refused_or_miss_the_goal() {
    let mut tried = 0;
    each_exercise(|exercise| {
        for (name, run) in WRONG_RUNS.iter().filter(|(name, _)| *name == exercise.name) {
            let lines = parse_run(run);
            let is_refused =
                |line: &Line| matches!(line, Line::Act(it) if exercise.assignment.check_allowed(it).is_err());
            assert!(lines.iter().any(is_refused) || !solves(&exercise.start, &lines), "{name}: {run}");
            tried += 1;
        }
    });
    assert_eq!(tried, WRONG_RUNS.len());
}
