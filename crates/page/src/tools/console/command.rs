//! Runs a line from the console: a statement, a seek, a new setup, an expectation or `help`.

pub mod page_commands;
mod status;

use crate::activities::lesson;
use crate::base::clock;
use crate::commands::{self, EnteredLine, Manner, queue};
use crate::model::Model;
use crate::model::console::line::{CommandReply, ErrorSpan, LineContent, Unrecorded};
use crate::model::layout::Tool;
use crate::model::lesson::requests;
use crate::model::policy::Refusal;
use crate::model::screen::Screen;
use crate::model::stage::{Help, Mistake, Stage};
use crate::raft::{Micros, Time};
use crate::recording::{Author, Moment};
use crate::run::{autosave, saved_run};
use crate::run::{branches, starting_logs};
use crate::script::Error;
use crate::script::cause::{Cause, Vocabulary};
use crate::script::line::{Condition, DEFAULT_TIME_LIMIT};
use crate::script::parse::parse_lines;
use crate::script::{self, Line, Names};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Given, Setup, Statement};
use crate::tools::console::{mistakes, pasting};
use crate::tools::find::palette;
use crate::tools::screen;
use crate::words::language::phrase;

use crate::model::last_statement::LastStatement;
use crate::model::last_statement::MAX_STATEMENT_EVENTS;

/// Where a line of text comes from, which decides how it is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entrance {
    pub author: Author,
    pub manner: Manner,
    /// Whether help and mistakes are printed in the transcript, instead of under the field.
    pub is_terminal: bool,
}

/// Why a line hasn't succeeded.
#[derive(Clone, Debug, PartialEq)]
pub enum Failure {
    /// It wasn't run, and nothing has shown that yet.
    Mistake(Box<Mistake>),
    /// The transcript has shown this reason.
    Reported(String),
}

impl Entrance {
    /// Returns the entrance of lines that run exactly as they are written, and print their errors.
    pub fn exact(author: Author) -> Entrance {
        Entrance { author, manner: Manner::Exact, is_terminal: true }
    }
}

impl From<Mistake> for Failure {
    fn from(mistake: Mistake) -> Failure {
        Failure::Mistake(Box::new(mistake))
    }
}

impl From<Failure> for Mistake {
    fn from(failure: Failure) -> Mistake {
        match failure {
            Failure::Mistake(mistake) => *mistake,
            Failure::Reported(reason) => Mistake::new(None, reason),
        }
    }
}

/// Runs a line of text. `spelling` is the line as it was entered, before a prompt or `redis-cli` was dropped from it.
///
/// # Errors
///
/// If the line can't be read, is refused, or states an expectation that doesn't hold.
pub fn run_line(model: &mut Model, text: &str, spelling: &str, entrance: Entrance) -> Result<(), Failure> {
    let text = without_slash(text);
    let spelling = without_slash(spelling);
    match page_commands::run(model, text, spelling, entrance) {
        Some(result) => result.map_err(Failure::Reported)?,
        None => run_script_line(model, text, spelling, entrance)?,
    }
    // The next line of a paste must find the queue as it would after a message of its own.
    commands::release_due(model);
    Ok(())
}

/// Runs a line of the script language.
fn run_script_line(model: &mut Model, text: &str, spelling: &str, entrance: Entrance) -> Result<(), Failure> {
    let cluster = &model.run.frame.cluster;
    let parsed = match entrance.manner {
        Manner::Managed => pasting::parse_after_queue(model, text),
        Manner::Exact => parse(&model.run.player.checked().cluster, text),
    };
    let lines = match parsed {
        Ok(lines) => lines,
        Err(error) if entrance.is_terminal => {
            return Err(Failure::Reported(report_mistake(model, text, error)));
        }
        Err(error) => return Err(mistakes::of_syntax(cluster, text, &error).into()),
    };
    if !entrance.is_terminal {
        if let [Line::Help(topic)] = &lines[..] {
            return open_help(&mut model.run.stage, &mut model.screen, topic.as_deref());
        }
        if let Some(mistake) = mistakes::of_restart(cluster, text) {
            model.run.last_statement.refused = Some(mistake.reason.clone());
            return Err(mistake.into());
        }
    }
    let statements = list_statements(&lines).unwrap_or_default();
    let type_mistake = statements.iter().find_map(|statement| mistakes::of_type(cluster, statement));
    if entrance.is_terminal || entrance.manner == Manner::Exact || !commands::takes_turns(&statements) {
        let result = run_parsed(model, text, spelling, lines, entrance);
        for remark in type_mistake.and_then(describe_correction).into_iter().chain(script::hint(text)) {
            print_line(model, LineContent::Remark(remark));
        }
        return result.map_err(Failure::Reported);
    }
    // A request that is under way may still change the type of a key.
    if let Some(mistake) = type_mistake.filter(|_| !queue::has_open_request(&model.run.stage, cluster)) {
        return Err(mistake.into());
    }
    let result = run_parsed(model, text, spelling, lines, entrance);
    screen::watch_command(&mut model.run, &mut model.screen);
    result.map_err(Failure::Reported)
}

