//! Checks that what a learner reads at a task's goal is true of their run, whichever way they took.

use std::collections::{BTreeMap, BTreeSet};

use raftarium::raft::note::{Note, SteppedDown};
use raftarium::raft::{Index, ServerId, Term};
use raftarium::script::Line;
use raftarium_sim::sim::event::{EventDetail, Outcome};
use raftarium_sim::sim::statement::Statement;
use rand_core::SeedableRng;
use rand_pcg::Pcg32;

use super::transcript::Transcript;
use super::{Exercise, LAST_WAIT, STATEMENTS, draw_wait, each_exercise, parse_run, pick, print_run, shorten};
use crate::long_runs::sized;

/// Requests that could stand in for the one that a task is about, and the faults that keep their answers apart.
const DECOYS: &str = "SET x 1; SET x 1 @$; SET y 2 @$; c2: SET x 2 @$; c3: SET y 1; INCR x; DECR x; GET x @$; UNWATCH; \
    cut $ -> c1; cut c1 -> $; timeout c1; kill $; start $; timeout $; heal; settle; add # learner";

/// A task, some words of its closing sentence, and whether that sentence is true of a run.
type Closing = (&'static str, &'static str, fn(&Transcript) -> bool);

const CLOSINGS: &[Closing] = &[
    ("01-one-server: S1 holds x=1", "did what you asked and said OK", |run| {
        run.find_confirmed("SET x 1").is_some()
    }),
    ("01-one-server: S1 state=crashed last=2", "chose a new leader and sold the seat", |run| {
        let sale = run.find_confirmed("SET x 0");
        !run.elections.is_empty() && sale.is_some_and(|sale| run.find_in_log(1, sale).is_none())
    }),
    ("02-leader-election: leader S4", "S4 opened a new term and won its votes", |run| has_won(run, 4, false)),
    ("03-split-votes: leader S5", "S5 opened a new term", |run| has_won(run, 5, false)),
    ("04-heartbeats: S1 role=follower term>=2", "heard of a higher term", |run| {
        run.has_note(1, |note| matches!(note, Note::Follows { term: Term(2..), .. }))
    }),
    ("07-partitions: c2 write x=C OK", "Bob's entry is committed", |run| {
        let mut writes = run.confirmed_writes().filter(|it| it.command.to_string() == "SET x C");
        writes.any(|write| write.key.0 == 2 && !run.applied_indexes(write).is_empty())
    }),
    ("09-election-restriction: leader", "only a server with `x` could win", |run| {
        run.elections.iter().any(|election| election.server != ServerId(3))
    }),
    ("11-crash-and-disk: S2 applied>=2", "S2 applied its log from the start", |run| {
        run.applications.iter().any(|it| (it.server, it.index) == (ServerId(2), Index(1)))
    }),
    ("13-reads: S1 commit>=3", "just because somebody was curious", |run| {
        run.requests.iter().any(|it| it.command.reads_only() && !run.applied_indexes(it).is_empty())
    }),
    ("15-membership: S4 role=follower commit>=3", "That took two entries", |run| has_learned_first(run, 4)),
    ("16-pre-vote: S2 applied>=2", "S1 noticed the silence and stepped down", |run| {
        run.has_note(1, |note| matches!(note, Note::SteppedDown { why: SteppedDown::NoQuorum, .. }))
    }),
    ("17-handing-over: leader S2", "as soon as TimeoutNow arrived", |run| has_won(run, 2, true)),
    ("18-in-the-wild: c1 write x=1 OK", "The cure is faster disks", |run| {
        run.confirmed_writes().any(|write| write.key == (1, 1))
    }),
    ("break-the-restriction", "A server that lacked a committed entry became the leader", |run| {
        run.entries_that_a_leader_lacked().next().is_some()
    }),
    ("bug-of-2015", "reproduced a bug", |run| {
        let changes = run.notes().filter_map(|(_, _, note)| match note {
            Note::Configured { configuration, .. } => Some(&configuration.voters),
            _ => None,
        });
        run.entries_that_a_leader_lacked().next().is_some() && BTreeSet::from_iter(changes).len() >= 2
    }),
    ("commit-alone", "The client was told OK, and the new leader lacks the write", |run| {
        run.confirmed_writes().any(|write| {
            let mut later =
                run.elections.iter().filter(|it| write.end.as_ref().is_some_and(|end| end.0 < it.at));
            later.any(|election| run.find_in_log(election.server.0, write).is_none())
        })
    }),
    ("depose-without-a-crash", "It saw a higher term, and followed", |run| {
        run.has_note(1, |note| {
            matches!(note, Note::SteppedDown { was: "leader", why: SteppedDown::HigherTerm })
        }) && run.has_note(1, |note| matches!(note, Note::Follows { .. }))
    }),
    ("do-it-twice", "One click, carried out more than once", |run| {
        run.requests.iter().any(|it| !it.command.reads_only() && run.applied_indexes(it).len() > 1)
    }),
    ("elect-s3", "S3 asked for votes in a new term", |run| has_won(run, 3, false)),
    ("everybody-wins", "each with only its own vote", |run| {
        let Some(term) = run.term_with_two_leaders() else { return false };
        let mut winners = run.elections.iter().filter(|election| election.term == term);
        // A vote that is given after the election hasn't helped to win it.
        winners.all(|it| {
            let has_helped =
                |to: &BTreeMap<ServerId, usize>| to.get(&it.server).is_some_and(|at| *at < it.at);
            run.votes(term).iter().all(|(voter, to)| *voter == it.server || !has_helped(to))
        })
    }),
    ("grow-to-five", "learned the log first, and only then got its vote", |run| {
        has_learned_first(run, 4) && has_learned_first(run, 5)
    }),
    ("hand-over", "A handover takes one message and one round of votes", |run| has_won(run, 3, true)),
    ("keep-the-leader", "The cable is still broken, but S1 has kept its job", |run| {
        !run.has_statement(|it| matches!(it, Statement::Heal(_))) && !has_stepped_down(run, 1)
    }),
    ("leave-one-behind", "Nobody waited for S3", |run| {
        run.confirmed_writes().next().is_some()
            && !run.has_note(3, |it| matches!(it, Note::Accepted { stored: 1.., .. }))
    }),
    ("lose-an-uncommitted-write", "the client was never told OK", |run| {
        let write = &run.requests[0];
        run.has_note(1, |note| matches!(note, Note::Deleted { from: Index(2), .. }))
            && run.find_in_log(1, write) != Some(Index(2))
            && run.applied_indexes(write).is_empty()
            && run.confirmed_writes().next().is_none()
    }),
    ("lose-what-was-committed", "the entry from term 2, and it counted as committed", |run| {
        run.entries_that_a_leader_lacked().any(|entry| entry.term == Term(2))
    }),
    ("make-logs-differ", "somebody wrote, and was interrupted", |run| {
        run.requests
            .iter()
            .any(|it| run.find_in_log(1, it) == Some(Index(2)) && run.find_in_log(2, it) != Some(Index(2)))
    }),
    ("needs-a-snapshot", "The entries were gone", |run| {
        run.has_note(3, |note| matches!(note, Note::SnapshotInstalled { .. }))
    }),
    ("outlive-two", "Two gone, three left", |run| {
        let is_unknown = |write| run.find_in_log(1, write).or(run.find_in_log(2, write)).is_none();
        run.crashed() == [1, 2] && run.find_confirmed("SET x 2").is_some_and(is_unknown)
    }),
    ("read-the-past", "The server answered with confidence, and it was wrong", |run| run.has_old_answer()),
    ("replace-all-three", "Not one of the old machines is left, and the data is still there", |run| {
        let has_data = |server| {
            run.applications.iter().any(|it| it.server.0 == server && it.request == Some((1, 1)))
                || run.has_note(server, |note| matches!(note, Note::SnapshotInstalled { .. }))
        };
        run.crashed().starts_with(&[1, 2, 3]) && (4..=6).all(has_data)
    }),
    ("say-yes-too-early", "counted an entry as stored, and then forgot it", |run| {
        let is_stored =
            |note: &Note| matches!(note, Note::Accepted { stored: 1.., .. } | Note::Appended { .. });
        run.entries_that_a_leader_lacked().next().is_some()
            && run.notes().any(|(at, server, note)| is_stored(note) && run.lost_a_write_after(server, at))
    }),
    ("split-a-vote", "Two, two and one", |run| {
        let votes = run.votes(Term(1));
        let count = |candidate| votes.values().filter(|to| to.contains_key(&ServerId(candidate))).count();
        run.elections.is_empty() && [1, 5, 3].map(count) == [2, 2, 1]
    }),
    ("stale-lease", "No rule was broken, only a clock", |run| {
        run.has_old_answer()
            && run.has_statement(|it| matches!(it, Statement::Clock(..) | Statement::ClockJump { .. }))
    }),
    ("stop-the-service", "Fewer than three of five can't do anything", |run| {
        let since = run.elections.last().map_or(0, |election| election.at);
        let failed =
            run.notes().filter(|(at, _, note)| *at > since && matches!(note, Note::ElectionStarted { .. }));
        matches!(run.crashed().len(), 3 | 4)
            && failed.count() >= 3
            && run.requests.iter().any(|it| it.end.is_none())
    }),
    ("two-leaders", "a majority has left its term", |run| {
        let has_left = |server: &u16| {
            run.has_note(*server, |note| {
                matches!(note, Note::TermAdopted { .. } | Note::ElectionStarted { .. })
            })
        };
        !has_stepped_down(run, 1) && !run.elections.is_empty() && (2..=5).filter(has_left).count() >= 3
    }),
    (
        "unknown-and-impossible",
        "Place number 2 belongs to somebody else now. S1 just doesn't know it yet",
        |run| {
            let mut given_up =
                run.requests.iter().filter(|it| it.key.0 == 1 && it.has_ended_with(&Outcome::Unknown));
            given_up.any(|write| {
                run.find_in_log(1, write) == Some(Index(2)) && run.applied_indexes(write).is_empty()
            }) && run.applications.iter().any(|it| it.index == Index(2) && it.term > Term(1))
                && !run.has_note(1, |note| matches!(note, Note::TermAdopted { .. }))
        },
    ),
    ("unknown-but-happened", "it would be wrong", |run| {
        let mut given_up =
            run.requests.iter().filter(|it| it.key.0 == 1 && it.has_ended_with(&Outcome::Unknown));
        given_up.any(|write| !run.applied_indexes(write).is_empty())
    }),
    ("vote-for-both", "said yes twice", |run| {
        run.term_with_two_leaders().is_some_and(|term| run.votes(term).values().any(|to| to.len() > 1))
    }),
    ("vote-twice", "one forgotten vote was enough", |run| {
        let Some(term) = run.term_with_two_leaders() else { return false };
        run.votes(term)
            .iter()
            .any(|(voter, to)| to.len() > 1 && to.values().any(|at| run.lost_a_write_after(*voter, *at)))
    }),
];

