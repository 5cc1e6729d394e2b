//! Chooses what a screen reader announces: each new line once, in reading order, after it has stopped changing.

use crate::timeline::caption::to_sentence;
use crate::words::join_sentences;

/// The number of updates for which the data's verdict must stay the same. Most of its changes pass by themselves.
const MIN_VERDICT_UPDATES: u32 = 4;

/// A line on the screen. The same text about another subject is a new line.
#[derive(Clone, PartialEq)]
pub struct Line {
    /// What the line is about, such as the number of a case; empty if that never changes.
    pub subject: String,
    pub text: String,
}

impl From<&str> for Line {
    fn from(text: &str) -> Line {
        Line { subject: String::new(), text: text.into() }
    }
}

/// What was on the screen at the previous update.
#[derive(Default)]
pub struct Announcements {
    /// The lines, each with whether it was announced.
    lines: Vec<(Line, bool)>,
    /// The verdict, and the number of updates for which it has stayed.
    verdict: (String, u32),
    /// The verdict that last stayed long enough; `None` before the first, which is not news.
    settled_verdict: Option<String>,
}

impl Announcements {
    /// Takes the data's verdict on the screen. Returns it once, when it has lasted and differs from the last that did.
    pub fn update_verdict(&mut self, verdict: String) -> Option<String> {
        let age = if verdict == self.verdict.0 { self.verdict.1.saturating_add(1) } else { 0 };
        self.verdict = (verdict.clone(), age);
        let before =
            (age == MIN_VERDICT_UPDATES).then(|| self.settled_verdict.replace(verdict.clone()))??;
        to_sentence(&verdict).filter(|_| before != verdict)
    }

    /// Takes the lines on the screen, and returns those that are there for the second time as one text.
    pub fn update(&mut self, lines: Vec<Line>) -> String {
        let before = std::mem::take(&mut self.lines);
        let mut sentences = Vec::new();
        for line in lines {
            let known = before.iter().find(|(old, _)| *old == line);
            if matches!(known, Some((_, false))) {
                sentences.extend(line.text.lines().filter_map(to_sentence));
            }
            self.lines.push((line, known.is_some()));
        }
        sentences.dedup();
        join_sentences(sentences)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_sentences_have_no_space_between_them() {
        let (mut announcements, lines) =
            (Announcements::default(), vec![Line::from("健康"), "已保存。".into()]);
        announcements.update(lines.clone());
        assert_eq!(announcements.update(lines), "健康。已保存。");
    }

    #[test]
    fn a_verdict_is_announced_if_it_lasts_and_is_news() {
        let mut announcements = Announcements::default();
        let shown = [("agree", 9), ("behind", 3), ("agree", 9), ("behind", 9), ("agree", 9)];
        let shown = shown.into_iter().flat_map(|(verdict, updates)| vec![verdict.to_string(); updates]);
        let spoken: Vec<String> = shown.filter_map(|verdict| announcements.update_verdict(verdict)).collect();
        assert_eq!(spoken, ["behind.", "agree."]);
    }

    #[test]
    fn lines_are_announced_once_and_in_order_unless_they_are_fleeting() {
        let mut announcements = Announcements::default();
        let screens = [
            "✓ Solved||on S1|Why?",
            "✓ Solved||on S2|Why?",
            "saved|Why?",
            "saved|Why?",
            "",
            "saved",
            "saved",
        ];
        let spoken = screens.map(|screen| announcements.update(screen.split('|').map(Line::from).collect()));
        assert_eq!(spoken, ["", "Solved. Why?", "", "saved.", "", "", "saved."]);
    }
}
