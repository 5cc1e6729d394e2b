//! Explains elections: what kept a server from hearing its leader before its timer ran out.

use std::collections::BTreeMap;

use super::explanation::{Explanation, RootCause, Sentences};
use super::stalls;
use crate::facts::{
    ClockState, NORMAL_CLOCK_RATE, Timing, has_left, is_deaf, is_removed, list_cuts, reaches_majority,
    running_server, running_servers, would_win,
};
use crate::raft::message::Message;
use crate::raft::note::{Note, SteppedDown};
use crate::raft::{Micros, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::sim::event::{Event, EventDetail, EventId, Loss, Trigger};
use crate::sim::packet::Packet;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{DiskFault, Ends, Statement};
use crate::words::language::{Phrase, Slot, phrase};
use crate::words::{self, span};

/// Minimum number of recent elections that counts as a problem.
const MIN_REPEATED_ELECTIONS: usize = 3;
/// How far back "recent" goes, in election timeouts.
const LOOKBACK_IN_TIMEOUTS: u64 = 10;

/// Why a server did not hear its leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum SilenceCause {
    /// The link from the leader is cut.
    LinkCut,
    /// The leader's messages were lost by chance.
    MessagesLost,
    /// The leader waited for its disk.
    DiskBlocked,
    /// This server's clock is wrong: a slow leader or a fast follower.
    ClockSkew(ServerId),
    /// The election timeout is too short for the heartbeats.
    TimeoutTooShort,
    /// The leader has crashed.
    Crashed,
    /// The leader is paused.
    Paused,
}

/// A server that heard nothing from its leader until its election timer ran out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct MissedLeader {
    silence: SilenceCause,
    leader: ServerId,
    server: ServerId,
}

/// Explains repeated elections; `None` if there are few, or no cause is found.
pub(super) fn explain(cluster: &Cluster, events: &[Event]) -> Option<Explanation> {
    let recent = recent_events(cluster, events);
    // An election whose timer was set under other settings says nothing about the present ones.
    let changed_in = recent.first().filter(|event| changes_elections(event)).map(|event| event.id);
    let begun: Vec<(&Event, ServerId)> = recent
        .iter()
        .filter(|event| changed_in.is_none() || event.cause > changed_in)
        .filter_map(|event| Some((event, started_by_timer(event)?)))
        .collect();
    if begun.len() < MIN_REPEATED_ELECTIONS {
        return None;
    }
    // For each cause, the number of elections that it began, and whether one of them deposed a leader.
    let mut found: BTreeMap<MissedLeader, (usize, bool)> = BTreeMap::new();
    let latest_leader = cluster.leader().or_else(|| leader_before(recent));
    let is_unstable = is_unstable(cluster, recent);
    for (event, server) in begun {
        if is_unstable && !can_disturb(cluster, server) {
            continue;
        }
        // A crash explains a single election, but not repeated ones. A server that has left begins no more.
        let lasts = |missed: &MissedLeader| {
            !matches!(missed.silence, SilenceCause::Crashed | SilenceCause::Paused)
                && !missed.is_over(cluster)
                && !has_left(cluster, missed.server)
        };
        if let Some(missed) = diagnose(cluster, events, event, server).filter(lasts) {
            let (times, deposes) = found.entry(missed.with_leader(cluster, latest_leader)).or_default();
            *times += 1;
            *deposes |= was_deposed(recent, missed.leader);
        }
    }
    // Timeouts that are too short hit every server, so they outweigh what hits only one.
    let repeated = found.into_iter().filter(|(_, (times, _))| *times > 1);
    let commonest =
        repeated.max_by_key(|(missed, (times, _))| (missed.silence == SilenceCause::TimeoutTooShort, *times));
    match commonest {
        Some((missed, _)) if missed.is_harmless(cluster) => Some(missed.explain(cluster, false)),
        Some((missed, (_, true))) if !was_deposed(recent, missed.leader) => Some(Explanation {
            consequence: phrase!("follows.deposed.earlier", s = missed.server).to_string(),
            ..missed.explain(cluster, false)
        }),
        Some((missed, (_, deposes))) => Some(missed.explain(cluster, deposes)),
        None => explain_settings(cluster),
    }
}

