//! The log puzzles in the frame: the question as the headline, the table as the picture, and the answers in the guide.

mod cards;
pub(super) mod table;

use std::rc::Rc;

use gloo_timers::callback::Interval;
use yew::prelude::*;

use crate::lesson::data::Lesson;
use crate::puzzle::{Answer, Solution, Table};
use crate::recording::link::locks::Locks;
use crate::slices::run_slice;
use crate::ui::browser::storage;
use crate::ui::state::features::guide::stops;
use crate::ui::state::features::lessons::state::LessonState;
use crate::ui::state::features::puzzles::state::{LOGS_FRAGMENT, Mode, PUZZLE_FRAGMENT, Puzzles};
use crate::ui::state::features::share::assignment::append_locks;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::state::model::reply::{Reply, Ticket};
use crate::ui::view::be_a_server::skills;
use crate::ui::view::guide::narrate;
use crate::ui::view::lessons::{aside, focus_heading};
use crate::ui::view::practice_styles::use_stylesheet;
use crate::ui::view::write_the_rule;
use crate::words::language::phrase;

/// The storage key of the last puzzle's number.
const NUMBER_KEY: &str = "puzzle";

/// The lessons whose last step leads to the puzzles.
const PREPARING_LESSONS: [&str; 3] = ["08-repairing-logs", "09-election-restriction", "10-figure-8"];

#[derive(Properties, PartialEq)]
struct Props {
    puzzles: Rc<Puzzles>,
    /// Whether the screen is in sight, rather than one of its runs.
    is_shown: bool,
    is_presented: bool,
    locks: Locks,
    send: Callback<Msg>,
}

impl Props {
    fn of(puzzles: &Rc<Puzzles>, page: &Page, send: &Callback<Msg>) -> Props {
        Props {
            puzzles: puzzles.clone(),
            is_shown: page.shows_puzzles(),
            is_presented: page.surface.asks_class(),
            locks: page.visitor.locks,
            send: send.clone(),
        }
    }

    /// Returns all answers, if they are shown at once.
    fn all_answers(&self) -> Option<&[Answer]> {
        let Mode::Own { answers, .. } = self.puzzles.mode() else { return None };
        stops::shows_all_answers(&self.puzzles, self.is_presented, self.locks).then_some(answers)
    }

    /// Returns why the typed table can't be read. The stored answers then belong to an earlier table, and would mislead.
    fn error(&self) -> Option<&str> {
        if let Mode::Own { error, .. } = self.puzzles.mode() { error.as_deref() } else { None }
    }
}

/// Draws the headline and the picture.
pub(crate) fn view(puzzles: &Rc<Puzzles>, page: &Page, send: &Callback<Msg>) -> Html {
    html! { <PuzzleScreen ..Props::of(puzzles, page, send) /> }
}

/// Draws the guide's content.
pub(crate) fn narration(page: &Page, send: &Callback<Msg>) -> Html {
    let Some(puzzles) = page.puzzles() else { return Html::default() };
    let props = Props::of(puzzles, page, send);
    // Watching a run closes a lesson's aside, but the misconception stays with its guess.
    let feedback =
        if let Mode::Practice { feedback, .. } = puzzles.mode() { feedback.as_deref() } else { None };
    let mix_up = feedback.and_then(|it| it.misconception).map(|name| ("misconceptions", name.into()));
    let aside = aside::view(mix_up.as_ref(), &page.visitor.course, send);
    let cards = match (props.error(), props.all_answers()) {
        (Some(why), _) => html! { <p data-quiet="">{ why }</p> },
        (None, Some(answers)) => cards::all_answers(&puzzles.solution().table, answers, send),
        (None, None) => cards::one_question(&props, puzzles.revealed_answer(props.locks), &aside),
    };
    let class = classes!("puzzles", "puzzle-cards", puzzles.unsolved().is_some().then_some("searching"));
    let text = html! { <div {class}>{ cards }<p class="quiet" data-quiet="">{ phrase!("puzzle.assumptions").text() }</p></div> };
    narrate(stops::of_puzzles(puzzles, props.all_answers().is_some()), text, send)
}

