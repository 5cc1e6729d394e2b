//! The keys that the window with the speaker's notes passes on to the presentation. Each travels as a word.

use crate::base::direction::Direction;
use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::lessons::state::LessonAction;
use crate::model::action::{Action, PageAction, SeekAction, TimeAction};
use crate::model::input::Input;
use crate::model::keys;
use crate::model::msg::Msg;
use crate::model::press::{Focus, KeyPress};

/// The words for the keys that have no [`PresenterMsg`].
const WORDS: [(Action, &str); 7] = [
    (Action::Lesson(LessonAction::SwitchProse), "prose"),
    (Action::Page(PageAction::Blank), "blank"),
    (Action::Page(PageAction::EnlargeText), "larger text"),
    (Action::Page(PageAction::ShrinkText), "smaller text"),
    (Action::Seek(SeekAction::Step(Direction::Onward)), "next event"),
    (Action::Seek(SeekAction::Step(Direction::Back)), "previous event"),
    (Action::Escape, "escape"),
];

/// Returns the word for one of the presenter view's keys; `None` for other keys, and for those of the focused button.
pub fn word_for_key(press: &KeyPress) -> Option<&'static str> {
    match keys::message_while_presenting(press, false).or_else(|| keys::message_for(press))? {
        Action::GoToStop(Direction::Onward) | Action::Lesson(LessonAction::Next) => {
            Some(PresenterMsg::Next.word())
        }
        Action::GoToStop(Direction::Back) => Some(PresenterMsg::Back.word()),
        Action::Time(TimeAction::PlayOrPause) => Some(PresenterMsg::PlayOrPause.word()),
        msg => WORDS.into_iter().find(|(known, _)| *known == msg).map(|(_, word)| word),
    }
}

/// Returns the message for a word from the notes window; `None` if the word is unknown.
pub fn message_for_word(word: &str) -> Option<Msg> {
    match WORDS.into_iter().find(|(_, known)| *known == word) {
        // What Escape closes depends on what is open, which the model decides when it gets the key.
        Some((Action::Escape, _)) => {
            let key = "Escape".into();
            let press = KeyPress { key, shift: false, command: false, on: Focus::Page, letters: true };
            Some(Msg::Input(Input::Key { press, at: 0.0 }))
        }
        Some((msg, _)) => Some(msg.into()),
        None => PresenterMsg::read(word).map(|request| Input::Notes(request).into()),
    }
}
