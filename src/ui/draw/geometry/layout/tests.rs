//! Checks that walls, verdicts and clients have room in every kind of split.

use super::*;
use crate::long_runs::sized;
use crate::ui::draw::geometry::wall::THICKNESS;
use crate::ui::draw::geometry::{Anchor, MIN_LAPTOP_WIDTH, ServerPosition};

/// Lays out servers that are grouped by one letter each.
fn split_layout((width, height): (f64, f64), letters: &str) -> Layout {
    let servers: Vec<ServerId> = (1..=letters.len() as u16).map(ServerId).collect();
    let group = |letter| {
        servers.iter().zip(letters.chars()).filter(|(_, own)| *own == letter).map(|(id, _)| *id).collect()
    };
    let groups = ('a'..='e').map(group).filter(|group: &Vec<_>| !group.is_empty()).collect();
    Layout::new(&LayoutInput {
        size: Size { width, height },
        servers,
        groups,
        clients: vec![ClientId(1), ClientId(2)],
        client_groups: vec![0, 1],
        ..LayoutInput::default()
    })
}

#[test]
fn walls_separate_exactly_the_groups_and_touch_no_server() {
    let many = [format!("a{}", "b".repeat(24)), "ab".repeat(12), "abc".repeat(3)];
    let few = ["ab", "abb", "aba", "abc", "abab", "aabbb", "abbba", "ababa", "abbbb", "abccc", "abcde"];
    for size in [(896.0, 457.0), (768.0, 300.0), (362.0, 270.0)].into_iter().take(sized(1, 3)) {
        for letters in few.into_iter().chain(many.iter().map(String::as_str)).take(sized(5, usize::MAX)) {
            let Layout { plan, walls, .. } = split_layout(size, letters);
            let servers = || plan.servers.values().map(|place| place.at).zip(letters.chars());
            for (at, group) in servers() {
                assert!(
                    walls.iter().all(|wall| wall.distance(at) > plan.scale.radius * TIMER_RADIUS),
                    "{letters} in {size:?}"
                );
                for (other, other_group) in servers() {
                    let is_walled = walls.iter().any(|wall| wall.crossing(at, other).is_some());
                    assert_eq!(is_walled, group != other_group, "{letters} in {size:?}");
                }
            }
        }
    }
}

#[test]
fn a_client_reaches_its_side_without_crossing_the_wall() {
    for size in [(896.0, 457.0), (390.0, 280.0)] {
        for letters in ["aabbb", "abbaa", "aabba", "aaabb", "abbba", "abb"].into_iter().step_by(sized(5, 1)) {
            let Layout { plan, walls, floors, .. } = split_layout(size, letters);
            assert_eq!(plan.clients.len(), 2);
            for (client, floor) in plan.clients.values().zip(&floors) {
                assert!(
                    floor.iter().all(|at| walls[0].crossing(*client, *at).is_none()),
                    "{letters} in {size:?}"
                );
            }
        }
    }
}

/// The rings of free play on two laptops, a phone and a projector: width, height, and whether it is presented.
const STAGES: [(f64, f64, bool); 4] =
    [(851.0, 385.0, false), (797.0, 355.0, false), (390.0, 204.0, false), (667.0, 457.0, true)];

/// Returns the layout of every split of neighbours from the rest, with a client on each side except on a phone.
fn every_split() -> impl Iterator<Item = (String, Layout)> {
    let splits = [3, 5, 7]
        .into_iter()
        .flat_map(|all| (1..=all / 2).flat_map(move |few| (0..all).map(move |turn| (all, few, turn))));
    splits.step_by(sized(20, 1)).flat_map(|(all, few, turn): (u16, u16, u16)| {
        STAGES.map(|(width, height, presenting)| {
            let servers: Vec<ServerId> = (1..=all).map(ServerId).collect();
            let (small, large): (Vec<_>, Vec<_>) = servers.iter().partition(|id| (id.0 + turn) % all < few);
            let mut groups = vec![small, large];
            groups.sort();
            let count = if width < MIN_LAPTOP_WIDTH { 0 } else { 2 };
            let name = format!("{groups:?} in {width}");
            let (clients, client_groups) = (0..count).map(|nth| (ClientId(nth as u32 + 1), nth)).unzip();
            let size = Size { width, height };
            let input = LayoutInput {
                size,
                venue: Venue::of(presenting),
                client_cards: true,
                servers,
                clients,
                groups,
                client_groups,
            };
            (name, Layout::new(&input))
        })
    })
}