/// Like [`explain`], but only if the elections do harm.
pub(super) fn explain_instability(cluster: &Cluster, events: &[Event]) -> Option<Explanation> {
    explain(cluster, events).filter(|_| is_unstable(cluster, recent_events(cluster, events)))
}

/// Returns whether nobody leads, or a leader had to step down in these events.
fn is_unstable(cluster: &Cluster, recent: &[Event]) -> bool {
    let steps_down = |(_, note): (ServerId, &Note)| matches!(note, Note::SteppedDown { was: "leader", .. });
    cluster.leader().is_none() || recent.iter().flat_map(Event::notes).any(steps_down)
}

/// Returns whether a server's elections can affect the servers that have a majority. Without a majority of its own, a
/// server never gets past a pre-vote, and its new terms matter only if one of those servers hears them.
fn can_disturb(cluster: &Cluster, id: ServerId) -> bool {
    let is_heard = running_servers(cluster).any(|other| {
        !cluster.network.is_cut(id.into(), other.id.into()) && reaches_majority(cluster, other.id)
    });
    reaches_majority(cluster, id) || is_heard && !cluster.settings.server.prevote
}

/// Explains that nobody leads, because every vote comes too late; `None` if somebody leads, or may yet win.
pub(super) fn explain_late_votes(cluster: &Cluster, events: &[Event]) -> Option<Explanation> {
    let timing = Timing::of(cluster);
    if cluster.leader().is_some() || cluster.is_replay() || !timing.prevents_elections() {
        return None;
    }
    let mut explanation = explain_settings(cluster)?;
    if timing.write_time.0 > timing.latency.0 {
        let disks = phrase!("cause.slow_disks", time = span(Micros(timing.write_time.0)));
        explanation.cause = words::join_sentences([disks.to_string(), explanation.cause]);
    }
    if let Some(s) = find_resigned_leader(events) {
        let resigned = phrase!("follows.resigned", s = s);
        explanation.consequence = words::join_sentences([resigned.to_string(), explanation.consequence]);
    }
    Some(explanation)
}

/// Returns the last leader, if it stepped down because no majority answered it.
fn find_resigned_leader(events: &[Event]) -> Option<ServerId> {
    let ends_or_begins =
        |note: &Note| matches!(note, Note::Elected { .. } | Note::SteppedDown { was: "leader", .. });
    let (id, note) = events.iter().rev().flat_map(Event::notes).find(|(_, note)| ends_or_begins(note))?;
    matches!(note, Note::SteppedDown { why: SteppedDown::NoQuorum, .. }).then_some(id)
}

/// Explains an event that starts or wins an election, or in which an election's new term makes a leader step down.
pub(super) fn explain_event(cluster: &Cluster, events: &[Event], event: &Event) -> Option<Explanation> {
    if event.notes().any(|(_, note)| matches!(note, Note::Elected { .. })) {
        return explain_victory(cluster, events, event);
    }
    let before = &events[..events.partition_point(|other| other.id < event.id)];
    let deposed_by = deposing_term(event);
    let begun = match deposed_by {
        Some(term) => before.iter().rev().find(|event| starts_election(event, term))?,
        None => event,
    };
    let missed = diagnose(cluster, events, begun, started_by_timer(begun)?)?;
    Some(missed.explain(cluster, deposed_by.is_some()))
}

/// Explains why the winner of an election became a candidate and got its votes. Requires all rules to be on.
fn explain_victory(cluster: &Cluster, events: &[Event], won: &Event) -> Option<Explanation> {
    let mut causes = std::iter::successors(Some(won), |event| super::find(events, event.cause?));
    let begun = causes.find(|event| matches!(event.trigger, Trigger::Timer(_) | Trigger::Act(_)))?;
    let is_winner = |id: &ServerId| won.notes().any(|(server, _)| server == *id);
    let winner = started_by_timer(begun).filter(is_winner).filter(|_| !cluster.rules.are_modified())?;
    let explanation = diagnose(cluster, events, begun, winner)?.explain(cluster, false);
    Some(Explanation { consequence: phrase!("follows.wins", s = winner).to_string(), ..explanation })
}

/// Returns the new term that made a leader step down in this event, if any.
fn deposing_term(event: &Event) -> Option<Term> {
    let is_deposed =
        |note: &Note| matches!(note, Note::SteppedDown { was: "leader", why: SteppedDown::HigherTerm });
    let adopted = |note: &Note| match note {
        Note::TermAdopted { term, .. } => Some(*term),
        _ => None,
    };
    event.notes().find(|(_, note)| is_deposed(note))?;
    event.notes().find_map(|(_, note)| adopted(note))
}

