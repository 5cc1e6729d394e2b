//! Gives the requests of the article that embeds the page to their handlers.

use crate::features::article;
use crate::features::article::state::ArticleMsg;
use crate::model::msg::Effect;
use crate::model::screen::Theme;
use crate::shell::model::Model;

pub fn update(model: &mut Model, request: ArticleMsg) {
    match request {
        ArticleMsg::Run(id, lines) => {
            let outcome = lines.lines().try_for_each(|line| {
                let outcome = model.try_with_run(|run, role, cx| article::run_line(run, role, cx, line));
                outcome.unwrap_or_else(|| Err(article::NO_RUN.into()))
            });
            article::report_done(&mut model.surface.article, id, outcome.err());
        }
        ArticleMsg::Play | ArticleMsg::Pause => {
            model.with_run(|run, _, _| article::set_playing(&mut run.timeline, request == ArticleMsg::Play))
        }
        ArticleMsg::Theme(name) => {
            model.visitor.preferences.theme = Theme::named(&name);
            model.effects.push(Effect::Paint);
        }
    }
}
