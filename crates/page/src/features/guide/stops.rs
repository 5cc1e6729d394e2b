//! Lists the stops of whatever the guide narrates.

pub mod heading;
pub mod lecture;
pub mod lesson;
pub mod state;

use crate::base::direction::Direction;
use crate::examples::Example;
use crate::examples::scenarios::{FIGURE_8_ENDINGS, SCENARIOS, Scenario};
use crate::features::be_a_server::state::Round;
use crate::features::compare::state::CompareAction;
use crate::features::demo::editor;
use crate::features::events::state::EventListAction;
use crate::features::guide::stops::state::{Control, Stop, Stops};
use crate::features::lessons::show;
use crate::features::lessons::state::LessonAction;
use crate::features::puzzles::state::{Disclosure, Mode, Puzzles};
use crate::features::runs::state::show_name;
use crate::features::script::state::{ScriptAction, ScriptRunner};
use crate::features::story::action::StoryAction;
use crate::features::story::notes;
use crate::features::story::situations::is_figure_8;
use crate::model::action::{Action, LeaveAction, OpenAction};
use crate::model::activity::{Role, Story};
use crate::model::layout::Narrator;
use crate::model::page::{Page, RunPage};
use crate::raft::rules::Rule;
use crate::recording::link::locks::{Lock, Locks};
use crate::sim::statement::Statement;
use crate::timeline::segment::is_note;
use crate::words::language::{phrase, scenario_text};
use crate::words::with_gap;

/// Returns the stops of the open activity; `None` in free play and in a story's "what if".
pub fn current(page: &Page) -> Option<Stops<Action>> {
    match page.layout().narrator? {
        Narrator::Card => None,
        Narrator::Notes => Some(of_notes(&page.with_run()?).0),
        Narrator::Script => {
            page.run().and_then(|run| Some(of_script(run.script.as_ref()?, run.timeline.runs_script())))
        }
        Narrator::Lesson => {
            let is_playing = page.run().is_some_and(show::is_under_way);
            Some(lesson::of(page.lesson()?, &page.visitor.course, is_playing, page.surface.asks_class()))
        }
        Narrator::Case if page.rule_sheet().is_some() => Some(Stops {
            title: phrase!("written.title").to_string(),
            ..untitled(Action::Leave(LeaveAction::Course))
        }),
        Narrator::Case => page.practice().map(|round| of_round(round)),
        Narrator::Puzzle => page.puzzles().map(|puzzles| {
            of_puzzles(puzzles, shows_all_answers(puzzles, page.surface.asks_class(), page.visitor.locks))
        }),
    }
}

/// Returns an empty list, with controls that do what a clicker does.
pub fn untitled(leave: Action) -> Stops<Action> {
    Stops {
        title: String::new(),
        summary: String::new(),
        position: None,
        list: Vec::new(),
        extras: Vec::new(),
        leave: Control::new(phrase!("scenarios.leave").text(), leave),
        back: Control::new(phrase!("dock.back").text(), Action::GoToStop(Direction::Back)),
        next: Control::new(phrase!("dock.next").text(), Action::GoToStop(Direction::Onward)),
        is_unfinished: false,
    }
}

