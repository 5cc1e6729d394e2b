//! Checks which forms of values get a verdict, and how calls are named, in all three formats.

use crate::histories::{Verdict, judge_text};

/// Writes a history as text, as EDN and as JSON. It is given as consecutive calls, such as `write 1; read nil -> 1`.
/// A call that ends with `?` times out, and the operation `_` stands for a missing `:f`.
fn write_in_each_format(calls: &str) -> [String; 3] {
    let mut formats = [String::new(), String::new(), String::new()];
    for (process, call) in calls.split("; ").enumerate() {
        let (action, values) = call.trim_end_matches('?').split_once(' ').unwrap();
        let (argument, answer) = values.split_once(" -> ").unwrap_or((values, values));
        for (kind, value) in [("invoke", argument), (if call.ends_with('?') { "info" } else { "ok" }, answer)]
        {
            let json = to_json(value);
            let text = format!("{process} :{kind} :{action} {value}\n");
            let edn = format!("{{:process {process} :type :{kind} :f :{action} :value {value}}}\n");
            let json = format!(r#"{{"process":{process},"type":"{kind}","f":"{action}","value":{json}}}"#);
            formats[0] += &text.replace(" :_", "");
            formats[1] += &edn.replace(" :f :_", "");
            formats[2] += &(json.replace(r#""f":"_","#, "") + "\n");
        }
    }
    formats
}

/// Quotes the keywords of a value, and separates its items by commas. Our reader takes those in maps too.
fn to_json(value: &str) -> String {
    let convert = |word: &str| {
        let name = word.trim_matches(['[', ']', '{', '}']);
        name.strip_prefix(':').map_or_else(|| word.into(), |bare| word.replace(name, &format!("\"{bare}\"")))
    };
    value.split(' ').map(convert).collect::<Vec<_>>().join(",").replace("nil", "null")
}

fn judge(text: &str) -> Result<Verdict, String> {
    judge_text(text, 10_000, None).map(|judgement| judgement.verdict)
}

#[test]
fn histories_whose_form_is_clear_get_a_verdict() {
    for (calls, right, wrong) in [
        ("write nil -> 3; read nil -> @", "3", "nil"),
        ("write [0 nil] -> [0 3]; read [0 nil] -> [0 @]", "3", "nil"),
        ("write 1; cas nil -> [1 2]; read nil -> @", "2", "1"),
        ("write 1; cas [nil 2] -> [@ 2]", "1", "5"),
        ("txn [[:w :x nil]] -> [[:w :x 3]]; txn [[:r :x nil]] -> [[:r :x @]]", "3", "nil"),
        ("write 1 -> nil; write 2 -> true; cas [2 3] -> :ok; read nil -> @", "3", "2"),
        ("write 1; write nil?; read nil -> @", "nil", "2"),
        ("write 1N; read nil -> @", "1", "2N"),
        ("write {:a 1}; write {:a 2}; read nil -> {:a @}", "2", "1"),
        ("append a; append b; get nil -> @", "ab", "ba"),
        ("acquire :a -> true; @ :a; acquire :a", "release", "acquire"),
        ("write [[:w 0 1]]; read [[:r 0 nil] [:r 1 nil]] -> [[:r 0 @] [:r 1 nil]]", "1", "nil"),
        ("write [7 [[:w 0 1]]]; read [7 [[:r 0 nil]]] -> [7 [[:r 0 @]]]", "1", "2"),
        ("_ [[:append :x 1]]; _ []; _ [[:append :x 2]]?; _ [[:r :x nil]] -> [[:r :x @]]", "[1 2]", "[3]"),
    ] {
        for (value, verdict) in [(right, Verdict::Linearizable), (wrong, Verdict::NotLinearizable)] {
            for text in write_in_each_format(&calls.replace('@', value)) {
                assert_eq!(judge(&text), Ok(verdict), "{text}");
            }
        }
    }
}

#[test]
fn histories_whose_form_is_in_doubt_are_refused() {
    let (differs, unwritten) = ("expected the same value", "no call writes a value of that form");
    for (calls, reason) in [
        ("write [0 [nil 3]] -> [0 [1 3]]; read [0 [nil nil]] -> [0 [1 3]]", differs),
        ("write [0 [nil 3]]?; read [0 [nil nil]] -> [0 [1 3]]", "line 3: this read begins with"),
        ("write 1 -> 2; read nil -> 1", "line 2: this write ends with \"2\", but began with \"1\""),
        ("write false -> true", differs),
        ("cas [1 2] -> false", differs),
        ("add 1 -> 5", differs),
        ("enqueue 1 -> false", differs),
        ("txn [[:w :x 1]] -> [[:w :x 2]]", differs),
        ("txn [[:w :x 1]] -> [[:append :x 1]]", differs),
        ("txn [[:r :x nil]] -> [[:r :y 1]]", differs),
        ("txn [[:r :x nil]] -> nil", differs),
        ("write nil -> 3; write nil?; read nil -> 4", "line 3: the value of this write is unknown"),
        ("write [0 3]; read [0 nil] -> [0 [1 3]]", unwritten),
        ("write {:value 3}; read nil -> {:value 3 :version 1}", unwritten),
        ("write {:value 3}; read nil -> 3", unwritten),
        ("write {:x 1}; write {:y 2}; read nil -> {:x 1 :y 2}", unwritten),
        ("read nil -> {0 10 1 10}", unwritten),
        ("read nil -> :not-found; write 1", unwritten),
        ("write 1; read nil -> 1.0", unwritten),
        ("append 1; get nil -> [1]", unwritten),
        ("write 3; read nil -> [1 3]", "no version beside a value"),
        ("txn [[:w :x 1]]; txn [[:r :x nil]] -> [[:r :x [1 1]]]", unwritten),
        ("txn [[:append :x 1]]; txn [[:r :x nil]] -> [[:r :x 1]]", unwritten),
        ("txn [[:append :x 1]]; txn [[:r :x nil]] -> [[:r :x [{:value 1}]]]", unwritten),
        ("add 1; read nil -> [[1 9]]", unwritten),
        ("dequeue nil -> :empty; enqueue 1", unwritten),
        ("write [:x 1]; read :x -> 1", "don't both have a key"),
        ("write [:x 1]; txn [:y [[:r :x nil]]]", "aren't both transactions"),
        ("acquire nil; acquire nil -> false", "line 4: this acquire has \"false\""),
        ("acquire :a; acquire :b", "expected a mutex without"),
        ("_ [1 2]", "line 1: a call without :f"),
    ] {
        for text in write_in_each_format(calls) {
            assert!(judge(&text).is_err_and(|why| why.contains(reason)), "{text}{:?}", judge(&text));
        }
    }
}

#[test]
fn a_value_is_not_dropped_because_of_where_it_is() {
    let refusal = |text| judge(text).unwrap_err();
    assert!(refusal("0 :invoke :write x 1").starts_with("line 1: \"x 1\" is more than one value"));
    assert!(refusal("0 :invoke :read nil\n0 :ok :read 1 3").starts_with("line 2: \"1 3\" is more than"));
    assert_eq!(refusal("{:process 0 :type :invoke :f :write :input 1}"), "line 1: no write has a :value");
    let elsewhere =
        "{:type :invoke :f :write :value 1}\n{:type :ok}\n{:type :invoke :f :read}\n{:type :ok :got 1}";
    assert_eq!(refusal(elsewhere), "line 4: no read ends with a :value");
    let with_errors =
        "0 :invoke :read nil ; first\n0 :ok :read nil :missing\n0 :invoke :read\n0 :ok :read nil\tno key";
    assert_eq!(judge(with_errors), Ok(Verdict::Linearizable));
}

#[test]
fn a_field_may_be_missing_if_that_leaves_no_doubt() {
    let write = r#"{"type":"invoke","f":"write","value":1} {"type":"ok","f":null}"#;
    let read = r#"{"type":"invoke","f":"read"} {"type":"ok","value":1}"#;
    assert_eq!(judge(&format!("{write}\n{read}")), Ok(Verdict::Linearizable));
    assert_eq!(judge(&format!("{read}\n{write}")), Ok(Verdict::NotLinearizable));
    assert_eq!(judge("0 :invoke nil [[:w :x 1]]\n0 :fail nil nil"), Ok(Verdict::Linearizable));
    let overlap = judge("{:type :invoke :f :read}\n{:type :invoke :f :read}").unwrap_err();
    assert_eq!(overlap, "line 2: process (unnamed) begins a call, but that of line 1 has no end");
}

#[test]
fn calls_that_share_a_line_are_named_by_their_indexes_or_positions() {
    let nemesis = "{:process :nemesis :type :info}\n";
    let [_, edn, json] = write_in_each_format("read nil; read nil -> 4");
    let with_indexes = |step: usize| {
        let lines = edn.lines().enumerate();
        lines.map(|(at, line)| line.replace('{', &format!("{{:index {} ", 7 + at * step))).collect::<String>()
    };
    for (text, place) in [
        (format!("[{}]", json.trim().replace('\n', ",")), "steps 3 to 4"),
        (format!("{nemesis}{}", edn.replace('\n', " ")), "steps 4 to 5"),
        (with_indexes(1), "index 9 to 10"),
        (with_indexes(0), "steps 3 to 4"),
        (with_indexes(1).replace('}', "}\n"), "lines 3 to 4"),
    ] {
        let explanation = judge_text(&text, 100, None).unwrap().explanation;
        assert_eq!(explanation[1], format!("  {place}, process 1: read -> 4"), "{text}");
    }
    let one_line = edn.replace('\n', " ");
    assert!(judge(&one_line.replace(":value 4", ":value :x")).unwrap_err().starts_with("step 4: "));
    assert!(judge(&one_line.replace(":value 4", ":value")).unwrap_err().starts_with("line 1, step 4: "));
}
