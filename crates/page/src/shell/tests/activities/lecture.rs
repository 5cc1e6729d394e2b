//! Tests a lecture with items of every kind: editing it, carrying it, and presenting it with a clicker.

use super::saving::{edit_lecture, notice, type_line};
use super::tab::Tab;
use crate::base::direction::Direction::{self, Back, Onward};
use crate::examples::EXAMPLES;
use crate::features::branches::state::BranchAction;
use crate::features::compare::state::{CompareAction, WhatIfAction};
use crate::features::guide::stops::{self, heading};
use crate::features::lecture::item::Item;
use crate::features::lecture::state::LectureAction;
use crate::features::lecture::{items, link, plan, playing};
use crate::features::lessons::link::Link;
use crate::features::lessons::presenter::SpeakerNotes;
use crate::features::lessons::{LessonAction, slide};
use crate::features::runs::state::RunsAction;
use crate::features::runs::storage::{Storage, load_latest};
use crate::features::story::find_way_back;
use crate::model::action::{Action, OpenAction, PageAction, SeekAction};
use crate::model::activity::Role;
use crate::model::input::Input;
use crate::model::reply::Reply;
use crate::shell::tests::decide::link_to_story;

const SPECIMEN: &str = include_str!("../../../../../../tests/specimens/playlist-2.txt");
/// The positions of the specimen's items that this release knows.
const KNOWN: [usize; 9] = [0, 1, 3, 4, 5, 7, 8, 10, 11];
const MAX_PRESSES_IN_ITEM: usize = 60;

fn present(tab: &mut Tab, link: &str) {
    tab.click_link(link[link.find('#').unwrap()..].trim());
    edit_lecture(tab, LectureAction::Keep { presents: true });
}

fn present_specimen() -> Tab {
    let mut tab = Tab::open("");
    present(&mut tab, SPECIMEN);
    tab
}

pub(super) fn make_link(tab: &Tab) -> String {
    let load_run = |name: &str| load_latest(&*tab.storage, &tab.model.services.pending.runs, name);
    link::encode(&load_run, tab.model.visitor.lecture.items(), tab.model.visitor.wants_paper_words).unwrap()
}

pub(super) fn press_until(tab: &mut Tab, direction: Direction, is_done: impl Fn(&Tab) -> bool) {
    for _ in 0..MAX_PRESSES_IN_ITEM {
        tab.send(Action::GoToStop(direction));
        if is_done(tab) {
            return;
        }
    }
    panic!("{direction:?} is stuck at {:?}", tab.model.place.lecture.cursor());
}

#[track_caller]
fn assert_presents(tab: &Tab, position: usize) {
    let model = &tab.model;
    assert_eq!(
        items::find_shown(&model.page()).unwrap().key(),
        model.visitor.lecture.items()[position].key()
    );
    let heading = heading::of(&model.page()).unwrap();
    assert!(heading.stops.title.starts_with(&format!("Lecture · {} of", position + 1)), "{heading:?}");
    assert_eq!(heading.items.iter().position(|item| item.is_current), Some(position));
    assert_eq!(
        (SpeakerNotes::of(&model.page()).step, model.surface.is_presenting),
        (position as u64 + 1, true)
    );
}

#[test]
fn the_clicker_visits_every_known_item_in_both_directions() {
    let mut tab = present_specimen();
    for pair in KNOWN.windows(2) {
        press_until(&mut tab, Onward, |tab| tab.model.page().lecture_position() != Some(pair[0]));
        assert_presents(&tab, pair[1]);
    }
    press_until(&mut tab, Onward, |tab| notice(tab).contains("end of the lecture"));
    tab.send(Action::GoToStop(Back));
    assert_eq!(notice(&tab), "");
    for pair in KNOWN.windows(2).rev() {
        press_until(&mut tab, Back, |tab| tab.model.page().lecture_position() != Some(pair[1]));
        assert_presents(&tab, pair[0]);
        assert!(heading::of(&tab.model.page()).unwrap().stops.list.last().unwrap().is_current, "{pair:?}");
    }
}

#[test]
fn every_item_survives_a_reload_and_the_browsers_back_leaves_the_lecture() {
    let mut tab = present_specimen();
    for position in KNOWN {
        tab.send(heading::of(&tab.model.page()).unwrap().items[position].open.clone());
        // With reduced motion, Next jumps to its stop.
        tab.send(Input::ReducedMotion(true));
        tab.send(Action::GoToStop(Onward));
        let stops = heading::of(&tab.model.page()).unwrap().stops.list;
        tab.reload();
        assert_presents(&tab, position);
        assert_eq!(heading::of(&tab.model.page()).unwrap().stops.list, stops);
        tab.go_back();
        assert!(
            !tab.model.place.lecture.is_on() && !tab.model.surface.is_presenting && !tab.has_left_site,
            "{position}"
        );
        tab.go_forward();
        assert_presents(&tab, position);
    }
}

