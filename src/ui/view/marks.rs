//! The `#marks` page, which shows every mark in every state.
//!
//! Each sample is a real cluster after a short script, drawn by the same functions as the stage.

pub mod cases;
pub(crate) mod sample_history;

use std::rc::Rc;

use yew::prelude::*;

use crate::diagram::Level;
use crate::facts::{Regions, list_activities};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::ClientId;
use crate::story::sides::sides;
use crate::story::tallies::Tallies;
use crate::ui::draw::geometry::layout::{Layout, LayoutInput};
use crate::ui::draw::geometry::{Plan, Point, Size};
use crate::ui::draw::glyph::client::client;
use crate::ui::draw::glyph::link::{LinkMark, link};
use crate::ui::draw::glyph::message::{Form, duplicate_outline, held_badge, hue_of, lost, shape};
use crate::ui::draw::glyph::server::{ServerMark, named_disc};
use crate::ui::draw::glyph::svg_translate;
use crate::ui::draw::glyph::timer::timer;
use crate::ui::view::logs::static_view;
use crate::ui::view::marks::cases::{Case, LINKS, LOGS, MESSAGES, SERVERS};
use crate::ui::view::ring::labels::{self, Facts};
use crate::ui::view::ring::regions;
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::scenery::{Scenery, Split};
use crate::ui::view::ring::standing::draw_ballots;

/// The size of a server's sample.
const SERVER_SAMPLE_SIZE: Size = Size { width: 300.0, height: 150.0 };
/// The size of a sample picture that shows votes.
const VOTE_SAMPLE_SIZE: Size = Size { width: 500.0, height: 250.0 };
/// The size of a link's sample.
const LINK_SAMPLE_SIZE: Size = Size { width: 300.0, height: 110.0 };
/// The size of a client's sample.
const CLIENT_SAMPLE_SIZE: Size = Size { width: 300.0, height: 60.0 };

/// Draws the gallery of all symbols.
#[component]
pub fn Marks() -> Html {
    html! {
        <main class="marks-page">
            <h1>{ "Marks" }</h1>
            <p>{ "Hue means term, and nothing else. A disc’s fill shows the role, and a message’s shape its kind. Black counts towards a majority. Nothing is shown by colour alone." }</p>
            <h2>{ "Servers" }</h2>
            <div class="gallery">{ for SERVERS.iter().filter_map(server_sample) }</div>
            <h2>{ "Votes and receipts" }</h2>
            <div class="gallery wide">{ for cases::VOTES.iter().filter_map(vote_sample) }</div>
            <h2>{ "Messages" }</h2>
            <div class="gallery small">{ for MESSAGES.iter().filter_map(message_sample) }</div>
            <h2>{ "Links" }</h2>
            <div class="gallery">{ for LINKS.iter().filter_map(link_sample) }</div>
            <div class="gallery wide">{ for split_sample(&cases::SPLIT) }{ for region_sample(&cases::REGIONS) }</div>
            <h2>{ "Clients" }</h2>
            <div class="gallery">{ for cases::CLIENTS.iter().filter_map(client_sample) }</div>
            <h2>{ "Logs" }</h2>
            { for LOGS.iter().filter_map(logs_sample) }
            <h2>{ "History" }</h2>
            <figure data-mark="history" tabindex="0">{ sample_history::view(Level::Steps) }<figcaption>{ "Two leaders, a pause, links cut and healed, a crash and a start, lost messages, commits, and what a client asked" }</figcaption></figure>
            <figure data-mark="outline" tabindex="0">{ sample_history::view(Level::Outline) }<figcaption>{ "The same run as an outline" }</figcaption></figure>
        </main>
    }
}

fn figure(mark: &'static str, says: &'static str, picture: Html) -> Html {
    html! { <figure key={mark} data-mark={mark}>{ picture }<figcaption>{ says }</figcaption></figure> }
}

