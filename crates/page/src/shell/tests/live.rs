//! Tests the live view against an in-memory cluster.

use super::{console_lines, new_model, statements, watch};
use crate::base::direction::Direction;
use crate::export::{self, Form};
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::real_servers::adapt_suggestion;
use crate::features::real_servers::banner::{Banner, DisplayMode};
use crate::features::real_servers::state::{LiveAction, LiveReport, OrderReply};
use crate::features::runs::saved_run;
use crate::features::share::state::ShareAction;
use crate::figures::Availability;
use crate::live::faults::Fault;
use crate::live::journal::Admin;
use crate::live::memory::MemoryCluster;
use crate::live::order::{Order, ProcessAction};
use crate::live::settings::ClusterInfo;
use crate::model::action::{
    Action, LeaveAction, OpenAction, PageAction, RingAction, SeekAction, TimeAction, ToolAction,
};
use crate::model::input::Input;
use crate::model::msg::{Effect, Msg};
use crate::model::press::{Focus, KeyPress};
use crate::model::reply::Reply;
use crate::model::run::Run;
use crate::page_fixture::{self, run_command_line};
use crate::raft::membership::Change;
use crate::raft::{Micros, ServerId, Time};
use crate::recording::timeline::lanes::Part;
use crate::recording::{Origin, Player};
use crate::shell::model::Model;
use crate::shell::update::apply as update;
use crate::sim::statement::Statement;
use crate::store::work;
use crate::story::{self, Action as Button};
use crate::words;

/// A page and its cluster. It does what the browser and the cluster's routes would do.
struct LiveFixture {
    model: Model,
    cluster: MemoryCluster,
    epoch: Time,
    /// The number of lines of the current recording that the page has.
    lines_sent: usize,
    orders: Vec<String>,
}

fn connecting() -> Model {
    page_fixture::at_address("#live")
}

fn showing(model: &Model) -> Option<DisplayMode> {
    Banner::of(&model.page()).map(|banner| banner.showing)
}

fn file(text: &str) -> Action {
    Action::Open(OpenAction::Text { name: "run.raft".into(), text: Ok(text.into()) })
}

impl LiveFixture {
    fn new() -> LiveFixture {
        let mut cluster = MemoryCluster::new(3, ClusterInfo::new(7, "").unwrap());
        cluster.run(Micros::millis(1_000));
        let mut page =
            LiveFixture { model: connecting(), cluster, epoch: Time(0), lines_sent: 0, orders: vec![] };
        page.begin_epoch();
        page
    }

    fn begin_epoch(&mut self) {
        self.cluster.with_node(self.leader(), |node, uptime| node.save(uptime));
        self.cluster.run(Micros::millis(700));
        (self.epoch, self.lines_sent) = (self.cluster.newest_epoch(), 0);
        self.advance(1);
    }

    fn advance(&mut self, seconds: u32) {
        self.run_sent_statements();
        self.stream(seconds);
        watch(&mut self.model, seconds);
        self.run_sent_statements();
    }

    fn stream(&mut self, seconds: u32) {
        self.cluster.run(Micros::millis(1_000 * u64::from(seconds)));
        let mut merger = self.cluster.merger(self.epoch);
        merger.advance(Micros::millis(80)).unwrap();
        let whole = merger.take_text();
        let text = whole.lines().skip(self.lines_sent).collect::<Vec<_>>().join("\n");
        self.live(if self.lines_sent == 0 { LiveReport::Run(text) } else { LiveReport::More(text) });
        self.lines_sent = whole.lines().count() - 1;
    }

