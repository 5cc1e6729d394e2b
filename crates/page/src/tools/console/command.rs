//! Runs a line from the console: a statement, a seek, a new setup, an expectation or `help`.

pub mod page_commands;
mod status;

use std::rc::Rc;

use crate::activities::lesson;
use crate::base::clock;
use crate::commands::{self, Manner};
use crate::model::Model;
use crate::model::action::{Action, ToolAction};
use crate::model::console::issued::CommandDetails;
use crate::model::console::line::{ErrorSpan, LineContent};
use crate::model::layout::Tool;
use crate::model::lesson::requests;
use crate::model::stage::Mistake;
use crate::raft::{Micros, Time};
use crate::recording::{Moment, Player};
use crate::run::{assignment, branches, starting_logs};
use crate::run::{autosave, saved_run};
use crate::script::Error;
use crate::script::cause::{Cause, Vocabulary};
use crate::script::line::{Condition, DEFAULT_TIME_LIMIT};
use crate::script::parse::parse_lines;
use crate::script::{self, Line, Names};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Given, Setup, Statement};
use crate::tools::console::mistakes;
use crate::tools::find::palette;
use crate::words::language::phrase;

use crate::model::last_statement::LastStatement;
use crate::model::last_statement::MAX_STATEMENT_EVENTS;

/// Runs a line exactly as it is written, or prints its error. Returns whether it succeeded.
pub fn run_command_line(model: &mut Model, text: &str) -> bool {
    let text = without_slash(text);
    if let Some(succeeded) = page_commands::run(model, text) {
        return succeeded;
    }
    match parse(&model.run.player.checked().cluster, text) {
        Ok(lines) => lines.is_empty() || run_parsed(model, text, lines),
        Err(error) => {
            let number = model.run.console.total_lines();
            let fault = ErrorSpan { column: error.column, length: error.length };
            print_line(model, LineContent::Typed { text: text.into(), fault: Some(fault) });
            report_mistake(model, text, error);
            Rc::make_mut(&mut model.run.console).record_command(number, None);
            false
        }
    }
}

/// Runs the lines that `text` stands for, and returns whether they succeeded.
fn run_parsed(model: &mut Model, text: &str, mut lines: Vec<Line>) -> bool {
    // The commands that run before this line's statement also come before it in the transcript.
    if let [Line::At { time, line: Some(_), .. }] = lines[..]
        && !model.run.stage.is_idle()
    {
        commands::release_until(model, time);
        model.run.sync();
    }
    let number = model.run.console.total_lines();
    print_line(model, LineContent::Typed { text: text.into(), fault: None });
    let executed_before = model.run.player.executed_statement_count();
    for line in &mut lines {
        requests::fit_typed(&model.lesson, &model.run.player.checked().cluster, text, line);
        let mistake =
            if let Line::Act(it) = line { mistakes::of_type(&model.run.frame.cluster, it) } else { None };
        execute(model, line.clone());
        if let Some(correction) = mistake.and_then(describe_correction) {
            print_line(model, LineContent::Remark(correction));
        }
    }
    script::hint(text).into_iter().for_each(|hint| print_line(model, LineContent::Remark(hint)));
    let succeeded = model.run.console.has_succeeded(number);
    // A line that only lets time pass needs no answer, because the clock shows the result.
    let passes_time = matches!(
        lines[..],
        [Line::Run(_) | Line::RunUntil { .. } | Line::Step(_) | Line::At { line: None, .. }]
    );
    if !(passes_time && succeeded) {
        let has_executed = model.run.player.executed_statement_count() > executed_before;
        let is_partly_done = !succeeded && lines.len() > 1 && has_executed;
        let details = CommandDetails { is_partly_done, ..CommandDetails::default() };
        Rc::make_mut(&mut model.run.console).record_with_details(
            number,
            find_only_statement(&lines),
            details,
        );
    }
    succeeded
}

/// Returns the statement of a line; `None` unless it has exactly one.
fn find_only_statement(lines: &[Line]) -> Option<Statement> {
    match lines {
        [Line::Act(statement)] => Some(statement.clone()),
        [Line::At { line: Some(line), .. }] => find_only_statement(std::slice::from_ref(line)),
        _ => None,
    }
}

/// Prints the line that the user probably meant. If there is no such line, prints the parser's error message. For an
/// unknown command, also names the palette item that best matches the text.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn report_mistake(model: &mut Model, text: &str, error: Error) {
    let correction =
        describe_correction(mistakes::of_syntax(&model.run.player.checked().cluster, text, &error));
    let is_unknown = error.cause == Cause::Unknown { what: Vocabulary::Statement, meant: None };
    let similar = (is_unknown && correction.is_none()).then(|| palette::best_match(model, text)).flatten();
    let message = correction.unwrap_or_else(|| error.describe(text));
    if model.screen.tool() != Some(Tool::Commands) {
        model.run.caption.refuse(model.run.now, &message);
    }
    print_line(model, LineContent::Error(message));
    if let Some(name) = similar {
        print_line(model, LineContent::Remark(phrase!("console.similar", name = name).to_string()));
    }
}

