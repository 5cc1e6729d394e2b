//! Other people's names and lists, and damaged files.

use std::collections::BTreeMap;
use std::io::Write;

use serde_json::{Value, json};

use super::{Script, append, decode_utf8, judge};
use crate::foreign::log::Answer;
use crate::foreign::spans::{Span, Spans};
use crate::foreign::{Corrections, Run, Verdict};
use crate::world::Dice;

fn broken() -> Script {
    let mut script = Script::replicated();
    script.append("ab", 1, (2, 1), &[], 0, false);
    script
}

fn gzip(text: &str) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(text.as_bytes()).unwrap();
    encoder.finish().unwrap()
}

fn judge_bytes(bytes: Vec<u8>, max_bytes: usize) -> Result<Verdict, String> {
    Ok(Run::judge(bytes, max_bytes, decode_utf8, &Corrections::default())?.verdict())
}

#[test]
fn the_page_words_a_refusal_by_its_kind() {
    let clause =
        |bytes| Run::judge(bytes, 1 << 20, decode_utf8, &Corrections::default()).unwrap_err().into_clause();
    assert!(
        clause(gzip(&" ".repeat(2 << 20))).starts_with("it has more than 1 MiB when unpacked, the limit")
    );
    assert!(clause(br#"{"event":"run","format":99}"#.into()).starts_with("reading stopped at line 1"));
    assert!(clause(b"hello".into()).starts_with("it is no message log"));
}

#[test]
fn other_output_line_ends_and_gzip_are_normal() {
    let text = broken().text();
    let noisy = text.replace('\n', " done\r\nTest (3A): {\"event\":\"start\"} {\n=== RUN ");
    let run = judge(&format!("\u{feff}{noisy}{{\"at\":9,\"se"));
    assert_eq!((run.log.steps[run.fault.unwrap().step].line, run.limits.len()), (37, 0));
    for bytes in [gzip(&text), [gzip(&text[..99]), gzip(&text[99..])].concat()] {
        assert_eq!(judge_bytes(bytes, 1 << 20), Ok(Verdict::Broken));
    }
}

#[test]
fn invalid_bytes_matter_only_within_an_event() {
    let text = broken().text();
    let judge_with = |rest: &[u8]| judge_bytes([text.as_bytes(), rest].concat(), 1 << 20);
    assert_eq!(judge_with(b"debug: \xff\0\n{\"event\":\"start\",\"server\":\"\xe7\x8e"), Ok(Verdict::Broken));
    assert_eq!(judge_with("{\"event\":\"start\",\"server\":\"\u{fffd}\"}".as_bytes()), Ok(Verdict::Broken));
    let refusal = |line| Err(format!("is not UTF-8 text: see line {line}. Write the log in UTF-8"));
    assert_eq!(judge_with(b"{\"event\":\"start\",\"server\":\"\xe9\"}"), refusal(text.lines().count() + 1));
    let without_mark = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    assert_eq!(judge_bytes(without_mark, 1 << 20), refusal(1));
}

#[test]
fn a_log_may_end_anywhere() {
    let mut script = Script::replicated();
    let text = script.append("ab", 1, (2, 1), &[], 2, true).text();
    for end in text.find("receive").unwrap()..text.len() {
        assert_eq!(judge(&text[..end]).verdict(), Verdict::Clean, "{end}");
    }
    let packed = gzip(&text);
    assert_eq!(judge_bytes(packed[..packed.len() - 9].into(), 1 << 20), Ok(Verdict::Clean));
}

#[test]
fn after_a_gap_the_judge_stops() {
    let without = |text: &str, line| {
        text.lines()
            .enumerate()
            .filter(|(at, _)| at + 1 != line)
            .map(|(_, line)| format!("{line}\n"))
            .collect::<String>()
    };
    let run = judge(&without(&broken().text(), 8));
    assert_eq!(run.limits, ["stopped at line 8, because lines are missing: its `seq` is 9, not 8"]);
    assert_eq!(run.verdict(), Verdict::PartlyRead);
    // Without numbers, a later gap puts the missing `return` of line 8 in doubt.
    let unnumbered = broken().text().replace("seq", "other");
    assert_eq!(judge(&unnumbered).verdict(), Verdict::Broken);
    let run = judge(&without(&without(&unnumbered, 14), 8));
    assert_eq!((run.verdict(), run.limits.len()), (Verdict::PartlyRead, 2));
    assert!(judge(&Script::replicated().text().repeat(2)).limits[0].contains("another run begins"));
}

#[test]
fn what_is_no_log_or_too_large_is_refused() {
    let refusal = |bytes| judge_bytes(bytes, 1 << 20).unwrap_err();
    assert!(refusal(b"PASS\n".into()).starts_with("is no message log"));
    assert!(refusal(br#"{"event":"run","format":2}"#.into()).ends_with("needs a newer Raftarium"));
    assert_eq!(refusal(vec![b' '; (1 << 20) + 1]), "has more than 1 MiB");
    assert_eq!(refusal(gzip(&" ".repeat((1 << 20) + 1))), "has more than 1 MiB when unpacked");
    let mut damaged = gzip(&broken().text());
    *damaged.iter_mut().nth_back(5).unwrap() ^= 1;
    assert!(refusal(damaged).starts_with("is a damaged gzip file"));
}

#[test]
fn unknown_names_are_shown_and_can_be_corrected() {
    let text = broken().text().replace("PrevLogIndex", "Before");
    let run = judge(&text);
    assert_eq!(
        (run.verdict(), run.unread()),
        (Verdict::PartlyRead, vec!["AppendEntries.prevLogIndex".into()])
    );
    let matching = "AppendEntries as AppendEntries: term = Term, prevLogIndex = ?, prevLogTerm = PrevLogTerm, entries = Entries, \
                    leaderCommit = LeaderCommit; not used: Before";
    assert!(run.log.matchings.iter().any(|found| found.describe() == matching));
    let names = r#""names":{"AppendEntries":"Sync","AppendEntries.prevLogIndex":"before"},"format""#;
    assert_eq!(
        judge(&text.replace("AppendEntries", "Sync").replace("\"format\"", names)).verdict(),
        Verdict::Broken
    );
    let why = Corrections::default().add("Entry.index", "I").unwrap_err();
    assert_eq!(why, "`Entry.index` is not known; use term, command");
}

/// Returns a run in which a leads twice, with one entry at a time. `shape` writes the entries after an index.
fn with_entries(shape: impl Fn(&mut Value, usize)) -> Script {
    let mut script = Script::new();
    for (index, (previous, term)) in [(0, 1), (1, 1), (1, 2), (2, 2)].into_iter().enumerate() {
        if term != previous {
            script.vote("ab", term, (index as i64, previous), true);
        }
        let mut body = append(term, (index as i64, previous), &[term], index as i64);
        shape(&mut body, index);
        script.call("ab", "AppendEntries", body, json!({"Term": term, "Success": true}));
    }
    script
}

#[test]
fn entries_have_many_shapes() {
    const TERMS: [i64; 5] = [0, 1, 1, 2, 2];
    fn entries(first: usize, last: usize) -> Value {
        (first..=last).map(|index| json!({"Term": TERMS[index], "Command": index})).collect()
    }
    let shapes: [fn(&mut Value, usize); 6] = [
        |body, index| body["Entries"] = entries(index, index + 1),
        |body, index| body["Entries"] = entries(0, index + 1),
        |body, index| body["Entries"] = entries(1, index + 1),
        |body, index| body["Entries"] = entries(index + 1, index + 1)[0].clone(),
        |body, index| body["Entries"] = json!({"Terms": [TERMS[index + 1]], "Commands": [index]}),
        |body, index| (body["Entries"], body["EntryTerm"]) = (7.into(), TERMS[index + 1].into()),
    ];
    for (number, shape) in shapes.into_iter().enumerate() {
        let mut script = with_entries(shape);
        let run = script.vote("bc", 3, (4, 2), true).judge();
        assert_eq!((run.verdict(), run.fault), (Verdict::Clean, None), "shape {number}");
        assert_eq!(script.vote("bc", 4, (2, 1), true).judge().verdict(), Verdict::Broken, "shape {number}");
    }
}

#[test]
fn a_placeholder_in_a_heartbeat_is_no_entry() {
    let mut script = Script::new();
    script.vote("ab", 1, (0, 0), true);
    for (previous, term) in [((0, 0), -1), ((0, 0), 1), ((1, 1), -1), ((1, 1), 1), ((2, 1), -1)] {
        script.append("ab", 1, previous, &[term], 0, true);
    }
    script.clone().vote("bc", 2, (2, 1), true).is(Verdict::Clean);
    let text = "b confirmed entry 2 of term 1, but now says that its log ends at index 0 with term 0.";
    script.vote("bc", 2, (0, 0), true).breaks("entry-dropped", text);
    assert!(script.judge().fault.unwrap().rule.info().mistake.contains("lastLogTerm filled in wrongly"));
}

#[test]
fn missing_fields_are_told_from_misnamed_ones() {
    let mut unfinished = Script::new();
    unfinished.call("ab", "RequestVote", json!({"Term": 1, "CandidateId": 0}), json!({"VoteGranted": true}));
    let run = unfinished.judge();
    assert!(run.suggestions().is_empty() && run.describe_fields()[0].contains("no log fields yet"));
    let text = broken().text().replace("PrevLogIndex", "Before").replace("VoteGranted", "Fine");
    let run = judge(&text.replace(r#""Success":true"#, r#""Status":0"#));
    let expected = [
        ("AppendEntries.prevLogIndex", "Before"),
        ("AppendEntriesReply.success", "Status"),
        ("RequestVoteReply.voteGranted", "Fine"),
    ];
    assert_eq!(run.suggestions(), expected.map(|(ours, theirs)| (ours.to_owned(), theirs.to_owned())));
    assert_eq!(judge(&broken().text().replace("Success", "Rejected")).suggestions()[0].1, "YourField");
    assert!(run.describe_fields().is_empty());
}

#[test]
fn entries_that_are_sent_again_and_again_cost_no_more_work() {
    // Expanded, these are 8 million entries, twice the work that any log may need.
    let mut script = Script::new();
    script.vote("ab", 1, (0, 0), true);
    for n in 0..4_000 {
        let mut body = append(1, (0, 0), &[], n);
        body["Entries"] = json!({"$items": [0, n]});
        script.line(json!({"event": "item", "n": n, "value": {"Term": 1, "Command": n}}));
        script.call("ab", "AppendEntries", body, json!({"Term": 1, "Success": true}));
    }
    let log = script.judge().log;
    let mut judge = crate::foreign::Judge::new(&log, crate::foreign::Counting::readings(&log)[0], 3);
    (0..log.steps.len()).for_each(|step| judge.step(step));
    assert!(judge.work < 4_000 * 10 && judge.first_fault.is_none(), "{}", judge.work);
}

#[test]
fn no_value_causes_a_panic() {
    let values = [
        json!(null),
        json!(-1),
        json!(i64::MIN),
        json!(u64::MAX),
        json!(1 << 29),
        json!(3),
        json!(0.5),
        json!("a"),
        json!([[]]),
        json!({"$items": [0, i64::MAX]}),
    ];
    let mut dice = Dice::new(1);
    for _ in 0..1_000 {
        let mut script = with_entries(|_, _| ());
        script.restart("b").vote("bc", 3, (4, 2), true).append("bc", 3, (4, 2), &[3], 4, true);
        script
            .apply("b", 1, 0)
            .apply("b", 2, 1)
            .apply("c", 1, 0)
            .line(json!({"event": "end", "outcome": "failed"}));
        for _ in 0..3 {
            let at = dice.throw(script.lines.len() as u64) as usize;
            let mut value = &mut script.lines[at];
            while value.as_object().is_some_and(|fields| !fields.is_empty()) {
                let fields = value.as_object_mut().unwrap();
                let nth = dice.throw(fields.len() as u64) as usize;
                value = fields.values_mut().nth(nth).unwrap();
            }
            *value = values[dice.throw(values.len() as u64) as usize].clone();
        }
        if let Ok(run) = Run::judge(script.text().into(), 1 << 20, decode_utf8, &Corrections::default()) {
            assert!((0..run.log.steps.len()).all(|step| !run.log.describe(step)[0].is_empty()));
            assert!(!run.progress().sentences.is_empty());
        }
    }
}

#[test]
fn spans_behave_like_a_map() {
    let (mut dice, mut spans, mut map) = (Dice::new(2), Spans::default(), BTreeMap::new());
    for _ in 0..3_000 {
        let [first, length, value] = [20, 6, 3].map(|sides| dice.throw(sides) as i64);
        let last = first + length - 1;
        if value == 0 {
            spans.remove(first, last);
            map.retain(|index, _| !(first..=last).contains(index));
        } else {
            spans.set(first, last, value);
            map.extend((first..=last).map(|index| (index, value)));
        }
        assert!((0..30).all(|index| spans.get(index) == map.get(&index).copied()));
        let gaps: i64 =
            spans.gaps(3, 17, |value| value == 1).iter().map(|(first, last)| last - first + 1).sum();
        assert_eq!(gaps as usize, (3..=17).filter(|index| map.get(index) != Some(&1)).count());
        let wanted =
            [(3, 9, 1), (10, 10, 2), (11, 17, 1)].map(|(first, last, value)| Span { first, last, value });
        let indexes = |spans: &[Span<i64>]| {
            spans
                .iter()
                .flat_map(|span| (span.first..=span.last).map(move |index| (index, span.value)))
                .collect::<Vec<_>>()
        };
        let mut expected = indexes(&wanted);
        expected.retain(|(index, value)| map.get(index) != Some(value));
        assert_eq!(indexes(&spans.differences(&wanted)), expected);
        let changes = map.iter().filter(|(index, value)| map.get(&(*index - 1)) != Some(value));
        assert_eq!(spans.within(0, 30).count(), changes.count());
    }
}

#[test]
fn the_code_for_yes_is_found_where_index_0_also_means_the_first_entry() {
    let mut script = Script::new();
    script.vote("ab", 1, (0, 0), true);
    script.call("ab", "AppendEntries", append(1, (0, 0), &[1], 0), json!({"Term": 1, "Success": 0}));
    // c lacks the first entry, and refuses more often than b has agreed.
    for _ in 0..2 {
        script.call("ac", "AppendEntries", append(1, (0, 1), &[], 0), json!({"Term": 1, "Success": 1}));
    }
    let answers = Vec::from_iter(judge(&script.text()).log.calls.iter().map(|call| call.answer));
    assert_eq!(answers, [Answer::Yes, Answer::Yes, Answer::No, Answer::No]);
}
