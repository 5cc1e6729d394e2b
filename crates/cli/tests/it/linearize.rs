//! End-to-end tests of `raftarium linearize`.

use crate::invocation::{raftarium, text};

/// Judges a history, and returns standard output, standard error and the exit status.
fn run_linearize(history: &str) -> (String, String, Option<i32>) {
    let output = raftarium(&["linearize", "-"], history);
    (text(&output.stdout), text(&output.stderr), output.status.code())
}

#[track_caller]
fn check(history: &str, expected: &str) {
    let status = if expected == "-: linearizable\n" { 0 } else { 1 };
    assert_eq!(run_linearize(history), (expected.into(), String::new(), Some(status)), "{history}");
}

#[track_caller]
fn check_unreadable(history: &str, expected: &str) {
    assert_eq!(run_linearize(history), (String::new(), format!("-: {expected}\n"), Some(2)), "{history}");
}

#[test]
fn register_histories_are_checked() {
    check(
        "INFO  jepsen.util - 0\t:invoke\t:read\tnil\nINFO  jepsen.util - 0\t:ok\t:read\tnil\n",
        "-: linearizable\n",
    );
    check(
        "0 :invoke :write 1\n1 :invoke :read nil\n1 :ok :read 1\n0 :info :write :timed-out\n",
        "-: linearizable\n",
    );
    check(
        "0 :invoke :write 1\n0 :ok :write 1\n1 :invoke :cas [2 3]\n1 :fail :cas [2 3]\n",
        "-: linearizable\n",
    );
    check(
        "1 :invoke :read nil\n1 :fail :read :timed-out\n1 :invoke :read nil\n1 :fail :read nil\n",
        "-: linearizable\n",
    );
    check(
        "INFO  jepsen.core - begins\n0 :invoke :write 1\n:nemesis :info :start nil\n0 :ok :write 1\n\
         1 :invoke :write 2\n1 :ok :write 2\n2 :invoke :read nil\n2 :ok :read 1\n",
        "-: not linearizable\n  no order explains these 3 answers, whatever else happened:\n\
         \x20   lines 2 to 4, process 0: write 1 -> ok\n    lines 5 to 6, process 1: write 2 -> ok\n\
         \x20   lines 7 to 8, process 2: read -> 1\n",
    );
    // A write with an unknown outcome may be read, but a failed one may not.
    let read_after = |end| format!("0 :invoke :write 5\n0 {end}\n1 :invoke :read nil\n1 :ok :read 5\n");
    check(&read_after(":info :write :timed-out"), "-: linearizable\n");
    check(
        &read_after(":fail :write 5"),
        "-: not linearizable\n  no order explains this answer, whatever else happened:\n\
         \x20   lines 3 to 4, process 1: read -> 5\n",
    );
}

#[test]
fn key_value_histories_are_checked() {
    let put = "{:process 0, :type :invoke, :f :put, :key \"k\", :value \"a\"}\n\
               {:process 0, :type :ok, :f :put, :key \"k\", :value \"a\"}\n";
    let append = "{:f :append :process 1 :time 12 :type :invoke :key \"k\" :value \"b\\n\"}\n\
                  {:f :append :process 1 :time 14 :type :ok :key \"k\" :value \"b\\n\"}\n";
    let get = |key: &str, value: &str| {
        format!(
            "{{:process 2, :type :invoke, :f :get, :key \"{key}\", :value nil}}\n\
             {{:process 2, :type :ok, :f :get, :key \"{key}\", :value \"{value}\"}}\n"
        )
    };
    check(&[put, append, &get("k", "ab\\n"), &get("other", "")].concat(), "-: linearizable\n");
    check(
        &[put, append, &get("k", "a")].concat(),
        "-: not linearizable\n  key \"k\": no order explains these 3 answers, whatever else happened:\n\
         \x20   lines 1 to 2, process 0: write \"a\" -> ok\n    lines 3 to 4, process 1: append \"b\\n\" -> ok\n    lines 5 to 6, process 2: read -> \"a\"\n",
    );
}

