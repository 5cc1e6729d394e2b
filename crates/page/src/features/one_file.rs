//! The whole page as one HTML file, which opens without a server or a network. `public/pack.js` makes it.

use std::collections::BTreeMap;

use serde::Serialize;

/// What makes one file differ from the page that saves it. The default is the plain file.
///
/// Files with equal contents that one site has saved share their stored work, wherever they are moved. Other files don't.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Contents {
    /// The file's title and name; empty for the product's name.
    pub title: String,
    /// The query and the fragment on which the file opens, such as `?lang=es#lessons`; empty for the opening screen.
    pub address: String,
    /// Texts by their paths in the site, such as `lessons/index.json`. Each is added or replaces the page's own, and `None`
    /// leaves the page's own out.
    pub files: BTreeMap<String, Option<String>>,
    /// The texts that go beside the file into a learning platform's ZIP, by their names. Empty for a file without a ZIP.
    pub package: BTreeMap<String, String>,
}

impl Contents {
    /// Returns the name under which the file is downloaded.
    pub fn file_name(&self) -> String {
        let ending = if self.package.is_empty() { ".html" } else { " SCORM.zip" };
        [if self.title.is_empty() { "raftarium" } else { &self.title }, ending].concat()
    }
}
