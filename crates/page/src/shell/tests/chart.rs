//! The clients' chart, and the honest times of *Commands*.

use super::terminal::{enter_all, five_servers};
use super::*;
use crate::features::chart::state::ChartAction;
use crate::features::compare::state::{CompareAction, ComparedView};
use crate::features::share::state::ShareAction;
use crate::features::{chart, history};
use crate::figures::clients::{Summary, TimeRange};
use crate::model::action::{Action, OpenAction, SeekAction, ToolAction};
use crate::model::layout::{Picture, Tool};
use crate::model::panes::Pane;
use crate::raft::Micros;

const DEAD: [&str; 3] = ["kill S1", "kill S2", "kill S3"];

fn summarize(model: &Model) -> Summary {
    let scene = model.run().chart.scene().expect("the chart is shown");
    scene.record.summarize(scene.range.unwrap_or(TimeRange::up_to(scene.record.until())))
}

/// Returns the commands where they were entered, without the repetitions of those that were answered further down.
fn list_commands(model: &Model) -> Vec<&str> {
    let items = &model.run().commands.transcript().items;
    let is_repeated = |key| matches!(key, ItemKey::Recorded(start) if items.iter().any(|it| it.key == ItemKey::Reference(start)));
    items
        .iter()
        .filter(|item| !is_repeated(item.key))
        .filter_map(|item| Some(item.answer()?.command.as_str()))
        .collect()
}

#[test]
fn a_write_that_waits_in_the_page_keeps_its_place_and_its_time() {
    let mut model = five_servers();
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    let lines = ["kill S1", "kill S2", "status", "SET k v", "kill S3", "remove S3", "run 10s"];
    enter_all(&mut model, &lines);
    assert_eq!(list_commands(&model), lines);
    let waiting = summarize(&model);
    assert_eq!((waiting.waiting, waiting.slowest()), (1, Some(Micros::millis(10_000))));

    enter_all(&mut model, &["start S1", "run 1s"]);
    assert_eq!(list_commands(&model), [&lines[..], &["start S1", "run 1s"]].concat());
    let answers = model.run().commands.transcript().items.iter().filter_map(|item| item.answer());
    let times = Vec::from_iter(answers.map(|answer| answer.took.as_str()).filter(|took| !took.is_empty()));
    assert!(times.len() == 1 && times[0].starts_with("10."), "{times:?}");
    let answered = summarize(&model);
    assert_eq!((answered.answered, answered.waiting, answered.outages), (1, 0, 1));
    assert!(answered.slowest() > waiting.slowest() && answered.downtime > Micros::millis(10_000));
}

#[test]
fn the_order_of_typing_is_stored() {
    let model = super::specimens::open("turns.raft", super::specimens::specimen("whole/turns.raft"));
    assert_eq!(list_commands(&model), ["kill S1", "kill S2", "SET k v", "kill S3", "start S1", "start S2"]);
}

#[test]
fn a_mark_leads_to_its_request_and_the_chart_keeps_the_future() {
    let mut model = five_servers();
    enter_all(&mut model, &["load c7 rate=5/s mix=set:1", "run 1s", "kill S1", "run 2s"]);
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    let before = summarize(&model);
    let slow = chart::list_notable(&chart::collect_record(&model.run_page()), before.range)[0];
    update(&mut model, ChartAction::Pick(slow));
    assert_eq!((model.run().timeline.now(), model.place.screen.tool()), (slow.time().to, Some(Tool::Why)));
    let text = model.run().explanation.as_ref().unwrap().request();
    assert!(text.contains("c7 entered SET") && text.contains("leader S1 crashed"), "{text}");
    assert_eq!(summarize(&model), before);
}

#[test]
fn a_range_applies_to_the_chart_and_to_the_picture_of_the_history() {
    let mut model = five_servers();
    enter_all(&mut model, &["SET early 1", "run 1s"]);
    let from = model.run().timeline.now();
    enter_all(&mut model, &["DEL middle", "run 1s", "SET late 1", "run 1s"]);
    update(&mut model, ToolAction::Toggle(Pane::History));
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    assert_eq!((model.page().layout().picture, summarize(&model).answered), (Picture::Chart, 3));
    update(&mut model, ChartAction::ChooseRange(Some(TimeRange { from, to: from + Micros::millis(500) })));
    assert_eq!(summarize(&model).answered, 1);
    let marks = history::draw(&model.run_page(), false).unwrap().marks;
    assert_eq!(
        [": SET early", ": DEL middle", "late"].map(|text| marks.replace("translate", "").contains(text)),
        [false, true, false]
    );
}

