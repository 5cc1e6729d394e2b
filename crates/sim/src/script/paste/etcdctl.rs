//! Leads from etcdctl's options and its commands for the cluster to the statements that do the same here.

use super::{Problem, WantedServer, shorten, source};
use crate::script::readings::punctuation::is_option;
use crate::script::text::{self, Word};
use crate::store::Bytes;
use crate::words::language::phrase;

/// The arguments of a command that may have etcdctl's options.
#[derive(Default)]
struct Arguments<'a> {
    keys: Vec<(&'a str, &'a Word)>,
    has_prefix: bool,
    wants_only_keys: bool,
    /// The option `--from-key` as it was typed; `None` if the command lacks it.
    from_key: Option<&'a str>,
    is_serializable: bool,
    revision: u64,
}

impl<'a> Arguments<'a> {
    /// Reads the words after a command's name. Fails with the first option that the store lacks for that command.
    fn read(line: &'a str, words: &'a [Word]) -> Result<Arguments<'a>, &'a str> {
        let is_get = words[0].is("get");
        let is_read = is_get || words[0].is("watch");
        let has_range = is_read || is_deletion(&words[0]);
        let mut arguments = Arguments::default();
        let mut rest = words[1..].iter().map(|word| (source(line, word), word));
        while let Some((typed, word)) = rest.next() {
            if !is_option(typed) {
                arguments.keys.push((typed, word));
                continue;
            }
            let option = typed.trim_start_matches(['-', '–', '—']);
            let (name, attached) =
                option.split_once('=').map_or((option, None), |(name, it)| (name, Some(it)));
            let mut take_value = || attached.or_else(|| Some(rest.next()?.0)).unwrap_or_default();
            let is_on = attached.is_none_or(|value| value == "true");
            match name {
                "prefix" if has_range && is_on => arguments.has_prefix = true,
                "from-key" if has_range && is_on => arguments.from_key = Some(typed),
                "keys-only" if is_get => arguments.wants_only_keys = is_on,
                "print-value-only" if is_get => {}
                // `KEYS` answers in this order anyway.
                "sort-by" if is_get && take_value().eq_ignore_ascii_case("key") => {}
                "order" if is_get && take_value().eq_ignore_ascii_case("ascend") => {}
                "rev" if is_read => arguments.revision = take_value().parse().map_err(|_| typed)?,
                "consistency" if is_get => arguments.is_serializable = take_value() == "s",
                _ => return Err(typed),
            }
        }
        // From the empty key on, there are all keys. The store has no other ranges.
        match (arguments.from_key, &arguments.keys[..]) {
            (Some(_), [(_, key)]) if key.value().is_empty() => arguments.has_prefix = true,
            (Some(option), _) => return Err(option),
            (None, _) => {}
        }
        Ok(arguments)
    }
}

fn is_deletion(name: &Word) -> bool {
    name.is("del") || name.is("rm")
}

/// Returns the prefix of the keys that `del --prefix` deletes; `None` for any other command.
pub(super) fn find_deleted_prefix(line: &str, words: &[Word]) -> Option<Bytes> {
    let arguments = Arguments::read(line, words).ok().filter(|it| it.has_prefix && is_deletion(&words[0]))?;
    let [(_, key)] = arguments.keys[..] else { return None };
    Some(key.value())
}

/// Refuses a line whose first option is `first`. Offers the store's own way to do the same, or names the option that the
/// store lacks.
pub(super) fn refuse_options(line: &str, words: &[Word], first: &str) -> Problem {
    let arguments = match Arguments::read(line, words) {
        Ok(arguments) => arguments,
        Err(option) => return Problem::new(phrase!("paste.option", word = shorten(option))),
    };
    let key = match arguments.keys[..] {
        [] => "",
        [(_, key)] if key.value().is_empty() && arguments.has_prefix && words[0].is("get") => "",
        [(typed, _)] => typed,
        _ => return Problem::new(phrase!("paste.range")),
    };
    let is_watch = words[0].is("watch");
    let name = match (is_watch, arguments.has_prefix) {
        (true, true) => "WATCH PREFIX",
        (true, false) => "WATCH",
        (false, _) if is_deletion(&words[0]) => return Problem::new(phrase!("mistake.incomplete")),
        (false, true) => "KEYS",
        (false, false) if arguments.wants_only_keys => "EXISTS",
        (false, false) => "GET",
    };
    // A serializable read is answered by any one server, from its own data.
    let server = if arguments.is_serializable { "@S1 local" } else { "" };
    // For etcd, revision 0 is the latest. Its watches begin with a revision, and ours after it.
    let revision = match arguments.revision {
        0 => String::new(),
        revision => format!("@{}", revision - u64::from(is_watch)),
    };
    let parts = [name, key, server, &revision];
    let offer = Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(" ");
    let mut problem = Problem::new(phrase!("paste.option.other_way", word = shorten(first))).offering(offer);
    if name == "KEYS" && !arguments.wants_only_keys {
        problem.reason = phrase!("paste.prefix_values").to_string();
        // Only the present keys are known here.
        problem.reads_values = arguments.revision == 0;
    }
    Problem { wanted_server: arguments.is_serializable.then_some(WantedServer::Answering), ..problem }
}

/// Refuses etcdctl's commands for members and for moving the leader, and offers our statement. Any other line passes.
pub(super) fn check_cluster_command(line: &str) -> Result<(), Problem> {
    let words = text::words(line).unwrap_or_default();
    let (verb, arguments) = match &words[..] {
        [name, rest @ ..] if name.is("move-leader") => ("transfer", rest),
        [name, verb, rest @ ..] if name.is("member") => {
            let Some(verb) = ["add", "remove", "promote"].into_iter().find(|it| verb.is(it)) else {
                return Ok(());
            };
            (verb, rest)
        }
        _ => return Ok(()),
    };
    let arguments: Vec<&str> = arguments.iter().map(|word| source(line, word)).collect();
    let is_server = |word: &&&str| word.strip_prefix(['S', 's']).is_some_and(|it| it.parse::<u16>().is_ok());
    let server = arguments.iter().find(is_server).map(|name| name.to_uppercase());
    let is_learner = verb == "add" && arguments.iter().any(|it| ["--learner", "--learner=true"].contains(it));
    let role = if is_learner { " learner" } else { "" };
    let problem = Problem::new(phrase!("paste.etcdctl.cluster", word = verb));
    Err(match server {
        Some(server) => problem.offering(format!("{verb} {server}{role}")),
        None if verb == "add" => {
            Problem { wanted_server: Some(WantedServer::New), ..problem.offering(format!("add S1{role}")) }
        }
        None => Problem::new(phrase!("paste.etcdctl.id", line = format!("{verb} S2"))),
    })
}
