//! The repairs that *Why?* offers. Each forecast is compared with what the visitor's own run does after the press.

use super::commands::{copy, paused_cluster};
use super::*;
use crate::base::selection::Selection;
use crate::facts::prospects::Doubt;
use crate::facts::{self, Reply};
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::commands::transcript::state::Answer;
use crate::features::guide::short_answer::{ShortAnswer, propose_repairs};
use crate::features::lessons::link::Link;
use crate::features::search;
use crate::features::stage::menu;
use crate::model::action::ToolAction;
use crate::model::layout::Section;
use crate::sim::settings::Setting;
use crate::sim::statement::Ends;
use crate::story::Diagnosis;
use crate::story::advice::Repair;
use crate::words;

pub(super) fn run_lines(model: &mut Model, lines: &str) {
    for line in lines.split("; ") {
        assert!(run_command_line(model, line), "{line}");
    }
}

/// Returns a paused cluster that S1 has led for a while, after these lines.
pub(super) fn after(servers: u16, lines: &str) -> Model {
    let mut model = paused_cluster(servers, true);
    run_lines(&mut model, &format!("run 440ms; {lines}"));
    model
}

pub(super) fn diagnose(model: &Model) -> Diagnosis {
    ShortAnswer::of(&model.run_page(), &[]).diagnosis.expect("something is explained")
}

fn list_repairs(model: &Model) -> Vec<Repair> {
    let diagnosis = ShortAnswer::of(&model.run_page(), &[]).diagnosis;
    diagnosis.map_or_else(Vec::new, |it| {
        propose_repairs(&model.run_page(), &it).try_on(&model.run().timeline.frame().cluster)
    })
}

/// Returns the statements of each button.
pub(super) fn list_buttons(model: &Model) -> Vec<String> {
    let print =
        |repair: Repair| Vec::from_iter(repair.statements.iter().map(Statement::to_string)).join("; ");
    list_repairs(model).into_iter().map(print).filter(|button| !button.is_empty()).collect()
}

fn is_answered(model: &Model, client: u32) -> bool {
    matches!(
        Reply::of(model.run().timeline.frame().cluster.clients[&ClientId(client)].latest().unwrap()),
        Reply::Answered(..)
    )
}

#[test]
fn every_forecast_comes_true_for_pairs_of_faults() {
    let faults = [
        "kill S2; kill S3",
        "partition S1 | S2 | S3 S4",
        "cut S1 - S4",
        "set loss=100%",
        "disk S1 full",
        "pause S4",
        "set heartbeat=400ms",
        "hold AppendEntries",
    ];
    let find_leader = |model: &Model| {
        let cluster = &model.run().timeline.frame().cluster;
        facts::running_server(cluster, cluster.leader()?).map(|server| (server.id, server.current_term))
    };
    let mut counts = [0; 3];
    for (nth, first) in faults.iter().enumerate() {
        for second in &faults[nth + 1..] {
            let model = after(4, &format!("{first}; {second}; c1: SET a 1; run 1s"));
            for Repair { statements, remark, .. } in list_repairs(&model) {
                let context = format!("{first}; {second}: {statements:?} {remark}");
                let mut later = copy(&model);
                update(&mut later, Command::Remedy(statements));
                run_lines(&mut later, "run 600ms");
                let has_stayed = find_leader(&model).is_some() && find_leader(&later) == find_leader(&model);
                run_lines(&mut later, "c7: SET b 1; run 8s");
                let saves = is_answered(&later, 7);
                let claims = [
                    ("stays the leader", saves && has_stayed),
                    ("new election", saves && (find_leader(&later) != find_leader(&model))),
                    ("alone wasn't enough", saves),
                ];
                for (count, (words, is_true)) in counts.iter_mut().zip(claims) {
                    assert!(is_true || !remark.contains(words), "{context}");
                    *count += usize::from(remark.contains(words));
                }
            }
        }
    }
    assert!(counts.iter().all(|count| *count > 0), "{counts:?}");
}

