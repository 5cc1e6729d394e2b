//! The Share dialog: a link that contains the run, its options, and a file download for long runs.

use yew::prelude::*;

use crate::lesson::parcel;
use crate::recording::link::MAX_LINK_LENGTH;
use crate::recording::link::locks::Lock;
use crate::ui::browser::clipboard;
use crate::ui::state::msg::Msg;
use crate::ui::state::picture::{Format, View};
use crate::ui::state::run::embed;
use crate::ui::state::run::runs::RunsMsg;
use crate::ui::state::run::sharing::{LinkOption, ShareMsg, Sharing, describe_copy};
use crate::ui::state::screen::Dialog;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::header::modified_tag;
use crate::words;

/// Renders the dialog's content.
pub fn view(sharing: &Sharing, in_lesson: bool, send: &Callback<Msg>) -> Html {
    html! { <Share sharing={sharing.clone()} {in_lesson} send={send.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    sharing: Sharing,
    in_lesson: bool,
    send: Callback<Msg>,
}

#[component]
fn Share(props: &Props) -> Html {
    let Props { sharing, in_lesson, send } = props;
    let last_copy = use_state(|| ShareMsg::Copy);
    let whole = web_sys::window().and_then(|window| window.location().href().ok()).unwrap_or_default();
    let page = embed::base_url(&whole);
    let address = format!("{page}{}", sharing.fragment);
    let is_parcel = sharing.fragment.starts_with(parcel::MARK);
    let save = if is_parcel { Msg::Share(ShareMsg::SaveLesson) } else { Msg::Runs(RunsMsg::Export) };
    let file = send_on_click(save, send);
    if let Some(why) = sharing.refusal.filter(|_| sharing.of_lesson) {
        return html! { <div class="share"><p>{ why }{ " Hand it out as a site: see “How to write a lesson”." }</p></div> };
    }
    if let Some(why) = sharing.refusal {
        return html! {
            <div class="share">
                <p>{ why }{ " To open the file, drop it on any Raftarium page." }</p>
                <div class="row"><button class="btn primary" onclick={file}>{ "Save as a file" }</button></div>
            </div>
        };
    }
    let long = sharing.is_long();
    let copy_button = |label: &'static str, copy: ShareMsg, is_primary: bool| {
        let status = if *last_copy == copy { sharing.said.clone() } else { String::new() };
        let last_copy = last_copy.clone();
        let onclick = send.reform(move |_: MouseEvent| {
            last_copy.set(copy.clone());
            Msg::Share(copy.clone())
        });
        html! {
            <>
                <p role="status">{ status }</p>
                <button class={classes!("btn", is_primary.then_some("primary"))} autofocus={is_primary} {onclick}>{ label }</button>
            </>
        }
    };
    html! {
        <div class="share">
            <p>{ description(sharing) }{ " " }{ modified_tag() }</p>
            <input id="share-address" type="text" aria-label="Link" readonly=true value={address} />
            if long {
                <p>{ format!("This link is longer than {} kB, and some programs would cut it off. Send the file instead.", MAX_LINK_LENGTH / 1_000) }</p>
            }
            <div class="row">
                <button class={classes!("btn", if long { "primary" } else { "plain" })} autofocus={long} onclick={file}>{ "Save as a file" }</button>
                { copy_button("Copy link", ShareMsg::Copy, !long) }
            </div>
            <div class="row">
                <span class="for-slides">{ "Ring, log and data for slides" }</span>
                { button("btn", "PNG", Msg::SavePicture(View::Stage, Format::Png), send) }
                { button("btn", "SVG", Msg::SavePicture(View::Stage, Format::Svg), send) }
                { button("btn plain", "Other pictures", Msg::Show(Dialog::Picture), send) }
            </div>
            <details>
                <summary>{ "How it opens" }</summary>
                if *in_lesson { { link_target(sharing, send) } }
                if !sharing.of_lesson {
                    <fieldset>
                        <legend>{ "It opens" }</legend>
                        { for sharing.choices().into_iter().map(|choice| switch(choice, send)) }
                    </fieldset>
                }
                { digest(sharing) }
            </details>
            <details>
                <summary>{ "Embed it in a page or a slide" }</summary>
                <ElementSnippet text={embed::element_snippet(page, &sharing.fragment)} />
                <p>{ "Where scripts aren't allowed, use a frame of a fixed size." }</p>
                { snippet(sharing, page, send) }
                <div class="row">{ copy_button("Copy snippet", ShareMsg::CopySnippet, false) }</div>
            </details>
            <details open={sharing.is_assignment}><summary>{ "Make it an assignment" }</summary>{ assignment(sharing, send) }</details>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ElementProps {
    text: String,
}

/// Renders the `<raft-cluster>` element for an article, with a button that copies it.
#[component]
fn ElementSnippet(ElementProps { text }: &ElementProps) -> Html {
    let copied = use_state(|| None::<(String, bool)>);
    let status = copied.as_ref().filter(|(old, _)| old == text).map(|(_, done)| describe_copy(*done));
    let (own, report) = (text.clone(), copied.setter());
    let onclick = move |_| {
        let (text, report) = (own.clone(), report.clone());
        clipboard::copy(&own, move |done| report.set(Some((text, done))));
    };
    html! {
        <>
            <p>{ "In an article, this element fits the column, and is light or dark with it. It also plays scripts and obeys your buttons: see docs/links.md." }</p>
            <textarea aria-label="Element for an article" readonly=true rows="3" value={text.clone()} />
            <div class="row"><p role="status">{ for status }</p><button class="btn" {onclick}>{ "Copy element" }</button></div>
        </>
    }
}

fn description(sharing: &Sharing) -> &'static str {
    match sharing.of_lesson {
        true if sharing.fragment.starts_with(parcel::MARK) => {
            "Anyone who opens this link gets this lesson, at this step. All of it is in the link, so nothing is uploaded."
        }
        true => "This link opens what you have open now.",
        false => {
            "Anyone who opens this link sees your run. All of it is in the link, so nothing is uploaded."
        }
    }
}

/// Renders the digest, with which users can check that two machines show the same state.
fn digest(sharing: &Sharing) -> Html {
    let Some((digest, moment)) = sharing.digest else { return Html::default() };
    html! {
        <p class="digest" title="A checksum of every server and every answer to a client at this moment. The command line prints it too: raftarium digest LINK">
            { format!("Digest at {}", words::format_time(moment.at)) }{ " " }<code>{ digest.to_string() }</code>{ " – the same wherever this run is opened" }
        </p>
    }
}

/// Renders the choice between linking to the lesson and to the run.
fn link_target(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    let choice = |(of_lesson, word): (bool, &'static str)| {
        let choose = send.reform(move |_: Event| Msg::Share(ShareMsg::OfLesson(of_lesson)));
        html! { <label key={word} class="choice"><input type="radio" name="leads-to" checked={sharing.of_lesson == of_lesson} onchange={choose} />{ word }</label> }
    };
    html! {
        <fieldset>
            <legend>{ "It leads to" }</legend>
            { for [(true, "this step, challenge or scenario"), (false, "the run as it is now")].into_iter().map(choice) }
        </fieldset>
    }
}

/// Renders the checkboxes for an assignment's locks.
fn assignment(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    let lock = |lock: Lock| {
        let switch = send.reform(move |_: Event| Msg::Share(ShareMsg::Lock(lock)));
        let on = sharing.options.locks.has(lock);
        html! { <label key={lock.name()} class="choice"><input type="checkbox" checked={on} onchange={switch} />{ lock.sentence() }</label> }
    };
    html! {
        <fieldset class="assignment">
            <legend>{ "What is locked" }</legend>
            { for Lock::ALL.into_iter().map(lock) }
        </fieldset>
    }
}

/// Renders the `<iframe>` snippet and its size options.
fn snippet(sharing: &Sharing, page: &str, send: &Callback<Msg>) -> Html {
    let text = embed::snippet(page, &sharing.fragment, embed::SIZES[sharing.size]);
    let size = |(at, (width, height)): (usize, &(u32, u32))| {
        let choose = send.reform(move |_: Event| Msg::Share(ShareMsg::Size(at)));
        html! {
            <label key={at} class="choice">
                <input type="radio" name="frame" checked={at == sharing.size} onchange={choose} />{ format!("{width} × {height}") }
            </label>
        }
    };
    html! {
        <>
            <fieldset>
                <legend>{ "Size" }</legend>
                { for embed::SIZES.iter().enumerate().map(size) }
            </fieldset>
            <textarea aria-label="Snippet to embed it" readonly=true rows="3" value={text} />
        </>
    }
}

fn switch((choice, word, on): (LinkOption, &'static str, bool), send: &Callback<Msg>) -> Html {
    let switch = send.reform(move |_: Event| Msg::Share(ShareMsg::Switch(choice)));
    html! {
        <label key={word} class="choice"><input type="checkbox" checked={on} onchange={switch} />{ " " }{ word }</label>
    }
}
