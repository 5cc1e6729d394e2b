//! Compares a saved list of marks with a new one, so that replacing it loses no student, no mark and nobody's text.
//!
//! Remarks and origins change as more hand-ins arrive. Each saved row therefore ends with a checksum, which tells those texts
//! from what somebody has written. A row whose checksum doesn't fit may lose no cell.

use std::collections::{BTreeMap, VecDeque};

use super::export::escape_formulas;
use super::spelling::fold;
use super::{JOINER, Marks, Namesakes, Row, name_or_number};
use crate::lesson::code::checksum;
use crate::words::language::phrase;

/// Begins a checksum, which a spreadsheet might otherwise take for a number.
const CHECKSUM_PREFIX: char = 'c';
const CHECKSUM_DIGITS: usize = 8;
/// The number of digits of the browser's mark that follow a checksum. They tell namesakes apart.
const BROWSER_DIGITS: usize = 4;

/// A list that [`Marks::to_csv`] has written, and that somebody may have edited since.
pub struct SavedList {
    headings: Vec<String>,
    rows: Vec<Vec<String>>,
}

/// What a new list would lose of a saved one.
#[derive(Debug, PartialEq, Eq)]
pub enum Loss {
    /// The title is empty if the column has none.
    Column(String),
    Student(String),
    /// A mark would be lower.
    Mark {
        name: String,
        challenge: String,
    },
    Text {
        name: String,
        text: String,
    },
}

/// What a saved column holds, with its position in the new list.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Column {
    Name,
    Mark(usize),
    Total(usize),
    Missing,
    /// The position is `None` if the new list needs no such column.
    Text(Option<usize>),
    Checksum,
}

/// A row of the saved list.
struct SavedRow<'a> {
    name: &'a str,
    cells: Vec<(Column, &'a str)>,
    /// Whether its checksum fits.
    is_unedited: bool,
    /// The digits of its browser's mark; empty if it has none.
    browser: &'a str,
}

/// Appends a row's checksum.
pub(super) fn seal(mut cells: Vec<String>, browser_mark: Option<u64>) -> Vec<String> {
    let browser = browser_mark.map(abbreviate).unwrap_or_default();
    cells.push(format!("{CHECKSUM_PREFIX}{}{browser}", sum_up(cells.iter().map(String::as_str))));
    cells
}

fn sum_up<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    let texts: Vec<&[u8]> =
        cells.map(|cell| cell.trim().as_bytes()).filter(|cell| !cell.is_empty()).collect();
    format!("{:0CHECKSUM_DIGITS$x}", checksum(&texts))
}

fn abbreviate(browser_mark: u64) -> String {
    format!("{:0BROWSER_DIGITS$x}", browser_mark % (1 << (4 * BROWSER_DIGITS)))
}

/// Returns the two numbers of a checksum's cell, or `None` if somebody has written something else there.
fn split_checksum(cell: &str) -> Option<(&str, &str)> {
    let digits =
        cell.strip_prefix(CHECKSUM_PREFIX).filter(|it| it.bytes().all(|byte| byte.is_ascii_hexdigit()))?;
    digits
        .split_at_checked(CHECKSUM_DIGITS)
        .filter(|(_, browser)| [0, BROWSER_DIGITS].contains(&browser.len()))
}

impl SavedList {
    /// Returns `None` if the text is no list of marks.
    pub fn read(text: &str) -> Option<SavedList> {
        let reader = csv::ReaderBuilder::new().has_headers(false).flexible(true).from_reader(text.as_bytes());
        let mut records =
            reader.into_records().flatten().map(|record| record.iter().map(String::from).collect());
        let headings: Vec<String> = records.next()?;
        let is_list =
            Marks::default().list_headings().iter().all(|title| headings.iter().any(|it| it == title));
        is_list.then(|| SavedList { headings, rows: records.collect() })
    }

    /// Checks that new marks only add rows and raise marks.
    ///
    /// # Errors
    /// Names the first thing that would be lost.
    pub fn check_kept_by(&self, marks: &Marks) -> Result<(), Loss> {
        let table = marks.to_table();
        let columns = self.match_columns(&table[0], marks.titles.len())?;
        let mut candidates: BTreeMap<String, VecDeque<usize>> = BTreeMap::new();
        for (position, row) in marks.rows.iter().enumerate() {
            for name in &row.earlier_names {
                candidates.entry(fold(&escape_formulas(name))).or_default().push_back(position);
            }
        }
        // How many saved rows with marks each new row can still stand for.
        let mut room: Vec<usize> = marks.rows.iter().map(Row::count_joined_rows).collect();
        for cells in &self.rows {
            let saved = SavedRow::new(cells, &columns)?;
            let key = if is_number(saved.name) { String::new() } else { fold(saved.name) };
            let has_marks = saved.count_solved() > 0;
            if key.is_empty() && saved.is_unedited && !has_marks || saved.cells.is_empty() {
                continue;
            }
            let candidates = candidates.entry(key).or_default();
            while candidates.pop_front_if(|first| has_marks && room[*first] == 0).is_some() {}
            let mut outcome = Err(saved.describe_loss());
            for &position in candidates.iter() {
                if (room[position] > 0 || !has_marks) && saved.has_browser_of(&marks.rows[position]) {
                    outcome = saved.check_kept_by(&table[position + 1], &table[0]).map(|()| position);
                    if outcome.is_ok() {
                        break;
                    }
                }
            }
            room[outcome?] -= usize::from(has_marks);
        }
        Ok(())
    }

