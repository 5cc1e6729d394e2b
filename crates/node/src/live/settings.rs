//! What all servers of a real cluster agree on when it is founded.

use serde::{Deserialize, Serialize};

use crate::raft::options::{BackUp, Changes};
use crate::script::line::Line;
use crate::script::parse::parse_line;
use crate::sim::settings::{Setting, Settings};
use crate::sim::statement::Statement;

/// The settings of real servers, where they differ from the simulator's. No old revisions are kept, because in a snapshot
/// each holds a copy of the whole value that it changed.
const DEFAULTS: &str = "prevote=on stickiness=on checkquorum=on early-send=on max-batch=128 snapshot-every=10000 \
                        snapshot-chunk=262144 revisions=0 latency=0ms";

/// The maximum of `max-batch` and `snapshot-chunk`, so that every message fits into a frame.
const MAX_BATCH: u64 = 128;
const MAX_CHUNK_BYTES: u64 = 1 << 20;

/// The identity and the settings of a cluster. They never change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ClusterInfo {
    /// A random number. It keeps clusters apart and seeds the election timers.
    pub id: u64,
    /// The settings, as after `set`. Later ones override earlier ones.
    pub settings: String,
}

impl ClusterInfo {
    /// Describes a new cluster. The defaults are included, so that a release with other defaults doesn't change it.
    ///
    /// # Errors
    /// If a setting is invalid, or isn't for real servers.
    pub fn new(id: u64, settings: &str) -> Result<ClusterInfo, String> {
        let info = ClusterInfo { id, settings: format!("{DEFAULTS} {settings}").trim().into() };
        info.parse_settings().map(|_| info)
    }

    /// Checks that the cluster already has these settings.
    ///
    /// # Errors
    /// If they are invalid or would change it.
    pub fn check_unchanged(&self, settings: &str) -> Result<(), String> {
        let wanted = ClusterInfo { id: self.id, settings: format!("{} {settings}", self.settings) };
        if wanted.parse_settings()? != self.parse_settings()? {
            return Err(
                "this cluster was founded with other settings. `raftarium init --set` chooses them; to change them \
                 later, use `raftarium backup` and `raftarium restore --set`"
                    .into(),
            );
        }
        Ok(())
    }

    /// Returns the settings.
    ///
    /// # Errors
    /// As for [`new`](ClusterInfo::new).
    pub fn parse_settings(&self) -> Result<Settings, String> {
        let mut all = Vec::new();
        for word in self.settings.split_whitespace() {
            let expected = || format!("expected a setting such as `reads=lease`, found `{word}`");
            word.find('=').ok_or_else(expected)?;
            let line = parse_line(&format!("set {word}")).map_err(|error| error.message())?;
            let Some(Line::Act(Statement::Set(settings))) = line else { return Err(expected()) };
            if let Some(why) = settings.iter().copied().find_map(unsupported_reason) {
                return Err(format!("real servers can't use `{word}`: {why}"));
            }
            all.extend(settings);
        }
        let mut settings = Settings::default();
        settings.set_all(&all).map_err(|refused| refused.to_string())?;
        Ok(settings)
    }
}

/// Returns why real servers can't use a setting, or `None` if they can.
fn unsupported_reason(setting: Setting) -> Option<String> {
    match setting {
        Setting::Loss(_)
        | Setting::Duplicate(_)
        | Setting::Fsync(..)
        | Setting::Timers(_)
        | Setting::Expiry(_) => Some("it is part of the simulation".into()),
        Setting::Sessions(on) => (!on).then(|| "they retry requests, which would then count twice".into()),
        Setting::Changes(changes) => {
            (changes != Changes::Careful).then(|| "a mistaken change could stop the cluster for good".into())
        }
        Setting::BackUp(back_up) => {
            (back_up != BackUp::Term).then(|| "a server that is far behind would hardly catch up".into())
        }
        Setting::QuickRetry(on) => on.then(|| "it is for simulated clients".into()),
        Setting::MaxBatch(entries) => (entries > MAX_BATCH).then(|| format!("the maximum is {MAX_BATCH}")),
        Setting::SnapshotChunk(bytes) => (!(1..=MAX_CHUNK_BYTES).contains(&bytes))
            .then(|| format!("it must be between 1 and {MAX_CHUNK_BYTES}")),
        Setting::SnapshotEvery(entries) => (entries == 0).then(|| "the disk would grow for ever".into()),
        Setting::ElectionTimeout(..)
        | Setting::Heartbeat(_)
        | Setting::Latency(..)
        | Setting::ClockDrift(_)
        | Setting::Prevote(_)
        | Setting::Stickiness(_)
        | Setting::Checkquorum(_)
        | Setting::Reads(_)
        | Setting::Membership(_)
        | Setting::EarlySend(_)
        | Setting::Noop(_)
        | Setting::MaxInflight(_)
        | Setting::ClientTimeout(_)
        | Setting::MaxUncommitted(_)
        | Setting::SessionTimeout(_)
        | Setting::Revisions(_) => None,
    }
}
