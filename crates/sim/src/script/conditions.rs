//! The table of conditions, used by help, completion and the reference. They are parsed in `parse/condition.rs`.

/// One kind of condition.
pub struct ConditionInfo {
    /// How it is written.
    pub usage: &'static str,
    /// When it holds.
    pub summary: &'static str,
    /// Example conditions.
    pub examples: &'static [&'static str],
}

/// Every condition, in reading order.
pub const CONDITIONS: &[ConditionInfo] = &[
    ConditionInfo {
        usage: "leader [S2]",
        summary: "There is a running leader, and no running server has a higher term. If you name a server, it must be that leader.",
        examples: &["leader", "leader S2"],
    },
    ConditionInfo {
        usage: "S1 FIELD=VALUE …",
        summary: "Each named field has this value. You can also use != and, for numbers, <, <=, > and >=.",
        examples: &[
            "S1 role=follower term=3 log=1,1,2",
            "S1 next(S2)=4 match(S2)=3",
            "S2 commit>=5",
            "S3 state=crashed",
        ],
    },
    ConditionInfo {
        usage: "S1 holds ITEM",
        summary: "The server's store holds a string x=1, a hash field h.k=v or a set member s/v.",
        examples: &["S1 holds x=1", "S1 holds h.k=v", "S1 holds s/v", "S1 holds \"a key\"=\"a value\""],
    },
    ConditionInfo {
        usage: "S1 lacks ITEM",
        summary: "The server's store does not hold the item.",
        examples: &["S1 lacks x", "S1 lacks h.k", "S1 lacks s/v"],
    },
    ConditionInfo {
        usage: "all FIELD=VALUE …",
        summary: "Every running server has these field values. There are also `all holds` and `all lacks`.",
        examples: &["all term=3", "all holds x=1", "all lacks x"],
    },
    ConditionInfo {
        usage: "[c2] reply ANSWER",
        summary: "The latest operation (of the named client, if any) got this answer. Quote strings, and write lists item by item. The answer can also be `pending` or `unknown`.",
        examples: &[
            "reply OK",
            "reply \"1\"",
            "reply 3",
            "reply yes",
            "reply nil",
            "reply 500ms",
            "reply \"a\" \"b\"",
            "reply OK; 3; \"a\"",
            "reply error WRONGTYPE",
            "c2 reply pending",
            "c2 reply unknown",
        ],
    },
    ConditionInfo {
        usage: "c1 fate FATE",
        summary: "What really became of the client's latest write with an unknown outcome: `open`, `happened`, or \
                  `ruled-out` if it can no longer happen.",
        examples: &["c1 fate open", "c1 fate happened", "c1 fate ruled-out"],
    },
    ConditionInfo {
        usage: "[c1] write PROPERTY …",
        summary: "One and the same write has all these properties: x=1 if it sets that value; `OK`, `pending` or \
                  `unknown`; a fate; `entry 2 at S1` if it is that entry of S1's log; and `forgotten` if the leader \
                  was elected after the write had ended, and lacks it.",
        examples: &["write x=1 OK", "write OK forgotten", "c1 write unknown ruled-out entry 2 at S1"],
    },
    ConditionInfo {
        usage: "c2 told ITEM …",
        summary: "All watch events that a client received, in order: x=1 as in `holds`, -x for a deleted key, `compacted` for a gap, or `none`.",
        examples: &["c2 told x=1 x=2 -x", "c2 told none", "c2 told compacted x"],
    },
    ConditionInfo {
        usage: "sent [MSG] [count<=3]",
        summary: "The latest statement other than `expect` sent a matching message. Add `count` to check how many. Lost messages count.",
        examples: &["sent", "sent S1 -> S2 AppendEntries entries=none", "sent RequestVote count<=3"],
    },
    ConditionInfo {
        usage: "fired RULE at S1",
        summary: "During the latest statement, the rule made the server do or refuse something.",
        examples: &["fired commit-own-term at S1"],
    },
    ConditionInfo { usage: "refused", summary: "The latest statement was refused.", examples: &["refused"] },
    ConditionInfo { usage: "safe", summary: "No invariant is broken so far.", examples: &["safe"] },
    ConditionInfo {
        usage: "violated INVARIANT",
        summary: "That invariant is broken. A run goes on after a violation.",
        examples: &["violated leader-completeness"],
    },
    ConditionInfo {
        usage: "linearizable",
        summary: "The clients' history so far is linearizable: each operation appears to take effect at one instant between its call and its answer.",
        examples: &["linearizable"],
    },
];
