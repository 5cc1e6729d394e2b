// Opens every `stride`th question of the course, and plays its step to the question. Answers with the number of questions,
// the number of them that fit one page with their text, and what any of them lacks once its text is read.
// It needs `frame/faults.js`.
const [stride, done] = arguments;
const MAX_FRAMES = 8;
const MAX_HIDDEN_PADDING = 7;

const find = (selector) => document.querySelector(selector);
const nextFrame = () => new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
const load = (name) => fetch(`lessons/${name}.json`).then((answer) => answer.json());

async function listQuestions() {
  const questions = [];
  for (const { id } of (await load('index')).lessons) {
    const steps = (await load(id)).steps.filter((step) => step.ask);
    questions.push(...steps.map((step) => ({ place: `lesson=${id}&step=${step.id}`, title: step.title })));
  }
  return questions.filter((_, nth) => nth % stride === 0);
}

async function open({ place, title }) {
  location.hash = place;
  do await nextFrame();
  while (find('.lesson-text h2')?.textContent !== title || !find('.ask-card'));
  while (find('[data-playing]') || find('.stop-list')) {
    const buttons = [...document.querySelectorAll('.stop-list button')];
    const skip = find('[data-playing]') && buttons.find((it) => it.textContent === 'Skip to the end');
    (skip ?? find('.place > button')).click();
    await nextFrame();
  }
}

function isInSight(element) {
  const box = boxOf(element);
  const isOnTop = element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
  return isOnTop && fits(box, boxOf(find('.guide-text'))) && box.bottom <= innerHeight;
}

function* questionFaults() {
  if (!isInSight(find('.asked'))) yield 'the question is out of sight';
  const options = [...document.querySelectorAll('.answers :is(button, input)')];
  if (options.length === 0 || !options.every(isInSight)) yield 'an option is out of sight';
  if (options.some((it) => parseFloat(getComputedStyle(it).fontSize) < 14)) yield 'an option has small type';
  if (find('.about-data:not(.has-history)') && !isShown(find('.data'))) yield 'the data is missing';
  yield* pictureFaults(find('.frame'));
}

async function visit() {
  const questions = await listQuestions();
  const exceptions = [];
  let whole = 0;
  for (const question of questions) {
    await open(question);
    // Tables are fitted some frames after they have changed.
    let faults = ['not looked at'];
    for (let frame = 0; frame < MAX_FRAMES && faults.length > 0; frame++) {
      await nextFrame();
      const guide = find('.guide-text');
      if (boxOf(find('.answers')).top < boxOf(find('.lesson-text')).bottom)
        throw new Error(`${question.place}: the options come before the end of the text`);
      guide.scrollTop = guide.scrollHeight;
      faults = [...new Set(questionFaults())];
    }
    if (faults.length > 0) exceptions.push(`${question.place}: ${faults.join(', ')}`);
    else if (find('.guide-text').scrollHeight <= find('.guide-text').clientHeight + MAX_HIDDEN_PADDING) whole++;
  }
  return [questions.length, whole, exceptions];
}

visit().then(done, (error) => done([0, 0, [String(error)]]));
