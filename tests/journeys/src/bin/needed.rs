//! Finds the WebAssembly code that the page needs at startup, and the code that it needs soon after. It reads
//! the coverage marks that `split trace` inserts and writes both sets of function numbers to the given file,
//! one line each.
//!
//! Coverage depends on the run, the frame rate, the screen and the pointer, so the page is visited under
//! varying conditions until no new regions appear. Most visits run on a virtual clock, so the result hardly depends on
//! how busy the machine is.

use std::collections::BTreeSet;
use std::sync::mpsc;
use std::thread;

use journeys::{Page, SCREENS, Screen, THEMES, long_journey};
use serde_json::json;

/// The search ends after this many consecutive visits without new coverage. The longest such streak observed
/// before a further find was four.
const MAX_VISITS_WITHOUT_GAIN: usize = 8;
const MAX_VISITS: usize = 60;
/// Enough visits to try every combination of `SCREENS` and `OVERRUNS_IN_TEN`.
const MIN_VISITS: usize = SCREENS.len() * OVERRUNS_IN_TEN.len();

/// The sizes of further windows, and whether each has a touch screen. A picture with little room runs code that none of
/// `SCREENS` needs. These are three small phones, a sideways phone, a tablet, half a tablet, and a laptop at 200 % and
/// 400 % zoom.
const OTHER_WINDOWS: [((u32, u32), bool); 8] = [
    ((320, 460), true),
    ((320, 568), true),
    ((375, 553), true),
    ((844, 340), true),
    ((1024, 690), true),
    ((608, 505), true),
    ((640, 320), false),
    ((320, 160), false),
];

/// Makes the page start as if it were split, and suppresses what it does once fully loaded.
const SIMULATE_SPLIT_MODULE: &str =
    "addEventListener('whole', event => event.stopImmediatePropagation(), true);
    document.addEventListener('readystatechange', () => {
        if (!location.search) document.documentElement.dataset.begins = '';
    }, { once: true });";

/// Saves the browser from painting the frames. Their layout and their events stay the same.
const PAINT_NOTHING: &str = "document.adoptedStyleSheets = [new CSSStyleSheet()];
    document.adoptedStyleSheets[0].replaceSync('html { opacity: 0 }');";

/// Withholds the second part, so that the cluster animates but waits for its first event.
const WITHHOLD_SECOND_PART: &str =
    "addEventListener('more', event => event.stopImmediatePropagation(), true);";

/// Leaves the browser's own clock and frames, and lets the second part arrive `delay` milliseconds late. Measurements
/// and renders then interleave as in a real visit, which fills Yew's queues further than the virtual clock does.
const REAL_TIMING: &str = "Storage.prototype.setItem = () => {};
    globalThis.until = async what => { while (!what()) await new Promise(then => requestAnimationFrame(then)); };
    if (delay > 0) addEventListener('more', event => {
        event.stopImmediatePropagation();
        setTimeout(() => dispatchEvent(new Event('more')), delay);
    }, { capture: true, once: true });";
/// The delay of the second part in milliseconds, and how many times the processor is slowed down.
const REAL_DEVICES: [(u32, u32); 2] = [(0, 1), (600, 4)];

/// Approximate simulated frame intervals in milliseconds. Only a frame's last event gets a caption, so short
/// frames cover more captions. The visits in other windows and with a pointer use the first interval.
const FRAME_INTERVALS_MS: [u32; 5] = [60, 16, 250, 100, 150];
/// An interval that finds a few more captions. Only one visit uses it, because that visit takes as long as ten others.
const SHORTEST_INTERVAL_MS: u32 = 4;

/// How many of ten clock readings report an overrun. Yew yields after 16 ms and then renders in a different
/// order, which runs code that a fast machine rarely reaches.
const OVERRUNS_IN_TEN: [u32; 4] = [0, 10, 2, 5];

/// Runs animation frames back to back on a virtual clock, which also fires the timeouts. The clock advances by random
/// steps, which a seed determines. Saving to storage is disabled, so that the page treats every visit as the first.
const FAKE_TIMING: &str = "Storage.prototype.setItem = () => {};
    const wanted = new Map(), timeouts = new Map(), { port1, port2 } = new MessageChannel();
    const began = Date.now(), [setRealTimeout, clearRealTimeout] = [setTimeout, clearTimeout];
    const random = () => (seed = seed * 48271 % 2147483647) / 2147483647;
    let last = 0, now = 0, lost = 0;
    let seen = () => true, see;
    globalThis.until = what => (seen = what, new Promise(then => see = then));
    port1.onmessage = () => {
        const due = [...wanted.values()];
        wanted.clear();
        now += frame * (0.2 + 1.6 * random());
        for (const [at, fire] of timeouts.values()) if (at <= now) fire();
        due.forEach(deed => deed(now));
        if (seen()) see?.();
    };
    requestAnimationFrame = deed => (wanted.set(++last, deed), port2.postMessage(0), last);
    cancelAnimationFrame = id => wanted.delete(id);
    // The loader's long timeouts watch the network, and stay real. So does any timeout while the page asks for no frame.
    setTimeout = (deed, delay = 0) => {
        const fire = () => (clearTimeout(id), deed()), id = setRealTimeout(fire, delay);
        if (delay < 5000) timeouts.set(id, [now + delay, fire]);
        return id;
    };
    clearTimeout = id => (timeouts.delete(id), clearRealTimeout(id));
    Date.now = () => Math.round(began + now + (lost += random() * 10 < late ? 20 : 0));";

