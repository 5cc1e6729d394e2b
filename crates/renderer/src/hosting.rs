//! What the environment says about where a site will be published. `xtask` compiles this file too.

use std::env;

/// The picture of a link's preview, relative to the site.
const PREVIEW_PICTURE: &str = "pictures/projector.png";

/// The public addresses that a build knows. None ends in a slash, or has a character that HTML must escape.
#[derive(Default)]
pub struct Hosting {
    /// The address of the app, or `None` if it is unknown.
    site: Option<String>,
    /// The address below which the repository's files can be read, or `None` if it is unknown.
    sources: Option<String>,
}

impl Hosting {
    /// Reads `RAFTARIUM_SITE` and `RAFTARIUM_SOURCES`. Fails if one of them holds anything but a folder's address.
    pub fn from_environment() -> Result<Hosting, String> {
        Ok(Hosting { site: read_address("RAFTARIUM_SITE")?, sources: read_address("RAFTARIUM_SOURCES")? })
    }

    /// Returns the address of a file in the repository, or `None` if the repository's address is unknown.
    pub(crate) fn source_url(&self, path: &str) -> Option<String> {
        self.sources.as_ref().map(|sources| format!("{sources}/{path}"))
    }

    /// Gives a page this site's preview picture, in place of any other site's. Open Graph needs an absolute address, so
    /// the page gets no picture if the site's address is unknown.
    ///
    /// There is no `og:url`: it would stand for the shared link, but lack the run in that link's fragment.
    pub fn set_preview_picture(&self, html: &str) -> String {
        const TAG_START: &str = "<meta property=\"og:image\"";
        let html: String =
            html.split_inclusive('\n').filter(|line| !line.trim_start().starts_with(TAG_START)).collect();
        let Some(site) = &self.site else { return html };
        let tags = format!(
            "\n{TAG_START} content=\"{site}/{PREVIEW_PICTURE}\">\
             <meta name=\"twitter:card\" content=\"summary_large_image\">\n</head>"
        );
        html.replacen("</head>", &tags, 1)
    }
}

/// Returns the address in an environment variable, or `None` if the variable is unset or empty.
fn read_address(variable: &str) -> Result<Option<String>, String> {
    let value = env::var_os(variable).unwrap_or_default();
    let value = value.to_string_lossy();
    if value.is_empty() {
        return Ok(None);
    }
    let address = value.trim().trim_end_matches("/index.html").trim_end_matches('/');
    let is_absolute = address.starts_with("https://") || address.starts_with("http://");
    if !is_absolute || address.contains(|c: char| c.is_whitespace() || "\"<>&?#".contains(c)) {
        return Err(format!(
            "{variable}: expected the address of a folder, such as https://example.org/raft, not {value:?}"
        ));
    }
    Ok(Some(address.to_owned()))
}
