//! The JSON in the file of *Save everything*, which `docs/formats.md` describes.

use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct StoredBackup {
    /// The name and text of each run.
    pub runs: Vec<[String; 2]>,
    pub playlist: Vec<String>,
    pub progress: String,
}
