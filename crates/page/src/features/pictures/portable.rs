//! Rewrites a browser's computed styles in the forms that LibreOffice, Inkscape and librsvg understand too.

/// Returns a computed colour as `#rrggbb` and its opacity; `None` for any other paint, such as a pattern.
///
/// A browser writes a mixed colour as `color(srgb 0.5 0.5 1)`, which the other programs paint black.
pub fn split_colour(paint: &str) -> Option<(String, f64)> {
    let (scale, channels) = match paint.split_once('(')? {
        ("rgb" | "rgba", channels) => (1.0, channels),
        ("color", rest) => (255.0, rest.strip_prefix("srgb ")?),
        _ => return None,
    };
    let numbers = parse_numbers(channels);
    let [red, green, blue] = numbers.first_chunk::<3>()?.map(|channel| (channel * scale).round() as u8);
    Some((format!("#{red:02x}{green:02x}{blue:02x}"), numbers.get(3).copied().unwrap_or(1.0)))
}

/// Rounds a font weight to hundreds. The other programs draw a weight such as 640 as regular text.
pub fn round_weight(weight: u32) -> u32 {
    ((weight + 50) / 100 * 100).clamp(100, 900)
}

/// Returns a dash pattern in real lengths that needs no offset. `unit` is the real length of one unit of the path's `pathLength`,
/// which the other programs ignore. Returns `None` if the line isn't dashed.
pub fn scale_dashes(pattern: &str, offset: f64, unit: f64) -> Option<String> {
    let numbers = parse_numbers(pattern);
    let (dash, gap) = (*numbers.first()?, *numbers.last()?);
    let skipped = offset.rem_euclid(dash + gap);
    let lengths = if skipped == 0.0 {
        numbers
    } else if skipped < dash {
        vec![dash - skipped, gap, skipped, 0.0]
    } else {
        vec![0.0, dash + gap - skipped, dash, skipped - dash]
    };
    Some(lengths.iter().map(|length| format!("{:.2}", length * unit)).collect::<Vec<_>>().join(" "))
}

fn parse_numbers(text: &str) -> Vec<f64> {
    text.split([' ', ',', '/', ')']).filter_map(|word| word.parse().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Term;
    use crate::story::colours::term_colours;

    #[test]
    fn colours_become_hexadecimal_with_a_separate_opacity() {
        let blue = term_colours(Term(1)).0;
        assert_eq!(split_colour("color(srgb 0 0.447 0.698)"), Some((blue.into(), 1.0)));
        assert_eq!(split_colour("color(srgb 0 0.447 0.698 / 0.14)"), Some((blue.into(), 0.14)));
        assert_eq!(split_colour("rgba(0, 114, 178, 0)"), Some((blue.into(), 0.0)));
        assert_eq!([split_colour("none"), split_colour("url(#hatch)")], [None, None]);
    }

    #[test]
    fn a_timers_arc_keeps_its_place_without_an_offset() {
        assert_eq!(scale_dashes("1, 1", 0.75, 200.0).unwrap(), "50.00 200.00 150.00 0.00");
        assert_eq!(scale_dashes("1, 1", -0.25, 200.0).unwrap(), "0.00 50.00 200.00 150.00");
        assert_eq!(scale_dashes("1.1, 0.9", 0.0, 10.0).unwrap(), "11.00 9.00");
        assert_eq!(scale_dashes("none", 0.0, 10.0), None);
    }
}
