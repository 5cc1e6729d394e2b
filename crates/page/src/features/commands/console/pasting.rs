//! Runs what was typed or pasted into the command line. A text of which a line is wrong changes nothing.

mod checkpoint;
mod plan;

use std::rc::Rc;

use crate::features::branches::state::StepScope;
use crate::features::branches::undo;
use crate::features::commands::console::command::{self, Entrance, Failure, expects_refusal, page_commands};
use crate::features::commands::console::line::{CommandReply, LineContent, Unrecorded};
use crate::features::commands::console::mistakes;
use crate::features::commands::console::pasting::checkpoint::Checkpoint;
use crate::features::commands::console::pasting::plan::Plan;
use crate::features::commands::queue;
use crate::features::commands::state::Commands;
use crate::features::commands::state::{Mistake, PasteProgress, PlannedLine, PostponedLines, RunnableLines};
use crate::model::activity::Role;
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;
use crate::model::run::Run;
use crate::raft::Time;
use crate::script::parse::parse_lines;
use crate::script::paste::{self, MAX_PROBLEMS, Problem};
use crate::script::{Error, Line};
use crate::store::text::cut;
use crate::timeline::Timeline;
use crate::words::join_sentences;
use crate::words::language::{Slot, phrase};

/// The number of characters of a line that a message repeats.
const MAX_LINE_LETTERS: usize = 32;

/// Runs a text from the command line. If the text is refused, it stays there.
pub fn run(run: &mut Run, role: &mut Role, cx: &mut Context, text: &str, entrance: Entrance) {
    let text = text.trim_end();
    (run.commands.help, run.commands.mistake) = (None, None);
    Rc::make_mut(&mut cx.screen.field).take_input();
    let paste = paste::read_all(command::without_slash(text));
    let answers = paste.answers;
    let is_one_line = paste.lines.len() + paste.problems.len() <= 1 && !text.contains('\n');
    let can_run_now = is_one_line && !run.timeline.is_seeking_far();
    if can_run_now && paste.problems.is_empty() && !paste.lines.iter().any(plan::is_greeting) {
        let line = paste.lines.first().map_or("", |line| &line.text);
        let spelling = if text.contains(';') { line } else { text };
        if let Err(Failure::Mistake(mistake)) = command::run_line(run, role, cx, line, spelling, entrance) {
            keep(&mut run.commands, cx, text.into(), *mistake);
        }
        return;
    }
    let plan = Plan::of(run, text, paste);
    match &plan.problems[..] {
        [] => run_text(run, role, cx, text, &plan.lines, answers, entrance),
        [problem] if is_one_line => keep(&mut run.commands, cx, text.into(), problem.clone().into()),
        _ => refuse_plan(run, cx, text, plan),
    }
}

/// Runs the lines that the field's mistake offers in place of the text on the command line.
pub(crate) fn run_rest(run: &mut Run, role: &mut Role, cx: &mut Context, entrance: Entrance) {
    let Some((_, rest)) = run.commands.mistake.take().and_then(|mistake| mistake.rest) else { return };
    // The text isn't trimmed, because empty lines at its start count in the lines' numbers.
    let text = cx.screen.field.input.clone();
    Rc::make_mut(&mut cx.screen.field).take_input();
    cx.effects.extend([Effect::FillLine, Effect::SaveInputHistory]);
    run_text(run, role, cx, &text, &rest.lines, 0, entrance);
    // After a refusal, the whole text is back on the command line. After a failed `expect`, a part of it is.
    if let Some(first) = rest.kept_from.filter(|_| cx.screen.field.input != text) {
        let kept =
            Vec::from_iter(cx.screen.field.input.lines().chain(text.lines().skip(first - 1))).join("\n");
        let remark = || Mistake::new(None, phrase!("paste.kept", n = first).to_string());
        let mistake = run.commands.mistake.take().unwrap_or_else(remark);
        keep(&mut run.commands, cx, kept, mistake);
    }
}

