//! An element at a computed place. The published page's security policy forbids the attribute `style`.

use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub class: &'static str,
    /// Properties of CSS, such as `left`, each with its length in pixels.
    pub pixels: Vec<(&'static str, f64)>,
    pub children: Html,
}

#[component]
pub(crate) fn Placed(Props { class, pixels, children }: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), pixels.clone()), |(node, pixels)| {
        let Some(style) = node.cast::<HtmlElement>().map(|element| element.style()) else { return };
        style.set_css_text("");
        for (property, length) in pixels {
            _ = style.set_property(property, &format!("{length}px"));
        }
    });
    html! { <div class={*class} ref={node}>{ children.clone() }</div> }
}
