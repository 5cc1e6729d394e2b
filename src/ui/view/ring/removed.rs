//! The row under the ring with the names of the removed servers that are off. A press on a name opens the server's menu.

use yew::prelude::*;

use crate::ui::base::selection::Selection;
use crate::ui::draw::glyph::server::ServerMark;
use crate::ui::view::ring::Props;
use crate::words::language::phrase;

/// Draws the row. Its buttons have the same attributes as those of the servers in the ring.
pub(super) fn view(servers: &[ServerMark], props: &Props) -> Html {
    let name = |mark: &ServerMark| {
        let (id, selection) = (mark.id, Selection::Server(mark.id));
        let is_pressed =
            props.picked.as_ref().map_or(props.selection == Some(selection), |it| it.contains(&id));
        let press = props.select.reform(move |_: MouseEvent| Some(selection));
        html! {
            <button key={id.0} class={classes!("hit", props.options.contains(&id).then_some("is-option"))} aria-label={mark.name.clone()} aria-pressed={is_pressed.to_string()} onclick={press}
                data-server={id.to_string()} data-role={mark.role_name()} data-state={mark.state_name()}
                data-term={mark.term.to_string()} data-member={mark.member.to_string()}>{ id.to_string() }</button>
        }
    };
    html! {
        <p class="removed-servers"><span>{ phrase!("ring.removed").text() }</span><>{ for servers.iter().map(name) }</></p>
    }
}
