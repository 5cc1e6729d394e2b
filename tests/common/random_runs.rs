//! Random runs with every statement and setting, which must play the same natively and in a browser.

use raftarium_judge::fuzz::{FuzzRun, Plan};

/// The result of [`digest`]. It changes with the core and the generator; a failing test prints the new value.
pub const EXPECTED: u64 = 2_805_931_919_333_285_591;

/// Plays 100 seeds and hashes their timed statements, rule counts and verdicts.
pub fn digest() -> u64 {
    let plan = Plan { events: 500, settings: Vec::new(), broken: Vec::new() };
    let describe = |seed| {
        let mut run = FuzzRun::unrestricted(&plan, seed).expect("a valid setup");
        let fault = run.run(&plan);
        let counts = run.counts();
        format!(
            "{}{:?}",
            run.to_script(None),
            (fault.is_some(), counts.events, &counts.rules, &counts.outcomes)
        )
    };
    let bytes = (0..100).map(describe).flat_map(String::into_bytes);
    bytes.fold(0, |hash: u64, byte| hash.wrapping_mul(257).wrapping_add(byte.into()))
}
