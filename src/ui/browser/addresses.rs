//! Says whether this version of the page knows an address. If it doesn't, `public/addresses.js` looks for a newer version
//! before the app opens that address.

use gloo_events::EventListener;
use js_sys::{Function, Reflect};
use percent_encoding::percent_decode_str;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::Event;

use crate::examples::scenarios::Scenario;
use crate::foreign::SERVED_LOG_PREFIX;
use crate::lesson::parcel;
use crate::recording::Origin;
use crate::recording::link::{Link as RunLink, has_link};
use crate::script::Script;
use crate::ui::browser::fetching::fetch_text;
use crate::ui::browser::{document, on_window, window};
use crate::ui::state::activities::lesson::opening::LESSONS_FRAGMENT;
use crate::ui::state::activities::lesson::update::LessonMsg;
use crate::ui::state::activities::live;
use crate::ui::state::model::decide::Source;
use crate::ui::state::model::lesson::data::{self, Index};
use crate::ui::state::model::lesson::link::{Link, read_homework};
use crate::ui::state::model::plan::Plan;
use crate::ui::state::model::puzzles::{LOGS_FRAGMENT, PUZZLE_FRAGMENT};
use crate::ui::state::tools::runs::playlist_link;
use crate::ui::state::tools::scenario;

/// The fragments that this version opens, whatever follows their names.
const PLAIN_FRAGMENTS: [&str; 6] = ["", "#play", "#marks", LESSONS_FRAGMENT, LOGS_FRAGMENT, live::FRAGMENT];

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
#[inline(never)] // Keeps it out of the code that a first visit loads.
fn answer(event: &Event) {
    let field = |name: &str| Reflect::get(&Reflect::get(event, &"detail".into()).ok()?, &name.into()).ok();
    let Some(fragment) = field("fragment").and_then(|it| it.as_string()) else { return };
    let Some(answer) = field("answer").and_then(|it| it.dyn_into::<Function>().ok()) else { return };
    event.prevent_default();
    spawn_local(async move {
        let index = if Link::read(&fragment).is_some() { fetch_index().await } else { None };
        // It resolves a promise, which can't fail.
        let _ = answer.call1(&JsValue::NULL, &is_known(&fragment, &index.unwrap_or_default()).into());
    });
}

/// Fetches the list of lessons. A translation's list has the same ids, but may be missing from the offline copy.
async fn fetch_index() -> Option<Index> {
    data::index(&fetch_text("lessons/index.json").await.ok()?).ok()
}

/// Returns whether this version can open all that a fragment names. A wrong `false` only delays the opening.
fn is_known(fragment: &str, index: &Index) -> bool {
    let first = fragment.split('&').next().unwrap_or_default();
    let (name, value) = first.split_once('=').unwrap_or((first, ""));
    if PLAIN_FRAGMENTS.contains(&name)
        || fragment.starts_with(SERVED_LOG_PREFIX)
        || LessonMsg::from_fragment(fragment).is_some()
    {
        return true;
    }
    if let Some(source) = Source::read(fragment) {
        return !matches!(source, Source::Unknown(_));
    }
    if name == PUZZLE_FRAGMENT {
        return value.is_empty() || value.parse::<u32>().is_ok();
    }
    if name == "#script" {
        return Script::parse(&percent_decode_str(value).decode_utf8_lossy()).is_ok();
    }
    if let Some(files) = parcel::decode(fragment) {
        return files.is_ok();
    }
    if let Some(runs) = playlist_link::decode(fragment) {
        return runs.is_ok();
    }
    if let Some(id) = scenario::id_from_fragment(fragment) {
        return Scenario::find_by_id(id).is_some();
    }
    match (Plan::read(fragment), Link::read(fragment)) {
        (Some(Err(_)), _) => false,
        (Some(Ok(_)), None) => true,
        (_, Some(link)) => {
            is_listed(&link, index)
                && read_homework(fragment).iter().all(|id| is_listed(&Link::challenge(id), index))
        }
        (None, None) => {
            let is_playable = |origin: Origin| origin.core_version <= Origin::current().core_version;
            has_link(fragment) && RunLink::decode_with_origin(fragment).is_ok_and(|(_, it)| is_playable(it))
        }
    }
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
    use crate::ui::state::model::lesson::data::IndexEntry;

    #[test]
    fn every_kind_of_address_is_known_unless_it_names_something_new() {
        let entry =
            |id: &str| IndexEntry { id: id.into(), steps: vec!["old".into()], ..IndexEntry::default() };
        let index = Index { lessons: vec![entry("a")], challenges: vec![entry("b")] };
        let run = RunLink::default().encode();
        let later = Origin { core_version: Origin::current().core_version + 1, ..Origin::current() };
        for (known, new) in [
            ("", "#quiz=1"),
            ("#lessons&locks=hints", "#lessons-2"),
            ("#verify=abc", "#daily=2"),
            ("#lesson=a", "#lesson=new"),
            ("#lesson=a&step=old", "#lesson=a&step=new"),
            ("#challenge=b", "#challenge=a"),
            ("#homework=b", "#homework=b,new"),
            ("#scenario=crash", "#scenario=new"),
            ("#plan=45", "#plan=60"),
            ("#plan=45&lesson=a&step=old", "#plan=45&lesson=a&step=new"),
            ("#decide=voting", "#decide=snapshots"),
            ("#puzzle=7", "#puzzle=hard-7"),
            ("#script=run%201s", "#script=teleport%20S1"),
            ("#logs=1,2/1", "#own-lesson=AgAA"),
            (&run, "#run=DwAA"),
            (&run, &RunLink::default().encode_with(&later)),
        ] {
            assert!(is_known(known, &index), "{known}");
            assert!(!is_known(new, &index), "{new}");
        }
    }
}