    fn run_sent_statements(&mut self) {
        while let Some(effect) = self.model.effects.pop() {
            assert!(effect != Effect::SaveRun || !self.model.run().timeline.player().recording().is_real());
            let Effect::Order(statement) = effect else { continue };
            match Order::of(&statement).unwrap() {
                Order::Process(id, ProcessAction::Kill) => self.cluster.kill(id, 0),
                Order::Process(id, ProcessAction::Start) => self.cluster.start(id, Micros(0)),
                Order::Request(operation) => {
                    self.cluster
                        .with_node(self.leader(), |node, uptime| node.submit(0, operation, None, uptime));
                }
                Order::Fault(fault) => {
                    self.cluster.with_node(self.leader(), |node, uptime| node.cause_fault(fault, uptime));
                }
                Order::Admin(admin, None) => {
                    self.cluster
                        .with_node(self.leader(), |node, uptime| node.administer(admin, uptime).unwrap());
                }
                other => panic!("{other:?}"),
            }
            self.orders.push(statement.to_string());
            self.live(LiveReport::Answered(statement, OrderReply::Done("done".into())));
        }
    }

    fn leader(&self) -> ServerId {
        self.cluster.leader().unwrap()
    }

    fn send(&mut self, msg: impl Into<Msg>) {
        update(&mut self.model, msg);
    }

    fn live(&mut self, msg: LiveReport) {
        self.send(Reply::Live(msg));
    }

    fn enter(&mut self, line: &str) {
        self.send(Command::Scripted(line.into()));
    }

    fn highlight(&self) -> Option<String> {
        Banner::of(&self.model.page()).unwrap().describe_highlight()
    }

    fn notice(&self) -> &str {
        &self.model.place.screen.notice.as_ref().unwrap().text
    }

    #[track_caller]
    fn assert_shows(&self, expected: DisplayMode) {
        assert_eq!(showing(&self.model), Some(expected), "{:?}", Banner::of(&self.model.page()));
        if expected == DisplayMode::Live {
            assert_eq!(self.model.run().timeline.frame().cluster.leader(), self.cluster.leader());
        }
    }
}

#[test]
fn the_buttons_act_on_the_real_cluster_and_nothing_happens_unasked() {
    let mut page = LiveFixture::new();
    let old = page.leader();
    page.advance(12);
    for action in [Button::Write, Button::Crash, Button::Start] {
        page.send(Command::Button(action));
        page.advance(1);
        page.assert_shows(DisplayMode::Live);
    }
    assert_ne!(page.leader(), old);
    assert_eq!(page.orders, ["SET x 1".into(), format!("kill {old}"), format!("start {old}")]);
    assert!(console_lines(&page.model).contains(&"SET x 1 → done".into()));
    page.send(BranchAction::Undo);
    assert!(page.notice().contains("can't be undone"));
    page.send(Command::Typed("undo".into()));
    assert!(console_lines(&page.model).last().unwrap().contains("can't be undone"));
}

#[test]
fn an_election_is_replayed_slowly_and_explained() {
    let mut page = LiveFixture::new();
    page.send(Command::Button(Button::Crash));
    page.advance(2);
    let sentence = page.highlight().unwrap();
    assert!(sentence.starts_with(&format!("{} won", page.leader())), "{sentence}");
    page.send(LiveAction::ReplayHighlight);
    page.advance(2);
    page.assert_shows(DisplayMode::Past);
    assert_eq!(page.model.run().timeline.frame().cluster.leader(), None);
    page.advance(20);
    assert_eq!(
        (page.model.run().timeline.playback().playing, page.model.run().timeline.frame().cluster.leader()),
        (false, Some(page.leader()))
    );
    page.send(LiveAction::Return);
    page.advance(1);
    page.assert_shows(DisplayMode::Live);
    page.send(LiveAction::ExplainHighlight);
    assert!(page.model.run().explanation.as_ref().unwrap().why().steps.len() > 2);
    let usual = story::Suggestion { step: story::Step::Learn, text: String::new() };
    assert!(adapt_suggestion(&page.model.run_page(), usual.clone()).text.contains("Back to live"));
    page.send(LiveAction::Return);
    page.advance(1);
    assert!(adapt_suggestion(&page.model.run_page(), usual).text.contains("The seat adds one"));
}

