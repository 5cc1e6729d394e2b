//! The site where people meet it: on a bad network, translated by the browser, and inside somebody's slides.

use journeys::{
    Mishap, Page, Replacement, SCREENS, Screen, Site, journey, journey_allowing_errors, journey_with_site,
};
use serde_json::json;

/// Returns the names of the files that the page has fetched.
const FETCHED_FILES: &str =
    "return performance.getEntriesByType('resource').map(it => it.name.split('/').pop())";

/// Presses the second button, in the first picture or in the app. Returns whether there was one.
const PRESS_CRASH: &str = "const root = document.querySelector('#first-picture')?.shadowRoot ?? document;
    const button = root.querySelectorAll('.act')[1];
    if (!button || (root === document && button.ariaDisabled === 'true')) return false;
    button.click();
    return true";

const LINK: &str = "#lesson=10-figure-8";

async fn wait_for_selector(page: &Page, selector: &str) {
    page.wait_for(selector, async |page| (page.count(selector).await > 0).then_some(())).await;
}

/// Opens the page for the first time, on a host of its own where one request goes wrong.
async fn visit_with(page: &Page, file: &str, mishap: Mishap, link: &str) -> Site {
    let site = Site::start(false);
    site.plan_mishap(file, mishap);
    page.begin_navigation(&format!("{}{link}", site.address)).await;
    site
}

async fn crash_the_leader(page: &Page) {
    page.wait_for("the button", async |page| page.try_eval::<bool>(PRESS_CRASH).await?.then_some(())).await;
    page.wait_for_text("Start S1 again").await;
    let is_styled = "return getComputedStyle(document.querySelector('.acts')).display === 'grid'";
    page.wait_for("the styles", async |page| page.eval::<bool>(is_styled, vec![]).await.then_some(())).await;
}

#[test]
fn any_file_of_a_first_visit_may_fail_once() {
    journey_allowing_errors("each file fails", async |page: Page| {
        wait_for_selector(&page, "[data-whole][data-folders]").await;
        let mut files: Vec<String> = page.eval(FETCHED_FILES, vec![]).await;
        files.sort();
        files.dedup();
        files.retain(|file| [".js", ".css", ".wasm"].iter().any(|end| file.ends_with(end)));
        assert!(files.len() >= 13, "{files:?}");
        for file in files {
            let site = visit_with(&page, &file, Mishap::Fails, "").await;
            crash_the_leader(&page).await;
            page.wait_for(&file, async |_| site.has_had_mishap().then_some(())).await;
        }
    });
}

#[test]
fn a_link_survives_a_request_that_fails_or_hangs_and_a_page_that_is_stale() {
    journey_allowing_errors("a link on a bad network", async |page: Page| {
        for (file, mishap) in [
            ("start.js", Mishap::Hangs),
            ("_rest.wasm", Mishap::Hangs),
            ("10-figure-8.json", Mishap::Fails),
            ("index.html", Mishap::IsStale),
        ] {
            let site = visit_with(&page, file, mishap, LINK).await;
            page.wait_for_text("Three of five disks").await;
            assert!(site.has_had_mishap() && page.address().await.contains(LINK), "{file}");
        }
    });
}

#[test]
fn the_page_starts_in_a_browser_that_instantiates_nothing_synchronously() {
    const LIKE_CHROME_114: &str = "for (const name of ['Module', 'Instance'])
        WebAssembly[name] = new Proxy(WebAssembly[name], { construct() { throw new RangeError('disallowed'); } });";
    journey_allowing_errors("Chrome 114", async |page: Page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": LIKE_CHROME_114 })).await;
        let site = Site::start(false);
        page.navigate(&format!("{}{LINK}", site.address)).await;
        page.wait_for_text("Three of five disks").await;
        wait_for_selector(&page, "[data-whole]").await;
    });
}

