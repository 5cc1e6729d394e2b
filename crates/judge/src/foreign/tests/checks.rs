//! Each rule with a log that breaks it, and similar logs that prove nothing.

use serde_json::json;

use super::{Script, append, vote};
use crate::foreign::Verdict::{Clean, PartlyRead};

#[test]
fn votes() {
    let mut voted = Script::new();
    voted.vote("ab", 1, (0, 0), true);
    voted.clone().vote("cb", 1, (0, 0), true).breaks("two-votes", "b voted for a and then for c in term 1.");
    voted.clone().vote("cb", 1, (0, 0), false).vote("ab", 1, (0, 0), true).is(Clean);
    let text = "b voted for a and, after a restart, for itself in term 1.";
    voted.clone().restart("b").vote("bc", 1, (0, 0), false).breaks("vote-forgotten", text);
    // A pre-vote, a late vote for the winner, and a candidate that refuses itself.
    let mut flagged = vote(1, (0, 0));
    flagged["IsPreVote"] = true.into();
    voted.clone().call("cb", "RequestVote", flagged, json!({"VoteGranted": true})).is(Clean);
    voted.clone().call("cb", "PreRequestVote", vote(1, (0, 0)), json!({"VoteGranted": true})).is(Clean);
    Script::replicated().vote("cb", 1, (0, 0), false).vote("ac", 1, (0, 0), true).is(Clean);
    voted.vote("bb", 1, (0, 0), false).is(Clean);
}

#[test]
fn vote_requests_of_several_types_may_be_pre_votes() {
    let mut script = Script::new();
    for (ends, kind) in [("ab", 0), ("cb", 1)] {
        let body = json!({"Term": 1, "LastLogIndex": 0, "LastLogTerm": 0, "VoteType": kind});
        script.call(ends, "RequestVote", body, json!({"VoteGranted": true}));
    }
    script.append("cb", 1, (0, 0), &[], 0, true).is(PartlyRead);
}

#[test]
fn leaders() {
    let text = "a acts as leader of term 1 with 1 of 3 votes, its own included, and needs 2.";
    Script::new()
        .vote("ab", 1, (0, 0), false)
        .append("ab", 1, (0, 0), &[], 0, true)
        .breaks("leader-without-majority", text);
    let mut unread = Script::new();
    unread.call("ab", "RequestVote", vote(1, (0, 0)), json!({"Fine": true})).append(
        "ab",
        1,
        (0, 0),
        &[],
        0,
        true,
    );
    unread.is(PartlyRead);
    unread.call("cb", "RequestVote", vote(1, (0, 0)), json!({"Fine": true})).append(
        "cb",
        1,
        (0, 0),
        &[],
        0,
        true,
    );
    unread.breaks("two-leaders", "c leads term 1, and so does a.");
    // An answer that is sent as a request of its own makes nobody a leader.
    Script::replicated().send("ba", "AppendEntriesResponse", json!({"Term": 1})).is(PartlyRead);
    Script::replicated().send("ba", "AppendEntries", json!({"Term": 1, "Success": true})).is(PartlyRead);
}

#[test]
fn clusters_that_never_talk_are_judged_apart() {
    let mut script = Script::replicated();
    script.vote("ac", 1, (0, 0), true).vote("xy", 1, (0, 0), true).vote("xz", 1, (0, 0), false);
    script.append("xy", 1, (0, 0), &[1], 0, true).append("ab", 1, (2, 1), &[], 2, true).is(Clean);
    script.vote("zy", 1, (0, 0), true).breaks("two-votes", "y voted for x and then for z in term 1.");
}

