//! The fields of a hash or the members of a set.

use super::{Bytes, SharedMap};

/// Names with values, sorted by name. The members of a set have empty values.
///
/// The map is boxed, because it would make every record larger, also that of a string.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Items(Box<SharedMap<Bytes, Bytes>>);

impl Items {
    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub fn get(&self, name: &[u8]) -> Option<&Bytes> {
        self.0.get(name)
    }

    pub fn iter(&self) -> impl ExactSizeIterator<Item = (&Bytes, &Bytes)> {
        self.0.iter()
    }

    pub fn names(&self) -> impl ExactSizeIterator<Item = &Bytes> {
        self.0.keys()
    }

    /// Iterates over each name, followed by its value.
    pub fn names_and_values(&self) -> impl Iterator<Item = &Bytes> {
        self.iter().flat_map(|(name, value)| [name, value])
    }

    /// Sets an item. Returns whether its name is new.
    pub fn insert(&mut self, name: &[u8], value: &[u8]) -> bool {
        self.0.insert(name.to_vec(), value.to_vec())
    }

    /// Removes an item. Returns whether it existed.
    pub fn remove(&mut self, name: &[u8]) -> bool {
        self.0.remove(name)
    }
}

impl FromIterator<(Bytes, Bytes)> for Items {
    fn from_iter<I: IntoIterator<Item = (Bytes, Bytes)>>(items: I) -> Items {
        Items(Box::new(items.into_iter().collect()))
    }
}