#[test]
fn maps_from_other_tools_are_accepted() {
    let read = |value: &str| {
        format!(
            "[#jepsen.history.Op{{:index 0, :time 5, :type :invoke, :process 0, :f :read, :value nil}}\n\
             #jepsen.history.Op{{:index 1, :time 9, :type :ok, :process 0, :f :read, :value {value}}}]\n"
        )
    };
    check(&read("nil"), "-: linearizable\n");
    check(
        &read("3"),
        "-: not linearizable\n  no order explains this answer, whatever else happened:\n    lines 1 to 2, process 0: read -> 3\n",
    );
    // A missing key reads as the empty string.
    check(
        "{:process 0, :type :invoke, :f :get, :key \"k\"}\n{:process 0, :type :ok, :f :get, :key \"k\", :value \"\"}",
        "-: linearizable\n",
    );
}

#[test]
fn a_failed_operation_has_no_effect() {
    let write = "0 :invoke :write 1\n0 :ok :write 1\n";
    // The failed operation would have succeeded if it had been applied.
    check(
        &format!("{write}1 :invoke :cas [1 2]\n1 :fail :cas [1 2] :connection-refused\n"),
        "-: linearizable\n",
    );
    let read = "2 :invoke :read nil\n2 :ok :read 2\n";
    let (expected, _, status) =
        run_linearize(&format!("{write}1 :invoke :cas [1 2]\n1 :fail :cas [1 2]\n{read}"));
    assert!(expected.starts_with("-: not linearizable") && status == Some(1), "{expected}");
}

#[test]
fn lists_tags_and_comments() {
    let maps = |last: &str| {
        format!(
            "; From a run on Monday\n({{:type :invoke, :f :write,\n  :value 0, :process 0}} ; begins\n\
             #jepsen.history.Op{{:type :ok, :f :write, :value 0, :process 0, :error [:a \"b\"]}}\n\
             {{:type :info, :f :start, :process :nemesis, :value {{:n1 #{{:n2}}}}}}\n\
             {{:type :invoke, :f :read, :value nil, :process 1}}{{:type :ok, :f :read, :value {last}, :process 1}})\n"
        )
    };
    check(&maps("0"), "-: linearizable\n");
    check(
        &maps("4"),
        "-: not linearizable\n  no order explains this answer, whatever else happened:\n    lines 6 to 6, process 1: read -> 4\n",
    );
    check_unreadable(
        "{:process 0, :type :invoke, :f :get}\n\n{:process 0, :type :ok",
        "line 3: its closing } is missing",
    );
}

#[test]
fn a_value_may_include_its_key() {
    let history = |found: &str| {
        format!(
            "2021-02-26 23:39:00,100{{GMT}}\tINFO\t[main] jepsen.core: 0 clients\n\
             2021-02-26 23:39:01,300{{GMT}}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:invoke\t:write\t[0 2]\n\
             2021-02-26 23:39:01,303{{GMT}}\tINFO\t[jepsen worker 1] jepsen.util: 1\t:ok\t:write\t[0 2]\n\
             2021-02-26 23:39:01,400{{GMT}}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:invoke\t:cas\t[7 [nil 3]]\n\
             2021-02-26 23:39:01,401{{GMT}}\tINFO\t[jepsen worker 2] jepsen.util: 2\t:info\t:cas\t:timed-out\n\
             2021-02-26 23:39:01,526{{GMT}}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:invoke\t:read\t[7 nil]\n\
             2021-02-26 23:39:01,527{{GMT}}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:read\t[7 {found}]\n"
        )
    };
    check(&history("nil"), "-: linearizable\n");
    let (expected, _, _) = run_linearize(&history("2"));
    assert!(expected.contains("key \"7\": no order explains"), "{expected}");
}

