//! Prints what each view of the page says, as plain text.

use super::parse_server;
use crate::diagram::{Sheet, Style};
use crate::facts::Status;
use crate::sim::statement::ClientId;
use crate::story::clients::RealOutcome;
use crate::story::data::{Data, Sight};
use crate::story::inside::logs::{AlignedLogs, Cell, Change};
use crate::story::inside::messages::{self, Summary};
use crate::story::inside::questions;
use crate::story::log::{LogCell, LogTable, Note, Room, list_notes};
use crate::story::sides::sides;
use crate::story::tallies::Tallies;
use crate::story::{self, Diagnosis};
use crate::ui::draw::glyph::label::Line;
use crate::ui::state::features::commands::answers;
use crate::ui::state::features::commands::console::answer::describe_call;
use crate::ui::state::features::commands::transcript::state::Answer;
use crate::ui::state::features::guide;
use crate::ui::state::model::page::RunPage;
use crate::ui::state::model::run::Run;
use crate::ui::view::ring::labels::tests::lay_out;
use crate::why::{self, Subject};

/// A ring that has room for every label in its long form.
const RING: (f64, f64, bool) = (1400.0, 800.0, false);
/// The number of the History's latest labels, and of the latest answers in *Commands*, that are printed.
const MAX_LABELS: usize = 6;
const MAX_CONSOLE_ANSWERS: usize = 2;

/// Prints a view's name beside its lines. Empty lines are left out.
pub(super) fn section(name: &str, lines: impl IntoIterator<Item = String>) -> String {
    let mut printed = String::new();
    for line in lines.into_iter().filter(|line| !line.is_empty()) {
        printed +=
            &format!("{:9}{}\n", if printed.is_empty() { name } else { "" }, line.replace('\u{a0}', " "));
    }
    printed
}

fn join(parts: impl IntoIterator<Item = String>, gap: &str) -> String {
    Vec::from_iter(parts.into_iter().filter(|part| !part.is_empty())).join(gap)
}

pub(super) fn all(page: &RunPage) -> String {
    let frame = page.run.timeline.frame();
    let events = page.run.timeline.player().events();
    let narration = story::narrate_run(&frame.cluster, &frame.violations, events);
    let advice = guide::advise(page).and_then(|(_, card)| card);
    let second_line = guide::second_line::choose(page, &narration, advice.as_ref(), &[]);
    let diagnosis = story::diagnose(&frame.cluster, &frame.violations, events)
        .unwrap_or_else(|| story::reason(&frame.cluster, &frame.violations, events).into());
    [
        section("headline", [narration.headline]),
        section("line", [second_line.text]),
        section("status", [format!("{} {}", narration.verdict, narration.meaning)]),
        section("event", [page.run.timeline.caption().told.text.clone()]),
        section("card", card(page)),
        section("answers", field(page)),
        section("commands", commands(page)),
        section("ring", ring(page.run)),
        section("log", logs(page.run)),
        section("data", [Data::of(&frame.cluster, !frame.violations.is_empty(), &Sight::default()).verdict]),
        section("history", [history(page.run)]),
        section("why", explain(page, &diagnosis)),
        section("clients", clients(page.run)),
    ]
    .concat()
}

/// Prints the long answer to *Why?* about a server's role or a client, with the last steps that led there.
pub(super) fn explain_party(page: &RunPage, name: &str) -> String {
    let subject = match name.strip_prefix('c') {
        Some(number) => Subject::Client(ClientId(number.parse().unwrap())),
        None => Subject::Role(parse_server(name)),
    };
    let answer =
        why::why(&page.run.timeline.frame().cluster, page.run.timeline.player().events(), subject).unwrap();
    let mut lines = vec![answer.sentence];
    lines.extend(answer.explanation.into_iter().flat_map(|it| explain(page, &it.into())));
    lines.extend(answer.steps.iter().rev().take(2).rev().map(|step| format!("- {}", step.text)));
    section(&format!("why {name}"), lines)
}

pub(super) fn roles_in_paper_words(run: &Run) -> String {
    let table = LogTable::of(&run.timeline.frame().cluster, Room { has_paper_words: true, ..room() });
    let rows = table.groups.iter().flat_map(|group| &group.rows);
    section("roles", [join(rows.map(|row| format!("{} {}", row.servers[0], row.role)), ", ")])
}

