import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts } from '../../shared/i18n/texts.ts';

export const en = {
  title: 'Watches',
  heading: ({ n, watches, paths }) =>
    n === 0
      ? 'The members report no data watches.'
      : `${plural(watches, 'watch', 'watches')} from ${plural(n, 'session', 'sessions')}${paths ? ` on ${plural(paths, 'path', 'paths')}` : ''}`,
  reading: 'Querying members…',
  noTotals: 'None of the members report a watch count.',
  uncounted: 'One-time child watches are not counted.',
  unlisted: 'The members do not report which sessions are watching which paths.',
  unasked: 'Watches are listed only on request',
  costly: 'Choose By path or By session. Listing can briefly stall a member that has many watches.',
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
  empty: 'No watches are listed here. Child watches, or recursive watches on an ancestor, may still exist.',
  'more.path': ({ shown, n }) =>
    `Showing the top ${formatInteger(shown)} of ${formatInteger(n)} paths by number of watchers.`,
  'more.session': ({ shown, n }) =>
    `Showing the top ${formatInteger(shown)} of ${formatInteger(n)} sessions by number of watches.`,
  host: 'Host',
  and: ({ n }) => `and ${n} more`,
  thunderingHerd: ({ n, path }) =>
    `Thundering herd: a single change to ${path} wakes ${plural(n, 'session', 'sessions')} at once.`,
  thunderingHerdAdvice:
    'In a lock or election, have each client watch only the znode immediately before its own.',
} satisfies Catalogue;

export const useWatchTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
