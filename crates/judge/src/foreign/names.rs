//! Matches an author's names for RPCs and fields with the paper's.

use std::collections::BTreeMap;

use super::log::Rpc;
use super::text::printable;
use crate::log_file::json::{Fields, Json};

/// Something with fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Part {
    Vote,
    VoteReply,
    Append,
    AppendReply,
    Snapshot,
    SnapshotReply,
    Entry,
}

/// What a field means.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    Term,
    /// The index of the call's position.
    Index,
    /// The term of the call's position.
    IndexTerm,
    Entries,
    /// A list with the terms of the entries, or the term of a request's only entry.
    EntryTerms,
    Commit,
    Answer,
    MatchIndex,
    Command,
}

/// The paper's name for a field, its meaning, whether it is required, and patterns in order of preference.
///
/// A pattern has alternatives between `|`, and `*` for any letters. It counts only if exactly one field matches.
type Field = (&'static str, Meaning, bool, &'static [&'static str]);

const TERM: Field = (
    "term",
    Meaning::Term,
    true,
    &[
        "term",
        "curterm|currterm|currentterm|myterm|replyterm|peerterm|followerterm|followersterm",
        "leaderterm|leadersterm|candidateterm|candidatesterm",
        "termid|termnum|termnumber",
    ],
);
const REPLY_TERM: Field = (TERM.0, TERM.1, false, TERM.3);
const AGREES: &str = "ok|isok|accept|accepted|isaccept|isaccepted|agree|isagree|result";
/// Names of flags that are true for a refusal, or are about something else.
const DISAGREES: &str = "*reject*|*refus*|*den*|*fail*|*err*|*conflict*|*mismatch*|*stale*|*old*|*outdat*|*expire*|*need*|no*|*leader*";
/// Names of fields that say who talks or how, and nothing about a log.
const ADDRESSES: &str = "*leaderid|*candidateid|*serverid|*peerid|*nodeid|*senderid|*msgid|id|leader|candidate|server|peer|from|to|sender|requester|me|src|dest|*name|type|*heart*";

impl Part {
    const ALL: [Part; 7] = [
        Part::Vote,
        Part::VoteReply,
        Part::Append,
        Part::AppendReply,
        Part::Snapshot,
        Part::SnapshotReply,
        Part::Entry,
    ];

    fn name(self) -> &'static str {
        match self {
            Part::Vote => "RequestVote",
            Part::VoteReply => "RequestVoteReply",
            Part::Append => "AppendEntries",
            Part::AppendReply => "AppendEntriesReply",
            Part::Snapshot => "InstallSnapshot",
            Part::SnapshotReply => "InstallSnapshotReply",
            Part::Entry => "Entry",
        }
    }

    #[rustfmt::skip]
    fn fields(self) -> &'static [Field] {
        use Meaning::*;
        match self {
            Part::Vote => &[
                TERM,
                ("lastLogIndex", Index, true, &["lastlogindex", "*last*index|*last*idx|*last*id|*latest*index|*latest*idx", "logindex|loglen|loglength"]),
                ("lastLogTerm", IndexTerm, true, &["lastlogterm", "*last*term|*latest*term", "logterm"]),
            ],
            Part::VoteReply => &[
                REPLY_TERM,
                ("voteGranted", Answer, true, &["*grant*", "vote|voted|isvote|isvoted", AGREES, "succ*|issucc*|votesucc*"]),
            ],
            Part::Append => &[
                TERM,
                ("prevLogIndex", Index, true, &["prevlogindex", "*pre*index|*pre*idx|*pre*id", "lastlogindex|lastlogidx", "lastindex"]),
                ("prevLogTerm", IndexTerm, true, &["prevlogterm", "*pre*term", "lastlogterm", "lastterm"]),
                ("entryTerms", EntryTerms, false, &["terms|entr*term|entr*terms|logterms|commandterm|commandterms|cmdterm"]),
                ("entries", Entries, true, &["entries", "*entry|*entries|*entrys", "log|logs", "command|commands|cmd|cmds"]),
                ("leaderCommit", Commit, true, &["leadercommit", "*commit|*committed|*commited|*commit*index|*commit*idx|*commitid"]),
            ],
            Part::AppendReply => &[
                REPLY_TERM,
                ("success", Answer, true, &["success", "succ*|issucc*|append*succ*|reply*succ*", AGREES]),
                ("matchIndex", MatchIndex, false, &["*match*index|*match*idx|match|ack|ack*index", "next*index|next*idx", "last*index|last*idx|loglen*"]),
            ],
            Part::Snapshot => &[
                TERM,
                ("lastIncludedIndex", Index, true, &["*include*index|*include*idx", "*last*index|*last*idx|*snap*index|*snap*idx"]),
                ("lastIncludedTerm", IndexTerm, true, &["*include*term", "*last*term|*snap*term"]),
            ],
            Part::SnapshotReply => &[REPLY_TERM],
            Part::Entry => &[
                ("term", Term, true, &["term", "*term*"]),
                ("command", Command, false, &["command", "cmd|op|value|data|log|logs|entry|*command|*commands"]),
            ],
        }
    }
}