/// Returns the stops of a scenario, a situation or a run with captions, and the sentence of the current stop.
pub fn of_notes(page: &RunPage) -> (Stops<Action>, String) {
    let slide = notes::slide(page.run);
    let mut stops = untitled(Action::Leave(LeaveAction::Scenario));
    let first = notes::first_stop(page);
    stops.position = Some((slide.number + 1 - first, slide.count + 1 - first));
    let titles = [phrase!("stops.beginning").to_string()].into_iter().chain(notes::texts(page.run));
    for (number, title) in titles.enumerate().skip(first) {
        let open = Action::Story(StoryAction::GoTo(number));
        stops.list.push(Stop { title, result: ("", ""), is_current: number == slide.number, open });
    }
    let item = page.lecture_position().filter(|_| !page.role.is_mistake());
    let is_last = slide.number == slide.count;
    let has_earlier = slide.number > first || notes::find(page.run, Direction::Back).is_some();
    stops.back = stops.back.only_if(has_earlier || item.is_some_and(|position| position > 0));
    stops.next = stops.next.only_if(!is_last);
    if let Some(scenario) = page.unmodified_scenario() {
        add_scenario(&mut stops, scenario);
        if is_last {
            stops.next = if !page.surface.offers_detours() {
                stops.extras[0].clone()
            } else {
                after_scenario(scenario)
            };
        }
    } else if let Role::Story(Story::Situation(example)) = page.role {
        add_situation(&mut stops, example);
    } else if let Role::Story(Story::Mistake(number)) = page.role {
        stops.title = phrase!("decide.story", n = *number).to_string();
        stops.leave.label = phrase!("decide.back").text();
        if is_last {
            stops.next = stops.leave.clone();
        }
    } else if page.role.is_solution() {
        stops.title.clone_from(&page.run.name);
        if is_last {
            stops.next = Control::new(phrase!("codes.back").text(), Action::Leave(LeaveAction::Scenario));
        }
    } else if page.is_run_of_figure_2() {
        stops.title = show_name(&page.run.name);
        if is_last {
            let label = if page.visit.shows_written_rule() {
                phrase!("written.back")
            } else {
                phrase!("back.figure_2")
            };
            stops.next = Control::new(label.text(), Action::Leave(LeaveAction::Scenario));
        }
    } else {
        add_own_run(&mut stops, page);
    }
    if is_last && let Some(position) = item {
        let has_next = position + 1 < page.lecture_list().len();
        let label = if has_next { phrase!("playlist.next") } else { phrase!("dock.next") };
        stops.next = Control::new(label.text(), Action::GoToStop(Direction::Onward));
    }
    // A scenario's summary isn't true yet of the cluster at its beginning.
    let sentence = slide.text.unwrap_or_else(|| match page.unmodified_scenario() {
        Some(_) => phrase!("scenarios.preview", summary = &stops.summary).to_string(),
        None => stops.summary.clone(),
    });
    (stops, sentence)
}

fn add_scenario(stops: &mut Stops<Action>, scenario: &Scenario) {
    stops.title = scenario_text(scenario.title).into();
    stops.summary = describe_scenario(scenario);
    stops.extras.push(Control::new(
        phrase!("scenarios.replay").text(),
        Action::Open(OpenAction::Scenario(scenario.id)),
    ));
    if FIGURE_8_ENDINGS.contains(scenario) {
        stops.extras.extend(figure_8_endings());
    }
    if *scenario == FIGURE_8_ENDINGS[0] {
        stops.extras.push(compare_figure_8());
    }
}

fn compare_figure_8() -> Control<Action> {
    Control::new(
        phrase!("compare.offer").text(),
        Action::Compare(CompareAction::With(Statement::Break(vec![Rule::CommitOwnTerm]).to_string())),
    )
}

/// Returns the buttons under the captions of Figure 8: its other ending, and the comparison for the ending that the rule
/// decides. Empty for any other run.
pub fn offer_figure_8(page: &Page) -> Vec<Control<Action>> {
    let shown = page.unmodified_scenario().filter(|_| page.surface.offers_detours());
    let [lost, kept] = figure_8_endings();
    match FIGURE_8_ENDINGS.iter().position(|ending| shown == Some(ending)) {
        Some(0) => vec![compare_figure_8(), kept],
        Some(_) => vec![lost],
        None => Vec::new(),
    }
}

fn add_own_run(stops: &mut Stops<Action>, page: &RunPage) {
    stops.title = show_name(&page.run.name);
    stops.summary = phrase!("notes.keys").to_string();
    stops.leave = Control::new(phrase!("notes.hide").text(), Action::Leave(LeaveAction::Scenario))
        .only_if(!page.surface.is_presenting);
    if !page.surface.offers_detours() || editor::is_offered(page) {
        return;
    }
    if page.policy().allows_editing() {
        stops.summary = with_gap(&stops.summary) + &editor::describe_limits();
    }
    if let Some(note) = page
        .run
        .timeline
        .player()
        .events()
        .last()
        .filter(|event| is_note(event) && event.at == page.run.timeline.now())
    {
        stops
            .extras
            .push(Control::new(phrase!("captions.replace").text(), Action::Events(EventListAction::Write)));
        stops.extras.push(Control::new(
            phrase!("captions.delete").text(),
            Action::Events(EventListAction::Forget(note.id)),
        ));
    }
}

