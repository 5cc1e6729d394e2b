//! How large a command's values and times to live may be.

use super::{MAX_LENGTH, MAX_TTL};

/// The limits that apply when a command is parsed. Keys and fields always end at [`MAX_LENGTH`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum length of a value or member, in bytes.
    pub max_value: usize,
    /// The maximum time to live, in microseconds.
    pub max_ttl: u64,
}

impl Limits {
    /// The limits of commands in scripts and at the prompt. A simulation keeps every value for rewinding.
    pub const SCRIPT: Limits = Limits { max_value: MAX_LENGTH, max_ttl: MAX_TTL };

    /// The limits of what programs send to real servers, and so of what a log may hold: 100 KiB and ten years.
    pub const REAL: Limits = Limits { max_value: 100 << 10, max_ttl: 3650 * 86_400 * 1_000_000 };
}
