//! Rewrites other spellings to the exact syntax: `run 10 ms`, `cut S1 S2`, `partition S1,S2 | S3`.
//!
//! This only happens after exact parsing has failed, so valid lines keep their meaning. Ambiguous forms are not
//! accepted.

use super::ask;
use crate::script::fields;
use crate::script::measures;
use crate::script::settings::SettingInfo;
use crate::script::statements::StatementInfo;
use crate::script::synonyms;
use crate::script::text::Word;
use crate::script::values;

/// The statements that take one server.
const SERVER_STATEMENTS: [&str; 14] = [
    "kill", "start", "wipe", "pause", "resume", "timeout", "beat", "sync", "snapshot", "transfer", "add",
    "promote", "demote", "remove",
];

/// The maximum number of words that are rewritten. Nobody types a longer line by hand.
const MAX_WORDS: usize = 500;

/// The other words for `help`, in every language of the page.
const HELP_WORDS: [&str; 3] = ["?", "ayuda", "帮助"];

/// Words that are ignored.
const FILLERS: [&str; 8] = ["the", "server", "servers", "node", "nodes", "is", "between", "link"];

/// Rewrites a statement to the exact syntax. Returns `None` if no rewriting applies.
pub fn rewritten(words: &[Word]) -> Option<Vec<Word>> {
    let (first, rest) = words.split_first().filter(|_| words.len() <= MAX_WORDS)?;
    if first.is("at") {
        let rest = join_split_words(rest);
        let (time, inner) = rest.split_first()?;
        if inner.first().is_some_and(|word| word.is("at")) {
            return None;
        }
        let inner = rewritten(inner).unwrap_or_else(|| inner.to_vec());
        return Some([vec![first.clone(), time.clone()], inner].concat());
    }
    if let Some((client, command)) = ask::split_client(first) {
        let command = Some(command).filter(|command| !command.bytes().is_empty());
        let ours = synonyms::store_command_for(command.as_ref().or(rest.first())?)?;
        let rest = if command.is_some() { rest } else { &rest[1..] };
        let client = Word::typed(&format!("{}:", client.unquoted_text()?), first.span);
        return Some([vec![client, Word::typed(ours, first.span)], rest.to_vec()].concat());
    }
    if let Some(successor) = strip_hand_over(first, rest) {
        return rewritten(&[&[Word::typed("transfer", first.span)], successor].concat());
    }
    if let Some((name, options)) = join_statement_name(first, rest) {
        return rewritten(&[&[name], options].concat());
    }
    let text = first.unquoted_text()?;
    if text.split_once('=').is_some_and(|(name, _)| SettingInfo::named(name).is_some()) {
        return rewritten(&[&[Word::typed("set", first.span)], words].concat());
    }
    let name = match text.as_str() {
        text if HELP_WORDS.contains(&&*text.to_lowercase()) => "help",
        text => match StatementInfo::named(text).filter(|info| info.name.eq_ignore_ascii_case(text)) {
            Some(info) => info.name,
            None => synonyms::statement_for(first).or_else(|| synonyms::store_command_for(first))?,
        },
    };
    let rest = match name {
        "set" if join_split_words(rest).first().is_none_or(|word| word.split_once(b'=').is_none()) => {
            return None;
        }
        // Values and texts stay as they were typed.
        _ if matches!(name, "case" | "note") || synonyms::store_command_for(first).is_some() => rest.to_vec(),
        _ if rest.iter().any(|word| ["holds", "lacks", "reply", "told"].iter().any(|name| word.is(name))) => {
            join_split_words(rest)
        }
        _ => join_split_words(&without_punctuation(rest, name != "partition")),
    };
    let rest = match name {
        "heal" if matches!(&rest[..], [all] if all.is("all") || all.is("network")) => Vec::new(),
        "transfer" if rest.first().is_some_and(|word| word.is("to")) => servers(&rest[1..]),
        "partition" => normalize_groups(&rest),
        "cut" | "heal" | "link" => normalize_link(&rest, "-"),
        "flap" => normalize_schedule(&normalize_link(&rest, "-")),
        "rolling-restart" | "random-faults" => normalize_schedule(&rest),
        "hold" | "release" | "drop" | "deliver" | "delay" | "duplicate" | "send" => {
            normalize_link(&rest, "->")
        }
        "reconfigure" | "settle" => servers(&rest),
        "expect" => normalize_condition(&rest),
        "run" => match rest.split_first() {
            Some((until, rest)) if until.is("until") => {
                [vec![until.clone()], normalize_condition(rest)].concat()
            }
            Some((word, rest)) if word.is("for") => rest.to_vec(),
            _ => rest,
        },
        "case" | "note" => join_as_text(&rest),
        name if SERVER_STATEMENTS.contains(&name) => servers(&rest),
        "clock" | "disk" => match rest.split_first() {
            Some((server, rest)) => [servers(std::slice::from_ref(server)), rest.to_vec()].concat(),
            None => rest,
        },
        _ => rest,
    };
    Some([vec![Word::typed(name, first.span)], rest].concat())
}

