//! `DBSIZE` and `SCAN`, which a server answers from its own store without copying all keys.
//!
//! Clients need a cursor to be a number, so it is a hash of the next key. A server remembers the keys of its recent
//! cursors. For any other it looks through its keys, and begins again if that one is gone: `SCAN` may repeat a key.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use crate::store::{Bytes, Response, Store, fnv};

const MAX_REMEMBERED_CURSORS: usize = 1024;

static CURSORS: Mutex<BTreeMap<u64, Bytes>> = Mutex::new(BTreeMap::new());

#[derive(Clone)]
pub enum Listing {
    Count,
    Page { cursor: u64, prefix: Bytes, count: usize },
}

impl Listing {
    /// Returns the number of keys, or the next cursor and the page's keys.
    pub fn answer(&self, store: &Store) -> Response {
        let Listing::Page { cursor, prefix, count } = self else {
            return Response::Count(store.key_count() as i64);
        };
        let matching =
            |first: &[u8]| store.keys_from(first.max(prefix)).take_while(|key| key.starts_with(prefix));
        let mut cursors = CURSORS.lock().unwrap_or_else(PoisonError::into_inner);
        let first = match cursor {
            0 => None,
            _ => cursors.get(cursor).or_else(|| matching(prefix).find(|key| cursor_of(key) == *cursor)),
        };
        let mut keys = matching(first.unwrap_or(prefix));
        let page = keys.by_ref().take(*count).cloned().collect();
        let next = keys.next().map_or(0, |key| {
            if cursors.len() >= MAX_REMEMBERED_CURSORS {
                cursors.clear();
            }
            cursors.insert(cursor_of(key), key.clone());
            cursor_of(key)
        });
        Response::Each(vec![Response::Value(next.to_string().into()), Response::List(page)])
    }
}

/// Returns a number that isn't zero and is exact in JavaScript.
fn cursor_of(key: &[u8]) -> u64 {
    1 + fnv::hash(key) % ((1 << 53) - 1)
}
