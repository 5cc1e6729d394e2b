//! A lesson or challenge in the guide. A step has three slots: the text, the exercise, and the feedback.
//!
//! The texts are HTML rendered from Markdown, in which raw HTML is a fault.

pub(crate) mod aside;
pub(crate) mod ask;
mod controls;
mod dial;
pub(crate) mod drafts;
pub(crate) mod folded_logs;
mod homework;
mod homework_files;
pub(crate) mod links;
pub(crate) mod list;
pub(crate) mod options;
pub(crate) mod practice;
pub(crate) mod readings;
mod remaining;
pub mod review;
mod slide;
mod students;
pub(crate) mod task;
#[cfg(test)]
mod tests;

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use crate::lesson::data::Part;
use crate::raft::ServerId;
use crate::recording::link::locks::Locks;
use crate::script::{Line, parse_line};
use crate::ui::browser::document;
use crate::ui::browser::site;
use crate::ui::draw::auto_scroll::scroll_into_view;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::guide::stops;
use crate::ui::state::features::lessons::course::Course;
use crate::ui::state::features::lessons::drafts::LessonPreview;
use crate::ui::state::features::lessons::place::AnswerState;
use crate::ui::state::features::lessons::slide::list_summary;
use crate::ui::state::features::lessons::state::{LessonAction, LessonState};
use crate::ui::state::features::lessons::{show, steps};
use crate::ui::state::features::platform::state::Standing;
use crate::ui::state::features::slide::is_open as is_slide;
use crate::ui::state::features::slide::name_rules_off;
use crate::ui::state::model::action::{Action, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::guide::narrate;
use crate::ui::view::guide::narration::measure_page;
use crate::ui::view::pointed::Pointed;
use crate::ui::view::puzzles;
use crate::words::language::{phrase, scenario_text};

/// The DOM id of the feedback on an answer or task.
const VERDICT_ID: &str = "verdict";

#[derive(Properties, Clone)]
pub struct Props {
    pub lesson_state: Rc<LessonState>,
    pub course: Rc<Course>,
    /// The open entry of the glossary or the misconceptions.
    pub aside: Option<(&'static str, String)>,
    /// The draft lessons being previewed, if any.
    pub drafts: Option<Rc<LessonPreview>>,
    /// Whether a stretch of the run is being shown.
    pub showing: bool,
    /// What an assignment has locked.
    pub locks: Locks,
    /// Whether a learning platform has the score; `None` outside a package's homework.
    pub standing: Option<Standing>,
    /// The console's input and output.
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        Rc::ptr_eq(&self.lesson_state, &other.lesson_state)
            && Rc::ptr_eq(&self.course, &other.course)
            && self.aside == other.aside
            && self.drafts == other.drafts
            && (self.showing, self.locks, self.standing) == (other.showing, other.locks, other.standing)
    }
}

pub(crate) fn view(page: &Page, action_buttons: &Html, send: &Callback<Msg>) -> Html {
    let Some(lesson_state) = page.lesson().cloned() else { return Html::default() };
    let lesson = Props {
        standing: page.visitor.platform.find_standing(lesson_state.homework()),
        lesson_state,
        course: page.visitor.course.clone(),
        aside: page.screen.aside.clone(),
        drafts: page.services.drafts.clone(),
        showing: page.run().is_some_and(show::is_under_way),
        locks: page.visitor.locks,
        send: send.clone(),
    };
    let has_frame = is_slide(page);
    let rules_off = name_rules_off(page).filter(|_| has_frame);
    let is_squeezed = page.surface.is_small && page.screen.tool() == Some(Tool::Commands);
    html! { <OpenLesson {lesson} action_buttons={action_buttons.clone()} is_presented={page.surface.asks_class()} {has_frame} {rules_off} {is_squeezed} /> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct OpenLessonProps {
    pub lesson: Props,
    /// The three buttons, for a task or an experiment.
    pub action_buttons: Html,
    pub is_presented: bool,
    /// Whether the step has a slide's frame, which a small window has no room for.
    #[prop_or_default]
    pub has_frame: bool,
    /// The words for the rules that are off, beside a slide's title.
    #[prop_or_default]
    pub rules_off: Option<String>,
    /// Whether *Commands* leaves the guide only a few lines.
    #[prop_or_default]
    pub is_squeezed: bool,
}

#[component]
pub(crate) fn OpenLesson(
    OpenLessonProps { lesson: props, action_buttons, is_presented, has_frame, rules_off, is_squeezed }: &OpenLessonProps,
) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = lesson_state.at();
    let is_told = !at.away
        && (matches!(at.answer, AnswerState::Told(..))
            || at.reached.is_some()
            || at.outlook.dead_end.is_some());
    use_effect_with((lesson_state.link().clone(), lesson_state.is_staged()), |_| {
        focus_heading(".lesson h2[tabindex]");
    });
    use_effect_with((is_told, is_told && *is_squeezed, at.hints, at.solution, props.aside.clone()), |news| {
        if *news != Default::default() {
            reveal_feedback();
        }
    });
    let has_missed = !is_told && !props.showing && !at.unmet_goals.is_empty();
    use_effect_with(has_missed.then_some(at.actions), |actions| {
        // While a row of targets is open, the learner is still at work, and its buttons must stay where they are.
        if actions.is_some() && document().get_element_by_id(controls::TARGETS_ID).is_none() {
            scroll_into_view(task::UNMET_GOALS_ID);
        }
    });
    let text = match lesson_state.error() {
        Some(why) => error_view(props, why),
        None if lesson_state.lesson().is_none() && lesson_state.sheet().is_none() => {
            html! { <p class="lesson-text loading">{ phrase!("lesson.loading_lesson").text() }</p> }
        }
        None if *is_presented => slide::view(props, is_told, *has_frame, rules_off.as_deref()),
        None => slots(props, action_buttons, is_told),
    };
    let stops = stops::lesson::of(lesson_state, &props.course, props.showing, *is_presented);
    let sender = send.clone();
    html! {
        <div class="lesson" onclick={move |event| links::handle_click(&event, &sender)}>
            { origin(&props.course,  props.drafts.as_deref(), send) }
            { narrate(stops, text, send) }
        </div>
    }
}

/// Draws the line that says that the lessons aren't Raftarium's own, if they aren't. Also reports today's date.
pub(crate) fn origin(course: &Course, drafts: Option<&LessonPreview>, send: &Callback<Msg>) -> Html {
    let line = drafts.map_or_else(|| drafts::own_course_line(course), |it| drafts::view(it, send));
    html! { <><review::DateReporter send={send.clone()} />{ line }</> }
}

/// Draws the open step. With `is_told`, the exercise is over, and a wide guide shows the feedback in place of the text.
fn slots(props: &Props, action_buttons: &Html, is_told: bool) -> Html {
    let Props { lesson_state, send, .. } = props;
    let at = lesson_state.at();
    let (exercise, feedback) = match (lesson_state.step().map(|step| &step.part), lesson_state.task()) {
        _ if at.away => (Some(experiment(props, action_buttons)), Html::default()),
        (_, Some(task)) => (Some(task::view(task, props, action_buttons)), task::feedback(task, props)),
        (Some(Part::Ask(asked)), _) => {
            (Some(ask::view(asked, at, send)), ask::feedback(asked, at, props.showing, send))
        }
        (Some(Part::Challenge(_)), _) => (
            Some(html! { <p class="loading">{ phrase!("lesson.loading_challenge").text() }</p> }),
            Html::default(),
        ),
        (Some(Part::Read | Part::Do(_)) | None, _) => (None, Html::default()),
    };
    let key = lesson_state.link().fragment();
    let has_question = !at.away && matches!(lesson_state.step().map(|step| &step.part), Some(Part::Ask(_)));
    let class = classes!(
        "slots",
        exercise.is_some().then_some("has-exercise"),
        has_question.then_some("has-question"),
        is_told.then_some("is-told")
    );
    html! {
        <><div {key} {class} data-playing={props.showing.then_some("")}>
            <div class="lesson-text">{ text_of_step(lesson_state) }{ text_of_challenge(lesson_state) }</div>
            if let Some(exercise) = exercise { <div class="exercise">{ exercise }</div> }
            <div class="feedback" id={VERDICT_ID}>
                { aside::view(props.aside.as_ref(), &props.course, send) }
                if let Some(remark) = at.remark.as_ref().filter(|_| !at.away && !is_told) { <p class="remark">{ scenario_text(remark) }</p> }
                { feedback }
                if let Some(server) = lesson_state.offered_close_up().filter(|_| is_told) { { close_up_button(server, send) } }
                // A task's feedback has these two in its middle.
                if lesson_state.task().is_none() { { remaining::view(props) }{ homework::hand_in(props) } }
                if lesson_state.has_ended_plan() {
                    <h3>{ phrase!("plan.summary").text() }</h3>
                    { plan_summary(lesson_state) }
                }
                if lesson_state.lesson().is_some() { { puzzles::invitation(lesson_state) } }
            </div>
        </div></>
    }
}

/// Draws the button that opens *Inside*, which then shows the step's server.
fn close_up_button(server: ServerId, send: &Callback<Msg>) -> Html {
    let send = send.clone();
    let onclick = move |_| {
        send.emit(Action::Select(None).into());
        send.emit(ToolAction::Open(Tool::Inside).into());
    };
    html! { <p class="row"><button class="btn quiet" {onclick}>{ phrase!("lesson.look_inside", s = server).to_string() }</button></p> }
}

fn text_of_step(lesson_state: &LessonState) -> Html {
    let (Some(lesson), Some(step)) = (lesson_state.lesson(), lesson_state.step()) else {
        return Html::default();
    };
    html! {
        <>
            if lesson_state.at().step == 0 && !lesson_state.is_review() && !lesson_state.is_in_lecture() {
                <p class="question">{ &lesson.question }</p>
                { prose(&lesson.intro) }
                if lesson.for_builders && lesson.intro.is_empty() { <p class="over">{ phrase!("lesson.lesson_people").text() }</p> }
            }
            <h2 tabindex="-1">{ &step.title }</h2>
            { prose(&step.html) }
        </>
    }
}

fn text_of_challenge(lesson_state: &LessonState) -> Html {
    html! {
        if let Some(sheet) = lesson_state.sheet() {
            if lesson_state.lesson().is_some() { <h3>{ &sheet.challenge.title }</h3> } else { <h2 tabindex="-1">{ &sheet.challenge.title }</h2> }
            { prose(&sheet.html) }
        }
    }
}

/// Draws the buttons for a step whose run the learner has taken over.
fn experiment(props: &Props, action_buttons: &Html) -> Html {
    html! {
        <>
            <p><b>{ phrase!("lesson.youre_experimenting").text() }</b></p>
            { action_buttons.clone() }
            <p class="row">{ button(&props.send, "primary", phrase!("stops.resume").text(), LessonAction::ComeBack) }</p>
            <p class="facts">{ phrase!("lesson.run_yours").text() }</p>
        </>
    }
}

/// Draws what the class takes home from a plan.
fn plan_summary(lesson_state: &LessonState) -> Html {
    html! {
        <div class="plan-summary">
            <ul>{ for list_summary(lesson_state).iter().map(|point| html! { <li>{ point.text() }</li> }) }</ul>
            <p>{ phrase!("plan.assignment").text() }</p>
        </div>
    }
}

/// Scrolls the guide to the feedback, or to its top if all the feedback is in sight there. Returns `None` if no step is open.
fn reveal_feedback() -> Option<()> {
    let feedback: HtmlElement = document().get_element_by_id(VERDICT_ID)?.dyn_into().ok()?;
    let guide = feedback.offset_parent()?;
    let fits_first_page = feedback.offset_top() + feedback.offset_height() <= measure_page(&guide);
    guide.set_scroll_top(if fits_first_page { 0 } else { feedback.offset_top() });
    Some(())
}

/// Moves the focus to a new step's heading, so that screen readers and the Tab key start there. Returns `None`, and
/// leaves the focus alone, if it is in a text field, or outside the panel and the header.
pub(super) fn focus_heading(selector: &str) -> Option<()> {
    let document = web_sys::window()?.document().filter(|document| document.has_focus() == Ok(true))?;
    // The body has the focus if the focused element went away with the previous step.
    document
        .active_element()
        .filter(|focused| focused.matches("body, .top *, .time *, .guide *") == Ok(true))
        .filter(|focused| focused.matches("textarea,input[type=text]") == Ok(false))?;
    document.query_selector(selector).ok()??.dyn_into::<HtmlElement>().ok()?.focus().ok()?;
    // Focusing may have scrolled past the lesson's introduction.
    document.query_selector(".guide-text").ok()??.set_scroll_top(0);
    Some(())
}

/// Draws a button that sends a message about lessons.
fn button(
    send: &Callback<Msg>,
    class: &'static str,
    word: impl Into<AttrValue>,
    action: impl Into<Action>,
) -> Html {
    let msg: Action = action.into();
    html! { <ActionButton class={classes!("btn", class)} {msg} send={send.clone()}>{ word.into() }</ActionButton> }
}

/// Runs a statement on the learner's behalf.
fn run_line(send: &Callback<Msg>, line: &str) {
    if let Ok(Some(Line::Act(statement))) = parse_line(line) {
        send.emit(Command::Pressed(statement).into());
    }
}

/// Inserts a lesson's rendered HTML.
pub(super) fn prose(text: &str) -> Html {
    html! { <Pointed html={site::adapt_links(text)} /> }
}

/// Draws an error, with a retry button if loading failed.
fn error_view(props: &Props, why: &str) -> Html {
    if steps::is_unknown_link(&props.lesson_state, &props.course) {
        return html! {
            <div class="lesson-text" role="alert">
                <h2>{ phrase!("lesson.unknown").text() }</h2>
                <p>{ phrase!("lesson.unknown.text").text() }</p>
                <p class="row">{ button(&props.send, "primary", phrase!("lesson.all_lessons").text(), LessonAction::Leave) }</p>
            </div>
        };
    }
    if steps::pending_file(&props.lesson_state).is_none() {
        return html! {
            <div class="lesson-text" role="alert">
                <h2>{ phrase!("lesson.step_doesnt").text() }</h2>
                <p>{ phrase!("lesson.stops", why = why).to_string() }</p>
                // An author has the faults in the banner.
                { for props.drafts.iter().filter(|it| !it.is_from_author()).map(|it| drafts::faults(it)) }
            </div>
        };
    }
    html! {
        <div class="lesson-text" role="alert">
            <h2>{ phrase!("lesson.lesson_didnt").text() }</h2>
            <p>{ phrase!("lesson.why", why = why).to_string() }</p>
            if props.drafts.is_none() && site::address().is_some() { <p>{ phrase!("lesson.opening_lesson").text() }</p> }
            <p class="row">{ button(&props.send, "primary", phrase!("lesson.try_again").text(), LessonAction::Retry) }</p>
        </div>
    }
}
