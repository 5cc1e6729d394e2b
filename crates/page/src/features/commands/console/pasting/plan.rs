//! Decides what becomes of each line of a paste before any is run: it is run, answered by the page, or wrong.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::rc::Rc;

use crate::facts;
use crate::features::commands::console::command::{self, page_commands};
use crate::features::commands::console::mistakes;
use crate::features::commands::state::{Mistake, PlannedLine, RunnableLines};
use crate::model::run::Run;
use crate::raft::ServerId;
use crate::script::Line;
use crate::script::parse::{parse_line, parse_lines};
use crate::script::paste::{
    self, MAX_PROBLEMS, Paste, PastedLine, Problem, WantedServer, context, greetings,
};
use crate::sim::cluster::Cluster;
use crate::sim::statement::Statement;
use crate::store::{Bytes, Command};
use crate::words::language::phrase;

/// The lines of a paste, each list in the order of the text.
pub(super) struct Plan {
    pub lines: Vec<PlannedLine>,
    pub problems: Vec<Problem>,
    /// The number of the first line that depends on a wrong one; `None` if none does.
    kept_from: Option<usize>,
}

impl Plan {
    /// Checks that the lines of `text` parse, and names the keys for each line that reads or deletes them by a prefix.
    pub fn of(run: &Run, text: &str, Paste { lines, problems, .. }: Paste) -> Plan {
        let mut plan = Plan { lines: Vec::new(), problems: Vec::new(), kept_from: None };
        for line in lines {
            let note =
                greetings::answer(&line.text).filter(|_| is_greeting(&line)).map(|answer| answer.to_string());
            match check_syntax(&run.timeline.frame().cluster, &line) {
                Err(problem) if note.is_none() => plan.problems.push(problem),
                Ok(()) | Err(_) => plan.lines.push(PlannedLine {
                    number: line.number,
                    part: line.part,
                    text: line.text,
                    note,
                }),
            }
            if plan.problems.len() >= MAX_PROBLEMS {
                break;
            }
        }
        let is_complete = problems.len() < MAX_PROBLEMS;
        let mut unused = run.commands.unused_server(&run.timeline.frame().cluster);
        for mut problem in problems {
            match problem.wanted_server {
                Some(WantedServer::Answering) => {
                    problem.name_server(choose_reader(&run.timeline.frame().cluster))
                }
                Some(WantedServer::New) => {
                    problem.name_server(unused);
                    unused.0 += 1;
                }
                None => {}
            }
            if let Some(keys) = problem.read_prefix().and_then(|it| plan.list_keys(run, &it, &problem)) {
                problem.name_keys(keys);
            }
            let prefix = problem.deleted_prefix.as_ref().filter(|_| is_complete);
            match prefix.and_then(|prefix| plan.list_keys(run, prefix, &problem)) {
                Some(keys) if keys.is_empty() => {
                    let row = text.lines().nth(problem.number - 1).unwrap_or_default();
                    let note = Some(phrase!("paste.skipped.flush").to_string());
                    plan.lines.push(PlannedLine {
                        number: problem.number,
                        part: problem.part,
                        text: row.trim().into(),
                        note,
                    });
                    continue;
                }
                Some(keys) => problem.offers = vec![Command::Del { keys }.to_string()],
                None => {}
            }
            plan.problems.push(problem);
        }
        plan.lines.sort_by_key(|line| (line.number, line.part));
        plan.problems.sort_by_key(|problem| (problem.number, problem.part));
        plan.kept_from = context::find_first_dependent_line(text, &plan.problems);
        // After `SELECT 1`, a `DEL` of this store's keys isn't what a flush means.
        if let Some(first_kept) = plan.kept_from.filter(|_| plan.problems.len() < MAX_PROBLEMS) {
            plan.problems.retain(|problem| problem.deleted_prefix.is_none() || problem.number < first_kept);
        }
        plan
    }

    /// Returns the keys with this prefix that may exist when the line of `problem` runs. Returns `None` if no running
    /// server has the latest data.
    fn list_keys(&self, run: &Run, prefix: &[u8], problem: &Problem) -> Option<Vec<Bytes>> {
        let cluster = &run.timeline.frame().cluster;
        let stores = cluster.machines.values().filter_map(|machine| Some(&machine.host.as_ref()?.store));
        let store =
            stores.max_by_key(|it| it.applied()).filter(|it| it.applied() >= cluster.highest_applied().0)?;
        let mut keys: BTreeSet<Bytes> =
            store.records_with_prefix(prefix).map(|(key, _)| key.to_vec()).collect();
        let mut add_written = |command: &Command| {
            let written =
                command.keys().into_iter().filter(|key| !command.reads_only() && key.starts_with(prefix));
            keys.extend(written.cloned());
        };
        for client in cluster.clients.values() {
            client.open.iter().for_each(|call| add_written(&call.operation.command));
            let undecided = client.closed.iter().filter(|call| call.is_unknown() && call.fate.is_none());
            undecided.for_each(|call| add_written(&call.operation.command));
            client.waiting.iter().for_each(|operation| add_written(&operation.command));
        }
        let earlier =
            self.lines.iter().filter(|line| (line.number, line.part) < (problem.number, problem.part));
        let earlier = earlier.filter_map(|line| match parse_line(&line.text) {
            Ok(Some(Line::Act(statement))) => Some(statement),
            _ => None,
        });
        for statement in run.commands.queue.statements().cloned().chain(earlier) {
            if let Statement::Ask { operation, .. } = statement {
                add_written(&operation.command);
            }
        }
        Some(keys.into_iter().collect())
    }

