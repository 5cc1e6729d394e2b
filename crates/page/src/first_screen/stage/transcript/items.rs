//! Lists the transcript's items: the console's lines, the elections and expiries between them, and the commands that still wait.

use std::collections::BTreeSet;

use crate::facts::{self, Expiry};
use crate::first_screen::stage::answers;
use crate::model::Model;
use crate::model::console::issued::IssuedCommand;
use crate::model::console::line::{Line, LineContent};
use crate::model::last_statement::last_event_id;
use crate::model::place::SeekTarget;
use crate::model::transcript::{Answer, Content, Item, ItemKey};
use crate::raft::{ServerId, Time};
use crate::recording::timeline::Timeline;
use crate::sim::event::EventId;
use crate::sim::statement::Statement;
use crate::store::shown;
use crate::story::effects;
use crate::time::notes;
use crate::words::language::{Phrase, phrase};

/// The number of waiting commands that are listed. The others are only counted.
const MAX_WAITING_ITEMS: usize = 20;

/// A place in a run. The event orders what happened at the same time.
type Position = (Time, EventId);

/// Returns all items, oldest first.
pub(super) fn list(model: &Model) -> Vec<Item> {
    let talk = &model.run.console;
    let playhead = (model.run.now, last_event_id(&model.run.player));
    let is_story = notes::are_told(model);
    let hidden = list_hidden_lines(model);
    let mut items = Vec::new();
    let mut reached: Option<Position> = None;
    for (number, line) in (talk.gone..).zip(&talk.lines).filter(|(number, _)| !hidden.contains(number)) {
        let item = find_command(model, ItemKey::Line(number)).or_else(|| of_plain_line(number, line));
        // A story's later commands would give its end away.
        let Some(item) = item.filter(|item| !(item.is_later && is_story)) else { continue };
        if !item.is_undone {
            let position = playhead.min((line.at, line.event));
            items.extend(
                reached.into_iter().flat_map(|from| describe_interval(model, from, position, number)),
            );
            reached = reached.max(Some(position));
        }
        items.push(item);
    }
    items.extend(
        reached.into_iter().flat_map(|from| describe_interval(model, from, playhead, talk.total_lines())),
    );
    items.extend(list_waiting(model));
    items
}

/// Returns the items of the waiting commands. The count of a paste's lines comes after them all.
fn list_waiting(model: &Model) -> Vec<Item> {
    let queue = &model.run.stage.queue;
    let listed = queue.commands().take(MAX_WAITING_ITEMS);
    let mut items: Vec<Item> = listed.filter_map(|it| find_command(model, ItemKey::Waiting(it.id))).collect();
    let unlisted = queue.len() - items.len();
    if unlisted > 0 {
        let sentence = phrase!("console.waiting", n = unlisted).to_string();
        items.push(new_item(ItemKey::Unlisted, Content::Sentence(sentence)));
    }
    for paste in queue.pastes() {
        let sentence = phrase!("console.ran.waiting", ran = paste.ran, waiting = paste.waiting).to_string();
        items.push(new_item(ItemKey::Paste(paste.id), Content::Sentence(sentence)));
    }
    items
}

/// Returns the numbers of the lines that get no item: those of earlier runs, answers, and the page's own statements.
fn list_hidden_lines(model: &Model) -> BTreeSet<usize> {
    let talk = &model.run.console;
    let mut hidden = BTreeSet::from_iter(talk.gone..talk.first_line_of_run);
    let commands: Vec<_> =
        (talk.gone..talk.total_lines()).filter_map(|line| talk.find_command(line)).collect();
    for (nth, command) in commands.iter().enumerate() {
        hidden.extend(answers::find_answer_line(command));
        hidden.extend(
            answers::is_by_page(&model.run.frame.cluster, command, &commands[..nth])
                .then_some(command.number),
        );
    }
    hidden
}

/// Returns the item of a command that has an answer; `None` if the key names anything else.
pub(super) fn find_command(model: &Model, key: ItemKey) -> Option<Item> {
    match key {
        ItemKey::Line(number) => Some(of_command(model, &model.run.console.find_command(number)?)),
        ItemKey::Waiting(id) => {
            let answer = answers::of_waiting(model, model.run.stage.queue.get(id)?);
            Some(new_item(key, Content::Command(Box::new(answer))))
        }
        ItemKey::Elections(_) | ItemKey::Expiries(_) | ItemKey::Unlisted | ItemKey::Paste(_) => None,
    }
}

fn new_item(key: ItemKey, content: Content) -> Item {
    Item { key, content, moment: None, event: None, is_later: false, is_undone: false }
}

fn of_command(model: &Model, command: &IssuedCommand) -> Item {
    let line = command.line;
    let mut answer = answers::of_command(model, command);
    if !answer.is_typed && (!answer.has_failed || answer.server.is_some()) {
        answer.press = command.statement.and_then(describe_press).map(|it| it.to_string());
    }
    // The sentence of a press already says that it was done.
    if answer.press.is_some()
        && answer.server.is_none()
        && answer.detail.is_empty()
        && command.replies.is_empty()
    {
        answer.result.clear();
    }
    let has_event = command.statement.is_some() && line.event > EventId(0);
    let moment = if has_event { SeekTarget::Event(line.event) } else { SeekTarget::Moment(line.at) };
    Item {
        moment: (!command.is_undone()).then_some(moment),
        event: (!matches!(line.words, LineContent::Asked(_))).then_some(line.event),
        is_later: command.is_later(),
        is_undone: command.is_undone(),
        ..new_item(ItemKey::Line(command.number), Content::Command(Box::new(answer)))
    }
}

