//! Tests that every code in a text is found, whole or as damaged, and stays with its own row or line.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::*;
use crate::lesson::code::Code;
use crate::lesson::hand_in::HandIn;

pub(super) const CODE: &str = "elect-s3.AWXFPk5xAlTrNDA0MDQ0LzEgdGltZW91dCBTMwoyOTEyNi8x";

pub(super) fn hand_in(identity: &str) -> String {
    let challenges = vec![("elect-s3".into(), Some(CODE.into())), ("hand-over".into(), None)];
    HandIn { sender: Sender { identity: identity.into(), browser_mark: 7 }, items: challenges }.print()
}

fn read(text: &str) -> Result<Class, Refusal> {
    Class::read([&Source::from_text("", &text.replace('#', CODE).replace('§', "#")).unwrap()])
}

/// Describes each entry of a text in which `#` stands for a result code: its author, and a sign for each submission. That
/// is `+` for an intact code, `!` for a damaged one, and `-` for none.
fn report(text: &str) -> Vec<String> {
    let class = read(text).unwrap_or_else(|refusal| panic!("{text}: {}", refusal.describe()));
    let sign = |submission: &Submission| match submission {
        Submission::Code(code) if Code::read_bare(code).is_ok() => '+',
        Submission::Code(_) | Submission::Unreadable(_) => '!',
        Submission::Missing => '-',
    };
    let describe = |entry: &Entry| {
        let author = match &entry.author {
            Author::Sender(sender) => format!("<{}>", sender.identity),
            Author::Row { cells, .. } => format!("[{}]", cells.join("/")),
            Author::Line { text, .. } => text.clone(),
            Author::Unknown | Author::Absent(_) => "?".into(),
        };
        author + &String::from_iter(class.submissions[entry.submissions.clone()].iter().map(sign))
    };
    class.entries.iter().map(describe).collect()
}

pub(super) fn wrap(text: &str, width: usize, gap: &str) -> String {
    text.as_bytes().chunks(width).map(|line| str::from_utf8(line).unwrap()).collect::<Vec<_>>().join(gap)
}

#[test]
fn a_hand_in_is_one_word_and_keeps_its_codes() {
    let code = hand_in(" José 李 ");
    assert!(code.chars().all(|letter| letter.is_ascii_alphanumeric()), "{code}");
    let class = read(&code).unwrap();
    assert_eq!(class.submissions, [Submission::Code(CODE.into())]);
    assert_eq!(class.assigned, ["elect-s3", "hand-over"].map(crate::lesson::homework::Item::parse));
    assert_eq!(
        class.entries[0].author,
        Author::Sender(Sender { identity: "José 李".into(), browser_mark: 7 })
    );
}

#[test]
fn a_very_repetitive_solution_can_be_read_back() {
    let code = format!("elect-s3.{}", "AAAA".repeat(5_000));
    let sender = Sender { identity: "Ann".into(), browser_mark: 7 };
    let text = HandIn { sender, items: vec![("elect-s3".into(), Some(code.clone()))] }.print();
    assert_eq!(read(&text).unwrap().submissions, [Submission::Code(code)]);
}

#[test]
fn a_hand_in_survives_any_line_break_at_any_column() {
    let gaps = [
        "\n",
        "\r\n",
        " \r\n> > ",
        "=\r\n",
        "=20\n",
        "=0D=0A=\n> ",
        "<br>",
        "<wbr/>",
        "<b=\nr>&g=\nt; ",
        "%0A",
        "</div><div class=3D\"a\">",
        "\\r\\n",
        "\u{200b}",
        "-\n",
        "\0",
        "&§8203;",
        "\"\n\"",
    ];
    let code = hand_in("Ann");
    for gap in gaps {
        for width in [1, 2, 7, 72, 76] {
            let text = format!("Dear Professor,\n{}\nBye", wrap(&code, width, gap));
            assert_eq!(report(&text), ["<Ann>+"], "{gap:?} after {width}");
        }
    }
}

