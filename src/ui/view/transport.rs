//! The playback controls: play, step, speed and clock, and the button for branches.

pub mod reels;

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::raft::Time;
use crate::ui::base::clock::seconds;
use crate::ui::base::direction::Direction;
use crate::ui::draw::icons;
use crate::ui::state::model::action::{Action, SeekAction, TimeAction};
use crate::ui::state::model::keys::tooltip;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::timeline::playback::{Pace, SPEEDS};
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::icon_button;
use crate::ui::view::transport::reels::Clock;
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Whether time moves.
    pub playing: bool,
    /// Whether a long replay is under way, which the button then stops.
    #[prop_or_default]
    pub is_seeking: bool,
    pub send: Callback<Msg>,
}

/// Draws Play or Pause, and the buttons that step through time.
#[component]
pub fn PlaybackButtons(props: &Props) -> Html {
    let send = &props.send;
    let (icon, word) = if props.is_seeking {
        (icons::pause(), phrase!("time.stop").text())
    } else if props.playing {
        (icons::pause(), phrase!("time.pause").text())
    } else {
        (icons::play(), phrase!("time.play").text())
    };
    let class = classes!("btn", "play", if props.playing { "plain" } else { "primary" });
    html! {
        <>
            <ActionButton {class} id="play" title={tooltip(word, &Action::Time(TimeAction::PlayOrPause))} msg={Action::Time(TimeAction::PlayOrPause)} send={send.clone()}>
                { icon }<span>{ word }</span>
            </ActionButton>
            <span class="stepper">
                { turning_point_button(Direction::Back, send) }
                { icon_button("btn plain", icons::previous(), phrase!("time.previous_event").text(), Action::Seek(SeekAction::Step(Direction::Back)), send) }
                { icon_button("btn plain", icons::next(), phrase!("time.next_event").text(), Action::Seek(SeekAction::Step(Direction::Onward)), send) }
                { turning_point_button(Direction::Onward, send) }
            </span>
        </>
    }
}

/// Renders the button that seeks to the next or previous turning point.
pub fn turning_point_button(direction: Direction, send: &Callback<Msg>) -> Html {
    let (icon, word) = match direction {
        Direction::Back => (icons::previous_turning_point(), phrase!("time.previous_turning").text()),
        Direction::Onward => (icons::next_turning_point(), phrase!("time.next_turning").text()),
    };
    icon_button("btn plain turn", icon, word, Action::Seek(SeekAction::GoToTurningPoint(direction)), send)
}

fn speed(stop: usize, slowdown: u32, send: &Callback<Msg>) -> Html {
    let oninput = send.reform(|event: InputEvent| {
        let slider: HtmlInputElement = event.target_unchecked_into();
        TimeAction::Speed(slider.value_as_number() as usize).into()
    });
    html! {
        <label class="speed" title={phrase!("time.slower_faster").text()}>
            <span class="out-of-sight">{ phrase!("time.speed").text() }</span>
            <input type="range" min="0" max={(SPEEDS.len() - 1).to_string()} step="1" value={stop.to_string()}
                aria-valuetext={speed_label(slowdown)} {oninput} />
        </label>
    }
}

/// Draws the speeds as a list, for a bar that has no room for the slider.
fn speed_list(stop: usize, send: &Callback<Msg>) -> Html {
    let onchange = send.reform(|event: Event| {
        TimeAction::Speed(event.target_unchecked_into::<HtmlSelectElement>().selected_index().max(0) as usize)
            .into()
    });
    // The key replaces an option whose state has changed, because a used option ignores the attribute `selected`.
    let option = |(nth, times): (usize, &u32)| html! { <option key={2 * nth + usize::from(nth == stop)} selected={nth == stop}>{ speed_label(*times) }</option> };
    html! { <select aria-label={phrase!("time.speed").text()} {onchange}>{ for SPEEDS.iter().enumerate().map(option) }</select> }
}

fn speed_label(times: u32) -> String {
    match times {
        1 => phrase!("time.real").to_string(),
        times => phrase!("time.slowed", n = times).to_string(),
    }
}

/// Draws the clock, the speed slider and the current pace. The slowdown may be beyond the end of the slider.
pub(crate) fn clock_and_slowdown(
    now: Time,
    pace: Pace,
    (stop, slowdown): (usize, u32),
    send: &Callback<Msg>,
) -> Html {
    html! {
        <div class="tempo">
            <Clock {now} />
            <span class="pace">{ describe_pace(pace, slowdown) }</span>
            { speed(stop, slowdown, send) }
            { speed_list(stop, send) }
        </div>
    }
}

fn describe_pace(pace: Pace, slowdown: u32) -> String {
    match pace {
        Pace::Toward(goal) => format!("» {}", phrase!("time.going_to", time = seconds(goal))),
        Pace::UntilLeader => format!("» {}", phrase!("time.fast")),
        Pace::Quiet => format!("{} »", speed_label(slowdown)),
        Pace::Still => phrase!("time.event_by").text().into(),
        Pace::Chosen => speed_label(slowdown),
    }
}
