use super::scope::{Kind, LateMessageKind, Order, setup_script};
use super::*;
use crate::long_runs::sized;
use crate::raft::rules::Rule;
use crate::script::run::NoObserver;
use crate::script::{Script, run as run_script};

fn explore(scope: Scope) -> Exploration {
    let mut exploration = Exploration::new(scope).unwrap();
    while exploration.step() {}
    exploration
}

/// Returns a scope that allows only elections and these kinds of action.
fn small_scope(actions: u8, kinds: &[Kind], rule: Option<Rule>) -> Scope {
    let limits = kinds.iter().fold(Counts::default(), |limits, kind| limits.with(*kind, 1));
    Scope {
        setup_script: setup_script(3, "", rule),
        actions,
        limits,
        late_messages: None,
        ..Scope::default()
    }
}

#[test]
fn changes_are_safe_with_either_value_of_the_setting() {
    for way in ["single", "joint"].into_iter().take(sized(1, 2)) {
        let states = ["careful", "book"].map(|changes| {
            let mut scope = small_scope(3, &[Kind::Cut, Kind::MembershipChange, Kind::Once], None);
            // Only a careful leader accepts this while a change is unfinished.
            let voters = (1..=3).map(crate::raft::ServerId).collect();
            scope.extra_statement = Some(crate::sim::statement::Statement::Reconfigure { voters, at: None });
            scope.setup_script = setup_script(3, &format!("membership={way} changes={changes}"), None);
            let exploration = explore(scope);
            assert!(exploration.counterexample().is_none(), "{way} {changes}");
            exploration.progress().states
        });
        assert_ne!(states[0], states[1], "the setting makes no difference to {way} changes");
    }
}

#[test]
fn a_counterexample_is_minimal_and_its_script_passes() {
    let exploration = explore(small_scope(4, &[Kind::Write, Kind::Cut], Some(Rule::VoteForFreshLog)));
    let found = exploration.counterexample().expect("a server without the entry is elected");
    assert!(found.violated.contains(&Invariant::LeaderCompleteness), "{}", found.script);
    let shorter = Scope { actions: found.steps as u8 - 1, ..exploration.context.scope.clone() };
    assert_eq!(explore(shorter).counterexample(), None);
    let report = run_script(&Script::parse(&found.script).unwrap(), &mut NoObserver);
    assert!(report.is_fine() && report.passed > 0, "{:?}\n{}", report.failures, found.script);
}

#[test]
fn nothing_breaks_while_every_rule_is_kept() {
    let exploration =
        explore(small_scope(sized(3, 4), &[Kind::Write, Kind::Read, Kind::Cut, Kind::Crash], None));
    assert_eq!(exploration.counterexample(), None);
    assert!(exploration.progress().states > sized(30, 100), "{:?}", exploration.progress());
}

#[test]
fn a_late_duplicate_reaches_new_states() {
    let states = |late| {
        explore(Scope { late_messages: late, ..small_scope(3, &[Kind::Write], None) }).progress().states
    };
    assert!(states(Some(LateMessageKind::Any)) > states(None));
}

#[test]
fn messages_arrive_in_every_order() {
    let states = |order| {
        let scope = Scope { order, steps: 5, ..small_scope(2, &[Kind::Write], None) };
        explore(scope).progress().states
    };
    assert!(states(Order::Any) > states(Order::Links));
    assert!(states(Order::Links) > states(Order::Settled));
}
