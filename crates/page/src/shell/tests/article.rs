//! A script in the address, and the requests of an article that embeds the page.

use super::assignment::notice;
use super::*;
use crate::features::article::state::ArticleMsg;
use crate::model::action::Action;
use crate::model::input::Input;
use crate::page_fixture;

fn embedded(fragment: &str) -> Model {
    page_fixture::in_new_tab(StartupInput {
        embedded: true,
        fragment: fragment.into(),
        ..StartupInput::default()
    })
}

fn script(text: &str) -> Model {
    embedded(&format!("#script={}", text.replace('%', "%25").replace('\n', "%0A").replace(' ', "%20")))
}

/// Runs lines for the article, and returns the reply.
fn request(model: &mut Model, lines: &str) -> String {
    model.surface.article.take_messages();
    update(model, Input::Article(ArticleMsg::Run(7, lines.into())));
    model.surface.article.take_messages().remove(0)
}

#[test]
fn a_script_plays_from_its_beginning_and_reports_its_leader_and_answers() {
    let mut model = script("cluster 3\n  at 1s SET x 1");
    assert_eq!(
        (model.run().timeline.now(), model.run().timeline.frame().cluster.machines.len(), notice(&model)),
        (Time(0), 3, "")
    );
    watch(&mut model, 15);
    let expected = [
        r#"{"detail":{"leader":"S1","term":1},"raftarium":"leader"}"#,
        r#"{"detail":{"client":"c1","command":"SET x 1","reply":"OK"},"raftarium":"answer"}"#,
    ];
    assert_eq!(model.surface.article.take_messages(), expected);
}

#[test]
fn a_script_is_slowed_down_by_its_length_unless_the_link_says_how() {
    let slowdown = |fragment: &str| embedded(fragment).run().timeline.playback().slowdown();
    let fragments =
        ["#script=cluster%205", "#script=run%20400ms", "#script=run%205s", "#script=run%205s&slowed=300"];
    assert_eq!(fragments.map(slowdown), [100, 30, 10, 300]);
}

#[test]
fn a_faulty_script_names_its_line() {
    assert_eq!(
        notice(&script("cluster 3\nkil S1")),
        "Line 2 of the script: unknown statement kil; did you mean kill?"
    );
    assert!(notice(&script("cluster 3 at")).ends_with("at. For example: `cluster 5`"));
    let failing = script("cluster 3\nrun 1s\nexpect S2 state=crashed");
    assert!(notice(&failing).starts_with("Line 3 of the script: "), "{}", notice(&failing));
    assert_eq!(failing.run().timeline.frame().cluster.machines.len(), 3, "it plays all the same");
}

#[test]
#[ignore = "plays 400,000 events; `cargo xtask long-runs` runs it"]
fn a_script_that_is_too_long_or_too_much_work_is_refused() {
    assert!(notice(&script(&"# comment\n".repeat(7_000))).contains("longer than 64 KiB"));
    for endless in ["run 3600s", "at 3600s kill S1", "step 999999"] {
        let model = script(&format!("cluster 3\n{endless}"));
        assert_eq!(notice(&model), "By line 2, the script takes more than 100000 events. Shorten it.");
    }
    let many = script(&"run 300s\n".repeat(500));
    assert!(notice(&many).starts_with("By line 4,"), "{}", notice(&many));
    assert_eq!(
        notice(&script(&"run until leader within 300s\n".repeat(500))),
        "",
        "only what happens counts"
    );
}

#[test]
fn the_clicker_goes_on_to_the_article_when_no_note_is_left() {
    let mut model = script("run 1s\nnote \"a\"\nrun 1s\nnote \"b\"\nrun 1s");
    model.run_mut().timeline.playback_mut().reduced_motion = true;
    let mut passed_on = |msg: Action| {
        model.surface.article.take_messages();
        update(&mut model, msg);
        model
            .surface
            .article
            .take_messages()
            .iter()
            .find_map(|it| Some(it.split_once(r#""key":""#)?.1.split('"').next()?.to_owned()))
    };
    let [onward, back] = [Direction::Onward, Direction::Back].map(Action::GoToStop);
    let keys =
        [onward.clone(), onward.clone(), onward, back.clone(), back, Action::Escape].map(&mut passed_on);
    let expected = [None, None, Some("PageDown"), None, Some("PageUp"), Some("Escape")];
    assert_eq!(keys.each_ref().map(Option::as_deref), expected);
}

#[test]
fn an_article_runs_statements_and_hears_why_one_is_refused() {
    let mut model = script("cluster 3\nat 1s SET x 1");
    let reply = |error: &str| format!(r#"{{"detail":{{"error":{error},"id":7}},"raftarium":"done"}}"#);
    assert_eq!(request(&mut model, "kill S2\nkill S3"), reply("null"));
    assert_eq!(notice(&model), "", "nobody went back in time");
    for refused in ["kill S2", "kill S9", "pause"] {
        assert!(request(&mut model, refused).contains(r#""error":""#), "{refused}");
    }
    assert_eq!(statements(&model), ["kill S2", "kill S3"]);
    for (msg, is_playing) in
        [(ArticleMsg::Pause, false), (ArticleMsg::Pause, false), (ArticleMsg::Play, true)]
    {
        update(&mut model, Input::Article(msg));
        assert_eq!(model.run().timeline.playback().playing, is_playing);
    }
}

#[test]
fn an_article_cannot_reach_real_servers() {
    let mut model = embedded("#live");
    request(&mut model, "kill S1");
    assert!(model.services.live.is_none());
    assert!(!model.effects.iter().any(|effect| matches!(effect, Effect::Order(_))));
}
