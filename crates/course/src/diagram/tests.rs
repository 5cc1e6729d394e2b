//! Tests of diagrams: examples, and what must hold in random runs.

use std::collections::BTreeMap;

use raftarium_sim::world::World;

use super::figure::{ArrowKind, Fate, Figure, Standing};
use super::layout::Layout;
use super::*;
use crate::check::CheckedCluster;
use crate::raft::Time;
use crate::script::Script;
use crate::script::run::{Observer, run};
use crate::sim::event::{Event, EventDetail};
use crate::sim::packet::MessageId;

const STEPS: Style = Style { is_outline: false, has_paper_words: false };
const ELECTED: &str = "cluster 3\ntimeout S1\nrun 100ms\n";

struct Collector(Option<Layout>, Time);

impl Observer for Collector {
    fn began(&mut self, watched: &CheckedCluster) {
        self.0 = Some(Layout::new(&watched.cluster, Time(0), STEPS));
    }

    fn event(&mut self, event: &Event, watched: &CheckedCluster) {
        self.0.as_mut().unwrap().push(event, &watched.cluster);
        self.1 = event.at;
    }
}

fn lay_out(script: &str) -> Figure {
    let mut collector = Collector(None, Time(0));
    run(&Script::parse(script).unwrap(), &mut collector);
    collector.0.unwrap().finish(collector.1)
}

fn words_on(figure: &Figure, row: &str) -> Vec<String> {
    let labels = figure.labels.iter().filter(|label| label.caption.row.to_string() == row);
    labels.map(|label| label.caption.lines.join(", ")).collect()
}

fn svg(script: &str, request: Request) -> Result<String, Refusal> {
    export(&Script::parse(script).unwrap(), request)
}

#[test]
fn a_split_vote_with_a_stopped_clock_is_spread_out_by_its_order() {
    let figure = lay_out(
        "cluster 4\nset timers=off\ntimeout S1\ntimeout S4\nsync S1\nsync S4\ndeliver S1 -> S2\ndeliver S4 -> S3\nsettle",
    );
    assert!(
        words_on(&figure, "S2").contains(&"voted for S1".into())
            && words_on(&figure, "S3").contains(&"voted for S4".into())
    );
    assert!(words_on(&figure, "S1").contains(&"2 votes, needs 3".into()));
    let count = |kind| figure.arrows.iter().filter(|arrow| arrow.kind == kind).count();
    assert_eq!([ArrowKind::Request, ArrowKind::Yes, ArrowKind::No].map(count), [6, 2, 4]);
    assert!(figure.arrows.iter().all(|arrow| arrow.line.to.0 >= arrow.line.from.0 + 40));
    assert_eq!(figure.terms[0].what.describe()[0], "term 1 · no leader");
}

#[test]
fn heartbeats_and_repeats_are_folded() {
    let waiting = |time: &str| lay_out(&format!("{ELECTED}cut S3 -> S1\nSET x 1\nrun {time}"));
    let (short, long) = (waiting("1s"), waiting("30s"));
    assert_eq!(short.arrows, long.arrows);
    assert!(long.width < short.width + 50, "{} and {}", short.width, long.width);
    assert!(words_on(&long, "S1").ends_with(&["x = 1".into(), "x = 1 saved".into()]));
}

#[test]
fn a_heartbeat_that_deposes_a_leader_has_an_arrow() {
    let figure = lay_out(&format!("{ELECTED}partition S1 | S2 S3\ntimeout S2\nrun 100ms\nheal\nrun 100ms"));
    let reign = figure.lanes.iter().find(|lane| lane.what.1.standing == Standing::Leader).unwrap();
    assert!(
        figure
            .arrows
            .iter()
            .any(|arrow| arrow.to == reign.what.0.into() && Some(arrow.line.to.0) == reign.to)
    );
    assert_eq!(figure.cuts[0].what.describe(), "split: S1 | S2 S3");
}

#[test]
fn a_load_is_summed_up() {
    let figure = lay_out(&format!("{ELECTED}load c1 rate=50/s\nrun 2s"));
    assert_eq!(figure.arrows.len(), lay_out(ELECTED).arrows.len());
    assert!(figure.terms[0].what.routine_answers > 20);
}