/// Runs until shortly after startup or the first leader, and returns the coverage marks, which are exports of
/// the page's module. It waits inside the page, because polling from outside would let the page run too far.
///
/// It also sends harmless pointer, focus, resize, load and unload events, whose handlers cannot wait for the rest
/// of the code.
const COLLECT_COVERAGE: &str = "const [begins, frames, after, done] = arguments;
(async () => {
    const time = () => Number(document.querySelector('[data-time]')?.dataset.time ?? 0);
    await until(() => document.querySelector(begins ? '[data-server]' : '[data-server][data-role=leader]'));
    const since = time();
    const shown = [...document.querySelectorAll('[data-server], [data-entry], [data-link], button, dd')];
    for (const element of [document.body, ...shown.slice(0, 60)]) {
        for (const type of ['pointerover', 'pointermove', 'mouseenter', 'pointerout', 'mouseleave', 'focusin', 'focusout'])
            element.dispatchEvent(new PointerEvent(type, { bubbles: !/mouse/.test(type), clientX: 400, clientY: 300 }));
    }
    for (const element of document.querySelectorAll('.log-rows, .sheet, .history, .output'))
        element.dispatchEvent(new Event('scroll'));
    for (const type of ['resize', 'blur', 'focus', 'mouseup', 'pageshow']) dispatchEvent(new Event(type));
    visualViewport.dispatchEvent(new Event('resize'));
    document.dispatchEvent(new Event('visibilitychange'));
    let left = frames;
    await until(() => begins ? --left < 0 : time() >= since + after);
    for (const type of ['beforeunload', 'pagehide']) dispatchEvent(new Event(type));
    const { js } = document.querySelector('script[data-js]').dataset;
    const app = await import(new URL(js, document.baseURI));
    const marks = Object.entries(app.initSync()).filter(([name, mark]) => name.startsWith('ran') && mark.value);
    return marks.map(([name]) => Number(name.slice(3)));
})().then(done, error => done(String(error)))";

/// Keeps the pointer on the server at position `rests`, so that its details show during the election.
const REST_POINTER: &str = "new MutationObserver(() => document.querySelectorAll('[data-server]')[rests]
    ?.dispatchEvent(new PointerEvent('pointerover', { bubbles: true })))
    .observe(document, { subtree: true, attributeFilter: ['data-time'] });";

fn main() {
    let file = std::env::args().nth(1).expect("a file to write into");
    // A browser keeps only one core busy, so two share the visits about evenly.
    let elections = thread::spawn(|| {
        in_browser(|page| async move {
            let mut needed = visit_until_nothing_is_new(&page, Visit::Election).await;
            needed.extend(visit_on_real_devices(&page).await);
            needed
        })
    });
    let (begin, mut soon) = in_browser(|page| async move {
        let mut begin = visit_until_nothing_is_new(&page, Visit::Startup).await;
        begin.extend(visit_in_other_windows(&page, Visit::Startup).await);
        (begin, visit_in_other_ways(&page).await)
    });
    soon.extend(elections.join().expect("the visits succeed"));
    soon.extend(&begin);
    println!("{} functions at the start, and {} until soon after", begin.len(), soon.len());
    let line = |ran: BTreeSet<u32>| ran.iter().map(u32::to_string).collect::<Vec<_>>().join(" ") + "\n";
    std::fs::write(&file, line(begin) + &line(soon)).expect("the file can be written");
}

/// Starts a browser, makes visits in it, and returns what they have found.
fn in_browser<Found, Visits>(visits: fn(Page) -> Visits) -> Found
where
    Found: Send + 'static,
    Visits: Future<Output = Found> + Send + 'static,
{
    let (sender, found) = mpsc::channel();
    long_journey("what the page needs", async move |page: Page| {
        let unasked = json!({ "source": format!("{SIMULATE_SPLIT_MODULE} {PAINT_NOTHING}") });
        page.devtools("Page.addScriptToEvaluateOnNewDocument", unasked).await;
        let _ = sender.send(visits(page).await);
    });
    found.recv().expect("the visits have ended")
}

