//! The health of the cluster: one line under the sentence on top, and the details that open when it is pressed.

use yew::prelude::*;

use crate::check::Verdict;
use crate::check::invariants::Invariant;
use crate::raft::{Term, quorum};
use crate::recording::Frame;
use crate::script::settings::changed_settings;
use crate::sim::cluster::Cluster;
use crate::story::Narration;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::msg::Msg;
use crate::ui::state::screen::Dialog;
use crate::ui::view::button::send_on_click;
use crate::ui::view::console::sentence;
use crate::ui::view::header::rules_off;
use crate::words;

/// Draws the health line. `narration` is `None` while a lesson asks a question that the line might answer.
pub(crate) fn line(narration: Option<&Narration>, frame: &Frame, send: &Callback<Msg>) -> Html {
    let (icon, verdict, meaning) = match narration {
        None => (OutlineIcon::QUESTION, "Your turn.", "The run goes on when you answer."),
        Some(Narration { verdict, meaning, is_healthy: true, .. }) => {
            (OutlineIcon::HEALTHY, &**verdict, &**meaning)
        }
        Some(Narration { verdict, meaning, .. }) => (OutlineIcon::WARNING, &**verdict, &**meaning),
    };
    let broken = frame.violations.first().map(|violation| violation.invariant);
    let alarm = broken.filter(|_| narration.is_some());
    html! {
        <>
            <button class={classes!("health", alarm.map(|_| "broken"))} data-verdict={broken.map_or("safe", Invariant::id)}
                title="Show the details" disabled={narration.is_none()} onclick={send_on_click(Msg::Show(Dialog::Health), send)}>
                { icon.view() }
                <span>{ rules_off(&frame.cluster) }<b>{ verdict }</b>{ " " }{ sentence(meaning) }</span>
            </button>
            <span class="out-of-sight" role="alert">{ alarm.map_or("", |_| verdict) }</span>
        </>
    }
}

/// Draws the details: who leads, what was changed, and each guarantee with its state.
pub(crate) fn details(frame: &Frame, send: &Callback<Msg>) -> Html {
    let cluster = &frame.cluster;
    let settings: Vec<String> = changed_settings(&cluster.settings).iter().map(ToString::to_string).collect();
    let facts = [
        ("Servers", words::state(cluster)),
        ("Leader", cluster.leader().map_or("none".into(), |id| id.to_string())),
        ("Term", highest_term(cluster).to_string()),
        ("Majority", majority(cluster)),
        ("Settings", if settings.is_empty() { "default".into() } else { settings.join(" ") }),
        ("Rules", words::modified(cluster.rules).unwrap_or("all on".into())),
    ];
    let concerns =
        words::concerns(cluster).into_iter().filter(|concern| concern.grave).map(|concern| concern.text);
    html! {
        <div class="health-details">
            <dl tabindex="-1" autofocus=true>{ for facts.into_iter().map(|(name, value)| html! { <><dt>{ name }</dt><dd>{ value }</dd></> }) }</dl>
            { for words::no_majority(cluster).into_iter().chain(concerns).map(|text| html! { <p>{ sentence(&text) }</p> }) }
            <h3>{ "Guarantees (invariants), checked after every event" }</h3>
            <ul>{ for Invariant::ALL.into_iter().map(|invariant| guarantee(invariant, frame, send)) }</ul>
        </div>
    }
}

fn guarantee(invariant: Invariant, frame: &Frame, send: &Callback<Msg>) -> Html {
    let Some(violation) = frame.violations.iter().find(|violation| violation.invariant == invariant) else {
        let state = unbroken_state(invariant, frame.linearizable);
        return html! { <li><b>{ invariant.name() }{ " " }{ state }</b><p>{ invariant.text() }</p></li> };
    };
    let (at, send) = (violation.at, send.clone());
    let go = move |_| [Msg::CloseDialog, Msg::Seek(at)].into_iter().for_each(|msg| send.emit(msg));
    html! {
        <li class="broken">
            <b>{ invariant.name() }{ " is broken" }</b><p>{ &violation.text }</p>
            <button class="btn" onclick={go}>{ "Go to that moment" }</button>
        </li>
    }
}

/// Describes an invariant that isn't known to be broken.
fn unbroken_state(invariant: Invariant, linearizable: Verdict) -> &'static str {
    match invariant == Invariant::Linearizability && matches!(linearizable, Verdict::NotDecided) {
        true => "is not decided: too many calls at once",
        false => "holds",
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
fn majority(cluster: &Cluster) -> String {
    let Some(configuration) = words::configuration(cluster) else { return "none: no server runs".into() };
    let voters = configuration.voters.len();
    let joint = if configuration.is_joint() { ", in both the old and the new voters" } else { "" };
    format!("{} of {voters}{joint}", quorum::majority(voters))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_undecided_invariant_is_not_shown_as_holding() {
        assert_eq!(unbroken_state(Invariant::Linearizability, Verdict::Linearizable), "holds");
        assert!(
            unbroken_state(Invariant::Linearizability, Verdict::NotDecided).starts_with("is not decided")
        );
        assert_eq!(unbroken_state(Invariant::ElectionSafety, Verdict::NotDecided), "holds");
    }
}
