//! Console commands that control the page, such as `go` and `undo`. They are not part of the script language
//! and are not recorded.

use std::rc::Rc;

use crate::base::selection::Selection;
use crate::commands::statements;
use crate::model::Model;
use crate::model::branches::BranchAction;
use crate::model::console::line::LineContent;
use crate::model::explain::ExplainAction;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::model::time::playback::Pause;
use crate::raft::ServerId;
use crate::recording::timeline::Category;
use crate::run::branches;
use crate::run::rewiring;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::time::places::{self, Destination};
use crate::tools::console::command::{print_line, status};
use crate::tools::find::explain;
use crate::tools::find::highlight;
use crate::tools::screen;
use crate::words::language::phrase;

/// Runs a page command and returns whether it succeeded, or `None` if the line is not a page command.
pub fn run(model: &mut Model, text: &str) -> Option<bool> {
    if status::is_question(text) {
        status::answer(model, text);
        return Some(true);
    }
    let succeeded = execute(model, text)?;
    // The line is looked for only now, because `undo` replaces the transcript.
    let console = Rc::make_mut(&mut model.run.console);
    if let Some(index) = console.lines.iter().rposition(|line| matches!(line.words, LineContent::Asked(_))) {
        console.record_command(console.gone + index, None);
    }
    Some(succeeded)
}

fn execute(model: &mut Model, text: &str) -> Option<bool> {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    let is_playing = model.run.playback.playing;
    match (word.to_ascii_lowercase().as_str(), rest) {
        ("clear", "") => {
            Rc::make_mut(&mut model.run.console).clear();
            return Some(true);
        }
        ("go", target) => return Some(run_go(&mut model.run, text, target)),
        ("why", subject) => return Some(run_why(model, text, subject)),
        ("isolate", server) => return isolate(model, text, server),
        ("undo", "") => branches::change(model, BranchAction::Undo),
        ("redo", "") => branches::change(model, BranchAction::Redo),
        ("play", "") if is_playing => {}
        ("pause" | "stop", "") if !is_playing => model.run.playback.pause(Pause::Chosen),
        ("play" | "pause" | "stop", "") => model.run.play_or_pause(),
        ("?", "") => screen::open_dialog(model, Dialog::Keys),
        ("exit" | "quit", "") => {
            print_line(model, LineContent::Asked(text.into()));
            print_line(model, LineContent::Remark(phrase!("help.quit").to_string()));
            return Some(true);
        }
        _ => return None,
    }
    print_line(model, LineContent::Asked(text.into()));
    Some(true)
}

/// Checks the form of a page command without running it. Returns its usage as the error, or `None` if the line is not a
/// page command.
pub fn check(text: &str) -> Option<Result<(), &'static str>> {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    match (word.to_ascii_lowercase().as_str(), rest) {
        ("go", place) => {
            Some(places::parse_destination(place).map(drop).ok_or_else(|| phrase!("help.go").text()))
        }
        ("isolate", server) => server.strip_prefix(['S', 's'])?.parse::<u16>().is_ok().then_some(Ok(())),
        ("why", _) | ("clear" | "undo" | "redo" | "play" | "pause" | "stop" | "?" | "exit" | "quit", "") => {
            Some(Ok(()))
        }
        _ => status::is_question(text).then_some(Ok(())),
    }
}

/// Runs `isolate S1` and prints the statements that it stands for.
fn isolate(model: &mut Model, text: &str, name: &str) -> Option<bool> {
    let Some(Selection::Server(id)) = parse_selection(model, name) else { return None };
    print_line(model, LineContent::Asked(text.into()));
    for statement in rewiring::split_off(&model.run.frame.cluster, &[id]) {
        statements::apply_from_ui(model, statement);
    }
    Some(true)
}

/// Runs `why`, whose answer opens outside the console. Returns whether the subject was found.
fn run_why(model: &mut Model, text: &str, name: &str) -> bool {
    print_line(model, LineContent::Asked(text.into()));
    if name.is_empty() {
        explain::update(model, ExplainAction::Told);
        return true;
    }
    let subject =
        name.split_whitespace().find_map(|word| parse_selection(model, word)).and_then(explain::subject);
    subject.into_iter().for_each(|subject| explain::update(model, ExplainAction::Of(subject)));
    let is_answered =
        subject.is_some() && model.run.explanation.as_ref().map(|asked| asked.why.subject) == subject;
    if !is_answered {
        print_line(model, LineContent::Error(phrase!("help.why").to_string()));
    }
    is_answered
}

