//! The layers of the ring that don't move between two events: the votes, the counts and the other labels.

use std::rc::Rc;

use yew::prelude::*;

use crate::facts::Regions;
use crate::story::tallies::{Ballot, Delivery, Subject, Tallies};
use crate::story::voters::VoterGroup;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Lane, Plan, Point, TIMER_RADIUS};
use crate::ui::draw::glyph::ballot::{ballot, cross_box};
use crate::ui::view::ring::labels::{self, Facts, PlacedLabel, Wish, describe_ballot};
use crate::ui::view::ring::scenery::Scenery;
use crate::ui::view::ring::{Props, outline, regions};

/// Returns the votes and counts that may be shown. While a lesson asks a question, all of them are hidden. At real-time
/// speed, counts that would only flicker are hidden. Receipts are counted in the logs, if those are shown.
pub(super) fn shown_tallies(props: &Props, is_real_time: bool) -> Tallies {
    let mut tallies = match &props.tallies {
        _ if props.quiz => Tallies::default(),
        Some(tallies) => (**tallies).clone(),
        None => Tallies::of(&props.frame.cluster, props.frame.event.as_slice()),
    };
    tallies.counts.retain(|count| !(is_real_time && count.is_fleeting));
    if props.emphasis.shows_logs {
        tallies
            .counts
            .retain(|count| !matches!(count.subject, Subject::Receipts { .. } | Subject::OlderEntries));
    }
    tallies
}

/// The data from which the votes and labels are drawn. They are redrawn only when this data changes.
#[derive(PartialEq)]
struct Input {
    wishes: Vec<Wish>,
    tallies: Tallies,
    groups: Vec<VoterGroup>,
    scenery: Scenery,
    regions: Option<Regions>,
    clocks: Vec<Rect>,
    /// The disc at which a speech bubble points.
    bubble: Option<Point>,
}

/// Returns the drawing of votes and labels, and the boxes of the labels and of the small marks beside the servers.
/// They are drawn again only when they change.
#[hook]
pub(super) fn use_standing_marks(
    facts: Facts<'_>,
    scenery: &Scenery,
    regions: Option<&Regions>,
    bubble: Option<Point>,
) -> (Html, Rc<Vec<Rect>>) {
    let cache = use_mut_ref(|| None::<(Input, Html, Rc<Vec<Rect>>)>);
    match facts.is_blank() && regions.is_none() {
        true => (html! { <svg class="air tallies" aria-hidden="true"></svg> }, Rc::default()),
        false => redraw(&facts, scenery, regions, bubble, &mut cache.borrow_mut()),
    }
}

fn redraw(
    facts: &Facts,
    scenery: &Scenery,
    regions: Option<&Regions>,
    bubble: Option<Point>,
    cache: &mut Option<(Input, Html, Rc<Vec<Rect>>)>,
) -> (Html, Rc<Vec<Rect>>) {
    let (wishes, clocks) = (facts.list_wishes(), labels::clock_boxes(facts.scene, facts.plan));
    let input = Input {
        wishes,
        tallies: facts.tallies.clone(),
        groups: facts.groups.to_vec(),
        scenery: scenery.clone(),
        regions: regions.cloned(),
        clocks,
        bubble,
    };
    let known = cache.take().filter(|(known, ..)| *known == input);
    let (_, drawing, boxes) = cache.insert(known.unwrap_or_else(|| {
        let mut taken = [&input.clocks[..], &cross_boxes(&list_notable(facts.tallies), facts.plan)].concat();
        taken.extend(bubble.map(|disc| scenery.layout.place_bubble(disc)));
        let outlines =
            regions.map(|it| (regions::draw(it, &scenery.layout, &mut taken), regions::describe(it)));
        let labels = labels::place(&input.wishes, &scenery.layout, &taken);
        let drawing = draw(&labels, facts, outlines.unwrap_or_default(), scenery.sides.is_empty());
        taken.extend(labels.iter().map(|label| label.place.rect));
        (input, drawing, Rc::new(taken))
    }));
    (drawing.clone(), boxes.clone())
}

