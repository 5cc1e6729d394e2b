//! Draws the ring of a story's copy out of sight, so that the picture export can read it.
//!
//! The export copies the ring from the page's elements. This ring has the size of its room on the slide, so a picture is the
//! same from every window.

use std::cell::{Cell, RefCell};
use std::ops::RangeInclusive;
use std::rc::Rc;

use web_sys::Element;
use yew::prelude::*;

use crate::diagram::Area;
use crate::raft::Time;
use crate::recording::Frame;
use crate::story::pointing::Place;
use crate::story::tallies::Tallies;
use crate::ui::base::emphasis::Emphasis;
use crate::ui::browser::picture;
use crate::ui::browser::turns::let_browser_work;
use crate::ui::draw::motion::{AnimatedStyle, DisplayTime, Motion};
use crate::ui::state::features::pictures::slide::{Part, Slide};
use crate::ui::state::model::page::RunPage;
use crate::ui::state::shell::film::Shot;
use crate::ui::state::timeline::lost::LostMark;
use crate::ui::state::timeline::ring_frame::RingFrame;
use crate::ui::view::ring::Ring;
use crate::words::language::current::has_paper_words;
use crate::words::language::phrase;

/// The space around the ring, into which its labels may reach. `styles/demo.css` has the same value.
const PADDING: i32 = 12;

/// The connection between the task that makes pictures and the component that draws their ring.
#[derive(Clone, Default)]
pub(super) struct Studio(Rc<Shared>);

#[derive(Default)]
struct Shared {
    node: NodeRef,
    motion: Motion,
    /// Gives the component a scene; `None` until the component is on the page.
    show: RefCell<Option<UseStateSetter<Option<Rc<Scene>>>>>,
    is_drawn: Cell<bool>,
    is_closed: Cell<bool>,
}

struct Scene {
    frame: Rc<Frame>,
    now: Time,
    lost: Rc<Vec<LostMark>>,
    tallies: Rc<Tallies>,
    shot: Shot,
    emphasis: Emphasis,
    /// The room of the ring; `None` if the slide has no ring.
    room: Option<Area>,
}

impl PartialEq for Studio {
    fn eq(&self, other: &Studio) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Studio {
    /// Draws the hidden ring, and a bar that shows how many of `stops` have been reached.
    pub fn view(&self, stops: RangeInclusive<usize>) -> Html {
        html! { <HiddenRing studio={self.clone()} {stops} /> }
    }

    pub fn close(&self) {
        self.0.is_closed.set(true);
        // The setter refers to the component, which refers to this studio.
        self.0.show.take();
    }

    pub fn is_closed(&self) -> bool {
        self.0.is_closed.get()
    }

    /// Draws a slide's ring, if it has one. Returns `None` once the studio is closed.
    pub async fn show(&self, page: &RunPage<'_>, slide: &Slide<'_>, shot: &Shot) -> Option<()> {
        self.wait_until(|| self.0.show.borrow().is_some()).await?;
        let RingFrame { frame, now, lost, tallies, .. } =
            RingFrame::of(&page.run.timeline, page.surface.revision);
        let travelling =
            page.run.timeline.segment().and_then(|stretch| stretch.travelling(page.run.timeline.player()));
        self.0.motion.move_to(DisplayTime { now, travelling, ..DisplayTime::default() });
        let room = slide.ring_room();
        for (name, length) in
            room.into_iter().flat_map(|room| [("width", room.width), ("height", room.height)])
        {
            AnimatedStyle::of(&self.0.node, name)?.set(format!("{}px", length - 2 * PADDING));
        }
        self.0.is_drawn.set(false);
        let show = self.0.show.borrow().clone()?;
        show.set(Some(Rc::new(Scene {
            frame,
            now,
            lost,
            tallies,
            shot: shot.clone(),
            emphasis: slide.emphasis.clone(),
            room,
        })));
        self.wait_until(|| self.0.is_drawn.get()).await?;
        // A new ring measures itself first, and then draws its servers.
        self.wait_until(|| room.is_none() || self.find("[data-server]").is_some()).await
    }

    /// Copies the ring that is shown, and finds the place of a harm in it. Returns `None` if no ring is shown.
    pub fn capture_ring(&self, harm: Option<Place>) -> Option<Part> {
        let studio = self.find(".ring")?.parent_element()?;
        let selector = harm.map(|place| match place {
            Place::Entry(id, _) | Place::Server(id) => format!("[data-server='{id}']"),
            Place::Client(id) => format!("[data-client='{id}']"),
        });
        let harmed = selector.and_then(|selector| self.find(&selector)).map(|element| {
            let origin = studio.get_bounding_client_rect();
            let own = element.get_bounding_client_rect();
            Area {
                left: (own.left() - origin.left()) as i32,
                top: (own.top() - origin.top()) as i32,
                width: own.width() as i32,
                height: own.height() as i32,
            }
        });
        Some(Part { drawing: picture::capture_element(&studio), harmed })
    }

    fn find(&self, selector: &str) -> Option<Element> {
        self.0.node.cast::<Element>()?.query_selector(selector).ok()?
    }

    /// Lets the browser work at least once, and until the condition holds. Returns `None` once the studio is closed.
    async fn wait_until(&self, holds: impl Fn() -> bool) -> Option<()> {
        loop {
            let_browser_work().await;
            if self.is_closed() {
                return None;
            }
            if holds() {
                return Some(());
            }
        }
    }
}

#[derive(Properties, PartialEq)]
struct Props {
    studio: Studio,
    stops: RangeInclusive<usize>,
}

#[component]
fn HiddenRing(Props { studio, stops }: &Props) -> Html {
    let scene = use_state(|| None::<Rc<Scene>>);
    let (shared, show) = (studio.0.clone(), scene.setter());
    use_effect(move || {
        shared.is_drawn.set(true);
        shared.show.replace((!shared.is_closed.get()).then_some(show));
    });
    let reached = scene.as_ref().map_or(0, |scene| scene.shot.stop + 1 - stops.start());
    let all = stops.clone().count();
    let ring = scene.as_ref().and_then(|scene| {
        let Scene { frame, now, lost, tallies, shot, emphasis, room } = &**scene;
        // In another room it is another ring, which measures itself at once.
        room.map(|room| html! {
            <Ring key={room.width} emphasis={emphasis.clone()} frame={frame.clone()} now={*now} lost={lost.clone()} tallies={tallies.clone()} playing={!shot.is_at_stop}
                present=true is_captured=true plain={!has_paper_words()} selection={None} select={Callback::noop()} say={Callback::noop()} />
        })
    });
    html! {
        <>
            <label class="story-progress">
                { phrase!("film.progress", n = reached.max(1), all = all).to_string() }
                <progress max={all.to_string()} value={reached.to_string()} />
            </label>
            <div class="studio paused" ref={studio.0.node.clone()} inert=true aria-hidden="true">
                <ContextProvider<Motion> context={studio.0.motion.clone()}>{ for ring }</ContextProvider<Motion>>
            </div>
        </>
    }
}
