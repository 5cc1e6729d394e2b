//! Tests of diagrams: examples, and what must hold in random runs.

use std::collections::BTreeMap;

use raftarium_sim::world::World;

use super::reader::Reader;
use super::*;
use crate::check::CheckedCluster;
use crate::raft::{ServerId, Time};
use crate::recording::{Player, Recording};
use crate::script::Script;
use crate::sim::event::{EventDetail, EventId};
use crate::sim::packet::MessageId;

const ELECTED: &str = "cluster 3\ntimeout S1\nrun 100ms\n";

fn play(script: &str) -> Player {
    let (recording, end) = Recording::of_text(script).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.run_to(end);
    player
}

fn open(player: &Player, style: Style) -> Sheet {
    Sheet::open(player, style, player.timeline().last(), 1_000)
}

fn lay_out(script: &str) -> Figure {
    open(&play(script), Style::default()).figure().clone()
}

fn words_on(figure: &Figure, row: &str) -> Vec<String> {
    let labels = figure.labels.iter().filter(|label| label.caption.row.to_string() == row);
    labels.map(|label| label.caption.lines.join(", ")).collect()
}

fn svg(script: &str, request: Request) -> Result<String, Refusal> {
    export(&Script::parse(script).unwrap(), request)
}

#[test]
fn a_handover_that_is_given_up_is_marked() {
    let figure = lay_out(&format!("{ELECTED}kill S2\ntransfer S2\nrun 400ms"));
    assert!(
        words_on(&figure, "S1").contains(&"gives up the handover".into()),
        "{:?}",
        words_on(&figure, "S1")
    );
}

#[test]
fn a_vote_that_a_crash_undoes_gets_no_label() {
    let figure = lay_out(
        "cluster 3\nset timers=off\ntimeout S1\nsync S1\ndeliver S1 -> S2\nkill S2\nstart S2\n\
         timeout S3\nsync S3\ndeliver S3 -> S2\nsync S2",
    );
    let mut votes = words_on(&figure, "S2");
    votes.retain(|words| words.starts_with("voted"));
    assert_eq!(votes, ["voted for S3"]);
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
    let count = |kind| figure.arrows.iter().filter(|arrow| arrow.post.kind == kind).count();
    assert_eq!([ArrowKind::Request, ArrowKind::Yes, ArrowKind::No].map(count), [6, 2, 4]);
    assert!(figure.arrows.iter().all(|arrow| arrow.line.to.0 >= arrow.line.from.0 + 40));
    assert_eq!(figure.terms[0].what.describe(&figure)[0], "term 1 · no leader");
}

#[test]
fn a_commit_after_another_servers_election_is_drawn_after_it() {
    let figure = lay_out(
        "cluster 3\nset timers=off fsync=0ms\ntimeout S1\nsettle\nSET x 1\ndeliver c1 -> S1\ndeliver S1 -> S2\n\
        timeout S2\ndeliver S2 -> S3 RequestVote\ndeliver S3 -> S2\ndeliver S2 -> S1 AppendEntriesReply",
    );
    let elected = figure.lanes.iter().rfind(|lane| lane.what.1.standing == Standing::Leader).unwrap();
    let committed = figure.marks.iter().rfind(|placed| placed.mark == Mark::Saved).unwrap();
    assert_eq!((elected.what.0, committed.row), (ServerId(2), ServerId(1).into()));
    assert!(committed.x >= elected.from + figure.style.spacing(), "{} and {}", elected.from, committed.x);
}

#[test]
fn a_narrow_history_labels_the_refused_votes_of_a_tie_and_not_the_refused_heartbeats() {
    let player = play(&format!("{ELECTED}beat S1\ntimeout S2\ntimeout S3\nrun 60ms"));
    let count_needed = |margin: i32, words: &str| {
        let sheet = open(&player, Style { margin, ..Style::default() });
        let needed = sheet.figure().labels.iter().filter(|label| label.caption.is_needed);
        needed.filter(|label| label.caption.lines.join(" ").contains(words)).count()
    };
    assert!(count_needed(0, "old term") > 0);
    assert_eq!([count_needed(150, "has voted"), count_needed(150, "old term")], [3, 0]);
}

#[test]
fn heartbeats_and_repeats_are_folded() {
    let waiting = |time: &str| lay_out(&format!("{ELECTED}cut S3 -> S1\nSET x 1\nrun {time}"));
    let (short, long) = (waiting("1s"), waiting("30s"));
    assert_eq!(short.arrows, long.arrows);
    assert!(long.width < short.width + 60, "{} and {}", short.width, long.width);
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
            .any(|arrow| arrow.post.to == reign.what.0.into() && Some(arrow.line.to.0) == reign.to)
    );
    assert_eq!(figure.cuts[0].what.describe(), "split: S1 | S2 S3");
}