/// `regions` is the drawing of the regions, and their description.
fn draw(labels: &[PlacedLabel], facts: &Facts, regions: (Html, String), is_one_ring: bool) -> Html {
    let Facts { tallies, groups, plan, activities, .. } = *facts;
    let mut description = describe(tallies, groups);
    for (id, activity) in activities {
        description += &format!("{id}, {}. ", labels::activities::describe(activity).0);
    }
    description += &regions.1;
    // Programs that read the page find a group of voters by the `data-voters` attribute of its count. A group that has
    // no count at present gets an empty element with that attribute.
    let is_counted = |group: &VoterGroup| {
        tallies.counts.iter().flat_map(|count| &count.rows).any(|row| row.voters.iter().eq(&group.servers))
    };
    let uncounted = groups
        .iter()
        .filter(|group| !is_counted(group))
        .map(|group| html! { <g data-voters={group.title.clone()} /> });
    html! {
        <>
            <svg class="air tallies" role="img" aria-hidden={description.is_empty().to_string()} aria-label={description}>
                if is_one_ring && facts.has_two_majorities() { { outline::view(groups, plan) } }
                <g>{ regions.0 }</g>
                <g class="ballots">{ draw_ballots(&list_notable(tallies), plan) }</g>
                <g>{ for uncounted }</g>
            </svg>
            // The stylesheet lifts the labels above the messages.
            <svg class="air tallies lifted glides" aria-hidden="true">{ labels::view(labels, plan.scale.font) }</svg>
        </>
    }
}

pub(super) fn list_notable(tallies: &Tallies) -> Vec<Ballot> {
    tallies.ballots.iter().filter(|ballot| tallies.is_notable(ballot)).cloned().collect()
}

/// Draws the answers to all candidates.
pub(crate) fn draw_ballots(answers: &[Ballot], plan: &Plan) -> Html {
    answers
        .iter()
        .filter_map(|answer| Some(draw_ballot(answer, lane_of(answer, answers, plan)?, plan)))
        .collect()
}

/// Returns the boxes of the refusals' crosses, which labels must avoid.
pub(super) fn cross_boxes(answers: &[Ballot], plan: &Plan) -> Vec<Rect> {
    let cross = |answer: &Ballot| {
        cross_box(
            lane_of(answer, answers, plan)?,
            answer.denial.is_none(),
            answer.delivery,
            ballot_scale(plan),
        )
    };
    answers.iter().filter_map(cross).collect()
}

fn ballot_scale(plan: &Plan) -> f64 {
    plan.scale.k.max(0.75)
}

/// Returns the lane of one of the `answers`, or `None` if that answer isn't drawn. If two candidates answer each other,
/// both answers are on the same link, so each is shifted to its own right.
fn lane_of(answer: &Ballot, answers: &[Ballot], plan: &Plan) -> Option<Lane> {
    let Ballot { voter, candidate, is_link_reused, .. } = *answer;
    let is_mutual = answers.iter().any(|other| (other.voter, other.candidate) == (candidate, voter));
    let edge = plan.scale.radius * TIMER_RADIUS + 3.0 * plan.scale.k;
    let lane = plan.link(voter.into(), candidate.into()).filter(|_| !is_link_reused)?.trimmed(edge, edge);
    Some(lane.moved_right(if is_mutual { 7.0 * ballot_scale(plan) } else { 0.0 }))
}

/// Draws a server's answer to a candidate.
fn draw_ballot(answer: &Ballot, lane: Lane, plan: &Plan) -> Html {
    let Ballot { voter, candidate, is_pre, denial, delivery, .. } = *answer;
    let vote = if denial.is_none() { "yes" } else { "no" };
    let class = classes!(
        "ballot",
        vote,
        is_pre.then_some("pre"),
        (delivery != Delivery::Arrived).then_some("uncounted")
    );
    html! {
        <g key={format!("{voter} {candidate}")} {class} data-vote={vote} data-voter={voter.to_string()} data-candidate={candidate.to_string()}>
            <title>{ describe_ballot(answer) }</title>
            { ballot(lane, denial.is_none(), delivery, ballot_scale(plan)) }
        </g>
    }
}

/// Describes the counts, the votes and the groups of voters for a screen reader.
fn describe(tallies: &Tallies, groups: &[VoterGroup]) -> String {
    let counts = tallies.counts.iter().map(|count| format!("{}, {}", count.server, count.describe()));
    let others =
        tallies.ballots.iter().map(describe_ballot).chain(groups.iter().map(|group| group.title.clone()));
    counts.chain(others).map(|sentence| sentence + ". ").collect()
}
