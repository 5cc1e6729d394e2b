//! Tests that each mail, attachment, file and row either gives a hand-in or is listed as giving none.

use std::io::{Write, sink};

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use miniz_oxide::deflate::compress_to_vec;
use rawzip::{CompressionMethod, ZipArchiveWriter};

use super::tests::{CODE, hand_in, wrap};
use super::*;
use crate::lesson::code::Code;
use crate::lesson::hand_in::HandIn;
use crate::raft::Time;
use crate::slices::finish_and_count;

const PICTURE: &[u8] = b"\x89PNG\r\n\x1a\n\x01\x02";

fn zip(files: &[(&str, &[u8])]) -> Vec<u8> {
    let mut bytes = Vec::new();
    let mut archive = ZipArchiveWriter::new(&mut bytes);
    for (name, content) in files {
        if name.ends_with('/') {
            archive.new_dir(*name).create().unwrap();
            continue;
        }
        let (mut entry, config) =
            archive.new_file(*name).compression_method(CompressionMethod::DEFLATE).start().unwrap();
        let mut counter = config.wrap(sink());
        counter.write_all(content).unwrap();
        entry.write_all(&compress_to_vec(content, 1)).unwrap();
        entry.finish(counter.finish().unwrap().1).unwrap();
    }
    archive.finish().unwrap();
    bytes
}

/// Returns a Word file in which a tag cuts the text in two.
fn word_file(text: &str) -> Vec<u8> {
    let (head, tail) = text.split_at(text.len() / 2);
    let xml = format!("<w:p><w:r><w:t>{head}</w:t></w:r><w:r><w:t>{tail}</w:t></w:r></w:p>");
    zip(&[("[Content_Types].xml", b"<Types/>"), ("word/document.xml", xml.as_bytes())])
}

fn encode(content: &[u8]) -> String {
    format!("Content-Transfer-Encoding: base64\n\n{}\n", wrap(&STANDARD.encode(content), 76, "\n"))
}

fn mail(sender: &str, text: &str, attachments: &[(&str, &[u8])]) -> String {
    let mut mail = format!("From: {sender}\nContent-Type: multipart/mixed; boundary=b\n\n--b\n\n{text}\n");
    for (name, content) in attachments {
        mail += &format!("--b\nContent-Type: application/octet-stream; name={name}\n{}", encode(content));
    }
    mail + "--b--\n"
}

fn unpack(name: &str, bytes: impl AsRef<[u8]>) -> Source {
    Source::from_file(name, bytes.as_ref(), decode_utf8).unwrap()
}

/// Describes each entry as `author < sender`, where `-` is a missing hand-in and `!` an unreadable one. The unused files follow.
fn account(sources: &[Source]) -> Vec<String> {
    let class = Class::read(sources).unwrap();
    let describe = |entry: &Entry| {
        let author = match &entry.author {
            Author::Sender(sender) => &sender.identity,
            Author::Absent(_) => "-",
            Author::Unknown => "!",
            Author::Row { .. } | Author::Line { .. } => "nameless",
        };
        let Origin { sender, text, .. } = &*entry.origin;
        format!("{author} < {}", if sender.is_empty() { text } else { sender })
    };
    class.entries.iter().map(describe).chain(class.unused.iter().map(|file| file.name.clone())).collect()
}

fn account_text(text: &str) -> Vec<String> {
    account(&[unpack("", text.replace('*', &hand_in("Ann")))])
}

