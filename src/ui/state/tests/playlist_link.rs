//! Tests that a playlist travels in one link or file, overwrites nothing, and is refused whole if it is damaged.

use super::story::demo;
use super::*;
use crate::ui::state::model::layout::Shelf;
use crate::ui::state::model::playlist::{NamedRun, PlaylistMsg};
use crate::ui::state::model::stage::StageMsg;
use crate::ui::state::tools::runs::RunsMsg;
use crate::ui::state::tools::runs::playlist_link::{decode, encode};

fn named(name: &str, text: &str) -> NamedRun {
    NamedRun { name: name.into(), text: text.into() }
}

fn two_runs() -> Vec<NamedRun> {
    vec![named("Zwei <b>“ü”", &demo()), named("Run 1", &demo().replace("kill S1", "kill S2"))]
}

#[test]
fn a_link_and_a_file_offer_the_runs_with_their_names_in_their_order() {
    let link = encode(&two_runs()).unwrap();
    let (start, end) = link.split_at(60);
    let mailed = format!("Here it is:\r\n> https://example.org/{start}\r\n> {end}\r\n\r\n-- Me");
    for msg in
        [Msg::Linked(link), Msg::Runs(RunsMsg::Opened { name: "Playlist.txt".into(), text: Ok(mailed) })]
    {
        let mut model = new_model();
        update(&mut model, msg);
        assert_eq!((&model.playlist.received, model.screen.shelf()), (&two_runs(), Some(Shelf::Runs)));
        assert!(model.playlist.names.is_empty() && statements(&model).is_empty());
    }
}

#[test]
fn a_playlist_of_the_first_format_opens() {
    let runs = decode(include_str!("../../../../tests/specimens/playlist-1.txt")).unwrap().unwrap();
    let read = |run: &NamedRun| (run.name.clone(), saved_run::read(&run.text).unwrap().recording.acts.len());
    assert_eq!(runs.iter().map(read).collect::<Vec<_>>(), [("Élection".into(), 1), ("A write".into(), 2)]);
}

#[test]
fn a_damaged_or_oversized_playlist_is_refused_with_its_cause() {
    let link = encode(&two_runs()).unwrap();
    let cut_run = encode(&[named("Fine", &demo()), named("Cut", &demo()[..200])]).unwrap();
    let format =
        crate::recording::link::packed::Format { mark: "#playlist=", version: 1, max_bytes: usize::MAX / 2 };
    for (text, cause) in [
        (link[..link.len() - 9].to_string(), "cut short"),
        ("#playlist=".into(), "cut short"),
        (format.pack("{}").unwrap(), "altered"),
        (link.replacen("=A", "=B", 1), "newer version"),
        (cut_run, "“Cut”"),
        (format.pack(&" ".repeat((1 << 20) + 1)).unwrap(), "too large"),
        (format.pack(&serde_json::json!(vec![["a", ""]; 51]).to_string()).unwrap(), "at most 50 runs"),
    ] {
        let mut model = new_model();
        update(&mut model, Msg::Linked(text));
        let notice = model.notice.map(|notice| notice.text).unwrap_or_default();
        assert!(notice.contains(cause), "{cause}: {notice}");
        assert_eq!((model.playlist.received, model.screen.dialog), (vec![], None));
    }
}

#[test]
fn a_caption_that_mentions_a_playlist_does_not_make_its_run_one() {
    let text = demo().replace("\"one\"", "\"see #playlist=AQ\"");
    let mut model = new_model();
    update(&mut model, Msg::Runs(RunsMsg::Opened { name: "Demo".into(), text: Ok(text) }));
    assert_eq!(statements(&model).len(), 4);
}

#[test]
fn kept_runs_follow_ones_own_and_the_first_of_them_is_presented() {
    let mut model = new_model();
    let send = |model: &mut Model, msg| update(model, Msg::Stage(StageMsg::Playlist(msg)));
    send(&mut model, PlaylistMsg::Add("Mine".into()));
    send(&mut model, PlaylistMsg::Kept { names: vec!["Run 1".into(), "B".into()], presents: true });
    assert_eq!(model.playlist.names, ["Mine", "Run 1", "B"]);
    assert!(model.screen.present && model.errands.contains(&SideEffect::FetchRun("Run 1".into())));
}
