//! The Branches dialog: a tree of the run's branches to open, rename, compare or delete, with undo and redo.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::raft::rules::{Rule, Rules};
use crate::sim::statement::Statement;
use crate::ui::base::clock;
use crate::ui::base::paper_rules;
use crate::ui::state::features::branches::state::{Branch, BranchAction, Branches};
use crate::ui::state::features::compare::state::CompareAction;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::value_field::{FieldKind, ValueField};
use crate::words::language::phrase;
use crate::words::rule_order::{self, TAUGHT_RULES};

/// Like [`view`]. `moves` says whether Undo and Redo can lead to another place when the run has no step for them.
pub(crate) fn draw(branches: &Branches, moves: (bool, bool), rules: Rules, send: &Callback<Msg>) -> Html {
    let steps = branches.can_undo_and_redo();
    let can_undo = steps.0 || moves.0;
    let can_redo = steps.1 || moves.1;
    html! {
        <div class="branches">
            <div class="row first">
                <ActionButton class="btn" is_enabled={can_undo} msg={Action::from(BranchAction::Undo)} send={send.clone()}>{ phrase!("branches.undo").text() }</ActionButton>
                <ActionButton class="btn" is_enabled={can_redo} msg={Action::from(BranchAction::Redo)} send={send.clone()}>{ phrase!("branches.redo").text() }</ActionButton>
            </div>
            if branches.all.len() < 2 {
                <p>{ phrase!("branches.no_other").text() }</p>
            }
            <ul>{ for branches.tree().into_iter().map(|(depth, branch)| branch_row(depth, branch, branches, send)) }</ul>
            { compare_with_field(send) }
            { rule_list(rules, send) }
        </div>
    }
}

fn branch_row(depth: usize, branch: &Branch, branches: &Branches, send: &Callback<Msg>) -> Html {
    let (id, is_open) = (branch.id, branch.id == branches.open);
    let rename = send.reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        BranchAction::Name(id, field.value()).into()
    });
    let left = branch.left.map_or(phrase!("branches.from_start").text().into(), |(_, at)| {
        phrase!("branches.left", time = clock::seconds(at)).to_string()
    });
    let name = &branch.name;
    html! {
        <li key={id} class={format!("depth-{}", depth.min(5))}>
            <ValueField kind={FieldKind::Name} value={name.clone()} label={phrase!("branches.name", name = name.as_str()).to_string()} onchange={rename} />
            <small>{ left }</small>
            <ActionButton class="btn" is_enabled={!is_open} label={phrase!("branches.open.named", name = name.as_str()).to_string()} msg={Action::from(BranchAction::Open(id))} send={send.clone()}>{ if is_open { phrase!("branches.open_now").text() } else { phrase!("branches.open").text() } }</ActionButton>
            <ActionButton class="btn" is_enabled={!is_open} label={phrase!("branches.compare.named", name = name.as_str()).to_string()} msg={Action::from(CompareAction::Branch(id))} send={send.clone()}>{ phrase!("branches.compare").text() }</ActionButton>
            <ActionButton class="btn" is_enabled={!is_open} label={phrase!("runs.delete.named", name = name.as_str()).to_string()} msg={Action::from(BranchAction::Delete(id))} send={send.clone()}>{ phrase!("branches.delete").text() }</ActionButton>
        </li>
    }
}

/// Renders the field that compares the run with a copy that has one setting or rule changed.
fn compare_with_field(send: &Callback<Msg>) -> Html {
    let compare = send.reform(|event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        CompareAction::With(field.value()).into()
    });
    html! {
        <>
            <label for="compare-with">{ phrase!("branches.compare_run").text() }</label>
            <input id="compare-with" type="text" placeholder="set latency=40..60ms" onchange={compare} autocomplete="off" spellcheck="false" />
        </>
    }
}

/// Renders the list of rules. Choosing one compares the run with a copy in which that rule is switched the other way.
fn rule_list(rules: Rules, send: &Callback<Msg>) -> Html {
    let onchange = send.reform(|event: Event| {
        let list: HtmlSelectElement = event.target_unchecked_into();
        let change = list.value();
        // Otherwise the same rule couldn't be chosen again.
        list.set_selected_index(0);
        CompareAction::With(change).into()
    });
    let option = |rule: Rule| {
        let change =
            if rules.keep(rule) { Statement::Break(vec![rule]) } else { Statement::Mend(vec![rule]) };
        html! { <option value={change.to_string()}>{ paper_rules::name_in_list(rule) }</option> }
    };
    let prompt = phrase!("compare.choose").text();
    html! {
        <select aria-label={prompt} {onchange}>
            <option selected=true disabled=true>{ prompt }</option>
            <optgroup label={phrase!("compare.choose.taught").text()}>{ for TAUGHT_RULES.map(option) }</optgroup>
            <optgroup label={phrase!("compare.choose.others").text()}>
                { for rule_order::list_others().filter(|rule| rule.info().breaks.is_some()).map(option) }
            </optgroup>
        </select>
    }
}
