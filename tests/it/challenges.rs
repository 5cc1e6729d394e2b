//! Checks what the challenges' texts say about their clusters.
//!
//! A lesson does that with `expect` lines. A challenge can't, because a changed script would invalidate its result codes.

use std::path::Path;

use raftarium_cli::cli::lesson::{lists, read};
use raftarium_course::lesson::code::Code;
use raftarium_course::lesson::course::Course;
use raftarium_course::lesson::read::Sheet;
use raftarium_course::lesson::verdict::verify_code;
use raftarium_course::lesson::{Goal, Passage, Stage};
use raftarium_sim::slices::finish;

/// Each challenge with what its text says about the start, and what its hints and praise say about the solution's end.
const CLAIMS: &[(&str, &str, &str)] = &[
    ("break-the-restriction", "all term=0", "leader S3; S3 term=2; S1 commit=1"),
    ("bug-of-2015", "all voters=S1,S2,S3,S4", "leader S1; S1 voters=S1,S2,S3; S2 voters=S1,S2,S4 commit=1"),
    ("commit-alone", "leader S1; all voters=S1,S2,S3", "c1 reply OK; not leader S1; S2 lacks x; S3 lacks x"),
    ("depose-without-a-crash", "leader S1; all voters=S1,S2,S3,S4,S5", "S1 role=follower term>1"),
    ("do-it-twice", "all lacks visits", "c1 reply 2; S1 holds visits=2"),
    ("elect-s3", "leader S1; all voters=S1,S2,S3,S4,S5", "S3 role=leader term=2"),
    ("everybody-wins", "not leader", "S1 role=leader term=1; S2 role=leader term=1; S3 vote=none"),
    (
        "grow-to-five",
        "leader S1; all voters=S1,S2,S3; all holds x=1",
        "all voters=S1,S2,S3,S4,S5; all holds x=1",
    ),
    ("hand-over", "leader S1; all term=1", "all term=2 leader=S3"),
    ("keep-the-leader", "leader S1; all term=1; S3 state=running", "leader S1; S3 commit<40"),
    ("leave-one-behind", "leader S1; all voters=S1,S2,S3; all last=1", "S1 commit=4; S3 last=1"),
    (
        "lose-an-uncommitted-write",
        "leader S1; S1 log=1,1 commit=1; S2 last=1; S3 last=1; reply pending",
        "not reply OK; all log=1,2",
    ),
    (
        "lose-what-was-committed",
        "S1 log=1,2 state=running; S2 log=1,2; S5 log=1,3 state=crashed; S3 term=3 vote=S5",
        "leader S5; S5 log=1,3; S1 commit=2",
    ),
    ("make-logs-differ", "leader S1; all log=1", "S1 commit=1; leader S2"),
    ("needs-a-snapshot", "leader S1; all voters=S1,S2,S3; all last=2", "S1 first=4; S3 holds x=2"),
    ("outlive-two", "leader S1; all voters=S1,S2,S3,S4,S5", "S1 last=2; S2 last=2; all holds x=2"),
    ("read-the-past", "all holds x=1", "c2 reply OK; c1 reply \"1\"; leader S2"),
    (
        "replace-all-three",
        "leader S1; all voters=S1,S2,S3; all holds x=1",
        "all voters=S4,S5,S6; all holds x=1",
    ),
    ("say-yes-too-early", "leader S1; all voters=S1,S2,S3", "S1 log=1,1 commit=2; S2 log=1,2; leader S3"),
    ("split-a-vote", "all term=0 voters=S1,S2,S3,S4,S5", "S2 vote=S1; S3 vote=S3; S4 vote=S5"),
    ("stale-lease", "all holds x=1", "c2 reply OK; c1 reply \"1\"; not violated leader-completeness"),
    (
        "stop-the-service",
        "leader S1; all voters=S1,S2,S3,S4,S5; all term=1",
        "S4 term>=4; S5 term>=4; all holds x=1",
    ),
    (
        "two-leaders",
        "leader S1; all voters=S1,S2,S3,S4,S5",
        "S1 role=leader term=1; S3 term>1; S4 term>1; S5 term>1",
    ),
    (
        "unknown-and-impossible",
        "leader S1; all voters=S1,S2,S3; all last=1",
        "S1 log=1,1; S2 log=1,2 commit=2",
    ),
    ("unknown-but-happened", "all lacks x", "all holds x=1"),
    ("vote-for-both", "all term=0", "all term=1; S3 vote=S2"),
    ("vote-twice", "all term=0", "S1 role=leader term=1; S3 role=leader term=1; S2 vote=S3"),
];

