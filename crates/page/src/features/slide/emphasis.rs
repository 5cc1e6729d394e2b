//! Decides what the picture stresses.

use std::rc::Rc;

use super::pointing;
use crate::base::emphasis::Emphasis;
use crate::features::slide::{self, SlideSubject};
use crate::model::page::{Page, RunPage};

impl Emphasis {
    pub fn of(page: &RunPage) -> Emphasis {
        let pointing = Rc::new(pointing::of(page));
        let subject = slide::is_open(page).then(|| SlideSubject::choose(page, &pointing));
        Emphasis {
            pointing,
            is_slide: subject.is_some(),
            shows_ring: subject.is_none_or(SlideSubject::has_ring),
            shows_logs: subject.is_none_or(SlideSubject::has_logs),
        }
    }
}

/// Returns what gets the slide's room; `None` unless the page is a slide.
pub fn find_slide_subject(page: &Page) -> Option<SlideSubject> {
    slide::is_open(page).then(|| match page.with_run() {
        Some(page) => SlideSubject::choose(&page, &pointing::of(&page)),
        None => SlideSubject::Case,
    })
}
