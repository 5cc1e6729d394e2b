//! Presets: groups of settings that are applied with one statement.

use crate::script::{self, Line};
use crate::sim::settings::Setting;
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// Network, disk and clock settings, with timeouts that suit them.
#[derive(Debug)]
pub struct Preset {
    pub name: &'static str,
    /// A one-line description.
    pub text: &'static str,
    /// The `set` statement that applies the preset.
    pub set: &'static str,
}

/// All presets. They set the same settings, so each fully replaces the previous one.
pub const PRESETS: &[Preset] = &[
    Preset {
        name: "Teaching",
        text: "Slow enough to watch: hops of 10 to 15 ms, the timers of the paper",
        set: "set latency=10..15ms loss=0% duplicate=0% election-timeout=150..300ms heartbeat=50ms fsync=1..3ms clock-drift=0% client-timeout=500ms",
    },
    Preset {
        name: "LAN",
        text: "One data centre: hops below a millisecond, quick disks",
        set: "set latency=200..500us loss=0% duplicate=0% election-timeout=150..300ms heartbeat=30ms fsync=500..2000us clock-drift=0.01% client-timeout=500ms",
    },
    Preset {
        name: "WAN",
        text: "Across an ocean: hops of 40 to 90 ms, and timers to match",
        set: "set latency=40..90ms loss=0.1% duplicate=0% election-timeout=1000..2000ms heartbeat=200ms fsync=1..5ms clock-drift=0.01% client-timeout=2s",
    },
    Preset {
        name: "Flaky",
        text: "A bad network: messages late, lost and doubled, disks that stall, clocks that drift",
        set: "set latency=5..60ms loss=10% duplicate=5% election-timeout=300..600ms heartbeat=50ms fsync=1..20ms clock-drift=1% client-timeout=1s",
    },
];

impl Preset {
    /// Returns `text` in the current language.
    pub fn describe(&self) -> &'static str {
        match self.name {
            "Teaching" => phrase!("preset.teaching").text(),
            "LAN" => phrase!("preset.lan").text(),
            "WAN" => phrase!("preset.wan").text(),
            "Flaky" => phrase!("preset.flaky").text(),
            _ => self.text,
        }
    }

    /// Parses the preset's settings.
    pub fn settings(&self) -> Vec<Setting> {
        match script::parse_line(self.set) {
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
            assert_eq!(preset.settings().len(), 8, "{}", preset.name);
            assert_eq!(kinds(preset), kinds(&PRESETS[0]), "{}", preset.name);
            let mut settings = Settings::default();
            settings.set_all(&preset.settings()).unwrap();
            assert_eq!(words::concerns_for_settings(&settings, 5, &[]), [], "{}", preset.name);
        }
    }

    #[test]
    fn teaching_preset_equals_the_defaults() {
        let mut settings = Settings::default();
        settings.set_all(&PRESETS[0].settings()).unwrap();
        assert_eq!(settings, Settings::default());
    }
}
