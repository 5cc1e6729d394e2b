//! The second question of a case, which asks for a variable's new value, and its part of the verdict.

use yew::prelude::*;

use super::{heading, on_press};
use crate::decide::{Decision, SENDER, ValueQuestion, Variable};
use crate::raft::Message;
use crate::ui::state::features::be_a_server::state::{Given, PracticeAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::figure_2;
use crate::words::language::{Phrase, phrase};
use crate::words::with_gap;

fn name(variable: Variable) -> Phrase {
    match variable {
        Variable::Term => phrase!("decide.variable.term"),
        Variable::CommitIndex => phrase!("decide.variable.commit"),
        Variable::MatchIndex => phrase!("decide.variable.match", s = SENDER),
        Variable::NextIndex => phrase!("decide.variable.next", s = SENDER),
    }
}

pub(super) fn ask(question: ValueQuestion) -> Phrase {
    phrase!("decide.ask.value", name = name(question.variable))
}

/// Draws the question, with a button for each number.
pub(super) fn question(question: ValueQuestion, first_answer: &Phrase, send: &Callback<Msg>) -> Html {
    let choice = |value: u64| {
        html! { <button class="btn" data-value={value.to_string()} onclick={on_press(PracticeAction::Value(value), send)}>{ value }</button> }
    };
    html! {
        <div class="case-side">
            <p class="aside">{ phrase!("decide.first_answer", answer = first_answer.clone()).to_string() }</p>
            { heading(&ask(question)) }
            <div class="case-buttons numbers">{ for (0..=question.highest_choice).map(choice) }</div>
        </div>
    }
}

/// Returns a clause such as "commitIndex becomes 3".
pub(super) fn describe(ValueQuestion { variable, before, after, .. }: ValueQuestion) -> Phrase {
    if before == after {
        phrase!("decide.value.stays", name = name(variable), value = after)
    } else {
        phrase!("decide.value.becomes", name = name(variable), value = after)
    }
}

/// Draws the right value under a verdict about the yes or no.
pub(super) fn result(question: ValueQuestion, given: Option<Given>) -> Html {
    let wrong_value = given.and_then(|given| given.wrong_value);
    html! {
        <p class="case-value" data-right-value={question.after.to_string()}>
            if given.is_some() && wrong_value.is_none() { { "✓ " } }
            { with_gap(&phrase!("decide.value.result", change = describe(question)).to_string()) }
            if let Some(value) = wrong_value { <span class="wrong-value">{ phrase!("decide.said", answer = value).to_string() }</span> }
        </p>
    }
}

/// Draws how the value comes about, for a learner whose only mistake was the value.
pub(super) fn explanation(question: ValueQuestion, decision: &Decision, send: &Callback<Msg>) -> Html {
    let (reason, row) = explain(question, decision);
    html! {
        <div class="case-check" data-right-value={question.after.to_string()}>
            <p>{ reason.to_string() }</p>
            <p class="aside">{ figure_2::cite(row, send) }</p>
        </div>
    }
}

/// Returns the reason for a value, and the id of its row in Figure 2.
fn explain(question: ValueQuestion, decision: &Decision) -> (Phrase, &'static str) {
    let ValueQuestion { variable, before, after, .. } = question;
    match (variable, &decision.message) {
        (Variable::Term, message) => {
            (phrase!("decide.why.term", theirs = message.term(), own = before), "all-term")
        }
        (Variable::CommitIndex, Message::AppendEntries(_)) if !decision.is_granted => {
            (phrase!("decide.why.commit.refused"), "append-2")
        }
        (Variable::CommitIndex, Message::AppendEntries(request)) => {
            let last = request.prev_log_index.0 + request.entries.len() as u64;
            let limit = last.min(request.leader_commit.0);
            (
                phrase!(
                    "decide.why.commit.follower",
                    commit = request.leader_commit,
                    last = last,
                    limit = limit
                ),
                "append-5",
            )
        }
        (Variable::CommitIndex, _) if after == before => {
            (phrase!("decide.why.commit.none"), "leaders-commit")
        }
        (Variable::CommitIndex, _) => (phrase!("decide.why.commit.leader", index = after), "leaders-commit"),
        (Variable::MatchIndex, _) => (super::words::describe_reply(decision), "leaders-send"),
        (Variable::NextIndex, _) if decision.backs_up() => {
            (phrase!("decide.why.next.back", before = before), "leaders-retry")
        }
        (Variable::NextIndex, _) => {
            (phrase!("decide.why.next.on", index = decision.after.match_index(SENDER)), "leaders-send")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::show_case;

    #[test]
    fn a_value_is_named_and_explained_by_its_rule() {
        for (number, change, reason, row) in [
            (649, "matchIndex[S1] becomes 5", "4 + 1 = 5", "leaders-send"),
            (641, "matchIndex[S1] stays 4", "2 + 1 = 3", "leaders-send"),
            (662, "nextIndex[S1] becomes 3", "before entry 4", "leaders-retry"),
            (86, "commitIndex stays 0", "No later entry", "leaders-commit"),
            (940, "currentTerm becomes 5", "is 5, and yours was 3", "all-term"),
        ] {
            let shown = show_case(number);
            let question = shown.value.unwrap();
            let (text, id) = explain(question, &shown.decision);
            assert_eq!((describe(question).to_string().as_str(), id), (change, row));
            assert!(text.to_string().contains(reason), "{text}");
        }
    }
}
