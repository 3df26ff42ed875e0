import { contentsOf } from './contents.ts';
import { escaped } from './markdown.ts';
import type { Language, Page } from './pages.ts';

const TEXTS = {
  en: {
    tag: 'en',
    name: 'English',
    manual: 'Manual',
    contents: 'Contents',
    search: 'Search the manual',
    loading: 'Searching…',
    found: 'Matching sections: ',
    failed: 'The search index could not be loaded. Type again to retry.',
  },
  zh: {
    tag: 'zh-CN',
    name: '简体中文',
    manual: '手册',
    contents: '目录',
    search: '搜索手册',
    loading: '正在搜索…',
    found: '匹配的章节数：',
    failed: '无法加载搜索索引。再次输入即可重试。',
  },
} as const;

export function documentOf(language: Language, title: string, rest: string): string {
  return `<!doctype html><html lang="${TEXTS[language].tag}"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>${escaped(title)} · Vivarium</title>
<link rel="icon" href="../../favicon.svg"><link rel="stylesheet" href="manual.css">
${rest}</html>`;
}

/** Returns a page's entry in the navigation. The open page also lists its sections. */
function entryOf(page: Page, open: Page): string {
  if (page !== open) return `<li><a href="${page.address}">${escaped(page.title)}</a></li>`;
  const sections = page.sections
    .filter(({ level }) => level === 2)
    .map(({ anchor, heading }) => `<li><a href="#${anchor}">${escaped(heading)}</a></li>`);
  return `<li><a href="#" aria-current="page">${escaped(page.title)}</a><ul>${sections.join('')}</ul></li>`;
}

/** Puts the top bar, the search and the navigation around a page. */
export function layOut(page: Page, pages: readonly Page[]): string {
  const texts = TEXTS[page.language];
  const chapters = contentsOf(pages, page.language).map(
    (chapter) =>
      `<p>${chapter.title}</p><ul>${chapter.pages.map((each) => entryOf(each, page)).join('')}</ul>`,
  );
  const other = page.language === 'en' ? 'zh' : 'en';
  const translation = pages.find(({ topic, language }) => topic === page.topic && language === other);
  const body = `<script src="../../theme.js"></script><script type="module" src="manual.js"></script>
<body lang="${texts.tag}" data-index="search.${page.language}.json">
<header>
  <a class="home" href="../../"><img alt="" src="../../favicon.svg">Vivarium</a><span>${texts.manual}</span>
  <input type="search" placeholder="${texts.search}" aria-label="${texts.search}">
  <a href="${translation?.address ?? `to-start.${other}.html`}" lang="${TEXTS[other].tag}">${TEXTS[other].name}</a>
</header>
<nav><details open><summary>${texts.contents}</summary>${chapters.join('')}</details></nav>
<main>
  <div class="results" hidden>
    <p role="status" data-loading="${texts.loading}" data-found="${texts.found}" data-failed="${texts.failed}"></p>
    <ol></ol>
  </div>
  <article>${page.html}</article>
</main>`;
  return documentOf(page.language, page.title, body);
}