/// Returns whether a server won an election that it began by itself, or with `is_ordered` on the leader's order.
fn has_won(run: &Transcript, server: u16, is_ordered: bool) -> bool {
    let mut won = run.elections.iter().filter(|election| election.server.0 == server);
    won.any(|it| {
        run.has_note(server, |note| *note == Note::ElectionStarted { term: it.term, ordered: is_ordered })
    })
}

fn has_stepped_down(run: &Transcript, server: u16) -> bool {
    run.has_note(server, |note| matches!(note, Note::SteppedDown { .. }))
}

/// Returns whether a server stored entries before any configuration made it a voter.
fn has_learned_first(run: &Transcript, server: u16) -> bool {
    let id = ServerId(server);
    let promotion = run.notes().find(
        |(.., note)| matches!(note, Note::Configured { configuration, .. } if configuration.voters.contains(&id)),
    );
    promotion.is_some_and(|(at, ..)| {
        run.details[..at].iter().any(|detail| {
            matches!(detail, EventDetail::Server(own, Note::Accepted { .. } | Note::SnapshotInstalled { .. }) if *own == id)
        })
    })
}

/// Returns the solution with random changes. Some runs play it twice, so that a spoiled try gets a second one.
fn draw_variation(exercise: &Exercise, random: &mut Pcg32) -> Vec<Line> {
    let mut run = exercise.solution();
    if pick(random, 3) == 0 {
        run.extend(exercise.solution());
    }
    for _ in 0..=pick(random, 8) {
        let place = pick(random, run.len());
        match pick(random, 8) {
            0 if run.len() > 1 => drop(run.remove(place)),
            1 => {
                let other = pick(random, run.len());
                run.swap(place, other);
            }
            2 | 3 => run.insert(place, draw_wait(random)),
            4 | 5 => run.insert(place, exercise.draw_line(random, DECOYS)),
            _ => run.insert(place, exercise.draw_line(random, STATEMENTS)),
        }
    }
    if pick(random, 2) == 0 {
        run.push(exercise.draw_line(random, DECOYS));
    }
    run.extend(parse_run(LAST_WAIT));
    run
}

