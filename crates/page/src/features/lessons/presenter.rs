//! The messages between the presentation and the window with the speaker's notes.

use serde::{Deserialize, Serialize};

use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::lessons::slide;
use crate::model::page::Page;
use crate::words::language::{phrase, scenario_text};

/// What the notes window shows about the current step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpeakerNotes {
    /// The lesson's title; empty if none is open.
    pub lesson: String,
    /// The step, from 1.
    pub step: u64,
    /// How many steps there are.
    pub steps: u64,
    /// The step's title.
    pub title: String,
    /// The speaker's notes, as HTML.
    pub notes: String,
    /// How long the step takes in a lecture, or 0 if the notes don't say.
    pub seconds: u64,
    /// The text of the latest cue.
    pub cue: String,
    /// The next step's title; empty at the last step.
    pub next: String,
    /// Whether the run plays.
    pub playing: bool,
}

impl SpeakerNotes {
    /// Returns the notes for the open step of a lesson.
    pub(crate) fn of_step(page: &Page) -> SpeakerNotes {
        let Some(lesson_state) = page.lesson() else { return SpeakerNotes::default() };
        let notes = slide::write_notes(lesson_state, page.visitor.locks);
        let (Some(lesson), Some(step)) = (&lesson_state.lesson, lesson_state.step()) else {
            let Some(sheet) = &lesson_state.sheet else { return SpeakerNotes::default() };
            return SpeakerNotes {
                lesson: phrase!("lesson.challenge").to_string(),
                step: 1,
                steps: 1,
                title: sheet.challenge.title.clone(),
                notes,
                playing: page.is_playing(),
                ..SpeakerNotes::default()
            };
        };
        let at = lesson_state.at.step;
        SpeakerNotes {
            lesson: lesson.title.clone(),
            step: at as u64 + 1,
            steps: lesson.steps.len() as u64,
            title: step.title.clone(),
            notes,
            seconds: step.seconds,
            cue: lesson_state.at.remark.as_deref().map(scenario_text).unwrap_or_default().into(),
            next: lesson.steps.get(at + 1).map(|next| next.title.clone()).unwrap_or_default(),
            playing: page.is_playing(),
        }
    }

    /// Encodes the message.
    pub fn write(&self) -> String {
        // Strings, integers and booleans always serialize.
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Decodes a message, or returns `None` if it is of another kind.
    pub fn read(text: &str) -> Option<SpeakerNotes> {
        serde_json::from_str(text).ok()
    }
}

impl PresenterMsg {
    const ALL: [(PresenterMsg, &str); 4] = [
        (PresenterMsg::Tell, "tell"),
        (PresenterMsg::Next, "next"),
        (PresenterMsg::Back, "back"),
        (PresenterMsg::PlayOrPause, "play"),
    ];

    /// Encodes the message.
    pub fn word(self) -> &'static str {
        PresenterMsg::ALL.iter().find(|(request, _)| *request == self).map_or("", |(_, word)| word)
    }

    /// Decodes a message, or returns `None` if it is of another kind.
    pub fn read(word: &str) -> Option<PresenterMsg> {
        PresenterMsg::ALL.iter().find(|(_, name)| *name == word).map(|(request, _)| *request)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn presenter_messages_round_trip() {
        let speaker_notes = SpeakerNotes {
            lesson: "A \"b\"".into(),
            step: 2,
            notes: "<p>c</p>".into(),
            seconds: 90,
            ..SpeakerNotes::default()
        };
        assert_eq!(SpeakerNotes::read(&speaker_notes.write()), Some(speaker_notes));
        for (request, word) in PresenterMsg::ALL {
            assert_eq!(PresenterMsg::read(word), Some(request));
            assert_eq!(request.word(), word);
        }
        for other in ["", "{}", "next ", "[1]"] {
            assert_eq!((SpeakerNotes::read(other), PresenterMsg::read(other)), (None, None), "{other}");
        }
    }
}
