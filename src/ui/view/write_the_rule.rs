//! *Write the rule*: the question with its field and its answer, and beside them the names that the rule may use.

mod answer;
mod field;
mod words;

use std::rc::Rc;

use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::ui::state::features::figure_2::find_library_tab;
use crate::ui::state::features::write_the_rule::drafts::RuleDrafts;
use crate::ui::state::features::write_the_rule::state::{
    Outcome, RuleAction, RuleSheet, name_rule, write_fragment,
};
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::ui::view::button::button;
use crate::ui::view::lessons::focus_heading;
use crate::ui::view::practice_styles::use_stylesheet;
use crate::words::language::phrase;
use crate::written_rule::{Check, Expression, Rule};

/// The lessons whose last step leads to a rule.
const PREPARING_LESSONS: [(&str, Rule); 4] = [
    ("02-leader-election", Rule::Win),
    ("08-repairing-logs", Rule::Delete),
    ("09-election-restriction", Rule::Vote),
    ("10-figure-8", Rule::Commit),
];

/// The number of milliseconds for which a check works before the browser may handle events again.
const TURN_MILLISECONDS: f64 = 20.0;

/// Draws the whole stage.
pub(crate) fn view(sheet: &Rc<RuleSheet>, page: &Page, send: &Callback<Msg>) -> Html {
    let course = &page.visitor.course;
    let is_own = page.surface.records_answers();
    let props = Props {
        sheet: sheet.clone(),
        text: sheet.text(course).into(),
        outcome: sheet.outcome(course).clone(),
        drafts: is_own.then(|| course.practice().rules.clone()),
        offers_draft: is_own && sheet.hides_draft(course),
        send: send.clone(),
    };
    html! { <Screen ..props /> }
}

/// Draws the section of the library's tab *Practice*.
pub(crate) fn section(drafts: &RuleDrafts, send: &Callback<Msg>) -> Html {
    let solved = Rule::ALL.into_iter().filter(|rule| drafts.is_solved(*rule)).count();
    html! {
        <>
            <h2>{ phrase!("written.title").text() }</h2>
            <p>{ phrase!("written.about").text() }</p>
            <p class="row">
                { button("btn", phrase!("written.title").text(), RuleAction::Open(drafts.find_next()).into(), send) }
                if solved > 0 { <span>{ phrase!("decide.score", n = solved, all = Rule::ALL.len()).to_string() }</span> }
            </p>
        </>
    }
}

/// Draws the link from a lesson to its rule, if it has one.
pub(crate) fn invitation(lesson: &str) -> Html {
    let Some((_, rule)) = PREPARING_LESSONS.iter().find(|(id, _)| *id == lesson) else {
        return Html::default();
    };
    let label = phrase!("written.named", rule = name_rule(*rule));
    html! { <p class="row"><a class="btn" href={write_fragment(*rule, None)}>{ label.to_string() }</a></p> }
}

#[derive(Properties, PartialEq)]
struct Props {
    sheet: Rc<RuleSheet>,
    text: String,
    outcome: Outcome,
    /// `None` in front of a class.
    drafts: Option<RuleDrafts>,
    offers_draft: bool,
    send: Callback<Msg>,
}

#[component]
fn Screen(Props { sheet, text, outcome, drafts, offers_draft, send }: &Props) -> Html {
    let (stylesheet, is_styled) = use_stylesheet();
    let field = use_node_ref();
    let rule = sheet.rule();
    let reply = send.clone();
    let awaited = if let Outcome::Checking(expression) = outcome { Some(expression.clone()) } else { None };
    use_effect_with((rule, awaited), move |(rule, expression)| {
        let timer = expression.clone().map(|expression| check_in_slices(*rule, expression, reply));
        move || drop(timer)
    });
    use_effect_with((rule, is_styled), |_| {
        focus_heading(".write-rule h2[tabindex]");
    });
    let mistake = if let Outcome::Mistake(mistake) = outcome { Some(mistake) } else { None };
    let (question, note, row) = words::describe_rule(rule);
    let figure_2 = Action::Page(PageAction::OpenLibrary(find_library_tab(row)));
    html! {
        <>
            { stylesheet }
            if is_styled {
                <section key={rule.id()} class="write-rule" aria-label={phrase!("written.title").text()} data-written-rule={rule.id()}>
                    { list_rules(rule, drafts.as_ref(), send) }
                    <div class="rule-work">
                        <h2 id="rule-question" tabindex="-1">{ question.text() }</h2>
                        <div id="rule-notes">
                            <p>{ note.text() }</p>
                            <p class="aside">{ words::describe_language(rule) }</p>
                        </div>
                        if *offers_draft { { offer_draft(send) } }
                        { field::view(&field, text, mistake, send) }
                        <p class="row">
                            { button("btn primary", phrase!("written.check").text(), RuleAction::Check.into(), send) }
                            { button("btn", phrase!("back.figure_2.short").text(), figure_2, send) }
                        </p>
                        { answer::view(sheet, text, outcome, send) }
                    </div>
                    { field::list_names(&field, rule, send) }
                </section>
            }
        </>
    }
}

/// Checks between the browser's events, until the timer is dropped.
fn check_in_slices(rule: Rule, expression: Expression, send: Callback<Msg>) -> Interval {
    let mut running = Some(Check::new(rule, expression.clone()));
    Interval::new(0, move || {
        let start = js_sys::Date::now();
        while let Some(check) = &mut running
            && (js_sys::Date::now() - start).abs() < TURN_MILLISECONDS
        {
            if let Some(answer) = check.advance() {
                running = None;
                let checked = Box::new((rule, expression.clone(), answer));
                send.emit(Msg::Reply(Ticket::Page, Reply::RuleChecked(checked)));
            }
        }
    })
}

/// Draws a button for each rule. With `drafts`, the solved ones have a tick.
fn list_rules(open: Rule, drafts: Option<&RuleDrafts>, send: &Callback<Msg>) -> Html {
    html! {
        <nav class="rule-list" aria-label={phrase!("written.rules").text()}>
            for rule in Rule::ALL {
                <button class="btn" aria-current={(rule == open).then_some("true")} onclick={send.reform(move |_| RuleAction::Open(rule).into())}>
                    { name_rule(rule).text() }
                    if drafts.is_some_and(|drafts| drafts.is_solved(rule)) {
                        <span role="img" aria-label={phrase!("written.solved").text()}>{ "✓" }</span>
                    }
                </button>
            }
        </nav>
    }
}

fn offer_draft(send: &Callback<Msg>) -> Html {
    html! {
        <p class="row rule-linked">
            <span>{ phrase!("written.linked").text() }</span>
            { button("btn", phrase!("written.show_draft").text(), RuleAction::ShowDraft.into(), send) }
            { button("btn", phrase!("written.replace_draft").text(), RuleAction::ReplaceDraft.into(), send) }
        </p>
    }
}
