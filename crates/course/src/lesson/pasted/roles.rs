//! Says what a column means for the list of marks, by its title.
//!
//! This knows more words than `heading`, because a wrong guess here loses no row, and the teacher can correct it. Every word
//! of a title must still be known, so "Challenge name" is no student's name.

use super::heading::{self, Column, ROLES, is_among};

const MAX_TITLE_CHARS: usize = 100;

/// What a column holds. If a title has words of several roles, as "Group number" has, the later role counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Role {
    Unknown,
    Name,
    /// A bare "ID", which may be the number of a student or of a response.
    Id,
    StudentNumber,
    Group,
    Time,
    /// An email address or a login.
    Address,
    Code,
    /// Anything else that says nothing about who a student is, such as a written answer or a response's number.
    Remark,
}

impl Role {
    /// Returns whether it is an address or a number, which usually belongs to one person.
    pub(crate) fn is_personal(self) -> bool {
        matches!(self, Role::Address | Role::StudentNumber | Role::Id)
    }
}

/// The words that `heading` lacks, or doesn't tell apart. Those under `Unknown` may be part of any title.
const WORDS: [(Role, &str); 9] = [
    (
        Role::Unknown,
        "write type school university college campus institutional second modified on at taken primer segundo paterno materno \
        pila votre complet famille et vollständiger \
        cuál cual es su tus escribe introduce la el institucional inicio finalización última modificación 请 输入 填写 粘贴 你 您 的 \
        是 什么 地址 学校 开始 完成 提交 答卷 上次 修改 所用 于",
    ),
    (Role::Name, "surnames participante familienname élève étudiant 姓氏 名称 全名 學生 名稱"),
    (Role::Id, "id number nr no número numéro numero núm nº identifier identificador 编号 序号"),
    (
        Role::StudentNumber,
        "studentid sis sid matriculation registration roll matrícula matricula matrikelnummer matr dni nia niu carné carnet \
        expediente legajo cédula 学号 學號",
    ),
    (Role::Group, "groups grupos sección clase 组 组别"),
    (
        Role::Time,
        "started submitted submitdate completed hora comenzado finalizado enviado 时间 时间戳 时间戳记 日期 時間戳記",
    ),
    (Role::Address, "messagerie 电子邮箱 邮件 用户 登录 電子郵件"),
    (Role::Code, "成績碼"),
    (
        Role::Remark,
        "response respondent réponse attempt seed score points grade status state intento puntuación puntos calificación \
        estado 得分 分数 总分 状态",
    ),
];
/// The words that make "User full name" a name, while "User name" is a login.
const FULL_NAME_WORDS: &str = "full completo 全名";
/// The words that make a column of names one of given names, or one of surnames.
const HALF_NAME_WORDS: &str = "first given forename firstname pila vorname prénom имя 名 \
    last family surname surnames lastname apellido apellidos nachname familienname famille cognome фамилия 姓 姓氏";

/// Returns whether a column's title has a word for a given name or for a surname.
pub(crate) fn asks_for_half_a_name(title: &str) -> bool {
    title
        .to_lowercase()
        .split(|letter: char| !letter.is_alphanumeric())
        .any(|word| is_among(word, HALF_NAME_WORDS))
}

/// Returns the role of the column with this title.
pub(super) fn classify(title: &str) -> Role {
    // Forms number their questions, explain them in brackets, and add a digit to a title that they use themselves.
    let title = title.split(['(', '（', '\n']).next().unwrap_or_default().to_lowercase();
    if title.chars().count() > MAX_TITLE_CHARS {
        return Role::Unknown;
    }
    let mut words = Vec::new();
    for word in title.split(|letter: char| !letter.is_alphanumeric()) {
        let mut rest = word.trim_matches(char::is_numeric);
        while !rest.is_empty() {
            let Some(known) = find_first_word(rest) else { return Role::Unknown };
            words.push(known);
            rest = &rest[known.len()..];
        }
    }
    let roles: Vec<Role> = words.iter().filter_map(|word| look_up(word)).collect();
    let has_word = |list: &str| words.iter().any(|word| is_among(word, list));
    match roles.iter().copied().max().unwrap_or(Role::Unknown) {
        Role::Id if roles.iter().filter(|role| **role != Role::Unknown).count() > 1 => Role::StudentNumber,
        Role::Code if has_word(ROLES) => Role::StudentNumber,
        Role::Address if roles.contains(&Role::Name) && has_word(FULL_NAME_WORDS) => Role::Name,
        role => role,
    }
}

/// Returns the known word that a text is. Chinese has no spaces, so there it is the longest known word at the start.
fn find_first_word(text: &str) -> Option<&str> {
    if !text.contains(is_chinese) {
        return look_up(text).map(|_| text);
    }
    let mut starts = text.char_indices().rev().map(|(at, letter)| &text[..at + letter.len_utf8()]);
    starts.find(|start| look_up(start).is_some())
}

fn look_up(word: &str) -> Option<Role> {
    if let Some((role, _)) = WORDS.iter().find(|(_, words)| is_among(word, words)) {
        return Some(*role);
    }
    Some(match heading::look_up(word)? {
        Column::Unknown => Role::Unknown,
        Column::Name => Role::Name,
        Column::Detail => Role::Group,
        Column::Time => Role::Time,
        Column::Account => Role::Address,
        Column::Code => Role::Code,
        Column::Remark => Role::Remark,
    })
}

pub(crate) fn is_chinese(letter: char) -> bool {
    ('\u{3400}'..='\u{9fff}').contains(&letter)
}

/// Returns whether a cell is what Microsoft Forms writes in place of an address.
pub(super) fn is_anonymous(cell: &str) -> bool {
    is_among(&cell.trim().to_lowercase(), "anonymous anónimo anónima anonym anonyme 匿名")
}
