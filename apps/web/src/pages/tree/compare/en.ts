import type { Catalogue } from '../../../shared/i18n/message.ts';
import { count, many } from '../../../shared/i18n/plural.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

export const en = {
  title: 'Compare',
  caption: 'data, ACLs and sequence counters of two subtrees',
  path: 'Here: path',
  ensemble: 'There: ensemble',
  'ensemble.same': 'This ensemble',
  other: 'There: path',
  start: 'Compare',
  swap: 'Swap sides',
  hint: 'Comparing only reads. You can then apply chosen differences from there to here. Ephemeral znodes are skipped.',
  list: 'Differences',
  equal: 'No differences.',
  all: 'Select all that can be applied',
  choose: ({ path }) => `Select ${path}`,
  nodes: ({ n }) => many(n, 'znode', 'znodes'),
  'aspect.data': 'data',
  'aspect.acl': 'ACL',
  'aspect.counter': 'counter',
  'aspect.kind': 'kind',
  'aspect.MASKED': 'masked',
  'aspect.NOAUTH': 'no permission',
  detail: 'Znode',
  'detail.none': 'Choose a row to see what differs.',
  here: 'Here',
  there: 'There',
  data: 'Data',
  acl: 'ACL',
  counter: 'Next sequence number',
  'data.same': 'The same on both sides.',
  'data.masked': 'The value is masked.',
  'data.null': 'One side has no data, the other has empty data.',
  'counter.both': ({ here, there }) => `${here} here, ${there} there`,
  'counter.higher': 'A counter cannot be lowered.',
  'counter.container':
    'A counter of 0 is raised only if the tap shows that the znode is no container: the server would delete a container then.',
  'kind.note': 'The kinds differ (persistent, ephemeral, container or TTL). No write can change that.',
  gone: 'This znode exists on neither side now.',
  delete: 'Delete here…',
  apply: ({ n }) => (n === 0 ? 'Apply here…' : `Apply ${count(n)} here…`),
  'apply.title': 'Apply differences',
  'apply.note': ({ from, to }) =>
    `Copies the chosen znodes from ${from} to ${to}, and overwrites those that differ. Deletes nothing.`,
  'apply.acls': 'Copy ACLs too. Otherwise znodes keep their ACL, and new ones get that of their parent.',
  'apply.write': 'Apply',
  'apply.nothing': 'This choice would change nothing.',
  'apply.done': ({ n }) => `Wrote ${many(n, 'znode', 'znodes')}`,
  close: 'Close',
} satisfies Catalogue;

export const useCompareTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
