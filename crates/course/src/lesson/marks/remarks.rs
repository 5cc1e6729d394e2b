//! Says what the teacher should check about each student.

use std::collections::{BTreeMap, BTreeSet};

use super::roster::{Namesakes, Roster, Student};
use super::spelling::list_plain_words;
use super::{Judgement, MAX_LISTED_NAMES, name_or_number, similar};
use crate::lesson::code::VerifyError;
use crate::lesson::homework::{Item, Titled};
use crate::lesson::pasted::{Author, Class, Entry, Submission};
use crate::lesson::verdict::Accepted;
use crate::words::join_sentences;
use crate::words::language::{Phrase, Slot, phrase};

pub(super) struct Remarks<'a> {
    class: &'a Class,
    roster: &'a Roster,
    judgements: &'a [&'a Judgement],
    columns: &'a [&'a Titled],
    similar: Vec<BTreeSet<usize>>,
    /// The groups of submissions with the same code.
    identical: Vec<Vec<usize>>,
    /// The position in `identical` for each submission that is in a group.
    group_of: BTreeMap<usize, usize>,
}

impl<'a> Remarks<'a> {
    pub fn new(
        class: &'a Class,
        roster: &'a Roster,
        judgements: &'a [&'a Judgement],
        columns: &'a [&'a Titled],
    ) -> Remarks<'a> {
        let identical = roster.group_identical(class, judgements);
        let mut group_of = BTreeMap::new();
        for (position, group) in identical.iter().enumerate() {
            group_of.extend(group.iter().map(|submission| (*submission, position)));
        }
        let similar = similar::find(&roster.students);
        Remarks { class, roster, judgements, columns, similar, identical, group_of }
    }

    /// Returns the remarks on the student at this position of the roster.
    pub fn describe(&self, position: usize) -> String {
        let student = &self.roster.students[position];
        let mut remarks = self.describe_identity(student);
        remarks.extend(self.describe_sharing(position));
        if !self.similar[position].is_empty() {
            let names = self.similar[position].iter().map(|other| &self.roster.students[*other].name);
            remarks.push(phrase!("codes.remark.similar", names = Slot::list(names.take(MAX_LISTED_NAMES))));
        }
        remarks.extend(self.describe_refusals(student));
        remarks.extend(self.describe_concerns(student));
        remarks.extend(self.describe_identical(student));
        join_sentences(remarks)
    }

    /// Says whether the student shares a browser with others, or a hand-in with other senders.
    pub fn describe_sharing(&self, position: usize) -> Vec<Phrase> {
        let mut remarks = Vec::new();
        match self.roster.find_browser_users(position) {
            (0, _) => {}
            (1..=MAX_LISTED_NAMES, users) => {
                remarks.push(phrase!(
                    "codes.remark.browser",
                    names = Slot::list(users.iter().map(|it| &it.name))
                ));
            }
            (n, _) => remarks.push(phrase!("codes.remark.browser.many", n = n)),
        }
        let entries = self.roster.students[position].entries.iter().map(|entry| &self.class.entries[*entry]);
        let mut addresses = BTreeSet::new();
        let mut senders = Vec::new();
        for Entry { origin, author, .. } in entries {
            if matches!(author, Author::Sender(_))
                && !origin.address.is_empty()
                && addresses.insert(&origin.address)
            {
                senders.push(&origin.sender);
            }
        }
        if senders.len() > 1 {
            remarks.push(phrase!("codes.remark.senders", names = Slot::list(senders)));
        }
        remarks
    }

    fn describe_identity(&self, student: &Student) -> Vec<Phrase> {
        let entries = || student.entries.iter().map(|entry| &self.class.entries[*entry]);
        let first = &self.class.entries[student.entries[0]];
        let mut remarks = Vec::new();
        if student.name.is_empty() && !matches!(first.author, Author::Unknown | Author::Absent(_)) {
            remarks.push(phrase!("codes.remark.nobody", place = first.place.describe()));
        }
        if let Author::Absent(place) = &first.author {
            remarks.push(phrase!("codes.remark.absent", place = place));
        }
        if !student.aliases.is_empty() {
            remarks.push(phrase!("codes.remark.aliases", names = Slot::list(&student.aliases)));
        }
        match student.namesakes {
            Namesakes::None => {}
            Namesakes::Apart(n) => remarks.push(phrase!("codes.remark.namesakes", n = n)),
            Namesakes::Joined(n) => remarks.push(phrase!("codes.remark.namesakes.joined", n = n)),
        }
        // Two mails may both say "My code", and Li Nan isn't Lin An.
        let mut seen = BTreeSet::new();
        let mut places = Vec::new();
        for entry in entries() {
            if let Author::Line { text, block } = &entry.author
                && seen.insert((*block, list_plain_words(text)))
            {
                places.push(entry.place.describe());
            }
        }
        if places.len() > 1 {
            remarks.push(phrase!("codes.remark.joined", rows = Slot::list(places)));
        }
        remarks
    }

    fn describe_refusals(&self, student: &Student) -> Vec<Phrase> {
        let mut remarks = Vec::new();
        let mut refused: usize = 0;
        for position in &student.submissions {
            match (&self.class.submissions[*position], &self.judgements[*position].verdict) {
                (Submission::Unreadable(why), _) => {
                    remarks.push(phrase!("codes.remark.unreadable", why = why))
                }
                (Submission::Code(_), Err(VerifyError::Failed(_))) => refused += 1,
                (Submission::Code(_) | Submission::Missing, _) => {}
            }
        }
        remarks.extend((refused > 0).then(|| phrase!("codes.remark.refused", n = refused)));
        remarks
    }

    fn describe_concerns(&self, student: &Student) -> Vec<Phrase> {
        let item = |position: &usize| self.class.submissions[*position].item();
        let fine = student.submissions.iter().filter(|position| self.judgements[**position].is_fine());
        let solved: BTreeSet<Option<Item>> = fine.map(item).collect();
        let mut remarks = Vec::new();
        let mut seen = BTreeSet::new();
        for position in &student.submissions {
            let Some((concern, title)) =
                self.judgements[*position].concern.as_ref().zip(self.find_title(*position))
            else {
                continue;
            };
            let remark = concern.describe(title);
            if seen.insert(remark.to_string()) {
                remarks.push(remark);
                remarks.extend(solved.contains(&item(position)).then(|| phrase!("codes.remark.other_code")));
            }
        }
        remarks
    }

    fn describe_identical(&self, student: &Student) -> Vec<Phrase> {
        let mut remarks = Vec::new();
        for position in &student.submissions {
            let Some((group, title)) = self.group_of.get(position).zip(self.find_title(*position)) else {
                continue;
            };
            let group = &self.identical[*group];
            if group.len() - 1 > MAX_LISTED_NAMES {
                remarks.push(phrase!("codes.remark.identical.many", title = title, n = group.len() - 1));
                continue;
            }
            let others = group.iter().filter(|other| *other != position).map(|other| {
                let other = &self.roster.students[self.roster.find_owner(*other)];
                name_or_number(&other.name, other.submissions[0])
            });
            remarks.push(phrase!("codes.remark.identical", title = title, names = Slot::list(others)));
        }
        remarks
    }

    /// Returns today's title of the lesson or challenge of a submission; `None` if the submission isn't confirmed.
    fn find_title(&self, submission: usize) -> Option<&str> {
        let own = match self.judgements[submission].verdict.as_ref().ok()? {
            Accepted::Challenge(confirmed) => &confirmed.challenge.title,
            Accepted::Lesson(lesson) => &lesson.title,
        };
        let item = self.class.submissions[submission].item()?;
        Some(self.columns.iter().find(|today| today.item == item).map_or(own, |today| &today.title))
    }
}
