import type { Catalogue } from '../../../shared/i18n/message.ts';
import { formatInteger, plural } from '../../../shared/i18n/plural.ts';
import { createTexts } from '../../../shared/i18n/texts.ts';

export const en = {
  title: 'Compare',
  path: 'Path (here)',
  ensemble: 'Ensemble (there)',
  'ensemble.same': 'This ensemble',
  other: 'Path (there)',
  start: 'Compare',
  swap: 'Swap sides',
  hint: 'Comparing does not change anything. Afterward, you can apply selected differences from there to here. Ephemeral znodes are skipped.',
  list: 'Differences',
  equal: 'No differences.',
  all: 'Select all applicable differences, except deletions',
  filter: 'Filter differences',
  'filter.hint':
    'Enter parts of a path, or patterns with * and ?. Put - before a word to exclude it, as in -secrets.',
  'filter.none': 'No differences match the filter.',
  onlyIn: ({ name }) => `only in ${name}`,
  lines: ({ n }) => plural(n, 'line', 'lines'),
  take: 'Take line',
  'take.title': ({ source }) => `Take single lines from ${source}`,
  'take.label': ({ line }) => `Take line ${line}`,
  'take.invalid': 'This line alone would make the JSON invalid.',
  'take.unsaved': 'Unsaved',
  'take.more': ({ n }) => `${plural(n, 'more line differs', 'more lines differ')}.`,
  choose: ({ path }) => `Select ${path}`,
  nodes: ({ n }) => plural(n, 'znode', 'znodes'),
  'aspect.data': 'data',
  'aspect.null': 'null versus empty data',
  'aspect.acl': 'ACL',
  'aspect.counter': 'counter',
  'aspect.kind': 'type',
  'aspect.MASKED': 'masked',
  'aspect.HASH_HIDDEN': 'password hash hidden',
  'aspect.NOAUTH': 'no permission',
  detail: 'Znode',
  here: 'Here',
  there: 'There',
  data: 'Data',
  acl: 'ACL',
  counter: 'Next sequence number',
  'data.same': 'Identical on both sides.',
  'data.masked': 'The value is masked.',
  'data.null': 'One side has no data (null) and the other has empty data.',
  'counter.both': ({ here, there }) => `${here} here, ${there} there`,
  'counter.higher': 'A counter cannot be lowered.',
  'counter.container':
    'A counter of 0 is raised only if the tap confirms that the znode is not a container. Raising a container’s counter would cause the server to delete the znode.',
  'kind.note':
    'The znode types differ (persistent, ephemeral, container, or TTL). A write cannot change the type.',
  'hash.note':
    'The password hashes in the ACLs were not compared, because you may edit only one of these znodes.',
  gone: 'This znode no longer exists on either side.',
  delete: 'Delete here…',
  apply: ({ n }) => (n === 0 ? 'Apply here…' : `Apply ${formatInteger(n)} here…`),
  'apply.to': ({ n, name }) => (n === 0 ? `Apply to ${name}…` : `Apply ${formatInteger(n)} to ${name}…`),
  'apply.delete': ({ n }) => `Apply and delete ${plural(n, 'znode', 'znodes')}`,
  'apply.title': ({ path }) => `Apply differences to ${path}`,
  'apply.note': ({ from, to }) =>
    `The selected znodes in ${to} will be created, overwritten or deleted to match ${from}.`,
  'apply.acls':
    'Also copy ACLs. Otherwise, existing znodes keep their ACL, and new ones get their parent’s unless that would make them public.',
  'apply.again': 'Compare again',
  'apply.write': 'Apply',
  'apply.nothing': 'This selection would not change anything.',
  'apply.done': ({ n }) => `Wrote ${plural(n, 'znode', 'znodes')}`,
  'column.what': 'Difference',
  'column.aspects': 'Details',
} satisfies Catalogue;

export const useCompareTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
