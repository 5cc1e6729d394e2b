//! One file for each process, and answers that are messages of their own.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::{Script, append, judge, vote};
use crate::foreign::{Corrections, Matching, Run, Verdict, join};
use crate::world::Dice;

/// Rewrites a shared log as its servers would write it, each with a wild clock, and returns the files in a random order.
pub(super) fn split(lines: &[Value], has_answers: bool, dice: &mut Dice) -> Vec<String> {
    let mut files: BTreeMap<String, (usize, String)> = BTreeMap::new();
    let (mut sends, mut items) = (BTreeMap::<String, &Value>::new(), Vec::new());
    for original in lines {
        let (mut line, id) = (original.clone(), original["id"].to_string());
        let (event, send) =
            (original["event"].as_str().unwrap(), sends.get(&id).copied().unwrap_or(original));
        // A process that has crashed writes nothing.
        let server = match event {
            "item" => {
                items.push(&original["value"]);
                continue;
            }
            "start" => &original["server"],
            _ if send["ghost"] == true => {
                sends.insert(id, send);
                continue;
            }
            "send" | "return" => &send["from"],
            "receive" | "reply" => &send["to"],
            _ => continue,
        };
        match event {
            "start" => line = json!({"event": "run", "format": 1, "server": server}),
            "send" => _ = sends.insert(id, original),
            "reply" if has_answers => {
                line = json!({"event": "send", "id": format!("r{id}"), "answers": send["id"], "from": server, "to": send["from"], "rpc": "Answer", "body": original["body"]});
            }
            "return" if has_answers => line = json!({"event": "receive", "id": format!("r{id}")}),
            _ => {}
        }
        if let Some(ends) = original["body"]["Entries"]["$items"].as_array() {
            let item = |n: &Value| items[n.as_u64().unwrap() as usize].clone();
            line["body"]["Entries"] = ends.iter().step_by(2).map(item).collect();
        }
        let (seq, text) = files.entry(server.to_string()).or_default();
        *seq = if event == "start" { 1 } else { *seq + 1 };
        (line["seq"], line["at"]) = ((*seq).into(), dice.throw(1 << 40).into());
        *text += &format!("{line}\n");
    }
    let mut files: Vec<String> = files.into_values().map(|(_, text)| text).collect();
    files.sort_by_cached_key(|_| dice.throw(100));
    files
}

/// Returns the files of a, b and c, with answers as messages.
fn files(script: &Script) -> Vec<String> {
    let mut files = split(&script.lines, true, &mut Dice::new(1));
    files.sort_by_key(|file| ["a", "b", "c"].map(|name| !file.contains(&format!("\"server\":\"{name}\""))));
    files
}

fn judge_files(files: &[String]) -> Result<Run, String> {
    let mut run = Vec::new();
    for (file, name) in files.iter().zip(["a.jsonl", "b.jsonl", "c.jsonl", "d.jsonl"]) {
        join(&mut run, name, file.clone().into(), 1 << 20, super::decode_utf8)?;
    }
    Ok(Run::judge(run, 1 << 20, super::decode_utf8, &Corrections::default())?)
}

fn rule(run: &Run) -> Option<&'static str> {
    run.fault.as_ref().map(|fault| fault.rule.info().id)
}

fn two_votes() -> Script {
    let mut script = Script::new();
    script.vote("ab", 1, (0, 0), true).vote("cb", 1, (0, 0), true);
    script
}

#[test]
fn clocks_and_the_order_of_the_files_change_nothing() {
    for seed in 0..12 {
        let run = judge(&split(&two_votes().lines, seed % 2 == 0, &mut Dice::new(seed)).concat());
        assert_eq!(run.fault.unwrap().text, "b voted for a and then for c in term 1.");
    }
    let run = judge_files(&files(&two_votes())).unwrap();
    let places: Vec<String> = run.fault.unwrap().evidence.iter().map(|step| run.log.place(*step)).collect();
    assert_eq!(places, ["line 3 of b.jsonl", "line 5 of b.jsonl"]);
}

#[test]
fn a_vote_that_may_have_come_late_is_excused() {
    // b's second vote is for c, which a's vote has elected. Only the shared log shows that c didn't lead yet.
    let mut script = Script::new();
    script.send("bc", "RequestVote", vote(1, (0, 0))).send("cb", "RequestVote", vote(1, (0, 0)));
    script
        .event("receive", 2)
        .line(json!({"event": "reply", "id": 2, "body": {"Term": 1, "VoteGranted": true}}));
    script.vote("ca", 1, (0, 0), true);
    let mut counted = script.clone();
    script.append("ca", 1, (0, 0), &[], 0, true);
    assert_eq!(rule(&script.judge()), Some("two-votes"));
    assert_eq!(judge_files(&files(&script)).unwrap().verdict(), Verdict::Clean);
    counted.event("return", 2).append("ca", 1, (0, 0), &[], 0, true);
    assert_eq!(rule(&judge_files(&files(&counted)).unwrap()), Some("two-votes"));
}

