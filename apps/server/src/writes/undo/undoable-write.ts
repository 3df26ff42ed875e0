import { nullIfSystemError } from '@vivarium/platform';
import type { Author } from '../../base/author.ts';
import type { GuardedWrites, PlannedWrite } from '../guard/guarded-writes.ts';
import { mayHaveBeenApplied } from '../guard/lost-reply.ts';
import { type UndoStep, withFacts } from './undo-step.ts';
import type { UndoStore } from './undo-store.ts';

/**
 * Sends one write after storing its inverse `back`, so that the write can be undone even if the server is killed.
 * `back` is null if the write cannot be undone. If the write is refused, the stored inverse is deleted.
 */
export async function undoableWrite<T>(
  writes: GuardedWrites,
  undo: UndoStore,
  planned: PlannedWrite<T>,
  back: UndoStep | null,
  author: Author,
): Promise<{ value: T; seq: number }> {
  if (back === null) return writes.run(planned, author);
  let id: string | null = null;
  const before = async (seq: number): Promise<void> => {
    id = undoId(seq);
    await undo.keep(id, [withFacts(back, { ...undo.stamp(author), isUnconfirmed: true })]);
  };
  try {
    return await writes.run({ ...planned, before }, author);
  } catch (error) {
    // The user needs the write's error, even if the file cannot be deleted.
    if (id !== null && !mayHaveBeenApplied(error)) await undo.forget(id).catch(nullIfSystemError);
    throw error;
  }
}

/** Returns the id under which the inverse of a single write is stored. */
export function undoId(seq: number): string {
  return `w${seq}`;
}
