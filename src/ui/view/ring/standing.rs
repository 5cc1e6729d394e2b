//! The layers of what stands still on the ring between two events: the votes, the counts and the other labels.

use std::rc::Rc;

use yew::prelude::*;

use crate::recording::Frame;
use crate::story::tallies::{Ballot, Delivery, Tallies};
use crate::story::voters::VoterGroup;
use crate::ui::base::moment::Moment;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{Plan, TIMER_RADIUS};
use crate::ui::draw::glyph::ballot::ballot;
use crate::ui::view::ring::labels::{self, Facts, PlacedLabel, describe_ballot};
use crate::ui::view::ring::scenery::Scenery;

/// The boxes of the labels, which a client's line must not cross. It is a context.
#[derive(Clone, Default, PartialEq)]
pub(super) struct LabelBoxes(pub Rc<Vec<Rect>>);

/// Returns the tallies that may be shown. A lesson's question hides them all, and real time those that would only flicker.
/// Without a context, the frame's own event is all that is known of the past.
#[hook]
pub(super) fn use_tallies(frame: &Rc<Frame>, quiz: bool, is_real_time: bool) -> Rc<Tallies> {
    let known = use_context::<Rc<Tallies>>();
    let own = Moment(frame.clone());
    use_memo((known.ok_or(own), quiz, is_real_time), |(known, quiz, is_real_time)| {
        let mut tallies = match known {
            _ if *quiz => Tallies::default(),
            Ok(tallies) => (**tallies).clone(),
            Err(moment) => Tallies::of(&moment.cluster, moment.event.as_slice()),
        };
        tallies.counts.retain(|count| !(*is_real_time && count.is_fleeting));
        tallies
    })
}

/// Returns the drawing of votes and labels, and the labels' boxes. Labels are placed again only when their words change.
#[hook]
pub(super) fn use_standing_marks(
    facts: Facts<'_>,
    tallies: &Rc<Tallies>,
    scenery: &Scenery,
    bubble: Option<Rect>,
) -> (Html, LabelBoxes) {
    let (scene, groups, plan) = (facts.scene, facts.groups.to_vec(), &scenery.layout.plan);
    let taken: Vec<Rect> = labels::clock_boxes(scene, plan).into_iter().chain(bubble).collect();
    let placed = use_memo((facts.list_wishes(), scenery.clone(), taken), |(wishes, scenery, taken)| {
        let labels = labels::place(wishes, &scenery.layout, taken);
        let boxes = LabelBoxes(Rc::new(labels.iter().map(|label| label.place.rect).collect()));
        (Rc::new(labels), boxes)
    });
    let (labels, boxes) = (*placed).clone();
    (html! { <StandingMarks {labels} {groups} tallies={tallies.clone()} plan={plan.clone()} /> }, boxes)
}

#[derive(Properties, PartialEq)]
struct Props {
    labels: Rc<Vec<PlacedLabel>>,
    tallies: Rc<Tallies>,
    groups: Vec<VoterGroup>,
    plan: Rc<Plan>,
}

#[component]
fn StandingMarks(Props { labels, tallies, groups, plan }: &Props) -> Html {
    let description = describe(tallies, groups);
    // Programs find a group of voters by its count, or here while nobody counts it.
    let is_counted = |group: &VoterGroup| {
        tallies.counts.iter().flat_map(|count| &count.rows).any(|row| row.voters.iter().eq(&group.servers))
    };
    let uncounted = groups
        .iter()
        .filter(|group| !is_counted(group))
        .map(|group| html! { <g data-voters={group.title.clone()} /> });
    html! {
        <svg class="air tallies" role="img" aria-hidden={description.is_empty().to_string()} aria-label={description}>
            <g class="ballots">{ draw_ballots(&tallies.ballots, plan) }</g>
            { labels::view(labels, plan.scale.font) }
            <g>{ for uncounted }</g>
        </svg>
    }
}

/// Draws the answers to all candidates.
pub(crate) fn draw_ballots(answers: &[Ballot], plan: &Plan) -> Html {
    let is_mutual = |one: &Ballot| {
        answers.iter().any(|other| (other.voter, other.candidate) == (one.candidate, one.voter))
    };
    answers.iter().filter_map(|answer| draw_ballot(answer, is_mutual(answer), plan)).collect()
}

/// Draws one answer. Two candidates that answer each other share a link, so each answer keeps to its right side.
#[inline(never)] // Keeps it out of the code that a first visit loads first.
fn draw_ballot(answer: &Ballot, is_mutual: bool, plan: &Plan) -> Option<Html> {
    let Ballot { voter, candidate, is_pre, denial, delivery } = *answer;
    let edge = plan.scale.radius * TIMER_RADIUS + 3.0 * plan.scale.k;
    let lane = plan.link(voter.into(), candidate.into())?.trimmed(edge, edge);
    let lane = lane.moved_right(if is_mutual { 7.0 * plan.scale.k.max(0.75) } else { 0.0 });
    let vote = if denial.is_none() { "yes" } else { "no" };
    let class = classes!(
        "ballot",
        vote,
        is_pre.then_some("pre"),
        (delivery != Delivery::Arrived).then_some("uncounted")
    );
    Some(html! {
        <g key={format!("{voter} {candidate}")} {class} data-vote={vote} data-voter={voter.to_string()} data-candidate={candidate.to_string()}>
            <title>{ describe_ballot(answer) }</title>
            { ballot(lane, denial.is_none(), delivery, plan.scale.k.max(0.75)) }
        </g>
    })
}

/// Describes the counts, the votes and the groups of voters for a screen reader.
fn describe(tallies: &Tallies, groups: &[VoterGroup]) -> String {
    let counts = tallies.counts.iter().map(|count| format!("{}, {}", count.server, count.describe()));
    let others =
        tallies.ballots.iter().map(describe_ballot).chain(groups.iter().map(|group| group.title.clone()));
    counts.chain(others).map(|sentence| sentence + ". ").collect()
}
