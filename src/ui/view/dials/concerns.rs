//! Shows why the cluster is unstable or slow, one reason at a time. The box sticks to the bottom of the tool, so
//! that its text shifts no slider.

use yew::prelude::*;

use crate::facts::{self, prospects};
use crate::recording::Frame;
use crate::script::settings::changed_settings;
use crate::sim::cluster::Cluster;
use crate::sim::settings::Setting;
use crate::sim::statement::Party;
use crate::ui::base::moment::Moment;
use crate::ui::view::action_button::use_policy;
use crate::why;
use crate::words::language::{Phrase, phrase};
use crate::words::{self, Concern};

/// How far back to look for elections, in election timeouts.
const LOOKBACK_IN_TIMEOUTS: u64 = 10;
/// Number of new terms in that time that counts as unstable. A crash and a split vote make two.
const MIN_NEW_TERMS: u64 = 3;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub moment: Moment,
}

/// Draws the stability box, except in an unsolved task, where it would tell which setting is the solution.
#[component]
pub fn Concerns(props: &Props) -> Html {
    let page = use_state(|| 0_usize);
    let policy = use_policy();
    let cluster = &props.moment.cluster;
    let all = concerns(&props.moment);
    // Show the first new reason, because the latest change caused it. Otherwise show the most serious.
    let before = use_mut_ref(Vec::<Concern>::new);
    use_effect_with(all.clone(), {
        let page = page.clone();
        move |all: &Vec<Concern>| {
            let before = before.replace(all.clone());
            page.set(all.iter().position(|concern| !before.contains(concern)).unwrap_or(0));
        }
    });
    if policy.has_unsolved_task() {
        return Html::default();
    }
    let index = *page % all.len().max(1);
    let next = Callback::from(move |_: MouseEvent| page.set(index + 1));
    html! {
        <div class="concerns">
            <p role="status" class={classes!(all.get(index).is_some_and(|one| one.grave).then_some("grave"))}>
                { draw_concern(all.get(index), cluster) }
            </p>
            if all.len() > 1 {
                <div class="concern-pages">
                    <span>{ phrase!("dials.reasons", n = index + 1, all = all.len()).to_string() }</span>
                    <button onclick={next}>{ phrase!("dials.next_reason").text() }</button>
                </div>
            }
        </div>
    }
}

/// Returns what makes the cluster unstable or slow: its settings, or else what is happening in the run.
fn concerns(frame: &Frame) -> Vec<Concern> {
    let mut all = words::concerns(&frame.cluster);
    if !all.iter().any(|concern| concern.grave) {
        let fault = why::explain_main_problem(&frame.cluster, &[], &[]).map(|error| error.cause);
        if let Some(text) = fault.or_else(|| describe_elections(frame).map(|it| it.to_string())) {
            all.insert(0, Concern { grave: true, text });
        }
    }
    all
}

/// Says that elections depose leaders, or are about to; `None` if a leader lasts. A rising term alone doesn't count, because
/// the others may ignore the server that raises it.
fn describe_elections(Frame { cluster, figures, .. }: &Frame) -> Option<Phrase> {
    let since =
        cluster.now.0.saturating_sub(LOOKBACK_IN_TIMEOUTS * cluster.settings.server.election_timeout.1.0);
    let recent = figures.buckets().filter(|(start, _)| start.0 + 2 * figures.width().0 > since);
    let mut terms = recent.map(|(_, bucket)| bucket.term.0.max(1));
    let new_terms = terms.next().zip(terms.last()).map_or(0, |(first, last)| last.saturating_sub(first));
    let is_exposed = cluster.settings.timers
        && !facts::is_ignoring_removed_servers(cluster)
        && !prospects::are_cuts_clean(cluster);
    let runs =
        |party: Party| matches!(party, Party::Server(id) if facts::running_server(cluster, id).is_some());
    let harms = |&(from, to): &(Party, Party)| {
        runs(from) && runs(to) && (new_terms > 0 || cluster.leader().map(Party::from) == Some(from))
    };
    if is_exposed && let Some((a, b)) = facts::list_cuts(cluster).find(harms) {
        return Some(phrase!("settings.cut", a = a, b = b));
    }
    (new_terms >= MIN_NEW_TERMS && facts::lasting_leader(cluster).is_none())
        .then(|| phrase!("settings.elections"))
}

fn draw_concern(concern: Option<&Concern>, cluster: &Cluster) -> Html {
    let (head, text) = match concern {
        None => (phrase!("settings.stable"), summary(cluster).to_string()),
        Some(concern) if concern.grave => (phrase!("settings.unstable"), concern.text.clone()),
        Some(concern) => (phrase!("settings.slower"), concern.text.clone()),
    };
    html! { <><b>{ format!("{head} ") }</b>{ text }</> }
}

/// Lists the settings that differ from their defaults.
fn summary(cluster: &Cluster) -> Phrase {
    let settings = &cluster.settings;
    let changed: Vec<String> = changed_settings(settings).iter().map(Setting::to_string).collect();
    match (changed.is_empty(), settings.timers) {
        (true, _) => phrase!("settings.default"),
        (_, false) => phrase!("settings.no_timers"),
        _ => phrase!("settings.changed", settings = changed.join(", ")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::recording::{Player, Recording};

    fn concerns_after(script: &str) -> Vec<Concern> {
        let (recording, end) =
            Recording::of_text(&format!("cluster 3\ntimeout S3\nrun until leader\n{script}")).unwrap();
        let mut player = Player::open(recording).unwrap();
        player.run_to(end);
        concerns(&player.frame())
    }

    #[test]
    fn a_cluster_is_unstable_while_elections_repeat() {
        let outage = "cut S1 - S3\nclock S2 60%\nload c1 rate=5/s\nrun 5s\n";
        let found = concerns_after(outage);
        assert!(found[0].grave && found[0].text.contains("between S1 and S3 is cut"), "{found:?}");
        assert_eq!(concerns_after(&format!("{outage}heal\nrun 5s")), []);
    }

    #[test]
    fn the_verdict_follows_the_leader_and_not_the_term() {
        for time in ["1ms", "500ms", "2s"] {
            let after =
                |setting| concerns_after(&format!("run 200ms\ncut S1 - S3\nset {setting}\nrun {time}"));
            assert_eq!(after("stickiness=on"), [], "{time}");
            let found = after("checkquorum=on");
            assert!(found[0].grave && !found[0].text.contains("stickiness"), "{time}: {found:?}");
        }
    }

    #[test]
    fn one_crash_leaves_three_servers_stable_and_two_do_not() {
        assert_eq!(concerns_after("kill S3\nrun 1s"), []);
        assert!(concerns_after("kill S1\nkill S2\nrun 1s")[0].grave);
    }
}
