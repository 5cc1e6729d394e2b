//! Tests of scrolling, zooming and caching in the history.

use super::*;
use crate::recording::Player;
use crate::recording::timeline::Kind;
use crate::script::{Line, parse_line};
use crate::sim::event::Event;
use crate::sim::statement::Setup;
use crate::ui::legacy::history::picture::parts::HitTarget;

fn playhead_after_seek(window: &mut Window, player: &mut Player, micros: u64) -> f64 {
    player.seek(Time(micros));
    window.update(player, &player.frame(), player.now(), player.now());
    window.playhead(player.now())
}

fn fresh() -> (Player, Window) {
    (Player::new(Setup::default()).unwrap(), Window::default())
}

#[test]
fn playhead_moves_right_and_then_stays_fixed() {
    let (mut player, mut window) = fresh();
    let left = window.margins().left;
    assert_eq!(playhead_after_seek(&mut window, &mut player, 0), left);
    let walked = playhead_after_seek(&mut window, &mut player, 100_000);
    assert!(walked > left);
    let there = playhead_after_seek(&mut window, &mut player, 2_000_000);
    assert_eq!(playhead_after_seek(&mut window, &mut player, 3_000_000), there);
    assert!(there > walked);
}

#[test]
fn history_does_not_scroll_during_a_drag() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 2_000_000);
    window.hold(Some(0.0));
    let x = window.playhead(Time(1_700_000));
    let moment = window.moment(x);
    player.seek(moment);
    window.update(&player, &player.frame(), moment, Time(2_000_000));
    let found = window.playhead(moment);
    assert!((found - x).abs() < 1.0, "{found} for {x}");
}

#[test]
fn zoom_is_anchored_at_the_playhead_or_the_pointer() {
    let (mut player, mut window) = fresh();
    let before = playhead_after_seek(&mut window, &mut player, 2_000_000);
    window.zoom(0.5, None, player.now(), player.now());
    assert!((window.playhead(player.now()) - before).abs() < 0.01);
    let pointed = window.moment(300.0);
    window.zoom(0.5, Some(300.0), player.now(), player.now());
    assert!(window.moment(300.0).0.abs_diff(pointed.0) < 2);
}

#[test]
fn pinch_is_anchored_between_the_fingers() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 5_000_000);
    let pointed = window.moment(500.0);
    window.pinch(100.0, 500.0, player.now(), player.now());
    window.pinch(200.0, 520.0, player.now(), player.now());
    assert!(window.moment(520.0).0.abs_diff(pointed.0) < 2);
    let (from, to) = window.visible_range();
    assert!((to - from - 400_000.0).abs() < 1.0);
}

#[test]
fn panned_view_stays_until_the_run_continues() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 5_000_000);
    window.pan(-1_000_000.0, player.now());
    window.update(&player, &player.frame(), player.now(), player.now());
    assert_eq!(window.visible_range().0, 0.0);
    assert!(!window.picture.flights.hits.is_empty(), "what happened there is drawn");
    player.step();
    window.update(&player, &player.frame(), player.now(), player.now());
    assert!(window.visible_range().0 > 0.0);
}

#[test]
fn zoom_and_pan_keep_the_run_in_view() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 5_000_000);
    let latest = player.now();
    let look: [&dyn Fn(&mut Window); 4] = [
        &|window| window.zoom(1_000.0, Some(100.0), latest, latest),
        &|window| window.pan(1_000_000.0, latest),
        &|window| window.zoom(0.01, Some(1_300.0), latest, latest),
        &|window| window.center(1.0, latest, latest),
    ];
    for look in look {
        look(&mut window);
        window.update(&player, &player.frame(), latest, latest);
        let (left, right) = window.ends();
        assert!(window.place(latest) >= left + 0.7 * (right - left), "{:?}", window.visible_range());
    }
}

#[test]
fn every_visible_message_has_a_line_at_any_playhead_position() {
    let (mut player, mut window) = fresh();
    player.run_to(Time(200_000_000));
    let latest = player.now();
    for (now, from) in [(200, 0.9), (200, 0.1), (20, 0.1), (100, 0.5)] {
        player.seek(Time(now * 1_000_000));
        window.open_at((0, 4_000_000), player.now(), latest);
        window.center(from, player.now(), latest);
        window.update(&player, &player.frame(), player.now(), latest);
        let (start, end) = window.visible_range();
        let events = player.events_between(Time(start as u64), Time(end as u64).min(latest), 100_000);
        let sent = events.iter().flat_map(Event::sent).count();
        // Allow for coordinates being rounded to tenths of a pixel.
        let seen = start - 1_000.0..end + 1_000.0;
        let begins = |hit: &&HitTarget| seen.contains(&(window.moment(hit.from.0 + window.shift()).0 as f64));
        let lines = window.picture.flights.hits.iter().filter(begins).count();
        assert!(sent > 100 && lines >= sent, "{lines} lines for {sent} messages, at {now} s from {from}");
    }
}