/// Parses a name such as `S1`, `c1` or `m17`.
fn parse_selection(model: &Model, word: &str) -> Option<Selection> {
    let name = word.trim_end_matches('?').to_ascii_lowercase().replace('s', "S");
    let attribute = if name.starts_with('m') { "data-message" } else { "data-server" };
    highlight::parse_attribute(model, attribute, &name)
}

fn run_go(run: &mut Run, text: &str, place: &str) -> bool {
    let target = places::parse_destination(place);
    match target {
        Some(Destination::To(place)) => run.go_to(place),
        Some(Destination::Step(direction)) => run.step(direction),
        Some(Destination::TurningPoint(direction)) => run.go_to_turning_point(direction),
        Some(Destination::Start) => run.go_to_start(),
        Some(Destination::Latest) => run.go_to_latest(),
        None => {}
    }
    run.print(LineContent::Asked(text.into()));
    if target.is_none() {
        run.print(LineContent::Error(phrase!("help.go").to_string()));
    }
    target.is_some()
}

/// Returns the usage hint of the page command that `line` starts with.
pub fn usage(line: &str) -> Option<&'static str> {
    let mut words = line.split_whitespace();
    match words.next()?.to_ascii_lowercase().as_str() {
        "clear" => Some("clear"),
        "isolate" => Some("isolate S1"),
        "undo" => Some("undo"),
        "redo" => Some("redo"),
        "play" => Some("play"),
        "status" => Some("status"),
        "why" => Some("why [S1 | c1 | m17]"),
        "go" => Some("go PLACE · 1.862 s, event 12, term 3, index 4, start, end, next, previous election"),
        _ => None,
    }
}

/// Returns the words of page commands that can come after `before`.
pub fn completions(before: &str, cluster: &Cluster) -> Vec<String> {
    let words = match before.split_whitespace().collect::<Vec<_>>()[..] {
        [] => vec!["clear", "go", "isolate", "play", "redo", "status", "undo", "why"],
        ["go"] => vec!["start", "end", "next", "previous", "event", "term", "index"],
        ["go", "next" | "previous"] => {
            Category::ALL.into_iter().map(Category::name).chain(["event", "turn"]).collect()
        }
        ["isolate"] => return cluster.machines.keys().map(ServerId::to_string).collect(),
        ["why"] => {
            let clients = cluster.clients.keys().map(ClientId::to_string);
            return cluster.machines.keys().map(ServerId::to_string).chain(clients).collect();
        }
        _ => Vec::new(),
    };
    words.into_iter().map(String::from).collect()
}

/// Returns whether a help topic is about the page rather than the script language. `KEYS` in capitals is the store's.
pub fn is_page_topic(topic: &str) -> bool {
    let own = ["page", "keys", "clear", "go", "isolate", "play", "redo", "status", "undo", "why"];
    topic != "KEYS" && own.iter().any(|own| topic.eq_ignore_ascii_case(own))
}

/// Returns the text of `help page`.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub fn describe_page() -> String {
    let rows = [
        ("clear", phrase!("help.page.clear")),
        ("go PLACE", phrase!("help.page.go")),
        ("why", phrase!("help.page.why")),
        ("status", phrase!("help.page.status")),
        ("isolate S1", phrase!("help.page.isolate")),
        ("undo, redo", phrase!("help.page.undo")),
        ("play, pause", phrase!("help.page.play")),
        ("SET x 1", phrase!("help.page.write")),
        ("Tab", phrase!("help.page.tab")),
        ("↑ ↓", phrase!("help.page.arrows")),
        ("Ctrl R", phrase!("help.page.history")),
        ("Enter", phrase!("help.page.enter")),
        ("Ctrl K", phrase!("help.page.search")),
        ("?", phrase!("help.page.keys")),
    ];
    phrase!("help.page").to_string() + &rows.map(|(typed, effect)| format!("\n  {typed}  {effect}")).concat()
}
