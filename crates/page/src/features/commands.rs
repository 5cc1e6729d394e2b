//! The one path of a command, whether it was typed, pasted, pressed or sent by an article: `execute`.
//!
//! A managed command may have to wait in the queue. Whatever lets time pass must therefore call `release_due`.

pub mod action;
pub mod answers;
mod apply;
pub mod console;
pub mod controls;
pub mod named_clients;
mod newcomers;
pub mod order;
pub mod queue;
pub mod skip;
pub mod state;
pub mod statements;
pub mod transcript;
pub mod waiting;

use crate::features::branches;
use crate::features::branches::state::StepScope;
use crate::features::commands::console::line::{CommandReply, LineContent, Unrecorded};
use crate::features::commands::named_clients::{NamedClients, mentions};
use crate::features::commands::newcomers::Newcomers;
use crate::features::commands::queue::state::{Waiting, WaitingId};
use crate::features::commands::state::Commands;
use crate::features::lessons::requests::names_client;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::raft::{Micros, ServerId, Time};
use crate::recording::{Author, CommandLine, Moment, Turn};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ReadMode, Statement};
use crate::timeline;
use crate::timeline::Timeline;
use crate::timeline::last_statement::{LastStatement, MAX_STATEMENT_EVENTS};
use crate::words::language::phrase;

/// The number of commands at the end of the queue that get a frame each during a jump in time.
const UNBATCHED_COMMANDS: usize = 100;

/// How a line is run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Manner {
    /// The page chooses the client and the leader, lets a statement wait for its turn, and switches a removed server
    /// off. Where `Policy::takes_turns` is false, this is the same as `Exact`.
    Managed,
    /// At once, and as it is written.
    Exact,
}

/// The statements of one line, on their way into the run.
#[derive(Clone, Debug, PartialEq)]
pub struct EnteredLine {
    pub statements: Vec<Statement>,
    pub author: Author,
    /// The text as it was entered; `None` if there was none.
    pub text: Option<String>,
    /// Whether the line has a request that must keep its client, as `c2: GET x` has.
    pub names_client: bool,
    /// Whether the line has let time pass before its statements, as `at` does. A refusal then leaves it partly done.
    pub has_passed_time: bool,
}

/// What a line has been through in the queue. The default is that of a line which runs at once.
#[derive(Clone, Copy, Default)]
struct Wait {
    waited: Micros,
    turn: Option<Turn>,
}

/// What became of a line that wasn't refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Ran,
    Queued,
    /// It is on its way to real servers.
    Sent,
}

impl EnteredLine {
    /// Creates the line of a statement that nobody has spelt.
    pub fn of(statement: Statement, author: Author) -> EnteredLine {
        EnteredLine {
            statements: vec![statement],
            author,
            text: None,
            names_client: false,
            has_passed_time: false,
        }
    }

    /// Creates the line of the statements that `text` stands for.
    pub fn of_text(statements: Vec<Statement>, author: Author, text: &str) -> EnteredLine {
        // Requests that run together keep their order only if they keep their client.
        let keeps_client = |it: &Statement| {
            names_client(text, it) || statements.len() > 1 && matches!(it, Statement::Ask { .. })
        };
        let names_client = statements.iter().any(keeps_client);
        // The line of a button is only shown where its statement wouldn't say the same.
        let is_shown = author != Author::Pressed || names_client || statements.len() > 1;
        EnteredLine {
            statements,
            author,
            text: is_shown.then(|| text.into()),
            names_client,
            has_passed_time: false,
        }
    }
}

/// Returns whether each of a line's statements takes its own turn. A line such as `kill S1 S2` never waits, so it is run as
/// a whole, and gets one answer.
pub(crate) fn takes_turns(statements: &[Statement]) -> bool {
    statements.len() == 1 || statements.iter().any(queue::is_change)
}