#[test]
fn the_browsers_back_leaves_the_lecture_after_a_played_mistake() {
    for onward in [Action::GoToStop(Onward), LectureAction::Jump(1, Onward).into()] {
        let mut tab = Tab::open("");
        edit_lecture(&mut tab, LectureAction::Add(Item::of_address(&link_to_story())));
        edit_lecture(&mut tab, LectureAction::Add(Item::of_address("#puzzle=3")));
        edit_lecture(&mut tab, LectureAction::Present(0));
        press_until(&mut tab, Onward, |tab| tab.model.page().role().is_some_and(Role::is_mistake));
        tab.send(onward);
        press_until(&mut tab, Onward, |tab| tab.model.page().lecture_position() == Some(1));
        tab.reload();
        tab.go_back();
        assert!(!tab.model.place.lecture.is_on() && !tab.has_left_site);
    }
}

#[test]
fn undo_restores_items_and_notes_despite_a_new_name_and_another_tab() {
    let mut tab = present_specimen();
    let mut expected = tab.model.visitor.lecture.items().to_vec();
    edit_lecture(&mut tab, LectureAction::Remove(expected[5].clone()));
    edit_lecture(&mut tab, LectureAction::Present(4));
    edit_lecture(&mut tab, LectureAction::Tick(expected[4].clone()));
    edit_lecture(&mut tab, LectureAction::RemoveUnticked);
    tab.send(RunsAction::Name("Signal".into()));
    assert_eq!(tab.model.visitor.lecture.items(), [Item::of_run("Signal")]);
    expected[4..6].iter_mut().for_each(|item| item.subject = Item::of_run("Signal").subject);
    expected.push(Item::of_address("#puzzle=9"));
    edit_lecture(&mut tab.open_beside(), LectureAction::Add(Item::of_address("#puzzle=9")));
    edit_lecture(&mut tab, LectureAction::UndoRemoval);
    edit_lecture(&mut tab, LectureAction::UndoRemoval);
    tab.reload();
    assert_eq!(tab.model.visitor.lecture.items(), expected);
}

#[test]
fn an_unanswered_question_about_a_plan_hides_no_lecture_that_arrives() {
    let mut tab = present_specimen();
    edit_lecture(&mut tab, LectureAction::CopyPlan(45));
    tab.click_link(&make_link(&tab));
    assert!(tab.model.place.lecture.received().is_some() && tab.model.place.lecture.replacement().is_none());
}

#[test]
fn a_what_if_returns_to_its_item() {
    let mut tab = present_specimen();
    for position in [0, 1, 4] {
        edit_lecture(&mut tab, LectureAction::Jump(position, Back));
        type_line(&mut tab, "kill S2");
        assert!(heading::of(&tab.model.page()).unwrap().is_what_if, "{position}");
        press_until(&mut tab, Onward, |tab| find_way_back(&tab.model.run_page()).is_none());
        assert_presents(&tab, position);
    }
}

#[test]
fn a_what_if_returns_to_its_comparison_even_at_the_first_and_the_last_stop() {
    let mut tab = present_specimen();
    for (entering, leaving) in [(Back, Onward), (Onward, Back)] {
        edit_lecture(&mut tab, LectureAction::Jump(5, entering));
        let stops = heading::of(&tab.model.page()).unwrap().stops.list;
        tab.send(WhatIfAction::Submit("kill S2".into()));
        tab.reload();
        let heading = heading::of(&tab.model.page()).unwrap();
        assert!(heading.is_what_if && heading.stops.list == stops);
        press_until(&mut tab, leaving, |tab| !heading::of(&tab.model.page()).unwrap().is_what_if);
        assert_presents(&tab, 5);
    }
    for stays_open in [true, false] {
        tab.send(WhatIfAction::Escape);
        assert_eq!(
            (tab.model.page().comparison_shown().is_some(), tab.model.surface.is_presenting),
            (stays_open, false)
        );
    }
}

