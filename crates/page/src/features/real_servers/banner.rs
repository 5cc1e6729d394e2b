//! Says whether the page shows real servers, their past or a simulation.

use crate::features::real_servers::state::{Connection, Highlight, Live};
use crate::features::real_servers::tracking::{MAX_SILENCE, is_of_this_cluster};
use crate::model::page::{ActivityRef, Page};
use crate::model::run::Run;
use crate::raft::Micros;
use crate::sim::event::{Event, Trigger};
use crate::sim::real::RealEvent;
use crate::words;
use crate::words::language::phrase;

/// From this delay on, the page says that it is behind.
const MIN_VISIBLE_DELAY: Micros = Micros::millis(1_000);

/// What the picture shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisplayMode {
    Connecting,
    Live,
    Behind,
    Waiting,
    Disconnected,
    Differs,
    Past,
    Recorded,
    Simulated,
}

impl DisplayMode {
    pub fn name(self) -> &'static str {
        match self {
            DisplayMode::Connecting => "connecting",
            DisplayMode::Live => "live",
            DisplayMode::Behind => "behind",
            DisplayMode::Waiting => "waiting",
            DisplayMode::Disconnected => "disconnected",
            DisplayMode::Differs => "differs",
            DisplayMode::Past => "past",
            DisplayMode::Recorded => "recorded",
            DisplayMode::Simulated => "simulated",
        }
    }

    /// Returns the word that people see; `name` is for programs.
    pub fn label(self) -> &'static str {
        let phrase = match self {
            DisplayMode::Connecting => phrase!("live.is.connecting"),
            DisplayMode::Live => phrase!("live.is.live"),
            DisplayMode::Behind => phrase!("live.is.behind"),
            DisplayMode::Waiting => phrase!("live.is.waiting"),
            DisplayMode::Disconnected => phrase!("live.is.disconnected"),
            DisplayMode::Differs => phrase!("live.is.differs"),
            DisplayMode::Past => phrase!("live.is.past"),
            DisplayMode::Recorded => phrase!("live.is.recorded"),
            DisplayMode::Simulated => phrase!("live.is.simulated"),
        };
        phrase.text()
    }
}

/// The content of the bar above the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Banner {
    pub showing: DisplayMode,
    pub text: String,
    /// The cluster's latest answer; may be empty.
    pub answer: String,
    /// What can be replayed, if anything.
    pub highlight: Option<Highlight>,
    /// Whether it offers to go back to live.
    pub can_return: bool,
}

impl Banner {
    /// Returns `None` if the page has nothing to do with real servers.
    pub fn of(page: &Page) -> Option<Banner> {
        let is_needed = page.services.live.is_some()
            || page.run().is_some_and(|run| run.timeline.player().recording().is_real())
                && page.surface.offers_detours();
        is_needed.then(|| describe(page))
    }

    /// Says how long the highlight took, without repeating the answer beside it.
    pub fn describe_highlight(&self) -> Option<String> {
        let Highlight { subject, began, ended, .. } = self.highlight.as_ref()?;
        let time = words::span(*ended - *began);
        let phrase = match super::orders::is_answer_to(&self.answer, subject) {
            true => phrase!("live.it_took", time = time),
            false => phrase!("live.took", what = subject, time = time),
        };
        Some(phrase.to_string())
    }
}

fn describe(page: &Page) -> Banner {
    let live = page.services.live.as_deref();
    let is_present = matches!(page.activity, ActivityRef::Connecting)
        || page.run().is_some_and(|run| run.timeline.tracks_real_time());
    let tracked = live.filter(|_| is_present);
    let (showing, text) =
        tracked.map_or_else(|| describe_other_run(page), |live| describe_present(page.run(), live));
    let is_on_root = page
        .run()
        .is_some_and(|run| run.branches.all.first().is_none_or(|root| root.id == run.branches.open));
    let can_replay =
        is_on_root && matches!(showing, DisplayMode::Live | DisplayMode::Behind | DisplayMode::Past);
    Banner {
        showing,
        text,
        answer: tracked.map(|live| live.answer.clone()).unwrap_or_default(),
        highlight: live.filter(|_| can_replay).and_then(|live| live.highlight.clone()),
        can_return: live.is_some() && tracked.is_none(),
    }
}

fn describe_present(run: Option<&Run>, live: &Live) -> (DisplayMode, String) {
    match &live.connection {
        Connection::Lost => (DisplayMode::Disconnected, phrase!("live.connection_real").text().into()),
        Connection::Waiting(why) => (DisplayMode::Waiting, why.clone()),
        Connection::Unreadable(why) => {
            (DisplayMode::Differs, phrase!("live.unreadable", why = why).to_string())
        }
        Connection::Opening | Connection::Open | Connection::Reopening => describe_progress(run, live),
    }
}

fn describe_progress(run: Option<&Run>, live: &Live) -> (DisplayMode, String) {
    let (Some(run), Some(feed)) = (run, &live.feed) else {
        return (DisplayMode::Connecting, phrase!("live.reading_journals").text().into());
    };
    let delay = feed.received_until().max(run.timeline.now()) - run.timeline.now();
    if let Some((.., why)) = &run.timeline.player().timeline().refused {
        (DisplayMode::Differs, phrase!("live.differs", why = why.to_string()).to_string())
    } else if live.silence > MAX_SILENCE {
        (DisplayMode::Waiting, phrase!("live.no_news").text().into())
    } else if live.loading.is_some() {
        (DisplayMode::Behind, phrase!("live.catching_up").text().into())
    } else if delay >= MIN_VISIBLE_DELAY {
        (DisplayMode::Behind, phrase!("live.behind", n = delay.0 / 1_000_000).to_string())
    } else {
        let count =
            run.timeline.frame().cluster.machines.values().filter(|machine| machine.host.is_some()).count();
        (DisplayMode::Live, phrase!("live.processes", n = count).to_string())
    }
}

fn describe_other_run(page: &Page) -> (DisplayMode, String) {
    // A file from `/run` opens at its `real off`, when nothing has been simulated yet.
    let is_handover =
        |event: &Event| matches!(&event.trigger, Trigger::Act(act) if **act == RealEvent::Off.into());
    let is_real = page.run().is_some_and(|run| {
        run.timeline.frame().cluster.is_replay()
            || run.timeline.frame().event.as_ref().is_some_and(is_handover)
    });
    let (showing, text) = match (is_real, page.with_run().is_some_and(|page| is_of_this_cluster(&page))) {
        (true, true) => (DisplayMode::Past, phrase!("live.what_real").text()),
        (true, false) => (DisplayMode::Recorded, phrase!("live.what_real_servers").text()),
        (false, true) => (DisplayMode::Simulated, phrase!("live.branch_real").text()),
        (false, false) if page.run().is_some_and(|run| run.timeline.player().recording().is_real()) => {
            (DisplayMode::Simulated, phrase!("live.continues_real").text())
        }
        (false, false) => (DisplayMode::Simulated, phrase!("live.these_arent").text()),
    };
    let is_lost = page.services.live.as_ref().is_some_and(|live| live.connection == Connection::Lost);
    (showing, if is_lost { phrase!("live.lost", text = text).to_string() } else { text.into() })
}
