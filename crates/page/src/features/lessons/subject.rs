//! What a step or a story is about, so that the page gives it the room.
//!
//! A step's statements and conditions show that, unless its `view` block names the subject. A story's script names
//! the subject in a comment, such as `# Subject: logs terms`, or `# Subject 3: ring` for the stops from the third caption on.

use crate::features::branches::state::Branches;
use crate::features::lessons::place::{AnswerState, Subject};
use crate::features::lessons::state::LessonState;
use crate::features::story::notes;
use crate::lesson::Goal;
use crate::lesson::data::{Part, Step, Task};
use crate::lesson::means::parse_lines;
use crate::lesson::view::NamedSubject;
use crate::model::activity::{Role, Story};
use crate::model::page::{Page, RunPage};
use crate::raft::Index;
use crate::raft::log::{Log, Payload};
use crate::recording::saved::read_subject;
use crate::script::Line;
use crate::script::line::{Claim, ServerField};
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::sim::statement::Statement;
use crate::store::Command;
use crate::story::data::{Agreement, Data, Sight};

/// Returns the subject of what is open.
pub fn of(page: &Page) -> Subject {
    if let Some(page) = page.with_run()
        && let Role::Story(story) = page.role
    {
        return of_story(&page, *story);
    }
    // An experiment keeps its step's layout.
    let subject = page.lesson().map(|lesson| lesson.at.subject).unwrap_or_default();
    Subject { has_data: subject.has_data || !page.is_staged(), ..subject }
}

fn of_story(page: &RunPage, story: Story) -> Subject {
    let script = match story {
        Story::Scenario(scenario) => scenario.script(),
        Story::Situation(example) => example.script,
        Story::Mistake(_) | Story::Solution | Story::Demo => &page.run.branches.unknown_comments,
    };
    let stop = notes::count_passed(page.run.timeline.player(), &page.run.guide).max(1);
    let named = script.lines().filter_map(read_subject).filter(|(first, _)| *first <= stop);
    let is_ours = matches!(story, Story::Scenario(_) | Story::Situation(_));
    let named = named.max_by_key(|(first, _)| *first);
    let names = match named {
        Some((_, names)) => names,
        None if page
            .run
            .timeline
            .player()
            .recording()
            .setup
            .given
            .iter()
            .any(|given| !given.log.is_empty()) =>
        {
            "logs"
        }
        None if is_ours => "ring",
        None => "data",
    };
    let has = |name: &str| names.split([' ', ',']).any(|it| it.eq_ignore_ascii_case(name));
    Subject {
        is_named: named.is_some() && ["ring", "logs", "data"].into_iter().any(has),
        has_ring: named.is_some() && has("ring"),
        has_logs: has("logs"),
        has_data: has("data") || is_ours && !page.is_prepared(),
        has_terms: has("terms"),
        has_paper_words: has("paper"),
        has_letters: has("letters"),
        has_chart: has("chart"),
    }
}

/// Stores with the open run the subjects that its script names.
pub(crate) fn keep_comments(branches: &mut Branches, script: &str) {
    // A run that the page has saved brings its comments along.
    if branches.unknown_comments.is_empty() {
        for line in script.lines().filter(|line| read_subject(line).is_some()) {
            branches.unknown_comments.extend([line.trim(), "\n"]);
        }
    }
}

/// Finds the subject of the open step or challenge.
pub(super) fn of_step(lesson: &LessonState) -> Subject {
    let lines = list_lines(lesson);
    let (show, is_logs_checked) = match (&lesson.sheet, lesson.step()) {
        (Some(sheet), _) => (sheet.challenge.start.text.as_str(), lines.iter().any(checks_logs)),
        (None, Some(step)) => (step.show.as_str(), is_about_logs(step) || spells_out_logs(step)),
        (None, None) => ("", false),
    };
    let view = lesson
        .sheet
        .as_ref()
        .map_or_else(|| lesson.step()?.view.as_ref(), |sheet| sheet.challenge.view.as_ref());
    let named = view.and_then(|view| view.subject);
    let has_logs = match named {
        Some(named) => named == NamedSubject::Logs,
        // The author's labels are in the ring, and beginners watch the servers.
        None if view.is_some_and(|view| view.labels.is_some()) || lesson.is_lesson_for_beginners() => false,
        None => {
            is_logs_checked
                || parse_lines(show).any(|line| matches!(line, Line::Given(it) if !it.log.is_empty()))
        }
    };
    let has_data = named == Some(NamedSubject::Data)
        || named != Some(NamedSubject::Ring) && lines.iter().any(reads_data)
        || lesson.is_lesson_for_beginners();
    let has_ring = named == Some(NamedSubject::Ring);
    Subject { is_named: named.is_some(), has_ring, has_logs, has_data, ..Subject::default() }
}

/// Returns whether *Data* has nothing to show. During a question, it shows only what a server has applied.
pub fn is_data_empty(cluster: &Cluster, is_quiz: bool) -> bool {
    if cluster
        .machines
        .values()
        .filter_map(|machine| machine.host.as_ref())
        .any(|host| host.store.key_count() > 0)
    {
        return false;
    }
    let data = Data::of(cluster, false, &Sight { lines: 1, is_quiz, ..Sight::default() });
    data.key_count == 0 && data.agreement != Agreement::Disagree
}

/// Returns the scripts of the open step or challenge, and its goals and answers as expectations. A step without any speaks of
/// the picture that the one before has left.
pub(super) fn list_lines(lesson_state: &LessonState) -> Vec<Line> {
    if let Some(sheet) = &lesson_state.sheet {
        return lines_of_task(&sheet.task);
    }
    let steps =
        lesson_state.lesson.iter().flat_map(|lesson| lesson.steps.iter().take(lesson_state.at.step + 1));
    steps.rev().map(lines_of_step).find(|lines| !lines.is_empty()).unwrap_or_default()
}

