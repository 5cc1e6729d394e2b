//! Plays a trial's steps in the simulator, and writes them as a script with captions.
//!
//! Each step takes the same time. A message that a later step needs is delayed until then, and any other is lost.
//! Around a wrong decision, the script switches off the rules that the trial has switched off.

use super::answer::{Difference, describe_harm};
use super::language::Expression;
use super::rule::Rule;
use super::schedule::Step;
use super::trial::{PlayedStep, Trial};
use crate::check::Violation;
use crate::decide::HARMS;
use crate::raft::server::Server;
use crate::raft::{Micros, ServerId};
use crate::recording::Player;
use crate::script::line::{Claim, Condition};
use crate::script::{Line, parse_line};
use crate::sim::packet::{MessageId, Pattern};
use crate::sim::statement::{ClientId, Party, Setup, Statement};
use crate::words::join_sentences;
use crate::words::language::{Phrase, phrase};

const STEP_TIME: Micros = Micros::millis(10);
/// A little longer than a step, so that a message has almost arrived when the script delivers it.
const LATENCY: Micros = Micros::millis(11);

/// A run in which every server uses the learner's rule, and which ends in harm.
#[derive(Clone, Debug, PartialEq)]
pub struct Story {
    /// The run, with its captions in the current language.
    pub script: String,
    /// What each of the script's notes says, apart from the parts of the expression.
    pub sentences: Vec<Phrase>,
    /// The decisions that go against Figure 2, in order.
    pub wrong: Vec<WrongDecision>,
    pub harm: Violation,
}

#[derive(Clone, Debug, PartialEq)]
pub struct WrongDecision {
    /// The position of its caption among the script's notes, from zero.
    pub note: usize,
    pub server: ServerId,
    pub difference: Difference,
}

impl Story {
    /// Returns `None` unless the simulator can play every step, and its checker finds harm.
    pub(super) fn record(rule: Rule, expression: &Expression, trial: &Trial) -> Option<Story> {
        let mut setup = Setup { servers: trial.servers().len() as u16, ..Setup::default() };
        setup.settings.server = trial.servers()[0].options.clone();
        setup.settings.timers = false;
        setup.settings.fsync = (Micros(0), Micros(0));
        setup.settings.link.latency = (LATENCY, LATENCY);
        let player = Player::new(setup).ok()?;
        let mut recorder =
            Recorder { player, messages: Vec::new(), writes: 0, sentences: Vec::new(), wrong: Vec::new() };
        let harm = recorder.play(trial.played(), expression)?;
        recorder.caption(describe_harm(&harm), None)?;

        let text = expression.text().split_whitespace().collect::<Vec<_>>().join(" ");
        let title = phrase!("written.story.title", rule = rule.id(), text = text);
        let subject = if matches!(rule, Rule::Win | Rule::Count) { RING } else { LOGS };
        let run = recorder.player.recording().to_script(recorder.player.now());
        let expectation = Line::Expect(Condition::that(Claim::Violated(harm.invariant)));
        let script = format!("# {title}\n{subject}\n{run}{expectation}\n");
        Some(Story { script, sentences: recorder.sentences, wrong: recorder.wrong, harm })
    }
}

const RING: &str = "# Subject: ring paper";
const LOGS: &str = "# Subject: logs terms paper";

struct Recorder {
    player: Player,
    /// For each message that servers have sent to each other, its number or that of its latest copy.
    messages: Vec<MessageId>,
    writes: u32,
    sentences: Vec<Phrase>,
    wrong: Vec<WrongDecision>,
}

impl Recorder {
    /// Plays steps until the harm, and returns that.
    fn play(&mut self, steps: &[PlayedStep], expression: &Expression) -> Option<Violation> {
        self.caption(phrase!("written.story.start"), None)?;
        for (position, played) in steps.iter().enumerate() {
            let id = played.step.server();
            let before = self.server(id)?.clone();
            let later = &steps[position + 1..];
            self.play_step(played, later)?;
            if let Some(case) = &played.wrong {
                self.caption_wrong_decision(id, Difference::new((**case).clone(), expression))?;
            }
            let violations = self.player.checked().witness.violations();
            if let Some(harm) = violations.iter().find(|violation| HARMS.contains(&violation.invariant)) {
                return Some(harm.clone());
            }
            if played.wrong.is_none() {
                self.caption_milestone(&before)?;
            }
            self.route_new_messages(later)?;
        }
        None
    }

