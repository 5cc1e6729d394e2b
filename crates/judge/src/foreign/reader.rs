//! Reads the lines of a log, and stops where it can't be trusted.

mod answers;
pub(super) mod merge;

use std::collections::BTreeMap;

use super::bodies::Bodies;
use super::log::{Answer, Apply, Call, CallId, Event, Log, MAX_NUMBER, Outcome, Rpc, ServerId, Step, StepId};
use super::names::Corrections;
use super::text::printable;
use crate::log_file::json::Json;
use crate::log_file::{EVENTS, Refusal, SNIFFED_BYTES, find_event};

/// The newest version of the format.
const FORMAT: i64 = 1;
const MAX_SERVERS: usize = 256;
const MAX_LINE_BYTES: usize = 16 << 20;

/// Why reading stops at a line.
enum Stop {
    /// Lines are missing.
    Gap(String),
    Other(String),
}

impl Stop {
    fn repeated_id() -> Stop {
        Stop::Other("each `send` needs an `id` of its own".into())
    }
}

#[derive(Default)]
struct Reader {
    log: Log,
    bodies: Bodies,
    answers: answers::Answers,
    /// The `at` of the first line that has one.
    origin: Option<i64>,
    /// By the hash of the name as it is written.
    servers: BTreeMap<u64, ServerId>,
    /// The step of each server's latest crash or start.
    restarts: BTreeMap<ServerId, StepId>,
    /// By [`call_key`].
    calls: BTreeMap<u64, CallId>,
    /// The latest `seq`; `None` if the lines have no numbers.
    number: Option<i64>,
    has_run_line: bool,
    /// A line that looked like an event but couldn't be parsed. That is normal only for the last one.
    broken_line: Option<usize>,
}

/// Reads a log.
///
/// # Errors
/// If the text is no log that this version can read.
pub(super) fn read(text: String, corrections: &Corrections) -> Result<Log, Refusal> {
    let mut reader = Reader::default();
    reader.bodies.corrections = corrections.clone();
    reader.answers = answers::Answers::new(&text);
    let head = String::from_utf8_lossy(&text.as_bytes()[..text.len().min(2 * SNIFFED_BYTES)]);
    match merge::run_of_process(&head) {
        Some(_) => reader.read_processes(&text).map_err(Refusal::Other)?,
        None => reader.read_lines(&text),
    }
    let Reader { mut log, mut bodies, has_run_line, .. } = reader;
    if log.steps.is_empty() && (log.stop.is_some() || !has_run_line) {
        let advice = "is no message log: no line is a JSON object with an `event`. To make a lab's tests write one, use `raftarium tap`";
        return Err(log.stop.map_or(Refusal::Other(advice.into()), Refusal::Stopped));
    }
    if !has_run_line {
        log.doubt = Some("it has no `run` line, so its beginning may be missing");
    }
    log.doubt = bodies.finish(&mut log.calls).or(log.doubt);
    bodies.drop_placeholders(&mut log.calls);
    log.has_self_votes = log.calls.iter().any(|call| call.rpc == Rpc::Vote && call.from == call.to);
    Ok(Log { text, entries: bodies.entries, matchings: bodies.matchings, ..log })
}

/// Returns the key of an event's `id`.
fn call_key(json: &Json) -> u64 {
    json.get("id").key()
}

impl Reader {
    fn read_lines(&mut self, text: &str) {
        let mut offset = 0;
        for line in text.split_inclusive('\n') {
            self.log.lines += 1;
            if let Err(stop) = self.read_line(line, offset) {
                return self.stop(stop);
            }
            offset += line.len();
        }
    }

    /// Returns an event's time since the first line, but no less than that of the step before.
    fn time(&mut self, json: &Json) -> u64 {
        let at = json.get("at").number().map(|at| at.saturating_sub(*self.origin.get_or_insert(at)));
        let before = self.log.steps.last().map_or(0, |step| step.at);
        at.and_then(|at| u64::try_from(at).ok()).unwrap_or(0).max(before)
    }

    fn stop(&mut self, stop: Stop) {
        let why = match stop {
            Stop::Gap(why) => {
                if self.number.is_none() {
                    self.log.doubt = Some("its lines have no numbers, so more may be missing earlier");
                }
                format!("lines are missing: {why}")
            }
            Stop::Other(why) => why,
        };
        self.log.stop = Some(format!("stopped at line {}, because {why}", self.log.lines));
    }

