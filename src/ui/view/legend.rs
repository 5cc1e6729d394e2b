//! The legend: the marks that are on the stage, in the colour of the latest term.
//!
//! Messages come and go too fast to list them one by one, so a kind is listed while a server or client that sends it is present.

use yew::prelude::*;

use crate::diagram::svg::{Paint, list_key};
use crate::facts::Regions;
use crate::raft::log::{Log, Payload};
use crate::raft::{Index, Micros, ServerId, Term};
use crate::sim::cluster::Cluster;
use crate::story::sides::sides;
use crate::story::tallies::Delivery;
use crate::ui::base::moment::Moment;
use crate::ui::base::term::hue;
use crate::ui::draw::geometry::wall::Wall;
use crate::ui::draw::geometry::{Lane, Point, Scale};
use crate::ui::draw::glyph::ballot::ballot;
use crate::ui::draw::glyph::count::{CountMark, Detail};
use crate::ui::draw::glyph::message::{Form, Shape, lost};
use crate::ui::draw::glyph::server::{RoleMark, ServerMark, StateMark, disc};
use crate::ui::draw::glyph::timer::timer;
use crate::ui::draw::glyph::votes::Votes;
use crate::ui::draw::glyph::wall::wall;
use crate::ui::view::history::raw_svg;
use crate::ui::view::logs::row::flag;
use crate::ui::view::ring::regions::draw_delay;
use crate::words;
use crate::words::language::phrase;

/// The number of entries at the end of a log that can have boxes of their own.
const MAX_RECENT_ENTRIES: usize = 24;

/// What the legend explains.
#[derive(Properties, PartialEq)]
pub struct Props {
    /// The moment on the stage; `None` lists every mark.
    #[prop_or_default]
    pub moment: Option<Moment>,
    /// Whether the stage uses everyday words.
    #[prop_or_default]
    pub plain: bool,
}

/// Something on the stage that needs explaining.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Topic {
    Timer,
    Leader,
    Election,
    Count,
    Learner,
    Paused,
    Crashed,
    Entries,
    Noop,
    Bookkeeping,
    Snapshot,
    Cut,
    Wall,
    Regions,
}

/// Draws the legend.
#[component]
pub fn Legend(Props { moment, plain }: &Props) -> Html {
    let cluster = moment.as_ref().map(|moment| &moment.cluster);
    let machines = cluster.iter().flat_map(|cluster| cluster.machines.values());
    let term = machines.map(|machine| machine.disk.durable.current_term).max().unwrap_or(Term(1));
    let list = use_memo((topics(cluster, *plain), *plain), |(topics, plain)| {
        let items = topics.iter().flat_map(|topic| items(*topic, *plain));
        items.map(|(sample, name)| html! { <li key={name}><span class="sample" aria-hidden="true">{ sample }</span>{ name }</li> }).collect::<Html>()
    });
    html! {
        <section class={classes!("legend", hue(term))}>
            <header><h2>{ phrase!("legend.legend").text() }</h2><a href="#marks" target="_blank" rel="noopener">{ phrase!("legend.all_marks").text() }</a></header>
            <ul>{ (*list).clone() }</ul>
            <p>{ phrase!("legend.term", term = term).to_string() }</p>
        </section>
    }
}

/// Draws the legend of the History.
pub(crate) fn of_history(cluster: &Cluster) -> Html {
    let term =
        cluster.machines.values().map(|machine| machine.disk.durable.current_term).fold(Term(1), Term::max);
    let item = |(sample, name): (String, String)| {
        let sample = raw_svg("history-key", &sample);
        html! { <li><span class="sample">{ sample }</span>{ name }</li> }
    };
    html! {
        <section class="legend">
            <header><h2>{ phrase!("legend.legend").text() }</h2></header>
            <ul>{ for list_key(&Paint::page("history-"), term).into_iter().map(item) }</ul>
            <p>{ phrase!("diagram.key.steps").text() }</p>
        </section>
    }
}

