//! The strip under the action buttons. It shows scenario cards, the card about the last action, or a scenario's notes.

use yew::prelude::*;

use crate::examples::Example;
use crate::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS, Scenario};
use crate::story::card::{Card, CardButton, Milestone, MilestoneState};
use crate::ui::base::direction::Direction;
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::runs::RunsMsg;
use crate::ui::state::run::situation;
use crate::ui::state::screen::Dialog;
use crate::ui::state::time::notes::{self, Slide};
use crate::ui::state::types::stage::StageMsg;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::lesson::review;
use crate::ui::view::scenarios::{Featured, describe};
use crate::words::language::{Phrase, phrase, scenario_text, translate};
use crate::words::with_gap;

/// Draws the strip. Unless `is_guided`, only the notes of a scenario or a link are shown.
pub(crate) fn view(model: &Model, is_guided: bool, card: Option<&Card>, send: &Callback<Msg>) -> Html {
    let content = match model.guide.unmodified_scenario() {
        Some(scenario) => narration(scenario, notes::slide(model), send),
        None if model.guide.shows_notes => match model.guide.situation {
            Some(open) => situation_steps(open.example, situation::progress(model), send),
            None => shared_notes(notes::slide(model), send),
        },
        None if !is_guided => return Html::default(),
        None => review::view(&model.learning, send)
            .filter(|_| card.is_none() || model.guide.is_untouched())
            .or_else(|| card.map(|card| card_view(card, send)))
            .unwrap_or_else(|| html! { <Featured send={send.clone()} /> }),
    };
    html! { <section class="guide" aria-label={phrase!("card.name").to_string()}>{ content }</section> }
}

fn card_view(card: &Card, send: &Callback<Msg>) -> Html {
    let remedy = |CardButton { label, statement, is_primary }: &CardButton| {
        let class = if *is_primary { "btn primary" } else { "btn" };
        button(class, &label.to_string(), Msg::Remedy(vec![statement.clone()]), send)
    };
    let write_name = card.is_your_turn.then(|| {
        button("btn primary", &phrase!("card.turn.name").to_string(), Msg::Stage(StageMsg::AskName), send)
    });
    let class = classes!("guide-note", "action-card", card.is_your_turn.then_some("your-turn"));
    html! {
        <div key="card" {class} data-announce="">
            <div><h2>{ card.title.to_string() }</h2><p>{ card.text.to_string() }</p></div>
            <div class="guide-now">{ if card.is_your_turn { your_turn(send) } else { progress(card) } }</div>
            <div class="guide-buttons">{ write_name.unwrap_or_default() }{ for card.buttons.iter().map(remedy) }</div>
            <ExplainButton />
        </div>
    }
}

