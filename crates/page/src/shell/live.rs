//! Opens and leaves the place that shows real servers, and routes their reports.

use crate::features::commands::console::line::LineContent;
use crate::features::commands::statements;
use crate::features::real_servers::state::{LiveAction, LiveReport};
use crate::features::real_servers::tracking::shows_real_run;
use crate::features::real_servers::{Sequel, highlight, watching};
use crate::features::why;
use crate::model::activity::{Activity, Move, Role};
use crate::model::notice::Notice;
use crate::model::run::Run;
use crate::model::visit::Place;
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::why::Subject;
use crate::words::language::phrase;

/// Connects to the cluster that serves the page, and shows it.
pub fn open(model: &mut Model) {
    if !model.surface.offers_detours() {
        return warn(&mut model.place, phrase!("live.embedded_page").text().into());
    }
    if model.services.is_one_file {
        return warn(&mut model.place, phrase!("link.no_servers").text().into());
    }
    drafts::close(model);
    let is_open = matches!(model.activity(), Activity::Connecting | Activity::Run(_, Role::Live));
    if !is_open && !model.open(Activity::Connecting) {
        return;
    }
    if model.services.live.is_none() {
        model.effects.push(model.services.live.insert(Box::default()).connect(0));
    }
    start(model);
}

/// Leaves whatever is open for the cluster's present.
fn start(model: &mut Model) {
    if !model.place.may_leave() {
        let why = model.place.screen.status.clone();
        return warn(&mut model.place, why);
    }
    let is_real = model.try_with_run(watching::open_real_branch) == Some(true);
    if !is_real && !model.activity().is_connecting() {
        model.open(Activity::Connecting);
    }
    let Some(live) = &mut model.services.live else { return };
    model.place.screen.notice = None;
    model.place.screen.dialog = None;
    live.return_to_present(model.place.activity.run_mut());
}

pub fn take_report(model: &mut Model, report: LiveReport) {
    let is_connecting = model.activity().is_connecting();
    let Some(live) = &mut model.services.live else { return };
    match live.take_report(report, model.place.activity.run_mut(), is_connecting, &mut model.effects) {
        Some(Sequel::Warn(text)) => warn(&mut model.place, text),
        Some(Sequel::Abandon) => {
            model.services.live = None;
            if is_connecting {
                model.go(Move::Abandon);
            }
            warn(&mut model.place, phrase!("link.no_servers").text().into());
        }
        Some(Sequel::Simulate(waiting)) => {
            for statement in waiting {
                model.with_run(|run, role, cx| statements::simulate_instead(run, role, cx, statement));
            }
        }
        None => {}
    }
}

/// Handles a press on the cluster's bar.
pub fn press(model: &mut Model, action: LiveAction) {
    let Some(live) = &mut model.services.live else { return };
    match (action, model.place.activity.run_mut()) {
        (LiveAction::Return, _) => start(model),
        (LiveAction::ReplayHighlight, Some(run)) => {
            if highlight::replay(&mut run.timeline, live) {
                (run.selection, run.explanation) = (None, None);
            }
        }
        (LiveAction::ExplainHighlight, Some(run)) => {
            if let Some(event) = highlight::explain(&mut run.timeline, live) {
                model.with_run(|run, _, cx| why::show_explanation(run, cx.screen, Subject::Event(event)));
            }
        }
        (LiveAction::ReplayHighlight | LiveAction::ExplainHighlight, None) => {}
    }
}

/// Goes to the cluster's present, if the open run is the cluster's own. Returns whether it is.
pub(crate) fn go_to_present(model: &mut Model) -> bool {
    let is_real = model.page().with_run().is_some_and(|page| shows_real_run(&page));
    if is_real {
        start(model);
    }
    is_real
}

/// Goes on with the live view after a pause, unless the playhead has moved meanwhile. Returns whether it does.
pub fn catch_up(model: &mut Model) -> bool {
    let was_at_present =
        |run: &Run| run.timeline.now() == run.timeline.latest() && run.timeline.playback().slowdown() == 1;
    model.activity().run().is_some_and(was_at_present) && go_to_present(model)
}

/// Lets `wall` microseconds pass in the present or the past of real servers.
pub fn tick(model: &mut Model, wall: f64) {
    if let Some(run) = model.activity().run().filter(|run| !run.timeline.tracks_real_time()) {
        let has_returned = watching::is_at_end(&run.timeline) && go_to_present(model);
        if !has_returned && let Some(run) = model.place.activity.run_mut() {
            watching::play_past(&mut run.timeline, model.services.live.as_deref_mut(), wall);
        }
        return;
    }
    let Some(live) = &mut model.services.live else { return };
    let timeline = model.place.activity.run_mut().map(Run::as_mut);
    let Some(player) = live.advance(timeline, wall, model.services.stopwatch, &mut model.effects) else {
        return;
    };
    if model.activity().is_connecting() {
        let mut run = Box::new(Run::fresh());
        run.fit(&model.visitor, &model.surface, &model.services);
        model.place.activity = Activity::Run(run, Role::Live);
    }
    let has_set_aside =
        model.try_with_run(|run, role, cx| watching::replace_by_loaded(run, role, cx, player)) == Some(true);
    if let (Some(run), Some(live)) = (model.place.activity.run(), &mut model.services.live)
        && let Some(warning) = live.finish_loading(&run.timeline, has_set_aside)
    {
        warn(&mut model.place, warning);
    }
}

fn warn(place: &mut Place, text: String) {
    if let Some(run) = place.activity.run_mut() {
        run.print(LineContent::Refused(text.clone()));
    }
    place.screen.notice = Some(Notice { text, offer: None });
}