#[test]
fn each_mail_and_attachment_is_accounted_for() {
    let forwarded = format!("From: di@x\n{}", encode(hand_in("Di").as_bytes()));
    let mails = [
        mail("=?iso-8859-1?q?Ann_L=E9e?= <ann@x>", &hand_in("Ann"), &[("logo.png", PICTURE)]),
        mail("bo@x", "Attached.", &[("a.docx", &word_file(&hand_in("Bo")))]),
        mail("cy@x", "Attached.", &[("b.docx", &word_file("Sorry")), ("c.pdf", b"%PDF-1.7")]),
        mail("tutor@x", "This came to me.", &[("d.eml", forwarded.as_bytes())]),
        format!("From: ed@x\nSubject: {}\nContent-Type: text/plain\n\nSee above.\n", hand_in("Ed")),
        "From: flo@x\nSubject: Late\n\nMay I have\na week more?\n".into(),
    ];
    let expected = [
        "Ann < Ann Lée <ann@x>",
        "Bo < bo@x",
        "Di < di@x",
        "Ed < ed@x",
        "- < cy@x",
        "- < flo@x",
        "logo.png",
        "b.docx",
        "c.pdf",
    ];
    for separator in ["", "\n", "From x Mon Jan  4 10:00:00 2027\n"] {
        let text = String::from_iter(mails.iter().map(|mail| format!("{separator}{mail}")));
        for line_end in ["\n", "\r\n", "\r"] {
            assert_eq!(
                account(&[unpack("", text.replace('\n', line_end))]),
                expected,
                "{separator}{line_end:?}"
            );
        }
    }
}

#[test]
fn a_quoted_header_begins_no_mail_and_a_text_after_a_mail_is_kept() {
    let reply = "From: ann@x\n\n*\n-----Original Message-----\nFrom: prof@x\nSubject: Homework\n\nDue soon.";
    assert_eq!(account_text(reply), ["Ann < ann@x"]);
    for mail in [mail("bo@x", "Hello", &[]), format!("From: bo@x\n{}", encode(b"Hello"))] {
        let line = mail.lines().count() + 1;
        assert_eq!(account_text(&format!("{mail}*")), [format!("Ann < line {line}"), "- < bo@x".into()]);
    }
}

#[test]
fn each_row_among_hand_ins_is_accounted_for() {
    for separator in [",", ";", "\t", ", "] {
        for heading in ["Time,Email (you@x),Code\n", ""] {
            let table = format!("{heading}9:00,bo@x,sorry\n9:10,ann@x,*\n,,\n9:20,cy@x,*\n9:30,di@x,\n");
            if separator != ", " || !heading.is_empty() {
                let expected = ["- < bo@x", "Ann < ann@x", "Ann < cy@x", "- < di@x"];
                assert_eq!(account_text(&table.replace(',', separator)), expected, "{table}");
            }
        }
    }
    assert_eq!(account_text("Name,Text\nBo,<p>sorry</p>\nAnn,<p>*</p>"), ["- < Bo", "Ann < Ann"]);
    let column = format!("Hand-in\n{}\nsorry\n", hand_in("Ann"));
    assert_eq!(account(&[unpack("a.csv", column)]), ["Ann < line 2 of a.csv", "- < sorry"]);
}

#[test]
fn prose_beside_a_hand_in_gives_no_row() {
    for text in [
        "Dear Professor,\nhere it is, *\nBest regards,\nAnn",
        "See term 1.AppendEntries-from-S1\n*\nand log-matching.AppendEntries",
    ] {
        assert_eq!(account_text(text), ["Ann < line 2"]);
    }
    assert_eq!(account_text(&format!("*\n{}", &CODE[..30])), ["Ann < line 1", "nameless < line 2"]);
}

#[test]
fn each_platforms_archive_has_a_folder_for_each_student() {
    let layouts = [
        [
            "Ann_1_assignsubmission_file/a.txt",
            "Ann_1_assignsubmission_onlinetext/b.html",
            "Bo_2_assignsubmission_file_/c.png",
            "Ann_1",
            "Bo_2",
        ],
        ["ann_LATE_101_9001_a.txt", "ann_LATE_101_text.html", "bo_102_9002_c.png", "ann_LATE_101", "bo_102"],
        [
            "W3_ann_attempt_2027-01-04-10-00-00_a.txt",
            "W3_ann_attempt_2027-01-04-10-00-00.txt",
            "W3_bo_attempt_2027-01-04-11-00-00_c.png",
            "W3_ann",
            "W3_bo",
        ],
        ["all/Ann/work/a.txt", "all/Ann/b.txt", "all/Bo/c.png", "Ann", "Bo"],
    ];
    let code = hand_in("Ann");
    for [with_code, other, picture, ann, bo] in layouts {
        let files =
            [(with_code, code.as_bytes()), (other, b"Hello"), (picture, PICTURE), ("__MACOSX/._a", b"")];
        let expected = [
            format!("Ann < {ann}"),
            format!("- < {bo}"),
            format!("w.zip/{other}"),
            format!("w.zip/{picture}"),
        ];
        assert_eq!(account(&[unpack("w.zip", zip(&files))]), expected);
    }
    let own = zip(&[("a.txt", code.as_bytes())]);
    let class = zip(&[("w/", b""), ("w/Ann.zip", &own), ("w/Bo/", b""), ("w/notes.txt", b"Hello")]);
    assert_eq!(account(&[unpack("w.zip", class)]), ["Ann < Ann.zip", "- < Bo", "w.zip/w/notes.txt"]);
    let loose = [unpack("ann_101_9001_a.png", PICTURE), unpack("ann_101_9002_a.txt", code)];
    assert_eq!(account(&loose), ["Ann < ann_101", "ann_101_9001_a.png"]);
}

