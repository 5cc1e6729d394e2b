//! Builds the palette's items from the table of actions and the current run.

use crate::base::paper_rules;
use crate::base::selection::Selection;
use crate::features::commands::action::Command;
use crate::features::commands::console::edit::Edit;
use crate::features::rules::state::SearchAction;
use crate::features::rules::worker::protected_invariant;
use crate::features::search::action::PaletteAction;
use crate::features::search::places;
use crate::features::search::state::Item;
use crate::features::search::{files, glossary, links, schedule, starting_points};
use crate::features::stage::action_list::{self, ListedAction};
use crate::features::stage::actions;
use crate::model::action::{Action, OpenAction, PageAction, TimeAction, ToolAction};
use crate::model::keys::{ACTIONS, Group, NamedAction, label};
use crate::model::layout::Tool;
use crate::model::page::Page;
use crate::model::panes::Pane;
use crate::model::run::Run;
use crate::model::screen::{LanguageChoice, Preferences, Theme};
use crate::raft::ServerId;
use crate::raft::rules::Rule;
use crate::script::help::TOPICS;
use crate::script::settings::SETTINGS;
use crate::script::statements::STATEMENTS;
use crate::sim::cluster::Cluster;
use crate::sim::statement::{Ends, Statement};
use crate::store::USAGES;
use crate::timeline::playback::SPEEDS;
use crate::words::language::{Phrase, TableText, phrase};
use crate::words::rule_order;

/// Returns all items. Their order breaks ties between equally good matches.
pub fn all(page: &Page) -> Vec<Item> {
    // Without a run, an item about the cluster leads back to the visitor's own run.
    let usual;
    let run = match page.run() {
        Some(run) => run,
        None => {
            usual = Run::fresh();
            &usual
        }
    };
    let cluster = &run.timeline.frame().cluster;
    let is_selected = matches!(run.selection, Some(Selection::Server(_) | Selection::Entry(..)));
    let actions = ACTIONS.iter().filter(|action| is_selected || action.group != Group::Servers);
    let mut items: Vec<Item> = actions.map(action_item).collect();
    items.extend(go_to_prompts());
    items.extend(places::turning_point_items());
    items.extend(speeds());
    items.extend(cluster.machines.keys().flat_map(|id| server_items(cluster, *id)));
    items.extend(links::all(cluster));
    items.extend(schedule::all(run));
    items.extend(themes(page));
    items.push(words_item(page));
    items.extend(languages(page));
    items.extend(what_if_items(page));
    items.extend(settings());
    items.extend(starting_points::all(page));
    items.extend(files::all());
    items.extend(runs(page));
    items.extend(rule_order::list_all().flat_map(|rule| rule_items(cluster, rule)));
    items.push(Item::new(
        phrase!("message.group_help").text(),
        phrase!("palette.help").text(),
        "",
        Action::Command(Command::InConsole("help".into())),
    ));
    items.extend(templates());
    items.extend(help());
    items.extend(glossary::all(page));
    let policy = page.policy();
    items.retain(|item| {
        page.with_run()
            .map_or_else(|| policy.allows(&item.does), |page| actions::is_offered(&page, &policy, &item.does))
    });
    items
}

fn action_item(action: &NamedAction) -> Item {
    let keys = action.keys.iter().map(|chord| label(chord)).collect();
    let hint = if action.msg == Action::Tool(ToolAction::Toggle(Pane::History)) {
        phrase!("history.hint").text()
    } else if action.msg == Action::Tool(ToolAction::Toggle(Pane::Chart)) {
        phrase!("clients_chart.hint").text()
    } else {
        ""
    };
    Item { keys, ..Item::new(action.group.title(), action.name.text(), hint, action.msg.clone()) }
}

/// Returns the "Go to…" items, which start a query for the user to finish.
fn go_to_prompts() -> Vec<Item> {
    let prompt = |name: &str, hint: &str, typed: &str| {
        Item::new(
            phrase!("message.time").text(),
            name,
            hint,
            Action::Palette(PaletteAction::Query(typed.into())),
        )
    };
    vec![
        prompt(phrase!("palette.go.moment").text(), "1.862 s, 450 ms", "time "),
        prompt(phrase!("palette.go.event").text(), "event 12", "event "),
        prompt(phrase!("palette.go.term").text(), phrase!("palette.go.term.hint").text(), "term "),
        prompt(phrase!("palette.go.index").text(), phrase!("palette.go.index.hint").text(), "index "),
    ]
}

