//! Checks `monotonic`: terms, votes and indexes never go back.
//!
//! A crash may lose a term or vote that was never sent. It may not lose one that others have seen, because they rely
//! on it.

use super::finding::Finding;
use super::invariants::Invariant;
use super::observation::Observation;
use super::report::{FaultKey, Report, ViolationDetails};
use super::well_formed;
use crate::raft::message::Message;
use crate::raft::server::Server;
use crate::raft::{ServerId, Term};

/// The term and vote that a server has revealed in its messages.
#[derive(Clone, Debug, Default)]
pub(super) struct SentTermAndVote {
    /// The highest term.
    term: Term,
    /// Its latest vote.
    vote: Option<(Term, ServerId)>,
}

impl SentTermAndVote {
    /// Records a message that the server sent.
    pub fn record_sent(&mut self, id: ServerId, to: ServerId, message: &Message) {
        if well_formed::carries_own_term(message) {
            self.term = self.term.max(message.term());
        }
        match message {
            Message::RequestVote(request) => self.vote = Some((request.term, id)),
            Message::RequestVoteReply(reply) if reply.vote_granted => self.vote = Some((reply.term, to)),
            _ => {}
        }
    }
}

/// Checks that a restarted server still has the term and vote that it sent.
pub(super) fn check_restart(server: &Server, revealed: &SentTermAndVote, report: &mut Report) {
    let (id, term, vote) = (server.id, server.current_term, server.voted_for);
    if term < revealed.term {
        let finding = Finding::ForgotTerm { server: id, term, sent_term: revealed.term };
        report_fault(id, 0, vec![revealed.term, term], report, finding);
    }
    if let Some((_, to)) = revealed.vote.filter(|(in_term, to)| *in_term == term && vote != Some(*to)) {
        let finding = Finding::ForgotVote { server: id, term, vote: to };
        report_fault(id, 1, vec![term], report, finding);
    }
}

/// Checks that a running server's term, vote and indexes didn't go back.
pub(super) fn check(observed: &Observation, report: &mut Report) {
    let (Some(before), server, id) = (observed.before, observed.server, observed.id) else { return };
    let (old, new) = (before.current_term, server.current_term);
    if new < old {
        report_fault(id, 2, vec![old, new], report, Finding::TermWentBack { server: id, old, new });
    }
    if server.commit_index < before.commit_index {
        let finding =
            Finding::CommitWentBack { server: id, old: before.commit_index, new: server.commit_index };
        report_fault(id, 3, vec![new], report, finding);
    }
    if server.last_applied < before.last_applied {
        let finding =
            Finding::AppliedWentBack { server: id, old: before.last_applied, new: server.last_applied };
        report_fault(id, 4, vec![new], report, finding);
    }
    if let Some(first) = before.voted_for.filter(|first| new == old && server.voted_for != Some(*first)) {
        report_fault(
            id,
            5,
            vec![new],
            report,
            Finding::VotedTwice { server: id, term: new, first, second: server.voted_for },
        );
    }
}

fn report_fault(id: ServerId, number: u64, terms: Vec<Term>, report: &mut Report, finding: Finding) {
    let fault: FaultKey = (id.0.into(), number);
    report.add(Invariant::Monotonic, fault, || ViolationDetails {
        servers: vec![id],
        index: None,
        terms,
        finding,
    });
}
