//! The clients' charts of two compared runs, on the same scales.

use yew::prelude::*;

use super::{describe, draw_svg};
use crate::chart::{Chart, Height, LatencyRange, Options};
use crate::diagram::svg::Paint;
use crate::figures::clients::{ClientRecord, TimeRange};
use crate::ui::draw::measure::use_size;
use crate::ui::view::commands::sentence;

/// Each chart is at least so many pixels wide, or else the two are stacked.
const MIN_WIDTH_SIDE_BY_SIDE: f64 = 480.0;
const MAX_WIDTH: f64 = 760.0;
const PLOT_HEIGHT: i32 = 170;

/// One of the two runs.
#[derive(PartialEq)]
pub(crate) struct Side {
    pub name: String,
    pub record: ClientRecord,
    /// Why the run isn't what its statements say; `None` if they all ran.
    pub warning: Option<String>,
}

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub sides: Vec<Side>,
}

#[component]
pub(crate) fn ChartPair(Props { sides }: &Props) -> Html {
    let room = use_state_eq(|| 0.0);
    let node = use_size(Callback::from({
        let room = room.setter();
        move |(width, _)| room.set(width)
    }));
    let is_stacked = *room < 2.0 * MIN_WIDTH_SIDE_BY_SIDE;
    let width = if is_stacked { *room } else { (*room / 2.0).min(MAX_WIDTH) };
    let whole = TimeRange::up_to(sides.iter().map(|side| side.record.until()).max().unwrap_or_default());
    let summaries = Vec::from_iter(sides.iter().map(|side| side.record.summarize(whole)));
    let options = Options {
        width: width as i32,
        height: Height::OfPlot(PLOT_HEIGHT),
        latencies: Some(LatencyRange::of(&summaries)),
        ..Options::for_file(Some(whole))
    };
    let draw_side = |Side { name, record, warning }: &Side| {
        let chart = Chart::draw(record, &options, &Paint::page("chart-"));
        html! {
            <section>
                <h3>{ name }</h3>
                if let Some(warning) = warning { <p class="harm">{ sentence(warning) }</p> }
                <div>{ draw_svg(&chart.drawing) }</div>
                <div class="out-of-sight">{ describe(record, &chart) }</div>
            </section>
        }
    };
    html! { <div class={classes!("chart-pair", is_stacked.then_some("is-stacked"))} ref={node}>{ for sides.iter().map(draw_side) }</div> }
}