#[test]
fn two_compared_branches_are_an_item_whichever_branch_is_open() {
    for address in ["", "#scenario=crash"] {
        let mut tab = Tab::open(address);
        type_line(&mut tab, "run 1s");
        tab.send(SeekAction::Start);
        type_line(&mut tab, "kill S2");
        tab.send(CompareAction::Branch(0));
        tab.send(stops::lecture::offer_to_add(&tab.model.page()).unwrap().msg.unwrap());
        tab.send(PageAction::CloseDialog);
        tab.send(BranchAction::Open(0));

        let mut other = Tab::open("");
        present(&mut other, &make_link(&tab));
        other.reload();
        assert_presents(&other, 0);
        let both = other.model.page().comparison_shown().unwrap();
        assert_eq!(both.names, ["kill S2", "Main"]);
        assert_eq!(both.players[0].recording().acts.last().unwrap().statement.to_string(), "kill S2");

        other.send(PageAction::CloseDialog);
        other.send(BranchAction::Open(0));
        other.send(BranchAction::Delete(1));
        edit_lecture(&mut other, LectureAction::Present(0));
        assert!(notice(&other).contains("nothing to compare"), "{address}");
    }
}

#[test]
fn notes_wording_and_unknown_items_travel_on_and_overwrite_nothing() {
    let first = present_specimen();
    let sent = first.model.visitor.lecture.items();
    assert!(
        SpeakerNotes::of(&first.model.page())
            .notes
            .starts_with("<p>Ask &lt;b&gt;first&lt;/b&gt;</p><p>¿Quién?</p>")
    );
    assert_eq!(
        items::describe(&first.model.page(), &sent[6]),
        r#"Unknown, and so skipped: {"video":"intro"}"#
    );

    let mut second = Tab::open("");
    edit_lecture(&mut second, LectureAction::Add(Item::of_address("#puzzle=9")));
    edit_lecture(&mut second, LectureAction::Add(Item { note: "Mine".into(), ..sent[0].clone() }));
    present(&mut second, &make_link(&first));
    assert_presents(&second, 1);
    assert_eq!(second.model.visitor.lecture.items()[1].note, "Ask <b>first</b>\n¿Quién?\nMine");
    assert_eq!(second.model.visitor.lecture.items()[2..], sent[1..]);
    assert_eq!(second.model.visitor.wants_paper_words, Some(true));
}

#[test]
fn a_revised_lecture_replaces_the_old_one_until_that_is_undone() {
    let scenario = Item::of_address("#scenario=crash");
    let mut author = Tab::open("");
    type_line(&mut author, "kill S2");
    edit_lecture(&mut author, LectureAction::AddOpenRun);
    edit_lecture(&mut author, LectureAction::Add(Item { note: "Wrong".into(), ..scenario.clone() }));
    let mut hall = Tab::open("");
    for outcome in ["2 items have joined", "already had all"] {
        hall.click_link(&make_link(&author));
        edit_lecture(&mut hall, LectureAction::Keep { presents: false });
        assert!(hall.model.place.lecture.status().contains(outcome), "{}", hall.model.place.lecture.status());
    }
    let old = hall.model.visitor.lecture.items().to_vec();

    let corrected = Item { note: "Right".into(), ..scenario };
    edit_lecture(&mut author, LectureAction::Annotate(corrected.clone()));
    edit_lecture(&mut author, LectureAction::Move(corrected.clone(), Back));
    type_line(&mut author, "kill S3");
    author.model.visitor.wants_paper_words = Some(true);
    hall.click_link(&make_link(&author));
    edit_lecture(&mut hall, LectureAction::Replace);
    assert_eq!(hall.model.visitor.lecture.items(), [corrected, Item::of_run("Run 1 (2)")]);
    assert_eq!(hall.storage.get("playlist").unwrap().lines().count(), 2);
    assert_eq!(hall.model.visitor.wants_paper_words, Some(true));

    hall.send(OpenAction::Saved("Run 1 (2)".into()));
    hall.send(RunsAction::Name("Revised".into()));
    edit_lecture(&mut hall, LectureAction::UndoRemoval);
    assert_eq!(hall.model.visitor.wants_paper_words, Some(false));
    hall.reload();
    assert_eq!(hall.model.visitor.lecture.items(), old);

    hall.click_link(&make_link(&author));
    edit_lecture(&mut hall, LectureAction::Keep { presents: false });
    assert_eq!(hall.model.place.lecture.status(), "1 item has joined your lecture.");
}

