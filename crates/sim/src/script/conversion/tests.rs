use super::*;
use crate::script::Script;

/// Returns the lines of a script as they are read, separated by commas.
fn read(text: &str) -> String {
    let script = Script::parse(text).unwrap_or_else(|errors| panic!("{}", errors.explain("script")));
    let lines: Vec<String> = script.lines.iter().map(|it| it.line.as_ref().unwrap().to_string()).collect();
    for source in &script.lines {
        assert_eq!(parse_lines(&source.text).unwrap(), [source.line.clone().unwrap()]);
    }
    lines.join(", ")
}

/// Checks the conversion of an old script, and that a second conversion changes nothing.
#[track_caller]
fn check(old: &str, converted: &str) {
    for text in [old, converted] {
        assert_eq!(read(&format!("# Core 4\n{}", text.replace(", ", "\n"))), converted);
    }
}

#[test]
fn only_the_header_of_an_earlier_release_calls_for_the_old_meanings() {
    let old = [
        "# Core 4\n",
        "# Core 1 8:3fa27b 30:9abcdef0\r\n",
        "\u{feff}\n  # Mine\n  # Core 2\n",
        "# A run of Raftarium, left at 7 us\n",
    ];
    for header in old {
        assert_eq!(read(&format!("{header}partition S1")), "partition S1 | S2 | S3", "{header}");
    }
    let current = [
        "",
        "# Core 5\n",
        "# Core 3 ideas of Raft\n",
        "# A run of Raftarium, left at 7 us\n# Core 5\n#| # Core 4\n",
        "```\n# Core 4\n",
    ];
    for header in current {
        assert_eq!(read(&format!("{header}partition S1")), "partition S1", "{header}");
    }
}

#[test]
fn each_unnamed_server_gets_a_group() {
    check("cluster 5, at 1s/0 partition S4 S1", "cluster 5, at 1s/0 partition S4 S1 | S2 | S3 | S5");
    check("partition S1 S2", "partition S1 S2");
    check("partition leader", "partition leader | S1 | S2 | S3");
    check("add S7, add S4, partition S1 S2", "add S7, add S4, partition S1 S2 | S3 | S7");
    check("partition S1 S2, add S4", "partition S1 S2, add S4");
    let refused = "add S4, expect refused, reconfigure S1 S5, partition S1";
    check(refused, &format!("{refused} | S2 | S3"));
}

#[test]
fn expiry_is_switched_off_only_if_the_run_could_tell() {
    for line in [
        "SET a 1 TTL 1s",
        "at 1s/0 c2: SET a 1 TTL 1s NX",
        "MULTI SET a 1; EXPIRE a 1s EXEC",
        "TTL a",
        "given S1 log=\"1:SET a 1 TTL 1s\"",
        "TTL a, set expiry=on",
    ] {
        check(line, &format!("set expiry=off, {line}"));
    }
    for line in ["SET a 1, GET a", "at 1s/0 set expiry=on, SET a 1 TTL 1s"] {
        check(line, line);
    }
}

#[test]
fn commands_keep_their_old_meaning_wherever_they_are() {
    check("MULTI CAS k a b; DEL k EXEC", "MULTI UNGUARDED CAS k a b; DEL k EXEC");
    check("MULTI CAS k a b; SETNX l 1 EXEC", "MULTI UNGUARDED CAS k a b; CAS l nil 1 EXEC");
    check("at 1s/0 c2: CAS k a nil", "at 1s/0 c2: CAS k a \"nil\"");
    check(
        r#"given S1 log="1:MULTI CAS k a nil; DEL k EXEC""#,
        r#"given S1 log="1:MULTI UNGUARDED CAS k a \"nil\"; DEL k EXEC""#,
    );
    check(
        "real request S1 1 c7: MULTI CAS k a b EXEC",
        "real request S1 1 c7: MULTI UNGUARDED CAS k a b EXEC",
    );
    assert!(Script::parse("CAS k a nil").is_err());
}

#[test]
fn a_text_keeps_the_lines_that_need_no_change() {
    let mut conversion = Conversion::default();
    assert_eq!(
        conversion.convert_text("cluster 4 # four\nwhat?\n\nsplit"),
        "cluster 4 # four\nwhat?\n\nsplit\n"
    );
    assert_eq!(conversion.convert_text("partition S1,S2"), "partition S1 S2 | S3 | S4\n");
}

#[test]
fn the_release_that_stored_a_script_gets_only_words_that_it_knows() {
    assert_eq!(restore_script("cluster 3\nset expiry=off\nat 1s\n"), "cluster 3\nat 1s\n");
    assert_eq!(restore_script("MULTI UNGUARDED CAS k a b EXEC"), "MULTI CAS k a b EXEC\n");
    assert_eq!(restore_script("set noop=off expiry=off\n"), "set noop=off\n");
}
