//! The groups of voters during a joint change, or while servers disagree about the members.

use std::collections::BTreeSet;

use super::log::name_servers;
use crate::facts::prospects::{has_open_change, is_at_rest};
use crate::facts::{configuration, is_removed, log_of, running_server, running_servers};
use crate::raft::ServerId;
use crate::raft::note::{CommittedBy, Note};
use crate::raft::server::Server;
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail};
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{Sentence, main_news};

/// The number of groups that are shown. Of more, these are the newest.
const MAX_GROUPS: usize = 3;

/// Servers of which some server needs a majority.
#[derive(Clone, Debug, PartialEq)]
pub struct VoterGroup {
    pub servers: Vec<ServerId>,
    /// Its age and members: `Old: S1–3`.
    pub title: String,
    /// Whether it is one of the two sides of a change that is under way: a joint change, or any if a rule is off.
    /// Otherwise some servers have only missed a change.
    pub is_of_change: bool,
    /// The servers that still go by this group because they are cut off, each with what it has missed.
    pub left_behind: Vec<(ServerId, Phrase)>,
}

/// Returns the groups, oldest first; empty if all running servers count the same voters.
pub fn voter_groups(cluster: &Cluster) -> Vec<VoterGroup> {
    // A new server has no configuration yet, and that of a removed server is out of date for good.
    let takes_part = |server: &&Server| {
        !server.configuration().voters.is_empty()
            && (server.is_leader() || cluster.rules.are_modified() || !is_removed(cluster, server.id))
    };
    let servers = || running_servers(cluster).filter(takes_part);
    let Some(first) = servers().next().map(Server::configuration) else { return Vec::new() };
    let agrees = |it: &Server| !it.configuration().is_joint() && it.configuration().voters == first.voters;
    if servers().all(agrees) { Vec::new() } else { list_groups(cluster, servers().collect()) }
}

fn list_groups(cluster: &Cluster, mut servers: Vec<&Server>) -> Vec<VoterGroup> {
    let is_joint = configuration(cluster).is_some_and(|members| members.is_joint())
        || servers.iter().any(|it| it.configuration().is_joint()) && has_open_change(cluster);
    let is_of_change = is_joint || cluster.rules.are_modified();
    servers.sort_by_key(|it| (it.log.term(it.configuration_index()), it.configuration_index()));
    let mut sets: Vec<&BTreeSet<ServerId>> = Vec::new();
    for voters in servers.iter().flat_map(|server| sets_of(server)) {
        sets.retain(|known| *known != voters);
        sets.push(voters);
    }
    let group = |(nth, voters): (usize, &&BTreeSet<ServerId>)| {
        let title = match nth {
            0 => phrase!("voters.old", servers = name_servers(voters)),
            _ => phrase!("voters.new", servers = name_servers(voters)),
        };
        let believers = servers.iter().filter(|it| it.configuration().voters == **voters);
        let left_behind =
            believers.filter_map(|it| Some((it.id, describe_missed_change(cluster, it.id)?))).collect();
        VoterGroup {
            servers: voters.iter().copied().collect(),
            title: title.to_string(),
            is_of_change,
            left_behind,
        }
    };
    sets[sets.len().saturating_sub(MAX_GROUPS)..].iter().enumerate().map(group).collect()
}

/// Says which change of the voters a server has missed; `None` unless it is cut off from a leader that has committed one.
fn describe_missed_change(cluster: &Cluster, id: ServerId) -> Option<Phrase> {
    let leader = running_server(cluster, cluster.leader()?).filter(|it| is_at_rest(it))?;
    let server = running_server(cluster, id)?;
    let own = &server.configuration().voters;
    let current = &leader.configuration().voters;
    if !cluster.network.is_cut(leader.id.into(), id.into())
        || own.is_empty()
        || server.configuration_index() >= leader.configuration_index()
    {
        return None;
    }
    let added: Vec<&ServerId> = current.difference(own).collect();
    let removed: Vec<&ServerId> = own.difference(current).collect();
    if !added.is_empty() {
        return Some(phrase!("voters.unheard", servers = Slot::list(added)));
    }
    (!removed.is_empty()).then(|| phrase!("voters.still_counts", servers = Slot::list(removed)))
}

/// Describes an event in which a server commits, wins or counts a vote under a joint configuration; `None` for any other.
pub(super) fn describe_joint_event(cluster: &Cluster, event: &Event) -> Option<Sentence> {
    let EventDetail::Server(s, note) = main_news(event).filter(|_| !cluster.rules.are_modified())? else {
        return None;
    };
    let log = log_of(cluster.machines.get(s)?);
    let index = if let Note::Committed { index, .. } = note { *index } else { log.last_index() };
    log.configuration_at(index).1.is_joint().then(|| describe_joint_note(*s, note))?
}

