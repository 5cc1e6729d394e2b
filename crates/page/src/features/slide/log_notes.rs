//! Chooses the counts and clients that stand beside the logs.

use crate::base::emphasis::Emphasis;
use crate::model::page::RunPage;
use crate::story::log::{Note, list_notes};
use crate::timeline::ring_frame::RingFrame;

/// Returns the notes of the page's present. A count would give away the answer to an open question, and at real-time speed
/// a short one would only flicker.
pub fn of(page: &RunPage, emphasis: &Emphasis) -> Vec<Note> {
    let is_real_time = page.run.min_visible_flight().0 > 0;
    let mut counts = if page.is_asking() { Vec::new() } else { RingFrame::of(page).tallies.counts.clone() };
    counts.retain(|count| !(is_real_time && count.is_fleeting));
    list_notes(&page.run.frame.cluster, &counts, emphasis.is_slide.then_some(&*emphasis.pointing))
}
