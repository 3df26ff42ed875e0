import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Watches',
  heading: ({ n, watches }) =>
    n === 0
      ? 'The members report no watches on data.'
      : `${plural(n, 'session has', 'sessions have')} ${plural(watches, 'watch', 'watches')}.`,
  reading: 'Asking the members…',
  readAt: ({ age }) => `read ${age}`,
  again: 'Refresh',
  'total.watches': 'Watches',
  'total.paths': 'Paths watched',
  'total.sessions': 'Sessions with watches',
  fromWchs: 'from the wchs command, in which ZooKeeper omits one-time watches on children',
  noTotals: 'No member reports its number of watches.',
  unlisted: 'The members do not list who watches what.',
  none: 'No watches are listed.',
  unasked: 'Watches are listed only on request. Choose how to list them:',
  costly:
    'Listing asks every member for all its watches (wchc). A member with very many watches can stall briefly.',
  list: 'List watches',
  'by.path': 'By path',
  'by.session': 'By session',
  path: 'Path',
  onlyPath: 'Only this path',
  ask: 'Look up',
  sessions: 'Sessions',
  session: 'Session',
  count: 'Watches',
  'most.sessions': 'Sessions with most watches',
  'most.sessions.caption': 'watches are removed when the session ends',
  'most.paths': 'Paths with most watchers',
  'most.paths.caption': 'by number of watching sessions',
  empty: 'No watch is listed here. Watches on children and recursive watches on a parent may still exist.',
  'more.path': ({ shown, n }) =>
    `Showing the ${formatInteger(shown)} most watched of ${formatInteger(n)} paths.`,
  'more.session': ({ shown, n }) =>
    `Showing the ${formatInteger(shown)} sessions with the most watches, of ${formatInteger(n)}.`,
  host: 'Host',
  filter: 'Filter listed watches',
  and: ({ n }) => `and ${n} more`,
  thunderingHerd: ({ n, path }) =>
    `Thundering herd: one change of ${path} wakes ${plural(n, 'session', 'sessions')} at once.`,
  thunderingHerdAdvice: 'In a lock or election, have each client watch only the node just before its own.',
} satisfies Catalogue;

export const useWatchTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
