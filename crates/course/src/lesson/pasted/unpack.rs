//! Opens the archives, mails and documents in what a teacher has given, down to their texts.
//!
//! One student's file never stops the rest: if it can't be read, it is kept as a part that says why. Only a whole source that
//! exceeds a limit is refused. Each file and each mail is one [slice](crate::slices) of the work.

use std::collections::BTreeMap;
use std::ops::Range;

use mail_parser::{Encoding, MessageParser, MessagePart, MessageRef, PartKind};

use super::archive::{self, Member};
use super::outline::{Item, Outline, clean, strip_tags};
use super::source::{Content, Envelope, Extent, Mail, Obstacle, Part, Source, has_extension, is_table_file};
use super::{Flaw, folders, hand_ins, mail, shorten, table};
use crate::lesson::hand_in::BEGIN;
use crate::slices::{finish, pause};
use crate::words::language::{Phrase, phrase};

/// The maximum size of an archive or a mailbox.
pub const MAX_FILE_BYTES: usize = 256 << 20;
/// The maximum size of one text, of a file in an archive, and of all files of an archive that a student has sent.
pub const MAX_PART_BYTES: usize = 16 << 20;
/// The maximum number of files, folders, mails and attachments in a source.
pub const MAX_FILES: usize = 20_000;
/// The maximum number of files in an archive that a student has sent.
const MAX_INNER_FILES: usize = 1_000;
/// The maximum size of everything that is unpacked from a source's archives.
const MAX_UNPACKED_BYTES: usize = 512 << 20;
/// The maximum size of a source's texts, which take much longer to search than pictures.
const MAX_TEXT_BYTES: usize = 64 << 20;
/// The maximum number of archives and mails around a file.
const MAX_DEPTH: usize = 5;
/// The number of bytes at the start of a file that show whether it is text.
const SAMPLE_BYTES: usize = 1024;

/// Decodes UTF-8, or UTF-16 with its byte order mark. Also returns whether invalid bytes were replaced.
pub type Decoder = fn(&[u8]) -> (String, bool);

/// Why a whole source is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rejection {
    Files,
    UnpackedBytes,
    TextBytes,
    /// The source is one file, which can't be read.
    Unread(Obstacle),
}

/// Makes a [`Source`] of one file, or of the files of a folder.
pub struct Unpacker {
    source: Source,
    decode: Decoder,
    /// The files and folders that aren't in a mail.
    files: Vec<File>,
    count: usize,
    unpacked_bytes: usize,
    text_bytes: usize,
}

/// A file's path, with the positions of the parts and the mails that it has given.
struct File {
    path: String,
    parts: Range<usize>,
    envelopes: Range<usize>,
}

/// Where a file is.
#[derive(Clone, Copy)]
struct Location<'a> {
    path: &'a str,
    mail: Option<usize>,
    /// The number of archives and mails around it.
    depth: usize,
}

impl Source {
    /// Unpacks a file. Its name is empty for the standard input.
    ///
    /// # Errors
    /// If it exceeds a limit.
    pub fn from_file(name: &str, bytes: &[u8], decode: Decoder) -> Result<Source, Rejection> {
        finish(Source::unpack(name, bytes, decode))
    }

    /// Works like [`Source::from_file`], but pauses often.
    ///
    /// # Errors
    /// If the file exceeds a limit.
    pub async fn unpack(name: &str, bytes: &[u8], decode: Decoder) -> Result<Source, Rejection> {
        let mut unpacker = Unpacker::new(name, decode);
        unpacker.source.is_folder = false;
        unpacker.add_file(name, Ok(bytes)).await?;
        let source = unpacker.finish();
        let is_too_large =
            |part: &Part| part.path == name && part.content == Content::Unread(Obstacle::TooLarge);
        match &source.parts[..] {
            [only] if is_too_large(only) => Err(Rejection::Unread(Obstacle::TooLarge)),
            _ => Ok(source),
        }
    }

    /// Returns a source that only says why it was refused, so that the marks still list it.
    pub fn from_rejection(name: &str, rejection: Rejection) -> Source {
        let why = match rejection {
            Rejection::Unread(why) => why,
            Rejection::Files | Rejection::UnpackedBytes | Rejection::TextBytes => Obstacle::TooLarge,
        };
        let part =
            Part { path: name.into(), extent: Extent::Whole, envelope: None, content: Content::Unread(why) };
        Source { name: name.into(), parts: vec![part], ..Source::default() }
    }