fn topics(cluster: Option<&Cluster>, plain: bool) -> Vec<Topic> {
    let has_role = |role| {
        cluster.is_some_and(|cluster| cluster.machines.values().any(|machine| words::role(machine) == role))
    };
    let logs =
        || cluster.into_iter().flat_map(|cluster| cluster.machines.values().map(|machine| machine.log()));
    let has_entries = logs().any(|log| log.last_index() > log.prefix.index);
    let is_split = cluster.is_some_and(|cluster| !sides(cluster).is_empty());
    let all = [
        (Topic::Timer, has_role("follower") || has_role("candidate")),
        (Topic::Leader, has_role("leader")),
        (Topic::Count, has_role("leader") || has_role("candidate") || has_role("pre-candidate")),
        (Topic::Entries, has_entries),
        (Topic::Noop, logs().any(has_recent_noop)),
        (Topic::Bookkeeping, !plain && has_entries),
        (Topic::Learner, has_role("learner")),
        (Topic::Paused, has_role("paused")),
        (Topic::Crashed, has_role("crashed")),
        (Topic::Snapshot, logs().any(|log| log.prefix.index.0 > 0)),
        (Topic::Cut, !is_split && cluster.is_some_and(|cluster| cluster.network.any_cut())),
        (Topic::Wall, is_split),
        (Topic::Regions, cluster.is_some_and(|cluster| Regions::of(cluster).is_some())),
        (Topic::Election, has_role("candidate") || has_role("pre-candidate")),
    ];
    all.into_iter().filter(|(_, is_shown)| *is_shown || cluster.is_none()).map(|(topic, _)| topic).collect()
}

fn has_recent_noop(log: &Log) -> bool {
    let indexes = (log.first_index().0..=log.last_index().0).rev().take(MAX_RECENT_ENTRIES);
    indexes.filter_map(|index| log.get(Index(index))).any(|entry| entry.payload == Payload::Noop)
}

/// Returns a sample and a name for each mark of a topic.
fn items(topic: Topic, plain: bool) -> Vec<(Html, &'static str)> {
    let entry = |state: &'static str| html! { <span class={classes!("entry", state)}></span> };
    let running = |role| server(role, StateMark::Running, None);
    let votes = Votes { got: 1, needed: 2, voters: 3, pre: false };
    let asks = if plain { phrase!("legend.asks_vote").text() } else { "RequestVote" };
    match topic {
        Topic::Timer => vec![
            (running(RoleMark::Follower), phrase!("legend.time_until").text()),
            (server(RoleMark::Follower, StateMark::Running, Some(0)), phrase!("legend.writes_disk").text()),
        ],
        Topic::Leader => vec![
            (running(RoleMark::Leader), phrase!("role.leader").text()),
            (message(Shape::Heartbeat, ""), phrase!("legend.heartbeat").text()),
            (message(Shape::HeartbeatReply, ""), phrase!("legend.heartbeat.reply").text()),
            (
                message(Shape::Entries { term: None, is_stack: false, is_noop: false }, "x=1"),
                phrase!("legend.sends_data").text(),
            ),
            (message(Shape::Receipt, ""), phrase!("legend.receipt").text()),
            (message(Shape::Mismatch, ""), phrase!("legend.mismatch").text()),
            (drawing(lost(&Form::new(Shape::Heartbeat, ""), false)), phrase!("legend.lost").text()),
        ],
        Topic::Election => vec![
            (running(RoleMark::Candidate(votes)), phrase!("role.candidate").text()),
            (message(Shape::VoteRequest { is_pre: false }, ""), asks),
            (answer(true), phrase!("legend.gives_vote").text()),
            (answer(false), phrase!("legend.refuses_vote").text()),
        ],
        Topic::Count => vec![(count(), phrase!("legend.count").text())],
        Topic::Learner => vec![(running(RoleMark::Learner), phrase!("legend.learner_no").text())],
        Topic::Paused => {
            vec![(server(RoleMark::Follower, StateMark::Paused, None), phrase!("log.paused").text())]
        }
        Topic::Crashed => {
            vec![(server(RoleMark::None, StateMark::Crashed, None), phrase!("log.crashed").text())]
        }
        Topic::Entries => vec![
            (entry("stored"), phrase!("legend.copied_not").text()),
            (entry("committed"), phrase!("legend.saved_committed").text()),
        ],
        Topic::Noop => {
            vec![(
                html! { <span class="entry committed">{ flag() }</span> },
                phrase!("legend.leaders_first").text(),
            )]
        }
        Topic::Bookkeeping => vec![(html! { <i class="knows"></i> }, phrase!("log.key.knows").text())],
        Topic::Regions => vec![
            (
                drawing(html! { <rect class="region" x="-22" y="-12" width="44" height="24" rx="12" /> }),
                phrase!("legend.region").text(),
            ),
            (
                drawing(draw_delay(&words::span(Micros::millis(30)), Point::default(), 12.0)),
                phrase!("legend.region.delay").text(),
            ),
        ],
        Topic::Snapshot => vec![(entry("compacted"), phrase!("legend.snapshot").text())],
        Topic::Cut => {
            let d = "M-24 0H24";
            let link = html! { <g class="link cut"><path class="line" {d} stroke-dasharray="1 7" /><path class="ink-line" d="M0-10V10" stroke-width="3.5" /></g> };
            vec![(drawing(link), phrase!("legend.cut_link").text())]
        }
        Topic::Wall => {
            let line = Wall { from: Point { x: -24.0, y: 0.0 }, to: Point { x: 25.0, y: 0.0 } };
            vec![(drawing(wall(line, 1.0)), phrase!("legend.no_message").text())]
        }
    }
}

