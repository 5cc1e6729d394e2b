use proptest::prelude::*;

use super::locks::Locks;
use super::*;
use crate::raft::Time;
use crate::recording::{Moment, Player};
use crate::sim::statement::{Setup, Statement};
use crate::world::World;

/// Plays a random world for a number of steps.
fn random_run(seed: u64, steps: usize) -> Player {
    let mut world = World::new(seed);
    let mut player = Player::new(world.setup.clone()).unwrap();
    for _ in 0..steps {
        match world.statement(&player.checked().cluster) {
            Some(Statement::Settle(_)) => {}
            Some(statement) => drop(player.act(statement)),
            None => drop(player.step()),
        }
    }
    player
}

fn link_of(player: &Player) -> Link {
    let view = View { selected: Some("data-server=S2".into()), ..View::default() };
    Link { view, ..link_to(player.recording().clone(), player.now(), player.moment()) }
}

fn link_to(recording: Recording, end: Time, now: Moment) -> Link {
    let open = SavedBranch { recording, end, now, ..SavedBranch::default() };
    Link { run: open.into(), ..Link::default() }
}

/// Returns all events of a run as text.
fn events_text(player: &Player) -> String {
    format!("{:?}", player.events())
}

#[test]
fn a_run_round_trips_through_a_link() {
    for seed in 0..25 {
        let player = random_run(seed, 400);
        let link = link_of(&player);
        let again = Link::decode(&format!("https://example.org/?x=1{}", link.encode())).unwrap();
        assert_eq!(again, link, "seed {seed}");
        let mut other = Player::open(again.run.open.recording).unwrap();
        other.go_to(link.run.open.now);
        assert_eq!(events_text(&other), events_text(&player), "seed {seed}");
        other.run_to(link.run.open.end);
        other.go_to(link.run.open.now);
        assert_eq!(events_text(&other), events_text(&player), "seed {seed}: back again");
    }
}

/// Version 1 links, which must keep opening.
const FIXTURES: [(&str, &str); 2] = include!("fixtures.in");

#[test]
fn links_of_the_first_version_open() {
    for (fragment, script) in FIXTURES {
        let link = Link::decode(fragment).unwrap();
        assert_eq!(link.run.open.recording.to_script(link.run.open.end), script);
        assert_eq!(link.run.open.now, Moment::end_of(Time(1_500_000)));
        assert_eq!(link.view, View::default());
    }
    assert!(Link::decode(FIXTURES[1].0).unwrap().options.playing);
}

/// A version 2 assignment, which must keep its locks.
const ASSIGNMENT: (&str, &str) = include!("assignment.in");

#[test]
fn version_2_links_open_with_their_locks() {
    let link = Link::decode(ASSIGNMENT.0).unwrap();
    assert_eq!(link.run.open.recording.to_script(link.run.open.end), ASSIGNMENT.1);
    assert_eq!(link.options.locks.print(), "settings,faults,solutions");
    assert_eq!(link.encode(), ASSIGNMENT.0);
}

#[test]
fn a_link_without_locks_uses_version_1() {
    let version = |link: &Link| URL_SAFE_NO_PAD.decode(&link.encode()[MARK.len()..]).unwrap()[0];
    assert_eq!(version(&Link::default()), 1);
    let options = Options { locks: Locks::read("console"), ..Options::default() };
    assert_eq!(version(&Link { options, ..Link::default() }), 2);
}

#[test]
fn the_origin_adds_few_characters() {
    for seed in 0..10 {
        let player = random_run(seed, 400);
        let mut links = [link_of(&player), link_of(&player)];
        links[0].run.open.origin = player.origin();
        links[1].run.open.origin = Origin::default();
        let [fragment, without] = links.each_ref().map(Link::encode);
        assert!(fragment.len() <= without.len() + 64, "{} and {}", fragment.len(), without.len());
        assert_eq!(Link::decode(&fragment).as_ref(), Ok(&links[0]));
        assert_eq!(Link::decode(&without).map(|link| link.run.open.origin), Ok(Origin::default()));
    }
}

#[test]
fn options_round_trip() {
    for mask in 0..32 {
        let chosen = |bit: u32| mask >> bit & 1 == 1;
        let options = Options {
            playing: chosen(0),
            embedded: chosen(1),
            presenting: chosen(2),
            without_console: chosen(3),
            locks: if chosen(4) { Locks::read("settings,solutions") } else { Locks::default() },
        };
        let view = View {
            seen: chosen(0).then_some((5, 700)),
            slowed: chosen(1).then_some(30),
            told: chosen(3).then_some(12),
            selected: chosen(2).then(|| "data-event=7".into()),
            range: chosen(1).then_some(crate::figures::clients::TimeRange { from: Time(2), to: Time(8) }),
        };
        let now = Moment { at: Time(7), after: chosen(3).then_some(2) };
        let link = Link { options, view, ..link_to(Recording::default(), Time(9), now) };
        assert_eq!(Link::decode(&link.encode()), Ok(link));
    }
}

#[test]
fn the_first_line_needs_only_the_time() {
    let at = |line: &str| opening::read(line).map(|(moment, ..)| moment.at);
    assert_eq!(at("1862007 us"), Some(Time(1_862_007)));
    assert_eq!(at("1862007 us playing"), Some(Time(1_862_007)));
    assert_eq!(at("1862007 usual"), None);
}

