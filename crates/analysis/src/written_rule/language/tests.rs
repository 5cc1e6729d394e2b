use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::Name::*;
use super::*;

const NAMES: [Name; 15] = [
    Servers,
    Term,
    CurrentTerm,
    AlreadyCounted,
    CandidateId,
    LastLogIndex,
    LastLogTerm,
    VotedFor,
    PrevLogIndex,
    Entries,
    LeaderCommit,
    N,
    NewTerm,
    Log,
    CommitIndex,
];

/// Arbitrary small facts, which follow from a seed.
struct Sample(u64);

impl Sample {
    fn pick(&self, key: u64) -> u8 {
        (Pcg32::seed_from_u64(self.0 * 100 + key).next_u32() % 4) as u8
    }
}

impl Facts for Sample {
    fn value(&self, name: Name) -> Value {
        match (name, self.pick(name as u64)) {
            (AlreadyCounted, number) => Value::Bool(number < 2),
            (VotedFor | NewTerm, 0) => Value::Null,
            (VotedFor | CandidateId, id) => Value::Server(id),
            (_, number) => Value::Number(number.into()),
        }
    }

    fn log_length(&self) -> usize {
        self.pick(50).into()
    }

    fn log_term(&self, index: usize) -> i64 {
        1 + i64::from(self.pick(50 + index as u64))
    }
}

fn parse(text: &str) -> Expression {
    Expression::parse(text, &NAMES).unwrap_or_else(|mistake| panic!("{text}: {mistake:?}"))
}

#[test]
fn arithmetic_is_that_of_whole_numbers() {
    let truths = [
        "5 / 2 == 2 && -5 / 2 == -3 && 5 % 2 == 1 && 5 >> 1 == 2 && ceil(5 / 2) == 3",
        "1 + 2 * 3 == 7 && 7 - 2 - 1 == 4 && min(3, 1, 2) == 1 && max(1, 2) == 2",
        "(true || false && false) && 1 < 2 && 2 <= 2 && !(2 < 2) && 3 > 2 && 1 != 2 && log[0].term == 0",
    ];
    for text in truths {
        assert_eq!(parse(text).evaluate(&Sample(0)), Ok(true), "{text}");
    }
    assert_eq!(parse("1 / 0 > 0").evaluate(&Sample(0)), Err(Crash::DivisionByZero));
    assert_eq!(parse("4000000000 * 4000000000 > 0").evaluate(&Sample(0)), Err(Crash::Overflow));
    assert!(matches!(parse("log[9].term > 0").evaluate(&Sample(0)), Err(Crash::OutsideLog { index: 9, .. })));
}

#[test]
fn each_language_means_the_same() {
    let groups: [&[&str]; 10] = [
        &[
            "term >= currentTerm",
            "return args.Term >= rf.currentTerm;",
            "if req.term >= self.state.current_term {",
            "If (request.getTerm() ≥ this->currentTerm_) {}",
            "not term < currentTerm # stale",
            "！（term ＜ currentTerm）",
            "term >= currentTerm // 5.1",
            "term >= currentTerm // term is fresh",
            "if args.Term < rf.currentTerm {\n return false\n}\nreturn true",
            "if term < currentTerm:\n  return False\nelif term == currentTerm:\n  return True\nelse:\n  return True",
            "stale := term < currentTerm\nreturn !stale",
            "const stale: boolean = term < currentTerm; /* so */ return stale ? false : true;",
            "False if term < currentTerm else True",
        ],
        &[
            "votedFor == null || votedFor == candidateId",
            "rf.votedFor == -1 || rf.votedFor == args.CandidateId",
            "self.voted_for is None or self.voted_for == candidate_id",
            "voted_for in (None, candidate_id)",
            "not voted_for not in [None, candidate_id]",
            "self.voted_for.is_none() || self.voted_for == Some(req.candidate_id)",
            "self.voted_for.is_none_or(|id| id == args.candidate_id)",
            "!votedFor || votedFor === candidateId",
            "!votedFor.has_value() || *votedFor == candidateId",
            "votedFor == null || votedFor.equals(candidateId)",
        ],
        &[
            "lastLogTerm > log[len(log)].term || lastLogTerm == log[len(log)].term && lastLogIndex >= len(log)",
            "(last_log_term, last_log_index) >= (self.log.last().map_or(0, |e| e.term), self.log.len() as u64)",
            "(lastLogTerm, lastLogIndex) >= (log[len(log)]['term'], len(log))",
            "let mine = log.get(log.size()).getTerm();\nlastLogTerm != mine ? lastLogTerm > mine : lastLogIndex >= log.length",
            "let mine = if log.is_empty() { 0 } else { log[log.len() as usize].term };\n(lastLogTerm, lastLogIndex) >= (mine, log.len())",
        ],
        &["N > servers / 2", "N > servers // 2", "N > Math.floor(servers / 2)", "2 * N > len(servers)"],
        &["N >= (servers + 1) / 2", "N >= math.ceil(servers / 2)", "N >= servers.div_ceil(2)"],
        &["commitIndex < N && N <= leaderCommit", "commitIndex < N <= leaderCommit"],
        &["N <= min(leaderCommit, len(entries))", "N <= std::cmp::min(leader_commit, args.entries.len())"],
        &[
            "!(term == currentTerm)",
            "not term == currentTerm",
            "term is not currentTerm",
            "term ≠ currentTerm",
        ],
        &[
            "N <= len(log) && log[N].term == term",
            "log[N]?.term === term",
            "log.get(n).is_some_and(|e| e.term == term)",
            "log[N] && log[N].term == term",
        ],
        &["log[N].term > 0 && false", "t := log[N].term\nreturn false"],
    ];
    for group in groups {
        let usual = parse(group[0]);
        for text in &group[1..] {
            let other = parse(text);
            for facts in (0..200).map(Sample) {
                assert_eq!(other.evaluate(&facts), usual.evaluate(&facts), "{text}");
            }
        }
    }
}