/// Whether the event starts an election for this term.
fn starts_election(event: &Event, wanted: Term) -> bool {
    event.notes().any(|(_, note)| matches!(note, Note::ElectionStarted { term, .. } if *term == wanted))
}

/// Returns the events of the last [`LOOKBACK_IN_TIMEOUTS`] election timeouts, from the latest change of the conditions on.
fn recent_events<'a>(cluster: &Cluster, events: &'a [Event]) -> &'a [Event] {
    let span = Micros(LOOKBACK_IN_TIMEOUTS * cluster.settings.server.election_timeout.1.0);
    let recent = &events[events.partition_point(|event| event.at + span < cluster.now)..];
    &recent[recent.iter().rposition(changes_elections).unwrap_or(0)..]
}

/// Returns whether a higher term has made this leader step down.
fn was_deposed(events: &[Event], leader: ServerId) -> bool {
    let deposed = Note::SteppedDown { was: "leader", why: SteppedDown::HigherTerm };
    events.iter().flat_map(Event::notes).any(|(id, note)| id == leader && *note == deposed)
}

/// Returns the server whose timer started an election or pre-vote in this event.
fn started_by_timer(event: &Event) -> Option<ServerId> {
    let Trigger::Timer(server) = event.trigger else { return None };
    let starts = |note: &Note| matches!(note, Note::ElectionStarted { .. } | Note::PreVoteStarted { .. });
    event.notes().any(|(_, note)| starts(note)).then_some(server)
}

/// Finds out why a server did not hear its leader before it started this election. `None` if there was no
/// leader, or the events show no reason.
fn diagnose(cluster: &Cluster, events: &[Event], begun: &Event, server: ServerId) -> Option<MissedLeader> {
    let position = |id: EventId| events.partition_point(|event| event.id < id);
    let before = &events[..position(begun.id)];
    let leader = leader_before(before).filter(|leader| *leader != server)?;
    // Its timer was set in the event that caused this one.
    let since = begun.cause.map_or(0, |set| events.partition_point(|event| event.id <= set));
    let waited = &before[since.min(before.len())..];
    let is_from_leader = |packet: &Packet| {
        let leads = matches!(packet.message(), Some(Message::AppendEntries(_) | Message::InstallSnapshot(_)));
        packet.from == leader.into() && packet.to == server.into() && leads
    };
    let lost = |why: Loss| {
        let news = waited.iter().flat_map(|event| &event.news);
        news.filter_map(|news| match news {
            EventDetail::Lost(packet, loss) => Some((packet, *loss)),
            _ => None,
        })
        .any(|(packet, loss)| loss == why && is_from_leader(packet))
    };
    let has_sent = waited.iter().any(|event| event.sent().any(|packet| is_from_leader(packet)));
    let machine = cluster.machines.get(&leader)?;
    let silence = match leader_outage(before, leader) {
        Some(silence) => silence,
        None if lost(Loss::Cut) => SilenceCause::LinkCut,
        None if lost(Loss::Chance) => SilenceCause::MessagesLost,
        // The current disks, clocks and timeouts can explain the election only if they were the same when it began.
        None if events[position(begun.id)..].iter().any(changes_elections) => return None,
        None if !has_sent && matches!(machine.disk.fault, Some(DiskFault::Blocks(..))) => {
            SilenceCause::DiskBlocked
        }
        None => match skewed_clock(cluster, leader, server) {
            Some(id) => SilenceCause::ClockSkew(id),
            None if !find_timing(cluster, leader, server).is_sound() => SilenceCause::TimeoutTooShort,
            None => return None,
        },
    };
    Some(MissedLeader { silence, leader, server })
}

/// Returns whether an event changes a setting, a clock or a disk on which elections depend.
fn changes_elections(event: &Event) -> bool {
    let Trigger::Act(statement) = &event.trigger else { return false };
    match &**statement {
        Statement::Set(settings) | Statement::Link(_, settings) => settings.iter().any(|setting| {
            matches!(
                setting,
                Setting::ElectionTimeout(..)
                    | Setting::Heartbeat(_)
                    | Setting::Latency(..)
                    | Setting::Fsync(..)
                    | Setting::Loss(_)
                    | Setting::ClockDrift(_)
                    | Setting::Prevote(_)
                    | Setting::Stickiness(_)
            )
        }),
        other => matches!(other, Statement::Clock(..) | Statement::Disk(..) | Statement::DiskFault(..)),
    }
}

