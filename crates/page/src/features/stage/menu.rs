//! The menu that a press on a server, link, message or client opens.

use crate::base::selection::Selection;
use crate::facts::{Connection, find_refusal, is_slow_link};
use crate::features::commands::action::Command;
use crate::features::stage::action_list::{self, ListedAction, Symbol};
use crate::features::stage::network::{self, Choice};
use crate::features::stage::set_button::NextSetCommand;
use crate::model::action::Action;
use crate::model::page::{Page, RunPage};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::network::Flight;
use crate::sim::packet::Packet;
use crate::sim::statement::{ClientId, Ends, Party, Statement};
use crate::story::describe_outsider;
use crate::story::tallies::Tallies;
use crate::words;
use crate::words::language::current::has_paper_words;
use crate::words::language::{Phrase, phrase};

/// The actions of what was pressed.
#[derive(Clone, Debug, PartialEq)]
pub struct Menu {
    pub subject: Selection,
    pub title: String,
    /// Its state in a few words.
    pub state: String,
    pub items: Vec<MenuItem>,
}

/// One button of a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct MenuItem {
    pub symbol: Symbol,
    pub label: String,
    pub action: Action,
    /// Whether the button is shown at once, rather than only after a press on *More*.
    pub is_main: bool,
}

/// Returns the open menu, if there is one.
pub fn open(page: &RunPage) -> Option<Menu> {
    let subject = page.run.selection.filter(|_| page.has_menu())?;
    let mut menu = match subject {
        Selection::Client(id) => of_client(page, id)?,
        _ => of_part(&page.run.timeline.frame().cluster, subject)?,
    };
    let policy = page.policy();
    menu.items.retain(|item| policy.allows(&item.action));
    if let Selection::Server(_) = subject {
        add_page_actions(&mut menu.items, page);
    }
    Some(menu)
}

/// Returns the menu of a server, link or message, with only those actions that are statements.
pub fn of_part(cluster: &Cluster, subject: Selection) -> Option<Menu> {
    match subject {
        Selection::Server(id) => of_server(cluster, id),
        Selection::Link(Ends { from, to, .. }) => Some(of_link(cluster, from.min(to), from.max(to))),
        Selection::Message(id) => cluster.network.in_flight.get(&id).map(of_message),
        Selection::Client(_) | Selection::Entry(..) | Selection::Event(_) => None,
    }
}

/// Says what a message refuses, and why. Returns `None` if it is no refusal, or if a lesson's question is open.
pub fn explain_refusal(page: &RunPage, packet: &Packet) -> Option<String> {
    let refusal = find_refusal(page.run.timeline.player().events(), packet).filter(|_| !page.is_asking())?;
    Some(words::explain_refusal(refusal).in_selected_words().to_string())
}

/// Says why the votes that are drawn on a link were refused. Returns `None` if it has none, or if a lesson's question is open.
pub fn explain_refused_votes(page: &RunPage, Ends { from, to, .. }: Ends) -> Option<String> {
    let tallies = Tallies::of(&page.run.timeline.frame().cluster, page.run.timeline.player().events());
    let mut sentences = Vec::new();
    for ballot in tallies.ballots.iter().filter(|it| it.denial.is_some() && !page.is_asking()) {
        if [ballot.voter, ballot.candidate].iter().all(|id| [from, to].contains(&(*id).into())) {
            sentences.push(phrase!("menu.refusal", s = ballot.voter, answer = ballot.describe()));
        }
    }
    (!sentences.is_empty()).then(|| words::join_sentences(sentences))
}

fn items(actions: Vec<ListedAction>) -> Vec<MenuItem> {
    let item = |ListedAction { symbol, label, statements, is_main, .. }| {
        let lines = statements.iter().map(|statement| format!("{statement}\n")).collect();
        MenuItem { symbol, label, action: Action::Command(Command::Offered(lines)), is_main }
    };
    actions.into_iter().filter(|action| action.is_enabled).map(item).collect()
}

fn add_page_actions(items: &mut Vec<MenuItem>, page: &Page) {
    if let Choice { label, msg: Some(action), .. } = network::edit_logs(page) {
        items.push(MenuItem { symbol: Symbol::Log, label, action, is_main: false });
    }
}

fn of_server(cluster: &Cluster, id: ServerId) -> Option<Menu> {
    let machine = cluster.machines.get(&id)?;
    let items = items(action_list::of_server(cluster, id));
    let state = match machine.host.as_ref().map(|host| &host.server) {
        _ if !words::is_member(cluster, id) => describe_outsider(cluster, id),
        None => phrase!("menu.has_crashed"),
        Some(_) if machine.paused => phrase!("menu.is_paused"),
        Some(server) if server.is_leader() => phrase!("menu.leads"),
        Some(server) => {
            server.leader().map_or(phrase!("menu.no_leader"), |it| phrase!("menu.follows", s = it))
        }
    };
    Some(Menu { subject: Selection::Server(id), title: id.to_string(), state: state.to_string(), items })
}

fn of_link(cluster: &Cluster, low: Party, high: Party) -> Menu {
    let ends = Ends { from: low, to: high, both: true };
    Menu {
        subject: Selection::Link(ends),
        title: phrase!("menu.link", one = low, other = high).to_string(),
        state: describe_link(cluster, ends).to_string(),
        items: items(action_list::of_link(cluster, ends)),
    }
}

fn describe_link(cluster: &Cluster, Ends { from, to, .. }: Ends) -> Phrase {
    match Connection::between(cluster, from, to) {
        Connection::Cut => phrase!("menu.is_cut"),
        Connection::OnlyReceives => phrase!("menu.is_cut.one_way", from = from, to = to),
        Connection::OnlySends => phrase!("menu.is_cut.one_way", from = to, to = from),
        Connection::Open if is_slow_link(cluster, from, to) => phrase!("menu.is_slow"),
        Connection::Open => phrase!("menu.works"),
    }
}

fn of_message(flight: &Flight) -> Menu {
    let packet = &flight.packet;
    Menu {
        subject: Selection::Message(packet.id),
        title: format!("{} → {}", packet.from, packet.to),
        state: if has_paper_words() { packet.kind().into() } else { String::new() },
        items: items(action_list::of_message(flight)),
    }
}

fn of_client(page: &RunPage, id: ClientId) -> Option<Menu> {
    let item = |symbol, label: String, statement: Statement| MenuItem {
        symbol,
        label,
        action: Action::Command(Command::Offered(statement.to_string())),
        is_main: true,
    };
    let write = NextSetCommand::of(page).statement();
    let mut items = vec![item(Symbol::Log, write.to_string(), write)];
    if page.run.timeline.frame().cluster.clients.get(&id)?.open.is_some() {
        items.push(item(Symbol::Slow, phrase!("bar.ask_next").to_string(), Statement::Timeout(id.into())));
    }
    Some(Menu { subject: Selection::Client(id), title: id.to_string(), state: String::new(), items })
}
