//! The answer to *Why?*: a summary, the events that caused it, and the rule that
//! decided it.

mod repairs;

use yew::prelude::*;

use crate::check::invariants::Invariant;
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::event::EventId;
use crate::story::advice::Proposals;
use crate::story::{Diagnosis, Reason};
use crate::ui::base::clock;
use crate::ui::state::features::guide::short_answer::ShortAnswer;
use crate::ui::state::features::why::state::{ExplainAction, OpenExplanation};
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::button::button;
use crate::ui::view::commands;
use crate::why::{Step, Subject, Why, code};
use crate::words::language::{Language, Slot, phrase};
use crate::words::{self, name_citation};

/// Renders the answer, or the button that asks for it.
pub fn view(
    asked: Option<&OpenExplanation>,
    selected: bool,
    cluster: &Cluster,
    send: &Callback<Msg>,
) -> Html {
    match asked {
        Some(asked) => {
            let draw_repairs = |diagnosis: &Diagnosis| {
                repairs::draw_all(&Proposals::of(cluster, diagnosis, &|_| true).try_on(cluster), send)
            };
            answer(asked, cluster, &draw_repairs, send)
        }
        None if selected => html! {
            <p class="ask-why"><button class="btn small" title={phrase!("why.key").text()} onclick={on_click(send, ExplainAction::Selected)}>{ phrase!("stage.why").text() }</button></p>
        },
        None => html! {},
    }
}

/// Draws the answer about one subject, with the repairs that the open activity allows.
pub(crate) fn draw_long_answer(asked: &OpenExplanation, page: &RunPage, send: &Callback<Msg>) -> Html {
    answer(asked, &page.run.timeline.frame().cluster, &|diagnosis| repairs::view(page, diagnosis, send), send)
}

fn on_click(send: &Callback<Msg>, msg: ExplainAction) -> Callback<MouseEvent> {
    send.reform(move |_: MouseEvent| msg.into())
}

fn answer(
    asked: &OpenExplanation,
    cluster: &Cluster,
    draw_repairs: &dyn Fn(&Diagnosis) -> Html,
    send: &Callback<Msg>,
) -> Html {
    let request = asked.request();
    let why = asked.why();
    let news = asked.news();
    let diagnosis = why.explanation.clone().map(Diagnosis::from);
    let begun = why.event.is_none().then_some(match cluster.is_replay() {
        true => phrase!("why.older").text(),
        false => phrase!("why.always").text(),
    });
    html! {
        <section class="why">
            if !request.is_empty() { <p class="asked" role="status"><b>{ request }</b></p> }
            { for diagnosis.map(|it| draw_problem(&it.reason, draw_repairs(&it))) }
            <p class="asked" role="status">{ &why.sentence }</p>
            { event_list(phrase!("why.steps").text(), &why.steps, why.earlier, why.event, send) }
            <p>{ begun.unwrap_or_default() }</p>
            { event_list(phrase!("why.parts").text(), &why.parts, 0, None, send) }
            { all_effects(news) }
            { rule_section(why, cluster, send) }
            { sources(why) }
        </section>
    }
}

/// Draws the cluster's problem, what the user's last action has done, and the earlier explanations.
pub(crate) fn draw_short_answer(answer: &ShortAnswer, page: &RunPage, send: &Callback<Msg>) -> Html {
    let paragraph =
        |(nth, text): (usize, &String)| html! { <p>if nth == 0 { <b>{ text }</b> } else { { text } }</p> };
    let action = html! {
        if !answer.action.is_empty() { <div class="cause action-card">{ for answer.action.iter().enumerate().map(paragraph) }</div> }
    };
    let reason = answer.diagnosis.as_ref().map(|it| draw_problem(&it.reason, repairs::view(page, it, send)));
    html! {
        <>
            { short_answer(html! { <>{ for reason }{ action }</> }, send) }
            if !answer.earlier.is_empty() {
                <section class="why explained">
                    <h3>{ phrase!("why.explained").text() }</h3>
                    <ul>{ for answer.earlier.iter().map(|text| html! { <li>{ commands::sentence(text) }</li> }) }</ul>
                </section>
            }
        </>
    }
}

/// Draws a short explanation of the cluster's state, with a button for the detailed one.
pub(crate) fn short_answer(explanation: Html, send: &Callback<Msg>) -> Html {
    html! {
        <div class="short-answer" data-announce="">
            { explanation }
            { button("link-button", phrase!("why.latest").text(), Action::Explain(ExplainAction::Told), send) }
        </div>
    }
}

/// Draws why a leader can't commit, with a button that opens *Why?* about it.
pub(crate) fn draw_commit_problem(leader: ServerId, reason: &Reason, send: &Callback<Msg>) -> Html {
    draw_problem(
        reason,
        repairs::draw_question(Action::Explain(ExplainAction::Of(Subject::Role(leader))), send),
    )
}

/// Draws a problem's cause and consequence above its `repairs`.
fn draw_problem(reason: &Reason, repairs: Html) -> Html {
    html! {
        <div class="cause">
            <p><b>{ commands::sentence(&reason.cause) }</b></p>
            <p>{ commands::sentence(&reason.consequence) }</p>
            { repairs }
        </div>
    }
}

