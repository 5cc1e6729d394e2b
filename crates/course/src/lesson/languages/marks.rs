//! Finishes a translated course's JSON: says what is still in English, and translates the citations.

use serde_json::Value;

use crate::lesson::data::ALL_CHALLENGES;
use crate::lesson::html::escape_attribute;
use crate::lesson::sources::translate_sources;
use crate::words::language::{Language, phrase};

pub(super) struct Marker<'a> {
    pub language: &'a Language,
    /// The sentence above a text that is in English.
    pub notice: &'a str,
    /// Returns whether the file of this name has any translated text.
    pub is_translated: &'a dyn Fn(&str) -> bool,
}

impl Marker<'_> {
    /// Returns the finished JSON of a file, given its translated and its English form.
    pub fn mark(&self, name: &str, own: &str, english: &str) -> String {
        let [mut own, english] =
            [own, english].map(|text| serde_json::from_str::<Value>(text).unwrap_or_default());
        match name.strip_suffix(".json").unwrap_or(name) {
            "index" => {
                self.mark_titles(&mut own["lessons"], "");
                self.mark_titles(&mut own["challenges"], "challenges/");
            }
            "glossary" | "misconceptions" => {
                let entries = own.as_object_mut().into_iter().flatten();
                entries.for_each(|(id, entry)| self.mark_text(entry, &english[id]));
            }
            ALL_CHALLENGES => {}
            _ => match own.get_mut("steps").and_then(Value::as_array_mut) {
                Some(steps) => steps
                    .iter_mut()
                    .enumerate()
                    .for_each(|(at, step)| self.mark_text(step, &english["steps"][at])),
                None => self.mark_text(&mut own, &english),
            },
        }
        change_strings(&mut own, &|html| translate_sources(html, self.language));
        own.to_string()
    }

    fn mark_titles(&self, list: &mut Value, folder: &str) {
        for listed in list.as_array_mut().into_iter().flatten() {
            if !(self.is_translated)(&format!("{folder}{}", text(&listed["id"]))) {
                let title = phrase!("language.in_english", title = text(&listed["title"]));
                listed["title"] = self.language.render(&title).into();
            }
        }
    }

    /// Marks a step, challenge or entry.
    fn mark_text(&self, own: &mut Value, english: &Value) {
        let words = |it: &Value| [&it["html"], &it["ask"]["html"], &it["do"]["html"]].map(text).concat();
        if words(own) == words(english) && !words(own).is_empty() {
            change_strings(own, &|html| html.replace("<p>", "<p lang=\"en\">"));
            let notice = escape_attribute(self.notice);
            own["html"] = format!("<p class=\"untranslated\">{notice}</p>\n{}", text(&own["html"])).into();
        }
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// Changes the rendered texts in a value, and leaves its scripts alone.
fn change_strings(value: &mut Value, change: &dyn Fn(&str) -> String) {
    match value {
        Value::String(html) => *html = change(html),
        Value::Array(items) => items.iter_mut().for_each(|item| change_strings(item, change)),
        Value::Object(fields) => {
            let is_script =
                |key: &str, value: &Value| value.is_string() && ["show", "reveal", "solution"].contains(&key);
            let texts = fields.iter_mut().filter(|(key, value)| !is_script(key, value));
            texts.for_each(|(_, value)| change_strings(value, change));
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}
