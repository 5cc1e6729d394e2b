//! What the page knows of the world outside: the storage, workers and real servers.

use std::rc::Rc;

use crate::features::lessons::drafts::LessonPreview;
use crate::features::real_servers::state::Live;
use crate::features::rules::state::SearchState;
use crate::features::runs::pending::Pending;
use crate::model::screen::LanguageChoice;
use crate::recording::Bound;

#[derive(Clone)]
pub struct Services {
    /// The search for a run that breaks a rule.
    pub search: Rc<SearchState>,
    /// The real cluster; `None` unless the page watches one.
    pub live: Option<Box<Live>>,
    /// Draft lessons that are previewed instead of the course.
    pub drafts: Option<Rc<LessonPreview>>,
    /// What has yet to reach the storage.
    pub pending: Pending,
    /// The site's languages; empty until the palette has been opened.
    pub languages: Vec<LanguageChoice>,
    /// Returns the page's time in milliseconds, to limit the work in one frame. It is constant in tests.
    pub stopwatch: fn() -> f64,
    /// The memory that a run may use; `None` for no limit.
    pub memory_limit: Option<Bound>,
    /// Whether the page runs from a saved file, which has no site around it.
    pub is_one_file: bool,
}

impl Default for Services {
    fn default() -> Services {
        Services {
            search: Rc::default(),
            live: None,
            drafts: None,
            pending: Default::default(),
            languages: Vec::new(),
            stopwatch: || 0.0,
            memory_limit: None,
            is_one_file: false,
        }
    }
}
