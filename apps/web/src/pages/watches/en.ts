import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Watches',
  heading: ({ n, watches }) =>
    n === 0
      ? 'The members report no data watches.'
      : `${plural(n, 'session has', 'sessions have')} ${plural(watches, 'watch', 'watches')}.`,
  reading: 'Querying members…',
  readAt: ({ age }) => `read ${age}`,
  again: 'Refresh',
  'total.watches': 'Watches',
  'total.paths': 'Paths watched',
  'total.sessions': 'Sessions with watches',
  fromWchs: 'from the wchs command, which omits one-time child watches',
  noTotals: 'None of the members report a watch count.',
  unlisted: 'The members do not report which sessions are watching which paths.',
  none: 'No watches are listed.',
  unasked: 'Watches are listed only on request. Choose how to list them:',
  costly:
    'Listing watches queries every member for all of its watches (wchc). This can briefly stall a member that has many watches.',
  list: 'List watches',
  'by.path': 'By path',
  'by.session': 'By session',
  path: 'Path',
  onlyPath: 'Only this path',
  ask: 'Look up',
  sessions: 'Sessions',
  session: 'Session',
  count: 'Watches',
  'most.sessions': 'Sessions with the most watches',
  'most.sessions.caption': 'watches are removed when the session ends',
  'most.paths': 'Most watched paths',
  'most.paths.caption': 'by number of watching sessions',
  empty: 'No watches are listed here. Child watches, or recursive watches on an ancestor, may still exist.',
  'more.path': ({ shown, n }) =>
    `Showing the top ${formatInteger(shown)} of ${formatInteger(n)} paths by number of watchers.`,
  'more.session': ({ shown, n }) =>
    `Showing the top ${formatInteger(shown)} of ${formatInteger(n)} sessions by number of watches.`,
  host: 'Host',
  filter: 'Filter listed watches',
  and: ({ n }) => `and ${n} more`,
  thunderingHerd: ({ n, path }) =>
    `Thundering herd: a single change to ${path} wakes ${plural(n, 'session', 'sessions')} at once.`,
  thunderingHerdAdvice:
    'In a lock or election, have each client watch only the znode immediately before its own.',
} satisfies Catalogue;

export const useWatchTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
