// Runs in the pages of the manual. The search matches substrings, so it also finds Chinese words and parts of flags.

/** @typedef {{ address: string, title: string, text: string }} Section */

/** Length of an excerpt on each side of the match, characters. */
const CONTEXT = 90;
/** A match in a title counts as this many matches in the text. */
const TITLE_WEIGHT = 20;

const field = document.querySelector('input');
const results = document.querySelector('.results');
const [status, list] = results.children;

/** @type {Promise<Section[] | null> | null} */
let index = null;

/** Fetches the index at its first use. Returns null after a failure, and tries again at the next call. */
async function loadSections() {
  index ??= fetch(document.body.dataset.index)
    .then((response) => (response.ok ? response.json() : null))
    .catch(() => null);
  const sections = await index;
  if (sections === null) index = null;
  return sections;
}

/** Returns 0 unless the section contains every word. */
function scoreOf({ title, text }, words) {
  const count = (within, word) => within.toLowerCase().split(word).length - 1;
  return words.reduce((score, word) => score * (TITLE_WEIGHT * count(title, word) + count(text, word)), 1);
}

function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function resultOf({ address, title, text }, word) {
  const at = text.toLowerCase().indexOf(word);
  const end = at + word.length;
  const before = at > CONTEXT ? `…${text.slice(at - CONTEXT, at)}` : text.slice(0, at);
  const excerpt =
    at < 0
      ? [text.slice(0, 2 * CONTEXT)]
      : [before, element('mark', text.slice(at, end)), text.slice(end, end + CONTEXT)];
  return element('li', Object.assign(element('a', title), { href: address }), element('p', ...excerpt, '…'));
}

async function search() {
  const query = field.value;
  const words = query.toLowerCase().match(/\S+/g);
  results.hidden = words === null;
  if (words === null) return;
  status.textContent = status.dataset.loading;
  const sections = await loadSections();
  if (query !== field.value) return;
  const found = (sections ?? [])
    .map((section) => ({ ...section, score: scoreOf(section, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score);
  status.textContent = sections === null ? status.dataset.failed : status.dataset.found + found.length;
  list.replaceChildren(...found.map((section) => resultOf(section, words[0])));
  scrollTo(0, 0);
}

field.addEventListener('input', search);
field.addEventListener('keydown', ({ key, isComposing }) => {
  if (key === 'Enter' && !isComposing && !results.hidden) list.querySelector('a')?.click();
});
addEventListener('keydown', (event) => {
  if (event.key !== 'k' || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  field.select();
});
// A link into the open page loads nothing, so the results must make room for the article.
addEventListener('click', ({ target }) => {
  if (target.closest('a')?.pathname === location.pathname) results.hidden = true;
});

const phone = matchMedia('(max-width: 800px)');
const foldContents = () => document.querySelector('details').toggleAttribute('open', !phone.matches);
phone.addEventListener('change', foldContents);
foldContents();
document.querySelector('nav').scrollTop =
  (document.querySelector('[aria-current]')?.offsetTop ?? 0) - innerHeight / 3;
// The user may have typed before this script arrived.
void search();
