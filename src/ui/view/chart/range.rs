//! The two fields that choose a range without a pointer.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::figures::clients::TimeRange;
use crate::raft::Time;
use crate::ui::state::features::chart::describe_bad_range;
use crate::ui::state::features::chart::state::ChartAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::view::button::button;
use crate::words::language::phrase;

const MICROS_PER_SECOND: f64 = 1_000_000.0;

/// Draws the fields. An empty one means the run's start or end.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    // The message changes while the run plays. Inside the component, that would reset what is being typed.
    html! {
        <>
            <RangeFields range={page.run.chart.range()} send={send.clone()} />
            if let Some(mistake) = describe_bad_range(page) { <p class="range-mistake" role="status">{ mistake.to_string() }</p> }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    range: Option<TimeRange>,
    send: Callback<Msg>,
}

#[component]
fn RangeFields(Props { range, send }: &Props) -> Html {
    let fields = [use_node_ref(), use_node_ref()];
    let onchange = {
        let fields = fields.clone();
        send.reform(move |_: Event| {
            let [from, to] = fields.each_ref().map(|field| {
                let seconds = field.cast::<HtmlInputElement>()?.value_as_number();
                (!seconds.is_nan()).then(|| Time((seconds * MICROS_PER_SECOND).round() as u64))
            });
            let range = from
                .or(to)
                .map(|_| TimeRange { from: from.unwrap_or_default(), to: to.unwrap_or(TimeRange::OPEN_END) });
            ChartAction::ChooseRange(range).into()
        })
    };
    let field = |label: &'static str, node: &NodeRef, at: Option<Time>| {
        let value = at.map(|at| (at.0 as f64 / MICROS_PER_SECOND).to_string()).unwrap_or_default();
        html! { <label>{ label }<input type="number" min="0" step="any" ref={node.clone()} {value} onchange={onchange.clone()} /></label> }
    };
    html! {
        <div class="range-fields" role="group" aria-label={phrase!("clients_chart.range").text()}>
            { field(phrase!("clients_chart.range.from").text(), &fields[0], range.map(|range| range.from)) }
            { field(phrase!("clients_chart.range.to").text(), &fields[1], range.map(|range| range.to).filter(|to| *to < TimeRange::OPEN_END)) }
            if range.is_some() { { button("btn", phrase!("clients_chart.whole").text(), ChartAction::ChooseRange(None).into(), send) } }
        </div>
    }
}
