//! Accessibility: axe-core finds no violation in any mode, theme or size.

use journeys::{Page, SCREENS, Screen, THEMES, journey};
use serde_json::{Value, json};

/// The rules of WCAG 2.2, levels A and AA, and what axe-core's authors recommend beyond it.
const ALL_RULE_TAGS: [&str; 6] = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
/// The dark theme differs only in its contrasts.
const DARK_THEME_RULES: [&str; 1] = ["color-contrast"];
const RUN_AXE: &str = "const [within, runOnly, done] = arguments;
    // A button that is half scrolled under a sticky row would count as too small.
    for (const row of document.querySelectorAll('dialog .last, .decision-controls')) row.style.position = 'relative';
    axe.run(within, { runOnly, resultTypes: ['violations'], preload: false })
        .then(found => done(found.violations.flatMap(rule => rule.nodes.map(node =>
            `${rule.id}: ${node.html.slice(0, 160)} (${node.any.concat(node.all, node.none).map(check => check.message).join('; ').slice(0, 200)})`))))
        .catch(error => done([String(error)]))";

/// The parts to check. After the whole page, only the part that changed is checked again.
const PAGE_SELECTOR: &str = "html";
const DIALOG_SELECTOR: &str = "dialog[open]";

const TOOLS: [&str; 11] = [
    "Commands",
    "Inside",
    "Why?",
    "Events",
    "Settings",
    "Rules",
    "Figures",
    "Branches",
    "Edit the logs",
    "Data",
    "Legend",
];
/// The parts of tools that are drawn on request, by the words that find them in the palette.
const SECTIONS: [&str; 5] = [
    "health term leader",
    "new run of another size",
    "show the faults",
    "show the settings",
    "show the clients",
];

// One test for each screen, so that two browsers can share the work.

#[test]
fn the_desktop_layout_is_accessible() {
    journey("axe at a desk", async |page: Page| assert_no_violations(check_screen(&page, &SCREENS[0]).await));
}

#[test]
fn the_presenter_view_is_accessible() {
    journey("axe in a lecture hall", async |page: Page| {
        assert_no_violations(check_screen(&page, &SCREENS[1]).await)
    });
}

#[test]
fn the_phone_layout_is_accessible() {
    journey("axe on a phone", async |page: Page| {
        assert_no_violations(check_screen(&page, &SCREENS[2]).await)
    });
}

#[test]
fn high_contrast_modes_are_accessible() {
    journey("axe for other eyes", async |page: Page| assert_no_violations(check_contrast_modes(&page).await));
}

fn assert_no_violations(violations: Vec<String>) {
    assert!(violations.is_empty(), "{} violations:\n{}", violations.len(), violations.join("\n"));
}

async fn check_screen(page: &Page, screen: &Screen) -> Vec<String> {
    page.reload_on_screen(screen, THEMES[0]).await;
    inject_axe(page).await;
    let mut violations = check_first_screen(page, screen).await;
    page.open_run(screen).await;
    violations.extend(check_every_state(page, screen).await);
    violations.extend(check_history(page, screen).await);
    violations.extend(check_branches(page, screen).await);
    violations.extend(check_search(page, screen).await);
    violations.extend(check_lesson(page, screen).await);
    violations.extend(check_practice(page, screen).await);
    violations
}

/// The dialogs, by the words that find them in the palette.
const DIALOGS: [&str; 5] = [
    "all scenarios",
    "lessons and challenges",
    "open a run or a file",
    "appearance and shortcuts",
    "save a view as a picture",
];

/// Checks a lesson with an open question.
async fn check_lesson(page: &Page, screen: &Screen) -> Vec<String> {
    let address = page.address().await;
    page.navigate(&format!("{address}#lesson=02-leader-election")).await;
    page.wait_for("the lesson", async |page| page.text().await.contains("Nobody leads yet").then_some(()))
        .await;
    page_violations(page, &format!("{}, a lesson", screen.name)).await
}

