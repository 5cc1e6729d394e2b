//! A learner's drafts and solved rules, as lines of their progress:
//!
//! ```text
//! draft win 17 (votes%20%3E%202)
//! wrote win
//! ```
//!
//! A draft has the number of its edits. Of two drafts of a rule, the one with more edits stays. The brackets show that
//! the line is whole.

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::written_rule::Rule;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RuleDrafts([Draft; Rule::ALL.len()]);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct Draft {
    text: String,
    edits: u64,
    /// Whether some version of the learner's has agreed with Figure 2.
    is_solved: bool,
}

#[derive(Clone, Debug)]
pub enum RuleProgress {
    Draft(Rule, String),
    Solved(Rule),
}

impl RuleDrafts {
    pub fn text(&self, rule: Rule) -> &str {
        &self.0[rule as usize].text
    }

    pub fn is_solved(&self, rule: Rule) -> bool {
        self.0[rule as usize].is_solved
    }

    /// Returns the easiest rule that isn't solved, or else the first.
    pub fn find_next(&self) -> Rule {
        Rule::ALL.into_iter().find(|rule| !self.is_solved(*rule)).unwrap_or(Rule::ALL[0])
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.iter().all(|draft| draft.text.is_empty() && !draft.is_solved)
    }

    pub(crate) fn record(&mut self, progress: RuleProgress) {
        match progress {
            RuleProgress::Draft(rule, text) => {
                let draft = &mut self.0[rule as usize];
                draft.text = text;
                draft.edits = draft.edits.saturating_add(1);
            }
            RuleProgress::Solved(rule) => self.0[rule as usize].is_solved = true,
        }
    }

    pub(crate) fn write(&self) -> String {
        let mut lines = String::new();
        for (rule, Draft { text, edits, is_solved }) in Rule::ALL.into_iter().zip(&self.0) {
            if *edits > 0 {
                lines += &format!(
                    "draft {} {edits} ({})\n",
                    rule.id(),
                    utf8_percent_encode(text, NON_ALPHANUMERIC)
                );
            }
            if *is_solved {
                lines += &format!("wrote {}\n", rule.id());
            }
        }
        lines
    }

    /// Merges the words of one line. Returns `None` if the line can't be read.
    pub(crate) fn take(&mut self, words: &[&str]) -> Option<()> {
        match *words {
            ["draft", rule, edits, text] => {
                let draft = &mut self.0[Rule::named(rule)? as usize];
                let edits = edits.parse().ok()?;
                let text =
                    percent_decode_str(text.strip_prefix('(')?.strip_suffix(')')?).decode_utf8().ok()?;
                if edits > draft.edits {
                    draft.text = text.into();
                    draft.edits = edits;
                }
            }
            ["wrote", rule] => self.record(RuleProgress::Solved(Rule::named(rule)?)),
            _ => return None,
        }
        Some(())
    }
}
