//! The controls for one machine's process, clock and disk.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::script::{self, Line};
use crate::sim::machine::Machine;
use crate::sim::statement::Statement;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::{ActionButton, StatementList, StatementOption};
use crate::words;
use crate::words::language::phrase;

const CLOCK_RATES: [&str; 5] = ["25%", "50%", "100%", "150%", "200%"];

/// Returns the arguments of the `disk` statement that are offered, with their labels.
fn list_disk_options() -> [(&'static str, &'static str); 8] {
    [
        ("usual", phrase!("machine.disk.usual").text()),
        ("20..50ms", phrase!("machine.disk.slow").text()),
        ("100..200ms", phrase!("machine.disk.very_slow").text()),
        ("3600s", phrase!("machine.disk.stuck").text()),
        ("blocks 500ms", phrase!("machine.disk.blocks").text()),
        ("full", phrase!("machine.disk.full").text()),
        ("fails", phrase!("machine.disk.fails").text()),
        ("forgets", phrase!("machine.disk.forgets").text()),
    ]
}

/// The clock jumps that are offered, with their labels.
const CLOCK_JUMPS: [(&str, &str); 2] = [("+5s", "+5 s"), ("-5s", "−5 s")];

/// Renders one machine's row in the Faults panel.
pub fn row(id: ServerId, role: &'static str, machine: &Machine, send: &Callback<Msg>) -> Html {
    let role = words::name_state(role);
    let is_up = machine.host.is_some();
    let button = |label: &'static str, is_enabled: bool, statement: Statement| {
        html! { <ActionButton class="btn" {is_enabled} label={format!("{label} {id}")} msg={Action::Command(Command::Pressed(statement))} send={send.clone()}>{ label }</ActionButton> }
    };
    html! {
        <div key={id.to_string()} class="machine" role="group" aria-label={format!("{id}, {role}")}>
            <b>{ id.to_string() }<small>{ &role }</small></b>
            <div class="machine-deeds">
                { if is_up { button(phrase!("menu.crash").text(), true, Statement::Kill(id)) } else { button(phrase!("menu.start").text(), true, Statement::Start(id)) } }
                { if machine.paused { button(phrase!("menu.resume").text(), true, Statement::Resume(id)) } else { button(phrase!("menu.pause").text(), is_up, Statement::Pause(id)) } }
                { button(phrase!("machine.wipe").text(), !is_up, Statement::Wipe(id)) }
            </div>
            { clock_and_disk(id, machine, send) }
        </div>
    }
}

/// Renders the controls for a machine's clock and disk.
pub fn clock_and_disk(id: ServerId, machine: &Machine, send: &Callback<Msg>) -> Html {
    let clock = arguments(Statement::Clock(id, machine.clock.rate));
    let disk = match machine.disk.fault {
        Some(fault) => Statement::DiskFault(id, fault),
        None => Statement::Disk(id, machine.disk.own),
    };
    let disk = arguments(disk);
    let jump = |(by, amount): (&'static str, &'static str)| {
        let name = format!("{} {amount}", phrase!("machine.clock").text());
        let statement = parse_action(&format!("clock {id} {by}"))?;
        Some(
            html! { <ActionButton class="btn" label={format!("{name}, {id}")} msg={Action::Command(Command::Pressed(statement))} send={send.clone()}>{ name.clone() }</ActionButton> },
        )
    };
    let clocks = CLOCK_RATES.map(|speed| (speed, speed));
    html! {
        <div class="clock-and-disk">
            <label>{ phrase!("machine.clock").text() }{ dropdown(format!("clock {id}"), &clocks, clock, send) }</label>
            <label>{ phrase!("machine.disk").text() }{ dropdown(format!("disk {id}"), &list_disk_options(), disk, send) }</label>
            { for CLOCK_JUMPS.into_iter().filter_map(jump) }
        </div>
    }
}

/// Returns the text after the server's name, such as `50%` for `clock S1 50%`.
fn arguments(statement: Statement) -> String {
    statement.to_string().splitn(3, ' ').nth(2).unwrap_or_default().into()
}

fn dropdown(line: String, values: &[(&str, &str)], current: String, send: &Callback<Msg>) -> Html {
    let option = |(value, label): &(&str, &str)| {
        let statement = parse_action(&format!("{line} {value}"))?;
        Some(StatementOption { value: value.to_string(), label: label.to_string(), statement })
    };
    let options = Vec::from_iter(values.iter().filter_map(option));
    html! { <StatementList {options} value={current} send={send.clone()} /> }
}

fn parse_action(line: &str) -> Option<Statement> {
    match script::parse_line(line) {
        Ok(Some(Line::Act(statement))) => Some(statement),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_option_parses_and_prints_unchanged() {
        let lines = CLOCK_RATES.iter().map(|speed| format!("clock S1 {speed}"));
        let lines = lines.chain(list_disk_options().into_iter().map(|(time, _)| format!("disk S1 {time}")));
        for line in lines.chain(CLOCK_JUMPS.iter().map(|(by, _)| format!("clock S1 {by}"))) {
            let Some(statement) = parse_action(&line) else { panic!("{line}") };
            assert_eq!(Some(arguments(statement).as_str()), line.splitn(3, ' ').nth(2));
        }
    }
}
