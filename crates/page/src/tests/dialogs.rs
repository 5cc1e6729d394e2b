//! Sends the model random sequences of what its dialogs and editors can send. None of them may cause a panic.

use std::panic::{AssertUnwindSafe, catch_unwind};

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::examples::scenarios::SCENARIOS;
use crate::export::Form;
use crate::first_screen::stage::{answers, faults, log_editor, menu, network};
use crate::long_runs::sized;
use crate::model::branches::BranchMsg;
use crate::model::compare_runs::CompareMsg;
use crate::model::editing::Edit;
use crate::model::event_list::EventListMsg;
use crate::model::event_list::filter::Filter;
use crate::model::keys::ACTIONS;
use crate::model::log_editor::LogEditorMsg;
use crate::model::palette::PaletteMsg;
use crate::model::puzzles::PuzzleMsg;
use crate::model::runs::RunsMsg;
use crate::model::script_runner::ScriptMsg;
use crate::model::search::SearchMsg;
use crate::model::sharing::{LinkOption, ShareMsg};
use crate::model::stage::StageMsg;
use crate::puzzle::{Guess, Run, Solution};
use crate::raft::rules::RULES;
use crate::recording::link::locks::Lock;
use crate::run::plan::Plan;
use crate::run::presets::PRESETS;
use crate::script::settings::SETTINGS;
use crate::sim::event::EventId;
use crate::story::Action;
use crate::tools::picture::palette::LIGHT;
use crate::tools::picture::{self, VIEWS};

const MESSAGES_PER_DIALOG: usize = 8;

const TABLES: &[&str] = &[
    "1a / 1b / 1",
    "1 2a / 1 2b",
    "S1: 1 1",
    "-",
    "1 down / - down",
    "1 2 / 1 3 / 4",
    "2 1 / 1",
    "1 _ 2 / ?",
    "a: (1,1) (2,3)\nb: (1,1)",
    "1*16 / 20",
    "1/1/1/1/1/1/1",
];
const LINES: &[&str] = &[
    "",
    "SET é \"日 本\"",
    "GET x @S2 local",
    "c2: INCR n",
    "kill S1",
    "wipe S1",
    "start S1",
    "add S9",
    "remove S2",
    "remove leader",
    "reconfigure S3 S4",
    "snapshot S1",
    "timeout S1",
    "settle",
    "run 300ms",
    "cluster 2",
    "seed 7",
    "given S2 log=1,3",
    "given S1 snapshot=3:2",
    "partition S1 | S2",
    "set prevote=on",
    "break keep-vote",
    "help set",
    "note \"a\"",
    "term 2",
    "Run 1",
    "case \"a\"\ncluster 1\nrun 300ms\ncase \"b\"\ntimeout S2\nexpect leader S1",
];

/// Chooses a message that one dialog can send; `None` if the dialog offers nothing now.
type Chooser = fn(&mut Visitor, &Model) -> Option<Msg>;

/// Each dialog or editor, with the message that opens it.
const DIALOGS: &[(Msg, Chooser)] = &[
    (Msg::Stage(StageMsg::EditLogs), Visitor::edit_logs),
    (Msg::Puzzle(PuzzleMsg::Show), Visitor::solve_puzzle),
    (Msg::Stage(StageMsg::ShowNetwork), Visitor::change_network),
    (Msg::Stage(StageMsg::OpenSection(Section::AllSettings)), Visitor::change_setting),
    (Msg::Stage(StageMsg::OpenTool(Tool::Rules)), Visitor::change_rule),
    (Msg::Stage(StageMsg::OpenTool(Tool::Events)), Visitor::browse_events),
    (Msg::GoToCommand, Visitor::edit_line),
    (Msg::SelectNth(0), Visitor::press_menu),
    (Msg::Show(Dialog::Palette), Visitor::use_palette),
    (Msg::Show(Dialog::Runs), Visitor::change_run),
    (Msg::Show(Dialog::Branches), Visitor::change_branch),
    (Msg::Share(ShareMsg::Show), Visitor::share_run),
    (Msg::Show(Dialog::Menu), |visitor, _| Some(ACTIONS[visitor.below(ACTIONS.len())].msg.clone())),
];

