//! Draws the list of events less often and with fewer rows while a cluster under load plays.
//!
//! Nobody can read the rows as fast as they come then, and laying all of them out would halve a slow device's frames.

use std::rc::Rc;

use yew::prelude::*;

use crate::ui::base::moment::Moment;
use crate::ui::state::features::events::state::{EventList, RowPosition};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::events::{self, Events};

const REFRESH_INTERVAL_MS: f64 = 1_000.0;
const MAX_ROWS_UNDER_LOAD: usize = 12;

#[derive(Properties)]
struct Props {
    events: events::Props,
    /// The number of the interval in which the list stays as it is; `None` if every change is drawn.
    interval: Option<u64>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let may_stay = self.interval.is_some() && self.events.listing.filter == other.events.listing.filter;
        self.interval == other.interval && (may_stay || self.events == other.events)
    }
}

pub(super) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let is_busy = page.run.timeline.playback().playing && !page.run.timeline.frame().cluster.loads.is_empty();
    let interval = is_busy.then(|| ((page.services.stopwatch)() / REFRESH_INTERVAL_MS) as u64);
    let events = events::Props {
        listing: page.run.events.list().clone(),
        moment: Moment(page.run.timeline.frame().clone()),
        send: send.clone(),
    };
    html! { <RecentEvents {events} {interval} /> }
}

#[component]
fn RecentEvents(Props { events, interval }: &Props) -> Html {
    let listing =
        if interval.is_some() { Rc::new(keep_latest(&events.listing)) } else { events.listing.clone() };
    html! { <Events {listing} moment={events.moment.clone()} send={events.send.clone()} /> }
}

/// Returns the list with only the last rows before the playhead.
fn keep_latest(list: &EventList) -> EventList {
    let end = list.rows.partition_point(|row| row.place != RowPosition::Ahead);
    let start = end.saturating_sub(MAX_ROWS_UNDER_LOAD);
    let (found, before) = list.count;
    EventList { rows: list.rows[start..end].into(), count: (found, before + start), ..list.clone() }
}
