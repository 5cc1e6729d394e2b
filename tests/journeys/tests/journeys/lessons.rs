//! A student goes through a lesson by keyboard alone, answers, reaches its goal, and solves a challenge.

use journeys::{Page, journey};
use serde_json::json;

/// How much of the window lies below the bottom bar.
const SPACE_BELOW_BAR: &str =
    "return innerHeight - document.querySelector('.time').getBoundingClientRect().bottom";

#[test]
fn a_lesson_can_be_completed_by_keyboard() {
    journey("a lesson", async |page: Page| {
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.send_shortcut("n").await;
        page.wait_for("the list", async |page| page.text().await.contains("Lessons").then_some(())).await;
        page.click_link("#lesson=02-leader-election").await;
        wait_for_heading(&page, "Nobody leads yet").await;
        let left: f64 = page.eval(SPACE_BELOW_BAR, vec![]).await;
        assert!(left.abs() < 1.0, "{left} pixels are left below the bar");
        skip_to_the_end(&page).await;
        page.click_button("S3").await;
        page.wait_for("the verdict", async |page| {
            page.text().await.contains("That's what happened").then_some(())
        })
        .await;
        for title in ["A candidate asks for votes", "Why a majority", "Make one lead"] {
            page.send_shortcut("n").await;
            wait_for_heading(&page, title).await;
        }
        page.send_shortcut("b").await;
        wait_for_heading(&page, "Why a majority").await;
        page.send_shortcut("v").await;
        page.wait_for("the arrows of a run without time", async |page| {
            (page.count("[data-fate=lost]").await == 6).then_some(())
        })
        .await;
        page.send_shortcut("v").await;
        page.send_shortcut("n").await;
        wait_for_heading(&page, "Make one lead").await;
        let named = "#lesson=02-leader-election&step=make-one-lead";
        page.wait_for("its address", async |page| page.address().await.ends_with(named).then_some(())).await;
        skip_to_the_end(&page).await;
        page.send_shortcut("4").await;
        page.send_shortcut("t").await;
        page.wait_for("the goal", async |page| page.text().await.contains("You did it").then_some(())).await;
        page.open_stops().await;
        page.click_button("All lessons").await;
        page.wait_for("progress", async |page| page.text().await.contains("2 of 8 right").then_some(()))
            .await;
    });
}

#[test]
fn a_challenge_is_solved_and_gives_a_code() {
    journey("a challenge", async |page: Page| {
        let address = page.address().await;
        page.navigate(&format!("{address}#challenge=elect-s3")).await;
        wait_for_heading(&page, "Elect S3").await;
        skip_to_the_end(&page).await;
        page.send_shortcut("3").await;
        page.send_shortcut("t").await;
        let code: String = page
            .wait_for("the code", async |page| {
                let script = "return document.querySelector('.code-of textarea')?.value ?? null";
                page.eval::<Option<String>>(script, vec![]).await
            })
            .await;
        assert!(code.starts_with("elect-s3."), "{code}");
        page.navigate(&format!("{address}#verify={code}")).await;
        page.wait_for("its verdict", async |page| {
            page.text().await.contains("1 of 1 confirmed").then_some(())
        })
        .await;
        page.click_element(".mark-list tr:last-child button").await;
        page.wait_for_text("Code 1 · Elect S3").await;
        page.click_button("Back to the marks").await;
        page.wait_until("document.activeElement.matches('.mark-list tr:last-child button')").await;
    });
}

/// Drops each argument on the page, as a file in Latin-1.
const DROP_FILES: &str = "const dataTransfer = new DataTransfer();
    for (const text of arguments) dataTransfer.items.add(new File([Uint8Array.from(text, it => it.charCodeAt(0))], 'mail.eml'));
    document.body.dispatchEvent(new DragEvent('drop', { bubbles: true, cancelable: true, dataTransfer }));";

