//! Parses the prompt's own commands, which are not recorded in the run.

/// A command that only the prompt understands.
#[derive(Debug, PartialEq, Eq)]
pub enum PromptCommand<'a> {
    Exit,
    Status,
    /// `save FILE`; empty if no file is named.
    Save(&'a str),
    /// `open FILE`, `open LINK`; empty if nothing is named.
    Open(&'a str),
    /// `link`, `link https://a.example/`: the address of the page, or nothing.
    Link(&'a str),
}

/// Parses a prompt command. Returns `None` for a script statement, such as `link S1 - S2 loss=20%`.
pub fn read(line: &str) -> Option<PromptCommand<'_>> {
    let line = line.trim_start_matches('\u{feff}').trim().trim_end_matches(';');
    let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    let rest = without_quotes(rest.trim());
    match (word.to_ascii_lowercase().as_str(), rest) {
        ("exit" | "quit" | "bye" | "exit()" | "quit()" | ":q" | "\\q", "") => Some(PromptCommand::Exit),
        ("status" | "info", "") => Some(PromptCommand::Status),
        ("save", file) => Some(PromptCommand::Save(file)),
        ("open" | "load", file) if word.eq_ignore_ascii_case("open") || is_file(file) => {
            Some(PromptCommand::Open(file))
        }
        ("link", page) if page.is_empty() || page.starts_with("http") => Some(PromptCommand::Link(page)),
        _ => None,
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
        check("save \"my run.raft\"", Some(PromptCommand::Save("my run.raft")));
        check("open", Some(PromptCommand::Open("")));
        check("load first.raft", Some(PromptCommand::Open("first.raft")));
        check("load c2 off", None);
        check("link", Some(PromptCommand::Link("")));
        check("link https://a.example/", Some(PromptCommand::Link("https://a.example/")));
        check("link S1 - S2 loss=20%", None);
        check("exit S1", None);
        check("SET x 1", None);
    }
}
