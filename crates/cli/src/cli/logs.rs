//! `raftarium logs`: answers the questions about a table of logs, or prints a sheet of puzzles with its key.

use std::ops::RangeInclusive;
use std::path::Path;
use std::process::ExitCode;

use clap::Args;
use serde_json::{Value, json};

use super::file;
use super::output::Output;
use crate::puzzle::{Answer, Past, Puzzle, Question, Run, Solution, Table, name};
use crate::script::error::escaped;
use crate::words::language::phrase;

const MAX_FILE_BYTES: usize = 1 << 20;
const MAX_SHEET_PUZZLES: u32 = 1_000;

/// The arguments of `raftarium logs`.
#[derive(Debug, Args)]
pub struct Logs {
    /// The logs, separated by slashes or line breaks, or a file that holds them; `-` is the standard input.
    #[arg(required_unless_present = "puzzles", allow_hyphen_values = true)]
    table: Option<String>,
    /// Print the history as a script for `raftarium run`.
    #[arg(long, conflicts_with = "json")]
    script: bool,
    /// Print the answers as JSON.
    #[arg(long)]
    json: bool,
    /// Print these practice puzzles, such as 1..12 with both ends, and then their key.
    #[arg(long, value_name = "FIRST..LAST", value_parser = parse_numbers, conflicts_with_all = ["table", "script", "json"])]
    puzzles: Option<RangeInclusive<u32>>,
}

pub fn logs(arguments: &Logs) -> ExitCode {
    let mut output = Output::new();
    if let Some(numbers) = &arguments.puzzles {
        print_sheet(numbers.clone(), &mut output);
        return ExitCode::SUCCESS;
    }
    let solution = match read_table(arguments.table.as_deref().unwrap_or_default()) {
        Ok(table) => Solution::of(table),
        Err(why) => {
            eprintln!("{why}");
            return ExitCode::from(2);
        }
    };
    solution.table.notes.iter().for_each(|note| eprintln!("{note}"));
    if arguments.json {
        output.line(to_json(&solution));
    } else if arguments.script {
        let comment = || format!("# {}", solution.answers()[0].verdict);
        output.line(solution.script(Run::Past).unwrap_or_else(comment));
    } else {
        output.line(format!("{}\n{}", draw_table(&solution.table), phrase!("puzzle.assumptions")));
        for (question, answer) in Question::ALL.into_iter().zip(solution.answers()) {
            output.line(format!("\n{}\n{}", question.text(), describe_answer(&answer)));
            if let Some(Err(why)) = answer.runs.first().map(|(_, run)| solution.confirm(*run)) {
                output.line(format!(
                    "  The real core doesn't confirm this answer, which is a bug in Raftarium:\n{why}"
                ));
            }
        }
    }
    ExitCode::SUCCESS
}

fn parse_numbers(text: &str) -> Result<RangeInclusive<u32>, String> {
    let (first, last) = text.split_once("..").unwrap_or((text, text));
    match (first.parse::<u32>(), last.trim_start_matches('=').parse::<u32>()) {
        (Ok(first), Ok(last)) if first <= last && last - first < MAX_SHEET_PUZZLES => Ok(first..=last),
        (Ok(first), Ok(last)) if first <= last => {
            Err(format!("a sheet has at most {MAX_SHEET_PUZZLES} puzzles"))
        }
        _ => Err("expected a puzzle's number, or a rising range such as 1..12".into()),
    }
}

/// Reads the file that an argument names, or else the argument itself.
fn read_table(argument: &str) -> Result<Table, String> {
    let path = Path::new(argument);
    if argument == "-" || path.exists() && !path.is_dir() {
        let text =
            file::read_text(path, MAX_FILE_BYTES).map_err(|why| format!("{}: {why}", escaped(argument)))?;
        return Table::read(&text).map_err(|why| why.to_string());
    }
    let is_like_file =
        path.extension().is_some_and(|it| !it.is_empty()) && !argument.contains(char::is_whitespace);
    match is_like_file {
        true => Err(format!("{}: there is no such file", escaped(argument))),
        false => Table::read(argument).map_err(|why| why.to_string()),
    }
}

fn to_json(solution: &Solution) -> Value {
    let happen = match solution.past {
        Past::Possible(_) => "yes",
        Past::Flawed(_) | Past::NoVotes(..) => "no",
        Past::Unknown => "unknown",
    };
    let (reason, term) = solution.past.reason().unzip();
    let safety = solution.safety.as_ref();
    let mut answers = json!({
        "happen": happen,
        "reason": reason,
        "term": term,
        "needsLaterTerm": solution.needs_later_term(),
        "electable": safety.map(|_| solution.table.electable().into_iter().map(name).collect::<Vec<_>>()),
        "safe": safety.map(|safety| safety.safe.len()),
    });
    if let Some(entry) = safety.and_then(|safety| safety.undecided.as_ref()) {
        answers["undecided"] = entry.len().into();
    }
    answers
}

fn print_sheet(numbers: RangeInclusive<u32>, output: &mut Output) {
    let puzzles: Vec<(u32, Puzzle)> = numbers.map(|number| (number, Puzzle::numbered(number))).collect();
    output.line(format!(
        "{}\n\n{}\nEach number is the term of an entry.",
        phrase!("puzzle.title"),
        phrase!("puzzle.assumptions")
    ));
    for (number, Puzzle { question, solution }) in &puzzles {
        output.line(format!("\nPuzzle {number}. {}\n\n{}", question.text(), draw_table(&solution.table)));
    }
    output.line("\nKey");
    for (number, puzzle) in &puzzles {
        output.line(format!("\nPuzzle {number}.\n{}", describe_answer(&puzzle.judge(None).answer)));
    }
}

/// Draws a table in a form that reads back.
fn draw_table(table: &Table) -> String {
    let servers = 0..table.logs.len();
    let width =
        servers.clone().map(|server| table.name(server).chars().count()).fold("index".len(), usize::max);
    let row = |label: &str, words: Vec<String>| {
        format!("  {label:<width$}{}\n", words.iter().map(|word| format!(" {word:>2}")).collect::<String>())
    };
    let heading = row("index", (1..=table.width()).map(|index| index.to_string()).collect());
    heading + &servers.map(|server| row(&table.name(server), table.words(server))).collect::<String>()
}

fn describe_answer(answer: &Answer) -> String {
    let history = answer.history.iter().map(|(term, text)| format!("\n    Term {term}: {text}"));
    let lines = answer.text.iter().map(|text| format!("\n  {text}")).chain(history);
    format!("  {}{}", answer.verdict, lines.collect::<String>())
}
