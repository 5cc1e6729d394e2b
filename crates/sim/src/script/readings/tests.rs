//! Tests that the page, the prompt and scripts refuse the same lines, and that the offers mean what they should.

use proptest::prelude::*;

use super::*;
use crate::random;
use crate::script::{Script, paste};
use crate::sim::statement::{Operation, ReadMode, Statement};
use crate::store::{Command, Limits, USAGES};

/// Checks that the page, the prompt and a script refuse a line with these offers, and accept each offer.
#[track_caller]
fn assert_refused(line: &str, offers: &[&str]) {
    assert_eq!(paste::read(line).expect_err(line).offers, offers, "{line}");
    let typed = parse_typed(line).expect_err(line);
    assert_eq!(typed.cause, Cause::TwoReadings, "{line}: {}", typed.message());
    assert_eq!(Script::parse(line).expect_err(line).errors[0].0.message(), typed.message());
    for offer in offers {
        assert!(typed.message().contains(&format!("`{offer}`")), "{line}: {}", typed.message());
        assert!(parse_typed(offer).is_ok() && paste::read(offer).is_ok(), "{offer}");
    }
}

fn print(lines: Vec<Line>) -> String {
    Vec::from_iter(lines.iter().map(Line::to_string)).join(" | ")
}

#[test]
fn a_condition_is_not_taken_for_keys() {
    assert_refused("DEL k IFEQ w", &["DELEX k IFEQ w", "DEL k \"IFEQ\" w"]);
    assert_refused("c2: unlink k ifne w @S1", &["c2: DELEX k ifne w @S1", "c2: unlink k \"ifne\" w @S1"]);
    assert_refused("at 1s DEL k IFEQ w", &["at 1s DELEX k IFEQ w", "at 1s DEL k \"IFEQ\" w"]);
    assert_refused("DEL a b IFEQ w", &["MULTI DELEX a IFEQ w; DELEX b IFEQ w EXEC", "DEL a b \"IFEQ\" w"]);
    assert_refused(
        "MULTI INCR n; DEL k IFEQ w EXEC",
        &["MULTI INCR n; DELEX k IFEQ w EXEC", "MULTI INCR n; DEL k \"IFEQ\" w EXEC"],
    );
    assert_refused("DEL k IFEQ", &["DEL k \"IFEQ\""]);
    assert_refused("HDEL h f IFEQ w", &["HDEL h f \"IFEQ\" w"]);
    for line in
        ["> DEL k IFEQ w", "`rm k IFEQ w`", "kill S1; DEL k IFEQ w", "given S1 log=\"1:DEL k IFEQ w\""]
    {
        assert_eq!(parse_typed(line).expect_err(line).cause, Cause::TwoReadings, "{line}");
    }
}

#[test]
fn an_option_is_not_taken_for_data() {
    assert_refused(
        "HSET s user ada TTL 30s",
        &["MULTI HSET s user ada; EXPIRE s 30s EXEC", "HSET s user ada \"TTL\" 30s"],
    );
    assert_refused("sadd t a px 10", &["MULTI SADD t a; PEXPIRE t 10 EXEC", "sadd t a \"px\" 10"]);
    assert_refused("SADD t a EXPIRE 10", &["MULTI SADD t a; EXPIRE t 10 EXEC", "SADD t a \"EXPIRE\" 10"]);
    assert_refused("SADD t a NX", &["SADD t a", "SADD t a \"NX\""]);
    assert_refused("MSET a 1 EX 10", &["SET a 1 EX 10", "MSET a 1 \"EX\" 10"]);
    assert_refused("HSET h a:1 NX", &["HSET h a:1 \"NX\""]);
    assert_refused("set latency 60ms", &["set latency=60ms", "SET \"latency\" 60ms"]);
    assert_refused("SET prevote: true", &["set prevote=on", "SET \"prevote:\" true"]);
}