    /// Unpacks a text. Its name is empty if it was pasted.
    ///
    /// # Errors
    /// If it exceeds a limit.
    pub fn from_text(name: &str, text: &str) -> Result<Source, Rejection> {
        Source::from_file(name, text.as_bytes(), decode_utf8)
    }
}

/// A [`Decoder`] for bytes that aren't UTF-16.
pub fn decode_utf8(bytes: &[u8]) -> (String, bool) {
    (String::from_utf8_lossy(bytes).into_owned(), str::from_utf8(bytes).is_err())
}

impl Unpacker {
    /// Begins the folder with this name.
    pub fn new(name: &str, decode: Decoder) -> Unpacker {
        let source = Source { name: name.into(), is_folder: true, ..Source::default() };
        Unpacker { source, decode, files: Vec::new(), count: 0, unpacked_bytes: 0, text_bytes: 0 }
    }

    /// Adds a file, or why it can't be read. Its path begins with the folder's name, and has `/` between its names.
    ///
    /// # Errors
    /// If the folder now exceeds a limit.
    pub async fn add_file(&mut self, path: &str, bytes: Result<&[u8], Obstacle>) -> Result<(), Rejection> {
        self.add(Location { path, mail: None, depth: 0 }, bytes).await
    }

    /// Adds a folder within the folder, so that a student isn't overlooked if theirs is empty.
    ///
    /// # Errors
    /// If there are too many.
    pub fn add_folder(&mut self, path: &str) -> Result<(), Rejection> {
        self.count_file()?;
        if !folders::is_system_file(path) {
            self.files.push(File { path: format!("{path}/"), parts: 0..0, envelopes: 0..0 });
        }
        Ok(())
    }

    /// Puts the files into their students' folders.
    pub fn finish(self) -> Source {
        let Unpacker { mut source, files, .. } = self;
        let paths: Vec<&str> = files.iter().map(|file| file.path.as_str()).collect();
        let mut known = BTreeMap::new();
        for (file, student) in files.iter().zip(folders::find_students(&paths)) {
            let Some(path) = student else { continue };
            let folder = *known.entry(path).or_insert(source.envelopes.len());
            if folder == source.envelopes.len() {
                source.envelopes.push(Envelope { path: path.into(), mail: None, parent: None });
            }
            for part in &mut source.parts[file.parts.clone()] {
                part.envelope.get_or_insert(folder);
            }
            for mail in &mut source.envelopes[file.envelopes.clone()] {
                mail.parent.get_or_insert(folder);
            }
        }
        source
    }

    async fn add(&mut self, at: Location<'_>, bytes: Result<&[u8], Obstacle>) -> Result<(), Rejection> {
        pause().await;
        self.count_file()?;
        if at.path != self.source.name && folders::is_system_file(at.path) {
            return Ok(());
        }
        let first_part = self.source.parts.len();
        let first_envelope = self.source.envelopes.len();
        match bytes {
            Ok(_) if at.depth > MAX_DEPTH => self.add_unread(at, Obstacle::TooDeep),
            Ok(bytes) if archive::is_archive(bytes) => match archive::list_members(bytes) {
                Ok(members) if archive::is_document(&members) => self.add_document(at, &members)?,
                Ok(members) if at.depth > 0 && is_too_large_for_student(&members) => {
                    self.add_unread(at, Obstacle::TooLarge);
                }
                Ok(members) => return Box::pin(self.add_archive(at, &members)).await,
                Err(why) => {
                    // A broken archive may have had students, so it counts as a folder without a hand-in.
                    self.source.is_folder |= at.mail.is_none() && has_extension(at.path, &["zip"]);
                    self.add_unread(at, why);
                }
            },
            Ok(bytes) => self.add_mails_or_text(at, bytes).await?,
            Err(why) => self.add_unread(at, why),
        }
        if at.mail.is_none() {
            self.files.push(File {
                path: at.path.into(),
                parts: first_part..self.source.parts.len(),
                envelopes: first_envelope..self.source.envelopes.len(),
            });
        }
        Ok(())
    }

