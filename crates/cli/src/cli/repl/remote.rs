//! `raftarium repl --connect`: the prompt on a real cluster.

use std::thread;
use std::time::{Duration, Instant};

use super::answer::{Answer, Request};
use super::saving::Saver;
use super::word::PromptCommand;
use super::{Flow, Interpreter, PROMPT, PROMPT_HELP, keep};
use crate::cli::Repl;
use crate::cli::output::Output;
use crate::raft::Time;
use crate::recording::Recording;
use crate::script::interpreter::{Interruption, Target, Verdict, interpret};
use crate::script::line::{Condition, Line};
use crate::script::run::{NoObserver, Report, run_case};
use crate::script::{KnownNames, Script, help};
use crate::service::access::Secret;
use crate::service::client::{Client, HttpError, LONG_TIMEOUT};
use crate::service::status::Status;
use crate::sim::statement::Statement;
use crate::store::Response;

const HOLDS: &str = "holds";
const REAL_HELP: &str = "These are real servers. `run` waits, and `expect` checks the replay of their run.";

/// A prompt that sends its statements to real servers.
pub struct Remote {
    client: Client,
    /// The addresses to try, in order.
    addresses: Vec<String>,
    supervisor: Option<String>,
    /// The id of the cluster, or `None` before the first answer.
    cluster: Option<u64>,
    known: KnownNames,
    saver: Saver,
    output: Output,
    /// The answer to this prompt's latest store command; `None` before the first.
    latest: Option<Answer>,
    /// Whether that answer hasn't been taken yet.
    is_latest_new: bool,
}

impl Remote {
    pub fn connect(address: &str, arguments: &Repl) -> Result<Remote, String> {
        let client = Client::new(Secret::load(arguments.secret_file.as_deref())?);
        let (addresses, known) = (vec![address.into()], KnownNames::default());
        let mut remote = Remote {
            client,
            addresses,
            supervisor: None,
            cluster: None,
            known,
            saver: Saver::new(arguments),
            output: Output::new(),
            latest: None,
            is_latest_new: false,
        };
        remote.find_server().map(|_| remote)
    }

    /// Moves a server that answers to the front, and learns the other servers from it.
    fn find_server(&mut self) -> Result<Status, String> {
        let mut first_error = None;
        for _ in 0..self.addresses.len() {
            match self.client.status(&self.addresses[0]) {
                Ok(status) if *self.cluster.get_or_insert(status.cluster.id) != status.cluster.id => {
                    first_error.get_or_insert(format!("{} belongs to another cluster now", status.address));
                }
                Ok(status) => {
                    let new =
                        status.addresses().into_iter().filter(|address| !self.addresses.contains(address));
                    self.addresses.extend(new.collect::<Vec<_>>());
                    self.known.names.servers = status.contacts.keys().copied().collect();
                    self.supervisor = status.supervisor.clone();
                    return Ok(status);
                }
                Err(error) => first_error = first_error.or(Some(error.1)),
            }
            self.addresses.rotate_left(1);
        }
        Err(first_error.unwrap_or_default())
    }

    fn run_line(&mut self, line: &Line, text: &str) -> Result<String, String> {
        match line {
            Line::Help(None) => Ok(format!("{}\n\n{PROMPT_HELP}\n\n{REAL_HELP}", help(None)?)),
            Line::Help(topic) => help(topic.as_deref()),
            Line::Run(_) => self.run_in_real_time(line).map(|()| String::new()),
            // The replay may not have reached this prompt's answer yet, or may end with another client's.
            Line::Expect(condition) => {
                match self.latest.as_ref().and_then(|it| Some((it.check(condition)?, it))) {
                    Some((true, _)) => Ok(HOLDS.into()),
                    Some((false, answer)) => Err(format!("does not hold: the answer is {}", answer.printed)),
                    None => self.run_in_real_time(line).map(|()| HOLDS.into()),
                }
            }
            Line::RunUntil { .. } => self.run_in_real_time(line).map(|()| HOLDS.into()),
            line => {
                let request = Request::of(line, text);
                self.latest.take_if(|_| request.is_some());
                let printed = match self.send(line)? {
                    // An error of the store is an answer, as it is at the simulated prompt.
                    Err(HttpError(_, answer)) if Response::is_printed_error(&answer) => answer,
                    answer => answer?,
                };
                if let Some(request) = request {
                    self.latest = Some(request.answered(printed.clone()));
                    self.is_latest_new = true;
                }
                Ok(printed)
            }
        }
    }

    /// Returns the address to use. That of `raftarium cluster` works whichever server is killed.
    fn address(&mut self) -> Result<String, String> {
        match &self.supervisor {
            Some(address) => Ok(address.clone()),
            None => self.find_server().map(|_| self.addresses[0].clone()),
        }
    }

    fn send(&mut self, line: &Line) -> Result<Result<String, HttpError>, String> {
        // An older server would run a guarded `MULTI` without its guard.
        if let Line::Act(Statement::Ask { operation, .. }) = line
            && operation.command.log_format() > 1
            && operation.command.log_format() > self.find_server()?.max_log_format
        {
            return Err(
                "not done: the server runs an older release, which lacks this command; upgrade it first"
                    .into(),
            );
        }
        self.address().map(|address| self.client.post(&address, "/do", line.to_string().as_bytes()))
    }