    fn play_step(&mut self, played: &PlayedStep, later: &[PlayedStep]) -> Option<()> {
        let statement = match played.step {
            Step::Timeout(id) => Statement::Timeout(id.into()),
            Step::Beat(id) => Statement::Beat(id),
            Step::Write(id) => Statement::Deliver(Pattern::Number(self.send_write(id)?)),
            Step::Restart(id) => self.act(Statement::Kill(id)).map(|()| Statement::Start(id))?,
            Step::Deliver { .. } => Statement::Deliver(Pattern::Number(self.messages[played.message?])),
        };
        self.player.run_to(self.player.now() + STEP_TIME);
        if let Some(message) = played.message
            && later.iter().any(|step| step.message == Some(message))
        {
            self.act(Statement::Duplicate(Pattern::Number(self.messages[message])))?;
            self.messages[message] = self.newest_message()?;
            self.route(message, later)?;
        }
        let switches: Vec<_> = played.rules.broken().collect();
        if switches.is_empty() {
            return self.act(statement);
        }
        self.act(Statement::Break(switches.clone()))?;
        self.act(statement)?;
        self.act(Statement::Mend(switches))
    }

    /// Lets a client that waits for no answer send a write to a server, and returns the request.
    fn send_write(&mut self, server: ServerId) -> Option<MessageId> {
        self.writes += 1;
        let clients = &self.player.checked().cluster.clients;
        let is_free = |id: &ClientId| clients.get(id).is_none_or(|client| client.open.is_none());
        let client = (1..=self.writes).map(ClientId).find(is_free)?;
        let line = parse_line(&format!("{client}: SET x {} @{server}", self.writes));
        let Line::Act(statement) = line.ok()?? else { return None };
        self.act(statement)?;
        self.newest_message()
    }

    /// Routes what the servers have just sent to each other. A client's retry is lost, because it is no step.
    fn route_new_messages(&mut self, later: &[PlayedStep]) -> Option<()> {
        let now = self.player.now();
        let in_flight = self.player.checked().cluster.network.in_flight.values();
        let packets: Vec<_> = in_flight.map(|flight| flight.packet.clone()).collect();
        for packet in packets {
            if matches!(packet.from, Party::Client(_)) {
                self.act(Statement::Drop(Pattern::Number(packet.id)))?;
            } else if matches!(packet.to, Party::Server(_))
                && packet.sent_at == now
                && packet.copy_of.is_none()
            {
                self.messages.push(packet.id);
                self.route(self.messages.len() - 1, later)?;
            }
        }
        Some(())
    }

    /// Delays a message until the next step that delivers it, or drops it if there is none.
    fn route(&mut self, message: usize, later: &[PlayedStep]) -> Option<()> {
        let id = self.messages[message];
        let Some(wait) = later.iter().position(|step| step.message == Some(message)) else {
            return self.act(Statement::Drop(Pattern::Number(id)));
        };
        let due = self.player.now() + Micros(STEP_TIME.0 * wait as u64) + LATENCY;
        let delay = due - self.player.checked().cluster.network.in_flight.get(&id)?.packet.arrives_at;
        if delay == Micros(0) { Some(()) } else { self.act(Statement::Delay(Pattern::Number(id), delay)) }
    }

    fn caption_wrong_decision(&mut self, server: ServerId, difference: Difference) -> Option<()> {
        let is_correct_yes = difference.case.figure_2();
        let decision = phrase!(
            "written.story.wrong",
            s = server,
            yours = difference.describe_decision(!is_correct_yes),
            correct = difference.describe_decision(is_correct_yes)
        );
        let parts: Vec<String> = difference.parts.iter().map(ToString::to_string).collect();
        let reasons = (!parts.is_empty()).then(|| phrase!("written.story.parts", parts = parts.join("; ")));
        self.wrong.push(WrongDecision { note: self.sentences.len(), server, difference });
        self.caption(decision, reasons)
    }

    /// Adds a caption if a server has just been elected, or has committed an entry as the leader.
    fn caption_milestone(&mut self, before: &Server) -> Option<()> {
        let after = self.server(before.id)?;
        let caption = if after.is_leader() && !before.is_leader() {
            phrase!("written.story.elected", s = after.id, term = after.current_term)
        } else if after.is_leader() && after.commit_index > before.commit_index {
            phrase!("written.story.committed", s = after.id, n = after.commit_index)
        } else {
            return Some(());
        };
        self.caption(caption, None)
    }

    fn caption(&mut self, sentence: Phrase, details: Option<Phrase>) -> Option<()> {
        let text = join_sentences([&sentence].into_iter().chain(&details));
        self.sentences.push(sentence);
        self.act(Statement::Note(text))
    }

    fn server(&self, id: ServerId) -> Option<&Server> {
        Some(&self.player.checked().cluster.machines.get(&id)?.host.as_ref()?.server)
    }

    fn newest_message(&self) -> Option<MessageId> {
        self.player.checked().cluster.network.in_flight.keys().last().copied()
    }

    fn act(&mut self, statement: Statement) -> Option<()> {
        self.player.act(statement).ok()
    }
}