#[test]
fn homework_is_handed_in_under_a_name_and_gets_its_marks() {
    journey("a hand-in", async |page: Page| {
        let address = page.address().await;
        page.navigate(&format!("{address}#homework=elect-s3,two-leaders&ask=Team%20name")).await;
        wait_for_heading(&page, "Elect S3").await;
        skip_to_the_end(&page).await;
        page.send_shortcut("3").await;
        page.send_shortcut("t").await;
        page.wait_for_text("Team name").await;
        page.eval::<()>("document.querySelector('.hand-in input').focus()", vec![]).await;
        page.type_text("Wei Wang").await;
        page.wait_for_text("this code for “Wei Wang”").await;
        let code: String =
            page.eval("return document.querySelector('.hand-in textarea').value", vec![]).await;

        page.navigate(&format!("{address}#verify")).await;
        page.wait_for_text("Add files").await;
        let mail = format!("Hol\u{e1},\r\n> {}=\r\n{}\r\n> {}Bye", &code[..5], &code[5..70], &code[70..]);
        let class = include_str!("../../../specimens/hand-ins.txt");
        page.eval::<()>(DROP_FILES, vec![json!(mail), json!(class)]).await;
        page.wait_for_text("4 students.").await;
        page.click_element(".mark-list .join").await;
        page.wait_for_text("You joined 3 rows").await;
        page.wait_for_text("2 students.").await;
    });
}

#[test]
fn a_lesson_in_homework_counts_once_its_skipped_question_is_answered() {
    journey("a lesson as homework", async |page: Page| {
        let address = page.address().await;
        // The first and the last step are left to do.
        let right = ["a-candidate-asks-for-votes", "why-a-majority", "make-one-lead", "what-became-of-s1"];
        let mut progress = "# Progress in the lessons of Raftarium\n".to_owned();
        for step in right.iter().chain(&["question-1", "question-2"]) {
            progress += &format!("step 02-leader-election {step} right\n");
        }
        page.wait_for("a leader", async |page| page.leader().await).await;
        page.eval::<()>(&DROP_FILES.replace("mail.eml", "progress.txt"), vec![json!(progress)]).await;
        page.wait_for_text("Imported.").await;
        let homework = "#homework=lesson:02-leader-election&lesson=02-leader-election&step=challenge";
        page.navigate(&format!("{address}{homework}")).await;
        page.wait_for_text("Get two leaders elected").await;
        skip_to_the_end(&page).await;
        for key in ["1", "t", "2", "t"] {
            page.send_shortcut(key).await;
        }
        page.wait_for_text("Solved").await;
        page.wait_for_text("0 of 1 solved").await;
        page.click_element(".remaining button").await;
        wait_for_heading(&page, "Nobody leads yet").await;
        skip_to_the_end(&page).await;
        page.click_button("S3").await;
        page.wait_for_text("1 of 1 solved").await;
        page.eval::<()>("document.querySelector('.hand-in input').focus()", vec![]).await;
        page.type_text("Ann").await;
        page.wait_for_text("this code for “Ann”").await;
        let code: String =
            page.eval("return document.querySelector('.hand-in textarea').value", vec![]).await;
        page.navigate(&format!("{address}#verify={code}")).await;
        page.wait_for_text("✓ Finished").await;
    });
}

#[test]
fn a_name_keeps_the_focus_while_the_challenge_is_solved_and_the_next_student_starts_afresh() {
    journey("a shared computer", async |page: Page| {
        let address = page.address().await;
        page.navigate(&format!("{address}#homework=elect-s3")).await;
        wait_for_heading(&page, "Elect S3").await;
        skip_to_the_end(&page).await;
        let focus = "const field = document.querySelector('.hand-in input');
            field.closest('details').open = true; field.focus(); window.nameField = field";
        let has_focus = "return document.activeElement === window.nameField";
        page.eval::<()>(focus, vec![]).await;
        page.type_text("Ann Lee").await;
        page.eval::<()>("document.activeElement.blur()", vec![]).await;
        page.send_shortcut("3").await;
        page.send_shortcut("t").await;
        page.eval::<()>("window.nameField.focus()", vec![]).await;
        page.wait_for_text("this code for “Ann Lee”").await;
        assert!(page.eval::<bool>(has_focus, vec![]).await);

        page.click_button("Start afresh as another student").await;
        page.wait_for_text("Continue as Ann Lee (1 solved)").await;
        page.wait_for_text("0 of 1 solved").await;
        assert!(page.eval::<bool>(has_focus, vec![]).await);
        page.click_button("Continue as Ann Lee (1 solved)").await;
        page.wait_for_text("this code for “Ann Lee”").await;
    });
}

