//! Draws each server's current state at the end of its row in the History: its disc, its log and its data. The discs
//! are the same as in the ring.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::{Props, forward, raw_svg};
use crate::diagram::Figure;
use crate::diagram::svg::{Holdings, LogRoom, Paint};
use crate::raft::{Index, ServerId};
use crate::recording::Frame;
use crate::sim::statement::Statement;
use crate::ui::base::moment::Moment;
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::{Point, Scale};
use crate::ui::draw::glyph::server::{ServerMark, StateMark, named_disc};
use crate::ui::draw::glyph::{px, timer};
use crate::ui::draw::motion::{AnimatedStyles, DisplayTime, children, use_motion};
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::history::room::Room;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::ring::scene::{Scene, TimerMark};
use crate::ui::view::ring::wording::Wording;
use crate::words::language::phrase;

const XHTML_NAMESPACE: &str = "http://www.w3.org/1999/xhtml";
/// The free pixels between the logs and the data.
const DATA_GAP: i32 = 12;

/// Draws the servers' discs, logs and data.
#[hook]
pub(super) fn use_ends(props: &Props, paint: &Paint) -> Html {
    let (scene, send) = (&props.scene.0, &props.send);
    let (room, figure) = (scene.room, &scene.figure);
    let wording = Wording { plain: !room.style.has_paper_words, quiz: props.is_quiz };
    let marks = use_memo((Moment(scene.frame.clone()), wording), |(moment, wording)| {
        Scene::with_wording(&moment.cluster, &Scene::default(), *wording)
    });
    let holdings =
        use_memo((props.reading.clone(), room, figure.rows.clone(), props.is_quiz), |(moment, ..)| {
            draw_holdings(&moment.0, figure, room, paint)
        });
    let place = |id: ServerId| {
        let (along, across) = (f64::from(room.end() + room.discs / 2), f64::from(figure.y(id.into())));
        if room.style.is_upright() { Point { x: across, y: along } } else { Point { x: along, y: across } }
    };
    let radius = f64::from(room.radius);
    let scale = Scale {
        radius,
        font: 13.0,
        k: (radius / 34.0).max(0.5),
        beside: false,
        roles: false,
        is_slide: false,
    };
    let is_chosen = |id: ServerId| {
        props
            .picked
            .as_ref()
            .map_or(props.selection == Some(Selection::Server(id)), |picked| picked.contains(&id))
    };
    let timers = use_timers(&marks.timers, &place, scale);
    let discs =
        marks.servers.iter().map(|mark| named_disc(mark, place(mark.id), scale, is_chosen(mark.id), None));
    let side = f64::from(room.style.row_distance.min(room.discs));
    let buttons =
        marks.servers.iter().map(|mark| button(mark, place(mark.id), side, is_chosen(mark.id), props));
    // When the box shrinks, the discs are outside it for a frame. Chromium may then never paint them again if they only
    // move, so another layout gets new elements.
    let layout = format!("{} {}", room.end(), room.style.row_distance);
    html! {
        <>
            <div onclick={forward(send, select_entry)}>{ raw_svg("history-fixed", &holdings) }</div>
            <svg class="ring history-fixed" aria-hidden="true"><g key={layout}>{ timers }<g>{ for discs }</g></g></svg>
            <svg class="hits" role="none"><g role="group" aria-label={phrase!("ring.servers").text()}>{ for buttons }</g></svg>
            <p class="out-of-sight">{ &marks.summary }</p>
        </>
    }
}

fn draw_holdings(frame: &Frame, figure: &Figure, room: Room, paint: &Paint) -> String {
    let (holdings, left) = (Holdings { figure, cluster: &frame.cluster, paint }, room.end() + room.discs);
    match (room.logs, room.style.is_upright()) {
        (0, _) => String::new(),
        (lines, true) => holdings.draw_upright(left, lines as usize),
        (width, false) => {
            let log_room = LogRoom { left: left + 4, width: width - 8 };
            let (logs, used) = holdings.draw_logs(log_room);
            // The data also gets the width that the logs leave.
            let free = room.width - log_room.left - used - DATA_GAP;
            let data = (room.data > 0)
                .then(|| holdings.draw_data(room.width, free.max(room.data), !frame.violations.is_empty()))
                .filter(|drawn| !drawn.is_empty());
            holdings.draw_headings(log_room, data.as_ref().map(|_| room.width))
                + &logs
                + &data.unwrap_or_default()
        }
    }
}

/// Draws the election timers, and lets them run down.
#[hook]
fn use_timers(timers: &Rc<Vec<TimerMark>>, place: &dyn Fn(ServerId) -> Point, scale: Scale) -> Html {
    let (arcs, styles) = (use_node_ref(), use_mut_ref(AnimatedStyles::default));
    let (own, marks) = (arcs.clone(), timers.clone());
    use_motion(DisplayTime::default(), move || {
        styles.borrow_mut().sync(children(&own), "stroke-dashoffset");
        move |at: &DisplayTime| {
            styles.borrow().set(marks.iter().map(|it| timer::dash_offset(it.left(at.now), !it.runs)))
        }
    });
    html! {
        <g class="timers">
            <g>{ for timers.iter().map(|it| timer::track(place(it.server), scale, !it.runs)) }</g>
            <g ref={arcs}>{ for timers.iter().map(|it| timer::moving_arc(place(it.server), scale, !it.runs)) }</g>
        </g>
    }
}

/// Draws the invisible button over a disc. A press selects the server, and a double press crashes or starts it.
fn button(
    mark: &ServerMark,
    at: Point,
    side: f64,
    is_chosen: bool,
    Props { options, send, .. }: &Props,
) -> Html {
    let (id, is_down) = (mark.id, mark.state == StateMark::Crashed);
    let onclick = send.reform(move |_| Action::Select(Some(Selection::Server(id))).into());
    let oncontextmenu = send.reform(move |event: MouseEvent| {
        event.prevent_default();
        Action::Select(Some(Selection::Server(id))).into()
    });
    let ondblclick = send.reform(move |_| {
        Command::Pressed(if is_down { Statement::Start(id) } else { Statement::Kill(id) }).into()
    });
    html! {
        <foreignObject key={id.0} x={px(at.x - side / 2.0)} y={px(at.y - side / 2.0)} width={px(side)} height={px(side)}>
            <button xmlns={XHTML_NAMESPACE} class={classes!("hit", options.contains(&mark.id).then_some("is-option"))} aria-label={mark.name.clone()} aria-pressed={is_chosen.to_string()} {onclick} {ondblclick} {oncontextmenu}
                data-server={id.to_string()} data-role={mark.role_name()} data-state={mark.state_name()}
                data-term={mark.term.to_string()} data-member={mark.member.to_string()}></button>
        </foreignObject>
    }
}

/// Returns the message that selects the pressed log entry; `None` if the press wasn't on an entry.
fn select_entry(event: MouseEvent) -> Option<Msg> {
    let entry = event.target()?.dyn_into::<Element>().ok()?.closest("[data-entry]").ok()??;
    let name = entry.get_attribute("data-entry")?;
    let (server, index) = name.strip_prefix('S')?.split_once(':')?;
    Some(
        Action::Select(Some(Selection::Entry(ServerId(server.parse().ok()?), Index(index.parse().ok()?))))
            .into(),
    )
}
