//! Tests *Be a server*: its links, marking, the clicker, the way to a mistake and back, and the saved progress.

use std::collections::BTreeSet;

use super::*;
use crate::decide::{Case, Decision, HARMS, Knowledge, LEARNER, SENDER, Topic};
use crate::features::be_a_server::controls::tell_mistake;
use crate::features::be_a_server::state::{Asked, Given, PracticeAction};
use crate::features::guide::stops;
use crate::features::lessons::LoadState;
use crate::features::lessons::effects::LessonEffect;
use crate::features::lessons::link::Link;
use crate::features::puzzles::state::Disclosure;
use crate::features::search;
use crate::features::story::notes;
use crate::long_runs::sized;
use crate::model::action::{Action, PageAction};
use crate::model::activity::Role;
use crate::model::input::Input;
use crate::model::press::{Focus, KeyPress};
use crate::model::reply::Reply;
pub(super) use crate::page_fixture::deliver_bank;
use crate::page_fixture::{
    self, BANK, answer, open_at_mistake, open_practice as open, practise, round, show_case,
};
use crate::raft::rules::Rule;
use crate::shell::visit::address;
use crate::story::audit;

const NEXT: Action = Action::GoToStop(Direction::Onward);
const BACK: Action = Action::GoToStop(Direction::Back);

/// Returns a case in which a vote for the longer log loses a write.
fn find_longer_log() -> &'static Case {
    BANK.cases().iter().find(|case| case.topic == Topic::LastTerm && case.sequel.is_some()).unwrap()
}

pub(super) fn link_to_story() -> String {
    format!("#case={}", find_longer_log().number)
}

pub(super) fn press_key(model: &mut Model, key: &str) {
    let press = KeyPress { key: key.into(), shift: false, command: false, on: Focus::Page, letters: true };
    update(model, Input::Key { press, at: 0.0 });
}

fn tell(number: u32) -> Vec<String> {
    let player = tell_mistake(BANK.get(number).unwrap(), &BANK).unwrap();
    notes::in_run(&player).map(|(_, text)| text.to_string()).collect()
}

pub(super) fn open_with(fragment: &str, progress: String) -> Model {
    let mut model = page_fixture::in_new_tab(StartupInput {
        fragment: fragment.into(),
        progress,
        ..StartupInput::default()
    });
    update(&mut model, deliver_bank());
    model
}

pub(super) fn asked(model: &Model) -> Asked {
    round(model).asked().unwrap()
}

fn list_numbers(model: &Model) -> Vec<u32> {
    round(model).state().cases.iter().map(|asked| asked.number).collect()
}

fn find_saved_progress(model: &Model) -> Option<String> {
    model.effects.iter().rev().find_map(|effect| {
        if let Effect::Learn(LessonEffect::SaveProgress(saved)) = effect {
            Some(saved.1.clone())
        } else {
            None
        }
    })
}

#[test]
fn a_wrong_vote_is_played_until_a_write_is_lost_and_leads_back_to_its_case() {
    let mut model = open(&link_to_story());
    practise(&mut model, PracticeAction::Watch);
    assert!(model.page().practice().is_some(), "the story would give the answer away");
    answer(&mut model, true);
    answer(&mut model, false);
    assert_eq!(asked(&model).given.map(|it| (it.answer, it.is_right)), Some((true, false)));

    update(&mut model, Input::ReducedMotion(true));
    practise(&mut model, PracticeAction::Watch);
    assert_eq!(address::derive(&model.page()), link_to_story() + "&watch");
    let mut sentences = Vec::new();
    while model.page().practice().is_none() && sentences.len() < 20 {
        sentences.push(stops::of_notes(&model.run_page()).1);
        update(&mut model, NEXT);
    }
    assert!(sentences[0].starts_with("This is your case"), "{sentences:#?}");
    assert!(
        sentences[1].contains("S2 votes for S1") && sentences.concat().contains("lost"),
        "{sentences:#?}"
    );
    assert_eq!(
        (address::derive(&model.page()), asked(&model).disclosure),
        (link_to_story(), Disclosure::Played)
    );
    assert_eq!(model.visitor.course.practice().mastery.of(Topic::LastTerm).answers, 1);
}

