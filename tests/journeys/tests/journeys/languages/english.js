// Returns the texts that are shown or spoken and have an English word that isn't among the allowed ones.

const allowed = new Set(arguments[0]);
// Commands stay English, and so does what says that it is. The announcer only repeats the page.
const SKIPPED = '#announcer, code, pre, kbd, textarea, noscript, script, .chips, .usage, .offers, [lang=en], .lesson-body:has(.untranslated)';

const texts = [];
for (const element of document.body.querySelectorAll('*')) {
    if (element.closest(SKIPPED) || !(element.closest('select') ?? element).checkVisibility()) continue;
    texts.push(...['aria-label', 'aria-valuetext', 'title', 'placeholder'].map(name => element.getAttribute(name) ?? ''));
    texts.push(...[...element.childNodes].filter(node => node.nodeType === Node.TEXT_NODE).map(node => node.data));
}
// Words in capitals are commands and keys, the version has a commit's hash, and joined words are ids and files.
const isEnglish = text => (text.replace(/\b[\da-f]{7,}\b|[a-z]+([-.][a-z]+)+/g, '').match(/[A-Za-z]{2,}/g) ?? []).some(word => /[a-z]/.test(word) && !allowed.has(word));
return [...new Set(texts.filter(isEnglish))];