#[test]
fn a_write_is_replayed_slowly_and_explained() {
    let mut page = LiveFixture::new();
    let has_x = |page: &LiveFixture| {
        let hosts = page
            .model
            .run()
            .timeline
            .frame()
            .cluster
            .machines
            .values()
            .filter_map(|machine| machine.host.as_ref());
        { hosts }.any(|host| host.store.get(b"x").is_some())
    };
    page.enter("GET x");
    page.advance(2);
    assert_eq!(page.highlight(), None);
    page.enter("SET x 1");
    page.advance(2);
    assert!(page.highlight().unwrap().starts_with("It took 1.5"), "{:?}", page.highlight());

    page.send(LiveAction::ReplayHighlight);
    page.advance(10);
    assert_eq!(
        (
            page.model.run().timeline.playback().slowdown(),
            page.model.run().timeline.playback().playing,
            has_x(&page)
        ),
        (10_000, true, false)
    );
    page.advance(10);
    assert_eq!((page.model.run().timeline.playback().playing, has_x(&page)), (false, true));
    page.send(LiveAction::ExplainHighlight);
    assert!(page.model.run().explanation.as_ref().unwrap().why().steps.len() > 2);

    page.send(LiveAction::Return);
    page.advance(1);
    page.send(TimeAction::Speed(0));
    assert_eq!(page.model.run().timeline.playback().slowdown(), 1_000);
}

#[test]
fn leaving_a_scenario_returns_to_the_real_past_and_its_speed_while_the_recording_has_that_moment() {
    let stop = |model: &Model| {
        (
            model.run().timeline.player().time_and_event_count(),
            model.run().timeline.playback().stop,
            model.run().timeline.playback().playing,
        )
    };
    for has_new_recording in [false, true] {
        let mut page = LiveFixture::new();
        page.send(SeekAction::ToTime(Time(page.model.run().timeline.now().0 - 300_000)));
        page.send(TimeAction::Speed(1));
        let left = stop(&page.model);
        page.send(OpenAction::Scenario("crash"));
        if has_new_recording {
            page.begin_epoch();
        }
        page.send(LeaveAction::Scenario);
        page.advance(1);
        page.assert_shows(if has_new_recording { DisplayMode::Live } else { DisplayMode::Past });
        assert_eq!(stop(&page.model) == left, !has_new_recording);
    }
}

#[test]
fn a_membership_change_can_be_replayed() {
    let mut page = LiveFixture::new();
    page.enter(&format!("demote S{}", page.leader().0 % 3 + 1));
    page.advance(2);
    assert!(page.highlight().unwrap().starts_with("It took 1.2"), "{:?}", page.highlight());
}

#[test]
fn writes_of_other_clients_leave_an_election_on_the_bar() {
    let mut page = LiveFixture::new();
    page.send(Command::Button(Button::Crash));
    page.advance(2);
    let Statement::Ask { operation, .. } = story::first_write(page.leader()) else { unreachable!() };
    page.cluster.with_node(page.leader(), |node, uptime| node.submit(0, operation, None, uptime));
    page.advance(2);
    assert!(page.highlight().unwrap().contains("won term"));
}

#[test]
fn a_write_that_a_new_leader_overwrote_is_called_gone() {
    let mut page = LiveFixture::new();
    let old = page.leader();
    let others = page.cluster.servers.keys().copied().filter(|id| *id != old).collect();
    let Statement::Ask { operation, .. } = story::first_write(old) else { unreachable!() };
    page.cluster.with_node(old, |node, uptime| {
        node.cause_fault(Fault::Partition(vec![vec![old], others]), uptime);
        node.submit(0, operation, None, uptime);
    });
    let write =
        |page: &LiveFixture| story::narrate(&page.model.run().timeline.frame().cluster).write.unwrap();
    page.advance(7);
    assert!(write(&page).starts_with("a = 5 is not saved"), "{}", write(&page));
    page.send(Command::Button(Button::Heal));
    page.advance(2);
    assert!(write(&page).starts_with("a = 5 is gone"), "{}", write(&page));
    assert!(page.highlight().unwrap().starts_with(&format!("{old} caught up")));
    page.send(LiveAction::ReplayHighlight);
    page.advance(1);
    assert!(write(&page).starts_with("a = 5 is not saved"), "{}", write(&page));
}