/// Returns the words after `hand over`, `handover` or `make leader`, which name the next leader.
fn strip_hand_over<'a>(first: &Word, rest: &'a [Word]) -> Option<&'a [Word]> {
    if first.is("handover") || first.is("hand-over") {
        return Some(rest);
    }
    let (second, after) = rest.split_first()?;
    (first.is("hand") && second.is("over") || first.is("make") && second.is("leader")).then_some(after)
}

/// Returns the statement that two words name, as `rolling restart` does, and the words after them.
fn join_statement_name<'a>(first: &Word, rest: &'a [Word]) -> Option<(Word, &'a [Word])> {
    let (second, after) = rest.split_first()?;
    let info = StatementInfo::named(&format!("{}-{}", first.unquoted_text()?, second.unquoted_text()?))?;
    Some((Word::typed(info.name, first.span), after))
}

/// Normalizes the options of a fault that comes and goes: `on`, `crashes and splits`, `every 2s`.
fn normalize_schedule(words: &[Word]) -> Vec<Word> {
    let mut all: Vec<Word> = Vec::new();
    for word in words.iter().filter(|word| !["on", "and", "with"].iter().any(|filler| word.is(filler))) {
        let text = word.unquoted_text().unwrap_or_default().to_lowercase();
        let name = all.pop_if(|last| ["every", "down", "up"].iter().any(|name| last.is(name)));
        all.push(match (name, text.as_str()) {
            (Some(name), _) => Word::typed(&format!("{}={text}", name.name()), name.span),
            (None, "crashes" | "kill") => Word::typed("crash", word.span),
            (None, "splits" | "partition" | "partitions") => Word::typed("split", word.span),
            (None, "transfer" | "hand-over") => Word::typed("handover", word.span),
            (None, _) => word.clone(),
        });
    }
    all
}

/// Splits `kill S1, S2` or `kill S1; heal` into statements. Empty if the line is not of that form.
pub(crate) fn split_statements(words: &[Word]) -> Vec<Vec<Word>> {
    let stretches = crate::script::text::split_at_semicolons(words);
    if stretches.len() > 1 {
        let stretches = stretches.into_iter().filter(|stretch| !stretch.is_empty());
        return stretches.flat_map(|it| split_wait_for_new_leader(&it).unwrap_or_else(|| vec![it])).collect();
    }
    if let Some(waits) = split_wait_for_new_leader(words) {
        return waits;
    }
    let Some((first, rest)) = words.split_first() else { return Vec::new() };
    if first.is("at")
        && let [time, inner @ ..] = &join_split_words(rest)[..]
        && !inner.iter().any(|word| word.is("at"))
    {
        let mut all = split_statements(inner);
        if let Some(statement) = all.first_mut() {
            statement.splice(..0, [first.clone(), time.clone()]);
        }
        return all;
    }
    let name = first.unquoted_text().and_then(|name| StatementInfo::named(&name)).map(|info| info.name);
    let name = name.or_else(|| synonyms::statement_for(first)).unwrap_or_default();
    let servers = servers(rest);
    match SERVER_STATEMENTS.contains(&name) && servers.len() > 1 && servers.iter().all(values::is_link_end) {
        true => servers.into_iter().map(|server| vec![Word::typed(name, first.span), server]).collect(),
        false => Vec::new(),
    }
}

