//! Each hint with a log that shows it, and a similar log that is healthy.

use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;
use serde_json::json;

use super::{Script, append, judge, vote};
use crate::foreign::Verdict;

impl Script {
    /// Begins with a as leader of term 1 after 200 ms, and one entry that all have.
    fn led() -> Script {
        let mut script = Script::new();
        script.wait(200).vote("ab", 1, (0, 0), true).vote("ac", 1, (0, 0), true);
        for ends in ["ab", "ac"] {
            script.append(ends, 1, (0, 0), &[1], 0, true).append(ends, 1, (1, 1), &[], 1, true);
        }
        script
    }

    /// Repeats something every `millis`.
    fn repeat(
        &mut self,
        times: i64,
        millis: u64,
        mut act: impl FnMut(&mut Script, i64) -> &mut Script,
    ) -> &mut Script {
        (0..times).for_each(|round| _ = act(self.wait(millis), round));
        self
    }

    /// Lets a lead for a second.
    fn beat(&mut self) -> &mut Script {
        self.repeat(20, 50, |script, _| {
            script.append("ab", 1, (1, 1), &[], 1, true).append("ac", 1, (1, 1), &[], 1, true)
        })
    }

    fn end(&mut self, outcome: &str) -> &mut Script {
        self.line(json!({"event": "end", "outcome": outcome}))
    }

    /// Checks the hints, also with all times ten times as long.
    #[track_caller]
    fn hints(&self, ids: &[&str]) {
        let mut slow = self.clone();
        slow.waits.iter_mut().for_each(|(_, millis)| *millis *= 10);
        for run in [self.judge(), slow.judge()] {
            assert_eq!(
                run.hints.iter().map(|hint| hint.symptom.info().id).collect::<Vec<_>>(),
                ids,
                "{:?}",
                run.hints
            );
            assert!(run.hints.iter().all(|hint| (2..=3).contains(&hint.evidence.len())), "{:?}", run.hints);
        }
    }

    #[track_caller]
    fn hint(&self, id: &str, text: &str) {
        self.hints(&[id]);
        assert_eq!(self.judge().hints[0].text, text);
    }
}

#[test]
fn applies() {
    let mut script = Script::led();
    script
        .append("ab", 1, (1, 1), &[1, 1], 1, true)
        .apply("a", 1, 1)
        .apply("a", 2, 2)
        .apply("b", 1, 1)
        .hints(&[]);
    script.clone().apply("a", 2, 2).hint("applied-out-of-order", "a applies index 2 after index 2.");
    script.clone().apply("b", 3, 3).hint("applied-out-of-order", "b applies index 3 after index 1.");
    script.clone().apply("b", 2, 7).hint("applied-differently", "b applies 7 at index 2, where a applied 2.");
    // A snapshot whose apply isn't recorded, and an applier that goes on after its server's restart.
    let snapshot = json!({"Term": 1, "LastIncludedIndex": 2, "LastIncludedTerm": 1});
    script.clone().call("ab", "InstallSnapshot", snapshot, json!({"Term": 1})).apply("b", 3, 3).hints(&[]);
    let mut late = script.clone();
    late.line(json!({"event": "apply", "server": "b", "index": 3, "snapshot": true}))
        .apply("b", 2, 2)
        .hints(&[]);
    late.end("failed").hint("applied-out-of-order", "b applies index 2 after a snapshot up to index 3.");
    script
        .clone()
        .apply("c", 2, 2)
        .end("failed")
        .hint("applied-out-of-order", "c applies index 2 before any other.");
    script.clone().restart("a").apply("a", 1, 1).apply("a", 3, 3).apply("a", 2, 2).hints(&[]);
    script.apply("a", 3, 3).clone().append("ab", 1, (3, 1), &[1], 1, true).apply("a", 4, 4).hints(&[]);
    let text = "a applies index 4, although at most 1 of 3 servers, itself included, have sent or accepted that entry.";
    script.append("ac", 1, (3, 1), &[1], 1, false).apply("a", 4, 4).hint("applied-without-majority", text);
}

#[test]
fn a_missing_apply_counts_only_if_applies_are_recorded() {
    let mut script = Script::led();
    script.apply("a", 1, 1).apply("b", 1, 1).beat();
    let text = "c accepts a leaderCommit that covers index 1, but the log shows no apply of it there in the 1.000 s that follow.";
    script.hint("never-applied", text);
    script.apply("c", 1, 1).hints(&[]);
    Script::led().beat().hints(&[]);
    let mut script = Script::led();
    script.beat().end("failed").hints(&["never-applied"]);
    script.lines[0]["applies"] = false.into();
    script.hints(&[]);
}

