//! Tests who counts as one student, and what the teacher is asked to check.

use rand_core::{Rng, SeedableRng};
use rand_pcg::Pcg32;

use super::*;
use crate::lesson::code::Code;
use crate::lesson::pasted::read_class;
use crate::lesson::verdict::verify_code;
use crate::lesson::{Goal, Grade, Means, Passage, Stage};
use crate::raft::Micros;

const START: &str = "set timers=off fsync=0ms";

fn challenge(id: &str, title: &str, goal: &str) -> Challenge {
    Challenge {
        id: id.into(),
        title: title.into(),
        level: 1,
        par: 1,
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

/// Returns the marks of some texts, in which `#A` and `#B` stand for valid codes of two challenges.
fn mark(texts: &[&str], ticked: Option<&[String]>) -> Marks {
    let challenges =
        [challenge("elect-s3", "Elect S3", "leader"), challenge("hand-over", "Pass it on", "leader")];
    let editions: Vec<&Challenge> = challenges.iter().collect();
    let mut submissions = Vec::new();
    let mut authors = Vec::new();
    for text in texts {
        let class = read_class(
            &text.replace("#A", "elect-s3.AWXFPk5xAlTrNDA").replace("#B", "hand-over.AWXFPk5xAlTrNDA"),
        );
        submissions.extend(class.submissions);
        authors.extend(class.authors);
    }
    let judge = |submission: &Submission| match challenges.iter().find(|it| it.id == submission.challenge()) {
        Some(challenge) => {
            Ok(Confirmed { challenge: challenge.clone(), grade: Grade { actions: 1, took: Micros(0) } })
        }
        None => Err(VerifyError::Failed(String::new())),
    };
    let verdicts: Vec<_> = submissions.iter().map(judge).collect();
    let mut roster = Roster::new(&editions, &submissions, &authors);
    if let Some(ticked) = ticked {
        roster.tick(ticked).unwrap();
    }
    Marks::new(&editions, &roster, &submissions, &authors, &verdicts, &vec![None; verdicts.len()])
}

/// Returns each student's name and solved challenges, with a `?` if another student may be the same person.
fn summarize(marks: &Marks) -> String {
    let describe = |row: &Row| {
        let solved = row.marks.iter().zip(['A', 'B']).filter(|(mark, _)| matches!(mark, Mark::Solved { .. }));
        let doubt = if row.remarks.contains("May be the same") { "?" } else { "" };
        format!("{}={}{doubt}", row.name, String::from_iter(solved.map(|(_, letter)| letter)))
    };
    marks.rows.iter().map(describe).collect::<Vec<_>>().join(" / ")
}

fn check(cases: &[(&str, &str)]) {
    let found = Vec::from_iter(cases.iter().map(|(text, _)| summarize(&mark(&[text], None))));
    let wrong = Vec::from_iter(cases.iter().zip(found).filter(|((_, expected), found)| expected != found));
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn the_exports_of_forms_and_course_sites_give_one_row_for_each_student() {
    // In the rows, the letters stand for a running number, a time, an address, a given name, a surname, and so on.
    let exports = [
        ("Timestamp,Email Address,Score,Your full name,Result code", "T,E,S,G F,C"),
        ("Marca temporal,Nombre,Primer apellido,Código de estudiante,Código", "T,G,F,N,C"),
        ("时间戳记,你的姓名,请输入学号,请粘贴成绩码", "T,G F,N,C"),
        ("ID,Start time,Completion time,Email,Name,Name2,Result code", "R,T,T,anonymous,,G F,C"),
        ("ID,Start time,Completion time,Email,Name,Your name,Result code", "R,T,T,anonymous,,G F,C"),
        ("ID,Start time,Completion time,Email,Name,Who sends this?,Result code", "R,T,T,anonymous,,G F,C"),
        ("ID,Start time,Completion time,Email,Name,Name2,Result code", "R,T,T,E,G F,S,C"),
        (
            "Id,Hora de inicio,Hora de finalización,Correo electrónico,Nombre,Nombre2,Código",
            "R,T,T,anónimo,,G F,C",
        ),
        ("ID,开始时间,完成时间,电子邮件,名称,姓名,成绩码", "R,T,T,匿名,,G F,C"),
        ("序号,提交答卷时间,来源,1、您的姓名：,2、成绩码", "R,T,S,G F,C"),
        ("ID,Name,Student number,Code", "R,G F,N,C"),
        (
            "First name,Last name,ID number,Email address,State,Started on,Grade/10.00,Response 1",
            "G,F,N,E,S,T,S,C",
        ),
        ("Nombre,Apellido(s),Número de ID,Dirección de correo,Comenzado el,Respuesta 1", "G,F,,E,T,C"),
        ("User full name,Groups,Email address,Date,Your code", "G F,S,E,T,C"),
        ("name,id,sis_id,section,section_id,submitted,attempt,4711: Paste it,score", "G F,N,N,S,S,T,S,C,S"),
        ("Name,Challenge name,Email,Code", "G F,S,office@x.org,C"),
        ("", "R,T,G F,C"),
    ];
    for (titles, layout) in exports {
        for delimiter in [",", ";", "\t"] {
            let mut text = format!("{titles}\n");
            let rows = [
                ("Ann", "Lee", 501, "#A"),
                ("Ann", "Roe", 502, "#B"),
                ("ann", " LEE", 501, "#B"),
                ("Bo", "Li", 503, ""),
            ];
            for (nth, (given, family, number, code)) in rows.into_iter().enumerate() {
                let fill = |letter: char| match letter {
                    'R' => (nth + 2).to_string(),
                    'T' => format!("1/4/27 10:0{nth}:00"),
                    'E' => format!("{given}{number}@x.org"),
                    'G' => given.into(),
                    'F' => family.into(),
                    'N' => number.to_string(),
                    'S' => format!("v{nth}"),
                    'C' => code.into(),
                    other => other.into(),
                };
                text.extend(layout.chars().map(fill));
                text.push('\n');
            }
            let marks = mark(&[&text.replace(',', delimiter)], None);
            assert_eq!(summarize(&marks), "Ann Lee=AB / Ann Roe=B / Bo Li=", "{text}");
            assert_eq!(marks.describe_size().to_string(), "4 rows gave 3 students.");
        }
    }
}

#[test]
fn namesakes_stay_apart_and_rows_that_may_be_one_student_are_pointed_out() {
    check(&[
        ("ID,Name,Code\n501,Li,#A\n502,Li,#B", "Li 501=A? / Li 502=B?"),
        ("Name,Group,Code\nLi,Red,#A\nLi,Blue,#B\nBo,Red,#A", "Li Red=A? / Li Blue=B? / Bo=A"),
        ("Name,Email,Student ID,Code\nLi,a@x,7,#A\nLi,b@x,8,#B", "Li a@x=A / Li b@x=B"),
        ("Name,Email,Student ID,Code\nLi,a@x,7,#A\nLi,A@x,,#B", "Li=AB"),
        ("Name,Email,Code\nAnn Lee,a@x,#A\nA. Lee,a@x,#B", "Ann Lee=A? / A. Lee=B?"),
        ("Name,Email,Code\nAnn,a@x,#A\nAnn,,#B", "Ann a@x=A? / Ann=B?"),
        ("Name,Code\nJosé García,#A\n\"Garcia, Jose\",#B", "José García=A? / Garcia, Jose=B?"),
        ("姓名,学号,成绩码\n王芳,501,#A\n王 芳,５０１,#B", "王芳=AB"),
        ("Name,Code\nAnn Lee,#A\nAnn Le,#B", "Ann Lee=A? / Ann Le=B?"),
        ("Name,Code\nJan Müller,#A\nJan Mueller,#B", "Jan Müller=A? / Jan Mueller=B?"),
        ("Name,Email,Code\nAnn Lee,a@x,#A\nAna Lee,b@x,#B", "Ann Lee=A / Ana Lee=B"),
        ("Name,Code\nLearner 1,#A\nLearner 2,#B", "Learner 1=A / Learner 2=B"),
        ("Name,Code\nLi Nan,#A\nLin An,#B\nLi Na,#B", "Li Nan=A / Lin An=B / Li Na=B"),
        ("Team,Member,Code\nRed,Ann,#A\nRed,Bo,#B", "Red Ann=A / Red Bo=B"),
        ("Wug,Email,Code\nAnn Lee,a@x,#A\nBo Li,a@x,#A\nCy Roe,a@x,#B", "Ann Lee=A / Bo Li=A / Cy Roe=B"),
        ("Wug,Email,Code\nhard,a@x,#A\nfun,a@x,#A\neasy,a@x,#B", "a@x=AB"),
        ("hard,Ann Lee,#A\nfun,Ann Lee,#B", "hard Ann Lee=A? / fun Ann Lee=B?"),
        ("ID,Code\n1,#A\n2,#B", "1=A / 2=B"),
        ("Name,Code\nLee, Ann,#A\n\"Lee, Ann\",#B", "Lee Ann=AB"),
        ("Ann,#A,hard\nAnn,#B,easy", "Ann hard=A? / Ann easy=B?"),
        ("Ann,elect-s3,#A\nAnn,hand-over,#B", "Ann=AB"),
    ]);
}

#[test]
fn a_column_with_an_unknown_title_counts_where_the_recognised_ones_name_nobody() {
    check(&[
        (
            "Wug,Email,Mood,Code\nAnn Lee,a@x,fun,#A\nBo Li,,fun,#A\nBo Li,,hard,#B",
            "Ann Lee a@x=A / Bo Li=AB",
        ),
        ("Wug,Student ID,Code\nAnn,501,#A\nBo,,#A\nBo,,#B", "Ann 501=A / Bo=AB"),
        ("Wug,Email,Code\nAnn,a@x,#A\nAnnie,a@x,#B\nBo,,#A", "a@x=AB / Code 3=A"),
        ("Wug,Primer apellido,Código\nAna,Gil,#A\nEva,Gil,#B", "Ana Gil=A / Eva Gil=B"),
        ("Student ID,Wug,Code\n501,Ann Lee,#A\n501,Bo Li,#B", "501 Ann Lee=A? / 501 Bo Li=B?"),
        ("Student ID,Wug,Code\n501,Ann Lee,#A\n501,Ann Le,#B", "501=AB"),
        ("id,Q1,Code\n12,Ann Lee,#A\n21,Ann Lee,#B", "12 Ann Lee=A? / 21 Ann Lee=B?"),
        ("ID,Wug,Name,Code\n1,anonymous,,#A\n2,anonymous,,#B", "Code 1=A / Code 2=B"),
        ("Name,Partner,Code\nAnn Lee,Bo Li,#A\n,Ann Lee,#B", "Ann Lee=A / Code 2=B"),
        ("Name/Surname,Mood,Code\nAnn Lee,Fun,#A\nAnn Lee,Hard,#B", "Ann Lee=AB"),
        ("Surname,Mood,Code\nLee,fun,#A\nLee,hard,#B", "Lee=AB"),
        ("Nombre y apellidos,Ánimo,Código\nAna Gil,Bien,#A\nAna Gil,Mal,#B", "Ana Gil=AB"),
    ]);
}

#[test]
fn a_name_and_one_more_column_outweigh_a_typing_error_in_another() {
    check(&[
        ("Name,School email,DNI,Code\nLi,a@x,7,#A\nLi,a@,7,#B", "Li=AB"),
        ("Name,School email,DNI,Code\nLi,a@x,7,#A\nLi,a@x,8,#B", "Li=AB"),
        (
            "Name,Login,Email,Code\nLi,li1,o@x,#A\nLi,li2,o@x,#B\nBo,bo,o@x,#A",
            "Li li1=A? / Li li2=B? / Bo=A?",
        ),
        ("ID,Name,Code\n1,Li,#A\n2,Li,#B\n,Bo,#A", "Li 1=A? / Li 2=B? / Bo=A"),
    ]);
}

#[test]
fn an_extra_column_splits_no_student_by_an_empty_cell_or_a_mistyped_letter() {
    check(&[
        ("Name,DNI,Code\nLi,501,#A\nLi,,#B", "Li=AB"),
        ("Name,School email,Code\nLi,li@uni.edu,#A\nLi,li@uni.eud,#B", "Li=AB"),
        ("Participante,Email,Code\nAnn Lee,a@x,#A\nAnnie Lee,a@x,#B", "Ann Lee a@x=AB"),
        ("你的姓名,邮箱,成绩码\n王芳,a@x,#A\n王方,a@x,#B", "王芳 a@x=AB"),
        ("Name,DNI,Code\nLi,12345678Z,#A\nLi,12.345.678-Z,#B", "Li=AB"),
        ("Nombre,Primer apellido,DNI,Código\nAna,Martín,501,#A\nAna,Matín,501,#B", "Ana=AB"),
        ("Name,Clase,Code\nLi,Red,#A\nLi,Blue,#B", "Li=AB"),
        ("Participante,Email,Code\nAnn,a@x,#A\n,a@x,#B\nBo,,#A\nBo,,#B", "Ann a@x=AB / Bo=AB"),
    ]);
}

#[test]
fn an_extra_column_tells_students_apart_if_it_clearly_differs() {
    check(&[
        ("Name,DNI,Code\nLi,,#A\nLi,20270501,#A\nLi,20270502,#B", "Li=A? / Li 20270501=A? / Li 20270502=B?"),
        ("Name,School email,Code\nLi,liwei@x,#A\nLi,liwei2@x,#B", "Li liwei@x=A? / Li liwei2@x=B?"),
        ("Nombre,Primer apellido,Código\nLi,Wang,#A\nLi,Yang,#B", "Li Wang=A? / Li Yang=B?"),
        ("Nombre,Primer apellido,Código\nAna,Marín,#A\nAna,Martín,#B", "Ana Marín=A? / Ana Martín=B?"),
        (
            "Nombre,Primer apellido,DNI,Código\nAna,Marín,501,#A\nAna,Martín,502,#B",
            "Ana Marín=A / Ana Martín=B",
        ),
        ("Participante,Email,Code\nAnn Lee,a@x,#A\nBo Li,a@x,#B", "Ann Lee=A? / Bo Li=B?"),
        ("Email,Login,Code\no@x,ann,#A\no@x,bo,#B", "ann=A? / bo=B?"),
        ("Email,Student ID,Code\no@x,501,#A\no@x,502,#A\no@x,503,#B", "501=A / 502=A / 503=B"),
    ]);
}

#[test]
fn cells_show_what_a_column_holds_unless_plain_titles_settle_who_a_student_is() {
    check(&[
        ("Participante,Wug,Code\nLi,a@x,#A\nLi,b@x,#B", "Li a@x=A? / Li b@x=B?"),
        ("ID,Name,Wug,Code\n1,Li,501,#A\n2,Li,502,#A\n3,Li,501,#B", "Li 501=AB? / Li 502=A?"),
        ("Name2,Wug,Code\nLi,alee1,#A\nLi,alee2,#B", "Li alee1=A? / Li alee2=B?"),
        ("ID,First name,Wug,Code\n1,Ann,Lee,#A\n2,Ann,Roe,#B", "Ann Lee=A / Ann Roe=B"),
        ("Name2,Minutes,来自IP,Code\nLi,12,10.0.0.1,#A\nLi,9,10.0.0.2,#B", "Li=AB"),
        ("Name2,Room,Code\nLi,101,#A\nLi,102,#B\nBo,101,#A", "Li=AB / Bo=A"),
        ("Name,Partner,Code\nLi,a@x,#A\nLi,b@x,#B", "Li=AB"),
        ("ID,Nombre,Opinión,Código\n1,Ana,Bien,#A\n2,Ana,Mal,#B", "Ana=AB"),
        ("Surname,Mood,Code\nLee,Fun,#A\nLee,Hard,#B", "Lee=AB"),
    ]);
}

#[test]
fn the_numbers_of_a_class_list_are_no_running_numbers() {
    check(&[
        ("ID,Name,Code\n3,Li,#A\n1,Bo,#A\n2,Li,#B", "Li 3=A? / Bo=A / Li 2=B?"),
        ("序号,姓名,成绩码\n1,李娜,#A\n2,李娜,#A\n1,李娜,#B", "李娜 1=AB? / 李娜 2=A?"),
        ("1,Group A,#A\n2,Group A,#B", "1 Group A=A? / 2 Group A=B?"),
        ("No,Group,Notes,Code\n1,A,,#A\n2,A,,#B", "1 A=A / 2 A=B"),
        ("No,Group,Code\n1,A,#A\n2,A,#B", "1 A=A / 2 A=B"),
        ("ID,Name,Code 1,Code 2\n1,Li,#A,#B\n2,Li,#A,", "Li 1=AB? / Li 2=A?"),
        ("ID,Date,Name,Code 1,Code 2\n1,today,Li,#A,\n2,today,Li,,#B", "Li=AB"),
        ("ID,Name,Number,Code\n1,Li,1,#A\n2,Li,2,#B", "Li 1=A? / Li 2=B?"),
        ("ID,Name,Code\n3,Li,#A\n2,Bo,#A\n1,Li,#B", "Li=AB / Bo=A"),
        ("ID,Name,Code\n2,Émile,#A\n1,Li,#A\n3,Li,#B", "Émile=A / Li=AB"),
    ]);
}

#[test]
fn namesakes_that_only_a_running_number_tells_apart_are_pointed_out_and_one_tick_separates_them() {
    let text = "ID,Name,Code\n1,Li,#A\n2,Li,#B";
    assert_eq!(mark(&[text], None).rows[0].remarks, "Counted as one student: Li 1 and Li 2.");
    assert_eq!(
        mark(&["1. Li #A\n2. Li #B"], None).rows[0].remarks,
        "Counted as one student: 1. Li and 2. Li."
    );
    assert_eq!(summarize(&mark(&[text], Some(&["ID".into(), "Name".into()]))), "Li 1=A? / Li 2=B?");
}

#[test]
fn a_typed_list_may_say_which_challenge_a_code_is_for() {
    check(&[
        ("Ann\nElect S3: #A\nPass it on: #B\n\nBo\nElect S3: #A", "Ann=AB / Bo=A"),
        ("Ann:\nelect-s3: #A\nhand-over: sorry\nBo:\n- Elect S3: #A\nHand over: #B", "Ann=A / Bo=AB"),
        ("Ann\nElect S3\n#A\nPass it on\n#B\nBo\nElect S3\n#A", "Ann=AB / Bo=A"),
        ("Ana\nReto 1: #A\nReto 2: #B\nLuis\nReto 2: #B", "Ana=AB / Luis=B"),
        ("Ana\nReto 1: #A\nLuis\nReto 1: no pude\nReto 2: #B", "Ana=A / Luis=B"),
        ("王芳\n选举：#A\n交接：#B\n李明\n选举：#A\n交接：#B", "王芳=AB / 李明=AB"),
        ("Ann, Elect S3: #A\nann - Pass it on: #B", "Ann=AB"),
        ("Elect S3:\nAnn: #A\nBo: #A\nPass it on:\nAnn: #B", "Ann=AB / Bo=A"),
        ("Homework 2\n501: #A\n502: #A\n501: #B", "501=AB / 502=A"),
        ("1. Ann Lee #A\n2. ann  lee #B", "Ann Lee=AB"),
        ("Name: Ann Lee\nCode: #A\n\nName: Bo\nCode: #B", "Ann Lee=A / Bo=B"),
        ("Ann a@x #A\nAnn #B\nAnnie a@x #B", "Ann a@x=A? / Ann=B? / Annie a@x=B?"),
        ("Ann 501 #A\nAnn #B\n501 Annie #B", "Ann 501=A? / Ann=B? / 501 Annie=B?"),
        ("Hello,\nElect S3: #A", "Code 1=A"),
    ]);
}

#[test]
fn several_files_are_compared_in_what_they_have_in_common() {
    let files = ["First name,Last name,Email,Code\nAnn,Lee,a@x,#A", "ann lee: #B", "Elect S3: #A"];
    assert_eq!(summarize(&mark(&files, None)), "Ann Lee=AB / Code 3=A");
    let files = ["Name,Email,Code\nLi,a@x,#A", "Nombre,Correo,Código\nLi,b@x,#A\nLi,a@x,#B"];
    assert_eq!(summarize(&mark(&files, None)), "Li a@x=AB? / Li b@x=A?");
}

#[test]
fn late_codes_keep_their_names_if_their_list_lacks_the_ticked_column() {
    let form = "Name,Email,Code\nAnn Lee,a@x,#A";
    for late in ["Name,Code\nBo Li,#A\nbo li,#B", "Bo Li: #A\nbo li: #B"] {
        assert_eq!(summarize(&mark(&[form, late], Some(&["Email".into()]))), "Ann Lee a@x=A / Bo Li=AB");
    }
    let marks = mark(&[form, "Ann Lee: #B"], Some(&["Email".into()]));
    assert_eq!(summarize(&marks), "Ann Lee a@x=A? / Ann Lee=B?");
}

#[test]
fn rows_that_the_teacher_joins_are_pointed_out_if_they_disagree() {
    let marks = mark(&["Name,Email,Code\nAnn Lee,a@x,#A\nAnnie,a@x,#B"], Some(&["EMAIL".into()]));
    assert_eq!(summarize(&marks), "Ann Lee a@x=AB");
    assert_eq!(marks.rows[0].remarks, "Counted as one student: Ann Lee a@x and Annie a@x.");
}

#[test]
fn with_its_true_columns_ticked_a_generated_class_gets_its_true_marks() {
    for seed in 0..150 {
        let mut random = Pcg32::seed_from_u64(seed);
        let mut below = |limit: usize| random.next_u32() as usize % limit;
        let known = ["Nombre", "Apellido", "Student number", "ID", "Comment", "Code"];
        let titles = [known, ["Wug", "Blick", "Dax", "Fep", "Zorp", "Code"]][below(2)];
        let mut order = [0, 1, 2, 3, 4, 5];
        (1..order.len()).for_each(|at| order.swap(at, below(at + 1)));
        let mut writer = csv::WriterBuilder::new().delimiter(b",;\t"[below(3)]).from_writer(Vec::new());
        writer.write_record(order.map(|column| titles[column])).unwrap();
        // Each student has a number, and one of very few names.
        let names = Vec::from_iter(
            (0..6).map(|_| (["Ann Marie", "José", "芳"][below(3)], ["Lee", "Núñez"][below(2)])),
        );
        let mut expected: Vec<(usize, [bool; 2])> = Vec::new();
        for row in 1..=2 + below(14) {
            let student = below(names.len());
            let challenge = below(2);
            let mut retype = |text: &str| match below(4) {
                0 => text.to_uppercase(),
                1 => format!("{} ", text.replace(' ', "  ")),
                _ => text.into(),
            };
            let cells = [
                retype(names[student].0),
                retype(names[student].1),
                retype(&format!("s{}", 500 + student)),
                row.to_string(),
                ["fun", "hard, but fun", "one\ntwo", ""][below(4)].into(),
                ["#A", "#B"][challenge].into(),
            ];
            writer.write_record(order.map(|column| &cells[column])).unwrap();
            if !expected.iter().any(|(other, _)| *other == student) {
                expected.push((student, [false; 2]));
            }
            expected.iter_mut().find(|(other, _)| *other == student).unwrap().1[challenge] = true;
        }
        let text = String::from_utf8(writer.into_inner().unwrap()).unwrap();
        let ticked = Vec::from_iter(titles[..3].iter().map(|title| title.to_string()));
        let mut lists = vec![mark(&[&text], Some(&ticked))];
        lists.extend((titles == known).then(|| mark(&[&text], None)));
        for marks in lists {
            let number = marks.pasted_columns.iter().position(|column| column.title == titles[2]).unwrap();
            let read = |row: &Row| {
                let student = row.cells[number][1..].parse::<usize>().unwrap() - 500;
                (student, [0, 1].map(|at| row.marks[at] != Mark::Missing))
            };
            assert_eq!(Vec::from_iter(marks.rows.iter().map(read)), expected, "{text}");
        }
    }
}

#[test]
fn the_pasted_columns_follow_the_marks() {
    let text = "Name,Login,Room,Phone,Code\nAnn,UNI\\ann,-,+34 1,#A\nann,UNI\\ann,-,2-3,#B\nBo,b\\_o,-1,,";
    let expected = "\u{feff}Name,Elect S3,Pass it on,Solved,Still missing,To check,Login,Room,Phone\r\n\
        Ann,1,1,2,,,UNI\\ann,-,'+34 1 · 2-3\r\nBo,0,0,0,Elect S3 · Pass it on,,b_o,-1,\r\n";
    assert_eq!(mark(&[text], None).to_csv(), expected);
}

#[test]
fn no_delimiter_makes_a_formula() {
    for formula in ["=1+1", "+A1", "-A1", "@A1", "＝1"] {
        for before in ["", "Ann;", "Ann, ", "Ann\t", "Ann\n", "Ann;\"\""] {
            let cell = format!("\"{before}{formula};\"");
            let csv =
                mark(&[&format!("Name,{cell},Code\n{cell},x{formula},#A\nBo,{cell},#B")], None).to_csv();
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
    let confirmed = verify_code([today, earlier].into_iter(), &code).unwrap();
    Concern::find([(today, means), (earlier, &Means::default())].into_iter(), &code, &confirmed)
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