#[test]
fn servers_on_one_side_name_each_other_although_their_rows_are_apart() {
    let figure = lay_out("cluster 5\npartition S1 S3 | S2 S4 S5\nheal\ncut S2 -> S4");
    let words = ["S1", "S2", "S3", "S4"].map(|row| words_on(&figure, row).join("; "));
    assert_eq!(words, ["cut off, together with S3", "", "cut off, together with S1", "can’t hear S2"]);
}

#[test]
fn a_load_is_summed_up_but_a_write_of_ones_own_and_an_election_are_drawn() {
    let loaded = format!("{ELECTED}load c1 rate=50/s\nrun 2s\n");
    let figure = lay_out(&loaded);
    assert_eq!(figure.arrows.len(), lay_out(ELECTED).arrows.len());
    assert!(figure.terms[0].what.routine_answers > 20 && figure.has_mark(Mark::Answered));
    let figure = lay_out(&format!("{loaded}c2: SET own 1\nrun 200ms\nkill S1\nrun 2s"));
    assert!(words_on(&figure, "S1").ends_with(&["own = 1", "own = 1 saved", "crashes"].map(String::from)));
    assert!([words_on(&figure, "S2"), words_on(&figure, "S3")].concat().contains(&"elected".into()));
}

#[test]
fn an_overwritten_entry_is_named_by_the_command_that_is_lost() {
    let split = "partition S1 | S2 S3\nSET x old @S1\nrun 50ms\ntimeout S2\nrun 100ms\nheal\nrun 200ms";
    assert!(words_on(&lay_out(&format!("{ELECTED}{split}")), "S1").contains(&"x = old overwritten".into()));
}

#[test]
fn a_change_of_members_keeps_its_name_when_its_last_copy_is_overwritten() {
    let figure = lay_out(
        "cluster 5\ntimeout S1\nrun 100ms\npartition S1 S2 | S3 S4 S5\nremove S5\nrun 50ms\n\
         timeout S3\nrun 100ms\nheal\nrun 200ms",
    );
    for row in ["S1", "S2"] {
        let words = words_on(&figure, row);
        assert!(words.contains(&"S5 leaves overwritten".into()), "{row}: {words:?}");
    }
}

#[test]
fn a_term_that_began_before_the_figure_is_not_called_leaderless() {
    let figure = lay_out("cluster 3\ngiven S1 term=3 log=1,3\nkill S1");
    assert_eq!(figure.terms[0].what.describe(&figure)[0], "term 3");
}

#[test]
fn a_guarantee_with_several_parts_is_described_by_the_finding() {
    let script = "cluster 3\nbreak persist-vote\nset timers=off fsync=100ms\ntimeout S1\nsync S1\ndeliver S1 -> S2\nsync S2\nkill S2\nstart S2\nexpect violated monotonic";
    let words = words_on(&lay_out(script), "c0");
    assert!(
        words.contains(&"broken: Monotonic, S2 restarted in term 1 without its vote for …".into()),
        "{words:?}"
    );
}

#[test]
fn a_waiting_message_rests_on_no_servers_row() {
    let player = play("cluster 5\nset timers=off fsync=0ms\ntimeout S1");
    let sheet = open(&player, Style::default());
    let figure = sheet.figure();
    let flights = sheet.flights(&player.checked().cluster, figure);
    assert_eq!(flights.len(), 4);
    for (flight, _) in flights {
        let [travelled, _] = flight.lines(figure, flight.left, flight.progress(Time(0)));
        for id in 1..=5 {
            assert!(travelled.to.1.abs_diff(figure.y(ServerId(id).into())) > 4, "{flight:?} at S{id}");
        }
    }
}

#[test]
fn a_broken_guarantee_is_named_where_it_breaks() {
    let script = "cluster 3\nbreak one-vote-a-term\nset timers=off fsync=0ms\ntimeout S1\ntimeout S3\ndeliver S1 -> S2\ndeliver S2 -> S1\ndeliver S3 -> S2\ndeliver S2 -> S3\nexpect violated election-safety";
    assert!(
        words_on(&lay_out(script), "c0")
            .contains(&"broken: Election Safety, each term has at most one leader".into())
    );
}

