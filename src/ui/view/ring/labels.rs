//! Chooses the labels beside each server, places them and draws them. Each label has several versions, from long to
//! short, so that a shorter one can be used where room is tight.

pub(crate) mod activities;
mod sentences;
#[cfg(test)]
pub(crate) mod tests;

use std::rc::Rc;

use yew::prelude::*;

use crate::facts::{Activity, Countdown};
use crate::raft::ServerId;
use crate::story::tallies::{Ballot, Count, Delivery, Subject, Tallies};
use crate::story::voters::VoterGroup;
use crate::ui::base::term::hue;
use crate::ui::draw::geometry::layout::Layout;
use crate::ui::draw::geometry::placement::{Need, Place, Request};
use crate::ui::draw::geometry::rect::Rect;
use crate::ui::draw::geometry::text::break_in_two;
use crate::ui::draw::geometry::{Anchor, Plan, Point, Size, TIMER_RADIUS};
use crate::ui::draw::glyph::count::{CountMark, Detail};
use crate::ui::draw::glyph::label::{self, Line};
use crate::ui::draw::glyph::server::{RoleMark, ServerMark, StateMark, has_room_for_term, short_term};
use crate::ui::draw::glyph::{px, svg_translate};
use crate::ui::view::ring::scene::Scene;
use crate::words::language::phrase;

pub(super) use sentences::describe_ballot;

/// In a cluster with more servers than this, there is no room to say why a server refused its vote. A
/// count with more voters than this doesn't show their names.
const MAX_WORDED_SERVERS: usize = 9;
/// A count with more voters than this is shown as a number, instead of one dot for each voter.
const MAX_DOTS: usize = 13;
/// With more counts than this, a server that has one gets only one label. Otherwise nobody could tell whose each label is.
const MAX_SEPARATE_COUNTS: usize = 3;

/// The lines that a lesson shows beside servers.
pub(crate) type Readings = Rc<[(ServerId, Vec<Line>)]>;

/// The data from which the labels are made.
pub(crate) struct Facts<'a> {
    pub scene: &'a Scene,
    pub readings: &'a [(ServerId, Vec<Line>)],
    pub tallies: &'a Tallies,
    pub activities: &'a [(ServerId, Activity)],
    /// The groups of voters, while servers disagree about the members.
    pub groups: &'a [VoterGroup],
    pub plan: &'a Plan,
    pub is_plain: bool,
    /// Whether the run plays so fast that messages are drawn as dots. Labels that name messages would flicker then.
    pub is_real_time: bool,
}

/// A label that has no place yet.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Wish {
    server: ServerId,
    /// The classes for the colours of its server.
    class: Classes,
    /// The alternative versions of the label, from long to short. Each version is a list of lines.
    versions: Vec<Vec<Line>>,
    need: Need,
    is_at_home: bool,
    /// For a label that joins a role and a count, the two as separate labels. They replace it if its shortest version,
    /// which has no role, is the only one that fits.
    parts: Vec<Wish>,
    /// Whether it has a candidate's count that is still open. All of those take the same version, so that they can be
    /// compared.
    is_open_election: bool,
}

/// A label whose version and position have been chosen.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PlacedLabel {
    pub server: ServerId,
    class: Classes,
    pub lines: Vec<Line>,
    pub place: Place,
    /// The centre of its server's disc.
    disc: Point,
}

