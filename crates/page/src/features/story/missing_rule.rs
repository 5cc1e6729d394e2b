//! Writes the story of a run that goes wrong without one of Figure 2's rules.

use crate::features::story::failure::{by_hand, write_story};
use crate::raft::rules::Rule;
use crate::recording::Recording;
use crate::words::language::{Phrase, phrase};

/// Adds captions to a script that switches the rule off. Returns the script as it is if it has no story.
pub(crate) fn add_captions(rule: Rule, script: String) -> String {
    let story = match describe_stall(rule) {
        Some(cause) => write_stall(&script, rule, cause),
        None => by_hand::record(&script).and_then(|run| write_story(&run, rule)),
    };
    story.unwrap_or(script)
}

/// Returns the story of a script that is stuck from its first `run` on.
fn write_stall(script: &str, rule: Rule, cause: Phrase) -> Option<String> {
    let (setup, _) = script.split_once("\nrun ")?;
    let [cause, end] = [cause, phrase!("figure_2.stall.end")].map(|it| it.to_string().replace('"', "'"));
    // Without backing up, each heartbeat begins another endless exchange, and their messages would pile up.
    let span = if rule == Rule::BackUpNextIndex { "100ms" } else { "1s" };
    let captioned = format!("{setup}\nnote \"{cause}\"\nrun {span}\nnote \"{end}\"\n");
    // As a recording it opens with its captions. A plain script would be stepped through line by line.
    let (recording, until) = Recording::of_text(&captioned).ok()?;
    Some(recording.to_script(until))
}

/// Says why a rule's script gets stuck; `None` for the rules that protect safety.
fn describe_stall(rule: Rule) -> Option<Phrase> {
    Some(match rule {
        Rule::ResetTimerWhenDue => phrase!("figure_2.stall.timer"),
        Rule::RandomTimeout => phrase!("figure_2.stall.random"),
        Rule::CandidateYields => phrase!("figure_2.stall.yield"),
        Rule::BackUpNextIndex => phrase!("figure_2.stall.next"),
        Rule::MatchNeverGoesBack => phrase!("figure_2.stall.match"),
        _ => return None,
    })
}
