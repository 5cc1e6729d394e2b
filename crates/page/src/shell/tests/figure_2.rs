//! Tests the page *Figure 2*: its texts, its address, and where its rules lead.

use super::decide::deliver_bank;
use super::*;
use crate::decide::Topic;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::figure_2::{ROWS, Row, find_library_tab};
use crate::features::guide::stops::{self, heading};
use crate::features::lessons::data;
use crate::features::search;
use crate::features::story::action::StoryAction;
use crate::features::story::notes;
use crate::lesson::course::{Course, Files};
use crate::lesson::data::Figure2;
use crate::lesson::json;
use crate::model::action::{Action, OpenAction, PageAction};
use crate::model::layout::Narrator;
use crate::page_fixture;
use crate::raft::ServerId;
use crate::raft::rules::RULES;
use crate::recording::{Player, Recording};
use crate::shell::visit::address;
use crate::story::inside::{CloseUp, questions};

fn open_at(fragment: &str) -> Model {
    let mut model = page_fixture::at_address(fragment);
    update(&mut model, deliver_bank());
    model
}

fn render_page() -> Figure2 {
    let source =
        Files::from([("figure-2.md".into(), include_str!("../../../../../lessons/figure-2.md").into())]);
    data::read::parse(&json::figure_2(&Course::read(&source, &Files::new()).0)).unwrap()
}

#[test]
fn every_row_has_its_text_and_its_lesson_and_every_topic_has_a_row() {
    let files = super::lesson::files();
    let texts = render_page().texts;
    let mut ids: Vec<&str> = ROWS.iter().flat_map(|row| [row.id, row.section()]).collect();
    ids.sort_unstable();
    ids.dedup();
    assert_eq!(texts.keys().map(String::as_str).collect::<Vec<_>>(), ids);
    for link in ROWS.iter().map(Row::lesson) {
        let lesson = data::lesson(&files[&format!("{}.json", link.file)]).unwrap();
        assert!(lesson.steps.iter().any(|step| Some(&step.id) == link.step.as_ref()), "{link:?}");
    }
    assert!(Topic::ALL.into_iter().all(|topic| Row::of_topic(topic).is_some()));
}

#[test]
fn the_page_has_an_address_and_covers_a_case_without_leaving_it() {
    for (typed, shown) in
        [("#figure-2.", "#figure-2"), ("#figure-2=x", "#figure-2"), ("#figure-2=vote-2", "#figure-2=vote-2")]
    {
        assert_eq!(address::derive(&open_at(typed).page()), shown);
    }
    let mut model = open_at("#case=1");
    update(&mut model, PageAction::OpenLibrary(find_library_tab("append-3")));
    assert_eq!(address::derive(&model.page()), "#figure-2=append-3");
    update(&mut model, PageAction::CloseDialog);
    assert_eq!(address::derive(&model.page()), "#case=1");
    assert!(search::best_match(&new_model().page(), "figure 2").unwrap().starts_with("Figure 2"));
}

#[test]
fn a_rule_leads_to_its_own_cases() {
    let model = open_at("#decide=append-5");
    assert_eq!(model.page().practice().unwrap().shown().unwrap().case.topic, Topic::CheckedPrefix);
    assert!(open_at("#decide=all-apply").page().practice().as_ref().unwrap().state().cases.is_empty());
}

#[test]
fn a_lesson_and_a_round_lead_back_to_the_row_that_opened_them() {
    let lesson = Action::Lesson(LessonAction::Open(ROWS[0].lesson()));
    for start in ["", "#case=1"] {
        for link in [lesson.clone(), Action::Practice(PracticeAction::StartRule("append-3"))] {
            let mut model = open_at(start);
            update(&mut model, PageAction::OpenLibrary(find_library_tab("append-3")));
            update(&mut model, link);
            let leave = heading::of(&model.page()).unwrap().stops.leave;
            assert_eq!(leave.label, "Back to Figure 2");
            update(&mut model, leave.msg.unwrap());
            assert_eq!(address::derive(&model.page()), "#figure-2=append-3");
            update(&mut model, PageAction::CloseDialog);
            assert_eq!(address::derive(&model.page()), start);
        }
    }
}

#[test]
fn a_rule_leads_to_the_story_of_a_run_without_it() {
    let scripts = render_page().scripts;
    for rule in ROWS.iter().filter_map(|row| row.rule) {
        let mut model = page_fixture::at_address("#figure-2");
        update(&mut model, OpenAction::RunWithout(rule, scripts[rule.id()].clone()));
        let captions: String =
            notes::in_run(model.run().timeline.player()).map(|(_, text)| text.to_string()).collect();
        let is_stall = RULES[rule as usize].breaks == Some("stuck");
        let expected = if is_stall { "still stuck" } else { "is the mistake" };
        assert!(
            captions.contains(expected) && model.place.screen.overlay().is_none(),
            "{rule:?}: {captions}"
        );
        assert_eq!(model.page().layout().narrator, Some(Narrator::Notes), "{rule:?}");
        assert!(model.page().has_paper_words(), "{rule:?}");
        let last = notes::slide(model.run()).count;
        update(&mut model, StoryAction::GoTo(last));
        let way_back = stops::of_notes(&model.run_page()).0.next;
        assert_eq!(way_back.label, "Back to Figure 2", "{rule:?}");
        update(&mut model, way_back.msg.unwrap());
        assert_eq!(address::derive(&model.page()), "#figure-2", "{rule:?}");
        update(&mut model, PageAction::CloseDialog);
        assert!(!model.page().has_paper_words(), "{rule:?}");
    }
}

#[test]
fn a_deletion_without_a_conflict_is_shown_as_a_skipped_rule_3() {
    let (recording, end) = Recording::of_text(&render_page().scripts["keep-matching"]).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.seek(end);
    let deletions: Vec<_> = player
        .events()
        .iter()
        .filter_map(|event| CloseUp::of(&player, event.id, ServerId(2)))
        .flat_map(|close_up| close_up.rows)
        .map(|row| (row.id(), row.decides, questions::answer(&row).to_string()))
        .filter(|(.., answer)| answer.contains("delete"))
        .collect();
    assert_eq!(deletions, [("no-conflict".to_string(), true, "skipped: delete entry 1".to_string())]);
}
