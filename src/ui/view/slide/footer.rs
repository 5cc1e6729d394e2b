//! The asides in a slide's footer.

use yew::prelude::*;

use crate::raft::log::Payload;
use crate::ui::state::features::lessons::slide;
use crate::ui::state::features::slide::SlideSubject;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::lessons::{self, links};
use crate::words::language::phrase;

/// Draws the footer's asides: the remark that ends a conclusion, what the step assumes, and the key to the logs.
pub(crate) fn asides(page: &RunPage, subject: SlideSubject, send: &Callback<Msg>) -> Html {
    let remark = page.lesson().and_then(|open| slide::split_conclusion(open)?.1);
    // A remark needs the whole footer.
    let has_key = remark.is_none() && subject.has_logs() && has_flags(page);
    let send = send.clone();
    html! {
        <>
            if let Some(remark) = remark {
                <p class="slide-aside" onclick={move |event| links::handle_click(&event, &send)}>{ lessons::prose(remark) }</p>
            } else if let Some(assumed) = lessons::options::describe_for_footer(page) {
                <p class="slide-aside">{ assumed }</p>
            }
            if has_key {
                <p class="slide-key">
                    <svg viewBox="-12 -12 24 24" aria-hidden="true"><path d="M-7 10v-20l16 5-14 6v9z" /></svg>
                    { phrase!("log.line.noop").text() }
                </p>
            }
        </>
    }
}

/// Returns whether a log has a new leader's empty entry. The empty entries of `given` stand for any command.
fn has_flags(page: &RunPage) -> bool {
    let mut logs = page.run.timeline.frame().cluster.machines.values().map(|machine| machine.log());
    page.run.timeline.player().recording().setup.given.iter().all(|given| given.log.is_empty())
        && logs.any(|log| log.iter().any(|(_, entry)| entry.payload == Payload::Noop))
}
