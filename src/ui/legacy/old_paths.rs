//! Where the public items of release 0.1.0 were, for programs written against it. New code uses the paths that
//! [`crate::ui`] names.

#![allow(missing_docs)]

pub use crate::ui::base::moment::Moment;
pub mod app {
    pub use crate::ui::base::direction::Direction;
    pub use crate::ui::browser::run_files::import;
    pub use crate::ui::page::{App, AppMsg as Call};
    pub use crate::ui::state::activities::lesson::update::LessonMsg as Learn;
    pub use crate::ui::state::model::msg::{
        Msg, SelectableKind as Kind, SideEffect as Errand, UserAction as Deed,
    };
    pub use crate::ui::state::model::{Model, StartupInput as Remembered};
    pub use crate::ui::state::run::set_button::NextSetCommand as NextSet;
    pub use crate::ui::state::shell::update::update;
    pub use crate::ui::state::tools::find::explain::ExplainMsg as Wish;
    pub use crate::ui::state::tools::screen::{Dialog, Panel, Preferences as Look, Rail, Theme};
    pub mod asking {
        pub use crate::ui::state::tools::find::explain::{
            ExplainMsg as Wish, OpenExplanation as Asked, update as ask,
        };
    }
    pub mod assigning {
        pub use crate::ui::state::run::assignment::{
            allows, append_locks as locked, forbids, lock, parse_locks as of_fragment, show_locks as tell,
        };
    }
    pub mod black_box {
        pub use crate::ui::page::panic_backup::{install_hook as watch, last_run, refresh as note};
    }
    pub mod branches {
        pub use crate::ui::state::run::branches::undo::{
            discard_step as nothing_done, push_step as remember, record_playhead as done_here,
            replace_run as instead,
        };
        pub use crate::ui::state::run::branches::{
            Branch, BranchMsg as Fork, Branches, change, describe_fork as said, fork,
        };
    }
    pub mod clock {
        pub use crate::ui::base::clock::{digits, milliseconds, seconds, seconds_with_one_decimal as tenths};
    }
    pub mod comparing {
        pub use crate::ui::state::run::compare_runs::{
            CompareMsg as Wish, HISTORY_SIZE as BOX, RunComparison as Beside, update as wish,
        };
    }
    pub mod deeds {
        pub use crate::ui::state::run::actions::{
            has_slow_clock as is_slow, next_selection as next, statement, statement_for_server as to_server,
        };
    }
    pub mod drafting {
        pub use crate::ui::state::activities::lesson::preview::{
            LessonPreview as Drafts, PreviewMsg as Draft, update as draft,
        };
    }
    pub mod editing {
        pub use crate::ui::state::tools::console::editing::{Edit, edit};
    }
    pub mod hearing {
        pub use crate::ui::state::tools::console::command::{
            LastStatement as Heard, known_names as names, run_command_line as hear,
        };
        pub mod own {
            pub use crate::ui::state::tools::console::command::page_commands::{
                completions as offers, usage,
            };
        }
    }
    pub mod kept {
        pub use crate::ui::state::run::saved_run::{
            LoadError as Unkept, SavedRun as Kept, is_modified, read, serialize as text, write,
        };
    }
    pub mod learning {
        pub use crate::ui::browser::lessons::read_file;
        pub use crate::ui::state::activities::lesson::LessonState as Learning;
        pub use crate::ui::state::activities::lesson::loading::LoadState as Load;
        pub use crate::ui::state::activities::lesson::opening::{on_run_replaced as left, open};
        pub use crate::ui::state::activities::lesson::update::{LessonMsg as Learn, update as learn};
        pub use crate::ui::state::model::lesson::place::{
            AnswerState as Answer, SolutionState as Solution, StepState as Place,
        };
        pub mod data {
            pub use crate::ui::state::model::lesson::data::read::{
                definitions as words, index, lesson, passage, sheet,
            };
            pub use crate::ui::state::model::lesson::data::{
                Ask, Choice, Definitions as Words, Index, IndexEntry as Listed, Lesson, Part, Sheet, Step,
                Task,
            };
        }
        pub mod follow {
            pub use crate::ui::state::activities::lesson::sync::{
                before_action as before_acting, sync_step as follow,
            };

