use super::*;
use crate::fixture::play_lines;

const ELECTED: &str = "set fsync=0ms latency=10ms; timeout S1; run 100ms";

fn record(lines: &str) -> ClientRecord {
    let player = play_lines(3, ELECTED.split("; ").chain(lines.split("; ")));
    player.figures().up_to(player.now()).clients().clone()
}

fn draw(record: &ClientRecord, options: &Options) -> Chart {
    Chart::draw(record, options, &Paint::print())
}

#[track_caller]
fn assert_has_texts(chart: &Chart, texts: &[&str]) {
    for text in texts {
        assert!(chart.drawing.marks.contains(&format!(">{text}<")), "no “{text}” in {}", chart.drawing.marks);
    }
}

#[test]
fn a_still_says_when_how_long_why_and_whether_an_answer_was_untrue() {
    let record = record(
        "SET x 1; run 900ms; partition S3; SET x 2; run 500ms; GET x @S3 local; run 500ms; kill S1; kill S2; SET x 3; run 3s",
    );
    let texts = [
        "From 0 s to 5 s: 3 answered, 1 still waiting and 1 old or wrong.",
        "S3 cut off",
        "leader S1 and S2 crashed",
        "3 s so far: no majority",
        "old value from S3",
        "waiting for 3 s",
        "S1, term 1",
    ];
    assert_has_texts(&draw(&record, &Options::for_file(None)), &texts);
    assert_eq!(
        write_headline(&record, 0, 5_000),
        "The cluster hasn’t been able to save for 3 s. c1 waited longest, 3 s so far, mostly for the cluster to recover. 1 read got an old value."
    );
    assert_eq!(
        write_headline(&record, 0, 1_200),
        "There was no outage. c1 waited longest, 40 ms. No answer was old or wrong."
    );
}

fn millis(from: u64, to: u64) -> TimeRange {
    TimeRange { from: Time(from * 1_000), to: Time(to * 1_000) }
}

fn write_headline(record: &ClientRecord, from: u64, to: u64) -> String {
    words::write_headline(record, &record.summarize(millis(from, to)))
}

#[test]
fn the_headline_says_if_the_last_of_several_outages_goes_on() {
    let record = record("kill S2; kill S3; run 2s; start S2; run 2s; kill S2; run 1s");
    assert!(write_headline(&record, 0, 5_100).ends_with("The latest outage has lasted 1 s so far."));
    assert!(!write_headline(&record, 0, 4_000).contains("so far"));
}

#[test]
fn a_range_that_cuts_an_outage_says_so_and_keeps_its_length() {
    let record = record("set timers=off; run 900ms; pause S2; pause S3; run 2s; resume S2; run 1s");
    let headline = "The cluster couldn’t save for 2 s. The range shows only a part of one outage.";
    assert_eq!(write_headline(&record, 1_500, 2_000), headline);
    let range = millis(1_500, 2_000);
    assert_has_texts(&draw(&record, &Options::for_file(Some(range))), &["2 s (partly shown): no majority"]);
    for range in [range, millis(0, 4_000)] {
        let table = words::write_table(&record, range).concat().join("\n");
        assert_eq!(table.matches("outage of").count(), 1, "{table}");
        assert!(table.contains("outage of 2 s from 1 s: no majority"), "{table}");
    }
}

#[test]
fn an_outage_without_room_for_a_label_can_be_pressed() {
    let pauses = ["pause S1; run 30ms; resume S1; run 70ms"; 3].join("; ");
    let record = record(&format!("set timers=off; {pauses}; run 10s"));
    let chart = draw(&record, &Options::for_file(None));
    assert_eq!(chart.drawing.marks.matches(">30 ms: no working leader<").count(), 1);
    assert_eq!(chart.bars.len(), 3);
    for (bar, outage) in &chart.bars {
        assert_eq!(chart.find_target(bar.left, bar.top + 9), Some(Target::Outage(*outage)));
    }
    let text = "From 0.1 s on, the cluster couldn’t save for 30 ms: no working leader. That began when S1 was paused.";
    assert_eq!(words::describe_outage(&chart.bars[0].1), text);
}

#[test]
fn a_state_that_lasted_no_time_has_no_label() {
    for cuts in ["cut S3 - S1; cut S3 - S2", "link S3 - S1 loss=100%; link S3 - S2 loss=100%"] {
        let chart = draw(&record(&format!("set timers=off; {cuts}; run 2s")), &Options::for_file(None));
        assert_has_texts(&chart, &["S3 cut off"]);
        assert!(!chart.drawing.marks.contains("cut from") && !chart.drawing.marks.contains("lost"), "{cuts}");
    }
}

