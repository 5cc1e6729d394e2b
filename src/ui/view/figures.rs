//! The Figures panel: the run's measurements as tables, or as a CSV file.

use yew::prelude::*;

use crate::chart::words;
use crate::figures::clients::{Request, TimeRange};
use crate::figures::{Availability, Bucket, Figures as Measured};
use crate::raft::{Micros, Time};
use crate::ui::base::clock;
use crate::ui::state::features::chart::state::ChartAction;
use crate::ui::state::features::chart::{collect_record, find_range, list_notable};
use crate::ui::state::model::action::{DownloadAction, ToolAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::panes::Pane;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::chart;
use crate::words::language::phrase;
use crate::words::span;

const MAX_TABLE_ROWS: usize = 12;

/// Draws the panel: first what the clients saw in the chosen range, and then the servers' work up to the playhead.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let record = collect_record(page);
    let whole = TimeRange::up_to(record.until());
    let range = find_range(page).and_then(|range| range.within(whole)).unwrap_or(whole);
    let summary = record.summarize(range);
    let notable = list_notable(&record, range);
    let draw_request = |request: &Request| {
        let text = words::describe_request(request, &page.run.timeline.frame().cluster);
        html! { <li>{ button("link-button", &text, ChartAction::Pick(*request).into(), send) }</li> }
    };
    html! {
        <div class="panel figures">
            <div class="figure-deeds">
                <button class="btn" aria-pressed={page.shows_chart().to_string()} onclick={send_on_click(ToolAction::Toggle(Pane::Chart).into(), send)}>{ phrase!("clients_chart.title").text() }</button>
                <button class="btn" title={phrase!("chart.csv.hint").text()} onclick={send_on_click(DownloadAction::Figures.into(), send)}>{ phrase!("chart.csv").text() }</button>
            </div>
            { chart::range::view(page, send) }
            <p><b>{ words::write_headline(&record, &summary) }</b>{ " " }{ words::write_summary(&record, &summary) }</p>
            { chart::table(&record, range) }
            if !notable.is_empty() {
                <h3>{ phrase!("clients_chart.notable").text() }</h3>
                <ul>{ for notable.iter().map(draw_request) }</ul>
            }
            <h3>{ phrase!("chart.servers").text() }</h3>
            { table(&page.run.timeline.frame().figures.coarser(MAX_TABLE_ROWS)) }
        </div>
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
        <table class="figure-table">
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
    let all = bucket.time.iter().map(|time| time.0).sum();
    let available = (100 * bucket.time[Availability::Available as usize].0).checked_div(all).unwrap_or(0);
    let others = [
        elections,
        phrase!("count.messages", n = bucket.messages).to_string(),
        phrase!("count.bytes", n = bucket.bytes).to_string(),
        phrase!("chart.table.available", share = format!("{available} %")).to_string(),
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
