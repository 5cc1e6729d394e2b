//! The script language.
//!
//! The console, buttons, recordings, links, lessons and tests all use it. It has one statement per line, and `#` begins
//! a comment. `docs/script.md` is the reference.
//!
//! Read in this order: what errors look like ([`error`]) and what words are (`text`, `values`); the tables
//! that make the language ([`statements`], [`settings`], [`fields`]) and what they parse to ([`line`](mod@line));
//! parsing itself ([`parse`]) and printing.

pub mod cause;
mod cursor;
pub mod error;
mod measures;
pub mod problem;
mod suggest;
mod synonyms;
mod text;
mod values;

pub mod command_line;
pub mod line;
pub mod meanings;

pub mod conditions;
pub mod fields;
pub mod settings;
pub mod statements;

pub mod names;
pub mod parse;
mod print;
mod readings;
mod real;

pub mod condition;
pub mod conversion;
pub mod file;
pub mod interpreter;
pub mod run;
pub mod session;

mod known;
pub mod presets;

pub mod complete;
pub mod help;
mod mistake;
pub mod paste;
pub mod plain_text;
pub mod usage;

#[cfg(test)]
pub(crate) mod random;
#[cfg(test)]
mod tests;

pub use complete::{Completion, complete};
pub use error::Error;
pub use file::Script;
pub use help::help;
pub use known::KnownNames;
pub use line::Line;
pub use measures::{MAX_DURATION, print_span};
pub use names::Names;
pub use parse::{parse_line, parse_lines};
pub use print::fields_of;
pub use readings::values::{join_fields, quote_value};
pub use readings::{find_late_refusal, parse_typed};
pub use run::run;
pub use session::{LineRefusal, LineResult, Session};
pub use settings::resembles_setting;
pub use synonyms::{hint, synonyms};
pub use usage::usage;
pub use {parse::options::are_options_of_set, synonyms::spell_restart};