/// Runs a line, queues it, or sends it to real servers. Nothing else adds a command's statements to the run.
///
/// # Errors
///
/// Why a statement was refused. *Commands* then lists the refusal.
pub(crate) fn execute(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    mut line: EnteredLine,
    manner: Manner,
) -> Result<Outcome, String> {
    let is_free_play = cx.page(run, role).policy().takes_turns();
    let keeps_clients = manner == Manner::Exact || line.names_client;
    if is_free_play && keeps_clients && !cx.visitor.runs_lines_exactly {
        avoid_named_clients(&run.commands, &run.timeline, &mut line);
    }
    let manner = if is_free_play { manner } else { Manner::Exact };
    if manner == Manner::Exact || line.names_client || !takes_turns(&line.statements) {
        return run_now(run, role, cx, line, manner, Wait::default());
    }
    let text = line.text.filter(|_| line.statements.len() == 1);
    let mut result = Ok(Outcome::Ran);
    for statement in line.statements {
        let line = EnteredLine { text: text.clone(), ..EnteredLine::of(statement, line.author) };
        result = result.and(run_in_turn(run, role, cx, line));
    }
    result
}

/// Gives a line's requests to another client if the visitor has named theirs, but not in this line.
fn avoid_named_clients(commands: &Commands, timeline: &Timeline, line: &mut EnteredLine) {
    let named = commands.find_named_clients(timeline);
    let cluster = &timeline.player().checked().cluster;
    let other = match line.author {
        // Typed requests keep their order by waiting at one client.
        Author::Typed => named.list_lendable(cluster).next(),
        Author::Pressed | Author::Page => named.list_idle(cluster).next(),
        Author::Script => None,
    };
    let typed = line.text.as_deref().filter(|_| line.author == Author::Typed).unwrap_or_default();
    for statement in &mut line.statements {
        if let Statement::Ask { client, .. } = statement
            && named.contains(*client)
            && !mentions(typed, *client)
        {
            *client = other.unwrap_or(*client);
        }
    }
}

/// Runs the statements of a button or a gesture, each as a line of its own.
pub fn press(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    statements: impl IntoIterator<Item = Statement>,
) {
    for statement in statements {
        let text = statement.to_string();
        // The caption and *Commands* have shown a refusal.
        _ = execute(
            run,
            role,
            cx,
            EnteredLine::of_text(vec![statement], Author::Pressed, &text),
            Manner::Managed,
        );
    }
}

/// Runs a line of one statement if it is due, and otherwise queues it.
fn run_in_turn(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: EnteredLine,
) -> Result<Outcome, String> {
    let statement = line.statements[0].clone();
    run.timeline.finish_seek();
    // A new branch begins without waiting commands.
    let has_company = !apply::begins_branch(&cx.page(run, role));
    if queue::is_due(&run.commands, &run.timeline.player().checked().cluster, &statement, has_company) {
        let outcome = run_now(run, role, cx, line, Manner::Managed, Wait::default())?;
        // The cluster hasn't settled as long as that lets another command go.
        while matches!(statement, Statement::Settle(_)) && release_due(run, role, cx) {
            run_now(
                run,
                role,
                cx,
                EnteredLine::of(statement.clone(), Author::Page),
                Manner::Managed,
                Wait::default(),
            )?;
        }
        return Ok(outcome);
    }
    // `expect reply` must not take an earlier request's reply for that of a waiting one.
    let asker = run.commands.last_statement.asker.filter(|_| queue::is_change(&statement));
    run.commands.begin_line_after(asker, &run.timeline);
    let waiting = CommandLine { text: line.text.clone(), ..CommandLine::by(line.author) };
    statements::enqueue(run, role, cx, &statement, waiting).inspect_err(|why| {
        list_unrecorded(&mut run.commands, &run.timeline, line, CommandReply::Refused(why.clone()))
    })
}

/// Runs all statements of a line, which has waited so long. The recording gets the line, or else the console does.
fn run_now(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: EnteredLine,
    manner: Manner,
    wait: Wait,
) -> Result<Outcome, String> {
    let Wait { waited, turn } = wait;
    let mut recorded =
        CommandLine { author: line.author, text: line.text.clone(), waited, turn, continues: false };
    let mut outcome = Outcome::Ran;
    let mut refusal = None;
    for statement in line.statements.iter().cloned() {
        match run_statement(run, role, cx, statement, recorded.clone(), manner, line.names_client) {
            Ok(Outcome::Ran) => recorded = CommandLine { continues: true, ..CommandLine::by(line.author) },
            Ok(other) => outcome = other,
            Err(why) => _ = refusal.get_or_insert(why),
        }
    }
    match refusal.clone() {
        Some(why) if recorded.continues || line.has_passed_time => {
            list_unrecorded(&mut run.commands, &run.timeline, line, CommandReply::PartlyRefused(why))
        }
        Some(why) => list_unrecorded(&mut run.commands, &run.timeline, line, CommandReply::Refused(why)),
        None if outcome == Outcome::Sent => {
            list_unrecorded(&mut run.commands, &run.timeline, line, CommandReply::Sent(None))
        }
        None => {}
    }
    refusal.map_or(Ok(outcome), Err)
}

