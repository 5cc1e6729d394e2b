//! Tests of the command palette.

use super::*;
use crate::base::paper_rules::VARIABLES;
use crate::features::figure_2::ROWS;
use crate::features::guide;
use crate::features::pictures::state::{Format, View};
use crate::features::search::action::PaletteAction;
use crate::model::action::{Action, SeekAction};
use crate::model::keys::ACTIONS;
use crate::raft::Term;
use crate::raft::rules::Rule;
use crate::script::presets::PRESETS;

fn open(model: &mut Model, typed: &str) -> Vec<String> {
    update(model, Action::Show(Dialog::Palette));
    update(model, PaletteAction::Query(typed.into()));
    model.place.screen.palette.shown().iter().map(|item| item.name.clone()).collect()
}

/// Types a query and runs the first result.
fn run_first_match(model: &mut Model, typed: &str) {
    open(model, typed);
    update(model, PaletteAction::Take(None));
}

#[test]
fn every_action_is_found_by_its_name() {
    let (mut model, _) = with_a_leader();
    for action in ACTIONS {
        assert_eq!(
            open(&mut model, action.name.text()).first().map(String::as_str),
            Some(action.name.text())
        );
    }
}

#[test]
fn the_names_of_figure_2_lead_to_their_rows_and_rules() {
    let (mut model, _) = with_a_leader();
    for (name, row, _) in VARIABLES {
        assert!(open(&mut model, name).contains(&format!("{name} in Figure 2")), "{name}");
        assert!(ROWS.iter().any(|it| it.id == row), "{row}");
    }
    assert!(open(&mut model, "lastLogTerm").contains(&"Break fresh-by-term".into()));
}

#[test]
fn choosing_an_item_runs_it_and_closes_the_palette() {
    let (mut model, leader) = with_a_leader();
    run_first_match(&mut model, &format!("crash {leader}"));
    assert!(model.run().timeline.frame().cluster.machines[&leader].host.is_none());
    assert_eq!((model.place.screen.dialog, console_lines(&model)), (None, vec![format!("kill {leader}")]));
    run_first_match(&mut model, "break persist-vote");
    assert!(!model.run().timeline.frame().cluster.rules.keep(Rule::PersistVote));
    assert_eq!(open(&mut model, "persist-vote")[0], "Mend persist-vote");
    run_first_match(&mut model, "set prevote=on");
    assert!(model.run().timeline.frame().cluster.settings.server.prevote);
    run_first_match(&mut model, "speed real time");
    assert_eq!(model.run().timeline.playback().slowdown(), 1);
    run_first_match(&mut model, "find run one-vote-a-term");
    assert!(model.services.search.is_running());
}

#[test]
fn the_names_of_the_literature_find_scenarios_settings_and_rules() {
    let mut model = new_model();
    for (typed, wanted) in [
        ("PreVote", "six-hour outage"),
        ("PreVote", "Break pre-vote"),
        ("ReadIndex", "set reads=index"),
        ("election restriction", "Break vote-for-fresh-log"),
        ("previous terms", "breaks commit-own-term"),
    ] {
        let found = open(&mut model, typed);
        assert!(found.iter().any(|name| name.contains(wanted)), "{typed}: {found:?}");
    }
}

#[test]
fn focus_moves_to_the_opened_panel() {
    let (mut model, _) = with_a_leader();
    run_first_match(&mut model, "show the rules");
    assert_eq!(model.place.screen.tool(), Some(Tool::Rules));
    assert!(model.effects.contains(&Effect::FocusRail));
    run_first_match(&mut model, "show the console");
    assert!(model.effects.contains(&Effect::FocusCommand));
}

#[test]
fn palette_drafts_statements_and_shows_help() {
    let (mut model, _) = with_a_leader();
    run_first_match(&mut model, "partition S1 S2 |");
    assert_eq!((model.place.screen.field.input.as_str(), model.place.screen.tool()), ("partition ", None));
    assert!(model.effects.contains(&Effect::FocusCommand));
    run_first_match(&mut model, "help on transfer");
    assert!(console_lines(&model).last().is_some_and(|text| text.contains("transfer S2")));
}

/// Returns the terms of the servers that are up.
fn terms(model: &Model) -> impl Iterator<Item = Term> {
    let hosts =
        model.run().timeline.frame().cluster.machines.values().filter_map(|machine| machine.host.as_ref());
    hosts.map(|host| host.server.current_term)
}

#[test]
fn search_for_the_next_turning_point_is_bounded() {
    let (mut model, _) = with_a_leader();
    run_command_line(&mut model, "run 2s");
    let (here, event) =
        (model.run().timeline.moment(), model.run().timeline.frame().event.as_ref().map(|event| event.id));
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Onward));
    assert_eq!(
        model.run().timeline.caption().told.text,
        "This is the last stop: nothing more changes by itself."
    );
    assert_eq!(
        (model.run().timeline.moment(), model.run().timeline.frame().event.as_ref().map(|event| event.id)),
        (here, event)
    );
    run_command_line(&mut model, "go next commit");
    assert_eq!(model.run().timeline.caption().told.text, "No commit comes in the next 10 s.");
    run_command_line(&mut model, "c1: SET x 1");
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Onward));
    update(&mut model, SeekAction::GoToTurningPoint(Direction::Onward));
    assert!(
        model.run().timeline.now() > here.at
            && model.run().timeline.caption().told.text.contains("appends entry 2"),
        "{}",
        model.run().timeline.caption().told.text
    );
}

