//! Recognises a table's heading by its words.
//!
//! `Di,Absent` has the same shape as `Name,Code`, so only known titles make a heading. An unknown heading is refused as a
//! student without a code, which loses nobody.

/// What a column holds. If a title has words of several kinds, as "Team name" has, the later kind counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Column {
    Unknown,
    Name,
    /// A number or a group, which can tell namesakes apart.
    Detail,
    /// When the row was handed in.
    Time,
    /// An address or a login, which can stand for a name.
    Account,
    Code,
    /// A written answer, which is never part of a label.
    Remark,
}

/// The words of titles. Those under `Unknown` may be part of any title.
const WORDS: [(Column, &str); 8] = [
    (
        Column::Unknown,
        "your full first middle last given family preferred display what is please enter paste here the of and s e address \
        sis result written start completion tu de del y completo electrónico dirección resultado marca adresse",
    ),
    (
        Column::Name,
        "name names surname forename firstname lastname fullname studentname nombre nombres apellido apellidos vorname nachname \
        nom prénom nome cognome naam 姓名 名字 学生姓名 姓 名 氏名 имя фамилия фио",
    ),
    (Column::Name, ROLES),
    (
        Column::Detail,
        "id studentid number nr team group section class número equipo grupo matrícula \
        matrikelnummer gruppe 学号 序号 班级 小组",
    ),
    (Column::Time, "date time timestamp fecha temporal 提交时间"),
    (Column::Account, "email mail user username login netid correo usuario 邮箱 电子邮件 用户名"),
    (Column::Code, "code codes resultcode código códigos codigo codice ergebniscode 成绩码 结果码 代码 код"),
    (
        Column::Remark,
        "answer essay comment comments remark remarks feedback respuesta comentario comentarios 答案 回答 备注",
    ),
];
/// Titles of a column of names that can also be a value in a student's row.
pub(super) const ROLES: &str = "student students participant pupil learner who estudiante alumno alumna 学生";

/// The kinds and titles of a table's columns.
pub(super) struct Heading {
    pub columns: Vec<Column>,
    pub titles: Vec<String>,
    /// Whether it has enough known titles to be a heading wherever it is. Otherwise it must be above the first code.
    pub is_certain: bool,
}

impl Heading {
    /// Reads a row as a heading; `None` if it may be a student's row.
    pub fn read(cells: &[String]) -> Option<Heading> {
        let first = cells.iter().position(|cell| !cell.trim().is_empty()).filter(|_| cells.len() > 1)?;
        let columns: Vec<Column> = cells.iter().map(|cell| classify(cell)).collect();
        let asks_for_name = cells
            .iter()
            .zip(&columns)
            .any(|(cell, column)| *column == Column::Name && !is_among(&cell.trim().to_lowercase(), ROLES));
        let is_heading =
            asks_for_name || columns[first] != Column::Unknown || columns.contains(&Column::Code);
        let is_certain = columns.iter().filter(|column| **column != Column::Unknown).count() > 1;
        is_heading.then(|| Heading { columns, titles: cells.to_vec(), is_certain })
    }
}

/// Returns the kind of a column. Every word of its title must be known, so "Student A" and "no code" are no titles.
fn classify(title: &str) -> Column {
    // Forms number their questions, and explain them in brackets.
    let title = title.split(['(', '（', '\n']).next().unwrap_or_default().to_lowercase();
    let words = title.trim_start_matches(char::is_numeric).split(|letter: char| !letter.is_alphanumeric());
    let mut column = Column::Unknown;
    for word in words.filter(|word| !word.is_empty()) {
        match look_up(word) {
            Some(kind) => column = column.max(kind),
            None if column >= Column::Code && word.chars().all(char::is_numeric) => {}
            None => return Column::Unknown,
        }
    }
    column
}

pub(super) fn look_up(word: &str) -> Option<Column> {
    WORDS.iter().find(|(_, words)| is_among(word, words)).map(|(kind, _)| *kind)
}

pub(super) fn is_among(word: &str, words: &str) -> bool {
    words.contains(word) && words.split(' ').any(|known| known == word)
}
