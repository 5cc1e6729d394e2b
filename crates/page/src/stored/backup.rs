//! The JSON in the file of *Save everything*, which `docs/formats.md` describes.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

#[derive(Serialize, Deserialize)]
pub struct StoredBackup {
    /// The name and text of each run.
    pub runs: Vec<[String; 2]>,
    pub playlist: Vec<String>,
    pub progress: String,
    /// Only in format 2.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub students: Vec<StoredStudent>,
}

#[derive(Serialize, Deserialize)]
pub struct StoredStudent {
    /// The student's answer to each label.
    pub identities: BTreeMap<String, String>,
    pub progress: String,
}
