//! Log puzzles in the page: a typed table or a numbered puzzle. A run is watched as a generated lesson.

pub mod marks;
pub mod state;

use std::pin::pin;
use std::rc::Rc;

use crate::base::direction::Direction;
use crate::features::lessons::LessonAction;
use crate::features::lessons::course::Achievement;
use crate::features::lessons::state::LessonState;
use crate::features::pictures::state::View;
use crate::features::puzzles::state::{Disclosure, Mode, PuzzleAction, Puzzles};
use crate::lesson::data::{Lesson, Part, Step};
use crate::lesson::html::escape_text;
use crate::model::action::Action;
use crate::model::activity::Activity;
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;
use crate::model::parameters::trim_to_word;
use crate::puzzle::{Chapter, Guess, Puzzle, Run, Solution, Table, name};
use crate::recording::link::locks::Lock;
use crate::slices::run_slice;
use crate::stored::exercises::PuzzleBookmark;
use crate::words::language::{Slot, phrase};

/// The table of `#logs`.
const EXAMPLE: &str = "1,1,2,2,4,4/1,1,2,2/1,1,2/1,1,3,3,3/1,1";

/// Puzzles are offered by their numbers, except that these pairs change places. The second of each pair has the trap of
/// Figure 8, an entry on a majority that can still be lost, which would otherwise come only once before number 44.
const SWAPPED_PUZZLES: [[u32; 2]; 9] =
    [[2, 20], [8, 44], [14, 50], [23, 53], [29, 56], [35, 77], [41, 80], [47, 83], [59, 86]];

/// Removes the punctuation of the sentence around a link. A table may end in signs of its own, as in `1,2/-/?` or `[1,2]`.
fn trim_sentence(table: &str) -> &str {
    let word = trim_to_word(table);
    let signs = &table[word.len()..];
    let has_own_signs = word.is_empty()
        || signs.contains(['/', '-', '_'])
        || signs.contains(",?")
        || signs.contains(":?")
        || table.contains(['[', '{']);
    if has_own_signs { table.trim_end_matches(['.', ',', ';', '!', ')']) } else { word }
}

/// Returns the activity of a table at its first question.
pub fn start(mode: Mode) -> Rc<Puzzles> {
    Rc::new(Puzzles {
        mode,
        unsolved: None,
        question: 0,
        progress: Disclosure::Hidden,
        guess: None,
        watched: None,
    })
}

/// Returns the table of an address, or the example if the address has none.
pub(crate) fn read_address(value: &str) -> Mode {
    let value = match trim_sentence(value) {
        "" => EXAMPLE,
        value => value,
    };
    let text = value.replace('/', "\n").replace(',', " ").replace(':', ": ");
    match Table::read(&text) {
        Ok(table) => own(text, None, Solution::of(table)),
        Err(why) => own(text, Some(why.to_string()), Solution::of(Table::of(vec![Vec::new(); 3]))),
    }
}

impl Puzzles {
    /// Describes what the address doesn't. `step` is the open step of the run that is being watched, if any.
    pub fn bookmark(&self, step: usize) -> PuzzleBookmark {
        let (text, picked) = match &self.mode {
            Mode::Own { text, .. } => (Some(text.clone()), Vec::new()),
            Mode::Practice { picked, .. } => (None, picked.clone()),
        };
        let watched = self.watched.map(|run| (run.into(), step));
        PuzzleBookmark {
            text,
            question: self.question,
            progress: self.progress.into(),
            picked,
            guess: self.guess.clone().map(Into::into),
            watched,
        }
    }
}

/// Returns to a bookmark of the table that has just been opened from its address.
pub fn restore(open: &mut Puzzles, cx: &mut Context, bookmark: &PuzzleBookmark) {
    bookmark.text.iter().for_each(|text| retype(open, text.clone()));
    open.progress = bookmark.progress.into();
    open.guess = bookmark.guess.clone().map(Into::into);
    let servers = open.solution().table.logs.len();
    match &mut open.mode {
        Mode::Own { answers, .. } => open.question = bookmark.question.min(answers.len().saturating_sub(1)),
        Mode::Practice { picked, puzzle, feedback, .. } => {
            *picked = bookmark.picked.iter().copied().filter(|server| *server < servers).collect();
            let is_answered = open.progress != Disclosure::Hidden;
            *feedback = is_answered.then(|| Rc::new(puzzle.judge(open.guess.as_ref())));
        }
    }
    if let Some((run, step)) = bookmark.watched {
        watch(open, cx, run.into(), step);
    }
}

