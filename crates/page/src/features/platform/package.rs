//! Writes the ZIP that a teacher uploads.

use std::io::{Write, sink};

use miniz_oxide::deflate::compress_to_vec;
use rawzip::time::UtcDateTime;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use crate::features::pictures::escape_xml;
use crate::lesson::code::checksum;

const MIRROR_SCRIPT: &str = include_str!("mirror.js");
const SESSION_SCRIPT: &str = include_str!("session.js");
/// The page is compressed text in base64, so a higher level would only take longer.
const COMPRESSION_LEVEL: u8 = 1;
/// The date of every file, 1 January 2000. Without one, the archive would have the invalid day 0 of month 0.
const MODIFIED_SECONDS: i64 = 946_684_800;

/// Returns the package around `page`, which is the one file that opens on the homework with this fragment.
pub fn write(title: &str, fragment: &str, page: &[u8]) -> Vec<u8> {
    let manifest = write_manifest(title, fragment);
    let outer_page = write_outer_page(title, fragment);
    let files = [
        ("imsmanifest.xml", manifest.as_bytes()),
        ("index.html", outer_page.as_bytes()),
        ("mirror.js", MIRROR_SCRIPT.as_bytes()),
        ("session.js", SESSION_SCRIPT.as_bytes()),
        ("raftarium.html", page),
    ];
    write_archive(&files).expect("a vector takes everything")
}

fn write_archive(files: &[(&str, &[u8])]) -> Result<Vec<u8>, rawzip::Error> {
    let mut archive = ZipArchiveWriter::new(Vec::new());
    for (name, content) in files {
        let file = archive.new_file(*name).last_modified(UtcDateTime::from_unix(MODIFIED_SECONDS));
        let (mut entry, config) = file.compression_method(CompressionMethod::DEFLATE).start()?;
        let mut counter = config.wrap(sink());
        counter.write_all(content)?;
        entry.write_all(&compress_to_vec(content, COMPRESSION_LEVEL))?;
        entry.finish(counter.finish()?.1)?;
    }
    archive.finish()
}

/// Returns the manifest. The item's identifier never changes, because Moodle deletes the students' work if a new upload lacks it.
fn write_manifest(title: &str, fragment: &str) -> String {
    let id = checksum(&[fragment.as_bytes()]);
    let title = escape_xml(title);
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="raftarium-{id:08x}" version="1" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>1.2</schemaversion>
  </metadata>
  <organizations default="raftarium">
    <organization identifier="raftarium">
      <title>{title}</title>
      <item identifier="homework" identifierref="page">
        <title>{title}</title>
      </item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html">
      <file href="index.html"/>
      <file href="mirror.js"/>
      <file href="session.js"/>
      <file href="raftarium.html"/>
    </resource>
  </resources>
</manifest>
"#
    )
}

fn write_outer_page(title: &str, fragment: &str) -> String {
    let title = escape_xml(title);
    let fragment = escape_xml(fragment);
    format!(
        r#"<!doctype html>
<html lang="en" data-homework="{fragment}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>{title}</title>
<style>iframe {{ position: fixed; inset: 0; width: 100%; height: 100%; border: 0 }}</style>
<script src="mirror.js" defer></script>
<script src="session.js" defer></script>
</head>
<body></body>
</html>
"#
    )
}
