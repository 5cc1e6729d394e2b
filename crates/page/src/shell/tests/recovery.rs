//! A new cluster from a survivor's data.

use super::advice::{after, diagnose, run_lines};
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::guide::short_answer::offer_new_run;
use crate::features::search::state::Palette;
use crate::model::action::OpenAction;
use crate::store::{Bytes, Value};

fn find_offer(model: &Model) -> Option<(String, Action)> {
    offer_new_run(&model.run_page(), &diagnose(model).reason)
}

/// Presses the button of *Why?*, and returns the notice.
fn recover(model: &mut Model) -> String {
    let (_, action) = find_offer(model).expect("a new cluster is offered");
    update(model, action);
    model.place.screen.notice.clone().unwrap().text
}

fn list_data(model: &Model, id: u16) -> Vec<(Bytes, Value)> {
    let store = &model.run().timeline.frame().cluster.machines[&ServerId(id)].host.as_ref().unwrap().store;
    store.records().map(|(key, record)| (key.to_vec(), record.value.to_value())).collect()
}

#[test]
fn one_press_starts_a_working_cluster_and_names_the_writes_that_it_lacks() {
    let data = r#"SET a "1, \"2\""; HSET h "a:b":c; SSET s p q; SET lock me TTL 9s; run 500ms; snapshot S3; run 50ms"#;
    let loss = "kill S3; SET x 2; SET a 0 NX; INCR n; run 500ms; kill S1; kill S2; wipe S1; wipe S2; start S3; run 1s";
    let mut model = after(3, &format!("{data}; {loss}"));
    let (old, kept) = (statements(&model), list_data(&model, 3));
    assert_eq!((find_offer(&model).unwrap().0.as_str(), kept.len()), ("New cluster from S3's data", 4));
    let notice = recover(&mut model);
    assert!(notice.contains("It lacks 2 saved writes: x = 2 and INCR n. The old run is kept"), "{notice}");
    assert_eq!([1, 2, 3].map(|id| list_data(&model, id)), [kept.clone(), kept.clone(), kept.clone()]);

    let mut reopened = new_model();
    update(&mut reopened, OpenAction::Text { name: "new".into(), text: Ok(saved_run::write(model.run())) });
    assert_eq!(list_data(&reopened, 1), kept);
    run_lines(&mut reopened, "run 1s; SET y 1; run 5s; expect all holds y=1; expect all holds lock=me");
    run_lines(&mut reopened, "run 2s; expect all lacks lock");
    assert!(reopened.run().timeline.frame().violations.is_empty());

    update(&mut model, BranchAction::Undo);
    assert_eq!(statements(&model), old);
}

#[test]
fn a_write_that_was_never_saved_takes_effect_and_is_named() {
    let mut model = after(3, "SET x 1; run 100ms; kill S2; kill S3; SET x 2; run 2s");
    let notice = recover(&mut model);
    assert!(notice.contains("every saved write. It has 1 write that was never saved: x = 2."), "{notice}");
    assert_eq!(list_data(&model, 2), [(b"x".to_vec(), Value::String(b"2".to_vec()))]);
}

#[test]
fn beside_a_wiped_majority_the_best_disk_counts_even_if_its_server_is_down() {
    let loss = "kill S1 S2 S3 S4; wipe S1; wipe S2; wipe S3; start S5; run 500ms";
    let mut model = after(5, &format!("kill S5; SET x 1; run 300ms; {loss}"));
    assert_eq!(find_offer(&model).unwrap().0, "New cluster from S4's data");
    assert!(recover(&mut model).contains("It has every saved write."));
}

#[test]
fn writes_from_the_set_up_are_missed_too() {
    let mut model = new_model();
    let given = r#"log="1:SET x 1" commit=1"#;
    let text = format!("cluster 3\ngiven S1 {given}\ngiven S2 {given}\nkill S1\nkill S2\nrun 1s");
    update(&mut model, OpenAction::Text { name: "given.raft".into(), text: Ok(text) });
    assert!(recover(&mut model).contains("It lacks 1 saved write: x = 1."));
}

#[test]
fn why_offers_no_new_cluster_for_a_split() {
    assert_eq!(find_offer(&after(3, "partition S1 | S2 | S3; run 1s")), None);
}

#[test]
fn without_a_disk_the_run_stays_open() {
    let mut model = after(1, "kill S1; wipe S1");
    let old = statements(&model);
    update(&mut model, OpenAction::FromSurvivor);
    assert!(model.place.screen.notice.as_ref().unwrap().text.starts_with("No member has any data"));
    assert_eq!(statements(&model), old);
}

#[test]
fn search_finds_it_by_the_operators_words() {
    let model = after(3, "kill S2; kill S3");
    for query in ["force-new-cluster", "--force-new-cluster", "recover", "quorum lost"] {
        let palette = Palette::of(&model.page(), query);
        assert_eq!(palette.shown()[0].does, OpenAction::FromSurvivor.into(), "{query}");
    }
}
