//! Tests the forms in which people have their tables.

use super::*;
use crate::long_runs::sized;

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
    check("L: 1 2 3\nF1: 1 2\nF2: 1", "L:1,2,3/F1:1,2/F2:1", "was read as a server's log");
    check("log: 1 / log: 1", "1/1", "same label");
    check("S1: (1,2)\nS2: (1,1)", "1,2/1,1", "“(1,2)” was read as the terms of two entries");
    check("1 1 2", "1,1,2/?/?", "two neighbours");
}

/// Checks that the text of each case is read as `1 1 2 / 1 3 / -`. The second string of a case must occur in the
/// table's notes. If that string is empty, the table must have no notes.
fn check_notations(cases: &[(&str, &str)]) {
    let describe_fault = |&(text, note): &(&str, &str)| match Table::read(text) {
        Err(why) => Some(format!("{text:?}: {why}")),
        Ok(table) => {
            let is_noted = table.notes.concat().contains(note) && table.notes.is_empty() == note.is_empty();
            let is_right = table.logs == [vec![1, 1, 2], vec![1, 3], vec![]] && table.clash.is_none();
            (!is_right || !is_noted).then(|| format!("{text:?}: {} {:?}", table.to_link(), table.notes))
        }
    };
    let faults: Vec<String> = cases.iter().filter_map(describe_fault).collect();
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn entries_may_have_commands_and_indexes() {
    // I, T and C stand for an entry's index, term and value.
    let notations = "T:x←C;Tx←C;T x←C;T:x<-C;T: x <- C;T x=C;T (x=C);T(x←C);[T:x←C];[T, x←C];(T, x←C);x←C@T;x←C (T);\
        x←C(tT);T/x←C;tT:x:=C;T x->C;T set x C;(T, \"set x=C\");T put(x,C);T:vC;T vC;I:T;T:I;I.T;I-T;I/T;T@I;I(T);(I,T);\
        (T, I);[I,T];[I:T];<T,I,x←C>;(I, T, vC);I:T:x←C;I:tT;#I tT;(iI, tT);{term: T, index: I};{Term:T Command:C00};\
        {\"index\": I, \"term\": T, \"cmd\": \"set x C\"};index=I term=T;{T C00};term T";
    for notation in notations.split(';') {
        for (open, between, close) in [("", " ", ""), ("[", ", ", "]"), ("| ", " | ", " |"), ("\t", "\t", "")]
        {
            let row = |log: &[usize]| {
                let entry = |(term, index): (&usize, usize)| {
                    let letter = |(at, it): (usize, char)| match it {
                        'I' => index.to_string(),
                        'T' if !notation[at..].starts_with("Term") => term.to_string(),
                        'C' if !notation[at..].starts_with("Command") => (index + term).to_string(),
                        other => other.to_string(),
                    };
                    notation.char_indices().map(letter).collect::<String>()
                };
                format!("{open}{}{close}", log.iter().zip(1..).map(entry).collect::<Vec<_>>().join(between))
            };
            let text = format!("S1: {}\nS2: {}\nS3: {}", row(&[1, 1, 2]), row(&[1, 3]), row(&[]));
            let table = Table::read(&text).unwrap_or_else(|why| panic!("{text}\n{why}"));
            assert_eq!(table.to_link(), "1,1,2/1,3/-", "{text}");
        }
    }
    check_notations(&[
        ("1:1 2:1 3:2\n1:1 2:3\n-", "“1:1” is entry 1, of term 1"),
        ("S1 1:1 1:2 2:3\nS2 1:1 3:2\nS3", "term was taken to come before the index"),
        ("S1: (0,1) (1,1) (2,2)\nS2: (0,1) (1,3)\nS3: []", "Your index 0 is entry 1"),
        ("S1: 1 add 1 cmp 2 ret\nS2: 1 add 3 jmp\nS3:", "“1 add” was read as one entry"),
        ("S1 1 1 2\nx←3 y←1 x←2\nS2 1 3\nx←3 y←9\nS3", "one entry with a command"),
        ("S1: 1 no-op, 1 x←3, 2 no-op\nS2: 1 no-op, 3 no-op\nS3: empty", "one entry with a command"),
        ("Server,Index,Term\nS1,1,1\nS1,2,1\nS1,3,2\nS2,1,1\nS2,2,3\nS3", ""),
        ("S1\nindex 1 2 3\nterm 1 1 2\nS2\nindex 1 2\nterm 1 3\nS3", ""),
    ]);
    assert_eq!(Table::read("S1: [(1,1)]\nS2: [(1,1)]").unwrap().to_link(), "1/1");
    assert_eq!(Table::read("S1: (1,1) (2,1)\nS2: (1,1)").unwrap().to_link(), "1,1/1");
    assert_eq!(Table::read("S1: 1:1 3:1\nS2: 1:1").unwrap().to_link(), "1,_,1/1");
}

#[test]
fn a_dummy_entry_is_skipped_with_a_note() {
    // I, T and C stand for an entry's index, term and command.
    for (dummy, notation) in [
        ("{0 <nil>}", "{T C00}"),
        ("{0 <nil>}", "{T I}"),
        ("{<nil> 0}", "{I T}"),
        ("{<nil> 0}", "{C T}"),
        ("{0 0 <nil>}", "{I T C00}"),
        ("{<nil> 0 0}", "{I T I}"),
        ("{0 <nil> 0}", "{T C I}"),
        ("{-1 <nil>}", "{T C00}"),
        ("{0 0}", "{T C00}"),
        ("{0 }", "{T vC}"),
        ("{0 []}", "{T C00}"),
        ("(0, None)", "(T, C)"),
        ("(null,0)", "(C,T)"),
        ("0:<nil>", "T:C"),
        ("{cmd:<nil> term:-1}", "{cmd:C term:T}"),
        ("{term:0,index:0}", "{term:T,index:I}"),
    ] {
        let row = |log: &[usize]| {
            let entry = |(term, index): (&usize, usize)| {
                let with_term = notation.replace('T', &term.to_string());
                format!(
                    " {}",
                    with_term.replace('I', &index.to_string()).replace('C', &(term + 4).to_string())
                )
            };
            format!("[{dummy}{}]", log.iter().zip(1..).map(entry).collect::<String>())
        };
        let [first, second, third] = [row(&[1, 1, 2]), row(&[1, 3]), row(&[])];
        let note = format!("“{dummy}” was skipped as a dummy");
        check_notations(&[
            (&format!("{first} / {second} / {third}"), &note),
            (&format!("S1: {first}\nS2: {second}\nS3: {third}"), &note),
        ]);
    }
    check_notations(&[
        ("[{1 <nil>} {1 7} {2 <nil>}] / [{1 <nil>} {3 2}] / []", "“{1 <nil>}” was read as one entry"),
        ("[{} {1 a} {1 b} {2 c}] / [{} {1 a} {3 d}] / [{}]", "one entry with a command"),
    ]);
    for text in ["[{0 a} {1 101}] / [{0 a}]", "[0, 1] / [0]", "[{0 <nil>} {0 5}] / [{0 <nil>}]"] {
        assert!(Table::read(text).unwrap_err().to_string().starts_with("S1: terms begin at 1"), "{text}");
    }
}

#[test]
fn several_logs_may_share_a_line() {
    check_notations(&[
        ("S1: 1 1 2  S2: 1 3  S3: -", ""),
        ("S1 1 1 2, S2 1 3, S3 -", ""),
        ("S1: [T1][T1][T2] S2: [T1][T3] S3: []", ""),
        ("S1=[1,1,2], S2=[1,3], S3=[]", ""),
        ("(a) 1 1 2 (b) 1 3 (c) -", ""),
        ("Server 1: 1 1 2 Server 2: 1 3 Server 3:", ""),
        ("Ann: 1 1 2 Bob: 1 3 Cy: none", ""),
        ("S1: 1 1 2   S2: 1 3\nS3: -", ""),
        ("1 1 2 | 1 3 | -", ""),
        ("[T1][T1][T2] [T1][T3] []", ""),
        ("{'S1': [1, 1, 2], 'S2': [1, 3], 'S3': []}", ""),
        ("{\n \"a\": [\n 1,\n 1,\n 2\n ],\n \"b\": [1, 3],\n \"c\": []\n}", ""),
        ("[\n[1, 1, 2],\n[1, 3],\n[]\n]", ""),
        ("Figure 8: S1: 1 1 2 S2: 1 3 S3: -", "“Figure 8:” was skipped"),
        ("$S_1$ & 1 & 1 & 2 \\\\ \\hline\n$S_2$ & 1 & 3 & \\\\\n$S_3$ & & & \\\\", ""),
    ]);
    for text in ["S1, S2: 1 2\nS3: 1", "S1-S2: 1 2\nS3: 1", "S1 and S2: 1 2  S3: 1", "S1/S2 1 2\nS3 1"] {
        assert_eq!(Table::read(text).unwrap().to_link(), "1,2/1,2/1", "{text}");
    }
}

#[test]
fn a_caption_or_heading_in_any_language_is_skipped_with_a_note() {
    let captions = "Figure 8;Time 3:;Term 4;Step 1:;(c);Rysunek 7;図 7;Logs;Logs:;Before;Week 3 homework;Q3;Leader: S1;\
        Quorum: 2;Note: 2 of 3 have it;Homework 2,,,;Exported 2024-01-02;12/03/2024;2024;# Raft logs;3. Which entries are safe?;5 servers;\
        Figure 8: S1 crashes, and S2 is elected;Logs of S1 and S2;Log 1 2 3;i 1 2 3;Sijainti: 1 2 3;番号 0 1 2";
    for caption in captions.split(';') {
        for table in ["S1: 1 1 2\nS2: 1 3\nS3: -", "P1\t1\t1\t2\nP2\t1\t3\nP3"] {
            let texts = [format!("{caption}\n{table}"), format!("{table}\n\n{caption}")];
            check_notations(&[(&texts[0], "was skipped as a"), (&texts[1], "was skipped as a")]);
        }
    }
    check_notations(&[
        ("槽位 1 2 3\nS1：1 1 2\nS2：1 3\nS3：", ""),
        ("Rysunek 7\n1 1 2\n1 3\n-", "“Rysunek 7” was skipped"),
        ("Sijainti 1 2 3\nAnn: 1 1 2\nBob: 1 3\nCy:", "heading of indexes"),
        (
            "Raft homework;;;\nDate: 2024-01-02;;;\n;;;\nServer;1;2;3\nS1;1;1;2\nS2;1;3;\nS3;;;",
            "“Raft homework”",
        ),
        ("S1,1.0,1.0,2.0\nS2,1.0,3.0,\nS3,,,", ""),
        ("X: 1 1 2\nS1: 1 3\nS2: -", "“X: 1 1 2” was read as a server's log"),
        (
            "Server,Role,1,2,3,commitIndex\nS1,leader,1,1,2,2\nS2,follower,1,3,,1\nS3,follower,,,,0",
            "column “Role”",
        ),
        (
            "| Node | Term | Log |\n|-|-|-|\n| A | 3 | 1, 1, 2 |\n| B | 3 | [1, 3] |\n| C | 1 | |",
            "column “Term”",
        ),
        ("Server\tEntry 1\tEntry 2\tEntry 3\n1\t1\t1\t2\n2\t1\t3\n3\t\t", ""),
    ]);
}

#[test]
fn a_remark_is_skipped_with_a_note() {
    let remarks = "← on 2 of 3;<- behind;(behind);(on 2 of 3);# 2 entries;// like S1;behind;- lags by 1 entry;commit=1;\
        (commit 1);commitIndex: 1;term=3;(term 3);(2 entries);✓;落后;up-to-date;out-of-date log;hasn't voted;\
        behind by 1;missing 1 entry;a stale log;[behind];behind (term 3)";
    for remark in remarks.split(';') {
        for log in ["1 3", "[1, 3]"] {
            check_notations(&[(
                &format!("S1: 1 1 2\nS2: {log}  {remark}\nS3: -"),
                "was skipped as a remark",
            )]);
        }
    }
    check_notations(&[
        ("S1 (term 3): 1 1 2\nS2: 1 3\nS3: -", "S1: “term 3” was skipped"),
        ("S1: term=3, log=[1,1,2]\nS2 term=3 log=[1,3]\nS3: log=[]", "S2: “term=3” was skipped"),
        ("S1,current,1,1,2\nS2,stale,1,3\nS3,new", "S2: “stale” was skipped"),
        ("S1: 1* 1* 2\nS2: 1* 3\nS3: -", "S1: “*” was skipped"),
        ("S1: 1 1 2 ← leader\nS2: 1 3\nS3: -", "ignore who leads"),
        ("S1 | 1 1 | 2\nS2 | 1 | 3\nS3", "S1: one cell has several numbers"),
    ]);
}

#[test]
fn a_cell_without_a_term_is_refused_by_name() {
    let mut faults = Vec::new();
    let mut check = |text: &str, cell: &str| match Table::read(text) {
        Err(why) if why.to_string().starts_with("S2: “") && why.to_string().contains(cell) => {}
        other => {
            faults.push(format!("{text:?}: {:?}", other.map(|it| it.to_link()).map_err(|it| it.to_string())))
        }
    };
    let rows = ": [1][@][2];: [1] [1] [@] [2];: [@][1];: [1][2][@];: (1) (@) (2);: 1 [@] 2;: [1, @, 2];: [1, 2, @];\
        : t1 | @ | t2;: 1 | @ | 2 down; | 1 | @ | @ | 2 | 2;: (1,1) (@) (3,2)";
    for row in rows.split(';') {
        for cell in ["X", "lost", "N/A", "#REF"] {
            check(&format!("S1: 1 1 2\nS2{}\nS3: 1", row.replace('@', cell).replace("#REF", "#REF!")), cell);
        }
    }
    for (row, cell) in [
        (": 1 X Y 2", "X"),
        (": 1 2 X X", "X"),
        (" X 2", "X"),
        (" | lost | 2", "lost"),
        ("\tN/A\t2", "N/A"),
        (": [1] X [2]", "X"),
        (": [1 1] 2 3", "“2”"),
        (": [1][y←4][2]", "y←4"),
        (": 1 | noop | 2", "noop"),
        (": 1 | ✗ | 2", "✗"),
        (": 1:a lost 2:b", "lost"),
    ] {
        check(&format!("S1: 1 1 2\nS2{row}\nS3: 1"), cell);
    }
    check("Server,Index,Term\nS1,1,1\nS2,1,1\nS2,2,", "index=2");
    assert!(faults.is_empty(), "\n{}", faults.join("\n"));
}

#[test]
fn a_fence_is_no_row_and_a_log_is_no_heading() {
    check_notations(&[
        ("```text\n1 1 2\n1 3\n-\n```", ""),
        ("~~~\r\n1 1 2 / 1 3 / -\r\n~~~", ""),
        ("```1,1,2/1,3/-```", ""),
    ]);
    assert_eq!(
        Table::read("S1 entries: 1 2\nS2 entries: 1 1\nS3 entries: 1").unwrap().to_link(),
        "1,2/1,1/1"
    );
}

#[test]
fn terms_that_may_be_indexes_are_noted() {
    let notes = |text: &str| Table::read(text).unwrap().notes.concat();
    assert!(
        notes("S1: [1:a] [2:b] [3:c]\nS2: [1:a] [2:b] [3:d]\nS3: [1:a]")
            .contains("The 2 in “[2:b]” was read as a term")
    );
    for text in ["S1: 1:a 2:b\nS2: 1:a 1:c", "S1: t1:a t2:b\nS2: t1:a", "S1: 1 2\nS2: 1", "1a / 1b"] {
        assert!(!notes(text).contains("If it is an index"), "{text}");
    }
}

#[test]
fn two_commands_at_one_index_and_term_cannot_happen() {
    for text in ["S1: 1 x←3\nS2: 1 x←4\nS3: 1 x←3", "1a / 1b / 1", "S1: (1,1,add)\nS2: (1,1,cmp)\nS3: -"]
    {
        let solution = solve(text);
        assert_eq!(solution.past.reason(), Some(("log-matching", Some(1))), "{text}");
        assert!(solution.answers()[0].text[0].to_string().starts_with("S1 and S2 have different commands"));
        assert_eq!(solve(&solution.table.to_link()).past, solution.past, "its link keeps the difference");
    }
    assert_eq!(solve("S1: 1 x←3\nS2: 1 SET x 3\nS3: 1").past.reason(), None);
}

#[test]
fn errors_name_the_cause() {
    for (text, cause) in [
        ("", "Write one log"),
        ("1 / 1 x 2", "S2: “x” isn't a term"),
        ("1 / abc", "S2: “abc” isn't a term"),
        ("0 1 1 / 1", "S1: terms begin at 1"),
        ("a: (1,1) (1,3) (2,3) / b: (1,1)", "(a): “(1,1)” has several numbers, but none of them counts"),
        ("S1: 1:1 2:1\nS2: 1 1", "S2: “1” is written differently from “1:1”"),
        ("S1: x←3 y←1\nS2: x←3", "S1: “x←3” has no term"),
        ("S1: #1:t1 #1:t2\nS2: 1", "S1 has two entries at index 1"),
        ("(a)\nS1: 1\nS2: 1\n(b)\nS1: 1 2\nS2: 1", "S1 has more than one log"),
        ("S1: 1 2 oops 3\nS2: 1", "S1: “oops” isn't a term"),
        ("S1: 1 1 ... 2\nS2: 1", "S1: “...” isn't a term"),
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
        "1 ;2 ;3;0;/;\n;\t;|;,;:;=;-;_;?;*;(;);[;];S1;Server ;index ; term ;down;x←;a;é;３;.;t; "
            .split(';')
            .collect();
    let (mut dice, mut read, mut faults) = (Dice(3), 0, Vec::new());
    let texts = sized(2_000, 20_000);
    for _ in 0..texts {
        let text: String = (0..dice.below(14)).map(|_| pieces[dice.below(pieces.len())]).collect();
        let Ok(table) = Table::read(&text) else { continue };
        let again = Table::read(&table.to_link()).map(|again| again.to_link());
        faults.extend(
            (again != Ok(table.to_link())).then(|| format!("{text:?} is {}: {again:?}", table.to_link())),
        );
        assert!(!Solution::of(table).answers().is_empty());
        read += 1;
    }
    assert!(read > texts / 20 && faults.is_empty(), "{read}\n{}", faults.join("\n"));
}