#[test]
fn a_client_that_is_cut_off_from_the_leader_gets_its_link_back() {
    for time in ["10ms", "510ms", "2s"] {
        let mut model = after(3, &format!("cut c1 - S1; c1: SET a 1; run {time}"));
        assert!(diagnose(&model).reason.consequence.ends_with("followers only send c1 back to S1."));
        assert_eq!(list_buttons(&model), ["heal c1 - S1"]);
        run_lines(&mut model, "heal c1 - S1; run 1s");
        assert!(is_answered(&model, 1));
    }
}

#[test]
fn a_repair_that_fails_its_trial_has_no_button() {
    assert_eq!(list_buttons(&after(3, "kill S1; c1: SET a 1; run 20ms")), ["timeout c1"]);
    let model = after(3, "cut c1 - S2; cut c1 - S3; kill S1; c1: SET a 1; run 20ms");
    assert!(list_buttons(&model).is_empty());
    assert!(list_repairs(&model)[0].remark.contains("`timeout c1` didn't help"));
}

#[test]
fn a_returning_server_with_a_higher_term_means_an_election_without_a_named_winner() {
    let repair = &list_repairs(&after(5, "partition S1 | S2 | S3 S4 S5; run 3s; SET b 1; run 1s"))[0];
    assert_eq!(repair.text, "Heal the network.");
    assert!(repair.remark.contains("a new election") && !repair.remark.contains('S'), "{repair:?}");
}

#[test]
fn a_trial_that_reaches_its_limit_promises_nothing() {
    let repair = &list_repairs(&after(3, "set heartbeat=1ms election-timeout=5..10s; kill S2; kill S3"))[0];
    assert!(repair.remark.ends_with("so nothing is promised."), "{repair:?}");
}

#[test]
fn the_advice_for_lossy_links_has_the_statements_of_its_button() {
    let model = after(3, "link S1 - S2 loss=70%; link S1 - S3 loss=70%; link S2 -> S3 loss=70%; run 5s");
    assert_eq!(list_buttons(&model), ["link S1 - S2 loss=0%; link S1 - S3 loss=0%; link S2 -> S3 loss=0%"]);
    let repair = &list_repairs(&model)[0];
    assert!(repair.statements.iter().all(|it| repair.text.contains(&format!("`{it}`"))), "{repair:?}");
}

#[test]
fn elections_from_before_a_change_of_settings_are_no_evidence() {
    let mut model = after(3, "set latency=200..600ms loss=30%; run 5s");
    let repair = list_repairs(&model).remove(0);
    assert!(repair.remark.ends_with("What remains: Messages are being lost."), "{repair:?}");
    run_lines(&mut model, &format!("{}; run 20s", repair.statements[0]));
    let reason = diagnose(&model).reason;
    assert_eq!(reason.cause, "Messages are being lost.");
    assert!(reason.consequence.starts_with("The leader lasts"), "{reason:?}");
    assert_eq!(ShortAnswer::of(&model.run_page(), &[]).action[0], "You changed 2 settings.");
}

#[test]
fn a_wiped_majority_needs_a_new_cluster() {
    let model = after(5, "kill S3; kill S4; kill S5; wipe S3; wipe S4; wipe S5; run 1s");
    assert!(list_repairs(&model)[0].text.starts_with("Only a new cluster helps"));
}

#[test]
fn wiped_disks_are_part_of_the_problem_and_no_advice() {
    let model = after(5, "kill S4 S5; remove S4; run 1s; kill S2; wipe S2; wipe S5; run 500ms");
    assert!(diagnose(&model).reason.consequence.contains("S2 and S5 lost their disks"));
    assert_eq!(list_repairs(&model)[0].text, "Change the voters with `remove S2`.");
}

