//! Console commands that control the page, such as `go` and `undo`. They are not part of the script language
//! and are not recorded.

use crate::base::selection::Selection;
use crate::features::branches;
use crate::features::branches::state::BranchAction;
use crate::features::commands::console::command::{Entrance, status};
use crate::features::commands::console::line::{CommandReply, Unrecorded};
use crate::features::commands::console::spelling::read_isolated_server;
use crate::features::commands::{self, EnteredLine};
use crate::features::inspector::highlight;
use crate::features::stage::rewiring;
use crate::features::why;
use crate::features::why::state::ExplainAction;
use crate::model::action::Action;
use crate::model::action::TimeAction;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::run::Run;
use crate::model::screen::Dialog;
use crate::raft::ServerId;
use crate::recording::timeline::Category;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::timeline::Timeline;
use crate::timeline::places::{self, Destination};
use crate::timeline::playback::Pause;
use crate::words::language::phrase;

/// Runs a page command. Returns `None` if the line is no page command, and otherwise why it has failed, if it has.
pub fn run(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    text: &str,
    spelling: &str,
    entrance: Entrance,
) -> Option<Result<(), String>> {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    let is_playing = run.timeline.playback().playing;
    let mut reply = CommandReply::Done;
    let word = word.to_ascii_lowercase();
    let refusal =
        find_action(&word, rest).and_then(|action| cx.page(run, role).policy().resolve(&action).err());
    match (word.as_str(), rest) {
        _ if let Some(refusal) = refusal => reply = CommandReply::Mistake(None, refusal.into_reason()),
        _ if status::is_question(text) => reply = status::answer(&run.timeline, role, cx),
        ("clear", "") => {
            run.commands.clear_transcript(&run.timeline);
            return Some(Ok(()));
        }
        ("go", target) => reply = run_go(&mut run.timeline, target),
        ("why", subject) => reply = run_why(run, role, cx, subject),
        ("isolate", name) => {
            let Some(Selection::Server(id)) = parse_selection(run, name) else { return None };
            let statements = rewiring::split_off(&run.timeline.frame().cluster, &[id]);
            if !statements.is_empty() {
                let line = EnteredLine::of_text(statements, entrance.author, text);
                return Some(commands::execute(run, role, cx, line, entrance.manner).map(drop));
            }
        }
        ("undo", "") => branches::change(run, role, cx, BranchAction::Undo),
        ("redo", "") => branches::change(run, role, cx, BranchAction::Redo),
        ("play", "") if is_playing => {}
        ("pause" | "stop", "") if !is_playing => run.timeline.playback_mut().pause(Pause::Chosen),
        ("play" | "pause" | "stop", "") => run.timeline.play_or_pause(),
        ("?", "") => cx.screen.dialog = Some(Dialog::Keys),
        ("exit" | "quit", "") => reply = CommandReply::Remark(phrase!("help.quit").to_string()),
        _ => return None,
    }
    let result = if let CommandReply::Mistake(_, why) = &reply { Err(why.clone()) } else { Ok(()) };
    run.commands.list_command(&run.timeline, Unrecorded::for_page(spelling, reply));
    Some(result)
}

/// Returns the action of the button that does what a page command does, so that the policy treats both alike.
fn find_action(word: &str, rest: &str) -> Option<Action> {
    match (word, rest) {
        ("undo", "") => Some(BranchAction::Undo.into()),
        ("redo", "") => Some(BranchAction::Redo.into()),
        ("play" | "pause" | "stop", "") => Some(TimeAction::PlayOrPause.into()),
        _ => None,
    }
}

/// Checks the form of a page command without running it. Returns its usage as the error, or `None` if the line is not a
/// page command.
pub fn check(text: &str) -> Option<Result<(), &'static str>> {
    let (word, rest) = text.trim().split_once(' ').unwrap_or((text.trim(), ""));
    match (word.to_ascii_lowercase().as_str(), rest) {
        ("go", place) => {
            Some(places::parse_destination(place).map(drop).ok_or_else(|| phrase!("help.go").text()))
        }
        ("isolate", _) => read_isolated_server(text).map(|_| Ok(())),
        ("why", _) | ("clear" | "undo" | "redo" | "play" | "pause" | "stop" | "?" | "exit" | "quit", "") => {
            Some(Ok(()))
        }
        _ => status::is_question(text).then_some(Ok(())),
    }
}

/// Runs `why`, whose answer opens outside the console.
fn run_why(run: &mut Run, role: &mut Role, cx: &mut Context, name: &str) -> CommandReply {
    if name.is_empty() {
        why::update(run, role, cx, ExplainAction::Told);
        return CommandReply::Done;
    }
    let subject = name.split_whitespace().find_map(|word| parse_selection(run, word)).and_then(why::subject);
    subject.into_iter().for_each(|subject| why::update(run, role, cx, ExplainAction::Of(subject)));
    let is_answered =
        subject.is_some() && run.explanation.as_ref().map(|asked| asked.why().subject) == subject;
    if is_answered {
        CommandReply::Done
    } else {
        CommandReply::Mistake(None, phrase!("help.why").to_string())
    }
}

/// Parses a name such as `S1`, `c1` or `m17`.
fn parse_selection(run: &Run, word: &str) -> Option<Selection> {
    let name = word.trim_end_matches('?').to_ascii_lowercase().replace('s', "S");
    let attribute = if name.starts_with('m') { "data-message" } else { "data-server" };
    highlight::parse_attribute(run, attribute, &name)
}

fn run_go(timeline: &mut Timeline, place: &str) -> CommandReply {
    match places::parse_destination(place) {
        Some(Destination::To(place)) => timeline.go_to(place),
        Some(Destination::Step(direction)) => timeline.step(direction),
        Some(Destination::TurningPoint(direction)) => timeline.go_to_turning_point(direction),
        Some(Destination::Start) => timeline.go_to_start(),
        Some(Destination::Latest) => timeline.go_to_latest(),
        None => return CommandReply::Mistake(None, phrase!("help.go").to_string()),
    }
    CommandReply::Done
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
pub(crate) fn is_page_topic(topic: &str) -> bool {
    let own = ["page", "keys", "clear", "go", "isolate", "play", "redo", "status", "undo", "why"];
    topic != "KEYS" && own.iter().any(|own| topic.eq_ignore_ascii_case(own))
}

/// Returns the text of `help page`.
pub(crate) fn describe_page() -> String {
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
