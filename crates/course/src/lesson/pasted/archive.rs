//! Reads ZIP archives, and the documents that are such archives.

use miniz_oxide::inflate::decompress_to_vec_with_limit;
use percent_encoding::percent_encode_byte;
use rawzip::{CompressionMethod, ZipArchive};

use super::shorten;
use super::source::Obstacle;
use super::unpack::MAX_FILES;

/// The file that has the text of a Word document, and that of an OpenDocument.
const DOCUMENT_TEXTS: [&str; 2] = ["word/document.xml", "content.xml"];
/// Office Open XML has the first of these files, and OpenDocument the second.
const DOCUMENT_MARKS: [&str; 2] = ["[Content_Types].xml", "META-INF/manifest.xml"];

/// A file or a folder in an archive.
pub(super) struct Member<'a> {
    /// Ends with `/` for a folder.
    pub path: String,
    /// The size that the archive claims. Unpacking never makes more bytes.
    pub size: usize,
    /// Its bytes in the archive, and whether they are compressed; `None` if they can't be read.
    data: Option<(&'a [u8], bool)>,
}

pub(super) fn is_archive(bytes: &[u8]) -> bool {
    bytes.starts_with(b"PK\x03\x04") || bytes.starts_with(b"PK\x05\x06")
}

/// Lists an archive's members, and stops after one more than [`MAX_FILES`].
pub(super) fn list_members(bytes: &[u8]) -> Result<Vec<Member<'_>>, Obstacle> {
    let archive = ZipArchive::from_slice(bytes).map_err(|_| Obstacle::Broken)?;
    let mut members = Vec::new();
    let mut packed = 0;
    for record in archive.entries().take(MAX_FILES + 1) {
        let record = record.map_err(|_| Obstacle::Broken)?;
        let method = record.compression_method();
        let is_known = [CompressionMethod::STORE, CompressionMethod::DEFLATE].contains(&method)
            && !record.flags().is_encrypted();
        let range = archive.get_entry(record.wayfinder()).ok().map(|entry| entry.compressed_data_range());
        let data = range.and_then(|(start, end)| bytes.get(to_size(start)..to_size(end)));
        // Members that share their bytes are a ZIP bomb.
        packed += data.map_or(0, <[u8]>::len);
        if packed > bytes.len() {
            return Err(Obstacle::Broken);
        }
        members.push(Member {
            path: shorten(&decode_path(record.file_path().as_bytes()).replace('\\', "/")),
            size: to_size(record.uncompressed_size_hint()),
            data: data.filter(|_| is_known).map(|data| (data, method == CompressionMethod::DEFLATE)),
        });
    }
    Ok(members)
}

/// Returns a path with `%` and two digits for each byte that isn't UTF-8. Windows writes paths in its own encodings, and two
/// students' folders must stay different.
fn decode_path(bytes: &[u8]) -> String {
    let mut path = String::new();
    for chunk in bytes.utf8_chunks() {
        path += chunk.valid();
        path.extend(chunk.invalid().iter().map(|byte| percent_encode_byte(*byte)));
    }
    path
}

fn to_size(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

impl Member<'_> {
    /// Returns its bytes. It skips the archive's checksum, because each code has one of its own.
    pub fn unpack(&self) -> Result<Vec<u8>, Obstacle> {
        match self.data.ok_or(Obstacle::Broken)? {
            _ if self.size == 0 => Ok(Vec::new()),
            (data, true) => decompress_to_vec_with_limit(data, self.size).map_err(|_| Obstacle::Broken),
            (data, false) if data.len() == self.size => Ok(data.to_vec()),
            (_, false) => Err(Obstacle::Broken),
        }
    }
}

/// Returns whether an archive is an office document, whose members mean nothing to a teacher.
pub(super) fn is_document(members: &[Member]) -> bool {
    members.iter().any(|it| DOCUMENT_MARKS.contains(&&*it.path) || it.path == DOCUMENT_TEXTS[0])
}

/// Returns the member that has a document's text.
pub(super) fn find_text<'a>(members: &'a [Member<'a>]) -> Option<&'a Member<'a>> {
    members.iter().find(|member| DOCUMENT_TEXTS.contains(&&*member.path))
}
