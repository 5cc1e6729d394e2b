//! Puts the lines of several processes into one order, by their message ids alone.
//!
//! Each process keeps its own order, and a line waits for the `send` or `reply` that it names. No process could tell
//! this order from the real one. The processes take turns by their names, so clocks and file names change nothing.

use std::collections::{BTreeMap, VecDeque};

use super::{EVENTS, MAX_LINE_BYTES, MAX_SERVERS, Reader, Stop, call_key, find_event};
use crate::foreign::log::Step;
use crate::foreign::text::printable;
use crate::log_file::json::Json;

/// Whether it is a `reply` and not a `send`, and its id.
type Message = (bool, u64);

/// An event in a process's file.
#[derive(Clone, Copy)]
struct Line<'a> {
    /// From its JSON to its end.
    text: &'a str,
    offset: usize,
    /// Its number in its file, from 1.
    number: usize,
    /// The time of the process's first line.
    origin: Option<i64>,
    needs: Option<Message>,
    gives: Option<Message>,
}

/// The lines of one server, in all its lives.
#[derive(Default)]
struct Process<'a> {
    lines: VecDeque<Line<'a>>,
    /// The number of `file` lines before its first line.
    file: usize,
    /// The `seq` of the latest line; `None` if that had none.
    seq: Option<i64>,
    /// The first line that can't be trusted, and why.
    cut: Option<(Line<'a>, String)>,
}

#[derive(Default)]
struct Processes<'a> {
    by_name: BTreeMap<String, Process<'a>>,
    /// The server that each message is for; `None` if it doesn't say.
    addressees: BTreeMap<Message, Option<String>>,
    run_name: Option<String>,
}

/// Returns the name of the run if this text begins with the file of a process.
pub(crate) fn run_of_process(head: &str) -> Option<String> {
    let is_ours =
        |(_, json): &(usize, Json)| json.get("event").text().is_some_and(|name| EVENTS.contains(&name));
    let (_, first) = head.lines().filter_map(find_event).find(is_ours)?;
    is_birth(&first).then(|| first.get("name").label().unwrap_or_default())
}

/// Whether an event is the first of a process.
fn is_birth(json: &Json) -> bool {
    json.get("event").text() == Some("run") && json.get("server").label().is_some()
}

impl<'a> Processes<'a> {
    /// Adds an event of a server.
    ///
    /// # Errors
    /// If the files can't be ordered at all.
    fn add(&mut self, server: &str, file: usize, mut line: Line<'a>, json: &Json) -> Result<(), String> {
        if !self.by_name.contains_key(server) {
            self.by_name.insert(server.into(), Process { file, ..Process::default() });
        }
        let is_crowded = self.by_name.len() > MAX_SERVERS;
        let Some(process) = self.by_name.get_mut(server).filter(|_| !is_crowded) else {
            return Err(format!("names more than {MAX_SERVERS} servers"));
        };
        if process.file != file {
            let advice =
                "a restarted process must append to its file, and each run needs a `name` of its own";
            return Err(format!("has two files of server {}; {advice}", printable(server)));
        }
        let (name, seq) = (json.get("event").text().unwrap_or_default(), json.get("seq").number());
        if is_birth(json) {
            process.seq = None;
            let run = json.get("name").label().unwrap_or_default();
            if *self.run_name.get_or_insert_with(|| run.clone()) != run {
                return Err("has lines of several runs; write each run to files of its own".into());
            }
        }
        // Other output may be JSON with an `event` too.
        let is_foreign =
            seq.is_none() && (process.seq.is_some() || !EVENTS.contains(&name) && name != "apply");
        if process.cut.is_some() || is_foreign {
            return Ok(());
        }
        if let Some(why) = process.find_flaw(server, json) {
            process.cut = Some((line, why));
            return Ok(());
        }
        process.seq = seq;
        line.origin = process.lines.front().map_or(json.get("at").number(), |first| first.origin);
        match name {
            "send" | "reply" => line.gives = Some((name == "reply", call_key(json))),
            "receive" | "return" => line.needs = Some((name == "return", call_key(json))),
            // One process can't say when these happen for the others.
            "link" | "lost" | "end" => return Ok(()),
            _ => {}
        }
        if line.gives.is_some_and(|message| self.addressees.insert(message, json.get("to").label()).is_some())
        {
            let id = printable(&json.get("id").to_string());
            return Err(format!(
                "has two `{name}` lines with the id {id}; an id must be unique among all processes and restarts"
            ));
        }
        process.lines.push_back(line);
        Ok(())
    }

