//! Tests who counts as one student, and what the teacher is asked to check.

use super::*;
use crate::lesson::code::Code;
use crate::lesson::data::StepSummary;
use crate::lesson::hand_in::{HandIn, Sender};
use crate::lesson::pasted::Source;
use crate::lesson::verdict::Confirmed;
use crate::lesson::{Goal, Grade, Passage, Stage};
use crate::raft::Micros;
use crate::slices::finish;

const START: &str = "set timers=off fsync=0ms";

fn challenge(id: &str, title: &str, goal: &str) -> Challenge {
    Challenge {
        id: id.into(),
        title: title.into(),
        level: 1,
        par: 3,
        most: None,
        within: None,
        only: None,
        without: Vec::new(),
        start: START.to_owned().into(),
        written_start: None,
        view: None,
        goals: vec![Goal::try_from(Passage::from(goal.to_owned())).unwrap()],
    }
}

fn list_challenges() -> [Challenge; 2] {
    [challenge("elect-s3", "Elect S3", "leader"), challenge("hand-over", "Pass it on", "leader")]
}

/// Returns a code of the challenge `A` or `B`. These tests don't replay it, but take its last digits for its actions.
fn code(letter: char, actions: usize) -> String {
    format!("{}.AWXFPk5xAlTr{actions:04}", if letter == 'A' { "elect-s3" } else { "hand-over" })
}

fn hand_in(identity: &str, browser_mark: u64, solved: &[(char, usize)]) -> String {
    let find = |letter| solved.iter().find(|it| it.0 == letter).map(|(_, actions)| code(letter, *actions));
    let items = vec![("elect-s3".into(), find('A')), ("hand-over".into(), find('B'))];
    HandIn { sender: Sender { identity: identity.into(), browser_mark }, items }.print()
}

/// Reads texts in which each `#A` and `#B` stands for another solution of that challenge.
fn read(texts: &[&str]) -> Class {
    let mut sources = Vec::new();
    let mut actions = 0;
    for text in texts {
        let mut pieces = text.split('#');
        let mut text = pieces.next().unwrap().to_owned();
        for piece in pieces {
            actions += 1;
            text += &(code(piece.chars().next().unwrap(), actions) + &piece[1..]);
        }
        sources.push(Source::from_text("", &text).unwrap());
    }
    Class::read(&sources).unwrap()
}

fn choose(columns: &[&str], joined: &[&str]) -> Choices {
    let own = |texts: &[&str]| texts.iter().map(|text| text.to_string()).collect();
    Choices { columns: own(columns), joined: own(joined), aliases: Vec::new() }
}

fn mark(texts: &[&str], choices: &Choices) -> Marks {
    let challenges = list_challenges();
    let class = read(texts);
    let judge = |submission: &Submission| {
        let confirm = |challenge: &Challenge| {
            let code = submission.code().unwrap();
            let grade = Grade { actions: code[code.len() - 4..].parse().unwrap(), took: Micros(0) };
            Accepted::Challenge(Box::new(Confirmed { challenge: challenge.clone(), grade }))
        };
        let confirmed = challenges
            .iter()
            .find(|it| Some(Item::Challenge(it.id.clone())) == submission.item())
            .map(confirm);
        Judgement { verdict: confirmed.ok_or(VerifyError::Failed(String::new())), concern: None }
    };
    let judgements = Vec::from_iter(class.submissions.iter().map(judge));
    let roster = Roster::new(&class, choices);
    assert!(!roster.needs_choice, "{texts:?}");
    Marks::new(
        &Vec::from_iter(&Titled::list(challenges.iter(), &[])),
        &class,
        &roster,
        &Vec::from_iter(&judgements),
    )
}

/// Returns each student's name and solved challenges, with a `?` if another row may be the same person.
fn summarize(marks: &Marks) -> String {
    let describe = |row: &Row| {
        let solved = row.marks.iter().zip(['A', 'B']).filter(|(mark, _)| matches!(mark, Mark::Solved { .. }));
        let is_doubtful =
            row.remarks.contains("May be the same") || matches!(row.namesakes, Namesakes::Apart(_));
        let doubt = if is_doubtful { "?" } else { "" };
        format!("{}={}{doubt}", row.name, String::from_iter(solved.map(|(_, letter)| letter)))
    };
    marks.rows.iter().map(describe).collect::<Vec<_>>().join(" / ")
}

