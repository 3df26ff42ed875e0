import type { Catalogue } from '../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../shared/i18n/plural.ts';
import { createTexts, type TranslateArea } from '../../shared/i18n/texts.ts';

export const en = {
  'head.noQuorum': ({ name }) => `${name} has no quorum`,
  'head.unknown': ({ name }) => `${name} is not responding`,
  'head.attention': ({ name }) => `${name} needs attention`,
  'head.soon': ({ name }) => `${name} has warnings`,
  'head.failed': ({ name }) => `Monitoring of ${name} failed to start`,
  'head.starting': ({ n, all }) =>
    `Monitoring is starting for ${formatInteger(n)} of ${plural(all, 'ensemble', 'ensembles')}.`,
  'head.for': ({ time }) => ` (for ${time}).`,
  'head.end': '.',
  'head.more': ({ n }) => ` ${plural(n, 'more ensemble needs', 'more ensembles need')} attention.`,
  'head.well': ({ n }) =>
    Number(n) === 1 ? 'The ensemble is healthy.' : `All ${formatInteger(n)} ensembles are healthy.`,
  'head.unconfirmed': 'No problems found so far.',
  'head.none': 'No ensembles to show',
  'head.reading': 'Loading ensembles…',

  tag: 'Tag',
  allTags: 'All',
  noTag: 'No tag',
  use: 'Filter by application',
  anyUse: 'Any application',
  byVersion: 'Filter by version',
  anyVersion: 'Any version',
  find: 'Filter by name, host, or app',
  none: 'No matching ensembles.',
  clear: 'Clear the filter',
  newAbove: ({ n }) => plural(n, 'new problem above', 'new problems above'),

  open: 'Open',
  list: 'Ensembles',
  name: 'Ensemble',
  state: 'State',
  for: 'Duration',
  members: 'Members',
  leader: 'Leader',
  version: 'Version',
  lag: 'Lag (txns)',
  writes: 'Writes/s',
  hour: 'Writes/s, last hour',
  alerts: 'Alerts',

  since: 'Since',
  noLeader: 'none',
  standalone: 'standalone',
  unseen: 'not seen',
  'is.unobserved': ({ name }) => `${name}: status unknown`,
  alertCount: ({ n }) => plural(n, 'alert', 'alerts'),
  openBy: ({ name }) => `${name} is viewing this ensemble`,
  'is.silent': ({ name }) => `${name}: not responding`,
  'is.unknown': ({ name }) => `${name}: state unknown`,
  'is.behind': ({ name, mode }) => `${name}: ${mode}, lagging`,
  'is.mode': ({ name, mode }) => `${name}: ${mode}`,

  emptyTeam:
    'You are signed in but do not have access to any ensembles yet. Ask your Vivarium administrator for access.',
  emptyOwn: 'You only need the address of one ZooKeeper server.',
  lost: ({ time }) => `Vivarium server unreachable. Last response: ${time}.`,
  retry: ({ s }) => `Retrying in ${s} s.`,
} satisfies Catalogue;

export const useListTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
export type ListTranslate = TranslateArea<typeof en>;
