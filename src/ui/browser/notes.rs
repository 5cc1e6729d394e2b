//! Connects the presentation to the speaker notes window. Nothing leaves the browser.
//!
//! The two windows post messages to each other, because a frame in another site shares no `BroadcastChannel` with its pop-up.
//! That channel serves only until they know each other, as after a reload.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{BroadcastChannel, MessageEvent, Window};
use yew::Callback;

use crate::ui::browser::storage;
use crate::ui::state::features::lessons::notes_keys;
use crate::ui::state::features::lessons::presenter::SpeakerNotes;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::page::Page;
use crate::words::language::phrase;

/// The start of the notes window's URL fragment. The channel's name comes after it.
pub const MARK: &str = "#notes=";
/// The message sent when the presentation's page closes.
pub const CLOSED_MESSAGE: &str = "gone";
/// Session storage key of the channel's name, used to reconnect after a reload.
const STORAGE_KEY: &str = "notes";
/// Makes the browser open a separate window instead of a tab.
const WINDOW_FEATURES: &str = "popup,width=760,height=860";

/// One end of the channel.
pub struct Channel {
    channel: BroadcastChannel,
    /// What each message to a window begins with.
    prefix: String,
    /// The window at the other end; `None` until it is known.
    peer: Rc<RefCell<Option<Window>>>,
    _listeners: [EventListener; 2],
}

impl Channel {
    /// Opens the channel `name`, or returns `None` if the browser has no `BroadcastChannel`.
    pub fn open(name: &str, on_message: Callback<String>) -> Option<Channel> {
        let (window, prefix) = (web_sys::window()?, format!("raftarium notes {name}"));
        let channel = BroadcastChannel::new(&prefix).ok()?;
        let is_notes_window = window.location().hash().is_ok_and(|hash| hash.starts_with(MARK));
        let opener = window.opener().ok().filter(|opener| is_notes_window && opener.is_truthy());
        let peer = Rc::new(RefCell::new(opener.map(JsCast::unchecked_into)));
        let receive = {
            let (peer, prefix) = (peer.clone(), prefix.clone());
            move |event: &web_sys::Event| {
                let event: &MessageEvent = event.unchecked_ref();
                let text = event.data().as_string().unwrap_or_default();
                let Some(text) = text.strip_prefix(&prefix) else { return };
                if let Some(source) = event.source() {
                    peer.replace(Some(source.unchecked_into()));
                }
                on_message.emit(text.into());
            }
        };
        let listeners = [
            EventListener::new(&channel, "message", receive.clone()),
            EventListener::new(&window, "message", receive),
        ];
        Some(Channel { channel, prefix, peer, _listeners: listeners })
    }

    /// Sends a message to the other end.
    pub fn send(&self, text: &str) {
        let message = format!("{}{text}", self.prefix).into();
        // This cannot fail, because strings can always be cloned. In a sandbox, the peer has no origin that could be named.
        let _ = match self.peer.borrow().as_ref().filter(|peer| !peer.closed().unwrap_or(true)) {
            Some(peer) => peer.post_message(&message, "*"),
            None => self.channel.post_message(&message),
        };
    }
}

impl Drop for Channel {
    fn drop(&mut self) {
        self.channel.close();
    }
}

/// The presentation's end of the channel, which keeps the notes window up to date.
pub struct NotesSender {
    channel: Channel,
    last_sent: Option<SpeakerNotes>,
}

impl NotesSender {
    /// Opens the notes window.
    ///
    /// # Errors
    ///
    /// If the browser blocks it.
    pub fn start(send: &Callback<Msg>) -> Result<NotesSender, String> {
        let window = web_sys::window().ok_or("There is no page.")?;
        let name = format!("{:08x}", (js_sys::Math::random() * f64::from(u32::MAX)) as u32);
        let refused = phrase!("desk.blocked").text();
        let prompter = NotesSender::connect(&name, send).ok_or(refused)?;
        let address = window.location().href().unwrap_or_default();
        let page = address.split('#').next().unwrap_or_default();
        let opened = window.open_with_url_and_target_and_features(
            &format!("{page}{MARK}{name}"),
            &name,
            WINDOW_FEATURES,
        );
        opened.ok().flatten().ok_or(refused)?;
        storage::set_in_tab(STORAGE_KEY, &name);
        Ok(prompter)
    }

    /// Reconnects after a reload, if this tab had opened a notes window.
    pub fn reconnect(send: &Callback<Msg>) -> Option<NotesSender> {
        let name = storage::get_in_tab(STORAGE_KEY)?;
        // Release 0.1.0 stored the name in quotation marks.
        NotesSender::connect(name.trim_matches('"'), send)
    }

    fn connect(name: &str, send: &Callback<Msg>) -> Option<NotesSender> {
        let send = send.clone();
        let on_message = Callback::from(move |text: String| {
            notes_keys::message_for_word(&text).into_iter().for_each(|msg| send.emit(msg));
        });
        Some(NotesSender { channel: Channel::open(name, on_message)?, last_sent: None })
    }

    /// Sends the presentation's state if it has changed or `force` is set.
    pub fn send_state(&mut self, page: &Page, force: bool) {
        let notes = SpeakerNotes::of(page);
        if force || self.last_sent.as_ref() != Some(&notes) {
            self.channel.send(&notes.write());
            self.last_sent = Some(notes);
        }
    }

    /// Notifies the notes window that the page is closing.
    pub fn leave(&self) {
        self.channel.send(CLOSED_MESSAGE);
    }
}