impl Facts<'_> {
    /// Returns whether there is nothing to say about any server, as on the first screen before its election.
    pub fn is_blank(&self) -> bool {
        let Facts { scene, tallies, groups, plan, .. } = self;
        let is_unusual =
            |mark: &ServerMark| !mark.word.is_empty() || mark.has_slow_disk || mark.clock_jumps != 0;
        let has_traffic =
            !scene.flights.is_empty() || scene.links.iter().any(|link| link.cut.0 != link.cut.1);
        tallies.counts.is_empty()
            && self.activities.is_empty()
            && self.readings.is_empty()
            && groups.is_empty()
            && !has_traffic
            && has_room_for_term(plan.scale)
            && !scene.servers.iter().any(is_unusual)
    }

    /// Returns whether a change is under way in which the old and the new voters each have a majority of their own: a joint
    /// change, or one of more than one server.
    pub fn has_two_majorities(&self) -> bool {
        let [old, .., new] = self.groups else { return false };
        if !new.is_of_change {
            return false;
        }
        let differences =
            |one: &[ServerId], other: &[ServerId]| one.iter().filter(|id| !other.contains(id)).count();
        self.tallies.counts.iter().any(|count| count.rows.len() > 1)
            || differences(&old.servers, &new.servers) + differences(&new.servers, &old.servers) > 1
    }

    /// Returns the labels of all servers, the most important first.
    pub fn list_wishes(&self) -> Vec<Wish> {
        let mut wishes: Vec<Wish> = Vec::new();
        for mark in self.scene.servers.iter() {
            for mut wish in self.wishes_of(mark) {
                wish.versions.retain(|lines| !lines.is_empty());
                if !wish.is_open_election {
                    wish.versions.dedup();
                }
                if !wish.versions.is_empty() {
                    wishes.insert(wishes.partition_point(|other| other.need <= wish.need), wish);
                }
            }
        }
        wishes
    }

    /// Returns a server's labels: its role, its count of votes or acknowledgements, and its remarks. If the role is
    /// shown to the left or right of the disc, role and count are joined into one label. Above or below the disc there
    /// is room for only one line, so they are separate labels.
    fn wishes_of(&self, mark: &ServerMark) -> Vec<Wish> {
        let wish = |versions, need, is_at_home| Wish {
            server: mark.id,
            class: classes!(hue(mark.term), mark.is_dim.then_some("is-dim")),
            versions,
            need,
            is_at_home,
            parts: Vec::new(),
            is_open_election: false,
        };
        let (roles, remarks) = (self.roles(mark), sentences::remarks(self, mark));
        let is_follower = mark.role == RoleMark::Follower && mark.state == StateMark::Running && mark.member;
        let has_term = has_room_for_term(self.plan.scale);
        let term = wish(vec![vec![Line::Term(short_term(mark.term))]], Need::Always, false);
        let mut wishes: Vec<Wish> = (!has_term).then_some(term).into_iter().collect();
        let mut own: Vec<Wish> = Vec::new();
        if let Some((_, lines)) = self.readings.iter().find(|(id, _)| *id == mark.id) {
            own.push(wish(vec![lines.clone()], Need::Always, is_follower));
        }
        for (_, activity) in self.activities.iter().filter(|(id, _)| *id == mark.id) {
            // Every follower that hears its leader refuses candidates, and saying so makes it look like a learner.
            if matches!(activity, Activity::RefusesVotes(Countdown::Renewed)) {
                continue;
            }
            let is_common = matches!(activity, Activity::RefusesVotes(_));
            // The target of a handover that has begun its election has nothing left to wait for.
            if matches!((activity, mark.role), (Activity::CatchesUp { .. }, RoleMark::Candidate(_))) {
                continue;
            }
            let is_routine = is_common || matches!(activity, Activity::AwaitsDisk { .. }) && is_follower;
            if !is_routine || self.scene.servers.len() <= MAX_WORDED_SERVERS {
                let is_at_home = is_follower && own.is_empty() && (remarks.is_empty() || !is_common);
                own.push(wish(
                    activities::versions(mark.id, activity),
                    if is_common { Need::Medium } else { Need::High },
                    is_at_home,
                ));
            }
        }
        if is_follower && !(remarks.is_empty() && own.is_empty()) {
            let is_first = !own.iter().any(|it| it.is_at_home);
            wishes.append(&mut own);
            wishes.push(wish(remarks, if is_first { Need::High } else { Need::Medium }, is_first));
            return wishes;
        }
        let count = self.tallies.counts.iter().find(|count| count.server == mark.id);
        let counts = count.map(|count| self.count_versions(count));
        let is_open_election = count.is_some_and(|it| it.subject.is_election() && !it.is_reached);
        let count_wish =
            |versions, is_at_home| Wish { is_open_election, ..wish(versions, Need::Always, is_at_home) };
        let is_crowded = counts.is_some() && self.tallies.counts.len() > MAX_SEPARATE_COUNTS;
        let is_beside = is_crowded
            || self.plan.scale.roles
                && self.plan.servers.get(&mark.id).is_some_and(|it| it.label.anchor != Anchor::Middle);
        match counts {
            Some(counts) if is_beside => {
                let with_role =
                    counts.iter().flat_map(|count| roles.first().map(|role| [&role[..], count].concat()));
                let joined = count_wish(with_role.chain(counts.last().cloned()).collect(), true);
                let mut parts = vec![count_wish(counts, false), wish(roles, Need::High, true)];
                parts.retain(|part| !part.versions.is_empty() && !is_crowded);
                wishes.push(Wish { parts, ..joined });
            }
            // A large ring has little room outside, and none inside. A count of votes says enough without the role.
            Some(counts) if is_open_election && self.scene.servers.len() > MAX_WORDED_SERVERS => {
                wishes.extend([count_wish(counts, false), wish(roles, Need::Modest, true)])
            }
            Some(counts) => wishes.extend([wish(roles, Need::High, true), count_wish(counts, false)]),
            None => wishes.push(wish(roles, Need::High, true)),
        }
        if is_crowded {
            return wishes;
        }
        wishes.append(&mut own);
        // The remarks of a leader, or of a server whose vote is in flight, must not cover links (`Need::Modest`),
        // because the server's own messages would fly over the text.
        let is_answering =
            self.tallies.ballots.iter().any(|it| it.voter == mark.id && it.delivery == Delivery::OnItsWay);
        let is_sending = mark.role == RoleMark::Leader || is_answering;
        wishes.push(wish(remarks, if is_sending { Need::Modest } else { Need::Medium }, false));
        wishes.push(wish(
            sentences::sending(self, mark),
            if is_follower { Need::Low } else { Need::Modest },
            false,
        ));
        wishes
    }

    /// Returns the versions of the label that names a server's role; empty if the role gets no label.
    fn roles(&self, mark: &ServerMark) -> Vec<Vec<Line>> {
        let word = mark.word.to_owned();
        let broken = || break_in_two(mark.word).into_iter().map(|line| Line::Strong(line.into())).collect();
        match mark.role {
            _ if word.is_empty() => Vec::new(),
            RoleMark::Leader => {
                let stacked = match break_in_two(mark.word)[..] {
                    [first, second] => vec![Line::Crowned(first.into()), Line::Title(second.into())],
                    _ => vec![Line::Crowned(String::new()), Line::Strong(word.clone())],
                };
                vec![vec![Line::Crowned(word)], stacked]
            }
            _ if !mark.member => vec![vec![Line::Faint(word)]],
            // Beside a client's card, a bare "crashed" may seem to be about the client.
            RoleMark::None if !self.scene.clients.is_empty() => {
                vec![vec![Line::Title(format!("{} {word}", mark.id))], broken()]
            }
            RoleMark::Follower | RoleMark::Learner | RoleMark::Candidate(_) | RoleMark::None => {
                vec![vec![Line::Title(word)], broken()]
            }
        }
    }

    /// Returns the versions of a count's label, from long to short. The longest has sentences and the voters' names.
    /// Shorter versions replace the names by dots and drop the sentences, and the shortest has only digits.
    fn count_versions(&self, count: &Count) -> Vec<Vec<Line>> {
        let (subject, total) = (sentences::subject(count, self.is_plain), count.describe());
        let broken: Vec<Line> =
            break_in_two(&total).into_iter().map(|line| Line::Plain(line.into())).collect();
        let total =
            [if count.is_reached && subject.is_empty() { Line::Strong(total) } else { Line::Plain(total) }];
        let [named, dots, digits] =
            [Detail::Names, Detail::Dots, Detail::Digits].map(|detail| self.count_lines(count, detail));
        if count.rows.is_empty() {
            return vec![total.into(), broken];
        }
        let result = if count.is_reached && subject.is_empty() { &total[..] } else { &subject };
        let needs = match &count.rows[..] {
            [row] if !count.is_reached => {
                vec![Line::Plain(phrase!("tally.needs", needed = row.needed()).to_string())]
            }
            _ => total.to_vec(),
        };
        // "2 votes, needs 3" can be read as three more.
        let in_all = match &count.rows[..] {
            [row]
                if count.is_reached
                    && count.subject == Subject::Votes
                    && row.got.len() > 1
                    && row.got.contains(&count.server) =>
            {
                [Line::Plain(phrase!("tally.won", n = row.got.len()).to_string())]
            }
            [_] if !count.is_reached => {
                [Line::Plain(phrase!("tally.in_all", count = count.describe()).to_string())]
            }
            _ => total.clone(),
        };
        let entry = sentences::short_subject(count, self.is_plain).unwrap_or_else(|| subject.clone());
        vec![
            [&subject[..], &named, &in_all].concat(),
            [&subject[..], &named, &total].concat(),
            [&subject[..], &dots, &total].concat(),
            [&subject[..], &named, &broken].concat(),
            [&subject[..], &dots, &broken].concat(),
            [&entry[..], &dots, &broken].concat(),
            [&entry[..], &dots, &needs].concat(),
            [&dots[..], &total].concat(),
            [&dots[..], &broken].concat(),
            [&dots[..], &needs].concat(),
            [result, &dots].concat(),
            [&digits[..], &needs].concat(),
            dots,
            digits,
        ]
    }

    fn count_lines(&self, count: &Count, detail: Detail) -> Vec<Line> {
        let leads = match count.rows.len() {
            1 => ["", ""],
            _ => [phrase!("tally.old").text(), phrase!("tally.new").text()],
        };
        let lines = count.rows.iter().zip(leads).map(|(row, lead)| {
            let has_short_names =
                row.voters.len() <= MAX_WORDED_SERVERS && row.voters.iter().all(|id| id.0 < 10);
            let detail = match detail {
                _ if row.voters.len() > MAX_DOTS => Detail::Digits,
                Detail::Names if !has_short_names => Detail::Dots,
                detail => detail,
            };
            let group = self.groups.iter().find(|group| group.servers.iter().eq(&row.voters));
            let is_refusal = |it: &&Ballot| {
                it.candidate == count.server
                    && it.denial.is_some()
                    && it.delivery == Delivery::Arrived
                    && row.voters.contains(&it.voter)
            };
            Line::Count(CountMark {
                got: row.got.iter().map(ServerId::to_string).collect(),
                needed: row.needed(),
                refused: self.tallies.ballots.iter().filter(is_refusal).count(),
                voters: row.voters.len().max(row.needed()),
                lead,
                group: group.map(|group| group.title.clone()),
                is_pre: count.subject == Subject::PreVotes,
                detail,
            })
        });
        lines.collect()
    }
}