/// Collects coverage over repeated visits until it stops growing.
async fn visit_until_nothing_is_new(page: &Page, kind: Visit) -> BTreeSet<u32> {
    let mut needed = BTreeSet::new();
    let (mut quiet, mut visits) = (0, 0);
    while (quiet < MAX_VISITS_WITHOUT_GAIN || visits < MIN_VISITS) && visits < MAX_VISITS {
        let before = needed.len();
        needed.extend(visit(page, &SCREENS[visits % SCREENS.len()], kind, visits).await);
        quiet = if needed.len() == before { quiet + 1 } else { 0 };
        visits += 1;
    }
    println!("{} functions; {visits} visits, the last {quiet} of which showed nothing new", needed.len());
    needed
}

async fn visit_in_other_windows(page: &Page, kind: Visit) -> BTreeSet<u32> {
    let mut needed = BTreeSet::new();
    for (size, phone) in OTHER_WINDOWS {
        let screen = Screen { name: "another window", size, phone, presenter_view: false };
        needed.extend(visit(page, &screen, kind, 0).await);
    }
    needed
}

/// Watches the first election in the other windows, in short frames, and with a resting pointer.
async fn visit_in_other_ways(page: &Page) -> BTreeSet<u32> {
    let mut needed = visit_in_other_windows(page, Visit::Election).await;
    needed.extend(visit(page, &SCREENS[0], Visit::InShortFrames, 0).await);
    for screen in &SCREENS {
        // The first server wins the election, and the second follows it.
        for rests in [0, 1] {
            needed.extend(visit(page, screen, Visit::Pointing { rests }, 0).await);
        }
    }
    needed
}

/// Watches the first election on the real clock.
async fn visit_on_real_devices(page: &Page) -> BTreeSet<u32> {
    let mut needed = BTreeSet::new();
    for screen in &SCREENS {
        for (delay, slowdown) in REAL_DEVICES {
            page.devtools("Emulation.setCPUThrottlingRate", json!({ "rate": slowdown })).await;
            needed.extend(visit_in_real_time(page, screen, delay).await);
        }
    }
    needed
}

/// Overrules the builder's own language.
const IN_ENGLISH: &str = "Object.defineProperty(navigator, 'languages', { value: ['en'] });";

#[derive(Clone, Copy, PartialEq, Eq)]
enum Visit {
    /// Ends after the first frames.
    Startup,
    /// Ends shortly after the first election.
    Election,
    /// The same, with the shortest interval between frames.
    InShortFrames,
    /// The same, while the pointer rests on the server at this position.
    Pointing { rests: usize },
}

/// Returns the regions covered by one visit.
async fn visit(page: &Page, screen: &Screen, kind: Visit, number: usize) -> Vec<u32> {
    let startup_only = kind == Visit::Startup;
    let theme = THEMES[number / OVERRUNS_IN_TEN.len() % THEMES.len()];
    let usual_frame = FRAME_INTERVALS_MS[number % FRAME_INTERVALS_MS.len()];
    let frame = if kind == Visit::InShortFrames { SHORTEST_INTERVAL_MS } else { usual_frame };
    let late = OVERRUNS_IN_TEN[number % OVERRUNS_IN_TEN.len()];
    let extra = match kind {
        Visit::Startup => WITHHOLD_SECOND_PART.to_owned(),
        Visit::Election | Visit::InShortFrames => String::new(),
        Visit::Pointing { rests } => format!("const rests = {rests}; {REST_POINTER}"),
    };
    let script = json!({ "source": format!("{{ const frame = {frame}, late = {late}; let seed = {number} + 1; {FAKE_TIMING} {IN_ENGLISH} {extra} }}") });
    let added = page.devtools("Page.addScriptToEvaluateOnNewDocument", script).await;
    page.emulate_screen(screen, theme).await;
    // An embed starts with the second part already loaded.
    let within = if !startup_only && number % 4 == 3 { "?embed" } else { "" };
    let address = page.address().await;
    page.navigate(&format!("{}{within}", address.split(['?', '#']).next().unwrap_or_default())).await;
    let after = 45_000.min(6_000 * frame); // before the write that an idle visitor gets
    let ran = page.eval_async(COLLECT_COVERAGE, vec![json!(startup_only), json!(300), json!(after)]).await;
    page.devtools("Page.removeScriptToEvaluateOnNewDocument", added).await;
    ran
}

/// Returns the regions covered by a visit on the real clock, up to the first election.
async fn visit_in_real_time(page: &Page, screen: &Screen, delay: u32) -> Vec<u32> {
    let script = json!({ "source": format!("{{ const delay = {delay}; {REAL_TIMING} {IN_ENGLISH} }}") });
    let added = page.devtools("Page.addScriptToEvaluateOnNewDocument", script).await;
    page.emulate_screen(screen, THEMES[0]).await;
    page.navigate(page.address().await.split(['?', '#']).next().unwrap_or_default()).await;
    let ran = page.eval_async(COLLECT_COVERAGE, vec![json!(false), json!(0), json!(0)]).await;
    page.devtools("Page.removeScriptToEvaluateOnNewDocument", added).await;
    ran
}
