//! Finds the stops of a run that has captions. A caption is a `note` statement.

use crate::base::direction::Direction;
use crate::features::demo::state::hash_last_line;
use crate::features::guide::state::Guide;
use crate::model::activity::{Role, Story};
use crate::model::behaviour::Captions;
use crate::model::context::Context;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::Time;
use crate::recording::{Moment, Player, Recording, Timed};
use crate::sim::statement::Statement;
use crate::story::turning::stops::{self, Position, moment_of};
use crate::timeline::seek;
use crate::words::language::{phrase, scenario_text};

/// The playhead's position among the run's captions.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Slide {
    /// Number of captions up to now.
    pub number: usize,
    /// Number of captions in the whole run.
    pub count: usize,
    /// The latest caption; `None` before the first.
    pub text: Option<String>,
}

/// Returns each note with the position just after it.
pub fn in_run(player: &Player) -> impl DoubleEndedIterator<Item = (Position, &str)> {
    player.recording().acts.iter().filter_map(|Timed { at, nth, statement, .. }| {
        let Statement::Note(text) = statement else { return None };
        Some(((*at, nth + 1), text.as_str()))
    })
}

/// Returns the notes, and then the run's ending if that comes after the last note.
fn captions<'a>(player: &'a Player, guide: &Guide) -> impl DoubleEndedIterator<Item = (Position, &'a str)> {
    let ending = guide.ending.filter(|_| guide.ending_revision == Some(player.edition()));
    in_run(player).chain(ending.map(|position| (position, phrase!("stops.ending").text())))
}

pub fn exist(run: &Run) -> bool {
    in_run(run.timeline.player()).next().is_some()
}

/// Finds the run's ending again if the run has changed. Our own stories, embeds, runs that show a broken rule, and demos
/// whose ending was deleted, end at their last caption.
pub(crate) fn update_ending(run: &mut Run, role: &Role, cx: &mut Context) {
    let revision = Some(run.timeline.player().edition());
    if std::mem::replace(&mut run.guide.ending_revision, revision) == revision {
        return;
    }
    let recording = run.timeline.player().recording();
    let ends_with_note =
        recording.acts.iter().next_back().is_some_and(|act| matches!(act.statement, Statement::Note(_)));
    let is_complete = cx.page(run, role).is_prepared()
        || cx.surface.keeps_layout()
        || role.is_staged()
        || recording.is_real()
        || run.demo.no_ending_after() == hash_last_line(recording)
        // Replaying such a run would block the page.
        || run.timeline.player().timeline().until() < run.timeline.latest()
        || ends_with_note && recording.ever_broken().are_modified();
    let last_note =
        in_run(run.timeline.player()).next_back().filter(|_| !is_complete).map(|(position, _)| position);
    run.guide.ending = last_note.and_then(|last_note| {
        let ending = stops::last(run.timeline.player()).unwrap_or((run.timeline.latest(), 0));
        (ending > last_note).then_some(ending)
    });
}

/// Returns the playhead's position among the run's captions.
pub fn slide(run: &Run) -> Slide {
    let passed = || {
        captions(run.timeline.player(), &run.guide)
            .filter(|(position, _)| *position <= run.timeline.player().time_and_event_count())
    };
    Slide {
        number: count_passed(run.timeline.player(), &run.guide),
        count: captions(run.timeline.player(), &run.guide).count(),
        text: passed().next_back().map(|(_, text)| scenario_text(text).into()),
    }
}

/// Returns the number of captions up to the playhead.
pub(crate) fn count_passed(player: &Player, guide: &Guide) -> usize {
    captions(player, guide).filter(|(position, _)| *position <= player.time_and_event_count()).count()
}

/// Returns the position of the next or previous caption.
pub fn find(run: &Run, direction: Direction) -> Option<Position> {
    let here = run.timeline.player().time_and_event_count();
    let mut positions = captions(run.timeline.player(), &run.guide).map(|(position, _)| position);
    match direction {
        Direction::Onward => positions.find(|position| *position > here),
        Direction::Back => positions.rfind(|position| *position < here),
    }
}

/// Returns the number of a story's first stop. Scenarios and situations introduce themselves at their beginning, which is 0.
/// Other runs start at their first caption.
pub(crate) fn first_stop(page: &RunPage) -> usize {
    usize::from(!page.is_prepared() || page.role.is_mistake() || page.role.is_solution())
}

