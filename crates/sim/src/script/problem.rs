//! What can be wrong with a line, and the sentence for each problem.
//!
//! The common problems have a phrase. The others have only an English text, and `mistake.rs` describes them
//! in other languages by their [`Cause`](super::cause::Cause).

use std::fmt;

use super::measures::{print_share, print_span};
use crate::raft::{Micros, ServerId};
use crate::sim::settings::Share;
use crate::sim::setup::MAX_SERVERS;
use crate::sim::statement::{ClientId, Party};
use crate::store::CommandProblem;
use crate::words::language::{Phrase, phrase, verbatim};

/// The length of the longest reading that an error's message repeats. A part of a reading would store something else.
pub(super) const MAX_OFFER_LETTERS: usize = 400;

/// What is wrong with a line. Each `word` is the word at fault, as messages print it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    /// The line ends too early.
    Missing {
        what: Expected,
        usage: &'static str,
    },
    /// Something else was expected. `guess` is empty, or says what may have been meant: ` (5ms?)`.
    Found {
        what: Expected,
        word: String,
        guess: String,
    },
    Unexpected {
        word: String,
        usage: &'static str,
    },
    /// Another problem, followed by the usage of its statement.
    WithUsage(Box<Problem>, &'static str),
    /// `meant` is `None` if no known statement is close.
    UnknownStatement {
        word: String,
        meant: Option<&'static str>,
    },
    /// The word is another name for the statement that is written as `usage`.
    Synonym {
        word: String,
        usage: String,
    },
    /// `known` lists the cluster's servers.
    UnknownServer {
        server: ServerId,
        known: String,
    },
    ServerOutOfRange,
    NamedTwice(ServerId),
    /// Both ends of a link are this server or client.
    SameEnds(Party),
    EmptyGroup,
    EmptyLastGroup,
    OpenQuote,
    ClientWithoutColon(ClientId),
    ClientWithoutCommand,
    /// `pause` names a client.
    PausedClient,
    /// `KEYS` has a pattern that is more than a prefix.
    KeysPattern,
    /// The word is an option for reads, but `command` writes.
    OnlyForReads {
        word: String,
        command: &'static str,
    },
    /// The word is a command of Redis that the store lacks.
    UnsupportedCommand {
        word: String,
        closest: &'static str,
    },
    /// The word is a command with which other stores release a lock. `key` and `owner` are printed as arguments.
    ForeignLock {
        word: String,
        key: String,
        owner: String,
    },
    /// The value of a `SET` has spaces. `corrected` is its key and its value in quotes.
    UnquotedValue {
        word: String,
        corrected: String,
    },
    /// The store's parser has refused a command.
    Command(CommandProblem),
    /// The line has two plausible readings, which the phrase offers.
    TwoReadings(Phrase),
    /// Anything else, in English.
    Other(String),
}

/// What the parser expects at a place in a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Expected {
    Server,
    ServerName,
    Party,
    PartyName,
    Link,
    Arrow,
    Group,
    Rule,
    Duration,
    DurationOrUntil,
    DiskTime,
    DurationBetween(Micros, Micros),
    NumberBetween(u64, u64),
    /// Only in English.
    PercentageBetween(Share, Share),
    /// Anything else, in English.
    Other(&'static str),
}

