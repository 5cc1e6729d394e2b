//! The embedded page fits its frame, ignores keys outside it, and doesn't trap the focus. `<raft-cluster>` wraps it.

use journeys::{Page, Site, journey};
use serde_json::json;

/// Replaces the page's content and waits for its frame. A script that runs in a frame while it loads gets no answer.
const SHOW_FRAME: &str = "const [html, done] = arguments;
    document.body.innerHTML = html;
    document.querySelector('iframe').onload = () => done(null)";

/// Opens a host page with a link before and after the frame. It has the same origin, because a blank page may not load localhost.
async fn open_host_page(page: &Page, home: &str, width: u32, height: u32) {
    page.navigate(&format!("{home}fonts.css")).await;
    let course = format!(
        "<a id=before href=#>before</a><iframe src=\"{home}?embed\" width={width} height={height} title=Raftarium></iframe><a id=behind href=#>behind</a>"
    );
    page.eval_async::<()>(SHOW_FRAME, vec![course.into()]).await;
}

/// Returns the frame's overflow in both directions, and the height of its header.
const OVERFLOW: &str = "const root = document.documentElement;
    return [root.scrollWidth - innerWidth, root.scrollHeight - innerHeight, document.querySelector('.top').offsetHeight]";

#[test]
fn the_embedded_page_fits_each_frame_size() {
    journey("it fits into each frame", async |page: Page| {
        let home = page.address().await;
        for (width, height) in [(350, 640), (480, 360), (640, 480), (960, 540)] {
            open_host_page(&page, &home, width, height).await;
            page.enter_frame(0).await;
            page.wait_for("a leader", async |page| page.leader().await).await;
            assert_eq!(page.eval::<[i32; 3]>(OVERFLOW, vec![]).await, [0, 0, 0], "{width} × {height}");
            page.leave_frame().await;
        }
    });
}

/// Returns the visible controls of the bar at the bottom whose centre a press wouldn't reach.
const COVERED_CONTROLS: &str =
    "return [...document.querySelectorAll(':is(.transport, .guide-controls) :is(button, a)')]
    .filter(control => control.checkVisibility({ visibilityProperty: true }))
    .filter(control => {
        const box = control.getBoundingClientRect();
        return !control.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
    })
    .map(control => control.textContent)";

#[test]
fn each_control_can_be_pressed_in_each_frame_that_share_offers() {
    journey("each control of an embed", async |page: Page| {
        let home = page.address().await;
        for subject in ["", "#scenario=figure-8", "#lesson=01-one-server"] {
            page.navigate(&format!("{home}fonts.css")).await;
            page.navigate(&format!("{home}?embed{subject}")).await;
            let is_ready = async |page: &Page| {
                let has_steps = subject.is_empty() || page.count(".guide-controls").await == 1;
                (has_steps && page.count("[data-whole]").await == 1).then_some(())
            };
            page.wait_for("all of the page", async |page| is_ready(&page).await).await;
            for (width, height) in [(480, 360), (640, 480), (960, 540)] {
                page.set_viewport(width, height).await;
                let covered: Vec<String> = page.eval(COVERED_CONTROLS, vec![]).await;
                assert!(covered.is_empty(), "{subject} at {width} × {height}: {covered:?}");
            }
        }
    });
}

#[test]
fn the_embedded_page_runs_in_a_sandbox() {
    journey("it runs in a sandboxed frame", async |page: Page| {
        let home = page.address().await;
        page.navigate(&format!("{home}fonts.css")).await;
        // Such a frame has no storage, no service worker, and may not read the page's stylesheets.
        let frame = format!("<iframe src=\"{home}\" sandbox=allow-scripts width=1200 height=700></iframe>");
        page.eval_async::<()>(SHOW_FRAME, vec![frame.into()]).await;
        page.enter_frame(0).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_for("all of the page", async |page| (page.count("[data-whole]").await == 1).then_some(()))
            .await;
        page.run_command_expecting("SET x 1", "OK").await;
    });
}

#[test]
fn the_embedded_page_does_not_trap_focus_or_capture_outside_keys() {
    journey("Tab leads through it", async |page: Page| {
        open_host_page(&page, &page.address().await, 640, 480).await;
        page.enter_frame(0).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.leave_frame().await;
        let focus = "return document.activeElement.id || document.activeElement.tagName";
        assert_eq!(page.eval::<String>(focus, vec![]).await, "BODY", "it takes no focus by itself");
        page.eval::<()>("document.getElementById('before').focus()", vec![]).await;
        page.press_key("p").await;
        let mut presses = 0;
        while page.eval::<String>(focus, vec![]).await != "behind" {
            presses += 1;
            assert!(presses < 80, "Tab does not lead out of the frame");
            page.press_key("Tab").await;
        }
        assert!(presses > 5, "it can be reached by Tab");
        page.enter_frame(0).await;
        let mode = page.eval::<String>("return document.documentElement.dataset.mode", vec![]).await;
        assert_eq!(mode, "desk", "a key outside is none of its own");
    });
}