/// Returns the timing on the link from a leader to a server.
fn find_timing(cluster: &Cluster, leader: ServerId, server: ServerId) -> Timing {
    let link = cluster.network.link_settings(leader.into(), server.into());
    Timing::of(cluster).on_link(link.unwrap_or(&cluster.settings.link))
}

/// Returns the most recently elected server. If the events contain no election, infers the leader from heartbeats.
fn leader_before(events: &[Event]) -> Option<ServerId> {
    let elected = events.iter().rev().find_map(|event| {
        event.notes().find_map(|(server, note)| matches!(note, Note::Elected { .. }).then_some(server))
    });
    elected.or_else(|| {
        events.iter().rev().flat_map(Event::sent).find_map(|packet| {
            let Message::AppendEntries(heartbeat) = packet.message()? else { return None };
            Some(heartbeat.leader_id)
        })
    })
}

/// Reports whether the leader has crashed since its election, or is paused.
fn leader_outage(events: &[Event], leader: ServerId) -> Option<SilenceCause> {
    let latest = events.iter().rev().flat_map(|event| event.news.iter().rev()).find_map(|news| match news {
        EventDetail::Crashed { server, .. } if *server == leader => Some(Some(SilenceCause::Crashed)),
        EventDetail::Stalled { server, paused } if *server == leader => {
            Some(paused.then_some(SilenceCause::Paused))
        }
        EventDetail::Server(server, Note::Elected { .. }) if *server == leader => Some(None),
        _ => None,
    });
    latest.flatten()
}

/// Returns the server whose clock makes heartbeats seem too rare: a slow leader or a fast follower.
fn skewed_clock(cluster: &Cluster, leader: ServerId, follower: ServerId) -> Option<ServerId> {
    let rate = |id: ServerId| cluster.machines.get(&id).map(|machine| machine.clock.rate);
    if rate(leader).is_some_and(|rate| rate < Share(700_000)) {
        return Some(leader);
    }
    rate(follower).filter(|rate| *rate > Share(1_500_000)).map(|_| follower)
}

impl MissedLeader {
    /// Replaces the leader by a later one, if a cut link keeps the server from hearing that leader too.
    fn with_leader(self, cluster: &Cluster, later: Option<ServerId>) -> MissedLeader {
        let is_unheard = |id: &ServerId| {
            self.silence == SilenceCause::LinkCut && cluster.network.is_cut((*id).into(), self.server.into())
        };
        MissedLeader { leader: later.filter(is_unheard).unwrap_or(self.leader), ..self }
    }

    /// Returns whether the cause of the leader's silence has ended. This is always false for a blocked disk, a wrong
    /// clock or a short timeout, because those are named as the cause only while they last.
    fn is_over(self, cluster: &Cluster) -> bool {
        let (from, to, leader) = (self.leader.into(), self.server.into(), cluster.machines.get(&self.leader));
        match self.silence {
            SilenceCause::MessagesLost if is_removed(cluster, self.leader) => true,
            SilenceCause::LinkCut => !cluster.network.is_cut(from, to),
            SilenceCause::MessagesLost => {
                cluster.network.link_settings(from, to).unwrap_or(&cluster.settings.link).loss.0 == 0
            }
            SilenceCause::Crashed => leader.is_none_or(|machine| machine.host.is_some()),
            SilenceCause::Paused => leader.is_none_or(|machine| !machine.paused),
            SilenceCause::DiskBlocked | SilenceCause::ClockSkew(_) | SilenceCause::TimeoutTooShort => false,
        }
    }

    /// Returns whether the leader still leads, and the server can't depose it, because it would lose every pre-vote for
    /// its outdated log.
    fn is_harmless(self, cluster: &Cluster) -> bool {
        cluster.settings.server.prevote
            && cluster.leader() == Some(self.leader)
            && reaches_majority(cluster, self.server)
            && running_server(cluster, self.server).is_some_and(|server| !would_win(cluster, server))
    }