#[test]
fn in_every_split_verdicts_and_clients_are_on_their_side_and_touch_nothing() {
    let mut faults = Vec::new();
    for (name, Layout { plan, walls, floors, verdict_boxes, cards }) in every_split() {
        let signs = verdict_boxes.iter().zip(&floors).filter(|(sign, _)| sign.size.width > 0.0);
        if plan.servers.len() <= 5 && signs.clone().count() < 2 {
            faults.push(format!("a verdict is missing: {name}"));
        }
        let boxes: Vec<_> = signs.chain(cards.iter().zip(&floors)).collect();
        for (nth, (rect, floor)) in boxes.iter().enumerate() {
            let mut along_wall =
                (0..=99).map(|step| walls[0].from.toward(walls[0].to, f64::from(step) / 99.0));
            let touches_server = |place: &ServerPosition| {
                rect.circle_overlap(place.at, plan.scale.radius * TIMER_RADIUS) > 0.0
                    || rect.overlap(label_box(place, plan.scale, plan.servers.len())) > 0.0
            };
            let is_bad = walls[0].crossing(rect.center, wall::centre(floor)).is_some()
                || along_wall.any(|at| rect.circle_overlap(at, THICKNESS * plan.scale.k / 2.0) > 0.0)
                || plan.servers.values().any(touches_server)
                || boxes[..nth].iter().any(|(other, _)| rect.overlap(**other) > 0.0);
            faults.extend(is_bad.then(|| format!("box {nth} of {name}")));
        }
    }
    assert!(faults.is_empty(), "{} faults: {faults:#?}", faults.len());
}

#[test]
fn a_verdict_is_clearly_nearer_to_its_own_side_than_to_any_other() {
    let sizes =
        [(390.0, 228.0), (506.0, 480.0), (390.0, 152.0), (587.0, 380.0), (851.0, 385.0), (1170.0, 370.0)];
    let splits =
        ["aabbb", "abaaa", "aabbbb", "abb", "abbbb", "abbaa", "ababa", "abccc", "aaabbbb", "aaaabbbbb"];
    for size in sizes.into_iter().take(sized(3, usize::MAX)) {
        for letters in splits.into_iter().take(sized(4, usize::MAX)) {
            let Layout { plan, floors, verdict_boxes, .. } = split_layout(size, letters);
            for (sign, own) in verdict_boxes.iter().zip(&floors).filter(|(sign, _)| sign.size.width > 0.0) {
                for part in [*sign, Rect { size: Size::default(), ..*sign }] {
                    let gap = |floor: &[Point]| {
                        let distances = floor.iter().map(|at| part.nearest(*at).distance(*at));
                        distances.fold(f64::MAX, f64::min) - plan.scale.radius
                    };
                    for other in floors.iter().filter(|floor| *floor != own) {
                        assert!(
                            gap(other) >= gap(own) + gap(own).min(15.0),
                            "{letters} in {size:?}: {part:?}"
                        );
                    }
                }
            }
        }
    }
}

#[test]
fn the_line_of_a_client_has_a_gap_where_it_would_cross_a_verdict() {
    let layout = split_layout((851.0, 385.0), "aabbb");
    let pieces = |y: f64| {
        let Point { x, .. } = layout.verdict_boxes[0].center;
        let line = Lane::new(Point { x: x - 100.0, y }, Point { x: x + 100.0, y }, 0.0, 0.0, 0.0);
        layout.path_around_texts(&line, &[]).matches('M').count()
    };
    assert_eq!([layout.verdict_boxes[0].center.y, -50.0].map(pieces), [2, 1]);
}

/// Returns points on the outline of a candidate's label: `wants to lead`, its pips and its count.
fn candidate_outline(
    ServerPosition { at, label }: &ServerPosition,
    scale: Scale,
    servers: usize,
) -> Vec<Point> {
    let (word, pips) = (6.4, 0.86 * (servers + 1) as f64);
    let (width, lines) = match label.anchor {
        Anchor::Middle => (if scale.beside { word + pips } else { word }, 0.0),
        Anchor::Start | Anchor::End => (word, 2.4),
    };
    let point = |step: u8, y: f64| Point {
        x: at.x + label.at.x + scale.font * (width * f64::from(step) / 16.0 - word * label.anchor.share()),
        y: at.y + label.at.y + scale.font * y,
    };
    (0..=16).flat_map(|step| [point(step, -0.75), point(step, lines)]).collect()
}

