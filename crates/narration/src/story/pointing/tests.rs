use super::*;
use crate::fixture::cluster;

/// S1 leads a minority and holds `x = 2` at index 3. S2 and S3 have saved `x = 3` at index 4.
const SPLIT: &str = "timeout S1\nrun 100ms\nSET x 1\nrun 100ms\npartition S1 | S2 S3\nSET x 2 @S1\ntimeout S2\n\
                     run 100ms\nc2: SET x 3 @S2\nrun 100ms";

fn point(caption: &str) -> Pointing {
    Pointing::find(caption, &cluster(SPLIT), &[(ClientId(1), "Ann".into())])
}

fn list_dim_servers(caption: &str) -> Vec<u16> {
    let pointing = point(caption);
    (1..=3).filter(|id| pointing.dims_server(ServerId(*id))).collect()
}

fn list_dim_indexes(caption: &str, server: u16) -> Vec<u64> {
    let pointing = point(caption);
    (1..=4).filter(|index| pointing.dims_entry(ServerId(server), Index(*index))).collect()
}

#[test]
fn a_caption_without_exact_names_dims_nothing() {
    let captions = [
        "The leader waits.",
        "S12, AS1, S1x and s1",
        "max = 2, x = 25, x = 2.5, a/x = 2",
        "Anna, c9",
        "entry 9",
    ];
    for caption in captions {
        assert_eq!(list_dim_servers(caption), [0; 0], "{caption}");
        assert_eq!(list_dim_indexes(caption, 2), [0; 0], "{caption}");
    }
}

#[test]
fn named_servers_and_the_holders_of_named_entries_are_in_full_ink() {
    assert_eq!(list_dim_servers("S2's log"), [1, 3]);
    assert_eq!(list_dim_servers("请S2投票"), [1, 3]);
    assert_eq!(list_dim_servers("S1–2"), [3]);
    assert_eq!(list_dim_servers("Watch x = 3."), [1]);
    assert_eq!(list_dim_servers("After SET x 2"), [2, 3]);
    assert_eq!(list_dim_servers("Ann's write"), [2, 3]);
    assert_eq!(list_dim_servers("Entry 4"), [1]);
}

#[test]
fn an_entry_that_conflicts_with_a_named_one_is_not_dimmed() {
    assert_eq!(list_dim_indexes("x = 2", 2), [1, 2, 4]);
    assert_eq!(list_dim_indexes("S2", 2), [0; 0]);
    assert_eq!(list_dim_indexes("S2", 3), [1, 2, 3, 4]);
}

#[test]
fn a_sentence_shows_each_named_entry_as_its_cell() {
    let sentence = "S2 has x = 3, not x = 2 or x = 7.";
    let pointing = point(sentence);
    let pieces = pointing.split(sentence);
    assert_eq!(String::from_iter(pieces.iter().map(|piece| piece.text)), sentence);
    let cells = pieces.iter().filter_map(|piece| match piece.mention? {
        Mention::Entry(cell) => Some((piece.text, cell.term.0, cell.is_saved)),
        Mention::Servers(..) | Mention::Client(_) | Mention::Index(_) => None,
    });
    assert_eq!(Vec::from_iter(cells), [("x = 3", 2, true), ("x = 2", 1, false)]);
}

#[test]
fn details_appear_only_when_the_caption_speaks_of_them() {
    let pointing = point("Timers run down, and S1 lowers `nextIndex`. The metadata stays.");
    let asked = Detail::ALL.into_iter().filter(|detail| pointing.asks_for(*detail));
    assert_eq!(Vec::from_iter(asked), [Detail::Progress, Detail::Timers]);
}

#[test]
fn clients_have_the_names_that_a_lesson_gave_them() {
    let pointing = point("Ann waits.");
    assert_eq!([1, 2].map(|id| pointing.client_name(ClientId(id))), ["Ann", "c2"]);
    assert_eq!([1, 2].map(|id| pointing.dims_client(ClientId(id))), [false, true]);
}
