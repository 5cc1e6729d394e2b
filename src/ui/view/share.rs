//! The Share dialog: a link that contains the run, its options, and a file download for long runs.

mod handout;
pub(crate) mod story;
mod studio;

use yew::prelude::*;

use crate::export::Form;
use crate::lesson::parcel;
use crate::recording::link::MAX_LINK_LENGTH;
use crate::recording::link::locks::Lock;
use crate::ui::browser::{clipboard, site};
use crate::ui::state::features::runs::state::RunsAction;
use crate::ui::state::features::share::dialog::{describe_copy, describe_file};
use crate::ui::state::features::share::embed;
use crate::ui::state::features::share::handout::Handout;
use crate::ui::state::features::share::state::{LinkOption, ShareAction, Sharing};
use crate::ui::state::model::action::{Action, PageAction};
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::ui::view::action_button::use_policy;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::header::modified_tag;
use crate::ui::view::pictures;
use crate::words::language::{Phrase, phrase};
use crate::words::{self, with_gap};

/// Renders the dialog's content, with `story` under the link: the buttons for a picture, and those of [`story::view`].
pub(crate) fn view_with_story(page: &Page, in_lesson: bool, story: Html, send: &Callback<Msg>) -> Html {
    let (title, opening) = describe_file(page, &site::shared_query());
    let drafts = page.services.drafts.clone();
    let describe = move |audience| Ok(Handout::new(&title, opening.clone(), audience, drafts.clone()));
    let one_file = super::handout::for_each_audience(phrase!("handout.share"), describe);
    html! { <Share sharing={page.screen.sharing.clone()} {in_lesson} {one_file} {story} send={send.clone()} /> }
}

#[derive(Properties, PartialEq)]
struct Props {
    sharing: Sharing,
    in_lesson: bool,
    /// The buttons that save the one file.
    one_file: Html,
    story: Html,
    send: Callback<Msg>,
}