fn sample_svg(size: Size, content: Html) -> Html {
    html! { <svg class="ring mark-of" width={size.width.to_string()} height={size.height.to_string()} aria-hidden="true">{ content }</svg> }
}

/// Draws S1, or the learner S4, at the end of a case.
fn server_sample(case: &Case) -> Option<Html> {
    let cluster = case.final_cluster()?;
    let scene = Scene::of(&cluster, &Scene::default());
    let who = if case.name == "learner" { ServerId(4) } else { ServerId(1) };
    let mark: &ServerMark = scene.servers.iter().find(|mark| mark.id == who)?;
    // The second of two servers has its label on the right.
    let mut layout = Layout::new(&LayoutInput {
        size: Size { width: 700.0, height: 330.0 },
        servers: vec![ServerId(2), who],
        ..LayoutInput::default()
    });
    let at = Point { x: 70.0, y: 3.0 * SERVER_SAMPLE_SIZE.height / 2.0 };
    let plan = Rc::make_mut(&mut layout.plan);
    plan.servers.retain(|id, _| *id == who);
    plan.servers.get_mut(&who)?.at = at;
    let scale = plan.scale;
    let due = scene.timers.iter().find(|timer| timer.server == mark.id);
    let timer = due.map(|mark| {
        let left = (mark.due - cluster.now).0 as f64 / mark.longest.0.max(1) as f64;
        timer(at, scale, left, !mark.runs)
    });
    // The ring keeps labels out of its upper left corner. So the server and its label are laid out further down, and
    // the transform moves them back up into the sample.
    let drawn = html! {
        <g data-server={who.to_string()} data-role={mark.role_name()} data-state={mark.state_name()} data-term={mark.term.to_string()}
            transform={svg_translate(Point { x: 0.0, y: -SERVER_SAMPLE_SIZE.height })}>
            <g class="timers">{ timer.unwrap_or_default() }</g>
            { named_disc(mark, at, scale, case.name == "selected", None) }
            { sample_labels(&cluster, &scene, &Tallies::of(&cluster, &[]), &layout) }
        </g>
    };
    Some(figure(case.name, case.says, sample_svg(SERVER_SAMPLE_SIZE, drawn)))
}

/// Draws a few servers with their votes and counts.
fn vote_sample(case: &Case) -> Option<Html> {
    let player = case.run_script()?;
    let cluster = &player.checked().cluster;
    let (scene, tallies) = (Scene::of(cluster, &Scene::default()), Tallies::of(cluster, player.events()));
    let layout = Layout::new(&LayoutInput {
        size: VOTE_SAMPLE_SIZE,
        servers: scene.server_ids(),
        ..LayoutInput::default()
    });
    let drawn = html! {
        <>
            <g>{ draw_ballots(&tallies.ballots, &layout.plan) }</g>
            { discs(&scene, &layout.plan) }{ sample_labels(cluster, &scene, &tallies, &layout) }
        </>
    };
    Some(figure(case.name, case.says, sample_svg(VOTE_SAMPLE_SIZE, drawn)))
}

fn discs(scene: &Scene, plan: &Plan) -> Html {
    let disc = |mark: &ServerMark| Some(named_disc(mark, plan.at(mark.id.into())?, plan.scale, false, None));
    html! { <g>{ for scene.servers.iter().filter_map(disc) }</g> }
}

fn sample_labels(cluster: &Cluster, scene: &Scene, tallies: &Tallies, layout: &Layout) -> Html {
    let facts = Facts {
        readings: &[],
        activities: &list_activities(cluster, cluster.now, true),
        scene,
        tallies,
        groups: &[],
        plan: &layout.plan,
        is_plain: false,
        is_real_time: true,
    };
    labels::view(&labels::place(&facts.list_wishes(), layout, &[]), layout.plan.scale.font)
}

