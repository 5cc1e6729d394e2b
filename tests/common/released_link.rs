//! A fixed link and its digest, which must be the same on every machine.

use raftarium_sim::recording::Player;
use raftarium_sim::recording::link::Link;
use raftarium_sim::recording::saved::SavedBranch;

/// A link to a run with five servers, a lossy network, one command and one crash.
pub const LINK: &str = "#run=AVd42jM0NQABhdJiBa7knNLiktQiBVOu4tTUFAVDrsQSBSMDEwMTk9JifUOF4tQShZz84mJbU1UUGSOFYNcQhQqIelOE-uzMnByFYKgpIGBYWswFALEiHcw";

/// What [`digest`] gives. It changes when the core plays this run differently; a failing test prints the new one.
pub const EXPECTED: &str = "39bf9564cd3bcd87";

/// Returns the digest of the moment at which [`LINK`] opens.
pub fn digest() -> String {
    let SavedBranch { recording, now, .. } = Link::decode(LINK).expect("it was made here").run.open;
    let mut player = Player::open(recording).expect("five servers");
    player.go_to(now);
    player.digest().to_string()
}
