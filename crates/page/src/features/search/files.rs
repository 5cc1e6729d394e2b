//! Palette items for exports, pictures and share links.

use crate::export::Form;
use crate::features::pictures::VIEWS;
use crate::features::pictures::state::Format;
use crate::features::runs::state::RunsAction;
use crate::features::search::state::Item;
use crate::features::share::state::{LinkOption, ShareAction};
use crate::model::action::{Action, DownloadAction, PageAction};
use crate::words::language::phrase;

/// Returns the items that are not already in the table of actions.
pub fn all() -> Vec<Item> {
    let exports = [
        (Form::JsonLines, phrase!("palette.export.events").text()),
        (Form::ShiViz, phrase!("palette.export.shiviz").text()),
        (Form::Tla, phrase!("palette.export.tla").text()),
    ];
    let exports = exports.map(|(form, name)| {
        Item::new(
            phrase!("message.group_files").text(),
            name,
            form.file(),
            Action::Runs(RunsAction::ExportTrace(form)),
        )
    });
    let formats = [(Format::Svg, "SVG"), (Format::Png, "PNG")];
    let pictures = VIEWS.iter().flat_map(|(view, name)| {
        formats.map(|(format, word)| {
            let name = phrase!("palette.picture", format = word, name = name.text()).to_string();
            Item::new(
                phrase!("message.group_files").text(),
                name,
                "",
                Action::Download(DownloadAction::Picture(*view, format)),
            )
        })
    });
    let stories = [
        Item::new(
            phrase!("message.group_files").text(),
            phrase!("palette.film").text(),
            phrase!("palette.film.hint").text(),
            Action::Share(ShareAction::Show),
        ),
        Item::new(
            phrase!("message.group_files").text(),
            phrase!("palette.handout").text(),
            "PDF",
            Action::Share(ShareAction::Show),
        ),
    ];
    let one_file = Item::new(
        phrase!("message.group_files").text(),
        phrase!("one_file.save").text(),
        phrase!("one_file.hint").text(),
        Action::Page(PageAction::SaveOneFile),
    );
    exports.into_iter().chain(pictures).chain(stories).chain([one_file]).chain(share_link_items()).collect()
}

/// Returns the variants of the share link. The default link is in the table of actions.
fn share_link_items() -> [Item; 4] {
    let ways = [
        (LinkOption::Here, phrase!("palette.share.end").text()),
        (LinkOption::Play, phrase!("palette.share.play").text()),
        (LinkOption::Present, phrase!("palette.share.present").text()),
        (LinkOption::Bare, phrase!("palette.share.bare").text()),
    ];
    let share = |(choice, how): (LinkOption, &str)| {
        Item::new(
            phrase!("message.group_files").text(),
            phrase!("palette.share", how = how).to_string(),
            "",
            Action::Share(ShareAction::ShowWith(choice)),
        )
    };
    ways.map(share)
}