#[test]
fn one_students_bomb_costs_only_their_own_mark() {
    let code = hand_in("Ann");
    let small = zip(&[("a.txt", &[b'a'; 1000])]);
    // The central directory has the size 24 bytes after its signature.
    let at = small.windows(4).position(|it| it == b"PK\x01\x02").unwrap() + 24;
    let claim = |size: u32| [&small[..at], &size.to_le_bytes(), &small[at + 4..]].concat();
    let deep = (0..8).fold(code.clone().into_bytes(), |inner, _| zip(&[("a.zip", &inner)]));
    let cut = small[..small.len() - 10].to_vec();
    for (bomb, why) in
        [(claim(1 << 30), "too large"), (claim(10), "damaged"), (deep, "many times"), (cut, "damaged")]
    {
        let source = unpack("w.zip", zip(&[("Ann/a.txt", code.as_bytes()), ("Bo/a.zip", &bomb)]));
        let class = Class::read([&source]).unwrap();
        assert_eq!(account(&[source])[..2], ["Ann < Ann", "- < Bo"]);
        assert!(class.unused[0].why.contains(why), "{:?}", class.unused);
    }
    assert_eq!(account(&[unpack("w.zip", &small[..small.len() - 10])]), ["- < w.zip", "w.zip"]);
    let mails = "From: a@x\n\n".repeat(MAX_FILES + 1);
    assert_eq!(Source::from_text("", &mails), Err(Rejection::Files));
}

#[test]
fn damaged_codes_are_listed_up_to_a_limit_and_hide_no_hand_in() {
    for damaged in ["raftwork0x\n", "x0raftend\n", "elect-s3.AAAAAAAAAAAAAAAA,\n"] {
        let found = account_text(&(damaged.repeat(2 * hand_ins::MAX_DAMAGED) + "*"));
        assert_eq!(found.len(), hand_ins::MAX_DAMAGED + 2);
        assert!(found.last().unwrap().starts_with("Ann"));
    }
}

#[test]
fn a_forged_hand_in_gets_few_replays() {
    let count_replays = |name: fn(u64) -> String| {
        let slow = |n: u64| {
            let mut code = Code::read(CODE).unwrap();
            code.challenge = name(n);
            code.end.0 = Time(590_000_000 + n);
            (name(n), Some(code.print()))
        };
        let sender = Sender { identity: "Eve".into(), browser_mark: 1 };
        let text = HandIn { sender, items: (0..200).map(slow).collect() }.print();
        Class::read([&unpack("", text)]).unwrap().submissions.iter().filter_map(Submission::code).count()
    };
    assert_eq!(count_replays(|_| "elect-s3".into()), 1);
    assert_eq!(count_replays(|n| format!("elect-s{n}")), 6);
}

#[test]
fn each_file_of_an_archive_and_each_mail_is_a_slice_of_its_own() {
    let mailbox = "From: a@x\n\nHello\n".repeat(30);
    let archive = zip(&[("Ann/a.png", PICTURE); 30]);
    let nested = zip(&[("Ann/all.zip", &archive), ("Bo/inbox", mailbox.as_bytes())]);
    for (bytes, files) in [(mailbox.as_bytes(), 30), (&archive[..], 30), (&nested[..], 60)] {
        let (source, slices) = finish_and_count(Source::unpack("class", bytes, decode_utf8));
        assert!(source.is_ok() && slices > files, "{slices} slices for {files} files");
    }
}
