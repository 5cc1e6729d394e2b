//! Inspects a log entry: its payload, which servers have it, and whether that is enough to commit it.

use yew::prelude::*;

use crate::facts::{SavedEntries, has_applied};
use crate::raft::log::Entry;
use crate::raft::{Index, ServerId};
use crate::sim::cluster::Cluster;
use crate::ui::base::clock;
use crate::why::entry::{Copy, EntryStatus, entry_status};
use crate::words;
use crate::words::language::phrase;

/// Renders an entry, or returns `None` if the server's log does not have it.
pub fn view(cluster: &Cluster, server: ServerId, index: Index) -> Option<Html> {
    let entry = cluster.machines.get(&server)?.log().get(index)?;
    let standing = entry_status(cluster, server, index)?;
    let field = |(name, value): (String, String)| html! { <><dt key={name.clone()}>{ name }</dt><dd>{ value }</dd></> };
    let copies =
        standing.copies.iter().map(|(id, copy)| (id.to_string(), describe_copy(cluster, *id, index, *copy)));
    Some(html! {
        <div class="inspector">
            <h2>{ phrase!("copy.index", index = index).to_string() }{ " " }<span>{ phrase!("copy.log", s = server).to_string() }</span></h2>
            <p class="stands">{ describe_replication(&standing) }</p>
            <h3><span>{ phrase!("copy.entry").text() }</span></h3>
            <dl class="fields">{ for fields(cluster, server, index, entry).into_iter().map(field) }</dl>
            <h3><span>{ phrase!("copy.copies").text() }</span></h3>
            <dl class="fields">{ for copies.map(field) }</dl>
        </div>
    })
}

/// Returns a summary such as `Stored on S1 S3; 3 of 5 needed; from the leader's term`.
fn describe_replication(standing: &EntryStatus) -> String {
    let stored: Vec<String> = standing.stored.iter().map(ServerId::to_string).collect();
    let stored = if stored.is_empty() { phrase!("copy.nowhere").text().into() } else { stored.join(" ") };
    let term = match standing.leader {
        Some((_, term)) if term == standing.term => phrase!("copy.own_term").text().into(),
        Some((leader, term)) => {
            phrase!("copy.older_term", own = standing.term, s = leader, term = term).to_string()
        }
        None => phrase!("copy.no_leader").text().into(),
    };
    phrase!("copy.status", on = stored, n = standing.needed, all = standing.voters, term = term).to_string()
}

fn fields(cluster: &Cluster, server: ServerId, index: Index, entry: &Entry) -> Vec<(String, String)> {
    let machine = &cluster.machines[&server];
    let is_saved = SavedEntries::of(cluster).is_saved_in(machine.log(), index);
    // A crashed server has lost its commitIndex.
    let is_known = machine.host.as_ref().is_none_or(|host| index <= host.server.commit_index);
    let leaders_entry = cluster.leader().and_then(|id| cluster.machines[&id].log().get(index));
    let state = if leaders_entry.is_some_and(|other| other.term != entry.term) {
        phrase!("copy.conflicts").text()
    } else if has_applied(cluster, machine, index) {
        "applied"
    } else if is_saved && is_known {
        "committed"
    } else {
        "stored"
    };
    let fields = [
        (phrase!("copy.term").text(), entry.term.to_string()),
        (phrase!("copy.carries").text(), words::payload(&entry.payload)),
        (phrase!("copy.created").text(), clock::seconds(entry.stamp)),
        (phrase!("copy.state").text(), words::name_state(state).to_string()),
    ];
    fields.into_iter().map(|(name, value)| (name.to_string(), value)).collect()
}

/// Describes where a server stores the entry and whether it knows that it is committed.
fn describe_copy(cluster: &Cluster, server: ServerId, index: Index, copy: Copy) -> String {
    let location = match copy {
        Copy::Missing => return phrase!("copy.missing").text().into(),
        Copy::Other(term) => return phrase!("copy.other", term = term).to_string(),
        Copy::Memory => phrase!("copy.memory").text(),
        Copy::Disk => phrase!("copy.disk").text(),
        Copy::Snapshot => phrase!("copy.snapshot").text(),
    };
    let host = cluster.machines.get(&server).and_then(|machine| machine.host.as_ref());
    let status = match host.map(|host| &host.server) {
        None => phrase!("copy.down", place = location),
        Some(_) if has_applied(cluster, &cluster.machines[&server], index) => {
            phrase!("copy.applied", place = location)
        }
        Some(server) if index <= server.commit_index => phrase!("copy.committed", place = location),
        Some(_) => phrase!("copy.uncommitted", place = location),
    };
    status.to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::run_line;
    use crate::recording::Player;
    use crate::sim::statement::Setup;

    #[test]
    fn shows_the_copies_and_the_majority_needed() {
        let mut player = Player::new(Setup { servers: 5, ..Setup::default() }).unwrap();
        let lines = [
            "set timers=off fsync=0ms",
            "timeout S3",
            "settle",
            "partition S3 S1 | S2 S4 S5",
            "SET x 1 @S3",
            "settle",
        ];
        for line in lines {
            run_line(&mut player, line);
        }
        let cluster = &player.checked().cluster;
        let standing = entry_status(cluster, ServerId(3), Index(2)).unwrap();
        assert_eq!(describe_replication(&standing), "Stored on S1 S3; 3 of 5 needed; from the leader's term");
        let describe_copy: Vec<String> =
            standing.copies.iter().map(|(id, copy)| describe_copy(cluster, *id, Index(2), *copy)).collect();
        let there = "on disk, not known to be committed";
        assert_eq!(describe_copy, [there, "missing", there, "missing", "missing"]);
    }
}
