//! How much of a run is drawn, in which words, and at which distances.

/// The height above the clients' row, which holds the ribbon of terms and the clients' labels. The first value is for
/// two lines of labels, and the second is for one line.
const HEAD_HEIGHTS: [i32; 2] = [72, 52];
/// The room under the last row: its labels, the bar of cut links, and the axis.
const FOOT_HEIGHT: i32 = 74;
/// Three distances between rows: the minimum, the distance below which the clients get one line of labels instead of
/// two, and the maximum.
const ROW_DISTANCES: [i32; 3] = [26, 54, 112];
/// These three constants apply when time runs down. They are the position of the clients' line, the minimum and maximum
/// distance between lines, and the width of the margin for labels.
const UPRIGHT_CLIENTS: i32 = 28;
const UPRIGHT_DISTANCES: [i32; 2] = [9, 44];
const UPRIGHT_MARGIN: i32 = 160;

/// The zoom levels, from near to far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Level {
    /// Every message has an arrow.
    Messages,
    /// Heartbeats, repeats and the traffic of a load have an arrow only if they change their receiver.
    #[default]
    Steps,
    /// Only the messages that cause a turning point or bring new entries have an arrow.
    Outline,
    /// The same arrows as in `Outline`, but closer together. Only the main labels are kept, such as those of `note`
    /// statements and of stored, committed or overwritten entries.
    Sketch,
    /// There are no arrows and no labels, only terms, roles, faults and commits.
    Terms,
}

impl Level {
    pub const ALL: [Level; 5] = [Level::Messages, Level::Steps, Level::Outline, Level::Sketch, Level::Terms];
}

/// Everything besides the run that a layout depends on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Style {
    pub level: Level,
    /// Whether messages are named as in the Raft paper. The word for a commit doesn't depend on this field, but on the
    /// setting made with `select_paper_words`.
    pub has_paper_words: bool,
    /// Where the clients' row is, and the distance from each row to the next.
    pub clients_at: i32,
    pub row_distance: i32,
    /// Zero if time runs to the right. Otherwise time runs down, and labels are in a margin of this width.
    pub margin: i32,
}

impl Default for Style {
    /// Returns the style of an exported picture.
    fn default() -> Style {
        Style { level: Level::Steps, has_paper_words: false, clients_at: 84, row_distance: 76, margin: 0 }
    }
}

impl Style {
    /// Returns this style with time running to the right, and with rows that fill a height.
    pub fn fit_height(self, height: i32, servers: usize) -> Style {
        let [least, roomy, most] = ROW_DISTANCES;
        let distance = |head: i32| (height - head - FOOT_HEIGHT) / servers.max(1) as i32;
        let clients_at = HEAD_HEIGHTS[usize::from(distance(HEAD_HEIGHTS[0]) < roomy)];
        Style { clients_at, row_distance: distance(clients_at).clamp(least, most), margin: 0, ..self }
    }

    /// Returns this style with time running down, and with lines and a margin that fill a width.
    pub fn fit_width(self, width: i32, servers: usize) -> Style {
        let (servers, [least, most]) = (servers.max(1) as i32, UPRIGHT_DISTANCES);
        let margin = if servers > 6 { UPRIGHT_MARGIN * 3 / 4 } else { UPRIGHT_MARGIN };
        let row_distance = (2 * (width - UPRIGHT_CLIENTS - margin) / (2 * servers + 1)).clamp(least, most);
        let margin = (width - UPRIGHT_CLIENTS - row_distance * servers - row_distance / 2).max(margin / 2);
        Style { clients_at: UPRIGHT_CLIENTS, row_distance, margin, ..self }
    }

    pub fn is_upright(self) -> bool {
        self.margin > 0
    }

    /// Returns whether only the messages that decide something are drawn, or none at all.
    pub(super) fn is_outline(self) -> bool {
        self.level >= Level::Outline
    }

    /// Returns the minimum distance on the time axis between the start and the end of a message's arrow.
    pub(super) fn hop(self) -> i32 {
        match self.level {
            Level::Terms => 0,
            Level::Sketch => 12,
            Level::Outline => 18,
            Level::Messages | Level::Steps if self.is_upright() => 28,
            Level::Messages | Level::Steps => 48,
        }
    }

    /// Returns the least distance between two arrivals or marks on one row.
    pub(super) fn spacing(self) -> i32 {
        match self.level {
            Level::Terms => 7,
            Level::Sketch => 12,
            Level::Messages | Level::Steps | Level::Outline => 14,
        }
    }

    /// Returns two scales of the time axis, in pixels per second: the first applies while a notable message is in
    /// flight, and the second during routine traffic, such as a `load`.
    pub(super) fn speeds(self) -> (u64, u64) {
        match self.level {
            Level::Messages | Level::Steps if self.is_upright() => (1_500, 40),
            Level::Messages | Level::Steps => (3_000, 80),
            Level::Outline => (1_000, 30),
            Level::Sketch => (500, 20),
            Level::Terms => (100, 10),
        }
    }

    /// Returns how many pixels wider a period without drawn events becomes each time its duration doubles.
    pub(super) fn fold_growth(self) -> u64 {
        if self.is_outline() { 3 } else { 7 }
    }
}
