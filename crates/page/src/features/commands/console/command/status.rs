//! Answers `status`, and etcdctl's `member list` and `endpoint status`, with a table of the members.

use crate::facts::{self, log_of};
use crate::features::commands::console::line::CommandReply;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::layout::Section;
use crate::sim::cluster::Cluster;
use crate::timeline::Timeline;
use crate::words;
use crate::words::language::phrase;

/// Stands for a value that a crashed server has lost.
const LOST: &str = "–";

/// Returns whether a line asks for the status. Options, such as `-w table`, make no difference.
pub(super) fn is_question(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    let words: Vec<&str> = text.split_whitespace().take_while(|word| !word.starts_with(['-', '#'])).collect();
    !text.contains(';') && matches!(words[..], ["status"] | ["member", "list"] | ["endpoint", "status"])
}

/// Returns the answer, and opens the transcript, because the field has no room for a table.
pub(super) fn answer(timeline: &Timeline, role: &Role, cx: &mut Context) -> CommandReply {
    if role.is_asking() {
        return CommandReply::Remark(phrase!("inside.all.hidden").to_string());
    }
    cx.screen.open_section(Section::Transcript);
    let rows = list_rows(&timeline.player().checked().cluster);
    let text = read_aloud(&rows);
    CommandReply::Table(rows, text)
}

/// Returns the headings, and a row for each member.
fn list_rows(cluster: &Cluster) -> Vec<Vec<String>> {
    let headings = [
        phrase!("console.status.server"),
        phrase!("inside.all.role"),
        phrase!("inside.term"),
        phrase!("inside.all.last"),
        phrase!("inside.commit"),
        phrase!("inside.all.applied"),
    ];
    let mut rows = vec![Vec::from(headings.map(|heading| heading.to_string()))];
    for (id, machine) in cluster.machines.iter().filter(|(id, _)| !facts::is_removed(cluster, **id)) {
        let host = machine.host.as_ref();
        rows.push(vec![
            id.to_string(),
            words::name_state(words::role(machine)).into(),
            host.map_or(machine.disk.durable.current_term, |it| it.server.current_term).to_string(),
            log_of(machine).last_index().to_string(),
            host.map_or(LOST.into(), |it| it.server.commit_index.to_string()),
            host.map_or(LOST.into(), |it| it.store.applied().to_string()),
        ]);
    }
    rows
}

/// Returns the table as text, with a line for each member: `S1 leader, term 1, …`.
fn read_aloud(table: &[Vec<String>]) -> String {
    let mut lines = Vec::new();
    for row in &table[1..] {
        let mut line = row[..2].join(" ");
        for (heading, value) in table[0].iter().zip(row).skip(2) {
            line += &format!(", {heading} {value}");
        }
        lines.push(line);
    }
    lines.join("\n")
}
