//! Palette items that start and stop faults that come and go.

use crate::features::commands::action::Command;
use crate::features::search::state::Item;
use crate::features::stage::recurring_faults::{flap_leaders_link, name_link, start};
use crate::model::action::Action;
use crate::model::run::Run;
use crate::sim::schedule::{RandomFaults, RollingRestart, Schedule};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase};

/// Returns an item for each fault that can be started, and for each that can be stopped.
pub(super) fn all(run: &Run) -> Vec<Item> {
    let item = |name: Phrase, statement: Statement| {
        let hint = statement.to_string();
        let action = match statement.starts_schedule() {
            true => start(run, statement),
            false => Action::Command(Command::Pressed(statement)),
        };
        Item::new(phrase!("help.faults").text(), name.to_string(), hint, action)
    };
    let schedule = run.timeline.frame().cluster.schedule();
    let mut items = vec![match schedule.and_then(Schedule::random_faults) {
        Some(_) => item(phrase!("palette.random.off"), Statement::RandomFaults(None)),
        None => item(phrase!("palette.random"), Statement::RandomFaults(Some(RandomFaults::default()))),
    }];
    if schedule.and_then(Schedule::rolling_restart).is_some() {
        items.push(item(phrase!("palette.rolling.off"), Statement::RollingRestart(None)));
    } else {
        for (hands_over, name) in
            [(false, phrase!("palette.rolling")), (true, phrase!("palette.rolling.handover"))]
        {
            let restart = RollingRestart { hands_over, ..RollingRestart::default() };
            items.push(item(name, Statement::RollingRestart(Some(restart))));
        }
    }
    if schedule.is_some_and(|it| it.flaps(None)) {
        items.push(item(phrase!("palette.flap.off"), Statement::FlapOff(None)));
    } else if let Some((ends, flap)) = flap_leaders_link(run) {
        items.push(item(phrase!("palette.flap", link = name_link(ends)), flap));
    }
    items
}
