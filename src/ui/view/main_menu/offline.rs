//! The part of the menu that says whether the page works without a network.

use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use crate::ui::browser::site;
use crate::words::language::{Phrase, phrase};

#[derive(Clone, Copy, PartialEq)]
enum Readiness {
    /// The page is the one file.
    File,
    Downloading,
    Ready,
    /// The network or the browser's storage has failed.
    Incomplete,
    /// This browser or this build keeps no offline copy.
    Unavailable,
}

impl Readiness {
    fn describe(self) -> Phrase {
        match self {
            Readiness::File => phrase!("offline.file"),
            Readiness::Downloading => phrase!("offline.downloading"),
            Readiness::Ready => phrase!("offline.ready"),
            Readiness::Incomplete => phrase!("offline.incomplete"),
            Readiness::Unavailable => phrase!("offline.unavailable"),
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub is_open: bool,
}

/// Draws the folded part. Unfolding it completes the offline copy, so other visitors download no language but their own.
#[component]
pub(super) fn Offline(Props { is_open }: &Props) -> Html {
    let readiness =
        use_state(|| if site::address().is_some() { Readiness::Downloading } else { Readiness::File });
    let state = readiness.clone();
    let complete = Callback::from(move |()| {
        if *state == Readiness::File {
            return;
        }
        let setter = state.setter();
        setter.set(Readiness::Downloading);
        spawn_local(async move {
            setter.set(match site::complete_offline_copy().await {
                Some(true) => Readiness::Ready,
                Some(false) => Readiness::Incomplete,
                None => Readiness::Unavailable,
            });
        });
    });
    let node = use_node_ref();
    let part = node.clone();
    let reveal = move || {
        // It is at the end of the menu, where a small window has no room for the sentence.
        if let Some(part) = part.cast::<Element>().filter(|part| part.has_attribute("open")) {
            part.scroll_into_view_with_bool(false);
        }
    };
    let on_change = reveal.clone();
    use_effect_with(*readiness, move |_| on_change());
    let on_unfold = complete.clone();
    let ontoggle = move |event: Event| {
        if event.target_unchecked_into::<Element>().has_attribute("open") {
            reveal();
            on_unfold.emit(());
        }
    };
    html! {
        <details ref={node} open={*is_open} {ontoggle}>
            <summary autofocus={*is_open}>{ phrase!("offline.title").text() }</summary>
            <p role="status">{ readiness.describe().text() }</p>
            if *readiness == Readiness::Incomplete {
                <button class="btn" onclick={complete.reform(|_| ())}>{ phrase!("course.try_again").text() }</button>
            }
        </details>
    }
}
