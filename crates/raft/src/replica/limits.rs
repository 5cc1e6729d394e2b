//! What ids, commands and packets may be.

/// The name of a node, unique in its cluster.
pub type NodeId = std::sync::Arc<str>;

/// The version of the format of packets and records, which is their first byte. The npm package uses its highest bit.
pub const FORMAT_VERSION: u8 = 1;

/// The maximum length of an id, in bytes.
pub const MAX_ID_BYTES: usize = 256;

/// The maximum number of ids that a node can meet between two starts, its own included.
pub const MAX_IDS: usize = u16::MAX as usize;

/// The maximum size of a command.
pub const MAX_COMMAND_BYTES: usize = 16 << 20;

/// The maximum size of an encoded packet. Only a packet with a single large command exceeds 50 kB.
pub const MAX_PACKET_BYTES: usize = MAX_COMMAND_BYTES + (64 << 10);

/// The maximum number of unfinished commands of one node, and of its unfinished reads.
pub const MAX_OPEN_REQUESTS: usize = 1 << 16;

/// The maximum size of the entries, commands or snapshot chunk in one packet. In base64 that stays below the 100 kB
/// that Express accepts by default.
pub(super) const MAX_BATCH_BYTES: usize = 48 << 10;

/// The maximum number of effects for which an emptied list keeps its memory.
pub(super) const MAX_SPARE_EFFECTS: usize = 2048;
