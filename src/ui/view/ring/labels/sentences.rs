//! The short sentences beside a server: why it refused a vote, whom it can't hear, and what it is sending or counting.

use super::{Facts, MAX_WORDED_SERVERS};
use crate::facts::Activity;
use crate::raft::ServerId;
use crate::raft::message::Message;
use crate::raft::note::Denial;
use crate::sim::packet::Body;
use crate::sim::statement::Party;
use crate::story::tallies::{Ballot, Count, Delivery, Outlook, Subject};
use crate::ui::draw::geometry::text::break_in_two;
use crate::ui::draw::glyph::label::Line;
use crate::ui::draw::glyph::link::LinkMark;
use crate::ui::draw::glyph::server::{RoleMark, ServerMark, StateMark};
use crate::words::describe_clock_jumps;
use crate::words::language::{Phrase, phrase};

/// The maximum number of refused votes that a server's label explains. Further refusals are only drawn on their links.
const MAX_EXPLAINED_REFUSALS: usize = 2;

/// A remark in its long and its short form.
type Remark = (Vec<Line>, Vec<Line>);

fn broken(text: &Phrase) -> Vec<Line> {
    break_in_two(&text.to_string()).into_iter().map(|line| Line::Plain(line.into())).collect()
}

fn plain(text: &Phrase) -> Vec<Line> {
    vec![Line::Plain(text.to_string())]
}

/// Returns a server's remarks, such as why it refused a vote or that its disk is slow, in three versions: all remarks in their
/// long form, all in their short form, and only the first in its short form. Empty if there are no remarks.
pub(super) fn remarks(facts: &Facts, mark: &ServerMark) -> Vec<Vec<Line>> {
    let awaits_disk =
        facts.activities.iter().any(|(id, it)| *id == mark.id && matches!(it, Activity::AwaitsDisk { .. }));
    let slow_disk = (mark.has_slow_disk && !awaits_disk)
        .then(|| plain(&phrase!("label.slow_disk")))
        .map(|lines| (lines.clone(), lines));
    let mut all: Vec<Remark> = Vec::new();
    if facts.scene.servers.len() <= MAX_WORDED_SERVERS {
        all.extend(votes(facts, mark));
        all.extend(if facts.groups.is_empty() { None } else { membership(facts, mark.id) });
    }
    if facts.scene.links.iter().any(|link| link.cut.0 != link.cut.1) {
        all.extend(deafness(&facts.scene.links, mark.id));
    }
    all.extend(slow_disk);
    all.extend(describe_clock_jumps(mark.clock_jumps).map(|text| (plain(&text), broken(&text))));
    let Some((_, first)) = all.first() else { return Vec::new() };
    let long = all.iter().flat_map(|(long, _)| long.clone()).collect();
    vec![long, all.iter().flat_map(|(_, short)| short.clone()).collect(), first.clone()]
}

/// Returns a server's answers to the candidates: that its vote was lost, and why it refused. Except on a slide, it also says
/// for whom it has voted, while that election is undecided.
fn votes(facts: &Facts, mark: &ServerMark) -> Vec<Remark> {
    let own =
        || facts.tallies.ballots.iter().filter(move |it| it.voter == mark.id && facts.tallies.is_notable(it));
    // An earlier candidate may still count a vote, although the voter has voted again since.
    let yes = own().filter(|ballot| ballot.denial.is_none()).min_by_key(|ballot| ballot.is_superseded);
    // Beside a candidate's vote for itself, its vote from an earlier term would look like a second vote in one term.
    let is_candidate = matches!(mark.role, RoleMark::Candidate(_));
    let yes = yes.filter(|yes| !(yes.is_superseded && is_candidate));
    let is_undecided = |candidate: ServerId| {
        facts
            .tallies
            .counts
            .iter()
            .any(|it| it.server == candidate && it.subject.is_election() && !it.is_reached)
    };
    let given = yes.and_then(|yes| match yes.delivery {
        Delivery::Lost => Some(broken(&yes.describe())),
        _ if facts.plan.scale.is_slide || yes.is_pre || !is_undecided(yes.candidate) => None,
        _ => Some(vec![Line::Faint(yes.describe().to_string())]),
    });
    let has_refused = own().any(|ballot| ballot.denial.is_some());
    let mut all = if has_refused { refusals(facts, mark, yes) } else { Vec::new() };
    if let Some(given) = given {
        all.insert(0, (given.clone(), given));
    }
    all
}