#[test]
fn while_the_last_part_is_missing_the_page_says_so_and_keeps_a_press() {
    journey_allowing_errors("waiting", async |page: Page| {
        let site = visit_with(&page, "_rest.wasm", Mishap::KeepsFailing, "").await;
        page.wait_for_text("Waiting for the network").await;
        page.click_button("Scenarios").await;
        assert_eq!(page.count("button:focus").await, 0, "Space would press the button again");
        site.end_mishap();
        page.wait_for_text("Two leaders, one truth").await;
        wait_for_selector(&page, "#waiting[hidden]").await;
        let time = "return document.querySelector('[data-time]').dataset.time";
        page.press_key("Escape").await;
        let before: String = page.eval(time, vec![]).await;
        page.wait_for("time", async |page| (page.eval::<String>(time, vec![]).await != before).then_some(()))
            .await;
    });
}

#[test]
fn once_all_code_has_arrived_a_failing_download_holds_back_no_key() {
    // Only a blocking request gets the last part. The loader's long timeouts are dropped, so that the test decides when
    // the other request fails.
    const STALL_LAST_PART: &str = "const [realFetch, realTimeout] = [fetch, setTimeout];
        setTimeout = (run, delay, ...rest) => delay >= 5000 ? 0 : realTimeout(run, delay, ...rest);
        fetch = (url, options) => `${url}`.includes('_rest.wasm')
            ? new Promise((_, fail) => window.failDownload = fail) : realFetch(url, options);";
    journey_allowing_errors("a key in an early lesson", async |page: Page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": STALL_LAST_PART })).await;
        page.emulate_screen(&Screen { size: (683, 325), ..SCREENS[0] }, "light").await;
        let site = Site::start(false);
        page.navigate(&site.address).await;
        page.wait_until("window.failDownload").await;
        page.navigate(&format!("{}#lesson=01-one-server", site.address)).await;
        page.wait_for_text("Read on").await;
        page.eval::<()>("failDownload(new Error('offline'))", vec![]).await;
        page.wait_for_text("Waiting for the network").await;
        page.press_key("PageDown").await;
        page.wait_for_text("Skip this step").await;
        assert!(page.text().await.contains("1 / 9"));
        page.press_key("PageDown").await;
        page.wait_for_text("2 / 9").await;
    });
}

#[test]
fn a_change_of_the_systems_theme_waits_for_the_last_part() {
    const WATCH_THEME: &str = "window.themeQuery = matchMedia('(prefers-color-scheme: dark)');
        themeQuery.onchange = () => window.hasThemeChanged = true";
    journey_allowing_errors("an early change of theme", async |page: Page| {
        page.prefer_theme("light").await;
        let site = visit_with(&page, "_rest.wasm", Mishap::KeepsFailing, "").await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.eval::<()>(WATCH_THEME, vec![]).await;
        page.prefer_theme("dark").await;
        page.wait_until("window.hasThemeChanged").await;
        site.end_mishap();
        wait_for_selector(&page, "[data-whole]").await;
        // This key chooses the opposite of the theme that the app knows of.
        page.press_key("d").await;
        wait_for_selector(&page, "[data-theme=light]").await;
        assert!(page.eval::<bool>("return 'themeQuery' in window", vec![]).await, "the page was reloaded");
    });
}

#[test]
fn a_frame_that_is_cancelled_while_the_last_part_is_missing_never_runs() {
    const REQUEST_FRAMES: &str = "window.ran = [];
        cancelAnimationFrame(requestAnimationFrame(() => ran.push('cancelled')));
        requestAnimationFrame(() => ran.push('kept'));";
    journey_allowing_errors("a held frame", async |page: Page| {
        let site = visit_with(&page, "_rest.wasm", Mishap::KeepsFailing, "").await;
        page.wait_for_text("Waiting for the network").await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.eval::<()>(REQUEST_FRAMES, vec![]).await;
        site.end_mishap();
        let first = page
            .wait_for("a frame", async |page| page.eval::<Option<String>>("return ran[0]", vec![]).await)
            .await;
        assert_eq!(first, "kept");
    });
}

