//! Watches every event of random runs, and compares the checks with what the servers did.

mod actions;

use std::collections::BTreeSet;

use raftarium::raft::note::{CommittedBy, Denial, Ignored, Note, Refusal, Rejection};
use raftarium::raft::observation::Check::{self, *};
use raftarium::raft::rules::Rule;
use raftarium_narration::story::inside::decisions::find_actor;
use raftarium_narration::story::inside::rows::{Outcome, usual_checks};
use raftarium_narration::story::inside::{CloseUp, questions};
use raftarium_sim::recording::{Digest, Player};
use raftarium_sim::sim::event::{EventDetail, EventId};
use raftarium_sim::sim::statement::Statement;
use raftarium_sim::world::World;

use crate::fixture::step_at_random;
use crate::long_runs::{is_long_run, sized};

const STEPS: usize = 600;
/// Every third run lacks one of these.
const BROKEN_RULES: [Rule; 4] =
    [Rule::OneVoteATerm, Rule::VoteForFreshLog, Rule::CommitOwnTerm, Rule::RefuseStaleTerm];

fn play(seed: u64, broken: Option<Rule>) -> Option<Player> {
    let mut world = World::new(seed);
    let mut player = Player::new(world.setup.clone()).ok()?;
    if let Some(rule) = broken {
        player.act(Statement::Break(vec![rule])).unwrap();
    }
    for _ in 0..STEPS {
        step_at_random(&mut world, &mut player);
    }
    Some(player)
}

/// Returns the check whose no a note reports.
fn refusing_check(note: &Note) -> Option<Check> {
    Some(match note {
        Note::VoteDenied { why: Denial::StaleTerm, .. } | Note::Refused { why: Refusal::StaleTerm, .. } => {
            TermIsCurrent
        }
        Note::VoteDenied { why: Denial::AlreadyVoted(_), .. } => VoteIsFree,
        Note::VoteDenied { why: Denial::OlderLastTerm { .. }, .. } => LastTermIsFresh,
        Note::VoteDenied { why: Denial::ShorterLog { .. }, .. } => LogIsLongEnough,
        Note::VoteDenied { why: Denial::LeaderNear, .. } => NoLeaderNear,
        Note::VoteIgnored { why: Ignored::CountedAlready, .. } => VoteIsNew,
        Note::Refused { .. } => PreviousMatches,
        Note::SnapshotIgnored { .. } => SnapshotIsAhead,
        Note::ElectionWithheld { .. } => MayStand,
        Note::RequestRefused { why: Rejection::Busy } => HasRoom,
        Note::RequestRefused { why: Rejection::Transferring } => NoTransfer,
        _ => return None,
    })
}

/// Compares the rows of an event that had one input with the event's own report.
fn compare(close_up: &CloseUp, place: &str) {
    let event = close_up.event.as_ref().unwrap();
    let has_note = |is_it: fn(&Note) -> bool| event.notes().any(|(_, note)| is_it(note));
    let has_row =
        |check, outcome| close_up.rows.iter().any(|row| (row.check, row.outcome()) == (check, outcome));
    let lets_pass = |check| has_row(check, Outcome::Passed) || has_row(check, Outcome::Skipped);
    let deciding = close_up.rows.iter().find(|row| row.decides).map(|row| (row.check, row.outcome()));
    if let Some(check) = event.notes().find_map(|(_, note)| refusing_check(note)) {
        assert_eq!(deciding, Some((check, Outcome::Failed)), "{place}");
    }
    if has_note(|it| matches!(it, Note::VoteGranted { .. })) {
        assert!(
            lets_pass(LastTermIsFresh) && close_up.rows.iter().all(|row| row.outcome() != Outcome::Failed),
            "{place}"
        );
    }
    let wins = has_note(|it| matches!(it, Note::VoteCounted { votes, needed, .. } if votes >= needed));
    assert_eq!(lets_pass(HasMajorityOfVotes), wins, "{place}");
    assert_eq!(
        lets_pass(PreviousMatches) || lets_pass(PreviousIsInSnapshot),
        has_note(|it| matches!(it, Note::Accepted { .. })),
        "{place}"
    );
    assert_eq!(
        lets_pass(MajorityHolds) && lets_pass(EntryIsOfOwnTerm),
        has_note(|it| matches!(it, Note::Committed { by: CommittedBy::Majority, .. })),
        "{place}"
    );
    assert_eq!(
        has_row(NoConflict, Outcome::Failed),
        has_note(|it| matches!(it, Note::Deleted { .. })),
        "{place}"
    );
    assert_eq!(
        close_up.rows.iter().any(|row| row.adopts_term()),
        has_note(|it| matches!(it, Note::TermAdopted { .. })),
        "{place}"
    );
    let repeats = event.news.iter().any(|it| matches!(it, EventDetail::Applied { repeated: true, .. }));
    assert!(repeats || !has_row(RequestIsNew, Outcome::Failed), "{place}");
}

#[test]
fn watching_changes_nothing_and_the_checks_agree_with_what_the_servers_did() {
    let mut seen = BTreeSet::new();
    for seed in 0..sized(8, 300) {
        let broken = u64::is_multiple_of(seed, 3).then(|| BROKEN_RULES[seed as usize % BROKEN_RULES.len()]);
        let Some(player) = play(seed, broken) else { continue };
        let mut replay = player.replay_up_to(EventId(0));
        for event in player.events() {
            let place = format!("seed {seed}, event {}", event.id.0);
            let Some(server) = find_actor(event) else {
                replay.run(&player, event.id, &mut |_, _| true);
                continue;
            };
            let observation = replay.observe_next(&player, server).expect(&place);
            assert_eq!(observation.event, *event, "{place}");
            let [(input, checks)] = &observation.steps[..] else { continue };
            let mut order: Vec<usize> = Vec::new();
            for position in
                checks.iter().filter_map(|made| usual_checks(input).iter().position(|it| *it == made.check))
            {
                if !order.contains(&position) {
                    order.push(position);
                }
            }
            assert!(order.is_sorted(), "{place}: {checks:?}");
            for made in checks
                .iter()
                .filter(|it| it.values.iter().any(|value| *value > 0) && !it.values.contains(&u64::MAX))
            {
                assert!(questions::values(made).is_some(), "{place}: {made:?} has no words");
            }
            let close_up = CloseUp::from(observation);
            compare(&close_up, &place);
            seen.extend(
                close_up
                    .rows
                    .iter()
                    .filter(|row| row.made.is_some())
                    .map(|row| (row.check, row.outcome().name())),
            );
        }
        assert_eq!(
            Digest::of(&replay.checked().cluster),
            Digest::of(&player.checked().cluster),
            "seed {seed}"
        );
    }
    assert!(
        seen.len() >= sized(40, 70) && (seen.contains(&(VoteIsFree, "skipped")) || !is_long_run()),
        "only {} outcomes: {seen:?}",
        seen.len()
    );
}
