//! Says whether this version of the page knows an address. If it doesn't, `public/addresses.js` looks for a newer version
//! before the app opens that address.

use gloo_events::EventListener;
use js_sys::{Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::examples::scenarios::Scenario;
use crate::recording::Origin;
use crate::script::Script;
use crate::ui::browser::fetching::fetch_text;
use crate::ui::browser::{document, on_window, window};
use crate::ui::state::features::be_a_server::state::Source;
use crate::ui::state::features::lessons::data::{self, Index};
use crate::ui::state::features::lessons::link::Link;
use crate::ui::state::model::route::{Route, Target};

/// Answers the questions of `addresses.js` from now on, and calls `start` once the page's first address may be opened.
pub fn start_when_checked(start: impl FnOnce() + 'static) {
    on_window("address-asked", answer).forget();
    if document().document_element().is_some_and(|root| root.has_attribute("data-checks-address")) {
        EventListener::once(&window(), "address-checked", move |_| start()).forget();
    } else {
        start();
    }
}

/// Calls `detail.answer` with whether `detail.fragment` is known. Cancelling the event promises that answer.
fn answer(event: &Event) {
    let field = |name: &str| Reflect::get(&Reflect::get(event, &"detail".into()).ok()?, &name.into()).ok();
    let Some(fragment) = field("fragment").and_then(|it| it.as_string()) else { return };
    let Some(answer) = field("answer").and_then(|it| it.dyn_into::<Function>().ok()) else { return };
    event.prevent_default();
    spawn_local(async move {
        let route = Route::parse(&fragment);
        let has_lesson = matches!(route.target, Target::Lesson { .. } | Target::Plan { step: Some(_), .. });
        let index = if has_lesson { fetch_index().await } else { None };
        // It resolves a promise, which can't fail.
        let _ = answer.call1(&JsValue::NULL, &is_known(&route, &index.unwrap_or_default()).into());
    });
}

/// Fetches the list of lessons. A translation's list has the same ids, but may be missing from the offline copy.
async fn fetch_index() -> Option<Index> {
    data::index(&fetch_text("lessons/index.json").await.ok()?).ok()
}

/// Returns whether this version can open all that a fragment names. A wrong `false` only delays the opening.
fn is_known(route: &Route, index: &Index) -> bool {
    let knows_target = match &route.target {
        Target::Unknown => false,
        Target::Elsewhere
        | Target::Live
        | Target::LessonList
        | Target::DailyChallenge
        | Target::Figure2(_)
        | Target::Situation(_)
        | Target::Verify(_)
        | Target::Logs(_) => true,
        Target::Puzzle(number) => number.is_some(),
        Target::Rule(rule, _) => rule.is_some(),
        Target::Round(source) => !matches!(source, Source::Unknown(_)),
        Target::Scenario(id) => Scenario::find_by_id(id).is_some(),
        Target::Lesson { link, homework } => {
            is_listed(link, index) && homework.items.iter().all(|item| is_listed(&Link::of_item(item), index))
        }
        Target::Plan { plan, step } => {
            plan.is_ok() && step.as_ref().is_none_or(|link| is_listed(link, index))
        }
        Target::OwnLesson { files, .. } => files.is_ok(),
        Target::Lecture(parcel) => parcel.is_ok(),
        Target::Script { text, .. } => Script::parse(text).is_ok(),
        Target::Run(run) => {
            run.as_ref().is_ok_and(|link| link.run.open.origin.core_version <= Origin::current().core_version)
        }
    };
    knows_target && route.unknown_lock.is_none()
}

/// Returns whether the course has the challenge, or the lesson and its step.
fn is_listed(link: &Link, index: &Index) -> bool {
    if let Some(id) = link.to_challenge() {
        return index.challenges.iter().any(|challenge| challenge.id == id);
    }
    let lesson = index.lessons.iter().find(|lesson| lesson.id == link.file);
    lesson.is_some_and(|lesson| link.step.as_ref().is_none_or(|step| lesson.steps.contains(step)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::link::Link as RunLink;
    use crate::ui::state::features::lessons::data::IndexEntry;

    #[test]
    fn every_kind_of_address_is_known_unless_it_names_something_new() {
        let entry =
            |id: &str| IndexEntry { id: id.into(), steps: vec!["old".into()], ..IndexEntry::default() };
        let index = Index { lessons: vec![entry("a")], challenges: vec![entry("b")], ..Index::default() };
        let run = RunLink::default().encode();
        let mut later = RunLink::default();
        later.run.open.origin.core_version += 1;
        for (known, new) in [
            ("", "#quiz=1"),
            ("#lessons&locks=hints", "#lessons-2"),
            ("#lessons&locks=hints.", "#lessons&locks=clock"),
            ("#verify=abc", "#daily=2"),
            ("#lesson=a", "#lesson=new"),
            ("#lesson=a&step=old", "#lesson=a&step=new"),
            ("#challenge=b", "#challenge=a"),
            ("#homework=b", "#homework=b,new"),
            ("#homework=b,lesson:a", "#homework=b,lesson:b"),
            ("#scenario=crash", "#scenario=new"),
            ("#plan=45", "#plan=60"),
            ("#plan=45&lesson=a&step=old", "#plan=45&lesson=a&step=new"),
            ("#decide=voting", "#decide=snapshots"),
            ("#puzzle=7", "#puzzle=hard-7"),
            ("#script=run%201s", "#script=teleport%20S1"),
            ("#logs=1,2/1", "#own-lesson=AgAA"),
            (&run, "#run=DwAA"),
            (&run, &later.encode()),
        ] {
            assert!(is_known(&Route::parse(known), &index), "{known}");
            assert!(!is_known(&Route::parse(new), &index), "{new}");
        }
    }
}