/// Returns the statements of parsed lines; `None` if one of the lines is no statement.
pub fn list_statements(lines: &[Line]) -> Option<Vec<Statement>> {
    lines
        .iter()
        .map(|line| if let Line::Act(statement) = line { Some(statement.clone()) } else { None })
        .collect()
}

fn open_help(stage: &mut Stage, screen: &mut Screen, topic: Option<&str>) -> Result<(), Failure> {
    screen.open_tool(Tool::Commands);
    stage.help = Some(match topic {
        None => Help::Overview,
        Some(topic) if page_commands::is_page_topic(topic) => Help::Topic(page_commands::describe_page()),
        Some(topic) => Help::Topic(script::help(Some(topic)).map_err(|reason| Mistake::new(None, reason))?),
    });
    Ok(())
}

/// What a line without a statement has done.
enum Done {
    /// It needs no answer, because the clock shows the result.
    TimePassed,
    /// The run in which it was entered is gone.
    NewRun,
    Held,
    Help(String),
}

/// Runs the lines that `text` stands for.
fn run_parsed(
    model: &mut Model,
    text: &str,
    spelling: &str,
    mut lines: Vec<Line>,
    Entrance { author, manner, .. }: Entrance,
) -> Result<(), String> {
    for line in &mut lines {
        requests::fit_typed(&model.lesson, &model.run.player.checked().cluster, text, line);
    }
    if lines.iter().all(|line| matches!(line, Line::Act(_))) {
        return run_command(model, text, spelling, lines, author, manner);
    }
    // A statement that stands at a certain time doesn't wait for its turn.
    if lines.len() == 1 {
        return run_command(model, text, spelling, lines, author, Manner::Exact);
    }
    let mut result = Ok(());
    for line in lines {
        let text = line.to_string();
        result = result.and(run_command(model, &text, &text, vec![line], author, Manner::Exact));
    }
    result
}

/// Runs what *Commands* lists as one command: any number of statements, or one other line.
fn run_command(
    model: &mut Model,
    text: &str,
    spelling: &str,
    lines: Vec<Line>,
    author: Author,
    manner: Manner,
) -> Result<(), String> {
    let slot = model.run.find_end_of_output();
    let mut statements = Vec::new();
    let mut done = None;
    for line in lines {
        done = Some(perform(model, line, &mut statements));
    }
    let Some(done) = done else { return Ok(()) };
    if !statements.is_empty() {
        let mut line = EnteredLine::of_text(statements, author, text);
        line.text = line.text.map(|_| spelling.into());
        return commands::execute(model, line, manner).map(drop);
    }
    let reply = match &done {
        Ok(Done::NewRun) => return Ok(()),
        Ok(Done::TimePassed) => CommandReply::None,
        Ok(Done::Held) => CommandReply::Remark(phrase!("console.holds").to_string()),
        Ok(Done::Help(_)) => CommandReply::Done,
        Err(why) => CommandReply::Refused(why.clone()),
    };
    model.run.output_mut().add_command(slot, Unrecorded::of_text(author, text, reply));
    if let Done::Help(help) = done? {
        print_line(model, LineContent::Help(help));
    }
    Ok(())
}