/// Places labels around the servers, avoiding the layout's obstacles and the `taken` boxes. A label for which there is
/// no room is left out.
pub(crate) fn place(wishes: &[Wish], layout: &Layout, taken: &[Rect]) -> Vec<PlacedLabel> {
    if wishes.is_empty() {
        return Vec::new();
    }
    let font = layout.plan.scale.font;
    let request = |wish: &Wish| Request {
        server: wish.server,
        sizes: wish.versions.iter().map(|lines| label::size_of(lines, font)).collect(),
        need: wish.need,
        is_at_home: wish.is_at_home,
    };
    let mut obstacles = layout.obstacles();
    obstacles.boxes.extend(taken);
    let places = obstacles.place(&wishes.iter().map(request).collect::<Vec<_>>());
    let lacks_role = |(wish, place): (&Wish, &Option<Place>)| {
        wish.parts.len() > 1 && place.is_some_and(|place| place.version + 1 == wish.versions.len())
    };
    if let Some(nth) = wishes.iter().zip(&places).position(lacks_role) {
        let mut split = wishes.to_vec();
        for part in split.remove(nth).parts {
            split.insert(split.partition_point(|other| other.need <= part.need), part);
        }
        return place(&split, layout, taken);
    }
    // A leader keeps its crown, even if the words beside the crown have no room.
    let lacks_crown = |(wish, place): (&Wish, &Option<Place>)| {
        place.is_none() && matches!(wish.versions[0][0], Line::Crowned(_)) && wish.need != Need::Always
    };
    if let Some(nth) = wishes.iter().zip(&places).position(lacks_crown) {
        let mut wishes = wishes.to_vec();
        let mut role = Wish { need: Need::Always, ..wishes.remove(nth) };
        role.versions.push(vec![Line::Crowned(String::new())]);
        wishes.insert(0, role);
        return place(&wishes, layout, taken);
    }
    let has_rivals = wishes.iter().filter(|wish| wish.is_open_election).count() > 1;
    if has_rivals && let Some(equalised) = equalise_counts(wishes, &places) {
        return place(&equalised, layout, taken);
    }
    let placed = |(wish, place): (&Wish, Option<Place>)| {
        let (place, disc) = (place?, layout.plan.at(wish.server.into())?);
        Some(PlacedLabel {
            server: wish.server,
            class: wish.class.clone(),
            lines: wish.versions[place.version].clone(),
            place,
            disc,
        })
    };
    let mut labels: Vec<PlacedLabel> = Vec::new();
    for label in wishes.iter().zip(places).filter_map(placed) {
        labels.insert(labels.partition_point(|other| other.server <= label.server), label);
    }
    labels
}