/// Returns the mistake of a line that names an unknown server or client. Which ones exist depends on the lines before
/// it, and on the commands that were waiting, so this is checked just before the line runs.
fn find_unknown_name(run: &Run, text: &str) -> Option<Mistake> {
    let cluster = &run.timeline.player().checked().cluster;
    let text = command::without_slash(text);
    let error = parse_after_queue(run, text).err().filter(|_| page_commands::check(text).is_none())?;
    Some(mistakes::of_syntax(cluster, text, &error))
}

/// Like [`command::parse`], but a change of members may also name the servers that the changes before it will add.
pub(crate) fn parse_after_queue(run: &Run, text: &str) -> Result<Vec<Line>, Error> {
    let cluster = &run.timeline.player().checked().cluster;
    command::parse(cluster, text).or_else(|error| {
        let lines = crate::script::parse_typed(text)?;
        let mut names = command::known_names(cluster);
        for change in run.commands.queue.statements().filter(|it| queue::is_change(it)) {
            names.learn(&Line::Act(change.clone()));
        }
        for line in &lines {
            if !matches!(line, Line::Act(statement) if queue::is_change(statement)) {
                return Err(error);
            }
            names.check(line, text)?;
            names.learn(line);
        }
        Ok(lines)
    })
}

impl From<Problem> for Mistake {
    fn from(Problem { reason, offers, .. }: Problem) -> Mistake {
        let mut offers = offers.into_iter();
        Mistake { offer: offers.next(), alternative: offers.next(), reason, rest: None }
    }
}

/// Refuses a text because of one line.
fn refuse(commands: &mut Commands, cx: &mut Context, text: &str, problem: Problem) {
    // An offer's button replaces the whole text, so a correction of only a part is given in words.
    let mistake = match text.contains('\n') || text.trim_end_matches(';').contains(';') {
        true => Mistake::new(None, describe_problems(text, &[problem])),
        false => problem.into(),
    };
    keep(commands, cx, text.into(), mistake);
}

/// Refuses a text because of all its wrong lines, and offers what can be run of it.
fn refuse_plan(run: &mut Run, cx: &mut Context, text: &str, plan: Plan) {
    let mut reason = describe_problems(text, &plan.problems);
    let has_only_deletions = plan.problems.iter().all(|problem| problem.deleted_prefix.is_some());
    let rest = match plan.with_suggestions(run, text).filter(|_| !has_only_deletions) {
        Some(lines) => {
            reason = join_sentences([reason].into_iter().chain(list_suggestions(&plan.problems)));
            Some((
                phrase!("paste.run_with_suggestions").to_string(),
                Rc::new(RunnableLines { lines, kept_from: None }),
            ))
        }
        None => plan.into_offer(),
    };
    keep(&mut run.commands, cx, text.into(), Mistake { rest, ..Mistake::new(None, reason) });
}

/// Lists the suggestion for each wrong line; `None` if there is only one, which its cause has named.
fn list_suggestions(problems: &[Problem]) -> Option<String> {
    let quote = |offer: &String| format!("`{}`", cut(&offer.replace('`', ""), MAX_LINE_LETTERS));
    let lines = Slot::list(problems.iter().flat_map(|problem| &problem.offers).map(quote));
    (problems.len() > 1).then(|| phrase!("paste.suggestions", lines = lines).to_string())
}

/// Names the wrong lines of a text, and says what is wrong with the first, and with each that a `DEL` could replace.
fn describe_problems(text: &str, problems: &[Problem]) -> String {
    let rows: Vec<&str> = text.lines().collect();
    let quote = |problem: &Problem| {
        cut(&rows.get(problem.number - 1).unwrap_or(&"").trim().replace('`', ""), MAX_LINE_LETTERS)
    };
    let describe_cause = |problem: &Problem| {
        let reason = problem.reason.clone();
        command::describe_correction(Mistake { reason: reason.clone(), ..problem.clone().into() })
            .unwrap_or(reason)
    };
    if let [only] = problems {
        let place = phrase!("paste.refused", n = only.number, line = quote(only)).to_string();
        return join_sentences([place, describe_cause(only)]);
    }
    let lines = Slot::list(problems.iter().map(|it| format!("{} (`{}`)", it.number, quote(it))));
    let mut sentences = vec![phrase!("paste.refused.several", lines = lines).to_string()];
    sentences.extend((problems.len() >= MAX_PROBLEMS).then(|| phrase!("paste.refused.more").to_string()));
    // The parser's messages have no full stop, so the first problem's cause comes last.
    let deletions = problems.iter().skip(1).filter(|problem| problem.deleted_prefix.is_some());
    for problem in deletions.chain(problems.first()) {
        sentences
            .push(phrase!("paste.cause", n = problem.number, cause = describe_cause(problem)).to_string());
    }
    join_sentences(sentences)
}

