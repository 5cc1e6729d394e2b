//! The first line of a link's text, which says how it opens. Unknown words are ignored, so that old and new versions
//! can open each other's links.

use std::str::FromStr;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;

use super::locks::Locks;
use crate::figures::clients::TimeRange;
use crate::raft::Time;
use crate::recording::Moment;

/// The number of characters after which a run's name is cut.
const MAX_NAME_LENGTH: usize = 60;

/// How a link opens.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// Whether playback starts at once.
    pub playing: bool,
    /// Whether to use the reduced layout for an iframe.
    pub embedded: bool,
    /// Whether to use the large layout for a projector.
    pub presenting: bool,
    /// Whether the console is hidden.
    pub without_console: bool,
    /// The parts of the page that are disabled.
    pub locks: Locks,
}

/// The sender's view of the run. `None` leaves a field at its default.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct View {
    /// Start and length of the visible part of the timeline, in microseconds. Only older links have it, and the page ignores it.
    pub seen: Option<(u64, u64)>,
    /// The slow-motion factor.
    pub slowed: Option<u32>,
    /// The event that the caption describes.
    pub told: Option<u64>,
    /// The selection, as a DOM attribute: `data-server=S3`.
    pub selected: Option<String>,
    /// The range of the clients' chart.
    pub range: Option<TimeRange>,
}

/// The options and their names in a link.
type NamedOption = (&'static str, fn(&mut Options) -> &mut bool);

const OPTIONS: [NamedOption; 4] = [
    ("playing", |options| &mut options.playing),
    ("embedded", |options| &mut options.embedded),
    ("presenting", |options| &mut options.presenting),
    ("without-console", |options| &mut options.without_console),
];

/// Formats the first line.
pub(super) fn write(now: Moment, options: Options, view: &View) -> String {
    let mut options = options;
    let mut words: Vec<String> = now.after.iter().map(|after| format!("after={after}")).collect();
    words.extend(view.seen.map(|(from, span)| format!("seen={from}+{span}")));
    words.extend(view.slowed.map(|slowed| format!("slowed={slowed}")));
    words.extend(view.told.map(|event| format!("told={event}")));
    words.extend(view.selected.as_ref().map(|selected| format!("selected={selected}")));
    words.extend(view.range.map(|range| format!("range={}..{}", range.from.0, range.to.0)));
    let chosen = OPTIONS.iter().filter(|(_, option)| *option(&mut options));
    words.extend(chosen.map(|(name, _)| name.to_string()));
    words.extend((!options.locks.is_empty()).then(|| format!("locks={}", options.locks.print())));
    format!("{} us {}", now.at.0, words.join(" "))
}

/// Parses the first line, or returns `None` if it is invalid.
pub(super) fn read(line: &str) -> Option<(Moment, Options, View)> {
    let (at, words) = line.split_once(" us ").or_else(|| Some((line.strip_suffix(" us")?, "")))?;
    let at = at.parse().map(Time).ok()?;
    let words: Vec<&str> = words.split(' ').collect();
    let mut options = Options::default();
    for (_, option) in OPTIONS.iter().filter(|(name, _)| words.contains(name)) {
        *option(&mut options) = true;
    }
    let value_of = |name: &str| words.iter().find_map(|word| word.strip_prefix(name)?.strip_prefix('='));
    options.locks = value_of("locks").map_or_else(Locks::default, |list| Locks::read_cautiously(list).0);
    let view = View {
        seen: value_of("seen").and_then(|seen| {
            let (from, span) = seen.split_once('+')?;
            Some((from.parse().ok()?, span.parse().ok()?))
        }),
        slowed: value_of("slowed").and_then(parse_number),
        told: value_of("told").and_then(parse_number),
        selected: value_of("selected").map(String::from),
        range: value_of("range").and_then(|range| {
            let (from, to) = range.split_once("..")?;
            Some(TimeRange { from: Time(parse_number(from)?), to: Time(parse_number(to)?) })
        }),
    };
    Some((Moment { at, after: value_of("after").and_then(parse_number) }, options, view))
}

/// Formats the run's name as a further word of the first line.
pub(super) fn write_name(name: &str) -> String {
    format!(" name={}", URL_SAFE_NO_PAD.encode(name))
}

/// Returns the run's name; `None` if the first line has none.
pub(super) fn read_name(line: &str) -> Option<String> {
    let coded = line.split(' ').find_map(|word| word.strip_prefix("name="))?;
    let whole = String::from_utf8(URL_SAFE_NO_PAD.decode(coded).ok()?).ok()?;
    let name: String = whole.trim().chars().filter(|it| !it.is_control()).take(MAX_NAME_LENGTH).collect();
    (!name.is_empty()).then_some(name)
}

/// Returns the first name among a line's locks that is no lock.
pub(super) fn find_unknown_lock(line: &str) -> Option<String> {
    Locks::read_cautiously(line.split(' ').find_map(|word| word.strip_prefix("locks="))?).1
}

fn parse_number<N: FromStr>(text: &str) -> Option<N> {
    text.parse().ok()
}
