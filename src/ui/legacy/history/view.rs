//! The history: one lane per server, coloured by term, with messages as slanted lines. Right of the playhead
//! it shows the known future and the next election timeouts.

pub mod cuts;
pub mod highlights;
pub(crate) mod layers;
pub(crate) mod pointer;
pub mod vertical;

pub use crate::ui::view::overview;

use std::cell::Cell;
use std::rc::Rc;

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::raft::Time;
use crate::ui::base::clock;
use crate::ui::base::direction::Direction;
use crate::ui::base::history_offset::HistoryOffset;
use crate::ui::draw::glyph::px;
use crate::ui::draw::measure::use_size;
use crate::ui::draw::motion::scroll::ScrollAnimation;
use crate::ui::draw::motion::{AnimatedStyles, DisplayTime, use_motion};
use crate::ui::legacy::history::picture::parts::Picture;
use crate::ui::legacy::history::picture::ruler;
use crate::ui::legacy::history::strip::{Strip, use_strip};
use crate::ui::legacy::history::view::highlights::Highlights;
use crate::ui::legacy::history::view::layers::{FutureLayer, LaneLabels, PastLayer, Ruler};
use crate::ui::legacy::history::view::pointer::{
    PressOrigin, on_pointer_down, on_pointer_move, on_pointer_up, on_touch_move, on_wheel,
};
use crate::ui::state::model::Model;
use crate::ui::state::model::caption::CaptionText;
use crate::ui::state::model::msg::Msg;
use crate::words::language::phrase;

/// How far the ruler's labels may extend beyond the lanes, in pixels.
const RULER_OVERHANG: f64 = 40.0;
/// Width of the hint about election timeouts, in characters.
const HINT_WIDTH: f64 = 22.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The time at the playhead.
    pub now: Time,
    /// The latest time the run has reached.
    pub latest: Time,
    /// The offsets of the playhead and the picture.
    pub seen: HistoryOffset,
    /// The side on which the playhead is out of view, or `None` if it is visible.
    pub away: Option<Direction>,
    pub width: f64,
    /// The left and right edges of the lanes.
    pub ends: (f64, f64),
    pub picture: SharedPicture,
    /// Highlights drawn over the lanes.
    pub linked: Highlights,
    /// The current caption, for screen readers.
    pub told: Rc<CaptionText>,
    /// Whether the page is embedded in another page.
    pub framed: bool,
    pub send: Callback<Msg>,
}

/// A picture as a component property, compared by pointer.
#[derive(Clone, Debug)]
pub struct SharedPicture(pub Rc<Picture>);

