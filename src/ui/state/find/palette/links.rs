//! Palette items that select, cut and heal links.

use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Statement};
use crate::ui::base::selection::Selection;
use crate::ui::state::find::palette::items::Item;
use crate::ui::state::msg::Msg;

/// Returns the items for all links between servers.
pub fn all(cluster: &Cluster) -> Vec<Item> {
    let ids: Vec<ServerId> = cluster.machines.keys().copied().collect();
    let pairs = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    pairs.filter(|(from, to)| from != to).flat_map(|(from, to)| link_items(cluster, from, to)).collect()
}

fn link_items(cluster: &Cluster, from: ServerId, to: ServerId) -> Vec<Item> {
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    let ends = |both| Ends { from: from.into(), to: to.into(), both };
    let item = |name: String, statement: Statement| {
        Item::new("Links", name, statement.to_string(), Msg::Say(statement))
    };
    let mut items = Vec::new();
    if from < to {
        let select = Msg::Select(Some(Selection::Link(ends(true))));
        items.push(Item::new("Links", format!("Select the link {from} – {to}"), "", select));
        if !is_cut(from, to) && !is_cut(to, from) {
            items.push(item(format!("Cut {from} – {to}"), Statement::Cut(ends(true))));
        }
    }
    items.push(match is_cut(from, to) {
        true => item(format!("Heal {from} → {to}"), Statement::Heal(Some(ends(false)))),
        false => item(format!("Cut {from} → {to}"), Statement::Cut(ends(false))),
    });
    items
}
