//! Connects to real servers, and takes their reports.

pub mod watching;

use crate::features::commands::console::line::LineContent;
use crate::features::real_servers::state::{Connection, LiveAction, LiveReport};
use crate::features::real_servers::{highlight, orders, tracking};
use crate::model::activity::{Activity, Move, Role};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

const RECONNECT_MILLIS: u32 = 1_000;

/// Connects to the cluster that serves the page, and shows it.
#[inline(never)]
pub fn open(model: &mut Model) {
    if model.surface.is_embedded {
        return warn(model, phrase!("live.embedded_page").text().into());
    }
    drafts::close(model);
    let is_open = matches!(model.activity(), Activity::Connecting | Activity::Run(_, Role::Live));
    if !is_open && !model.open(Activity::Connecting) {
        return;
    }
    if model.services.live.is_none() {
        model.effects.push(model.services.live.insert(Box::default()).connect(0));
    }
    watching::start(model);
}

/// Handles a report from the cluster. Returns the statements that only the simulator can run, if there are any.
#[inline(never)]
pub fn update(model: &mut Model, report: LiveReport) -> Option<Vec<Statement>> {
    let is_connecting = model.activity().is_connecting();
    let run = model.place.activity.run_mut();
    let live = model.services.live.as_mut()?;
    match report {
        LiveReport::Run(text) => live.begin(&text),
        LiveReport::More(text) => drop(live.receive(&text)),
        LiveReport::Waiting(why) => live.connection = Connection::Waiting(why),
        LiveReport::Differs(why) if is_connecting => live.early_difference = Some(why),
        LiveReport::Differs(why) => report_difference(model, &why),
        LiveReport::Disconnected { is_busy: false } if live.connection == Connection::Opening => {
            model.services.live = None;
            if is_connecting {
                model.go(Move::Abandon);
            }
            warn(model, phrase!("link.no_servers").text().into());
        }
        LiveReport::Disconnected { is_busy } => {
            let busy = Connection::Waiting(phrase!("live.too_many").text().into());
            live.connection = if is_busy { busy } else { Connection::Lost };
            model.effects.push(live.connect(RECONNECT_MILLIS));
        }
        LiveReport::Answered(statement, reply) => {
            live.outbox.sent.take_if(|sent| *sent == statement);
            return orders::on_reply(run?, live, statement, reply);
        }
    }
    None
}

/// Handles a press on the cluster's bar. Returns the event to explain, if the press asks for that.
#[inline(never)]
pub fn press(model: &mut Model, action: LiveAction) -> Option<EventId> {
    let run = model.place.activity.run_mut();
    let live = model.services.live.as_mut()?;
    match action {
        LiveAction::Return => watching::start(model),
        LiveAction::ReplayHighlight => highlight::replay(run?, live),
        LiveAction::ExplainHighlight => return highlight::explain(run?, live),
    }
    None
}

/// Goes to the cluster's present, if the open run is the cluster's own. Returns whether it is.
#[inline(never)]
pub(crate) fn go_to_present(model: &mut Model) -> bool {
    let is_real = model.page().with_run().is_some_and(|page| tracking::shows_real_run(&page));
    if is_real {
        watching::start(model);
    }
    is_real
}

/// Goes on with the live view after a pause, unless the playhead has moved meanwhile. Returns whether it does.
#[inline(never)]
pub fn catch_up(model: &mut Model) -> bool {
    model.activity().run().is_some_and(was_at_present) && go_to_present(model)
}

fn report_difference(model: &mut Model, why: &str) {
    warn(model, phrase!("live.restarted", why = why.to_string()).to_string());
}

fn warn(model: &mut Model, text: String) {
    model.with_run(|run, _, _| run.print(LineContent::Refused(text.clone())));
    model.place.screen.notice = Some(Notice { text, offer: None });
}

/// Returns whether the playhead is where a pause of the live view has left it.
fn was_at_present(run: &Run) -> bool {
    run.timeline.now() == run.timeline.latest() && run.timeline.playback().slowdown() == 1
}
