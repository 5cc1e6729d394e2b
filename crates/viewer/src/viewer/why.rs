//! The verdict on a message log: the broken rule and the hints with their evidence, or where progress stopped.

use raftarium_page::features::lessons::link::Link;
use yew::prelude::*;

use crate::foreign::log::StepId;
use crate::foreign::{Fault, Hint, Run, Verdict};

/// The number of lines that show how names were matched.
const MAX_MATCHINGS: usize = 12;

pub(super) fn view(run: &Run, seek: &Callback<StepId>) -> Html {
    html! {
        <section class="log-why" aria-label="Why?" tabindex="0">
            { for run.fault.iter().map(|fault| explain(run, fault, seek)) }
            { for run.hints.iter().map(|hint| explain_hint(run, hint, seek)) }
            if run.fault.is_none() { { progress(run, seek) } }
            { for run.describe_fields().iter().map(|sentence| html! { <p>{ sentence }</p> }) }
            { for run.limits.iter().map(|limit| html! { <p>{ format!("Note: {limit}.") }</p> }) }
            { matching(run) }
        </section>
    }
}

/// Draws a line of the log as a button that goes there.
fn line(run: &Run, step: StepId, seek: &Callback<StepId>) -> Html {
    let told = run.log.describe(step);
    html! {
        <li><button onclick={seek.reform(move |_| step)}>
            <b>{ format!("Line {}: {}", run.log.steps[step].line, told[0]) }</b>
            { for told[1..].iter().map(|body| html! { <code>{ body }</code> }) }
        </button></li>
    }
}

fn explain(run: &Run, fault: &Fault, seek: &Callback<StepId>) -> Html {
    let rule = fault.rule.info();
    html! {
        <>
            <h3>{ "Why? " }<code>{ rule.id }</code></h3>
            <p class="finding">{ &fault.text }</p>
            <p><b>{ "Usual mistake. " }</b>{ rule.mistake }</p>
            { lesson_link(rule.lesson) }
            if let Some(hint) = run.hints.first() {
                <p>{ "This run also has a hint below: " }<code>{ hint.symptom.info().id }</code></p>
            }
            <ol>{ for fault.evidence.iter().map(|step| line(run, *step, seek)) }</ol>
            if let Some(assumption) = fault.assumption { <p><b>{ "Assumption. " }</b>{ assumption }</p> }
            <p><b>{ "The paper. " }</b>{ rule.paper }</p>
        </>
    }
}

fn explain_hint(run: &Run, hint: &Hint, seek: &Callback<StepId>) -> Html {
    let info = hint.symptom.info();
    html! {
        <>
            <h3 class="log-hint">{ "Hint " }<code>{ info.id }</code></h3>
            <p class="finding">{ &hint.text }</p>
            <p><b>{ "Usual mistakes. " }</b>{ info.mistake }</p>
            { lesson_link(info.lesson) }
            <ol>{ for hint.evidence.iter().map(|step| line(run, *step, seek)) }</ol>
            <p><b>{ "The paper. " }</b>{ info.paper }</p>
        </>
    }
}

fn lesson_link(lesson: &str) -> Html {
    let href = format!("./{}", Link::lesson(lesson, None).fragment());
    html! { <p><a {href} target="_blank">{ "Open the lesson on this rule in a new tab" }</a></p> }
}

/// Returns the verdict in one line, with the first hint if no rule is broken.
pub(super) fn summary(run: &Run) -> String {
    match run.hints.first().filter(|_| run.fault.is_none()) {
        Some(hint) => {
            format!("Line {} gives a hint: {}", run.log.steps[hint.step].line, hint.symptom.info().id)
        }
        None => describe_verdict(run),
    }
}

fn describe_verdict(run: &Run) -> String {
    match (&run.fault, run.verdict()) {
        (Some(fault), _) => {
            format!("Line {} breaks a rule: {}", run.log.steps[fault.step].line, fault.rule.info().id)
        }
        (None, _) if run.is_silent() => "Nobody sent anything".into(),
        (None, Verdict::Unread) => "No request of Raft was understood".into(),
        (None, Verdict::PartlyRead) => "Partly read: no broken rule found in that part".into(),
        (None, Verdict::Clean | Verdict::Broken) => "No broken rule found".into(),
    }
}

fn progress(run: &Run, seek: &Callback<StepId>) -> Html {
    let progress = run.progress();
    html! {
        <>
            <h3>{ describe_verdict(run) }</h3>
            <p>{ "Messages don't show every mistake, and another run may take another path." }</p>
            <h3>{ if progress.lasted { "Commits went on until the end" } else { "Where progress stopped" } }</h3>
            { for progress.sentences.iter().map(|sentence| html! { <p>{ sentence }</p> }) }
            if progress.lasted && run.hints.is_empty() {
                <p><b>{ "If the test failed, " }</b>{ "check what your servers apply, and in which order." }</p>
            }
            if progress.first_refusal.is_some() && run.hints.is_empty() {
                <p><b>{ "Worth checking. " }</b>{ "Does the leader lower nextIndex after a refusal, and far enough to catch up in time?" }</p>
            }
            <ol>{ for progress.last_commit.into_iter().chain(progress.first_refusal).map(|step| line(run, step, seek)) }</ol>
        </>
    }
}

/// Shows how the author's names were understood. It is open if some weren't.
fn matching(run: &Run) -> Html {
    let suggestions = run.suggestions();
    let names: Vec<String> = suggestions
        .iter()
        .take(MAX_MATCHINGS)
        .map(|(ours, theirs)| format!("\"{ours}\": \"{theirs}\""))
        .collect();
    html! {
        <details open={!names.is_empty()}>
            <summary>{ if names.is_empty() { "How your names were read" } else { "Some names weren't understood" } }</summary>
            { for run.log.matchings.iter().take(MAX_MATCHINGS).map(|matching| html! { <code>{ matching.describe() }</code> }) }
            if !names.is_empty() {
                <p>{ "The checks that need them are off. To correct a name, add this to the log's first line:" }</p>
                <code>{ format!("\"names\": {{{}}}", names.join(", ")) }</code>
            }
        </details>
    }
}
