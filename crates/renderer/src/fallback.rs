//! The course's glossary and misconceptions, as a fallback for folders that have none. An author can then link to
//! existing entries. The page loads the same two files from `lessons/`.

use crate::lesson::course::Files;

/// The name and text of each file.
pub(crate) const LISTS: [(&str, &str); 2] = [
    ("glossary.md", include_str!("../../../lessons/glossary.md")),
    ("misconceptions.md", include_str!("../../../lessons/misconceptions.md")),
];

/// The texts of the page *Figure 2*, which every site has.
const FIGURE_2: (&str, &str) = ("figure-2.md", include_str!("../../../lessons/figure-2.md"));

/// Returns both files, and the texts of *Figure 2*.
pub fn lists() -> Files {
    LISTS.into_iter().chain([FIGURE_2]).map(|(path, text)| (path.into(), text.into())).collect()
}
