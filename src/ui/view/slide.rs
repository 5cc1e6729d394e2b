//! The parts of a slide's frame that every narration shares. `styles/slide.css` has a sketch of the frame.

pub(crate) mod footer;

use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

use crate::ui::browser::{document, window};
use crate::ui::state::features::slide::SlideSubject;

/// The time for which the controls stay in sight after the pointer has come to rest.
const AWAKE_MILLIS: u32 = 3_000;
/// The attribute of the root element that brings the controls into sight.
const AWAKE_ATTRIBUTE: &str = "data-awake";

/// Returns the classes from which `styles/slide.css` divides the subject's room.
pub(crate) fn frame_classes(subject: SlideSubject) -> &'static str {
    match subject {
        SlideSubject::Ring => "is-slide shows-ring",
        SlideSubject::Logs => "is-slide shows-logs",
        SlideSubject::RingAndLogs => "is-slide shows-ring shows-logs",
        SlideSubject::RingAndData => "is-slide shows-ring shows-data",
        SlideSubject::LogsAndData => "is-slide shows-logs shows-data",
        SlideSubject::OverTime => "is-slide shows-time",
        SlideSubject::CloseUp => "is-slide shows-close-up",
        SlideSubject::Case => "is-slide",
    }
}

/// Draws the title, with the rules that are off beside it, and a button at the line's end.
pub(crate) fn title(text: &str, rules_off: Option<&str>, button: Html) -> Html {
    html! {
        <div class="lesson-text slide-title">
            <h2 tabindex="-1">{ text }</h2>
            if let Some(rules) = rules_off { <strong class="rule-off">{ rules }</strong> }
            { button }
        </div>
    }
}

/// Brings the controls into sight for a while whenever the pointer moves or a finger taps. It draws nothing.
#[component]
pub(crate) fn ControlsOnDemand() -> Html {
    use_effect_with((), |()| {
        let timeout = std::rc::Rc::new(std::cell::Cell::new(None));
        // Only the end of a tap counts, so that the tap can't press a control that was still out of sight.
        let listeners = ["mousemove", "click"].map(|name| {
            let timeout = timeout.clone();
            EventListener::new(&window(), name, move |_| {
                set_awake(true);
                timeout.set(Some(Timeout::new(AWAKE_MILLIS, || set_awake(false))));
            })
        });
        move || {
            drop((listeners, timeout));
            set_awake(false);
        }
    });
    Html::default()
}

fn set_awake(is_awake: bool) {
    if let Some(root) = document().document_element() {
        // The attribute's name is valid.
        let _ = root.toggle_attribute_with_force(AWAKE_ATTRIBUTE, is_awake);
    }
}
