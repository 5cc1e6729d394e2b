//! The names that methods had in release 0.1.0, for programs written against it. Each calls the method that new code
//! uses. Old names of types and functions are aliases in their modules.

use crate::raft::chunked_vec::ChunkedVec;
use crate::raft::log::Log;

#[doc(hidden)]
impl<T: Clone> ChunkedVec<T> {
    pub fn share(&mut self, with: &ChunkedVec<T>)
    where
        T: Eq,
    {
        self.share_memory_with(with)
    }
}

#[doc(hidden)]
impl Log {
    pub fn share(&mut self, with: &Log) {
        self.share_memory_with(with)
    }
}
