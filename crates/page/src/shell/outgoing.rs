//! What the browser has to do after a message, before it draws the page. All else is an [`Effect`](crate::model::msg::Effect).

use std::rc::Rc;

use crate::features::commands::transcript;
use crate::features::platform::report::Commit;
use crate::features::screen::preferences;
use crate::model::activity::HistoryChange;
use crate::model::page::ActivityRef;
use crate::model::run::Run;
use crate::shell::model::Model;
use crate::words::language::current::has_paper_words;

#[derive(Default)]
pub struct Outgoing {
    pub history_changes: Vec<HistoryChange>,
    /// The messages for the article around an embed.
    pub article_events: Vec<String>,
    /// What a learning platform should save.
    pub platform_commits: Vec<Commit>,
    /// The answers that a screen reader should speak.
    pub announcements: Vec<String>,
    /// Whether the page has just written its example, which a later visit must not do again.
    pub has_written_example: bool,
    /// The daily challenge, if it has just been chosen.
    pub daily_challenge: Option<String>,
}

impl Model {
    pub fn take_outgoing(&mut self) -> Outgoing {
        let mut outgoing = Outgoing {
            history_changes: self.visit.take_history_changes(),
            article_events: self.surface.article.take_messages(),
            platform_commits: self.visitor.platform.take_commits(&self.visitor.course),
            ..Outgoing::default()
        };
        if let Some(run) = self.place.activity.run_mut() {
            outgoing.announcements = run.commands.take_unspoken();
            outgoing.has_written_example = run.guide.take_written_example() && self.surface.uses_storage();
        }
        if self.visitor.course.review_state().is_daily_unsaved {
            outgoing.daily_challenge = Some(Rc::make_mut(&mut self.visitor.course).save_daily());
        }
        outgoing
    }

    /// Selects the paper's words or the everyday ones for all that is drawn next. While a lesson loads, its words aren't known.
    pub fn select_words(&mut self) {
        let page = self.page();
        if !matches!(page.activity, ActivityRef::Loading(_)) && page.has_paper_words() != has_paper_words() {
            preferences::select_words(
                self.page().has_paper_words(),
                self.place.activity.run_mut().map(Run::as_mut),
            );
            self.refresh_transcript();
        }
    }

    pub fn refresh_transcript(&mut self) {
        self.with_run(|run, role, cx| transcript::sync(run, role, cx, false));
    }
}
