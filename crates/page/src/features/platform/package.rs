//! Describes the ZIP that a teacher uploads. `public/pack.js` writes it, and adds the scripts of `public/scorm/`.

use crate::features::one_file::Contents;
use crate::features::pictures::escape_xml;
use crate::lesson::code::checksum;

/// Makes a package of the one file that opens on a homework.
pub fn wrap(homework: &mut Contents) {
    let Contents { title, address, package, .. } = homework;
    package.insert("imsmanifest.xml".into(), write_manifest(title, address));
    package.insert("index.html".into(), write_outer_page(title, address));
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