/// Renders a list of events, each with a button that seeks to it.
fn event_list(
    heading: &'static str,
    steps: &[Step],
    earlier: usize,
    asked: Option<EventId>,
    send: &Callback<Msg>,
) -> Html {
    if steps.is_empty() {
        return html! {};
    }
    let before = match earlier {
        0 => String::new(),
        1 => phrase!("why.earlier.one").text().into(),
        n => phrase!("why.earlier", n = n).to_string(),
    };
    let step = |step: &Step| {
        let go = on_click(send, ExplainAction::Go(step.event));
        let section = name_citation(Language::current(), step.section.unwrap_or_default());
        let last = asked == Some(step.event);
        html! {
            <li key={format!("{} {}", step.event.0, step.text)} class={classes!(last.then_some("itself"))} data-event={step.event.0.to_string()}>
                <button class="try" onclick={go} title={phrase!("why.go").text()}>{ clock::seconds(step.at) }</button>
                <span>{ &step.text }{ " " }<small>{ section }</small></span>
            </li>
        }
    };
    html! {
        <>
            <h3><span>{ heading }</span></h3>
            <p class="earlier">{ before }</p>
            <ol class="steps">{ for steps.iter().map(step) }</ol>
        </>
    }
}

/// Renders all effects of the event, if there are more than the summary shows.
fn all_effects(news: &[String]) -> Html {
    if news.len() < 2 {
        return html! {};
    }
    html! {
        <details>
            <summary>{ phrase!("why.all", n = news.len()).to_string() }</summary>
            <ul class="news">{ for news.iter().enumerate().map(|(index, text)| html! { <li key={index}>{ text }</li> }) }</ul>
        </details>
    }
}

/// Renders the deciding rule in words, or `unruled` if no rule decided.
fn rule_section(why: &Why, cluster: &Cluster, send: &Callback<Msg>) -> Html {
    let Some(rule) = why.rule else {
        return html! { <p class="no-rule">{ &why.unruled }</p> };
    };
    html! {
        <>
            <h3><span>{ phrase!("why.rule").text() }</span></h3>
            <p class="rule">{ phrase!("why.rule.text", rule = rule).to_string() }</p>
            { what_if_button(rule, why.decisive_rule().is_some(), cluster, send) }
        </>
    }
}

/// Renders what a beginner doesn't need, folded: the rule's id, source and function. While it is unfolded, the
/// stylesheet also shows the section of each event.
fn sources(why: &Why) -> Html {
    let has_sections = why.steps.iter().chain(&why.parts).any(|step| step.section.is_some());
    if why.rule.is_none() && !has_sections {
        return html! {};
    }
    html! {
        <details class="sources">
            <summary>{ phrase!("why.sources").text() }</summary>
            { for why.rule.map(|rule| rule_sources(rule, &why.beside)) }
            <p><small>{ phrase!("why.sources.key").text() }</small></p>
        </details>
    }
}

fn rule_sources(rule: Rule, beside: &[Rule]) -> Html {
    let also =
        (!beside.is_empty()).then(|| phrase!("why.also", rules = Slot::rule_names(beside)).to_string());
    html! {
        <>
            <p>{ phrase!("why.rule.is").text() }{ " " }<code>{ rule.id() }</code>{ " " }{ phrase!("why.rule.source", source = name_citation(Language::current(), words::rule_citation(rule)), purpose = describe_protection(rule)).to_string() }</p>
            <p class="code">{ phrase!("why.code").text() }{ " " }<code>{ for code::function(rule).split_inclusive("::").map(|part| html! { <>{ part }<wbr /></> }) }</code></p>
            <p class="also">{ also.unwrap_or_default() }</p>
        </>
    }
}

/// Describes what a rule protects, or what goes wrong without it.
pub fn describe_protection(rule: Rule) -> String {
    let Some(breaks) = rule.info().breaks else { return phrase!("why.fixed").text().into() };
    match Invariant::named(breaks) {
        Some(invariant) => phrase!("why.protects", guarantee = invariant.name()).to_string(),
        None if breaks == "disrupted" => phrase!("why.disrupted").text().into(),
        None => phrase!("why.stalls").text().into(),
    }
}

/// Draws a button that tries the moment again with `rule` switched off, if the rule decided what happened
/// (`is_decisive`).
fn what_if_button(rule: Rule, is_decisive: bool, cluster: &Cluster, send: &Callback<Msg>) -> Html {
    if rule.info().breaks.is_none() {
        return html! {};
    }
    if !cluster.rules.keep(rule) {
        return html! { <p class="what-if"><small>{ phrase!("why.is_off").text() }</small></p> };
    }
    if !is_decisive {
        return html! {};
    }
    let ask = on_click(send, ExplainAction::WhatIfNot(rule));
    html! {
        <p class="what-if">
            <button class="btn" onclick={ask}>{ phrase!("why.without").text() }</button>
            <small>{ phrase!("why.without.hint").text() }</small>
        </p>
    }
}

/// Renders the small "?" button next to a value.
pub fn help_button(subject: Subject, what: &str, send: &Callback<Msg>) -> Html {
    html! {
        <button class="why-small" aria-label={phrase!("why.value", what = what).to_string()} title={phrase!("stage.why").text()} onclick={on_click(send, ExplainAction::Of(subject))}>{ "?" }</button>
    }
}
