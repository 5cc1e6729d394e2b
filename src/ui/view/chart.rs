//! The clients' chart, shown instead of the ring. `crate::chart` draws it, and this module adds the pointer: a drag chooses a
//! range, and a press goes to a request or an outage.

pub(crate) mod pair;
pub(crate) mod range;

use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::chart::{Chart, Height, Options, Target, words};
use crate::diagram::Drawing;
use crate::diagram::svg::Paint;
use crate::figures::clients::{ClientRecord, TimeRange};
use crate::ui::draw::icons::OutlineIcon;
use crate::ui::draw::measure::use_size;
use crate::ui::state::features::chart::state::{ChartAction, ChartScene};
use crate::ui::state::features::pictures::state::View;
use crate::ui::state::features::share::state::ShareAction;
use crate::ui::state::model::action::{Action, ToolAction};
use crate::ui::state::model::layout::Tool;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::panes::Pane;
use crate::ui::view::button::{button, icon_button};
use crate::ui::view::pictures;
use crate::ui::view::placed::Placed;
use crate::words::language::phrase;

/// A pointer that moves further than this many pixels drags, and doesn't press.
const MIN_DRAG: i32 = 8;
/// How far above the pointer the text about an outage begins, in pixels.
const OUTAGE_TIP_RISE: i32 = 90;
/// The size at which the chart looks best. With more room, it is enlarged.
const NATURAL_SIZE: (f64, f64) = (1_150.0, 470.0);
/// How much larger the chart is for a class, if it has the room. Its smallest type then has 18 pixels.
const PRESENTED_SCALE: f64 = 1.5;

#[derive(Properties, PartialEq)]
struct Props {
    scene: SharedScene,
    /// The least factor by which the chart is enlarged.
    min_scale: f64,
    send: Callback<Msg>,
}

/// A scene as a component's property, compared by pointer.
#[derive(Clone)]
struct SharedScene(Rc<ChartScene>);

