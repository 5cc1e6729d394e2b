//! Tests that an address opens the same thing after a mail or a course site has changed it.

use super::*;
use crate::features::lessons::link::Link;
use crate::model::route::{Route, Target};
use crate::recording::link::Link as RunLink;
use crate::recording::link::locks::Locks;
use crate::shell::visit::address;

const ENDINGS: [&str; 14] =
    [".", ",", ";", ":", "!", "?", ").", "]", "%3E", "%22", "'", "**", "%E3%80%82", "%E2%80%9D%20"];

#[test]
fn punctuation_and_escaped_separators_change_no_address() {
    let run = RunLink::default().encode();
    let addresses = [
        "#live",
        "#lessons",
        "#daily",
        "#verify",
        "#verify=R1.ab-_",
        "#puzzle",
        "#puzzle=7",
        "#rule",
        "#rule=vote",
        "#decide",
        "#decide=voting",
        "#decide=7",
        "#case=137",
        "#scenario=split-brain",
        "#plan=45",
        "#plan=90&lesson=05-replication&step=b",
        "#lesson=05-replication&step=elecci%C3%B3n",
        "#challenge=elect-s3",
        "#homework=elect-s3,hand-over",
        "#homework=lesson:01-one-server,hand-over",
        "#homework=elect-s3,hand-over&ask=Student%20number",
        "#homework=elect-s3,hand-over&challenge=hand-over",
        "#script=run%201s&slowed=30",
        &run,
    ];
    for address in addresses.into_iter().flat_map(|it| [it.into(), format!("{it}&locks=faults,solutions")]) {
        let expected = Route::parse(&address);
        assert!(expected.target != Target::Unknown && expected.unknown_lock.is_none(), "{address}");
        let escaped = address.replace(',', "%2C").replace('&', "&amp;");
        for spelling in [escaped.replace('&', "&amp;"), escaped, address] {
            for ending in ENDINGS {
                assert_eq!(Route::parse(&format!("{spelling}{ending}")), expected, "{spelling}{ending}");
            }
        }
    }
}

#[test]
fn homework_at_the_end_of_a_sentence_keeps_its_challenges_and_locks() {
    let model = open_address("#homework=outlive-two%2Cmake-logs-differ&amp;locks=faults%2csolutions.");
    assert_eq!(*model.open_lesson().link(), Link::challenge("outlive-two"));
    assert_eq!(model.open_lesson().homework().fragment(), "#homework=outlive-two,make-logs-differ");
    assert_eq!(model.visitor.locks, Locks::read("faults,solutions"));
}

#[test]
fn a_table_keeps_its_own_signs_and_loses_those_of_the_sentence() {
    for (address, table) in [("#logs=1,2/-/?", "1,2/-/?"), ("#logs=1%2C2/1/1%E3%80%82", "1,2/1/1")] {
        assert_eq!(address::derive(&open_address(address).page()), format!("#logs={table}"));
    }
    for ending in ENDINGS {
        assert_eq!(
            address::derive(&open_address(&format!("#logs=1,2/1/1{ending}")).page()),
            "#logs=1,2/1/1",
            "{ending}"
        );
    }
}

#[test]
fn a_script_keeps_every_character() {
    let values = ["end.", "a&b", "a&amp;b", "x#playlist=1", "#own-lesson=A", "?a=1&lesson=b", "a&slowed=1"];
    for text in values.map(|it| format!("SET k \"{it}\"")).into_iter().chain(["SET k a&b.".into()]) {
        for (ending, slowdown) in [("", None), ("&slowed=30", Some(30)), ("&utm_source=mail", None)] {
            let route = Route::parse(&format!("#script={}{ending}", text.replace(' ', "%20")));
            assert_eq!(route.target, Target::Script { text: text.clone(), slowdown });
        }
    }
}

#[test]
fn a_lock_that_is_not_understood_is_reported_and_closes_hints_and_solutions() {
    for (locks, quoted, expected) in
        [("faults,solut", "“solut”", "faults,hints,solutions"), ("", "“”", "hints,solutions")]
    {
        let mut model = open_address(&format!("#challenge=elect-s3&locks={locks}"));
        assert!(
            model.place.screen.notice.as_ref().unwrap().text.contains(quoted),
            "{:?}",
            model.place.screen.notice
        );
        assert_eq!(address::derive(&model.page()), format!("#challenge=elect-s3&locks={expected}"));
        update(&mut model, LessonAction::Hint);
        assert_eq!(model.open_lesson().at().hints, 0);
    }
}

#[test]
fn locks_do_not_hide_why_an_address_opened_nothing() {
    assert!(
        open_address("#scenario=nonesuch&locks=hints").place.screen.notice.unwrap().text.contains("nonesuch")
    );
}