/// Puts a text back on the command line, and shows the mistake under it.
fn keep(commands: &mut Commands, cx: &mut Context, text: String, mistake: Mistake) {
    Rc::make_mut(&mut cx.screen.field).type_in(text);
    commands.mistake = Some(mistake);
    cx.effects.push(Effect::FillLine);
}

/// Runs the lines of a text, which parse. If a line names an unknown server or client, or the cluster refuses a statement,
/// everything is taken back. If another line fails, such as an `expect`, the run stays where it failed, and that line and the rest
/// go back on the command line. `answers` is the number of lines that were skipped as a transcript's answers.
fn run_text(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    lines: &[PlannedLine],
    answers: usize,
    entrance: Entrance,
) {
    let checkpoint = Checkpoint::of(run, role, cx);
    let row_count = text.lines().count();
    let progress = PasteProgress { row_count, command_count: lines.len(), answers, last_ids: Vec::new() };
    match run_lines(run, role, cx, lines, progress, entrance) {
        Ok(()) => {}
        Err((index, Failure::Reported(cause))) if !is_statement(&lines[index].text) => {
            stop(&mut run.commands, &run.timeline, cx, &lines[index..], row_count, &cause)
        }
        Err((index, failure)) => {
            checkpoint.restore(run, role, cx);
            let Mistake { offer, reason, .. } = failure.into();
            let offers = Vec::from_iter(offer);
            refuse(
                &mut run.commands,
                cx,
                text,
                Problem { number: lines[index].number, reason, offers, ..Problem::default() },
            );
        }
    }
}

/// Runs the postponed lines if their seek has arrived. If it was stopped, or one of the lines fails, the rest goes back on the
/// command line. Nothing is taken back, because the visitor has seen the lines before them take effect.
pub(crate) fn resume(run: &mut Run, role: &mut Role, cx: &mut Context, entrance: Entrance) {
    if run.timeline.seek_goal().is_some() {
        return;
    }
    let mut texts = std::mem::take(&mut run.commands.postponed);
    let mut mistake = None;
    if texts.first().is_some_and(|first| first.at != Some(run.timeline.now())) {
        mistake = Some(Mistake::new(None, phrase!("paste.interrupted").to_string()));
    }
    while mistake.is_none() && !texts.is_empty() {
        let mut next = Rc::unwrap_or_clone(texts.remove(0));
        run.branches.step_scope = next.step_scope;
        if let Err((index, failure)) = run_lines(run, role, cx, &next.lines, next.progress.clone(), entrance)
        {
            next.lines.drain(..index);
            let reason = report_stop(
                &mut run.commands,
                &run.timeline,
                &next.lines,
                next.progress.row_count,
                &Mistake::from(failure).reason,
            );
            mistake = Some(Mistake::new(None, reason));
            texts.insert(0, Rc::new(next));
        }
    }
    if let Some(mistake) = mistake {
        let lines = texts.iter().flat_map(|it| &it.lines).map(|line| line.text.as_str());
        let text = Vec::from_iter(lines.chain([cx.screen.field.input.as_str()])).join("\n");
        run.commands.postponed.clear();
        keep(&mut run.commands, cx, text.trim_end().into(), mistake);
    }
}

/// Lets lines wait until the playhead has arrived at a time, or with `None` until the unfinished line has succeeded.
pub(crate) fn postpone(commands: &mut Commands, texts: Vec<String>, at: Option<Time>) {
    let count = texts.len();
    let lines = (1..).zip(texts).map(|(number, text)| PlannedLine { number, part: 0, text, note: None });
    let progress = PasteProgress { row_count: count, command_count: count, ..PasteProgress::default() };
    let postponed = PostponedLines { lines: lines.collect(), at, progress, step_scope: StepScope::Empty };
    commands.postponed.push(Rc::new(postponed));
}

