//! The line under the picture that names the options which a step assumes.

use yew::prelude::*;

use crate::raft::Micros;
use crate::raft::options::{BackUp, Changes};
use crate::sim::settings::Setting;
use crate::ui::state::activities::lesson::options;
use crate::ui::state::model::Model;
use crate::words::language::phrase;

const MAX_OPTIONS_IN_A_LINE: usize = 2;

/// Draws the line, and returns it with the class that makes room for it; `None` if there is nothing to name.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn view(model: &Model) -> Option<(Html, &'static str)> {
    // The lessons name the other options as they are typed.
    let name = |option: Setting| match option {
        Setting::Noop(true) => Html::from(phrase!("lesson.options.noop").text()),
        Setting::Noop(false) => Html::from(phrase!("lesson.options.no_noop").text()),
        Setting::BackUp(BackUp::Entry) => Html::from(phrase!("lesson.options.by_entry").text()),
        Setting::BackUp(BackUp::Term) => Html::from(phrase!("lesson.options.by_term").text()),
        Setting::Changes(Changes::Book) => Html::from(phrase!("lesson.options.no_guards").text()),
        Setting::MaxInflight(n) => Html::from(phrase!("lesson.options.in_flight", n = n).to_string()),
        Setting::SessionTimeout(Micros(0)) => Html::from(phrase!("lesson.options.sessions_stay").text()),
        other => html! { <code>{ other.to_string() }</code> },
    };
    let options = options::list(&model.learning, &model.frame.cluster);
    let is_loaded = model.learning.step().is_some() || model.learning.sheet.is_some();
    (is_loaded && !options.is_empty()).then(|| {
        let class = if options.len() > MAX_OPTIONS_IN_A_LINE { "has-options has-many-options" } else { "has-options" };
        let names = options.into_iter().map(name);
        let line = html! { <p class="assumed"><span>{ phrase!("lesson.options").text() }</span>{ for names.map(|it| html! { <b>{ it }</b> }) }</p> };
        (line, class)
    })
}