/// Names that the author has corrected.
#[derive(Clone, Debug, Default)]
pub struct Corrections {
    /// By the author's name.
    rpcs: BTreeMap<String, Rpc>,
    /// The author's name, by the paper's.
    fields: BTreeMap<(Part, &'static str), String>,
}

/// The names of messages that are answers, and of the fields that only an answer has.
const ANSWER_NAMES: &str = "*resp*|*reply*|*result*|*ack|*res|*granted*|*ok";
pub(super) const ANSWER_FIELDS: &str = "success|*granted|reject|rejected";

/// Whether a request is answered by a vote. Pre-votes often share that answer, as snapshots share that of entries.
pub(super) fn is_about_votes(rpc: Rpc) -> bool {
    matches!(rpc, Rpc::Vote | Rpc::Harmless)
}

const RPCS: [(&str, Rpc); 4] = [
    ("RequestVote", Rpc::Vote),
    ("AppendEntries", Rpc::Append),
    ("InstallSnapshot", Rpc::Snapshot),
    ("PreVote", Rpc::Harmless),
];

impl Corrections {
    /// Adds that `ours`, such as `AppendEntries` or `AppendEntries.entries`, is called `theirs`. An earlier correction
    /// wins.
    pub fn add(&mut self, ours: &str, theirs: &str) -> Result<(), String> {
        let is = |name: &str, other: &str| name.eq_ignore_ascii_case(other);
        let unknown =
            |names: Vec<&str>| format!("`{}` is not known; use {}", printable(ours), names.join(", "));
        let Some((part, field)) = ours.split_once('.') else {
            let rpc = RPCS.iter().find(|(name, _)| is(name, ours));
            let (_, rpc) = rpc.ok_or_else(|| unknown(RPCS.map(|(name, _)| name).into()))?;
            self.rpcs.entry(plain(theirs)).or_insert(*rpc);
            return Ok(());
        };
        let part = Part::ALL.into_iter().find(|known| is(known.name(), part));
        let part = part.ok_or_else(|| unknown(Part::ALL.map(Part::name).into()))?;
        let names = || part.fields().iter().map(|field| field.0);
        let field = names().find(|name| is(name, field)).ok_or_else(|| unknown(names().collect()))?;
        self.fields.entry((part, field)).or_insert(plain(theirs));
        Ok(())
    }

    /// Returns the RPC with this name.
    pub(super) fn rpc(&self, name: &str) -> Rpc {
        let name = plain(name);
        let patterns = [
            ("*prevote*|pre*vote*|timeoutnow|readindex", Rpc::Harmless),
            // Some answer with a request of their own. Its sender is neither a candidate nor a leader.
            (ANSWER_NAMES, Rpc::Unknown),
            ("*vote*", Rpc::Vote),
            ("*snap*", Rpc::Snapshot),
            ("*append*|*entr*|*heart*|*replicat*", Rpc::Append),
        ];
        let found = || patterns.into_iter().find(|(pattern, _)| matches(pattern, &name)).map(|(_, rpc)| rpc);
        self.rpcs.get(&name).copied().or_else(found).unwrap_or(Rpc::Unknown)
    }

    /// Returns whether a message with this plain name answers a request for a vote, or else one of a leader; `None` if
    /// it is no answer to either.
    pub(super) fn answers_vote(&self, name: &str, body: &Fields) -> Option<bool> {
        let has = |pattern| body.iter().any(|(field, _)| matches(pattern, &plain(field)));
        let is_answer = matches(ANSWER_NAMES, name) && !self.rpcs.contains_key(name) || has(ANSWER_FIELDS);
        let is_vote = matches("*vote*", name) || has("*granted");
        (is_answer && (is_vote || matches("*append*|*entr*|*heart*|*replicat*|*snap*", name)))
            .then_some(is_vote)
    }