#[test]
fn a_command_of_redis_keeps_its_meaning_or_is_refused() {
    assert_refused(
        "HMSET rooms 09:00 hall:1 10:00 hall:2",
        &[
            r#"HMSET rooms "09:00":"hall:1" "10:00":"hall:2""#,
            r#"HMSET rooms 09:"00" hall:"1" 10:"00" hall:"2""#,
        ],
    );
    assert_refused(
        "HSET c db:host db:5432",
        &[r#"HSET c "db:host":"db:5432""#, r#"HSET c db:"host" db:"5432""#],
    );
    assert_refused(
        "HSET l p:1 http://a.b",
        &[r#"HSET l "p:1":"http://a.b""#, r#"HSET l p:"1" http:"//a.b""#],
    );
    assert_refused("KEYS \"t*\"", &["KEYS t*", r#"KEYS "t\x2a""#]);
    assert_refused("SCAN 0 MATCH user", &["EXISTS user", "KEYS user*"]);
    assert_eq!(print(parse_typed("SCAN 0 MATCH a* COUNT 5").unwrap()), "KEYS a");
    for line in ["SCAN 0 MATCH a* TYPE hash", "SCAN 0 MATCH a* COUNT 5 TYPE hash"] {
        assert!(parse_typed(line).unwrap_err().message().contains("no option TYPE"), "{line}");
    }
    assert!(parse_typed("SCAN 0 MATCH a* b*").is_err());
}

#[test]
fn punctuation_is_not_stored_unasked() {
    assert_refused("SET x 1;", &["SET x 1", "SET x \"1;\""]);
    assert_refused("SADD s a, b, c", &["SADD s a b c", "SADD s \"a,\" \"b,\" c"]);
    assert_refused("DEL a && DEL b", &["DEL a ; DEL b", "DEL a \"&&\" DEL b"]);
    assert_refused("DEL a //old", &["DEL a", "DEL a \"//old\""]);
    assert_eq!(print(parse_typed("DEL a; DEL b; kill S1").unwrap()), "DEL a | DEL b | kill S1");
    assert!(parse_typed("DEL a --prefix").is_err() && parse_typed("SADD s a; b").is_err());
}

#[test]
fn a_pattern_or_nil_is_not_taken_for_text() {
    assert_refused("DEL user:*", &["KEYS user:*", "DEL \"user:*\""]);
    assert_refused("c2: unlink a b* c*", &["c2: unlink a \"b*\" \"c*\""]);
    assert_refused("MULTI HDEL h *; GET a EXEC", &["MULTI HDEL h \"*\"; GET a EXEC"]);
    assert_refused("EXPIRE user:* 5s", &["KEYS user:*", "EXPIRE \"user:*\" 5s"]);
    assert_refused("SET z me IFEQ nil", &["SET z me NX", "SET z me IFEQ \"nil\""]);
    assert_refused("SET z me ifne NIL EX 5", &["SET z me XX EX 5", "SET z me ifne \"NIL\" EX 5"]);
    assert_refused("DELEX z IFNE nil", &["DEL z", "DELEX z IFNE \"nil\""]);
    assert_refused("DELEX z IFEQ nil", &["DELEX z IFEQ \"nil\""]);
}

#[test]
fn an_address_is_not_taken_for_a_field_and_its_value() {
    assert_refused(
        "HSET e node:1 10.0.0.1:2379",
        &[r#"HSET e "node:1":"10.0.0.1:2379""#, r#"HSET e node:"1" "10.0.0.1":"2379""#],
    );
    for address in ["db.example.org:5432", "ada@db.org:22", "fe80::1"] {
        assert_eq!(parse_typed(&format!("HSET e {address} up:1")).unwrap_err().cause, Cause::TwoReadings);
        assert!(parse_typed(&format!("HSET e {address}")).is_ok(), "{address}");
    }
    assert!(parse_typed("HSET e host:db.example.org 1.5:x").is_ok());
}

/// Returns the value that a line sets.
fn find_value(line: &str) -> Vec<u8> {
    match &parse_typed(line).expect(line)[..] {
        [Line::Act(Statement::Ask { operation, .. })] => operation.command.parts()[0].words()[2].clone(),
        other => panic!("{line}: {other:?}"),
    }
}

#[test]
fn a_value_of_one_word_is_accepted_everywhere() {
    let values = [
        "abc//def==",
        "/var/*/log/*.txt",
        "(555)123-4567",
        "(draft)",
        "//a.b",
        "--force",
        "<<x",
        "->x",
        "-",
        ">",
        "@ada",
        "'90s",
        "[a",
        "nil",
    ];
    for value in values {
        for line in [format!("SET k {value}"), format!("c2: set k {value} @S1")] {
            assert_eq!(find_value(&line), value.as_bytes());
            assert!(Script::parse(&line).is_ok(), "{line}");
        }
        let pasted = paste::read(&format!("GET k\nSET k {value}")).expect(value);
        assert_eq!(find_value(&pasted.lines[1].text), value.as_bytes());
        for line in [format!("SET k {value} NX EX 5"), format!("MULTI SET k {value}; GET k EXEC")] {
            assert_eq!(find_value(&line), value.as_bytes());
        }
    }
    assert_eq!(find_value(&paste::read("redis-cli SET k abc//def==").unwrap().lines[0].text), b"abc//def==");
    assert!(paste::read("etcdctl put k --lease=1").is_err() && parse_typed("SET k @S1").is_err());
}

#[test]
fn no_offer_has_only_a_part_of_a_value() {
    assert_refused("SADD s abc//def", &["SADD s \"abc//def\""]);
    assert_refused("DEL /var/*/log/*.txt", &["DEL \"/var/*/log/*.txt\""]);
    assert_refused(r#"SET k "say "hi"""#, &[r#"SET k "say \"hi\"""#]);
    assert_eq!(paste::read("SET k 1 EX 5 (brief)").unwrap_err().offers, ["SET k 1 EX 5"]);
    for length in [100, 1_000] {
        let long = "a".repeat(length);
        for line in [format!("SET k {long} b"), format!("SET k {long};"), format!("CAS k {long} nil")] {
            let message = parse_typed(&line).unwrap_err().message();
            assert!(message.contains(&long) || !message.contains("aaa"), "{message}");
        }
    }
    assert!(!parse_typed("set latency 10 ms").unwrap_err().message().contains("SET"));
}

proptest! {
    /// The values have no sign that begins a comment after a space, where dropping the rest is a reading.
    #[test]
    fn no_offer_drops_or_changes_a_value(
        words in prop::collection::vec(r"[ab]{1,2}(//|/\*|\*/|=|,|\(|\)|-){0,3}[ab]?|\([ab]{1,2}\)|[-:%>|]|--", 1..5),
        space in " {1,2}",
    ) {
        let value = words.join(&space);
        let line = format!("SET k {value}");
        let offers = paste::read(&line).map_or_else(|problem| problem.offers, |_| Vec::new());
        let message = parse_typed(&line).err().map(|error| error.message()).unwrap_or_default();
        let named = message.split('`').filter(|part| part.starts_with("SET k "));
        for offer in offers.iter().map(String::as_str).chain(named) {
            prop_assert_eq!(find_value(offer), value.as_bytes(), "{}", offer);
        }
        prop_assert_eq!(message.is_empty(), words.len() == 1, "{}", line);
        for offer in paste::read(&format!("SADD k a{}", words[0])).err().iter().flat_map(|it| &it.offers) {
            prop_assert_eq!(find_value(offer), format!("a{}", words[0]).into_bytes());
        }
    }
}

#[test]
fn only_a_script_takes_a_word_with_a_hash_sign_for_a_comment() {
    let error = parse_typed("SADD tags a #b").unwrap_err();
    assert!(error.message().contains("`SADD tags a \"#b\"` or `SADD tags a`"), "{}", error.message());
    assert_eq!(print(parse_checked("SADD tags a #b", Source::Script).unwrap()), "SSET tags a");
    assert_eq!(print(parse_typed("SADD tags a # b").unwrap()), "SSET tags a");
}

#[test]
fn a_stored_run_is_not_checked() {
    for origin in ["# Core 4", "# Core 5"] {
        let script = Script::parse(&format!("{origin}\nDEL k IFEQ w")).unwrap();
        assert_eq!(script.lines.last().unwrap().line.as_ref().unwrap().to_string(), "DEL k \"IFEQ\" w");
    }
}

#[test]
fn the_text_of_an_old_lesson_gets_the_form_of_its_old_reading() {
    let old = "DEL k IFEQ w\nDEL a; DEL b\nset latency 60ms\nSCAN 0 MATCH a* TYPE hash\nSET x 1 # kept\n";
    let new = "DEL k \"IFEQ\" w\nDEL \"a;\" DEL b\nSET \"latency\" 60ms\nKEYS a\nSET x 1 # kept\n";
    assert_eq!(crate::script::conversion::Conversion::default().convert_text(old), new);
    assert!(Script::parse(new).is_ok());
}

#[test]
fn a_line_with_one_reading_means_what_the_parser_says() {
    let plain = [
        "HSET user name:ada age:36",
        "HSET scores 1:100 2:250",
        "HSET u site:http://a.b",
        "HSET s ttl:30s user:ada",
        "HSET dns name a ttl 300",
        "HSET cfg TTL 30s",
        "HSET font unit PX",
        "SADD words ex girlfriend",
        "SET country NX",
        "SADD s aa xx",
        "SET latency high",
        "c2: SET latency 60ms",
        "set loss = 20 %",
        "DEL IFEQ",
        "note \"DEL k IFEQ w; x\"",
        "",
        "# DEL k IFEQ w",
    ];
    for line in USAGES.iter().flat_map(|usage| usage.examples).chain(&plain) {
        assert_eq!(parse_typed(line), Ok(parse_lines(line).unwrap()), "{line}");
    }
}

/// Checks that a command's printed form passes the check, and means that command.
fn assert_printed_unambiguously(command: Command) {
    let operation = Operation { command, at: None, how: ReadMode::AsSet, revision: None };
    let line = Line::Act(Statement::Ask { client: ask::DEFAULT_CLIENT, operation });
    assert_eq!(parse_typed(&line.to_string()), Ok(vec![line]));
}

proptest! {
    #[test]
    fn a_printed_command_has_one_reading(command in random::command()) {
        assert_printed_unambiguously(command);
    }
}

#[test]
fn a_printed_command_has_one_reading_whatever_its_words() {
    let words = [
        "a", "IFEQ", "nx", "TTL", "px", "EXPIRE", "30s", "latency", "-", ":", "--", "--x", "//x", "a//b",
        "a*", "[", "a,", "a;", "9:30", "h://x", "a b:c", "a: b", "{a:1}", "#", "EXEC", "nil", "@a", "db.org",
        "db.org:1", "fe80", ":1",
    ];
    for name in ["DEL", "SSET", "HSET", "HDEL", "SET", "KEYS", "CAS", "DELEX"] {
        for (first, second) in words.iter().flat_map(|first| words.map(|second| (*first, second))) {
            for arguments in
                [&[first][..], &[first, second], &["k", first, second], &["k", "f", "v", first, second]]
            {
                let all = Vec::from_iter([name].iter().chain(arguments).map(|word| word.as_bytes().to_vec()));
                Command::parse_within(&all, Limits::SCRIPT)
                    .into_iter()
                    .for_each(assert_printed_unambiguously);
            }
        }
    }
}
