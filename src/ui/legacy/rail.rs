//! The left rail, as a row of tabs above the views that the tools and the guide draw.

use std::rc::Rc;

use yew::prelude::*;

use crate::recording::link::locks::{Lock, Locks};
use crate::ui::base::moment::Moment;
use crate::ui::legacy::wrappers::pane;
use crate::ui::state::activities::lesson::LessonState;
use crate::ui::state::activities::lesson::preview::LessonPreview;
use crate::ui::state::model::console::ConsoleState;
use crate::ui::state::model::msg::Msg;
use crate::ui::state::model::operation_log;
use crate::ui::state::model::panes::Pane;
use crate::ui::state::model::reads::Comparison;
use crate::ui::state::tools::find::event_list::EventList;
use crate::ui::state::tools::find::search::SearchState;
use crate::ui::state::tools::screen::Rail as Tab;
use crate::ui::view::button::tabs;
use crate::ui::view::clients::Clients;
use crate::ui::view::console::Console;
use crate::ui::view::dials::SettingsPanel;
use crate::ui::view::events::Events;
use crate::ui::view::faults::Faults;
use crate::ui::view::figures::Figures;
use crate::ui::view::lesson::Panel;
use crate::ui::view::rules::Rules;
use crate::ui::view::tool::unless_locked;
use crate::words::language::phrase;

#[derive(Properties)]
pub struct Props {
    /// The open tab.
    pub tab: Tab,
    pub moment: Moment,
    /// The steps of each client operation.
    pub trails: operation_log::SharedOperationLog,
    /// The comparison of the four read modes.
    pub comparison: Rc<Comparison>,
    /// The search for a run that breaks a rule.
    pub searching: Rc<SearchState>,
    /// The list of events.
    pub listing: Rc<EventList>,
    /// Lessons and challenges.
    pub learning: Rc<LessonState>,
    /// Draft lessons that are being previewed.
    pub drafts: Option<Rc<LessonPreview>>,
    /// Whether a lesson is playing a part of the run.
    pub showing: bool,
    /// The console's state.
    pub talk: Rc<ConsoleState>,
    /// What an assignment locks.
    pub locks: Locks,
    pub send: Callback<Msg>,
}

impl PartialEq for Props {
    fn eq(&self, other: &Props) -> bool {
        let same_talk = Rc::ptr_eq(&self.talk, &other.talk)
            && Rc::ptr_eq(&self.learning, &other.learning)
            && self.showing == other.showing
            && self.drafts == other.drafts
            && Rc::ptr_eq(&self.comparison, &other.comparison)
            && Rc::ptr_eq(&self.searching, &other.searching)
            && Rc::ptr_eq(&self.listing, &other.listing);
        let same_place = (self.tab, self.locks) == (other.tab, other.locks);
        same_talk && same_place && (&self.moment, &self.send) == (&other.moment, &other.send)
    }
}

/// The left rail.
#[component]
pub fn Rail(props: &Props) -> Html {
    let (moment, send) = (props.moment.clone(), props.send.clone());
    let panel = match props.tab {
        Tab::Learn => {
            html! { <Panel key="learn" learning={props.learning.clone()} drafts={props.drafts.clone()} showing={props.showing} locks={props.locks} talk={props.talk.clone()} {send} /> }
        }
        Tab::Console => html! { <Console key="console" talk={props.talk.clone()} {send} /> },
        Tab::Events => html! { <Events key="events" listing={props.listing.clone()} {moment} {send} /> },
        Tab::Faults => html! { <Faults key="faults" {moment} {send} /> },
        Tab::Settings => html! { <SettingsPanel {moment} {send} /> },
        Tab::Figures => html! { <Figures key="figures" {moment} {send} /> },
        Tab::Rules => {
            html! { <Rules key="rules" rules={moment.cluster.rules} searching={props.searching.clone()} {send} /> }
        }
        Tab::Clients => {
            html! { <Clients key="clients" comparison={props.comparison.clone()} {moment} trails={props.trails.clone()} {send} /> }
        }
    };
    let panel = match props.tab {
        Tab::Settings | Tab::Rules => unless_locked(Lock::Settings, props.locks, panel),
        Tab::Faults => unless_locked(Lock::Faults, props.locks, panel),
        Tab::Console => unless_locked(Lock::Console, props.locks, panel),
        Tab::Learn | Tab::Events | Tab::Figures | Tab::Clients => panel,
    };
    let all = [
        (Tab::Learn, phrase!("top.learn")),
        (Tab::Console, phrase!("rail.commands")),
        (Tab::Events, phrase!("rail.events")),
        (Tab::Faults, phrase!("rail.faults")),
        (Tab::Settings, phrase!("rail.settings")),
        (Tab::Rules, phrase!("rail.rules")),
        (Tab::Figures, phrase!("rail.figures")),
        (Tab::Clients, phrase!("rail.clients")),
    ];
    let all = all.map(|(tab, label)| (label.text(), tab == props.tab, Msg::Rail(tab)));
    pane(Pane::Console, tabs(all.into(), &props.send), panel, &props.send)
}
