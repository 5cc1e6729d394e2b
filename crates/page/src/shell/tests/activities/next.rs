//! Tests that time, *Next* and a "what if" behave alike in every activity.

use super::*;
use crate::examples::scenarios::FIGURE_8_ENDINGS;
use crate::features::commands::action::Command;
use crate::features::events::state::EventListAction;
use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::lessons::show;
use crate::features::story::action::StoryAction;
use crate::features::story::find_way_back;
use crate::features::why::state::ExplainAction;
use crate::model::action::{Action, PageAction, TimeAction, ToolAction};
use crate::model::input::Input;
use crate::model::msg::Msg;

/// Returns the activities that narrate a run, each at a stop, with reduced motion so that *Next* arrives at once.
fn list_narrations() -> Vec<(&'static str, Tab)> {
    let names = ["a scenario", "a scenario's link", "a situation", "a demo", "a question", "a plan"];
    let open = |entrance: Entrance| {
        let mut tab = entrance.open_in_fresh_tab();
        tab.send(Input::ReducedMotion(true));
        let is_lesson = tab.model.page().lesson().is_some();
        tab.send(if is_lesson { Action::Lesson(LessonAction::Skip) } else { NEXT });
        (entrance.name, tab)
    };
    list_entrances().into_iter().filter(|it| names.contains(&it.name)).map(open).collect()
}

/// Returns the message of the guide's button for going on.
fn find_next_button(model: &Model) -> Option<Action> {
    let is_playing = model.activity().run().is_some_and(show::is_under_way);
    match model.page().layout().narrator? {
        Narrator::Notes => stops::of_notes(&model.run_page()).0.next.msg,
        Narrator::Lesson => {
            stops::lesson::of(
                model.open_lesson(),
                &model.visitor.course,
                is_playing,
                model.surface.is_presenting,
            )
            .next
            .msg
        }
        Narrator::Script => {
            stops::of_script(model.run().script.as_ref()?, model.run().timeline.runs_script()).next.msg
        }
        Narrator::Puzzle => stops::of_puzzles(model.page().puzzles()?, false).next.msg,
        Narrator::Card | Narrator::Case => None,
    }
}

#[test]
fn opening_and_closing_panels_in_any_order_keeps_play_or_pause() {
    let why = [Action::Tool(ToolAction::Explain), Action::Tool(ToolAction::Close)];
    let cause = [Action::Explain(ExplainAction::Told), Action::Tool(ToolAction::Close)];
    let share = [Action::Share(ShareAction::Show), Action::Page(PageAction::CloseDialog)];
    for is_playing in [true, false] {
        for [open, close] in [&why, &cause] {
            for order in [[open, &share[0], &share[1], close], [open, &share[0], close, &share[1]]] {
                let (mut model, _) = with_a_leader();
                if is_playing {
                    update(&mut model, TimeAction::PlayOrPause);
                }
                let played = order.map(|msg| {
                    update(&mut model, msg.clone());
                    model.run().timeline.playback().playing
                });
                assert_eq!(played, [false, false, false, is_playing], "{order:?}");
            }
        }
    }
}

#[test]
fn the_key_the_button_and_the_notes_window_are_one_next() {
    for entrance in list_entrances() {
        let mut tab = entrance.open_in_fresh_tab();
        tab.send(Input::ReducedMotion(true));
        for press in 0..6 {
            let mut others = [
                find_next_button(&tab.model).map(Msg::from),
                Some(Msg::Input(Input::Notes(PresenterMsg::Next))),
            ]
            .map(|msg| {
                let mut other = tab.clone();
                other.send(msg?);
                Some(describe(&other.model))
            });
            tab.send(NEXT);
            for other in others.iter_mut().flatten() {
                assert_eq!(*other, describe(&tab.model), "{}, press {press}", entrance.name);
            }
        }
    }
}

