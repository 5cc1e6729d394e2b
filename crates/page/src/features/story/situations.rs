//! Finds situations, which are stories that are built into the page.

use crate::examples::{EXAMPLES, Example};

/// Finds a situation by a stored name: its id, or in an older bookmark its English title, from which the id was made.
pub(crate) fn find_situation(name: &str) -> Option<&'static Example> {
    let id = name.replace(' ', "-");
    EXAMPLES.iter().find(|example| example.id.eq_ignore_ascii_case(&id))
}

/// Returns whether a situation is a moment of the scenario of Figure 8. Only links and lectures lead to that situation.
pub fn is_figure_8(example: &Example) -> bool {
    example.id == "figure-8"
}

#[cfg(test)]
mod tests {
    use super::*;

    /// If you reword a title, `find_situation` must still know the names in this list.
    #[test]
    fn the_names_in_stored_bookmarks_and_links_find_their_situations() {
        let stored = [
            ("Split vote", "split-vote"),
            ("Figure 7", "figure-7"),
            ("Figure 8", "figure-8"),
            ("Stale leader read", "stale-leader-read"),
            ("Exactly once", "exactly-once"),
            ("Joint consensus", "joint-consensus"),
            ("Snapshot catch-up", "snapshot-catch-up"),
            ("Six-hour outage", "six-hour-outage"),
            ("Lost messages", "lost-messages"),
            ("A crowd", "a-crowd"),
        ];
        assert_eq!(stored.len(), EXAMPLES.len());
        for (title, id) in stored {
            assert_eq!(find_situation(title).map(|example| example.id), Some(id));
            assert_eq!(find_situation(id).map(is_figure_8), Some(title == "Figure 8"));
        }
    }
}
