//! The kinds of statement and setting, one for each variant of the language's own types.
//!
//! Exhaustive matches keep the generator complete: a new variant needs a kind here, and a new kind needs a case in
//! `unrestricted.rs` or `settings.rs`.

use crate::sim::settings::Setting;
use crate::sim::statement::{DiskFault, Statement};

macro_rules! kinds {
    ($(#[$doc:meta])* $name:ident of $type:ident { $($kind:ident $text:literal: $pattern:pat,)* }) => {
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum $name { $(#[doc = concat!("`", $text, "`")] $kind,)* }

        impl $name {
            /// All of them, in reading order.
            pub const ALL: &[$name] = &[$($name::$kind,)*];

            /// Returns the kind of a value.
            pub fn of(value: &$type) -> $name {
                match value { $($pattern => $name::$kind,)* }
            }

            /// Returns its name in reports.
            pub fn name(self) -> &'static str {
                match self { $($name::$kind => $text,)* }
            }
        }
    };
}

kinds! {
    /// A kind of statement.
    StatementKind of Statement {
        Set "set": Statement::Set(_),
        Break "break": Statement::Break(_),
        Mend "mend": Statement::Mend(_),
        Kill "kill": Statement::Kill(_),
        Start "start": Statement::Start(_),
        Wipe "wipe": Statement::Wipe(_),
        Pause "pause": Statement::Pause(_),
        Resume "resume": Statement::Resume(_),
        Clock "clock": Statement::Clock(..),
        ClockJump "clock jumps": Statement::ClockJump { .. },
        Disk "disk": Statement::Disk(..),
        DiskFails "disk fails": Statement::DiskFault(_, DiskFault::Fails),
        DiskFull "disk full": Statement::DiskFault(_, DiskFault::Full),
        DiskForgets "disk forgets": Statement::DiskFault(_, DiskFault::Forgets),
        DiskBlocks "disk blocks": Statement::DiskFault(_, DiskFault::Blocks(..)),
        Partition "partition": Statement::Partition(_),
        Cut "cut": Statement::Cut(_),
        Heal "heal": Statement::Heal(_),
        Link "link": Statement::Link(..),
        Flap "flap": Statement::Flap(..) | Statement::FlapOff(_),
        RollingRestart "rolling-restart": Statement::RollingRestart(_),
        RandomFaults "random-faults": Statement::RandomFaults(_),
        Timeout "timeout": Statement::Timeout(_),
        Beat "beat": Statement::Beat(_),
        Sync "sync": Statement::Sync(_),
        Transfer "transfer": Statement::Transfer { .. },
        Add "add": Statement::Add { .. },
        Promote "promote": Statement::Promote { .. },
        Demote "demote": Statement::Demote { .. },
        Remove "remove": Statement::Remove { .. },
        Reconfigure "reconfigure": Statement::Reconfigure { .. },
        Snapshot "snapshot": Statement::Snapshot(_),
        Hold "hold": Statement::Hold(_),
        Release "release": Statement::Release(_),
        Drop "drop": Statement::Drop(_),
        Deliver "deliver": Statement::Deliver(_),
        Delay "delay": Statement::Delay(..),
        Duplicate "duplicate": Statement::Duplicate(_),
        Send "send": Statement::Send(_),
        Ask "ask": Statement::Ask { .. },
        Load "load": Statement::Load { .. },
        Settle "settle": Statement::Settle(_),
        Note "note": Statement::Note(_),
        Real "real": Statement::Real(_),
    }
}

kinds! {
    /// A kind of setting.
    SettingKind of Setting {
        ElectionTimeout "election-timeout": Setting::ElectionTimeout(..),
        Heartbeat "heartbeat": Setting::Heartbeat(_),
        Latency "latency": Setting::Latency(..),
        Loss "loss": Setting::Loss(_),
        Duplicate "duplicate": Setting::Duplicate(_),
        Fsync "fsync": Setting::Fsync(..),
        ClockDrift "clock-drift": Setting::ClockDrift(_),
        Timers "timers": Setting::Timers(_),
        Prevote "prevote": Setting::Prevote(_),
        Stickiness "stickiness": Setting::Stickiness(_),
        Checkquorum "checkquorum": Setting::Checkquorum(_),
        Reads "reads": Setting::Reads(_),
        Sessions "sessions": Setting::Sessions(_),
        Membership "membership": Setting::Membership(_),
        EarlySend "early-send": Setting::EarlySend(_),
        Noop "noop": Setting::Noop(_),
        SnapshotEvery "snapshot-every": Setting::SnapshotEvery(_),
        SnapshotChunk "snapshot-chunk": Setting::SnapshotChunk(_),
        MaxBatch "max-batch": Setting::MaxBatch(_),
        MaxInflight "max-inflight": Setting::MaxInflight(_),
        ClientTimeout "client-timeout": Setting::ClientTimeout(_),
        MaxUncommitted "max-uncommitted": Setting::MaxUncommitted(_),
        SessionTimeout "session-timeout": Setting::SessionTimeout(_),
        Revisions "revisions": Setting::Revisions(_),
        Changes "changes": Setting::Changes(_),
        BackUp "back-up": Setting::BackUp(_),
        QuickRetry "quick-retry": Setting::QuickRetry(_),
        Expiry "expiry": Setting::Expiry(_),
    }
}
