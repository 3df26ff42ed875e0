import { posix } from 'node:path';
import { CHAPTERS, type ChapterOutline, DEVELOPMENT } from './chapters.ts';
import type { Language, Page } from './pages.ts';

export interface Chapter {
  readonly title: string;
  readonly pages: readonly Page[];
}

/** Fills in the pages of a chapter. The English page stands in for a missing translation. */
function fillChapter(outline: ChapterOutline, pages: readonly Page[], language: Language): Chapter {
  const find = (topic: string, wanted: Language): Page | undefined =>
    pages.find((page) => page.topic === topic && page.language === wanted);
  return {
    title: outline[language],
    pages: Object.keys(outline.topics).flatMap((topic) => find(topic, language) ?? find(topic, 'en') ?? []),
  };
}

/** Returns the table of contents of the manual in the product. */
export const contentsOf = (pages: readonly Page[], language: Language): Chapter[] =>
  CHAPTERS.map((outline) => fillChapter(outline, pages, language)).filter(
    (chapter) => chapter.pages.length > 0,
  );

/** Returns the table of contents for the repository's index page in a language, as a Markdown table. */
export function formatContentsTable(pages: readonly Page[], language: Language): string {
  const isChinese = language === 'zh';
  const rows = [...CHAPTERS, DEVELOPMENT].flatMap((outline) =>
    fillChapter(outline, pages, language).pages.map((page, index) => {
      const link = `[${page.title}](${posix.relative(isChinese ? 'zh' : '.', page.path)})`;
      const note = page.language === language ? '' : '（英文）';
      const purpose = outline.topics[page.topic]?.[isChinese ? 1 : 0];
      return `| ${index === 0 ? outline[language] : ''} | ${link}${note} | ${purpose} |\n`;
    }),
  );
  const header = isChinese ? '| 目的 | 页面 | 内容 |' : '| Topic | Page | What it is for |';
  return `${header}\n|---|---|---|\n${rows.join('')}`;
}