#[test]
fn health_settings_and_why_agree_on_timing() {
    for (lines, is_sound) in [
        ("set heartbeat=100ms latency=60ms", true),
        ("set heartbeat=100ms latency=10..60ms", false),
        ("set heartbeat=147ms", false),
        ("set fsync=70ms", false),
        ("set election-timeout=300..310ms", false),
        ("clock S2 400%", false),
    ] {
        let mut model = after(3, lines);
        let cluster = &model.run().timeline.frame().cluster;
        let warning = words::concerns(cluster).into_iter().find(|concern| concern.grave);
        assert_eq!(
            [Doubt::of(cluster).is_none(), warning.is_none(), list_buttons(&model).is_empty()],
            [is_sound; 3],
            "{lines}"
        );
        if let Some(warning) = warning {
            assert_eq!(diagnose(&model).reason.cause, warning.text);
            let repair = list_buttons(&model).remove(0);
            run_lines(&mut model, &repair);
        }
        assert_eq!(Doubt::of(&model.run().timeline.frame().cluster), None, "{lines}");
    }
}

#[test]
fn a_challenge_gets_no_repair_that_it_forbids() {
    let mut model = lesson::open(Link::challenge("break-the-restriction"));
    let solution = model.open_lesson().task().unwrap().solution.clone();
    solution.lines().for_each(|line| _ = run_command_line(&mut model, line));
    watch(&mut model, 30);
    assert!(matches!(diagnose(&model).reason.remedy[..], [Statement::Mend(_)]));
    assert!(list_buttons(&model).is_empty());
}

#[test]
fn a_challenge_waits_while_its_settings_are_chosen() {
    let mut model = lesson::open(Link::challenge("keep-the-leader"));
    watch(&mut model, 30);
    let start = model.run().timeline.now();
    update(&mut model, ToolAction::OpenSection(Section::AllSettings));
    update(&mut model, Command::Pressed(Statement::Set(vec![Setting::Checkquorum(true)])));
    watch(&mut model, 2);
    assert!(model.run().timeline.frame().cluster.settings.server.checkquorum);
    assert_eq!(model.run().timeline.now(), start);
}

#[test]
fn no_leader_is_promised_while_a_change_waits_for_the_repair() {
    let mut model = after(5, "kill S3 S4 S5; run 200ms");
    assert!(list_repairs(&model)[0].remark.contains("S1 stays"));
    super::stage::enter(&mut model, "remove S1");
    let remark = list_repairs(&model).remove(0).remark;
    assert!(remark.ends_with("writes get through."), "{remark}");
}

/// Returns the answer under the field to the newest command.
fn newest_answer(model: &Model) -> Answer {
    answers::latest(&model.run_page()).remove(0)
}

#[test]
fn a_followers_menu_sends_it_a_write_and_the_answer_names_the_leader() {
    let mut model = after(3, "run 10ms");
    let find_write = |model: &Model, id| {
        let menu = menu::of_part(&model.run().timeline.frame().cluster, Selection::Server(ServerId(id)))?;
        menu.items.into_iter().find(|item| item.label == "Send it a write")
    };
    assert_eq!(find_write(&model, 1), None);
    let write = find_write(&model, 2).unwrap();
    update(&mut model, write.action);
    run_lines(&mut model, "run 100ms");
    assert_eq!(newest_answer(&model).detail, "S2 doesn't lead, and says that S1 does.");
    for query in ["write to a follower", "redirect"] {
        assert!(
            search::best_match(&model.page(), query).is_some_and(|it| it.starts_with("Write to S")),
            "{query}"
        );
    }
}

