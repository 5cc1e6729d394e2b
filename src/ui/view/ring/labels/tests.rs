//! Tests of the labels and votes over random runs, at several sizes of the stage and in each language.

use std::collections::BTreeSet;
use std::process::Command;

use super::*;
use crate::facts::{has_left, seated_servers};
use crate::fixture::{play_lines, step_at_random};
use crate::long_runs::sized;
use crate::raft::message::Field;
use crate::raft::note::Note;
use crate::raft::server::Role;
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventDetail;
use crate::story::audit::watch_sitting;
use crate::story::sides::sides;
use crate::story::voters::voter_groups;
use crate::ui::draw::geometry::layout::LayoutInput;
use crate::ui::draw::geometry::{MIN_LAPTOP_WIDTH, Venue};
use crate::ui::draw::glyph::client::ClientMark;
use crate::ui::view::ring::wording::Wording;
use crate::words::language::current::select_phrases;
use crate::world::World;

/// The ring's width and height, and whether the presenter view is on. The four cases are a window of 1366×768, one of
/// 1280×720 with open panes, one of 1280×720 in the presenter view, and one of 390×844.
const STAGES: [(f64, f64, bool); 4] =
    [(851.0, 384.0, false), (706.0, 250.0, false), (667.0, 457.0, true), (390.0, 234.0, false)];
/// The environment variable that sets the test process's language. A process can choose its language only once.
const LANGUAGE_VARIABLE: &str = "RAFTARIUM_TEST_LANGUAGE";

/// Calls `check` during random runs with three to nine servers: at every tenth step, and also at every third step while
/// there is a candidate. Some moments of a long sitting follow, with its long keys, high terms and removed servers.
fn visit_moments(mut check: impl FnMut(&Player, &str)) {
    for seed in 0..sized(7, 21) {
        let mut world = World::new(seed);
        world.setup.servers = 3 + (seed % 7) as u16;
        let Ok(mut player) = Player::new(world.setup.clone()) else { continue };
        for step in 0..150 {
            step_at_random(&mut world, &mut player);
            let cluster = &player.checked().cluster;
            if cluster.machines.len() <= 9
                && (step % 10 == 0 || step % 3 == 0 && !candidates(cluster).is_empty())
            {
                check(&player, &format!("seed {seed}, step {step}"));
            }
        }
    }
    let (mut step, stride) = (0, sized(211, 23));
    let mut watch = |player: &Player| {
        step += 1;
        if step % stride == 0 && seated_servers(&player.checked().cluster).count() <= 9 {
            check(player, &format!("sitting, step {step}"));
        }
    };
    watch_sitting(0, &mut watch).unwrap();
}

fn candidates(cluster: &Cluster) -> Vec<ServerId> {
    let servers = cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.server));
    servers
        .filter(|it| matches!(it.role, Role::Candidate { .. } | Role::PreCandidate { .. }))
        .map(|it| it.id)
        .collect()
}

pub(crate) fn lay_out(
    player: &Player,
    (width, height, presenting): (f64, f64, bool),
    is_plain: bool,
) -> (Layout, Vec<PlacedLabel>) {
    let cluster = &player.checked().cluster;
    let mut scene = Scene::with_wording(cluster, &Scene::default(), Wording { plain: is_plain, quiz: false });
    Rc::make_mut(&mut scene.servers).retain(|mark| !has_left(cluster, mark.id));
    let mut groups: Vec<Vec<ServerId>> = sides(cluster).into_iter().map(|side| side.servers).collect();
    groups.iter_mut().for_each(|group| group.retain(|id| !has_left(cluster, *id)));
    let side_of = |mark: &ClientMark| {
        let asked = cluster.clients[&mark.id].latest()?.asked;
        groups.iter().position(|group| group.contains(&asked))
    };
    let layout = Layout::new(&LayoutInput {
        size: Size { width, height },
        venue: Venue::of(presenting),
        client_cards: true,
        servers: scene.server_ids(),
        clients: scene.client_ids(),
        client_groups: scene.clients.iter().filter_map(side_of).collect(),
        groups,
    });
    let (tallies, groups) = (Tallies::of(cluster, player.events()), voter_groups(cluster));
    let facts = Facts {
        readings: &[],
        activities: &crate::facts::list_activities(cluster, cluster.now, true),
        scene: &scene,
        tallies: &tallies,
        groups: &groups,
        plan: &layout.plan,
        is_plain,
        is_real_time: false,
    };
    let labels = place(&facts.list_wishes(), &layout, &clock_boxes(&scene, &layout.plan));
    (layout, labels)
}

