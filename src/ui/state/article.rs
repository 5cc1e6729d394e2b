//! Carries out the requests of the article that embeds the page, and reports to it. `public/raft-cluster.js` is the other end.
//!
//! An article is a stranger: it may do only what a script may, and an embedded page never shows real servers.

use serde_json::{Value, json};

use crate::sim::event::{EventDetail, EventId, Outcome};
use crate::store::{Response, text};
use crate::ui::base::direction::Direction;
use crate::ui::state::commands;
use crate::ui::state::console::command;
use crate::ui::state::lesson::steps;
use crate::ui::state::model::Model;
use crate::ui::state::msg::{Msg, SideEffect};
use crate::ui::state::run::assignment;
use crate::ui::state::screen::Theme;
use crate::ui::state::story;
use crate::ui::state::time::playback::Pause;
use crate::ui::state::time::{notes, seek};
use crate::ui::state::types::article::ArticleMsg;

/// The number of events after a seek among which answers are looked for.
const MAX_REPORTED_EVENTS: usize = 2_000;

/// Carries out a request.
pub(crate) fn update(model: &mut Model, request: ArticleMsg) {
    match request {
        ArticleMsg::Run(id, lines) => {
            let error = lines.lines().try_for_each(|line| run_line(model, line)).err();
            post(model, "done", json!({ "id": id, "error": error }));
        }
        ArticleMsg::Play | ArticleMsg::Pause if model.playback.playing != (request == ArticleMsg::Play) => {
            seek::play_or_pause(model);
        }
        ArticleMsg::Pause => model.playback.pause(Pause::Chosen),
        ArticleMsg::Play => {}
        ArticleMsg::Theme(name) => {
            model.screen.look.theme = Theme::named(&name);
            model.errands.push(SideEffect::Paint);
        }
    }
}

/// Passes Page Down or Page Up on to the article if no note or step is left in that direction. Returns whether it did.
pub(crate) fn pass_page_key(model: &mut Model, direction: Direction) -> bool {
    let (is_used, key) = match (direction, model.learning.link.is_some()) {
        _ if !model.screen.embedded || story::find_way_back(model).is_some() => return false,
        (Direction::Onward, true) => (steps::has_more(model), "PageDown"),
        (Direction::Back, true) => {
            (model.learning.at.step > 0 || model.learning.plan.is_some_and(|it| it.position > 0), "PageUp")
        }
        (Direction::Onward, false) => (notes::find(model, direction).is_some(), "PageDown"),
        (Direction::Back, false) => (notes::find(model, direction).is_some(), "PageUp"),
    };
    if !is_used {
        post(model, "key", json!({ "key": key }));
    }
    !is_used
}

/// Passes Escape on to the article if it has nothing to close.
pub(crate) fn pass_escape(model: &mut Model) {
    let has_selection = model.selection.is_some() || model.asked.is_some();
    if model.screen.embedded && !has_selection && model.screen.sheet().is_none() {
        post(model, "key", json!({ "key": "Escape" }));
    }
}

fn run_line(model: &mut Model, line: &str) -> Result<(), String> {
    if assignment::forbids(model, &Msg::Try(line.into())) {
        return Err("The link's locks forbid it.".into());
    }
    // Commands of the page, such as those that save files, don't parse as a script.
    command::parse(&model.frame.cluster, line).map_err(|error| error.message)?;
    if !command::run_command_line(model, line) {
        return Err(model.talk.latest_error().unwrap_or_default().into());
    }
    commands::keep_watching(model);
    Ok(())
}

/// Reports what has changed since the last call: the leader, the clients' answers and the notice.
pub(crate) fn report_changes(model: &mut Model) {
    if !model.screen.embedded {
        return;
    }
    let cluster = &model.frame.cluster;
    let leader =
        cluster.leader().and_then(|id| Some((id, cluster.machines[&id].host.as_ref()?.server.current_term)));
    if std::mem::replace(&mut model.article.leader, leader) != leader {
        let (name, term) = (leader.map(|(id, _)| id.to_string()), leader.map(|(_, term)| term.0));
        post(model, "leader", json!({ "leader": name, "term": term }));
    }
    for answer in new_answers(model) {
        post(model, "answer", answer);
    }
    model.article.event = model.player.events().last().map_or(EventId(0), |event| event.id);
    let notice = model.notice.as_ref().map_or("", |notice| &notice.text);
    if notice != model.article.notice {
        model.article.notice = notice.into();
        if model.notice.is_some() {
            post(model, "notice", json!({ "text": model.article.notice }));
        }
    }
}

/// Returns the answers that clients have got since the last report, oldest first.
fn new_answers(model: &Model) -> Vec<Value> {
    let events = model.player.events();
    let first = events.partition_point(|event| event.id <= model.article.event);
    let new = &events[first.max(events.len().saturating_sub(MAX_REPORTED_EVENTS))..];
    let answers = new.iter().flat_map(|event| &event.news).filter_map(|detail| {
        let EventDetail::Closed { client, sequence, outcome: Outcome::Answered(response), .. } = detail
        else {
            return None;
        };
        let command = &model.player.checked().cluster.clients.get(client)?.call(*sequence)?.operation.command;
        let reply =
            if let Response::Value(value) = response { text::escaped(value) } else { response.to_string() };
        Some(json!({ "client": client.to_string(), "command": command.to_string(), "reply": reply }))
    });
    answers.collect()
}

fn post(model: &mut Model, kind: &str, detail: Value) {
    model.article.outbox.push(json!({ "raftarium": kind, "detail": detail }).to_string());
}
