//! The table of settings, used by the parser, help, completion and the reference.

use std::fmt;

use super::cause::{Cause, Vocabulary};
use super::error::Error;
use super::measures::{self, MAX_DURATION, print_range, print_share, print_span};
use super::problem::Problem;
use super::suggest;
use super::text::Word;
use super::values;
use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes, Membership};
use crate::sim::settings::{Reads, Setting, Settings, Share};
use crate::words::language::{phrase, translate_row};

/// One setting.
#[derive(Clone, Copy, Debug)]
pub struct SettingInfo {
    /// Its name in `set NAME=VALUE`.
    pub name: &'static str,
    /// The value a run begins with.
    pub default: &'static str,
    /// What it does, in one sentence.
    pub summary: &'static str,
    /// Whether `link` can set it for a single link.
    pub of_link: bool,
    values: ValueKind,
}

/// The type and bounds of a setting, with its constructor.
#[derive(Clone, Copy, Debug)]
enum ValueKind {
    Switch(fn(bool) -> Setting),
    Span(Micros, fn(Micros) -> Setting),
    Range(Micros, fn(Micros, Micros) -> Setting),
    Share(Share, fn(Share) -> Setting),
    Count(u64, u64, fn(u64) -> Setting),
    Choice(&'static [(&'static str, Setting)]),
}

const MIN_TIMEOUT: Micros = Micros::millis(1);
const ZERO: Micros = Micros(0);
const HUNDRED_PERCENT: Share = Share(1_000_000);
const READS: &[(&str, Setting)] = &[
    ("index", Setting::Reads(Reads::Index)),
    ("lease", Setting::Reads(Reads::Lease)),
    ("log", Setting::Reads(Reads::Log)),
    ("local", Setting::Reads(Reads::Local)),
];
const MEMBERSHIP: &[(&str, Setting)] =
    &[("single", Setting::Membership(Membership::Single)), ("joint", Setting::Membership(Membership::Joint))];
const CHANGES: &[(&str, Setting)] =
    &[("careful", Setting::Changes(Changes::Careful)), ("book", Setting::Changes(Changes::Book))];
const BACK_UP: &[(&str, Setting)] =
    &[("term", Setting::BackUp(BackUp::Term)), ("entry", Setting::BackUp(BackUp::Entry))];