struct Visitor(Pcg32);

impl Visitor {
    fn below(&mut self, count: usize) -> usize {
        self.0.next_u32() as usize % count.max(1)
    }

    fn pick<T>(&mut self, options: impl IntoIterator<Item = T>) -> Option<T> {
        let options: Vec<T> = options.into_iter().collect();
        let nth = self.below(options.len());
        options.into_iter().nth(nth)
    }

    fn pick_direction(&mut self) -> Direction {
        [Direction::Back, Direction::Onward][self.below(2)]
    }

    /// Returns one of the texts, sometimes unfinished or with a stray character.
    fn type_text(&mut self, texts: &[&str]) -> String {
        let mut letters: Vec<char> = texts[self.below(texts.len())].chars().collect();
        let at = self.below(letters.len() + 1);
        match self.below(6) {
            0 => letters.truncate(at),
            1 => letters.insert(at, self.pick("\"\n 0=[é日".chars()).unwrap()),
            _ => {}
        }
        letters.into_iter().collect()
    }

    fn edit_logs(&mut self, model: &Model) -> Option<Msg> {
        let logs = &model.run.stage.log_editor.as_ref()?.logs.table.logs;
        let server = self.below(logs.len());
        let index = 1 + self.below(logs[server].len() + 2);
        let edit = match self.below(10) {
            0..3 => LogEditorMsg::Type(self.type_text(TABLES)),
            3..6 => LogEditorMsg::Truncate { server, index },
            6..8 => LogEditorMsg::SetTerm { server, index, term: 1 + self.below(5) },
            8 => LogEditorMsg::ToggleDown(server),
            _ => LogEditorMsg::Start,
        };
        Some(Msg::Stage(StageMsg::LogEditor(edit)))
    }

    fn solve_puzzle(&mut self, model: &Model) -> Option<Msg> {
        let open = model.puzzles.as_ref()?;
        let server = self.below(open.solution().table.logs.len());
        let guess = self.pick([Guess::Happens(true), Guess::Safe(server), Guess::Electable(vec![server])]);
        let own = [
            PuzzleMsg::Type(self.type_text(TABLES)),
            PuzzleMsg::Pick(server),
            PuzzleMsg::Answer(guess),
            PuzzleMsg::Answer(None),
            PuzzleMsg::Watch(self.pick([Run::Past, Run::Election(server), Run::Loss(0)])?),
            PuzzleMsg::Onward,
        ];
        let solved = open.unsolved.clone().map(|table| PuzzleMsg::Solved(Solution::of(table).into()));
        let others = [Msg::Page(self.pick_direction()), Msg::linked(format!("#puzzle={}", self.below(9)))];
        self.pick(own.into_iter().chain(solved).map(Msg::Puzzle).chain(others))
    }

    fn change_network(&mut self, model: &Model) -> Option<Msg> {
        self.pick(network::rows(model).into_iter().flat_map(|row| row.choices).chain(faults::list(model)))?
            .msg
    }

    fn change_setting(&mut self, _: &Model) -> Option<Msg> {
        let info = self.pick(SETTINGS)?;
        let value = self.pick([0, 1, 20_000, 1_000_000])?;
        let settings = match self.pick(info.choices()).or(info.with_bounds(value, value)) {
            Some(setting) => vec![setting],
            None => self.pick(PRESETS)?.settings(),
        };
        Some(Msg::Say(Statement::Set(settings)))
    }

    fn change_rule(&mut self, _: &Model) -> Option<Msg> {
        let rule = self.pick(RULES.iter().filter(|info| info.breaks.is_some()))?.rule;
        let number = self.pick([0, 3, u64::MAX])?;
        let search = [
            SearchMsg::Filter(self.type_text(LINES)),
            SearchMsg::Servers(number),
            SearchMsg::Events(number),
            SearchMsg::Runs(number),
            SearchMsg::Begin(rule),
            SearchMsg::Cancel,
            SearchMsg::Take,
            SearchMsg::Told(None),
        ];
        let switches = [Statement::Break(vec![rule]), Statement::Mend(vec![rule])].map(Msg::Say);
        self.pick(
            search
                .map(Msg::Search)
                .into_iter()
                .chain(switches)
                .chain([Msg::Ask(ExplainMsg::WhatIfNot(rule))]),
        )
    }

