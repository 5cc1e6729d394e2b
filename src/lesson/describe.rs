//! Puts a goal's condition into plain words, for learners who don't know the script language.

use crate::check::invariants::Invariant;
use crate::script::line::{
    Claim, ClaimSubject, Condition, ExpectedFate, FieldClaim, Reply, ServerField, Value,
};
use crate::sim::packet::Comparison;
use crate::sim::statement::ClientId;

/// Returns a condition as a clause, such as "S4 is the leader".
pub fn describe(condition: &Condition) -> String {
    let negated = condition.negated;
    let (is, has) = if negated { ("is not", "has not") } else { ("is", "has") };
    let whole = |clause: String| if negated { format!("it is not true that {clause}") } else { clause };
    match &condition.claim {
        Claim::Leader(Some(id)) => format!("{id} {is} the leader"),
        Claim::Leader(None) => format!("there is {} leader", if negated { "no" } else { "a" }),
        Claim::Fields(who, fields) => match (who, &fields[..]) {
            (ClaimSubject::One(id), [field]) => format!("{id} {}", describe_field(field, negated)),
            _ => {
                let fields: Vec<String> = fields.iter().map(|field| describe_field(field, false)).collect();
                whole(format!("{} {}", describe_subject(*who), fields.join(" and ")))
            }
        },
        Claim::Holds(who, item) => whole(format!("{} has {item} in its data", describe_subject(*who))),
        Claim::Lacks(who, item) => whole(format!("{} has no {item} in its data", describe_subject(*who))),
        Claim::Reply(id, Reply::Pending) => format!("{} {is} waiting for an answer", describe_client(*id)),
        Claim::Reply(id, Reply::Unknown) => format!("{} {has} given up waiting", describe_client(*id)),
        Claim::Reply(id, reply) => format!("{} {has} been told {reply}", describe_client(*id)),
        Claim::Fate(id, fate) => whole(format!(
            "{id}'s unanswered write {}",
            match fate {
                ExpectedFate::Open => "may still happen",
                ExpectedFate::Happened => "has happened",
                ExpectedFate::RuledOut => "can no longer happen",
            }
        )),
        Claim::Safe => format!("{} of Raft's promises is broken", if negated { "one" } else { "none" }),
        Claim::Violated(Invariant::ElectionSafety) if !negated => "one term has had two leaders".into(),
        Claim::Violated(Invariant::LeaderCompleteness) if !negated => {
            "a leader lacks a committed entry".into()
        }
        Claim::Violated(Invariant::Linearizability) if !negated => {
            "a client has been given a wrong answer".into()
        }
        Claim::Violated(invariant) => format!("the promise “{}” {is} broken", invariant.name()),
        Claim::Linearizable => format!("what the clients were told {is} linearizable"),
        Claim::Told(..) | Claim::Sent(..) | Claim::Fired(..) | Claim::Refused => condition.to_string(),
    }
}

fn describe_subject(who: ClaimSubject) -> String {
    match who {
        ClaimSubject::One(id) => id.to_string(),
        ClaimSubject::All => "every running server".into(),
    }
}

fn describe_client(id: Option<ClientId>) -> String {
    id.map_or_else(|| "the client".into(), |id| id.to_string())
}

/// Returns what a claim says about a server, without the server's name.
fn describe_field(claim: &FieldClaim, negated: bool) -> String {
    let negated = negated != (claim.comparison == Comparison::IsNot);
    let (nobody, negated) = match claim.value {
        Value::Server(None) if negated => ("somebody", false),
        _ => ("nobody", negated),
    };
    let value = match &claim.value {
        Value::Word(word) => (*word).into(),
        Value::Number(number) => number.to_string(),
        Value::Server(id) => id.map_or_else(|| nobody.into(), |id| id.to_string()),
        Value::Terms(terms) => list(terms.iter().map(|term| term.0)),
        Value::Servers(ids) => list(ids.iter()),
    };
    let value = match claim.comparison {
        Comparison::Is | Comparison::IsNot => value,
        Comparison::Below => format!("less than {value}"),
        Comparison::AtMost => format!("{value} or lower"),
        Comparison::Above => format!("more than {value}"),
        Comparison::AtLeast => format!("{value} or higher"),
    };
    let (is, has, owns) = if negated { ("is not", "has not", "doesn't have") } else { ("is", "has", "has") };
    match claim.field {
        ServerField::State => format!("{is} {value}"),
        ServerField::Role => format!("{is} a {value}"),
        ServerField::Term => format!("{is} in term {value}"),
        ServerField::Vote => format!("{has} voted for {value}"),
        ServerField::Leader => format!("{is} led by {value}"),
        ServerField::Log => format!("{owns} a log with the terms {value}"),
        ServerField::First => format!("{owns} a log that starts at entry {value}"),
        ServerField::Last => format!("{owns} a log that ends at entry {value}"),
        ServerField::Snapshot => format!("{owns} a snapshot up to entry {value}"),
        ServerField::Commit => format!("{has} committed up to entry {value}"),
        ServerField::Applied => format!("{has} applied up to entry {value}"),
        ServerField::Voters => format!("{is} counting {value} as voters"),
        ServerField::Learners => format!("{is} counting {value} as learners"),
        ServerField::Joint => format!("{is} counting {value} as outgoing voters"),
        ServerField::Next(id) => format!("{owns} nextIndex {value} for {id}"),
        ServerField::Match(id) => format!("{owns} matchIndex {value} for {id}"),
    }
}

fn list(items: impl Iterator<Item = impl ToString>) -> String {
    let items: Vec<String> = items.map(|item| item.to_string()).collect();
    if items.is_empty() { "none".into() } else { items.join(", ") }
}

#[cfg(test)]
mod tests {
    use super::describe;
    use crate::lesson::{Goal, Passage};

    #[test]
    fn conditions_are_described_in_plain_english() {
        for (text, expected) in [
            ("leader S4", "S4 is the leader"),
            ("not leader", "there is no leader"),
            ("all term>=4", "every running server is in term 4 or higher"),
            ("not all term=4", "it is not true that every running server is in term 4"),
            ("not S2 leader=none", "S2 is led by somebody"),
            ("not S2 vote!=S1", "S2 has voted for S1"),
            ("S1 role!=leader last=2", "S1 is not a leader and has a log that ends at entry 2"),
            ("not c2 reply OK", "c2 has not been told OK"),
        ] {
            let goal = Goal::try_from(Passage::from(text.to_owned())).unwrap();
            assert_eq!(describe(&goal.condition), expected);
        }
    }
}
