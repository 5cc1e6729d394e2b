//! Measures for how long each step blocks the page, in a run of 30 simulated minutes.

use journeys::{Page, long_journey};
use serde_json::json;

/// Collects the durations of all tasks of more than 50 ms, also while the page loads.
const WATCH: &str = "globalThis.tasks = [];
    new PerformanceObserver(list => tasks.push(...list.getEntries().map(task => task.duration)))
        .observe({ type: 'longtask', buffered: true });";

/// Answers once no job has been under way for half a second, with the longest task since the last answer.
const AWAIT_REST: &str = "const [done] = arguments;
    let calm = 0;
    const isBusy = () => !document.querySelector('[data-whole] #play') || document.querySelector('.comparing')
        || document.querySelector('#play').textContent === 'Stop';
    const timer = setInterval(() => {
        calm = isBusy() ? 0 : calm + 1;
        if (calm < 5) return;
        clearInterval(timer);
        done(Math.max(0, ...tasks.splice(0)));
    }, 100);";

/// Prints a row for each step.
pub fn measure() {
    println!("\n| step | longest task, ms | until done, s |\n|---|--:|--:|");
    long_journey("longest tasks", async |page: Page| {
        page.devtools("Page.addScriptToEvaluateOnNewDocument", json!({ "source": WATCH })).await;
        page.eval::<()>(WATCH, vec![]).await;
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.wait_until("document.querySelector('[data-whole]')").await;
        page.enter_line("pause; load c1 rate=20/s").await;
        page.eval_async::<f64>(AWAIT_REST, vec![]).await;
        take_steps(&page).await;
    });
}

async fn take_steps(page: &Page) {
    report(page, "`run 900s; kill leader; run 900s`", page.enter_line("run 900s; kill leader; run 900s"))
        .await;
    report(page, "The History", page.open_history()).await;
    report(page, "The whole run in the History", page.send_shortcut("0")).await;
    report(page, "The clients' chart", page.click_element(".history-tools button")).await;
    report(page, "`go 600s; kill S3`, which branches", page.enter_line("go 600s; kill S3")).await;
    page.open_tool("Branches").await;
    report(page, "*Compare* beside the other branch", press_enabled(page, "Compare")).await;
    page.send_shortcut("Escape").await;
    report(page, "Opening the other branch", press_enabled(page, "Open")).await;
    report(page, "Comparing with `set prevote=on`", compare_with(page, "set prevote=on")).await;
    page.send_shortcut("Escape").await;
    report(page, "A scenario", page.eval::<()>("location.hash = 'scenario=crash'", vec![])).await;
    report(page, "Back to the run", page.eval::<()>("history.back()", vec![])).await;
    report(page, "A reload", page.eval::<()>("location.reload()", vec![])).await;
}

/// Takes a step, waits until the page is at rest, and prints the step's row.
async fn report(page: &Page, name: &str, step: impl Future<Output = ()>) {
    let start = std::time::Instant::now();
    step.await;
    let longest: f64 = page.eval_async(AWAIT_REST, vec![]).await;
    let longest = if longest == 0.0 { "under 50".into() } else { format!("{longest:.0}") };
    println!("| {name} | {longest} | {:.1} |", start.elapsed().as_secs_f64() - 0.5);
}

async fn press_enabled(page: &Page, label: &str) {
    let press = "[...document.querySelectorAll('.branches li button:enabled')].find(it => it.textContent === arguments[0]).click()";
    page.eval::<()>(press, vec![json!(label)]).await;
}

async fn compare_with(page: &Page, change: &str) {
    let enter = "const field = document.querySelector('#compare-with');
        field.value = arguments[0];
        field.dispatchEvent(new Event('change', { bubbles: true }))";
    page.eval::<()>(enter, vec![json!(change)]).await;
}
