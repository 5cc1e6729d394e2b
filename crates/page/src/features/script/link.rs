//! Reads `#script=…`: a script written by hand in the page's address, which plays from its beginning.

use percent_encoding::percent_decode_str;

use crate::model::parameters::skip_entity;
use crate::raft::Time;
use crate::recording::Recording;
use crate::script::Script;
use crate::script::file::ScriptErrors;
use crate::script::run::{NoObserver, Report, run_case_within};
use crate::words::language::phrase;

pub(crate) const PREFIX: &str = "#script=";
/// The script is run before anything is shown, so its length and its work are limited.
pub(crate) const MAX_SCRIPT_BYTES: usize = 64 << 10;
const MAX_EVENTS: u64 = 100_000;
/// The number of wrong lines that are named, as on the command line.
const MAX_NAMED_LINES: usize = 20;
/// Unless the link says otherwise, a script is slowed down so that it takes about this many real microseconds.
const PLAYING_TIME: u64 = 15_000_000;
/// The beginnings of the parameters that may follow a script: our own, and those that trackers add.
const PARAMETERS: [&str; 5] = ["slowed=", "locks=", "utm_", "fbclid=", "gclid="];

/// A script that is ready to play.
pub struct ScriptLink {
    pub recording: Recording,
    pub end: Time,
    /// The slow-motion factor that it asks for.
    pub slowdown: u64,
    /// The statements that were refused and the expectations that failed; `None` if all went well.
    pub warning: Option<String>,
}

/// Splits what follows [`PREFIX`] into the decoded script and its parameters.
///
/// Browsers don't encode a typed `&`. So it belongs to the script, unless one of [`PARAMETERS`] follows outside quotes.
pub(crate) fn split(encoded: &str) -> (String, &str) {
    let mut pieces = encoded.split('&');
    let first = pieces.next().unwrap_or_default();
    let mut script = percent_decode_str(first).decode_utf8_lossy().into_owned();
    let mut quotes = Quotes::default().after(&script);
    let mut end = first.len();
    for piece in pieces {
        if !quotes.is_open() && PARAMETERS.iter().any(|name| skip_entity(piece).starts_with(name)) {
            break;
        }
        let text = format!("&{}", percent_decode_str(piece).decode_utf8_lossy());
        quotes = quotes.after(&text);
        script += &text;
        end += 1 + piece.len();
    }
    (script, &encoded[end..])
}

/// Whether a position in a script is within double quotes.
#[derive(Clone, Copy, Default, PartialEq)]
enum Quotes {
    #[default]
    Outside,
    Inside,
    AfterBackslash,
    InComment,
}

impl Quotes {
    fn after(self, text: &str) -> Quotes {
        text.chars().fold(self, |state, letter| match (state, letter) {
            (_, '\n') | (Quotes::Inside, '"') => Quotes::Outside,
            (Quotes::Outside, '"') | (Quotes::AfterBackslash, _) => Quotes::Inside,
            (Quotes::Outside, '#') => Quotes::InComment,
            (Quotes::Inside, '\\') => Quotes::AfterBackslash,
            (Quotes::Outside | Quotes::Inside | Quotes::InComment, _) => state,
        })
    }

    fn is_open(self) -> bool {
        matches!(self, Quotes::Inside | Quotes::AfterBackslash)
    }
}

/// Runs a script, and returns its recording or why it can't be played.
pub(crate) fn record(text: &str, slowdown: Option<u64>) -> Result<ScriptLink, String> {
    if text.len() > MAX_SCRIPT_BYTES {
        return Err(phrase!("link.script.long", n = MAX_SCRIPT_BYTES >> 10).to_string());
    }
    let script = Script::parse(text).map_err(|all| describe_errors(&all))?;
    let case = script.cases.last().ok_or_else(|| phrase!("link.script.none").text())?;
    let mut report = Report::default();
    let (session, acts) =
        run_case_within(&script, case, &mut report, &mut NoObserver, MAX_EVENTS).map_err(|line| {
            phrase!("link.script.busy", line = line.to_string(), n = MAX_EVENTS.to_string()).to_string()
        })?;
    let (recording, end) = Recording::of_session(&session, &acts)
        .map_err(|why| phrase!("link.script.refused", why = why).to_string())?;
    let slowdown = slowdown.unwrap_or_else(|| (PLAYING_TIME / end.0.max(1)).clamp(10, 100));
    let failures =
        Vec::from_iter(report.failures.into_iter().map(|it| (it.error.line, it.error.problem.to_string())));
    let warning = describe_wrong_lines(&failures);
    Ok(ScriptLink { recording, end, slowdown, warning })
}

/// Names all lines of a script that can't be read.
pub fn describe_errors(all: &ScriptErrors) -> String {
    let lines = Vec::from_iter(all.errors.iter().map(|(error, text)| (error.line, error.describe(text))));
    describe_wrong_lines(&lines).unwrap_or_default()
}

/// Lists the numbers of a script's lines with what is wrong there, one on each line; `None` if there are none.
pub(crate) fn describe_wrong_lines(lines: &[(usize, String)]) -> Option<String> {
    let mut rows = Vec::new();
    for (number, message) in lines.iter().take(MAX_NAMED_LINES) {
        // Without the line beside it, the parser's example would look like a quotation.
        let message = message.replace(": `", &format!("{} `", phrase!("link.script.example")));
        rows.push(phrase!("link.script.line", n = *number, why = message.replace("?.", "?")).to_string());
    }
    if lines.len() > MAX_NAMED_LINES {
        rows.push(phrase!("link.script.more", n = lines.len() - MAX_NAMED_LINES).to_string());
    }
    (!rows.is_empty()).then(|| rows.join("\n"))
}
