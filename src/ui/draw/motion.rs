//! Animates marks between events without the virtual DOM.
//!
//! Yew creates a mark when something happens. Its position is a function of time and is written directly to its
//! style, as a transform or a dash offset. Neither causes a layout, and unchanged values aren't written.
//!
//! At a slow, steady speed the whole path goes to the Web Animations API, and the page is nearly idle between
//! events.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{CssStyleDeclaration, Element, HtmlElement};
use yew::prelude::*;

use crate::raft::Time;
use crate::recording::Frame;
use crate::sim::packet::MessageId;
use crate::ui::base::history_offset::HistoryOffset;

// The Web Animations interface has no stable bindings yet.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    type WebAnimation;
    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, frames: &Object, times: &Timing) -> WebAnimation;
    #[wasm_bindgen(method, setter, js_name = startTime)]
    fn set_start_time(this: &WebAnimation, milliseconds: f64);
    #[wasm_bindgen(method)]
    fn cancel(this: &WebAnimation);

    #[wasm_bindgen(extends = Object)]
    type Timing;
    #[wasm_bindgen(method, setter)]
    fn set_duration(this: &Timing, milliseconds: f64);
    #[wasm_bindgen(method, setter)]
    fn set_iterations(this: &Timing, times: f64);
    #[wasm_bindgen(method, setter)]
    fn set_fill(this: &Timing, mode: &str);
    #[wasm_bindgen(method, setter)]
    fn set_easing(this: &Timing, curve: &str);
}

/// The moment to display.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct DisplayTime {
    /// The time of the run.
    pub now: Time,
    /// The history's scroll position.
    pub seen: HistoryOffset,
    /// The playback clock, if the speed is steady enough for browser animations.
    pub course: Option<PlaybackClock>,
    /// The message that is being delivered manually, and its progress from 0 to 1.
    pub travelling: Option<(MessageId, f64)>,
}

/// A linear mapping between the page's time and the run's.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PlaybackClock {
    /// The page's moment, in milliseconds since it was opened.
    pub page: f64,
    /// The run's time at that moment.
    pub run: Time,
    /// Microseconds of the run per millisecond of the page.
    pub rate: f64,
}

/// The drift, in milliseconds, above which animations restart. It is about one pixel of a message's flight.
const MAX_DRIFT: f64 = 4.0;

impl PlaybackClock {
    /// Returns the page time at which this time of the run is shown.
    pub fn page_time_of(&self, run: Time) -> f64 {
        self.page + (run.0 as f64 - self.run.0 as f64) / self.rate
    }

    /// Returns whether both have the same rate and nearly the same offset.
    pub fn is_in_step_with(&self, other: &PlaybackClock) -> bool {
        self.rate == other.rate && (self.page_time_of(other.run) - other.page).abs() < MAX_DRIFT
    }
}

/// An animation with evenly spaced keyframes between two times of the run.
#[derive(Clone, Debug, PartialEq)]
pub struct Animation {
    /// When it begins and ends.
    pub times: (Time, Time),
    /// The keyframes; at least two.
    pub values: Vec<String>,
    /// An extra keyframe that is never shown. It makes the browser rasterise at a larger scale, which keeps marks
    /// sharp.
    pub beyond: Option<String>,
    /// The number of discrete steps, or `None` for smooth motion. Steps keep a mark on whole pixels.
    pub leaps: Option<u32>,
    /// Whether it repeats.
    pub again: bool,
}

/// How long an animation holds its last position, in milliseconds. It is long because the browser wakes the main
/// thread shortly before an animation ends.
const HOLD_TIME: f64 = 60_000.0;
/// The keyframe offset after which [`Animation::beyond`] would show.
const LAST_VISIBLE_OFFSET: f64 = 0.9999;

/// A callback that positions marks for a moment.
type PositionCallback = Rc<dyn Fn(&DisplayTime)>;

/// The callbacks to run in each frame. The app provides it as a context.
#[derive(Clone, Default)]
pub struct Motion(Rc<Inner>);

