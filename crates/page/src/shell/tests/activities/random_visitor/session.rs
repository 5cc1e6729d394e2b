//! Carries out the steps of a visit in a simulated tab.

use std::cell::Cell;
use std::rc::Rc;

use super::super::tab::Tab;
use super::controls::{self, Control};
use super::observation::Observation;
use super::replies::{Replies, Reply};
use super::step::{Aim, Intent, Step, Verb};
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::features::events::state::EventListAction;
use crate::features::search::action::PaletteAction;
use crate::features::search::state::Item;
use crate::features::search::state::Palette;
use crate::features::share::state::ShareAction;
use crate::model::action::Action;
use crate::model::input::Input;
use crate::model::msg::Msg;
use crate::model::screen::Dialog;
use crate::sim::event::EventId;

/// The real microseconds between two frames.
const FRAME_MICROS: f64 = 100_000.0;

/// The texts of [`Verb::Browser`].
pub const BROWSER_CHANGES: [&str; 6] = [
    "storage is full",
    "storage is blocked",
    "storage works",
    "storage has changed",
    "window is small",
    "window is large",
];

/// Returns the time of a slow computer, on which a skip takes many frames.
fn read_slow_stopwatch() -> f64 {
    thread_local!(static MILLIS: Cell<f64> = const { Cell::new(0.0) });
    MILLIS.replace(MILLIS.get() + 4.0)
}

/// A tab with the replies that are on their way to it. A clone can try steps without changing the original.
#[derive(Clone)]
pub struct Session {
    tab: Tab,
    replies: Replies,
}

impl Session {
    pub fn open(address: &str, is_embedded: bool) -> Session {
        let mut session =
            Session { tab: Tab::open_unanswered(address, is_embedded), replies: Replies::default() };
        session.replies.take_requests(&mut session.tab);
        session
    }

    pub fn observe(&self) -> Observation {
        Observation::of(&self.tab)
    }

    /// Returns a copy in which no assignment has locked anything.
    pub fn without_locks(&self) -> Session {
        let mut copy = self.clone();
        copy.tab.model.visitor.locks = Default::default();
        copy
    }

    pub fn list_controls(&self, verb: Verb) -> Vec<Control> {
        controls::list(&self.tab.model, verb)
    }

    pub fn has_field(&self) -> bool {
        controls::has_field(&self.tab.model)
    }

    /// Returns the replies that are on their way, oldest first.
    pub fn pending_replies(&self) -> &[Reply] {
        &self.replies.pending
    }

    /// Returns the id of the place at which the file picker was opened last.
    pub fn picked_at(&self) -> Option<u64> {
        self.replies.picked_at
    }

    /// Returns whether the visitor has used a control or the field since this reply was requested.
    pub fn has_acted_since(&self, reply: &Reply) -> bool {
        !self.replies.undisturbed.contains(&reply.noun())
    }

    /// Takes a step, and returns what it was meant to do. Returns `None`, and changes nothing, if the step is impossible now.
    pub fn take(&mut self, Step { verb, text }: &Step) -> Option<Intent> {
        self.tab.model.services.stopwatch = read_slow_stopwatch;
        let intent = match verb {
            Verb::Press | Verb::Menu | Verb::Palette | Verb::Key => self.press(*verb, text)?,
            Verb::Type | Verb::Enter | Verb::Paste => self.write(*verb, text)?,
            Verb::Open | Verb::Embed => {
                *self = Session::open(text, *verb == Verb::Embed);
                Aim::Link.into()
            }
            Verb::Frames => {
                for _ in 0..text.parse::<u32>().expect("a number of frames") {
                    self.tab.send(Msg::Frame(FRAME_MICROS));
                }
                Aim::Wait.into()
            }
            Verb::Link => {
                self.tab.click_link(text);
                Aim::Link.into()
            }
            Verb::Back => {
                self.tab.go_back();
                Aim::History.into()
            }
            Verb::Forward => {
                self.tab.go_forward();
                Aim::History.into()
            }
            Verb::Reload => {
                self.reload();
                Aim::Reload.into()
            }
            Verb::Deliver => {
                let reply = self.replies.take(text)?;
                self.replies.deliver(&mut self.tab, reply);
                Aim::Reply.into()
            }
            Verb::Fail => {
                let reply = self.replies.take(text)?;
                self.tab.send(self.replies.write_failure(reply));
                Aim::FailedReply.into()
            }
            Verb::Browser => {
                self.change_browser(text);
                Aim::Browser.into()
            }
        };
        if verb.is_offered() || verb.is_typed() || matches!(verb, Verb::Key | Verb::Type) {
            self.replies.undisturbed.clear();
        }
        self.send_requests_of_views();
        self.replies.take_requests(&mut self.tab);
        Some(intent)
    }

