//! The stage's field, seat and menus, played as on the page.

use super::*;
use crate::facts::{is_member, seated_servers};
use crate::features::commands::action::{Command, FieldAction, QueueAction};
use crate::features::commands::console::edit::Edit;
use crate::features::commands::queue;
use crate::features::commands::state::Help;
use crate::features::commands::transcript::state::Answer;
use crate::features::commands::{answers, transcript};
use crate::features::share::state::ShareAction;
use crate::features::stage::{menu, network};
use crate::model::action::{Action, PageAction, TimeAction, ToolAction};
use crate::model::msg::Msg;
use crate::model::panes::Pane;
use crate::story::Action as Button;

/// Returns a playing model whose first leader, S1, has saved its first entry.
pub(super) fn settled() -> Model {
    let mut model = new_model();
    update(&mut model, Action::Escape);
    play_until(&mut model, |model| model.run().timeline.frame().cluster.highest_applied().0 > 0);
    model
}

pub(super) fn enter(model: &mut Model, line: &str) {
    update(model, Edit::Type(line.into()));
    update(model, Command::Submit);
}

/// Returns the answers as `SET x 1 → OK. Saved. [GET x]`.
pub(super) fn replies(model: &Model) -> Vec<String> {
    let print = |answer: Answer| {
        let offer = answer.offer.map_or_else(String::new, |(label, _)| format!("[{label}]"));
        let parts = [answer.command, "→".into(), answer.result, answer.detail, offer];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    };
    answers::under_field(&model.run_page()).into_iter().map(|(answer, _)| print(answer)).collect()
}

/// Plays until an answer reads like this, and returns the seconds on screen.
#[track_caller]
fn await_reply(model: &mut Model, expected: &str) -> f64 {
    for frame in 0..2_400 {
        if replies(model).iter().any(|reply| reply == expected) {
            return f64::from(frame) / 20.0;
        }
        update(model, Msg::Frame(50_000.0));
    }
    panic!("no {expected:?} in {:?} after {:?}", replies(model), statements(model));
}

pub(super) fn press_offer(model: &mut Model, label: &str) {
    model.with_run(|run, role, cx| transcript::sync(run, role, cx, false));
    let offers =
        model.run().commands.transcript().items.iter().rev().filter_map(|item| item.answer()?.offer.clone());
    let (_, msg) = { offers }.find(|(text, _)| text == label).expect(label);
    update(model, msg);
}

pub(super) fn press_menu(model: &mut Model, server: u16, label: &str) {
    update(model, Action::Select(Some(Selection::Server(ServerId(server)))));
    let item = menu::open(&model.run_page())
        .unwrap()
        .items
        .into_iter()
        .find(|item| item.label == label)
        .expect(label);
    update(model, item.action);
}

#[test]
fn a_write_whose_client_has_given_up_does_not_promise_an_answer() {
    let mut model = settled();
    (2..=5).for_each(|id| enter(&mut model, &format!("cut S{id} -> S1")));
    enter(&mut model, "SET x 1");
    await_reply(&mut model, "SET x 1 → The client stopped waiting. It may yet be saved.");
}

#[test]
fn each_type_is_written_and_offers_its_read() {
    let mut model = settled();
    for (write, answer, read, value) in [
        ("SET name Ada", "OK.", "GET name", "Ada"),
        ("HSET pet kind:cat age:3", "2 new fields: age, kind.", "HGETALL pet", "age: 3\nkind: cat"),
        ("SSET likes chess", "1 new member.", "SMEMBERS likes", "\"chess\""),
    ] {
        enter(&mut model, write);
        assert_eq!(replies(&model)[0], format!("{write} → No answer yet."));
        await_reply(&mut model, &format!("{write} → Its entry is saved. No answer yet."));
        await_reply(&mut model, &format!("{write} → {answer} Saved. [{read}]"));
        press_offer(&mut model, read);
        await_reply(&mut model, &format!("{read} → {value}"));
    }
    enter(&mut model, "GET nothing");
    await_reply(&mut model, "GET nothing → No such key.");
    assert_eq!((model.place.screen.tool(), model.page().shows_history()), (None, false));
}

#[test]
fn a_mistake_stays_in_the_field_until_its_offer_is_taken() {
    let mut model = settled();
    enter(&mut model, "HSET pet kind:cat");
    await_reply(&mut model, "HSET pet kind:cat → 1 new field: kind. Saved. [HGETALL pet]");
    for (line, offer) in [("GET pet", "HGETALL pet"), ("name = Sam Lee", "SET name \"Sam Lee\"")] {
        let before = statements(&model);
        enter(&mut model, line);
        assert_eq!((&*model.place.screen.field.input, statements(&model)), (line, before));
        assert_eq!(model.run().commands.mistake().unwrap().offer.as_deref(), Some(offer));
        update(&mut model, Command::Offered(offer.into()));
        assert_eq!((&*model.place.screen.field.input, model.run().commands.mistake()), ("", None));
        assert!(replies(&model)[0].starts_with(offer));
    }
}

