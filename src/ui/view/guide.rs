//! The strip under the action buttons. It shows scenario cards, a hint about the last action, or a scenario's notes.

use yew::prelude::*;

use crate::examples::scenarios::{SCENARIOS, Scenario};
use crate::story::{self, Action, Insight, Step, Suggestion};
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::model::Model;
use crate::ui::state::msg::Msg;
use crate::ui::state::run::runs::RunsMsg;
use crate::ui::state::time::notes::{self, Slide};
use crate::ui::view::button::button;
use crate::ui::view::lesson::review;
use crate::ui::view::scenarios::Featured;

/// Draws the strip. `next` is `None` where the visitor needs no guide; only a scenario's notes are shown then.
pub(crate) fn view(model: &Model, next: Option<&Suggestion>, send: &Callback<Msg>) -> Html {
    let content = match (model.guide.unmodified_scenario(), next, model.guide.tried.latest) {
        (Some(scenario), ..) => narration(scenario, notes::slide(model), send),
        (None, None, _) => return Html::default(),
        (None, Some(next), Some(action)) => {
            what_to_notice(story::insight(&model.frame.cluster, action), action, next, send)
        }
        (None, Some(_), None) => {
            review::view(&model.learning, send).unwrap_or_else(|| html! { <Featured send={send.clone()} /> })
        }
    };
    html! { <section class="guide" aria-label="What to notice">{ content }</section> }
}

fn what_to_notice(
    Insight { title, text, writes }: Insight,
    action: Action,
    next: &Suggestion,
    send: &Callback<Msg>,
) -> Html {
    let is_old_news = !matches!(action, Action::Write | Action::Heal);
    let learn = |class| button(class, "Learn how it works", Msg::Learn(LessonMsg::Show), send);
    let onward = match next.step {
        Step::Watch(scenario) => {
            html! { <>{ scenario_button("Watch it", scenario, send) }{ learn("btn") }</> }
        }
        Step::Learn => learn("btn primary"),
        Step::Act(_) | Step::Wait => Html::default(),
    };
    html! {
        <div key="notice" class="guide-note" data-announce="">
            <div><h2>{ title }</h2><p>{ text }</p></div>
            <div class="guide-now" data-quiet={(next.step == Step::Wait).then_some("")}>
                { for writes.into_iter().map(|write| html! { <p data-quiet={is_old_news.then_some("")}>{ write }</p> }) }
                <p><b>{ "Next: " }{ &next.text }</b></p>
            </div>
            <div class="guide-buttons">{ onward }</div>
        </div>
    }
}

fn narration(
    scenario: &'static Scenario,
    Slide { number, count, text }: Slide,
    send: &Callback<Msg>,
) -> Html {
    let mut later = SCENARIOS.iter().skip_while(|other| other.id != scenario.id).skip(1);
    let onward = match later.next() {
        _ if number < count => button("btn", "Skip ahead", Msg::SkipToNote, send),
        Some(next) => scenario_button("Next scenario", next, send),
        None => button("btn primary", "Learn how it works", Msg::Learn(LessonMsg::Show), send),
    };
    html! {
        <div key="narration" class="guide-note narration" data-announce="">
            <div><h2>{ scenario.title }</h2><p>{ scenario.text }{ " " }{ scenario.what_to_watch }</p></div>
            <div class="guide-now">
                <small>{ format!("Step {} of {}", number + 1, count + 1) }</small>
                <p><b>{ text.unwrap_or("First the servers choose a leader and get to work.".into()) }</b></p>
            </div>
            <div class="guide-buttons">
                { onward }
                { button("btn", "Replay", Msg::Runs(RunsMsg::Scenario(scenario.id)), send) }
                { button("btn", "Leave", Msg::LeaveScenario, send) }
            </div>
        </div>
    }
}

fn scenario_button(text: &str, scenario: &'static Scenario, send: &Callback<Msg>) -> Html {
    button("btn primary", text, Msg::Runs(RunsMsg::Scenario(scenario.id)), send)
}
