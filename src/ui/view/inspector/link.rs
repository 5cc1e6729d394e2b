//! Inspects a link: the settings and traffic of both directions, and statements that change it.

use yew::prelude::*;

use crate::raft::Micros;
use crate::script::settings::SettingInfo;
use crate::sim::cluster::Cluster;
use crate::sim::settings::{Setting, Share};
use crate::sim::statement::{Ends, Party, Statement};
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::stage::action_list;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::action_button::ActionButton;
use crate::ui::view::button::listed_buttons;
use crate::words;
use crate::words::language::phrase;

/// Renders a link's details and action buttons.
pub fn view(cluster: &Cluster, ends: Ends, send: &Callback<Msg>) -> Html {
    let (a, b) = (ends.from, ends.to);
    html! {
        <>
            <div class="inspector" key={format!("{a}{b}")}>
                <h2>{ format!("{a} – {b} ") }<span>{ phrase!("links.link").text() }</span></h2>
                { direction(cluster, a, b) }
                { direction(cluster, b, a) }
                <h3><span>{ phrase!("links.change").text() }</span></h3>
                <ul class="sayings">{ for suggestions(cluster, a, b).into_iter().map(|line| suggestion_button(line, send)) }</ul>
                <p>{ phrase!("links.keys").text() }</p>
            </div>
            <div class="actions">{ listed_buttons(action_list::of_link(cluster, ends), &send.reform(|it| Command::Pressed(it).into())) }</div>
        </>
    }
}

fn direction(cluster: &Cluster, from: Party, to: Party) -> Html {
    let field =
        |(name, value): (&'static str, String)| html! { <><dt key={name}>{ name }</dt><dd>{ value }</dd></> };
    let own = cluster.network.link_settings(from, to).is_some();
    html! {
        <>
            <h3><span>{ format!("{from} → {to}") }</span><span>{ if own { phrase!("links.custom").text() } else { phrase!("links.default").text() } }</span></h3>
            <dl class="fields">{ for fields(cluster, from, to).into_iter().map(field) }</dl>
        </>
    }
}

fn fields(cluster: &Cluster, from: Party, to: Party) -> Vec<(&'static str, String)> {
    let network = &cluster.network;
    let settings = network.link_settings(from, to).unwrap_or(&cluster.settings.link);
    let counts = network.counts(from, to);
    let flights =
        network.in_flight.values().filter(|flight| (flight.packet.from, flight.packet.to) == (from, to));
    vec![
        (
            phrase!("links.state").text(),
            if network.is_cut(from, to) {
                phrase!("links.is_cut").to_string()
            } else {
                phrase!("menu.works").to_string()
            },
        ),
        (SettingInfo::translate_name("latency"), format_range(settings.latency)),
        (SettingInfo::translate_name("loss"), format_percent(settings.loss)),
        (SettingInfo::translate_name("duplicate"), format_percent(settings.duplicate)),
        (phrase!("links.sent").text(), counts.sent.to_string()),
        (phrase!("links.lost").text(), counts.lost.to_string()),
        (phrase!("links.duplicated").text(), counts.doubled.to_string()),
        (phrase!("links.in_flight").text(), flights.count().to_string()),
    ]
}

fn format_range((low, high): (Micros, Micros)) -> String {
    if low == high {
        words::span(low)
    } else {
        phrase!("dials.range", low = words::span(low), high = words::span(high)).to_string()
    }
}

fn format_percent(Share(millionths): Share) -> String {
    match millionths % 10_000 {
        0 => format!("{} %", millionths / 10_000),
        _ => format!("{}.{:02} %", millionths / 10_000, millionths / 100 % 100),
    }
}

/// Returns statements that add latency, loss or duplicates to the link, and one that resets it.
fn suggestions(cluster: &Cluster, a: Party, b: Party) -> Vec<String> {
    let common = &cluster.settings.link;
    let defaults = vec![
        Setting::Latency(common.latency.0, common.latency.1),
        Setting::Loss(common.loss),
        Setting::Duplicate(common.duplicate),
    ];
    vec![
        format!("link {a} - {b} latency=100ms"),
        format!("link {a} -> {b} loss=50%"),
        format!("link {a} - {b} duplicate=20%"),
        Statement::Link(Ends { from: a, to: b, both: true }, defaults).to_string(),
    ]
}

fn suggestion_button(line: String, send: &Callback<Msg>) -> Html {
    let msg = Action::Command(Command::Scripted(line.clone()));
    html! { <li key={line.clone()}><ActionButton class="try" {msg} send={send.clone()}>{ line }</ActionButton></li> }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::run_line;
    use crate::raft::ServerId;
    use crate::recording::Player;
    use crate::sim::statement::Setup;

    const S1: Party = Party::Server(ServerId(1));
    const S2: Party = Party::Server(ServerId(2));

    fn value(player: &Player, from: Party, to: Party, name: &str) -> String {
        let fields = fields(&player.checked().cluster, from, to);
        fields.into_iter().find(|(other, _)| *other == name).unwrap().1
    }

    #[test]
    fn traffic_is_counted_per_direction_and_rewinds() {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in ["set timers=off fsync=0ms", "timeout S1", "duplicate m1", "cut S2 -> S1", "settle"] {
            run_line(&mut player, line);
        }
        let counted = |player: &Player, from, to| {
            ["sent", "lost", "duplicated"].map(|name| value(player, from, to, name))
        };
        assert_eq!(counted(&player, S1, S2)[2], "1");
        assert_eq!(value(&player, S2, S1, "state"), "cut");
        assert_ne!(value(&player, S2, S1, "lost"), "0");
        while player.back() {}
        assert_eq!(counted(&player, S1, S2), ["0", "0", "0"]);
    }

    #[test]
    fn every_suggestion_runs_and_the_last_resets_the_link() {
        let mut player = Player::new(Setup::default()).unwrap();
        for line in suggestions(&player.checked().cluster, S1, S2) {
            run_line(&mut player, &line);
        }
        assert_eq!(
            value(&player, S1, S2, "latency"),
            value(&player, S1, Party::Server(ServerId(3)), "latency")
        );
        assert_eq!(value(&player, S1, S2, "loss"), "0 %");
    }
}