/// Splits `run until new leader` into `run until not leader` and `run until leader`; `None` for any other statement. A
/// leader that is cut off stops counting as soon as another server has a higher term.
fn split_wait_for_new_leader(words: &[Word]) -> Option<Vec<Vec<Word>>> {
    let words: Vec<&Word> = words.iter().filter(|word| !word.is("a") && !word.is("the")).collect();
    let [run, until, new, leader, ref limit @ ..] = words[..] else { return None };
    let is_new = ["new", "next", "another"].iter().any(|it| new.is(it));
    let is_run = run.is("run") || synonyms::statement_for(run) == Some("run");
    if !(is_run
        && until.is("until")
        && is_new
        && leader.is("leader")
        && limit.first().is_none_or(|it| it.is("within")))
    {
        return None;
    }
    let for_leader: Vec<Word> =
        [run, until, leader].iter().chain(limit).map(|word| (*word).clone()).collect();
    let mut for_no_leader = for_leader.clone();
    for_no_leader.insert(2, Word::typed("not", new.span));
    Some(vec![for_no_leader, for_leader])
}

/// Replaces `==` and `≥` by our signs, and drops a final full stop. If `commas`, also drops the commas that end words.
fn without_punctuation(words: &[Word], commas: bool) -> Vec<Word> {
    let clean = |(index, word): (usize, &Word)| {
        let Some(text) = word.unquoted_text() else { return word.clone() };
        let text = text.replace("==", "=").replace('≥', ">=").replace('≤', "<=").replace('≠', "!=");
        let is_dropped = |c| c == ',' && commas || c == '.' && index + 1 == words.len();
        Word::typed(text.strip_suffix(is_dropped).filter(|rest| !rest.is_empty()).unwrap_or(&text), word.span)
    };
    words.iter().enumerate().map(clean).collect()
}

/// Joins words that belong together: `10 ms`, `20 %`, `loss = 20%`, `term >= 3`.
fn join_split_words(words: &[Word]) -> Vec<Word> {
    let mut all: Vec<Word> = Vec::new();
    let is_sign = |c: char| matches!(c, '=' | '!' | '<' | '>');
    for word in words {
        let text = word.unquoted_text().unwrap_or_default();
        let last = all.last().map(|last| (last.unquoted_text(), last.clone()));
        let Some((before, last)) = last else {
            all.push(word.clone());
            continue;
        };
        let ends_with_sign = last.ends_with_unquoted(is_sign) && !values::is_arrow(&last);
        let begins_with_sign = text.starts_with(is_sign) && text != "<-" && !values::is_arrow(word);
        let is_measure = || {
            let number = before.as_ref().filter(|text| text.ends_with(|c: char| c.is_ascii_digit()));
            let whole = |number: &String| {
                format!("{}{text}", number.rsplit(['=', '.', '+', '-']).next().unwrap_or(""))
            };
            let is_unit = !text.is_empty() && text.chars().all(|c| c.is_alphabetic() || c == '%');
            number.is_some_and(|number| {
                is_unit && (text == "%" || measures::parse_duration_leniently(&whole(number)).is_some())
            })
        };
        let is_range = text.starts_with("..") || before.as_ref().is_some_and(|text| text.ends_with(".."));
        if ends_with_sign || begins_with_sign || is_range || is_measure() {
            all.pop();
            all.push(last.followed_by(word));
        } else {
            all.push(word.clone());
        }
    }
    all
}

