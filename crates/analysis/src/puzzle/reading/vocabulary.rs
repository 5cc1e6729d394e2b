//! The words that have a meaning in a table, and small helpers for splitting and classifying text. Each list of words
//! is one string, with spaces between the words.

/// Longer texts are shortened in messages.
const MAX_QUOTED_LETTERS: usize = 24;

pub(super) const INDEX_WORDS: &str = "index indexes indices idx logindex entry entries slot slots position pos # \
    índice índices indice posición entrada entradas eintrag индекс 索引 日志索引 下标 槽位 序号 位置 インデックス 인덱스";
pub(super) const TERM_WORDS: &str = "term terms mandato mandatos término 任期";
pub(super) const COMMAND_WORDS: &str = "command commands cmd op operation value val data comando 命令 指令";
pub(super) const LOG_WORDS: &str = "log logs 日志";
/// The words that name the column of labels.
pub(super) const SERVER_WORDS: &str =
    "server servers node nodes peer replica name id servidor nodo serveur knoten 服务器 节点";
/// The words that begin a caption.
pub(super) const CAPTION_WORDS: &str = "figure fig table step time term round case state scenario exercise question \
    problem example page slide sheet figura tabla paso ejercicio pregunta abbildung aufgabe 图 表 步骤 时刻 任期";
/// The names of a server's state other than its log, in lower case and without spaces or underscores.
pub(super) const STATE_WORDS: &str =
    "commit committed commitindex leadercommit lastapplied nextindex matchindex currentterm votedfor";
pub(super) const EMPTY_WORDS: &str = "- none empty nil <nil> null ∅ ø vacío vacio 空";
/// How Go prints a missing value. Other angle brackets are read as parentheses.
pub(super) const GO_NIL: &str = "<nil>";
/// What people and programs write in a cell whose term they don't know.
const PLACEHOLDER_WORDS: &str = "xx xxx n/a na nan tbd";
pub(super) const SPREADSHEET_ERRORS: [&str; 5] = ["#N/A", "#REF!", "#VALUE!", "#NAME?", "#DIV/0!"];
pub(super) const NO_OP_WORDS: &str = "noop nop";
pub(super) const LEADER_WORDS: &str = "leader líder 领导者 领导人";
pub(super) const FOLLOWER_WORDS: &str = "follower candidate seguidor candidato 跟随者 候选人";
pub(super) const DOWN_WORDS: &str = "down crashed dead offline caído 崩溃 已崩溃 宕机";

pub(super) const CELL_ENDS: [char; 4] = ['\t', '|', ',', ';'];
pub(super) const OPENING: [char; 3] = ['[', '(', '{'];
pub(super) const CLOSING: [char; 3] = [']', ')', '}'];

pub(super) fn is_among(word: &str, list: &str) -> bool {
    let word = word.to_lowercase();
    list.split(' ').any(|known| known == word)
}

/// Splits a text at spaces, brackets and the ends of cells.
pub(super) fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|it: char| CELL_ENDS.contains(&it) || " []{}()→".contains(it)).filter(|word| !word.is_empty())
}

/// Iterates over the characters, each with its offset and its depth: the number of bracket pairs around it. A bracket
/// doesn't count its own pair, so the depths in `[1]` are 0, 1, 0.
pub(super) fn with_depth(text: &str) -> impl Iterator<Item = (usize, char, usize)> {
    text.char_indices().scan(0usize, |depth, (at, letter)| {
        *depth = depth.saturating_sub(usize::from(CLOSING.contains(&letter)));
        let outside = *depth;
        *depth += usize::from(OPENING.contains(&letter));
        Some((at, letter, outside))
    })
}

/// Splits a text at each character that is outside all brackets and for which `is_end(offset, character)` is true.
pub(super) fn split_outside_brackets(text: &str, is_end: impl Fn(usize, char) -> bool) -> Vec<&str> {
    let (mut parts, mut start) = (Vec::new(), 0);
    for (at, letter, _) in with_depth(text).filter(|(at, letter, depth)| *depth == 0 && is_end(*at, *letter))
    {
        parts.push(&text[start..at]);
        start = at + letter.len_utf8();
    }
    parts.push(&text[start..]);
    parts
}

/// Parses a text that has only digits; `None` for any other text. A number that overflows becomes `usize::MAX`.
pub(super) fn read_number(digits: &str) -> Option<usize> {
    (!digits.is_empty() && digits.bytes().all(|it| it.is_ascii_digit()))
        .then(|| digits.parse().unwrap_or(usize::MAX))
}

/// Parses `2`, `t2` or `2*4` into a term and a number of entries.
pub(super) fn read_term(word: &str) -> Option<(usize, usize)> {
    let word = word.strip_suffix('.').unwrap_or(word);
    let (term, count) = word.split_once('*').unwrap_or((word, "1"));
    Some((read_number(term.strip_prefix(['t', 'T']).unwrap_or(term))?, read_number(count)?))
}

pub(super) fn count_terms(text: &str) -> usize {
    words(text).filter_map(read_term).count()
}

/// Returns whether a word can begin a log, and so can't be part of a label.
pub(super) fn is_content(word: &str) -> bool {
    let has_sign_inside = word.trim_end_matches([':', '=']).contains(['←', ':', '=']);
    !word.starts_with(|it: char| it.is_alphabetic() || "#\\:=/".contains(it))
        || has_sign_inside
        || read_term(word).is_some()
        || is_among(word, EMPTY_WORDS)
        || is_among(word, DOWN_WORDS)
}

/// Returns whether a word is letters followed by a number, like `S1`. A term like `t1` doesn't count.
pub(super) fn is_name(word: &str) -> bool {
    let stem = word.trim_end_matches(|it: char| it.is_ascii_digit());
    stem.len() < word.len()
        && stem.starts_with(char::is_alphabetic)
        && stem.chars().all(|it| it.is_alphabetic() || it == '_')
        && read_term(word).is_none()
}

pub(super) fn is_letter(word: &str) -> bool {
    word.len() == 1 && word.starts_with(char::is_alphabetic)
}

/// Returns whether a text is a placeholder for a term, like `X`, `[x]` or `N/A`.
pub(super) fn is_placeholder(text: &str) -> bool {
    let word = text.trim_start_matches(OPENING).trim_end_matches(CLOSING).trim();
    is_letter(word) || is_among(word, PLACEHOLDER_WORDS)
}

pub(super) fn counts_up(numbers: &[usize]) -> bool {
    numbers.len() > 1 && numbers.windows(2).all(|pair| pair[0].checked_add(1) == Some(pair[1]))
}

/// Shortens a text for quoting in a message, and replaces control characters, which a terminal would act on.
pub(super) fn quote(text: &str) -> String {
    let text = text.trim_matches(|it| it == ' ' || CELL_ENDS.contains(&it)).replace('\t', " ");
    let mut letters = text.chars().map(|it| if it.is_control() { char::REPLACEMENT_CHARACTER } else { it });
    letters.by_ref().take(MAX_QUOTED_LETTERS).collect::<String>() + letters.next().map_or("", |_| "…")
}
