//! Maps real time to simulated time. Playback uses the chosen speed, but is faster before the first leader
//! and during quiet periods. It never jumps.
//!
//! The pace is recomputed from the player's state after every event.
//!
//! Only this module starts and stops time, and it knows why time is stopped: see [`Pause`].

use crate::raft::{Micros, Time};
use crate::recording::Player;
use crate::sim::cluster::Cluster;
use crate::sim::event::Trigger;
use crate::sim::statement::Statement;

/// The available speeds, as slowdown factors relative to real time.
pub const SPEEDS: [u32; 6] = [1000, 300, 100, 30, 10, 1];
/// How much slower than the slowest speed real servers may be replayed. Their messages take 0.1 ms.
const EXTRA_SLOWDOWNS: [u32; 2] = [10, 3];
/// From this slowdown on, there are many frames between two events.
const MIN_ANIMATED_SLOWDOWN: u32 = 100;
/// Index of the default speed, 1/100.
pub(crate) const DEFAULT_SPEED: usize = 2;
/// Index of real time.
pub(crate) const REAL_TIME: usize = SPEEDS.len() - 1;

/// Maximum real time for a period with nothing in flight, in microseconds.
const QUIET_DURATION: f64 = 600_000.0;
/// Real time until the first election starts, in microseconds.
const FIRST_ELECTION_DELAY: f64 = 850_000.0;
/// With repeated split votes, the initial speed-up ends after this multiple of the first election timeout.
const MAX_FIRST_ELECTIONS: u64 = 4;
/// Maximum real microseconds counted for one frame, so that a hidden tab resumes where it was.
const MAX_FRAME_DURATION: f64 = 100_000.0;
/// Keeps the page responsive even if very many events have the same timestamp.
const MAX_EVENTS_PER_FRAME: u32 = 2_000;
/// Real microseconds between events with reduced motion.
const REDUCED_MOTION_INTERVAL: f64 = 800_000.0;
/// How long a scenario waits at a note, in microseconds for each character.
const READING_TIME: f64 = 55_000.0;
/// The speed-up of slow playback while nothing is pending but an election timer.
const FAST_FORWARD_FACTOR: f64 = 4.0;

/// Whether time moves, and how fast.
#[derive(Clone, Debug)]
pub struct Playback {
    /// Whether time moves. A program may assign it. A pause without a reason counts as one that the page has made.
    pub playing: bool,
    /// Whether time waits temporarily, for example while a message is dragged.
    pub held: bool,
    /// Which of [`SPEEDS`] is chosen.
    pub stop: usize,
    /// The factor by which the slowest speed is slowed further, until another speed is chosen. It is usually 1.
    extra_slowdown: u32,
    /// Whether the user prefers reduced motion. Playback then steps from event to event.
    pub reduced_motion: bool,
    /// The rate to use until the first leader is elected, and the time at which to give up.
    until_leader: Option<(f64, Time)>,
    /// The fraction of a simulated microsecond carried over from the last frame.
    remainder: f64,
    /// With reduced motion, the real microseconds since the last step.
    event_age: f64,
    /// Whether a story plays: time waits at each note, and doesn't stop at a broken invariant.
    pub is_scenario: bool,
    /// Whether playback has reached a note that the story has yet to react to.
    pub has_reached_note: bool,
    /// Microseconds that are left to read the current note.
    pub reading_time_left: f64,
    /// Whether playback is sped up until an election timer fires.
    pub fast_forwards: bool,
    /// Why time is stopped. They mean nothing while `playing` is true.
    reasons: Reasons,
}

/// A reason why time is stopped. Time goes on when the last reason is lifted, or when the visitor presses *Play*.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pause {
    /// The visitor has paused or stepped. Only *Play* and *Next* end this pause.
    Chosen,
    /// The page has stopped, for example after opening a saved run. The visitor's next action ends this pause.
    Waiting,
    /// The answer to *Why?* is open.
    Why,
    /// The dialog *Share* is open.
    Share,
}

/// For each [`Pause`], whether it applies.
type Reasons = [bool; 4];

