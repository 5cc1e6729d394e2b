//! Replaces the run with a recording from storage, a file or a link.

use crate::base::clock;
use crate::model::Model;
use crate::model::console::line::LineContent;
use crate::model::demo::Demo;
use crate::model::notice::Notice;
use crate::model::time::playback::Pause;
use crate::recording::Player;
use crate::recording::saved::{SavedBranch, SavedRun};
use crate::run::demo::update_marks;
use crate::run::saved_run::{self, unsent};
use crate::words::language::phrase;

/// Opens a run, paused at its playhead.
pub fn open_saved_run(model: &mut Model, saved: &SavedRun) -> Result<(), String> {
    let SavedBranch { recording, end, now, origin, .. } = &saved.open;
    let mut player = Player::open(recording.clone()).map_err(|refused| refused.to_string())?;
    player.set_origin(origin.clone());
    model.load_run(player);
    model.run.output_mut().clear(0);
    model.run.playback.pause(Pause::Waiting);
    saved.speed.into_iter().for_each(|stop| model.run.playback.choose_speed(stop));
    model.run.restore(*now, *end);
    model.run.sync();
    model.run.stage.queue = saved_run::restore_queue(&saved.open);
    model.run.branches = saved_run::restore_branches(saved);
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
    if let Some(text) = unsent::describe(saved) {
        model.run.print(LineContent::Remark(text.clone()));
        model.notice.get_or_insert(Notice { text, offer: None });
    }
    model.run.demo = Demo::read(&saved.comments);
    model.run.guide.ending_edition = None;
    // The run may be saved before the next message, and only the marks that were found are saved.
    update_marks(&mut model.run.demo, &model.run.player);
    Ok(())
}
