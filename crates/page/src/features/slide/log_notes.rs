//! Chooses the counts and clients that stand beside the logs.

use crate::base::emphasis::Emphasis;
use crate::model::page::RunPage;
use crate::story::log::{Note, list_notes};

/// Returns the notes of the page's present. A count would give away the answer to an open question, and at real-time speed
/// a short one would only flicker.
pub fn of(page: &RunPage, emphasis: &Emphasis) -> Vec<Note> {
    let is_real_time = page.run.timeline.min_visible_flight().0 > 0;
    let mut counts = if page.is_asking() { Vec::new() } else { page.run.timeline.tallies().counts };
    counts.retain(|count| !(is_real_time && count.is_fleeting));
    list_notes(&page.run.timeline.frame().cluster, &counts, emphasis.is_slide.then_some(&*emphasis.pointing))
}