#[test]
fn the_first_task_is_visible_and_can_be_done_without_pressing_play() {
    journey("the first task", async |page: Page| {
        page.click_button("Learn").await;
        page.wait_for("the list", async |page| (page.count(".lesson-list").await == 1).then_some(())).await;
        page.click_link("#lesson=01-one-server").await;
        wait_for_heading(&page, "Sell a seat").await;
        let script = "const field = document.querySelector('#command'), box = field.getBoundingClientRect();
            const seen = document.elementFromPoint(box.x + 5, box.bottom - 2) === field; field.focus(); return seen";
        assert!(page.eval::<bool>(script, vec![]).await, "the command line is below the fold");
        page.type_text("SET x 1").await;
        page.press_key("Enter").await;
        page.wait_for("the goal", async |page| page.text().await.contains("You did it").then_some(())).await;
    });
}

#[test]
fn a_dead_end_is_named_and_can_be_left() {
    journey("a dead end", async |page: Page| {
        page.navigate(&format!("{}#lesson=01-one-server&step=lose-one", page.address().await)).await;
        wait_for_heading(&page, "Lose one").await;
        skip_to_the_end(&page).await;
        page.click_button("Write x = 0").await;
        page.wait_for_text("it had to crash before that").await;
        page.eval::<bool>("document.querySelector('.dead-end button').click(); return true", vec![]).await;
        page.wait_for("a fresh start", async |page| (page.count(".dead-end").await == 0).then_some(())).await;
    });
}

#[test]
fn the_tools_offer_only_what_a_challenge_allows() {
    journey("the tools of a challenge", async |page: Page| {
        let list_enabled = async |area: &str| {
            page.wait_until(&format!("document.querySelector('{area}') !== null")).await;
            let script = "const controls = document.querySelector(arguments[0]).querySelectorAll('button, input, select');
                return [...controls].filter(it => !it.disabled).map(it => it.id || it.ariaLabel || it.textContent)";
            page.eval::<Vec<String>>(script, vec![json!(area)]).await
        };
        page.navigate(&format!("{}#challenge=keep-the-leader", page.address().await)).await;
        wait_for_heading(&page, "Keep the leader").await;
        skip_to_the_end(&page).await;

        page.open_tool("Settings").await;
        page.wait_for_text("This task allows only some actions.").await;
        assert_eq!(page.count(".split-choice").await, 0);
        page.click_button("Every link and machine").await;
        assert_eq!(list_enabled(".faults").await, ["From", "Direction, both ways", "To"]);
        assert!(!page.text().await.contains("Press a cell"));
        page.click_button("All settings").await;
        let settings = list_enabled(".panel:has(> .presets)").await;
        assert_eq!(settings, ["set-prevote", "set-stickiness", "set-checkquorum"]);
        assert_eq!(page.count(".concerns").await, 0, "the forecast would give the answer away");

        page.click_element(".tool-head option[value=rules]").await;
        page.wait_until("document.querySelector('.rules [role=switch]') !== null").await;
        assert_eq!(page.count(".rules [role=switch]:enabled").await, 0);
        assert!(!page.text().await.contains("Switch one off"));

        page.enter_line("help").await;
        let topics = ["help prevote", "help stickiness", "help checkquorum", "all commands"];
        assert_eq!(list_enabled(".help-sheet").await, topics);
        page.click_button("help prevote").await;
        page.wait_for_text("set prevote=off").await;
    });
}

/// Skips the step's animation, unless it has ended already.
pub(crate) async fn skip_to_the_end(page: &Page) {
    page.wait_for("the end of what is shown", async |page| {
        let script = "const skip = [...document.querySelectorAll('.stop-list button')].find(it => it.textContent === 'Skip to the end');
            const isPlaying = document.querySelector('[data-playing]');
            if (skip || isPlaying) (skip && isPlaying ? skip : document.querySelector('.place button')).click();
            return !skip && !isPlaying";
        page.eval::<bool>(script, vec![]).await.then_some(())
    })
    .await;
}

async fn wait_for_heading(page: &Page, title: &str) {
    page.wait_for(&format!("the step {title}"), |page| async move {
        let script =
            "return [...document.querySelectorAll('.lesson h2')].some(h => h.innerText === arguments[0])";
        page.eval::<bool>(script, vec![json!(title)]).await.then_some(())
    })
    .await;
}
