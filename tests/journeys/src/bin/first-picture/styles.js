// Returns, for each of the page's two stylesheets, the rules that apply to the given screens, at any size. It cuts up the text,
// because the browser's own form of a rule loses prefixed properties and some shorthands.
const [screens, done] = arguments;
const all = document.createElement('template');
all.innerHTML = screens.map(({ markup }) => markup).join('');

// Splits a text into its outermost rules.
function* rules(text) {
  let depth = 0, start = 0, open = 0;
  for (const { 0: brace, index } of text.matchAll(/[{}]/g)) {
    if (brace === '{' && depth++ === 0) open = index;
    if (brace === '}' && --depth === 0) {
      yield [text.slice(start, open).trim(), text.slice(open + 1, index)];
      start = index + 1;
    }
  }
}

function appliesToScreens(selector) {
  const plain = selector.replace(/::[\w-]+/g, ':where(*)');
  const inUse = plain.replace(/:(hover|active|focus[\w-]*)|\[aria-busy\]/g, ':where(*)');
  return [plain, inUse].some(variant => all.content.querySelector(variant));
}

// The page has only the first stylesheet while it shows the picture, so the root's rules of the second are needed too.
const appliesToPage = selector => appliesToScreens(selector) || document.documentElement.matches(selector);

const keep = (text, applies) => [...rules(text)].map(([head, body]) => {
  if (/^@(media|container|supports|layer)/.test(head)) body = keep(body, applies);
  else if (!head.startsWith('@') && !applies(head)) return '';
  return body && `${head}{${body.trim()}}`;
}).join('');

const sheets = [document.querySelector('link[href*="/first-"]').href, document.querySelector('script[data-style]').dataset.style];
Promise.all(sheets.map(async sheet => (await fetch(sheet)).text()))
  .then(([first, later]) => [keep(first, appliesToScreens), keep(later, appliesToPage)])
  .then(done, error => done({ error: String(error) }));