#[test]
fn undoing_a_replacement_keeps_the_notes_that_were_typed_since() {
    let mut tab = Tab::open("");
    let own = Item::of_address("#puzzle=9");
    edit_lecture(&mut tab, LectureAction::Add(own.clone()));
    edit_lecture(&mut tab, LectureAction::CopyPlan(45));
    edit_lecture(&mut tab, LectureAction::Replace);
    let annotated = Item { note: "Ask first".into(), ..tab.model.visitor.lecture.items()[1].clone() };
    edit_lecture(&mut tab.open_beside(), LectureAction::Annotate(annotated.clone()));
    edit_lecture(&mut tab, LectureAction::UndoRemoval);
    assert_eq!(tab.model.visitor.lecture.items(), [own, annotated]);
}

#[test]
fn the_replacement_by_a_plan_can_be_undone() {
    let mut tab = present_specimen();
    edit_lecture(&mut tab, LectureAction::Finish);
    let before = tab.storage.get("playlist");
    edit_lecture(&mut tab, LectureAction::CopyPlan(45));
    edit_lecture(&mut tab, LectureAction::Replace);
    assert_ne!(tab.storage.get("playlist"), before);
    edit_lecture(&mut tab, LectureAction::UndoRemoval);
    assert_eq!(tab.storage.get("playlist"), before);
}

#[test]
fn a_tab_in_a_note_is_shown_as_a_space() {
    let mut tab = Tab::open("");
    edit_lecture(
        &mut tab,
        LectureAction::Add(Item { note: "1.\tAsk".into(), ..Item::of_address("#puzzle=3") }),
    );
    edit_lecture(&mut tab, LectureAction::Present(0));
    assert_eq!(SpeakerNotes::of(&tab.model.page()).notes, "<p>1. Ask</p>");
}

#[test]
fn a_copied_plan_asks_before_it_replaces_a_lecture_and_has_a_short_link() {
    let mut tab = Tab::open("");
    edit_lecture(&mut tab, LectureAction::CopyPlan(90));
    assert!(make_link(&tab).len() < 4_000);
    let mut tab = tab.open_beside();
    tab.click_link("#plan=45");
    for (answer, minutes) in [(LectureAction::Decline, 90), (LectureAction::Replace, 45)] {
        edit_lecture(&mut tab, LectureAction::CopyPlan(45));
        edit_lecture(&mut tab, answer);
        assert!(
            tab.model
                .visitor
                .lecture
                .items()
                .iter()
                .map(Item::key)
                .eq(plan::list_items(minutes).iter().map(Item::key))
        );
    }
    let all = tab.model.visitor.lecture.items().to_vec();
    let noted = Item { note: "Slowly".into(), ..all[7].clone() };
    [7, 1, 3, 1]
        .into_iter()
        .for_each(|nth: usize| edit_lecture(&mut tab, LectureAction::Tick(all[nth].clone())));
    edit_lecture(&mut tab, LectureAction::Annotate(noted.clone()));
    edit_lecture(&mut tab, LectureAction::RemoveUnticked);
    edit_lecture(&mut tab, LectureAction::Move(noted.clone(), Back));
    tab.reload();
    assert_eq!(tab.model.visitor.lecture.items(), [noted, all[3].clone()]);
}

#[test]
fn every_situation_can_be_added_and_is_known_by_its_address() {
    let mut tab = Tab::open("");
    for (position, example) in EXAMPLES.iter().enumerate() {
        tab.send(stops::open_situation(example));
        tab.send(stops::lecture::offer_to_add(&tab.model.page()).unwrap().msg.unwrap());
        assert_eq!(
            items::describe(&tab.model.page(), &tab.model.visitor.lecture.items()[position]),
            example.title()
        );
    }
    edit_lecture(&mut tab, LectureAction::Present(1));
    assert_presents(&tab, 1);
}

#[test]
fn the_lecture_that_was_left_is_resumed_even_after_a_reload() {
    let mut tab = Tab::open("#plan=45");
    edit_lecture(&mut tab, LectureAction::Jump(14, Onward));
    tab.click_link("#situation=figure-7");
    tab.reload();
    edit_lecture(&mut tab, LectureAction::Resume);
    assert_eq!((tab.model.place.lecture.plan(), tab.model.page().lecture_position()), (Some(45), Some(14)));
    assert!(tab.model.surface.is_presenting && tab.address().contains("two-and-three"), "{}", tab.address());
}

fn find_resumed_position(tab: &Tab) -> Option<usize> {
    playing::find_latest(&tab.model.page()).map(|(_, position, _)| position)
}

#[test]
fn a_new_tab_resumes_a_lecture_that_was_finished_early() {
    let mut first = Tab::open("#plan=90");
    edit_lecture(&mut first, LectureAction::Jump(26, Onward));
    edit_lecture(&mut first, LectureAction::Finish);
    let mut tab = first.open_beside();
    tab.send(PageAction::Present);
    edit_lecture(&mut tab, LectureAction::Resume);
    assert_eq!((tab.model.place.lecture.plan(), tab.model.page().lecture_position()), (Some(90), Some(26)));
}

