import { posix } from 'node:path';
import type { Language, Page } from './pages.ts';

export interface Chapter {
  readonly title: string;
  readonly pages: readonly Page[];
}

/** The source of the manual's navigation and of the tables of contents in docs/README.md and docs/zh/README.md. */
const CHAPTERS = [
  { en: 'Get started', zh: '上手', topics: ['first-steps', 'install', 'running'] },
  { en: 'Connect', zh: '连接', topics: ['connecting', 'kerberos', 'load', 'compatibility'] },
  {
    en: 'Work with znodes',
    zh: '操作 znode',
    topics: ['tree', 'values', 'bulk-writes', 'import', 'safe-mode'],
  },
  { en: 'Watch the ensemble', zh: '观察集群', topics: ['modes', 'failovers', 'clients', 'history'] },
  {
    en: 'Find and fix problems',
    zh: '发现并解决问题',
    topics: [
      'health',
      'applications',
      'alerts',
      'maintenance',
      'troubleshooting',
      'recovery',
      'data-folders',
    ],
  },
  { en: 'Protect your data', zh: '保护数据', topics: ['backups', 'restore', 'migration'] },
  { en: 'Share the dashboard', zh: '团队共用', topics: ['team', 'kubernetes', 'prometheus', 'security'] },
  {
    en: 'Automate',
    zh: '自动化',
    topics: ['deploying', 'scripts', 'http-api', 'error-codes', 'json-output', 'metrics', 'library'],
  },
  { en: 'Upgrade', zh: '升级', topics: ['changelog', 'stability'] },
  {
    en: 'Reference',
    zh: '查阅',
    topics: [
      'glossary',
      'commands',
      'configuration',
      'team-reference',
      'health-rules',
      'findings',
      'application-reference',
      'job-reference',
      'backup-reference',
      'stored-formats',
      'performance',
    ],
  },
  {
    en: 'Vivarium’s ZooKeeper server',
    zh: 'Vivarium 的服务端',
    topics: ['server', 'zoo-cfg', 'server-reference'],
  },
];

/** These pages keep their addresses in the product, but its navigation and search omit them. */
const DEVELOPMENT = {
  en: 'Develop',
  zh: '参与开发',
  topics: ['contributing', 'architecture'],
};

/** Fills in the pages of each chapter. The English page stands in for a missing translation. */
function fillChapters(chapters: typeof CHAPTERS, pages: readonly Page[], language: Language): Chapter[] {
  const find = (topic: string, wanted: Language): Page | undefined =>
    pages.find((page) => page.topic === topic && page.language === wanted);
  return chapters
    .map((chapter) => ({
      title: chapter[language],
      pages: chapter.topics.flatMap((topic) => find(topic, language) ?? find(topic, 'en') ?? []),
    }))
    .filter((chapter) => chapter.pages.length > 0);
}

/** Returns the table of contents of the manual in the product. */
export const contentsOf = (pages: readonly Page[], language: Language): Chapter[] =>
  fillChapters(CHAPTERS, pages, language);

/** Returns the table of contents for the repository's index page in a language, as a Markdown table. */
export function formatContentsTable(pages: readonly Page[], language: Language): string {
  const isChinese = language === 'zh';
  const formatLinks = (listed: readonly Page[], wanted: Language): string =>
    listed
      .filter((page) => page.language === wanted)
      .map(({ title, path }) => `[${title}](${posix.relative(isChinese ? 'zh' : '.', path)})`)
      .join('; ');
  const rows = fillChapters([...CHAPTERS, DEVELOPMENT], pages, language).map((chapter) => {
    const chinese = isChinese ? ` ${formatLinks(chapter.pages, 'zh')} |` : '';
    return `| ${chapter.title} |${chinese} ${formatLinks(chapter.pages, 'en')} |\n`;
  });
  const header = isChinese ? '| 目的 | 中文 | 英文 |\n|---|---|---|\n' : '| Topic | Pages |\n|---|---|\n';
  return header + rows.join('');
}
