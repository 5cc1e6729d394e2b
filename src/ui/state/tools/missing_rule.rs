//! Opens a run that goes wrong without one of Figure 2's rules.

use crate::raft::rules::Rule;
use crate::ui::state::model::Model;
use crate::ui::state::model::activity::Move;
use crate::ui::state::time::notes;
use crate::ui::state::tools::find::search::{self, SearchMsg};
use crate::ui::state::tools::route::{Route, Target};
use crate::ui::state::tools::sharing;
use crate::words::language::{Phrase, phrase};

/// Searches for a run that does harm. A rule that only ensures progress can't be searched, so its script is played.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn open(model: &mut Model, rule: Rule) {
    let Some((script, cause)) = find_stall(rule) else {
        // A round or a puzzle would hide the search's progress.
        if model.shows_puzzles() {
            model.go(Move::Home);
        }
        return search::update(model, SearchMsg::Begin(rule));
    };
    let setup = script.split_once("\nrun ").map_or(script, |(setup, _)| setup);
    let [cause, end] = [cause, phrase!("figure_2.stall.end")].map(|it| it.to_string().replace('"', "'"));
    let text = format!("{setup}\nnote \"{cause}\"\nrun 1s\nnote \"{end}\"\n");
    let route =
        Route { target: Target::Script { text, slowdown: None }, locks: model.locks, unknown_lock: None };
    let place = model.visit.place();
    sharing::open_route(model, route);
    if model.visit.place() != place {
        notes::open_at_first(model);
    }
}

/// Returns a script that is stuck from its first `run` on, and the caption for that moment.
fn find_stall(rule: Rule) -> Option<(&'static str, Phrase)> {
    macro_rules! script {
        ($id:literal) => {
            include_str!(concat!("../../../../tests/scripts/rules/", $id, ".raft"))
        };
    }
    Some(match rule {
        Rule::ResetTimerWhenDue => (script!("reset-timer-when-due"), phrase!("figure_2.stall.timer")),
        Rule::RandomTimeout => (script!("random-timeout"), phrase!("figure_2.stall.random")),
        Rule::CandidateYields => (script!("candidate-yields"), phrase!("figure_2.stall.yield")),
        Rule::BackUpNextIndex => (script!("back-up-next-index"), phrase!("figure_2.stall.next")),
        Rule::MatchNeverGoesBack => (script!("match-never-goes-back"), phrase!("figure_2.stall.match")),
        _ => return None,
    })
}
