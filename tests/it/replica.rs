//! Tests the library's nodes in virtual time, through their public interface.
//!
//! Random runs have up to six nodes, while a cluster is founded and its members change. The faults are lost and repeated
//! messages, partitions, kills, failed writes, lost state, founders that start empty, starts from old copies, and disks
//! replaced in turn.

mod faults;
mod formats;
mod founding;
mod judge;
mod members;
mod mistakes;
mod operations;
mod requests;
mod storage;
mod world;
