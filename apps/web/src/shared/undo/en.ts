import type { Catalogue } from '../i18n/message.ts';
import { count, many } from '../i18n/plural.ts';
import { createTexts } from '../i18n/texts.ts';

export const en = {
  title: 'Undo this change?',
  writes: ({ n }) =>
    Number(n) === 1 ? 'Undoing sends one write:' : `Undoing sends ${n} writes in a background job:`,
  more: ({ n }) => `and ${n} more`,
  expects: ({ version }) => `, expects version ${version}`,
  wider: ({ n }) =>
    `Access widens: ${many(n, 'znode gets', 'znodes get')} back an ACL that permits more than the current one.`,
  'step.wider': '(wider ACL)',
  missingParents: 'Some znodes cannot be brought back, because their parents have been deleted since:',
  'loss.kinds':
    'Any TTL nodes and containers become persistent znodes, which ZooKeeper never deletes by itself. Vivarium can recognise them only with --tap.',
  'loss.kinds.undo':
    'An undo brings back any TTL nodes and containers as persistent znodes. Vivarium can recognise them only with --tap.',
  'loss.counters.plan': ({ n, max }) =>
    `The sequence counter of ${many(n, 'parent', 'parents')} will not be restored, because it would have to rise by more than ${count(max)}.`,
  'loss.counters.undo': ({ n, max }) =>
    `An undo will not restore the sequence counter of ${many(n, 'parent', 'parents')}, because it would have to rise by more than ${count(max)}.`,
  'loss.counters.result': ({ n, max }) =>
    `The sequence counter of ${many(n, 'parent', 'parents')} was not restored, because it would have to rise by more than ${count(max)}.`,
  'loss.counters.effect':
    'New sequential znodes there repeat old numbers: they sort first, or fail with NodeExists. Check that the application tolerates this before it writes there.',
  cancel: 'Cancel',
  undone: 'Undone',
  close: 'Close',
  undo: 'Undo',
} satisfies Catalogue;

export const useUndoTexts = createTexts(en, async () => (await import('./zh.ts')).zh);
