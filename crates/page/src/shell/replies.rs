//! Applies a reply if its ticket is still valid. A reply never ends a job, but it can lead to an action that does.

use crate::features::lessons::course::{loading, progress_file, students};
use crate::features::puzzles;
use crate::features::real_servers::state::LiveReport;
use crate::features::screen;
use crate::features::share::dialog;
use crate::features::write_the_rule;
use crate::features::{self, be_a_server};
use crate::model::action::OpenAction;
use crate::model::layout::Overlay;
use crate::model::notice::Notice;
use crate::model::reply::{Reply, Ticket};
use crate::model::tickets;
use crate::model::visit::LateWork;
use crate::shell::actions::act;
use crate::shell::dispatch::update_course;
use crate::shell::drafts;
use crate::shell::model::Model;
use crate::shell::runs::storage_reports;
use crate::shell::update::finish;
use crate::shell::{self, search};
use crate::words::language::phrase;

/// Applies a reply, and returns whether more than the ring and the caption must be re-rendered.
///
/// The storage reports before the last part of the WebAssembly has loaded.
pub(super) fn deliver(model: &mut Model, ticket: Ticket, reply: Reply) -> bool {
    if !tickets::is_held(&model.page(), ticket) {
        return false;
    }
    match reply {
        Reply::Storage(report) => {
            if let Some(action) = storage_reports::update(model, report) {
                act(model, action);
            }
        }
        Reply::Live(LiveReport::More(text)) => {
            return model.services.live.as_mut().is_some_and(|live| live.receive(&text));
        }
        // A dropped file has the page's ticket, and is read at once.
        Reply::File { name, text }
            if ticket != Ticket::Page && !model.visit.is_waiting_for(LateWork::PickedFile) =>
        {
            offer_file(&mut model.place.screen.notice, name, text)
        }
        _ => update(model, reply),
    }
    true
}

fn update(model: &mut Model, reply: Reply) {
    match reply {
        // `deliver` handles it.
        Reply::Storage(_) => {}
        Reply::Live(report) => shell::live::take_report(model, report),
        Reply::Search(report) => search::on_worker_message(model, report),
        // Drafts have replaced the file meanwhile.
        Reply::CourseFile { file, .. }
            if model.services.drafts.as_ref().is_some_and(|it| it.file(&file).is_some()) => {}
        Reply::CourseFile { file, text } => {
            update_course(model, |model| shell::lessons::receive_file(model, &file, text))
        }
        Reply::Cases(text) => {
            loading::set_bank(&mut model.visitor.course, be_a_server::read_bank(text));
            model.with_round(|round, cx| round.sync(&cx.visitor.course));
        }
        Reply::DraftsJudged(report) => {
            update_course(model, |model| drafts::show_preview(model, report.as_deref()))
        }
        Reply::PuzzleSolved(solution) => model.with_puzzle(|open, _| puzzles::accept(open, *solution)),
        Reply::RuleChecked(checked) => {
            model.with_rule(|sheet, cx| write_the_rule::accept(sheet, cx, &checked))
        }
        Reply::Languages(languages) => {
            model.services.languages = languages;
            model.with_activity(|activity, cx| features::search::rebuild(activity, cx));
        }
        Reply::SavedRun { name, text } => return act(model, OpenAction::Text { name, text }.into()),
        Reply::File { name, text } => return act(model, OpenAction::File { name, text }.into()),
        Reply::ProgressFile(text) => model.with_course(|course, cx| progress_file::import(course, cx, &text)),
        Reply::Student(student) => students::receive(&mut model.visitor.course, *student),
        Reply::FileSaved(status) => model.place.screen.status = status,
        Reply::OneFile(status) => {
            // An open dialog covers the notice, and shows the status.
            model.place.screen.status.clone_from(&status);
            model.place.screen.notice = Some(Notice { text: status, offer: None });
        }
        Reply::LectureStatus(status) => model.place.lecture.set_status(status),
        Reply::Copied(is_done)
            if let Some(open) =
                model.place.activity.lesson_mut().filter(|open| open.at().copy_status == Some("")) =>
        {
            open.set_copy_status(dialog::describe_copy(is_done))
        }
        Reply::Copied(is_done) => dialog::report_copy(&mut model.place.screen.sharing, is_done),
        Reply::ReleaseFound(address) => {
            model.with_run(|run, _, cx| run.warnings.add_release_button(&mut cx.screen.notice, address))
        }
        Reply::PictureCopied(name) => screen::report_copied_picture(&mut model.place.screen, &name),
        Reply::PictureFailed(why) => {
            let text = phrase!("picture.failed", why = why).to_string();
            // The dialog that asked for the picture says why, or else the headline.
            if model.place.screen.overlay() == Some(Overlay::Share) {
                model.place.screen.status = text;
            } else {
                model.with_run(|run, _, _| run.timeline.refuse(&text));
            }
        }
        Reply::Failed(text) => model.place.screen.notice = Some(Notice { text, offer: None }),
    }
    finish(model, None);
}

/// Offers a file that has arrived after the visitor went on with something else.
fn offer_file(notice: &mut Option<Notice>, name: String, text: Result<String, String>) {
    *notice = Some(Notice::new(
        name.clone(),
        phrase!("finder.open").text(),
        OpenAction::File { name, text }.into(),
    ));
}
