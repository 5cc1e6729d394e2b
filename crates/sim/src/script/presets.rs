//! Presets: groups of settings that are applied with one statement.

use super::line::Line;
use super::parse::parse_line;
use crate::raft::Micros;
use crate::raft::options::{BackUp, Membership};
use crate::sim::settings::{Reads, Setting};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase, verbatim};

/// Network, disk and clock settings, with timeouts that suit them.
#[derive(Debug)]
pub struct Preset {
    name: fn() -> Phrase,
    text: fn() -> Phrase,
    /// The `set` statement that applies the preset.
    pub set: &'static str,
}

/// All presets. They set the same settings, so each fully replaces the previous one.
pub const PRESETS: &[Preset] = &[
    Preset {
        name: || phrase!("message.teaching"),
        text: || phrase!("preset.teaching"),
        set: "set latency=10..15ms loss=0% duplicate=0% election-timeout=150..300ms heartbeat=50ms fsync=1..3ms clock-drift=0% client-timeout=500ms",
    },
    Preset {
        name: || verbatim("LAN"),
        text: || phrase!("preset.lan"),
        set: "set latency=200..500us loss=0% duplicate=0% election-timeout=150..300ms heartbeat=30ms fsync=500..2000us clock-drift=0.01% client-timeout=500ms",
    },
    Preset {
        name: || verbatim("WAN"),
        text: || phrase!("preset.wan"),
        set: "set latency=40..90ms loss=0.1% duplicate=0% election-timeout=1000..2000ms heartbeat=200ms fsync=1..5ms clock-drift=0.01% client-timeout=2s",
    },
    Preset {
        name: || phrase!("message.flaky"),
        text: || phrase!("preset.flaky"),
        set: "set latency=5..60ms loss=10% duplicate=5% election-timeout=300..600ms heartbeat=50ms fsync=1..20ms clock-drift=1% client-timeout=1s",
    },
];

/// What `like etcd` sets. The comments name the sources: files of etcd v3.6.0 under `server/`, and `raft.go` of its Raft
/// library. The network, the disks and the clients aren't etcd's to choose, so they stay as they are.
pub const LIKE_ETCD: [Setting; 16] = [
    // `ElectionMs` and `TickMs` in embed/config.go. raft.go draws each timeout from one to two times `ElectionMs`.
    Setting::ElectionTimeout(Micros::millis(1_000), Micros::millis(2_000)),
    Setting::Heartbeat(Micros::millis(100)),
    // `PreVote` in embed/config.go, and `raftConfig` in etcdserver/bootstrap.go. In raft.go, `CheckQuorum` brings stickiness.
    Setting::Prevote(true),
    Setting::Checkquorum(true),
    Setting::Stickiness(true),
    // `raftConfig` leaves `ReadOnlySafe`. raft.go begins a term with an empty entry, and backs up with `findConflictByTerm`.
    Setting::Reads(Reads::Index),
    Setting::Noop(true),
    Setting::BackUp(BackUp::Term),
    Setting::Membership(Membership::Single),
    // etcdserver/raft.go sends before it saves, and has `maxInflightMsgs`. It limits a message's bytes, not its entries.
    Setting::EarlySend(true),
    Setting::MaxInflight(512),
    Setting::MaxBatch(10_000),
    // `DefaultSnapshotCount` in etcdserver/server.go.
    Setting::SnapshotEvery(10_000),
    // `DefaultAutoCompactionRetention` keeps all revisions. This is as many as we allow.
    Setting::Revisions(1_000_000),
    // The leader revokes a lease through the log.
    Setting::Expiry(true),
    // etcd has no sessions, and its clients don't retry writes. Ours do, so they would write twice without sessions.
    Setting::Sessions(true),
];

impl Preset {
    /// Returns the preset that has exactly these settings.
    pub fn with_settings(settings: &[Setting]) -> Option<&'static Preset> {
        PRESETS.iter().find(|preset| preset.settings() == settings)
    }

    /// Returns the name in the current language.
    pub fn name(&self) -> String {
        (self.name)().to_string()
    }

    /// Returns a one-line description in the current language.
    pub fn describe(&self) -> &'static str {
        (self.text)().text()
    }

    /// Parses the preset's settings.
    pub fn settings(&self) -> Vec<Setting> {
        match parse_line(self.set) {
            Ok(Some(Line::Act(Statement::Set(settings)))) => settings,
            _ => Vec::new(),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::mem::discriminant;

    use super::*;
    use crate::sim::settings::Settings;
    use crate::words;

    #[test]
    fn presets_cover_the_same_settings_and_cause_no_warnings() {
        let kinds = |preset: &Preset| preset.settings().iter().map(discriminant).collect::<Vec<_>>();
        for preset in PRESETS {
            assert_eq!(preset.settings().len(), 8, "{}", preset.name());
            assert_eq!(kinds(preset), kinds(&PRESETS[0]), "{}", preset.name());
            let mut settings = Settings::default();
            settings.set_all(&preset.settings()).unwrap();
            assert_eq!(words::concerns_for_settings(&settings, 5, &[]), [], "{}", preset.name());
        }
    }

    #[test]
    fn like_etcd_is_a_set_of_its_defaults_that_causes_no_warning() {
        let line = parse_line("like etcd").unwrap().unwrap().to_string();
        let start =
            "set election-timeout=1..2s heartbeat=100ms prevote=on checkquorum=on stickiness=on reads=index ";
        assert!(line.starts_with(start) && line.ends_with(" sessions=on"), "{line}");
        assert_eq!(parse_line(&line), parse_line("Like etcd"));
        let mut settings = Settings::default();
        settings.set_all(&LIKE_ETCD).unwrap();
        assert_eq!(words::concerns_for_settings(&settings, 5, &[]), []);
    }

    #[test]
    fn teaching_preset_equals_the_defaults() {
        let mut settings = Settings::default();
        settings.set_all(&PRESETS[0].settings()).unwrap();
        assert_eq!(settings, Settings::default());
    }
}
