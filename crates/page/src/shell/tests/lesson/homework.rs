//! Tests a link that holds several challenges.

use super::*;
use crate::features::guide::stops;
use crate::features::lessons::homework;
use crate::features::lessons::link::read_homework;
use crate::features::share::state::ShareAction;
use crate::lesson::homework::Item;
use crate::model::msg::Msg;
use crate::model::parameters::Parameters;
use crate::shell::visit::address;

const LINK: &str = "#homework=everybody-wins,vote-for-both";

fn press_next(model: &mut Model) -> Option<usize> {
    let msg = stops::lesson::of(model.open_lesson(), &model.visitor.course, false, false).next.msg?;
    update(model, msg);
    serve_requested_files(model);
    model.open_lesson().homework_position()
}

#[test]
fn homework_leads_through_its_challenges_and_back_to_a_skipped_one() {
    let mut model = open_address(LINK);
    assert_eq!(press_next(&mut model), Some(1));
    assert_eq!(press_next(&mut model), Some(0));
    enter_line(&mut model, "timeout S1");
    enter_line(&mut model, "timeout S2");
    assert_eq!(press_next(&mut model), Some(1));
    assert_eq!(press_next(&mut model), None);
    assert_eq!(homework::count_solved(model.open_lesson().homework(), &model.visitor.course), 1);
    update(&mut model, Msg::linked("#challenge=everybody-wins".into()));
    assert_eq!(model.open_lesson().homework_position(), None);
}

#[test]
fn the_address_and_a_shared_link_keep_the_homework() {
    let address = format!("{LINK}&challenge=vote-for-both&locks=hints");
    let mut model = open_address(&address);
    assert_eq!(model.open_lesson().homework_position(), Some(1));
    assert_eq!(address::derive(&model.page()), address);
    update(&mut model, ShareAction::Show);
    assert_eq!(model.place.screen.sharing.fragment(), LINK);
}

#[test]
fn a_faulty_name_does_not_block_the_other_challenges() {
    assert_eq!(
        read_homework(&Parameters::parse("#homework=a%2Cb,%20c,,a,../d,e).")),
        ["a", "b", "c", "e"].map(Item::parse)
    );
    let mut model = open_address("#homework=no-such,elect-s3");
    assert!(model.open_lesson().error().is_some());
    assert_eq!(press_next(&mut model), Some(1));
    assert_eq!(model.open_lesson().error(), None);
}
