//! What a page begins with, until a cluster moves, and what it needs soon after, while the rest is on its way: reads the
//! marks that `split trace` has each stretch of it leave, and writes the numbers of the marked into the file that it is
//! given, a line for each of the two.
//!
//! Which stretches run depends on what chance has the cluster do, on how long a frame takes, on the screen, and on where
//! the pointer rests. So the page is visited in one circumstance after the other, until visits show nothing new any more.

use std::collections::BTreeSet;

use journeys::{Page, SCREENS, THEMES, long_journey};
use serde_json::json;

/// As many visits one after the other that show nothing new end the search, and so do as many in all. While there was
/// something to be found, four were the longest such row.
const QUIET: usize = 8;
const MOST: usize = 60;

/// The page begins as if it were in parts. What it does once all of it is there is nothing that it needs before.
const IN_PARTS: &str = "addEventListener('whole', event => event.stopImmediatePropagation(), true);
    document.addEventListener('readystatechange', () => {
        if (!location.search) document.documentElement.dataset.begins = '';
    }, { once: true });";

/// Nothing more comes: the cluster moves, and waits for its first event.
const BEGINS: &str = "addEventListener('more', event => event.stopImmediatePropagation(), true);";

/// Milliseconds between the frames of a visit, by their own time, more or less: what happened last in a frame is told,
/// and in the shortest nearly everything is the last.
const FRAMES: [u32; 5] = [16, 60, 250, 4, 100];

/// Yew draws for 16 ms, then it pauses; what happens meanwhile is drawn in another order, and that runs other code: often
/// on a slow processor, nearly never on a quick one. So many of ten looks at the clock show a visit that the time is over.
const LATE: [u32; 4] = [0, 10, 2, 5];

/// Frames for whoever asks for one, as soon as what was there before is done; a clock that is late at times; and a browser
/// that keeps nothing, for a reader who was never there.
const HASTE: &str = "Storage.prototype.setItem = () => {};
    const wanted = new Map(), { port1, port2 } = new MessageChannel(), clock = Date.now;
    let last = 0, now = 0, lost = 0;
    let seen = () => true, see;
    globalThis.until = what => (seen = what, new Promise(then => see = then));
    port1.onmessage = () => {
        const due = [...wanted.values()];
        wanted.clear();
        now += frame * (0.2 + 1.6 * Math.random());
        due.forEach(deed => deed(now));
        if (seen()) see?.();
    };
    requestAnimationFrame = deed => (wanted.set(++last, deed), port2.postMessage(0), last);
    cancelAnimationFrame = id => wanted.delete(id);
    Date.now = () => clock.call(Date) + (lost += Math.random() * 10 < late ? 20 : 0);";

/// Goes on until a while after a leader was seen, or after the cluster began to move, and tells the marks. No glance from outside: while one waited for the
/// next, the page would run on in haste.
///
/// A pointer rests somewhere, and moves along; so does the focus, and the window. None of that is meant to do anything.
/// Whoever leaves early cannot wait for more, so what is done then is needed too. The marks are exports of what runs; the
/// module is the one that the page has started.
const VISIT: &str = "const [begins, frames, after, done] = arguments;
(async () => {
    const time = () => Number(document.querySelector('[data-time]')?.dataset.time ?? 0);
    await until(() => document.querySelector(begins ? '[data-server]' : '[data-server][data-role=leader]'));
    const since = time();
    const shown = [...document.querySelectorAll('[data-server], [data-entry], [data-link], button, dd')];
    for (const element of [document.body, ...shown.slice(0, 60)]) {
        for (const type of ['pointerover', 'pointermove', 'mouseenter', 'pointerout', 'mouseleave', 'focusin', 'focusout'])
            element.dispatchEvent(new PointerEvent(type, { bubbles: !/mouse/.test(type), clientX: 400, clientY: 300 }));
    }
    for (const element of document.querySelectorAll('.log-scroll, .history, .output'))
        element.dispatchEvent(new Event('scroll'));
    for (const type of ['resize', 'blur', 'focus']) dispatchEvent(new Event(type));
    document.dispatchEvent(new Event('visibilitychange'));
    let left = frames;
    await until(() => begins ? --left < 0 : time() >= since + after);
    for (const type of ['beforeunload', 'pagehide']) dispatchEvent(new Event(type));
    const { js } = document.querySelector('script[data-js]').dataset;
    const app = await import(new URL(js, document.baseURI));
    const marks = Object.entries(app.initSync()).filter(([name, mark]) => name.startsWith('ran') && mark.value);
    return marks.map(([name]) => Number(name.slice(3)));
})().then(done, error => done(String(error)))";

fn main() {
    let file = std::env::args().nth(1).expect("a file to write into");
    long_journey("what the page needs", async move |page: Page| {
        let unasked = json!({ "source": IN_PARTS });
        page.devtools("Page.addScriptToEvaluateOnNewDocument", unasked).await;
        let begin = look(&page, true).await;
        let soon: BTreeSet<u32> = begin.union(&look(&page, false).await).copied().collect();
        let line = |ran: BTreeSet<u32>| ran.iter().map(u32::to_string).collect::<Vec<_>>().join(" ") + "\n";
        std::fs::write(&file, line(begin) + &line(soon)).expect("the file can be written");
    });
}

/// What runs in one visit after the other, until they show nothing new.
async fn look(page: &Page, begins: bool) -> BTreeSet<u32> {
    let mut needed = BTreeSet::new();
    let (mut quiet, mut visits) = (0, 0);
    while quiet < QUIET && visits < MOST {
        let before = needed.len();
        needed.extend(visit(page, begins, visits).await);
        quiet = if needed.len() == before { quiet + 1 } else { 0 };
        visits += 1;
    }
    println!("{} stretches; {visits} visits, the last {quiet} of which showed nothing new", needed.len());
    needed
}

/// The stretches that ran in the visit of that number, up to a while after a leader was seen: with heartbeats, their answers,
/// and what is said of them. Or, if it only begins, in so many frames in which the cluster moves.
async fn visit(page: &Page, begins: bool, number: usize) -> Vec<u32> {
    let (screen, theme) = (&SCREENS[number % SCREENS.len()], THEMES[number / LATE.len() % THEMES.len()]);
    let (frame, late) = (FRAMES[number % FRAMES.len()], LATE[number % LATE.len()]);
    let held = if begins { BEGINS } else { "" };
    let script = json!({ "source": format!("{{ const frame = {frame}, late = {late}; {HASTE} {held} }}") });
    let added = page.devtools("Page.addScriptToEvaluateOnNewDocument", script).await;
    page.stand_on(screen, theme).await;
    // In another page it begins with what comes soon.
    let within = if !begins && number % 4 == 3 { "?embed" } else { "" };
    page.go(&(page.address().await + within)).await;
    let after = 60_000.min(6_000 * frame); // six hundred frames are enough, for time is slow by then
    let ran = page.ask_and_wait(VISIT, vec![json!(begins), json!(300), json!(after)]).await;
    page.devtools("Page.removeScriptToEvaluateOnNewDocument", added).await;
    ran
}
