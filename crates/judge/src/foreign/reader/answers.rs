//! Reads answers that are messages of their own: their `send` is the request's `reply`, and their `receive` its `return`.

use std::collections::{BTreeMap, VecDeque};

use super::{Reader, Stop, call_key};
use crate::foreign::log::{Answer, Call, CallId, Event, ServerId};
use crate::foreign::names::{is_about_votes, plain};
use crate::foreign::text::printable;
use crate::log_file::json::Json;

#[derive(Default)]
pub(super) struct Answers {
    /// Whether the log has `reply` lines.
    has_replies: bool,
    /// Whether answers are paired with requests without an `answers` field.
    is_inferred: bool,
    /// The request of each answer, by the answer's key; `None` if the answer is left out.
    requests: BTreeMap<u64, Option<CallId>>,
    /// By the receiver, the sender, and whether they are about votes.
    waiting: BTreeMap<(ServerId, ServerId, bool), Waiting>,
    /// The further arrivals of a request that have no answer yet, the oldest first.
    copies: BTreeMap<CallId, VecDeque<CallId>>,
}

/// Requests that have arrived and may have no answer yet.
struct Waiting {
    /// The request; `None` if several have waited together, so that an answer fits any of them.
    only: Option<CallId>,
    count: usize,
}

impl Answers {
    pub(super) fn new(text: &str) -> Answers {
        let has_replies = text.contains("\"reply\"");
        Answers { has_replies, is_inferred: !has_replies, ..Answers::default() }
    }
}

impl Reader {
    /// Reads any event, and treats those about answers as part of the request's call.
    pub(super) fn read_message(&mut self, name: &str, json: &Json) -> Result<Option<Event>, Stop> {
        match name {
            "send" if self.answers.requests.contains_key(&call_key(json)) => Err(Stop::repeated_id()),
            "send" => match self.find_request(json)? {
                Some(request) => self.read_answer(request, json),
                None => self.read_event(name, json),
            },
            "receive" | "lost" => match self.answers.requests.get(&call_key(json)) {
                Some(request) => Ok(request.map(|id| {
                    self.log.calls[id].ended.get_or_insert(self.log.steps.len());
                    if name == "lost" { Event::Lost(id) } else { Event::Return(id) }
                })),
                None if name == "receive" && !self.answers.has_replies => self.read_arrival(json),
                None => self.read_event(name, json),
            },
            "start" | "crash" => {
                let server = self.server(json, "server")?;
                self.answers.waiting.retain(|(receiver, ..), _| *receiver != server);
                self.read_event(name, json)
            }
            _ => self.read_event(name, json),
        }
    }

    /// Reads the `receive` of a request. A process can't know that the network copied its message, so in its file each
    /// further arrival becomes a call of its own.
    fn read_arrival(&mut self, json: &Json) -> Result<Option<Event>, Stop> {
        let mut id = self.call(json)?;
        let first = &self.log.calls[id];
        if self.log.is_merged && first.received.is_some() {
            let (received, answer) = (Some(self.log.steps.len()), Answer::Unknown);
            let unanswered = Call { replied: None, reply_term: None, reply_index: None, ..first.clone() };
            self.answers.copies.entry(id).or_default().push_back(self.log.calls.len());
            id = self.log.calls.len();
            self.log.calls.push(Call { received, answer, ended: None, ..unanswered });
        } else {
            self.read_event("receive", json)?;
        }
        if self.answers.is_inferred {
            let call = &self.log.calls[id];
            let waiting = self.answers.waiting.entry((call.to, call.from, is_about_votes(call.rpc)));
            let waiting = waiting.or_insert(Waiting { only: None, count: 0 });
            *waiting = Waiting { only: (waiting.count == 0).then_some(id), count: waiting.count + 1 };
        }
        Ok(Some(Event::Receive(id)))
    }

    /// Returns the request that a `send` answers; `None` if it is no answer, or fits no request or several.
    fn find_request(&mut self, json: &Json) -> Result<Option<CallId>, Stop> {
        let request = json.get("answers");
        if *request != Json::Null {
            self.answers.is_inferred = false;
            let id = self.calls.get(&request.key()).copied();
            let id = id.filter(|id| self.log.calls[*id].received.is_some());
            let missing =
                || Stop::Gap(format!("request {} was never received", printable(&request.to_string())));
            return id.map(|id| Some(self.next_copy(id))).ok_or_else(missing);
        }
        if !self.answers.is_inferred {
            return Ok(None);
        }
        let name = plain(json.get("rpc").text().unwrap_or_default());
        let Some(is_vote) = self.bodies.corrections.answers_vote(&name, json.get("body").fields()) else {
            return Ok(None);
        };
        let key = (self.server(json, "from")?, self.server(json, "to")?, is_vote);
        let Some(waiting) = self.answers.waiting.get_mut(&key) else { return Ok(None) };
        waiting.count = waiting.count.saturating_sub(1);
        Ok(waiting.only.take())
    }

    /// Returns the oldest arrival of a request that its receiver can still answer, or else the first.
    fn next_copy(&mut self, first: CallId) -> CallId {
        let is_open = |id: &CallId| {
            let call = &self.log.calls[*id];
            call.replied.is_none() && call.received.as_ref() > self.restarts.get(&call.to)
        };
        let mut copies = self.answers.copies.get_mut(&first);
        let later = std::iter::from_fn(|| copies.as_mut()?.pop_front());
        [first].into_iter().chain(later).find(is_open).unwrap_or(first)
    }

    fn read_answer(&mut self, id: CallId, json: &Json) -> Result<Option<Event>, Stop> {
        if *json.get("id") == Json::Null || self.calls.contains_key(&call_key(json)) {
            return Err(Stop::repeated_id());
        }
        let (sender, call) = (self.server(json, "from")?, &mut self.log.calls[id]);
        if sender != call.to {
            return Err(Stop::Other("it answers a request that was sent to another server".into()));
        }
        let request = call.replied.is_none().then_some(id);
        self.answers.requests.insert(call_key(json), request);
        if request.is_none() {
            self.log.doubt = Some("a request has several answers, and only the first is read");
            return Ok(None);
        }
        call.replied = Some(self.log.steps.len());
        self.bodies.read_reply(id, call, json.get("body").fields());
        Ok(Some(Event::Reply(id)))
    }
}