    fn match_columns(&self, headings: &[String], challenges: usize) -> Result<Vec<Column>, Loss> {
        let mut free: Vec<usize> = (0..headings.len()).collect();
        let mut columns = Vec::new();
        for title in &self.headings {
            let found = free.iter().position(|position| headings[*position] == *title);
            columns.push(match found.map(|at| free.remove(at)) {
                Some(0) => Column::Name,
                Some(position) if position <= challenges => Column::Mark(position),
                Some(position) if position == challenges + 1 => Column::Total(position),
                Some(position) if position == challenges + 2 => Column::Missing,
                Some(position) if position == headings.len() - 1 => Column::Checksum,
                Some(position) => Column::Text(Some(position)),
                None if title == phrase!("codes.unused.column").text() => Column::Text(None),
                None => return Err(Loss::Column(title.clone())),
            });
        }
        Ok(columns)
    }
}

impl<'a> SavedRow<'a> {
    fn new(cells: &'a [String], columns: &[Column]) -> Result<SavedRow<'a>, Loss> {
        if cells.len() > columns.len() {
            return Err(Loss::Column(String::new()));
        }
        let all = columns.iter().copied().zip(cells.iter().map(|cell| cell.trim()));
        let cells: Vec<_> = all.filter(|(_, cell)| !cell.is_empty()).collect();
        let find = |wanted| cells.iter().find(|(column, _)| *column == wanted).map_or("", |(_, cell)| *cell);
        let (sum, browser) = split_checksum(find(Column::Checksum)).unwrap_or_default();
        let texts = cells.iter().filter(|(column, _)| *column != Column::Checksum).map(|(_, cell)| *cell);
        let is_unedited = sum == sum_up(texts);
        Ok(SavedRow { name: find(Column::Name), is_unedited, browser, cells })
    }

    fn count_solved(&self) -> usize {
        self.cells.iter().filter(|cell| matches!(cell, (Column::Mark(_), "1"))).count()
    }

    fn has_browser_of(&self, row: &Row) -> bool {
        self.browser.is_empty() || row.browser_marks.iter().any(|mark| abbreviate(*mark) == self.browser)
    }

    /// Returns what is lost if the new list has no such row.
    fn describe_loss(&self) -> Loss {
        match self.name {
            "" => Loss::Text { name: String::new(), text: self.cells[0].1.into() },
            name => Loss::Student(name.into()),
        }
    }

    fn check_kept_by(&self, new: &[String], headings: &[String]) -> Result<(), Loss> {
        let name = self.name.into();
        let is_title = |text: &str| {
            headings.iter().any(|it| it.trim_start_matches('\'') == text.trim_start_matches('\''))
        };
        for &(column, text) in &self.cells {
            let is_kept = match column {
                Column::Mark(at) if text == "1" && new[at] != "1" || text == "?" && new[at] == "0" => {
                    return Err(Loss::Mark { name, challenge: headings[at].clone() });
                }
                _ if self.is_unedited => true,
                Column::Name => text == new[0] || is_number(text),
                Column::Mark(_) => ["0", "1", "?"].contains(&text),
                Column::Total(at) => text == new[at] || text == self.count_solved().to_string(),
                Column::Missing => text.split(JOINER).all(is_title),
                Column::Text(at) => at.and_then(|at| new[at].strip_prefix(text)).is_some_and(is_end_of_word),
                Column::Checksum => split_checksum(text).is_some(),
            };
            if !is_kept {
                return Err(Loss::Text { name, text: text.into() });
            }
        }
        Ok(())
    }
}

impl Row {
    /// Returns the number of rows that this would be if the teacher had joined none.
    fn count_joined_rows(&self) -> usize {
        match self.namesakes {
            Namesakes::Joined(count) => count + self.aliases.len(),
            Namesakes::None | Namesakes::Apart(_) => 1 + self.aliases.len(),
        }
    }
}

fn is_end_of_word(rest: &str) -> bool {
    rest.is_empty() || rest.starts_with(' ')
}

/// Returns whether a name is only the number of a code, which changes as more codes arrive.
fn is_number(name: &str) -> bool {
    let number = name.trim_matches(|letter: char| !letter.is_ascii_digit()).parse::<usize>();
    number.is_ok_and(|number| number > 0 && name_or_number("", number - 1) == name)
}