#[test]
fn the_text_around_a_hand_in_plays_no_part() {
    let forms = [
        "Bo:*Thanks",
        "code*",
        "*2027",
        "Bo,\"a \"\"*\"\"\",x",
        "\"Bo,*\nCy,\"x",
        "<td>*</td>",
        "<*>",
        "'=*",
        "_*_",
        "{\"a\":\"\\n*\"}",
        "my-code.*",
        "<a href=\"x/§verify=*\">here</a>",
        "R&D *;",
        "done.Alternatively *",
        "*\n> *",
        "Message-ID: <a-b.AB12@x.org>\nhttps://x.org/a-b.AbC9 *",
    ];
    for form in forms {
        assert_eq!(report(&form.replace('*', &hand_in("Ann"))), ["<Ann>+"], "{form}");
    }
    assert_eq!(report(&(hand_in("Ann").to_uppercase() + &hand_in("Bo"))), ["<Ann>+", "<Bo>+"]);
    let latin =
        Source::from_file("a", &[b"Ren\xe9,", hand_in("René").as_bytes()].concat(), decode_utf8).unwrap();
    assert_eq!(Class::read([&latin]).unwrap().submissions.len(), 1);
}

#[test]
fn a_mail_may_have_its_text_and_its_attachments_in_base64() {
    let part = |text: &str| {
        let body = wrap(&STANDARD.encode(text), 76, "\r\n");
        format!("--b\r\nContent-Transfer-Encoding: BASE64\r\nContent-Type: text/plain\r\n\r\n{body}\r\n")
    };
    let mail = format!(
        "From: Cy\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n{}{}--b--",
        part(&format!("¡Hola! {}", hand_in("Ann"))),
        part(&hand_in("Bo"))
    );
    assert_eq!(report(&mail), ["<Ann>+", "<Bo>+"]);
    assert_eq!(report(&(part("\u{1}PNG a-b.AB12") + &part(&hand_in("Bo")))), ["<Bo>+"]);
    assert_eq!(report(&format!("Content-Transfer-Encoding: base64\n\n{}", hand_in("Bo"))), ["<Bo>+"]);
    assert_eq!(report(&part(&hand_in("Bo")[..70])), ["<Bo>!"]);
}

#[test]
fn every_cut_and_every_changed_letter_of_a_hand_in_is_reported() {
    let code = hand_in("Bo");
    let check = |damaged: &str| {
        let found = report(&format!("{}\nhere: {damaged} thanks\n{}", hand_in("Ann"), hand_in("Cy")));
        assert!(
            found == ["<Ann>+", "<Bo>!", "<Cy>+"] || found == ["<Ann>+", "?!", "<Cy>+"],
            "{damaged}: {found:?}"
        );
    };
    for at in 0..code.len() {
        let other = if code[at..].starts_with('q') { "z" } else { "q" };
        check(&[&code[..at], other, &code[at + 1..]].concat());
        check(&[&code[..at], &code[at + 1..]].concat());
        if at >= 10 {
            check(&code[..at]);
            check(&code[code.len() - at..]);
        }
    }
    check(&code[20..code.len() - 20]);
    assert_eq!(report(&code[..50]), ["<Bo>!"], "the beginning still says whom to ask");
    assert_eq!(report(&format!("{}\n{}", &code[..90], &hand_in("Cy")[30..])), ["<Bo>!", "?!"]);
}

#[test]
fn in_a_list_only_its_own_line_names_a_code() {
    let (head, tail) = CODE.split_at(20);
    let text = format!(
        "Dear Professor,\n#\nAnn Lee: #, #\n#\nLee, Bo: #\n# - Cy\n> Di {head}\n> {tail}\nhttps://x.org/?lang=es§verify=#\nBye"
    );
    assert_eq!(report(&text), ["+", "Ann Lee++", "+", "Lee, Bo+", "Cy+", "Di+", "+"]);
    let skipped = read(&text).unwrap().skipped;
    assert_eq!(
        Vec::from_iter(skipped.iter().map(|(place, text)| (place.line, &**text))),
        [(1, "Dear Professor,"), (10, "Bye")]
    );
    assert_eq!(report("Ann,#\nLee, Bo,#"), ["Ann+", "Lee, Bo+"]);
    assert_eq!(report("no code"), ["?!"]);
}