/// Every setting, in reading order.
pub const SETTINGS: &[SettingInfo] = {
    use ValueKind::{Choice, Count, Range, Share as Percent, Span, Switch};
    &[
        row(
            "election-timeout",
            "150..300ms",
            Range(MIN_TIMEOUT, Setting::ElectionTimeout),
            "Each election timeout is drawn from this range.",
        ),
        row(
            "heartbeat",
            "50ms",
            Span(MIN_TIMEOUT, Setting::Heartbeat),
            "How long a leader waits between two heartbeats.",
        ),
        link_row(
            "latency",
            "10..15ms",
            Range(ZERO, Setting::Latency),
            "How long a message travels, each way.",
        ),
        link_row("loss", "0%", Percent(HUNDRED_PERCENT, Setting::Loss), "The chance that a message is lost."),
        link_row(
            "duplicate",
            "0%",
            Percent(HUNDRED_PERCENT, Setting::Duplicate),
            "The chance that a message arrives twice.",
        ),
        row(
            "fsync",
            "1..3ms",
            Range(ZERO, Setting::Fsync),
            "How long a write takes; with 0ms it is done at once. A server with a slow disk keeps its own time.",
        ),
        row(
            "clock-drift",
            "0%",
            Percent(Share(500_000), Setting::ClockDrift),
            "How far each clock may run fast or slow; leases allow for it.",
        ),
        row("timers", "on", Switch(Setting::Timers), "The timers of servers and clients fire by themselves."),
        row("prevote", "off", Switch(Setting::Prevote), "Ask before an election whether it could be won."),
        row(
            "stickiness",
            "off",
            Switch(Setting::Stickiness),
            "Refuse votes and pre-votes after recently hearing from a leader.",
        ),
        row(
            "checkquorum",
            "off",
            Switch(Setting::Checkquorum),
            "A leader that hears no majority for an election timeout steps down.",
        ),
        row(
            "reads",
            "index",
            Choice(READS),
            "How reads are served; lease needs stickiness=on, local may be stale.",
        ),
        row("sessions", "on", Switch(Setting::Sessions), "A command that arrives twice is applied once."),
        row(
            "membership",
            "single",
            Choice(MEMBERSHIP),
            "Change one voter at a time, or any set through a joint configuration.",
        ),
        row(
            "changes",
            "careful",
            Choice(CHANGES),
            "With careful, a leader waits for a majority of the new voters, and takes back a change that can't finish. \
             With book it does neither, as in the dissertation.",
        ),
        row(
            "early-send",
            "off",
            Switch(Setting::EarlySend),
            "A leader sends new entries while it is still writing them to its own disk.",
        ),
        row("noop", "on", Switch(Setting::Noop), "A new leader begins its term with an empty entry."),
        row(
            "snapshot-every",
            "0",
            Count(0, 1_000_000, Setting::SnapshotEvery),
            "Number of entries between snapshots; 0 means never. A leader still sends old entries to followers that lag a little.",
        ),
        row(
            "snapshot-chunk",
            "0",
            Count(0, 1 << 20, Setting::SnapshotChunk),
            "Maximum bytes of a snapshot per message; 0 means no limit.",
        ),
        row("max-batch", "16", Count(1, 10_000, Setting::MaxBatch), "Maximum number of entries per message."),
        row(
            "max-inflight",
            "1",
            Count(1, 10_000, Setting::MaxInflight),
            "Maximum number of unanswered messages with entries per follower. More than 1 is pipelining. \
                  After a rejection it is 1 until the follower accepts one.",
        ),
        row(
            "client-timeout",
            "500ms",
            Span(MIN_TIMEOUT, Setting::ClientTimeout),
            "How long a client waits before it asks the next server.",
        ),
        row(
            "max-uncommitted",
            "1000",
            Count(1, 1_000_000, Setting::MaxUncommitted),
            "Maximum number of uncommitted entries of the leader's term. Above it, clients get BUSY.",
        ),
        row(
            "session-timeout",
            "0ms",
            Span(ZERO, Setting::SessionTimeout),
            "How long an idle session is kept, in log time; 0ms means forever.",
        ),
        row(
            "revisions",
            "1000",
            Count(0, 1_000_000, Setting::Revisions),
            "How many old revisions of the store are kept.",
        ),
        row(
            "back-up",
            "term",
            Choice(BACK_UP),
            "After a refusal, nextIndex goes back past a whole term, or by one entry as in Figure 2.",
        ),
        row(
            "quick-retry",
            "off",
            Switch(Setting::QuickRetry),
            "A client that is refused and learns of no leader asks the next server after 20ms, not after its timeout.",
        ),
        row(
            "expiry",
            "on",
            Switch(Setting::Expiry),
            "The leader appends an entry when a key's time is up, and serves TTL through the log.",
        ),
    ]
};

const fn row(
    name: &'static str,
    default: &'static str,
    values: ValueKind,
    summary: &'static str,
) -> SettingInfo {
    SettingInfo { name, default, summary, of_link: false, values }
}

const fn link_row(
    name: &'static str,
    default: &'static str,
    values: ValueKind,
    summary: &'static str,
) -> SettingInfo {
    SettingInfo { of_link: true, ..row(name, default, values, summary) }
}