/// Returns a sentence that suggests the corrected line; `None` if the mistake has no correction.
pub fn describe_correction(Mistake { offer, alternative, reason, .. }: Mistake) -> Option<String> {
    let sentence = match alternative {
        Some(other) => phrase!("mistake.corrected.either", line = offer?, other = other, reason = reason),
        None => phrase!("mistake.corrected", line = offer?, reason = reason),
    };
    Some(sentence.to_string())
}

/// Removes a leading `/`. People often type the shortcut that opens the command line into it.
pub fn without_slash(text: &str) -> &str {
    text.strip_prefix('/').filter(|rest| !rest.starts_with('/')).unwrap_or(text)
}

/// Parses a line, and checks that the servers and clients that it names exist.
pub fn parse(cluster: &Cluster, text: &str) -> Result<Vec<Line>, Error> {
    let (lines, known) = (script::parse_typed(text)?, known_names(cluster));
    lines.iter().try_for_each(|line| known.check_in(cluster, line, text))?;
    Ok(lines)
}

/// Returns whether a line begins with `expect refused`, in any spelling.
pub(super) fn expects_refusal(text: &str) -> bool {
    parse_lines(text).is_ok_and(|lines| lines.first().is_some_and(Line::expects_refusal))
}

fn execute(model: &mut Model, line: Line) {
    lesson::consequence::finish_delivery(&mut model.run);
    if !matches!(line, Line::Expect(_) | Line::Help(_)) {
        model.run.last_statement = LastStatement {
            asker: model.run.last_statement.asker,
            ..LastStatement::since(&model.run.player)
        };
    }
    match line {
        Line::Act(statement) => commands::submit(model, statement, Manner::Scripted),
        Line::Run(_) | Line::RunUntil { .. } | Line::At { .. } if model.is_live() => {
            print_line(model, LineContent::Refused(phrase!("console.real_time").text().into()))
        }
        Line::Run(span) => go_to(model, model.run.goal.unwrap_or(model.run.now) + span),
        Line::RunUntil { condition, within } => {
            run_until(model, &condition, within.unwrap_or(DEFAULT_TIME_LIMIT))
        }
        Line::Step(events) => step(model, events),
        Line::At { time, .. } if time < model.run.now => {
            let back = clock::seconds(time);
            print_line(model, LineContent::Refused(phrase!("console.past", time = back).to_string()));
        }
        Line::At { time, line, .. } => {
            go_to(model, time);
            match line {
                Some(_) if model.run.goal.is_some() => {
                    let far = phrase!("console.far").text();
                    print_line(model, LineContent::Refused(far.into()));
                }
                line => line.into_iter().for_each(|line| execute(model, *line)),
            }
        }
        Line::Cluster(servers) => drop(start_new_run(model, resized_setup(model, servers))),
        Line::Seed(seed) => drop(start_new_run(model, Setup { seed, ..setup_for_new_run(model) })),
        Line::Case(_) => drop(start_new_run(model, setup_for_new_run(model))),
        Line::Given(given) => set_initial_state(model, given),
        Line::Saved(_) => print_line(model, LineContent::Refused(phrase!("console.real_run").text().into())),
        Line::Expect(condition) => {
            print_line(model, expect(&model.run.last_statement, &model.run.player, &condition))
        }
        Line::Help(topic) => print_line(model, help(topic.as_deref())),
    }
}

pub(super) fn print_line(model: &mut Model, words: LineContent) {
    Rc::make_mut(&mut model.run.console).append(model.run.now, words);
}

fn go_to(model: &mut Model, time: Time) {
    commands::release_until(model, time);
    model.run.seek_towards(Moment::end_of(time));
    model.run.caption.allow_replacement();
    model.run.sync();
}

fn step(model: &mut Model, events: u64) {
    model.run.pause_to_look();
    let mut left = events.min(MAX_STATEMENT_EVENTS);
    while left > 0 && model.run.player.step() {
        commands::release_during_jump(model);
        left -= 1;
    }
    model.run.sync();
}

fn run_until(model: &mut Model, condition: &Condition, within: Micros) {
    let end = model.run.now + within;
    let mut left = MAX_STATEMENT_EVENTS;
    let mut found = model.run.last_statement.check(&model.run.player, condition);
    while found.is_err() && left > 0 && model.run.player.next_at().is_some_and(|at| at <= end) {
        model.run.player.step();
        commands::release_during_jump(model);
        left -= 1;
        found = model.run.last_statement.check(&model.run.player, condition);
    }
    model.run.caption.allow_replacement();
    model.run.sync();
    if let Err(found) = found {
        print_line(model, LineContent::Refused(phrase!("console.late", found = found).to_string()));
    }
}

