//! The part of *Why?* that says what helps, with a button for each repair.

use yew::prelude::*;

use crate::sim::statement::Statement;
use crate::story::Diagnosis;
use crate::story::advice::{Proposals, Repair};
use crate::ui::base::moment::Moment;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::guide::short_answer::{offer_new_run, propose_repairs};
use crate::ui::state::model::action::{Action, ToolAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::button::button;
use crate::ui::view::commands::sentence;
use crate::words::language::phrase;
use crate::words::with_gap;

/// Draws the repairs. A trial holds for one moment, so while a simulated run plays, a button that pauses it takes their place.
pub(super) fn view(page: &RunPage, diagnosis: &Diagnosis, send: &Callback<Msg>) -> Html {
    let proposals = propose_repairs(page, diagnosis);
    if proposals.need_trial() && page.run.timeline.playback().playing && !page.run.timeline.is_live() {
        return draw_question(Action::Tool(ToolAction::Explain), send);
    }
    let new_run = offer_new_run(page, &diagnosis.reason);
    html! { <TriedRepairs moment={Moment(page.run.timeline.frame().clone())} {proposals} {new_run} send={send.clone()} /> }
}

/// Draws a button that asks for the repairs with `msg`.
pub(super) fn draw_question(msg: Action, send: &Callback<Msg>) -> Html {
    html! { <p>{ button("btn", phrase!("why.helps.ask").text(), msg, send) }</p> }
}

#[derive(Properties, PartialEq)]
struct Props {
    moment: Moment,
    proposals: Proposals,
    /// The label and the action of the button that leaves the run; `None` if there is no such button.
    new_run: Option<(String, Action)>,
    send: Callback<Msg>,
}

/// Runs the trials. As a component, it repeats them only when the moment or the proposals change.
#[component]
fn TriedRepairs(Props { moment, proposals, new_run, send }: &Props) -> Html {
    html! {
        <>
            { draw_all(&proposals.try_on(&moment.cluster), send) }
            if let Some((label, action)) = new_run { <p>{ button("btn", label, action.clone(), send) }</p> }
        </>
    }
}

pub(super) fn draw_all(repairs: &[Repair], send: &Callback<Msg>) -> Html {
    repairs.iter().enumerate().map(|(nth, repair)| draw(repair, nth == 0, send)).collect()
}

fn draw(Repair { text, statements, remark, .. }: &Repair, is_first: bool, send: &Callback<Msg>) -> Html {
    let heading = if is_first { phrase!("why.helps") } else { phrase!("why.helps.too") };
    let class = if is_first { "btn primary" } else { "btn" };
    let label = match &statements[..] {
        [Statement::Heal(None)] => phrase!("story.heal"),
        [Statement::Start(server)] => phrase!("story.start", servers = *server),
        [statement] if !is_first => phrase!("why.remedy.other", statement = statement.to_string()),
        _ => phrase!("why.remedy"),
    };
    html! {
        <>
            if !text.is_empty() { <p><b>{ with_gap(heading.text()) }</b>{ sentence(text) }</p> }
            if !statements.is_empty() { <p>{ button(class, &label.to_string(), Action::Command(Command::Remedy(statements.clone())), send) }</p> }
            if !remark.is_empty() { <p class="trial">{ sentence(remark) }</p> }
        </>
    }
}
