//! Tests of the whole language: printing and parsing agree, and no input causes a panic.

use proptest::prelude::*;
use proptest::sample::{Index, select};

use super::conditions::CONDITIONS;
use super::line::Line;
use super::names::Names;
use super::statements::STATEMENTS;
use super::{LineResult, Session, parse_line, parse_lines, random};
use crate::long_runs::sized;
use crate::raft::{Micros, Time};
use crate::sim::statement::Statement;
use crate::store::{Command, USAGES};

fn parse(line: &str) -> Line {
    match parse_line(line) {
        Ok(Some(parsed)) => parsed,
        Ok(None) => panic!("nothing in {line:?}"),
        Err(error) => panic!("{}", error.explain("test", line)),
    }
}

/// Checks how a line is printed, and that the output parses to the same line.
fn check(line: &str, printed: &str) {
    let parsed = parse(line);
    assert_eq!(parsed.to_string(), printed, "{line}");
    assert_eq!(parse(printed), parsed, "{printed}");
}

/// Returns every example of the tables.
fn examples() -> Vec<String> {
    let statements = STATEMENTS.iter().flat_map(|info| info.examples).map(|example| (*example).into());
    let conditions =
        CONDITIONS.iter().flat_map(|info| info.examples).map(|example| format!("expect {example}"));
    let commands = USAGES.iter().flat_map(|usage| usage.examples).map(|example| format!("c2: {example} @S3"));
    statements.chain(conditions).chain(commands).collect()
}

#[test]
fn every_example_parses_and_prints_unchanged() {
    for info in STATEMENTS {
        for example in info.examples {
            assert!(example.starts_with(info.name) || info.name == "help", "{example}");
            check(example, &parse(example).to_string());
        }
    }
    for example in examples() {
        check(&example, &parse(&example).to_string());
    }
}

#[test]
fn statements_print_the_short_way() {
    check("KILL s1", "kill S1");
    check("cut S1->S2", "cut S1 -> S2");
    check("cut S1-S2", "cut S1 - S2");
    check("partition S1 S2|S3", "partition S1 S2 | S3");
    check("c1: set x 1", "SET x 1");
    check("c2:GET x @s3 LOCAL", "c2: GET x @S3 local");
    check("GET x @5", "GET x @5");
    check(
        "c2: multi SET x \";\" ;GET x;INCR n 2 exec @S2",
        "c2: MULTI SET x \";\"; GET x; INCR n 2 EXEC @S2",
    );
    check("expect reply OK ;\";\" \"\";3", "expect reply OK; \";\" \"\"; 3");
    check("SET \"x=1\" 2", "SET \"x=1\" 2");
    check("set x prevote=on", "SET x \"prevote=on\"");
    check("SET timers=OFF fsync=0", "set timers=off fsync=0ms");
    check("given S1 log=1,1,1,\"1:SET x 1\",\"1:SET x 1\"", "given S1 log=1*3,\"1:SET x 1\",\"1:SET x 1\"");
    check("given S1 log=\"1:SET x 1\"*2", "given S1 log=\"1:SET x 1\",\"1:SET x 1\"");
    check("given S1 log=none vote=none", "given S1");
    check("deliver s1->S2 appendentries TERM=2", "deliver S1 -> S2 AppendEntries term=2");
    check("drop", "drop");
    check("hold S1->", "hold S1 ->");
    check("hold -> S2 AppendEntries", "hold -> S2 AppendEntries");
    check("expect sent S1 - count=3", "expect sent S1 - count=3");
    check("drop S1 - c1 clientId=c2", "drop S1 - c1 clientId=2");
    check("expect not sent", "expect not sent");
    check(
        "expect sent AppendEntries entries!=none count<=42",
        "expect sent AppendEntries entries!=none count<=42",
    );
    check("run until S1 term>=2 within 2000ms", "run until S1 term>=2 within 2s");
    check("at 1500ms/2 c2: GET x", "at 1500ms/2 c2: GET x");
    check("at 2s", "at 2s");
    check("step", "step 1");
    check("expect S1 next(S2)=4 log=1*3,4,4", "expect S1 next(S2)=4 log=1*3,4,4");
    check("expect all voters=S3,S1 joint=none", "expect all voters=S1,S3 joint=none");
    check("expect S1 holds \"a.b\"=1", "expect S1 holds \"a.b\"=1");
    check("expect S1 holds a/b=1", "expect S1 holds \"a/b\"=1");
    check("expect reply \"a\" \"b\"", "expect reply \"a\" \"b\"");
    check("HELP kill", "help kill");
}