/// Draws the links to a round, a rule and the puzzles, at the end of a lesson that prepares for them.
pub(crate) fn invitation(lesson_state: &LessonState) -> Html {
    let is_at_end = |lesson: &&Rc<Lesson>| {
        lesson_state.at().step + 1 == lesson.steps.len()
            && lesson_state.is_done()
            && !lesson_state.is_in_lecture()
    };
    let Some(lesson) = lesson_state.lesson().filter(is_at_end) else { return Html::default() };
    html! {
        <>
            { skills::invitation(&lesson.id) }
            { write_the_rule::invitation(&lesson.id) }
            if PREPARING_LESSONS.contains(&lesson.id.as_str()) {
                <p>{ phrase!("puzzle.invitation").text() }</p>
                <p class="row">{ links() }</p>
            }
        </>
    }
}

/// Draws the links to the next puzzle and to a table of one's own.
pub(crate) fn links() -> Html {
    html! {
        <>
            <a class="btn" href={last_puzzle()}>{ phrase!("puzzle.practise").text() }</a>
            <a class="btn" href={LOGS_FRAGMENT}>{ phrase!("puzzle.own").text() }</a>
        </>
    }
}

fn last_puzzle() -> String {
    format!(
        "{PUZZLE_FRAGMENT}={}",
        storage::get(NUMBER_KEY).and_then(|it| it.parse::<u32>().ok()).unwrap_or(1)
    )
}

/// Draws the screen, once its own stylesheet has loaded.
#[component]
fn PuzzleScreen(props: &Props) -> Html {
    let (stylesheet, is_styled) = use_stylesheet();
    let number = if let Mode::Practice { number, .. } = *props.puzzles.mode() { Some(number) } else { None };
    use_effect_with(number, |number| {
        if let Some(number) = number {
            storage::set(NUMBER_KEY, &number.to_string());
        }
    });
    // Remembers the address of the table that the user typed, so that they get it back after the practice puzzles.
    let own = use_mut_ref(|| LOGS_FRAGMENT.to_string());
    if number.is_none() {
        own.replace(props.puzzles.fragment());
    }
    let own = own.borrow().clone();
    let send = props.send.clone();
    use_effect_with(props.puzzles.unsolved().cloned(), move |table| {
        let search = table.clone().map(|table| solve_in_slices(table, send));
        move || drop(search)
    });
    // The button that led here has gone, and with it the focus.
    use_effect_with(is_styled && props.is_shown, |_| {
        focus_heading(".puzzles h2[tabindex]");
    });
    html! {
        <>
            { stylesheet }
            if is_styled && props.is_shown { { screen(props, number, &own) } }
        </>
    }
}

/// Searches between the browser's events, until the timer is dropped.
fn solve_in_slices(table: Table, send: Callback<Msg>) -> Interval {
    let mut search = Some(Box::pin(Solution::search(table)));
    Interval::new(0, move || {
        if let Some(solution) = search.as_mut().and_then(|search| run_slice(search.as_mut())) {
            search = None;
            send.emit(Msg::Reply(Ticket::Page, Reply::PuzzleSolved(Box::new(solution))));
        }
    })
}

fn screen(props: &Props, number: Option<u32>, own: &str) -> Html {
    let Props { puzzles, locks, .. } = props;
    let is_searching = puzzles.unsolved().is_some();
    let marked = puzzles.marked_table(props.is_presented, *locks);
    let heading = match &marked {
        None => phrase!("puzzle.unread").text(),
        Some(_) if is_searching => phrase!("puzzle.searching").text(),
        Some(marked) => marked.heading,
    };
    let table = marked.map(|it| table::view(it.table, it.answer.as_ref(), it.safety)).unwrap_or_default();
    let (other, fragment) = match number {
        Some(_) => (phrase!("puzzle.own"), own.into()),
        None => (phrase!("puzzle.practise"), last_puzzle()),
    };
    html! {
        <>
            <div class="now puzzles">
                <div class="caption" data-announce="">
                    <h2 class="told" tabindex="-1">{ heading }</h2>
                    <a class="btn" href={append_locks(&fragment, *locks)}>{ other.text() }</a>
                </div>
            </div>
            <div class={classes!("cluster", "puzzles", "puzzle-table", is_searching.then_some("searching"))}>
                { table }
                <p class="quiet">{ phrase!("puzzle.boxes").text() }</p>
            </div>
        </>
    }
}
