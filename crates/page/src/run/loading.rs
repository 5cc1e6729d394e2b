//! Replaces the run with a recording from storage, a file or a link.

use crate::base::clock;
use crate::model::Model;
use crate::model::console::line::LineContent;
use crate::model::demo::Demo;
use crate::model::notice::Notice;
use crate::model::time::playback::Pause;
use crate::recording::{Origin, Player};
use crate::run::demo::update_marks;
use crate::run::saved_run::{SavedRun, unsent};
use crate::words::language::phrase;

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
    model.run.output_mut().clear(0);
    model.run.playback.pause(Pause::Waiting);
    kept.stop.into_iter().for_each(|stop| model.run.playback.choose_speed(stop));
    model.run.restore(kept.now, kept.end);
    model.run.sync();
    model.run.stage.reopened_at = Some(kept.end);
    model.run.branches = kept.branches;
    let talk = phrase!("open.continues", n = model.run.player.recording().acts.len()).to_string();
    model.run.print(LineContent::Remark(talk));
    if let Some((at, statement, why)) = &model.run.player.timeline().refused
        && !model.run.player.is_foreign()
    {
        let when = clock::seconds(*at);
        let text = phrase!("open.altered", line = statement.to_string(), time = when, why = why.phrase())
            .to_string();
        model.notice = Some(Notice { text: text.clone(), offer: None });
        model.run.print(LineContent::Refused(text));
    }
    Ok(())
}