#[test]
fn equal_identities_from_one_browser_are_one_student_whose_best_solutions_count() {
    let spellings = [
        ("José Ruiz", " JOSE\u{301}  ruiz"),
        ("Nguyễn", "Nguye\u{302}\u{303}n"),
        ("김민수", "\u{1100}\u{1175}\u{11b7}민\u{3000}수"),
        ("Weiß", "WEISS"),
        ("2027 001", "２０２７001"),
    ];
    for (one, other) in spellings {
        let text = hand_in(one, 1, &[('A', 5), ('B', 2)]) + &hand_in(other, 1, &[('A', 3)]);
        let marks = mark(&[&text], &Choices::default());
        let best = [Mark::Solved { actions: 3, submission: 2 }, Mark::Solved { actions: 2, submission: 1 }];
        assert_eq!(
            (marks.rows.len(), &marks.rows[0].marks[..], &*marks.rows[0].remarks),
            (1, &best[..], ""),
            "{one}"
        );
    }
}

#[test]
fn namesakes_stand_side_by_side_until_the_teacher_joins_them() {
    let text = [
        hand_in("Wei Wang", 1, &[('A', 1)]),
        hand_in("Bo", 1, &[('A', 2)]),
        hand_in("wei wang", 2, &[('B', 1)]),
    ];
    let text = text.join("\n");
    let apart = mark(&[&text], &Choices::default());
    assert_eq!(summarize(&apart), "Wei Wang=A? / wei wang=B? / Bo=A");
    assert!(apart.rows[1].remarks.starts_with("2 rows have this name"), "{}", apart.rows[1].remarks);
    for name in ["WEI WANG", &apart.rows[0].key] {
        assert_eq!(summarize(&mark(&[&text], &choose(&[], &[name]))), "Wei Wang=AB / Bo=A");
    }
    let late = "First,Last,Code\nWei,Wang,#B";
    let text = hand_in("Wei Wang", 1, &[('A', 1)]);
    assert_eq!(
        summarize(&mark(&[&text, late], &choose(&["First", "Last"], &[]))),
        "Wei Wang=A? / Wei Wang=B?"
    );
    assert_eq!(summarize(&mark(&[&text, late], &choose(&["First", "Last"], &["Wei Wang"]))), "Wei Wang=AB");
}

#[test]
fn nearly_equal_identities_are_pointed_out() {
    let is_near = |one, other| {
        let text = hand_in(one, 1, &[('A', 1)]) + &hand_in(other, 2, &[('B', 1)]);
        mark(&[&text], &Choices::default()).rows[0].remarks == format!("May be the same student as {other}.")
    };
    let near = [
        ("José García", "Garcia, Jose"),
        ("Ann Lee", "Ann Le"),
        ("Jan Müller", "Jan Mueller"),
        ("Bob Ray", "Bob Rya"),
        ("0012345", "12345"),
    ];
    assert_eq!(near.map(|(one, other)| is_near(one, other)), [true; 5]);
    let far =
        [("Wang", "Yang"), ("20270815", "20270816"), ("Learner 1", "Learner 12"), ("Ann Lee", "Ann Roe")];
    assert_eq!(far.map(|(one, other)| is_near(one, other)), [false; 4]);
}

#[test]
fn identical_solutions_are_pointed_out_in_few_words_unless_there_are_hardly_any_others() {
    let remark = |size, actions| {
        let hand_in = |n: u64| hand_in(&n.to_string(), n, &[('A', actions), ('B', n as usize)]);
        mark(&[&String::from_iter((0..size).map(hand_in))], &Choices::default()).rows.remove(1).remarks
    };
    assert_eq!(remark(3, 3), "The same solution of “Elect S3” as 0 and 2.");
    assert_eq!(remark(30, 4), "The same solution of “Elect S3” as 29 others.");
    assert_eq!(remark(3, 2), "", "it is very short");
    assert_eq!(remark(30, 3), "", "it is at par, and everybody has it");
}

