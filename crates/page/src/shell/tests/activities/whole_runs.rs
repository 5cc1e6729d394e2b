//! A run comes back whole, with its branches, lines and waiting commands: from the browser's storage, a file and a link.

use super::saving::drop_file;
use super::*;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::features::commands::queue::state::Queue;
use crate::features::share::state::LinkOption;
use crate::long_runs::sized;
use crate::model::action::SeekAction;
use crate::recording::Recording;
use crate::recording::link::locks::Lock;
use crate::story::Action;

const LINES: [&str; 12] = [
    "set x 1",
    "SET note \"a # b\"",
    "INCR n\nINCR n\nGET n",
    "HSET user name:ada\nSET y 选",
    "crash s1",
    "kill S2 S3",
    "start S1",
    "add S6",
    "remove S4",
    "partition S1 S2 | S3 S4 S5",
    "heal",
    "run 400ms",
];

fn enter(tab: &mut Tab, text: &str) {
    if text.contains('\n') {
        return tab.send(Command::Typed(text.into()));
    }
    tab.send(Edit::Type(text.into()));
    tab.send(Command::Submit);
}

fn open_paused() -> Tab {
    let mut tab = Tab::open("");
    enter(&mut tab, "pause");
    enter(&mut tab, "run 400ms");
    tab
}

fn make_random_run(seed: u64) -> Tab {
    let mut rng = Pcg32::new(seed, 0);
    let mut pick = |count: usize| rng.next_u32() as usize % count;
    let mut tab = open_paused();
    enter(&mut tab, "set x 1");
    for _ in 0..12 {
        match pick(8) {
            0 | 1 => {
                tab.send(SeekAction::ToTime(Time(tab.model.run().timeline.latest().0 / 8 * pick(8) as u64)))
            }
            2 => tab.send(Command::Button(Action::Write)),
            3 => tab.send(BranchAction::Open(pick(3) as u32)),
            _ => enter(&mut tab, LINES[pick(LINES.len())]),
        }
    }
    tab
}

fn describe_branch(recording: &Recording, end: Time, queue: &Queue) -> String {
    let mut text = format!("{:?} until {end:?}\n", recording.setup);
    for act in recording.acts.iter() {
        text += &format!("{:?}/{} {} {:?}\n", act.at, act.nth, act.statement, act.line);
    }
    for waiting in queue.commands() {
        text +=
            &format!("waiting since {:?}: {} {:?}\n", waiting.entered_at, waiting.statement, waiting.line);
    }
    text
}

/// Describes a run without the help of its stored form.
fn describe_run(tab: &Tab) -> String {
    let run = tab.model.run();
    let mut text =
        describe_branch(run.timeline.player().recording(), run.timeline.latest(), run.commands.queue());
    for branch in run.branches.all.iter() {
        text += &format!("{} {} from {:?}, {}\n", branch.id, branch.name, branch.left, branch.is_what_if);
        if branch.id != run.branches.open {
            text +=
                &format!("at {}: {}", branch.now, describe_branch(&branch.run, branch.latest, &branch.queue));
        }
    }
    text + &format!("open: {} at {}", run.branches.open, run.timeline.moment())
}

fn share(tab: &mut Tab, presses: impl IntoIterator<Item = ShareAction>) -> Tab {
    presses.into_iter().for_each(|press| tab.send(press));
    Tab::open(tab.model.place.screen.sharing.fragment())
}

#[test]
fn random_runs_come_back_whole() {
    let (mut forked, mut waiting_elsewhere) = (0, 0);
    for seed in 0..sized(20, 400) {
        let mut tab = make_random_run(seed);
        let expected = describe_run(&tab);
        let branches = &tab.model.run().branches;
        forked += usize::from(branches.all.len() > 1);
        waiting_elsewhere +=
            branches.all.iter().filter(|it| it.id != branches.open && !it.queue.is_empty()).count();

        let mut from_file = Tab::open("");
        drop_file(&mut from_file, "run.raft", &saved_run::write(tab.model.run()));
        let from_link = share(&mut tab.clone(), [ShareAction::Show]);
        tab.reload();
        for (way, found) in
            [("file", &from_file), ("link", &from_link), ("reload", &tab), ("next tab", &tab.open_beside())]
        {
            let found = describe_run(found);
            assert!(found == expected, "seed {seed}, {way}:\n{found}\n\ninstead of\n{expected}");
        }
        assert_eq!(tab.storage.runs().len(), 1, "seed {seed}: opening a run makes no copy of it");
    }
    assert!(forked >= 5 && waiting_elsewhere >= 2, "{forked} and {waiting_elsewhere}");
}

