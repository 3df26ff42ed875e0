import { UNDO_EN } from '@vivarium/base';
import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  ...UNDO_EN,
  title: 'Undo this change?',
  showMore: 'Show more',
  steps: 'Undo steps',
  'op.create': 'Create',
  'op.delete': 'Delete',
  'op.setACL': 'Set the ACL of',
  'op.setQuota': 'Set the quota of',
  'step.wider': 'wider ACL',
  'loss.containers': ({ n }) =>
    `${plural(n, 'znode', 'znodes')} may be ${Number(n) === 1 ? 'a container because it has' : 'containers because they have'} ephemeral or sequential children.`,
  'loss.kinds':
    'The copies are persistent znodes, which ZooKeeper does not delete when they become empty. With the tap (see Settings), container and TTL znodes keep their type.',
  'loss.kinds.undo':
    'Undo creates persistent znodes, which ZooKeeper does not delete when they become empty. With the tap (see Settings), container and TTL znodes keep their type.',
  'loss.counters.plan': ({ n, max }) =>
    `Sequence numbering will not be restored for ${plural(n, 'parent', 'parents')}. Vivarium raises a counter by at most ${formatInteger(max)}.`,
  'loss.counters.result': ({ n, max }) =>
    `Sequence numbering was not restored for ${plural(n, 'parent', 'parents')}. Vivarium raises a counter by at most ${formatInteger(max)}.`,
  'values.reading': 'Loading values…',
  'values.before': 'Before',
  'values.after': 'After',
  'values.written': 'After the change',
  'values.undone': 'After the undo',
  'values.notKept': 'This change has no undo record, so its values were not stored.',
  'values.null': 'This version has no data (null).',
  'values.empty': 'This version has empty data (0 bytes).',
  'values.deletedEmpty': 'The deleted znode had no value.',
  'values.acl':
    'Vivarium does not have permission to read this value. Either the current ACL or the ACL at that time denies access.',
  'values.masked':
    'This value is masked by Vivarium’s configuration. Revealing it will be recorded in the audit log.',
  'values.reveal': 'Reveal',
  overtaken: ({ code }) =>
    `${code}: the znode was modified after this change, so nothing was undone. Undo the later changes first, or restore the value from the znode’s history.`,
  openHistory: 'Open History',
  undo: 'Undo',
} satisfies Catalogue;

export const useUndoTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