#[test]
fn seeks_to_a_time_event_term_or_index() {
    let (mut model, leader) = with_a_leader();
    for line in ["SET x 1".to_string(), "run 300ms".into(), format!("kill {leader}"), "run 2s".into()] {
        run_command_line(&mut model, &line);
    }
    let (end, elected) = (model.run().timeline.now(), terms(&model).max().unwrap());
    run_first_match(&mut model, "0.3 s");
    assert_eq!(model.run().timeline.now(), Time(300_000));
    run_first_match(&mut model, "event 12");
    assert_eq!(model.run().timeline.frame().event.as_ref().map(|event| event.id.0), Some(12));
    run_first_match(&mut model, "index 2");
    let committed = |model: &Model| {
        let hosts = model
            .run()
            .timeline
            .frame()
            .cluster
            .machines
            .values()
            .filter_map(|machine| machine.host.as_ref());
        hosts.map(|host| host.server.commit_index.0).max()
    };
    assert_eq!(committed(&model), Some(2));
    run_first_match(&mut model, &format!("term {}", elected.0));
    assert!(
        model.run().timeline.frame().cluster.leader().is_some_and(|new| new != leader)
            && model.run().timeline.now() < end
    );
    let here = model.run().timeline.now();
    run_first_match(&mut model, "term 99");
    let shown = model.run().timeline.caption().told.text.as_str();
    assert_eq!((model.run().timeline.now(), shown), (here, "No server was in term 99 so far."));
    // Term 2 had no leader, so this seeks to its start.
    run_first_match(&mut model, "term 2");
    assert!(elected > Term(2) && terms(&model).max() == Some(Term(2)) && model.run().timeline.now() < here);
    let here = model.run().timeline.now();
    run_first_match(&mut model, "event 999999");
    assert_eq!(model.run().timeline.now(), here);
    run_first_match(&mut model, "99 s");
    assert_eq!(model.run().timeline.now(), end, "no farther than it went");
}

#[test]
fn go_to_item_starts_a_query() {
    let (mut model, _) = with_a_leader();
    run_first_match(&mut model, "go to a term");
    assert_eq!(
        (model.place.screen.palette.query(), model.place.screen.dialog),
        ("term ", Some(Dialog::Palette))
    );
    update(&mut model, PaletteAction::Choose(Direction::Back));
    assert_eq!(
        model.place.screen.palette.chosen(),
        model.place.screen.palette.shown().len() - 1,
        "before the first comes the last"
    );
    assert_eq!(open(&mut model, "no such gizmo at all"), [""; 0]);
    update(&mut model, PaletteAction::Take(None));
    assert_eq!(model.place.screen.dialog, Some(Dialog::Palette));
}

#[test]
fn the_caption_names_a_preset_and_counts_other_long_lists_of_settings() {
    let (mut model, _) = with_a_leader();
    run_first_match(&mut model, "preset flaky");
    assert_eq!(
        model.run().timeline.caption().told.text,
        "From now on, the cluster has the settings of the preset “Flaky”."
    );
    let card = guide::advise(&model.run_page()).and_then(|(_, card)| card).unwrap();
    assert_eq!(card.text.to_string(), model.run().timeline.caption().told.text);
    let almost_flaky = PRESETS[3].set.replace("loss=10%", "loss=11%");
    run_command_line(&mut model, &almost_flaky);
    assert_eq!(model.run().timeline.caption().told.text, "From now on, 8 settings have new values.");
    run_command_line(&mut model, "set prevote=on loss=1%");
    assert_eq!(model.run().timeline.caption().told.text, "From now on prevote=on and loss=1%.");
}

#[test]
fn lessons_situations_sizes_presets_and_branches_are_found() {
    let (mut model, leader) = with_a_leader();
    open(&mut model, "");
    update(&mut model, PaletteAction::Query("lesson".into()));
    lesson::serve_requested_files(&mut model);
    let shown =
        |kind: &str| model.place.screen.palette.shown().iter().any(|item| item.name.starts_with(kind));
    assert!(shown("Lesson: "), "the list is asked for, and taken up when it comes");
    run_first_match(&mut model, "preset flaky");
    assert_eq!(model.run().timeline.frame().cluster.settings.link.loss.0, 100_000);
    let end = model.run().timeline.now();
    run_command_line(&mut model, "run 500ms");
    update(&mut model, SeekAction::ToTime(end));
    run_command_line(&mut model, &format!("kill {leader}"));
    assert_eq!(open(&mut model, "compare with the branch").len(), 1);
    let figure_8 = open(&mut model, "figure 8");
    assert_eq!(
        figure_8.iter().filter(|name| name.ends_with("Figure 8)") || *name == "Situation: Figure 8").count(),
        1,
        "{figure_8:?}"
    );
    run_first_match(&mut model, "situation figure 7");
    assert_eq!(model.run().name, "Figure 7");
    run_first_match(&mut model, "new run with 25 servers");
    assert_eq!(model.run().timeline.frame().cluster.machines.len(), 25);
}

