//! The options of the statements that start a fault that comes and goes.

use crate::raft::Micros;

/// How long something is broken, and how long it then works.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Rhythm {
    pub down: Micros,
    pub up: Micros,
}

impl Rhythm {
    /// The default of `flap`. Even etcd's longest election timeout runs out while the link is down.
    pub const FLAP: Rhythm = Rhythm { down: Micros::millis(2_000), up: Micros::millis(2_000) };
}

/// The options of `rolling-restart`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RollingRestart {
    /// How long each server is down, and the least time from its start to the next server's turn.
    pub rhythm: Rhythm,
    /// Whether a leader hands over before it is stopped.
    pub hands_over: bool,
}

impl Default for RollingRestart {
    fn default() -> RollingRestart {
        let second = Micros::millis(1_000);
        RollingRestart { rhythm: Rhythm { down: second, up: second }, hands_over: false }
    }
}

/// The options of `random-faults`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RandomFaults {
    pub kinds: FaultKinds,
    /// The average time from one fault to the next. A fault lasts a quarter to three quarters of it, and so does the calm.
    pub every: Micros,
}

/// What random faults may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultKinds {
    Crashes,
    Splits,
    Both,
}

impl Default for RandomFaults {
    fn default() -> RandomFaults {
        RandomFaults { kinds: FaultKinds::Both, every: Micros::millis(4_000) }
    }
}