#[test]
fn a_read_that_a_cut_off_leader_cannot_confirm_offers_the_read_without_the_check() {
    for wait in ["50ms", "2s"] {
        let split = "SET x 1; run 100ms; partition S1 | S2 S3; run 1s; c1: SET x 2 @S1; run 30ms";
        let mut model = after(3, &format!("{split}; c2: GET x @S1"));
        assert_eq!(newest_answer(&model).obstacle, "The request hasn't reached S1 yet.");
        run_lines(&mut model, "run 30ms");
        assert_eq!(newest_answer(&model).obstacle, "S1 hears from too few servers.");
        run_lines(&mut model, &format!("run {wait}"));
        let (label, read) = newest_answer(&model).offer.unwrap();
        assert_eq!(label, "Read without asking the others");
        update(&mut model, read);
        run_lines(&mut model, "run 50ms");
        assert_eq!(newest_answer(&model).result, "1");
    }
    assert_eq!(newest_answer(&after(3, "c2: GET x @S1; run 16ms")).offer, None);
}

#[test]
fn the_menu_of_a_link_explains_the_vote_that_was_refused_on_it() {
    let model =
        after(3, "set timers=off; partition S1 S2 | S3; SET x 1; run 100ms; heal; timeout S3; run 50ms");
    let explain = |one, other| {
        let ends = Ends { from: ServerId(one).into(), to: ServerId(other).into(), both: true };
        menu::explain_refused_votes(&model.run_page(), ends)
    };
    assert!(explain(1, 3).is_some_and(|it| it.contains("log was too short")));
    assert_eq!(explain(1, 2), None);
}

#[test]
fn a_read_is_explained_by_the_path_that_it_takes() {
    for (lines, text) in [
        ("GET x", "card.read.text"),
        ("TTL x", "card.read.time.text"),
        ("TTL x; run 100ms", "card.read.time.text"),
        ("TTL x @S2 local", "card.read.other.text"),
    ] {
        let model = after(3, lines);
        let card = crate::features::guide::advise(&model.run_page()).and_then(|(_, card)| card);
        assert_eq!(card.unwrap().text.name, text, "{lines}");
    }
}

#[test]
fn a_leader_that_needs_no_majority_gets_the_write_and_is_not_called_stuck() {
    let mut model = after(5, "break majority-commits; partition S1 S2 | S3 S4 S5");
    let cluster = &model.run().timeline.frame().cluster;
    let explanation = crate::why::why(
        cluster,
        model.run().timeline.player().events(),
        crate::why::Subject::Role(ServerId(1)),
    )
    .unwrap()
    .explanation;
    assert!(explanation.unwrap().consequence.starts_with("With a rule off, S1 confirms writes"));
    super::stage::enter(&mut model, "SET x 1");
    assert_eq!(newest_answer(&model).server, Some(ServerId(1)));
}

#[test]
fn a_saved_write_that_another_leader_has_overwritten_is_called_lost() {
    let mut model = after(5, "break majority-commits; partition S1 S2 | S3 S4 S5; timeout S3; run 200ms");
    super::terminal::enter_all(&mut model, &["SET x 1 @S1", "run 300ms", "heal", "run 1s"]);
    let items = &model.run().commands.transcript().items;
    let answer = items.iter().filter_map(|it| it.answer()).find(|it| it.command.contains("SET x 1"));
    assert_eq!(answer.unwrap().result, "Saved, and then lost.");
}

#[test]
fn a_clock_that_stops_at_zero_says_so() {
    let detail = |jump| newest_answer(&after(3, &format!("at 2s; clock S1 {jump}"))).detail;
    assert_eq!(detail("-60s"), "But a clock can't go below zero, so it is only 2 s behind.");
    assert_eq!(detail("-1s"), "");
}

#[test]
fn a_restart_is_spelled_out_only_where_a_crash_is_allowed() {
    let challenge = lesson::open(Link::challenge("keep-the-leader"));
    for (mut model, is_offered) in [(after(3, "run 10ms"), true), (challenge, false)] {
        super::stage::enter(&mut model, "restart S2");
        let offer = model.run().commands.mistake().and_then(|mistake| mistake.offer.as_deref());
        assert_eq!(offer == Some("kill S2; start S2"), is_offered, "{offer:?}");
    }
}