#[test]
fn errors_name_their_line() {
    check_unreadable("", "is empty; expected a recorded history");
    check_unreadable(" \n\n", "is empty; expected a recorded history");
    check_unreadable("INFO  jepsen.core - begins\n", "holds no call; expected a recorded history");
    check_unreadable(
        "0 :invoke :write 1\n0 :ok",
        "line 2: \"0 :ok\" is not a step such as `3 :invoke :write 1`",
    );
    check_unreadable(
        "0 :invoke :frob 1\n",
        "line 1: unknown operation \":frob\"; expected one of :read, :write, :cas, :get, :put, :append, :acquire, :release, :txn, :add, :broadcast, :enqueue, :dequeue, :drain",
    );
    check_unreadable("0 :began :read 1\n", "line 1: \":began\" is none of :invoke, :ok, :fail and :info");
    check_unreadable("0 :invoke :cas [1 2\n", "line 1: \"[1 2\" is not a value: its closing ] is missing");
    check_unreadable("0 :invoke :cas [1 2 3]\n", "line 1: a cas takes two values, [old new]");
    check_unreadable("0 :invoke :cas 1\n", "line 1: a cas takes two values, [old new]");
    check_unreadable("0 :ok :read 1\n", "line 1: process 0 ends a call, but has begun none");
    check_unreadable(
        "0 :invoke :read nil\n0 :invoke :read nil\n",
        "line 2: process 0 begins a call, but that of line 1 has no end",
    );
    check_unreadable(
        "0 :invoke :read nil\n0 :ok :write 1\n",
        "line 2: process 0 ends a write, but began another operation or key at line 1",
    );
    check_unreadable("one two three\n", "line 1: \"one\" is not a process number");
    check_unreadable("{:process 0, :type :invoke, :f :get, :key \"7", "line 1: a closing quote is missing");
    check_unreadable("{:process 0, :type :invoke, :f :get", "line 1: its closing } is missing");
    check_unreadable(
        "{:process 0, :type :invoke, :f}",
        "line 1: \"{:process 0, :type :invoke, :f}\" is not a map such as {:process 0, :type :invoke, …}",
    );
    check_unreadable("{:process 0, :f :get}", "line 1: a step without :type");
    check_unreadable(&"{:a ".repeat(100_000), "line 1: unexpected \"{\"");
    check_unreadable(&format!("{{:a {}", "#tag ".repeat(100_000)), "line 1: the text ends too early");
}

#[test]
fn an_unreadable_file_determines_the_exit_status() {
    let (fine, broken) = ("0 :invoke :read nil\n0 :ok :read nil\n", "0 :invoke :read nil\n0 :ok :read 7\n");
    let folder = tempfile::tempdir().unwrap();
    let file = |name: &str, bytes: &[u8]| {
        let path = folder.path().join(name);
        std::fs::write(&path, bytes).unwrap();
        path.to_str().unwrap().to_owned()
    };
    let files =
        [file("fine", fine.as_bytes()), file("broken", broken.as_bytes()), file("no-text", b"0 \xff")];
    let status = |some: &[&String]| {
        let names: Vec<&str> =
            ["linearize"].into_iter().chain(some.iter().map(|name| name.as_str())).collect();
        let output = raftarium(&names, "");
        (output.status.code(), text(&output.stdout).lines().filter(|line| !line.starts_with(' ')).count())
    };
    let [fine, broken, no_text] = &files;
    assert_eq!(status(&[fine, fine]), (Some(0), 2));
    assert_eq!(status(&[fine, broken, fine]), (Some(1), 3));
    assert_eq!(status(&[fine, no_text, broken]), (Some(2), 2));
    folder.close().unwrap();
    assert_eq!(status(&[fine]), (Some(2), 0));
}

#[test]
fn an_exhausted_budget_gives_no_verdict() {
    let begins: String = (0..9).map(|n| format!("{n} :invoke :write {n}\n")).collect();
    let ends: String = (0..9).map(|n| format!("{n} :ok :write {n}\n")).collect();
    let read = "9 :invoke :cas [10 11]\n9 :ok :cas [10 11]\n";
    let history = [begins, ends, read.into()].concat();
    let output = raftarium(&["linearize", "--budget", "100", "-"], &history);
    let expected = "-: not decided\n  100 steps did not suffice to find an order, nor to rule it out\n";
    assert_eq!((text(&output.stdout).as_str(), output.status.code()), (expected, Some(1)));
}

