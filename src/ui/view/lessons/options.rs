//! The line under the picture that marks a new run, and names the options and rules which a step assumes.

use yew::prelude::*;

use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes};
use crate::sim::settings::Setting;
use crate::ui::state::features::lessons::options;
use crate::ui::state::model::page::RunPage;
use crate::words::language::{name_rule, phrase};

/// The number of Latin letters that fit into one row on a phone.
const MAX_ROW_LETTERS: usize = 58;
/// The number of rows for which `styles/frame.css` can make room.
const MAX_ROWS: usize = 4;

/// A piece of the line, which is never broken across rows.
enum Piece {
    Label(String),
    Words(String),
    /// A setting as it is typed.
    Code(String),
}

impl Piece {
    fn text(&self) -> &str {
        let (Piece::Label(text) | Piece::Words(text) | Piece::Code(text)) = self;
        text
    }
}

/// Draws the line, and returns it with the classes that make room for it; `None` if there is nothing to say.
pub(crate) fn view(page: &RunPage) -> Option<(Html, String)> {
    let pieces = list_pieces(page, true);
    if pieces.is_empty() {
        return None;
    }
    // The release page's security policy forbids a `style` attribute.
    let classes = format!("has-options option-rows-{}", count_rows(&pieces).min(MAX_ROWS));
    let draw = |piece| match piece {
        Piece::Label(text) => html! { <span>{ text }</span> },
        Piece::Words(text) => html! { <b>{ text }</b> },
        Piece::Code(text) => html! { <b><code>{ text }</code></b> },
    };
    Some((html! { <p class="assumed">{ for pieces.into_iter().map(draw) }</p> }, classes))
}

/// Returns the line for a slide's footer; `None` if there is nothing to say. The rules that are off are beside the title.
pub(crate) fn describe_for_footer(page: &RunPage) -> Option<String> {
    let pieces = list_pieces(page, false);
    let (opening, rest) = pieces.split_first()?;
    Some(format!("{} {}", opening.text(), Vec::from_iter(rest.iter().map(Piece::text)).join(", ")))
}

fn list_pieces(page: &RunPage, names_rules_off: bool) -> Vec<Piece> {
    let Some(lesson_state) = page.lesson().filter(|lesson| lesson.is_loaded()) else { return Vec::new() };
    let mut pieces = Vec::new();
    for (rule, is_on) in options::list_rules(lesson_state, &page.run.timeline.frame().cluster) {
        let words = match is_on {
            true => phrase!("lesson.options.rule_on", rule = name_rule(rule)),
            false if names_rules_off => phrase!("lesson.options.rule_off", rule = name_rule(rule)),
            false => continue,
        };
        pieces.push(Piece::Words(words.to_string()));
    }
    pieces
        .extend(options::list(lesson_state, &page.run.timeline.frame().cluster).into_iter().map(name_option));
    let opening = match (lesson_state.at().begins_new_run && !lesson_state.at().away, pieces.is_empty()) {
        (true, true) => Piece::Words(phrase!("lesson.options.new_run").to_string()),
        (true, false) => Piece::Words(phrase!("lesson.options.in_new_run").to_string()),
        (false, false) => Piece::Label(phrase!("lesson.options").to_string()),
        (false, true) => return pieces,
    };
    pieces.insert(0, opening);
    pieces
}

fn name_option(option: Setting) -> Piece {
    let words = match option {
        Setting::Noop(true) => phrase!("lesson.options.noop"),
        Setting::Noop(false) => phrase!("lesson.options.no_noop"),
        Setting::BackUp(BackUp::Entry) => phrase!("lesson.options.by_entry"),
        Setting::BackUp(BackUp::Term) => phrase!("lesson.options.by_term"),
        Setting::Changes(Changes::Book) => phrase!("lesson.options.no_guards"),
        Setting::MaxInflight(n) => phrase!("lesson.options.in_flight", n = n),
        Setting::SessionTimeout(Micros(0)) => phrase!("lesson.options.sessions_stay"),
        Setting::Timers(true) => phrase!("lesson.options.timers_on"),
        Setting::Timers(false) => phrase!("lesson.options.timers_off"),
        // The lessons name the other options as they are typed.
        other => return Piece::Code(other.to_string()),
    };
    Piece::Words(words.to_string())
}

