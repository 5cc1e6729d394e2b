//! Chooses the little data that has room at the end of each row. A key on which the servers differ comes first.

use crate::diagram::labels::width_of;
use crate::raft::ServerId;
use crate::store::{Bytes, shown};
use crate::story::data::{Data, DataLine};
use crate::words::language::phrase;

/// The number of characters of a key or a value, in any width.
const MAX_LETTERS: usize = 48;

/// The keys that every row shows.
pub(super) struct DataColumn<'a> {
    data: &'a Data,
    width: i32,
    keys: Vec<&'a Bytes>,
    /// Whether the only key is written above the rows, because it has no room in them.
    has_heading: bool,
}

impl<'a> DataColumn<'a> {
    /// Chooses up to `count` keys for a width in pixels.
    pub fn of(data: &'a Data, width: i32, count: usize) -> DataColumn<'a> {
        let fits = |key: &&Bytes| lines_of(data, key).filter_map(print).all(|it| width_of(&it) <= width);
        let mut keys = list_keys(data);
        let has_heading =
            keys.first().is_some_and(|key| !fits(key) && (differs(data, key) || !keys.iter().any(fits)));
        keys.retain(|key| has_heading || fits(key));
        keys.truncate(if has_heading { 1 } else { count });
        DataColumn { data, width, keys, has_heading }
    }

    /// Returns the number of keys that have no room.
    pub(crate) fn count_omitted(&self) -> usize {
        self.data.key_count.saturating_sub(self.keys.len())
    }

    pub fn heading(&self) -> Option<String> {
        self.has_heading.then(|| fit_key(self.keys[0], self.width))
    }

    /// Returns a server's values, each with whether it is outdated. A server that isn't a member has none.
    pub(crate) fn list_values(&self, id: ServerId) -> Vec<(String, bool)> {
        let describe = |key: &Bytes| {
            let line = lines_of(self.data, key).find(|line| line.holders.contains(&id))?;
            let words = if self.has_heading { fit_value(self.data, line, self.width) } else { print(line) };
            Some((words?, line.is_old))
        };
        let keys = self.keys.iter().filter(|_| self.data.members.contains(&id));
        keys.map(|key| describe(key).unwrap_or_else(|| (phrase!("diagram.no_value").to_string(), true)))
            .collect()
    }
}

fn lines_of<'a>(data: &'a Data, key: &Bytes) -> impl Iterator<Item = &'a DataLine> {
    data.lines.iter().filter(move |line| line.key == *key)
}

fn print(line: &DataLine) -> Option<String> {
    Some(format!("{} = {}", shown::whole(&line.key), line.value.as_deref()?))
}

/// Returns whether the running servers don't all have the same value for a key.
pub(super) fn differs(data: &Data, key: &Bytes) -> bool {
    let running = data.members.iter().filter(|id| !data.down.contains(id)).count();
    lines_of(data, key).any(|line| line.holders.len() < running)
}

/// Returns the keys: first those that differ, and then the others, each from the latest on.
pub(super) fn list_keys(data: &Data) -> Vec<&Bytes> {
    let mut keys = Vec::from_iter(data.lines.iter().map(|line| &line.key));
    keys.dedup();
    keys.sort_by_key(|key| !differs(data, key));
    keys
}

pub(super) fn fit_key(key: &Bytes, width: i32) -> String {
    shown::fit(MAX_LETTERS, &|room| shown::key(key, room, &[]), &|it| width_of(it) <= width)
}

/// Shortens a line's value so that it stays different from the key's other values; `None` if the key is deleted.
pub(super) fn fit_value(data: &Data, line: &DataLine, width: i32) -> Option<String> {
    let read =
        |line: &DataLine| Some(Bytes::from(line.value.as_ref()?.replace(shown::is_isolate, "").as_bytes()));
    let own = read(line)?;
    let all = Vec::from_iter(lines_of(data, &line.key).filter_map(read));
    Some(shown::fit(MAX_LETTERS, &|room| shown::key(&own, room, &all), &|it| width_of(it) <= width))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::story::data::Sight;
    use crate::story::tests::cluster;

    #[test]
    fn a_long_key_that_differs_comes_before_a_newer_short_one() {
        let cluster = cluster(
            "set timers=off fsync=0ms\ntimeout S1\nsettle\nSET /config/flags/checkout off\nSET k 1\nsettle\nbeat S1\nsettle\n\
             partition S1 S2 | S3\nSET /config/flags/checkout on\nsettle",
        );
        let data = Data::of(&cluster, false, &Sight { lines: 12, ..Sight::default() });
        let column = DataColumn::of(&data, 90, 2);
        assert!(column.heading().unwrap().ends_with("kout"));
        assert_eq!(column.count_omitted(), 1);
        assert_eq!(column.list_values(ServerId(1)), [("on".to_string(), false)]);
        assert_eq!(column.list_values(ServerId(3)), [("off".to_string(), true)]);
    }
}