/// Returns the puzzle that is offered after this one, or before it.
pub(crate) fn find_neighbour(number: u32, direction: Direction) -> u32 {
    let swap = |number| {
        SWAPPED_PUZZLES.iter().find(|pair| pair.contains(&number)).map_or(number, |[a, b]| a + b - number)
    };
    swap(match direction {
        Direction::Onward => swap(number).saturating_add(1),
        Direction::Back => swap(number).saturating_sub(1).max(1),
    })
}

pub fn practise(number: u32) -> Mode {
    Mode::Practice { number, puzzle: Rc::new(Puzzle::numbered(number)), picked: Vec::new(), feedback: None }
}

fn own(text: String, error: Option<String>, solution: Solution) -> Mode {
    Mode::Own { text, error, answers: Rc::new(solution.answers()), solution: Rc::new(solution) }
}

/// Reads the table that the user typed, and shows the solution at once if the first slice of the search finds it. If
/// the text has an error, the last valid table is kept, and so the page's URL doesn't change.
fn retype(open: &mut Puzzles, typed: String) {
    let Mode::Own { text, error, .. } = &mut open.mode else { return };
    let read = Table::read(&typed);
    (*text, *error) = (typed, read.as_ref().err().map(ToString::to_string));
    let Ok(table) = read else { return };
    open.unsolved = Some(table.clone());
    if let Some(solution) = run_slice(pin!(Solution::search(table))) {
        accept(open, solution);
    }
}

/// Shows a solution, unless another table has been typed since its search began.
pub fn accept(open: &mut Puzzles, solution: Solution) {
    if let Mode::Own { text, error, .. } = &open.mode
        && open.unsolved.take_if(|table| *table == solution.table).is_some()
    {
        open.mode = own(text.clone(), error.clone(), solution);
        (open.question, open.progress) = (0, Disclosure::Hidden);
    }
}

pub fn update(open: &mut Puzzles, cx: &mut Context, msg: PuzzleAction) {
    match msg {
        // The shell opens the puzzles.
        PuzzleAction::Show => {}
        PuzzleAction::Answer(_) | PuzzleAction::Watch(_) if cx.visitor.locks.has(Lock::Solutions) => {}
        PuzzleAction::Type(text) => retype(open, text),
        PuzzleAction::Pick(server) => {
            if let Mode::Practice { picked, .. } = &mut open.mode {
                match picked.binary_search(&server) {
                    Ok(at) => drop(picked.remove(at)),
                    Err(at) => picked.insert(at, server),
                }
            }
        }
        PuzzleAction::Answer(guess) => answer(open, cx, guess),
        PuzzleAction::Watch(run) => watch(open, cx, run, 1),
        PuzzleAction::SavePicture(format) => {
            cx.screen.status.clear();
            cx.effects.push(Effect::SavePicture(View::Logs, format));
        }
        PuzzleAction::Onward => {
            if matches!(&open.mode, Mode::Own { answers, .. } if open.question + 1 < answers.len()) {
                (open.question, open.progress) = (open.question + 1, Disclosure::Hidden);
            }
        }
    }
}

fn answer(open: &mut Puzzles, cx: &mut Context, guess: Option<Guess>) {
    open.progress = Disclosure::Revealed;
    open.guess.clone_from(&guess);
    let Mode::Practice { number, puzzle, feedback, .. } = &mut open.mode else { return };
    let feedback = feedback.insert(Rc::new(puzzle.judge(guess.as_ref())));
    // In the presenter view, the answers are the class's.
    if let Some((is_right, _)) = feedback.judgement.as_ref().filter(|_| cx.surface.records_answers()) {
        cx.request(Request::Record(Achievement::Puzzle { number: *number, is_right: *is_right }));
    }
    if let Some(name) = feedback.misconception {
        cx.request(Request::Act(Action::Lesson(LessonAction::Explain("misconceptions", name.into()))));
    }
}

