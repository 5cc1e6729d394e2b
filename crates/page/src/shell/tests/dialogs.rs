//! Sends the model random sequences of what its dialogs and editors can send. None of them may cause a panic.

use std::panic::{AssertUnwindSafe, catch_unwind};

use rand_core::Rng;
use rand_pcg::Pcg32;

use super::*;
use crate::examples::scenarios::SCENARIOS;
use crate::export::Form;
use crate::features::branches::state::BranchAction;
use crate::features::commands::action::{Command, FieldAction};
use crate::features::commands::answers;
use crate::features::commands::console::edit::Edit;
use crate::features::compare::state::CompareAction;
use crate::features::events::filter::Filter;
use crate::features::events::state::EventListAction;
use crate::features::log_editor;
use crate::features::log_editor::state::LogEditorAction;
use crate::features::pictures::palette::LIGHT;
use crate::features::pictures::{self, VIEWS};
use crate::features::puzzles::state::PuzzleAction;
use crate::features::rules::state::SearchAction;
use crate::features::runs::plan::Plan;
use crate::features::runs::state::RunsAction;
use crate::features::script::state::ScriptAction;
use crate::features::search::action::PaletteAction;
use crate::features::share::state::{LinkOption, ShareAction};
use crate::features::stage::{faults, menu, network};
use crate::long_runs::sized;
use crate::model::action::{
    Action, OpenAction, PageAction, RingAction, SeekAction, SelectableKind, ToolAction,
};
use crate::model::keys::ACTIONS;
use crate::model::msg::Msg;
use crate::model::reply::Reply;
use crate::puzzle::{Guess, Run, Solution};
use crate::raft::rules::RULES;
use crate::recording::link::locks::Lock;
use crate::script::presets::PRESETS;
use crate::script::settings::SETTINGS;
use crate::sim::event::EventId;
use crate::story::Action as Button;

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
const DIALOGS: &[(Action, Chooser)] = &[
    (Action::Tool(ToolAction::EditLogs), Visitor::edit_logs),
    (Action::Puzzle(PuzzleAction::Show), Visitor::solve_puzzle),
    (Action::Tool(ToolAction::Open(Tool::Settings)), Visitor::change_network),
    (Action::Tool(ToolAction::OpenSection(Section::AllSettings)), Visitor::change_setting),
    (Action::Tool(ToolAction::Open(Tool::Rules)), Visitor::change_rule),
    (Action::Tool(ToolAction::Open(Tool::Events)), Visitor::browse_events),
    (Action::Field(FieldAction::Focus), Visitor::edit_line),
    (Action::Ring(RingAction::SelectNth(0)), Visitor::press_menu),
    (Action::Show(Dialog::Palette), Visitor::use_palette),
    (Action::Show(Dialog::Runs), Visitor::change_run),
    (Action::Show(Dialog::Branches), Visitor::change_branch),
    (Action::Share(ShareAction::Show), Visitor::share_run),
    (Action::Show(Dialog::Menu), |visitor, _| Some(ACTIONS[visitor.below(ACTIONS.len())].msg.clone().into())),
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
        let logs = &model.activity().run()?.log_editor.as_ref()?.table().logs;
        let server = self.below(logs.len());
        let index = 1 + self.below(logs[server].len() + 2);
        let edit = match self.below(10) {
            0..3 => LogEditorAction::Type(self.type_text(TABLES)),
            3..6 => LogEditorAction::Truncate { server, index },
            6..8 => LogEditorAction::SetTerm { server, index, term: 1 + self.below(5) },
            8 => LogEditorAction::ToggleDown(server),
            _ => LogEditorAction::Start,
        };
        Some(edit.into())
    }

    fn solve_puzzle(&mut self, model: &Model) -> Option<Msg> {
        let open = model.page().puzzles()?;
        let server = self.below(open.solution().table.logs.len());
        let guess = self.pick([Guess::Happens(true), Guess::Safe(server), Guess::Electable(vec![server])]);
        let own = [
            PuzzleAction::Type(self.type_text(TABLES)),
            PuzzleAction::Pick(server),
            PuzzleAction::Answer(guess),
            PuzzleAction::Answer(None),
            PuzzleAction::Watch(self.pick([Run::Past, Run::Election(server), Run::Loss(0)])?),
            PuzzleAction::Onward,
        ];
        let solved = open.unsolved().cloned().map(|table| Reply::PuzzleSolved(Solution::of(table).into()));
        let others = [
            Action::GoToStop(self.pick_direction()).into(),
            Msg::linked(format!("#puzzle={}", self.below(9))),
        ];
        self.pick(own.map(Msg::from).into_iter().chain(solved.map(Msg::from)).chain(others))
    }

    fn change_network(&mut self, model: &Model) -> Option<Msg> {
        self.pick(
            network::rows(&model.page().with_run()?)
                .into_iter()
                .flat_map(|row| row.choices)
                .map(|choice| choice.msg)
                .chain(faults::list(&model.run_page()).into_iter().map(|condition| condition.msg)),
        )?
        .map(Msg::from)
    }

    fn change_setting(&mut self, _: &Model) -> Option<Msg> {
        let info = self.pick(SETTINGS)?;
        let value = self.pick([0, 1, 20_000, 1_000_000])?;
        let settings = match self.pick(info.choices()).or(info.with_bounds(value, value)) {
            Some(setting) => vec![setting],
            None => self.pick(PRESETS)?.settings(),
        };
        Some(Command::Pressed(Statement::Set(settings)).into())
    }

    fn change_rule(&mut self, _: &Model) -> Option<Msg> {
        let rule = self.pick(RULES.iter().filter(|info| info.breaks.is_some()))?.rule;
        let number = self.pick([0, 3, u64::MAX])?;
        let search = [
            Msg::from(SearchAction::Filter(self.type_text(LINES))),
            SearchAction::Servers(number).into(),
            SearchAction::Events(number).into(),
            SearchAction::Runs(number).into(),
            SearchAction::Begin(rule).into(),
            SearchAction::Cancel.into(),
            SearchAction::Take.into(),
            Reply::Search(None).into(),
        ];
        let switches =
            [Statement::Break(vec![rule]), Statement::Mend(vec![rule])].map(Command::Pressed).map(Msg::from);
        self.pick(search.into_iter().chain(switches).chain([Msg::from(ExplainAction::WhatIfNot(rule))]))
    }

    fn browse_events(&mut self, model: &Model) -> Option<Msg> {
        let event =
            EventId(self.below(model.activity().run()?.timeline.player().kept_events().len() + 1) as u64);
        let text = self.type_text(LINES);
        let list = [
            EventListAction::Filter(Filter { text: text.clone(), ..Filter::default() }),
            EventListAction::Earlier,
            EventListAction::Later,
            EventListAction::Choose(event),
            EventListAction::Note(text.clone()),
            EventListAction::Forget(event),
            EventListAction::Write,
        ];
        let why = [ExplainAction::Selected, ExplainAction::Told, ExplainAction::Go(event)];
        let others = [
            Msg::from(ToolAction::Explain),
            ToolAction::ReadKey(text).into(),
            ToolAction::CompareReads.into(),
        ];
        self.pick(list.map(Msg::from).into_iter().chain(why.map(Msg::from)).chain(others))
    }

    fn edit_line(&mut self, _: &Model) -> Option<Msg> {
        let text = self.type_text(LINES);
        let edits = [
            Msg::from(Edit::Walk(self.pick_direction())),
            Edit::Complete.into(),
            Edit::Take(self.below(3)).into(),
            Edit::Close.into(),
            Edit::Search.into(),
            Command::Typed(text.clone()).into(),
            Edit::Draft(text.clone()).into(),
            Command::InConsole(text.clone()).into(),
            Edit::Copy.into(),
            Edit::Clear.into(),
        ];
        match self.below(3) {
            0 => Some(Edit::Type(text).into()),
            1 => Some(Command::Submit.into()),
            _ => self.pick(edits),
        }
    }

    fn press_menu(&mut self, model: &Model) -> Option<Msg> {
        match menu::open(&model.page().with_run()?) {
            Some(menu) => Some(self.pick(menu.items)?.action.into()),
            None => self.pick(
                (0..5)
                    .map(|position| RingAction::SelectNth(position).into())
                    .chain([Msg::from(RingAction::SelectNext(SelectableKind::Link))]),
            ),
        }
    }

    fn use_palette(&mut self, model: &Model) -> Option<Msg> {
        let own = [
            PaletteAction::Query(self.type_text(LINES)),
            PaletteAction::Choose(self.pick_direction()),
            PaletteAction::Take(None),
            PaletteAction::Take(Some(self.below(9))),
        ];
        let item = self.pick(model.place.screen.palette.all()).map(|item| item.does.clone().into());
        self.pick(own.map(Msg::from).into_iter().chain(item))
    }

    fn change_run(&mut self, model: &Model) -> Option<Msg> {
        let name = self.type_text(LINES);
        let saved = saved_run::write(model.activity().run()?);
        let plan = Plan {
            servers: self.pick([1, 3, 9])?,
            clients: self.pick([0, 2])?,
            seed: self.0.next_u64(),
            preset: self.below(PRESETS.len()),
        };
        let runs = [
            Msg::from(OpenAction::New),
            OpenAction::Begin { name: None, script: plan.script(), play: true }.into(),
            OpenAction::Scenario(self.pick(SCENARIOS)?.id).into(),
            OpenAction::Text { name: name.clone(), text: Ok(self.type_text(&[&saved])) }.into(),
            OpenAction::Text { name: name.clone(), text: Ok(self.type_text(LINES)) }.into(),
            RunsAction::Name(name.clone()).into(),
            OpenAction::Saved(name.clone()).into(),
            RunsAction::Delete(model.run().name.clone()).into(),
            Reply::FileSaved(name).into(),
            RunsAction::ExportTrace(self.pick([Form::JsonLines, Form::ShiViz, Form::Tla])?).into(),
        ];
        let script = [
            ScriptAction::Next,
            ScriptAction::Rest,
            ScriptAction::Case(self.below(2)),
            ScriptAction::Stop,
            ScriptAction::Close,
        ];
        self.pick(runs.into_iter().chain(script.map(Msg::from)))
    }

    fn change_branch(&mut self, model: &Model) -> Option<Msg> {
        let id = self.below(4) as u32;
        let branches = [
            BranchAction::Undo,
            BranchAction::Redo,
            BranchAction::Open(id),
            BranchAction::Name(id, self.type_text(LINES)),
            BranchAction::Delete(id),
        ];
        let comparisons = [
            CompareAction::Branch(id),
            CompareAction::With(self.type_text(LINES)),
            CompareAction::Step(self.pick_direction()),
            CompareAction::Seek(model.activity().run()?.timeline.now()),
            CompareAction::First,
        ];
        self.pick(branches.map(Msg::from).into_iter().chain(comparisons.map(Msg::from)))
    }

    fn share_run(&mut self, model: &Model) -> Option<Msg> {
        let option = self.pick([
            LinkOption::Here,
            LinkOption::Play,
            LinkOption::Embed,
            LinkOption::Present,
            LinkOption::Bare,
        ])?;
        let lock = self.pick(Lock::ALL)?;
        let own = [
            ShareAction::ShowWith(option),
            ShareAction::Switch(option),
            ShareAction::Copy,
            ShareAction::Size(self.below(3)),
            ShareAction::CopySnippet,
            ShareAction::OfLesson(self.below(2) == 0),
            ShareAction::Assign,
            ShareAction::Lock(lock),
            ShareAction::SaveLesson,
            ShareAction::SaveOpenBranch,
        ];
        let link = Msg::linked(self.type_text(&[model.place.screen.sharing.fragment()]));
        self.pick(own.map(Msg::from).into_iter().chain([link]))
    }

    /// Chooses what happens between two dialogs, so that they open on many different runs.
    fn play_on(&mut self, model: &Model) -> Option<Msg> {
        let offer = model
            .place
            .screen
            .notice
            .clone()
            .and_then(|notice| notice.offer)
            .map(|(_, action)| action.into());
        let others = [
            Msg::Frame(100_000.0),
            Command::Scripted("run 300ms".into()).into(),
            Command::Scripted(self.type_text(LINES)).into(),
            SeekAction::ToTime(Time(model.activity().run()?.timeline.now().0 / 2)).into(),
            Command::Button(self.pick([
                Button::Write,
                Button::Crash,
                Button::Start,
                Button::Split,
                Button::Heal,
            ])?)
            .into(),
            LessonAction::Leave.into(),
        ];
        self.pick(others.into_iter().chain(offer))
    }
}

/// Works out what the views would show, which may panic too.
fn prepare_views(model: &Model) {
    if let Some(Ok(table)) =
        model.activity().run().and_then(|run| run.log_editor.as_deref()).map(log_editor::puzzle_table)
    {
        Solution::of(table).answers();
    }
    let Some(page) = model.page().with_run() else { return };
    answers::latest(&page);
    for &(view, _) in VIEWS {
        pictures::drawing(&page, view, &LIGHT);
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
        send(Some(open.into()), &mut model);
        for _ in 0..MESSAGES_PER_DIALOG {
            send(choose(&mut visitor, &model), &mut model);
        }
        prepare_views(&model);
        send(Some(PageAction::CloseDialog.into()), &mut model);
        send(Some(ToolAction::Close.into()), &mut model);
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
