//! Leaves out the steps that a fault doesn't need.

use super::step::Step;
use super::visit::{Fault, reproduce};

/// Returns steps with the same fault, of which no single one can be left out, and the fault as they give it.
pub fn shrink(steps: &[Step], fault: &Fault) -> (Vec<Step>, Fault) {
    let title = fault.title();
    let mut best = (steps.to_vec(), fault.clone());
    let mut gap = steps.len().div_ceil(2);
    while gap > 0 {
        let length = best.0.len();
        let mut end = length;
        while end > 0 {
            let start = end.saturating_sub(gap);
            let shorter = [&best.0[..start], &best.0[end..]].concat();
            best = reproduce(&shorter, &title).unwrap_or(best);
            end = start.min(best.0.len());
        }
        // Leaving out one step can make another needless.
        if gap > 1 || best.0.len() == length {
            gap /= 2;
        }
    }
    best
}