/// Opens a run as a lesson, at this step. Step 0 is its set-up. The browser's Back returns to the table.
fn watch(open: &mut Puzzles, cx: &mut Context, run: Run, first_step: usize) {
    let Some(chapters) = open.solution().chapters(run) else { return };
    open.progress = Disclosure::Played;
    let watched = Puzzles { watched: Some(run), ..open.clone() };
    // The core has its own names for the servers.
    let table = &open.solution().table;
    let pair = |server| phrase!("puzzle.run.label", label = table.name(server), s = name(server));
    let pairs = Slot::list((0..table.labels.len()).map(pair));
    let paragraph = |text: &str| format!("<p>{}</p>", escape_text(text));
    let key = (!table.labels.is_empty())
        .then(|| paragraph(&phrase!("puzzle.run.labels", pairs = pairs).to_string()));
    let step = |(nth, Chapter { title, text, script }): (usize, Chapter)| Step {
        id: nth.to_string(),
        title,
        html: paragraph(&text) + key.as_deref().unwrap_or_default(),
        show: script,
        view: None,
        cues: None,
        part: Part::Read,
        notes: String::new(),
        seconds: 0,
    };
    let lesson = Lesson {
        id: String::new(),
        title: phrase!("puzzle.title").to_string(),
        minutes: 1,
        for_builders: false,
        for_beginners: false,
        question: String::new(),
        intro: String::new(),
        steps: chapters.into_iter().enumerate().map(step).collect(),
    };
    let step = first_step.min(lesson.steps.len() - 1);
    let lesson = LessonState::of_puzzle(watched, lesson, step);
    cx.request(Request::Open(Activity::Loading(Rc::new(lesson))));
}

/// Handles *Next* and *Back*.
pub fn turn(open: &mut Puzzles, cx: &mut Context, direction: Direction) {
    match direction {
        Direction::Onward => advance(open, cx),
        Direction::Back => go_back(open, cx),
    }
}

/// Does the next thing for a clicker: reveals the answer, plays it, or asks the next question.
fn advance(open: &mut Puzzles, cx: &mut Context) {
    let is_locked = cx.visitor.locks.has(Lock::Solutions);
    let is_visible = matches!(open.mode, Mode::Own { .. }) && !cx.surface.asks_class();
    // While presenting, go to the next question instead of playing the answer's run, which would interrupt the
    // questions. The run can still be started with its own button.
    let has_question = matches!(&open.mode, Mode::Own { answers, .. } if open.question + 1 < answers.len());
    let run = open.answer().and_then(|answer| answer.runs.first()).map(|(_, run)| *run);
    let run = run.filter(|_| !(has_question && cx.surface.asks_class()));
    match (open.progress, run, &open.mode) {
        (Disclosure::Hidden, _, mode) if !is_locked && !is_visible => {
            let picked = if let Mode::Practice { picked, .. } = mode { picked.clone() } else { Vec::new() };
            update(open, cx, PuzzleAction::Answer((!picked.is_empty()).then_some(Guess::Electable(picked))));
        }
        (Disclosure::Hidden | Disclosure::Revealed, Some(run), _) if !is_locked => watch(open, cx, run, 1),
        _ if !has_question && cx.pass_on(Direction::Onward) => {}
        (_, _, Mode::Practice { number, .. }) => {
            let next = find_neighbour(*number, Direction::Onward);
            cx.request(Request::Open(Activity::Puzzle(start(practise(next)))));
        }
        (_, _, Mode::Own { .. }) => update(open, cx, PuzzleAction::Onward),
    }
}

/// Goes to the table's last question, and reveals its answer.
pub(crate) fn show_last_answer(open: &mut Puzzles, cx: &mut Context) {
    if let Mode::Own { answers, .. } = &open.mode {
        open.question = answers.len().saturating_sub(1);
    }
    update(open, cx, PuzzleAction::Answer(None));
}

/// Hides the answer again, or goes to the question before.
fn go_back(open: &mut Puzzles, cx: &mut Context) {
    let was_hidden = std::mem::replace(&mut open.progress, Disclosure::Hidden) == Disclosure::Hidden;
    if was_hidden && open.question == 0 && cx.pass_on(Direction::Back) {
        return;
    }
    match &mut open.mode {
        Mode::Own { .. } => open.question = open.question.saturating_sub(usize::from(was_hidden)),
        Mode::Practice { number, .. } if was_hidden => {
            let before = find_neighbour(*number, Direction::Back);
            if before != *number {
                cx.request(Request::Open(Activity::Puzzle(start(practise(before)))));
            }
        }
        Mode::Practice { feedback, .. } => *feedback = None,
    }
}