impl PartialEq for SharedScene {
    fn eq(&self, other: &SharedScene) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// What the pointer is doing. Positions are in the chart's own pixels.
#[derive(Clone, Copy, PartialEq)]
enum Pointer {
    Away,
    Over(Target, (i32, i32)),
    Down { from: i32, to: i32 },
}

/// Draws the chart, if the model shows it.
pub(crate) fn view(page: &RunPage, send: &Callback<Msg>) -> Html {
    let Some(scene) = page.run.chart.scene().cloned().map(SharedScene) else { return Html::default() };
    let min_scale =
        if page.surface.has_large_type() { PRESENTED_SCALE * page.visitor.text_size.scale() } else { 1.0 };
    html! { <ClientsChart {scene} {min_scale} send={send.clone()} /> }
}

/// Draws the buttons under the chart.
pub(crate) fn tools(send: &Callback<Msg>) -> Html {
    html! {
        <div class="history-tools">
            { icon_button("btn plain square", OutlineIcon::HISTORY.view(), phrase!("dock.history").text(), ToolAction::Toggle(Pane::History).into(), send) }
            { pictures::copy_button(View::Chart, send) }
            { button("btn plain", phrase!("clients_chart.save").text(), Action::Share(ShareAction::Show), send) }
            { button("btn plain", phrase!("chart.table").text(), ToolAction::Open(Tool::Figures).into(), send) }
        </div>
    }
}

#[component]
fn ClientsChart(Props { scene, min_scale, send }: &Props) -> Html {
    let size = use_state_eq(|| (0.0, 0.0));
    let node = use_size(Callback::from({
        let size = size.setter();
        move |new| size.set(new)
    }));
    let (width, height) = *size;
    let scale = (width / NATURAL_SIZE.0)
        .min(height / NATURAL_SIZE.1)
        .max(min_scale.min(height / 300.0).min(width / 600.0))
        .max(1.0);
    let drawn = use_memo(
        (scene.clone(), (width / scale) as i32, (height / scale) as i32),
        |(scene, width, height)| {
            let ChartScene { record, range, picked, playhead, .. } = &*scene.0;
            let height = Height::Total(*height);
            let options = Options {
                range: *range,
                width: *width,
                height,
                latencies: None,
                playhead: Some(*playhead),
                picked: *picked,
            };
            let chart = Chart::draw(record, &options, &Paint::page("chart-"));
            let picture = html! { <><div>{ draw_svg(&chart.drawing) }</div><div class="out-of-sight">{ describe(record, &chart) }</div></> };
            (chart, picture)
        },
    );
    let pointer = use_state_eq(|| Pointer::Away);
    let handle = {
        let (drawn, pointer, node, send) = (drawn.clone(), pointer.clone(), node.clone(), send.clone());
        Callback::from(move |event: PointerEvent| {
            let Some(picture) = node.cast::<Element>().and_then(|section| section.first_element_child())
            else {
                return;
            };
            let corner = picture.get_bounding_client_rect();
            let locate = |client: i32, start: f64| ((f64::from(client) - start) / scale) as i32;
            let point = (locate(event.client_x(), corner.left()), locate(event.client_y(), corner.top()));
            if event.type_() == "pointerdown" {
                // Without the capture, a drag merely ends at the picture's edge.
                _ = picture.set_pointer_capture(event.pointer_id());
            }
            let (next, action) = follow_pointer(&drawn.0, *pointer, &event, point);
            pointer.set(next);
            action.into_iter().for_each(|action| send.emit(action.into()));
        })
    };
    let (chart, picture) = &*drawn;
    html! {
        <section class="clients-chart" tabindex="0" ref={node} aria-label={phrase!("clients_chart.title").text()}>
            <div class={classes!("chart-picture", matches!(*pointer, Pointer::Over(..)).then_some("is-over-mark"))} title={phrase!("clients_chart.how").text()}
                onpointerdown={handle.clone()} onpointermove={handle.clone()} onpointerup={handle.clone()} onpointercancel={handle.clone()} onpointerleave={handle}>
                { picture.clone() }
            </div>
            <div>{ draw_pointer(chart, &scene.0, *pointer, scale) }</div>
            if scene.0.range.is_some() {
                <Placed class="chart-whole" pixels={vec![("top", f64::from(chart.rows.0) * scale)]}>
                    { button("btn", phrase!("clients_chart.whole").text(), ChartAction::ChooseRange(None).into(), send) }
                </Placed>
            }
        </section>
    }
}

/// Returns what the pointer does after an event at a point, and the action that the event completes.
fn follow_pointer(
    chart: &Chart,
    before: Pointer,
    event: &PointerEvent,
    (x, y): (i32, i32),
) -> (Pointer, Option<ChartAction>) {
    match (event.type_().as_str(), before) {
        ("pointerdown", _) if event.button() == 0 && y < chart.rows.1 => {
            (Pointer::Down { from: x, to: x }, None)
        }
        ("pointermove", Pointer::Down { from, .. }) => (Pointer::Down { from, to: x }, None),
        ("pointermove", _) => {
            (chart.find_target(x, y).map_or(Pointer::Away, |target| Pointer::Over(target, (x, y))), None)
        }
        ("pointerup", Pointer::Down { from, .. }) if (x - from).abs() < MIN_DRAG => {
            let action = chart.find_target(x, y).map(|target| match target {
                Target::Request(request) => ChartAction::Pick(request),
                Target::Outage(outage) => ChartAction::PickOutage(outage),
            });
            (Pointer::Away, action)
        }
        ("pointerup", Pointer::Down { from, .. }) => (
            Pointer::Away,
            find_dragged_range(chart, from, x).map(|range| ChartAction::ChooseRange(Some(range))),
        ),
        _ => (Pointer::Away, None),
    }
}

/// Returns the range between two positions; `None` if it has nothing of the run.
fn find_dragged_range(chart: &Chart, one: i32, other: i32) -> Option<TimeRange> {
    let range =
        TimeRange { from: chart.time.time_at(one.min(other)), to: chart.time.time_at(one.max(other)) };
    range.within(chart.summary.range).filter(|range| range.from < range.to)
}

/// Draws the range that is being dragged, or describes the mark under the pointer.
fn draw_pointer(chart: &Chart, scene: &ChartScene, pointer: Pointer, scale: f64) -> Html {
    let pixels = |length: i32| f64::from(length) * scale;
    match pointer {
        Pointer::Down { from, to } if (to - from).abs() >= MIN_DRAG => {
            let Some(range) = find_dragged_range(chart, from, to) else { return Html::default() };
            let [left, right] = [range.from, range.to].map(|at| pixels(chart.time.x(at)));
            let (top, bottom) = chart.rows;
            let pixels = vec![
                ("left", left),
                ("width", right - left),
                ("top", pixels(top)),
                ("height", pixels(bottom - top)),
            ];
            html! { <Placed class="chart-brush" {pixels}><span>{ words::format_range(range).join(" – ") }</span></Placed> }
        }
        Pointer::Over(target, (x, y)) => {
            let (text, top) = match target {
                Target::Request(request) => (words::describe_request(&request, &scene.frame.cluster), y),
                // Under the strip, the picture may have no room left.
                Target::Outage(outage) => (words::describe_outage(&outage), (y - OUTAGE_TIP_RISE).max(0)),
            };
            let side = if 2 * x < chart.drawing.width {
                ("left", pixels(x + 14))
            } else {
                ("right", pixels(chart.drawing.width - x + 14))
            };
            html! { <Placed class="chart-tip" pixels={vec![side, ("top", pixels(top))]}>{ text }</Placed> }
        }
        Pointer::Away | Pointer::Down { .. } => Html::default(),
    }
}

fn draw_svg(Drawing { marks, width, height }: &Drawing) -> Html {
    Html::from_html_unchecked(
        format!(r#"<svg viewBox="0 0 {width} {height}" aria-hidden="true">{marks}</svg>"#).into(),
    )
}

/// Says what a chart shows, for screen readers.
fn describe(record: &ClientRecord, chart: &Chart) -> Html {
    html! {
        <>
            <p>{ words::write_headline(record, &chart.summary) }</p>
            <p>{ words::write_summary(record, &chart.summary) }</p>
            { table(record, chart.summary.range) }
        </>
    }
}

/// Draws a range as a table.
pub(crate) fn table(record: &ClientRecord, range: TimeRange) -> Html {
    let rows = words::write_table(record, range);
    let row = |[from, requests, cluster]: &[String; 3]| html! { <tr><th scope="row">{ from }</th><td>{ requests }</td><td>{ cluster }</td></tr> };
    html! {
        <table class="figure-table">
            <thead><tr>{ for rows[0].iter().map(|heading| html! { <th scope="col">{ heading }</th> }) }</tr></thead>
            <tbody>{ for rows[1..].iter().map(row) }</tbody>
        </table>
    }
}
