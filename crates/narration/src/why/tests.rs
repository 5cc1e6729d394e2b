//! Checks the answers to *Why?* in scripted and random runs.

use super::entry::{Copy, Verdict, entry_status};
use super::*;
use crate::fixture::{play, play_at_random};
use crate::recording::Player;

fn ask(player: &Player, subject: Subject) -> Why {
    why(&player.checked().cluster, player.events(), subject).expect("it is answered")
}

fn texts(steps: &[Step]) -> Vec<&str> {
    steps.iter().map(|step| step.text.as_str()).collect()
}

const ELECT_S1: &str = "set timers=off
    timeout S1
    run 50ms";

#[test]
fn a_leader_is_explained_by_its_votes() {
    let why = ask(&play(ELECT_S1), Subject::Role(ServerId(1)));
    assert_eq!(why.sentence, "S1 leads term 1.");
    assert_eq!(why.rule, Some(Rule::MajorityElects));
    let steps = texts(&why.steps);
    assert_eq!(steps.first(), Some(&"S1's timer ran out: it starts an election for term 1."));
    assert_eq!(steps.last(), Some(&"S1 has the 2 votes it needs: it leads term 1."));
    assert_eq!(why.parts.len(), 2, "{:?}", why.parts);
    assert_eq!(why.parts[0].text, "S1 counts its own vote: 1 of the 2 it needs.");
}

#[test]
fn a_refusal_waits_for_the_disk_because_of_its_term_and_a_vote_because_of_itself() {
    let player =
        play(&format!("{ELECT_S1}\nkill S3\nSET x 1\nrun 100ms\nkill S1\nstart S3\ntimeout S3\nrun 50ms"));
    let rule_of = |words: &str| {
        let event = player.events().iter().find(|event| words::caption(event).text.contains(words));
        ask(&player, Subject::Event(event.expect(words).id)).rule
    };
    assert_eq!(rule_of("S2 has term 2 on its disk, and now sends S3 its refusal."), Some(Rule::PersistTerm));
    assert_eq!(rule_of("so now it gives S1 its vote"), Some(Rule::PersistVote));
}

#[test]
fn the_answer_picks_the_effect_that_was_asked_about() {
    let mut player = play(&format!("{ELECT_S1}\nSET x 1"));
    let why = ask(&player, Subject::Role(ServerId(2)));
    assert_eq!(texts(&why.steps).last(), Some(&"S2 follows S1, the leader of term 1."));
    assert_eq!(why.rule, Some(Rule::ResetTimerWhenDue));
    let answers = |player: &Player| {
        let flights = player.checked().cluster.network.in_flight.values();
        flights.map(|flight| flight.packet.clone()).find(|packet| packet.kind() == "AppendEntriesReply")
    };
    while answers(&player).is_none() {
        player.step();
    }
    let answer = answers(&player).unwrap();
    let why = ask(&player, Subject::Message(answer.id));
    assert_eq!(why.rule, Some(Rule::PersistEntries));
    assert!(why.steps.last().unwrap().text.contains("holds the log up to index 1"), "{:?}", why.steps);
}

#[test]
fn the_commit_status_of_an_entry_is_explained() {
    let player = play(&format!("{ELECT_S1}\ncut S1 -> S2\ncut S1 -> S3\nSET x 1\nrun 50ms"));
    let cluster = &player.checked().cluster;
    let first = entry_status(cluster, ServerId(1), Index(1)).unwrap();
    assert_eq!((first.verdict, first.stored.len()), (Verdict::Committed, 3));
    let second = entry_status(cluster, ServerId(1), Index(2)).unwrap();
    assert_eq!((second.verdict, second.needed, second.voters), (Verdict::TooFew, 2, 3));
    assert_eq!(second.copies[1], (ServerId(2), Copy::Missing));
    let why = ask(&player, Subject::Entry(ServerId(1), Index(2)));
    assert_eq!(why.sentence, "Entry 2 is not committed: it is stored on S1; 2 of 3 are needed.");
    assert_eq!(why.rule, Some(Rule::MajorityCommits));
    let why = ask(&player, Subject::Entry(ServerId(1), Index(1)));
    assert_eq!(why.parts.len(), 2, "the copies that were counted: {:?}", why.parts);
    let behind = entry_status(cluster, ServerId(2), Index(1)).unwrap();
    assert_eq!(behind.verdict, Verdict::NotToldYet);
}

#[test]
fn an_old_term_entry_commits_only_with_a_current_term_entry() {
    let player = play(
        "set timers=off noop=off fsync=0ms
         timeout S1
         settle
         cut S1 - S2
         cut S1 - S3
         SET x 1
         settle
         kill S1
         timeout S2
         settle
         kill S2
         heal
         start S1
         timeout S1
         settle
         timeout S1
         settle",
    );
    let verdict = entry_status(&player.checked().cluster, ServerId(1), Index(1)).unwrap().verdict;
    assert_eq!(verdict, Verdict::OlderTerm);
    let why = ask(&player, Subject::Entry(ServerId(1), Index(1)));
    assert_eq!(why.rule, Some(Rule::CommitOwnTerm));
}

#[test]
fn lost_messages_are_not_listed_as_causes() {
    let player = play("timeout S1\nrun 100ms\ncut S1 - S3\nSET x 1\nrun 100ms");
    let why = ask(&player, Subject::Entry(ServerId(2), Index(2)));
    assert_eq!(why.sentence, "Entry 2 is committed, and S2 knows it.");
    let steps = texts(&why.steps);
    assert!(steps.iter().all(|step| !step.contains("lost")), "{steps:?}");
}