#[test]
fn the_first_election_needs_no_last_part_on_any_screen() {
    journey_allowing_errors("without the last part", async |page: Page| {
        for screen in &SCREENS {
            page.emulate_screen(screen, "light").await;
            let _site = visit_with(&page, "_rest.wasm", Mishap::KeepsFailing, "").await;
            page.wait_for_text("Waiting for the network").await;
            page.wait_for("a leader", async |page| page.leader().await).await;
        }
    });
}

/// Runs the service worker's download with a timeout that ends right after the response has arrived.
const READ_AFTER_THE_TIMEOUT: &str = "const done = arguments[0];
    (async () => {
        const [source, timeout] = [await (await fetch('sw.js')).text(), new AbortController()];
        const load = new Function('addEventListener', 'AbortSignal', `${source}; return get`);
        const response = await load(() => {}, { timeout: () => timeout.signal })('index.html');
        timeout.abort();
        return response.text();
    })().then(done, error => done(String(error)))";

#[test]
fn a_downloaded_file_outlives_its_timeout() {
    journey("a slow offline copy", async |page: Page| {
        page.navigate(&format!("{}boot.js", page.address().await)).await;
        let text: String = page.eval_async(READ_AFTER_THE_TIMEOUT, vec![]).await;
        assert!(text.contains("<title>Raftarium</title>"), "{text}");
    });
}

async fn wait_until_kept(page: &Page) {
    let is_kept =
        "caches.match('./').then(hit => arguments[0](!!hit && !!navigator.serviceWorker.controller))";
    page.wait_for("the offline copy", async |page| {
        page.eval_async::<bool>(is_kept, vec![]).await.then_some(())
    })
    .await;
}

#[test]
fn a_kept_page_never_takes_the_translation_of_another_version() {
    journey_with_site("two versions", async |page: Page, site| {
        wait_until_kept(&page).await;
        site.resume_with_new_version();
        page.navigate(&format!("{}?lang=es", site.address)).await;
        wait_for_selector(&page, "[lang=es] [data-server]").await;
        assert_eq!(page.count("script[data-js*=later]").await, 1);
        site.go_offline();
        page.navigate(&format!("{}?lang=de", site.address)).await;
        page.wait_for_text("Deutsch isn't available yet").await;
        page.wait_for("a leader, offline", async |page| page.leader().await).await;
    });
}

#[test]
fn the_offline_copy_has_figure_2() {
    journey_with_site("Figure 2, offline", async |page: Page, site| {
        wait_until_kept(&page).await;
        site.go_offline();
        page.navigate(&format!("{}?1#figure-2", site.address)).await;
        wait_for_selector(&page, ".figure-sections li").await;
    });
}

/// Opens a plain page. Returns whether its text is of the new version, and whether its stylesheet is.
async fn read_plain_page(page: &Page, site: &Site, file: &str) -> [bool; 2] {
    page.navigate(&format!("{}lessons/{file}", site.address)).await;
    let script = "const style = getComputedStyle(document.body);
        if (!style.getPropertyValue('--ink')) throw new Error('no stylesheet');
        return [!!document.getElementById('later'), !!style.getPropertyValue('--later')]";
    page.eval(script, vec![]).await
}

#[test]
fn a_reader_of_the_plain_pages_gets_the_new_version_whole_and_keeps_the_translation() {
    const KEPT_IN_SPANISH: &str = "const done = arguments[0];
        caches.keys().then(async names => {
            const has = (cacheName, url) => caches.match(new URL(url, window.site), { cacheName });
            const isWhole = async name => await has(name, './') && await has(name, 'lessons/languages/es/index.json');
            done((await Promise.all(names.map(isWhole))).filter(Boolean).length);
        })";
    journey_with_site("plain pages", async |page: Page, site| {
        let wait_for_copies = async |count: usize| {
            page.eval::<()>("window.site = arguments[0]", vec![json!(site.address)]).await;
            page.wait_for("the copies in Spanish", async |page| {
                (page.eval_async::<usize>(KEPT_IN_SPANISH, vec![]).await == count).then_some(())
            })
            .await
        };
        wait_until_kept(&page).await;
        page.navigate(&format!("{}?lang=es", site.address)).await;
        wait_for_copies(1).await;
        site.go_offline();
        assert_eq!(read_plain_page(&page, &site, "teaching.html").await, [false, false]);

        site.resume_with_new_version();
        for file in ["manual/cli.html", "teaching.html"] {
            assert_eq!(read_plain_page(&page, &site, file).await, [true, true], "{file}");
        }
        wait_for_copies(2).await;
        site.go_offline();
        assert_eq!(read_plain_page(&page, &site, "teaching.html?offline").await, [true, true]);
        // The index has no mark of its version, so only its stylesheet tells.
        for index in ["#x", "?utm_source=a"] {
            assert!(read_plain_page(&page, &site, index).await[1], "{index}");
        }
    });
}

