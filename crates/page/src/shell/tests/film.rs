//! Tests the moments of which an animation and a handout are made.

use std::task::Poll;

use super::story::demo;
use super::*;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::commands::action::Command;
use crate::features::guide::stops;
use crate::features::pictures::Drawing;
use crate::features::pictures::find_fragment;
use crate::features::pictures::palette::LIGHT;
use crate::features::pictures::slide::{Part, Slide};
use crate::features::runs::loading;
use crate::model::action::{Action, OpenAction};
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::recording::{Player, Recording};
use crate::shell::film::{self, FRAME_TIME, Film, Medium, Shot};
use crate::shell::update::apply;

fn stories() -> [Model; 2] {
    [OpenAction::Scenario("split-brain"), OpenAction::Text { name: "Demo".into(), text: Ok(demo()) }].map(
        |msg| {
            let mut model = new_model();
            update(&mut model, msg);
            model
        },
    )
}

fn shoot(model: &Model, stops: std::ops::RangeInclusive<usize>, medium: Medium) -> Vec<(Shot, Time)> {
    let mut film = Film::new(&film::copy_story(&model.run_page()), stops, medium);
    let mut shots = Vec::new();
    while let Some(progress) = film.next_shot() {
        if let Poll::Ready(shot) = progress {
            shots.push((shot, film.page().run.timeline.now()));
        }
    }
    shots
}

#[test]
fn an_animation_moves_as_next_does_and_rests_at_each_stop() {
    for mut model in stories() {
        let count = film::count_stops(&model.run_page());
        let shots = shoot(&model, 1..=count, Medium::Animation);
        let first = stops::of_notes(&model.run_page()).0.list.remove(0);
        update(&mut model, first.open);
        let mut seen = vec![(stops::of_notes(&model.run_page()).1, model.run().timeline.now(), true)];
        for _ in 1..count {
            update(&mut model, Action::GoToStop(Direction::Onward));
            while model.run().timeline.playback().playing {
                update(&mut model, Msg::Frame(100_000.0));
                seen.push((
                    stops::of_notes(&model.run_page()).1,
                    model.run().timeline.now(),
                    !model.run().timeline.playback().playing,
                ));
            }
        }
        let filmed: Vec<_> =
            shots.iter().map(|(shot, now)| (shot.caption.clone(), *now, shot.is_at_stop)).collect();
        assert_eq!(filmed, seen);
        assert!(shots.len() > 10 * count);
        assert!(shots.iter().all(|(shot, _)| if shot.is_at_stop {
            shot.duration >= 200
        } else {
            shot.duration == FRAME_TIME
        }));
    }
}

#[test]
fn a_handout_has_the_stops_of_its_range_as_the_animation_rests_at_them() {
    for mut model in stories() {
        update(&mut model, Input::ReducedMotion(true));
        let mut rests = shoot(&model, 2..=3, Medium::Animation);
        assert!(rests.len() > 2, "an animation moves even for a visitor who prefers reduced motion");
        rests.retain(|(shot, _)| shot.is_at_stop);
        assert_eq!(shoot(&model, 2..=3, Medium::Handout), rests);
        let titles: Vec<_> =
            stops::of_notes(&model.run_page()).0.list.into_iter().map(|stop| stop.title).collect();
        assert_eq!(rests.into_iter().map(|(shot, _)| shot.caption).collect::<Vec<_>>(), titles[1..3]);
    }
}

/// Returns the slides of a script's handout. The word "RING" stands for the ring.
fn draw_handout(script: &str) -> Vec<String> {
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "Demo".into(), text: Ok(script.into()) });
    let count = film::count_stops(&model.run_page());
    let mut film = Film::new(&film::copy_story(&model.run_page()), 1..=count, Medium::Handout);
    let mut slides = Vec::new();
    while let Some(progress) = film.next_shot() {
        let page = film.page();
        let slide = Slide::of(&page);
        let ring = slide.ring_room().map(|room| Part {
            drawing: Drawing { marks: "RING".into(), width: room.width.into(), height: room.height.into() },
            harmed: None,
        });
        slides.extend(progress.is_ready().then(|| slide.draw(ring, "1 / 1", &LIGHT, "")));
    }
    slides
}

