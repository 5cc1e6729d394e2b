//! Parses a history file into runs and steps. The input is untrusted.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use serde_json::Value;

use super::values::{Object, as_string};
use super::values::{
    as_array, as_number, as_object, as_pair, field, number_field, parse_bytes, parse_operation,
    parse_outcome, parse_read_mode, parse_stored_key,
};
use super::{MARK, OLD_VERSION, RunHistory, VERSION};
use crate::check::changes::Change;
use crate::check::history::{Beginning, History, Moment, Step};
use crate::raft::Time;
use crate::script::meanings::Meanings;
use crate::sim::watch::WatchEvent;
use crate::store::{self, WatchTarget};

/// Parses and checks the histories in a text.
///
/// # Errors
/// If the text is malformed. The message says where, and what was expected.
pub fn read(text: &str) -> Result<Vec<RunHistory>, String> {
    read_within(text, usize::MAX)
}

/// Works like [`read`], but limits each search to `steps` steps.
///
/// # Errors
/// As [`read`].
pub fn read_within(text: &str, steps: usize) -> Result<Vec<RunHistory>, String> {
    let value: Value = serde_json::from_str(text).map_err(|error| format!("is no JSON: {error}"))?;
    let file =
        value.as_object().ok_or_else(|| format!("is not a history: expected {{\"{MARK}\":{VERSION},…}}"))?;
    let meanings = match file.get(MARK).map(Value::as_u64) {
        None => return Err(format!("is JSON, but no history: it has no \"{MARK}\"")),
        Some(Some(OLD_VERSION)) => Meanings::Old,
        Some(Some(VERSION)) => Meanings::Current,
        Some(_) => {
            return Err(format!(
                "is a history of version {}, and only {OLD_VERSION} and {VERSION} are known",
                file[MARK]
            ));
        }
    };
    let runs = as_array(field(file, "runs")?)?;
    let numbered = runs.iter().zip(1..);
    numbered
        .map(|(value, number)| {
            parse_run(value, steps, meanings).map_err(|why| format!("run {number}: {why}"))
        })
        .collect()
}

fn parse_run(value: &Value, steps: usize, meanings: Meanings) -> Result<RunHistory, String> {
    let run = as_object(value)?;
    let name = run.get("name").and_then(Value::as_str).map(str::to_owned);
    let commands = |name: &str| match run.get(name) {
        None => Ok(Vec::new()),
        Some(list) => as_array(list)?
            .iter()
            .map(|text| Ok(parse_operation(as_string(text)?, meanings)?.command))
            .collect::<Result<_, String>>(),
    };
    let beginning = Beginning { happened: commands("happened")?, may_happen: commands("mayHappen")? };
    let mut parsed = RunHistory { name, history: History::within(beginning, steps), broken: Vec::new() };
    let mut known = StepParser { revision: parsed.history.revisions(), ..StepParser::default() };
    let mut at = Time(0);
    if run.get("revisions") != Some(&Value::Bool(true)) {
        parsed.history.take(Moment { at, step: Step::Unclear });
    }
    for (value, number) in as_array(field(run, "steps")?)?.iter().zip(1..) {
        let step = as_object(value).and_then(|step| {
            at = step.get("at").map_or(Ok(at), |at| as_number(at).map(Time))?;
            known.parse_step(step, meanings)
        });
        let step = step.map_err(|why| format!("step {number}: {why}"))?;
        parsed.broken.extend(parsed.history.take(Moment { at, step }).map(|finding| finding.to_string()));
    }
    Ok(parsed)
}

/// Parses steps, and validates them against the calls, watches and revisions seen so far.
#[derive(Default)]
struct StepParser {
    /// The calls, and whether they have ended.
    calls: BTreeMap<(u32, u64), bool>,
    watches: BTreeSet<(u32, u64)>,
    /// The latest revision and the oldest.
    revision: (u64, u64),
}

impl StepParser {
    fn parse_step(&mut self, step: &Object, meanings: Meanings) -> Result<Step, String> {
        if step.contains_key("unclear") {
            return Ok(Step::Unclear);
        }
        if step.contains_key("revision") {
            return self.parse_change(step);
        }
        let client = u32::try_from(number_field(step, "client")?).ok().filter(|client| *client > 0);
        let client = client.ok_or("a client's number is 1 to 4294967295")?;
        match step.contains_key("watch") {
            true => self.parse_watch((client, number_field(step, "watch")?), step),
            false => self.parse_call((client, number_field(step, "call")?), step, meanings),
        }
    }

    fn parse_call(&mut self, call: (u32, u64), step: &Object, meanings: Meanings) -> Result<Step, String> {
        let (client, sequence) = call;
        if let Some(asked) = step.get("invoke") {
            if self.calls.insert(call, false).is_some() {
                return Err(format!("client {client} begins its call {sequence} a second time"));
            }
            let operation = Arc::new(parse_operation(as_string(asked)?, meanings)?);
            return Ok(Step::Begins { call, operation, reads: parse_read_mode(step)? });
        }
        let ended = self.calls.get_mut(&call).filter(|ended| !**ended);
        let ended = ended.ok_or_else(|| format!("client {client} has no call {sequence} under way"))?;
        if step.contains_key("copied") {
            return Ok(Step::Copied { call });
        }
        *ended = true;
        Ok(Step::Ends { call, outcome: parse_outcome(step)? })
    }

    fn parse_change(&mut self, step: &Object) -> Result<Step, String> {
        let (revision, oldest) = (number_field(step, "revision")?, number_field(step, "oldest")?);
        let mut keys = BTreeMap::new();
        for pair in as_array(field(step, "keys")?)? {
            let [key, value] = as_pair(pair)?;
            keys.insert(
                parse_bytes(key)?,
                if value.is_null() { None } else { Some(parse_stored_key(value)?) },
            );
        }
        let (latest, before) = self.revision;
        let expected = latest + u64::from(!keys.is_empty());
        if revision != expected || !(before..=revision).contains(&oldest) {
            return Err(format!("expected revision {expected}, and an oldest of {before} to {expected}"));
        }
        self.revision = (revision, oldest);
        Ok(Step::Changed(Arc::new(Change { revision, oldest, keys: keys.into_iter().collect() })))
    }

    fn parse_watch(&mut self, watch: (u32, u64), step: &Object) -> Result<Step, String> {
        if let Some(asks) = step.get("asks") {
            let asks = as_object(asks)?;
            let (name, prefix) = match (asks.get("key"), asks.get("prefix")) {
                (Some(key), None) => (parse_bytes(key)?, false),
                (None, Some(prefix)) => (parse_bytes(prefix)?, true),
                _ => return Err("\"asks\" takes a \"key\" or a \"prefix\"".into()),
            };
            self.watches.insert(watch);
            let after = number_field(step, "after")?;
            return Ok(Step::Asks { watch, watched: WatchTarget { name, prefix }, after });
        }
        if !self.watches.contains(&watch) {
            return Err(format!("client {} has no watch {}", watch.0, watch.1));
        }
        let heard = match step.get("hears") {
            None => WatchEvent::Missed { upto: number_field(step, "missed")? },
            Some(parsed) => {
                let parsed = as_object(parsed)?;
                let value = field(parsed, "value")?;
                let value =
                    if value.is_null() { None } else { Some(parse_stored_key(value)?.held.to_value()) };
                let (revision, key) =
                    (number_field(parsed, "revision")?, parse_bytes(field(parsed, "key")?)?);
                WatchEvent::Change(store::KeyChange { revision, key, value })
            }
        };
        Ok(Step::Heard { watch, heard: Arc::new(heard) })
    }
}
