//! How a learner acts in a task: which statements they may use, and which client sends their commands.

use serde::{Deserialize, Serialize};

use super::breach::Breach;
use super::challenge::{schedules_any, starts_with_words, statement_text};
use crate::script::{self, Line, parse_line};
use crate::sim::cluster::Cluster;
use crate::sim::statement::{ClientId, Operation, Statement};
use crate::store::Command;
use crate::story::{Action, Offer, idle_client};

/// The statements that a task's text allows, each by its first words. `command` stands for all store commands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Means {
    /// The only ones that are allowed; empty if all are.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) only: Vec<String>,
    /// The forbidden ones.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) without: Vec<String>,
}

impl Means {
    /// Returns the first words of the only statements that are allowed; empty if all are.
    pub fn list_only(&self) -> &[String] {
        &self.only
    }

    /// Checks that a statement is allowed. Each setting of a `set` counts by itself.
    pub fn check_allowed(&self, statement: &Statement) -> Result<(), Breach> {
        let texts = match statement {
            Statement::Note(_) => Vec::new(),
            Statement::Set(settings) => {
                settings.iter().map(|it| format!("set {it}").replace('=', " ")).collect()
            }
            other => vec![statement_text(other)],
        };
        let is_among = |list: &[String], text: &str| list.iter().any(|words| starts_with_words(text, words));
        let is_allowed = |text: &String| {
            (self.only.is_empty() || is_among(&self.only, text)) && !is_among(&self.without, text)
        };
        // A real server's statement can do what a forbidden one does, under another name.
        let evades_limits = matches!(statement, Statement::Real(_)) && !self.without.is_empty();
        if texts.iter().all(is_allowed) && !evades_limits && !schedules_any(statement, &self.without) {
            return Ok(());
        }
        Err(Breach::ForbiddenByTask(statement.clone().into()))
    }
}

/// Returns the lines of a script that can be read. A line such as `kill S1, S2` is split into its statements.
pub fn parse_lines(text: &str) -> impl Iterator<Item = Line> {
    text.lines().flat_map(|line| script::parse_lines(line).unwrap_or_default())
}

/// Returns a solution as a learner sees it, without the author's `expect` lines.
pub fn strip_expectations(solution: &str) -> String {
    let is_shown = |line: &&str| !matches!(parse_line(line.trim_end()), Ok(Some(Line::Expect(_))));
    solution.split_inclusive('\n').filter(is_shown).collect()
}

fn requests(solution: &str) -> impl Iterator<Item = (ClientId, Operation)> {
    parse_lines(solution).filter_map(|line| match line {
        Line::Act(Statement::Ask { client, operation }) => Some((client, operation)),
        _ => None,
    })
}

/// Returns the client that sends a command without a client: the one that the solution uses. If it uses several, it is
/// the first that isn't waiting for an answer.
pub fn default_client(solution: &str, cluster: &Cluster) -> ClientId {
    let mut clients = requests(solution).map(|(client, _)| client);
    let first = clients.next().unwrap_or(ClientId(1));
    if clients.all(|other| other == first) { first } else { idle_client(cluster) }
}

/// Addresses a command that names no client as the solution does. In a challenge, the server is left to the learner.
pub fn address(statement: &mut Statement, solution: &str, is_challenge: bool, cluster: &Cluster) {
    let Statement::Ask { client, operation } = statement else { return };
    *client = default_client(solution, cluster);
    if !is_challenge {
        operation.at = operation.at.or_else(|| requests(solution).find(|(asker, _)| asker == client)?.1.at);
    }
}

/// Returns the write that a task is about; `None` unless its solution has exactly one `SET`.
pub fn only_write(solution: &str) -> Option<(ClientId, Operation)> {
    let mut writes =
        requests(solution).filter(|(_, operation)| matches!(operation.command, Command::Set { .. }));
    writes.next().filter(|_| writes.next().is_none())
}

/// Returns whether a task shows *Write*, *Crash* and *Split*, which it does if its solution uses one of them.
pub fn needs_action_buttons(solution: &str) -> bool {
    parse_lines(solution).any(|line| match line {
        Line::Act(Statement::Ask { operation, .. }) => matches!(operation.command, Command::Set { .. }),
        other => matches!(other, Line::Act(Statement::Kill(_) | Statement::Partition(_))),
    })
}

/// Makes the Write button send the task's write, and returns its command; `None` if the offer stays as it is. In a
/// challenge, who sends it where is left to the learner.
pub fn fit_write(offer: &mut Offer, solution: &str, is_challenge: bool) -> Option<Command> {
    let (Action::Write, [Statement::Ask { client, operation }]) = (offer.action, &mut offer.statements[..])
    else {
        return None;
    };
    let (writer, write) = only_write(solution)?;
    operation.command = write.command.clone();
    if !is_challenge {
        (*client, operation.at) = (writer, write.at);
    }
    Some(write.command)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_fault_that_comes_and_goes_is_no_way_round_a_limit() {
        let allows = |without: &str, line: &str| {
            let Ok(Some(Line::Act(statement))) = parse_line(line) else { panic!("{line}") };
            Means { without: vec![without.into()], ..Means::default() }.check_allowed(&statement).is_ok()
        };
        assert!(!allows("kill S2", "rolling-restart") && !allows("kill", "random-faults"));
        assert!(!allows("transfer", "rolling-restart handover") && allows("transfer", "rolling-restart"));
        assert!(!allows("cut", "flap S1 - S2") && allows("kill", "random-faults split"));
        assert!(!allows("set heartbeat", "like etcd"));
    }

    #[test]
    fn each_statement_on_a_solutions_line_counts() {
        assert!(needs_action_buttons("kill S1, S2") && !needs_action_buttons("timeout S1; heal"));
        assert_eq!(only_write("heal; c2: SET x 1").map(|(client, _)| client), Some(ClientId(2)));
    }

    #[test]
    fn a_real_servers_statement_is_no_way_round_a_limit() {
        let Ok(Some(Line::Act(statement))) = parse_line("real propose S1 ggI") else { panic!() };
        let limited = Means { without: vec!["command".into()], ..Means::default() };
        assert!(limited.check_allowed(&statement).is_err());
        assert_eq!(Means::default().check_allowed(&statement), Ok(()));
    }
}