#[derive(Default)]
struct Inner {
    time: Cell<DisplayTime>,
    newer_moment: RefCell<Option<(Rc<Frame>, Time)>>,
    next_id: Cell<u64>,
    callbacks: RefCell<BTreeMap<u64, PositionCallback>>,
}

impl PartialEq for Motion {
    fn eq(&self, other: &Motion) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Motion {
    /// Positions all marks for this moment.
    pub fn move_to(&self, at: DisplayTime) {
        self.0.time.set(at);
        self.0.callbacks.borrow().values().for_each(|place| place(&at));
    }

    /// Returns the current frame and time, or `None` if the ring was rendered from them.
    pub(crate) fn newer_moment(&self) -> Option<(Rc<Frame>, Time)> {
        self.0.newer_moment.borrow().clone()
    }

    pub(crate) fn set_newer_moment(&self, moment: Option<(Rc<Frame>, Time)>) {
        self.0.newer_moment.replace(moment);
    }

    fn register(&self, callback: PositionCallback) -> impl FnOnce() + use<> {
        callback(&self.0.time.get());
        let id = self.0.next_id.replace(self.0.next_id.get() + 1);
        self.0.callbacks.borrow_mut().insert(id, callback);
        let inner = self.0.clone();
        move || drop(inner.callbacks.borrow_mut().remove(&id))
    }
}

/// Runs `find` after each render, and the callback that it returns in each frame. Without a [`Motion`] context the
/// callback runs once, with `otherwise`.
#[hook]
pub fn use_motion<Find, Place>(otherwise: DisplayTime, find: Find)
where
    Find: FnOnce() -> Place + 'static,
    Place: Fn(&DisplayTime) + 'static,
{
    let motion = use_context::<Motion>();
    use_effect(move || {
        let motion = motion.unwrap_or_else(|| {
            let alone = Motion::default();
            alone.move_to(otherwise);
            alone
        });
        motion.register(Rc::new(find()))
    });
}

/// One property of one element's style, and what was written there last.
pub struct AnimatedStyle {
    element: Element,
    style: CssStyleDeclaration,
    property: &'static str,
    last_value: RefCell<String>,
    running: RefCell<Option<RunningAnimation>>,
}

/// A running browser animation and its inputs. Dropping it cancels the animation.
struct RunningAnimation {
    clock: PlaybackClock,
    keyframes: Animation,
    animation: WebAnimation,
}

impl Drop for RunningAnimation {
    fn drop(&mut self) {
        self.animation.cancel();
    }
}

impl AnimatedStyle {
    /// Wraps a style property of an element.
    pub fn new(element: Element, property: &'static str) -> AnimatedStyle {
        // SVG elements have the same `style` property as HTML ones.
        let style = element.unchecked_ref::<HtmlElement>().style();
        AnimatedStyle {
            element,
            style,
            property,
            last_value: RefCell::default(),
            running: RefCell::default(),
        }
    }

    /// Like [`AnimatedStyle::new`]; `None` if the node isn't rendered.
    pub fn of(node: &NodeRef, property: &'static str) -> Option<AnimatedStyle> {
        node.cast().map(|element| AnimatedStyle::new(element, property))
    }

    /// Stops any animation and writes the value if it has changed.
    pub fn set(&self, value: String) {
        self.running.take();
        if *self.last_value.borrow() != value {
            // This fails only for read-only styles.
            let _ = self.style.set_property(self.property, &value);
            self.last_value.replace(value);
        }
    }

