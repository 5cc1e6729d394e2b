//! The lecturer's second window: the speaker's notes, the next step and a clock.

use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use gloo_timers::callback::Interval;
use js_sys::Date;
use wasm_bindgen::JsCast;
use web_sys::KeyboardEvent;
use yew::prelude::*;

use crate::ui::browser::notes::{CLOSED_MESSAGE, Channel, MARK};
use crate::ui::browser::site;
use crate::ui::browser::{load_letter_shortcuts, read_key};
use crate::ui::state::features::lecture::notes_window::PresenterMsg;
use crate::ui::state::features::lessons::notes_keys;
use crate::ui::state::features::lessons::presenter::SpeakerNotes;
use crate::ui::state::model::keys::name_blank_key;
use crate::ui::state::model::press::KeyPress;
use crate::words::language::phrase;
use crate::words::with_gap;

/// The window's root component.
pub struct Notes {
    channel: Option<Rc<Channel>>,
    /// The current notes, or `None` until the presentation has sent any.
    current_notes: Option<SpeakerNotes>,
    /// Whether the presentation was closed.
    is_presentation_closed: bool,
    /// When the clock was started and when the step began, in milliseconds.
    start_times: (f64, f64),
    _ticker: Interval,
    _keys: EventListener,
}

/// A message to the window.
pub enum NotesMsg {
    /// The presentation sent this text.
    Heard(String),
    /// A button was pressed.
    Wish(PresenterMsg),
    /// A second has passed.
    Second,
    /// Restarts the clock.
    Reset,
}

impl Component for Notes {
    type Message = NotesMsg;
    type Properties = ();

    fn create(ctx: &Context<Notes>) -> Notes {
        let window = web_sys::window().expect("the page has a window");
        let hash = window.location().hash().unwrap_or_default();
        let channel =
            Channel::open(hash.strip_prefix(MARK).unwrap_or_default(), ctx.link().callback(NotesMsg::Heard))
                .map(Rc::new);
        channel.iter().for_each(|channel| channel.send(PresenterMsg::Tell.word()));
        let link = ctx.link().clone();
        let sender = channel.clone();
        let keys = EventListener::new_with_options(
            &window,
            "keydown",
            EventListenerOptions::enable_prevent_default(),
            move |event| sender.iter().for_each(|channel| pass_on_key(event.unchecked_ref(), channel)),
        );
        let second = Interval::new(1_000, move || link.send_message(NotesMsg::Second));
        let now = Date::now();
        Notes {
            channel,
            current_notes: None,
            is_presentation_closed: false,
            start_times: (now, now),
            _ticker: second,
            _keys: keys,
        }
    }

    fn update(&mut self, _: &Context<Notes>, message: NotesMsg) -> bool {
        match message {
            NotesMsg::Heard(text) if text == CLOSED_MESSAGE => self.is_presentation_closed = true,
            NotesMsg::Heard(text) => self.receive(&text),
            NotesMsg::Wish(msg) => self.channel.iter().for_each(|channel| channel.send(msg.word())),
            NotesMsg::Reset => self.start_times = (Date::now(), Date::now()),
            // A presentation that was reloaded may not know this window any more.
            NotesMsg::Second if self.is_presentation_closed || self.current_notes.is_none() => {
                self.channel.iter().for_each(|channel| channel.send(PresenterMsg::Tell.word()));
            }
            NotesMsg::Second => {}
        }
        true
    }

    fn view(&self, ctx: &Context<Notes>) -> Html {
        match &self.current_notes {
            Some(current_notes) if !current_notes.lesson.is_empty() => self.notes_view(current_notes, ctx),
            Some(_) => placeholder(phrase!("desk.no_lesson").text(), phrase!("desk.no_lesson.text").text()),
            None => placeholder(phrase!("desk.waiting").text(), phrase!("desk.waiting.text").text()),
        }
    }
}

impl Notes {
    fn receive(&mut self, text: &str) {
        let Some(notes) = SpeakerNotes::read(text) else { return };
        let place = |notes: &SpeakerNotes| (notes.lesson.clone(), notes.step);
        if self.current_notes.as_ref().map(place) != Some(place(&notes)) {
            self.start_times.1 = Date::now();
        }
        (self.current_notes, self.is_presentation_closed) = (Some(notes), false);
    }

