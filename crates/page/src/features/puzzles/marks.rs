//! Decides which answers a puzzle's table shows. The screen and the saved picture both ask here, so that a picture gives
//! away nothing that the screen hides.

use crate::features::guide::stops::shows_all_answers;
use crate::features::puzzles::state::{Disclosure, Mode, Puzzles};
use crate::puzzle::{Answer, Fate, Question, Safety, Table};
use crate::recording::link::locks::{Lock, Locks};
use crate::words::language::phrase;

/// A table with the marks of the answers that are shown.
pub struct MarkedTable<'a> {
    /// The question, or the verdict.
    pub heading: &'a str,
    pub table: &'a Table,
    /// The marked entry and the remarks; `None` while the answer is hidden.
    pub answer: Option<Answer>,
    /// Which entries are safe; `None` if no entry is judged.
    pub safety: Option<&'a Safety>,
}

impl Puzzles {
    /// Returns the answer to the current question; `None` while it is hidden.
    pub fn revealed_answer(&self, locks: Locks) -> Option<&Answer> {
        self.answer().filter(|_| self.progress != Disclosure::Hidden && !locks.has(Lock::Solutions))
    }

    /// Returns the table as it is shown; `None` if the typed text can't be read.
    pub fn marked_table(&self, is_presented: bool, locks: Locks) -> Option<MarkedTable<'_>> {
        let table = &self.solution().table;
        let safety = self.solution().safety.as_ref();
        let question = match &self.mode {
            Mode::Own { error: Some(_), .. } => return None,
            Mode::Own { answers, .. } if shows_all_answers(self, is_presented, locks) => {
                // The table shows all answers at once: the entry to blame, the votes, and what is safe.
                let remarks = answers.get(1).map(|it| it.remarks.clone()).unwrap_or_default();
                let answer = Some(Answer { remarks, ..answers[0].clone() });
                return Some(MarkedTable { heading: &answers[0].verdict, table, answer, safety });
            }
            Mode::Own { .. } => Question::ALL[self.question],
            Mode::Practice { puzzle, .. } => puzzle.question,
        };
        let answer = self.revealed_answer(locks).cloned();
        let safety = safety.filter(|_| answer.is_some() && question == Question::Safe);
        Some(MarkedTable { heading: question.text(), table, answer, safety })
    }
}

/// Returns the words beside a server's log, and whether they are stressed; `None` if there are none.
pub fn find_remark(table: &Table, answer: Option<&Answer>, server: usize) -> Option<(String, bool)> {
    match answer.and_then(|answer| answer.remarks.get(server)) {
        Some((text, is_stressed)) => Some((text.to_string(), *is_stressed)),
        None if table.unknown.contains(&server) => {
            Some((phrase!("puzzle.remark.unknown").to_string(), false))
        }
        None if table.down.contains(&server) => Some((phrase!("puzzle.remark.down").to_string(), false)),
        None => None,
    }
}

/// Returns the fates that the key under a table explains.
pub fn list_fates(safety: &Safety) -> impl Iterator<Item = Fate> {
    [Fate::Safe, Fate::CanBeLost].into_iter().chain(safety.undecided.as_ref().map(|_| Fate::Undecided))
}

pub fn name_fate(fate: Fate) -> &'static str {
    match fate {
        Fate::Safe => phrase!("puzzle.fate.safe").text(),
        Fate::CanBeLost => phrase!("puzzle.fate.lost").text(),
        Fate::Undecided => phrase!("puzzle.fate.undecided").text(),
    }
}
