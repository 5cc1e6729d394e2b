//! Tests that keys and values are shown as they are stored.

use std::collections::BTreeSet;

use proptest::prelude::*;

use super::*;

fn set(key: &str, value: &str) -> Command {
    Command::Set { key: key.into(), value: value.into(), ttl: None }
}

/// Returns what is outside the isolates of a text, and checks that they are balanced.
fn outside_isolates(printed: &str) -> String {
    let marks: String = printed.matches(is_isolate).collect();
    assert_eq!(marks.replace("\u{2068}\u{2069}", ""), "", "{printed:?}");
    printed.split(is_isolate).step_by(2).collect()
}

#[test]
fn only_what_is_invisible_is_replaced() {
    assert_eq!(whole(b" a\n\tb\0\xff "), r"␣a↵⇥b\u{0}\xff␣");
    assert_eq!(whole("a\u{200b}\u{202e}".as_bytes()), r"a\u{200b}\u{202e}");
    assert_eq!(label(&set("x", ""), 16), "x = \"\"");
    let incr = |by| Command::Incr { key: b"visits".into(), by };
    let labels = [label(&incr(1), 16), label(&incr(10), 16), label(&incr(10), 12)];
    assert_eq!(labels, ["INCR visits", "INCR visits 10", "INCR …"]);
    assert_eq!(command(&set("doc", r#"{"a":1}"#)), r#"SET doc '{"a":1}'"#);
    assert_eq!(line("SET א \"ב ג\""), "SET \u{2068}א\u{2069} \u{2068}\"ב ג\"\u{2069}");
}

#[test]
fn only_whole_words_are_left_out() {
    let within = |room| label(&set("deploy/version", "v2.14.1"), room);
    assert_eq!(
        [24, 23, 17, 15].map(within),
        ["deploy/version = v2.14.1", "deploy/version = …", "deploy/version …", "…/version = …"]
    );
    assert_eq!(abridge("deploy/version = 1", &|it| it.len() < 12), None);
    assert_eq!(abridge_to("写入一个很长的键", 4), "写入一…");
    let path = |room| abridge_to("config/app/eu-west-1/limit = 5000", room);
    assert_eq!(
        [30, 24, 14, 6].map(path),
        ["config/app/eu-west-1/limit = …", "…/app/eu-west-1/limit …", "…/limit = 5000", "…"]
    );
}

#[test]
fn a_long_key_keeps_the_part_that_tells_it_apart() {
    assert_eq!(key(b"/app/settings/db/host", 11, &[]), "/ap…db/host");
    assert_eq!(key(b"user:1001:profile", 11, &[]), "…1001…ofile");
    assert_eq!(key(b"user:1001:name", 11, &[]), "u…1001:name");
    assert_eq!(key(b"/app/blue/config/host", 11, &[b"/app/green/config/host".into()]), "…p/blue/co…");
}

#[test]
fn a_table_of_long_keys_compares_them_once_and_names_each_differently() {
    let name =
        |nth| format!("/registry/pods/team-{}/checkout-{nth:03}/containers/main/status/ready", nth % 3);
    let keys: Vec<Bytes> = (0..200).map(|nth| name(nth).into_bytes()).collect();
    let names = KeyNames::new(&keys);
    let printed: Vec<String> = keys.iter().map(|key| names.print(key, 6)).collect();
    assert_eq!(names.count_comparisons(), 1);
    assert_eq!(BTreeSet::from_iter(&printed).len(), keys.len());
    assert_eq!([&printed[7], &printed[150]], [&key(&keys[7], 6, &keys), &key(&keys[150], 6, &keys)]);
}

proptest! {
    #[test]
    fn visible_text_is_shown_unchanged(name in "[!-~éא-ת你🙂]{1,20}", value in r#"[{}"'\\nع-ي1]{1,20}"#) {
        let plain = |printed: String| printed.replace(is_isolate, "");
        let expected = format!("{name} = {value}");
        prop_assert_eq!(plain(label(&set(&name, &value), expected.chars().count())), expected);
        prop_assert!(plain(command(&set(&name, &value))).contains(&value));
        prop_assert!(plain(response(&Response::List(vec![value.clone().into()]))).contains(&value));
    }

    #[test]
    fn shortened_keys_fill_their_room_and_stay_different(
        names in prop::collection::btree_set("(/app/)?[ab1]{1,2}(/config/)?[a2א]{0,2}(/host/name)?", 1..12),
        room in 3..24usize,
    ) {
        let all: Vec<Bytes> = names.iter().map(|name| name.clone().into()).collect();
        let mut seen = BTreeSet::new();
        for name in names {
            let printed = key(name.as_bytes(), room, &all);
            prop_assert_eq!(count_chars(&printed), room.min(name.chars().count()));
            prop_assert!(seen.insert(printed.replace(is_isolate, "")), "{}", printed);
        }
    }

    #[test]
    fn right_to_left_text_stays_isolated_at_any_length(
        name in "[אع1a \u{202e}\u{2069}]{1,20}",
        value in "[אع1a \u{202e}\u{2068}]{0,20}",
        room in 8..40usize,
    ) {
        let write = set(&name, &value);
        let list = Response::List(vec![name.into(), value.into()]);
        for printed in [label(&write, room), short_command(&write, room), cut(&response(&list), room)] {
            prop_assert!(!outside_isolates(&printed).contains(['א', 'ع']), "{:?}", printed);
            prop_assert!(count_chars(&printed) <= room && !printed.contains('\u{202e}'), "{:?}", printed);
        }
    }
}

#[test]
fn a_text_is_broken_at_spaces_and_between_chinese_letters_and_loses_nothing() {
    let within = |text: &str, room| wrap(text, &|line| line.chars().count() <= room);
    assert_eq!(within("S1 is cut off", 20), ["S1 is cut off"]);
    assert_eq!(within("S1 is cut off from S2", 13), ["S1 is cut off", "from S2"]);
    assert_eq!(within("one two three", 9), ["one two", "three"]);
    assert_eq!(within("领导者崩溃。新的", 5), ["领导者崩溃。", "新的"]);
    assert_eq!(within("abcdefg", 3), ["abc", "def", "g"]);
    assert_eq!(within("ab", 0), ["a", "b"]);
}

#[test]
fn a_time_to_live_is_rounded_up() {
    let printed = [1, 460_000, 999_001, 2_184_274, 9_950_000, 3_599_970_000];
    let printed = printed.map(|micros| response(&Response::Lasts(Some(micros))));
    assert_eq!(printed, ["1ms", "460ms", "1s", "2.2s", "10s", "3600s"]);
}

#[test]
fn the_text_nil_is_quoted_so_that_it_differs_from_no_value() {
    assert_eq!(whole(b"nil"), "\"nil\"");
    assert_eq!(response(&Response::Value(b"nil".to_vec())), "\"nil\"");
}
