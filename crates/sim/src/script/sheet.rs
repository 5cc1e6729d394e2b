//! Undoes what a spreadsheet does to lines of text: quoting (`"SET x ""a b"""`) and padding with separators (`heal,,`).

/// Cell separators.
const SEPARATORS: [char; 3] = [',', ';', '\t'];

/// Returns the text that was in the sheet. `None` if the text does not come from one.
pub fn unquote_spreadsheet(text: &str) -> Option<String> {
    SEPARATORS.into_iter().find_map(|separator| {
        // Without quoting or padding there is nothing to undo.
        let is_changed = |line: &str| line.starts_with('"') || line.ends_with(separator);
        if !text.lines().any(is_changed) {
            return None;
        }
        let rows: Vec<Vec<String>> =
            text.lines().map(|line| cells(line, separator)).collect::<Option<_>>()?;
        let width = rows.first()?.len();
        let is_even = rows.iter().all(|row| row.len() == width);
        let line = |row: &Vec<String>| {
            row.join(&separator.to_string()).trim_end_matches(separator).to_owned() + "\n"
        };
        is_even.then(|| rows.iter().map(line).collect())
    })
}

/// Splits a line into cells. Returns `None` if it is not valid CSV.
fn cells(line: &str, separator: char) -> Option<Vec<String>> {
    let mut cells = Vec::new();
    let mut rest = line;
    loop {
        let (cell, after) = match rest.strip_prefix('"') {
            Some(quoted) => quoted_cell(quoted)?,
            None => {
                let end = rest.find(separator).unwrap_or(rest.len());
                (rest[..end].to_owned(), &rest[end..])
            }
        };
        if !rest.starts_with('"') && cell.contains('"') {
            return None;
        }
        cells.push(cell);
        match after.strip_prefix(separator) {
            Some(next) => rest = next,
            None => return after.is_empty().then_some(cells),
        }
    }
}

/// Reads up to the closing quote; two quotes are one.
fn quoted_cell(mut rest: &str) -> Option<(String, &str)> {
    let mut cell = String::new();
    loop {
        let (before, after) = rest.split_once('"')?;
        cell += before;
        match after.strip_prefix('"') {
            Some(more) => {
                cell.push('"');
                rest = more;
            }
            None => return Some((cell, after)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::unquote_spreadsheet;

    #[test]
    fn only_spreadsheet_output_is_unquoted() {
        let text = "cluster 5\nSET x \"a, b\"\npartition S1,S2 | S3\n";
        let one_column = "cluster 5\n\"SET x \"\"a, b\"\"\"\n\"partition S1,S2 | S3\"\n";
        assert_eq!(unquote_spreadsheet(one_column).as_deref(), Some(text));
        for separator in [",", ";", "\t"] {
            let columns = "heal##\ngiven S1 log=1#1#4\n".replace('#', separator);
            let text = "heal\ngiven S1 log=1#1#4\n".replace('#', separator);
            assert_eq!(unquote_spreadsheet(&columns), Some(text));
        }
        let history = "{:process 0, :type :invoke}\n{:process 0, :type :ok}\n";
        for other in [text, "cluster 5\nheal\n", history, "{\"a\": 1,\n\"b\": 2}\n", "\"a\n", ""] {
            assert_eq!(unquote_spreadsheet(other), None, "{other}");
        }
    }
}