/// How fast time passes at this moment, and why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// Seeking to this time as fast as possible.
    Toward(Time),
    /// Fast enough to elect the first leader within two seconds.
    UntilLeader,
    /// Speeding through a period with nothing in flight, or until a timer fires.
    Quiet,
    /// The speed that the user chose.
    Chosen,
    /// Event by event, for reduced motion.
    Still,
}

impl Playback {
    /// Starts playing a new run, sped up until it has a leader.
    pub fn new(player: &Player, reduced_motion: bool) -> Playback {
        let until_leader = first_election(&player.checked().cluster)
            .map(|at| (at.0 as f64 / FIRST_ELECTION_DELAY, Time(at.0.saturating_mul(MAX_FIRST_ELECTIONS))));
        Playback {
            playing: true,
            held: false,
            stop: DEFAULT_SPEED,
            extra_slowdown: 1,
            reduced_motion,
            until_leader,
            remainder: 0.0,
            event_age: 0.0,
            is_scenario: false,
            has_reached_note: false,
            reading_time_left: 0.0,
            fast_forwards: false,
            reasons: Reasons::default(),
        }
    }

    /// Prepares for another run in the same activity. Keeps the speed, and a pause that the visitor has chosen.
    pub fn restart(&mut self, player: &Player) {
        let is_pause_chosen = self.is_pause_chosen();
        *self = Playback { stop: self.stop, ..Playback::new(player, self.reduced_motion) };
        if is_pause_chosen {
            self.pause(Pause::Chosen);
        }
    }

    /// Plays, whatever has stopped time.
    pub fn play(&mut self) {
        self.playing = true;
        self.reasons = Reasons::default();
    }

    pub fn pause(&mut self, reason: Pause) {
        self.adopt_assignment();
        self.playing = false;
        self.reasons[reason as usize] = true;
    }

    /// Removes a reason, and plays if it was the last one. Returns whether time has started.
    pub(crate) fn lift(&mut self, reason: Pause) -> bool {
        self.adopt_assignment();
        let was_last =
            std::mem::take(&mut self.reasons[reason as usize]) && self.reasons == Reasons::default();
        self.playing |= was_last;
        was_last
    }

    /// Lets the visitor's next action end a pause that they have chosen.
    pub(crate) fn forget_choice(&mut self) {
        if self.is_pause_chosen() {
            self.reasons[Pause::Chosen as usize] = false;
            self.reasons[Pause::Waiting as usize] = true;
        }
    }

    pub(crate) fn is_pause_chosen(&self) -> bool {
        !self.playing && self.reasons[Pause::Chosen as usize]
    }

    /// Returns whether time moves, or will move once *Why?* and *Share* are closed.
    pub(crate) fn plays_without_panels(&self) -> bool {
        let mut copy = self.clone();
        copy.lift(Pause::Why);
        copy.lift(Pause::Share);
        copy.playing
    }

    /// Makes the reasons agree with `playing`, which a program may have assigned.
    fn adopt_assignment(&mut self) {
        if self.playing {
            self.reasons = Reasons::default();
        } else if self.reasons == Reasons::default() {
            self.reasons[Pause::Waiting as usize] = true;
        }
    }

    /// Plays, unless the user has chosen to pause.
    pub fn resume(&mut self) {
        if !self.is_pause_chosen() {
            self.play();
        }
    }

    /// Returns whether time is advancing.
    pub(crate) fn is_advancing(&self) -> bool {
        self.playing && !self.held
    }

    /// Returns whether time is moving at its real speed, with animations.
    pub(crate) fn is_in_real_time(&self) -> bool {
        self.is_advancing() && !self.reduced_motion && self.slowdown() == 1
    }

    /// Returns the rate until the next event if it is slow and steady enough for browser animations.
    pub fn steady_rate(&self, player: &Player) -> Option<f64> {
        let is_even =
            matches!(self.pace(player), Pace::Chosen | Pace::Quiet) && self.reading_time_left <= 0.0;
        (self.is_advancing() && self.slowdown() >= MIN_ANIMATED_SLOWDOWN && is_even)
            .then(|| self.rate(player))
    }