/// Prints the line that the user probably meant, or else the parser's error message, and returns it. For an unknown command,
/// also names the palette item that best matches the text.
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn report_mistake(model: &mut Model, text: &str, error: Error) -> String {
    let fault = ErrorSpan { column: error.column, length: error.length };
    let correction =
        describe_correction(mistakes::of_syntax(&model.run.player.checked().cluster, text, &error));
    let is_unknown = error.cause == Cause::Unknown { what: Vocabulary::Statement, meant: None };
    let similar = (is_unknown && correction.is_none()).then(|| palette::best_match(model, text)).flatten();
    let message = correction.unwrap_or_else(|| error.describe(text));
    if model.screen.tool() != Some(Tool::Commands) {
        model.run.caption.refuse(model.run.now, &message);
    }
    let reply = CommandReply::Mistake(Some(fault), message.clone());
    model.run.list_command(Unrecorded::of_text(Author::Typed, text, reply));
    if let Some(name) = similar {
        print_line(model, LineContent::Remark(phrase!("console.similar", name = name).to_string()));
    }
    message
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

/// Does what a line says, except that its statement is only added to `statements`.
fn perform(model: &mut Model, line: Line, statements: &mut Vec<Statement>) -> Result<Done, String> {
    lesson::consequence::finish_delivery(&mut model.run);
    if !matches!(line, Line::Expect(_) | Line::Help(_)) {
        model.run.last_statement = LastStatement {
            asker: model.run.last_statement.asker,
            ..LastStatement::since(&model.run.player)
        };
    }
    // A statement is resolved when it is applied.
    if !matches!(line, Line::Act(_) | Line::At { .. }) {
        model.policy().resolve_line(&line).map_err(Refusal::into_reason)?;
    }
    match line {
        Line::Act(statement) => statements.push(statement),
        Line::Run(_) | Line::RunUntil { .. } | Line::At { .. } if model.is_live() => {
            return Err(phrase!("console.real_time").to_string());
        }
        Line::Run(span) => go_to(model, model.run.goal.unwrap_or(model.run.now) + span),
        Line::RunUntil { condition, within } => {
            run_until(model, &condition, within.unwrap_or(DEFAULT_TIME_LIMIT))?
        }
        Line::Step(events) => step(model, events),
        Line::At { time, .. } if time < model.run.now => {
            return Err(phrase!("console.past", time = clock::seconds(time)).to_string());
        }
        Line::At { time, line, .. } => {
            go_to(model, time);
            match line {
                Some(_) if model.run.goal.is_some() => return Err(phrase!("console.far").to_string()),
                Some(line) => return perform(model, *line, statements),
                None => {}
            }
        }
        Line::Cluster(servers) => return start_new_run(model, resized_setup(model, servers)),
        Line::Seed(seed) => return start_new_run(model, Setup { seed, ..setup_for_new_run(model) }),
        Line::Case(_) => return start_new_run(model, setup_for_new_run(model)),
        Line::Given(given) => return set_initial_state(model, given),
        Line::Saved(_) => return Err(phrase!("console.real_run").to_string()),
        Line::Expect(condition) => {
            let found = model.run.last_statement.check(&model.run.player, &condition);
            return found
                .map(|()| Done::Held)
                .map_err(|found| phrase!("console.fails", found = found).to_string());
        }
        Line::Help(topic) => return help(topic.as_deref()).map(Done::Help),
    }
    Ok(Done::TimePassed)
}

pub(super) fn print_line(model: &mut Model, line: LineContent) {
    model.run.print(line);
}

/// Lets time pass until this moment, and runs the waiting commands on the way.
pub fn go_to(model: &mut Model, time: Time) {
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

fn run_until(model: &mut Model, condition: &Condition, within: Micros) -> Result<(), String> {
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
    found.map_err(|found| phrase!("console.late", found = found).to_string())
}

/// Restarts the run with the given initial state for one server. If time has passed in the run, and no lesson or script
/// is open, the other servers start with the logs that they have now.
fn set_initial_state(model: &mut Model, given: Given) -> Result<Done, String> {
    let present = starting_logs::read(&model.run.frame.cluster);
    let given = starting_logs::with_known_commands(given, &present);
    if model.run.now > Time(0) && model.lesson.link.is_none() && model.run.script.is_none() {
        let setup = starting_logs::setup(model, &present, Some(given));
        return starting_logs::start(model, setup, &present.table.down).map(|_| Done::NewRun);
    }
    // The lines of a set-up arrive one at a time, so add this server's state to the states that earlier lines gave.
    let mut setup = setup_for_new_run(model);
    setup.given.retain(|other| other.server != given.server);
    setup.given.push(given);
    let earlier = model.run.player.recording().acts.clone();
    let is_at_beginning = model.run.latest == Time(0) && !model.run.player.recording().is_real();
    start_new_run(model, setup)?;
    if is_at_beginning {
        // Apply the earlier statements again, and skip any that the new initial state refuses.
        earlier.iter().for_each(|act| _ = model.run.player.act_as(act.statement.clone(), act.line.clone()));
        model.run.sync();
    }
    Ok(Done::NewRun)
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

/// Replaces the run with a new one, keeping the layout.
fn start_new_run(model: &mut Model, setup: Setup) -> Result<Done, String> {
    let was_real = model.run.player.recording().is_real();
    // At time 0, the lines of one set-up are still arriving.
    let is_worth_keeping = model.run.latest > Time(0)
        && model.run.script.is_none()
        && autosave::has_own_statements(model)
        && autosave::needs_saving(model);
    let earlier_run = is_worth_keeping.then(|| saved_run::write(&model.run));
    let dropped = model.run.stage.queue.describe_dropping();
    branches::replace_run(model, |model| model.begin(setup)).map_err(|refused| refused.to_string())?;
    dropped.into_iter().for_each(|text| print_line(model, LineContent::Remark(text)));
    if let Some(text) = &earlier_run {
        autosave::save_closed_run(model, text);
        model.notice = (!model.screen.embedded).then(|| autosave::announce_set_aside(&model.runs.name));
    }
    if was_real || earlier_run.is_some() {
        model.runs.seen = None;
        model.runs.name = model.runs.new_name();
    }
    Ok(Done::NewRun)
}

fn help(topic: Option<&str>) -> Result<String, String> {
    match topic {
        Some(topic) if page_commands::is_page_topic(topic) => Ok(page_commands::describe_page()),
        Some(topic) => script::help(Some(topic)),
        None => Ok(format!("{}\n\n{}", script::help(None)?, page_commands::describe_page())),
    }
}

/// Returns the servers and clients that a statement may name.
pub fn known_names(cluster: &Cluster) -> Names {
    let mut names = Names::of_cluster(0);
    names.servers.extend(cluster.machines.keys());
    names.clients.extend(cluster.clients.keys().chain(cluster.loads.keys()));
    names
}