#[test]
fn an_unsupported_statement_opens_a_simulated_branch() {
    let kill = Statement::Kill(ServerId(1));
    let refused = LiveReport::Answered(kill.clone(), OrderReply::OnlySimulated("no".into()));
    let in_the_past = vec![Msg::from(SeekAction::Step(Direction::Back)), Command::Pressed(kill).into()];
    for messages in [
        vec![Msg::from(Command::Scripted("set loss=10%".into()))],
        vec![Reply::Live(refused).into()],
        in_the_past,
    ] {
        let mut page = LiveFixture::new();
        messages.into_iter().for_each(|msg| page.send(msg));
        assert!(page.notice().contains("simulated branch"));
        page.send(BranchAction::Undo);
        page.assert_shows(DisplayMode::Past);
        page.send(BranchAction::Redo);
        page.enter("kill S2");
        page.advance(2);
        page.assert_shows(DisplayMode::Simulated);
        page.send(LiveAction::Return);
        page.lines_sent = 0;
        page.advance(1);
        page.assert_shows(DisplayMode::Live);
        page.send(BranchAction::Open(1));
        assert_eq!(statements(&page.model).last().unwrap(), "kill S2");
        assert!(page.orders.is_empty());
    }
}

#[test]
fn a_branch_survives_a_new_recording() {
    let mut page = LiveFixture::new();
    page.enter("set loss=10%");
    page.begin_epoch();
    page.assert_shows(DisplayMode::Simulated);
    page.send(LiveAction::Return);
    (0..3).for_each(|_| page.begin_epoch());
    page.assert_shows(DisplayMode::Live);
    assert_eq!(page.model.run().branches.undo_stack.len(), 1);
    page.send(page.model.place.screen.notice.clone().unwrap().offer.unwrap().1);
    assert_eq!(page.model.run().branches.all[1].name, "set loss=10%");
}

#[test]
fn a_note_a_pause_or_a_seek_beyond_the_end_does_not_derail_the_replay() {
    let mut page = LiveFixture::new();
    for line in ["note \"here\"", "run 5s", "cut c1 S1", "pause", "run 60s"] {
        page.enter(line);
        page.advance(1);
    }
    page.assert_shows(DisplayMode::Past);
    page.send(TimeAction::PlayOrPause);
    page.advance(3);
    page.assert_shows(DisplayMode::Live);
    assert!(page.model.run().timeline.now() < Time(20_000_000));
    assert!(statements(&page.model).iter().any(|line| line.starts_with("note")));
}

#[test]
fn files_links_and_scenarios_send_nothing() {
    let mut other = LiveFixture::new();
    let script = other.model.run().timeline.player().recording().to_script(other.model.run().timeline.now())
        + "kill S1\nSET x 1\n";
    other.send(ShareAction::Show);
    let begin = Action::Open(OpenAction::Begin { name: None, script: script.clone(), play: true });
    let links =
        [other.model.place.screen.sharing.fragment().to_string(), "#scenario=crash".into()].map(Msg::linked);
    for msg in
        [Msg::from(file("kill S1\nSET x 1\n")), file(&script).into(), begin.into()].into_iter().chain(links)
    {
        let mut page = LiveFixture::new();
        page.send(msg);
        page.advance(1);
        assert!(Banner::of(&page.model.page()).unwrap().can_return);
        page.send(LiveAction::Return);
        page.advance(1);
        page.assert_shows(DisplayMode::Live);
        assert!(page.orders.is_empty());
    }
}

