//! Runs what was typed or pasted into the command line. Every line is checked before the first one runs.

use std::rc::Rc;

use crate::script::line_error::LineError;
use crate::script::parse::parse_lines_with_cause;
use crate::script::paste::{self, Paste, PastedLine, Problem};
use crate::script::{Line, Names};
use crate::store::text::cut;
use crate::ui::state::console::command::{self, page_commands, print_line};
use crate::ui::state::console::mistakes;
use crate::ui::state::console::state::line::LineContent;
use crate::ui::state::model::Model;
use crate::ui::state::msg::SideEffect;
use crate::ui::state::types::stage::Mistake;
use crate::words::join_sentences;
use crate::words::language::{phrase, translate};

/// The number of characters of a line that a message repeats.
const MAX_LINE_LETTERS: usize = 32;

/// Runs a text from the command line. A single command on a single line is left to `run_line`. If the text is refused,
/// it stays on the command line.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn run(model: &mut Model, text: &str, run_line: fn(&mut Model, &str)) {
    let text = text.trim_end();
    model.stage.mistake = None;
    Rc::make_mut(&mut model.talk).take_input();
    match paste::read(command::without_slash(text)) {
        Ok(Paste { lines, .. }) if lines.len() <= 1 && !text.contains('\n') => {
            run_line(model, lines.first().map_or("", |line| &line.text))
        }
        Ok(paste) => match check_lines(model, &paste.lines) {
            Ok(()) => run_lines(model, text, &paste),
            Err(problem) => refuse(model, text, problem),
        },
        Err(problem) => refuse(model, text, problem),
    }
}

/// Checks that every line parses, and names only servers and clients that exist by then.
fn check_lines(model: &Model, lines: &[PastedLine]) -> Result<(), Problem> {
    let cluster = &model.player.checked().cluster;
    let mut names = Some(command::known_names(cluster));
    for PastedLine { number, text } in lines {
        let text = command::without_slash(text);
        let problem = |Mistake { offer, reason }| Problem { number: *number, reason, offer };
        match page_commands::check(text) {
            Some(Err(usage)) => return Err(problem(Mistake { offer: None, reason: usage.into() })),
            // The page's own commands can move through time, to where other servers exist.
            Some(Ok(())) => names = None,
            None => check_line(text, &mut names)
                .map_err(|error| problem(mistakes::of_syntax(cluster, text, &error)))?,
        }
    }
    Ok(())
}

/// Checks a line, and adds the servers and clients that it creates to `names`, which is `None` if they aren't known.
fn check_line(text: &str, names: &mut Option<Names>) -> Result<(), LineError> {
    for line in parse_lines_with_cause(text)? {
        if let Line::Cluster(servers) = line {
            *names = Some(Names::of_cluster(servers));
        } else if let Some(names) = names {
            names.check(&line, text)?;
            names.learn(&line);
        }
    }
    Ok(())
}

fn refuse(model: &mut Model, text: &str, Problem { number, reason, offer }: Problem) {
    // An offer's button replaces the whole text, so a correction of only a part is given in words.
    if !text.contains('\n') && !text.trim_end_matches(';').contains(';') {
        return keep(model, text.into(), Mistake { offer, reason });
    }
    let line = text.lines().nth(number - 1).unwrap_or_default().trim().replace('`', "");
    let place = phrase!("paste.refused", n = number, line = cut(&line, MAX_LINE_LETTERS)).to_string();
    let reason = translate(&reason);
    let cause = command::describe_correction(Mistake { offer, reason: reason.clone() }).unwrap_or(reason);
    keep(model, text.into(), Mistake { offer: None, reason: join_sentences([place, cause]) });
}

/// Puts a text back on the command line, and shows the mistake under it.
fn keep(model: &mut Model, text: String, mistake: Mistake) {
    Rc::make_mut(&mut model.talk).type_in(text);
    model.stage.mistake = Some(mistake);
    model.errands.push(SideEffect::FillLine);
}

/// Runs checked lines. If the cluster refuses a statement, everything is taken back. If another line fails, such as an
/// `expect`, the run stays where it failed, and that line and the rest go back on the command line.
fn run_lines(model: &mut Model, text: &str, Paste { lines, answers }: &Paste) {
    let before = model.clone();
    for (index, line) in lines.iter().enumerate() {
        Rc::make_mut(&mut model.talk).add_to_history(&line.text);
        let is_expected =
            lines.get(index + 1).is_some_and(|next| next.text.eq_ignore_ascii_case("expect refused"));
        if command::run_command_line(model, &line.text) || is_expected && model.heard.refused.is_some() {
            continue;
        }
        if !is_statement(&line.text) {
            return stop(model, &lines[index..], text.lines().count());
        }
        let reason = model.talk.latest_error().unwrap_or_default().into();
        take_back(model, before);
        return refuse(model, text, Problem { number: line.number, reason, offer: None });
    }
    if lines.len() != 1 {
        print_line(model, LineContent::Remark(phrase!("console.ran", n = lines.len()).to_string()));
    }
    if *answers > 0 {
        print_line(model, LineContent::Remark(phrase!("paste.skipped", n = *answers).to_string()));
    }
}

fn is_statement(text: &str) -> bool {
    let lines = parse_lines_with_cause(command::without_slash(text)).unwrap_or_default();
    lines.iter().any(|line| matches!(line, Line::Act(_) | Line::At { line: Some(_), .. }))
}

/// Returns to the model from before a paste. The paste's side effects go with it, because none has run yet.
fn take_back(model: &mut Model, before: Model) {
    *model = before;
    // Copies of the model share this log, so it has the steps that were taken back.
    model.trails.0.borrow_mut().sync(model.player.events());
}

/// Reports that the first of the lines that are `left` has failed, in a text of `all` lines.
fn stop(model: &mut Model, left: &[PastedLine], all: usize) {
    let rest = match left.len() - 1 {
        0 => phrase!("console.stopped.last"),
        1 => phrase!("console.stopped.one"),
        more => phrase!("console.stopped.more", n = more),
    };
    let cause = translate(model.talk.latest_error().unwrap_or_default());
    let place = phrase!("console.stopped", n = left[0].number, all = all, line = &left[0].text, rest = rest)
        .to_string();
    print_line(model, LineContent::Error(place.clone()));
    let texts: Vec<&str> = left.iter().map(|line| line.text.as_str()).collect();
    keep(model, texts.join("\n"), Mistake { offer: None, reason: join_sentences([place, cause]) });
}
