//! The tool *Rules*: the search for a run that fails without a rule.

pub mod state;
pub mod worker;

use crate::features::rules::state::{SearchAction, SearchState, SearchStatus};
use crate::features::rules::worker::SearchRequest;
use crate::model::msg::Effect;
use crate::raft::rules::Rule;

impl SearchState {
    /// Applies an action, and returns what the worker has to do.
    pub(crate) fn update(&mut self, action: SearchAction) -> Option<Effect> {
        match action {
            SearchAction::Filter(text) => self.filter = text,
            SearchAction::Servers(servers) => self.servers = servers,
            SearchAction::Events(events) => self.events = events,
            SearchAction::Runs(runs) => self.runs = runs,
            SearchAction::Begin(rule) => return Some(Effect::Search(self.begin(rule))),
            SearchAction::Cancel => {
                if let Some((rule, SearchStatus::Tries { runs, .. })) = self.latest {
                    self.latest = Some((rule, SearchStatus::Cancelled(runs)));
                }
                return Some(Effect::EndSearch);
            }
            SearchAction::Take => return self.keep_best().then_some(Effect::EndSearch),
        }
        None
    }

    fn begin(&mut self, rule: Rule) -> SearchRequest {
        self.searches += 1;
        self.latest = Some((rule, SearchStatus::Tries { runs: 0, best: None }));
        SearchRequest {
            rule,
            servers: u16::try_from(self.servers).ok().filter(|servers| *servers > 0),
            actions: self.events as usize,
            budget: self.runs,
            seed: self.searches,
        }
    }
}
