//! Refuses a call from Windows whose words a POSIX shell's rules would change.
//!
//! A Windows program keeps each backslash unless a double quote follows. Single quotes are letters in `cmd`, but quotes
//! in PowerShell.

use super::{Problem, programs, shorten, transcript};
use crate::words::language::phrase;

/// Refuses `redis-cli.exe SET p C:\temp`, and offers the command with the backslash. `row` still has the call's prompt.
pub(super) fn check(row: &str, call: &str) -> Result<(), Problem> {
    let Some((program, arguments)) = programs::split_call(call) else { return Ok(()) };
    let prompt = row.split_once(transcript::unwrap(row).1).map_or("", |(prompt, _)| prompt);
    let path = call[..call.len() - arguments.len()].to_ascii_lowercase();
    let is_powershell = prompt.contains("PS ") || prompt.contains("PS>");
    let is_cmd = prompt.contains('\\') && !is_powershell;
    if !(is_cmd || is_powershell || path.contains(".exe") || path.contains('\\')) {
        return Ok(());
    }
    let for_posix = translate(arguments, is_cmd);
    let unwrap = |arguments: &str| programs::unwrap(&format!("{program} {arguments}")).ok();
    let meant = unwrap(&for_posix);
    if meant == unwrap(arguments) && (meant.is_some() || !arguments.ends_with('\\')) {
        return Ok(());
    }
    let mut words = arguments.split_whitespace().zip(for_posix.split_whitespace());
    let word = words.find(|(typed, translated)| typed != translated).map_or(arguments, |(typed, _)| typed);
    let problem = Problem::new(phrase!("paste.windows", word = shorten(word)));
    Err(match meant.as_deref() {
        Some([command]) => problem.offering(command.clone()),
        Some(_) | None => problem,
    })
}

/// Escapes the backslashes and single quotes that Windows takes for letters.
fn translate(arguments: &str, is_cmd: bool) -> String {
    let mut translated = String::new();
    let mut quote = None;
    let mut backslashes = 0;
    for letter in arguments.chars() {
        if letter == '\\' && quote != Some('\'') {
            backslashes += 1;
            continue;
        }
        // Before a double quote, both systems read backslashes alike.
        translated += &if letter == '"' { r"\" } else { r"\\" }.repeat(backslashes);
        match (letter, quote) {
            ('"', _) if backslashes % 2 == 1 => {}
            ('\'', None) if is_cmd => translated.push('\\'),
            ('"' | '\'', None) => quote = Some(letter),
            _ if quote == Some(letter) => quote = None,
            _ => {}
        }
        translated.push(letter);
        backslashes = 0;
    }
    translated + &r"\\".repeat(backslashes)
}
