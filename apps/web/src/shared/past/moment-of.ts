import { backupMoment, type MomentView } from '@vivarium/contract';
import type { PastMoment } from '../url/past-moment.ts';

/** Returns the moment that the server has found; null if it has no tree for it. */
export function momentOf(view: MomentView | undefined): PastMoment | null {
  if (view?.txn == null) return null;
  const { txn, backup } = view;
  return { ...txn, at: backup === undefined ? txn.zxid : backupMoment(backup.id), backup };
}
