//! The format of the log, which says what a server may append. `store/system.rs` describes the formats.

use super::Node;
use crate::host::system_command;
use crate::raft::Micros;
use crate::store::system::LOG_FORMAT;

impl Node {
    /// Returns whether this server knows that all members can read a format.
    ///
    /// The entry that begins the format needn't be committed: a leader appends it only after it has asked every member.
    pub fn has_log_format(&self, format: u8) -> bool {
        let host = self.host();
        let mut logged = host.server.log.iter().filter_map(|(_, entry)| system_command(&entry.payload));
        host.store.log_format() >= format || logged.any(|command| command.log_format() >= format)
    }

    /// Begins the newest format if this server leads and is the only member. There is nobody to ask, so in a new
    /// cluster that entry precedes the first request.
    pub(super) fn upgrade_alone(&mut self, uptime: Micros) {
        let host = self.host();
        if host.store.log_format() == LOG_FORMAT || !host.server.is_leader() {
            return;
        }
        let members = host.server.configuration().members();
        if members == [host.server.id].into() && !self.has_log_format(LOG_FORMAT) {
            self.record_disks(&members, LOG_FORMAT, uptime);
        }
    }
}
