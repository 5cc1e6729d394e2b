//! Warns about settings that keep a cluster from having a stable leader.
//!
//! Nothing is simulated: each warning comes from an inequality between settings, and shows both sides of it.

use super::grammar::{format_percent, span};
use super::language::{Phrase, phrase};
use crate::facts::prospects::time_beyond_client_timeout;
use crate::facts::{Timing, list_clock_rates};
use crate::raft::{Micros, ServerId};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Reads, Settings, Share};

/// A warning about the settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Concern {
    /// Whether leaders won't last or reads may be stale. Otherwise the cluster is only slower.
    pub grave: bool,
    /// The explanation, with numbers.
    pub text: String,
}

/// 100% in parts per million, the unit of rates and shares.
const MILLION: u64 = 1_000_000;
/// 100% in parts per billion, the unit in which probabilities are multiplied.
const BILLION: u64 = 1_000_000_000;
/// A leader counts as stable if it lasts at least this many election timeouts.
const MIN_STABLE_TIMEOUTS: u64 = 10;
/// The probability of a second candidate at which a warning is shown.
const SPLIT_WARNING_CHANCE: u64 = MILLION / 4 * 3;

/// Returns the warnings about a cluster's current settings, grave ones first.
pub fn concerns(cluster: &Cluster) -> Vec<Concern> {
    let clocks = list_clock_rates(cluster);
    concerns_for_settings(&cluster.settings, clocks.len(), &clocks)
}

/// Like [`concerns`], for the given settings, number of voters and clock speeds.
pub fn concerns_for_settings(
    settings: &Settings,
    voters: usize,
    clocks: &[(ServerId, Share)],
) -> Vec<Concern> {
    if voters < 2 || !settings.timers {
        return Vec::new();
    }
    let timing = Timing::of_settings(settings, voters, clocks);
    let all = [
        check_heartbeat(&timing),
        check_vote_time(&timing),
        check_timeout_spread(&timing),
        check_loss(&timing, settings.link.loss.0.into()),
        check_lease_clocks(settings, clocks),
        check_lease_length(settings, &timing),
        check_client_timeout(settings),
    ];
    let mut found: Vec<Concern> = all.into_iter().flatten().collect();
    found.sort_by_key(|concern| !concern.grave);
    found
}

/// Returns the first grave warning about a timing; `None` if a leader lasts with it.
pub fn describe_timing(timing: &Timing) -> Option<String> {
    let concern =
        check_heartbeat(timing).or_else(|| check_vote_time(timing)).or_else(|| check_timeout_spread(timing));
    concern.filter(|_| !timing.is_sound()).map(|concern| concern.text)
}

/// Returns a clause that names the wrong clock, or an empty string.
fn name_wrong_clock(timing: &Timing) -> String {
    timing.most_skewed_clock.map_or_else(String::new, |(id, rate)| {
        phrase!("settings.clock", s = id, rate = format_percent(rate.0.into())).to_string()
    })
}

fn serious_concern(text: Phrase) -> Option<Concern> {
    Some(Concern { grave: true, text: text.to_string() })
}

fn minor_concern(text: Phrase) -> Option<Concern> {
    Some(Concern { grave: false, text: text.to_string() })
}

fn format_duration(micros: u64) -> String {
    span(Micros(micros))
}

/// A heartbeat must come before the shortest election timer runs out.
fn check_heartbeat(timing: &Timing) -> Option<Concern> {
    let low = timing.timeout.0;
    if timing.heartbeat >= low {
        return serious_concern(phrase!(
            "settings.heartbeat",
            heartbeat = format_duration(timing.heartbeat),
            timeout = format_duration(low),
            clock = name_wrong_clock(timing)
        ));
    }
    // Late votes have the same cause, and do more harm.
    if timing.has_late_heartbeats() && !timing.has_late_votes() {
        return serious_concern(phrase!(
            "settings.heartbeat.apart",
            apart = format_duration(timing.heartbeat_gap()),
            heartbeat = format_duration(timing.heartbeat),
            hops = format_duration(timing.heartbeat_gap() - timing.heartbeat),
            timeout = format_duration(low)
        ));
    }
    None
}

/// Votes must be back before the candidate's own timer runs out.
fn check_vote_time(timing: &Timing) -> Option<Concern> {
    if timing.prevents_elections() {
        return serious_concern(phrase!(
            "settings.vote.never",
            least = format_duration(timing.fastest_vote()),
            timeout = format_duration(timing.timeout.1)
        ));
    }
    if timing.has_late_votes() {
        return serious_concern(phrase!(
            "settings.vote.late",
            most = format_duration(2 * timing.longest_hop()),
            timeout = format_duration(timing.timeout.0)
        ));
    }
    None
}

