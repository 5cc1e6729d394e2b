//! The bar for stepping through a script: its next line and the buttons that run it.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use crate::ui::state::console::script_runner::{ScriptMsg, ScriptRunner};
use crate::ui::state::find::search::with_separators;
use crate::ui::state::msg::Msg;
use crate::ui::view::console::sentence;
use crate::words::language::phrase;

/// Renders the bar, or nothing if no script is open.
pub fn view(stepping: Option<&ScriptRunner>, send: &Callback<Msg>) -> Html {
    let Some(stepping) = stepping else { return html! {} };
    let lines = |lines: ScriptMsg| send.reform(move |_: MouseEvent| Msg::Lines(lines));
    let (lines_run, all) = (stepping.said, stepping.lines.len());
    let next = stepping.next();
    let (label, action) = if stepping.goes {
        (phrase!("script.stop").text(), ScriptMsg::Stop)
    } else {
        (phrase!("script.rest").text(), ScriptMsg::Rest)
    };
    let live = if stepping.goes { "off" } else { "polite" };
    html! {
        <div class="stepping" role="group" aria-label={phrase!("script.title").text()}>
            { for stepping.cases.iter().map(|(cases, index)| case_select(&cases.names, *index, send)) }
            <div class="next-line">
                <span class="fact">{ phrase!("desk.step", n = with_separators(lines_run as u64), all = with_separators(all as u64)).to_string() }</span>
                <code aria-live={live}>{ next.map_or(phrase!("script.end").text().into(), |(number, line)| phrase!("script.line", n = number.to_string(), line = line.to_string()).to_string()) }</code>
            </div>
            if let Some((number, why)) = &stepping.failed {
                <span class="failed-line" role="status">{ "✕ " }{ phrase!("script.line", n = number.to_string(), line = "").to_string() }{ sentence(why) }</span>
            }
            <button class="btn again" disabled={lines_run == 0} onclick={lines(ScriptMsg::Again)}>{ phrase!("script.again").text() }</button>
            <button class="btn primary" disabled={next.is_none() || stepping.goes} onclick={lines(ScriptMsg::Next)}>{ phrase!("script.next").text() }</button>
            <button class="btn" disabled={next.is_none()} onclick={lines(action)}>{ label }</button>
            <button class="btn plain" aria-label={phrase!("script.close").text()} onclick={lines(ScriptMsg::Close)}>{ "×" }</button>
        </div>
    }
}

/// Renders the drop-down list that picks one of the file's runs.
fn case_select(names: &[String], index: usize, send: &Callback<Msg>) -> Html {
    let choose = send.reform(|event: Event| {
        let index = event.target_unchecked_into::<HtmlSelectElement>().selected_index();
        Msg::Lines(ScriptMsg::Case(index.max(0) as usize))
    });
    let option = |(at, name): (usize, &String)| html! { <option key={at} selected={at == index}>{ phrase!("script.case.name", n = at + 1, all = names.len(), name = name).to_string() }</option> };
    html! { <select aria-label={phrase!("script.case").text()} onchange={choose}>{ for names.iter().enumerate().map(option) }</select> }
}