#[test]
fn out_of_bounds_range_from_a_link_is_clamped() {
    let (mut player, mut window) = fresh();
    player.run_to(Time(3_000_000));
    let now = player.now();
    for range in [(0, 0), (99_999_999_999, 0), (u64::MAX, u64::MAX), (0, u64::MAX)] {
        window.open_at(range, now, now);
        assert!(window.visible_range().0 <= now.0 as f64, "{range:?}");
        window.update(&player, &player.frame(), now, now);
        let (from, to) = window.visible_range();
        assert!(from <= now.0 as f64 && to - from >= 2_000.0, "{range:?}: {from} to {to}");
    }
}

#[test]
fn zoomed_out_view_shows_density_instead_of_lines() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 30_000_000);
    assert!(!window.picture.flights.thin.is_empty() && window.picture.density.is_empty());
    window.toggle_whole_run(player.now(), player.now());
    window.update(&player, &player.frame(), player.now(), player.now());
    assert!(window.picture.flights.hits.is_empty() && !window.picture.density.is_empty());
    assert!(window.picture.hits.len() < 200);
}

#[test]
fn seeking_while_zoomed_out_reuses_the_picture() {
    let (mut player, mut window) = fresh();
    player.run_to(Time(300_000_000));
    let latest = player.now();
    window.toggle_whole_run(latest, latest);
    window.update(&player, &player.frame(), latest, latest);
    let drawn = window.picture.clone();
    for second in [299, 7, 150, 200] {
        player.seek(Time(second * 1_000_000));
        window.update(&player, &player.frame(), player.now(), latest);
        assert!(Rc::ptr_eq(&drawn, &window.picture), "at {second} s");
    }
    player.seek(Time(301_000_000));
    window.update(&player, &player.frame(), player.now(), player.now());
    assert!(!Rc::ptr_eq(&drawn, &window.picture), "what is new and a pixel wide is drawn");
    assert!(window.picture.ticks.len() < 40, "the ruler's words have room");
}

#[test]
fn reports_the_side_of_an_off_screen_playhead() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 5_000_000);
    let (now, latest) = (Time(2_000_000), player.now());
    assert_eq!(window.offscreen_side(latest), None);
    window.center(0.0, latest, latest);
    window.update(&player, &player.frame(), latest, latest);
    assert_eq!(
        (window.offscreen_side(latest), window.playhead(latest)),
        (Some(Direction::Onward), window.ends().1)
    );
    window.center(1.0, now, latest);
    window.update(&player, &player.frame(), now, latest);
    assert_eq!((window.offscreen_side(now), window.playhead(now)), (Some(Direction::Back), window.ends().0));
    window.center(now.0 as f64 / latest.0 as f64, now, latest);
    assert_eq!(window.offscreen_side(now), None, "the way back");
}

#[test]
fn commit_can_be_clicked_in_the_leaders_lane() {
    let (mut player, mut window) = fresh();
    playhead_after_seek(&mut window, &mut player, 500_000);
    let commit = player.timeline().turns.iter().find_map(|turn| match turn.kind {
        Kind::Commit(by, _) => Some((turn.event, turn.at, by)),
        _ => None,
    });
    let (event, at, by) = commit.unwrap();
    let row = window.picture.rows.iter().find(|row| row.server == by).unwrap();
    let x = window.playhead(at);
    assert_eq!(window.hit(x, row.y, player.now()), Some(event));
    assert!(!window.picture.commits.is_empty());
}

#[test]
fn overview_grows_while_an_opened_run_is_replayed() {
    let (mut player, mut window) = fresh();
    let latest = Time(60_000_000);
    for (at, reigns) in [(0, 0), (20_000_000, 1)] {
        player.seek(Time(at));
        window.update(&player, &player.frame(), player.now(), latest);
        assert_eq!(window.overview.reigns.len(), reigns, "at {at} us");
    }
}

#[test]
fn zoomed_out_operations_merge_into_one_bar_with_a_count() {
    let (mut player, mut window) = fresh();
    player.run_to(Time(1_000_000));
    let Ok(Some(Line::Act(load))) = parse_line("load c1 rate=10/s") else { panic!("a load") };
    player.act(load).unwrap();
    playhead_after_seek(&mut window, &mut player, 2_000_000);
    let bars = |window: &Window| window.picture.clients[0].calls.clone();
    assert!(bars(&window).iter().all(|bar| !bar.text.ends_with(" calls")));
    player.run_to(Time(21_000_000));
    window.toggle_whole_run(player.now(), player.now());
    window.update(&player, &player.frame(), player.now(), player.now());
    let first = &bars(&window)[0];
    let count = first.text.strip_suffix(" calls").and_then(|count| count.parse().ok());
    assert!(count.is_some_and(|count: usize| (150..=220).contains(&count)), "{first:?}");
}
