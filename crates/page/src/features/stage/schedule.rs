//! The choices of *Settings* that start and stop faults that come and go, and the page's own load.

use crate::features::compare::state::CompareAction;
use crate::features::stage::network::{Choice, Row};
use crate::features::stage::recurring_faults::{flap_leaders_link, name_link, start, start_load};
use crate::model::action::Action;
use crate::model::page::RunPage;
use crate::sim::schedule::{FaultKinds, RandomFaults, RollingRestart, Schedule};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase};

/// Returns a row for each fault, and one for the load.
pub fn rows(page: &RunPage) -> Vec<Row> {
    vec![random_faults(page), rolling_restart(page), flapping(page), load(page)]
}

fn random_faults(page: &RunPage) -> Row {
    let present = page.run.timeline.frame().cluster.schedule().and_then(Schedule::random_faults);
    let mut choices = vec![off(page, &[Statement::RandomFaults(None)], present.is_none())];
    for (kinds, label) in [
        (FaultKinds::Both, phrase!("schedule.both")),
        (FaultKinds::Crashes, phrase!("schedule.crashes")),
        (FaultKinds::Splits, phrase!("schedule.splits")),
    ] {
        let fault = Statement::RandomFaults(Some(RandomFaults { kinds, ..present.unwrap_or_default() }));
        choices.push(on(page, label.to_string(), fault, present.is_some_and(|it| it.kinds == kinds)));
    }
    Row::new(phrase!("schedule.random"), choices)
}

fn rolling_restart(page: &RunPage) -> Row {
    let present = page.run.timeline.frame().cluster.schedule().and_then(Schedule::rolling_restart);
    let mut choices = vec![off(page, &[Statement::RollingRestart(None)], present.is_none())];
    for (hands_over, label) in [(false, phrase!("schedule.plain")), (true, phrase!("schedule.handover"))] {
        let fault =
            Statement::RollingRestart(Some(RollingRestart { hands_over, ..RollingRestart::default() }));
        let is_current = present.is_some_and(|it| it.hands_over == hands_over);
        let mut choice = on(page, label.to_string(), fault, is_current);
        choice.msg.take_if(|_| present.is_some() && !is_current);
        choices.push(choice);
    }
    let restart = Statement::RollingRestart(Some(RollingRestart::default()));
    let compare = Action::Compare(CompareAction::With(restart.to_string()));
    let mut choice = Choice::of_message(page, phrase!("schedule.compare").to_string(), compare);
    let is_allowed =
        page.policy().allows(&start(page.run, restart)) && !page.run.timeline.player().recording().is_real();
    choice.msg.take_if(|_| !is_allowed);
    choices.push(choice);
    Row::new(phrase!("schedule.rolling"), choices)
}

fn flapping(page: &RunPage) -> Row {
    let links =
        page.run.timeline.frame().cluster.schedule().map(Schedule::list_flapping_links).unwrap_or_default();
    let mut choices = vec![off(page, &[Statement::FlapOff(None)], links.is_empty())];
    for ends in &links {
        choices.push(Choice { label: name_link(*ends), msg: None, is_current: Some(true) });
    }
    if let Some((ends, fault)) = flap_leaders_link(page.run).filter(|_| links.is_empty()) {
        choices.push(on(page, name_link(ends), fault, false));
    }
    Row::new(phrase!("schedule.flap"), choices)
}

fn load(page: &RunPage) -> Row {
    let loads = &page.run.timeline.frame().cluster.loads;
    let stops = Vec::from_iter(loads.keys().map(|client| Statement::Load { client: *client, load: None }));
    let on = Choice::of_statements(page, phrase!("schedule.on").to_string(), &start_load(page.run));
    let choices =
        vec![off(page, &stops, loads.is_empty()), Choice { is_current: Some(!loads.is_empty()), ..on }];
    Row::new(phrase!("new_run.automatic_clients"), choices)
}

fn on(page: &RunPage, label: String, fault: Statement, is_current: bool) -> Choice {
    Choice { is_current: Some(is_current), ..Choice::of_message(page, label, start(page.run, fault)) }
}

fn off(page: &RunPage, stops: &[Statement], is_current: bool) -> Choice {
    Choice {
        is_current: Some(is_current),
        ..Choice::of_statements(page, phrase!("schedule.off").to_string(), stops)
    }
}

/// Describes each fault that is on, with the statement that switches it off.
pub(super) fn list_active(page: &RunPage) -> Vec<(Phrase, Vec<Statement>)> {
    let cluster = &page.run.timeline.frame().cluster;
    let Some(schedule) = cluster.schedule() else { return Vec::new() };
    let mut faults = Vec::new();
    if schedule.random_faults().is_some() {
        faults.push((phrase!("schedule.random"), vec![Statement::RandomFaults(None)]));
    }
    if schedule.rolling_restart().is_some() {
        let is_waiting = schedule.is_restart_waiting(cluster);
        let text = if is_waiting { phrase!("fault.rolling.waits") } else { phrase!("schedule.rolling") };
        faults.push((text, vec![Statement::RollingRestart(None)]));
    }
    for ends in schedule.list_flapping_links() {
        faults.push((phrase!("fault.flap", link = name_link(ends)), vec![Statement::FlapOff(Some(ends))]));
    }
    faults
}
