//! Finds places for the captions of one step, above or below their rows, or in the margin if time runs down.
//! An older label is never moved.

use super::claim::{Claim, LeadershipClaim};
use super::figure::{Area, Caption, Figure, Label, Line, Tone};
use super::step::Step;
use crate::sim::statement::Party;
use crate::store::shown::{self, abridge};
use crate::story::typeface::text_width;

pub(super) const FONT: i32 = 13;
pub(super) const LINE_HEIGHT: i32 = 16;
pub(super) const CROWN_WIDTH: i32 = 18;
pub(super) const RIBBON_HEIGHT: i32 = 21;
/// The free pixels between a label and its row, and between two labels side by side.
const ROW_GAP: i32 = 10;
const LABEL_GAP: i32 = 8;
/// While a step looks for room for its labels, it moves to the right by this many pixels at a time.
const PUSH: i32 = 8;
/// The cost of a label that covers one arrow. Costs are in pixels: moving a step one pixel to the right costs 1.
const ARROW_COST: i32 = 14;
/// The furthest that a step moves to the right just so that its labels cover fewer arrows, in pixels.
const MAX_OPTIONAL_PUSH: i32 = 40;
/// No label is wider than this. So a label or arrow that ends further than this before a step can't be in the way of
/// that step's labels.
pub(super) const MAX_REACH: i32 = 760;

/// Returns the width of a text in the labels' font size. About a tenth is added, in case the program that shows the
/// diagram lacks our typeface and uses a wider one.
pub(super) fn width_of(text: &str) -> i32 {
    text_width(text) as i32 * FONT / 90
}

/// Returns the width of a text in the font size of remarks, which is 12 pixels, in our typeface.
pub(super) fn small_width_of(text: &str) -> i32 {
    text_width(text) as i32 * 12 / 100
}

/// Leaves out the words of a text that make it wider than `width`. Empty if none is left.
pub(super) fn shorten(text: &str, width: i32) -> String {
    abridge(text, &|words| width_of(words) <= width).unwrap_or_default()
}

/// Breaks a text into lines of at most this width, at spaces where possible. A word that no line has room for is left out.
pub(super) fn wrap(text: &str, width: i32) -> Vec<String> {
    let is_too_long = |word: &str| shorten(word, width).is_empty() && !word.is_empty();
    let text =
        Vec::from_iter(text.split(' ').map(|word| if is_too_long(word) { "…" } else { word })).join(" ");
    shown::wrap(&text, &|line| width_of(line) <= width)
}

/// Joins captions where a step has more than two for one row, because a row has room for only one label above it and
/// one below. That happens when a paused server resumes, and handles all its waiting messages in one event.
pub(super) fn join_crowded(captions: &mut Vec<Caption>) {
    for later in (1..captions.len()).rev() {
        let is_on_row = |it: &&Caption| it.row == captions[later].row && it.is_needed;
        let can_join = |it: &Caption| is_on_row(&it) && matches!(it.tone, Tone::Strong | Tone::Plain);
        let is_crowded = captions.iter().filter(is_on_row).count() > 2 && can_join(&captions[later]);
        let Some(earlier) = captions[..later].iter().rposition(can_join).filter(|_| is_crowded) else {
            continue;
        };
        let words = format!("{}, {}", captions[earlier].lines[0], captions[later].lines[0]);
        if width_of(&words) <= MAX_REACH / 2 {
            let joined = captions.remove(later);
            captions[earlier].is_verdict |= joined.is_verdict;
            captions[earlier].lines = vec![words];
        }
    }
}

/// What is already drawn around a step, and must be considered when the step's labels are placed.
pub(super) struct Room<'a> {
    pub figure: &'a Figure,
    /// Returns the arrows that would be near the step if the step were placed at the given `x`.
    pub arrows_at: &'a dyn Fn(i32) -> Vec<Line>,
    /// The areas of the older labels near the step.
    pub taken: &'a [Area],
}

