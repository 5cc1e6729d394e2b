//! The details of the cluster's health, which a press on the line under the headline opens.

use yew::prelude::*;

use crate::check::Verdict;
use crate::check::invariants::Invariant;
use crate::raft::{Term, quorum};
use crate::recording::Frame;
use crate::script::settings::changed_settings;
use crate::sim::cluster::Cluster;
use crate::ui::state::model::action::{Action, SeekAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::ui::view::commands::sentence;
use crate::words;
use crate::words::language::{Phrase, phrase};

/// Draws the details: who leads, what was changed, and each guarantee with its state.
pub(crate) fn details(frame: &Frame, send: &Callback<Msg>) -> Html {
    let cluster = &frame.cluster;
    let settings: Vec<String> = changed_settings(&cluster.settings).iter().map(ToString::to_string).collect();
    let leader =
        cluster.leader().map_or_else(|| phrase!("health.leader.none").to_string(), |id| id.to_string());
    let settings =
        if settings.is_empty() { phrase!("health.settings.default").to_string() } else { settings.join(" ") };
    let rules =
        words::name_rules_off(cluster.rules).unwrap_or_else(|| phrase!("health.rules.all").to_string());
    let facts = [
        (phrase!("health.servers"), words::state(cluster)),
        (phrase!("health.leader"), leader),
        (phrase!("health.term"), highest_term(cluster).to_string()),
        (phrase!("health.majority"), majority(cluster).to_string()),
        (phrase!("health.settings"), settings),
        (phrase!("health.rules"), rules),
    ];
    let concerns =
        words::concerns(cluster).into_iter().filter(|concern| concern.grave).map(|concern| concern.text);
    html! {
        <div class="health-details">
            <dl>{ for facts.into_iter().map(|(name, value)| html! { <><dt>{ name.to_string() }</dt><dd>{ value }</dd></> }) }</dl>
            { for words::no_majority(cluster).into_iter().chain(concerns).map(|text| html! { <p>{ sentence(&text) }</p> }) }
            <h3>{ phrase!("health.guarantees").to_string() }</h3>
            <ul>{ for Invariant::ALL.into_iter().map(|invariant| guarantee(invariant, frame, send)) }</ul>
        </div>
    }
}

fn guarantee(invariant: Invariant, frame: &Frame, send: &Callback<Msg>) -> Html {
    let Some(violation) = frame.violations.iter().find(|violation| violation.invariant == invariant) else {
        let state = describe_unbroken(invariant, frame.linearizable).to_string();
        return html! { <li><b>{ state }</b><p>{ sentence(invariant.text()) }</p></li> };
    };
    let go = send_on_click(Action::Seek(SeekAction::ToTime(violation.at)), send);
    html! {
        <li class="broken">
            <b>{ phrase!("health.broken", name = invariant.name()).to_string() }</b><p>{ violation.finding.to_string() }</p>
            <button class="btn" onclick={go}>{ phrase!("health.go").to_string() }</button>
        </li>
    }
}

/// Describes an invariant that isn't known to be broken.
fn describe_unbroken(invariant: Invariant, linearizable: Verdict) -> Phrase {
    match invariant == Invariant::Linearizability && matches!(linearizable, Verdict::NotDecided) {
        true => phrase!("health.undecided", name = invariant.name()),
        false => phrase!("health.holds", name = invariant.name()),
    }
}

/// Returns the highest term in any server's memory or on its disk.
fn highest_term(cluster: &Cluster) -> Term {
    let terms = cluster.machines.values().map(|machine| {
        machine.host.as_ref().map_or(machine.disk.durable.current_term, |host| host.server.current_term)
    });
    terms.max().unwrap_or_default()
}

/// Describes the majority of the newest configuration, such as `3 of 5`.
fn majority(cluster: &Cluster) -> Phrase {
    let Some(configuration) = words::configuration(cluster) else { return phrase!("health.majority.none") };
    let voters = configuration.voters.len();
    match configuration.is_joint() {
        true => phrase!("health.majority.joint", needed = quorum::majority(voters), voters = voters),
        false => phrase!("health.majority.of", needed = quorum::majority(voters), voters = voters),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_undecided_invariant_is_not_shown_as_holding() {
        let describe = |invariant, verdict| describe_unbroken(invariant, verdict).to_string();
        assert!(describe(Invariant::Linearizability, Verdict::Linearizable).ends_with(" holds"));
        assert!(describe(Invariant::Linearizability, Verdict::NotDecided).contains(" is not decided"));
        assert!(describe(Invariant::ElectionSafety, Verdict::NotDecided).ends_with(" holds"));
    }
}
