//! Palette items that open something: scenarios, lessons, new clusters, presets and branches.

use crate::base::paper_rules::VARIABLES;
use crate::examples::EXAMPLES;
use crate::examples::scenarios::SCENARIOS;
use crate::features::be_a_server::state::PracticeAction;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::Command;
use crate::features::compare::state::CompareAction;
use crate::features::figure_2::find_library_tab;
use crate::features::lessons::data::IndexEntry;
use crate::features::lessons::link::Link;
use crate::features::lessons::state::{LessonAction, LoadState};
use crate::features::puzzles::state::PuzzleAction;
use crate::features::runs::plan::{CLUSTER_SIZES, Plan};
use crate::features::runs::state::show_name;
use crate::features::search::state::Item;
use crate::features::story::situations::is_figure_8;
use crate::features::write_the_rule::state::{RuleAction, name_rule};
use crate::model::action::{Action, OpenAction, PageAction};
use crate::model::layout::LibraryTab;
use crate::model::page::Page;
use crate::script::presets::{LIKE_ETCD, PRESETS};
use crate::sim::statement::Statement;
use crate::words::language::{Phrase, phrase, scenario_text};
use crate::written_rule;

/// The literature's names for what a lesson, a scenario or a setting is about, where its own words don't have them. They are the same in
/// every language.
const TECHNICAL_NAMES: [(&str, &str); 9] = [
    ("02-leader-election", "RequestVote"),
    ("05-replication", "AppendEntries"),
    ("13-reads", "ReadIndex"),
    ("14-snapshots", "InstallSnapshot"),
    ("16-pre-vote", "PreVote, CheckQuorum"),
    ("six-hour-outage", "PreVote"),
    ("stale-read", "ReadIndex"),
    ("expired-lock", "fencing"),
    ("set reads=index", "ReadIndex"),
];

/// Returns an item's hint, with the technical names that belong to this id in front.
pub(super) fn with_technical_names(id: &str, hint: &str) -> String {
    match TECHNICAL_NAMES.iter().find(|(known, _)| *known == id) {
        Some((_, names)) if hint.is_empty() => (*names).into(),
        Some((_, names)) => format!("{names} · {hint}"),
        None => hint.into(),
    }
}

/// Returns the items. Lessons are included once their index has loaded.
pub fn all(page: &Page) -> Vec<Item> {
    scenarios()
        .chain(situations())
        .chain(lessons(page))
        .chain([Item::new(
            phrase!("message.lessons").text(),
            phrase!("figure_2.title").text(),
            phrase!("figure_2.hint").text(),
            Action::Page(PageAction::OpenLibrary(LibraryTab::Figure2(None))),
        )])
        .chain(VARIABLES.map(|(name, row, _)| {
            let open = Action::Page(PageAction::OpenLibrary(find_library_tab(row)));
            Item::new(
                phrase!("message.lessons").text(),
                phrase!("figure_2.variable", name = name).to_string(),
                "",
                open,
            )
        }))
        .chain([Item::new(
            phrase!("message.lessons").text(),
            phrase!("palette.decide").text(),
            phrase!("palette.decide.hint").text(),
            Action::Practice(PracticeAction::Start(None)),
        )])
        .chain([Item::new(
            phrase!("message.lessons").text(),
            phrase!("palette.puzzles").text(),
            phrase!("palette.puzzles.hint").text(),
            Action::Puzzle(PuzzleAction::Show),
        )])
        .chain(written_rule::Rule::ALL.map(|rule| {
            Item::new(
                phrase!("message.lessons").text(),
                phrase!("written.named", rule = name_rule(rule)).to_string(),
                "",
                Action::Rule(RuleAction::Open(rule)),
            )
        }))
        .chain(teaching())
        .chain(sizes())
        .chain([Item::new(
            phrase!("message.group_runs").text(),
            phrase!("recovery.title").text(),
            phrase!("recovery.hint").text(),
            Action::Open(OpenAction::FromSurvivor),
        )])
        .chain(presets())
        .chain([Item::new(
            phrase!("message.group_settings").text(),
            phrase!("etcd.like").text(),
            phrase!("etcd.sets").text(),
            Action::Command(Command::Pressed(Statement::Set(LIKE_ETCD.to_vec()))),
        )])
        .chain(branches(page))
        .collect()
}