/// Says what happens in a scenario, and what to look for.
pub fn describe_scenario(scenario: &Scenario) -> String {
    with_gap(scenario_text(scenario.text)) + scenario_text(scenario.what_to_watch)
}

fn after_scenario(scenario: &Scenario) -> Control<Action> {
    match SCENARIOS.iter().skip_while(|other| other.id != scenario.id).nth(1) {
        _ if *scenario == FIGURE_8_ENDINGS[0] => figure_8_endings()[1].clone(),
        Some(next) => {
            Control::new(phrase!("scenarios.next").text(), Action::Open(OpenAction::Scenario(next.id)))
        }
        None => Control::new(phrase!("scenarios.learn").text(), Action::Lesson(LessonAction::Show)),
    }
}

fn figure_8_endings() -> [Control<Action>; 2] {
    let open = |nth: usize| Action::Open(OpenAction::Ending(FIGURE_8_ENDINGS[nth].id));
    [
        Control::new(phrase!("scenarios.ending.lost").text(), open(0)),
        Control::new(phrase!("scenarios.ending.kept").text(), open(1)),
    ]
}

fn add_situation(stops: &mut Stops<Action>, example: &Example) {
    stops.title = example.title();
    stops.summary = example.text();
    stops.extras.push(Control::new(phrase!("scenarios.again").text(), open_situation(example)));
    if is_figure_8(example) {
        stops.extras.extend(figure_8_endings());
    }
}

/// Returns the message that opens a situation at its beginning.
pub fn open_situation(example: &Example) -> Action {
    Action::Open(OpenAction::Begin {
        name: Some(example.title()),
        script: example.script.into(),
        play: false,
    })
}

/// Returns the stops of a script. Its lines are counted, and the list has the file's runs.
pub fn of_script(script: &ScriptRunner, is_running: bool) -> Stops<Action> {
    let mut stops = untitled(Action::Script(ScriptAction::Close));
    stops.title = phrase!("script.title").to_string();
    stops.position = Some((script.lines_run, script.lines.len()));
    stops.leave.label = phrase!("script.close").text();
    stops.back = stops.back.only_if(script.lines_run > 0);
    stops.next = Control::new(phrase!("script.next").text(), Action::GoToStop(Direction::Onward))
        .only_if(script.next().is_some() && !is_running);
    if let Some((cases, current)) = &script.cases {
        stops.title = phrase!(
            "script.case.name",
            n = current + 1,
            all = cases.names.len(),
            name = &cases.names[*current]
        )
        .to_string();
        for (nth, name) in cases.names.iter().enumerate() {
            let open = Action::Script(ScriptAction::Case(nth));
            stops.list.push(Stop {
                title: name.clone(),
                result: ("", ""),
                is_current: nth == *current,
                open,
            });
        }
    }
    stops
}

/// Returns whether all answers are shown at once: for a typed table, unless it is presented or locked.
pub fn shows_all_answers(puzzles: &Puzzles, is_presented: bool, locks: Locks) -> bool {
    matches!(puzzles.mode(), Mode::Own { .. }) && !is_presented && !locks.has(Lock::Solutions)
}

/// Returns the title of a round of *Be a server*, and its position. Its buttons are part of the case.
fn of_round(round: &Round) -> Stops<Action> {
    let mut stops = untitled(Action::Leave(LeaveAction::Course));
    stops.title = phrase!("decide.title").to_string();
    let count = round.state().cases.len();
    stops.position = (count > 1 && !round.is_over()).then_some((round.state().position + 1, count));
    stops
}

/// Returns the controls of the log puzzles. With `shows_all_answers`, there are no questions to go through.
pub fn of_puzzles(puzzles: &Puzzles, shows_all_answers: bool) -> Stops<Action> {
    let mut stops = untitled(Action::Leave(LeaveAction::Course));
    stops.is_unfinished = puzzles.progress() == Disclosure::Hidden;
    match puzzles.mode() {
        Mode::Practice { number, .. } => stops.title = phrase!("puzzle.number", n = *number).to_string(),
        Mode::Own { answers, .. } => {
            stops.title = phrase!("puzzle.own").to_string();
            stops.position = (!shows_all_answers).then_some((puzzles.question() + 1, answers.len()));
            stops.back = stops.back.only_if(!shows_all_answers);
            stops.next = stops.next.only_if(!shows_all_answers);
        }
    }
    stops
}