#[test]
fn a_handout_has_each_stops_subject_and_its_harm() {
    let slides = draw_handout(
        "cluster 3\nset timers=off fsync=0ms\nbreak vote-for-fresh-log\ntimeout S1\nsettle\nnote \"S1 leads\"\n\
         partition S1 S2 | S3\nSET x 1\nsettle\nnote \"x = 1 is saved\"\n\
         heal\ntimeout S3\nsettle\nnote \"S3 leads\"",
    );
    let list_slides_with = |words: &str| Vec::from_iter((0..3).filter(|nth| slides[*nth].contains(words)));
    assert_eq!(list_slides_with("RING"), [0, 1]);
    assert_eq!(list_slides_with(">index<"), [1, 2]);
    assert_eq!(list_slides_with(">c1 was told OK.<"), [2]);
    assert_eq!(list_slides_with(LIGHT.alarm()), [2]);
    assert_eq!(list_slides_with(">Rule off: "), [0, 1, 2]);
}

#[test]
fn a_story_about_the_clients_chart_has_it_on_its_slides() {
    let mut model = new_model();
    update(&mut model, OpenAction::Scenario("rolling-restart"));
    let mut film = Film::new(&film::copy_story(&model.run_page()), 3..=3, Medium::Handout);
    while film.next_shot().is_some() {}
    let page = film.page();
    let slide = Slide::of(&page);
    assert_eq!(slide.ring_room(), None);
    assert!(slide.draw(None, "3 / 4", &LIGHT, "").contains(&crate::features::chart::draw(&page).marks));
}

#[test]
fn long_logs_do_not_shrink_a_slide() {
    let slides = draw_handout(&format!(
        "timeout S1\nrun 100ms\n{}note \"The logs\"",
        "INCR visits\nrun 100ms\n".repeat(40)
    ));
    assert!(slides[0].contains(">index<") && !slides[0].contains("scale(0."), "{}", slides[0]);
}

#[test]
fn only_a_story_has_stops_and_a_caption_for_its_picture() {
    let [_, demo] = stories();
    assert_eq!(
        (film::count_stops(&demo.run_page()), film::find_caption(&demo.run_page())),
        (3, Some("one".into()))
    );
    assert_eq!(
        (film::count_stops(&new_model().run_page()), film::find_caption(&new_model().run_page())),
        (0, None)
    );
}

#[test]
fn a_mistake_is_filmed_from_its_first_caption_to_its_harm() {
    let mut model = Model::start(
        StartupInput { fragment: "#case=3".into(), ..StartupInput::default() },
        Default::default(),
        None,
    );
    apply(&mut model, super::decide::deliver_bank());
    for msg in [PracticeAction::Answer(true), PracticeAction::Watch] {
        apply(&mut model, Action::Practice(msg));
    }
    let titles: Vec<_> =
        stops::of_notes(&model.run_page()).0.list.into_iter().map(|stop| stop.title).collect();
    assert!(titles.last().unwrap().contains("SET y 2 is lost"), "{titles:?}");
    for medium in [Medium::Handout, Medium::Animation] {
        let rests = shoot(&model, 1..=titles.len(), medium).into_iter().filter(|(shot, _)| shot.is_at_stop);
        assert_eq!(rests.map(|(shot, _)| shot.caption).collect::<Vec<_>>(), titles);
    }
}

#[test]
fn a_far_stop_is_reached_in_short_steps_and_keeps_its_own_caption() {
    let mut model = new_model();
    let script = "cluster 5\nnote \"near\"\nrun 200s\nnote \"far\"\nnote \"same time\"";
    model.with_run(|run, role, cx| {
        loading::begin_with(run, role, cx, Player::open(Recording::of_text(script).unwrap().0).unwrap())
    });
    model.run_mut().timeline.set_latest(Time(200_000_000));
    for medium in [Medium::Handout, Medium::Animation] {
        let mut film = Film::new(&film::copy_story(&model.run_page()), 1..=2, medium);
        let steps: Vec<_> = std::iter::from_fn(|| film.next_shot()).collect();
        assert!(steps.iter().filter(|step| step.is_pending()).count() > 5, "{steps:?}");
        assert!(matches!(steps.last(), Some(Poll::Ready(shot)) if shot.caption == "far"), "{steps:?}");
    }
}

#[test]
fn a_picture_has_an_address_only_while_that_leads_to_its_run() {
    let [mut scenario, demo] = stories();
    assert_eq!(find_fragment(&scenario.run_page()).as_deref(), Some("#scenario=split-brain"));
    assert_eq!(find_fragment(&demo.run_page()), None);
    apply(&mut scenario, Action::Command(Command::Scripted("kill S1".into())));
    assert_eq!(find_fragment(&scenario.run_page()), None);
}
