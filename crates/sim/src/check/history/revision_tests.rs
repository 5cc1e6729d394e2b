use super::tests::command;
use super::*;
use crate::check::changes::Changes;
use crate::store::Bytes;
use crate::store::{Code, Error, KeyChange, Value};

/// Returns a history with these commands applied and revisions kept from `oldest` on.
fn history_after(commands: &[&str], oldest: u64) -> History {
    let mut history = History::new(&[]);
    apply(&mut history, commands, oldest);
    history
}

/// Applies those of the commands that the history doesn't have yet.
fn apply(history: &mut History, commands: &[&str], oldest: u64) {
    let commands: Vec<Command> = commands.iter().map(|line| command(line)).collect();
    for change in Changes::of(&commands) {
        if change.revision > history.revisions().0 {
            let change = Change { oldest: oldest.min(change.revision), ..change };
            assert_eq!(record_step(history, Step::Changed(change.into())), None);
        }
    }
}

fn record_step(history: &mut History, step: Step) -> Option<String> {
    history.take(Moment { at: Time(0), step }).map(|finding| finding.to_string())
}

fn request_changes(history: &mut History, watched: &str, after: u64) -> Option<String> {
    let prefix = watched.strip_suffix('*');
    let watched = WatchTarget { name: prefix.unwrap_or(watched).into(), prefix: prefix.is_some() };
    record_step(history, Step::Asks { watch: (2, 1), watched, after })
}

/// Delivers a watch event, written as `4 x=1`, `4 -x` or `missed 3`. Returns the violation, if any.
fn receive(history: &mut History, reported: &str) -> Option<String> {
    let (revision, change) = reported.split_once(' ').unwrap();
    let heard = match (revision, change.split_once('=')) {
        ("missed", _) => WatchEvent::Missed { upto: change.parse().unwrap() },
        (revision, pair) => {
            let (key, value) = pair.map_or((&change[1..], None), |(key, value)| (key, Some(value)));
            let value = value.map(|value| Value::String(value.into()));
            WatchEvent::Change(KeyChange { revision: revision.parse().unwrap(), key: key.into(), value })
        }
    };
    record_step(history, Step::Heard { watch: (2, 1), heard: heard.into() })
}

const LOG: [&str; 5] = ["SET x 1", "SET y 1", "MULTI SET x 2; SET xx 3 EXEC", "DEL x", "SET x 4"];

#[track_caller]
fn check_watch(watched: &str, from: u64, reported: &[&str], upto: u64, message: Option<&str>) {
    let mut history = history_after(&LOG, 1);
    assert_eq!(request_changes(&mut history, watched, from), None);
    let mut found = reported.iter().find_map(|reported| receive(&mut history, reported));
    found = found.or_else(|| request_changes(&mut history, watched, upto));
    assert_eq!(found.as_deref(), message);
    let expected = if message.is_none() { Verdict::Linearizable } else { Verdict::NotLinearizable };
    assert_eq!(history.verdict(), expected);
}

#[test]
fn a_watch_must_receive_every_change_once_and_in_order() {
    check_watch("x", 0, &["1 x=1", "3 x=2", "4 -x", "5 x=4"], 5, None);
    check_watch("x*", 2, &["3 x=2", "3 xx=3", "4 -x", "5 x=4"], 5, None);
    check_watch("x", 0, &["1 x=1"], 2, None);
    check_watch("x", 5, &[], 5, None);
    check_watch("x", 0, &["missed 1", "3 x=2"], 3, None);
    let lost = "c2 watches x and received -x of revision 4, but should have received x=2 of revision 3";
    check_watch("x", 0, &["1 x=1", "4 -x"], 4, Some(lost));
    let swapped = "c2 watches x and received x=4 of revision 5, but should have received -x of revision 4";
    check_watch("x", 3, &["5 x=4", "4 -x"], 5, Some(swapped));
    let twice = "c2 watches x and received x=1 of revision 1, but should have received x=2 of revision 3";
    check_watch("x", 0, &["1 x=1", "1 x=1"], 1, Some(twice));
    let other = "c2 watches x and received x=9 of revision 5, but should have received x=4 of revision 5";
    check_watch("x", 4, &["5 x=9"], 5, Some(other));
    let never = "c2 watches x and received x=9 of revision 6, but should have received nothing";
    check_watch("x", 5, &["6 x=9"], 6, Some(never));
    let silent = "c2 watches PREFIX x and did not receive xx=3 of revision 3";
    check_watch("x*", 0, &["1 x=1", "3 x=2"], 3, Some(silent));
    let kept = "c2 watches x and was told that revision 2 is compacted, but the oldest revision kept is 1";
    check_watch("x", 0, &["missed 2"], 2, Some(kept));
}