#[test]
fn on_a_blank_screen_every_next_only_brings_the_picture_back() {
    for (name, mut tab) in list_narrations() {
        tab.model.surface.is_presenting = true;
        let before = describe(&tab.model);
        for next in [
            NEXT.into(),
            Msg::Input(Input::Notes(PresenterMsg::Next)),
            Msg::Input(Input::Notes(PresenterMsg::PlayOrPause)),
        ] {
            tab.send(PageAction::Blank);
            tab.send(next);
            assert_eq!(
                (describe(&tab.model), tab.model.place.screen.is_blank),
                (before.clone(), false),
                "{name}"
            );
        }
    }
}

#[test]
fn next_goes_on_from_figure_8_to_its_other_ending() {
    let mut tab = Tab::open("#scenario=figure-8");
    tab.send(Input::ReducedMotion(true));
    let endings = FIGURE_8_ENDINGS;
    let has_arrived = (0..20).any(|_| {
        tab.send(NEXT);
        tab.model.page().unmodified_scenario() == Some(&endings[1])
    });
    assert!(has_arrived);
}

#[test]
fn every_what_if_waits_for_next_and_every_way_back_returns_to_its_stop() {
    for is_presenting in [false, true] {
        for (name, mut tab) in list_narrations() {
            tab.model.surface.is_presenting |= is_presenting;
            tab.send(PageAction::Dismiss);
            let stop = describe(&tab.model);
            let acted_at = tab.model.run().timeline.now();
            let running = *tab
                .model
                .run()
                .timeline
                .frame()
                .cluster
                .machines
                .iter()
                .find(|(_, it)| it.is_running())
                .unwrap()
                .0;
            tab.send(Command::Pressed(Statement::Kill(running)));
            assert_eq!(find_way_back(&tab.model.run_page()), Some(acted_at), "{name}");
            assert!(
                !(is_presenting && tab.model.run().timeline.playback().playing),
                "{name}: the class can predict"
            );
            let mut reloaded = tab.clone();
            reloaded.reload();
            reloaded.send(Input::ReducedMotion(true));
            let resume = Action::Story(StoryAction::Resume);
            for (mut tab, way_back) in
                [(tab.clone(), resume.clone()), (reloaded, resume), (tab.clone(), BACK), (tab, NEXT)]
            {
                let has_returned = (0..30).any(|_| {
                    tab.send(way_back.clone());
                    find_way_back(&tab.model.run_page()).is_none()
                });
                assert!(has_returned, "{name}, {way_back:?}");
                assert_eq!(describe(&tab.model), stop, "{name}, {way_back:?}");
            }
        }
    }
}

#[test]
fn an_action_after_a_new_caption_extends_the_demo_until_the_presenter_goes_back() {
    let mut tab = Tab::open("");
    let caption = Action::Events(EventListAction::Note("A write".into()));
    for msg in [
        Msg::Input(Input::ReducedMotion(true)),
        Command::Scripted("run 1s".into()).into(),
        Command::Scripted("pause".into()).into(),
        PageAction::Present.into(),
        caption.into(),
    ] {
        tab.send(msg);
    }
    tab.send(Command::Scripted("SET x 1".into()));
    (0..5).for_each(|_| tab.send(NEXT));
    assert_eq!((statements(&tab.model).len(), find_way_back(&tab.model.run_page())), (2, None));
    for msg in [BACK, NEXT, Action::Command(Command::Scripted("kill S1".into()))] {
        tab.send(msg);
    }
    assert!(find_way_back(&tab.model.run_page()).is_some());
}

#[test]
fn next_leads_from_one_ending_of_figure_8_to_the_other() {
    let mut tab = Tab::open("#scenario=figure-8");
    tab.send(Input::ReducedMotion(true));
    let mut captions = (0..20).map(|_| {
        tab.send(NEXT);
        stops::of_notes(&tab.model.run_page()).1
    });
    assert!(captions.any(|caption| caption.starts_with("(d)")));
    assert!(captions.any(|caption| caption.starts_with("(e)")));
}
