//! Applies the choices of the dialog *Share*, and makes its link.

use crate::features::inspector::highlight;
use crate::features::lessons;
use crate::features::runs::saved_run;
use crate::features::share::assignment;
use crate::features::share::embed::{SIZES, without_embed_option};
use crate::features::share::handout::Opening;
use crate::features::share::state::{ShareAction, Sharing};
use crate::features::story::notes;
use crate::model::msg::Effect;
use crate::model::page::Page;
use crate::model::run::Run;
use crate::recording::link::locks::{Lock, Locks};
use crate::recording::link::{Link, Options, View, check_size};
use crate::recording::saved::SavedRun;
use crate::recording::{Digest, Moment};
use crate::timeline::playback::SPEEDS;
use crate::words::language::phrase;

/// Applies an action, and returns what the browser has to copy or download.
pub(crate) fn update(sharing: &mut Sharing, page: &Page, action: ShareAction) -> Option<Effect> {
    match action {
        ShareAction::Show => reset(sharing, page, Locks::default()),
        ShareAction::ShowWith(choice) => {
            reset(sharing, page, Locks::default());
            update_link(sharing, page);
            sharing.switch(choice);
        }
        ShareAction::Switch(choice) => sharing.switch(choice),
        ShareAction::Assign => reset(sharing, page, Locks::default().with(Lock::Settings)),
        ShareAction::OfLesson(of_lesson) => sharing.of_lesson = of_lesson,
        ShareAction::Lock(lock) => sharing.options.locks.toggle(lock),
        ShareAction::Size(size) => {
            sharing.size = size.min(SIZES.len() - 1);
            return None;
        }
        ShareAction::Copy => return Some(copy(sharing, None)),
        ShareAction::CopySnippet => return Some(copy(sharing, Some(SIZES[sharing.size]))),
        ShareAction::SaveLesson => {
            let name = format!("{}.txt", page.lesson().map_or("lesson", |lesson| &lesson.link().file));
            return Some(Effect::Download { name, text: sharing.fragment.clone() + "\n" });
        }
        ShareAction::SaveOpenBranch => {
            let run = page.run()?;
            let text = capture_shared_run(sharing, run).to_file();
            return Some(Effect::Download { name: format!("{}.raft", run.name), text });
        }
    }
    update_link(sharing, page);
    None
}

/// Returns the title of the one file that holds what is shared, and what it opens on. `query` asks for the view.
pub fn describe_file(page: &Page, query: &str) -> (String, Opening) {
    let sharing = &page.screen.sharing;
    let lesson = page.lesson().filter(|_| sharing.of_lesson);
    let challenge_title = lesson.and_then(|open| open.sheet()).map(|sheet| sheet.challenge.title.as_str());
    let lesson_title = lesson.and_then(|open| open.lesson()).map(|lesson| lesson.title.as_str());
    let title = lesson_title.or(challenge_title).or(page.run_name()).unwrap_or("Raftarium");
    let opening = match page.run().filter(|_| sharing.refusal.is_some() && !sharing.of_lesson) {
        Some(run) => {
            Opening::Run { name: run.name.clone(), text: capture_shared_run(sharing, run).to_file() }
        }
        None => Opening::Address(format!("{query}{}", sharing.file_fragment)),
    };
    (title.into(), opening)
}

/// Says whether a text was copied, or else what to do.
pub fn describe_copy(done: bool) -> &'static str {
    if done { phrase!("share.copied").text() } else { phrase!("share.browser_blocked").text() }
}

pub(crate) fn report_copy(sharing: &mut Sharing, is_done: bool) {
    sharing.status = describe_copy(is_done).into();
}

/// Makes the choices with which the dialog opens. Only the size of an embed stays as it was.
fn reset(sharing: &mut Sharing, page: &Page, locks: Locks) {
    let shares_activity = page.behaviour().shares_activity();
    *sharing = Sharing {
        here: shares_activity || page.run().is_none_or(|run| notes::slide(run).count == 0),
        is_assignment: !locks.is_empty(),
        of_lesson: shares_activity || page.unmodified_scenario().is_some(),
        size: sharing.size,
        options: Options { locks, ..Options::default() },
        ..Sharing::default()
    };
}

