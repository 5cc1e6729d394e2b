//! Tests the story of every rule that can be searched for. Searching would take minutes, so the runs come from the rules' scripts.

use super::*;
use crate::check::Invariant;
use crate::listing::list_folder;
use crate::raft::ServerId;
use crate::raft::rules::RULES;
use crate::sim::statement::{Setup, Statement};
use crate::story::data::{Data, Sight};
use crate::story::harm::write_red_line;
use crate::words::language::{Language, phrase};

/// The rules without which a leader commits only an entry whose client it no longer has, or no client's entry at all.
const UNANSWERED: [Rule; 2] = [Rule::CommitOwnTerm, Rule::RemovedLeaderDoesNotCount];

fn play(text: &str) -> Player {
    let (recording, end) = Recording::of_text(text).unwrap();
    let mut player = Player::open(recording).unwrap();
    player.seek(end);
    player
}

/// Returns the run of a rule's script in the search's form, in which nothing happens by itself.
fn read_run(rule: Rule) -> Recording {
    let path = format!("{}/../../tests/scripts/rules/{}.raft", env!("CARGO_MANIFEST_DIR"), rule.id());
    by_hand::record(&std::fs::read_to_string(path).unwrap()).unwrap()
}

fn list_captions(player: &Player) -> Vec<String> {
    let statements = player.recording().acts.iter().map(|act| &act.statement);
    statements
        .filter_map(|it| if let Statement::Note(text) = it { Some(text.clone()) } else { None })
        .collect()
}

#[test]
fn every_rule_has_a_story_with_one_mistake_that_ends_with_the_harm() {
    let mut unseen_losses = Vec::new();
    for info in
        RULES.iter().filter(|info| !list_harms(info.rule).is_empty()).step_by(crate::long_runs::sized(5, 1))
    {
        let story = write_story(&read_run(info.rule), info.rule).expect(info.id);
        let player = play(&story);
        assert_eq!(crate::story::audit::check_pictures(&player), Ok(()), "{}", info.id);
        let captions = list_captions(&player);
        let end = player.frame();
        let red_line = write_red_line(&end.cluster, &end.violations, player.events()).expect(info.id);
        assert!(captions.iter().chain([&red_line]).all(|text| !text.contains(info.id)), "{red_line}");
        assert_eq!(captions.iter().filter(|it| it.contains("is the mistake")).count(), 1, "{captions:?}");
        let mistake = mistake_caption::find(&player);
        assert_eq!(mistake.is_none(), info.rule == Rule::UnknownIsNotFailed, "{}", info.id);
        if let Some((position, server)) = mistake {
            let sentence = mistakes::describe_mistake(info.rule, server.into()).unwrap().to_string();
            assert!(captions[position].contains(&sentence), "{sentence}: {captions:?}");
        }
        assert!(
            list_harms(info.rule).iter().any(|harm| player.checked().witness.violated(*harm)),
            "{}",
            info.id
        );
        // A story that ends with two leaders, or with copies that differ, may break Leader Completeness on its way.
        let witness = &player.checked().witness;
        let ends_otherwise = witness.violated(Invariant::ElectionSafety)
            || captions.last().unwrap().starts_with("The copies differ!")
            || captions.last().unwrap().contains("no key shows it");
        let claims_difference = captions.last().unwrap().starts_with("The copies differ!");
        assert!(!claims_difference || crate::story::harm::shows_in_data(&end.cluster), "{}", info.id);
        let loses_entry = witness.violated(Invariant::LeaderCompleteness) && !ends_otherwise;
        let ending = if UNANSWERED.contains(&info.rule) { " is lost! " } else { "got OK for it" };
        let shows_loss =
            captions.last().unwrap().contains(ending) && player.checked().cluster.has_lost_committed_entry();
        if loses_entry && !shows_loss {
            unseen_losses.push((info.id, captions.last().cloned()));
        }
        let mut flights = player.checked().cluster.network.in_flight.values();
        assert!(flights.all(|it| it.packet.sent_at == player.now()), "{}: a message is stranded", info.id);
    }
    assert_eq!(unseen_losses, []);
}

