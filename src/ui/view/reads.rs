//! A table of four ways to read the same key: what each answers, what it costs, and what it may miss.

use yew::prelude::*;

use crate::sim::settings::Reads;
use crate::ui::base::moment::Moment;
use crate::ui::state::features::reads::{Comparison, ReadResult};
use crate::ui::state::model::action::ToolAction;
use crate::ui::state::model::msg::Msg;
use crate::words;
use crate::words::language::phrase;

/// Explains whether this kind of read can be stale.
fn describe_staleness(way: Reads) -> &'static str {
    match way {
        Reads::Log => phrase!("reads.log.risk").text(),
        Reads::Index => phrase!("reads.index.risk").text(),
        Reads::Lease => phrase!("reads.lease.risk").text(),
        Reads::Local => phrase!("reads.local.risk").text(),
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The latest results.
    pub comparison: std::rc::Rc<Comparison>,
    pub moment: Moment,
    pub send: Callback<Msg>,
}

/// Draws the four ways to read.
#[component]
pub fn ReadComparison(props: &Props) -> Html {
    let compare = props.send.reform(|event: SubmitEvent| {
        event.prevent_default();
        ToolAction::CompareReads.into()
    });
    let typed = props.send.reform(|event: InputEvent| {
        let field: web_sys::HtmlInputElement = event.target_unchecked_into();
        ToolAction::ReadKey(field.value()).into()
    });
    let comparison = &props.comparison;
    let past = comparison.tried_at() != props.moment.cluster.now;
    let time = words::format_rounded_time(comparison.tried_at());
    let when = match comparison.results().is_empty() {
        true => phrase!("reads.help").to_string(),
        false if past => phrase!("reads.asked.past", time = time).to_string(),
        false => phrase!("reads.asked", time = time).to_string(),
    };
    html! {
        <section class="reads">
            <h3>{ phrase!("reads.title").text() }</h3>
            <form onsubmit={compare}>
                <label for="read-key">{ "GET" }</label>
                <input id="read-key" type="text" value={comparison.key().to_string()} oninput={typed} autocomplete="off" spellcheck="false" />
                <button class="btn">{ phrase!("reads.compare").text() }</button>
            </form>
            <p>{ when }</p>
            <ul>{ for comparison.results().iter().map(result_view) }</ul>
        </section>
    }
}

fn result_view(tried: &ReadResult) -> Html {
    let way = match tried.way {
        Reads::Log => phrase!("reads.log").text(),
        Reads::Index => "ReadIndex",
        Reads::Lease => phrase!("reads.lease").text(),
        Reads::Local => phrase!("reads.local").text(),
    };
    let answer = tried.answer.clone().unwrap_or_else(|| phrase!("reads.no_answer").to_string());
    let stale = match tried.behind {
        0 => String::new(),
        behind => format!("{} ", phrase!("reads.stale", n = behind)),
    };
    html! {
        <li key={way}>
            <div><b>{ way }</b><b>{ answer }</b></div>
            <div><small>{ phrase!("clients.asks", s = tried.asked).to_string() }</small><small>{ format!("{} · {}", phrase!("count.messages", n = tried.messages), words::span(tried.took)) }</small></div>
            <p><b>{ stale }</b>{ tried.failure.as_deref().unwrap_or(describe_staleness(tried.way)) }</p>
        </li>
    }
}