/// Writes an article with a script at its top and a scenario far below, loads the element, and records its events.
const SHOW_ARTICLE: &str = "const [home, done] = arguments;
    // Custom elements don't work directly in the body of a text document.
    const article = document.createElement('article');
    document.body.replaceChildren(article);
    article.innerHTML = `<raft-cluster id=near style='width: 350px'>cluster 3\\nat 300ms SET x 1</raft-cluster>
        <p style='height: 9000px'></p><raft-cluster id=far scenario=split-brain></raft-cluster>`;
    document.body.style.color = 'black';
    const heard = document.body.dataset;
    document.getElementById('near').addEventListener('answer', ({ detail }) => heard.answer = `${detail.command}: ${detail.reply}`);
    document.getElementById('near').addEventListener('ready', () => heard.ready = '');
    document.head.append(Object.assign(document.createElement('script'), { src: `${home}raft-cluster.js`, onload: () => done(null) }))";

/// Runs a statement in the first element, and returns `done` or the reason for its refusal.
const RUN: &str = "const [statement, done] = arguments;
    document.getElementById('near').run(statement).then(() => done('done'), error => done(error.message))";

/// Waits until the page in an element has what a selector matches.
async fn wait_inside(page: &Page, element: &str, selector: &str) {
    let script = "const [id, selector] = arguments;
        return Boolean(document.getElementById(id).shadowRoot.querySelector('iframe').contentDocument.querySelector(selector))";
    let arguments = || vec![element.into(), selector.into()];
    page.wait_for(selector, async |page| page.eval::<bool>(script, arguments()).await.then_some(())).await;
}

async fn open_article(page: &Page) {
    let home = page.address().await;
    page.navigate(&format!("{home}fonts.css")).await;
    page.eval_async::<()>(SHOW_ARTICLE, vec![home.into()]).await;
    page.wait_for("ready", async |page| (page.count("[data-ready]").await == 1).then_some(())).await;
}

#[test]
fn the_element_plays_a_script_and_obeys_only_its_article() {
    journey("a script in an article", async |page: Page| {
        open_article(&page).await;
        page.wait_for("OK", async |page| {
            (page.count("[data-answer='SET x 1: OK']").await == 1).then_some(())
        })
        .await;
        let forge = "const inner = document.getElementById('near').shadowRoot.querySelector('iframe').contentWindow;
            inner.dispatchEvent(new inner.MessageEvent('message', { source: inner, data: { raftarium: 'run', id: 9, text: 'kill S2' } }))";
        page.eval::<()>(forge, vec![]).await;
        assert_eq!(page.eval_async::<String>(RUN, vec!["kill S2".into()]).await, "done");
        wait_inside(&page, "near", "[data-server=S2][data-state=crashed]").await;
        assert!(page.eval_async::<String>(RUN, vec!["kil S1".into()]).await.contains("did you mean kill"));
        page.eval::<()>("document.getElementById('near').pause()", vec![]).await;
        wait_inside(&page, "near", ".app.paused").await;
    });
}

#[test]
fn the_element_fits_a_narrow_column_takes_on_its_colours_and_loads_when_seen() {
    journey("the element in an article", async |page: Page| {
        open_article(&page).await;
        wait_inside(&page, "near", "[data-theme=light] [data-key=x]").await;
        let frame = |id: &str| format!("document.getElementById('{id}').shadowRoot.querySelector('iframe')");
        let overflow = format!(
            "return (({{ document, innerWidth, innerHeight }}) => {{ {OVERFLOW} }})({}.contentWindow)",
            frame("near")
        );
        assert_eq!(page.eval::<[i32; 3]>(&overflow, vec![]).await, [0, 0, 0]);
        page.eval::<()>("document.body.style.color = 'white'", vec![]).await;
        wait_inside(&page, "near", "[data-theme=dark]").await;
        assert_eq!(page.eval::<String>(&format!("return {}.src", frame("far")), vec![]).await, "");
        page.eval::<()>("document.getElementById('far').scrollIntoView()", vec![]).await;
        wait_inside(&page, "far", "[data-theme=dark] .note").await;
    });
}

#[test]
fn an_embed_of_another_origin_notices_a_pinch() {
    journey("a pinched article", async |page: Page| {
        page.navigate(&format!("{}fonts.css", page.address().await)).await;
        // WebDriver finds no frame in a shadow tree, so the element puts its frame into a plain box.
        let unhide = "Element.prototype.attachShadow = function () {
            const value = document.body.insertBefore(document.createElement('div'), this.parentNode);
            return Object.defineProperty(this, 'shadowRoot', { value }).shadowRoot;
        }";
        page.eval::<()>(unhide, vec![]).await;
        page.eval_async::<()>(SHOW_ARTICLE, vec![Site::start(false).address.into()]).await;
        page.wait_until("'ready' in document.body.dataset").await;
        for (scale, is_zoomed) in [(1.5, true), (1.0, false)] {
            page.devtools("Emulation.setPageScaleFactor", json!({ "pageScaleFactor": scale })).await;
            page.enter_frame(0).await;
            page.wait_until(&format!("document.documentElement.hasAttribute('data-zoomed') === {is_zoomed}"))
                .await;
            page.leave_frame().await;
        }
    });
}