#[test]
fn the_mistake_is_the_vote_that_a_crash_erases_and_not_the_first_or_the_last_vote() {
    let found = play(
        "cluster 3\nset timers=off latency=3600s fsync=3600s noop=off\nbreak persist-vote\n\
         timeout S1\nsync S1\ndeliver S1 -> S3\nsync S3\ndeliver S3 -> S1\nkill S3\nstart S3\n\
         timeout S2\nsync S2\ndeliver S2 -> S3\ndeliver S3 -> S2",
    );
    let story = write_story(found.recording(), Rule::PersistVote).unwrap();
    assert_eq!(
        list_captions(&play(&story))[1..10],
        [
            "The timer of S1 runs out, so it asks for votes in term 1.",
            "The network drops the news of term 1 on its way to S2.",
            "S3 votes for S1 in term 1. Here is the mistake: S3 doesn't wait until its vote is on disk, so a crash can erase the vote.",
            "S1 becomes leader of term 1, with the votes of S1 and S3.",
            "S3 crashes.",
            "S3 restarts. Its disk has term 1, but not the vote for S1.",
            "The timer of S2 runs out, so it asks for votes in term 1.",
            "S3 votes for S2 in term 1 too, because it no longer knows of its vote for S1.",
            "Two leaders! S1 and S2 have both become leader of term 1. They can put different writes at the same place in the log.",
        ]
    );
}

#[test]
fn a_lost_write_is_named_without_a_lifetime_that_plays_no_part() {
    let found = play(
        "cluster 3\nset timers=off latency=3600s fsync=0ms noop=off\nbreak majority-commits\n\
         timeout S1\ndeliver S1 -> S2\ndeliver S2 -> S1\nSET x 1 TTL 100ms @S1\ndeliver c1 -> S1\n\
         timeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2",
    );
    let story = write_story(found.recording(), Rule::MajorityCommits).unwrap();
    assert!(story.contains("A saved entry is in danger! S2 leads term 2 without entry 1"), "{story}");
    assert!(story.contains("The write SET x 1 is lost! c1 got OK for it, but S2 has saved"), "{story}");
}

#[test]
fn the_mistake_is_the_first_of_two_double_votes() {
    let found = play(
        "cluster 2\nset timers=off latency=3600s fsync=0ms\nbreak one-vote-a-term\ntimeout S1\ntimeout S2\n\
         deliver S2 -> S1\ndeliver S1 -> S2\ndeliver S1 -> S2\ndeliver S2 -> S1 RequestVoteReply",
    );
    let story = play(&write_story(found.recording(), Rule::OneVoteATerm).unwrap());
    let (position, server) = mistake_caption::find(&story).unwrap();
    assert_eq!(server, ServerId(1));
    assert!(list_captions(&story)[position].starts_with("S1 votes for S2 in term 1. Here is the mistake"));
}

#[test]
fn a_run_that_endangers_an_empty_entry_goes_on_until_an_answered_write_is_overwritten() {
    let found = play(
        "cluster 3\nset timers=off latency=3600s fsync=0ms\nbreak vote-for-fresh-log\n\
         timeout S1\ndeliver S1 -> S3\ndeliver S3 -> S1\ndeliver S1 -> S3\ndeliver S3 -> S1\n\
         deliver S1 -> S2\ntimeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2",
    );
    let story = play(&write_story(found.recording(), Rule::VoteForFreshLog).unwrap());
    assert_eq!(
        list_captions(&story).last().unwrap(),
        "The write SET x 1 is lost! c1 got OK for it, but S2 has saved another entry in its place."
    );
    let script = story.recording().to_script(story.now());
    assert!(script.contains("SET y 2") && !script.contains("SET x 2"), "{script}");
    let cluster = &story.checked().cluster;
    let lost = crate::facts::lost_entries(cluster).iter().map(|entry| (entry.index.0, entry.term.0));
    assert_eq!(lost.collect::<Vec<_>>(), [(1, 1), (2, 1)]);
    assert!(
        cluster.machines.values().all(|machine| machine.log().iter().all(|(_, entry)| entry.term.0 == 2))
    );
}

#[test]
fn a_leader_that_wins_by_length_gets_a_write_too_so_that_an_answered_one_can_be_lost() {
    let found = play(
        "cluster 3\nset timers=off latency=3600s fsync=0ms\nbreak fresh-by-term\n\
         timeout S1\ndeliver S1 -> S2\ndeliver S2 -> S1\n\
         timeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2\ndeliver S2 -> S3\ndeliver S3 -> S2\n\
         deliver S2 -> S1 RequestVote\ntimeout S1\ndeliver S1 -> S2 RequestVote\ndeliver S2 -> S1 RequestVoteReply",
    );
    let story = play(&write_story(found.recording(), Rule::FreshByTerm).unwrap());
    assert_eq!(
        list_captions(&story).last().unwrap(),
        "The write SET x 2 is lost! c2 got OK for it, but S1 has saved another entry in its place."
    );
}