    fn browse_events(&mut self, model: &Model) -> Option<Msg> {
        let event = EventId(self.below(model.run.player.kept_events().len() + 1) as u64);
        let text = self.type_text(LINES);
        let list = [
            EventListMsg::Filter(Filter { text: text.clone(), ..Filter::default() }),
            EventListMsg::Earlier,
            EventListMsg::Later,
            EventListMsg::Choose(event),
            EventListMsg::Note(text.clone()),
            EventListMsg::Forget(event),
            EventListMsg::Write,
        ];
        let why = [ExplainMsg::Selected, ExplainMsg::Told, ExplainMsg::Go(event)];
        let others = [Msg::Explain, Msg::ReadKey(text), Msg::Compare];
        self.pick(list.map(Msg::List).into_iter().chain(why.map(Msg::Ask)).chain(others))
    }

    fn edit_line(&mut self, _: &Model) -> Option<Msg> {
        let text = self.type_text(LINES);
        let edits = [
            Edit::Walk(self.pick_direction()),
            Edit::Complete,
            Edit::Take(self.below(3)),
            Edit::Close,
            Edit::Search,
            Edit::Paste(text.clone()),
            Edit::Draft(text.clone()),
            Edit::Hear(text.clone()),
            Edit::Copy,
            Edit::Clear,
        ];
        match self.below(3) {
            0 => Some(Msg::Edit(Edit::Type(text))),
            1 => self.pick([Msg::Edit(Edit::Enter), Msg::Stage(StageMsg::Submit)]),
            _ => self.pick(edits).map(Msg::Edit),
        }
    }

    fn press_menu(&mut self, model: &Model) -> Option<Msg> {
        match menu::open(model) {
            Some(menu) => Some(Msg::Stage(self.pick(menu.items)?.action)),
            None => self.pick((0..5).map(Msg::SelectNth).chain([Msg::SelectNext(SelectableKind::Link)])),
        }
    }

    fn use_palette(&mut self, model: &Model) -> Option<Msg> {
        let own = [
            PaletteMsg::Query(self.type_text(LINES)),
            PaletteMsg::Choose(self.pick_direction()),
            PaletteMsg::Take(None),
            PaletteMsg::Take(Some(self.below(9))),
        ];
        let item = self.pick(&model.palette.all).map(|item| item.does.clone());
        self.pick(own.map(Msg::Palette).into_iter().chain(item))
    }

    fn change_run(&mut self, model: &Model) -> Option<Msg> {
        let name = self.type_text(LINES);
        let saved = saved_run::write(model);
        let plan = Plan {
            servers: self.pick([1, 3, 9])?,
            clients: self.pick([0, 2])?,
            seed: self.0.next_u64(),
            preset: self.below(PRESETS.len()),
        };
        let runs = [
            RunsMsg::New,
            RunsMsg::Begin { name: None, script: plan.script(), play: true },
            RunsMsg::Scenario(self.pick(SCENARIOS)?.id),
            RunsMsg::Opened { name: name.clone(), text: Ok(self.type_text(&[&saved])) },
            RunsMsg::Opened { name: name.clone(), text: Ok(self.type_text(LINES)) },
            RunsMsg::Name(name.clone()),
            RunsMsg::Open(name.clone()),
            RunsMsg::Forget(model.runs.name.clone()),
            RunsMsg::Saved(name),
            RunsMsg::Tell(self.pick([Form::JsonLines, Form::ShiViz, Form::Tla])?),
        ];
        let script = [
            ScriptMsg::Next,
            ScriptMsg::Rest,
            ScriptMsg::Case(self.below(2)),
            ScriptMsg::Stop,
            ScriptMsg::Close,
        ];
        self.pick(runs.map(Msg::Runs).into_iter().chain(script.map(Msg::Lines)))
    }