/// Checks a case of *Be a server* before and after a wrong answer, and the library's tab for practice.
async fn check_practice(page: &Page, screen: &Screen) -> Vec<String> {
    page.eval::<()>("location.hash = '#case=3'", vec![]).await;
    page.wait_until("document.querySelector('[data-choice]')").await;
    let mut violations = page_violations(page, &format!("{}, a case", screen.name)).await;
    page.click_button("Grant").await;
    page.wait_until("document.querySelector('[data-marked=wrong]')").await;
    violations.extend(violations_in(page, ".decide", &format!("{}, a verdict", screen.name)).await);
    page.eval::<()>("location.hash = '#rule=accept&text=false'", vec![]).await;
    page.wait_until("document.querySelector('.write-rule textarea')").await;
    page.click_button("Check my rule").await;
    page.wait_until("document.querySelector('[data-rule-answer=differs]')").await;
    violations.extend(violations_in(page, ".write-rule", &format!("{}, a written rule", screen.name)).await);
    page.run_palette_command("lessons and challenges").await;
    page.click_button("Practice").await;
    page.wait_until("document.querySelector('.practice [data-mastery], [data-mode=present] .practice')")
        .await;
    violations.extend(violations_in(page, DIALOG_SELECTOR, &format!("{}, Practice", screen.name)).await);
    violations
}

/// Checks the History as a diagram and as a list, and returns to the ring.
async fn check_history(page: &Page, screen: &Screen) -> Vec<String> {
    // In a story, a phone has no button for the History.
    page.send_shortcut("v").await;
    page.wait_for("arrows", async |page| (page.count("[data-arrow]").await > 0).then_some(())).await;
    let mut violations = page_violations(page, &format!("{}, the History", screen.name)).await;
    page.click_button("List").await;
    violations.extend(violations_in(page, ".tool", &format!("{}, its list", screen.name)).await);
    page.click_button("Close the tool").await;
    page.send_shortcut("v").await;
    violations
}

/// Checks a run with a rule off, and the comparison of its two branches.
async fn check_branches(page: &Page, screen: &Screen) -> Vec<String> {
    page.send_shortcut("Home").await;
    page.run_palette_command("break commit-own-term").await;
    page.wait_for("modified Raft", async |page| page.title().await.starts_with("Modified").then_some(()))
        .await;
    let mut violations = page_violations(page, &format!("{}, modified", screen.name)).await;
    page.run_palette_command("compare with the branch").await;
    page.wait_for("both", async |page| (page.count("dialog[open] .beside").await == 1).then_some(())).await;
    violations.extend(violations_in(page, DIALOG_SELECTOR, &format!("{}, two futures", screen.name)).await);
    close(page).await;
    violations
}

/// Checks the rules panel during or after a search. The presenter view is left out.
async fn check_search(page: &Page, screen: &Screen) -> Vec<String> {
    if screen.presenter_view {
        return Vec::new();
    }
    page.run_palette_command("find run one-vote-a-term").await;
    page.wait_for("the search", async |page| page.text().await.contains("vote once a term").then_some(()))
        .await;
    page_violations(page, &format!("{}, a search", screen.name)).await
}

/// Checks more contrast, forced colours, and the page of marks.
async fn check_contrast_modes(page: &Page) -> Vec<String> {
    let screen = &SCREENS[0];
    page.reload_on_screen(screen, THEMES[0]).await;
    page.open_run(screen).await;
    inject_axe(page).await;
    let mut violations = Vec::new();
    for (feature, value) in [("prefers-contrast", "more"), ("forced-colors", "active")] {
        for theme in THEMES {
            page.emulate_media_feature(theme, feature, value).await;
            violations
                .extend(run_axe(page, PAGE_SELECTOR, &ALL_RULE_TAGS, &format!("{feature} {theme}")).await);
        }
    }
    page.emulate_screen(screen, THEMES[0]).await;
    let address = page.address().await;
    page.navigate(&format!("{address}?marks#marks")).await;
    page.wait_for("the marks", async |page| (page.count(".marks-page").await == 1).then_some(())).await;
    inject_axe(page).await;
    violations.extend(page_violations(page, "marks").await);
    violations
}