#[test]
fn terms() {
    let mut script = Script::replicated();
    script.vote("cb", 5, (0, 0), false).vote("ca", 5, (0, 0), false);
    let reply = |term, is_granted| json!({"Term": term, "VoteGranted": is_granted});
    script
        .clone()
        .append("ac", 1, (0, 0), &[], 0, true)
        .breaks("stale-term-accepted", "c had term 5, and now accepts a request of term 1.");
    script
        .clone()
        .call("ac", "RequestVote", vote(2, (2, 1)), reply(3, false))
        .breaks("term-went-back", "c had term 5, and now answers with term 3.");
    for unfilled in [0, 2] {
        script.clone().call("ac", "RequestVote", vote(2, (2, 1)), reply(unfilled, false)).is(Clean);
    }
    let text = "c had term 5 before its crash, and now campaigns in term 4.";
    script.restart("c").vote("ca", 4, (0, 0), false).breaks("term-forgotten", text);
    // The term rose while the handler ran.
    let mut torn = Script::replicated();
    torn.send("ac", "AppendEntries", append(1, (0, 0), &[], 0)).event("receive", 4).send(
        "cb",
        "RequestVote",
        vote(2, (0, 0)),
    );
    torn.line(json!({"event": "reply", "id": 4, "body": {"Term": 1, "Success": true}})).is(Clean);
}

#[test]
fn last_entries() {
    let text = "b confirmed entry 2 of term 1, and now votes for c, whose log ends at index 0 with term 0.";
    Script::replicated().vote("cb", 2, (0, 0), true).breaks("vote-for-stale-log", text);
    let text = "c says that its log ends at index 2 with term 1, but it never campaigned in that term or accepted such an entry.";
    Script::replicated().vote("cb", 2, (2, 1), true).breaks("false-last-entry", text);
    let text = "b asks for votes in term 2, but says that its log ends at index 2 with term 2.";
    Script::replicated().vote("bc", 2, (2, 2), true).breaks("campaign-in-used-term", text);
    // A handler that was interrupted may have stored them.
    let mut interrupted = Script::replicated();
    interrupted.send("ac", "AppendEntries", append(1, (0, 0), &[1, 1], 0)).event("receive", 4).restart("c");
    interrupted.vote("cb", 2, (2, 1), true).is(Clean);
}

#[test]
fn followers_logs() {
    let text = "c accepts a request that follows entry 2 of term 1, although it never accepted that entry.";
    Script::replicated().append("ac", 1, (2, 1), &[], 0, true).breaks("accepted-mismatch", text);
    Script::replicated()
        .call("ac", "Heartbeat", append(1, (2, 1), &[], 0), json!({"Success": true}))
        .is(Clean);
    for reply in [json!({"Success": true, "Conflict": true}), json!({"Success": true, "NextIndex": 1})] {
        let mut script = Script::replicated();
        script.call(
            "ac",
            "AppendEntries",
            append(1, (0, 0), &[], 0),
            json!({"Success": true, "Conflict": false}),
        );
        script.call("ac", "AppendEntries", append(1, (2, 1), &[], 0), reply).is(Clean);
    }
    let mut with_snapshot = append(1, (0, 0), &[], 0);
    with_snapshot["Snapshot"] = "data".into();
    let mut script = Script::replicated();
    script
        .call("ac", "AppendEntries", with_snapshot, json!({}))
        .append("ac", 1, (2, 1), &[], 0, true)
        .is(PartlyRead);
    let mut refused = Script::replicated();
    refused.append("ab", 1, (2, 1), &[], 0, false);
    refused
        .breaks("entry-dropped", "b confirmed entry 2 of term 1, but now refuses a request that follows it.");
    assert!(refused.judge().fault.unwrap().assumption.unwrap().contains("A refusal is always safe"));
    let text =
        "b confirmed entry 2 of term 1, but after a restart says that its log ends at index 0 with term 0.";
    Script::replicated().restart("b").vote("bc", 2, (0, 0), false).breaks("log-forgotten", text);
    // The entry may be compacted, and a leader may send entries before they are on its disk.
    Script::replicated()
        .append("ab", 1, (2, 1), &[], 2, true)
        .append("ab", 1, (1, 1), &[1], 2, false)
        .is(Clean);
    Script::replicated().restart("a").vote("ac", 2, (0, 0), true).is(Clean);
}