#[test]
fn watches_are_not_judged_once_the_state_is_unknown() {
    let mut history = history_after(&LOG, 1);
    record_step(&mut history, Step::Unclear);
    request_changes(&mut history, "x", 0);
    assert_eq!(receive(&mut history, "7 x=9"), None);
    assert_eq!(history.verdict(), Verdict::Linearizable);
}

/// Checks a read that overlaps the second half of the log.
#[track_caller]
fn check_read(asked: &str, how: ReadMode, answer: Response, holds: bool) {
    let mut history = history_after(&LOG[..3], 0);
    let (asked, revision) =
        asked.split_once(" @").map_or((asked, None), |(asked, at)| (asked, at.parse().ok()));
    let operation = Arc::new(Operation { command: command(asked), at: None, how, revision });
    let call = (1, 1);
    record_step(&mut history, Step::Begins { call, operation, reads: Reads::Index });
    apply(&mut history, &LOG, 2);
    let violation =
        record_step(&mut history, Step::Ends { call, outcome: Outcome::Answered(answer.clone()) });
    assert_eq!(violation.is_none(), holds, "{asked} -> {answer}: {violation:?}");
    assert_eq!(history.verdict() == Verdict::Linearizable, holds);
}

fn refused(code: Code) -> Response {
    Response::Error(Error { code, sentence: String::new() })
}

#[test]
fn a_read_of_an_old_revision_must_return_the_old_value() {
    let check =
        |asked: &str, answer: Response, holds: bool| check_read(asked, ReadMode::AsSet, answer, holds);
    let value = |value: &str| Response::Value(value.into());
    check("GET x @1", value("1"), true);
    check("GET x @2", value("2"), false);
    check("GET x @3", value("2"), true);
    check("GET x @4", Response::Nil, true);
    check("GET x @0", Response::Nil, true);
    check("KEYS @3", Response::List(["x", "xx", "y"].map(Bytes::from).to_vec()), true);
    check("KEYS @4", Response::List(["x", "xx", "y"].map(Bytes::from).to_vec()), false);
    check("GET x @1", refused(Code::Compacted), true);
    check("GET x @2", refused(Code::Compacted), false);
    check("GET x @4", refused(Code::Future), true);
    check("GET x @3", refused(Code::Future), false);
    check("GET x @6", refused(Code::Future), true);
    check("GET x @6", value("4"), false);
    check_read("GET x @1", ReadMode::Local, refused(Code::Future), true);
}

#[test]
fn a_history_answer_must_match_a_moment_within_its_call() {
    let value = |value: &str| Response::Value(value.into());
    let versions = |list: &[(i64, Option<&str>)]| {
        let pair = |(revision, text): &(i64, Option<&str>)| {
            [Response::Count(*revision), text.map_or(Response::Nil, value)]
        };
        Response::Each(list.iter().flat_map(pair).collect())
    };
    let all = [(1, Some("1")), (3, Some("2")), (4, None), (5, Some("4"))];
    let check =
        |list: &[(i64, Option<&str>)], how, holds| check_read("HISTORY x", how, versions(list), holds);
    for end in 2..=4 {
        check(&all[..end], ReadMode::AsSet, true);
    }
    check(&all[..1], ReadMode::AsSet, false);
    check(&all[..1], ReadMode::Local, true);
    check(&[], ReadMode::Local, true);
    check(&[], ReadMode::AsSet, false);
    check(&all[1..], ReadMode::AsSet, false);
    check(&[(1, Some("1")), (3, Some("9"))], ReadMode::AsSet, false);
    check(&[(1, Some("1")), (4, None)], ReadMode::AsSet, false);
    check_read("HISTORY x @3", ReadMode::AsSet, versions(&all[..2]), true);
    check_read("HISTORY x @3", ReadMode::AsSet, versions(&all[..3]), false);
    check_read("HISTORY z", ReadMode::AsSet, versions(&[]), true);
}

#[test]
fn a_watch_must_start_at_a_revision_current_during_its_call() {
    let check = |asked: &str, how, from, holds| check_read(asked, how, Response::Count(from), holds);
    for (from, holds) in [(2, false), (3, true), (5, true), (6, false)] {
        check("WATCH x", ReadMode::AsSet, from, holds);
    }
    check("WATCH x", ReadMode::Local, 2, true);
    check("WATCH x @2", ReadMode::AsSet, 2, true);
    check("WATCH x @2", ReadMode::AsSet, 3, false);
}
