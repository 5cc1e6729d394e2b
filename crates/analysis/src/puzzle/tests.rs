//! Tests the answers against known tables, and their runs on the real core.

mod reading;
mod worlds;

use super::practice::Dice;
use super::*;
use crate::long_runs::sized;
use crate::script::{self, Script, run::NoObserver};
use crate::slices::{finish, run_slice};

fn solve(text: &str) -> Solution {
    Solution::of(Table::read(text).unwrap())
}

#[test]
fn the_future_begins_after_a_term_that_left_no_entry() {
    let solution = solve("1 2 / 1 2 / 1 2 / 1 / 1 3");
    assert_eq!(solution.answers()[0].verdict, "These logs can happen, but not by term 3.");
    assert_eq!(solution.chapters(Run::Loss(0)).unwrap()[1].title, "Term 5");
    assert!(solution.script(Run::Election(4)).unwrap().contains("given S5 term=4 "));
    assert_eq!([Run::Loss(0), Run::Election(4)].map(|run| solution.confirm(run)), [Ok(()), Ok(())]);
}

#[test]
fn each_verdict_is_given() {
    for (text, reason) in [
        ("1 _ 2 / 1 / 1", ("gap", None)),
        ("1 3 2 / 1 / 1", ("term-falls", None)),
        ("1 1 3 / 1 2 3 / 1", ("log-matching", Some(3))),
        ("1 2 / 1 1 2 / 1", ("two-leaders", Some(2))),
        ("1 2 / 1 3 / 4", ("no-votes", Some(4))),
    ] {
        assert_eq!(solve(text).past.reason(), Some(reason), "{text}");
    }
    assert_eq!(solve("1 2 / 1 3 / 1").answers()[0].verdict, "These logs can happen.");
    assert_eq!(
        solve("1 2 / 1 4 4 / 1 2 3 3").answers()[0].verdict,
        "These logs can happen, but not by term 4."
    );
    assert_eq!(solve("1 1 / 1 2 / ?").answers().len(), 1);
}

#[test]
fn an_entry_that_every_winner_has_can_still_be_lost() {
    let solution = solve("1 2 5 / 1 3 / 1 2 2 4 / 1 / 1 2 5");
    assert!(solution.table.electable().iter().all(|server| solution.table.logs[*server][1] == 2));
    assert_eq!(solution.safety.as_ref().unwrap().fate_of(&[1, 2]), Fate::CanBeLost);
    assert_eq!(solution.confirm(Run::Loss(0)), Ok(()));
}

#[test]
fn an_entry_is_safe_if_the_logs_that_outvote_its_rival_differ_only_later() {
    let safety = solve("1 1 4 4 / 1 1 / 1 2 / 1 1 3 3 / 1 1 4 4").safety.unwrap();
    assert_eq!((safety.safe, safety.undecided), (vec![1, 1], None));
}

#[test]
fn a_run_of_a_wrong_answer_is_not_confirmed() {
    let mut solution = solve("1 2 / 1 3 / 4");
    let Past::NoVotes(earlier, failed) = solution.past else { panic!() };
    solution.past = Past::Possible([earlier, vec![failed]].concat());
    assert!(solution.confirm(Run::Past).is_err());
}

fn confirm_random_tables(count: usize, max_terms: usize) {
    let (mut dice, mut runs) = (Dice(1), 0);
    for nth in 0..count {
        let (servers, terms) = (2 + nth % 6, 2 + dice.below(max_terms - 1));
        let mut table = Table::of(dice.play_terms(servers, terms, nth % 2 == 0));
        table.logs.iter_mut().for_each(|log| log.truncate(table::MAX_ENTRIES));
        table.down.extend((nth % 5 == 0).then(|| dice.below(servers)));
        let solution = Solution::of(table);
        for (_, run) in solution.answers().into_iter().flat_map(|answer| answer.runs) {
            assert_eq!(solution.confirm(run), Ok(()), "{run:?} of {}", solution.table.to_link());
            runs += 1;
        }
    }
    assert!(runs > 4 * count, "{runs}");
}

#[test]
fn the_core_confirms_every_run() {
    confirm_random_tables(sized(18, 70), 8);
}

#[test]
#[ignore = "slow; `cargo xtask long-runs` runs it"]
fn the_core_confirms_every_run_of_large_tables() {
    confirm_random_tables(300, table::MAX_TERM);
}

#[test]
fn the_logs_of_random_runs_can_happen() {
    let (mut dice, mut conflicts) = (Dice(2), 0);
    for seed in 0..sized(30, 90) {
        let servers = [3, 5, 7][seed % 3];
        let mut text = format!(
            "cluster {servers}\nseed {seed}\nset max-batch=1 loss=15% latency=5..60ms duplicate=10%\n"
        );
        for _ in 0..14 {
            let one = name(dice.below(servers));
            let others: Vec<String> = (0..servers).map(name).filter(|it| *it != one).collect();
            let faults = [
                format!("kill {one}\nstart {one}"),
                format!("partition {}", others.join(" ")),
                format!("timeout {one}"),
                "heal".into(),
            ];
            text += &format!(
                "{}\nSET x 1 @leader\nrun {}ms\ntimeout c1\n",
                faults[dice.below(4)],
                30 + dice.below(150)
            );
        }
        let script = Script::parse(&text).unwrap();
        let mut logs = FinalLogs(Vec::new());
        script::run(&script, &mut logs);
        let logs = logs.0;
        conflicts +=
            usize::from(logs.iter().any(|a| logs.iter().any(|b| !a.starts_with(b) && !b.starts_with(a))));
        assert!(matches!(Solution::of(Table::of(logs.clone())).past, Past::Possible(_)), "{logs:?}");
    }
    assert!(conflicts > sized(0, 3), "{conflicts}");
}

