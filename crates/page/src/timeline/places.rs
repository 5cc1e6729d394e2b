//! Parses and seeks to named positions in a run: `1.862 s`, `event 12`, `term 3`, `index 4`.

use crate::base::direction::Direction;
use crate::raft::{Index, Term, Time};
use crate::recording::timeline::{Category, Kind};
use crate::recording::{Moment, Player};
use crate::sim::event::EventId;
use crate::words::language::{Phrase, phrase};

use crate::timeline::seek::seek_event;
use crate::timeline::target::SeekTarget;

pub(crate) fn name_category(category: Category) -> Phrase {
    match category {
        Category::Violation => phrase!("go.violation"),
        Category::Election => phrase!("go.election"),
        Category::Conflict => phrase!("go.conflict"),
        Category::Crash => phrase!("go.crash"),
        Category::Start => phrase!("go.start"),
        Category::Cut => phrase!("go.cut"),
        Category::Commit => phrase!("go.commit"),
        Category::Answer => phrase!("go.answer"),
    }
}

/// The target of a `go` command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Destination {
    To(SeekTarget),
    Step(Direction),
    TurningPoint(Direction),
    Start,
    Latest,
}

/// Parses the argument of `go`.
pub(crate) fn parse_destination(typed: &str) -> Option<Destination> {
    let words: Vec<&str> = typed.split_whitespace().collect();
    let sort = |name: &str| Category::ALL.into_iter().find(|sort| sort.name().eq_ignore_ascii_case(name));
    let direction = match *words.first()? {
        "next" => Some(Direction::Onward),
        "previous" | "back" => Some(Direction::Back),
        _ => None,
    };
    match (direction, &words[..]) {
        (_, ["start"]) => Some(Destination::Start),
        (_, ["end"]) => Some(Destination::Latest),
        (Some(direction), [_]) | (Some(direction), [_, "event"]) => Some(Destination::Step(direction)),
        (Some(direction), [_, "turn"]) => Some(Destination::TurningPoint(direction)),
        (Some(direction), [_, name]) => Some(Destination::To(SeekTarget::Turn(direction, sort(name)?))),
        _ => parse_places(typed).first().map(|(target, _)| Destination::To(*target)),
    }
}

pub(crate) fn parse_places(typed: &str) -> Vec<(SeekTarget, String)> {
    let typed = typed.trim().to_ascii_lowercase();
    let typed = typed.strip_prefix("go to ").unwrap_or(&typed);
    let cut = typed.find(|c: char| c.is_ascii_digit()).unwrap_or(typed.len());
    let (word, number) = (typed[..cut].trim(), &typed[cut..]);
    let whole = number.parse::<u64>().ok();
    let event = whole
        .map(|number| (SeekTarget::Event(EventId(number)), phrase!("go.event", number = number).to_string()));
    let term =
        whole.map(|number| (SeekTarget::Term(Term(number)), phrase!("go.term", number = number).to_string()));
    let index = whole
        .map(|number| (SeekTarget::Index(Index(number)), phrase!("go.index", number = number).to_string()));
    let moment = parse_time(number).map(|time| (SeekTarget::Moment(time), crate::words::format_time(time)));
    let fits = |name: &str| word.is_empty() || name.starts_with(word);
    let all = [("time", moment), ("event", event), ("term", term), ("index", index)];
    all.into_iter().filter(|(name, _)| fits(name)).filter_map(|(_, target)| target).collect()
}

/// Parses a time such as `1.862 s` or `450 ms`. A bare number means seconds.
fn parse_time(text: &str) -> Option<Time> {
    let end = text.find(|c: char| !(c.is_ascii_digit() || c == '.')).unwrap_or(text.len());
    let (number, unit) = (text[..end].parse::<f64>().ok()?, text[end..].trim());
    let micros = match unit {
        "" | "s" => 1_000_000.0,
        "ms" => 1_000.0,
        "us" | "µs" => 1.0,
        _ => return None,
    };
    Some(number * micros).filter(|time| *time < 1e15).map(|time| Time(time.round() as u64))
}

