//! Runs what was typed or pasted into the command line. A text of which a line is wrong changes nothing.

use std::rc::Rc;

use crate::script::Line;
use crate::script::parse::parse_lines_with_cause;
use crate::script::paste::{self, Paste, PastedLine, Problem};
use crate::sim::cluster::Cluster;
use crate::store::text::cut;
use crate::ui::state::model::Model;
use crate::ui::state::model::console::line::LineContent;
use crate::ui::state::model::msg::SideEffect;
use crate::ui::state::model::stage::Mistake;
use crate::ui::state::tools::console::command::{self, page_commands, print_line};
use crate::ui::state::tools::console::mistakes;
use crate::words::join_sentences;
use crate::words::language::{phrase, translate};

/// The number of characters of a line that a message repeats.
const MAX_LINE_LETTERS: usize = 32;

/// Runs one line, and returns whether it succeeded. If it didn't, the stage's mistake or else the transcript says why.
type LineRunner = fn(&mut Model, &str) -> bool;

/// Runs a text from the command line, each of its lines with `run_line`. If the text is refused, it stays on the command
/// line.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn run(model: &mut Model, text: &str, run_line: LineRunner) {
    let text = text.trim_end();
    model.stage.mistake = None;
    Rc::make_mut(&mut model.talk).take_input();
    match paste::read(command::without_slash(text)) {
        Ok(Paste { lines, .. }) if lines.len() <= 1 && !text.contains('\n') => {
            run_line(model, lines.first().map_or("", |line| &line.text));
        }
        Ok(paste) => match check_syntax(&model.frame.cluster, &paste.lines) {
            Ok(()) => run_lines(model, text, &paste, run_line),
            Err(problem) => refuse(model, text, problem),
        },
        Err(problem) => refuse(model, text, problem),
    }
}

/// Checks that every line parses.
fn check_syntax(cluster: &Cluster, lines: &[PastedLine]) -> Result<(), Problem> {
    for PastedLine { number, text } in lines {
        let text = command::without_slash(text);
        let mistake = match page_commands::check(text) {
            Some(checked) => checked.err().map(|usage| Mistake::new(None, usage.into())),
            None => parse_lines_with_cause(text).err().map(|it| mistakes::of_syntax(cluster, text, &it)),
        };
        if let Some(Mistake { offer, reason, .. }) = mistake {
            return Err(Problem { number: *number, reason, offers: Vec::from_iter(offer) });
        }
    }
    Ok(())
}

/// Returns the mistake of a line that names an unknown server or client. Which ones exist depends on the lines before
/// it, and on the commands that were waiting, so this is checked just before the line runs.
fn find_unknown_name(cluster: &Cluster, text: &str) -> Option<Mistake> {
    let text = command::without_slash(text);
    let error = command::parse(cluster, text).err().filter(|_| page_commands::check(text).is_none())?;
    Some(mistakes::of_syntax(cluster, text, &error))
}

impl From<Problem> for Mistake {
    fn from(Problem { reason, offers, .. }: Problem) -> Mistake {
        let mut offers = offers.into_iter();
        Mistake { offer: offers.next(), alternative: offers.next(), reason }
    }
}

fn refuse(model: &mut Model, text: &str, problem: Problem) {
    let number = problem.number;
    let mistake = Mistake::from(problem);
    // An offer's button replaces the whole text, so a correction of only a part is given in words.
    if !text.contains('\n') && !text.trim_end_matches(';').contains(';') {
        return keep(model, text.into(), mistake);
    }
    let line = text.lines().nth(number - 1).unwrap_or_default().trim().replace('`', "");
    let place = phrase!("paste.refused", n = number, line = cut(&line, MAX_LINE_LETTERS)).to_string();
    let reason = translate(&mistake.reason);
    let cause = command::describe_correction(Mistake { reason: reason.clone(), ..mistake }).unwrap_or(reason);
    keep(model, text.into(), Mistake::new(None, join_sentences([place, cause])));
}

/// Puts a text back on the command line, and shows the mistake under it.
fn keep(model: &mut Model, text: String, mistake: Mistake) {
    Rc::make_mut(&mut model.talk).type_in(text);
    model.stage.mistake = Some(mistake);
    model.errands.push(SideEffect::FillLine);
}

/// Runs lines that parse. If a line names an unknown server or client, or the cluster refuses a statement, everything is
/// taken back. If another line fails, such as an `expect`, the run stays where it failed, and that line and the rest go
/// back on the command line.
fn run_lines(model: &mut Model, text: &str, Paste { lines, answers }: &Paste, run_line: LineRunner) {
    let before = model.clone();
    for (index, line) in lines.iter().enumerate() {
        Rc::make_mut(&mut model.talk).add_to_history(&line.text);
        let is_expected =
            lines.get(index + 1).is_some_and(|next| next.text.eq_ignore_ascii_case("expect refused"));
        let unknown_name = find_unknown_name(&model.player.checked().cluster, &line.text);
        if unknown_name.is_none()
            && (run_line(model, &line.text) || is_expected && model.heard.refused.is_some())
        {
            continue;
        }
        let mistake = unknown_name.or_else(|| model.stage.mistake.take());
        if mistake.is_none() && !is_statement(&line.text) {
            return stop(model, &lines[index..], text.lines().count());
        }
        let refusal = || Mistake::new(None, model.talk.latest_error().unwrap_or_default().into());
        let Mistake { offer, reason, .. } = mistake.unwrap_or_else(refusal);
        take_back(model, before);
        return refuse(model, text, Problem { number: line.number, reason, offers: Vec::from_iter(offer) });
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
    keep(model, texts.join("\n"), Mistake::new(None, join_sentences([place, cause])));
}
