//! The Learn panel: the open lesson or challenge, the list of all, or the table of result codes.
//!
//! The texts are HTML rendered from Markdown, in which raw HTML is a fault.

pub(crate) mod aside;
pub(crate) mod ask;
pub(crate) mod bar;
mod dial;
pub(crate) mod drafts;
mod fit;
pub(crate) mod links;
pub(crate) mod list;
mod results;
pub mod review;
pub(crate) mod task;

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

use crate::lesson::Goal;
use crate::recording::link::locks::{Lock, Locks};
use crate::script::{Line, parse_line};
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::console::state::ConsoleState;
use crate::ui::state::lesson::data::Part;
use crate::ui::state::lesson::place::AnswerState;
use crate::ui::state::lesson::preview::LessonPreview;
use crate::ui::state::lesson::update::LessonMsg;
use crate::ui::state::lesson::{LessonState, LoadState, loading, steps};
use crate::ui::state::msg::Msg;
use crate::ui::view::puzzles;
use crate::words::language::{phrase, scenario_text, translate};

/// The DOM id of the feedback on an answer or task.
const VERDICT_ID: &str = "verdict";

#[derive(Properties)]
pub struct Props {
    /// The open lesson and the learner's progress.
    pub learning: Rc<LessonState>,
    /// The draft lessons being previewed, if any.
    pub drafts: Option<Rc<LessonPreview>>,
    /// Whether a stretch of the run is being shown.
    pub showing: bool,
    /// What an assignment has locked.
    pub locks: Locks,
    /// The console's input and output.
    pub talk: Rc<ConsoleState>,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.learning, &other.learning)
            && Rc::ptr_eq(&self.talk, &other.talk)
            && self.drafts == other.drafts
            && (self.showing, self.locks) == (other.showing, other.locks)
    }
}

/// Draws the panel.
#[component]
pub fn Panel(props: &Props) -> Html {
    let learning = &*props.learning;
    let send = props.send.clone();
    let panel = fit::use_fitted_text();
    let is_told = matches!(learning.at.answer, AnswerState::Told(..)) || learning.at.reached.is_some();
    let has_feedback = is_told || learning.at.outlook.dead_end.is_some();
    use_effect_with((learning.at.step, has_feedback), |(_, has_feedback)| {
        if *has_feedback {
            scroll_into_view(VERDICT_ID);
        }
    });
    use_effect_with((learning.at.hints, learning.at.solution), |help| {
        if *help != Default::default() {
            scroll_into_view(VERDICT_ID);
        }
    });
    use_effect_with(
        learning.is_generated() || learning.step().is_some_and(|step| is_about_data(&step.part)),
        |is_about_data| {
            show_data(*is_about_data);
        },
    );
    let is_listing = learning.link.is_none() && matches!(learning.index, LoadState::Here(_));
    use_effect_with((learning.link.clone(), learning.is_staged(), is_listing), |_| {
        focus_heading(".lesson h2[tabindex]");
    });
    let pressed = Callback::from(move |event: MouseEvent| links::handle_click(&event, &send));
    let inside = match (&learning.link, &learning.trouble) {
        (None, _) => match &learning.results {
            Some(results) => results::view(learning, results, &props.send),
            None => list::view(learning, &props.send),
        },
        (Some(_), Some(why)) => {
            html! { <>{ bar::top_bar(learning, &props.send) }{ error_view(props, why) }</> }
        }
        (Some(_), None) if learning.lesson.is_none() && learning.sheet.is_none() => {
            html! { <>{ bar::top_bar(learning, &props.send) }<p class="lesson-text loading">{ phrase!("lesson.loading_lesson").text() }</p></> }
        }
        (Some(_), None) => open_lesson_view(props),
    };
    let drafts = props.drafts.as_ref().map(|is| drafts::view(is, &props.send));
    let above = drafts.unwrap_or_else(|| drafts::own_course_line(learning));
    let class = classes!("lesson", is_told.then_some("is-told"));
    html! { <div {class} ref={panel} onclick={pressed}><review::DateReporter send={props.send.clone()} />{ above }{ inside }</div> }
}