/// Removes the versions of the candidates' counts that are longer than the shortest one in use; `None` if all counts use
/// the same version already.
fn equalise_counts(wishes: &[Wish], places: &[Option<Place>]) -> Option<Vec<Wish>> {
    let counts = wishes.iter().zip(places).filter(|(wish, _)| wish.is_open_election);
    let versions = counts.filter_map(|(_, place)| place.map(|it| it.version));
    let shortest = versions.clone().max().filter(|shortest| Some(*shortest) != versions.clone().min())?;
    let shorten = |wish: &mut Wish| {
        if wish.is_open_election {
            wish.versions.drain(..shortest.min(wish.versions.len() - 1));
        }
    };
    let mut wishes = wishes.to_vec();
    for wish in &mut wishes {
        wish.parts.iter_mut().for_each(shorten);
        shorten(wish);
    }
    Some(wishes)
}

/// Returns the boxes of the badges that mark a server whose clock is wrong. A badge sticks out of the server's disc, so
/// labels must avoid it.
pub(super) fn clock_boxes(scene: &Scene, plan: &Plan) -> Vec<Rect> {
    let k = plan.scale.raise_for_text(plan.scale.k.max(0.9));
    let badge = |mark: &ServerMark| {
        let at = plan.at(mark.id.into()).filter(|_| mark.clock.is_some())?;
        let center = Point { y: at.y - plan.scale.radius * TIMER_RADIUS, ..at };
        Some(Rect { center, size: Size { width: 58.0 * k, height: 19.0 * k } })
    };
    scene.servers.iter().filter_map(badge).collect()
}

/// Draws the labels. A server's labels are positioned relative to its disc, so that they move along when the disc
/// moves.
pub(crate) fn view(labels: &[PlacedLabel], font: f64) -> Html {
    let one = |PlacedLabel { lines, place, disc, .. }: &PlacedLabel| {
        let (corner, Size { width, height }) = (place.rect.corner(), place.rect.size);
        let corner = Point { x: corner.x - disc.x, y: corner.y - disc.y };
        html! {
            <g class={place.covers_links.then_some("plated")}>
                if place.covers_links { <rect class="plate" x={px(corner.x - 2.0)} y={px(corner.y)} width={px(width + 4.0)} height={px(height)} rx="4" /> }
                <g>{ label::draw(lines, corner, place.anchor, font) }</g>
            </g>
        }
    };
    let of_server = |own: &[PlacedLabel]| {
        let PlacedLabel { server, class, disc, .. } = &own[0];
        html! { <g key={server.0} class={classes!("server-labels", class.clone())} data-labels={server.to_string()} transform={svg_translate(*disc)}>{ for own.iter().map(one) }</g> }
    };
    html! { <g>{ for labels.chunk_by(|one, next| one.server == next.server).map(of_server) }</g> }
}