    /// Finds the meanings among the fields of `theirs`, which is a `part`.
    pub(super) fn match_fields(&self, part: Part, theirs: &str, body: &Fields) -> Matching {
        let mut free: Vec<Option<String>> = body.iter().map(|(name, _)| Some(plain(name))).collect();
        let mut found = Vec::new();
        for is_corrected in [true, false] {
            for (name, meaning, _, patterns) in part.fields() {
                let corrected = self.fields.get(&(part, name)).map(|name| [name.as_str()]);
                let only = |pattern: &&str| {
                    let fits = |at: &usize| free[*at].as_ref().is_some_and(|name| matches(pattern, name));
                    let mut fitting = (0..free.len()).filter(fits);
                    fitting.next().filter(|_| fitting.next().is_none())
                };
                let patterns = corrected.as_ref().map_or(*patterns, |name| name);
                if let Some(at) =
                    patterns.iter().find_map(only).filter(|_| corrected.is_some() == is_corrected)
                {
                    free[at] = None;
                    found.push((*meaning, at));
                }
            }
        }
        let names = body.iter().map(|(name, _)| printable(name)).collect();
        let guess =
            guess_answer(part, body, &free).filter(|_| found.iter().all(|found| found.0 != Meaning::Answer));
        Matching { part: Some(part), theirs: printable(theirs), names, found, missed: Vec::new(), guess }
    }
}

/// Returns the field that may be a reply's answer: its only Boolean, or else its only status. `free` has the plain names
/// of the fields without a meaning.
fn guess_answer(part: Part, body: &Fields, free: &[Option<String>]) -> Option<usize> {
    let only = |fits: &dyn Fn(&str, &Json) -> bool| {
        let mut fitting =
            (0..free.len()).filter(|at| free[*at].as_ref().is_some_and(|name| fits(name, &body[*at].1)));
        fitting.next().filter(|_| fitting.next().is_none())
    };
    let flag = only(&|name, value| matches!(value, Json::Bool(_)) && !matches(DISAGREES, name));
    match part {
        Part::VoteReply => flag,
        Part::AppendReply => {
            flag.or_else(|| only(&|name, _| matches("*status|*code|*result|*outcome", name)))
        }
        Part::Vote | Part::Append | Part::Snapshot | Part::SnapshotReply | Part::Entry => None,
    }
}

/// How the fields of one kind of message were understood.
#[derive(Clone, Debug)]
pub struct Matching {
    /// `None` for an RPC that wasn't recognised.
    part: Option<Part>,
    theirs: String,
    names: Vec<String>,
    /// Each meaning with the number of its field.
    found: Vec<(Meaning, usize)>,
    /// The meanings that a message needed, and that were absent or had a value of another type.
    missed: Vec<Meaning>,
    /// The field that may be the answer; `None` if none looks like it, or a name has settled it.
    guess: Option<usize>,
}

impl Matching {
    pub(super) fn of_unknown_rpc(theirs: &str) -> Matching {
        Matching {
            part: None,
            theirs: printable(theirs),
            names: Vec::new(),
            found: Vec::new(),
            missed: Vec::new(),
            guess: None,
        }
    }

    /// Returns the value with this meaning, or `None` if there is no such field.
    pub(super) fn get<'a, 'b>(&self, meaning: Meaning, body: &'a Fields<'b>) -> Option<&'a Json<'b>> {
        let (_, at) = self.found.iter().find(|(found, _)| *found == meaning)?;
        Some(&body.get(*at)?.1)
    }

    pub(super) fn guessed_answer<'a, 'b>(&self, body: &'a Fields<'b>) -> Option<&'a Json<'b>> {
        Some(&body.get(self.guess?)?.1)
    }

    /// Returns the name of the field that may be the answer.
    pub(super) fn guessed_name(&self) -> Option<&str> {
        Some(&self.names[self.guess?])
    }

    fn has(&self, meaning: Meaning) -> bool {
        self.found.iter().any(|found| found.0 == meaning)
    }

    /// Whether it is a reply to AppendEntries in which no field was recognised as the term.
    pub(super) fn lacks_reply_term(&self) -> bool {
        self.part == Some(Part::AppendReply) && !self.has(Meaning::Term)
    }

    /// Returns the fields without a meaning that could have one.
    fn spare_names(&self) -> impl Iterator<Item = &String> {
        let unused = (0..self.names.len()).filter(|at| self.found.iter().all(|found| found.1 != *at));
        unused.map(|at| &self.names[at]).filter(|name| !matches(ADDRESSES, &plain(name)))
    }

