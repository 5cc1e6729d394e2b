//! Applies a statement to the simulated run, and returns what it changed.

use crate::features::branches;
use crate::features::branches::notes;
use crate::features::branches::state::{StepScope, UndoStep};
use crate::features::commands::console::line::Position;
use crate::features::commands::console::output::LeftCommand;
use crate::features::commands::console::spelling;
use crate::features::commands::state::Commands;
use crate::features::story::notes::{are_told, find_story_to_keep, is_item_without_captions};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::recording::CommandLine;
use crate::recording::Turn;
use crate::sim::event::EventId;
use crate::sim::real::RealEvent;
use crate::sim::statement::Statement;
use crate::timeline::Timeline;
use crate::timeline::last_statement::last_event_id;

/// What a statement changed in the run.
pub struct RunChange {
    /// The last event before the statement.
    pub before: EventId,
    /// The branch that was left, or `None` if the statement continues the open one.
    pub fork: Option<Fork>,
}

/// A branch that a statement left for a new one.
pub struct Fork {
    pub name: String,
    /// Whether it showed what real servers did.
    pub was_real: bool,
}

/// Applies a statement at the playhead. In the past or in a real run this creates a branch, unless it is a note.
///
/// # Errors
///
/// Why the statement was refused.
pub(crate) fn simulate(
    run: &mut Run,
    role: &Role,
    cx: &mut Context,
    statement: &Statement,
    line: CommandLine,
) -> Result<RunChange, String> {
    run.timeline.finish_seek();
    let was_real = run.timeline.player().checked().cluster.is_replay();
    if was_real
        && run.script.is_none()
        && matches!(statement, Statement::Real(event) if **event != RealEvent::Off)
    {
        return Err("only real servers write `real` lines".into());
    }
    let departure = Departure::of(&cx.page(run, role), statement);
    branches::push_step(run, role, cx);
    let before = last_event_id(run.timeline.player());
    let done = match statement {
        Statement::Note(text) => notes::insert(run, text),
        _ => run.timeline.act(statement.clone(), line.clone()),
    };
    cx.screen.notice = None;
    if let Err(why) = done {
        branches::discard_step(&mut run.branches, &run.timeline, role);
        return Err(why.to_string());
    }
    let fork = departure.map(|departure| departure.fork(run, role, cx, statement));
    record_line(&mut run.commands, &mut run.timeline, line);
    branches::record_playhead(&mut run.branches, &run.timeline);
    Ok(RunChange { before, fork })
}

/// Gives the statement that has just run its line.
fn record_line(commands: &mut Commands, timeline: &mut Timeline, mut line: CommandLine) {
    let position = timeline.player().executed_statement_count() - 1;
    let recorded = &timeline.player().recording().acts;
    line.text.take_if(|text| *text == spelling::print(&recorded[position].statement));
    // A caption may stand before other statements, which stay.
    if position + 1 == recorded.len() {
        commands.output_mut().enter_at(position);
    }
    timeline.set_line(position, line);
    commands.transcript.first_new_statement.get_or_insert(position);
}

/// Lets a statement wait at the playhead. Where running it would begin a branch, so does this, because waiting commands only
/// continue their own branch. Returns the branch that was left, if any.
pub(crate) fn enqueue(
    run: &mut Run,
    role: &Role,
    cx: &mut Context,
    statement: &Statement,
    line: CommandLine,
) -> Option<Fork> {
    let departure = Departure::of(&cx.page(run, role), statement);
    branches::push_step(run, role, cx);
    let fork = departure.map(|departure| {
        run.timeline.end_here();
        cx.screen.notice = None;
        departure.fork(run, role, cx, statement)
    });
    let recording = run.timeline.player().recording();
    let simultaneous =
        recording.count_before(run.timeline.now())..run.timeline.player().executed_statement_count();
    let after = simultaneous
        .filter(|position| !matches!(recording.acts[*position].statement, Statement::Note(_)))
        .count();
    let turn = Some(Turn { after: after as u32, number: run.commands.queue.next_id() as u32 });
    run.commands.queue.push(statement.clone(), CommandLine { turn, ..line }, run.timeline.now());
    branches::record_playhead(&mut run.branches, &run.timeline);
    fork
}

/// Returns whether an action at the playhead begins a new branch.
pub(crate) fn begins_branch(page: &RunPage) -> bool {
    // A story stays as it was prepared, even at its end, unless the visitor is recording it.
    let leaves_story = || {
        are_told(page) && !page.run.guide.extends_demo
            || !page.behaviour().extends_prepared_run() && is_item_without_captions(page)
    };
    page.run.branches.step_scope != StepScope::Releasing
        && (page.run.script.is_none()
            && (page.run.timeline.player().checked().cluster.is_replay() || leaves_story())
            || page.run.timeline.now() < page.run.timeline.latest()
            || has_simultaneous_statement_ahead(&page.run.timeline))
}

/// The branch that a statement is about to leave.
struct Departure {
    state: UndoStep,
    playhead: Position,
    /// The commands that the new branch strikes out; `None` in a story, whose end they would give away.
    later_lines: Option<Vec<LeftCommand>>,
    was_real: bool,
    /// The branch of which the new one is a "what if"; `None` if the new one is the run from now on.
    story: Option<u32>,
}

impl Departure {
    /// Returns `None` if the statement continues the open branch.
    fn of(page: &RunPage, statement: &Statement) -> Option<Departure> {
        (!matches!(statement, Statement::Note(_)) && begins_branch(page)).then(|| Departure {
            state: UndoStep::of(page.run, page.role),
            playhead: page.run.listing().playhead,
            later_lines: (!are_told(page) && !is_item_without_captions(page))
                .then(|| page.run.listing().copy_later_lines(&page.run.commands.queue)),
            was_real: page.run.timeline.player().checked().cluster.is_replay(),
            story: find_story_to_keep(page),
        })
    }

    fn fork(self, run: &mut Run, role: &Role, cx: &mut Context, statement: &Statement) -> Fork {
        let name = branches::fork_from(run, role, cx, &self.state, statement);
        if let Some(story) = self.story {
            run.branches.mark_what_if(story);
        }
        let output = run.output_mut();
        match self.later_lines {
            Some(lines) => output.strike_out_after(self.playhead, lines),
            None => output.remove_after(self.playhead),
        }
        output.enter_at(self.playhead.executed);
        Fork { name, was_real: self.was_real }
    }
}

/// Returns whether the next event is a statement with the same timestamp as the playhead.
fn has_simultaneous_statement_ahead(timeline: &Timeline) -> bool {
    let next = timeline.player().kept_events().get(timeline.player().events().len());
    next.is_some_and(|next| next.at == timeline.now() && next.user_statement().is_some())
}

/// Shows in the caption why a statement was refused, and returns that reason.
pub fn refuse(commands: &mut Commands, timeline: &mut Timeline, why: String) -> String {
    timeline.refuse(&why);
    commands.last_statement.refused = Some(why.clone());
    why
}