    /// Builds the explanation. `deposes` says whether the election made a leader step down.
    fn explain(self, cluster: &Cluster, deposes: bool) -> Explanation {
        let MissedLeader { silence, leader, server: s } = self;
        let is_over = self.is_over(cluster);
        // Another server takes over only while a majority runs.
        let is_gone = matches!(silence, SilenceCause::Crashed | SilenceCause::Paused) && !is_over;
        if is_gone && let Some(lost_majority) = super::majority::explain_cluster(cluster) {
            return lost_majority;
        }
        let (root, cause) = self.describe(cluster, is_over);
        let (help, remedy) = if is_over { (phrase!("helps.over"), Vec::new()) } else { self.remedy(cluster) };
        let deposes = deposes && silence != SilenceCause::Crashed;
        let follows = match (deposes, is_over) {
            (true, false) => phrase!("follows.deposes", s = s, leader = leader),
            (true, true) => phrase!("follows.deposed", s = s, leader = leader),
            (false, false) if self.is_harmless(cluster) => phrase!("follows.loses", s = s, leader = leader),
            (false, _) => phrase!("follows.stands", s = s),
        };
        let advice = vec![help];
        Sentences { cause: vec![cause], consequence: vec![follows], advice }.explain(root, remedy)
    }

    /// Names the cause, in the past tense if it is over.
    fn describe(self, cluster: &Cluster, is_over: bool) -> (RootCause, Phrase) {
        let MissedLeader { silence, leader, server: s } = self;
        let in_tense = |past, present| if is_over { past } else { present };
        // A lasting cause may already have cost the leader its role.
        let by_role = |former, current| if cluster.leader() == Some(leader) { current } else { former };
        match silence {
            SilenceCause::LinkCut if !is_over && is_deaf(cluster, s) => {
                (RootCause::Cut, phrase!("cause.hears_nobody", s = s))
            }
            SilenceCause::LinkCut => {
                let past = phrase!("cause.link.past", s = s, leader = leader);
                let former = phrase!("cause.link.former", s = s, leader = leader);
                (
                    RootCause::Cut,
                    in_tense(past, by_role(former, phrase!("cause.link", s = s, leader = leader))),
                )
            }
            SilenceCause::MessagesLost => {
                let past = phrase!("cause.loss.past", s = s, leader = leader);
                let former = phrase!("cause.loss.former", s = s, leader = leader);
                (
                    RootCause::Loss,
                    in_tense(past, by_role(former, phrase!("cause.loss", s = s, leader = leader))),
                )
            }
            SilenceCause::DiskBlocked => {
                let former = phrase!("cause.blocked.former", leader = leader);
                (RootCause::Disks(vec![leader]), by_role(former, phrase!("cause.blocked", leader = leader)))
            }
            SilenceCause::ClockSkew(id) => {
                let percent = cluster.machines.get(&id).map_or(100, |machine| machine.clock.rate.0 / 10_000);
                (RootCause::Clock(id), phrase!("cause.clock", s = id, percent = percent))
            }
            SilenceCause::TimeoutTooShort => {
                let warning = words::describe_timing(&find_timing(cluster, leader, s)).unwrap_or_default();
                (RootCause::ShortTimeout, phrase!("cause.timing", warning = warning))
            }
            SilenceCause::Crashed => {
                let past = phrase!("cause.leader.down.past", leader = leader);
                (RootCause::Down(vec![leader]), in_tense(past, phrase!("cause.leader.down", leader = leader)))
            }
            SilenceCause::Paused => {
                let past = phrase!("cause.leader.paused.past", leader = leader);
                (
                    RootCause::Paused(vec![leader]),
                    in_tense(past, phrase!("cause.leader.paused", leader = leader)),
                )
            }
        }
    }

