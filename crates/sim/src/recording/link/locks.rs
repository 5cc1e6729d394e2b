//! Locks disable parts of the page. A link with locks is an assignment.
//!
//! They are not a security measure: anyone can remove them from the address. The result code proves that a challenge
//! was solved.

use crate::sim::statement::{Party, Statement};
use crate::words::language::phrase;

/// Something that is locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lock {
    /// Settings and rules stay as they are.
    Settings,
    /// Servers, links and messages cannot be disturbed.
    Faults,
    /// Nothing can be typed.
    Console,
    /// There are no hints.
    Hints,
    /// There are no solutions.
    Solutions,
}

/// A set of locks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Locks(u8);

impl Lock {
    pub const ALL: [Lock; 5] = [Lock::Settings, Lock::Faults, Lock::Console, Lock::Hints, Lock::Solutions];

    /// Returns the name used in links.
    pub fn name(self) -> &'static str {
        match self {
            Lock::Settings => "settings",
            Lock::Faults => "faults",
            Lock::Console => "console",
            Lock::Hints => "hints",
            Lock::Solutions => "solutions",
        }
    }

    /// Returns the explanation shown to users.
    pub fn sentence(self) -> &'static str {
        match self {
            Lock::Settings => phrase!("message.settings_rules").text(),
            Lock::Faults => phrase!("message.servers_links").text(),
            Lock::Console => phrase!("message.console_closed").text(),
            Lock::Hints => phrase!("message.there_are").text(),
            Lock::Solutions => phrase!("message.there_are_no").text(),
        }
    }

    /// Returns the lock under which a statement falls; `None` for what clients do, for time and for notes.
    fn covering(statement: &Statement) -> Option<Lock> {
        match statement {
            Statement::Ask { .. }
            | Statement::Load { .. }
            | Statement::Timeout(Party::Client(_))
            | Statement::Note(_) => None,
            // Settling only some parties chooses whose messages arrive first.
            Statement::Settle(among) => (!among.is_empty()).then_some(Lock::Faults),
            Statement::Set(_) | Statement::Break(_) | Statement::Mend(_) => Some(Lock::Settings),
            Statement::Kill(_)
            | Statement::Start(_)
            | Statement::Wipe(_)
            | Statement::Pause(_)
            | Statement::Resume(_)
            | Statement::Clock(..)
            | Statement::Disk(..)
            | Statement::DiskFault(..)
            | Statement::ClockJump { .. }
            | Statement::Partition(_)
            | Statement::Cut(_)
            | Statement::Heal(_)
            | Statement::Link(..)
            | Statement::Flap(..)
            | Statement::FlapOff(_)
            | Statement::RollingRestart(_)
            | Statement::RandomFaults(_)
            | Statement::Timeout(Party::Server(_))
            | Statement::Beat(_)
            | Statement::Sync(_)
            | Statement::Transfer { .. }
            | Statement::Add { .. }
            | Statement::Promote { .. }
            | Statement::Demote { .. }
            | Statement::Remove { .. }
            | Statement::Reconfigure { .. }
            | Statement::Snapshot(_)
            | Statement::Hold(_)
            | Statement::Release(_)
            | Statement::Drop(_)
            | Statement::Deliver(_)
            | Statement::Delay(..)
            | Statement::Duplicate(_)
            | Statement::Send(_)
            | Statement::Real(_) => Some(Lock::Faults),
        }
    }
}

impl Locks {
    /// Returns whether this is locked.
    pub fn has(self, lock: Lock) -> bool {
        self.0 & 1 << lock as u8 != 0
    }

    /// Returns whether nothing is locked.
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Toggles a lock.
    pub fn toggle(&mut self, lock: Lock) {
        self.0 ^= 1 << lock as u8;
    }

    /// Returns the set with this lock added.
    pub fn with(self, lock: Lock) -> Locks {
        Locks(self.0 | 1 << lock as u8)
    }

    /// Returns the names of the locks, separated by commas.
    pub fn print(self) -> String {
        let names: Vec<&str> = self.all().map(Lock::name).collect();
        names.join(",")
    }

    /// Parses a list of names, ignoring unknown ones.
    pub fn read(names: &str) -> Locks {
        let named = |name: &str| Lock::ALL.into_iter().find(|lock| lock.name() == name);
        names.split(',').filter_map(named).fold(Locks::default(), Locks::with)
    }

    /// Parses a list of names from a link, in any case and with any punctuation. Also returns the first unknown name, which
    /// is empty if the list is. Hints and solutions are then locked too, because that name may have meant them.
    pub fn read_cautiously(list: &str) -> (Locks, Option<String>) {
        let mut locks = Locks::default();
        let mut unknown = None;
        for name in list.split(|letter: char| !letter.is_alphanumeric()).filter(|name| !name.is_empty()) {
            match Lock::ALL.into_iter().find(|lock| lock.name().eq_ignore_ascii_case(name)) {
                Some(lock) => locks = locks.with(lock),
                None => unknown = unknown.or(Some(name)),
            }
        }
        if unknown.is_none() && !locks.is_empty() {
            return (locks, None);
        }
        (locks.with(Lock::Hints).with(Lock::Solutions), Some(unknown.unwrap_or_default().into()))
    }

    /// Returns the lock that forbids a statement, if any.
    pub fn lock_forbidding(self, statement: &Statement) -> Option<Lock> {
        Lock::covering(statement).filter(|lock| self.has(*lock))
    }

    fn all(self) -> impl Iterator<Item = Lock> {
        Lock::ALL.into_iter().filter(move |lock| self.has(*lock))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::parse_statement;

    #[test]
    fn locks_round_trip() {
        for mask in 0..=u8::MAX >> (8 - Lock::ALL.len()) {
            assert_eq!(Locks::read(&Locks(mask).print()), Locks(mask));
        }
        assert_eq!(Locks::read("settings,magic,"), Locks::default().with(Lock::Settings));
    }

    #[test]
    fn a_lock_forbids_only_its_own_statements() {
        let check = |locks: &str, line: &str, expected: Option<Lock>| {
            assert_eq!(
                Locks::read(locks).lock_forbidding(&parse_statement(line)),
                expected,
                "{locks}: {line}"
            );
        };
        check("settings", "set latency=5..5ms", Some(Lock::Settings));
        check("settings", "break persist-vote", Some(Lock::Settings));
        check("settings", "kill S1", None);
        check("faults", "kill S1", Some(Lock::Faults));
        check("faults", "cut S1 -> S2", Some(Lock::Faults));
        check("faults", "set latency=5..5ms", None);
        for line in ["SET x 1", "load c2", "load c2 off", "timeout c1", "settle"] {
            check("faults,settings", line, None);
        }
        check("faults", "timeout S1", Some(Lock::Faults));
        check("faults", "settle S1 S2", Some(Lock::Faults));
        check("console,hints,solutions", "kill S1", None);
    }
}
