//! A decision as a slide: each check stands between the values that it compares.
//!
//! ```text
//! +- the message -+     the check in focus     +- the server -+
//! | term        1 | ---------> ? <------------ | 1 currentTerm |   a *band*: values, their checks, and values
//! | prevLogIndex 2| -------- Rule 2 ---------- | its log       |
//! +---------------+                            +---------------+
//! ```

use std::f64::consts::TAU;

use yew::prelude::*;

use super::{checks, memory, mistake, traffic};
use crate::facts::{SavedEntries, seated_servers};
use crate::raft::ServerId;
use crate::raft::log::Entry;
use crate::raft::message::{AppendEntries, Message, RequestVote};
use crate::raft::observation::Check;
use crate::raft::rules::Rule;
use crate::sim::cluster::Cluster;
use crate::sim::statement::Party;
use crate::store::shown;
use crate::story::inside::logs::{AlignedLogs, LineKind};
use crate::story::inside::memory::Memory;
use crate::story::inside::rows::{Outcome, Row};
use crate::story::inside::{Cause, CloseUp, messages, questions};
use crate::story::log::{entry_command, name_term};
use crate::ui::base::direction::Direction;
use crate::ui::base::term::hue;
use crate::ui::state::features::inside::state::InsideAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::words;
use crate::words::language::current::has_paper_words;
use crate::words::language::{Phrase, phrase};

/// The number of a message's entries that get a cell each, and the letters for the command of a single entry.
const MAX_DRAWN_ENTRIES: usize = 4;
const MAX_COMMAND_LETTERS: usize = 10;
/// The number of servers that the small ring can hold, and the radius of that ring and of its discs.
const MAX_SKETCHED_SERVERS: usize = 7;
const RING_RADIUS: f64 = 52.0;
const DISC_RADIUS: f64 = 20.0;

/// A row of the picture, from top to bottom.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Band {
    Term,
    Vote,
    /// What the message says about its sender's log.
    Position,
    Entries,
    /// Any other field or check.
    Rest,
    Commit,
}

impl Band {
    const ALL: [Band; 6] = [Band::Term, Band::Vote, Band::Position, Band::Entries, Band::Rest, Band::Commit];

    fn of(check: Check) -> Band {
        use Check::*;
        let bands: [(Band, &[Check]); 5] = [
            (Band::Term, &[TermIsHigher, TermIsCurrent, ReplyIsCurrent, YieldsToLeader, VoteIsOfThisTerm]),
            (Band::Vote, &[VoteIsFree]),
            (Band::Position, &[PreviousIsInSnapshot, PreviousMatches, LastTermIsFresh, LogIsLongEnough]),
            (Band::Entries, &[NoConflict, EntriesAreNew]),
            (Band::Commit, &[LeaderCommitIsHigher]),
        ];
        bands.into_iter().find(|(_, checks)| checks.contains(&check)).map_or(Band::Rest, |(band, _)| band)
    }
}

/// A decision, as far as the class has uncovered it.
pub(super) struct Decision<'a> {
    pub close_up: &'a CloseUp,
    pub cluster: &'a Cluster,
    /// The number of answers to show; `None` shows all, and what follows from them.
    pub uncovered: Option<usize>,
    /// The rule whose breach is to be marked.
    pub mistake: Option<Rule>,
    pub send: &'a Callback<Msg>,
}

