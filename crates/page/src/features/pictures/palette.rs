//! The colours of exported pictures. A test keeps them equal to `styles/tokens.css`.

/// The colours of a theme.
#[derive(Debug, PartialEq, Eq)]
pub struct Palette {
    /// The page's background.
    pub surface: &'static str,
    /// The background of cards.
    pub raised: &'static str,
    /// The band behind the saved entries.
    pub fold: &'static str,
    /// Text and outlines.
    pub ink: &'static str,
    /// Secondary text.
    pub ink_2: &'static str,
    /// Labels.
    pub ink_3: &'static str,
    /// Borders.
    pub edge: &'static str,
    /// Hairlines.
    pub rule: &'static str,
}

/// The light theme.
pub(crate) const LIGHT: Palette = Palette {
    surface: "#fbfaf7",
    raised: "#ffffff",
    fold: "#efede7",
    ink: "#15181d",
    ink_2: "#4a505a",
    ink_3: "#636a75",
    edge: "#82878f",
    rule: "#dcd9d2",
};

/// The light theme on white, for printing.
pub const PAPER: Palette = Palette { surface: "#ffffff", ..LIGHT };

/// The dark theme.
pub(crate) const DARK: Palette = Palette {
    surface: "#0f1215",
    raised: "#171b20",
    fold: "#262c34",
    ink: "#eef0f2",
    ink_2: "#b4bac3",
    ink_3: "#8b929d",
    edge: "#6a717c",
    rule: "#2a2f36",
};

impl Palette {
    /// Returns the colour of a broken guarantee.
    pub fn alarm(&self) -> &'static str {
        if *self == DARK { "#ff6b6b" } else { "#b3001b" }
    }
}

/// Returns the light or the dark theme.
pub fn for_theme(dark: bool) -> &'static Palette {
    if dark { &DARK } else { &LIGHT }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Term;
    use crate::story::colours::term_colours;

    const TOKENS: &str = include_str!("../../../../../styles/tokens.css");

    #[test]
    fn the_colours_are_those_of_the_stylesheet() {
        let check = |line: String| assert!(TOKENS.contains(&line), "{line}");
        for (n, (hue, on)) in (0..10).map(|n| (n, term_colours(Term(10 + n)))) {
            check(format!("--term-{n}: {hue}; --term-{n}-on: {on};"));
        }
        let pairs = [
            ("surface", LIGHT.surface, DARK.surface),
            ("raised", LIGHT.raised, DARK.raised),
            ("band", LIGHT.fold, DARK.fold),
            ("ink", LIGHT.ink, DARK.ink),
            ("ink-2", LIGHT.ink_2, DARK.ink_2),
            ("ink-3", LIGHT.ink_3, DARK.ink_3),
            ("edge", LIGHT.edge, DARK.edge),
            ("rule", LIGHT.rule, DARK.rule),
            ("alarm", LIGHT.alarm(), DARK.alarm()),
        ];
        for (name, light, dark) in pairs {
            check(format!("--{name}: var(--light, {light}) var(--dark, {dark});"));
        }
    }
}
