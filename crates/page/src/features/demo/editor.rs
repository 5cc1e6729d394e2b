//! The list of a demo's lines: what it shows, and what its buttons do.

mod insertion;

use crate::base::clock;
use crate::features::branches;
use crate::features::branches::state::BranchAction;
use crate::features::commands::console::{command, mistakes};
use crate::features::demo::lines::{self, Line, MAX_EDITED_EVENTS, Take};
use crate::features::demo::state::Demo;
use crate::features::demo::state::{Backdrop, DemoAction, Draft, Mark, hash_last_line};
use crate::features::demo::{self, MAX_EDITED_LINES, moment_after, remember_backdrops, replace_run, winner};
use crate::features::events::state::EventListAction;
use crate::features::guide::state::Guide;
use crate::features::guide::stops::state::Control;
use crate::features::runs::state::show_name;
use crate::features::story::notes;
use crate::model::action::Action;
use crate::model::activity::Role;
use crate::model::context::{Context, Request};
use crate::model::msg::Effect;
use crate::model::notice::Notice;
use crate::model::page::RunPage;
use crate::model::run::Run;
use crate::raft::{Micros, ServerId, Time};
use crate::sim::statement::Statement;
use crate::timeline::Timeline;
use crate::words::join_sentences;
use crate::words::language::phrase;

/// A line as the list shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// A caption's text, or an action as it is typed.
    pub text: String,
    pub time: String,
    pub is_caption: bool,
    /// Whether it is the latest line that has been played.
    pub is_current: bool,
    /// Why the line needs attention; `None` if it doesn't.
    pub mark: Option<String>,
    /// The server that led at this caption before an edit; `None` if it still does, or if none did.
    pub earlier_leader: Option<ServerId>,
}

/// Returns whether *Edit* is offered.
pub fn can_open(page: &RunPage) -> bool {
    page.policy().allows_editing() && notes::exist(page.run)
}

/// Returns whether the list of stops is the list of a demo's lines.
pub fn is_offered(page: &RunPage) -> bool {
    page.policy().allows_editing() && notes::are_told(page) && demo::is_short(page.run.timeline.player())
}

/// Returns whether the open demo came from a link, and isn't among the saved runs yet.
pub fn can_keep(page: &RunPage) -> bool {
    let is_kept = page.visitor.saved_runs.all.iter().any(|run| run.name == page.run.name);
    !is_kept && page.run.save_error.is_none() && page.policy().allows_editing() && notes::are_told(page)
}

/// Returns the control that asks for the caption with which a "what if" joins the visitor's demo; `None` unless the
/// screen shows such a "what if".
pub fn offer_to_keep_what_if(page: &RunPage) -> Option<Control<Action>> {
    notes::find_what_if(page)?;
    let keep = Control::new(phrase!("demo.keep_what_if").text(), Action::Events(EventListAction::Write));
    (page.policy().allows_editing() && page.comparison_shown().is_none()).then_some(keep)
}

/// Returns the position of each stop that plays a marked line, from 0.
pub(crate) fn list_marked_stops(run: &Run) -> impl Iterator<Item = usize> {
    run.demo.marks.keys().map(move |line| {
        let earlier = run.timeline.player().recording().acts.iter().take(*line);
        earlier.filter(|act| matches!(act.statement, Statement::Note(_))).count()
    })
}

pub fn list_rows(run: &Run) -> Vec<Row> {
    let played = run.timeline.player().executed_statement_count();
    let mut rows = Vec::new();
    for (position, act) in run.timeline.player().recording().acts.iter().enumerate() {
        let caption = if let Statement::Note(text) = &act.statement { Some(text.clone()) } else { None };
        rows.push(Row {
            is_caption: caption.is_some(),
            text: caption.unwrap_or_else(|| act.statement.to_string()),
            time: clock::seconds(act.at),
            is_current: position + 1 == played,
            mark: run.demo.marks.get(&position).map(describe_mark),
            earlier_leader: find_earlier_leader(&run.demo, position),
        });
    }
    rows
}

fn find_earlier_leader(demo: &Demo, position: usize) -> Option<ServerId> {
    let Mark::Changed { before, now, .. } = demo.marks.get(&position)? else { return None };
    before.leader.filter(|_| before.leader != now.leader)
}

fn describe_mark(mark: &Mark) -> String {
    match mark {
        Mark::Impossible(why) => phrase!("demo.mark.impossible", why = why).to_string(),
        Mark::Changed { before, now, .. } => describe_change(before, now),
    }
}

/// Says whether the leader, the term or both have changed. Otherwise only the logs have.
fn describe_change(before: &Backdrop, now: &Backdrop) -> String {
    let name = |leader: Option<ServerId>| {
        leader.map_or(phrase!("demo.mark.nobody").to_string(), |id| id.to_string())
    };
    let mut sentences = Vec::new();
    if before.leader != now.leader {
        sentences.push(phrase!("demo.mark.leader", before = name(before.leader), now = name(now.leader)));
    }
    if let Some((before, now)) = before.find_changed_term(now) {
        sentences.push(phrase!("demo.mark.term", before = before, now = now));
    }
    if sentences.is_empty() {
        sentences.push(phrase!("demo.mark.logs"));
    }
    join_sentences(sentences)
}