#[test]
fn no_labels_overlap_and_every_candidate_has_a_count() {
    if let Ok(code) = std::env::var(LANGUAGE_VARIABLE) {
        let path = format!("{}/lessons/languages/{code}/phrases.txt", env!("CARGO_MANIFEST_DIR"));
        select_phrases(&std::fs::read_to_string(path).unwrap());
        assert_ne!(phrase!("tally.elected").text(), "elected");
    }
    let (mut counted, mut is_plain, mut pictures) = (0, false, 0);
    visit_moments(|player, moment| {
        is_plain = !is_plain;
        for stage in STAGES {
            pictures += 1;
            if pictures % sized(13, 1) != 0 {
                continue;
            }
            let (layout, labels) = lay_out(player, stage, is_plain);
            for (nth, label) in labels.iter().enumerate() {
                let rect = label.place.rect;
                let others =
                    labels[..nth].iter().map(|other| other.place.rect).chain(layout.obstacles().boxes);
                let covered: f64 = others.map(|other| rect.overlap(other)).sum();
                let on_discs: f64 = layout
                    .plan
                    .servers
                    .values()
                    .map(|it| rect.circle_overlap(it.at, layout.plan.scale.radius))
                    .sum();
                assert_eq!((covered, on_discs), (0.0, 0.0), "{moment}, {stage:?}: {label:?}");
            }
            let (radius, discs) = (layout.plan.scale.radius, layout.plan.servers.values().map(|it| it.at));
            if stage.0 > MIN_LAPTOP_WIDTH {
                let nearest = |one: Point| {
                    discs
                        .clone()
                        .filter(|other| *other != one)
                        .map(|other| one.distance(other))
                        .fold(f64::MAX, f64::min)
                };
                assert!(
                    radius >= 20.0 && discs.clone().all(|disc| nearest(disc) > 2.3 * radius),
                    "{moment}, {stage:?}: {radius}"
                );
            }
            for id in candidates(&player.checked().cluster) {
                let mut lines =
                    labels.iter().filter(|label| label.server == id).flat_map(|label| &label.lines);
                assert!(lines.any(|line| matches!(line, Line::Count(_))), "{moment}, {stage:?}: {id}");
                counted += 1;
            }
        }
    });
    assert!(counted > sized(5, 100), "only {counted} candidates were seen");
}

/// Returns five servers in a split. The old leader and its neighbour have a write that waits, and the others a new leader.
fn split_with_two_leaders(old: u16, new: u16) -> Player {
    let [old, second, third, fourth, fifth, new] = [0, 1, 2, 3, 4, new].map(|step| 1 + (old - 1 + step) % 5);
    let lines = format!(
        "set timers=off fsync=0ms; timeout S{old}; settle; partition S{old} S{second} | S{third} S{fourth} S{fifth}; \
         SET x 1 @S{old}; settle; timeout S{new}; settle"
    );
    play(5, &lines)
}

fn play(servers: u16, lines: &str) -> Player {
    play_lines(servers, lines.split("; "))
}

#[test]
fn a_label_is_clearly_nearer_to_its_own_server_than_to_any_other() {
    let runs = [
        (5, "timeout S1; timeout S5; run 15ms"),
        (5, "timeout S3; settle; kill S1; kill S2; SET x 2 @S3; run 5ms"),
        (5, "timeout S1; settle; partition S1 S2 | S3 S4 S5; SET x 1 @S1; timeout S4; settle"),
        (5, "timeout S1; settle; partition S2 | S1 S3 S4 S5; timeout S2"),
        (3, "timeout S1; settle; partition S1 | S2 S3; timeout S2; run 15ms"),
        (6, "kill S1; partition S1 S2 | S3 S4 S5 S6; timeout S2; timeout S3; settle"),
        (7, "timeout S2; timeout S6; run 15ms"),
        (9, "kill S4; timeout S5; run 15ms"),
    ];
    let mut faults = Vec::new();
    for (servers, lines) in runs {
        let player = play(servers, &format!("set timers=off fsync=0ms; {lines}"));
        // In the ring of a lesson on a phone, nine servers leave a count no such place, and it is drawn anyway.
        let lowest = (servers < 9).then_some((390.0, 152.0, false));
        for stage in STAGES.into_iter().chain([(506.0, 480.0, false)]).chain(lowest) {
            let (Layout { plan, .. }, labels) = lay_out(&player, stage, true);
            assert!(!labels.is_empty(), "{lines} in {stage:?}");
            for PlacedLabel { server, place, disc, .. } in labels {
                let gap = |at: Point| place.rect.nearest(at).distance(at) - plan.scale.radius;
                let min_gap = gap(disc) + gap(disc).min(15.0);
                if plan.servers.values().any(|other| other.at != disc && gap(other.at) < min_gap) {
                    faults.push(format!("{server} after {lines} in {stage:?}"));
                }
            }
        }
    }
    assert!(faults.is_empty(), "{faults:#?}");
}

