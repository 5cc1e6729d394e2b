//! Tests that every way to an action meets the same policy.

use super::tab::Tab;
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::features::search::items;
use crate::model::action::{Action, OpenAction, TimeAction};
use crate::model::policy::{Awaited, Owner, Refusal};
use crate::recording::link::locks::Lock;

fn enter(tab: &mut Tab, line: &str) {
    tab.send(Edit::Type(line.into()));
    tab.send(Command::Submit);
}

fn find_in_palette(tab: &Tab, name: &str) -> Option<Action> {
    items::all(&tab.model.page()).into_iter().find(|item| item.name == name).map(|item| item.does)
}

#[test]
fn a_line_that_starts_another_run_meets_the_lock_of_its_button() {
    let start = Tab::open("#script=run%20400ms&locks=settings");
    assert_eq!(
        start.model.page().policy().resolve(&OpenAction::New.into()),
        Err(Refusal::Lock(Lock::Settings))
    );
    for line in ["cluster 3", "seed 5", "case other", "at 1s cluster 3"] {
        let mut tab = start.clone();
        enter(&mut tab, line);
        assert_eq!(
            tab.model.run().timeline.player().recording().setup,
            start.model.run().timeline.player().recording().setup,
            "{line}"
        );
        assert!(tab.model.run().timeline.latest() >= start.model.run().timeline.latest(), "{line}");
    }
}

#[test]
fn the_palette_offers_only_what_is_allowed() {
    let [free, locked, task] =
        ["", "#script=run%20400ms&locks=settings,faults", "#lesson=02-leader-election&step=make-one-lead"]
            .map(Tab::open);
    for name in ["Add a server", "set timers=on"] {
        assert!(find_in_palette(&free, name).is_some(), "{name}");
        assert_eq!([find_in_palette(&locked, name), find_in_palette(&task, name)], [None, None], "{name}");
    }
    assert!(find_in_palette(&locked, "Set x to the next number").is_some(), "clients still work");
}

#[test]
fn a_line_stays_in_the_field_while_its_run_loads() {
    for (address, awaited) in [("#live", Awaited::RealServers), ("#challenge=elect-s3", Awaited::Lesson)] {
        let mut tab = Tab::open_unanswered(address, false);
        assert_eq!(tab.model.page().policy().owner(), Owner::Loading(awaited));
        enter(&mut tab, "SET x 1");
        assert_eq!(tab.model.place.screen.field.input, "SET x 1");
        assert_eq!(
            tab.model.place.screen.notice.clone().map(|notice| notice.text),
            Refusal::Loading(awaited).describe()
        );
        assert!(tab.model.activity().run().is_none_or(
            |run| run.commands.queue().is_empty() && run.timeline.player().recording().acts.is_empty()
        ));
    }
}

#[test]
fn a_command_leaves_a_puzzle_for_the_visitors_run_but_play_does_not() {
    for address in ["#puzzle=4", "#decide=7"] {
        let mut tab = Tab::open(address);
        tab.send(TimeAction::PlayOrPause);
        assert_eq!(
            (tab.model.page().policy().owner(), &tab.model.place.screen.notice),
            (Owner::NoRun, &None)
        );
        tab.send(find_in_palette(&tab, "set prevote=on").unwrap());
        assert_eq!(tab.model.page().policy().owner(), Owner::Visitor);
        assert_eq!(
            tab.model.run().timeline.player().recording().acts[0].statement.to_string(),
            "set prevote=on"
        );
    }
}

#[test]
fn a_link_that_a_lock_refuses_leaves_the_address_bar() {
    let mut tab = Tab::open("#challenge=stop-the-service&locks=settings");
    let address = tab.address().to_string();
    tab.click_link("#scenario=figure-8");
    assert_eq!(tab.address(), address);
    tab.reload();
    assert!(tab.model.visitor.locks.has(Lock::Settings));
}