#[test]
fn commits() {
    Script::replicated().append("ab", 1, (2, 1), &[], 2, true).is(Clean);
    let text = "a commits entry 3 in term 1, but knows of 1 of 3 copies, its own included, and needs 2.";
    Script::replicated().append("ab", 1, (2, 1), &[1], 3, true).breaks("commit-without-majority", text);
    // The confirmation of the second entry doesn't arrive in term 1.
    let mut later = Script::replicated();
    later.lines.pop();
    later.vote("ab", 2, (2, 1), true).append("ab", 2, (2, 1), &[], 0, true);
    let text = "a commits entry 2 of term 1 by counting copies in term 2, before a majority has confirmed an entry of that term.";
    later.clone().append("ab", 2, (2, 1), &[], 2, true).breaks("commit-of-old-term", text);
    later.append("ac", 2, (0, 0), &[1, 1], 0, true).append("ab", 2, (2, 1), &[], 2, true).is(Clean);
}

#[test]
fn a_reply_may_confirm_what_a_lost_reply_did() {
    let mut script = Script::replicated();
    script.append("ab", 1, (2, 1), &[1], 0, true).lines.pop();
    script.call("ab", "AppendEntries", append(1, (2, 1), &[], 0), json!({"Success": true, "MatchIndex": 3}));
    script.append("ab", 1, (3, 1), &[], 3, true).is(Clean);
}

#[test]
fn leaders_logs() {
    let text = "a sends entry 3 of term 2 as leader of term 1, which is earlier than the entry.";
    Script::replicated().append("ab", 1, (2, 1), &[2], 0, false).breaks("leader-log-changed", text);
    let mut other = append(1, (0, 0), &[1, 1], 0);
    other["Entries"][1]["Command"] = "other".into();
    let text = "a sends entry 2 of term 1, which was sent earlier with another command.";
    Script::replicated().send("ac", "AppendEntries", other).breaks("log-matching", text);
    let mut script = Script::replicated();
    script.append("ab", 1, (2, 1), &[], 2, true).call("cb", "RequestVote", vote(2, (0, 0)), json!({}));
    let text = "c leads term 2 with entry 1 of term 2, but one of term 1 was committed there.";
    script.send("cb", "AppendEntries", append(2, (0, 0), &[2], 0)).breaks("committed-entry-lost", text);
}

#[test]
fn a_clean_run_says_where_progress_stopped() {
    let mut script = Script::replicated();
    script.append("ab", 1, (2, 1), &[], 2, true).vote("bc", 2, (2, 1), false).vote("bc", 3, (2, 1), true);
    for _ in 0..3 {
        script.append("bc", 3, (2, 1), &[], 2, false);
    }
    let expected = [
        "The last commit is on line 17 (0.000 s before the end): a announces index 2 in term 1.",
        "After it, 2 terms had an election that reached a majority, and 1 of them a leader.",
        "From line 31 on, c refused 3 AppendEntries from b although their term was current, and accepted none.",
    ];
    let (run, progress) = (script.judge(), script.judge().progress());
    assert_eq!(progress.sentences, expected);
    assert_eq!(
        (progress.first_refusal.map(|step| run.log.steps[step].line), progress.lasted),
        (Some(31), false)
    );
    assert!(Script::replicated().append("ab", 1, (2, 1), &[], 2, true).judge().progress().lasted);
    // A candidate that is cut off, and its refusals of an old term, are as they should be.
    let mut cut_off = Script::replicated();
    cut_off.append("ab", 1, (2, 1), &[], 2, true).send("ca", "RequestVote", vote(2, (0, 0)));
    for reply_term in [2, 0, 2, 0, 0] {
        cut_off.call(
            "ac",
            "AppendEntries",
            append(1, (2, 1), &[], 2),
            json!({"Term": reply_term, "Success": false}),
        );
    }
    assert_eq!(cut_off.judge().progress().sentences[1..], [""; 0]);
}