/// Election timeouts must vary by more than the time a request for votes takes to arrive.
fn check_timeout_spread(timing: &Timing) -> Option<Concern> {
    let spread = timing.spread;
    let request_time = timing.longest_hop();
    if spread == 0 {
        return serious_concern(phrase!("settings.spread.none"));
    }
    if timing.has_narrow_spread() {
        return serious_concern(phrase!(
            "settings.spread",
            spread = format_duration(spread),
            heard = format_duration(request_time)
        ));
    }
    // The probability that the second of n random timers fires within h of the first is 1 − (1 − h/range)ⁿ.
    let apart = power((spread - request_time) * BILLION / spread, timing.servers - 1);
    let chance = MILLION - apart / (BILLION / MILLION);
    (chance >= SPLIT_WARNING_CHANCE).then(|| Concern {
        grave: false,
        text: phrase!(
            "settings.spread.second",
            chance = format_percent(chance),
            voters = timing.servers,
            spread = format_duration(spread),
            heard = format_duration(request_time)
        )
        .to_string(),
    })
}

/// Losing all heartbeats of one election timeout must be rare.
fn check_loss(timing: &Timing, loss: u64) -> Option<Concern> {
    if loss >= MILLION {
        return serious_concern(phrase!("settings.loss.all"));
    }
    let (low, high) = timing.timeout;
    let rows = |timeout: u64| (timeout / timing.heartbeat.max(1)).clamp(1, 64);
    let all_lost = |row: u64| power(loss * (BILLION / MILLION), row);
    // The number of timeouts, spread over the configured range, that are averaged.
    const SAMPLE_COUNT: u64 = 16;
    let drawn = (0..SAMPLE_COUNT).map(|draw| all_lost(rows(low + (high - low) * draw / (SAMPLE_COUNT - 1))));
    let chance = drawn.sum::<u64>() / SAMPLE_COUNT * (timing.servers - 1);
    let stays = u128::from(timing.heartbeat) * u128::from(BILLION) / u128::from(chance.max(1));
    let stays = u64::try_from(stays).unwrap_or(u64::MAX);
    (stays < 10 * MIN_STABLE_TIMEOUTS * high).then(|| Concern {
        grave: stays < MIN_STABLE_TIMEOUTS * high,
        text: phrase!(
            "settings.loss",
            loss = format_percent(loss),
            row = rows(low),
            chance = format_percent(all_lost(rows(low)) / (BILLION / MILLION)),
            followers = timing.servers - 1,
            stays = format_duration(stays)
        )
        .to_string(),
    })
}

/// Leases require that every clock stays within `clock-drift`.
fn check_lease_clocks(settings: &Settings, clocks: &[(ServerId, Share)]) -> Option<Concern> {
    let drift = u64::from(settings.server.clock_drift);
    let beyond = |clock: &&(ServerId, Share)| u64::from(clock.1.0).abs_diff(MILLION) > drift;
    let (id, rate) = clocks.iter().find(beyond).filter(|_| settings.reads == Reads::Lease)?;
    serious_concern(phrase!(
        "settings.lease.clock",
        s = *id,
        rate = format_percent(rate.0.into()),
        drift = format_percent(drift)
    ))
}

/// A lease should last until the next heartbeat's answers are back (D 6.4.1).
fn check_lease_length(settings: &Settings, timing: &Timing) -> Option<Concern> {
    let drift = u64::from(settings.server.clock_drift).min(MILLION);
    let lease = settings.server.election_timeout.0.0 * (MILLION - drift) / (MILLION + drift);
    let renewed = timing.heartbeat + 2 * timing.latency.1;
    if settings.reads != Reads::Lease || lease > renewed {
        return None;
    }
    minor_concern(phrase!(
        "settings.lease.short",
        lease = format_duration(lease),
        drift = format_percent(drift),
        renewed = format_duration(renewed)
    ))
}

/// The client timeout should be longer than a command takes.
fn check_client_timeout(settings: &Settings) -> Option<Concern> {
    let takes = time_beyond_client_timeout(settings)?.0;
    minor_concern(phrase!(
        "settings.clients",
        again = format_duration(settings.client_timeout.0),
        takes = format_duration(takes)
    ))
}

