//! Tests of the search's status messages and of the run that it opens.

use super::*;
use crate::features::commands::action::Command;
use crate::features::lessons::link::Link;
use crate::features::rules::state::{SearchAction, SearchStatus};
use crate::features::rules::worker::{BestRun, SearchRequest, WorkerReport};
use crate::features::stage::faults;
use crate::features::story::failure;
use crate::features::story::notes;
use crate::model::action::OpenAction;
use crate::model::layout::Tool;
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::raft::rules::Rule;

fn step(model: &mut Model, step: impl Into<Msg>) {
    update(model, step);
}

fn status_after(model: &mut Model, message: WorkerReport) -> String {
    step(model, Reply::Search(Some(message)));
    model.services.search.describe()
}

/// Returns the request that the model sent to its worker.
fn sent_request(model: &mut Model) -> SearchRequest {
    let order = model.effects.iter().find_map(|effect| match effect {
        Effect::Search(order) => Some(*order),
        _ => None,
    });
    model.effects.clear();
    order.expect("a worker is sent for")
}

/// Runs a search and returns its best result.
fn best_result(order: SearchRequest) -> BestRun {
    let mut found = None;
    order.run_search(
        || false,
        |message| {
            if let WorkerReport::Found(best) = message {
                found = Some(best)
            }
        },
    );
    found.expect("it breaks soon")
}

#[test]
fn result_opens_as_a_story_with_a_close_up_of_the_mistake() {
    let (mut model, _) = with_a_leader();
    step(&mut model, SearchAction::Servers(3));
    step(&mut model, SearchAction::Runs(100));
    step(&mut model, SearchAction::Begin(Rule::MajorityElects));
    let order = sent_request(&mut model);
    assert_eq!(
        (order.rule, order.servers, order.actions, order.budget),
        (Rule::MajorityElects, Some(3), 40, 100)
    );
    assert_eq!(status_after(&mut model, WorkerReport::Tried(60)), "Tried 60 runs");
    let best = best_result(order);
    assert!(
        status_after(&mut model, WorkerReport::Found(best))
            .starts_with("Tried 60 runs. Found a run of 2 events")
    );
    let text = status_after(&mut model, WorkerReport::Over(100));
    assert!(text.starts_with("Found in 100 runs: 2 events without “a majority elects”."), "{text}");
    assert!(model.effects.contains(&Effect::EndSearch));
    assert_eq!(model.run().name, "Without “a majority elects”");
    assert!(!model.run().timeline.playback().playing && model.run().timeline.frame().violations.is_empty());
    assert!(
        !model.run().timeline.frame().cluster.rules.keep(Rule::MajorityElects),
        "it is marked as modified Raft"
    );
    assert_eq!((notes::slide(model.run()).number, model.place.screen.tool()), (1, None));
    let mut reopened = new_model();
    // The story was written in another language than the one in which it is read.
    let spanish = "Aquí habría intervenido la regla: ";
    let text = Ok(saved_run::write(model.run()).replace("Here is the mistake: ", spanish));
    assert!(text.as_ref().is_ok_and(|text: &String| text.contains(spanish)));
    update(&mut reopened, OpenAction::Text { name: "Demo".into(), text });
    for model in [&mut model, &mut reopened] {
        let mut tools = Vec::new();
        for number in 2..=notes::slide(model.run()).count {
            notes::go_to_number(model.run_mut(), number);
            model.with_run(|run, _, cx| failure::on_arrival(run, cx.screen, number));
            tools.push(model.place.screen.tool());
        }
        tools.dedup();
        assert_eq!(tools, [Some(Tool::Inside), None], "the first lone victory is the mistake");
    }
    assert!(
        notes::slide(model.run()).text.unwrap().starts_with("The write SET x 2 is lost")
            && !model.run().timeline.frame().violations.is_empty()
    );
    assert!(faults::list(&model.run_page()).is_empty(), "the story hides the search's settings");
    update(&mut model, Command::Scripted("kill S3".into()));
    let named = format!("{:?}", faults::list(&model.run_page()));
    assert!(named.contains("Timers are stopped") && !named.contains("Messages take"), "{named}");
}

#[test]
fn an_empty_search_result_is_not_reported_as_proof() {
    let mut model = new_model();
    step(&mut model, SearchAction::Begin(Rule::PersistVote));
    assert_eq!(
        status_after(&mut model, WorkerReport::Over(20_000)),
        "No violation in 20,000 runs. That is not a proof."
    );
    let first = sent_request(&mut model);
    step(&mut model, SearchAction::Begin(Rule::PersistVote));
    assert_ne!(sent_request(&mut model).seed, first.seed, "to search again is to try other runs");
}

#[test]
fn a_worker_that_fails_changes_nothing() {
    let (mut model, _) = with_a_leader();
    let before = model.run().timeline.player().recording().clone();
    step(&mut model, SearchAction::Begin(Rule::PersistVote));
    step(&mut model, Reply::Search(None));
    assert_eq!(
        model.services.search.describe(),
        "The search stopped unexpectedly. Your cluster is unaffected."
    );
    assert_eq!(model.run().timeline.player().recording(), &before);
}

#[test]
fn reports_after_cancelling_are_ignored() {
    let (mut model, _) = with_a_leader();
    step(&mut model, SearchAction::Runs(100));
    let name = model.run().name.clone();
    step(&mut model, SearchAction::Begin(Rule::MajorityElects));
    let best = best_result(sent_request(&mut model));
    status_after(&mut model, WorkerReport::Tried(60));
    step(&mut model, SearchAction::Cancel);
    assert_eq!(model.services.search.describe(), "Cancelled after 60 runs");
    status_after(&mut model, WorkerReport::Found(best));
    status_after(&mut model, WorkerReport::Over(100));
    assert_eq!(
        (model.services.search.describe().as_str(), model.run().name.clone()),
        ("Cancelled after 60 runs", name)
    );
}

#[test]
fn result_does_not_replace_an_unsaved_run() {
    let (mut model, _) = with_a_leader();
    step(&mut model, SearchAction::Runs(100));
    step(&mut model, SearchAction::Begin(Rule::MajorityElects));
    let best = best_result(sent_request(&mut model));
    model.report_saving(Some("It does not fit."));
    status_after(&mut model, WorkerReport::Found(best));
    step(&mut model, SearchAction::Take);
    assert!(matches!(model.services.search.latest(), Some((_, SearchStatus::Waits { .. }))));
    model.report_saving(None);
    step(&mut model, SearchAction::Take);
    assert_eq!(model.run().name, "Without “a majority elects”");
}

#[test]
fn result_does_not_close_a_challenge_by_itself() {
    let mut model = lesson::open(Link::challenge("keep-the-leader"));
    step(&mut model, SearchAction::Runs(100));
    step(&mut model, SearchAction::Begin(Rule::MajorityElects));
    let best = best_result(sent_request(&mut model));
    status_after(&mut model, WorkerReport::Found(best));
    let text = status_after(&mut model, WorkerReport::Over(100));
    assert!(model.open_lesson().task().is_some(), "{text}");

    step(&mut model, SearchAction::Take);
    assert_eq!(model.run().name, "Without “a majority elects”");
}