/// Seeks to `target`, but not past `latest`. Returns an error message if the run has no such place.
pub(crate) fn seek_to(player: &mut Player, target: SeekTarget, latest: Time) -> Result<(), String> {
    let event = match target {
        SeekTarget::Moment(time) => {
            player.seek(time.min(latest));
            return Ok(());
        }
        SeekTarget::Statement(at, nth) => {
            player.go_to(Moment { at, after: Some(nth) }.within(latest));
            return Ok(());
        }
        SeekTarget::Turn(..) => return Ok(()),
        SeekTarget::Event(id) => Some(id).filter(|id| *id <= last_event(player, latest)),
        SeekTarget::Term(wanted) => find_turning_point(player, |kind| kind == Kind::Election(wanted))
            .or(player.timeline().first_event_of_term(wanted)),
        SeekTarget::Index(wanted) => {
            find_turning_point(player, |kind| matches!(kind, Kind::Commit(_, index) if index >= wanted))
        }
    };
    seek_event(player, event.ok_or_else(|| not_found_message(target))?);
    Ok(())
}

fn find_turning_point(player: &Player, wanted: impl Fn(Kind) -> bool) -> Option<EventId> {
    player.timeline().turns.iter().find(|turn| wanted(turn.kind)).map(|turn| turn.event)
}

/// Returns the last event up to `latest`.
fn last_event(player: &mut Player, latest: Time) -> EventId {
    let here = player.now();
    player.seek(latest);
    let last = player.events().last().map_or(EventId(0), |event| event.id);
    player.seek(here);
    last
}

fn not_found_message(target: SeekTarget) -> String {
    match target {
        SeekTarget::Moment(time) | SeekTarget::Statement(time, _) => {
            phrase!("go.no_moment", time = crate::words::format_time(time)).to_string()
        }
        SeekTarget::Event(EventId(number)) => phrase!("go.no_event", number = number).to_string(),
        SeekTarget::Term(term) => phrase!("go.no_term", term = term).to_string(),
        SeekTarget::Turn(_, sort) => phrase!("go.no_turn", what = name_category(sort)).to_string(),
        SeekTarget::Index(index) => phrase!("go.no_index", index = index).to_string(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn go_arguments_map_to_destinations() {
        let check = |typed: &str, expected: Option<Destination>| {
            assert_eq!(parse_destination(typed), expected, "{typed}")
        };
        check("1.5 s", Some(Destination::To(SeekTarget::Moment(Time(1_500_000)))));
        check("index 4", Some(Destination::To(SeekTarget::Index(Index(4)))));
        check("next", Some(Destination::Step(Direction::Onward)));
        check("previous turn", Some(Destination::TurningPoint(Direction::Back)));
        check(
            "next Election",
            Some(Destination::To(SeekTarget::Turn(Direction::Onward, Category::Election))),
        );
        check("end", Some(Destination::Latest));
        check("next nonsense", None);
        check("", None);
    }

    #[test]
    fn parses_times_events_terms_and_indexes() {
        let check = |typed: &str, expected: &[SeekTarget]| {
            let places: Vec<SeekTarget> = parse_places(typed).into_iter().map(|(target, _)| target).collect();
            assert_eq!(places, expected, "{typed}");
        };
        check("1.862 s", &[SeekTarget::Moment(Time(1_862_000))]);
        check("450ms", &[SeekTarget::Moment(Time(450_000))]);
        check("go to 1.5", &[SeekTarget::Moment(Time(1_500_000))]);
        check("Event 12", &[SeekTarget::Event(EventId(12))]);
        check("term 3", &[SeekTarget::Term(Term(3))]);
        check("i4", &[SeekTarget::Index(Index(4))]);
        let any = [
            SeekTarget::Moment(Time(7_000_000)),
            SeekTarget::Event(EventId(7)),
            SeekTarget::Term(Term(7)),
            SeekTarget::Index(Index(7)),
        ];
        check("7", &any);
        check("kill s1", &[]);
        check("99999999999999999999 s", &[]);
        check("1..2", &[]);
        check("", &[]);
    }
}