    fn notes_view(&self, notes: &SpeakerNotes, ctx: &Context<Notes>) -> Html {
        let msg = |msg: PresenterMsg| ctx.link().callback(move |_: MouseEvent| NotesMsg::Wish(msg));
        let reset = ctx.link().callback(|_: MouseEvent| NotesMsg::Reset);
        let passed = |start_times: f64| ((Date::now() - start_times) / 1_000.0) as u64;
        let (all, step) = (passed(self.start_times.0), passed(self.start_times.1));
        html! {
            <main class="desk">
                <header>
                    <p class="desk-lesson">{ &notes.lesson }</p>
                    <p>{ phrase!("desk.step", n = notes.step, all = notes.steps).to_string() }</p>
                    <p class="desk-clock" aria-label={phrase!("desk.clock").text()}>{ format_clock(all) }</p>
                    <button class="btn" onclick={reset}>{ phrase!("desk.reset").text() }</button>
                </header>
                <h1>{ &notes.title }</h1>
                <p class="desk-time">{ describe_time(step, notes.seconds) }</p>
                <p class="desk-cue" role="status">
                    if self.is_presentation_closed { { phrase!("desk.closed").text() } }
                    else if !notes.cue.is_empty() { <b>{ with_gap(phrase!("desk.cue").text()) }</b>{ &notes.cue } }
                </p>
                <div class="desk-notes">{ notes_text(&notes.notes) }</div>
                <p class="desk-next">{ next_step(&notes.next) }</p>
                <nav aria-label={phrase!("desk.controls").text()}>
                    <button class="btn" onclick={msg(PresenterMsg::Back)}>{ phrase!("lesson.back").text() }</button>
                    <button class="btn" onclick={msg(PresenterMsg::PlayOrPause)}>{ if notes.playing { phrase!("time.pause").text() } else { phrase!("time.play").text() } }</button>
                    <button class="btn primary" onclick={msg(PresenterMsg::Next)}>{ phrase!("desk.next").text() }</button>
                </nav>
            </main>
        }
    }
}

fn placeholder(title: &'static str, text: &'static str) -> Html {
    html! { <main class="desk"><h1>{ title }</h1><p>{ text }</p></main> }
}

fn notes_text(notes: &str) -> Html {
    match notes {
        "" => html! { <p>{ phrase!("desk.no_notes").text() }</p> },
        // The notes were rendered from Markdown without raw HTML.
        notes => Html::from_html_unchecked(AttrValue::from(site::adapt_links(notes))),
    }
}

fn next_step(next: &str) -> Html {
    match next {
        "" => html! { { phrase!("desk.last").text() } },
        next => html! { <><b>{ with_gap(phrase!("desk.then").text()) }</b>{ next }</> },
    }
}

/// Formats elapsed and planned time: `0:42 of 1:30`.
fn describe_time(passed: u64, seconds: u64) -> String {
    match seconds {
        0 => format_clock(passed),
        seconds => {
            phrase!("desk.time", passed = format_clock(passed), planned = format_clock(seconds)).to_string()
        }
    }
}

/// Formats seconds as `12:04`.
fn format_clock(seconds: u64) -> String {
    format!("{}:{:02}", seconds / 60, seconds % 60)
}

/// Sends a key to the presentation, if the key has a meaning there.
fn pass_on_key(event: &KeyboardEvent, channel: &Channel) {
    // A key that is held down must not close one thing after another.
    let press = read_key(event).filter(|press| !(event.repeat() && press.key == "Escape"));
    let press = press.map(|press| name_blank_key(press, &event.code(), false));
    let press = press.map(|press| KeyPress { letters: load_letter_shortcuts(), ..press });
    if let Some(word) = press.as_ref().and_then(notes_keys::word_for_key) {
        event.prevent_default();
        channel.send(word);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn long_times_are_shown_in_minutes() {
        assert_eq!(describe_time(42, 90), "0:42 of 1:30");
        assert_eq!(describe_time(724, 0), "12:04");
    }
}