    /// Returns advice on how to end the cause of the leader's silence, and the statements that carry out the advice.
    fn remedy(self, cluster: &Cluster) -> (Phrase, Vec<Statement>) {
        let MissedLeader { silence, leader, server: s } = self;
        match silence {
            SilenceCause::LinkCut => advise_healing(cluster, leader, s),
            SilenceCause::MessagesLost => (stalls::advise_against_loss(cluster), stalls::stop_loss(cluster)),
            SilenceCause::DiskBlocked => {
                // The next leader would fall silent in the same way.
                let blocks =
                    |id: &&ServerId| matches!(cluster.machines[id].disk.fault, Some(DiskFault::Blocks(..)));
                let servers = || cluster.machines.keys().filter(blocks);
                let remedy = servers().map(|id| Statement::Disk(*id, None)).collect();
                (phrase!("helps.disks", servers = Slot::list(servers())), remedy)
            }
            SilenceCause::ClockSkew(id) => reset_clock(id),
            SilenceCause::TimeoutTooShort => {
                longer_timeout(cluster, Micros(find_timing(cluster, leader, s).latency.1))
            }
            SilenceCause::Crashed | SilenceCause::Paused => (phrase!("helps.nothing"), Vec::new()),
        }
    }
}

fn reset_clock(id: ServerId) -> (Phrase, Vec<Statement>) {
    (phrase!("helps.clock", s = id), vec![Statement::Clock(id, NORMAL_CLOCK_RATE)])
}

/// Advises healing the link from `leader` to `server`, together with all other cut links. If any of those stayed, the
/// trouble could return with the next leader.
fn advise_healing(cluster: &Cluster, leader: ServerId, server: ServerId) -> (Phrase, Vec<Statement>) {
    let both = cluster.network.is_cut(server.into(), leader.into());
    let link = Ends { from: leader.into(), to: server.into(), both };
    if list_cuts(cluster).all(|(from, to)| link.cover(from, to)) {
        return (phrase!("helps.heal.link", s = server, leader = leader), vec![Statement::Heal(Some(link))]);
    }
    let advice = match list_cuts(cluster).all(|(from, to)| from == link.to || to == link.to) {
        true => phrase!("helps.heal.server", s = server),
        false => phrase!("helps.heal"),
    };
    (advice, vec![Statement::Heal(None)])
}

/// Suggests an election timeout that is long enough for heartbeats and votes, and varies enough to end a split vote.
/// Returns the advice and its statement.
fn longer_timeout(cluster: &Cluster, latency: Micros) -> (Phrase, Vec<Statement>) {
    let settings = &cluster.settings;
    let votes = 4 * (latency.0 + settings.fsync.1.0);
    let low = votes.max(3 * settings.server.heartbeat.0 + latency.0);
    // The advice rounds a time above one second to tenths, and must name the very times that its statement sets.
    let low = low.next_multiple_of(if low > 330_000 { 100_000 } else { 10_000 });
    let present = settings.server.election_timeout.0;
    let is_long_enough = present.0 >= low;
    let low = present.max(Micros(low));
    let high = Micros(low.0 * if is_long_enough { 2 } else { 3 });
    let mut help = match is_long_enough {
        true => phrase!("helps.timeout.wider", low = span(low), high = span(high)),
        false => phrase!("helps.timeout.longer", low = span(low), high = span(high)),
    };
    let mut remedy = vec![Setting::ElectionTimeout(low, high)];
    if let Some(longer) = stalls::longer_client_timeout(cluster) {
        help = phrase!("helps.timeout.clients", first = help, setting = longer.to_string());
        remedy.push(longer);
    }
    (help, vec![Statement::Set(remedy)])
}

/// Blames repeated elections on the settings, if there is a grave warning about them.
pub(crate) fn explain_settings(cluster: &Cluster) -> Option<Explanation> {
    words::concerns(cluster).iter().find(|concern| concern.grave)?;
    let timing = Timing::of(cluster);
    let Some(cause) = words::describe_timing(&timing) else { return stalls::explain_loss(cluster) };
    // A longer timeout doesn't help against a wrong clock, so rule that out before suggesting one.
    let is_wrong = |id: &ServerId| ClockState::of(cluster, &cluster.machines[id]) != ClockState::Normal;
    let are_settings_sound = Timing::of_settings(&cluster.settings, cluster.machines.len(), &[]).is_sound();
    let (root_cause, (help, remedy)) = match timing.most_skewed_clock {
        Some((id, _)) if are_settings_sound && is_wrong(&id) => (RootCause::Clock(id), reset_clock(id)),
        Some(_) | None => (RootCause::ShortTimeout, longer_timeout(cluster, cluster.settings.link.latency.1)),
    };
    Some(Explanation {
        root_cause,
        cause,
        consequence: phrase!("follows.no_winner").to_string(),
        advice: help.to_string(),
        remedy,
        advises_new_cluster: false,
    })
}
