//! All servers side by side, with what each believes. *Inside* shows this table while nothing is selected.

use yew::prelude::*;

use super::memory::name_vote;
use crate::facts::{has_left, log_of};
use crate::raft::ServerId;
use crate::sim::cluster::Cluster;
use crate::sim::machine::Machine;
use crate::story::log::name_members;
use crate::story::outsider_label;
use crate::ui::state::features::inside::state::InsideAction;
use crate::ui::state::model::msg::Msg;
use crate::ui::view::button::send_on_click;
use crate::words;
use crate::words::language::phrase;

/// Stands for a value that a crashed server has lost, and for each value while a question is open.
const LOST: &str = "–";
const HIDDEN: &str = "?";

#[derive(Debug, PartialEq)]
struct Row {
    id: ServerId,
    role: String,
    /// Each value, and whether it differs from the leader's.
    cells: Vec<(String, bool)>,
}

/// Returns a server's term, vote, last index, commitIndex, lastApplied and voters. A crashed server has only its disk.
fn read_values(machine: &Machine) -> [String; 6] {
    let (disk, log) = (&machine.disk.durable, log_of(machine));
    let server = machine.host.as_ref().map(|host| &host.server);
    let (_, members) = log.configuration_at(log.last_index());
    [
        server.map_or(disk.current_term, |it| it.current_term).to_string(),
        name_vote(server.map_or(disk.voted_for, |it| it.voted_for)),
        log.last_index().to_string(),
        server.map_or(LOST.into(), |it| it.commit_index.to_string()),
        machine.host.as_ref().map_or(LOST.into(), |host| host.store.applied().to_string()),
        if members.voters.is_empty() { LOST.into() } else { name_members(members) },
    ]
}

/// Returns a row for each server but those that are removed and off.
fn list_rows(cluster: &Cluster, is_quiz: bool) -> Vec<Row> {
    let leader = cluster.leader().map(|id| read_values(&cluster.machines[&id]));
    let mut rows = Vec::new();
    for (&id, machine) in cluster.machines.iter().filter(|(id, _)| !has_left(cluster, **id)) {
        let mut row =
            Row { id, role: words::name_state(words::role(machine)).to_string(), cells: Vec::new() };
        // A removed server may not know that, and goes on in its role.
        if words::role_in(cluster, id) != words::role(machine) {
            row.role += &format!(" ({})", outsider_label(cluster, id));
        }
        for (nth, value) in read_values(machine).into_iter().enumerate() {
            let differs = leader.as_ref().is_some_and(|leader| leader[nth] != value);
            row.cells.push(if is_quiz { (HIDDEN.into(), false) } else { (value, differs) });
        }
        if is_quiz {
            row.role = HIDDEN.into();
        }
        rows.push(row);
    }
    rows
}

pub(super) fn view(cluster: &Cluster, is_quiz: bool, send: &Callback<Msg>) -> Html {
    let headings = [
        (phrase!("inside.all.role"), ""),
        (phrase!("inside.term"), ""),
        (phrase!("inside.vote"), ""),
        (phrase!("inside.all.last"), ""),
        (phrase!("inside.commit"), "commitIndex"),
        (phrase!("inside.all.applied"), "lastApplied"),
        (phrase!("inside.all.voters"), ""),
    ];
    let headings = headings.map(|(words, name)| {
        html! { <th scope="col">{ words.text() } if !name.is_empty() && name != words.text() { <small>{ name }</small> }</th> }
    });
    let draw_cell = |(value, differs): (String, bool)| html! { <td>if differs { <mark>{ value }</mark> } else { { value } }</td> };
    let draw_row = |Row { id, role, cells }: Row| {
        html! {
            // The button makes the row reachable by keyboard. Its click bubbles up to the row.
            <tr key={id.0} onclick={send_on_click(InsideAction::Show(Some(id)).into(), send)}>
                <th scope="row"><button class="link-button">{ id.to_string() }</button></th>
                <td>{ role }</td>
                { for cells.into_iter().map(draw_cell) }
            </tr>
        }
    };
    let hint = match is_quiz {
        true => phrase!("inside.all.hidden"),
        false => phrase!("inside.all.hint"),
    };
    html! {
        <div class="all-servers">
            <div role="region" tabindex="0" aria-label={phrase!("inside.all").text()}>
                <table data-quiet="">
                    <thead><tr><td></td>{ for headings }</tr></thead>
                    <tbody>{ for list_rows(cluster, is_quiz).into_iter().map(draw_row) }</tbody>
                </table>
            </div>
            <p>{ hint.text() }</p>
        </div>
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixture::cluster;

    const DIVIDED: &str = "set timers=off fsync=0ms changes=book\ntimeout S1\nsettle\nbeat S1\nsettle\npartition S1 | S2 S3\n\
        remove S3 @S1\ntimeout S2\nsettle\nkill S3";

    /// Prints the rows, with a star at each marked value.
    fn print(rows: &[Row]) -> Vec<String> {
        let print_cell =
            |(value, differs): &(String, bool)| format!(" {value}{}", if *differs { "*" } else { "" });
        rows.iter()
            .map(|row| {
                format!("{} {}{}", row.id, row.role, String::from_iter(row.cells.iter().map(print_cell)))
            })
            .collect()
    }

    #[test]
    fn each_server_shows_its_own_beliefs_and_what_differs_from_the_leader_is_marked() {
        let expected =
            ["S1 leader 1* S1* 2 1* 1* S1,2*", "S2 leader 2 S2 2 2 2 S1–3", "S3 crashed 2 S2 2 –* –* S1–3"];
        assert_eq!(print(&list_rows(&cluster(DIVIDED), false)), expected);
    }

    #[test]
    fn an_open_question_hides_every_value_and_every_mark() {
        let rows = print(&list_rows(&cluster(DIVIDED), true));
        assert_eq!(rows, ["S1", "S2", "S3"].map(|name| format!("{name} ? ? ? ? ? ? ?")));
    }
}