#[test]
fn every_mistake_is_told_from_its_case_to_its_harm() {
    let mut topics = BTreeSet::new();
    let takes_all = sized(false, true);
    for case in BANK.cases().iter().filter(|case| case.sequel.is_some()) {
        if !topics.insert(case.topic) && !takes_all {
            continue;
        }
        let mut player =
            tell_mistake(case, &BANK).unwrap_or_else(|| panic!("case {} has no story", case.number));
        assert!(HARMS.iter().any(|harm| player.checked().witness.violated(*harm)), "case {}", case.number);
        assert!((2..=20).contains(&notes::in_run(&player).count()), "case {}", case.number);
        assert_eq!(audit::check_pictures(&player), Ok(()), "case {}", case.number);
        player.go_to(player.recording().first_note().unwrap());
        let cluster = &player.checked().cluster;
        let Decision { before, message, .. } = case.decide().unwrap();
        assert_eq!(Knowledge::of(&cluster.machines[&LEARNER].host.as_ref().unwrap().server), before);
        let mut flying = cluster.network.in_flight.values().map(|flight| &flight.packet);
        let ends = (SENDER.into(), LEARNER.into());
        assert!(
            flying.any(|it| (it.from, it.to) == ends && it.kind() == message.kind()),
            "case {}",
            case.number
        );
    }
}

#[test]
fn a_slip_that_does_no_damage_in_its_case_is_played_in_another_run() {
    let find = |topic, wrong_answer| {
        let mut cases = BANK.cases().iter().filter(|case| case.topic == topic && case.sequel.is_none());
        cases.find(|case| case.right_answer(&case.decide().unwrap()) != wrong_answer).unwrap()
    };
    for (case, mistake) in [
        (BANK.get(137).unwrap(), "S2 deletes entries that don't conflict"),
        (find(Topic::Tail, true), "keeps the entries after it"),
        (find(Topic::CandidateTerm, true), "S2 obeys a request from an older term"),
        (find(Topic::DiskTerm, false), "S2 doesn't wait until its new term is on disk"),
        (find(Topic::DiskVote, false), "S2 doesn't wait until its vote is on disk"),
        (find(Topic::DiskEntries, false), "before the entry is on its disk"),
        (find(Topic::ReplyReach, true), "S2 counts a copy"),
    ] {
        let player = tell_mistake(case, &BANK).expect(mistake);
        let captions: Vec<String> = notes::in_run(&player).map(|(_, text)| text.to_string()).collect();
        let is_related = case.topic == Topic::ReplyReach;
        assert!(captions[0].starts_with("This is another run"), "{captions:#?}");
        assert_eq!(captions[0].contains("a related mistake"), is_related, "{captions:#?}");
        assert!(captions.concat().contains(mistake), "{captions:#?}");
        assert!(HARMS.iter().any(|harm| player.checked().witness.violated(*harm)), "{mistake}");
        assert_eq!(audit::check_pictures(&player), Ok(()), "{mistake}");
    }
    assert!(tell_mistake(find(Topic::TimerVote, true), &BANK).is_none());

    let mut model = open("#case=137");
    answer(&mut model, false);
    update(&mut model, NEXT);
    assert_eq!(address::derive(&model.page()), "#case=137&watch");
}

#[test]
fn a_key_that_a_server_never_had_is_not_called_deleted() {
    use crate::story::data::{Data, Sight};
    let mut player = tell_mistake(BANK.get(137).unwrap(), &BANK).unwrap();
    let (end, _) = notes::in_run(&player).next_back().unwrap();
    player.go_to(crate::story::turning::stops::moment_of(end));
    let data = Data::of(&player.checked().cluster, true, &Sight { lines: 8, ..Sight::default() });
    assert_eq!(Vec::from_iter(data.lines.iter().map(|line| line.value.as_deref())), [Some("1"); 2]);
}

#[test]
fn a_story_names_the_wrong_step_and_no_correct_one_beside_it() {
    let kept = &tell(571)[1];
    assert!(kept.contains("confirms an entry that it never stored") && !kept.contains("counts"), "{kept}");
    let misplaced = &tell(193)[1];
    assert!(misplaced.starts_with("S2 gets entry 5 from S1, but puts it at index 3."), "{misplaced}");
}