            pub fn acted(model: &mut crate::ui::state::model::Model) {
                if model.learning.task().is_none() {
                    crate::ui::state::activities::lesson::opening::adopt_run(model);
                }
            }
        }
        pub mod link {
            pub use crate::ui::state::model::lesson::link::Link;
        }
        pub mod place {
            pub use crate::ui::state::model::lesson::place::{
                AnswerState as Answer, SolutionState as Solution, StepState as Place,
            };
        }
        pub mod progress {
            pub use crate::ui::state::model::lesson::progress::{
                FILE_HEADER as MARK, Progress, StepOutcome as Mark,
            };
        }
        pub mod show {
            pub use crate::ui::state::activities::lesson::show::{
                Stretch, advance, finish, is_under_way, play_to as reach,
            };
        }
        pub mod stage {
            pub use crate::ui::state::model::lesson::stage::{
                Moment, StagedRun as Staged, earlier_scripts as before, stage,
            };
        }
        pub mod steps {
            pub use crate::ui::state::activities::lesson::steps::{
                next_lesson, on_loaded as arrived, open_step as go, pending_file as lacking, step,
            };
        }
    }
    pub mod linking {
        pub use crate::ui::state::tools::find::highlight::{
            ATTRIBUTES, events_of_entry as about, format_attribute as name, highlighted as lit,
            lane_of as lane, parse_attribute as named,
        };
    }
    pub mod listing {
        pub use crate::ui::state::model::event_list::filter::{Filter, servers};
        pub use crate::ui::state::model::event_list::found::EventMatches as Found;
        pub use crate::ui::state::model::event_list::kind::{Kind, note_of};
        pub use crate::ui::state::tools::find::event_list::{
            EventList as Listing, EventListMsg as Browse, ListedRow, RowPosition as Place,
            ScanStatus as Farther, is_scanning as looks, sync as follow, update as browse,
        };
    }
    pub mod model {
        pub use crate::ui::state::model::{Model, StartupInput as Remembered};
    }
    pub mod msg {
        pub use crate::ui::base::direction::Direction;
        pub use crate::ui::state::model::msg::{
            Msg, SelectableKind as Kind, SideEffect as Errand, UserAction as Deed,
        };
    }
    pub mod next_set {
        pub use crate::ui::state::run::set_button::NextSetCommand as NextSet;
    }
    pub mod picker {
        pub use crate::ui::browser::picker::{is_supported as is_there, open, save};
    }
    pub mod playback {
        pub use crate::ui::state::model::time::playback::{
            DEFAULT_SPEED as FIRST_STOP, Pace, Playback, SPEEDS as STOPS,
        };
    }
    pub mod presenting {
        pub use crate::ui::state::activities::lesson::presenter::{
            PresenterMsg as Wish, SpeakerNotes as Desk,
        };
    }
    pub mod reading {
        pub use crate::ui::state::model::time::throttled_frame::ThrottledFrame as Reading;
    }
    pub mod runs {
        pub use crate::ui::state::run::autosave::{
            branch_off, needs_saving as is_to_be_kept, schedule_save as touched,
        };
        pub use crate::ui::state::tools::runs::opening::resume;
        pub use crate::ui::state::tools::runs::{
            Runs, RunsMsg as Change, SavedRunInfo as Shelved, TextHash as Mark, change, hash_text as mark,
        };
    }
    pub mod screen {
        pub use crate::ui::state::tools::screen::{Dialog, Panel, Preferences as Look, Rail, Screen, Theme};
    }
    pub mod searching {
        pub use crate::ui::state::tools::find::search::{
            CLUSTER_SIZES as SERVERS, EVENT_LIMITS as EVENTS, RUN_LIMITS as RUNS, SearchMsg as Step,
            SearchState as Searching, SearchStatus as Standing, update as search, with_separators as grouped,
        };
    }
    pub mod sharing {
        pub use crate::ui::state::tools::sharing::{
            LinkOption as Choice, ShareMsg as Share, Sharing, open, reopen_after_reload as come_back,
            update as share,
        };
    }
    pub mod stepping {
        pub use crate::ui::state::tools::console::script_runner::{
            Cases, ScriptMsg as Lines, ScriptRunner as Stepping, is_running as goes, open_and_run as begin,
            run_batch as go_on, stop, update as step,
        };
    }
    pub mod update {
        pub use crate::ui::state::shell::update::update;
    }
}
pub mod beside {
    pub use crate::ui::view::compare_runs::view;
}
pub mod branches {
    pub use crate::ui::view::branches::view;
}
pub mod caption {
    pub use crate::ui::state::model::caption::{CaptionState as Telling, CaptionText as Told};
    pub use crate::ui::view::caption::{Caption, Props};
}
pub mod clients {
    pub use crate::ui::view::clients::{Clients, Props, inspector_view as inspected};
    pub mod fate {
        pub use crate::ui::state::model::fate::{Fate, Fates, Operation};
    }
    pub mod trail {
        pub use crate::ui::state::model::operation_log::{
            OperationEvent as What, OperationLog as Trails, SharedOperationLog as Shared, Step,
        };
    }
}
pub mod console {
    pub use crate::ui::base::ids::COMMAND_LINE_ID as COMMAND;
    pub use crate::ui::view::console::{Console, Props, sentence};
    pub mod answer {
        pub use crate::ui::state::model::console::answer::{
            ReplicationState as Place, RequestStatus as Said, describe_call as told, latest_sequence,
        };
    }
    pub mod line {
        pub use crate::ui::view::console::line::{CommandLine, Props, suggestion_list as offers, usage};
    }
    pub mod offers {
        pub use crate::ui::state::model::console::suggestions::Suggestions as Offers;
    }
    pub mod talk {
        pub use crate::ui::state::model::console::ConsoleState as Talk;
        pub use crate::ui::state::model::console::line::{
            ErrorSpan as Fault, Line, LineContent as Words, sync as follow,
        };
    }
}
pub mod dialogs {
    pub use crate::ui::view::dialogs::{Dialogs, Props};
}
pub mod dials {
    pub use crate::ui::view::dials::{Props, SettingsPanel as Dials};
    pub mod presets {
        pub use crate::ui::state::run::presets::{PRESETS, Preset};
    }
}
pub mod embed {
    pub use crate::ui::state::run::embed::{
        SIZES, base_url as page_of, is_requested as is_asked_for, snippet,
    };
    pub use crate::ui::view::embed::full_page_link as way_out;
}
pub mod events {
    pub use crate::ui::base::ids::NOTE_FIELD_ID as NOTE;
    pub use crate::ui::view::events::{Events, Props};
}
pub mod faults {
    pub use crate::ui::view::faults::{Faults, Props};
    pub mod machine {
        pub use crate::ui::view::faults::machine::{clock_and_disk, row};
    }
}
pub mod figures {
    pub use crate::ui::view::figures::{Figures, Props};
    pub mod chart {
        pub use crate::ui::state::tools::picture::chart::{
            Chart, HEIGHT, StyledPath as Mark, WIDTH, all, format_availability as share_available,
        };
    }
}
pub mod geometry {
    pub use crate::ui::draw::geometry::curve::LinkCurves as Bows;
    pub use crate::ui::draw::geometry::lane::{Lane, progress};
    pub use crate::ui::draw::geometry::{
        Anchor, Label, MIN_TOUCH_SIZE as FINGER, Plan, Point, Scale, ServerPosition as Place, Size,
        TAG_SIZE as TAG, TIMER_RADIUS as RING,
    };
    pub mod bow {
        pub use crate::ui::draw::geometry::curve::{LinkCurves as Bows, link_curves as bows};
    }
    pub mod ellipse {
        pub use crate::ui::draw::geometry::ellipse::{
            discs_fit as is_roomy, labels_fit as is_named, server_positions as places,
        };
    }
    pub mod lane {
        pub use crate::ui::draw::geometry::lane::{Lane, progress};
    }
}
pub mod glyph {
    pub use crate::ui::draw::glyph::{
        CHECK, CROSS, CROWN, css_translate as shifted, definitions, hue, px, svg_translate as moved,
        svg_translate_and_scale as placed,
    };
    pub mod client {
        pub use crate::ui::draw::glyph::client::{ClientMark, client};
    }
    pub mod link {
        pub use crate::ui::draw::glyph::link::{LinkMark, link};
    }
    pub mod message {
        pub use crate::ui::draw::glyph::message::{
            duplicate_outline as copied, held_badge as held, hue_of, lost_cross as burst, shape,
        };
    }
    pub mod server {
        pub use crate::ui::draw::glyph::server::{
            RoleMark, ServerMark, StateMark, disc, group_letter as group, server,
        };
    }
    pub mod timer {
        pub use crate::ui::draw::glyph::timer::{dash_offset as pushed, moving_arc as hand, timer, track};
    }
    pub mod votes {
        pub use crate::ui::draw::glyph::votes::{Votes, pips};
    }
}
pub mod header {
    pub use crate::ui::view::header::{Header, Props, is_modified, modified_tag, rules_off};
}
pub mod history {
    pub use crate::ui::legacy::history::view::{
        History, Props, SharedPicture as Shared, static_view as still, view,
    };
    pub mod cuts {
        pub use crate::ui::legacy::history::view::cuts::brackets;
    }
    pub mod linked {
        pub use crate::ui::legacy::history::view::highlights::{
            Highlights as Linked, collect as linked, view,
        };
    }
    pub mod overview {
        pub use crate::ui::state::time::overview::Overview;
        pub use crate::ui::view::overview::view;
    }
    pub mod picture {
        pub use crate::ui::legacy::history::picture::parts::{
            CallBar, CallEnd, ClientRow, Flights, HitTarget as Hit, Picture, Row, TermSpans as Stretches,
        };
        pub use crate::ui::legacy::history::picture::{
            Canvas, MAX_MESSAGE_LINES as MOST_LINES, is_zoomed_far_out as is_distant,
        };
        pub mod ruler {
            pub use crate::ui::legacy::history::picture::ruler::clip_range as ends;
        }
    }
    pub mod strip {
        pub use crate::ui::legacy::history::strip::{Strip, StripStyles as Marks, use_strip};
    }
    pub mod upright {
        pub use crate::ui::legacy::history::vertical::{
            EventSymbol as Mark, Row, Rows, VerticalHistory as Upright,
        };
        pub use crate::ui::legacy::history::view::vertical::{Props, VerticalHistoryPanel as Sheet, view};
    }
    pub mod window {
        pub use crate::ui::legacy::history::window::{LABEL_HEIGHT as NAME, Margins, Window};
    }
}
pub mod inspector {
    pub use crate::ui::view::inspector::{Inspector, Props};
}
pub mod keys {
    pub use crate::ui::state::model::keys::{
        ACTIONS, Action, Focus, Group, KeyPress as Press, SELECT_SERVER_HELP as SELECT, label,
        message_for as meaning, tooltip as titled,
    };
}
pub mod legend {
    pub use crate::ui::view::legend::Legend;
}
pub mod lesson {
    pub use crate::ui::view::lesson::{Panel, Props};
}
pub mod logs {
    pub use crate::ui::base::term::hue;
    pub use crate::ui::state::tools::picture::cells::abbreviate_configuration as ids;
    pub use crate::ui::view::logs::{Logs, Props, legend_items, static_view as bare};
    pub mod cells {
        pub use crate::ui::state::tools::picture::cells::{
            Cell, Columns, Row, Status, Stored, Table, VisibleColumns as Sight, are_logs_long as are_long,
            highest_index as end, log,
        };
    }
}
pub mod look {
    pub use crate::ui::view::preferences::view;
}
pub mod marks {
    pub use crate::ui::view::marks::Marks;
    pub mod cases {
        pub use crate::ui::view::marks::cases::{CLIENTS, Case, LINKS, LOGS, MESSAGES, SERVERS};
    }
}
pub mod motion {
    pub use crate::ui::base::history_offset::HistoryOffset as Seen;
    pub use crate::ui::draw::motion::scroll::ScrollAnimation as Glide;
    pub use crate::ui::draw::motion::{
        AnimatedStyle as Mark, AnimatedStyles as Marks, Animation as Journey, DisplayTime as At, Motion,
        PlaybackClock as Course, children, use_motion,
    };
}
pub mod new_run {
    pub use crate::ui::state::run::plan::{CLUSTER_SIZES as SERVERS, Plan};
    pub use crate::ui::view::new_run::{NewRun, Props};
}
pub mod notes {
    pub use crate::ui::view::notes::{Notes, NotesMsg as News};
    pub mod line {
        pub use crate::ui::browser::notes::{
            CLOSED_MESSAGE as GONE, Channel as Line, MARK, NotesSender as Prompter,
        };
    }
}
pub mod notice {
    pub use crate::ui::state::model::notice::Notice;
    pub use crate::ui::view::notice::view;
}
pub mod palette {
    use crate::ui::state::model::Model;
    use crate::ui::state::model::msg::Msg;
    use crate::ui::state::shell::update::update;