    fn download(&mut self) -> Result<String, String> {
        let address = self.address()?;
        Ok(String::from_utf8_lossy(&self.client.get(&address, "/run", LONG_TIMEOUT)?).into())
    }

    /// Runs a line that waits, or that checks a condition.
    fn run_in_real_time(&mut self, line: &Line) -> Result<(), String> {
        match interpret(&mut RealTime { remote: self, began: Instant::now() }, line) {
            Ok(Verdict::Passed | Verdict::Held(_)) => Ok(()),
            Ok(Verdict::NotHeld(found) | Verdict::Late(found)) => Err(format!("does not hold: {found}")),
            Ok(Verdict::Refused(why)) => Err(why.to_string()),
            Err(Interruption::Failed(why)) => Err(why),
            Ok(Verdict::Due(_)) | Err(Interruption::Paused) => unreachable!("the servers run {line}"),
        }
    }

    fn status(&mut self) -> Result<String, String> {
        let first = self.find_server()?;
        let mut answers = self.client.statuses(first.addresses());
        answers.retain(|(status, _)| status.cluster.id == first.cluster.id);
        // Behind a port mapping, the advertised address of the server that has answered may be out of reach.
        answers.push((first.clone(), Instant::now()));
        let lines = first.contacts.iter().map(|(id, contact)| {
            let state = match answers.iter().find(|(status, _)| status.server == *id) {
                _ if !first.is_member(*id) => "not a member".into(),
                Some((Status { role, term, last_index, commit_index, .. }, _)) => {
                    format!("{role} in term {term}, last entry {last_index}, committed up to {commit_index}")
                }
                None => "doesn't answer at this address".into(),
            };
            format!("  {id}  {}  {state}", contact.address)
        });
        Ok(lines.collect::<Vec<_>>().join("\n"))
    }

    fn save(&mut self, name: &str, is_forced: bool) -> Result<String, String> {
        let run = self.download()?;
        let shown = self.saver.save(name, is_forced, &run)?;
        Ok(format!("{shown} holds the run since the servers last saved their disks."))
    }

    /// Prints an answer or an error.
    fn report(&mut self, result: Result<String, String>) -> Flow {
        let (Ok(text) | Err(text)) = &result;
        self.print(text);
        if result.is_ok() { Flow::Continue } else { Flow::Failed }
    }
}

/// Real servers during one line. They play their events by themselves, so something new may have happened at any time.
struct RealTime<'a> {
    remote: &'a mut Remote,
    began: Instant,
}

impl Target for RealTime<'_> {
    fn now(&self) -> Time {
        Time(self.began.elapsed().as_micros() as u64)
    }

    fn events_now(&self) -> u32 {
        0
    }

    fn next_at(&self) -> Option<Time> {
        Some(self.now())
    }

    fn step(&mut self) -> Result<bool, Interruption> {
        Ok(true)
    }

    fn pass_to(&mut self, time: Time) {
        thread::sleep(Duration::from_micros(time.0).saturating_sub(self.began.elapsed()));
    }

    fn run_to(&mut self, time: Time) -> Result<(), Interruption> {
        self.pass_to(time);
        Ok(())
    }

    /// Checks a condition in the replay of the servers' run.
    fn find_mismatch(&mut self, condition: &Condition) -> Result<Option<String>, Interruption> {
        let text = self.remote.download().map_err(Interruption::Failed)?;
        // A comment after the first line says why the replay doesn't reach the present.
        if let Some(remark) = text.lines().skip(1).find_map(|line| line.strip_prefix("# ")) {
            return Err(Interruption::Failed(format!("This can't be checked. {remark}")));
        }
        let script = Script::parse(&text).map_err(|errors| Interruption::Failed(errors.explain("/run")))?;
        let (session, _) = run_case(&script, &script.cases[0], &mut Report::default(), &mut NoObserver);
        Ok(session.scene().check(condition).err())
    }
}

impl Interpreter for Remote {
    fn run_prompt_command(&mut self, command: &PromptCommand) -> Flow {
        let result = match *command {
            PromptCommand::Exit => return Flow::Exit,
            PromptCommand::Status => self.status(),
            PromptCommand::Save { file, is_forced } => self.save(file, is_forced),
            PromptCommand::Open { .. } => {
                Err("real servers can't open a run; use `raftarium repl` alone".into())
            }
            PromptCommand::Link(page) => {
                let recorded = self.download().and_then(|script| Recording::of_text(&script));
                recorded.and_then(|recorded| keep::link(page, keep::add_digests(recorded).into()))
            }
        };
        self.report(result)
    }

    fn run_statement(&mut self, line: &Line, text: &str) -> Flow {
        let result = self.run_line(line, text);
        self.report(result)
    }

    fn take_answers(&mut self) -> Vec<Answer> {
        let is_new = std::mem::take(&mut self.is_latest_new);
        self.latest.iter().filter(|_| is_new).cloned().collect()
    }

    fn print(&mut self, text: &str) {
        if !text.is_empty() {
            self.output.line(text);
            self.output.flush();
        }
    }

    fn greeting(&self) -> &'static str {
        REAL_HELP
    }

    fn sign(&self) -> &'static str {
        PROMPT
    }

    fn known(&self) -> KnownNames {
        self.known.clone()
    }
}
