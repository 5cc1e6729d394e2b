//! Chooses the counts and clients that are drawn beside the logs.

use crate::base::emphasis::Emphasis;
use crate::features::slide::pointing;
use crate::model::page::RunPage;
use crate::story::log::{Note, list_notes};

/// Returns the notes of the page's present. A count would give away the answer to an open question, and at real-time speed
/// a short one would only flicker. Beside a harm there are no counts, and no clients if the harm names its own.
pub fn of(page: &RunPage, emphasis: &Emphasis) -> Vec<Note> {
    if emphasis.pointing.harm().is_some() {
        return list_beside_harm(page, emphasis);
    }
    let is_real_time = page.run.timeline.min_visible_flight().0 > 0;
    let mut counts = if page.is_asking() { Vec::new() } else { page.run.timeline.tallies().counts };
    counts.retain(|count| !(is_real_time && count.is_fleeting));
    let pointing = emphasis.is_slide.then_some(&*emphasis.pointing);
    let mut notes = list_notes(&page.run.timeline.frame().cluster, &counts, pointing);
    if page.is_asking() {
        // A note doesn't name its request, so an earlier answer would seem to answer the question.
        notes.retain_mut(|note| {
            note.clients.retain(|client| client.is_waiting);
            !note.clients.is_empty()
        });
    }
    notes
}

fn list_beside_harm(page: &RunPage, emphasis: &Emphasis) -> Vec<Note> {
    if pointing::find_harm(page).is_some_and(|harm| harm.victim.is_some()) {
        return Vec::new();
    }
    list_notes(&page.run.timeline.frame().cluster, &[], Some(&emphasis.pointing))
}
