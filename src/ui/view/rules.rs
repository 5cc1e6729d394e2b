//! The Rules panel. The user can switch a rule of the protocol off, or search for a run that shows why it is
//! needed.

pub(crate) mod finder;

use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::raft::rules::{RULES, Rule, RuleInfo, Rules as InForce};
use crate::sim::statement::Statement;
use crate::ui::base::paper_rules;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::rules::state::{SearchAction, SearchState};
use crate::ui::state::features::rules::worker::protected_invariant;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::policy::Policy;
use crate::ui::view::action_button::{ActionButton, use_policy};
use crate::words;
use crate::words::language::{Language, TableText, name_rule, phrase};
use crate::words::name_citation;
use crate::words::rule_order::{self, TAUGHT_RULES};

/// Returns the title and first rule of each group.
fn list_groups() -> [(&'static str, Rule); 4] {
    [
        (phrase!("rules.voting").text(), Rule::AdoptHigherTerm),
        (phrase!("rules.replication").text(), Rule::LeaderAppendOnly),
        (phrase!("rules.membership").text(), Rule::NewestConfiguration),
        (phrase!("rules.others").text(), Rule::CompactAppliedOnly),
    ]
}

#[derive(Properties)]
pub struct Props {
    /// The rules that are switched on.
    pub rules: InForce,
    /// The state of the search, and the list's filter text.
    pub searching: Rc<SearchState>,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.rules == other.rules && Rc::ptr_eq(&self.searching, &other.searching) && self.send == other.send
    }
}

/// The Rules panel.
#[component]
pub fn Rules(props: &Props) -> Html {
    let policy = &use_policy();
    let shown: Vec<&RuleInfo> = rule_order::list_all()
        .map(Rule::info)
        .filter(|info| matches_filter(info, props.searching.filter()))
        .collect();
    let (taught, others): (Vec<_>, Vec<_>) =
        shown.iter().copied().partition(|info| TAUGHT_RULES.contains(&info.rule));
    html! {
        <div class="rules-tab">
            { filter_field(props, shown.len()) }
            <div class="panel rules">
                { summary(props, policy) }
                { section(props, policy, phrase!("rules.first").text(), &taught) }
                { for list_groups().iter().enumerate().map(|(index, (title, _))| group(props, policy, index, title, &others)) }
            </div>
            { finder::view(&props.searching, &props.send) }
        </div>
    }
}

/// Returns whether every word of `filter` occurs in the rule's id, names, description or sources.
fn matches_filter(info: &RuleInfo, filter: &str) -> bool {
    let searchable = [
        info.id,
        &name_rule(info.rule),
        &paper_rules::cite_name(info.rule).unwrap_or_default(),
        &paper_rules::list_variables(info.rule),
        info.text,
        TableText::Rule(info.rule).text(),
        info.source,
        &source(info),
        words::rule_citation(info.rule),
        info.shipped,
        &describe_purpose(info),
    ]
    .join(" ");
    let searchable = searchable.to_lowercase();
    filter.to_lowercase().split_whitespace().all(|word| searchable.contains(word))
}

fn filter_field(props: &Props, shown: usize) -> Html {
    let oninput = props.send.reform(|event: InputEvent| {
        let field: HtmlInputElement = event.target_unchecked_into();
        SearchAction::Filter(field.value()).into()
    });
    html! {
        <div class="filter">
            <input type="search" aria-label={phrase!("rules.filter").text()} placeholder={phrase!("rules.filter.examples").text()} autocomplete="off"
                value={props.searching.filter().to_string()} {oninput} />
            <span role="status">{ phrase!("rules.count", n = shown, all = RULES.len()).to_string() }</span>
        </div>
    }
}

/// Lists the rules that are off, with a button to switch them on.
fn summary(props: &Props, policy: &Policy) -> Html {
    let broken: Vec<Rule> = props.rules.broken().collect();
    if broken.is_empty() {
        return html! { if !policy.has_task_limits() { <p class="off">{ phrase!("rules.all_on").text() }</p> } };
    }
    let names = broken.iter().copied().map(name_rule).collect::<Vec<_>>().join(", ");
    html! {
        <p class="off modified">
            { phrase!("rules.off", names = names).to_string() }{ " " }
            <ActionButton class="try" msg={Action::Command(Command::Pressed(Statement::Mend(broken)))} send={props.send.clone()}>{ phrase!("rules.mend").text() }</ActionButton>
        </p>
    }
}

fn group(
    props: &Props,
    policy: &Policy,
    index: usize,
    title: &'static str,
    shown: &[&'static RuleInfo],
) -> Html {
    let first = list_groups()[index].1;
    let next = list_groups().get(index + 1).map(|(_, rule)| *rule);
    let belongs = |info: &&RuleInfo| info.rule >= first && next.is_none_or(|next| info.rule < next);
    section(props, policy, title, &Vec::from_iter(shown.iter().copied().filter(belongs)))
}

fn section(props: &Props, policy: &Policy, title: &'static str, rules: &[&'static RuleInfo]) -> Html {
    let rows: Vec<Html> = rules.iter().map(|info| rule_row(props, policy, info)).collect();
    if rows.is_empty() {
        return html! { <div key={title}></div> };
    }
    html! { <section key={title} aria-label={title}><h3>{ title }</h3><ul>{ for rows }</ul></section> }
}

