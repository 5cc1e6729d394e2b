//! Words of the form `NAME=VALUE`: first the name is completed, and then the value.

use super::super::settings::SETTINGS;
use super::Candidate;
use crate::sim::load::Kind;

/// A name and its possible values, or one sample if there are too many.
pub struct Pair {
    pub name: String,
    pub values: Vec<String>,
    pub sample: &'static str,
}

/// Completes the name; after `NAME=`, completes the value.
pub fn pairs(typed: &str, pairs: Vec<Pair>) -> Vec<Candidate> {
    let Some(at) = typed.find(['=', '!', '<', '>']) else {
        let begun = |Pair { name, values, sample }: &Pair| {
            let value = values.first().map_or(*sample, String::as_str);
            Candidate::partial(format!("{name}="), format!("{name}={value}"))
        };
        return pairs.iter().map(begun).collect();
    };
    let (name, after) = typed.split_at(at);
    let signs = after.len() - after.trim_start_matches(['=', '!', '<', '>']).len();
    let compared = &typed[..at + signs];
    let of_name = pairs.into_iter().filter(|pair| pair.name.eq_ignore_ascii_case(name));
    of_name.flat_map(|pair| pair.values).map(|value| Candidate::of(format!("{compared}{value}"))).collect()
}

/// Returns the settings of the run, or of a link.
pub fn settings(of_link: bool) -> Vec<Pair> {
    let infos = SETTINGS.iter().filter(|info| info.of_link || !of_link);
    let values = |offers: Vec<&str>| offers.into_iter().map(String::from).collect();
    infos.map(|info| Pair { name: info.name.into(), values: values(info.offers()), sample: "" }).collect()
}

/// Returns the options of `load`.
pub fn load() -> Vec<Pair> {
    let pair = |name: &str, values: Vec<String>| Pair { name: name.into(), values, sample: "" };
    vec![
        pair("rate", vec!["5/s".into()]),
        pair("mix", Kind::ALL.map(|(_, kind)| kind.to_string()).to_vec()),
        pair("keys", vec!["3".into()]),
    ]
}
