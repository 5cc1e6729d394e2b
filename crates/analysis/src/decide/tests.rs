mod figure_2;

use std::cmp::Ordering;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use super::round::NUMBERED_CASES;
use super::round::ROUND_LENGTH;
use super::*;
use crate::long_runs::sized;
use crate::raft::{Index, Message};

const TEXT: &str = include_str!("../../../../public/cases.txt");

static BANK: LazyLock<Bank> = LazyLock::new(|| Bank::parse(TEXT).unwrap());
static DECISIONS: LazyLock<Vec<Decision>> =
    LazyLock::new(|| BANK.cases().iter().map(|case| case.decide().expect("the case plays")).collect());

fn list_decided() -> impl Iterator<Item = (&'static Case, &'static Decision)> {
    BANK.cases().iter().zip(DECISIONS.iter())
}

fn answer_to(number: u32) -> bool {
    BANK.get(number).unwrap().right_answer(&DECISIONS[number as usize - 1])
}

#[test]
fn the_core_decides_every_case_as_figure_2_does() {
    for (case, Decision { before, message, after, .. }) in list_decided() {
        assert_eq!((case.arrival.from, case.arrival.to), (SENDER, LEARNER));
        assert_eq!(figure_2::receive(before, message).0, *after, "case {}", case.number);
        let expected = figure_2::answer(before, message, case.topic.skill(), case.entry);
        assert_eq!(answer_to(case.number), expected, "case {}", case.number);
    }
}

#[test]
fn every_value_is_the_one_that_figure_2_gives() {
    let mut asked = BTreeSet::new();
    for (case, decision) in list_decided() {
        let (after, _) = figure_2::receive(&decision.before, &decision.message);
        let Some(question) = case.ask_value(decision) else {
            let before = &decision.before;
            assert_eq!((after.term, after.commit_index), (before.term, before.commit_index));
            continue;
        };
        let expected = match (question.variable, &decision.message) {
            (Variable::Term, _) => after.term.0,
            (Variable::CommitIndex, _) => after.commit_index.0,
            (Variable::MatchIndex, _) => after.match_index(SENDER).0,
            (Variable::NextIndex, Message::AppendEntriesReply(it)) if it.success => it.match_index.0 + 1,
            (Variable::NextIndex, _) => question.before - 1,
        };
        assert_eq!(question.after, expected, "case {}", case.number);
        assert!(expected <= question.highest_choice, "case {}", case.number);
        asked.insert(question.variable);
    }
    assert_eq!(asked.len(), 4);
}

#[test]
fn the_place_of_a_button_does_not_give_the_term_away() {
    let questions = list_decided().filter_map(|(case, decision)| case.ask_value(decision));
    let terms = questions.filter(|it| it.variable == Variable::Term && it.after >= 4);
    let places = Vec::from_iter(terms.map(|it| it.highest_choice - it.after));
    for place in 0..4 {
        assert!(places.iter().filter(|it| **it == place).count() * 3 < places.len() * 2, "{places:?}");
    }
}

#[test]
fn most_refusals_ask_for_the_lowered_next_index() {
    let refusals =
        list_decided().filter(|(case, it)| case.topic == Topic::ReplyRefused && !case.right_answer(it));
    let variables = Vec::from_iter(refusals.map(|(case, it)| case.ask_value(it).unwrap().variable));
    let count = variables.iter().filter(|it| **it == Variable::NextIndex).count();
    assert!(count * 4 >= variables.len() * 3, "{count} of {}", variables.len());
}

#[test]
fn one_slip_is_no_diagnosis_and_a_wrong_value_ends_a_streak() {
    let topics = [Topic::OwnTerm, Topic::CopyMajority];
    let mut mastery = Mastery::default();
    let mut answer = |answer, is_right| {
        mastery.0.entry(Topic::OwnTerm).or_default().add(answer, is_right);
        (mastery.diagnose(&topics).len(), mastery.count_right_answers(&topics))
    };
    assert_eq!(answer(true, false), (0, (0, 8)));
    assert_eq!(answer(true, true), (0, (1, 8)));
    assert_eq!(answer(true, false), (1, (0, 8)));
    assert_eq!(answer(false, true), (1, (1, 8)));
    mastery.0.entry(Topic::OwnTerm).or_default().add_wrong_value();
    assert_eq!(mastery.count_right_answers(&topics), (0, 8));
}