    async fn add_archive(&mut self, at: Location<'_>, members: &[Member<'_>]) -> Result<(), Rejection> {
        if members.len() > MAX_FILES {
            return Err(Rejection::Files);
        }
        if members.is_empty() {
            self.add_part(at, Extent::Whole, Content::HandIns(Vec::new()));
        }
        self.source.is_folder |= at.mail.is_none();
        for member in members.iter().filter(|member| member.size <= MAX_PART_BYTES) {
            self.count_unpacked(member)?;
        }
        for member in members {
            let path = join(at.path, &member.path);
            match path.strip_suffix('/') {
                Some(folder) if at.mail.is_none() => self.add_folder(folder)?,
                Some(_) => {}
                None => {
                    let bytes = unpack(member);
                    let inside = Location { path: &path, mail: at.mail, depth: at.depth + 1 };
                    self.add(inside, bytes.as_deref().map_err(|why| *why)).await?;
                }
            }
        }
        Ok(())
    }

    fn add_document(&mut self, at: Location, members: &[Member]) -> Result<(), Rejection> {
        // A sheet's text has no rows, so its students without a hand-in would be overlooked.
        let is_sheet =
            has_extension(at.path, &["ods"]) || members.iter().any(|it| it.path.starts_with("xl/"));
        let text = match archive::find_text(members) {
            _ if is_sheet => Err(Obstacle::Spreadsheet),
            Some(member) if member.size > MAX_PART_BYTES => Err(Obstacle::TooLarge),
            Some(member) => {
                self.count_unpacked(member)?;
                member.unpack()
            }
            None => Err(Obstacle::NoText),
        };
        match text {
            Ok(markup) => {
                self.count_text(markup.len())?;
                let text = strip_tags(&String::from_utf8_lossy(&markup));
                self.add_part(at, Extent::Whole, Content::condense(text, false, false, at.path));
            }
            Err(why) => self.add_unread(at, why),
        }
        Ok(())
    }

    async fn add_mails_or_text(&mut self, mut at: Location<'_>, bytes: &[u8]) -> Result<(), Rejection> {
        let is_wide = matches!(bytes, [0xff, 0xfe, ..] | [0xfe, 0xff, ..]);
        if is_wide && bytes.len() > MAX_PART_BYTES {
            self.add_unread(at, Obstacle::TooLarge);
            return Ok(());
        }
        let narrow = is_wide.then(|| (self.decode)(bytes).0);
        let text = narrow.as_ref().map_or(bytes, String::as_bytes);
        let text = text.strip_prefix("\u{feff}".as_bytes()).unwrap_or(text);
        let is_binary = !is_wide && is_binary(bytes);
        // An old Mac ends its lines with CR alone.
        let has_only_returns = !is_binary && !text.contains(&b'\n');
        let lines = has_only_returns
            .then(|| Vec::from_iter(text.iter().map(|&byte| if byte == b'\r' { b'\n' } else { byte })));
        let text = lines.as_deref().unwrap_or(text);
        let sections = if is_binary || is_table_file(at.path) { Vec::new() } else { mail::split(text) };
        if sections.iter().any(|section| section.is_mail || section.is_mime) {
            return self.add_sections(at, text, &sections).await;
        }
        if has_extension(at.path, &["eml", "msg"]) {
            at.mail = Some(self.add_envelope(at, Mail { line: 1, ..Mail::default() })?);
        }
        if !is_binary {
            return self.add_bytes(at, Extent::Whole, bytes);
        }
        // Outlook's mails and old Word files have their text as it is, among other bytes.
        if bytes.len() > MAX_PART_BYTES || !has_marker(bytes) {
            let is_sheet = has_extension(at.path, &["xls"]);
            self.add_unread(at, if is_sheet { Obstacle::Spreadsheet } else { Obstacle::NoText });
            return Ok(());
        }
        self.add_hand_ins(at, Extent::Whole, bytes)
    }

    async fn add_sections(
        &mut self,
        at: Location<'_>,
        text: &[u8],
        sections: &[mail::Section],
    ) -> Result<(), Rejection> {
        let mut line = 1;
        let before = (self.source.parts.len(), self.source.envelopes.len());
        for section in sections {
            pause().await;
            let bytes = &text[section.span.clone()];
            let message = (section.is_mail || section.is_mime).then(|| MessageParser::new().parse(bytes));
            let message = message.flatten();
            let mut inside = at;
            match &message {
                Some(message) if section.is_mail => {
                    inside.mail = Some(self.add_envelope(at, read_sender(message.root(), line))?);
                }
                Some(_) | None => self.count_file()?,
            }
            match message.filter(|_| section.is_mime) {
                Some(message) => Box::pin(self.add_message(inside, message.root(), line)).await?,
                None => self.add_bytes(inside, Extent::Lines(line), bytes)?,
            }
            line += bytes.iter().filter(|byte| **byte == b'\n').count();
        }
        if before == (self.source.parts.len(), self.source.envelopes.len()) {
            self.add_part(at, Extent::Whole, Content::HandIns(Vec::new()));
        }
        Ok(())
    }

    async fn add_message(
        &mut self,
        at: Location<'_>,
        message: MessageRef<'_>,
        line: usize,
    ) -> Result<(), Rejection> {
        for part in message.parts() {
            // A student may paste their hand-in as the subject, and a pasted mail may lack the empty line below its header.
            if has_marker(part.raw_headers()) {
                self.add_hand_ins(at, Extent::Body(line), part.raw_headers())?;
            }
            let inside = Location { depth: at.depth + 1, ..at };
            match part.kind() {
                PartKind::Message(nested) if inside.depth <= MAX_DEPTH => {
                    let mail = Some(self.add_envelope(at, read_sender(nested, line))?);
                    Box::pin(self.add_message(Location { mail, ..inside }, nested, line)).await?;
                }
                PartKind::Multipart if part.children().len() > 0 => {}
                PartKind::Multipart => self.add_bytes(at, Extent::Body(line), part.raw_body())?,
                // A mail program may show the header above the decoded text.
                _ if part.encoding() == Encoding::Base64 && has_marker(part.raw_body()) => {
                    self.add_bytes(at, Extent::Body(line), part.raw_body())?;
                }
                PartKind::Text | PartKind::Html if part.attachment_name().is_none() => {
                    self.count_file()?;
                    let text = part.text().unwrap_or_default().into_owned();
                    let is_damaged = text.contains(char::REPLACEMENT_CHARACTER);
                    self.add_text(at, Extent::Body(line), text, is_damaged)?;
                }
                PartKind::Text
                | PartKind::Html
                | PartKind::Binary
                | PartKind::InlineBinary
                | PartKind::Message(_) => {
                    let path = join(at.path, &name_attachment(part));
                    self.add(Location { path: &path, ..inside }, Ok(&part.decoded())).await?;
                }
            }
        }
        Ok(())
    }

    fn add_bytes(&mut self, at: Location, extent: Extent, bytes: &[u8]) -> Result<(), Rejection> {
        if bytes.len() > MAX_PART_BYTES {
            self.add_unread(at, Obstacle::TooLarge);
            return Ok(());
        }
        let (text, is_damaged) = (self.decode)(bytes);
        self.add_text(at, extent, text, is_damaged)
    }

    fn add_text(
        &mut self,
        at: Location,
        extent: Extent,
        text: String,
        is_damaged: bool,
    ) -> Result<(), Rejection> {
        self.count_text(text.len())?;
        let may_be_table = at.mail.is_none() || extent == Extent::Whole;
        self.add_part(at, extent, Content::condense(text, is_damaged, may_be_table, at.path));
        Ok(())
    }

    /// Adds only the hand-ins among some bytes, in which anything else would merely look like a result code.
    fn add_hand_ins(&mut self, at: Location, extent: Extent, bytes: &[u8]) -> Result<(), Rejection> {
        self.count_text(bytes.len())?;
        let text = clean(&String::from_utf8_lossy(bytes));
        let found = hand_ins::find(&text).into_iter().map(|(_, hand_in)| (1, hand_in));
        self.add_part(at, extent, Content::HandIns(found.collect()));
        Ok(())
    }

    fn add_unread(&mut self, at: Location, why: Obstacle) {
        self.add_part(at, Extent::Whole, Content::Unread(why));
    }

    fn add_part(&mut self, at: Location, extent: Extent, content: Content) {
        if extent == Extent::Whole || content != Content::HandIns(Vec::new()) {
            self.source.parts.push(Part { path: at.path.into(), extent, envelope: at.mail, content });
        }
    }

    fn add_envelope(&mut self, at: Location, mail: Mail) -> Result<usize, Rejection> {
        self.count_file()?;
        self.source.envelopes.push(Envelope { path: at.path.into(), mail: Some(mail), parent: at.mail });
        Ok(self.source.envelopes.len() - 1)
    }

    fn count_file(&mut self) -> Result<(), Rejection> {
        self.count += 1;
        if self.count > MAX_FILES { Err(Rejection::Files) } else { Ok(()) }
    }

    fn count_unpacked(&mut self, member: &Member) -> Result<(), Rejection> {
        self.unpacked_bytes += member.size;
        if self.unpacked_bytes > MAX_UNPACKED_BYTES { Err(Rejection::UnpackedBytes) } else { Ok(()) }
    }

    fn count_text(&mut self, bytes: usize) -> Result<(), Rejection> {
        self.text_bytes += bytes;
        if self.text_bytes > MAX_TEXT_BYTES { Err(Rejection::TextBytes) } else { Ok(()) }
    }
}

