//! The overview strip: leaders and faults of the whole run, with a frame around the range that the history
//! shows. Pressing or dragging goes to that moment.

use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use crate::raft::{Term, Time};
use crate::ui::base::clock;
use crate::ui::base::term::hue;
use crate::ui::state::model::action::SeekAction;
use crate::ui::state::model::input::Input;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::run::Run;
use crate::ui::state::timeline::overview::Overview;
use crate::words::language::phrase;

/// The strip's width in SVG user units.
const WIDTH: f64 = 1_000.0;

/// Renders the strip that shows the whole run. Unlike in the History above it, distances in the strip are proportional
/// to time.
pub fn view(run: &Run, send: &Callback<Msg>) -> Html {
    let overview = Overview::draw(run.timeline.player().timeline(), (0.0, WIDTH), run.timeline.latest());
    let (left, right) = overview.ends;
    let place = |at: f64| (left + at * overview.scale).min(right);
    let seen =
        run.viewport.visible_events(run.timeline.player()).map(|ends| ends.map(|(_, at)| place(at.0 as f64)));
    let released = send.reform(|_| Input::Dragging(false).into());
    let reign = |(place, (from, to, term)): (usize, &(f64, f64, Term))| {
        html! { <rect key={place} class={classes!("reign", hue(*term))} x={from.to_string()} y="4" width={(to - from).max(1.0).to_string()} height="8" /> }
    };
    let marks = |class: &'static str, marks: &[f64]| {
        let d: String = marks.iter().map(|x| format!("M{x} 1v14")).collect();
        html! { <path {class} {d} /> }
    };
    let (pressed, dragged) =
        (on_pointer(run.timeline.latest(), send, false), on_pointer(run.timeline.latest(), send, true));
    html! {
        <div class="overview">
            { slider(run, send) }
            <svg aria-hidden="true" viewBox={format!("{left} 0 {} 16", (right - left).max(1.0))} preserveAspectRatio="none" onpointerdown={pressed} onpointermove={dragged} onpointerup={released.clone()} onpointercancel={released}>
                <g>{ for overview.reigns.iter().enumerate().map(reign) }</g>
                { marks("overview-fault", &overview.faults) }
                { marks("overview-broken", &overview.violations) }
                if let Some([from, to]) = seen { <rect class="overview-seen" x={from.to_string()} y="0.75" width={(to - from).max(4.0).to_string()} height="14.5" rx="3" /> }
                <path class="overview-now" d={format!("M{:.1} 0v16", place(run.timeline.now().0 as f64))} />
            </svg>
        </div>
    }
}

/// Renders a slider that moves the playhead, for keyboards and screen readers.
fn slider(run: &Run, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        SeekAction::ToTime(Time(
            event.target_unchecked_into::<HtmlInputElement>().value_as_number() as u64 * 1_000,
        ))
        .into()
    });
    let description =
        format!("{}, {}", clock::seconds(run.timeline.now()), run.timeline.throttled_frame().told.text);
    html! {
        <input type="range" aria-label={phrase!("history.moment").text()} min="0" max={(run.timeline.latest().0 / 1_000).to_string()} step="1"
            value={(run.timeline.now().0 / 1_000).to_string()} aria-valuetext={description} {oninput} />
    }
}

/// Returns a callback that seeks to the moment under the pointer.
fn on_pointer(latest: Time, send: &Callback<Msg>, dragged: bool) -> Callback<PointerEvent> {
    let send = send.clone();
    Callback::from(move |event: PointerEvent| {
        if dragged && event.buttons() & 1 == 0 {
            return;
        }
        let strip = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let strip = strip.and_then(|target| target.closest(".overview > svg").ok().flatten());
        let Some(strip) = strip else { return };
        if !dragged {
            // A failed capture is harmless: the drag then ends at the element's edge.
            let _ = strip.set_pointer_capture(event.pointer_id());
            send.emit(Input::Dragging(true).into());
        }
        let bounds = strip.get_bounding_client_rect();
        let fraction =
            ((f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0)).clamp(0.0, 1.0);
        send.emit(SeekAction::ToTime(Time((fraction * latest.0 as f64) as u64)).into());
    })
}
