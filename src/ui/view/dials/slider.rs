//! A slider and a number field for a setting. A range has both for each end.

use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::raft::Micros;
use crate::script::settings::{SettingInfo, name_and_value};
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::Statement;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::use_policy;
use crate::ui::view::dials::{help_text, name_setting};
use crate::ui::view::value_field::{FieldKind, ValueField};
use crate::words::language::phrase;
use crate::words::span;

/// The kind of value that a slider sets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueKind {
    /// A duration in microseconds.
    Span,
    /// A range of times.
    Range,
    /// A share in parts per million.
    Share,
}

/// All dials, in reading order.
pub const SLIDERS: &[(&str, ValueKind)] = &[
    ("latency", ValueKind::Range),
    ("loss", ValueKind::Share),
    ("duplicate", ValueKind::Share),
    ("election-timeout", ValueKind::Range),
    ("heartbeat", ValueKind::Span),
    ("fsync", ValueKind::Range),
    ("clock-drift", ValueKind::Share),
    ("client-timeout", ValueKind::Span),
];

/// Slider positions for durations, in microseconds.
const TIMES: &[u64] = &[
    0, 100, 200, 500, 1_000, 2_000, 3_000, 5_000, 7_000, 10_000, 12_000, 15_000, 20_000, 25_000, 30_000,
    40_000, 50_000, 60_000, 80_000, 100_000, 120_000, 150_000, 200_000, 250_000, 300_000, 400_000, 500_000,
    600_000, 800_000, 1_000_000, 1_500_000, 2_000_000, 3_000_000, 5_000_000,
];
/// Slider positions for shares, in parts per million.
const SHARES: &[u64] = &[
    0, 1_000, 5_000, 10_000, 20_000, 30_000, 50_000, 70_000, 100_000, 150_000, 200_000, 250_000, 300_000,
    400_000, 500_000, 600_000, 700_000, 800_000, 900_000, 1_000_000,
];

impl ValueKind {
    /// Returns the slider positions that the setting allows.
    fn stops(self, info: &SettingInfo) -> Vec<u64> {
        let all = if self == ValueKind::Share { SHARES } else { TIMES };
        all.iter().copied().filter(|stop| info.with_bounds(*stop, *stop).is_some()).collect()
    }

    /// Returns the size and symbol of the number field's unit.
    fn unit(self) -> (u64, &'static str) {
        match self {
            ValueKind::Share => (10_000, "%"),
            ValueKind::Span | ValueKind::Range => (1_000, "ms"),
        }
    }

    fn format_value(self, parts: u64) -> String {
        match self {
            ValueKind::Share => format!("{}%", parts as f64 / 10_000.0),
            ValueKind::Span | ValueKind::Range => span(Micros(parts)),
        }
    }
}

/// Returns both ends of a range, or a single value twice.
fn range_bounds(setting: Setting) -> (u64, u64) {
    match setting {
        Setting::ElectionTimeout(low, high) | Setting::Latency(low, high) | Setting::Fsync(low, high) => {
            (low.0, high.0)
        }
        Setting::Heartbeat(Micros(one)) | Setting::ClientTimeout(Micros(one)) => (one, one),
        Setting::Loss(Share(one)) | Setting::Duplicate(Share(one)) | Setting::ClockDrift(Share(one)) => {
            (one.into(), one.into())
        }
        _ => (0, 0),
    }
}

/// Moves one end of a range, pushing the other along if they would cross.
fn move_end((low, high): (u64, u64), end: End, to: u64) -> (u64, u64) {
    match end {
        End::Low => (to, high.max(to)),
        End::High => (low.min(to), to),
        End::Only => (to, to),
    }
}

/// One end of a range, or its only value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum End {
    Low,
    High,
    Only,
}

#[derive(Properties)]
pub struct Props {
    pub info: &'static SettingInfo,
    /// The kind of value that the slider sets.
    pub turn: ValueKind,
    pub value: Setting,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        self.info.name == other.info.name && self.value == other.value && self.send == other.send
    }
}

/// Draws the sliders and number fields of one setting.
#[component]
pub fn Slider(props: &Props) -> Html {
    let preview = use_state(|| None::<(u64, u64)>);
    let (info, turn) = (props.info, props.turn);
    let policy = use_policy();
    let mut offered = turn.stops(info).into_iter().filter_map(|stop| info.with_bounds(stop, stop));
    let is_disabled = !offered.any(|setting| policy.allows_statement(&Statement::Set(vec![setting])));
    let set = range_bounds(props.value);
    let shown = preview.unwrap_or(set);
    let (_, value) = &name_and_value(info.with_bounds(shown.0, shown.1).unwrap_or(props.value));
    let which: &[End] = if turn == ValueKind::Range { &[End::Low, End::High] } else { &[End::Only] };
    html! {
        <div class="dial" role="group" aria-label={name_setting(info)}>
            <div class="dial-head"><b>{ name_setting(info) }</b><output>{ value }</output></div>
            { for which.iter().map(|end| EndControls { props, end: *end, current_range: set, preview: &preview, is_disabled }.view(shown)) }
            { help_text(info, value) }
        </div>
    }
}

/// The controls for one end of a range.
struct EndControls<'a> {
    props: &'a Props,
    end: End,
    /// The current values of both ends.
    current_range: (u64, u64),
    /// The previewed values during a drag.
    preview: &'a UseStateHandle<Option<(u64, u64)>>,
    is_disabled: bool,
}

