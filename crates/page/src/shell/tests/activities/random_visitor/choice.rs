//! Chooses the steps of a visit at random.
//!
//! Each visit has its own tastes: it takes some actions often and others never. That reaches rare sequences much sooner than
//! equal chances do (Groce et al., "Swarm Testing", 2012).

use std::collections::{BTreeMap, BTreeSet};

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::replies::Reply;
use super::session::{BROWSER_CHANGES, Session};
use super::step::{Aim, Intent, Step, Verb};
use crate::recording::link::locks::Lock;

/// The addresses that can carry locks.
const ASSIGNMENTS: [&str; 7] = [
    "#script=run%20400ms",
    "#script=run%20400ms%0ASET%20lock%20me%20TTL%203600s%0Arun%20100ms",
    "#lesson=02-leader-election&step=why-a-majority",
    "#lesson=02-leader-election&step=make-one-lead",
    "#lesson=01-one-server&step=lose-one",
    "#challenge=elect-s3",
    "#challenge=stop-the-service",
];

const OTHER_ADDRESSES: [&str; 11] = [
    "#puzzle=4",
    "#scenario=crash",
    "#scenario=figure-8",
    "#situation=figure-7",
    "#homework=two-leaders,stop-the-service",
    "#puzzle=4",
    "#logs=1,1/1/1",
    "#decide=7",
    "#live",
    "#live",
    "#lessons",
];

const LINES: [&str; 31] = [
    "SET x 1",
    "SET x 2",
    "SET lock me TTL 3600s",
    "GET x",
    "c2: INCR n",
    "load c2 rate=5/s",
    "kill S1",
    "kill leader",
    "start S1",
    "timeout S2",
    "add S6",
    "remove S3",
    "partition S1 | S2 S3",
    "heal",
    "set prevote=on",
    "like etcd",
    "flap S1 - S2 down=100ms up=100ms",
    "rolling-restart handover",
    "random-faults every=200ms",
    "random-faults off",
    "break persist-vote",
    "note \"Look\"",
    "run 100ms",
    "run 400ms",
    "step 3",
    "run until leader S5 within 70ms",
    "at 700ms kill S2",
    "at 700ms/1",
    "cluster 3",
    "seed 5",
    "kil S2",
];

/// The addresses, lines and controls that one action offers.
type Options = BTreeMap<Aim, Vec<Step>>;

pub struct Chooser {
    random: Pcg32,
    /// How much this visit likes each action.
    weights: BTreeMap<Aim, usize>,
    /// The chance that a reply arrives before the visitor's next step, in percent.
    promptness: usize,
}

impl Chooser {
    pub fn new(seed: u64) -> Chooser {
        let mut chooser = Chooser { random: Pcg32::new(seed, 0), weights: BTreeMap::new(), promptness: 0 };
        chooser.promptness = chooser.pick(&[15, 50, 90]);
        for action in Aim::ALL {
            let weight = find_usual_weight(action) * chooser.pick(&[0, 1, 1, 4]);
            chooser.weights.insert(action, weight);
        }
        chooser
    }

    fn below(&mut self, count: usize) -> usize {
        self.random.next_u32() as usize % count
    }

    fn pick<T: Clone>(&mut self, options: &[T]) -> T {
        options[self.below(options.len())].clone()
    }

    fn pick_address(&mut self) -> String {
        if self.below(5) < 2 {
            return self.pick(&OTHER_ADDRESSES).into();
        }
        let address = self.pick(&ASSIGNMENTS);
        let mut locks = Vec::from_iter(Lock::ALL.map(Lock::name));
        let has_locks = self.below(2) == 0;
        locks.retain(|_| has_locks && self.below(3) == 0);
        if locks.is_empty() { address.into() } else { format!("{address}&locks={}", locks.join(",")) }
    }

