//! Converts scripts that earlier releases stored, so that they play as they did.
//!
//! Up to core 4, some lines meant something else. The conversion spells out what they meant:
//!
//! | stored | old meaning | converted |
//! |---|---|---|
//! | `partition S1` | Each unnamed server is alone | `partition S1 \| S2 \| S3` |
//! | no `set expiry=…` | Keys expire only at the next entry | `set expiry=off` in the set-up |
//! | `MULTI CAS … EXEC` | A `CAS` that doesn't hold undoes nothing | `MULTI UNGUARDED CAS … EXEC` |
//! | A line that is refused today, such as `CAS k a nil` | Its only reading then | `CAS k a "nil"` |
//!
//! The parser does the last two when it reads with [`Meanings::Old`]. The first two depend on other lines, and are done here.
//!
//! A converted script means the same under both [`Meanings`], so converting it again changes nothing. Text that people
//! write is never converted.

use std::collections::BTreeSet;

use super::file::Source;
use super::line::Line;
use super::meanings::Meanings;
use super::names::Names;
use super::parse::{parse_lines, parse_lines_in};
use super::readings::{Source as LineSource, parse_checked};
use crate::raft::ServerId;
use crate::sim::partition::list_unnamed;
use crate::sim::real::RealEvent;
use crate::sim::settings::Setting;
use crate::sim::statement::{Setup, Statement};
use crate::store::Command;

/// The line that gives a set-up its old meaning.
pub const EXPIRY_OFF: &str = "set expiry=off";

/// Converts the lines of one run, in their order. It keeps track of the servers, which a `partition` needs.
#[derive(Clone, Debug)]
pub struct Conversion {
    /// The servers of the set-up.
    first: BTreeSet<ServerId>,
    /// Whether those come from `saved` lines.
    is_real: bool,
    /// The servers that lines have asked to add, oldest first, each with the number of that line.
    added: Vec<(ServerId, usize)>,
    line_count: usize,
}

impl Default for Conversion {
    fn default() -> Conversion {
        let first = Names::of_cluster(Setup::default().servers).servers;
        Conversion { first, is_real: false, added: Vec::new(), line_count: 0 }
    }
}

impl Conversion {
    /// Converts the next line of the run, which was parsed with the old meanings.
    pub fn convert_line(&mut self, line: &mut Line) {
        self.learn_servers(line);
        if let Some(Statement::Partition(groups)) = find_statement(line) {
            let servers = self.first.iter().copied().chain(self.added.iter().map(|(id, _)| *id));
            let mut unnamed = list_unnamed(groups, servers);
            // A single unnamed server is alone in either meaning. So the newest server can stay unnamed, which is safer:
            // it doesn't exist if its `add` is refused.
            if unnamed.len() == 1 || unnamed.last().is_some_and(|id| !self.first.contains(id)) {
                unnamed.pop();
            }
            groups.extend(unnamed.into_iter().map(|id| vec![id]));
        }
    }

    /// Converts the next lines of the run as text, and keeps those that need no change. The caller adds [`EXPIRY_OFF`].
    pub fn convert_text(&mut self, script: &str) -> String {
        let mut converted = String::new();
        for text in script.lines() {
            let mut lines = parse_lines_in(text, Meanings::Old).unwrap_or_default();
            lines.iter_mut().for_each(|line| self.convert_line(line));
            if parse_checked(text, LineSource::Script).unwrap_or_default() == lines {
                converted.extend([text, "\n"]);
            } else {
                converted.extend(lines.iter().map(|line| format!("{line}\n")));
            }
        }
        converted
    }