fn message(shape: Shape, words: &str) -> Html {
    drawing(Form::new(shape, words).draw())
}

fn answer(is_yes: bool) -> Html {
    let lane = Lane::new(Point { x: -24.0, y: 0.0 }, Point { x: 24.0, y: 0.0 }, 0.0, 0.0, 0.0);
    drawing(
        html! { <g class={classes!("ballot", if is_yes { "yes" } else { "no" })}>{ ballot(lane, is_yes, Delivery::Arrived, 0.9) }</g> },
    )
}

fn count() -> Html {
    let got = vec![String::new()];
    let count = CountMark {
        got,
        needed: 2,
        voters: 3,
        refused: 0,
        lead: "",
        group: None,
        is_pre: false,
        detail: Detail::Dots,
    };
    drawing(html! { <g transform="translate(-24 0)">{ count.draw_sample(14.0) }</g> })
}

fn drawing(content: Html) -> Html {
    html! { <svg class="ring mark-of" width="52" height="30"><g transform="translate(26 15) scale(0.93)">{ content }</g></svg> }
}

fn server(role: RoleMark, state: StateMark, writing: Option<usize>) -> Html {
    let scale = Scale { radius: 11.5, font: 12.0, k: 0.55, beside: false, roles: false, is_slide: false };
    let mark = ServerMark {
        id: ServerId(1),
        term: Term(1),
        role,
        state,
        member: true,
        word: "",
        name: String::new(),
        writing,
        clock: None,
        clock_jumps: 0,
        has_slow_disk: false,
        is_dim: false,
    };
    let timer = (role == RoleMark::Follower).then(|| timer(Point::default(), scale, 0.6, false));
    drawing(
        html! { <><g class="timers">{ for timer }</g><g class="server">{ disc(&mark, scale, false) }</g></> },
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;

    #[test]
    fn only_marks_on_the_stage_are_listed() {
        let listed = |lines| topics(Some(&cluster(lines)), true);
        assert_eq!(listed("kill S1"), [Topic::Timer, Topic::Crashed]);
        assert_eq!(listed("partition S1 | S2 S3"), [Topic::Timer, Topic::Wall]);
        assert_eq!(
            listed("link S1 - S3 latency=1s\nlink S2 - S3 latency=1s"),
            [Topic::Timer, Topic::Regions]
        );
        assert_eq!(
            listed("timeout S1\nsettle"),
            [Topic::Timer, Topic::Leader, Topic::Count, Topic::Entries, Topic::Noop]
        );
    }
}
