import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { formatContentsTable } from '../manual/contents.ts';
import { manualFiles } from '../manual/files.ts';
import { render } from '../manual/markdown.ts';
import { addressOf, readPages } from '../manual/pages.ts';

const DOCS = fileURLToPath(new URL('../../../docs', import.meta.url));
const files = manualFiles();
const pages = readPages(DOCS);

function isServed(file: string, anchor = ''): boolean {
  const target = files.get(file);
  return target !== undefined && (anchor === '' || target.includes(`id="${decodeURI(anchor)}"`));
}

it('links from the page and within the served manual only to pages and headings that exist', () => {
  const broken = [...files]
    .filter(([name]) => name.endsWith('.html'))
    .flatMap(([name, html]) =>
      [...`${html}`.matchAll(/(?:<a href="|<img src="|; url=)(?!https?:)([^"#]*)#?([^"]*)"/g)]
        .filter(([, file, anchor]) => !isServed(file || name, anchor))
        .map(([link]) => `${name}: ${link}`),
    );
  expect(broken).toEqual([]);
});

it.each([
  ['README.md', 'en'],
  ['zh/README.md', 'zh'],
] as const)('has the table of contents in docs/%s; renew it with --update', async (name, language) => {
  const file = join(DOCS, name);
  const table = formatContentsTable(pages, language);
  const renewed = readFileSync(file, 'utf8').replace(/^\| (Topic|目的) \|.*\n(\|.*\n)+/m, table);
  expect(renewed).toContain(table);
  await expect(renewed).toMatchFileSnapshot(file);
});

it('shows no Markdown for bold text, which a Chinese label that ends in punctuation can cause', () => {
  const unrendered = [...files]
    .filter(([name]) => name.endsWith('.html'))
    .filter(([, html]) => `${html}`.replace(/<code[\s\S]*?<\/code>/g, '').includes('**'));
  expect(unrendered.map(([name]) => name)).toEqual([]);
});

it('lists every page in the table of contents', () => {
  const tables = `${formatContentsTable(pages, 'en')}${formatContentsTable(pages, 'zh')}`;
  const unlisted = pages.filter(
    ({ topic, path }) => topic !== 'README' && !tables.includes(`(${path.replace('zh/', '')})`),
  );
  expect(unlisted.map(({ path }) => path)).toEqual([]);
});

it('leaves the development pages out of the navigation and the search', () => {
  for (const name of ['glossary.html', 'search.en.json']) {
    expect(files.get(name)).toContain('load.html');
    expect(files.get(name)).not.toContain('contributing.html');
  }
});

it('escapes markup, and gives repeated headings the anchors that GitHub does', () => {
  const { html, sections } = render('# A `b`\n<i>c</i>\n## A `b`\n```\nd\n```', (target) => target);
  expect(html).toContain('<p>&lt;i&gt;c&lt;/i&gt;</p>');
  expect(sections.map(({ anchor, text }) => [anchor, text.trim()])).toEqual([
    ['a-b', '<i>c</i>'],
    ['a-b-1', 'd'],
  ]);
});

it.each([
  ['tree.md#undo', '.', 'tree.html#undo'],
  ['../guide/tree.md#undo', 'reference', 'tree.html#undo'],
  ['zh/tree.md', '.', 'tree.zh.html'],
  ['tree.md', 'zh', 'tree.zh.html'],
  ['../zh/tree.md', 'guide', 'tree.zh.html'],
  ['../images/tree.webp', 'guide', 'images/tree.webp'],
  ['../../LICENSE', 'guide', null],
])('serves the link %s in the folder %s as %s', (target, folder, address) => {
  expect(addressOf(target, folder)).toBe(address);
});