pub fn update(run: &mut Run, role: &mut Role, cx: &mut Context, msg: DemoAction) {
    if !is_offered(&cx.page(run, role))
        && !matches!(msg, DemoAction::Keep | DemoAction::Open | DemoAction::Opened)
    {
        return;
    }
    match msg {
        DemoAction::Open if !demo::is_short(run.timeline.player()) => {
            cx.screen.notice = Some(Notice { text: describe_limits(), offer: None });
        }
        DemoAction::Open => {
            // While a lecture is presented, the list has its items instead of the demo's lines.
            if cx.lecture.is_on() {
                cx.request(Request::EndPresenting);
                cx.effects.push(Effect::Paint);
            }
            run.guide.extends_demo = false;
            notes::show_as_story(run, role, cx);
            run.demo.is_list_requested = is_offered(&cx.page(run, role));
        }
        DemoAction::Opened => run.demo.is_list_requested = false,
        DemoAction::KeepWinner(position) => keep_winner(run, role, cx, position),
        DemoAction::Write(draft) => run.demo.draft = draft,
        DemoAction::Submit(text) => submit(run, role, cx, text.trim()),
        DemoAction::Delete(position) => {
            run.demo.draft = None;
            if let Err(text) = edit(run, role, cx, position, &|before, _| Ok(delete_line(before, position))) {
                cx.screen.notice = Some(Notice { text, offer: None });
            }
        }
        DemoAction::DeleteEnding => {
            branches::push_step(run, role, cx);
            omit_ending(&mut run.demo, &mut run.guide, &run.timeline, cx);
            let last_caption = notes::in_run(run.timeline.player()).count();
            notes::go_to_number(run, last_caption);
            branches::record_playhead(&mut run.branches, &run.timeline);
        }
        DemoAction::Confirm(position) => {
            if let Some(Mark::Changed { caption, now, .. }) = run.demo.marks.remove(&position) {
                run.demo.backdrops.insert(caption, now);
                cx.save();
            }
        }
        DemoAction::Show(position) => {
            if let Some(moment) = run.timeline.player().recording().acts.get(position).map(moment_after) {
                run.timeline.go_to_event(moment);
                run.guide.extends_demo = false;
                run.timeline.set_shows_event(false);
            }
        }
        DemoAction::Keep => {
            cx.save();
            cx.screen.notice = Some(announce_kept(&run.name));
        }
    }
}

fn submit(run: &mut Run, role: &mut Role, cx: &mut Context, text: &str) {
    let Some(draft) = run.demo.draft.take() else { return };
    let action = Draft { is_caption: false, ..draft.clone() };
    let may_be_action = draft.is_caption && !draft.replaces && !draft.is_kind_chosen;
    if may_be_action && can_insert(&run.timeline, &action, text) {
        run.demo.draft = Some(Draft { mistake: phrase!("demo.is_command").to_string(), ..action });
    } else if may_be_action
        && let Some(line) =
            correct_typo(&run.timeline, text).filter(|line| can_insert(&run.timeline, &action, line))
    {
        run.demo.draft =
            Some(Draft { mistake: phrase!("demo.is_mistyped", line = line).to_string(), ..action });
    } else if let Err(mistake) =
        edit(run, role, cx, draft.position, &|before, latest| write_line(before, &draft, text, latest))
    {
        run.demo.draft = Some(Draft { mistake, ..draft });
    }
}

/// Returns the command that differs from a text only in its first word, as `kill S2` does from `kil S2`; `None` if the
/// parser suggests no such command.
fn correct_typo(timeline: &Timeline, text: &str) -> Option<String> {
    let cluster = &timeline.frame().cluster;
    let error = command::parse(cluster, text).err()?;
    let offer = mistakes::of_syntax_without_help(cluster, text, &error).offer?;
    (offer.split_once(' ')?.1 == text.split_once(' ')?.1).then_some(offer)
}

/// Returns whether a text is valid at the draft's place, and adds a line or a wait. A script's comment adds neither.
fn can_insert(timeline: &Timeline, draft: &Draft, text: &str) -> bool {
    let Some(before) = Take::of_recording(timeline.player().recording()) else { return false };
    write_line(&before, draft, text, timeline.latest())
        .is_ok_and(|(lines, added)| lines.len() > before.lines.len() || added > Micros(0))
}

/// Lets the demo end at its last caption.
fn omit_ending(demo: &mut Demo, guide: &mut Guide, timeline: &Timeline, cx: &mut Context) {
    demo.no_ending_after = hash_last_line(timeline.player().recording());
    guide.ending = None;
    cx.save();
}

fn keep_winner(run: &mut Run, role: &mut Role, cx: &mut Context, position: usize) {
    let Some(id) = find_earlier_leader(&run.demo, position) else { return };
    let change = |before: &Take, _| match winner::restore(before, position, id) {
        Some(lines) => Ok((lines, Micros(0))),
        None => Err(phrase!("demo.keep_winner.failed", s = id).to_string()),
    };
    run.demo.draft = None;
    if let Err(text) = edit(run, role, cx, position + 1, &change) {
        cx.screen.notice = Some(Notice { text, offer: None });
    }
}

