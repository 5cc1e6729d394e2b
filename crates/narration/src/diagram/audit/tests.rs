//! Tests that the audit accepts a claim at its own event, and at no other.

use super::*;
use crate::raft::Term;
use crate::recording::{Player, Recording};

const S1: ServerId = ServerId(1);
const S2: ServerId = ServerId(2);

/// S1 repairs the log of S2 entry by entry. Later it misses an election, and sends S2 a heartbeat of its old term.
const REPAIR: &str = "cluster 3
set timers=off back-up=entry
given S1 term=3 log=1,3,3
given S2 term=3 log=1,2
timeout S1
run 300ms
partition S1 | S2 S3
timeout S3
run 100ms
heal
beat S1
run 100ms";

/// Returns the labels on the claim's row, for each event of `REPAIR` at which the audit accepts the claim.
fn labels_where_true(claim: Claim) -> Vec<String> {
    let (recording, end) = Recording::of_text(REPAIR).unwrap();
    let mut checked = CheckedCluster::new(&recording.setup).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.run_to(end);
    let mut reader = Reader::new(&checked.cluster, EventId(0), Time(0), Style::default()).0;
    let mut labels = Vec::new();
    for event in player.events().iter() {
        let change = Change::replay(event, &mut checked);
        let captions = reader.read(event, change.checked).captions;
        if change.is_true(&claim) {
            let on_row = captions.into_iter().filter(|it| it.row == claim.row());
            labels.push(on_row.flat_map(|it| it.lines).collect());
        }
    }
    labels
}

#[test]
fn a_refusal_is_true_only_with_its_real_reason() {
    let refuses = |prev, why| labels_where_true(Claim::Log(S2, LogClaim::Refuses { prev: Index(prev), why }));
    assert_eq!(refuses(3, Refusal::Missing { last: Index(2) }), ["no: lacks entry 3"]);
    assert_eq!(refuses(2, Refusal::Conflict { own: Term(2) }), ["no: entry 2 differs"]);
    assert_eq!(refuses(4, Refusal::StaleTerm), ["no: old term"]);
    assert!(refuses(3, Refusal::StaleTerm).is_empty());
    assert!(refuses(1, Refusal::Conflict { own: Term(1) }).is_empty());
}

#[test]
fn a_retry_is_true_only_with_the_real_next_index() {
    let backs_up = |index| {
        labels_where_true(Claim::Log(S1, LogClaim::BacksUp { follower: S2, next_index: Index(index) }))
    };
    assert_eq!(backs_up(3), ["retries S2 from entry 3"]);
    assert_eq!(backs_up(2), ["retries S2 from entry 2"]);
    assert!(backs_up(1).is_empty());
}