/// Returns the number of rows that the pieces take on a phone.
fn count_rows(pieces: &[Piece]) -> usize {
    let mut rows = 0;
    let mut free = 0;
    for piece in pieces {
        // A Chinese character is as wide as two letters, and so is the gap between two pieces.
        let letters = piece.text().chars().map(|it| if it >= '\u{2e80}' { 2 } else { 1 }).sum::<usize>() + 2;
        if letters > free {
            rows += 1;
            free = MAX_ROW_LETTERS + 2;
        }
        free = free.saturating_sub(letters);
    }
    rows
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::open_lesson as open;
    use crate::page_fixture::run_command_line;
    use crate::ui::probes::Probes;
    use crate::ui::state::features::lessons::LessonAction;
    use crate::ui::state::features::lessons::link::Link;
    use crate::ui::state::model::action::Action;
    use crate::ui::state::shell::model::Model;

    use crate::ui::state::shell::update::apply;

    fn read_line(model: &Model) -> String {
        Vec::from_iter(list_pieces(&model.run_page(), true).iter().map(Piece::text)).join(" | ")
    }

    #[test]
    fn the_line_names_a_new_run_and_what_has_changed_since_the_step_before() {
        for (lesson, step, expected) in [
            ("02-leader-election", "nobody-leads-yet", ""),
            ("02-leader-election", "make-one-lead", "In this new run: | timers are on again"),
            ("04-heartbeats", "too-nervous", "In this new run: | election-timeout=30..45ms"),
            ("04-heartbeats", "question-1", "In this new run: | election-timeout=150..300ms"),
            ("04-heartbeats", "question-2", "This is a new run."),
            ("06-committed", "three-of-five", "In this run: | timers are off"),
            (
                "11-crash-and-disk",
                "if-it-speaks-first",
                "In this new run: | “write the vote to disk” is off | timers are off",
            ),
            (
                "11-crash-and-disk",
                "why-the-term",
                "In this new run: | “write the vote to disk” is on again | timers are off",
            ),
        ] {
            assert_eq!(read_line(&open(Link::lesson(lesson, Some(step)))), expected, "{step}");
        }
    }

    #[test]
    fn a_step_that_drops_the_learners_own_way_begins_a_new_run() {
        for (line, expected) in [("SET x 7", "This is a new run."), ("SET x 1", "")] {
            let mut model = open(Link::lesson("01-one-server", None));
            apply(&mut model, Action::Lesson(LessonAction::Skip));
            run_command_line(&mut model, line);
            apply(&mut model, Action::Lesson(LessonAction::Skip));
            apply(&mut model, Action::Lesson(LessonAction::Step(1)));
            assert_eq!(read_line(&model), expected, "{line}");
        }
    }

    #[test]
    fn the_line_names_a_tasks_solution_only_if_the_learner_has_used_it() {
        let mut lines = Vec::new();
        for is_solved in [false, true] {
            let mut model = open(Link::lesson("18-in-the-wild", Some("incident-two")));
            for _ in 0..2 * usize::from(is_solved) {
                apply(&mut model, Action::Lesson(LessonAction::Solution));
            }
            apply(&mut model, Action::Lesson(LessonAction::Skip));
            apply(&mut model, Action::Lesson(LessonAction::Step(4)));
            apply(&mut model, Action::Lesson(LessonAction::Again));
            lines.push(read_line(&model).contains("prevote=off"));
        }
        lines.push(
            read_line(&open(Link::lesson("18-in-the-wild", Some("the-sleeping-lock")))).contains("prevote"),
        );
        assert_eq!(lines, [false, true, false]);
    }

    #[test]
    fn a_piece_that_does_not_fit_takes_another_row() {
        let count = |text: &str| count_rows(&[Piece::Words(text.repeat(20)), Piece::Words(text.repeat(20))]);
        assert_eq!(["a", "ab", "日"].map(count), [1, 2, 2]);
    }
}
