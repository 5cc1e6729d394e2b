//! The entry point of the page and of its web worker.

#![forbid(unsafe_code)]

fn main() {
    raftarium::start_page();
}