/// Returns the actions on one server, each with its statement as the hint.
fn server_items(cluster: &Cluster, id: ServerId) -> Vec<Item> {
    let who = if cluster.leader() == Some(id) {
        phrase!("palette.leader", s = id).to_string()
    } else {
        id.to_string()
    };
    let select = Item::new(
        phrase!("message.group_server").text(),
        phrase!("palette.select", who = who.clone()).to_string(),
        "",
        Action::Select(Some(Selection::Server(id))),
    );
    let item = |action: ListedAction| {
        let (name, hint) = (action_name(&action, id, &who), action.statements[0].to_string());
        match <[Statement; 1]>::try_from(action.statements) {
            Ok([statement]) => Item::new(
                phrase!("message.group_server").text(),
                name,
                hint,
                Action::Command(Command::Pressed(statement)),
            ),
            Err(statements) => Item::new(
                phrase!("message.group_server").text(),
                name,
                hint + " …",
                Action::Command(Command::Remedy(statements)),
            ),
        }
    };
    let actions = action_list::of_server(cluster, id).into_iter().filter(|action| action.is_enabled);
    [select].into_iter().chain(actions.map(item)).collect()
}

/// Returns the name of a server's action as a sentence. `who` is the server's name, such as `S1, the leader`.
fn action_name(action: &ListedAction, id: ServerId, who: &str) -> String {
    let name = match &action.statements[0] {
        Statement::Kill(_) => phrase!("palette.crash", who = who.to_string()),
        Statement::Start(_) => phrase!("palette.start", s = id),
        Statement::Beat(_) => phrase!("palette.beat", s = id),
        Statement::Timeout(_) => phrase!("palette.timeout", s = id),
        Statement::Partition(_) | Statement::Cut(Ends { both: true, .. }) => {
            phrase!("palette.isolate", who = who.to_string())
        }
        Statement::Pause(_) => phrase!("palette.pause", who = who.to_string()),
        Statement::Resume(_) => phrase!("palette.resume", s = id),
        Statement::Clock(..) => phrase!("palette.clock", s = id),
        Statement::Snapshot(_) => phrase!("palette.snapshot", s = id),
        Statement::Transfer { .. } => phrase!("palette.transfer", s = id),
        Statement::Promote { .. } => phrase!("palette.promote", s = id),
        Statement::Demote { .. } => phrase!("palette.demote", s = id),
        Statement::Remove { .. } => phrase!("palette.remove", s = id),
        Statement::Ask { .. } => phrase!("palette.write", s = id),
        Statement::Wipe(_) => phrase!("palette.wipe", s = id),
        _ => return format!("{id}: {}", action.label),
    };
    name.to_string()
}

fn speeds() -> Vec<Item> {
    let speed = |(stop, times): (usize, &u32)| {
        let name = if *times == 1 {
            phrase!("palette.real_time")
        } else {
            phrase!("palette.slowed", n = u64::from(*times))
        };
        Item::new(phrase!("message.time").text(), name.to_string(), "", Action::Time(TimeAction::Speed(stop)))
    };
    SPEEDS.iter().enumerate().map(speed).collect()
}

fn words_item(page: &Page) -> Item {
    let name = match page.has_paper_words() {
        true => phrase!("palette.everyday"),
        false => phrase!("palette.paper"),
    };
    Item::new(phrase!("message.screen").text(), name.text(), "", Action::Page(PageAction::SwitchWords))
}

fn languages(page: &Page) -> impl Iterator<Item = Item> {
    page.services.languages.iter().map(|LanguageChoice { code, name, other_names }| {
        let name = phrase!("palette.language", name = name.clone()).to_string();
        Item::new(
            phrase!("message.screen").text(),
            name,
            other_names,
            Action::Page(PageAction::ChooseLanguage(code.clone())),
        )
    })
}

/// Returns the items that open the stage's dialogs; none in a lesson.
fn what_if_items(page: &Page) -> impl Iterator<Item = Item> {
    let items = [
        (
            phrase!("network.title"),
            phrase!("palette.network.hint"),
            Action::Tool(ToolAction::Open(Tool::Settings)),
        ),
        (phrase!("editor.title"), phrase!("palette.editor.hint"), Action::Tool(ToolAction::EditLogs)),
    ];
    let items = items.into_iter().filter(|_| page.lesson().is_none() && page.surface.offers_detours());
    items.map(|(name, hint, msg)| {
        Item::new(phrase!("message.group_settings").text(), name.text(), hint.text(), msg)
    })
}

