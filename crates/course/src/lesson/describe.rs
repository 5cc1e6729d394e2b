//! Puts a goal's condition into plain words, for learners who don't know the script language.

use crate::check::invariants::Invariant;
use crate::script::line::{
    Claim, ClaimSubject, Condition, ExpectedFate, FieldClaim, Reply, ServerField, Value, WriteProperty,
};
use crate::sim::packet::Comparison;
use crate::sim::statement::ClientId;
use crate::store::text;
use crate::words::language::{Phrase, phrase};
use crate::words::name_state;

/// Returns a condition as a clause, such as "S4 is the leader".
pub fn describe(condition: &Condition) -> String {
    let negated = condition.negated;
    let not = u32::from(negated);
    let whole = |clause: Phrase| if negated { phrase!("goal.not", clause = clause) } else { clause };
    let phrase = match &condition.claim {
        // A leader of an older term may still wear its crown.
        Claim::Leader(Some(id)) if negated => phrase!("goal.leads_not", s = *id),
        Claim::Leader(Some(id)) => phrase!("goal.leads", s = *id, not = not),
        Claim::Leader(None) => phrase!("goal.leader", not = not),
        Claim::Fields(who, fields) => match (who, &fields[..]) {
            (ClaimSubject::One(id), [field]) => {
                phrase!("goal.clause", who = *id, what = describe_field(field, negated))
            }
            // `all` means the running servers, so they are all crashed only if there are none.
            (
                ClaimSubject::All,
                [FieldClaim { comparison: Comparison::Is, value: Value::Word("crashed"), .. }],
            ) => {
                phrase!("goal.none_runs", not = not)
            }
            _ => {
                let what = join(fields.iter().map(|field| describe_field(field, false)).collect());
                whole(phrase!("goal.clause", who = describe_subject(*who), what = what))
            }
        },
        Claim::Holds(who, item) => {
            whole(phrase!("goal.holds", who = describe_subject(*who), item = item.to_string()))
        }
        Claim::Lacks(who, item) => {
            whole(phrase!("goal.lacks", who = describe_subject(*who), item = item.to_string()))
        }
        Claim::Reply(id, Reply::Pending) => phrase!("goal.waits", c = describe_client(*id), not = not),
        Claim::Reply(id, Reply::Unknown) => phrase!("goal.gave_up", c = describe_client(*id), not = not),
        Claim::Reply(id, reply) => {
            phrase!("goal.told", c = describe_client(*id), not = not, reply = reply.to_string())
        }
        Claim::Fate(id, fate) => whole(match fate {
            ExpectedFate::Open => phrase!("goal.open", c = *id),
            ExpectedFate::Happened => phrase!("goal.happened", c = *id),
            ExpectedFate::RuledOut => phrase!("goal.ruled_out", c = *id),
        }),
        // `INCR` is a write too, but its answer is a number.
        Claim::Write(None, properties) if !negated && matches!(properties[..], [WriteProperty::Ok]) => {
            phrase!("goal.any_ok")
        }
        Claim::Write(client, properties) => {
            let what = join(properties.iter().map(describe_property).collect());
            match client {
                Some(id) => phrase!("goal.write_of", not = not, c = *id, what = what),
                None => phrase!("goal.write", not = not, what = what),
            }
        }
        Claim::Safe => phrase!("goal.safe", not = not),
        Claim::Violated(Invariant::ElectionSafety) if !negated => phrase!("goal.two_leaders"),
        Claim::Violated(Invariant::LeaderCompleteness) if !negated => phrase!("goal.incomplete"),
        Claim::Violated(Invariant::Linearizability) if !negated => phrase!("goal.wrong_answer"),
        Claim::Violated(invariant) => phrase!("goal.violated", name = invariant.name(), not = not),
        Claim::Linearizable => phrase!("goal.linearizable", not = not),
        Claim::Told(..) | Claim::Sent(..) | Claim::Fired(..) | Claim::Refused => {
            return condition.to_string();
        }
    };
    phrase.to_string()
}

/// Joins the things that are said of one subject, with commas and a last "and".
pub(super) fn join(mut parts: Vec<Phrase>) -> String {
    let Some(last) = parts.pop() else { return String::new() };
    match parts.into_iter().reduce(|one, other| phrase!("goal.comma", one = one, other = other)) {
        Some(others) => phrase!("goal.and", one = others, other = last).to_string(),
        None => last.to_string(),
    }
}

/// Returns what a property says about a write, without naming the write.
pub(super) fn describe_property(property: &WriteProperty) -> Phrase {
    match property {
        WriteProperty::Sets(key, value) => {
            phrase!("goal.write.sets", key = text::word(key), value = text::word(value))
        }
        WriteProperty::Ok => phrase!("goal.write.ok"),
        WriteProperty::Pending => phrase!("goal.write.pending"),
        WriteProperty::Unknown => phrase!("goal.write.unknown"),
        WriteProperty::Fate(ExpectedFate::Open) => phrase!("goal.write.open"),
        WriteProperty::Fate(ExpectedFate::Happened) => phrase!("goal.write.happened"),
        WriteProperty::Fate(ExpectedFate::RuledOut) => phrase!("goal.write.ruled_out"),
        WriteProperty::Entry(index, id) => phrase!("goal.write.entry", index = *index, s = *id),
        WriteProperty::Forgotten => phrase!("goal.write.forgotten"),
    }
}