#[test]
fn the_names_from_one_browser_are_pointed_out_and_can_be_joined_in_pairs() {
    let names = [("Ann L", 1, 'A'), ("Ann Lee", 1, 'B'), ("Carl", 1, 'A'), ("Ann L", 2, 'A')];
    let text = names.map(|(name, browser, letter)| hand_in(name, browser, &[(letter, 1)])).join("\n");
    let apart = mark(&[&text], &Choices::default());
    assert_eq!(apart.rows[3].remarks, "The same browser also handed in as Ann L and Ann Lee.");
    let alias = (apart.rows[0].key.clone(), apart.rows[0].browser_users[0].0.clone());
    let mut choices = Choices { aliases: vec![alias], ..Choices::default() };
    let joined = mark(&[&text], &choices);
    assert_eq!(summarize(&joined).replace('?', ""), "Ann Lee=AB / Carl=A / Ann L=A");
    assert_eq!(SavedList::read(&apart.to_csv()).unwrap().check_kept_by(&joined), Ok(()));
    choices.separate(&joined, &joined.rows[0].key);
    assert_eq!(choices, Choices::default());
}

#[test]
fn a_hand_in_from_two_senders_stays_its_students_and_names_both() {
    let code = hand_in("Ann", 1, &[('A', 1)]);
    let table = format!("Id,Name,Code\n1,Ann Lee,{code}\n2,Bob Ray,{code}\n3,Cy Fox,sorry");
    let marks = mark(&[&table], &Choices::default());
    assert_eq!(marks.rows[0].remarks, "Several senders handed this in: 1, Ann Lee and 2, Bob Ray.");
    assert_eq!(marks.describe_size(), "1 student. 1 more row has no hand-in.");
    assert_eq!(marks.to_table()[1][6..9], ["line 2 · line 3", "1 · 2", "Ann Lee · Bob Ray"]);
    assert_eq!(marks.to_table()[2][..4], ["3, Cy Fox", "0", "0", "0"]);
}

#[test]
fn a_saved_list_may_only_gain_rows_and_marks() {
    let ann = format!("From: ann@x\n\n{}\n", hand_in("Ann", 1, &[('A', 1)]));
    let better = hand_in("Ann", 1, &[('A', 1), ('B', 1)]);
    let namesake = hand_in("Ann", 2, &[('A', 1), ('B', 1)]);
    let excuse = "From: bo@x\n\nSorry\n";
    let bo = format!("From: bo@x\n\n{}", hand_in("Bo", 3, &[('A', 1)]));
    let saved = mark(&[&ann, excuse], &Choices::default()).to_csv();
    let check = |saved: &str, texts: &[&str]| {
        SavedList::read(saved).unwrap().check_kept_by(&mark(texts, &Choices::default()))
    };
    assert_eq!(check(&saved, &[&bo, &namesake, &better]), Ok(()));
    assert_eq!(check(&saved, &[&ann]), Err(Loss::Student("bo@x".into())));
    assert_eq!(check(&saved, &[&namesake, excuse]), Err(Loss::Student("Ann".into())));
    let lower = Loss::Mark { name: "Ann".into(), challenge: "Elect S3".into() };
    assert_eq!(check(&saved, &[&hand_in("Ann", 1, &[('B', 1)]), excuse]), Err(lower));
    let lines: Vec<&str> = saved.lines().collect();
    for line in 0..lines.len() {
        for column in 0..lines[line].split(',').count() {
            let mut edited =
                Vec::from_iter(lines.iter().map(|it| Vec::from_iter(it.split(',').map(String::from))));
            edited[line][column] += " ill";
            let edited = Vec::from_iter(edited.iter().map(|cells| cells.join(","))).join("\n");
            assert!(
                SavedList::read(&edited).is_none() || check(&edited, &[&ann, excuse]).is_err(),
                "{edited}"
            );
        }
    }
    let without_checksums = "Name,Elect S3,Pass it on,Solved,Still missing,To check\nAnn,1,0,1,Pass it on,\n";
    assert_eq!(check(without_checksums, &[&better]), Ok(()));
}