impl Room<'_> {
    /// Chooses the step's `x`, which is at least `earliest`, and returns it with the step's placed labels.
    pub fn place(&self, step: &Step, earliest: i32) -> (i32, Vec<Label>) {
        if step.captions.is_empty() {
            return (earliest, Vec::new());
        }
        if self.figure.style.is_upright() {
            return self.stack(step, earliest);
        }
        let attempt = |x: i32| self.try_at(step, x).map(|(cost, labels)| (cost + x, x, labels));
        // To the right of all older labels there is always room, so this search ends.
        let first = (0..).find_map(|nth| attempt(earliest + nth * PUSH)).expect("the range is endless");
        let later =
            (first.1 + PUSH..=first.1 + MAX_OPTIONAL_PUSH).step_by(PUSH as usize).filter(|x| *x < first.0);
        let later: Vec<_> = later.filter_map(attempt).collect();
        let (_, x, labels) =
            [first].into_iter().chain(later).min_by_key(|(cost, ..)| *cost).expect("there is one");
        (x, labels)
    }

    /// Like `place`, for a diagram in which time runs down: stacks the labels in the margin. If older labels push the
    /// step more than `PUSH` past `earliest`, the captions that aren't needed are left out.
    fn stack(&self, step: &Step, earliest: i32) -> (i32, Vec<Label>) {
        let (margin, top) = (self.figure.style.margin, self.figure.bottom());
        let free = self.taken.last().map_or(0, |area| area.right()) + LINE_HEIGHT / 2 + 2;
        let captions = step.captions.iter().filter(|it| it.is_needed || free <= earliest + PUSH);
        let (x, mut labels) = (earliest.max(free), Vec::<Label>::new());
        for caption in captions {
            let words = match caption.row {
                Party::Server(_) => {
                    format!("{}: {}", self.figure.name(caption.row), caption.lines.join(", "))
                }
                Party::Client(_) => caption.lines.join(", "),
            };
            let lines = wrap(&words, margin - 8 - if caption.tone == Tone::Crown { CROWN_WIDTH } else { 0 });
            let left = labels.last().map_or(x - LINE_HEIGHT / 2 - 2, |label| label.area.right());
            let area = Area { left, top, width: LINE_HEIGHT * lines.len() as i32 + 4, height: margin };
            labels.push(Label { caption: Caption { lines, ..caption.clone() }, area, event: step.event, x });
        }
        // The label that ends a quiet time comes first. The step itself belongs beside the label after that one.
        let x = match &labels[..] {
            [] => earliest,
            [first, _, ..] if first.caption.tone == Tone::Lasting => x + first.area.width,
            _ => x,
        };
        labels.iter_mut().for_each(|label| label.x = x);
        (x, labels)
    }

    /// Places the step's labels as if the step were at `x`, and returns their total cost and the labels. Returns `None`
    /// if older labels leave no place for a needed caption.
    fn try_at(&self, Step { captions, event, .. }: &Step, x: i32) -> Option<(i32, Vec<Label>)> {
        let (arrows, mut labels, mut total) = ((self.arrows_at)(x), Vec::<Label>::new(), 0);
        let in_order =
            captions.iter().filter(|it| it.is_needed).chain(captions.iter().filter(|it| !it.is_needed));
        for caption in in_order {
            let is_apart = |area: &Area| labels.iter().all(|own| !area.touches(own.area, LABEL_GAP));
            let places: Vec<(i32, Area)> =
                self.places(caption, x).filter(|(_, area)| is_apart(area)).collect();
            let is_free =
                |area: &Area| area.left >= 0 && self.taken.iter().all(|old| !area.touches(*old, LABEL_GAP));
            let covered = |area: Area| arrows.iter().filter(|line| area.is_crossed_by(**line)).count() as i32;
            let free = places.iter().filter(|(_, area)| is_free(area));
            match free
                .map(|(cost, area)| (cost + ARROW_COST * covered(*area), *area))
                .min_by_key(|(cost, _)| *cost)
            {
                Some((cost, area)) if caption.is_needed || cost < ARROW_COST => {
                    total += if caption.is_needed { cost } else { 0 };
                    labels.push(Label { caption: caption.clone(), area, event: *event, x });
                }
                // Older labels are in the way, so the step must move. If `places` is empty, the step's own labels or
                // the figure's edges are in the way. Moving wouldn't help then, so the caption is left out.
                None if caption.is_needed && !places.is_empty() => return None,
                _ => {}
            }
        }
        Some((total, labels))
    }

    /// Returns the areas in which a caption could be put, each with a cost that grows with its distance from the event.
    fn places(&self, caption: &Caption, x: i32) -> impl Iterator<Item = (i32, Area)> + use<> {
        let padding = if matches!(caption.tone, Tone::Boxed | Tone::Entry(_) | Tone::Alarm) { 5 } else { 1 };
        let crown = if caption.tone == Tone::Crown { CROWN_WIDTH } else { 0 };
        let width = caption.lines.iter().map(|line| width_of(line)).max().unwrap_or(0) + 2 * padding + crown;
        let (y, height) =
            (self.figure.y(caption.row), LINE_HEIGHT * caption.lines.len() as i32 + padding / 2);
        let gap = ROW_GAP.min((self.figure.style.row_distance - LINE_HEIGHT) / 2);
        let (above, bottom) = (y - gap - height, self.figure.bottom());
        let higher = above - LINE_HEIGHT - 3;
        let other =
            if matches!(caption.row, Party::Client(_)) && higher > RIBBON_HEIGHT { higher } else { y + gap };
        let lefts =
            [(0, x - width / 2), (2, x - width * 3 / 4), (2, x - width / 4), (4, x + 4 - width), (4, x - 4)];
        let lefts = if caption.tone == Tone::Lasting { [(0, x + 2); 5] } else { lefts };
        // When rows are close together, a label below its row seems to belong to the next row, so that side costs more.
        let below_cost = if self.figure.style.row_distance < 3 * LINE_HEIGHT { ARROW_COST / 2 } else { 1 };
        // On the far side of its row, "voted for S4" would lie on the arrow to a rival.
        let (above_cost, below_cost) = match caption.claim {
            Some(Claim::Leadership(_, LeadershipClaim::GrantsVote { candidate, .. }))
                if caption.is_needed =>
            {
                if self.figure.y(candidate.into()) < y {
                    (0, 4 * ARROW_COST)
                } else {
                    (4 * ARROW_COST, 0)
                }
            }
            Some(_) | None => (0, below_cost),
        };
        let sides = [(above_cost, above), (below_cost, other)].into_iter();
        sides.filter(move |(_, top)| *top > RIBBON_HEIGHT && top + height <= bottom).flat_map(
            move |(side, top)| lefts.map(|(cost, left)| (side + cost, Area { left, top, width, height })),
        )
    }
}
