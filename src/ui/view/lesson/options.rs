//! The line under the picture that names the options which a step assumes.

use yew::prelude::*;

use crate::sim::settings::Setting;
use crate::ui::state::activities::lesson::options;
use crate::ui::state::model::Model;
use crate::words::language::phrase;

/// Draws the line; `None` if there is nothing to name.
#[inline(never)] // Keeps it out of the code that a first visit loads.
pub(crate) fn view(model: &Model) -> Option<Html> {
    // The lessons name the other options as they are typed.
    let name = |option: Setting| match option {
        Setting::Noop(true) => Html::from(phrase!("lesson.options.noop").text()),
        Setting::Noop(false) => Html::from(phrase!("lesson.options.no_noop").text()),
        other => html! { <code>{ other.to_string() }</code> },
    };
    let options = options::list(&model.learning, &model.frame.cluster);
    (!options.is_empty()).then(|| {
        let names = options.into_iter().map(name);
        html! { <p class="assumed"><span>{ phrase!("lesson.options").text() }</span>{ for names.map(|it| html! { <b>{ it }</b> }) }</p> }
    })
}
