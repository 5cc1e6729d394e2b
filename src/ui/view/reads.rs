//! A table of four ways to read the same key: what each answers, what it costs, and what it may miss.

use yew::prelude::*;

use crate::sim::settings::Reads;
use crate::ui::base::moment::Moment;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::reads::{Comparison, ReadResult};
use crate::words;

/// Explains whether this kind of read can be stale.
fn describe_staleness(way: Reads) -> &'static str {
    match way {
        Reads::Log => "Never stale: it goes through the log, like a write.",
        Reads::Index => "Never stale: a majority confirms the leader first.",
        Reads::Lease => "Never stale, as long as all clocks stay within clock-drift.",
        Reads::Local => "Misses whatever this server has not applied yet.",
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
        Msg::Compare
    });
    let typed = props.send.reform(|event: InputEvent| {
        let field: web_sys::HtmlInputElement = event.target_unchecked_into();
        Msg::ReadKey(field.value())
    });
    let comparison = &props.comparison;
    let past = comparison.at != props.moment.cluster.now;
    let when = match comparison.tried.is_empty() {
        true => "Each read runs in a copy of the cluster, so your run is not affected.".to_string(),
        false => {
            let so = if past { "; press Compare to ask again" } else { "" };
            format!("Asked at {}, in copies of the cluster{so}.", words::format_rounded_time(comparison.at))
        }
    };
    html! {
        <section class="reads">
            <h3>{ "The same GET in four ways" }</h3>
            <form onsubmit={compare}>
                <label for="read-key">{ "GET" }</label>
                <input id="read-key" type="text" value={comparison.key.clone()} oninput={typed} autocomplete="off" spellcheck="false" />
                <button class="btn">{ "Compare" }</button>
            </form>
            <p>{ when }</p>
            <ul>{ for comparison.tried.iter().map(result_view) }</ul>
        </section>
    }
}

fn result_view(tried: &ReadResult) -> Html {
    let way = match tried.way {
        Reads::Log => "through the log",
        Reads::Index => "ReadIndex",
        Reads::Lease => "lease",
        Reads::Local => "local",
    };
    let answer = tried.answer.clone().unwrap_or_else(|| "no answer".into());
    let stale = match tried.behind {
        0 => String::new(),
        1 => "Stale: 1 revision behind. ".into(),
        behind => format!("Stale: {behind} revisions behind. "),
    };
    html! {
        <li key={way}>
            <div><b>{ way }</b><b>{ answer }</b></div>
            <div><small>{ format!("asks {}", tried.asked) }</small><small>{ format!("{} messages · {}", tried.messages, words::span(tried.took)) }</small></div>
            <p><b>{ stale }</b>{ tried.failure.as_deref().unwrap_or(describe_staleness(tried.way)) }</p>
        </li>
    }
}