#[test]
fn walls_and_verdicts_keep_clear_of_labels_and_votes() {
    let mut touched = Vec::new();
    let sizes = [
        (1300.0, 600.0),
        (980.0, 457.0),
        (870.0, 360.0),
        (920.0, 240.0),
        (600.0, 380.0),
        (390.0, 264.0),
        (390.0, 228.0),
    ];
    for size in sizes.into_iter().step_by(sized(3, 1)) {
        let splits = ["abb", "aba", "aab", "aabbb", "abbaa", "aabba", "aaabb", "abbba", "abbbb"];
        for letters in splits.into_iter().step_by(sized(5, 1)) {
            let Layout { plan, walls, verdict_boxes, .. } = split_layout(size, letters);
            for (id, place) in &plan.servers {
                let outline = candidate_outline(place, plan.scale, letters.len());
                if outline.iter().any(|at| walls[0].distance(*at) < THICKNESS * plan.scale.k / 2.0) {
                    touched.push(format!("the wall and {id} of {letters} in {size:?}"));
                }
                if outline.iter().any(|at| verdict_boxes.iter().any(|sign| sign.nearest(*at) == *at)) {
                    touched.push(format!("a verdict and {id} of {letters} in {size:?}"));
                }
            }
        }
    }
    assert!(touched.is_empty(), "{touched:#?}");
}

#[test]
fn two_cards_on_the_small_side_leave_its_verdict_visible() {
    for (width, height) in [(675.0, 461.0), (684.0, 461.0), (704.0, 461.0), (1030.0, 700.0)] {
        let servers: Vec<ServerId> = (1..=5).map(ServerId).collect();
        let Layout { cards, verdict_boxes, .. } = Layout::new(&LayoutInput {
            size: Size { width, height },
            venue: Venue::Projector,
            client_cards: true,
            groups: vec![servers[..2].to_vec(), servers[2..].to_vec()],
            servers,
            clients: vec![ClientId(1), ClientId(2)],
            client_groups: vec![0, 0],
        });
        assert_eq!(cards.iter().filter(|card| card.overlap(verdict_boxes[0]) < 2.0).count(), 2, "{width}");
    }
}

#[test]
fn in_a_split_no_role_lies_on_another_server() {
    let mut touched = Vec::new();
    let sizes = [(580.0, 444.0), (675.0, 461.0), (760.0, 400.0), (870.0, 360.0), (390.0, 264.0)];
    let splits = [(1, true), (2, true), (3, true), (1, false), (2, false), (3, false)];
    for (width, height) in sizes.into_iter().step_by(sized(4, 1)) {
        for (small, presenting) in splits.into_iter().step_by(sized(4, 1)) {
            let servers: Vec<ServerId> = (1..=5).map(ServerId).collect();
            let groups = vec![servers[..small].to_vec(), servers[small..].to_vec()];
            let size = Size { width, height };
            let (clients, client_groups) = (vec![ClientId(1)], vec![0]);
            let input = LayoutInput {
                size,
                venue: Venue::of(presenting),
                client_cards: true,
                groups,
                servers,
                clients,
                client_groups,
            };
            let Layout { plan, .. } = Layout::new(&input);
            let Scale { font, radius, .. } = plan.scale;
            for (id, ServerPosition { at, label }) in &plan.servers {
                let size = Size { width: 4.0 * font, height: 0.8 * font }; // "follower"
                let x = at.x + label.at.x + size.width * (0.5 - label.anchor.share());
                let word = Rect { center: Point { x, y: at.y + label.at.y - 0.35 * font }, size };
                let covered = plan
                    .servers
                    .values()
                    .any(|other| word.circle_overlap(other.at, radius * TIMER_RADIUS) > 0.0);
                touched.extend(covered.then(|| format!("{id}, {small} apart, {width} wide, {presenting}")));
            }
        }
    }
    assert!(touched.is_empty(), "{touched:#?}");
}

#[test]
fn two_cards_in_a_presented_lesson_cover_no_label() {
    let Layout { plan, cards, .. } = Layout::new(&LayoutInput {
        size: Size { width: 731.0, height: 275.0 },
        venue: Venue::Projector,
        client_cards: true,
        servers: (1..=5).map(ServerId).collect(),
        clients: (1..=2).map(ClientId).collect(),
        ..LayoutInput::default()
    });
    let covers =
        |card: &Rect| plan.servers.values().any(|it| card.overlap(label_box(it, plan.scale, 5)) > 0.0);
    assert_eq!(cards.iter().map(covers).collect::<Vec<_>>(), [false, false]);
}

