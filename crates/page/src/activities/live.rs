//! Watches a real cluster, at the address `#live`.
//!
//! The cluster sends a recording while it grows, and the ordinary player plays it, so every view works as in a simulated
//! run. While the playhead tracks its end, statements go to the cluster. Anywhere else they open a simulated branch.
//!
//! The functions that other modules call are never inlined, so that a first visit needn't load them.

pub mod banner;
mod highlight;
pub mod orders;
pub mod tracking;

use crate::activities::lesson::preview;
use crate::model::activity::Role;
use crate::model::activity::{Activity, Move};
use crate::model::console::line::LineContent;
use crate::model::live::{Connection, Live, LiveAction, LiveReport, Tracking};
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::recording::Feed;
use crate::shell::model::Model;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::story::{Step, Suggestion};
use crate::words::language::phrase;

pub const FRAGMENT: &str = "#live";
const RECONNECT_MILLIS: u32 = 1_000;

/// Connects to the cluster that serves the page, and shows it.
#[inline(never)]
pub fn open(model: &mut Model) {
    if model.surface.is_embedded {
        return warn(model, phrase!("live.embedded_page").text().into());
    }
    preview::close(model);
    if !matches!(model.page().role(), Some(Role::Live)) && !model.open(Activity::fresh(Role::Live)) {
        return;
    }
    if model.services.live.is_none() {
        model.effects.push(model.services.live.insert(Box::default()).connect(0));
    }
    tracking::start(model);
}

/// Handles a report from the cluster. Returns the statements that only the simulator can run, if there are any.
#[inline(never)]
pub fn update(model: &mut Model, report: LiveReport) -> Option<Vec<Statement>> {
    let run = model.place.activity.run_mut();
    let live = model.services.live.as_mut()?;
    match report {
        LiveReport::Run(text) => live.begin(&text),
        LiveReport::More(text) => drop(live.receive(&text)),
        LiveReport::Waiting(why) => live.connection = Connection::Waiting(why),
        LiveReport::Differs(why) if run.as_ref().is_some_and(|run| run.tracking == Tracking::Soon) => {
            live.early_difference = Some(why)
        }
        LiveReport::Differs(why) => report_difference(model, &why),
        LiveReport::Disconnected { is_busy: false } if live.connection == Connection::Opening => {
            model.services.live = None;
            if matches!(model.page().role(), Some(Role::Live)) {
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
        LiveAction::Return => tracking::start(model),
        LiveAction::ReplayHighlight => highlight::replay(run?, live),
        LiveAction::ExplainHighlight => return highlight::explain(run?, live),
    }
    None
}

/// Goes to the cluster's present, if the open run is the cluster's own. Returns whether it is.
#[inline(never)]
pub fn go_to_present(model: &mut Model) -> bool {
    let is_real = model.page().with_run().is_some_and(|page| tracking::shows_real_run(&page));
    if is_real {
        tracking::start(model);
    }
    is_real
}

/// Returns whether the playhead is where a pause of the live view has left it.
fn was_at_present(run: &Run) -> bool {
    run.now == run.latest && run.playback.slowdown() == 1
}

/// Goes on with the live view after a pause, unless the playhead has moved meanwhile. Returns whether it does.
#[inline(never)]
pub fn catch_up(model: &mut Model) -> bool {
    model.activity().run().is_some_and(|run| was_at_present(run)) && go_to_present(model)
}

/// Replaces a suggestion that would leave the real servers for a simulation.
pub fn adapt_suggestion(page: &RunPage, usual: Suggestion) -> Suggestion {
    let text = match usual.step {
        _ if page.services.live.is_none() || !page.run.frame.cluster.is_replay() => return usual,
        _ if !page.run.is_live() => phrase!("live.press_back").text(),
        Step::Watch(_) | Step::Learn => phrase!("live.press_server").text(),
        Step::Act(_) | Step::Wait => return usual,
    };
    Suggestion { step: Step::Wait, text: text.into() }
}

impl Live {
    fn begin(&mut self, text: &str) {
        match Feed::new(text) {
            Ok(feed) => {
                (self.feed, self.connection, self.silence) = (Some(feed), Connection::Open, 0.0);
                self.load();
            }
            Err(why) => {
                (self.feed, self.loading, self.connection) = (None, None, Connection::Unreadable(why))
            }
        }
    }

    /// Takes the recording's next lines. Returns whether they end a wait.
    #[inline(never)]
    pub fn receive(&mut self, text: &str) -> bool {
        self.feed.iter_mut().for_each(|feed| feed.push(text));
        self.silence = 0.0;
        let has_waited = matches!(self.connection, Connection::Waiting(_));
        if has_waited {
            self.connection = Connection::Open;
        }
        has_waited
    }
}

fn report_difference(model: &mut Model, why: &str) {
    warn(model, phrase!("live.restarted", why = why.to_string()).to_string());
}

fn warn(model: &mut Model, text: String) {
    model.with_run(|run, _, _| run.print(LineContent::Refused(text.clone())));
    model.place.screen.notice = Some(Notice { text, offer: None });
}
