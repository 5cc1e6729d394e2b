//! Decides what the picture stresses.

use std::rc::Rc;

use super::pointing;
use crate::base::emphasis::Emphasis;
use crate::features::lessons;
use crate::features::slide::{self, SlideSubject};
use crate::model::page::{Page, RunPage};
use crate::story::pointing::Pointing;

impl Emphasis {
    pub fn of(page: &RunPage) -> Emphasis {
        let pointing = Rc::new(pointing::of(page));
        let subject = slide::is_open(page).then(|| SlideSubject::choose(page, &pointing));
        Emphasis::with_subject(pointing, subject)
    }

    fn with_subject(pointing: Rc<Pointing>, subject: Option<SlideSubject>) -> Emphasis {
        Emphasis {
            pointing,
            is_slide: subject.is_some(),
            shows_ring: subject.is_none_or(SlideSubject::has_ring),
            shows_logs: subject.is_none_or(SlideSubject::has_logs),
        }
    }
}

/// Returns the subject and the emphasis of a slide in a handout or an animation. Such a slide has the cluster in place of a
/// close-up or the History.
pub(crate) fn of_saved_slide(page: &RunPage) -> (SlideSubject, Emphasis) {
    let pointing = Rc::new(pointing::of(page));
    let subject = if lessons::subject::of(page).has_chart {
        SlideSubject::OverTime
    } else {
        slide::choose_parts(page, &pointing)
    };
    (subject, Emphasis::with_subject(pointing, Some(subject)))
}

/// Returns what gets the slide's room; `None` unless the page is a slide.
pub fn find_slide_subject(page: &Page) -> Option<SlideSubject> {
    slide::is_open(page).then(|| match page.with_run() {
        Some(page) => SlideSubject::choose(&page, &pointing::of(&page)),
        None => SlideSubject::Case,
    })
}