#[test]
fn a_crashed_server_says_that_its_messages_are_still_flying() {
    let is_said = |lines: &str| {
        let (_, labels) = lay_out(&play(5, lines), STAGES[0], true);
        labels
            .iter()
            .any(|label| label.server == ServerId(1) && format!("{:?}", label.lines).contains("flying"))
    };
    assert!(is_said("timeout S1; run 140ms; beat S1; kill S1"));
    assert!(!is_said("timeout S1; run 140ms; beat S1; kill S1; run 50ms"));
}

#[test]
fn in_a_split_both_leaders_keep_their_crowns_and_the_waiting_write_its_count() {
    let stages = [
        (750.0, 400.0, false),
        (694.0, 455.0, true),
        (504.0, 484.0, false),
        (382.0, 240.0, false),
        (367.0, 165.0, false),
    ];
    for stage in stages {
        for (old, new) in [(1, 4), (2, 2), (3, 3), (4, 4), (5, 2)] {
            let (layout, labels) = lay_out(&split_with_two_leaders(old, new), stage, true);
            let crowns =
                labels.iter().flat_map(|label| &label.lines).filter(|line| matches!(line, Line::Crowned(_)));
            assert_eq!(crowns.count(), 2, "S{old} in {stage:?}");
            let has_count =
                |label: &&PlacedLabel| label.lines.iter().any(|line| matches!(line, Line::Count(_)));
            let count = labels.iter().filter(has_count).find(|label| label.server == ServerId(old)).unwrap();
            let has_words = count.lines.iter().any(|line| matches!(line, Line::Plain(_)));
            assert!(has_words || stage.0 < MIN_LAPTOP_WIDTH, "S{old} in {stage:?}: {count:?}");
            assert_eq!(layout.cards.len(), 1);
        }
    }
}

#[test]
fn while_a_write_is_copied_the_leaders_role_count_and_client_keep_their_places() {
    // The ring counts receipts only where no logs are shown, which leaves it more room.
    for stage in [(808.0, 610.0, false), (672.0, 455.0, true)] {
        for leader in 1..=5 {
            let mut player = play(5, &format!("timeout S{leader}; run 100ms; SET plan gold @S{leader}"));
            let mut places = BTreeSet::new();
            let mut counts = 0;
            while player.checked().cluster.clients.values().any(|client| client.open.is_some()) {
                let (layout, labels) = lay_out(&player, stage, true);
                let disc = layout.plan.servers[&ServerId(leader)].at;
                let is_role = |label: &&PlacedLabel| matches!(label.lines[0], Line::Crowned(_));
                let role = labels.iter().find(is_role).unwrap().place.rect;
                if let Some((count, _)) = list_counts(&labels).pop() {
                    let is_left = count.place.rect.center.x < disc.x;
                    assert!(is_left || leader > 1, "{stage:?}: {count:?}");
                    places.insert(format!("count {is_left}"));
                    counts += 1;
                }
                places.extend([format!("role {:?}", role.center), format!("card {:?}", layout.cards[0])]);
                player.step();
            }
            assert!(counts > 3 && places.len() == 3, "S{leader} in {stage:?}: {places:#?}");
        }
    }
}

#[test]
fn among_many_counts_each_server_has_one_label() {
    let player =
        play(5, "set timers=off; timeout S1; timeout S2; timeout S3; timeout S4; timeout S5; settle");
    let (_, labels) = lay_out(&player, (571.0, 390.0, false), true);
    assert_eq!(Vec::from_iter(labels.iter().map(|label| label.server.0)), [1, 2, 3, 4, 5]);
    assert_eq!(list_counts(&labels).len(), 5);
}

/// Returns each count's label with the name of its form: its detail, and its words without their numbers.
fn list_counts(labels: &[PlacedLabel]) -> Vec<(&PlacedLabel, String)> {
    let name_form = |line: &Line| match line {
        Line::Count(count) => format!("{:?} ", count.detail),
        Line::Plain(words) => words.replace(|it: char| it.is_ascii_digit() || it == 's', ""),
        _ => String::new(),
    };
    let counts = labels.iter().filter(|label| label.lines.iter().any(|line| matches!(line, Line::Count(_))));
    counts.map(|label| (label, label.lines.iter().map(name_form).collect())).collect()
}

