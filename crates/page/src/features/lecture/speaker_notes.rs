//! What the notes window shows during a lecture.

use super::items;
use crate::features::lecture::plan;
use crate::features::lessons::presenter::SpeakerNotes;
use crate::features::pictures::escape_xml;
use crate::features::story::notes;
use crate::model::page::Page;
use crate::words::language::phrase;

impl SpeakerNotes {
    /// Returns the notes for the current step, or for the current item of a lecture.
    pub fn of(page: &Page) -> SpeakerNotes {
        let of_step = SpeakerNotes::of_step(page);
        let Some(position) = page.lecture_position() else { return of_step };
        let list = page.lecture_list();
        let item = &list[position];
        let name = match page.lecture.plan() {
            Some(minutes) => phrase!("desk.plan", n = u32::from(minutes)),
            None => phrase!("playlist.title"),
        };
        let cue = match page.comparison_shown() {
            Some(both) => both.told[0].clone(),
            None if page.with_run().is_some_and(|page| notes::are_told(&page)) => {
                page.run().and_then(|run| notes::slide(run).text).unwrap_or_default()
            }
            None => of_step.cue,
        };
        let note = if page.lecture.plan().is_some() { plan::cue(position) } else { &item.note };
        let paragraphs: Vec<_> =
            note.lines().map(|line| format!("<p>{}</p>", escape_xml(&line.replace('\t', " ")))).collect();
        SpeakerNotes {
            lesson: name.to_string(),
            step: position as u64 + 1,
            steps: list.len() as u64,
            title: if of_step.title.is_empty() { items::describe(page, item) } else { of_step.title },
            notes: paragraphs.concat() + &of_step.notes,
            seconds: of_step.seconds,
            cue,
            next: list[position + 1..]
                .iter()
                .find_map(|item| items::find_title(page, item))
                .unwrap_or_default(),
            playing: page.comparison_shown().map_or(page.is_playing(), |both| both.is_moving()),
        }
    }
}