fn rule_row(props: &Props, policy: &Policy, info: &'static RuleInfo) -> Html {
    let id = format!("rule-{}", info.id);
    html! {
        <li key={info.id} class={classes!((!props.rules.keep(info.rule)).then_some("broken"))}>
            { switch(props, policy, info, id.clone()) }
            <div>
                <label for={id}><b>{ paper_rules::name_in_list(info.rule) }</b>{ sentence(TableText::Rule(info.rule).text()) }</label>
                <small>{ format!("{} · {} · ", source(info), describe_purpose(info)) }<code>{ info.id }</code></small>
                <small>{ describe_known_bugs(info) }</small>
                { search_button(props, info.rule) }
            </div>
        </li>
    }
}

fn switch(props: &Props, policy: &Policy, info: &RuleInfo, id: String) -> Html {
    let (rule, on) = (info.rule, props.rules.keep(info.rule));
    let statement = if on { Statement::Break(vec![rule]) } else { Statement::Mend(vec![rule]) };
    let disabled = info.breaks.is_none() || !policy.allows_statement(&statement);
    let toggle = props.send.reform(move |event: Event| {
        // The change may be refused, and nothing is drawn again then.
        event.target_unchecked_into::<HtmlInputElement>().set_checked(on);
        Command::Pressed(statement.clone()).into()
    });
    html! { <input type="checkbox" role="switch" {id} checked={on} {disabled} onchange={toggle} /> }
}

/// Renders the search button if the rule protects an invariant.
fn search_button(props: &Props, rule: Rule) -> Html {
    if protected_invariant(rule).is_none() {
        return html! { <></> };
    }
    let begin = Action::Search(SearchAction::Begin(rule));
    html! {
        <ActionButton class="try" label={format!("{}: {}", phrase!("rules.find").text(), name_rule(rule))} msg={begin} send={props.send.clone()}>{ phrase!("rules.find").text() }</ActionButton>
    }
}

/// Capitalizes `text` and adds a full stop.
fn sentence(text: &str) -> String {
    let mut letters = text.chars();
    let first = String::from_iter(letters.next()).to_uppercase();
    phrase!("why.rule.text", rule = first + letters.as_str()).to_string()
}

/// Returns the rule's source with the abbreviations expanded.
fn source(info: &RuleInfo) -> String {
    if info.rule == Rule::LogTime {
        return phrase!("rules.deterministic").to_string();
    }
    let source = name_citation(Language::current(), info.source)
        .replace("F2", &phrase!("message.figure", n = 2_u32).to_string());
    source.replace("D ", &format!("{} §", phrase!("rules.dissertation")))
}

/// Describes what the rule protects, or what goes wrong without it.
fn describe_purpose(info: &RuleInfo) -> String {
    match (info.breaks, protected_invariant(info.rule)) {
        (_, Some(invariant)) => phrase!("rules.protects", guarantee = invariant.name()).to_string(),
        (None, _) => phrase!("rules.fixed").to_string(),
        (Some("disrupted"), _) => phrase!("rules.disrupted").to_string(),
        (Some(_), _) => phrase!("rules.stuck").to_string(),
    }
}

/// Names the real systems that shipped without the rule, if any did.
fn describe_known_bugs(info: &RuleInfo) -> String {
    if info.shipped.is_empty() {
        String::new()
    } else {
        phrase!("rules.shipped", systems = info.shipped).to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn filter_finds_rules_by_text_source_and_purpose() {
        let found = |filter: &str| {
            RULES.iter().filter(|info| matches_filter(info, filter)).map(|info| info.id).collect::<Vec<_>>()
        };
        assert_eq!(found("").len(), RULES.len());
        assert_eq!(found("§5.4.2"), ["commit-own-term"]);
        assert_eq!(found("election restriction"), ["vote-for-fresh-log"]);
        assert_eq!(found("consistency check"), ["log-matching-check"]);
        assert!(found("votedFor").contains(&"one-vote-a-term"));
        assert_eq!(found("VOTE pysync"), ["persist-vote"]);
        assert!(found("etcd").contains(&"refusal-carries-term"));
        assert!(found("election safety").contains(&"one-vote-a-term"));
        assert_eq!(found("no such thing"), [""; 0]);
        let first_of_all = RULES[0].rule;
        assert_eq!(list_groups()[0].1, first_of_all);
        assert!(list_groups().is_sorted_by_key(|(_, rule)| *rule));
    }

    #[test]
    fn describes_the_purpose_of_a_rule() {
        let check = |rule: Rule, expected: &str| assert_eq!(describe_purpose(rule.info()), expected);
        check(Rule::PersistVote, "protects Election Safety");
        check(Rule::AdoptHigherTerm, "cannot be switched off");
        check(Rule::PreVote, "without it healthy leaders are replaced");
        check(Rule::NoOpFirst, "without it nothing gets done");
    }
}