    /// Returns all lines, with the page's suggestion in place of each wrong one; `None` unless each has exactly one.
    pub(crate) fn with_suggestions(&self, run: &Run, text: &str) -> Option<Vec<PlannedLine>> {
        let has_one = |problem: &Problem| problem.offers.len() == 1 && !problem.has_no_end;
        if self.problems.len() >= MAX_PROBLEMS || !self.problems.iter().all(has_one) {
            return None;
        }
        if self.kept_from.is_none() && self.problems.iter().all(|problem| problem.transaction_start.is_none())
        {
            let suggested = self.problems.iter().map(|Problem { number, part, offers, .. }| PlannedLine {
                number: *number,
                part: *part,
                text: offers[0].clone(),
                note: None,
            });
            let mut lines = Vec::from_iter(self.lines.iter().cloned().chain(suggested));
            lines.sort_by_key(|line| (line.number, line.part));
            return Some(lines);
        }
        // Other lines get their meaning from the wrong ones, so the corrected text must be read again.
        let mut rows: Vec<String> = text.lines().map(String::from).collect();
        for problem in &self.problems {
            let row = rows.get_mut(problem.number - 1).filter(|row| !row.contains(';'))?;
            *row = paste::replace_command(row, &problem.offers[0]);
        }
        let corrected = rows.join("\n");
        let plan = Plan::of(run, &corrected, paste::read_all(&corrected));
        plan.problems.is_empty().then_some(plan.lines)
    }

    /// Returns the label and the lines of the button that runs what can be run; `None` if that is nothing, or if the text
    /// wasn't read to its end.
    pub(crate) fn into_offer(self) -> Option<(String, Rc<RunnableLines>)> {
        let Plan { mut lines, mut problems, kept_from } = self;
        if problems.len() >= MAX_PROBLEMS || problems.iter().any(|problem| problem.has_no_end) {
            return None;
        }
        if let Some(first_kept) = kept_from {
            lines.retain(|line| line.number < first_kept);
            problems.retain(|problem| problem.number < first_kept);
        }
        let replace = |problem: &Problem| {
            let text = problem.offers.first().filter(|_| problem.deleted_prefix.is_some())?.clone();
            Some(PlannedLine { number: problem.number, part: problem.part, text, note: None })
        };
        let deletions: Vec<PlannedLine> = problems.iter().filter_map(replace).collect();
        let label = match (kept_from, deletions.len()) {
            (Some(number), 0) => phrase!("paste.run_before", n = number),
            (Some(number), _) => phrase!("paste.run_before_with_del", n = number),
            (None, 0) => phrase!("paste.run_rest"),
            (None, count) if count == problems.len() => phrase!("paste.run_with_del"),
            (None, _) => phrase!("paste.run_rest_with_del"),
        };
        lines.extend(deletions);
        lines.sort_by_key(|line| (line.number, line.part));
        lines
            .iter()
            .any(|line| line.note.is_none())
            .then(|| (label.to_string(), Rc::new(RunnableLines { lines, kept_from })))
    }
}

/// Returns a member that can answer a local read. Of those that have applied the most, it prefers a follower.
fn choose_reader(cluster: &Cluster) -> ServerId {
    let is_able = |id: ServerId| cluster.machines[&id].is_responsive() && !facts::is_removed(cluster, id);
    let hosts =
        cluster.machines.values().flat_map(|machine| &machine.host).filter(|it| is_able(it.server.id));
    let best = hosts.min_by_key(|host| (Reverse(host.store.applied()), host.server.is_leader()));
    best.map_or(ServerId(1), |host| host.server.id)
}

pub(super) fn is_greeting(line: &PastedLine) -> bool {
    greetings::answer(&line.text).is_some() && page_commands::check(&line.text).is_none()
}

fn check_syntax(cluster: &Cluster, PastedLine { number, part, text }: &PastedLine) -> Result<(), Problem> {
    let text = command::without_slash(text);
    let mistake = match page_commands::check(text) {
        Some(checked) => checked.err().map(|usage| Mistake::new(None, usage.into())),
        None => parse_lines(text).err().map(|it| mistakes::of_syntax(cluster, text, &it)),
    };
    let Some(Mistake { offer, reason, .. }) = mistake else { return Ok(()) };
    Err(Problem { number: *number, part: *part, reason, offers: Vec::from_iter(offer), ..Problem::default() })
}
