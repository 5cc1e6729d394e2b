//! `raftarium rule`: checks a learner's version of one of Figure 2's rules.

use std::process::ExitCode;

use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser};

use super::output::Output;
use crate::script::error::{Span, excerpt};
use crate::words::language::phrase;
use crate::written_rule::{Answer, Check, Difference, Mistake, Rule};

/// The arguments of `raftarium rule`.
#[derive(Debug, Args)]
pub struct Arguments {
    /// The rule.
    #[arg(value_name = "NAME", value_parser = rule_parser())]
    rule: Rule,
    /// Your version of it, in quotes, such as 'votes > servers / 2'.
    #[arg(allow_hyphen_values = true)]
    expression: String,
    /// Print only the harmful run, as a script for `raftarium run` or the page. Without such a run, print nothing.
    #[arg(long)]
    script: bool,
}

fn rule_parser() -> impl TypedValueParser<Value = Rule> {
    PossibleValuesParser::new(Rule::ALL.map(Rule::id)).try_map(|id| Rule::named(&id).ok_or("no such rule"))
}

/// Returns the end of the help, which lists each rule's names.
pub fn list_names() -> String {
    let mut text = String::from("The names that each rule may use:");
    for rule in Rule::ALL {
        let names: Vec<&str> = rule.names().iter().map(|name| name.text()).collect();
        text += &format!("\n  {:<8}{}", rule.id(), names.join(", "));
    }
    text
}

pub fn rule(arguments: &Arguments) -> ExitCode {
    let expression = match arguments.rule.parse(&arguments.expression) {
        Ok(expression) => expression,
        Err(mistake) => {
            eprintln!("{}\n{}", mistake.phrase(), mark_mistake(&mistake, &arguments.expression));
            return ExitCode::from(2);
        }
    };
    let may_count_from_zero = expression.may_count_from_zero();
    let answer = Check::new(arguments.rule, expression).finish();
    let mut text = describe_answer(&answer);
    if may_count_from_zero && matches!(answer, Answer::Differs(_)) {
        text += &format!("\n{}", phrase!("written.mistake.from_zero"));
    }
    let mut output = Output::new();
    match &answer {
        Answer::Unsafe(story) if arguments.script => output.line(story.script.trim_end()),
        _ if arguments.script => eprintln!("{text}"),
        _ => output.line(text),
    }
    if matches!(answer, Answer::Agrees { .. }) { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Returns the line in which a mistake begins, with carets under the mistake.
fn mark_mistake(mistake: &Mistake, text: &str) -> String {
    let before = &text[..mistake.span.start];
    let line_start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let line = text[line_start..].lines().next().unwrap_or_default();
    let column = before[line_start..].chars().count() + 1;
    let length = text[mistake.span.clone()].chars().count().max(1);
    excerpt(before.matches('\n').count() + 1, Span { column, length }, line)
}

fn describe_answer(answer: &Answer) -> String {
    let mut paragraphs = vec![answer.headline().to_string()];
    match answer {
        Answer::Agrees { .. } => {}
        Answer::Differs(differences) => {
            for difference in differences {
                paragraphs.push(format!("{}{}", difference.sentence(), describe_values(difference)));
            }
        }
        Answer::Unsafe(story) => {
            let mut stops = Vec::new();
            for (note, sentence) in story.sentences.iter().enumerate() {
                let wrong = story.wrong.iter().find(|wrong| wrong.note == note);
                let values = wrong.map(|wrong| describe_values(&wrong.difference)).unwrap_or_default();
                stops.push(format!("{:>2}. {sentence}{values}", note + 1));
            }
            paragraphs.push(stops.join("\n"));
            paragraphs.push("Add --script to print the whole run.".into());
            return paragraphs.join("\n\n");
        }
    }
    paragraphs.extend(answer.conclusion().map(|it| it.to_string()));
    paragraphs.join("\n\n")
}

/// Returns indented lines with the case's values and the expression's parts, each after a line break.
fn describe_values(difference: &Difference) -> String {
    let values: Vec<String> =
        difference.case.values().iter().map(|(name, value)| format!("{} = {value}", name.text())).collect();
    let parts = difference.parts.iter().map(ToString::to_string);
    [values.join(", ")].into_iter().chain(parts).map(|line| format!("\n      {line}")).collect()
}