#[test]
fn unambiguous_spellings_are_accepted() {
    // Durations, shares and settings.
    for run in ["run 10 ms", "run 10msec", "run for 10 ms", "run 0,01s", "run 10 milliseconds", "wait 10ms"] {
        check(run, "run 10ms");
    }
    check("run until leader within 5 s", "run until leader within 5s");
    check("at 1.5 s kill S1", "at 1500ms kill S1");
    check("set loss = 20 %", "set loss=20%");
    check("set prevote=true", "set prevote=on");
    check("set pre-vote=yes election_timeout=150-300ms", "set prevote=on election-timeout=150..300ms");
    // Servers, groups and links.
    for groups in [
        "partition S1,S2 | S3,S4,S5",
        "partition S1, S2 | S3, S4, S5",
        "partition S1,S2 S3,S4,S5",
        "partition [S1 S2] [S3 S4 S5]",
        "partition {S1,S2} | {S3,S4,S5}",
        "partition 1 2 / 3 4 5",
        "partition S1 and S2 vs S3 S4 S5",
    ] {
        check(groups, "partition S1 S2 | S3 S4 S5");
    }
    for both in [
        "cut S1 S2",
        "cut S1, S2",
        "cut S1 <-> S2",
        "cut S1 – S2",
        "cut between S1 and S2",
        "disconnect S1 S2",
    ] {
        check(both, "cut S1 - S2");
    }
    for one in ["cut S1 → S2", "cut S1 => S2", "cut S1 to S2", "cut S1 --> S2"] {
        check(one, "cut S1 -> S2");
    }
    check("link S1 S2 latency = 100 ms", "link S1 - S2 latency=100ms");
    check("kill server 2", "kill S2");
    check("kill 2", "kill S2");
    check("crash S2,", "kill S2");
    check("kill S1# it leads", "kill S1");
    check("reconfigure S1, S2, S6", "reconfigure S1 S2 S6");
    check("drop S1 → S2 AppendEntries", "drop S1 -> S2 AppendEntries");
    // The leader.
    for line in
        ["kill leader", "cut leader - S2", "partition leader | S1 S2 S3", "GET x @leader", "clock leader 50%"]
    {
        check(line, line);
    }
    check("kill the leader", "kill leader");
    // Expectations.
    check("expect S1 commitIndex=1", "expect S1 commit=1");
    check("expect S1 term >= 3", "expect S1 term>=3");
    check("expect S1 nextIndex[S2]=3", "expect S1 next(S2)=3");
    check("expect S1 is leader", "expect S1 role=leader");
    check("expect S2 crashed", "expect S2 state=crashed");
    check("expect leader = S2", "expect leader S2");
    check("expect leader commit>=3", "expect leader commit>=3");
    check("assert leader", "expect leader");
    // Others.
    check("?", "help");
    check("note the vote is split", "note \"the vote is split\"");
    assert_eq!(parse_line("```raft"), Ok(None));
    for prompt in ["> ", ">> ", "$ ", "• ", "2. ", "modified Raft> ", "127.0.0.1:6379> ", ">"] {
        check(&format!("{prompt}kill S1"), "kill S1");
    }
}

