//! The value that a step has chosen to show beside each server, such as its commitIndex.

use crate::lesson::view::Reading;
use crate::raft::ServerId;
use crate::raft::note::Note;
use crate::sim::event::Event;
use crate::store::{Contents, Store, text};
use crate::ui::draw::geometry::text::break_in_two;
use crate::ui::draw::glyph::label::Line;
use crate::ui::state::model::page::RunPage;
use crate::words::language::{Phrase, phrase};

/// The maximum number of values in a row such as "11→10→9".
const MAX_NEXT_INDEXES: usize = 4;
const MAX_DATA_CHARS: usize = 12;

/// Returns the lines of each server's label. What sets a server apart is bold.
pub(crate) fn list(page: &RunPage) -> Vec<(ServerId, Vec<Line>)> {
    let step = page.lesson().filter(|lesson| lesson.is_staged()).and_then(|lesson| lesson.step());
    let Some(reading) = step.and_then(|step| step.view.as_ref()?.labels) else { return Vec::new() };
    let hosts =
        || page.run.timeline.frame().cluster.machines.values().filter_map(|machine| machine.host.as_ref());
    let highest_commit = hosts().map(|host| host.server.commit_index).max();
    let mut labels = Vec::new();
    for host in hosts() {
        let server = &host.server;
        let lines = match reading {
            Reading::CommitIndex => {
                let line =
                    if Some(server.commit_index) == highest_commit { Line::Strong } else { Line::Faint };
                vec![line(format!("commitIndex {}", server.commit_index))]
            }
            Reading::Data => vec![describe_data(&host.store)],
            Reading::Deleted => {
                describe_deletion(page.run.timeline.player().events(), server.id, server.is_leader())
            }
            Reading::NextIndex => describe_back_ups(page.run.timeline.player().events(), server.id),
        };
        if !lines.is_empty() {
            labels.push((server.id, lines));
        }
    }
    labels
}

/// Describes the store's first key.
fn describe_data(store: &Store) -> Line {
    let Some((key, record)) = store.records().next() else {
        return Line::Faint(phrase!("reading.no_data").to_string());
    };
    let data = match &record.value {
        Contents::String(value) => format!("{} = {}", text::word(key), text::word(value)),
        Contents::Hash(_) | Contents::Set(_) => text::word(key),
    };
    Line::Strong(phrase!("reading.data", data = text::cut(&data, MAX_DATA_CHARS)).to_string())
}

/// Describes a server's latest deletion. Only a leader says that there was none.
fn describe_deletion(events: &[Event], id: ServerId, is_leader: bool) -> Vec<Line> {
    // In a small ring, a label without a name may seem to be about a neighbour.
    let label = |words: Phrase| -> Vec<Line> {
        let text = format!("{id} {words}");
        break_in_two(&text).into_iter().map(|line| Line::Strong(line.into())).collect()
    };
    for (server, note) in events.iter().rev().flat_map(Event::notes) {
        if let Note::Deleted { from, to } = note
            && server == id
        {
            let entries = if from == to { format!("#{from}") } else { format!("#{from}–{to}") };
            return label(phrase!("reading.deleted", entries = entries));
        }
    }
    if is_leader { label(phrase!("reading.no_deletion")) } else { Vec::new() }
}

/// Describes the latest series of steps by which a leader has lowered its nextIndex for a follower.
fn describe_back_ups(events: &[Event], id: ServerId) -> Vec<Line> {
    let mut values: Vec<String> = Vec::new();
    for (_, note) in events.iter().flat_map(Event::notes) {
        if let Note::BackedUp { follower, from, to } = note
            && *follower == id
        {
            if values.last() != Some(&from.to_string()) {
                values = vec![from.to_string()];
            }
            values.push(to.to_string());
        }
    }
    if values.is_empty() {
        return Vec::new();
    }
    let latest = &values[values.len().saturating_sub(MAX_NEXT_INDEXES)..];
    vec![Line::Plain("nextIndex".into()), Line::Strong(latest.join("→"))]
}