    fn read_line(&mut self, line: &str, offset: usize) -> Result<(), Stop> {
        if line.len() > MAX_LINE_BYTES && line.contains("\"event\"") {
            return Err(Stop::Other(format!("it has more than {} MiB", MAX_LINE_BYTES >> 20)));
        }
        let Some((start, json)) = Some(line).filter(|line| line.len() <= MAX_LINE_BYTES).and_then(find_event)
        else {
            if line.starts_with("{\"at\"") && Json::parse(line).is_none() && self.number.is_none() {
                self.broken_line.get_or_insert(self.log.lines);
            }
            return Ok(());
        };
        let name = json.get("event").text().unwrap_or_default();
        if name == "run"
            && (self.has_run_line || !self.log.steps.is_empty())
            && json.get("format").number().is_some()
        {
            return Err(Stop::Other("another run begins there; write each run to a file of its own".into()));
        }
        let number = json.get("seq").number();
        match (number, self.number) {
            (None, Some(_)) => return Ok(()),
            // Other output may be JSON with such fields too.
            (_, None) if !EVENTS.contains(&name) => return Ok(()),
            (Some(0 | 1) | None, None) => {}
            (Some(number), Some(before)) if number == before + 1 => {}
            (Some(number), before) => {
                self.number = Some(number);
                return Err(Stop::Gap(format!("its `seq` is {number}, not {}", before.unwrap_or(0) + 1)));
            }
        }
        self.number = number;
        if let Some(broken) = self.broken_line {
            return Err(Stop::Gap(format!("line {broken} is damaged")));
        }
        let at = self.time(&json);
        self.log.last_at = self.log.last_at.max(at);
        if let Some(event) = self.read_message(name, &json)? {
            self.log.steps.push(Step { line: self.log.lines, offset: offset + start, at, event });
        }
        Ok(())
    }

    fn read_event(&mut self, name: &str, json: &Json) -> Result<Option<Event>, Stop> {
        let now = self.log.steps.len();
        Ok(Some(match name {
            "run" => return self.read_run(json).map(|()| None),
            "item" => return self.read_item(json).map(|()| None),
            "start" | "crash" => {
                let server = self.server(json, "server")?;
                self.restarts.insert(server, now);
                if name == "start" { Event::Start(server) } else { Event::Crash(server) }
            }
            "link" => {
                let is_up = *json.get("up") == Json::Bool(true);
                Event::Link { from: self.server(json, "from")?, to: self.server(json, "to")?, is_up }
            }
            "send" => Event::Send(self.read_send(json)?),
            "receive" => {
                let id = self.call(json)?;
                if self.log.calls[id].received.replace(now).is_some() {
                    return Err(Stop::Other(
                        "a request is received twice; write a copy as a new `send`".into(),
                    ));
                }
                Event::Receive(id)
            }
            "reply" => Event::Reply(self.read_reply(json)?),
            "return" => Event::Return(self.read_return(json)?),
            "lost" => {
                let id = self.call(json)?;
                self.log.calls[id].ended.get_or_insert(now);
                Event::Lost(id)
            }
            "apply" => return Ok(self.read_apply(json)),
            "end" => {
                let outcomes =
                    [("passed", Outcome::Passed), ("failed", Outcome::Failed), ("panic", Outcome::Panic)];
                let named = outcomes.into_iter().find(|(name, _)| json.get("outcome").text() == Some(name));
                self.log.outcome = named.map(|(_, outcome)| outcome).or(self.log.outcome);
                Event::End
            }
            _ => return Ok(None),
        }))
    }

    /// Reads an `apply`. One without an index or a known server is left out, because no check needs it.
    fn read_apply(&mut self, json: &Json) -> Option<Event> {
        let number = json.get("server").number().map(|number| number.to_string());
        let name = json.get("server").text().or(number.as_deref())?;
        let server = *self.servers.get(&Json::Text(name.into()).hash())?;
        self.log.applies.push(Apply {
            index: json.get("index").number().filter(|index| (-MAX_NUMBER..=MAX_NUMBER).contains(index))?,
            command: json.fields().iter().find(|(name, _)| name == "command").map(|(_, value)| value.hash()),
            is_snapshot: *json.get("snapshot") == Json::Bool(true),
        });
        Some(Event::Apply(server, self.log.applies.len() - 1))
    }

