//! The two cards of a case: what the learner's server knows, and the message that arrives.

use yew::prelude::*;

use super::difference::Deciding;
use crate::decide::{Decision, Knowledge, LEARNER, SENDER, Skill, Standing};
use crate::raft::{Index, Message, ServerId, Term};
use crate::story::inside::logs::LineKind;
use crate::ui::base::term::hue;
use crate::ui::state::features::be_a_server::state::Replayed;
use crate::ui::view::aligned_logs;
use crate::words::language::{Phrase, Slot, phrase};

/// The fields of Figure 2 that each kind of message shows. The term and the entries are drawn instead.
const VOTE_FIELDS: &[&str] = &["lastLogIndex", "lastLogTerm"];
const BALLOT_FIELDS: &[&str] = &["voteGranted"];
const ENTRIES_FIELDS: &[&str] = &["prevLogIndex", "prevLogTerm", "leaderCommit"];
const REPLY_FIELDS: &[&str] = &["success"];

/// The name of the other followers' matchIndex, which explains a commit. It is empty, because they follow the sender's.
const OTHER_MATCHES: &str = "";

/// A variable of Figure 2, by its name and its value.
type Value = (&'static str, String);

/// Draws the cards. If they show a twin, `asked` is the case that the twin is compared with.
pub(super) fn view(shown: &Replayed, is_revealed: bool, asked: Option<&Replayed>) -> Html {
    let Replayed { case, decision, .. } = shown;
    let (own, message) = (&decision.before, &decision.message);
    let logs = if is_revealed { &shown.logs_after } else { &shown.logs_before };
    let sent = logs.only(&[LineKind::Candidate, LineKind::Entries]);
    let (title, _) = describe_message(message);
    let mut deciding =
        if is_revealed { Deciding::of(case.topic, case.entry, decision) } else { Deciding::default() };
    if let Some(asked) = asked {
        deciding.unmark_equal_entries(shown, asked);
    }
    let other = asked.map(|asked| &asked.decision);
    let other_state = other.map(|it| list_state(it, case.topic.skill()));
    let other_fields = other.map(|it| list_fields(&it.message));
    let marks_own_term = deciding.terms && other.is_none_or(|it| it.before.term != own.term);
    let marks_sent_term = deciding.terms && other.is_none_or(|it| it.message.term() != message.term());
    let request = describe_request(message);
    let marks_request = deciding.state && other.is_none_or(|it| describe_request(&it.message) != request);
    let is_deciding_state = |name: &str| {
        deciding.state
            && ![phrase!("decide.state.commit").text(), phrase!("decide.state.next").text(), OTHER_MATCHES]
                .contains(&name)
    };
    // A twin leaves out the variables that differ without deciding, because they would look like the reason.
    let mut state = list_state(decision, case.topic.skill());
    state.retain(|value @ (name, _)| {
        other_state.as_ref().is_none_or(|it| it.contains(value))
            || is_deciding_state(name)
            || *name == OTHER_MATCHES
    });
    let you = phrase!("decide.you", s = LEARNER, role = name_role(&own.standing));
    let servers = phrase!("count.servers", n = own.servers);
    html! {
        <div class="case-cards">
            <div class={classes!("case-card", "own", hue(own.term))}>
                <p class="case-title"><b>{ you.to_string() }</b>{ " " }<span class="aside">{ servers.to_string() }</span>{ " " }{ term(own.term, marks_own_term) }</p>
                { values(state, other_state, &is_deciding_state) }
                { aligned_logs::view_marking(&logs.only(&[LineKind::Before, LineKind::After]), &deciding.own) }
                <p class="out-of-sight">{ describe_log(own).to_string() }</p>
                if let Some(change) = describe_change(shown).filter(|_| is_revealed) { <p class="aside">{ change.to_string() }</p> }
            </div>
            <div class="case-card">
                <p class="case-title"><b>{ title.to_string() }</b>{ " " }{ term(message.term(), marks_sent_term) }</p>
                if !sent.lines.is_empty() { { aligned_logs::view_marking(&sent, &deciding.sent) } }
                if let Some(terms) = list_new_terms(message) { <p class="out-of-sight">{ phrase!("decide.spoken.entries", terms = terms).to_string() }</p> }
                { values(list_fields(message), other_fields, &|name: &str| deciding.fields.contains(&name)) }
                if let Some(request) = request { <p class="aside case-request"><span class={marks_request.then_some("deciding")}>{ request.to_string() }</span></p> }
            </div>
            <p class="aside case-number">{ phrase!("decide.case", n = case.number).to_string() }</p>
        </div>
    }
}

fn list_fields(message: &Message) -> Vec<Value> {
    let (_, names) = describe_message(message);
    names.iter().filter_map(|name| Some((*name, message.field(name)?.to_string()))).collect()
}

fn describe_log(own: &Knowledge) -> Phrase {
    if own.log.is_empty() {
        phrase!("decide.spoken.empty_log")
    } else {
        phrase!("decide.spoken.log", terms = Slot::list(&own.log))
    }
}

/// Lists the terms of a message's entries for a screen reader, which doesn't announce the tables.
fn list_new_terms(message: &Message) -> Option<Slot> {
    let Message::AppendEntries(request) = message else { return None };
    (!request.entries.is_empty()).then(|| Slot::list(request.entries.iter().map(|entry| entry.term)))
}

fn term(term: Term, decides: bool) -> Html {
    html! { <span class={classes!("case-term", hue(term), decides.then_some("deciding"))}>{ phrase!("label.term", term = term).to_string() }</span> }
}

/// Draws the values, and marks those that decide. A twin marks only what differs from the `asked` case's values.
fn values(values: Vec<Value>, asked: Option<Vec<Value>>, decides: &dyn Fn(&str) -> bool) -> Html {
    let is_same = |value: &Value| asked.as_ref().is_some_and(|asked| asked.contains(value));
    let draw = |both @ (name, value): &Value| {
        let class = (decides(name) && !is_same(both)).then_some("deciding");
        html! { <span {class}>{ name.to_string() }{ " " }<b>{ value }</b>{ " " }</span> }
    };
    html! { if !values.is_empty() { <p class="case-values aside">{ for values.iter().map(draw) }</p> } }
}

fn name_role(standing: &Standing) -> Phrase {
    match standing {
        Standing::Follower => phrase!("role.follower"),
        Standing::Candidate(_) => phrase!("role.candidate"),
        Standing::Leader(_) => phrase!("role.leader"),
    }
}

fn name_vote(own: &Knowledge) -> String {
    own.voted_for.map_or_else(|| phrase!("decide.nobody").to_string(), |id| id.to_string())
}

/// Returns the parts of a server's state that a skill's question can depend on, apart from its term and its log.
fn list_state(decision: &Decision, skill: Skill) -> Vec<Value> {
    let own = &decision.before;
    let commit = (phrase!("decide.state.commit").text(), own.commit_index.to_string());
    match (skill, &own.standing) {
        (Skill::Vote, _) => vec![(phrase!("decide.state.vote").text(), name_vote(own))],
        (Skill::Timer | Skill::Disk, _) => {
            vec![(phrase!("decide.state.vote").text(), name_vote(own)), commit]
        }
        (Skill::Lead, Standing::Candidate(votes)) => {
            vec![(
                phrase!("decide.state.votes").text(),
                phrase!("decide.list", all = Slot::list(votes)).to_string(),
            )]
        }
        (Skill::Lead, Standing::Follower | Standing::Leader(_)) => Vec::new(),
        (Skill::Reply, Standing::Leader(all)) => {
            let of_sender = |index: Index| format!("{SENDER}:\u{a0}{index}");
            let matched = (phrase!("decide.state.matched").text(), of_sender(own.match_index(SENDER)));
            let next =
                decision.next_index_before.map(|it| (phrase!("decide.state.next").text(), of_sender(it)));
            let others = list_matches(all.iter().filter(|(id, _)| *id != SENDER));
            [matched, (OTHER_MATCHES, others)].into_iter().chain(next).collect()
        }
        (Skill::Commit, Standing::Leader(matched)) => {
            vec![commit, (phrase!("decide.state.matched").text(), list_matches(matched.iter()))]
        }
        (Skill::Accept | Skill::Keep | Skill::Commit | Skill::Reply, _) => vec![commit],
    }
}

fn list_matches<'a>(matches: impl Iterator<Item = &'a (ServerId, Index)>) -> String {
    Vec::from_iter(matches.map(|(id, index)| format!("{id}:\u{a0}{index}"))).join(", ")
}

