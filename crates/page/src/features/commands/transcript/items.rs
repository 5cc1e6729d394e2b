//! Lists the transcript's items: the branch's lines, the elections and expiries between them, and the commands that still wait.

use crate::facts::{self, Expiry, Reply};
use crate::features::commands::answers;
use crate::features::commands::console::issued::{Listed, MAX_LISTED_WAITING, Rank, Source};
use crate::features::commands::queue::state::Waiting;
use crate::features::commands::state::Commands;
use crate::features::commands::transcript::state::{Answer, Content, Item, ItemKey};
use crate::features::story::notes;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{Index, ServerId, Time};
use crate::recording::Author;
use crate::sim::event::{EventId, Trigger};
use crate::sim::statement::Statement;
use crate::story::effects;
use crate::timeline::Timeline;
use crate::timeline::last_statement::last_event_id;
use crate::timeline::target::SeekTarget;
use crate::words::language::{Phrase, phrase};

/// A place in a run. The event orders what happened at the same time, and the index orders the entries that one event applies.
type Position = (Time, EventId, Index);

/// The index of a position that comes after all entries of its event.
const AFTER_ENTRIES: Index = Index(u64::MAX);

/// Returns all items. The commands are in the order in which they were entered, even if some ran later, or still wait.
///
/// An election or an expiry comes after the commands that were done before it, and before the answers that followed it. If
/// those two rules conflict, the command with the late answer is listed twice:
///
/// ```text
/// c2: INCR n    Answered further down.
/// kill S1       Done.
/// S2 was elected leader of term 2.
/// c2: INCR n    Result: 1. Saved.
/// ```
pub(super) fn list(page: &RunPage) -> Vec<Item> {
    let timeline = &page.run.timeline;
    let playhead = (timeline.now(), last_event_id(timeline.player()), AFTER_ENTRIES);
    let lines = list_lines(page, playhead);
    let start = lines.iter().filter(|line| !line.item.is_undone).map(|line| line.position).min();
    let mut reached = start.map_or(playhead, |it| playhead.min(it));
    let mut items = Vec::new();
    for (position, item) in order_by_answers(timeline, lines, playhead) {
        if !item.is_undone && position > reached {
            items.extend(describe_interval(timeline, reached, position));
            reached = position;
        }
        items.push(item);
    }
    items.extend(describe_interval(timeline, reached, playhead));
    items.extend(count_waiting(page));
    items
}

/// A line of *Commands*, with its places in the run.
struct PlacedLine {
    item: Item,
    /// Where it was entered.
    position: Position,
    /// Where it ran. That is later if the page has held it back, and the playhead if the page still does.
    ran_at: Position,
}

/// Returns the lines, each with the position up to which elections and expiries are listed above it.
fn order_by_answers(
    timeline: &Timeline,
    lines: Vec<PlacedLine>,
    playhead: Position,
) -> Vec<(Position, Item)> {
    let mut ordered = Vec::new();
    let mut late_answers = Vec::new();
    // The earliest position at which one of the lines below was done.
    let mut limit = playhead;
    for PlacedLine { item, ran_at, .. } in lines.into_iter().rev() {
        let position = playhead.min(locate_answer(timeline, &item).unwrap_or(ran_at));
        // Only recorded lines are in the order of time. Any other line may have been entered in the past.
        let (ItemKey::Recorded(start), Some(answer)) = (item.key, item.answer().filter(|it| !it.is_pending))
        else {
            ordered.push((limit.min(position), item));
            continue;
        };
        if position > limit && !describe_interval(timeline, limit, position).is_empty() {
            let content = Content::Command(Box::new(refer_to(answer)));
            ordered.push((limit.min(ran_at), Item { key: ItemKey::Reference(start), content, ..item }));
            late_answers.push((position, item));
        } else {
            limit = limit.min(position);
            ordered.push((limit, item));
        }
    }
    ordered.reverse();
    // Of two answers at one position, the earlier command's is inserted last, and so comes first.
    for (position, item) in late_answers {
        let place = ordered.iter().position(|(other, it)| *other >= position && !it.is_undone);
        ordered.insert(place.unwrap_or(ordered.len()), (position, item));
    }
    ordered
}

/// Returns where a server sent its answer to an item's request; `None` if the item is no request, or has got no answer.
fn locate_answer(timeline: &Timeline, item: &Item) -> Option<Position> {
    let (client, sequence) = item.answer()?.call?;
    let call = timeline.frame().cluster.clients.get(&client)?.call(sequence)?;
    let end = call.end.as_ref().filter(|_| matches!(Reply::of(call), Reply::Answered(..)))?;
    let events = timeline.player().kept_events();
    let arrival =
        events.binary_search_by_key(&end.event, |event| event.id).ok().map(|nth| &events[nth].trigger);
    let index = call.applied.unwrap_or(AFTER_ENTRIES);
    // A key may expire while an answer with its value is on its way.
    Some(match arrival {
        Some(Trigger::Arrival(packet)) => (packet.sent_at, packet.sent_in, index),
        _ => (end.at, end.event, index),
    })
}

