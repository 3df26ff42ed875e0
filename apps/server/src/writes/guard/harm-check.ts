import { changeEffects, type ProposedChange, type ZnodeMeanings } from '@vivarium/contract';
import { commonAncestor, isWithin } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import { apiError, asFaultError } from '../../base/faults.ts';
import type { GuardedWrites } from './guarded-writes.ts';

/** More paths than this are judged by their common ancestor and all below it. */
const PATHS_CHECKED = 100;

/**
 * Requires `guard.harmful` for a change that would harm a known application.
 * @throws HARMS_APPLICATION; the errors of `GuardedWrites.permit` and of reading the tree
 */
export type HarmCheck = (paths: readonly string[], change: ProposedChange, author: Author) => Promise<void>;

export function harmCheck(
  writes: GuardedWrites,
  meaningsOf: (path: string) => Promise<ZnodeMeanings>,
): HarmCheck {
  return async (paths, change, author) => {
    if (author.guard?.harmful === true) return;
    const areFew = paths.length <= PATHS_CHECKED;
    for (const path of areFew ? paths : [commonAncestor(paths)]) {
      const effects = changeEffects(
        await meaningsOf(path).catch(noneIfInvalid),
        areFew || change === 'delete' ? change : 'aclBelow',
      );
      const harmed = effects.find(({ effect }) => effect.risk === 'harmful')?.meaning.root;
      if (harmed === undefined) continue;
      // Do not ask for a confirmation if the guard will reject the write anyway.
      writes.permit(paths[0] ?? path, author);
      throw apiError('HARMS_APPLICATION', { about: isWithin(harmed, path) ? harmed : path });
    }
  };
}

/** Leaves an invalid path to the write, which says what is wrong with it. */
function noneIfInvalid(error: unknown): ZnodeMeanings {
  if (['BAD_REQUEST', 'BADARGUMENTS'].includes(asFaultError(error).fault.code))
    return { own: null, below: [] };
  throw error;
}
