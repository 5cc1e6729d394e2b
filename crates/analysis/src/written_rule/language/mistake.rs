//! What can be wrong with a rule's text.

use std::fmt;
use std::ops::Range;

use super::MAX_LENGTH;
use crate::words::language::{Phrase, Slot, phrase};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// The bytes of the text that are wrong. Empty if something is missing there.
    pub span: Range<usize>,
    pub problem: Problem,
    /// What the writer may have meant. Each can replace the span.
    pub suggestions: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Problem {
    TooLong,
    TooDeep,
    ExpectedValue,
    ExpectedOperator,
    ExpectedSymbol(&'static str),
    /// An `if` whose body does something else.
    ExpectedReturn,
    /// An `if` returns something, and nothing follows it.
    ExpectedElse,
    ExpectedCondition,
    ExpectedNumber,
    /// A comparison of different types, such as a server and a term.
    Incomparable,
    /// An operator that isn't one here, such as `=>`.
    UnknownOperator,
    /// Holds the rule's names.
    UnknownName(Vec<&'static str>),
    UnknownMember,
    /// Such as `rf.lastLogIndex`, which may be the message's or the server's.
    Whose,
    /// `peers`, which may or may not include the server itself.
    Peers,
    /// `n`, which may be the index `N` or the number of servers.
    SmallN,
    /// `// name`, which may be a division or a comment.
    Slashes,
    CountsFromZero,
    Fraction,
    /// `ceil` around anything but one division.
    Rounding,
    /// A variable with one of the rule's names.
    Redefined,
}

impl Mistake {
    pub(super) fn new(span: Range<usize>, problem: Problem) -> Mistake {
        Mistake { span, problem, suggestions: Vec::new() }
    }

    pub(super) fn suggest(mut self, text: impl Into<String>) -> Mistake {
        self.suggestions.push(text.into());
        self
    }

    /// Says what is wrong, and asks about the suggestions.
    pub fn phrase(&self) -> Phrase {
        let problem = self.problem.phrase();
        match &self.suggestions[..] {
            [] => problem,
            [one] => phrase!("written.mistake.meant", problem = problem, one = one),
            [one, other, ..] => {
                phrase!("written.mistake.meant_either", problem = problem, one = one, other = other)
            }
        }
    }
}

impl Problem {
    fn phrase(&self) -> Phrase {
        match self {
            Problem::TooLong => phrase!("written.mistake.long", max = MAX_LENGTH),
            Problem::TooDeep => phrase!("written.mistake.deep"),
            Problem::ExpectedValue => phrase!("written.mistake.value"),
            Problem::ExpectedOperator => phrase!("written.mistake.operator"),
            Problem::ExpectedSymbol(symbol) => phrase!("written.mistake.symbol", symbol = *symbol),
            Problem::ExpectedReturn => phrase!("written.mistake.return"),
            Problem::ExpectedElse => phrase!("written.mistake.else"),
            Problem::ExpectedCondition => phrase!("written.mistake.condition"),
            Problem::ExpectedNumber => phrase!("written.mistake.number"),
            Problem::Incomparable => phrase!("written.mistake.incomparable"),
            Problem::UnknownOperator => phrase!("written.mistake.unknown_operator"),
            Problem::UnknownName(names) => phrase!("written.mistake.name", names = Slot::list(names)),
            Problem::UnknownMember => phrase!("written.mistake.member"),
            Problem::Whose => phrase!("written.mistake.whose"),
            Problem::Peers => phrase!("written.mistake.peers"),
            Problem::SmallN => phrase!("written.mistake.n"),
            Problem::Slashes => phrase!("written.mistake.slashes"),
            Problem::CountsFromZero => phrase!("written.mistake.from_zero"),
            Problem::Fraction => phrase!("written.mistake.fraction"),
            Problem::Rounding => phrase!("written.mistake.rounding"),
            Problem::Redefined => phrase!("written.mistake.redefined"),
        }
    }
}

impl fmt::Display for Mistake {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.phrase().fmt(f)
    }
}

impl std::error::Error for Mistake {}
