import { en, type SignInText } from './en.ts';
import { signInStyle } from './sign-in-style.ts';
import { zh } from './zh.ts';

const RING = `<svg class="ring" viewBox="0 0 860 860" aria-hidden="true"><circle class="orbit" cx="430" cy="430" r="340"/>
<path class="links" d="M155 230 535 107M155 230 770 430M155 230 535 753M155 230V630"/>
${[
  [535, 107],
  [770, 430],
  [535, 753],
  [155, 630],
]
  .map(
    ([x, y]) =>
      `<circle class="gap" cx="${x}" cy="${y}" r="25"/><circle class="member" cx="${x}" cy="${y}" r="15"/>`,
  )
  .join('')}
<circle class="gap" cx="155" cy="230" r="27"/><circle class="leader" cx="155" cy="230" r="13"/>
<circle class="halo" cx="155" cy="230" r="20"/></svg>`;
const LOGO = `<svg viewBox="0 0 20 20" aria-hidden="true"><path d="M3.5 2.5h13v11l-3 4h-10z"/>
<path class="ground" d="M3.5 12.5h13"/><circle class="light" cx="10" cy="7.5" r="2"/></svg>`;

export type SignInTranslator = (key: SignInText, fill?: Readonly<Record<string, string | number>>) => string;

/** Returns the texts in the preferred language of a browser, as HTML. */
export function texts(acceptLanguage: string | undefined): {
  readonly lang: string;
  readonly t: SignInTranslator;
} {
  const isChinese = /^\s*zh\b/i.test(acceptLanguage ?? '');
  const messages = isChinese ? zh : en;
  const t: SignInTranslator = (key, fill = {}) =>
    messages[key].replace(/\{(\w+)\}/g, (_, name: string) => escapeHtml(String(fill[name] ?? '')));
  return { lang: isChinese ? 'zh-CN' : 'en', t };
}

/** Returns an HTML document in the layout of the sign-in page, with the HTML `content` inside its single box. */
export function signInDocument(
  { lang, t }: ReturnType<typeof texts>,
  base: string,
  nonce: string,
  content: string,
): string {
  return `<!doctype html><html lang="${lang}"><head><meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="light dark">
<title>${t('title')} · Vivarium</title><link rel="icon" href="${base}favicon.svg" type="image/svg+xml">
<style nonce="${nonce}">${signInStyle(`${base}sign-in/font.woff2`)}</style><script src="${base}sign-in/page.js"></script></head>
<body><main class="sign">${RING}<section class="card"><span class="brand">${LOGO}Vivarium</span>
${content}</section></main></body></html>`;
}

/** Escapes a text for HTML. */
export function escapeHtml(text: string): string {
  return text.replace(/[<>&"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

/**
 * Browser script of the sign-in page. Applies the saved theme, and shows a countdown to the next allowed attempt, which
 * stops if the user edits the account name. The rest of the page works without a script.
 */
export const SIGN_IN_SCRIPT = `try {
  const theme = localStorage.getItem('vivarium.theme');
  if (theme === 'light' || theme === 'dark') document.documentElement.dataset.theme = theme;
} catch {}
addEventListener('DOMContentLoaded', () => {
  const button = document.querySelector('button[data-pause]');
  if (button === null) return;
  const label = button.textContent;
  const endsAt = Date.now() + Number(button.dataset.pause) * 1000;
  let isOther = false;
  document.querySelector('[name=name]').addEventListener('input', () => (isOther = true));
  const tick = () => {
    const left = isOther ? 0 : Math.ceil((endsAt - Date.now()) / 1000);
    button.disabled = left > 0;
    button.textContent = left > 0 ? label + ' · ' + Math.floor(left / 60) + ':' + String(left % 60).padStart(2, '0') : label;
    if (left > 0) setTimeout(tick, 250);
  };
  tick();
});
`;