#[test]
fn a_fault_that_comes_and_goes_has_one_label() {
    let flaps = ["cut S2 - S3; run 50ms; heal; run 50ms"; 8].join("; ");
    assert_has_texts(
        &draw(&record(&format!("{flaps}; run 2s")), &Options::for_file(None)),
        &["S2 cut from S3, 8 times"],
    );
}

#[test]
fn among_many_requests_a_failure_keeps_its_mark_and_the_picture_stays_small() {
    let record = record("set latency=1ms; load c1 rate=200/s; run 2s; c2: SET x 1 @S2; run 2s");
    let options = Options { width: 390, ..Options::for_file(None) };
    let chart = draw(&record, &options);
    assert!(chart.summary.answered > 700 && chart.targets.len() < 200, "{} marks", chart.targets.len());
    let ((x, y), refused) = chart.targets.iter().find(|(_, request)| !request.is_fine()).unwrap();
    assert_eq!(chart.find_request(x + 2, y - 2), Some(*refused));
    assert_has_texts(&chart, &["refused by S2"]);
}

#[test]
fn a_mark_is_at_its_time_and_as_high_as_the_logarithm_of_its_wait() {
    let record =
        record("set timers=off; kill S1; c1: GET x; run 900ms; c2: GET x; run 90ms; c3: GET x; run 10ms");
    let chart = draw(&record, &Options::for_file(None));
    let [(_, high), (x, middle), (_, low)] = [0, 1, 2].map(|nth| chart.targets[nth].0);
    assert_eq!(chart.time.time_at(x), Time(1_000_000));
    assert!(high < middle && ((middle - high) - (low - middle)).abs() <= 1, "{high} {middle} {low}");
}

#[test]
fn any_range_and_size_can_be_drawn() {
    let record = record("load c1 rate=50/s; run 300ms; kill S1; run 1s");
    for (from, to) in
        [(0, 0), (5, 6), (1_399_999, 1_400_000), (2_000_000, 9_000_000), (0, TimeRange::OPEN_END.0)]
    {
        for (width, height) in [(0, 0), (390, 200), (3_000, 2_000)] {
            let range = Some(TimeRange { from: Time(from), to: Time(to) });
            let chart =
                draw(&record, &Options { width, height: Height::Total(height), ..Options::for_file(range) });
            assert!(chart.drawing.width >= width && chart.rows.0 < chart.rows.1);
        }
    }
}

#[test]
fn a_wait_blames_an_outage_for_no_longer_than_that_lasted() {
    let record = record("kill S1; SET x 1; run 60ms; timeout S2; run 2s");
    let request = record.summarize(millis(0, 2_000)).longest_wait.unwrap();
    assert_eq!(
        words::describe_circumstances(&record, &request),
        "It waited 400 ms for its own timeout and 100 ms for the cluster to recover. From 0.1 s on, the cluster couldn’t save \
         for 100 ms: no working leader. That began when S1 crashed. At that time: leader S1 crashed; timeout S2."
    );
}

#[test]
fn faults_and_settings_have_the_names_of_their_buttons() {
    let record = record("set prevote=on; run 1s; like etcd; run 1s; rolling-restart handover; run 2s");
    let texts = ["set prevote=on", "Like etcd", "Rolling restart with handover", "handover to S3"];
    assert_has_texts(&draw(&record, &Options::for_file(None)), &texts);
}

#[test]
fn a_client_that_a_handover_turns_away_is_told_how_to_wait_less() {
    let record = record("transfer S2; SET x 1; run 1s");
    let summary = words::write_summary(&record, &record.summarize(millis(0, 1_100)));
    assert!(summary.contains("c1 was turned away") && summary.contains("quick-retry=on"), "{summary}");
}

#[test]
fn one_stuck_client_is_a_wait_and_no_outage() {
    let record = record("load c1 rate=4/s mix=set; load c2 rate=4/s mix=set; cut c1 - S1; run 3s");
    let start = "There was no outage. c1 waited longest, 2.8 s so far, mostly for its link to the leader.";
    let headline = write_headline(&record, 0, 3_100);
    assert!(headline.starts_with(start), "{headline}");
}
