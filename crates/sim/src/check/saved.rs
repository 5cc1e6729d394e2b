//! Builds the initial history for a replay of real servers, whose stores are not empty at the start.

use super::history::{Beginning, History, Moment, Step};
use crate::raft::Time;
use crate::sim::cluster::Cluster;
use crate::store::{Command, MAX_TTL, Record, Value};

/// Returns a history that begins with the contents of the saved stores. Their revisions aren't checked.
pub(super) fn history(cluster: &Cluster) -> History {
    let (store, undecided) = cluster.decided_state();
    let happened = store.records().flat_map(|(key, record)| commands_to_recreate(key, record)).collect();
    let writes = undecided.into_iter().map(|request| request.command).filter(|command| !command.reads_only());
    let mut history = History::after(Beginning { happened, may_happen: writes.collect() });
    history.take(Moment { at: Time(0), step: Step::Unclear });
    history
}

fn commands_to_recreate(key: &[u8], record: &Record) -> impl Iterator<Item = Command> + use<> {
    let key = key.to_vec();
    // The judge has no clock, so any time to live will do.
    let expire = record.deadline.map(|_| Command::Expire { key: key.clone(), ttl: MAX_TTL });
    let write = match record.value.to_value() {
        Value::String(value) => Command::Set { key, value, ttl: None },
        Value::Hash(fields) => Command::HSet { key, fields: fields.into_iter().collect() },
        Value::Set(members) => Command::SSet { key, members: members.into_iter().collect() },
    };
    [write].into_iter().chain(expire)
}
