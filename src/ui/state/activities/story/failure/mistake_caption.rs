//! Finds the caption of a counterexample that tells of the decisive mistake.
//!
//! A story from a link or a saved run has only its captions to go by. They are in the language and the words of the person
//! who searched, which needn't be those of the reader.

use crate::raft::ServerId;
use crate::recording::Player;
use crate::ui::state::time::notes;
use crate::words::language::phrase;

/// How the phrase `found.mistake` begins in each of our languages. Links contain these texts, so if the phrase is reworded,
/// the old text stays here.
const OPENINGS: [&str; 6] = [
    "Here is the mistake:",
    "Este es el error:",
    "错误就在这里：",
    "Here the rule would have stepped in:",
    "Aquí habría intervenido la regla:",
    "规则本该在这里起作用：",
];

/// Returns the number of the caption, from 0, and the server that makes the mistake; `None` if the run is no counterexample,
/// or if a client makes the mistake.
pub(super) fn find(player: &Player) -> Option<(usize, ServerId)> {
    if !player.recording().ever_broken().are_modified() {
        return None;
    }
    // A site may have a translation of its own, in which the clause may also come first.
    let own = phrase!("found.mistake", mistake = "\n").to_string();
    let own_parts = own.split_once('\n');
    notes::in_run(player).enumerate().find_map(|(number, (_, caption))| {
        let clause =
            OPENINGS.iter().find_map(|opening| Some(caption.split_once(opening)?.1)).or_else(|| {
                let (before, after) = own_parts?;
                caption.split_once(before)?.1.strip_suffix(after)
            })?;
        Some((number, find_last_server(clause)?))
    })
}

/// Returns the last server that a text names. The clause about a mistake names only the server that makes it.
fn find_last_server(text: &str) -> Option<ServerId> {
    let mut words = text.rsplit(|letter: char| !letter.is_ascii_alphanumeric());
    words.find_map(|word| word.strip_prefix('S')?.parse().ok().map(ServerId))
}
