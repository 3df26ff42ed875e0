import { expect, it } from 'vitest';
import { manualFiles } from '../manual/files.ts';
import { render } from '../manual/markdown.ts';
import { addressOf } from '../manual/pages.ts';

const files = manualFiles();

it('links from the page and within the served manual only to pages and headings that exist', () => {
  const broken = [...files]
    .filter(([name]) => name.endsWith('.html'))
    .flatMap(([name, html]) =>
      [...`${html}`.matchAll(/(?:<a href="|<img src="|; url=)(?!https?:)([^"#]*)#?([^"]*)"/g)]
        .filter(([, file, anchor = '']) => {
          const target = files.get(file || name);
          return target === undefined || (anchor !== '' && !target.includes(`id="${decodeURI(anchor)}"`));
        })
        .map(([link]) => `${name}: ${link}`),
    );
  expect(broken).toEqual([]);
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