#[test]
fn the_count_of_votes_is_inside_a_low_box() {
    for height in [240.0, 270.0, 300.0, 400.0] {
        let servers: Vec<ServerId> = (1..=5).map(ServerId).collect();
        let Plan { servers, scale, .. } = Plan::new(Size { width: 940.0, height }, false, &servers, &[]);
        let outline = servers.values().flat_map(|place| candidate_outline(place, scale, 5));
        assert!(outline.map(|at| at.y).fold(0.0, f64::max) + 2.0 < height, "{height}");
    }
}

#[test]
fn discs_keep_their_size_in_every_split_on_a_laptop() {
    // The sizes of the ring in a 1280×720 window: beside the console, with all panes open, and in a presented lesson.
    for (width, height, presenting) in [(612.0, 340.0, false), (706.0, 280.0, false), (731.0, 280.0, true)] {
        let splits = [
            &[1, 8][..],
            &[4, 5],
            &[2, 3, 4],
            &[3, 3, 3],
            &[1, 1, 7],
            &[2, 2, 2, 3],
            &[2, 5],
            &[1, 2, 2],
            &[1; 5],
        ];
        for sizes in splits.into_iter().take(sized(1, usize::MAX)) {
            let servers: Vec<ServerId> = (1..=sizes.iter().sum::<usize>() as u16).map(ServerId).collect();
            let mut rest = servers.iter().copied();
            let groups = sizes.iter().map(|size| rest.by_ref().take(*size).collect()).collect();
            let (size, clients, client_groups) = (Size { width, height }, vec![ClientId(1)], vec![0]);
            let input = LayoutInput {
                size,
                venue: Venue::of(presenting),
                client_cards: true,
                servers,
                clients,
                groups,
                client_groups,
            };
            let radius = Layout::new(&input).plan.scale.radius;
            assert!(radius >= 20.0, "{sizes:?} in {size:?}: {radius}");
        }
    }
}

#[test]
fn above_a_phones_logs_messages_have_room_between_the_servers_and_clients_cover_none() {
    for letters in ["aabbb", "abbba", "abbaa", "aaabb", "abbbb"].into_iter().take(sized(1, usize::MAX)) {
        let Layout { plan, walls, floors, cards, .. } = split_layout((322.0, 175.0), letters);
        assert!(plan.scale.radius >= 18.0, "{letters}: {}", plan.scale.radius);
        for pair in floors.iter().flat_map(|floor| floor.windows(2)) {
            let gap = pair[0].distance(pair[1]) - 2.0 * plan.scale.radius;
            assert!(gap >= 28.0, "{letters}: {gap}");
        }
        for (nth, (at, floor)) in plan.clients.values().zip(&floors).enumerate() {
            let client = cards.get(nth).copied().unwrap_or_else(|| plan.tag_box(*at));
            assert_eq!(walls[0].crossing(*at, wall::centre(floor)), None, "{letters}");
            assert!(
                floors.concat().iter().all(|disc| client.circle_overlap(*disc, plan.scale.radius) == 0.0),
                "{letters}"
            );
        }
    }
}

#[test]
fn every_client_stands_on_its_own_side_even_beyond_the_end_of_the_wall() {
    let sizes = [(382.0, 240.0), (367.0, 165.0), (750.0, 400.0), (504.0, 484.0), (323.0, 176.0)];
    let cases = sizes.into_iter().flat_map(|size| [1, 3, 6].map(|count| (size, count)));
    for (((width, height), count), first) in cases.step_by(sized(4, 1)).zip((0..5).cycle()) {
        let servers: Vec<ServerId> = (1..=5).map(ServerId).collect();
        let (small, large): (Vec<_>, Vec<_>) = servers.iter().partition(|id| (id.0 + first) % 5 < 2);
        let mut groups = vec![small, large];
        groups.sort();
        let (clients, client_groups): (Vec<_>, Vec<_>) =
            (0..count).map(|nth| (ClientId(nth + 1), nth as usize % 2)).unzip();
        let size = Size { width, height };
        let input = LayoutInput {
            size,
            venue: Venue::Screen,
            client_cards: true,
            servers,
            clients,
            groups,
            client_groups,
        };
        let Layout { walls, floors, cards, .. } = Layout::new(&input);
        let Wall { from, to } = walls[0];
        let is_left = |at: Point| (to.x - from.x) * (at.y - from.y) < (to.y - from.y) * (at.x - from.x);
        assert_eq!(cards.len(), count as usize);
        for (card, group) in cards.iter().zip(&input.client_groups) {
            assert_eq!(is_left(card.center), is_left(floors[*group][0]), "{count} clients in {size:?}");
        }
    }
}

