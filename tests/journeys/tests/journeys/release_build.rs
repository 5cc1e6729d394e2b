//! The release build: its size, loading in parts, and working offline.

use journeys::{File, Page, SCREENS, Screen, THEMES, files, journey, journey_with_gzip, journey_with_site};

/// Maximum gzip bytes of a first visit: until the cluster moves, and until the first screen is complete.
const GZIP_BYTE_BUDGETS: [usize; 2] = [266_000, 588_000];

/// Returns the URLs that were fetched.
const FETCHED_URLS: &str = "return performance.getEntriesByType('resource').map(entry => entry.name)";

#[test]
fn a_first_visit_downloads_at_most_the_budgeted_bytes() {
    let address = |page: Page| async move { page.address().await };
    journey("bytes", async move |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        let here = address(page.clone()).await;
        let fetched: Vec<String> = page.eval(FETCHED_URLS, vec![]).await;
        let others: Vec<&String> = fetched.iter().filter(|name| !name.starts_with(&here)).collect();
        assert!(others.is_empty(), "another host is asked: {others:?}");
        let is_next = |name: &str| name.starts_with("whole-") || name.ends_with("_more.wasm");
        // These load after the first screen is complete.
        let is_late = |name: &str| {
            [".woff2", "_rest.wasm", "addresses.js", "print.js"].iter().any(|end| name.ends_with(end))
        };
        let first = |name: &str| !is_late(name) && fetched.contains(&format!("{here}{name}"));
        let files = files();
        let seen: Vec<&File> =
            files.iter().filter(|file| file.name == "index.html" || first(&file.name)).collect();
        let stands: usize = seen.iter().map(|file| file.gzip_size()).sum();
        let next: usize = seen.iter().filter(|file| is_next(&file.name)).map(|file| file.gzip_size()).sum();
        for (bytes, budget) in [stands - next, stands].into_iter().zip(GZIP_BYTE_BUDGETS) {
            println!("{bytes} of {budget} bytes");
            assert!(bytes <= budget, "{bytes} bytes, {budget} may be");
            assert!(bytes > budget / 2, "{bytes} bytes: the budget can be lowered, or not all is counted");
        }
        let cookies: String = page.eval("return document.cookie", vec![]).await;
        assert_eq!(cookies, "");
    });
}

#[test]
fn the_remaining_code_loads_when_idle() {
    journey("the rest", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_for("the rest", async |page| (page.count("[data-whole]").await == 1).then_some(())).await;
        page.switch_to_real_time().await;
        page.run_command_expecting("SET x 1", "OK").await;
    });
}

/// Records each blocking request for a later part of the WebAssembly.
const RECORD_BLOCKING_REQUESTS: &str = "window.waits = [];
    XMLHttpRequest.prototype.open = new Proxy(XMLHttpRequest.prototype.open, { apply(open, request, asked) {
        waits.push(`${asked[1]} at ${document.querySelector('[data-time]')?.dataset.time}`);
        return Reflect.apply(open, request, asked);
    } });";

/// Waits for the first election, hovers over a server, resizes the viewport, and returns the blocking requests.
const HOVER_AFTER_ELECTION: &str = "const done = arguments[arguments.length - 1];
    const soon = deed => requestAnimationFrame(() => requestAnimationFrame(deed));
    const look = () => {
        if (!document.querySelector('[data-role=candidate], [data-role=leader]')) return soon(look);
        const server = document.querySelector('[data-server]');
        server.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }));
        visualViewport.dispatchEvent(new Event('resize'));
        soon(() => done(waits));
    };
    look()";

/// Maximum number of attempts. A busy machine can fail one visit, but missing code fails all of them.
const MAX_VISITS: usize = 3;

/// Windows in which the picture has little room. The build profiles similar sizes, but not these.
const SMALL_SCREENS: [Screen; 2] = [
    Screen { name: "small phone", size: (360, 560), phone: true, presenter_view: false },
    Screen { name: "zoomed laptop", size: (683, 325), phone: false, presenter_view: false },
];