#[test]
fn in_a_tie_on_a_phone_all_counts_have_one_form_and_no_refusal_is_repeated() {
    let player = play(
        5,
        "set timers=off fsync=0ms; partition S1 S2 | S3 S4 S5; timeout S3; timeout S4; timeout S5; settle",
    );
    let (_, labels) = lay_out(&player, (382.0, 240.0, false), true);
    let forms: Vec<String> = list_counts(&labels).into_iter().map(|(_, form)| form).collect();
    assert_eq!(forms, [forms[0].as_str(); 3]);
    assert!(!format!("{labels:?}").contains("voted"), "{labels:?}");
}

#[test]
fn in_a_large_ring_the_counts_are_outside_where_no_message_flies() {
    for (servers, rivals) in [(15, [8, 14, 15]), (15, [1, 2, 9]), (25, [3, 11, 19]), (25, [1, 13, 14])] {
        let timeouts = rivals.map(|id| format!("; timeout S{id}")).concat();
        let (layout, labels) = lay_out(
            &play(servers, &format!("set timers=off fsync=0ms{timeouts}")),
            (750.0, 400.0, false),
            true,
        );
        let counts = list_counts(&labels);
        assert_eq!(counts.len(), 3);
        for (label, _) in counts {
            let discs = || layout.plan.servers.values().map(|place| place.at);
            let covered =
                discs().flat_map(|from| discs().map(move |to| label.place.rect.line_overlap(from, to, 1.0)));
            assert_eq!(covered.sum::<f64>(), 0.0, "{servers} servers: {label:?}");
        }
    }
}

#[test]
fn the_same_holds_in_spanish_and_chinese() {
    let name = module_path!().split_once("::").unwrap().1.to_owned()
        + "::no_labels_overlap_and_every_candidate_has_a_count";
    for code in ["es", "zh"] {
        let mut test = Command::new(std::env::current_exe().unwrap());
        let output = test.args(["--exact", &name]).env(LANGUAGE_VARIABLE, code).output().unwrap();
        let report = String::from_utf8_lossy(&output.stdout);
        assert!(report.contains("ok. 1 passed"), "{code}: {report}");
    }
}

#[test]
fn every_sent_answer_in_a_current_election_has_a_ballot() {
    let mut refusals = 0;
    visit_moments(|player, moment| {
        let cluster = &player.checked().cluster;
        let ballots = Tallies::of(cluster, player.events()).ballots;
        for candidate in candidates(cluster) {
            let server = &cluster.machines[&candidate].host.as_ref().unwrap().server;
            let is_pre = matches!(server.role, Role::PreCandidate { .. });
            let asked =
                (candidate, if is_pre { server.current_term.next() } else { server.current_term }, is_pre);
            let mut answered = BTreeSet::new();
            let mut decided = BTreeSet::new();
            for detail in player.events().iter().flat_map(|event| &event.news) {
                if let EventDetail::Sent(packet) = detail
                    && packet.kind().ends_with("VoteReply")
                    && packet.to == candidate.into()
                {
                    let is_this = |(id, is_yes): &&(ServerId, bool)| {
                        packet.from == (*id).into()
                            && packet.field("voteGranted") == Some(Field::Bool(*is_yes))
                            && (!is_yes || packet.body.term() == Some(asked.1))
                    };
                    answered.extend(decided.iter().find(is_this).map(|(id, _)| *id));
                }
                let &EventDetail::Server(id, ref note) = detail else { continue };
                match note {
                    Note::ElectionStarted { .. } | Note::PreVoteStarted { .. } if id == candidate => {
                        answered.clear();
                        decided.clear();
                    }
                    Note::VoteGranted { to, term, pre } | Note::VoteDenied { to, term, pre, .. }
                        if (*to, *term, *pre) == asked =>
                    {
                        decided.insert((id, matches!(note, Note::VoteGranted { .. })));
                    }
                    _ => {}
                }
            }
            let own = || ballots.iter().filter(|ballot| ballot.candidate == candidate);
            assert_eq!(
                own().map(|ballot| ballot.voter).collect::<BTreeSet<_>>(),
                answered,
                "{moment}: {candidate}"
            );
            refusals += own().filter(|ballot| ballot.denial.is_some()).count();
        }
    });
    assert!(refusals > 0);
}

#[test]
fn a_crashed_server_is_not_said_to_send() {
    let says_sends = |ending: &str| {
        let script = format!("cluster 3\nset timers=off fsync=0ms\ntimeout S1\n{ending}");
        let (recording, end) = crate::recording::Recording::of_text(&script).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.run_to(end);
        let labels = lay_out(&player, STAGES[0], false).1;
        labels
            .iter()
            .flat_map(|label| &label.lines)
            .any(|line| matches!(line, Line::Faint(words) if words.contains("RequestVote")))
    };
    assert_eq!([says_sends(""), says_sends("kill S1")], [true, false]);
}
