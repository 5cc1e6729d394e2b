//! What a learner knows of Figure 2, and the links to rounds.

use yew::prelude::*;

use super::words;
use crate::decide::{Mastery, MixUp, Skill, Topic};
use crate::ui::state::features::be_a_server::state::{PracticeAction, Source};
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::{button, send_on_click};
use crate::ui::view::figure_2;
use crate::words::language::{Phrase, phrase};

const MAX_NAMED_MIX_UPS: usize = 3;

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

/// Draws each skill as a button that starts a round about it.
pub(crate) fn list(mastery: &Mastery, send: &Callback<Msg>) -> Html {
    html! {
        <>
            <ul class="skills">{ for Skill::ALL.map(|skill| row(skill, mastery, send)) }</ul>
            <p class="aside">{ phrase!("figure_2.knowing").text() }</p>
        </>
    }
}

fn row(skill: Skill, mastery: &Mastery, send: &Callback<Msg>) -> Html {
    let topics: Vec<Topic> = skill.topics().collect();
    let onclick = send_on_click(PracticeAction::Start(Some(skill)).into(), send);
    html! { <li><button {onclick}><b>{ name(skill).text() }</b>{ " " }{ status(&topics, mastery) }</button></li> }
}

/// Says how many right answers the learner has and needs in these topics, and names a mix-up that has shown in them.
pub(crate) fn status(topics: &[Topic], mastery: &Mastery) -> Html {
    let (right, needed) = mastery.count_right_answers(topics);
    let count = phrase!("decide.count", n = right, all = needed);
    let (state, note) = match mastery.diagnose(topics).first() {
        Some(it) => {
            let belief = words::quote_belief(it.topic, it.answer);
            ("mix-up", phrase!("decide.count.mix_up", count = count, belief = belief))
        }
        None if right == needed => ("known", phrase!("decide.count.known", count = count)),
        None if topics.iter().any(|topic| mastery.of(*topic).answers > 0) => ("begun", count),
        None => ("new", count),
    };
    html! { <small data-mastery={state}>{ note.to_string() }</small> }
}

/// Names the most frequent mix-ups, and offers the skill to practise next and the page *Figure 2*.
pub(crate) fn advice(mastery: &Mastery, send: &Callback<Msg>) -> Html {
    let mix_ups = mastery.diagnose(&Topic::ALL);
    let weakest = mastery.weakest_skill().filter(|_| !mastery.0.is_empty());
    let draw = |it: &MixUp| {
        html! {
            <li>
                <b>{ words::quote_belief(it.topic, it.answer).to_string() }</b>{ " " }
                <span class="aside">{ phrase!("decide.times", n = it.count).to_string() }</span>
            </li>
        }
    };
    html! {
        <div class="diagnosis">
            if !mix_ups.is_empty() {
                <p class="aside">{ phrase!("decide.mix_ups").text() }</p>
                <ul>{ for mix_ups.iter().take(MAX_NAMED_MIX_UPS).map(draw) }</ul>
            }
            <p class="diagnosis-buttons">
                if let Some(skill) = weakest {
                    { button("btn", &phrase!("practice.next", skill = name(skill)).to_string(), PracticeAction::Start(Some(skill)).into(), send) }
                }
                { figure_2::invitation(send) }
            </p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn mistakes_are_counted_together_exactly_if_they_have_the_same_words() {
        let all =
            Topic::ALL.map(|topic| [true, false].map(|answer| MixUp { topic, answer, count: 1 })).concat();
        let quote = |it: &MixUp| words::quote_belief(it.topic, it.answer).to_string();
        for one in &all {
            for other in &all {
                assert_eq!(one.belief() == other.belief(), quote(one) == quote(other), "{one:?} {other:?}");
            }
        }
    }
}
