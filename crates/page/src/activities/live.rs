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
use crate::model::Model;
use crate::model::activity::{Activity, Move};
use crate::model::console::line::LineContent;
use crate::model::live::{Connection, Live, LiveAction, LiveReport, Tracking};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::recording::Feed;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::story::{Step, Suggestion};
use crate::words::language::phrase;

pub const FRAGMENT: &str = "#live";
const RECONNECT_MILLIS: u32 = 1_000;

/// Connects to the cluster that serves the page, and shows it.
#[inline(never)]
pub fn open(model: &mut Model) {
    if model.screen.embedded {
        return warn(&mut model.run, &mut model.notice, phrase!("live.embedded_page").text().into());
    }
    preview::close(model);
    if model.activity() != Activity::Live && !model.go(Move::Open(Activity::Live)) {
        return;
    }
    if model.live.is_none() {
        model.effects.push(model.live.insert(Box::default()).connect(0));
    }
    tracking::start(model);
}

/// Handles a report from the cluster. Returns the statements that only the simulator can run, if there are any.
#[inline(never)]
pub fn update(model: &mut Model, msg: LiveReport) -> Option<Vec<Statement>> {
    let is_live = model.is_live();
    let run = &mut model.run;
    let live = model.live.as_mut()?;
    match msg {
        LiveReport::Run(text) => live.begin(&text),
        LiveReport::More(text) => drop(live.receive(&text)),
        LiveReport::Waiting(why) => live.connection = Connection::Waiting(why),
        LiveReport::Differs(why) if run.tracking == Tracking::Soon => live.early_difference = Some(why),
        LiveReport::Differs(why) => report_difference(run, &mut model.notice, &why),
        LiveReport::Disconnected { is_busy: false } if live.connection == Connection::Opening => {
            model.live = None;
            if model.activity() == Activity::Live {
                model.go(Move::Abandon);
            }
            let text = phrase!("link.no_servers").text();
            warn(&mut model.run, &mut model.notice, text.into());
        }
        LiveReport::Disconnected { is_busy } => {
            let busy = Connection::Waiting(phrase!("live.too_many").text().into());
            live.connection = if is_busy { busy } else { Connection::Lost };
            model.effects.push(live.connect(RECONNECT_MILLIS));
        }
        LiveReport::Answered(statement, reply) => {
            return orders::on_reply(run, live, is_live, statement, reply);
        }
    }
    None
}

/// Handles a press on the cluster's bar. Returns the event to explain, if the press asks for that.
#[inline(never)]
pub fn press(model: &mut Model, action: LiveAction) -> Option<EventId> {
    let live = model.live.as_mut()?;
    match action {
        LiveAction::Return => tracking::start(model),
        LiveAction::ReplayHighlight => highlight::replay(&mut model.run, live),
        LiveAction::ExplainHighlight => return highlight::explain(&mut model.run, live),
    }
    None
}

/// Goes to the cluster's present, if the open run is the cluster's own. Returns whether it is.
#[inline(never)]
pub fn go_to_present(model: &mut Model) -> bool {
    let is_real = tracking::shows_real_run(model);
    if is_real {
        tracking::start(model);
    }
    is_real
}

/// Returns whether the playhead is where a pause of the live view has left it.
fn was_at_present(model: &Model) -> bool {
    model.run.now == model.run.latest && model.run.playback.slowdown() == 1
}

/// Goes on with the live view after a pause, unless the playhead has moved meanwhile. Returns whether it does.
#[inline(never)]
pub fn catch_up(model: &mut Model) -> bool {
    was_at_present(model) && go_to_present(model)
}

/// Replaces a suggestion that would leave the real servers for a simulation.
pub fn adapt_suggestion(model: &Model, usual: Suggestion) -> Suggestion {
    let text = match usual.step {
        _ if model.live.is_none() || !model.run.frame.cluster.is_replay() => return usual,
        _ if !model.is_live() => phrase!("live.press_back").text(),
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

fn report_difference(run: &mut Run, notice: &mut Option<Notice>, why: &str) {
    warn(run, notice, phrase!("live.restarted", why = why.to_string()).to_string());
}

fn warn(run: &mut Run, notice: &mut Option<Notice>, text: String) {
    run.print(LineContent::Refused(text.clone()));
    *notice = Some(Notice { text, offer: None });
}
