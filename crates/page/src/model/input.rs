//! What the browser reports without being asked: the pointer, keys, the window, and other windows.

use crate::features::article::state::ArticleMsg;
use crate::features::lecture::notes_window::PresenterMsg;
use crate::features::platform::state::PlatformMsg;
use crate::model::activity::HistoryEntry;
use crate::model::press::KeyPress;
use crate::model::screen::Dialog;

/// A fact that can't be refused. If it means that the visitor wants something, the shell makes an action of it.
#[derive(Clone, Debug, PartialEq)]
pub enum Input {
    /// A character or Escape was pressed outside the command line, at this time of the page in milliseconds.
    Key {
        press: KeyPress,
        at: f64,
    },
    /// The hovered item, as a DOM attribute and its value; `None` if there is none.
    PointAt(Option<(&'static str, String)>),
    /// The pointer moved over the History without a button pressed.
    Hover {
        x: f64,
        y: f64,
    },
    /// The pointer was pressed on the History.
    PointerDown {
        x: f64,
        y: f64,
    },
    /// The pressed pointer moved to this x coordinate on the History.
    PointerMove(f64),
    PointerUp,
    /// The press on the History was cancelled, for example by a vertical swipe.
    PointerCancel,
    /// A pinch on the History, with the fingers' distance and midpoint in pixels.
    Pinch {
        apart: f64,
        x: f64,
    },
    /// A moving item on the ring is being dragged, or no longer is. Time waits during the drag.
    Dragging(bool),
    /// Servers are being grouped for a partition, or no longer are.
    Grouping(bool),
    /// The History's size was measured.
    Measured {
        width: f64,
        height: f64,
    },
    /// The window has become as small as a phone's, or larger.
    SmallScreen(bool),
    /// The system's theme has changed.
    DarkSystem(bool),
    /// The system's preference for reduced motion has changed.
    ReducedMotion(bool),
    /// The last part of the WebAssembly has loaded. An embed needs it to draw the strip that shows the whole run.
    FullyLoaded,
    /// The browser has closed this dialog. Another one may already be open.
    DialogClosed(Dialog),
    /// The browser has gone to this fragment, and to this entry of its history. A link has no entry yet.
    Arrive(String, Option<HistoryEntry>),
    /// Another tab may have written to the storage.
    StorageChanged,
    /// The folder of draft lessons was read. Holds JSON with its name and either its texts and fallback files, or an error.
    FolderRead(String),
    /// The local date, in days since 1970.
    Today(u32),
    /// A homework's page has appeared. The random number becomes the browser's mark, unless it has one.
    HomeworkShown(u64),
    /// The browser has time to judge a few more result codes. Small batches keep the page responsive.
    JudgeNext,
    /// A request from the window with the speaker's notes.
    Notes(PresenterMsg),
    /// A request from the article that embeds the page.
    Article(ArticleMsg),
    /// A message from the outer page of a learning platform's package.
    Platform(PlatformMsg),
}

impl Input {
    /// Returns false for the pointer's movements and for measurements, which come too often to derive the address each time.
    pub(crate) fn may_change_address(&self) -> bool {
        use Input::{Dragging, FullyLoaded, Grouping, Hover, Measured, PointAt, PointerMove, SmallScreen};
        !matches!(
            self,
            PointAt(_)
                | Hover { .. }
                | PointerMove(_)
                | Dragging(_)
                | Grouping(_)
                | Measured { .. }
                | SmallScreen(_)
                | FullyLoaded
        )
    }
}
