//! Finds the stops of a run that has no captions.
//!
//! These are its turning points, vote requests and snapshots halfway through their flight, a read that waits, a repeat
//! that is recognised, and finally the settled cluster.

mod search;

use super::{is_turning_point, is_vote_request};
use crate::raft::Time;
use crate::raft::message::Message;
use crate::raft::note::{CommittedBy, Note};
use crate::recording::{Moment, Player};
use crate::sim::event::{Event, EventDetail, Trigger};
use crate::sim::packet::Packet;
use crate::sim::statement::{Party, Statement};
use crate::story::caption::describe_event;
use crate::words;
use crate::words::language::phrase;
use search::Scan;

pub use search::{Outcome, Search};

/// A cluster that has this many stops or events after its last statement is taken never to settle.
const MAX_STOPS_TO_SETTLE: usize = 40;
const MAX_EVENTS_TO_SETTLE: usize = 200_000;

/// A time, and the number of events that have happened at that time. Unlike a [`Moment`], positions can be ordered.
pub type Position = (Time, u32);

/// A moment at which *Next* waits.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AutomaticStop {
    pub position: Position,
    /// What happens there; `None` at the beginning and the end, where the state of the whole cluster matters.
    pub sentence: Option<String>,
}

/// Returns the moment at a position.
pub fn moment_of((at, events): Position) -> Moment {
    Moment { at, after: Some(events) }
}

/// Returns the first stop after the player's position; `None` if the cluster has settled.
///
/// This plays all events on the way, however many there are. A page that must stay responsive uses a [`Search`].
pub fn next(player: &Player) -> Option<AutomaticStop> {
    finish(Search::for_next(player))
}

/// Returns the last stop before the player's position, or else the beginning. Like [`next`], it has no limit.
pub fn previous(player: &Player) -> AutomaticStop {
    finish(Search::for_previous(player)).expect("the beginning is a stop")
}

fn finish(mut search: Search) -> Option<AutomaticStop> {
    match search.advance(u64::MAX) {
        Outcome::Found(stop) => Some(stop),
        Outcome::Settled | Outcome::Unfinished => None,
    }
}

/// Returns the position at which the cluster settles after the run's last statement; `None` if it never does, for
/// example under load.
pub fn last(player: &Player) -> Option<Position> {
    let mut replay = player.clone();
    let statement = player.recording().acts.iter().next_back();
    let mut position = statement.map_or((Time(0), 0), |act| (act.at, act.nth + 1));
    replay.go_to(moment_of(position));
    let mut scan = Scan::new(&replay);
    let mut stops = 0;
    for _ in 0..MAX_EVENTS_TO_SETTLE {
        match scan.step(&mut replay) {
            Outcome::Unfinished => {}
            Outcome::Settled => return Some(position),
            Outcome::Found(settled) if settled.sentence.is_none() => return Some(settled.position),
            Outcome::Found(_) if stops + 1 == MAX_STOPS_TO_SETTLE => return None,
            Outcome::Found(stop) => {
                position = stop.position;
                scan = Scan::new(&replay);
                stops += 1;
            }
        }
    }
    None
}

/// Describes the player's latest event; `None` if that event is no stop.
fn describe_stop(player: &Player) -> Option<String> {
    let (event, before) = player.events().split_last()?;
    let checked = player.checked();
    describe_decisive_detail(event).or_else(|| {
        is_turning_point(event, checked).then(|| describe_event(&checked.cluster, before, event, true).text)
    })
}

/// Returns the next stop that shows messages which are in flight now. Messages that were sent together share a stop.
fn next_flight(player: &Player) -> Option<AutomaticStop> {
    let events = player.events();
    let halfway = |packet: &Packet| {
        let sending = &events[events.binary_search_by_key(&packet.sent_in, |event| event.id).ok()?];
        let arrivals = sending.news.iter().filter_map(|detail| {
            let EventDetail::Sent(other) = detail else { return None };
            is_worth_watching(other).then_some(other.arrives_at.0)
        });
        Some(Time(packet.sent_at.0.midpoint(arrivals.min()?))).filter(|at| *at > player.now())
    };
    let cluster = &player.checked().cluster;
    // A leader sends its snapshot again and again to a server that is down or cut off.
    let can_arrive = |packet: &Packet| {
        matches!((packet.from, packet.to), (Party::Server(from), Party::Server(to))
            if cluster.can_talk(from, to) && cluster.machines.get(&to).is_some_and(|it| it.is_running()))
    };
    let flights = cluster.network.in_flight.values();
    let watched = flights
        .filter(|flight| !flight.held && is_worth_watching(&flight.packet) && can_arrive(&flight.packet));
    let (at, packet) =
        watched.filter_map(|it| Some((halfway(&it.packet)?, &it.packet))).min_by_key(|it| it.0)?;
    let message = packet.message()?;
    let sentence = if matches!(message, Message::PreVote(_)) {
        phrase!("stops.flight.pre_votes", s = packet.from)
    } else if is_vote_request(message) {
        phrase!("stops.flight.votes", s = packet.from)
    } else {
        phrase!("stops.flight.snapshot", s = packet.from, to = packet.to)
    };
    Some(AutomaticStop { position: (at, 0), sentence: Some(sentence.to_string()) })
}

fn is_worth_watching(packet: &Packet) -> bool {
    packet.message().is_some_and(|message| {
        is_vote_request(message) || matches!(message, Message::InstallSnapshot(part) if part.offset == 0)
    })
}

