//! Finds the names in a typed list whose lines say which challenge a code is for.
//!
//! ```text
//! Ann Lee            the name
//! Elect S3: CODE     a caption, so this code is Ann's
//! Hand over: CODE
//! ```

use std::collections::{BTreeMap, BTreeSet};

use super::spelling::{fold, join_words};
use crate::lesson::Challenge;
use crate::lesson::pasted::{Record, Submission};

/// The words that make a caption, alone or with a number.
const CAPTION_WORDS: [&str; 12] = [
    "challenge",
    "task",
    "exercise",
    "code",
    "result",
    "reto",
    "ejercicio",
    "código",
    "挑战",
    "第题",
    "题",
    "成绩码",
];

/// The words that may announce a name, as in `Name: Ann Lee`.
const NAME_WORDS: [&str; 3] = ["name", "nombre", "姓名"];

/// The ways to name a challenge, each as its words in lower case. Longer ones come first.
pub(super) struct Captions(Vec<Vec<String>>);

impl Captions {
    /// Collects the challenges' titles and the names of their files.
    pub fn new(editions: &[&Challenge]) -> Captions {
        let texts = editions.iter().flat_map(|it| [it.title.clone(), it.id.replace('-', " "), it.id.clone()]);
        let mut captions: Vec<Vec<String>> = texts.map(|text| list_words(&text)).collect();
        captions.retain(|words| !words.is_empty());
        captions.sort_by_key(|words| std::cmp::Reverse(words.len()));
        Captions(captions)
    }

    /// Returns whether a text only names a challenge.
    pub fn has(&self, text: &str) -> bool {
        let words = list_words(text);
        let letters = words.iter().map(|word| word.replace(char::is_numeric, ""));
        let letters: Vec<String> = letters.filter(|word| !word.is_empty()).collect();
        self.0.contains(&words)
            || !letters.is_empty() && letters.iter().all(|it| CAPTION_WORDS.contains(&&**it))
    }

    /// Returns the name on a line, without a list's number or bullet, and without a challenge's title. Returns `None` if
    /// the line is only a caption. Without a code, whatever follows a title is an excuse.
    fn find_name(&self, line: &str, has_code: bool) -> Option<String> {
        let mut words: Vec<&str> = line.split_whitespace().filter(|word| !trim(word).is_empty()).collect();
        let is_number = |word: &str| word.strip_suffix(['.', ')']).is_some_and(|it| it.parse::<u8>().is_ok());
        if words.len() > 1 && (is_number(words[0]) || NAME_WORDS.contains(&trim(words[0]).as_str())) {
            words.remove(0);
        }
        let folded: Vec<String> = words.iter().map(|word| trim(word)).collect();
        let begins_with_caption = folded.first().is_some_and(|word| self.has(word));
        if self.has(&words.join(" ")) || begins_with_caption && !has_code {
            return None;
        }
        if let Some(caption) = self.0.iter().find(|caption| folded.ends_with(caption)) {
            words.truncate(words.len() - caption.len());
        } else if let Some(caption) = self.0.iter().find(|caption| folded.starts_with(caption)) {
            if !has_code {
                return None;
            }
            words.drain(..caption.len());
        }
        let name = join_words(words);
        (!self.has(&name)).then(|| name.trim_end_matches([',', ';', ':', '，', '：']).into())
    }

    /// Returns the student's name for each record of a typed list, and an empty text for a table's record. Returns `None` for a
    /// caption without a code, which is no student's row.
    pub(crate) fn name_students(&self, records: &[(&Record, &Submission)]) -> Vec<Option<String>> {
        let repeated = find_repeated_captions(records);
        let find_name = |line: &str, has_code: bool| {
            let folded = fold(line);
            let is_repeated = match has_code {
                true => repeated.contains(&folded),
                false => repeated.iter().any(|caption| folded.starts_with(caption)),
            };
            self.find_name(line, has_code).filter(|_| !is_repeated)
        };
        let mut current = String::new();
        let mut names = Vec::new();
        for (record, submission) in records {
            let has_code = !submission.code.is_empty();
            let above = record.above.as_ref().and_then(|line| find_name(line, false));
            let own = if record.fields.is_some() {
                Some(String::new())
            } else {
                find_name(record.get_cell(0), has_code)
            };
            let is_row = has_code || own.is_some();
            current = own.or(above).unwrap_or(current);
            names.push(is_row.then(|| current.clone()));
        }
        names
    }
}

/// Returns the captions that the list's shape shows, whatever their language. Such a text is under several names, always has
/// a code of the same challenge, and has most of that challenge's codes. One text that occurs twice could still be a student.
fn find_repeated_captions(records: &[(&Record, &Submission)]) -> BTreeSet<String> {
    let mut uses: BTreeMap<String, Vec<(&str, &str)>> = BTreeMap::new();
    let mut totals: BTreeMap<&str, usize> = BTreeMap::new();
    let mut above = "";
    for (record, submission) in records.iter().filter(|(record, _)| record.fields.is_none()) {
        above = record.above.as_deref().unwrap_or(above);
        if submission.code.is_empty() {
            above = record.get_cell(0);
        } else if !above.is_empty() {
            uses.entry(fold(record.get_cell(0))).or_default().push((above, submission.challenge()));
        }
        *totals.entry(submission.challenge()).or_default() += 1;
    }
    uses.retain(|text, uses| {
        let (first_name, first_challenge) = uses[0];
        !text.is_empty()
            && uses.iter().any(|(name, _)| *name != first_name)
            && uses.iter().all(|(_, challenge)| *challenge == first_challenge)
            && 2 * uses.len() > totals[first_challenge]
    });
    if uses.values().map(Vec::len).sum::<usize>() <= 2 {
        uses.clear();
    }
    uses.into_keys().collect()
}

fn list_words(text: &str) -> Vec<String> {
    text.split_whitespace().map(trim).filter(|word| !word.is_empty()).collect()
}

/// Returns a word in lower case, without the punctuation around it.
fn trim(word: &str) -> String {
    word.trim_matches(|letter: char| !letter.is_alphanumeric()).to_lowercase()
}