/// Explains why a server refused votes. `yes` is the vote that the server granted, if any. A refusal that only follows
/// from that vote, or from the server's own candidacy, needs no words.
fn refusals(facts: &Facts, mark: &ServerMark, yes: Option<&Ballot>) -> Vec<Remark> {
    let own = facts.tallies.ballots.iter().filter(|it| it.voter == mark.id && facts.tallies.is_notable(it));
    let refusal = |ballot: &Ballot| {
        let why = ballot.denial?;
        let is_shown = |vote: ServerId| match yes {
            _ if vote == mark.id => matches!(mark.role, RoleMark::Candidate(_)),
            Some(yes) => yes.candidate == vote && yes.delivery != Delivery::Lost,
            None => false,
        };
        if matches!(why, Denial::AlreadyVoted(vote) if is_shown(vote)) {
            return None;
        }
        if why == Denial::LeaderNear && mark.role == RoleMark::Leader {
            return Some((
                broken(&phrase!("tally.no.leads", s = ballot.candidate)),
                plain(&short_reason(why)),
            ));
        }
        Some((broken(&ballot.describe()), plain(&short_reason(why))))
    };
    let mut refusals: Vec<Remark> = own.filter_map(refusal).take(MAX_EXPLAINED_REFUSALS).collect();
    if let [(_, first), (_, second)] = &mut refusals[..]
        && first == second
    {
        second.clear();
    }
    refusals
}

fn short_reason(why: Denial) -> Phrase {
    match why {
        Denial::AlreadyVoted(_) => phrase!("tally.no.voted.short"),
        Denial::StaleTerm => phrase!("tally.no.term.short"),
        Denial::OlderLastTerm { .. } => phrase!("tally.no.older.short"),
        Denial::ShorterLog { .. } => phrase!("tally.no.shorter.short"),
        Denial::LeaderNear => phrase!("tally.no.leader.short"),
    }
}

/// Describes a server's answer to a candidate, for a screen reader and a tooltip.
pub(crate) fn describe_ballot(ballot: &Ballot) -> String {
    format!("{}, {}", ballot.voter, ballot.describe())
}

/// Says which change a server has missed or, during a joint change, whether it is among the old voters, the new voters, or
/// both. Returns `None` otherwise, because any other change needs only one majority.
fn membership(facts: &Facts, id: ServerId) -> Option<Remark> {
    let [old, .., new] = facts.groups else { return None };
    if !facts.has_two_majorities() {
        let (_, missed) = facts.groups.iter().flat_map(|group| &group.left_behind).find(|it| it.0 == id)?;
        return Some((plain(missed), broken(missed)));
    }
    let (long, short) = match (old.servers.contains(&id), new.servers.contains(&id)) {
        (true, true) => (phrase!("tally.voter.both"), phrase!("tally.voter.both.short")),
        (true, false) => (phrase!("tally.voter.old"), phrase!("tally.old")),
        (false, true) => (phrase!("tally.voter.new"), phrase!("tally.new")),
        (false, false) => return None,
    };
    Some((plain(&long), plain(&short)))
}

/// Says whom a server can't hear because of a one-way cut.
fn deafness(links: &[LinkMark], id: ServerId) -> Option<Remark> {
    let sender = |link: &LinkMark| match link.cut {
        (true, false) if link.ends.1 == Party::from(id) => Some(link.ends.0.to_string()),
        (false, true) if link.ends.0 == Party::from(id) => Some(link.ends.1.to_string()),
        _ => None,
    };
    let senders: Vec<String> = links.iter().filter_map(sender).collect();
    let text = (!senders.is_empty()).then(|| phrase!("label.deaf", servers = senders.join(", ")))?;
    Some((plain(&text), broken(&text)))
}

