//! The editor for one link: cut it, apply a preset, or type its settings.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::script::{self, Line};
use crate::sim::cluster::Cluster;
use crate::sim::settings::{LinkSettings, Setting};
use crate::sim::statement::{Ends, Party, Statement};
use crate::ui::base::moment::Moment;
use crate::ui::state::features::commands::action::Command;
use crate::ui::state::features::stage::action_list;
use crate::ui::state::model::action::Action;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::policy::Policy;
use crate::ui::view::action_button::{ActionButton, use_policy};
use crate::ui::view::drop_down::{DropDown, list_options};
use crate::words::language::phrase;

/// Returns the label, setting and tooltip of each preset button.
fn list_presets() -> [(&'static str, &'static str, &'static str); 3] {
    [
        (phrase!("links.slow").text(), "latency=100..200ms", phrase!("links.slow.hint").text()),
        (phrase!("links.lossy").text(), "loss=50%", phrase!("links.lossy.hint").text()),
        (phrase!("links.duplicates").text(), "duplicate=50%", phrase!("links.duplicates.hint").text()),
    ]
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub moment: Moment,
    pub send: Callback<Msg>,
}

/// The link being edited. Its ends are indexes into the list of servers and clients.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct SelectedLink {
    from: usize,
    to: usize,
    both_directions: bool,
}

#[component]
pub fn LinkEditor(props: &Props) -> Html {
    let link = use_state(|| SelectedLink { from: 0, to: 1, both_directions: true });
    let policy = use_policy();
    let cluster = &props.moment.cluster;
    let parties = parties(cluster);
    let (Some(from), Some(to)) = (parties.get(link.from), parties.get(link.to)) else {
        return html! { <p>{ phrase!("links.none").text() }</p> };
    };
    let ends = Ends { from: *from, to: *to, both: link.both_directions };
    let choose = |label: &'static str, at: usize, put: fn(&mut SelectedLink, usize)| {
        let (link, names) = (link.clone(), parties.clone());
        let on_choose = Callback::from(move |name: String| {
            let mut next = *link;
            put(&mut next, names.iter().position(|party| party.to_string() == name).unwrap_or(at));
            link.set(next);
        });
        html! { <DropDown class="btn" {label} options={list_options(&parties)} value={parties[at].to_string()} {on_choose} /> }
    };
    let direction = {
        let link = link.clone();
        let label = if link.both_directions {
            phrase!("links.both_ways").text()
        } else {
            phrase!("links.one_way").text()
        };
        let press = Callback::from(move |_: MouseEvent| {
            link.set(SelectedLink { both_directions: !link.both_directions, ..*link })
        });
        html! { <button class="btn" aria-label={phrase!("links.direction", label = label).to_string()} onclick={press}>{ if ends.both { "–" } else { "→" } }</button> }
    };
    html! {
        <div class="link-editor">
            <div class="link-ends">
                { choose(phrase!("links.from").text(), link.from, |link, index| link.from = index) }
                { direction }
                { choose(phrase!("links.to").text(), link.to, |link, index| link.to = index) }
            </div>
            <p class="link-state">{ describe_link(cluster, ends) }</p>
            { if ends.from == ends.to { html! { <p>{ phrase!("links.same_ends").text() }</p> } } else { controls(cluster, ends, &policy, &props.send) } }
        </div>
    }
}

fn parties(cluster: &Cluster) -> Vec<Party> {
    let servers = cluster.machines.keys().map(|id| Party::from(*id));
    servers.chain(cluster.clients.keys().map(|id| Party::from(*id))).collect()
}

/// Describes the link's state and settings in the direction from `ends.from` to `ends.to`.
fn describe_link(cluster: &Cluster, ends: Ends) -> String {
    let settings = cluster.network.link_settings(ends.from, ends.to).unwrap_or(&cluster.settings.link);
    let set: Vec<String> = to_settings(settings).iter().map(Setting::to_string).collect();
    let cut = if cluster.network.is_cut(ends.from, ends.to) {
        format!("{} · ", phrase!("links.is_cut"))
    } else {
        String::new()
    };
    format!("{cut}{}", set.join(" "))
}

