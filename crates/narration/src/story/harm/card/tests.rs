use super::*;
use crate::fixture::{play, play_at_random};
use crate::recording::Player;

/// S3 misses the saved `x = 1`, and is elected without the rule that would have prevented that.
const MISSED_WRITE: &str = "set timers=off\nbreak vote-for-fresh-log\ntimeout S1\nrun 100ms\npartition S1 S2 | S3\n\
                            SET x 1\nrun 100ms\nkill S1\nheal\ntimeout S3\nrun 100ms";

fn card(player: &Player) -> Option<HarmCard> {
    HarmCard::of(&player.checked().cluster, player.checked().witness.violations(), player.events())
}

#[test]
fn a_lost_write_names_its_client_and_the_server_that_still_has_it() {
    let card = card(&play(MISSED_WRITE)).unwrap();
    assert_eq!(card.heading, "Saved, yet lost");
    assert_eq!((card.exhibit.as_str(), card.is_struck), ("t1  x = 1", true));
    assert_eq!(card.victim, Some((ClientId(1), true)));
    assert_eq!(card.remainder.as_deref(), Some("S1 still has it."));
    assert_eq!(card.place, Some(Place::Entry(ServerId(2), Index(2))));
}

#[test]
fn an_old_read_shows_its_answer() {
    let script = "set reads=local\ntimeout S1\nrun 100ms\nSET x 1\nrun 100ms\npartition S1 | S2 S3\ntimeout S2\nrun 100ms\n\
                  SET x 2 @S2\nrun 100ms\nc2: GET x @S1\nrun 100ms";
    let card = card(&play(script)).unwrap();
    assert_eq!(card.exhibit, "GET x → \"1\"");
    assert_eq!(card.place, Some(Place::Client(ClientId(2))));
    assert_eq!(card.promise, state_promise(Invariant::Linearizability).to_string());
}

#[test]
fn each_invariant_has_a_promise_of_its_own() {
    let promises = std::collections::BTreeSet::from(Invariant::ALL.map(|it| state_promise(it).to_string()));
    assert_eq!(promises.len(), Invariant::ALL.len());
}

#[test]
fn a_run_has_a_card_exactly_if_it_has_a_red_line() {
    for seed in 0..8 {
        let player = play_at_random(seed, 300);
        let checked = player.checked();
        let line =
            super::super::write_red_line(&checked.cluster, checked.witness.violations(), player.events());
        assert_eq!(card(&player).is_some(), line.is_some(), "seed {seed}");
    }
}