#[test]
fn a_doubtful_form_is_asked_about() {
    let check = |text: &str, marked: &str, problem: Problem, suggestions: &[&str]| {
        let mistake = Expression::parse(text, &NAMES).expect_err(text);
        assert_eq!((&text[mistake.span], mistake.problem), (marked, problem), "{text}");
        assert_eq!(mistake.suggestions, suggestions, "{text}");
    };
    let unknown = || Problem::UnknownName(NAMES.map(Name::text).into());
    check("rf.lastLogIndex > 0", "rf.lastLogIndex", Problem::Whose, &["lastLogIndex", "len(log)"]);
    check("getLastLogIndex() > 0", "getLastLogIndex()", Problem::Whose, &["lastLogIndex", "len(log)"]);
    check("self.term > 0", "self.term", Problem::Whose, &["term", "currentTerm"]);
    check("reply.Term > 0", "reply.Term", Problem::Whose, &["term", "currentTerm"]);
    check("N < args.commitIndex", "args.commitIndex", Problem::Whose, &["leaderCommit", "commitIndex"]);
    check("N > len(rf.peers) / 2", "rf.peers", Problem::Peers, &["servers"]);
    check("N > n / 2", "n", Problem::SmallN, &["N", "servers"]);
    check("log[len(log) - 1].term > 0", "len(log) - 1", Problem::CountsFromZero, &["len(log)"]);
    check("lastLogIndex >= log.length-1", "log.length-1", Problem::CountsFromZero, &["len(log)"]);
    check("log[-1].term > 0", "-1", Problem::CountsFromZero, &["len(log)"]);
    check("log[prevLogIndex - 1].term > 0", "prevLogIndex - 1", Problem::CountsFromZero, &["prevLogIndex"]);
    check("args.Entries[N-1].Term > 0", "args.Entries[N-1].Term", Problem::UnknownMember, &["newTerm"]);
    check("!term == currentTerm", "term", Problem::ExpectedCondition, &[]);
    check(
        "votedFor is null or candidateId",
        "candidateId",
        Problem::ExpectedCondition,
        &["votedFor == candidateId"],
    );
    check("votedFor == 0", "votedFor == 0", Problem::Incomparable, &[]);
    check("log[N] == term", "log[N]", Problem::ExpectedNumber, &["log[N].term"]);
    check("term = currentTerm", "=", Problem::UnknownOperator, &["=="]);
    check("term ≥ curentTerm", "curentTerm", unknown(), &["currentTerm"]);
    check("N > myLastLogIndex", "myLastLogIndex", unknown(), &["len(log)"]);
    check("term > currentTerm // 1\n&& N > 1", "//", Problem::Slashes, &[]);
    check("N > servers // term", "//", Problem::Slashes, &[]);
    check("N > servers * 0.5", "0.5", Problem::Fraction, &[]);
    check("N > ceil(servers / 2 + 1)", "ceil(servers / 2 + 1)", Problem::Rounding, &[]);
    check("lastLogIndex := len(log)\nreturn true", "lastLogIndex", Problem::Redefined, &[]);
    check("if N > 1 { return true }", "", Problem::ExpectedElse, &[]);
    check("N > 1\nN > 2", "N", Problem::ExpectedOperator, &[]);
    check("(N > 1", "", Problem::ExpectedSymbol(")"), &[]);
    check("", "", Problem::ExpectedValue, &[]);
    check(&"(".repeat(999), "(", Problem::TooDeep, &[]);
    check(&"é".repeat(MAX_LENGTH + 1), "é", Problem::TooLong, &[]);
}

#[test]
fn an_explanation_has_the_parts_that_were_evaluated() {
    let rule = parse("1 + 1 >\n 3 && term > 0 || (2, 1) >= (2, 0) || term > 0");
    let parts: Vec<String> = rule.explain(&Sample(0)).iter().map(Part::to_string).collect();
    assert_eq!(parts, ["1 + 1 > 3 → 2 > 3 → false", "(2, 1) >= (2, 0) → (2, 1) >= (2, 0) → true"]);
}

#[test]
fn no_text_causes_a_panic() {
    let pieces = "term N log entries votedFor newTerm alreadyCounted null 0 1 4294967295 log[N] log[N].term len( \
        min( ceil( ( ) [ ] { } , . ?. ? : ; ! - + * / // /* % >> == < ≥ && || not in is if else return x x= rf. \
        .len() .unwrap() .get( .map_or(0,|x| .last() é ＜ \" # as";
    let pieces: Vec<&str> = pieces.split(' ').chain(["\n"]).collect();
    let mut random = Pcg32::seed_from_u64(1);
    let mut accepted = 0;
    for seed in 0..30_000 {
        let mut text = String::new();
        for _ in 0..=random.next_u32() % 7 {
            text += pieces[random.next_u32() as usize % pieces.len()];
            text += &" "[..random.next_u32() as usize % 2];
        }
        match Expression::parse(&text, &NAMES) {
            Ok(rule) => {
                accepted += 1;
                let has_crashed = rule.explain(&Sample(seed)).last().is_some_and(|part| part.value.is_err());
                assert_eq!(rule.evaluate(&Sample(seed)).is_err(), has_crashed, "{text}");
            }
            Err(mistake) => assert!(text.get(mistake.span).is_some(), "{text}"),
        }
    }
    assert!(accepted > 300, "{accepted}");
}
