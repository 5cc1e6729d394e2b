//! The `<link data-trunk …>` elements of `index.html`, which name what belongs to the page.

/// A `<link data-trunk …>` element.
pub struct Link<'a> {
    /// The element as written, from `<` to `>`.
    pub element: &'a str,
    attributes: Vec<(&'a str, &'a str)>,
}

impl<'a> Link<'a> {
    /// Returns the value of an attribute.
    pub fn attribute(&self, name: &str) -> Result<&'a str, String> {
        let found = self.attributes.iter().find(|(known, _)| *known == name);
        found.map(|(_, value)| *value).ok_or_else(|| format!("index.html: no `{name}` in {}", self.element))
    }

    pub fn has(&self, name: &str) -> bool {
        self.attributes.iter().any(|(known, _)| *known == name)
    }
}

/// Returns all such elements, in document order.
pub fn links(html: &str) -> Vec<Link<'_>> {
    let starts = html.match_indices("<link data-trunk ").map(|(start, _)| &html[start..]);
    let elements = starts.filter_map(|rest| rest.find('>').map(|end| &rest[..=end]));
    elements.map(|element| Link { element, attributes: attributes(element) }).collect()
}

/// Returns the attributes of an element: `name` or `name="value"`.
fn attributes(element: &str) -> Vec<(&str, &str)> {
    let mut found = Vec::new();
    let mut rest = element.trim_start_matches("<link").trim_end_matches(['/', '>']).trim();
    while !rest.is_empty() {
        let end = rest.find(|letter: char| letter == '=' || letter.is_whitespace()).unwrap_or(rest.len());
        let (name, after) = rest.split_at(end);
        let (value, after) = match after.strip_prefix("=\"") {
            Some(quoted) => quoted.split_once('"').unwrap_or((quoted, "")),
            None => ("", after),
        };
        found.push((name, value));
        rest = after.trim_start();
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn attributes_are_read_over_several_lines() {
        let html = "<link rel=\"a\">\n<link data-trunk rel=\"rust\" data-no\n  data-with=\"b c=d\">\n<p>";
        let [link] = &links(html)[..] else { panic!("one link is meant for us") };
        assert_eq!(link.attribute("rel").unwrap(), "rust");
        assert_eq!(link.attribute("data-with").unwrap(), "b c=d");
        assert!(link.has("data-no") && !link.has("b"));
        assert!(link.attribute("href").unwrap_err().contains("no `href` in <link data-trunk"));
    }
}
