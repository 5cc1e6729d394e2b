//! The harm on a slide. It is the largest thing there, and points at the place where it happened.
//!
//! ```text
//!               Saved, yet overwritten on S2     heading
//!  [t2 ⚑]  <    [  t1  x = 1  ]                  exhibit, whose tip points at the outlined place
//!               c1 was told OK.                  victim
//!               Broken promise: …                promise
//! ```

use gloo_timers::callback::Interval;
use web_sys::Element;
use yew::prelude::*;

use crate::story::harm::HarmCard;
use crate::story::pointing::Place;
use crate::ui::browser::document;
use crate::ui::draw::motion::AnimatedStyle;
use crate::ui::state::features::slide::pointing;
use crate::ui::state::model::page::RunPage;
use crate::words::{count_letters, join_sentences};

const AIM_INTERVAL_MILLIS: u32 = 100;

/// Draws the harm of a slide, if it has one.
pub(crate) fn view(page: &RunPage) -> Html {
    let Some(card) = pointing::find_harm(page) else { return Html::default() };
    let victim = pointing::describe_victim(&card, &pointing::of(page));
    html! { <Harm {card} {victim} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    card: HarmCard,
    /// Says what the client of a lost write was told.
    victim: Option<String>,
}

#[component]
fn Harm(Props { card, victim }: &Props) -> Html {
    let node = use_node_ref();
    let letters = count_letters(&card.exhibit);
    let place = card.place;
    let own = node.clone();
    use_effect(move || {
        set_style(&own, "--letters", letters.to_string());
        aim(&own, place);
        // The place moves while the picture glides to its new room, and whenever the ring or the logs are fitted again.
        let interval = Interval::new(AIM_INTERVAL_MILLIS, move || aim(&own, place));
        move || drop(interval)
    });
    let outline = match place {
        Some(Place::Entry(..)) => html! { <i class="harm-place"></i> },
        Some(Place::Server(_)) => html! { <i class={classes!("harm-place", "is-round")}></i> },
        // A misled client's own box is red.
        Some(Place::Client(_)) | None => Html::default(),
    };
    html! {
        <section class={classes!("harm-card", card.is_struck.then_some("is-struck"))} >
            <p class="harm-heading">{ &card.heading }</p>
            <p class="harm-exhibit" ref={node}><i class="harm-tip"></i>{ outline }<span>{ &card.exhibit }</span></p>
            if let Some(victim) = victim { <p class="harm-victim">{ victim }</p> }
            <p class="harm-promise">{ join_sentences([&card.promise].into_iter().chain(&card.guarantee)) }</p>
            if let Some(remainder) = &card.remainder { <p class="harm-remainder">{ remainder }</p> }
        </section>
    }
}

fn set_style(node: &NodeRef, name: &'static str, value: String) {
    if let Some(style) = AnimatedStyle::of(node, name) {
        style.set(value);
    }
}

/// Tells the stylesheet where the place is, seen from the exhibit's upper left corner.
fn aim(node: &NodeRef, place: Option<Place>) {
    let Some(exhibit) = node.cast::<Element>() else { return };
    let target = place.and_then(find_element).map(|target| target.get_bounding_client_rect());
    let _ = exhibit.toggle_attribute_with_force("data-aimed", target.is_some());
    let Some(target) = target else { return };
    let own = exhibit.get_bounding_client_rect();
    let lengths = [
        ("--left", target.left() - own.left()),
        ("--top", target.top() - own.top()),
        ("--width", target.width()),
        ("--height", target.height()),
    ];
    for (name, length) in lengths {
        set_style(node, name, format!("{}px", length.round() as i32));
    }
}

/// Returns the element that shows a place most exactly; `None` if the picture doesn't show the place.
fn find_element(place: Place) -> Option<Element> {
    // The parts that a slide doesn't show keep their boxes, for screen readers.
    let of_server = |id| {
        [format!(".shows-ring .ring [data-server='{id}']"), format!(".shows-logs .logs [data-of='{id}']")]
    };
    let selectors = match place {
        Place::Entry(id, index) => {
            let cells = [format!("[data-entry='{id}:{index}']"), format!("[data-lost='{index}']")];
            [cells.map(|cell| format!(".shows-logs .logs {cell} > .entry")), of_server(id)].concat()
        }
        Place::Server(id) => of_server(id).into(),
        Place::Client(id) => vec![format!(".stage [data-client='{id}']")],
    };
    let mut found = selectors.iter().filter_map(|selector| document().query_selector(selector).ok()?);
    found.find(|element| element.get_bounding_client_rect().width() > 0.0)
}
