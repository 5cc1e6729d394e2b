//! The checks of a decision in which a server breaks a rule, with a mark on what went wrong.

use yew::prelude::*;

use super::checks;
use crate::decide::{Knowledge, Standing};
use crate::raft::observation::Check;
use crate::raft::rules::Rule;
use crate::story::inside::CloseUp;
use crate::story::inside::actions::{self, Action};
use crate::story::inside::rows::Row;
use crate::ui::state::features::story::failure::mistakes::describe_mistake;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::practice_styles::use_stylesheet;
use crate::words::language::phrase;

/// Draws the checks with the mistaken one marked. A mistake that is in no check gets a line of its own.
pub(super) fn view(close_up: &CloseUp, rule: Rule, send: &Callback<Msg>) -> Html {
    let marked = find_mistaken_row(&close_up.rows, rule);
    // These mistakes come after the checks, which were all right and would only distract.
    let hides_checks = matches!(
        rule,
        Rule::PersistTerm | Rule::PersistVote | Rule::PersistEntries | Rule::MatchWhatWasAcknowledged
    );
    let rows = close_up.rows.iter().enumerate().filter(|(_, row)| row.made.is_some() && !hides_checks);
    html! {
        <ol class="checks">
            { for rows.map(|(position, row)| checks::answered(row, marked == Some(position), send)) }
            if marked.is_none() { { draw_clause(close_up, rule) } }
        </ol>
    }
}

/// Draws the line for a mistake that is in no check.
pub(super) fn draw_clause(close_up: &CloseUp, rule: Rule) -> Html {
    let result = actions::join(list_unconfirmed_copies(close_up).iter().map(Action::describe));
    html! {
        if let Some(clause) = describe_mistake(rule, close_up.server.into()) {
            <li data-decides="">
                <span>{ phrase!("inside.mistake", mistake = clause).to_string() }</span>{ " " }
                if let Some(result) = result.filter(|_| rule == Rule::MatchWhatWasAcknowledged) { <b>{ result.to_string() }</b> }
            </li>
        }
    }
}

/// Fetches the stylesheet with the colour of a mistake, which a first visit doesn't load.
#[component]
pub(super) fn MistakeStyles() -> Html {
    use_stylesheet().0
}

/// Returns the position of the check that goes wrong without a rule; `None` if the mistake is in no check.
pub(super) fn find_mistaken_row(rows: &[Row], rule: Rule) -> Option<usize> {
    let is_skipped = |row: &Row| row.made.as_ref().is_some_and(|it| it.skipped_by == Some(rule));
    let would_fail = |row: &Row| is_skipped(row) && row.made.as_ref().is_some_and(|it| !it.holds);
    let is_cut_short = |row: &Row| {
        matches!(
            (rule, row.check),
            (Rule::DeleteTheWholeTail, Check::NoConflict)
                | (Rule::CommitUpToNew, Check::LeaderCommitIsHigher)
        )
    };
    rows.iter()
        .position(would_fail)
        .or_else(|| rows.iter().position(|row| is_skipped(row) || is_cut_short(row)))
}

/// Returns each matchIndex that a leader has afterwards although no reply has reported it.
fn list_unconfirmed_copies(close_up: &CloseUp) -> Vec<Action> {
    let [before, after] = [&close_up.before, &close_up.after]
        .map(|it| it.host.as_ref().map(|host| Knowledge::of(&host.server)));
    let Some((before, Standing::Leader(matched))) = before.zip(after.map(|it| it.standing)) else {
        return Vec::new();
    };
    let mut copies = Vec::new();
    for (follower, index) in matched {
        let action = Action::SetMatchIndex { follower, index };
        if index > before.match_index(follower) && !close_up.actions().any(|it| *it == action) {
            copies.push(action);
        }
    }
    copies
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::open_at_mistake;
    use crate::raft::{Index, ServerId};
    use crate::ui::probes::Probes;

    #[test]
    fn the_marked_check_is_the_one_that_went_wrong() {
        for (number, check) in
            [(3, Some(Check::VoteIsFree)), (86, Some(Check::EntryIsOfOwnTerm)), (940, None)]
        {
            let inside = open_at_mistake(number).run().inside.clone();
            let rows = &inside.shown().unwrap().rows;
            let marked = find_mistaken_row(rows, inside.mistake().unwrap());
            assert_eq!(marked.map(|position| rows[position].check), check, "case {number}");
        }
    }

    #[test]
    fn a_copy_that_is_counted_on_sending_is_named_with_the_value_of_the_table() {
        let copies = list_unconfirmed_copies(open_at_mistake(649).run().inside.shown().unwrap());
        assert_eq!(copies, [Action::SetMatchIndex { follower: ServerId(1), index: Index(2) }]);
    }
}
