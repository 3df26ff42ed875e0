import { type ImportFormat, isFolderFormat, type NoteSeverity, noteSeverity } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';
import { VARIABLE_NAME } from '../transfer/env-file.ts';
import { isUploadedName } from '../transfer/folder-layout.ts';
import type { UploadHead } from '../transfer/upload-head.ts';

/** Checks that an upload shows which znodes its target should not have. @throws PRUNE_…, ROOT_GUESSED */
export function checkPrunable(head: UploadHead, target: string, confirmedRoot: string | undefined): void {
  const { root, source, whole, isPartial, guessedRoot, unreadable, notes } = head;
  const hasNote = (severity: NoteSeverity): boolean =>
    notes.some(({ code }) => noteSeverity(code) === severity);
  if (target === '/') throw apiError('PRUNE_ROOT');
  if (unreadable > 0 || hasNote('misread')) throw apiError('PRUNE_ERRORS');
  if (head.nodes === 0) throw apiError('PRUNE_EMPTY');
  // The upload of an earlier release does not say whether it is partial.
  if (!whole || isPartial !== false || hasNote('partial')) throw apiError('PRUNE_PARTIAL');
  const keepsPaths = !isFolderFormat(source) && target === root;
  if (guessedRoot !== undefined && confirmedRoot !== guessedRoot && !keepsPaths)
    throw apiError('ROOT_GUESSED', { about: guessedRoot, details: { root: guessedRoot } });
}

/** Whether a file of this format can contain a znode with this name. */
export function canHoldName(format: ImportFormat, name: string): boolean {
  if (isFolderFormat(format)) return isUploadedName(name);
  if (format === 'env') return VARIABLE_NAME.test(name);
  return (format !== 'paths' && format !== 'zkui') || !name.includes('=');
}