#[test]
fn behind_redirects_every_address_works_offline_and_a_correction_shows_at_once() {
    journey("redirects", async |page: Page| {
        let site = Site::start(false);
        site.redirect_pages();
        page.navigate(&format!("{}index.html", site.address)).await;
        wait_until_kept(&page).await;
        site.go_offline();
        for file in ["teaching", "teaching?a=b#c", "teaching.html#c", "index?a", "../lessons?a#c"] {
            assert_eq!(read_plain_page(&page, &site, file).await, [false, false], "{file}");
        }
        page.navigate(&format!("{}index.html?a=b{LINK}", site.address)).await;
        wait_for_selector(&page, "[data-server=S3][data-term='3']").await;
        site.resume_with_new_version();
        assert_eq!(read_plain_page(&page, &site, "teaching.html").await, [true, true]);
    });
}

#[test]
fn safari_prints_at_a_scale_that_needs_no_size_of_the_paper() {
    const PRINTED_WIDTH: &str =
        "Object.defineProperty(navigator, 'vendor', { value: 'Apple Computer, Inc.' });
        import(new URL('print.js', location.href)).then(() => {
            dispatchEvent(new Event('beforeprint'));
            arguments[0](document.body.getBoundingClientRect().width);
        })";
    journey("printing in Safari", async |page: Page| {
        wait_for_selector(&page, "[data-whole]").await;
        // As in Safari, media queries then see the window's size.
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "print" })).await;
        let width: f64 = page.eval_async(PRINTED_WIDTH, vec![]).await;
        page.devtools("Emulation.setEmulatedMedia", json!({ "media": "" })).await;
        assert!((650.0..=680.0).contains(&width), "{width}");
    });
}

#[test]
fn unsaved_work_asks_before_closing_as_chrome_111_needs_it() {
    const FILL_STORAGE: &str =
        "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError') }";
    const ASKS: &str = "(() => {
        const event = document.createEvent('BeforeUnloadEvent');
        event.initEvent('beforeunload', false, true);
        dispatchEvent(event);
        return event.defaultPrevented && event.returnValue !== '';
    })()";
    journey("unsaved work", async |page: Page| {
        page.eval::<()>(FILL_STORAGE, vec![]).await;
        page.run_command("SET mine 1").await;
        page.wait_until(ASKS).await;
    });
}

/// Waits until a JavaScript expression is true, also across a reload.
async fn wait_across_reloads(page: &Page, condition: &str) {
    let script = format!("return Boolean({condition})");
    page.wait_for(condition, async |page| page.try_eval::<bool>(&script).await?.then_some(())).await;
}

const IS_NEW_VERSION: &str = "document.querySelector('script[data-js*=later]')";

/// Renames a step in the offline copy, as if that step had been added later.
const FORGET_STEP: &str = "const [step, done] = arguments;
    caches.keys().then(async ([name]) => {
        const cache = await caches.open(name);
        for (const file of ['lessons/index.json', 'lessons/01-one-server.json']) {
            const text = await (await cache.match(file)).text();
            await cache.put(file, new Response(text.replaceAll(step, 'an-older-step')));
        }
    }).then(done)";

