//! Typed access to the front matter, with a fault for each missing or invalid value.

use std::sync::Arc;

use super::super::{Fault, Passage};
use crate::raft::Micros;
use crate::store::duration;

pub struct FrontMatter<'a> {
    file: Arc<str>,
    keys: Vec<(String, Passage)>,
    faults: &'a mut Vec<Fault>,
}

impl<'a> FrontMatter<'a> {
    pub fn new(file: &Arc<str>, keys: Vec<(String, Passage)>, faults: &'a mut Vec<Fault>) -> FrontMatter<'a> {
        FrontMatter { file: file.clone(), keys, faults }
    }

    fn find(&self, key: &str) -> Option<Passage> {
        self.keys.iter().find(|(known, _)| known == key).map(|(_, value)| value.clone())
    }

    fn required(&mut self, key: &str, expected: &str) -> Option<Passage> {
        let found = self.find(key).filter(|value| !value.text.is_empty());
        if found.is_none() {
            let message = format!("the front matter lacks `{key}`: expected {expected}");
            self.faults.push(Fault { file: self.file.clone(), line: 1, message });
        }
        found
    }

    pub fn text(&mut self, key: &str) -> String {
        self.required(key, "a text").map(|value| value.text).unwrap_or_default()
    }

    pub fn number(&mut self, key: &str, min: u16, max: u16) -> Option<u16> {
        let value = self.required(key, &format!("a whole number from {min} to {max}"))?;
        self.in_range(key, &value, min, max)
    }

    pub(crate) fn optional_number(&mut self, key: &str, min: u16, max: u16) -> Option<u16> {
        let value = self.find(key)?;
        self.in_range(key, &value, min, max)
    }

    fn in_range(&mut self, key: &str, value: &Passage, min: u16, max: u16) -> Option<u16> {
        let number = value.text.parse().ok().filter(|number| (min..=max).contains(number));
        if number.is_none() {
            let message = format!("`{key}` is {}: expected a whole number from {min} to {max}", value.text);
            self.faults.push(value.fault(message));
        }
        number
    }

    pub fn duration(&mut self, key: &str) -> Option<Micros> {
        let value = self.find(key)?;
        let span = duration::parse(&value.text).map(Micros);
        if span.is_none() {
            self.faults.push(value.fault(format!("`{key}` is {}: expected a duration, as 5s", value.text)));
        }
        span
    }

    /// Returns the value of `for`, or `None` if the text is for everybody.
    pub fn audience(&mut self) -> Option<String> {
        let audience = self.find("for");
        if let Some(other) =
            audience.as_ref().filter(|audience| !["builders", "beginners"].contains(&&*audience.text))
        {
            self.faults.push(other.fault(format!("`for` is {}: expected builders or beginners", other.text)));
        }
        audience.map(|audience| audience.text)
    }

    /// Returns a comma-separated list.
    pub(crate) fn comma_list(&self, key: &str) -> Option<Vec<String>> {
        Some(
            self.find(key)?
                .text
                .split(',')
                .map(|word| word.trim().to_owned())
                .filter(|word| !word.is_empty())
                .collect(),
        )
    }

    /// Reports every key that is not in `known`.
    pub(crate) fn report_unknown_keys(self, known: &[&str]) {
        let unknown = self.keys.iter().filter(|(key, _)| !known.contains(&key.as_str()));
        for (key, value) in unknown {
            self.faults.push(value.fault(format!("unknown key `{key}`: expected {}", known.join(", "))));
        }
    }
}
