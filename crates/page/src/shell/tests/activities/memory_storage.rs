//! A key-value storage in memory, which can be full or blocked as a browser's can.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use crate::features::runs::storage::Storage;

#[derive(Clone, Default)]
pub struct MemoryStorage {
    pub items: RefCell<BTreeMap<String, String>>,
    /// The maximum size of all keys and values; `None` for no limit.
    pub quota: Cell<Option<usize>>,
    pub is_blocked: Cell<bool>,
    pub is_persistent: Cell<bool>,
}

impl MemoryStorage {
    fn measure(&self) -> usize {
        self.items.borrow().iter().map(|(key, value)| key.len() + value.len()).sum()
    }

    /// Lets only this many further bytes fit.
    pub fn leave_room(&self, bytes: usize) {
        self.quota.set(Some(self.measure() + bytes));
    }

    pub fn runs(&self) -> BTreeMap<String, String> {
        self.list("run.")
    }
}

impl Storage for MemoryStorage {
    fn get(&self, key: &str) -> Option<String> {
        self.items.borrow().get(key).cloned()
    }

    fn set(&self, key: &str, value: &str) -> bool {
        let freed = self.get(key).map_or(0, |old| key.len() + old.len());
        let size = self.measure() - freed + key.len() + value.len();
        let fits = self.is_available() && self.quota.get().is_none_or(|quota| size <= quota);
        if fits {
            self.items.borrow_mut().insert(key.into(), value.into());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.items.borrow_mut().remove(key);
    }

    fn list(&self, prefix: &str) -> BTreeMap<String, String> {
        let items = self.items.borrow();
        items
            .iter()
            .filter_map(|(key, value)| Some((key.strip_prefix(prefix)?.into(), value.clone())))
            .collect()
    }

    fn is_available(&self) -> bool {
        !self.is_blocked.get()
    }

    fn set_open_in_tab(&self, _name: &str) {}

    fn ask_to_persist(&self) {
        self.is_persistent.set(true);
    }
}