#[test]
fn help_opens_on_the_stage_and_escape_closes_it() {
    let mut model = settled();
    enter(&mut model, "help");
    assert_eq!(model.run().commands.help(), Some(&Help::Overview));
    enter(&mut model, "help HSET");
    assert!(matches!(model.run().commands.help(), Some(Help::Topic(text)) if text.contains("HSET")));
    update(&mut model, Action::Escape);
    assert_eq!(model.run().commands.help(), None);
}

#[test]
fn an_answer_comes_in_about_five_seconds_after_the_old_leader_is_back() {
    let mut model = settled();
    enter(&mut model, "kill S1");
    play_until(&mut model, |model| queue::settled_leader(&model.run().timeline.frame().cluster).is_some());
    watch(&mut model, 10);
    enter(&mut model, "start S1");
    enter(&mut model, "SET y 2");
    let seconds = await_reply(&mut model, "SET y 2 → OK. Saved. [GET y]");
    assert!(seconds < 6.5, "{seconds}");
}

#[test]
fn a_command_waits_for_the_election_and_can_be_cancelled() {
    let mut model = settled();
    ["kill S1", "SET x 1", "SET y 2"].iter().for_each(|line| enter(&mut model, line));
    assert_eq!(replies(&model)[0], "SET y 2 → The page holds it until a server leads. [Cancel]");
    press_offer(&mut model, "Cancel");
    await_reply(&mut model, "SET x 1 → OK. Saved. [GET x]");
    assert_eq!(statements(&model).len(), 2);
}

#[test]
fn a_write_that_hangs_holds_up_no_other_and_is_never_repeated() {
    for (seconds_before_healing, remark) in [(0, ""), (40, " The client only timed out.")] {
        let mut model = settled();
        update(&mut model, Command::Button(Button::Split));
        while queue::other_target(&model.run().commands, &model.run().timeline.frame().cluster).is_none() {
            watch(&mut model, 1);
        }
        update(&mut model, QueueAction::Target(ServerId(1)));
        enter(&mut model, "SET x 2");
        let other =
            queue::other_target(&model.run().commands, &model.run().timeline.frame().cluster).unwrap();
        update(&mut model, QueueAction::Target(other));
        enter(&mut model, "SET x 3");
        await_reply(&mut model, "SET x 3 → OK. Saved. [GET x]");
        watch(&mut model, seconds_before_healing);
        assert_eq!(replies(&model)[1], "SET x 2 → No answer yet.");
        update(&mut model, Command::Button(Button::Heal));
        await_reply(&mut model, &format!("SET x 2 → Not saved. It never will be.{remark} [Send again]"));
        watch(&mut model, 20);
        enter(&mut model, "GET x");
        await_reply(&mut model, "GET x → 3");
        press_offer(&mut model, "Send again");
        model.with_run(|run, role, cx| transcript::sync(run, role, cx, false));
        let mut offers =
            model.run().commands.transcript().items.iter().filter_map(|it| it.answer()?.offer.as_ref());
        assert!(offers.all(|(label, _)| label != "Send again"), "a second press would write twice");
        await_reply(&mut model, "SET x 2 → OK. Saved. [GET x]");
        assert_eq!(replies(&model)[1], "GET x → 3", "the failure is no longer news");
    }
}

#[test]
fn presses_on_the_seat_wait_in_line_and_a_removed_server_is_switched_off() {
    let mut model = settled();
    update(&mut model, Command::AddServer);
    update(&mut model, Command::AddServer);
    press_menu(&mut model, 3, "Remove");
    assert_eq!(statements(&model), ["add S6"]);
    assert_eq!(
        replies(&model),
        ["remove S3", "add S7"]
            .map(|it| format!("{it} → The page holds it until the earlier change ends. [Cancel]"))
    );
    await_reply(&mut model, "remove S3 → Removed. It is off.");
    assert_eq!(replies(&model)[1], "add S7 → Joined, with a vote.");
    assert_eq!(statements(&model), ["add S6", "add S7", "remove S3", "kill S3"]);
    let voters =
        &queue::settled_leader(&model.run().timeline.frame().cluster).unwrap().configuration().voters;
    assert_eq!(voters.iter().map(|id| id.0).collect::<Vec<_>>(), [1, 2, 4, 5, 6, 7]);
}

