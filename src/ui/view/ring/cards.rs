//! Fits a client's card to its text: one line if the text is short, and otherwise as many as the stage has room for.

use std::rc::Rc;

use crate::sim::cluster::Cluster;
use crate::store::shown;
use crate::ui::draw::geometry::layout::{Layout, card_size};
use crate::ui::draw::geometry::text::wrap;
use crate::ui::draw::geometry::{Scale, Size};
use crate::ui::draw::glyph::client::{ClientMark, measure_card, measure_line};
use crate::ui::view::ring::scene::Scene;
use crate::ui::view::ring::wording::{name_client, name_written_value, spell_out_call};

/// The widths at which a card's text is wrapped, in em, in the order in which they are tried.
const LINE_WIDTHS: [f64; 4] = [17.0, 13.0, 10.0, 7.0];
/// The width of the widest card with only one line, in em.
const MAX_LINE_WIDTH: f64 = 15.0;
const MAX_LINES: usize = 5;
/// A longer text fits no card.
const MAX_BYTES: usize = 240;

/// A client's whole text.
#[derive(Clone, PartialEq)]
pub(crate) struct CardText {
    name: String,
    /// The command that follows the name; empty if `told` includes it.
    wants: String,
    told: String,
    /// What replaces `told` if that is too long for one line; `None` unless the logs show the rest.
    brief: Option<String>,
}

impl CardText {
    /// Returns the text of each client of a scene. Under a load there is none, because it would change too fast. The
    /// upcoming requests of a lesson have no calls yet, and keep the scene's words.
    pub(super) fn list(cluster: &Cluster, scene: &Scene, is_plain: bool, shows_logs: bool) -> Vec<CardText> {
        let mut texts = Vec::new();
        for mark in scene.clients.iter().filter(|_| cluster.loads.is_empty()) {
            let name = name_client(mark, is_plain, scene.clients.len());
            let mut text = CardText { name, wants: mark.wants.clone(), told: mark.told.clone(), brief: None };
            let call = cluster.clients.get(&mark.id).and_then(|client| client.latest());
            match call.filter(|_| !mark.is_upcoming) {
                Some(call) if mark.wants.is_empty() => {
                    text.told = spell_out_call(call, true);
                    text.brief = name_written_value(call).filter(|_| shows_logs);
                }
                Some(call) => text.wants = shown::command(&call.operation.command),
                None => {}
            }
            texts.push(text);
        }
        texts
    }

    /// Returns the ways to wrap the text, each with the size of its card.
    fn list_versions(&self, scale: Scale) -> Vec<(CardText, Size)> {
        let usual = card_size(scale);
        let mut versions = Vec::new();
        for told in [&self.told].into_iter().chain(&self.brief) {
            let needed = measure_line(&self.name, &self.wants, told, scale.font);
            if needed.width <= MAX_LINE_WIDTH * scale.font {
                let size = Size { width: needed.width.max(usual.width), ..needed };
                versions.push((CardText { told: told.clone(), ..self.clone() }, size));
            }
        }
        for width in LINE_WIDTHS.into_iter().filter(|_| self.wants.len() + self.told.len() <= MAX_BYTES) {
            let title = wrap(&format!("{}{}", self.name, self.wants), width).join("\n");
            let told = wrap(&self.told, width).join("\n");
            let needed = measure_card(&title, &told, scale.font);
            let lines = title.lines().count() + told.lines().count();
            if lines <= MAX_LINES && needed.width <= (LINE_WIDTHS[0] + 3.0) * scale.font {
                let wants = title.get(self.name.len()..).unwrap_or_default().to_owned();
                let size =
                    Size { width: needed.width.max(usual.width), height: needed.height.max(usual.height) };
                versions.push((CardText { wants, told, ..self.clone() }, size));
            }
        }
        versions
    }
}

/// Resizes each card of a layout for its text, as far as there is room.
pub(super) fn resize(layout: &mut Layout, texts: &[CardText]) {
    for (nth, text) in texts.iter().enumerate().take(layout.cards.len()) {
        let sizes = Vec::from_iter(text.list_versions(layout.plan.scale).into_iter().map(|(_, size)| size));
        layout.resize_card(nth, &sizes);
    }
}

/// Returns the scene with the whole text of each client whose card has room for it.
pub(super) fn fill(scene: &Scene, layout: &Layout, texts: &[CardText]) -> Rc<Scene> {
    let mut clients = scene.clients.to_vec();
    for ((mark, text), card) in clients.iter_mut().zip(texts).zip(&layout.cards) {
        let mut versions = text.list_versions(layout.plan.scale).into_iter();
        if let Some((CardText { wants, told, .. }, _)) = versions.find(|(_, size)| card.size == *size) {
            *mark = ClientMark { wants, told, ..mark.clone() };
        }
    }
    Rc::new(Scene { clients: Rc::new(clients), ..scene.clone() })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;
    use crate::ui::draw::geometry::layout::LayoutInput;
    use crate::ui::view::ring::wording::Wording;

    /// Returns what the card of a waiting client says.
    fn read_card(command: &str, shows_logs: bool) -> String {
        let cluster = cluster(&format!("set timers=off fsync=0ms\ntimeout S1\nsettle\n{command}"));
        let scene = Scene::with_wording(&cluster, &Scene::default(), Wording { plain: true, quiz: false });
        let mut layout = Layout::new(&LayoutInput {
            size: Size { width: 560.0, height: 390.0 },
            client_cards: true,
            servers: scene.server_ids(),
            clients: scene.client_ids(),
            ..LayoutInput::default()
        });
        let usual = layout.cards[0];
        let texts = CardText::list(&cluster, &scene, true, shows_logs);
        resize(&mut layout, &texts);
        assert!(layout.cards[0].overlap(usual) > 0.0, "the card keeps its place");
        fill(&scene, &layout, &texts).clients[0].told.replace('\n', " ")
    }

    #[test]
    fn a_card_has_the_whole_command_where_there_is_room() {
        let write = "SET user:42:email ada@example.org";
        assert_eq!(read_card(write, false), "writes user:42:email = ada@example.org");
        assert_eq!(read_card("SET flags/checkout beta", true), "writes beta", "the logs have the key");
        assert_eq!(read_card("SET x 1", true), "writes x = 1");
        assert_eq!(read_card("HSET pet kind:cat", false), "sends HSET pet kind:cat");
        assert_eq!(read_card(&format!("SET {} 1", "k".repeat(60)), false), "sends a write");
    }
}