    fn learn_servers(&mut self, line: &Line) {
        if line.expects_refusal() {
            self.added.retain(|(_, number)| *number != self.line_count);
        }
        self.line_count += 1;
        if let Line::Cluster(size) = line {
            self.first = Names::of_cluster(*size).servers;
        } else if let Line::Saved(saved) = line {
            // The numbers of real servers may have gaps.
            if !std::mem::replace(&mut self.is_real, true) {
                self.first.clear();
            }
            self.first.insert(saved.server);
        }
        let mut created = Names::default();
        created.learn(line);
        for id in created.servers {
            if !self.first.contains(&id) && self.added.iter().all(|(other, _)| *other != id) {
                self.added.push((id, self.line_count));
            }
        }
    }
}

/// Converts a whole script that was parsed with the old meanings.
///
/// Expiry is switched off only if the run could tell, so that keys expire in most runs that somebody continues.
pub(super) fn convert_script(sources: &mut Vec<Source>) {
    let mut conversion = Conversion::default();
    let mut needs_expiry_off = None;
    for source in sources.iter_mut() {
        let Ok(line) = &mut source.line else { continue };
        conversion.convert_line(line);
        needs_expiry_off = needs_expiry_off.or_else(|| find_need_of_expiry_off(line));
        // The page parses the text again when it steps through a script.
        if !list_commands(line).is_empty() || matches!(find_statement(line), Some(Statement::Partition(_))) {
            source.text = line.to_string();
        }
    }
    if needs_expiry_off == Some(true) {
        let line = Ok(Line::Act(Statement::Set(vec![Setting::Expiry(false)])));
        sources.insert(0, Source { number: sources[0].number, text: EXPIRY_OFF.into(), line });
    }
}

/// Returns `Some(true)` if expiry could change a run from this line on, and `Some(false)` if the line itself sets expiry.
fn find_need_of_expiry_off(line: &mut Line) -> Option<bool> {
    match find_statement(line) {
        Some(Statement::Set(all)) => all.iter().any(|it| matches!(it, Setting::Expiry(_))).then_some(false),
        // A replay ignores the setting, but the simulator takes over the real servers' deadlines.
        Some(Statement::Real(event)) => (**event == RealEvent::Off).then_some(true),
        _ => list_commands(line)
            .iter()
            .any(|command| command.parts().iter().any(is_about_time))
            .then_some(true),
    }
}

fn is_about_time(command: &Command) -> bool {
    command.reads_time()
        || matches!(
            command,
            Command::Set { ttl: Some(_), .. } | Command::SetIf { ttl: Some(_), .. } | Command::Expire { .. }
        )
}

fn find_statement(line: &mut Line) -> Option<&mut Statement> {
    match line {
        Line::Act(statement) => Some(statement),
        Line::At { line: Some(inner), .. } => find_statement(inner),
        _ => None,
    }
}

/// Returns the store commands in a line.
fn list_commands(line: &mut Line) -> Vec<&mut Command> {
    if let Line::Given(given) = line {
        return given.log.iter_mut().filter_map(|entries| entries.command.as_mut()).collect();
    }
    match find_statement(line) {
        Some(Statement::Ask { operation, .. }) => vec![&mut operation.command],
        Some(Statement::Real(event)) => match &mut **event {
            RealEvent::Request { operation, .. } => vec![&mut operation.command],
            _ => Vec::new(),
        },
        _ => Vec::new(),
    }
}

/// Returns a converted script in the words of the release that stored it, which may know neither `expiry` nor
/// `UNGUARDED`.
pub(crate) fn restore_script(script: &str) -> String {
    let mut restored = String::new();
    for text in script.lines() {
        let Some(mut line) = parse_lines(text).unwrap_or_default().pop() else { continue };
        if let Line::Act(Statement::Set(settings)) = &mut line {
            settings.retain(|setting| *setting != Setting::Expiry(false));
            if settings.is_empty() {
                continue;
            }
        }
        for command in list_commands(&mut line) {
            if let Command::Multi { is_guarded, .. } = command {
                *is_guarded = true;
            }
        }
        restored += &format!("{line}\n");
    }
    restored
}

#[cfg(test)]
mod tests;