#[test]
fn in_random_runs_arrows_are_true_labels_are_apart_and_nothing_moves() {
    let mut losses = 0;
    for seed in 0..24 {
        let (mut world, style) =
            (World::new(seed), Style { is_outline: seed % 3 == 2, has_paper_words: seed % 2 == 1 });
        let mut watched = CheckedCluster::new(&world.setup).unwrap();
        let [mut early, mut whole] = [(); 2].map(|()| Layout::new(&watched.cluster, Time(0), style));
        let (mut messages, mut halfway) = (BTreeMap::<MessageId, _>::new(), Time(0));
        for step in 0..400 {
            let mut on_event = |event: &Event, watched: &CheckedCluster| {
                whole.push(event, &watched.cluster);
                if step < 200 {
                    early.push(event, &watched.cluster);
                    halfway = event.at;
                }
                for detail in &event.news {
                    if let EventDetail::Sent(packet) | EventDetail::Lost(packet, _) = detail {
                        messages.insert(
                            packet.id,
                            (packet.from, packet.to, matches!(detail, EventDetail::Lost(..))),
                        );
                    }
                }
            };
            let events = match world.statement(&watched.cluster) {
                Some(statement) => watched.act(&statement).unwrap_or_default(),
                None => watched.step().into_iter().collect(),
            };
            events.iter().for_each(|event| on_event(event, &watched));
        }
        let (early, whole) = (early.finish(halfway), whole.finish(watched.cluster.now));
        for arrow in &whole.arrows {
            assert_eq!(
                messages[&arrow.message],
                (arrow.from, arrow.to, arrow.fate == Fate::Lost),
                "seed {seed}"
            );
            assert_eq!(arrow.line.from.1, whole.y(arrow.from));
            assert_eq!(
                arrow.fate == Fate::InFlight,
                watched.cluster.network.in_flight.values().any(|it| it.packet.id == arrow.message)
            );
            assert!(arrow.line.from.0 < arrow.line.to.0, "seed {seed}: {arrow:?}");
            losses += usize::from(arrow.fate == Fate::Lost);
        }
        for (nth, label) in whole.labels.iter().enumerate() {
            assert!(
                whole.labels[..nth].iter().all(|other| !label.area.touches(other.area, 0)),
                "seed {seed}: {label:?}"
            );
        }
        let settled: Vec<_> = early.arrows.into_iter().filter(|arrow| arrow.fate != Fate::InFlight).collect();
        assert!(whole.arrows.starts_with(&settled), "seed {seed}");
        assert!(
            whole.labels.starts_with(&early.labels) && whole.marks.starts_with(&early.marks),
            "seed {seed}"
        );
    }
    assert!(losses > 0);
}

#[test]
fn a_part_of_a_run_begins_and_ends_with_the_state_of_that_time() {
    let script = format!("{ELECTED}SET a 1\nrun 900ms\nSET b 2\nrun 1s\nSET c 3\nrun 3000s");
    let part = svg(&script, Request { from: Time(900_000), to: Some(Time(1_500_000)), ..Request::default() })
        .unwrap();
    let has = ["term 1 · S1 leads", "c1: SET b 2", "1 | a = 1", "vote?", "SET a", "c = 3"]
        .map(|words| part.contains(words));
    assert_eq!(has, [true, true, true, false, false, false]);
}

#[test]
fn a_long_run_becomes_an_outline_and_a_longer_one_is_refused() {
    let writes = |count: usize| {
        svg(&(ELECTED.to_owned() + &"SET x 1\nrun 100ms\n".repeat(count) + "run 1s"), Request::default())
    };
    assert_eq!([2, 20].map(|count| writes(count).unwrap().contains("outline")), [false, true]);
    assert!(matches!(writes(200), Err(Refusal::TooLong(at)) if at < Time(20_000_000)));
}

#[test]
fn text_from_users_stays_text() {
    let document =
        svg(&format!("{ELECTED}note \"</text><a>&\\u{{1}}\"\nSET <b> &\nrun 100ms"), Request::default())
            .unwrap();
    assert!(
        document.contains("&lt;/text&gt;&lt;a&gt;&amp;") && document.contains("&lt;b&gt; = &amp; saved"),
        "{document}"
    );
    assert!(!document.contains("<b>") && !document.contains('\u{1}'));
}