#[test]
fn a_damaged_hand_in_is_listed_with_its_student_or_its_line() {
    let whole = hand_in("Ann", 1, &[('A', 1)]);
    let marks = mark(
        &[&format!("{}\n\n{}", &whole[..60], &hand_in("Bo", 2, &[('B', 1)])[30..])],
        &Choices::default(),
    );
    assert_eq!(summarize(&marks), "Ann= / Code 2=");
    assert!(
        marks.rows[0].remarks.contains("line 1 is damaged")
            && marks.rows[1].remarks.contains("line 3 is damaged")
    );
}

/// Returns each column with the number of students that it would give; empty if there is nothing to ask.
fn ask(texts: &[&str], choices: &Choices) -> String {
    let roster = Roster::new(&read(texts), choices);
    let columns = roster.columns.iter().filter(|_| roster.needs_choice);
    columns.map(|column| format!("{}:{}", column.title, column.students)).collect::<Vec<_>>().join(" ")
}

#[test]
fn the_teacher_is_asked_if_the_columns_would_give_different_students() {
    let tables = [
        ("ID,User,Mail,Code\n,Anonymous,a@x,#A\n,Anonymous,b@x,#B", "User:1 Mail:2", "Mail", "a@x=A / b@x=B"),
        (
            "시간,이름,코드\n3:00,김민수,#A\n3:10,이서연,#A\n4:00,김민수,#B",
            "시간:3 이름:2",
            "이름",
            "김민수=AB / 이서연=A",
        ),
        ("Name,UID,Code\nWei Wang,501,#A\nWei Wang,502,#B", "Name:1 UID:2", "uid", "501=A / 502=B"),
        ("1,Ann,#A\n2,Ann,#B", "Column 1:2 Column 2:1", "2", "Ann=AB"),
        ("Name,Mail,Code\nAnn,a@x,#A\n,b@x,#B", "Name:1 Mail:2", "Name", "Ann=A / Code 2=B"),
        ("A,B,Code\nx,p,#A\nx,q,#B\ny,q,#B", "A:2 B:2", "A", "x=AB / y=B"),
    ];
    for (table, question, column, students) in tables {
        assert_eq!(ask(&[table], &Choices::default()), question);
        assert_eq!(summarize(&mark(&[table], &choose(&[column], &[]))), students);
    }
    let both = mark(&["Name,UID,Code\nLi,501,#A\nLi,502,#B\nBo,503,#A"], &choose(&["Name", "UID"], &[]));
    assert_eq!(summarize(&both), "Li 501=A? / Li 502=B? / Bo=A");
}

#[test]
fn nothing_is_asked_if_every_choice_gives_the_same_students() {
    let usual = |texts: &[&str]| summarize(&mark(texts, &Choices::default()));
    assert_eq!(
        usual(&["Time,Name,Mail,Code\n10:00,Ann Lee,a@x,#A\n10:05,Bo Ray,b@x,#B"]),
        "Ann Lee=A / Bo Ray=B"
    );
    assert_eq!(usual(&["Name;Mail;Code\nAnn;a@x;#A\nann;A@x;#B\nBo;b@x;"]), "Ann=AB / Bo=");
    assert_eq!(usual(&["Name,Code\nAnn,#A\n,#B", "Ann: #B"]), "Ann=AB / Code 2=B");
}

#[test]
fn several_tables_are_compared_together() {
    let weeks = ["Time,Name,Code\n10:00,Ann,#A", "Time,Name,Code\n11:00,Ann,#B"];
    assert_eq!(ask(&weeks, &Choices::default()), "Time:2 Name:1");
    assert_eq!(summarize(&mark(&weeks, &choose(&["Name"], &[]))), "Ann=AB");
    let other = [weeks[0], "Hora,Alumno,Código\n1,Bo,#A\n2,Bo,#B"];
    assert_ne!(ask(&other, &choose(&["Name"], &[])), "");
    assert_eq!(summarize(&mark(&other, &choose(&["Name", "Alumno"], &[]))), "Ann=A / Bo=AB");
}

