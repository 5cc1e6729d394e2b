//! The forms in which the page stores things: in the browser's storage, a tab, the browser's history, a file or a link.
//!
//! The names of these fields and variants are in visitors' browsers, so none may change. A new field needs a default, and
//! any other change a new version. The same holds for the `Source`s in a list of marks. All other types can change freely.
//! `model/conversions.rs` converts between the two.

pub mod backup;
pub mod bookmark;
pub mod comparison;
pub mod exercises;
pub mod lecture;
pub mod marks;
pub mod tab;

/// The hash of a saved text.
pub type TextHash = u64;