fn announce_kept(name: &str) -> Notice {
    Notice { text: phrase!("demo.kept", name = show_name(name)).to_string(), offer: None }
}

/// The lines after an edit, and the time that the edit adds to the run.
type Edited = (Vec<Line>, Micros);

/// Replaces the demo's lines by what `change` makes of them and of the run's end, and goes to the caption at or before
/// `position`. On an error, nothing changes.
fn edit(
    run: &mut Run,
    role: &mut Role,
    cx: &mut Context,
    position: usize,
    change: &dyn Fn(&Take, Time) -> Result<Edited, String>,
) -> Result<(), String> {
    let before = Take::of_recording(run.timeline.player().recording()).ok_or_else(describe_limits)?;
    let (lines, added) = change(&before, run.timeline.latest())?;
    let take = Take::of_lines(&run.timeline.player().recording().setup, &lines)
        .filter(|_| lines.len() <= MAX_EDITED_LINES);
    let take = take.ok_or_else(describe_limits)?;
    let is_from_link = can_keep(&cx.page(run, role)) && !cx.effects.contains(&Effect::SaveRun);
    let had_ending = run.guide.ending.is_some();
    let last_statement = |take: &Take| take.lines.last().map(|line| line.statement.clone());
    let ends_with_new_action = last_statement(&take) != last_statement(&before)
        && !matches!(last_statement(&take), Some(Statement::Note(_)));
    branches::push_step(run, role, cx);
    remember_backdrops(&mut run.demo, &before);
    let caption = take.captions.range(..=position).next_back().or(take.captions.first_key_value());
    replace_run(
        run,
        role,
        cx,
        &take,
        run.timeline.latest() + added,
        caption.map(|(position, _)| *position).or(lines.len().checked_sub(1)),
    );
    // An edit adds no stop that the author didn't ask for, unless only that stop would play the new action.
    if run.guide.ending.is_some() && !had_ending && !ends_with_new_action {
        omit_ending(&mut run.demo, &mut run.guide, &run.timeline, cx);
    }
    if take.captions.is_empty() {
        // Without captions there is no list, and so no button for Undo.
        let text = phrase!("demo.no_captions").to_string();
        cx.screen.notice =
            Some(Notice::new(text, phrase!("branches.undo").text(), Action::Branch(BranchAction::Undo)));
    } else if is_from_link {
        // The edit saves the demo, and so *Keep* disappears.
        cx.screen.notice = Some(announce_kept(&run.name));
    }
    Ok(())
}

pub fn describe_limits() -> String {
    phrase!("demo.too_long", lines = MAX_EDITED_LINES, events = MAX_EDITED_EVENTS).to_string()
}

fn delete_line(before: &Take, position: usize) -> Edited {
    let mut lines = before.lines.clone();
    if position < lines.len() {
        lines::remove(&mut lines, position);
    }
    (lines, Micros(0))
}

fn write_line(before: &Take, draft: &Draft, text: &str, latest: Time) -> Result<Edited, String> {
    if text.is_empty() {
        return Err(phrase!("demo.empty").to_string());
    }
    let (earlier, later) = before.lines.split_at(draft.position.min(before.lines.len()));
    let mut later = later.to_vec();
    // A new action follows the previous line at once. A new caption comes just before the next line, so that it stands
    // over the consequences of the previous line.
    let (at, events_before) = match later.first_mut() {
        Some(next) if draft.replaces || draft.is_caption => {
            (next.at, std::mem::take(&mut next.events_before))
        }
        None if draft.is_caption => (latest.max(before.player.now()), 0),
        Some(next) if earlier.is_empty() => (next.at, std::mem::take(&mut next.events_before)),
        _ => (earlier.last().map_or(Time(0), |previous| previous.at), 0),
    };
    if draft.replaces && !later.is_empty() {
        later.remove(0);
    }
    // What follows the new line can't be a part of the line before it.
    later.iter_mut().take(1).for_each(|next| next.entered.continues = false);
    let first = Line::new(at, events_before, Statement::Note(text.into()));
    if draft.is_caption {
        return Ok(([earlier, &[first], &later].concat(), Micros(0)));
    }
    let setup = &before.player.recording().setup;
    let mut take = Take::of_lines(setup, earlier).ok_or_else(describe_limits)?;
    take.advance_to(&first).ok_or_else(describe_limits)?;
    let (acts, span) = insertion::run(&take.player, text)?;
    for act in &acts {
        take.play_recorded(act).ok_or_else(describe_limits)?;
    }
    // The later lines give way to the time that the text lets pass, and to a command that has had to wait.
    let next_at = later.first().map_or(latest.max(at), |next| next.at);
    let added = take.player.now().max(next_at + span) - next_at;
    later.iter_mut().for_each(|line| line.postpone(added));
    Ok(([take.lines, later].concat(), added))
}
