//! The quiet line under the headline, and the buttons beside it. A press on the line opens *Why?*.

use yew::prelude::*;

use crate::check::invariants::Invariant;
use crate::sim::cluster::Cluster;
use crate::story::Narration;
use crate::story::card::{Card, CardButton};
use crate::story::second_line::{SecondLine, Topic};
use crate::story::sides::{is_gone, sides};
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::state::features::commands::action::{Command, FieldAction};
use crate::ui::state::features::guide::alarm::Alarm;
use crate::ui::state::features::guide::invitation::Invitation;
use crate::ui::state::features::guide::second_line::ShownLine;
use crate::ui::state::features::guide::stops::offer_figure_8;
use crate::ui::state::features::lessons::state::LessonAction;
use crate::ui::state::features::stage::{self, repair};
use crate::ui::state::model::action::{Action, OpenAction, RingAction, ToolAction};
use crate::ui::state::model::activity::Role;
use crate::ui::state::model::layout::Narrator;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::screen::Dialog;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::commands::sentence;
use crate::ui::view::guide::narration::draw_control;
use crate::ui::view::header::rules_off;
use crate::words::join_sentences;
use crate::words::language::{Slot, phrase};

/// A line with more bytes is set in smaller type where room is short.
const MAX_LARGE_LENGTH: usize = 108;
/// The number of buttons that fit beside a wide line.
const MAX_OFFERS: usize = 3;

/// Draws the line. Screen readers also get the verdict on the cluster's health, which others see in the picture.
pub(crate) fn view(
    page: &RunPage,
    shown: &ShownLine,
    narration: &Narration,
    card: Option<&Card>,
    send: &Callback<Msg>,
) -> Html {
    let SecondLine { topic, text, .. } = &shown.line;
    let broken = page.run.timeline.frame().violations.first().map(|violation| violation.invariant);
    let is_alarm = *topic == Topic::BrokenGuarantee;
    let is_opening = card.is_none()
        && *topic == Topic::Health
        && page.run.guide.is_untouched()
        && matches!(page.role, Role::FreePlay)
        && page.layout().narrator == Some(Narrator::Card);
    // A card's button would seem to belong to the red line.
    let offers = offers(page, card.filter(|_| !is_alarm), shown.invitation, send);
    let class = classes!(
        "status",
        is_opening.then_some("is-opening"),
        (text.len() > MAX_LARGE_LENGTH || !offers.is_empty()).then_some("long")
    );
    let has_verdict = !page.is_asking() && !is_alarm && !text.starts_with(&narration.verdict);
    html! {
        <div {class} data-announce={(*topic == Topic::Pause).then_some("")} data-spoken={describe_picture(page)}>
            <span class="out-of-sight">
                if !page.lesson().is_some_and(|lesson| lesson.is_for_beginners()) { { rules_off(&page.run.timeline.frame().cluster) }{ " " } }
                if has_verdict { { &narration.verdict } }
            </span>
            <p class="second-line">
                <button class={classes!("health", is_alarm.then_some("broken"))} data-verdict={broken.map_or("safe", Invariant::id)}
                    title={phrase!("health.show").text()} disabled={text.is_empty()} onclick={send_on_click(Action::Tool(ToolAction::Explain), send)}>
                    <span>{ sentence(text) }</span>
                    if is_opening { <span class="purpose">{ phrase!("idea.title", title = phrase!("stage.purpose")).to_string() }</span> }
                </button>
                if text.is_empty() && page.layout().narrator == Some(Narrator::Notes) {
                    <span class="compare-offers">{ for offer_figure_8(page).iter().map(|it| draw_control("compare-offer", it, send)) }</span>
                }
            </p>
            <div class="next-steps">{ for offers }</div>
            if Alarm::of(page) == Alarm::Shrunk { { harm_mark(send) } }
            <span class="out-of-sight" role="alert">{ if is_alarm { narration.verdict.as_str() } else { "" } }</span>
        </div>
    }
}

/// Returns what only the picture shows, as lines to announce: the sides of a split network, and the leader's term.
/// `None` where a question or a story's captions decide what is shown.
fn describe_picture(page: &RunPage) -> Option<String> {
    if page.is_asking()
        || page.lesson().is_some_and(|lesson| lesson.is_for_beginners())
        || page.layout().narrator == Some(Narrator::Notes)
    {
        return None;
    }
    let cluster = &page.run.timeline.frame().cluster;
    let mut lines = if cluster.network.any_cut() { describe_sides(cluster) + "\n" } else { String::new() };
    if let Some(host) = cluster.leader().and_then(|id| cluster.machines[&id].host.as_ref()) {
        lines += &phrase!("summary.leads", s = host.server.id, term = host.server.current_term).to_string();
    }
    Some(lines)
}

fn describe_sides(cluster: &Cluster) -> String {
    let mut sentences = Vec::new();
    for side in sides(cluster) {
        let present = side.servers.into_iter().filter(|id| !is_gone(cluster, *id));
        sentences
            .push(phrase!("is.side", n = sentences.len() + 1, servers = Slot::list(present)).to_string());
    }
    join_sentences(sentences)
}

/// Draws what is left of the red line.
fn harm_mark(send: &Callback<Msg>) -> Html {
    let name = phrase!("harm.reopen").text();
    html! {
        <ActionButton class="btn harm-mark" label={name} title={name} msg={Action::Ring(RingAction::ReopenAlarm)} send={send.clone()}>
            { OutlineIcon::WARNING.view() }<span>{ name }</span>
        </ActionButton>
    }
}

/// Returns the buttons beside the line, the most useful first. A narrow line has room for two.
fn offers(page: &RunPage, card: Option<&Card>, invitation: Invitation, send: &Callback<Msg>) -> Vec<Html> {
    let mut offers = Vec::new();
    if let Some((label, msg)) = stage::way_on(page) {
        offers.push(button("btn primary way-on", label, msg, send));
    }
    if repair::is_offered(page) {
        let label = phrase!("stage.repair_by_entry").text();
        offers.push(button("btn repair-offer", label, Action::Open(OpenAction::RepairByEntry), send));
    }
    // A card's buttons act on the cluster, which would replace the rest of the run.
    let Some(card) = card.filter(|_| page.run.timeline.now() >= page.run.timeline.latest()) else {
        return offers;
    };
    let invites = invitation.is_shown() && offers.is_empty();
    // Whichever came first keeps its place: the invitation, or the buttons of the card that has brought it.
    if !invites || invitation.is_new() {
        offers.extend(card.buttons.iter().map(|it| remedy(it, send)));
    }
    if invites {
        let class = if card.is_your_turn { "btn primary" } else { "btn" };
        offers.extend([
            button(class, phrase!("card.turn.watch").text(), Action::Show(Dialog::Scenarios), send),
            button("btn", phrase!("card.turn.learn").text(), Action::Lesson(LessonAction::Show), send),
            button("btn", phrase!("card.turn.name").text(), Action::Field(FieldAction::AskName), send),
        ]);
        offers.truncate(MAX_OFFERS);
    }
    offers
}

fn remedy(CardButton { label, statement, is_primary }: &CardButton, send: &Callback<Msg>) -> Html {
    let class = if *is_primary { "btn primary" } else { "btn" };
    button(class, &label.to_string(), Action::Command(Command::Remedy(vec![statement.clone()])), send)
}
