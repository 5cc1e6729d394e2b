//! The part of the library that puts saved runs in an order, presents them, and carries them to another browser.

use yew::prelude::*;

use crate::ui::base::direction::Direction;
use crate::ui::browser::playlists;
use crate::ui::browser::storage::Local;
use crate::ui::state::model::Model;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::playlist::{Playlist, PlaylistMsg};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::run::storage::SavedWork;
use crate::ui::state::time::notes;
use crate::ui::view::button::{button, send_on_click};
use crate::words::language::{Phrase, phrase, translate};

pub(super) fn view(model: &Model, send: &Callback<Msg>) -> Html {
    let playlist = &model.playlist;
    let unlisted =
        model.runs.kept.iter().map(|run| &run.name).filter(|name| playlist.position(name).is_none());
    let add = |name: &String| {
        let label = phrase!("playlist.add", name = translate(name)).to_string();
        let msg =
            if *name == model.runs.name { PlaylistMsg::AddOpen } else { PlaylistMsg::Add(name.clone()) };
        button("btn", &label, wrap(msg), send)
    };
    let carry = |carry: fn(&SavedWork, &[String], &Callback<Msg>)| {
        let (names, send) = (playlist.names.clone(), send.clone());
        let pending = model.pending.clone();
        move |_: MouseEvent| carry(&SavedWork { storage: &Local, pending: &pending }, &names, &send)
    };
    html! {
        <section class="runs playlist">
            <h3>{ phrase!("playlist.title").text() }</h3>
            <p>{ phrase!("playlist.help").text() }</p>
            <ol>{ for playlist.names.iter().enumerate().map(|(nth, name)| row(nth, name, playlist, send)) }</ol>
            <div class="row">{ for unlisted.map(add) }</div>
            <div class="row">
                if !playlist.names.is_empty() { { button("btn primary", phrase!("playlist.present").text(), wrap(PlaylistMsg::Present), send) } }
                if notes::exist(model) && model.learning.link.is_none() { { button("btn", phrase!("captions.rehearse").text(), Msg::Stage(StageMsg::GoToStop(1)), send) } }
            </div>
            if !playlist.names.is_empty() {
                <div class="row">
                    <button class="btn" onclick={carry(playlists::copy_link)}>{ phrase!("playlist.copy_link").text() }</button>
                    <button class="btn" onclick={carry(playlists::save_file)}>{ phrase!("playlist.save_file").text() }</button>
                </div>
            }
            <p role="status">if playlist.received.is_empty() { { &playlist.status } }</p>
        </section>
    }
}

/// Offers the playlist that has come in a link or a file, if there is one.
pub(super) fn offer(playlist: &Playlist, send: &Callback<Msg>) -> Html {
    if playlist.received.is_empty() {
        return Html::default();
    }
    let keep = |presents| send_on_click(wrap(PlaylistMsg::Keep { presents }), send);
    let names = playlist
        .received
        .iter()
        .zip(1..)
        .map(|(run, number): (_, usize)| html! { <li><b>{ format!("{number}. {}", run.name) }</b></li> });
    html! {
        <section class="runs playlist received">
            <h3>{ phrase!("playlist.received", n = playlist.received.len()).to_string() }</h3>
            <ol>{ for names }</ol>
            <p>{ phrase!("playlist.received.help").text() }</p>
            <div class="row">
                <button class="btn primary" onclick={keep(true)}>{ phrase!("playlist.keep_and_present").text() }</button>
                <button class="btn" onclick={keep(false)}>{ phrase!("playlist.keep").text() }</button>
                { button("btn plain", phrase!("playlist.decline").text(), wrap(PlaylistMsg::Decline), send) }
            </div>
            <p role="status">{ &playlist.status }</p>
        </section>
    }
}

fn row(nth: usize, name: &str, playlist: &Playlist, send: &Callback<Msg>) -> Html {
    let shown = translate(name);
    let control = |sign: &'static str, label: Phrase, msg, disabled: bool| {
        html! { <button class="btn" {disabled} aria-label={label.to_string()} title={label.to_string()} onclick={send_on_click(wrap(msg), send)}>{ sign }</button> }
    };
    let shift = |sign, label, direction| {
        control(
            sign,
            label,
            PlaylistMsg::Move(name.into(), direction),
            playlist.neighbour(name, direction).is_none(),
        )
    };
    html! {
        <li key={name}>
            <b>{ format!("{}. {shown}", nth + 1) }</b>
            { shift("↑", phrase!("playlist.earlier", name = &shown), Direction::Back) }
            { shift("↓", phrase!("playlist.later", name = &shown), Direction::Onward) }
            { control("×", phrase!("playlist.remove", name = &shown), PlaylistMsg::Remove(name.into()), false) }
        </li>
    }
}

fn wrap(msg: PlaylistMsg) -> Msg {
    Msg::Stage(StageMsg::Playlist(msg))
}
