//! Recognizes which kind of object a history calls, from its operations and answers.

use super::edn::Edn;
use super::steps::{Action, Kind, Step};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Workload {
    /// Registers, key-value stores, mutexes and transactions.
    Register,
    Counter,
    /// A grow-only set. The broadcast workload is checked as one too.
    Set,
    Queue,
}

impl Workload {
    /// Recognizes the workload, and splits the keys from the values of its steps.
    ///
    /// # Errors
    /// If a step belongs to another workload.
    pub fn prepare(steps: &mut [Step]) -> Result<Workload, String> {
        let Some(action) = steps.iter().map(|step| step.action).find(|f| !Workload::Register.supports(*f))
        else {
            steps.iter_mut().for_each(Step::split_key);
            // A key-value store holds only strings, but in a register "4" is not 4.
            if !steps.iter().any(|step| matches!(step.action, Action::Get | Action::Put | Action::Append)) {
                steps.iter_mut().for_each(|step| step.value.keep_quotes_of_numbers());
            }
            return Ok(Workload::Register);
        };
        // The answer `[1 2]` may be a set or a key with its value. Only the invocations show which.
        let is_pair = |step: &Step| matches!(&step.value, Edn::List(items) if items.len() == 2);
        if steps.iter().filter(|step| step.kind == Kind::Invoke).all(is_pair) {
            steps.iter_mut().for_each(Step::split_key);
        }
        let reads_collection =
            |step: &Step| step.action == Action::Read && matches!(step.value, Edn::List(_) | Edn::Set(_));
        let adds_integer = |step: &Step| {
            (step.kind, step.action) == (Kind::Invoke, Action::Add) && step.value.integer().is_some()
        };
        let workload = if Workload::Queue.supports(action) {
            Workload::Queue
        } else if steps.iter().any(adds_integer) && !steps.iter().any(reads_collection) {
            Workload::Counter
        } else {
            Workload::Set
        };
        match steps.iter().find(|step| !workload.supports(step.action)) {
            Some(step) => Err(format!(
                "{}: :{} and :{} belong to different workloads; expected one workload per file",
                step.place,
                step.action.name(),
                action.name()
            )),
            None => Ok(workload),
        }
    }

    fn supports(self, action: Action) -> bool {
        match action {
            Action::Read => self != Workload::Queue,
            Action::Add => matches!(self, Workload::Counter | Workload::Set),
            Action::Broadcast => self == Workload::Set,
            Action::Enqueue | Action::Dequeue | Action::Drain => self == Workload::Queue,
            Action::Write
            | Action::Cas
            | Action::Get
            | Action::Put
            | Action::Append
            | Action::Acquire
            | Action::Release
            | Action::Txn => self == Workload::Register,
        }
    }

    /// Returns a note for workloads whose own checkers ask for less than linearizability.
    pub(crate) fn consistency_note(self) -> Option<&'static str> {
        match self {
            Workload::Register => None,
            Workload::Counter => Some(
                "judged as a counter; Maelstrom's g-counter and pn-counter promise only eventual consistency, which allows stale reads",
            ),
            Workload::Set => Some(
                "judged as a set; Maelstrom's broadcast and g-set promise only eventual consistency, which allows stale reads",
            ),
            Workload::Queue => Some(
                "judged as a first-in, first-out queue; many queues promise less, and may reorder or repeat values",
            ),
        }
    }
}

/// If this operation belongs to an unsupported workload, returns the workload's name and why it is unsupported.
pub(crate) fn unsupported_workload(action: &str) -> Option<(&'static str, &'static str)> {
    match action {
        "echo" => Some(("echo", "its calls share no state, so there is nothing to order")),
        "generate" => Some(("unique-ids", "its IDs only have to differ, so there is nothing to order")),
        "send" | "poll" | "assign" | "subscribe" | "crash" => Some((
            "kafka",
            "a poll may lag and offsets may have gaps, so no order of calls determines the answers",
        )),
        "transfer" => Some(("bank", "its history does not record the initial balances")),
        _ => None,
    }
}