/// Moves the focus to a new step's heading, so that screen readers and the Tab key start there. Returns `None`, and
/// leaves the focus alone, if it is outside the panel and the header.
pub(super) fn focus_heading(selector: &str) -> Option<()> {
    let document = web_sys::window()?.document().filter(|document| document.has_focus() == Ok(true))?;
    // The body has the focus if the focused element went away with the previous step.
    document.active_element().filter(|focused| focused.matches("body, .top *, .lesson *") == Ok(true))?;
    document.query_selector(selector).ok()??.dyn_into::<HtmlElement>().ok()?.focus().ok()
}

/// Returns whether a step asks what is in the logs or the data, or has the learner wait and watch that.
fn is_about_data(part: &Part) -> bool {
    let names_data =
        |goal: &Goal| [" holds ", " last=", " log="].iter().any(|word| goal.said.text.contains(word));
    match part {
        Part::Ask(ask) => ask.choices.iter().flat_map(|choice| &choice.when).any(names_data),
        Part::Do(task) => {
            task.goals.iter().any(names_data) && task.solution.lines().all(|line| line.starts_with("run "))
        }
        Part::Read | Part::Challenge(_) => false,
    }
}

/// Ticks or clears *Log and data*, which a phone shows in place of the ring. Returns `None` if there is no such box.
fn show_data(is_shown: bool) -> Option<()> {
    let tick = web_sys::window()?.document()?.query_selector(".show-logs input").ok()??;
    tick.dyn_into::<HtmlInputElement>().ok()?.set_checked(is_shown);
    Some(())
}

/// Draws a button that sends a message about lessons.
fn button(send: &Callback<Msg>, class: &'static str, word: impl Into<AttrValue>, learn: LessonMsg) -> Html {
    let press = send.reform(move |_: MouseEvent| Msg::Learn(learn.clone()));
    html! { <button class={classes!("btn", class)} onclick={press}>{ word.into() }</button> }
}

/// Runs a statement on the learner's behalf.
fn run_line(send: &Callback<Msg>, line: &str) {
    if let Ok(Some(Line::Act(statement))) = parse_line(line) {
        send.emit(Msg::Say(statement));
    }
}

/// Inserts a lesson's rendered HTML.
fn prose(text: &str) -> Html {
    Html::from_html_unchecked(AttrValue::from(text.to_string()))
}

/// Draws an error, with a retry button if loading failed.
fn error_view(props: &Props, why: &str) -> Html {
    if loading::is_unknown_link(&props.learning) {
        return html! {
            <div class="lesson-text" role="alert">
                <h2>{ phrase!("lesson.unknown").text() }</h2>
                <p>{ phrase!("lesson.unknown.text").text() }</p>
                <p class="row">{ button(&props.send, "primary", phrase!("lesson.all_lessons").text(), LessonMsg::Leave) }</p>
            </div>
        };
    }
    if steps::pending_file(&props.learning).is_none() {
        return html! {
            <div class="lesson-text" role="alert">
                <h2>{ phrase!("lesson.step_doesnt").text() }</h2>
                <p>{ phrase!("lesson.stops", why = why).to_string() }</p>
            </div>
        };
    }
    html! {
        <div class="lesson-text" role="alert">
            <h2>{ phrase!("lesson.lesson_didnt").text() }</h2>
            <p>{ phrase!("lesson.why", why = translate(why)).to_string() }</p>
            <p>{ phrase!("lesson.opening_lesson").text() }</p>
            <p class="row">{ button(&props.send, "primary", phrase!("lesson.try_again").text(), LessonMsg::Retry) }</p>
        </div>
    }
}

