//! What moves between two events, placed at each animation frame past the virtual DOM.
//!
//! That a mark is there, and what it looks like, Yew draws when something happens. Where it is at a moment is a
//! function of the time, and one write to one element says it: a transform of a box of its own, or an offset
//! of dashes. Neither makes the browser lay anything out, and what did not change is not written.
//!
//! Where time passes slowly and evenly, the browser is told of the whole way of a message or of the history once and
//! leads it along by itself: between two events the page has next to nothing to do.

pub(crate) mod glide;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

use js_sys::{Array, Object, Reflect};
use wasm_bindgen::prelude::*;
use web_sys::{CssStyleDeclaration, Element, HtmlElement};
use yew::prelude::*;

pub use crate::ui::draw::motion::glide::Glide;

use crate::raft::Time;
use crate::sim::packet::MessageId;
use crate::ui::base::seen::Seen;
use crate::ui::draw::glyph::px;

// The Web Animations interface has no stable bindings yet.
#[wasm_bindgen]
extern "C" {
    type Animatable;
    type Animation;
    #[wasm_bindgen(method)]
    fn animate(this: &Animatable, frames: &Object, times: &Times) -> Animation;
    #[wasm_bindgen(method, setter, js_name = startTime)]
    fn set_start_time(this: &Animation, milliseconds: f64);
    #[wasm_bindgen(method)]
    fn cancel(this: &Animation);

    #[wasm_bindgen(extends = Object)]
    type Times;
    #[wasm_bindgen(method, setter)]
    fn set_duration(this: &Times, milliseconds: f64);
    #[wasm_bindgen(method, setter)]
    fn set_iterations(this: &Times, times: f64);
    #[wasm_bindgen(method, setter)]
    fn set_fill(this: &Times, mode: &str);
}

/// The moment that is seen.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct At {
    /// The time of the run.
    pub now: Time,
    /// What the history shows.
    pub seen: Seen,
    /// How time passes, if that is so even that the browser can lead things along.
    pub course: Option<Course>,
    /// When something happens next on that course, and what the history shows then.
    pub next: Option<(Time, Seen)>,
    /// The message that is being delivered by hand, and which share of its way it has gone.
    pub travelling: Option<(MessageId, f64)>,
}

/// An even course of time: when the page was at one moment, the run was at another.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Course {
    /// The page's moment, in milliseconds since it was opened.
    pub page: f64,
    /// The run's.
    pub run: Time,
    /// So many microseconds of the run pass in each millisecond of the page.
    pub rate: f64,
}

/// A course that is off by no more than this, in milliseconds of the page, is kept: a message is off by a pixel then.
const SLACK: f64 = 4.0;

impl Course {
    /// When the page shows this moment of the run.
    pub fn shows(&self, run: Time) -> f64 {
        self.page + (run.0 as f64 - self.run.0 as f64) / self.rate
    }

    /// Whether it leads to where the other one begins, and goes on like that.
    pub fn leads_to(&self, other: &Course) -> bool {
        self.rate == other.rate && (self.shows(other.run) - other.page).abs() < SLACK
    }
}

/// A way that is gone evenly between two moments of the run: the values that a property has on it, each as long after
/// the one before.
#[derive(Clone, Debug, PartialEq)]
pub struct Journey {
    /// When it begins and ends.
    pub times: (Time, Time),
    /// At least two.
    pub values: Vec<String>,
    /// What would come after its end, and is never seen. What the browser leads along it draws once, as finely as the
    /// largest of the values asks for: so what flies stays sharp between two pixels.
    pub beyond: Option<String>,
    /// In so many leaps, if it is not gone smoothly: what stands on whole pixels stays sharp.
    pub leaps: Option<u32>,
    /// Whether it begins anew wherever it ends.
    pub again: bool,
}

/// So long what the browser moves by itself stays where it arrived, in milliseconds. Nothing is led so long, and that is what
/// it is for: shortly before it ends the browser would ask the page for frames.
const STAYS: f64 = 60_000.0;
/// The share of that at whose end [`Journey::beyond`] would begin.
const NEARLY_ALL: f64 = 0.9999;

