//! A list of stops, with the messages of the four controls that every narration has: Leave, the list, Back and Next.

/// The stops of a lesson, scenario, script, puzzle or message log. `M` is the type of the controls' messages.
#[derive(Clone, Debug, PartialEq)]
pub struct Stops<M> {
    pub title: String,
    /// What the whole narration is about; empty if the title says it all.
    pub summary: String,
    /// The number of the current stop, from 1, and the number of all stops. `None` if stops aren't counted.
    pub position: Option<(usize, usize)>,
    /// The stops that the user can jump to.
    pub list: Vec<Stop<M>>,
    /// Further actions under the list, such as *Replay*.
    pub extras: Vec<Control<M>>,
    pub leave: Control<M>,
    pub back: Control<M>,
    pub next: Control<M>,
    /// Whether *Next* would skip a question or a task.
    pub is_unfinished: bool,
}

/// An item in the list of stops.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop<M> {
    pub title: String,
    /// A sign for how the learner did, and the same in words. Both are empty for a stop without a result. An item of a plan
    /// has its start time here.
    pub result: (&'static str, &'static str),
    pub is_current: bool,
    pub open: M,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Control<M> {
    pub label: &'static str,
    /// `None` if the control has nothing to do.
    pub msg: Option<M>,
}

impl<M> Control<M> {
    pub fn new(label: &'static str, msg: M) -> Control<M> {
        Control { label, msg: Some(msg) }
    }

    pub(crate) fn only_if(self, is_possible: bool) -> Control<M> {
        Control { msg: self.msg.filter(|_| is_possible), ..self }
    }
}