fn list_unrecorded(commands: &mut Commands, timeline: &Timeline, line: EnteredLine, reply: CommandReply) {
    let EnteredLine { statements, author, text, .. } = line;
    let statement = <[Statement; 1]>::try_from(statements).ok().map(|[only]| only);
    commands.list_command(timeline, Unrecorded { author, text, statement, is_for_page: false, reply });
}

/// Runs one statement at once. In a managed run, a server that it brings into a split joins one side.
fn run_statement(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    mut statement: Statement,
    line: CommandLine,
    manner: Manner,
    names_client: bool,
) -> Result<Outcome, String> {
    let cluster = &run.timeline.player().checked().cluster;
    let is_managed = manner == Manner::Managed;
    let chooses_client = is_managed && !names_client;
    run.commands.named_clients = run.commands.find_named_clients(&run.timeline);
    if chooses_client {
        address_request(&mut statement, &run.commands, &run.commands.named_clients, cluster);
    }
    if line.author != Author::Script {
        order::record_request(&mut run.commands, cluster, &statement, !chooses_client);
    }
    let mut leaving = None;
    if is_managed && let Statement::Remove { server, .. } = &mut statement {
        *server = cluster.leader().filter(|_| *server == ServerId::LEADER).unwrap_or(*server);
        leaving = Some(*server);
    }
    let newcomers =
        (is_managed && cluster.network.any_cut()).then(|| Newcomers::of(cluster, &statement)).flatten();
    run.commands.begin_line(&run.timeline);
    let outcome = statements::apply(run, role, cx, statement, line)?;
    run.commands.named_clients.add_latest(run.timeline.player());
    newcomers.into_iter().for_each(|newcomers| newcomers.place(run, role, cx));
    run.commands.queue.leaving.extend(leaving);
    Ok(outcome)
}

/// Runs a waiting command before its turn, at the end of its branch.
pub fn send_now(run: &mut Run, role: &mut Role, cx: &mut Context, id: WaitingId) {
    if !run.timeline.is_present() {
        let end = Moment::end_of(run.timeline.latest());
        run.timeline.seek_towards(end);
    }
    if run.timeline.is_present() && run.commands.queue.get(id).is_some() {
        branches::push_step(run, role, cx);
        release(run, role, cx, id);
        branches::record_playhead(&mut run.branches, &run.timeline);
    }
}

/// Takes a waiting command out of the queue, as a step that can be undone.
pub fn cancel(run: &mut Run, role: &Role, cx: &mut Context, id: WaitingId) {
    if run.commands.queue.get(id).is_none() {
        return;
    }
    branches::push_step(run, role, cx);
    queue::withdraw_warning(&run.commands, &mut cx.screen.notice);
    run.commands.queue.remove(id, false);
    report_finished_paste(&mut run.commands, &run.timeline);
}

/// Runs a waiting command.
fn release(run: &mut Run, role: &mut Role, cx: &mut Context, id: WaitingId) {
    if let Some(Waiting { statement, line, entered_at, .. }) = run.commands.queue.remove(id, true) {
        let wait = Wait { waited: run.timeline.player().now().max(entered_at) - entered_at, turn: line.turn };
        let line = EnteredLine { text: line.text, ..EnteredLine::of(statement, line.author) };
        continue_branch(run, role, cx, line, wait);
        report_finished_paste(&mut run.commands, &run.timeline);
    }
}

/// Runs a line that the queue had. It belongs to the undo step and the branch in which it joined the queue.
fn continue_branch(run: &mut Run, role: &mut Role, cx: &mut Context, line: EnteredLine, wait: Wait) {
    run.timeline.finish_seek();
    let scope = std::mem::replace(&mut run.branches.step_scope, StepScope::Releasing);
    // Nobody awaits the result, and *Commands* lists a refusal.
    _ = run_now(run, role, cx, line, Manner::Managed, wait);
    run.branches.step_scope = scope;
}

