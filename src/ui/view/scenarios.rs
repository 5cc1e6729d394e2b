//! Scenarios as cards with a small picture each.

use yew::prelude::*;

use crate::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS, Scenario};
use crate::examples::{EXAMPLES, Example};
use crate::ui::state::features::guide::stops::{describe_scenario, open_situation};
use crate::ui::state::features::story::situations::is_figure_8;
use crate::ui::state::model::action::{Action, OpenAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::words::language::{phrase, scenario_text};

/// A server in a picture: its centre, its hue, and whether it wears a crown.
type Disc = (u8, u8, &'static str, bool);

/// The lines and servers of each scenario's picture, in the order of [`SCENARIOS`].
const PICTURES: [(&str, &[Disc]); SCENARIOS.len()] = [
    ("M18 30l16 16M34 30L18 46M42 38h9", &[(66, 38, "hue-2", true)]),
    ("M42 8h8v50h-8zM42 20h8M42 33h8M42 46h8", &[(21, 40, "hue-1", true), (71, 40, "hue-2", true)]),
    (
        "M46 19L22 50H38M46 19L70 50H54M42 45l8 10M50 45l-8 10",
        &[(46, 19, "hue-1", false), (22, 50, "hue-2", true), (70, 50, "hue-3", true)],
    ),
    ("M37 14h42v28H50l-10 7v-7h-3zM53 24a5 4 0 1 1 5 4v3M58 36v.1", &[(19, 44, "hue-1", true)]),
    (
        "M35 38h15M50 22v24a14 5 0 0 0 28 0V22a14 5 0 0 0-28 0a14 5 0 0 0 28 0M64 34v6l4 3",
        &[(26, 38, "hue-1", true)],
    ),
    (
        "M16 34L42 52L78 16M16 34L78 16",
        &[(16, 34, "hue-1", true), (42, 52, "hue-1", false), (78, 16, "hue-1", false)],
    ),
    ("M46 32h28v22H46zM52 32v-8a8 8 0 0 1 16-2M60 40v6", &[(21, 42, "hue-1", true)]),
    ("M54 34a10 10 0 1 0 2 8M55 27v8h-8", &[(16, 40, "hue-2", true), (76, 40, "hue-2", false)]),
    ("M42 12h34v11H42zM42 28h34v11H42zM42 44h34v11H42zM82 7L37 60", &[(20, 38, "hue-2", true)]),
];

/// Draws all scenarios, and after them the situations, which open paused.
pub(crate) fn all(send: &Callback<Msg>) -> Html {
    let situation = |example: &Example| {
        html! {
            <ActionButton class="scenario-card" msg={open_situation(example)} send={send.clone()}>
                <span><b>{ example.title() }</b><small>{ example.text() }</small></span>
            </ActionButton>
        }
    };
    html! {
        <>
            { cards(send) }
            <h3>{ phrase!("new_run.start_from").text() }</h3>
            <div class="scenario-cards">{ for EXAMPLES.iter().filter(|example| !is_figure_8(example)).map(situation) }</div>
        </>
    }
}

/// Draws a card for each scenario.
fn cards(send: &Callback<Msg>) -> Html {
    let card = |(scenario, (lines, discs)): (&'static Scenario, (&'static str, &[Disc]))| {
        html! {
            <ActionButton class="scenario-card" msg={Action::Open(OpenAction::Scenario(scenario.id))} send={send.clone()}>
                <svg viewBox="0 0 92 66" aria-hidden="true"><path d={lines} />{ for discs.iter().map(disc) }</svg>
                <span>
                    <b>{ scenario_text(scenario.title) }</b><small>{ describe_scenario(scenario) }</small>
                    if FIGURE_8_ENDINGS.contains(scenario) { <small>{ phrase!("scenarios.endings").text() }</small> }
                </span>
            </ActionButton>
        }
    };
    html! { <div class="scenario-cards">{ for SCENARIOS.iter().zip(PICTURES).map(card) }</div> }
}

fn disc(&(x, y, hue, leads): &Disc) -> Html {
    let crown = leads.then_some("M-7-12v-8l4 4 3-6 3 6 4-4v8z");
    html! { <g class={hue} transform={format!("translate({x} {y})")}><circle r="9" /><path d={crown} /></g> }
}
