//! Palette items for exports, pictures and share links.

use crate::export::Form;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::palette::items::Item;
use crate::ui::state::model::runs::RunsMsg;
use crate::ui::state::model::sharing::{LinkOption, ShareMsg};
use crate::ui::state::tools::picture::{Format, VIEWS};

/// Returns the items that are not already in the table of actions.
pub fn all() -> Vec<Item> {
    let exports = [
        (Form::JsonLines, "Export the events as JSON lines"),
        (Form::ShiViz, "Export a log for ShiViz"),
        (Form::Tla, "Export a trace for TLA+"),
    ];
    let exports =
        exports.map(|(form, name)| Item::new("Files", name, form.file(), Msg::Runs(RunsMsg::Tell(form))));
    let formats = [(Format::Svg, "SVG"), (Format::Png, "PNG")];
    let pictures = VIEWS.iter().flat_map(|(view, name)| {
        formats.map(|(format, word)| {
            Item::new("Files", format!("Save as {word}: {name}"), "", Msg::SavePicture(*view, format))
        })
    });
    let stories = [
        Item::new(
            "Files",
            "Save the story as an animated GIF",
            "video, animation, slides",
            Msg::Share(ShareMsg::Show),
        ),
        Item::new("Files", "Print a handout of the story", "PDF", Msg::Share(ShareMsg::Show)),
    ];
    exports.into_iter().chain(pictures).chain(stories).chain(share_link_items()).collect()
}

/// Returns the variants of the share link. The default link is in the table of actions.
fn share_link_items() -> [Item; 4] {
    let ways = [
        (LinkOption::Here, "at its end"),
        (LinkOption::Play, "playing"),
        (LinkOption::Present, "presenting"),
        (LinkOption::Bare, "without the console"),
    ];
    let share = |(choice, how): (LinkOption, &str)| {
        Item::new("Files", format!("Share this run, {how}"), "", Msg::Share(ShareMsg::ShowWith(choice)))
    };
    ways.map(share)
}