fn to_settings(settings: &LinkSettings) -> [Setting; 3] {
    [
        Setting::Latency(settings.latency.0, settings.latency.1),
        Setting::Loss(settings.loss),
        Setting::Duplicate(settings.duplicate),
    ]
}

fn controls(cluster: &Cluster, ends: Ends, policy: &Policy, send: &Callback<Msg>) -> Html {
    let button = |label: &str, title: &str, statement: Statement| {
        html! { <ActionButton key={label} class="btn" title={title.to_string()} msg={Action::Command(Command::Pressed(statement))} send={send.clone()}>{ label.to_string() }</ActionButton> }
    };
    let cut = cluster.network.is_cut(ends.from, ends.to);
    let cut = match cut {
        true => button(
            phrase!("menu.heal").text(),
            phrase!("links.heal.hint").text(),
            Statement::Heal(Some(ends)),
        ),
        false => button(phrase!("menu.cut").text(), phrase!("links.cut.hint").text(), Statement::Cut(ends)),
    };
    let preset_button = |(label, set, title): &(&'static str, &str, &str)| {
        let settings = parse_settings(set);
        (!settings.is_empty()).then(|| button(label, title, Statement::Link(ends, settings)))
    };
    let flap = Some(action_list::flap(cluster, ends)).filter(|it| it.is_enabled);
    let flap = flap.map(|it| button(&it.label, it.hint, it.statements[0].clone()));
    let defaults = Statement::Link(ends, to_settings(&cluster.settings.link).to_vec());
    let may_set = policy.allows_statement(&defaults);
    let typed = send.reform(move |event: Event| {
        let field: HtmlInputElement = event.target_unchecked_into();
        Command::Scripted(format!("link {ends} {}", field.value().trim())).into()
    });
    html! {
        <>
            <div class="link-deeds">
                { cut }
                { for flap }
                { for list_presets().iter().filter_map(preset_button) }
                { button(phrase!("links.reset").text(), phrase!("links.reset.hint").text(), defaults) }
            </div>
            <label class="link-set">{ phrase!("links.set").text() }
                <input type="text" placeholder="latency=50..80ms loss=5%" disabled={!may_set} onchange={typed} autocomplete="off" spellcheck="false" />
            </label>
        </>
    }
}

/// Parses link settings such as `loss=50%`. Returns nothing if they are invalid.
fn parse_settings(set: &str) -> Vec<Setting> {
    match script::parse_line(&format!("link S1 - S2 {set}")) {
        Ok(Some(Line::Act(Statement::Link(_, settings)))) => settings,
        _ => Vec::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::statement::Setup;

    #[test]
    fn every_preset_parses() {
        assert!(list_presets().iter().all(|(_, set, _)| parse_settings(set).len() == 1));
    }

    #[test]
    fn description_reflects_changes_and_a_reset() {
        let mut cluster = Cluster::new(&Setup::default()).unwrap();
        let all = parties(&cluster);
        let ends = Ends { from: all[0], to: all[1], both: true };
        let defaults = describe_link(&cluster, ends);
        assert_eq!(defaults, "latency=10..15ms loss=0% duplicate=0%");
        cluster.act(&Statement::Link(ends, parse_settings("loss=50%"))).unwrap();
        cluster.act(&Statement::Cut(ends)).unwrap();
        assert_eq!(describe_link(&cluster, ends), "cut · latency=10..15ms loss=50% duplicate=0%");
        cluster.act(&Statement::Heal(Some(ends))).unwrap();
        cluster.act(&Statement::Link(ends, to_settings(&cluster.settings.link).to_vec())).unwrap();
        assert_eq!(describe_link(&cluster, ends), defaults);
    }
}