    /// Whether it is a request that lacks fields about the log, and has none that could be them under another name.
    pub(crate) fn lacks_log_fields(&self) -> bool {
        let is_absent = |meaning: &Meaning| *meaning != Meaning::Term && !self.has(*meaning);
        matches!(self.part, Some(Part::Vote | Part::Append))
            && !self.missed.is_empty()
            && self.missed.iter().all(is_absent)
            && self.spare_names().next().is_none()
    }

    /// Notes a meaning as not read if its value is `None`.
    pub(super) fn require<T>(&mut self, meaning: Meaning, value: Option<T>) -> Option<T> {
        if value.is_none() && !self.missed.contains(&meaning) {
            self.missed.push(meaning);
        }
        value
    }

    /// Returns the paper's names of what wasn't read, as [`Corrections::add`] takes them, or the name of an unknown RPC.
    pub(crate) fn unread(&self) -> Vec<String> {
        let Some(part) = self.part else { return vec![self.theirs.clone()] };
        let missed = part.fields().iter().filter(|field| self.missed.contains(&field.1));
        missed.map(|field| format!("{}.{}", part.name(), field.0)).collect()
    }

    /// Whether this was sent as a request, but looks like an answer.
    fn is_answer(&self) -> bool {
        match self.part {
            None => matches(ANSWER_NAMES, &plain(&self.theirs)),
            Some(Part::Vote | Part::Append | Part::Snapshot) => {
                self.names.iter().any(|name| matches(ANSWER_FIELDS, &plain(name)))
            }
            Some(Part::VoteReply | Part::AppendReply | Part::SnapshotReply | Part::Entry) => false,
        }
    }

    /// Returns a correction, with the author's field if only one fits; `None` if there is nothing to correct.
    pub fn example(&self) -> Option<(String, String)> {
        match self.part {
            _ if self.is_answer() => None,
            None => Some(("AppendEntries".into(), self.theirs.clone())),
            Some(_) if self.lacks_log_fields() => None,
            Some(part) => {
                let is_request = matches!(part, Part::Vote | Part::Append | Part::Snapshot);
                let is_clear = is_request && self.missed.len() == 1 && self.spare_names().count() == 1;
                let spare = self.spare_names().next().filter(|_| is_clear && !self.has(self.missed[0]));
                let theirs = self.guessed_name().or(spare.map(String::as_str)).unwrap_or("YourField");
                Some((self.unread().into_iter().next()?, theirs.into()))
            }
        }
    }

    /// Describes the matching in one line.
    pub fn describe(&self) -> String {
        const MAX_OTHER_FIELDS: usize = 12;
        if self.is_answer() {
            let advice =
                "if you write the log yourself, put that request's id into the `answers` field of its `send`";
            return format!("{}: looks like an answer, but its request isn't known; {advice}", self.theirs);
        }
        let Some(part) = self.part else { return format!("{}: not an RPC that is known", self.theirs) };
        let describe = |(name, meaning, is_required, _): &Field| {
            let theirs = self.found.iter().find(|found| found.0 == *meaning).map(|(_, at)| &self.names[*at]);
            match theirs {
                Some(theirs) if self.missed.contains(meaning) => {
                    Some(format!("{name} = {theirs} (not readable)"))
                }
                Some(theirs) => Some(format!("{name} = {theirs}")),
                None => is_required.then(|| format!("{name} = ?")),
            }
        };
        let fields: Vec<String> = part.fields().iter().filter_map(describe).collect();
        let others = (0..self.names.len()).filter(|at| self.found.iter().all(|found| found.1 != *at));
        let others: Vec<&str> = others.take(MAX_OTHER_FIELDS).map(|at| self.names[at].as_str()).collect();
        let others =
            if others.is_empty() { String::new() } else { format!("; not used: {}", others.join(", ")) };
        format!("{} as {}: {}{others}", self.theirs, part.name(), fields.join(", "))
    }
}

/// Returns a name without case and punctuation.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).map(|letter| letter.to_ascii_lowercase()).collect()
}

/// Whether a plain name fits a pattern of [`Field`].
pub(super) fn matches(pattern: &str, name: &str) -> bool {
    pattern.split('|').any(|pattern| {
        let Some((head, tail)) = pattern.split_once('*') else { return pattern == name };
        let (middle, end) = tail.rsplit_once('*').unwrap_or(("", tail));
        let rest = name.strip_prefix(head).and_then(|rest| rest.strip_suffix(end));
        rest.and_then(|rest| middle.split('*').try_fold(rest, |rest, word| Some(rest.split_once(word)?.1)))
            .is_some()
    })
}
