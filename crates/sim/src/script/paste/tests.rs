//! Tests with the kinds of text that people paste.

use proptest::prelude::*;

use super::*;
use crate::store::random;

/// Returns the commands of a text in their standard form, with ` | ` between them.
fn commands(text: &str) -> String {
    let paste = read(text).unwrap_or_else(|problem| panic!("{text}: {problem:?}"));
    let print = |line: &PastedLine| parse_line(&line.text).expect(text).expect(text).to_string();
    paste.lines.iter().map(print).collect::<Vec<_>>().join(" | ")
}

#[test]
fn commands_are_restored() {
    for (text, expected) in [
        ("SET cfg '{\r\n  \"port\": 80\r\n}'", r#"SET cfg "{\n  \"port\": 80\n}""#),
        ("SET a {\n\"b\": \"\\u00e9\"\n}\nGET a", r#"SET a "{\n\"b\": \"\\u00e9\"\n}" | GET a"#),
        ("SET a \"b \n\n# c\nOK\"", r#"SET a "b \n\n# c\nOK""#),
        ("HSET h f:'a\nb'", r#"HSET h "f:a\nb""#),
        ("$ etcdctl put a 'b\n> c'\nOK", r#"SET a "b\nc""#),
        ("SET a don't\nSET b 5\"", r#"SET a "don't" | SET b "5\"""#),
        ("> SET a 1\nOK\n> GET a\n\"1\"", "SET a 1 | GET a"),
        ("> SET a 1\n> OK", "SET a 1"),
        ("INCR a\n(integer) 1\nKEYS\n1) \"a\"", "INCR a | KEYS"),
        ("$ redis-cli\nredis 127.0.0.1:6379> GET a\n\"<b>\"\n127.0.0.1:6379>", "GET a"),
        ("[root@db ~]# etcdctl get list\nlist\n<p>hi</p>\nada@db:~$ etcdctl del a\n1", "GET list | DEL a"),
        ("etcdctl get a\na\nb\netcdctl del a\n1", "GET a | DEL a"),
        ("MULTI\nINCR a # one\nSET m exec\nEXEC", "MULTI INCR a; SET m exec EXEC"),
        ("db> multi\nOK\ndb(TX)> incr a\nQUEUED\ndb(TX)> exec\n1) (integer) 1", "MULTI INCR a EXEC"),
        ("c2: MULTI INCR a;\nDEL b EXEC @S1", "c2: MULTI INCR a; DEL b EXEC @S1"),
        ("multi incr a; del b exec", "MULTI INCR a; DEL b EXEC"),
        ("MULTI; INCR a; EXEC;", "MULTI INCR a EXEC"),
        ("MULTI\nINCR a\nDISCARD\nGET a", "GET a"),
        ("```sh\nGET a\n```\n1. `GET b`\n```GET c```", "GET a | GET b | GET c"),
        ("ETCDCTL_API=3 ./etcdctl --endpoints=$ALL \\\n  put a=b @c -w json", r#"SET "a=b" "@c""#),
        ("export ETCDCTL_API=3\netcdctl put -- a --b", "SET a --b"),
        ("docker exec db redis-cli -p 6380 INCRBY n -2", "INCR n -2"),
        ("SET a 1;\nGET a;", "SET a 1 | GET a"),
        ("DEL a; DEL b;DEL c", "DEL a | DEL b | DEL c"),
        ("SET a \"b\";\nSET c d;e", r#"SET a b | SET c "d;e""#),
        ("set loss=10% #bad\nkill S1 #why", "set loss=10% | kill S1"),
    ] {
        assert_eq!(commands(text), expected, "{text}");
    }
}

#[test]
fn an_ambiguous_line_is_refused_with_its_number_and_cause() {
    for (text, number, cause, offer) in [
        ("GET a\n\nSADD tags news #raft", 3, "comment", Some("SADD tags news \"#raft\"")),
        ("del --prefix a", 1, "no option `--prefix`", None),
        ("etcdctl get a –prefix", 1, "no option", Some("KEYS a")),
        ("redis-cli -n 2 GET a", 1, "no option `-n`", None),
        ("SET x 1;", 1, "semicolon", Some("SET x 1")),
        ("SET a '{", 1, "doesn't close", None),
        ("SET a 'b\nSET c 'd'", 1, "doesn't close", None),
        ("SET a \"{\"b\":1}\"", 1, "inside", Some(r#"SET a "{\"b\":1}""#)),
        ("SADD s a, b", 1, "comma", None),
        ("DEL a // old", 1, "`//`", None),
        ("GET a\nMULTI\nINCR a", 2, "EXEC", None),
        ("MULTI\nINCR a\nGTE a\nEXEC", 3, "GTE", None),
        ("WATCH a\nMULTI\nINCR a\nEXEC", 1, "CAS", None),
        ("> SET a 1\nSET b 2", 2, "answer", None),
        ("etcdctl del a c", 1, "range", None),
        ("etcdctl compact 5", 1, "only", None),
        ("etcdctl put a \"$HOME\"", 1, "shell", None),
    ] {
        let problem = read(text).expect_err(text);
        assert_eq!((problem.number, problem.offer.as_deref()), (number, offer), "{text}");
        assert!(problem.reason.contains(cause), "{text}: {}", problem.reason);
    }
}

proptest! {
    #[test]
    fn a_command_in_standard_form_keeps_its_meaning(command in random::command()) {
        let line = command.to_string();
        prop_assume!(!line.contains(" --"));
        prop_assert_eq!(commands(&line), line);
    }

    #[test]
    fn a_quoted_value_is_stored_whole(value in r#"[a é\n#;{}"`$>,-]{0,30}"#) {
        let expected = format!("SET k {} | GET k", crate::store::text::word(value.as_bytes()));
        prop_assert_eq!(commands(&format!("SET k '{value}'\nGET k")), expected);
    }

    #[test]
    fn every_line_number_is_in_the_text(text in r#"((SET |MULTI |EXEC|etcdctl |> |c2:)[aé "'`;:#{\\-]{0,8}\n?){1,5}"#) {
        let numbers = read(&text).map_or_else(|it| vec![it.number], |it| it.lines.iter().map(|it| it.number).collect());
        prop_assert!(numbers.iter().all(|number| (1..=text.lines().count()).contains(number)));
    }
}
