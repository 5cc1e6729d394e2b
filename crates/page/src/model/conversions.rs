//! Converts the state's types to their [stored forms](crate::stored) and back. Every pattern names all fields and variants,
//! so a new one doesn't compile until it is stored too.

use crate::features::be_a_server::state::{Asked, Given, RoundState};
use crate::features::compare::state::{ComparedAction, ComparedStop, ComparedView, OtherRun};
use crate::features::lecture::state::Cursor;
use crate::features::puzzles::state::Disclosure;
use crate::features::runs::pending::UnsavedRun;
use crate::puzzle::{Guess, Run as PuzzleRun};
use crate::stored::comparison::{StoredAction, StoredOtherRun, StoredStop, StoredView};
use crate::stored::exercises::{
    StoredAnswer, StoredCase, StoredDisclosure, StoredGuess, StoredPuzzleRun, StoredRound, StoredSegmentKind,
};
use crate::stored::lecture::StoredCursor;
use crate::stored::tab::StoredUnsavedRun;
use crate::timeline::segment::SegmentKind;

impl From<UnsavedRun> for StoredUnsavedRun {
    fn from(UnsavedRun { text, replaces }: UnsavedRun) -> StoredUnsavedRun {
        StoredUnsavedRun { text, replaces }
    }
}

impl From<StoredUnsavedRun> for UnsavedRun {
    fn from(StoredUnsavedRun { text, replaces }: StoredUnsavedRun) -> UnsavedRun {
        UnsavedRun { text, replaces }
    }
}

impl From<Cursor> for StoredCursor {
    fn from(Cursor { plan, item, recorded_until }: Cursor) -> StoredCursor {
        StoredCursor { plan, item: item.into(), recorded_until }
    }
}

impl From<StoredCursor> for Cursor {
    fn from(StoredCursor { plan, item, recorded_until }: StoredCursor) -> Cursor {
        Cursor { plan, item: item.into(), recorded_until }
    }
}

impl From<SegmentKind> for StoredSegmentKind {
    fn from(live: SegmentKind) -> StoredSegmentKind {
        match live {
            SegmentKind::Script => StoredSegmentKind::Script,
            SegmentKind::Delivery => StoredSegmentKind::Delivery,
            SegmentKind::ActionEffect => StoredSegmentKind::ActionEffect,
            SegmentKind::Story => StoredSegmentKind::Story,
        }
    }
}

impl From<StoredSegmentKind> for SegmentKind {
    fn from(stored: StoredSegmentKind) -> SegmentKind {
        match stored {
            StoredSegmentKind::Script => SegmentKind::Script,
            StoredSegmentKind::Delivery => SegmentKind::Delivery,
            StoredSegmentKind::ActionEffect => SegmentKind::ActionEffect,
            StoredSegmentKind::Story => SegmentKind::Story,
        }
    }
}

impl From<Disclosure> for StoredDisclosure {
    fn from(live: Disclosure) -> StoredDisclosure {
        match live {
            Disclosure::Hidden => StoredDisclosure::Hidden,
            Disclosure::Revealed => StoredDisclosure::Revealed,
            Disclosure::Played => StoredDisclosure::Played,
        }
    }
}

impl From<StoredDisclosure> for Disclosure {
    fn from(stored: StoredDisclosure) -> Disclosure {
        match stored {
            StoredDisclosure::Hidden => Disclosure::Hidden,
            StoredDisclosure::Revealed => Disclosure::Revealed,
            StoredDisclosure::Played => Disclosure::Played,
        }
    }
}

impl From<Guess> for StoredGuess {
    fn from(live: Guess) -> StoredGuess {
        match live {
            Guess::Happens(happens) => StoredGuess::Happens(happens),
            Guess::Electable(servers) => StoredGuess::Electable(servers),
            Guess::Safe(entries) => StoredGuess::Safe(entries),
        }
    }
}

impl From<StoredGuess> for Guess {
    fn from(stored: StoredGuess) -> Guess {
        match stored {
            StoredGuess::Happens(happens) => Guess::Happens(happens),
            StoredGuess::Electable(servers) => Guess::Electable(servers),
            StoredGuess::Safe(entries) => Guess::Safe(entries),
        }
    }
}

impl From<PuzzleRun> for StoredPuzzleRun {
    fn from(live: PuzzleRun) -> StoredPuzzleRun {
        match live {
            PuzzleRun::Past => StoredPuzzleRun::Past,
            PuzzleRun::Election(server) => StoredPuzzleRun::Election(server),
            PuzzleRun::Loss(number) => StoredPuzzleRun::Loss(number),
        }
    }
}

