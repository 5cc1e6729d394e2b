//! Carries out the requests of the article that embeds the page, and reports to it. `public/raft-cluster.js` is the other end.
//!
//! An article is a stranger: it may do only what a script may, and an embedded page never shows real servers.

pub mod state;

use serde_json::{Value, json};

use crate::base::direction::Direction;
use crate::features::article::state::Article;
use crate::features::commands::action::Command;
use crate::features::commands::console::command::{self, Entrance};
use crate::features::commands::state::Mistake;
use crate::features::lessons::steps;
use crate::features::share::assignment;
use crate::features::story;
use crate::features::story::notes;
use crate::model::activity::Role;
use crate::model::context::Context;
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::policy::Refusal;
use crate::model::run::Run;
use crate::recording::{Author, Frame, Player};
use crate::sim::event::{EventDetail, EventId, Outcome};
use crate::store::{Response, text};
use crate::timeline::Timeline;
use crate::timeline::playback::Pause;

/// The number of events after a seek among which answers are looked for.
const MAX_REPORTED_EVENTS: usize = 2_000;

pub(crate) const NO_RUN: &str = "The page shows no cluster at the moment.";

/// Tells the article that the lines of its request have run, or why one of them hasn't.
pub(crate) fn report_done(article: &mut Article, id: u32, error: Option<String>) {
    post(article, "done", json!({ "id": id, "error": error }));
}

/// Plays or pauses, whatever the timeline did before.
pub(crate) fn set_playing(timeline: &mut Timeline, plays: bool) {
    if timeline.playback().playing != plays {
        timeline.play_or_pause();
    } else if !plays {
        timeline.playback_mut().pause(Pause::Chosen);
    }
}

/// Returns the page key to pass on to the article; `None` while a note or a step is left in that direction.
pub(crate) fn find_unused_page_key(page: &RunPage, direction: Direction) -> Option<&'static str> {
    let (is_used, key) = match (direction, page.lesson()) {
        _ if !page.surface.passes_on_input() || story::find_way_back(page).is_some() => return None,
        (Direction::Onward, Some(lesson_state)) => (steps::has_more(lesson_state), "PageDown"),
        (Direction::Back, Some(lesson)) => {
            (lesson.at().step > 0 || page.lecture_position().is_some_and(|position| position > 0), "PageUp")
        }
        (Direction::Onward, None) => (notes::find(page.run, direction).is_some(), "PageDown"),
        (Direction::Back, None) => (notes::find(page.run, direction).is_some(), "PageUp"),
    };
    (!is_used).then_some(key)
}

/// Passes a key on to the article.
pub(crate) fn pass_key(article: &mut Article, key: &str) {
    post(article, "key", json!({ "key": key }));
}

/// Runs a line of the script language, or says why it is refused.
pub(crate) fn run_line(run: &mut Run, role: &mut Role, cx: &mut Context, line: &str) -> Result<(), String> {
    let policy = cx.page(run, role).policy();
    if let Err(refusal) = policy.resolve(&Command::Submit.into()) {
        assignment::show_refusal(&mut cx.screen.notice, refusal);
        let is_locked = matches!(refusal, Refusal::Lock(_));
        return Err(refusal
            .describe()
            .filter(|_| !is_locked)
            .unwrap_or("The link's locks forbid it.".into()));
    }
    if !policy.has_run() {
        return Err("A puzzle has no run.".into());
    }
    // Commands of the page, such as those that save files, don't parse as a script.
    command::parse(&run.timeline.frame().cluster, line).map_err(|error| error.message())?;
    command::run_line(run, role, cx, line, line, Entrance::exact(Author::Script))
        .map_err(|it| Mistake::from(it).reason)?;
    // The article's next message may ask for the result.
    run.timeline.complete_seek();
    run.guide.keep_watching(&run.timeline);
    Ok(())
}

/// Reports what has changed since the last call: the leader, the clients' answers and the notice.
pub(crate) fn report_changes(article: &mut Article, frame: &Frame, player: &Player, notice: Option<&Notice>) {
    let cluster = &frame.cluster;
    let leader =
        cluster.leader().and_then(|id| Some((id, cluster.machines[&id].host.as_ref()?.server.current_term)));
    if std::mem::replace(&mut article.leader, leader) != leader {
        let (name, term) = (leader.map(|(id, _)| id.to_string()), leader.map(|(_, term)| term.0));
        post(article, "leader", json!({ "leader": name, "term": term }));
    }
    for answer in new_answers(article, player) {
        post(article, "answer", answer);
    }
    article.event = player.events().last().map_or(EventId(0), |event| event.id);
    let text = notice.map_or("", |notice| &notice.text);
    if text != article.notice {
        article.notice = text.into();
        if notice.is_some() {
            post(article, "notice", json!({ "text": text }));
        }
    }
}

/// Returns the answers that clients have got since the last report, oldest first.
fn new_answers(article: &Article, player: &Player) -> Vec<Value> {
    let events = player.events();
    let first = events.partition_point(|event| event.id <= article.event);
    let new = &events[first.max(events.len().saturating_sub(MAX_REPORTED_EVENTS))..];
    let answers = new.iter().flat_map(|event| &event.news).filter_map(|detail| {
        let EventDetail::Closed { client, sequence, outcome: Outcome::Answered(response), .. } = detail
        else {
            return None;
        };
        let command = &player.checked().cluster.clients.get(client)?.call(*sequence)?.operation.command;
        let reply =
            if let Response::Value(value) = response { text::escaped(value) } else { response.to_string() };
        Some(json!({ "client": client.to_string(), "command": command.to_string(), "reply": reply }))
    });
    answers.collect()
}

fn post(article: &mut Article, kind: &str, detail: Value) {
    article.outbox.push(json!({ "raftarium": kind, "detail": detail }).to_string());
}