#[test]
fn twins_share_their_topic_and_have_opposite_answers() {
    for case in BANK.cases() {
        assert_eq!(BANK.get(case.twin_number()).unwrap().topic, case.topic);
        assert_ne!(answer_to(case.number), answer_to(case.twin_number()), "case {}", case.number);
    }
}

#[test]
fn one_mistake_in_a_correct_run_does_the_harm() {
    let harmful: Vec<&Case> = BANK.cases().iter().filter(|case| case.sequel.is_some()).collect();
    assert!(harmful.len() * 10 >= NUMBERED_CASES * 4, "only {} cases have a story", harmful.len());
    for case in harmful.into_iter().step_by(sized(8, 1)) {
        let before = case.replay().unwrap();
        assert_eq!(before.checked.witness.violations().len(), 0, "case {}", case.number);
        let (server, message) =
            (before.server(LEARNER).unwrap(), before.find(case.arrival).unwrap().message());
        let right = case.right_answer(&Decision::of(server, SENDER, message.unwrap(), None));
        let mistaken = Decision::of(server, SENDER, message.unwrap(), case.topic.rule_against(!right));
        assert_ne!(case.right_answer(&mistaken), right, "case {} plays another mistake", case.number);
        let end = case.replay_mistake().unwrap();
        assert!(end.harm().is_some() && !end.checked.cluster.rules.are_modified(), "case {}", case.number);
    }
}

#[test]
fn every_safety_rule_has_a_case_in_which_one_slip_does_harm() {
    let rules: BTreeSet<_> = list_decided().filter_map(|(case, it)| case.rule_at_stake(it)).collect();
    assert_eq!(rules.len(), 19);
    for rule in rules {
        let case = BANK.find_counterexample(rule).unwrap_or_else(|| panic!("{rule:?} has no case"));
        assert_eq!(case.rule_at_stake(&case.decide().unwrap()), Some(rule));
        assert!(case.replay_mistake().and_then(|end| end.harm()).is_some(), "{rule:?}");

        let mut correct = case.replay().unwrap();
        correct.play(Step::Deliver(case.arrival)).unwrap();
        for step in case.sequel.unwrap() {
            // After the right answer, some of the sequel's messages are never sent.
            let _ = correct.play(step);
        }
        assert_eq!(correct.harm(), None, "{rule:?}");
    }
}

#[test]
fn timers_the_disk_and_replies_are_asked_only_where_the_paper_decides() {
    let list = |skill| list_decided().filter(move |(case, _)| case.topic.skill() == skill);
    assert!(Skill::ALL.into_iter().all(|skill| list(skill).count() >= 60));
    for (case, it) in list(Skill::Timer) {
        assert_eq!(it.before.standing, Standing::Follower, "case {}", case.number);
        assert!(it.restarts_timer || it.after.term == it.before.term, "case {}", case.number);
    }
    assert!(list(Skill::Timer).any(|(_, it)| it.restarts_timer && !it.is_granted));
    assert!(
        list(Skill::Disk).any(|(_, it)| !it.writes_to_disk && it.after.commit_index > it.before.commit_index)
    );
    assert!(list(Skill::Reply).all(|(_, it)| it.message.term() == it.before.term));
}

/// A way to answer without knowing Figure 2.
type Habit = fn(&Case, &Decision) -> bool;

const HABITS: [(&str, Habit); 9] = [
    ("always no", |_, _| false),
    ("the longer log wins", |_, it| find_reach(&it.message).0 >= it.before.log.len() as u64),
    ("the higher term wins", |_, it| it.message.term() > it.before.term),
    ("yes unless the term is old", |_, it| it.message.term() >= it.before.term),
    ("yes if the terms are equal", |_, it| it.message.term() == it.before.term),
    ("no with five servers", |case, _| case.servers == 3),
    ("no if the log has several terms", |_, it| it.before.log.first() == it.before.log.last()),
    ("no to an entry of an old term", |case, it| {
        it.before.term_at(case.entry).is_none_or(|term| term >= it.message.term())
    }),
    ("change nothing", |case, it| match case.topic.skill() {
        Skill::Lead => matches!(it.before.standing, Standing::Leader(_)),
        skill => skill == Skill::Keep,
    }),
];

