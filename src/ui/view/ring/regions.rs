//! Draws the regions: an outline around each group of near servers, and the delay on one link between each two groups.

use yew::prelude::*;

use crate::facts::{RegionDelay, Regions};
use crate::raft::ServerId;
use crate::ui::draw::geometry::layout::Layout;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::resting::Room;
use crate::ui::draw::geometry::text::text_width;
use crate::ui::draw::geometry::{Lane, Point, Size};
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::view::ring::outline::path_around;
use crate::words::language::phrase;
use crate::words::span;

/// The places along a link at which its delay is tried, as fractions of its length.
const LABEL_PLACES: [f64; 5] = [0.5, 0.42, 0.58, 0.34, 0.66];
/// How far a message without words reaches from its link, in pixels.
const MESSAGE_REACH: f64 = 8.0;
/// With more regions than this, the delays would fill the ring, so only a screen reader gets them.
const MAX_LABELLED_REGIONS: usize = 5;

/// Orders the servers for the ring, so that those of a region are neighbours. The first server stays first, and so does
/// the whole order if the regions are already in one piece.
pub(super) fn order_servers(servers: &[ServerId], regions: &Regions) -> Vec<ServerId> {
    let region_of = |id: &ServerId| regions.groups.iter().position(|group| group.contains(id));
    let first = servers.first().and_then(region_of);
    // The first region may reach back over the top of the ring, as S5 and S1 do.
    let wrapped = servers.iter().skip(1).rev().take_while(|id| region_of(id) == first).count();
    let (front, back) = servers.split_at(servers.len() - wrapped);
    let mut ordered: Vec<ServerId> = Vec::new();
    for id in front {
        let last = ordered.iter().rposition(|other| region_of(other) == region_of(id));
        ordered.insert(last.map_or(ordered.len(), |at| at + 1), *id);
    }
    ordered.extend(back);
    ordered
}

/// Returns a delay as `30 ms`, or as `60–80 ms` if messages differ.
fn name_delay(delay: &RegionDelay) -> String {
    let (shortest, longest) = (span(delay.shortest), span(delay.longest));
    match (shortest.split_once(' '), longest.split_once(' ')) {
        _ if shortest == longest => longest,
        (Some((number, unit)), Some((_, same))) if unit == same => format!("{number}–{longest}"),
        _ => format!("{shortest}–{longest}"),
    }
}

fn measure_delay(words: &str, font: f64) -> Size {
    Size { width: text_width(words, font) + 0.4 * font, height: 1.3 * font }
}

/// Draws a delay around a point.
pub(crate) fn draw_delay(words: &str, at: Point, font: f64) -> Html {
    let Size { width, height } = measure_delay(words, font);
    html! {
        <g class="delay plated" transform={svg_translate(at)}>
            <rect x={px(-width / 2.0)} y={px(-height / 2.0)} width={px(width)} height={px(height)} rx="4" />
            <text class="ink" y={px(0.35 * font)} font-size={px(font)} text-anchor="middle">{ words.to_owned() }</text>
        </g>
    }
}

fn delay_font(layout: &Layout) -> f64 {
    (0.9 * layout.plan.scale.font).max(12.0)
}

/// Returns how far from a link the centre of a box must be to let messages pass.
fn measure_reach(link: &Lane, size: Size) -> f64 {
    (link.along.y.abs() * size.width + link.along.x.abs() * size.height) / 2.0 + MESSAGE_REACH
}

/// Returns each delay with a free box at the shortest link between its regions that has one. A delay is left out if walls
/// cut all of those links.
fn place_delays(regions: &Regions, layout: &Layout, taken: &[Rect]) -> Vec<(String, Rect)> {
    let mut room = Room::new(layout, taken);
    let lines = layout.obstacles().lines;
    let mut placed = Vec::new();
    for delay in regions.delays.iter().filter(|_| regions.groups.len() <= MAX_LABELLED_REGIONS) {
        let (some, others) = (&regions.groups[delay.between.0], &regions.groups[delay.between.1]);
        let ends = some.iter().flat_map(|one| others.iter().map(move |other| (*one, *other)));
        let mut links: Vec<Lane> =
            ends.filter_map(|(one, other)| layout.plan.link(one.into(), other.into())).collect();
        links.retain(|link| layout.walls.iter().all(|wall| wall.crossing(link.start, link.end).is_none()));
        let words = name_delay(delay);
        let size = measure_delay(&words, delay_font(layout));
        while let Some(nth) =
            (0..links.len()).min_by_key(|nth| links[*nth].start.distance(links[*nth].end) as u32)
        {
            let link = links.remove(nth);
            // Messages fly on the link, so the delay is beside the link, unless another link is there.
            let beside = [-1.0, 1.0]
                .map(|side| Rect { center: link.beside(0.5, side * measure_reach(&link, size)), size });
            let is_clear =
                |rect: &Rect| lines.iter().all(|(from, to)| rect.line_overlap(*from, *to, 4.0) == 0.0);
            let on_link = LABEL_PLACES.iter().map(|share| Rect { center: link.at(*share), size });
            let mut boxes = beside.into_iter().filter(is_clear).chain(on_link);
            if let Some(rect) = boxes.find(|rect| room.take_if_free(*rect)) {
                placed.push((words, rect));
                break;
            }
        }
    }
    placed
}

