//! Tests that a reply is dropped once its ticket is no longer valid.

use super::tab::Tab;
use crate::features::real_servers::state::{Connection, LiveReport};
use crate::features::rules::state::SearchAction;
use crate::features::runs::state::RunsAction;
use crate::model::action::Action;
use crate::model::msg::Msg;
use crate::model::reply::{Reply, Ticket};
use crate::raft::rules::Rule;

fn take_ticket(tab: &mut Tab) -> Ticket {
    tab.requests.pop().expect("the page has asked for something").0
}

#[test]
fn a_picked_file_opens_only_where_it_was_picked() {
    let mut stayed = Tab::open("");
    stayed.send(RunsAction::Import);
    let file = Reply::File { name: "three.raft".into(), text: Ok("cluster 3\nrun 1s\n".into()) };
    let reply = Msg::Reply(take_ticket(&mut stayed), file);
    let mut moved = stayed.clone();
    moved.click_link("#challenge=elect-s3");
    let place = moved.place();
    moved.send(reply.clone());
    assert_eq!(moved.place(), place);
    stayed.send(reply);
    assert_eq!(stayed.model.run().name, "three");
}

#[test]
fn the_failure_of_an_earlier_search_leaves_the_next_one_running() {
    let mut tab = Tab::open("");
    let tickets = [(); 2].map(|()| {
        tab.send(SearchAction::Begin(Rule::MajorityElects));
        take_ticket(&mut tab)
    });
    for (ticket, goes_on) in tickets.into_iter().zip([true, false]) {
        tab.send(Msg::Reply(ticket, Reply::Search(None)));
        assert_eq!(tab.model.services.search.is_running(), goes_on);
    }
}

#[test]
fn a_replaced_connection_reports_nothing() {
    let mut tab = Tab::open("#live");
    let first = take_ticket(&mut tab);
    tab.send(Msg::Reply(first, Reply::Live(LiveReport::Disconnected { is_busy: true })));
    assert_ne!(take_ticket(&mut tab), first);
    tab.send(Msg::Reply(first, Reply::Live(LiveReport::Disconnected { is_busy: false })));
    assert!(tab.requests.is_empty());
    assert!(matches!(tab.model.services.live.unwrap().connection(), Connection::Waiting(_)));
}

#[test]
fn a_picked_file_waits_behind_a_button_once_the_visitor_has_acted() {
    let mut tab = Tab::open("");
    tab.send(RunsAction::Import);
    let ticket = take_ticket(&mut tab);
    tab.send(Action::Escape);
    let place = tab.place();
    tab.send(Msg::Reply(ticket, Reply::File { name: "three.raft".into(), text: Ok("cluster 3\n".into()) }));
    assert_eq!(tab.place(), place);
    let (_, open) = tab.model.place.screen.notice.clone().unwrap().offer.unwrap();
    tab.send(open);
    assert_eq!(tab.model.run().name, "three");
}