#[test]
fn handlers() {
    let mut script = Script::led();
    script.send("ac", "AppendEntries", append(1, (1, 1), &[], 1)).event("receive", 7);
    script.clone().restart("c").end("panic").hints(&[]);
    let text = "The program panicked after c had received AppendEntries from a, and before it answered.";
    script.clone().append("ac", 1, (1, 1), &[], 1, true).end("panic").hints(&["died-in-handler"]);
    script.clone().end("panic").hint("died-in-handler", text);
    script.repeat(20, 50, |script, _| script.append("ab", 1, (1, 1), &[], 1, true));
    let text = "c receives AppendEntries from a, and answers nothing in the 1.000 s that follow, with 1 request waiting.";
    script.clone().end("panic").hint("handler-stuck", text);
    script.clone().restart("c").hints(&[]);
    // A tester that tidies up hides nothing, but a log that was read in part may go on.
    script.line(json!({"event": "crash", "server": "c"})).wait(10).end("passed").hints(&["handler-stuck"]);
    assert_eq!(judge(&format!("{}{{\"seq\":999,\"event\":\"lost\"}}", script.text())).hints, []);
}

#[test]
fn old_leaders() {
    let answered_with = |term: i64| {
        let mut script = Script::led();
        script.send("cb", "RequestVote", vote(2, (1, 1))).repeat(20, 50, |script, _| {
            script.call(
                "ac",
                "AppendEntries",
                append(1, (1, 1), &[], 1),
                json!({"Term": term, "Success": false}),
            )
        });
        script
    };
    let text =
        "a gets 20 replies with a higher term, but still sends as leader of term 1 0.950 s after the first.";
    answered_with(2).hint("no-step-down", text);
    answered_with(2).vote("ab", 3, (1, 1), true).hints(&[]);
    let text =
        "c has shown term 2, but for 0.950 s its 20 replies to a, the leader of term 1, name no higher term.";
    answered_with(0).hint("term-not-told", text);
}

#[test]
fn silence() {
    let text = "a, b and c are running and a majority, but send each other no request in the last 2.000 s.";
    Script::led().wait(2_000).end("passed").hints(&[]);
    let mut script = Script::new();
    script.wait(200).vote("ab", 1, (0, 0), true);
    script.clone().wait(600).end("failed").hints(&[]);
    script.clone().wait(2_000).end("failed").hint("nobody-campaigns", text);
    script
        .line(json!({"event": "link", "from": "a", "to": "b", "up": true}))
        .wait(2_000)
        .end("failed")
        .hints(&[]);
    let mut script = Script::new();
    script
        .wait(5_000)
        .end("failed")
        .hint("nobody-campaigns", "a, b and c are running, but nobody sent anything in 5.000 s.");
    assert!(script.judge().is_silent());
}

#[test]
fn voters() {
    let mut script = Script::led();
    script.append("ab", 1, (1, 1), &[1], 1, true);
    let text = "b refuses its vote in 9 terms, and never campaigns itself, although in these last 1.600 s it grants no vote and hears from no current leader.";
    let mut idle = script.clone();
    idle.repeat(9, 200, |script, round| script.vote("cb", 2 + round, (1, 1), false))
        .hint("voter-never-campaigns", text);
    idle.vote("bc", 11, (2, 1), true).hints(&[]);
    script.wait(200).send("ca", "RequestVote", vote(2, (1, 1)));
    script.repeat(3, 200, |script, round| script.vote("bc", 3 + round, (2, 1), false));
    let text = "c refuses its vote in 3 terms in which it neither campaigns nor votes for another, although the candidate's log is \
                at least as up to date: b says that its log ends at index 2 with term 1, and the voter says index 1 with term 1.";
    script.hint("vote-withheld", text);
    // The answers may be in a field that is only guessed, and the verdict doesn't depend on it.
    let guessed = judge(&script.text().replace("VoteGranted", "Fine"));
    assert_eq!((guessed.verdict(), guessed.hints[0].text.as_str()), (Verdict::PartlyRead, text));
    let mut repeated = Script::led();
    repeated.send("ca", "RequestVote", vote(1, (0, 0))).wait(200);
    repeated.repeat(3, 200, |script, round| script.vote("bc", 2 + round, (0, 0), false)).hints(&[]);
    // What a leader said as a candidate is out of date.
    let mut script = Script::led();
    script.repeat(3, 200, |script, round| script.vote("ba", 2 + round, (1, 1), false)).hints(&[]);
}

#[test]
fn hasty_campaigns() {
    let campaigning_after = |millis| {
        let mut script = Script::led();
        script.repeat(3, 200, |script, round| {
            let term = 2 + 2 * round;
            script.vote("ab", term, (1, 1), true).append("ab", term, (1, 1), &[], 1, true);
            script.wait(millis).vote("bc", term + 1, (1, 1), true)
        });
        script
    };
    let text = "b campaigns 3 times within 0.011 s of a request from the leader of its term.";
    campaigning_after(10).hint("timer-not-reset", text);
    campaigning_after(150).hints(&[]);
}