#[test]
fn supported_redis_commands_are_translated() {
    check("SET k v EX 10", "SET k v TTL 10s");
    check("set k v px 500", "SET k v TTL 500ms");
    check("SET k v TTL 0,5 s", "SET k v TTL 500ms");
    check("SET k v nx", "SET k v NX");
    check("SET k v XX", "SET k v XX");
    check("SET k v NX PX 3000", "SET k v TTL 3s NX");
    check("SET k v EX 10 XX", "SET k v TTL 10s XX");
    check("SET k v GET", "MULTI GET k; SET k v EXEC");
    check("SET k v IFEQ ex PX 500", "SET k v TTL 500ms IFEQ ex");
    check("set k v ex 10 ifne get", "SET k v TTL 10s IFNE get");
    check("SET k v IFEQ w KEEPTTL", "SET k v KEEPTTL IFEQ w");
    check("SET k v EX 1 GET IFNE w", "MULTI GET k; SET k v TTL 1s IFNE w EXEC");
    check("DELEX k", "DEL k");
    check("DELIFEQ k me", "DELEX k IFEQ me");
    check("SETNX k v", "CAS k nil v");
    check("SETNX k nil", "CAS k nil \"nil\"");
    check("MULTI SETNX k v; INCR n EXEC", "MULTI UNGUARDED CAS k nil v; INCR n EXEC");
    check("MULTI SETNX k v; CAS n 1 2 EXEC", "MULTI SET k v NX; CAS n 1 2 EXEC");
    check("multi unguarded incr n exec", "MULTI INCR n EXEC");
    check("SETEX k 10 v", "SET k v TTL 10s");
    check("GETSET k v", "MULTI GET k; SET k v EXEC");
    check("MGET a b", "MULTI GET a; GET b EXEC");
    check("MSET a 1 b 2", "MULTI SET a 1; SET b 2 EXEC");
    check("c2: SADD t a b @S3", "c2: SSET t a b @S3");
    check("SREM t a", "SDEL t a");
    check("SISMEMBER t a", "SHAS t a");
    check("INCRBY n 5", "INCR n 5");
    check("DECR n", "INCR n -1");
    check("DECRBY n 5", "INCR n -5");
    check("EXPIRE k 10", "EXPIRE k 10s");
    check("PEXPIRE k 10", "EXPIRE k 10ms");
    check("UNLINK a b", "DEL a b");
    check("KEYS *", "KEYS");
    check("KEYS user:*", "KEYS user:");
    check("KEYS \"*\"", r#"KEYS "\x2a""#);
    check("MULTI SADD t a; INCRBY n 2 EXEC", "MULTI SSET t a; INCR n 2 EXEC");
    check("HSET h a 1 b 2", "HSET h a:1 b:2");
    check("HSET h at 12:30", "HSET h at:12:30");
    check("HSET h a:1 b", "HSET h \"a:1\":b");
    check("HSET h \"a:b\":\"c d\" e:f", "HSET h \"a:b\":\"c d\" e:f");
    check("HSET h home:'St James’s Square'", "HSET h \"home:St James’s Square\"");
    check("GET 'a b'", "GET \"a b\"");
    let text = |line: &str| parse_line(line).unwrap_err().message();
    assert!(text("KEYS user:*:name").contains("prefix"));
    for line in ["CAS k me nil", "cas k me NIL @S1", "MULTI CAS k me nil; INCR n EXEC"] {
        assert!(text(line).contains("use `DELEX k IFEQ me`"), "{line}");
    }
    assert!(text("SET k v IFEQ w XX").contains("no option XX"));
    assert!(text("SET k v IFEQ w EX 1 KEEPTTL").contains("no option KEEPTTL"));
    assert!(text("HVALS h").contains("`HGETALL key`"));
}

#[track_caller]
fn check_script(text: &str) {
    let script = super::Script::parse(&format!("cluster 3\ntimeout S1\nsettle\n{text}")).unwrap();
    let report = super::run(&script, &mut super::run::NoObserver);
    assert!(report.is_fine() && report.passed > 0, "{report:?}");
}

#[test]
fn a_lock_with_a_ttl_is_taken_once_and_expires() {
    let steps = [
        ("SET lock a XX", "nil"),
        ("SET lock a NX PX 500", "OK"),
        ("SET lock b NX PX 500", "nil"),
        ("run 1s\nSET lock c NX", "OK"),
        ("SET lock d XX", "OK"),
        ("GET lock", "\"d\""),
    ];
    check_script(&steps.map(|(line, reply)| format!("{line}\nrun 150ms\nexpect reply {reply}\n")).concat());
}

#[test]
fn a_partition_puts_the_leader_where_the_keyword_is() {
    for groups in ["leader | S1 S2 S3", "S1 S2 S3 | leader"] {
        check_script(&format!("partition {groups}\ntimeout S2\nsettle\nexpect S1 term=1\nexpect S3 term=2"));
    }
}

#[test]
fn punctuation_from_prose_and_other_languages_is_accepted() {
    for (typed, meant) in [
        ("`kill S1`", "kill S1"),
        ("kill S1.", "kill S1"),
        ("SET x 1.", "SET x 1."),
        ("SET x = 1", "SET x 1"),
        (">>GET x", "GET x"),
        ("$ redis-cli GET x", "GET x"),
        ("redis 127.0.0.1:6379> GET x", "GET x"),
        ("run 1m30s", "run 90s"),
        ("heal all", "heal"),
        ("cut S1 <- S2", "cut S2 -> S1"),
        ("transfer to S2", "transfer S2"),
        ("prevote=on", "set prevote=on"),
        ("set prevote=true, loss=2,5%", "set prevote=on loss=2.5%"),
        ("set latency=10 .. 20 ms", "set latency=10..20ms"),
        ("expect S1 commitIndex == 1, term ≥ 2", "expect S1 commit=1 term>=2"),
        ("expect S1.term=1", "expect S1 term=1"),
        ("expect S1 state=leader", "expect S1 role=leader"),
        ("expect no leader", "expect not leader"),
        (r#"SET x "a\r""#, r#"SET x "a\u{d}""#),
    ] {
        assert_eq!(parse(typed), parse(meant), "{typed}");
    }
    assert_eq!(parse_lines("at 2 s kill S1, S2"), Ok(vec![parse("at 2s kill S1"), parse("kill S2")]));
}

#[test]
fn an_ambiguous_line_gets_a_suggestion() {
    for (typed, advice) in [
        ("run 1,500ms", "1500ms or 1.500ms?"),
        ("set loss=0.2", "20% or 0.2%?"),
        ("SADD users @ada", "\"@ada\""),
        ("HSET p a 1 color #ff8800", "begins a comment"),
    ] {
        let message = parse_line(typed).unwrap_err().message();
        assert!(message.contains(advice), "{message}");
    }
    for spaced in ["SET timeout 10 ms", "put share 20 %", "SET sum a = b"] {
        assert!(parse_line(spaced).is_err(), "{spaced} would lose its spaces");
    }
    assert!(super::hint("SADD tags rust #raft").unwrap().contains("\"#raft\""));
    assert!(super::hint("set prevote: true").unwrap().contains("prevote=true"));
    for clear in ["set prevote = true", "SADD tags rust # two words", "kill S1 #leader"] {
        assert_eq!(super::hint(clear), None, "{clear}");
    }
}

#[test]
fn values_are_stored_as_typed() {
    for value in
        ["http://a.example/#top", "#ff8800x", "a#b", "5\"", "it's", "{\"a\":1}", "{\"a\": [1, \"b c\"]}"]
    {
        let line =
            if value.starts_with('#') { format!("HSET x c:{value}") } else { format!("SET x {value}") };
        let Line::Act(Statement::Ask { operation, .. }) = parse(&line) else { panic!("{line}") };
        let held = match operation.command {
            Command::Set { value, .. } => value,
            Command::HSet { mut fields, .. } => fields.remove(0).1,
            other => panic!("{other}"),
        };
        assert_eq!(String::from_utf8(held).unwrap(), value);
        check(&line, &parse(&line).to_string());
    }
    for line in ["SET color #ff8800", "HSET page color #ff8800"] {
        let error = parse_line(line).unwrap_err();
        assert!(error.message().contains("begins a comment"), "{}", error.message());
    }
    let error = parse_line("SET greeting hello world").unwrap_err();
    assert!(error.message().ends_with("`SET greeting \"hello world\"`"), "{}", error.message());
}

#[test]
fn several_statements_may_be_in_one_line() {
    let text = |line: &str| parse_lines(line).unwrap().iter().map(Line::to_string).collect::<Vec<_>>();
    assert_eq!(text("kill S1, S2"), ["kill S1", "kill S2"]);
    assert_eq!(text("kill S1 and S2"), ["kill S1", "kill S2"]);
    assert_eq!(text("SET x 1; GET x"), ["SET x 1", "GET x"]);
    assert_eq!(text("heal"), ["heal"]);
    assert_eq!(text("# kill S1, S2"), [""; 0]);
    assert!(parse_lines("kill S1, frob").is_err());
}

#[test]
fn an_empty_line_has_no_statement() {
    for line in ["", "  \t", "# kill S1", "   # kill S1"] {
        assert_eq!(parse_line(line), Ok(None));
    }
}

#[test]
fn no_short_line_of_marks_panics() {
    let marks = ["", ">", "#", " ", "`", ",", ";", "-", ":"];
    let pairs = || marks.iter().flat_map(|one| marks.iter().map(move |other| format!("{one}{other}")));
    for line in pairs().flat_map(|start| pairs().map(move |end| format!("{start}{end}"))).step_by(sized(7, 1))
    {
        assert!(check_parse_result(&line).is_ok(), "{line:?}");
        assert!(parse_lines(&line).is_ok() || parse_line(&line).is_err(), "{line:?}");
    }
    assert!(parse_line(">#").is_err());
}

proptest! {
    #[test]
    fn printed_lines_round_trip(line in random::line()) {
        let printed = line.to_string();
        prop_assert_eq!(parse_line(&printed), Ok(Some(line)), "{}", printed);
    }

    #[test]
    fn any_input_parses_or_has_a_valid_error_position(line: String) {
        check_parse_result(&line)?;
    }

    #[test]
    fn a_mutated_line_parses_or_gets_an_error_within_it(
        line in select(examples()),
        other in select(examples()),
        changes in prop::collection::vec((any::<Index>(), any::<Index>(), select(vec!["", " ", "\"", "=", "S9", "-", "@", "9", ",", "none", "*", "\\", "("])), 1..4),
        joined: bool,
    ) {
        let mut text: Vec<char> = if joined { format!("{line} {other}") } else { line }.chars().collect();
        for (from, length, new) in changes {
            let from = from.index(text.len() + 1);
            let to = (from + length.index(4)).min(text.len());
            text.splice(from..to, new.chars());
        }
        check_parse_result(&text.into_iter().collect::<String>())?;
    }
}

/// Limits the time that a line advances.
fn limit_duration(line: Line) -> Line {
    let shortened = |span: Micros| Micros(span.0 % 300_000);
    match line {
        Line::Run(span) => Line::Run(shortened(span)),
        Line::RunUntil { condition, within } => {
            Line::RunUntil { condition, within: Some(shortened(within.unwrap_or_default())) }
        }
        Line::Step(count) => Line::Step(count % 50 + 1),
        Line::At { time, nth, line } => Line::At { time: Time(time.0 % 2_000_000), nth, line },
        line => line,
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(RUNS))]

    #[test]
    fn a_session_survives_any_lines(lines in prop::collection::vec(random::line().prop_map(limit_duration), 1..60)) {
        let mut session = Session::default();
        let mut events = 0;
        for line in &lines {
            if session.needs_cluster(line) {
                session.begin();
            }
            let before = events;
            let text = match session.names().check(line, &line.to_string()) {
                Ok(()) => session.run_line(line, &mut |_, _| events += 1),
                Err(error) => session.refuse(error),
            };
            let moves = matches!(line, Line::At { .. });
            prop_assert!(moves || !matches!(text, LineResult::Refused(_)) || events == before, "{line} is refused and does something");
        }
    }
}

/// Number of random runs.
const RUNS: u32 = 64;

/// Checks that an error points into the line, and that a parsed line survives printing.
fn check_parse_result(line: &str) -> Result<(), TestCaseError> {
    match parse_line(line) {
        Ok(None) => {}
        Ok(Some(parsed)) => {
            let printed = parsed.to_string();
            prop_assert_eq!(parse_line(&printed), Ok(Some(parsed.clone())), "{}", printed);
            if let Err(error) = Names::of_cluster(3).check(&parsed, line) {
                prop_assert!(error.message().starts_with("unknown "));
            }
        }
        Err(error) => {
            let shown = error.explain("test", line);
            prop_assert!(error.column >= 1 && error.column <= line.chars().count() + 1, "{}", shown);
            prop_assert!(!error.message().chars().any(char::is_control), "{}", shown);
        }
    }
    Ok(())
}