#[test]
fn in_random_runs_arrows_are_true_labels_are_apart_and_nothing_moves() {
    let mut losses = 0;
    for seed in 0..24 {
        let mut world = World::new(seed);
        let mut watched = CheckedCluster::new(&world.setup).unwrap();
        let level = [Level::Steps, Level::Messages, Level::Sketch, Level::Outline][seed as usize % 4];
        let style = Style { level, has_paper_words: seed % 5 < 2, ..Style::default() };
        let servers = watched.cluster.machines.len();
        let style = [style, style.fit_height(380, servers), style.fit_width(360, servers)][seed as usize % 3];
        let (mut reader, first) = Reader::new(&watched.cluster, EventId(0), Time(0), style);
        let (mut layout, mut early) = (Layout::new(style, Vec::new(), first), Figure::default());
        let (mut messages, mut queued, mut playhead) = (BTreeMap::<MessageId, _>::new(), Vec::new(), 0);
        for step in 0..400 {
            let events = match world.statement(&watched.cluster) {
                Some(statement) => watched.act(&statement).unwrap_or_default(),
                None => watched.step().into_iter().collect(),
            };
            for event in &events {
                layout.push(reader.read(event, &watched));
                let position = layout.figure().position(event.id, event.at);
                assert!(
                    std::mem::replace(&mut playhead, position) <= position,
                    "seed {seed}: time runs back"
                );
                for detail in &event.news {
                    // A message that waits at a paused server has arrived, even if a crash discards it later.
                    if let EventDetail::Sent(packet)
                    | EventDetail::Lost(packet, _)
                    | EventDetail::Queued(packet) = detail
                    {
                        let is_lost = matches!(detail, EventDetail::Lost(..)) && !queued.contains(&packet.id);
                        queued.extend(matches!(detail, EventDetail::Queued(_)).then_some(packet.id));
                        messages.insert(packet.id, (packet.from, packet.to, is_lost));
                    }
                }
            }
            if step == 200 {
                early = layout.figure().clone();
                // The next cut may replace the labels of the latest one.
                let is_cut_last =
                    early.cuts.last().map(|span| span.from) == early.stops.last().map(|it| it.x);
                let latest = early.stops.last().filter(|_| is_cut_last).map(|stop| stop.event);
                early.labels.retain(|label| Some(label.event) != latest);
            }
        }
        let (whole, in_flight) = (layout.figure(), &watched.cluster.network.in_flight);
        for arrow @ super::figure::Arrow { post, line, is_lost, .. } in &whole.arrows {
            assert_eq!(messages[&post.id], (post.from, post.to, *is_lost), "seed {seed}");
            assert!(line.from.1 == whole.y(post.from) && (*is_lost || line.to.1 == whole.y(post.to)));
            assert!(line.from.0 < line.to.0 && !in_flight.contains_key(&post.id), "seed {seed}: {arrow:?}");
            losses += usize::from(*is_lost);
        }
        assert!(layout.flights().all(|flight| in_flight.contains_key(&flight.post.id)), "seed {seed}");
        for (nth, label) in whole.labels.iter().enumerate() {
            let is_apart = |other: &super::figure::Label| !label.area.touches(other.area, 0);
            assert!(whole.labels[..nth].iter().all(is_apart), "seed {seed}: {label:?}");
        }
        assert!(
            whole.arrows.starts_with(&early.arrows) && whole.stops.starts_with(&early.stops),
            "seed {seed}"
        );
        assert!(
            whole.labels.starts_with(&early.labels) && whole.marks.starts_with(&early.marks),
            "seed {seed}"
        );
    }
    assert!(losses > 0);
}

#[test]
fn a_long_run_is_laid_out_from_a_keyframe_near_its_end() {
    let player = play(&format!("{ELECTED}{}", "SET x 1\nrun 100ms\n".repeat(150)));
    let sheet = open(&player, Style::default());
    assert!(sheet.first_event().0 + 2_100 > sheet.last_event().0 && sheet.first_event() > EventId(0));
    assert!(sheet.figure().width >= 1_000);
    assert_eq!(words_on(sheet.figure(), "c1").last().unwrap(), "c1: OK");
}