fn explain(page: &RunPage, diagnosis: &Diagnosis) -> Vec<String> {
    let mut lines = vec![diagnosis.reason.cause.clone(), diagnosis.reason.consequence.clone()];
    for repair in
        guide::short_answer::propose_repairs(page, diagnosis).try_on(&page.run.timeline.frame().cluster)
    {
        let button = join(repair.statements.iter().map(|statement| format!("[{statement}]")), " ");
        lines.extend([repair.text, button, repair.remark]);
    }
    lines
}

fn card(page: &RunPage) -> Vec<String> {
    let next = story::next(&page.run.timeline.frame().cluster, &page.run.guide.tried);
    let Some(card) = guide::card(page, &next) else { return Vec::new() };
    let buttons = card.buttons.iter().map(|button| format!("[{}]", button.label));
    vec![
        format!("{}: {}", card.title, card.text),
        join([card.status.to_string()].into_iter().chain(buttons), " "),
    ]
}

fn field(page: &RunPage) -> Vec<String> {
    if let Some(mistake) = page.run.commands.mistake() {
        let offers = mistake.offer.iter().chain(&mistake.alternative).map(|offer| format!("[{offer}]"));
        return vec![join(offers, " "), mistake.reason.clone()];
    }
    let print = |answer: Answer| {
        let took = if answer.took.is_empty() { answer.took } else { format!("({})", answer.took) };
        let offer = answer.offer.map_or_else(String::new, |(label, _)| format!("[{label}]"));
        join([answer.command, "→".into(), answer.result.replace('\n', ", "), answer.detail, took, offer], " ")
    };
    answers::under_field(page).into_iter().map(|(answer, _)| print(answer)).collect()
}

fn ring(run: &Run) -> Vec<String> {
    let (_, labels) = lay_out(run.timeline.player(), RING, true);
    let text = |line: &Line| match line {
        Line::Title(text)
        | Line::Crowned(text)
        | Line::Strong(text)
        | Line::Plain(text)
        | Line::Faint(text) => text.clone(),
        Line::Parked(form, words) => format!("[{}] {words}", form.words),
        Line::Term(_) | Line::Count(_) | Line::Gauge(_) => String::new(),
    };
    let mut lines = Vec::new();
    for id in run.timeline.frame().cluster.machines.keys() {
        let own = labels.iter().filter(|label| label.server == *id);
        let words = join(own.flat_map(|label| &label.lines).map(text), " / ");
        lines.extend((!words.is_empty()).then(|| format!("{id} {words}")));
    }
    let signs = sides(&run.timeline.frame().cluster)
        .into_iter()
        .map(|side| format!("side of {}: {}, {}", side.servers[0], side.verdict, side.reason));
    lines.push(join(signs, " | "));
    lines
}

/// Prints the close-up. The check that decided has a star.
pub(super) fn close_up(run: &Run) -> String {
    let shown = run.inside.shown().expect("the tool is open");
    let print = |Summary { name, fields }| join([name].into_iter().chain(fields), ", ");
    let mut lines = vec![format!("{} in: {}", shown.server, print(messages::of_cause(&shown.cause)))];
    let count = run.inside.uncovered().unwrap_or(shown.rows.len());
    for row in &shown.rows[..count] {
        let rule = questions::find_in_figure_2(row).map(|(_, it)| format!("[{it}] ")).unwrap_or_default();
        let values =
            row.made.as_ref().and_then(questions::values).map(|it| format!(" ({it})")).unwrap_or_default();
        lines.push(format!(
            "{} {rule}{}{values} {}",
            if row.decides { "*" } else { "-" },
            questions::question(row.check),
            questions::answer(row)
        ));
    }
    let memory = shown.memory_after(count);
    lines.push(aligned_logs(&AlignedLogs::of(shown, memory.as_ref(), None)));
    if let Some(it) = memory.filter(|_| run.inside.uncovered().is_some()) {
        let vote = it.vote.map_or("nobody".into(), |id| id.to_string());
        lines.push(format!("so far: {}, term {}, vote for {vote}", it.role, it.term));
        return section("inside", lines);
    }
    lines.push(join(
        shown.sent().into_iter().map(|(it, _)| format!("to {}: {}", it.to, messages::of_packet(it).name)),
        " | ",
    ));
    section("inside", lines)
}

