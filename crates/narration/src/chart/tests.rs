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
        "No write has got through for 3 s, since 2 s. 1 read got an old value.",
        "From 0 s to 5 s: 3 answered, 0 refused, 0 unknown, 1 still waiting and 0 missed; 1 old or wrong; the longest time in which no write got through was 3 s.",
        "S3 cut off",
        "leader S1 and S2 crashed",
        "3 s: no majority",
        "old value from S3",
        "waiting for 3 s",
        "S1, term 1",
    ];
    assert_has_texts(&draw(&record, &Options::for_file(None)), &texts);
    let range = TimeRange { from: Time(0), to: Time(1_200_000) };
    assert_has_texts(
        &draw(&record, &Options::for_file(Some(range))),
        &["There was no outage. No answer was old or wrong."],
    );
}

#[test]
fn the_headline_says_if_the_last_of_several_outages_goes_on() {
    let record = record("kill S2; kill S3; run 2s; start S2; run 1s; SET x 1; run 1s; kill S2; run 1s");
    let says_so = |range| draw(&record, &Options::for_file(range)).drawing.marks.contains("haven’t resumed");
    assert!(says_so(None));
    assert!(!says_so(Some(TimeRange { from: Time(0), to: Time(4_800_000) })));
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
fn an_outage_blames_its_cause_for_no_longer_than_that_lasted_and_settings_are_marked() {
    let record = record("set prevote=on; kill S1; SET x 1; run 200ms; timeout S2; run 2s");
    let marks = draw(&record, &Options::for_file(None)).drawing.marks;
    assert!(marks.contains(" (no working leader for 2") && marks.contains(">set prevote=on<"), "{marks}");
}

#[test]
fn a_write_that_misses_a_working_leader_is_not_blamed_on_it() {
    let record = record("partition S1 S2 | S3; cut c2 - S3; c2: SET x 1 @S3; run 1s");
    assert_has_texts(&draw(&record, &Options::for_file(None)), &["500 ms, despite a working leader"]);
}
