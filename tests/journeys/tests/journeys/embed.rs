//! The embedded page fits its frame, ignores keys outside it, and doesn't trap the focus.

use journeys::{Page, journey};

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
        for (width, height) in [(480, 360), (640, 480), (960, 540)] {
            open_host_page(&page, &home, width, height).await;
            page.enter_frame(0).await;
            page.wait_for("a leader", async |page| page.leader().await).await;
            assert_eq!(page.eval::<[i32; 3]>(OVERFLOW, vec![]).await, [0, 0, 0], "{width} × {height}");
            page.leave_frame().await;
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
