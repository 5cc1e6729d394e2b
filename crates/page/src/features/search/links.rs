//! Palette items that select, cut and heal links.

use crate::base::selection::Selection;
use crate::facts::seated_servers;
use crate::features::commands::action::Command;
use crate::features::search::state::Item;
use crate::model::action::Action;
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Statement};
use crate::words::language::{Phrase, phrase};

/// Returns the items for all links between servers.
pub fn all(cluster: &Cluster) -> Vec<Item> {
    let ids: Vec<ServerId> = seated_servers(cluster).collect();
    let pairs = ids.iter().flat_map(|from| ids.iter().map(move |to| (*from, *to)));
    pairs.filter(|(from, to)| from != to).flat_map(|(from, to)| link_items(cluster, from, to)).collect()
}

fn link_items(cluster: &Cluster, from: ServerId, to: ServerId) -> Vec<Item> {
    let is_cut = |from: ServerId, to: ServerId| cluster.network.is_cut(from.into(), to.into());
    let ends = |both| Ends { from: from.into(), to: to.into(), both };
    let item = |name: Phrase, statement: Statement| {
        Item::new(
            phrase!("message.group_links").text(),
            name.to_string(),
            statement.to_string(),
            Action::Command(Command::Pressed(statement)),
        )
    };
    let (both_ways, one_way) = (format!("{from} – {to}"), format!("{from} → {to}"));
    let mut items = Vec::new();
    if from < to {
        let select = Action::Select(Some(Selection::Link(ends(true))));
        items.push(Item::new(
            phrase!("message.group_links").text(),
            phrase!("palette.select_link", link = both_ways.clone()).to_string(),
            "",
            select,
        ));
        if !is_cut(from, to) && !is_cut(to, from) {
            items.push(item(phrase!("palette.cut", link = both_ways), Statement::Cut(ends(true))));
        }
    }
    items.push(match is_cut(from, to) {
        true => item(phrase!("palette.heal", link = one_way), Statement::Heal(Some(ends(false)))),
        false => item(phrase!("palette.cut", link = one_way), Statement::Cut(ends(false))),
    });
    items
}