/// Returns the last index that a message tells of.
fn find_reach(message: &Message) -> Index {
    match message {
        Message::RequestVote(it) => it.last_log_index,
        Message::AppendEntries(it) => Index(it.prev_log_index.0 + it.entries.len() as u64),
        Message::AppendEntriesReply(it) => it.match_index,
        _ => Index(0),
    }
}

#[test]
fn no_habit_passes() {
    for (name, habit) in HABITS {
        for (skill, max_percent) in Skill::ALL.map(|skill| (Some(skill), 75)).into_iter().chain([(None, 65)])
        {
            let asked = list_decided().filter(|(case, _)| skill.is_none_or(|it| it == case.topic.skill()));
            let marks: Vec<bool> = asked.map(|(case, it)| habit(case, it) == case.right_answer(it)).collect();
            let right = marks.iter().filter(|is_right| **is_right).count();
            println!("{name}, {skill:?}: {right} of {}", marks.len());
            assert!(
                right * 100 <= marks.len() * max_percent,
                "{name}, {skill:?}: {right} of {}",
                marks.len()
            );
        }
    }
}

#[test]
fn where_the_last_term_decides_the_length_points_the_other_way() {
    for (case, it) in list_decided().filter(|(case, _)| case.topic == Topic::LastTerm) {
        let tempting = if case.right_answer(it) { Ordering::Less } else { Ordering::Greater };
        assert_eq!(
            find_reach(&it.message).0.cmp(&(it.before.log.len() as u64)),
            tempting,
            "case {}",
            case.number
        );
    }
}

#[test]
fn published_cases_and_numbered_rounds_never_change() {
    assert!(BANK.cases().len() >= NUMBERED_CASES && TEXT.len() < 500_000);
    let lines: Vec<String> = BANK.cases().iter().map(Case::to_string).collect();
    assert!(TEXT.lines().filter(|line| !line.starts_with('#')).eq(lines.iter().map(String::as_str)));
    let mut checksum = flate2::Crc::new();
    checksum.update(lines[..NUMBERED_CASES].concat().as_bytes());
    assert_eq!(checksum.sum(), 0x583f_c95f, "links name these cases, so only append");
    assert_eq!(BANK.numbered_round(7), [555, 322, 465, 385, 286, 46, 403, 406, 328, 170]);

    let more = (NUMBERED_CASES + 1..)
        .zip(&lines)
        .map(|(n, line)| format!("{n} {}", line.split_once(' ').unwrap().1));
    let grown = Vec::from_iter(lines[..NUMBERED_CASES].iter().cloned().chain(more)).join("\n");
    assert_eq!(Bank::parse(&grown).unwrap().numbered_round(7), BANK.numbered_round(7));
}

#[test]
fn a_damaged_bank_names_its_line_and_a_wrong_case_does_not_play() {
    let good = "1 free-vote 0 3 1 | 1t | 12v1";
    assert!(Bank::parse(good).unwrap().cases()[0].decide().is_some());
    for bad in
        ["", "<html>", "1 free-vote 0 3 1 | 1t | 12v1", "2 guess 0 3 1 | | 12v1", "2 tail 0 3 1 | é | 12v1"]
    {
        assert_eq!(Bank::parse(&format!("# A comment\n{good}\n{bad}\n")), Err(BadLine(3)), "{bad}");
    }
    for unplayable in ["1 tail 0 3 1 | 1w | 12v1", "1 tail 0 3 1 | 9t | 12v1", "1 tail 0 0 0 | | 12v1"] {
        assert_eq!(Bank::parse(unplayable).unwrap().cases()[0].decide(), None, "{unplayable}");
    }
}

#[test]
fn every_round_has_ten_cases_no_twins_and_both_answers() {
    let count_pairs =
        |round: &[u32]| BTreeSet::from_iter(round.iter().map(|number| number.div_ceil(2))).len();
    let count_yes = |round: &[u32]| round.iter().filter(|number| answer_to(**number)).count();
    let mut yes = 0;
    for round in (0..100).map(|number| BANK.numbered_round(number)) {
        let stories = round.iter().filter(|number| BANK.get(**number).unwrap().sequel.is_some());
        assert!(count_pairs(&round) == ROUND_LENGTH && stories.count() >= 4, "{round:?}");
        yes += count_yes(&round);
    }
    assert!((440..=560).contains(&yes), "{yes} of 1000 answers are yes");
    for seed in [0, 3] {
        let mastery = learn(seed, seed, |_, _| true);
        for round in Skill::ALL.map(|skill| BANK.own_round(&mastery, Some(skill), seed)) {
            assert!(count_pairs(&round) == ROUND_LENGTH && (4..=6).contains(&count_yes(&round)), "{round:?}");
        }
    }
}

