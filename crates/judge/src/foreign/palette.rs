//! Chooses the colours of terms, so that those of a finding differ.

use std::collections::BTreeMap;

use super::Run;
use super::log::{StepId, Term};
use super::scene::Cell;

const HUES: Term = 10;
/// The number of hints whose scenes are looked at, because each takes a pass over the log.
const MAX_HINTS: usize = 3;

/// The terms that have another colour than their number gives them.
#[derive(Debug, Default)]
pub struct Palette(BTreeMap<Term, Term>);

impl Palette {
    pub fn of(run: &Run) -> Palette {
        let fault = run.fault.iter().map(|fault| (fault.step, &fault.evidence));
        let hints = run.hints.iter().take(MAX_HINTS).map(|hint| (hint.step, &hint.evidence));
        let mut palette = Palette::default();
        fault.chain(hints).for_each(|(step, evidence)| palette.separate(list_terms(run, step, evidence)));
        palette
    }

    /// Returns the number of a term's colour, below ten.
    pub fn hue(&self, term: Term) -> u64 {
        self.0.get(&term).copied().unwrap_or(term).rem_euclid(HUES) as u64
    }

    /// Gives these terms different colours, as long as there are any. A term that has one keeps it.
    fn separate(&mut self, terms: Vec<Term>) {
        let mut taken: Vec<Term> = terms.iter().filter_map(|term| self.0.get(term).copied()).collect();
        for term in terms {
            let free = (term..term + HUES).map(|hue| hue.rem_euclid(HUES)).find(|hue| !taken.contains(hue));
            if let Some(hue) = free.filter(|_| !self.0.contains_key(&term)) {
                self.0.insert(term, hue);
                taken.push(hue);
            }
        }
    }
}

/// Returns the terms that a finding shows, the most important first: those of its own step and of the entry in
/// question, of its other evidence, and of the rest of its scene.
fn list_terms(run: &Run, step: StepId, evidence: &[StepId]) -> Vec<Term> {
    let scene = run.scene(step, 0);
    let of_call = |step: &StepId| {
        let terms = |call: &super::log::Call| {
            [
                Some(call.term),
                call.reply_term,
                call.position.filter(|at| at.term > run.counting.no_term).map(|at| at.term),
            ]
        };
        run.log.call_at(*step).map(terms).into_iter().flatten().flatten()
    };
    let of_cell = |cell: &Cell| match *cell {
        Cell::Held(term) | Cell::Maybe(term) => Some(term),
        Cell::Unknown => None,
    };
    let column = scene.disputed.map(|(_, column)| column);
    let disputed = scene.servers.iter().filter_map(|server| of_cell(server.cells.get(column?)?));
    let servers = scene.servers.iter().filter_map(|server| server.term);
    let cells = scene.servers.iter().flat_map(|server| server.cells.iter().filter_map(of_cell));
    of_call(&step)
        .chain(disputed)
        .chain(evidence.iter().flat_map(of_call))
        .chain(servers)
        .chain(cells)
        .collect()
}
