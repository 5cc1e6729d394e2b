//! JSON values that borrow their text from the line, which `serde_json::Value` can't.

use std::borrow::Cow;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, SeqAccess, Visitor};

/// The fields of an object, in the order of the line.
pub type Fields<'a> = [(Cow<'a, str>, Json<'a>)];

#[derive(Debug, PartialEq, Eq)]
pub enum Json<'a> {
    Null,
    Bool(bool),
    /// A number, without its fraction.
    Number(i64),
    Text(Cow<'a, str>),
    List(Vec<Json<'a>>),
    Object(Vec<(Cow<'a, str>, Json<'a>)>),
}

impl<'a> Json<'a> {
    /// Parses the object that begins at the first byte, and ignores what follows it.
    pub fn parse(text: &'a str) -> Option<Json<'a>> {
        Json::deserialize(&mut serde_json::Deserializer::from_str(text)).ok()
    }

    /// Returns an object's fields; empty for any other value.
    pub fn fields(&self) -> &Fields<'a> {
        if let Json::Object(fields) = self { fields } else { &[] }
    }

    /// Returns an object's field, or `Null` if there is none.
    pub fn get(&self, name: &str) -> &Json<'a> {
        self.fields().iter().find(|(key, _)| key == name).map_or(&Json::Null, |(_, value)| value)
    }

    /// Returns a number, also one in quotes.
    pub fn number(&self) -> Option<i64> {
        if let Json::Number(number) = self { Some(*number) } else { self.text()?.parse().ok() }
    }

    /// Returns a name, which may be written as a number.
    pub fn label(&self) -> Option<String> {
        self.text().map(str::to_owned).or_else(|| Some(self.number()?.to_string()))
    }

    /// Returns the key of an id. A number is its own key, so that recent calls are neighbours.
    pub fn key(&self) -> u64 {
        // "007" and "07" are different ids.
        let is_plain = |number: &i64| self.text().is_none_or(|text| text == number.to_string());
        self.number().filter(is_plain).map_or_else(|| self.hash(), |number| number as u64)
    }

    pub fn text(&self) -> Option<&str> {
        if let Json::Text(text) = self { Some(text) } else { None }
    }

    /// Returns a hash that doesn't depend on the order of fields; zero for `Null`.
    pub fn hash(&self) -> u64 {
        match self {
            Json::Null => 0,
            Json::Bool(value) => mix(1, u64::from(*value)),
            Json::Number(number) => mix(2, *number as u64),
            Json::Text(text) => hash_text(3, text),
            Json::List(items) => items.iter().fold(4, |hash, item| mix(hash, item.hash())),
            Json::Object(fields) => {
                fields.iter().map(|(name, value)| hash_text(value.hash(), name)).fold(5, u64::wrapping_add)
            }
        }
    }
}

fn mix(hash: u64, word: u64) -> u64 {
    (hash.wrapping_mul(0x9e37_79b9_7f4a_7c15) ^ word).wrapping_mul(0xbf58_476d_1ce4_e5b9).rotate_left(29)
}

/// Continues a hash with a text.
pub fn hash_text(hash: u64, text: &str) -> u64 {
    let word = |bytes: &[u8]| bytes.iter().fold(0, |word, byte| word << 8 | u64::from(*byte));
    text.as_bytes().chunks(8).map(word).fold(mix(hash, text.len() as u64), mix)
}

/// Prints the value as a person would write it: without quotes around names, and with long lists cut.
impl fmt::Display for Json<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        const MAX_ITEMS: usize = 2;
        match self {
            Json::Null => write!(f, "null"),
            Json::Bool(value) => write!(f, "{value}"),
            Json::Number(number) => write!(f, "{number}"),
            Json::Text(text) => write!(f, "{text:?}"),
            Json::List(items) if items.len() > MAX_ITEMS => write!(f, "[{} items]", items.len()),
            Json::List(items) => {
                write!(f, "[{}]", items.iter().map(Json::to_string).collect::<Vec<_>>().join(", "))
            }
            Json::Object(fields) => match self.item_ranges() {
                Some(ranges) => {
                    let lengths = ranges.iter().map(|(first, last)| last - first + 1);
                    write!(f, "[{} items]", lengths.fold(0, i64::saturating_add))
                }
                None => {
                    let fields = fields.iter().map(|(name, value)| format!("{name}: {value}"));
                    write!(f, "{{{}}}", fields.collect::<Vec<_>>().join(", "))
                }
            },
        }
    }
}

impl Json<'_> {
    /// Returns the ranges of `{"$items":[first,last,…]}`, or `None` for any other value.
    pub fn item_ranges(&self) -> Option<Vec<(i64, i64)>> {
        let Json::List(ends) = self.get("$items") else { return None };
        let range = |ends: &[Json]| Some((ends[0].number()?, ends.get(1)?.number()?));
        let is_valid = |(first, last): &(i64, i64)| 0 <= *first && first <= last && *last < i64::MAX;
        ends.chunks(2).map(|ends| range(ends).filter(is_valid)).collect()
    }
}

impl<'de> Deserialize<'de> for Json<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

#[derive(Deserialize)]
struct Name<'a>(#[serde(borrow)] Cow<'a, str>);

struct JsonVisitor;

impl<'de> Visitor<'de> for JsonVisitor {
    type Value = Json<'de>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Json<'de>, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, value: bool) -> Result<Json<'de>, E> {
        Ok(Json::Bool(value))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json<'de>, E> {
        Ok(Json::Number(number))
    }

    /// Wraps around, so that an unsigned "minus one" is -1.
    fn visit_u64<E>(self, number: u64) -> Result<Json<'de>, E> {
        Ok(Json::Number(number as i64))
    }

    fn visit_f64<E>(self, number: f64) -> Result<Json<'de>, E> {
        Ok(Json::Number(number as i64))
    }

    fn visit_borrowed_str<E>(self, text: &'de str) -> Result<Json<'de>, E> {
        Ok(Json::Text(Cow::Borrowed(text)))
    }

    fn visit_str<E>(self, text: &str) -> Result<Json<'de>, E> {
        Ok(Json::Text(Cow::Owned(text.to_owned())))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Json<'de>, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Json::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<Json<'de>, A::Error> {
        let mut fields = Vec::with_capacity(8);
        while let Some((Name(name), value)) = object.next_entry()? {
            fields.push((name, value));
        }
        Ok(Json::Object(fields))
    }
}
