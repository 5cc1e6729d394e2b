//! Where a hand-in came from. That is shown beside a student's marks, but never decides whose a hand-in is.

use super::shorten;
use super::source::Envelope;
use super::table::is_address;

/// The number of cells that name a row without an address.
const MAX_NAMING_CELLS: usize = 3;
/// A longer cell is an answer.
const MAX_NAMING_CHARS: usize = 80;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Origin {
    /// The same number for everything in one mail, student's folder or row, or else in one file.
    pub id: usize,
    /// The mail's sender, the file, or the line.
    pub text: String,
    /// The mail's sender, the name of the student's folder, or the cells that name the row; otherwise empty.
    pub sender: String,
    /// The part of `sender` that stays the same if one person hands in twice.
    pub address: String,
    /// The table's position among those of the class, and the row's text in each of its columns.
    pub row: Option<(usize, Vec<String>)>,
}

impl Origin {
    pub(super) fn of_envelope(id: usize, envelope: &Envelope) -> Origin {
        let Some(mail) = &envelope.mail else {
            let name = envelope.path.rsplit('/').next().unwrap_or_default();
            return Origin { id, sender: name.into(), address: name.into(), ..Origin::default() };
        };
        let sender = match (mail.name.as_str(), mail.address.as_str()) {
            ("", "") => envelope.path.clone(),
            (only, "") | ("", only) => only.into(),
            (name, address) => format!("{name} <{address}>"),
        };
        let address = if mail.address.is_empty() { &mail.name } else { &mail.address };
        Origin { id, text: sender.clone(), sender, address: address.to_lowercase(), row: None }
    }

    /// Names a row by its address and its first cell without digits, or else by its first cells that aren't times.
    pub(super) fn of_row(id: usize, text: String, table: usize, cells: Vec<String>) -> Origin {
        let is_name =
            |cell: &&str| cell.contains(char::is_alphanumeric) && cell.chars().count() <= MAX_NAMING_CHARS;
        let short = || cells.iter().map(String::as_str).filter(is_name);
        let has_digit = |cell: &str| cell.contains(char::is_numeric);
        let address = short().find(|cell| is_address(cell));
        let name = short().find(|cell| !has_digit(cell) && !cell.contains('@'));
        let sender = shorten(&match (name, address) {
            (Some(name), Some(address)) => format!("{name} <{address}>"),
            (None, Some(address)) => address.into(),
            (_, None) => {
                let names = short().filter(|cell| !has_digit(cell) || !cell.contains(':'));
                names.take(MAX_NAMING_CELLS).collect::<Vec<_>>().join(", ")
            }
        });
        let address = address.unwrap_or(&sender).to_lowercase();
        let sender = if sender.is_empty() { text.clone() } else { sender };
        Origin { id, text, sender, address, row: Some((table, cells)) }
    }
}
