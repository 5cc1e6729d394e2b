//! Runs the commands that are inserted into a demo as typed ones, on a copy of the run that ends at their place.

use crate::features::commands::console::{command, mistakes, pasting};
use crate::features::commands::state::Mistake;
use crate::features::commands::{self, EnteredLine, Manner};
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::raft::Micros;
use crate::recording::{Author, Player, Timed};
use crate::script::{Line, paste};
use crate::words::language::phrase;

/// The longest time that one `run` may insert, and that a command waits for its turn, in seconds.
const MAX_INSERTED_SECONDS: u64 = 10;
const MAX_INSERTED_TIME: Micros = Micros::millis(1_000 * MAX_INSERTED_SECONDS);

/// Returns the statements that a text adds after the player's position, and the time that its `run` lines let pass.
///
/// # Errors
///
/// Why the text can't be inserted there.
pub(super) fn run(player: &Player, text: &str) -> Result<(Vec<Timed>, Micros), String> {
    Context::detached(|cx| list_inserted(cx, player, text))
}

fn list_inserted(cx: &mut Context, player: &Player, text: &str) -> Result<(Vec<Timed>, Micros), String> {
    let (mut copy, mut span) = run_on_copy(cx, player, text, Manner::Managed)?;
    let end = copy.timeline.now() + MAX_INSERTED_TIME;
    commands::release_until(&mut copy, &mut Role::FreePlay, cx, end);
    // Only a later line of the demo may bring the leader back. Until then, the clients look for one themselves.
    if !copy.commands.queue().is_empty() {
        (copy, span) = run_on_copy(cx, player, text, Manner::Exact)?;
    }
    let acts = copy.timeline.player().recording().acts.from(player.recording().acts.len());
    Ok((acts.cloned().collect(), span))
}

fn run_on_copy(
    cx: &mut Context,
    player: &Player,
    text: &str,
    manner: Manner,
) -> Result<(Run, Micros), String> {
    let mut copy = Run::new(player.clone());
    let pasted = paste::read(command::without_slash(text)).map_err(|it| describe(Mistake::from(it)))?;
    for text in pasted.lines.iter().map(|line| &line.text) {
        let parsed = pasting::parse_after_queue(&copy, text).map_err(|error| {
            describe(mistakes::of_syntax_without_help(
                &copy.timeline.player().checked().cluster,
                text,
                &error,
            ))
        })?;
        for lines in parsed.chunk_by(|one, next| matches!((one, next), (Line::Act(_), Line::Act(_)))) {
            if let [Line::Run(span)] = lines[..]
                && span <= MAX_INSERTED_TIME
            {
                let end = copy.timeline.now() + span;
                command::time::go_to(&mut copy, &mut Role::FreePlay, cx, end);
                continue;
            }
            let statements = command::list_statements(lines)
                .ok_or_else(|| phrase!("demo.no_action", seconds = MAX_INSERTED_SECONDS).to_string())?;
            let mut line = EnteredLine::of_text(statements, Author::Typed, text);
            line.text.take_if(|_| lines.len() < parsed.len());
            commands::execute(&mut copy, &mut Role::FreePlay, cx, line, manner)?;
        }
    }
    let span = copy.timeline.now() - player.now();
    Ok((copy, span))
}

fn describe(mistake: Mistake) -> String {
    let reason = mistake.reason.clone();
    command::describe_correction(Mistake { reason: reason.clone(), ..mistake }).unwrap_or(reason)
}
