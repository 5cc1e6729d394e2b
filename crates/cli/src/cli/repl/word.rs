//! Parses the prompt's own commands, which are not recorded in the run.

/// A command that only the prompt understands.
#[derive(Debug, PartialEq, Eq)]
pub enum PromptCommand<'a> {
    Exit,
    Status,
    /// `save FILE`, `save FILE --force`. The file is empty if none is named.
    Save {
        file: &'a str,
        is_forced: bool,
    },
    /// `open LINK`, `open FILE`, `open FILE --case NAME`. The file is empty if nothing is named.
    Open {
        file: &'a str,
        case: Option<&'a str>,
    },
    /// `link`, `link https://a.example/`: the address of the page, or nothing.
    Link(&'a str),
}

/// Parses a prompt command. Returns `None` for a script statement, such as `link S1 - S2 loss=20%`.
pub fn read(line: &str) -> Option<PromptCommand<'_>> {
    let line = line.trim_start_matches('\u{feff}').trim().trim_end_matches(';');
    let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let rest = rest.trim();
    match (word.to_ascii_lowercase().as_str(), without_quotes(rest)) {
        ("exit" | "quit" | "bye" | "exit()" | "quit()" | ":q" | "\\q", "") => Some(PromptCommand::Exit),
        ("status" | "info", "") => Some(PromptCommand::Status),
        ("save", _) => Some(read_save(rest)),
        ("open" | "load", file) if word.eq_ignore_ascii_case("open") || is_file(file) => {
            Some(read_open(rest))
        }
        ("link", page) if page.is_empty() || page.starts_with("http") => Some(PromptCommand::Link(page)),
        _ => None,
    }
}

fn read_save(arguments: &str) -> PromptCommand<'_> {
    let is_apart = |rest: &&str| rest.is_empty() || rest.trim() != *rest;
    let forced = [arguments.strip_prefix("--force"), arguments.strip_suffix("--force")]
        .into_iter()
        .flatten()
        .find(is_apart);
    PromptCommand::Save {
        file: without_quotes(forced.unwrap_or(arguments).trim()),
        is_forced: forced.is_some(),
    }
}

fn read_open(arguments: &str) -> PromptCommand<'_> {
    match arguments.split_once(" --case ") {
        Some((file, case)) => {
            PromptCommand::Open { file: without_quotes(file.trim()), case: Some(without_quotes(case.trim())) }
        }
        None => PromptCommand::Open { file: without_quotes(arguments), case: None },
    }
}

/// Distinguishes `load FILE` from the statement `load c2 rate=20/s`.
fn is_file(name: &str) -> bool {
    name.ends_with(".raft") || name.starts_with("http")
}

fn without_quotes(text: &str) -> &str {
    let within = |quote: char| text.strip_prefix(quote)?.strip_suffix(quote);
    within('"').or_else(|| within('\'')).unwrap_or(text)
}

#[cfg(test)]
mod tests {
    use super::{PromptCommand, read};

    #[test]
    fn statements_are_not_mistaken_for_prompt_commands() {
        let check = |line: &str, word: Option<PromptCommand>| assert_eq!(read(line), word, "{line}");
        check(" Exit ", Some(PromptCommand::Exit));
        check("quit;", Some(PromptCommand::Exit));
        check("status", Some(PromptCommand::Status));
        let save = |file, is_forced| Some(PromptCommand::Save { file, is_forced });
        check("save \"my run.raft\"", save("my run.raft", false));
        check("save \"my run\" --force", save("my run", true));
        check("save --force a", save("a", true));
        check("save a--force", save("a--force", false));
        let open = |file, case| Some(PromptCommand::Open { file, case });
        check("open", open("", None));
        check("open \"a b\" --case \"c d\"", open("a b", Some("c d")));
        check("load first.raft", open("first.raft", None));
        check("load c2 off", None);
        check("link", Some(PromptCommand::Link("")));
        check("link https://a.example/", Some(PromptCommand::Link("https://a.example/")));
        check("link S1 - S2 loss=20%", None);
        check("exit S1", None);
        check("SET x 1", None);
    }
}
