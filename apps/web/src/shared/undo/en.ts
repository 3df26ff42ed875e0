import type { Catalogue } from '../i18n/message.ts';
import { formatInteger, plural } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Undo this change?',
  writes: ({ n }) =>
    `The undo makes ${plural(n, 'write', 'writes')}. It skips znodes that have changed since.`,
  transaction: ({ n }) =>
    `The undo makes ${plural(n, 'write', 'writes')} in one transaction. If any of these znodes has changed since, nothing is undone.`,
  more: ({ n }) => `Only the first ${formatInteger(n)} are listed.`,
  steps: 'Writes of the undo',
  op: 'Write',
  path: 'Path',
  expects: 'Expects version',
  wider: ({ n }) =>
    `Access widens: ${plural(n, 'znode gets', 'znodes get')} back an ACL that permits more than the current one.`,
  'step.wider': '(wider ACL)',
  final: 'This undo is too large to be undone in turn.',
  missingParents: 'Some znodes cannot be brought back until you create their missing parents:',
  restoredParents: 'The undo will also restore these parents, which no longer exist:',
  lostParents: 'The undo also creates these missing parents, without data. Check their ACLs afterwards:',
  'loss.containers': ({ n }) =>
    `${plural(n, 'parent', 'parents')} of ephemeral or sequential znodes may be ${Number(n) === 1 ? 'a container' : 'containers'}.`,
  'loss.kinds':
    'The copies are persistent znodes, which ZooKeeper does not delete when they become empty. With the tap (see Settings), containers and TTL nodes keep their kind.',
  'loss.kinds.undo':
    'An undo creates persistent znodes, which ZooKeeper does not delete when they become empty. With the tap (see Settings), containers and TTL nodes keep their kind.',
  'loss.counters.plan': ({ n, max }) =>
    `The sequence counter of ${plural(n, 'parent', 'parents')} will not be restored, because it would have to rise by more than ${formatInteger(max)}.`,
  'loss.counters.undo': ({ n, max }) =>
    `An undo will not restore the sequence counter of ${plural(n, 'parent', 'parents')}, because it would have to rise by more than ${formatInteger(max)}.`,
  'loss.counters.result': ({ n, max }) =>
    `The sequence counter of ${plural(n, 'parent', 'parents')} was not restored, because it would have to rise by more than ${formatInteger(max)}.`,
  'loss.counters.effect':
    'New sequential znodes there repeat old numbers: they sort first, or fail with NodeExists. Check that the application tolerates this before it writes there.',
  'values.reading': 'Reading the values…',
  'values.before': 'Before',
  'values.after': 'After',
  'values.written': 'As the change left it',
  'values.undone': 'After the undo',
  'values.notKept': 'This change has no undo record, so its values are not kept.',
  'values.noAfter': 'What this change wrote is not kept.',
  'values.null': 'This version has no data (null).',
  'values.empty': 'This version has empty data (0 bytes).',
  'values.deletedEmpty': 'The deleted znode had no value.',
  'values.acl': 'Vivarium’s login may not read this value, by today’s ACL or by the ACL of that time.',
  'values.masked': 'Vivarium’s configuration masks this value. Each reveal is audited.',
  'values.reveal': 'Reveal',
  overtaken: ({ code }) =>
    `${code}: the znode has changed since, so nothing was undone. Undo the later changes first, or restore the value from its history.`,
  openHistory: 'Open History',
  undone: 'Undone',
  undo: 'Undo',
} satisfies Catalogue;

export const useUndoTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
