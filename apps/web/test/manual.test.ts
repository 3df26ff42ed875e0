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

const words = (text: string): string[] => text.trim().split(/\s+/);
/** Addresses that releases have served, and that people may have saved. Add to them; never remove one. */
const RELEASED = {
  pages: words(`
    alerts application-reference applications architecture backups bulk-writes commands compatibility
    configuration connecting contributing dashboard data-folders error-codes first-steps fixes health
    health-rules history http-api import install kerberos kubernetes observer operations pages performance
    restore security server team tree tree-index troubleshooting values variables
    library stored-formats zoo-cfg
    README.zh applications.zh backups.zh connecting.zh first-steps.zh health.zh tree.zh troubleshooting.zh
    fixes.zh pages.zh values.zh
    failovers glossary modes findings limits watching
    backup-reference job-reference library-reference server-reference team-reference
    alerts.zh bulk-writes.zh dashboard.zh failovers.zh glossary.zh install.zh modes.zh`),
  topics: words(`
    alerts audit backups connecting connectionLoss ensembles errors failover health jobs lists metrics
    recipes start dataLoss replace restart restore`),
  /** Only the sections that the product has linked to. Any other anchor may lead to the top of its page. */
  sections: words(`
    alerts.html#send-alerts-to-a-chat
    alerts.zh.html#把告警发到群聊
    dashboard.html#audit-log
    dashboard.html#jobs
    dashboard.html#several-ensembles
    dashboard.zh.html#任务
    dashboard.zh.html#多个集群
    dashboard.zh.html#审计日志
    error-codes.html#error-codes
    fixes.html#replace-the-data-of-one-member
    fixes.html#restart-members-one-by-one
    fixes.html#restore-the-ensemble
    fixes.html#three-ways-to-lose-data
    fixes.zh.html#三种丢数据的方式
    fixes.zh.html#恢复整个集群
    fixes.zh.html#替换一个成员的数据
    fixes.zh.html#逐个重启成员
    health.html#what-healthy-means
    health.zh.html#状态良好的含义
    history.html#metrics
    pages.html#failover
    pages.html#recipes
    pages.zh.html#故障切换
    pages.zh.html#应用场景
    troubleshooting.html#connectionloss
    troubleshooting.html#lists-of-sessions-or-watches-are-empty
    troubleshooting.zh.html#connectionloss
    troubleshooting.zh.html#会话或-watch-列表是空的`),
};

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

it('keeps the pages of earlier releases, and the sections that they linked to', () => {
  const addresses = [
    ...RELEASED.pages.map((page) => `${page}.html`),
    ...RELEASED.topics.flatMap((topic) => [`to-${topic}.en.html`, `to-${topic}.zh.html`]),
    ...RELEASED.sections,
  ];
  const lost = addresses.filter((address) => {
    const [file = '', anchor] = address.split('#');
    return !isServed(file, anchor);
  });
  expect(lost).toEqual([]);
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

it('lists every page in the table of contents', () => {
  const tables = `${formatContentsTable(pages, 'en')}${formatContentsTable(pages, 'zh')}`;
  const unlisted = pages.filter(
    ({ topic, path }) => topic !== 'README' && !tables.includes(`(${path.replace('zh/', '')})`),
  );
  expect(unlisted.map(({ path }) => path)).toEqual([]);
});

it('leaves the development pages out of the navigation and the search', () => {
  for (const name of ['glossary.html', 'search.en.json']) {
    expect(files.get(name)).toContain('tree-index.html');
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