#[test]
fn a_link_to_a_new_step_opens_in_the_new_version_and_offline_in_the_old_one() {
    journey_with_site("a new step", async |page: Page, site| {
        wait_until_kept(&page).await;
        page.eval_async::<()>(FORGET_STEP, vec![json!("it-crashes")]).await;
        let link = format!("{}#lesson=01-one-server&step=it-crashes", site.address);
        site.go_offline();
        page.begin_navigation(&link).await;
        wait_across_reloads(&page, "location.hash.endsWith('step=one-server-one-store')").await;

        site.resume_with_new_version();
        page.begin_navigation(&link).await;
        let shows_step = "document.querySelector('.guide .choice')";
        wait_across_reloads(&page, &format!("{IS_NEW_VERSION} && {shows_step}")).await;
        assert_eq!(page.address().await, link);
    });
}

#[test]
fn an_open_page_updates_for_a_newer_link_and_keeps_its_run() {
    const IS_LISTENING: &str = "document.querySelector('[data-whole]')
        && performance.getEntriesByType('resource').some(it => it.name.endsWith('addresses.js'))";
    journey_with_site("a newer link", async |page: Page, site| {
        page.wait_until(IS_LISTENING).await;
        page.run_command("SET mine 1").await;
        site.resume_with_new_version();
        page.eval::<()>("location.hash = '#run=DwAA'", vec![]).await;
        // The new version doesn't know the link either, and says so.
        let is_refused = "document.body.innerText.includes('This link is from a newer version')";
        wait_across_reloads(&page, &format!("{IS_NEW_VERSION} && {is_refused}")).await;
        assert!(page.address().await.ends_with("#run=DwAA"));
        page.open_tool("Commands").await;
        assert!(page.console_text().await.contains("SET mine 1"));
    });
}

/// Whether the frame fills exactly what the update notice leaves of the window.
const FITS_BELOW_NOTICE: &str = "(() => {
        const box = selector => document.querySelector(selector)?.getBoundingClientRect() ?? { bottom: 0 };
        const { top, bottom } = box('.frame');
        return Math.abs(top - box('#new-version').bottom) < 1 && Math.abs(bottom - innerHeight) < 1;
    })()";

#[test]
fn the_update_notice_covers_nothing_and_can_be_closed() {
    journey_with_site("the update notice", async |page: Page, site| {
        wait_until_kept(&page).await;
        site.resume_with_new_version();
        page.navigate(&format!("{}?1", site.address)).await;
        page.wait_for_text("A new version is ready").await;
        for (screen, size) in SCREENS.into_iter().zip([(1366, 650), (1280, 720), (390, 664)]) {
            page.emulate_screen(&Screen { size, ..screen }, "light").await;
            page.wait_until(FITS_BELOW_NOTICE).await;
        }
        page.click_button("Close").await;
        page.wait_until(FITS_BELOW_NOTICE).await;
        assert!(!page.text().await.contains("A new version is ready"));
    });
}

/// Asks the service worker for an update twice. It answers the second time only after it has dealt with the first.
const CHECK_FOR_UPDATES: &str = "const done = arguments[0];
    const ask = () => new Promise(answered => {
        const { port1, port2 } = new MessageChannel();
        port1.onmessage = ({ data }) => data === 'downloading' || answered();
        navigator.serviceWorker.controller.postMessage(document.querySelector('script[data-wasm]').dataset.js, [port2]);
    });
    ask().then(ask).then(() => done())";

const OUT_OF_DATE: &str = "may be out of date";

#[test]
fn the_offline_copy_of_a_site_that_has_moved_works_and_says_so() {
    journey_allowing_errors("a site that has moved", async |page: Page| {
        let site = Site::start(false);
        page.navigate(&site.address).await;
        wait_until_kept(&page).await;
        let with_cors = Site::start(false);
        for (replacement, has_moved) in [
            (Some(Replacement::NotFound), true),
            (Some(Replacement::Redirect(with_cors.address)), true),
            (Some(Replacement::LoginPage), false),
            (None, false),
        ] {
            match replacement.clone() {
                Some(replacement) => site.replace(replacement),
                None => site.go_offline(),
            }
            page.navigate("about:blank").await;
            page.navigate(&site.address).await;
            page.wait_for("a leader", async |page| page.leader().await).await;
            page.eval_async::<()>(CHECK_FOR_UPDATES, vec![]).await;
            match has_moved {
                true => page.wait_for_text(OUT_OF_DATE).await,
                false => assert!(!page.text().await.contains(OUT_OF_DATE), "{replacement:?}"),
            }
        }
    });
}

