//! The offers for a returning learner: a previously missed question and today's challenge.

use yew::prelude::*;

use crate::lesson::data::Part;
use crate::ui::browser::lessons::today;
use crate::ui::state::features::lessons::course::{Course, Review};
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::features::lessons::{LessonAction, LoadState};
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::lessons::prose;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub(super) struct CalendarProps {
    pub send: Callback<Msg>,
}

/// Reports the date when it is mounted, and draws nothing.
#[component]
pub(super) fn DateReporter(props: &CalendarProps) -> Html {
    let send = props.send.clone();
    use_effect_with((), move |()| send.emit(Input::Today(today()).into()));
    html! {}
}

/// Draws two offers. Both appear together, so that neither moves when the other has loaded.
pub(super) fn offers(course: &Course, send: &Callback<Msg>) -> Html {
    let is_loaded =
        course.review_state().candidates.is_empty() && matches!(course.index(), LoadState::Here(_));
    let offers = [review_offer(course).or_else(|| next_step(course)), daily_offer(course)];
    let draw = |Offer { label, topic, text, msg }| {
        let press = send.reform(move |_: MouseEvent| msg.clone().into());
        html! { <button onclick={press}><small>{ label }if let Some(topic) = topic { { " · " }{ topic } }</small><b>{ text }</b></button> }
    };
    html! {
        <div class="comeback" role="group" aria-label={phrase!("course.today").text()}>
            if is_loaded { { for offers.into_iter().flatten().map(draw) } }
        </div>
    }
}

struct Offer {
    label: &'static str,
    /// The title of the lesson that the offer belongs to; `None` if there is none, or if `text` is that title.
    topic: Option<String>,
    text: Html,
    msg: LessonAction,
}

fn review_offer(course: &Course) -> Option<Offer> {
    let review = course.review_state().review.as_ref()?;
    Some(Offer {
        label: phrase!("course.missed_one").text(),
        topic: Some(review.lesson.title.clone()),
        text: draw_question(review),
        msg: LessonAction::OpenReview,
    })
}

/// Draws a missed question for a button, which may hold neither paragraphs nor links.
pub(super) fn draw_question(review: &Review) -> Html {
    let Part::Ask(ask) = &review.lesson.steps[review.step].part else { return Html::default() };
    prose(&ask.html.split(['<', '>']).step_by(2).collect::<String>())
}

/// Offers the step at which the learner left the course.
fn next_step(course: &Course) -> Option<Offer> {
    let LoadState::Here(index) = course.index() else { return None };
    let (lesson, step) = index.step_to_continue(course.progress())?;
    let label = if !course.progress().has_begun_course() {
        phrase!("course.start_here").text()
    } else {
        phrase!("course.continue_course").text()
    };
    Some(Offer {
        label,
        topic: None,
        text: lesson.title.clone().into(),
        msg: LessonAction::Open(Link::lesson(&lesson.id, Some(step))),
    })
}

fn daily_offer(course: &Course) -> Option<Offer> {
    let daily = course.daily_challenge()?;
    let LoadState::Here(index) = course.index() else { return None };
    let lesson = index.lessons.iter().find(|lesson| daily.lesson.as_ref() == Some(&lesson.id));
    let label = match (course.progress().solution(&daily.id), daily.breaks_rule) {
        (Some(_), true) => phrase!("course.todays_rule").text(),
        (None, true) => phrase!("course.todays_rule_break").text(),
        (Some(_), false) => phrase!("course.todays_challenge_solved").text(),
        (None, false) => phrase!("course.todays_challenge").text(),
    };
    Some(Offer {
        label,
        topic: lesson.map(|lesson| lesson.title.clone()),
        text: phrase!("course.daily", title = &daily.title, n = daily.weight).to_string().into(),
        msg: LessonAction::OpenDaily,
    })
}