    fn read_run(&mut self, json: &Json) -> Result<(), Stop> {
        if let Some(format) = json.get("format").number().filter(|format| *format > FORMAT) {
            return Err(Stop::Other(format!("the log has format {format}, which needs a newer Raftarium")));
        }
        if self.has_run_line || !self.log.steps.is_empty() {
            return Ok(());
        }
        self.has_run_line = true;
        self.log.name = printable(json.get("name").text().unwrap_or_default());
        if let Json::Bool(records) = json.get("applies") {
            self.log.records_applies = Some(*records);
        }
        let mut names = json.get("names").fields().iter();
        names
            .try_for_each(|(ours, theirs)| {
                self.bodies.corrections.add(ours, theirs.text().unwrap_or_default())
            })
            .map_err(Stop::Other)
    }

    fn read_item(&mut self, json: &Json) -> Result<(), Stop> {
        let expected = self.bodies.entries.item_count();
        if json.get("n").number() != Some(expected) {
            return Err(Stop::Gap(format!("item {expected} should come next")));
        }
        let entry = self.bodies.read_entry(json.get("value"));
        self.bodies.entries.push_item(entry);
        Ok(())
    }

    fn server(&mut self, json: &Json, field: &str) -> Result<ServerId, Stop> {
        let number = json.get(field).number().map(|number| number.to_string());
        let name = json.get(field).text().or(number.as_deref());
        let name = name.ok_or_else(|| Stop::Other(format!("it has no server in `{field}`")))?;
        let next = self.log.servers.len();
        let id = *self.servers.entry(Json::Text(name.into()).hash()).or_insert(next);
        if id == MAX_SERVERS {
            return Err(Stop::Other(format!("there are more than {MAX_SERVERS} servers")));
        }
        self.log.servers.extend((id == next).then(|| printable(name)));
        Ok(id)
    }

    fn call(&self, json: &Json) -> Result<CallId, Stop> {
        let advice = "; if each process writes a file, name its `server` in the `run` line";
        let advice = if self.log.servers.len() <= 1 || self.restarts.len() == 1 { advice } else { "" };
        let missing = || {
            Stop::Gap(format!("request {} was never sent{advice}", printable(&json.get("id").to_string())))
        };
        self.calls.get(&call_key(json)).copied().ok_or_else(missing)
    }

    fn read_send(&mut self, json: &Json) -> Result<CallId, Stop> {
        let (id, body) = (self.log.calls.len(), json.get("body").fields());
        if *json.get("id") == Json::Null || self.calls.insert(call_key(json), id).is_some() {
            return Err(Stop::repeated_id());
        }
        let mut call = Call {
            rpc: Rpc::Unknown,
            from: self.server(json, "from")?,
            to: self.server(json, "to")?,
            is_ghost: *json.get("ghost") == Json::Bool(true),
            is_heartbeat: false,
            term: 0,
            position: None,
            entries: None,
            commit: None,
            answer: Answer::Unknown,
            likely_answer: Answer::Unknown,
            reply_term: None,
            reply_index: None,
            sent: self.log.steps.len(),
            received: None,
            replied: None,
            ended: None,
        };
        let name = json.get("rpc").text().ok_or_else(|| Stop::Other("it has no name in `rpc`".into()))?;
        self.bodies.read_request(&mut call, name, body);
        let ranges = body
            .iter()
            .filter(|_| call.entries.is_none())
            .filter_map(|(_, value)| value.item_ranges())
            .flatten();
        if let Some(last) =
            ranges.map(|(_, last)| last).find(|last| *last >= self.bodies.entries.item_count())
        {
            return Err(Stop::Gap(format!("there is no item {last}")));
        }
        self.log.calls.push(call);
        Ok(id)
    }

    fn read_reply(&mut self, json: &Json) -> Result<CallId, Stop> {
        let id = self.call(json)?;
        let call = &mut self.log.calls[id];
        if call.received.is_none() || call.replied.is_some() {
            return Err(Stop::Gap("this reply has no `receive`".into()));
        }
        call.replied = Some(self.log.steps.len());
        self.bodies.read_reply(id, call, json.get("body").fields());
        Ok(id)
    }

    fn read_return(&mut self, json: &Json) -> Result<CallId, Stop> {
        let id = self.call(json)?;
        let call = &mut self.log.calls[id];
        // The reply of a server that has crashed isn't written.
        let has_crashed = self.restarts.get(&call.to).is_some_and(|restart| *restart > call.sent);
        if call.replied.is_none() && !(has_crashed && call.received.is_some()) {
            return Err(Stop::Gap("this `return` has no `reply`".into()));
        }
        call.ended.get_or_insert(self.log.steps.len());
        Ok(id)
    }
}