#[test]
fn a_lost_message_and_a_clients_answer_are_explained() {
    let player = play(&format!("{ELECT_S1}\nSET x 1\nrun 120ms\ncut S1 -> S2\nbeat S1"));
    let lost = player.events().last().unwrap();
    let why = ask(&player, Subject::Event(lost.id));
    assert_eq!(why.event, Some(lost.id));
    assert_eq!(texts(&why.parts), ["The link from S1 to S2 is cut, in this direction only."]);
    assert_eq!(
        (why.rule, why.unruled.as_str()),
        (None, "This was done by hand: no rule of Raft decided it.")
    );
    let why = ask(&player, Subject::Link(ServerId(1).into(), ServerId(2).into()));
    assert_eq!(why.sentence, "Nothing gets from S1 to S2; the other direction works.");
    assert_eq!(texts(&why.steps), ["The link from S1 to S2 is cut, in this direction only."]);
    let why = ask(&player, Subject::Client(crate::sim::statement::ClientId(1)));
    assert_eq!(why.sentence, "c1 sent SET x 1 and got OK.");
    assert_eq!(texts(&why.steps).last(), Some(&"c1 has its answer: OK."));
    assert!(why.steps.len() >= 3, "{:?}", why.steps);
}

#[test]
fn every_subject_in_random_runs_has_an_answer() {
    for seed in 0..20 {
        let player = play_at_random(seed, 150);
        let cluster = &player.checked().cluster;
        for event in player.events() {
            let why = ask(&player, Subject::Event(event.id));
            assert!(!why.sentence.contains('{') && why.sentence.len() > 3, "{}", why.sentence);
            assert_eq!(why.steps.last().map(|step| step.event), Some(event.id));
            assert!(why.steps.is_sorted_by_key(|step| step.event));
        }
        for (id, machine) in &cluster.machines {
            let mut subjects = vec![Subject::Role(*id)];
            if let Some(host) = &machine.host {
                subjects.extend([
                    Subject::Term(*id),
                    Subject::Vote(*id),
                    Subject::Commit(*id),
                    Subject::Log(*id),
                ]);
                let log = &host.server.log;
                subjects.extend(log.iter().map(|(index, _)| Subject::Entry(*id, index)));
            }
            for subject in subjects {
                ask(&player, subject);
            }
        }
        for id in cluster.network.in_flight.keys() {
            assert!(!ask(&player, Subject::Message(*id)).steps.is_empty());
        }
        for id in cluster.clients.keys() {
            ask(&player, Subject::Client(*id));
        }
    }
}

#[test]
fn refusals_that_wait_for_the_same_disk_write_keep_their_own_reasons() {
    let player = play(
        "set timers=off
        hold S2 -> S1
        disk S2 100ms
        timeout S2
        timeout S1
        run 30ms
        timeout S2
        timeout S2
        timeout S1
        run 500ms",
    );
    let flights = player.checked().cluster.network.in_flight.values();
    let replies = flights.filter(|flight| flight.packet.kind() == "RequestVoteReply");
    let answers: Vec<Why> = replies.map(|flight| ask(&player, Subject::Message(flight.packet.id))).collect();
    assert_eq!(answers[0].sentence, "S2 refuses S1 its vote for term 1: it voted for itself in this term.");
    assert_eq!(answers[0].decisive_rule(), Some(Rule::OneVoteATerm));
    assert_eq!(answers[1].sentence, "S2 refuses S1 its vote for term 2: the request is from an older term.");
}

#[test]
fn a_refused_snapshot_is_explained_by_its_term() {
    let player = play(&format!(
        "kill S3
        {ELECT_S1}
        SET x 1
        run 50ms
        snapshot S1
        run 50ms
        hold InstallSnapshot
        start S3
        beat S1
        run 50ms
        timeout S3
        timeout S3
        deliver InstallSnapshot
        run 8ms"
    ));
    let mut flights = player.checked().cluster.network.in_flight.values();
    let reply = flights.find(|flight| flight.packet.kind() == "InstallSnapshotReply").unwrap();
    let why = ask(&player, Subject::Message(reply.packet.id));
    assert_eq!(why.sentence, "S3 ignores a message from S1: its term, 1, is over.");
}

#[test]
fn every_refusal_in_random_runs_has_a_reason_that_fits_it() {
    use crate::raft::message::Message;
    use crate::sim::packet::{Answer, Body};

    let mut kinds = std::collections::BTreeSet::new();
    for seed in 0..20 {
        let player = play_at_random(seed, 600);
        for packet in player.events().iter().flat_map(Event::sent) {
            let to = packet.to;
            let expected = match &packet.body {
                Body::Server(Message::RequestVoteReply(it)) if !it.vote_granted => {
                    format!("refuses {to} its vote")
                }
                Body::Server(Message::PreVoteReply(it)) if !it.vote_granted => {
                    format!("would not vote for {to}")
                }
                Body::Server(Message::AppendEntriesReply(it)) if !it.success => match it.prev_log_index {
                    Index(0) => "older term".into(),
                    index => format!(" {index}"),
                },
                Body::Reply(reply) => match reply.answer {
                    Answer::NotLeader(_) => "turns a client away".into(),
                    Answer::LeadershipLost(_) => "lost its leadership".into(),
                    Answer::Busy => "too many".into(),
                    Answer::Done(_) => continue,
                },
                _ => continue,
            };
            let reason =
                find_refusal(player.events(), packet).map(|it| words::explain_refusal(it).to_string());
            assert!(
                reason.as_ref().is_some_and(|it| it.contains(&expected)),
                "{seed}: {packet:?}: {reason:?}"
            );
            kinds.insert(packet.kind());
        }
    }
    assert_eq!(kinds.len(), 4, "{kinds:?}");
}
