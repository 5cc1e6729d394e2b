//! The bar for stepping through a script: its next line and the buttons that run it.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::state::console::script_runner::{ScriptMsg, ScriptRunner};
use crate::ui::state::find::search::with_separators;
use crate::ui::state::msg::Msg;
use crate::ui::view::console::sentence;

/// Renders the bar, or nothing if no script is open.
pub fn view(stepping: Option<&ScriptRunner>, send: &Callback<Msg>) -> Html {
    let Some(stepping) = stepping else { return html! {} };
    let lines = |lines: ScriptMsg| send.reform(move |_: MouseEvent| Msg::Lines(lines));
    let (lines_run, all) = (stepping.said, stepping.lines.len());
    let next = stepping.next();
    let (label, action) =
        if stepping.goes { ("Stop", ScriptMsg::Stop) } else { ("Run the rest", ScriptMsg::Rest) };
    let live = if stepping.goes { "off" } else { "polite" };
    html! {
        <div class="stepping" role="group" aria-label="Script">
            { for stepping.cases.iter().map(|(cases, index)| case_select(&cases.names, *index, send)) }
            <div class="next-line">
                <span class="fact">{ format!("Step {} of {}", with_separators(lines_run as u64), with_separators(all as u64)) }</span>
                <code aria-live={live}>{ next.map_or("End".into(), |(number, line)| format!("line {number}: {line}")) }</code>
            </div>
            if let Some((number, why)) = &stepping.failed {
                <span class="failed-line" role="status">{ format!("✕ line {number}: ") }{ sentence(why) }</span>
            }
            <button class="btn again" disabled={lines_run == 0} onclick={lines(ScriptMsg::Again)}>{ "Step from the start" }</button>
            <button class="btn primary" disabled={next.is_none() || stepping.goes} onclick={lines(ScriptMsg::Next)}>{ "Next line" }</button>
            <button class="btn" disabled={next.is_none()} onclick={lines(action)}>{ label }</button>
            <button class="btn plain" aria-label="Close the script" onclick={lines(ScriptMsg::Close)}>{ "×" }</button>
        </div>
    }
}

/// Renders the drop-down list that picks one of the file's runs.
fn case_select(names: &[String], index: usize, send: &Callback<Msg>) -> Html {
    let choose = send.reform(|event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Msg::Lines(ScriptMsg::Case(index.max(0) as usize))
    });
    let option = |(at, name): (usize, &String)| html! { <option key={at} selected={at == index}>{ format!("{} of {}: {name}", at + 1, names.len()) }</option> };
    html! { <select aria-label="Run of this file" onchange={choose}>{ for names.iter().enumerate().map(option) }</select> }
}