impl SettingInfo {
    /// Returns the summary in the current language.
    pub fn describe(&self) -> &'static str {
        translate_row(&format!("setting.{}", self.name), self.summary)
    }

    /// Returns what the current language calls a setting. In English, that is the name to type.
    pub fn translate_name(name: &'static str) -> &'static str {
        translate_row(&format!("setting.{name}.name"), name)
    }

    /// Finds a setting by name, ignoring case and dashes.
    pub fn named(name: &str) -> Option<&'static SettingInfo> {
        fn plain(name: &str) -> impl Iterator<Item = u8> {
            name.bytes().filter(|byte| !b"-_".contains(byte)).map(|byte| byte.to_ascii_lowercase())
        }
        let exact = SETTINGS.iter().find(|info| info.name.eq_ignore_ascii_case(name));
        exact.or_else(|| SETTINGS.iter().find(|info| plain(info.name).eq(plain(name))))
    }

    /// Finds a setting by name, or else by prefix.
    pub(super) fn find_by_prefix(name: &str) -> Option<&'static SettingInfo> {
        let begins = |info: &&SettingInfo| info.name.starts_with(&name.to_ascii_lowercase());
        SettingInfo::named(name).or_else(|| SETTINGS.iter().filter(|_| !name.is_empty()).find(begins))
    }

    /// Returns the values that are allowed.
    pub fn allowed(&self) -> String {
        let range = |low: String, high: String| phrase!("dials.range", low = low, high = high).to_string();
        match self.values {
            ValueKind::Switch(_) => "on, off".into(),
            ValueKind::Span(least, _) => range(print_span(least), print_span(MAX_DURATION)),
            ValueKind::Range(least, _) => {
                phrase!("dials.or_range", range = range(print_span(least), print_span(MAX_DURATION)))
                    .to_string()
            }
            ValueKind::Share(most, _) => range("0%".into(), print_share(most)),
            ValueKind::Count(least, most, _) => range(least.to_string(), most.to_string()),
            ValueKind::Choice(choices) => {
                choices.iter().map(|(name, _)| *name).collect::<Vec<_>>().join(", ")
            }
        }
    }

    /// Returns the values for completion: the choices, or the default.
    pub fn offers(&self) -> Vec<&'static str> {
        match self.values {
            ValueKind::Switch(_) => vec!["on", "off"],
            ValueKind::Choice(choices) => choices.iter().map(|(name, _)| *name).collect(),
            _ => vec![self.default],
        }
    }

    /// Returns every value of a switch or a choice. Empty for a number.
    pub fn choices(&self) -> Vec<Setting> {
        match self.values {
            ValueKind::Switch(make) => vec![make(false), make(true)],
            ValueKind::Choice(choices) => choices.iter().map(|(_, setting)| *setting).collect(),
            ValueKind::Span(..) | ValueKind::Range(..) | ValueKind::Share(..) | ValueKind::Count(..) => {
                Vec::new()
            }
        }
    }

    /// Builds the setting from microseconds, parts per million or a count. Only a range uses `high`.
    /// Returns `None` if the value is out of bounds or the setting is not a number.
    pub fn with_bounds(&self, low: u64, high: u64) -> Option<Setting> {
        let within = |min: u64, max: u64| min <= low && low <= high && high <= max;
        match self.values {
            ValueKind::Span(min, make) => within(min.0, MAX_DURATION.0).then(|| make(Micros(low))),
            ValueKind::Range(min, make) => {
                within(min.0, MAX_DURATION.0).then(|| make(Micros(low), Micros(high)))
            }
            ValueKind::Share(max, make) => within(0, max.0.into()).then(|| make(Share(low as u32))),
            ValueKind::Count(min, max, make) => within(min, max).then(|| make(low)),
            ValueKind::Switch(_) | ValueKind::Choice(_) => None,
        }
    }

    fn read(&self, value: &Word) -> Result<Setting, Error> {
        match self.values {
            ValueKind::Switch(make) => match () {
                () if ["on", "true", "yes", "1"].iter().any(|on| value.is(on)) => Ok(make(true)),
                () if ["off", "false", "no", "0"].iter().any(|off| value.is(off)) => Ok(make(false)),
                () => Err(value.error("not on or off")),
            },
            ValueKind::Span(least, make) => measures::duration(value, least, MAX_DURATION).map(make),
            ValueKind::Range(least, make) => {
                measures::range(value, least, MAX_DURATION).map(|(low, high)| make(low, high))
            }
            ValueKind::Share(most, make) => measures::parse_percentage(value, Share(0), most).map(make),
            ValueKind::Count(least, most, make) => values::number(value, least, most).map(make),
            ValueKind::Choice(choices) => {
                let found = choices.iter().find(|(name, _)| value.is(name));
                found.map(|(_, setting)| *setting).ok_or_else(|| value.error("no such choice"))
            }
        }
    }
}