impl Problem {
    /// Returns the sentence. Parts of it are English in every language unless [`Problem::is_translatable`].
    pub fn phrase(&self) -> Phrase {
        match self {
            Self::Missing { what, usage } => {
                phrase!("message.expected", what = what.phrase(), usage = *usage)
            }
            Self::Found { what, word, guess } => {
                phrase!("message.expected_found", what = what.phrase(), word = format!("{word}{guess}"))
            }
            Self::Unexpected { word, usage } => phrase!("message.unexpected", word = word, usage = *usage),
            Self::WithUsage(problem, usage) => match &**problem {
                Self::Found { what, word, guess } => {
                    let word = format!("{word}{guess}");
                    phrase!("message.expected_found_usage", what = what.phrase(), word = word, usage = *usage)
                }
                other => phrase!("mistake.with_usage", why = other.phrase(), usage = *usage),
            },
            Self::UnknownStatement { word, meant: Some(meant) } => {
                phrase!("message.did_mean", why = phrase!("message.unknown_word", w = word), word = *meant)
            }
            Self::UnknownStatement { word, meant: None } => phrase!("message.unknown_statement", word = word),
            Self::Synonym { word, usage } => phrase!("message.statement_is", word = word, usage = usage),
            Self::UnknownServer { server, known } => {
                phrase!("message.unknown_server", s = *server, list = known)
            }
            Self::ServerOutOfRange => phrase!("message.servers_are", n = u32::from(MAX_SERVERS)),
            Self::NamedTwice(server) => phrase!("message.named_twice", s = *server),
            Self::SameEnds(party) => phrase!("message.link_has", s = *party),
            Self::EmptyGroup => phrase!("message.group_empty"),
            Self::EmptyLastGroup => phrase!("message.next_group_empty"),
            Self::OpenQuote => phrase!("message.open_quote"),
            Self::ClientWithoutColon(client) => phrase!("message.put_colon", c = *client),
            Self::ClientWithoutCommand => phrase!("message.expected_command"),
            Self::PausedClient => phrase!("mistake.paused_client"),
            Self::KeysPattern => phrase!("message.keys_prefix"),
            Self::OnlyForReads { word, command } => phrase!("message.for_reads", w = word, c = *command),
            Self::UnsupportedCommand { word, closest } => {
                phrase!("message.store_has", word = word, usage = *closest)
            }
            Self::ForeignLock { word, key, owner } => phrase!(
                "mistake.foreign_lock",
                word = word,
                release = format!("DELEX {key} IFEQ {owner}"),
                renew = format!("SET {key} {owner} IFEQ {owner} TTL 30s")
            ),
            Self::UnquotedValue { word, corrected } => {
                phrase!("message.set_ends", word = word, usage = corrected)
            }
            Self::Command(problem) => problem.phrase().map_or_else(verbatim, Phrase::from),
            Self::TwoReadings(phrase) => phrase.clone(),
            Self::Other(english) => verbatim(english),
        }
    }

    /// Returns whether every part of the sentence has a phrase.
    pub fn is_translatable(&self) -> bool {
        if let Self::WithUsage(problem, _) = self {
            return problem.is_translatable();
        }
        !matches!(
            self,
            Self::Other(_)
                | Self::Command(CommandProblem::Other(_))
                | Self::Missing { what: Expected::Other(_), .. }
                | Self::Found { what: Expected::Other(_) | Expected::PercentageBetween(..), .. }
        )
    }
}

impl Expected {
    fn phrase(self) -> Phrase {
        match self {
            Self::Server => phrase!("message.server"),
            Self::ServerName => phrase!("message.server_such"),
            Self::Party => phrase!("message.server_or_client"),
            Self::PartyName => phrase!("message.server_such_s1"),
            Self::Link => phrase!("message.two_ends"),
            Self::Arrow => phrase!("message.arrow"),
            Self::Group => phrase!("message.group_servers"),
            Self::Rule => phrase!("message.a_rule"),
            Self::Duration => phrase!("message.duration"),
            Self::DurationOrUntil => phrase!("message.duration_until"),
            Self::DiskTime => phrase!("message.disk_time"),
            Self::DurationBetween(min, max) => {
                phrase!("message.duration_range", a = print_span(min), b = print_span(max))
            }
            Self::NumberBetween(min, max) => phrase!("message.number_range", a = min, b = max),
            Self::PercentageBetween(min, max) => {
                verbatim(&format!("a percentage from {} to {}", print_share(min), print_share(max)))
            }
            Self::Other(english) => verbatim(english),
        }
    }
}

/// Prints the problem in the current language, as far as it has phrases.
impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}

impl From<String> for Problem {
    fn from(english: String) -> Problem {
        Problem::Other(english)
    }
}

impl From<&str> for Problem {
    fn from(english: &str) -> Problem {
        Problem::Other(english.into())
    }
}

impl From<&'static str> for Expected {
    fn from(english: &'static str) -> Expected {
        Expected::Other(english)
    }
}
