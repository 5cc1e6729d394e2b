//! Keeps deleted runs in the tab's memory, from where *Undo* brings them back. The storage's room is free at once.

use std::collections::BTreeMap;

use super::SavedWork;
use crate::features::lecture::item::LectureEdit;
use crate::features::runs::pending::{DeletedRun, Reopening, StorageReport, UndoPosition, UnsavedRun};

impl SavedWork<'_> {
    /// Deletes a run and its items in the lecture, and remembers both.
    pub(crate) fn delete_for_undo(&mut self, name: &str, was_open: bool, undo_position: UndoPosition) {
        if let Some(text) = self.load_run(name) {
            let listed = self.load_lecture().into_iter().enumerate();
            let items = listed.filter(|(_, item)| item.run_name() == Some(name)).collect();
            let run = DeletedRun { name: name.into(), text, items, was_open, undo_position };
            self.pending.deleted.push(run);
        }
        self.delete_run(name);
    }

    /// Stores the run that was deleted last, and its items. It overwrites no run that has taken its name meanwhile.
    /// Returns the report; `None` if nothing was deleted.
    pub(crate) fn restore_run(&mut self, now: UndoPosition) -> Option<StorageReport> {
        let DeletedRun { name: old, text, mut items, was_open, undo_position } =
            self.pending.deleted.pop()?;
        let name = self.write_run(&self.find_free_name(&old), UnsavedRun { text, replaces: None });
        for (_, item) in &mut items {
            item.rename_run(&BTreeMap::from([(&old, &name)]));
        }
        self.edit_lecture(LectureEdit::Restore(items));
        let reopening = match was_open && undo_position == now {
            false => Reopening::Stay,
            true if name == old => Reopening::Return,
            true => Reopening::Open,
        };
        Some(StorageReport::Restored { name, reopening })
    }
}