#[test]
fn repairs() {
    let mut script = Script::led();
    script.append("ab", 1, (1, 1), &[1; 30], 1, true);
    let mut stuck = script.clone();
    stuck.repeat(20, 50, |script, round| script.append("ac", 1, (31 - round % 2, 1), &[], 31, false));
    let text = "a learns that c refuses prevLogIndex 30 in a current term. Over 0.850 s it is refused 18 more times without going \
                below an index that was refused before.";
    stuck.hint("no-back-up", text);
    // An early fault doesn't hide it.
    let mut faulty = stuck.clone();
    faulty.lines[8]["from"] = "b".into();
    assert!(faulty.judge().fault.is_some());
    faulty.hints(&["no-back-up"]);
    stuck.append("ac", 1, (1, 1), &[1; 30], 31, true).hints(&[]);
    let mut forward = script.clone();
    forward
        .repeat(20, 50, |script, round| script.append("ac", 1, (1 + round, 1), &[1], 31, true))
        .hints(&["slow-catch-up"]);
    script.repeat(20, 50, |script, round| script.append("ac", 1, (31 - round, 1), &[], 31, false));
    let text = "a moves its prevLogIndex for c by a single entry 19 times in 0.900 s, and the run ends before that follower has caught up.";
    script.hint("slow-catch-up", text);
    script.append("ac", 1, (1, 1), &[1; 30], 31, true).hints(&[]);
}

#[test]
fn commits_and_heartbeats() {
    let mut script = Script::led();
    script
        .append("ab", 1, (1, 1), &[1], 1, true)
        .repeat(20, 50, |script, _| script.append("ab", 1, (2, 1), &[], 1, true));
    let text = "a knows that 2 of 3 servers, itself included, have entry 2 of its term 1, but 1.000 s later its leaderCommit is still no higher than 1.";
    script.hint("commit-stuck", text);
    script.append("ab", 1, (2, 1), &[], 2, true).hints(&[]);
    let beating = |millis| {
        Script::led().repeat(110, millis, |script, _| script.append("ab", 1, (1, 1), &[], 1, true)).clone()
    };
    beating(1).hint("heartbeat-flood", "a sends b 101 requests without entries in 0.101 s.");
    beating(20).hints(&[]);
}

#[test]
fn a_dead_process_is_no_stuck_handler() {
    let failing_after = |millis| {
        let mut script = Script::led();
        script.repeat(20, 50, |script, _| {
            script.append("ab", 1, (1, 1), &[], 1, true).send(
                "ac",
                "AppendEntries",
                append(1, (1, 1), &[], 1),
            );
            let id = script.calls;
            script.event("receive", id).wait(millis).event("lost", id)
        });
        script
    };
    let text = "c receives AppendEntries from a, and never answers again. That request fails, and 19 later ones fail at once, so its process has probably died.";
    failing_after(14).hint("died-in-handler", text);
    failing_after(14).restart("c").hints(&[]);
    failing_after(200).hints(&["handler-stuck"]);
}

/// Lets a leader back up while two thirds of the replies are up to 2 s late. `lower` gets the current prevLogIndex and
/// the refused one, and returns the next.
fn back_up_with_late_replies(seed: u64, lower: fn(i64, i64) -> i64) -> Script {
    let mut random = Pcg32::seed_from_u64(seed);
    let mut script = Script::led();
    script.append("ab", 1, (1, 1), &[1; 199], 1, true);
    let mut previous = 200;
    let mut late = Vec::new();
    for round in 0..100 {
        script.wait(100).append("ab", 1, (200, 1), &[], 200, true);
        script.send("ac", "AppendEntries", append(1, (previous, 1), &[], 200));
        let id = script.calls;
        script
            .event("receive", id)
            .line(json!({"event": "reply", "id": id, "body": {"Term": 1, "Success": false}}));
        let longest = 1 + random.next_u32() % 20;
        let delay = if random.next_u32().is_multiple_of(3) { 0 } else { 2 + random.next_u32() % longest };
        late.push((round + delay, id, previous));
        for (_, id, refused) in late.iter().filter(|(due, ..)| *due == round) {
            script.event("return", *id);
            previous = lower(previous, *refused);
        }
    }
    script
}

#[test]
fn late_replies_do_not_hide_how_a_leader_backs_up() {
    for seed in 0..8 {
        back_up_with_late_replies(seed, |_, refused| refused).hints(&["no-back-up"]);
        back_up_with_late_replies(seed, |current, _| current - 1).hints(&["slow-catch-up"]);
        back_up_with_late_replies(seed, |_, refused| refused - 1).hints(&["slow-catch-up"]);
        back_up_with_late_replies(seed, |_, refused| refused - 3).hints(&[]);
    }
}

#[test]
fn the_slowest_reply_is_stated_if_it_exceeds_a_timeout() {
    let describe = |handling, travelling| {
        let mut script = Script::led();
        script.send("ac", "AppendEntries", append(1, (1, 1), &[], 1)).event("receive", 7).wait(handling);
        script.line(json!({"event": "reply", "id": 7, "body": {"Term": 1, "Success": true}}));
        script.wait(travelling).event("return", 7).judge().progress().sentences[1..].concat()
    };
    let start = "The slowest reply, on line 31, took 2.800 s, and an election timeout is about 0.200 s. Most of that time passed";
    assert_eq!(
        describe(2_700, 100),
        format!("{start} inside c: the machine may be overloaded, or a lock is held for long.")
    );
    assert_eq!(
        describe(100, 2_700),
        format!("{start} on the way: the test delays messages, or the machine is overloaded.")
    );
    assert_eq!(describe(100, 50), "");
}
