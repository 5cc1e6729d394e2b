// Chooses and fetches a translation. boot.js loads this only if English isn't the first choice.
import { isKept } from './start.js';

// The elements of index.html that have texts, with a phrase for each of their text nodes. The app can't translate them, because
// they are also shown when it doesn't run.
const STATIC_TEXTS = {
  '.boot-shell .loading': ['page.loading'],
  '.boot-shell .late': ['page.late', null, 'page.late.end'],
  '#too-old h1 + p': ['page.too_old'],
  '#too-old p + p': ['page.lessons', 'page.lessons.end'],
  '#no-start h1 + p': ['page.no_start', 'page.no_start.link', 'page.no_start.end'],
  '#no-start p + p': ['page.lessons', 'page.lessons.end'],
  '#waiting': ['message.waiting'],
  '#new-version': ['message.new_version', 'message.reload', 'dialog.close'],
  '#moved': ['page.moved', 'dialog.close'],
  '#sign-in': ['page.sign_in', 'page.sign_in.link', 'dialog.close'],
  '#broken h1': ['message.something_page'],
  '#broken h1 + p': ['message.nothing_lost'],
  '#broken .row': ['message.save_run', 'message.open_again', 'message.start_with'],
  '#broken summary': ['message.what_broke'],
};

// Returns a phrase of the fetched translation, or undefined if there is none.
function phrase(key) {
  return globalThis.language?.phrases.match(new RegExp(`^${key.replaceAll('.', '\\.')} = (.+)`, 'm'))?.[1];
}

function textNodes(node) {
  if (node instanceof Text) return node.data.trim() ? [node] : [];
  return [...(node?.childNodes ?? [])].flatMap(textNodes);
}

function translateStaticTexts() {
  for (const [selector, keys] of Object.entries(STATIC_TEXTS)) {
    textNodes(document.querySelector(selector)).forEach((node, nth) => {
      const text = keys[nth] && phrase(keys[nth]);
      // Chinese has no spaces around a link.
      if (text) node.data = /\p{Script=Han}/u.test(text) ? text : node.data.replace(node.data.trim(), () => text);
    });
  }
}

async function fetchText(path) {
  // A cached page must start without the network.
  const response = await globalThis.download(`lessons/languages/${path}`, isKept() ? 1 : 3);
  // The service worker has found that the file belongs to a newer version, and has fetched that version.
  if (response.status === 409) await new Promise(() => location.reload());
  if (!response.ok && response.status !== 404) throw new Error(`${response.url} answers ${response.status}`);
  return response.ok ? response.text() : '';
}

// Returns a language's own name for itself, or the code if the browser knows none.
function nameOf(code) {
  try {
    return new Intl.DisplayNames([code], { type: 'language' }).of(code);
  } catch {
    return code.slice(0, 35);
  }
}

// Returns a code's language and its likely script, such as `zh-Hant` for `zh-TW`.
function writtenForm(code) {
  try {
    const { language, script } = new Intl.Locale(code.replaceAll('_', '-')).maximize();
    return `${language}-${script}`;
  } catch {
    return code;
  }
}

// Returns whether this browser hasn't been told yet that a language is missing, and remembers that it now has.
function isNews(key, code) {
  try {
    const told = localStorage.getItem(key);
    localStorage.setItem(key, code);
    return told !== code;
  } catch {
    return true;
  }
}

// Shows a notice until the next press or key.
function showNotice(text, lang = 'en') {
  const notice = Object.assign(document.createElement('p'), { id: 'no-language', lang });
  notice.setAttribute('role', 'status');
  document.body.append(notice);
  setTimeout(() => {
    notice.textContent = text;
  }); // Screen readers announce only what changes.
  // A press on the notice removes it only at its end. Otherwise the click would go to the button underneath.
  notice.addEventListener('click', () => notice.remove());
  for (const type of ['pointerdown', 'keydown'])
    addEventListener(type, ({ target }) => target !== notice && notice.remove());
}

// Takes the first available language of `codes`, and leaves its code and phrases for src/ui/browser/language.rs. Returns
// whether that is a translation.
export async function load(codes, isInAddress, storageKey) {
  try {
    const known = ['en', ...((await fetchText('index.txt')).match(/^\S+(?= = )/gm) ?? [])];
    const exactly = (code) => known.find((it) => it.toLowerCase() === code.toLowerCase());
    const find = (code) => {
      const [plain, alike] = [
        exactly(code.split(/[-_]/)[0]),
        known.filter((it) => writtenForm(it) === writtenForm(code)),
      ];
      return exactly(code) ?? alike.find((it) => it === plain) ?? alike[0] ?? plain;
    };
    const code = codes.map(find).find(Boolean) ?? 'en';
    if (code !== 'en') {
      globalThis.language = { code, phrases: await fetchText(`${code}/phrases.txt`) };
      document.documentElement.lang = code;
      translateStaticTexts();
    }
    if (!find(codes[0]) && (isInAddress || isNews(`${storageKey}-missing`, codes[0]))) {
      const translated = phrase('page.no_language');
      const text = translated ?? "{name} isn't available yet. The menu lists the languages.";
      showNotice(text.split('{name}').join(nameOf(codes[0])), translated && code);
    }
    return code !== 'en';
  } catch (error) {
    console.warn(error);
    showNotice(`${nameOf(codes[0])} couldn't be loaded. Check the network, then reload the page.`);
    return false;
  }
}