/// Parses `NAME=VALUE`, for a link or for the whole run.
pub(super) fn setting(word: &Word, of_link: bool) -> Result<Setting, Error> {
    let known = || SETTINGS.iter().filter(|info| info.of_link || !of_link).map(|info| info.name);
    let Some((name, value)) = word.split_once(b'=') else {
        return Err(word.instead_of("NAME=VALUE"));
    };
    let info =
        name.unquoted_text().and_then(|n| SettingInfo::named(&n)).filter(|info| info.of_link || !of_link);
    let info = info.ok_or_else(|| {
        let all = known().collect::<Vec<_>>();
        let error = match of_link {
            true => suggest::unknown(&name, Vocabulary::Other, "a link has no setting", &all),
            false => {
                let command = format!(
                    "did you mean `SET {} {}`? For a setting, see `help settings`",
                    name.name(),
                    value.name()
                );
                suggest::unknown_or_advise(&name, Vocabulary::Setting, "unknown setting", &all, &command)
            }
        };
        error.of_content()
    })?;
    info.read(&value).map_err(|error| {
        let guess = if let Problem::Found { guess, .. } = &*error.problem { guess.as_str() } else { "" };
        let message = format!("{} takes {}, found {}{guess}", info.name, info.allowed(), value.name());
        error.with_problem(message).caused_by(Cause::WrongValue { setting: info.name }).of_content()
    })
}

/// Returns the settings that differ from their defaults.
pub fn changed_settings(settings: &Settings) -> Vec<Setting> {
    let (all, usual) = (all(settings), all(&Settings::default()));
    all.into_iter().zip(usual).filter(|(is, usual)| is != usual).map(|(is, _)| is).collect()
}

/// Returns every setting with its value, in the order of the table.
pub fn all(settings: &Settings) -> [Setting; SETTINGS.len()] {
    let Settings { server, link, .. } = settings;
    [
        Setting::ElectionTimeout(server.election_timeout.0, server.election_timeout.1),
        Setting::Heartbeat(server.heartbeat),
        Setting::Latency(link.latency.0, link.latency.1),
        Setting::Loss(link.loss),
        Setting::Duplicate(link.duplicate),
        Setting::Fsync(settings.fsync.0, settings.fsync.1),
        Setting::ClockDrift(Share(server.clock_drift)),
        Setting::Timers(settings.timers),
        Setting::Prevote(server.prevote),
        Setting::Stickiness(server.stickiness),
        Setting::Checkquorum(server.checkquorum),
        Setting::Reads(settings.reads),
        Setting::Sessions(settings.sessions),
        Setting::Membership(server.membership),
        Setting::Changes(server.changes),
        Setting::EarlySend(server.early_send),
        Setting::Noop(server.noop),
        Setting::SnapshotEvery(settings.snapshot_every),
        Setting::SnapshotChunk(server.snapshot_chunk),
        Setting::MaxBatch(server.max_batch),
        Setting::MaxInflight(server.max_inflight),
        Setting::ClientTimeout(settings.client_timeout),
        Setting::MaxUncommitted(server.max_uncommitted),
        Setting::SessionTimeout(settings.session_timeout),
        Setting::Revisions(settings.revisions),
        Setting::BackUp(server.back_up),
        Setting::QuickRetry(settings.quick_retry),
        Setting::Expiry(settings.expiry),
    ]
}

impl fmt::Display for Setting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, value) = name_and_value(*self);
        write!(f, "{name}={value}")
    }
}

