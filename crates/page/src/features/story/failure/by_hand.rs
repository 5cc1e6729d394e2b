//! Puts a script's run into the form of the search's results, in which nothing happens by itself.

use crate::raft::Micros;
use crate::raft::note::Note;
use crate::recording::{Player, Recording};
use crate::sim::event::{Event, Trigger};
use crate::sim::packet::Pattern;
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;

const HOUR: Micros = Micros::millis(3_600_000);

/// Returns a recording with a statement for each event of a script; `None` if the script doesn't play.
pub fn record(script: &str) -> Option<Recording> {
    let (recording, end) = Recording::of_text(script).ok()?;
    let mut setup = recording.setup.clone();
    let mut scripted = Player::open(recording).ok()?;
    scripted.seek(end);
    let fsync = if setup.settings.fsync.1 == Micros(0) { Micros(0) } else { HOUR };
    setup
        .settings
        .set_all(&[Setting::Timers(false), Setting::Latency(HOUR, HOUR), Setting::Fsync(fsync, fsync)])
        .ok()?;
    let mut by_hand = Player::new(setup).ok()?;
    for event in scripted.events() {
        let statement = to_statement(event);
        if !matches!(statement, Statement::Settle(_) | Statement::Hold(_) | Statement::Release(_)) {
            by_hand.run_to(event.at);
            // A refused statement is left out. The story is written only if the harm still comes about.
            by_hand.act(statement).ok();
        }
    }
    Some(by_hand.recording().clone())
}

/// Returns the statement that causes an event by hand.
fn to_statement(event: &Event) -> Statement {
    let campaigns = event.notes().any(|(_, note)| matches!(note, Note::ElectionStarted { .. }));
    match &event.trigger {
        Trigger::Act(statement) => (**statement).clone(),
        // The caller leaves it out.
        Trigger::Schedule => Statement::Settle(Vec::new()),
        Trigger::Arrival(packet) => Statement::Deliver(Pattern::Number(packet.id)),
        Trigger::Written(server) => Statement::Sync(*server),
        Trigger::Timer(server) if campaigns => Statement::Timeout((*server).into()),
        Trigger::Timer(server) => Statement::Beat(*server),
        Trigger::ClientTimer(client) | Trigger::Load(client) => Statement::Timeout((*client).into()),
    }
}
