//! What the notes window shows during a lecture.

use super::items;
use crate::activities::lesson::presenter::SpeakerNotes;
use crate::model::{Model, plan};
use crate::time::notes;
use crate::tools::picture::escape_xml;
use crate::words::language::phrase;

impl SpeakerNotes {
    /// Returns the notes for the current step, or for the current item of a lecture.
    #[inline(never)] // Keeps it out of the code that a first visit loads.
    pub fn of(model: &Model) -> SpeakerNotes {
        let of_step = SpeakerNotes::of_step(model);
        let Some(position) = model.lecture.position() else { return of_step };
        let list = model.lecture.list();
        let item = &list[position];
        let name = match model.lecture.plan() {
            Some(minutes) => phrase!("desk.plan", n = u32::from(minutes)),
            None => phrase!("playlist.title"),
        };
        let cue = match model.comparison_shown() {
            Some(both) => both.told[0].clone(),
            None if notes::are_told(model) => notes::slide(model).text.unwrap_or_default(),
            None => of_step.cue,
        };
        let note = if model.lecture.plan().is_some() { plan::cue(position) } else { &item.note };
        let paragraphs: Vec<_> =
            note.lines().map(|line| format!("<p>{}</p>", escape_xml(&line.replace('\t', " ")))).collect();
        SpeakerNotes {
            lesson: name.to_string(),
            step: position as u64 + 1,
            steps: list.len() as u64,
            title: if of_step.title.is_empty() { items::describe(model, item) } else { of_step.title },
            notes: paragraphs.concat() + &of_step.notes,
            seconds: of_step.seconds,
            cue,
            next: list[position + 1..]
                .iter()
                .find_map(|item| items::find_title(model, item))
                .unwrap_or_default(),
            playing: model.comparison_shown().map_or(model.run.playback.playing, |both| both.is_moving()),
        }
    }
}
