//! Applies and saves the theme, the shortcuts, the choice of words and the size of the text.

use crate::model::msg::Effect;
use crate::model::screen::{Preferences, TextSize, Theme};
use crate::model::surface::Surface;
use crate::model::visitor::Visitor;
use crate::timeline::Timeline;
use crate::words::language::current;

pub(crate) fn apply(visitor: &mut Visitor, preferences: Preferences, effects: &mut Vec<Effect>) {
    visitor.preferences = preferences;
    effects.extend([Effect::Paint, Effect::SavePreferences]);
}

/// Makes a light page dark, and a dark one light.
pub(crate) fn change_theme(visitor: &mut Visitor, surface: &Surface, effects: &mut Vec<Effect>) {
    let preferences = visitor.preferences;
    let theme = if surface.is_dark(preferences.theme) { Theme::Light } else { Theme::Dark };
    apply(visitor, Preferences { theme, ..preferences }, effects);
}

/// Sets the size of the presenter view's text. Does nothing in other views, where the change wouldn't show.
pub(crate) fn set_text_size(
    visitor: &mut Visitor,
    surface: &Surface,
    size: TextSize,
    effects: &mut Vec<Effect>,
) {
    if surface.has_large_type() {
        visitor.text_size = size;
        effects.extend([Effect::Paint, Effect::SavePreferences]);
    }
}

/// Selects the wording for everything that is drawn next, and rewords the caption if the wording has changed.
pub(crate) fn select_words(has_paper_words: bool, timeline: Option<&mut Timeline>) {
    if current::has_paper_words() != has_paper_words {
        current::select_paper_words(has_paper_words);
        timeline.into_iter().for_each(Timeline::rewrite_caption);
    }
}