#[test]
fn going_back_to_the_first_item_moves_the_place_to_resume() {
    let mut tab = Tab::open("#plan=45");
    edit_lecture(&mut tab, LectureAction::Jump(1, Onward));
    press_until(&mut tab, Back, |tab| tab.model.page().lecture_position() == Some(0));
    assert_eq!(find_resumed_position(&tab), Some(0));
}

#[test]
fn neither_a_detour_to_another_item_nor_a_false_start_moves_the_place_to_resume() {
    let mut tab = Tab::open("#plan=90");
    edit_lecture(&mut tab, LectureAction::Jump(26, Onward));
    tab.send(LessonAction::Open(Link::lesson("02-leader-election", None)));
    assert_eq!((tab.model.page().lecture_position(), find_resumed_position(&tab)), (Some(5), Some(26)));
    tab.click_link("#plan=45");
    assert_eq!((tab.model.page().lecture_position(), find_resumed_position(&tab)), (Some(0), Some(26)));
}

#[test]
fn the_place_to_resume_follows_a_renamed_run() {
    let mut tab = Tab::open("");
    edit_lecture(&mut tab, LectureAction::Add(Item::of_address("#situation=figure-7")));
    type_line(&mut tab, "SET x 1");
    edit_lecture(&mut tab, LectureAction::AddOpenRun);
    edit_lecture(&mut tab, LectureAction::Present(1));
    tab.send(RunsAction::Name("Second week".into()));
    assert_eq!(tab.model.visitor.lecture.items()[1].run_name(), Some("Second week"));
    assert_eq!(find_resumed_position(&tab), Some(1));
}

#[test]
fn the_summary_of_a_plan_is_a_stop_after_the_last_goal() {
    let mut tab = Tab::open("#plan=45");
    edit_lecture(&mut tab, LectureAction::Jump(22, Onward));
    press_until(&mut tab, Onward, |tab| tab.model.open_lesson().has_ended_plan());
    assert!(!slide::shows_summary(tab.model.open_lesson()));
    tab.send(Action::GoToStop(Onward));
    assert!(slide::shows_summary(tab.model.open_lesson()));
    tab.send(Action::GoToStop(Onward));
    assert!(slide::shows_summary(tab.model.open_lesson()), "the clicker doesn't end the presentation");
    assert!(
        tab.model.place.screen.notice.as_ref().is_some_and(crate::features::lecture::playing::is_about_end)
    );
    let finish = heading::of(&tab.model.page()).unwrap().stops.next.msg.unwrap();
    tab.send(Action::GoToStop(Back));
    assert!(tab.model.open_lesson().has_ended_plan() && !slide::shows_summary(tab.model.open_lesson()));
    tab.send(finish);
    assert!(!tab.model.place.lecture.is_on() && !tab.model.surface.is_presenting);
}

#[test]
fn the_clicker_lets_an_election_finish_and_says_when_it_will_return() {
    let mut tab = Tab::open("#situation=figure-7");
    tab.send(Input::ReducedMotion(true));
    tab.send(PageAction::Present);
    type_line(&mut tab, "timeout S2");
    let mut said = String::new();
    for _ in 0..MAX_PRESSES_IN_ITEM {
        if find_way_back(&tab.model.run_page()).is_none() {
            break;
        }
        assert!(!tab.model.run().timeline.frame().cluster.settings.timers);
        said.clone_from(&tab.model.run().timeline.caption().told.text);
        tab.send(Action::GoToStop(Onward));
    }
    assert!(
        find_way_back(&tab.model.run_page()).is_none() && said.contains("The next press returns"),
        "{said}"
    );
}

#[test]
fn the_clicker_gets_past_a_lesson_that_fails_to_load() {
    let mut tab = Tab::open_unanswered("", false);
    for address in ["#lesson=02-leader-election", "#puzzle=3"] {
        edit_lecture(&mut tab, LectureAction::Add(Item::of_address(address)));
    }
    edit_lecture(&mut tab, LectureAction::Present(0));
    for file in tab.unanswered.replace(Vec::new()).unwrap() {
        tab.send(Reply::CourseFile { file, text: Err("the server answers 500".into()) });
    }
    assert!(tab.model.open_lesson().error().is_some() && tab.model.activity().run().is_none());
    tab.send(Action::GoToStop(Onward));
    assert_eq!(tab.model.page().lecture_position(), Some(1));
}