/// Checks the first screen, what to notice after an action, and a scenario.
async fn check_first_screen(page: &Page, screen: &Screen) -> Vec<String> {
    page.wait_for_text("Healthy.").await;
    page.click_button("Pause").await;
    // Where the messages are depends on the moment of the pause.
    let around_the_ring = ".top, .now, .acts, .logs, .command, .data, .guide, .time";
    let mut violations =
        violations_in(page, around_the_ring, &format!("{}, the first screen", screen.name)).await;
    for buttons in [&["Split the network"][..], &["Scenarios", "One slow disk"]] {
        page.click_button("Play").await;
        for button in buttons {
            page.click_button(button).await;
        }
        page.click_button("Pause").await;
        violations
            .extend(violations_in(page, around_the_ring, &format!("{}, {buttons:?}", screen.name)).await);
    }
    violations
}

async fn inject_axe(page: &Page) {
    let source = std::fs::read_to_string(axe_script_path())
        .expect("axe-core, as `cargo xtask test --browser` fetches it");
    let _: Value = page.eval(&source, vec![]).await;
}

async fn check_every_state(page: &Page, screen: &Screen) -> Vec<String> {
    let screen_name = screen.name;
    let mut violations = page_violations(page, &format!("{screen_name}, as it opens")).await;
    for name in TOOLS {
        page.open_tool(name).await;
        violations.extend(violations_in(page, ".tool", &format!("{screen_name}, {name}")).await);
    }
    for words in SECTIONS {
        page.run_palette_command(words).await;
        violations.extend(violations_in(page, ".tool", &format!("{screen_name}, {words}")).await);
    }
    page.open_tool("Inside").await;
    for (key, what, within) in [
        ("1", "a server", PAGE_SELECTOR),
        ("l", "a link", ".tool, .press-menu"),
        ("m", "a message", ".tool, .press-menu"),
        ("?", "the keys", DIALOG_SELECTOR),
    ] {
        page.send_shortcut(key).await;
        violations.extend(violations_in(page, within, &format!("{screen_name}, {what}")).await);
    }
    close(page).await;
    page.click_button("Close the tool").await;
    for words in DIALOGS {
        page.run_palette_command(words).await;
        page.wait_for(words, async |page| (page.count("dialog[open]:not(.search)").await == 1).then_some(()))
            .await;
        violations.extend(violations_in(page, DIALOG_SELECTOR, &format!("{screen_name}, {words}")).await);
        close(page).await;
    }
    page.press_key("Ctrl+k").await;
    violations.extend(violations_in(page, DIALOG_SELECTOR, &format!("{screen_name}, the palette")).await);
    close(page).await;
    violations
}

async fn close(page: &Page) {
    page.press_key("Escape").await;
    page.wait_for("no dialog", async |page| (page.count("dialog[open]").await == 0).then_some(())).await;
}

/// Returns the violations of the whole page, in both themes.
async fn page_violations(page: &Page, state: &str) -> Vec<String> {
    violations_in(page, PAGE_SELECTOR, state).await
}

/// Returns the violations inside a selector, in both themes.
async fn violations_in(page: &Page, within: &str, state: &str) -> Vec<String> {
    let mut violations = run_axe(page, within, &ALL_RULE_TAGS, state).await;
    page.prefer_theme(THEMES[1]).await;
    violations.extend(run_axe(page, within, &DARK_THEME_RULES, &format!("{state}, in the dark")).await);
    page.prefer_theme(THEMES[0]).await;
    violations
}

async fn run_axe(page: &Page, within: &str, rules: &[&str], state: &str) -> Vec<String> {
    page.wait_until_idle().await;
    let found: Vec<String> = page.eval_async(RUN_AXE, vec![json!(within), json!(rules)]).await;
    found.into_iter().map(|found| format!("{state}: {found}")).collect()
}

fn axe_script_path() -> std::path::PathBuf {
    let there = std::path::Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../.tools/npm/node_modules/axe-core/axe.min.js");
    std::env::var_os("RAFTARIUM_AXE").map_or(there, Into::into)
}