/// Describes the part of an event that a teacher would point at, where the usual sentence would name another part. For
/// example, a removed leader steps down in the event in which it commits.
fn describe_decisive_detail(event: &Event) -> Option<String> {
    let commits =
        event.notes().any(|(_, note)| matches!(note, Note::Committed { by: CommittedBy::Majority, .. }));
    let appends = event.notes().any(|(_, note)| matches!(note, Note::Appended { .. }));
    let detail = event.news.iter().find(|detail| {
        let EventDetail::Server(_, note) = detail else {
            return commits && matches!(detail, EventDetail::Applied { repeated: true, .. });
        };
        matches!(note, Note::ReadWaits { .. })
            || commits && matches!(note, Note::SteppedDown { was: "leader", .. })
            || appends && matches!(note, Note::Configured { configuration, .. } if configuration.is_joint())
    })?;
    let (sentence, _) = words::caption_phrase(&[], &Event { news: vec![detail.clone()], ..event.clone() });
    Some(sentence.in_selected_words().to_string())
}

/// Returns whether an event changes what the picture of a resting cluster shows.
fn changes_state(event: &Event) -> bool {
    let is_change = |note: &Note| {
        matches!(
            note,
            Note::Accepted { stored: 1.., .. }
                | Note::Matched { .. }
                | Note::Committed { .. }
                | Note::Follows { .. }
        )
    };
    event.notes().any(|(_, note)| is_change(note))
        || matches!(&event.trigger, Trigger::Act(statement) if !matches!(**statement, Statement::Note(_)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::examples::EXAMPLES;
    use crate::recording::Recording;

    /// Returns the sentence of each stop of a script's run, and the player at the last stop.
    fn play(script: &str) -> (Vec<String>, Player) {
        let mut player = Player::open(Recording::of_text(script).unwrap().0).unwrap();
        let mut sentences = Vec::new();
        while let Some(stop) = next(&player) {
            let before = player.time_and_event_count();
            player.go_to(moment_of(stop.position));
            assert_eq!(previous(&player).position, before, "going back from {stop:?}");
            sentences.push(stop.sentence.unwrap_or("settled".into()));
            assert!(sentences.len() < 80, "{sentences:#?}");
        }
        (sentences, player)
    }

    #[test]
    fn an_election_and_a_write_stop_at_what_a_teacher_talks_about() {
        let (stops, _) = play("cluster 5\ntimeout S1\nrun 2s\nSET x 1\nrun 1s");
        let election = ["timer", "RequestVote", "2 of the 3", "leads term 1", "saved entry 1"];
        let write = ["entry 2", "saved entry 2", "has its answer", "learns from S1"];
        assert_eq!(stops.len(), election.len() + write.len(), "{stops:#?}");
        assert!(
            stops.iter().zip(election.iter().chain(&write)).all(|(stop, words)| stop.contains(words)),
            "{stops:#?}"
        );
    }

    #[test]
    fn a_split_vote_stops_when_each_candidate_has_its_last_answer() {
        let split = "cluster 4\nset timers=off fsync=0ms\ntimeout S1\ntimeout S4\ndeliver S1 -> S2\ndeliver S4 -> S3\nsettle";
        let (stops, _) = play(split);
        assert_eq!(stops.len(), 2 + 2 + 2, "{stops:#?}");
    }

    #[test]
    fn the_decisive_moment_is_one_stop() {
        let situation = |title: &str| EXAMPLES.iter().find(|it| it.title() == title).unwrap().script;
        for (script, words) in [
            (situation("Snapshot catch-up"), "InstallSnapshot"),
            (situation("Exactly once"), "S2 has already applied"),
            (situation("Joint consensus"), "S1 is no longer leader"),
            (situation("Joint consensus"), "S1 uses a new configuration"),
            ("cluster 3\nset reads=index\ntimeout S1\nrun 200ms\nGET x", "holds back a read"),
        ] {
            let (stops, _) = play(script);
            assert_eq!(stops.iter().filter(|stop| stop.contains(words)).count(), 1, "{words}: {stops:#?}");
        }
    }

    #[test]
    fn an_interrupted_search_finds_the_same_stops() {
        let finish_in_steps = |mut search: Search| loop {
            match search.advance(1) {
                Outcome::Unfinished => {}
                Outcome::Found(stop) => return Some(stop),
                Outcome::Settled => return None,
            }
        };
        let script = "cluster 3\ntimeout S1\nrun 4s\nSET x 1\nrun 1s\nkill S1";
        let mut player = Player::open(Recording::of_text(script).unwrap().0).unwrap();
        while let Some(stop) = finish_in_steps(Search::for_next(&player)) {
            assert_eq!(next(&player).as_ref(), Some(&stop));
            let before = player.time_and_event_count();
            player.go_to(moment_of(stop.position));
            assert_eq!(finish_in_steps(Search::for_previous(&player)).unwrap().position, before);
        }
        assert_eq!(last(&player), Some(player.time_and_event_count()));
    }

    #[test]
    fn a_fault_after_two_quiet_minutes_is_the_next_stop() {
        let (stops, _) = play("cluster 5\ntimeout S1\nrun 120s\nkill S1\nrun 1s");
        let crash = stops.iter().position(|stop| stop.contains("S1 crashes")).expect("the crash is a stop");
        assert!(stops[crash - 1].contains("saved entry 1"), "{stops:#?}");
    }

    #[test]
    fn at_the_last_stop_the_followers_have_caught_up() {
        let (stops, player) = play("cluster 3\ntimeout S1");
        assert_eq!(stops.last().unwrap(), "settled");
        let hosts = player.checked().cluster.machines.values().flat_map(|machine| &machine.host);
        assert_eq!(hosts.map(|host| host.server.commit_index.0).collect::<Vec<_>>(), [1, 1, 1]);
        assert_eq!(last(&player), Some(player.time_and_event_count()));
    }
}