impl From<StoredPuzzleRun> for PuzzleRun {
    fn from(stored: StoredPuzzleRun) -> PuzzleRun {
        match stored {
            StoredPuzzleRun::Past => PuzzleRun::Past,
            StoredPuzzleRun::Election(server) => PuzzleRun::Election(server),
            StoredPuzzleRun::Loss(number) => PuzzleRun::Loss(number),
        }
    }
}

impl From<RoundState> for StoredRound {
    fn from(RoundState { cases, position, shows_twin, is_reopened }: RoundState) -> StoredRound {
        StoredRound { cases: cases.into_iter().map(Into::into).collect(), position, shows_twin, is_reopened }
    }
}

impl From<StoredRound> for RoundState {
    fn from(StoredRound { cases, position, shows_twin, is_reopened }: StoredRound) -> RoundState {
        RoundState { cases: cases.into_iter().map(Into::into).collect(), position, shows_twin, is_reopened }
    }
}

impl From<Asked> for StoredCase {
    fn from(Asked { number, disclosure, given }: Asked) -> StoredCase {
        StoredCase { number, disclosure: disclosure.into(), given: given.map(Into::into) }
    }
}

impl From<StoredCase> for Asked {
    fn from(StoredCase { number, disclosure, given }: StoredCase) -> Asked {
        Asked { number, disclosure: disclosure.into(), given: given.map(Into::into) }
    }
}

impl From<Given> for StoredAnswer {
    fn from(Given { answer, is_right, wrong_value }: Given) -> StoredAnswer {
        StoredAnswer { answer, is_right, wrong_value }
    }
}

impl From<StoredAnswer> for Given {
    fn from(StoredAnswer { answer, is_right, wrong_value }: StoredAnswer) -> Given {
        Given { answer, is_right, wrong_value }
    }
}

impl From<OtherRun> for StoredOtherRun {
    fn from(live: OtherRun) -> StoredOtherRun {
        match live {
            OtherRun::Branch(id) => StoredOtherRun::Branch(id),
            OtherRun::Changed(change) => StoredOtherRun::Changed(change),
            OtherRun::Branches(one, other) => StoredOtherRun::Branches(one, other),
        }
    }
}

impl From<StoredOtherRun> for OtherRun {
    fn from(stored: StoredOtherRun) -> OtherRun {
        match stored {
            StoredOtherRun::Branch(id) => OtherRun::Branch(id),
            StoredOtherRun::Changed(change) => OtherRun::Changed(change),
            StoredOtherRun::Branches(one, other) => OtherRun::Branches(one, other),
        }
    }
}

impl From<ComparedStop> for StoredStop {
    fn from(live: ComparedStop) -> StoredStop {
        match live {
            ComparedStop::Beginning => StoredStop::Beginning,
            ComparedStop::Caption(number) => StoredStop::Caption(number),
            ComparedStop::Time { at, sentences } => StoredStop::Time { at, sentences },
        }
    }
}

impl From<StoredStop> for ComparedStop {
    fn from(stored: StoredStop) -> ComparedStop {
        match stored {
            StoredStop::Beginning => ComparedStop::Beginning,
            StoredStop::Caption(number) => ComparedStop::Caption(number),
            StoredStop::Time { at, sentences } => ComparedStop::Time { at, sentences },
        }
    }
}

impl From<ComparedView> for StoredView {
    fn from(live: ComparedView) -> StoredView {
        match live {
            ComparedView::Rings => StoredView::Rings,
            ComparedView::Histories => StoredView::Histories,
            ComparedView::Results => StoredView::Results,
        }
    }
}

impl From<StoredView> for ComparedView {
    fn from(stored: StoredView) -> ComparedView {
        match stored {
            StoredView::Rings => ComparedView::Rings,
            StoredView::Histories => ComparedView::Histories,
            StoredView::Results => ComparedView::Results,
        }
    }
}

impl From<ComparedAction> for StoredAction {
    fn from(ComparedAction { positions, lines }: ComparedAction) -> StoredAction {
        StoredAction { positions, lines }
    }
}

impl From<StoredAction> for ComparedAction {
    fn from(StoredAction { positions, lines }: StoredAction) -> ComparedAction {
        ComparedAction { positions, lines }
    }
}
