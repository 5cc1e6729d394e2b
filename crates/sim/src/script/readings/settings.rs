//! Finds a setting that lacks its equals sign: `set latency 60ms` would store the key `latency`.

use super::Ambiguity;
use super::spans::replace;
use crate::script::parse::parse_line;
use crate::script::settings::SettingInfo;
use crate::script::text::Word;
use crate::store::text::quoted;
use crate::words::language::phrase;

/// Refuses a `SET` of a setting's name to one of that setting's values, unless it names a client or has quotes.
pub(super) fn check(line: &str, words: &[Word]) -> Result<(), Ambiguity> {
    let [verb, name, value] = words else { return Ok(()) };
    let (Some(key), Some(value_text)) = (name.unquoted_text(), value.unquoted_text()) else { return Ok(()) };
    let Some((info, setting)) = find_setting(&key, &value_text).filter(|_| verb.is("set")) else {
        return Ok(());
    };
    let as_setting = replace(line, verb, value, &setting);
    // Only the store's commands have a client.
    if parse_line(&as_setting).is_ok_and(|line| line.is_some_and(|it| it.to_string().ends_with(&setting))) {
        let as_key = replace(line, verb, name, &format!("SET {}", quoted(key.as_bytes())));
        let ambiguity = Ambiguity::new(phrase!("mistake.setting_or_key", name = info.name));
        return Err(ambiguity.offering(as_setting).offering(as_key));
    }
    Ok(())
}

/// Returns whether `SET key value` needs quotes around its key, because it could mean a setting.
pub(in crate::script) fn is_read_as_setting(key: &[u8], value: &[u8]) -> bool {
    let (Ok(key), Ok(value)) = (str::from_utf8(key), str::from_utf8(value)) else { return false };
    find_setting(key, value).is_some()
}

/// Returns the setting of this name, and the statement that gives it this value; `None` if either is unknown.
fn find_setting(name: &str, value: &str) -> Option<(&'static SettingInfo, String)> {
    let info = SettingInfo::named(name.trim_end_matches(':'))?;
    let statement = parse_line(&format!("set {}={value}", info.name)).ok()??;
    Some((info, statement.to_string()))
}
