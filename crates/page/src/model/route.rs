//! Parses an address into what it opens. The first name in the fragment decides, so a script or a table may contain any
//! text, even another address.

use percent_encoding::percent_decode_str;

use crate::examples::Example;
use crate::features::be_a_server::state::Source;
use crate::features::lecture;
use crate::features::lecture::plan;
use crate::features::lecture::state::Parcel;
use crate::features::lessons::link::{Homework, Link};
use crate::features::script::link;
use crate::features::story::situations::find_situation;
use crate::features::write_the_rule::state::read_text;
use crate::lesson::course::Files;
use crate::lesson::parcel;
use crate::model::parameters::{Parameters, trim_to_word};
use crate::recording::link::locks::Locks;
use crate::recording::link::{Link as RunLink, LinkError, has_link};
use crate::written_rule::Rule;

/// A parsed address.
#[derive(Debug, PartialEq)]
pub struct Route {
    pub target: Target,
    pub locks: Locks,
    /// A name among the locks that is no lock. `locks` then includes hints and solutions.
    pub unknown_lock: Option<String>,
}

/// What an address opens.
#[derive(Debug, PartialEq)]
pub enum Target {
    /// Nothing that the model opens: an anchor in the page, the gallery of marks, a message log, or the run in a file.
    Elsewhere,
    /// Nothing that this version knows.
    Unknown,
    Live,
    LessonList,
    DailyChallenge,
    /// The checker of result codes, with a code if the address has one.
    Verify(Option<String>),
    /// A table of logs; empty for the example.
    Logs(String),
    /// A puzzle; `None` if the address has something else than a number.
    Puzzle(Option<u32>),
    Round(Source),
    /// A rule to write, which is `None` if the address names an unknown one, and the expression that the link carries.
    Rule(Option<Rule>, Option<String>),
    /// The page *Figure 2*, with the id of the row to mark; empty for none.
    Figure2(String),
    Scenario(String),
    Situation(&'static Example),
    /// A lesson or a challenge. `homework` may be empty.
    Lesson {
        link: Link,
        homework: Homework,
    },
    Plan {
        plan: Result<u8, &'static str>,
        step: Option<Link>,
    },
    OwnLesson {
        files: Result<Files, &'static str>,
        step: Option<Link>,
    },
    Lecture(Result<Parcel, String>),
    Script {
        text: String,
        slowdown: Option<u64>,
    },
    Run(Result<Box<RunLink>, LinkError>),
}

impl Route {
    /// Parses a fragment, or a text such as a mail that contains a link to a run, a lecture or an own lesson.
    pub fn parse(text: &str) -> Route {
        if let Some(encoded) = text.strip_prefix(link::PREFIX) {
            let (text, rest) = link::split(encoded);
            let parameters = Parameters::parse(rest);
            let slowdown = parameters.values("slowed").find_map(|value| trim_to_word(value).parse().ok());
            let (locks, unknown_lock) = parameters.locks();
            return Route { target: Target::Script { text, slowdown }, locks, unknown_lock };
        }
        let parameters = Parameters::parse(text);
        let target = parse_named(text, &parameters).unwrap_or_else(|| find_link(text, &parameters));
        let (locks, unknown_lock) = match &target {
            Target::Run(Ok(run)) => (run.options.locks, RunLink::decode_unknown_lock(text)),
            _ => parameters.locks(),
        };
        Route { target, locks, unknown_lock }
    }

    /// Returns whether the address holds a whole run or a script.
    pub fn has_run(&self) -> bool {
        matches!(self.target, Target::Run(_) | Target::Script { .. })
    }
}

/// Returns the target that the fragment's first name stands for; `None` for packed links, lessons and unknown names.
fn parse_named(text: &str, parameters: &Parameters) -> Option<Target> {
    if text.is_empty() || text == "#" {
        return Some(Target::Elsewhere);
    }
    let fragment = text.strip_prefix('#')?;
    let (name, value) = parameters.first();
    let word = trim_to_word(value);
    Some(match name {
        "play" | "marks" | "log" | "attached" => Target::Elsewhere,
        "live" if word.is_empty() => Target::Live,
        "lessons" if word.is_empty() => Target::LessonList,
        "daily" if word.is_empty() => Target::DailyChallenge,
        "verify" => Target::Verify((!value.is_empty()).then(|| value.into())),
        "logs" => {
            let table = fragment.split('&').next()?.split_once('=').map_or("", |(_, table)| table);
            Target::Logs(percent_decode_str(table).decode_utf8_lossy().into())
        }
        "puzzle" if word.is_empty() => Target::Puzzle(Some(1)),
        "puzzle" => Target::Puzzle(word.parse().ok()),
        "decide" => Target::Round(Source::of_round(word)),
        "rule" if word.is_empty() => Target::Rule(Some(Rule::ALL[0]), None),
        "rule" => Target::Rule(Rule::named(word), read_text(fragment)),
        "figure-2" => Target::Figure2(word.into()),
        "case" => Target::Round(Source::of_case(word)),
        "scenario" => {
            Target::Scenario(word.split(|it: char| !it.is_ascii_alphanumeric() && it != '-').next()?.into())
        }
        "situation" => Target::Situation(find_situation(word)?),
        "plan" => Target::Plan { plan: plan::find(word), step: Link::among(parameters) },
        _ => return None,
    })
}

/// Looks for a packed link, which a mail may have wrapped or surrounded with text, and for a lesson.
fn find_link(text: &str, parameters: &Parameters) -> Target {
    if let Some(files) = parcel::decode(text) {
        return Target::OwnLesson { files, step: Link::among(parameters) };
    }
    if let Some(parcel) = lecture::link::decode(text) {
        return Target::Lecture(parcel);
    }
    if has_link(text) {
        return Target::Run(RunLink::decode(text).map(Box::new));
    }
    match Link::among(parameters) {
        Some(link) => Target::Lesson { link, homework: Homework::read(text, parameters) },
        None => Target::Unknown,
    }
}