fn describe_subject(who: ClaimSubject) -> String {
    match who {
        ClaimSubject::One(id) => id.to_string(),
        ClaimSubject::All => phrase!("goal.all").to_string(),
    }
}

fn describe_client(id: Option<ClientId>) -> String {
    id.map_or_else(|| phrase!("goal.client").to_string(), |id| id.to_string())
}

/// Returns what a claim says about a server, without the server's name.
fn describe_field(claim: &FieldClaim, negated: bool) -> Phrase {
    let negated = negated != (claim.comparison == Comparison::IsNot);
    let (nobody, not) = match claim.value {
        Value::Server(None) if negated => (phrase!("goal.somebody"), 0),
        _ => (phrase!("list.nobody"), u32::from(negated)),
    };
    let value = match &claim.value {
        Value::Word(word) => name_state(word).into(),
        Value::Number(number) => number.to_string(),
        Value::Server(id) => id.map_or_else(|| nobody.to_string(), |id| id.to_string()),
        Value::Terms(terms) => list(terms.iter().map(|term| term.0)),
        Value::Servers(ids) => list(ids.iter()),
    };
    let value = match claim.comparison {
        Comparison::Is | Comparison::IsNot => value,
        Comparison::Below => phrase!("goal.below", n = value).to_string(),
        Comparison::AtMost => phrase!("goal.at_most", n = value).to_string(),
        Comparison::Above => phrase!("goal.above", n = value).to_string(),
        Comparison::AtLeast => phrase!("goal.at_least", n = value).to_string(),
    };
    match claim.field {
        ServerField::State => phrase!("goal.field.state", not = not, value = value),
        ServerField::Role => phrase!("goal.field.role", not = not, value = value),
        ServerField::Term => phrase!("goal.field.term", not = not, value = value),
        ServerField::Vote => phrase!("goal.field.vote", not = not, value = value),
        ServerField::Leader => phrase!("goal.field.leader", not = not, value = value),
        ServerField::Log => phrase!("goal.field.log", not = not, value = value),
        ServerField::First => phrase!("goal.field.first", not = not, value = value),
        ServerField::Last => phrase!("goal.field.last", not = not, value = value),
        ServerField::Snapshot => phrase!("goal.field.snapshot", not = not, value = value),
        ServerField::Commit => phrase!("goal.field.commit", not = not, value = value),
        ServerField::Applied => phrase!("goal.field.applied", not = not, value = value),
        ServerField::Voters => phrase!("goal.field.voters", not = not, value = value),
        ServerField::Learners => phrase!("goal.field.learners", not = not, value = value),
        ServerField::Joint if matches!(&claim.value, Value::Servers(ids) if ids.is_empty()) => {
            phrase!("goal.no_joint", not = not)
        }
        ServerField::Joint => phrase!("goal.field.joint", not = not, value = value),
        ServerField::Next(id) => phrase!("goal.field.next", not = not, value = value, s = id),
        ServerField::Match(id) => phrase!("goal.field.match", not = not, value = value, s = id),
    }
}

fn list(items: impl Iterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.map(|item| item.to_string()).collect();
    if items.is_empty() { phrase!("goal.none").to_string() } else { items.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::describe;
    use crate::lesson::{Goal, Passage};

    #[test]
    fn conditions_are_described_in_plain_english() {
        for (text, expected) in [
            ("leader S4", "S4 is the leader"),
            ("not leader S1", "S1 is not the leader of the newest term"),
            ("write OK", "a write has got the answer OK, as a SET does"),
            ("not leader", "the newest term has no leader"),
            ("all term>=4", "every running server is in term 4 or higher"),
            ("not all term=4", "it is not true that every running server is in term 4"),
            ("not S2 leader=none", "S2 is led by somebody"),
            ("not S2 vote!=S1", "S2 has voted for S1"),
            ("S1 role!=leader last=2", "S1 is not a leader and has a log that ends at entry 2"),
            ("S4 voters=S4,S5 joint=none", "S4 has S4, S5 as its voters and has no joint change under way"),
            ("not all state=crashed", "at least one server is running"),
            ("write x=0 OK", "a write sets x to 0 and has got its OK"),
            ("not write happened", "no write has happened"),
            (
                "c1 write unknown ruled-out entry 2 at S1",
                "a write of c1 has been given up, can no longer happen and is entry 2 in S1's log",
            ),
            ("not c2 reply OK", "c2 has not been told OK"),
        ] {
            let goal = Goal::try_from(Passage::from(text.to_owned())).unwrap();
            assert_eq!(describe(&goal.condition), expected);
        }
    }
}