#[test]
fn the_story_of_the_term_shows_the_disk_and_says_why_the_stored_vote_does_not_help() {
    let mut model = open_at_mistake(940);
    let read_disk = |model: &Model| {
        let disk = model.run().inside.shown()?.after.disk.after_a_crash();
        Some((disk.current_term.0, disk.voted_for))
    };
    assert_eq!(
        (read_disk(&model), model.run().inside.mistake()),
        (Some((0, Some(SENDER))), Some(Rule::PersistTerm))
    );
    update(&mut model, NEXT);
    assert_eq!(read_disk(&model), None);
    update(&mut model, NEXT);
    assert_eq!(stops::of_notes(&model.run_page()).1, "S2 crashes.");
    update(&mut model, NEXT);
    assert_eq!(
        stops::of_notes(&model.run_page()).1,
        "S2 restarts. Its disk has the vote for S1, but still term 0."
    );
    assert_eq!((read_disk(&model), model.run().inside.mistake()), (Some((0, Some(SENDER))), None));
    update(&mut model, NEXT);
    assert!(stops::of_notes(&model.run_page()).1.contains("a new term clears the stored vote for S1"));
    assert!(model.run().inside.shown().unwrap().rows.iter().find(|row| row.decides).unwrap().adopts_term());
    assert!(tell(940).concat().contains("S2 confirms SET x 2 to S3 without storing it"));
}

#[test]
fn the_story_of_match_index_names_the_copy_that_does_not_exist() {
    let captions = tell(649);
    assert!(captions[1].starts_with("S2 sends entry 2 to S1. Here is the mistake"), "{captions:#?}");
    assert!(captions[2].starts_with("The network drops entry 2 on its way to S1,"), "{captions:?}");
    assert!(captions[3].ends_with("on S1 and S2. But the entry is missing on S1."), "{captions:#?}");
}

#[test]
fn the_value_is_asked_before_the_verdict_and_a_guessed_no_alone_counts_for_nothing() {
    let count = |model: &Model| model.visitor.course.practice().mastery.of(Topic::ReplyReach).level();
    for (digit, wrong_value, level) in [("6", Some(6), 0), ("5", None, 1)] {
        let mut model = open("#case=649");
        press_key(&mut model, digit);
        assert_eq!(asked(&model).given, None);
        for key in ["n", "y", "Enter", "9"] {
            press_key(&mut model, key);
            assert!(asked(&model).awaits_value() && count(&model) == 0, "{key}");
        }
        press_key(&mut model, digit);
        assert_eq!(asked(&model).given, Some(Given { answer: false, is_right: true, wrong_value }));
        assert_eq!((asked(&model).disclosure, count(&model)), (Disclosure::Revealed, level));
        press_key(&mut model, "Enter");
        assert_eq!(address::derive(&model.page()), "#decide");
    }
}

#[test]
fn a_wrong_value_counts_against_the_rule_that_sets_it() {
    let is_by_the_way =
        |case: &&Case| case.topic == Topic::LastTerm && case.ask_value(&case.decide().unwrap()).is_some();
    let number = BANK.cases().iter().find(is_by_the_way).unwrap().number;
    let progress = "# Progress in the lessons of Raftarium\ndecided newer-term 2 1 1 none\n";
    let mut model = open_with(&format!("#case={number}"), progress.into());
    let right = show_case(number).right_answer();
    practise(&mut model, PracticeAction::Answer(right));
    practise(&mut model, PracticeAction::Value(0));
    let mastery = &model.visitor.course.practice().mastery;
    assert_eq!(
        [Topic::LastTerm, Topic::NewerTerm].map(|it| (mastery.of(it).answers, mastery.of(it).level())),
        [(1, 1), (3, 0)]
    );
}

#[test]
fn a_misconception_is_saved_and_begins_the_next_round_but_no_numbered_one() {
    let mut model = open(&link_to_story());
    practise(&mut model, PracticeAction::Answer(true));
    let saved = find_saved_progress(&model).unwrap();
    assert!(saved.ends_with("decided last-term 1 0 0 yes\n"), "{saved}");
    let later = open_with("#decide", saved.clone());
    assert_eq!(round(&later).shown().unwrap().case.topic, Topic::LastTerm);
    assert_eq!(list_numbers(&open_with("#decide=7", saved)), BANK.numbered_round(7));
}

#[test]
fn a_round_ends_after_ten_cases_and_the_next_has_others() {
    let mut model = open("#decide=committing");
    let first = list_numbers(&model);
    assert!(first.iter().all(|number| BANK.get(*number).unwrap().topic >= Topic::CopyMajority));
    for _ in 0..10 {
        let right = round(&model).shown().unwrap().right_answer();
        answer(&mut model, right);
        update(&mut model, NEXT);
    }
    assert!(
        round(&model).is_over() && round(&model).state().cases.iter().all(|it| it.given.unwrap().is_right)
    );
    update(&mut model, NEXT);
    assert_eq!(address::derive(&model.page()), "#decide=committing");
    assert!(list_numbers(&model).len() == 10 && list_numbers(&model) != first);
}

