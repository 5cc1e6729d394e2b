//! Random visits to free play. `story::audit` checks each sentence of the stage; these check what only the page knows: the
//! order of its queue, its offers to try again, and the way back from the past.

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::features::commands::action::Command;
use crate::features::commands::answers;
use crate::features::commands::queue;
use crate::features::stage;
use crate::model::action::{Action, SeekAction};
use crate::raft::log::Payload;
use crate::story::Action as Button;
use crate::{long_runs, store};

const VISITS: u64 = 24;
const PRESSES: usize = 10;
const WAITS_IN_SECONDS: [u32; 6] = [0, 0, 0, 1, 3, 12];

/// Returns the values of x in the leader's log, in its order.
fn written_values(model: &Model) -> Vec<u64> {
    let leader = queue::settled_leader(&model.run().timeline.frame().cluster).expect("a leader");
    let value = |payload: &Payload| {
        let Payload::Command(bytes) = payload else { return None };
        store::decode_command(bytes).ok()?.0.command.to_string().strip_prefix("SET x ")?.parse().ok()
    };
    let mut values: Vec<u64> = leader.log.iter().filter_map(|(_, entry)| value(&entry.payload)).collect();
    values.dedup(); // a request that was sent again
    values
}

fn press_at_random(model: &mut Model, seed: u64) {
    let mut rng = Pcg32::new(seed, 0);
    let mut below = |count: usize| rng.next_u32() as usize % count;
    for _ in 0..PRESSES {
        let (press, times) = match below(9) {
            0 => (Action::Command(Command::AddServer), 1),
            n @ 1..=4 => (
                Action::Command(Command::Button(
                    [Button::Crash, Button::Start, Button::Split, Button::Heal][n - 1],
                )),
                1,
            ),
            _ => (Action::Command(Command::Button(Button::Write)), 1 + below(3)),
        };
        for _ in 0..times {
            update(model, press.clone());
        }
        watch(model, WAITS_IN_SECONDS[below(WAITS_IN_SECONDS.len())]);
    }
}

/// Undoes all faults, and plays until no command waits.
fn recover(model: &mut Model) {
    for action in [Button::Heal, Button::Start] {
        update(model, Command::Button(action));
    }
    for _ in 0..600 {
        watch(model, 1);
        let is_waiting = !model.run().commands.queue().is_empty()
            || model
                .run()
                .commands
                .transcript()
                .items
                .iter()
                .filter_map(|it| it.answer())
                .any(|it| it.is_pending);
        if !is_waiting && queue::settled_leader(&model.run().timeline.frame().cluster).is_some() {
            return;
        }
    }
    panic!("{:?} after\n{}", answers::latest(&model.run_page()), saved_run::write(model.run()));
}

/// Returns whether the latest write or the latest join has failed. Each failure must be shown, with an offer.
fn check_failures(model: &Model) -> bool {
    let (all, values) = (statements(model), written_values(model));
    let voters =
        &queue::settled_leader(&model.run().timeline.frame().cluster).unwrap().configuration().voters;
    let latest = |start: &str| {
        all.iter().rev().find_map(|it| it.split(start).nth(1)?.split(' ').next()?.parse::<u16>().ok())
    };
    let is_lost = latest("SET x ").is_some_and(|value| !values.contains(&value.into()));
    let is_outside = latest("add S").is_some_and(|id| !voters.contains(&ServerId(id)));
    let shown =
        Vec::from_iter(model.run().commands.transcript().items.iter().filter_map(|item| item.answer()));
    let has_offer = shown.iter().any(|answer| answer.has_failed && answer.offer.is_some());
    assert!(has_offer || !(is_lost || is_outside), "{shown:?} after {all:?}");
    is_lost || is_outside
}

fn check_way_back(model: &mut Model) {
    let now = model.run().timeline.now();
    assert!(stage::way_on(&model.run_page()).is_none());
    update(model, SeekAction::ToTime(Time(now.0 / 2)));
    let (label, press) = stage::way_on(&model.run_page()).expect("a way back");
    update(model, press);
    assert_eq!((label, model.run().timeline.now()), ("Back to now", now));
}

#[test]
fn writes_keep_their_order_failures_offer_another_try_and_the_past_leads_back() {
    let mut failures = 0;
    for seed in 0..long_runs::sized(VISITS / 5, VISITS) {
        let mut model = new_model();
        update(&mut model, Action::Escape);
        play_until(&mut model, has_leader);
        press_at_random(&mut model, seed);
        recover(&mut model);
        let values = written_values(&model);
        assert!(values.is_sorted(), "seed {seed}: {values:?} after {:?}", statements(&model));
        failures += usize::from(check_failures(&model));
        check_way_back(&mut model);
    }
    assert!(failures > 0 || !long_runs::is_long_run(), "no visit lost a write or a server");
}

#[test]
fn twenty_quick_presses_are_all_saved_in_their_order() {
    let mut model = new_model();
    play_until(&mut model, has_leader);
    for _ in 0..20 {
        update(&mut model, Command::Button(Button::Write));
    }
    recover(&mut model);
    assert_eq!(written_values(&model), Vec::from_iter(1..=20));
}