#[test]
fn a_word_that_begins_with_a_shortcut_sends_nothing() {
    for (keys, orders) in [("in", vec![]), ("i", vec!["partition S1 | S2 S3"])] {
        let mut page = LiveFixture::new();
        page.send(RingAction::SelectNth(0));
        for key in keys.chars() {
            let press =
                KeyPress { key: key.into(), shift: false, command: false, on: Focus::Page, letters: true };
            page.send(Input::Key { press, at: 0.0 });
            page.stream(1);
            page.send(Msg::Frame(50_000.0));
            page.run_sent_statements();
        }
        page.advance(1);
        page.advance(2);
        page.assert_shows(DisplayMode::Live);
        assert_eq!(page.orders, orders);
    }
}

#[test]
fn the_bar_reports_delay_silence_a_difference_and_a_lost_connection() {
    let mut page = LiveFixture::new();
    page.stream(30);
    page.send(Msg::Frame(16_000.0));
    page.assert_shows(DisplayMode::Behind);
    watch(&mut page.model, 4);
    page.assert_shows(DisplayMode::Waiting);
    for wrong in ["at 40s/0 real digest S1 1\nat 40s", "nonsense"] {
        page.live(LiveReport::More(wrong.into()));
        watch(&mut page.model, 1);
        page.assert_shows(DisplayMode::Differs);
        page.begin_epoch();
    }
    page.live(LiveReport::Disconnected { is_busy: false });
    page.assert_shows(DisplayMode::Disconnected);
    assert!(matches!(page.model.effects[..], [Effect::Connect { after_millis: 1.. }]));
    page.begin_epoch();
    page.assert_shows(DisplayMode::Live);
}

#[test]
fn a_page_that_has_played_all_needs_no_frames_until_the_servers_are_back() {
    let mut page = LiveFixture::new();
    assert!(page.model.page().needs_frames());
    page.stream(1);
    page.live(LiveReport::Disconnected { is_busy: false });
    assert!(page.model.page().needs_frames(), "a second is left to play");
    watch(&mut page.model, 1);
    assert!(!page.model.page().needs_frames());
    page.begin_epoch();
    assert!(page.model.page().needs_frames());
    watch(&mut page.model, 4);
    page.assert_shows(DisplayMode::Waiting);
    assert!(!page.model.page().needs_frames());
    page.stream(1);
    assert!(page.model.page().needs_frames());
}

#[test]
fn a_static_host_says_how_to_get_real_servers() {
    let mut model = connecting();
    update(&mut model, Reply::Live(LiveReport::Disconnected { is_busy: false }));
    watch(&mut model, 3);
    assert!(showing(&model).is_none() && model.run().timeline.frame().cluster.leader().is_some());
    assert!(model.place.screen.notice.unwrap().text.contains("raftarium cluster"));
}

#[test]
fn a_run_that_begins_in_mid_term_knows_its_roles_terms_and_values() {
    let mut page = LiveFixture::new();
    let old = page.leader();
    for line in ["SET x 7".into(), format!("kill {old}")] {
        page.enter(&line);
        page.advance(1);
    }
    page.begin_epoch();
    page.send(Command::Button(Button::Start));
    page.advance(1);
    page.send(ToolAction::CompareReads);
    let Run { timeline, read_comparison: comparison, .. } = page.model.run();
    let (player, frame, now) = (timeline.player(), timeline.frame(), &timeline.now());
    assert_eq!(player.timeline().lanes[&page.leader()].spans[0].part, Part::Leads);
    assert!(player.timeline().lanes[&old].spans[1].term.is_some_and(|term| term.0 > 0));
    let total = frame.figures.total();
    assert_eq!((total.commands, total.time[Availability::NoLeader as usize]), (0, Micros(0)));
    assert_eq!(story::offer(&frame.cluster, Button::Write).title, "Write x = 8");
    assert_eq!(comparison.results().len(), 4);
    for form in [Form::JsonLines, Form::ShiViz, Form::Tla] {
        assert!(export::export(player.recording(), *now, form).unwrap().lines().count() > 50);
    }
    page.enter("cluster 7");
    assert_eq!(page.model.run().timeline.frame().cluster.machines.len(), 7);
}