#[test]
fn an_exported_history_gets_the_same_verdict_as_its_run() {
    let file = tempfile::NamedTempFile::new().unwrap().into_temp_path();
    let name = file.to_str().unwrap();
    let run = |script: &str| {
        raftarium(&["run", "--history", name, "-"], script);
        let output = raftarium(&["linearize", name], "");
        let text = text(&output.stdout).replace(name, "-");
        (text, output.status.code())
    };
    let story = "cluster 3\nc1: WATCH x\nc1: SET x 1\nc2: HISTORY x\nc2: GET x @1\nrun 2s\n";
    assert_eq!(run(story), ("-: linearizable\n".into(), Some(0)));
    let twice = "case \"a\"\nc1: SET x 1\nrun 2s\ncase \"b\"\nset sessions=off\nrun until leader\nc1: INCR n\nrun until S1 holds n\ntimeout c1\nrun 2s\n";
    let (expected, _) = run(twice);
    assert!(expected.starts_with("-: "), "{expected}");
    let output = raftarium(&["run", "--history", "/nowhere/at/all", "-"], "cluster 3\n");
    assert!(text(&output.stderr).contains("cannot be written") && output.status.code() == Some(2));
}

#[test]
fn a_history_written_by_hand_is_judged() {
    let steps = |steps: &str| format!("{{\"raftarium-history\":1,\"runs\":[{{\"steps\":[{steps}]}}]}}");
    let incr = |client: u32| {
        format!(
            "{{\"client\":{client},\"call\":1,\"invoke\":\"INCR n\"}},{{\"client\":{client},\"call\":1,\"ok\":1}}"
        )
    };
    check(&steps(&incr(1)), "-: linearizable\n");
    check(
        &steps(&[incr(1), incr(2)].join(",")),
        "-: not linearizable\n  no single store could give these answers: c1: INCR n -> 1, c2: INCR n -> 1\n",
    );
    check_unreadable("{\"a\":1}", "is JSON, but no history: it has no \"raftarium-history\"");
    check_unreadable(&steps("{}"), "run 1: step 1: expected \"client\"");
}

/// Substitutes `right` and `wrong` for the `?` in a history, and checks that only the first is linearizable.
#[track_caller]
fn check_both(history: &str, right: &str, wrong: &str) {
    check(&history.replace('?', right), "-: linearizable\n");
    let (verdict, error, _) = run_linearize(&history.replace('?', wrong));
    assert!(verdict.starts_with("-: not linearizable"), "{verdict}{error}");
}

#[test]
fn a_mutex_has_one_holder() {
    let history = "0 :invoke :acquire\n0 :ok :acquire\n0 :invoke :release\n0 ? :release\n1 :invoke :acquire\n1 :ok :acquire";
    check_both(history, ":ok", ":fail");
    check_both(history, ":info", ":fail");
}

#[test]
fn a_transaction_is_atomic() {
    check_both(
        "0 :invoke :txn [[:write :x 1] [:w :y 1]]\n1 :invoke :txn [[:read :x nil] [:r :y nil]]\n1 :ok :txn [[:read :x 1] [:r :y ?]]",
        "1",
        "nil",
    );
    check_both(
        "0 :invoke :txn [7 [[:append 3 1] [:append 3 2]]]\n1 :invoke :txn [7 [[:r 3 nil]]]\n1 :ok :txn [7 [[:r 3 ?]]]",
        "[1 2]",
        "[12]",
    );
}

#[test]
fn stack_traces_and_analysis_in_a_log_are_ignored() {
    let log = "Picked up options\nINFO [t] worker 0 - jepsen.print 0\t:invoke\t:write\t{:a 1, :b 2}\n\
        WARN [t] worker 0 - jepsen.core crashed\njava.io.IOException: gone\n\tat jepsen.util$retry.invoke(util.clj:1)\n\
        INFO [t] worker 0 - jepsen.util 0\t?\t:write\t:timed-out\n\
        INFO [t] worker 1 - jepsen.util 1\t:invoke\t:read\tnil\nINFO [t] worker 1 - jepsen.util 1\t:ok\t:read\t{:b 2, :a 1}\n\
        INFO [t] runner - jepsen.core {:count 2,\n :valid true}\n\nDone.";
    check_both(log, ":info", ":fail");
}

#[test]
fn maps_may_be_json_or_hold_any_error() {
    let json = r#"[{"process":0,"type":"invoke","f":"read","value":null}, {"process":0,"type":"ok","f":"read","value":?}]"#;
    check_both(json, "null", "3");
    let edn = r#"{:process 0 :type :invoke :f :read} {:process 0 :type :ok :f :read :value ? :error "\u00e9" :rate ##Inf}"#;
    check_both(edn, "nil", "3");
    check("[{:process :nemesis, :type :info, :f :kill}]", "-: linearizable\n");
}