#[test]
fn a_position_leads_back_to_its_moment_and_an_arrow_to_its_message() {
    let player = play(&format!("{ELECTED}run 400ms\nSET x 1\nrun 100ms"));
    let sheet = open(&player, Style::default());
    let figure = sheet.figure();
    let quiet = player.events().iter().rfind(|event| event.at <= Time(300_000)).unwrap().id;
    let Place::At(found) = figure.place_at(figure.position(quiet, Time(300_000)), player.now()) else {
        panic!()
    };
    assert!(found.0.abs_diff(300_000) < 40_000, "{found:?}");
    let elected = figure.labels.iter().find(|label| label.caption.tone == Tone::Crown).unwrap();
    // The leader's disk write is drawn at the same position as its election, so either event may be found.
    let found = figure.place_at(elected.x, player.now());
    assert!(matches!(found, Place::After(event) if event.0.abs_diff(elected.event.0) <= 1), "{found:?}");
    let request = figure.arrows.iter().rfind(|it| it.post.to == ServerId(3).into()).unwrap();
    let (x, y) = request.line.at(3, 4);
    assert!(matches!(figure.target_at(x, y), Some(Target::Message { id, .. }) if id == request.post.id));
    let entries: Vec<String> = figure.entries(0, elected.x).into_iter().map(|entry| entry.words).collect();
    assert!(entries.contains(&"S1 → S2: asks for a vote".into()) && entries.contains(&"S1: elected".into()));
}

#[test]
fn a_part_of_a_run_begins_and_ends_with_the_state_of_that_time() {
    let script = format!("{ELECTED}SET a 1\nrun 900ms\nSET b 2\nrun 1s\nSET c 3\nrun 3000s");
    let part = svg(&script, Request { from: Time(900_000), to: Some(Time(1_500_000)), ..Request::default() })
        .unwrap();
    let has = ["term 1 · S1 leads", "c1: SET b 2", ">a = 1<", "vote?", "SET a", "c = 3"]
        .map(|words| part.contains(words));
    assert_eq!(has, [true, true, true, false, false, false]);
}

#[test]
fn a_long_run_becomes_an_outline_and_a_longer_one_is_refused() {
    let writes = |count: usize| {
        svg(&(ELECTED.to_owned() + &"SET x 1\nrun 100ms\n".repeat(count) + "run 1s"), Request::default())
    };
    assert_eq!([2, 20].map(|count| writes(count).unwrap().contains("an outline")), [false, true]);
    assert!(matches!(writes(300), Err(Refusal::TooLong(at)) if at < Time(30_000_000)));
}

