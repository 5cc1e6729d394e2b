//! What happens to the lines that tutorials of Redis and etcd begin with, and to their examples of expiry.

use super::commands::{paste, paused_cluster};
use super::stage::{enter, press_offer, replies};
use super::*;
use crate::features::commands::action::Command;
use crate::recording::Timed;

/// Returns the requests that were sent, after time has passed for all of them.
fn list_requests(model: &mut Model) -> Vec<String> {
    enter(model, "run 400ms");
    let command = |act: &Timed| match &act.statement {
        Statement::Ask { operation, .. } => Some(operation.command.to_string()),
        _ => None,
    };
    model.run().timeline.player().recording().acts.iter().filter_map(command).collect()
}

/// Presses the button that a refused paste offers, and returns its label.
fn run_rest(model: &mut Model) -> String {
    let (label, _) = model.run().commands.mistake().cloned().unwrap().rest.unwrap();
    update(model, Command::RunRest);
    assert_eq!((&*model.place.screen.field.input, model.run().commands.mistake()), ("", None));
    label
}

#[test]
fn opening_lines_are_answered_or_skipped() {
    let mut model = paused_cluster(3, true);
    let prompt = "127.0.0.1:6379>";
    let lines = [
        format!("{prompt} PING\nPONG\n{prompt} SELECT 0\nOK\n{prompt} FLUSHDB\nOK"),
        format!("{prompt} SET town Oslo\nOK"),
    ];
    paste(&mut model, &[&lines[0], &lines[1], "$ etcdctl member list", "8e9e05c5, started, default"]);
    assert_eq!(list_requests(&mut model), ["SET town Oslo"]);
    assert_eq!(console_lines(&model).iter().filter(|line| line.contains("Skipped:")).count(), 2);
    assert!(console_lines(&model).iter().any(|line| line.starts_with("S1 leader, term 1")));
    enter(&mut model, "ECHO \"hello there\"");
    assert_eq!(replies(&model)[0], "ECHO \"hello there\" → hello there (answered by the page)");
}

#[test]
fn a_line_that_deletes_many_keys_offers_the_del_of_those_keys() {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["SET /app/a 1", "SET other 1", "run 100ms", "SET /app/b 1", "SET \"/app/c d\" 1"]);
    for (line, offer) in [
        ("etcdctl del --prefix /app/", "DEL /app/a /app/b \"/app/c d\""),
        ("FLUSHDB", "DEL /app/a /app/b \"/app/c d\" other"),
    ] {
        enter(&mut model, line);
        assert_eq!(model.run().commands.mistake().unwrap().offer.as_deref(), Some(offer));
    }
    paste(&mut model, &["SET n 1", "del n --prefix", "SET next 1"]);
    assert_eq!(run_rest(&mut model), "Run it with DEL");
    assert_eq!(list_requests(&mut model)[4..], ["SET n 1", "DEL n", "SET next 1"]);
    paste(&mut model, &["LPUSH jobs a", "del n --prefix"]);
    assert!(model.run().commands.mistake().unwrap().reason.contains("Line 2: Did you mean `DEL next`?"));
    assert_eq!(run_rest(&mut model), "Run the rest, with DEL");
    assert_eq!(list_requests(&mut model)[7..], ["DEL next"]);
}

#[test]
fn the_commands_of_one_line_keep_their_order() {
    for line in [
        "SET a 1; FLUSHALL; SET b 2",
        "redis-cli SET a 1; redis-cli FLUSHALL; time redis-cli SET b 2",
        "etcdctl put a 1; etcdctl del --prefix a; etcdctl put b 2",
    ] {
        let mut model = paused_cluster(3, true);
        enter(&mut model, line);
        assert_eq!(run_rest(&mut model), "Run it with DEL");
        enter(&mut model, "kill S3; GET b");
        assert_eq!(list_requests(&mut model), ["SET a 1", "DEL a", "SET b 2", "GET b"], "{line}");
    }
}

#[test]
fn the_lines_that_depend_on_a_wrong_one_stay_for_editing() {
    for kept in [
        "MULTI // begin\nSET a 2\nDISCARD\nGET a",
        "BEGIN\nSET a 2\nDISCARD",
        "MULTI\nSET a 2",
        "MULTI\nSET a 2\nDISCARD // no\nMULTI\nSET b 2\nEXEC\nGET a",
        "MULTI\nSELECT 1\nEXEC\nSET a 2",
        "SELECT 1\nFLUSHDB\nSELECT 0",
        "redis-cli -p 1 select 1\nredis-cli SET a 2",
        "WATCH a\nSET a 5\nMULTI\nSET a 2\nEXEC",
        "WATCH a b\nMULTI\nSET a 2\nEXEC",
        "WACH a\nMULTI\nSET a 2\nEXEC",
        "WATCH a\nMULTI // begin\nSET a 2\nEXEC",
    ] {
        let mut model = paused_cluster(3, true);
        paste(&mut model, &["", "SET a 1", kept]);
        let (label, _) = model.run().commands.mistake().cloned().and_then(|it| it.rest).expect(kept);
        assert!(!model.run().commands.mistake().unwrap().reason.contains("`DEL a`"), "{kept}");
        update(&mut model, Command::RunRest);
        assert_eq!((&*label, &*model.place.screen.field.input), ("Run the lines before line 3", kept));
        assert_eq!(list_requests(&mut model), ["SET a 1"], "{kept}");
    }
}