/// Describes the state afterwards, where the logs don't show what the question was about.
fn describe_change(shown: &Replayed) -> Option<Phrase> {
    let after = &shown.decision.after;
    let role = name_role(&after.standing);
    match shown.case.topic.skill() {
        Skill::Vote => {
            Some(phrase!("decide.after.vote", role = role, term = after.term, vote = name_vote(after)))
        }
        Skill::Lead => Some(phrase!("decide.after", role = role, term = after.term)),
        Skill::Accept | Skill::Keep | Skill::Commit | Skill::Timer | Skill::Disk | Skill::Reply => None,
    }
}

/// Describes the request that a reply answers. In Figure 2 a reply has no index, so the leader must remember this.
fn describe_request(message: &Message) -> Option<Phrase> {
    let Message::AppendEntriesReply(reply) = message else { return None };
    let prev = reply.prev_log_index;
    if !reply.success {
        return Some(phrase!("decide.request.refused", prev = prev));
    }
    let entries = phrase!("count.entries", n = reply.match_index.0 - prev.0);
    Some(phrase!("decide.request", entries = entries, prev = prev))
}

fn describe_message(message: &Message) -> (Phrase, &'static [&'static str]) {
    let s = SENDER;
    match message {
        Message::RequestVote(_) => (phrase!("decide.message.vote", s = s), VOTE_FIELDS),
        Message::RequestVoteReply(_) => (phrase!("decide.message.ballot", s = s), BALLOT_FIELDS),
        Message::AppendEntriesReply(_) => (phrase!("decide.message.reply", s = s), REPLY_FIELDS),
        Message::AppendEntries(it) if it.entries.is_empty() => {
            (phrase!("decide.message.heartbeat", s = s), ENTRIES_FIELDS)
        }
        // A case has no message that Figure 2 lacks.
        _ => (phrase!("decide.message.entries", s = s), ENTRIES_FIELDS),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page_fixture::show_case;

    #[test]
    fn a_reply_is_shown_with_the_match_index_of_every_follower() {
        let shown = show_case(928);
        let state = list_state(&shown.decision, shown.case.topic.skill());
        let is_shown = |id: &ServerId| state.iter().any(|(_, value)| value.contains(&id.to_string()));
        assert_eq!((1..=5).map(ServerId).filter(|id| *id != LEARNER).filter(is_shown).count(), 4);
    }
}