/// Returns the line that says what a count is about. For a leader, the line names the entry whose acknowledgements are
/// counted. For a pre-vote in everyday words (`is_plain`), it says that the election is only a trial. Other counts get
/// no such line.
pub(super) fn subject(count: &Count, is_plain: bool) -> Vec<Line> {
    if is_plain && count.subject == Subject::PreVotes {
        return vec![Line::Faint(phrase!("tally.trial").to_string())];
    }
    if count.subject == Subject::Confirmations {
        return vec![Line::Faint(phrase!("tally.read").to_string())];
    }
    let Some(what) = name_entry(count, is_plain) else { return Vec::new() };
    vec![match count.outlook {
        _ if count.is_reached => Line::Strong(phrase!("tally.saved", what = what).to_string()),
        Outlook::Overruled => Line::Faint(phrase!("tally.overruled", what = what).to_string()),
        Outlook::Open | Outlook::Suspect => Line::Faint(what),
        Outlook::WillSave => Line::Faint(phrase!("tally.saving", what = what).to_string()),
    }]
}

/// Returns a line with only the name of the entry whose receipts are counted; `None` for any other count.
pub(super) fn short_subject(count: &Count, is_plain: bool) -> Option<Vec<Line>> {
    Some(vec![Line::Faint(name_entry(count, is_plain)?)])
}

/// Names the entry whose receipts are counted: in everyday words by its command, and otherwise by its index.
fn name_entry(count: &Count, is_plain: bool) -> Option<String> {
    let Subject::Receipts { index, command } = &count.subject else { return None };
    let command = command.clone().filter(|_| is_plain);
    Some(command.unwrap_or_else(|| phrase!("tally.entry", index = *index).to_string()))
}

/// Returns the versions of a label that names the most important request that a server has in flight. The name is shown
/// beside the sender because the paper's names are too long to fit on a flying message. In a small ring, the everyday
/// words are too long as well.
pub(super) fn sending(facts: &Facts, mark: &ServerMark) -> Vec<Vec<Line>> {
    if facts.is_real_time {
        return Vec::new();
    }
    let packets = facts.scene.flights.iter().map(|flight| &flight.packet);
    let mut own = packets.filter(|packet| packet.from == mark.id.into());
    if mark.state == StateMark::Crashed {
        return if own.next().is_some() { explain_last_messages() } else { Vec::new() };
    }
    let describe = |body: &Body| {
        let Body::Server(message) = body else { return None };
        let (rank, everyday) = match message {
            Message::InstallSnapshot(_) => (3, Some(phrase!("label.sends.snapshot"))),
            Message::AppendEntries(it) if it.entries.is_empty() => return None,
            Message::AppendEntries(it) => {
                (2, (it.entries.len() > 1).then(|| phrase!("label.sends.entries", n = it.entries.len())))
            }
            // A winner's remaining vote requests no longer matter.
            Message::RequestVote(_) | Message::PreVote(_) if mark.role == RoleMark::Leader => return None,
            Message::RequestVote(_)
            | Message::PreVote(_)
            | Message::TimeoutNow(_)
            | Message::ReadIndex(_) => (1, None),
            Message::RequestVoteReply(_)
            | Message::PreVoteReply(_)
            | Message::AppendEntriesReply(_)
            | Message::InstallSnapshotReply(_)
            | Message::ReadIndexReply(_) => return None,
        };
        let versions = match facts.is_plain {
            true => vec![everyday?.to_string()],
            false => vec![phrase!("label.sends", kind = message.kind()).to_string(), message.kind().into()],
        };
        Some((rank, versions))
    };
    own.filter_map(|packet| describe(&packet.body))
        .max_by_key(|(rank, _)| *rank)
        .into_iter()
        .flat_map(|(_, versions)| versions)
        .map(|words| vec![Line::Faint(words)])
        .collect()
}

/// Returns the versions of the label that says why messages come from a server that has crashed.
fn explain_last_messages() -> Vec<Vec<Line>> {
    let words = phrase!("label.sends.before_crash").text();
    let broken = break_in_two(words).into_iter().map(|line| Line::Faint(line.into())).collect();
    vec![vec![Line::Faint(words.into())], broken]
}