fn describe_joint_note(s: ServerId, note: &Note) -> Option<Sentence> {
    let text = match note {
        Note::Committed { index, by: CommittedBy::Majority } => {
            phrase!("committed.joint", s = s, index = *index)
        }
        Note::Elected { term } => phrase!("elected.joint", s = s, term = *term),
        Note::VoteCounted { from, pre: false, .. } => phrase!("vote.counted.joint", s = s, from = *from),
        _ => return None,
    };
    Some(Sentence { text: text.in_selected_words().to_string(), section: Some("§6") })
}

/// Returns the sets of which a server needs a majority, the old one first.
fn sets_of(server: &Server) -> impl Iterator<Item = &BTreeSet<ServerId>> {
    server.configuration().outgoing.iter().chain([&server.configuration().voters])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::play_lines;
    use crate::story::caption::describe_event;
    use crate::story::tests::cluster;

    fn groups(lines: &str) -> Vec<String> {
        let cluster = cluster(&format!("set timers=off fsync=0ms changes=book\ntimeout S1\nsettle\n{lines}"));
        voter_groups(&cluster).into_iter().map(|it| it.title).collect()
    }

    #[test]
    fn a_joint_change_has_two_groups() {
        let joint = "set membership=joint\nreconfigure S2 S3\ndeliver S1 -> S2 AppendEntries";
        assert_eq!(groups(joint), ["Old: S1–3", "New: S2,3"]);
    }

    #[test]
    fn only_the_commit_of_the_joint_entry_names_both_majorities() {
        let mut cluster =
            cluster("set timers=off membership=joint changes=book\ntimeout S1\nsettle\nreconfigure S1 S2");
        let mut told = Vec::new();
        while cluster.settle_once(&[]) {
            let event = cluster.take_events().pop().unwrap();
            told.extend(describe_joint_event(&cluster, &event).map(|sentence| sentence.text));
        }
        assert_eq!(told, ["S1 has saved entry 2: majorities of the old and the new voters hold it."]);
    }

    #[test]
    fn an_election_in_a_joint_change_names_both_majorities() {
        let mut cluster = cluster(
            "set timers=off fsync=0ms membership=joint changes=book\ntimeout S1\nsettle\nreconfigure S2 S3\n\
             deliver S1 -> S2 AppendEntries\nkill S1\ntimeout S2",
        );
        let mut told = Vec::new();
        while told.is_empty() && cluster.settle_once(&[]) {
            let event = cluster.take_events().pop().unwrap();
            told.extend(describe_joint_event(&cluster, &event).map(|sentence| sentence.text));
        }
        assert_eq!(told, ["S2 has majorities of the old and the new voters: it leads term 2."]);
    }

    #[test]
    fn a_vote_in_a_lost_joint_election_names_both_majorities() {
        let script = "set timers=off fsync=0ms membership=joint changes=book; timeout S1; settle; add S4 learner; settle; \
                      reconfigure S3 S4; deliver S1 -> S2 AppendEntries; kill S1; start S1; timeout S2; timeout S3; \
                      settle S2 S3 S4; deliver S2 -> S1 RequestVote; deliver S1 -> S2 RequestVoteReply";
        let player = play_lines(3, script.split("; "));
        let (event, before) = player.events().split_last().unwrap();
        let text = describe_event(&player.checked().cluster, before, event, true).text;
        let (vote, result) = text.split_once("voters. ").unwrap_or_else(|| panic!("{text}"));
        assert_eq!(vote, "S2 counts S1's vote. It needs majorities of the old and the new ");
        assert!(!result.is_empty());
    }

    #[test]
    fn changes_that_a_cut_off_server_has_missed_are_not_under_way() {
        for membership in ["single", "joint"] {
            let groups = voter_groups(&cluster(&format!(
                "set membership={membership}\ntimeout S1\nrun 300ms\npartition S3 | S1 S2\nadd S4\nrun 1s\nadd S5\nrun 1s"
            )));
            assert!(groups.iter().all(|group| !group.is_of_change), "{groups:?}");
            let [(server, missed)] = &groups[0].left_behind[..] else { panic!("{groups:?}") };
            assert_eq!(format!("{server} {missed}"), "S3 hasn’t heard of S4 and S5");
        }
        let joint =
            cluster("set timers=off membership=joint changes=book\ntimeout S1\nsettle\nreconfigure S2 S3");
        assert!(voter_groups(&joint)[0].is_of_change);
    }

    #[test]
    fn there_are_groups_only_while_servers_disagree() {
        assert!(groups("add S4 learner\nsettle").is_empty());
        let expected = ["Old: S1–3", "New: S1,2"];
        assert_eq!(groups("remove S3\ntimeout S3"), expected);
        assert!(groups("remove S3\nsettle").is_empty());
    }
}
