//! The rows of the table.

use raftarium_benches::work::{Core, Elect, Read, Replicate, Work};

/// What is measured in one row.
#[derive(Clone, Copy)]
pub enum Row {
    /// Commands of 16 bytes. Those of a window are proposed in one call, or else one by one.
    Replicate {
        servers: u64,
        window: u64,
        in_one_call: bool,
    },
    /// Reads by ReadIndex.
    Read {
        servers: u64,
        window: u64,
    },
    Elect {
        servers: u64,
    },
}

/// All rows, in the order of the table.
pub const ROWS: [Row; 11] = [
    Row::Replicate { servers: 3, window: 1, in_one_call: false },
    Row::Replicate { servers: 3, window: 64, in_one_call: false },
    Row::Replicate { servers: 3, window: 1024, in_one_call: false },
    Row::Replicate { servers: 3, window: 64, in_one_call: true },
    Row::Replicate { servers: 3, window: 1024, in_one_call: true },
    Row::Replicate { servers: 5, window: 1, in_one_call: false },
    Row::Replicate { servers: 5, window: 1024, in_one_call: true },
    Row::Read { servers: 3, window: 1 },
    Row::Read { servers: 3, window: 64 },
    Row::Elect { servers: 3 },
    Row::Elect { servers: 5 },
];

impl Row {
    /// Returns the text of the table's first column.
    pub fn title(self) -> String {
        match self {
            Row::Replicate { servers, window, in_one_call } => {
                let calls = if in_one_call { " in one call" } else { "" };
                format!("commands, {servers} servers, window {window}{calls}")
            }
            Row::Read { servers, window } => format!("reads, {servers} servers, window {window}"),
            Row::Elect { servers } => format!("elections, {servers} servers"),
        }
    }

    /// Returns the number of commands, reads or elections.
    pub fn count(self) -> u64 {
        match self {
            Row::Replicate { .. } => 100_000,
            Row::Read { .. } => 200_000,
            Row::Elect { .. } => 20_000,
        }
    }

    /// Prepares the row's workload for a core. `new` creates a cluster with a number of servers.
    pub fn prepare<C: Core + 'static>(self, new: impl FnOnce(u64) -> C) -> Box<dyn Work> {
        let count = self.count();
        match self {
            Row::Replicate { servers, window, in_one_call } => {
                Box::new(Replicate { cluster: new(servers), count, window, in_one_call })
            }
            Row::Read { servers, window } => Box::new(Read { cluster: new(servers), count, window }),
            Row::Elect { servers } => Box::new(Elect { cluster: new(servers), count, servers }),
        }
    }
}