#[test]
fn registers_may_start_at_another_value() {
    let history = "0 :invoke :read nil\n0 :ok :read 0\n";
    assert!(run_linearize(history).0.ends_with("use `--initial 0`\n"));
    assert!(raftarium(&["linearize", "--initial", "0", "-"], history).status.success());
}

/// Returns a history of consecutive calls, such as `add 1; read nil -> [1]`.
fn sequential_history(calls: &str) -> String {
    let steps = |call: &str| {
        let (action, values) = call.split_once(' ').unwrap();
        let (argument, answer) = values.split_once(" -> ").unwrap_or((values, values));
        format!("0 :invoke :{action} {argument}\n0 :ok :{action} {answer}\n")
    };
    calls.split("; ").map(steps).collect()
}

#[test]
fn other_workloads_explain_their_conflicts_and_promises() {
    let (eventual, queue) = ("only eventual consistency", "first-in, first-out");
    for (calls, right, wrong, reason, note) in [
        ("add 5; add -2; read nil -> ?", "3", "5", "was at most 3", eventual),
        ("add [:a 5]; add [:b 1]; read [:a nil] -> [:a ?]", "5", "1", "was at least 5", eventual),
        ("broadcast 1; broadcast 2; read nil -> ?", "[2 1]", "[1]", "lacks 2", eventual),
        ("add [7 1]; read [7 nil] -> [7 ?]", "#{1}", "#{1 2}", "2 was read, but", eventual),
        ("enqueue 1; enqueue 2; dequeue nil -> ?", "1", "2", "2 overtook 1", queue),
        ("enqueue 1; enqueue 2; drain nil -> ?", "#{2 1}", "[2 1]", "2 overtook 1", queue),
        ("enqueue 1; enqueue 2; drain nil -> ?", "[1 2]", "[1]", "found empty", queue),
        ("enqueue 1; dequeue nil -> 1; dequeue nil -> ?", "nil", "1", "dequeued twice", queue),
    ] {
        for (answer, expected, code) in [(right, "-: linearizable", 0), (wrong, reason, 1)] {
            let (output, error, status) = run_linearize(&sequential_history(&calls.replace('?', answer)));
            assert!(output.contains(expected) && output.contains(note), "{calls}: {output}{error}");
            assert_eq!(status, Some(code));
        }
    }
}

#[test]
fn a_drain_without_an_answer_may_have_taken_everything() {
    let calls = sequential_history("enqueue 1; enqueue 2; dequeue nil");
    assert_eq!(run_linearize(&format!("1 :invoke :drain\n{calls}")).2, Some(0));
    assert_eq!(run_linearize(&format!("1 :invoke :dequeue\n{calls}")).2, Some(1));
}

#[test]
fn workloads_that_cannot_be_judged_say_why() {
    for (calls, reason) in [
        ("add nil", "add takes a value"),
        ("echo 1", "the echo workload"),
        ("generate nil", "the unique-ids workload"),
        ("poll [[:poll]]", "the kafka workload"),
        ("read nil; transfer {}", "the bank workload"),
        ("add 1; write 2", "line 3: :write and :add belong to different workloads"),
        ("add 1; read nil -> 1.5", "expected a 64-bit integer"),
        ("broadcast 1; read nil -> 1", "line 4: \"1\" is not a list"),
        ("enqueue 1; enqueue 1", "distinct values"),
    ] {
        let (_, error, status) = run_linearize(&sequential_history(calls));
        assert!(error.contains(reason) && status == Some(2), "{calls}: {error}");
    }
}

#[test]
fn registers_compare_values_as_clojure_does() {
    check_both(&sequential_history("write [0 4]; read [0 nil] -> [0 ?]"), "4", "\"4\"");
    check_both(&sequential_history("write #{1 2 3}; read nil -> ?"), "#{3 1 2}", "#{1 2}");
}

#[test]
fn an_error_message_may_have_several_lines() {
    let history = "0\t:invoke\t:write\t1\n0\t?\t:write\t1\tbad reply:\n\n{:a 1}\nTry again.\n";
    check_both(&format!("{history}{}", sequential_history("read nil -> 1")), ":info", ":fail");
}
