//! Detects recordings that were truncated by a download, a mail or a chat.

use super::Recording;
use crate::script::meanings::{CORE_PREFIX, SAVED_FILE_PREFIX};

/// A header comment that declares that the file ends with [`END_MARKER`]. The marker is needed because a truncated
/// statement can look like a valid last line.
pub(super) const END_MARKER_NOTICE: &str = "# Complete if its last line is: # End";
pub(super) const END_MARKER: &str = "# End";

impl Recording {
    /// Returns whether a text is a recording without its last line, which gives the end time: `at 1862ms`.
    pub fn is_cut_short(text: &str) -> bool {
        let begins = |line: &str| line.starts_with(SAVED_FILE_PREFIX) || line.starts_with(CORE_PREFIX);
        let ends = |line: &str| {
            let time = line.trim_end().strip_prefix("at ");
            time.is_some_and(|time| crate::store::duration::parse(time).is_some())
        };
        let mut head = text.lines().take_while(|line| line.starts_with('#')).filter(|line| begins(line));
        let Some(first) = head.next() else { return false };
        let has = |comment: &str| text.lines().any(|line| line.trim() == comment);
        if has(END_MARKER_NOTICE) {
            return !has(END_MARKER);
        }
        // A line cut off after its time looks like the last line, so count the statements too.
        let count =
            first.strip_suffix(" statements").and_then(|prefix| prefix.rsplit(' ').next()?.parse().ok());
        let acts = text.lines().filter(|line| line.starts_with("at ") && line.contains('/')).count();
        !text.lines().any(ends) || !text.ends_with('\n') && count.is_some_and(|count: usize| acts < count)
    }
}

#[cfg(test)]
mod tests {
    use super::Recording;
    use crate::raft::Time;
    use crate::recording::Origin;
    use crate::recording::saved::{SavedBranch, SavedRun};

    #[test]
    fn a_truncated_file_is_detected_and_an_edited_one_is_accepted() {
        let (recording, end) = Recording::from_script("cluster 3\nat 9ms/0 kill S1\nat 9ms\n").unwrap();
        let text = SavedRun::from(SavedBranch::new(recording.clone(), end, Origin::current())).to_file();
        for length in "# Core 1".len()..text.trim_end().len() {
            let cut = &text[..length];
            assert!(Recording::is_cut_short(cut) && Recording::is_cut_short(&format!("{cut}\n")), "{cut}");
        }
        let edited: Vec<_> =
            text.lines().filter(|line| !line.contains("kill")).chain(["expect safe"]).collect();
        assert!(!Recording::is_cut_short(text.trim_end()) && !Recording::is_cut_short(&edited.join("\n")));
        assert_eq!(Recording::from_script(&text).unwrap(), (recording, end));
    }

    #[test]
    fn truncation_is_detected_at_every_position() {
        let script = Recording::default().to_script(Time(1_862_000));
        for mark in ["# Core 2\n", "# A run of Raftarium, left at 1862000 us, speed 2, 0 statements\n"] {
            let text = format!("{mark}{script}");
            let whole = text.trim_end();
            assert!(!Recording::is_cut_short(&text) && !Recording::is_cut_short(whole));
            assert!((mark.len()..whole.len()).all(|end| Recording::is_cut_short(&text[..end])));
            // Lines added by hand are fine.
            assert!(!Recording::is_cut_short(&format!("{text}expect safe\n")));
        }
        let before_a_statement =
            "# A run of Raftarium, left at 9 us, speed 2, 1 statements\ncluster 3\nat 9us";
        assert!(Recording::is_cut_short(before_a_statement));
        assert!(!Recording::is_cut_short("cluster 3\nrun 1s\n"));
    }
}