impl Decision<'_> {
    pub(super) fn view(&self) -> Html {
        let close_up = self.close_up;
        let now = self.uncovered.map_or_else(|| Memory::of(&close_up.after), |n| close_up.memory_after(n));
        let before = Memory::of(&close_up.before);
        let states = before.as_ref().or(now.as_ref()).zip(now.as_ref().or(before.as_ref()));
        let term = states.map_or(close_up.after.disk.durable.current_term, |(_, now)| now.term);
        let role = states.map(|(before, now)| {
            memory::change(&words::name_state(before.role), &words::name_state(now.role))
        });
        html! {
            <>
                if self.mistake.is_some() { <mistake::MistakeStyles /> }
                { self.sketch_ring() }
                <div class={classes!("decision", hue(term))} data-mistake={self.mistake.map(Rule::id)}>
                    <div class="band">
                        <div><h3>{ messages::of_cause(&close_up.cause).name }</h3>{ self.name_sender() }</div>
                        <div>{ self.draw_question() }</div>
                        <div><h3>{ close_up.server.to_string() }</h3><p>{ role }</p></div>
                    </div>
                    { for Band::ALL.map(|band| self.draw_band(band, states)) }
                </div>
                if self.uncovered.is_none() {
                    <div class="decision-output">{ traffic::waiting(close_up, self.send) }{ traffic::output(close_up, self.send) }</div>
                }
            </>
        }
    }

    fn sender(&self) -> Option<Party> {
        if let Cause::Message(packet) = &self.close_up.cause { Some(packet.from) } else { None }
    }

    fn message(&self) -> Option<&Message> {
        if let Cause::Message(packet) = &self.close_up.cause { packet.message() } else { None }
    }

    fn name_sender(&self) -> Html {
        html! { if let Some(sender) = self.sender() { <p>{ format!("{} {sender}", phrase!("inside.from")) }</p> } }
    }

    /// Returns the position of the check that is to be guessed, or else of the one that decided.
    fn find_focus(&self) -> Option<usize> {
        let rows = &self.close_up.rows;
        let last = self.close_up.count_answers().checked_sub(1);
        match (self.uncovered, self.mistake) {
            (Some(count), _) => last.map(|last| last.min(count)),
            (None, Some(rule)) => mistake::find_mistaken_row(rows, rule),
            (None, None) => rows.iter().position(|row| row.decides).or(last),
        }
    }

    fn is_answered(&self, position: usize) -> bool {
        self.uncovered.is_none_or(|count| position < count)
    }

    /// Returns the checks that are drawn. One that only some inputs reach would give away the answers before it.
    fn list_rows(&self) -> impl Iterator<Item = (usize, &Row)> {
        self.close_up.rows.iter().enumerate().filter(|(position, row)| match self.is_answered(*position) {
            true => row.made.is_some(),
            false => row.is_usual || Some(*position) == self.find_focus(),
        })
    }

    fn draw_question(&self) -> Html {
        let Some(row) = self.find_focus().map(|position| &self.close_up.rows[position]) else {
            return html! { <ol class="checks">{ self.mistake.map(|rule| mistake::draw_clause(self.close_up, rule)) }</ol> };
        };
        html! {
            <>
                <p>{ questions::rule(row).map(|place| place.to_string()) }</p>
                <h3>{ questions::question(row.check).text() }</h3>
            </>
        }
    }

    /// Draws a band, unless it has no check and nothing of the message or the server. `states` are the server's memory
    /// before the decision and now.
    fn draw_band(&self, band: Band, states: Option<(&Memory, &Memory)>) -> Html {
        let rows: Vec<_> = self.list_rows().filter(|(_, row)| Band::of(row.check) == band).collect();
        let focus = rows.iter().find(|(position, _)| Some(*position) == self.find_focus());
        let fields = self.draw_fields(band);
        let state = states.and_then(|(before, now)| self.draw_state(band, before, now, !rows.is_empty()));
        if rows.is_empty() && fields.is_none() && state.is_none() {
            return Html::default();
        }
        // The cards have no values for these checks.
        let evidence =
            focus.filter(|_| band == Band::Rest).and_then(|(_, row)| questions::values(row.made.as_ref()?));
        html! {
            <div class={classes!("band", focus.map(|_| "is-focus"), (!rows.is_empty()).then_some("has-checks"))}>
                <div>{ fields }</div>
                <ol>{ for rows.iter().map(|(position, row)| self.draw_check(*position, row)) }</ol>
                <div>{ state }if let Some(values) = evidence { <p class="evidence">{ values.to_string() }</p> }</div>
            </div>
        }
    }

    fn draw_check(&self, position: usize, row: &Row) -> Html {
        let is_focus = Some(position) == self.find_focus();
        let name = questions::rule(row).filter(|_| Band::of(row.check) != Band::Rest);
        let name = name.unwrap_or_else(|| questions::question(row.check)).to_string();
        if !self.is_answered(position) {
            let uncover =
                is_focus.then(|| send_on_click(InsideAction::Step(Direction::Onward).into(), self.send));
            return html! {
                <li class="covered" id={is_focus.then_some(checks::NEXT_CHECK_ID)} onclick={uncover} data-check={row.id()} aria-current={is_focus.then_some("step")}>
                    if is_focus { <b class="verdict">{ "?" }</b> } else { { name } }
                </li>
            };
        }
        let sign = match row.outcome() {
            Outcome::Passed => "✓",
            Outcome::Failed => "✕",
            Outcome::Skipped | Outcome::Unreached => "–",
        };
        let decides = is_focus && self.uncovered.is_none();
        html! {
            <li data-check={row.id()} data-outcome={row.outcome().name()} data-decides={decides.then_some("")} aria-current={is_focus.then_some("step")}>
                if is_focus { <b class="verdict" aria-hidden="true">{ sign }</b> } else { { name }{ " " } }
                <b>{ questions::answer(row).to_string() }</b>
            </li>
        }
    }

    /// Draws the message's fields of a band; `None` if it has none.
    fn draw_fields(&self, band: Band) -> Option<Html> {
        match (band, self.message()) {
            (Band::Term, Some(message)) => {
                let name = if has_paper_words() { "term" } else { phrase!("inside.term").text() };
                Some(field(name, message.term().to_string().into()))
            }
            (_, Some(Message::AppendEntries(request))) => draw_append_fields(band, request),
            (_, Some(Message::RequestVote(request) | Message::PreVote(request))) => {
                draw_vote_fields(band, request)
            }
            (Band::Rest, message) => {
                // A message's first field is its term.
                let all = messages::of_cause(&self.close_up.cause).fields;
                let rest = all.get(usize::from(message.is_some())..).filter(|rest| !rest.is_empty())?;
                Some(rest.iter().map(|text| html! { <p>{ text }</p> }).collect())
            }
            (Band::Term | Band::Vote | Band::Position | Band::Entries | Band::Commit, _) => None,
        }
    }

    /// Draws the server's values of a band; `None` if no check needs them, and the decision hasn't changed them.
    fn draw_state(&self, band: Band, before: &Memory, now: &Memory, is_checked: bool) -> Option<Html> {
        let disk = self.uncovered.is_none().then(|| self.close_up.after.disk.after_a_crash());
        let value =
            |name: Phrase, read: fn(&Memory) -> String, on_disk: Option<String>| {
                let [old, new] = [before, now].map(read);
                (is_checked || old != new || band == Band::Term).then(|| html! {
                <>
                    { field(name.text(), memory::change(&old, &new)) }
                    if let Some(on_disk) = on_disk.filter(|it| *it != new) {
                        <p class="on-disk">{ format!("{}: {on_disk}", phrase!("inside.logs.disk")) }</p>
                    }
                </>
            })
            };
        match band {
            Band::Term => value(
                phrase!("inside.term"),
                |it| it.term.to_string(),
                disk.map(|it| it.current_term.to_string()),
            ),
            Band::Vote => value(
                phrase!("inside.vote"),
                |it| memory::name_vote(it.vote),
                disk.map(|it| memory::name_vote(it.voted_for)),
            ),
            Band::Commit => value(phrase!("inside.commit"), |it| it.commit_index.to_string(), None),
            Band::Position => {
                let logs = AlignedLogs::of(self.close_up, Some(now), disk.map(|it| &it.log));
                let own = logs.only(&[LineKind::Before, LineKind::After, LineKind::Disk]);
                Some(memory::draw_logs(self.close_up, &own, &SavedEntries::of(self.cluster)))
            }
            Band::Entries | Band::Rest => None,
        }
    }

    /// Draws all servers small, with an arrow for the message.
    fn sketch_ring(&self) -> Html {
        let ids: Vec<ServerId> = seated_servers(self.cluster).collect();
        if ids.len() > MAX_SKETCHED_SERVERS {
            return Html::default();
        }
        let place = |id: ServerId| {
            let angle = TAU * ids.iter().position(|it| *it == id)? as f64 / ids.len() as f64;
            Some((RING_RADIUS * angle.sin(), -RING_RADIUS * angle.cos()))
        };
        let sender = self.sender().and_then(|it| if let Party::Server(id) = it { Some(id) } else { None });
        let disc = |id: &ServerId| {
            let (x, y) = place(*id)?;
            let machine = &self.cluster.machines[id];
            let server = machine.host.as_ref().map(|host| &host.server);
            let class = classes!(
                server.map_or("is-down", |it| hue(it.current_term)),
                server.is_some_and(|it| it.is_leader()).then_some("leads"),
                (Some(*id) != sender && *id != self.close_up.server).then_some("is-dim")
            );
            Some(html! {
                <g {class} transform={format!("translate({x:.1} {y:.1})")}><circle r={DISC_RADIUS.to_string()} /><text>{ id.to_string() }</text></g>
            })
        };
        let arrow =
            sender.and_then(place).zip(place(self.close_up.server)).map(|(from, to)| draw_arrow(from, to));
        html! { <svg class="small-ring" viewBox="-74 -74 148 148" aria-hidden="true">{ for ids.iter().filter_map(disc) }{ arrow }</svg> }
    }
}