#[test]
fn a_refusal_counts_only_if_the_leader_had_heard_the_confirmation() {
    for (is_heard, expected) in [(false, None), (true, Some("entry-dropped"))] {
        let mut script = Script::replicated();
        script.send("ab", "AppendEntries", append(1, (2, 1), &[1], 0)).event("receive", 4);
        script.line(json!({"event": "reply", "id": 4, "body": {"Term": 1, "Success": true}}));
        if is_heard {
            script.event("return", 4);
        }
        // This makes a's next request late in the merged order too.
        script.append("ac", 1, (0, 0), &[], 0, true).append("ab", 1, (3, 1), &[], 0, false);
        assert_eq!(rule(&script.judge()), Some("entry-dropped"));
        assert_eq!(rule(&judge_files(&files(&script)).unwrap()), expected);
    }
}

#[test]
fn missing_lines_stop_the_judge_and_accuse_nobody() {
    let whole = files(&Script::replicated());
    let run = judge_files(&whole).unwrap();
    assert!(
        run.verdict() == Verdict::Clean && run.progress().sentences[0].contains("checks of progress are off")
    );
    for file in 0..2 {
        for line in 1..whole[file].lines().count() - 1 {
            let mut files = whole.clone();
            files[file] = files[file].replace(whole[file].lines().nth(line).unwrap(), "");
            let run = judge_files(&files).unwrap();
            assert!(
                run.fault.is_none() && run.limits[0].contains("lines are missing: its `seq`"),
                "{:?}",
                run.limits
            );
        }
    }
    let limits = judge_files(&whole[..1]).unwrap().limits;
    assert!(
        limits[0].starts_with("stopped at line 3 of a.jsonl, because lines are missing: no file has"),
        "{limits:?}"
    );
}

#[test]
fn files_that_cannot_be_ordered_are_refused() {
    let whole = files(&two_votes());
    let refusal = |file: usize, old: &str, new: &str| {
        let mut files = whole.clone();
        files[file] = files[file].replace(old, new);
        judge_files(&files).unwrap_err()
    };
    assert!(refusal(2, "\"id\":2", "\"id\":1").starts_with("has two `send` lines with the id 1"));
    assert!(refusal(2, "\"c\"", "\"a\"").starts_with("has two files of server a"));
    assert!(refusal(0, "\"b\"", "\"b:80\"").starts_with("has a message to b:80 that b receives"));
    assert!(
        refusal(1, "\"format\"", "\"name\":\"other\",\"format\"").starts_with("has lines of several runs")
    );
}

#[test]
fn a_request_may_arrive_twice() {
    let mut files = files(Script::new().vote("ab", 1, (0, 0), false).vote("cb", 1, (0, 0), true));
    files[1] += r#"{"seq":6,"event":"receive","id":1}
        {"seq":7,"event":"send","id":"again","answers":1,"from":"b","body":{"VoteGranted":true}}"#;
    assert_eq!(judge_files(&files).unwrap().fault.unwrap().text, "b voted for c and then for a in term 1.");
}

#[test]
fn an_answer_without_its_request_s_id_is_read_if_only_one_fits() {
    let (mut script, yes) = (Script::new(), json!({"Term": 1, "VoteGranted": true}));
    script.send("ab", "RequestVote", vote(1, (0, 0))).event("receive", 1);
    script.send("ba", "VoteResponse", yes.clone()).event("receive", 2);
    script.send("cb", "RequestVote", vote(1, (0, 0))).event("receive", 3);
    let mut unclear = script.clone();
    assert_eq!(rule(&script.send("bc", "VoteResponse", yes.clone()).judge()), Some("two-votes"));
    unclear.send("cb", "RequestVote", vote(2, (0, 0))).event("receive", 4);
    let run = unclear.send("bc", "VoteResponse", yes).judge();
    assert_eq!(
        (run.verdict(), run.log.matchings.iter().find_map(Matching::example)),
        (Verdict::PartlyRead, None)
    );
    assert!(run.log.matchings.iter().any(|matching| matching.describe().contains("`answers`")));
}

#[test]
fn time_counts_from_the_first_line_and_numbers_may_be_quoted() {
    let text = two_votes()
        .text()
        .replace("\"at\":", "\"at\":179835742476900")
        .replace("\"Term\":1", "\"Term\":\"1\"");
    let run = judge(&text);
    assert_eq!((rule(&run), run.log.steps[0].at), (Some("two-votes"), 1));
}
