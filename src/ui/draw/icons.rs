//! The interface's icons. They are SVG, because a font may lack these symbols or show them as emoji.

use yew::prelude::*;

fn icon(class: &'static str, path: &'static str) -> Html {
    html! {
        <svg class={classes!("icon", class)} viewBox="0 0 12 12" aria-hidden="true"><path d={path} /></svg>
    }
}

pub fn play() -> Html {
    icon("", "M2 1L11 6L2 11Z")
}

pub fn pause() -> Html {
    icon("", "M2 1H5V11H2ZM7 1H10V11H7Z")
}

/// The icon for stepping forward by one event.
pub fn next() -> Html {
    icon("", "M1 1L8 6L1 11ZM8.5 1H11V11H8.5Z")
}

/// The icon for stepping back by one event.
pub fn previous() -> Html {
    icon("", "M11 1L4 6L11 11ZM1 1H3.5V11H1Z")
}

/// The icon for the next turning point.
pub fn next_turning_point() -> Html {
    icon("", "M1 1L6 6L1 11ZM6 1L11 6L6 11Z")
}

/// The icon for the previous turning point.
pub fn previous_turning_point() -> Html {
    icon("", "M11 1L6 6L11 11ZM6 1L1 6L6 11Z")
}

pub fn close() -> Html {
    icon("line", "M2 2L10 10M10 2L2 10")
}

/// The icon for a working link.
pub fn arrow() -> Html {
    icon("line", "M0.5 6H11M7 2L11 6L7 10")
}

/// The icon for a cut link.
pub fn cut() -> Html {
    icon("line bold", "M3.5 0.5V11.5M8.5 0.5V11.5")
}

/// A larger icon of thin lines, as an SVG path in a square of 24.
#[derive(Clone, Copy)]
pub struct OutlineIcon(&'static str);

impl OutlineIcon {
    pub const PENCIL: OutlineIcon = OutlineIcon("M4 20l1-4.5L16.5 4l3.5 3.5L8.5 19zM14 6.5l3.5 3.5");
    pub const BOLT: OutlineIcon = OutlineIcon("M13 2.5L5 13.5h6l-1 8 8-11h-6z");
    pub const POWER: OutlineIcon = OutlineIcon("M12 3v9M7.5 6a8 8 0 1 0 9 0");
    pub const WALL: OutlineIcon = OutlineIcon(
        "M12 3v3.5M12 10.2v3.6M12 17.5V21M2 12a2.7 2.7 0 1 0 5.4 0a2.7 2.7 0 1 0-5.4 0M16.6 12a2.7 2.7 0 1 0 5.4 0a2.7 2.7 0 1 0-5.4 0",
    );
    pub const JOINED: OutlineIcon = OutlineIcon("M3 12h18M8 8v8M16 8v8");
    pub const WARNING: OutlineIcon = OutlineIcon("M12 3.5L22 20H2zM12 10v4M12 17v.1");
    pub const QUESTION: OutlineIcon =
        OutlineIcon("M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M9.5 10a2.5 2.5 0 1 1 2.5 2.5v1M12 17v.1");
    pub const CONSOLE: OutlineIcon = OutlineIcon("M3 4h18v16H3zM7 9l3 3-3 3M12.5 15H17");
    pub const HISTORY: OutlineIcon = OutlineIcon("M3 4h18v16H3zM3 13h18M6 16.5h7");
    pub const CHART: OutlineIcon = OutlineIcon("M3 4v16h18M7 16h1M11 16h1M13 7h5M19 15h1");
    pub const COPY: OutlineIcon = OutlineIcon("M9 9h11v11H9zM5 15H4V4h11v1");
    pub const INSPECTOR: OutlineIcon = OutlineIcon("M3 4h18v16H3zM14.5 4v16M17 8h1.5M17 11h1.5");
    pub const LEGEND: OutlineIcon = OutlineIcon("M3 5h4v4H3zM3 15h4v4H3zM11 7h10M11 17h10");
    pub const WATCH: OutlineIcon = OutlineIcon("M7 4l13 8-13 8z");
    pub const BOOK: OutlineIcon =
        OutlineIcon("M12 6C9 4 6 4 3 5v14c3-1 6-1 9 1 3-2 6-2 9-1V5c-3-1-6-1-9 1v14");
    pub const LOGS: OutlineIcon = OutlineIcon("M3 5h18v14H3zM3 12h18M9 5v14M15 5v14");
    pub const PAUSE: OutlineIcon = OutlineIcon("M9 5v14M15 5v14");
    pub const SCISSORS: OutlineIcon = OutlineIcon(
        "M3 6a3 3 0 1 0 6 0a3 3 0 1 0-6 0M3 18a3 3 0 1 0 6 0a3 3 0 1 0-6 0M8.5 8L21 19M8.5 16L21 5",
    );
    pub const ONE_WAY: OutlineIcon = OutlineIcon("M3 12h13M12 8l4 4-4 4M20 6v12");
    pub const CLOCK: OutlineIcon = OutlineIcon("M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M12 7v5l3.5 2");
    pub const CROWN: OutlineIcon = OutlineIcon("M4 18V8l4.5 4L12 6l3.5 6L20 8v10z");
    pub const MINUS: OutlineIcon = OutlineIcon("M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M8 12h8");
    pub const SLIDERS: OutlineIcon = OutlineIcon("M4 8h16M4 16h16M9 5v6M15 13v6");
    pub const PLUS: OutlineIcon = OutlineIcon("M12 5v14M5 12h14");
    pub const EQUAL: OutlineIcon = OutlineIcon("M3 12a9 9 0 1 0 18 0a9 9 0 1 0-18 0M8 10h8M8 14h8");
    pub(crate) const REWIND: OutlineIcon = OutlineIcon("M4 5v5h5M4.3 10a8 8 0 1 1 1.2 6.6M12 8v4.5l3 1.5");
    pub const CHEVRON: OutlineIcon = OutlineIcon("M6 15l6-6 6 6");
    pub const MENU: OutlineIcon = OutlineIcon("M4 7h16M4 12h16M4 17h16");
    pub const SEARCH: OutlineIcon =
        OutlineIcon("M4 10.5a6.5 6.5 0 1 0 13 0a6.5 6.5 0 1 0-13 0M15.5 15.5L21 21");

    /// Draws the icon.
    pub fn view(self) -> Html {
        html! { <svg class="outline" viewBox="0 0 24 24" aria-hidden="true"><path d={self.0} /></svg> }
    }
}
