use super::*;
use crate::check::history::Moment;
use crate::check::{CheckedCluster, Verdict};
use crate::raft::rules::Rule;
use crate::world::World;

fn random_run(seed: u64, rule: Option<Rule>) -> (CheckedCluster, Vec<String>) {
    let mut world = World::new(seed);
    rule.into_iter().for_each(|rule| world.setup.rules.break_rule(rule));
    let mut watched = CheckedCluster::new(&world.setup).unwrap();
    for _ in 0..1500 {
        match world.statement(&watched.cluster) {
            Some(statement) => drop(watched.act(&statement)),
            None => drop(watched.step()),
        }
    }
    let broken = watched
        .witness
        .violations()
        .iter()
        .filter(|v| v.invariant == crate::check::Invariant::Linearizability);
    let broken = broken.map(|violation| violation.text()).collect();
    (watched, broken)
}

#[test]
fn a_history_round_trips_with_the_same_verdict() {
    let (mut steps, mut worse) = (0, 0);
    for seed in 0..1_000 {
        if seed >= 30 && worse > 0 {
            break;
        }
        let rule = [None, Some(Rule::SessionOnce), Some(Rule::ReadConfirmsLeadership)][seed as usize % 3];
        let (watched, broken) = random_run(seed, rule);
        let live = watched.witness.history();
        let text = write([(Some("a \"run\""), live)]);
        let [parsed] = &read(&text).unwrap()[..] else { panic!("one run") };
        assert_eq!(parsed.name.as_deref(), Some("a \"run\""));
        assert_eq!(parsed.history.verdict(), live.verdict(), "seed {seed}");
        assert!(parsed.history.moments().eq(live.moments()), "seed {seed}");
        assert_eq!(parsed.history.beginning(), live.beginning());
        // The live checker also mentions how reads were served.
        assert!(
            broken.iter().all(|live| parsed.broken.iter().any(|read| live.starts_with(read))),
            "seed {seed}"
        );
        assert_eq!(write([(Some("a \"run\""), &parsed.history)]), text);
        steps += live.moments().count();
        worse += usize::from(live.verdict() == Verdict::NotLinearizable);
    }
    assert!(steps > 1_000 && worse > 0, "{steps} steps, {worse} not linearizable");
}

#[test]
fn all_kinds_of_answer_round_trip() {
    let step = |ok: &str| {
        format!(
            r#"{{"{MARK}":1,"runs":[{{"steps":[{{"client":1,"call":1,"invoke":"GET x"}},{{"client":1,"call":1,"ok":{ok}}}]}}]}}"#
        )
    };
    for ok in [
        r#""OK""#,
        "null",
        "true",
        "false",
        "-3",
        r#"{"value":"1"}"#,
        r#"{"value":{"hex":"ff00"}}"#,
        r#"{"list":["a",""]}"#,
        r#"["OK",{"lasts":null},{"lasts":5}]"#,
        r#"{"error":"WRONGTYPE","sentence":"so"}"#,
    ] {
        let parsed = read(&step(ok)).unwrap().remove(0);
        let again = read(&write([(None, &parsed.history)])).unwrap().remove(0);
        let all: Vec<&Moment> = parsed.history.moments().collect();
        assert!(again.history.moments().eq(all), "{ok}");
    }
    assert!(read(&step(r#"{"value":{"hex":"f"}}"#)).is_err());
}

#[test]
fn the_version_says_whether_a_cas_guards_its_multi() {
    for (version, answer, is_linearizable) in [
        (1, "[false,1]", true),
        (1, r#"{"error":"CASFAILED"}"#, false),
        (2, "[false,1]", false),
        (2, r#"{"error":"CASFAILED"}"#, true),
    ] {
        let happened = if version == 1 { "CAS k nil nil" } else { "SET k nil" };
        let text = format!(
            r#"{{"{MARK}":{version},"runs":[{{"happened":["{happened}"],"steps":[
            {{"client":1,"call":1,"invoke":"MULTI CAS k me me; DEL k EXEC"}},{{"client":1,"call":1,"ok":{answer}}}]}}]}}"#
        );
        let parsed = read(&text).unwrap().remove(0);
        let written = write([(None, &parsed.history)]);
        assert!(written.starts_with(&format!("{{\"{MARK}\":2,")), "{written}");
        for run in [parsed, read(&written).unwrap().remove(0)] {
            assert_eq!(
                run.history.verdict_now() == Verdict::Linearizable,
                is_linearizable,
                "{version} {answer}"
            );
        }
    }
}

#[test]
fn invalid_files_get_clear_errors() {
    let check = |text: &str, expected: &str| assert_eq!(read(text).unwrap_err(), expected, "{text}");
    let steps = |steps: &str| format!(r#"{{"{MARK}":1,"runs":[{{"revisions":true,"steps":[{steps}]}}]}}"#);
    check("{", "is no JSON: EOF while parsing an object at line 1 column 1");
    check("[]", "is not a history: expected {\"raftarium-history\":2,…}");
    check("{}", "is JSON, but no history: it has no \"raftarium-history\"");
    check(r#"{"raftarium-history":3}"#, "is a history of version 3, and only 1 and 2 are known");
    check(r#"{"raftarium-history":1}"#, "expected \"runs\"");
    let check = |text: &str, expected: &str| check(&steps(text), &format!("run 1: step 1: {expected}"));
    check("7", "expected {…}, found 7");
    check("{}", "expected \"client\"");
    check(r#"{"client":0,"call":1}"#, "a client's number is 1 to 4294967295");
    check(r#"{"client":1,"call":1,"ok":1}"#, "client 1 has no call 1 under way");
    check(r#"{"client":1,"call":1,"invoke":"GET"}"#, "\"GET\": `GET` needs a key: `GET key`");
    check(
        r#"{"client":1,"call":1,"invoke":"GET x","reads":"twice"}"#,
        "\"reads\" is index, lease, log or local, not \"twice\"",
    );
    check(r#"{"client":1,"watch":1,"missed":3}"#, "client 1 has no watch 1");
    check(r#"{"revision":2,"oldest":0,"keys":[["x",null]]}"#, "expected revision 1, and an oldest of 0 to 1");
    check(
        &format!("{}{}", "[".repeat(90), "]".repeat(90)),
        "expected {…}, found [[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[[…",
    );
}
