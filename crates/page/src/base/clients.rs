//! Chooses the clients that the ring and the history have room for.

use crate::sim::client::Client;
use crate::sim::cluster::Cluster;

/// A real server uses a client for each open request, so a benchmark brings hundreds.
const MAX_REAL_CLIENTS: usize = 6;

/// Returns the clients to draw, in order.
pub fn drawn_clients(cluster: &Cluster) -> impl ExactSizeIterator<Item = &Client> {
    cluster.clients.values().take(if cluster.is_replay() { MAX_REAL_CLIENTS } else { usize::MAX })
}