/// Splits a list of servers at commas, brackets and `and`.
fn servers(words: &[Word]) -> Vec<Word> {
    split_and_normalize(words, |text| text.replace([',', ';', '[', ']', '(', ')', '{', '}', '&'], " "))
}

/// Applies `change` to each word and splits it at spaces. Normalizes server names and drops fillers.
fn split_and_normalize(words: &[Word], change: impl Fn(&str) -> String) -> Vec<Word> {
    let pieces = |word: &Word| match word.unquoted_text() {
        None => vec![word.clone()],
        Some(text) => {
            let changed = change(&text);
            let significant = changed.split_whitespace().filter(|part| !is_filler(part));
            significant.map(|part| Word::typed(&server_name(part), word.span)).collect()
        }
    };
    words.iter().flat_map(pieces).collect()
}

fn is_filler(word: &str) -> bool {
    word.eq_ignore_ascii_case("and") || FILLERS.iter().any(|filler| word.eq_ignore_ascii_case(filler))
}

/// Converts `2`, `server2` and `n2` to `S2`.
fn server_name(word: &str) -> String {
    let small = word.to_ascii_lowercase();
    let digits = ["server", "node", "n"].iter().find_map(|name| small.strip_prefix(name)).unwrap_or(&small);
    let digits = digits.trim_start_matches(['-', '_']);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if is_number { format!("S{digits}") } else { word.to_owned() }
}

/// Normalizes the groups of a partition: `S1,S2 | S3`, `S1,S2 S3`, `[S1 S2] [S3]` or `S1 S2 vs S3`.
fn normalize_groups(words: &[Word]) -> Vec<Word> {
    let texts: Vec<String> = words.iter().filter_map(Word::unquoted_text).collect();
    let has = |signs: &[char]| texts.iter().any(|text| text.contains(signs));
    let is_bracketed = has(&['[', '{', '(']);
    let has_bar = has(&['|', '/', ';']) || texts.iter().any(|text| text.eq_ignore_ascii_case("vs"));
    let is_open = texts.iter().any(|text| text.starts_with(',') || text.ends_with(','));
    // Without brackets or bars, spaces separate the groups, and commas separate the servers in a group.
    let by_words = !is_bracketed && !has_bar && !is_open && has(&[',']);
    let bar = |word: &Word| Word::typed("|", word.span);
    let mut all: Vec<Word> = Vec::new();
    for word in words {
        if by_words && !all.is_empty() {
            all.push(bar(word));
        }
        all.extend(split_and_normalize(std::slice::from_ref(word), |text| {
            let text = if text.eq_ignore_ascii_case("vs") { "|" } else { text };
            let text = text.replace(['|', '/', ';'], " | ").replace([',', '[', '{', '(', '&'], " ");
            text.replace([']', '}', ')'], " | ")
        }));
    }
    if is_bracketed {
        all.dedup_by(|one, other| one.is("|") && other.is("|"));
        all.pop_if(|last| last.is("|"));
    }
    all
}

/// Normalizes `S1 → S2`, `S1 to S2` and `S1 S2`. Inserts `usual` if there is no arrow.
fn normalize_link(words: &[Word], usual: &str) -> Vec<Word> {
    if let [to, arrow, from, rest @ ..] = words
        && (arrow.is("<-") || arrow.is("←"))
    {
        return normalize_link(
            &[&[from.clone(), Word::typed("->", arrow.span), to.clone()], rest].concat(),
            usual,
        );
    }
    let mut all: Vec<Word> = Vec::new();
    let mut ends = 0;
    for (index, word) in words.iter().enumerate() {
        if ends == 2 || word.split_comparison().is_some() && !values::is_arrow(word) && !has_arrow(word) {
            all.extend_from_slice(&words[index..]);
            break;
        }
        for part in split_and_normalize(std::slice::from_ref(word), normalize_arrows) {
            let is_link_end = values::is_link_end(&part);
            if is_link_end && all.last().is_some_and(values::is_link_end) {
                all.push(Word::typed(usual, part.span));
            }
            ends += usize::from(is_link_end);
            all.push(part);
        }
    }
    all
}