/// Places something as it is at a moment.
type Mover = Rc<dyn Fn(&At)>;

/// Whoever places something, to be called at each frame. The app holds it and hands it down as a context.
#[derive(Clone, Default)]
pub struct Motion(Rc<Inner>);

#[derive(Default)]
struct Inner {
    at: Cell<At>,
    seats: Cell<u64>,
    movers: RefCell<BTreeMap<u64, Mover>>,
}

impl PartialEq for Motion {
    fn eq(&self, other: &Motion) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Motion {
    /// Places everything as it is at this moment.
    pub fn go(&self, at: At) {
        self.0.at.set(at);
        self.0.movers.borrow().values().for_each(|place| place(&at));
    }

    fn join(&self, mover: Mover) -> impl FnOnce() + use<> {
        mover(&self.0.at.get());
        let seat = self.0.seats.replace(self.0.seats.get() + 1);
        self.0.movers.borrow_mut().insert(seat, mover);
        let inner = self.0.clone();
        move || drop(inner.movers.borrow_mut().remove(&seat))
    }
}

/// Once drawn, finds the elements and places them, now and at each frame until they are drawn again. Where there
/// is no app around, they stand as they are at `otherwise`.
#[hook]
pub fn use_motion<Find, Place>(otherwise: At, find: Find)
where
    Find: FnOnce() -> Place + 'static,
    Place: Fn(&At) + 'static,
{
    let motion = use_context::<Motion>();
    use_effect(move || {
        let motion = motion.unwrap_or_else(|| {
            let alone = Motion::default();
            alone.go(otherwise);
            alone
        });
        motion.join(Rc::new(find()))
    });
}

/// One property of one element's style, and what was written there last.
pub struct Mark {
    element: Element,
    style: CssStyleDeclaration,
    property: &'static str,
    written: RefCell<String>,
    led: RefCell<Option<Led>>,
}

/// What the browser does by itself, and as of what. It leaves off when this is dropped.
struct Led {
    course: Course,
    journey: Journey,
    animation: Animation,
}

impl Drop for Led {
    fn drop(&mut self) {
        self.animation.cancel();
    }
}

impl Mark {
    /// That property of that element.
    pub fn new(element: Element, property: &'static str) -> Mark {
        // Elements of HTML and of SVG have a style alike.
        let style = element.unchecked_ref::<HtmlElement>().style();
        Mark { element, style, property, written: RefCell::default(), led: RefCell::default() }
    }

    /// The same of an element that Yew has drawn.
    pub fn of(node: &NodeRef, property: &'static str) -> Option<Mark> {
        node.cast().map(|element| Mark::new(element, property))
    }

    /// Whether it is of the element that Yew has drawn there now.
    pub fn is_of(&self, node: &NodeRef) -> bool {
        node.cast().is_some_and(|element: Element| element == self.element)
    }

    /// Writes it, if it is another value than before.
    pub fn set(&self, value: String) {
        self.led.take();
        if *self.written.borrow() != value {
            // It fails for properties that are none, and these are.
            let _ = self.style.set_property(self.property, &value);
            self.written.replace(value);
        }
    }

    /// Slides it to the side, to the pixel that `x` says for what is seen, and from there on as the history glides.
    pub fn slide(&self, seen: Seen, glide: Option<Glide>, x: impl Fn(Seen) -> f64) {
        let value = |seen| format!("translateX({}px)", px(x(seen)));
        match glide {
            Some(glide) if x(glide.ends.0) != x(glide.ends.1) => {
                self.lead(glide.course, glide.journey(value))
            }
            _ => self.set(value(seen.whole())),
        }
    }