/// Prints each entry as its term: `(2)` isn't committed, `<2>` is only named, `-` is deleted and `+` is new.
fn aligned_logs(logs: &AlignedLogs) -> String {
    let cell = |cell: &Cell| match *cell {
        Cell::Empty => String::new(),
        Cell::Unknown => ".".into(),
        Cell::InSnapshot(_) => "s".into(),
        Cell::Named(term) => format!("<{term}>"),
        Cell::Entry { term, is_committed, change } => {
            let sign = change.map_or("", |it| if it == Change::Deleted { "-" } else { "+" });
            if is_committed { format!("{sign}{term}") } else { format!("{sign}({term})") }
        }
    };
    let lines = logs
        .lines
        .iter()
        .map(|line| format!("{}: {}", logs.label(line.kind), join(line.cells.iter().map(cell), " ")));
    join(lines.map(|line| line.trim_end().to_string()), " | ")
}

fn room() -> Room {
    Room { letters: 200, rows: usize::MAX, ..Room::default() }
}

/// Prints each entry as its term, in brackets if it isn't saved. An entry in a snapshot is an `s`.
fn logs(run: &Run) -> Vec<String> {
    let cell = |cell: &LogCell| match cell {
        LogCell::Missing => String::new(),
        LogCell::InSnapshot => "s".into(),
        LogCell::Past { first, last, .. } => format!("[{first}–{last}]"),
        LogCell::Entry { term, status: Status::Stored, .. } => format!("({term})"),
        LogCell::Entry { term, .. } => term.to_string(),
    };
    let mut lines = Vec::new();
    let table = LogTable::of(&run.timeline.frame().cluster, room());
    lines.extend(
        table.repeats.iter().map(|it| format!("{} repeats {}: {:?}", it.index, it.original, it.effect)),
    );
    let lost = table.lost.iter().flatten().map(|it| format!("lost: entry {} of term {}", it.index, it.term));
    lines.push(join(lost, " | "));
    let counts = Tallies::of(&run.timeline.frame().cluster, run.timeline.player().events()).counts;
    let notes = list_notes(&run.timeline.frame().cluster, &counts, None);
    for group in table.groups {
        let own = notes.iter().filter(|note| group.rows.iter().any(|row| row.servers.contains(&note.server)));
        let with_snapshot = group.rows.iter().filter(|row| !row.snapshot_data.is_empty());
        lines.push(join(
            with_snapshot.map(|row| format!("{} snapshot: {}", row.servers[0], row.snapshot_data)),
            " | ",
        ));
        let rows = group
            .rows
            .iter()
            .map(|row| join([format!("{}:", row.servers[0]), join(row.cells.iter().map(cell), " ")], " "));
        lines.push(join(rows.chain(own.map(Note::describe)), " | "));
    }
    lines
}

fn history(run: &Run) -> String {
    let Some(event) = &run.timeline.frame().event else { return String::new() };
    let sheet = Sheet::open(run.timeline.player(), Style::default(), event.id, 0);
    let labels = Vec::from_iter(sheet.figure().captions());
    join(labels[labels.len().saturating_sub(MAX_LABELS)..].iter().map(|it| it.lines.join(", ")), " | ")
}

/// Prints the latest requests and changes as *Commands* has them, as far as the field doesn't show them.
fn commands(page: &RunPage) -> Vec<String> {
    let shown = answers::under_field(page);
    let answers = page.run.commands.transcript().items.iter().rev().filter_map(|item| item.answer());
    let latest = answers.filter(|answer| answer.server.is_some()).take(MAX_CONSOLE_ANSWERS);
    let others = latest.filter(|answer| shown.iter().all(|(it, _)| it.command != answer.command));
    others.map(|answer| format!("{} → {}", answer.command, answer.to_line())).collect()
}

/// Prints each client's latest call.
fn clients(run: &Run) -> Vec<String> {
    let cluster = &run.timeline.frame().cluster;
    let mut lines = Vec::new();
    for (id, call) in cluster.clients.values().filter_map(|client| Some((client.id, client.latest()?))) {
        let (answer, more) = describe_call(call);
        let outcome = RealOutcome::of(cluster, id, call).map_or_else(String::new, |it| it.text.to_string());
        lines.push(join([format!("{id}: {} → {answer}", call.operation), more, outcome], " | "));
    }
    lines
}
