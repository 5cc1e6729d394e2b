//! Executes single commands.
//!
//! Commands reach a value through one of three helpers: `read_value`, `update_value` and `remove_items`. Each fails
//! with WRONGTYPE, and changes nothing, if the key holds another type.

use std::sync::Arc;

use super::parse::whole_number;
use super::{
    Bytes, Command, Contents, Error, Items, Kind, Lifetime, MAX_LENGTH, Record, Response, Store, multi,
    revisions,
};

impl Store {
    /// Executes a command. Returns its response and whether it wrote anything.
    pub(super) fn execute(&mut self, command: &Command) -> Result<(Response, bool), Error> {
        match command {
            _ if command.reads_only() => Ok((self.answer(command)?, false)),
            Command::SetIf { exists, .. } if self.text(command)?.is_some() != *exists => {
                Ok((Response::Nil, false))
            }
            Command::Set { key, value, ttl } | Command::SetIf { key, value, ttl, .. } => {
                self.update_value(command, Kind::String, |held| held.replace(value))?;
                self.set_deadline(key, ttl.map(|ttl| self.deadline_after(ttl)));
                Ok((Response::Ok, true))
            }
            Command::SetIfValue { comparison, .. } if !comparison.holds(self.text(command)?) => {
                Ok((Response::Nil, false))
            }
            Command::SetIfValue { key, value, lifetime, .. } => {
                self.update_value(command, Kind::String, |held| held.replace(value))?;
                match lifetime {
                    Lifetime::Unlimited => self.set_deadline(key, None),
                    Lifetime::Limited(ttl) => self.set_deadline(key, Some(self.deadline_after(*ttl))),
                    Lifetime::Kept => None,
                };
                Ok((Response::Ok, true))
            }
            Command::DelEx { key, comparison } => {
                let is_removed = comparison.holds(self.text(command)?) && self.remove(key);
                Ok(count_response(usize::from(is_removed)))
            }
            Command::HSet { fields, .. } => {
                let new = self.update_value(command, Kind::Hash, |held| held.put_fields(fields))?;
                Ok((count(new), true))
            }
            Command::SSet { members, .. } => {
                self.update_value(command, Kind::Set, |held| held.put_members(members)).map(count_response)
            }
            Command::HDel { fields, .. } => {
                self.remove_items(command, Kind::Hash, |held| held.remove_fields(fields)).map(count_response)
            }
            Command::SDel { members, .. } => {
                self.remove_items(command, Kind::Set, |held| held.remove_members(members)).map(count_response)
            }
            Command::Del { keys } => Ok(count_response(keys.iter().filter(|key| self.remove(key)).count())),
            Command::Expire { key, ttl } => Ok(count_response(usize::from(
                self.set_deadline(key, Some(self.deadline_after(*ttl))).is_some(),
            ))),
            Command::Persist { key } => {
                let had_deadline = self.get(key).is_some_and(|record| record.deadline.is_some());
                self.set_deadline(key, None);
                Ok(count_response(usize::from(had_deadline)))
            }
            Command::Incr { key, by } => {
                let sum = self.sum(command, key, *by)?;
                self.update_value(command, Kind::String, |held| held.replace(&sum.to_string().into()))?;
                Ok((Response::Count(sum), true))
            }
            Command::Append { key, value } => {
                let length = self.text(command)?.map_or(0, Vec::len) + value.len();
                if length > MAX_LENGTH {
                    return Err(Error::too_long(key, length));
                }
                Ok((count(self.update_value(command, Kind::String, |held| held.append(value))?), true))
            }
            Command::Cas { expected, new, .. } => {
                let is_match = self.text(command)? == expected.as_ref();
                if is_match {
                    self.update_value(command, Kind::String, |held| held.replace(new))?;
                }
                Ok((yes_or_no(is_match), is_match))
            }
            Command::GetDel { key } => {
                let answer = value_or_nil(self.text(command)?);
                Ok((answer, self.remove(key)))
            }
            _ => unreachable!("{} neither reads nor writes", command.name()),
        }
    }

