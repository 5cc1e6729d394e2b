//! Shows a message as fields and as bytes. Hovering or focusing a field highlights its bytes, and the other
//! way round.

use std::sync::Arc;

use yew::prelude::*;

use crate::sim::packet::{Body, Packet};
use crate::ui::view::inspector::packet::fields;
use crate::ui::view::inspector::wire_bytes::fixed::fixed_parts;
use crate::ui::view::inspector::wire_bytes::{AnnotatedBytes, parts};
use crate::words::language::phrase;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub packet: Arc<Packet>,
}

/// The name of the highlighted field.
type Highlight = UseStateHandle<Option<String>>;

/// Renders a message's fields, with its bytes below them.
#[component]
pub fn AnnotatedMessage(props: &Props) -> Html {
    let highlight: Highlight = use_state(|| None);
    let packet = &*props.packet;
    let what = if matches!(packet.body, Body::Request(_)) {
        phrase!("packet.same_command").text()
    } else {
        phrase!("packet.join").text()
    };
    let fixed = fixed_parts(packet).map(|parts| {
        html! {
            <>
                <p>{ phrase!("packet.fixed", what = what).to_string() }</p>
                { byte_rows(&parts, &highlight) }
            </>
        }
    });
    let parts = parts(packet);
    let length: usize = parts.iter().map(|part| part.bytes.len()).sum();
    html! {
        <>
            <dl class="fields paired">{ for fields(packet).into_iter().map(|row| field(row, &highlight)) }</dl>
            <h3><span>{ phrase!("packet.bytes").text() }</span><span>{ phrase!("count.bytes", n = length).to_string() }</span></h3>
            { byte_rows(&parts, &highlight) }
            { for fixed }
        </>
    }
}

fn field((name, value): (&'static str, String), highlight: &Highlight) -> Html {
    let class = is_highlighted(name, highlight).then_some("marked");
    let (on, off) = (set_highlight(name, highlight), set_highlight(None, highlight));
    html! {
        <>
            <dt key={name} class={classes!(class)} onmouseenter={on.reform(drop)} onmouseleave={off.reform(drop)}>{ name }</dt>
            <dd class={classes!(class)} tabindex="0" onmouseenter={on.reform(drop)} onmouseleave={off.reform(drop)} onfocus={on.reform(drop)} onblur={off.reform(drop)}>{ value }</dd>
        </>
    }
}

fn byte_rows(parts: &[AnnotatedBytes], highlight: &Highlight) -> Html {
    let part = |(index, part): (usize, &AnnotatedBytes)| {
        let hex: Vec<String> = part.bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        let class = is_highlighted(&part.field, highlight).then_some("marked");
        let (on, off) = (set_highlight(&*part.field, highlight), set_highlight(None, highlight));
        html! {
            <li key={index} class={classes!(class)} tabindex="-1" onmouseenter={on.reform(drop)} onmouseleave={off.reform(drop)} onfocus={on.reform(drop)} onblur={off.reform(drop)}>
                <code>{ hex.join(" ") }</code><span>{ &part.name }</span><b>{ &part.value }</b>
            </li>
        }
    };
    html! { <ol class="octets" lang="en">{ for parts.iter().enumerate().map(part) }</ol> }
}

fn is_highlighted(field: &str, highlight: &Highlight) -> bool {
    highlight.as_deref() == Some(field)
}

/// Returns a callback that highlights `field`, or clears the highlight for `None`.
fn set_highlight<'a>(field: impl Into<Option<&'a str>>, highlight: &Highlight) -> Callback<()> {
    let (field, highlight) = (field.into().map(str::to_owned), highlight.clone());
    Callback::from(move |()| highlight.set(field.clone()))
}
