//! The actions that send a command, or change the queue or the command field.

use crate::raft::ServerId;
use crate::sim::statement::Statement;
use crate::story;

/// What the visitor asks the cluster to do.
///
/// All of them end in `commands::execute`, so a statement runs alike however it was entered. The variants differ only in
/// where their statements come from, and in what the screen does afterwards.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// The statement of a button or a gesture. The screen and the playback stay as they are.
    Pressed(Statement),
    /// Like `Pressed`, for the statements that an action means for the selection.
    Shortcut(UserAction),
    /// The statements that fix a problem. *Why?* closes, and the run plays on.
    Remedy(Vec<Statement>),
    /// The statements that start a fault that comes and goes. The run plays on in real time, with the clients' chart.
    InRealTime(Vec<Statement>),
    /// One of the three buttons under the ring. The run plays on.
    Button(story::Action),
    /// The ring's empty seat. The run plays on.
    AddServer,
    /// The lines of a menu's item or of an answer's button. The menu closes, and the run plays on.
    Offered(String),
    /// Lines that take the place of the field's text, as pasted ones do. Wrong lines stay in the field.
    Typed(String),
    /// Like `Typed`, for the text that is in the field.
    Submit,
    /// Like `Typed`, for the lines that are offered in place of a refused paste.
    RunRest,
    /// A line that a tool has written. A mistake in it is printed in the transcript.
    Scripted(String),
    /// Like `Scripted`, and opens *Commands* to show the answer.
    InConsole(String),
}

/// An action on the cluster or on the selected server, link or message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UserAction {
    /// Crashes the server, or restarts it.
    CrashOrStart,
    /// Fires the server's timer: the heartbeat timer of a leader, or else the election timer.
    TimeOut,
    /// Cuts the server off from the other servers.
    Isolate,
    /// Heals all links.
    Heal,
    PauseOrResume,
    /// Toggles the server's clock between half and normal speed.
    SlowClock,
    /// Compacts the server's log.
    Snapshot,
    /// Transfers leadership to the server.
    MakeLeader,
    /// Promotes a learner or demotes a voter.
    Promote,
    /// Removes the server from the cluster.
    Remove,
    /// Cycles a link through its cut directions, or duplicates a message.
    CutOrCopy,
    /// Holds or releases the message.
    Hold,
    /// Doubles the message's travel time.
    Delay,
    /// Delivers the message now.
    Deliver,
    /// Discards the message.
    Drop,
    AddServer,
    /// A client sets x to the next number.
    SetX,
}

/// An action on the commands that wait for their turn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QueueAction {
    /// Takes the command with this id out of the queue.
    Cancel(usize),
    /// Runs the waiting command with this id without waiting any longer.
    SendNow(usize),
    /// Sends further commands to this leader.
    Target(ServerId),
}

/// An action of a button or a shortcut on the command field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FieldAction {
    Focus,
    /// Begins the command that stores the visitor's name.
    AskName,
    /// Switches whether the field runs each line exactly as it is written.
    SwitchExactness,
}
