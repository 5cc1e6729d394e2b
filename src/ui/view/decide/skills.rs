//! What a learner knows of Figure 2, and the links to rounds.

use yew::prelude::*;

use super::{words, wrap};
use crate::decide::{Mastery, Record, Skill};
use crate::ui::state::model::decide::{PracticeMsg, Source};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::words::language::{Phrase, phrase};

/// The lessons whose last step leads to a round, each with the round's skill.
const PREPARING_LESSONS: [(&str, Skill); 8] = [
    ("02-leader-election", Skill::Lead),
    ("04-heartbeats", Skill::Timer),
    ("05-replication", Skill::Accept),
    ("06-committed", Skill::Commit),
    ("08-repairing-logs", Skill::Keep),
    ("09-election-restriction", Skill::Vote),
    ("10-figure-8", Skill::Commit),
    ("11-crash-and-disk", Skill::Disk),
];

pub(crate) fn name(skill: Skill) -> Phrase {
    match skill {
        Skill::Vote => phrase!("decide.skill.vote"),
        Skill::Lead => phrase!("decide.skill.lead"),
        Skill::Accept => phrase!("decide.skill.accept"),
        Skill::Keep => phrase!("decide.skill.keep"),
        Skill::Commit => phrase!("decide.skill.commit"),
        Skill::Timer => phrase!("decide.skill.timer"),
        Skill::Disk => phrase!("decide.skill.disk"),
        Skill::Reply => phrase!("decide.skill.reply"),
    }
}

/// Draws the link to a round at the end of a lesson, if that lesson prepares for one.
pub(crate) fn invitation(lesson: &str) -> Html {
    let Some((_, skill)) = PREPARING_LESSONS.iter().find(|(id, _)| *id == lesson) else {
        return Html::default();
    };
    let label = phrase!("decide.invitation", skill = name(*skill));
    html! { <p class="row"><a class="btn" href={Source::Own(Some(*skill)).fragment()}>{ label.to_string() }</a></p> }
}

/// Draws each skill as a button that starts a round about it, with a circle for each of its topics.
pub(crate) fn list(mastery: &Mastery, send: &Callback<Msg>) -> Html {
    html! { <ul class="skills">{ for Skill::ALL.map(|skill| row(skill, mastery, send)) }</ul> }
}

fn row(skill: Skill, mastery: &Mastery, send: &Callback<Msg>) -> Html {
    let records: Vec<Record> = skill.topics().map(|topic| mastery.of(topic)).collect();
    let known = records.iter().filter(|record| record.is_known()).count();
    let count = phrase!("decide.known", n = known, all = records.len());
    // Of several mix-ups, the one that is furthest from being cleared up is named.
    let mistakes = skill.topics().filter_map(|topic| Some((topic, mastery.of(topic).mistake?)));
    let mistake = mistakes.min_by_key(|(topic, _)| mastery.of(*topic).level());
    let note = match mistake {
        Some((topic, answer)) => phrase!("decide.had_mix_up", belief = words::quote_belief(topic, answer)),
        None if known == records.len() => phrase!("decide.mastered"),
        None if known > 0 => count.clone(),
        None if records.iter().any(|record| record.answers > 0) => phrase!("decide.begun"),
        None => phrase!("decide.not_begun"),
    };
    let circle = |record: &Record| html! { <i class={format!("level-{}", record.level())}></i> };
    html! {
        <li>
            <button onclick={send_on_click(wrap(PracticeMsg::Start(Some(skill))), send)}>
                <b>{ name(skill).text() }{ " " }<small class={classes!(mistake.map(|_| "mix-up"))}>{ note.to_string() }</small></b>
                <span class="circles" role="img" aria-label={count.to_string()}>{ for records.iter().map(circle) }</span>
            </button>
        </li>
    }
}