    /// Presses an event in the list of events.
    pub fn choose_event(&mut self, event: EventId) {
        self.tab.send(EventListAction::Choose(event));
    }

    /// Sends what the views of the hand-in and of the marks send by themselves.
    fn send_requests_of_views(&mut self) {
        let is_homework = self.tab.model.page().lesson().is_some_and(|it| it.homework_position().is_some());
        if is_homework && self.tab.model.visitor.course.student().is_none() {
            self.tab.send(Input::HomeworkShown(1));
        }
        if self.tab.model.visitor.marking.results().is_some_and(|results| results.is_busy()) {
            self.tab.send(Input::JudgeNext);
        }
    }

    /// Opens the link that *Share* makes of the run, with all its branches, in another browser. Returns `None` if *Share*
    /// makes no such link.
    pub fn open_shared_run(&self) -> Option<Session> {
        let mut tab = self.tab.clone();
        tab.send(ShareAction::Show);
        let sharing = &tab.model.place.screen.sharing;
        let is_offered = tab.model.place.screen.dialog == Some(Dialog::Share) && sharing.refusal().is_none();
        (is_offered && !sharing.of_lesson()).then(|| Session::open(sharing.fragment(), false))
    }

    /// Delivers the course's files and the cases, until the page asks for no more.
    pub fn finish_loading(&mut self) {
        let is_download = |reply: &&Reply| matches!(reply, Reply::Lesson(_) | Reply::Cases);
        while let Some(reply) = self.replies.pending.iter().find(is_download) {
            self.take(&Step::new(Verb::Deliver, reply.name()));
        }
    }

    fn press(&mut self, verb: Verb, label: &str) -> Option<Intent> {
        let control = self.list_controls(verb).into_iter().find(|control| control.label == label)?;
        for msg in control.messages {
            if verb == Verb::Palette {
                self.tab.send(Action::Show(Dialog::Palette));
                // This stands for typing the item's name, which would be slow.
                self.tab.model.place.screen.palette =
                    Rc::new(Palette::of_item(Item::new("", label, "", msg)));
                self.tab.send(PaletteAction::Take(Some(0)));
            } else {
                self.tab.send(msg);
            }
        }
        Some(control.intent)
    }

    fn write(&mut self, verb: Verb, text: &str) -> Option<Intent> {
        if !self.has_field() {
            return None;
        }
        self.tab.send(if verb == Verb::Paste {
            Action::from(Command::Typed(text.into()))
        } else {
            Edit::Type(text.into()).into()
        });
        if verb == Verb::Enter {
            self.tab.send(Command::Submit);
        }
        Some(if verb == Verb::Type { Aim::Edit.into() } else { Intent::of_lines(text) })
    }

    fn reload(&mut self) {
        let is_small = self.tab.model.surface.is_small;
        self.replies.pending.clear();
        self.tab.reload();
        self.resize(is_small);
    }

    fn resize(&mut self, is_small: bool) {
        self.tab.send(Input::SmallScreen(is_small));
        self.tab.send(Input::ReducedMotion(false));
    }

    fn change_browser(&mut self, change: &str) {
        let storage = self.tab.storage.clone();
        match change {
            "storage is full" => storage.leave_room(0),
            "storage is blocked" => storage.is_blocked.set(true),
            "storage works" => {
                storage.quota.set(None);
                storage.is_blocked.set(false);
            }
            "storage has changed" => self.tab.send(Input::StorageChanged),
            "window is small" => self.resize(true),
            "window is large" => self.resize(false),
            other => panic!("`{other}` is no change of the browser"),
        }
    }
}