/// Runs lines until one fails, and returns its position. The lines that meet a far seek are postponed.
fn run_lines(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    lines: &[PlannedLine],
    mut progress: PasteProgress,
    entrance: Entrance,
) -> Result<(), (usize, Failure)> {
    // A paste is one undo step, unless its own `undo` needs a step for each line.
    let has_undo = lines.iter().any(|line| line.text.trim().eq_ignore_ascii_case("undo"));
    for (index, line) in lines.iter().enumerate() {
        if run.timeline.is_seeking_far() {
            let at = run.timeline.seek_target().map(|target| target.at);
            let step_scope = if index == 0 { StepScope::Empty } else { run.branches.step_scope };
            let rest = PostponedLines { lines: lines[index..].into(), at, progress, step_scope };
            run.commands.postponed.push(Rc::new(rest));
            return Ok(());
        }
        if has_undo {
            undo::end_step(&mut run.branches);
        }
        let first_id = run.commands.queue.next_id();
        let is_expected = lines.get(index + 1).is_some_and(|next| expects_refusal(&next.text));
        run_planned_line(run, role, cx, line, is_expected, entrance).map_err(|failure| (index, failure))?;
        // After another branch or run was opened, the ids begin again.
        let next_id = run.commands.queue.next_id();
        progress.last_ids.truncate(progress.last_ids.partition_point(|id| *id < next_id));
        progress.last_ids.extend((first_id..next_id).next_back());
    }
    let PasteProgress { command_count, answers, last_ids, .. } = progress;
    if command_count != 1 && !run.commands.queue.add_paste(command_count, &last_ids) {
        run.print(LineContent::Remark(phrase!("console.ran", n = command_count).to_string()));
    }
    if answers > 0 {
        run.print(LineContent::Remark(phrase!("paste.skipped", n = answers).to_string()));
    }
    Ok(())
}

/// Runs one line. With `expects_refusal`, the cluster's refusal is no failure.
fn run_planned_line(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    line: &PlannedLine,
    expects_refusal: bool,
    entrance: Entrance,
) -> Result<(), Failure> {
    cx.request(Request::Remember(line.text.clone()));
    if let Some(note) = &line.note {
        run.commands.list_command(
            &run.timeline,
            Unrecorded::for_page(&line.text, CommandReply::Remark(note.clone())),
        );
        return Ok(());
    }
    if let Some(mistake) = find_unknown_name(run, &line.text) {
        return Err(mistake.into());
    }
    let result = command::run_line(run, role, cx, &line.text, &line.text, entrance);
    if expects_refusal && run.commands.last_statement.refused.is_some() { Ok(()) } else { result }
}

fn is_statement(text: &str) -> bool {
    let lines = parse_lines(command::without_slash(text)).unwrap_or_default();
    lines.iter().any(|line| matches!(line, Line::Act(_) | Line::At { line: Some(_), .. }))
}

/// Reports that the first of the lines that are `left` has failed, in a text of `all` lines, and puts them back in the field.
fn stop(
    commands: &mut Commands,
    timeline: &Timeline,
    cx: &mut Context,
    left: &[PlannedLine],
    all: usize,
    cause: &str,
) {
    let reason = report_stop(commands, timeline, left, all, cause);
    let texts: Vec<&str> = left.iter().map(|line| line.text.as_str()).collect();
    keep(commands, cx, texts.join("\n"), Mistake::new(None, reason));
}

/// Prints where a text has stopped, and returns that sentence with the cause.
fn report_stop(
    commands: &mut Commands,
    timeline: &Timeline,
    left: &[PlannedLine],
    all: usize,
    cause: &str,
) -> String {
    let rest = match left.len() - 1 {
        0 => phrase!("console.stopped.last"),
        1 => phrase!("console.stopped.one"),
        more => phrase!("console.stopped.more", n = more),
    };
    let place = phrase!("console.stopped", n = left[0].number, all = all, line = &left[0].text, rest = rest)
        .to_string();
    commands.print(timeline, LineContent::Error(place.clone()));
    join_sentences([place, cause.into()])
}