#[component]
fn Share(props: &Props) -> Html {
    let Props { sharing, in_lesson, one_file, story, send } = props;
    let last_copy = use_state(|| ShareAction::Copy);
    let is_parcel = sharing.fragment().starts_with(parcel::MARK);
    let save = if is_parcel {
        Action::Share(ShareAction::SaveLesson)
    } else if sharing.leaves_branches_out() {
        Action::Share(ShareAction::SaveOpenBranch)
    } else {
        Action::Runs(RunsAction::Export)
    };
    // A puzzle, a case or a rule has no run that a file could hold.
    let has_file = use_policy().allows(&save);
    let file = send_on_click(save, send);
    if let Some(why) = sharing.refusal().filter(|_| sharing.of_lesson()) {
        return html! { <div class="share"><p>{ why }</p>{ one_file.clone() }</div> };
    }
    if let Some(why) = sharing.refusal() {
        return html! {
            <div class="share">
                <p>{ with_gap(why) }{ phrase!("share.open_file").text() }</p>
                { branch_choice(sharing, send) }
                <div class="row"><button class="btn primary" onclick={file}>{ phrase!("share.save_file").text() }</button></div>
                { one_file.clone() }
                { story.clone() }
            </div>
        };
    }
    let locks = html! { <details open={sharing.is_assignment()}><summary>{ phrase!("share.make_assignment").text() }</summary>{ assignment(sharing, send) }</details> };
    let Some(page) = &site::shared_url() else {
        return html! {
            <div class="share">
                <p>{ phrase!("handout.no_links").text() }{ " " }{ modified_tag() }</p>
                { branch_choice(sharing, send) }
                { one_file.clone() }
                if !sharing.of_lesson() {
                    <p>{ phrase!("handout.small_file").text() }</p>
                    <div class="row"><button class="btn" onclick={file}>{ phrase!("share.save_file").text() }</button></div>
                }
                { story.clone() }
                { opening_choices(sharing, *in_lesson, send) }
                { locks }
            </div>
        };
    };
    let address = format!("{page}{}", sharing.fragment());
    let long = sharing.is_long();
    let copy_button = |label: &'static str, copy: ShareAction, is_primary: bool| {
        let status = if *last_copy == copy { sharing.status().to_string() } else { String::new() };
        let last_copy = last_copy.clone();
        let onclick = send.reform(move |_: MouseEvent| {
            last_copy.set(copy.clone());
            Action::Share(copy.clone()).into()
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
            { branch_choice(sharing, send) }
            { private_choices(sharing, send) }
            <input id="share-address" type="text" aria-label={phrase!("share.link").text()} readonly=true value={address} />
            if long {
                <p>{ phrase!("share.too_long", n = MAX_LINK_LENGTH / 1_000).to_string() }</p>
            }
            <div class="row">
                if has_file {
                    <button class={classes!("btn", if long { "primary" } else { "plain" })} autofocus={long} onclick={file}>{ phrase!("share.save_file").text() }</button>
                }
                { copy_button(phrase!("share.copy_link").text(), ShareAction::Copy, !long) }
            </div>
            { story.clone() }
            <details open={long}><summary>{ phrase!("handout.title").text() }</summary>{ one_file.clone() }</details>
            { opening_choices(sharing, *in_lesson, send) }
            <details>
                <summary>{ phrase!("share.embed_page").text() }</summary>
                <p>{ phrase!("share.offline").text() }</p>
                <ElementSnippet text={embed::element_snippet(page, sharing.fragment())} />
                <p>{ phrase!("share.where_scripts").text() }</p>
                { snippet(sharing, page, send) }
                <div class="row">{ copy_button(phrase!("share.copy_snippet").text(), ShareAction::CopySnippet, false) }</div>
            </details>
            { locks }
        </div>
    }
}

/// Renders the choices of what a link or a file opens, and how. Only a site can be embedded.
fn opening_choices(sharing: &Sharing, in_lesson: bool, send: &Callback<Msg>) -> Html {
    let has_site = site::address().is_some();
    let choices =
        sharing.choices().into_iter().filter(|(option, ..)| has_site || *option != LinkOption::Embed);
    html! {
        <details>
            <summary>{ phrase!("share.how_opens").text() }</summary>
            if in_lesson { { link_target(sharing, send) } }
            if !sharing.of_lesson() {
                <fieldset>
                    <legend>{ phrase!("share.opens").text() }</legend>
                    { for choices.map(|choice| switch(choice, send)) }
                </fieldset>
            }
            { digest(sharing) }
        </details>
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
            <p>{ phrase!("share.article_element").text() }</p>
            <textarea aria-label={phrase!("share.element_article").text()} readonly=true rows="3" value={text.clone()} />
            <div class="row"><p role="status">{ for status }</p><button class="btn" {onclick}>{ phrase!("share.copy_element").text() }</button></div>
        </>
    }
}

fn description(sharing: &Sharing) -> String {
    match sharing.of_lesson() {
        true if sharing.fragment().starts_with(parcel::MARK) => phrase!("share.anyone_who").to_string(),
        true => phrase!("share.link_opens").to_string(),
        false => sharing.describe_run(),
    }
}

/// Renders the checkbox for the other branches, if the run has any.
fn branch_choice(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    if sharing.other_branches() == 0 {
        return Html::default();
    }
    let choice =
        (LinkOption::Branches, phrase!("share.with_branches").text(), !sharing.leaves_branches_out());
    html! { <div>{ switch(choice, send) }</div> }
}

/// Renders the checkboxes that add what students don't get by default.
fn private_choices(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    let choices = sharing.list_private_choices();
    html! { if !choices.is_empty() { <fieldset>{ for choices.into_iter().map(|choice| switch(choice, send)) }</fieldset> } }
}

/// Renders the digest, with which users can check that two machines show the same state.
fn digest(sharing: &Sharing) -> Html {
    let Some((digest, moment)) = sharing.digest() else { return Html::default() };
    html! {
        <p class="digest" title={phrase!("share.checksum_every").text()}>
            { phrase!("share.digest", time = words::format_time(moment.at)).to_string() }{ " " }<code>{ digest.to_string() }</code>{ " – " }{ phrase!("share.same_wherever").text() }
        </p>
    }
}

/// Renders the choice between linking to the lesson and to the run.
fn link_target(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    let choice = |(of_lesson, word): (bool, &'static str)| {
        let choose = send.reform(move |_: Event| ShareAction::OfLesson(of_lesson).into());
        html! { <label key={word} class="choice"><input type="radio" name="leads-to" checked={sharing.of_lesson() == of_lesson} onchange={choose} />{ word }</label> }
    };
    html! {
        <fieldset>
            <legend>{ phrase!("share.leads").text() }</legend>
            { for [(true, phrase!("share.step_challenge").text()), (false, phrase!("share.run_now").text())].into_iter().map(choice) }
        </fieldset>
    }
}

/// Renders the checkboxes for an assignment's locks.
fn assignment(sharing: &Sharing, send: &Callback<Msg>) -> Html {
    let lock = |lock: Lock| {
        let switch = send.reform(move |_: Event| ShareAction::Lock(lock).into());
        let on = sharing.options().locks.has(lock);
        html! { <label key={lock.name()} class="choice"><input type="checkbox" checked={on} onchange={switch} />{ lock.sentence() }</label> }
    };
    html! {
        <fieldset class="assignment">
            <legend>{ phrase!("share.what_locked").text() }</legend>
            { for Lock::ALL.into_iter().map(lock) }
            <p>
                { with_gap(phrase!("share.homework").text()) }
                { button("link-button", phrase!("homework.set").text(), Action::Page(PageAction::SetHomework), send) }
            </p>
        </fieldset>
    }
}

/// Renders the `<iframe>` snippet and its size options.
fn snippet(sharing: &Sharing, page: &str, send: &Callback<Msg>) -> Html {
    let text = embed::snippet(page, sharing.fragment(), embed::SIZES[sharing.size()]);
    let size = |(at, (width, height)): (usize, &(u32, u32))| {
        let choose = send.reform(move |_: Event| ShareAction::Size(at).into());
        html! {
            <label key={at} class="choice">
                <input type="radio" name="frame" checked={at == sharing.size()} onchange={choose} />{ format!("{width} × {height}") }
            </label>
        }
    };
    html! {
        <>
            <fieldset>
                <legend>{ phrase!("share.size").text() }</legend>
                { for embed::SIZES.iter().enumerate().map(size) }
            </fieldset>
            <textarea aria-label={phrase!("share.snippet_embed").text()} readonly=true rows="3" value={text} />
        </>
    }
}

fn switch((choice, word, on): (LinkOption, &'static str, bool), send: &Callback<Msg>) -> Html {
    let switch = send.reform(move |_: Event| ShareAction::Switch(choice).into());
    html! {
        <label key={word} class="choice"><input type="checkbox" checked={on} onchange={switch} />{ " " }{ word }</label>
    }
}

/// Draws the exports that aren't links: all pictures, and the files for other programs.
pub(crate) fn exports(page: &Page, shows_pictures: bool, send: &Callback<Msg>) -> Html {
    let export =
        |label: Phrase, form| button("btn", label.text(), Action::Runs(RunsAction::ExportTrace(form)), send);
    html! {
        <div class="share">
            <details open={shows_pictures}><summary>{ phrase!("share.other_pictures").text() }</summary>{ for page.with_run().map(|page| pictures::view(&page, send)) }</details>
            <details>
                <summary>{ phrase!("runs.other_programs").text() }</summary>
                <div class="row">
                    { export(phrase!("runs.events_json"), Form::JsonLines) }
                    { export(phrase!("runs.shiviz_log"), Form::ShiViz) }
                    { export(phrase!("runs.tla_trace"), Form::Tla) }
                </div>
            </details>
        </div>
    }
}