#[test]
fn what_the_store_lacks_is_named_and_never_offered_as_a_value() {
    let mut model = paused_cluster(3, true);
    for (line, reason) in [
        ("SET door bob NX GET", "no option `GET`"),
        ("redis-cli set k v keepttl", "no option `keepttl`"),
        ("SET k v NX IFEQ w", "no option `IFEQ`"),
        ("EXPIRE k 10 NX", "no option `NX`"),
        ("SET k two words NX", "found words"),
        ("etcdctl txn -i", "no `txn`"),
        ("SELECT 1", "one database"),
    ] {
        enter(&mut model, line);
        let mistake = model.run().commands.mistake().cloned().expect(line);
        assert!(mistake.offer.is_none() && mistake.reason.contains(reason), "{mistake:?}");
    }
}

#[test]
fn restarting_a_running_server_offers_both_steps() {
    let mut model = paused_cluster(3, true);
    enter(&mut model, "restart leader");
    let offer = model.run().commands.mistake().cloned().unwrap().offer.unwrap();
    update(&mut model, Command::Offered(offer));
    assert_eq!(statements(&model)[1..], ["kill S1", "start S1"]);
}

#[test]
fn all_unknown_lines_are_named_and_the_rest_is_offered() {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["SET a 1", "HINCRBY h f 1", "GET a => \"1\"", "redis-cli LLEN q", "redis-cli GET a"]);
    let reason = model.run().commands.mistake().cloned().unwrap().reason;
    let names = "lines 2 (`HINCRBY h f 1`), 3 (`GET a => \"1\"`) and 4 (`redis-cli LLEN q`). Line 2:";
    assert!(reason.contains(names), "{reason}");
    assert_eq!(statements(&model), ["timeout S1"]);
    assert_eq!(run_rest(&mut model), "Run the rest");
    assert_eq!(list_requests(&mut model), ["SET a 1", "GET a"]);
    paste(&mut model, &["SET b 1", "SET c 'open", "SET d 1"]);
    assert_eq!(
        model.run().commands.mistake().cloned().unwrap().rest,
        None,
        "the quote may have swallowed lines"
    );
}

#[test]
fn an_answer_that_the_logs_time_has_affected_says_so_and_offers_a_write() {
    let mut model = paused_cluster(3, true);
    paste(
        &mut model,
        &["set expiry=off", "SET lock me EX 2", "SET lease me EX 60", "SET name Ada", "run 3s"],
    );
    let overdue = "Time is up for lock, but the log's time moves only with a write. [Write, then read again]";
    for (read, answer) in [
        ("GET name", "Ada".into()),
        ("GET lease", "me".into()),
        ("KEYS n", "\"name\"".into()),
        ("KEYS lo", format!("\"lock\" {overdue}")),
        ("EXISTS lock", format!("1 {overdue}")),
    ] {
        paste(&mut model, &[read, "run 100ms"]);
        assert_eq!(replies(&model)[0], format!("{read} → {answer}"));
    }
    let mut asked_again = super::commands::copy(&model);
    press_offer(&mut asked_again, "Write, then read again");
    enter(&mut asked_again, "run 200ms");
    assert_eq!(replies(&asked_again)[0], "EXISTS lock → 0");
    paste(&mut model, &["MULTI TTL lease; GET name EXEC", "run 100ms"]);
    assert!(replies(&model)[0].contains("Less is really left"), "{:?}", replies(&model));
}

#[test]
fn one_press_runs_a_paste_with_the_suggestion_for_each_wrong_line() {
    for (text, requests) in [
        ("SET hits 1 => OK\nINCR hits => 2\nINCR hits => 3", &["SET hits 1", "INCR hits", "INCR hits"][..]),
        ("GTE app\netcdctl put app 1\netcdctl get app --prefix", &["GET app", "SET app 1", "GET app"]),
        ("> MULTI\nOK\n> INCR n // one\nQUEUED\n> EXEC", &["MULTI INCR n EXEC"]),
    ] {
        let mut model = paused_cluster(3, true);
        paste(&mut model, &[text]);
        assert_eq!(run_rest(&mut model), "Run it with the suggestions");
        assert_eq!(list_requests(&mut model), requests);
    }
}

#[test]
fn an_offer_names_a_server_that_fits_the_cluster() {
    let mut model = paused_cluster(3, true);
    paste(&mut model, &["SET S1 1", "run 200ms"]);
    for (fault, line, offer) in [
        ("heal", "etcdctl get S1 --consistency=s", "GET S1 @S2 local"),
        ("pause S2", "etcdctl get S1 --consistency=s", "GET S1 @S3 local"),
        ("kill S3", "etcdctl get S1 --consistency=s", "GET S1 @S1 local"),
        ("heal", "etcdctl member add infra3 --peer-urls=http://10.0.1.13:2380", "add S4"),
    ] {
        enter(&mut model, fault);
        enter(&mut model, line);
        assert_eq!(model.run().commands.mistake().unwrap().offer.as_deref(), Some(offer));
    }
}