fn expect(heard: &LastStatement, player: &Player, condition: &Condition) -> LineContent {
    match heard.check(player, condition) {
        Ok(()) => LineContent::Remark(phrase!("console.holds").text().into()),
        Err(found) => LineContent::Refused(phrase!("console.fails", found = found).to_string()),
    }
}

/// Restarts the run with the given initial state for one server. If time has passed in the run, and no lesson or script
/// is open, the other servers start with the logs that they have now.
fn set_initial_state(model: &mut Model, given: Given) {
    if assignment::forbids(model, &Action::Tool(ToolAction::EditLogs)) {
        return;
    }
    let present = starting_logs::read(&model.run.frame.cluster);
    let given = starting_logs::with_known_commands(given, &present);
    if model.run.now > Time(0) && model.lesson.link.is_none() && model.run.script.is_none() {
        let setup = starting_logs::setup(model, &present, Some(given));
        let refusal = starting_logs::start(model, setup, &present.table.down).err();
        return refusal.into_iter().for_each(|why| print_line(model, LineContent::Refused(why)));
    }
    // The lines of a set-up arrive one at a time, so add this server's state to the states that earlier lines gave.
    let mut setup = setup_for_new_run(model);
    setup.given.retain(|other| other.server != given.server);
    setup.given.push(given);
    let earlier: Vec<Statement> =
        model.run.player.recording().acts.iter().map(|act| act.statement.clone()).collect();
    let is_at_beginning = model.run.latest == Time(0) && !model.run.player.recording().is_real();
    if start_new_run(model, setup) && is_at_beginning {
        // Apply the earlier statements again, and skip any that the new initial state refuses.
        earlier.into_iter().for_each(|statement| drop(model.run.player.act(statement)));
        model.run.sync();
    }
}

/// Returns the set-up of a run with another number of servers. The initial states that were given to servers are dropped
/// if time has passed in the run, or if the cluster shrinks.
fn resized_setup(model: &Model, servers: u16) -> Setup {
    let mut setup = setup_for_new_run(model);
    if model.run.latest > Time(0) || servers < setup.servers {
        setup.given.clear();
    }
    Setup { servers, ..setup }
}

/// Returns the set-up from which a new run starts. That of real servers only fits their own run.
fn setup_for_new_run(model: &Model) -> Setup {
    let run = model.run.player.recording();
    if run.is_real() { Setup { servers: run.setup.servers, ..Setup::default() } } else { run.setup.clone() }
}

/// Replaces the run with a new one, keeping the console and the layout. Returns false if the set-up is refused.
fn start_new_run(model: &mut Model, setup: Setup) -> bool {
    let was_real = model.run.player.recording().is_real();
    // At time 0, the lines of one set-up are still arriving.
    let is_worth_keeping = model.run.latest > Time(0)
        && model.run.script.is_none()
        && autosave::has_own_statements(model)
        && autosave::needs_saving(model);
    let earlier_run = is_worth_keeping.then(|| saved_run::write(model));
    let dropped = model.run.stage.queue.describe_dropping();
    if let Err(refused) = branches::replace_run(model, |model| model.begin(setup)) {
        print_line(model, LineContent::Refused(refused.to_string()));
        return false;
    }
    dropped.into_iter().for_each(|text| print_line(model, LineContent::Remark(text)));
    if let Some(text) = &earlier_run {
        autosave::save_closed_run(model, text);
        model.notice = (!model.screen.embedded).then(|| autosave::announce_set_aside(&model.runs.name));
    }
    if was_real || earlier_run.is_some() {
        model.runs.seen = Rc::default();
        model.runs.name = model.runs.new_name();
    }
    true
}

fn help(topic: Option<&str>) -> LineContent {
    match script::help(topic.filter(|topic| !page_commands::is_page_topic(topic))) {
        Ok(_) if topic.is_some_and(page_commands::is_page_topic) => {
            LineContent::Help(page_commands::describe_page())
        }
        Ok(text) if topic.is_none() => {
            LineContent::Help(format!("{text}\n\n{}", page_commands::describe_page()))
        }
        Ok(text) => LineContent::Help(text),
        Err(text) => LineContent::Refused(text),
    }
}

/// Returns the servers and clients that a statement may name.
pub fn known_names(cluster: &Cluster) -> Names {
    let mut names = Names::of_cluster(0);
    names.servers.extend(cluster.machines.keys());
    names.clients.extend(cluster.clients.keys().chain(cluster.loads.keys()));
    names
}