/// Plays a run. Returns `None` if it misses the goal, and otherwise which of the things that the learner reads are false.
fn find_false_sentences(exercise: &Exercise, closing: Option<&Closing>, run: &[Line]) -> Option<Vec<String>> {
    let mut attempt = exercise.start.clone();
    let mut too_late = None;
    for line in run {
        if !attempt.is_solved {
            too_late = too_late.or_else(|| exercise.assignment.why_too_late(&attempt.checked, 0));
        }
        attempt.play(line);
    }
    let transcript = attempt.is_solved.then(|| Transcript::new(&exercise.start, &attempt))?;
    let false_closing = closing.filter(|(.., is_true)| !is_true(&transcript));
    Some(too_late.into_iter().chain(false_closing.map(|(_, words, _)| words.to_string())).collect())
}

#[test]
fn what_a_learner_reads_is_true_of_every_random_run_that_solves_a_task() {
    let count = sized(10, 1500);
    let mut findings = BTreeSet::new();
    let mut checked_closings = 0;
    each_exercise(|exercise| {
        let name = &exercise.name;
        let closing = CLOSINGS.iter().find(|(listed, ..)| listed == name);
        assert!(
            closing.is_some() || exercise.assignment.challenge.is_none(),
            "{name} needs a row in CLOSINGS"
        );
        assert!(closing.is_none_or(|(_, words, _)| exercise.closing.contains(words)), "{name} is reworded");
        checked_closings += usize::from(closing.is_some());
        let variations = (0..count).map(|seed| draw_variation(exercise, &mut Pcg32::seed_from_u64(seed)));
        let mut solving_runs = 0;
        for run in [exercise.solution()].into_iter().chain(variations) {
            let Some(sentences) = find_false_sentences(exercise, closing, &run) else { continue };
            solving_runs += 1;
            if !sentences.is_empty() {
                let is_false = |run: &[Line]| {
                    find_false_sentences(exercise, closing, run).is_some_and(|it| !it.is_empty())
                };
                findings
                    .insert(format!("{name}: {sentences:?} after {}", print_run(&shorten(run, is_false))));
            }
        }
        assert!(solving_runs > count / 25, "{name}: only {solving_runs} runs solve it");
    });
    assert_eq!(checked_closings, CLOSINGS.len());
    assert!(findings.is_empty(), "{findings:#?}");
}
