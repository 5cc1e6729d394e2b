//! How *Commands* spells a line.

use std::mem::discriminant;

use crate::features::lessons::requests::names_client;
use crate::raft::ServerId;
use crate::script::presets::LIKE_ETCD;
use crate::script::{self, Line, paste};
use crate::sim::statement::{Operation, ReadMode, Statement};

/// Prints a statement as it could have been typed, without the client and the server that the page chooses.
pub fn print(statement: &Statement) -> String {
    match statement {
        Statement::Ask { operation, .. } => print_operation(operation),
        Statement::Set(settings) if *settings == LIKE_ETCD => "like etcd".into(),
        other => other.to_string(),
    }
}

/// Prints an operation as it would be typed. The page chooses the server by itself, except for special reads.
pub(crate) fn print_operation(operation: &Operation) -> String {
    match operation.how == ReadMode::AsSet && operation.revision.is_none() {
        true => operation.command.to_string(),
        false => operation.to_string(),
    }
}

/// Returns the text to show for a line's statements; `None` for a single statement that is shown as [`print`] prints it.
///
/// The text that was `entered` counts only if it means these statements. It doesn't if some of its statements were
/// refused, or if somebody has edited the run's file or link.
pub(super) fn choose(entered: Option<&str>, statements: &[&Statement]) -> Option<String> {
    match entered.filter(|text| means(text, statements)) {
        Some(text) => Some(text.into()),
        None if statements.len() == 1 => None,
        None => Some(Vec::from_iter(statements.iter().map(|it| print(it))).join("; ")),
    }
}

fn means(text: &str, statements: &[&Statement]) -> bool {
    if let Some(id) = read_isolated_server(text) {
        return statements.iter().all(|statement| cuts_off(statement, id));
    }
    let mut typed = Vec::new();
    for pasted in paste::read_all(text).lines {
        for line in script::parse_typed(&pasted.text).unwrap_or_default() {
            let line = if let Line::At { line: Some(line), .. } = line { *line } else { line };
            if let Line::Act(statement) = line {
                typed.push((names_client(&pasted.text, &statement), statement));
            }
        }
    }
    typed.len() == statements.len()
        && typed.iter().zip(statements).all(|((has_client, typed), run)| can_become(typed, *has_client, run))
}

/// Returns whether the page may have made the statement `run` of a typed one, by choosing a client and a leader.
fn can_become(typed: &Statement, has_client: bool, run: &Statement) -> bool {
    let (Statement::Ask { client, operation }, Statement::Ask { client: chosen, operation: sent }) =
        (typed, run)
    else {
        let names_leader = || typed.to_string().contains(&ServerId::LEADER.to_string());
        return typed == run || discriminant(typed) == discriminant(run) && names_leader();
    };
    let at = operation.at.filter(|id| *id != ServerId::LEADER).or(sent.at);
    (!has_client || client == chosen) && (&operation.command, at) == (&sent.command, sent.at)
}

/// Returns the server of a line such as `isolate S3`; `None` for any other line.
pub(crate) fn read_isolated_server(text: &str) -> Option<ServerId> {
    let (word, server) = text.trim().split_once(' ')?;
    let number = server.trim().strip_prefix(['S', 's'])?.parse().ok()?;
    word.eq_ignore_ascii_case("isolate").then_some(ServerId(number))
}

fn cuts_off(statement: &Statement, id: ServerId) -> bool {
    match statement {
        Statement::Partition(sides) => sides.iter().any(|side| side.iter().eq([&id])),
        Statement::Cut(ends) => [ends.from, ends.to].contains(&id.into()),
        _ => false,
    }
}