/// Draws an arrow between the rims of two discs.
fn draw_arrow(from: (f64, f64), to: (f64, f64)) -> Html {
    let tip = (to.0 - from.0).hypot(to.1 - from.1) - DISC_RADIUS - 3.0;
    let degrees = (to.1 - from.1).atan2(to.0 - from.0).to_degrees();
    html! {
        <path transform={format!("translate({:.1} {:.1}) rotate({degrees:.1})", from.0, from.1)}
            d={format!("M{} 0H{tip:.1}l-8 -4v8l8 -4", DISC_RADIUS + 3.0)} />
    }
}

fn field(name: &str, value: Html) -> Html {
    html! { <p class="named-value"><span>{ name }</span>{ " " }<span>{ value }</span></p> }
}

fn draw_append_fields(band: Band, request: &AppendEntries) -> Option<Html> {
    let (index, term) = (request.prev_log_index, request.prev_log_term);
    Some(match band {
        Band::Position if has_paper_words() => html! {
            <>{ field("prevLogIndex", index.to_string().into()) }{ field("prevLogTerm", term.to_string().into()) }</>
        },
        Band::Position => {
            html! { <p>{ phrase!("inside.field.after", index = index, term = term).to_string() }</p> }
        }
        Band::Entries if request.entries.is_empty() => return None,
        Band::Entries => {
            field(if has_paper_words() { "entries" } else { "" }, draw_entries(&request.entries))
        }
        Band::Commit => {
            let name = if has_paper_words() { "leaderCommit" } else { phrase!("inside.commit").text() };
            field(name, request.leader_commit.to_string().into())
        }
        Band::Term | Band::Vote | Band::Rest => return None,
    })
}