fn themes(page: &Page) -> Vec<Item> {
    let theme = |(theme, name): (Theme, Phrase)| {
        Item::new(
            phrase!("message.screen").text(),
            name.text(),
            "",
            Action::Page(PageAction::SetPreferences(Preferences { theme, ..page.visitor.preferences })),
        )
    };
    [
        (Theme::Light, phrase!("palette.light")),
        (Theme::Dark, phrase!("palette.dark")),
        (Theme::System, phrase!("palette.system")),
    ]
    .into_iter()
    .map(theme)
    .collect()
}

fn runs(page: &Page) -> Vec<Item> {
    let others = page
        .visitor
        .saved_runs
        .all
        .iter()
        .map(|run| &run.name)
        .filter(|name| page.run().is_none_or(|open| **name != open.name));
    // The run's name comes after a colon, where matches score lower. A search for a prepared situation therefore lists
    // the situation before a saved run that was made from it.
    let item = |name: &String| {
        let text = phrase!("palette.open_run", name = name.clone()).to_string();
        Item::new(
            phrase!("message.group_runs").text(),
            text,
            "",
            Action::Open(OpenAction::Saved(name.clone())),
        )
    };
    others.map(item).collect()
}

fn rule_items(cluster: &Cluster, rule: Rule) -> Vec<Item> {
    let name = TableText::RuleName(rule).text();
    let mut parts = vec![
        paper_rules::cite_name(rule).unwrap_or_default(),
        TableText::Rule(rule).text().into(),
        paper_rules::list_variables(rule),
        rule.id().into(),
    ];
    parts.retain(|part| !part.is_empty() && part != name);
    let hint = parts.join(" · ");
    let text = hint.as_str();
    let mut items = Vec::new();
    if rule.info().breaks.is_some() {
        items.push(match cluster.rules.keep(rule) {
            true => Item::new(
                phrase!("message.group_rules").text(),
                phrase!("palette.break", name = name).to_string(),
                text,
                Action::Command(Command::Pressed(Statement::Break(vec![rule]))),
            ),
            false => Item::new(
                phrase!("message.group_rules").text(),
                phrase!("palette.mend", name = name).to_string(),
                text,
                Action::Command(Command::Pressed(Statement::Mend(vec![rule]))),
            ),
        });
    }
    if protected_invariant(rule).is_some() {
        let find = phrase!("palette.find", name = name).to_string();
        items.push(Item::new(
            phrase!("message.group_rules").text(),
            find,
            text,
            Action::Search(SearchAction::Begin(rule)),
        ));
    }
    items
}

/// Returns an item for each value of a setting, or one that starts a `set` statement if the value is free.
fn settings() -> Vec<Item> {
    let mut items = Vec::new();
    for info in SETTINGS {
        let offers = info.offers();
        if offers.len() > 1 {
            for value in offers {
                let text = format!("set {}={value}", info.name);
                // A switch's description says what it does when it is on.
                let description = match value {
                    "off" => phrase!("palette.setting.off", what = info.describe()).to_string(),
                    _ => info.describe().into(),
                };
                let hint = starting_points::with_technical_names(&text, &description);
                items.push(Item::new(
                    phrase!("message.group_settings").text(),
                    text.clone(),
                    hint,
                    Action::Command(Command::InConsole(text)),
                ));
            }
        } else {
            let text = format!("set {}=", info.name);
            items.push(Item::new(
                phrase!("message.group_settings").text(),
                format!("{text}…"),
                info.describe(),
                Action::Edit(Edit::Draft(text)),
            ));
        }
    }
    items
}

/// Returns items that put the start of a statement or command on the command line.
fn templates() -> Vec<Item> {
    let statements = STATEMENTS.iter().map(|info| (info.name, info.usage, info.describe()));
    let commands = USAGES.iter().map(|usage| (usage.name, usage.usage, TableText::Summary(usage).text()));
    let draft = |(name, usage, summary): (&str, &str, &str)| {
        Item::new(
            phrase!("message.group_command").text(),
            usage,
            summary,
            Action::Edit(Edit::Draft(format!("{name} "))),
        )
    };
    statements.chain(commands).map(draft).collect()
}

fn help() -> Vec<Item> {
    let statements = STATEMENTS.iter().map(|info| info.name);
    let commands = USAGES.iter().map(|usage| usage.name);
    let topics = TOPICS
        .into_iter()
        .chain(["page", "locks", "fencing", "faults", "etcd"])
        .chain(statements)
        .chain(commands);
    let item = |topic: &str| {
        Item::new(
            phrase!("message.group_help").text(),
            phrase!("palette.help.topic", topic = topic).to_string(),
            "",
            Action::Command(Command::InConsole(format!("help {topic}"))),
        )
    };
    topics.map(item).collect()
}