#[test]
fn the_offline_copy_leads_to_a_login_page_on_another_origin_and_back() {
    journey_allowing_errors("a login that has run out", async |page: Page| {
        let site = Site::start(false);
        page.navigate(&site.address).await;
        wait_until_kept(&page).await;
        let login = Site::start(false);
        login.replace(Replacement::LoginPage);
        site.replace(Replacement::Redirect(login.address));
        page.navigate("about:blank").await;
        page.navigate(&site.address).await;
        page.wait_for_text("or you need to sign in").await;
        assert!(!page.text().await.contains(OUT_OF_DATE));

        let link: String = page.eval("return document.querySelector('#sign-in a').href", vec![]).await;
        page.navigate(&link).await;
        page.wait_for_text("Log in").await;
        site.end_replacement();
        page.navigate(&link).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        assert_eq!(page.eval::<String>("return location.href", vec![]).await, site.address);
    });
}

#[test]
fn the_copy_of_a_plain_page_that_is_gone_says_so() {
    journey_allowing_errors("a plain page that is gone", async |page: Page| {
        let site = Site::start(false);
        page.navigate(&site.address).await;
        wait_until_kept(&page).await;
        site.replace(Replacement::NotFound);
        page.navigate(&format!("{}lessons/index.html", site.address)).await;
        wait_for_selector(&page, ".contents a").await;
        assert!(page.text().await.contains(OUT_OF_DATE));
        site.go_offline();
        page.navigate(&format!("{}lessons/index.html?again", site.address)).await;
        wait_for_selector(&page, ".contents a").await;
        assert!(!page.text().await.contains(OUT_OF_DATE));
    });
}

#[test]
fn a_browser_that_is_too_old_is_sent_to_the_plain_lessons() {
    journey("too old", async |page: Page| {
        let address = page.address().await;
        let source = "CSS.supports = () => false";
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await;
        page.navigate(&format!("{address}?lang=es")).await;
        page.wait_for_text("Este navegador es demasiado antiguo").await;
        page.click_link("lessons/index.html").await;
        wait_for_selector(&page, ".contents a").await;
    });
}

#[test]
fn a_kept_release_gives_way_to_a_development_build() {
    journey_with_site("a preview", async |page: Page, site| {
        wait_until_kept(&page).await;
        site.plan_mishap("index.html", Mishap::IsNoRelease);
        page.navigate(&format!("{}?1", site.address)).await;
        let is_current = "return !!document.querySelector('[data-server]') && !document.querySelector('script[src*=offline]')";
        page.wait_for("the host's page", async |page| page.try_eval::<bool>(is_current).await?.then_some(()))
            .await;
        let kept: Vec<String> = page.eval_async("caches.keys().then(arguments[0])", vec![]).await;
        assert!(kept.is_empty(), "{kept:?}");
    });
}

/// Replaces every text by a translation in `<font>` elements, now and whenever a new one appears, as Chrome does.
const TRANSLATE: &str = "const translate = () => {
        const texts = document.createTreeWalker(document.getElementById('app'), NodeFilter.SHOW_TEXT), all = [];
        while (texts.nextNode()) all.push(texts.currentNode);
        for (const text of all.filter(it => it.data.trim() && !it.parentElement.closest('font, svg, textarea'))) {
            const font = Object.assign(document.createElement('font'), { textContent: text.data.toUpperCase() });
            text.parentNode.insertBefore(font, text);
            text.parentNode.removeChild(text);
        }
    };
    translate();
    setInterval(translate, 50)";