struct FinalLogs(Vec<Log>);

impl script::run::Observer for FinalLogs {
    fn ended(&mut self, _: Option<&str>, checked: &crate::check::CheckedCluster) {
        let logs = checked.cluster.machines.values().map(|machine| &machine.disk.durable.log);
        self.0 = logs.map(|log| log.iter().map(|(_, entry)| entry.term.0 as usize).collect()).collect();
    }
}

#[test]
fn a_leader_that_has_written_nothing_could_replace_a_safe_entry() {
    assert_eq!(solve("1 / 1 / -").safety.unwrap().safe, [1]);
    let script = Script::parse(include_str!("../../../../tests/scripts/silent-leader.raft")).unwrap();
    assert!(script::run(&script, &mut NoObserver).is_fine());
}

#[test]
fn a_wrong_guess_is_shown_failing() {
    let headings = include_str!("../../../../lessons/misconceptions.md")
        .to_lowercase()
        .replace(' ', "-")
        .replace('\'', "");
    for number in 1..=30 {
        let puzzle = Puzzle::numbered(number);
        let guesses: Vec<Guess> = match puzzle.question {
            Question::Happen => vec![Guess::Happens(true), Guess::Happens(false)],
            Question::Elect => {
                (0..32).map(|set| Guess::Electable(prefixes::members(set).collect())).collect()
            }
            Question::Safe => (0..=puzzle.solution.table.width()).map(Guess::Safe).collect(),
        };
        let (right, wrong): (Vec<_>, Vec<_>) =
            guesses.iter().partition(|it| puzzle.judge(Some(it)).judgement.unwrap().0);
        assert_eq!(right, [&puzzle.right_guess()]);
        for guess in wrong {
            let Feedback { answer, misconception, .. } = puzzle.judge(Some(guess));
            assert!(headings.contains(&format!("##-{}\n", misconception.unwrap())), "{misconception:?}");
            match (guess, right[0], answer.runs.first().map(|(_, run)| *run)) {
                (Guess::Electable(picked), Guess::Electable(winners), Some(Run::Election(server))) => {
                    assert_ne!(picked.contains(&server), winners.contains(&server));
                }
                (Guess::Safe(said), Guess::Safe(safe), Some(run)) => {
                    assert_eq!(said > safe, run == Run::Loss(0))
                }
                (Guess::Happens(_), _, Some(Run::Past)) => {}
                other => panic!("{other:?}"),
            }
        }
    }
}

#[test]
fn the_core_refuses_every_flaw() {
    let (mut dice, mut reasons) = (Dice(4), std::collections::BTreeSet::new());
    for nth in 0..sized(120, 400) {
        let log = |_| {
            let mut log: Log =
                (0..1 + dice.below(5)).map(|_| dice.below(5) + usize::from(nth % 4 > 0)).collect();
            if nth % 4 > 1 {
                log.sort_unstable();
            }
            log.push(5);
            log
        };
        let solution = Solution::of(Table::of((0..2 + nth % 5).map(log).collect()));
        if matches!(solution.past, Past::Flawed(_)) {
            reasons.extend(solution.past.reason().map(|(id, _)| id));
            assert_eq!(solution.confirm(Run::Past), Ok(()), "{}", solution.table.to_link());
        }
    }
    assert_eq!(reasons.len(), 4);
}

#[test]
fn answers_give_their_reasons_in_the_authors_labels() {
    let says = |answer: &Answer, words: &str| {
        let text: String = answer.text.iter().map(ToString::to_string).collect();
        assert!(text.contains(words), "{text}");
    };
    let solution = solve("(a) 1 2 4 / (b) 1 2 / (c) 1 2 / (d) 1 / (e) 1 3 down");
    says(&solution.answers()[2], "Every server has entry 1");
    says(&solution.answers()[2], "once (e) restarts");
    assert!(!solution.script(Run::Loss(0)).unwrap().contains("(e)"));
    says(&solve("P1 1 1 / P2 1 1 / P3 1").answers()[2], "P3 lacks it");
    says(
        &solve("1 2 / 1 4 4 / 1 2 3 3").answers()[0],
        "The leader of term 4 must have been elected with the log 1.",
    );
    let answer = Puzzle::numbered(1).judge(Some(&Guess::Electable(vec![2, 3]))).answer;
    says(&answer, "S4 needs 3 votes, but S1, S2 and S3 have newer logs.S1 can win");
}

#[test]
fn a_long_search_pauses() {
    let table = Table::read("1 2 5 9 12 / 1 3 7 14 / 1 4 8 11 / 1 6 10 / 1 2 13 / 1 3 15 / 16").unwrap();
    assert_eq!(run_slice(std::pin::pin!(Solution::search(table))), None);
    assert!(run_slice(std::pin::pin!(Solution::search(solve("1 2 / 1 3 / 1").table))).is_some());
}