fn lines_of_step(step: &Step) -> Vec<Line> {
    let mut lines = match &step.part {
        Part::Read | Part::Challenge(_) => Vec::new(),
        Part::Ask(ask) => ask
            .choices
            .iter()
            .flat_map(|choice| &choice.when)
            .map(expect)
            .chain(parse_lines(&ask.reveal))
            .collect(),
        Part::Do(task) => lines_of_task(task),
    };
    lines.extend(parse_lines(&step.show));
    lines
}

fn lines_of_task(task: &Task) -> Vec<Line> {
    task.goals.iter().map(expect).chain(parse_lines(task.actions())).collect()
}

fn expect(goal: &Goal) -> Line {
    Line::Expect(goal.condition.clone())
}

/// Returns what a line expects or waits for; `None` for any other line.
pub(super) fn claim_of(line: &Line) -> Option<&Claim> {
    let (Line::Expect(condition) | Line::RunUntil { condition, .. }) = line else { return None };
    Some(&condition.claim)
}

fn checks_field(line: &Line, is_wanted: fn(ServerField) -> bool) -> bool {
    matches!(claim_of(line), Some(Claim::Fields(_, fields)) if fields.iter().any(|it| is_wanted(it.field)))
}

fn checks_logs(line: &Line) -> bool {
    use ServerField::{Commit, First, Last, Log, Match, Next, Snapshot};
    checks_field(line, |field| matches!(field, Log | First | Last | Snapshot | Commit | Match(_) | Next(_)))
}

fn reads_data(line: &Line) -> bool {
    if let Line::Act(Statement::Ask { operation, .. }) = line {
        // The answer to any other command depends on the data.
        return !matches!(operation.command, Command::Set { .. });
    }
    matches!(claim_of(line), Some(Claim::Holds(..) | Claim::Lacks(..)))
        || checks_field(line, |field| field == ServerField::Applied)
}

/// Returns whether a line adds entries to the logs, or checks them.
fn involves_logs(line: &Line) -> bool {
    matches!(line, Line::Act(statement) if adds_entries(statement)) || checks_logs(line)
}

/// Returns whether a statement asks the leader for a new entry.
pub(crate) fn adds_entries(statement: &Statement) -> bool {
    matches!(statement, Statement::Ask { operation, .. } if !operation.command.reads_only())
        || matches!(
            statement,
            Statement::Add { .. } | Statement::Remove { .. } | Statement::Reconfigure { .. }
        )
}

/// Returns whether a step's answers or goals are about the logs. A step without either is judged by its last `expect`.
pub(super) fn is_about_logs(step: &Step) -> bool {
    let is_match = |goal: &Goal| checks_logs(&expect(goal));
    match &step.part {
        Part::Ask(ask) => ask.choices.iter().flat_map(|choice| &choice.when).any(is_match),
        Part::Do(task) => task.goals.iter().any(is_match),
        Part::Read | Part::Challenge(_) => parse_lines(&step.show)
            .filter(|line| matches!(line, Line::Expect(_)))
            .last()
            .is_some_and(|line| checks_logs(&line)),
    }
}

/// What one line can say about the logs of all servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LogSummary {
    Empty,
    /// All logs begin at the same index, and end with the same entry at this index.
    Equal(Index),
    Different,
}

pub fn summarize_logs(cluster: &Cluster) -> LogSummary {
    let ends = |log: &Log| (log.first_index(), log.last_index(), log.last_term());
    let mut all = cluster.machines.values().map(Machine::log).map(ends);
    let Some(first) = all.next() else { return LogSummary::Empty };
    match first {
        _ if all.any(|other| other != first) => LogSummary::Different,
        (_, Index(0), _) => LogSummary::Empty,
        (_, last, _) => LogSummary::Equal(last),
    }
}

/// Returns whether the open step needs the logs in full. `at_end` is the cluster at which the step's playback ends.
///
/// A task is judged by what the learner is going to do, so that its controls stay in place. A question is judged by what
/// there is to see, and again once it is answered.
pub(super) fn needs_logs(lesson: &LessonState, at_end: &Cluster) -> bool {
    if lesson.task().is_some_and(|task| lines_of_task(task).iter().any(involves_logs)) {
        return true;
    }
    let is_subject = lesson.step().is_some_and(|step| {
        let is_revealed = lesson.at.answer != AnswerState::Open;
        let reveals_change = matches!(&step.part, Part::Ask(ask) if is_revealed && parse_lines(&ask.reveal).any(|line| involves_logs(&line)));
        reveals_change || step.view.as_ref().is_some_and(|view| view.subject == Some(NamedSubject::Logs)) || is_about_logs(step) || spells_out_logs(step)
    });
    // The first leader's no-op alone decides nothing.
    let has_entries = at_end.machines.values().map(Machine::log).any(|log| {
        log.last_index() > Index(1) || log.iter().any(|(_, entry)| entry.payload != Payload::Noop)
    });
    match summarize_logs(at_end) {
        LogSummary::Empty => false,
        LogSummary::Equal(_) => is_subject,
        LogSummary::Different => is_subject || has_entries,
    }
}

/// Returns whether a step's script checks the terms in a log, as it does when the step's text describes that log.
fn spells_out_logs(step: &Step) -> bool {
    parse_lines(&step.show).any(|line| checks_field(&line, |field| field == ServerField::Log))
}

/// Returns whether a phone shows one line in place of the logs.
pub fn folds_logs(lesson: &LessonState) -> bool {
    !lesson.at.shows_logs && !lesson.at.away
}
