//! The content of a dialog, which shows whether there is more to scroll to.

use gloo_events::EventListener;
use web_sys::Element;
use yew::html::ChildrenProps;
use yew::prelude::*;

use crate::ui::view::stage::use_measure;

/// The height of a dialog's lower padding, in pixels. If no more than this is out of sight, all content is visible.
const MAX_HIDDEN_PADDING: i32 = 20;

/// Draws a dialog's only child. It has the class `continues` while its end is out of sight.
#[component]
pub(super) fn DialogContent(props: &ChildrenProps) -> Html {
    let (node, size) = use_measure();
    let continues = use_state_eq(|| false);
    let setter = continues.setter();
    use_effect_with((node.clone(), size), move |(node, _)| {
        let listeners = watch_end(node, setter);
        move || drop(listeners)
    });
    html! { <div ref={node} class={continues.then_some("continues")}>{ props.children.clone() }</div> }
}

/// Reports whether the end is out of sight: now, and whenever the dialog scrolls or the window changes its size.
fn watch_end(content: &NodeRef, continues: UseStateSetter<bool>) -> Option<[EventListener; 2]> {
    let window = web_sys::window()?;
    let dialog = content.cast::<Element>()?.parent_element()?;
    let target = dialog.clone();
    let report = move || {
        continues
            .set(dialog.scroll_height() - dialog.client_height() - dialog.scroll_top() > MAX_HIDDEN_PADDING);
    };
    report();
    let on_resize = report.clone();
    Some([
        EventListener::new(&target, "scroll", move |_| report()),
        EventListener::new(&window, "resize", move |_| on_resize()),
    ])
}