impl Content {
    /// Keeps only what is needed of a text, so that a class's mails are small enough to be stored over a reload.
    fn condense(text: String, is_damaged: bool, may_be_table: bool, path: &str) -> Content {
        let outline = Outline::read(&text, &|_| true);
        let has_rows = || {
            is_table_file(path)
                || may_be_table && !matches!(table::read(&outline), Ok(None) | Err((_, Flaw::TooLong(_))))
        };
        let has_nameless = outline.items.iter().any(|item| matches!(item, Item::Nameless(_)));
        if has_nameless || !outline.items.is_empty() && has_rows() {
            return Content::Text { text, is_damaged };
        }
        let mut hand_ins = Vec::new();
        for (item, line) in outline.items.into_iter().zip(outline.item_lines) {
            if let Item::HandIn(hand_in) = item {
                hand_ins.push((line, hand_in));
            }
        }
        Content::HandIns(hand_ins)
    }
}

impl Rejection {
    /// Returns a clause about the source, which follows "because".
    pub fn describe(self) -> Phrase {
        match self {
            Rejection::Files => phrase!("codes.excess.files", n = MAX_FILES),
            Rejection::UnpackedBytes => phrase!("codes.excess.bytes", n = MAX_UNPACKED_BYTES >> 20),
            Rejection::TextBytes => phrase!("codes.excess.text", n = MAX_TEXT_BYTES >> 20),
            Rejection::Unread(why) => why.describe(),
        }
    }
}

