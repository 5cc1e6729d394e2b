//! Finds places for the captions of one step, above or below their rows. An older label is never moved.

use super::figure::{Area, Caption, Figure, Label, Line, Tone};
use crate::sim::statement::Party;
use crate::story::typeface::text_width;

pub(super) const FONT: i32 = 13;
pub(super) const LINE_HEIGHT: i32 = 16;
/// The free pixels between a label and its row, and between two labels side by side.
const ROW_GAP: i32 = 10;
const LABEL_GAP: i32 = 8;
/// A step moves to the right by this many pixels at a time.
const PUSH: i32 = 8;
/// Covering one arrow is as bad as moving this many pixels to the right.
const ARROW_COST: i32 = 14;
/// How far a step moves only to uncover arrows.
const MAX_OPTIONAL_PUSH: i32 = 40;
/// No label is wider than this, so no label or arrow that ends further back can be in the way.
pub(super) const MAX_REACH: i32 = 400;

/// Returns the width of a text at the size of labels. It has a tenth to spare, for a viewer that lacks our typeface.
pub(super) fn width_of(text: &str) -> i32 {
    text_width(text) as i32 * FONT / 90
}

/// The surroundings of a step.
pub(super) struct Room<'a> {
    pub figure: &'a Figure,
    /// Returns the arrows that are near, if the step is at this position.
    pub arrows_at: &'a dyn Fn(i32) -> Vec<Line>,
    /// The labels that are near.
    pub taken: &'a [Area],
}

impl Room<'_> {
    /// Returns the position of a step, which is at least `earliest`, and its labels.
    pub fn place(&self, captions: &[Caption], earliest: i32) -> (i32, Vec<Label>) {
        let attempt = |x: i32| self.try_at(captions, x).map(|(cost, labels)| (cost + x, x, labels));
        // Beyond all older labels there is always room, so this ends.
        let first = (0..).find_map(|nth| attempt(earliest + nth * PUSH)).expect("the range is endless");
        let later =
            (first.1 + PUSH..=first.1 + MAX_OPTIONAL_PUSH).step_by(PUSH as usize).filter(|x| *x < first.0);
        let later: Vec<_> = later.filter_map(attempt).collect();
        let (_, x, labels) =
            [first].into_iter().chain(later).min_by_key(|(cost, ..)| *cost).expect("there is one");
        (x, labels)
    }

    /// Returns the labels at one position and their cost; `None` if an older label is in the way of a needed one.
    fn try_at(&self, captions: &[Caption], x: i32) -> Option<(i32, Vec<Label>)> {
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
                    labels.push(Label { caption: caption.clone(), area });
                }
                // If the step's own labels take all places, moving wouldn't help.
                None if caption.is_needed && !places.is_empty() => return None,
                _ => {}
            }
        }
        Some((total, labels))
    }

    /// Returns the places of a caption, each with a cost that grows with its distance from the event.
    fn places(&self, caption: &Caption, x: i32) -> impl Iterator<Item = (i32, Area)> + use<> {
        let padding = if matches!(caption.tone, Tone::Boxed | Tone::Entry(_)) { 5 } else { 1 };
        let width = caption.lines.iter().map(|line| width_of(line)).max().unwrap_or(0) + 2 * padding;
        let (y, height) =
            (self.figure.y(caption.row), LINE_HEIGHT * caption.lines.len() as i32 + padding / 2);
        let above = y - ROW_GAP - height;
        let other =
            if matches!(caption.row, Party::Client(_)) { above - LINE_HEIGHT - 3 } else { y + ROW_GAP };
        let lefts =
            [(0, x - width / 2), (2, x - width * 3 / 4), (2, x - width / 4), (4, x + 4 - width), (4, x - 4)];
        [(0, above), (1, other)].into_iter().flat_map(move |(side, top)| {
            lefts.map(|(cost, left)| (side + cost, Area { left, top, width, height }))
        })
    }
}
