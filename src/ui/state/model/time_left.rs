//! The countdown of one key, for places outside the table of the data.

use crate::facts::TimeLeft;
use crate::sim::cluster::Cluster;
use crate::story::data::describe_countdown;

/// Says how much time a key has left, as in `1.7 s left`, or why it is still there although its time is up. Returns `None`
/// if the key is gone or has no deadline.
pub(crate) fn describe_time_left(cluster: &Cluster, key: &str) -> Option<String> {
    Some(describe_countdown(TimeLeft::of_key(cluster, key.as_bytes())?, cluster.now).to_string())
}
