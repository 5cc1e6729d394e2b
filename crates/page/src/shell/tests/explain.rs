//! Tests of "Why?" and of replaying a run without a rule.

use super::*;
use crate::features::stage::menu;
use crate::model::action::{Action, RingAction, SeekAction, SelectableKind, ToolAction};
use crate::raft::Index;
use crate::raft::rules::Rule;
use crate::sim::statement::{ClientId, Ends};
use crate::why::Subject;

fn ask(model: &mut Model, msg: ExplainAction) {
    update(model, Action::Explain(msg));
}

fn sentence(model: &Model) -> &str {
    &model.run().explanation.as_ref().expect("it is answered").why().sentence
}

#[test]
fn why_explains_the_selection_and_toggles_off() {
    let (mut model, leader) = with_a_leader();
    ask(&mut model, ExplainAction::Selected);
    assert_eq!(sentence(&model), format!("{leader} leads term 1."));
    assert_eq!(model.run().explanation.as_ref().unwrap().why().rule, Some(Rule::MajorityElects));
    ask(&mut model, ExplainAction::Selected);
    assert!(model.run().explanation.is_none() && model.run().selection.is_some());
}

#[test]
fn why_explains_the_caption_without_a_selection() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Action::Select(None));
    ask(&mut model, ExplainAction::Selected);
    assert_eq!(sentence(&model), model.run().timeline.caption().told.text);
    assert!(matches!(model.run().selection, Some(Selection::Event(_))), "{:?}", model.run().selection);
    ask(&mut model, ExplainAction::Selected);
    assert!(model.run().explanation.is_some(), "of an event that is selected it is answered already");
    update(&mut model, Action::Select(Some(Selection::Server(leader))));
    assert!(model.run().explanation.is_none(), "another selection, another question");
    ask(&mut model, ExplainAction::Told);
    update(&mut model, Action::Escape);
    assert!(model.run().explanation.is_none() && model.run().selection.is_none());
}

#[test]
fn closing_the_answer_resumes_only_a_run_that_it_paused() {
    let plays_after = |was_playing: bool, messages: &[Action]| {
        let (mut model, leader) = with_a_leader();
        model.run_mut().timeline.playback_mut().playing = was_playing;
        ask(&mut model, ExplainAction::Of(Subject::Role(leader)));
        ask(&mut model, ExplainAction::Told);
        assert!(model.run().explanation.is_some() && !model.run().timeline.playback().playing);
        for msg in messages {
            update(&mut model, msg.clone());
        }
        assert!(model.run().explanation.is_none(), "{messages:?}");
        model.run().timeline.playback().playing
    };
    for close in [Action::Escape, Action::Tool(ToolAction::Close)] {
        assert!(plays_after(true, std::slice::from_ref(&close)), "{close:?}");
        assert!(!plays_after(false, std::slice::from_ref(&close)), "{close:?}");
        assert!(
            !plays_after(true, &[Action::Seek(SeekAction::Step(Direction::Onward)), close]),
            "stepping pauses too"
        );
    }
}

#[test]
fn seeking_to_a_cause_keeps_the_answer() {
    let (mut model, _) = with_a_leader();
    ask(&mut model, ExplainAction::Selected);
    let asked = model.run().explanation.clone();
    let first = asked.as_ref().unwrap().why().steps[0].clone();
    ask(&mut model, ExplainAction::Go(first.event));
    assert_eq!(model.run().timeline.frame().event.as_ref().map(|event| event.id), Some(first.event));
    assert_eq!(model.run().timeline.now(), first.at);
    assert_eq!(model.run().explanation, asked);
    let last = asked.unwrap().why().event.unwrap();
    ask(&mut model, ExplainAction::Go(last));
    assert_eq!(model.run().timeline.frame().event.as_ref().map(|event| event.id), Some(last));
    assert!(has_leader(&model));
}