#[test]
fn faster_writes_name_the_disks_that_stay_slow() {
    let mut model = settled();
    enter(&mut model, "set fsync=1ms");
    assert_eq!(replies(&model)[0], "set fsync=1ms → Done.");
    ["disk S2 300ms", "disk S4 300ms", "set fsync=0ms"].iter().for_each(|line| enter(&mut model, line));
    assert_eq!(replies(&model)[0], "set fsync=0ms → Done. But S2 and S4 keep their own disk speed.");
}

#[test]
fn the_servers_that_a_partition_does_not_name_form_one_side() {
    let mut model = settled();
    for (line, sides) in
        [("partition leader", "S1 | S2 S3 S4 S5"), ("partition S4 | S2", "S4 | S2 | S1 S3 S5")]
    {
        enter(&mut model, line);
        assert_eq!(statements(&model).last().unwrap(), &format!("partition {sides}"));
    }
}

#[test]
fn a_server_that_an_old_leader_has_missed_stays_a_member_and_its_menu_offers_a_vote() {
    let mut model = settled();
    let lines =
        ["partition S1 S2 | S3 S4 S5", "timeout S3", "run 100ms", "add S6 learner", "run 100ms", "kill S3"];
    lines.iter().for_each(|line| enter(&mut model, line));
    assert_eq!(model.run().timeline.frame().cluster.leader(), Some(ServerId(1)));
    assert!(is_member(&model.run().timeline.frame().cluster, ServerId(6)));
    ["heal", "run 2s"].iter().for_each(|line| enter(&mut model, line));
    update(&mut model, Action::Select(Some(Selection::Server(ServerId(6)))));
    assert!(
        menu::open(&model.run_page())
            .unwrap()
            .items
            .iter()
            .any(|item| item.label == "Promote" && item.is_main)
    );
}

#[test]
fn closing_a_messages_menu_ends_its_pause_unless_the_user_has_paused_or_acted() {
    for (is_paused, line, plays) in [(false, "", true), (true, "", false), (false, "kill S2", false)] {
        let mut model = settled();
        play_until(&mut model, |model| !model.run().timeline.frame().cluster.network.in_flight.is_empty());
        if is_paused {
            update(&mut model, TimeAction::PlayOrPause);
        }
        let message = *model.run().timeline.frame().cluster.network.in_flight.keys().next().unwrap();
        update(&mut model, Action::Select(Some(Selection::Message(message))));
        assert!(!model.run().timeline.playback().playing);
        if !line.is_empty() {
            enter(&mut model, line);
        }
        update(&mut model, Action::Select(None));
        assert_eq!(model.run().timeline.playback().playing, plays, "{is_paused}, {line}");
    }
}

#[test]
fn a_crashed_leader_is_not_called_switched_off() {
    let mut model = settled();
    enter(&mut model, "kill leader");
    assert_eq!(replies(&model)[0], "kill leader → Done.");
}

#[test]
fn a_removed_leader_is_switched_off_too() {
    let mut model = settled();
    enter(&mut model, "remove leader");
    await_reply(&mut model, "remove leader → Removed. It is off.");
    let seats =
        |model: &Model| Vec::from_iter(seated_servers(&model.run().timeline.frame().cluster).map(|id| id.0));
    assert_eq!(seats(&model), [2, 3, 4, 5]);
    press_menu(&mut model, 1, "Switch on");
    assert_eq!(seats(&model), [1, 2, 3, 4, 5]);
    enter(&mut model, "kill S1");
    assert_eq!(replies(&model)[0], "kill S1 → It is off.");
    enter(&mut model, "kill S2 S3 S4 S5");
    assert_eq!(
        seats(&model),
        [2, 3, 4, 5],
        "crashed members keep their seats, and nobody else gets one back"
    );
    update(&mut model, Command::Button(Button::Start));
    assert_eq!(seats(&model), [2, 3, 4, 5]);
}

#[test]
fn an_old_failure_gives_its_row_to_newer_answers() {
    let mut model = settled();
    ["SET order/1 paid", "kill leader", "run 2s"].iter().for_each(|line| enter(&mut model, line));
    assert_eq!(
        replies(&model)[1],
        "SET order/1 paid → Not saved. It never will be. The client only timed out. [Send again]"
    );
    ["GET a", "GET b", "run 100ms"].iter().for_each(|line| enter(&mut model, line));
    assert_eq!(replies(&model), ["GET b → No such key.", "GET a → No such key."]);
    enter(&mut model, "start S1");
    assert_eq!(replies(&model)[1], "GET b → No such key.", "it doesn't come back");
}