#[test]
fn palette_cuts_and_heals_links_and_exports() {
    let (mut model, _) = with_a_leader();
    let (s1, s2) = (ServerId(1).into(), ServerId(2).into());
    let cut = |model: &Model| {
        (
            model.run().timeline.frame().cluster.network.is_cut(s1, s2),
            model.run().timeline.frame().cluster.network.is_cut(s2, s1),
        )
    };
    run_first_match(&mut model, "cut S1 – S2");
    assert_eq!(cut(&model), (true, true));
    run_first_match(&mut model, "heal S2 → S1");
    assert_eq!(cut(&model), (true, false));
    assert!(!open(&mut model, "cut S1 S2").contains(&"Cut S1 → S2".to_string()), "it is cut already");
    run_first_match(&mut model, "shiviz");
    let name =
        |effect: &Effect| matches!(effect, Effect::Download { name, .. } if name.ends_with("shiviz.log"));
    assert!(model.effects.iter().any(name));
    run_first_match(&mut model, "save png ring");
    assert!(model.effects.contains(&Effect::SavePicture(View::Ring, Format::Png)));
    run_first_match(&mut model, "share run playing");
    assert!(model.place.screen.dialog == Some(Dialog::Share) && model.place.screen.sharing.options().playing);
}

#[test]
fn likeliest_match_comes_first() {
    let (mut model, leader) = with_a_leader();
    update(&mut model, Action::Select(None));
    let crash = format!("Crash {leader}, the leader");
    for (typed, first) in [
        ("crash leader", crash.as_str()),
        ("S3", "Select S3"),
        ("kill s3", "Crash S3"),
        ("dark", "Dark or light"),
        ("share", "Share this run"),
        ("partition", "Partition: group the servers, then press again to split"),
        ("pre-vote", "set prevote=on"),
        ("figure 8", "Scenario: Copied, yet lost (Figure 8)"),
        ("export", "Export the run as a .raft file"),
        ("speed", "Speed: 1/1000"),
        ("real time", "Speed: real time"),
        ("lessons", "Lessons and challenges"),
        ("next election", "Next election"),
        ("why elections", "Why? The cause of repeated elections, or of a write that hangs"),
        ("settings", "Show the settings"),
        ("console", "Show the console"),
        ("rules", "Show the rules"),
        ("help", "Help on everything"),
        ("heal", "Heal everything"),
        ("loss", "set loss=…"),
        ("new", "New run"),
        ("pause", "Play or pause"),
        ("open file", "Open a run or a file; name, export, import"),
        ("shortcuts", "All keys"),
        ("projector", "Presenter view, for a projector"),
        ("5 servers", "New run with 5 servers"),
        ("csv", "Save the figures as CSV"),
    ] {
        assert_eq!(open(&mut model, typed).first().map(String::as_str), Some(first), "{typed}");
    }
    assert_eq!(open(&mut model, "font"), [""; 0]);
}

#[test]
fn the_tools_for_teaching_are_found_by_their_names() {
    use crate::model::layout::LibraryTab;
    let shelves = [
        ("lecture", LibraryTab::Runs),
        ("playlist", LibraryTab::Runs),
        ("result codes", LibraryTab::Teaching),
        ("homework", LibraryTab::Teaching),
    ];
    let mut model = new_model();
    for (typed, library_tab) in shelves {
        run_first_match(&mut model, typed);
        assert_eq!(model.place.screen.library_tab(), Some(library_tab), "{typed}");
    }
    assert!(model.place.screen.shows_homework_form && model.visitor.marking.results().is_none());
}

#[test]
fn a_valid_command_can_be_run() {
    let (mut model, _) = with_a_leader();
    for line in
        ["SET name Ada", "GET name", "get name", "SET w 1", "run 1s", "partition S1 S2", "etcdctl put a 1"]
    {
        assert_eq!(open(&mut model, line)[0], format!("Run the command {line}"));
    }
    for query in ["SET name", "kill S9", "why five servers", "# why"] {
        assert!(!open(&mut model, query).iter().any(|name| name.starts_with("Run the command")), "{query}");
    }
    run_first_match(&mut model, "SET name Ada");
    assert!(statements(&model).last().unwrap().starts_with("SET name Ada"));
}

#[test]
fn switching_a_setting_off_is_not_described_like_switching_it_on() {
    let (mut model, _) = with_a_leader();
    open(&mut model, "set checkquorum=off");
    assert!(model.place.screen.palette.shown()[0].hint.contains("Switches this off: A leader"));
}