#[test]
fn two_mails_with_nameless_codes_never_become_one_student_unnoticed() {
    let mails = "From: Ann\nDear Professor,\n#A\n\nFrom: Bo\nDear Professor,\n#B";
    let marks = mark(&[mails], &Choices::default());
    assert_eq!(summarize(&marks), "Code 1=A / Code 2=B");
    assert_eq!(marks.rows[1].remarks, "Nobody can be given this: there is no name in line 7.");
    assert_eq!(marks.describe_size(), "0 students, and 2 rows without a name.");
    let marks = mark(&[&mails.replace('#', "My code: #")], &Choices::default());
    assert_eq!(marks.rows[0].remarks, "Counted as one student: line 3 and line 7.");
}

#[test]
fn a_homework_is_read_from_any_link_or_from_the_hand_ins() {
    let lesson = Checklist { id: "votes".into(), ..Checklist::default() };
    let known = Titled::list(list_challenges().iter(), &[lesson]);
    let class = read(&[&hand_in("Ann", 1, &[('B', 1)])]);
    let ids = |link| {
        let columns = choose_columns(&known, link, &class).unwrap();
        Vec::from_iter(columns.iter().map(|column| column.item.to_string())).join(" ")
    };
    assert_eq!(ids(""), "elect-s3 hand-over");
    assert_eq!(ids("#homework=lesson%3Avotes,elect-s3&lesson=votes"), "lesson:votes elect-s3");
    assert_eq!([ids("votes"), ids("#lesson=votes&step=a")], ["lesson:votes"; 2]);
    assert_eq!(ids("https://x.org/?lang=es#challenge=hand-over&locks=hints"), "hand-over");
    for link in [
        "#homework=hand-over%2celect-s3",
        "(x/#homework=hand-over,elect-s3).",
        "#homework=hand-over,elect-s3&amp;ask=a",
    ] {
        assert_eq!(ids(link), "hand-over elect-s3");
    }
}

#[test]
fn a_lesson_is_marked_from_a_hand_in_or_a_bare_code_and_in_any_edition() {
    let step = |id: &str| StepSummary { id: id.into(), title: id.into(), is_reading: false, challenge: None };
    // A challenge has the same id.
    let earlier = Checklist { id: "elect-s3".into(), title: "Votes".into(), steps: vec![step("a")] };
    let today = [Checklist { steps: vec![step("a"), step("b")], ..earlier.clone() }];
    let code = today[0].make_code();
    let hand_in = |identity: &str, browser_mark, code| {
        let items = vec![("lesson:elect-s3".into(), code), ("elect-s3".into(), None)];
        HandIn { sender: Sender { identity: identity.into(), browser_mark }, items }.print()
    };
    let unknown = Checklist { id: "other".into(), ..earlier.clone() }.make_code();
    let class = read(&[
        &hand_in("Ann", 1, Some(code.clone())),
        &hand_in("Bo", 2, Some(earlier.make_code())),
        &hand_in("Cy", 3, None),
        &format!("Dee: {code}\nEd: {}\nFlo: {unknown}", code.replace("s3", "s4")),
    ]);
    let judgements =
        Vec::from_iter(class.submissions.iter().map(|it| finish(Judgement::new(&[], &today, it))));
    let known = Titled::list(list_challenges().iter(), &today);
    let columns = choose_columns(&known, "", &class).unwrap();
    let roster = Roster::new(&class, &Choices::default());
    let table = Marks::new(&columns, &class, &roster, &Vec::from_iter(&judgements)).to_table();
    let rows = Vec::from_iter(table.iter().map(|row| row[..4].join(",")));
    let expected = [
        "Name,Lesson: Votes,Elect S3,Solved",
        "Ann,1,0,1",
        "Bo,1,0,1",
        "Cy,0,0,0",
        "Dee,1,0,1",
        "Ed,0,0,0",
        "Flo,0,0,0",
    ];
    assert_eq!(rows, expected);
    assert_eq!([&table[1][5], &table[4][5]], ["", ""], "everybody has the same code");
    assert!(table[2][5].contains("other questions or tasks"), "{}", table[2][5]);
}

