//! Replaces the run with a recording from storage, a file or a link.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::base::clock;
use crate::model::Model;
use crate::model::console::issued::CommandDetails;
use crate::model::console::line::{self, LineContent};
use crate::model::console::{ConsoleState, MAX_LINES};
use crate::model::demo::Demo;
use crate::model::notice::Notice;
use crate::model::time::playback::Pause;
use crate::recording::{Origin, Player};
use crate::run::demo::update_marks;
use crate::run::saved_run::{SavedRun, unsent};
use crate::sim::event::{Event, EventId, Trigger};
use crate::sim::statement::Statement;
use crate::words::language::phrase;

/// Number of a run's last statements that are shown in the console when it opens. Two lines are left for remarks.
const MAX_ECHOED_STATEMENTS: usize = MAX_LINES - 2;

/// Opens a run that was parsed from `text`, which says what version made it.
pub fn open_saved_run(model: &mut Model, kept: SavedRun, text: &str) -> Result<(), String> {
    reopen_saved_run(model, kept, text, None)
}

/// Like [`open_saved_run`], for a caller that gives the branch `restored` its waiting commands back.
pub fn reopen_saved_run(
    model: &mut Model,
    kept: SavedRun,
    text: &str,
    restored: Option<u32>,
) -> Result<(), String> {
    open_recording(model, kept, Origin::of_script(text).unwrap_or_else(Origin::current))?;
    if let Some(text) = unsent::describe(text, restored) {
        model.run.print(LineContent::Remark(text.clone()));
        model.notice.get_or_insert(Notice { text, offer: None });
    }
    model.run.demo = Demo::read(text, model.run.player.recording());
    model.run.guide.ending_edition = None;
    // The run may be saved before the next message, and only the marks that were found are saved.
    update_marks(&mut model.run.demo, &model.run.player);
    Ok(())
}

/// Opens a recording that was made by the version in `origin`.
pub fn open_recording(model: &mut Model, kept: SavedRun, origin: Origin) -> Result<(), String> {
    let mut player = Player::open(kept.recording).map_err(|refused| refused.to_string())?;
    player.set_origin(origin);
    model.load_run(player);
    Rc::make_mut(&mut model.run.console).clear();
    model.run.playback.pause(Pause::Waiting);
    kept.stop.into_iter().for_each(|stop| model.run.playback.choose_speed(stop));
    model.run.restore(kept.now, kept.end);
    model.run.sync();
    model.run.stage.reopened_at = Some(kept.end);
    model.run.branches = kept.branches;
    echo_statements(Rc::make_mut(&mut model.run.console), &model.run.player);
    // The statements after the playhead are marked as still to come.
    line::sync(&mut model.run.console, &model.run.frame, model.run.now);
    let talk = phrase!("open.continues", n = model.run.player.recording().acts.len()).to_string();
    Rc::make_mut(&mut model.run.console).append(model.run.now, LineContent::Remark(talk));
    if let Some((at, statement, why)) = &model.run.player.timeline().refused
        && !model.run.player.is_foreign()
    {
        let when = clock::seconds(*at);
        let text = phrase!("open.altered", line = statement.to_string(), time = when, why = why.phrase())
            .to_string();
        model.notice = Some(Notice { text: text.clone(), offer: None });
        Rc::make_mut(&mut model.run.console).append(model.run.now, LineContent::Refused(text));
    }
    Ok(())
}

/// Lists a run's last statements in the console, so that their answers can be looked up in the run.
fn echo_statements(talk: &mut ConsoleState, player: &Player) {
    let known = player.kept_events();
    let acts = player.recording().acts.iter().filter(|act| !matches!(act.statement, Statement::Real(_)));
    let acts: Vec<_> = acts.collect();
    let mut requests = BTreeMap::new();
    let mut previous = EventId(0);
    for (position, act) in acts.iter().enumerate() {
        let mut details = CommandDetails { is_reopened: true, ..CommandDetails::default() };
        if let Statement::Ask { client, .. } = act.statement {
            let count = requests.entry(client).or_insert(0);
            *count += 1;
            details.sequence = Some(*count);
        }
        if position + MAX_ECHOED_STATEMENTS < acts.len() {
            continue;
        }
        let is_own = |event: &&Event| matches!(&event.trigger, Trigger::Act(it) if **it == act.statement);
        let since = &known[known.partition_point(|event| event.at < act.at || event.id <= previous)..];
        let event = since.iter().take_while(|event| event.at == act.at).find(is_own).map(|event| event.id);
        previous = event.unwrap_or(previous);
        talk.append(act.at, LineContent::Clicked(act.statement.to_string()));
        // If the event is no longer in memory, the line's time is precise enough.
        talk.link_to_event(event.unwrap_or(EventId(0)));
        talk.record_with_details(talk.total_lines() - 1, Some(act.statement.clone()), details);
    }
}
