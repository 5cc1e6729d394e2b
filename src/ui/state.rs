//! All logic of the user interface: a message and a model give the next model. No Yew and no browser, so it is tested natively.
//!
//! `types` holds the model's data types. The other modules are features, in this order:
//!
//! | feature | what it does |
//! |---|---|
//! | `model`, `visit` | Holds the model, with the open activity and the places that the visitor has left |
//! | `time` | Plays and seeks, and keeps the History's scroll position and level of detail |
//! | `run`, with `run/runs/autosave.rs` | Changes the run: statements, notes, branches, undo and saving |
//! | `lesson` | Plays lessons, challenges and lecture plans. `lesson/preview.rs` opens other people's lessons, which are untrusted |
//! | `screen` | Derives the layout, opens and closes tools and dialogs, and switches the theme |
//! | `puzzles` | Shows the log puzzles, and opens their runs as generated lessons |
//! | `decide` | Opens the rounds of *Be a server*, and marks their answers |
//! | `live` | Watches a real cluster |
//! | `commands`, `stage/queue.rs`, `statements` | Lets a command wait for its turn. Passes each statement to `live` or `run`, and reports what changed to the guide, the autosave, the console's transcript and the lesson |
//! | `picture` | Exports a view as SVG |
//! | `history` | Chooses between the ring and the History, and keeps the History up to date |
//! | `find` | Handles the selection, *Why?*, the list of events and the command palette |
//! | `console` | Runs typed lines and scripts |
//! | `run/runs`, `run/scenario`, `run/sharing` | Opens saved runs, files, scenarios and links. A link may hold a script or lead to a lesson |
//! | `find/search` | Looks for a run that fails without a rule, and opens that run |
//! | `story` | Plays a run from stop to stop, and leads back from a "what if" |
//! | `decide/controls.rs` | Handles the buttons and the clicker in a round, and opens a mistake as a story |
//! | `guide` | Handles the three buttons, and the prompts for a new visitor |
//! | `stops` | Lists the stops of whatever the guide narrates, with the messages of its controls |
//! | `stage`, `article` | Handles the first screen's command field and menus, and the requests of an article that embeds the page |
//! | `next` | Decides what *Next* and *Back* do in each activity |
//! | the files in `visit/` | Changes the activity, and handles the address, the browser's Back button and a reload |
//! | `pace`, `startup`, `typing` | Does what concerns all features: asks for frames, creates a fresh model or run, and handles keys that are typed outside a field |
//! | `update` | Calls the handler of each message |
//!
//! A feature may use only the features above it in this table. It may also use any file that doesn't import `Model`,
//! directly or indirectly, such as `console/state.rs` or `keys.rs`.
//!
//! If a feature has work for a later feature, it returns that work to its caller, as `run::apply::simulate` and
//! `live::update` do. To name a type of a later feature, import the type from `types`.
//!
//! `tests/it/layering.rs` enforces this order, and refuses an import cycle of more than 20 files. The test sees only
//! imports, so it misses calls of `Model`'s methods. Two such methods concern every feature, and earlier features
//! call them: `Model::go` changes the activity, and `Model::load_run` replaces the run within an activity.

pub(crate) mod activities;
pub(crate) mod commands;
pub(crate) mod first_screen;
pub mod model;
pub mod run;
pub(crate) mod shell;
#[cfg(test)]
pub(crate) mod tests;
pub mod time;
pub(crate) mod tools;

// The paths of earlier releases.
pub use crate::ui::state::activities::lesson;
#[doc(hidden)]
pub use crate::ui::state::model as types;
pub use crate::ui::state::model::{caption, keys, msg, notice};
pub use crate::ui::state::shell::update;
pub use crate::ui::state::tools::{console, find, picture, screen};
