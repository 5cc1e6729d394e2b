//! The Figures panel: the run's measurements as charts, a table or a CSV file.
//!
//! It re-renders only after an event, and only while it is open.

use yew::prelude::*;

use crate::figures::{Bucket, Figures as Measured};
use crate::raft::{Micros, Time};
use crate::ui::base::clock;
use crate::ui::base::moment::Moment;
use crate::ui::state::model::action::{Action, DownloadAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::screen::Dialog;
use crate::ui::state::tools::picture::chart::{self, Chart, HEIGHT, WIDTH};
use crate::words::language::phrase;
use crate::words::span;

const MAX_TABLE_ROWS: usize = 24;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub moment: Moment,
    pub send: Callback<Msg>,
}

/// The Figures panel.
#[component]
pub fn Figures(props: &Props) -> Html {
    let table_is_open = use_state(|| false);
    let figures = &props.moment.figures;
    let send = |msg: Action| props.send.reform(move |_: MouseEvent| msg.clone().into());
    let toggle = {
        let open = table_is_open.clone();
        Callback::from(move |_: MouseEvent| open.set(!*open))
    };
    html! {
        <div class="panel figures">
            <div class="figure-deeds">
                <button class="btn" title={phrase!("chart.csv.hint").text()} onclick={send(Action::Download(DownloadAction::Figures))}>{ phrase!("chart.csv").text() }</button>
                <button class="btn" onclick={send(Action::Show(Dialog::Picture))}>{ phrase!("chart.picture").text() }</button>
                <button class="btn" aria-expanded={table_is_open.to_string()} onclick={toggle}>{ phrase!("chart.table").text() }</button>
            </div>
            { if *table_is_open { table(&figures.coarser(MAX_TABLE_ROWS)) } else { charts(figures) } }
        </div>
    }
}

fn charts(figures: &Measured) -> Html {
    html! {
        <div key="charts">
            { for chart::all(figures).iter().map(chart_figure) }
            <p class="axis"><span>{ clock::seconds(Time(0)) }</span><span>{ phrase!("chart.per_point", span = span(figures.width())).to_string() }</span><span>{ clock::seconds(figures.until()) }</span></p>
            <p>{ chart::describe_outages(figures.outages()) }</p>
        </div>
    }
}

fn chart_figure(chart: &Chart) -> Html {
    let mark = |(index, mark): (usize, &chart::StyledPath)| html! { <path key={index} class={mark.class.clone()} d={mark.d.clone()} /> };
    html! {
        <figure class="chart" key={chart.name} data-figure={chart.name}>
            <figcaption><b>{ chart.title }</b><span>{ &chart.value }</span></figcaption>
            <div class="plot">
                <svg viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none" role="img" aria-label={chart.said.clone()}>
                    { crate::ui::draw::glyph::definitions() }
                    { for chart.marks.iter().enumerate().map(mark) }
                </svg>
                <small aria-hidden="true">{ &chart.top }</small>
            </div>
            <p class="key">{ chart.key }</p>
        </figure>
    }
}

/// Renders the measurements as a table. The panel is only wide enough for three columns.
fn table(figures: &Measured) -> Html {
    let titles = [
        phrase!("chart.table.from").text(),
        phrase!("chart.table.commands").text(),
        phrase!("chart.table.others").text(),
    ];
    html! {
        <table class="figure-table" key="table">
            <thead><tr>{ for titles.iter().map(|head| html! { <th key={*head} scope="col">{ *head }</th> }) }</tr></thead>
            <tbody>{ for figures.buckets().map(|(from, bucket)| row(from, bucket)) }</tbody>
        </table>
    }
}

fn row(from: Time, bucket: &Bucket) -> Html {
    let latency = |percent| bucket.latency.percentile(percent).map(|micros| span(Micros(micros)));
    let latencies = [50, 99].map(|percent| latency(percent).map(|latency| format!("p{percent} {latency}")));
    let elections = match bucket.elections {
        0 => phrase!("chart.table.no_election").to_string(),
        begun => phrase!("chart.table.elections", n = begun, won = bucket.won).to_string(),
    };
    let others = [
        elections,
        phrase!("count.messages", n = bucket.messages).to_string(),
        phrase!("count.bytes", n = bucket.bytes).to_string(),
        phrase!("chart.table.available", share = chart::format_availability(bucket)).to_string(),
    ];
    let lines = |lines: &[String]| lines.iter().map(|line| html! { <div>{ line }</div> }).collect::<Html>();
    html! {
        <tr key={from.0.to_string()}>
            <th scope="row">{ lines(&[clock::seconds(from), phrase!("label.term", term = bucket.term).to_string()]) }</th>
            <td>{ lines(&[bucket.commands.to_string()]) }{ lines(&latencies.into_iter().flatten().collect::<Vec<_>>()) }</td>
            <td>{ lines(&others) }</td>
        </tr>
    }
}
