//! `raftarium repl --connect`: the prompt on a real cluster.

use std::thread;
use std::time::{Duration, Instant};

use super::saving::Saver;
use super::word::{self, PromptCommand};
use super::{Flow, Interpreter, PROMPT, PROMPT_HELP, keep};
use crate::cli::Repl;
use crate::cli::output::Output;
use crate::recording::Recording;
use crate::script::line::{Condition, DEFAULT_TIME_LIMIT, Line};
use crate::script::run::{NoObserver, Report, run_case};
use crate::script::{KnownNames, Script, help, hint, parse_typed};
use crate::service::access::Secret;
use crate::service::client::{Client, HttpError, LONG_TIMEOUT};
use crate::service::status::Status;
use crate::sim::statement::Statement;
use crate::store::Response;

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
}

/// Why a line has no ordinary answer.
enum Failure {
    /// A condition doesn't hold, and this was found instead.
    Unmet(String),
    Other(String),
}

impl From<String> for Failure {
    fn from(why: String) -> Failure {
        Failure::Other(why)
    }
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

    fn run_line(&mut self, line: &Line) -> Result<String, Failure> {
        match line {
            Line::Help(None) => Ok(format!("{}\n\n{PROMPT_HELP}\n\n{REAL_HELP}", help(None)?)),
            Line::Help(topic) => Ok(help(topic.as_deref())?),
            Line::Run(span) => {
                thread::sleep(Duration::from_micros(span.0));
                Ok(String::new())
            }
            Line::Expect(condition) => self.check(condition, Duration::ZERO),
            Line::RunUntil { condition, within } => {
                self.check(condition, Duration::from_micros(within.unwrap_or(DEFAULT_TIME_LIMIT).0))
            }
            line => match self.send(line)? {
                // An error of the store is an answer, as it is at the simulated prompt.
                Err(HttpError(_, answer)) if Response::is_printed_error(&answer) => Ok(answer),
                answer => Ok(answer.map_err(String::from)?),
            },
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

    /// Checks a condition in the replay, again and again until it holds or the time is up.
    fn check(&mut self, condition: &Condition, within: Duration) -> Result<String, Failure> {
        let began = Instant::now();
        loop {
            let text = self.download()?;
            // A comment after the first line says why the replay doesn't reach the present.
            if let Some(remark) = text.lines().skip(1).find_map(|line| line.strip_prefix("# ")) {
                return Err(format!("This can't be checked. {remark}").into());
            }
            let script = Script::parse(&text).map_err(|errors| errors.explain("/run"))?;
            let (session, _) = run_case(&script, &script.cases[0], &mut Report::default(), &mut NoObserver);
            match session.scene().check(condition) {
                Ok(()) => return Ok("holds".into()),
                Err(found) if began.elapsed() >= within => return Err(Failure::Unmet(found.to_string())),
                Err(_) => {}
            }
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

    /// Runs all statements of a line, and returns the hint for it, if there is one.
    fn run_statements(&mut self, text: &str) -> Result<String, Failure> {
        for line in parse_typed(text).map_err(|error| error.explain("repl", text))? {
            let answer = self.run_line(&line)?;
            self.print(&answer);
        }
        Ok(hint(text).unwrap_or_default())
    }

    /// Prints an answer or an error.
    fn report(&mut self, result: Result<String, Failure>) -> Flow {
        let (text, flow) = match result {
            Ok(text) => (text, Flow::Continue),
            Err(Failure::Unmet(found)) => (format!("does not hold: {found}"), Flow::Unmet),
            Err(Failure::Other(why)) => (why, Flow::Failed),
        };
        self.print(&text);
        flow
    }

    fn print(&mut self, text: &str) {
        if !text.is_empty() {
            self.output.line(text);
            self.output.flush();
        }
    }
}

impl Interpreter for Remote {
    fn answer(&mut self, text: &str) -> Flow {
        let result = match word::read(text) {
            Some(PromptCommand::Exit) => return Flow::Exit,
            Some(PromptCommand::Status) => self.status(),
            Some(PromptCommand::Save { file, is_forced }) => self.save(file, is_forced),
            Some(PromptCommand::Open { .. }) => {
                Err("real servers can't open a run; use `raftarium repl` alone".into())
            }
            Some(PromptCommand::Link(page)) => {
                let recorded = self.download().and_then(|script| Recording::of_text(&script));
                recorded.and_then(|recorded| keep::link(page, keep::add_digests(recorded).into()))
            }
            None => {
                let result = self.run_statements(text);
                return self.report(result);
            }
        };
        self.report(result.map_err(Failure::Other))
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