/// What the texts say about other ways through a challenge: its name, the actions, and what holds after them.
const DETOURS: &[(&str, &str, &str)] = &[
    ("break-the-restriction", "timeout S1; settle S1 S2; timeout S3; settle", "not leader S3"),
    ("keep-the-leader", "run 3s", "S1 term>1"),
    ("keep-the-leader", "set prevote=on; run 4s", "S1 role=leader term=1 commit>=40"),
    ("keep-the-leader", "set stickiness=on; run 4s", "S1 role=leader term=1 commit>=40"),
    ("lose-what-was-committed", "timeout S1; settle", "not leader"),
    ("replace-all-three", "reconfigure S4 S5 S6; run 3s", "S2 term>3"),
    ("say-yes-too-early", "SET x 1; settle; kill S2", "S2 last=2"),
    ("stop-the-service", "kill S1; kill S2; run 2s", "leader"),
    ("two-leaders", "partition S1 | S2 S3 S4 S5; run 500ms", "S1 role=leader; leader; not leader S1"),
    ("unknown-but-happened", "cut S1 -> c1; SET x 1 @S1; run 499ms", "reply pending"),
    ("unknown-but-happened", "cut S1 -> c1; SET x 1 @S1; run 501ms", "reply unknown"),
    ("vote-twice", "timeout S1; sync S1; kill S1", "S1 term=1 vote=none"),
];

/// Plays actions from a challenge's start, and describes each claim that is false afterwards.
fn find_false_claims(sheet: &Sheet, actions: &str, claims: &str) -> Vec<String> {
    let id = &sheet.challenge.id;
    let mut stage = Stage::default();
    assert_eq!(stage.play(&sheet.challenge.start), [], "{id}");
    stage.allow_violations();
    assert_eq!(stage.play(&Passage::from(actions.replace("; ", "\n"))), [], "{id}");
    let check = |claim: &str| {
        let found = stage.check(&Goal::try_from(Passage::from(claim.to_owned())).unwrap()).err()?;
        Some(format!("{id}: expected {claim}: {found}"))
    };
    claims.split("; ").filter_map(check).collect()
}

#[test]
fn what_each_challenge_says_about_its_cluster_is_true() {
    let files = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    let (course, _) = Course::read(&files, &lists());
    assert_eq!(CLAIMS.len(), course.challenges.len(), "each challenge needs its claims");
    let sheet = |id: &str| course.challenges.iter().find(|sheet| sheet.challenge.id == id).unwrap();
    let mut false_claims = Vec::new();
    for (id, at_start, at_end) in CLAIMS {
        false_claims.extend(find_false_claims(sheet(id), "", at_start));
        false_claims.extend(find_false_claims(sheet(id), &sheet(id).task.solution.text, at_end));
    }
    for (id, actions, claims) in DETOURS {
        false_claims.extend(find_false_claims(sheet(id), actions, claims));
    }
    assert!(false_claims.is_empty(), "{false_claims:#?}");
}

#[test]
fn a_code_for_a_goal_that_was_tightened_since_stays_valid_and_reaches_todays_goal() {
    let files = read(&Path::new(env!("CARGO_MANIFEST_DIR")).join("lessons")).unwrap();
    let (course, _) = Course::read(&files, &lists());
    let editions = || course.challenges.iter().chain(&course.earlier_editions).map(|sheet| &sheet.challenge);
    let codes = include_str!("../specimens/1884b4c1/codes.txt");
    for id in [
        "commit-alone",
        "leave-one-behind",
        "lose-an-uncommitted-write",
        "outlive-two",
        "unknown-and-impossible",
    ] {
        let text = codes.lines().find(|line| line.starts_with(&format!("{id}."))).unwrap();
        let today = editions().find(|challenge| challenge.id == id).unwrap();
        let code = Code::read(text).unwrap();
        assert!(!code.is_for(today), "{id}");
        let confirmed = finish(verify_code(editions(), text)).unwrap();
        assert_eq!(finish(code.confirm(today)), Ok(confirmed.grade), "{id}");
    }
}