/// Plays rounds, in which `answer` gives the learner's answers.
fn learn(rounds: u64, seed: u64, answer: impl Fn(&Case, &Decision) -> bool) -> Mastery {
    let mut mastery = Mastery::default();
    for round in 0..rounds {
        let seed = seed * rounds + round;
        for number in BANK.draw_round(Topic::ALL.into(), &mastery, seed, |case| answer_to(case.number)) {
            let case = BANK.get(number).unwrap();
            let given = answer(case, &DECISIONS[number as usize - 1]);
            mastery.0.entry(case.topic).or_default().add(given, given == answer_to(number));
        }
    }
    mastery
}

#[test]
fn knowing_figure_2_masters_every_skill_and_always_saying_no_masters_nothing() {
    assert_eq!(learn(12, 0, Case::right_answer).weakest_skill(), None);
    assert!(learn(8, 0, |_, _| false).0.values().all(|record| !record.is_known()));
}

#[test]
fn six_rounds_find_a_single_misconception_and_the_next_begins_with_it() {
    for (seed, topic) in (0..).zip(Topic::ALL) {
        let mastery = learn(6, seed, |case, decision| case.topic == topic || case.right_answer(decision));
        assert_eq!(mastery.of(topic).mistake, Some(true), "{topic:?}");
        assert_eq!(mastery.weakest_skill(), Some(topic.skill()));
        let next = BANK.draw_round(Topic::ALL.into(), &mastery, 0, |case| answer_to(case.number));
        assert_eq!(BANK.get(next[0]).unwrap().topic, topic);
    }
}

#[test]
fn twenty_cases_name_the_two_best_known_bugs_of_labs() {
    let believe = |case: &Case, it: &Decision| match case.topic.skill() {
        Skill::Timer if matches!(it.message, Message::RequestVote(_)) => true,
        Skill::Keep if case.entry > find_reach(&it.message) => false,
        _ => case.right_answer(it),
    };
    for seed in 0..500 {
        let mix_ups = learn(2, seed, believe).list_mix_ups(&Topic::ALL);
        let beliefs = BTreeSet::from_iter(mix_ups.into_iter().map(MixUp::belief));
        assert_eq!(
            beliefs,
            BTreeSet::from([(Topic::Conflict, false), (Topic::TimerVote, true)]),
            "seed {seed}"
        );
    }
}

#[test]
fn a_single_mistake_is_practised_before_a_topic_that_was_never_asked() {
    let mut mastery = Mastery::default();
    mastery.0.entry(Topic::Conflict).or_default().add(true, false);
    assert_eq!(mastery.weakest_skill(), Some(Skill::Keep));
}

#[test]
fn the_most_frequent_recent_mix_up_leads() {
    let mut mastery = Mastery::default();
    let mut miss = |topic: Topic, answer, times| {
        (0..times).for_each(|_| mastery.0.entry(topic).or_default().add(answer, false));
        (mastery.diagnose(&Topic::ALL)[0], mastery.weakest_skill().unwrap())
    };
    miss(Topic::Conflict, false, 5);
    miss(Topic::Tail, false, 6);
    miss(Topic::PreviousTerm, true, 7);
    assert_eq!(
        miss(Topic::Conflict, true, 2),
        (MixUp { topic: Topic::Tail, answer: false, count: 11 }, Skill::Keep)
    );
    assert_eq!(miss(Topic::Conflict, true, 8).0, MixUp { topic: Topic::Conflict, answer: true, count: 10 });
}

#[test]
fn a_topic_is_known_after_four_right_answers_in_a_row_with_a_yes_and_a_no() {
    let mut record = Record::default();
    let answers =
        [(false, true), (true, false), (true, true), (true, true), (true, true), (true, true), (false, true)];
    let seen = answers.map(|(answer, is_right)| {
        record.add(answer, is_right);
        (record.level(), record.mistake.is_some())
    });
    assert_eq!(seen, [(1, false), (0, true), (1, true), (2, true), (3, true), (3, true), (4, false)]);
}
