//! The keys of the model's store.

use crate::store::{Bytes, Contents, SharedMap};

/// The contents of the store. It is cheap to clone and to compare, however many keys it has.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct State {
    values: SharedMap<Bytes, Contents>,
    /// The keys of `values` that have a deadline.
    mortal: SharedMap<Bytes, ()>,
}

/// An existing key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredKey {
    pub held: Contents,
    /// Whether it has a deadline.
    pub mortal: bool,
}

impl State {
    /// Returns a key's value, or `None` if there is no such key.
    pub(super) fn value(&self, key: &Bytes) -> Option<&Contents> {
        self.values.get(key)
    }

    pub(super) fn is_mortal(&self, key: &Bytes) -> bool {
        self.mortal.get(key).is_some()
    }

    pub(in crate::check) fn contains(&self, key: &Bytes) -> bool {
        self.value(key).is_some()
    }

    pub(in crate::check) fn get(&self, key: &Bytes) -> Option<StoredKey> {
        Some(StoredKey { held: self.value(key)?.clone(), mortal: self.is_mortal(key) })
    }

    /// Iterates over the keys that begin with `prefix`, in order.
    pub(in crate::check) fn keys<'a>(&'a self, prefix: &'a [u8]) -> impl Iterator<Item = &'a Bytes> {
        self.values.iter_from(prefix.to_vec()).map(|(key, _)| key).take_while(|key| key.starts_with(prefix))
    }

    /// Returns a state that has only these keys.
    pub(in crate::check) fn select<'a>(&self, keys: impl IntoIterator<Item = &'a Bytes>) -> State {
        let mut selected = State::default();
        for key in keys {
            selected.set(key, self.get(key));
        }
        selected
    }

    /// Sets a key, or removes it if `stored` is `None`.
    pub(in crate::check) fn set(&mut self, key: &Bytes, stored: Option<StoredKey>) {
        self.set_mortal(key, stored.as_ref().is_some_and(|stored| stored.mortal));
        match stored {
            Some(stored) => self.values.insert(key.clone(), stored.held),
            None => self.values.remove(key),
        };
    }

    /// Gives an existing key a deadline, or takes it away. Returns whether that was a change.
    pub(super) fn set_mortal(&mut self, key: &Bytes, is_mortal: bool) -> bool {
        if is_mortal { self.mortal.insert(key.clone(), ()) } else { self.mortal.remove(key) }
    }

    /// Removes a key, and returns whether it existed.
    pub(in crate::check) fn remove(&mut self, key: &Bytes) -> bool {
        self.mortal.remove(key);
        self.values.remove(key)
    }

    /// Returns the keys of two states that have none in common. It costs as much as the smaller state has keys.
    pub(in crate::check) fn union(&self, other: &State) -> State {
        let (small, large) =
            if self.values.len() < other.values.len() { (self, other) } else { (other, self) };
        let mut both = large.clone();
        for key in small.values.keys() {
            both.set(key, small.get(key));
        }
        both
    }

    /// Returns the states that can follow without a command: one for each key that may expire.
    pub(super) fn expire_one(&self) -> impl Iterator<Item = State> {
        self.mortal.keys().map(|key| {
            let mut state = self.clone();
            state.remove(key);
            state
        })
    }
}
