//! Lists the keys that a shortened key must not be mistaken for.

use crate::sim::client::Call;
use crate::sim::cluster::Cluster;
use crate::store::Bytes;

/// No view shortens a key of up to this many bytes.
const MAX_SHORT_KEY_BYTES: usize = 4;
/// The numbers of clients, of each client's calls, and of keys that are looked at.
const MAX_CLIENTS: usize = 16;
const MAX_CALLS: usize = 8;
const MAX_KEYS: usize = 16;

/// Returns whether a view may have to shorten a key.
pub fn is_long_key(key: &[u8]) -> bool {
    key.len() > MAX_SHORT_KEY_BYTES
}

/// Returns the long keys of the clients' latest calls, each once and the newest first.
pub fn list_long_keys(cluster: &Cluster) -> Vec<Bytes> {
    let mut calls = Vec::new();
    for client in cluster.clients.values().take(MAX_CLIENTS) {
        let latest = client.open.iter().chain(client.closed.iter().rev().map(|call| &**call)).take(MAX_CALLS);
        calls.extend(latest.filter(|call| is_long_key(call.operation.command.key())));
    }
    if calls.is_empty() { Vec::new() } else { list_keys_of(calls) }
}

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn list_keys_of(mut calls: Vec<&Call>) -> Vec<Bytes> {
    let mut keys: Vec<Bytes> = Vec::new();
    // Picking the newest call each time needs far less compiled code than sorting.
    while keys.len() < MAX_KEYS
        && let Some(newest) = calls.iter().copied().max_by_key(|call| call.invoked_in)
    {
        let key = newest.operation.command.key();
        calls.retain(|call| call.operation.command.key() != key);
        keys.push(key.to_vec());
    }
    keys
}
