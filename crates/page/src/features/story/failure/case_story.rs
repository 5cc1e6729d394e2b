//! Tells a case of *Be a server* as a story: from the arrival of its message, through the one mistake, to the harm.

use super::captions::{self, Caption};
use super::found_run::FoundRun;
use super::{overwrite, staging};
use crate::check::Invariant;
use crate::recording::{Player, Recording};
use crate::sim::statement::Statement;
use crate::words::language::Phrase;

/// Returns a player at the story's end. `mistaken` must switch one rule off for one message, and violate `harm`.
pub fn write(mistaken: &Recording, harm: Invariant, opening: &Phrase) -> Option<Player> {
    let rule = mistaken.ever_broken().broken().next()?;
    let run = FoundRun::of(mistaken, harm)?;
    let history = run.steps.iter().position(|(_, statement)| matches!(statement, Statement::Break(_)))?;
    let record = |run: &FoundRun| {
        let mut captions = captions::write(run, rule)?;
        captions.retain(|caption| caption.played_steps > history + 1);
        captions.insert(0, Caption::new(history, opening.to_string()));
        staging::record(run, &captions)
    };
    // The message and `mend` follow `break`. A write that is added before them would make it another case.
    overwrite::extend(&run, history + 2).as_ref().and_then(record).or_else(|| record(&run))
}
