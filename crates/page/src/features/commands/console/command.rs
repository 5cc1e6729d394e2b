//! Runs a line from the console: a statement, a seek, a new setup, an expectation or `help`.

pub mod page_commands;
mod status;
pub(crate) mod time;

use std::mem::replace;
use std::rc::Rc;

use crate::features::branches;
use crate::features::commands::apply;
use crate::features::commands::console::command::time::Rest;
use crate::features::commands::console::line::{CommandReply, ErrorSpan, LineContent, Unrecorded};
use crate::features::commands::console::{mistakes, pasting};
use crate::features::commands::named_clients::mentions;
use crate::features::commands::state::{Commands, Help, Mistake, RunningCommand};
use crate::features::commands::{self, EnteredLine, Manner, queue};
use crate::features::lessons;
use crate::features::lessons::requests;
use crate::features::log_editor::starting_logs;
use crate::features::runs::autosave;
use crate::features::runs::loading;
use crate::features::screen;
use crate::features::search;
use crate::model::activity::{Activity, Role};
use crate::model::context::{Context, Request};
use crate::model::layout::Tool;
use crate::model::policy::Refusal;
use crate::model::run::Run;
use crate::model::screen::Screen;
use crate::raft::Time;
use crate::recording::{Author, Moment, Player};
use crate::script::cause::{Cause, Vocabulary};
use crate::script::parse::parse_lines;
use crate::script::{self, Error, Line, Names};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Given, Setup, Statement};
use crate::timeline::Timeline;
use crate::timeline::job::{EVENTS_PER_BATCH, Job, MIN_FIRST_EVENTS, Slice};
use crate::timeline::last_statement::{KnownEffects, MAX_STATEMENT_EVENTS};
use crate::words::language::phrase;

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
pub fn run_line(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    spelling: &str,
    entrance: Entrance,
) -> Result<(), Failure> {
    let text = without_slash(text);
    let spelling = without_slash(spelling);
    match page_commands::run(run, role, cx, text, spelling, entrance) {
        Some(result) => result.map_err(Failure::Reported)?,
        None => run_script_line(run, role, cx, text, spelling, entrance)?,
    }
    // The next line of a paste must find the queue as it would after a message of its own.
    commands::release_due(run, role, cx);
    Ok(())
}

/// Runs a line of the script language.
fn run_script_line(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    spelling: &str,
    entrance: Entrance,
) -> Result<(), Failure> {
    let cluster = &run.timeline.frame().cluster;
    let parsed = match entrance.manner {
        Manner::Managed => pasting::parse_after_queue(run, text),
        Manner::Exact => parse(&run.timeline.player().checked().cluster, text),
    };
    let lines = match parsed {
        Ok(lines) => lines,
        Err(error) if entrance.is_terminal => {
            return Err(Failure::Reported(report_mistake(run, role, cx, text, error)));
        }
        Err(error) => return Err(mistakes::of_syntax(cluster, text, &error).into()),
    };
    if !entrance.is_terminal {
        if let [Line::Help(topic)] = &lines[..] {
            return open_help(&mut run.commands, cx.screen, topic.as_deref());
        }
        if let Some(mistake) = mistakes::of_restart(cluster, text)
            && mistake.offer.as_ref().is_some_and(|lines| cx.page(run, role).policy().allows_script(lines))
        {
            run.commands.last_statement.refused = Some(mistake.reason.clone());
            return Err(mistake.into());
        }
    }
    let statements = list_statements(&lines).unwrap_or_default();
    let type_mistake = statements.iter().find_map(|statement| mistakes::of_type(cluster, statement));
    if entrance.is_terminal || entrance.manner == Manner::Exact || !commands::takes_turns(&statements) {
        let result = run_parsed(run, role, cx, text, spelling, lines, entrance);
        for remark in type_mistake.and_then(describe_correction).into_iter().chain(script::hint(text)) {
            run.print(LineContent::Remark(remark));
        }
        return result.map_err(Failure::Reported);
    }
    // A request that is under way may still change the type of a key.
    if let Some(mistake) = type_mistake.filter(|_| !queue::has_open_request(&run.commands, cluster)) {
        return Err(mistake.into());
    }
    let result = run_parsed(run, role, cx, text, spelling, lines, entrance);
    screen::watch_command(run, role, cx);
    result.map_err(Failure::Reported)
}