fn lessons(page: &Page) -> Vec<Item> {
    let LoadState::Here(index) = page.visitor.course.index() else { return Vec::new() };
    let item = |name: Phrase, link: Link| {
        Item::new(
            phrase!("message.lessons").text(),
            name.to_string(),
            "",
            Action::Lesson(LessonAction::Open(link)),
        )
    };
    let lesson = |it: &IndexEntry| {
        let name = phrase!("palette.lesson", title = it.title.clone());
        Item { hint: with_technical_names(&it.id, ""), ..item(name, Link::lesson(&it.id, None)) }
    };
    let challenge = |it: &IndexEntry| {
        item(phrase!("palette.challenge", title = it.title.clone()), Link::challenge(&it.id))
    };
    index.lessons.iter().map(lesson).chain(index.challenges.iter().map(challenge)).collect()
}

fn teaching() -> [Item; 2] {
    let item = |name: Phrase, hint, msg| Item::new(phrase!("message.lessons").text(), name.text(), hint, msg);
    [
        item(
            phrase!("palette.lecture"),
            phrase!("palette.lecture.hint").text(),
            Action::Page(PageAction::OpenLibrary(LibraryTab::Runs)),
        ),
        item(phrase!("homework.set"), "", Action::Page(PageAction::SetHomework)),
    ]
}

fn start_run_message(name: Option<&str>, script: String, play: bool) -> Action {
    Action::Open(OpenAction::Begin { name: name.map(String::from), script, play })
}

fn scenarios() -> impl Iterator<Item = Item> {
    SCENARIOS.iter().map(|scenario| {
        let msg = Action::Open(OpenAction::Scenario(scenario.id));
        let name = phrase!("palette.scenario", title = scenario_text(scenario.title).to_string());
        Item::new(
            phrase!("message.group_runs").text(),
            name.to_string(),
            with_technical_names(scenario.id, scenario_text(scenario.text)),
            msg,
        )
    })
}

fn situations() -> impl Iterator<Item = Item> {
    EXAMPLES.iter().filter(|example| !is_figure_8(example)).map(|example| {
        let msg = start_run_message(Some(&example.title()), example.script.into(), false);
        let name = phrase!("palette.situation", title = example.title());
        Item::new(phrase!("message.group_runs").text(), name.to_string(), example.text(), msg)
    })
}

fn sizes() -> impl Iterator<Item = Item> {
    CLUSTER_SIZES.iter().map(|servers| {
        let plan = Plan { servers: *servers, ..Plan::default() };
        let name = phrase!("palette.size", n = u64::from(*servers)).to_string();
        Item::new(
            phrase!("message.group_runs").text(),
            name,
            "",
            start_run_message(None, plan.script(), true),
        )
    })
}

fn presets() -> impl Iterator<Item = Item> {
    PRESETS.iter().map(|preset| {
        let name = phrase!("palette.preset", name = preset.name()).to_string();
        Item::new(
            phrase!("message.group_settings").text(),
            name,
            preset.describe(),
            Action::Command(Command::Pressed(Statement::Set(preset.settings()))),
        )
    })
}

fn branches(page: &Page) -> Vec<Item> {
    let Some(run) = page.run() else { return Vec::new() };
    let others = run.branches.all.iter().filter(|branch| branch.id != run.branches.open);
    let both = |(id, name): (u32, &String)| {
        let name = &show_name(name);
        [
            Item::new(
                phrase!("message.group_runs").text(),
                phrase!("palette.branch", name = name).to_string(),
                "",
                Action::Branch(BranchAction::Open(id)),
            ),
            Item::new(
                phrase!("message.group_runs").text(),
                phrase!("palette.branch.compare", name = name).to_string(),
                "",
                Action::Compare(CompareAction::Branch(id)),
            ),
        ]
    };
    others.map(|branch| (branch.id, &branch.name)).flat_map(both).collect()
}