/// Draws the button with which a phone opens the left half of the card. The stylesheet reads its state.
#[component]
fn ExplainButton() -> Html {
    let is_open = use_state(|| false);
    let (expanded, name) = (is_open.to_string(), phrase!("card.explain").text());
    html! {
        <button class="explain" aria-label={name} aria-expanded={expanded} onclick={move |_| is_open.set(!*is_open)}>
            { OutlineIcon::CHEVRON.view() }
        </button>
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

#[inline(never)] // Keeps it out of the code that a first visit loads.
fn narration(
    scenario: &'static Scenario,
    Slide { number, count, text }: Slide,
    send: &Callback<Msg>,
) -> Html {
    let mut later = SCENARIOS.iter().skip_while(|other| other.id != scenario.id).skip(1);
    let onward = match later.next() {
        _ if number < count => button("btn", phrase!("scenarios.skip").text(), Msg::SkipToNote, send),
        Some(next) => scenario_button(phrase!("scenarios.next").text(), next, send),
        None => button("btn primary", phrase!("scenarios.learn").text(), Msg::Learn(LessonMsg::Show), send),
    };
    html! {
        <div key="narration" class="guide-note narration" data-announce="">
            <div><h2>{ scenario_text(scenario.title) }</h2><p>{ describe(scenario) }</p></div>
            <div class="guide-now">
                <small>{ phrase!("scenarios.step", n = number + 1, all = count + 1).to_string() }</small>
                <p><b>{ text.unwrap_or_else(|| phrase!("scenarios.start").to_string()) }</b></p>
                if FIGURE_8_ENDINGS.contains(scenario) { { endings(Some(scenario), send) } }
            </div>
            <div class="guide-buttons">
                { step_button(Direction::Back, number > 0, send) }
                { onward }
                { button("btn replay", phrase!("scenarios.replay").text(), Msg::Runs(RunsMsg::Scenario(scenario.id)), send) }
                { button("btn", phrase!("scenarios.leave").text(), Msg::LeaveScenario, send) }
            </div>
        </div>
    }
}

/// Draws a situation's text, and the buttons that go through its steps.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn situation_steps(example: &'static Example, (done, count): (usize, usize), send: &Callback<Msg>) -> Html {
    let again =
        RunsMsg::Begin { name: Some(translate(example.title)), script: example.script.into(), play: false };
    html! {
        <div key="situation" class="guide-note narration" data-announce="">
            <div><h2>{ translate(example.title) }</h2><p>{ phrase!("scenarios.interfere").text() }</p></div>
            <div class="guide-now">
                <small>{ phrase!("scenarios.step", n = done + 1, all = count + 1).to_string() }</small>
                <p><b>{ translate(example.text) }</b></p>
                if example.title.ends_with(" 8") { { endings(None, send) } }
            </div>
            <div class="guide-buttons">
                { step_button(Direction::Back, done > 0, send) }
                { step_button(Direction::Onward, done < count, send) }
                { button("btn", phrase!("scenarios.again").text(), Msg::Runs(again), send) }
                { button("btn", phrase!("menu.close").text(), Msg::LeaveScenario, send) }
            </div>
        </div>
    }
}

fn step_button(direction: Direction, is_possible: bool, send: &Callback<Msg>) -> Html {
    let label = match direction {
        Direction::Back => phrase!("scenarios.previous_step"),
        Direction::Onward => phrase!("scenarios.next_step"),
    };
    let onclick = send_on_click(Msg::Stage(StageMsg::Step(direction)), send);
    // With `aria-disabled` the button keeps the focus. With `disabled`, the focus would move to the button for the
    // opposite direction.
    html! { <button class="btn" aria-disabled={(!is_possible).then_some("true")} {onclick}>{ label.text() }</button> }
}

/// Draws the two endings of Figure 8. `open` is the one that plays, if any.
fn endings(open: Option<&Scenario>, send: &Callback<Msg>) -> Html {
    let ending = |(scenario, label): (&'static Scenario, Phrase)| {
        let (is_open, msg) = (open == Some(scenario), Msg::Stage(StageMsg::OpenEnding(scenario.id)));
        html! { <button class="link-button" aria-pressed={is_open.to_string()} onclick={send_on_click(msg, send)}>{ label.text() }</button> }
    };
    let labels = [phrase!("scenarios.ending.lost"), phrase!("scenarios.ending.kept")];
    html! { <p class="endings" data-quiet="">{ phrase!("scenarios.endings").text() }{ for FIGURE_8_ENDINGS.iter().zip(labels).map(ending) }</p> }
}

/// Draws the latest note of a run from a link, with the way to the next one.
fn shared_notes(Slide { number, count, text }: Slide, send: &Callback<Msg>) -> Html {
    let onward = match number < count {
        true => {
            button("btn replay primary", phrase!("notes.next").text(), Msg::Page(Direction::Onward), send)
        }
        false => Html::default(),
    };
    html! {
        <div key="notes" class="guide-note narration" data-announce="">
            <div><h2>{ phrase!("notes.title", n = count).to_string() }</h2><p>{ phrase!("notes.keys").text() }</p></div>
            <div class="guide-now">
                if number > 0 { <small>{ phrase!("notes.number", n = number, all = count).to_string() }</small> }
                <p><b>{ text.unwrap_or_default() }</b></p>
            </div>
            <div class="guide-buttons">{ step_button(Direction::Back, number > 0, send) }{ onward }{ button("btn", phrase!("notes.hide").text(), Msg::LeaveScenario, send) }</div>
        </div>
    }
}

fn scenario_button(text: &str, scenario: &'static Scenario, send: &Callback<Msg>) -> Html {
    button("btn primary", text, Msg::Runs(RunsMsg::Scenario(scenario.id)), send)
}