#[test]
fn translated_by_the_browser_the_page_stays_true() {
    journey("translated", async |page: Page| {
        page.wait_for_text("Healthy.").await;
        page.eval::<()>(TRANSLATE, vec![]).await;
        page.wait_for_text("S1 LEADS.").await;
        page.eval::<bool>(PRESS_CRASH, vec![]).await;
        page.wait_for_text("S1 IS DOWN.").await;
        let is_new = "return /^S[2-5] LEADS/.test(document.querySelector('.caption').innerText)";
        page.wait_for("the new leader", async |page| page.eval::<bool>(is_new, vec![]).await.then_some(()))
            .await;
        let text = page.text().await;
        assert!(!text.contains("HEALTHY") && !text.contains("NETWORKSPLIT"), "{text}");
        assert_eq!(
            page.eval::<String>("return document.querySelector('.log').innerText", vec![])
                .await
                .matches("LEADER")
                .count(),
            1
        );
    });
}

/// Replaces the page by slides that note their keys, with a script of two notes in them.
const WRITE_SLIDES: &str = "window.keys = [];
    document.addEventListener('keydown', event => keys.push(event.keyCode));
    document.body.replaceChildren(document.createElement('article'));
    document.body.firstChild.innerHTML = '<raft-cluster>run 9s\\nnote \"One\"\\nrun 9s\\nnote \"Two\"</raft-cluster>';
    document.body.addEventListener('ready', arguments[0].bind(null, null), true);
    document.body.append(Object.assign(document.createElement('script'), { src: 'raft-cluster.js' }))";

#[test]
fn after_the_last_note_the_clicker_reaches_the_slides() {
    journey("slides", async |page: Page| {
        page.navigate(&format!("{}boot.js", page.address().await)).await;
        page.eval_async::<()>(WRITE_SLIDES, vec![]).await;
        page.eval::<()>(
            "document.querySelector('raft-cluster').shadowRoot.firstChild.contentWindow.focus()",
            vec![],
        )
        .await;
        // One press plays towards each note, and one arrives there.
        for _ in 0..5 {
            page.press_key("PageDown").await;
        }
        let keys = async |page: Page, n| {
            Some(page.eval::<Vec<u32>>("return keys", vec![]).await).filter(|it| it.len() == n)
        };
        assert_eq!(page.wait_for("the fifth press", |page| keys(page, 1)).await, [34]);
        page.press_key("ArrowRight").await;
        assert_eq!(page.wait_for("the next key", |page| keys(page, 2)).await, [34, 39]);
    });
}

/// Shows an address in a frame that may only run scripts and open windows. Such a frame belongs to no site.
const WRITE_SANDBOX: &str =
    "const frame = Object.assign(document.createElement('iframe'), { width: 1200, height: 700 });
    frame.sandbox = 'allow-scripts allow-popups';
    document.body.replaceChildren(Object.assign(frame, { src: arguments[0] }))";

#[test]
fn in_a_sandbox_an_own_lesson_opens_and_the_notes_connect() {
    journey_allowing_errors("a sandbox", async |page: Page| {
        let here = page.address().await;
        page.wait_for_text("Healthy.").await;
        page.eval::<()>(super::classroom::CHOOSE_A_FILE, vec![json!(super::classroom::LESSON)]).await;
        let link = page
            .wait_for("its link", async |page| Some(page.address().await).filter(|it| it.contains("#own-")))
            .await;
        for (address, text) in
            [(link.replace('#', "?embed#"), "A first step"), (format!("{here}#plan=45"), "1 of 23")]
        {
            page.leave_frame().await;
            page.navigate(&format!("{here}boot.js")).await;
            page.eval::<()>(WRITE_SANDBOX, vec![json!(address)]).await;
            page.enter_frame(0).await;
            page.wait_for_text(text).await;
        }
        page.open_stops().await;
        page.click_button("Notes").await;
        page.switch_to_window(1).await;
        page.wait_for_text("Sell a seat").await;
    });
}