#[test]
fn an_export_prints_the_whole_captions_of_its_part() {
    let long = "word ".repeat(60);
    let script = format!("{ELECTED}note \"Too early\"\nrun 1s\nnote \"{long}end\"\nrun 10ms");
    let whole = svg(&script, Request::default()).unwrap();
    assert!(whole.matches("word").count() == 60 && whole.contains(">2.<"), "{whole}");
    let part = svg(&script, Request { from: crate::raft::Time(500_000), ..Request::default() }).unwrap();
    assert!(part.contains("end<") && !part.contains("Too early") && !part.contains(">2.<"), "{part}");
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

#[test]
fn the_ribbon_of_a_term_ends_where_its_leader_stops() {
    let figure = lay_out(&format!("{ELECTED}pause S1\nresume S1\nkill S2\nrun 20ms"));
    assert_eq!(figure.terms[0].what.leaderless_from, None);
    let figure = lay_out(&format!("{ELECTED}kill S1\nstart S1\nrun 1s"));
    let crash = figure.marks.iter().find(|it| it.mark == Mark::Crash).unwrap();
    assert_eq!(figure.terms[0].what.leaderless_from, Some(crash.x));
}

#[test]
fn a_still_picture_leaves_out_the_label_of_an_event_before_its_edge() {
    let (figure, paint) = (lay_out(&format!("{ELECTED}kill S1")), svg::Paint::print());
    let crash = figure.labels.last().unwrap();
    let layers = svg::Layers { figure: &figure, paint: &paint, latest: EventId(u64::MAX) };
    let shows_crash = |edge| layers.foreground_from(Some(edge)).contains(">crashes<");
    assert_eq!([crash.area.left, crash.x].map(shows_crash), [true, false]);
    let shows_crash = |end| layers.foreground_within(Some((0, end))).contains(">crashes<");
    assert_eq!([crash.area.right(), crash.area.right() - 1].map(shows_crash), [true, false]);
}

#[test]
fn the_line_of_the_saved_entries_passes_behind_a_role() {
    let (figure, paint) = (lay_out(ELECTED), svg::Paint::print());
    let cluster = crate::story::tests::cluster("set timers=off fsync=0ms\ntimeout S1\nsettle");
    let holdings = svg::Holdings { figure: &figure, cluster: &cluster, paint: &paint };
    let (drawn, _) = holdings.draw_logs(svg::LogRoom { left: 0, width: 300 });
    let (before, after) = drawn.split_once(">leader").unwrap();
    let background = before.lines().nth_back(1).unwrap();
    assert!(background.ends_with(r##"height="14" fill="#ffffff"/>"##), "{background}");
    assert!(before.contains("<line") && !after.contains("<line"), "{drawn}");
}

#[test]
fn data_that_has_no_room_is_left_out() {
    let (figure, paint) = (lay_out(ELECTED), svg::Paint::print());
    let cluster = crate::story::tests::cluster(
        "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET name Ada\nHSET pet kind:cat age:3\nsettle\nbeat S1\nsettle",
    );
    let holdings = svg::Holdings { figure: &figure, cluster: &cluster, paint: &paint };
    let shown = |width| {
        ["name = Ada", "pet = age", "…"].map(|text| holdings.draw_data(500, width, false).contains(text))
    };
    assert_eq!([20, 90, 200].map(shown), [[false; 3], [true, false, false], [true, true, false]]);
}

#[test]
fn a_press_on_the_mark_of_a_deletion_opens_its_event() {
    let split = "partition S1 | S2 S3\nSET x old @S1\nrun 50ms\ntimeout S2\nrun 100ms\nheal\nrun 200ms";
    let figure = lay_out(&format!("{ELECTED}{split}"));
    let deletion = figure.marks.iter().find(|it| it.mark == Mark::Overwritten).unwrap();
    assert_eq!(
        figure.target_at(deletion.x - 15, figure.y(deletion.row)),
        Some(Target::Event(deletion.event))
    );
}

#[test]
fn links_that_are_cut_or_healed_at_once_are_one_change() {
    let figure =
        lay_out(&format!("{ELECTED}cut S2 -> S1\ncut S3 -> S1\nrun 20ms\nheal S2 -> S1\nheal S3 -> S1"));
    assert_eq!(Vec::from_iter(figure.cuts.iter().map(|it| it.what.describe())), ["S1 can’t hear S2, S3"]);
    let mut deaf = words_on(&figure, "S1");
    deaf.retain(|words| words.starts_with("can’t"));
    assert_eq!(deaf, ["can’t hear S2, S3"]);
}

#[test]
fn a_removed_leader_says_why_it_steps_down_and_does_not_crash() {
    let words = words_on(&lay_out(&format!("{ELECTED}remove S1\nrun 100ms\nkill S1")), "S1");
    assert!(
        words.ends_with(&["steps down, is removed", "entry 2 saved", "switched off"].map(String::from)),
        "{words:?}"
    );
}

#[test]
fn a_resumed_leader_that_loses_its_entry_at_once_is_not_credited_with_another() {
    let meanwhile = "pause S1\nSET x old @S1\nrun 20ms\ntimeout S2\nrun 100ms\nc2: SET x new @S2\nrun 100ms";
    let words = words_on(
        &lay_out(&format!("cluster 3\nset noop=off\ntimeout S1\nrun 100ms\n{meanwhile}\nresume S1")),
        "S1",
    );
    assert_eq!(words[3..], ["resumes, steps down", "no: S2’s log was too old, deletes entry 1"]);
}

#[test]
fn if_time_runs_down_an_event_after_a_quiet_time_is_beside_its_own_label() {
    let sheet = open(&play(&format!("{ELECTED}run 400ms\nkill S3")), Style::default().fit_width(360, 3));
    let (label, crash) = (sheet.figure().labels.last().unwrap(), sheet.figure().marks.last().unwrap());
    assert_eq!(label.caption.lines, ["S3: crashes"]);
    assert!((label.area.left..label.area.right()).contains(&crash.x));
}

#[test]
fn a_cut_that_changes_nothing_does_not_let_the_next_cut_replace_an_earlier_event() {
    let cuts = "cut S2 -> S1\nsnapshot S1\ncut S2 -> S1\ncut S3 -> S1";
    let figure = lay_out(&format!("{ELECTED}run 100ms\n{cuts}"));
    assert!(words_on(&figure, "S1").contains(&"snapshot up to entry 1".into()));
}

#[test]
fn a_stale_read_is_marked_at_every_level_with_labels_and_in_the_file() {
    let script = format!(
        "{ELECTED}SET k old\nrun 200ms\npartition S1\nrun 1s\nSET k new\nrun 2s\nc2: GET k @S1 local\nrun 100ms"
    );
    for level in [Level::Steps, Level::Outline, Level::Sketch] {
        let sheet = open(&play(&script), Style { level, ..Style::default() });
        assert!(
            words_on(sheet.figure(), "c2").iter().any(|words| words.ends_with("is an old value")),
            "{level:?}"
        );
    }
    let file = svg(&script, Request::default()).unwrap();
    for text in [">c2, local read: GET k<", " is an old value<", ">k = old<", ">k = new<"] {
        assert!(file.contains(text), "{text}");
    }
}