/// Raises a probability, in parts per billion, to the power `times`.
fn power(chance: u64, times: u64) -> u64 {
    (0..times).fold(BILLION, |all, _| all * chance / BILLION)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Time;
    use crate::raft::note::Note;
    use crate::recording::Player;
    use crate::script::{self, Line};
    use crate::sim::statement::{Setup, Statement};

    /// Returns the settings after `set` with these arguments.
    fn settings_with(words: &str) -> Settings {
        let mut settings = Settings::default();
        if let Ok(Some(Line::Act(Statement::Set(all)))) = script::parse_line(&format!("set {words}")) {
            settings.set_all(&all).unwrap();
        }
        settings
    }

    fn warnings(words: &str, clocks: &[(ServerId, Share)]) -> Vec<(bool, String)> {
        concerns_for_settings(&settings_with(words), 5, clocks)
            .into_iter()
            .map(|concern| (concern.grave, concern.text))
            .collect()
    }

    #[track_caller]
    fn check(words: &str, grave: bool, begins: &str) {
        let text = warnings(words, &[]);
        let first = text.first().unwrap_or_else(|| panic!("{words}: nothing is said"));
        assert!(first.0 == grave && first.1.starts_with(begins), "{words}: {text:?}");
    }

    #[test]
    fn harmless_settings_give_no_warning() {
        assert_eq!(warnings("loss=0%", &[]), []);
        assert_eq!(warnings("loss=5% duplicate=50%", &[]), []);
        assert_eq!(warnings("timers=off heartbeat=400ms", &[]), []);
        assert_eq!(concerns_for_settings(&settings_with("heartbeat=400ms"), 1, &[]), []);
    }

    #[test]
    fn warnings_show_both_sides_of_the_inequality() {
        check(
            "heartbeat=400ms",
            true,
            "Heartbeats come every 400 ms, but an election timer may run out after 150 ms:",
        );
        check(
            "heartbeat=147ms",
            true,
            "Heartbeats may arrive 155 ms apart (they are sent every 147 ms, and their delay varies by 8 ms)",
        );
    }

    #[test]
    fn a_round_trip_is_two_hops_and_two_writes() {
        check("latency=60..100ms", true, "A vote may take 206 ms to come back");
        check("fsync=70..80ms", true, "A vote may take 190 ms to come back");
        check("latency=200ms", true, "No election can be won: a vote takes at least 402 ms");
    }

    #[test]
    fn the_timeout_spread_must_exceed_the_latency() {
        check("election-timeout=300ms", true, "All election timeouts are equal");
        check(
            "election-timeout=300..310ms",
            true,
            "Election timers differ by at most 10 ms, but a request for votes takes 18 ms",
        );
        check(
            "election-timeout=150..200ms",
            false,
            "In 83% of elections among 5 servers, a second candidate",
        );
    }

    #[test]
    fn heartbeats_lost_in_a_row_depose_a_leader() {
        check("loss=60%", true, "At 60% loss, 3 heartbeats in a row are lost with a chance of 22%");
        check("loss=20%", false, "At 20% loss, 3 heartbeats in a row are lost with a chance of 0.8%");
        check("loss=100%", true, "Nothing arrives");
    }

    #[test]
    fn a_clock_beyond_the_drift_breaks_a_lease() {
        let slow = [(ServerId(3), Share(500_000))];
        let lease = warnings("stickiness=on reads=lease", &slow);
        assert!(
            lease[0].0
                && lease[0]
                    .1
                    .starts_with("S3's clock runs at 50%, but leases only allow for a clock-drift of 0%"),
            "{lease:?}"
        );
        assert_eq!(warnings("reads=index", &slow), []);
        let within = warnings("stickiness=on reads=lease clock-drift=20%", &[(ServerId(3), Share(900_000))]);
        assert_eq!(within, []);
        check(
            "stickiness=on reads=lease clock-drift=40%",
            false,
            "A lease lasts 64 ms (allowing for 40% of clock drift",
        );
    }

    #[test]
    fn a_slow_clock_makes_heartbeats_rare() {
        let clocks = [(ServerId(1), Share(1_000_000)), (ServerId(3), Share(250_000))];
        let slow = warnings("loss=0%", &clocks);
        assert!(slow[0].1.starts_with("Heartbeats come every 200 ms"), "{slow:?}");
        assert!(slow[0].1.contains("since S3's clock runs at 25%"), "{slow:?}");
    }

    #[test]
    fn a_short_client_timeout_gives_a_warning() {
        check("client-timeout=50ms", false, "Clients retry after 50 ms, but a command may take 66 ms");
    }

    /// Counts the elections in ten seconds, starting one second after the first leader is elected.
    fn count_elections(words: &str) -> usize {
        let setup = Setup { servers: 5, settings: settings_with(words), ..Setup::default() };
        let mut player = Player::new(setup).unwrap();
        while player.checked().cluster.leader().is_none() && player.now() < Time(10_000_000) {
            player.step();
        }
        player.run_to(player.now() + Micros(1_000_000));
        let led = player.events().last().map(|event| event.id);
        player.run_to(player.now() + Micros(10_000_000));
        let later = player.events().iter().filter(|event| Some(event.id) > led);
        later
            .flat_map(|event| event.notes())
            .filter(|(_, note)| matches!(note, Note::ElectionStarted { .. }))
            .count()
    }

    #[test]
    fn grave_warnings_match_the_simulation() {
        for calm in ["loss=0%", "loss=5%", "duplicate=50%", "latency=30..40ms"] {
            assert_eq!(count_elections(calm), 0, "{calm}");
        }
        for grave in ["heartbeat=400ms", "latency=200ms", "loss=60%", "election-timeout=40..300ms"] {
            assert!(warnings(grave, &[])[0].0, "{grave}");
            assert!(count_elections(grave) > 5, "{grave}: {}", count_elections(grave));
        }
    }
}
