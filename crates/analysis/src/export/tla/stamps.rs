//! Prefixes each trace line with a level and a timestamp, as etcd does.
//!
//! etcd's `tla/validate.sh` sorts the lines by what follows their second colon. That is the timestamp, so each is greater than
//! the one before it, and all have the same length.

use serde_json::Value;

use crate::raft::Time;

/// The Unix time at which the run starts, in seconds.
const START_UNIX_SECONDS: u64 = 1_000_000_000;

/// Gives each line its timestamp.
#[derive(Clone, Debug, Default)]
pub struct Stamps {
    latest: Time,
    /// Number of lines in the current microsecond.
    count: u32,
}

impl Stamps {
    /// Formats a record as a line. The timestamp ends with a counter that orders lines within one microsecond.
    pub fn line(&mut self, at: Time, record: &Value) -> String {
        self.count = if at == self.latest { self.count + 1 } else { 0 };
        self.latest = at;
        let (seconds, micros) = (START_UNIX_SECONDS + at.0 / 1_000_000, at.0 % 1_000_000);
        let record = record.to_string();
        let fields = record.strip_prefix('{').unwrap_or(&record);
        format!(
            "{{\"level\":\"debug\",\"ts\":{seconds}.{micros:06}{:07},\"msg\":\"trace\",{fields}",
            self.count
        )
    }
}