    /// Starts a browser animation of the transform, unless the same one is running.
    pub fn animate(&self, course: PlaybackClock, keyframes: Animation) {
        if self
            .running
            .borrow()
            .as_ref()
            .is_some_and(|running| (running.clock, &running.keyframes) == (course, &keyframes))
        {
            return;
        }
        self.set(keyframes.values.last().cloned().unwrap_or_default());
        let (begin, end) = (course.page_time_of(keyframes.times.0), course.page_time_of(keyframes.times.1));
        // The duration must not be zero, even for an instant delivery.
        let way = (end - begin).max(1.0);
        let all = if keyframes.again { way } else { way + HOLD_TIME };
        let frames = keyframes.frames(way / all);
        let times: Timing = Object::new().unchecked_into();
        times.set_duration(all);
        // Show the first value until the animation starts, which may be just after this frame.
        times.set_fill("backwards");
        times.set_iterations(if keyframes.again { f64::INFINITY } else { 1.0 });
        let animation = self.element.unchecked_ref::<Animatable>().animate(&frames, &times);
        animation.set_start_time(begin);
        self.running.replace(Some(RunningAnimation { clock: course, keyframes, animation }));
    }
}

impl Animation {
    /// Returns the keyframes for `Element.animate`. The last value is reached at the offset `share`.
    fn frames(&self, share: f64) -> Object {
        let end = self.values.last();
        let after = end.into_iter().chain(self.beyond.as_ref().or(end));
        let values: Array = self.values.iter().chain(after).map(JsValue::from).collect();
        let implicit = std::iter::repeat_n(JsValue::NULL, self.values.len() - 1);
        let shares = [share, share.max(LAST_VISIBLE_OFFSET), 1.0].map(JsValue::from);
        let frames = Object::new();
        // This fails only for frozen objects.
        let set = |name: &str, list: &Array| drop(Reflect::set(&frames, &name.into(), list));
        set("transform", &values);
        set("offset", &implicit.chain(shares).collect());
        if let Some(leaps) = self.leaps {
            set("easing", &Array::of1(&format!("steps({leaps})").into()));
        }
        frames
    }
}

/// Eases a style of an element through some `values`, once. Afterwards the element has its own style again.
pub(crate) fn ease_once(element: &Element, property: &str, values: &[&str], milliseconds: f64) {
    let frames = Object::new();
    // This fails only for frozen objects.
    let _ = Reflect::set(
        &frames,
        &property.into(),
        &values.iter().copied().map(JsValue::from).collect::<Array>(),
    );
    let times: Timing = Object::new().unchecked_into();
    times.set_duration(milliseconds);
    times.set_easing("ease-in-out");
    element.unchecked_ref::<Animatable>().animate(&frames, &times);
}

/// Returns the child elements of a rendered node.
pub fn children(parent: &NodeRef) -> impl Iterator<Item = Element> + use<> {
    let all = parent.cast::<Element>().map(|parent| parent.children());
    all.into_iter().flat_map(|all| (0..all.length()).filter_map(move |place| all.item(place)))
}

/// One animated style for each element of a list, in order.
#[derive(Default)]
pub struct AnimatedStyles(Vec<AnimatedStyle>);

impl AnimatedStyles {
    /// Updates the list of elements and keeps the state of those that remain.
    pub fn sync(&mut self, elements: impl Iterator<Item = Element>, property: &'static str) {
        let mut before = std::mem::take(&mut self.0).into_iter();
        let known = |element: Element| {
            let known = before.find(|mark| mark.element == element);
            known.unwrap_or_else(|| AnimatedStyle::new(element, property))
        };
        self.0 = elements.map(known).collect();
    }

    /// Writes a value for each.
    pub fn set(&self, values: impl Iterator<Item = String>) {
        self.0.iter().zip(values).for_each(|(mark, value)| mark.set(value));
    }

    /// Starts a browser animation for each.
    pub fn animate(&self, clock: PlaybackClock, animations: impl Iterator<Item = Animation>) {
        self.0.iter().zip(animations).for_each(|(mark, keyframes)| mark.animate(clock, keyframes));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_playback_clock_is_kept_until_it_drifts() {
        let clock = PlaybackClock { page: 1_000.0, run: Time(50_000), rate: 10.0 };
        assert_eq!(clock.page_time_of(Time(51_000)), 1_100.0);
        let check = |page, run, rate, kept| {
            let other = PlaybackClock { page, run: Time(run), rate };
            assert_eq!(clock.is_in_step_with(&other), kept, "{other:?}");
        };
        check(1_100.0, 51_000, 10.0, true);
        check(1_101.0, 51_000, 10.0, true);
        check(1_100.0, 51_000, 30.0, false);
        check(1_150.0, 51_000, 10.0, false);
    }
}