/// Returns the item of a line that has no answer, such as `run 1s`; `None` if the line isn't shown.
fn of_plain_line(number: usize, line: &Line) -> Option<Item> {
    let typed = answers::find_typed_text(line);
    let content = match typed {
        Some(text) => Content::Command(Box::new(Answer {
            command: shown::line(text),
            is_typed: true,
            ..Answer::default()
        })),
        None if matches!(line.words, LineContent::Clicked(_) | LineContent::Answer { .. }) => return None,
        None => Content::Output(Box::new(line.clone())),
    };
    Some(Item {
        moment: (typed.is_some() && !line.undone).then_some(SeekTarget::Moment(line.at)),
        is_later: line.later,
        is_undone: line.undone,
        ..new_item(ItemKey::Line(number), content)
    })
}

/// Says what a press did; `None` for a request, which is shown like a typed one.
fn describe_press(statement: &Statement) -> Option<Phrase> {
    Some(match *statement {
        Statement::Ask { .. } => return None,
        Statement::Kill(id) if id != ServerId::LEADER => phrase!("console.you.kill", s = id),
        Statement::Start(id) => phrase!("console.you.start", s = id),
        Statement::Pause(id) if id != ServerId::LEADER => phrase!("console.you.pause", s = id),
        Statement::Resume(id) => phrase!("console.you.resume", s = id),
        Statement::Partition(_) => phrase!("console.you.split"),
        Statement::Cut(_) => phrase!("console.you.cut"),
        Statement::Heal(None) => phrase!("console.you.heal"),
        Statement::Heal(Some(_)) => phrase!("console.you.heal.link"),
        Statement::Add { server, .. } => phrase!("console.you.add", s = server),
        Statement::Remove { server, .. } => phrase!("console.you.remove", s = server),
        Statement::Transfer { to, .. } => phrase!("console.you.transfer", s = to),
        Statement::Set(_) | Statement::Link(..) => phrase!("console.you.set"),
        _ => phrase!("console.you.other"),
    })
}

/// Counts the elections that were won up to the playhead.
pub(super) fn count_elections(model: &Model) -> usize {
    let last = last_event_id(&model.run.player);
    let lanes = model.run.player.timeline().lanes.values();
    lanes.map(|lane| lane.crowns.partition_point(|(event, _)| *event <= last)).sum()
}

/// Returns the items for what happened by itself after `from` and up to `to`, in the order of their events.
fn describe_interval(model: &Model, from: Position, to: Position, next_line: usize) -> Vec<Item> {
    let elections = describe_elections(model.run.player.timeline(), from, to, next_line);
    let mut items =
        Vec::from_iter(elections.into_iter().chain(describe_expiries(model, from, to, next_line)));
    items.sort_by_key(
        |item| if let Some(SeekTarget::Event(event)) = item.moment { Some(event) } else { None },
    );
    items
}

/// Returns one item for all keys that expired after `from` and up to `to`; `None` if none did.
fn describe_expiries(model: &Model, from: Position, to: Position, next_line: usize) -> Option<Item> {
    let later =
        facts::recent_expiries(&model.run.frame.cluster).skip_while(|it| (it.at, EventId(it.event)) <= from);
    let expiries: Vec<&Expiry> = later.take_while(|it| (it.at, EventId(it.event)) <= to).collect();
    let moment = Some(SeekTarget::Event(EventId(expiries.last()?.event)));
    let sentence = effects::describe_expiries(&expiries).to_string();
    Some(Item { moment, ..new_item(ItemKey::Expiries(next_line), Content::Sentence(sentence)) })
}

/// Returns one item for all elections that were won after `from` and up to `to`; `None` if none was.
fn describe_elections(timeline: &Timeline, from: Position, to: Position, next_line: usize) -> Option<Item> {
    let mut count = 0;
    let mut latest = None;
    for (id, lane) in &timeline.lanes {
        let count_until = |end: Position| lane.crowns.partition_point(|&(event, at)| (at, event) <= end);
        let won = lane.crowns.get(count_until(from)..count_until(to)).unwrap_or_default();
        count += won.len();
        latest = latest.max(won.last().map(|(event, _)| (*event, *id)));
    }
    let (event, leader) = latest?;
    let spans = &timeline.lanes[&leader].spans;
    let term = spans[..spans.partition_point(|span| span.event <= event)].last()?.term?;
    let sentence = match count {
        1 => phrase!("console.elected", s = leader, term = term),
        _ => phrase!("console.elected.often", n = count, s = leader, term = term),
    };
    let item = new_item(ItemKey::Elections(next_line), Content::Sentence(sentence.to_string()));
    Some(Item { moment: Some(SeekTarget::Event(event)), ..item })
}
