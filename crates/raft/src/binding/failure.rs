//! A replica's errors as JavaScript sees them.

use serde::Serialize;
use wasm_bindgen::JsValue;

use crate::replica::{FormatError, IdError, InitializeError, ReceiveError, Refusal, StartError};

/// An error, as `[reason, message]`. `RaftErrorReason` in `js/src/error.ts` lists the reasons.
#[derive(Serialize)]
pub struct Failure(&'static str, String);

impl From<Failure> for JsValue {
    fn from(failure: Failure) -> JsValue {
        super::to_js(&failure)
    }
}

impl From<FormatError> for Failure {
    fn from(error: FormatError) -> Failure {
        let reason = match error {
            FormatError::Damaged => "damaged",
            FormatError::Version(_) => "version",
            FormatError::TooLarge => "invalid",
        };
        Failure(reason, error.to_string())
    }
}

impl From<IdError> for Failure {
    fn from(error: IdError) -> Failure {
        Failure("invalid", error.to_string())
    }
}

impl From<StartError> for Failure {
    fn from(error: StartError) -> Failure {
        let reason = match error {
            StartError::Timing | StartError::Id(_) | StartError::NothingToRecover => "invalid",
            StartError::OtherNode(_) => "foreign",
            StartError::OutOfOrder(_) => "damaged",
        };
        Failure(reason, error.to_string())
    }
}

impl From<InitializeError> for Failure {
    fn from(error: InitializeError) -> Failure {
        Failure("invalid", error.to_string())
    }
}

impl From<ReceiveError> for Failure {
    fn from(error: ReceiveError) -> Failure {
        let reason = match error {
            ReceiveError::Misdirected(_) => "misdirected",
            ReceiveError::Repeated(_) => "repeated",
            ReceiveError::Foreign(_) => "foreign",
            ReceiveError::Id(_) => "invalid",
        };
        Failure(reason, error.to_string())
    }
}

impl From<Refusal> for Failure {
    fn from(refusal: Refusal) -> Failure {
        let reason = match refusal {
            Refusal::NotLeader => "not-leader",
            Refusal::Busy => "busy",
            Refusal::TooLarge
            | Refusal::AboveLimit { .. }
            | Refusal::LastVoter
            | Refusal::NotVoter
            | Refusal::Id(_) => "invalid",
            Refusal::LeadershipLost | Refusal::Expired | Refusal::NotTransferred | Refusal::Stopped => {
                "unknown"
            }
            Refusal::Foreign => "foreign",
            Refusal::EarlierRelease => "version",
            Refusal::ResultLost => "result-lost",
            Refusal::Replaced => "replaced",
        };
        Failure(reason, refusal.to_string())
    }
}
