import type { UndoView } from '@vivarium/contract';
import type { Catalogue, Fill } from '../message.ts';
import { count, plural } from '../texts.ts';

/** The messages that the Undo dialog shares with `vivarium undo`. */
export const UNDO_EN = {
  writes: ({ n }) => `Undoing this requires ${plural(Number(n), 'write', 'writes')}.`,
  writesAtMost: ({ n }) =>
    `Undoing this requires up to ${plural(Number(n), 'write', 'writes')}. Znodes that have changed since will be skipped.`,
  noWrites: 'Nothing can be undone because of later changes.',
  'step.skipped': 'Changed since, will be skipped',
  transaction: ({ n }) =>
    `Undoing this requires ${plural(Number(n), 'write', 'writes')} in one transaction. If any of these znodes has been modified since the original change, nothing will be undone.`,
  more: ({ n }) => `Only the first ${count(Number(n))} are listed.`,
  wider: ({ n }) =>
    `This widens access: ${plural(Number(n), 'znode will revert', 'znodes will revert')} to a more permissive ACL.`,
  final: 'This undo is too large to be reversed.',
  missingParents: 'Some znodes cannot be restored until you create their missing parents:',
  restoredParents: 'The undo will also restore these parents, which no longer exist:',
  unchecked:
    'The znodes cannot be read now, so Vivarium could not check whether they have changed since. The undo will check again before it writes.',
  lostParents: 'The undo will also create these missing parents without data. Check their ACLs afterward:',
  'loss.counters.undo': ({ n, max }) =>
    `Undo will not restore sequence numbering for ${plural(Number(n), 'parent', 'parents')}. Vivarium raises a counter by at most ${count(Number(max))}.`,
  'loss.counters.effect':
    'New sequential znodes there will reuse old numbers, so they will sort first or fail with NodeExists. Before the application writes there, check that it can tolerate reused numbers.',
  'values.noAfter': 'The value written by this change was not stored.',
} satisfies Catalogue;

/** The undo warnings that the Jobs page also shows. */
export const UNDO_JOB_EN = {
  'says.undoLost': ({ n }) =>
    `This undo is incomplete because its record is corrupt and is missing at least ${plural(Number(n), 'step', 'steps')}. Restore the rest from the history, a backup, or an export.`,
  'warn.unmasked': ({ n }) =>
    `${plural(Number(n), 'masked value', 'masked values')} would become visible to every viewer, because no mask covers the destination.`,
} satisfies Catalogue;

/** Counts the writes that will be sent. Only the listed steps have been compared with their znodes. */
export function undoWriteCount({ writes, steps, isAtomic }: UndoView): number {
  const skipped = steps.filter(({ isSkipped }) => isSkipped).length;
  return isAtomic && skipped > 0 ? 0 : writes - skipped;
}

export function undoWritesText(
  undo: UndoView,
  t: (key: keyof typeof UNDO_EN, fill?: Fill) => string,
): string {
  const n = undoWriteCount(undo);
  if (n === 0) return t('noWrites');
  if (undo.isAtomic) return t('transaction', { n });
  return t(undo.writes > undo.steps.length ? 'writesAtMost' : 'writes', { n });
}