fn open_lesson_view(props: &Props) -> Html {
    let learning = &*props.learning;
    let key = learning.link.as_ref().map(|link| link.fragment()).unwrap_or_default();
    html! {
        <>
            { bar::top_bar(learning, &props.send) }
            <div class="lesson-body" role="group" aria-label={phrase!("lesson.lesson").text()} data-announce="" {key} tabindex="0">
                { if learning.lesson.is_some() { step(props) } else { challenge(props) } }
            </div>
            { aside::view(learning, &props.send) }
            { bar::view(learning, &props.send) }
        </>
    }
}

fn step(props: &Props) -> Html {
    let learning = &*props.learning;
    let (Some(lesson), Some(step)) = (&learning.lesson, learning.step()) else { return html! {} };
    let first = learning.at.step == 0 && !learning.is_review && learning.plan.is_none();
    html! {
        <div class="lesson-text">
            if first {
                <p class="question">{ &lesson.question }</p>
                { prose(&lesson.intro) }
                if lesson.for_builders && lesson.intro.is_empty() { <p class="over">{ phrase!("lesson.lesson_people").text() }</p> }
            }
            <h2 tabindex="-1">{ &step.title }</h2>
            { prose(&step.html) }
            if learning.at.away {
                { return_prompt(props) }
            } else {
                { exercise_view(props) }
            }
            if learning.at.is_improvised && !props.locks.has(Lock::Console) {
                { task::command_line(props) }
            }
            { puzzles::invitation(learning) }
            { playback_controls(props) }
        </div>
    }
}

/// Draws the step's question, task or challenge.
fn exercise_view(props: &Props) -> Html {
    let learning = &*props.learning;
    match learning.step().map(|step| &step.part) {
        Some(Part::Ask(asked)) => ask::view(asked, &learning.at, props.showing, &props.send),
        Some(Part::Do(todo)) => task::view(todo, None, props),
        Some(Part::Challenge(_)) => challenge(props),
        Some(Part::Read) | None => html! {},
    }
}

/// Draws the open challenge, alone or within a step.
fn challenge(props: &Props) -> Html {
    let learning = &*props.learning;
    let Some(sheet) = &learning.sheet else {
        return html! { <p class="loading">{ phrase!("lesson.loading_challenge").text() }</p> };
    };
    let task = task::view(&sheet.task, Some(&sheet.challenge), props);
    let is_step = learning.lesson.is_some();
    html! {
        <div class={(!is_step).then_some("lesson-text")}>
            if is_step {
                <h3>{ &sheet.challenge.title }</h3>
            } else {
                <h2 tabindex="-1">{ &sheet.challenge.title }</h2>
            }
            if learning.has_ended_plan() { { bar::plan_summary() } } else { { prose(&sheet.html) } }
            if learning.at.away && !is_step { { return_prompt(props) } } else { { task } }
            if !is_step { { playback_controls(props) } }
        </div>
    }
}

/// Draws the playback buttons and the current note. They appear and disappear, so they go last, where they shift no
/// other control.
fn playback_controls(props: &Props) -> Html {
    let at = &props.learning.at;
    if at.away {
        return html! {};
    }
    let play = props.send.reform(|_: MouseEvent| Msg::PlayOrPause);
    html! {
        <div class="shown">
            <div class="controls">
                if props.showing {
                    <button class="btn" onclick={play}>{ phrase!("lesson.play_pause").text() }</button>
                    { button(&props.send, "", phrase!("lesson.skip_end").text(), LessonMsg::Skip) }
                }
            </div>
            if let Some(remark) = &at.remark { <p class="remark">{ scenario_text(remark) }</p> }
        </div>
    }
}

/// Draws the prompt to return to the step after the learner has taken over its run.
fn return_prompt(props: &Props) -> Html {
    html! {
        <div class="card">
            <p><b>{ phrase!("lesson.youre_experimenting").text() }</b></p>
            <p>{ phrase!("lesson.run_yours").text() }</p>
            <p class="row">{ button(&props.send, "primary", phrase!("lesson.come_back").text(), LessonMsg::ComeBack) }</p>
        </div>
    }
}