    /// Returns the steps that open the page and choose its surface.
    pub fn choose_beginning(&mut self) -> Vec<Step> {
        let address = if self.below(6) == 0 { String::new() } else { self.pick_address() };
        match self.below(10) {
            0 => vec![Step::new(Verb::Embed, address)],
            1 => vec![Step::new(Verb::Open, address), Step::new(Verb::Press, "Present")],
            2 => vec![Step::new(Verb::Open, address), Step::new(Verb::Browser, "window is small")],
            // Few visits would stay by chance until the real servers appear.
            3 => vec![
                Step::new(Verb::Open, "#live"),
                Step::new(Verb::Deliver, Reply::Connection.name()),
                Step::new(Verb::Frames, "25"),
            ],
            _ => vec![Step::new(Verb::Open, address)],
        }
    }

    pub fn choose_step(&mut self, session: &Session) -> Step {
        if !session.pending_replies().is_empty() && self.below(100) < self.promptness {
            let verb = if self.below(8) == 0 { Verb::Fail } else { Verb::Deliver };
            let reply = self.pick(session.pending_replies());
            // A search takes longer than a download.
            if reply != Reply::Search || self.below(5) == 0 {
                return Step::new(verb, reply.name());
            }
        }
        let options = self.list_options(session);
        let mut actions = Vec::new();
        for action in options.keys() {
            actions.extend(vec![*action; self.weights[action]]);
        }
        actions.push(Aim::Wait);
        let action = self.pick(&actions);
        if self.below(4) == 0 { self.pick(&options[&action]) } else { self.pick_fairly(&options[&action]) }
    }

    /// Picks a verb, then a first word, then a step. Otherwise a long list, such as the palette's settings, would crowd out the rest.
    fn pick_fairly(&mut self, steps: &[Step]) -> Step {
        let keys: [fn(&Step) -> String; 2] =
            [|step| step.verb.name(), |step| step.text.split(' ').next().unwrap_or_default().into()];
        let mut steps = steps.to_vec();
        for key in keys {
            let chosen = self.pick(&Vec::from_iter(BTreeSet::from_iter(steps.iter().map(key))));
            steps.retain(|step| key(step) == chosen);
        }
        self.pick(&steps)
    }

    fn list_options(&mut self, session: &Session) -> Options {
        let mut options = Options::new();
        let mut add =
            |action, verb, text: &str| options.entry(action).or_default().push(Step::new(verb, text));
        // Listing the palette takes longer than most steps.
        let further_verb = self.pick(&[Verb::Palette, Verb::Key]);
        for verb in [Verb::Press, Verb::Menu, further_verb] {
            for control in session.list_controls(verb) {
                add(control.intent.action, verb, &control.label);
            }
        }
        if session.has_field() {
            for line in LINES {
                add(Intent::of_lines(line).action, Verb::Enter, line);
            }
            let mut pasted = Vec::new();
            while pasted.len() < 2 {
                let line = self.pick(&LINES);
                pasted.extend((Intent::of_lines(line).action == Aim::Command).then_some(line));
            }
            add(Aim::Command, Verb::Paste, &pasted.join("\n"));
            add(Aim::Mistake, Verb::Paste, &pasted.join("\nkil S2\n"));
            add(Aim::Edit, Verb::Type, "SET y");
        }
        for frames in ["1", "5", "25"] {
            add(Aim::Wait, Verb::Frames, frames);
        }
        for change in BROWSER_CHANGES {
            add(Aim::Browser, Verb::Browser, change);
        }
        add(Aim::Link, Verb::Link, &self.pick_address());
        add(Aim::History, Verb::Back, "");
        add(Aim::History, Verb::Forward, "");
        add(Aim::Reload, Verb::Reload, "");
        options
    }
}

/// Returns how often an average visit takes an action that is possible. The rarely possible ones get more.
fn find_usual_weight(action: Aim) -> usize {
    match action {
        Aim::Command => 12,
        Aim::Skip => 10,
        Aim::Look | Aim::Wait | Aim::Seek => 6,
        Aim::Proceed | Aim::PlayOrPause | Aim::Queue | Aim::Search => 4,
        Aim::Mistake | Aim::Open | Aim::Branch | Aim::Undo | Aim::Redo => 2,
        Aim::Edit | Aim::Leave | Aim::Link | Aim::History | Aim::Reload | Aim::Browser => 1,
        // `promptness` decides about these.
        Aim::Reply | Aim::FailedReply => 0,
    }
}