    fn change_branch(&mut self, model: &Model) -> Option<Msg> {
        let id = self.below(4) as u32;
        let branches = [
            BranchMsg::Undo,
            BranchMsg::Redo,
            BranchMsg::Open(id),
            BranchMsg::Name(id, self.type_text(LINES)),
            BranchMsg::Delete(id),
        ];
        let comparisons = [
            CompareMsg::Branch(id),
            CompareMsg::With(self.type_text(LINES)),
            CompareMsg::Step(self.pick_direction()),
            CompareMsg::Seek(model.run.now),
            CompareMsg::First,
        ];
        self.pick(branches.map(Msg::Fork).into_iter().chain(comparisons.map(Msg::Beside)))
    }

    fn share_run(&mut self, model: &Model) -> Option<Msg> {
        let option = self.pick([
            LinkOption::Here,
            LinkOption::Play,
            LinkOption::Embed,
            LinkOption::Present,
            LinkOption::Bare,
        ])?;
        let lock = self.pick([Lock::Settings, Lock::Faults, Lock::Console, Lock::Hints, Lock::Solutions])?;
        let own = [
            ShareMsg::ShowWith(option),
            ShareMsg::Switch(option),
            ShareMsg::Copy,
            ShareMsg::Size(self.below(3)),
            ShareMsg::CopySnippet,
            ShareMsg::OfLesson(self.below(2) == 0),
            ShareMsg::Assign,
            ShareMsg::Lock(lock),
            ShareMsg::SaveLesson,
        ];
        let link = Msg::linked(self.type_text(&[&model.sharing.fragment]));
        self.pick(own.map(Msg::Share).into_iter().chain([link]))
    }

    /// Chooses what happens between two dialogs, so that they open on many different runs.
    fn play_on(&mut self, model: &Model) -> Option<Msg> {
        let offer = model.notice.clone().and_then(|notice| notice.offer).map(|(_, msg)| msg);
        let others = [
            Msg::Tick(100_000.0),
            Msg::Try("run 300ms".into()),
            Msg::Try(self.type_text(LINES)),
            Msg::Seek(Time(model.run.now.0 / 2)),
            Msg::Act(self.pick([
                Action::Write,
                Action::Crash,
                Action::Start,
                Action::Split,
                Action::Heal,
            ])?),
            Msg::Learn(LessonMsg::Leave),
        ];
        self.pick(others.into_iter().chain(offer))
    }
}

/// Works out what the views would show, which may panic too.
fn prepare_views(model: &Model) {
    if let Some(Ok(table)) = model.run.stage.log_editor.as_deref().map(log_editor::puzzle_table) {
        Solution::of(table).answers();
    }
    answers::latest(model);
    for (view, _) in VIEWS {
        picture::drawing(model, view, &LIGHT);
    }
}

/// Uses every dialog once, in a random order. Each message is added to `sent` before the model gets it.
fn visit(seed: u64, sent: &mut Vec<Msg>) {
    let mut visitor = Visitor(Pcg32::new(seed, 0));
    let mut model = new_model();
    let mut send = |msg: Option<Msg>, model: &mut Model| {
        let Some(msg) = msg else { return };
        sent.push(msg.clone());
        update(model, msg);
    };
    let mut dialogs = DIALOGS.to_vec();
    while !dialogs.is_empty() {
        let (open, choose) = dialogs.swap_remove(visitor.below(dialogs.len()));
        for _ in 0..3 {
            send(visitor.play_on(&model), &mut model);
        }
        send(Some(open), &mut model);
        for _ in 0..MESSAGES_PER_DIALOG {
            send(choose(&mut visitor, &model), &mut model);
        }
        prepare_views(&model);
        send(Some(Msg::CloseDialog), &mut model);
        send(Some(Msg::Stage(StageMsg::CloseDialog)), &mut model);
    }
}

#[test]
fn no_sequence_of_messages_from_dialogs_causes_a_panic() {
    let mut failures = Vec::new();
    for seed in 0..sized(4, 100) {
        let mut sent = Vec::new();
        if catch_unwind(AssertUnwindSafe(|| visit(seed, &mut sent))).is_err() {
            failures.push(format!(
                "seed {seed} ends with {:?}",
                &sent[sent.len().saturating_sub(MESSAGES_PER_DIALOG)..]
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