fn has_arrow(word: &Word) -> bool {
    word.unquoted_text().is_some_and(|text| normalize_arrows(&text) != text)
}

fn normalize_arrows(text: &str) -> String {
    match text.to_ascii_lowercase().as_str() {
        "to" => return "->".into(),
        "from" | "and" | "&" => return "-".into(),
        _ => {}
    }
    let both = ["<-->", "<->", "<=>", "↔", "⟷", "–", "—", "--"];
    let one = ["-->", "=>", "→", "⟶", "➔", "➜"];
    let text = one
        .iter()
        .fold(text.replace("<->", "↔").replace("<-->", "↔"), |text, sign| text.replace(sign, " -> "));
    both.iter().fold(text, |text, sign| text.replace(sign, " - ")).replace(',', " ")
}

/// Normalizes conditions such as `S1 is leader`, `leader = S2` and `S2 crashed`.
fn normalize_condition(words: &[Word]) -> Vec<Word> {
    let words = words.iter().filter(|word| !word.unquoted_text().is_some_and(|text| is_filler(&text)));
    let mut all: Vec<Word> = Vec::new();
    for word in words {
        // The keys after `write` are no fields of a server, even if they are called `status` or `leader`.
        if all.iter().take(3).any(|word| word.is("write")) {
            all.push(word.clone());
            continue;
        }
        // `S1.term=1`
        let dotted = word
            .split_once(b'.')
            .filter(|(server, _)| values::is_link_end(server) && all.iter().all(|word| word.is("not")));
        let word = &dotted.map_or_else(
            || word.clone(),
            |(server, field)| {
                all.push(server);
                field
            },
        );
        // The Raft paper says "state" for a role, so accept `state=leader` as `role=leader`.
        let role = word.split_once(b'=').filter(|(name, value)| {
            name.is("state")
                && ROLES.iter().any(|role| value.is(role))
                && !all.iter().any(|word| word.is("holds"))
        });
        let word = role.as_ref().map_or(word, |(_, role)| role);
        let leader = word
            .split_comparison()
            .filter(|(name, ..)| name.is("leader") && !all.iter().any(values::is_party));
        let of_server = all.iter().any(|word| values::is_party(word) || word.is("all"));
        let field = |name: &str| {
            Word::typed(&format!("{name}={}", word.unquoted_text().unwrap_or_default()), word.span)
        };
        match leader {
            Some((leader, _, id)) => all.extend([leader, id]),
            None if all.is_empty() && word.is("no") => all.push(Word::typed("not", word.span)),
            None if of_server && ROLES.iter().any(|role| word.is(role)) => all.push(field("role")),
            None if of_server && STATES.iter().any(|state| word.is(state)) => all.push(field("state")),
            None => {
                match word
                    .unquoted_text()
                    .filter(|_| word.split_comparison().is_some() && !values::is_arrow(word))
                {
                    Some(claim) => all.push(Word::typed(&fields::normalize_spelling(&claim), word.span)),
                    None => all.push(word.clone()),
                }
            }
        }
    }
    if all.iter().any(|word| word.is("sent")) { normalize_link(&all, "->") } else { all }
}

const ROLES: [&str; 5] = ["follower", "candidate", "precandidate", "leader", "learner"];
const STATES: [&str; 3] = ["running", "crashed", "paused"];

/// Joins unquoted words into one text.
fn join_as_text(words: &[Word]) -> Vec<Word> {
    match words {
        [first, .., last] if !words.iter().any(Word::is_quoted) => vec![first.up_to(last)],
        _ => words.to_vec(),
    }
}
