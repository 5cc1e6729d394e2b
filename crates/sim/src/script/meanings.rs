//! Tells the text that earlier releases stored from today's. Some of its lines meant something else, so it needs a
//! [conversion](super::conversion).

/// The last version of the core whose text has the old meanings.
pub const LAST_OLD_CORE: u32 = 4;

/// The prefix of the comment that names the version of the core.
pub(crate) const CORE_PREFIX: &str = "# Core ";

/// The prefix of files that the page saves. In release 0.1.0 it is their only marker.
pub(crate) const SAVED_FILE_PREFIX: &str = "# A run of Raftarium, ";

/// How a text is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meanings {
    /// As up to [`LAST_OLD_CORE`]. The parser then also accepts the lines that it has refused since, and guards no `MULTI`.
    Old,
    Current,
}

impl Meanings {
    pub fn of_core(version: u32) -> Meanings {
        if version <= LAST_OLD_CORE { Meanings::Old } else { Meanings::Current }
    }

    /// Returns the meanings that a script's leading comments call for. A handwritten script has the current ones.
    pub fn of_script(text: &str) -> Meanings {
        find_core(text).map_or(Meanings::Current, |(version, _)| Meanings::of_core(version))
    }
}

/// Returns the version of the core that stored a script, and the digests that follow it. Returns `None` for a
/// handwritten script.
pub(crate) fn find_core(text: &str) -> Option<(u32, &str)> {
    // Editors and HTML add a byte order mark, empty lines or indentation.
    let lines = text.trim_start_matches('\u{feff}').lines().map(str::trim).filter(|line| !line.is_empty());
    let mut comments = lines.take_while(|line| line.starts_with('#')).peekable();
    let is_saved = comments.peek()?.starts_with(SAVED_FILE_PREFIX);
    comments.find_map(read_core_comment).or(is_saved.then_some((1, "")))
}

fn read_core_comment(line: &str) -> Option<(u32, &str)> {
    let rest = line.strip_prefix(CORE_PREFIX)?;
    let (version, digests) = rest.split_once(' ').unwrap_or((rest, ""));
    // Anything but digests is somebody's own comment, such as `# Core 3 ideas of Raft`.
    let are_digests = digests.split_whitespace().all(|word| word.contains(':'));
    Some((version.parse().ok().filter(|_| are_digests)?, digests))
}