    /// Does what happens to the palette, and then what was chosen in it.
    pub fn change(model: &mut Model, change: Move) {
        update(model, Msg::Palette(change));
    }

    pub use crate::ui::state::tools::find::palette::items::Item;
    pub use crate::ui::state::tools::find::palette::{
        Palette, PaletteMsg as Move, best_match as first, rebuild as renew,
    };
    pub use crate::ui::view::palette::{PaletteList as List, Props};
    pub mod items {
        pub use crate::ui::state::tools::find::palette::items::{Item, all};
    }
    pub mod places {
        pub use crate::ui::state::time::places::{
            SeekTarget as Place, go_message as said, items, seek_to as go, turning_point_items as turns,
        };
    }
}
pub mod picture {
    pub use crate::ui::state::tools::picture::{
        Drawing, Format, Title, VIEWS, View, drawing, escape_xml as escaped, svg_document as file,
    };
    pub mod charts {
        pub use crate::ui::state::tools::picture::charts::drawing;
    }
    pub mod logs {
        pub use crate::ui::state::tools::picture::logs::drawing;
    }
    pub mod menu {
        pub use crate::ui::view::save_picture::view;
    }
    pub mod page {
        pub use crate::ui::browser::picture::capture_drawing as drawing;
    }
    pub mod palette {
        pub use crate::ui::state::tools::picture::palette::{
            DARK, LIGHT, Palette, for_theme as of, term_colours as term,
        };
    }
}
pub mod rail {
    pub use crate::ui::base::ids::OPEN_TAB_ID as OPEN;
    pub use crate::ui::view::rail::{Props, Rail};
}
pub mod reads {
    pub use crate::ui::state::model::reads::{Comparison, ReadResult as Tried, compare};
    pub use crate::ui::view::reads::{Props, ReadComparison as SideBySide};
}
pub mod ring {
    pub use crate::ui::state::model::time::lost::{LostMark, lost_in};
    pub use crate::ui::view::ring::{Props, Ring};
    pub mod bar {
        pub use crate::ui::view::ring::bar::{BarAction as Deed, bar, selection_buttons as chosen};
    }
    pub mod buttons {
        pub use crate::ui::view::ring::buttons::{Buttons, Props};
    }
    pub mod crowd {
        pub use crate::ui::view::ring::message_dots::{MessageDots as Crowd, Props};
    }
    pub mod groups {
        pub use crate::ui::view::ring::groups::Groups;
    }
    pub mod hand {
        pub use crate::ui::view::ring::gesture::{
            Drag as Grip, DragTarget as Grabbed, DraggedMessage as Carried, Gesture as Meaning, Stage,
        };
    }
    pub mod layers {
        pub use crate::ui::view::ring::layers::{
            Clients, ClientsProps, Links, LinksProps, PulseProps, PulseRing, Servers, ServersProps, Timers,
            TimersProps,
        };
    }
    pub mod menu {
        pub use crate::ui::view::ring::menu::{menu, open_handler as opens};
    }
    pub mod messages {
        pub use crate::ui::state::model::time::lost::{LostMark, MAX_DETAILED_MESSAGES as CROWD, lost_in};
        pub use crate::ui::view::ring::messages::{Flights, FlightsProps, Losses, LossesProps};
    }
    pub mod picture {
        pub use crate::ui::view::ring::picture::{Picture, Props};
    }
    pub mod scene {
        pub use crate::ui::view::ring::scene::{FlightMark, Scene, TimerMark};
    }
    pub mod stroke {
        pub use crate::ui::view::ring::stroke::{groups, statements as said};
    }
    pub mod touch {
        pub use crate::ui::view::ring::touch::{
            OwnedStage as Field, Touch, message_under, selection_under as under, use_touch,
        };
    }
    pub mod zones {
        pub use crate::ui::state::run::zone::Zone;
        pub use crate::ui::view::ring::zones::{Zones, view};
    }
}
pub mod rules {
    pub use crate::ui::view::rules::{Props, Rules};
}
pub mod runs {
    pub use crate::ui::view::runs::view;
}
pub mod selection {
    pub use crate::ui::base::selection::Selection;
}
pub mod share {
    pub use crate::ui::view::share::view;
}
pub mod stepping {
    pub use crate::ui::view::script_runner::view;
}
pub mod transport {
    pub use crate::ui::view::transport::{
        ActionProps, Actions, PlaybackButtons as Travel, Props, clock_and_speed as passing,
        turning_point_button as turn,
    };
    pub mod reels {
        pub use crate::ui::view::transport::reels::{Clock, Props};
    }
}
pub mod why {
    pub use crate::ui::view::why::{describe_protection as protects, help_button as small, view};
}
pub mod worker {
    pub use crate::ui::browser::worker::WorkerHandle as Seeker;
    pub use crate::ui::browser::worker_side::serve;
    pub mod words {
        pub use crate::ui::state::model::search::worker::{
            BestRun as Best, DRAFTS_REQUEST_PREFIX as DRAFTS, LOAD_FAILED_MESSAGE as FAILED,
            SearchRequest as Order, WorkerReport as News, protected_invariant as guarded,
        };
    }
}