#[test]
fn a_damaged_result_code_is_reported() {
    let damaged = [
        CODE[..20].to_owned(),
        format!("{}…", &CODE[..12]),
        CODE.replace("elect", "Elect"),
        CODE.to_lowercase(),
        CODE.replace('-', "–"),
        CODE.replace("5x", "5×"),
        CODE.replace(".A", ".B"),
    ];
    for code in damaged {
        assert_eq!(report(&format!("Ann #\nBo {code}\nCy #")), ["Ann+", "Bo!", "Cy+"], "{code}");
    }
    for length in 0..CODE.len() {
        let rows = report(&format!("team,code\nRed,#\nGrey,{}\n", &CODE[..length]));
        assert!(rows == ["[Red]+", "[Grey]!"] || rows == ["[Red]+", "[Grey]-"], "{length}: {rows:?}");
    }
}

#[test]
fn a_table_is_read_with_any_separator_and_whatever_is_above_its_heading() {
    let tops = [
        "",
        "\n\n",
        "Homework 3\n",
        "Homework 3,,\n,,\n",
        "Course,Raft,2027\n\n",
        "Raft, week 3, part 1, late\n",
    ];
    for separator in [",", ";", "\t", "|"] {
        for top in tops {
            let table = "Name,Mail,Code\nDi,d@x,\n\"Lee, Ann\",a@x,\"#\n#\"\n,,\nBo,b@x,here: #\nCy,c@x,#,#\nEd,e@x,sorry\nEnd";
            let text = format!("{top}{table}").replace(',', separator);
            let ann = format!("[Lee{separator} Ann/a@x]++");
            assert_eq!(report(&text), ["[Di/d@x]-", &ann, "[Bo/b@x]+", "[Cy/c@x]++", "[Ed/e@x]-"], "{text}");
            let titles = read(&text).unwrap().tables.remove(0).titles;
            assert_eq!(Vec::from_iter(titles.iter().map(|title| &*title.text)), ["Name", "Mail"], "{text}");
        }
    }
}

#[test]
fn further_rows_of_titles_are_no_students() {
    let text = "Q1,Q2\nYour name,Your code\n\"{\"\"ImportId\"\":\"\"QID1\"\"}\",\"{\"\"ImportId\"\":\"\"QID2\"\"}\"\nAnn,#\nQ1,Q2\nBo,#";
    assert_eq!(report(text), ["[Ann]+", "[Bo]+"]);
    assert_eq!(Vec::from_iter(read(text).unwrap().skipped.iter().map(|(place, _)| place.line)), [1, 2, 3, 5]);
}

#[test]
fn a_hand_in_among_nameless_codes_keeps_its_own_name() {
    let text = format!("Name,Code\nAnn,{}\nBo,#\nCy,{} #", hand_in("A. Lee"), hand_in("Di"));
    assert_eq!(report(&text), ["<A. Lee>+", "[Bo]+", "<Di>+", "[Cy]+"]);
}

#[test]
fn a_broken_table_is_refused_with_its_line() {
    let tables = [
        ("Name,Code\nDi,#\n\"Ann,#\nBo,#", 3, Flaw::UnpairedQuote),
        ("Name,Answer,Code\n\nAnn,\"Raft is,#\nBo,\"x\",#", 3, Flaw::UnpairedQuote),
        ("Ann\t\"Raft is\t#\nBo\tit is 5\"\t#", 1, Flaw::UnpairedQuote),
        ("Name,Code\nBo,#\nLee, Ann,#", 3, Flaw::Misaligned),
        ("Name,Code\nLee, Ann,#\nBo,#", 2, Flaw::Misaligned),
        ("Name;Mail;Code\nBo;b@x;#\na@x;#", 3, Flaw::Misaligned),
    ];
    for (text, line, flaw) in tables {
        let refusal = read(text).expect_err(text);
        assert_eq!((refusal.place.line, refusal.flaw), (line, flaw), "{text}");
    }
    assert_eq!(
        report("Name,Answer,Code\nAnn,a 5\" disk,#\nBo,\"1,2\n3\",#"),
        ["[Ann/a 5\" disk]+", "[Bo/1,2\n3]+"]
    );
}
