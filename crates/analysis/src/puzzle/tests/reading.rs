//! Tests the forms in which people have their tables.

use super::*;

#[test]
fn one_table_is_read_in_many_forms() {
    for text in [
        "1 1 2 / 1 3 / -",
        "1*2,2/1,3/none",
        "S1: 1, 1, 2\r\n\r\nS2: [1, 3]\r\nS3:\r\n",
        "(a) 1 1 2\n(b) 1 3\n(c)",
        "1) 1 1 2\n2) 1 3\n3) -",
        "- P1: t1 t1 t2\n- P2: t1 t3\n- P3: empty",
        "Server 1 1 1 2\nServer 2 1 3\nServer 3",
        "leader for term 8  1 1 2\nfollower a  1 3\nfollower b",
        "log index\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\t\nS3\t\t\t",
        "\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\t3\nS3",
        "| Server/Index | 1 | 2 | 3 |\n|:--|---|---|---|\n| **S1** | 1 | 1 | 2 |\n| S2 | 1 | 3 | - |\n| S3 | | | |",
        "Server,1,2,3\n1,1,1,2\n2,1,3,\n3,,,",
        "Ｓ１：１，１，２／Ｓ２：１、３／Ｓ３：－",
        "S1\n1\n1\n2\nS2\n1\n3\nS3",
        "[[1, 1, 2], [1, 3], []]",
        "| 1 x←3 | 1 y←1 | 2 x←2 |\n| 1 x←3 | 3 y←9 |\n-",
        "[1, 1, 2] [1, 3] []",
        "S1: 1 1 2; S2: 1 3; S3: -",
        "```text\nS1 → 1 1 2\nS2 → 1 3\nS3 → -\nindex 1 2 3\n```",
        "Consider these three logs:\n1 1 2 _\n1 3\n[]",
    ] {
        assert_eq!(
            Table::read(text).map(|it| it.logs),
            Ok(vec![vec![1, 1, 2], vec![1, 3], vec![]]),
            "{text}"
        );
    }
    assert_eq!(Table::read("S1|1||2\nS2 (down): 1\nS3||1\n?").unwrap().to_link(), "1,_,2/1,down/_,1/?");
}

#[test]
fn guesses_are_noted() {
    let check = |text: &str, link: &str, note: &str| {
        let table = Table::read(text).unwrap();
        assert_eq!(
            (table.to_link(), table.notes.len()),
            (link.into(), usize::from(!note.is_empty())),
            "{text}"
        );
        assert!(table.notes.concat().contains(note), "{:?}", table.notes);
    };
    check("1 2 3 / 1 2 / 1", "1,2,3/1,2/1", "read as the log of S1");
    check("1 2 3 / S1 1 2 / S2 1", "1,2/1", "skipped as a heading");
    check("index 1 2 3 / 1 2 / 1", "1,2/1", "");
    check("S1 1 2 3 / S2 1", "1,2,3/1", "");
    check("index 10 11 / 3 / 3 4", "3/3,4", "index 10 is entry 1");
    check("S0: 1 / S1 (leader): 1", "S0:1/S1:1", "S1: the answers ignore who leads");
    check("leader for term 8 1 / (a) 1 / Server 2 (down): 1", "leader:1/a:1/Server,2:1,down", "who leads");
    check("S1: 1 2 / S2: down", "1,2/-,down", "S2 is down");
    check("1 1 / - down", "1,1/-,down", "");
    check("1 1 caído / 1 已崩溃", "1,1,down/1,down", "");
    check("1  1     2 / 1  1  2", "1,1,2/1,1,2", "S1: spaces make no gap");
    check("1 1 / 1 / commit index: 1", "1,1/1", "“commit index” was skipped");
    check("log: 1 / log: 1", "1/1", "same label");
    check("1 1 2", "1,1,2/?/?", "two neighbours");
}

#[test]
fn errors_name_the_cause() {
    for (text, cause) in [
        ("", "Write one log"),
        ("1 / 1 x 2", "S2: “x” isn't a term"),
        ("1 / abc", "S2: “abc” isn't a term"),
        ("1:1 2:1 3:2", "“2:1” isn't a term"),
        ("0 1 1 / 1", "S1: terms begin at 1"),
        ("a: (1,1) (2,1) / b: (1,1)", "(a): these entries look like pairs"),
        ("1 21", "“21” is too high"),
        ("1*99999999999999999999999", "at most 16 entries"),
        ("1/1/1/1/1/1/1/1", "These are 8 logs"),
        ("1 ? / 1", "S1: ? stands for a whole log"),
        ("index S1 S2\n1 1 1", "Several servers"),
        (&"1 ".repeat(6_000), "too long"),
    ] {
        let message = Table::read(text).unwrap_err().to_string();
        assert!(message.contains(cause), "{text}: {message}");
    }
}

#[test]
fn random_text_is_refused_or_has_a_link_that_reads_back() {
    let pieces: Vec<&str> =
        "1 ;2 ;3;0;/;\n;\t;|;,;:;=;-;_;?;*;(;);[;];S1;Server ;index ; term ;down;é;３;.;t; "
            .split(';')
            .collect();
    let (mut dice, mut read) = (Dice(3), 0);
    for _ in 0..20_000 {
        let text: String = (0..dice.below(14)).map(|_| pieces[dice.below(pieces.len())]).collect();
        let Ok(table) = Table::read(&text) else { continue };
        let again = Table::read(&table.to_link()).unwrap();
        assert_eq!(
            (&again.logs, &again.down, &again.unknown, &again.labels),
            (&table.logs, &table.down, &table.unknown, &table.labels),
            "{text:?}"
        );
        assert!(!Solution::of(table).answers().is_empty());
        read += 1;
    }
    assert!(read > 1_000, "{read}");
}