    /// Answers a read-only command.
    pub(super) fn answer(&self, command: &Command) -> Result<Response, Error> {
        match command {
            Command::Get { .. } => Ok(value_or_nil(self.text(command)?)),
            Command::StrLen { .. } => Ok(count(self.text(command)?.map_or(0, Vec::len))),
            Command::HGet { field, .. } => {
                Ok(value_or_nil(self.fields(command)?.and_then(|fields| fields.get(field))))
            }
            Command::HGetAll { .. } => {
                Ok(list(self.fields(command)?.into_iter().flat_map(Items::names_and_values)))
            }
            Command::HKeys { .. } => Ok(list(self.fields(command)?.into_iter().flat_map(Items::names))),
            Command::HLen { .. } => Ok(count(self.fields(command)?.map_or(0, Items::len))),
            Command::SHas { member, .. } => {
                Ok(yes_or_no(self.members(command)?.is_some_and(|members| members.get(member).is_some())))
            }
            Command::SMembers { .. } => Ok(list(self.members(command)?.into_iter().flat_map(Items::names))),
            Command::SCard { .. } => Ok(count(self.members(command)?.map_or(0, Items::len))),
            Command::Exists { keys } => Ok(count(keys.iter().filter(|key| self.get(key).is_some()).count())),
            Command::Type { key } => Ok(self.get(key).map_or(Response::List(Vec::new()), |record| {
                Response::Value(record.value.kind().to_string().to_lowercase().into())
            })),
            Command::Multi { commands, .. } => {
                let one = |part: &Command| self.answer(part).map_err(|error| multi::refused(part, error));
                commands.iter().map(one).collect::<Result<_, _>>().map(Response::Each)
            }
            Command::Watch { .. } => Ok(Response::Count(self.revision as i64)),
            Command::Unwatch => Ok(Response::Ok),
            Command::History { key } => Ok(revisions::answer(self.history(key))),
            Command::Keys { prefix } => {
                Ok(list(self.keys_from(prefix).take_while(|key| key.starts_with(prefix))))
            }
            Command::Ttl { key } => Ok(self.get(key).map_or(Response::Nil, |record| {
                Response::Lasts(record.deadline.map(|deadline| deadline.saturating_sub(self.clock)))
            })),
            _ => panic!("{} writes, and is not for reading", command.name()),
        }
    }

    fn text(&self, command: &Command) -> Result<Option<&Bytes>, Error> {
        self.read_value(command, Kind::String, Contents::string)
    }

    fn fields(&self, command: &Command) -> Result<Option<&Items>, Error> {
        self.read_value(command, Kind::Hash, Contents::fields)
    }

    fn members(&self, command: &Command) -> Result<Option<&Items>, Error> {
        self.read_value(command, Kind::Set, Contents::members)
    }

    /// Returns the key's number plus `by`. A missing key counts as 0.
    fn sum(&self, command: &Command, key: &[u8], by: i64) -> Result<i64, Error> {
        let Some(text) = self.text(command)? else { return Ok(by) };
        let held = whole_number(text).ok_or_else(|| Error::not_a_number(key))?;
        held.checked_add(by).ok_or_else(|| Error::overflow(key, held))
    }

    /// Reads the key's value as the type `needs`; `None` if the key does not exist.
    fn read_value<'a, T>(
        &'a self,
        command: &Command,
        needs: Kind,
        view: impl FnOnce(&'a Contents) -> Option<&'a T>,
    ) -> Result<Option<&'a T>, Error> {
        let Some(record) = self.get(command.key()) else {
            return Ok(None);
        };
        view(&record.value).map(Some).ok_or_else(|| wrong_type(command, &record.value, needs))
    }

    /// Updates the key's value, first creating an empty one if necessary.
    fn update_value<T>(
        &mut self,
        command: &Command,
        needs: Kind,
        put: impl FnOnce(&mut Contents) -> Option<T>,
    ) -> Result<T, Error> {
        if self.get(command.key()).is_none() {
            let empty = Record { value: Contents::empty(needs), revision: 0, deadline: None };
            self.records.insert(command.key().into(), Arc::new(empty));
        }
        self.change_value(command, needs, put).expect("the key exists")
    }

    /// Removes items from the key's value, and returns how many.
    fn remove_items(
        &mut self,
        command: &Command,
        needs: Kind,
        take: impl FnOnce(&mut Contents) -> Option<usize>,
    ) -> Result<usize, Error> {
        self.change_value(command, needs, take).unwrap_or(Ok(0))
    }

    /// Changes the key's value. Returns `None` if the key does not exist.
    fn change_value<T>(
        &mut self,
        command: &Command,
        needs: Kind,
        change: impl FnOnce(&mut Contents) -> Option<T>,
    ) -> Option<Result<T, Error>> {
        self.records.update(command.key(), |record| {
            let value = &mut Arc::make_mut(record).value;
            change(value).ok_or_else(|| wrong_type(command, value, needs))
        })
    }
}

fn value_or_nil(value: Option<&Bytes>) -> Response {
    value.map_or(Response::Nil, |value| Response::Value(value.clone()))
}

fn list<'a>(items: impl Iterator<Item = &'a Bytes>) -> Response {
    Response::List(items.cloned().collect())
}

fn yes_or_no(truth: bool) -> Response {
    if truth { Response::Yes } else { Response::No }
}

fn count(number: usize) -> Response {
    Response::Count(number as i64)
}

/// Returns a count as the response. The command wrote something if the count is not zero.
fn count_response(number: usize) -> (Response, bool) {
    (count(number), number > 0)
}

fn wrong_type(command: &Command, held: &Contents, needs: Kind) -> Error {
    Error::wrong_type(command.key(), held.kind(), command.name(), needs)
}