/// Returns the effect that copies the link, or with `frame` the HTML of an embed of that size.
fn copy(sharing: &Sharing, frame: Option<(u32, u32)>) -> Effect {
    Effect::CopyAddress { fragment: sharing.fragment.clone(), frame }
}

fn update_link(sharing: &mut Sharing, page: &Page) {
    sharing.other_branches = page.run().map_or(0, |run| run.branches.all.len().saturating_sub(1));
    let draft = page.services.drafts.as_ref().zip(page.lesson()).filter(|_| sharing.of_lesson);
    let own = draft.and_then(|(drafts, lesson)| drafts.link_to_share(lesson.link(), sharing.included));
    sharing.private = own.as_ref().map(|(_, private)| *private).unwrap_or_default();
    let own = own.map(|(link, _)| link);
    let lesson = own.clone().and_then(Result::ok).or_else(|| Some(page.lesson()?.link().fragment()));
    let lesson = page.puzzles().map(|puzzles| puzzles.fragment()).or(lesson);
    let lesson = page.practice().map(|round| round.fragment_to_share()).or(lesson);
    let lesson = page.rule_sheet().map(|sheet| sheet.fragment_to_share(&page.visitor.course)).or(lesson);
    let lesson = page.lesson().and_then(|open| lessons::homework::fragment(open)).or(lesson);
    let named = lesson.or_else(|| page.unmodified_scenario().map(|scenario| scenario.fragment()));
    match (named, page.with_run()) {
        (Some(fragment), run) if sharing.of_lesson || run.is_none() => {
            sharing.fragment = assignment::append_locks(&fragment, sharing.options.locks);
            sharing.other_branches = 0;
            sharing.waiting_commands = 0;
        }
        (_, Some(page)) => {
            let link = make_link(sharing, page.run);

            sharing.fragment = link.encode();
            sharing.waiting_commands = link.run.count_waiting();
        }
        (_, None) => {}
    }
    sharing.file_fragment = match page.lesson().filter(|_| own.is_some()) {
        Some(lesson) => assignment::append_locks(&lesson.link().fragment(), sharing.options.locks),
        // An embed leads to the whole page by the site's address, which a file lacks.
        None => without_embed_option(&sharing.fragment),
    };
    sharing.refusal = own.map_or_else(|| check_size(&sharing.fragment).err(), Result::err);
    sharing.digest = page.with_run().filter(|_| !sharing.of_lesson).map(|page| digest(sharing, page.run));
    sharing.status.clear();
}

/// Returns the digest at the position where the link opens.
fn digest(sharing: &Sharing, run: &Run) -> (Digest, Moment) {
    let start = opening_moment(run);
    if sharing.here
        || run.timeline.now() == run.timeline.latest() && start == Moment::end_of(run.timeline.latest())
    {
        return (run.timeline.player().digest(), run.timeline.player().moment());
    }
    let mut player = run.timeline.player().clone();
    player.go_to(start);
    (player.digest(), player.moment())
}

/// Returns where a link opens unless it opens at this moment: at the first note, or else at the end.
fn opening_moment(run: &Run) -> Moment {
    run.timeline.player().recording().first_note().unwrap_or(Moment::end_of(run.timeline.latest()))
}

/// Returns the run with the branches that the dialog shares.
fn capture_shared_run(sharing: &Sharing, run: &Run) -> SavedRun {
    let mut saved = saved_run::capture(run);
    if sharing.leaves_branches_out() {
        saved.branches.clear();
    }
    saved
}

fn make_link(sharing: &Sharing, run: &Run) -> Link {
    let mut saved = capture_shared_run(sharing, run);
    let mut view = capture_view(run);
    if !sharing.here {
        saved.open.now = opening_moment(run);
        view = View { range: view.range, ..View::default() };
    }
    let name = notes::exist(run).then(|| run.name.clone());
    Link { run: saved, name, options: sharing.options, view }
}

/// Captures the current speed, caption and selection, and the chart's range.
fn capture_view(run: &Run) -> View {
    View {
        seen: None,
        slowed: Some(SPEEDS[run.timeline.playback().stop]),
        told: run.timeline.caption().told.event.filter(|_| run.timeline.shows_event()).map(|event| event.0),
        selected: run.selection.and_then(highlight::format_attribute),
        range: run.chart.range(),
    }
}