#[test]
fn a_saved_or_shared_real_run_opens_on_an_ordinary_page_and_goes_on_as_a_simulation() {
    let mut page = LiveFixture::new();
    page.send(ShareAction::Show);
    for msg in [
        file(&saved_run::write(page.model.run())).into(),
        Msg::linked(page.model.place.screen.sharing.fragment().to_string()),
    ] {
        let mut model = new_model();
        update(&mut model, msg);
        assert_eq!(
            (showing(&model), model.run().timeline.player().digest()),
            (Some(DisplayMode::Recorded), page.model.run().timeline.player().digest())
        );
        update(&mut model, TimeAction::PlayOrPause);
        watch(&mut model, 1);
        assert_eq!(
            (showing(&model), model.run().timeline.frame().cluster.leader()),
            (Some(DisplayMode::Simulated), Some(page.leader()))
        );
    }
}

#[test]
fn a_difference_from_before_the_page_was_opened_is_shown() {
    let mut page = LiveFixture::new();
    page.model = connecting();
    page.live(LiveReport::Differs("S2 has another digest".into()));
    page.begin_epoch();
    page.assert_shows(DisplayMode::Live);
    assert!(page.model.place.screen.notice.unwrap().text.contains("S2 has another digest"));
}

#[test]
fn closing_the_share_dialog_returns_to_what_was_shown() {
    let mut page = LiveFixture::new();
    for expected in [DisplayMode::Live, DisplayMode::Past] {
        page.send(ShareAction::Show);
        page.advance(1);
        page.send(PageAction::CloseDialog);
        page.advance(1);
        page.assert_shows(expected);
        assert_eq!(page.model.place.screen.dialog, None);
        page.send(SeekAction::Step(Direction::Back));
    }
}

#[test]
fn a_removed_server_whose_process_has_ended_is_not_called_crashed() {
    let mut page = LiveFixture::new();
    let (leader, other) = (page.leader(), ServerId(page.leader().0 % 3 + 1));
    page.cluster.kill(other, 0);
    page.advance(1);
    assert_eq!(words::role_in(&page.model.run().timeline.frame().cluster, other), "crashed");
    let remove = Admin::Change(Change::Remove(other));
    page.cluster.with_node(leader, |node, uptime| node.administer(remove, uptime).unwrap());
    page.advance(1);
    assert_eq!(words::role_in(&page.model.run().timeline.frame().cluster, other), "removed");
}

#[test]
fn a_real_run_opens_without_a_pass_over_its_data_for_each_early_event() {
    let mut page = LiveFixture::new();
    run_command_line(&mut page.model, "SSET s a b c d e f g h i j k l m n o p q r s t");
    page.advance(1);
    page.begin_epoch();
    let recording = page.model.run().timeline.player().recording().clone();
    let mut player = Player::open(recording).unwrap();
    let items = work::of(|| assert!((0..100).all(|_| player.step())));
    assert!(items <= 10 * 3 * 20, "{items} items in three stores of 20");
    let origin = player.origin();
    assert!(!origin.trail.is_empty());
    assert_eq!(Origin::read(&origin.to_string()), Some(origin));
}

#[test]
fn there_is_no_run_until_the_recording_of_the_servers_has_been_replayed() {
    let mut page = LiveFixture::new();
    page.model = connecting();
    assert!(page.model.activity().is_connecting() && !page.model.page().needs_frames());
    page.lines_sent = 0;
    page.stream(1);
    assert!(page.model.activity().is_connecting() && page.model.page().needs_frames());
    assert_eq!(showing(&page.model), Some(DisplayMode::Connecting));
    watch(&mut page.model, 1);
    assert!(page.model.run().timeline.is_live());
}
