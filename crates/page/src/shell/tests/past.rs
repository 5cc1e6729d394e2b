//! What the page says about the past stays true, whatever happens later.

use super::advice::{after, diagnose, run_lines};
use super::*;
use crate::facts;
use crate::features::commands::console::command;
use crate::features::guide::alarm::Alarm;
use crate::features::stage::faults;
use crate::raft::note::{Denial, Note};
use crate::story::answers::{Answer, offer_promotion};
use crate::story::{self, harm};
use crate::why::{self, Subject};
use crate::words::join_sentences;

/// Returns the answer to the run's first change of members or handover.
fn read_answer(model: &Model) -> String {
    let cluster = &model.run().timeline.frame().cluster;
    let answer = Answer::of_change(cluster, facts::recent_changes(cluster).last().unwrap());
    join_sentences(answer.result.iter().chain(&answer.detail))
}

#[test]
fn a_change_keeps_the_reason_that_it_had() {
    for (lines, later, answer) in [
        ("add S4; disk S4 full", "kill S4", "Joined without a vote. Answers took too long."),
        ("add S4; kill S4", "start S4", "Joined without a vote. S4 was off."),
        ("add S4 learner", "kill S4", "Joined without a vote."),
        (
            "kill S3; run 1s; remove S2",
            "start S3",
            "Not done. Too few would be left for a majority: S3 was off.",
        ),
        ("transfer S2; pause S2; cut S1 - S2", "kill S2", "Not done. S2 was paused."),
        ("add S4; kill S1", "add S4", "Didn't join. Its leader crashed or was replaced."),
    ] {
        let mut model = after(3, &format!("{lines}; run 5s"));
        assert_eq!(read_answer(&model), answer);
        run_lines(&mut model, &format!("{later}; run 1s"));
        assert_eq!(read_answer(&model), answer, "after {later}");
    }
}

#[test]
fn a_server_whose_entry_a_later_leader_commits_has_joined_and_can_be_promoted() {
    let find_offer = |model: &Model| {
        let cluster = &model.run().timeline.frame().cluster;
        offer_promotion(cluster, facts::recent_changes(cluster).last().unwrap()).map(|it| it.1.to_string())
    };
    let mut model = after(3, "add S4; run 10ms; kill S1");
    assert!(read_answer(&model).starts_with("May still join"));
    run_lines(&mut model, "run 2s");
    assert_eq!(read_answer(&model), "Joined without a vote. Its leader crashed or was replaced.");
    assert_eq!(find_offer(&model).unwrap(), "promote S4");
    run_lines(&mut model, "promote S4; run 1s");
    assert_eq!(find_offer(&model), None);
}

#[test]
fn a_second_stale_read_of_one_key_is_red_again() {
    let mut model = after(3, "set reads=local; SET x 1; run 1s; partition S1 | S2 S3; run 1s");
    for value in [2, 3] {
        run_lines(&mut model, &format!("SET x {value}; run 2s"));
        assert!(!matches!(Alarm::of(&model.run_page()), Alarm::Since(_)));
        run_lines(&mut model, &format!("c{value}: GET x @S1; run 1s"));
        let Alarm::Since(since) = Alarm::of(&model.run_page()) else { panic!("read {value} isn't red") };
        let line = harm::list_sentences(
            &model.run().timeline.frame().cluster,
            &model.run().timeline.frame().violations,
            model.run().timeline.player().events(),
            since,
        );
        assert!(line[0].starts_with(&format!("Client c{value} got a wrong answer")), "{line:?}");
        assert!(diagnose(&model).reason.cause.starts_with(&format!("S1 answered c{value}")));
    }
}

#[test]
fn the_headline_gives_no_old_news_as_the_cause_of_an_election() {
    let headline = |lines: &str| story::narrate(&after(5, lines).run().timeline.frame().cluster).headline;
    assert_eq!(headline("remove S5; run 100ms; kill S5"), "S1 leads. S5 has left the cluster.");
    assert!(!headline("remove S5; run 100ms; kill S5; kill S1; timeout S2; run 200ms").contains("S5"));
    assert!(!headline("kill S5; run 1s; timeout S2; run 20ms").contains("S5"));
}

#[test]
fn removed_servers_are_neither_members_nor_cut_off() {
    let model = after(
        5,
        "remove S2; run 100ms; kill S2; partition S1 S3 | S4 S5; heal S1 - S4; heal S1 - S5; heal S3 - S4; heal S3 - S5",
    );
    let cluster = &model.run().timeline.frame().cluster;
    assert_eq!(
        story::narrate(cluster).verdict,
        story::narrate(&after(4, "run 1ms").run().timeline.frame().cluster).verdict
    );
    let error = command::parse(cluster, "kill S7").unwrap_err().message();
    assert!(error.contains("this cluster has S1, S3…S5"), "{error}");
}

#[test]
fn a_vote_that_is_refused_for_its_term_names_the_event_that_brought_the_newer_term() {
    let model = after(
        3,
        "set timers=off; partition S1 | S2 | S3; timeout S2; timeout S2; run 50ms; heal; timeout S3; run 50ms",
    );
    let events = model.run().timeline.player().events();
    let is_refusal =
        |(_, note): (ServerId, &Note)| matches!(note, Note::VoteDenied { why: Denial::StaleTerm, .. });
    let refusal = events.iter().find(|event| event.notes().any(is_refusal)).unwrap();
    let ground = &why::why(&model.run().timeline.frame().cluster, events, Subject::Event(refusal.id))
        .unwrap()
        .parts[0]
        .text;
    assert!(ground.contains("S2") && ground.contains("term 3"), "{ground}");
}

#[test]
fn each_changed_setting_counts_and_can_be_undone() {
    let mut model = after(3, "set prevote=on stickiness=on reads=lease");
    let changes = faults::list(&model.run_page());
    assert_eq!(changes.len(), 3);
    update(&mut model, changes.into_iter().find(|it| it.label.contains("stickiness")).unwrap().msg.unwrap());
    assert_eq!(
        Vec::from_iter(faults::list(&model.run_page()).into_iter().map(|it| it.label)),
        ["Settings: prevote=on"]
    );
}