/// Returns what is shown in a command's place in the order of typing, if its answer is listed further down.
fn refer_to(answer: &Answer) -> Answer {
    Answer {
        command: answer.command.clone(),
        is_typed: answer.is_typed,
        detail: phrase!("console.answered_below").to_string(),
        ..Answer::default()
    }
}

/// Returns all lines in the order of typing.
fn list_lines(page: &RunPage, playhead: Position) -> Vec<PlacedLine> {
    let is_story = notes::are_told(page);
    // A story's later commands would give its end away.
    let lines = Vec::from_iter(page.run.listing().list().filter(|it| !(it.is_later && is_story)));
    let locate = |at: Time| {
        let events = page.run.timeline.player().kept_events();
        let before = &events[..events.partition_point(|event| event.at < at)];
        (at, before.last().map_or(EventId(0), |event| event.id), AFTER_ENTRIES)
    };
    let mut queued = Vec::new();
    let mut unqueued = Vec::new();
    let mut latest_event = EventId(0);
    for line in lines.iter().rev() {
        let item = of_line(page, line);
        latest_event = item.event.unwrap_or(latest_event);
        // A statement such as `settle` has no event of its own.
        let event = find_event_before(&page.run.commands, line).unwrap_or(latest_event);
        let ran_at = (line.at, event, AFTER_ENTRIES);
        let placed = PlacedLine { item, position: line.queued_at.map_or(ran_at, locate), ran_at };
        if line.queued_at.is_some() {
            queued.push((line.rank, placed))
        } else {
            unqueued.push((line.rank, placed))
        }
    }
    let entered = page.run.commands.queue.entered(&page.run.timeline).len();
    for (nth, waiting) in page.run.commands.queue.commands().enumerate().take(MAX_LISTED_WAITING) {
        let item = match nth < entered {
            true => of_waiting(page.run, waiting),
            false if is_story => break,
            false => of_later_waiting(waiting),
        };
        let rank =
            Rank::of_queued(page.run.timeline.player().recording(), waiting.entered_at, waiting.line.turn);
        queued.push((rank, PlacedLine { item, position: locate(waiting.entered_at), ran_at: playhead }));
    }
    queued.sort_by_key(|(rank, _)| *rank);
    let mut queued = queued.into_iter().peekable();
    let mut merged = Vec::new();
    for (rank, line) in unqueued {
        while let Some((_, earlier)) = queued.next_if(|(other, _)| *other < rank) {
            merged.push(earlier);
        }
        merged.push(line);
    }
    merged.extend(queued.map(|(_, line)| line));
    merged
}

/// Returns the latest event before a line that the console has printed; `None` for a recorded line.
fn find_event_before(commands: &Commands, line: &Listed) -> Option<EventId> {
    let ItemKey::Printed(id) = line.key else { return None };
    Some(commands.output.entries().iter().find(|entry| entry.id == id)?.position.event)
}

/// Returns the items that count the waiting commands that aren't listed, and the lines of each paste.
fn count_waiting(page: &RunPage) -> Vec<Item> {
    let queue = &page.run.commands.queue;
    let mut items = Vec::new();
    let entered = queue.entered(&page.run.timeline);
    let last_id = entered.clone().next_back().map(|waiting| waiting.id);
    let is_whole = entered.len() == queue.len();
    let unlisted = entered.len().saturating_sub(MAX_LISTED_WAITING);
    if unlisted > 0 {
        let sentence = phrase!("console.waiting", n = unlisted).to_string();
        items.push(new_item(ItemKey::Unlisted, Content::Sentence(sentence)));
    }
    for paste in queue.pastes().iter().filter(|paste| is_whole || Some(paste.id) <= last_id) {
        let sentence = phrase!("console.ran.waiting", ran = paste.ran, waiting = paste.waiting).to_string();
        items.push(new_item(ItemKey::Paste(paste.id), Content::Sentence(sentence)));
    }
    items
}

/// Returns the item of a command that waits, or is among `lines`; `None` if the key names anything else.
pub(super) fn describe_again(page: &RunPage, key: ItemKey, lines: &[Listed]) -> Option<Item> {
    match key {
        ItemKey::Recorded(_) | ItemKey::Printed(_) => {
            Some(of_line(page, lines.iter().find(|it| it.key == key)?))
        }
        ItemKey::Waiting(id) => Some(of_waiting(page.run, page.run.commands.queue.get(id)?)),
        ItemKey::Reference(_)
        | ItemKey::Elections(_)
        | ItemKey::Expiries(_)
        | ItemKey::Unlisted
        | ItemKey::Paste(_) => None,
    }
}

fn new_item(key: ItemKey, content: Content) -> Item {
    Item { key, content, moment: None, event: None, is_later: false, is_undone: false }
}

fn of_waiting(run: &Run, waiting: &Waiting) -> Item {
    new_item(ItemKey::Waiting(waiting.id), Content::Command(Box::new(answers::of_waiting(run, waiting))))
}

/// Returns the item of a waiting command that is entered after the playhead.
fn of_later_waiting(waiting: &Waiting) -> Item {
    let content = Content::Command(Box::new(answers::spell_waiting(waiting)));
    Item { is_later: true, ..new_item(ItemKey::Waiting(waiting.id), content) }
}