#[test]
fn everything_that_can_be_selected_can_be_asked_about() {
    let (mut model, leader) = with_a_leader();
    run_command_line(&mut model, "SET x 1");
    run_command_line(&mut model, "run 300ms");
    let other =
        model.run().timeline.frame().cluster.machines.keys().copied().find(|id| *id != leader).unwrap();
    let ends = Ends { from: leader.into(), to: other.into(), both: true };
    for selection in [
        Selection::Server(other),
        Selection::Entry(other, Index(2)),
        Selection::Link(ends),
        Selection::Client(ClientId(1)),
    ] {
        update(&mut model, Action::Select(Some(selection)));
        ask(&mut model, ExplainAction::Selected);
        assert!(sentence(&model).len() > 10, "{selection:?}");
    }
    update(&mut model, RingAction::SelectNext(SelectableKind::Message));
    if model.run().selection.is_some() {
        ask(&mut model, ExplainAction::Selected);
    }
    for subject in [Subject::Term(other), Subject::Vote(other), Subject::Commit(other), Subject::Log(other)] {
        ask(&mut model, ExplainAction::Of(subject));
        assert!(model.run().explanation.as_ref().unwrap().why().event.is_some(), "{subject:?}");
    }
}

#[test]
fn what_if_opens_a_new_run_before_the_event_and_saves_the_old_one() {
    let (mut model, leader) = with_a_leader();
    for line in ["SET x 1", "run 200ms", "kill S5", "run 100ms"] {
        run_command_line(&mut model, line);
    }
    let (acts, latest) =
        (model.run().timeline.player().recording().acts.len(), model.run().timeline.latest());
    let text = saved_run::write(model.run());
    update(&mut model, Action::Select(Some(Selection::Server(leader))));
    ask(&mut model, ExplainAction::Selected);
    let elected = model.run().explanation.as_ref().unwrap().why().event.unwrap();
    model.effects.clear();
    ask(&mut model, ExplainAction::WhatIfNot(Rule::MajorityElects));

    assert_eq!(model.run().name, "Run 1 without “a majority elects”");
    assert_eq!(model.effects, [Effect::SaveClosedRun { name: "Run 1".into(), text }, Effect::SaveRun]);
    assert!(!model.run().timeline.frame().cluster.rules.keep(Rule::MajorityElects));
    assert_eq!(
        model.run().timeline.frame().event.as_ref().map(|event| event.id),
        Some(elected),
        "the break is the event with that id now"
    );
    assert!(!has_leader(&model) && !model.run().timeline.playback().playing);
    assert_eq!(
        model.run().timeline.player().recording().acts.len(),
        acts + 1,
        "what was done later is done here too"
    );
    assert_eq!(model.run().timeline.latest(), latest);
    update(&mut model, SeekAction::Latest);
    assert!(
        model.run().timeline.frame().cluster.clients.contains_key(&ClientId(1)),
        "{:?}",
        model.run().timeline.player().recording()
    );
}

#[test]
fn what_if_refuses_a_rule_that_cannot_be_switched_off() {
    let (mut model, _) = with_a_leader();
    ask(&mut model, ExplainAction::Selected);
    ask(&mut model, ExplainAction::WhatIfNot(Rule::AdoptHigherTerm));
    assert!(
        model.run().timeline.caption().told.text.contains("cannot be switched off"),
        "{:?}",
        model.run().timeline.caption().told
    );
    assert_eq!(model.run().name, "Run 1");
}

#[test]
fn a_selected_refusal_gives_its_reason_on_its_card_and_under_why() {
    for why in [Action::Tool(ToolAction::Explain), Action::Explain(ExplainAction::Told)] {
        let (mut model, _) = with_a_leader();
        for line in ["run 100ms", "hold S3 -> S2 RequestVoteReply", "timeout S2", "timeout S3", "run 50ms"] {
            assert!(run_command_line(&mut model, line), "{line}");
        }
        let held = model.run().timeline.frame().cluster.network.in_flight.values().find(|flight| flight.held);
        let packet = held.unwrap().packet.clone();
        update(&mut model, Action::Select(Some(Selection::Message(packet.id))));
        let reason = "S3 refuses S2 its vote for term 2: it voted for itself in this term.";
        assert_eq!(menu::explain_refusal(&model.run_page(), &packet).as_deref(), Some(reason));
        for _ in 0..2 {
            update(&mut model, why.clone());
            assert_eq!(sentence(&model), reason);
        }
    }
}