/// Prints the summary of a paste, if its last waiting line has just left the queue.
fn report_finished_paste(commands: &mut Commands, timeline: &Timeline) {
    if let Some(ran) = commands.queue.take_finished_paste().filter(|ran| *ran > 1) {
        commands.print(timeline, LineContent::Remark(phrase!("console.ran", n = ran).to_string()));
    }
}

/// Chooses the client and the server for a request. Any other statement stays as it is.
pub(crate) fn address_request(
    statement: &mut Statement,
    commands: &Commands,
    named: &NamedClients,
    cluster: &Cluster,
) {
    if let Statement::Ask { client, operation } = statement {
        let watcher = queue::watcher(cluster, named, &operation.command);
        *client = watcher.or_else(|| named.list_idle(cluster).next()).unwrap_or(*client);
        // A client never repeats a request that names its server.
        if operation.how == ReadMode::AsSet {
            operation.at = operation.at.or(queue::target(commands, cluster));
        }
    }
}

/// Runs all waiting commands that are due, and switches off removed servers. Returns whether it ran a statement.
pub(crate) fn release_due(run: &mut Run, role: &mut Role, cx: &mut Context) -> bool {
    if run.commands.is_idle() || run.timeline.seek_goal().is_some() || !run.timeline.is_present() {
        return false;
    }
    let LastStatement { after, refused, .. } = run.commands.last_statement.clone();
    let mut has_run = false;
    while let Some(due) = queue::find_due(&mut run.commands, &run.timeline.player().checked().cluster) {
        match due {
            queue::Due::Command(id) => release(run, role, cx, id),
            queue::Due::SwitchOff(server) => continue_branch(
                run,
                role,
                cx,
                EnteredLine::of(Statement::Kill(server), Author::Page),
                Wait::default(),
            ),
        }
        has_run = true;
    }
    if has_run {
        // `expect` and `run until` still ask about the line that the user entered last.
        run.commands.last_statement =
            LastStatement { after, refused, asker: run.commands.last_statement.asker };
        run.guide.keep_watching(&run.timeline);
    }
    has_run
}

/// Like `release_due`, during a [`timeline::jump`].
///
/// A frame shares the servers' data, so the next write has to copy all keys. With a frame for each write, a long paste
/// would take quadratic time. So all but its last commands run as one batch, as the lines of a long script do.
pub(crate) fn release_during_jump(run: &mut Run, role: &mut Role, cx: &mut Context) {
    let is_batched = run.commands.queue.len() > UNBATCHED_COMMANDS;
    let hurried = run.timeline.is_batching();
    run.timeline.set_batching(hurried || is_batched);
    release_due(run, role, cx);
    run.timeline.set_batching(hurried);
}

/// Plays towards `end` one event at a time for as long as commands wait, so that each runs as soon as it is due.
pub(crate) fn release_until(run: &mut Run, role: &mut Role, cx: &mut Context, end: Time) {
    timeline::jump(run, |run| {
        for _ in 0..MAX_STATEMENT_EVENTS {
            if !play_for_queue(run, role, cx, end) {
                break;
            }
        }
    });
}

/// Plays one event of `release_until`. Returns false if no command waits, or if nothing comes by `end`.
pub(crate) fn play_for_queue(run: &mut Run, role: &mut Role, cx: &mut Context, end: Time) -> bool {
    let is_waiting = !run.commands.is_idle() && run.timeline.seek_goal().is_none();
    let has_advanced = is_waiting && advance_towards(&run.commands, &mut run.timeline, end);
    if has_advanced {
        release_during_jump(run, role, cx);
    }
    has_advanced
}

/// Plays the next event, or goes to an earlier time at which a wait ends without an event. Returns false if neither comes
/// by `end`.
pub(crate) fn advance_towards(commands: &Commands, timeline: &mut Timeline, end: Time) -> bool {
    let event = timeline.player().next_at().filter(|at| *at <= end);
    let limit = order::find_next_limit(commands, &timeline.player().checked().cluster);
    match limit.filter(|limit| *limit < event.unwrap_or(end)) {
        Some(limit) => {
            timeline.play_until(limit);
            true
        }
        None => event.is_some() && timeline.play_event(),
    }
}