fn of_line(page: &RunPage, line: &Listed) -> Item {
    let (content, event) = match &line.source {
        Source::Output(output) => (Content::Output((*output).clone()), None),
        Source::Unrecorded(_) => (describe_command(page, line), None),
        Source::Recorded(recorded) => {
            (describe_command(page, line), answers::find_event(page.run.timeline.player(), recorded.last()))
        }
    };
    // A command that is typed there takes this one's place.
    let moment = match &line.source {
        Source::Recorded(recorded) => SeekTarget::Statement(line.at, recorded.first().nth),
        Source::Unrecorded(_) | Source::Output(_) => SeekTarget::Moment(line.at),
    };
    Item {
        moment: (!line.is_undone && matches!(content, Content::Command(_))).then_some(moment),
        event,
        is_later: line.is_later,
        is_undone: line.is_undone,
        ..new_item(line.key, content)
    }
}

fn describe_command(page: &RunPage, command: &Listed) -> Content {
    let mut answer = answers::of_command(page, command);
    if command.author() == Author::Pressed && (!answer.has_failed || answer.server.is_some()) {
        answer.press = command.statement().and_then(describe_press).map(|it| it.to_string());
    }
    // The sentence of a press already says that it was done.
    if answer.press.is_some() && answer.server.is_none() && answer.detail.is_empty() {
        answer.result.clear();
    }
    Content::Command(Box::new(answer))
}

/// Says what a press did; `None` for a statement that is shown like a typed one, as a request is.
fn describe_press(statement: &Statement) -> Option<Phrase> {
    Some(match *statement {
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
        Statement::Flap(..) | Statement::RollingRestart(Some(_)) | Statement::RandomFaults(Some(_)) => {
            phrase!("console.you.schedule")
        }
        Statement::FlapOff(_) | Statement::RollingRestart(None) | Statement::RandomFaults(None) => {
            phrase!("console.you.schedule.off")
        }
        Statement::Load { client, load: Some(_) } => phrase!("console.you.load", c = client),
        Statement::Load { client, load: None } => phrase!("console.you.load.off", c = client),
        Statement::Set(_) | Statement::Link(..) => phrase!("console.you.set"),
        Statement::Drop(_) => phrase!("console.you.drop"),
        _ => return None,
    })
}

/// Counts the elections that were won up to the playhead.
pub(super) fn count_elections(timeline: &Timeline) -> usize {
    let last = last_event_id(timeline.player());
    let lanes = timeline.player().timeline().lanes.values();
    lanes.map(|lane| lane.crowns.partition_point(|(event, _)| *event <= last)).sum()
}

/// Returns the items for what happened by itself after `from` and up to `to`, in the order of their events.
fn describe_interval(timeline: &Timeline, from: Position, to: Position) -> Vec<Item> {
    let elections = describe_elections(timeline, from, to);
    let mut items = Vec::from_iter(elections.into_iter().chain(describe_expiries(timeline, from, to)));
    items.sort_by_key(
        |item| if let Some(SeekTarget::Event(event)) = item.moment { Some(event) } else { None },
    );
    items
}

/// Returns one item for all keys that expired after `from` and up to `to`; `None` if none did.
fn describe_expiries(timeline: &Timeline, from: Position, to: Position) -> Option<Item> {
    let locate = |expiry: &Expiry| (expiry.at, EventId(expiry.event), expiry.index);
    let later = facts::recent_expiries(&timeline.frame().cluster).skip_while(|it| locate(it) <= from);
    let expiries: Vec<&Expiry> = later.take_while(|it| locate(it) <= to).collect();
    let moment = Some(SeekTarget::Event(EventId(expiries.last()?.event)));
    let sentence = effects::describe_expiries(&expiries).to_string();
    Some(Item { moment, ..new_item(ItemKey::Expiries(expiries[0].index), Content::Sentence(sentence)) })
}

/// Returns one item for all elections that were won after `from` and up to `to`; `None` if none was.
fn describe_elections(timeline: &Timeline, from: Position, to: Position) -> Option<Item> {
    let lanes = &timeline.player().timeline().lanes;
    let mut count = 0;
    let mut latest = None;
    for (id, lane) in lanes {
        let count_until =
            |end: Position| lane.crowns.partition_point(|&(event, at)| (at, event, Index(0)) <= end);
        let won = lane.crowns.get(count_until(from)..count_until(to)).unwrap_or_default();
        count += won.len();
        latest = latest.max(won.last().map(|(event, _)| (*event, *id)));
    }
    let (event, leader) = latest?;
    let spans = &lanes[&leader].spans;
    let term = spans[..spans.partition_point(|span| span.event <= event)].last()?.term?;
    let sentence = match count {
        1 => phrase!("console.elected", s = leader, term = term),
        _ => phrase!("console.elected.often", n = count, s = leader, term = term),
    };
    let item = new_item(ItemKey::Elections(from.1), Content::Sentence(sentence.to_string()));
    Some(Item { moment: Some(SeekTarget::Event(event)), ..item })
}