impl PartialEq for SharedPicture {
    fn eq(&self, other: &SharedPicture) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

/// Renders the history from the model.
pub fn view(model: &Model, send: &Callback<Msg>) -> Html {
    let mut window = model.window.clone();
    window.update(&model.player, &model.reading.frame, model.now, model.latest);
    html! {
        <History now={model.now} latest={model.latest} seen={window.offsets_at(model.now)} away={window.offscreen_side(model.now)}
            width={window.width} ends={window.ends()} picture={SharedPicture(window.picture.clone())}
            linked={highlights::collect(model)} told={model.reading.told.clone()} framed={model.screen.embedded} send={send.clone()} />
    }
}

/// Draws the history. It needs the stylesheet `styles/legacy.css`, which our page doesn't load.
#[component]
pub fn History(props: &Props) -> Html {
    let measured = props.send.reform(|(width, height)| Msg::Measured { width, height });
    let node = use_size(measured);
    let ((left, right), width, HistoryOffset { playhead, shift }) = (props.ends, props.width, props.seen);
    let picture = &props.picture;
    let press = use_mut_ref(PressOrigin::default);
    let (past, ahead, ruler) = (use_strip(), use_strip(), use_strip());
    let head = use_node_ref();
    let strips = [&past, &ahead, &ruler].map(Strip::clone);
    let (line, drawn) = (head.clone(), picture.clone());
    let (marks, scroll) =
        (use_mut_ref(AnimatedStyles::default), use_memo((), |()| Cell::new(None::<ScrollAnimation>)));
    let initial = DisplayTime { now: props.now, seen: props.seen, ..DisplayTime::default() };
    use_motion(initial, move || {
        let strips = strips.map(|strip| strip.marks());
        marks.borrow_mut().sync(line.cast().into_iter(), "transform");
        move |at: &DisplayTime| {
            let on =
                scroll.get().filter(|scroll| scroll.matches_view(at)).or_else(|| ScrollAnimation::of(at));
            scroll.set(on);
            let [past, ahead, words] = &strips;
            past.iter()
                .for_each(|strip| strip.place((left, right), at.seen, on, |seen| seen.playhead - width));
            ahead.iter().for_each(|strip| strip.place((left, right), at.seen, on, |seen| seen.playhead));
            let ends = ruler::clip_range(
                &drawn.0,
                (left - RULER_OVERHANG, right + RULER_OVERHANG),
                at.seen.rounded().shift,
            );
            words.iter().for_each(|strip| strip.place(ends, at.seen, on, |_| 0.0));
            marks.borrow().slide(at.seen, on, |seen| seen.playhead);
        }
    });
    let has_room = playhead < right - HINT_WIDTH * picture.0.letter;
    let shows_hint = has_room && props.away.is_none() && picture.0.rows.iter().any(|row| row.due.is_some());
    let highlights = highlights::view(&props.linked);
    let (pinned, scrolling) = cuts::brackets(&picture.0, shift - left, playhead - left);
    html! {
        <div class={classes!("history", "linear", props.linked.words.is_some().then_some("tells"))} ref={node} onpointerdown={on_pointer_down(props, &press)} onpointermove={on_pointer_move(props, &press)} onpointerup={on_pointer_up(props, &press)} onpointercancel={on_pointer_up(props, &press)} ontouchmove={on_touch_move(props)} onwheel={on_wheel(props)}>
            <svg class="reel" aria-hidden="true">
                <LaneLabels picture={picture.clone()} />
                <text class="ahead-hint" x={right.to_string()} y="12" text-anchor="end">
                    { if shows_hint { phrase!("history.next_election").text() } else { "" } }
                </text>
                <g transform={format!("translate({left} 0)")}>{ pinned }</g>
            </svg>
            { past.view(html! { <><PastLayer picture={picture.clone()} />{ scrolling }{ highlights.clone() }</> }) }
            { ahead.view(html! { <><FutureLayer picture={picture.clone()} />{ highlights }</> }) }
            { ruler.view(html! { <Ruler picture={picture.clone()} /> }) }
            <svg class="reel" aria-hidden="true">
                <g transform={format!("translate({left} 0)")}>{ layers::pinned_term_labels(&picture.0, shift - left, playhead - left) }</g>
                { hover_caption(props) }
            </svg>
            <svg class={classes!("reel", props.away.map(|_| "gone"))} aria-hidden="true" ref={head}>
                <line class="playhead" y1="6" y2={picture.0.floor.to_string()} />
                <path class="solid" d="M-7 0h14v7l-7 7l-7-7z" />
            </svg>
            { slider(props) }
            <span>{ for props.away.map(|side| show_playhead_button(props, side)) }</span>
        </div>
    }
}

/// Renders the caption of the hovered event below the lanes.
fn hover_caption(props: &Props) -> Html {
    let ((left, right), picture) = (props.ends, &props.picture.0);
    let Some((x, words)) = &props.linked.words else { return html! { <text></text> } };
    let half = 0.5 * words.chars().count() as f64 * picture.letter;
    let x = (x + props.seen.shift).min(right - half).max(left + half);
    html! { <text class="pointed-words" x={px(x)} y={picture.bottom.to_string()} text-anchor="middle">{ words }</text> }
}

/// Renders the button that scrolls back to an off-screen playhead.
fn show_playhead_button(props: &Props, side: Direction) -> Html {
    let fraction = props.now.0 as f64 / props.latest.0.max(1) as f64;
    let go = props.send.reform(move |_: MouseEvent| Msg::LookAt(fraction));
    // Keep the history underneath from treating the press as a seek.
    let stop_propagation = Callback::from(|event: PointerEvent| event.stop_propagation());
    let now = clock::seconds(props.now);
    let (class, word) = match side {
        Direction::Back => ("btn way-back", format!("◂ {now}")),
        Direction::Onward => ("btn way-back onward", format!("{now} ▸")),
    };
    html! { <button {class} aria-label={phrase!("history.playhead", time = &now).to_string()} onpointerdown={stop_propagation} onclick={go}>{ word }</button> }
}

/// Renders a slider that moves the playhead, for keyboards and screen readers.
fn slider(props: &Props) -> Html {
    let seek = props.send.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        Msg::Seek(Time(slider.value_as_number() as u64 * 1_000))
    });
    let description = format!("{}, {}", clock::seconds(props.now), props.told.text);
    html! {
        <input type="range" aria-label={phrase!("history.moment").text()} min="0" max={(props.latest.0 / 1_000).to_string()} step="1"
            value={(props.now.0 / 1_000).to_string()} aria-valuetext={description} oninput={seek} />
    }
}

/// Renders a static history without a playhead.
pub fn static_view(picture: &SharedPicture) -> Html {
    html! { <><PastLayer picture={picture.clone()} />{ layers::pinned_term_labels(&picture.0, 0.0, f64::INFINITY) }<Ruler picture={picture.clone()} /></> }
}
