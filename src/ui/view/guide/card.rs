//! The card about the last action in free play: why it matters, and how far it has come.

use yew::prelude::*;

use crate::story::card::{Card, CardButton, Milestone, MilestoneState};
use crate::ui::state::msg::Msg;
use crate::ui::state::screen::Dialog;
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::button;
use crate::words::language::phrase;
use crate::words::with_gap;

pub(super) fn view(card: &Card, send: &Callback<Msg>) -> Html {
    let remedy = |CardButton { label, statement, is_primary }: &CardButton| {
        let class = if *is_primary { "btn primary" } else { "btn" };
        button(class, &label.to_string(), Msg::Remedy(vec![statement.clone()]), send)
    };
    let write_name = card.is_your_turn.then(|| {
        button("btn primary", &phrase!("card.turn.name").to_string(), Msg::Stage(StageMsg::AskName), send)
    });
    let class = classes!("action-card", card.is_your_turn.then_some("your-turn"));
    html! {
        <div {class} tabindex="0" role="group" aria-label={card.title.to_string()} data-announce="">
            <div class="card-reason"><h2>{ card.title.to_string() }</h2><p>{ card.text.to_string() }</p></div>
            <div class="guide-now">{ if card.is_your_turn { your_turn(send) } else { progress(card) } }</div>
            <div class="guide-buttons">{ write_name.unwrap_or_default() }{ for card.buttons.iter().map(remedy) }</div>

        </div>
    }
}

/// Draws how far the action has come. A screen reader announces only the sentence, and not while it keeps changing.
fn progress(card: &Card) -> Html {
    let is_changing =
        card.milestones.as_ref().is_some_and(|[_, second, _]| second.state != MilestoneState::Done);
    let class = classes!("card-status", card.milestones.is_some().then_some("has-milestones"));
    html! {
        <>
            <p {class} data-quiet={is_changing.then_some("")}>{ card.status.to_string() }</p>
            if let Some(milestones) = &card.milestones {
                <ol class="milestones" data-quiet="">{ for milestones.iter().map(milestone) }</ol>
            }
            if let Some(next) = &card.next {
                <p><b>{ next.to_string() }</b></p>
            }
        </>
    }
}

fn milestone(Milestone { name, detail, state }: &Milestone) -> Html {
    let class = match state {
        MilestoneState::Done => "done",
        MilestoneState::UnderWay => "under-way",
        MilestoneState::Later => "later",
    };
    let current = (*state == MilestoneState::UnderWay).then_some("step");
    html! { <li {class} aria-current={current}><b>{ name.to_string() }</b>{ " " }<span>{ detail.to_string() }</span></li> }
}

/// Draws the invitation at the end of the tour.
fn your_turn(send: &Callback<Msg>) -> Html {
    let scenarios = phrase!("card.turn.scenarios").to_string();
    html! {
        <>
            <h2>{ phrase!("card.turn").to_string() }</h2>
            <p>
                <span>{ with_gap(phrase!("card.turn.text").text()) }</span>
                { button("link-button", &scenarios, Msg::Show(Dialog::Scenarios), send) }
            </p>
        </>
    }
}
