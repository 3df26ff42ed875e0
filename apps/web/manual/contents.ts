import type { Language, Page } from './pages.ts';

export interface Chapter {
  readonly title: string;
  readonly pages: readonly Page[];
}

const CHAPTERS = [
  {
    en: 'Get started',
    zh: '上手',
    topics: [
      'first-steps',
      'modes',
      'failovers',
      'pages',
      'glossary',
      'install',
      'upgrading',
      'troubleshooting',
    ],
  },
  { en: 'Connect', zh: '连接', topics: ['connecting', 'kerberos', 'library', 'compatibility'] },
  {
    en: 'Work with znodes',
    zh: '操作 znode',
    topics: ['tree', 'values', 'bulk-writes', 'import', 'history', 'dashboard'],
  },
  {
    en: 'Find and fix problems',
    zh: '发现并解决问题',
    topics: ['health', 'applications', 'fixes', 'alerts', 'tree-index', 'data-folders'],
  },
  { en: 'Protect the data', zh: '保护数据', topics: ['backups', 'restore', 'migration'] },
  { en: 'Share the dashboard', zh: '团队共用', topics: ['team', 'variables', 'kubernetes', 'security'] },
  { en: 'Run Vivarium’s server', zh: '运行 Vivarium 的服务端', topics: ['server', 'operations'] },
  {
    en: 'Reference',
    zh: '查阅',
    topics: [
      'commands',
      'limits',
      'configuration',
      'team-reference',
      'zoo-cfg',
      'server-reference',
      'health-rules',
      'findings',
      'watching',
      'application-reference',
      'job-reference',
      'backup-reference',
      'library-reference',
      'http-api',
      'error-codes',
      'stored-formats',
    ],
  },
  {
    en: 'Develop',
    zh: '参与开发',
    topics: ['contributing', 'architecture', 'observer', 'protocol', 'performance'],
  },
];

/** Returns the table of contents. It has the English page where a translation is missing, and unlisted pages last. */
export function contentsOf(pages: readonly Page[], language: Language): Chapter[] {
  const find = (topic: string, wanted: Language): Page | undefined =>
    pages.find((page) => page.topic === topic && page.language === wanted);
  const listed = ['README', ...CHAPTERS.flatMap(({ topics }) => topics)];
  const others = new Set(pages.map(({ topic }) => topic).filter((topic) => !listed.includes(topic)));
  return [...CHAPTERS, { en: 'More', zh: '更多', topics: [...others] }]
    .map((chapter) => ({
      title: chapter[language],
      pages: chapter.topics.flatMap((topic) => find(topic, language) ?? find(topic, 'en') ?? []),
    }))
    .filter((chapter) => chapter.pages.length > 0);
}