    /// Selects the next slower speed, if there is one.
    pub fn slower(&mut self) {
        self.stop = self.stop.saturating_sub(1);
    }

    /// Selects the next faster speed, if there is one.
    pub fn faster(&mut self) {
        self.choose_speed(self.stop + 1);
    }

    /// Selects one of [`SPEEDS`], or the last one if `stop` is too large.
    pub(crate) fn choose_speed(&mut self, stop: usize) {
        (self.stop, self.extra_slowdown) = (stop.min(REAL_TIME), 1);
    }

    /// Selects the speed with this slowdown factor. Does nothing if there is none.
    pub(crate) fn choose_slowdown(&mut self, slowdown: u32) {
        if let Some(stop) = SPEEDS.iter().position(|speed| *speed == slowdown) {
            self.choose_speed(stop);
        }
    }

    /// Selects the slowest speed whose slowdown factor is at most `max`, which may be slower than all of [`SPEEDS`].
    pub(crate) fn slow_down_by_at_most(&mut self, max: u64) {
        let fits = |slowdown: u32| u64::from(slowdown) <= max;
        self.stop = SPEEDS.into_iter().position(fits).unwrap_or(REAL_TIME);
        self.extra_slowdown = EXTRA_SLOWDOWNS.into_iter().find(|extra| fits(SPEEDS[0] * extra)).unwrap_or(1);
    }

    /// Returns the chosen slowdown factor.
    pub fn slowdown(&self) -> u32 {
        SPEEDS[self.stop] * if self.stop == 0 { self.extra_slowdown } else { 1 }
    }

    /// Ends the speed-up before the first leader.
    pub(crate) fn end_fast_forward(&mut self) {
        self.until_leader = None;
    }

    /// Returns the real microseconds until the next event.
    pub fn until_next(&self, player: &Player) -> f64 {
        let ahead =
            player.next_at().map_or(f64::INFINITY, |at| (at - player.now()).0 as f64 - self.remainder);
        ahead / self.rate(player)
    }

    /// Advances by `wall` real microseconds. Pauses when an invariant breaks, except in a scenario.
    pub fn advance(&mut self, player: &mut Player, wall: f64) {
        if self.reading_time_left > 0.0 {
            self.reading_time_left -= wall;
            return;
        }
        let wall = wall.clamp(0.0, MAX_FRAME_DURATION);
        let violations = violation_count(player);
        if self.pace(player) == Pace::Still {
            self.advance_stepwise(player, wall, violations);
        } else {
            self.advance_smoothly(player, wall, violations);
        }
        if has_new_harm(player, violations) && !self.is_scenario {
            self.pause(Pause::Waiting);
        }
    }

    /// Leaves time to read if the latest event is a scenario's note.
    fn wait_at_note(&mut self, player: &Player) {
        if self.is_scenario
            && let Some(Trigger::Act(statement)) = player.events().last().map(|event| &event.trigger)
            && let Statement::Note(text) = &**statement
        {
            self.leave_time_to_read(text.len());
            self.has_reached_note = true;
        }
    }

    /// Makes a story wait until a text of this length has been read.
    pub(crate) fn leave_time_to_read(&mut self, length: usize) {
        self.is_scenario = true;
        self.reading_time_left = READING_TIME * length.max(1) as f64;
    }

    fn advance_stepwise(&mut self, player: &mut Player, wall: f64, violations: usize) {
        self.event_age += wall;
        if self.event_age < REDUCED_MOTION_INTERVAL {
            return;
        }
        let age = std::mem::take(&mut self.event_age);
        // Hundreds of events lie between two faults that come and go, so real time moves in jumps.
        if self.slowdown() == 1 && player.checked().cluster.has_scheduled_faults() {
            return self.advance_smoothly(player, age, violations);
        }
        player.step();
        self.wait_at_note(player);
    }