fn unpack(member: &Member) -> Result<Vec<u8>, Obstacle> {
    if member.size > MAX_PART_BYTES { Err(Obstacle::TooLarge) } else { member.unpack() }
}

fn is_too_large_for_student(members: &[Member]) -> bool {
    let size = members.iter().map(|member| member.size).fold(0, usize::saturating_add);
    size > MAX_PART_BYTES || members.len() > MAX_INNER_FILES
}

/// Returns whether a file begins with control characters, or as a PDF does, whose text is compressed.
fn is_binary(bytes: &[u8]) -> bool {
    bytes.starts_with(b"%PDF") || bytes.iter().take(SAMPLE_BYTES).any(|byte| (1..b'\t').contains(byte))
}

/// Returns whether some bytes have the beginning of a hand-in, perhaps in UTF-16.
pub(super) fn has_marker(bytes: &[u8]) -> bool {
    let marker = BEGIN.as_bytes();
    let mut matched = 0;
    for letter in bytes.iter().filter(|byte| **byte != 0).map(u8::to_ascii_lowercase) {
        matched = if letter == marker[matched] { matched + 1 } else { usize::from(letter == marker[0]) };
        if matched == marker.len() {
            return true;
        }
    }
    false
}

fn read_sender(message: MessageRef, line: usize) -> Mail {
    let sender = message.from().and_then(|senders| senders.first());
    Mail {
        line,
        name: shorten(sender.and_then(|it| it.name()).unwrap_or_default()),
        address: shorten(sender.and_then(|it| it.address()).unwrap_or_default()),
    }
}

/// Returns an attachment's name, or else its type, such as `png`.
fn name_attachment(part: MessagePart) -> String {
    shorten(part.attachment_name().or_else(|| part.content_type()?.subtype()).unwrap_or("?"))
}

fn join(folder: &str, name: &str) -> String {
    if folder.is_empty() { name.into() } else { format!("{folder}/{name}") }
}
