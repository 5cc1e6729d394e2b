//! Invisible buttons over servers and clients, for keyboards and screen readers.
//!
//! Each is positioned by a `foreignObject`, because the content security policy forbids `style` attributes. It needs
//! an explicit namespace, or Yew would create it as SVG.

use std::rc::Rc;

use yew::prelude::*;

use crate::raft::ServerId;
use crate::sim::statement::ClientId;
use crate::ui::base::selection::Selection;
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::{MIN_TOUCH_SIZE, Plan, Point, Size, TAG_SIZE};
use crate::ui::draw::glyph::client::ClientMark;
use crate::ui::draw::glyph::px;
use crate::ui::draw::glyph::server::ServerMark;
use crate::ui::view::ring::groups::Groups;
use crate::ui::view::ring::scene::Scene;
use crate::words::language::phrase;

const XHTML_NAMESPACE: &str = "http://www.w3.org/1999/xhtml";

/// What the buttons are made from.
#[derive(Properties)]
pub struct Props {
    /// The marks to show.
    pub scene: Rc<Scene>,
    /// The positions of servers and clients.
    pub plan: Rc<Plan>,
    /// The selection.
    pub selection: Option<Selection>,
    /// The groups of a partition that is being made.
    pub groups: Option<Groups>,
    /// A card for each client; empty if they are drawn as tags.
    #[prop_or_default]
    pub cards: Vec<Rect>,
    /// The servers picked as an answer, or `None` if no question asks for servers.
    #[prop_or_default]
    pub picked: Option<Vec<ServerId>>,
    /// The servers that answer an open question when they are pressed.
    #[prop_or_default]
    pub options: Vec<ServerId>,
    /// A server or client was pressed.
    pub press: Callback<Selection>,
    /// A server was pressed twice, to kill or start it.
    pub strike: Callback<ServerId>,
}

/// Ignores the callbacks, which depend only on the compared properties.
impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let (scene, before) = (&self.scene, &other.scene);
        Rc::ptr_eq(&scene.servers, &before.servers)
            && Rc::ptr_eq(&scene.clients, &before.clients)
            && Rc::ptr_eq(&scene.links, &before.links)
            && Rc::ptr_eq(&self.plan, &other.plan)
            && (&self.picked, &self.options) == (&other.picked, &other.options)
            && (self.selection, &self.groups) == (other.selection, &other.groups)
    }
}

/// Draws a button for each server and client, and one for the links.
#[component]
pub fn Buttons(props: &Props) -> Html {
    let at = use_state(|| 0);
    // Without a role an SVG is a document of its own, and Orca is silent when the focus enters or leaves it.
    html! {
        <svg class="hits" role="none">
            <g role="group" aria-label={phrase!("ring.servers").text()}>{ for props.scene.servers.iter().filter_map(|mark| server_button(props, mark)) }</g>
            <g role="group" aria-label={phrase!("ring.links").text()}>{ for link_button(props, &at) }</g>
            <g role="group" aria-label={phrase!("ring.clients").text()}>{ for props.scene.clients.iter().enumerate().filter_map(|(nth, mark)| client_button(props, mark, props.cards.get(nth))) }</g>
        </svg>
    }
}

fn server_button(props: &Props, mark: &ServerMark) -> Option<Html> {
    let id = mark.id;
    let at = props.plan.servers.get(&id)?.at;
    let across = 2.0 * props.plan.scale.hit_radius();
    let label = match &props.groups {
        Some(groups) => {
            phrase!("ring.server.grouped", server = &mark.name, letter = groups.letter(id).to_string())
                .to_string()
        }
        None => mark.name.clone(),
    };
    let is_selected = props.selection == Some(Selection::Server(id)) && props.groups.is_none();
    let pressed = props.picked.as_ref().map_or(is_selected, |picked| picked.contains(&id));
    let press = props.press.reform(move |_: MouseEvent| Selection::Server(id));
    let strike = props.strike.reform(move |_: MouseEvent| id);
    let button = html! {
        <button xmlns={XHTML_NAMESPACE} class={classes!("hit", props.options.contains(&id).then_some("is-option"))} aria-label={label} aria-pressed={pressed.to_string()} onclick={press} ondblclick={strike}
            data-server={id.to_string()} data-role={mark.role_name()} data-state={mark.state_name()}
            data-term={mark.term.to_string()} data-member={mark.member.to_string()}></button>
    };
    Some(centred_html(id.to_string(), at, Size { width: across, height: across }, button))
}

/// Draws the one keyboard button for links. The up and down arrows move it from link to link.
fn link_button(props: &Props, at: &UseStateHandle<usize>) -> Option<Html> {
    let links = &props.scene.links;
    let index = **at % links.len().max(1);
    let mark = links.get(index)?;
    let middle = props.plan.link(mark.ends.0, mark.ends.1)?.at(0.5);
    let selection = Selection::Link(mark.both());
    let press = props.press.reform(move |_: MouseEvent| selection);
    let (at, count) = (at.clone(), links.len());
    let walk = Callback::from(move |event: KeyboardEvent| {
        let next = match &*event.key() {
            "ArrowDown" => index + 1,
            "ArrowUp" => index + count - 1,
            _ => return,
        };
        event.prevent_default();
        at.set(next % count);
    });
    let pressed = props.selection == Some(selection);
    let label =
        phrase!("ring.link.button", link = mark.accessible_name(), n = index + 1, all = count).to_string();
    let button = html! {
        <button xmlns={XHTML_NAMESPACE} class="hit link-hit" aria-label={label} aria-pressed={pressed.to_string()} onclick={press} onkeydown={walk}>
            { format!("{} – {}", mark.ends.0, mark.ends.1) }
        </button>
    };
    Some(centred_html("link".into(), middle, Size { width: 76.0, height: 30.0 }, button))
}

fn client_button(props: &Props, mark: &ClientMark, card: Option<&Rect>) -> Option<Html> {
    let id: ClientId = mark.id;
    let at = *props.plan.clients.get(&id)?;
    let width = TAG_SIZE.width * props.plan.scale.tag_scale() + 10.0;
    let pressed = props.selection == Some(Selection::Client(id));
    let press = props.press.reform(move |_: MouseEvent| Selection::Client(id));
    let button = html! {
        <button xmlns={XHTML_NAMESPACE} class="hit tag" aria-label={mark.name.clone()} aria-pressed={pressed.to_string()} onclick={press}
            data-client={id.to_string()}></button>
    };
    // Narrow boxes are probably touch screens and need a larger target.
    let height = if props.plan.scale.beside { TAG_SIZE.height + 8.0 } else { MIN_TOUCH_SIZE };
    let (at, width, height) =
        card.map_or((at, width, height), |card| (card.center, card.size.width, card.size.height.max(height)));
    Some(centred_html(id.to_string(), at, Size { width, height }, button))
}

/// Centres HTML content at a point.
fn centred_html(key: String, at: Point, size: Size, content: Html) -> Html {
    html! {
        <foreignObject {key} x={px(at.x - size.width / 2.0)} y={px(at.y - size.height / 2.0)}
            width={px(size.width)} height={px(size.height)}>{ content }</foreignObject>
    }
}