#[test]
fn a_demo_can_show_the_chart_without_giving_its_end_away() {
    let script = "# Subject 2: chart\ncluster 3\nload c1 rate=2/s\nnote \"One\"\nrun 1200ms\nnote \"Two\"\nrun 2s\nnote \"Three\"\n";
    let mut model = new_model();
    update(&mut model, OpenAction::File { name: "demo.raft".into(), text: Ok(script.into()) });
    assert!(!model.page().shows_chart());
    update(&mut model, SeekAction::Latest);
    assert_eq!(summarize(&model).answered, 6);
    update(&mut model, SeekAction::ToTime(Time(1_200_000)));
    assert_eq!(summarize(&model).answered, 2);
}

#[test]
fn a_comparison_counts_a_request_that_the_page_could_not_send() {
    let mut model = five_servers();
    enter_all(&mut model, &[&DEAD[..], &["SET k v", "run 2s"]].concat());
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    update(&mut model, CompareAction::With("set prevote=on".into()));
    let both = model.run().compare.shown().unwrap();
    assert_eq!(both.view, ComparedView::Results);
    assert!(both.comparison.table().contains(&("operations still waiting", "1".into(), "1".into())));
}

#[test]
fn a_pressed_outage_is_explained_at_its_start() {
    let mut model = five_servers();
    enter_all(&mut model, &["run 1s", "kill S1", "run 2s"]);
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    let outage = summarize(&model).longest_outage.unwrap();
    update(&mut model, ChartAction::PickOutage(outage));
    assert_eq!((model.run().timeline.now(), model.place.screen.tool()), (outage.time.from, Some(Tool::Why)));
    let explanation = model.run().explanation.as_ref().unwrap();
    assert!(explanation.request().ends_with("That began when S1 crashed."), "{}", explanation.request());
    assert!(explanation.why().sentence.starts_with("S1 crashes"), "{}", explanation.why().sentence);
}

#[test]
fn a_link_has_the_range_and_the_whole_run_wherever_its_playhead_is() {
    let mut model = five_servers();
    enter_all(&mut model, &["load c7 rate=5/s", "run 1s", "kill S1", "run 2s"]);
    let from = model.run().timeline.now();
    enter_all(&mut model, &["run 2s", "kill leader", "run 2s"]);
    update(&mut model, ToolAction::Toggle(Pane::Chart));
    update(&mut model, ChartAction::ChooseRange(Some(TimeRange { from, to: from + Micros::millis(3_500) })));
    update(&mut model, SeekAction::ToTime(Time(500_000)));
    update(&mut model, Action::Share(ShareAction::Show));
    let mut opened = crate::page_fixture::at_address(model.place.screen.sharing.fragment());
    // On a slow device, or in a long run, opening plays only a part of the future.
    opened.with_run(|run, _, _| {
        run.timeline.forget_future();
    });
    update(&mut opened, ToolAction::Toggle(Pane::Chart));
    assert_eq!((summarize(&opened), summarize(&model).outages), (summarize(&model), 1));
    assert_eq!(opened.run().timeline.now(), Time(500_000));
}

#[test]
fn an_impossible_range_gets_a_message() {
    let mut model = five_servers();
    enter_all(&mut model, &["at 3s"]);
    for (from, to, text) in
        [(2, 1, "must end after"), (2, 2, "must end after"), (9, 12, "ends at 3 s"), (1, 9, "")]
    {
        let range = TimeRange { from: Time(from * 1_000_000), to: Time(to * 1_000_000) };
        update(&mut model, ChartAction::ChooseRange(Some(range)));
        let message = chart::describe_bad_range(&model.run_page()).map(|it| it.to_string());
        assert!(
            message.as_ref().map_or(text.is_empty(), |it| !text.is_empty() && it.contains(text)),
            "{message:?}"
        );
    }
}

#[test]
fn like_etcd_is_compared_under_its_name() {
    let mut model = five_servers();
    update(&mut model, CompareAction::With("like etcd".into()));
    assert_eq!(model.run().compare.shown().unwrap().names, ["Normal timeouts and options", "Like etcd"]);
}