    /// Has the browser lead it along, if it does not do so already: a transform, which it can do without the page. At the end
    /// it stays.
    pub fn lead(&self, course: Course, journey: Journey) {
        if self.led.borrow().as_ref().is_some_and(|led| (led.course, &led.journey) == (course, &journey)) {
            return;
        }
        self.set(journey.values.last().cloned().unwrap_or_default());
        let (begin, end) = (course.shows(journey.times.0), course.shows(journey.times.1));
        // What arrives at the moment at which it was sent has a way, too, or there would be no shares of it.
        let way = (end - begin).max(1.0);
        let all = if journey.again { way } else { way + STAYS };
        let frames = journey.frames(way / all);
        let times: Times = Object::new().unchecked_into();
        times.set_duration(all);
        // The start may be a moment after this frame, which would otherwise show the end.
        times.set_fill("backwards");
        times.set_iterations(if journey.again { f64::INFINITY } else { 1.0 });
        let animation = self.element.unchecked_ref::<Animatable>().animate(&frames, &times);
        animation.set_start_time(begin);
        self.led.replace(Some(Led { course, journey, animation }));
    }
}

impl Journey {
    /// As the browser wants to be told of it: a list of values, and of the shares of the time at which they are reached.
    /// What is not given lies evenly between the others. `share`: after how much of all the time it has arrived.
    fn frames(&self, share: f64) -> Object {
        let end = self.values.last();
        let after = end.into_iter().chain(self.beyond.as_ref().or(end));
        let values: Array = self.values.iter().chain(after).map(JsValue::from).collect();
        let unsaid = std::iter::repeat_n(JsValue::NULL, self.values.len() - 1);
        let shares = [share, share.max(NEARLY_ALL), 1.0].map(JsValue::from);
        let frames = Object::new();
        // It fails for objects that are frozen, and this one is new.
        let set = |name: &str, list: &Array| drop(Reflect::set(&frames, &name.into(), list));
        set("transform", &values);
        set("offset", &unsaid.chain(shares).collect());
        if let Some(leaps) = self.leaps {
            set("easing", &Array::of1(&format!("steps({leaps})").into()));
        }
        frames
    }
}

/// The elements in an element that Yew has drawn, in their order.
pub fn children(parent: &NodeRef) -> impl Iterator<Item = Element> + use<> {
    let all = parent.cast::<Element>().map(|parent| parent.children());
    all.into_iter().flat_map(|all| (0..all.length()).filter_map(move |place| all.item(place)))
}

/// A mark for each of some elements, in their order.
#[derive(Default)]
pub struct Marks(Vec<Mark>);

impl Marks {
    /// Takes over the elements there are now; what was known of those that were there before is kept.
    pub fn follow(&mut self, elements: impl Iterator<Item = Element>, property: &'static str) {
        let mut before = std::mem::take(&mut self.0).into_iter();
        let known = |element: Element| {
            let known = before.find(|mark| mark.element == element);
            known.unwrap_or_else(|| Mark::new(element, property))
        };
        self.0 = elements.map(known).collect();
    }

    /// Writes a value for each.
    pub fn set(&self, values: impl Iterator<Item = String>) {
        self.0.iter().zip(values).for_each(|(mark, value)| mark.set(value));
    }

    /// Slides each to the side alike: see [`Mark::slide`].
    pub fn slide(&self, seen: Seen, glide: Option<Glide>, x: impl Fn(Seen) -> f64) {
        self.0.iter().for_each(|mark| mark.slide(seen, glide, &x));
    }

    /// Has the browser lead each along.
    pub fn lead(&self, course: Course, journeys: impl Iterator<Item = Journey>) {
        self.0.iter().zip(journeys).for_each(|(mark, journey)| mark.lead(course, journey));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_course_is_kept_while_time_passes_as_it_says() {
        let course = Course { page: 1_000.0, run: Time(50_000), rate: 10.0 };
        assert_eq!(course.shows(Time(51_000)), 1_100.0);
        let check = |page, run, rate, kept| {
            let other = Course { page, run: Time(run), rate };
            assert_eq!(course.leads_to(&other), kept, "{other:?}");
        };
        check(1_100.0, 51_000, 10.0, true);
        check(1_101.0, 51_000, 10.0, true);
        check(1_100.0, 51_000, 30.0, false);
        check(1_150.0, 51_000, 10.0, false);
    }
}