/// Returns the centres of a region's servers on each side of the walls, clockwise.
fn list_parts(group: &[ServerId], layout: &Layout) -> Vec<Vec<Point>> {
    let own: Vec<Point> = group.iter().filter_map(|id| layout.plan.at((*id).into())).collect();
    if layout.floors.is_empty() {
        return vec![own];
    }
    layout.floors.iter().map(|floor| floor.iter().copied().filter(|at| own.contains(at)).collect()).collect()
}

/// Draws the regions, and adds the boxes of their delays to `taken`.
pub(crate) fn draw(regions: &Regions, layout: &Layout, taken: &mut Vec<Rect>) -> Html {
    let margin = layout.plan.scale.floor_radius() - 2.0;
    let outline = |group: &Vec<ServerId>| {
        let parts = list_parts(group, layout);
        let d: String = parts.iter().map(|corners| path_around(corners, margin)).collect();
        html! { <path class="region" {d} data-region={list_names(group, " ")} /> }
    };
    let delays = place_delays(regions, layout, taken);
    taken.extend(delays.iter().map(|(_, rect)| *rect));
    html! {
        <>
            <g>{ for regions.groups.iter().map(outline) }</g>
            <g>{ for delays.iter().map(|(words, rect)| draw_delay(words, rect.center, delay_font(layout))) }</g>
        </>
    }
}

fn list_names(group: &[ServerId], separator: &str) -> String {
    group.iter().map(ServerId::to_string).collect::<Vec<_>>().join(separator)
}

/// Describes the regions for a screen reader.
pub(super) fn describe(Regions { groups, delays }: &Regions) -> String {
    let members = groups.iter().map(|group| phrase!("region.members", servers = list_names(group, ", ")));
    let delays = delays.iter().map(|it| {
        phrase!(
            "region.delay",
            a = groups[it.between.0][0],
            b = groups[it.between.1][0],
            delay = name_delay(it)
        )
    });
    members.chain(delays).map(|sentence| format!("{sentence} ")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Micros;
    use crate::ui::draw::geometry::layout::LayoutInput;

    fn ids(digits: &str) -> Vec<ServerId> {
        digits.bytes().map(|digit| ServerId(u16::from(digit - b'0'))).collect()
    }

    /// Returns regions such as `12|34|5`. Their pairs are 10 ms, 20 ms and 30 to 60 ms apart.
    fn regions(groups: &str) -> Regions {
        let groups: Vec<Vec<ServerId>> = groups.split('|').map(ids).collect();
        let pairs = [(0, 1), (0, 2), (1, 2)].into_iter().filter(|pair| pair.1 < groups.len());
        let delay = |(between, (shortest, longest))| RegionDelay {
            between,
            shortest: Micros::millis(shortest),
            longest: Micros::millis(longest),
        };
        Regions { delays: pairs.zip([(10, 10), (20, 20), (30, 60)]).map(delay).collect(), groups }
    }

    #[test]
    fn servers_move_only_to_join_their_region() {
        for (groups, order) in
            [("12|34|5", "12345"), ("15|23|4", "12345"), ("13|24|5", "13245"), ("135|24", "13245")]
        {
            assert_eq!(order_servers(&ids("12345"), &regions(groups)), ids(order), "{groups}");
        }
    }

    #[test]
    fn every_delay_is_at_a_link_between_its_regions_at_every_size() {
        let regions = regions("12|34|5");
        for (width, height) in [(750.0, 400.0), (382.0, 240.0), (367.0, 165.0)] {
            let input =
                LayoutInput { size: Size { width, height }, servers: ids("12345"), ..LayoutInput::default() };
            let layout = Layout::new(&input);
            let placed = place_delays(&regions, &layout, &[]);
            assert_eq!(
                placed.iter().map(|(words, _)| words).collect::<Vec<_>>(),
                ["10 ms", "20 ms", "30–60 ms"]
            );
            for ((_, rect), ends) in placed.iter().zip(["23", "15", "45"]) {
                let ends = ids(ends);
                let link = layout.plan.link(ends[0].into(), ends[1].into()).unwrap();
                assert!(
                    rect.circle_overlap(link.at(0.5), 2.0 * MESSAGE_REACH + 4.0) > 0.0,
                    "{ends:?} in {width}"
                );
            }
        }
    }

    #[test]
    fn a_screen_reader_hears_the_members_and_the_delays() {
        assert_eq!(
            describe(&regions("12|3")),
            "A region: S1, S2. A region: S3. A message between the regions of S1 and S3 takes 10 ms. "
        );
    }
}