#[test]
fn a_missed_case_opens_from_the_end_of_its_round_and_leads_back_there() {
    let mut model = open("#decide=7");
    for _ in 0..10 {
        answer(&mut model, true);
        practise(&mut model, PracticeAction::Next);
    }
    let end = round(&model).state().clone();
    let missed = end.cases.iter().position(|it| !it.given.unwrap().is_right).unwrap();
    practise(&mut model, PracticeAction::Reopen(missed));
    assert_eq!(asked(&model), end.cases[missed]);
    practise(&mut model, PracticeAction::Next);
    assert_eq!(*round(&model).state(), end);
}

#[test]
fn practice_has_the_papers_words_until_the_visitor_switches_them_off() {
    let mut model = open("#case=1");
    assert!(model.page().has_paper_words() && !new_model().page().has_paper_words());
    update(&mut model, PageAction::SwitchWords);
    practise(&mut model, PracticeAction::Start(None));
    assert!(!model.page().has_paper_words());
}

#[test]
fn a_clicker_reveals_plays_the_mistakes_and_goes_on_without_a_score() {
    let mut model = open("#decide=7");
    update(&mut model, PageAction::Present);
    update(&mut model, Input::ReducedMotion(true));
    update(&mut model, NEXT);
    assert_eq!(asked(&model).disclosure, Disclosure::Revealed);
    update(&mut model, BACK);
    assert_eq!(asked(&model).disclosure, Disclosure::Hidden);
    practise(&mut model, PracticeAction::Answer(true));
    let mut stories = BTreeSet::new();
    for _ in 0..100 {
        if model.page().practice().is_some_and(|round| round.is_over()) {
            break;
        }
        update(&mut model, NEXT);
        stories.extend(
            model.page().role().is_some_and(Role::is_mistake).then(|| address::derive(&model.page())),
        );
    }
    let is_dangerous = |case: &Case| case.rule_at_stake(&case.decide().unwrap()).is_some();
    let harmful = list_numbers(&model).into_iter().filter(|number| is_dangerous(BANK.get(*number).unwrap()));
    assert_eq!(stories, harmful.map(|number| format!("#case={number}&watch")).collect());
    assert!(round(&model).is_over() && model.visitor.course.progress().is_empty());
}

#[test]
fn the_twin_and_the_lesson_lead_back_to_the_answered_case() {
    let mut model = open("#case=1");
    let shown = |model: &Model| round(model).shown().unwrap().case.number;
    practise(&mut model, PracticeAction::SwitchTwin);
    assert_eq!(shown(&model), 1, "the twin would give the answer away");
    answer(&mut model, false);
    practise(&mut model, PracticeAction::SwitchTwin);
    assert_eq!(shown(&model), 2);
    update(&mut model, BACK);
    update(&mut model, LessonAction::Open(Link::lesson("08-repairing-logs", None)));
    update(&mut model, LessonAction::Leave);
    assert_eq!((shown(&model), asked(&model).given.map(|it| it.answer)), (1, Some(false)));
    assert_eq!(model.place.screen.overlay(), None);
}

#[test]
fn an_unknown_number_or_a_damaged_bank_shows_no_case_and_offers_a_way_on() {
    for fragment in ["#case=0", "#case=99999", "#case=x", "#case=99999999999", "#decide=-1"] {
        let mut model = open(fragment);
        practise(&mut model, PracticeAction::Answer(true));
        assert!(round(&model).shown().is_none() && !round(&model).is_over(), "{fragment}");
        assert_eq!(address::derive(&model.page()), fragment);
        update(&mut model, NEXT);
        assert_eq!(list_numbers(&model).len(), 10, "{fragment}");
    }
    let mut model = page_fixture::at_address("#case=88.");
    for text in ["", "<html>"] {
        practise(&mut model, Reply::Cases(Ok(text.into())));
        update(&mut model, NEXT);
        assert_eq!(*model.visitor.course.bank(), LoadState::Failed("line 1 of the file is damaged".into()));
    }
    update(&mut model, deliver_bank());
    assert_eq!(list_numbers(&model), [88]);
}

#[test]
fn the_search_field_finds_it() {
    for words in ["guess", "be a server"] {
        let found = search::best_match(&new_model().page(), words).unwrap();
        assert!(found.starts_with("Be a server"), "{words}: {found}");
    }
}