/// Returns the statements of parsed lines; `None` if one of the lines is no statement.
pub(crate) fn list_statements(lines: &[Line]) -> Option<Vec<Statement>> {
    lines
        .iter()
        .map(|line| if let Line::Act(statement) = line { Some(statement.clone()) } else { None })
        .collect()
}

fn open_help(commands: &mut Commands, screen: &mut Screen, topic: Option<&str>) -> Result<(), Failure> {
    screen.open_tool(Tool::Commands);
    commands.help = Some(match topic {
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
    /// This rest of the line goes on in the next frame.
    Unfinished(Line),
}

/// Runs the lines that `text` stands for.
fn run_parsed(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    spelling: &str,
    mut lines: Vec<Line>,
    entrance: Entrance,
) -> Result<(), String> {
    if let Some(lesson) = role.lesson() {
        lines.iter_mut().for_each(|line| {
            requests::fit_typed(lesson, &run.timeline.player().checked().cluster, text, line)
        });
    }
    if lines.iter().all(|line| matches!(line, Line::Act(_))) {
        return run_command(run, role, cx, text, spelling, lines, entrance);
    }
    // A statement that stands at a certain time doesn't wait for its turn.
    let exact = Entrance { manner: Manner::Exact, ..entrance };
    if lines.len() == 1 {
        return run_command(run, role, cx, text, spelling, lines, exact);
    }
    run.timeline.end_line();
    let mut result = Ok(());
    for line in lines {
        let text = match &line {
            // A printed line leaves c1 out.
            Line::Act(Statement::Ask { client, operation }) if mentions(text, *client) => {
                format!("{client}: {operation}")
            }
            other => other.to_string(),
        };
        if run.timeline.line_limit().is_some() {
            pasting::postpone(&mut run.commands, vec![text], None);
        } else {
            result = result.and(run_command(run, role, cx, &text, &text, vec![line], exact));
        }
    }
    result
}

/// Runs what *Commands* lists as one command: any number of statements, or one other line.
fn run_command(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    spelling: &str,
    lines: Vec<Line>,
    Entrance { author, manner, .. }: Entrance,
) -> Result<(), String> {
    let command = RunningCommand {
        text: text.into(),
        spelling: spelling.into(),
        author,
        lines,
        began: run.timeline.player().moment(),
        slot: run.commands.find_end_of_output(&run.timeline),
        statements: Vec::new(),
        has_passed_time: false,
        effects: None,
    };
    run_slice(run, role, cx, command, manner)
}

/// Does one frame's part of the line that is the timeline's job. Once it has succeeded, the postponed lines have their turn.
pub(crate) fn continue_line(run: &mut Run, role: &mut Role, cx: &mut Context) {
    run.timeline.end_line();
    let Some(command) = run.commands.unfinished.take() else { return };
    // The transcript shows a failure.
    let result = run_slice(run, role, cx, Rc::unwrap_or_clone(command), Manner::Exact);
    if result.is_ok() && run.timeline.line_limit().is_none() {
        let end = run.timeline.seek_goal().unwrap_or(run.timeline.now());
        run.commands.postponed.iter_mut().for_each(|lines| Rc::make_mut(lines).at = Some(end));
    }
}

/// Runs a command. If its line needs more than a slice, the rest becomes the timeline's job.
fn run_slice(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    mut command: RunningCommand,
    manner: Manner,
) -> Result<(), String> {
    let lines = std::mem::take(&mut command.lines);
    let mut done = None;
    for line in &lines {
        done = Some(perform(run, role, cx, line, &mut command));
    }
    let Some(done) = done else { return Ok(()) };
    if let Ok(Done::Unfinished(rest)) = done {
        let limit = time::find_limit(&rest, run.timeline.player().now());
        run.timeline.set_job(Some(Job::Line { began: command.began, limit }));
        run.commands.unfinished = Some(Rc::new(RunningCommand { lines: vec![rest], ..command }));
        return Ok(());
    }
    let RunningCommand { text, spelling, author, slot, statements, has_passed_time, .. } = command;
    if !statements.is_empty() {
        // A fault that is due acts right after a statement, unless the lines count their events.
        let is_counted = matches!(lines[..], [Line::At { nth: Some(_), .. }]);
        let end = is_counted.then(|| time::find_end_of_statements(run.timeline.player(), &statements));
        let mut line = EnteredLine { has_passed_time, ..EnteredLine::of_text(statements, author, &text) };
        line.text = line.text.map(|_| spelling);
        commands::execute(run, role, cx, line, manner)?;
        if let Some((at, count)) = end.filter(|end| run.timeline.player().time_and_event_count() > *end) {
            run.timeline.move_to(Moment { at, after: Some(count) });
        }
        return Ok(());
    }
    let reply = match &done {
        Ok(Done::NewRun | Done::Unfinished(_)) => return Ok(()),
        Ok(Done::TimePassed) => CommandReply::None,
        Ok(Done::Held) => CommandReply::Remark(phrase!("console.holds").to_string()),
        Ok(Done::Help(_)) => CommandReply::Done,
        Err(why) if has_passed_time => CommandReply::PartlyRefused(why.clone()),
        Err(why) => CommandReply::Refused(why.clone()),
    };
    run.output_mut().add_command(slot, Unrecorded::of_text(author, &text, reply));
    if let Done::Help(help) = done? {
        run.print(LineContent::Help(help));
    }
    Ok(())
}

/// Prints the line that the user probably meant, or else the parser's error message, and returns it. For an unknown command,
/// also names the palette item that best matches the text.
fn report_mistake(run: &mut Run, role: &Role, cx: &mut Context, text: &str, error: Error) -> String {
    let fault = ErrorSpan { column: error.column, length: error.length };
    let correction =
        describe_correction(mistakes::of_syntax(&run.timeline.player().checked().cluster, text, &error));
    let is_unknown = error.cause == Cause::Unknown { what: Vocabulary::Statement, meant: None };
    let similar =
        (is_unknown && correction.is_none()).then(|| search::best_match(&cx.page(run, role), text)).flatten();
    let message = correction.unwrap_or_else(|| error.describe(text));
    if cx.screen.tool() != Some(Tool::Commands) {
        run.timeline.refuse(&message);
    }
    let reply = CommandReply::Mistake(Some(fault), message.clone());
    run.commands.list_command(&run.timeline, Unrecorded::of_text(Author::Typed, text, reply));
    if let Some(name) = similar {
        run.print(LineContent::Remark(phrase!("console.similar", name = name).to_string()));
    }
    message
}

/// Returns a sentence that suggests the corrected line; `None` if the mistake has no correction.
pub(crate) fn describe_correction(Mistake { offer, alternative, reason, .. }: Mistake) -> Option<String> {
    let sentence = match alternative {
        Some(other) => phrase!("mistake.corrected.either", line = offer?, other = other, reason = reason),
        None => phrase!("mistake.corrected", line = offer?, reason = reason),
    };
    Some(sentence.to_string())
}

/// Removes a leading `/`. People often type the shortcut that opens the command line into it.
pub(crate) fn without_slash(text: &str) -> &str {
    text.strip_prefix('/').filter(|rest| !rest.starts_with('/')).unwrap_or(text)
}

/// Parses a line, and checks that the servers and clients that it names exist.
pub fn parse(cluster: &Cluster, text: &str) -> Result<Vec<Line>, Error> {
    let (lines, known) = (script::parse_typed(text)?, known_names(cluster));
    lines.iter().try_for_each(|line| known.check_in(cluster, line, text))?;
    Ok(lines)
}

/// Returns whether a line begins with `expect refused`, in any spelling.
pub(crate) fn expects_refusal(text: &str) -> bool {
    parse_lines(text).is_ok_and(|lines| lines.first().is_some_and(Line::expects_refusal))
}

/// Does what a line says, except that its statement is only added to `command`.
fn perform(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: &Line,
    command: &mut RunningCommand,
) -> Result<Done, String> {
    admit(run, role, cx, line)?;
    let is_continued = command.effects.is_some();
    if !is_continued {
        begin_line(run, line);
    }
    // An article asks for the result at once.
    let can_wait = command.author != Author::Script;
    let min_events = match (can_wait, is_continued) {
        (false, _) => MAX_STATEMENT_EVENTS as u32,
        (true, false) => MIN_FIRST_EVENTS,
        (true, true) => EVENTS_PER_BATCH,
    };
    let slice = Slice::new(run.timeline.stopwatch(), min_events);
    let mut effects =
        command.effects.take().unwrap_or_else(|| KnownEffects::of(&run.commands.last_statement));
    let began = run.timeline.player().time_and_event_count();
    let rest = time::pass(run, role, cx, line, slice, &mut effects);
    command.has_passed_time |= run.timeline.player().time_and_event_count() != began;
    let line = match rest? {
        Rest::Nothing => return Ok(Done::TimePassed),
        Rest::Held => return Ok(Done::Held),
        Rest::Due(line) => line,
        Rest::Unfinished(rest) if can_wait => {
            command.effects = Some(effects);
            return Ok(Done::Unfinished(rest));
        }
        Rest::Unfinished(_) => {
            return Err(phrase!("console.many_events", n = MAX_STATEMENT_EVENTS).to_string());
        }
    };
    match line {
        Line::Act(statement) => {
            command.statements.push(statement.clone());
            Ok(Done::TimePassed)
        }
        Line::Cluster(servers) => start_new_run(run, role, cx, resized_setup(&run.timeline, *servers)),
        Line::Seed(seed) => {
            start_new_run(run, role, cx, Setup { seed: *seed, ..setup_for_new_run(&run.timeline) })
        }
        Line::Case(_) => start_new_run(run, role, cx, setup_for_new_run(&run.timeline)),
        Line::Given(given) => set_initial_state(run, role, cx, given.clone()),
        Line::Saved(_) => Err(phrase!("console.real_run").to_string()),
        Line::Help(topic) => help(topic.as_deref()).map(Done::Help),
        Line::Run(_) | Line::RunUntil { .. } | Line::Step(_) | Line::At { .. } | Line::Expect(_) => {
            unreachable!() // the interpreter runs these lines
        }
    }
}

/// Ends whatever still moves the playhead, as far as a new line needs that.
fn begin_line(run: &mut Run, line: &Line) {
    lessons::consequence::finish_delivery(&mut run.timeline);
    if matches!(line, Line::Help(_)) {
        return;
    }
    run.timeline.end_line();
    if run.timeline.is_seeking_far() && !matches!(line, Line::Run(_)) {
        run.timeline.complete_seek();
    }
    if matches!(line, Line::RunUntil { .. } | Line::Step(_) | Line::At { .. }) {
        run.timeline.finish_seek();
    }
    if !matches!(line, Line::Expect(_)) {
        run.commands.begin_line(&run.timeline);
    }
}

/// Checks that a line is allowed, before it lets any time pass. A statement without a time is checked when it is applied.
fn admit(run: &mut Run, role: &Role, cx: &Context, line: &Line) -> Result<(), String> {
    if matches!(line, Line::Act(_)) {
        return Ok(());
    }
    let resolved = cx.page(run, role).policy().resolve_line(line).map_err(Refusal::into_reason);
    match (resolved, line) {
        (Err(why), Line::At { .. }) => Err(apply::refuse(&mut run.commands, &mut run.timeline, why)),
        (Err(why), _) => Err(why),
        (Ok(_), Line::Run(_) | Line::RunUntil { .. } | Line::At { .. }) if run.timeline.is_live() => {
            Err(phrase!("console.real_time").to_string())
        }
        (Ok(_), _) => Ok(()),
    }
}

/// Restarts the run with the given initial state for one server. If time has passed in the run, and no lesson or script
/// is open, the other servers start with the logs that they have now.
fn set_initial_state(run: &mut Run, role: &mut Role, cx: &mut Context, given: Given) -> Result<Done, String> {
    let present = starting_logs::read(&run.timeline.frame().cluster);
    let given = starting_logs::with_known_commands(given, &present);
    if run.timeline.now() > Time(0) && role.lesson().is_none() && run.script.is_none() {
        let setup = starting_logs::setup(Some(&run.timeline), &present, Some(given));
        let mut later = starting_logs::begin(setup, &present.table.down)?;
        later.name = cx.name_new_run(run);
        cx.screen.notice = Some(starting_logs::announce(&cx.page(run, role)));
        // The further lines of a paste are for the new run, so the run changes now, and the place afterwards.
        let earlier = Activity::Run(Box::new(replace(run, later)), replace(role, Role::FreePlay));
        cx.request(Request::SetAside(earlier));
        return Ok(Done::NewRun);
    }
    // The lines of a set-up arrive one at a time, so add this server's state to the states that earlier lines gave.
    let mut setup = setup_for_new_run(&run.timeline);
    setup.given.retain(|other| other.server != given.server);
    setup.given.push(given);
    let earlier = run.timeline.player().recording().acts.clone();
    let is_at_beginning = run.timeline.latest() == Time(0) && !run.timeline.player().recording().is_real();
    start_new_run(run, role, cx, setup)?;
    if is_at_beginning {
        // Apply the earlier statements again, and skip any that the new initial state refuses.
        earlier.iter().for_each(|act| _ = run.timeline.act(act.statement.clone(), act.line.clone()));
    }
    Ok(Done::NewRun)
}

/// Returns the set-up of a run with another number of servers. The initial states that were given to servers are dropped
/// if time has passed in the run, or if the cluster shrinks.
fn resized_setup(timeline: &Timeline, servers: u16) -> Setup {
    let mut setup = setup_for_new_run(timeline);
    if timeline.latest() > Time(0) || servers < setup.servers {
        setup.given.clear();
    }
    Setup { servers, ..setup }
}

/// Returns the set-up from which a new run starts. That of real servers only fits their own run.
fn setup_for_new_run(timeline: &Timeline) -> Setup {
    let recording = timeline.player().recording();
    if recording.is_real() {
        Setup { servers: recording.setup.servers, ..Setup::default() }
    } else {
        recording.setup.clone()
    }
}

/// Replaces the run with a new one, keeping the layout.
fn start_new_run(run: &mut Run, role: &mut Role, cx: &mut Context, setup: Setup) -> Result<Done, String> {
    let player = Player::new(setup).map_err(|refused| refused.to_string())?;
    // At time 0, the lines of one set-up are still arriving.
    let is_worth_keeping = run.timeline.latest() > Time(0)
        && run.script.is_none()
        && autosave::has_own_statements(&cx.page(run, role))
        && autosave::needs_saving(&cx.page(run, role));
    replace_run(run, role, cx, player, is_worth_keeping);
    Ok(Done::NewRun)
}

/// Goes on with `player` in the same place. If the open run is worth keeping, it is saved, and the new one gets another name.
fn replace_run(run: &mut Run, role: &mut Role, cx: &mut Context, player: Player, is_worth_keeping: bool) {
    let was_real = run.timeline.player().recording().is_real();
    let earlier_run = is_worth_keeping.then(|| autosave::copy_for_storage(run));
    let dropped = run.commands.queue.describe_dropping();
    branches::replace_run(run, role, cx, |run, role, cx| loading::begin_with(run, role, cx, player));
    dropped.into_iter().for_each(|text| run.print(LineContent::Remark(text)));
    if let Some(earlier_run) = earlier_run {
        cx.screen.notice = (cx.surface.uses_storage()).then(|| autosave::announce_set_aside(&run.name));
        cx.request(Request::SaveClosed(earlier_run));
    }
    if was_real || is_worth_keeping {
        run.seen = None;
        run.name = cx.name_new_run(run);
    }
}

fn help(topic: Option<&str>) -> Result<String, String> {
    match topic {
        Some(topic) if page_commands::is_page_topic(topic) => Ok(page_commands::describe_page()),
        Some(topic) => script::help(Some(topic)),
        None => Ok(format!("{}\n\n{}", script::help(None)?, page_commands::describe_page())),
    }
}

/// Returns the servers and clients that a statement may name.
pub(crate) fn known_names(cluster: &Cluster) -> Names {
    let mut names = Names::of_cluster(0);
    names.servers.extend(cluster.machines.keys());
    names.clients.extend(cluster.clients.keys().chain(cluster.loads.keys()));
    names
}