/// Returns a run with two branches. Two commands wait in the first, and one in the open branch.
fn make_forked_run() -> Tab {
    let mut tab = open_paused();
    enter(&mut tab, "run 400ms");
    enter(&mut tab, "SET answer 1\nSET answer 2\nSET answer 3");
    tab.send(SeekAction::ToTime(Time(500_000)));
    enter(&mut tab, "SET x 1\nSET x 2");
    tab
}

#[test]
fn share_says_what_the_link_holds_and_can_leave_the_other_branches_out() {
    let mut tab = make_forked_run();
    assert_eq!(share(&mut tab, [ShareAction::Show]).model.run().branches.all.len(), 2);
    assert_eq!(
        tab.model.place.screen.sharing.describe_run(),
        "Anyone who opens this link sees your run with its 2 branches. All of it is in the link, so nothing is uploaded. \
         The link also holds 3 commands that are still waiting."
    );

    let receiver = share(&mut tab, [ShareAction::Switch(LinkOption::Branches)]);
    assert!(receiver.model.run().branches.all.is_empty());
    assert_eq!(receiver.model.run().commands.queue().print(), ["SET x 2"]);
    let text = tab.model.place.screen.sharing.describe_run();
    assert!(
        text.contains("only the open branch") && text.ends_with("1 command that is still waiting."),
        "{text}"
    );
    tab.send(ShareAction::SaveOpenBranch);
    assert!(tab.download.contains("SET x 2") && !tab.download.contains("answer"), "{}", tab.download);
}

#[test]
fn an_assignment_has_the_other_branches_only_on_request() {
    let count =
        |presses: Vec<ShareAction>| share(&mut make_forked_run(), presses).model.run().branches.all.len();
    assert_eq!(count(vec![ShareAction::Assign]), 0);
    assert_eq!(count(vec![ShareAction::Show, ShareAction::Lock(Lock::Solutions)]), 0);
    assert_eq!(count(vec![ShareAction::Assign, ShareAction::Switch(LinkOption::Branches)]), 2);
}

#[test]
fn the_commands_that_waited_in_another_branch_are_sent_there() {
    let mut receiver = share(&mut make_forked_run(), [ShareAction::Show]);
    receiver.send(BranchAction::Open(0));
    receiver.send(SeekAction::Latest);
    enter(&mut receiver, "run 1s");
    let sent = statements(&receiver.model);
    assert_eq!(
        Vec::from_iter(sent.iter().filter_map(|line| line.split("answer ").nth(1)?.get(..1))),
        ["1", "2", "3"],
        "{sent:?}"
    );
}

#[test]
fn a_file_may_have_any_statement_wait() {
    let text = saved_run::write(make_forked_run().model.run());
    for statement in ["kill S1", "kill S9", "heal", "note \"x\"", "settle", "c7: GET x @S9", "real off"] {
        let mut tab = Tab::open("");
        drop_file(&mut tab, "run.raft", &text.replace("ms SET x 2", &format!("ms {statement}")));
        enter(&mut tab, "run 1s");
        assert_eq!(tab.model.run().branches.all.len(), 2, "{statement}");
        assert!(!statements(&tab.model).iter().any(|line| line.starts_with("SET x 2")), "{statement}");
    }
}

#[test]
fn a_server_whose_removal_was_under_way_in_another_branch_is_switched_off_there() {
    let mut tab = open_paused();
    enter(&mut tab, "run 400ms");
    enter(&mut tab, "remove S4");
    tab.send(SeekAction::ToTime(Time(500_000)));
    enter(&mut tab, "kill S2");
    tab.reload();
    tab.send(BranchAction::Open(0));
    tab.send(SeekAction::Latest);
    enter(&mut tab, "run 1s");
    assert_eq!(statements(&tab.model).last().unwrap(), "kill S4");
}