#[test]
fn an_answered_write_is_lost_even_if_the_later_leader_steps_down_before_it_fills_that_place() {
    let copy = "deliver S1 -> S2 AppendEntries entries=1\ndeliver S2 -> S1 AppendEntriesReply";
    let found = play(&format!(
        "cluster 3\nset timers=off latency=3600s fsync=0ms\nbreak newest-configuration\n\
         timeout S1\ndeliver S1 -> S2\ndeliver S2 -> S1\n{copy}\nremove S3\n{copy}\nremove S2\n{copy}\n\
         add S2 learner\nkill S2\nstart S2\ntimeout S2\ndeliver S2 -> S3 RequestVote\ndeliver S3 -> S2 RequestVoteReply"
    ));
    let story = play(&write_story(found.recording(), Rule::NewestConfiguration).unwrap());
    assert_eq!(
        list_captions(&story).last().unwrap(),
        "The write SET x 1 is lost! c1 got OK for it, but no log has it any more."
    );
}

#[test]
fn a_write_is_added_before_the_commit_if_a_copy_is_already_gone_by_then() {
    let found = play(
        "cluster 3\nset timers=off latency=3600s fsync=0ms\nbreak keep-matching\n\
         timeout S1\ndeliver S1 -> S3\ndeliver S3 -> S1\nbeat S1\ndeliver S1 -> S3\ndeliver S1 -> S3\ndeliver S3 -> S1\n\
         deliver S1 -> S2\ntimeout S2\ndeliver S2 -> S3\ndeliver S3 -> S2",
    );
    let story = play(&write_story(found.recording(), Rule::KeepMatching).unwrap());
    assert_eq!(
        list_captions(&story).last().unwrap(),
        "The write SET x 1 is lost! c1 got OK for it, but S2 has saved another entry in its place."
    );
}

fn tell(rule: Rule) -> Player {
    play(&write_story(&read_run(rule), rule).unwrap())
}

#[test]
fn two_leaders_go_on_until_each_has_answered_a_write() {
    let captions = list_captions(&tell(Rule::OneVoteATerm));
    assert!(captions[2].contains("drops the news of term 1 on its way to S3."), "{captions:?}");
    assert_eq!(
        captions.last().unwrap(),
        "The write SET x 2 is lost on S1! c2 got OK for it from S3, but S1 has saved SET x 1 in its place."
    );
}

#[test]
fn counting_an_older_terms_copies_loses_a_write_whose_first_copies_were_dropped() {
    let story = tell(Rule::CommitOwnTerm);
    let text = list_captions(&story).join(" ");
    assert!(text.contains("The network drops entry 1 on its way to S1 and S2,"), "{text}");
    assert!(text.contains("The write SET x 1 is lost!"), "{text}");
    let data = Data::of(&story.checked().cluster, true, &Sight { lines: 9, ..Sight::default() });
    let lost = data.lines.iter().filter(|line| line.remark == "lost write");
    assert_eq!(
        lost.map(|line| (line.value.as_deref(), &line.holders[..])).collect::<Vec<_>>(),
        [(Some("1"), &[ServerId(1)][..])]
    );
}

#[test]
fn a_dropped_entry_is_named_only_for_the_server_that_misses_it() {
    let text = list_captions(&tell(Rule::LogMatchingCheck)).join(" ");
    assert!(text.contains("drops entry 1 on its way to S3,") && !text.contains("drops entry 2"), "{text}");
}

#[test]
fn only_a_message_that_is_held_back_is_called_delayed() {
    let count = |rule| list_captions(&tell(rule)).concat().matches("A delayed message").count();
    assert_eq!([Rule::CountOwnTermVotes, Rule::OneVoteATerm].map(count), [1, 0]);
}

/// Returns English and each translation of the course.
fn read_languages() -> Vec<Language> {
    let folders = list_folder(concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/languages"))
        .filter(|path| path.is_dir());
    let files = folders.map(|folder| std::fs::read_to_string(folder.join("phrases.txt")));
    let translations = files.map(|text| Language::translation(&text.unwrap()).unwrap());
    translations.chain([Language::english().clone()]).collect()
}

#[test]
fn the_mistake_is_found_whatever_language_and_words_its_story_was_written_in() {
    let server = ServerId(12);
    let clauses = RULES.iter().filter_map(|info| mistakes::describe_mistake(info.rule, server.into()));
    let sentences: Vec<_> = clauses.map(|clause| phrase!("found.mistake", mistake = clause)).collect();
    for language in read_languages() {
        for (sentence, has_paper_words) in sentences.iter().flat_map(|it| [(it, false), (it, true)]) {
            let caption = format!("S3 crashes. {}", language.render_in_words(sentence, has_paper_words));
            let mut player = Player::new(Setup::default()).unwrap();
            player.act(Statement::Note("S1 is not to blame.".into())).unwrap();
            player.act(Statement::Note(caption.clone())).unwrap();
            assert_eq!(mistake_caption::find(&player), None, "no rule is off");
            player.act(Statement::Break(vec![Rule::OneVoteATerm])).unwrap();
            assert_eq!(mistake_caption::find(&player), Some((1, server)), "add to `OPENINGS`: {caption}");
        }
    }
}