    /// Removes and returns the lines that have a place in the order. A process stops at a message that nobody sent.
    fn take_in_order(&mut self) -> Result<Vec<Line<'a>>, String> {
        let mut processes: Vec<_> = self.by_name.iter_mut().collect();
        let mut ready: VecDeque<usize> = (0..processes.len()).collect();
        let (mut sent, mut waiting) = (BTreeMap::new(), BTreeMap::<Message, Vec<usize>>::new());
        let mut order = Vec::new();
        while let Some(turn) = ready.pop_front() {
            let (server, process) = &mut processes[turn];
            let Some(line) = process.lines.front().copied() else { continue };
            if let Some(message) = line.needs {
                match sent.get(&message) {
                    None => {
                        waiting.entry(message).or_default().push(turn);
                        continue;
                    }
                    // One server under two names would make the majority too large.
                    Some(&Some(Some(to))) if to != server.as_str() => {
                        let (server, to) = (printable(server), printable(to));
                        return Err(format!(
                            "has a message to {to} that {server} receives; `to` must be the receiver's `server`"
                        ));
                    }
                    Some(_) => {}
                }
            }
            if let Some(message) = line.gives {
                sent.insert(message, self.addressees.get(&message).map(Option::as_deref));
                ready.extend(waiting.remove(&message).unwrap_or_default());
            }
            order.extend(process.lines.pop_front());
            ready.push_back(turn);
        }
        Ok(order)
    }

    /// Returns why lines are left over, and the line that shows it.
    fn find_stop(&self) -> Option<(Line<'a>, String)> {
        let stuck = || self.by_name.values().filter_map(|process| process.lines.front().copied());
        let is_unsent =
            |line: &Line| line.needs.is_some_and(|message| !self.addressees.contains_key(&message));
        let unsent = "lines are missing: no file has the message that arrives there; judge the files of all processes together";
        let circle = "its message is sent only after it has arrived";
        (self.by_name.values().find_map(|process| process.cut.clone()))
            .or_else(|| Some((stuck().find(is_unsent)?, unsent.into())))
            .or_else(|| Some((stuck().next()?, circle.into())))
    }
}

impl Process<'_> {
    /// Returns why an event can't be this server's next one.
    fn find_flaw(&self, server: &str, json: &Json) -> Option<String> {
        let is_other = |field| json.get(field).label().is_some_and(|name| name != server);
        match (json.get("event").text(), json.get("seq").number().zip(self.seq)) {
            (_, Some((seq, before))) if before.checked_add(1) != Some(seq) => {
                Some(format!("lines are missing: its `seq` is {seq}, not {}", before.saturating_add(1)))
            }
            (Some("item"), _) => Some("the file of a process can't have an `item`".into()),
            (Some("send"), _) if is_other("from") => {
                Some("its `from` isn't the `server` of this file".into())
            }
            _ if is_other("server") => Some("its `server` isn't that of this file".into()),
            _ => None,
        }
    }
}

impl Reader {
    /// Reads the files of several processes, which follow each other in `text`. A `file` line names the next one.
    ///
    /// # Errors
    /// If they can't be ordered.
    pub(super) fn read_processes(&mut self, text: &str) -> Result<(), String> {
        let (mut processes, mut server) = (Processes::default(), None);
        let (mut end, mut number, mut total) = (0, 0, 0);
        for whole in text.split_inclusive('\n') {
            (end, number, total) = (end + whole.len(), number + 1, total + 1);
            let Some((start, json)) =
                Some(whole).filter(|line| line.len() <= MAX_LINE_BYTES).and_then(find_event)
            else {
                continue;
            };
            if let Some(name) =
                json.get("raftarium").text().filter(|_| json.get("event").text() == Some("file"))
            {
                self.log.files.push((end, printable(name)));
                (number, total, server) = (0, total - 1, None);
            } else if is_birth(&json) {
                server = json.get("server").label();
            }
            let (text, offset) = (&whole[start..], end - whole.len() + start);
            let line = Line { text, offset, number, origin: None, needs: None, gives: None };
            server.iter().try_for_each(|server| processes.add(server, self.log.files.len(), line, &json))?;
        }
        self.log.is_merged = true;
        let order = processes.take_in_order()?;
        let stop = order.into_iter().find_map(|line| match self.read_merged_line(line).err()? {
            Stop::Gap(why) => Some((line, format!("lines are missing: {why}"))),
            Stop::Other(why) => Some((line, why)),
        });
        if let Some((line, why)) = stop.or_else(|| processes.find_stop()) {
            self.log.stop =
                Some(format!("stopped at {}, because {why}", self.log.place_at(line.offset, line.number)));
        }
        self.log.lines = total;
        self.log.find_causes();
        Ok(())
    }

    fn read_merged_line(&mut self, line: Line) -> Result<(), Stop> {
        let json = Json::parse(line.text).unwrap_or(Json::Null);
        (self.log.lines, self.origin) = (line.number, line.origin);
        if !is_birth(&json) {
            // Each file's numbers are checked already.
            self.number = json.get("seq").number().map(|seq| seq.saturating_sub(1));
            return self.read_line(line.text, line.offset);
        }
        self.read_run(&json)?;
        let (at, event) = (self.time(&json), self.read_message("start", &json)?);
        self.log.steps.extend(event.map(|event| Step { line: line.number, offset: line.offset, at, event }));
        Ok(())
    }
}