    /// Advances one event at a time, because each event may change the pace.
    fn advance_smoothly(&mut self, player: &mut Player, wall: f64, violations: usize) {
        let mut left = wall;
        let mut events = 0;
        while left > 0.0
            && events < MAX_EVENTS_PER_FRAME
            && !has_new_harm(player, violations)
            && self.reading_time_left <= 0.0
        {
            let rate = self.rate(player);
            let reach = self.remainder + left * rate;
            match player.next_at().map(|at| (at - player.now()).0 as f64) {
                Some(ahead) if ahead <= reach => {
                    left -= ((ahead - self.remainder) / rate).max(0.0);
                    self.remainder = 0.0;
                    events += 1;
                    player.step();
                    self.wait_at_note(player);
                    self.end_speed_up_if_elected(player);
                }
                _ => {
                    self.remainder = reach.fract();
                    left = 0.0;
                    player.run_to(player.now() + Micros(reach as u64));
                }
            }
        }
    }

    /// Ends the initial speed-up once there is a leader.
    fn end_speed_up_if_elected(&mut self, player: &Player) {
        if self.until_leader.is_some() && player.checked().cluster.leader().is_some() {
            self.until_leader = None;
        }
    }

    /// Returns whether the speed-up before the first leader applies.
    fn awaits_first_leader(&self, player: &Player) -> bool {
        self.until_leader.is_some_and(|(rate, end)| rate > self.chosen_rate() && player.now() < end)
            && player.checked().cluster.leader().is_none()
    }

    /// Returns the current pace.
    pub fn pace(&self, player: &Player) -> Pace {
        match quiet_segment(player) {
            _ if self.awaits_first_leader(player) => Pace::UntilLeader,
            _ if self.reduced_motion => Pace::Still,
            Some(segment) if segment / QUIET_DURATION > self.chosen_rate() => Pace::Quiet,
            _ if self.fast_forwards && self.slowdown() >= MIN_ANIMATED_SLOWDOWN => Pace::Quiet,
            _ => Pace::Chosen,
        }
    }

    /// Returns the simulated microseconds per real microsecond.
    fn rate(&self, player: &Player) -> f64 {
        match self.pace(player) {
            Pace::UntilLeader => self.until_leader.map_or(1.0, |(rate, _)| rate),
            Pace::Quiet => {
                let min = if self.fast_forwards { FAST_FORWARD_FACTOR * self.chosen_rate() } else { 0.0 };
                min.max(quiet_segment(player).unwrap_or_default() / QUIET_DURATION)
            }
            Pace::Chosen | Pace::Still | Pace::Toward(_) => self.chosen_rate(),
        }
    }

    fn chosen_rate(&self) -> f64 {
        1.0 / f64::from(self.slowdown())
    }
}

/// Returns the number of invariant violations so far.
fn violation_count(player: &Player) -> usize {
    player.checked().witness.violations().len()
}

/// Returns whether a violation after the first `known` ones is news. One harm often shows at each server in turn, so a
/// violation is none if it follows another of its kind within an election timeout.
fn has_new_harm(player: &Player, known: usize) -> bool {
    let checked = player.checked();
    let violations = checked.witness.violations();
    let timeout = checked.cluster.settings.server.election_timeout.0;
    violations.iter().enumerate().skip(known).any(|(nth, new)| {
        let mut recent = violations[..nth].iter().rev().take_while(|old| new.at < old.at + timeout);
        !recent.any(|old| std::mem::discriminant(&old.finding) == std::mem::discriminant(&new.finding))
    })
}

/// Returns the time between the last event and the next, or `None` if a message or disk write is in progress.
fn quiet_segment(player: &Player) -> Option<f64> {
    let cluster = &player.checked().cluster;
    let flies = cluster.network.in_flight.values().any(|flight| !flight.held);
    let writes = cluster.machines.values().any(|machine| !machine.disk.pending.is_empty());
    if flies || writes {
        return None;
    }
    let since = player.events().last().map_or(Time(0), |event| event.at);
    Some((player.next_at()? - since).0 as f64)
}

/// Returns the earliest election timeout, or `None` if timers are off or those of real servers.
fn first_election(cluster: &Cluster) -> Option<Time> {
    let timers = cluster.settings.timers && !cluster.is_replay();
    cluster.machines.values().filter_map(|machine| Some(machine.election_due().filter(|_| timers)?.0)).min()
}