/// Returns the name and the value as a script writes them.
pub fn name_and_value(setting: Setting) -> (&'static str, String) {
    match setting {
        Setting::ElectionTimeout(low, high) => ("election-timeout", print_range(low, high)),
        Setting::Heartbeat(span) => ("heartbeat", print_span(span)),
        Setting::Latency(low, high) => ("latency", print_range(low, high)),
        Setting::Loss(share) => ("loss", print_share(share)),
        Setting::Duplicate(share) => ("duplicate", print_share(share)),
        Setting::Fsync(low, high) => ("fsync", print_range(low, high)),
        Setting::ClockDrift(share) => ("clock-drift", print_share(share)),
        Setting::Timers(on) => ("timers", on_or_off(on)),
        Setting::Prevote(on) => ("prevote", on_or_off(on)),
        Setting::Stickiness(on) => ("stickiness", on_or_off(on)),
        Setting::Checkquorum(on) => ("checkquorum", on_or_off(on)),
        Setting::Reads(_) => ("reads", choice_name(READS, setting)),
        Setting::Sessions(on) => ("sessions", on_or_off(on)),
        Setting::Membership(_) => ("membership", choice_name(MEMBERSHIP, setting)),
        Setting::Changes(_) => ("changes", choice_name(CHANGES, setting)),
        Setting::BackUp(_) => ("back-up", choice_name(BACK_UP, setting)),
        Setting::QuickRetry(on) => ("quick-retry", on_or_off(on)),
        Setting::Expiry(on) => ("expiry", on_or_off(on)),
        Setting::EarlySend(on) => ("early-send", on_or_off(on)),
        Setting::Noop(on) => ("noop", on_or_off(on)),
        Setting::SnapshotEvery(count) => ("snapshot-every", count.to_string()),
        Setting::SnapshotChunk(bytes) => ("snapshot-chunk", bytes.to_string()),
        Setting::MaxBatch(count) => ("max-batch", count.to_string()),
        Setting::MaxInflight(count) => ("max-inflight", count.to_string()),
        Setting::ClientTimeout(span) => ("client-timeout", print_span(span)),
        Setting::MaxUncommitted(count) => ("max-uncommitted", count.to_string()),
        Setting::SessionTimeout(span) => ("session-timeout", print_span(span)),
        Setting::Revisions(count) => ("revisions", count.to_string()),
    }
}

fn on_or_off(on: bool) -> String {
    if on { "on" } else { "off" }.into()
}

fn choice_name(choices: &[(&str, Setting)], setting: Setting) -> String {
    let found = choices.iter().find(|(_, other)| *other == setting);
    found.map_or_else(String::new, |(name, _)| (*name).into())
}

/// Returns the setting that a word names, perhaps with a slip; `None` if it is more likely a key.
pub fn resembles_setting(word: &str) -> Option<&'static str> {
    /// Shorter words, such as `lost`, are too often close to a setting by chance.
    const MIN_MISSPELT_LETTERS: usize = 5;
    let names: Vec<&str> = SETTINGS.iter().map(|info| info.name).collect();
    let misspelt = || suggest::nearest(word, &names).filter(|_| word.len() >= MIN_MISSPELT_LETTERS);
    SettingInfo::named(word).map(|info| info.name).or_else(misspelt)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::script::text::words;

    fn parse(text: &str) -> Result<Setting, Error> {
        setting(&words(text).unwrap()[0], false)
    }

    #[test]
    fn documented_defaults_match_the_real_ones() {
        for info in SETTINGS {
            let text = format!("{}={}", info.name, info.default);
            let setting = parse(&text).unwrap();
            assert_eq!(setting.to_string(), text);
            let mut settings = Settings::default();
            settings.set(setting).unwrap();
            assert_eq!(settings, Settings::default(), "{text}");
            assert!(all(&settings).contains(&setting), "{text}");
            for value in info.offers() {
                let offered = format!("{}={value}", info.name);
                assert_eq!(parse(&offered).unwrap().to_string(), offered);
            }
        }
    }

    #[test]
    fn a_wrong_value_is_refused_with_what_is_allowed() {
        let check = |text: &str, message: &str| assert_eq!(parse(text).unwrap_err().message(), message);
        check("loss=200%", "loss takes 0% to 100%, found \"200%\"");
        check("timers=maybe", "timers takes on, off, found maybe");
        check("max-batch=0", "max-batch takes 1 to 10000, found 0");
        check("heartbeat=50", "heartbeat takes 1ms to 3600s, found 50 (50ms?)");
        check("reads=", "reads takes index, lease, log, local, found \"\"");
        check("latencey=1ms", "unknown setting latencey; did you mean latency?");
    }
}
