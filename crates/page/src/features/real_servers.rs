//! Watches a real cluster, at the address `#live`.
//!
//! The cluster sends a recording while it grows, and the ordinary player plays it, so every view works as in a simulated
//! run. While the playhead tracks its end, statements go to the cluster. Anywhere else they open a simulated branch.
//!
//! The functions that other modules call are never inlined, so that a first visit needn't load them.

pub mod banner;
pub mod highlight;
pub mod orders;
pub mod state;
pub mod tracking;
pub mod watching;

use crate::features::real_servers::state::{Connection, Live, LiveReport};
use crate::model::msg::Effect;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::recording::Feed;
use crate::sim::statement::Statement;
use crate::story::{Step, Suggestion};
use crate::words::language::phrase;

pub const FRAGMENT: &str = "#live";

const RECONNECT_MILLIS: u32 = 1_000;

/// What a report from the cluster leaves for the shell to do.
pub(crate) enum Sequel {
    Warn(String),
    /// No cluster serves the page.
    Abandon,
    /// Runs statements that only the simulator can run.
    Simulate(Vec<Statement>),
}

/// Replaces a suggestion that would leave the real servers for a simulation.
pub(crate) fn adapt_suggestion(page: &RunPage, usual: Suggestion) -> Suggestion {
    let text = match usual.step {
        _ if page.services.live.is_none() || !page.run.timeline.frame().cluster.is_replay() => return usual,
        _ if !page.run.timeline.is_live() => phrase!("live.press_back").text(),
        Step::Watch(_) | Step::Learn => phrase!("live.press_server").text(),
        Step::Act(_) | Step::Wait => return usual,
    };
    Suggestion { step: Step::Wait, text: text.into() }
}

impl Live {
    /// Takes a report from the cluster. `is_connecting` says whether the page still waits for its first recording.
    pub(crate) fn take_report(
        &mut self,
        report: LiveReport,
        run: Option<&mut Run>,
        is_connecting: bool,
        effects: &mut Vec<Effect>,
    ) -> Option<Sequel> {
        match report {
            LiveReport::Run(text) => self.begin(&text),
            LiveReport::More(text) => _ = self.receive(&text),
            LiveReport::Waiting(why) => self.connection = Connection::Waiting(why),
            LiveReport::Differs(why) => {
                let warning = phrase!("live.restarted", why = why).to_string();
                if !is_connecting {
                    return Some(Sequel::Warn(warning));
                }
                self.early_warning = Some(warning);
            }
            LiveReport::Disconnected { is_busy: false } if self.connection == Connection::Opening => {
                return Some(Sequel::Abandon);
            }
            LiveReport::Disconnected { is_busy } => {
                let busy = Connection::Waiting(phrase!("live.too_many").text().into());
                self.connection = if is_busy { busy } else { Connection::Lost };
                effects.push(self.connect(RECONNECT_MILLIS));
            }
            LiveReport::Answered(statement, reply) => {
                self.outbox.sent.take_if(|sent| *sent == statement);
                return orders::on_reply(run?, self, statement, reply).map(Sequel::Simulate);
            }
        }
        None
    }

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