/// Returns the moment of the caption of this number, counted from 1, or the beginning for 0.
pub(crate) fn moment_of_number(player: &Player, guide: &Guide, number: usize) -> Moment {
    let caption = number.checked_sub(1).and_then(|nth| captions(player, guide).nth(nth));
    caption.map_or(seek::BEGINNING, |(position, _)| moment_of(position))
}

/// Goes to the caption of this number, counted from 1, or to the beginning for 0.
pub(crate) fn go_to_number(run: &mut Run, number: usize) {
    run.timeline.go_to_event(moment_of_number(run.timeline.player(), &run.guide, number));
    run.timeline.set_shows_event(false);
}

/// Shows the first caption of a run that has just been opened, if the run has captions.
pub(crate) fn open_at_first(run: &mut Run, role: &mut Role, cx: &mut Context) {
    if exist(run) {
        show_as_story(run, role, cx);
        go_to_number(run, 1);
    }
}

/// Lets the guide show the run's captions.
pub(crate) fn show_as_story(run: &mut Run, role: &mut Role, cx: &mut Context) {
    run.output_mut().mark_as_reopened();
    cx.screen.make_room_for_text();
    tell(role);
    update_ending(run, role, cx);
}

/// Makes free play a demo, so that the guide shows its captions.
pub fn tell(role: &mut Role) {
    if matches!(role, Role::FreePlay) {
        *role = Role::Story(Story::Demo);
    }
}

/// Returns whether the run is a story. While presenting, any simulated run with captions is one.
fn is_story(page: &RunPage) -> bool {
    match page.behaviour().captions() {
        Captions::Always => true,
        Captions::OfAnyBranch => exist(page.run) || find_story(page.run).is_some(),
        Captions::OfOpenBranch => !page.run.timeline.player().recording().is_real() && exist(page.run),
        Captions::Never => false,
    }
}

/// Returns whether the guide shows the run's captions.
pub fn are_told(page: &RunPage) -> bool {
    is_story(page) && find_story(page.run).is_none()
}

/// Returns whether the open branch is what the lecture's current item plays, and has only automatic stops.
pub(crate) fn is_item_without_captions(page: &RunPage) -> bool {
    let run_name = page.lecture.cursor().and_then(|cursor| cursor.item.run_name());
    run_name == Some(page.run.name.as_str()) && !exist(page.run) && find_story(page.run).is_none()
}

/// Returns the branch of which a new branch would be a "what if"; `None` if the new branch would be the run from now on.
pub(crate) fn find_story_to_keep(page: &RunPage) -> Option<u32> {
    match find_story(page.run) {
        Some((story, _)) => Some(story),
        None => (exist(page.run) || is_item_without_captions(page)).then_some(page.run.branches.open),
    }
}

/// Returns the story's branch and the time at which the visitor left it; `None` unless they are in a "what if".
pub(crate) fn find_what_if(page: &RunPage) -> Option<(u32, Time)> {
    is_story(page).then(|| find_story(page.run)).flatten()
}

/// Returns the branch that has the run's story, and the time at which the open branch left that story; `None` if the
/// open branch is the story. A branch without a caption of its own is a "what if", and its parent has the story. If
/// that parent has no captions either, the branch must have begun as a "what if".
pub(crate) fn find_story(run: &Run) -> Option<(u32, Time)> {
    fn notes(recording: &Recording) -> Vec<&Timed> {
        recording.acts.iter().filter(|act| matches!(act.statement, Statement::Note(_))).collect()
    }
    let mut branch = run.branches.get(run.branches.open)?;
    let mut own = notes(run.timeline.player().recording());
    let mut story = None;
    for _ in run.branches.all.iter() {
        let Some((id, at)) = branch.left else { break };
        let is_what_if = branch.is_what_if;
        branch = run.branches.get(id)?;
        let inherited = notes(&branch.run);
        if inherited.is_empty() && !is_what_if || !inherited.starts_with(&own) {
            break;
        }
        own = inherited;
        story = Some((id, at));
    }
    story
}

/// Returns the text of each caption, in the page's language.
pub fn texts(run: &Run) -> Vec<String> {
    captions(run.timeline.player(), &run.guide).map(|(_, text)| scenario_text(text).into()).collect()
}