#[test]
fn the_pasted_columns_follow_the_marks() {
    let text = "Name,Login,Room,Phone,Code\nAnn,UNI\\ann,-,+34 1,#A\nann,UNI\\ann,-,2-3,#B\nBo,b\\_o,-1,,";
    let csv = mark(&[text], &choose(&["Name"], &[])).to_csv();
    let expected = [
        "\u{feff}Name,Elect S3,Pass it on,Solved,Still missing,To check,From,Login,Room,Phone",
        "Ann,1,1,2,,,line 2 · line 3,UNI\\ann,-,'+34 1 · 2-3",
        "Bo,0,0,0,Elect S3 · Pass it on,,line 4,b_o,-1,",
    ];
    assert_eq!(
        Vec::from_iter(csv.split_terminator("\r\n").map(|row| row.rsplit_once(',').unwrap().0)),
        expected
    );
}

#[test]
fn no_delimiter_makes_a_formula() {
    for formula in ["=1+1", "+A1", "-A1", "@A1", "＝1"] {
        for before in ["", "Ann;", "Ann, ", "Ann\t", "Ann\n", "Ann;\"\""] {
            let cell = format!("\"{before}{formula};\"");
            let table = format!("Name,{cell},Code\n{cell},x{formula},#A\nBo,{cell},#B");
            let csv = mark(&[&table, &hand_in(&cell, 1, &[('A', 1)])], &choose(&["Name"], &[])).to_csv();
            let mut cells = csv.split([',', ';', '\t', '\n']).map(|cell| cell.trim_start_matches([' ', '"']));
            assert!(!cells.any(|cell| cell.starts_with(formula)), "{csv}");
            assert!(csv.contains(&format!("'{formula}")) && csv.contains(&format!("x{formula}")), "{csv}");
        }
    }
}

/// Plays a script in an earlier edition, and returns the concern about its code.
fn find_concern(earlier: &Challenge, script: &str, today: &Challenge, means: &Means) -> Option<Concern> {
    let mut stage = Stage::default();
    stage.play(&earlier.start);
    let set_up = stage.acts().len();
    assert_eq!(stage.play(&script.to_owned().into()), []);
    let code = Code::new(earlier, &stage.acts()[set_up..], stage.now()).print();
    let confirmed = finish(verify_code([today, earlier].into_iter(), &code)).unwrap();
    finish(Concern::find([(today, means), (earlier, &Means::default())].into_iter(), &code, &confirmed))
}

#[test]
fn a_valid_code_is_pointed_out_if_todays_challenge_would_not_accept_its_actions() {
    let earlier = challenge("elect", "Elect", "S2 term=1");
    let mut today = challenge("elect", "Elect", "leader S2");
    let any = Means::default();
    assert_eq!(find_concern(&earlier, "timeout S1\nrun 1s", &today, &any), Some(Concern::MissedGoal));
    assert_eq!(find_concern(&earlier, "timeout S2", &today, &any), None, "S2 wins after the code's end");
    assert_eq!(
        find_concern(&earlier, "timeout S2\nrun 1s\nkill S2\nstart S2", &today, &any),
        None,
        "S2 had won"
    );
    let no_crash = Means { only: Vec::new(), without: vec!["kill".into()] };
    let broken = Some(Concern::BrokenLimit("kill S1".into()));
    assert_eq!(find_concern(&today, "kill S1\ntimeout S2\nrun 1s", &today, &no_crash), broken);
    assert_eq!(find_concern(&today, "timeout S2\nrun 1s", &today, &no_crash), None);
    today.start.text += "\nrun 3s\nkill S3";
    assert_eq!(find_concern(&earlier, "timeout S2", &today, &any), None, "the start has changed");
}