#[test]
fn on_a_slow_network_an_early_press_does_not_freeze_the_page() {
    journey_with_gzip("an early press", async |page: Page| {
        page.visit_slowly(&page.address().await, RECORD_BLOCKING_REQUESTS).await;
        page.wait_for_text("Healthy.").await;
        let press = "const before = waits.length; document.querySelectorAll('.act')[1].click();
            setTimeout(() => arguments[0](waits.length - before))";
        assert_eq!(page.eval_async::<u32>(press, vec![]).await, 0);
        page.wait_for_text("Start S1 again").await;
    });
}

#[test]
fn on_slow_devices_a_leader_is_elected_before_all_code_has_loaded() {
    journey_with_gzip("without the rest", async |page: Page| {
        let here = page.address().await;
        for screen in SCREENS.iter().chain(&SMALL_SCREENS) {
            page.emulate_screen(screen, THEMES[0]).await;
            let mut waits = Vec::new();
            for _ in 0..MAX_VISITS {
                page.visit_slowly(&here, RECORD_BLOCKING_REQUESTS).await;
                waits = page.eval_async::<Vec<String>>(HOVER_AFTER_ELECTION, vec![]).await;
                if waits.is_empty() {
                    break;
                }
            }
            assert!(
                waits.is_empty(),
                "{}: what runs by then is not all in the parts that come first: {waits:?}",
                screen.name
            );
        }
    });
}

#[test]
fn on_a_slow_network_the_offline_copy_waits_for_the_last_part() {
    const RECORD_REGISTRATION: &str = "ServiceWorkerContainer.prototype.register = () => {
        window.registration ??= { isWhole: 'whole' in document.documentElement.dataset };
        return new Promise(() => {});
    }";
    journey_with_gzip("the copy waits", async |page: Page| {
        page.visit_slowly(&page.address().await, RECORD_REGISTRATION).await;
        // The window has loaded by now, so the last part needn't be slow too.
        page.devtools("Emulation.setCPUThrottlingRate", serde_json::json!({ "rate": 1 })).await;
        page.devtools("Network.disable", serde_json::json!({})).await;
        page.wait_until("window.registration").await;
        assert!(page.eval::<bool>("return registration.isWhole", vec![]).await);
    });
}

/// Returns whether the offline cache is complete.
const IS_CACHED: &str = "const done = arguments[arguments.length - 1];
    caches.keys().then(async names => {
        const kept = names.length ? await (await caches.open(names[0])).keys() : [];
        done(navigator.serviceWorker.controller !== null && kept.some(request => request.url.endsWith('.woff2')));
    })";

#[test]
fn the_page_works_offline_after_one_visit_and_announces_updates() {
    journey_with_site("offline", async |page: Page, site| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_for("that all is kept", async |page| {
            page.eval_async::<bool>(IS_CACHED, vec![]).await.then_some(())
        })
        .await;
        site.go_offline();
        let here = page.address().await;
        page.navigate("about:blank").await;
        page.navigate(&here).await;
        page.wait_for("a leader, offline", async |page| page.leader().await).await;
        page.switch_to_real_time().await;
        page.run_command_expecting("SET offline 1", "OK").await;
        assert_eq!(page.count("#new-version:not([hidden])").await, 0, "nothing new waits");

        site.resume_with_new_version();
        page.navigate("about:blank").await;
        page.navigate(&here).await;
        page.wait_for("a new version", async |page| {
            (page.count("#new-version:not([hidden])").await == 1).then_some(())
        })
        .await;
        let glossary =
            "const done = arguments[0]; fetch('lessons/glossary.json').then(file => file.text()).then(done)";
        let old: String = page.eval_async(glossary, vec![]).await;
        assert!(!old.ends_with('\n'), "an open page keeps the lessons of its own version");
        page.click_button("Reload").await;
        page.wait_for("the new version", async |page| {
            (page.count("script[data-js*=later]").await == 1).then_some(())
        })
        .await;
        page.wait_for("a leader, anew", async |page| page.leader().await).await;
        let glossary: String = page.eval_async(glossary, vec![]).await;
        assert!(glossary.ends_with('\n'), "the corrected lesson came with the new version");
    });
}
