//! Tests that a link or file of the first format opens, and that a lecture is refused whole if it is damaged.

use super::story::demo;
use super::*;
use crate::features::lecture::link::decode;
use crate::features::lecture::state::NamedRun;
use crate::model::action::OpenAction;
use crate::model::layout::LibraryTab;
use crate::model::msg::Msg;
use crate::recording::link::packed::Format;

fn named(name: &str, text: &str) -> NamedRun {
    NamedRun { name: name.into(), text: text.into() }
}

fn pack(version: u8, document: &str) -> String {
    Format { mark: "#playlist=", version, max_bytes: usize::MAX / 2 }.pack(document).unwrap()
}

pub(super) fn pack_first_format(runs: &[NamedRun]) -> String {
    pack(1, &serde_json::json!(Vec::from_iter(runs.iter().map(|run| [&run.name, &run.text]))).to_string())
}

fn pack_items(items: &[&str]) -> String {
    pack(2, &serde_json::json!({ "items": items, "runs": [], "paper_words": false }).to_string())
}

fn two_runs() -> Vec<NamedRun> {
    vec![named("Zwei <b>“ü”", &demo()), named("Run 1", &demo().replace("kill S1", "kill S2"))]
}

#[test]
fn a_link_and_a_file_offer_the_runs_with_their_names_in_their_order() {
    let link = pack_first_format(&two_runs());
    let (start, end) = link.split_at(60);
    let mailed = format!("Here it is:\r\n> https://example.org/{start}\r\n> {end}\r\n\r\n-- Me");
    for msg in [Msg::linked(link), OpenAction::Text { name: "Playlist.txt".into(), text: Ok(mailed) }.into()]
    {
        let mut model = new_model();
        update(&mut model, msg);
        assert_eq!(
            (&model.place.lecture.received().unwrap().runs, model.place.screen.library_tab()),
            (&two_runs(), Some(LibraryTab::Runs))
        );
        assert!(model.visitor.lecture.items().is_empty() && statements(&model).is_empty());
    }
}

#[test]
fn a_playlist_of_the_first_format_opens() {
    let runs = decode(include_str!("../../../../../tests/specimens/playlist-1.txt")).unwrap().unwrap().runs;
    let read =
        |run: &NamedRun| (run.name.clone(), saved_run::read(&run.text).unwrap().open.recording.acts.len());
    assert_eq!(runs.iter().map(read).collect::<Vec<_>>(), [("Élection".into(), 1), ("A write".into(), 2)]);
}

#[test]
fn a_damaged_or_oversized_playlist_is_refused_with_its_cause() {
    let link = pack_first_format(&two_runs());
    let cut_run = pack_first_format(&[named("Fine", &demo()), named("Cut", &demo()[..200])]);
    for (text, cause) in [
        (link[..link.len() - 9].to_string(), "cut short"),
        ("#playlist=".into(), "cut short"),
        (pack(1, "{}"), "altered"),
        (link.replacen("=A", "=B", 1), "newer version"),
        (pack(3, "{}"), "newer version"),
        (pack(2, "{}"), "altered"),
        (pack(2, &" ".repeat((1 << 20) + 1)), "too large"),
        (pack_items(&[]), "altered"),
        (pack_items(&["A run that is not enclosed"]), "altered"),
        (pack_items(&["\t?"; 501]), "at most 500 items"),
        (cut_run, "“Cut”"),
        (pack(1, &" ".repeat((1 << 20) + 1)), "too large"),
        (pack(1, &serde_json::json!(vec![["a", ""]; 51]).to_string()), "at most 50 runs"),
    ] {
        let mut model = new_model();
        update(&mut model, Msg::linked(text));
        let notice = model.place.screen.notice.map(|notice| notice.text).unwrap_or_default();
        assert!(notice.contains(cause), "{cause}: {notice}");
        assert_eq!((model.place.lecture.received(), model.place.screen.dialog), (None, None));
    }
}

#[test]
fn a_caption_that_mentions_a_playlist_does_not_make_its_run_one() {
    let text = demo().replace("\"one\"", "\"see #playlist=AQ\"");
    let mut model = new_model();
    update(&mut model, OpenAction::Text { name: "Demo".into(), text: Ok(text) });
    assert_eq!(statements(&model).len(), 4);
}
