//! The keys that the window with the speaker's notes passes on to the presentation. Each travels as a word.

use crate::base::direction::Direction;
use crate::model::keys;
use crate::model::lesson::LessonMsg;
use crate::model::msg::Msg;
use crate::model::presenter::PresenterMsg;
use crate::model::press::{Focus, KeyPress};
use crate::model::stage::StageMsg;

/// The words for the keys that have no [`PresenterMsg`].
const WORDS: [(Msg, &str); 7] = [
    (Msg::Stage(StageMsg::SwitchProse), "prose"),
    (Msg::Stage(StageMsg::Blank), "blank"),
    (Msg::Stage(StageMsg::EnlargeText), "larger text"),
    (Msg::Stage(StageMsg::ShrinkText), "smaller text"),
    (Msg::Step(Direction::Onward), "next event"),
    (Msg::Step(Direction::Back), "previous event"),
    (Msg::Escape, "escape"),
];

/// Returns the word for one of the presenter view's keys; `None` for other keys, and for those of the focused button.
pub fn word_for_key(press: &KeyPress) -> Option<&'static str> {
    match keys::message_while_presenting(press, false).or_else(|| keys::message_for(press))? {
        Msg::Page(Direction::Onward) | Msg::Learn(LessonMsg::Next) => Some(PresenterMsg::Next.word()),
        Msg::Page(Direction::Back) => Some(PresenterMsg::Back.word()),
        Msg::PlayOrPause => Some(PresenterMsg::PlayOrPause.word()),
        msg => WORDS.into_iter().find(|(known, _)| *known == msg).map(|(_, word)| word),
    }
}

/// Returns the message for a word from the notes window; `None` if the word is unknown.
pub fn message_for_word(word: &str) -> Option<Msg> {
    match WORDS.into_iter().find(|(_, known)| *known == word) {
        // What Escape closes depends on what is open, which the model decides when it gets the key.
        Some((Msg::Escape, _)) => {
            let key = "Escape".into();
            let press = KeyPress { key, shift: false, command: false, on: Focus::Page, letters: true };
            Some(Msg::Key { press, at: 0.0 })
        }
        Some((msg, _)) => Some(msg),
        None => PresenterMsg::read(word).map(Msg::Notes),
    }
}
