//! Tests the library's nodes in virtual time, through their public interface.

mod faults;
mod formats;
mod judge;
mod members;
mod mistakes;
mod operations;
mod requests;
mod storage;
mod world;