#[test]
fn a_further_split_heals_nothing() {
    let mut model = settled();
    let split_off = |model: &Model, chosen: &[u16]| {
        let chosen: Vec<ServerId> = chosen.iter().copied().map(ServerId).collect();
        network::split(
            &model.run().timeline.frame().cluster,
            &network::separable_servers(&model.run_page()),
            &chosen,
        )
    };
    for chosen in [&[1][..], &[2, 3], &[3, 4]] {
        let press = split_off(&model, chosen).unwrap();
        update(&mut model, press);
    }
    let expected = ["S1 | S2 S3 S4 S5", "S2 S3 | S1 | S4 S5", "S3 | S1 | S2 | S4 | S5"];
    assert_eq!(statements(&model), expected.map(|sides| format!("partition {sides}")));
    assert_eq!(split_off(&model, &[1]), None, "nothing is left to cut");
}

#[test]
fn the_second_write_in_a_split_is_saved_by_the_larger_side_at_any_pace() {
    for seconds in [0, 2, 30] {
        let mut model = settled();
        for button in [Button::Split, Button::Write, Button::Write] {
            update(&mut model, Command::Button(button));
            watch(&mut model, seconds);
        }
        watch(&mut model, 40);
        let replies = replies(&model);
        assert!(replies.iter().any(|it| it.starts_with("SET x 1 → No")), "{seconds}: {replies:?}");
        assert!(replies.iter().any(|it| it.starts_with("SET x 2 → OK. Saved.")), "{seconds}: {replies:?}");
    }
}

#[test]
fn the_write_button_goes_to_the_chosen_side() {
    let mut model = settled();
    update(&mut model, Command::Button(Button::Split));
    while queue::other_target(&model.run().commands, &model.run().timeline.frame().cluster).is_none() {
        watch(&mut model, 1);
    }
    let new_leader = queue::target(&model.run().commands, &model.run().timeline.frame().cluster).unwrap();
    for (value, leader) in [(1, new_leader), (2, ServerId(1)), (3, ServerId(1))] {
        update(&mut model, QueueAction::Target(leader));
        update(&mut model, Command::Button(Button::Write));
        assert!(statements(&model).pop().unwrap().ends_with(&format!("SET x {value} @{leader}")));
        watch(&mut model, 2);
    }
}

#[test]
fn a_name_that_the_card_asks_for_needs_no_quotes() {
    let mut model = settled();
    update(&mut model, FieldAction::AskName);
    let line = format!("{}Sam Lee", model.place.screen.field.input);
    enter(&mut model, &line);
    assert_eq!(statements(&model), ["SET name \"Sam Lee\" @S1"]);
}

#[test]
fn run_exactly_remove_does_only_what_it_says() {
    let mut model = settled();
    update(&mut model, FieldAction::SwitchExactness);
    enter(&mut model, "remove S3");
    watch(&mut model, 30);
    assert_eq!(statements(&model), ["remove S3"]);
}

#[test]
fn details_opens_the_inspector_in_the_place_of_the_menu() {
    let (mut model, _) = with_a_leader();
    let labels = |model: &Model| {
        menu::open(&model.run_page())
            .map(|it| it.items.into_iter().filter(|it| it.is_main).map(|it| it.label).collect::<Vec<_>>())
    };
    assert_eq!(labels(&model).unwrap(), ["Crash", "Pause", "Cut off", "Remove"]);
    update(&mut model, ToolAction::Toggle(Pane::Inspector));
    assert_eq!((labels(&model), model.place.screen.tool()), (None, Some(Tool::Inside)));
}

#[test]
fn closing_share_resumes_only_a_run_that_was_playing() {
    for (was_playing, close) in [
        (true, Action::Page(PageAction::CloseDialog)),
        (true, Action::Escape),
        (false, Action::Page(PageAction::CloseDialog)),
    ] {
        let mut model = settled();
        model.run_mut().timeline.playback_mut().playing = was_playing;
        update(&mut model, ShareAction::Show);
        assert!(!model.run().timeline.playback().playing);
        update(&mut model, close);
        assert_eq!(model.run().timeline.playback().playing, was_playing);
    }
}

#[test]
fn a_write_that_crashes_interrupt_stays_in_sight_with_its_outcome() {
    let mut model = settled();
    enter(&mut model, "SET x 1");
    enter(&mut model, "kill S4");
    enter(&mut model, "kill S5");
    await_reply(&mut model, "SET x 1 → OK. Saved. [GET x]");
    assert_eq!(replies(&model)[0], "kill S5 → Done.");
}

#[test]
fn healing_says_that_messages_are_still_lost_and_offers_to_stop_that() {
    let mut model = settled();
    enter(&mut model, "set loss=100%");
    enter(&mut model, "heal");
    assert_eq!(replies(&model)[0], "heal → Done. Messages are being lost. [Stop losing them]");
    press_offer(&mut model, "Stop losing them");
    assert_eq!(model.run().timeline.frame().cluster.settings.link.loss.0, 0);
}