fn draw_entries(entries: &[Entry]) -> Html {
    let cell = |entry: &Entry| {
        let command = entry_command(&entry.payload).filter(|_| entries.len() == 1);
        html! {
            <span class={classes!("sent-entry", hue(entry.term))}>
                { name_term(entry.term) }
                if let Some(command) = command { { " " }<code>{ shown::label(&command, MAX_COMMAND_LETTERS) }</code> }
            </span>
        }
    };
    let more = entries.len().saturating_sub(MAX_DRAWN_ENTRIES);
    html! { <>{ for entries.iter().take(MAX_DRAWN_ENTRIES).map(cell) }if more > 0 { { format!(" +{more}") } }</> }
}

fn draw_vote_fields(band: Band, request: &RequestVote) -> Option<Html> {
    let (index, term) = (request.last_log_index, request.last_log_term);
    Some(match band {
        Band::Vote => {
            let name = if has_paper_words() { "candidateId" } else { words::name_state("candidate") };
            field(name, request.candidate_id.to_string().into())
        }
        Band::Position if has_paper_words() => html! {
            <>{ field("lastLogTerm", term.to_string().into()) }{ field("lastLogIndex", index.to_string().into()) }</>
        },
        Band::Position if index.0 == 0 => html! { <p>{ phrase!("inside.field.empty").text() }</p> },
        Band::Position => {
            html! { <p>{ phrase!("inside.field.last", index = index, term = term).to_string() }</p> }
        }
        Band::Term | Band::Entries | Band::Rest | Band::Commit => return None,
    })
}
