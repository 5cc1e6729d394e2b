//! The partition editor. Pressing a server moves it to the next group; a button then applies the partition.

use yew::prelude::*;

use crate::raft::ServerId;
use crate::ui::state::msg::Msg;
use crate::ui::view::ring::groups::Groups;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ids: Vec<ServerId>,
    pub send: Callback<Msg>,
}

#[component]
pub fn PartitionEditor(props: &Props) -> Html {
    let groups = {
        let ids = props.ids.clone();
        use_state(move || Groups::new(&ids))
    };
    let server = |id: &ServerId| {
        let (groups, id) = (groups.clone(), *id);
        let letter = groups.letter(id);
        let press = Callback::from(move |_: MouseEvent| {
            let mut next = (*groups).clone();
            next.cycle(id);
            groups.set(next);
        });
        html! { <button key={id.to_string()} class="btn" aria-label={format!("{id} {letter}, move to the next group")} onclick={press}>{ id.to_string() }{ " " }<b>{ letter }</b></button> }
    };
    let statement = groups.statement();
    let is_valid = statement.is_some();
    let apply = props.send.filter_reform(move |_: MouseEvent| statement.clone().map(Msg::Say));
    let apply = Callback::from(move |event: MouseEvent| {
        apply.emit(event);
    });
    html! {
        <div class="parting-editor">
            { for props.ids.iter().map(server) }
            <button class="btn primary" disabled={!is_valid} onclick={apply}>{ "Partition" }</button>
        </div>
    }
}
