//! Finds the caption of the current stop, and what it points at.

use crate::facts;
use crate::features::lessons::state::LessonState;
use crate::features::lessons::{show, slide};
use crate::features::slide::{has_harm, is_open as is_slide};
use crate::features::story::notes;
use crate::lesson::data::{AnswerMethod, Part};
use crate::lesson::html::plain_text;
use crate::lesson::view::{Reading, ViewBlock};
use crate::model::page::RunPage;
use crate::raft::rules::Rule;
use crate::sim::statement::ClientId;
use crate::story::harm::HarmCard;
use crate::story::pointing::{Detail, Pointing};
use crate::words::language::{phrase, scenario_text};

/// Returns what the current stop points at. Free play and a "what if" name nothing.
pub fn of(page: &RunPage) -> Pointing {
    let mut pointing = match page.lesson() {
        Some(lesson) => of_step(page, lesson),
        None if notes::are_told(page) => of_story(page),
        None => Pointing::default(),
    };
    // Without this rule, a server acknowledges entries that aren't on its disk, so its log alone would mislead.
    if facts::is_rule_off(&page.run.timeline.frame().cluster, Rule::PersistEntries) {
        pointing.add_details([Detail::Disks]);
    }
    if let Some(place) = find_harm(page).and_then(|harm| harm.place) {
        pointing.add_harm(place);
    }
    pointing
}

/// Returns the harm that a slide shows; `None` if there is none, if a question is open, and outside slides.
pub fn find_harm(page: &RunPage) -> Option<HarmCard> {
    let frame = page.run.timeline.frame();
    if !has_harm(page) || !is_slide(page) {
        return None;
    }
    let mut card = HarmCard::of(&frame.cluster, &frame.violations, page.run.timeline.player().events())?;
    if page.lesson().is_some_and(|lesson| lesson.is_for_beginners()) {
        card.guarantee = None;
    }
    Some(card)
}

/// Says what the client of a lost write was told; `None` if the harm has no such client.
pub fn describe_victim(harm: &HarmCard, pointing: &Pointing) -> Option<String> {
    let (client, is_ok) = harm.victim?;
    let c = pointing.client_name(client);
    let told = if is_ok { phrase!("harm.card.told_ok", c = c) } else { phrase!("harm.card.answered", c = c) };
    Some(told.to_string())
}

fn of_story(page: &RunPage) -> Pointing {
    Pointing::find(&notes::slide(page.run).text.unwrap_or_default(), &page.run.timeline.frame().cluster, &[])
}

fn of_step(page: &RunPage, lesson: &LessonState) -> Pointing {
    let cluster = &page.run.timeline.frame().cluster;
    let names = list_client_names(lesson);
    let view = find_view(lesson);
    // A step's whole prose names nearly everything, so only a slide's caption points.
    let mut caption = if is_slide(page) { read_caption(page, lesson) } else { String::new() };
    let named_by_author = view.map_or("", |view| &view.point);
    // Beside the prose, the picture has the marks that the prose speaks of.
    let prose = lesson.step().filter(|_| !is_slide(page)).map_or("", |step| &step.html);
    let details = Pointing::find(&format!("{named_by_author}\n{prose}"), cluster, names).list_details();
    if page.is_staged() && !lesson.is_asking() {
        caption.extend(["\n", named_by_author]);
    }
    let mut pointing = Pointing::find(&caption, cluster, names);
    if lesson.asks_for_servers() {
        pointing.forget_servers();
    } else if lesson.is_asking() {
        pointing.forget_holders();
    }
    if page.is_staged() {
        pointing.add_details(details);
        pointing.add_details(view.and_then(|view| view.labels).and_then(detail_of_reading));
    }
    pointing
}

/// Returns the text that a presented step shows. A question counts with all its options, so that pointing favours none.
fn read_caption(page: &RunPage, lesson: &LessonState) -> String {
    let part = lesson.step().map(|step| &step.part);
    let has_exercise = lesson.task().is_some() || matches!(part, Some(Part::Ask(_)));
    if let Some(cue) = lesson.at().remark.as_deref()
        && (show::is_under_way(page.run) || !has_exercise)
    {
        return scenario_text(cue).to_string();
    }
    let html = match (part, lesson.task()) {
        _ if slide::shows_summary(lesson) => String::new(),
        (_, Some(task)) => {
            let conclusion = task.then.as_ref().filter(|_| matches!(lesson.at().reached, Some(Ok(_))));
            conclusion.unwrap_or(&task.html).clone()
        }
        _ if slide::shows_reason(lesson) => slide::write_reasons(lesson),
        (Some(Part::Ask(ask)), None) => {
            let mut html = ask.html.clone();
            if matches!(ask.by, AnswerMethod::Choice | AnswerMethod::Server) {
                html.extend(ask.choices.iter().flat_map(|choice| [" ", &choice.html]));
            }
            html
        }
        (Some(Part::Read | Part::Do(_) | Part::Challenge(_)) | None, None) => String::new(),
    };
    plain_text(&html)
}

fn find_view(lesson: &LessonState) -> Option<&ViewBlock> {
    match lesson.sheet() {
        Some(sheet) => sheet.challenge.view.as_ref(),
        None => lesson.step()?.view.as_ref(),
    }
}

/// Returns the clients' names from the latest `view` block.
fn list_client_names(lesson: &LessonState) -> &[(ClientId, String)] {
    let steps = lesson.lesson().into_iter().filter(|_| lesson.sheet().is_none()).flat_map(|it| &it.steps);
    let earlier = steps.take(lesson.at().step + 1).filter_map(|step| step.view.as_ref());
    let latest = earlier.chain(find_view(lesson)).last();
    latest.map_or(&[], |view| &view.clients)
}

fn detail_of_reading(reading: Reading) -> Option<Detail> {
    match reading {
        Reading::CommitIndex => Some(Detail::Knowledge),
        Reading::NextIndex => Some(Detail::Progress),
        Reading::Data | Reading::Deleted => None,
    }
}