#[test]
fn invalid_links_get_clear_errors() {
    let check = |text: &str, expected: &str| {
        assert_eq!(Link::decode(text).unwrap_err().to_string(), expected, "{text}")
    };
    let foreign = "This is not a link to a run.";
    for text in ["", "hello", "https://example.org/", "#theme=dark", "%%%", "AAAA", "a picture.png"] {
        check(text, foreign);
    }
    check("#run=", "This link is cut short: its end is missing.");
    check("#run=BAAA", "This link is from a newer version: it has format 4, and 3 is known here.");
    let packed = |text: &str| {
        let mut writer = Writer::new(VERSION);
        writer.bytes(&compress_to_vec_zlib(text.as_bytes(), 6));
        URL_SAFE_NO_PAD.encode(&writer.bytes)
    };
    check(&packed("hello"), "This link holds no recording: its first line is not a time.");
    check(
        &packed("5 us \nfrob\n"),
        "This link holds no recording: line 1: unknown statement frob; `help` lists them all.",
    );
    check(&packed("5 us \nrun 1s\n"), "This link holds no recording: line 1 is not allowed in one.");
    check(
        &packed("5 us \n# Branch 0, lost: Main\nat 5us\n"),
        "This link holds no recording: `Branch 0, lost: Main` can't be read.",
    );
    check(&packed(&"x".repeat(MAX_UNPACKED_BYTES + 1)), "The run in this link is too large.");
    let bomb = packed(&"x".repeat(50 << 20));
    assert!(bomb.len() < 100_000, "{}", bomb.len());
    check(&bomb, "The run in this link is too large.");
}

#[test]
fn a_truncated_link_is_reported() {
    let link = link_of(&random_run(3, 300)).encode();
    for end in MARK.len()..link.len() {
        assert_eq!(Link::decode(&link[..end]), Err(LinkError::CutShort), "{end} of {}", link.len());
    }
}

#[test]
fn a_link_is_found_in_a_saved_message_but_not_in_a_script() {
    let link = sample_link();
    let wrapped =
        |width, gap| link.as_bytes().chunks(width).map(String::from_utf8_lossy).collect::<Vec<_>>().join(gap);
    for text in [
        format!("Hello,\n\nsee [my run](https://a.example/{link}) please\n"),
        format!("[InternetShortcut]\r\nURL=https://a.example/{link}\r\n"),
        format!("_a.example/{link}_"),
        link.replace(MARK, "%2523run%253d"),
        wrapped(40, "=\n").replace(MARK, "#run=3D"),
        wrapped(3, "\r> "),
        wrapped(30, " "),
        wrapped(30, "%20"),
        wrapped(30, "\u{200b}"),
    ] {
        assert!(is_link(&text), "{text}");
        assert_eq!(Link::decode(&text), Link::decode(&link), "{text}");
    }
    assert!(!is_link(&format!("# From https://a.example/{link}\ncluster 3\nkil S1\n")));
}

#[test]
fn a_link_survives_mail_and_chat() {
    let link = sample_link();
    let read = Link::decode(&link).unwrap();
    let wrapped = |end: &str| {
        let lines: Vec<&str> =
            link.as_bytes().chunks(30).map(|line| std::str::from_utf8(line).unwrap()).collect();
        lines.join(end)
    };
    let pasted = [
        format!("Look at <https://raft.example/{link}>."),
        format!("https://raft.example/{link}&utm_source=mail"),
        format!("https://raft.example/{}", link.replace('#', "%23")),
        format!("> https://raft.example/{}\n> See you tomorrow", wrapped("\n> ")),
        format!("https://raft.example/{}\nThanks", wrapped("=\r\n")),
    ];
    for text in pasted {
        assert_eq!(Link::decode(&text).as_ref(), Ok(&read), "{text}");
    }
}

#[test]
fn a_script_that_mentions_a_link_is_not_a_link() {
    let link = sample_link();
    assert!(is_link(&format!("\n  {link}\n")) && is_link(&format!("https://raft.example/{link}")));
    assert!(!is_link(&format!("# from https://raft.example/{link}\nkill S1")) && !is_link("kill S1"));
}

fn sample_link() -> String {
    let recording = Recording { setup: Setup { servers: 5, ..Setup::default() }, ..Recording::default() };
    link_to(recording, Time(5_000_000), Moment::end_of(Time(3))).encode()
}

proptest! {
    #[test]
    fn one_changed_character_is_detected(at: prop::sample::Index, letter in "[A-Za-z0-9_-]") {
        let link = sample_link();
        let at = MARK.len() + at.index(link.len() - MARK.len());
        let mut altered = link.clone();
        altered.replace_range(at..=at, &letter);
        // Changing a padding bit changes nothing.
        prop_assert!(Link::decode(&altered).is_ok_and(|read| Ok(read) == Link::decode(&link)) || Link::decode(&altered).is_err());
    }

    #[test]
    fn no_text_causes_a_panic(text: String, coded in "[A-Za-z0-9_-]{0,200}") {
        let _ = Link::decode(&text);
        let _ = Link::decode(&coded);
        let _ = Link::decode(&format!("#run=AQ{coded}"));
    }
}

#[test]
fn a_link_that_could_not_be_opened_is_not_offered() {
    let check = |writes: usize| {
        let lines = (1..=writes).map(|n| format!("at {n}s/0 SET x {}\n", "y".repeat(4000)));
        let (recording, end) = Recording::from_script(&lines.collect::<String>()).unwrap();
        super::check_size(&link_to(recording, end, Moment::default()).encode())
    };
    assert_eq!(check(250), Ok(()));
    assert!(check(270).unwrap_err().contains("as a file"));
}

#[test]
fn an_unknown_lock_in_a_run_closes_hints_and_solutions() {
    let line = "5 us locks=faults,clock";
    assert_eq!(opening::read(line).unwrap().1.locks.print(), "faults,hints,solutions");
    assert_eq!(opening::find_unknown_lock(line).as_deref(), Some("clock"));
}
