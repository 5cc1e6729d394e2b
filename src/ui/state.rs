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

pub(crate) mod announcements;
mod article;
pub mod caption;
mod commands;
pub mod console;
pub(crate) mod decide;
pub(crate) mod demo;
pub(crate) mod film;
pub mod find;
pub(crate) mod guide;
pub(crate) mod history;
pub(crate) mod inside;
pub(crate) mod items;
pub mod keys;
pub mod lesson;
pub(crate) mod live;
pub mod model;
pub mod msg;
mod next;
pub mod notice;
mod pace;
pub mod picture;
pub(crate) mod puzzles;
pub mod run;
pub mod screen;
pub(crate) mod stage;
pub(crate) mod startup;
pub(crate) mod statements;
pub(crate) mod stops;
pub(crate) mod story;
#[cfg(test)]
pub(crate) mod tests;
pub mod time;
pub mod types;
pub(crate) mod typing;
pub mod update;
pub(crate) mod visit;