/// Draws the message that the case's last line sends.
fn message_sample(case: &Case) -> Option<Html> {
    let packet = case.message()?;
    let more = match case.name {
        "copy" => duplicate_outline(),
        "held" => held_badge(),
        _ => Html::default(),
    };
    let drawn = html! {
        <g class={classes!("message-mark", hue_of(&packet))} data-message={packet.id.to_string()} data-kind={packet.kind()}>
            <g transform={svg_translate(Point { x: 48.0, y: 30.0 })}>
                { if case.name == "tail" { html! { <path class="tail" d="M-44 0H0" stroke-width="3" /> } } else { Html::default() } }
                { if case.name == "lost" { lost(&Form::of(&packet, &[]), true) } else { shape(&packet) } }{ more }
            </g>
        </g>
    };
    Some(figure(case.name, case.says, sample_svg(Size { width: 96.0, height: 60.0 }, drawn)))
}

/// Draws the link between S1 and S2.
fn link_sample(case: &Case) -> Option<Html> {
    let scene = Scene::of(&case.final_cluster()?, &Scene::default());
    let mark: &LinkMark = scene.links.first()?;
    let plan = Plan::new(LINK_SAMPLE_SIZE, false, &[ServerId(1), ServerId(2)], &[]);
    let drawn = html! {
        <g data-link={mark.name()}>{ link(mark, &plan, case.name == "selected-link")? }{ discs(&scene, &plan) }</g>
    };
    Some(figure(case.name, case.says, sample_svg(LINK_SAMPLE_SIZE, drawn)))
}

/// Draws a few servers on the two sides of a split.
fn split_sample(case: &Case) -> Option<Html> {
    let cluster = case.final_cluster()?;
    let (scene, sides) = (Scene::of(&cluster, &Scene::default()), sides(&cluster));
    let groups = sides.iter().map(|side| side.servers.clone()).collect();
    let input =
        LayoutInput { size: VOTE_SAMPLE_SIZE, servers: scene.server_ids(), groups, ..LayoutInput::default() };
    let layout = Rc::new(Layout::new(&input));
    let drawn = html! { <>{ discs(&scene, &layout.plan) }<Split scenery={Scenery { layout, sides }} has_verdicts=true /></> };
    Some(figure(case.name, case.says, sample_svg(VOTE_SAMPLE_SIZE, drawn)))
}

/// Draws a few servers in their regions.
fn region_sample(case: &Case) -> Option<Html> {
    let cluster = case.final_cluster()?;
    let scene = Scene::of(&cluster, &Scene::default());
    let input = LayoutInput { size: VOTE_SAMPLE_SIZE, servers: scene.server_ids(), ..LayoutInput::default() };
    let layout = Layout::new(&input);
    let links = scene.links.iter().filter_map(|mark| link(mark, &layout.plan, false));
    let regions = regions::draw(&Regions::of(&cluster)?, &layout, &mut Vec::new());
    let drawn =
        html! { <g class="has-regions"><g>{ for links }</g>{ regions }{ discs(&scene, &layout.plan) }</g> };
    Some(figure(case.name, case.says, sample_svg(VOTE_SAMPLE_SIZE, drawn)))
}

/// Draws client c1.
fn client_sample(case: &Case) -> Option<Html> {
    let scene = Scene::of(&case.final_cluster()?, &Scene::default());
    let mark = scene.clients.first()?;
    let plan = Plan { worded: true, ..Plan::new(CLIENT_SAMPLE_SIZE, false, &[], &[ClientId(1)]) };
    let at = Point { x: 27.0, y: CLIENT_SAMPLE_SIZE.height / 2.0 };
    let drawn = html! { <g data-client="c1">{ client(mark, at, &plan, case.name == "selected-client") }</g> };
    Some(figure(case.name, case.says, sample_svg(CLIENT_SAMPLE_SIZE, drawn)))
}

fn logs_sample(case: &Case) -> Option<Html> {
    let cluster: Cluster = case.final_cluster()?;
    Some(html! {
        <figure key={case.name} class="log-figure" data-mark={case.name}>
            { static_view(&cluster) }<figcaption>{ case.says }</figcaption>
        </figure>
    })
}
