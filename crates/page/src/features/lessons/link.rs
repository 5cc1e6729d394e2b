//! A link to a lesson, a step of it, or a challenge: `#lesson=02-leader-election&step=nobody-leads-yet`.

use percent_encoding::{NON_ALPHANUMERIC, percent_decode_str, utf8_percent_encode};

use crate::lesson::data::Lesson;
use crate::lesson::homework::{Item, MAX_ITEMS};
use crate::model::parameters::{Parameters, is_id_letter, skip_entity, trim_to_id};

/// The address of a lesson, step or challenge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// Its file, without the extension: a lesson's name, or `challenge-` and a challenge's name.
    pub file: String,
    /// The step's name, or `None` for the first step.
    pub step: Option<String>,
}

/// The prefix of a challenge's file name.
const CHALLENGE_PREFIX: &str = "challenge-";
pub const MAX_LABEL_CHARS: usize = 60;

/// What a homework's link says: `#homework=lesson:01-one-server,elect-s3&ask=Student%20number`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Homework {
    /// The lessons and challenges in their order. Empty if there is no homework.
    pub items: Vec<Item>,
    /// What the teacher wants to know about a student; empty for their name.
    pub label: String,
}

impl Link {
    /// Returns the link to a lesson or one of its steps.
    pub fn lesson(id: &str, step: Option<&str>) -> Link {
        Link { file: id.into(), step: step.map(String::from) }
    }

    /// Returns the link to a challenge.
    pub fn challenge(id: &str) -> Link {
        Link { file: format!("{CHALLENGE_PREFIX}{id}"), step: None }
    }

    pub fn of_item(item: &Item) -> Link {
        match item {
            Item::Lesson(id) => Link::lesson(id, None),
            Item::Challenge(id) => Link::challenge(id),
        }
    }

    /// Parses an address's fragment. `None` if it names no lesson or challenge.
    pub fn read(fragment: &str) -> Option<Link> {
        Link::among(&Parameters::parse(fragment))
    }

    /// Returns the lesson or challenge that the parameters name, or else the first item of their homework.
    pub fn among(parameters: &Parameters) -> Option<Link> {
        let of = |name: &'static str| parameters.values(name).find(|value| is_safe_name(value));
        match (of("lesson"), of("challenge")) {
            (Some(id), _) => Some(Link::lesson(id, of("step"))),
            (None, Some(id)) => Some(Link::challenge(id)),
            (None, None) => read_homework(parameters).first().map(Link::of_item),
        }
    }

    /// Returns the challenge's name, or `None` for a lesson.
    pub fn to_challenge(&self) -> Option<&str> {
        self.file.strip_prefix(CHALLENGE_PREFIX)
    }

    /// Returns the link as a fragment, with its `#`.
    pub fn fragment(&self) -> String {
        match (self.to_challenge(), &self.step) {
            (Some(id), _) => format!("#challenge={id}"),
            (None, Some(step)) => format!("#lesson={}&step={step}", self.file),
            (None, None) => format!("#lesson={}", self.file),
        }
    }

    /// Returns the position of its step. Earlier releases left accents and no-break spaces out of a step's name.
    pub(crate) fn find_step(&self, lesson: &Lesson) -> Option<usize> {
        let (wanted, ids) = (self.step.as_ref()?, || lesson.steps.iter().map(|step| &step.id));
        let letters = |name: &str| name.replace(|c: char| !c.is_alphanumeric(), "");
        ids().position(|id| id == wanted).or_else(|| ids().position(|id| letters(id) == letters(wanted)))
    }

    /// Appends the link to the fragment of a plan, or of a lesson that travels in its link.
    pub(crate) fn append_to(&self, fragment: &str) -> String {
        format!("{fragment}&{}", &self.fragment()[1..])
    }
}

/// Returns the items in a fragment such as `#homework=elect-s3,two-leaders`, each once. Empty for other fragments.
pub(crate) fn read_homework(parameters: &Parameters) -> Vec<Item> {
    let list = parameters.values("homework").next().unwrap_or_default();
    let mut items = Vec::new();
    for name in list.split(',').take(MAX_ITEMS) {
        let item = Item::parse(trim_to_id(name.trim()));
        if is_safe_name(item.id()) && !items.contains(&item) {
            items.push(item);
        }
    }
    items
}

impl Homework {
    /// Reads a fragment, whose parameters are given too. Without any items, the result is empty.
    pub(crate) fn read(fragment: &str, parameters: &Parameters) -> Homework {
        let items = read_homework(parameters);
        // The label is free text, which `Parameters` would cut at its punctuation.
        let mut pairs = fragment.split('&').map(skip_entity);
        let encoded = pairs.find_map(|pair| pair.strip_prefix("ask=")).filter(|_| !items.is_empty());
        let encoded = encoded.and_then(|rest| rest.split(['?', '\n']).next()).unwrap_or_default();
        let decoded = percent_decode_str(encoded).decode_utf8_lossy();
        let label = if pairs.next().is_some() { &decoded } else { trim_to_id(&decoded) };
        Homework { items, label: label.trim().chars().take(MAX_LABEL_CHARS).collect() }
    }

    /// Returns the fragment that leads through the items.
    pub fn fragment(&self) -> String {
        let list = self.items.iter().map(Item::to_string).collect::<Vec<_>>().join(",");
        let label = self.label.trim();
        if label.is_empty() {
            return format!("#homework={list}");
        }
        // Punctuation at the very end of a link is taken for that of the sentence around it.
        let end = if trim_to_id(label) == label { "" } else { "&" };
        format!("#homework={list}&ask={}{end}", utf8_percent_encode(label, NON_ALPHANUMERIC))
    }
}

/// Returns whether a name is safe to use in a file's address.
pub(crate) fn is_safe_name(value: &str) -> bool {
    !value.is_empty() && value.chars().all(is_id_letter)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_round_trips_and_cannot_point_elsewhere() {
        let links = [
            Link::lesson("05-replication", None),
            Link::lesson("a", Some("b-c")),
            Link::challenge("elect-s3"),
        ];
        for link in links {
            assert_eq!(Link::read(&format!("{}).", link.fragment())).as_ref(), Some(&link));
            assert_eq!(Link::read(&link.fragment()), Some(link));
        }
        for other in ["", "#run=abc", "#play", "#lesson=", "#lesson=../x", "#lesson=a/b", "#challenge=a.b"] {
            assert_eq!(Link::read(other), None, "{other}");
        }
        assert_eq!(
            Link::read("#lesson=%E9%80%89&step=elecci%C3%B3n"),
            Some(Link::lesson("选", Some("elección")))
        );
        assert_eq!(Link::read("#lesson=%2E%2E%2Fx"), None);
        assert_eq!(Link::read("#lesson=a&step=../b"), Some(Link::lesson("a", None)));
    }
}