#[test]
fn on_a_phone_a_client_stands_nearer_to_the_server_that_it_asks_than_to_its_neighbour() {
    let input = LayoutInput {
        size: Size { width: 390.0, height: 246.0 },
        servers: (1..=5).map(ServerId).collect(),
        groups: vec![[1, 2, 5].map(ServerId).into(), [3, 4].map(ServerId).into()],
        clients: vec![ClientId(1)],
        client_groups: vec![1],
        ..LayoutInput::default()
    };
    for (asked, neighbour) in [(3, 4), (4, 3)] {
        let Layout { plan, verdict_boxes, .. } = Layout::for_calls(&input, &[Some(ServerId(asked))], 1.0);
        let distance = |id| plan.clients[&ClientId(1)].distance(plan.servers[&ServerId(id)].at);
        assert!(distance(asked) < distance(neighbour), "S{asked}");
        assert!(verdict_boxes.iter().all(|sign| sign.size.width > 0.0), "S{asked}");
    }
}

#[test]
fn servers_move_only_if_no_straight_line_separates_the_sides() {
    // On a flatter ring, no line passes between the top server and its neighbours.
    for (width, height, venue) in [(600.0, 570.0, Venue::Screen), (660.0, 627.0, Venue::Screen)] {
        let servers = Vec::from_iter((1..=5).map(ServerId));
        let whole = LayoutInput { size: Size { width, height }, venue, servers, ..LayoutInput::default() };
        let usual = Layout::new(&whole).plan;
        for (small, stays) in
            [([1, 1], true), ([3, 3], true), ([1, 2], true), ([1, 5], true), ([3, 4], true), ([1, 3], false)]
        {
            let (small, large) = whole.servers.iter().partition(|id| small.contains(&id.0));
            let mut groups: Vec<Vec<ServerId>> = vec![small, large];
            groups.sort();
            let case = format!("{groups:?} in {width}");
            let Layout { plan, walls, verdict_boxes, .. } =
                Layout::new(&LayoutInput { groups, ..whole.clone() });
            assert_eq!((plan.servers == usual.servers, walls.len()), (stays, 1), "{case}");
            // The other side's links may leave its verdict no room at the line.
            let gap = 3.0 * plan.scale.font;
            let mut overlaps =
                verdict_boxes.iter().map(|sign| sign.line_overlap(walls[0].from, walls[0].to, gap));
            assert!(overlaps.any(|overlap| overlap > 0.0), "{case}: {verdict_boxes:?} are far from the line");
        }
    }
}

#[test]
fn a_slides_discs_grow_with_its_box_and_its_messages_stay_readable() {
    for (width, height, count, min_radius) in [
        (1150.0, 480.0, 1, 100.0),
        (1150.0, 480.0, 5, 55.0),
        (1750.0, 740.0, 5, 85.0),
        (450.0, 450.0, 5, 42.0),
        (1150.0, 480.0, 25, 18.0),
    ] {
        let servers = Vec::from_iter((1..=count).map(ServerId));
        let input = LayoutInput {
            size: Size { width, height },
            venue: Venue::Slide,
            servers,
            ..LayoutInput::default()
        };
        let plan = Layout::new(&input).plan;
        assert!(plan.scale.radius >= min_radius, "{count} in {width}: {:?}", plan.scale);
        assert!(plan.scale.font >= 21.0 && plan.message_scale() >= 1.5, "{count} in {width}");
    }
}

#[test]
fn presented_labels_grow_with_the_text_size() {
    let servers = Vec::from_iter((1..=5).map(ServerId));
    for groups in [Vec::new(), vec![servers[..2].to_vec(), servers[2..].to_vec()]] {
        let size = Size { width: 700.0, height: 440.0 };
        let input = LayoutInput {
            size,
            venue: Venue::Projector,
            servers: servers.clone(),
            groups,
            ..LayoutInput::default()
        };
        assert_eq!([1.0, 1.3].map(|by| Layout::for_calls(&input, &[], by).plan.scale.font), [20.0, 26.0]);
    }
}