impl EndControls<'_> {
    fn view(&self, shown: (u64, u64)) -> Html {
        let (parts, word) = match self.end {
            End::Low => (shown.0, phrase!("dials.from").text()),
            End::High => (shown.1, phrase!("dials.to").text()),
            End::Only => (shown.1, ""),
        };
        let label = [&name_setting(self.props.info), word].join(" ").trim_end().to_string();
        html! {
            <div class="dial-end" key={word}>
                <span aria-hidden="true">{ word }</span>
                { self.range_input(parts, &label) }
                { self.number_input(parts, &label) }
            </div>
        }
    }

    /// Returns a callback that sets this end.
    fn setter(&self) -> Callback<u64> {
        let (props, end, set, preview) = (self.props, self.end, self.current_range, self.preview.clone());
        let (info, send) = (props.info, props.send.clone());
        Callback::from(move |to: u64| {
            preview.set(None);
            let (low, high) = move_end(set, end, to);
            if let Some(setting) = info.with_bounds(low, high) {
                send.emit(Command::Pressed(Statement::Set(vec![setting])).into());
            }
        })
    }

    fn range_input(&self, parts: u64, label: &str) -> Html {
        let EndControls { end, current_range: set, .. } = *self;
        let turn = self.props.turn;
        let stops = turn.stops(self.props.info);
        let (index, last) = (position_for(&stops, parts), stops.len() - 1);
        let stood = position_for(&stops, if end == End::Low { set.0 } else { set.1 });
        let before = stops[stood];
        let at = move |event: &web_sys::Event| {
            let slider = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            let index = slider.map_or(0, |slider| slider.value_as_number() as usize);
            stops[index.min(last)]
        };
        let moved = {
            let (preview, at) = (self.preview.clone(), at.clone());
            Callback::from(move |event: InputEvent| preview.set(Some(move_end(set, end, at(&event)))))
        };
        let let_go = {
            let (set_value, preview) = (self.setter(), self.preview.clone());
            Callback::from(move |event: Event| match at(&event) {
                to if to == before => preview.set(None),
                to => set_value.emit(to),
            })
        };
        // A touch that turns into scrolling must not change the value.
        let scrolled = {
            let preview = self.preview.clone();
            Callback::from(move |event: PointerEvent| {
                event.target_unchecked_into::<HtmlInputElement>().set_value(&stood.to_string());
                preview.set(None);
            })
        };
        html! {
            <input type="range" min="0" max={last.to_string()} step="1" value={index.to_string()} aria-label={label.to_string()}
                aria-valuetext={turn.format_value(parts)} disabled={self.is_disabled} oninput={moved} onchange={let_go} onpointercancel={scrolled} />
        }
    }

    fn number_input(&self, parts: u64, label: &str) -> Html {
        let (set_value, (unit, sign)) = (self.setter(), self.props.turn.unit());
        let typed = Callback::from(move |event: Event| {
            let field: HtmlInputElement = event.target_unchecked_into();
            let number = field.value_as_number();
            match number.is_finite() && number >= 0.0 {
                // Round to a microsecond or a part per million.
                true => set_value.emit((number * unit as f64).round() as u64),
                false => field.set_value(&format_in_unit(parts, unit)),
            }
        });
        html! {
            <>
                <ValueField kind={FieldKind::Amount} value={format_in_unit(parts, unit)} label={phrase!("dials.in_unit", label = label, sign = sign).to_string()}
                    is_disabled={self.is_disabled} onchange={typed} />
                <span aria-hidden="true">{ sign }</span>
            </>
        }
    }
}

fn format_in_unit(parts: u64, unit: u64) -> String {
    (parts as f64 / unit as f64).to_string()
}

/// Returns the index of the last position at or below a value.
fn position_for(stops: &[u64], parts: u64) -> usize {
    stops.partition_point(|stop| *stop <= parts).saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::settings::Settings;
    use crate::ui::view::dials::{info, value};

    #[test]
    fn every_slider_position_is_a_valid_setting() {
        for (name, turn) in SLIDERS {
            for stop in turn.stops(info(name)) {
                let made = info(name).with_bounds(stop, stop).unwrap_or_else(|| panic!("{name} at {stop}"));
                assert_eq!(range_bounds(made), (stop, stop), "{name}");
                assert!(crate::script::parse_line(&format!("set {made}")).is_ok(), "{made}");
            }
        }
    }

    #[test]
    fn every_default_value_is_a_slider_position() {
        let settings = crate::script::settings::all(&Settings::default());
        for (name, turn) in SLIDERS {
            let (low, high) = range_bounds(value(&settings, name));
            let stops = turn.stops(info(name));
            for end in [low, high] {
                assert_eq!(stops[position_for(&stops, end)], end, "{name}");
            }
        }
    }

    #[test]
    fn the_ends_of_a_range_never_cross() {
        assert_eq!(move_end((10, 15), End::Low, 20), (20, 20));
        assert_eq!(move_end((10, 15), End::High, 5), (5, 5));
        assert_eq!(move_end((10, 15), End::Low, 12), (12, 15));
        assert_eq!(move_end((10, 10), End::Only, 3), (3, 3));
    }
}
