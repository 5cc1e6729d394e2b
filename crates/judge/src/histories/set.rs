//! Judges a set that only grows, without a search.
//!
//! Each read must be a superset of every smaller read. That determines the order of reads and additions, which is then
//! checked against the times of the calls.

use std::collections::{BTreeMap, BTreeSet};

use super::objects::{Conflict, NEVER, Object, Operation};
use super::steps::Action;

struct Read<'a> {
    call: &'a Operation<'a>,
    members: BTreeSet<String>,
}

/// Returns calls that cannot be ordered, or `None` if the history is linearizable.
///
/// # Errors
/// If a read did not return a collection.
pub(crate) fn find_conflict<'a>(object: &'a Object) -> Result<Option<Conflict<'a>>, String> {
    let mut reads = Vec::new();
    let mut additions = Vec::new();
    for call in &object.operations {
        if call.action() != Action::Read {
            additions.push((call.argument().to_string(), call));
        } else if call.end_position() != NEVER {
            reads.push(Read { call, members: call.members()?.iter().map(ToString::to_string).collect() });
        }
    }
    reads.sort_by_key(|read| read.members.len());
    Ok(compare_with_additions(&reads, additions).or_else(|| compare_reads(&reads)))
}

/// Finds a read that has a value too early, or lacks one that must be there.
fn compare_with_additions<'a>(
    reads: &[Read<'a>],
    mut additions: Vec<(String, &'a Operation)>,
) -> Option<Conflict<'a>> {
    let first_addition: BTreeMap<_, _> = additions.iter().rev().cloned().collect();
    additions.sort_by_key(|(_, call)| call.end_position());
    reads.iter().find_map(|read| {
        // The read takes effect after this call begins.
        let mut latest = read.call;
        for member in &read.members {
            let Some(call) =
                first_addition.get(member).filter(|call| call.start_position() < read.call.end_position())
            else {
                return Some(Conflict::new(
                    format!("{member} was read, but had not been added"),
                    [read.call],
                ));
            };
            latest = std::cmp::max_by_key(latest, *call, |call| call.start_position());
        }
        let (missing, call) = additions.iter().find(|(value, _)| !read.members.contains(value))?;
        (call.end_position() < latest.start_position()).then(|| {
            Conflict::new(format!("a read lacks {missing}, which had been added"), [*call, latest, read.call])
        })
    })
}

/// Finds two reads between which the set must have shrunk. `reads` is sorted by size.
fn compare_reads<'a>(reads: &[Read<'a>]) -> Option<Conflict<'a>> {
    let shrunk = |before: &Read<'a>, after: &Read<'a>| {
        let value = before.members.difference(&after.members).next()?;
        Some(Conflict::new(format!("two reads disagree about {value}"), [before.call, after.call]))
    };
    reads.windows(2).find_map(|pair| shrunk(&pair[0], &pair[1])).or_else(|| {
        let mut latest = reads.first()?;
        for equal in reads.chunk_by(|one, other| one.members.len() == other.members.len()) {
            let earlier = equal.iter().find(|read| read.call.end_position() < latest.call.start_position());
            if let Some(conflict) = earlier.and_then(|read| shrunk(read, latest)) {
                return Some(conflict);
            }
            latest = equal.iter().chain([latest]).max_by_key(|read| read.call.start_position())?;
        }
        None
    })
}
