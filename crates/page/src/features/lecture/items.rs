//! Says what an item opens and what it is called, and which item is on the screen.

use crate::examples::scenarios::Scenario;
use crate::features::be_a_server::state::Source;
use crate::features::compare;
use crate::features::compare::state::OtherRun;
use crate::features::lecture::item::{Item, Subject};
use crate::features::lessons::state::LoadState;
use crate::features::runs::autosave;
use crate::features::runs::state::show_name;
use crate::features::story::find_way_back;
use crate::features::write_the_rule::state::{name_rule, write_fragment};
use crate::model::activity::{Role, Story};
use crate::model::page::{ActivityRef, Page};
use crate::model::route::{Route, Target};
use crate::script::{Line, parse_line};
use crate::sim::statement::Statement;
use crate::store::text::cut;
use crate::words::language::{Slot, phrase, scenario_text};

/// How the addresses begin that an item can have. A lecture from a stranger must not, say, connect to real servers.
const ADDRESS_PREFIXES: [&str; 8] =
    ["#scenario=", "#situation=", "#lesson=", "#challenge=", "#case=", "#puzzle=", "#logs=", "#rule="];
/// An unknown item or a table of logs is shortened to this length in the list.
const MAX_SHOWN_LETTERS: usize = 60;

/// Returns what an item's address opens; `None` if it has no address that an item can have.
pub(crate) fn find_target(item: &Item) -> Option<Target> {
    let Subject::Address(address) = &item.subject else { return None };
    let rest = ADDRESS_PREFIXES.iter().find_map(|prefix| address.strip_prefix(prefix))?;
    (!rest.contains('#')).then(|| Route::parse(address).target)
}

/// Returns an item's title; `None` if this release can't open the item.
pub(crate) fn find_title(page: &Page, item: &Item) -> Option<String> {
    let title = match item.run_name() {
        Some(name) => show_name(name),
        None => name_target(page, find_target(item)?)?,
    };
    if item.change.is_empty() {
        return Some(title);
    }
    if item.run_name().is_some() && matches!(OtherRun::from_change(&item.change), OtherRun::Branches(..)) {
        return Some(phrase!("compare.branches", title = title).to_string());
    }
    if let Ok(Some(Line::Act(Statement::Break(rules) | Statement::Mend(rules)))) = parse_line(&item.change) {
        return Some(format!("{title} · {}", phrase!("fault.rule", rule = Slot::rule_names(&rules))));
    }
    compare::is_change(&item.change)
        .then(|| phrase!("lecture.compared", title = title, change = &item.change).to_string())
}

/// Returns an item's title, or else a text that marks the item as unknown.
pub fn describe(page: &Page, item: &Item) -> String {
    find_title(page, item).unwrap_or_else(|| {
        let (Subject::Run(text) | Subject::Address(text) | Subject::Unknown(text)) = &item.subject;
        let text = format!("{text} {}", item.change);
        phrase!("lecture.unknown", item = cut(text.trim(), MAX_SHOWN_LETTERS)).to_string()
    })
}

/// Returns the title of something built in. A step or a case counts as known until its list has loaded.
fn name_target(page: &Page, target: Target) -> Option<String> {
    let titles = &page.visitor.lecture.titles;
    match target {
        Target::Scenario(id) => Some(scenario_text(Scenario::find_by_id(&id)?.title).into()),
        Target::Situation(example) => Some(example.title()),
        Target::Lesson { link, .. } if titles.is_empty() => Some(link.step.unwrap_or(link.file)),
        Target::Lesson { link, .. } => titles.get(&link.fragment()).cloned(),
        Target::Round(Source::Single(number)) => {
            let is_unknown =
                matches!(page.visitor.course.bank(), LoadState::Here(bank) if bank.get(number).is_none());
            (!is_unknown).then(|| phrase!("lecture.case", n = number).to_string())
        }
        Target::Puzzle(number) => number.map(|number| phrase!("puzzle.number", n = number).to_string()),
        Target::Logs(table) => Some(format!("{} {}", phrase!("puzzle.own"), cut(&table, MAX_SHOWN_LETTERS))),
        Target::Rule(rule, _) => Some(phrase!("written.named", rule = name_rule(rule?)).to_string()),
        // No item has any other target.
        _ => None,
    }
}

/// Returns the item that would open what is on the screen; `None` if there can be no such item.
pub fn find_shown(page: &Page) -> Option<Item> {
    let Some(both) = page.comparison_shown() else { return find_open(page) };
    let run = page.run()?;
    let change = both.other.to_change(run.branches.open);
    let item = match both.other {
        // Only a saved run keeps its branches.
        OtherRun::Branch(_) | OtherRun::Branches(..) => {
            let is_saved = autosave::needs_saving(page) || run.seen.is_some();
            is_saved.then(|| Item::of_run(&run.name))?
        }
        // The item would open another run than the one that is compared here.
        OtherRun::Changed(_)
            if page.with_run().and_then(|page| find_way_back(&page)).is_some()
                || page.role().is_some_and(Role::is_mistake)
                || page.puzzles().is_some() =>
        {
            return None;
        }
        OtherRun::Changed(_) => find_open(page)?,
    };
    Some(Item { change, ..item })
}

/// Returns the item that would open the activity, without a comparison that covers it.
fn find_open(page: &Page) -> Option<Item> {
    let address = match page.activity {
        ActivityRef::Puzzle(puzzles) => puzzles.fragment(),
        ActivityRef::Rule(sheet) => write_fragment(sheet.rule(), Some(sheet.text(&page.visitor.course))),
        ActivityRef::Practice(round) => Source::Single(round.shown()?.case.number).fragment(),
        ActivityRef::Loading(lesson) | ActivityRef::Run(_, Role::Lesson(lesson)) => match lesson.puzzle() {
            Some(puzzles) => puzzles.fragment(),
            // The steps of a draft are only in this browser.
            None => page.services.drafts.is_none().then(|| lesson.link().fragment())?,
        },
        ActivityRef::Run(run, Role::FreePlay | Role::Story(Story::Demo)) => {
            return autosave::needs_saving(page).then(|| Item::of_run(&run.name));
        }
        ActivityRef::Run(_, Role::Story(Story::Scenario(scenario))) => scenario.fragment(),
        ActivityRef::Run(_, Role::Story(Story::Situation(example))) => format!("#situation={}", example.id),
        ActivityRef::Run(_, Role::Story(Story::Mistake(number))) => Source::Single(*number).fragment(),
        ActivityRef::Run(_, Role::Story(Story::Solution) | Role::Live) | ActivityRef::Connecting => {
            return None;
        }
    };
    Some(Item::of_address(&address))
}
