//! The words for a server that is no member.

use crate::facts::{Standing, has_failed_to_join, standing};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::words::language::{Phrase, phrase};

/// Returns the word beside a server that is no member: it is leaving until its removal is committed.
pub fn outsider_label(cluster: &Cluster, id: ServerId) -> Phrase {
    match standing(cluster, id) {
        Standing::Leaving => phrase!("log.leaving"),
        Standing::Member | Standing::Removed if has_failed_to_join(cluster, id) => phrase!("log.not_joined"),
        Standing::Member | Standing::Removed => phrase!("log.removed"),
    }
}

/// Like [`outsider_label`], for the heading of the server's menu.
pub fn describe_outsider(cluster: &Cluster, id: ServerId) -> Phrase {
    match standing(cluster, id) {
        Standing::Leaving => phrase!("menu.is_leaving"),
        Standing::Member | Standing::Removed if has_failed_to_join(cluster, id) => phrase!("menu.not_joined"),
        Standing::Member | Standing::Removed => phrase!("menu.is_removed"),
    }
}
